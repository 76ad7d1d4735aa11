#include "models/units/height.h"

#include "models/units/unit.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

bool measuresInInches(const QLocale &locale) { return locale.measurementSystem() != QLocale::MetricSystem; }

Rational inMeters(const Rational &number, const QString &unit)
{
    return conversionBetween(unit, u"m"_s).value_or(UnitConversion())(number);
}

/// A height has no group separators, so a point and a comma are both decimal separators.
std::optional<Rational> heightNumber(QString text)
{
    return Rational::fromUserText(text.replace(u',', u'.'), QLocale::c());
}

std::optional<Rational> parseLength(const QString &text, const QLocale &locale)
{
    static const QRegularExpression feetAndInches(
        uR"(\A(\d)\s*(?:['’′]|ft|feet|foot)\s*(?:(\d+(?:[.,]\d+)?)\s*(?:["”″]|''|in|inches)?)?\z)"_s);
    static const QRegularExpression withUnit(uR"(\A(\d+(?:[.,]\d+)?)\s*(m|cm|in|")?\z)"_s);
    if (const auto match = feetAndInches.match(text); match.hasMatch()) {
        const Rational inches = heightNumber(match.captured(2)).value_or(Rational());
        if (inches >= Rational(12))
            return {};
        return inMeters(Rational(match.captured(1).toLongLong() * 12) + inches, u"in"_s);
    }
    const auto match = withUnit.match(text);
    const auto number = heightNumber(match.captured(1));
    if (!number)
        return {};
    if (match.hasCaptured(2))
        return inMeters(*number, match.captured(2).replace(u'"', u"in"_s));
    if (*number < Rational(3))
        return number;
    return inMeters(*number, *number < Rational(90) && measuresInInches(locale) ? u"in"_s : u"cm"_s);
}

} // namespace

std::optional<Rational> parseHeight(const QString &text, const QLocale &locale)
{
    const auto meters = parseLength(text.trimmed().toLower(), locale);
    const bool isPossible = meters >= Rational(30, 100) && meters <= Rational(275, 100);
    return isPossible ? meters : std::nullopt;
}

bool isUnlikelyHeight(const Rational &meters)
{
    return meters < Rational(120, 100) || meters > Rational(220, 100);
}

QString formatHeight(const Rational &meters, const QLocale &locale)
{
    if (!measuresInInches(locale))
        return (meters * Rational(100)).toString(1).replace(u'.', locale.decimalPoint()) + u" cm"_s;
    const qint64 halfInches =
        (meters * Rational(2) / inMeters(Rational(1), u"in"_s)).toString(0).toLongLong();
    return u"%1'%2\""_s.arg(QString::number(halfInches / 24), Rational(halfInches % 24, 2).toString(1));
}

} // namespace daybook
