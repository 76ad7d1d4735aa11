#include "app/cli/authcommands.h"

#include "app/cli/output.h"
#include "app/cli/synccommand.h"
#include "app/io/exporter.h"
#include "app/platform/platform.h"
#include "app/platform/singleinstance.h"
#include "app/profile/accountregistry.h"
#include "app/profile/profilepaths.h"
#include "app/profile/signoutjob.h"
#include "models/store/entrystore.h"
#include "sync/client/auth/authclient.h"
#include "sync/core/text.h"

#include <QTextStream>

#include <cstdio>

namespace daybook {

namespace {

void warnIfNotRevoked(const Account &account, const SignOutJob::Outcome &outcome)
{
    // The caller reports tokens that could be neither read nor removed.
    if (outcome.isRevoked || (!outcome.hadTokens && !outcome.removal))
        return;
    printError(QStringLiteral("daybook-cli: warning: the session of %1 may still be valid, because %2. To "
                              "end all sessions, ask the server administrator to reset the password.\n")
                   .arg(toSingleLine(account.username),
                        QLatin1StringView(outcome.hadTokens ? "the server did not confirm the sign-out"
                                                            : "its tokens were not found")));
}

/// `sign-up` and `sign-in`: get a session, keep it, make its account the current one.
class SignInCommand final : public NetworkCommand
{
public:
    SignInCommand(const Arguments &arguments, const ProfilePaths &folder)
        : m_arguments(arguments),
          m_folder(folder),
          m_signIn(TrustedCertificates(folder.certificatesPath()))
    {
        connect(&m_signIn, &AuthClient::certificateUntrusted, this, &SignInCommand::judge);
        connect(&m_signIn, &AuthClient::failed, this, [this](const Error &error) {
            if (std::exchange(m_isNewlyTrusted, false))
                send();
            else
                Q_EMIT finished(fail(error));
        });
        connect(&m_signIn, &AuthClient::signedUp, this, [this] {
            m_signIn.signIn(m_arguments.account.serverOrigin, m_arguments.account.username, m_password);
        });
        connect(&m_signIn, &AuthClient::signedIn, this, &SignInCommand::keepSession);
    }

    void start() override
    {
        m_password = readPassword();
        send();
    }

private:
    void send()
    {
        if (m_arguments.command == QLatin1String("sign-up"))
            m_signIn.signUp(m_arguments.account.serverOrigin, m_arguments.account.username, m_password,
                            m_arguments.displayName);
        else
            m_signIn.signIn(m_arguments.account.serverOrigin, m_arguments.account.username, m_password);
    }

    void judge(const ServerCertificate &certificate)
    {
        m_isNewlyTrusted = certificate.fingerprint == m_arguments.trustedFingerprint &&
                           TrustedCertificates(m_folder.certificatesPath()).trust(certificate);
        if (!m_isNewlyTrusted)
            QTextStream(stderr)
                << "daybook-cli: nothing was sent. If whoever runs the server tells you the same "
                   "fingerprint, repeat with --trust "
                << certificate.fingerprint.toHex(':').toUpper() << "\n";
    }

    void keepSession(const AuthClient::SignInResult &outcome)
    {
        m_password.clear();
        m_account = outcome.account;
        m_credentials =
            std::make_unique<CredentialStore>(placeOf(m_account, m_folder, m_arguments.keepSessionInFile));
        m_credentials->store(outcome.tokens, [this](const Result<void> &stored) {
            if (!stored)
                Q_EMIT finished(fail(stored.error()));
            else if (!m_credentials->isPersistent())
                Q_EMIT finished(
                    fail({ErrorKind::Credentials,
                          QStringLiteral("this system has no keychain to keep the session in; repeat with "
                                         "--keep-session-in-file to keep it in a file only you can read")}));
            else
                makeAccountCurrent();
        });
    }

    void makeAccountCurrent()
    {
        const auto account = setCurrentAccount(m_folder, m_account);
        if (!account) {
            Q_EMIT finished(fail(account.error()));
            return;
        }
        notifyInstance(m_folder, InstanceMessage::DataChanged);
        if (const auto left = profileSummary(m_folder))
            m_localEntries = left->localEntryCount;
        if (const auto left = accountsWithPendingSignOut(m_folder)) // with whoever was signed in until now
            m_toBeEnded = *left;
        m_account = *account;
        endNextSession();
    }

    void endNextSession()
    {
        if (m_toBeEnded.isEmpty()) {
            Q_EMIT finished(tell());
            return;
        }
        const Account left = m_toBeEnded.takeFirst();
        m_end = std::make_unique<SignOutJob>(m_folder, left, placeOf(left, m_folder));
        connect(m_end.get(), &SignOutJob::finished, this, [left](const SignOutJob::Outcome &outcome) {
            if (!outcome.removal)
                printError(QStringLiteral("daybook-cli: warning: %1.\n").arg(outcome.removal.error().detail));
            warnIfNotRevoked(left, outcome);
        });
        connect(m_end.get(), &SignOutJob::finished, this, &SignInCommand::endNextSession,
                Qt::QueuedConnection); // it is replaced by the next one
        m_end->start();
    }

    ExitCode tell() const
    {
        if (m_arguments.json)
            print(QJsonObject{{QStringLiteral("username"), m_account.username},
                              {QStringLiteral("accountId"), m_account.serverAccountId},
                              {QStringLiteral("server"), m_account.serverOrigin},
                              {QStringLiteral("localEntries"), m_localEntries}});
        else
            print(QStringLiteral("signed in as %1 at %2\n")
                      .arg(toSingleLine(m_account.username), m_account.serverOrigin) +
                  adviceAbout(m_localEntries));
        return ExitCode::Success;
    }

    const Arguments &m_arguments;
    const ProfilePaths &m_folder;
    AuthClient m_signIn;
    QString m_password;
    bool m_isNewlyTrusted = false;
    Account m_account;
    std::unique_ptr<CredentialStore> m_credentials;
    qint64 m_localEntries = 0;
    QList<Account> m_toBeEnded;
    std::unique_ptr<SignOutJob> m_end;
};

/// Signing in again does not send these.
QString adviceAboutHeld(const QueueSummary &summary)
{
    const qint64 held = summary.needAttention() + summary.conflict;
    return held == 0 ? QString()
                     : QStringLiteral("refused or in conflict, and not sent before that is decided: %1\n")
                           .arg(held);
}

Error isSignedOut(const Account &account)
{
    return {ErrorKind::InvalidArgument,
            QStringLiteral("%1 is signed out already; --export FILE or --discard ends what waits here")
                .arg(account.username)};
}

/// `sign-out`: the session ends on both sides; what is unsynced stays here for the account, unless told
/// otherwise.
class SignOutCommand final : public NetworkCommand
{
public:
    SignOutCommand(const Arguments &arguments, const ProfilePaths &folder, Clock &clock, Random &random)
        : m_arguments(arguments),
          m_folder(folder),
          m_clock(clock),
          m_random(random),
          m_sync(arguments, folder, clock, random)
    {
        connect(&m_sync, &SyncCommand::finished, this, [this](ExitCode code) {
            if (code == ExitCode::Success)
                leave();
            else
                Q_EMIT finished(staySignedIn(code));
        });
    }

    void start() override
    {
        const auto account = selectAccount(m_folder, m_arguments.account);
        if (!account || account->isLocalOnly()) {
            Q_EMIT finished(fail(account ? notSignedIn() : account.error()));
            return;
        }
        if (!account->signedIn && (!m_arguments.discard || m_arguments.syncFirst)) {
            Q_EMIT finished(fail(isSignedOut(*account)));
            return;
        }
        m_account = *account;
        if (const auto meant = confirmDiscard(); !meant) {
            Q_EMIT finished(fail(meant.error()));
            return;
        }
        if (m_arguments.syncFirst)
            m_sync.start();
        else
            leave();
    }

private:
    Result<QueueSummary> summary() const
    {
        const auto store = EntryStore::open(m_folder.databasePath(), m_account.id, m_clock, m_random);
        return store ? (*store)->queueSummary() : Result<QueueSummary>(store.error());
    }

    /// What was never sent and is written nowhere is gone for good.
    Result<void> confirmDiscard() const
    {
        if (!m_arguments.discard || !m_arguments.exportPath.isEmpty() || m_arguments.isConfirmed)
            return {};
        const auto there = summary();
        if (!there || there->unfinished() == 0)
            return there ? Result<void>() : there.error();
        printError(QStringLiteral("Of %1 this is unsynced and goes for good: %2 waiting, %3 refused, "
                                  "%4 in conflict.\nType the user name to confirm: ")
                       .arg(toSingleLine(m_account.username))
                       .arg(there->queued())
                       .arg(there->needAttention())
                       .arg(there->conflict));
        if (QTextStream(stdin).readLine().trimmed() == m_account.username)
            return {};
        return Error{
            ErrorKind::InvalidArgument,
            QStringLiteral("nothing was removed, and nobody signed out; scripts confirm with --yes")};
    }

    void leave()
    {
        const QString &path = m_arguments.exportPath;
        const auto unsynced = m_arguments.discard
                                  ? exportUnsynced(m_folder, m_account.id, path, ExistingFile::Fail)
                                  : Result<QList<Entry>>(QList<Entry>());
        // Before anything is given up: whatever becomes of that, nothing of it is sent any more.
        const auto left =
            unsynced ? markSignedOut(m_folder, m_account.id) : Result<Account>(unsynced.error());
        if (!left) {
            Q_EMIT finished(fail(left.error()));
            return;
        }
        const auto givenUp = m_arguments.discard
                                 ? discardUnsynced(m_folder, m_account.id, *unsynced, !path.isEmpty())
                                 : Result<void>();
        notifyInstance(m_folder,
                       InstanceMessage::DataChanged); // a window sends no more before the session ends
        m_end = std::make_unique<SignOutJob>(m_folder, m_account, placeOf(m_account, m_folder));
        connect(m_end.get(), &SignOutJob::finished, this,
                [this, givenUp](const SignOutJob::Outcome &outcome) {
                    if (m_account.signedIn || outcome.hadTokens)
                        warnIfNotRevoked(m_account, outcome);
                    const Result<void> &failed = givenUp ? outcome.removal : givenUp;
                    Q_EMIT finished(failed ? tellWhatStays(outcome.isRevoked) : fail(failed.error()));
                });
        m_end->start();
    }

    ExitCode staySignedIn(ExitCode code) const
    {
        printError(QStringLiteral("daybook-cli: not everything is synced, so %1 stays signed in.\n")
                       .arg(toSingleLine(m_account.username)));
        return code;
    }

    ExitCode tellWhatStays(bool isRevoked)
    {
        if (const auto done = purgeSearchIndex(m_folder, [] { return true; }); !done)
            return fail(done.error());
        const auto left = summary();
        if (!left)
            return fail(left.error());
        if (m_arguments.json)
            print(QJsonObject{{QStringLiteral("username"), m_account.username},
                              {QStringLiteral("sessionRevoked"), isRevoked},
                              {QStringLiteral("unsynced"), left->unfinished()}});
        else
            print((left->unfinished() == 1
                       ? QStringLiteral("signed out %1; %2 unsynced change stays here for this account\n")
                       : QStringLiteral("signed out %1; %2 unsynced changes stay here for this account\n"))
                      .arg(toSingleLine(m_account.username))
                      .arg(left->unfinished()) +
                  adviceAboutHeld(*left));
        return ExitCode::Success;
    }

    const Arguments &m_arguments;
    const ProfilePaths &m_folder;
    Clock &m_clock;
    Random &m_random;
    SyncCommand m_sync; ///< for --sync-first
    Account m_account;
    std::unique_ptr<SignOutJob> m_end;
};

} // namespace

QString adviceAbout(qint64 localEntries)
{
    if (localEntries == 0)
        return {};
    return localEntries == 1
               ? QStringLiteral("1 entry here belongs to no account; adopt moves it into this one\n")
               : QStringLiteral("%1 entries here belong to no account; adopt moves them into this one\n")
                     .arg(localEntries);
}

CredentialScope placeOf(const Account &account, const ProfilePaths &folder, bool fileAllowed)
{
    return {folder.path(), account.serverOrigin, account.serverAccountId, fileAllowed,
            std::make_shared<TokenMemory>()};
}

Error notSignedIn()
{
    return {ErrorKind::Credentials, QStringLiteral("nobody is signed in here; use sign-in first")};
}

bool NetworkCommand::handles(const QString &command)
{
    return command.startsWith(QLatin1String("sign-")) || command == QLatin1String("sync");
}

std::unique_ptr<NetworkCommand> NetworkCommand::create(const Arguments &arguments, const ProfilePaths &folder,
                                                       Clock &clock, Random &random)
{
    if (arguments.command == QLatin1String("sync"))
        return std::make_unique<SyncCommand>(arguments, folder, clock, random);
    if (arguments.command == QLatin1String("sign-out"))
        return std::make_unique<SignOutCommand>(arguments, folder, clock, random);
    return std::make_unique<SignInCommand>(arguments, folder);
}

} // namespace daybook
