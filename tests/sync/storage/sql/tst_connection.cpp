#include "models/store/daybookschema.h"
#include "sync/storage/schema/migrator.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/opendatabase.h"
#include "tests/support/files.h"
#include "tests/support/testing.h"

#include <QDir>
#include <QTemporaryDir>
#include <QThread>

#include <algorithm>
#include <atomic>
#include <future>
#include <thread>

namespace daybook::tst_connection {

namespace {

constexpr auto ownerOnly = QFile::ReadOwner | QFile::WriteOwner | QFile::ReadUser | QFile::WriteUser;

Result<std::unique_ptr<Connection>> openEntries(const QString &path)
{
    return openDatabase(path, daybookSchema());
}

QString pragma(Connection &connection, const char *name)
{
    const auto value = selectFirst(connection, QStringLiteral("PRAGMA ") + QLatin1String(name), readText);
    return value.has_value() ? value->value_or(QString()) : value.error().detail;
}

} // namespace

class TestConnection : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_path = m_folder->filePath(QStringLiteral("data/daybook.sqlite"));
    }

    void bindsNearlyEqualNumbersExactly()
    {
        const auto connection = openEntries(m_path).value();
        const auto read = [](const Statement &row) -> Result<double> { return row.real(0); };
        for (const double number : {1700000000.001, 1700000000.002})
            QVERIFY(selectOne(*connection, QStringLiteral("SELECT ?"), read, number).value() == number);
    }

    void appliesPragmas()
    {
        const auto connection = openEntries(m_path);
        QVERIFY2(connection.has_value(),
                 qPrintable(connection.has_value() ? QString() : connection.error().detail));
        QCOMPARE(pragma(**connection, "journal_mode"), QStringLiteral("wal"));
        QCOMPARE(pragma(**connection, "synchronous"), QStringLiteral("2"));
        QCOMPARE(pragma(**connection, "foreign_keys"), QStringLiteral("1"));
        QCOMPARE((*connection)->busyTimeout(), std::chrono::seconds(5));
        QCOMPARE(pragma(**connection, "user_version"), QString::number(latestSchemaVersion));
        QCOMPARE(pragma(**connection, "application_id"), QString::number(storeApplicationId));
        QCOMPARE(pragma(**connection, "integrity_check"), QStringLiteral("ok"));
    }

#ifndef Q_OS_WIN // Windows has no permission bits.
    void restrictsPermissionsToOwner()
    {
        const auto connection = openEntries(m_path);
        QVERIFY(connection.has_value());
        QVERIFY(
            executeUpdate(**connection, QStringLiteral("INSERT INTO meta VALUES ('a', 'b')")).has_value());
        QCOMPARE(QFileInfo(m_folder->filePath(QStringLiteral("data"))).permissions(),
                 ownerOnly | QFile::ExeOwner | QFile::ExeUser);
        for (const auto *suffix : {"", "-wal", "-shm"}) {
            QVERIFY(QFile::exists(m_path + QLatin1String(suffix)));
            QCOMPARE(QFile::permissions(m_path + QLatin1String(suffix)), ownerOnly);
        }
    }

    void restrictsPermissionsOfExistingFile()
    {
        QVERIFY(openEntries(m_path).has_value());
        QVERIFY(QFile::setPermissions(m_path, ownerOnly | QFile::ReadGroup | QFile::ReadOther));
        QVERIFY(openEntries(m_path).has_value());
        QCOMPARE(QFile::permissions(m_path), ownerOnly);
    }

    void keepsPermissionsOfExistingFolder()
    {
        const auto before = QFileInfo(m_folder->path()).permissions() | QFile::ExeOther | QFile::ReadOther;
        QVERIFY(QFile::setPermissions(m_folder->path(), before));
        QVERIFY(openEntries(m_folder->filePath(QStringLiteral("here.sqlite"))).has_value());
        QCOMPARE(QFileInfo(m_folder->path()).permissions(), before);
    }
#endif

    void leavesNoTemporaryFiles()
    {
        QVERIFY(openEntries(m_path).has_value());
        QCOMPARE(QDir(m_folder->filePath(QStringLiteral("data"))).entryList(QDir::Files),
                 QStringList(QStringLiteral("daybook.sqlite")));
    }

    /// A process that is killed during creation or recovery leaves copies that contain user data.
    void removesStaleTemporaryFiles()
    {
        QVERIFY(openEntries(m_path).has_value());
        const QDir data(m_folder->filePath(QStringLiteral("data")));
        QVERIFY(data.mkpath(QStringLiteral("daybook.sqlite.new-Ab12Cd")));
        for (const auto *leftover : {"daybook.sqlite.new-Ab12Cd/first", "daybook.sqlite.new-Ef34Gh",
                                     "daybook.sqlite.new-Ef34Gh-wal", "other.sqlite.new-Ij56Kl"})
            QVERIFY(overwriteFile(data.filePath(QLatin1String(leftover)), "entries"));
        QVERIFY(openEntries(m_path).has_value());
        QCOMPARE(data.entryList(QDir::AllEntries | QDir::NoDotAndDotDot),
                 QStringList({QStringLiteral("daybook.sqlite"), QStringLiteral("other.sqlite.new-Ij56Kl")}));
    }

    void rejectsInvalidFile_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::newRow("empty") << QByteArray();
        QTest::newRow("text") << QByteArray("dear diary, today was fine\n").repeated(100);
        QTest::newRow("zeros") << QByteArray(8192, '\0');
    }
    void rejectsInvalidFile()
    {
        QFETCH(QByteArray, bytes);
        const QString path = m_folder->filePath(QStringLiteral("other.sqlite"));
        QVERIFY(overwriteFile(path, bytes));
        const auto connection = openEntries(path);
        QVERIFY(!connection.has_value());
        QCOMPARE(connection.error().kind, ErrorKind::StoreCorrupt);
        QCOMPARE(fileContents(path), bytes);
    }

    void rejectsForeignOrNewerDatabase_data()
    {
        QTest::addColumn<QString>("pragma");
        QTest::addColumn<ErrorKind>("kind");
        QTest::newRow("newer schema") << QStringLiteral("user_version = 99") << ErrorKind::StoreTooNew;
        QTest::newRow("damaged version") << QStringLiteral("user_version = 0") << ErrorKind::StoreCorrupt;
        QTest::newRow("foreign") << QStringLiteral("application_id = 7") << ErrorKind::StoreCorrupt;
    }
    void rejectsForeignOrNewerDatabase()
    {
        QFETCH(QString, pragma);
        QFETCH(ErrorKind, kind);
        {
            const auto connection = openEntries(m_path);
            QVERIFY(connection.has_value());
            QVERIFY(executeUpdate(**connection, QStringLiteral("PRAGMA ") + pragma).has_value());
        }
        const QByteArray before = fileContents(m_path);
        const auto rejected = openEntries(m_path);
        QVERIFY(!rejected.has_value());
        QCOMPARE(rejected.error().kind, kind);
        QCOMPARE(fileContents(m_path), before);
    }

    void reportsUnusablePath()
    {
        const QString file = m_folder->filePath(QStringLiteral("file"));
        QVERIFY(overwriteFile(file, "x"));
        const auto below = openEntries(file + QStringLiteral("/data/daybook.sqlite"));
        QVERIFY(!below.has_value());
        QCOMPARE(below.error().kind, ErrorKind::StoreUnavailable);
        const auto folder = openEntries(m_folder->path());
        QVERIFY(!folder.has_value());
        QCOMPARE(folder.error().kind, ErrorKind::StoreUnavailable);
    }

    void rollsBackUncommittedTransaction()
    {
        const auto connection = openEntries(m_path);
        QVERIFY(connection.has_value());
        for (const bool commit : {false, true}) {
            auto transaction = Transaction::begin(**connection);
            QVERIFY(transaction.has_value());
            QVERIFY(executeUpdate(**connection, QStringLiteral("INSERT INTO meta VALUES ('a', 'b')"))
                        .has_value());
            if (commit)
                QVERIFY(transaction->commit().has_value());
        }
        const auto values =
            selectAll(**connection, QStringLiteral("SELECT value FROM meta WHERE key = 'a'"), readText);
        QVERIFY(values.has_value());
        QCOMPARE(*values, QList<QString>{QStringLiteral("b")});
    }

    void bufferedInsertsArePartOfTransaction()
    {
        const auto connection = openEntries(m_path).value();
        const auto insert = [](Transaction &transaction, int first, int last) {
            for (int key = first; key <= last; ++key)
                QVERIFY(transaction
                            .insert({QStringLiteral("meta"), QStringLiteral("key, value"),
                                     QStringLiteral("?, 'x'")},
                                    {QString::number(key)})
                            .has_value());
        };
        const auto count = [&connection] {
            return selectOne(*connection, QStringLiteral("SELECT count(*) FROM meta WHERE value = 'x'"),
                             readNumber);
        };
        for (const bool commits : {false, true}) {
            auto transaction = Transaction::begin(*connection).value();
            insert(transaction, 1, 60);
            QCOMPARE(count().value(), 60);
            insert(transaction, 61, 62);
            QVERIFY(!commits || transaction.commit().has_value());
        }
        QCOMPARE(count().value(), 62);
        {
            auto transaction = Transaction::begin(*connection).value();
            insert(transaction, 0, 1); // The second key exists.
            QVERIFY(!count().has_value());
            QVERIFY(!transaction.commit().has_value());
        }
        QCOMPARE(count().value(), 62);
    }

    void walStaysSmallWhileWriting()
    {
        const auto connection = openEntries(m_path).value();
        const auto write = [&connection](Transaction &) {
            return execute(*connection,
                           QStringLiteral("REPLACE INTO meta VALUES ('big', hex(randomblob(500000)))"));
        };
        for (int megabytes = 0; megabytes < 20; ++megabytes) {
            QVERIFY(runInTransaction(*connection, write).has_value());
            QVERIFY(QFileInfo(m_path + QStringLiteral("-wal")).size() < 7'000'000);
        }
    }

    void secondWriterGetsStoreBusy()
    {
        const auto first = openEntries(m_path);
        const auto second = openEntries(m_path);
        QVERIFY(first.has_value() && second.has_value());
        (*second)->setBusyTimeout(std::chrono::milliseconds(20));
        const auto holder = Transaction::begin(**first);
        QVERIFY(holder.has_value());
        const auto blocked = Transaction::begin(**second);
        QVERIFY(!blocked.has_value());
        QCOMPARE(blocked.error().kind, ErrorKind::StoreBusy);
    }

    /// SQLite's own busy handler backs off, which would delay a save.
    void blockedWriterRetriesWithoutBackoff()
    {
        const auto connection = openEntries(m_path);
        QVERIFY(connection.has_value());
        QCOMPARE(pragma(**connection, "busy_timeout"), QStringLiteral("0"));
        (*connection)->setBusyTimeout(Milliseconds(testTimeoutMs));

        std::promise<bool> locked;
        std::future<bool> isLocked = locked.get_future();
        std::atomic<bool> isReleasing = false;
        const std::jthread holder([&] {
            const auto other = openEntries(m_path);
            if (!other) {
                locked.set_value(false);
                return;
            }
            const auto transaction = Transaction::begin(**other);
            locked.set_value(transaction.has_value());
            QThread::msleep(100); // outlasts many busy timeouts
            isReleasing = true;
        });
        QVERIFY(isLocked.get());
        QVERIFY(Transaction::begin(**connection).has_value());
        QVERIFY(isReleasing);
    }

    void continuousWriterDoesNotStarveAnotherWriter()
    {
        const auto connection = openEntries(m_path);
        QVERIFY(connection.has_value());
        (*connection)->setBusyTimeout(Milliseconds(testTimeoutMs));
        std::atomic<int> transactionCount = 0;
        const std::jthread continuousWriter([&](const std::stop_token &stop) {
            const auto other = openEntries(m_path);
            while (other && !stop.stop_requested()) {
                const auto transaction = Transaction::begin(**other);
                transactionCount += int(transaction.has_value());
                QThread::msleep(5);
            }
        });

        QList<int> overtakeCounts(21);
        for (int &overtakeCount : overtakeCounts) {
            const int previousCount = transactionCount;
            QVERIFY(QTest::qWaitFor([&] { return transactionCount > previousCount; }, testTimeoutMs));
            const int countBefore = transactionCount;
            const auto transaction = Transaction::begin(**connection);
            QVERIFY(transaction.has_value());
            overtakeCount = transactionCount - countBefore;
        }
        // The median tolerates a thread that is preempted before it begins to wait.
        std::ranges::sort(overtakeCounts);
        QCOMPARE(overtakeCounts.at(overtakeCounts.size() / 2), 0);
    }

    void writesWhileAnotherProcessKeepsTheTurnstile()
    {
        const auto connection = openEntries(m_path);
        QVERIFY(connection.has_value());
        Turnstile suspendedWriter(QFileInfo(m_path).absolutePath());
        suspendedWriter.lock();
        QVERIFY(Transaction::begin(**connection).has_value());
    }

    void reportsDiskFull()
    {
        const auto connection = openEntries(m_path);
        QVERIFY(connection.has_value());
        const qint64 pages = pragma(**connection, "page_count").toLongLong();
        QVERIFY(selectFirst(**connection, QStringLiteral("PRAGMA max_page_count = %1").arg(pages), readNumber)
                    .has_value());
        const auto full = executeUpdate(**connection, QStringLiteral("INSERT INTO meta VALUES ('big', ?)"),
                                        QString(100'000, QLatin1Char('x')));
        QVERIFY(!full.has_value());
        QCOMPARE(full.error().kind, ErrorKind::DiskFull);
    }

    void constraintViolationIsInternalError()
    {
        const auto connection = openEntries(m_path);
        QVERIFY(connection.has_value());
        const auto twice =
            executeUpdate(**connection, QStringLiteral("INSERT INTO meta VALUES ('install_id', '')"));
        QVERIFY(!twice.has_value());
        QCOMPARE(twice.error().kind, ErrorKind::Internal);
    }

    void createsDatabaseConcurrently()
    {
        std::array<std::optional<ErrorKind>, 8> errors;
        std::vector<std::thread> threads;
        for (auto &error : errors)
            threads.emplace_back([this, &error] {
                if (const auto connection = openEntries(m_path); !connection)
                    error = connection.error().kind;
            });
        for (std::thread &thread : threads)
            thread.join();
        for (const auto &error : errors)
            QVERIFY(!error);
        const auto connection = openEntries(m_path);
        QVERIFY(connection.has_value());
        QCOMPARE(pragma(**connection, "user_version"), QString::number(latestSchemaVersion));
    }

private:
    std::unique_ptr<QTemporaryDir> m_folder;
    QString m_path;
};

DAYBOOK_TEST(TestConnection)

} // namespace daybook::tst_connection

#include "tst_connection.moc"
