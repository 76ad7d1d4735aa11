#pragma once

#include "sync/core/account.h"

#include <QDialog>

#include <memory>

class QPushButton;

namespace daybook {

namespace Ui {
class SignInDialog;
}

/// Asks for a server address, username and password to sign in or to create an account.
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
    void showError(const QString &text);
    /// Lists the accounts that have unsynced entries on this device. Clicking an account prefills the form.
    /// For an account that no longer exists, the dialog explains how to export the entries.
    void setUnsyncedAccounts(const QList<UnsyncedAccountSummary> &summaries);
    /// Prefills an empty form with the server of \p account, and with its username unless it is still signed
    /// in.
    void setLastAccount(const Account &account);
    /// Validates the form and emits signInRequested() or signUpRequested().
    void submit();

Q_SIGNALS:
    void signInRequested(const QString &serverOrigin, const QString &username, const QString &password,
                         bool keepSessionInFile);
    void signUpRequested(const QString &serverOrigin, const QString &username, const QString &password,
                         const QString &displayName, bool keepSessionInFile);

private:
    void updateMode();
    void updatePlainHttpWarning();
    void confirmPlainHttp(const QString &origin);
    QString unsyncedAccountText(const UnsyncedAccountSummary &summary,
                                const QList<UnsyncedAccountSummary> &summaries) const;
    void selectAccount(const Account &account);
    void showExportHint();
    void setBusy(bool busy);

    std::unique_ptr<Ui::SignInDialog> ui;
    QPushButton *m_submitButton = nullptr;
    QPushButton *m_cannotSignInButton = nullptr; ///< Hidden while the export hint is visible.
    QString m_allowedPlainHttpOrigin;
};

/// Converts the address \p text to an origin, or returns an empty string if the address is invalid.
///
/// The default scheme is `http` for loopback hosts and `https` for all other hosts.
QString serverOriginFromText(const QString &text);

} // namespace daybook
