#include "app/sessioncontroller.h"

#include "app/preferences.h"
#include "app/profile/signoutjob.h"

#include <utility>

namespace daybook {

SessionController::SessionController(DataFolder folder, Preferences &preferences, Clock &clock,
                                     Random &random, QObject *parent)
    : QObject(parent),
      m_folder(std::move(folder)),
      m_preferences(preferences),
      m_clock(clock),
      m_random(random),
      m_signIn(TrustedCertificates(m_folder.certificatesPath())),
      m_workingOffline(preferences.isWorkingOffline())
{
    connect(&m_signIn, &SignIn::failed, this, [this](const Error &error) {
        m_password.clear();
        Q_EMIT signInFailed(error);
    });
    connect(&m_signIn, &SignIn::untrusted, this, &SessionController::untrusted);
    connect(&m_signIn, &SignIn::signedIn, this, &SessionController::keepSession);
    connect(&m_signIn, &SignIn::signedUp, this, [this](const Account &account) {
        m_signIn.signIn(account.serverOrigin, account.username, std::exchange(m_password, {}));
    });
}

SessionController::~SessionController() = default;

Result<void> SessionController::openCurrent()
{
    const auto account = currentAccount(m_folder);
    if (!account)
        return account.error();
    if (auto opened = openSession(*account, placeOf(*account)); !opened)
        return opened;
    finishInterruptedSignOuts();
    return {};
}

/// Ends the sessions that a killed process or a failed token removal left behind. Revoking a session sends
/// requests, so this is deferred while working offline.
void SessionController::finishInterruptedSignOuts()
{
    if (m_workingOffline)
        return;
    if (const auto accounts = sessionsToEnd(m_folder))
        for (const Account &account : *accounts)
            endSession(account);
}

Result<void> SessionController::followCurrent()
{
    const auto account = currentAccount(m_folder);
    if (!account)
        return account.error();
    if (*account != m_session->account())
        return openSession(*account, placeOf(*account));
    return {};
}

void SessionController::signIn(const QString &serverOrigin, const QString &username, const QString &password,
                               bool fileAllowed)
{
    m_fileAllowed = fileAllowed;
    m_signIn.signIn(serverOrigin, username, password);
}

void SessionController::signUp(const QString &serverOrigin, const QString &username, const QString &password,
                               const QString &displayName, bool fileAllowed)
{
    m_fileAllowed = fileAllowed;
    m_password = password;
    m_signIn.signUp(serverOrigin, username, password, displayName);
}

void SessionController::cancelSignIn()
{
    m_signIn.cancel();
    m_password.clear();
    if (m_credentials)
        m_credentials.release()->deleteLater(); // a keychain that answers later has nobody to tell
}

void SessionController::keepSession(const SignIn::Outcome &outcome)
{
    // A keychain that is slow to answer must not have the new session forgotten with the old one.
    for (const SessionEnd *end : findChildren<SessionEnd *>())
        if (end->account().serverAccountId == outcome.account.serverAccountId)
            delete end;
    const CredentialPlace place = placeOf(outcome.account, m_fileAllowed);
    m_credentials = std::make_unique<CredentialStore>(place);
    m_credentials->store(
        outcome.tokens, [this, place, account = outcome.account](const Result<void> &stored) {
            const auto known = stored ? makeCurrent(m_folder, account) : Result<Account>(stored.error());
            if (!known) {
                Q_EMIT signInFailed(known.error());
                return;
            }
            const Account former = m_session->account();
            if (former.id == known->id && m_session->service()) {
                m_session->service()->sessionRenewed();
            } else if (const auto opened = openSession(*known, place); !opened) {
                Q_EMIT signInFailed(opened.error());
                return;
            } else if (!former.isLocalOnly()) {
                endSession(former);
            }
            Q_EMIT signedIn();
        });
}

void SessionController::signOut()
{
    if (!m_session || m_session->account().isLocalOnly())
        return;
    const Account account = m_session->account();
    const auto next = leaveAccount(m_folder, account.id);
    if (!next) {
        Q_EMIT failed(next.error());
        return;
    }
    if (const auto opened = openSession(*next, placeOf(*next)); !opened)
        Q_EMIT failed(opened.error());
    endSession(account);
}

void SessionController::endSession(const Account &account)
{
    auto *end = new SessionEnd(m_folder, account, placeOf(account), this);
    connect(end, &SessionEnd::finished, end, [this, end](const SessionEnd::Outcome &outcome) {
        if (!outcome.removal)
            Q_EMIT tokenRemovalFailed();
        if (outcome.hadTokens && !outcome.isRevoked)
            Q_EMIT revocationFailed();
        end->deleteLater();
    });
    end->start();
}

void SessionController::trust(const ServerCertificate &certificate)
{
    if (!TrustedCertificates(m_folder.certificatesPath()).trust(certificate))
        Q_EMIT failed({ErrorKind::StoreReadOnly, m_folder.certificatesPath()});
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

Result<void> SessionController::openSession(const Account &account, const CredentialPlace &credentials)
{
    auto session = AccountSession::open(m_folder, account, credentials, m_clock, m_random);
    if (!session)
        return session.error();
    Q_EMIT sessionAboutToClose();
    m_session = std::move(*session); // the former one ends here, before anything is sent for this one
    // Without an account, the window neither shows offline mode nor lets the user turn it off.
    if (account.isLocalOnly())
        saveWorkingOffline(false);
    m_session->startService(m_folder, m_workingOffline);
    Q_EMIT sessionOpened();
    return {};
}

CredentialPlace SessionController::placeOf(const Account &account, bool fileAllowed)
{
    auto &memory = m_memories[{account.serverOrigin, account.serverAccountId}];
    if (!memory)
        memory = std::make_shared<TokenMemory>();
    return {m_folder.path(), account.serverOrigin, account.serverAccountId, fileAllowed, memory};
}

} // namespace daybook
