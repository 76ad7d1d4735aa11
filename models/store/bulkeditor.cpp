#include "models/store/bulkeditor.h"

#include "models/recurring/ruleentries.h"
#include "models/subjects/journal/notelimit.h"
#include "models/subjects/money/splitpayment.h"
#include "models/subjects/subject.h"
#include "models/tracker/labelrename.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/trackersettings.h"
#include "sync/internal/textsearch.h"

using namespace Qt::StringLiterals;

namespace daybook {

// Each edit tests the tracker of its entry, because another device can move the entry at any time.

namespace {

/// Rows are usually stored in this order, and SQLite is fastest at appending to an index.
const EntryOrder oldestFirst{.direction = Qt::AscendingOrder};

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

Result<void> BulkEditor::correctUnits(Tracker edited, const QList<UnitCorrection> &corrections,
                                      std::optional<QList<RecordId>> ids, QDate targetStart)
{
    for (const UnitCorrection &correction : corrections)
        TRY(correction.applyTo(edited));
    TRY(m_store.checkName(edited));
    TRY_ASSIGN(auto lastChanges, m_store.changesToSave(edited));
    if (!lastChanges.isEmpty()) {
        TRY_ASSIGN(lastChanges, m_store.datedChanges(edited, targetStart));
    }
    if (!ids) {
        TRY_ASSIGN(ids, m_store.entryIds({.trackerId = edited.id}, oldestFirst));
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
    return checkAndEditEntries({}, *ids, correct, lastChanges);
}

Result<void> BulkEditor::combineFields(const Tracker &tracker, const QString &fromKey, const QString &toKey)
{
    TRY_ASSIGN(const Tracker combined, withCombinedFields(tracker, fromKey, toKey));
    TRY_ASSIGN(const auto ids, m_store.entryIds({.trackerId = tracker.id}, oldestFirst));
    const auto combine = [&](EntryFields &entry) {
        return entry.trackerId == tracker.id ? combineValues(entry, fromKey, toKey) : Result<void>();
    };
    return checkAndEditEntries({}, ids, combine, trackerChanges(combined));
}

Result<void> BulkEditor::mergeTracker(const TrackerMapping &mapping, const MergeAnswers &answers,
                                      const QList<RecordId> &duplicates)
{
    TRY(mapping.check());
    TrackerMapping complete = mapping.completed(*m_store.handle().random);
    if (const auto open = TrackerMerge::of(complete, answers).openQuestions; !open.isEmpty())
        return Error{
            ErrorKind::InvalidArgument,
            u"the trackers differ in \"%1\"; choose the setting to keep"_s.arg(open.first().subject)};
    TRY_ASSIGN(const QDate day, m_store.today());
    // Another device may have merged the trackers in the opposite direction.
    if (complete.target.isRemoved() || complete.source.isActive()) {
        TRY_ASSIGN(complete.target, reactivated(m_store, complete.target, day));
    }
    if (!complete.source.isMerged()) // Its rules skip the time in which it was not active.
        complete.source.setState(TrackerState::Active, day);
    TrackerMerge merge = TrackerMerge::of(complete, answers);
    for (const auto &[kept, dropped] : merge.droppedRules.asKeyValueRange()) {
        TRY_ASSIGN(const auto settled, settledPeriods(m_store, dropped));
        for (const QString &period : settled)
            std::ranges::find(merge.target.recurrences, kept, &Recurrence::id)
                ->skip(daysOf({dropped, period}));
    }
    TRY_ASSIGN(auto changes, m_store.changesToSave(merge.target));
    changes += mergedSourceChanges(complete);
    TRY_ASSIGN(const auto ids, m_store.entryIds({.trackerId = mapping.source.id}, oldestFirst));
    for (const RecordId &id : duplicates)
        changes.append({id, Fields(), std::nullopt, entryCollection().name});
    const auto move = [&complete](EntryFields &entry) -> Result<void> {
        const auto moved = complete.apply(entry);
        if (!moved || entry.trackerId != complete.source.id)
            return {};
        entry = *moved;
        return checkMovedNote(complete.target, entry);
    };
    // Checking first takes a second pass, and only the notes of a journal can be too long.
    return traitsOf(complete.source).isMainlyNote ? checkAndEditEntries(changes, ids, move)
                                                  : editEntries(changes, ids, move);
}

Result<qint64> BulkEditor::renameLabel(Tracker tracker, const LabelRename &rename)
{
    const auto isOld = [key = foldCase(rename.from)](const QString &label) { return foldCase(label) == key; };
    const bool isInSettings = std::ranges::any_of(settingLabels(tracker), isOld) ||
                              currentLabel(tracker, rename.from) != rename.from;
    TRY(rename.applyTo(tracker));
    // EntryFilter::label would miss the label of a split payment that has no remainder.
    const auto markIfLabeled = [isOld](Query::Values values) {
        const auto *label = std::get_if<QString>(&values[0]);
        const bool isLabeled =
            (label && isOld(*label)) || std::ranges::any_of(decodeParts(values[1]).keys(), isOld);
        return isLabeled ? u"yes"_s : QString();
    };
    const Query labeled = EntryFilter{.trackerId = tracker.id}
                              .toQuery(oldestFirst)
                              .search(u"yes"_s, {u"label"_s, u"parts"_s}, markIfLabeled);
    TRY_ASSIGN(const auto ids, m_store.ids(labeled, m_store.progress()));
    if (ids.isEmpty() && !isInSettings)
        return Error{ErrorKind::InvalidArgument, u"the tracker has no label \"%1\""_s.arg(rename.from),
                     unknownLabel};
    // The settings come first, so that unfinishedRename() finds the rest after an interruption.
    TRY_ASSIGN(const auto changes, m_store.changesToSave(tracker));
    TRY(editEntries(changes, ids, [&](EntryFields &entry) {
        return entry.trackerId == tracker.id ? rename.applyTo(entry) : Result<void>();
    }));
    return ids.size();
}

Result<void> BulkEditor::deleteTracker(const Tracker &tracker)
{
    TRY_ASSIGN(const auto ids, m_store.entryIds({.trackerId = tracker.id}, oldestFirst));
    QList<RecordChange> changes;
    if (tracker.stored.record) { // A tracker without a record disappears with its entries.
        TRY_ASSIGN(changes, m_store.stateChanges(tracker, TrackerState::Deleted));
    }
    return m_store.applyInBatches(MutationKind::Delete, changes, ids, [&tracker](const Record &record) {
        const bool isOwn = EntryFields::from(record.fields).trackerId == tracker.id;
        return isOwn ? std::nullopt : std::optional(record.fields);
    });
}

Result<void> BulkEditor::moveEntries(const QList<RecordId> &ids, const QList<TrackerMapping> &mappings)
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
        target = bySource.insert(mapping.source.id, mapping.completed(*m_store.handle().random))->target;
        TRY_ASSIGN(const auto answers, m_store.changesToSave(mapping.source));
        changes += answers;
    }
    TRY_ASSIGN(const auto targetChanges, m_store.changesToSave(target));
    return checkAndEditEntries(targetChanges + changes, ids, [&bySource](EntryFields &entry) -> Result<void> {
        if (const auto mapping = bySource.constFind(entry.trackerId); mapping != bySource.cend()) {
            TRY_ASSIGN(entry, mapping->apply(entry));
            TRY(checkMovedNote(mapping->target, entry));
        }
        return {};
    });
}

Result<void> BulkEditor::confirmEntries(const QList<RecordId> &ids)
{
    return editEntries({}, ids, [](EntryFields &fields) {
        fields.isConfirmed = true;
        return Result<void>();
    });
}

Result<void> BulkEditor::setLabel(const QList<RecordId> &ids, const QString &label)
{
    return editEntries({}, ids, [&label](EntryFields &fields) {
        fields.parts.clear();
        fields.label = label;
        return Result<void>();
    });
}

Result<void> BulkEditor::setMissingLabel(const QList<RecordId> &ids, const QString &label)
{
    return editEntries({}, ids, [&label](EntryFields &fields) {
        if (fields.label.isEmpty() && fields.parts.isEmpty())
            fields.label = label;
        return Result<void>();
    });
}

Result<void> BulkEditor::setPaymentKind(const QList<RecordId> &ids, Tracker tracker, PaymentKind kind)
{
    const TrackerField *spending = tracker.spendingField();
    if (!spending)
        return Error{ErrorKind::InvalidArgument, u"the tracker has no field for money"_s};
    if (spending->spendingSign == 0 && spending == tracker.fields.constData()) {
        TRY_ASSIGN(tracker.fields.first().spendingSign, m_store.usualSign(tracker, ids));
    }
    if (kind == PaymentKind::Income)
        tracker = withIncomeField(tracker);
    TRY_ASSIGN(const auto changes, m_store.changesToSave(tracker));
    return editEntries(changes, ids, [&](EntryFields &entry) {
        if (entry.trackerId == tracker.id)
            entry = withPaymentKind(tracker, entry, kind);
        return Result<void>();
    });
}

Result<Entry> BulkEditor::joinPayments(const QList<RecordId> &ids)
{
    TRY_ASSIGN(const QList<Entry> entries, readEntries(m_store, ids));
    TRY_ASSIGN(const TrackerList trackers, m_store.trackers());
    Tracker tracker = trackers.forId(entries.value(0).fields.trackerId);
    TRY_ASSIGN(const Entry kept, joinedPayment(tracker, entries));
    QList<RecordChange> changes;
    for (const Entry &entry : entries) {
        changes.append({entry.id, Fields(entry.fields),
                        entry.id == kept.id ? std::optional<Fields>(kept.fields) : std::nullopt,
                        entryCollection().name});
        if (const auto own = tracker.ownOccurrence(entry.fields); own && own != kept.fields.occurrence)
            std::ranges::find(tracker.recurrences, own->ruleId, &Recurrence::id)->skip(daysOf(*own));
    }
    TRY_ASSIGN(const auto ruleChanges, m_store.changesToSave(tracker));
    TRY(m_store.apply(MutationKind::Edit, ruleChanges + changes));
    return kept;
}

/// Makes \p changes, and then applies \p edit to the entries \p ids, as one undo step.
Result<void> BulkEditor::editEntries(const QList<RecordChange> &changes, const QList<RecordId> &ids,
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
    return m_store.applyInBatches(MutationKind::Edit, changes, ids, transform, lastChanges);
}

/// Works like editEntries(), but changes nothing if \p edit rejects the current state of an entry.
Result<void> BulkEditor::checkAndEditEntries(const QList<RecordChange> &changes, const QList<RecordId> &ids,
                                             const EntryEdit &edit, const QList<RecordChange> &lastChanges)
{
    constexpr qsizetype pageSize = 500;
    for (qsizetype offset = 0; offset < ids.size(); offset += pageSize) {
        TRY(m_store.progress().check());
        TRY_ASSIGN(auto page, readEntries(m_store, ids.mid(offset, pageSize)));
        for (Entry &entry : page)
            TRY(edit(entry.fields));
    }
    return editEntries(changes, ids, edit, lastChanges);
}

} // namespace daybook
