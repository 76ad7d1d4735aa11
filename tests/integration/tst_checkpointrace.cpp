#include "app/server/storage/database.h"
#include "sync/storage/sql/connection.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"
#include "tests/support/testing.h"

#include <QRegularExpression>
#include <QTemporaryDir>

#include <sqlite3.h>

#include <functional>
#include <utility>

namespace daybook::tst_checkpointrace {

using namespace Qt::StringLiterals;

namespace {

/// The functions that run once within the next checkpoint of a connection from openWithHooks().
struct CheckpointHooks
{
    std::function<void()> onLocking;    ///< runs before the checkpoint takes its lock
    std::function<void()> onHeaderRead; ///< runs after it has read a WAL header that onLocking has changed
    sqlite3_vfs *systemVfs = nullptr;
    const sqlite3_io_methods *systemMethods = nullptr;
    sqlite3_vfs vfs = {};
    sqlite3_io_methods methods = {};
};
CheckpointHooks hooks; // SQLite passes no context to the methods of a file.

int lockWalIndex(sqlite3_file *file, int offset, int count, int flags)
{
    constexpr int checkpointLock = 1;
    if (hooks.onLocking && offset == checkpointLock && flags == (SQLITE_SHM_LOCK | SQLITE_SHM_EXCLUSIVE))
        std::exchange(hooks.onLocking, {})();
    return hooks.systemMethods->xShmLock(file, offset, count, flags);
}

int unmapPages(sqlite3_file *file, sqlite3_int64 offset, void *page)
{
    if (!hooks.onLocking && hooks.onHeaderRead)
        std::exchange(hooks.onHeaderRead, {})();
    return hooks.systemMethods->xUnfetch(file, offset, page);
}

int openFile(sqlite3_vfs * /*vfs*/, const char *name, sqlite3_file *file, int flags, int *resultFlags)
{
    const int code = hooks.systemVfs->xOpen(hooks.systemVfs, name, file, flags, resultFlags);
    if (code == SQLITE_OK && (flags & SQLITE_OPEN_MAIN_DB) != 0) {
        hooks.systemMethods = std::exchange(file->pMethods, &hooks.methods);
        hooks.methods = *hooks.systemMethods;
        hooks.methods.xShmLock = lockWalIndex;
        hooks.methods.xUnfetch = unmapPages;
    }
    return code;
}

/// Runs one SQL statement, and returns true if its changes are committed.
using Writer = std::function<bool(const QByteArray &sql)>;
using WriterFactory = Writer (*)(const QString &path, bool usesTransactions);

Writer openClient(const QString &path, bool usesTransactions)
{
    const auto initialize = [](Connection &created) { return created.setUserVersion(oldestSchemaVersion); };
    const std::shared_ptr connection =
        Connection::openOrCreate(path, oldestSchemaVersion, initialize).value();
    connection->setBusyTimeout({});
    return [connection, usesTransactions](const QByteArray &sql) {
        const auto run = [&] { return execute(*connection, QString::fromLatin1(sql)); };
        return (usesTransactions ? runInTransaction(*connection, [&](Transaction &) { return run(); })
                                 : run())
            .has_value();
    };
}

Writer openServer(const QString &path, bool usesTransactions)
{
    const std::shared_ptr database = server::Database::open(path).value();
    return [database, usesTransactions](const QByteArray &sql) {
        if (!usesTransactions)
            return database->run(sql.constData());
        return !database->beginWrite() && database->run(sql.constData()) && !database->commit();
    };
}

Writer openWithHooks(WriterFactory open, const QString &path, bool usesTransactions)
{
    hooks.systemVfs = sqlite3_vfs_find(nullptr);
    hooks.vfs = *hooks.systemVfs;
    hooks.vfs.zName = "hooks";
    hooks.vfs.xOpen = openFile;
    sqlite3_vfs_register(&hooks.vfs, 1);
    Writer writer = open(path, usesTransactions);
    sqlite3_vfs_unregister(&hooks.vfs);
    sqlite3_vfs_register(hooks.systemVfs, 1);
    return writer;
}

/// Completes a checkpoint even if the connections of Daybook omit theirs.
bool runUnguardedCheckpoint(const QString &path)
{
    sqlite3 *connection = nullptr;
    sqlite3_open(qUtf8Printable(path), &connection);
    const int code = sqlite3_exec(connection, "PRAGMA wal_checkpoint", nullptr, nullptr, nullptr);
    sqlite3_close(connection);
    return code == SQLITE_OK;
}

QByteArray firstValue(const QString &path, const char *sql)
{
    const auto database = server::Database::open(path, server::Database::OpenMode::ReadOnly).value();
    const auto rows = database->query(sql, {});
    return rows->next() ? rows->bytes(0) : QByteArray();
}

} // namespace

/// Forces the order of steps in which SQLite before 3.51.3 loses commits: while one connection begins a
/// checkpoint, another completes a checkpoint, and then restarts the WAL.
class TestCheckpointRace : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void keepsAllCommits_data()
    {
        QTest::addColumn<bool>("isServer");
        QTest::addColumn<bool>("usesTransactions");
        QTest::newRow("client") << false << true;
        QTest::newRow("client, single statements") << false << false;
        QTest::newRow("server") << true << true;
        QTest::newRow("server, single statements") << true << false;
    }

    void keepsAllCommits()
    {
        QFETCH(const bool, isServer);
        QFETCH(const bool, usesTransactions);
        const WriterFactory open = isServer ? openServer : openClient;
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"race.sqlite"_s);
        const auto insertPages = [](int count) {
            return "INSERT INTO pulled VALUES (randomblob(4096 * "_ba + QByteArray::number(count) + "))";
        };
        const int pagesPerCheckpoint = isServer ? 4000 : 1000;
        int savedCount = 0;
        {
            const Writer saver = open(path, usesTransactions);
            QVERIFY(saver("CREATE TABLE saved (value)") && saver("CREATE TABLE pulled (value)"));
            const Writer puller = openWithHooks(open, path, usesTransactions);
            const auto save = [&] { savedCount += int(saver("INSERT INTO saved VALUES (randomblob(200))")); };
            save();

            hooks.onLocking = [&] {
                save();
                QVERIFY(runUnguardedCheckpoint(path));
            };
            hooks.onHeaderRead = save;
            if (isServer)
                QTest::ignoreMessage(QtWarningMsg, QRegularExpression(u"database is locked"_s));
            QVERIFY(puller(insertPages(pagesPerCheckpoint + 100)));
            hooks.onHeaderRead = {};
            QVERIFY2(!std::exchange(hooks.onLocking, {}), "The checkpoint did not run.");

            for (int i = 0; i < 5; ++i)
                save();
            QVERIFY(puller(insertPages(pagesPerCheckpoint + 300)));
        }
        QVERIFY(savedCount >= 6);
        QCOMPARE(firstValue(path, "SELECT count(*) FROM saved").toInt(), savedCount);
        QCOMPARE(firstValue(path, "PRAGMA integrity_check"), "ok");
    }
};

DAYBOOK_TEST(TestCheckpointRace)

} // namespace daybook::tst_checkpointrace

#include "tst_checkpointrace.moc"
