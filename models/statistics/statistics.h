#pragma once

#include "models/statistics/readings/reading.h"
#include "models/statistics/suspects.h"
#include "models/tracker/trackerview.h"
#include "models/tracker/unusualvalue.h"
#include "models/units/rational.h"

#include <QHash>
#include <QVariant>

#include <array>

// The rules are described in resources/docs/statistics.md. All lists "by field" have one element for each of
// Tracker::visibleFields(). All numbers are in the display unit of their field.

namespace daybook {

/// Counts values, readings or periods by their position relative to the target range.
struct TargetCounts
{
    qint64 below = 0;
    qint64 within = 0;
    qint64 above = 0;

    qint64 total() const { return below + within + above; }
    /// Counts one result of compareWithTarget().
    void add(int comparison)
    {
        if (comparison < 0)
            ++below;
        else if (comparison > 0)
            ++above;
        else
            ++within;
    }
    /// Returns the shares below, within and above. They add up to 100 unless total() is 0.
    QList<int> percentages() const;

    bool operator==(const TargetCounts &) const = default;
};

/// The statistics of one field. A member is empty if it is unknown or does not apply to the tracker's kind.
struct FieldStatistics
{
    qint64 count = 0;                     ///< the readings that have a value for the field
    std::optional<Rational> mean = {};    ///< of the readings; not for meters
    std::optional<Rational> minimum = {}; ///< not for meters
    std::optional<Rational> maximum = {}; ///< not for meters
    std::optional<Rational> total = {};   ///< the sum of an amount, or the consumption of a meter
    /// The total per day from the first entry to today, or per 24 covered hours for a meter.
    std::optional<Rational> dailyMean = {};
    TargetCounts target = {}; ///< the values of a measurement, if the field has a target

    bool operator==(const FieldStatistics &) const = default;
};

/// The price of the consumption of all fields that have tariffs, including the standing charges.
struct Cost
{
    Rational total = {};
    QString currency = {};
    bool lacksPrice = false; ///< some consumption has no tariff in this currency

    bool operator==(const Cost &) const = default;
};

/// The statistics of a range of days.
struct Bucket
{
    Period period = {};   ///< the calendar period, or the custom range
    DateRange range = {}; ///< the days of `period` that are included
    /// True if `range` is only a part of `period`. Also true if the range has not ended yet or, for a meter,
    /// if the readings do not cover all of it.
    bool isPartial = false;
    /// The share of `range`, from 0 to 1, that is not before the first entry or, for a meter, that lies
    /// between readings of the first field.
    Rational coverage = Rational(1);
    qint64 count = 0;                   ///< the number of readings of the field that has the most
    QList<FieldStatistics> fields = {}; ///< by field
    std::optional<Cost> cost = {};      ///< for the time that the readings cover, if there are tariffs
    qint64 recordedDays = 0;            ///< the days with a value of the first field; not for meters

    bool operator==(const Bucket &) const = default;
};

/// Morning starts at 04:00, afternoon at 12:00 and evening at 18:00, on the entry's own clock.
enum class DayPart { Morning, Afternoon, Evening };

/// The mean of the daily means that exist on `day` and the six days before it.
struct MovingAverage
{
    QDate day;
    Rational value;

    bool operator==(const MovingAverage &) const = default;
};

/// The budget of one label in one period. Spending is positive, even if the tracker stores it as negative.
struct LabelBudget
{
    Rational limit;
    Rational spent;    ///< less the refunds
    Rational due = {}; ///< the sum of the due items; set by ReadingQuery

    Rational left() const { return limit - spent - due; } ///< negative if the budget is exceeded
    bool isExceeded() const { return left().sign() < 0; }
    int percentage() const; ///< the share of `limit` that is spent, from 0 to 100

    bool operator==(const LabelBudget &) const = default;
};

/// The primary values that have one label. Labels that differ only in case are combined.
struct LabelTotal
{
    QString label; ///< empty for entries without a label
    qint64 count = 0;
    Rational total = {};
    int percentage = 0; ///< the share of all positive totals; these shares add up to 100
    std::optional<Rational> mean =
        {}; ///< only of a measurement, for which `total` and `percentage` mean nothing
    std::optional<LabelBudget> budget = {}; ///< only if the statistics cover exactly one period of the budget
    TargetCounts periodsInBudget = {};      ///< the periods that lie in any other range
    PeriodUnit budgetPeriod = PeriodUnit::Month;

    bool hasBudget() const { return budget || periodsInBudget.total() > 0; }

    bool operator==(const LabelTotal &) const = default;
};

/// Counts consecutive target periods that meet the target.
struct Streak
{
    int current = 0; ///< up to today; the running period cannot break it
    int best = 0;
    /// The unit of `best` if the target had another period at that time.
    std::optional<PeriodUnit> bestUnit = {};

    bool operator==(const Streak &) const = default;
};

/// Selects the statistics to compute.
struct StatisticsRequest
{
    RecordId trackerId;
    Period period = {};
    /// If empty, the unit follows the length of the period: days for a month, and months for a year.
    std::optional<PeriodUnit> bucketUnit = {};
    QString fieldKey = {}; ///< see TrackerView
    /// Counts only the entries with this label, ignoring case. A meter ignores it, and an amount then has no
    /// target.
    std::optional<QString> label = {};
    bool includesLabelsByMonth = true; ///< for money; that table reads the entries of up to two years

    bool operator==(const StatisticsRequest &) const = default;
};

/// A meter reading or an impossible value that needs the user's attention.
struct IrregularReading
{
    Reading reading;
    qsizetype field = 0; ///< the index in Tracker::visibleFields()
    MeterVerdict verdict = MeterVerdict::Suspect;

    bool operator==(const IrregularReading &) const = default;
};

/// The way from the first reading to the Goal of a measurement.
struct GoalProgress
{
    QDate startDay;
    Rational start;
    QDate currentDay;
    Rational current;
    Rational goal;

    /// Returns the distance to the goal, which is 0 once the goal is reached or passed.
    Rational remaining() const;
    int percentage() const;                        ///< from 0 to 100; it is 100 only if remaining() is 0
    std::optional<Rational> changePerWeek() const; ///< empty during the first week

    bool operator==(const GoalProgress &) const = default;
};

/// The note of an entry, for the chart.
struct EntryNote
{
    EntryTime recordedAt;
    QString text;

    bool operator==(const EntryNote &) const = default;
};

/// Data that the figures leave out. See omissionText().
struct Omission
{
    enum class Kind {
        Values,   ///< `count` values of the period are in `unit`
        Formula,  ///< the calculated field has a Calculator::problem()
        Price,    ///< `count` tariffs are per `unit`
        Currency, ///< `count` tariffs are in the currency `unit`, which is not that of the Cost
        Income,   ///< `count` values of income are in the currency `unit`, which is not that of the spending
        Target,   ///< a limit or the goal is in `unit`
        Incomplete, ///< `count` entries of the period have no result for a formula that is summed
        Impossible, ///< `count` values of the period are an ImpossibleValue
        Repeated,   ///< `count` entries of the period repeat another one
    };

    Kind kind = Kind::Values;
    QString fieldKey = {};
    QString unit = {};
    qint64 count = 1;

    bool operator==(const Omission &) const = default;
};

/// Appends \p added to \p omissions, or adds its count to an element that is otherwise equal.
void addOmission(QList<Omission> &omissions, const Omission &added);

/// The values that follow from an entry and the entries before it, in steps. The keys are those of the
/// rowFigureFields(), and the ids of the entries.
using RowFigures = QHash<QString, QHash<RecordId, qint64>>;

/// The statistics of one tracker for one period.
struct TrackerStatistics
{
    static constexpr int maxBuckets = 10'000;
    static constexpr int maxIrregularReadings = 1000;

    /// Has the targets and goals that applied at the end of the period.
    TrackerView tracker = {};
    Calendar calendar{};
    QDate today = {};
    Period period = {};     ///< as requested
    DateRange history = {}; ///< from the first entry or the start of the tracker to today
    /// Covers the whole period. Its `range` is always bounded: an unbounded limit of `period` is replaced by
    /// the day of the first or last entry, or by today if there are no entries.
    Bucket overall = {};
    PeriodUnit bucketUnit = PeriodUnit::Day;
    QList<Bucket> buckets = {};          ///< cover `overall.range` without gaps, oldest first
    std::optional<Bucket> previous = {}; ///< the preceding period; empty if `period` is unbounded
    /// The readings to draw, oldest first. More than about 1,000 readings are downsampled.
    QList<Reading> points = {};
    /// Only for a daily total: today's total includes a value from noon or later, such as a nap.
    bool hasValueAfterNoonToday = false;
    QList<Omission> omissions = {};
    /// Those that affect this period, oldest first. An impossible value is MeterVerdict::Suspect.
    QList<IrregularReading> irregularReadings = {};
    /// Set by StatisticsLoader, and independent of the period; see ReadingQuery::unlikelyEntries().
    QList<UnlikelyEntry> unlikelyEntries = {};
    RowFigures rowFigures = {}; ///< set by StatisticsLoader and for a report; see ReadingQuery::rowFigures()
    // Set by ReadingQuery:
    Rational dueTotal = {}; ///< the sum of the due items of `period`, if it is the period of a budget
    std::optional<QString> label = {}; ///< the StatisticsRequest::label that applies
    QStringList usedLabels = {};       ///< those of the newest entries
    QList<EntryNote> notes = {};       ///< oldest first; see "Notes" in statistics.md
    /// The mean or total of the first of Tracker::shownCalculatedFields(), or its latest value. Empty if
    /// the view shows a calculated field.
    std::optional<Rational> calculated = {};
    /// The totals of the amounts and meters, if the tracker leads with the ratio that the view shows.
    QList<std::pair<TrackerField, Rational>> relatedTotals = {};

    // Measurements and daily totals only. The readings of a daily total are the sums of its days.
    std::array<Bucket, 3> dayParts = {}; ///< by DayPart; only `count` and `fields` are set
    /// Counts readings. A reading is within the target if all of its values that have a target are.
    TargetCounts readingsInTarget = {};
    /// The 7-day averages by field, oldest first, up to today or the last entry. Days without an average are
    /// omitted. A period of many years has an average only for every `averageStep` days.
    QList<QList<MovingAverage>> averages = {};
    int averageStep = 1;
    std::optional<GoalProgress> goal = {}; ///< of the first field, at the end of the period

    /// See hasLabelFigures(). The labels with a budget come first, and then the largest totals.
    QList<LabelTotal> labels = {};

    // Amounts only:
    /// The start of the previous period, with as many days as have begun in this period. Set only while this
    /// period is running.
    std::optional<Bucket> previousToDate = {};

    // Amounts and meters that have a targetFieldIndex():
    TargetCounts periodsInTarget = {}; ///< the target periods that lie in `period`, since the first entry
    std::optional<Streak> streak = {}; ///< independent of `period`

    // Meters only:
    std::optional<Cost> forecast = {}; ///< for the current year, if the period overlaps it
    std::optional<Bucket> latestMonth =
        {}; ///< see MeterSeries::latestMonth(); only for a rolling or unbounded period that contains today

    QVariant details = {}; ///< belongs to the subject of the tracker

    const Bucket &dayPart(DayPart part) const { return dayParts[static_cast<size_t>(part)]; }

    bool operator==(const TrackerStatistics &) const = default;
};

/// Returns true if the view \p tracker has TrackerStatistics::labels.
bool hasLabelFigures(const TrackerView &tracker);

/// Returns \p steps, an element of Reading::values, in the display unit of \p field.
Rational fromSteps(const TrackerField &field, qint64 steps);

/// Returns the index of the first visible field that has a target. Progress and streaks refer to this field.
std::optional<qsizetype> targetFieldIndex(const Tracker &tracker);
/// Returns the limit against which progress is measured: the minimum if it is positive, or else the maximum.
std::optional<Rational> targetLimit(const TrackerField &field);
/// Returns the shares of \p parts, which add up to 100 if any part is positive. Other parts get 0.
QList<int> percentagesOf(const QList<Rational> &parts);

/// Computes the statistics of \p tracker from \p source. See StatisticsRequest for \p bucketUnit.
///
/// Fails with InvalidArgument if the period ends before it starts or has more than
/// TrackerStatistics::maxBuckets buckets, and with any error of \p source.
Result<TrackerStatistics> computeStatistics(ReadingSource &source, const TrackerView &tracker,
                                            const Period &period, const Calendar &calendar, Instant now,
                                            std::optional<PeriodUnit> bucketUnit = {});

} // namespace daybook
