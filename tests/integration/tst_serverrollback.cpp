#include "tests/integration/systemfixture.h"
#include "tests/support/files.h"
#include "tests/support/postgresqlserver.h"
#include "tests/support/programs.h"
#include "tests/support/testing.h"

namespace daybook::tst_serverrollback {

using namespace Qt::StringLiterals;

namespace {

constexpr int needsAttentionExitCode = 4;
constexpr int signInRequiredExitCode = 5;

/// Returns the shell commands under \p heading in the scaling guide.
QString documentedCommands(const QString &heading)
{
    const QString guide = QString::fromUtf8(fileContents(QFINDTESTDATA("../../resources/docs/scaling.md")));
    const QStringList blocks =
        guide.section("# "_L1 + heading + u'\n', 1).section("\n#"_L1, 0, 0).split(u"```sh\n"_s);
    QString commands;
    for (const QString &block : blocks.mid(1))
        commands += block.section("```"_L1, 0, 0);
    return commands;
}

/// Runs the commands under \p heading in \p folder and returns whether they succeeded.
///
/// `sudo -u` selects a PostgreSQL role. Commands for root, which control packages and services, are skipped.
bool runDocumentedCommands(const QString &heading, const PostgresqlServer &postgresql,
                           const QTemporaryDir &folder, const QString &database = u"postgresql:///daybook"_s)
{
    const QString commands = documentedCommands(heading).remove("?host=/run/postgresql"_L1);
    const QString prelude = u"sudo() { [ $1 != -u ] || PGUSER=$2 \"${@:3}\"; }\n"
                            "export DAYBOOK_SERVER_DATABASE=$1\n"
                            "daybook-server() { PGUSER=daybook-server \"$0\" \"$@\"; }\n"_s;
    ChildProcess shell;
    shell.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    shell.setProcessEnvironment(postgresql.clientEnvironment());
    shell.setWorkingDirectory(folder.path());
    shell.start(u"bash"_s, {u"-ec"_s, prelude + commands, serverProgram(), database});
    shell.closeWriteChannel();
    return shell.waitForFinished(testTimeoutMs) && shell.exitCode() == 0 && !commands.isEmpty();
}

bool signInAsAna(const ServerProcess &server, const Installation &device)
{
    return device
               .runCli({u"sign-in"_s, u"--server"_s, server.url().toString(), u"--username"_s, u"ana"_s,
                        u"--keep-session-in-file"_s},
                       "a long password\n")
               .exitCode == 0;
}

/// Creates the account `ana`, starts \p server and signs \p device in.
bool startAndSignIn(ServerProcess &server, const Installation &device)
{
    return server.addAccount(u"ana"_s, u"a long password"_s) && server.start() && signInAsAna(server, device);
}

/// Adds one entry for each value from \p first to \p last.
bool addValues(const Installation &device, int first, int last, const QStringList &importOptions = {})
{
    QByteArray csv = "recordedAt,value\n";
    for (int value = first; value <= last; ++value)
        csv += "2026-05-01T09:00:00Z," + QByteArray::number(value) + '\n';
    return device.runCli(QStringList{u"import"_s, u"-"_s, u"--accept"_s} + importOptions, csv).exitCode == 0;
}

int syncOn(const Installation &device) { return device.runCli({u"sync"_s}).exitCode; }

QJsonObject show(const Installation &device, const QString &id)
{
    return device.runCli({u"show"_s, id, u"--json"_s}).json();
}

/// Returns the sorted lines "ID|VALUE" of the entries that \p device shows as synced.
QByteArrayList syncedEntries(const Installation &device)
{
    QByteArrayList lines;
    const QJsonArray entries =
        device.runCli({u"list"_s, u"--all"_s, u"--json"_s}).json().value("entries"_L1).toArray();
    for (const QJsonValue &entry : entries)
        if (stringField(entry, "syncState") == "synced"_L1)
            lines.append(stringField(entry, "clientEntryId").remove(u'-').toLatin1() + '|' +
                         QByteArray::number(qRound(entryNumber(entry))));
    std::sort(lines.begin(), lines.end());
    return lines;
}

/// Returns the entries in \p database in the format of syncedEntries().
QByteArrayList storedEntries(const PostgresqlServer &postgresql, const QString &database)
{
    return postgresql
        .query(u"SELECT encode(record_id, 'hex'), fields::json#>>'{values,value,number}' FROM records"
               " WHERE collection = 'entries' AND deleted = 0"
               " ORDER BY record_id"_s,
               database)
        .split('\n');
}

/// Restores the server from the file `backup`, and signs the client and \p laptop in again.
bool restoreServer(SystemFixture &system, const Installation &laptop)
{
    return system.server.terminate() == 0 &&
           system.server.run({u"restore"_s, system.path(u"backup"_s)}) == 0 && system.server.start() &&
           system.signInOn(system.client) && system.signInOn(laptop);
}

} // namespace

/// Tests that the real programs recover when the server loses acknowledged changes.
class TestServerRollback : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void lostEditConflictsWithLaterEdit()
    {
        SystemFixture system;
        const Installation &desktop = system.client;
        const Installation laptop(system.path(u"laptop"_s));
        QVERIFY(system.isReady() && system.signInOn(laptop));
        const QString id = system.addEntry(u"100"_s);
        QCOMPARE(syncOn(desktop), 0);
        QCOMPARE(syncOn(laptop), 0);
        QCOMPARE(system.server.run({u"backup"_s, system.path(u"backup"_s)}), 0);
        QCOMPARE(desktop.runCli({u"edit"_s, id, u"250"_s}).exitCode, 0);
        QCOMPARE(syncOn(desktop), 0);

        QCOMPARE(system.server.terminate(), 0);
        QCOMPARE(system.server.run({u"restore"_s, system.path(u"backup"_s)}), 0);
        QVERIFY(system.server.start());
        QCOMPARE(syncOn(laptop), signInRequiredExitCode);
        QVERIFY(system.signInOn(laptop) && system.signInOn(desktop));
        QCOMPARE(laptop.runCli({u"edit"_s, id, u"--note"_s, u"after lunch"_s}).exitCode, 0);
        QCOMPARE(syncOn(laptop), 0);
        QCOMPARE(syncOn(desktop), needsAttentionExitCode);
        const QJsonValue conflict = show(desktop, id).value("conflict"_L1);
        QCOMPARE(entryNumber(conflict["mine"_L1]), 250);
        QCOMPARE(conflict["theirs"_L1]["note"_L1], u"after lunch"_s);

        QCOMPARE(desktop.runCli({u"resolve"_s, id, u"--keep"_s, u"mine"_s}).exitCode, 0);
        QCOMPARE(syncOn(desktop), 0);
        QCOMPARE(syncOn(laptop), 0);
        QCOMPARE(entryNumber(show(laptop, id)), 250);
    }

    void conflictSurvivesOtherCommands_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<bool>("succeeds");
        QTest::newRow("edit") << "edit ID --note again" << true;
        QTest::newRow("delete") << "delete ID" << true;
        QTest::newRow("bulk edit") << "tracker merge Old New" << true;
        QTest::newRow("import") << "import export.json" << true;
        QTest::newRow("restore") << "restore device-backup" << false;
        QTest::newRow("restore all") << "restore device-backup --all" << false;
        QTest::newRow("retry") << "retry ID" << false;
    }

    void conflictSurvivesOtherCommands()
    {
        QFETCH(const QString, command);
        SystemFixture system;
        const Installation &desktop = system.client;
        const Installation laptop(system.path(u"laptop"_s));
        QVERIFY(system.isReady());
        QVERIFY(!desktop.addTracker(u"Old"_s).isEmpty() && !desktop.addTracker(u"New"_s).isEmpty());
        const QString id = stringField(system.add(u"70"_s, {}, u"Old"_s).json(), "clientEntryId");
        const auto run = [&](const Installation &device, const QString &line) {
            QStringList arguments = line.split(u' ').replaceInStrings(u"ID"_s, id);
            for (const QString &file : {u"export.json"_s, u"device-backup"_s})
                arguments.replaceInStrings(file, system.path(file));
            return device.runCli(arguments).exitCode == 0;
        };
        QVERIFY(run(desktop, u"add New 1"_s) && run(desktop, u"sync"_s));
        QVERIFY(run(desktop, u"export export.json"_s) && run(desktop, u"backup device-backup"_s));
        QCOMPARE(system.server.run({u"backup"_s, system.path(u"backup"_s)}), 0);
        QVERIFY(run(desktop, u"edit ID --note first"_s) && run(desktop, u"sync"_s));
        QVERIFY(restoreServer(system, laptop));
        QVERIFY(run(laptop, u"sync"_s) && run(laptop, u"edit ID 99"_s) && run(laptop, u"sync"_s));
        const SystemFixture::ServerEntry onServer = system.serverEntries().value(id);
        QCOMPARE(onServer.thousandths, 99'000);
        QCOMPARE(syncOn(desktop), needsAttentionExitCode);

        QTEST(run(desktop, command), "succeeds");
        QCOMPARE(syncOn(desktop), needsAttentionExitCode);
        QCOMPARE(system.syncState(id), u"conflict"_s);
        QCOMPARE(system.serverEntries().value(id), onServer);
        QVERIFY(run(desktop, u"verify"_s));
    }

    void resolvesAllConflictsOfLostMerge_data()
    {
        QTest::addColumn<QString>("kept");
        QTest::addColumn<int>("oldCount");
        QTest::addColumn<int>("newCount");
        QTest::addColumn<int>("remaining");
        QTest::newRow("mine") << "mine" << 0 << 61 << 0;
        QTest::newRow("theirs") << "theirs" << 60 << 1 << 0;
        QTest::newRow("both") << "both" << 60 << 61 << 1; // A tracker cannot be kept twice.
    }

    /// The 60 entries need more than one transaction.
    void resolvesAllConflictsOfLostMerge()
    {
        QFETCH(const QString, kept);
        QFETCH(const int, remaining);
        SystemFixture system;
        const Installation &desktop = system.client;
        const Installation laptop(system.path(u"laptop"_s));
        QVERIFY(system.isReady() && system.signInOn(laptop));
        QCOMPARE(system.server.run({u"backup"_s, system.path(u"backup"_s)}), 0);
        QCOMPARE(desktop.runCli({u"tracker"_s, u"add"_s, u"Old"_s}).exitCode, 0);
        QVERIFY(addValues(desktop, 1, 60, {u"--tracker"_s, u"Old"_s}));
        QVERIFY(!desktop.addTracker(u"New"_s).isEmpty());
        QCOMPARE(system.add(u"100"_s, {}, u"New"_s).exitCode, 0);
        QCOMPARE(syncOn(desktop), 0);
        QCOMPARE(syncOn(laptop), 0);
        QCOMPARE(desktop.runCli({u"tracker"_s, u"merge"_s, u"Old"_s, u"New"_s}).exitCode, 0);
        QCOMPARE(syncOn(desktop), 0);
        QVERIFY(restoreServer(system, laptop));
        QCOMPARE(syncOn(laptop), 0);
        QCOMPARE(syncOn(desktop), needsAttentionExitCode);

        const ProcessResult result =
            desktop.runCli({u"resolve"_s, u"--all"_s, u"--keep"_s, kept, u"--json"_s});
        QCOMPARE(result.exitCode, remaining > 0 ? needsAttentionExitCode : 0);
        QCOMPARE(result.json().value("resolved"_L1).toInt(), 61 - remaining);
        QCOMPARE(result.json().value("remaining"_L1).toInt(), remaining);
        QCOMPARE(syncOn(desktop), result.exitCode);
        QCOMPARE(syncOn(laptop), 0);
        const auto count = [&laptop](const QString &tracker) {
            const ProcessResult list = laptop.runCli({u"list"_s, u"--all"_s, tracker, u"--json"_s});
            return static_cast<int>(list.json().value("entries"_L1).toArray().size());
        };
        QTEST(count(u"Old"_s), "oldCount");
        QTEST(count(u"New"_s), "newCount");
        QCOMPARE(desktop.runCli({u"verify"_s}).exitCode, 0);
    }

    void downloadsAdoptedEntriesIfLostDatabaseReturns()
    {
        SystemFixture system;
        const Installation &device = system.client;
        QVERIFY(system.isReady() && addValues(device, 1, 3));
        QCOMPARE(syncOn(device), 0);
        const QByteArrayList entries = syncedEntries(device);
        QCOMPARE(system.server.run({u"backup"_s, system.path(u"backup"_s)}), 0);
        QCOMPARE(system.server.terminate(), 0);
        QVERIFY(QFile::remove(system.path(u"server.sqlite"_s)));
        QVERIFY(startAndSignIn(system.server, device));
        QVERIFY(device.runCli({u"status"_s}).output.contains("data of an earlier account"));
        QCOMPARE(device.runCli({u"adopt"_s}).exitCode, 2);
        QCOMPARE(device.runCli({u"adopt"_s}, "no\n").exitCode, 0);
        QCOMPARE(syncOn(device), 0);
        QCOMPARE(syncedEntries(device), QByteArrayList());
        QCOMPARE(device.runCli({u"adopt"_s}, "yes\n").exitCode, 0);
        QCOMPARE(syncOn(device), 0);
        QCOMPARE(syncedEntries(device), entries);

        QCOMPARE(system.server.terminate(), 0);
        QVERIFY(overwriteFile(system.path(u"server.sqlite"_s), fileContents(system.path(u"backup"_s))));
        QVERIFY(system.server.start());
        QCOMPARE(device.runCli({u"sign-out"_s}).exitCode, 0);
        QVERIFY(system.signInOn(device));
        QCOMPARE(syncOn(device), 0);
        QCOMPARE(syncedEntries(device), entries);
        QCOMPARE(device.runCli({u"verify"_s}).exitCode, 0);
    }

    /// The second device uses the lost change number again, and then moves its entry past that number.
    void uploadsLostEntryAfterUnannouncedRestore()
    {
        SystemFixture system;
        const Installation laptop(system.path(u"laptop"_s));
        QVERIFY(system.isReady() && system.signInOn(laptop));
        system.addEntry(u"1"_s);
        QCOMPARE(system.sync().exitCode, 0);
        QCOMPARE(system.server.run({u"backup"_s, system.path(u"backup"_s)}), 0);
        const QString lost = system.addEntry(u"2"_s);
        QCOMPARE(system.sync().exitCode, 0);

        QCOMPARE(system.server.terminate(), 0);
        QVERIFY(overwriteFile(system.path(u"server.sqlite"_s), fileContents(system.path(u"backup"_s))));
        QVERIFY(system.server.start());
        const QString added =
            stringField(laptop.runCli({u"add"_s, u"General"_s, u"3"_s, u"--json"_s}).json(), "clientEntryId");
        QCOMPARE(syncOn(laptop), 0);
        QCOMPARE(laptop.runCli({u"edit"_s, added, u"30"_s}).exitCode, 0);
        QCOMPARE(syncOn(laptop), 0);
        QVERIFY(!system.serverEntries().contains(lost));

        QCOMPARE(system.sync().exitCode, 0);
        QCOMPARE(system.serverEntries().value(lost).thousandths, 2000);
        QCOMPARE(syncOn(laptop), 0);
        QCOMPARE(syncedEntries(laptop).size(), 3);
        QCOMPARE(syncedEntries(laptop), syncedEntries(system.client));
    }

    void documentedPostgresqlRestoreWorks()
    {
        const QTemporaryDir folder;
        const PostgresqlServer postgresql;
        postgresql.query(u"CREATE ROLE postgres LOGIN SUPERUSER"_s);
        const QString sqlite = "sqlite://"_L1 + folder.filePath(u"server.sqlite"_s);
        QVERIFY(ServerProcess(sqlite).addAccount(u"ben"_s, u"a long password"_s));
        QVERIFY(runDocumentedCommands(u"Moving the database"_s, postgresql, folder, sqlite));
        QCOMPARE(postgresql.query(u"SELECT username FROM accounts"_s, u"daybook"_s), "ben");
        const QString database = u"daybook"_s;
        ServerProcess server(u"postgresql://daybook-server@%1/%2"_s.arg(postgresql.address(), database));
        const Installation device(folder.filePath(u"device"_s));
        QVERIFY(startAndSignIn(server, device) && addValues(device, 1, 2));
        QCOMPARE(syncOn(device), 0);
        QVERIFY(runDocumentedCommands(u"Back up PostgreSQL"_s, postgresql, folder));
        QVERIFY(addValues(device, 3, 5));
        QCOMPARE(syncOn(device), 0);
        QCOMPARE(server.terminate(), 0);

        const QString dumpPath = folder.filePath(u"daybook.dump"_s);
        const QByteArray dump = fileContents(dumpPath);
        QVERIFY(overwriteFile(dumpPath, dump.left(dump.size() / 2))); // The last bytes can be redundant.
        QVERIFY(!runDocumentedCommands(u"Restore PostgreSQL"_s, postgresql, folder));
        QCOMPARE(storedEntries(postgresql, database).size(), 5);
        QVERIFY(overwriteFile(dumpPath, dump));
        QVERIFY(runDocumentedCommands(u"Restore PostgreSQL"_s, postgresql, folder));
        QCOMPARE(storedEntries(postgresql, database).size(), 2);
        const QByteArray replaced =
            postgresql.query(u"SELECT datname FROM pg_database WHERE datname ~ 'replaced'"_s);
        QCOMPARE(storedEntries(postgresql, QString::fromLatin1(replaced)).size(), 5);

        QVERIFY(server.start());
        QCOMPARE(syncOn(device), signInRequiredExitCode);
        QVERIFY(signInAsAna(server, device));
        QCOMPARE(syncOn(device), 0);
        QCOMPARE(storedEntries(postgresql, database).size(), 5);
        QCOMPARE(storedEntries(postgresql, database), syncedEntries(device));
        QCOMPARE(server.run({u"check"_s}), 0);
    }

    void uploadsCommitsLostInFailover()
    {
        const int total = testSize(300, 2000);
        const int replicated = total / 5;
        const QTemporaryDir folder;
        PostgresqlServer primary;
        const PostgresqlServer replica(&primary);
        const QString database = u"postgres"_s;
        ServerProcess server(u"postgresql://daybook@%1,%2/%3?target_session_attrs=read-write"_s.arg(
            primary.address(), replica.address(), database));
        server.setErrorFile(folder.filePath(u"server.log"_s));
        const Installation device(folder.filePath(u"device"_s));
        QVERIFY(startAndSignIn(server, device) && addValues(device, 1, replicated));
        QCOMPARE(syncOn(device), 0);
        const QString position = QString::fromLatin1(primary.query(u"SELECT pg_current_wal_flush_lsn()"_s));
        WAIT_COMPARE(replica.query(u"SELECT pg_last_wal_replay_lsn() >= '%1'"_s.arg(position)), "t");

        replica.query(u"ALTER SYSTEM SET primary_conninfo = ''"_s);
        replica.query(u"SELECT pg_reload_conf()"_s);
        WAIT_COMPARE(primary.query(u"SELECT count(*) FROM pg_stat_replication"_s), "0");

        // The trigger holds the upload in the middle of a transaction until the primary crashes.
        primary.query(u"CREATE FUNCTION hang() RETURNS trigger LANGUAGE plpgsql"
                      " AS 'BEGIN PERFORM pg_sleep(3600); RETURN NEW; END';"
                      " CREATE TRIGGER hang BEFORE INSERT ON records FOR EACH ROW"
                      " WHEN (NEW.change_number = %1) EXECUTE FUNCTION hang()"_s.arg(total * 7 / 10));
        QVERIFY(addValues(device, replicated + 1, total));
        const auto upload = device.startCli({u"sync"_s});
        WAIT_COMPARE(primary.query(u"SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'"_s),
                     "1");
        primary.crash();
        QVERIFY(upload->waitForFinished(testTimeoutMs));
        QCOMPARE(replica.query(u"SELECT pg_promote()"_s), "t");
        QCOMPARE(storedEntries(replica, database).size(), replicated);
        const qsizetype acknowledged = syncedEntries(device).size();
        QVERIFY2(acknowledged > replicated && acknowledged < total, QByteArray::number(acknowledged));

        const ProcessResult repair = device.runCli({u"sync"_s});
        QVERIFY2(repair.exitCode == 0, repair.description());
        QCOMPARE(storedEntries(replica, database).size(), total);
        QCOMPARE(storedEntries(replica, database), syncedEntries(device));
        QCOMPARE(server.run({u"check"_s}), 0);
        QCOMPARE(device.runCli({u"verify"_s}).exitCode, 0);
    }
};

DAYBOOK_TEST(TestServerRollback)

} // namespace daybook::tst_serverrollback

#include "tst_serverrollback.moc"
