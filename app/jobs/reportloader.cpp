#include "app/jobs/reportloader.h"

#include "models/query/entryfilter.h"
#include "models/store/entryqueries.h"
#include "models/store/entrystore.h"
#include "models/store/readingquery.h"
#include "models/subjects/subject.h"
#include "models/tracker/trackerview.h"

#include <DaybookSync/RecordReader>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// The translation context of this file.
struct ReportLoader
{
    Q_DECLARE_TR_FUNCTIONS(ReportLoader)
};

/// Limits the memory for the pages. This many entries fill about 1,200 pages.
constexpr int maxReportEntries = 50'000;

Period reportPeriodOf(const DateRange &range, const Calendar &calendar)
{
    for (const PeriodUnit unit : {PeriodUnit::Week, PeriodUnit::Month, PeriodUnit::Year}) {
        if (range.isBounded() && calendar.period(unit, range.from).range == range)
            return calendar.period(unit, range.from);
    }
    return {range};
}

/// Returns up to \p limit entries of \p statistics, oldest first.
Result<QList<Entry>> readReportEntries(const RecordReader &reader, const TrackerStatistics &statistics,
                                       int limit, const Progress &progress)
{
    constexpr qsizetype batchSize = 500;
    const EntryFilter filter{.trackerId = statistics.tracker.id,
                             .from = statistics.period.range.from,
                             .to = statistics.period.range.to,
                             .dayStartHour = statistics.calendar.dayStartHour(),
                             .label = statistics.label};
    TRY_ASSIGN(const auto ids,
               reader.ids(filter.toQuery({.direction = Qt::AscendingOrder}).limit(limit), progress));
    QList<Entry> entries;
    for (qsizetype first = 0; first < ids.size() && !progress.isCanceled(); first += batchSize) {
        TRY_ASSIGN(const auto batch, readEntries(reader, ids.mid(first, batchSize)));
        entries += batch;
    }
    return entries;
}

} // namespace

Result<std::shared_ptr<const ReportDocument>> loadReport(const DatabaseHandle &database,
                                                         const ReportRequest &request,
                                                         const Calendar &calendar, Instant now,
                                                         const Progress &progress)
{
    TRY_ASSIGN(const auto reader, RecordReader::open(database));
    const ReadingQuery query(*reader, progress);
    QList<ReportSection> sections;
    int remaining = maxReportEntries;
    // A tracker gets a section for each kind of its fields.
    TRY_ASSIGN(const TrackerList trackers, readTrackerList(*reader));
    QList<StatisticsRequest> parts;
    for (const RecordId &id : request.trackerIds) {
        const Tracker tracker = trackers.forId(id);
        // The doses without the label would count as not recorded.
        const auto label = traitsOf(tracker).hasPortions ? std::nullopt : request.label;
        for (const QString &fieldKey : TrackerView::keysOf(tracker))
            parts.append({id,
                          reportPeriodOf(request.range, calendar.withMonthStart(tracker.monthStartDay)),
                          {},
                          fieldKey,
                          label});
    }
    for (const StatisticsRequest &part : std::as_const(parts)) {
        TRY_ASSIGN(auto statistics, query.statistics(part, now));
        // The entries of the stored fields already have a column for each calculated field.
        QList<Entry> entries;
        if (!statistics.tracker.calculatedField(part.fieldKey)) {
            TRY_ASSIGN(entries, readReportEntries(*reader, statistics, remaining + 1, progress));
            TRY_ASSIGN(statistics.rowFigures, query.rowFigures(part.trackerId, part.period.range));
        }
        remaining -= static_cast<int>(entries.size());
        if (remaining < 0)
            return Error{ErrorKind::InvalidArgument,
                         ReportLoader::tr("A report can have at most %L1 entries. Choose a shorter period or "
                                          "fewer trackers.")
                             .arg(maxReportEntries),
                         u"FILE_ERROR"_s};
        ReportSection &section = sections.emplaceBack(ReportSection{statistics, {}});
        for (const Entry &entry : std::as_const(entries)) {
            section.entries += entry.fields;
            section.entryIds += entry.id;
        }
    }
    std::optional<FieldComparison> comparison;
    if (auto compared = request.comparison) {
        compared->range = request.range;
        TRY_ASSIGN(comparison, query.comparison(*compared, now));
    }
    auto document = std::make_shared<const ReportDocument>(request, sections, progress, comparison);
    TRY(progress.check());
    return document;
}

} // namespace daybook
