#pragma once

#include "models/statistics/statistics.h"

namespace daybook {

/// Returns the target range with its unit, such as `90–135 mmHg` or `at most €1,000.00`, or an empty string.
QString targetText(const TrackerField &field, const QLocale &locale = {});
QString targetTextWithoutUnit(const TrackerField &field, const QLocale &locale = {}); ///< see targetText()

/// Describes how far the measured \p value is from the target range.
QString targetDistanceText(const TrackerField &field, const Rational &value, const QLocale &locale);
/// Describes how far \p total is from the target of an amount or meter. A budget also counts \p dueTotal.
QString targetProgressText(TrackerKind kind, const TrackerField &field, const Rational &total,
                           const Rational &dueTotal, const QLocale &locale);
/// Returns a text such as `2.3 kg to go`.
QString goalDistanceText(const TrackerField &field, const GoalProgress &progress, const QLocale &locale);

/// Returns the total of \p label in \p field with its unit, or its spending and its budget, such as
/// `€260.00 of €300.00`.
QString labelAmountText(const TrackerField &field, const LabelTotal &label, const QLocale &locale = {});
/// Returns a text such as `€40.00 left` or `within budget in 2 of 3 months`. It is empty if \p label has no
/// budget.
QString labelBudgetText(const TrackerField &field, const LabelTotal &label, const QLocale &locale = {});

} // namespace daybook
