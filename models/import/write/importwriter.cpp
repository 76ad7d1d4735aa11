#include "models/import/write/importwriter.h"

#include "models/entry/entryscan.h"
#include "models/store/entrystore.h"
#include "models/tracker/trackerrecord.h"

#include <DaybookSync/Collection>
#include <DaybookSync/FieldsJson>

#include <algorithm>
#include <utility>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns true if the local state of \p record is the server state with \p version.
bool hasServerVersion(const Record &record, qint64 version)
{
    return !record.deleted && record.server && record.server->version == version &&
           record.server->fields == record.fields;
}

/// Returns the fields of \p entry together with the fields of a newer version in \p stored.
Fields withStoredParts(const ImportedEntry &entry, const Fields &stored)
{
    return entryCollection().withUnknownFields(entry.fields, stored);
}

constexpr InsertPolicy derivedIdPolicy{.ifDeleted = InsertPolicy::IfDeleted::Restore,
                                       .ifOnServer = InsertPolicy::IfOnServer::Adopt};

} // namespace

Result<QList<IdState>> importedIdStates(const RecordStore &store, const QList<RecordId> &ids)
{
    TRY_ASSIGN(QList<IdState> states, store.idStates(ids));
    for (qsizetype i = 0; i < ids.size(); ++i) {
        if (states[i] != IdState::Deleted)
            continue;
        TRY_ASSIGN(const auto revisions, store.revisions(ids[i]));
        if (!revisions.isEmpty() && revisions.first().reason == RevisionReason::BulkInsertUndone)
            states[i] = IdState::Unused;
    }
    return states;
}

Result<std::unique_ptr<ImportWriter>> ImportWriter::open(const DatabaseHandle &database)
{
    TRY_ASSIGN(auto store, EntryStore::open(database));
    // An fsync after every batch would dominate the import time and delay other writers.
    TRY(store->setFlushesEachCommit(false));
    return std::unique_ptr<ImportWriter>(new ImportWriter(std::move(store)));
}

ImportWriter::ImportWriter(std::unique_ptr<EntryStore> store)
    : m_store(std::move(store)),
      m_comparedFields(entryCollection().fields)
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
    qint64 added = 0;
    TRY(m_store->transaction([&]() -> Result<void> {
        TRY_ASSIGN(added, process(entries, Mode::Write));
        return {};
    }));
    m_undoableChanges = takeChanges();
    return added;
}

Result<QList<RecordChange>> ImportWriter::saveDefinitions(const QList<RecordChange> &changes)
{
    TRY(m_store->transaction([&]() -> Result<void> {
        for (const RecordChange &change : changes) {
            if (change.before)
                TRY(m_store->apply(MutationKind::BulkInsert, {change}));
            else // The server may have the rule already.
                TRY(m_store->insert(change.collection, {{change.id, *change.after}}, derivedIdPolicy));
        }
        return {};
    }));
    return takeChanges();
}

Result<QList<RecordChange>> ImportWriter::write(const QList<CheckedRow> &rows)
{
    if (rows.isEmpty())
        return QList<RecordChange>();
    QList<RecordChange> updates;
    QList<NewRecord> additions;
    QList<NewRecord> sharedEntries;
    for (const CheckedRow &row : rows) {
        if (m_destinations.contains(row.trackerId()))
            updates += trackerChanges(m_destinations.take(row.trackerId()));
        if (const RecordChange &change = row.change(); change.before)
            updates += change;
        else if (row.isTransfer() || change.after->contains(u"rule"_s))
            sharedEntries.append({change.id, *change.after});
        else
            additions.append({change.id, *change.after});
    }
    TRY(m_store->transaction([&]() -> Result<void> {
        if (!updates.isEmpty())
            TRY(m_store->apply(MutationKind::BulkInsert, updates));
        TRY(m_store->insert(entryCollection().name, additions, derivedIdPolicy));
        // Adopting the entry of another device would lose the amount of a due item's row, or count a
        // transfer as a payment.
        if (!sharedEntries.isEmpty())
            TRY(m_store->insert(entryCollection().name, sharedEntries,
                                {.ifDeleted = InsertPolicy::IfDeleted::Restore,
                                 .ifOnServer = InsertPolicy::IfOnServer::Share}));
        return {};
    }));
    return takeChanges();
}

/// Returns the changes of the last transaction, in their order.
QList<RecordChange> ImportWriter::takeChanges()
{
    auto changes = m_store->takeUndoHistory().next(UndoHistory::Direction::Undo);
    std::ranges::reverse(changes);
    return changes;
}

Result<void> ImportWriter::flush() { return m_store->flush(); }

Result<qint64> ImportWriter::count(const QList<ImportedEntry> &entries)
{
    TRY(loadRevisions());
    return process(entries, Mode::DryRun);
}

/// Returns an empty value if the record \p id does not exist.
Result<std::optional<Record>> ImportWriter::findRecord(const RecordId &id) const
{
    const auto record = m_store->record(id);
    if (!record && record.error().kind != ErrorKind::NotFound)
        return record.error();
    return record ? std::optional(*record) : std::nullopt;
}

Result<qint64> ImportWriter::process(const QList<ImportedEntry> &entries, Mode mode)
{
    m_outcomes.clear();
    qint64 accepted = 0;
    for (const ImportedEntry &entry : entries) {
        TRY_ASSIGN(const Decision decision, entry.isIdDerived ? decideForDerivedId(entry) : decide(entry));
        m_outcomes += decision.outcome;
        if (decision.outcome != ImportOutcome::Added && decision.outcome != ImportOutcome::Changed)
            continue;
        ++accepted;
        if (mode == Mode::Write)
            TRY(write(entry, decision));
    }
    return accepted;
}

Result<ImportWriter::Decision> ImportWriter::decide(const ImportedEntry &entry)
{
    if (entry.skipIfDeleted && entry.id && !m_restoresDeleted) {
        TRY_ASSIGN(const QList<IdState> states, importedIdStates(*m_store, {*entry.id}));
        if (states.first() == IdState::Deleted)
            return Decision{ImportOutcome::Deleted};
    }
    TRY_ASSIGN(const auto existing, entryToEdit(entry));
    if (existing)
        return Decision{.outcome = ImportOutcome::Changed, .edited = existing};
    std::optional<Record> stored;
    if (entry.id) {
        TRY_ASSIGN(stored, findRecord(*entry.id));
    }
    TRY_ASSIGN(const auto id, idToAdd(entry, stored));
    if (id)
        return Decision{ImportOutcome::Added, *id};
    const bool differs = stored && !stored->deleted && !entry.baseVersion &&
                         comparedContent(stored->fields) != comparedContent(entry.fields);
    return Decision{differs ? ImportOutcome::Different : ImportOutcome::Existing};
}

Result<ImportWriter::Decision> ImportWriter::decideForDerivedId(const ImportedEntry &entry)
{
    TRY_ASSIGN(const QList<IdState> states, importedIdStates(*m_store, {*entry.id}));
    const IdState state = states.first();
    const RecordId id = state == IdState::Present ? RecordId() : *entry.id;
    const Decision addition{ImportOutcome::Added, id};
    if (!m_skipDuplicates)
        return addition;
    TRY_ASSIGN(const bool hasContent, isDuplicate(entry));
    if (hasContent || state == IdState::Present)
        return Decision{ImportOutcome::Existing};
    if (state == IdState::Deleted && !m_restoresDeleted)
        return Decision{ImportOutcome::Deleted};
    return addition;
}

Result<void> ImportWriter::write(const ImportedEntry &entry, const Decision &decision)
{
    if (decision.edited)
        return applyEdit(*decision.edited, entry);
    if (entry.isIdDerived) {
        TRY(m_store->insert(entryCollection().name, {{decision.id, entry.fields}}, derivedIdPolicy));
        return {};
    }
    Fields fields = entry.fields;
    if (decision.id.isNull()) { // A copy settles no period, and belongs to no row.
        for (const QString &name : {u"rule"_s, u"period"_s, u"importedRow"_s, u"confirmed"_s})
            fields.set(name, {});
    } else {
        // The newest revision of a deleted entry is its last state.
        TRY_ASSIGN(const auto revisions, m_store->revisions(decision.id));
        if (!revisions.isEmpty())
            fields = withStoredParts(entry, revisions.first().fields);
    }
    TRY(m_store->insert(entryCollection().name, {{decision.id, fields}},
                        {.ifDeleted = InsertPolicy::IfDeleted::RestoreOwn}));
    return {};
}

/// Returns the stored entry to which the exported edit \p entry applies. Returns an empty value if the row is
/// not an edit, the entry does not exist, or an earlier import has applied the edit.
Result<std::optional<Record>> ImportWriter::entryToEdit(const ImportedEntry &entry)
{
    if (!m_skipDuplicates || !entry.id || !entry.baseVersion)
        return std::optional<Record>();
    TRY_ASSIGN(auto stored, findRecord(*entry.id));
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

/// Applies the exported edit \p entry to \p stored.
Result<void> ImportWriter::applyEdit(const Record &stored, const ImportedEntry &entry)
{
    const Fields fields = withStoredParts(entry, stored.fields);
    if (stored.sync.state == SyncState::Conflict) // The edit becomes a revision.
        addRevision(stored.id, fields, stored.fields, RevisionReason::Merged);
    else
        addRevision(stored.id, stored.fields, fields, RevisionReason::Edited);
    return m_store->replayEdit(stored.id, fields, *entry.baseVersion);
}

qint64 ImportWriter::countOccurrence(const Fields &fields)
{
    return ++m_occurrences[qHash(contentKey(fields))];
}

/// Returns the id under which \p entry is added: a null id if it needs a new one, or nothing if it is
/// skipped. \p stored is the record with the id of \p entry.
Result<std::optional<RecordId>> ImportWriter::idToAdd(const ImportedEntry &entry,
                                                      const std::optional<Record> &stored)
{
    const std::optional<RecordId> skipped;
    const bool isInUse = stored && (!stored->deleted || stored->sync.state == SyncState::Conflict);
    const RecordId id = isInUse ? RecordId() : entry.id.value_or(RecordId());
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

/// Counts \p entry as read and returns true if it is a duplicate. The nth row with the same content is a
/// duplicate if the account has at least n entries with that content.
Result<bool> ImportWriter::isDuplicate(const ImportedEntry &entry)
{
    TRY_ASSIGN(const qint64 stored, countStoredEntries(entry.fields));
    // An edited entry also matches by its revisions, except for a discarded change that this row is meant to
    // apply again.
    const FormerOwners edited = m_revisions.value(contentKey(entry.fields));
    const QSet<RecordId> &formerOwners = entry.baseVersion ? edited.notDiscarded : edited.all;
    return stored + formerOwners.size() >= countOccurrence(entry.fields);
}

/// Returns the number of entries whose compared fields equal \p fields. Uses the index on the time.
Result<qint64> ImportWriter::countStoredEntries(const Fields &fields) const
{
    const Fields content = comparedContent(fields);
    const Fields time{{u"date"_s, fields.value(u"date"_s)}, {u"time"_s, fields.value(u"time"_s)}};
    Query query = Query(entryCollection().name)
                      .where(sortKeyField, Query::Equal, EntryFields::from(time).recordedAt.sortKey())
                      .orderBy(sortKeyField);
    // Only Fields has the exact form of JSON, and a condition on the rule could select a slower index.
    QStringList loadedNames;
    for (const Field &field : m_comparedFields) {
        if (field.type == Field::Json || field.name == u"rule")
            loadedNames += field.name;
        else if (!time.contains(field.name))
            query = query.where(field.name, Query::Equal, field.toVariant(content.value(field.name)));
    }
    TRY_ASSIGN(RecordCursor cursor, m_store->cursor(query, loadedNames));
    for (qint64 count = 0;;) {
        TRY_ASSIGN(const bool hasRecord, cursor.next());
        if (!hasRecord)
            return count;
        bool isEqual = true;
        for (int i = 0; i < loadedNames.size(); ++i)
            isEqual = isEqual && cursor.value(i) == content.value(loadedNames[i]);
        if (isEqual)
            ++count;
    }
}

/// Reads the revisions of all existing entries once, because the history has no index on their content.
Result<void> ImportWriter::loadRevisions()
{
    if (m_isHistoryLoaded || !m_skipDuplicates)
        return {};
    TRY(m_store->forEachRevision(
        entryCollection().name, [this](const Record &current, const Revision &revision) {
            addRevision(current.id, revision.fields, current.fields, revision.reason);
        }));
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
    return encodeFields(comparedContent(fields));
}

Fields ImportWriter::comparedContent(const Fields &fields) const
{
    Fields content;
    for (const Field &field : m_comparedFields) {
        const FieldValue value = fields.value(field.name);
        const auto *time = std::get_if<OffsetDateTime>(&value);
        if (time)
            content.set(field.name, OffsetDateTime{time->instant, {}});
        else
            content.set(field.name, value);
    }
    return content;
}

} // namespace daybook
