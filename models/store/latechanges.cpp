#include "models/store/latechanges.h"

#include "models/store/bulkeditor.h"
#include "models/store/importclaims.h"

#include <numeric>

namespace daybook {

namespace {

Result<bool> isRemovedByUndo(const EntryStore &store, const RecordId &id)
{
    TRY_ASSIGN(const auto revisions, store.revisions(id));
    return !revisions.isEmpty() && revisions.first().reason == RevisionReason::BulkInsertUndone;
}

/// Keeps the entries that another device has changed while this device has undone their import.
Result<qint64> keepChangedEntries(EntryStore &store)
{
    TRY_ASSIGN(const auto conflicts,
               store.records(EntryFilter{.sync = EntryFilter::Sync::Conflicts}.toQuery()));
    qint64 count = 0;
    for (const Record &record : conflicts) {
        TRY_ASSIGN(const bool isUndone, isRemovedByUndo(store, record.id));
        if (!record.deleted || !isUndone)
            continue;
        TRY(store.resolve(record, KeptVersion::Remote));
        ++count;
    }
    return count;
}

/// Shows the fields of the entries \p ids again, which the undo of their import can have hidden.
Result<void> showFieldsOf(EntryStore &store, const QList<RecordId> &ids)
{
    TRY_ASSIGN(const TrackerList trackers, store.trackers());
    TRY_ASSIGN(const QList<Entry> entries, readEntries(store, ids));
    for (const QList<Tracker> listed = trackers.listed(); const Tracker &original : listed) {
        Tracker tracker = original;
        for (TrackerField &field : tracker.fields) {
            const auto hasValue = [&](const Entry &entry) {
                return entry.fields.trackerId == tracker.id && entry.fields.values.contains(field.key);
            };
            if (field.isHidden && field.combinedInto.isEmpty() && std::ranges::any_of(entries, hasValue))
                field.isHidden = false;
        }
        if (tracker != original)
            TRY(store.saveTracker(tracker));
    }
    return {};
}

/// Restores the entries of an undone import that a file on another device contains too.
Result<qint64> restoreClaimedEntries(EntryStore &store)
{
    TRY_ASSIGN(const QList<RecordId> claimed, entriesClaimedElsewhere(store));
    if (claimed.isEmpty())
        return 0;
    TRY_ASSIGN(const auto deleted, store.deletedRecords(entryCollection().name, store.progress()));
    QSet<RecordId> removed;
    for (const DeletedRecord &record : deleted) {
        if (record.revision.reason == RevisionReason::BulkInsertUndone)
            removed += record.id;
    }
    QList<RecordId> undone;
    for (const RecordId &id : claimed) {
        if (removed.remove(id))
            undone += id;
    }
    if (undone.isEmpty())
        return 0;
    TRY(store.restoreEntries(undone));
    TRY(showFieldsOf(store, undone));
    return undone.size();
}

/// Stores the rules that TrackerList has taken from a merged tracker in \p tracker. Otherwise the next edit
/// of \p tracker would move them, and could conflict with another device's edit of a rule.
Result<qint64> storeLateRules(RecordStore &store, const Tracker &tracker)
{
    const QList<RecordChange> moves =
        recurrenceChanges(tracker.id, tracker.recurrences, tracker.stored.rules);
    if (!moves.isEmpty())
        TRY(store.apply(MutationKind::Edit, moves));
    return moves.size();
}

/// Moves the late values of \p field to the field that has replaced it. Shows \p field again if that is
/// impossible, such as for an entry with two different values.
Result<qint64> combineLateValues(EntryStore &store, const RecordId &trackerId, const TrackerField &field)
{
    TRY_ASSIGN(const auto counts, store.unitCounts(trackerId, field.key));
    const qint64 count = std::accumulate(counts.cbegin(), counts.cend(), qint64(0));
    TRY_ASSIGN(const TrackerList trackers, store.trackers());
    Tracker tracker = trackers.forId(trackerId);
    const bool hasLateRule = std::ranges::any_of(tracker.recurrences, [&field](const Recurrence &rule) {
        return rule.terms.last().entry.values.contains(field.key);
    });
    if ((count == 0 && !hasLateRule) || !tracker.field(field.key))
        return 0;
    const auto combined = BulkEditor(store).combineFields(tracker, field.key, field.combinedInto);
    if (!combined && combined.error().kind != ErrorKind::InvalidValue)
        return combined.error();
    if (!combined) {
        tracker.field(field.key)->isHidden = false;
        TRY(store.saveTracker(tracker));
    }
    return std::max<qint64>(count, 1);
}

} // namespace

Result<LateChanges> reconcileLateChanges(const DatabaseHandle &database, const Progress &progress)
{
    TRY_ASSIGN(const auto store, EntryStore::open(database));
    store->setProgress(progress);
    TRY_ASSIGN(const qint64 kept, keepChangedEntries(*store));
    TRY_ASSIGN(const qint64 restored, restoreClaimedEntries(*store));
    LateChanges changes{kept + restored};
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    for (const QList<Tracker> listed = trackers.listed(); const Tracker &tracker : listed) {
        TRY_ASSIGN(const qint64 ruleCount, storeLateRules(*store, tracker));
        changes.moved += ruleCount;
        for (const TrackerField &field : tracker.fields) {
            if (!field.isHidden || field.combinedInto.isEmpty())
                continue;
            TRY_ASSIGN(const qint64 count, combineLateValues(*store, tracker.id, field));
            changes.moved += count;
        }
    }
    return changes;
}

} // namespace daybook
