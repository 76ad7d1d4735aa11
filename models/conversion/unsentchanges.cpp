#include "models/conversion/unsentchanges.h"

#include "models/conversion/exportcopies.h"
#include "models/conversion/knowndefinitions.h"
#include "models/recurring/editing/recurrenceeditor.h"
#include "models/store/entryqueries.h"
#include "models/store/entrystore.h"

namespace daybook {

namespace {

/// Revises the records with unfinished operations. A second run changes nothing.
class UnsentEntries
{
public:
    explicit UnsentEntries(EntryStore &store) : m_store(store), m_entries(store) {}

    Result<void> revise()
    {
        TRY_ASSIGN(const auto operations, m_store.unfinishedOperations(-1));
        for (const Operation &operation : operations) {
            if (!m_firstOperations.contains(operation.recordId))
                m_firstOperations.insert(operation.recordId, operation);
        }
        TRY_ASSIGN(QList<Record> records, trackerRecords(m_store));
        std::ranges::for_each(records, [this](Record &record) { record.fields = afterNextSync(record); });
        m_trackers = TrackerList(records);
        m_definitions = KnownDefinitions(m_trackers);

        for (const Operation &operation : std::as_const(m_firstOperations)) {
            if (operation.collection.name != entryCollection().name)
                continue;
            TRY_ASSIGN(const Record record, m_store.record(operation.recordId));
            // An entry that cannot be revised stays as it is, and must not keep the account from syncing.
            const Result<void> result = revise(record, operation);
            if (!result && result.error().kind != ErrorKind::InvalidArgument)
                return result;
        }
        return {};
    }

private:
    static bool isOnServer(const Record &record) { return record.server && !record.server->deleted; }

    Fields afterNextSync(const Record &record) const
    {
        const auto operation = m_firstOperations.constFind(record.id);
        if (operation == m_firstOperations.cend() || !isOnServer(record))
            return record.fields;
        const Fields &server = record.server->fields;
        return operation->base ? record.collection.merge(*operation->base, record.fields, server) : server;
    }

    Result<void> revise(const Record &record, const Operation &operation)
    {
        if (operation.base && !isOnServer(record)) {
            if (const auto occurrence = m_definitions.occurrenceOf(record.id, *operation.base))
                return moveChange(record, operation, *occurrence);
        }
        if (record.deleted)
            return {};
        const Fields completed = m_definitions.completed(record.fields);
        if (operation.yieldsToServer && record.fields == operation.fields && !isOnServer(record) &&
            isWithdrawn(record, EntryFields::from(completed)))
            return m_store.discardChange(record.id);

        Fields revised = completed;
        // With another version, the server reports a conflict, and the changes are merged as usual.
        if (operation.base && isOnServer(record) &&
            (operation.baseVersion == record.server->version || completed != record.fields))
            revised = rebased(*operation.base, record.fields, record.server->fields);
        if (revised == record.fields)
            return {};
        return m_store.apply(MutationKind::Edit,
                             {{record.id, record.fields, revised, record.collection.name}});
    }

    /// Applies the change from \p base to \p local to \p server, which can have more values than both.
    Fields rebased(const Fields &base, const Fields &local, const Fields &server) const
    {
        const EntryFields before = EntryFields::from(m_definitions.completed(base));
        const EntryFields after = EntryFields::from(m_definitions.completed(local));
        const EntryFields current = EntryFields::from(server);
        EntryFields merged = EntryFields::from(entryCollection().merge(before, after, server));
        if (before.trackerId != current.trackerId || after.trackerId != current.trackerId)
            return merged;
        merged.values = current.values;
        QStringList keys = before.values.keys();
        keys.append(after.values.keys());
        for (const QString &key : std::as_const(keys)) {
            if (before.value(key) != after.value(key))
                merged.setValue(key, after.value(key));
        }
        return merged;
    }

    /// Applies the unsent change of \p record to the entry of \p occurrence, which has replaced it on the
    /// server with the same version.
    Result<void> moveChange(const Record &record, const Operation &operation, const Occurrence &occurrence)
    {
        TRY_ASSIGN(const auto found, m_store.recordsById(record.collection.name, {occurrence.entryId()}));
        if (found.isEmpty() || !isOnServer(found.first()) || !operation.baseVersion)
            return {};
        const Record &current = found.first();
        return m_store.transaction([&]() -> Result<void> {
            if (!record.deleted) {
                const Fields edited = rebased(*operation.base, record.fields, current.fields);
                TRY(m_store.replayEdit(current.id, edited, *operation.baseVersion));
            } else if (current.server->version == operation.baseVersion) {
                TRY(m_store.remove(current));
                TRY(RecurrenceEditor(m_entries).skipDueItems({{EntryFields::from(current.fields)}}));
            }
            return m_store.discardChange(record.id);
        });
    }

    /// Returns true if the rule that has created \p entry by itself would no longer do so. If its period
    /// is still scheduled, it becomes due.
    bool isWithdrawn(const Record &record, const EntryFields &entry) const
    {
        if (!entry.occurrence)
            return false;
        const QList<Recurrence> rules = m_trackers.forId(entry.trackerId).recurrences;
        const auto rule = std::ranges::find(rules, entry.occurrence->ruleId, &Recurrence::id);
        const QDate day = entry.recordedAt.date();
        if (record.server || rule == rules.end())
            return record.server.has_value(); // Another device has deleted the entry.
        return rule->next(day) != day || rule->isSkipped(day) ||
               rule->termOn(day).entry.values != entry.values;
    }

    RecordStore &m_store; ///< writes without the checks for typed entries
    EntryStore &m_entries;
    QHash<RecordId, Operation> m_firstOperations;
    TrackerList m_trackers;
    KnownDefinitions m_definitions;
};

} // namespace

Result<QList<RecordId>> reviseUnsentEntries(const DatabaseHandle &database)
{
    TRY_ASSIGN(const auto store, EntryStore::open(database));
    store->setUndoEnabled(false);
    QList<RecordId> changed;
    QObject::connect(store.get(), &RecordStore::recordsChanged, store.get(),
                     [&changed](const QList<RecordId> &ids) { changed += ids; });
    TRY(UnsentEntries(*store).revise());
    TRY(removeCopiesOfConvertedEntries(*store, {}));
    return changed;
}

} // namespace daybook
