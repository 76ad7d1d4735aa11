#pragma once

#include "models/tracker/tracker.h"

// Edits TrackerField::labelTargets. See "Budgets by label" in statistics.md.

namespace daybook {

/// Returns the period of a new or changed budget: a week if \p tracker has weekly targets, or else a month.
PeriodUnit labelBudgetPeriod(const Tracker &tracker);
/// Returns the first day of the labelBudgetPeriod() that contains \p today.
QDate labelBudgetStart(const Tracker &tracker, const Calendar &calendar, QDate today);

/// Returns the latest target of each label of \p field, by the foldCase() of the label. Omits removed
/// budgets, so each result has a maximum.
QMap<QString, Target> currentLabelBudgets(const TrackerField &field);

/// Limits the spending with \p label to \p limit from \p start on, or for all time if that is null. An empty
/// \p limit removes the budget from that day on.
///
/// Fails with InvalidArgument and a translated detail unless \p tracker is for money, \p label is
/// valid, and \p limit is positive.
Result<void> setLabelBudget(Tracker &tracker, const QString &label, const std::optional<Quantity> &limit,
                            QDate start);

} // namespace daybook
