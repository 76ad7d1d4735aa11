#pragma once

#include "sync/store/storecontext.h"
#include "sync/store/syncstore.h"

#include <limits>

namespace daybook {

/// Brings what has changed on the server into the account's tables, a page a transaction. Where something
/// about an entry is unfinished, only what the server has is written down beside it. Absence deletes nothing.
/// **Thread:** that of the tables.
class PullWriter
{
public:
    explicit PullWriter(AccountTables &tables) : m_tables(tables) {}

    Result<PullPlace> place() const;
    /// As SyncJournal::takeChanges(). After the last page of a restored server it also looks for what that
    /// has lost, some entries at a time: only who has no more to look at is up to date.
    Result<Pulled> take(Transaction &transaction, const PullPlace &place, const QList<RemoteEntry> &page,
                        const QString &cursor, bool isLast);
    /// False where the account is not at \p place any more.
    Result<bool> move(Transaction &transaction, const PullPlace &place, const QString &cursor);
    Result<void> startOver(Transaction &transaction, const PullPlace &place);
    /// An answer said that an entry is gone: pages asked for before are too old to be taken.
    Result<void> noteRemoval(Transaction &transaction);
    /// What is shown was on the server, which was restored: the person decides whether it shall be there
    /// again.
    Result<void> offerAgain(Transaction &transaction, const Entry &entry);
    /// What take() wrote is undone, and with it what it found lost.
    void lookAnew() { m_lookedEpoch.reset(); }

private:
    /// A restored server's, while entries are compared with it.
    using Epoch = std::optional<qint64>;

    Result<Epoch> comparedEpoch() const;
    Result<bool> take(Transaction &transaction, const RemoteEntry &remote, bool isComparing);
    Result<void> show(Transaction &transaction, const ClientEntryId &id, bool isLost);
    Result<void> offerLostDeletion(Transaction &transaction, const RemoteEntry &remote);
    Result<bool> lookForLost(Transaction &transaction, qint64 epoch, ChangedEntries &changed);

    AccountTables &m_tables;
    Epoch m_lookedEpoch;
    qint64 m_lookedUntil = std::numeric_limits<qint64>::min(); ///< position of the last entry looked at
};

} // namespace daybook
