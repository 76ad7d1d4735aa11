#pragma once

#include "ui/account/formutils.h"

#include <DaybookSync/Credential>

#include <QDialog>

class QPushButton;
class QRadioButton;

namespace daybook {

/// Asks for the name and the scope of a new API token.
///
/// The dialog emits createRequested() and stays open. The owner closes it on success, or calls showError().
class NewTokenDialog final : public QDialog
{
    Q_OBJECT

public:
    explicit NewTokenDialog(QWidget *parent = nullptr);

    /// Ends the busy state and shows \p error.
    void showError(const FormError &error);

Q_SIGNALS:
    void createRequested(const QString &name, daybook::AccessScope scope);

private:
    void submit();
    void setBusy(bool busy);

    QLineEdit *m_nameEdit;
    QRadioButton *m_addOnlyButton;
    InlineMessage *m_message;
    QPushButton *m_submitButton = nullptr;
};

} // namespace daybook
