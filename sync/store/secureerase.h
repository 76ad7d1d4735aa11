#pragma once

#include "models/entry/entry.h"
#include "sync/core/clock.h"
#include "sync/core/random.h"

#include <QList>

#include <memory>

namespace daybook {

class Transaction;
struct StoreContext;

/// Discards the unsynced changes of an account at sign-out and erases their data from the database file.
///
/// Works in short transactions that do not delay saves. Use it only in the thread that created it.
class SecureErase
{
public:
    /// Opens the database like EntryStore::open().
    static Result<std::unique_ptr<SecureErase>> open(const QString &databasePath, AccountId account,
                                                     Clock &clock, Random &random);
    ~SecureErase();

    /// Returns the entries that have unsynced changes, including deletions, oldest first. Canceled changes
    /// are excluded.
    ///
    /// The server version of each entry is set to the base version of its change.
    Result<QList<Entry>> unsyncedEntries() const;
    /// Selects how discard() treats an operation that may have reached the server.
    enum class InFlightPolicy {
        Cancel, ///< cancels it like EntryStore::discardChange()
        Keep    ///< keeps it queued, so that an exported change is not reverted on the server
    };
    /// Discards the unsynced changes of \p entries and erases their data from the database file. Entries that
    /// have changed since they were listed are skipped.
    ///
    /// The words of the discarded changes remain in the search index until purgeSearchIndex() has finished.
    /// \returns the number of discarded entries.
    Result<qint64> discard(const QList<Entry> &entries, InFlightPolicy policy = InFlightPolicy::Cancel);
    /// Performs one step of removing discarded words from the search index. A step takes a few milliseconds.
    /// \returns true if more steps are needed, which includes the case that a reader prevents truncating the
    /// WAL.
    Result<bool> purgeSearchIndex();

    /// Returns the SQL executed so far. Tests use this to inspect query plans.
    QStringList preparedStatements() const;

private:
    explicit SecureErase(std::unique_ptr<StoreContext> context);
    Result<void> eraseUnsentData(Transaction &transaction, const ClientEntryId &id);

    std::unique_ptr<StoreContext> m_context;
    QString m_purgeRequestId; ///< the request that purgeSearchIndex() is working on
};

} // namespace daybook
