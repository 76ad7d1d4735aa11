#include "models/import/match/rowmatcher.h"

#include "models/entry/entryscan.h"
#include "models/entry/importedid.h"
#include "models/import/identity/rowidentity.h"
#include "models/import/identity/version1ids.h"
#include "models/import/match/contentcomparison.h"
#include "models/import/match/rowids.h"
#include "models/store/entryqueries.h"
#include "models/store/entrystore.h"
#include "models/subjects/journal/notelimit.h"
#include "models/subjects/money/import/pairfinder.h"
#include "models/subjects/money/import/paymentreview.h"
#include "models/subjects/money/paymentmatcher.h"
#include "models/subjects/subject.h"
#include "models/tracker/valuetext.h"

#include <map>

using namespace Qt::StringLiterals;
using namespace std::chrono;

namespace daybook {

namespace {

constexpr qsizetype lookUpSize = 500;
/// The number of new entries of each series that the checks examine.
constexpr qsizetype maxCheckedEntries = 1000;
/// The number of entries with which findUnusualValue() compares a row.
constexpr qsizetype maxEarlierEntries = 10;

/// Returns \p stored with the values of \p row. Unless it is a typed entry that has been paired with a row,
/// it also gets the time and the texts that \p row has.
EntryFields updatedEntry(const Tracker &tracker, const EntryFields &stored, const EntryFields &row)
{
    EntryFields entry = stored;
    if (stored.importedRow.isNull()) {
        Fields fields = stored;
        for (const Fields given = row; const auto &[name, value] : given)
            fields.set(name, value);
        entry = EntryFields::from(fields);
        const bool keepsTime = !row.recordedAt.time() && row.recordedAt.date() == stored.recordedAt.date();
        entry.recordedAt = keepsTime ? stored.recordedAt : row.recordedAt;
    }
    if (!stored.parts.isEmpty())
        entry.label = stored.label;
    entry.values = stored.values;
    entry.values.insert(countedLike(tracker, row, stored).values);
    entry.replacedReadings = stored.replacedReadings;
    entry.replacedReadings.insert(row.replacedReadings);
    return entry;
}

/// Returns the current fields of the entry \p id, unless it is deleted, followed by its revisions.
Result<QList<Fields>> statesOf(const EntryStore &store, const RecordId &id)
{
    QList<Fields> states;
    if (const auto record = store.record(id); record && !record->deleted)
        states += record->fields;
    TRY_ASSIGN(const auto revisions, store.revisions(id));
    for (const Revision &revision : revisions)
        states += revision.fields;
    return states;
}

/// Returns some entries of all trackers that have the time of \p row, with any UTC offset.
Result<QList<Record>> entriesAt(const EntryStore &store, const EntryTime &row)
{
    constexpr int maxEntriesPerQuery = 100;
    const auto from = [](const EntryTime &start, Milliseconds length) {
        return Query(entryCollection().name)
            .where(sortKeyField, Query::GreaterOrEqual, start.sortKey())
            .where(sortKeyField, Query::Less, start.sortKey() + qint64(length.count()))
            .orderBy(sortKeyField)
            .limit(maxEntriesPerQuery);
    };
    const auto &time = row.time();
    if (!time)
        return store.records(from(row, 1ms));
    // A file may omit the seconds or the milliseconds.
    const Milliseconds length = time->instant == floor<minutes>(time->instant) ? 60s : 1s;
    // These offsets yield all dates that the instant can have.
    QList<Record> records;
    for (const minutes offset : {minutes(-12h), time->utcOffset, minutes(14h)}) {
        TRY_ASSIGN(const auto found, store.records(from(OffsetDateTime{time->instant, offset}, length)));
        records += found;
    }
    return records;
}

/// Returns up to \p count of \p rows at equal distances.
QList<qsizetype> spreadSample(const QList<qsizetype> &rows, qsizetype count)
{
    QList<qsizetype> sample;
    for (qsizetype i = 0; i < rows.size(); i += (rows.size() + count - 1) / count)
        sample += rows[i];
    return sample;
}

} // namespace

RowMatcher::RowMatcher(const EntryStore &store, const TrackerList &trackers, const ImportPlan &plan,
                       const ImportRequest &request, ImportReport &report)
    : m_store(store),
      m_trackers(trackers),
      m_plan(plan),
      m_request(request),
      m_report(report),
      m_destinations(plan.trackers())
{
    for (const ImportPlan::Part &part : plan.parts())
        m_partEnds += m_partEnds.value(m_partEnds.size() - 1) + part.reader->entries().size();
}

Result<void> RowMatcher::match(const Progress &progress)
{
    TRY(deriveIds(progress));
    for (const QList<qsizetype> overlapping = numberOccurrences(m_ids); const qsizetype i : overlapping)
        m_outcomes[i] = Outcome::Existing;
    TRY_ASSIGN(m_pairedIds, pairedEntryIds(m_store));
    TRY_ASSIGN(m_leftOut, leftOutRows(m_store));
    TRY(matchIds(progress));
    if (m_request.skipDuplicates)
        TRY(matchVersion3Ids(progress));
    if (m_request.skipDuplicates && !m_request.restoresDeleted)
        TRY(matchDeletedVersion1Rows(progress));
    TRY(applyCorrections(progress));
    rejectInvalidValues();
    TRY(leaveOutRows());
    QList<RecordId> trackerIds;
    for (const ImportSeries &series : std::as_const(m_report.series)) {
        if (!trackerIds.contains(series.tracker.id))
            trackerIds += series.tracker.id;
    }
    const QList<RecordId> comparedIds = m_request.skipDuplicates ? trackerIds : QList<RecordId>();
    for (const RecordId &id : comparedIds) {
        TRY(findRepeatedImports(id, progress));
        if (m_plan.tracker(id).stored.latestEntryAt)
            TRY(matchContents(id, progress));
        if (m_plan.tracker(id).stored.record)
            TRY(matchPairs(id));
    }

    std::map<const SeriesDestination *, QList<qsizetype>> newRows;
    QSet<const SeriesDestination *> known;
    for (qsizetype i = 0; i < entryCount(); ++i) {
        const SeriesDestination *destination = &rowAt(i).destination();
        if (m_outcomes[i] != Outcome::New)
            known += destination;
        else if (QList<qsizetype> &rows = newRows[destination]; rows.size() < maxCheckedEntries)
            rows += i;
    }
    for (const ImportPlan::Part &part : m_plan.parts()) {
        for (const SeriesDestination &destination : part.destinations) {
            const QList<qsizetype> &rows = newRows[&destination];
            if (rows.isEmpty())
                continue;
            TRY(checkFarValues(rows));
            if (!known.contains(&destination))
                TRY(checkOtherTrackers(rows));
            addPlausibilityNotices(rows);
            addNoticeForTimes(rows);
        }
    }
    if (m_similarCount > 0)
        m_report.ask(
            {ImportQuestion::Topic::SimilarRows,
             tr("%1 Rows that resemble an existing entry: %L2.").arg(m_similarExample).arg(m_similarCount),
             {{tr("Update Entries"), {.similarRows = SimilarRows::Update}},
              {tr("Keep Both"), {.similarRows = SimilarRows::KeepBoth}},
              {tr("Skip These Rows"), {.similarRows = SimilarRows::Skip}}}});
    for (const qint64 number : m_plan.options().rejectedPairs) {
        const Outcome outcome = m_outcomes.value(number - 1, Outcome::New);
        if (std::ranges::count(m_report.pairs, number, &ImportPair::number) == 0 &&
            outcome != Outcome::Existing && outcome != Outcome::LeftOut)
            return importFileError(
                tr("The file has no pair %1. Preview the import to see the pairs.").arg(number));
    }
    if (!m_report.pairs.isEmpty() && !m_plan.options().confirmsPairs.has_value())
        m_report.ask(
            {ImportQuestion::Topic::Pairs,
             tr("Rows that are probably recorded or due already: %L1. Each pair becomes one entry "
                "with the amount of its row.")
                 .arg(m_report.pairs.size()),
             {{tr("Confirm Pairs"), {.confirmsPairs = true}}, {tr("Keep Both"), {.confirmsPairs = false}}}});
    for (const RecordId &id : std::as_const(trackerIds)) {
        constexpr int maxLabels = 100;
        TRY_ASSIGN(const QStringList labels, recentLabels(m_store, id, maxLabels));
        m_report.labels += labels;
        TRY(examinePayments(id));
    }
    if (!m_uncounted.isEmpty())
        m_plan.excludeFromEffects(m_uncounted);
    count();
    return {};
}

Result<QList<CheckedRow>> RowMatcher::checkedRows(qsizetype first, qsizetype last) const
{
    QList<CheckedRow> rows;
    for (qsizetype i = first; i < last; ++i) {
        const Tracker &tracker = *m_destinations.constFind(rowAt(i).destination().trackerId);
        if (m_outcomes[i] == Outcome::Updated) {
            const auto updated = m_updated.constFind(i);
            TRY_ASSIGN(const CheckedEntry checked,
                       checkEntry(labeledDraftAt(i), tracker, {}, updated->entry));
            rows.emplaceBack(updated->id, checked, updated->stored);
        } else if (m_outcomes[i] == Outcome::New) {
            TRY_ASSIGN(const CheckedEntry checked, checkEntry(labeledDraftAt(i), tracker));
            rows.emplaceBack(m_ids[i], checked);
        }
        rows += m_sideEffects.values(i);
        // ImportHistory takes a deletion that follows a pair for a part of that pair.
        if (const auto withdrawn = m_withdrawn.constFind(i); withdrawn != m_withdrawn.cend())
            rows.prepend(CheckedRow(*withdrawn));
    }
    return rows;
}

RowMatcher::Row RowMatcher::rowAt(qsizetype index) const
{
    const qsizetype number = std::ranges::upper_bound(m_partEnds, index) - m_partEnds.begin();
    const ImportPlan::Part &part = m_plan.parts()[size_t(number)];
    return {&part, &part.reader->entries()[index - m_partEnds.value(number - 1)]};
}

EntryFields RowMatcher::draftAt(qsizetype index) const
{
    if (const auto changed = m_drafts.constFind(index); changed != m_drafts.cend())
        return *changed;
    const Row row = rowAt(index);
    return m_plan.draftOf(*row.part, *row.entry, row.content());
}

/// Returns draftAt() with the label that the user has chosen, or else its own, or else that of its payee.
EntryFields RowMatcher::labeledDraftAt(qsizetype index) const
{
    EntryFields draft = draftAt(index);
    const auto labels = m_labels.constFind(draft.trackerId);
    if (const auto chosen = m_plan.options().rows.value(index + 1).label)
        draft.label = *chosen;
    else if (labels != m_labels.cend() && draft.label.isEmpty())
        draft.label = labels->labelFor(draft);
    return draft;
}

QList<qsizetype> RowMatcher::newRowsOf(const RecordId &trackerId) const
{
    QList<qsizetype> rows;
    for (qsizetype i = 0; i < entryCount(); ++i) {
        if (m_outcomes[i] == Outcome::New && rowAt(i).destination().trackerId == trackerId)
            rows += i;
    }
    return rows;
}

QList<Entry> RowMatcher::entriesOf(const QList<qsizetype> &rows) const
{
    QList<Entry> entries;
    for (const qsizetype i : rows)
        entries.append({m_ids[i], draftAt(i)});
    return entries;
}

// --- Ids -------------------------------------------------------------------------------------------------

Result<void> RowMatcher::deriveIds(const Progress &progress)
{
    const qsizetype total = m_partEnds.value(m_partEnds.size() - 1);
    m_ids.reserve(total);
    m_outcomes.fill(Outcome::New, total);
    for (const ImportPlan::Part &part : m_plan.parts()) {
        QList<IdScope> scopes;
        for (const SeriesDestination &destination : part.destinations)
            scopes += destination.idScopes.value(0, IdScope(destination.trackerId));
        for (const RowEntry &entry : part.reader->entries()) {
            if (m_ids.size() % lookUpSize == 0)
                TRY(progress.report({.fraction = double(m_ids.size()) / double(total)}));
            const RowContent content = part.reader->contentOf(entry);
            // checkEntry() encodes the entry, so it runs only once, for the rows that are stored.
            const EntryFields draft = m_plan.draftOf(part, entry, content);
            for (const TrackerField &field : m_plan.tracker(draft.trackerId).fields) {
                for (const auto &value : {draft.value(field.key), draft.replacedReading(field.key)}) {
                    if (value && !checkValue(field, *value))
                        m_invalidKeys.insert(m_ids.size(), field.key);
                }
            }
            if (!checkNoteLength(m_plan.tracker(draft.trackerId), draft))
                m_invalidKeys.insert(m_ids.size(), {});
            m_ids += scopes[entry.series].apply(rowId(*part.reader, entry, content));
        }
    }
    return {};
}

QList<qsizetype> RowMatcher::numberOccurrences(QList<RecordId> &ids) const
{
    return daybook::numberOccurrences(
        ids, [this](qsizetype i) { return rowAt(i).part->reader->table().fileIndex; });
}

IdScope RowMatcher::scopeAt(qsizetype index) const
{
    const SeriesDestination &destination = rowAt(index).destination();
    return destination.idScopes.value(0, IdScope(destination.trackerId));
}

/// Looks up the non-null \p ids of the new rows in their destinations, in the trackers that were merged into
/// those, and in \p otherTrackers. Calls \p visit for each id that is in use or deleted.
Result<void> RowMatcher::lookUp(const QList<RecordId> &ids, const QSet<RecordId> &otherTrackers,
                                const Progress &progress,
                                const std::function<Result<void>(const UsedId &)> &visit) const
{
    QHash<const SeriesDestination *, QList<IdScope>> scopes;
    for (const ImportPlan::Part &part : m_plan.parts()) {
        for (const SeriesDestination &destination : part.destinations) {
            QSet<RecordId> trackerIds = otherTrackers;
            const bool isStored = m_trackers.forId(destination.trackerId).isInUse() ||
                                  destination.trackerId == defaultTracker().id;
            if (destination.idScopes.isEmpty() && isStored) {
                for (const QList<RecordId> origins = m_trackers.originsOf(destination.trackerId);
                     const RecordId &id : origins)
                    trackerIds += id;
            }
            QList<IdScope> &own = scopes[&destination] = destination.idScopes;
            for (const RecordId &id : std::as_const(trackerIds))
                own.emplaceBack(id);
        }
    }
    for (qsizetype start = 0; start < ids.size(); start += lookUpSize) {
        TRY(progress.check());
        QList<RecordId> scoped;
        QList<qsizetype> rows;
        for (qsizetype i = start; i < std::min(start + lookUpSize, ids.size()); ++i) {
            if (m_outcomes[i] != Outcome::New || ids[i].isNull())
                continue;
            const RecordId plain = scopeAt(i).apply(ids[i]);
            for (const IdScope &scope : std::as_const(scopes[&rowAt(i).destination()])) {
                scoped += scope.apply(plain);
                rows += i;
            }
        }
        TRY_ASSIGN(const QList<IdState> states, importedIdStates(m_store, scoped));
        for (qsizetype k = 0; k < scoped.size(); ++k) {
            if (states[k] != IdState::Unused || m_pairedIds.contains(scoped[k]))
                TRY(visit({rows[k], scoped[k],
                           states[k] == IdState::Present ? scoped[k] : m_pairedIds.value(scoped[k])}));
        }
    }
    return {};
}

void RowMatcher::markAsKnown(const UsedId &used)
{
    if (!used.entryId.isNull()) {
        m_outcomes[used.index] = Outcome::Existing;
        m_matchedIds += used.entryId;
    } else if (m_outcomes[used.index] == Outcome::New && !m_request.restoresDeleted) {
        m_outcomes[used.index] = Outcome::Deleted;
    }
}

Result<void> RowMatcher::matchIds(const Progress &progress)
{
    struct ChangedRow
    {
        Candidate other;
        KnownRow comparison;
        bool isDeleted = false;
    };
    QMap<qsizetype, ChangedRow> changed;
    // Some sources number the rows of each file from the start. The majority of the known ids shows that.
    QHash<const ImportPlan::Part *, qsizetype> distantExcess;
    TRY(lookUp(QList(m_ids), {}, progress, [&](const UsedId &used) -> Result<void> {
        if (!m_request.skipDuplicates) {
            if (!used.entryId.isNull()) // The copy needs a new id.
                m_ids[used.index] = RecordId();
            return {};
        }
        markAsKnown(used);
        const ImportPlan::Part *part = rowAt(used.index).part;
        const bool hasNewSelection = part->mapping.isChanged && part->mapping.isCorrected;
        if (!part->reader->profile().find(ColumnRole::Id) && !hasNewSelection)
            return {};
        const bool isDeleted = used.entryId.isNull();
        const RecordId id = isDeleted ? used.id : used.entryId;
        TRY_ASSIGN(const QList<Fields> states, statesOf(m_store, id));
        if (states.isEmpty())
            return {};
        const EntryFields row = draftAt(used.index);
        // The date of a row can depend on the time zone of the device.
        const KnownRow comparison =
            compareKnownRow(m_plan.tracker(row.trackerId), row, states, hasNewSelection ? 0 : 1);
        distantExcess[part] += comparison.isDistant ? 1 : -1;
        if (comparison.isChanged)
            changed.insert(used.index, {{id, states.first()}, comparison, isDeleted});
        return {};
    }));
    for (const auto &[index, row] : std::as_const(changed).asKeyValueRange()) {
        const ImportPlan::Part *part = rowAt(index).part;
        const auto &mapping = part->mapping;
        const auto order = mapping.profile.format.dateOrder.value_or(DateOrder::YearFirst);
        const bool mayMoveDates = mapping.isChanged && (mapping.isCorrected || order != DateOrder::YearFirst);
        const bool reusesIds = distantExcess[part] > 1 && !mayMoveDates;
        const bool isUnrelated =
            (reusesIds && row.comparison.isDistant) || (row.comparison.differsWholly && !mapping.isCorrected);
        if (isUnrelated || !row.isDeleted)
            TRY(resolveChangedRow(index, row.other, isUnrelated));
    }
    return {};
}

/// Recognizes the rows that Daybook 3.0 has imported under other ids, and gives those ids to the new rows.
Result<void> RowMatcher::matchVersion3Ids(const Progress &progress)
{
    if (!m_outcomes.contains(Outcome::New))
        return {};
    TRY_ASSIGN(Version3Ids earlier, Version3Ids::of(m_plan, progress));
    for (qsizetype i = 0; i < earlier.ids.size(); ++i)
        earlier.ids[i] = earlier.ids[i].isNull() ? RecordId() : scopeAt(i).apply(earlier.ids[i]);
    numberOccurrences(earlier.ids);
    const auto hasSourceId = [this](qsizetype i) {
        return !rowAt(i).part->reader->textOf(rowAt(i).content().row, ColumnRole::Id).isEmpty();
    };
    // The rows of other files can have had the same id from the source, so the entry must confirm it.
    QList<UsedId> unconfirmed;
    qint64 agreement = 0;
    TRY(lookUp(earlier.ids, earlier.trackerIds, progress, [&](const UsedId &used) -> Result<void> {
        if (!hasSourceId(used.index)) {
            markAsKnown(used);
            return {};
        }
        const EntryFields draft = draftAt(used.index);
        TRY_ASSIGN(const QList<Fields> states,
                   statesOf(m_store, used.entryId.isNull() ? used.id : used.entryId));
        const auto isRow = [&](const Fields &fields) {
            const EntryFields entry = EntryFields::from(fields);
            const QDate day = entry.bookingDate.isValid() ? entry.bookingDate : entry.recordedAt.date();
            return day == draft.recordedAt.date() &&
                   ValueComparison(m_plan.tracker(draft.trackerId), draft, entry).hasEqual;
        };
        if (states.isEmpty()) {
            unconfirmed += used;
        } else if (std::ranges::any_of(states, isRow)) {
            ++agreement;
            markAsKnown(used);
        } else {
            --agreement;
        }
        return {};
    }));
    for (const UsedId &used : agreement >= 0 ? unconfirmed : QList<UsedId>())
        markAsKnown(used);
    // An offline device with Daybook 3.0 then adds the same entries.
    for (qsizetype i = 0; i < earlier.ids.size() && earlier.areCertain; ++i) {
        if (m_outcomes[i] == Outcome::New && !earlier.ids[i].isNull() && !hasSourceId(i))
            m_ids[i] = earlier.ids[i];
    }
    return {};
}

/// Applies the Table::corrections of the new rows. The user must confirm the deletion of an entry.
Result<void> RowMatcher::applyCorrections(const Progress &progress)
{
    QList<RecordId> targets;
    QList<qsizetype> withdrawals;
    for (qsizetype i = 0; i < entryCount(); ++i) {
        const Row row = rowAt(i);
        const auto &corrections = row.part->reader->table().corrections;
        const auto correction = corrections.constFind(row.entry->row);
        if (correction == corrections.cend() || m_outcomes[i] != Outcome::New)
            continue;
        targets.resize(entryCount());
        targets[i] = scopeAt(i).apply(rowId(*row.part->reader, *row.entry, row.content(), correction->id));
        if (correction->isWithdrawal)
            withdrawals += i;
    }
    const auto choice = m_plan.options().similarRows;
    TRY(lookUp(QList(targets), {}, progress, [&](const UsedId &used) -> Result<void> {
        const qsizetype i = used.index;
        targets[i] = {};
        if (used.entryId.isNull() || choice == SimilarRows::Skip) {
            markAsKnown(used);
            return {};
        }
        TRY_ASSIGN(const Record record, m_store.record(used.entryId));
        const EntryFields stored = EntryFields::from(record.fields);
        const Tracker &tracker = m_plan.tracker(rowAt(i).destination().trackerId);
        m_matchedIds += record.id;
        if (choice == SimilarRows::Update) {
            m_withdrawn.insert(i, record);
            m_drafts.insert(i, countedLike(tracker, draftAt(i), stored))->label = stored.label;
        } else if (!choice && m_similarCount++ == 0) {
            m_similarExample =
                (withdrawals.contains(i) ? tr("Line %1 withdraws the payment “%2”.")
                                         : tr("Line %1 replaces the payment “%2”."))
                    .arg(QString::number(rowAt(i).content().row.line), entrySummary(tracker, stored));
        }
        return {};
    }));
    for (const qsizetype i : std::as_const(withdrawals))
        m_outcomes[i] = Outcome::Withdrawn;
    // The remaining targets have no entry. They are rows of this file, or of a file that is imported later.
    QSet<RecordId> unknown;
    for (qsizetype i = 0; i < targets.size(); ++i) {
        if (targets[i].isNull())
            continue;
        const RecordId &trackerId = rowAt(i).destination().trackerId;
        unknown += targets[i];
        if (const RecordId id = IdScope(trackerId).apply(targets[i]); !m_leftOut.contains(id, trackerId))
            m_newlyLeftOut.insert(id, trackerId);
    }
    for (qsizetype i = 0; i < targets.size(); ++i) {
        if (m_outcomes[i] == Outcome::New && unknown.contains(m_ids[i]))
            m_outcomes[i] = Outcome::Withdrawn;
        if (m_outcomes[i] == Outcome::Withdrawn)
            m_uncounted.insert(&rowAt(i).destination(), rowAt(i).entry);
    }
    m_report.changed += m_withdrawn.size();
    return {};
}

bool RowMatcher::withdraws(const RecordId &entryId) const
{
    return std::ranges::find(m_withdrawn, entryId, &Record::id) != m_withdrawn.end();
}

/// The rows of version 1.0 that still exist are found by their contents.
Result<void> RowMatcher::matchDeletedVersion1Rows(const Progress &progress)
{
    for (qsizetype index = 0; const ImportPlan::Part &part : m_plan.parts()) {
        QList<bool> isOld;
        for (const SeriesDestination &destination : part.destinations)
            isOld += m_trackers.forId(destination.trackerId).stored.record &&
                     std::ranges::any_of(m_trackers.originsOf(destination.trackerId), Version1Ids::appliesTo);
        Version1Ids oldIds(*part.reader);
        for (const RowEntry &entry : part.reader->entries()) {
            Outcome &outcome = m_outcomes[index++];
            if (!isOld[entry.series])
                continue;
            TRY(progress.check());
            const RecordId id = oldIds.next(entry, part.reader->contentOf(entry));
            TRY_ASSIGN(const QList<IdState> states, importedIdStates(m_store, {id}));
            if (outcome == Outcome::New && states.first() == IdState::Deleted)
                outcome = Outcome::Deleted;
        }
    }
    return {};
}

/// Decides on the row \p index, which has the id of the different entry \p other. If \p isUnrelated is true,
/// the source has used the id again for another row.
Result<void> RowMatcher::resolveChangedRow(qsizetype index, const Candidate &other, bool isUnrelated)
{
    // A row that is kept in addition to the entry is identified by its content.
    const Row row = rowAt(index);
    const RecordId contentId = IdScope(row.destination().trackerId)
                                   .apply(rowContentId(*row.part->reader, *row.entry, row.content()));
    const RecordId combinedId = IdScope(m_ids[index].toString()).apply(contentId);
    const bool hasSourceId = row.part->reader->profile().find(ColumnRole::Id) != nullptr;
    m_ids[index] = hasSourceId && !isUnrelated ? contentId : combinedId;
    TRY_ASSIGN(const QList<IdState> states,
               importedIdStates(m_store, {hasSourceId ? contentId : combinedId, combinedId}));
    if (states.count(IdState::Unused) < states.size() || m_pairedIds.contains(combinedId))
        return {};
    if (isUnrelated)
        m_outcomes[index] = Outcome::New;
    else
        resolveSimilar(index, draftAt(index), other);
    return {};
}

// --- Contents --------------------------------------------------------------------------------------------

Result<QList<RowMatcher::Candidate>> RowMatcher::loadCandidates(const RecordId &trackerId,
                                                                const QSet<QDate> &days) const
{
    QList<Candidate> candidates;
    const auto add = [&, tracker = trackerId.toString()](const RecordId &id, const Fields &fields,
                                                         bool isRevision) {
        const QDate day = QDate::fromString(fields.get<QString>(u"date"_s), Qt::ISODate);
        // An entry can have the same instant in another time zone.
        const bool isNear =
            days.contains(day) || days.contains(day.addDays(-1)) || days.contains(day.addDays(1));
        if ((isNear || fields.contains(u"importedRow"_s)) && fields.get<QString>(u"tracker"_s) == tracker)
            candidates.append({id, fields, isRevision});
    };
    const auto [first, last] = std::ranges::minmax(days);
    const int margin = m_plan.tracker(trackerId).spendingField() ? maxPairDistance : 1;
    const EntryFilter filter{
        .trackerId = trackerId, .from = first.addDays(-margin), .to = last.addDays(margin)};
    TRY_ASSIGN(RecordCursor cursor, m_store.cursor(filter.toQuery({.direction = Qt::AscendingOrder})));
    for (;;) {
        TRY_ASSIGN(const bool hasRecord, cursor.next());
        if (!hasRecord)
            break;
        TRY_ASSIGN(const Record record, cursor.record());
        add(record.id, record.fields, false);
    }
    TRY(m_store.forEachRevision(entryCollection().name, [&](const Record &current, const Revision &revision) {
        const bool isUndonePair =
            revision.fields.contains(u"importedRow"_s) && !current.fields.contains(u"importedRow"_s);
        if (!m_matchedIds.contains(current.id) && !isUndonePair)
            add(current.id, revision.fields, true);
    }));
    return candidates;
}

Result<void> RowMatcher::findRepeatedImports(const RecordId &trackerId, const Progress &progress)
{
    m_repeatedImports.clear();
    const Tracker &tracker = m_plan.tracker(trackerId);
    if (!tracker.spendingField() || !tracker.stored.latestEntryAt)
        return {};
    NewRows file;
    for (qsizetype i = 0; i < entryCount(); ++i) {
        if (rowAt(i).destination().trackerId != trackerId)
            continue;
        const QDate day = rowAt(i).entry->recordedAt().date();
        file.days = {file.days.from.isNull() ? day : std::min(file.days.from, day),
                     std::max(file.days.to, day)};
        if (m_outcomes[i] == Outcome::Existing && (file.firstKnownDay.isNull() || day < file.firstKnownDay))
            file.firstKnownDay = day;
    }
    QList<qsizetype> rows = newRowsOf(trackerId);
    const auto dayAt = [this](qsizetype i) { return rowAt(i).entry->recordedAt().date(); };
    std::ranges::stable_sort(rows, {}, dayAt);
    constexpr qsizetype batchSize = 2000; // Limits the memory for a long file.
    for (qsizetype start = 0; start < rows.size(); start += batchSize) {
        TRY(progress.check());
        const QList<qsizetype> batch = rows.mid(start, batchSize);
        TRY_ASSIGN(
            const QList<Entry> imported,
            importedPayments(m_store, tracker, {dayAt(batch.first()), dayAt(batch.last())}, m_matchedIds));
        if (imported.isEmpty())
            continue;
        file.rows = entriesOf(batch);
        for (const QList<Entry> entries = repeatedImports(tracker, imported, file);
             const Entry &entry : entries)
            m_repeatedImports.insert(entry.id, entry);
    }
    return {};
}

/// Pairs the new rows that repeat an imported payment, a typed payment, a recurring entry or a due
/// item.
Result<void> RowMatcher::matchPairs(const RecordId &trackerId)
{
    const Tracker &tracker = m_plan.tracker(trackerId);
    QList<qsizetype> rows = newRowsOf(trackerId);
    if (rows.isEmpty())
        return {};
    QMap<qsizetype, ExpectedPayment> partners;
    const auto unmatched = [this](QList<Entry> entries) {
        entries.removeIf([this](const Entry &entry) { return m_matchedIds.contains(entry.id); });
        return entries;
    };
    const auto dateAt = [this](qsizetype i) { return rowAt(i).entry->recordedAt().date(); };
    const auto [first, last] = std::ranges::minmax(rows, {}, dateAt);
    TRY_ASSIGN(const QList<Entry> expected,
               expectedPayments(m_store, tracker, {dateAt(first), dateAt(last)}));
    if (expected.isEmpty() && m_repeatedImports.isEmpty())
        return {};
    TRY_ASSIGN(const TransferHistory history, TransferHistory::load(m_store, tracker));
    const auto withTransfers = [&](const QList<qsizetype> &indexes) {
        QList<Entry> entries = entriesOf(indexes);
        for (qsizetype i = 0; i < entries.size(); ++i) {
            EntryFields &row = entries[i].fields;
            if (m_plan.options()
                    .rows.value(indexes[i] + 1)
                    .isTransfer.value_or(history.precedentOf(row).has_value()))
                row = withPaymentKind(tracker, row, PaymentKind::Transfer);
        }
        return entries;
    };
    if (const QList<Entry> imported = unmatched(m_repeatedImports.values()); !imported.isEmpty()) {
        for (const auto pairs = matchImportedPayments(tracker, imported, withTransfers(rows));
             const PaymentPair &pair : pairs)
            partners.insert(rows.at(pair.actual), {imported.at(pair.expected)});
        rows.removeIf([&partners](qsizetype i) { return partners.contains(i); });
    }
    if (const QList<Entry> typed = unmatched(expected); !typed.isEmpty()) {
        for (const auto pairs = matchWholePayments(tracker, typed, withTransfers(rows));
             const auto &[row, payment] : pairs.asKeyValueRange())
            partners.insert(rows.at(row), payment);
    }
    for (const auto &[index, other] : std::as_const(partners).asKeyValueRange())
        TRY(addPair(index, other));
    return {};
}

/// Lists the row \p index with \p payment, and applies that pair unless the user has rejected it.
Result<void> RowMatcher::addPair(qsizetype index, const ExpectedPayment &payment)
{
    const Entry &other = payment.entry;
    const Entry row{m_ids[index], draftAt(index)};
    const Tracker &tracker = m_plan.tracker(row.fields.trackerId);
    const ImportOptions &options = m_plan.options();
    const bool isDueItem = other.id.isNull();
    const bool isRejected = options.confirmsPairs == false || options.rejectedPairs.contains(index + 1);
    m_report.pairs.append({index + 1, rowAt(index).content().row.line,
                           entrySummary(tracker, countedLike(tracker, row.fields, other.fields)),
                           entrySummary(tracker, other.fields), isDueItem, isRejected});
    if (QString &text = m_report.pairs.last().entryText; !payment.otherParts.isEmpty())
        text = tr("%2, combined from %L1 entries").arg(payment.otherParts.size() + 1).arg(text);
    if (isRejected) { // The window must not ask about this pair again.
        m_drafts.insert(index, row.fields)->isConfirmed = true;
    } else if (isDueItem) {
        // An offline device that adds the item uses this id too.
        m_ids[index] = other.fields.occurrence->entryId();
        m_drafts.insert(index, pairedWithRow(tracker, other.fields, row));
    } else {
        TRY_ASSIGN(const Record record, m_store.record(other.id));
        const Candidate typed{record.id, record.fields};
        m_outcomes[index] = Outcome::Updated;
        m_updated.insert(index, typed);
        m_drafts.insert(
            index, pairedWithRow(tracker, payment.otherParts.isEmpty() ? typed.entry : other.fields, row));
        for (const Entry &part : payment.otherParts)
            m_sideEffects.insert(index, CheckedRow(part.toRecord()));
    }
    return {};
}

/// Matches the remaining rows with entries that the user has typed or that came from another kind of file.
Result<void> RowMatcher::matchContents(const RecordId &trackerId, const Progress &progress)
{
    const auto slotOf = [](const EntryTime &recordedAt) -> std::pair<bool, qint64> {
        if (const auto &time = recordedAt.time())
            return {true, floor<minutes>(time->instant).time_since_epoch().count()};
        return {false, recordedAt.date().toJulianDay()};
    };
    const auto isInTracker = [&](qsizetype i) { return rowAt(i).destination().trackerId == trackerId; };
    QSet<QDate> days;
    for (const qsizetype i : newRowsOf(trackerId))
        days += rowAt(i).entry->recordedAt().date();
    if (days.isEmpty())
        return {};
    TRY_ASSIGN(const QList<Candidate> candidates, loadCandidates(trackerId, days));
    const Tracker &tracker = m_plan.tracker(trackerId);
    const bool isAmount = tracker.aggregationOf(tracker.fields.first()) == TrackerKind::Amount;
    // The keys are true and a minute, or false and a day.
    QMultiHash<std::pair<bool, qint64>, const Candidate *> byTime;
    QMultiHash<QDate, const Candidate *> timedByDay;

    for (const Candidate &candidate : candidates) {
        const EntryTime &time = candidate.entry.recordedAt;
        byTime.insert(slotOf(time), &candidate);
        if (time.time())
            timedByDay.insert(time.date(), &candidate);

        if (const QDate booked = candidate.entry.bookingDate; booked.isValid() && booked != time.date())
            byTime.insert(slotOf(booked), &candidate);
    }
    QMultiHash<std::pair<bool, qint64>, qsizetype> rowsByTime;
    QList<qsizetype> rows;
    for (qsizetype i = 0; i < entryCount() && !candidates.isEmpty(); ++i) {
        const EntryTime time = rowAt(i).entry->recordedAt();
        if (!isInTracker(i) || !(byTime.contains(slotOf(time)) || byTime.contains(slotOf(time.date())) ||
                                 (!time.time() && timedByDay.contains(time.date()))))
            continue;
        rowsByTime.insert(slotOf(time), i);
        if (m_outcomes[i] == Outcome::New)
            rows += i;
    }

    for (const Verdict wanted :
         {Verdict::Repeated, Verdict::SameValues, Verdict::SameTimeAndText, Verdict::SameTime}) {
        for (qsizetype &i : rows) {
            TRY(progress.check());
            const EntryFields entry = draftAt(i);
            const EntryTime &time = entry.recordedAt;
            const auto sameDay =
                time.time() ? byTime.values(slotOf(time.date())) : timedByDay.values(time.date());
            const QList<const Candidate *> near = byTime.values(slotOf(time)) + sameDay;
            const auto isEntryAtTime = [&time](const Candidate *other) {
                return !other->isRevision && isSameTime(time, other->entry.recordedAt);
            };
            const auto isRowAtTime = [&](qsizetype row) {
                return isSameTime(time, rowAt(row).entry->recordedAt());
            };
            const ProfileReader &reader = *rowAt(i).part->reader;
            const ComparedRow row{
                .fields = entry,
                .hasSource = reader.profile().find(ColumnRole::Id) ||
                             reader.profile().find(ColumnRole::Account) || !reader.table().account.isEmpty(),
                .namesTracker = reader.series()[rowAt(i).entry->series].isNamedByFile,
                .isAloneAtTime = wanted == Verdict::SameTime &&
                                 std::ranges::count_if(near, isEntryAtTime) == 1 &&
                                 std::ranges::count_if(rowsByTime.values(slotOf(time)), isRowAtTime) == 1};
            const auto found = std::ranges::find_if(near, [&](const Candidate *other) {
                return !m_matchedIds.contains(other->id) &&
                       compareContents(tracker, row, compared(*other, time.date())) == wanted;
            });
            if (found == near.end())
                continue;
            m_matchedIds += (*found)->id;
            m_outcomes[i] = Outcome::Existing;
            if (wanted != Verdict::Repeated)
                resolveSimilar(i, entry, **found);
            i = -1; // Even if the user keeps both, the row needs no other entry.
        }
        rows.removeAll(-1);
    }
    if (!isAmount)
        matchEvents(tracker, candidates);
    return {};
}

/// Describes \p candidate for the comparison with a row of \p day.
ComparedEntry RowMatcher::compared(const Candidate &candidate, QDate day) const
{
    const QDate booked = candidate.entry.bookingDate;
    return {.fields = candidate.entry,
            .isImported = candidate.id.isDerived() || !candidate.entry.importedRow.isNull(),
            .isRevision = candidate.isRevision,
            .isPairCandidate =
                (booked.isValid() && booked != day) || m_repeatedImports.contains(candidate.id)};
}

/// Matches the remaining rows with the \p candidates that isSameEvent() accepts.
void RowMatcher::matchEvents(const Tracker &tracker, const QList<Candidate> &candidates)
{
    const bool hasOwnRule = traitsOf(tracker).importRules.isSameEvent != nullptr;
    QMultiHash<QDate, const Candidate *> byDay;
    for (const Candidate &candidate : candidates) {
        const bool isComparable = !candidate.id.isDerived() || hasOwnRule;
        if (isComparable && !candidate.isRevision && !m_matchedIds.contains(candidate.id))
            byDay.insert(candidate.entry.recordedAt.date(), &candidate);
    }
    for (const QList<qsizetype> rows = newRowsOf(tracker.id); const qsizetype i : rows) {
        const QDate day = rowAt(i).entry->recordedAt().date();
        if (!byDay.contains(day))
            continue;
        const EntryFields row = draftAt(i);
        const QList<const Candidate *> sameDay = byDay.values(day);
        const auto found = std::ranges::find_if(
            sameDay, [&](const Candidate *other) { return isSameEvent(tracker, row, other->entry); });
        if (found == sameDay.end())
            continue;
        m_outcomes[i] = Outcome::Existing;
        resolveSimilar(i, row, **found);
        byDay.remove(day, *found);
    }
}

void RowMatcher::resolveSimilar(qsizetype index, const EntryFields &entry, const Candidate &candidate)
{
    const Tracker &tracker = m_plan.tracker(entry.trackerId);
    const auto choice = m_plan.options().similarRows;
    const EntryFields updated = updatedEntry(tracker, candidate.entry, entry);
    if (choice == SimilarRows::KeepBoth) {
        m_outcomes[index] = Outcome::New;
    } else if (choice == SimilarRows::Update && updated != candidate.entry) {
        m_outcomes[index] = Outcome::Updated;
        m_updated.insert(index, candidate);
        m_drafts.insert(index, updated);
    } else if (!choice && m_similarCount++ == 0) {
        m_similarExample =
            tr("Line %1 has “%2”, and “%3” already has “%4”.")
                .arg(QString::number(rowAt(index).content().row.line), entrySummary(tracker, entry),
                     tracker.title(), entrySummary(tracker, candidate.entry));
    }
}

// --- Checks ----------------------------------------------------------------------------------------------

/// Marks the rows with invalid values. Asks if a rating is outside its scale, because the valid ratings of
/// the file may then have another meaning too.
void RowMatcher::rejectInvalidValues()
{
    for (const auto &[index, key] : m_invalidKeys.asKeyValueRange()) {
        if (m_outcomes[index] != Outcome::New && m_outcomes[index] != Outcome::Updated)
            continue;
        m_outcomes[index] = key.isEmpty() ? Outcome::TooLong : Outcome::Invalid;
        if (key.isEmpty())
            continue;
        const Row row = rowAt(index);
        const Tracker &tracker = m_plan.tracker(row.destination().trackerId);
        const TrackerField &field = *tracker.field(key);
        if (m_report.question || (m_plan.options().overruledChecks & ImportOptions::Scale) != 0)
            continue;
        if (field.type == FieldType::CheckMark)
            m_report.ask(
                {ImportQuestion::Topic::Scale,
                 tr("Line %1 has the number %2, but “%3” is either checked or not.")
                     .arg(QString::number(row.content().row.line),
                          draftAt(index).values.value(key).number.toUserText(QLocale()), tracker.title()),
                 {otherTrackerAnswer(row.destination()),
                  {tr("Skip Numbers Other Than 0 and 1"), {.overruledChecks = ImportOptions::Scale}}}});
        if (field.type != FieldType::Rating)
            continue;
        m_report.ask({ImportQuestion::Topic::Scale,
                      tr("Line %1 has the rating %2, but the scale of “%3” has whole numbers from 1 to %4. "
                         "Does the file use another scale?")
                          .arg(QString::number(row.content().row.line),
                               draftAt(index).values.value(key).number.toUserText(QLocale()), tracker.title(),
                               QString::number(field.ratingWords.size())),
                      {otherTrackerAnswer(row.destination()),
                       {tr("Skip Ratings Outside the Scale"), {.overruledChecks = ImportOptions::Scale}}}});
    }
}

/// Marks the new rows that the user leaves out now or has left out before.
Result<void> RowMatcher::leaveOutRows()
{
    const QMap<qint64, RowChoice> &choices = m_plan.options().rows;
    for (const auto &[number, choice] : choices.asKeyValueRange()) {
        if (number > entryCount())
            return importFileError(
                tr("The file has no row %1. Preview the import to see the rows.").arg(number));
        const EntryFields draft = draftAt(number - 1);
        if (choice.isTransfer && !paymentOf(m_plan.tracker(draft.trackerId), draft))
            return importFileError(tr("Row %1 is not a payment, so it cannot be a transfer.").arg(number));
    }

    for (qsizetype i = 0; i < entryCount() && !(m_leftOut.isEmpty() && choices.isEmpty()); ++i) {
        const RecordId &trackerId = rowAt(i).destination().trackerId;
        const RecordId id = IdScope(trackerId).apply(m_ids[i]);
        const bool wasLeftOut = std::ranges::any_of(m_leftOut.values(id), [&](const RecordId &other) {
            return other == trackerId || m_trackers.originsOf(trackerId).contains(other);
        });
        const bool isLeftOut = choices.contains(i + 1) ? choices[i + 1].isLeftOut == true : wasLeftOut;
        if (!isLeftOut || (m_outcomes[i] != Outcome::New && m_outcomes[i] != Outcome::Updated))
            continue;
        if (!wasLeftOut && !m_ids[i].isNull())
            m_newlyLeftOut.insert(id, trackerId);
        m_outcomes[i] = Outcome::LeftOut;
        m_uncounted.insert(&rowAt(i).destination(), rowAt(i).entry);
    }
    m_report.newlyLeftOut = m_newlyLeftOut.size();
    return {};
}

/// Returns the answer that selects a new tracker instead of that of \p destination.
ImportAnswer RowMatcher::otherTrackerAnswer(const SeriesDestination &destination) const
{
    return newTrackerAnswer(m_trackers, destination.name, m_plan.tracker(destination.trackerId));
}

/// Applies the PaymentReview of the rows of a tracker.
Result<void> RowMatcher::examinePayments(const RecordId &trackerId)
{
    const Tracker &tracker = m_plan.tracker(trackerId);
    if (!tracker.spendingField())
        return {};
    const auto contentOf = [this](qint64 number) -> StatementRows::Content {
        const Row row = rowAt(number - 1);
        const ProfileReader &reader = *row.part->reader;
        const RowContent content = row.content();
        const auto changed = m_drafts.constFind(number - 1);
        return {content.row.line,
                changed != m_drafts.cend() ? *changed : m_plan.draftOf(*row.part, *row.entry, content),
                QString::number(qHash(reader.table().header)) + reader.table().account +
                    reader.textOf(content.row, ColumnRole::Account),
                row.part->mapping.profile.transfers};
    };
    StatementRows statement{{}, contentOf, m_matchedIds};
    for (qsizetype i = 0; i < entryCount(); ++i) {
        if (rowAt(i).destination().trackerId != trackerId)
            continue;
        const QDate day = rowAt(i).entry->recordedAt().date();
        if (m_outcomes[i] == Outcome::Existing)
            statement.rows.append({i + 1, day, m_pairedIds.value(m_ids[i], m_ids[i]), true});
        else if (m_outcomes[i] == Outcome::Updated)
            statement.rows.append({i + 1, day, m_updated.constFind(i)->id, false, true});
        else if (m_outcomes[i] == Outcome::New)
            statement.rows.append({i + 1, day, {}, false, m_drafts.contains(i) && m_drafts[i].occurrence});
    }
    TRY_ASSIGN(const auto review,
               PaymentReview::run(m_store, m_trackers, tracker, statement, m_plan.options(), m_report));
    m_labels.insert(trackerId, review.labels);
    m_destinations.insert(trackerId, review.tracker);
    for (const auto &[number, draft] : review.drafts.asKeyValueRange())
        m_drafts.insert(number - 1, draft);
    for (const qint64 number : review.skipped)
        m_outcomes[number - 1] = Outcome::Transfer;
    for (const qint64 number : review.transfers)
        m_uncounted.insert(&rowAt(number - 1).destination(), rowAt(number - 1).entry);
    for (const PaymentReview::Edit &edit : review.edits) {
        const EntryFields &original = edit.original.fields;
        TRY_ASSIGN(const auto checked,
                   checkEntry(edit.edited, m_trackers.forId(original.trackerId), {}, original));
        m_sideEffects.insert(edit.number - 1, CheckedRow(edit.original.id, checked, Fields(original)));
        ++m_report.changed;
    }
    for (ImportSeries &series : m_report.series)
        series.tracker = m_destinations.value(series.tracker.id);
    return {};
}

/// Asks if many \p rows, which belong to one series, are in another tracker.
Result<void> RowMatcher::checkOtherTrackers(const QList<qsizetype> &rows)
{
    constexpr qsizetype sampleSize = 40;
    const QList<qsizetype> sample = spreadSample(rows, sampleSize);
    if ((m_plan.options().overruledChecks & ImportOptions::OtherTracker) != 0 || !m_request.skipDuplicates ||
        sample.size() < 2)
        return {};
    const SeriesDestination &destination = rowAt(rows.first()).destination();
    // Statements overlap in part, and their amounts are rarely equal by chance.
    const qsizetype minMatchingPercent = m_plan.tracker(destination.trackerId).spendingField() ? 33 : 90;
    const QList<Tracker> trackers = m_trackers.listed();
    QMap<RecordId, qsizetype> counts;
    for (const qsizetype i : sample) {
        const Row row = rowAt(i);
        const CellValues values = row.content().values;
        const auto *filled = std::ranges::find_if(values, &std::optional<CellValue>::has_value);
        if (filled == values.end())
            continue;
        const Rational number = Rational((*filled)->number).abs();
        TRY_ASSIGN(const auto records, entriesAt(m_store, row.entry->recordedAt()));
        QSet<RecordId> trackerIds;
        // A paired entry has another date than its row.
        for (const Tracker &other : trackers) {
            if (other.id != destination.trackerId &&
                !m_pairedIds.value(IdScope(other.id).apply(IdScope(destination.trackerId).apply(m_ids[i])))
                     .isNull())
                trackerIds += other.id;
        }
        for (const Record &record : records) {
            const EntryFields other = EntryFields::from(record.fields);
            // The unit of the file may be unknown. A duration is stored in seconds, but read in hours.
            const auto isEqual = [&number](const Quantity &value) {
                const Rational stored = Rational(value.number).abs();
                return stored == number ||
                       (value.unit == u"s" && (stored / Rational(3600)).toString() == number.toString());
            };
            if (other.trackerId != destination.trackerId && std::ranges::any_of(other.values, isEqual))
                trackerIds += other.trackerId;
        }
        for (const RecordId &id : std::as_const(trackerIds))
            ++counts[id];
    }
    if (const auto most = std::max_element(counts.cbegin(), counts.cend());
        most != counts.cend() && *most > 1 && *most * 100 >= sample.size() * minMatchingPercent) {
        const Tracker other = m_trackers.forId(most.key());
        m_report.ask(
            {ImportQuestion::Topic::OtherTracker,
             tr("The tracker “%1” already has many values of “%2”.").arg(other.title(), destination.name),
             {{tr("Import Into “%1”").arg(other.title()),
               trackerChange(destination.name, m_trackers.uniqueNameOf(other))},
              {tr("Import Anyway"), {.overruledChecks = ImportOptions::OtherTracker}}}});
    }
    return {};
}

/// Asks if most \p rows, which belong to one series, are far from the entries of their tracker.
Result<void> RowMatcher::checkFarValues(const QList<qsizetype> &rows)
{
    const Row firstRow = rowAt(rows.first());
    const Tracker &tracker = m_plan.tracker(firstRow.destination().trackerId);
    if ((m_plan.options().overruledChecks & ImportOptions::FarValues) != 0)
        return {};
    constexpr qsizetype sampleSize = 9;
    const QList<qsizetype> sample = spreadSample(rows, sampleSize);
    qsizetype farCount = 0;
    ImportQuestion question{ImportQuestion::Topic::FarValues, {}};
    for (const qsizetype i : sample) {
        EntryFields entry = draftAt(i);
        TRY_ASSIGN(AdjacentEntries adjacent, m_store.adjacentEntries(tracker, entry.recordedAt, {}));
        if (adjacent.earlier.isEmpty() &&
            tracker.aggregationOf(tracker.fields.first()) != TrackerKind::Meter) {
            TRY_ASSIGN(adjacent.earlier,
                       m_store.entries({.trackerId = tracker.id}, {.direction = Qt::AscendingOrder},
                                       maxEarlierEntries));
        }
        const auto unusual = findUnusualValue(tracker, entry, adjacent);
        // Without entries to compare, only the definition can show that the unit is wrong.
        const bool isFar =
            unusual && (tracker.stored.latestEntryAt || unusual->reason == UnusualValue::Reason::Implausible);
        if (!isFar || farCount++ > 0)
            continue;
        question.text = tr("The values do not fit the tracker “%1”. %2")
                            .arg(tracker.title(), unusual->question(QLocale()));
        const Row row = rowAt(i);
        const QList<SeriesDestination::Target> &targets = row.destination().fields;
        const qsizetype field =
            std::ranges::find(targets, unusual->field.key, &SeriesDestination::Target::key) - targets.begin();
        if (field == targets.size())
            continue;
        for (const QString &unit : unusual->field.convertibleUnits()) {
            const ProfileReader &reader = *row.part->reader;
            const ColumnIndex column{
                reader.index(),
                reader.profile().columns[reader.series()[row.entry->series].fields[field].rule].column};
            entry.setValue(unusual->field.key,
                           Quantity(row.content().values[field].value_or(CellValue()).number, unit));
            if (!findUnusualValue(tracker, entry, adjacent))
                question.answers.append(
                    {tr("The File Has %1").arg(unit), columnChange(column, {.unit = unit})});
        }
    }
    question.answers += otherTrackerAnswer(firstRow.destination());
    question.answers.append({tr("Import Anyway"), {.overruledChecks = ImportOptions::FarValues}});
    if (farCount * 2 > sample.size())
        m_report.ask(question);
    return {};
}

/// Names the first \p rows that findUnusualValue() questions, compared with the earlier ones.
void RowMatcher::addPlausibilityNotices(const QList<qsizetype> &rows)
{
    constexpr int maxNotices = 5;
    QList<qsizetype> sorted = rows;
    std::ranges::stable_sort(sorted, {},
                             [this](qsizetype i) { return rowAt(i).entry->recordedAt().sortKey(); });
    AdjacentEntries adjacent{.earlier = {}, .later = {}, .now = m_store.handle().clock->now()};
    for (const qsizetype i : std::as_const(sorted)) {
        const EntryFields entry = draftAt(i);
        if (const auto unusual = findUnusualValue(m_plan.tracker(entry.trackerId), entry, adjacent);
            unusual && ++m_noticeCount <= maxNotices)
            m_report.notices +=
                tr("Line %1: %2").arg(rowAt(i).content().row.line).arg(unusual->question(QLocale()));
        adjacent.earlier.prepend({{}, entry, false, {}, {}});
        adjacent.earlier.resize(std::min(adjacent.earlier.size(), maxEarlierEntries));
    }
}

/// Adds the notice of the subject about the times of \p rows.
void RowMatcher::addNoticeForTimes(const QList<qsizetype> &rows)
{
    const auto noticeFor =
        traitsOf(m_plan.tracker(rowAt(rows.first()).destination().trackerId)).importRules.noticeFor;
    if (!noticeFor)
        return;
    QList<EntryTime> times;
    for (const qsizetype i : rows)
        times += rowAt(i).entry->recordedAt();
    if (const QString notice = noticeFor(times); !notice.isEmpty())
        m_report.notices += notice;
}

void RowMatcher::count()
{
    using enum SkippedRow::Reason;
    for (qsizetype i = 0; i < entryCount(); ++i) {
        const Outcome outcome = m_outcomes[i];
        const bool isAccepted = outcome == Outcome::New || outcome == Outcome::Updated;
        // Only the listed entries are converted.
        if ((isAccepted || outcome == Outcome::LeftOut) &&
            m_report.preview.size() < ImportReport::maxPreviewEntries) {
            m_report.preview += labeledDraftAt(i);
            m_report.previewRows.append({i + 1, rowAt(i).content().row.line, !isAccepted});
        }
        if (isAccepted) {
            ++(outcome == Outcome::Updated ? m_report.changed : m_report.added);
            continue;
        }
        if (m_plan.options().rows.contains(i + 1) && outcome == Outcome::Existing)
            m_report.notices += tr("Row %1 has an entry already, which stays as it is.").arg(i + 1);
        const SkippedRow::Reason reason = outcome == Outcome::Deleted ? Deleted : Existing;
        if (outcome == Outcome::Invalid || outcome == Outcome::TooLong)
            m_report.skip({rowAt(i).content().row.line,
                           outcome == Outcome::TooLong ? InvalidText : InvalidValue,
                           rowAt(i).content().row.excerpt(u' ')});
        else if (outcome == Outcome::Withdrawn)
            m_report.skip(rowAt(i).content().row.line, FailedPayment, draftAt(i));
        else if (outcome == Outcome::Transfer || outcome == Outcome::LeftOut)
            m_report.skip(rowAt(i).content().row.line, outcome == Outcome::LeftOut ? LeftOut : Filtered,
                          draftAt(i));
        else if (m_report.skippedRows.size() < ImportReport::maxListedRows)
            m_report.skip(rowAt(i).content().row.line, reason, draftAt(i));
        else
            m_report.skip({.reason = reason});
    }
}

} // namespace daybook
