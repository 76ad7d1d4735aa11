#include "models/statistics/figuretext.h"

#include "models/calendar/datepattern.h"
#include "models/tracker/calculator.h"
#include "models/tracker/valuetext.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr int maxFigures = 5; ///< a further figure is shown only if it is important
constexpr int maxFigureDecimals = 3;

/// Provides the translation context.
struct FigureText
{
    Q_DECLARE_TR_FUNCTIONS(FigureText)
};

QString unknownFigure() { return u"\u2013"_s; }

int pluralCount(qint64 count)
{
    return static_cast<int>(std::min<qint64>(count, std::numeric_limits<int>::max()));
}

/// Returns the sign of \p value after rounding it for display.
int displayedSign(const TrackerField &field, const Rational &value, int decimals)
{
    return formatNumber(field, value, decimals, QLocale::c()) ==
                   formatNumber(field, {}, decimals, QLocale::c())
               ? 0
               : value.sign();
}

QString formatMagnitude(const TrackerField &field, const Rational &value, int decimals, const QLocale &locale)
{
    return formatNumber(field, value.abs(), decimals, locale);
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

QString quantityText(const TrackerField &field, const QString &number, const QLocale &locale)
{
    return withUnit(number, field.unit, locale);
}

QString exactQuantity(const TrackerField &field, const Rational &value, const QLocale &locale)
{
    return quantityText(field, formatExact(field, value, locale), locale);
}

/// Formats the total of an amount exactly, and rounds the interpolated total of a meter.
QString formatTotal(TrackerKind kind, const TrackerField &field, const Rational &total, const QLocale &locale)
{
    return kind == TrackerKind::Meter ? formatRounded(field, total, locale)
                                      : formatExact(field, total, locale);
}

/// Formats `current - previous` with a sign, to the precision at which the larger of both is displayed.
QString formatChange(TrackerKind kind, const TrackerField &field, const Rational &current,
                     const Rational &previous, const QLocale &locale)
{
    Rational change = current - previous;
    if (field.isDuration() && kind != TrackerKind::Amount &&
        std::max(current.abs(), previous.abs()) >= Rational(1))
        change = (change * Rational(60)).rounded() / Rational(60);
    const int decimals = kind == TrackerKind::Amount
                             ? shownDecimals(field, change)
                             : roundedDecimals(field, std::max(current.abs(), previous.abs()));
    const QString magnitude = formatMagnitude(field, change, decimals, locale);
    const int sign = displayedSign(field, change, decimals);
    return sign == 0 ? magnitude : (sign < 0 ? u'\u2212' : u'+') + magnitude;
}

/// Returns the primary field and the following fields with the same unit, such as systolic and diastolic.
QList<TrackerField> headlineFields(const Tracker &tracker)
{
    constexpr qsizetype maxCount = 2;
    const QList<TrackerField> fields = tracker.visibleFields();
    const bool isPair = fields.size() >= maxCount && !fields[0].unit.isEmpty() &&
                        fields[0].unit == fields[1].unit && !fields[1].isIncome;
    return fields.first(isPair ? maxCount : 1);
}

QString dateText(QDate day, bool withYear, const QLocale &locale)
{
    return locale.toString(day, namedDateFormat(locale, withYear ? QStringView(u"yMd") : QStringView(u"Md")));
}

QString dayRangeText(const DateRange &days, bool withYear, const QLocale &locale)
{
    if (days.from == days.to)
        return dateText(days.from, withYear, locale);
    const bool spansYears = days.from.year() != days.to.year();
    // A common month or year appears once, as in "Dec 21–27", "21–27 Dec" and "Dec 21 – Dec 27, 2026".
    if (!withYear && !spansYears && days.from.month() == days.to.month()) {
        const QString day = namedDateFormat(locale, u"d");
        const QString dayAndMonth = namedDateFormat(locale, u"Md");
        const bool isDayFirst = dayAndMonth.startsWith(u'd');
        return locale.toString(days.from, isDayFirst ? day : dayAndMonth) + u'\u2013' +
               locale.toString(days.to, isDayFirst ? dayAndMonth : day);
    }
    const bool isYearFirst = namedDateFormat(locale, u"yMd").startsWith(u'y');
    return dateText(days.from, spansYears || (withYear && isYearFirst), locale) + u" \u2013 "_s +
           dateText(days.to, spansYears || (withYear && !isYearFirst), locale);
}

/// Returns a short name for the days of \p bucket, such as `November`.
QString bucketName(const Bucket &bucket, QDate today, const QLocale &locale)
{
    const bool isWhole = bucket.range == bucket.period.range;
    const bool needsYear = bucket.range.to.year() != today.year();
    if (isWhole && bucket.period.unit == PeriodUnit::Month && bucket.period.monthStartDay == 1 && !needsYear)
        return locale.standaloneMonthName(bucket.range.from.month());
    return isWhole && needsYear ? periodText(bucket.period, locale)
                                : dayRangeText(bucket.range, needsYear, locale);
}

QString ageText(QDate day, QDate today, const QLocale &locale)
{
    const qint64 age = day.daysTo(today);
    if (age == 0)
        return FigureText::tr("today");
    if (age == 1)
        return FigureText::tr("yesterday");
    if (age > 1 && age < 30)
        return FigureText::tr("%n day(s) ago", nullptr, pluralCount(age));
    return dateText(day, day.year() != today.year(), locale);
}

QString readingCountText(qint64 count)
{
    return FigureText::tr("%Ln reading(s)", nullptr, pluralCount(count));
}

QString runningPeriodText(const Period &period)
{
    if (period.isRolling)
        return FigureText::tr("last %Ln day(s)", nullptr, pluralCount(period.range.dayCount()));
    if (period.unit == PeriodUnit::Day)
        return FigureText::tr("today");
    return period.unit == PeriodUnit::Week ? FigureText::tr("this week") : FigureText::tr("this month");
}

QString periodCountText(PeriodUnit unit, qint64 count)
{
    if (unit == PeriodUnit::Day)
        return FigureText::tr("%Ln day(s)", nullptr, pluralCount(count));
    return unit == PeriodUnit::Week ? FigureText::tr("%Ln week(s)", nullptr, pluralCount(count))
                                    : FigureText::tr("%Ln month(s)", nullptr, pluralCount(count));
}

/// Describes how far the measured \p value is from the target range.
QString targetDistanceText(const TrackerField &field, const Rational &value, const QLocale &locale)
{
    const int comparison = field.compareAsShown(
        value, [&](const Rational &number) { return formatRounded(field, number, locale); });
    if (comparison == 0)
        return FigureText::tr("in range");
    Rational distance =
        value - (comparison < 0 ? field.lowerLimit() : field.upperLimit()).value_or(Rational());
    if (field.isDuration() && distance.abs() >= Rational(1, 60) && value.abs() >= Rational(1))
        distance = (distance * Rational(60)).rounded() / Rational(60);
    const QString text =
        quantityText(field, formatMagnitude(field, distance, roundedDecimals(field, value), locale), locale);
    return (comparison < 0 ? FigureText::tr("%1 below range") : FigureText::tr("%1 above range")).arg(text);
}

/// Describes how far \p total is from the target of an amount or meter. A budget also counts \p dueTotal.
QString targetProgressText(TrackerKind kind, const TrackerField &field, const Rational &total,
                           const Rational &dueTotal, const QLocale &locale)
{
    const std::optional<Rational> minimum = field.lowerLimit();
    const std::optional<Rational> maximum = field.upperLimit();
    const Rational expected = total + dueTotal;
    const int comparison = field.compareWithTarget(expected);
    const Rational limit = (comparison < 0 ? minimum : maximum).value_or(Rational());
    const QString distance = quantityText(
        field, formatTotal(kind, field, (expected * field.targetFactor() - limit).abs(), locale), locale);
    if (comparison < 0)
        return FigureText::tr("%1 to go").arg(distance);
    if (dueTotal.sign() != 0)
        return (comparison > 0 ? FigureText::tr("%1 over after due items")
                               : FigureText::tr("%1 left after due items"))
            .arg(distance);
    if (comparison > 0)
        return (minimum ? FigureText::tr("%1 above range") : FigureText::tr("%1 over budget")).arg(distance);
    if (!maximum || field.hasPositiveMinimum())
        return maximum ? FigureText::tr("in range") : FigureText::tr("goal reached");
    return FigureText::tr("%1 left of %2").arg(distance, exactQuantity(field, *maximum, locale));
}

/// Returns the first of \p texts for a budget, the second for a goal, and the third for a range.
QString textForTarget(const Tracker &tracker, const QStringList &texts)
{
    const TrackerField field = tracker.visibleFields().at(targetFieldIndex(tracker).value_or(0));
    if (isAveraged(tracker.kind) || (field.lowerLimit() && field.upperLimit()))
        return texts.at(2);
    return texts.at(field.upperLimit() ? 0 : 1);
}

QString goalDistanceText(const TrackerField &field, const GoalProgress &progress, const QLocale &locale)
{
    return progress.remaining().sign() == 0
               ? FigureText::tr("goal reached")
               : FigureText::tr("%1 to go")
                     .arg(quantityText(field, formatRounded(field, progress.remaining(), locale), locale));
}

/// Creates the figures for one TrackerStatistics.
class FigureBuilder
{
public:
    FigureBuilder(const TrackerStatistics &statistics, const QLocale &locale)
        : m_statistics(statistics),
          m_tracker(statistics.tracker),
          m_fields(m_tracker.visibleFields()),
          m_locale(locale)
    {
    }

    QList<Figure> measurementFigures() const
    {
        QList<Figure> figures{mean(u"average"_s, FigureText::tr("Average"), m_statistics.overall)};
        figures << calculated();
        if (m_statistics.goal)
            figures << trend() << goalFigures(*m_statistics.goal);
        else if (hasMorningAndEvening(m_statistics))
            figures << mean(u"morning"_s, FigureText::tr("Morning"), m_statistics.dayPart(DayPart::Morning))
                    << mean(u"evening"_s, FigureText::tr("Evening"), m_statistics.dayPart(DayPart::Evening));
        else
            figures << trend() << range();
        if (figures.size() > maxFigures)
            figures.remove(2);
        if (targetFieldIndex(m_tracker)) {
            const TargetCounts &counts = m_statistics.readingsInTarget;
            figures << shareInTarget(counts, m_locale.toString(counts.total()));
        }
        if (m_statistics.previous && figures.size() < maxFigures)
            figures << change(*m_statistics.previous, &FieldStatistics::mean, FigureText::tr("Change"));
        return figures;
    }

    QList<Figure> totalFigures() const
    {
        const bool isMeter = m_tracker.kind == TrackerKind::Meter;
        const auto flow = cashFlowOf(m_tracker, m_statistics.overall);
        QList<Figure> figures{total(u"total"_s,
                                    isMeter ? FigureText::tr("Consumption")
                                    : flow  ? FigureText::tr("Spending")
                                            : FigureText::tr("Total"),
                                    m_statistics.overall)};
        figures << calculated() << costFigures();
        if (!m_statistics.irregularReadings.isEmpty())
            figures << fallingReading();
        bool hasStreak = false;
        if (const auto index = targetFieldIndex(m_tracker)) {
            const TargetCounts &counts = m_statistics.periodsInTarget;
            if (m_statistics.period.unit == m_tracker.targetPeriod)
                figures << targetProgress(*index);
            else if (counts.total() > 0)
                figures << shareInTarget(counts, periodCountText(m_tracker.targetPeriod, counts.total()));
            hasStreak = m_fields[*index].hasPositiveMinimum();
        }
        if (flow)
            figures << cashFigures(*flow);
        else if (hasStreak || figures.size() < maxFigures)
            figures << (hasStreak ? streak() : dailyAverage());
        if (const auto &previous = m_statistics.previous; previous && figures.size() < maxFigures) {
            // A running or partly covered period is not comparable with the total of a whole period.
            const Figure difference =
                isMeter ? change(*previous, &FieldStatistics::dailyMean, FigureText::tr("Change per day"))
                        : change(m_statistics.previousToDate.value_or(*previous), &FieldStatistics::total,
                                 FigureText::tr("Change"));
            if (figures.size() + 2 <= maxFigures)
                figures << total(u"previous"_s, bucketName(*previous, m_statistics.today, m_locale),
                                 *previous);
            figures << difference;
        }
        return figures;
    }

private:
    /// Returns the number for a field, or an empty string if it is unknown.
    using FieldFormatter = std::function<QString(const TrackerField &field, qsizetype index)>;

    /// Formats the headline fields. Two values, such as `124/79`, omit the unit so that they fit into a tile.
    QString headline(const FieldFormatter &format) const
    {
        QStringList numbers;
        for (const TrackerField &field : headlineFields(m_tracker))
            numbers.append(format(field, numbers.size()));
        if (numbers.first().isEmpty())
            return unknownFigure();
        numbers.removeAll(QString());
        return numbers.size() == 1 ? quantityText(m_fields.first(), numbers.first(), m_locale)
                                   : numbers.join(u'/');
    }

    QString roundedHeadline(const Bucket &bucket, std::optional<Rational> FieldStatistics::*member) const
    {
        return headline([&](const TrackerField &field, qsizetype index) {
            const std::optional<Rational> &value = bucket.fields[index].*member;
            return value ? formatRounded(field, *value, m_locale) : QString();
        });
    }

    Figure mean(const QString &id, const QString &title, const Bucket &bucket) const
    {
        const qint64 count = bucket.fields.first().count;
        return {id, title, roundedHeadline(bucket, &FieldStatistics::mean),
                m_tracker.kind == TrackerKind::DailyTotal ? periodCountText(PeriodUnit::Day, count)
                                                          : readingCountText(count)};
    }

    QList<Figure> calculated() const
    {
        const QList<CalculatedField> fields = m_tracker.shownCalculatedFields();
        if (!m_statistics.calculated)
            return {};
        const TrackerField field = fields.first().toField();
        return {{u"calculated"_s, field.name,
                 quantityText(field, formatRounded(field, *m_statistics.calculated, m_locale), m_locale),
                 FigureText::tr("for this period")}};
    }

    QList<Figure> goalFigures(const GoalProgress &progress) const
    {
        const TrackerField &field = m_fields.first();
        const bool isMass = dimensionOf(field.unit) == Dimension::Mass;
        const Rational change = progress.current - progress.start;
        const bool isDown = (change.sign() == 0 ? progress.goal - progress.start : change).sign() < 0;
        const QString title = isDown ? (isMass ? FigureText::tr("Lost") : FigureText::tr("Down"))
                                     : (isMass ? FigureText::tr("Gained") : FigureText::tr("Up"));
        const QString since =
            dateText(progress.startDay, progress.startDay.year() != m_statistics.today.year(), m_locale);
        Figure rate{u"rate"_s, FigureText::tr("Per week"), unknownFigure(),
                    FigureText::tr("after the first week")};
        if (const auto perWeek = progress.changePerWeek()) {
            rate.value =
                quantityText(field, formatChange(m_tracker.kind, field, *perWeek, {}, m_locale), m_locale);
            rate.detail = FigureText::tr("since %1").arg(since);
        }
        return {
            {u"progress"_s, title,
             quantityText(field,
                          formatMagnitude(field, change, roundedDecimals(field, progress.start), m_locale),
                          m_locale),
             //: The first and the latest reading
             FigureText::tr("from %1 to %2")
                 .arg(formatExact(field, progress.start, m_locale),
                      exactQuantity(field, progress.current, m_locale))},
            {u"goal"_s, FigureText::tr("Goal: %1").arg(exactQuantity(field, progress.goal, m_locale)),
             formatPercentage(progress.percentage(), m_locale), goalDistanceText(field, progress, m_locale)},
            rate};
    }

    QList<Figure> cashFigures(const CashFlow &flow) const
    {
        const TrackerField &field = m_fields.first();
        return {
            {u"income"_s, FigureText::tr("Income"), exactQuantity(field, flow.income, m_locale),
             FigureText::tr("without refunds")},
            {u"balance"_s, FigureText::tr("Balance"),
             quantityText(field, formatChange(m_tracker.kind, field, flow.income, flow.spending, m_locale),
                          m_locale),
             FigureText::tr("income less spending")}};
    }

    QList<Figure> costFigures() const
    {
        const QString unpriced = FigureText::tr("some prices are missing");
        QList<Figure> figures;
        if (const auto &cost = m_statistics.overall.cost)
            figures.append({u"cost"_s, FigureText::tr("Cost"), formatCost(*cost, m_locale),
                            cost->lacksPrice ? unpriced : FigureText::tr("with standing charge"),
                            cost->lacksPrice});
        if (const auto &forecast = m_statistics.forecast) {
            const QString amount =
                withUnit(formatNumber({}, forecast->total, 0, m_locale), forecast->currency, m_locale);
            figures.append({u"forecast"_s, FigureText::tr("Estimate for %1").arg(m_statistics.today.year()),
                            u"≈ "_s + amount,
                            forecast->lacksPrice ? unpriced : FigureText::tr("forecast for the whole year"),
                            forecast->lacksPrice});
        }
        return figures;
    }

    Figure trend() const
    {
        Figure figure{u"trend"_s, FigureText::tr("7-day average"), unknownFigure()};
        QList<MovingAverage> averages = m_statistics.averages.value(0);
        // End at the last entry, like the line in the chart.
        if (!m_statistics.points.isEmpty()) {
            const QDate lastDay = m_statistics.calendar.dayOf(m_statistics.points.last().recordedAt);
            while (averages.size() > 1 && averages.last().day > lastDay)
                averages.removeLast();
        }
        if (averages.isEmpty())
            return figure;
        const TrackerField &field = m_fields.first();
        const MovingAverage &latest = averages.last();
        figure.value = quantityText(field, formatRounded(field, latest.value, m_locale), m_locale);
        figure.detail = field.hasTarget() ? targetDistanceText(field, latest.value, m_locale)
                                          : ageText(latest.day, m_statistics.today, m_locale);
        return figure;
    }

    Figure range() const
    {
        Figure figure{u"range"_s, FigureText::tr("Lowest"), unknownFigure()};
        const FieldStatistics &primary = m_statistics.overall.fields.first();
        if (primary.minimum && primary.maximum) {
            figure.value = exactQuantity(m_fields.first(), *primary.minimum, m_locale);
            figure.detail =
                FigureText::tr("highest %1").arg(exactQuantity(m_fields.first(), *primary.maximum, m_locale));
        }
        return figure;
    }

    Figure shareInTarget(const TargetCounts &counts, const QString &totalText) const
    {
        Figure figure{u"inTarget"_s,
                      textForTarget(m_tracker, {FigureText::tr("Within budget"),
                                                FigureText::tr("Goal reached"), FigureText::tr("In range")}),
                      unknownFigure()};
        if (counts.total() > 0) {
            figure.value = formatPercentage(counts.percentages().at(1), m_locale);
            //: A part of a whole, such as "36 of 47" or "9 of 12 months".
            figure.detail = FigureText::tr("%1 of %2").arg(m_locale.toString(counts.within), totalText);
        }
        return figure;
    }

    Figure change(const Bucket &previous, std::optional<Rational> FieldStatistics::*member,
                  const QString &title) const
    {
        const QString name = bucketName(previous, m_statistics.today, m_locale);
        // A meter can have a consumption without readings in the period.
        if (previous.count == 0 && (m_tracker.kind != TrackerKind::Meter || !previous.fields.first().total))
            return {u"change"_s, title, unknownFigure(), FigureText::tr("no entries in %1").arg(name)};
        const QString value = headline([&](const TrackerField &field, qsizetype index) {
            const std::optional<Rational> &current = m_statistics.overall.fields[index].*member;
            const std::optional<Rational> &before = previous.fields[index].*member;
            return current && before ? formatChange(m_tracker.kind, field, *current, *before, m_locale)
                                     : QString();
        });
        const bool isPartlyCovered = m_tracker.kind == TrackerKind::Meter && previous.isPartial;
        const QString detail =
            isPartlyCovered ? FigureText::tr("compared with part of %1") : FigureText::tr("compared with %1");
        return {u"change"_s, title, value, detail.arg(name)};
    }

    Figure total(const QString &id, const QString &title, const Bucket &bucket) const
    {
        const QString value = headline([&](const TrackerField &field, qsizetype index) {
            const std::optional<Rational> &total = bucket.fields[index].total;
            return total ? formatTotal(m_tracker.kind, field, *total, m_locale) : QString();
        });
        if (m_tracker.kind == TrackerKind::Amount)
            return {id, title, value,
                    FigureText::tr(
                        "%Ln entry(s)", nullptr,
                        pluralCount(m_tracker.hasIncome() ? bucket.fields.first().count : bucket.count))};
        if (!bucket.fields.first().total)
            return {id, title, value, FigureText::tr("not enough readings")};
        return {id, title, value,
                bucket.isPartial ? FigureText::tr("partly covered by readings")
                                 : readingCountText(bucket.count)};
    }

    Figure targetProgress(qsizetype index) const
    {
        const TrackerField &field = m_fields[index];
        Figure figure{u"target"_s,
                      textForTarget(m_tracker, {FigureText::tr("Budget"), FigureText::tr("Goal"),
                                                FigureText::tr("Range")}),
                      unknownFigure(), targetText(field, m_locale)};
        const std::optional<Rational> &total = m_statistics.overall.fields[index].total;
        if (!total)
            return figure;
        if (const auto limit = targetLimit(field); limit && limit->sign() > 0) {
            const Rational percentage = std::clamp(*total * field.targetFactor() * Rational(100) / *limit,
                                                   Rational(-99'999), Rational(99'999));
            figure.value = formatPercentage(static_cast<int>(percentage.rounded().toDouble()), m_locale);
        }
        figure.detail = targetProgressText(m_tracker.kind, field, *total, m_statistics.dueTotal, m_locale);
        figure.isWarning = field.compareWithTarget(*total + m_statistics.dueTotal) > 0;
        return figure;
    }

    Figure streak() const
    {
        const Streak streak = m_statistics.streak.value_or(Streak());
        return {u"streak"_s, FigureText::tr("Streak"),
                periodCountText(m_tracker.targetPeriod, streak.current),
                FigureText::tr("best: %1").arg(periodCountText(m_tracker.targetPeriod, streak.best))};
    }

    Figure dailyAverage() const
    {
        return {u"dailyAverage"_s, FigureText::tr("Per day"),
                roundedHeadline(m_statistics.overall, &FieldStatistics::dailyMean),
                FigureText::tr("on average")};
    }

    Figure fallingReading() const
    {
        const IrregularReading &first = m_statistics.irregularReadings.first();
        const QDate day = m_statistics.calendar.dayOf(first.reading.recordedAt);
        const bool isSuspect = first.verdict == MeterVerdict::Suspect;
        return {u"fallingReading"_s,
                isSuspect ? FigureText::tr("Suspect reading") : FigureText::tr("Reading fell"),
                dateText(day, day.year() != m_statistics.today.year(), m_locale),
                isSuspect ? FigureText::tr("left out of the figures")
                          : FigureText::tr("typo or replaced meter?"),
                true};
    }

    const TrackerStatistics &m_statistics;
    const Tracker &m_tracker;
    QList<TrackerField> m_fields;
    QLocale m_locale;
};

/// Sets `value`, `when`, `line` and `target` from the latest reading.
void describeLatest(SummaryText &text, const Tracker &tracker, const Reading &latest, const QLocale &locale)
{
    const QList<TrackerField> fields = headlineFields(tracker);
    QStringList numbers;
    std::optional<int> comparison;
    for (const TrackerField &field : fields) {
        const std::optional<qint64> steps = latest.values.value(numbers.size());
        const Rational value = fromSteps(field, steps.value_or(0));
        const bool isSymbol = field.type == FieldType::CheckMark || field.type == FieldType::Rating;
        numbers.append(!steps     ? QString()
                       : isSymbol ? formatValue(field, value, locale)
                                  : formatNumber(field, value, shownDecimals(field, value), locale));
        if (steps && field.hasTarget() && isAveraged(tracker.kind) && comparison.value_or(0) == 0) {
            comparison = field.compareWithTarget(value);
            text.target = targetDistanceText(field, value, locale);
        }
    }
    text.value = latest.hasValues() && !numbers.join(QString()).isEmpty()
                     ? joinValues(fields, numbers, locale)
                     : unknownFigure();
    if (tracker.isJournal && !latest.note.isEmpty())
        text.value = latest.note.simplified().left(40);
    text.when = text.lastEntry;
    text.line = text.value + u" \u00b7 "_s + text.when;
}

/// Sets `value`, `when`, `line` and `target` from the total of \p summary.
void describeTotal(SummaryText &text, const Tracker &tracker, const TrackerSummary &summary,
                   const QLocale &locale)
{
    const Rational total = summary.total.value_or(Rational());
    const TrackerField field = tracker.visibleFields().at(targetFieldIndex(tracker).value_or(0));
    const QString number = formatTotal(tracker.kind, field, total, locale);
    text.value = field.hasPositiveMinimum()
                     ? FigureText::tr("%1 of %2")
                           .arg(number, exactQuantity(field, field.lowerLimit().value_or(Rational()), locale))
                     : quantityText(field, number, locale);
    text.when = runningPeriodText(summary.period);
    if (summary.omittedCount > 0)
        //: %1 is a period, such as "this month".
        text.when = FigureText::tr("%1, without %Ln value(s)", nullptr, pluralCount(summary.omittedCount))
                        .arg(text.when);
    //: A total and its period, such as "186 kWh this month".
    text.line = FigureText::tr("%1 %2", "total and period").arg(text.value, text.when);
    if (field.hasTarget())
        text.target = targetProgressText(tracker.kind, field, total, summary.dueTotal, locale);
}

QString limitsText(const TrackerField &field, const QString &unit, const QLocale &locale)
{
    const std::optional<Rational> minimum = field.lowerLimit();
    const std::optional<Rational> maximum = field.upperLimit();
    const auto number = [&](const Rational &limit) { return formatExact(field, limit, locale); };
    if (minimum && maximum)
        return withUnit(number(*minimum) + u'\u2013' + number(*maximum), unit, locale);
    if (minimum)
        return FigureText::tr("at least %1").arg(withUnit(number(*minimum), unit, locale));
    return maximum ? FigureText::tr("at most %1").arg(withUnit(number(*maximum), unit, locale)) : QString();
}

} // namespace

QList<Figure> summaryFigures(const TrackerStatistics &statistics, const QLocale &locale)
{
    if (statistics.overall.fields.isEmpty())
        return {};
    const FigureBuilder builder(statistics, locale);
    return isAveraged(statistics.tracker.kind) ? builder.measurementFigures() : builder.totalFigures();
}

QString omissionText(const Tracker &tracker, const Omission &omission, const QLocale &locale)
{
    if (const CalculatedField *calculated = tracker.calculatedField(omission.fieldKey))
        return FigureText::tr("“%1” cannot be calculated. %2")
            .arg(calculated->name, Calculator(tracker, calculated->key).problem());
    const TrackerField *field = tracker.field(omission.fieldKey);
    const QString name = field ? tracker.uniqueNameOf(*field) : omission.fieldKey;
    const QString unit =
        omission.unit.isEmpty() ? FigureText::tr("no unit") : unitSymbol(omission.unit, locale);
    const int count = pluralCount(omission.count);
    QString text;
    switch (omission.kind) {
    case Omission::Kind::Values:
    case Omission::Kind::Formula:
        text =
            FigureText::tr("The figures leave out %Ln value(s) of “%1” whose unit cannot be converted (%2).",
                           nullptr, count);
        break;
    case Omission::Kind::Price:
        text = FigureText::tr("The cost leaves out %Ln price(s) of “%1” whose unit cannot be converted (%2).",
                              nullptr, count);
        break;
    case Omission::Kind::Currency:
        text = FigureText::tr("The cost leaves out %Ln price(s) of “%1” in another currency (%2).", nullptr,
                              count);
        break;
    case Omission::Kind::Income:
        text = FigureText::tr("The balance leaves out %Ln value(s) of “%1” in another currency (%2).",
                              nullptr, count);
        break;
    case Omission::Kind::Target:
        text = FigureText::tr(
            "A limit or goal of “%1” has no effect, because its unit cannot be converted (%2).");
        break;
    }
    return text.arg(name, unit);
}

bool hasMorningAndEvening(const TrackerStatistics &statistics)
{
    const Tracker &tracker = statistics.tracker;
    if (tracker.kind != TrackerKind::Measurement || tracker.fields.isEmpty() ||
        tracker.visibleFields().constFirst().isDuration())
        return false;
    constexpr int minReadings = 3;
    const qint64 rarer =
        std::min(statistics.dayPart(DayPart::Morning).count, statistics.dayPart(DayPart::Evening).count);
    return headlineFields(tracker).size() > 1 ||
           (rarer >= minReadings && rarer * 5 >= statistics.overall.count);
}

SummaryText summaryText(const Tracker &definition, const TrackerSummary &summary, const QLocale &locale)
{
    const TrackerView tracker(definition);
    SummaryText text{unknownFigure()};
    if (!summary.latest) {
        text.when = text.line = FigureText::tr("No entries yet");
        return text;
    }
    text.lastEntry = ageText(summary.latestDay, summary.today, locale);
    if (summary.total)
        describeTotal(text, tracker, summary, locale);
    else
        describeLatest(text, tracker, *summary.latest, locale);
    if (summary.goal)
        text.target = goalDistanceText(tracker.visibleFields().constFirst(), *summary.goal, locale);
    if (summary.targetComparison < 0 && tracker.isExcused(summary.today))
        text.line = text.target = FigureText::tr("day off");
    if (summary.streak > 0)
        text.streak = FigureText::tr("Streak: %1").arg(periodCountText(tracker.targetPeriod, summary.streak));
    return text;
}

QString periodText(const Period &period, const QLocale &locale)
{
    const auto [from, to] = period.range;
    if (from.isNull() && to.isNull())
        return FigureText::tr("All Time");
    if (from.isNull())
        return FigureText::tr("Until %1").arg(dateText(to, true, locale));
    if (to.isNull())
        return FigureText::tr("Since %1").arg(dateText(from, true, locale));
    if (period.unit == PeriodUnit::Month &&
        period.monthStartDay == 1) { // Some languages inflect the month after a day.
        const QString month = locale.standaloneMonthName(from.month()).replace(u'\'', u"''"_s);
        return locale.toString(from, namedDateFormat(locale, u"yM").replace(u"MMM"_s, u"'%1'"_s.arg(month)));
    }
    return period.unit == PeriodUnit::Year ? locale.toString(from, namedDateFormat(locale, u"y"))
                                           : dayRangeText(period.range, true, locale);
}

QString targetText(const TrackerField &field, const QLocale &locale)
{
    return limitsText(field, field.unit, locale);
}

QString targetTextWithoutUnit(const TrackerField &field, const QLocale &locale)
{
    return limitsText(field, {}, locale);
}

QString formatExact(const TrackerField &field, const Rational &value, const QLocale &locale)
{
    return formatNumber(field, value, shownDecimals(field, value), locale);
}

QString formatRounded(const TrackerField &field, const Rational &value, const QLocale &locale)
{
    // The seconds of a mean are noise, unless the durations are short.
    const bool omitsSeconds = field.isDuration() && value.abs() >= Rational(1);
    return formatNumber(field, omitsSeconds ? (value * Rational(60)).rounded() / Rational(60) : value,
                        roundedDecimals(field, value), locale);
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
