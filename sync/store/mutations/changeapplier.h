#pragma once

#include "sync/store/storecontext.h"
#include "sync/store/syncstore.h"

#include <limits>

namespace daybook {

/// Brings what has changed on the server into the account's tables, a page a transaction. Where something
/// about an entry is unfinished, only what the server has is written down beside it. Absence deletes nothing.
/// **Thread:** that of the tables.
class ChangeApplier
{
public:
    explicit ChangeApplier(StoreContext &context) : m_context(context) {}

    Result<PullCheckpoint> checkpoint() const;
    /// As SyncStore::applyChanges(). After the last page of a restored server it also looks for what that
    /// has lost, some entries at a time: only who has no more to look at is up to date.
    Result<PullResult> apply(Transaction &transaction, const PullCheckpoint &expected,
                             const QList<RemoteEntry> &page, const QString &cursor, bool isLast);
    /// False where the account is not at \p place any more.
    Result<bool> advanceCursor(Transaction &transaction, const PullCheckpoint &expected,
                               const QString &cursor);
    Result<void> beginFullResync(Transaction &transaction, const PullCheckpoint &expected);
    /// An answer said that an entry is gone: pages asked for before are too old to be taken.
    Result<void> recordDeletion(Transaction &transaction);
    /// What is shown was on the server, which was restored: the person decides whether it shall be there
    /// again.
    Result<void> enqueueLostRecord(Transaction &transaction, const Entry &entry);
    /// What take() wrote is undone, and with it what it found lost.
    void resetScan() { m_scanEpoch.reset(); }

private:
    /// A restored server's, while entries are compared with it.
    using Epoch = std::optional<qint64>;

    Result<Epoch> resyncEpoch() const;
    Result<bool> applyEntry(Transaction &transaction, const RemoteEntry &remote, bool isResyncing);
    Result<void> updateLocalState(Transaction &transaction, const ClientEntryId &id, bool isLost);
    Result<void> enqueueLostDeletion(Transaction &transaction, const RemoteEntry &remote);
    Result<bool> scanForLostEntries(Transaction &transaction, qint64 epoch, ChangedEntries &changed);

    StoreContext &m_context;
    Epoch m_scanEpoch;
    qint64 m_scanPosition = std::numeric_limits<qint64>::min(); ///< position of the last entry looked at
};

} // namespace daybook
