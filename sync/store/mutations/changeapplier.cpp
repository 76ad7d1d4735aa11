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

/// How many entries are looked at in one transaction, so that no Save waits long.
constexpr int entriesPerLook = 1000;

/// An entry on the way through all of them, also those of others: they take time as well.
struct LookedAt
{
    qint64 position = 0;
    ClientEntryId id;
    bool isLost = false; ///< the server had it, and has not told of it since it was restored
};

Result<LookedAt> readLookedAt(const Statement &row)
{
    return LookedAt{row.number(0), row.id<ClientEntryId>(1), row.flag(2)};
}

/// Whether the server had more of the entry than it has now. Versions of two databases do not compare, but
/// what was changed since a backup was made has the higher one here.
bool isLostBy(const ServerState &server, const std::optional<Entry> &former)
{
    return former && former->server && !former->server->deleted &&
           server.version <= former->server->version &&
           (server.deleted || server.fields != former->server->fields);
}

/// Whether there is nothing left to ask the person: another computer was faster, and the server has just what
/// is shown.
bool isDecidedElsewhere(const Operation &head, const Entry &entry)
{
    const bool isAsked =
        head.state == OperationState::Conflict ||
        (head.state == OperationState::PermanentFailed && head.lastErrorCode == clientcode::lostByServer);
    return isAsked && isAsShown(entry);
}

} // namespace

Result<PullPlace> PullWriter::place() const
{
    const auto read = [](const Statement &row) -> Result<PullPlace> {
        return PullPlace{row.text(0), row.number(1)};
    };
    return selectOnly(*m_tables.connection,
                      QStringLiteral("SELECT change_cursor, removals FROM accounts WHERE account_id = ?"),
                      read, m_tables.account.id);
}

Result<bool> PullWriter::move(Transaction &, const PullPlace &place, const QString &cursor)
{
    return changeOne(*m_tables.connection,
                     QStringLiteral("UPDATE accounts SET change_cursor = ? "
                                    "WHERE account_id = ? AND change_cursor = ? AND removals = ?"),
                     cursor, m_tables.account.id, place.cursor, place.removals);
}

/// Another process may have been told the same and be reading already.
Result<void> PullWriter::startOver(Transaction &, const PullPlace &place)
{
    return execute(*m_tables.connection,
                   QStringLiteral("UPDATE accounts SET change_cursor = '', server_epoch = server_epoch + ? "
                                  "WHERE account_id = ? AND change_cursor = ?"),
                   qint64(isMutant(Mutant::RestoredServerTrusted) ? 0 : 1), m_tables.account.id,
                   place.cursor);
}

Result<void> PullWriter::noteRemoval(Transaction &)
{
    return execute(*m_tables.connection,
                   QStringLiteral("UPDATE accounts SET removals = removals + 1 WHERE account_id = ?"),
                   m_tables.account.id);
}

Result<PullWriter::Epoch> PullWriter::comparedEpoch() const
{
    return selectFirst(*m_tables.connection,
                       QStringLiteral("SELECT server_epoch FROM accounts "
                                      "WHERE account_id = ? AND server_epoch > compared_epoch"),
                       readNumber, m_tables.account.id);
}

Result<Pulled> PullWriter::take(Transaction &transaction, const PullPlace &place,
                                const QList<RemoteEntry> &page, const QString &cursor, bool isLast)
{
    const auto moved = move(transaction, place, cursor);
    if (!moved)
        return moved.error();
    if (!*moved)
        return Pulled{{}, false, false};
    const auto epoch = comparedEpoch();
    if (!epoch)
        return epoch.error();
    Pulled pulled{{}, true, isLast};
    for (const RemoteEntry &remote : page) {
        const auto taken = take(transaction, remote, epoch->has_value());
        if (!taken)
            return taken.error();
        crashPoint(CrashPoint::PullHalfDone);
        if (*taken)
            pulled.changed.append(remote.id);
    }
    if (!isLast || !*epoch)
        return pulled;
    const auto hasMore = lookForLost(transaction, **epoch, pulled.changed);
    if (!hasMore)
        return hasMore.error();
    pulled.isUpToDate = !*hasMore;
    return pulled;
}

/// False where it is no news.
Result<bool> PullWriter::take(Transaction &transaction, const RemoteEntry &remote, bool isComparing)
{
    EntryRepository &entries = m_tables.entries;
    if (!remote.server.deleted) {
        const auto isNew = entries.insertSynced(transaction, remote.id, remote.server);
        if (!isNew || (*isNew && !isComparing))
            return isNew;
        if (*isNew) {
            const auto offered = offerLostDeletion(transaction, remote);
            return offered ? isNew : Result<bool>(offered.error());
        }
    }
    const auto former = isComparing ? entries.find(remote.id) : Result<std::optional<Entry>>(std::nullopt);
    if (!former)
        return former.error();
    const auto isNews = entries.takeServerState(transaction, remote.id, remote.server);
    if (!isNews || !*isNews)
        return isNews;
    const auto shown = show(transaction, remote.id, isLostBy(remote.server, *former));
    return shown ? Result<bool>(true) : Result<bool>(shown.error());
}

/// What the server has of an entry is another by now.
Result<void> PullWriter::show(Transaction &transaction, const ClientEntryId &id, bool isLost)
{
    const auto unfinished = m_tables.queue.unfinished(id);
    const auto entry = m_tables.entries.find(id);
    if (!unfinished || !entry)
        return unfinished ? entry.error() : unfinished.error();
    if (unfinished->isEmpty() || isMutant(Mutant::PullOverwritesUnsynced))
        return isLost ? offerAgain(transaction, **entry)
                      : m_tables.showServerState(transaction, **entry, HistoryReason::ChangedRemotely);
    if (isDecidedElsewhere(unfinished->first(), **entry)) {
        const auto replaced = m_tables.replaceOperations(transaction, id, nullptr);
        return replaced ? m_tables.settle(transaction, id, HistoryReason::ChangedRemotely) : replaced;
    }
    const Operation &last = unfinished->last();
    if (!last.discardWanted)
        return {};
    // What is shown is not that change: it goes out again behind it.
    if (isLost && !(*entry)->deleted && !(*entry)->server)
        return m_tables.queue.append(transaction,
                                     makeOperation(**entry, m_tables.random, m_tables.clock.now()));
    return m_tables.showWithout(transaction, last, **entry, HistoryReason::ChangedRemotely);
}

/// What was deleted from here and is there again stays out of sight.
Result<void> PullWriter::offerLostDeletion(Transaction &transaction, const RemoteEntry &remote)
{
    const auto operations = m_tables.queue.ofEntry(remote.id);
    if (!operations)
        return operations.error();
    const auto tombstone = tombstoneOf(*operations);
    if (!tombstone || remote.server.version >= tombstone->version)
        return {};
    const EntryFields &fields = remote.server.fields;
    if (const auto hidden = m_tables.entries.show(transaction, remote.id, fields, true); !hidden)
        return hidden;
    return offerAgain(transaction, {remote.id, fields, true, remote.server, {}});
}

Result<void> PullWriter::offerAgain(Transaction &transaction, const Entry &entry)
{
    Operation again = makeOperation(entry, m_tables.random, m_tables.clock.now());
    again.state = OperationState::PermanentFailed;
    again.lastErrorCode = clientcode::lostByServer;
    if (const auto appended = m_tables.queue.append(transaction, again); !appended)
        return appended;
    return m_tables.settle(transaction, again);
}

/// Whether there is more to look at.
Result<bool> PullWriter::lookForLost(Transaction &transaction, qint64 epoch, ChangedEntries &changed)
{
    if (std::exchange(m_lookedEpoch, epoch) != epoch)
        m_lookedUntil = std::numeric_limits<qint64>::min();
    const auto all =
        selectAll(*m_tables.connection,
                  QStringLiteral("SELECT position, local_id, account_id = ? AND server_epoch < ? "
                                 "AND version > 0 FROM entries NOT INDEXED WHERE position > ? "
                                 "ORDER BY position LIMIT ?"),
                  readLookedAt, m_tables.account.id, epoch, m_lookedUntil, entriesPerLook);
    if (!all)
        return all.error();
    qsizetype lost = 0;
    for (const LookedAt &one : *all) {
        if (one.isLost && ++lost > entriesPerTransaction) // which takes far longer than looking
            return true;
        m_lookedUntil = one.position;
        if (!one.isLost)
            continue;
        if (const auto forgotten = m_tables.entries.forgetServerState(transaction, one.id); !forgotten)
            return forgotten.error();
        if (const auto shown = show(transaction, one.id, true); !shown)
            return shown.error();
        changed.append(one.id);
    }
    if (all->size() == entriesPerLook)
        return true;
    m_lookedEpoch.reset();
    const auto compared = execute(
        *m_tables.connection, QStringLiteral("UPDATE accounts SET compared_epoch = ? WHERE account_id = ?"),
        epoch, m_tables.account.id);
    return compared ? Result<bool>(false) : Result<bool>(compared.error());
}

} // namespace daybook
