#include "sync/databaseinternals.h"
#include "sync/management/accountmanagement.h"
#include "tests/support/accounthelpers.h"
#include "tests/support/scriptedserver.h"
#include "tests/support/serverprocess.h"

#include <QNetworkRequest>
#include <QScopeGuard>
#include <QSignalSpy>
#include <QTemporaryDir>

namespace daybook::tst_accountmanager {

using namespace Qt::StringLiterals;

const QString password = u"correct horse"_s;
const Schema schema{{{.name = u"notes"_s, .fields = {{.name = u"text"_s}}}}};

/// Tests the account lifecycle through the public API, against a real server.
class TestAccountManager : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        // Keep the tokens out of the keychain and the configuration folder of the desktop session.
        qunsetenv("DBUS_SESSION_BUS_ADDRESS");
        qputenv("XDG_CONFIG_HOME", QFile::encodeName(m_folder.path()));
    }

    /// Each test has its own server, because the server limits the rate of sign-ins.
    void init()
    {
        m_path = m_folder.filePath(u"%1.sqlite"_s.arg(++m_testCount));
        m_server.emplace(m_path + u".server"_s, QStringList{u"--registration"_s, u"open"_s});
        QVERIFY(m_server->start());
        restart();
    }

    void cleanup()
    {
        m_database.reset();
        QDir(tokenFolder()).removeRecursively();
    }

    /// See run() for the steps. The notes are those of the final account, both here and on its server.
    void lifecycle_data()
    {
        QTest::addColumn<QString>("steps");
        QTest::addColumn<QString>("notes");
        const auto row = [](const char *name, const char *steps, const char *notes) {
            QTest::newRow(name) << QString::fromLatin1(steps) << QString::fromLatin1(notes);
        };
        row("local records stay local", "save a, create ann, save b, restart", "b");
        row("local records move on request", "save a, create ann, transfer", "a");
        row("a transfer does not continue after a restart",
            "save a, create ann, transfer, out, save b, in ann, restart", "a");
        row("another user receives nothing", "create ann, offline, save a, out, save b, create bob", "");
        row("the queue survives a sign-out", "create ann, offline, save a, out, restart, in ann", "a");
        row("the queue survives another user", "create ann, offline, save a, create bob, save b, in ann",
            "a");
        row("a repeated sign-in keeps the account", "create ann, save a, in ann, save b", "a b");
        row("a reused username receives nothing",
            "create ann, offline, save a, delete ann, create ann ReplacesAccount, restart", "");
        row("local records move without a replaced account",
            "save a, create ann, offline, save b, delete ann, create ann ReplacesAccount, transfer", "a");
        row("a replaced account moves on request",
            "create ann, offline, save a, delete ann, create ann ReplacesAccount, replace", "a");
        row("a signed-out account is not replaced",
            "create ann, offline, save a, out, delete ann, create ann, transfer", "");
        row("a new address needs confirmation", "create ann, offline, save a, readdress, in ann ServerMoved",
            "a");
        row("a confirmed address keeps the queue",
            "create ann, offline, save a, readdress, in ann ServerMoved, move ann ServerChanged, restart",
            "a");
        row("another account cannot take over",
            "create bob, create ann, offline, save a, readdress, move bob DifferentAccount", "a");
        row("an interrupted sign-out is completed", "create ann, crash, restart, create bob", "");
        row("discarded changes are not sent", "create ann, offline, save a, discard, in ann", "");
        row("a sign-in waits for a discard", "create ann, offline, save a, discard ann", "");
        row("a removal erases unsynced records", "create ann, offline, save a, remove, in ann", "");
    }

    void lifecycle()
    {
        QFETCH(QString, steps);
        m_address = m_server->url();
        for (const QString &step : steps.split(u", "_s)) {
            run(step.split(u' '));
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(step));
        }
        m_database->setWorkingOffline(false);
        WAIT_VERIFY(m_database->internals().status().isPullComplete && unsyncedCount() == 0);
        QTEST(notes(), "notes");
        const auto comparison = accounts().compareWithServer(m_database->internals().account().id);
        QVERIFY(comparison && comparison->differences.isEmpty());

        // Only the final account has a session.
        WAIT_VERIFY(accounts().pendingSignOuts()->isEmpty());
        WAIT_COMPARE(tokenFiles().size(), 1);
    }

    void canceledTransferFinishesForItsOwner_data()
    {
        QTest::addColumn<QString>("steps");
        QTest::addColumn<QString>("notesOfNextUser");
        QTest::newRow("sign-out") << u"restart, out, save b, create bob, transfer"_s << u"b"_s;
        QTest::newRow("switch") << u"create bob, transfer"_s << QString();
        QTest::newRow("reused username")
            << u"delete ann, create ann ReplacesAccount, transfer"_s << QString();
    }

    void canceledTransferFinishesForItsOwner()
    {
        QFETCH(QString, steps);
        m_address = m_server->url();
        for (int i = 0; i < 120; ++i)
            run({u"save"_s, u"a"_s});
        run({u"create"_s, u"ann"_s});
        const DatabaseHandle owner = m_database->handle();
        const Progress canceled{.shouldCancel = [] { return true; }};
        QVERIFY(AccountManager::transferRecords(owner, accounts().localOnly()->id, canceled).value() < 120);
        QVERIFY(accounts().hasUnfinishedTransfer().value());

        for (const QString &step : steps.split(u", "_s))
            run(step.split(u' '));
        QTEST(notes(), "notesOfNextUser");
        QCOMPARE(accounts().recordCount(owner.account).value(), 120);
        QVERIFY(!accounts().hasUnfinishedTransfer().value());
    }

    void usesNameOfApplication()
    {
        QVERIFY(awaitResult(
            m_database->internals().accounts().signUp({m_server->url().toString(), u"ann"_s, password})));
        QCOMPARE(tokenFiles().size(), 1);
        QVERIFY(!QFile::exists(m_folder.filePath(u"daybook"_s)));

        m_database.reset();
        QFile file(m_path);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(QByteArray(8192, 'x')) && file.flush());
        const auto opened = Database().open(m_path, schema);
        QVERIFY(!opened);
        QVERIFY2(!opened.error().detail.contains(u"daybook-cli"_s), qPrintable(opened.error().detail));
    }

    void canceledSignInChangesNothing()
    {
        QVERIFY(m_server->addAccount(u"ann"_s, password));
        m_database->internals().accounts().signIn({m_server->url().toString(), u"ann"_s, password}).cancel();
        // Another manager waits for the same server, without superseding the sign-in.
        AccountManager other({m_path + u".other"_s, schema});
        QVERIFY(awaitResult(other.signIn({m_server->url().toString(), u"ann"_s, password})));
        QVERIFY(accounts().serverAccounts()->isEmpty() && tokenFiles().isEmpty());
    }

    void signOutCancelsAccountRequests()
    {
        QVERIFY(awaitResult(
            m_database->internals().accounts().signUp({m_server->url().toString(), u"ann"_s, password})));
        const auto devices = AccountManagement(*m_database).devices();
        QVERIFY(m_database->internals().signOut());
        QVERIFY(devices.isCanceled());
        QCOMPARE(awaitResult(AccountManagement(*m_database).devices()).error().kind, ErrorKind::Credentials);
    }

    void continuationOfAccountRequestMaySignOut()
    {
        QVERIFY(awaitResult(
            m_database->internals().accounts().signUp({m_server->url().toString(), u"ann"_s, password})));
        const auto signOut = [this](const AccountResult<void> &deleted) {
            return deleted && m_database->internals().signOut();
        };
        QVERIFY(awaitResult(AccountManagement(*m_database).deleteAccount(password).then(signOut)));
        QVERIFY(m_database->internals().account().isLocalOnly());
    }

    void followsOtherProcess()
    {
        const QSignalSpy changed(&*m_database, &Database::accountChanged);
        const QSignalSpy reloaded(&*m_database, &Database::reloaded);
        AccountManager other(m_database->handle());
        QVERIFY(awaitResult(other.signUp({m_server->url().toString(), u"ann"_s, password, true})));
        // The user does not see that account yet.
        QVERIFY(!awaitResult(AccountManagement(*m_database).devices()));
        QVERIFY(m_database->reload() && m_database->reload());
        QCOMPARE(changed.size(), 1);
        QCOMPARE(reloaded.size(), 1);
        WAIT_VERIFY(m_database->isOnline());
    }

    void syncNowEndsBackoff()
    {
        QVERIFY(awaitResult(
            m_database->internals().accounts().signUp({m_server->url().toString(), u"ann"_s, password})));
        m_database->internals().setFaults(
            {Fault::fromText(u"status=503,retry-after=3600,times=1"_s).value()});
        run({u"save"_s, u"a"_s});
        WAIT_VERIFY(m_database->internals().status().nextAttemptAt >
                    systemClock().now() + std::chrono::minutes(5));
        m_database->syncNow();
        WAIT_COMPARE(unsyncedCount(), 0);
    }

    void preparesRequests()
    {
        QByteArray received;
        const ScriptedServer server([&received](const QByteArray &request) {
            received = request;
            return ScriptedServer::Step{{}, true};
        });
        const auto prepare = [](QNetworkRequest &request) {
            request.setRawHeader("X-Gateway-Key", "secret");
            request.setUrl(QUrl(u"http://127.0.0.1:1"_s)); // Must have no effect.
        };
        AccountManager manager(m_database->handle(), {.prepareRequest = prepare});
        QVERIFY(!awaitResult(manager.signIn({server.url({}).toString(), u"ann"_s, password})));
        // Header names are case-insensitive (RFC 9110, section 5.1), and Qt 6.8 sends them in lowercase.
        QVERIFY2(received.toLower().contains("x-gateway-key: secret"), received);
    }

    void failsBeforeOpen()
    {
        Database database;
        QVERIFY(!database.open(m_folder.path(), schema)); // The path is a folder.
        database.syncNow();
        QVERIFY(!database.isOpen() && database.needsSignIn());
        QVERIFY(!database.reload() && !database.internals().signOut() &&
                !database.internals().accounts().trustCertificate({}));
        QVERIFY(!awaitResult(
            database.internals().accounts().signUp({m_server->url().toString(), u"ann"_s, password})));
        QVERIFY(!AccountManager::transferRecords(database.handle(), accounts().localOnly()->id));
        QVERIFY(database.open(m_path, schema));
        QVERIFY(!database.open(m_path, schema));
    }

private:
    AccountManager &accounts() const { return m_database->internals().accounts(); }
    qint64 unsyncedCount() const { return m_database->internals().store().queueSummary()->unfinished(); }
    QString tokenFolder() const { return m_folder.filePath(qApp->applicationName() + u"/sessions"_s); }
    QStringList tokenFiles() const { return QDir(tokenFolder()).entryList({u"*.json"_s}); }

    QString notes() const
    {
        QStringList texts;
        for (const Record &record : *m_database->internals().store().records(u"notes"_s))
            texts += record.value(u"text"_s).toString();
        texts.sort();
        return texts.join(u' ');
    }

    void restart()
    {
        m_database.emplace();
        QVERIFY(m_database->open(m_path, schema, {{AccountOptions::TokenFallback::PrivateFile}}));
    }

    /// Runs one step of lifecycle(): a command, its argument, and the outcome unless that is SignedIn.
    void run(const QStringList &step)
    {
        const QString &command = step.first();
        const SignInInput input{m_address.toString(), step.value(1), password};
        const DatabaseHandle handle = m_database->handle();
        if (command == u"save") {
            QVERIFY(m_database->internals().store().create(u"notes"_s, {{u"text"_s, step.at(1)}}));
        } else if (command == u"create") {
            expectOutcome(accounts().signUp(input), step.value(2));
        } else if (command == u"in") {
            expectOutcome(accounts().signIn(input), step.value(2));
        } else if (command == u"move") {
            expectOutcome(accounts().changeServer(input, m_database->internals().account().serverAccountId),
                          step.value(2));
        } else if (command == u"out") {
            const QSignalSpy ended(&accounts(), &AccountManager::sessionEnded);
            QVERIFY(m_database->internals().signOut());
            WAIT_COMPARE(ended.size(), 1);
            QVERIFY(ended[0][0].value<EndedSession>().isRevoked);
        } else if (command == u"crash") { // After the commit of a sign-out
            m_database.reset();
            QVERIFY(AccountManager(handle).signOut(handle.account));
            m_database.emplace();
        } else if (command == u"restart") {
            restart();
        } else if (command == u"offline") {
            m_database->setWorkingOffline(true);
            WAIT_COMPARE(m_database->internals().status().connection,
                         ServiceStatus::Connection::WorkingOffline);
        } else if (command == u"readdress") { // The server stays reachable at both addresses.
            m_address.setHost(u"localhost"_s);
        } else if (command == u"delete") {
            QCOMPARE(m_server->run({u"account"_s, u"remove"_s, u"--yes"_s, u"--username"_s, step.at(1)}), 0);
        } else if (command == u"transfer" || command == u"replace") {
            if (command == u"replace")
                QVERIFY(accounts().markReplaced(m_previous.id, handle.account));
            const AccountId source = command == u"replace" ? m_previous.id : accounts().localOnly()->id;
            QVERIFY(AccountManager::transferRecords(handle, source));
            m_database->internals().reloadRecords();
        } else if (command == u"discard") {
            const auto unsynced = AccountManager::unsyncedRecords(handle);
            run({u"out"_s});
            AccountFuture<SignInResult> signIn;
            Progress progress;
            if (step.size() > 1) { // The user signs in again before the first change is discarded.
                progress.onReport = [&](const Progress::Value &) {
                    m_database->setWorkingOffline(false);
                    signIn = accounts().signIn({m_address.toString(), step.at(1), password, true});
                    QVERIFY(!QTest::qWaitFor([&signIn] { return signIn.isFinished(); }, 1500));
                };
            }
            QVERIFY(unsynced &&
                    AccountManager::discardUnsynced(handle, *unsynced, InFlightPolicy::Cancel, progress));
            WAIT_VERIFY(signIn.isFinished());
        } else {
            QCOMPARE(command, u"remove"_s);
            const QSignalSpy ended(&accounts(), &AccountManager::sessionEnded);
            QCOMPARE(accounts().scheduleRemoval(handle.account, false).error().kind, ErrorKind::Stale);
            QVERIFY(accounts().scheduleRemoval(handle.account, true));
            QVERIFY(AccountManager::finishRemovals(handle));
            QVERIFY(accounts().serverAccounts()->isEmpty());
            WAIT_COMPARE(ended.size(), 1);
        }
    }

    void expectOutcome(const AccountFuture<SignInResult> &future, const QString &expected)
    {
        using enum SignInResult::Outcome;
        const QMap<SignInResult::Outcome, QString> names{{ReplacesAccount, u"ReplacesAccount"_s},
                                                         {ServerChanged, u"ServerChanged"_s},
                                                         {ServerMoved, u"ServerMoved"_s},
                                                         {DifferentAccount, u"DifferentAccount"_s}};
        const Account before = m_database->internals().account();
        const auto result = awaitResult(future);
        QVERIFY2(result, result ? "" : qPrintable(result.error().detail));
        QCOMPARE(names.value(result->outcome), expected);
        QCOMPARE(m_database->internals().account(), result->isSignedIn() ? result->account : before);
        m_previous = result->previous;
        if (!result->isSignedIn()) // The unused session has been revoked.
            QCOMPARE(awaitResult(AccountManagement(*m_database).devices())->size(), 1);
    }

    QTemporaryDir m_folder;
    int m_testCount = 0;
    QString m_path;
    std::optional<ServerProcess> m_server;
    std::optional<Database> m_database;
    QUrl m_address;
    Account m_previous;
};

DAYBOOK_TEST(TestAccountManager)

} // namespace daybook::tst_accountmanager

#include "tst_accountmanager.moc"
