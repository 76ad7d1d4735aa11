#include "models/figures/searchtotals.h"

#include "models/figures/figuretext.h"
#include "models/figures/numbertext.h"
#include "models/statistics/fieldcomparison.h"

namespace daybook {

void SearchTotals::add(const Tracker &tracker, const QString &fieldKey, const Rational &value,
                       const QString &unit)
{
    const TrackerField *field = tracker.field(fieldKey);
    if (!field || field->isHidden || field->type == FieldType::CheckMark ||
        tracker.aggregationOf(*field) != TrackerKind::Amount)
        return;

    Sum added{.field = *field, .value = value};
    if (field->accepts(unit))
        added.value = conversionBetween(unit, field->displayUnit()).value_or(UnitConversion())(value);
    else
        added.field = {.key = fieldKey, .unit = unit, .decimals = field->decimals};
    // Only money is added across trackers. The milligrams of two drugs have no sum.
    const bool isMoney = isCurrency(added.field.unit);
    if (isMoney && field->isIncome) {
        added.kind = Sum::Income;
    } else if (isMoney && field == tracker.spendingField()) {
        added.kind = Sum::Spending;
        added.value = field->spentIn(added.value);
    } else {
        added.title = DayValues::titleOf(tracker, *field);
    }

    const auto keyOf = [](const Sum &sum) {
        return std::tuple(sum.kind, sum.title, sum.field.displayUnit());
    };
    const auto position = std::ranges::lower_bound(sums, keyOf(added), {}, keyOf);
    if (position != sums.end() && keyOf(*position) == keyOf(added))
        position->value = position->value + added.value;
    else
        sums.insert(position, added);
}

QStringList SearchTotals::texts(const QLocale &locale) const
{
    QStringList parts{FigureText::tr("%Ln entry(s) found", nullptr, pluralCount(count))};
    for (const Sum &sum : sums) {
        const QString amount = exactQuantity(sum.field, sum.value, locale);
        if (sum.kind == Sum::Spending)
            parts += FigureText::tr("%1 spent").arg(amount);
        else if (sum.kind == Sum::Income)
            parts += FigureText::tr("%1 received").arg(amount);
        else
            parts += FigureText::tr("%1: %2 in total").arg(sum.title, amount);
    }
    return parts;
}

} // namespace daybook
