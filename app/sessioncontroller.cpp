#include "app/sessioncontroller.h"

#include "app/preferences.h"
#include "app/profile/signoutjob.h"

#include <utility>

namespace daybook {

SessionController::SessionController(ProfilePaths paths, Preferences &preferences, Clock &clock,
                                     Random &random, QObject *parent)
    : QObject(parent),
      m_paths(std::move(paths)),
      m_preferences(preferences),
      m_clock(clock),
      m_random(random),
      m_authClient(TrustedCertificates(m_paths.certificatesPath())),
      m_workingOffline(preferences.isWorkingOffline())
{
    connect(&m_authClient, &AuthClient::failed, this, [this](const Error &error) {
        m_password.clear();
        Q_EMIT signInFailed(error);
    });
    connect(&m_authClient, &AuthClient::certificateUntrusted, this, &SessionController::certificateUntrusted);
    connect(&m_authClient, &AuthClient::signedIn, this, &SessionController::storeTokens);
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
    m_keepSessionInFile = keepSessionInFile;
    m_authClient.signIn(serverOrigin, username, password);
}

void SessionController::signUp(const QString &serverOrigin, const QString &username, const QString &password,
                               const QString &displayName, bool keepSessionInFile)
{
    m_keepSessionInFile = keepSessionInFile;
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

void SessionController::storeTokens(const AuthClient::SignInResult &result)
{
    // A sign-out that still waits for the keychain would remove the new tokens.
    for (const SignOutJob *job : findChildren<SignOutJob *>())
        if (job->account().serverAccountId == result.account.serverAccountId)
            delete job;
    const CredentialScope scope = credentialScope(result.account, m_keepSessionInFile);
    m_credentials = std::make_unique<CredentialStore>(scope);
    m_credentials->store(result.tokens, [this, scope, account = result.account](const Result<void> &stored) {
        const auto current = stored ? setCurrentAccount(m_paths, account) : Result<Account>(stored.error());
        if (!current) {
            Q_EMIT signInFailed(current.error());
            return;
        }
        const Account previous = m_session->account();
        if (previous.id == current->id && m_session->service()) {
            m_session->service()->resumeAfterSignIn();
        } else if (const auto opened = openSession(*current, scope); !opened) {
            Q_EMIT signInFailed(opened.error());
            return;
        } else if (!previous.isLocalOnly()) {
            endSession(previous);
        }
        Q_EMIT signedIn();
    });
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

void SessionController::endSession(const Account &account)
{
    auto *job = new SignOutJob(m_paths, account, credentialScope(account), this);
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
    m_session = std::move(session); // Destroys the previous session before the new one sends a request.
    // Without an account, the window neither shows offline mode nor lets the user turn it off.
    if (account.isLocalOnly())
        saveWorkingOffline(false);
    m_session->startService(m_paths, m_workingOffline);
    Q_EMIT sessionOpened();
    return {};
}

CredentialScope SessionController::credentialScope(const Account &account, bool keepSessionInFile)
{
    auto &cache = m_tokenCaches[{account.serverOrigin, account.serverAccountId}];
    if (!cache)
        cache = std::make_shared<TokenMemory>();
    return {m_paths.path(), account.serverOrigin, account.serverAccountId, keepSessionInFile, cache};
}

} // namespace daybook
