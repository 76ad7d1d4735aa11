#include "models/import/parsers/unitspelling.h"

#include "models/tracker/tracker.h"

#include <QHash>

namespace daybook {

namespace {

/// The words of one line are spellings of the same unit. A symbol such as ¥ can be on several lines.
constexpr QStringView unitSpellings[] = {u"kg kgs кг",
                                         u"g gram grams gramm",
                                         u"mg",
                                         u"µg μg ug mcg",
                                         u"lb lbs pounds",
                                         u"oz",
                                         u"st",
                                         u"mmhg",
                                         u"kpa",
                                         u"hpa mbar mb",
                                         u"pa",
                                         u"bar",
                                         u"psi",
                                         u"inhg",
                                         u"bpm /min 1/min beats/min",
                                         u"mmol",
                                         u"mol",
                                         u"dl",
                                         u"ml",
                                         u"l liter liters litre litres",
                                         u"gal gallons",
                                         u"m³ m3",
                                         u"m² m2",
                                         u"ft³ ft3 cf",
                                         u"ccf",
                                         u"therm therms",
                                         u"w",
                                         u"kw",
                                         u"wh",
                                         u"kwh",
                                         u"mwh",
                                         u"kvarh",
                                         u"gj",
                                         u"mj",
                                         u"kj",
                                         u"kcal cal",
                                         u"v",
                                         u"°c ℃ ºc degc celsius c",
                                         u"°f ℉ ºf degf fahrenheit f",
                                         u"% percent pct %rh",
                                         u"ppm",
                                         u"ppb",
                                         u"db dba",
                                         u"lx lux",
                                         u"mm",
                                         u"cm",
                                         u"m meters metres",
                                         u"km",
                                         u"mi miles",
                                         u"ft",
                                         u"in inch inches",
                                         u"mph",
                                         u"kmh km/h kph",
                                         u"mpg",
                                         u"ms",
                                         u"s sec secs seconds",
                                         u"min mins minutes",
                                         u"h hr hrs hours std",
                                         u"u iu ie unit units",
                                         u"steps",
                                         u"count",
                                         u"/5",
                                         u"/10",
                                         u"/100",
                                         u"€ eur euro euros",
                                         u"£ gbp",
                                         u"$ usd us$",
                                         u"₩ krw 원",
                                         u"¥ ￥ jpy 円",
                                         u"¥ ￥ cny rmb 元",
                                         u"zł pln",
                                         u"kč czk",
                                         u"₽ rub руб",
                                         u"₹ inr rs rs.",
                                         u"r$ brl"};

const QMultiHash<QString, qsizetype> &unitIndexes()
{
    static const auto indexes = [] {
        QMultiHash<QString, qsizetype> result;
        for (qsizetype i = 0; i < std::ssize(unitSpellings); ++i) {
            for (const QStringView spelling : unitSpellings[i].split(u' '))
                result.insert(spelling.toString(), i);
        }
        return result;
    }();
    return indexes;
}

} // namespace

bool isUnit(QStringView text)
{
    if (text.isEmpty() || text.size() > maximumUnitCodePoints)
        return false;
    if (unitIndexes().contains(text.toString().toLower()) || isCurrency(text))
        return true;
    const qsizetype slash = text.indexOf(u'/');
    QStringView divisor = text.sliced(slash + 1);
    if (divisor.startsWith(u"100")) // as in "L/100km"
        divisor = divisor.sliced(3);
    return slash > 0 && isUnit(text.first(slash)) && isUnit(divisor);
}

bool isSameUnit(const QString &a, const QString &b)
{
    const auto isSpellingOfB = [&b](qsizetype index) { return unitIndexes().contains(b.toLower(), index); };
    return a.compare(b, Qt::CaseInsensitive) == 0 ||
           std::ranges::any_of(unitIndexes().values(a.toLower()), isSpellingOfB);
}

bool meansUnit(const QString &written, const QString &unit)
{
    const bool losesCurrency = currencyCandidates(written).isEmpty() && !currencyCandidates(unit).isEmpty();
    return isSpellingOf(written, unit) || (isSameUnit(written, unit) && !losesCurrency);
}

int scoreMaximum(QStringView unit) { return unit.startsWith(u'/') ? unit.sliced(1).toInt() : 0; }

QString standardUnit(const QString &unit)
{
    if (dimensionOf(unit))
        return canonicalUnit(unit);
    const qsizetype index = unitIndexes().value(unit.toLower(), -1);
    if (index < 0)
        return unit;
    const QString usual = unitSpellings[index].toString().section(u' ', 0, 0);
    return dimensionOf(usual) ? canonicalUnit(usual) : unit;
}

} // namespace daybook
