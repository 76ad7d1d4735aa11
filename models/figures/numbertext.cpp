#include "models/figures/numbertext.h"

#include "models/figures/figuretext.h"
#include "models/tracker/valuetext.h"

namespace daybook {

namespace {

constexpr int maxFigureDecimals = 3;

/// Returns the sign of \p value after rounding it for display.
int displayedSign(const TrackerField &field, const Rational &value, int decimals)
{
    const QString zero = formatNumber(field, {}, decimals, QLocale::c());
    return formatNumber(field, value, decimals, QLocale::c()) == zero ? 0 : value.sign();
}

/// Returns the fraction digits that formatRounded() uses for \p value.
int roundedDecimals(const TrackerField &field, const Rational &value)
{
    const Rational threshold(field.decimals ? 10 : 1000); // Two or four significant digits.
    const int maxDecimals = value.abs() < Rational(1) ? maxFigureDecimals : 2; // 7.578 looks like thousands.
    int decimals = 0;
    for (Rational scaled = value.abs(); decimals < maxDecimals && scaled < threshold; ++decimals)
        scaled = scaled * Rational(10);
    return std::max(decimals, field.decimals.value_or(0));
}

} // namespace

QString formatExact(const TrackerField &field, const Rational &value, const QLocale &locale)
{
    return formatNumber(field, value, shownDecimals(field, value), locale);
}

QString formatRounded(const TrackerField &field, const Rational &value, const QLocale &locale)
{
    // The seconds of a mean are noise, unless the durations are short.
    const bool omitsSeconds = field.isDuration() && value.abs() >= Rational(1);
    const Rational shown = omitsSeconds ? roundedToSixtieths(value) : value;
    return formatNumber(field, shown, roundedDecimals(field, value), locale);
}

QString formatTotal(TrackerKind kind, const TrackerField &field, const Rational &total, const QLocale &locale)
{
    if (kind == TrackerKind::Meter)
        return formatRounded(field, total, locale);
    return formatExact(field, total, locale);
}

QString distanceText(const TrackerField &field, const Rational &difference, const Rational &value,
                     const QLocale &locale)
{
    return withUnit(formatNumber(field, difference.abs(), roundedDecimals(field, value), locale), field.unit,
                    locale);
}

QString formatChange(TrackerKind kind, const TrackerField &field, const Rational &current,
                     const Rational &previous, const QLocale &locale)
{
    const bool isExact = kind == TrackerKind::Amount;
    const Rational larger = std::max(current.abs(), previous.abs());
    Rational change = current - previous;
    if (field.isDuration() && !isExact && larger >= Rational(1))
        change = roundedToSixtieths(change);
    const int decimals = isExact ? shownDecimals(field, change) : roundedDecimals(field, larger);
    const QString magnitude = formatNumber(field, change.abs(), decimals, locale);
    const int sign = displayedSign(field, change, decimals);
    if (sign == 0)
        return magnitude;
    return sign < 0 ? u'\u2212' + magnitude : u'+' + magnitude;
}

Rational roundedToSixtieths(const Rational &value) { return (value * Rational(60)).rounded() / Rational(60); }

QString exactQuantity(const TrackerField &field, const Rational &value, const QLocale &locale)
{
    return withUnit(formatExact(field, value, locale), field.unit, locale);
}

QString roundedQuantity(const TrackerField &field, const Rational &value, const QLocale &locale)
{
    return withUnit(formatRounded(field, value, locale), field.unit, locale);
}

QList<TrackerField> headlineFields(const Tracker &tracker)
{
    constexpr qsizetype maxCount = 2;
    const QList<TrackerField> fields = tracker.visibleFields();
    const bool isPair = fields.size() >= maxCount && !fields[0].unit.isEmpty() &&
                        fields[0].unit == fields[1].unit && !fields[1].isIncome;
    return fields.first(isPair ? maxCount : 1);
}

QString readingText(const Tracker &tracker, const Reading &reading, const QLocale &locale)
{
    const QList<TrackerField> fields = headlineFields(tracker);
    QStringList numbers;
    for (const TrackerField &field : fields) {
        const std::optional<qint64> steps = reading.values.value(numbers.size());
        const Rational value = fromSteps(field, steps.value_or(0));
        if (!steps)
            numbers.append(QString());
        else if (field.type == FieldType::CheckMark || field.type == FieldType::Rating)
            numbers.append(formatValue(field, value, locale));
        else if (tracker.calculatedField(field.key))
            numbers.append(formatRounded(field, value, locale));
        else
            numbers.append(formatExact(field, value, locale));
    }
    return numbers.join(QString()).isEmpty() ? unknownFigure() : joinValues(fields, numbers, locale);
}

QString formatCost(const Cost &cost, const QLocale &locale)
{
    return withUnit(formatNumber({.key = {}, .decimals = 2}, cost.total, 2, locale), cost.currency, locale);
}

QString formatPercentage(int percentage, const QLocale &locale)
{
    return locale.toString(percentage) + locale.percent();
}

} // namespace daybook
