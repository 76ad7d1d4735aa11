#include "sync/account/accountmanager.h"

#include "sync/account/accountmanager_p.h"
#include "sync/account/authclient.h"
#include "sync/account/owntokens.h"
#include "sync/account/pendingcall.h"
#include "sync/account/servercomparison.h"
#include "sync/core/account/invitation.h"
#include "sync/core/account/serveraddress.h"
#include "sync/internal/errordetail.h"
#include "sync/internal/logging.h"
#include "sync/internal/protocol/problem.h"
#include "sync/internal/testhooks/failpoint.h"
#include "sync/network/faultinjector.h"
#include "sync/network/networktransport.h"
#include "sync/record/operation.h"
#include "sync/storage/maintenance/accountremoval.h"
#include "sync/storage/maintenance/accounttransfer.h"
#include "sync/storage/maintenance/secureerase.h"
#include "sync/storage/queue/backoffstate.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/accountrepository.h"
#include "sync/storage/tables/opendatabase.h"

#include <QCoreApplication>
#include <QFile>
#include <QFileInfo>
#include <QLockFile>
#include <QTimer>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

template<typename Work>
auto AccountManagerPrivate::read(const Work &work) const
    -> std::invoke_result_t<Work, const AccountRepository &>
{
    if (database.path.isEmpty())
        return notOpenError();
    TRY_ASSIGN(const auto connection, openDatabase(database.path, database.schema));
    return std::invoke(work, AccountRepository(*connection));
}

template<typename Work>
auto AccountManagerPrivate::write(const Work &work) const
    -> std::invoke_result_t<Work, AccountRepository &, Transaction &>
{
    if (database.path.isEmpty())
        return notOpenError();
    TRY_ASSIGN(const auto connection, openDatabase(database.path, database.schema));
    AccountRepository accounts(*connection);
    return runInTransaction(*connection,
                            [&](Transaction &transaction) { return work(accounts, transaction); });
}

namespace {

constexpr qsizetype maxAccountIdLength = 128;

Result<QString> checkedAddress(const QString &server)
{
    if (const QString address = canonicalServerAddress(server); !address.isEmpty())
        return address;
    return Error{
        ErrorKind::InvalidArgument,
        errorDetail(QT_TRANSLATE_NOOP("Error", "the server must be a URL such as https://example.org"))};
}

/// Returns the lock that AccountManager::discardUnsynced() holds, without acquiring it.
std::unique_ptr<QLockFile> createDiscardLock(const DatabaseHandle &database)
{
    auto lock = std::make_unique<QLockFile>(database.path + ".discarding"_L1);
    lock->setStaleLockTime(0); // The lock expires only with its process.
    return lock;
}

/// Runs one sign-in. Each step checks for cancellation, because the object is deleted only later.
class SignInCall final : public PendingCall<AccountResult<SignInResult>>
{
public:
    /// If \p movedAccountId is not empty, the user has confirmed that this account has a new address.
    SignInCall(AccountManagerPrivate &manager, const SignInInput &input, QString movedAccountId = {})
        : PendingCall(&manager.q),
          m_manager(manager),
          m_input(input),
          m_movedAccountId(std::move(movedAccountId)),
          m_client(manager.createTransport(manager.transportDecorator, input.key))
    {
        if (!manager.signIn.isFinished())
            manager.signIn.cancel();
        manager.signIn = QFuture<void>(future());
        connect(&m_client, &AuthClient::signedUp, this, &SignInCall::signIn);
        connect(&m_client, &AuthClient::failed, this, &SignInCall::fail);
        connect(&m_client, &AuthClient::signedIn, this, [this](const AuthClient::Session &session) {
            m_session = session;
            continueAfterDiscard();
        });
    }

    AccountFuture<SignInResult> signIn()
    {
        if (const auto allowed = checkAllowed(); !allowed)
            finish(AccountError(allowed.error()));
        else if (!isCanceled())
            m_client.signIn(m_input.server, m_input.username, m_input.password);
        return future();
    }

    AccountFuture<SignInResult> signUp(const QString &displayName, const QString &invitation)
    {
        if (const auto allowed = checkAllowed(); !allowed)
            finish(AccountError(allowed.error()));
        else
            m_client.signUp(m_input.server, m_input.username, m_input.password, displayName, invitation);
        return future();
    }

private:
    using Outcome = SignInResult::Outcome;

    static constexpr Milliseconds discardPollInterval{100};

    Result<void> checkAllowed() const
    {
        if (m_manager.options.usesOwnTokens)
            return Error{ErrorKind::InvalidArgument,
                         u"with AccountOptions::usesOwnTokens, call signInAs()"_s};
        if (!m_input.key.isEmpty() && QUrl(m_input.server).scheme() != "https"_L1)
            return Error{ErrorKind::InvalidArgument, u"a key requires HTTPS"_s};
        return m_manager.database.path.isEmpty() ? notOpenError() : Result<void>();
    }

    void fail(const AccountError &error)
    {
        if (m_input.key.isEmpty() || !error.untrustedCertificate)
            return finish(error);
        // The caller must not offer to trust a key that contradicts the link.
        finish(AccountError(
            {ErrorKind::Rejected,
             errorDetail(QT_TRANSLATE_NOOP("Error", "the server does not have the key in the link")),
             keyMismatchCode}));
    }

    /// Returns true if the server has proved that it has the key that is pinned for \p account.
    bool hasKeyOf(const Account &account) const
    {
        return !m_input.key.isEmpty() && m_input.key == m_manager.q.trustedKey(account.serverOrigin);
    }

    Result<void> pinKey() const
    {
        if (m_input.key.isEmpty())
            return {};
        return m_manager.storeTrust([this](const TrustedCertificates &trusted) {
            return trusted.trust({QUrl(m_session.account.serverOrigin).authority(), m_input.key});
        });
    }

    /// Waits for a running discard, because the sync after the sign-in would send its remaining changes.
    void continueAfterDiscard()
    {
        const auto lock = createDiscardLock(m_manager.database);
        if (QFile::exists(lock->fileName()) && !lock->tryLock(0) &&
            lock->error() == QLockFile::LockFailedError)
            return QTimer::singleShot(discardPollInterval, this, [this] { continueAfterDiscard(); });
        lock->unlock();
        if (isCanceled())
            return;
        if (const auto handled = handleSession(); !handled)
            finish(AccountError(handled.error()));
    }

    /// Decides how the new session affects the accounts in the database.
    Result<void> handleSession()
    {
        const Account &remote = m_session.account;
        return m_manager.read([&](const AccountRepository &accounts) -> Result<void> {
            TRY_ASSIGN(const Account current, accounts.current());
            TRY_ASSIGN(const auto moved, accounts.atOtherAddress(remote));
            TRY_ASSIGN(const bool isKnown, accounts.isKnown(remote));
            const bool isMoveConfirmed = !m_movedAccountId.isEmpty();
            if (isMoveConfirmed && remote.serverAccountId != m_movedAccountId) {
                revoke({Outcome::DifferentAccount, remote, current});
            } else if (moved && (isMoveConfirmed || hasKeyOf(*moved))) {
                if (CredentialStore(m_manager.credentialScope(*moved)).usesFile())
                    m_input.isTokenFileAllowed = true;
                storeTokens([this, previous = *moved] { changeServer(previous); });
            } else if (moved) {
                revoke({Outcome::ServerMoved, remote, *moved});
            } else if (isKnown && !isMoveConfirmed && !m_input.key.isEmpty() && !hasKeyOf(remote)) {
                revoke({Outcome::ServerMoved, remote, remote});
            } else {
                storeTokens([this, current, isKnown] { finish(commit(current, !isKnown)); });
            }
            return {};
        });
    }

    /// Ends the new session, and finishes with \p result. A failure is harmless, because the tokens are then
    /// lost.
    void revoke(const SignInResult &result)
    {
        m_client.disconnect(this);
        connect(&m_client, &AuthClient::signedOut, this, [this, result] { finish(result); });
        connect(&m_client, &AuthClient::failed, this, [this, result] { finish(result); });
        m_client.signOut(m_session.account.serverOrigin, m_session.tokens);
    }

    void storeTokens(const std::function<void()> &onStored)
    {
        const Account &account = m_session.account;
        // A sign-out that still waits for the keychain would remove the new tokens.
        for (const auto &ending : std::as_const(m_manager.endingSessions)) {
            if (ending.account.serverAccountId == account.serverAccountId)
                delete ending.call;
        }
        CredentialScope scope = m_manager.credentialScope(account);
        scope.isFileAllowed = m_input.isTokenFileAllowed ||
                              m_manager.options.tokenFallback == AccountOptions::TokenFallback::PrivateFile;
        {
            const std::lock_guard lock(m_manager.sessions->mutex);
            m_manager.sessions->scopes[{account.serverOrigin, account.serverAccountId}] = scope;
        }
        auto *credentials = new CredentialStore(scope, this);
        credentials->store(m_session.tokens, [this, credentials, onStored](const Result<void> &stored) {
            if (!stored)
                finish(AccountError(stored.error()));
            else if (!credentials->isPersistent() &&
                     m_manager.options.tokenFallback == AccountOptions::TokenFallback::None)
                finish(
                    AccountError({ErrorKind::Credentials, u"no keychain is available to store the session"_s},
                                 AccountError::Reason::NoKeychain));
            else if (isCanceled())
                return;
            else if (const auto pinned = pinKey(); !pinned)
                finish(AccountError(pinned.error()));
            else
                onStored();
        });
    }

    Result<SignInResult> commit(const Account &previous, bool isNew)
    {
        failpoint(Failpoint::SessionStored);
        TRY_ASSIGN(const Account account, m_manager.writeAccountChange(
                                              [this](AccountRepository &accounts, Transaction &transaction) {
                                                  return accounts.signIn(transaction, m_session.account);
                                              }));
        Account signedOut = previous;
        signedOut.signedIn = false;
        const bool isReplacement = isNew && AccountRepository::canReplace(signedOut, account);
        const Outcome outcome = isReplacement ? Outcome::ReplacesAccount : Outcome::SignedIn;
        return activate({outcome, account, signedOut, isNew});
    }

    /// Removes the previous tokens first, because nothing refers to the previous address afterward. They are
    /// not revoked, because someone else may now control that address.
    void changeServer(const Account &previous)
    {
        auto *credentials = new CredentialStore(m_manager.credentialScope(previous), this);
        credentials->clear([this, previous](const Result<void> &cleared) {
            if (isCanceled())
                return;
            const auto changed = m_manager.writeAccountChange([&](AccountRepository &accounts,
                                                                  Transaction &transaction)
                                                                  -> Result<SignInResult> {
                TRY(accounts.changeServer(transaction, previous.id, m_session.account.serverOrigin));
                TRY_ASSIGN(const Account account, accounts.signIn(transaction, m_session.account));
                return SignInResult{Outcome::ServerChanged, account, previous, false, cleared.has_value()};
            });
            finish(changed ? activate(*changed) : changed);
        });
    }

    Result<SignInResult> activate(const SignInResult &result)
    {
        if (result.account.id != result.previous.id || result.outcome == Outcome::ServerChanged)
            m_manager.cancelAccountRequests();
        if (m_manager.onSignedIn)
            TRY(m_manager.onSignedIn(result));
        Q_EMIT m_manager.q.signedIn();
        return result;
    }

    AccountManagerPrivate &m_manager;
    SignInInput m_input;
    QString m_movedAccountId;
    AuthClient m_client;
    AuthClient::Session m_session;
};

/// Returns \p schema with only the collections \p names, or unchanged if the list is empty.
Result<Schema> withCollections(Schema schema, const QStringList &names)
{
    for (const QString &name : names) {
        if (std::ranges::count(schema.collections, name, &Collection::name) == 0)
            return Error{ErrorKind::InvalidArgument, u"the schema has no collection named %1"_s.arg(name)};
    }
    if (!names.isEmpty())
        schema.collections.removeIf([&](const Collection &other) { return !names.contains(other.name); });
    return schema;
}

} // namespace

Error notOpenError() { return {ErrorKind::StoreUnavailable, u"the database is not open"_s}; }

void AccountManagerPrivate::configure(const DatabaseHandle &handle, const AccountOptions &requested)
{
    database = handle;
    if (!handle.path.isEmpty())
        database.path = QFileInfo(handle.path).absoluteFilePath();
    options = requested;
    if (options.applicationName.isEmpty())
        options.applicationName = QCoreApplication::applicationName();
    if (options.sessionScope.isEmpty())
        options.sessionScope = database.path;
    if (options.certificatesPath.isEmpty() && !database.path.isEmpty())
        options.certificatesPath = database.path + u".certificates.ini"_s;
}

template<typename Work>
auto AccountManagerPrivate::writeAccountChange(const Work &work) const
    -> std::invoke_result_t<Work, AccountRepository &, Transaction &>
{
    using WorkResult = std::invoke_result_t<Work, AccountRepository &, Transaction &>;
    TRY(finishTransfer());
    return write([&work](AccountRepository &accounts, Transaction &transaction) -> WorkResult {
        // Another thread or process may have started a transfer in the meantime.
        TRY_ASSIGN(const bool isUnfinished, accounts.hasUnfinishedTransfer());
        if (isUnfinished)
            return Error{ErrorKind::StoreBusy, u"records are being moved into the account; try again"_s};
        return work(accounts, transaction);
    });
}

Result<void> AccountManagerPrivate::finishTransfer() const
{
    TRY_ASSIGN(const bool isUnfinished, q.hasUnfinishedTransfer());
    if (!isUnfinished)
        return {};
    TRY_ASSIGN(const Account target, q.current());
    TRY_ASSIGN(const Account source, q.localOnly());
    TRY(AccountManager::transferRecords(database.withAccount(target.id), source.id));
    if (onTransferFinished)
        onTransferFinished();
    return {};
}

Result<void> AccountManagerPrivate::shareSession(const AccountManager &owner, const Account &account)
{
    options = owner.d->options;
    sessions = owner.d->sessions;
    TRY(writeAccountChange([&](AccountRepository &accounts, Transaction &transaction) {
        return accounts.signIn(transaction, account);
    }));
    return {};
}

CredentialScope AccountManagerPrivate::credentialScope(const Account &account) const
{
    const CredentialScope scope{
        .dataFolder = options.sessionScope,
        .serverOrigin = account.serverOrigin,
        .serverAccountId = account.serverAccountId,
        .isFileAllowed = options.tokenFallback == AccountOptions::TokenFallback::PrivateFile,
        .applicationName = options.applicationName,
    };
    const std::lock_guard lock(sessions->mutex);
    return sessions->scopes.try_emplace({account.serverOrigin, account.serverAccountId}, scope).first->second;
}

std::unique_ptr<TokenStore> AccountManagerPrivate::createTokenStore(const Account &account) const
{
    return std::make_unique<CredentialStore>(credentialScope(account));
}

std::unique_ptr<Transport> AccountManagerPrivate::createTransport(const TransportDecorator &decorator,
                                                                  const QByteArray &key) const
{
    std::unique_ptr<Transport> transport = std::make_unique<NetworkTransport>(
        key.isEmpty() ? TrustedCertificates(options.certificatesPath) : TrustedCertificates::only(key),
        options.prepareRequest);
    return decorator ? decorator(std::move(transport)) : std::move(transport);
}

Result<void>
AccountManagerPrivate::storeTrust(const std::function<bool(const TrustedCertificates &)> &change) const
{
    if (database.path.isEmpty())
        return notOpenError();
    if (!change(TrustedCertificates(options.certificatesPath)))
        return Error{ErrorKind::StoreReadOnly, options.certificatesPath};
    return {};
}

QFuture<EndedSession> AccountManagerPrivate::endSession(const Account &account, const QList<Fault> &faults)
{
    endingSessions.removeIf(
        [](const EndingSession &ending) { return ending.future.isFinished() || ending.future.isCanceled(); });
    for (const EndingSession &ending : std::as_const(endingSessions)) {
        if (ending.account.id == account.id && ending.account.serverOrigin == account.serverOrigin)
            return ending.future;
    }
    auto *call = new PendingCall<EndedSession>(&q);
    endingSessions.append({account, call, call->future()});
    const auto markEnded = [id = account.id](AccountRepository &accounts, Transaction &transaction) {
        return accounts.clearPendingRevocation(transaction, id);
    };
    if (options.usesOwnTokens) { // There is nothing to remove, and the keychain could prompt the user.
        call->finish({write(markEnded)});
        return call->future();
    }
    auto *injector = new FaultInjector(*database.clock);
    injector->setFaults(faults);
    auto *client = new AuthClient(createTransport(injector->decorator()), call);
    injector->setParent(call); // Children are deleted in order, and the client uses the injector.
    auto *credentials = new CredentialStore(credentialScope(account), call);

    const auto revoke = [this, call, client, account](const Result<void> &removal,
                                                      const std::optional<TokenPair> &tokens) {
        const auto finish = [this, call, removal, hadTokens = tokens.has_value()](bool isRevoked) {
            const EndedSession session{removal, hadTokens, isRevoked};
            Q_EMIT q.sessionEnded(session);
            call->finish(session);
        };
        if (!tokens)
            return finish(false);
        QObject::connect(client, &AuthClient::signedOut, call, [finish] { finish(true); });
        QObject::connect(client, &AuthClient::failed, call, [finish] { finish(false); });
        client->signOut(account.serverOrigin, *tokens);
    };
    credentials->load([this, credentials, markEnded, revoke](const Result<std::optional<TokenPair>> &tokens) {
        // Remove the tokens even if they cannot be read.
        credentials->clear([this, markEnded, revoke, tokens](const Result<void> &cleared) {
            const Result<void> removal = cleared ? write(markEnded) : cleared;
            revoke(removal, tokens ? *tokens : std::nullopt);
        });
    });
    return call->future();
}

void AccountManagerPrivate::removeTokens(const Account &account)
{
    if (options.usesOwnTokens)
        return;
    auto *credentials = new CredentialStore(credentialScope(account), &q);
    credentials->clear([credentials](const Result<void> &) { credentials->deleteLater(); });
}

Result<Account> AccountManagerPrivate::signedInAccount() const
{
    Result<Account> account = shownAccount ? shownAccount() : q.current();
    if (account && account->isLocalOnly())
        return Error{ErrorKind::Credentials,
                     errorDetail(QT_TRANSLATE_NOOP("Error", "no account is signed in"))};
    return account;
}

/// Commits \p work, which signs out account \p id, before anything else stops or is removed.
Result<void> AccountManagerPrivate::commitSignOut(
    AccountId id, const std::function<Result<void>(AccountRepository &, Transaction &)> &work)
{
    TRY_ASSIGN(const Account current, q.current());
    TRY(writeAccountChange(work));
    failpoint(Failpoint::SignedOutLocally);
    if (current.id == id)
        cancelAccountRequests();
    return onSignedOut ? onSignedOut(id) : Result<void>();
}

AccountManager::AccountManager(const DatabaseHandle &database, const AccountOptions &options, QObject *parent)
    : QObject(parent),
      d(std::make_unique<AccountManagerPrivate>(*this))
{
    d->configure(database, options);
}

AccountManager::~AccountManager() = default;

Result<Account> AccountManager::current() const { return d->read(&AccountRepository::current); }

Result<Account> AccountManager::localOnly() const { return d->read(&AccountRepository::localOnly); }

Result<QList<Account>> AccountManager::serverAccounts() const
{
    return d->read(&AccountRepository::serverAccounts);
}

Result<QList<SignedOutAccountSummary>> AccountManager::signedOutAccounts() const
{
    return d->read([this](const AccountRepository &accounts) {
        return accounts.signedOutSummaries(d->database.schema);
    });
}

Result<qint64> AccountManager::recordCount(AccountId id, const QStringList &collections) const
{
    TRY_ASSIGN(const Schema schema, withCollections(d->database.schema, collections));
    return d->read([&](const AccountRepository &accounts) { return accounts.recordCount(schema, id); });
}

Result<bool> AccountManager::isDisabled(AccountId id) const
{
    TRY_ASSIGN(const BackoffState backoff,
               d->read([id](const AccountRepository &accounts) { return accounts.backoffState(id); }));
    return backoff.throttleReason == problemInfo(ProblemCode::AccountDisabled).name;
}

AccountFuture<bool> AccountManager::hasSession(const Account &account)
{
    auto *call = new PendingCall<AccountResult<bool>>(this);
    auto *credentials = new CredentialStore(d->credentialScope(account), call);
    credentials->load([call](const Result<std::optional<TokenPair>> &tokens) {
        if (tokens)
            call->finish(tokens->has_value());
        else
            call->finish(AccountError(tokens.error()));
    });
    return call->future();
}

AccountFuture<SignInResult> AccountManager::signIn(const SignInInput &input)
{
    return (new SignInCall(*d, input))->signIn();
}

AccountFuture<SignInResult> AccountManager::signUp(const SignInInput &input, const QString &displayName,
                                                   const QString &invitation)
{
    return (new SignInCall(*d, input))->signUp(displayName, invitation);
}

AccountFuture<SignInResult> AccountManager::changeServer(const SignInInput &input,
                                                         const QString &serverAccountId)
{
    return (new SignInCall(*d, input, serverAccountId))->signIn();
}

Result<SignInResult> AccountManager::signInAs(const QString &server, const QString &serverAccountId)
{
    if (!d->options.usesOwnTokens)
        return Error{ErrorKind::InvalidArgument, u"signInAs() requires AccountOptions::usesOwnTokens"_s};
    if (!isHeaderToken(serverAccountId) || serverAccountId.size() > maxAccountIdLength)
        return Error{ErrorKind::InvalidArgument,
                     u"an account id must have 1 to 128 printable ASCII characters, and no spaces"_s};
    Account remote;
    remote.serverAccountId = serverAccountId;
    TRY_ASSIGN(remote.serverOrigin, checkedAddress(server));
    TRY_ASSIGN(Account previous, current());
    // Snapshots identify an account by its id alone, so two servers must not share an id in one database.
    TRY_ASSIGN(const auto moved,
               d->read([&](const AccountRepository &accounts) { return accounts.atOtherAddress(remote); }));
    if (moved)
        return SignInResult{SignInResult::Outcome::ServerMoved, remote, *moved};
    TRY_ASSIGN(const Account account,
               d->writeAccountChange([&](AccountRepository &accounts, Transaction &transaction) {
                   return accounts.signIn(transaction, remote);
               }));
    previous.signedIn = false;
    const SignInResult result{SignInResult::Outcome::SignedIn, account, previous};
    if (d->onSignedIn)
        TRY(d->onSignedIn(result));
    Q_EMIT signedIn();
    return result;
}

Result<void> AccountManager::changeAddress(const QString &previous, const QString &next)
{
    TRY_ASSIGN(const QString from, checkedAddress(previous));
    TRY_ASSIGN(const Invitation to, Invitation::fromLinkOrAddress(next));
    TRY(d->write([&](AccountRepository &accounts, Transaction &transaction) -> Result<void> {
        TRY_ASSIGN(QList<Account> moved, accounts.serverAccounts());
        moved.removeIf([&from](const Account &account) { return account.serverOrigin != from; });
        if (moved.isEmpty())
            return Error{ErrorKind::NotFound, u"no account has the address %1"_s.arg(from)};
        for (const Account &account : std::as_const(moved))
            TRY(accounts.changeServer(transaction, account.id, to.server));
        return {};
    }));
    return to.key.isEmpty() ? Result<void>() : trustCertificate({QUrl(to.server).authority(), to.key});
}

Result<void> AccountManager::trustCertificate(const ServerCertificate &certificate)
{
    TRY(d->storeTrust([&](const TrustedCertificates &trusted) { return trusted.trust(certificate); }));
    if (d->onCertificateTrusted)
        d->onCertificateTrusted();
    return {};
}

Result<void> AccountManager::trustAuthority(const QString &server, const QString &path)
{
    constexpr qint64 maxFileBytes = 64 * 1024;
    QFile file(path);
    const QByteArray content = file.open(QIODevice::ReadOnly) ? file.read(maxFileBytes) : QByteArray();
    const QSslCertificate authority(content, content.contains("-----BEGIN") ? QSsl::Pem : QSsl::Der);
    if (authority.isNull())
        return Error{
            ErrorKind::InvalidArgument,
            errorDetail(QT_TRANSLATE_NOOP("Error", "%1 is not a readable certificate; choose the root "
                                                   "certificate of the server's authority, such as root.crt"))
                .arg(path)};
    TRY(d->storeTrust(
        [&](const TrustedCertificates &trusted) { return trusted.trustAuthority(server, authority); }));
    if (d->onCertificateTrusted)
        d->onCertificateTrusted();
    return {};
}

QByteArray AccountManager::trustedKey(const QString &url) const
{
    return TrustedCertificates(d->options.certificatesPath).trustedFingerprint(QUrl(url).authority());
}

Result<void> AccountManager::signOut(AccountId id)
{
    TRY_ASSIGN(const Account local, localOnly());
    if (id == local.id)
        return {};
    return d->commitSignOut(id, [id](AccountRepository &accounts, Transaction &transaction) {
        return accounts.signOut(transaction, id);
    });
}

Result<QList<Account>> AccountManager::pendingSignOuts() const
{
    return d->read(&AccountRepository::pendingRevocations);
}

QFuture<EndedSession> AccountManager::endSession(const Account &account)
{
    return d->endSession(account, {});
}

Result<QList<AccountId>> AccountManager::transferSources(AccountId target) const
{
    return d->read([target](const AccountRepository &accounts) { return accounts.transferSources(target); });
}

Result<qint64> AccountManager::transferableCount(const QStringList &collections) const
{
    TRY_ASSIGN(const Schema schema, withCollections(d->database.schema, collections));
    return d->read(
        [&](const AccountRepository &accounts) { return accounts.transferableRecordCount(schema); });
}

bool AccountManager::canReplace(const Account &source, const Account &target)
{
    return AccountRepository::canReplace(source, target);
}

Result<void> AccountManager::markReplaced(AccountId source, AccountId target)
{
    return d->write([&](AccountRepository &accounts, Transaction &transaction) {
        return accounts.markReplaced(transaction, source, target);
    });
}

Result<qint64> AccountManager::transferRecords(const DatabaseHandle &target, AccountId source,
                                               const Progress &progress)
{
    TRY_ASSIGN(const auto transfer, AccountTransfer::open(target));
    for (qint64 count = 0;;) {
        TRY_ASSIGN(const qint64 batchSize, transfer->transferBatch(source));
        count += batchSize;
        if (batchSize == 0 || !progress.report({count}))
            return count;
    }
}

Result<bool> AccountManager::hasUnfinishedTransfer() const
{
    return d->read(&AccountRepository::hasUnfinishedTransfer);
}

Result<QList<Record>> AccountManager::unsyncedRecords(const DatabaseHandle &account, const Progress &progress)
{
    TRY_ASSIGN(const auto erase, SecureErase::open(account));
    return erase->unsyncedRecords(progress);
}

Result<void> AccountManager::discardUnsynced(const DatabaseHandle &account, const QList<Record> &records,
                                             InFlightPolicy policy, const Progress &progress)
{
    const auto lock = createDiscardLock(account);
    lock->lock(); // If the lock file cannot be written, discarding is still better than sending the changes.
    TRY_ASSIGN(const auto erase, SecureErase::open(account));
    TRY(erase->discard(records, policy, progress));
    return {};
}

Result<void> AccountManager::scheduleRemoval(AccountId id, bool isLossConfirmed)
{
    return d->commitSignOut(id, [&](AccountRepository &accounts, Transaction &transaction) {
        return accounts.scheduleRemoval(transaction, d->database.schema, id, isLossConfirmed);
    });
}

Result<void> AccountManager::finishRemovals(const DatabaseHandle &database, const RemovalHandler &onRemoval)
{
    // If the database cannot be opened, finishPendingRemovals() reports the error.
    if (const auto connection = openDatabase(database.path, database.schema); connection && onRemoval) {
        TRY_ASSIGN(const auto pending, AccountRepository(**connection).pendingRemovals());
        for (const Account &account : pending)
            TRY(onRemoval(account));
    }
    return finishPendingRemovals(database);
}

Result<void> AccountManager::resumeRemovals(const DatabaseHandle &database, const RemovalHandler &onRemoval)
{
    if (!QFileInfo::exists(database.path))
        return {};
    const auto connection = openDatabase(database.path, database.schema);
    if (!connection) // The caller sees this error when it uses the database.
        return {};
    const auto pending = AccountRepository(**connection).pendingRemovals();
    if (pending && !pending->isEmpty())
        return finishRemovals(database, onRemoval);
    if (const auto truncated = finishPostponedTruncation(**connection); !truncated)
        qCInfo(lcStore) << "cannot truncate the WAL:" << truncated.error().detail;
    return {};
}

Result<ServerComparison> AccountManager::compareWithServer(AccountId id, const Progress &progress) const
{
    TRY_ASSIGN(const Account account,
               d->read([id](const AccountRepository &accounts) { return accounts.byId(id); }));
    return daybook::compareWithServer(d->database, account, d->credentialScope(account), d->createTransport(),
                                      progress);
}

} // namespace daybook
