#pragma once

#include "models/entry/signedoutaccount.h"
#include "ui/account/formutils.h"

#include <DaybookSync/Account>
#include <DaybookSync/Invitation>

#include <QDialog>

#include <memory>

class QPushButton;

namespace daybook {

namespace Ui {
class SignInDialog;
}

/// Asks for a server address, username and password to sign in, to create an account, or to change the
/// address of an account. An Invitation can be pasted into any field.
///
/// The dialog emits a request and stays open. The owner closes it on success, or calls showError().
class SignInDialog final : public QDialog
{
    Q_OBJECT

public:
    /// Prefills the form from \p account. If \p hasLocalEntries is true, the dialog explains that entries
    /// created without an account can be moved later.
    explicit SignInDialog(const Account &account, bool hasLocalEntries = false, QWidget *parent = nullptr);
    ~SignInDialog() override;

    /// Explains that the data of the current account \p username remains after switching accounts.
    void showSwitchHint(const QString &username);
    /// Ends the busy state and shows \p text below \p field.
    void showError(const QString &text, FormError::Field field = FormError::Field::None);
    /// Lists the accounts that have data on this device. Clicking an account prefills the form.
    /// For an account that no longer exists, the dialog explains how to export the entries.
    void setSignedOutAccounts(const QList<SignedOutAccount> &summaries);
    /// Prefills an empty form with the server of \p account, and with its username unless it is still signed
    /// in.
    void setLastAccount(const Account &account);
    /// Makes the dialog ask for the new address of \p account. Call this before the dialog is shown.
    void startServerChange(const Account &account);
    /// Asks whether \p account has moved to the entered address or key, and requests the change if the user
    /// agrees.
    void offerServerChange(const Account &account);
    /// Validates the form and emits one of the requests.
    void submit();
    /// Returns the link that the user has pasted, whose code and key belong to the last request. It may be
    /// empty.
    Invitation invitation() const { return m_invitation; }

Q_SIGNALS:
    void signInRequested(const QString &serverOrigin, const QString &username, const QString &password,
                         bool keepSessionInFile);
    void signUpRequested(const QString &serverOrigin, const QString &username, const QString &password,
                         const QString &displayName, bool keepSessionInFile);
    /// Requests to sign in at \p serverOrigin and to move the account with \p serverAccountId there.
    void serverChangeRequested(const QString &serverAccountId, const QString &serverOrigin,
                               const QString &username, const QString &password, bool keepSessionInFile);
    /// Requests to remove the data of the signed-out \p account. The dialog has already closed.
    void removeDataRequested(const daybook::Account &account);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void updateMode();
    void watchForLinks(QLineEdit *field);
    void applyPastedLink(const QString &text);
    void updatePlainHttpWarning();
    void confirmPlainHttp(const QString &origin);
    QString signedOutAccountText(const SignedOutAccount &summary,
                                 const QList<SignedOutAccount> &summaries) const;
    void selectAccount(const Account &account);
    void showExportHint();
    void setBusy(bool busy);

    std::unique_ptr<Ui::SignInDialog> ui;
    QPushButton *m_submitButton = nullptr;
    QPushButton *m_cannotSignInButton = nullptr; ///< Hidden while the export hint is visible.
    QString m_allowedPlainHttpOrigin;
    QString m_submittedOrigin;
    Invitation m_invitation;
    QString m_movedAccountId; ///< Set by startServerChange().
};

/// Converts the address \p text with canonicalServerAddress(). Returns an empty string if it is invalid.
///
/// The default scheme is `http` for loopback hosts and `https` for all other hosts.
QString serverOriginFromText(const QString &text);

} // namespace daybook
