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
                                                         bool skipDuplicates, Clock &clock, Random &random)
{
    TRY_ASSIGN(auto context, StoreContext::open(databasePath, account, clock, random));
    // An fsync after every batch would dominate the import time and delay other writers.
    TRY(execute(*context->connection, QStringLiteral("PRAGMA synchronous = NORMAL")));
    return std::unique_ptr<ImportWriter>(new ImportWriter(std::move(context), skipDuplicates));
}

ImportWriter::ImportWriter(std::unique_ptr<StoreContext> context, bool skipDuplicates)
    : m_context(std::move(context)),
      m_skipDuplicates(skipDuplicates)
{
}

ImportWriter::~ImportWriter() = default;

Result<qint64> ImportWriter::add(QList<ImportedEntry> entries)
{
    // FTS5 starts a new segment whenever a row id decreases, and many files list the newest entry first.
    std::stable_sort(entries.begin(), entries.end(), [](const ImportedEntry &a, const ImportedEntry &b) {
        return a.fields.recordedAt.instant < b.fields.recordedAt.instant;
    });
    MutationWriter writer(*m_context);
    QList<EntryChange> changes;
    TRY_ASSIGN(
        const auto added,
        runInTransaction(*m_context->connection, [&](Transaction &transaction) -> Result<qint64> {
            qint64 notUndoable = 0;
            for (const ImportedEntry &entry : std::as_const(entries)) {
                TRY_ASSIGN(const auto existing, entryToEdit(entry));
                if (existing) {
                    const EntryFields &before = existing->fields;
                    TRY(writer.edit(transaction, {existing->id, before, entry.baseVersion, entry.fields}));
                    changes.append({existing->id, before, entry.fields});
                    continue;
                }
                TRY_ASSIGN(const auto id, idToAdd(entry));
                if (!id)
                    continue;
                const bool isNewId = id->isNull();
                const ClientEntryId target = isNewId ? ClientEntryId::random(m_context->random) : *id;
                TRY_ASSIGN(const auto restored,
                           isNewId ? Result<bool>(false) : restore(transaction, target, entry.fields));
                if (!restored)
                    TRY(writer.add(transaction, target, entry.fields, !isNewId));
                // If the server already has this id, undoing the import would delete an entry that predates
                // it.
                if (isNewId || restored || m_context->account.isLocalOnly())
                    changes.append({target, std::nullopt, entry.fields});
                else
                    ++notUndoable;
            }
            return changes.size() + notUndoable;
        }));
    m_editCount += std::count_if(changes.begin(), changes.end(),
                                 [](const EntryChange &change) { return change.before.has_value(); });
    if (m_undoableChanges.size() <= UndoHistory::maxChanges)
        m_undoableChanges += changes;
    return added;
}

Result<void> ImportWriter::flush()
{
    // Any write with synchronous = FULL syncs the whole WAL, even if it stores an unchanged value.
    for (const QString &statement : {QStringLiteral("PRAGMA synchronous = FULL"),
                                     QStringLiteral("PRAGMA application_id = %1").arg(storeApplicationId),
                                     QStringLiteral("PRAGMA synchronous = NORMAL")})
        TRY(execute(*m_context->connection, statement));
    return {};
}

Result<qint64> ImportWriter::count(const QList<ImportedEntry> &entries)
{
    qint64 added = 0;
    for (const ImportedEntry &entry : entries) {
        TRY_ASSIGN(const auto existing, entryToEdit(entry));
        if (existing) {
            ++m_editCount;
            ++added;
            continue;
        }
        TRY_ASSIGN(const auto id, idToAdd(entry));
        added += id ? 1 : 0;
    }
    return added;
}

/// Returns the stored entry to which the exported edit \p entry applies. Returns an empty value if the row is
/// not an edit or the stored entry has changed since.
Result<std::optional<Entry>> ImportWriter::entryToEdit(const ImportedEntry &entry)
{
    if (!m_skipDuplicates || !entry.id || !entry.baseVersion)
        return std::optional<Entry>();
    TRY_ASSIGN(auto stored, m_context->entries.find(*entry.id));
    if (!stored)
        return stored;
    const Entry &current = *stored;
    const bool isUnchanged = !current.deleted && current.server &&
                             current.server->version == *entry.baseVersion &&
                             current.server->fields == current.fields && current.fields != entry.fields;
    if (!isUnchanged)
        return std::optional<Entry>();
    countOccurrence(entry.fields); // The edited entry must not also match a later row as a duplicate.
    return stored;
}

qint64 ImportWriter::countOccurrence(const EntryFields &fields)
{
    return ++m_occurrences[importedContentHash(fields)];
}

/// Returns the id under which \p entry is added: a null id if it needs a new one, or nothing if it is
/// skipped.
Result<std::optional<ClientEntryId>> ImportWriter::idToAdd(const ImportedEntry &entry)
{
    const std::optional<ClientEntryId> skipped;
    TRY_ASSIGN(const auto stored,
               entry.id ? m_context->entries.find(*entry.id) : Result<std::optional<Entry>>(std::nullopt));
    const bool isInUse = stored && (!stored->deleted || stored->sync.state == SyncState::Conflict);
    const ClientEntryId id = entry.id && !isInUse ? *entry.id : ClientEntryId();
    if (!m_skipDuplicates)
        return std::optional(id);
    const bool isPresent = isInUse && !entry.baseVersion;
    if (isPresent && (stored->deleted || stored->fields != entry.fields))
        return skipped;
    TRY_ASSIGN(const auto duplicate, isDuplicate(entry));
    const size_t hash = importedContentHash(entry.fields);
    if (duplicate) {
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
    TRY_ASSIGN(const auto stored, m_context->entries.find(id));
    std::optional<Entry> deleted = stored;
    if (!deleted) {
        TRY_ASSIGN(const auto operations, m_context->queue.operationsOf(id));
        const auto tombstone = tombstoneOf(operations);
        if (!tombstone)
            return false;
        deleted = Entry{id, tombstone->fields, true, tombstone, {}};
        TRY(m_context->entries.insert(transaction, *deleted));
    }
    MutationWriter writer(*m_context);
    TRY_ASSIGN(const auto pending, writer.pendingOperations(id));
    Mutation mutation{fields, deleted->fields, serverVersion(*deleted)};
    mutation.isUndo = true;
    TRY(writer.write(transaction, *deleted, mutation, pending));
    return true;
}

/// Counts \p entry as read and returns true if it is a duplicate. The nth row with the same content is a
/// duplicate if the account has at least n entries with that content.
Result<bool> ImportWriter::isDuplicate(const ImportedEntry &entry)
{
    const EntryFields &fields = entry.fields;
    const Instant at = fields.recordedAt.instant;
    const qint64 occurrence = countOccurrence(fields);
    // A millisecond has 32768 positions, and further entries overflow into later milliseconds, so the
    // position range is wider. An edited entry also matches by its revisions, except for a discarded change
    // that this row is meant to apply again.
    const auto excludedReason = entry.baseVersion ? std::optional(RevisionReason::Discarded) : std::nullopt;
    TRY_ASSIGN(
        const auto matches,
        selectOne(
            *m_context->connection,
            QStringLiteral(
                "SELECT (SELECT count(*) FROM entries WHERE position BETWEEN @at * 32768 "
                "AND (@at + 32) * 32768 AND recorded_at = @at AND account_id = @account AND deleted = 0 "
                "AND value = @value AND category = @category AND note = @note) + "
                "(SELECT count(DISTINCT r.local_id) FROM entry_history r JOIN entries e "
                "ON e.account_id = r.account_id AND e.local_id = r.local_id "
                "WHERE r.account_id = @account AND r.recorded_at = @at AND r.value = @value "
                "AND r.category = @category AND r.note = @note AND e.deleted = 0 "
                "AND r.reason IS NOT @excludedReason "
                "AND (e.recorded_at, e.value, e.category, e.note) <> (@at, @value, @category, @note))"),
            readNumber, at, m_context->account.id, fields.value, fields.category, fields.note,
            excludedReason));
    return matches >= occurrence;
}

} // namespace daybook
