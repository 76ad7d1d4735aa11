#include "sync/store/mutations/changeapplier.h"

#include "sync/queue/payload.h"
#include "sync/sql/connection.h"
#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"
#include "sync/store/mutations/coalescing.h"
#include "sync/testhooks/failpoint.h"
#include "sync/testhooks/mutant.h"

namespace daybook {

namespace {

/// Limits the length of a transaction, so that it does not delay a save.
constexpr int entriesPerScan = 1000;

/// A row visited by the scan. Rows of other accounts are included, so that they count toward the limit.
struct ScannedEntry
{
    qint64 position = 0;
    ClientEntryId id;
    bool isLost = false; ///< acknowledged before the restore, and not reported since
};

Result<ScannedEntry> readScannedEntry(const Statement &row)
{
    return ScannedEntry{row.number(0), row.id<ClientEntryId>(1), row.flag(2)};
}

/// Returns true if \p server, the state on a restored server, lacks a change that the server state of
/// \p previous contains. This is assumed if the content differs although the version has not increased.
bool hasServerLostChange(const ServerState &server, const std::optional<Entry> &previous)
{
    return previous && previous->server && !previous->server->deleted &&
           server.version <= previous->server->version &&
           (server.deleted || server.fields != previous->server->fields);
}

/// Returns true if a conflict or lost change needs no resolution because another device has sent the same
/// state.
bool isResolvedElsewhere(const Operation &head, const Entry &entry)
{
    const bool needsResolution =
        head.state == OperationState::Conflict ||
        (head.state == OperationState::PermanentFailed && head.lastErrorCode == clientcode::lostByServer);
    return needsResolution && matchesServerState(entry);
}

} // namespace

Result<PullCheckpoint> ChangeApplier::checkpoint() const
{
    const auto read = [](const Statement &row) -> Result<PullCheckpoint> {
        return PullCheckpoint{row.text(0), row.number(1)};
    };
    return selectOne(*m_context.connection,
                     QStringLiteral("SELECT change_cursor, removals FROM accounts WHERE account_id = ?"),
                     read, m_context.account.id);
}

Result<bool> ChangeApplier::advanceCursor(Transaction &, const PullCheckpoint &expected,
                                          const QString &cursor)
{
    return updateOne(*m_context.connection,
                     QStringLiteral("UPDATE accounts SET change_cursor = ? "
                                    "WHERE account_id = ? AND change_cursor = ? AND removals = ?"),
                     cursor, m_context.account.id, expected.cursor, expected.deletionCount);
}

/// The cursor condition prevents incrementing the epoch twice if another process has already started the
/// resync.
Result<void> ChangeApplier::beginFullResync(Transaction &, const PullCheckpoint &expected)
{
    return execute(*m_context.connection,
                   QStringLiteral("UPDATE accounts SET change_cursor = '', server_epoch = server_epoch + ? "
                                  "WHERE account_id = ? AND change_cursor = ?"),
                   qint64(isMutant(Mutant::RestoredServerTrusted) ? 0 : 1), m_context.account.id,
                   expected.cursor);
}

Result<void> ChangeApplier::recordDeletion(Transaction &)
{
    return execute(*m_context.connection,
                   QStringLiteral("UPDATE accounts SET removals = removals + 1 WHERE account_id = ?"),
                   m_context.account.id);
}

Result<ChangeApplier::Epoch> ChangeApplier::resyncEpoch() const
{
    return selectFirst(*m_context.connection,
                       QStringLiteral("SELECT server_epoch FROM accounts "
                                      "WHERE account_id = ? AND server_epoch > compared_epoch"),
                       readNumber, m_context.account.id);
}

Result<PullResult> ChangeApplier::apply(Transaction &transaction, const PullCheckpoint &expected,
                                        const QList<RemoteEntry> &page, const QString &cursor, bool isLast)
{
    TRY_ASSIGN(const auto moved, advanceCursor(transaction, expected, cursor));
    if (!moved)
        return PullResult{{}, false, false};
    TRY_ASSIGN(const auto epoch, resyncEpoch());
    PullResult result{{}, true, isLast};
    for (const RemoteEntry &remote : page) {
        TRY_ASSIGN(const auto applied, applyEntry(transaction, remote, epoch.has_value()));
        failpoint(Failpoint::PullHalfDone);
        if (applied)
            result.changed.append(remote.id);
    }
    if (!isLast || !epoch)
        return result;
    TRY_ASSIGN(const auto hasMore, scanForLostEntries(transaction, *epoch, result.changed));
    result.isUpToDate = !hasMore;
    return result;
}

/// Returns false if \p remote is not newer than the known server state.
Result<bool> ChangeApplier::applyEntry(Transaction &transaction, const RemoteEntry &remote, bool isResyncing)
{
    RecordTable &entries = m_context.entries;
    if (!remote.server.deleted) {
        TRY_ASSIGN(const auto isNew, entries.insertSynced(transaction, remote.id, remote.server));
        if (isNew) {
            if (isResyncing)
                TRY(enqueueLostDeletion(transaction, remote));
            return true;
        }
    }
    TRY_ASSIGN(const auto previous,
               isResyncing ? entries.find(remote.id) : Result<std::optional<Entry>>(std::nullopt));
    TRY_ASSIGN(const auto isNewer, entries.updateServerState(transaction, remote.id, remote.server));
    if (!isNewer)
        return false;
    TRY(updateLocalState(transaction, remote.id, hasServerLostChange(remote.server, previous)));
    return true;
}

/// Updates the local state and the queue after the entry's server state has changed. \p isLost is true if a
/// restored server has lost the entry or a change to it.
Result<void> ChangeApplier::updateLocalState(Transaction &transaction, const ClientEntryId &id, bool isLost)
{
    TRY_ASSIGN(const auto operations, m_context.queue.unfinishedOperations(id));
    TRY_ASSIGN(const auto entry, m_context.entries.find(id));
    if (operations.isEmpty() || isMutant(Mutant::PullOverwritesUnsynced))
        return isLost ? enqueueLostRecord(transaction, *entry)
                      : m_context.applyServerState(transaction, *entry, RevisionReason::ChangedRemotely);
    if (isResolvedElsewhere(operations.first(), *entry)) {
        TRY(m_context.replaceOperations(transaction, id, nullptr));
        return m_context.updateSyncStatus(transaction, id, RevisionReason::ChangedRemotely);
    }
    const Operation &last = operations.last();
    if (!last.cancelRequested)
        return {};
    // The server has lost the state that preceded the canceled operation. Resend it after the cancellation.
    if (isLost && !entry->deleted && !entry->server)
        return m_context.queue.append(transaction,
                                      makeOperation(*entry, m_context.random, m_context.clock.now()));
    return m_context.revertLocalState(transaction, last, *entry, RevisionReason::ChangedRemotely);
}

/// Keeps an entry deleted if this device deleted it and a server restore has brought it back.
Result<void> ChangeApplier::enqueueLostDeletion(Transaction &transaction, const RemoteEntry &remote)
{
    TRY_ASSIGN(const auto operations, m_context.queue.operationsOf(remote.id));
    const auto tombstone = tombstoneOf(operations);
    if (!tombstone || remote.server.version >= tombstone->version)
        return {};
    const EntryFields &fields = remote.server.fields;
    TRY(m_context.entries.updateLocalState(transaction, remote.id, fields, true));
    return enqueueLostRecord(transaction, {remote.id, fields, true, remote.server, {}});
}

Result<void> ChangeApplier::enqueueLostRecord(Transaction &transaction, const Entry &entry)
{
    Operation operation = makeOperation(entry, m_context.random, m_context.clock.now());
    operation.state = OperationState::PermanentFailed;
    operation.lastErrorCode = clientcode::lostByServer;
    TRY(m_context.queue.append(transaction, operation));
    return m_context.updateSyncStatus(transaction, operation);
}

/// Scans one batch of entries and returns true if more remain.
Result<bool> ChangeApplier::scanForLostEntries(Transaction &transaction, qint64 epoch,
                                               ChangedEntries &changed)
{
    if (std::exchange(m_scanEpoch, epoch) != epoch)
        m_scanPosition = std::numeric_limits<qint64>::min();
    TRY_ASSIGN(const auto scanned,
               selectAll(*m_context.connection,
                         QStringLiteral("SELECT position, local_id, account_id = ? AND server_epoch < ? "
                                        "AND version > 0 FROM entries NOT INDEXED WHERE position > ? "
                                        "ORDER BY position LIMIT ?"),
                         readScannedEntry, m_context.account.id, epoch, m_scanPosition, entriesPerScan));
    qsizetype lostCount = 0;
    for (const ScannedEntry &entry : scanned) {
        if (entry.isLost && ++lostCount > entriesPerTransaction) // Writing is much slower than scanning.
            return true;
        m_scanPosition = entry.position;
        if (!entry.isLost)
            continue;
        TRY(m_context.entries.clearServerState(transaction, entry.id));
        TRY(updateLocalState(transaction, entry.id, true));
        changed.append(entry.id);
    }
    if (scanned.size() == entriesPerScan)
        return true;
    m_scanEpoch.reset();
    TRY(execute(*m_context.connection,
                QStringLiteral("UPDATE accounts SET compared_epoch = ? WHERE account_id = ?"), epoch,
                m_context.account.id));
    return false;
}

} // namespace daybook
