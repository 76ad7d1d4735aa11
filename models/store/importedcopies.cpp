#include "models/store/importedcopies.h"

#include "models/entry/importedid.h"
#include "models/recurring/ruleentries.h"
#include "models/store/bulkeditor.h"
#include "models/tracker/entrycontent.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

struct ComparedEntry
{
    RecordId id;
    bool isImported = false; ///< see canBeCopy()
};

using EntriesByContent = QHash<QString, QList<ComparedEntry>>;

/// Returns the first and the last day with entries in \p source, or null dates.
Result<DateRange> daysOf(const TrackerInAccount &source)
{
    DateRange days;
    for (const Qt::SortOrder order : {Qt::AscendingOrder, Qt::DescendingOrder}) {
        const Query query = EntryFilter{.trackerId = source.tracker.id}.toQuery({.direction = order});
        TRY_ASSIGN(const QList<Record> records, source.reader->records(query.limit(1)));
        if (!records.isEmpty())
            (order == Qt::AscendingOrder ? days.from : days.to) =
                Entry::from(records.first()).fields.recordedAt.date();
    }
    return days;
}

/// Reads the entries on \p days. Each list of the result is sorted by id.
Result<EntriesByContent> readByContent(const TrackerInAccount &source, const DateRange &days,
                                       const EntryContent &content, const QSet<RecordId> &ignoredIds,
                                       const Progress &progress)
{
    const EntryFilter filter{.trackerId = source.tracker.id, .from = days.from, .to = days.to};
    TRY_ASSIGN(RecordCursor cursor, source.reader->cursor(filter.toQuery()));
    for (EntriesByContent entries;;) {
        TRY(progress.check());
        TRY_ASSIGN(const bool hasRecord, cursor.next());
        if (!hasRecord)
            return entries;
        TRY_ASSIGN(const Record record, cursor.record());
        if (record.deleted || ignoredIds.contains(record.id))
            continue;
        const Entry entry = Entry::from(record);
        QList<ComparedEntry> &equal = entries[content.keyOf(source.tracker, entry.fields)];
        equal.insert(
            std::ranges::upper_bound(std::as_const(equal), entry.id, std::less(), &ComparedEntry::id),
            {entry.id, canBeCopy(entry)});
    }
}

TrackerCopies copiesIn(const Tracker &tracker, QList<RecordId> ids, const Tracker &other)
{
    std::sort(ids.begin(), ids.end());
    const StoredTracker &stored = tracker.stored;
    return {tracker, ids, tracker.id == other.id || !stored.settings.isEmpty() || !stored.rules.isEmpty()};
}

Result<QSet<RecordId>> entryIdsOf(const TrackerInAccount &source)
{
    TRY_ASSIGN(const QList<RecordId> ids,
               source.reader->ids(EntryFilter{.trackerId = source.tracker.id}.toQuery()));
    return QSet<RecordId>(ids.begin(), ids.end());
}

/// Returns the ids of the entries of \p trackerId that have an imported row, by the id of that row.
Result<QMap<RecordId, RecordId>> entriesByRow(const RecordReader &reader, const RecordId &trackerId)
{
    const Query own = EntryFilter{.trackerId = trackerId}.toQuery();
    TRY_ASSIGN(const auto ids, reader.ids(own));
    TRY_ASSIGN(const auto paired, reader.records(own.where(u"importedRow"_s, Query::NotEqual, {})));
    QMap<RecordId, RecordId> entries;
    for (const RecordId &id : ids) {
        if (id.isDerived())
            entries.insert(id, id);
    }
    for (const Record &record : paired)
        entries.insert(EntryFields::from(record.fields).importedRow, record.id);
    return entries;
}

/// Returns true if the record \p id has changed since its creation, on any device.
Result<bool> isEdited(const EntryStore &store, const RecordId &id)
{
    TRY_ASSIGN(const Record stored, store.record(id));
    TRY_ASSIGN(const auto earlier, store.revisions(id));
    return !earlier.isEmpty() || (stored.server && stored.server->version > 1);
}

} // namespace

Result<std::pair<TrackerCopies, TrackerCopies>> findImportedCopies(const TrackerInAccount &first,
                                                                   const TrackerInAccount &second,
                                                                   const QSet<RecordId> &ignoredIds,
                                                                   const Progress &progress)
{
    TRY_ASSIGN(const DateRange firstDays, daysOf(first));
    TRY_ASSIGN(const DateRange secondDays, daysOf(second));
    const EntryContent content(first.tracker, second.tracker);
    TRY_ASSIGN(const EntriesByContent firstEntries,
               readByContent(first, secondDays, content, ignoredIds, progress));
    TRY_ASSIGN(const EntriesByContent secondEntries,
               readByContent(second, firstDays, content, ignoredIds, progress));

    QList<RecordId> inFirst;
    QList<RecordId> inSecond;
    QList<RecordId> importedTwice;
    qsizetype pairCount = 0;
    for (const auto &[key, own] : firstEntries.asKeyValueRange()) {
        const QList<ComparedEntry> other = secondEntries.value(key);
        for (qsizetype i = 0; i < std::min(own.size(), other.size()); ++i, ++pairCount) {
            if (own[i].isImported)
                (other[i].isImported ? importedTwice : inFirst) += own[i].id;
            else if (other[i].isImported)
                inSecond += other[i].id;
        }
    }
    // A few rows of unrelated files can be equal, such as the monthly fees of two bank accounts.
    if (!importedTwice.isEmpty()) {
        TRY_ASSIGN(const QSet<RecordId> firstIds, entryIdsOf(first));
        TRY_ASSIGN(const QSet<RecordId> secondIds, entryIdsOf(second));
        if (pairCount * 2 > std::min((firstIds - ignoredIds).size(), (secondIds - ignoredIds).size()))
            inFirst += importedTwice;
    }
    return std::pair(copiesIn(first.tracker, inFirst, second.tracker),
                     copiesIn(second.tracker, inSecond, first.tracker));
}

Result<std::pair<QList<TrackerCopies>, QList<TrackerCopies>>>
findImportedCopies(const EntryStore &first, const EntryStore &second, const Progress &progress)
{
    TRY_ASSIGN(const TrackerList firstTrackers, first.trackers());
    TRY_ASSIGN(const TrackerList secondTrackers, second.trackers());
    std::pair<QList<TrackerCopies>, QList<TrackerCopies>> all;
    QSet<RecordId> ignoredIds; // A copy must not be the original for a third tracker.
    for (const QList<Tracker> trackers = firstTrackers.listed(); const Tracker &own : trackers) {
        for (const QList<Tracker> others = secondTrackers.listed(); const Tracker &other : others) {
            if (other.id != own.id && other.name.compare(own.name, Qt::CaseInsensitive) != 0)
                continue;
            // Two entries with the same id are one entry.
            TRY_ASSIGN(const QSet<RecordId> ownIds, entryIdsOf({&first, own}));
            TRY_ASSIGN(const QSet<RecordId> otherIds, entryIdsOf({&second, other}));
            ignoredIds += ownIds & otherIds;
            TRY_ASSIGN(auto copies,
                       findImportedCopies({&first, own}, {&second, other}, ignoredIds, progress));
            // A tracker in use must not lose single entries to its namesake. A later merge finds them.
            if (other.id != own.id && copies.second.ids.size() * 2 <= otherIds.size())
                copies.second.ids.clear();
            all.first += copies.first;
            all.second += copies.second;
            for (const QList<RecordId> ids = copies.first.ids + copies.second.ids; const RecordId &id : ids)
                ignoredIds += id;
        }
    }
    return all;
}

Result<QList<RecordId>> findDuplicates(const EntryStore &store, const TrackerMapping &mapping)
{
    TRY_ASSIGN(const TrackerList all, store.trackers());
    TRY_ASSIGN(const auto sourceRows, entriesByRow(store, mapping.source.id));
    TRY_ASSIGN(auto targetRows, entriesByRow(store, mapping.target.id));
    const TrackerMapping complete = mapping.completed();
    TRY_ASSIGN(QList<RecordId> duplicates, recurringDuplicates(store, complete));
    QSet<RecordId> twinIds;
    for (const auto sources = all.originsOf(mapping.source.id); const RecordId &from : sources) {
        for (const auto targets = all.originsOf(mapping.target.id); const RecordId &to : targets) {
            const IdScope fromScope(from);
            const IdScope toScope(to);
            for (const auto &[row, id] : sourceRows.asKeyValueRange()) {
                const RecordId twinRow = toScope.apply(fromScope.apply(row));
                const RecordId twin = targetRows.take(twinRow);
                // A typed entry that is paired with its row is never the copy.
                const RecordId sourceCopy = id == row ? id : RecordId();
                const RecordId targetCopy = twin == twinRow ? twin : RecordId();
                const RecordId copy = std::max(sourceCopy, targetCopy);
                if (twin.isNull() || copy.isNull())
                    continue;
                twinIds << id << twin;
                TRY(store.progress().check());
                TRY_ASSIGN(bool losesEdit, isEdited(store, copy));
                if (losesEdit) { // An earlier merge may only have moved the copy.
                    TRY_ASSIGN(const auto pair, readEntries(store, {id, twin}));
                    const auto moved = complete.apply(pair.first().fields);
                    losesEdit = !moved || *moved != pair.last().fields;
                }
                if (!losesEdit)
                    duplicates += copy;
            }
        }
    }
    const auto [first, second] =
        std::ranges::minmax(mapping.source, mapping.target, std::less(), &Tracker::id);
    TRY_ASSIGN(const auto copies,
               findImportedCopies({&store, first}, {&store, second}, twinIds, store.progress()));
    return duplicates + copies.first.ids + copies.second.ids;
}

Result<qint64> removeImportedCopies(EntryStore &store, const QList<TrackerCopies> &copies)
{
    qint64 count = 0;
    for (const auto &[tracker, ids, isTrackerNeeded] : copies) {
        if (ids.isEmpty())
            continue;
        TRY_ASSIGN(QSet<RecordId> remainingIds, entryIdsOf({&store, tracker}));
        for (const RecordId &id : ids)
            remainingIds -= id;
        TRY(isTrackerNeeded || !remainingIds.isEmpty() ? store.remove(ids)
                                                       : BulkEditor(store).deleteTracker(tracker));
        count += ids.size();
    }
    return count;
}

} // namespace daybook
