#include "sync/client/syncsession.h"

#include "sync/client/syncservice.h"
#include "sync/protocol/messages.h"
#include "sync/sql/transaction.h"
#include "sync/store/accountrepository.h"
#include "sync/store/accounttransfer.h"
#include "sync/store/opendatabase.h"

#include <QFileInfo>

#include <utility>

namespace daybook {

Result<std::unique_ptr<SyncSession>> SyncSession::open(const QString &databasePath, const Schema &schema,
                                                       TokenFallback fallback)
{
    std::unique_ptr<SyncSession> session(new SyncSession(databasePath, schema, fallback));
    TRY_ASSIGN(session->m_connection, openDatabase(databasePath, schema));
    TRY_ASSIGN(const Account account, AccountRepository(*session->m_connection).current());
    TRY(session->switchTo(account));
    return session;
}

SyncSession::SyncSession(const QString &databasePath, Schema schema, TokenFallback fallback)
    : m_databasePath(QFileInfo(databasePath).absoluteFilePath()),
      m_schema(std::move(schema)),
      m_fallback(fallback),
      m_authClient(TrustedCertificates())
{
    connect(&m_authClient, &AuthClient::signedUp, this, [this](const Account &account) {
        signIn(account.serverOrigin, account.username, std::exchange(m_signUpPassword, {}));
    });
    connect(&m_authClient, &AuthClient::signedIn, this, &SyncSession::storeTokens);
    connect(&m_authClient, &AuthClient::failed, this, [this](const Error &error) {
        m_signUpPassword.clear();
        Q_EMIT failed(error);
    });
    m_transferTimer.setSingleShot(true);
    connect(&m_transferTimer, &QTimer::timeout, this, [this] { reportFailure(transferBatch()); });
}

SyncSession::~SyncSession() = default;

ServiceStatus SyncSession::status() const { return m_service ? m_service->status() : ServiceStatus(); }

bool SyncSession::needsSignIn() const
{
    return !m_service || status().connection == ServiceStatus::Connection::SignInNeeded;
}

void SyncSession::signIn(const QString &server, const QString &username, const QString &password)
{
    m_authClient.signIn(server, username, password);
}

void SyncSession::signUp(const QString &server, const QString &username, const QString &password)
{
    // The server checks the same rules, but its error message is written for developers.
    for (const Result<void> &checked : {checkUsername(username), checkNewPassword(password)}) {
        if (!checked) {
            QTimer::singleShot(0, this, [this, checked] { reportFailure(checked); });
            return;
        }
    }
    m_signUpPassword = password;
    m_authClient.signUp(server, username, password, {});
}

Result<void> SyncSession::signOut()
{
    if (m_store->account().isLocalOnly())
        return {};
    AccountRepository accounts(*m_connection);
    TRY(runInTransaction(*m_connection, [&](Transaction &transaction) {
        return accounts.signOut(transaction, m_store->account().id);
    }));
    TRY_ASSIGN(const Account next, accounts.current());
    return switchTo(next);
}

void SyncSession::setWorkingOffline(bool offline)
{
    m_isWorkingOffline = offline;
    if (m_service)
        m_service->setWorkingOffline(offline);
}

CredentialScope SyncSession::credentialScope(const Account &account)
{
    auto &memory = m_tokenMemory[{account.serverOrigin, account.serverAccountId}];
    if (!memory)
        memory = std::make_shared<TokenMemory>();
    return {m_databasePath, account.serverOrigin, account.serverAccountId,
            m_fallback == TokenFallback::PrivateFile, memory};
}

/// Returns a new child object. Deletes the account's previous CredentialStore, because a sign-out that still
/// waits for the keychain would remove the tokens of a later sign-in.
CredentialStore *SyncSession::createCredentialStore(const Account &account)
{
    const QString name = account.serverOrigin + u' ' + account.serverAccountId;
    delete findChild<CredentialStore *>(name, Qt::FindDirectChildrenOnly);
    auto *credentials = new CredentialStore(credentialScope(account), this);
    credentials->setObjectName(name);
    return credentials;
}

void SyncSession::storeTokens(const AuthClient::SignInResult &result)
{
    const auto finishSignIn = [this, remote = result.account](const Result<void> &stored) -> Result<void> {
        TRY(stored);
        TRY_ASSIGN(const Account account, runInTransaction(*m_connection, [&](Transaction &transaction) {
                       return AccountRepository(*m_connection).signIn(transaction, remote);
                   }));
        return switchTo(account);
    };
    createCredentialStore(result.account)
        ->store(result.tokens,
                [this, finishSignIn](const Result<void> &stored) { reportFailure(finishSignIn(stored)); });
}

Result<void> SyncSession::switchTo(const Account &account)
{
    TRY_ASSIGN(auto nextStore,
               RecordStore::open({m_databasePath, m_schema, account.id, &m_clock, &m_random}));
    TRY_ASSIGN(const auto signedOutAccounts, AccountRepository(*m_connection).pendingRevocations());
    m_service.reset();
    m_transfer.reset();
    // Keep the previous store alive until the receivers of storeChanged() have released it.
    const auto previousStore = std::exchange(m_store, std::move(nextStore));
    if (!account.isLocalOnly()) {
        startService();
        m_transferTimer.start(); // After a restart, this resumes an interrupted transfer.
    }
    for (const Account &signedOut : signedOutAccounts)
        endSession(signedOut);
    Q_EMIT storeChanged();
    Q_EMIT statusChanged();
    return {};
}

void SyncSession::startService()
{
    SyncService::Configuration configuration;
    configuration.database = m_store->handle();
    configuration.tokenStoreFactory = [scope = credentialScope(m_store->account())] {
        return std::make_unique<CredentialStore>(scope);
    };
    configuration.longPollTimeout = std::chrono::seconds(30);
    m_service = std::make_unique<SyncService>(configuration);
    connect(m_service.get(), &SyncService::recordsChanged, this, &SyncSession::recordsChanged);
    connect(m_service.get(), &SyncService::statusChanged, this, &SyncSession::statusChanged);
    connect(m_service.get(), &SyncService::storeFailed, this, &SyncSession::failed);
    connect(m_store.get(), &RecordStore::operationQueued, m_service.get(),
            [this] { m_service->wake(AttemptTrigger::NewOperation); });
    if (m_isWorkingOffline)
        m_service->setWorkingOffline(true);
    m_service->start();
}

/// Moves one batch of local-only records into the account, and schedules the next batch. The event loop runs
/// between the batches.
Result<void> SyncSession::transferBatch()
{
    if (!m_service)
        return {};
    if (!m_transfer) {
        TRY_ASSIGN(m_transfer, AccountTransfer::open(
                                   {m_databasePath, m_schema, m_store->account().id, &m_clock, &m_random}));
    }
    TRY_ASSIGN(const qint64 count, m_transfer->transferBatch());
    if (count > 0) {
        m_hasTransferred = true;
        m_transferTimer.start();
        return {};
    }
    m_transfer.reset();
    if (std::exchange(m_hasTransferred, false)) {
        m_service->wake(AttemptTrigger::NewOperation);
        Q_EMIT storeChanged();
    }
    return {};
}

/// Deletes the tokens of the signed-out \p account and revokes them. If the server is unreachable, the tokens
/// expire there eventually.
void SyncSession::endSession(const Account &account)
{
    CredentialStore *credentials = createCredentialStore(account);
    credentials->load([this, credentials, account](const Result<std::optional<TokenPair>> &tokens) {
        credentials->clear([this, credentials, account, tokens](const Result<void> &cleared) {
            if (tokens && *tokens)
                (new AuthClient(TrustedCertificates(), credentials))->signOut(account.serverOrigin, **tokens);
            const auto markEnded = [&](Transaction &transaction) {
                return AccountRepository(*m_connection).clearPendingRevocation(transaction, account.id);
            };
            reportFailure(cleared ? runInTransaction(*m_connection, markEnded) : cleared);
        });
    });
}

void SyncSession::reportFailure(const Result<void> &result)
{
    if (!result)
        Q_EMIT failed(result.error());
}

} // namespace daybook
