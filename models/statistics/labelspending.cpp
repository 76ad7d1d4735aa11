#include "models/statistics/labelspending.h"

#include "models/statistics/readings/fieldscale.h"
#include "sync/internal/textsearch.h"

#include <algorithm>

namespace daybook {

namespace {

/// Limits the days in which periods are counted, so that an entry in the year 1 costs no time.
constexpr int maxCountedDays = 10'000;

} // namespace

LabelSpending::LabelSpending(const TrackerView &tracker, const Calendar &calendar)
    : m_field(tracker.visibleFields().constFirst()),
      m_calendar(calendar)
{
    if (tracker.kind != TrackerKind::Amount || m_field.isIncome)
        m_field.labelTargets.clear();
}

void LabelSpending::add(const Reading &reading)
{
    if (m_field.labelTargets.isEmpty())
        return;
    reading.forEachShare([&](const QString &label, qint64 steps) {
        if (const QString key = foldCase(label); m_field.labelTargets.contains(key))
            m_days[key][m_calendar.dayOf(reading.recordedAt)].add(steps);
    });
}

void LabelSpending::writeTo(TrackerStatistics &statistics, QDate firstDay) const
{
    const DateRange &range = statistics.period.range;
    QList<LabelTotal> &labels = statistics.labels;
    for (const auto &[key, history] : m_field.labelTargets.asKeyValueRange()) {
        const Target *target = settingOn(history, range.to.isValid() ? range.to : statistics.today);
        if (!target)
            continue;
        if (target->maximum && !m_field.toDisplay(target->maximum))
            addOmission(statistics.omissions, {Omission::Kind::Target, m_field.key, target->maximum->unit});
        const std::optional<LabelBudget> budget = range.isBounded() ? budgetFor(key, range) : std::nullopt;
        TargetCounts periods;
        if (!budget)
            periods = countPeriods(key, target->period, range, firstDay, statistics.today);
        if (!budget && periods.total() == 0)
            continue;

        auto total =
            std::ranges::find(labels, key, [](const LabelTotal &other) { return foldCase(other.label); });
        if (total == labels.end())
            total = labels.insert(labels.cend(), LabelTotal{target->label});
        total->budget = budget;
        total->periodsInBudget = periods;
        total->budgetPeriod = target->period;
    }
    std::stable_partition(labels.begin(), labels.end(), std::mem_fn(&LabelTotal::hasBudget));
}

/// Returns no value unless \p days is exactly one period of the budget that applies on its last day.
std::optional<LabelBudget> LabelSpending::budgetFor(const QString &key, const DateRange &days) const
{
    const QList<Target> history = m_field.labelTargets.value(key);
    const Target *target = settingOn(history, days.to);
    if (!target || m_calendar.period(target->period, days.to).range != days)
        return {};
    const std::optional<Rational> limit = m_field.toDisplay(target->maximum);
    if (!limit)
        return {};
    const QMap<QDate, Tally> tallies = m_days.value(key);
    Tally tally;
    for (auto day = tallies.lowerBound(days.from); day != tallies.end() && day.key() <= days.to; ++day)
        tally.add(day.value());
    return LabelBudget{*limit, m_field.spentIn(tally.sum.dividedBy(FieldScale::stepsPerUnit(m_field)))};
}

/// Counts the periods of \p unit that lie in \p range and have a budget, from that of \p firstDay on. The
/// running period counts only if it has exceeded its budget.
TargetCounts LabelSpending::countPeriods(const QString &key, PeriodUnit unit, const DateRange &range,
                                         QDate firstDay, QDate today) const
{
    TargetCounts counts;
    const QDate lastDay = range.to.isValid() ? std::min(range.to, today) : today;
    QDate day = std::max({range.from, firstDay, lastDay.addDays(-maxCountedDays)});
    while (day <= lastDay) {
        const DateRange days = m_calendar.period(unit, day).range;
        day = days.to.addDays(1);
        const std::optional<LabelBudget> budget = budgetFor(key, days);
        if (!budget || !range.contains(days.from) || !range.contains(days.to))
            continue;
        if (budget->isExceeded())
            ++counts.above;
        else if (days.to < today)
            ++counts.within;
    }
    return counts;
}

} // namespace daybook
