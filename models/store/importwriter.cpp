#include "models/store/importwriter.h"

#include "sync/sql/connection.h"
#include "sync/sql/migrator.h"
#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"
#include "sync/store/mutations/mutationwriter.h"
#include "sync/store/mutations/undohistory.h"
#include "sync/store/storecontext.h"

#include <algorithm>
#include <utility>

namespace daybook {

namespace {

size_t importedContentHash(const EntryFields &fields)
{
    return qHashMulti(0, toEpochMilliseconds(fields.recordedAt.instant), fields.value.thousandths(),
                      fields.category, fields.note);
}

} // namespace

Result<std::unique_ptr<ImportWriter>> ImportWriter::open(const QString &databasePath, AccountId account,
                                                         bool skipsKnown, Clock &clock, Random &random)
{
    auto tables = AccountTables::open(databasePath, account, clock, random);
    if (!tables)
        return tables.error();
    // Waiting for the disk after every few entries would take far longer than all else, also for others.
    if (const auto set = execute(*(*tables)->connection, QStringLiteral("PRAGMA synchronous = NORMAL")); !set)
        return set.error();
    return std::unique_ptr<ImportWriter>(new ImportWriter(*std::move(tables), skipsKnown));
}

ImportWriter::ImportWriter(std::unique_ptr<AccountTables> opened, bool skipsKnown)
    : m_tables(std::move(opened)),
      m_skipsKnown(skipsKnown)
{
}

ImportWriter::~ImportWriter() = default;

Result<qint64> ImportWriter::add(QList<ImportedEntry> some)
{
    // The search index begins anew at each step back, and many files tell the newest first.
    std::stable_sort(some.begin(), some.end(), [](const ImportedEntry &a, const ImportedEntry &b) {
        return a.fields.recordedAt.instant < b.fields.recordedAt.instant;
    });
    IntentWriter writer(*m_tables);
    QList<EntryChange> made;
    const auto added = inTransaction(*m_tables->connection, [&](Transaction &transaction) -> Result<qint64> {
        qint64 notUndoable = 0;
        for (const ImportedEntry &entry : std::as_const(some)) {
            const auto former = entryToChange(entry);
            if (!former)
                return former.error();
            if (*former) {
                const EntryFields &before = (*former)->fields;
                const auto edited =
                    writer.edit(transaction, {(*former)->id, before, entry.changedVersion, entry.fields});
                if (!edited)
                    return edited.error();
                made.append({(*former)->id, before, entry.fields});
                continue;
            }
            const auto id = idToAdd(entry);
            if (!id)
                return id.error();
            if (!*id)
                continue;
            const bool isNewId = (*id)->isNull();
            const ClientEntryId target = isNewId ? ClientEntryId::random(m_tables->random) : **id;
            const auto restored = isNewId ? Result<bool>(false) : restore(transaction, target, entry.fields);
            if (!restored)
                return restored.error();
            if (!*restored)
                if (const auto done = writer.add(transaction, target, entry.fields, !isNewId); !done)
                    return done.error();
            // If the server already has this id, undoing the import would delete an entry that predates it.
            if (isNewId || *restored || m_tables->account.isLocalOnly())
                made.append({target, std::nullopt, entry.fields});
            else
                ++notUndoable;
        }
        return made.size() + notUndoable;
    });
    if (!added)
        return added;
    m_changed += std::count_if(made.begin(), made.end(),
                               [](const EntryChange &change) { return change.before.has_value(); });
    if (m_made.size() <= UndoHistory::maximumChanges)
        m_made += made;
    return added;
}

Result<void> ImportWriter::sync()
{
    // SQLite waits for all of its log where something is written, if only what is there already.
    for (const QString &statement : {QStringLiteral("PRAGMA synchronous = FULL"),
                                     QStringLiteral("PRAGMA application_id = %1").arg(storeApplicationId),
                                     QStringLiteral("PRAGMA synchronous = NORMAL")})
        if (const auto done = execute(*m_tables->connection, statement); !done)
            return done;
    return {};
}

Result<qint64> ImportWriter::count(const QList<ImportedEntry> &some)
{
    qint64 added = 0;
    for (const ImportedEntry &entry : some) {
        const auto former = entryToChange(entry);
        if (!former)
            return former.error();
        if (*former) {
            ++m_changed;
            ++added;
            continue;
        }
        const auto id = idToAdd(entry);
        if (!id)
            return id.error();
        added += *id ? 1 : 0;
    }
    return added;
}

/// Empty where it is none, or its entry is not what it was made to any more.
Result<std::optional<Entry>> ImportWriter::entryToChange(const ImportedEntry &entry)
{
    if (!m_skipsKnown || !entry.id || !entry.changedVersion)
        return std::optional<Entry>();
    auto found = m_tables->entries.find(*entry.id);
    if (!found || !*found)
        return found;
    const Entry &now = **found;
    const bool isAsThen = !now.deleted && now.server && now.server->version == *entry.changedVersion &&
                          now.server->fields == now.fields && now.fields != entry.fields;
    if (!isAsThen)
        return std::optional<Entry>();
    meet(entry.fields); // it takes the place of one that is here, then
    return found;
}

qint64 ImportWriter::meet(const EntryFields &fields) { return ++m_met[importedContentHash(fields)]; }

/// Returns the id under which \p entry is added: a null id if it needs a new one, or nothing if it is
/// skipped.
Result<std::optional<ClientEntryId>> ImportWriter::idToAdd(const ImportedEntry &entry)
{
    const std::optional<ClientEntryId> skipped;
    const auto found =
        entry.id ? m_tables->entries.find(*entry.id) : Result<std::optional<Entry>>(std::nullopt);
    if (!found)
        return found.error();
    const bool isInUse = *found && (!(*found)->deleted || (*found)->sync.state == SyncState::Conflict);
    const ClientEntryId id = entry.id && !isInUse ? *entry.id : ClientEntryId();
    if (!m_skipsKnown)
        return std::optional(id);
    const bool isPresent = isInUse && !entry.changedVersion;
    if (isPresent && ((*found)->deleted || (*found)->fields != entry.fields))
        return skipped;
    const auto known = isKnown(entry);
    if (!known)
        return known.error();
    const size_t hash = importedContentHash(entry.fields);
    if (*known) {
        if (!id.isNull())
            m_skippedIds.insert(hash, id);
        return skipped;
    }
    if (!isPresent)
        return std::optional(id);
    // This row matches a stored entry by id. If an earlier row with another id was skipped because its
    // content matched the same stored entry, add the earlier row now.
    return m_skippedIds.contains(hash) ? std::optional(m_skippedIds.take(hash)) : skipped;
}

/// Restores an entry that was deleted on this device. Returns false if no such deletion is recorded.
Result<bool> ImportWriter::restore(Transaction &transaction, const ClientEntryId &id,
                                   const EntryFields &fields)
{
    const auto found = m_tables->entries.find(id);
    if (!found)
        return found.error();
    std::optional<Entry> deleted = *found;
    if (!deleted) {
        const auto operations = m_tables->queue.ofEntry(id);
        if (!operations)
            return operations.error();
        const auto tombstone = tombstoneOf(*operations);
        if (!tombstone)
            return false;
        deleted = Entry{id, tombstone->fields, true, tombstone, {}};
        if (const auto inserted = m_tables->entries.insert(transaction, *deleted); !inserted)
            return inserted.error();
    }
    IntentWriter writer(*m_tables);
    const auto unfinished = writer.unfinished(id);
    if (!unfinished)
        return unfinished.error();
    Intent intent{fields, deleted->fields, serverVersion(*deleted)};
    intent.takesBack = true;
    const auto written = writer.write(transaction, *deleted, intent, *unfinished);
    return written ? Result<bool>(true) : Result<bool>(written.error());
}

/// Counts \p entry as read and returns true if it is a duplicate. The nth row with the same content is a
/// duplicate if the account has at least n entries with that content.
Result<bool> ImportWriter::isKnown(const ImportedEntry &entry)
{
    const EntryFields &fields = entry.fields;
    const Instant at = fields.recordedAt.instant;
    const qint64 met = meet(fields);
    // Many entries of one millisecond stand among those of the next ones. An entry that was edited counts as
    // what it was, too; but not as the change that was given up and shall come back.
    const auto givenUp = entry.changedVersion ? std::optional(HistoryReason::Discarded) : std::nullopt;
    const auto here = selectOnly(
        *m_tables->connection,
        QStringLiteral(
            "SELECT (SELECT count(*) FROM entries WHERE position BETWEEN @at * 32768 "
            "AND (@at + 32) * 32768 AND recorded_at = @at AND account_id = @account AND deleted = 0 "
            "AND value = @value AND category = @category AND note = @note) + "
            "(SELECT count(DISTINCT past.local_id) FROM entry_history past JOIN entries now "
            "ON now.account_id = past.account_id AND now.local_id = past.local_id "
            "WHERE past.account_id = @account AND past.recorded_at = @at AND past.value = @value "
            "AND past.category = @category AND past.note = @note AND now.deleted = 0 "
            "AND past.reason IS NOT @givenUp "
            "AND (now.recorded_at, now.value, now.category, now.note) <> (@at, @value, @category, @note))"),
        readNumber, at, m_tables->account.id, fields.value, fields.category, fields.note, givenUp);
    return here ? Result<bool>(*here >= met) : Result<bool>(here.error());
}

} // namespace daybook
