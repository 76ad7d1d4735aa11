#include "models/store/readingquery.h"

#include "models/entry/fieldtext.h"
#include "models/entry/paymentshares.h"
#include "models/overview/cardfigures.h"
#include "models/overview/dueitems.h"
#include "models/overview/viewreadings.h"
#include "models/statistics/tally.h"
#include "models/store/entryqueries.h"
#include "models/store/entrystore.h"
#include "models/store/offlineimports.h"
#include "models/subjects/habit/habitcomparison.h"
#include "models/subjects/meter/rowfigures.h"
#include "models/subjects/money/cashflow.h"
#include "models/subjects/subject.h"
#include "models/tracker/labelrename.h"
#include "sync/internal/textsearch.h"

#include <algorithm>
#include <map>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

void addRepetitionOmission(TrackerStatistics &statistics, const Repetitions &repetitions)
{
    for (const QDate date : repetitions) {
        if (statistics.period.range.contains(date))
            addOmission(statistics.omissions, {Omission::Kind::Repeated});
    }
}

Result<RowFigures> withEntryIds(const RecordReader &reader, const ReadingFigures &figures,
                                const Progress &progress)
{
    RowFigures byId;
    for (const auto &[fieldKey, values] : figures.asKeyValueRange()) {
        QList<qint64> keys = values.keys();
        std::ranges::sort(keys); // The order of storage is the fastest to read.
        TRY_ASSIGN(auto row, reader.cursorAt(entryCollection().name, keys, {u"confirmed"_s}));
        for (QHash<RecordId, qint64> &column = byId[fieldKey];;) {
            TRY(progress.check());
            TRY_ASSIGN(const bool hasRow, row.next());
            if (!hasRow)
                break;
            column.insert(row.id(), values.value(row.key()));
        }
    }
    return byId;
}

/// Returns the value of TrackerStatistics::calculated for the statistics of the calculated field.
std::optional<Rational> calculatedFigure(const Tracker &tracker, const TrackerStatistics &calculated)
{
    const FieldStatistics &values = calculated.overall.fields.first();
    if (traitsOf(tracker).showsLatestResult && !calculated.points.isEmpty())
        return fromSteps(calculated.tracker.fields.last(),
                         calculated.points.last().values.front().value_or(0));
    return isAveraged(calculated.tracker.kind) ? values.mean : values.total;
}

/// Returns the trackers that get a summary.
QList<Tracker> trackersToSummarize(const TrackerList &list)
{
    const QList<Tracker> listed = list.listed();
    std::vector<const Tracker *> ranking;
    for (const Tracker &tracker : listed)
        ranking.push_back(&tracker);
    const auto rank = [](const Tracker *tracker) {
        return std::tuple(!tracker->isArchived(), tracker->stored.record.has_value(),
                          tracker->stored.latestEntryAt);
    };
    std::stable_sort(ranking.begin(), ranking.end(),
                     [&rank](const Tracker *a, const Tracker *b) { return rank(b) < rank(a); });
    QList<Tracker> selected;
    for (const Tracker *tracker : ranking) {
        if (selected.size() < TrackerOverview::maxSummaries || hasReminders(*tracker))
            selected.append(*tracker);
    }
    return selected;
}

/// A view hides fields, so it could not tell which of them are namesakes.
Tracker withUniqueFieldNames(const Tracker &tracker)
{
    Tracker renamed = tracker;
    for (TrackerField &field : renamed.fields)
        field.name = tracker.uniqueNameOf(field);
    return renamed;
}

/// Returns the thousandths of \p value, which belongs to \p entry, that count for the filter \p label.
qint64 filteredShare(const EntryFields &entry, const Quantity &value, const std::optional<QString> &label)
{
    if (!label || entry.parts.isEmpty() || !isCurrency(value.unit))
        return value.number.thousandths();
    qint64 sum = 0;
    for (const auto shares = sharesOf(value.number.thousandths(), entry.parts, entry.label);
         const PaymentShare &share : shares)
        sum += foldCase(share.label) == foldCase(*label) ? share.thousandths : 0;
    return sum;
}

/// Sets LabelBudget::due for the labels of \p statistics.
Result<void> addDueItemsToLabels(const EntrySource &source, const Tracker &tracker,
                                 TrackerStatistics &statistics)
{
    if (std::ranges::none_of(statistics.labels,
                             [](const LabelTotal &total) { return total.budget.has_value(); }))
        return {};
    const TrackerField field = statistics.tracker.visibleFields().constFirst();
    TRY_ASSIGN(const QList<EntryFields> entries, readDueEntries(source, tracker, statistics.period.range));
    for (const EntryFields &entry : entries) {
        const std::optional<Quantity> value = entry.value(field.key);
        if (!field.toDisplay(value))
            continue;
        for (const auto shares = sharesOf(value->number.thousandths(), entry.parts, entry.label);
             const PaymentShare &share : shares) {
            const Quantity due{shareAmount(share.thousandths), value->unit};
            for (LabelTotal &total : statistics.labels) {
                if (total.budget && foldCase(total.label) == foldCase(share.label))
                    total.budget->due = total.budget->due + field.spentIn(*field.toDisplay(due));
            }
        }
    }
    return {};
}

/// Returns the notes to mark in the chart of \p statistics. See "Notes" in statistics.md.
Result<QList<EntryNote>> readNotes(const RecordReader &reader, const TrackerStatistics &statistics)
{
    constexpr int maxNotes = 1000;
    constexpr int maxEntries = 20'000; // Finding the notes takes a second pass over the entries.
    QList<EntryNote> notes;
    // In a journal, every entry would have a mark.
    if (statistics.overall.count > maxEntries || statistics.tracker.countsNotes)
        return notes;
    const EntryFilter filter{.trackerId = statistics.tracker.id,
                             .from = statistics.overall.range.from,
                             .to = statistics.overall.range.to,
                             .dayStartHour = statistics.calendar.dayStartHour()};
    Query query =
        filter.toQuery({.direction = Qt::AscendingOrder}).where(u"note"_s, Query::NotEqual, QString());
    if (statistics.tracker.spendingField()) // The note of a payment only describes that payment.
        query = query.where(u"values"_s, Query::Equal, {});
    TRY_ASSIGN(const QList<Record> records, reader.records(query.limit(maxNotes + 1)));
    if (records.size() > maxNotes)
        return notes;
    for (const Record &record : records) {
        const EntryFields entry = EntryFields::from(record.fields);
        const bool hasValues = !entry.values.isEmpty();
        const bool isFiltered = statistics.label && foldCase(entry.label) != foldCase(*statistics.label);
        if (!hasValues || !(statistics.tracker.spendingField() || isFiltered))
            notes.append({entry.recordedAt, noteExcerpt(entry.note).simplified()});
    }
    return notes;
}

} // namespace

ReadingQuery::ReadingQuery(const RecordReader &reader, Progress progress)
    : m_reader(reader),
      m_entries(reader),
      m_progress(std::move(progress))
{
}

Result<TrackerStatistics> ReadingQuery::statistics(const StatisticsRequest &request, Instant now) const
{
    TRY_ASSIGN(const TrackerList trackers, readTrackerList(m_reader));
    TRY_ASSIGN(const auto settingRecords, m_reader.records(settingCollection().name));
    const Tracker tracker = withUniqueFieldNames(trackers.forId(request.trackerId));
    TRY_ASSIGN(const Repetitions repetitions, readRepetitions(m_entries, tracker, m_progress));
    const Calendar calendar(AccountSettings::from(settingRecords));
    const auto compute = [&](const QString &fieldKey) -> Result<TrackerStatistics> {
        TrackerView view = viewOf(tracker, fieldKey, calendar.dayAt(now));
        const bool isCalculated = tracker.calculatedField(fieldKey) != nullptr;
        const bool needsAllEntries =
            view.kind == TrackerKind::Meter || (isCalculated && Calculator(tracker, fieldKey).usesOdometer());
        const auto label = needsAllEntries ? std::nullopt : request.label;
        for (TrackerField &field : view.fields) {
            if (label && view.kind == TrackerKind::Amount) { // The target is for the total of all labels.
                field.minimum = field.maximum = std::nullopt;
                field.targetHistory.clear();
                const QString labelKey = foldCase(*label);
                const QList<Target> budgets = field.labelTargets.value(labelKey);
                field.labelTargets.clear();
                if (!budgets.isEmpty())
                    field.labelTargets.insert(labelKey, budgets);
            }
        }
        ViewReadings readings(m_entries, view, m_progress, repetitions, label);
        TRY_ASSIGN(TrackerStatistics computed, computeStatistics(readings.source(), view, request.period,
                                                                 calendar, now, request.bucketUnit));
        std::optional<ViewReadings> unfiltered; // The doses without the label would count as not recorded.
        if (label && traitsOf(tracker).hasPortions)
            unfiltered.emplace(m_entries, view, m_progress, repetitions);
        if (request.includesLabelsByMonth || !traitsOf(computed.tracker).hasPayments)
            TRY(subjectOf(computed.tracker)
                    .addStatistics(computed, (unfiltered ? *unfiltered : readings).source()));
        addIncomeOmissions(computed);
        computed.label = label;
        if (isCalculated && !Calculator(tracker, fieldKey).problem().isEmpty())
            computed.omissions.append({Omission::Kind::Formula, fieldKey});
        return computed;
    };
    TRY_ASSIGN(TrackerStatistics statistics, compute(request.fieldKey));
    if (const auto calculated = tracker.shownCalculatedFields();
        !calculated.isEmpty() && !tracker.calculatedField(request.fieldKey)) {
        TRY_ASSIGN(const TrackerStatistics other, compute(calculated.first().key));
        statistics.calculated = calculatedFigure(tracker, other);
        for (const Omission &omission : other.omissions) {
            if (!statistics.omissions.contains(omission))
                statistics.omissions += omission;
        }
    }
    addRepetitionOmission(statistics, repetitions);
    const bool isLeadingRatio =
        tracker.calculatedField(request.fieldKey) && request.fieldKey == leadingKeyOf(tracker);
    for (const QString &key : isLeadingRatio ? TrackerView::keysOf(tracker) : QStringList()) {
        if (tracker.calculatedField(key))
            continue;
        TRY_ASSIGN(const TrackerStatistics other, compute(key));
        for (qsizetype index = 0; const TrackerField &field : other.tracker.visibleFields()) {
            const std::optional<Rational> &total = other.overall.fields.at(index++).total;
            if (total && total->sign() != 0 && field.type != FieldType::CheckMark)
                statistics.relatedTotals.append({field, *total});
        }
    }
    if (statistics.tracker.kind != TrackerKind::Meter) {
        constexpr int maxLabels = 100;
        TRY_ASSIGN(statistics.usedLabels, recentLabels(m_reader, tracker.id, maxLabels));
        for (const LabelTotal &total :
             std::as_const(statistics.labels)) { // A late entry can have an old date.
            if (currentLabel(tracker, total.label) != total.label)
                statistics.usedLabels += total.label;
        }
    }
    TRY_ASSIGN(statistics.dueTotal, readDueTotal(m_entries, tracker, statistics.tracker, request.period));
    TRY(addDueItemsToLabels(m_entries, tracker, statistics));
    TRY_ASSIGN(statistics.notes, readNotes(m_reader, statistics));
    return statistics;
}

Result<RowFigures> ReadingQuery::rowFigures(const RecordId &trackerId, const DateRange &range) const
{
    TRY_ASSIGN(const TrackerList trackers, readTrackerList(m_reader));
    const Tracker tracker = trackers.forId(trackerId);
    if (rowFigureFields(tracker).isEmpty())
        return RowFigures();
    TRY_ASSIGN(const auto settingRecords, m_reader.records(settingCollection().name));
    TRY_ASSIGN(const Repetitions repetitions, readRepetitions(m_entries, tracker, m_progress));
    // A list shows the date of an entry's own clock, but a meter uses the time zone of the account.
    const DateRange days{range.from.isValid() ? range.from.addDays(-2) : QDate(1000, 1, 1),
                         range.to.isValid() ? range.to.addDays(2) : QDate(9999, 1, 1)};
    ReadingFigures figures;
    for (const QString &key : TrackerView::keysOf(tracker)) {
        const TrackerView view(tracker, key);
        ViewReadings readings(m_entries, view, m_progress, repetitions);
        if (view.kind == TrackerKind::Meter) {
            const Calendar calendar(AccountSettings::from(settingRecords));
            TRY_ASSIGN(const ReadingFigures used, rowConsumptions(readings.source(), view, calendar, days));
            figures.insert(used);
        } else if (tracker.calculatedField(key) && Calculator(tracker, key).usesOdometer()) {
            TRY(readings.source().scan(days, Qt::AscendingOrder, [&](const Reading &reading) {
                if (const auto &value = reading.values.front())
                    figures[key].insert(reading.key, *value);
                return true;
            }));
        }
    }
    return withEntryIds(m_reader, figures, m_progress);
}

Result<FieldComparison> ReadingQuery::comparison(const FieldComparisonRequest &request, Instant now) const
{
    TRY_ASSIGN(const TrackerList trackers, readTrackerList(m_reader));
    // Tomorrow in UTC is today or later in every time zone.
    const QDate tomorrow = EntryTime(OffsetDateTime{now, {}}).date().addDays(1);
    const QDate last = request.range.to.isValid() ? request.range.to : tomorrow;
    const DateRange range{std::max(request.range.from, last.addDays(1 - FieldComparison::maxDays)), last};
    const auto valuesOf = [&](const FieldComparisonRequest::Side &side, int offset) -> Result<DayValues> {
        const DateRange days{range.from.addDays(offset), range.to.addDays(offset)};
        constexpr int margin = DayValues::maxDaysWithoutEntry;
        const Period period{{days.from.addDays(-margin), days.to.addDays(margin)}};
        TRY_ASSIGN(const auto computed,
                   statistics({side.trackerId, period, PeriodUnit::Day, side.fieldKey}, now));
        const auto read = traitsOf(computed.tracker).hasCheckedDays ? habitDayValues : DayValues::from;
        return read(trackers.forId(side.trackerId), computed, days);
    };
    TRY_ASSIGN(const DayValues first, valuesOf(request.first, 0));
    const int secondOffset = request.isNextDay ? 1 : 0;
    TRY_ASSIGN(const DayValues second, valuesOf(request.second, secondOffset));
    return FieldComparison{first, second, request.isNextDay};
}

Result<SearchTotals> ReadingQuery::searchTotals(const EntryFilter &filter) const
{
    // Unlike a cursor, ids() can be canceled while it skips the entries that do not match.
    TRY_ASSIGN(const QList<RecordId> ids, m_reader.ids(filter.toQuery(), m_progress));
    constexpr qsizetype batchSize = 500;
    std::map<std::tuple<RecordId, QString, QString>, WideSum> thousandths; // By tracker, field and unit.
    for (qsizetype first = 0; first < ids.size(); first += batchSize) {
        TRY(m_progress.check());
        TRY_ASSIGN(const QList<Entry> entries, readEntries(m_reader, ids.mid(first, batchSize)));
        for (const Entry &entry : entries) {
            for (const auto &[key, value] : entry.fields.values.asKeyValueRange())
                thousandths[{entry.fields.trackerId, key, value.unit}].add(
                    filteredShare(entry.fields, value, filter.label));
        }
    }
    TRY_ASSIGN(const TrackerList trackers, readTrackerList(m_reader));
    SearchTotals totals{ids.size()};
    for (const auto &[source, sum] : thousandths) {
        const auto &[trackerId, key, unit] = source;
        totals.add(trackers.forId(trackerId), key, sum.dividedBy(1000), unit);
    }
    return totals;
}

Result<TrackerOverview> ReadingQuery::overview(Instant now) const
{
    TRY_ASSIGN(const auto definitions, trackerRecords(m_reader));
    TRY_ASSIGN(const auto settingRecords, m_reader.records(settingCollection().name));
    TRY_ASSIGN(const auto latest, latestEntries(m_reader));
    TrackerOverview overview{TrackerList(definitions, latest), AccountSettings::from(settingRecords)};
    for (const Record &record : definitions + settingRecords) {
        if (isUnsynced(record.sync.state))
            overview.unsyncedRecords.append(record);
    }

    const Calendar calendar(overview.settings);
    for (const Tracker &tracker : trackersToSummarize(overview.trackers)) {
        const Result<TrackerSummary> summary = readSummary(m_entries, tracker, calendar, now, m_progress);
        if (!summary && summary.error().kind == ErrorKind::InvalidValue)
            continue; // The tracker's own page explains that error.
        if (!summary)
            return summary.error();

        overview.summaries[tracker.id] = *summary;
    }
    const QDate today = calendar.dayAt(now);
    for (const Tracker &tracker : overview.trackers.listed()) {
        TRY(m_progress.check());
        TRY_ASSIGN(const QList<DueItem> items, dueItems(m_entries, tracker, today));
        overview.dueItems += items;
    }
    std::ranges::stable_sort(overview.dueItems, {}, &DueItem::day);
    return overview;
}

Result<QList<UnlikelyEntry>> ReadingQuery::unlikelyEntries(const RecordId &trackerId,
                                                           const DateRange &days) const
{
    TRY_ASSIGN(const TrackerList trackers, readTrackerList(m_reader));
    const auto readUpTo = [&](QDate lastDay) {
        const EntryFilter filter{.trackerId = trackerId, .to = lastDay};
        return m_reader.records(filter.toQuery().limit(maxExaminedEntries), m_progress);
    };
    TRY_ASSIGN(QList<Record> records, readUpTo({}));
    if (records.size() == maxExaminedEntries && days.to.isValid() &&
        days.from <= Entry::from(records.last()).fields.recordedAt.date()) {
        TRY_ASSIGN(records, readUpTo(days.to));
    }
    QList<Entry> entries;
    for (const Record &record : std::as_const(records))
        entries.prepend(Entry::from(record));
    const Tracker tracker = trackers.forId(trackerId);
    QList<UnlikelyEntry> unlikely = findUnlikelyEntries(tracker, entries);
    TRY(addDeletedPayments(m_reader, tracker, entries, unlikely));
    TRY(addTransferSides(m_reader, trackers, tracker, entries, unlikely));
    return unlikely;
}

} // namespace daybook
