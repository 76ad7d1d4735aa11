#include "sync/storage/schema/migrator.h"
#include "sync/storage/sql/connection.h"
#include "sync/storage/sql/statement.h"
#include "tests/support/files.h"
#include "tests/support/installation.h"
#include "tests/support/testing.h"

#include <QTemporaryDir>

namespace daybook::tst_diskfailures {

using namespace Qt::StringLiterals;

/// Tests `daybook-cli` while strace makes the system calls on its database fail.
class TestDiskFailures : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder.emplace();
        m_client.emplace(m_folder->path());
        m_client->setEnvironment(u"LC_ALL"_s, u"C.UTF-8"_s);
        m_client->setEnvironment(u"LSAN_OPTIONS"_s, u"detect_leaks=0"_s); // Incompatible with ptrace.
        QCOMPARE(cli(u"add General 1 --note precious"_s).exitCode, 0);
    }

    void recoveryAsksToQuitOtherProcess()
    {
        const auto connection = Connection::openOrCreate(database(), latestSchemaVersion, {}).value();
        const ProcessResult result = cli(u"rescue"_s);
        QVERIFY2(result.exitCode == 1 && result.errorOutput.contains("quit Daybook"), result.description());
    }

    void reportsCauseOfFailure_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<QString>("fault");
        QTest::addColumn<QByteArray>("cause");
        const QByteArray ioError = "Input/output error";
        QTest::newRow("write") << u"add General 2"_s << u"pwrite64:error=EIO"_s << ioError;
        QTest::newRow("flush") << u"add General 2"_s << u"fsync,fdatasync:error=EIO"_s << ioError;
        QTest::newRow("quota") << u"add General 2"_s << u"pwrite64:error=EDQUOT"_s << "disk is full"_ba;
        QTest::newRow("read") << u"list"_s << u"pread64:error=EIO"_s << ioError;
        QTest::newRow("verify") << u"verify"_s << u"pread64:error=EIO"_s << ioError;
    }

    void reportsCauseOfFailure()
    {
        QFETCH(const QString, command);
        QFETCH(const QString, fault);
        QFETCH(const QByteArray, cause);
        int failureCount = 0;
        int entryCount = 1;
        for (int call = 1; call == 1 || wasInjected(); call += call < 4 ? 1 : testSize(3, 1)) {
            const ProcessResult result = cli(command, u"%1:when=%2"_s.arg(fault).arg(call));
            QVERIFY2(result.exitCode == 0 || (result.exitCode == 1 && result.errorOutput.contains(cause)),
                     result.description());
            QVERIFY2(!result.errorOutput.contains("damaged"), result.description());
            failureCount += result.exitCode;
            entryCount += result.exitCode == 0 && command.startsWith("add"_L1) ? 1 : 0;
        }
        QVERIFY(failureCount > 0);
        const ProcessResult check = cli(u"verify --json"_s);
        QCOMPARE(check.exitCode, 0);
        QCOMPARE(check.json().value("entries"_L1).toInt(), entryCount);
    }

    void readErrorDuringRecoveryLosesNothing_data()
    {
        QTest::addColumn<int>("damagedSize");
        QTest::addColumn<QString>("fault");
        QTest::newRow("intact file") << 0 << u"pread64,read:error=EIO:when=%1+"_s;
        QTest::newRow("damaged header") << 100 << u"read:error=EIO:when=%1"_s;
    }

    void readErrorDuringRecoveryLosesNothing()
    {
        QFETCH(const int, damagedSize);
        QFETCH(const QString, fault);
        const QByteArray content =
            fileContents(database()).replace(0, damagedSize, QByteArray(damagedSize, 'x'));
        for (int call = 1; call == 1 || wasInjected(); ++call) {
            QVERIFY(overwriteFile(database(), content));
            const ProcessResult result = cli(u"rescue"_s, fault.arg(call));
            if (result.output.contains("recovered:")) {
                QVERIFY2(cli(u"list"_s).output.contains("precious"), result.description());
            } else {
                QVERIFY2(result.exitCode == 1 && result.errorOutput.contains("Input/output error"),
                         result.description());
                QVERIFY(fileContents(database()).contains("precious"));
            }
        }
    }

    void failedStatIsNotTakenForMissingFile_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<int>("damagedSize");
        QTest::newRow("open") << u"list"_s << 0;
        QTest::newRow("recovery") << u"rescue"_s << 100;
    }

    void failedStatIsNotTakenForMissingFile()
    {
        QFETCH(const QString, command);
        QFETCH(const int, damagedSize);
        auto [content, wal] = filesWithCommitInWal();
        content.replace(0, damagedSize, QByteArray(damagedSize, 'x'));
        for (const char *suffix : {"", "-wal"}) {
            QVERIFY(overwriteFile(database(), content) && overwriteFile(database("-wal"), wal) &&
                    overwriteFile(database("-shm"), {}));
            const ProcessResult result = cli(command, u"%%stat:error=EIO"_s, {}, {suffix});
            QVERIFY2(result.exitCode == 1 && result.errorOutput.contains("Input/output error"),
                     result.description());
            QVERIFY(fileContents(database()) == content && fileContents(database("-wal")) == wal);
        }
    }

    void exportsFromFullDisk_data()
    {
        QTest::addColumn<int>("walSize");
        QTest::addColumn<QByteArray>("note");
        QTest::newRow("empty WAL") << 0 << "precious"_ba;
        QTest::newRow("WAL header") << 32 << "precious"_ba;
        QTest::newRow("commit in the WAL") << 1'000'000 << "latest"_ba;
    }

    void exportsFromFullDisk()
    {
        QFETCH(const int, walSize);
        QFETCH(const QByteArray, note);
        const auto [content, wal] = filesWithCommitInWal();
        QVERIFY(overwriteFile(database(), content) && overwriteFile(database("-wal"), wal.left(walSize)));
        // strace needs exact paths, so a file in place of the folder prevents temporary copies.
        QVERIFY(QDir(database(".snapshots")).removeRecursively() &&
                overwriteFile(database(".snapshots"), {}));

        const QString full = u"pwrite64,ftruncate,fallocate:error=ENOSPC"_s;
        for (const QString &command : {u"list"_s, u"export -"_s}) {
            const ProcessResult result = cli(command, full);
            QVERIFY2(result.exitCode == 0 && result.output.contains(note), result.description());
        }
        const QString backup = m_folder->filePath(u"backup.daybook"_s);
        QCOMPARE(cli(u"backup"_s, full, {backup}).exitCode, 0);
        const Installation other(m_folder->filePath(u"other"_s));
        QCOMPARE(other.runCli({u"restore"_s, backup}).exitCode, 0);
        QVERIFY(other.runCli({u"list"_s}).output.contains(note));

        QVERIFY(cli(u"add General 2"_s, full).errorOutput.contains("disk is full"));
        QCOMPARE(cli(u"add General 2"_s).exitCode, 0);
        QVERIFY(cli(u"list"_s).output.contains(note));
    }

private:
    QString database(const char *suffix = "") const
    {
        return m_client->dataFolder() + "/daybook3.sqlite"_L1 + QLatin1StringView(suffix);
    }
    QString tracePath() const { return m_folder->filePath(u"trace"_s); }
    bool wasInjected() const { return fileContents(tracePath()).contains("INJECTED"); }

    /// Returns the contents of the database, and of a WAL that changes the note to "latest".
    std::pair<QByteArray, QByteArray> filesWithCommitInWal() const
    {
        const QByteArray content = fileContents(database());
        const auto connection = Connection::openOrCreate(database(), latestSchemaVersion, {}).value();
        [&] { QVERIFY(execute(*connection, u"UPDATE entries SET note = 'latest'"_s)); }();
        return {content, fileContents(database("-wal"))};
    }

    /// Runs \p command with the arguments \p paths. \p fault affects the database files with \p suffixes.
    ProcessResult cli(const QString &command, const QString &fault = {}, const QStringList &paths = {},
                      const QByteArrayList &suffixes = {"", "-wal", "-shm"}) const
    {
        Installation client = *m_client;
        QStringList strace{u"strace"_s, u"-f"_s, u"--seccomp-bpf"_s, u"-o"_s, tracePath()};
        strace << u"--trace=%1"_s.arg(fault.section(u':', 0, 0)) << u"--inject=%1"_s.arg(fault);
        for (const QByteArray &suffix : suffixes)
            strace << u"-P"_s << database(suffix.constData());
        if (!fault.isEmpty())
            client.setCliWrapper(strace);
        return client.runCli(command.split(u' ') + paths);
    }

    std::optional<QTemporaryDir> m_folder;
    std::optional<Installation> m_client;
};

DAYBOOK_TEST(TestDiskFailures)

} // namespace daybook::tst_diskfailures

#include "tst_diskfailures.moc"
