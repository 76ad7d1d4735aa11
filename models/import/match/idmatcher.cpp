#include "models/import/match/idmatcher.h"

#include "models/entry/importedid.h"
#include "models/import/identity/rowidentity.h"
#include "models/import/identity/version1ids.h"
#include "models/import/match/contentcomparison.h"
#include "models/import/match/rowids.h"
#include "models/store/entryqueries.h"
#include "models/store/entrystore.h"
#include "models/tracker/valuetext.h"

namespace daybook {

namespace {

constexpr qsizetype lookUpSize = 500;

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

} // namespace

IdMatcher::IdMatcher(const EntryStore &store, const TrackerList &trackers, const ImportRequest &request,
                     ImportRows &rows)
    : m_store(store),
      m_trackers(trackers),
      m_plan(rows.plan()),
      m_request(request),
      m_rows(rows)
{
}

Result<void> IdMatcher::match(const Progress &progress)
{
    for (const QList<qsizetype> overlapping = numberOccurrences(m_rows.ids); const qsizetype i : overlapping)
        m_rows.outcomes[i] = RowOutcome::Existing;
    TRY(matchIds(progress));
    if (m_request.skipDuplicates)
        TRY(matchVersion3Ids(progress));
    if (m_request.skipDuplicates && !m_request.restoresDeleted)
        TRY(matchDeletedVersion1Rows(progress));
    return applyCorrections(progress);
}

QList<qsizetype> IdMatcher::numberOccurrences(QList<RecordId> &ids) const
{
    return daybook::numberOccurrences(
        ids, [this](qsizetype i) { return m_rows.at(i).part->reader->table().fileIndex; });
}

IdScope IdMatcher::scopeAt(qsizetype index) const
{
    const SeriesDestination &destination = m_rows.at(index).destination();
    return destination.idScopes.value(0, IdScope(destination.trackerId));
}

/// Looks up the non-null \p ids of the new rows in their destinations, in the trackers that were merged into
/// those, and in \p otherTrackers. Calls \p visit for each id that is in use or deleted.
Result<void> IdMatcher::lookUp(const QList<RecordId> &ids, const QSet<RecordId> &otherTrackers,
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
            if (m_rows.outcomes[i] != RowOutcome::New || ids[i].isNull())
                continue;
            const RecordId plain = scopeAt(i).apply(ids[i]);
            for (const IdScope &scope : std::as_const(scopes[&m_rows.at(i).destination()])) {
                scoped += scope.apply(plain);
                rows += i;
            }
        }
        TRY_ASSIGN(const QList<IdState> states, importedIdStates(m_store, scoped));
        for (qsizetype k = 0; k < scoped.size(); ++k) {
            if (states[k] != IdState::Unused || m_rows.pairedIds.contains(scoped[k]))
                TRY(visit({rows[k], scoped[k],
                           states[k] == IdState::Present ? scoped[k] : m_rows.pairedIds.value(scoped[k])}));
        }
    }
    return {};
}

void IdMatcher::markAsKnown(const UsedId &used)
{
    if (!used.entryId.isNull()) {
        m_rows.outcomes[used.index] = RowOutcome::Existing;
        m_rows.matchedIds += used.entryId;
    } else if (m_rows.outcomes[used.index] == RowOutcome::New && !m_request.restoresDeleted) {
        m_rows.outcomes[used.index] = RowOutcome::Deleted;
    }
}

Result<void> IdMatcher::matchIds(const Progress &progress)
{
    struct ChangedRow
    {
        CandidateEntry other;
        KnownRow comparison;
        bool isDeleted = false;
    };
    QMap<qsizetype, ChangedRow> changed;
    // Some sources number the rows of each file from the start. The majority of the known ids shows that.
    QHash<const ImportPlan::Part *, qsizetype> distantExcess;
    TRY(lookUp(QList(m_rows.ids), {}, progress, [&](const UsedId &used) -> Result<void> {
        if (!m_request.skipDuplicates) {
            if (!used.entryId.isNull()) // The copy needs a new id.
                m_rows.ids[used.index] = RecordId();
            return {};
        }
        markAsKnown(used);
        const ImportPlan::Part *part = m_rows.at(used.index).part;
        const bool hasNewSelection = part->mapping.isChanged && part->mapping.isCorrected;
        if (!part->reader->profile().find(ColumnRole::Id) && !hasNewSelection)
            return {};
        const bool isDeleted = used.entryId.isNull();
        const RecordId id = isDeleted ? used.id : used.entryId;
        TRY_ASSIGN(const QList<Fields> states, statesOf(m_store, id));
        if (states.isEmpty())
            return {};
        const EntryFields row = m_rows.draftAt(used.index);
        // The date of a row can depend on the time zone of the device.
        const KnownRow comparison =
            compareKnownRow(m_plan.tracker(row.trackerId), row, states, hasNewSelection ? 0 : 1);
        distantExcess[part] += comparison.isDistant ? 1 : -1;
        if (comparison.isChanged)
            changed.insert(used.index, {{id, states.first()}, comparison, isDeleted});
        return {};
    }));
    for (const auto &[index, row] : std::as_const(changed).asKeyValueRange()) {
        const ImportPlan::Part *part = m_rows.at(index).part;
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

/// Decides on the row \p index, which has the id of the different entry \p other. If \p isUnrelated is true,
/// the source has used the id again for another row.
Result<void> IdMatcher::resolveChangedRow(qsizetype index, const CandidateEntry &other, bool isUnrelated)
{
    // A row that is kept in addition to the entry is identified by its content.
    const PlannedRow row = m_rows.at(index);
    const RecordId contentId = IdScope(row.destination().trackerId)
                                   .apply(rowContentId(*row.part->reader, *row.entry, row.content()));
    const RecordId combinedId = IdScope(m_rows.ids[index].toString()).apply(contentId);
    const bool hasSourceId = row.part->reader->profile().find(ColumnRole::Id) != nullptr;
    m_rows.ids[index] = hasSourceId && !isUnrelated ? contentId : combinedId;
    TRY_ASSIGN(const QList<IdState> states,
               importedIdStates(m_store, {hasSourceId ? contentId : combinedId, combinedId}));
    if (states.count(IdState::Unused) < states.size() || m_rows.pairedIds.contains(combinedId))
        return {};
    if (isUnrelated)
        m_rows.outcomes[index] = RowOutcome::New;
    else
        m_rows.resolveSimilar(index, m_rows.draftAt(index), other);
    return {};
}

/// Recognizes the rows that Daybook 3.0 has imported under other ids, and gives those ids to the new rows.
Result<void> IdMatcher::matchVersion3Ids(const Progress &progress)
{
    if (!m_rows.outcomes.contains(RowOutcome::New))
        return {};
    TRY_ASSIGN(Version3Ids earlier, Version3Ids::of(m_plan, progress));
    for (qsizetype i = 0; i < earlier.ids.size(); ++i)
        earlier.ids[i] = earlier.ids[i].isNull() ? RecordId() : scopeAt(i).apply(earlier.ids[i]);
    numberOccurrences(earlier.ids);
    const auto hasSourceId = [this](qsizetype i) {
        return !m_rows.at(i).part->reader->textOf(m_rows.at(i).content().row, ColumnRole::Id).isEmpty();
    };
    // The rows of other files can have had the same id from the source, so the entry must confirm it.
    QList<UsedId> unconfirmed;
    qint64 agreement = 0;
    TRY(lookUp(earlier.ids, earlier.trackerIds, progress, [&](const UsedId &used) -> Result<void> {
        if (!hasSourceId(used.index)) {
            markAsKnown(used);
            return {};
        }
        const EntryFields draft = m_rows.draftAt(used.index);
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
        if (m_rows.outcomes[i] == RowOutcome::New && !earlier.ids[i].isNull() && !hasSourceId(i))
            m_rows.ids[i] = earlier.ids[i];
    }
    return {};
}

/// The rows of version 1.0 that still exist are found by their contents.
Result<void> IdMatcher::matchDeletedVersion1Rows(const Progress &progress)
{
    for (qsizetype index = 0; const ImportPlan::Part &part : m_plan.parts()) {
        QList<bool> isOld;
        for (const SeriesDestination &destination : part.destinations)
            isOld += m_trackers.forId(destination.trackerId).stored.record &&
                     std::ranges::any_of(m_trackers.originsOf(destination.trackerId), Version1Ids::appliesTo);
        Version1Ids oldIds(*part.reader);
        for (const RowEntry &entry : part.reader->entries()) {
            RowOutcome &outcome = m_rows.outcomes[index++];
            if (!isOld[entry.series])
                continue;
            TRY(progress.check());
            const RecordId id = oldIds.next(entry, part.reader->contentOf(entry));
            TRY_ASSIGN(const QList<IdState> states, importedIdStates(m_store, {id}));
            if (outcome == RowOutcome::New && states.first() == IdState::Deleted)
                outcome = RowOutcome::Deleted;
        }
    }
    return {};
}

/// Applies the Table::corrections of the new rows. The user must confirm the deletion of an entry.
Result<void> IdMatcher::applyCorrections(const Progress &progress)
{
    QList<RecordId> targets;
    QList<qsizetype> withdrawals;
    for (qsizetype i = 0; i < m_rows.count(); ++i) {
        const PlannedRow row = m_rows.at(i);
        const auto &corrections = row.part->reader->table().corrections;
        const auto correction = corrections.constFind(row.entry->row);
        if (correction == corrections.cend() || m_rows.outcomes[i] != RowOutcome::New)
            continue;
        targets.resize(m_rows.count());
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
        const Tracker &tracker = m_plan.tracker(m_rows.at(i).destination().trackerId);
        m_rows.matchedIds += record.id;
        if (choice == SimilarRows::Update) {
            m_rows.withdrawn.insert(i, record);
            m_rows.drafts.insert(i, countedLike(tracker, m_rows.draftAt(i), stored))->label = stored.label;
        } else if (!choice && m_rows.similarCount++ == 0) {
            m_rows.similarExample =
                (withdrawals.contains(i) ? tr("Line %1 withdraws the payment “%2”.")
                                         : tr("Line %1 replaces the payment “%2”."))
                    .arg(QString::number(m_rows.at(i).content().row.line), entrySummary(tracker, stored));
        }
        return {};
    }));
    for (const qsizetype i : std::as_const(withdrawals))
        m_rows.outcomes[i] = RowOutcome::Withdrawn;
    // The remaining targets have no entry. They are rows of this file, or of a file that is imported later.
    QSet<RecordId> unknown;
    for (qsizetype i = 0; i < targets.size(); ++i) {
        if (targets[i].isNull())
            continue;
        const RecordId &trackerId = m_rows.at(i).destination().trackerId;
        unknown += targets[i];
        if (const RecordId id = IdScope(trackerId).apply(targets[i]); !m_rows.leftOut.contains(id, trackerId))
            m_rows.newlyLeftOut.insert(id, trackerId);
    }
    for (qsizetype i = 0; i < targets.size(); ++i) {
        if (m_rows.outcomes[i] == RowOutcome::New && unknown.contains(m_rows.ids[i]))
            m_rows.outcomes[i] = RowOutcome::Withdrawn;
        if (m_rows.outcomes[i] == RowOutcome::Withdrawn)
            m_rows.uncounted.insert(&m_rows.at(i).destination(), m_rows.at(i).entry);
    }
    return {};
}

} // namespace daybook
