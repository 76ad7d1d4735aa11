#pragma once

#include "models/statistics/statistics.h"
#include "models/statistics/tally.h"

namespace daybook {

/// Adds up the spending of each label that has a budget, and compares it with that budget. See "Budgets by
/// label" in statistics.md.
class LabelSpending
{
public:
    /// Uses the TrackerField::labelTargets of the first visible field of \p tracker. \p calendar must have
    /// the month start of the tracker.
    LabelSpending(const TrackerView &tracker, const Calendar &calendar);

    void add(const Reading &reading); ///< \p reading belongs to the period of the statistics

    /// Adds the budgets to TrackerStatistics::labels, and moves the labels that have one to the front.
    /// \p firstDay is the day of the tracker's first entry.
    void writeTo(TrackerStatistics &statistics, QDate firstDay) const;

private:
    std::optional<LabelBudget> budgetFor(const QString &key, const DateRange &days) const;
    TargetCounts countPeriods(const QString &key, PeriodUnit unit, const DateRange &range, QDate firstDay,
                              QDate today) const;

    TrackerField m_field;
    Calendar m_calendar;
    QHash<QString, QMap<QDate, Tally>> m_days; ///< by the keys of TrackerField::labelTargets
};

} // namespace daybook
