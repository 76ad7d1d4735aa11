#include "models/store/entrystore.h"

#include "models/entry/importedid.h"
#include "models/recurring/dueitems.h"
#include "models/store/importedcopies.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/trackersettings.h"
#include "sync/internal/textsearch.h"

#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Keeps recentLabels() fast enough for the GUI thread.
constexpr int maxRecentEntries = 2000;

/// Rows are usually stored in this order, and SQLite is fastest at appending to an index.
const EntryOrder oldestFirst{.direction = Qt::AscendingOrder};

std::optional<qint64> versionOf(const std::optional<ServerState> &server)
{
    return server ? std::optional(server->version) : std::nullopt;
}

Error settledPeriodError() { return {ErrorKind::Stale, u"the item has been added already"_s}; }

/// Returns \p tracker as an active tracker. If it was merged, it gets back the settings that it has ignored.
Result<Tracker> reactivated(const RecordReader &reader, Tracker tracker, QDate today)
{
    const bool wasMerged = tracker.isMerged();
    tracker.setState(TrackerState::Active, today);
    if (!wasMerged)
        return tracker;
    TRY_ASSIGN(
        const auto settings,
        reader.records(
            Query(trackerSettingCollection().name).where(u"tracker"_s, Query::Equal, tracker.id.toString())));
    for (const Record &setting : settings)
        addStoredSetting(tracker, setting);
    return tracker;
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

/// Returns the changes that record in the source of \p mapping that its target has taken over.
QList<RecordChange> mergedSourceChanges(const TrackerMapping &mapping)
{
    Tracker source = mapping.source;
    source.recurrences.clear();
    source.stored.rules.clear();
    // A later entry without a tracker has nothing to do with the target.
    if (source.id == defaultTracker().id) {
        source.setState(TrackerState::Deleted, {});
        return source.stored.record ? trackerChanges(source) : QList<RecordChange>();
    }
    source.setState(TrackerState::Merged, {});
    source.mergedInto = mapping.target.id;
    source.mergedFields = mapping.keys;
    source.mergedProperties = movableProperties(source);
    return trackerChanges(source) + copiedSettingChanges(source);
}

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
    TRY_ASSIGN(const QDate day, today());
    TRY_ASSIGN(const auto stored, trackerRecords(*this));
    QList<Tracker> deleted = TrackerList(stored).all();
    deleted.removeIf([](const Tracker &tracker) { return tracker.state != TrackerState::Deleted; });
    if (deleted.isEmpty())
        return undoDeletions(ids);
    const auto restoreTrackers = [&]() -> Result<void> {
        const QSet<RecordId> selected(ids.begin(), ids.end());
        QList<RecordChange> changes;
        for (Tracker &tracker : deleted) {
            TRY_ASSIGN(const auto own, entryIds({.trackerId = tracker.id}));
            if (!selected.intersects({own.begin(), own.end()}))
                continue;
            tracker.setState(TrackerState::Active, day);
            changes += trackerChanges(tracker);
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

Result<void> EntryStore::confirmEntries(const QList<RecordId> &ids)
{
    return editEntries({}, ids, [](EntryFields &fields) {
        fields.isConfirmed = true;
        return Result<void>();
    });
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
    TRY_ASSIGN(const auto stored, trackerRecords(*this));
    TRY_ASSIGN(const auto latest, latestEntries(*this));
    return TrackerList(stored, latest);
}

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
    TRY_ASSIGN(const QDate day, today());
    return apply(kind, trackerChanges(withStartTimes(tracker, day, handle().clock->now()), targetStart));
}

Result<void> EntryStore::archiveTracker(Tracker tracker)
{
    TRY_ASSIGN(const QDate day, today());
    tracker.setState(TrackerState::Archived, day);
    return apply(MutationKind::Edit, trackerChanges(tracker));
}

Result<void> EntryStore::restoreTracker(Tracker tracker)
{
    TRY_ASSIGN(const QDate day, today());
    tracker.setState(TrackerState::Active, day);
    return apply(MutationKind::Edit, trackerChanges(tracker));
}

// --- Actions on many entries -------------------------------------------------------------------------------
// Each edit tests the tracker of its entry, because another device can move the entry at any time.

Result<void> EntryStore::correctUnits(Tracker edited, const QList<UnitCorrection> &corrections,
                                      const std::optional<QList<RecordId>> &ids, QDate targetStart)
{
    for (const UnitCorrection &correction : corrections)
        TRY(correction.applyTo(edited));
    TRY(checkName(edited));
    TRY_ASSIGN(auto lastChanges, changesToSave(edited));
    TRY_ASSIGN(const QDate day, today());
    if (!lastChanges.isEmpty())
        lastChanges = trackerChanges(withStartTimes(edited, day, handle().clock->now()), targetStart);
    QList<RecordId> listed;
    if (ids) {
        listed = *ids;
    } else {
        TRY_ASSIGN(listed, entryIds({.trackerId = edited.id}, oldestFirst));
    }
    const auto correct = [&](EntryFields &entry) -> Result<void> {
        if (entry.trackerId != edited.id)
            return {};
        for (const UnitCorrection &correction : corrections)
            TRY(correction.applyTo(entry, *edited.field(correction.fieldKey)));
        return {};
    };
    // A field keeps its unit until its last entry is corrected, so that the same steps finish an interrupted
    // correction.
    return checkAndEditEntries({}, listed, correct, lastChanges);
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

Result<void> EntryStore::combineFields(const Tracker &tracker, const QString &fromKey, const QString &toKey)
{
    TRY_ASSIGN(const Tracker combined, withCombinedFields(tracker, fromKey, toKey));
    TRY_ASSIGN(const auto ids, entryIds({.trackerId = tracker.id}, oldestFirst));
    const auto combine = [&](EntryFields &entry) {
        return entry.trackerId == tracker.id ? combineValues(entry, fromKey, toKey) : Result<void>();
    };
    return checkAndEditEntries({}, ids, combine, trackerChanges(combined));
}

Result<void> EntryStore::mergeTracker(const TrackerMapping &mapping, const MergeAnswers &answers,
                                      const QList<RecordId> &duplicates)
{
    TRY(mapping.check());
    TrackerMapping complete = mapping.completed(*handle().random);
    if (const auto open = TrackerMerge::of(complete, answers).openQuestions; !open.isEmpty())
        return Error{
            ErrorKind::InvalidArgument,
            u"the trackers differ in \"%1\"; choose the setting to keep"_s.arg(open.first().subject)};
    TRY_ASSIGN(const QDate day, today());
    // Another device may have merged the trackers in the opposite direction.
    if (complete.target.isRemoved() || complete.source.isActive()) {
        TRY_ASSIGN(complete.target, reactivated(*this, complete.target, day));
    }
    if (!complete.source.isMerged()) // Its rules skip the time in which it was not active.
        complete.source.setState(TrackerState::Active, day);
    TrackerMerge merge = TrackerMerge::of(complete, answers);
    for (const auto &[kept, dropped] : merge.droppedRules.asKeyValueRange()) {
        TRY_ASSIGN(const auto settled, settledPeriods(*this, dropped));
        for (const QString &period : settled)
            std::ranges::find(merge.target.recurrences, kept, &Recurrence::id)
                ->skip(daysOf({dropped, period}));
    }
    TRY_ASSIGN(auto changes, changesToSave(merge.target));
    changes += mergedSourceChanges(complete);
    TRY_ASSIGN(const auto ids, entryIds({.trackerId = mapping.source.id}, oldestFirst));
    for (const RecordId &id : duplicates)
        changes.append({id, Fields(), std::nullopt, entryCollection().name});
    return editEntries(changes, ids, [&complete](EntryFields &entry) -> Result<void> {
        if (const auto moved = complete.apply(entry); moved && entry.trackerId == complete.source.id)
            entry = *moved;
        return {};
    });
}

Result<QList<RecordId>> EntryStore::findDuplicates(const TrackerMapping &mapping) const
{
    TRY_ASSIGN(const TrackerList all, trackers());
    TRY_ASSIGN(const auto sourceRows, entriesByRow(*this, mapping.source.id));
    TRY_ASSIGN(auto targetRows, entriesByRow(*this, mapping.target.id));
    const TrackerMapping complete = mapping.completed();
    TRY_ASSIGN(QList<RecordId> duplicates, recurringDuplicates(*this, complete));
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
                TRY(progress().check());
                TRY_ASSIGN(bool losesEdit, isEdited(copy));
                if (losesEdit) { // An earlier merge may only have moved the copy.
                    TRY_ASSIGN(const auto pair, readEntries(*this, {id, twin}));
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
    TRY_ASSIGN(const auto copies, findImportedCopies({this, first}, {this, second}, twinIds, progress()));
    return duplicates + copies.first.ids + copies.second.ids;
}

Result<bool> EntryStore::isEdited(const RecordId &id) const
{
    TRY_ASSIGN(const Record stored, record(id));
    TRY_ASSIGN(const auto earlier, revisions(id));
    return !earlier.isEmpty() || (stored.server && stored.server->version > 1);
}

Result<void> EntryStore::deleteTracker(const Tracker &tracker)
{
    TRY_ASSIGN(const auto ids, entryIds({.trackerId = tracker.id}, oldestFirst));
    TRY_ASSIGN(const QDate day, today());
    Tracker deleted = tracker;
    deleted.setState(TrackerState::Deleted, day);
    // A tracker without a record disappears with its entries.
    const auto changes = tracker.stored.record ? trackerChanges(deleted) : QList<RecordChange>();
    return applyInBatches(MutationKind::Delete, changes, ids, [&tracker](const Record &record) {
        const bool isOwn = EntryFields::from(record.fields).trackerId == tracker.id;
        return isOwn ? std::nullopt : std::optional(record.fields);
    });
}

Result<void> EntryStore::moveEntries(const QList<RecordId> &ids, const QList<TrackerMapping> &mappings)
{
    if (mappings.isEmpty())
        return {};
    Tracker target = mappings.first().target;
    QHash<RecordId, TrackerMapping> bySource;
    QList<RecordChange> changes;
    for (const TrackerMapping &answeredMapping : mappings) {
        TrackerMapping mapping = answeredMapping;
        TRY(mapping.check());
        for (TrackerField &field : target.fields) { // Each mapping can have an answer about the target.
            if (const TrackerField *answered = mapping.target.field(field.key);
                answered && field.spendingSign == 0)
                field.spendingSign = answered->spendingSign;
        }
        mapping.target = target;
        target = bySource.insert(mapping.source.id, mapping.completed(*handle().random))->target;
        TRY_ASSIGN(const auto answers, changesToSave(mapping.source));
        changes += answers;
    }
    TRY_ASSIGN(const auto targetChanges, changesToSave(target));
    return checkAndEditEntries(targetChanges + changes, ids, [&bySource](EntryFields &entry) -> Result<void> {
        if (const auto mapping = bySource.constFind(entry.trackerId); mapping != bySource.cend()) {
            TRY_ASSIGN(entry, mapping->apply(entry));
        }
        return {};
    });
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
    UndoHistory history = takeUndoHistory();
    const Result<void> applied = apply(MutationKind::Edit, {automatic});
    takeUndoHistory();
    restoreUndoHistory(std::move(history));
    TRY(applied);
    return true;
}

Result<void> EntryStore::setLabel(const QList<RecordId> &ids, const QString &label)
{
    return editEntries({}, ids, [&label](EntryFields &fields) {
        fields.label = label;
        return Result<void>();
    });
}

Result<void> EntryStore::setMissingLabel(const QList<RecordId> &ids, const QString &label)
{
    return editEntries({}, ids, [&label](EntryFields &fields) {
        if (fields.label.isEmpty())
            fields.label = label;
        return Result<void>();
    });
}

Result<void> EntryStore::setPaymentKind(const QList<RecordId> &ids, Tracker tracker, PaymentKind kind)
{
    const TrackerField *spending = tracker.spendingField();
    if (!spending)
        return Error{ErrorKind::InvalidArgument, u"the tracker has no field for money"_s};
    if (spending->spendingSign == 0 && spending == tracker.fields.constData()) {
        TRY_ASSIGN(tracker.fields.first().spendingSign, usualSign(tracker, ids));
    }
    if (kind == PaymentKind::Income)
        tracker = withIncomeField(tracker);
    TRY_ASSIGN(const auto changes, changesToSave(tracker));
    return editEntries(changes, ids, [&](EntryFields &entry) {
        if (entry.trackerId == tracker.id)
            entry = withPaymentKind(tracker, entry, kind);
        return Result<void>();
    });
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

/// Makes \p changes, and then applies \p edit to the entries \p ids, as one undo step.
Result<void> EntryStore::editEntries(const QList<RecordChange> &changes, const QList<RecordId> &ids,
                                     const EntryEdit &edit, const QList<RecordChange> &lastChanges)
{
    const auto transform = [&edit](const Record &record) -> Result<std::optional<Fields>> {
        const EntryFields original = EntryFields::from(record.fields);
        EntryFields edited = original;
        if (record.collection.name == entryCollection().name)
            TRY(edit(edited));
        if (edited == original)
            return std::optional(record.fields);
        return std::optional(Fields(edited));
    };
    return applyInBatches(MutationKind::Edit, changes, ids, transform, lastChanges);
}

/// Works like editEntries(), but changes nothing if \p edit rejects the current state of an entry.
Result<void> EntryStore::checkAndEditEntries(const QList<RecordChange> &changes, const QList<RecordId> &ids,
                                             const EntryEdit &edit, const QList<RecordChange> &lastChanges)
{
    constexpr qsizetype pageSize = 500;
    for (qsizetype offset = 0; offset < ids.size(); offset += pageSize) {
        TRY(progress().check());
        TRY_ASSIGN(auto page, readEntries(*this, ids.mid(offset, pageSize)));
        for (Entry &entry : page)
            TRY(edit(entry.fields));
    }
    return editEntries(changes, ids, edit, lastChanges);
}

Result<QList<RecordId>> unlabeledPaymentsLike(const RecordReader &reader, const EntryFields &payment,
                                              const Progress &progress)
{
    const Query unlabeled =
        EntryFilter{.trackerId = payment.trackerId}.toQuery().where(u"label"_s, Query::Equal, QString());
    TRY_ASSIGN(auto rows, reader.cursor(unlabeled));
    const QString key = payeeKey(payment);
    QList<RecordId> ids;
    for (;;) {
        TRY(progress.check());
        TRY_ASSIGN(const bool hasRow, rows.next());
        if (!hasRow)
            return ids;
        TRY_ASSIGN(const Record record, rows.record());
        if (payeeKey(EntryFields::from(record.fields)) == key)
            ids += record.id;
    }
}

Result<QStringList> recentLabels(const RecordReader &reader, const RecordId &trackerId, int limit)
{
    const Query recent = EntryFilter{.trackerId = trackerId}.toQuery().limit(maxRecentEntries);
    TRY_ASSIGN(auto rows, reader.cursor(recent, {u"label"_s}));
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
    if (!tracker.spendingField() && std::ranges::none_of(tracker.fields, isMeter))
        return AdjacentEntries{earlier, {}, now};
    TRY_ASSIGN(const auto later, nearest(Qt::AscendingOrder));
    return AdjacentEntries{earlier, later, now};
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

Result<QList<Record>> trackerRecords(const RecordReader &reader)
{
    TRY_ASSIGN(const auto trackers, reader.records(trackerCollection().name));
    TRY_ASSIGN(const auto settings, reader.records(trackerSettingCollection().name));
    TRY_ASSIGN(const auto rules, reader.records(recurrenceCollection().name));
    return trackers + settings + rules;
}

Result<QList<EntryFields>> latestEntries(const RecordReader &reader)
{
    TRY_ASSIGN(const auto records,
               reader.lastOfEachGroup(entryCollection().name, u"tracker"_s, sortKeyField));
    QList<EntryFields> entries;
    for (const Record &record : records)
        entries += EntryFields::from(record.fields);
    return entries;
}

} // namespace daybook
