#pragma once

#include "app/accountsession.h"
#include "app/profile/accountregistry.h"
#include "app/profile/profilepaths.h"
#include "sync/client/auth/authclient.h"

#include <QObject>

#include <map>
#include <memory>

namespace daybook {

class Preferences;

/// Signs users up, in and out, and owns the session of the current account.
///
/// After openCurrent() succeeds there is always a session. If no user is signed in, it belongs to the
/// local-only account. Lives on the GUI thread.
class SessionController final : public QObject
{
    Q_OBJECT

public:
    SessionController(ProfilePaths paths, Preferences &preferences, Clock &clock, Random &random,
                      QObject *parent = nullptr);
    ~SessionController() override;

    /// Opens a session for the signed-in account, or for the local-only account if no user is signed in.
    Result<void> openCurrent();
    /// Switches the session if another process has changed the current account.
    Result<void> reloadCurrent();
    AccountSession *session() { return m_session.get(); } ///< Null until openCurrent() succeeds.

    /// Returns the faults and the traffic log of the current account. Both are cleared when it is closed.
    FaultInjector &faultInjector() { return m_faultInjector; }
    /// Makes this profile use the session in \p credentials, which belongs to another profile of the same
    /// account. Call this before openCurrent(), and do not sign in or out afterward.
    void shareCredentials(const CredentialScope &credentials) { m_sharedCredentials = credentials; }

    /// Starts signing in. On success, the previous account is signed out as by signOut().
    ///
    /// If \p keepSessionInFile is true and no keychain is available, the tokens are stored in a file.
    void signIn(const QString &serverOrigin, const QString &username, const QString &password,
                bool keepSessionInFile);
    /// Starts creating an account, then signs in to it like signIn().
    void signUp(const QString &serverOrigin, const QString &username, const QString &password,
                const QString &displayName, bool keepSessionInFile);
    /// Starts signing in like signIn(), and moves the account with \p serverAccountId to \p serverOrigin.
    /// Emits differentAccountReported() if the server reports another id.
    void changeServer(const QString &serverAccountId, const QString &serverOrigin, const QString &username,
                      const QString &password, bool keepSessionInFile);
    /// Cancels a sign-in or sign-up, even if the tokens are already being written to the keychain.
    void cancelSignIn();
    /// Signs out without waiting for the network. Unsynced changes stay on this device.
    void signOut();
    /// Schedules the removal of the data of \p account, and signs it out like signOut() if it is current. See
    /// daybook::scheduleRemoval().
    Result<void> scheduleRemoval(const Account &account, bool isLossConfirmed);
    /// Trusts \p certificate permanently. Call this after the user has confirmed its fingerprint.
    void trust(const ServerCertificate &certificate);
    /// Stops or resumes all background requests. The setting persists across restarts until the user signs
    /// out.
    void setWorkingOffline(bool offline);
    bool isWorkingOffline() const { return m_workingOffline; }

Q_SIGNALS:
    void sessionAboutToClose(); ///< Receivers must stop using the session and its model.
    void sessionOpened();
    void signedIn();
    /// Emitted after signedIn() if the account is new to this device. \p previous was current until then.
    void accountAdded(daybook::AccountId previous);
    /// Ends a sign-in without effect, because the server claims to have \p account, which has another
    /// address.
    void serverChangeOffered(const daybook::Account &account);
    void differentAccountReported(); ///< Ends changeServer() without effect.
    /// Emitted after signedIn() if the address of the account has changed.
    void serverChanged(const daybook::ServerChange &change, bool arePreviousTokensRemoved);
    void certificateUntrusted(const daybook::ServerCertificate &certificate); ///< Followed by signInFailed().
    void signInFailed(const daybook::AccountError &error);
    void failed(const daybook::Error &error);
    void tokenRemovalFailed(); ///< The tokens of a signed-out account may remain on this computer.
    void revocationFailed();   ///< The session of a signed-out account may remain valid on the server.

private:
    Result<void> handleSignIn(const AuthClient::SignInResult &result);
    void storeTokens(const AuthClient::SignInResult &result, bool isFileAllowed,
                     const std::function<void()> &onStored);
    void finishSignIn(const Account &remote, bool isNew);
    void finishServerChange(const Account &previous, const Account &remote);
    Result<void> activate(const Account &account);
    void revoke(const AuthClient::SignInResult &result);
    void endSession(const Account &account);
    void finishInterruptedSignOuts();
    void saveWorkingOffline(bool offline);
    Result<void> openSession(const Account &account, const CredentialScope &credentials);
    CredentialScope credentialScope(const Account &account, bool keepSessionInFile = false);

    ProfilePaths m_paths;
    Preferences &m_preferences;
    Clock &m_clock;
    Random &m_random;
    FaultInjector m_faultInjector;
    QList<Fault> m_closedAccountFaults; ///< For endSession().
    AuthClient m_authClient;
    std::optional<CredentialScope> m_sharedCredentials;
    std::unique_ptr<CredentialStore> m_credentials;
    /// Keyed by server origin and account id. A running sync service reads from this cache, so signing in
    /// again must reuse it.
    std::map<std::pair<QString, QString>, std::shared_ptr<TokenMemory>> m_tokenCaches;
    std::unique_ptr<AccountSession> m_session;
    QString m_password;       ///< Kept from sign-up until the sign-in that follows.
    QString m_movedAccountId; ///< The id that changeServer() expects; empty for other requests.
    bool m_keepSessionInFile = false;
    bool m_workingOffline = false;
};

} // namespace daybook
