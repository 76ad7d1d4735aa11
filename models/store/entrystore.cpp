#include "models/store/entrystore.h"

#include "models/recurring/ruleentries.h"
#include "models/store/entryqueries.h"
#include "models/subjects/subject.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/trackersettings.h"
#include "sync/internal/textsearch.h"

#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

std::optional<qint64> versionOf(const std::optional<ServerState> &server)
{
    return server ? std::optional(server->version) : std::nullopt;
}

Error settledPeriodError() { return {ErrorKind::Stale, u"the item has been added already"_s}; }

} // namespace

Result<std::unique_ptr<EntryStore>> EntryStore::open(const DatabaseHandle &database)
{
    std::unique_ptr<EntryStore> store(new EntryStore);
    TRY(store->initialize(database));
    return store;
}

RecordId EntryStore::newId() const { return RecordId::timeOrdered(*handle().random, handle().clock->now()); }

Result<QDate> EntryStore::today() const
{
    TRY_ASSIGN(const AccountSettings stored, settings());
    return Calendar(stored).dayAt(handle().clock->now());
}

/// Must run in a transaction if the entry settles a period.
Result<RecordId> EntryStore::insertEntry(const EntryFields &fields)
{
    if (!fields.occurrence)
        return create(entryCollection().name, fields);
    const Occurrence &occurrence = *fields.occurrence;
    TRY_ASSIGN(const qint64 settling,
               count(entriesOfRule(occurrence.ruleId).where(u"period"_s, Query::Equal, occurrence.period)));
    if (settling > 0)
        return settledPeriodError();
    TRY_ASSIGN(const auto results, insert(entryCollection().name, {{occurrence.entryId(), fields}},
                                          {.ifDeleted = InsertPolicy::IfDeleted::Restore,
                                           .ifOnServer = InsertPolicy::IfOnServer::Share}));
    if (results.first().outcome == InsertOutcome::Kept)
        return settledPeriodError();
    return occurrence.entryId();
}

Result<RecordId> EntryStore::addEntry(const CheckedEntry &entry, const std::optional<Tracker> &tracker)
{
    if (!tracker && !entry.fields().occurrence)
        return insertEntry(entry.fields());
    RecordId id;
    TRY(transaction([&]() -> Result<void> {
        if (tracker) {
            TRY_ASSIGN(const auto changes, changesToSave(*tracker));
            TRY(apply(MutationKind::Add, changes));
        }
        TRY_ASSIGN(id, insertEntry(entry.fields()));
        return {};
    }));
    return id;
}

Result<void> EntryStore::addEntries(const QList<CheckedEntry> &entries)
{
    return transaction([&]() -> Result<void> {
        for (const CheckedEntry &entry : entries)
            TRY(insertEntry(entry.fields()));
        return {};
    });
}

Result<void> EntryStore::editEntry(const Entry &original, const CheckedEntry &edited,
                                   const std::optional<Tracker> &tracker)
{
    return editWithTracker(tracker, [&] {
        return update({original.id, original.fields, versionOf(original.server), edited.fields()});
    });
}

Result<void> EntryStore::editWithTracker(const std::optional<Tracker> &tracker,
                                         const std::function<Result<void>()> &edit)
{
    if (!tracker)
        return edit();
    return transaction([&]() -> Result<void> {
        TRY_ASSIGN(const auto changes, changesToSave(*tracker));
        TRY(apply(MutationKind::Edit, changes));
        return edit();
    });
}

Result<void> EntryStore::restoreRevision(const Record &current, const Revision &revision)
{
    Fields earlier = revision.fields;
    if (current.collection.name == entryCollection().name) {
        // The entry is still the same payment, so it keeps its period and its row.
        for (const QString &name : {u"rule"_s, u"period"_s, u"importedRow"_s})
            earlier.set(name, current.fields.value(name));
    }
    return update({current.id, current.fields, versionOf(current.server), earlier});
}

Result<void> EntryStore::restoreEntries(const QList<RecordId> &ids)
{
    TRY_ASSIGN(const auto stored, trackerRecords(*this));
    QList<Tracker> deleted = TrackerList(stored).all();
    deleted.removeIf([](const Tracker &tracker) { return tracker.state != TrackerState::Deleted; });
    if (deleted.isEmpty())
        return undoDeletions(ids);
    const auto restoreTrackers = [&]() -> Result<void> {
        const QSet<RecordId> selected(ids.begin(), ids.end());
        TRY_ASSIGN(const TrackerList withEntries, trackers());
        QList<RecordChange> changes;
        for (const Tracker &tracker : std::as_const(deleted)) {
            TRY_ASSIGN(const auto own, entryIds({.trackerId = tracker.id}));
            if (!selected.intersects({own.begin(), own.end()}))
                continue;
            TRY_ASSIGN(const auto restoring,
                       stateChanges(withEntries.forId(tracker.id), TrackerState::Active));
            changes += restoring;
        }
        return apply(MutationKind::Add, changes);
    };
    // Join both writes into one undo step. A transaction would block other writers for too long.
    const UndoHistory earlier = takeUndoHistory();
    const Result<void> entryResult = undoDeletions(ids); // It restores as many entries as possible.
    QList<RecordChange> step = takeUndoHistory().next(UndoHistory::Direction::Undo);
    const Result<void> trackerResult = restoreTrackers();
    step += takeUndoHistory().next(UndoHistory::Direction::Undo);
    restoreUndoHistory(earlier);
    if (!step.isEmpty())
        recordUndo(MutationKind::Add, step);
    return trackerResult ? entryResult : trackerResult;
}

Result<void> EntryStore::uncheck(const Tracker &tracker, QList<Entry> entries)
{
    const TrackerField field = tracker.visibleFields().constFirst();
    entries.removeIf([&field](const Entry &entry) {
        return entry.fields.value(field.key).value_or(Quantity()).number <= Decimal();
    });
    const bool isMetByOneClick =
        tracker.targetPeriod == PeriodUnit::Day && field.minimum && field.minimum == tracker.defaultValue;
    if (field.type != FieldType::CheckMark && !isMetByOneClick)
        entries = entries.last(std::min<qsizetype>(entries.size(), 1));

    QList<RecordChange> changes;
    for (const Entry &entry : std::as_const(entries)) {
        EntryFields rest = entry.fields;
        rest.setValue(field.key, {});
        const bool isEmpty = rest.values.isEmpty() && rest.note.isEmpty();
        changes.append({entry.id, Fields(entry.fields), isEmpty ? std::nullopt : std::optional<Fields>(rest),
                        entryCollection().name});
    }
    return apply(MutationKind::Edit, changes);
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

Result<TrackerList> EntryStore::trackers() const { return readTrackerList(*this); }

/// Returns the changes for a tracker that a user has changed only by the way, if at all.
Result<QList<RecordChange>> EntryStore::changesToSave(const Tracker &tracker) const
{
    // A stored placeholder would conflict with the record that is still to arrive.
    const bool isPlaceholder = !tracker.stored.record && tracker.id != defaultTracker().id &&
                               tracker.name == Tracker::placeholder(tracker.id).name;
    if (isPlaceholder)
        return QList<RecordChange>();
    const auto changes = trackerChanges(tracker);
    if (!changes.isEmpty())
        TRY(checkTracker(tracker));
    return changes;
}

Result<void> EntryStore::checkName(const Tracker &tracker) const
{
    // Reading all trackers is unnecessary for most changes.
    const Tracker stored = storedDefinition(tracker);
    if (foldCase(stored.name) == foldCase(tracker.name))
        return {};
    TRY_ASSIGN(const auto all, trackers());
    if (std::ranges::any_of(all.named(tracker.name),
                            [&tracker](const Tracker &other) { return other.id != tracker.id; }))
        return Error{ErrorKind::InvalidArgument, u"another tracker has this name"_s, duplicateTrackerName};
    return {};
}

Result<void> EntryStore::saveTracker(const Tracker &tracker, QDate targetStart)
{
    TRY(checkName(tracker));
    TRY(checkTracker(tracker));
    const MutationKind kind = tracker.isInUse() ? MutationKind::Edit : MutationKind::Add;
    TRY_ASSIGN(const QList<RecordChange> changes, datedChanges(tracker, targetStart));
    return apply(kind, changes);
}

/// Returns the changes that save \p tracker, whose new settings start today.
Result<QList<RecordChange>> EntryStore::datedChanges(Tracker tracker, QDate targetStart) const
{
    TRY_ASSIGN(const QDate day, today());
    tracker = withStartTimes(tracker, day, handle().clock->now());
    subjectOf(tracker).dateSettings(tracker, day);
    return timedTrackerChanges(tracker, targetStart, handle().clock->now());
}

Result<QList<RecordChange>> EntryStore::stateChanges(Tracker tracker, TrackerState state) const
{
    TRY_ASSIGN(const QDate day, today());
    tracker.setState(state, day);
    if (state == TrackerState::Deleted) // Its entries are deleted with it.
        tracker.stored.latestEntryAt.reset();
    subjectOf(tracker).dateSettings(tracker, day);
    return trackerChanges(tracker);
}

Result<void> EntryStore::archiveTracker(const Tracker &tracker)
{
    TRY_ASSIGN(const auto changes, stateChanges(tracker, TrackerState::Archived));
    return apply(MutationKind::Edit, changes);
}

Result<void> EntryStore::restoreTracker(const Tracker &tracker)
{
    TRY_ASSIGN(const auto changes, stateChanges(tracker, TrackerState::Active));
    return apply(MutationKind::Edit, changes);
}

Result<QMap<QString, qint64>> EntryStore::unitCounts(const RecordId &trackerId, const QString &fieldKey) const
{
    TRY_ASSIGN(auto rows, cursor(EntryFilter{.trackerId = trackerId}.toQuery(), {u"values"_s}));
    for (QMap<QString, qint64> counts;;) {
        TRY(progress().check());
        TRY_ASSIGN(const bool hasRow, rows.next());
        if (!hasRow)
            return counts;
        if (const auto value = decodeQuantity(membersOf(rows.value(0)).value(fieldKey)))
            ++counts[canonicalUnit(value->unit)];
    }
}

bool EntryStore::lacksSystemSettings(const TrackerList &trackers, const AccountSettings &settings) const
{
    const auto hasRecord = [](const Tracker &tracker) { return tracker.stored.record.has_value(); };
    return !account().isLocalOnly() && !settings.automaticWeekStart &&
           std::ranges::any_of(trackers.listed(), hasRecord);
}

Result<bool> EntryStore::shareSystemSettings()
{
    const RecordChange automatic = AccountSettings::automaticChange();
    if (const auto setting = record(automatic.id); setting && setting->sync.state == SyncState::Conflict) {
        TRY(resolve(*setting, KeptVersion::Remote)); // No user has chosen either side.
        return true;
    }
    TRY_ASSIGN(const TrackerList all, trackers());
    TRY_ASSIGN(const AccountSettings stored, settings());
    if (!lacksSystemSettings(all, stored))
        return false;
    TRY(applyWithoutUndo({automatic}));
    return true;
}

Result<bool> EntryStore::storeImpliedSettings(const TrackerList &recent)
{
    const auto timesOf = [](const Tracker &tracker) {
        const Reminder reminder = tracker.reminder.value_or(Reminder());
        return std::pair(reminder.times, reminder.days);
    };
    const auto changesOf = [&](const TrackerList &list) -> Result<QList<RecordChange>> {
        QList<RecordChange> changes;
        for (const Tracker &before : list.listed()) {
            // A deleted tracker is also listed while the deletions of its entries are still arriving.
            if (!before.stored.record || before.isRemoved() ||
                !(traitsOf(before).hasPortions || traitsOf(before).hasCheckedDays))
                continue;
            Tracker tracker = before;
            TRY_ASSIGN(const QDate day, today());
            subjectOf(tracker).dateSettings(tracker, day);
            // The record of the tracker could conflict with the edit of a user, so it changes only if needed.
            const bool isOutdated =
                timesOf(tracker) != timesOf(before) || tracker.defaultValue != before.defaultValue;
            changes += isOutdated ? trackerChanges(tracker) : settingChanges(tracker, {});
        }
        return changes;
    };
    TRY_ASSIGN(QList<RecordChange> changes, changesOf(recent));
    if (!changes.isEmpty()) {
        TRY_ASSIGN(const TrackerList current, trackers());
        TRY_ASSIGN(changes, changesOf(current));
    }
    if (changes.isEmpty())
        return false;
    TRY(applyWithoutUndo(changes));
    return true;
}

Result<void> EntryStore::applyWithoutUndo(const QList<RecordChange> &changes)
{
    UndoHistory history = takeUndoHistory();
    const Result<void> applied = apply(MutationKind::Edit, changes);
    takeUndoHistory();
    restoreUndoHistory(std::move(history));
    return applied;
}

QString EntryStore::confirmation(const Tracker &tracker, const RecordId &id, const QLocale &locale) const
{
    if (!traitsOf(tracker).hasPortions) // Saving other entries needs no further read.
        return {};
    const auto added = entry(id);
    if (!added)
        return {};
    const auto adjacent = adjacentEntries(tracker, added->fields.recordedAt, id);
    return adjacent ? subjectOf(tracker).confirmation(tracker, added->fields, *adjacent, locale) : QString();
}

Result<int> EntryStore::usualSign(const Tracker &tracker, const QList<RecordId> &excludedIds) const
{
    constexpr int sampleSize = 200;
    TRY_ASSIGN(const auto recent, entries({.trackerId = tracker.id}, {}, sampleSize));
    int balance = 0;
    for (const Entry &entry : recent) {
        const Decimal number = entry.fields.values.value(tracker.fields.first().key).number;
        if (!excludedIds.contains(entry.id))
            balance += int(number > Decimal()) - int(number < Decimal());
    }
    return std::clamp(balance, -1, 1);
}

Result<AdjacentEntries> EntryStore::adjacentEntries(const Tracker &tracker, const EntryTime &time,
                                                    const RecordId &excludedId) const
{
    constexpr int pageSize = 64;
    const auto nearest = [&](Qt::SortOrder direction) -> Result<QList<Entry>> {
        const bool isEarlier = direction == Qt::DescendingOrder;
        EntryFilter filter{.trackerId = tracker.id};
        if (isEarlier)
            filter.to = time.date();
        else
            filter.from = time.date();
        for (int limit = pageSize;; limit *= 2) {
            TRY_ASSIGN(auto found, entries(filter, {.direction = direction}, limit));
            const bool isComplete = found.size() < limit;
            found.removeIf([&](const Entry &other) {
                return other.id == excludedId || (time < other.fields.recordedAt) == isEarlier;
            });
            if (isComplete || found.size() >= pageSize / 2)
                return found;
        }
    };
    TRY_ASSIGN(const auto earlier, nearest(Qt::DescendingOrder));
    const Instant now = handle().clock->now();
    const auto isMeter = [&tracker](const TrackerField &field) {
        return tracker.aggregationOf(field) == TrackerKind::Meter;
    };
    if (!tracker.spendingField() && !traitsOf(tracker).hasPortions &&
        std::ranges::none_of(tracker.fields, isMeter))
        return AdjacentEntries{earlier, {}, now};
    TRY_ASSIGN(const auto later, nearest(Qt::AscendingOrder));
    TRY_ASSIGN(const AccountSettings stored, settings());
    return AdjacentEntries{earlier, later, now, stored.dayStartHour};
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

} // namespace daybook
