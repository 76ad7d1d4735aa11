#include "ui/report/reporttables.h"

#include "models/calendar/datetimeformat.h"
#include "models/entry/paymentshares.h"
#include "models/figures/figurebuilder.h"
#include "models/figures/numbertext.h"
#include "models/figures/targettext.h"
#include "models/statistics/readings/fieldscale.h"
#include "models/subjects/meter/rowfigures.h"
#include "models/subjects/money/splitpayment.h"
#include "models/tracker/calculator.h"
#include "models/tracker/valuetext.h"
#include "ui/chart/chartdata.h"
#include "ui/chart/labelbreakdown.h"
#include "ui/presentation/theme.h"
#include "ui/subjects/bloodpressure/readinggrid.h"
#include "ui/subjects/money/labelbudgettable.h"
#include "ui/subjects/money/monthlyspendingtext.h"

#include <QRegularExpression>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// The translation context of this file.
struct ReportTables
{
    Q_DECLARE_TR_FUNCTIONS(ReportTables)
};

/// More fields do not fit side by side, and share one column.
constexpr qsizetype maxReportValueColumns = 6;

/// Adds a column for each field of \p chart to \p table, and to each row the cells that \p cellOf returns.
void addFieldColumns(PageTable &table, const ChartData &chart,
                     const std::function<PageTable::Cell(qsizetype row, qsizetype field)> &cellOf)
{
    const qsizetype fieldCount = chart.statistics().overall.fields.size();
    const bool isShared = fieldCount > maxReportValueColumns;
    if (isShared)
        table.columns.append({ReportTables::tr("Values")});
    for (qsizetype field = 0; field < fieldCount && !isShared; ++field)
        table.columns.append({chart.fieldText(field), Qt::AlignRight});
    for (qsizetype row = 0; row < table.rows.size(); ++row) {
        QStringList parts;
        for (qsizetype field = 0; field < fieldCount; ++field) {
            const PageTable::Cell cell = cellOf(row, field);
            if (cell.color.isValid())
                table.remark = ReportTables::tr("▲ above the limit   ▼ below the limit");
            if (!isShared)
                table.rows[row] += cell;
            else if (!cell.text.isEmpty())
                parts += ReportTables::tr("%1: %2")
                             .arg(chart.fieldText(field), cell.text)
                             .replace(u' ', QChar::Nbsp);
        }
        if (isShared)
            table.rows[row].append({parts.join(u"  ·  "_s)});
    }
}

/// Returns the number of fraction digits that aligns all values of \p field in \p section.
int commonDecimals(const ReportSection &section, const TrackerField &field)
{
    int decimals = 0;
    for (const EntryFields &entry : section.entries) {
        if (const auto value = field.toDisplay(entry.value(field.key)))
            decimals =
                std::max(decimals, int(formatValue(field, *value, QLocale::c()).section(u'.', 1).size()));
    }
    return decimals;
}

PageTable fieldSummaryTable(const ChartData &chart, const QLocale &locale)
{
    const TrackerStatistics &statistics = chart.statistics();
    const bool hasTarget = targetFieldIndex(statistics.tracker).has_value();
    QStringList titles{ReportTables::tr("Readings"), ReportTables::tr("Average"), ReportTables::tr("Lowest"),
                       ReportTables::tr("Highest")};
    if (hasTarget)
        titles << ReportTables::tr("Range") << ReportTables::tr("Below") << ReportTables::tr("Within")
               << ReportTables::tr("Above");
    PageTable table{ReportTables::tr("Summary"), {{}}};
    for (const QString &title : std::as_const(titles))
        table.columns.append({title, Qt::AlignRight});
    for (qsizetype i = 0; i < statistics.overall.fields.size(); ++i) {
        const FieldStatistics &values = statistics.overall.fields[i];
        const TrackerField &field = chart.definition(i);
        if (!values.mean || !values.minimum || !values.maximum)
            continue;
        QList<PageTable::Cell> row{{chart.legendText(i)},
                                   {locale.toString(values.count)},
                                   {formatRounded(field, *values.mean, locale)},
                                   {formatExact(field, *values.minimum, locale)},
                                   {formatExact(field, *values.maximum, locale)}};
        if (field.hasTarget()) {
            row.append({targetTextWithoutUnit(field, locale)}); // The first column has the unit.
            for (const int percentage : values.target.percentages())
                row.append({formatPercentage(percentage, locale)});
        }
        row.resize(table.columns.size());
        table.rows += row;
    }
    return table;
}

PageTable dayPartTable(const ChartData &chart, const QLocale &locale)
{
    const std::array names{ReportTables::tr("Morning"), ReportTables::tr("Afternoon"),
                           ReportTables::tr("Evening")};
    constexpr std::array startHours{4, 12, 18, 4};
    const auto timeText = [&](int hour) { return locale.toString(QTime(hour, 0), timeFormat(locale)); };
    PageTable table{ReportTables::tr("Averages by Time of Day"),
                    {{}, {ReportTables::tr("Time")}, {ReportTables::tr("Readings"), Qt::AlignRight}}};
    QList<Bucket> parts;
    for (size_t i = 0; i < names.size(); ++i) {
        const Bucket &part = chart.statistics().dayParts[i];
        if (part.count == 0)
            continue;
        parts += part;
        table.rows.append({{names[i]},
                           {timeText(startHours[i]) + u" – "_s + timeText(startHours[i + 1])},
                           {locale.toString(part.count)}});
    }
    addFieldColumns(table, chart, [&](qsizetype row, qsizetype field) -> PageTable::Cell {
        const FieldStatistics &values = parts[row].fields[field];
        if (!values.mean)
            return {};
        const auto format = [&](const Rational &number) {
            return formatRounded(chart.definition(field), number, locale);
        };
        const QString mean = format(*values.mean);
        const int comparison = chart.definition(field).compareAsShown(*values.mean, format);
        if (values.count == parts[row].count)
            return PageTable::Cell::marked(mean, comparison);
        //: An average and the number of values, such as "64 (n = 12)"
        return PageTable::Cell::marked(
            ReportTables::tr("%1 (n = %2)").arg(mean, locale.toString(values.count)), comparison);
    });
    return table;
}

PageTable periodTotalTable(const ChartData &chart, const QLocale &locale)
{
    const TrackerStatistics &statistics = chart.statistics();
    const bool isMeter = statistics.tracker.kind == TrackerKind::Meter;
    const QString title = isMeter ? ReportTables::tr("Consumption") : ReportTables::tr("Totals");
    PageTable table{title, {{ReportTables::tr("Period")}}};
    for (qsizetype item = 0; item < chart.items().size(); ++item)
        table.rows.append({{chart.itemText(item, locale).constFirst()}});
    addFieldColumns(table, chart, [&](qsizetype row, qsizetype field) -> PageTable::Cell {
        const Bucket &bucket = statistics.buckets[chart.items()[row].source];
        const TrackerField &definition = chart.definition(field);
        const auto &total = bucket.fields[field].total;
        if (!total)
            return {};
        const auto format = [&](const Rational &number) { return chart.totalText(field, number, locale); };
        if (!chart.hasTarget(field))
            return {format(*total)};
        int comparison = definition.asOf(bucket.period.range.to).compareAsShown(*total, format);
        if (bucket.isPartial) // A partial period can still reach its minimum.
            comparison = std::max(comparison, 0);
        return PageTable::Cell::marked(format(*total), comparison);
    });
    if (statistics.overall.fields.size() == 1)
        table.columns.last().title = chart.legendText(0);
    if (statistics.overall.cost) {
        table.columns.append({ReportTables::tr("Cost"), Qt::AlignRight});
        for (qsizetype row = 0; row < table.rows.size(); ++row) {
            const auto &cost = statistics.buckets[chart.items()[row].source].cost;
            table.rows[row].append({cost ? formatCost(*cost, locale) : QString()});
        }
    }
    return table;
}

PageTable labelTotalTable(const ChartData &chart, const QLocale &locale)
{
    PageTable table{ReportTables::tr("Totals by Label"),
                    {{ReportTables::tr("Label")},
                     {ReportTables::tr("Entries"), Qt::AlignRight},
                     {chart.legendText(0), Qt::AlignRight},
                     {ReportTables::tr("Share"), Qt::AlignRight}}};
    for (const LabelTotal &label : chart.statistics().labels)
        table.rows.append({{LabelBreakdown::labelText(label)},
                           {locale.toString(label.count)},
                           {chart.totalText(0, label.total, locale)},
                           {formatPercentage(label.percentage, locale)}});
    return table;
}

} // namespace

QList<PageTable> reportSummaryTables(const TrackerStatistics &statistics, const QLocale &locale)
{
    const ChartData chart(statistics);
    QList<PageTable> tables;
    if (!chart.hasBars())
        tables += fieldSummaryTable(chart, locale);
    if (!chart.hasBars() && hasMorningAndEvening(statistics))
        tables += dayPartTable(chart, locale);
    if (chart.hasBars() && statistics.bucketUnit != PeriodUnit::Day)
        tables += periodTotalTable(chart, locale);
    if (LabelBreakdown::appliesTo(statistics)) {
        tables += labelBudgetTable(statistics, chart.color(0, lightPalette()), locale);
        tables += labelTotalTable(chart, locale);
    }
    tables += MonthlySpendingText(statistics, locale).pageTables();
    tables.removeIf([](const PageTable &table) { return table.rows.isEmpty(); });
    return tables;
}

static PageTable entryListTable(const ReportSection &section, bool includesNotes, const QLocale &locale)
{
    const ChartData chart(section.statistics);
    const Tracker &tracker = section.statistics.tracker;
    PageTable table{ReportTables::tr("Entries"), {{ReportTables::tr("Date")}, {ReportTables::tr("Time")}}};
    const QString dayFormat = dateFormat(locale);
    for (const EntryFields &entry : section.entries)
        table.rows.append({{locale.toString(entry.recordedAt.date(), dayFormat)},
                           {timeOfDayText(entry.recordedAt, locale)}});
    QList<TrackerField> fields = tracker.visibleFields();
    for (TrackerField &field : fields) {
        if (!field.decimals)
            field.decimals = commonDecimals(section, field);
    }
    addFieldColumns(table, chart, [&](qsizetype row, qsizetype index) -> PageTable::Cell {
        const TrackerField &field = fields.at(index);
        const auto value = section.entries[row].value(field.key);
        if (!value)
            return {index == 0 && isTransfer(section.entries[row])
                        ? formatValues(tracker, section.entries[row], locale)
                        : QString()};
        const std::optional<Rational> converted = field.toDisplay(value);
        if (!converted)
            return {formatValue(field, *value, locale)};
        const Rational &number = *converted;
        QString text;
        if (field.type == FieldType::Number)
            text = formatNumber(field, number, shownDecimals(field, number), locale);
        else
            text = formatValue(field, number, locale);
        const auto isSuspect = [&](const IrregularReading &irregular) {
            return irregular.verdict == MeterVerdict::Suspect && irregular.field == index &&
                   irregular.reading.recordedAt == section.entries[row].recordedAt &&
                   irregular.reading.values[index] == FieldScale(field).steps(value);
        };
        if (std::ranges::any_of(section.statistics.irregularReadings, isSuspect))
            return {ReportTables::tr("%1 (suspect)").arg(text)};
        const auto replaced = section.entries[row].replacedReading(field.key);
        const std::optional<Rational> oldReading = field.toDisplay(replaced);
        if (replaced && tracker.kind == TrackerKind::Meter) {
            const QString oldText =
                oldReading ? formatExact(field, *oldReading, locale) : formatValue(field, *replaced, locale);
            return {ReportTables::tr("%1, then new meter at %2").arg(oldText, text)};
        }
        if (tracker.kind != TrackerKind::Measurement)
            return {text};
        const QDate day = section.statistics.calendar.dayOf(section.entries[row].recordedAt);
        const auto format = [&field](const Rational &other) { return formatValue(field, other); };
        return PageTable::Cell::marked(text, field.asOf(day).compareAsShown(number, format));
    });
    const bool hasRoom = fields.size() < maxReportValueColumns;
    const auto calculatedFields = hasRoom ? tracker.shownCalculatedFields() : QList<CalculatedField>();
    for (const CalculatedField &calculated : calculatedFields) {
        const Calculator calculator(tracker, calculated.key);
        if (calculator.usesOdometer() || section.statistics.rowFigures.contains(calculated.key))
            continue;
        table.columns.append({calculated.toField().title(), Qt::AlignRight});
        for (qsizetype row = 0; row < table.rows.size(); ++row) {
            const auto value = calculator.valueOf(section.entries[row]);
            table.rows[row].append({value ? formatGrouped(calculated.toField(), *value, locale) : QString()});
        }
    }
    for (const TrackerField &field : hasRoom ? rowFigureFields(tracker) : QList<TrackerField>()) {
        table.columns.append({field.title(), Qt::AlignRight});
        for (qsizetype row = 0; row < table.rows.size(); ++row)
            table.rows[row].append(
                {rowFigureText(section.statistics.rowFigures, field, section.entryIds.value(row), locale)});
    }
    static const QRegularExpression spaces(uR"([^\S\n]+)"_s);
    const auto addTextColumn = [&](const QString &title, const auto &text) {
        if (std::ranges::all_of(section.entries, &QString::isEmpty, text))
            return;
        table.columns.append({title});
        for (qsizetype row = 0; row < table.rows.size(); ++row)
            table.rows[row].append(
                {std::invoke(text, section.entries[row]).trimmed().replace(spaces, u" "_s)});
    };
    addTextColumn(ReportTables::tr("Label"),
                  [&](const EntryFields &entry) { return labelsText(tracker, entry, locale); });
    if (includesNotes)
        addTextColumn(ReportTables::tr("Note"), &EntryFields::note);
    return table;
}

QList<PageTable> reportEntryTables(const ReportSection &section, bool includesNotes, const QLocale &locale)
{
    QList<PageTable> tables;
    if (hasReadingGrid(section.statistics.tracker)) {
        ReportSection noted = section;
        noted.entries.removeIf(
            [&](const EntryFields &entry) { return !includesNotes || entry.note.isEmpty(); });
        tables << readingGrid(entryListTable(section, false, locale), section.entries, includesNotes, locale)
               << entryListTable(noted, true, locale);
        tables.last().title = ReportTables::tr("Notes");
    } else {
        tables << entryListTable(section, includesNotes, locale);
    }
    tables.removeIf([](const PageTable &table) { return table.rows.isEmpty(); });
    return tables;
}

} // namespace daybook
