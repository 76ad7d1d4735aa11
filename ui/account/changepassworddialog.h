#pragma once

#include "ui/account/formutils.h"

#include <QDialog>

class QLabel;
class QPushButton;

namespace daybook {

/// Asks for the current password, and twice for the new password.
///
/// The dialog emits changeRequested() and stays open. The owner closes it on success, or calls showError().
class ChangePasswordDialog final : public QDialog
{
    Q_OBJECT

public:
    explicit ChangePasswordDialog(QWidget *parent = nullptr);

    /// Ends the busy state and shows \p error.
    void showError(const FormError &error);
    /// Shows \p text, which names the phones and API tokens that the change will revoke. It may be empty.
    void setRevocationNotice(const QString &text);

Q_SIGNALS:
    void changeRequested(const QString &currentPassword, const QString &newPassword);

private:
    void submit();
    void setBusy(bool busy);

    QLineEdit *m_currentEdit = nullptr;
    QLineEdit *m_newEdit = nullptr;
    QLineEdit *m_confirmationEdit = nullptr;
    QLabel *m_revocationNotice;
    InlineMessage *m_message;
    QPushButton *m_submitButton = nullptr;
};

} // namespace daybook
