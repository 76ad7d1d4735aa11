#include "models/store/readingquery.h"

#include "models/statistics/calculatedreadings.h"
#include "models/store/entrystore.h"
#include "models/store/readingscanner.h"

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns the trackers that get a summary. Trackers that the user has set up precede imported categories.
QList<Tracker> trackersToSummarize(const TrackerList &list)
{
    const QList<Tracker> listed = list.listed();
    std::vector<const Tracker *> ranking;
    for (const Tracker &tracker : listed)
        ranking.push_back(&tracker);
    const auto rank = [](const Tracker *tracker) {
        return std::tuple(!tracker->isArchived, tracker->record.has_value(), tracker->latestEntryAt);
    };
    std::stable_sort(ranking.begin(), ranking.end(),
                     [&rank](const Tracker *a, const Tracker *b) { return rank(a) > rank(b); });
    QList<Tracker> selected;
    for (const Tracker *tracker : ranking) {
        if (selected.size() < TrackerOverview::maxSummaries || tracker->reminder)
            selected.append(*tracker);
    }
    return selected;
}

/// Groups \p trackerKeys by the result of foldTrackerKey().
QHash<QString, QStringList> spellingsByTracker(const QMap<QString, Instant> &trackerKeys)
{
    QHash<QString, QStringList> spellings;
    for (auto trackerKey = trackerKeys.keyBegin(); trackerKey != trackerKeys.keyEnd(); ++trackerKey)
        spellings[foldTrackerKey(*trackerKey)].append(*trackerKey);
    return spellings;
}

/// Returns the notes to mark in the chart of \p statistics. See "Notes" in statistics.md.
Result<QList<EntryNote>> readNotes(const RecordReader &reader, const TrackerStatistics &statistics)
{
    constexpr int maxNotes = 1000;
    constexpr int maxEntries = 20'000; // Finding the notes takes a second pass over the entries.
    QList<EntryNote> notes;
    if (statistics.overall.count > maxEntries)
        return notes;
    const EntryFilter filter{.trackerKey = statistics.tracker.key,
                             .from = statistics.overall.range.from,
                             .to = statistics.overall.range.to,
                             .dayStartHour = statistics.calendar.dayStartHour()};
    Query query =
        filter.toQuery({.direction = Qt::AscendingOrder}).where(u"note"_s, Query::NotEqual, QString());
    if (statistics.tracker.spendingField()) // The note of a payment only describes that payment.
        query = query.where(u"value"_s, Query::Equal, {});
    TRY_ASSIGN(const QList<Record> records, reader.records(query.limit(maxNotes + 1)));
    for (const Record &record : records.size() > maxNotes ? QList<Record>() : records) {
        const EntryFields entry = EntryFields::from(record.fields);
        const bool hasValues = entry.value || !entry.values.isEmpty();
        const bool isFiltered =
            statistics.label && foldTrackerKey(entry.label) != foldTrackerKey(*statistics.label);
        if (!hasValues || !(statistics.tracker.spendingField() || isFiltered))
            notes.append({entry.recordedAt, entry.note.simplified()});
    }
    return notes;
}

} // namespace

ReadingQuery::ReadingQuery(const RecordReader &reader, Progress progress)
    : m_reader(reader),
      m_progress(std::move(progress))
{
}

Result<TrackerStatistics> ReadingQuery::statistics(const StatisticsRequest &request, Instant now) const
{
    TRY_ASSIGN(const auto definitions, trackerRecords(m_reader));
    TRY_ASSIGN(const auto settingRecords, m_reader.records(settingCollection().name));
    TRY_ASSIGN(const auto trackerKeys, trackerKeysInUse(m_reader));
    const QStringList spellings = spellingsByTracker(trackerKeys).value(foldTrackerKey(request.trackerKey));
    Tracker tracker = TrackerList(definitions, trackerKeys).forKey(request.trackerKey);
    for (TrackerField &field : tracker.fields)
        field.unit = request.usesStoredUnits ? field.storedUnit : field.unit;
    const auto compute = [&](const QString &fieldKey) -> Result<TrackerStatistics> {
        Tracker view = trackerView(tracker, fieldKey);
        const auto label = view.kind == TrackerKind::Meter ? std::nullopt : request.label;
        for (TrackerField &field : view.fields) {
            if (label && view.kind == TrackerKind::Amount) { // The target is for the total of all labels.
                field.minimum = field.maximum = std::nullopt;
                field.targetHistory.clear();
            }
        }
        const bool isCalculated = tracker.calculatedField(fieldKey) != nullptr;
        ReadingScanner scanner(m_reader, isCalculated ? CalculatedReadings::inputView(view) : view, spellings,
                               m_progress, label);
        std::optional<CalculatedReadings> results;
        ReadingSource *source = &scanner;
        if (isCalculated)
            source = &results.emplace(scanner, view);
        TRY_ASSIGN(TrackerStatistics computed,
                   computeStatistics(*source, view, request.period,
                                     Calendar(AccountSettings::from(settingRecords)), now,
                                     request.bucketUnit));
        computed.label = label;
        return computed;
    };
    TRY_ASSIGN(TrackerStatistics statistics, compute(request.fieldKey));
    if (const auto calculated = tracker.shownCalculatedFields();
        !calculated.isEmpty() && !tracker.calculatedField(request.fieldKey)) {
        TRY_ASSIGN(const TrackerStatistics other, compute(calculated.first().key));
        const FieldStatistics &values = other.overall.fields.first();
        statistics.calculated = isAveraged(other.tracker.kind) ? values.mean : values.total;
    }
    for (const QString &spelling :
         statistics.tracker.kind == TrackerKind::Meter ? QStringList() : spellings) {
        constexpr int maxLabels = 100;
        TRY_ASSIGN(const QStringList labels, recentLabels(m_reader, spelling, maxLabels));
        statistics.usedLabels += labels;
    }
    statistics.usedLabels.removeDuplicates();
    TRY_ASSIGN(statistics.notes, readNotes(m_reader, statistics));
    return statistics;
}

Result<Correlation> ReadingQuery::correlation(const CorrelationRequest &request, Instant now) const
{
    TRY_ASSIGN(const auto definitions, trackerRecords(m_reader));
    const TrackerList trackers(definitions, {});
    // Tomorrow in UTC is today or later in every time zone.
    const QDate last = request.range.to.isValid() ? request.range.to : entryDay({now, {}}, 0).addDays(1);
    const DateRange range{std::max(request.range.from, last.addDays(1 - Correlation::maxDays)), last};
    const auto valuesOf = [&](const CorrelationRequest::Side &side, int offset) -> Result<DayValues> {
        const Period period{{range.from.addDays(offset), range.to.addDays(offset)}};
        TRY_ASSIGN(const auto days,
                   statistics({side.trackerKey, period, PeriodUnit::Day, side.fieldKey}, now));
        return DayValues::from(trackers.forKey(side.trackerKey), days);
    };
    TRY_ASSIGN(const DayValues first, valuesOf(request.first, 0));
    TRY_ASSIGN(const DayValues second, valuesOf(request.second, request.isNextDay ? 1 : 0));
    return Correlation{first, second, request.isNextDay};
}

Result<TrackerOverview> ReadingQuery::overview(Instant now) const
{
    TRY_ASSIGN(const auto definitions, trackerRecords(m_reader));
    TRY_ASSIGN(const auto settingRecords, m_reader.records(settingCollection().name));
    TRY_ASSIGN(const auto trackerKeys, trackerKeysInUse(m_reader));
    TrackerOverview overview{TrackerList(definitions, trackerKeys), AccountSettings::from(settingRecords)};
    for (const Record &record : definitions + settingRecords) {
        if (isUnsynced(record.sync.state))
            overview.unsyncedRecords.append(record);
    }

    const QHash<QString, QStringList> spellings = spellingsByTracker(trackerKeys);
    const Calendar calendar(overview.settings);
    for (const Tracker &tracker : trackersToSummarize(overview.trackers)) {
        const Tracker view = tracker.focusedOn();
        ReadingScanner source(m_reader, view, spellings.value(foldTrackerKey(tracker.key)), m_progress);
        const auto summary = computeSummary(source, view, calendar, now);
        if (summary)
            overview.summaries[tracker.key] = *summary;
        else if (summary.error().kind !=
                 ErrorKind::InvalidValue) // The tracker's own page explains that error.
            return summary.error();
    }
    return overview;
}

} // namespace daybook
