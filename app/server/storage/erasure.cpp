#include "app/server/storage/erasure.h"

#include "app/server/common/timerthread.h"
#include "app/server/storage/postgresdatabase.h"
#include "sync/internal/logging.h"

namespace daybook::server {
namespace {

constexpr int maxCheckpointAttempts = 5;
constexpr std::chrono::milliseconds checkpointRetryDelay(500);

bool truncateWriteAheadLog(Database &database, const std::stop_token &stopToken)
{
    // A checkpoint holds the write lock while it waits for readers, so it must time out before a request
    // does.
    database.run("PRAGMA busy_timeout = 200");
    for (int attempt = 0; attempt < maxCheckpointAttempts && !stopToken.stop_requested(); ++attempt) {
        // The first column is 1 if another connection has blocked the checkpoint.
        if (const auto rows = database.query("PRAGMA wal_checkpoint(TRUNCATE)", {});
            rows->next() && rows->integer(0) == 0)
            return true;
        interruptibleSleep(checkpointRetryDelay, stopToken);
    }
    return false;
}

/// `PRAGMA secure_delete` is not sufficient, because SQLite can leave copies of rows in the unused part of a
/// page when it rebalances a b-tree.
bool rewriteDatabaseFiles(const QString &path, const std::stop_token &stopToken)
{
    const auto opened = Database::open(path);
    if (!opened)
        return false;
    Database &database = **opened;
    database.setCancelCheck([&stopToken] { return stopToken.stop_requested(); });
    // While a reader blocks the checkpoint, VACUUM would only enlarge the log.
    if (!truncateWriteAheadLog(database, stopToken))
        return false;
    // The temporary copy may be too large for the memory.
    return database.run("PRAGMA temp_store = FILE") && database.run("PRAGMA busy_timeout = 2000") &&
           database.run("VACUUM") && truncateWriteAheadLog(database, stopToken);
}

} // namespace

void addRemovalMarker(Transaction &transaction, qint64 actorId)
{
    if (!transaction.hasConcurrentWriters())
        transaction.execute("INSERT OR REPLACE INTO meta VALUES (? || ?, 'pending')",
                            {QString(removalMarkerPrefix), actorId});
}

TransactionExecutor::Outcome eraseRemovedAccounts(TransactionExecutor &executor,
                                                  const std::stop_token &stopToken)
{
    using Outcome = TransactionExecutor::Outcome;
    if (isPostgres(executor.location()))
        return Outcome::Committed;
    QStringList markers;
    const Outcome outcome = executor.readBlocking([&markers](Transaction &transaction) {
        markers.clear(); // The transaction may be retried.
        Rows rows =
            transaction.execute("SELECT name FROM meta WHERE instr(name, ?) = 1 AND value = 'pending'",
                                {QString(removalMarkerPrefix)});
        while (rows.next())
            markers.append(rows.text(0));
    });
    if (outcome != Outcome::Committed || markers.isEmpty())
        return outcome;
    if (!rewriteDatabaseFiles(executor.location(), stopToken)) {
        if (!stopToken.stop_requested())
            qCWarning(lcServer,
                      "Cannot erase a removed account from the database files. Check the free disk space, "
                      "close other programs that read the database, and run \"daybook-server purge\".");
        return Outcome::Unavailable;
    }
    // An account that was removed during the rewrite stays pending.
    return executor.writeBlocking([&markers](Transaction &transaction) {
        for (const QString &marker : std::as_const(markers))
            transaction.execute("UPDATE meta SET value = 'erased' WHERE name = ?", {marker});
    });
}

} // namespace daybook::server
