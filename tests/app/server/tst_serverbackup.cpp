#include "app/server/daybookendpoints.h"
#include "app/server/storage/database.h"
#include "tests/app/server/phonehelpers.h"
#include "tests/support/files.h"
#include "tests/support/fulldisk.h"
#include "tests/support/programs.h"
#include "tests/support/serverprocess.h"
#include "tests/support/testing.h"

#include <QDir>
#include <QTemporaryDir>

namespace daybook::server::tst_serverbackup {

using namespace Qt::StringLiterals;

/// Tests `daybook-server backup` and `restore`. Each test starts with a backup of the account `ana`.
class TestServerBackup : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder.emplace();
        m_database = m_folder->filePath(u"server.sqlite"_s);
        m_backup = m_folder->filePath(u"it's a backup"_s);
        m_server.emplace(m_database);
        QVERIFY(m_server->addAccount(u"ana"_s, u"a long password"_s));
        QCOMPARE(m_server->run({u"backup"_s, m_backup}), 0);
    }

    void cleanup() { m_server.reset(); }

    void backsUpRunningServer()
    {
        QVERIFY(m_server->start());
        QVERIFY(m_server->addAccount(u"bob"_s, u"a long password"_s));
        QVERIFY(QFileInfo(m_database + "-wal"_L1).size() > 0);
        const QTemporaryDir target;
        const QString path = target.filePath(u"backup"_s);
        QCOMPARE(m_server->run({u"backup"_s, path}), 0);
        QCOMPARE(filesIn(target).keys(), QStringList{u"backup"_s});
        QVERIFY(isPrivate(path));
        QCOMPARE(query(path, countAccounts), "2");
    }

    void backupNeverOverwrites()
    {
        const QString link = m_folder->filePath(u"link"_s);
        QVERIFY(QFile::link(m_database + "-journal"_L1, link));
        const auto before = filesIn(*m_folder);
        for (const QString &path : {m_backup, m_database, QString(m_database + "-journal"_L1), link})
            QCOMPARE(m_server->run({u"backup"_s, path}), 1);
        QVERIFY(filesIn(*m_folder) == before);
    }

    void fullDiskLeavesNoPartialFile()
    {
        const QTemporaryDir target;
        const FullDisk fullDisk(QFileInfo(m_backup).size() / 2); // Child processes inherit the limit.
        QCOMPARE(runQuietly({u"backup"_s, target.filePath(u"backup"_s)}), 1);
        QCOMPARE(filesIn(target).keys(), QStringList());
        const auto before = filesIn(*m_folder);
        QCOMPARE(runQuietly({u"restore"_s, m_backup}), 1);
        QVERIFY(filesIn(*m_folder) == before);
    }

    void rejectsInvalidBackup_data()
    {
        const auto addRow = [](const char *name, const QByteArray &sql, int keptBytes = 0) {
            QTest::newRow(name) << sql << keptBytes;
        };
        QTest::addColumn<QByteArray>("sql");
        QTest::addColumn<int>("keptBytes"); // Counts from the end if negative. Used if there is no SQL.
        addRow("empty", {}, 0);
        addRow("part of the header", {}, 20);
        addRow("last page missing", {}, -4096);
        addRow("last byte missing", {}, -1);
        addRow("foreign", "DROP TABLE idempotency_records");
        addRow("table missing", "DROP TABLE records");
        addRow("newer", "PRAGMA user_version = 999");
    }

    void rejectsInvalidBackup()
    {
        QFETCH(const QByteArray, sql);
        QFETCH(const int, keptBytes);
        if (sql.isEmpty())
            QVERIFY(QFile::resize(m_backup, keptBytes + (keptBytes < 0 ? QFileInfo(m_backup).size() : 0)));
        else
            QVERIFY(Database::open(m_backup).value()->run(sql.constData()));
        const auto before = filesIn(*m_folder);
        QCOMPARE(m_server->run({u"restore"_s, m_backup}), 1);
        QVERIFY(filesIn(*m_folder) == before);
    }

    void refusesFileThatRunsCode_data()
    {
        const QByteArray endless =
            "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i FROM n) SELECT count(*) FROM n";
        QTest::addColumn<QByteArrayList>("statements");
        QTest::addColumn<QByteArray>("name");
        const auto addRow = [](const char *row, const char *name, const QByteArrayList &statements) {
            QTest::newRow(row) << statements << QByteArray(name);
        };
        addRow("view", "\"records\"", {"DROP TABLE records", "CREATE VIEW records AS " + endless});
        addRow("trigger", "\"delay\"",
               {"CREATE TRIGGER delay AFTER UPDATE ON meta BEGIN " + endless + "; END"});
        addRow("generated column", "\"meta\"", {"ALTER TABLE meta ADD size INTEGER AS (length(value))"});
        addRow("expression index", "\"sizes\"", {"CREATE INDEX sizes ON meta (length(value))"});
        addRow("virtual table", "\"words\"", {"CREATE VIRTUAL TABLE words USING fts5(word)"});
    }

    void refusesFileThatRunsCode()
    {
        QFETCH(const QByteArrayList, statements);
        QFETCH(const QByteArray, name);
        for (const QByteArray &sql : statements)
            QVERIFY(Database::open(m_backup).value()->run(sql.constData()));
        const QByteArray before = fileContents(m_database) + fileContents(m_backup);
        const QString database = m_database;
        const auto isRefused = [&](const QStringList &command) {
            return runQuietly(command) == 1 && m_errorOutput.contains(name);
        };
        QVERIFY2(isRefused({u"restore"_s, m_backup}), m_errorOutput);
        QVERIFY2(isRefused({u"copy"_s, "sqlite://"_L1 + m_backup}), m_errorOutput);
        m_database = m_backup;
        const QString target = m_folder->filePath(u"target"_s);
        for (const QStringList &command : {QStringList{u"serve"_s, u"--listen"_s, u"127.0.0.1:0"_s},
                                           {u"check"_s},
                                           {u"restored"_s},
                                           {u"backup"_s, target},
                                           {u"copy"_s, "sqlite://"_L1 + target}})
            QVERIFY2(isRefused(command), m_errorOutput);
        QVERIFY(fileContents(database) + fileContents(m_backup) == before);
    }

    void acceptsAdditionsOfOperator()
    {
        for (const char *sql :
             {"CREATE VIEW report AS SELECT count(*) FROM records", "CREATE TABLE notes (text)",
              "CREATE INDEX by_time ON records (updated_at)", "ANALYZE"})
            QVERIFY(Database::open(m_backup).value()->run(sql));
        QCOMPARE(m_server->run({u"restore"_s, m_backup}), 0);
        QCOMPARE(m_server->run({u"check"_s}), 0);
    }

    void restoreRefusesWhileServerRuns()
    {
        QVERIFY(m_server->start());
        QCOMPARE(m_server->run({u"restore"_s, m_backup}), 1);
        QVERIFY(QFile::remove(m_database));
        QCOMPARE(m_server->run({u"restore"_s, m_backup}), 1);
        // A worker of the server can still connect, which creates an empty database.
        QVERIFY(QFileInfo(m_database).size() < QFileInfo(m_backup).size());
    }

    /// The killed server leaves the second account in the write-ahead log.
    void restoreCanBeUndone()
    {
        QVERIFY(m_server->start());
        QVERIFY(m_server->addAccount(u"bob"_s, u"a long password"_s));
        m_server->kill();
        QVERIFY(QFileInfo(m_database + "-wal"_L1).size() > 0);
        QCOMPARE(m_server->run({u"restore"_s, m_backup}), 0);
        QCOMPARE(query(m_database, countAccounts), "1");
        const char *selectEpoch = "SELECT value FROM meta WHERE name = 'epoch'";
        QVERIFY(query(m_database, selectEpoch) != query(m_backup, selectEpoch));

        const QFileInfo replaced = QDir(m_folder->path()).entryInfoList({u"*.replaced-*"_s}).value(0);
        QCOMPARE(m_server->run({u"restore"_s, replaced.filePath()}), 0);
        QCOMPARE(query(m_database, countAccounts), "2");
    }

    void restoreReportsDiscardedChanges()
    {
        ServiceFixture fixture;
        fixture.options.databaseLocation = m_database;
        addDaybookEndpoints(fixture.options);
        fixture.start();
        const TestAccount ana = signIn(fixture, u"ana"_s, u"a long password"_s);
        const auto postReading = [&](const QByteArray &key) {
            return fixture
                .send(keyedRequest(ana, key, "POST", "/v1/readings", R"({"tracker":"a","value":1})"))
                .status;
        };
        QCOMPARE(postReading("before"), 201);
        QVERIFY(QFile::remove(m_backup));
        QCOMPARE(runQuietly({u"backup"_s, m_backup}), 0);
        QCOMPARE(postReading("after"), 201);
        QCOMPARE(storeTracker(fixture, ana, testtrackers::simple("b")), 201);
        signUp(fixture, u"bob"_s);
        fixture.stop();

        const auto restorePrints = [this](const char *text) {
            return runQuietly({u"restore"_s, m_backup}) == 0 && m_output.contains(text);
        };
        QVERIFY(
            restorePrints("and scripts, by account:\n  ana: 1\nDiscarded changes to records, by account:\n"
                          "  ana: 1\n  bob: 0 (the account is not in the backup)"));
        QVERIFY(restorePrints("No changes to records were discarded"));
        QCOMPARE(runQuietly(u"account remove --yes --username ana"_s.split(u' ')), 0);
        QVERIFY(restorePrints("and stay deleted: 1"));
        QVERIFY(overwriteFile(m_database, "damaged"));
        QVERIFY(restorePrints("unreadable"));
    }

    void restoresDamagedOrMissingDatabase()
    {
        QVERIFY(overwriteFile(m_database, "damaged"));
        QCOMPARE(m_server->run({u"backup"_s, m_folder->filePath(u"second"_s)}), 1);
        QVERIFY(QFile::setPermissions(m_backup, QFileDevice::ReadOwner | QFileDevice::ReadOther));
        for (const QString &path : {m_database, m_folder->filePath(u"new/server.sqlite"_s)}) {
            QCOMPARE(ServerProcess(path).run({u"restore"_s, m_backup}), 0);
            QVERIFY(isPrivate(path));
            QCOMPARE(query(path, countAccounts), "1");
        }
        QVERIFY(filesIn(*m_folder).values().contains("damaged"));
    }

    void upgradesDatabaseOfVersion2OnlyForServing()
    {
        const QByteArray old = fileContents(QFINDTESTDATA("../../compatibility/data/server.sqlite"));
        QVERIFY(overwriteFile(m_database, old) && overwriteFile(m_backup, old));
        QCOMPARE(runQuietly({u"account"_s, u"list"_s}), 1);
        QVERIFY2(m_errorOutput.contains("Run \"serve\" on it"), m_errorOutput);
        QCOMPARE(runQuietly({u"backup"_s, m_folder->filePath(u"second"_s)}), 0);
        QVERIFY(fileContents(m_database) == old);
        QCOMPARE(runQuietly({u"restore"_s, m_backup}), 0);
        QVERIFY(fileContents(m_backup) == old);
        QCOMPARE(runQuietly({u"check"_s}), 0);
    }

    void refersToPostgresqlTools()
    {
        m_database = u"postgresql://ana@db.invalid/daybook"_s;
        for (const QString &command : {u"backup"_s, u"restore"_s}) {
            QCOMPARE(runQuietly({command, m_backup}), 1);
            QVERIFY2(m_errorOutput.contains("pg_dump"), m_errorOutput);
        }
    }

private:
    static constexpr auto countAccounts = "SELECT count(*) FROM accounts";

    /// Returns the first value that \p sql selects from the database \p path.
    static QByteArray query(const QString &path, const char *sql)
    {
        const auto database = Database::open(path, Database::OpenMode::ReadOnly).value();
        const auto rows = database->query(sql, {});
        return rows->next() ? rows->bytes(0) : QByteArray();
    }

    /// Returns the contents of the files in \p folder by name. Subfolders have empty contents.
    static QMap<QString, QByteArray> filesIn(const QTemporaryDir &folder)
    {
        QMap<QString, QByteArray> files;
        for (const QString &name : QDir(folder.path()).entryList(QDir::AllEntries | QDir::NoDotAndDotDot))
            files.insert(name, fileContents(folder.filePath(name)));
        return files;
    }

    static bool isPrivate(const QString &path)
    {
        return QFile::permissions(path) == (QFileDevice::ReadOwner | QFileDevice::WriteOwner |
                                            QFileDevice::ReadUser | QFileDevice::WriteUser);
    }

    /// Runs \p command and stores its output in m_output and m_errorOutput. Returns the exit code.
    int runQuietly(const QStringList &command)
    {
        const QString url = m_database.startsWith(u'/') ? QString("sqlite://"_L1 + m_database) : m_database;
        ChildProcess process;
        process.start(serverProgram(), command + QStringList{u"--database"_s, url});
        const bool hasExited =
            process.waitForFinished(testTimeoutMs) && process.exitStatus() == QProcess::NormalExit;
        m_output = process.readAllStandardOutput();
        m_errorOutput = process.readAllStandardError();
        return hasExited ? process.exitCode() : -1;
    }

    std::optional<QTemporaryDir> m_folder;
    QString m_database;
    QString m_backup;
    std::optional<ServerProcess> m_server;
    QByteArray m_output;
    QByteArray m_errorOutput;
};

DAYBOOK_TEST(TestServerBackup)

} // namespace daybook::server::tst_serverbackup

#include "tst_serverbackup.moc"
