#pragma once

#include "sync/core/result.h"
#include "sync/record/recoveryreport.h"

#include <QMessageBox>

namespace daybook {

/// Why the data file cannot be used, and what the person can do about it: in place of the window, or over it
/// where it has one for a parent.
class DatabaseErrorDialog final : public QMessageBox
{
    Q_OBJECT

public:
    enum class Action { None, Retry, Recover };

    DatabaseErrorDialog(const Error &error, const QString &folder, QWidget *parent = nullptr);
    /// What was chosen, once it is closed.
    Action selectedAction() const;

private:
    QPushButton *m_retryButton = nullptr;
    QPushButton *m_recoverButton = nullptr;
};

/// What a rescue brought, and where the damaged file is.
QString recoveryReportText(const RecoveryReport &report);

} // namespace daybook
