#include "app/server/storage/database.h"
#include "sync/internal/filesystem.h"
#include "sync/internal/locks/databaselock.h"
#include "sync/storage/schema/migrator.h"
#include "sync/storage/sql/connection.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"
#include "tests/support/files.h"
#include "tests/support/installation.h"
#include "tests/support/testing.h"

#include <QDir>
#include <QTemporaryDir>

namespace daybook::tst_databaselocks {

using namespace Qt::StringLiterals;

/// Tests a database that this process shares with `daybook-cli`.
class TestDatabaseLocks : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder.emplace();
        m_client.emplace(m_folder->path());
        QCOMPARE(add(u"first"_s).exitCode, 0);
    }

    void cleanup() { QCOMPARE(m_client->runCli({u"verify"_s}).exitCode, 0); }

    void keepsEntriesAfterFilesAreClosed_data()
    {
        QTest::addColumn<bool>("usesLink");
        QTest::newRow("file") << false;
        QTest::newRow("symbolic link") << true;
    }

    void keepsEntriesAfterFilesAreClosed()
    {
        QFETCH(const bool, usesLink);
        const QString link = m_folder->filePath(u"link.sqlite"_s);
        QVERIFY(QFile::link(database(), link));
        {
            const auto connection = open(usesLink ? link : database());
            readAllFiles();
            QCOMPARE(add(u"second"_s).exitCode, 0);
            QVERIFY(execute(*connection, u"UPDATE entries SET note = 'edited' WHERE note = 'first'"_s));
            readAllFiles();
            QCOMPARE(add(u"third"_s).exitCode, 0);
            QCOMPARE(notes(*connection), u"edited second third"_s);
            readAllFiles();
        }
        QVERIFY(!QFile::exists(database() + "-wal"_L1));
        QCOMPARE(notes(*open(database())), u"edited second third"_s);
    }

    void runningWriteExcludesOthersAfterFilesAreClosed()
    {
        const auto connection = open(database());
        auto transaction = Transaction::begin(*connection).value();
        QVERIFY(execute(*connection, u"UPDATE entries SET note = 'edited'"_s));
        readAllFiles();
        const ProcessResult refused = add(u"second"_s);
        QVERIFY2(refused.exitCode == 1 && refused.errorOutput.contains("try again"), refused.description());
        QVERIFY(transaction.commit());
        QCOMPARE(add(u"third"_s).exitCode, 0);
        QCOMPARE(notes(*connection), u"edited third"_s);
    }

    void runningReadKeepsItsSnapshotAfterFilesAreClosed()
    {
        const auto connection = open(database());
        const auto snapshot = ReadTransaction::begin(*connection).value();
        QVERIFY(connection->userVersion()); // Starts the read.
        readAllFiles();
        QCOMPARE(add(u"second"_s).exitCode, 0);
        const QString checkpoint =
            u"import sqlite3, sys; sqlite3.connect(sys.argv[1]).execute('PRAGMA wal_checkpoint')"_s;
        QCOMPARE(QProcess::execute(u"python3"_s, {u"-c"_s, checkpoint, database()}), 0);
        QCOMPARE(notes(*connection), u"first"_s);
    }

    void reusesDescriptorsOfClosedConnections()
    {
        const auto descriptorCount = [] { return QDir(u"/proc/self/fd"_s).count(); };
        const auto countBefore = descriptorCount();
        {
            const auto connection = open(database());
            open(database());
            const auto countWithTwo = descriptorCount();
            for (int i = 0; i < 10; ++i)
                open(database());
            QCOMPARE(descriptorCount(), countWithTwo);
        }
        QVERIFY(descriptorCount() <= countBefore);
    }

    void refusesSecondComputer_data()
    {
        QTest::addColumn<QByteArray>("bootId");
        QTest::newRow("lowest id") << "00000000-0000-4000-8000-000000000001"_ba;
        QTest::newRow("highest id") << "ffffffff-0000-4000-8000-000000000001"_ba;
    }

    void refusesSecondComputer()
    {
        QFETCH(const QByteArray, bootId);
        auto otherComputer = DatabaseLock::acquire(database(), {}, bootId).value();
        for (const ProcessResult &refused : {add(u"second"_s), m_client->runCli({u"rescue"_s})})
            QVERIFY2(refused.exitCode == 1 && refused.errorOutput.contains("in use on another computer"),
                     refused.description());
        QVERIFY(server::Database::open(database()).error().detail.contains("another computer"_L1));
        otherComputer.reset();

        QCOMPARE(add(u"third"_s).exitCode, 0);
        const auto connection = open(database());
        QCOMPARE(notes(*connection), u"first third"_s);
        QCOMPARE(DatabaseLock::acquire(database(), {}, bootId).error().code, storecode::otherComputer);
    }

    /// A sandbox may hide the boot id.
    void admitsProcessWithoutBootId()
    {
        const auto connection = open(database());
        const auto sandboxed = DatabaseLock::acquire(database(), {}, {});
        QVERIFY(sandboxed);
        QCOMPARE(add(u"second"_s).exitCode, 0);
    }

private:
    QString database() const { return m_client->dataFolder() + "/daybook3.sqlite"_L1; }

    ProcessResult add(const QString &note) const
    {
        return m_client->runCli({u"add"_s, u"General"_s, u"1"_s, u"--note"_s, note});
    }

    static std::unique_ptr<Connection> open(const QString &path)
    {
        return Connection::openOrCreate(path, latestSchemaVersion, {}).value();
    }

    static QString notes(Connection &connection)
    {
        return selectAll(connection, u"SELECT note FROM entries ORDER BY note"_s, readText)
            .value()
            .join(u' ');
    }

    /// Opens and closes each file like a file dialog, which releases all POSIX locks of this process.
    void readAllFiles() const
    {
        for (const QFileInfo &file : QDir(m_client->dataFolder()).entryInfoList(QDir::Files))
            fileContents(file.filePath());
    }

    std::optional<QTemporaryDir> m_folder;
    std::optional<Installation> m_client;
};

DAYBOOK_TEST(TestDatabaseLocks)

} // namespace daybook::tst_databaselocks

#include "tst_databaselocks.moc"
