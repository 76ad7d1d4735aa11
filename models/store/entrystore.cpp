#include "models/store/entrystore.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Keeps labels() fast enough for the GUI thread.
constexpr int maxRecentEntries = 2000;

/// Returns the change that hides \p tracker. A tracker without a record needs none, because it disappears
/// with its entries.
QList<RecordChange> changesToHide(Tracker tracker)
{
    tracker.isHidden = true;
    return tracker.record ? QList{tracker.toChange()} : QList<RecordChange>();
}

/// Returns the tracker of \p entries that has the most visible fields, preferring trackers with a record.
Tracker trackerWithMostFields(const TrackerList &trackers, const QList<Entry> &entries)
{
    QMap<QString, Tracker> sources;
    for (const Entry &entry : entries) {
        if (!sources.contains(entry.fields.trackerKey))
            sources.insert(entry.fields.trackerKey, trackers.forKey(entry.fields.trackerKey));
    }
    Tracker widest = Tracker::forKey({});
    for (const Tracker &source : std::as_const(sources)) {
        if (!widest.record || source.visibleFields().size() > widest.visibleFields().size())
            widest = source;
    }
    return widest;
}

} // namespace

Result<std::unique_ptr<EntryStore>> EntryStore::open(const DatabaseHandle &database)
{
    std::unique_ptr<EntryStore> store(new EntryStore);
    TRY(store->initialize(database));
    return store;
}

Result<RecordId> EntryStore::addEntry(const EntryFields &fields)
{
    return create(entryCollection().name, fields);
}

Result<Entry> EntryStore::entry(const RecordId &id) const
{
    TRY_ASSIGN(const auto stored, record(id));
    if (stored.collection.name != entryCollection().name)
        return Error{ErrorKind::NotFound, u"the record is not an entry"_s};
    return Entry::from(stored);
}

Result<QList<RecordId>> EntryStore::entryIds(const EntryFilter &filter, const EntryOrder &order,
                                             int limit) const
{
    return ids(filter.toQuery(order).limit(limit));
}

Result<QList<Entry>> EntryStore::entries(const EntryFilter &filter, const EntryOrder &order, int limit) const
{
    TRY_ASSIGN(const auto listed, entryIds(filter, order, limit));
    return readEntries(*this, listed);
}

Result<TrackerList> EntryStore::trackers() const
{
    TRY_ASSIGN(const auto stored, records(trackerCollection().name));
    TRY_ASSIGN(const auto trackerKeys, trackerKeysInUse(*this));
    return TrackerList(stored, trackerKeys);
}

Result<void> EntryStore::saveTracker(const Tracker &tracker)
{
    // Reading all trackers is unnecessary for most changes.
    const bool isNameUnchanged = tracker.record && !tracker.record->fields.get<bool>(u"hidden"_s) &&
                                 tracker.record->fields.get<QString>(u"name"_s) == tracker.name;
    if (!isNameUnchanged) {
        TRY_ASSIGN(const auto all, trackers());
        if (const auto other = all.findByName(tracker.name); other && other->id() != tracker.id())
            return Error{ErrorKind::InvalidArgument, u"another tracker has this name"_s,
                         duplicateTrackerName};
    }
    Tracker listed = tracker;
    listed.isHidden = false;
    return apply(tracker.isListed() && (tracker.record || tracker.latestEntryAt) ? MutationKind::Edit
                                                                                 : MutationKind::Add,
                 {listed.toChange()});
}

Result<void> EntryStore::mergeTracker(const Tracker &source, const Tracker &target)
{
    if (!source.canMergeInto(target))
        return Error{ErrorKind::InvalidArgument,
                     u"the trackers must be different, and have the same kind and units"_s,
                     incompatibleTrackers};
    TRY_ASSIGN(const auto ids, entryIds({.trackerKey = source.key}));
    TRY_ASSIGN(const auto edits, editsOf(ids, [&](EntryFields &fields) { target.adopt(fields, source); }));
    return applyInBatches(MutationKind::Edit, changesToHide(source) + edits);
}

Result<void> EntryStore::deleteTracker(const Tracker &tracker)
{
    TRY_ASSIGN(const auto ids, entryIds({.trackerKey = tracker.key}));
    QList<RecordChange> changes = changesToHide(tracker);
    for (const RecordId &id : ids)
        changes.append({id, Fields(), std::nullopt, entryCollection().name});
    return applyInBatches(MutationKind::Delete, changes);
}

Result<void> EntryStore::moveEntries(const QList<RecordId> &ids, const Tracker &target)
{
    TRY_ASSIGN(const auto all, trackers());
    Tracker destination = all.forKey(target.key);
    QList<RecordChange> changes;
    if (!destination.latestEntryAt && (!destination.record || destination.isHidden)) {
        TRY_ASSIGN(const auto moved, readEntries(*this, ids));
        const Tracker source = trackerWithMostFields(all, moved);
        // Without any record, the default definition applies to both trackers.
        if (!target.key.isEmpty() && (source.record || destination.record)) {
            destination = all.prepareNew({.name = target.name,
                                          .kind = source.kind,
                                          .fields = source.fields,
                                          .targetPeriod = source.targetPeriod,
                                          .defaultValue = source.defaultValue});
            changes += destination.toChange();
        }
    }
    TRY_ASSIGN(const auto edits, editsOf(ids, [&](EntryFields &fields) {
                   destination.adopt(fields, all.forKey(fields.trackerKey));
               }));
    return applyInBatches(MutationKind::Edit, changes + edits);
}

Result<void> EntryStore::setLabel(const QList<RecordId> &ids, const QString &label)
{
    TRY_ASSIGN(const auto edits, editsOf(ids, [&label](EntryFields &fields) { fields.label = label; }));
    return applyInBatches(MutationKind::Edit, edits);
}

/// Returns the changes that \p edit makes to the entries \p ids.
Result<QList<RecordChange>> EntryStore::editsOf(const QList<RecordId> &ids,
                                                const std::function<void(EntryFields &)> &edit) const
{
    TRY_ASSIGN(const auto stored, readEntries(*this, ids));
    QList<RecordChange> changes;
    for (const Entry &entry : stored) {
        EntryFields edited = entry.fields;
        edit(edited);
        if (edited != entry.fields)
            changes.append({entry.id, entry.fields, edited, entryCollection().name});
    }
    return changes;
}

/// Ignores other spellings of \p key, because it runs in the GUI thread and finding them reads all
/// categories.
Result<QStringList> EntryStore::labels(const QString &key, int limit) const
{
    const Query recent =
        EntryFilter().toQuery().where(u"category"_s, Query::Equal, key).limit(maxRecentEntries);
    TRY_ASSIGN(auto rows, cursor(recent, {u"label"_s}));
    QMap<QString, int> counts;
    for (;;) {
        TRY_ASSIGN(const bool hasRow, rows.next());
        if (!hasRow)
            break;
        if (const auto *label = std::get_if<QString>(&rows.value(0)))
            ++counts[*label];
    }
    QStringList used = counts.keys();
    std::stable_sort(used.begin(), used.end(), [&counts](const QString &a, const QString &b) {
        return counts.value(a) > counts.value(b);
    });
    return used.mid(0, limit);
}

Result<AdjacentEntries> EntryStore::adjacentEntries(const Tracker &tracker, const OffsetDateTime &time,
                                                    const RecordId &excludedId) const
{
    constexpr int pageSize = 64;
    const auto nearest = [&](Qt::SortOrder direction) -> Result<QList<Entry>> {
        const bool isEarlier = direction == Qt::DescendingOrder;
        // The filter compares dates, which depend on the UTC offset of each entry.
        EntryFilter filter{.trackerKey = tracker.key};
        (isEarlier ? filter.to : filter.from) = entryDay(time, 0).addDays(isEarlier ? 2 : -2);
        for (int limit = pageSize;; limit *= 2) {
            TRY_ASSIGN(auto found, entries(filter, {.direction = direction}, limit));
            const bool isComplete = found.size() < limit;
            found.removeIf([&](const Entry &other) {
                return other.id == excludedId ||
                       (other.fields.recordedAt.instant <= time.instant) != isEarlier;
            });
            if (isComplete || found.size() >= pageSize / 2)
                return found;
        }
    };
    TRY_ASSIGN(const auto earlier, nearest(Qt::DescendingOrder));
    if (tracker.kind != TrackerKind::Meter)
        return AdjacentEntries{earlier, {}};
    TRY_ASSIGN(const auto later, nearest(Qt::AscendingOrder));
    return AdjacentEntries{earlier, later};
}

Result<AccountSettings> EntryStore::settings() const
{
    TRY_ASSIGN(const auto stored, records(settingCollection().name));
    return AccountSettings::from(stored);
}

Result<void> EntryStore::saveSettings(const AccountSettings &settings)
{
    TRY_ASSIGN(const auto stored, records(settingCollection().name));
    return apply(MutationKind::Edit, settings.changesTo(stored));
}

Result<QMap<QString, Instant>> trackerKeysInUse(const RecordReader &reader)
{
    return reader.latestTimes(entryCollection().name, u"category"_s, EntryOrder::timeField);
}

} // namespace daybook
