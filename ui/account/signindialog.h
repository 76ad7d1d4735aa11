#pragma once

#include "sync/core/account.h"

#include <QDialog>

class QCheckBox;
class QLabel;
class QLineEdit;
class QPushButton;

namespace daybook {

class InlineMessage;

/// Asks for a server, a name and a password, to sign in or to sign up. It stays open, with all that was
/// typed, until it is told that it worked.
class SignInDialog final : public QDialog
{
    Q_OBJECT

public:
    /// Filled in from \p known where that has a server. \p hasLocalEntries: some were recorded without an
    /// account.
    explicit SignInDialog(const Account &account, bool hasLocalEntries = false, QWidget *parent = nullptr);
    void showError(const QString &text);
    /// Lists what waits here for its account; choosing one fills in whose it is. Where nobody can sign in to
    /// that any more, it tells what to do instead.
    void setUnsyncedAccounts(const QList<UnsyncedAccountSummary> &summaries);
    /// Fills in the server that was used last, and whose account it was unless that is still signed in.
    void setLastAccount(const Account &account);
    /// Asks for what was typed, as its button does.
    void submit();

Q_SIGNALS:
    void signInRequested(const QString &serverOrigin, const QString &username, const QString &password,
                         bool keepSessionInFile);
    void signUpRequested(const QString &serverOrigin, const QString &username, const QString &password,
                         const QString &displayName, bool keepSessionInFile);

private:
    void setupUi(bool hasLocalEntries);
    void updateMode();
    void updatePlainHttpWarning();
    void confirmPlainHttp(const QString &origin);
    QString accountName(const UnsyncedAccountSummary &summary,
                        const QList<UnsyncedAccountSummary> &summaries) const;
    void selectAccount(const Account &account);
    void showExportHint();
    void setBusy(bool busy);

    QLabel *m_keptCaption = nullptr;
    QWidget *m_kept;
    QPushButton *m_cannotSignIn = nullptr; ///< gives way to its answer
    QLabel *m_export;
    QLineEdit *m_server;
    QLabel *m_serverWarning;
    QCheckBox *m_signUp;
    QLineEdit *m_username;
    QLabel *m_displayNameCaption = nullptr;
    QLineEdit *m_displayName;
    QLineEdit *m_password;
    QCheckBox *m_keepInFile;
    InlineMessage *m_error;
    QPushButton *m_submit;
    QString m_allowedPlainHttpOrigin;
};

/// The origin a person means by \p text: `https://` where no scheme was typed, `http://` for this computer.
/// Empty where it is no server address.
QString serverOriginFromText(const QString &text);

} // namespace daybook
