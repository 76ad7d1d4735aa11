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

/// Which account is current: opens its session, signs in, up and out. Recording works all the while: there is
/// always a session, that of the local-only account when nobody is signed in. **Thread:** the window's.
class SessionController final : public QObject
{
    Q_OBJECT

public:
    SessionController(ProfilePaths paths, Preferences &preferences, Clock &clock, Random &random,
                      QObject *parent = nullptr);
    ~SessionController() override;

    /// Opens the store for the account that was current last.
    Result<void> openCurrent();
    /// Another program may have signed in or out on the same file.
    Result<void> reloadCurrent();
    AccountSession *session() { return m_session.get(); } ///< null until openCurrent() succeeded

    /// Also while somebody is signed in: who that was is left when the other one is there, as by signOut().
    void signIn(const QString &serverOrigin, const QString &username, const QString &password,
                bool fileAllowed);
    void signUp(const QString &serverOrigin, const QString &username, const QString &password,
                const QString &displayName, bool fileAllowed);
    /// Gives up signing in or up, also where the session is on its way into the keychain.
    void cancelSignIn();
    /// What is unsynced stays here for the account. Nothing waits for the network.
    void signOut();
    /// From now on, as the person confirmed its fingerprint.
    void trust(const ServerCertificate &certificate);
    /// Stops or resumes all background requests. The setting persists across restarts until the user signs
    /// out.
    void setWorkingOffline(bool offline);

Q_SIGNALS:
    void sessionAboutToClose(); ///< let go of its model now
    void sessionOpened();
    void signedIn();
    void certificateUntrusted(const daybook::ServerCertificate &certificate); ///< signInFailed() follows
    void signInFailed(const daybook::Error &error);
    void failed(const daybook::Error &error);
    void tokenRemovalFailed(); ///< The tokens of a signed-out account may remain on this computer.
    void revocationFailed();   ///< The session of a signed-out account may remain valid on the server.

private:
    void storeTokens(const AuthClient::SignInResult &outcome);
    void endSession(const Account &account);
    void finishInterruptedSignOuts();
    void saveWorkingOffline(bool offline);
    Result<void> openSession(const Account &account, const CredentialScope &credentials);
    CredentialScope credentialScope(const Account &account, bool fileAllowed = false);

    ProfilePaths m_paths;
    Preferences &m_preferences;
    Clock &m_clock;
    Random &m_random;
    AuthClient m_authClient;
    std::unique_ptr<CredentialStore> m_credentials;
    /// By server and account id: a session that is signed in again goes on with the memory that its service
    /// reads from.
    std::map<std::pair<QString, QString>, std::shared_ptr<TokenMemory>> m_tokenCaches;
    std::unique_ptr<AccountSession> m_session;
    QString m_password; ///< between signing up and the sign-in that follows it
    bool m_fileAllowed = false;
    bool m_workingOffline = false;
};

} // namespace daybook
