#include "models/import/match/contentmatcher.h"

#include "models/entry/entryscan.h"
#include "models/import/match/contentcomparison.h"
#include "models/store/entryqueries.h"
#include "models/store/entrystore.h"
#include "models/subjects/money/import/pairfinder.h"
#include "models/subjects/money/import/transferhistory.h"
#include "models/subjects/money/import/typedparts.h"
#include "models/subjects/money/paymentmatcher.h"
#include "models/subjects/subject.h"
#include "models/tracker/valuetext.h"

using namespace Qt::StringLiterals;
using namespace std::chrono;

namespace daybook {

ContentMatcher::ContentMatcher(const EntryStore &store, const Tracker &tracker, ImportRows &rows,
                               ImportReport &report)
    : m_store(store),
      m_tracker(tracker),
      m_rows(rows),
      m_report(report)
{
}

Result<void> ContentMatcher::match(const Progress &progress)
{
    TRY(findRepeatedImports(progress));
    if (m_tracker.stored.latestEntryAt)
        TRY(matchContents(progress));
    if (m_tracker.stored.record)
        TRY(matchPairs());
    return {};
}

Result<void> ContentMatcher::findRepeatedImports(const Progress &progress)
{
    if (!m_tracker.spendingField() || !m_tracker.stored.latestEntryAt)
        return {};
    NewRows file;
    for (qsizetype i = 0; i < m_rows.count(); ++i) {
        if (m_rows.at(i).destination().trackerId != m_tracker.id)
            continue;
        const QDate day = m_rows.at(i).entry->recordedAt().date();
        file.days = {file.days.from.isNull() ? day : std::min(file.days.from, day),
                     std::max(file.days.to, day)};
        if (m_rows.outcomes[i] == RowOutcome::Existing &&
            (file.firstKnownDay.isNull() || day < file.firstKnownDay))
            file.firstKnownDay = day;
    }
    QList<qsizetype> rows = m_rows.newRowsOf(m_tracker.id);
    const auto dayAt = [this](qsizetype i) { return m_rows.at(i).entry->recordedAt().date(); };
    std::ranges::stable_sort(rows, {}, dayAt);
    constexpr qsizetype batchSize = 2000; // Limits the memory for a long file.
    for (qsizetype start = 0; start < rows.size(); start += batchSize) {
        TRY(progress.check());
        const QList<qsizetype> batch = rows.mid(start, batchSize);
        TRY_ASSIGN(const QList<Entry> imported,
                   importedPayments(m_store, m_tracker, {dayAt(batch.first()), dayAt(batch.last())},
                                    m_rows.matchedIds));
        if (imported.isEmpty())
            continue;
        file.rows = m_rows.entriesOf(batch);
        for (const QList<Entry> entries = repeatedImports(m_tracker, imported, file);
             const Entry &entry : entries)
            m_repeatedImports.insert(entry.id, entry);
    }
    return {};
}

Result<QList<CandidateEntry>> ContentMatcher::loadCandidates(const QSet<QDate> &days) const
{
    QList<CandidateEntry> candidates;
    const auto add = [&, trackerId = m_tracker.id.toString()](const RecordId &id, const Fields &fields,
                                                              bool isRevision) {
        const QDate day = QDate::fromString(fields.get<QString>(u"date"_s), Qt::ISODate);
        // An entry can have the same instant in another time zone.
        const bool isNear =
            days.contains(day) || days.contains(day.addDays(-1)) || days.contains(day.addDays(1));
        if ((isNear || fields.contains(u"importedRow"_s)) && fields.get<QString>(u"tracker"_s) == trackerId)
            candidates.append({id, fields, isRevision});
    };
    const auto [first, last] = std::ranges::minmax(days);
    const int margin = m_tracker.spendingField() ? maxPairDistance : 1;
    const EntryFilter filter{
        .trackerId = m_tracker.id, .from = first.addDays(-margin), .to = last.addDays(margin)};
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
        if (!m_rows.matchedIds.contains(current.id) && !isUndonePair)
            add(current.id, revision.fields, true);
    }));
    return candidates;
}

/// Compares each new row with the entries of its minute or day.
Result<void> ContentMatcher::matchContents(const Progress &progress)
{
    const auto slotOf = [](const EntryTime &recordedAt) -> std::pair<bool, qint64> {
        if (const auto &time = recordedAt.time())
            return {true, floor<minutes>(time->instant).time_since_epoch().count()};
        return {false, recordedAt.date().toJulianDay()};
    };
    const auto isInTracker = [&](qsizetype i) {
        return m_rows.at(i).destination().trackerId == m_tracker.id;
    };
    QSet<QDate> days;
    for (const qsizetype i : m_rows.newRowsOf(m_tracker.id))
        days += m_rows.at(i).entry->recordedAt().date();
    if (days.isEmpty())
        return {};
    TRY_ASSIGN(const QList<CandidateEntry> candidates, loadCandidates(days));
    const bool isAmount = m_tracker.aggregationOf(m_tracker.fields.first()) == TrackerKind::Amount;
    // The keys are true and a minute, or false and a day.
    QMultiHash<std::pair<bool, qint64>, const CandidateEntry *> byTime;
    QMultiHash<QDate, const CandidateEntry *> timedByDay;

    for (const CandidateEntry &candidate : candidates) {
        const EntryTime &time = candidate.entry.recordedAt;
        byTime.insert(slotOf(time), &candidate);
        if (time.time())
            timedByDay.insert(time.date(), &candidate);

        if (const QDate booked = candidate.entry.bookingDate; booked.isValid() && booked != time.date())
            byTime.insert(slotOf(booked), &candidate);
    }
    QMultiHash<std::pair<bool, qint64>, qsizetype> rowsByTime;
    QList<qsizetype> rows;
    for (qsizetype i = 0; i < m_rows.count() && !candidates.isEmpty(); ++i) {
        const EntryTime time = m_rows.at(i).entry->recordedAt();
        if (!isInTracker(i) || !(byTime.contains(slotOf(time)) || byTime.contains(slotOf(time.date())) ||
                                 (!time.time() && timedByDay.contains(time.date()))))
            continue;
        rowsByTime.insert(slotOf(time), i);
        if (m_rows.outcomes[i] == RowOutcome::New)
            rows += i;
    }

    for (const Verdict wanted :
         {Verdict::Repeated, Verdict::SameValues, Verdict::SameTimeAndText, Verdict::SameTime}) {
        for (qsizetype &i : rows) {
            TRY(progress.check());
            const EntryFields entry = m_rows.draftAt(i);
            const EntryTime &time = entry.recordedAt;
            const auto sameDay =
                time.time() ? byTime.values(slotOf(time.date())) : timedByDay.values(time.date());
            const QList<const CandidateEntry *> near = byTime.values(slotOf(time)) + sameDay;
            const auto isEntryAtTime = [&time](const CandidateEntry *other) {
                return !other->isRevision && isSameTime(time, other->entry.recordedAt);
            };
            const auto isRowAtTime = [&](qsizetype row) {
                return isSameTime(time, m_rows.at(row).entry->recordedAt());
            };
            const ProfileReader &reader = *m_rows.at(i).part->reader;
            const ComparedRow row{
                .fields = entry,
                .hasSource = reader.profile().find(ColumnRole::Id) ||
                             reader.profile().find(ColumnRole::Account) || !reader.table().account.isEmpty(),
                .namesTracker = reader.series()[m_rows.at(i).entry->series].isNamedByFile,
                .isAloneAtTime = wanted == Verdict::SameTime &&
                                 std::ranges::count_if(near, isEntryAtTime) == 1 &&
                                 std::ranges::count_if(rowsByTime.values(slotOf(time)), isRowAtTime) == 1};
            const auto found = std::ranges::find_if(near, [&](const CandidateEntry *other) {
                return !m_rows.matchedIds.contains(other->id) &&
                       compareContents(m_tracker, row, compared(*other, time.date())) == wanted;
            });
            if (found == near.end())
                continue;
            m_rows.matchedIds += (*found)->id;
            m_rows.outcomes[i] = RowOutcome::Existing;
            if (wanted != Verdict::Repeated)
                m_rows.resolveSimilar(i, entry, **found);
            i = -1; // Even if the user keeps both, the row needs no other entry.
        }
        rows.removeAll(-1);
    }
    if (!isAmount)
        matchEvents(candidates);
    return {};
}

/// Describes \p candidate for the comparison with a row of \p day.
ComparedEntry ContentMatcher::compared(const CandidateEntry &candidate, QDate day) const
{
    const QDate booked = candidate.entry.bookingDate;
    return {.fields = candidate.entry,
            .isImported = candidate.id.isDerived() || !candidate.entry.importedRow.isNull(),
            .isRevision = candidate.isRevision,
            .isPairCandidate =
                (booked.isValid() && booked != day) || m_repeatedImports.contains(candidate.id)};
}

/// Matches the remaining rows with the \p candidates that isSameEvent() accepts.
void ContentMatcher::matchEvents(const QList<CandidateEntry> &candidates)
{
    const bool hasOwnRule = traitsOf(m_tracker).importRules.isSameEvent != nullptr;
    QMultiHash<QDate, const CandidateEntry *> byDay;
    for (const CandidateEntry &candidate : candidates) {
        const bool isComparable = !candidate.id.isDerived() || hasOwnRule;
        if (isComparable && !candidate.isRevision && !m_rows.matchedIds.contains(candidate.id))
            byDay.insert(candidate.entry.recordedAt.date(), &candidate);
    }
    for (const QList<qsizetype> rows = m_rows.newRowsOf(m_tracker.id); const qsizetype i : rows) {
        const QDate day = m_rows.at(i).entry->recordedAt().date();
        if (!byDay.contains(day))
            continue;
        const EntryFields row = m_rows.draftAt(i);
        const QList<const CandidateEntry *> sameDay = byDay.values(day);
        const auto found = std::ranges::find_if(
            sameDay, [&](const CandidateEntry *other) { return isSameEvent(m_tracker, row, other->entry); });
        if (found == sameDay.end())
            continue;
        m_rows.outcomes[i] = RowOutcome::Existing;
        m_rows.resolveSimilar(i, row, **found);
        byDay.remove(day, *found);
    }
}

/// Pairs the new rows that repeat an imported payment, a typed payment, a recurring entry or a due
/// item.
Result<void> ContentMatcher::matchPairs()
{
    QList<qsizetype> rows = m_rows.newRowsOf(m_tracker.id);
    if (rows.isEmpty())
        return {};
    QMap<qsizetype, ExpectedPayment> partners;
    const auto unmatched = [this](QList<Entry> entries) {
        entries.removeIf([this](const Entry &entry) { return m_rows.matchedIds.contains(entry.id); });
        return entries;
    };
    const auto dateAt = [this](qsizetype i) { return m_rows.at(i).entry->recordedAt().date(); };
    const auto [first, last] = std::ranges::minmax(rows, {}, dateAt);
    TRY_ASSIGN(const QList<Entry> expected,
               expectedPayments(m_store, m_tracker, {dateAt(first), dateAt(last)}));
    if (expected.isEmpty() && m_repeatedImports.isEmpty())
        return {};
    TRY_ASSIGN(const TransferHistory history, TransferHistory::load(m_store, m_tracker));
    const auto withTransfers = [&](const QList<qsizetype> &indexes) {
        QList<Entry> entries = m_rows.entriesOf(indexes);
        for (qsizetype i = 0; i < entries.size(); ++i) {
            EntryFields &row = entries[i].fields;
            if (m_rows.plan()
                    .options()
                    .rows.value(indexes[i] + 1)
                    .isTransfer.value_or(history.precedentOf(row).has_value()))
                row = withPaymentKind(m_tracker, row, PaymentKind::Transfer);
        }
        return entries;
    };
    if (const QList<Entry> imported = unmatched(m_repeatedImports.values()); !imported.isEmpty()) {
        for (const auto pairs = matchImportedPayments(m_tracker, imported, withTransfers(rows));
             const PaymentPair &pair : pairs)
            partners.insert(rows.at(pair.actual), {imported.at(pair.expected)});
        rows.removeIf([&partners](qsizetype i) { return partners.contains(i); });
    }
    if (const QList<Entry> typed = unmatched(expected); !typed.isEmpty()) {
        for (const auto pairs = matchWholePayments(m_tracker, typed, withTransfers(rows));
             const auto &[row, payment] : pairs.asKeyValueRange())
            partners.insert(rows.at(row), payment);
    }
    for (const auto &[index, other] : std::as_const(partners).asKeyValueRange())
        TRY(addPair(index, other));
    return {};
}

/// Lists the row \p index with \p payment, and applies that pair unless the user has rejected it.
Result<void> ContentMatcher::addPair(qsizetype index, const ExpectedPayment &payment)
{
    const Entry &other = payment.entry;
    const Entry row{m_rows.ids[index], m_rows.draftAt(index)};
    const ImportOptions &options = m_rows.plan().options();
    const bool isDueItem = other.id.isNull();
    const bool isRejected = options.confirmsPairs == false || options.rejectedPairs.contains(index + 1);
    m_report.pairs.append({index + 1, m_rows.at(index).content().row.line,
                           entrySummary(m_tracker, countedLike(m_tracker, row.fields, other.fields)),
                           entrySummary(m_tracker, other.fields), isDueItem, isRejected});
    if (QString &text = m_report.pairs.last().entryText; !payment.otherParts.isEmpty())
        text = tr("%2, combined from %L1 entries").arg(payment.otherParts.size() + 1).arg(text);
    if (isRejected) { // The window must not ask about this pair again.
        m_rows.drafts.insert(index, row.fields)->isConfirmed = true;
    } else if (isDueItem) {
        // An offline device that adds the item uses this id too.
        m_rows.ids[index] = other.fields.occurrence->entryId();
        m_rows.drafts.insert(index, pairedWithRow(m_tracker, other.fields, row));
    } else {
        TRY_ASSIGN(const Record record, m_store.record(other.id));
        const CandidateEntry typed{record.id, record.fields};
        m_rows.outcomes[index] = RowOutcome::Updated;
        m_rows.updated.insert(index, typed);
        m_rows.drafts.insert(
            index, pairedWithRow(m_tracker, payment.otherParts.isEmpty() ? typed.entry : other.fields, row));
        for (const Entry &part : payment.otherParts)
            m_rows.sideEffects.insert(index, CheckedRow(part.toRecord()));
    }
    return {};
}

} // namespace daybook
