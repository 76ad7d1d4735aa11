#include "models/store/entrystore.h"

#include "models/entry/importedid.h"

#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Keeps recentLabels() fast enough for the GUI thread.
constexpr int maxRecentEntries = 2000;

/// Returns \p value, which is a value of \p field, with the same number in \p unit.
std::optional<Quantity> relabeled(std::optional<Quantity> value, const TrackerField &field,
                                  const QString &unit)
{
    if (value)
        value->unit = unitSymbol(unit) == unitSymbol(field.storageUnit()) ? QString() : unitSymbol(unit);
    return value;
}

/// Gives the numbers of \p field in \p entry the unit \p unit. The tracker changes from \p before to
/// \p after.
Result<void> relabel(EntryFields &entry, const Tracker &before, const Tracker &after,
                     const TrackerField &field, const QString &unit)
{
    for (const QString &key : {field.key, field.replacedMeterKey()})
        TRY(after.setValue(entry, key, relabeled(before.valueOf(entry, key), field, unit)));
    return {};
}

/// Returns true if \p entry belongs to \p tracker. Another device can move an entry during a long edit.
bool isInTracker(const EntryFields &entry, const Tracker &tracker)
{
    return entry.trackerKey == tracker.key || foldTrackerKey(entry.trackerKey) == foldTrackerKey(tracker.key);
}

/// Rows are usually stored in this order, and SQLite is fastest at appending to an index.
const EntryOrder oldestFirst{.direction = Qt::AscendingOrder};

Tracker mergedTracker(const TrackerMapping &mapping)
{
    Tracker source = mapping.source;
    source.isHidden = true;
    source.mergedInto = mapping.target.key;
    source.mergedFields = mapping.keys;
    return source;
}

/// Returns \p fields with the stored units that a record of version 1.0 lacks.
Fields withStoredUnits(const Fields &fields)
{
    auto tracker = Tracker::from(fields);
    if (!tracker)
        return fields;
    tracker->record = Record{trackerCollection(), tracker->id(), fields};
    return Fields(fields).set(u"storedUnits"_s, tracker->toFields().value(u"storedUnits"_s));
}

bool lacksStoredUnits(const Tracker &tracker)
{
    const QByteArray stored =
        tracker.record ? tracker.record->fields.get<JsonText>(u"storedUnits"_s).json : QByteArray();
    const auto isMissing = [&stored](const TrackerField &field) {
        return !field.storedUnit.isEmpty() && !field.key.contains(randomKeySeparator) &&
               !stored.contains(encodeFieldValue(field.key) + ':');
    };
    return tracker.record && std::ranges::any_of(tracker.fields, isMissing);
}

bool isInConflict(const Tracker &tracker)
{
    return tracker.record && tracker.record->sync.state == SyncState::Conflict;
}

/// Returns true if both sides of \p conflict have given a field its first unit, and the units differ. Keeping
/// either side would relabel the entries of the other.
bool haveChosenOtherUnits(const RecordConflict &conflict, const Tracker &local, const Tracker &remote)
{
    return !conflict.isRaisedByRepair && conflict.base &&
           std::ranges::any_of(local.fields, [&remote](const TrackerField &own) {
               const TrackerField *other = remote.field(own.key);
               const auto conversion =
                   conversionBetween(own.storedUnit, other ? other->storedUnit : QString());
               return !conversion || !conversion->isIdentity();
           });
}

} // namespace

Result<std::unique_ptr<EntryStore>> EntryStore::open(const DatabaseHandle &database)
{
    std::unique_ptr<EntryStore> store(new EntryStore);
    TRY(store->initialize(database));
    return store;
}

Result<RecordId> EntryStore::addEntry(const EntryFields &fields, const std::optional<Tracker> &tracker)
{
    if (!tracker)
        return create(entryCollection().name, fields);
    RecordId id;
    TRY(transaction([&]() -> Result<void> {
        TRY_ASSIGN(const auto changes, changesToSave(*tracker));
        TRY(apply(MutationKind::Add, changes));
        TRY_ASSIGN(id, create(entryCollection().name, fields));
        return {};
    }));
    return id;
}

Result<void> EntryStore::addEntries(const QList<EntryFields> &entries)
{
    return transaction([&]() -> Result<void> {
        for (const EntryFields &entry : entries)
            TRY(create(entryCollection().name, entry));
        return {};
    });
}

Result<void> EntryStore::editEntry(const RecordEdit &edit, const std::optional<Tracker> &tracker)
{
    if (!tracker)
        return update(edit);
    return transaction([&]() -> Result<void> {
        TRY_ASSIGN(const auto changes, changesToSave(*tracker));
        TRY(apply(MutationKind::Edit, changes));
        return update(edit);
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
    TRY_ASSIGN(const auto trackerKeys, trackerKeysInUse(*this));
    return TrackerList(stored, trackerKeys);
}

/// Returns no changes for a tracker that is as it was read, so that a category without a record stays so.
Result<QList<RecordChange>> EntryStore::changesToSave(const Tracker &tracker) const
{
    const bool isNew = !tracker.record && !tracker.latestEntryAt && !tracker.key.isEmpty();
    Tracker original = Tracker::forKey(tracker.key);
    original.latestEntryAt = tracker.latestEntryAt;
    if (!isNew && tracker.toFields() ==
                      (tracker.record ? withStoredUnits(tracker.record->fields) : original.toFields()))
        return QList<RecordChange>();
    TRY(tracker.checkEdit());
    return tracker.toChanges();
}

Result<void> EntryStore::saveTracker(const Tracker &tracker, QDate targetStart)
{
    // Reading all trackers is unnecessary for most changes.
    const QString storedName =
        tracker.record ? tracker.record->fields.get<QString>(u"name"_s) : Tracker::forKey(tracker.key).name;
    if (!tracker.isInUse() || foldTrackerKey(storedName) != foldTrackerKey(tracker.name)) {
        TRY_ASSIGN(const auto all, trackers());
        if (std::ranges::any_of(all.named(tracker.name),
                                [&tracker](const Tracker &other) { return other.id() != tracker.id(); }))
            return Error{ErrorKind::InvalidArgument, u"another tracker has this name"_s,
                         duplicateTrackerName};
    }
    TRY(tracker.checkEdit());
    Tracker listed = tracker;
    listed.isHidden = tracker.isHidden && tracker.mergedInto; // Only the user's answer ends a merge.
    return apply(tracker.isInUse() ? MutationKind::Edit : MutationKind::Add, listed.toChanges(targetStart));
}

Result<void> EntryStore::saveTrackerSettings(const Tracker &original, const Tracker &edited)
{
    return apply(MutationKind::Edit, edited.settingChanges(&original));
}

Result<QString> EntryStore::correctUnits(const Tracker &edited)
{
    TRY_ASSIGN(const auto all, trackers());
    const Tracker stored = all.forKey(edited.key);
    Tracker corrected = edited;
    QList<TrackerField> relabeledFields;
    bool isReplaced = false;
    for (TrackerField &field : corrected.fields) {
        const TrackerField *old = stored.field(field.key);
        if (!old || old->unit == field.unit || old->storedUnit.isEmpty())
            continue;
        if (field.unit.isEmpty() || !field.accepts(field.unit)) {
            field.storedUnit = field.unit;
            isReplaced = true;
        }
        const auto correct = [&](std::optional<Quantity> &value, const std::optional<Quantity> &before) {
            if (value == before || field.storedUnit == field.unit)
                value = relabeled(value, field, field.unit);
        };
        correct(field.minimum, old->minimum);
        correct(field.maximum, old->maximum);
        if (field.goal && (field.goal == old->goal || field.storedUnit == field.unit))
            field.goal->value = *relabeled(field.goal->value, field, field.unit);
        for (Tariff &tariff : field.tariffs)
            tariff.unit = field.unit;
        if (field.key == stored.fields.first().key)
            correct(corrected.defaultValue, stored.defaultValue);
        for (Target &target : field.targetHistory)
            target = {target.from, relabeled(target.minimum, field, field.unit),
                      relabeled(target.maximum, field, field.unit), target.period, target.days};
        relabeledFields += field;
    }
    for (TrackerField &field : corrected.fields) { // The user may have edited the current target too.
        const Target current{field.targetHistory.isEmpty() ? QDate() : field.targetHistory.takeLast().from,
                             field.minimum, field.maximum, corrected.targetPeriod, corrected.targetDays};
        field.targetHistory += current;
    }

    const Tracker target = isReplaced ? newTracker(corrected, *handle().random) : corrected;
    TRY(target.checkEdit());
    Tracker withHistory = target;
    withHistory.fields = corrected.fields;
    withHistory.recurrences = stored.recurrences;
    for (Recurrence &rule : withHistory.recurrences) {
        for (Recurrence::Term &term : rule.terms) {
            term.entry.trackerKey = target.key;
            for (const TrackerField &field : std::as_const(relabeledFields))
                TRY(relabel(term.entry, stored, target, field, field.unit));
        }
    }
    Tracker previous = isReplaced ? Tracker{.key = target.key} : stored;
    previous.recurrences = stored.recurrences;
    QList<RecordChange> changes{target.toChanges().constFirst()};
    changes += withHistory.settingChanges(&previous);
    if (isReplaced)
        changes += mergedTracker(TrackerMapping::identity(stored, target)).toChanges();
    TRY_ASSIGN(const auto ids, entryIds({.trackerKey = edited.key}, oldestFirst));
    const auto correct = [&](EntryFields &entry) -> Result<void> {
        if (!isInTracker(entry, stored))
            return {};
        entry.trackerKey = isReplaced ? target.key : entry.trackerKey;
        for (const TrackerField &field : std::as_const(relabeledFields))
            TRY(relabel(entry, stored, target, field, field.unit));
        return {};
    };
    // A tracker keeps its unit until its last entry is corrected, so that an interrupted correction can be
    // repeated. A new tracker must exist before its entries.
    TRY(isReplaced ? checkAndEditEntries(changes, ids, correct)
                   : checkAndEditEntries({}, ids, correct, changes));
    return target.key;
}

Result<void> EntryStore::correctUnit(const QList<RecordId> &ids, const Tracker &tracker,
                                     const QString &fieldKey, const QString &unit)
{
    const TrackerField *field = tracker.field(fieldKey);
    if (!field || field->storageUnit().isEmpty() || !field->accepts(unit))
        return Error{ErrorKind::InvalidValue, u"the field cannot convert %1"_s.arg(unit)};
    return checkAndEditEntries({}, ids, [&](EntryFields &entry) {
        return isInTracker(entry, tracker) ? relabel(entry, tracker, tracker, *field, unit) : Result<void>();
    });
}

Result<void> EntryStore::mergeTracker(const TrackerMapping &mapping, const QList<RecordId> &duplicates)
{
    TRY(mapping.check());
    TrackerMapping complete = mapping.completed(*handle().random);
    // Another device may have merged the trackers in the opposite direction.
    complete.target.isHidden = false;
    TRY_ASSIGN(auto changes, changesToSave(complete.target));
    if (!mapping.source.key.isEmpty() || mapping.source.record) {
        Tracker source = mergedTracker(complete);
        if (source.key.isEmpty()) // A later entry without a tracker has nothing to do with the target.
            source.mergedInto.reset();
        changes += source.toChanges();
    }
    TRY_ASSIGN(const auto ids, entryIds({.trackerKey = mapping.source.key}, oldestFirst));
    for (const RecordId &id : duplicates)
        changes.append({id, Fields(), std::nullopt, entryCollection().name});
    return editEntries(changes, ids, [&complete](EntryFields &entry) -> Result<void> {
        if (const auto moved = complete.apply(entry); moved && isInTracker(entry, complete.source))
            entry = *moved;
        return {};
    });
}

Result<QList<RecordId>> EntryStore::importedDuplicates(const TrackerMapping &mapping) const
{
    TRY_ASSIGN(const TrackerList all, trackers());
    TRY_ASSIGN(auto sourceIds, entryIds({.trackerKey = mapping.source.key}));
    TRY_ASSIGN(const auto targetIds, entryIds({.trackerKey = mapping.target.key}));
    sourceIds.removeIf([](const RecordId &id) { return !id.isDerived(); });
    QSet<RecordId> unpaired(targetIds.begin(), targetIds.end());
    const TrackerMapping complete = mapping.completed();
    QList<RecordId> duplicates;
    for (const QStringList sources = all.originsOf(mapping.source.key); const QString &from : sources) {
        for (const QStringList targets = all.originsOf(mapping.target.key); const QString &to : targets) {
            const IdScope fromScope(from);
            const IdScope toScope(to);
            for (const RecordId &id : std::as_const(sourceIds)) {
                const RecordId twin = toScope.apply(fromScope.apply(id));
                if (!unpaired.remove(twin))
                    continue;
                TRY(progress().check());
                const RecordId copy = std::max(id, twin);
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
    return duplicates;
}

Result<bool> EntryStore::isEdited(const RecordId &id) const
{
    TRY_ASSIGN(const Record stored, record(id));
    TRY_ASSIGN(const auto earlier, revisions(id));
    return !earlier.isEmpty() || (stored.server && stored.server->version > 1);
}

Result<void> EntryStore::deleteTracker(const Tracker &tracker)
{
    TRY_ASSIGN(const auto ids, entryIds({.trackerKey = tracker.key}, oldestFirst));
    Tracker hidden = tracker;
    hidden.isHidden = true;
    // A tracker without a record disappears with its entries.
    const auto changes = tracker.record ? hidden.toChanges() : QList<RecordChange>();
    return applyInBatches(MutationKind::Delete, changes, ids, [&tracker](const Record &record) {
        return isInTracker(EntryFields::from(record.fields), tracker) ? std::nullopt
                                                                      : std::optional(record.fields);
    });
}

Result<void> EntryStore::moveEntries(const QList<RecordId> &ids, const QList<TrackerMapping> &mappings)
{
    if (mappings.isEmpty())
        return {};
    Tracker target = mappings.first().target;
    QHash<QString, TrackerMapping> bySource;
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
        target =
            bySource.insert(foldTrackerKey(mapping.source.key), mapping.completed(*handle().random))->target;
        TRY_ASSIGN(const auto answers, changesToSave(mapping.source));
        changes += answers;
    }
    TRY_ASSIGN(const auto targetChanges, changesToSave(target));
    return checkAndEditEntries(targetChanges + changes, ids, [&bySource](EntryFields &entry) -> Result<void> {
        if (const auto mapping = bySource.constFind(foldTrackerKey(entry.trackerKey));
            mapping != bySource.cend()) {
            TRY_ASSIGN(entry, mapping->apply(entry));
        }
        return {};
    });
}

Result<void> EntryStore::separateTracker(const RecordId &id)
{
    return transaction([&]() -> Result<void> {
        TRY_ASSIGN(const Record conflicting, record(id));
        TRY_ASSIGN(const Tracker local, Tracker::from(conflicting.fields));
        const Tracker separate = newTracker(local, *handle().random);
        TRY_ASSIGN(const auto all, entries({.trackerKey = local.key}));
        QList<RecordChange> changes = separate.toChanges();
        for (const Entry &entry : all) {
            TRY(progress().check());
            TRY_ASSIGN(const bool isOwn, entry.server ? isCreatedHere(entry.id) : Result<bool>(true));
            if (isOwn)
                changes.append({entry.id, entry.fields, Fields(entry.fields).set(u"category"_s, separate.key),
                                entryCollection().name});
        }
        TRY(apply(MutationKind::Edit, changes));
        return resolve(conflicting, KeptVersion::Remote);
    });
}

bool EntryStore::needsMaintenance(const TrackerList &trackers, const AccountSettings &settings) const
{
    return !account().isLocalOnly() &&
           std::ranges::any_of(trackers.listed(), [&settings](const Tracker &tracker) {
               return (tracker.record && !settings.automaticWeekStart) || isInConflict(tracker) ||
                      lacksStoredUnits(tracker);
           });
}

/// Resolves a conflict between two independent creations of the record \p id if the user need not decide.
Result<bool> EntryStore::settleConflict(const RecordId &id)
{
    TRY_ASSIGN(const RecordDetails stored, details(id));
    const auto conflict = findConflict(stored);
    if (!conflict || !conflict->local || !conflict->remote)
        return false;
    const auto local = Tracker::from(*conflict->local);
    const auto remote = Tracker::from(*conflict->remote);
    if (!local || !remote)
        TRY(resolve(stored.record, KeptVersion::Remote));
    else if (withStoredUnits(*conflict->local) == withStoredUnits(*conflict->remote))
        TRY(resolveConflict({id, conflict->serverVersion, withStoredUnits(*conflict->local), {}}));
    else if (canSeparate(*conflict) ? local->contradicts(*remote)
                                    : haveChosenOtherUnits(*conflict, *local, *remote))
        TRY(separateTracker(id));
    else
        return false;
    return true;
}

Result<bool> EntryStore::maintainDefinitions()
{
    TRY_ASSIGN(const TrackerList all, trackers());
    TRY_ASSIGN(const AccountSettings stored, settings());
    const RecordChange automatic = AccountSettings::automaticChange();
    QList<RecordId> conflicts;
    if (const auto setting = record(automatic.id); setting && setting->sync.state == SyncState::Conflict)
        conflicts += automatic.id;
    QList<RecordChange> changes;
    for (const Tracker &tracker : needsMaintenance(all, stored) ? all.listed() : QList<Tracker>()) {
        if (isInConflict(tracker))
            conflicts += tracker.id();
        else if (tracker.record && lacksStoredUnits(tracker))
            changes.append({tracker.id(), tracker.record->fields, withStoredUnits(tracker.record->fields),
                            trackerCollection().name});
    }
    if (needsMaintenance(all, stored) && !stored.automaticWeekStart)
        changes += automatic;
    bool isChanged = !changes.isEmpty();
    if (isChanged) {
        UndoHistory history = takeUndoHistory();
        const Result<void> applied = apply(MutationKind::Edit, changes);
        takeUndoHistory();
        restoreUndoHistory(std::move(history));
        TRY(applied);
    }
    for (const RecordId &id : std::as_const(conflicts)) {
        TRY_ASSIGN(const bool isSettled, settleConflict(id));
        isChanged = isChanged || isSettled;
    }
    return isChanged;
}

Result<void> EntryStore::setLabel(const QList<RecordId> &ids, const QString &label)
{
    return editEntries({}, ids, [&label](EntryFields &fields) {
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
        TRY_ASSIGN(tracker.fields.first().spendingSign, usualSign(tracker.key, ids));
    }
    if (kind == PaymentKind::Income)
        tracker = withIncomeField(tracker);
    TRY_ASSIGN(const auto changes, changesToSave(tracker));
    return editEntries(changes, ids, [&](EntryFields &entry) {
        if (isInTracker(entry, tracker))
            entry = withPaymentKind(tracker, entry, kind);
        return Result<void>();
    });
}

Result<int> EntryStore::usualSign(const QString &trackerKey, const QList<RecordId> &excludedIds) const
{
    constexpr int sampleSize = 200;
    TRY_ASSIGN(const auto recent, entries({.trackerKey = trackerKey}, {}, sampleSize));
    int balance = 0;
    for (const Entry &entry : recent) {
        if (entry.fields.value && !excludedIds.contains(entry.id))
            balance += int(entry.fields.value > Decimal()) - int(entry.fields.value < Decimal());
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
        return std::optional(edited == original ? record.fields : Fields(edited));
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

/// Ignores other spellings of \p key, because it runs in the GUI thread and finding them reads all
/// categories.
Result<QStringList> recentLabels(const RecordReader &reader, const QString &key, int limit)
{
    const Query recent =
        EntryFilter().toQuery().where(u"category"_s, Query::Equal, key).limit(maxRecentEntries);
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
    const Instant now = handle().clock->now();
    if (std::ranges::none_of(tracker.fields, [&tracker](const TrackerField &field) {
            return tracker.aggregationOf(field) == TrackerKind::Meter;
        }))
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
    TRY_ASSIGN(const auto targets, reader.records(trackerSettingCollection().name));
    return trackers + targets;
}

Result<QMap<QString, Instant>> trackerKeysInUse(const RecordReader &reader)
{
    return reader.latestTimes(entryCollection().name, u"category"_s, EntryOrder::timeField);
}

} // namespace daybook
