#include "models/subjects/money/labelbudget.h"

#include "models/subjects/subject.h"
#include "sync/internal/textsearch.h"

namespace daybook {

namespace {

/// The translation context of this file.
struct LabelBudgetText
{
    Q_DECLARE_TR_FUNCTIONS(LabelBudgetText)
};

} // namespace

PeriodUnit labelBudgetPeriod(const Tracker &tracker)
{
    return tracker.targetPeriod == PeriodUnit::Week ? PeriodUnit::Week : PeriodUnit::Month;
}

QDate labelBudgetStart(const Tracker &tracker, const Calendar &calendar, QDate today)
{
    return calendar.withMonthStart(tracker.monthStartDay)
        .period(labelBudgetPeriod(tracker), today)
        .range.from;
}

QMap<QString, Target> currentLabelBudgets(const TrackerField &field)
{
    QMap<QString, Target> budgets;
    for (const auto &[key, history] : field.labelTargets.asKeyValueRange()) {
        if (history.last().maximum)
            budgets.insert(key, history.last());
    }
    return budgets;
}

Result<void> setLabelBudget(Tracker &tracker, const QString &label, const std::optional<Quantity> &limit,
                            QDate start)
{
    if (!traitsOf(tracker).hasPayments)
        return Error{
            ErrorKind::InvalidArgument,
            LabelBudgetText::tr("Only a tracker for money has budgets by label. Choose another tracker.")};
    if (label.isEmpty())
        return Error{ErrorKind::InvalidArgument,
                     LabelBudgetText::tr("Enter the label to which the budget applies.")};
    if (label.toUcs4().size() > maximumLabelCodePoints)
        return Error{ErrorKind::InvalidArgument,
                     LabelBudgetText::tr("The label is too long. Shorten it to %1 characters.")
                         .arg(maximumLabelCodePoints)};
    if (limit && limit->number <= Decimal())
        return Error{
            ErrorKind::InvalidArgument,
            LabelBudgetText::tr("The budget for “%1” is not positive. Enter an amount above 0.").arg(label)};

    const QString fieldKey = tracker.spendingField()->key;
    QMap<QString, QList<Target>> &targets = tracker.field(fieldKey)->labelTargets;
    QList<Target> history = targets.take(foldCase(label));
    history.removeIf([start](const Target &target) { return target.from >= start; });
    const Target earlier = history.isEmpty() ? Target() : history.constLast();
    const PeriodUnit period = labelBudgetPeriod(tracker);
    if (earlier.maximum != limit || (limit && earlier.period != period))
        history.append(Target{.from = start, .maximum = limit, .period = period, .label = label});
    if (!history.isEmpty())
        targets.insert(foldCase(label), history);
    return {};
}

} // namespace daybook
