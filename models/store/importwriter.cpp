#include "models/store/importwriter.h"

#include "models/entry/entry.h"
#include "models/store/daybookschema.h"
#include "sync/protocol/fieldcodec.h"
#include "sync/queue/payload.h"
#include "sync/sql/connection.h"
#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"
#include "sync/store/mutations/mutationwriter.h"
#include "sync/store/mutations/undohistory.h"
#include "sync/store/mutations/undowriter.h"
#include "sync/store/storecontext.h"

#include <algorithm>
#include <utility>

namespace daybook {

namespace {

/// Returns true if the local state of \p record is the server state with \p version.
bool hasServerVersion(const Record &record, qint64 version)
{
    return !record.deleted && record.server && record.server->version == version &&
           record.server->fields == record.fields;
}

/// Returns the fields of \p entry together with the parts of \p stored that the file cannot express.
Fields withStoredParts(const ImportedEntry &entry, const Fields &stored)
{
    Fields fields = entryCollection().withUnknownFields(entry.fields, stored);
    const QString name = QStringLiteral("values");
    if (!entry.valueKeys || !stored.contains(name))
        return fields;
    EntryFields merged = EntryFields::from(stored);
    for (const QString &key : *entry.valueKeys)
        merged.values.remove(key);
    merged.values.insert(EntryFields::from(entry.fields).values);
    return fields.set(name, Fields(merged).value(name));
}

} // namespace

Result<std::unique_ptr<ImportWriter>> ImportWriter::open(const DatabaseHandle &database, bool skipDuplicates)
{
    TRY_ASSIGN(auto context, StoreContext::open(database));
    // An fsync after every batch would dominate the import time and delay other writers.
    TRY(execute(*context->connection, QStringLiteral("PRAGMA synchronous = NORMAL")));
    return std::unique_ptr<ImportWriter>(new ImportWriter(std::move(context), skipDuplicates));
}

ImportWriter::ImportWriter(std::unique_ptr<StoreContext> context, bool skipDuplicates)
    : m_context(std::move(context)),
      m_skipDuplicates(skipDuplicates),
      m_comparedFields(entryCollection().fields),
      m_rowIndex(*m_context)
{
}

ImportWriter::~ImportWriter() = default;

void ImportWriter::ignoreField(const QString &name)
{
    m_comparedFields.removeIf([&name](const Field &field) { return field.name == name; });
}

Result<qint64> ImportWriter::add(const QList<ImportedEntry> &entries)
{
    TRY(loadRevisions());
    m_batchChanges.clear();
    TRY_ASSIGN(const qint64 added, runInTransaction(*m_context->connection, [&](Transaction &transaction) {
                   return process(&transaction, entries);
               }));
    // The undo step is named after its first change, which should be an entry.
    for (const RecordChange &change : std::as_const(m_batchChanges)) {
        if (change.collection != entryCollection().name)
            m_undoableTrackerChanges += change;
        else if (m_undoableChanges.size() <= UndoHistory::maxChanges)
            m_undoableChanges += change;
    }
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
    TRY(loadRevisions());
    return process(nullptr, entries);
}

Result<qint64> ImportWriter::undo(const QList<ImportedEntry> &entries, bool isDryRun)
{
    return runInTransaction(*m_context->connection, [&](Transaction &transaction) -> Result<qint64> {
        QList<RecordChange> changes;
        for (const ImportedEntry &entry : entries) {
            TRY_ASSIGN(const auto stored, m_context->records.find(entry.source ? *entry.id : RecordId()));
            if (!stored || stored->deleted)
                continue;
            // Other options can give an unedited entry other fields.
            TRY_ASSIGN(const auto revisions, m_context->revisions.revisionsOf(stored->id, 1));
            if (stored->fields == entry.fields || (revisions.isEmpty() && serverVersion(*stored) <= 1))
                changes.append({stored->id, std::nullopt, stored->fields, entryCollection().name});
        }
        if (isDryRun)
            return changes.size();
        MutationWriter writer(*m_context);
        TRY_ASSIGN(const UndoResult undone,
                   UndoWriter(*m_context, writer).revert(transaction, MutationKind::Import, changes));
        return undone.changes.size();
    });
}

Result<qint64> ImportWriter::process(Transaction *transaction, const QList<ImportedEntry> &entries)
{
    m_outcomes.clear();
    TRY(m_rowIndex.lookUp(entries));
    qint64 accepted = 0;
    for (const ImportedEntry &entry : entries) {
        TRY_ASSIGN(const Decision decision, entry.source ? decideForDerivedId(entry) : decide(entry));
        m_outcomes += decision.outcome;
        if (decision.outcome != ImportOutcome::Added && decision.outcome != ImportOutcome::Changed)
            continue;
        ++accepted;
        if (transaction)
            TRY(write(*transaction, entry, decision));
    }
    return accepted;
}

Result<ImportWriter::Decision> ImportWriter::decide(const ImportedEntry &entry)
{
    TRY_ASSIGN(const auto existing, entryToEdit(entry));
    if (existing)
        return Decision{.outcome = ImportOutcome::Changed, .edited = existing};
    TRY_ASSIGN(const auto id, idToAdd(entry));
    return id ? Decision{ImportOutcome::Added, *id, !id->isNull()} : Decision{ImportOutcome::Existing};
}

Result<ImportWriter::Decision> ImportWriter::decideForDerivedId(const ImportedEntry &entry)
{
    using State = ImportedRowIndex::State;
    TRY_ASSIGN(const State state, m_rowIndex.stateOf(*entry.id));
    const Decision addition{ImportOutcome::Added, state == State::Present ? RecordId() : *entry.id,
                            state != State::Unknown && state != State::Present};
    if (!m_skipDuplicates)
        return addition;
    // Daybook's own format has all fields, so only equal content is a duplicate.
    TRY_ASSIGN(const bool hasContent, entry.source->isDaybookFormat ? isDuplicate(entry)
                                      : state == State::Unknown     ? m_rowIndex.takeSimilarEntry(entry)
                                                                    : Result<bool>(false));
    if (hasContent || state == State::Present)
        return Decision{ImportOutcome::Existing};
    return state == State::Deleted && !m_restoresDeleted ? Decision{ImportOutcome::Deleted} : addition;
}

Result<void> ImportWriter::write(Transaction &transaction, const ImportedEntry &entry,
                                 const Decision &decision)
{
    if (decision.edited) {
        TRY_ASSIGN(const auto change, applyEdit(transaction, *decision.edited, entry));
        if (change)
            m_batchChanges += *change;
        return {};
    }
    MutationWriter writer(*m_context);
    if (const auto tracker =
            m_trackerChanges.constFind(entry.fields.get<QString>(QStringLiteral("category")));
        tracker != m_trackerChanges.cend()) {
        TRY_ASSIGN(const auto change, writer.apply(transaction, *tracker));
        if (change)
            m_batchChanges += *change;
        m_trackerChanges.erase(tracker);
    }
    const RecordOrigin origin = decision.id.isNull() ? RecordOrigin::New
                                : entry.source       ? RecordOrigin::Derived
                                                     : RecordOrigin::Copied;
    const RecordId id = origin == RecordOrigin::New ? m_context->newRecordId() : decision.id;
    TRY_ASSIGN(const bool isRestored,
               decision.mayBeDeleted ? restore(transaction, id, entry) : Result<bool>(false));
    if (!isRestored)
        TRY(writer.add(transaction, entryCollection(), id, entry.fields, origin));
    // If the server already has an exported id, undoing the import would delete an entry that predates it.
    if (origin != RecordOrigin::Copied || isRestored || m_context->account.isLocalOnly())
        m_batchChanges.append({id, std::nullopt, entry.fields, entryCollection().name});
    return {};
}

/// Returns the stored entry to which the exported edit \p entry applies. Returns an empty value if the row is
/// not an edit, the entry does not exist, or an earlier import has applied the edit.
Result<std::optional<Record>> ImportWriter::entryToEdit(const ImportedEntry &entry)
{
    if (!m_skipDuplicates || !entry.id || !entry.baseVersion)
        return std::optional<Record>();
    TRY_ASSIGN(auto stored, m_context->records.find(*entry.id));
    if (!stored)
        return stored;
    const Record &current = *stored;
    const bool isApplied = current.fields == withStoredParts(entry, current.fields) ||
                           (!hasServerVersion(current, *entry.baseVersion) &&
                            m_revisions.value(contentKey(entry.fields)).notDiscarded.contains(current.id));
    if (isApplied || (current.deleted && current.sync.state != SyncState::Conflict))
        return std::optional<Record>();
    countOccurrence(entry.fields); // The edited entry must not also match a later row as a duplicate.
    return stored;
}

/// Applies the exported edit \p entry to \p stored. Returns the change if it can be undone.
Result<std::optional<RecordChange>> ImportWriter::applyEdit(Transaction &transaction, const Record &stored,
                                                            const ImportedEntry &entry)
{
    const Collection &collection = entryCollection();
    const Fields fields = withStoredParts(entry, stored.fields);
    if (stored.sync.state == SyncState::Conflict) { // A conflict has only one local side.
        TRY(m_context->revisions.append(transaction, {collection, stored.id, fields}, RevisionReason::Merged,
                                        m_context->clock.now()));
        addRevision(stored.id, fields, stored.fields, RevisionReason::Merged);
        return std::optional<RecordChange>();
    }
    addRevision(stored.id, stored.fields, fields, RevisionReason::Edited);
    if (stored.sync.state != SyncState::Synced || hasServerVersion(stored, *entry.baseVersion))
        return MutationWriter(*m_context)
            .edit(transaction, {stored.id, stored.fields, serverVersion(stored), fields});
    // The entry has changed on the server, and the export has no merge base. The server responds to a create
    // with a conflict, so the user sees both sides.
    TRY(m_context->updateLocalState(transaction, stored, fields, RevisionReason::Edited));
    Operation create = makeOperation(collection, OperationType::Create, stored.id, fields, std::nullopt,
                                     std::nullopt, m_context->random, m_context->clock.now());
    create.mayExistOnServer = true;
    TRY(m_context->queue.append(transaction, create));
    TRY(m_context->updateSyncStatus(transaction, stored.id, RevisionReason::Edited));
    return std::optional<RecordChange>();
}

qint64 ImportWriter::countOccurrence(const Fields &fields)
{
    return ++m_occurrences[qHash(contentKey(fields))];
}

/// Returns the id under which \p entry is added: a null id if it needs a new one, or nothing if it is
/// skipped.
Result<std::optional<RecordId>> ImportWriter::idToAdd(const ImportedEntry &entry)
{
    const std::optional<RecordId> skipped;
    TRY_ASSIGN(const auto stored,
               entry.id ? m_context->records.find(*entry.id) : Result<std::optional<Record>>(std::nullopt));
    const bool isInUse = stored && (!stored->deleted || stored->sync.state == SyncState::Conflict);
    const RecordId id = entry.id && !isInUse ? *entry.id : RecordId();
    if (!m_skipDuplicates)
        return std::optional(id);
    const bool isPresent = isInUse && !entry.baseVersion;
    if (isPresent && (stored->deleted ||
                      stored->fields != entryCollection().withUnknownFields(entry.fields, stored->fields)))
        return skipped;
    TRY_ASSIGN(const auto duplicate, isDuplicate(entry));
    const size_t hash = qHash(contentKey(entry.fields));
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

/// Restores a deleted entry. Returns false if no deletion is recorded. An exported entry is restored only if
/// this device has deleted it.
Result<bool> ImportWriter::restore(Transaction &transaction, const RecordId &id, const ImportedEntry &entry)
{
    TRY_ASSIGN(const auto stored, m_context->records.find(id));
    std::optional<Record> deleted = stored;
    if (!deleted) {
        TRY_ASSIGN(const auto operations, m_context->queue.operationsOf(id));
        const auto isOwnDeletion = [](const Operation &operation) {
            return operation.type == OperationType::Delete && operation.state == OperationState::Done;
        };
        const auto deletion = std::find_if(operations.rbegin(), operations.rend(), isOwnDeletion);
        if (deletion == operations.rend() && !entry.source)
            return false;
        TRY_ASSIGN(deleted, m_context->records.insertFromTombstone(
                                transaction, entryCollection(), id,
                                entry.source ? entry.fields : deletion->base.value_or(entry.fields)));
        if (!deleted)
            return false;
    }
    MutationWriter writer(*m_context);
    TRY_ASSIGN(const auto pending, writer.pendingOperations(id));
    Mutation mutation{entry.source ? entry.fields : withStoredParts(entry, deleted->fields), deleted->fields,
                      serverVersion(*deleted)};
    mutation.isUndo = true;
    TRY(writer.write(transaction, *deleted, mutation, pending));
    return true;
}

/// Counts \p entry as read and returns true if it is a duplicate. The nth row with the same content is a
/// duplicate if the account has at least n entries with that content.
Result<bool> ImportWriter::isDuplicate(const ImportedEntry &entry)
{
    TRY_ASSIGN(const qint64 stored, countStoredEntries(entry.fields));
    // An edited entry also matches by its revisions, except for a discarded change that this row is meant to
    // apply again.
    const FormerOwners edited = m_revisions.value(contentKey(entry.fields));
    return stored + (entry.baseVersion ? edited.notDiscarded : edited.all).size() >=
           countOccurrence(entry.fields);
}

/// Returns the number of entries whose compared fields equal \p fields. Uses the index on the time.
Result<qint64> ImportWriter::countStoredEntries(const Fields &fields) const
{
    const CollectionTable &table = m_context->records.table(entryCollection());
    const QVariantList values = table.fieldValues(fields);
    QString sql = QStringLiteral("SELECT count(*) FROM entries WHERE account_id = ? AND deleted = 0");
    QVariantList parameters = {toColumn(m_context->account.id)};
    for (const Field &field : m_comparedFields) {
        // The second column of a time is its UTC offset, which is not compared.
        const QString column = u'"' + CollectionTable::columnsOf(field).constFirst().name + u'"';
        sql += QStringLiteral(" AND %1 IS ?").arg(column);
        parameters += values.at(table.fieldColumns().indexOf(column));
    }
    return selectOne(*m_context->connection, sql, readNumber, parameters);
}

/// Reads the revisions of all existing entries once, because the history has no index on their content.
Result<void> ImportWriter::loadRevisions()
{
    if (m_isHistoryLoaded || !m_skipDuplicates)
        return {};
    const CollectionTable &table = m_context->records.table(entryCollection());
    Statement row(
        *m_context->connection,
        QStringLiteral(
            "SELECT %1, revision_reason, revision_fields FROM (SELECT local_id AS revision_id, reason AS "
            "revision_reason, fields AS revision_fields "
            "FROM record_history WHERE account_id = @account) "
            "CROSS JOIN entries ON account_id = @account AND local_id = revision_id WHERE deleted = 0")
            .arg(table.recordColumns()));
    row.bind(m_context->account.id);
    for (;;) {
        TRY_ASSIGN(const bool hasRow, row.next());
        if (!hasRow)
            break;
        TRY_ASSIGN(const Record current, table.readRecord(row));
        const int column = table.recordColumnCount();
        TRY_ASSIGN(const Fields revision, decodeFields(entryCollection(), row.text(column + 1).toUtf8()));
        m_rowIndex.addRevision(current.id, revision);
        addRevision(current.id, revision, current.fields, static_cast<RevisionReason>(row.number(column)));
    }
    m_isHistoryLoaded = true;
    return {};
}

void ImportWriter::addRevision(const RecordId &id, const Fields &revision, const Fields &current,
                               RevisionReason reason)
{
    const QByteArray key = contentKey(revision);
    if (key == contentKey(current))
        return;
    m_revisions[key].all += id;
    if (reason != RevisionReason::Discarded)
        m_revisions[key].notDiscarded += id;
}

QByteArray ImportWriter::contentKey(const Fields &fields) const
{
    Fields content;
    for (const Field &field : m_comparedFields) {
        const FieldValue value = fields.value(field.name);
        const auto *time = std::get_if<OffsetDateTime>(&value);
        content.set(field.name, time ? OffsetDateTime{time->instant, {}} : value);
    }
    return encodeFields(content);
}

} // namespace daybook
