#include "models/import/rowmatcher.h"

#include "models/entry/entryscan.h"
#include "models/entry/importedid.h"
#include "models/import/rowidentity.h"
#include "models/import/version1ids.h"
#include "models/store/entryqueries.h"
#include "models/store/entrystore.h"
#include "models/subjects/journal/notelimit.h"
#include "models/subjects/money/import/pairfinder.h"
#include "models/subjects/money/import/paymentreview.h"
#include "models/subjects/money/paymentmatcher.h"
#include "models/subjects/subject.h"
#include "models/tracker/valuetext.h"

#include <map>
#include <numeric>

using namespace Qt::StringLiterals;
using namespace std::chrono;

namespace daybook {

namespace {

constexpr qsizetype lookUpSize = 500;
/// The number of new entries of each series that the checks examine.
constexpr qsizetype maxCheckedEntries = 1000;
/// The number of entries with which findUnusualValue() compares a row.
constexpr qsizetype maxEarlierEntries = 10;

/// Returns true if \p a and \p b have the same second, or the same date and no time.
bool isSameTime(const EntryTime &a, const EntryTime &b)
{
    if (!a.time() || !b.time())
        return a == b;
    return floor<seconds>(a.time()->instant) == floor<seconds>(b.time()->instant);
}

/// Returns true if \p a and \p b are equal to three decimal places of the display unit. \p field can be null.
bool isSameValue(const TrackerField *field, const Quantity &a, const Quantity &b)
{
    if (!field || (a.unit == b.unit && !field->isDuration()))
        return a == b;
    const auto first = field->toDisplay(a);
    const auto second = field->toDisplay(b);
    return first && second && first->toString() == second->toString();
}

/// Returns \p row as a transfer or as income if \p entry is one. A statement does not show the difference.
EntryFields countedLike(const Tracker &tracker, const EntryFields &row, const EntryFields &entry)
{
    const auto kindOf = [&tracker](const EntryFields &fields) {
        return paymentOf(tracker, fields).value_or(Payment()).kind;
    };
    if (entry.value(transferKey))
        return withPaymentKind(tracker, row, PaymentKind::Transfer);
    if (kindOf(entry) == PaymentKind::Income && kindOf(row) == PaymentKind::Refund)
        return withPaymentKind(tracker, row, PaymentKind::Income);
    return row;
}

/// Describes how the values of a row relate to those of an entry.
struct ValueComparison
{
    bool hasEqual = false; ///< without any values, the notes are compared
    bool hasDifferent = false;
    bool hasAdditional = false; ///< the row has a value other than 0 that the entry lacks

    ValueComparison(const Tracker &tracker, const EntryFields &row, const EntryFields &entry)
    {
        const EntryValues &stored = entry.values;
        const EntryValues values = countedLike(tracker, row, entry).values;
        hasEqual = stored.isEmpty() && values.isEmpty() && row.note.simplified() == entry.note.simplified();
        for (const auto &[key, value] : values.asKeyValueRange()) {
            if (!stored.contains(key))
                hasAdditional |= value.number != Decimal();
            else if (isSameValue(tracker.field(key), value, stored[key]))
                hasEqual = true;
            else
                hasDifferent = true;
        }
    }

    bool agree() const { return hasEqual && !hasDifferent; }
};

/// Returns true if \p entry, which has the date of \p row, may record the same event at another time.
bool isSameEvent(const Tracker &tracker, const EntryFields &row, const EntryFields &entry)
{
    if (const auto rule = traitsOf(tracker).importRules.isSameEvent)
        return rule(tracker, row, entry);
    const auto &first = row.recordedAt.time();
    const auto &second = entry.recordedAt.time();
    return first && second && abs(first->instant - second->instant) <= 1h &&
           ValueComparison(tracker, row, entry).agree();
}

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
    numberOccurrences();
    TRY(matchIds(progress));
    if (m_request.skipDuplicates && !m_request.restoresDeleted)
        TRY(matchDeletedVersion1Rows(progress));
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
             {{tr("Update Entries"), u"similar"_s, u"update"_s},
              {tr("Keep Both"), u"similar"_s, u"keep-both"_s},
              {tr("Skip These Rows"), u"similar"_s, u"skip"_s}}});
    for (const qint64 number : m_plan.options().rejectedPairs) {
        const Outcome outcome = m_outcomes.value(number - 1, Outcome::New);
        if (std::ranges::count(m_report.pairs, number, &ImportPair::number) == 0 &&
            outcome != Outcome::Existing && outcome != Outcome::LeftOut)
            return importFileError(
                tr("The file has no pair %1. Preview the import to see the pairs.").arg(number));
    }
    if (!m_report.pairs.isEmpty() && !m_plan.options().confirmsPairs.has_value())
        m_report.ask({ImportQuestion::Topic::Pairs,
                      tr("Rows that are probably recorded or due already: %L1. Each pair becomes one entry "
                         "with the amount of its row.")
                          .arg(m_report.pairs.size()),
                      {{tr("Confirm Pairs"), u"pairs"_s, u"confirm"_s},
                       {tr("Keep Both"), u"pairs"_s, u"keep-both"_s}}});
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

/// Equal rows of one file are different entries. Equal rows in two files of an archive overlap.
void RowMatcher::numberOccurrences()
{
    std::vector<qint32> order(size_t(m_ids.size()));
    std::iota(order.begin(), order.end(), 0);
    std::ranges::sort(order, {}, [this](qint32 i) { return std::tuple(m_ids.at(i), i); });
    RecordId first;
    const Table *table = nullptr;
    int occurrence = 0;
    int usedCount = 0;
    for (const qint32 i : order) {
        const bool isRepeated = m_ids[i] == first;
        const Table *previous = std::exchange(table, &rowAt(i).part->reader->table());
        first = m_ids[i];
        const bool isRepeatedInFile = isRepeated && previous && previous->fileName == table->fileName;
        occurrence = isRepeatedInFile ? occurrence + 1 : 0;
        if (!isRepeated)
            usedCount = 0;
        if (occurrence > 0)
            m_ids[i] = IdScope(u"#%1"_s.arg(occurrence)).apply(first);
        if (occurrence < usedCount && m_outcomes[i] == Outcome::New)
            m_outcomes[i] = Outcome::Existing;
        usedCount = std::max(usedCount, occurrence + 1);
    }
}

/// Looks up the id of each row in its destination, and in the trackers that were merged into it.
Result<void> RowMatcher::matchIds(const Progress &progress)
{
    QHash<RecordId, QList<IdScope>> origins;
    for (const ImportSeries &series : std::as_const(m_report.series)) {
        QList<IdScope> &scopes = origins[series.tracker.id] = {};
        if (series.isNewTracker)
            continue;
        for (const RecordId &id : m_trackers.originsOf(series.tracker.id))
            scopes.emplaceBack(id);
    }
    TRY_ASSIGN(m_pairedIds, pairedEntryIds(m_store));
    for (qsizetype start = 0; start < entryCount(); start += lookUpSize) {
        TRY(progress.check());
        QList<RecordId> ids;
        QList<qsizetype> rows;
        for (qsizetype i = start; i < std::min(start + lookUpSize, entryCount()); ++i) {
            if (m_outcomes[i] != Outcome::New)
                continue;
            const SeriesDestination &destination = rowAt(i).destination();
            const QList<IdScope> &scopes =
                destination.idScopes.isEmpty() ? origins[destination.trackerId] : destination.idScopes;
            for (const IdScope &scope : scopes) {
                ids += scope.apply(scopes.first().apply(m_ids[i]));
                rows += i;
            }
        }
        TRY_ASSIGN(const QList<IdState> states, importedIdStates(m_store, ids));
        for (qsizetype k = 0; k < ids.size(); ++k) {
            const qsizetype i = rows[k];
            const RecordId entryId = states[k] == IdState::Present ? ids[k] : m_pairedIds.value(ids[k]);
            const bool isDeleted = states[k] == IdState::Deleted || m_pairedIds.contains(ids[k]);
            if (!m_request.skipDuplicates) {
                if (!entryId.isNull()) // The copy needs a new id.
                    m_ids[i] = RecordId();
            } else if (!entryId.isNull()) {
                m_outcomes[i] = Outcome::Existing;
                m_matchedIds += entryId;
                TRY(compareKnownRow(i, entryId));
            } else if (isDeleted && m_outcomes[i] == Outcome::New && !m_request.restoresDeleted) {
                m_outcomes[i] = Outcome::Deleted;
            }
        }
    }
    return {};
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

/// Finds out whether the row \p index has other values than when it became the entry \p id, because the
/// source has corrected it or the user has selected other columns.
Result<void> RowMatcher::compareKnownRow(qsizetype index, const RecordId &id)
{
    const Row row = rowAt(index);
    const bool hasNewSelection = row.part->mapping.isChanged && row.part->mapping.isCorrected;
    if (!row.part->reader->profile().find(ColumnRole::Id) && !hasNewSelection)
        return {};
    const EntryFields entry = m_plan.draftOf(*row.part, *row.entry, row.content());
    TRY_ASSIGN(const Record record, m_store.record(id));
    TRY_ASSIGN(const auto revisions, m_store.revisions(id));
    const auto isSame = [&](const Fields &other) {
        const EntryFields stored = EntryFields::from(other);
        const ValueComparison values(m_plan.tracker(entry.trackerId), entry, stored);
        const bool hasTypedDate = !stored.importedRow.isNull();
        return stored.trackerId != entry.trackerId ||
               (!values.hasDifferent && !values.hasAdditional &&
                (hasTypedDate || stored.recordedAt.date() == entry.recordedAt.date()));
    };
    if (record.deleted || isSame(record.fields) || std::ranges::any_of(revisions, isSame, &Revision::fields))
        return {};
    // A row that is kept in addition to the entry is identified by its content.
    const RecordId rowId = m_ids[index];
    m_ids[index] = IdScope(entry.trackerId).apply(rowContentId(*row.part->reader, *row.entry, row.content()));
    if (!row.part->reader->profile().find(ColumnRole::Id))
        m_ids[index] = IdScope(rowId.toString()).apply(m_ids[index]);
    TRY_ASSIGN(const QList<IdState> states, importedIdStates(m_store, {m_ids[index]}));
    if (states.first() == IdState::Unused)
        resolveSimilar(index, entry, {id, record.fields});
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

    // An entry goes to the row that resembles it most.
    enum Resemblance { Same, SameValues, SameText, SameTime };
    for (const Resemblance resemblance : {Same, SameValues, SameText, SameTime}) {
        for (const qsizetype i : std::as_const(rows)) {
            TRY(progress.check());
            if (m_outcomes[i] != Outcome::New)
                continue;
            const EntryFields entry = draftAt(i);
            const EntryTime &time = entry.recordedAt;
            const ImportProfile &profile = rowAt(i).part->reader->profile();
            const bool hasSource = profile.find(ColumnRole::Id) || profile.find(ColumnRole::Account) ||
                                   !rowAt(i).part->reader->table().account.isEmpty();
            const auto sameDay =
                time.time() ? byTime.values(slotOf(time.date())) : timedByDay.values(time.date());
            const QList<const Candidate *> near = byTime.values(slotOf(time)) + sameDay;
            const bool isNamedByFile = rowAt(i).part->reader->series()[rowAt(i).entry->series].isNamedByFile;
            const auto isAtTime = [&time](const Candidate *other) {
                return !other->isRevision && isSameTime(time, other->entry.recordedAt);
            };
            const auto hasOneRowAndEntryAtTime = [&] {
                const auto isRowAtTime = [&](qsizetype row) {
                    return isSameTime(time, rowAt(row).entry->recordedAt());
                };
                return std::ranges::count_if(near, isAtTime) == 1 &&
                       std::ranges::count_if(rowsByTime.values(slotOf(time)), isRowAtTime) == 1;
            };
            const auto found = std::ranges::find_if(near, [&](const Candidate *other) {
                const QDate booked = other->entry.bookingDate;
                const bool hasOtherRow = booked.isValid() && booked != time.date();
                const bool isLeftToPairs =
                    resemblance == SameValues && (hasOtherRow || m_repeatedImports.contains(other->id));
                if (m_matchedIds.contains(other->id) || isLeftToPairs ||
                    (other->isRevision && resemblance != Same))
                    return false;
                const EntryFields &stored = other->entry;
                const ValueComparison values(tracker, entry, stored);
                const bool isImported = other->id.isDerived() || !stored.importedRow.isNull();
                const bool hasSameText = stored.note.simplified() == entry.note.simplified() &&
                                         (stored.label == entry.label ||
                                          (isAmount && entry.label.isEmpty() && !entry.note.isEmpty()));
                // A typed payment is left to matchPairs(), unless the row is its copy from a spreadsheet
                // export, in which the user can have corrected the amount.
                const bool canBeCorrected = isNamedByFile && hasSameText && resemblance >= SameText;
                if (!isImported && paymentOf(tracker, stored) && !canBeCorrected)
                    return resemblance == Same && isNamedByFile && hasSameText && values.agree() &&
                           !values.hasAdditional;
                if (resemblance == SameText)
                    return isAtTime(other) && hasSameText && values.hasDifferent &&
                           !(entry.note + entry.label).isEmpty();
                if (resemblance == SameTime) {
                    const bool lacksNote = stored.note.isEmpty() || entry.note.isEmpty();
                    const bool fitsAmount = values.hasDifferent && lacksNote;
                    const bool fitsLabel = stored.label == entry.label || stored.label.isEmpty();
                    const bool fits = isAmount ? fitsAmount : fitsLabel;
                    return fits && isAtTime(other) && hasOneRowAndEntryAtTime();
                }
                // A typed time is not exact, but a sensor can repeat a value within a minute.
                if (!values.agree() || (isImported && time.time() && stored.recordedAt.time() &&
                                        !isSameTime(time, stored.recordedAt)))
                    return false;
                // Equal payments can go to different payees, or come from different accounts.
                const auto hasFittingNote = [&] {
                    if (isImported)
                        return stored.note.contains(entry.note) && !(isAmount && hasSource);
                    return !isAmount || entry.note.isEmpty() ||
                           entry.note.contains(stored.note, Qt::CaseInsensitive);
                };
                const bool isSameLabel = isAmount || stored.label == entry.label || stored.label.isEmpty() ||
                                         entry.label.isEmpty();
                return isSameLabel && (resemblance != Same || (!values.hasAdditional && hasFittingNote()));
            });
            if (found == near.end())
                continue;
            m_matchedIds += (*found)->id;
            m_outcomes[i] = Outcome::Existing;
            if (resemblance != Same)
                resolveSimilar(i, entry, **found);
            if (m_outcomes[i] == Outcome::New) // Keep Both: the row needs no other entry.
                rowsByTime.insert(slotOf(time), i);
        }
    }
    if (!isAmount)
        matchEvents(tracker, candidates);
    return {};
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
                  {tr("Skip Numbers Other Than 0 and 1"), u"allow"_s, u"off-scale"_s}}});
        if (field.type != FieldType::Rating)
            continue;
        m_report.ask({ImportQuestion::Topic::Scale,
                      tr("Line %1 has the rating %2, but the scale of “%3” has whole numbers from 1 to %4. "
                         "Does the file use another scale?")
                          .arg(QString::number(row.content().row.line),
                               draftAt(index).values.value(key).number.toUserText(QLocale()), tracker.title(),
                               QString::number(field.ratingWords.size())),
                      {otherTrackerAnswer(row.destination()),
                       {tr("Skip Ratings Outside the Scale"), u"allow"_s, u"off-scale"_s}}});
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
    TRY_ASSIGN(const LeftOutRows earlier, leftOutRows(m_store));
    for (qsizetype i = 0; i < entryCount() && !(earlier.isEmpty() && choices.isEmpty()); ++i) {
        const RecordId &trackerId = rowAt(i).destination().trackerId;
        const RecordId id = IdScope(trackerId).apply(m_ids[i]);
        const bool wasLeftOut = std::ranges::any_of(earlier.values(id), [&](const RecordId &other) {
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
             {{tr("Import Into “%1”").arg(other.title()), u"map"_s,
               destination.name + u'=' + m_trackers.uniqueNameOf(other)},
              {tr("Import Anyway"), u"allow"_s, u"copies"_s}}});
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
                    {tr("The File Has %1").arg(unit), u"unit"_s, column.toString() + u'=' + unit});
        }
    }
    question.answers += otherTrackerAnswer(firstRow.destination());
    question.answers.append({tr("Import Anyway"), u"allow"_s, u"far-values"_s});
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
