#include "ui/subjects/money/monthlyspendingtext.h"

#include "models/figures/numbertext.h"
#include "models/figures/periodtext.h"
#include "models/tracker/valuetext.h"

namespace daybook {

using namespace Qt::StringLiterals;

MonthlySpendingText::MonthlySpendingText(const TrackerStatistics &statistics, const QLocale &locale)
    : m_spending(monthlySpendingOf(statistics).value_or(MonthlySpending())),
      m_field(statistics.tracker.visibleFields().value(0)),
      m_locale(locale)
{
}

QString MonthlySpendingText::caption() const
{
    if (columnCount() == 0)
        return {};
    //: A currency and two ranges of days
    return tr("In %1 for %2, compared with %3")
        .arg(unitSymbol(m_field.unit, m_locale),
             periodText({m_spending.columns[MonthlySpending::yearColumn]}, m_locale),
             periodText({m_spending.columns[MonthlySpending::previousYearColumn]}, m_locale));
}

QString MonthlySpendingText::rowTitle(qsizetype row) const
{
    if (row == 0)
        return tr("Spending");
    const QString &label = m_spending.labels[row - 1].label;
    return label.isEmpty() ? tr("No label") : label;
}

QString MonthlySpendingText::columnTitle(qsizetype column) const
{
    const DateRange &days = m_spending.columns[column];
    const auto dayText = [this](QDate day) { return shortDayRange({day, day}, m_locale); };
    if (column >= MonthlySpending::firstMonthColumn) {
        if (days.from.day() == 1 && days.to.day() == days.to.daysInMonth())
            return m_locale.standaloneMonthName(days.from.month(), QLocale::ShortFormat);
        return dayText(days.from) + u"–\n"_s + dayText(days.to);
    }
    const int year = m_spending.year - int(column == MonthlySpending::previousYearColumn);
    const DateRange wholeYear{QDate(year, 1, 1), QDate(year, 12, 31)};
    const QString title = periodText({wholeYear, PeriodUnit::Year}, m_locale);
    //: The last day of a part of a year
    return days == wholeYear ? title : title + u'\n' + tr("to %1").arg(dayText(days.to));
}

QString MonthlySpendingText::cell(qsizetype row, qsizetype column) const
{
    const std::optional<Rational> &amount =
        (row == 0 ? m_spending.total : m_spending.labels[row - 1]).amounts[column];
    return amount ? formatExact(m_field, *amount, m_locale) : u"–"_s;
}

QList<PageTable> MonthlySpendingText::pageTables() const
{
    QList<PageTable> tables;
    if (!m_spending.hasLabels())
        return tables;
    for (const auto groups = m_spending.columnGroups(); const QList<qsizetype> &group : groups) {
        PageTable table{tr("Labels by Month"), {{tr("Label")}}, {}, caption()};
        for (const qsizetype column : group)
            table.columns.append(
                {columnTitle(column), Qt::AlignRight, column == MonthlySpending::yearColumn});
        for (int row = 0; row < rowCount(); ++row) {
            table.rows.append({{rowTitle(row)}});
            for (const qsizetype column : group)
                table.rows.last().append({cell(row, column)});
        }
        tables += table;
    }
    return tables;
}

} // namespace daybook
