#pragma once

#include <DaybookSync/Account>

#include <QDialog>

class QLineEdit;
class QPushButton;

namespace daybook {

class InlineMessage;

/// Explains the deletion of an account, and asks for its password.
///
/// The dialog emits deletionRequested() and stays open. The owner closes it on success, or calls showError().
class DeleteAccountDialog final : public QDialog
{
    Q_OBJECT

public:
    explicit DeleteAccountDialog(const Account &account, QWidget *parent = nullptr);

    /// Ends the busy state and shows \p text.
    void showError(const QString &text);

Q_SIGNALS:
    void deletionRequested(const QString &password);

private:
    void submit();

    QLineEdit *m_passwordEdit;
    InlineMessage *m_message;
    QPushButton *m_deleteButton = nullptr;
};

} // namespace daybook
