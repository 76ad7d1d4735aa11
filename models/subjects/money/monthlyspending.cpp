#include "models/subjects/money/monthlyspending.h"

#include "models/statistics/readings/fieldscale.h"
#include "models/statistics/tally.h"
#include "sync/internal/textsearch.h"

#include <algorithm>
#include <map>

namespace daybook {

namespace {

/// The steps of one label, by column. Omits the columns without a payment.
using ColumnSums = std::map<qsizetype, WideSum>;

/// A month that spans two years belongs to the year of this day, counted from its first one.
constexpr int monthMiddleOffset = 15;

/// Returns the year in which the period of \p statistics ends, and the first day of that year.
std::pair<int, QDate> spendingYearOf(const TrackerStatistics &statistics)
{
    const QDate end = statistics.overall.range.to;
    if (const QDate newYear(end.year(), 1, 1); statistics.period.range.from == newYear)
        return {end.year(), newYear};
    const Calendar &calendar = statistics.calendar;
    const int year = calendar.period(PeriodUnit::Month, end).range.from.addDays(monthMiddleOffset).year();
    return {year, calendar.period(PeriodUnit::Month, QDate(year, 1, 1 + monthMiddleOffset)).range.from};
}

/// Returns \p day one year earlier. The last day of February stays the last one.
QDate sameEndLastYear(QDate day)
{
    return std::max(day.addYears(-1), day.addDays(1).addYears(-1).addDays(-1));
}

void addColumnSums(ColumnSums &sums, const ColumnSums &added)
{
    for (const auto &[column, sum] : added)
        sums[column].add(sum);
}

MonthlySpending::Row spendingRow(const QString &label, const ColumnSums &sums, const TrackerField &field,
                                 qsizetype columnCount)
{
    MonthlySpending::Row row{label};
    row.amounts.resize(columnCount);
    for (const auto &[column, sum] : sums)
        row.amounts[column] = field.spentIn(sum.dividedBy(FieldScale::stepsPerUnit(field)));
    return row;
}

/// Sets the rows of \p spending. Combines the labels of \p sums that differ only in case.
void setSpendingRows(MonthlySpending &spending, const QHash<QString, ColumnSums> &sums,
                     const TrackerField &field)
{
    QMap<QString, std::pair<QString, ColumnSums>> groups;
    ColumnSums total;
    for (const auto &[label, own] : sums.asKeyValueRange()) {
        auto &[spelling, group] = groups[foldCase(label)];
        if (spelling.isEmpty() || label < spelling) // As in TrackerStatistics::labels.
            spelling = label;
        addColumnSums(group, own);
        addColumnSums(total, own);
    }
    for (const auto &[spelling, group] : std::as_const(groups))
        spending.labels += spendingRow(spelling, group, field, spending.columns.size());
    spending.total = spendingRow({}, total, field, spending.columns.size());
    const auto rank = [](const MonthlySpending::Row &row) {
        return std::tuple(!row.label.isEmpty(), row.amounts[MonthlySpending::yearColumn],
                          row.amounts[MonthlySpending::previousYearColumn]);
    };
    std::ranges::stable_sort(spending.labels,
                             [&rank](const auto &a, const auto &b) { return rank(b) < rank(a); });
}

} // namespace

QList<QList<qsizetype>> MonthlySpending::columnGroups() const
{
    constexpr qsizetype maxGroupSize = 7;
    QList<QList<qsizetype>> groups((columns.size() + maxGroupSize - 1) / maxGroupSize);
    for (qsizetype column = 0; column < columns.size(); ++column)
        groups[column * groups.size() / columns.size()] += column;
    return groups;
}

Result<MonthlySpending> readMonthlySpending(const TrackerStatistics &statistics, ReadingSource &source)
{
    const Calendar &calendar = statistics.calendar;
    const auto [year, start] = spendingYearOf(statistics);
    const QDate end = statistics.overall.range.to;
    const QDate elapsedEnd = std::clamp(statistics.today, start, end);
    MonthlySpending spending{year, {{start, elapsedEnd}, {start.addYears(-1), sameEndLastYear(elapsedEnd)}}};
    QList<DateRange> &columns = spending.columns;
    for (QDate day = start; day <= end;) {
        const DateRange month{day, std::min(calendar.period(PeriodUnit::Month, day).range.to, end)};
        if (month.to >= statistics.history.from)
            columns += month;
        day = month.to.addDays(1);
    }

    QHash<QString, ColumnSums> sums;
    const auto add = [&sums](const Reading &reading, std::initializer_list<qsizetype> indexes) {
        reading.forEachShare([&](const QString &label, qint64 steps) {
            ColumnSums &own = sums[label];
            for (const qsizetype index : indexes)
                own[index].add(steps);
        });
    };
    const DateRange previous = columns[MonthlySpending::previousYearColumn];
    TRY(source.scan(datesFor(previous), Qt::AscendingOrder, [&](const Reading &reading) {
        if (previous.contains(calendar.dayOf(reading.recordedAt)))
            add(reading, {MonthlySpending::previousYearColumn});
        return true;
    }));
    QDate lastDay = elapsedEnd; // The Spending figure also counts the payments with a future date.
    TRY(source.scan(datesFor({start, end}), Qt::AscendingOrder, [&](const Reading &reading) {
        const QDate day = calendar.dayOf(reading.recordedAt);
        const auto month = std::find_if(columns.cbegin() + MonthlySpending::firstMonthColumn, columns.cend(),
                                        [day](const DateRange &days) { return days.contains(day); });
        if (month != columns.cend() && reading.values.front()) {
            add(reading, {MonthlySpending::yearColumn, month - columns.cbegin()});
            lastDay = std::max(lastDay, day);
        }
        return true;
    }));
    columns[MonthlySpending::yearColumn].to = lastDay;
    while (columns.last().from > lastDay)
        columns.removeLast();
    setSpendingRows(spending, sums, statistics.tracker.visibleFields().constFirst());
    return spending;
}

std::optional<MonthlySpending> monthlySpendingOf(const TrackerStatistics &statistics)
{
    if (!statistics.details.canConvert<MonthlySpending>())
        return {};
    return statistics.details.value<MonthlySpending>();
}

} // namespace daybook
