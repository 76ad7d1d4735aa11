#pragma once

#include "models/calendar/calendar.h"
#include "models/calendar/schedule.h"
#include "models/units/unit.h"
#include <algorithm>
#include <functional>

namespace daybook {

/// How the values of a period are combined. See statistics.md.
enum class TrackerKind {
    Measurement, ///< values are averaged, and a day without entries is unknown
    Amount,      ///< values are summed, and a day without entries is 0
    Meter,       ///< the differences between readings are summed
    DailyTotal,  ///< the sums of the days are averaged, and a day without entries is unknown
};

/// Returns true if a period shows a mean, and false if it shows a total.
constexpr bool isAveraged(TrackerKind kind)
{
    return kind == TrackerKind::Measurement || kind == TrackerKind::DailyTotal;
}

/// Returns `measurement`, `amount`, `meter` or `daily-total`, as used in records and on the command line.
QString trackerKindName(TrackerKind kind);
std::optional<TrackerKind> trackerKindFromName(const QString &name);

/// Determines how a value is typed and displayed. Every value is stored as a number.
enum class FieldType {
    Number,
    Duration,  ///< displayed as `7:30` or `0:32:15`; stored in seconds, and typed in displayUnit()
    CheckMark, ///< 1 if checked and 0 otherwise; counts once per day
    Rating,    ///< a whole number from 1 to the size of TrackerField::ratingWords
};

constexpr int maximumRating = 10;

/// The target of one field from a certain day. Both limits are inclusive.
struct Target
{
    QDate from = {}; ///< null for the target that applies from the beginning
    std::optional<Quantity> minimum = {};
    std::optional<Quantity> maximum = {};
    PeriodUnit period = PeriodUnit::Day;
    Schedule days = {}; ///< the days on which a daily target applies
    QString label = {}; ///< as the user has typed it; only in TrackerField::labelTargets

    bool operator==(const Target &) const = default;
};

/// The price of a meter's consumption from a certain day.
struct Tariff
{
    QDate from = {};                       ///< null for the tariff that applies from the beginning
    Rational price = {};                   ///< per `unit`, with up to six fraction digits
    Rational standingCharge = {};          ///< per `period`
    PeriodUnit period = PeriodUnit::Month; ///< Day or Month
    QString unit = {};                     ///< the display unit of the field when the price was typed
    QString currency = {};                 ///< see canonicalUnit()
    /// The energy in one `unit` of gas. If it is set, `price` is per kWh instead.
    std::optional<Rational> kilowattHours = {};

    QString priceUnit() const { return kilowattHours ? QStringLiteral("kWh") : unit; }

    bool operator==(const Tariff &) const = default;
};

/// Returns the element of \p settings that applies on \p day, or null. \p settings is sorted by `from`.
template<typename Setting>
const Setting *settingOn(const QList<Setting> &settings, QDate day)
{
    const auto later = std::ranges::upper_bound(settings, day, std::less(), &Setting::from);
    return later == settings.begin() ? nullptr : &*std::prev(later);
}

/// Adds \p setting to the sorted \p settings. It replaces an element with the same `from`.
template<typename Setting>
void insertSetting(QList<Setting> &settings, const Setting &setting)
{
    settings.removeIf([&setting](const Setting &other) { return other.from == setting.from; });
    settings.insert(
        std::ranges::upper_bound(std::as_const(settings), setting.from, std::less(), &Setting::from),
        setting);
}

/// The value toward which the user works. Unlike a limit, it marks no value as wrong.
struct Goal
{
    QDate from = {};                    ///< null for a goal that has always applied
    std::optional<Quantity> value = {}; ///< empty if the user has had no goal since that day
    /// The instant at which the user set a goal that starts on that day. See "Goals" in statistics.md.
    std::optional<Instant> setAt = {};

    bool operator==(const Goal &) const = default;
};

/// The unit of the bare numbers that one sensor sends for a field.
struct SensorUnit
{
    QString name; ///< of the sensor's API token
    QString unit = {};

    bool operator==(const SensorUnit &) const = default;
};

/// Describes one value of a tracker's entries.
struct TrackerField
{
    QString key; ///< never changes and is never reused; see Tracker::addField()
    QString name = {};
    QString unit = {}; ///< the current unit, to which values are converted; see canonicalUnit()
    /// The minimum number of fraction digits to display, from 0 to 3. If empty, trailing zeros are omitted.
    std::optional<int> decimals = {};
    FieldType type = FieldType::Number;
    /// The current target range. It applies to each value of a measurement, to each daily total, and
    /// otherwise to the total of each Tracker::targetPeriod.
    std::optional<Quantity> minimum = {};
    std::optional<Quantity> maximum = {};
    bool isHidden = false; ///< the user has removed the field; entries keep their values

    /// True if the unit has changed while the field was in use, so that the bare number of a script or a new
    /// sensor is ambiguous. Saving the tracker sets it.
    bool hasHadOtherUnit = false;
    std::optional<TrackerKind> aggregation = {}; ///< see Tracker::aggregationOf()
    bool canRunBackward = false;                 ///< no fall of this meter is suspect
    int spendingSign = 0; ///< of money: 1 if spending is positive, -1 if it is negative, 0 if that is unknown
    QStringList ratingWords = {}; ///< one for each point of a rating; they can be empty
    /// The stored targets, oldest first; the last is the current one. The first has no date. Empty if the
    /// field is not stored yet.
    QList<Target> targetHistory = {};
    QList<Goal> goals = {};                 ///< of a measurement, oldest first
    QList<Tariff> tariffs = {};             ///< of a meter or a consumption, oldest first
    bool isIncome = false;                  ///< the values are money received, and never count as spending
    QMap<QString, SensorUnit> sensors = {}; ///< by a key that the server derives from the token
    /// The budgets for the spending with one label, by the foldCase() of that label. Each list is sorted like
    /// `targetHistory`, and is not empty. A target without a maximum ends a budget. See setLabelBudget().
    QMap<QString, QList<Target>> labelTargets = {};
    QString combinedInto = {}; ///< the key of the field that has replaced this hidden field, or empty

    /// Returns the name with the display unit, such as `Weight (kg)`.
    QString title() const;
    bool isDuration() const { return type == FieldType::Duration; }
    /// Returns `auto`, `0` to `3`, `duration`, `check`, `rating5`, or a rating with words such as
    /// `rating=Low,Medium,High`, as used in records and on the command line.
    QString format() const;
    /// Sets `type`, `decimals` and `ratingWords`. Returns false and changes nothing if \p text is invalid.
    bool setFormat(const QString &text);

    /// Returns `unit`, or hours for a duration that has no unit of time.
    QString displayUnit() const;
    /// Returns true if a number in \p other can be converted for this field. Only a field for glucose
    /// converts between mmol/L and mg/dL, because the factor depends on the substance.
    bool accepts(const QString &other) const;
    /// Returns the units that accepts() allows, or an empty list if the field's unit is not convertible.
    QStringList convertibleUnits() const;

    /// Returns \p value in the display unit. Returns no value if \p value is empty, or unless the field
    /// accepts() its unit. Such a value must be displayed with its own unit, and is left out of all figures.
    std::optional<Rational> toDisplay(const std::optional<Quantity> &value) const;
    /// Returns \p number as a quantity in the display unit.
    Quantity displayed(Decimal number) const { return {number, displayUnit()}; }
    /// Returns \p value as it is stored: with the id of its unit, a duration in seconds, and stones and
    /// pounds in pounds. Fails with InvalidValue if the field cannot convert the unit, or the result is out
    /// of range.
    Result<Quantity> normalized(Quantity value) const;

    /// Returns the goal that applies on \p day, or the current goal if \p day is null. Its value is
    /// convertible.
    std::optional<Goal> goal(QDate day = {}) const;
    /// Sets or removes the goal from \p day on. Does nothing if \p value is the current goal.
    void setGoal(const std::optional<Quantity> &value, QDate day);

    /// Return the limits in the display unit. A limit whose unit cannot be converted has no effect.
    std::optional<Rational> lowerLimit() const { return toDisplay(minimum); }
    std::optional<Rational> upperLimit() const { return toDisplay(maximum); }
    bool hasTarget() const { return lowerLimit() || upperLimit(); }
    bool hasPositiveMinimum() const { return lowerLimit().value_or(Rational()).sign() > 0; }
    /// Returns true if the field has a stored target, or has ever had one.
    bool hasHadTarget() const;
    Target targetOn(QDate day) const; ///< `targetHistory` must not be empty
    /// Returns this field with the target that applied on \p day.
    TrackerField asOf(QDate day) const;
    /// Returns the factor that makes a total comparable with the target. It is -1 for a positive budget if
    /// spending is negative, and otherwise 1.
    Rational targetFactor() const;
    /// Returns the money that was spent in \p total of this field. It is negative if refunds predominate.
    Rational spentIn(const Rational &total) const { return spendingSign < 0 ? Rational() - total : total; }
    /// Returns -1 if \p value, which is in the display unit, is below the target range, 1 if it is above, and
    /// 0 otherwise. Differences of up to targetTolerance come from conversions, and are ignored.
    int compareWithTarget(const Rational &value) const;
    static constexpr qint64 targetToleranceMillionths = 400;

    /// Works like compareWithTarget(), but returns 0 if \p format gives the same text for \p value and for
    /// the limit that it exceeds.
    int compareAsShown(const Rational &value, const std::function<QString(const Rational &)> &format) const;

    bool operator==(const TrackerField &) const = default;
};

} // namespace daybook
