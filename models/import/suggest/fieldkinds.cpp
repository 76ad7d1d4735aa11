#include "models/import/suggest/fieldkinds.h"

#include "models/import/parsers/vocabulary.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

bool isOneOfUnits(const QString &unit, const QString &units)
{
    return std::ranges::any_of(units.split(u' '),
                               [&unit](const QString &other) { return isSameUnit(other, unit); });
}

bool isUnitOfMeter(const QString &unit)
{
    return isOneOfUnits(unit, u"Wh kWh MWh m³ ft³ ccf therm gal L km mi"_s);
}

bool namesState(const Phrase &phrase)
{
    using enum Term;
    return phrase.hasAny({Balance, Price, Statistic, Weight, Systolic, Diastolic, Pulse, Glucose, Score});
}

} // namespace

TrackerKind suggestKind(const QString &name, const SeriesField &values)
{
    const Phrase phrase(name);
    if (namesState(phrase))
        return TrackerKind::Measurement;
    const bool hasMeterUnit = isUnitOfMeter(values.unit);
    const bool isNamed = phrase.has(Term::Meter) && (hasMeterUnit || values.unit.isEmpty());
    if (values.canBeMeter() && !phrase.has(Term::Steps) && (isNamed || (hasMeterUnit && values.rises > 0)))
        return TrackerKind::Meter;
    const bool addsUp = hasMeterUnit || isOneOfUnits(values.unit, u"mL steps"_s) || isCurrency(values.unit) ||
                        phrase.has(Term::Sum);
    return addsUp ? TrackerKind::Amount : TrackerKind::Measurement;
}

bool isKindUnclear(const QString &name, const SeriesField &values)
{
    static const QRegularExpression reading(
        uR"(reading| odo|stand |mileage|compteur|lectura|lettura|지침)"_s);
    constexpr qint64 minRisesPerFall = 4;     // A replaced meter starts again.
    constexpr qint64 minLargeValue = 100'000; // in thousandths
    const Phrase phrase(name);
    if (namesState(phrase) || phrase.has(Term::Steps) || values.isDuration || values.minimum < 0 ||
        (isUnit(values.unit) && !isUnitOfMeter(values.unit)))
        return false;
    if (suggestKind(name, values) == TrackerKind::Meter)
        return !phrase.words().contains(reading);
    qint64 minRises = 3;
    if (values.canBeMeter() || phrase.words().contains(reading))
        minRises = 1;
    else if (values.minimum >= minLargeValue && (phrase.has(Term::Meter) || isUnitOfMeter(values.unit)))
        minRises = 2;
    return values.rises >= std::max(minRises, values.falls * minRisesPerFall);
}

bool areReadings(const SeriesField &values, const QString &header)
{
    constexpr qint64 minUnnamedReading = 1'000'000; // in thousandths
    constexpr qint64 minConclusiveRises = 8;
    constexpr qint64 minRisesPerFall = 10;
    const bool isLarge = values.minimum >= minUnnamedReading;
    const Phrase name(header);
    if (name.has(Term::Meter) && !name.has(Term::Sum) &&
        (values.canBeMeter() || (values.falls == 0 && isLarge)))
        return true;
    return values.rises >= values.falls * minRisesPerFall && (isLarge || values.rises >= minConclusiveRises);
}

} // namespace daybook
