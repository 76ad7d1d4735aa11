#include "app/sessioncontroller.h"

#include "app/preferences.h"
#include "app/profile/signoutjob.h"
#include "sync/client/network/networktransport.h"

#include <utility>

namespace daybook {

SessionController::SessionController(ProfilePaths paths, Preferences &preferences, Clock &clock,
                                     Random &random, QObject *parent)
    : QObject(parent),
      m_paths(std::move(paths)),
      m_preferences(preferences),
      m_clock(clock),
      m_random(random),
      m_faultInjector(clock),
      m_authClient(createNetworkTransport(TrustedCertificates(m_paths.certificatesPath()),
                                          m_faultInjector.decorator())),
      m_workingOffline(preferences.isWorkingOffline())
{
    connect(&m_authClient, &AuthClient::failed, this, [this](const AccountError &error) {
        m_password.clear();
        Q_EMIT signInFailed(error);
    });
    connect(&m_authClient, &AuthClient::certificateUntrusted, this, &SessionController::certificateUntrusted);
    connect(&m_authClient, &AuthClient::signedIn, this, [this](const AuthClient::SignInResult &result) {
        if (const auto handled = handleSignIn(result); !handled)
            Q_EMIT signInFailed(handled.error());
    });
    connect(&m_authClient, &AuthClient::signedUp, this, [this](const Account &account) {
        m_authClient.signIn(account.serverOrigin, account.username, std::exchange(m_password, {}));
    });
}

SessionController::~SessionController() = default;

Result<void> SessionController::openCurrent()
{
    TRY_ASSIGN(const auto account, currentAccount(m_paths));
    TRY(openSession(account, credentialScope(account)));
    finishInterruptedSignOuts();
    return {};
}

/// Ends the sessions that a killed process or a failed token removal left behind. Revoking a session sends
/// requests, so this is deferred while working offline.
void SessionController::finishInterruptedSignOuts()
{
    if (m_workingOffline)
        return;
    if (const auto accounts = accountsWithPendingSignOut(m_paths))
        for (const Account &account : *accounts)
            endSession(account);
}

Result<void> SessionController::reloadCurrent()
{
    TRY_ASSIGN(const auto account, currentAccount(m_paths));
    if (account != m_session->account())
        return openSession(account, credentialScope(account));
    return {};
}

void SessionController::signIn(const QString &serverOrigin, const QString &username, const QString &password,
                               bool keepSessionInFile)
{
    m_movedAccountId.clear();
    m_keepSessionInFile = keepSessionInFile;
    m_authClient.signIn(serverOrigin, username, password);
}

void SessionController::changeServer(const QString &serverAccountId, const QString &serverOrigin,
                                     const QString &username, const QString &password, bool keepSessionInFile)
{
    m_movedAccountId = serverAccountId;
    m_keepSessionInFile = keepSessionInFile;
    m_authClient.signIn(serverOrigin, username, password);
}

void SessionController::signUp(const QString &serverOrigin, const QString &username, const QString &password,
                               const QString &displayName, bool keepSessionInFile)
{
    m_keepSessionInFile = keepSessionInFile;
    m_movedAccountId.clear();
    m_password = password;
    m_authClient.signUp(serverOrigin, username, password, displayName);
}

void SessionController::cancelSignIn()
{
    m_authClient.cancel();
    m_password.clear();
    if (m_credentials)
        m_credentials.release()->deleteLater(); // Drops a late keychain callback.
}

Result<void> SessionController::handleSignIn(const AuthClient::SignInResult &result)
{
    const Account &remote = result.account;
    const bool isChangeConfirmed = !m_movedAccountId.isEmpty();
    TRY_ASSIGN(const auto previous, accountAtOtherAddress(m_paths, remote));
    TRY_ASSIGN(const bool isKnown, isKnownAccount(m_paths, remote));
    if (isChangeConfirmed && remote.serverAccountId != m_movedAccountId) {
        revoke(result);
        Q_EMIT differentAccountReported();
    } else if (previous && isChangeConfirmed) {
        storeTokens(result, m_keepSessionInFile || CredentialStore(credentialScope(*previous)).usesFile(),
                    [this, account = *previous, remote] { finishServerChange(account, remote); });
    } else if (previous && !isKnown) {
        revoke(result);
        Q_EMIT serverChangeOffered(*previous);
    } else {
        storeTokens(result, m_keepSessionInFile, [this, remote, isKnown] { finishSignIn(remote, !isKnown); });
    }
    return {};
}

void SessionController::storeTokens(const AuthClient::SignInResult &result, bool isFileAllowed,
                                    const std::function<void()> &onStored)
{
    // A sign-out that still waits for the keychain would remove the new tokens.
    for (const SignOutJob *job : findChildren<SignOutJob *>())
        if (job->account().serverAccountId == result.account.serverAccountId)
            delete job;
    m_credentials = std::make_unique<CredentialStore>(credentialScope(result.account, isFileAllowed));
    m_credentials->store(result.tokens, [this, onStored](const Result<void> &stored) {
        if (stored)
            onStored();
        else
            Q_EMIT signInFailed(stored.error());
    });
}

void SessionController::finishSignIn(const Account &remote, bool isNew)
{
    const AccountId previous = m_session->account().id;
    const auto current = setCurrentAccount(m_paths, remote);
    if (const auto activated = current ? activate(*current) : current.error(); !activated) {
        Q_EMIT signInFailed(activated.error());
        return;
    }
    Q_EMIT signedIn();
    if (isNew)
        Q_EMIT accountAdded(previous);
}

/// Removes the previous tokens without revoking them, because someone else may now control the previous
/// address.
void SessionController::finishServerChange(const Account &previous, const Account &remote)
{
    // As a child, this store is deleted with its parent if the sign-in is canceled.
    auto *credentials = new CredentialStore(credentialScope(previous), m_credentials.get());
    credentials->clear([this, previous, remote](const Result<void> &cleared) {
        const auto change = changeServerAddress(m_paths, previous.id, remote);
        if (const auto activated = change ? activate(change->account) : change.error(); !activated) {
            Q_EMIT signInFailed(activated.error());
            return;
        }
        m_session->service()->syncNow(); // Ends the backoffs that the previous address caused.
        Q_EMIT signedIn();
        Q_EMIT serverChanged(*change, cleared.has_value());
    });
}

/// Opens or resumes the session of \p account, which has just signed in, and ends the previous session.
Result<void> SessionController::activate(const Account &account)
{
    const Account previous = m_session->account();
    if (previous.id == account.id && previous.serverOrigin == account.serverOrigin && m_session->service()) {
        m_session->service()->resumeAfterSignIn();
        return {};
    }
    TRY(openSession(account, credentialScope(account, m_keepSessionInFile)));
    // After a merge, the previous account refers to the new tokens.
    const bool sharesTokens =
        previous.serverOrigin == account.serverOrigin && previous.serverAccountId == account.serverAccountId;
    if (!previous.isLocalOnly() && previous.id != account.id && !sharesTokens)
        endSession(previous);
    return {};
}

/// Ends a new session that will not be stored. A failure is harmless, because the tokens are then lost.
void SessionController::revoke(const AuthClient::SignInResult &result)
{
    auto *client = new AuthClient(TrustedCertificates(m_paths.certificatesPath()), this);
    connect(client, &AuthClient::signedOut, client, &QObject::deleteLater);
    connect(client, &AuthClient::failed, client, &QObject::deleteLater);
    client->signOut(result.account.serverOrigin, result.tokens);
}

void SessionController::signOut()
{
    if (!m_session || m_session->account().isLocalOnly())
        return;
    const Account account = m_session->account();
    const auto next = markSignedOut(m_paths, account.id);
    if (!next) {
        Q_EMIT failed(next.error());
        return;
    }
    if (const auto opened = openSession(*next, credentialScope(*next)); !opened)
        Q_EMIT failed(opened.error());
    endSession(account);
}

Result<void> SessionController::scheduleRemoval(const Account &account, bool isLossConfirmed)
{
    TRY(daybook::scheduleRemoval(m_paths, account.id, isLossConfirmed));
    if (account.id != m_session->account().id)
        return {};
    if (const auto reloaded = reloadCurrent(); !reloaded)
        Q_EMIT failed(reloaded.error());
    endSession(account);
    return {};
}

void SessionController::endSession(const Account &account)
{
    // The faults of the closed account still apply, but the request must not enter the next account's log.
    auto *injector = new FaultInjector(m_clock);
    injector->setFaults(std::exchange(m_closedAccountFaults, {}));
    auto *job = new SignOutJob(m_paths, account, credentialScope(account), injector->decorator(), this);
    injector->setParent(job);
    connect(job, &SignOutJob::finished, job, [this, job](const SignOutJob::Outcome &outcome) {
        if (!outcome.removal)
            Q_EMIT tokenRemovalFailed();
        if (outcome.hadTokens && !outcome.isRevoked)
            Q_EMIT revocationFailed();
        job->deleteLater();
    });
    job->start();
}

void SessionController::trust(const ServerCertificate &certificate)
{
    if (!TrustedCertificates(m_paths.certificatesPath()).trust(certificate))
        Q_EMIT failed({ErrorKind::StoreReadOnly, m_paths.certificatesPath()});
    else if (SyncService *service = m_session->service())
        service->syncNow();
}

void SessionController::setWorkingOffline(bool offline)
{
    if (SyncService *service = m_session->service())
        service->setWorkingOffline(offline);
    saveWorkingOffline(offline);
    finishInterruptedSignOuts();
}

void SessionController::saveWorkingOffline(bool offline)
{
    if (std::exchange(m_workingOffline, offline) == offline)
        return;
    if (const auto saved = m_preferences.setWorkingOffline(offline); !saved)
        Q_EMIT failed(saved.error());
}

Result<void> SessionController::openSession(const Account &account, const CredentialScope &credentials)
{
    TRY_ASSIGN(auto session, AccountSession::open(m_paths, account, credentials, m_clock, m_random));
    Q_EMIT sessionAboutToClose();
    const Account previous = m_session ? m_session->account() : Account();
    m_session = std::move(session); // Destroys the previous session before the new one sends a request.
    if (!previous.isLocalOnly()) {
        m_closedAccountFaults = m_faultInjector.faults();
        m_faultInjector.setFaults({});
        m_faultInjector.log().clear();
    }
    if (previous.id == account.id && previous.serverOrigin != account.serverOrigin) {
        // The previous service may have refreshed and stored its tokens while the address was being changed.
        auto *previousCredentials = new CredentialStore(credentialScope(previous), this);
        previousCredentials->clear(
            [previousCredentials](const Result<void> &) { previousCredentials->deleteLater(); });
    }
    // Without an account, the window neither shows offline mode nor lets the user turn it off.
    if (account.isLocalOnly())
        saveWorkingOffline(false);
    m_session->startService(m_paths, m_workingOffline, m_faultInjector);
    Q_EMIT sessionOpened();
    return {};
}

CredentialScope SessionController::credentialScope(const Account &account, bool keepSessionInFile)
{
    if (m_sharedCredentials)
        return *m_sharedCredentials;
    auto &cache = m_tokenCaches[{account.serverOrigin, account.serverAccountId}];
    if (!cache)
        cache = std::make_shared<TokenMemory>();
    return {m_paths.path(), account.serverOrigin, account.serverAccountId, keepSessionInFile, cache};
}

} // namespace daybook
