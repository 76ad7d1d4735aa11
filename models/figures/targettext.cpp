#include "models/figures/targettext.h"

#include "models/figures/figuretext.h"
#include "models/figures/numbertext.h"
#include "models/figures/periodtext.h"
#include "models/tracker/valuetext.h"

namespace daybook {

namespace {

QString limitsText(const TrackerField &field, const QString &unit, const QLocale &locale)
{
    const std::optional<Rational> minimum = field.lowerLimit();
    const std::optional<Rational> maximum = field.upperLimit();
    const auto number = [&](const Rational &limit) { return formatExact(field, limit, locale); };
    if (minimum && maximum)
        return withUnit(number(*minimum) + u'\u2013' + number(*maximum), unit, locale);
    if (minimum)
        return FigureText::tr("at least %1").arg(withUnit(number(*minimum), unit, locale));
    if (maximum)
        return FigureText::tr("at most %1").arg(withUnit(number(*maximum), unit, locale));
    return {};
}

} // namespace

QString targetText(const TrackerField &field, const QLocale &locale)
{
    return limitsText(field, field.unit, locale);
}

QString targetTextWithoutUnit(const TrackerField &field, const QLocale &locale)
{
    return limitsText(field, {}, locale);
}

QString targetDistanceText(const TrackerField &field, const Rational &value, const QLocale &locale)
{
    const int comparison = field.compareAsShown(
        value, [&](const Rational &number) { return formatRounded(field, number, locale); });
    const bool isGoal = field.isDuration() && !field.maximum; // Such as hours of sleep.
    if (comparison == 0)
        return isGoal ? FigureText::tr("goal reached") : FigureText::tr("in range");
    const std::optional<Rational> limit = comparison < 0 ? field.lowerLimit() : field.upperLimit();
    Rational distance = value - limit.value_or(Rational());
    if (field.isDuration() && distance.abs() >= Rational(1, 60) && value.abs() >= Rational(1))
        distance = roundedToSixtieths(distance);
    const QString text = distanceText(field, distance, value, locale);
    if (isGoal)
        return FigureText::tr("%1 below goal").arg(text);
    if (comparison < 0)
        return FigureText::tr("%1 below range").arg(text);
    return FigureText::tr("%1 above range").arg(text);
}

QString targetProgressText(TrackerKind kind, const TrackerField &field, const Rational &total,
                           const Rational &dueTotal, const QLocale &locale)
{
    const std::optional<Rational> minimum = field.lowerLimit();
    const std::optional<Rational> maximum = field.upperLimit();
    const Rational expected = total + dueTotal;
    const int comparison = field.compareWithTarget(expected);
    const Rational limit = (comparison < 0 ? minimum : maximum).value_or(Rational());
    const QString distance =
        withUnit(formatTotal(kind, field, (expected * field.targetFactor() - limit).abs(), locale),
                 field.unit, locale);
    if (comparison < 0)
        return FigureText::tr("%1 to go").arg(distance);
    if (dueTotal.sign() != 0 && comparison > 0)
        return FigureText::tr("%1 over after due items").arg(distance);
    if (dueTotal.sign() != 0)
        return FigureText::tr("%1 left after due items").arg(distance);
    if (comparison > 0 && minimum)
        return FigureText::tr("%1 above range").arg(distance);
    if (comparison > 0)
        return FigureText::tr("%1 over budget").arg(distance);
    if (!maximum)
        return FigureText::tr("goal reached");
    if (field.hasPositiveMinimum())
        return FigureText::tr("in range");
    return FigureText::tr("%1 left of %2").arg(distance, exactQuantity(field, *maximum, locale));
}

QString goalDistanceText(const TrackerField &field, const GoalProgress &progress, const QLocale &locale)
{
    const Rational remaining = progress.remaining();
    if (remaining.sign() == 0)
        return FigureText::tr("goal reached");
    return FigureText::tr("%1 to go").arg(roundedQuantity(field, remaining, locale));
}

QString labelAmountText(const TrackerField &field, const LabelTotal &label, const QLocale &locale)
{
    if (!label.budget)
        return exactQuantity(field, label.total, locale);
    return FigureText::tr("%1 of %2")
        .arg(exactQuantity(field, label.budget->spent, locale),
             exactQuantity(field, label.budget->limit, locale));
}

QString labelBudgetText(const TrackerField &field, const LabelTotal &label, const QLocale &locale)
{
    if (!label.hasBudget())
        return {};
    if (!label.budget)
        //: %2 is a number of periods, such as "12 months".
        return FigureText::tr("within budget in %1 of %2")
            .arg(locale.toString(label.periodsInBudget.within),
                 periodCountText(label.budgetPeriod, label.periodsInBudget.total()));
    const QString distance = exactQuantity(field, label.budget->left().abs(), locale);
    const bool hasDueItems = label.budget->due.sign() != 0;
    if (label.budget->isExceeded())
        return (hasDueItems ? FigureText::tr("%1 over after due items") : FigureText::tr("%1 over"))
            .arg(distance);
    return (hasDueItems ? FigureText::tr("%1 left after due items") : FigureText::tr("%1 left"))
        .arg(distance);
}

} // namespace daybook
