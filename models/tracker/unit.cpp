#include "models/tracker/unit.h"

#include <QHash>
#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

struct KnownUnit
{
    std::optional<Dimension> dimension; ///< empty for a currency, which only has several spellings
    QStringView spellings;              ///< separated by commas; the first is the usual symbol
    qint64 numerator = 1;               ///< with `denominator`, the size in the dimension's first unit
    qint64 denominator = 1;
    qint64 zero = 0; ///< the number that equals 0 in the dimension's first unit

    QString symbol() const { return spellings.toString().section(u',', 0, 0); }
};

// "gal" and "fl oz" are absent, because they differ between the United States and the United Kingdom.
constexpr KnownUnit knownUnits[] = {
    {Dimension::Mass, u"kg"},
    {Dimension::Mass, u"g", 1, 1000},
    {Dimension::Mass, u"lb,lbs", 45'359'237, 100'000'000},
    {Dimension::Mass, u"oz", 45'359'237, 1'600'000'000},
    {Dimension::Mass, u"st", 635'029'318, 100'000'000},
    {Dimension::Mass, u"st lb", 635'029'318, 100'000'000},
    {Dimension::Length, u"m"},
    {Dimension::Length, u"mm", 1, 1000},
    {Dimension::Length, u"cm", 1, 100},
    {Dimension::Length, u"km", 1000},
    {Dimension::Length, u"in", 254, 10'000},
    {Dimension::Length, u"ft", 3048, 10'000},
    {Dimension::Length, u"mi,miles", 1'609'344, 1000},
    {Dimension::Volume, u"L"},
    {Dimension::Volume, u"mL", 1, 1000},
    {Dimension::Volume, u"m³,m3", 1000},
    {Dimension::Volume, u"ft³,ft3", 28'316'846'592, 1'000'000'000},
    {Dimension::Volume, u"US gal", 3'785'411'784, 1'000'000'000},
    {Dimension::Volume, u"UK gal", 454'609, 100'000},
    {Dimension::Volume, u"US fl oz", 3'785'411'784, 128'000'000'000},
    {Dimension::Volume, u"UK fl oz", 454'609, 16'000'000},
    {Dimension::Temperature, u"°C,℃,C"},
    {Dimension::Temperature, u"°F,℉,F", 5, 9, 32},
    {Dimension::Energy, u"kJ"},
    {Dimension::Energy, u"MJ", 1000},
    {Dimension::Energy, u"kcal", 4184, 1000},
    {Dimension::Energy, u"Wh", 36, 10},
    {Dimension::Energy, u"kWh", 3600},
    {Dimension::Energy, u"MWh", 3'600'000},
    {Dimension::Glucose, u"mg/dL"},
    {Dimension::Glucose, u"mmol/L", 180'156, 10'000}, // The molar mass is 180.156 g/mol.
    {Dimension::Time, u"s,sec"},
    {Dimension::Time, u"min", 60},
    {Dimension::Time, u"h,hours", 3600},
    {{}, u"€,EUR"},
    {{}, u"₩,KRW,원"}};

const KnownUnit *findKnownUnit(const QString &unit)
{
    static const auto bySpelling = [] {
        QHash<QString, const KnownUnit *> units;
        for (const KnownUnit &known : knownUnits) {
            // In lowercase, the prefix for mega would mean milli.
            for (const QStringView spelling : known.spellings.split(u','))
                units.insert(spelling.startsWith(u'M') ? spelling.toString() : spelling.toString().toLower(),
                             &known);
        }
        return units;
    }();
    const KnownUnit *exact = bySpelling.value(unit);
    return exact ? exact : bySpelling.value(unit.toLower());
}

} // namespace

QString Quantity::toString() const
{
    return unit.isEmpty() ? number.toString() : number.toString() + u' ' + unit;
}

std::optional<Quantity> Quantity::fromString(const QString &text)
{
    const auto value = Decimal::fromJsonNumber(text.section(u' ', 0, 0).toStdString());
    return value ? std::optional(Quantity(*value, text.section(u' ', 1))) : std::nullopt;
}

std::optional<Dimension> dimensionOf(const QString &unit)
{
    const KnownUnit *known = findKnownUnit(unit);
    return known ? known->dimension : std::nullopt;
}

QStringList unitsOf(Dimension dimension)
{
    QStringList symbols;
    for (const KnownUnit &known : knownUnits) {
        if (known.dimension == dimension)
            symbols += known.symbol();
    }
    return symbols;
}

QString unitSymbol(const QString &unit)
{
    const KnownUnit *known = findKnownUnit(unit);
    return known ? known->symbol() : unit;
}

std::optional<UnitConversion> conversionBetween(const QString &from, const QString &to)
{
    static const UnitConversion identity;
    if (from == to || from.isEmpty() || to.isEmpty())
        return identity;
    const KnownUnit *source = findKnownUnit(from);
    const KnownUnit *target = findKnownUnit(to);
    if (source == target && (source || from.compare(to, Qt::CaseInsensitive) == 0))
        return identity;
    if (!source || !target || !source->dimension || source->dimension != target->dimension)
        return {};
    const Rational factor =
        Rational(source->numerator, source->denominator) / Rational(target->numerator, target->denominator);
    return UnitConversion{factor, Rational(target->zero) - Rational(source->zero) * factor};
}

bool isCurrency(QStringView text)
{
    static const QSet<QString> codes = [] {
        const QStringList list =
            u"AED ARS AUD BGN BRL CAD CHF CLP CNY COP CZK DKK EGP EUR GBP HKD HUF IDR ILS INR ISK JPY KES "
            u"KRW KZT MXN "
            u"MYR NGN NOK NZD PEN PHP PKR PLN RON RSD RUB SAR SEK SGD THB TRY TWD UAH USD VND ZAR Eur eur "
            u"usd gbp chf Euro euro EURO Euros euros Dollars dollars "
            u"kr kr. Kr Fr. Ft Kč zł lei TL Rp Rs Rs. RM руб 원 円 元"_s.split(u' ');
        return QSet(list.begin(), list.end());
    }();
    const auto isSymbol = [](QChar c) { return c.category() == QChar::Symbol_Currency; };
    if (text.size() <= 4 && std::ranges::any_of(text, isSymbol))
        return std::ranges::all_of(text, [&](QChar c) { return isSymbol(c) || c.isUpper(); });
    return codes.contains(text.toString());
}

} // namespace daybook
