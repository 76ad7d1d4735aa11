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

} // namespace

QString trackerKindName(TrackerKind kind) { return trackerKindNames().at(static_cast<int>(kind)); }

std::optional<TrackerKind> trackerKindFromName(const QString &name)
{
    const qsizetype index = trackerKindNames().indexOf(name);
    if (index < 0)
        return {};
    return static_cast<TrackerKind>(index);
}

QString TrackerField::title() const
{
    return unit.isEmpty() ? name : u"%1 (%2)"_s.arg(name, unitSymbol(unit));
}

QString TrackerField::format() const
{
    switch (type) {
    case FieldType::Duration: return u"duration"_s;
    case FieldType::CheckMark: return u"check"_s;
    case FieldType::Rating:
        if (ratingWords.join(QString()).isEmpty())
            return "rating"_L1 + QString::number(ratingWords.size());
        return "rating="_L1 + ratingWords.join(u',');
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
    if (isRating)
        type = FieldType::Rating;
    else if (text == "duration"_L1)
        type = FieldType::Duration;
    else if (text == "check"_L1)
        type = FieldType::CheckMark;
    else
        type = FieldType::Number;
    decimals = match.hasCaptured(1) ? std::optional(text.toInt()) : std::nullopt;
    ratingWords = words;
    return true;
}

QString TrackerField::displayUnit() const
{
    const bool lacksTimeUnit = isDuration() && dimensionOf(unit) != Dimension::Time;
    return lacksTimeUnit ? u"h"_s : unit;
}

bool TrackerField::accepts(const QString &other) const
{
    static const QRegularExpression glucose(u"gl[uyi][ck]|sugar|zucker|혈당"_s,
                                            QRegularExpression::CaseInsensitiveOption);
    const auto conversion = conversionBetween(other, displayUnit());
    return conversion && (dimensionOf(other) != Dimension::Glucose || conversion->isIdentity() ||
                          (key + name).contains(glucose));
}

QStringList TrackerField::convertibleUnits() const
{
    const auto dimension = dimensionOf(displayUnit());
    QStringList units = dimension ? unitsOf(*dimension) : QStringList();
    units.removeIf([this](const QString &other) { return !accepts(other); });
    return units.size() > 1 ? units : QStringList();
}

std::optional<Rational> TrackerField::toDisplay(const std::optional<Quantity> &value) const
{
    if (!value)
        return {};
    if (value->unit == displayUnit())
        return Rational(value->number);
    const auto conversion = conversionBetween(value->unit, displayUnit());
    if (!conversion || !accepts(value->unit))
        return {};
    return (*conversion)(Rational(value->number));
}

Result<Quantity> TrackerField::normalized(Quantity value) const
{
    const QString current = displayUnit();
    if (value.unit != current && isSpellingOf(value.unit, current))
        value.unit = current;
    if (value.unit != current && !accepts(value.unit)) {
        if (current.isEmpty())
            return Error{ErrorKind::InvalidValue,
                         u"%1 has no unit, so the value cannot be in %2"_s.arg(name, value.unit)};
        if (value.unit.isEmpty())
            return Error{ErrorKind::InvalidValue, u"%1 needs a unit, such as %2"_s.arg(name, current)};
        return Error{ErrorKind::InvalidValue, u"%1 cannot be converted to %2"_s.arg(value.unit, current)};
    }
    value.unit = canonicalUnit(value.unit);
    if (!isDuration() && value.unit != stonesAndPounds)
        return value;
    // The factors are whole numbers, so the result is exact.
    const QString smaller = isDuration() ? u"s"_s : u"lb"_s;
    const Rational number =
        conversionBetween(value.unit, smaller).value_or(UnitConversion())(Rational(value.number));
    TRY_ASSIGN(const Decimal exact, Decimal::fromJsonNumber(number.toString().toStdString()));
    return Quantity(exact, smaller);
}

std::optional<Goal> TrackerField::goal(QDate day) const
{
    if (goals.isEmpty())
        return {};
    const Goal *found = day.isNull() ? &goals.last() : settingOn(goals, day);
    if (!found || !toDisplay(found->value))
        return {};
    return *found;
}

void TrackerField::setGoal(const std::optional<Quantity> &value, QDate day)
{
    if (value == goal().value_or(Goal()).value)
        return;
    goals.removeIf([day](const Goal &other) { return other.from >= day; });
    if (value || !goals.isEmpty())
        goals.append({day, value});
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
    const bool isSpendingNegative = spendingSign < 0 && !isIncome;
    const bool hasPositiveBudget = !minimum && maximum && maximum->number > Decimal();
    if (isSpendingNegative && hasPositiveBudget)
        return Rational(-1);
    return Rational(1);
}

int TrackerField::compareWithTarget(const Rational &value) const
{
    static const Rational tolerance(targetToleranceMillionths, 1'000'000);
    if (const auto lower = lowerLimit(); lower && value + tolerance < *lower)
        return -1;
    const auto upper = upperLimit();
    const bool isAbove = upper && value * targetFactor() - tolerance > *upper;
    return isAbove ? 1 : 0;
}

int TrackerField::compareAsShown(const Rational &value,
                                 const std::function<QString(const Rational &)> &format) const
{
    const int comparison = compareWithTarget(value);
    const auto limit = comparison < 0 ? lowerLimit() : upperLimit();
    const bool looksEqual = comparison != 0 && limit && format(value * targetFactor()) == format(*limit);
    return looksEqual ? 0 : comparison;
}

} // namespace daybook
