#pragma once

#include "sync/core/result.h"
#include "sync/record/recoveryreport.h"

#include <QMessageBox>

namespace daybook {

/// Why the data file cannot be used, and what the person can do about it: in place of the window, or over it
/// where it has one for a parent.
class StoreProblem final : public QMessageBox
{
    Q_OBJECT

public:
    enum class Remedy { None, TryAgain, Rescue };

    StoreProblem(const Error &error, const QString &folder, QWidget *parent = nullptr);
    /// What was chosen, once it is closed.
    Remedy remedy() const;

private:
    QPushButton *m_tryAgain = nullptr;
    QPushButton *m_rescue = nullptr;
};

/// What a rescue brought, and where the damaged file is.
QString rescuedText(const Rescued &rescued);

} // namespace daybook
