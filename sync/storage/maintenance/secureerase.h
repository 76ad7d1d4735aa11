#pragma once

#include "sync/core/account/account.h"
#include "sync/core/progress.h"
#include "sync/record/databasehandle.h"
#include "sync/record/record.h"

#include <QList>

#include <memory>

namespace daybook {

class Connection;
class Transaction;
struct StoreContext;

/// Truncates the WAL, which still contains deleted data. Fails with StoreBusy if another connection prevents
/// that for the whole busy timeout.
Result<void> truncateWal(Connection &connection);
/// Calls truncateWal() if SecureErase::discard() was interrupted or could not truncate the WAL.
Result<void> finishPostponedTruncation(Connection &connection);

/// Discards the unsynced changes of an account at sign-out and erases their data from the database file.
///
/// Works in short transactions that do not delay saves. Use it only in the thread that created it.
class SecureErase
{
public:
    /// Opens the database like RecordStore::open().
    static Result<std::unique_ptr<SecureErase>> open(const DatabaseHandle &database);
    ~SecureErase();

    /// Returns the records that have unsynced changes, including deletions, from all collections, in the
    /// order of their oldest change. Canceled changes are excluded.
    ///
    /// The server version of each record is set to the base version of its change.
    Result<QList<Record>> unsyncedRecords(const Progress &progress = {}) const;
    /// Discards the unsynced changes of \p records and erases their data from the database file and its
    /// snapshots. Records that have changed since they were listed are skipped.
    ///
    /// Waits up to the busy timeout for readers that prevent truncating the WAL. If they are still active,
    /// the data stays in the WAL until finishPostponedTruncation() succeeds.
    /// \returns the number of discarded records.
    Result<qint64> discard(const QList<Record> &records, InFlightPolicy policy = InFlightPolicy::Cancel,
                           const Progress &progress = {});

    /// Returns the SQL executed so far. Tests use this to inspect query plans.
    QStringList preparedStatements() const;

private:
    explicit SecureErase(std::unique_ptr<StoreContext> context);
    Result<void> eraseUnsentData(Transaction &transaction, const RecordId &id);

    std::unique_ptr<StoreContext> m_context;
};

} // namespace daybook
