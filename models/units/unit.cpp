#include "models/units/unit.h"

#include <QHash>
#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

struct KnownUnit
{
    std::optional<Dimension> dimension; ///< empty for a currency, which only has several spellings
    QStringView spellings;              ///< separated by commas; the id, and then the symbol of a currency
    qint64 numerator = 1;               ///< with `denominator`, the size in the dimension's first unit
    qint64 denominator = 1;
    qint64 zero = 0; ///< the number that equals 0 in the dimension's first unit

    QString id() const { return spellings.left(spellings.indexOf(u',')).toString(); }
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
    {{}, u"EUR,€,Euro,Euros"},
    {{}, u"GBP,£"},
    {{}, u"KRW,₩,원"},
    {{}, u"INR,₹"},
    {{}, u"RUB,₽,руб"},
    {{}, u"UAH,₴"},
    {{}, u"ILS,₪"},
    {{}, u"TRY,₺"},
    {{}, u"THB,฿"},
    {{}, u"VND,₫"},
    {{}, u"PHP,₱"},
    {{}, u"NGN,₦"},
    {{}, u"KZT,₸"},
    {{}, u"PLN,zł"},
    {{}, u"CZK,Kč"},
    {{}, u"BRL,R$"},
    {{}, u"USD,US$"},
    {{}, u"CAD,CA$"},
    {{}, u"AUD,A$,AU$"},
    {{}, u"NZD,NZ$"},
    {{}, u"HKD,HK$"},
    {{}, u"JPY,JP¥,円"},
    {{}, u"CNY,CN¥,RMB"},
    {{}, u"CHF"}};

/// Returns the currencies that a symbol can mean, most common first. Unlike QLocale, the table is the same on
/// all devices. `Ft` and `TL` are also abbreviations of other units.
const QHash<QString, QString> &ambiguousSymbols()
{
    static const QString dollars = u"USD CAD AUD NZD MXN SGD HKD TWD ARS CLP COP"_s;
    static const QString crowns = u"SEK NOK DKK ISK"_s;
    static const QString rupees = u"INR PKR LKR NPR"_s;
    static const QHash<QString, QString> symbols{
        {u"$"_s, dollars},        {u"Dollars"_s, dollars}, {u"dollars"_s, dollars},
        {u"kr"_s, crowns},        {u"kr."_s, crowns},      {u"Kr"_s, crowns},
        {u"Rs"_s, rupees},        {u"Rs."_s, rupees},      {u"¥"_s, u"JPY CNY"_s},
        {u"￥"_s, u"JPY CNY"_s},  {u"元"_s, u"CNY TWD"_s}, {u"Fr."_s, u"CHF XOF XAF"_s},
        {u"lei"_s, u"RON MDL"_s}, {u"Ft"_s, u"HUF"_s},     {u"TL"_s, u"TRY"_s},
        {u"Rp"_s, u"IDR"_s},      {u"RM"_s, u"MYR"_s}};
    return symbols;
}

const KnownUnit *findKnownUnit(const QString &unit)
{
    static const auto bySpelling = [] {
        QHash<QString, const KnownUnit *> units;
        for (const KnownUnit &known : knownUnits) {
            // In lowercase, the prefix for mega would mean milli.
            for (const QStringView spelling : known.spellings.split(u',')) {
                const QString text = spelling.toString();
                const QString key = text.startsWith(u'M') ? text : text.toLower();
                units.insert(key, &known);
            }
        }
        return units;
    }();
    const KnownUnit *exact = bySpelling.value(unit);
    if (exact || ambiguousSymbols().contains(unit))
        return exact;
    return bySpelling.value(unit.toLower());
}

} // namespace

std::optional<Dimension> dimensionOf(const QString &unit)
{
    const KnownUnit *known = findKnownUnit(unit);
    return known ? known->dimension : std::nullopt;
}

QStringList unitsOf(Dimension dimension)
{
    QStringList ids;
    for (const KnownUnit &known : knownUnits) {
        if (known.dimension == dimension)
            ids += known.id();
    }
    return ids;
}

QString canonicalUnit(const QString &spelling)
{
    const KnownUnit *known = findKnownUnit(spelling);
    return known ? known->id() : spelling;
}

QString unitSymbol(const QString &unit, const QLocale &locale)
{
    if (!isCurrency(unit))
        return unit;
    if (unit == locale.currencySymbol(QLocale::CurrencyIsoCode) &&
        isSpellingOf(locale.currencySymbol(), unit))
        return locale.currencySymbol();
    const KnownUnit *known = findKnownUnit(unit);
    if (!known)
        return unit;
    const QString symbol = known->spellings.toString().section(u',', 1, 1);
    return symbol.size() == 1 ? symbol : unit;
}

QStringList currencyCandidates(const QString &symbol, const QLocale &locale)
{
    QStringList codes = ambiguousSymbols().value(symbol).split(u' ', Qt::SkipEmptyParts);
    if (const qsizetype index = codes.indexOf(locale.currencySymbol(QLocale::CurrencyIsoCode)); index > 0)
        codes.move(index, 0);
    return codes;
}

bool isSpellingOf(const QString &spelling, const QString &unit)
{
    return canonicalUnit(spelling) == canonicalUnit(unit) || currencyCandidates(spelling).contains(unit);
}

std::optional<UnitConversion> conversionBetween(const QString &from, const QString &to)
{
    static const UnitConversion identity;
    if (from == to)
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
        QSet<QString> all(ambiguousSymbols().keyBegin(), ambiguousSymbols().keyEnd());
        const auto locales =
            QLocale::matchingLocales(QLocale::AnyLanguage, QLocale::AnyScript, QLocale::AnyTerritory);
        for (const QLocale &locale : locales)
            all += locale.currencySymbol(QLocale::CurrencyIsoCode);
        all.remove({});
        return all;
    }();
    const auto isSymbol = [](QChar c) { return c.category() == QChar::Symbol_Currency; };
    if (text.size() <= 4 && std::ranges::any_of(text, isSymbol))
        return std::ranges::all_of(text, [&](QChar c) { return isSymbol(c) || c.isUpper(); });
    return codes.contains(canonicalUnit(text.toString()));
}

int currencyDecimals(const QString &currency)
{
    static const QStringList withoutFraction{u"CLP"_s, u"ISK"_s, u"JPY"_s, u"KRW"_s, u"VND"_s};
    return withoutFraction.contains(currency) ? 0 : 2;
}

} // namespace daybook
