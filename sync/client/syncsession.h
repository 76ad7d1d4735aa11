#pragma once

#include "sync/client/auth/authclient.h"
#include "sync/client/auth/credentialstore.h"
#include "sync/record/servicestatus.h"
#include "sync/store/recordstore.h"

#include <QHash>
#include <QTimer>

namespace daybook {

class Connection;
class AccountTransfer;
class SyncService;

/// Manages the database, the current account, its credentials and its SyncService. This class is the simplest
/// way to use the library; see resources/docs/tutorial-offline-app.md.
///
/// Until the user signs in, store() belongs to the local-only account. A sign-in moves the records of that
/// account into the user's account and starts to sync. The account stays signed in across restarts if its
/// tokens can be stored; see TokenFallback.
///
/// Use the object only in the main thread, which must run an event loop. An application that needs more
/// control, for example to ask before records are moved, can use AuthClient, RecordStore and SyncService
/// directly.
class SyncSession final : public QObject
{
    Q_OBJECT

public:
    /// Selects the location of the session tokens if the system keychain is unavailable.
    enum class TokenFallback {
        Memory,      ///< the user must sign in again after a restart
        PrivateFile, ///< an unencrypted file that only the user can read
    };

    /// Opens or creates the database at \p databasePath, and starts to sync if an account is signed in. See
    /// openDatabase() for the errors.
    static Result<std::unique_ptr<SyncSession>> open(const QString &databasePath, const Schema &schema,
                                                     TokenFallback fallback = TokenFallback::Memory);
    ~SyncSession() override;

    /// Returns the records of the current account. The reference is valid until storeChanged() is emitted.
    RecordStore &store() const { return *m_store; }
    /// Returns the state of the sync service, or a default-constructed value for the local-only account.
    ServiceStatus status() const;
    /// Returns true if no account is signed in, or if the server has ended the session.
    bool needsSignIn() const;

    /// Signs in at \p server, such as `https://example.org`. Emits storeChanged() or failed() later.
    void signIn(const QString &server, const QString &username, const QString &password);
    /// Creates an account and then calls signIn(). The server must allow registration.
    void signUp(const QString &server, const QString &username, const QString &password);
    /// Switches to the local-only account, deletes the tokens and asks the server to revoke them. Unsynced
    /// changes stay in the database, and are sent after the next sign-in to the same account.
    Result<void> signOut();
    /// Suspends or resumes syncing. The setting is not stored, and does not affect signing in and out.
    void setWorkingOffline(bool offline);

Q_SIGNALS:
    /// Emitted after a sign-in or sign-out has replaced store(), and again after local-only records have been
    /// moved into it. Pass the store to RecordListModel::setStore() in both cases.
    void storeChanged();
    /// Emitted after syncing has changed the records \p ids or their sync status.
    /// RecordStore::recordsChanged() reports the application's own mutations.
    void recordsChanged(const QList<daybook::RecordId> &ids);
    /// Emitted if status() or needsSignIn() may have changed.
    void statusChanged();
    /// Emitted if a sign-in fails, or if the database or the tokens cannot be accessed in the background.
    void failed(const daybook::Error &error);

private:
    SyncSession(const QString &databasePath, Schema schema, TokenFallback fallback);

    CredentialScope credentialScope(const Account &account);
    CredentialStore *createCredentialStore(const Account &account);
    void storeTokens(const AuthClient::SignInResult &result);
    Result<void> switchTo(const Account &account);
    void startService();
    Result<void> transferBatch();
    void endSession(const Account &account);
    void reportFailure(const Result<void> &result);

    QString m_databasePath;
    Schema m_schema;
    TokenFallback m_fallback;
    SystemClock m_clock;
    SystemRandom m_random;
    AuthClient m_authClient;
    QString m_signUpPassword;
    bool m_isWorkingOffline = false;
    /// Tokens that could not be stored persistently, by server origin and account id.
    QHash<std::pair<QString, QString>, std::shared_ptr<TokenMemory>> m_tokenMemory;
    std::unique_ptr<Connection> m_connection; ///< for the list of accounts
    std::unique_ptr<RecordStore> m_store;
    std::unique_ptr<SyncService> m_service; ///< null for the local-only account
    std::unique_ptr<AccountTransfer> m_transfer;
    QTimer m_transferTimer;
    bool m_hasTransferred = false;
};

} // namespace daybook
