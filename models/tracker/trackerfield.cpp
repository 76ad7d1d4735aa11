#include "models/tracker/trackerfield.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

const QStringList &trackerKindNames()
{
    static const QStringList names{u"measurement"_s, u"amount"_s, u"meter"_s, u"daily-total"_s};
    return names;
}

QString unitForType(FieldType type, const QString &unit)
{
    return type == FieldType::Duration && dimensionOf(unit) != Dimension::Time ? u"h"_s : unit;
}

} // namespace

QString trackerKindName(TrackerKind kind) { return trackerKindNames().at(static_cast<int>(kind)); }

std::optional<TrackerKind> trackerKindFromName(const QString &name)
{
    const qsizetype index = trackerKindNames().indexOf(name);
    return index < 0 ? std::nullopt : std::optional(static_cast<TrackerKind>(index));
}

QString TrackerField::title() const { return unit.isEmpty() ? name : u"%1 (%2)"_s.arg(name, unit); }

QString TrackerField::format() const
{
    switch (type) {
    case FieldType::Duration: return u"duration"_s;
    case FieldType::CheckMark: return u"check"_s;
    case FieldType::Rating:
        return ratingWords.join(QString()).isEmpty() ? "rating"_L1 + QString::number(ratingWords.size())
                                                     : "rating="_L1 + ratingWords.join(u',');
    case FieldType::Number: break;
    }
    return decimals ? QString::number(*decimals) : u"auto"_s;
}

bool TrackerField::setFormat(const QString &text)
{
    static const QRegularExpression pattern(
        uR"(\A(?:auto|duration|check|([0-3])|rating(\d\d?)|rating=(.*))\z)"_s);
    const QRegularExpressionMatch match = pattern.match(text);
    const bool isRating = text.startsWith("rating"_L1);
    QStringList words =
        match.hasCaptured(3) ? match.captured(3).split(u',') : QStringList(match.captured(2).toInt());
    if (!match.hasMatch() || (isRating && (words.size() < 2 || words.size() > maximumRating)))
        return false;
    for (QString &word : words)
        word = word.simplified();
    type = isRating                ? FieldType::Rating
           : text == "duration"_L1 ? FieldType::Duration
           : text == "check"_L1    ? FieldType::CheckMark
                                   : FieldType::Number;
    decimals = match.hasCaptured(1) ? std::optional(text.toInt()) : std::nullopt;
    ratingWords = words;
    return true;
}

QString TrackerField::storageUnit() const
{
    return unitForType(type, storedUnit.isEmpty() ? unit : storedUnit);
}

QString TrackerField::displayUnit() const { return unit.isEmpty() ? storageUnit() : unitForType(type, unit); }

bool TrackerField::accepts(const QString &other) const
{
    static const QRegularExpression glucose(u"gl[uyi][ck]|sugar|zucker|혈당"_s,
                                            QRegularExpression::CaseInsensitiveOption);
    const auto conversion = conversionBetween(other, storageUnit());
    return conversion && (dimensionOf(other) != Dimension::Glucose || conversion->isIdentity() ||
                          (key + name).contains(glucose));
}

QStringList TrackerField::convertibleUnits() const
{
    const auto dimension = dimensionOf(storageUnit());
    QStringList units = dimension ? unitsOf(*dimension) : QStringList();
    units.removeIf([this](const QString &other) { return !accepts(other); });
    return units.size() > 1 ? units : QStringList();
}

Rational TrackerField::toDisplay(const Quantity &value) const
{
    Rational number(value.number);
    if (isDuration() && value.unit.isEmpty())
        number = (number * Rational(60)).rounded() / Rational(60);
    const QString from = value.unit.isEmpty() ? storageUnit() : value.unit;
    const auto conversion = from == displayUnit() ? std::nullopt : conversionBetween(from, displayUnit());
    return conversion ? (*conversion)(number) : number;
}

Result<Decimal> TrackerField::toStored(const Quantity &value) const
{
    if (value.unit.isEmpty())
        return value.number;
    const auto conversion = conversionBetween(value.unit, storageUnit());
    if (!conversion)
        return Error{ErrorKind::InvalidValue,
                     u"%1 cannot be converted to %2"_s.arg(value.unit, storageUnit())};
    return Decimal::fromJsonNumber((*conversion)(Rational(value.number)).toString().toStdString());
}

Quantity TrackerField::displayed(Decimal number) const
{
    return {number, displayUnit() == storageUnit() ? QString() : unitSymbol(displayUnit())};
}

bool TrackerField::hasHadTarget() const
{
    return std::ranges::any_of(targetHistory,
                               [](const Target &target) { return target.minimum || target.maximum; });
}

Target TrackerField::targetOn(QDate day) const
{
    const Target *target = settingOn(targetHistory, day);
    return target ? *target : targetHistory.first();
}

TrackerField TrackerField::asOf(QDate day) const
{
    TrackerField past = *this;
    if (targetHistory.size() > 1) {
        past.minimum = targetOn(day).minimum;
        past.maximum = targetOn(day).maximum;
    }
    return past;
}

Rational TrackerField::targetFactor() const
{
    return Rational(spendingSign < 0 && !isIncome && !minimum && maximum && maximum->number > Decimal() ? -1
                                                                                                        : 1);
}

int TrackerField::compareWithTarget(const Rational &value) const
{
    static const Rational tolerance(targetToleranceMillionths, 1'000'000);
    if (minimum && value + tolerance < toDisplay(*minimum))
        return -1;
    return maximum && value * targetFactor() - tolerance > toDisplay(*maximum) ? 1 : 0;
}

int TrackerField::compareAsShown(const Rational &value,
                                 const std::function<QString(const Rational &)> &format) const
{
    const int comparison = compareWithTarget(value);
    return comparison != 0 &&
                   format(value * targetFactor()) == format(toDisplay(comparison < 0 ? *minimum : *maximum))
               ? 0
               : comparison;
}

} // namespace daybook
