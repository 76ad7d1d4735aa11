#include "models/statistics/figuretext.h"

#include "models/calendar/datepattern.h"
#include "models/tracker/calculator.h"
#include "models/tracker/valuetext.h"
#include "sync/internal/dateformat.h"
#include "sync/internal/textsearch.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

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
    const QString zero = formatNumber(field, {}, decimals, QLocale::c());
    return formatNumber(field, value, decimals, QLocale::c()) == zero ? 0 : value.sign();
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

/// Rounds the duration \p value to sixtieths of its unit, such as hours to whole minutes.
Rational roundedToSixtieths(const Rational &value) { return (value * Rational(60)).rounded() / Rational(60); }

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
    if (kind == TrackerKind::Meter)
        return formatRounded(field, total, locale);
    return formatExact(field, total, locale);
}

/// Formats `current - previous` with a sign, to the precision at which the larger of both is displayed.
QString formatChange(TrackerKind kind, const TrackerField &field, const Rational &current,
                     const Rational &previous, const QLocale &locale)
{
    const bool isExact = kind == TrackerKind::Amount;
    const Rational larger = std::max(current.abs(), previous.abs());
    Rational change = current - previous;
    if (field.isDuration() && !isExact && larger >= Rational(1))
        change = roundedToSixtieths(change);
    const int decimals = isExact ? shownDecimals(field, change) : roundedDecimals(field, larger);
    const QString magnitude = formatMagnitude(field, change, decimals, locale);
    const int sign = displayedSign(field, change, decimals);
    if (sign == 0)
        return magnitude;
    return sign < 0 ? u'\u2212' + magnitude : u'+' + magnitude;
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

QString dateWithYear(QDate day, const QLocale &locale)
{
    return locale.toString(day, namedDateFormat(locale, u"yMd"));
}

QString dateWithoutYear(QDate day, const QLocale &locale)
{
    return locale.toString(day, namedDateFormat(locale, u"Md"));
}

/// Formats \p day with its year, unless that is the year of \p today.
QString dateText(QDate day, QDate today, const QLocale &locale)
{
    return day.year() == today.year() ? dateWithoutYear(day, locale) : dateWithYear(day, locale);
}

QString joinDates(const QString &from, const QString &to) { return from + u" \u2013 "_s + to; }

/// Formats \p days so that a common year appears once, as in `Dec 21 – Dec 27, 2026`.
QString dayRangeWithYear(const DateRange &days, const QLocale &locale)
{
    if (days.from == days.to)
        return dateWithYear(days.from, locale);
    if (days.from.year() != days.to.year())
        return joinDates(dateWithYear(days.from, locale), dateWithYear(days.to, locale));
    const bool isYearFirst = namedDateFormat(locale, u"yMd").startsWith(u'y');
    if (isYearFirst)
        return joinDates(dateWithYear(days.from, locale), dateWithoutYear(days.to, locale));
    return joinDates(dateWithoutYear(days.from, locale), dateWithYear(days.to, locale));
}

/// Formats \p days so that a common month appears once, as in `Dec 21–27` and `21–27 Dec`. Shows the years
/// only if they differ.
QString shortDayRange(const DateRange &days, const QLocale &locale)
{
    if (days.from == days.to)
        return dateWithoutYear(days.from, locale);
    if (days.from.year() != days.to.year())
        return dayRangeWithYear(days, locale);
    if (days.from.month() != days.to.month())
        return joinDates(dateWithoutYear(days.from, locale), dateWithoutYear(days.to, locale));
    const QString day = namedDateFormat(locale, u"d");
    const QString dayAndMonth = namedDateFormat(locale, u"Md");
    const bool isDayFirst = dayAndMonth.startsWith(u'd');
    if (isDayFirst)
        return locale.toString(days.from, day) + u'\u2013' + locale.toString(days.to, dayAndMonth);
    return locale.toString(days.from, dayAndMonth) + u'\u2013' + locale.toString(days.to, day);
}

/// Returns a short name for the days of \p bucket, such as `November`.
QString bucketName(const Bucket &bucket, QDate today, const QLocale &locale)
{
    const bool isWhole = bucket.range == bucket.period.range;
    if (bucket.range.to.year() != today.year())
        return isWhole ? periodText(bucket.period, locale) : dayRangeWithYear(bucket.range, locale);
    if (isWhole && bucket.period.unit == PeriodUnit::Month && bucket.period.monthStartDay == 1)
        return locale.standaloneMonthName(bucket.range.from.month());
    return shortDayRange(bucket.range, locale);
}

QString ageText(QDate day, QDate today, const QLocale &locale)
{
    constexpr int maxAgeInDays = 29;
    const qint64 age = day.daysTo(today);
    if (age == 0)
        return FigureText::tr("today");
    if (age == 1)
        return FigureText::tr("yesterday");
    if (age > 1 && age <= maxAgeInDays)
        return FigureText::tr("%n day(s) ago", nullptr, pluralCount(age));
    return dateText(day, today, locale);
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
    if (unit == PeriodUnit::Week)
        return FigureText::tr("%Ln week(s)", nullptr, pluralCount(count));
    return FigureText::tr("%Ln month(s)", nullptr, pluralCount(count));
}

/// Describes how far the measured \p value is from the target range.
QString targetDistanceText(const TrackerField &field, const Rational &value, const QLocale &locale)
{
    const int comparison = field.compareAsShown(
        value, [&](const Rational &number) { return formatRounded(field, number, locale); });
    const bool isGoal = field.isDuration() && !field.maximum; // Such as hours of sleep.
    if (comparison == 0)
        return isGoal ? FigureText::tr("goal reached") : FigureText::tr("in range");
    const std::optional<Rational> limit = comparison < 0 ? field.lowerLimit() : field.upperLimit();
    Rational distance = value - limit.value_or(Rational());
    if (field.isDuration() && distance.abs() >= Rational(1, 60) && value.abs() >= Rational(1))
        distance = roundedToSixtieths(distance);
    const QString text =
        quantityText(field, formatMagnitude(field, distance, roundedDecimals(field, value), locale), locale);
    if (isGoal)
        return FigureText::tr("%1 below goal").arg(text);
    if (comparison < 0)
        return FigureText::tr("%1 below range").arg(text);
    return FigureText::tr("%1 above range").arg(text);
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
    if (dueTotal.sign() != 0 && comparison > 0)
        return FigureText::tr("%1 over after due items").arg(distance);
    if (dueTotal.sign() != 0)
        return FigureText::tr("%1 left after due items").arg(distance);
    if (comparison > 0 && minimum)
        return FigureText::tr("%1 above range").arg(distance);
    if (comparison > 0)
        return FigureText::tr("%1 over budget").arg(distance);
    if (!maximum)
        return FigureText::tr("goal reached");
    if (field.hasPositiveMinimum())
        return FigureText::tr("in range");
    return FigureText::tr("%1 left of %2").arg(distance, exactQuantity(field, *maximum, locale));
}

/// The wording of a text for each kind of target.
struct TargetWording
{
    QString budget;
    QString goal;
    QString range;
};

QString textForTarget(const Tracker &tracker, const TargetWording &texts)
{
    const TrackerField field = tracker.visibleFields().at(targetFieldIndex(tracker).value_or(0));
    if (isAveraged(tracker.kind) || (field.lowerLimit() && field.upperLimit()))
        return texts.range;
    return field.upperLimit() ? texts.budget : texts.goal;
}

QString goalDistanceText(const TrackerField &field, const GoalProgress &progress, const QLocale &locale)
{
    const Rational remaining = progress.remaining();
    if (remaining.sign() == 0)
        return FigureText::tr("goal reached");
    return FigureText::tr("%1 to go")
        .arg(quantityText(field, formatRounded(field, remaining, locale), locale));
}

/// Names the direction from the start to the current value.
QString goalDirectionText(const TrackerField &field, const GoalProgress &progress)
{
    const bool isDown = progress.current < progress.start;
    if (dimensionOf(field.unit) == Dimension::Mass)
        return isDown ? FigureText::tr("Lost") : FigureText::tr("Gained");
    return isDown ? FigureText::tr("Down") : FigureText::tr("Up");
}

bool hasBudget(const TrackerField &field) { return field.upperLimit() && !field.lowerLimit(); }

/// Returns the part of the budget of \p field that \p total leaves. It is negative if the budget is exceeded.
Rational budgetLeft(const TrackerField &field, const Rational &total)
{
    return field.upperLimit().value_or(Rational()) - total * field.targetFactor();
}

/// Formats the primary values of \p reading with their unit.
QString readingText(const Tracker &tracker, const Reading &reading, const QLocale &locale)
{
    const QList<TrackerField> fields = headlineFields(tracker);
    QStringList numbers;
    for (const TrackerField &field : fields) {
        const std::optional<qint64> steps = reading.values.value(numbers.size());
        const Rational value = fromSteps(field, steps.value_or(0));
        if (!steps)
            numbers.append(QString());
        else if (field.type == FieldType::CheckMark || field.type == FieldType::Rating)
            numbers.append(formatValue(field, value, locale));
        else if (tracker.calculatedField(field.key))
            numbers.append(formatRounded(field, value, locale));
        else
            numbers.append(formatExact(field, value, locale));
    }
    return numbers.join(QString()).isEmpty() ? unknownFigure() : joinValues(fields, numbers, locale);
}

/// Names the month \p month of a meter, such as `this month` or `December`.
QString meterMonthName(const Bucket &month, QDate today, const QLocale &locale)
{
    if (month.period.range.contains(today))
        return FigureText::tr("this month");
    return bucketName({month.period, month.period.range}, today, locale);
}

/// Returns the number of the \p doses of one day, such as `1 of 2`.
QString doseCountText(const Settlement &doses, const QLocale &locale)
{
    const qint64 planned = doses.times.size();
    const qint64 settled = doses.settledCount();
    const qint64 others = doses.others.size();
    if (planned == 0)
        return FigureText::tr("%Ln dose(s)", nullptr, pluralCount(others));
    const QString text = FigureText::tr("%1 of %2").arg(locale.toString(settled), locale.toString(planned));
    //: %1 is a text such as "1 of 2".
    return others == 0 ? text : FigureText::tr("%1, %Ln extra", nullptr, pluralCount(others)).arg(text);
}

/// Lists the times of the \p doses of one day, such as `08:00 ✓ · 20:00`.
QString doseTimesText(const Settlement &doses, const QLocale &locale)
{
    QStringList parts;
    for (const ReminderTime &time : doses.times)
        parts += locale.toString(time.time, timeFormat(locale)) + (time.settledBy ? u"\u00a0✓"_s : QString());
    return parts.join(u" · "_s);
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

    /// Returns the figures, of which some may have no value.
    QList<Figure> figures() const
    {
        if (m_statistics.doses)
            return doseFigures(*m_statistics.doses);
        return isAveraged(m_tracker.kind) ? measurementFigures() : totalFigures();
    }

private:
    QList<Figure> measurementFigures() const
    {
        const bool isEconomy = !m_statistics.relatedTotals.isEmpty();
        const Figure average = mean(u"average"_s, FigureText::tr("Average"), m_statistics.overall);
        QList<Figure> figures = labelMeans();
        if (isEconomy)
            return figures << average << latest() << relatedTotals();

        figures << latest();
        // With one reading, all of these figures would repeat it.
        const bool hasSeveral = m_statistics.overall.fields.first().count > 1;
        if (hasSeveral && m_tracker.subject() != Subject::Glucose)
            figures << trend();
        if (m_statistics.goal)
            figures << goalFigures(*m_statistics.goal);
        figures << calculated();
        if (hasSeveral)
            figures << average;
        if (hasSeveral && hasMorningAndEvening(m_statistics) && m_statistics.labels.size() < 2)
            figures << mean(u"morning"_s, FigureText::tr("Morning"), m_statistics.dayPart(DayPart::Morning))
                    << mean(u"evening"_s, FigureText::tr("Evening"), m_statistics.dayPart(DayPart::Evening));
        if (targetFieldIndex(m_tracker)) {
            const TargetCounts &counts = m_statistics.readingsInTarget;
            figures << shareInTarget(counts, m_locale.toString(counts.total()));
        }
        if (hasSeveral && headlineFields(m_tracker).size() == 1 && m_fields.first().type != FieldType::Rating)
            figures << range();
        if (m_statistics.previous)
            figures << change(*m_statistics.previous, &FieldStatistics::mean, FigureText::tr("Change"));
        return figures;
    }

    QList<Figure> totalFigures() const
    {
        const auto index = targetFieldIndex(m_tracker);
        const bool isTargetPeriod = index && m_statistics.period.unit == m_tracker.targetPeriod;
        const bool leadsWithBudget = isTargetPeriod && m_tracker.subject() == Subject::Money;
        const bool isHabit = m_tracker.isHabit();
        QList<Figure> figures;
        if (!m_statistics.irregularReadings.isEmpty())
            figures << fallingReading();
        if (isHabit && index)
            figures << streak();
        if (leadsWithBudget)
            figures << targetProgress(*index);
        if (m_statistics.latestMonth)
            figures << monthFigures(*m_statistics.latestMonth);
        figures << total(u"total"_s, totalTitle(), m_statistics.overall) << calculated() << costFigures();

        const TargetCounts &counts = m_statistics.periodsInTarget;
        if (isTargetPeriod && !leadsWithBudget)
            figures << targetProgress(*index);
        else if (index && !isTargetPeriod)
            figures << shareInTarget(counts, periodCountText(m_tracker.targetPeriod, counts.total()));
        if (isHabit)
            return figures;
        if (const auto flow = cashFlowOf(m_tracker, m_statistics.overall); flow && flow->income.sign() != 0)
            figures << cashFigures(*flow);
        if (index && m_fields[*index].hasPositiveMinimum())
            figures << streak();
        if (const auto &previous = m_statistics.previous)
            figures << changeOfTotal(*previous);
        figures << dailyAverage();
        if (const auto &previous = m_statistics.previous)
            figures << total(u"previous"_s, bucketName(*previous, m_statistics.today, m_locale), *previous);
        return figures;
    }

    QString totalTitle() const
    {
        if (m_tracker.kind == TrackerKind::Meter)
            return m_fields.first().key == carfield::odometer ? FigureText::tr("Distance")
                                                              : FigureText::tr("Consumption");
        if (m_fields.first().type == FieldType::CheckMark)
            return FigureText::tr("Days checked");
        return m_tracker.subject() == Subject::Money && m_fields.first().spendingSign != 0
                   ? FigureText::tr("Spending")
                   : FigureText::tr("Total");
    }

    QList<Figure> doseFigures(const Settlement &doses) const
    {
        const QDate today = m_statistics.today;
        QList<Figure> figures;
        if (m_statistics.doseDays.contains(today)) {
            const Settlement own = doses.onDay(today, m_statistics.calendar.dayStartHour());
            figures.append({u"dosesToday"_s, FigureText::tr("Today"), doseCountText(own, m_locale),
                            doseTimesText(own, m_locale)});
        }
        if (m_statistics.lastDose)
            figures.append({u"lastDose"_s, FigureText::tr("Last dose"),
                            entryAgeText(*m_statistics.lastDose, today, m_locale)});
        if (const qsizetype count = doses.settledCount() + doses.others.size(); count > 0)
            figures.append({u"doses"_s, FigureText::tr("Doses"), m_locale.toString(count),
                            shortDayRange(m_statistics.doseDays, m_locale)});
        return figures;
    }

    /// Returns the last reading of the period that is not in the future.
    Figure latest() const
    {
        const QDate today = m_statistics.today;
        const auto dayOf = [this](const Reading &reading) {
            return m_statistics.calendar.dayOf(reading.recordedAt);
        };
        const auto reading =
            std::find_if(m_statistics.points.crbegin(), m_statistics.points.crend(),
                         [&](const Reading &point) { return point.values.front() && dayOf(point) <= today; });
        if (reading == m_statistics.points.crend())
            return {u"latest"_s, {}, unknownFigure()};
        QString title = FigureText::tr("Latest");
        if (dayOf(*reading) == today && m_tracker.subject() == Subject::Sleep)
            title =
                m_statistics.hasValueAfterNoonToday ? FigureText::tr("Today") : FigureText::tr("Last night");
        else if (dayOf(*reading) == today && m_tracker.subject() == Subject::Mood)
            title = FigureText::tr("Today");
        return {u"latest"_s, title, readingText(m_tracker, *reading, m_locale),
                entryAgeText(reading->recordedAt, today, m_locale)};
    }

    /// Returns the means of the most frequent labels, the lowest first.
    QList<Figure> labelMeans() const
    {
        constexpr qsizetype maxLabels = 3;
        QList<LabelTotal> labels = m_statistics.labels;
        labels.removeIf([](const LabelTotal &label) { return label.label.isEmpty(); });
        std::ranges::stable_sort(labels, std::greater(), &LabelTotal::count);
        labels.resize(std::min(labels.size(), maxLabels));
        std::ranges::stable_sort(labels, {}, &LabelTotal::mean);
        QList<Figure> figures;
        for (const LabelTotal &label : std::as_const(labels))
            figures.append({u"label"_s, label.label,
                            roundedQuantity(m_fields.first(), label.mean.value_or(Rational())),
                            FigureText::tr("mean of %Ln reading(s)", nullptr, pluralCount(label.count))});
        return figures;
    }

    QList<Figure> relatedTotals() const
    {
        QList<Figure> figures;
        for (const auto &[field, sum] : m_statistics.relatedTotals) {
            const bool isOdometer = field.key == carfield::odometer;
            figures.append({u"related"_s, isOdometer ? FigureText::tr("Distance") : field.name,
                            isOdometer ? roundedQuantity(field, sum) : exactQuantity(field, sum, m_locale),
                            FigureText::tr("for this period")});
        }
        return figures;
    }

    QList<Figure> monthFigures(const Bucket &month) const
    {
        const bool isCurrent = month.period.range.contains(m_statistics.today);
        const QString name = meterMonthName(month, m_statistics.today, m_locale);
        Figure use = total(u"month"_s, isCurrent ? FigureText::tr("This month") : name, month);
        if (month.range != month.period.range)
            use.detail =
                FigureText::tr("until %1").arg(dateText(month.range.to, m_statistics.today, m_locale));
        if (!month.cost)
            return {use};
        return {use,
                {u"monthCost"_s, FigureText::tr("Cost"), formatCost(*month.cost, m_locale),
                 month.cost->lacksPrice ? FigureText::tr("some prices are missing") : name,
                 month.cost->lacksPrice}};
    }

    QString roundedQuantity(const TrackerField &field, const Rational &value) const
    {
        return quantityText(field, formatRounded(field, value, m_locale), m_locale);
    }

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
        if (numbers.size() > 1)
            return numbers.join(u'/');
        return quantityText(m_fields.first(), numbers.first(), m_locale);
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
        const bool countsDays = m_tracker.kind == TrackerKind::DailyTotal;
        const QString detail = countsDays ? periodCountText(PeriodUnit::Day, count) : readingCountText(count);
        return {id, title, roundedHeadline(bucket, &FieldStatistics::mean), detail};
    }

    QList<Figure> calculated() const
    {
        const QList<CalculatedField> fields = m_tracker.shownCalculatedFields();
        if (!m_statistics.calculated)
            return {};
        const TrackerField field = fields.first().toField();
        return {{u"calculated"_s, field.name, roundedQuantity(field, *m_statistics.calculated),
                 m_tracker.subject() == Subject::Weight ? FigureText::tr("at the latest reading")
                                                        : FigureText::tr("for this period")}};
    }

    QList<Figure> goalFigures(const GoalProgress &progress) const
    {
        const TrackerField &field = m_fields.first();
        const Rational change = progress.current - progress.start;
        const QString since = dateText(progress.startDay, m_statistics.today, m_locale);
        QList<Figure> figures{
            {u"goal"_s, FigureText::tr("Goal: %1").arg(exactQuantity(field, progress.goal, m_locale)),
             formatPercentage(progress.percentage(), m_locale), goalDistanceText(field, progress, m_locale)}};
        if (change.sign() != 0)
            figures.append(
                {u"progress"_s, goalDirectionText(field, progress),
                 quantityText(
                     field, formatMagnitude(field, change, roundedDecimals(field, progress.start), m_locale),
                     m_locale),
                 FigureText::tr("since %1").arg(since)});
        if (const auto perWeek = progress.changePerWeek())
            figures.append(
                {u"rate"_s, FigureText::tr("Per week"),
                 quantityText(field, formatChange(m_tracker.kind, field, *perWeek, {}, m_locale), m_locale),
                 FigureText::tr("since %1").arg(since)});
        return figures;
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
        const auto detail = [](const Cost &cost, const QString &usualText) {
            return cost.lacksPrice ? FigureText::tr("some prices are missing") : usualText;
        };
        QList<Figure> figures;
        if (const auto &cost = m_statistics.overall.cost)
            figures.append({u"cost"_s, FigureText::tr("Cost"), formatCost(*cost, m_locale),
                            detail(*cost, FigureText::tr("for this period")), cost->lacksPrice});
        if (const auto &forecast = m_statistics.forecast) {
            const QString amount =
                withUnit(formatNumber({}, forecast->total, 0, m_locale), forecast->currency, m_locale);
            figures.append({u"forecast"_s, FigureText::tr("Estimate for %1").arg(m_statistics.today.year()),
                            u"≈ "_s + amount,
                            detail(*forecast, FigureText::tr("forecast for the whole year")),
                            forecast->lacksPrice});
        }
        return figures;
    }

    /// Returns the 7-day average on the day of the last entry, where the line in the chart ends.
    Figure trend() const
    {
        Figure figure{u"trend"_s, FigureText::tr("7-day average"), unknownFigure()};
        if (m_statistics.points.isEmpty())
            return figure;
        const QDate lastDay = m_statistics.calendar.dayOf(m_statistics.points.last().recordedAt);
        const auto averageOn = [this](qsizetype field, QDate day) -> std::optional<Rational> {
            const QList<MovingAverage> averages = m_statistics.averages.value(field);
            const auto next = std::ranges::upper_bound(averages, day, std::less(), &MovingAverage::day);
            const bool isNear =
                next != averages.begin() && std::prev(next)->day.daysTo(day) < m_statistics.averageStep;
            return isNear ? std::optional(std::prev(next)->value) : std::nullopt;
        };
        const auto current = averageOn(0, lastDay);
        if (!current)
            return figure;
        figure.value = headline([&](const TrackerField &field, qsizetype index) {
            const auto average = averageOn(index, lastDay);
            return average ? formatRounded(field, *average, m_locale) : QString();
        });

        const TrackerField &field = m_fields.first();
        const auto weekBefore = averageOn(0, lastDay.addDays(-7));
        const bool isCurrent = lastDay.daysTo(m_statistics.today) <= 1;
        if (isCurrent && weekBefore && m_tracker.subject() == Subject::Weight)
            figure.detail =
                FigureText::tr("%1 in a week")
                    .arg(quantityText(field,
                                      formatChange(m_tracker.kind, field, *current, *weekBefore, m_locale),
                                      m_locale));
        else if (isCurrent && field.hasTarget() && headlineFields(m_tracker).size() == 1)
            figure.detail = targetDistanceText(field, *current, m_locale);
        else
            figure.detail = FigureText::tr("until %1").arg(dateText(lastDay, m_statistics.today, m_locale));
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
        const QString withinLimit =
            m_tracker.isHabitToAvoid() ? FigureText::tr("Days without") : FigureText::tr("Within budget");
        Figure figure{u"inTarget"_s,
                      textForTarget(m_tracker, {.budget = withinLimit,
                                                .goal = FigureText::tr("Goal reached"),
                                                .range = FigureText::tr("In range")}),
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
            return {u"change"_s, title, unknownFigure()};
        const QString value = headline([&](const TrackerField &field, qsizetype index) {
            const std::optional<Rational> &current = m_statistics.overall.fields[index].*member;
            const std::optional<Rational> &before = previous.fields[index].*member;
            if (!current || !before)
                return QString();
            return formatChange(m_tracker.kind, field, *current, *before, m_locale);
        });
        if (m_tracker.kind == TrackerKind::Meter && previous.isPartial)
            return {u"change"_s, title, value, FigureText::tr("vs. part of %1").arg(name)};
        return {u"change"_s, title, value, FigureText::tr("vs. %1").arg(name)};
    }

    /// A running or partly covered period is not comparable with the total of a whole period.
    Figure changeOfTotal(const Bucket &previous) const
    {
        const auto isKnown = [](const Bucket &bucket) { return bucket.coverage >= Rational(3, 4); };
        const Figure unknown{u"change"_s, FigureText::tr("Change"), unknownFigure()};
        if (m_tracker.kind != TrackerKind::Meter) {
            const Bucket compared = m_statistics.previousToDate.value_or(previous);
            return isKnown(compared) ? change(compared, &FieldStatistics::total, unknown.title) : unknown;
        }
        // Some days can stand for their month, but a season cannot stand for its year.
        constexpr int maxMonthDays = 31;
        const Bucket &current = m_statistics.overall;
        if (!isKnown(previous) || (!isKnown(current) && current.range.dayCount() > maxMonthDays))
            return unknown;
        return change(previous, &FieldStatistics::dailyMean, FigureText::tr("Change per day"));
    }

    Figure total(const QString &id, const QString &title, const Bucket &bucket) const
    {
        const QString value = headline([&](const TrackerField &field, qsizetype index) {
            const std::optional<Rational> &total = bucket.fields[index].total;
            return total ? formatTotal(m_tracker.kind, field, *total, m_locale) : QString();
        });
        if (m_fields.first().type == FieldType::CheckMark)
            return {id, title, value, FigureText::tr("for this period")};
        if (m_tracker.kind == TrackerKind::Amount) {
            const qint64 count = m_tracker.hasIncome() ? bucket.fields.first().count : bucket.count;
            return {id, title, value, FigureText::tr("%Ln entry(s)", nullptr, pluralCount(count))};
        }

        if (bucket.isPartial)
            return {id, title, value, FigureText::tr("partly covered by readings")};
        return {id, title, value, readingCountText(bucket.count)};
    }

    Figure targetProgress(qsizetype index) const
    {
        const TrackerField &field = m_fields[index];
        Figure figure{u"target"_s,
                      textForTarget(m_tracker, {.budget = FigureText::tr("Budget"),
                                                .goal = FigureText::tr("Goal"),
                                                .range = FigureText::tr("Range")}),
                      unknownFigure(), targetText(field, m_locale)};
        const std::optional<Rational> &total = m_statistics.overall.fields[index].total;
        if (hasBudget(field) && m_tracker.subject() == Subject::Money)
            return budget(field, total.value_or(Rational()));
        if (!total)
            return figure;
        if (const auto limit = targetLimit(field); limit && limit->sign() > 0) {
            constexpr int maxPercentage = 99'999; // The conversion to int must not overflow.
            const Rational percentage = std::clamp(*total * field.targetFactor() * Rational(100) / *limit,
                                                   Rational(-maxPercentage), Rational(maxPercentage));
            figure.value = formatPercentage(static_cast<int>(percentage.rounded().toDouble()), m_locale);
        }
        figure.detail = targetProgressText(m_tracker.kind, field, *total, m_statistics.dueTotal, m_locale);
        figure.isWarning = field.compareWithTarget(*total + m_statistics.dueTotal) > 0;
        return figure;
    }

    Figure budget(const TrackerField &field, const Rational &total) const
    {
        const Rational left = budgetLeft(field, total + m_statistics.dueTotal);
        const QString limit = exactQuantity(field, field.upperLimit().value_or(Rational()), m_locale);
        const QString detail = m_statistics.dueTotal.sign() == 0 ? FigureText::tr("budget: %1")
                                                                 : FigureText::tr("of %1, after due items");
        return {u"target"_s, left.sign() < 0 ? FigureText::tr("Over budget") : FigureText::tr("Left"),
                exactQuantity(field, left.abs(), m_locale), detail.arg(limit), left.sign() < 0};
    }

    Figure streak() const
    {
        const Streak streak = m_statistics.streak.value_or(Streak());
        const QString best = periodCountText(streak.bestUnit.value_or(m_tracker.targetPeriod), streak.best);
        return {u"streak"_s, FigureText::tr("Streak"),
                periodCountText(m_tracker.targetPeriod, streak.current),
                streak.best > 0 ? FigureText::tr("best: %1").arg(best) : QString()};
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
        Figure figure{.id = u"fallingReading"_s,
                      .value = dateText(day, m_statistics.today, m_locale),
                      .isWarning = true};
        if (first.verdict == MeterVerdict::Suspect) {
            figure.title = FigureText::tr("Suspect reading");
            figure.detail = FigureText::tr("left out of the figures");
        } else {
            figure.title = FigureText::tr("Reading fell");
            figure.detail = FigureText::tr("typo or replaced meter?");
        }
        return figure;
    }

    const TrackerStatistics &m_statistics;
    const Tracker &m_tracker;
    QList<TrackerField> m_fields;
    QLocale m_locale;
};

SummaryText summaryOf(const QString &value, const QString &when, const QString &target = {})
{
    return {value, when, value + u" \u00b7 "_s + when, target};
}

QString withOmittedCount(const QString &when, const TrackerSummary &summary)
{
    if (summary.omittedCount == 0)
        return when;
    //: %1 is a period, such as "this month".
    return FigureText::tr("%1, without %Ln value(s)", nullptr, pluralCount(summary.omittedCount)).arg(when);
}

SummaryText latestSummary(const Tracker &tracker, const TrackerSummary &summary, const Reading &latest,
                          const QLocale &locale)
{
    SummaryText text =
        summaryOf(readingText(tracker, latest, locale),
                  withOmittedCount(ageText(summary.latestDay, summary.today, locale), summary));
    for (qsizetype index = 0; const TrackerField &field : headlineFields(tracker)) {
        const std::optional<qint64> steps = latest.values.value(index++);
        if (!steps || !field.hasTarget() || !isAveraged(tracker.kind))
            continue;
        text.target = targetDistanceText(field, fromSteps(field, *steps), locale);
        if (field.compareWithTarget(fromSteps(field, *steps)) != 0)
            break;
    }
    if (summary.goal)
        text.target = goalDistanceText(tracker.visibleFields().constFirst(), *summary.goal, locale);
    return text;
}

SummaryText totalSummary(const Tracker &tracker, const TrackerSummary &summary, const QLocale &locale)
{
    const Rational total = summary.total.value_or(Rational());
    const TrackerField field = tracker.visibleFields().at(targetFieldIndex(tracker).value_or(0));
    const QString number = formatTotal(tracker.kind, field, total, locale);
    SummaryText text{quantityText(field, number, locale), runningPeriodText(summary.period)};
    if (field.hasPositiveMinimum())
        text.value = FigureText::tr("%1 of %2")
                         .arg(number, exactQuantity(field, field.lowerLimit().value_or(Rational()), locale));
    if (field.hasTarget())
        text.target = targetProgressText(tracker.kind, field, total, summary.dueTotal, locale);
    if (hasBudget(field) && tracker.subject() == Subject::Money) {
        const Rational left = budgetLeft(field, total + summary.dueTotal);
        const QString spent = exactQuantity(field, total * field.targetFactor(), locale);
        text.value = (left.sign() < 0 ? FigureText::tr("%1 over") : FigureText::tr("%1 left"))
                         .arg(exactQuantity(field, left.abs(), locale));
        text.target = FigureText::tr("%1 spent").arg(spent);
        if (summary.dueTotal.sign() != 0)
            text.target =
                FigureText::tr("%1 spent, %2 due")
                    .arg(spent, exactQuantity(field, summary.dueTotal * field.targetFactor(), locale));
    }
    text.when = withOmittedCount(text.when, summary);
    //: A total and its period, such as "186 kWh this month".
    text.line = FigureText::tr("%1 %2", "total and period").arg(text.value, text.when);
    if (summary.targetComparison < 0 && tracker.isExcused(summary.today))
        text.line = text.target = FigureText::tr("day off");
    else if (summary.streak > 0)
        text.target +=
            u" \u00b7 "_s +
            FigureText::tr("Streak: %1").arg(periodCountText(tracker.targetPeriod, summary.streak));
    return text;
}

SummaryText habitSummary(const Tracker &tracker, const TrackerSummary &summary, const QLocale &locale)
{
    const QString streak = periodCountText(tracker.targetPeriod, summary.streak);
    if (tracker.isHabitToAvoid())
        return {streak, FigureText::tr("without it"), FigureText::tr("%1 without it").arg(streak)};
    SummaryText text = totalSummary(tracker, summary, locale);
    if (!targetFieldIndex(tracker))
        return text;
    const bool isYesOrNo = tracker.visibleFields().constFirst().type == FieldType::CheckMark;
    if (isYesOrNo && tracker.targetPeriod == PeriodUnit::Day && !tracker.isExcused(summary.today))
        text.line = summary.targetComparison < 0 || !summary.total ? FigureText::tr("not done yet")
                                                                   : FigureText::tr("done today");
    return {FigureText::tr("Streak: %1").arg(streak), text.line, text.line};
}

SummaryText meterSummary(const Tracker &tracker, const TrackerSummary &summary, const Bucket &month,
                         const QLocale &locale)
{
    const TrackerField field = tracker.visibleFields().constFirst();
    const QString use = formatRounded(field, month.fields.first().total.value_or(Rational()), locale);
    SummaryText text =
        summaryOf(quantityText(field, use, locale), meterMonthName(month, summary.today, locale));
    if (month.cost && !month.cost->lacksPrice)
        text.target = FigureText::tr("Cost: %1").arg(formatCost(*month.cost, locale));
    text.when = FigureText::tr("%1 · last reading %2")
                    .arg(text.when, ageText(summary.latestDay, summary.today, locale));
    return text;
}

SummaryText doseSummary(const TrackerSummary &summary, const Settlement &doses, const QLocale &locale)
{
    SummaryText text =
        summaryOf(doseCountText(doses, locale), FigureText::tr("today"), doseTimesText(doses, locale));
    if (summary.lastEntry)
        text.when =
            FigureText::tr("last dose %1").arg(entryAgeText(*summary.lastEntry, summary.today, locale));
    return text;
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
    if (maximum)
        return FigureText::tr("at most %1").arg(withUnit(number(*maximum), unit, locale));
    return {};
}

} // namespace

QList<Figure> summaryFigures(const TrackerStatistics &statistics, const QLocale &locale)
{
    if (statistics.overall.fields.isEmpty())
        return {};
    QList<Figure> figures = FigureBuilder(statistics, locale).figures();
    figures.removeIf([](const Figure &figure) { return figure.value == unknownFigure(); });
    return figures;
}

QString labelAmountText(const TrackerField &field, const LabelTotal &label, const QLocale &locale)
{
    if (!label.budget)
        return exactQuantity(field, label.total, locale);
    return FigureText::tr("%1 of %2")
        .arg(exactQuantity(field, label.budget->spent, locale),
             exactQuantity(field, label.budget->limit, locale));
}

QString labelBudgetText(const TrackerField &field, const LabelTotal &label, const QLocale &locale)
{
    if (!label.hasBudget())
        return {};
    if (!label.budget)
        //: %2 is a number of periods, such as "12 months".
        return FigureText::tr("within budget in %1 of %2")
            .arg(locale.toString(label.periodsInBudget.within),
                 periodCountText(label.budgetPeriod, label.periodsInBudget.total()));
    const QString distance = exactQuantity(field, label.budget->left().abs(), locale);
    const bool hasDueItems = label.budget->due.sign() != 0;
    if (label.budget->isExceeded())
        return (hasDueItems ? FigureText::tr("%1 over after due items") : FigureText::tr("%1 over"))
            .arg(distance);
    return (hasDueItems ? FigureText::tr("%1 left after due items") : FigureText::tr("%1 left"))
        .arg(distance);
}

QString omissionText(const Tracker &tracker, const Omission &omission, const QLocale &locale)
{
    const CalculatedField *calculated = tracker.calculatedField(omission.fieldKey);
    if (calculated && omission.kind == Omission::Kind::Incomplete)
        return FigureText::tr(
                   "The total of “%1” leaves out %Ln entry(s) for which the formula has no result.", nullptr,
                   pluralCount(omission.count))
            .arg(calculated->name);
    if (calculated)
        return FigureText::tr("“%1” cannot be calculated. %2")
            .arg(calculated->name, Calculator(tracker, calculated->key).problem());
    const TrackerField *field = tracker.field(omission.fieldKey);
    const QString name = field ? tracker.uniqueNameOf(*field) : omission.fieldKey;
    const bool hasUnit = !omission.unit.isEmpty();
    const QString unit = hasUnit ? unitSymbol(omission.unit, locale) : FigureText::tr("no unit");
    const int count = pluralCount(omission.count);
    QString text;
    switch (omission.kind) {
    case Omission::Kind::Values:
    case Omission::Kind::Formula:
    case Omission::Kind::Incomplete:
        text =
            FigureText::tr("The figures leave out %Ln value(s) of “%1” whose unit cannot be converted (%2).",
                           nullptr, count);
        break;
    case Omission::Kind::Impossible:
        return FigureText::tr(
                   "The figures leave out %Ln impossible value(s) of “%1”. A value counts after you "
                   "correct or confirm it.",
                   nullptr, count)
            .arg(name);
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
    const bool isAtLeastAFifth = rarer * 5 >= statistics.overall.count;
    return headlineFields(tracker).size() > 1 || (rarer >= minReadings && isAtLeastAFifth);
}

SummaryText summaryText(const Tracker &definition, const TrackerSummary &summary, const QLocale &locale)
{
    const TrackerView tracker(definition, TrackerView::leadingKeyOf(definition));

    if (summary.doses)
        return doseSummary(summary, *summary.doses, locale);
    if (tracker.isHabit())
        return habitSummary(tracker, summary, locale);
    if (!summary.latest)
        return {unknownFigure(), FigureText::tr("No entries yet"), FigureText::tr("No entries yet")};
    // A note is private, so it never appears outside its page.
    if (const QString age = ageText(summary.latestDay, summary.today, locale);
        tracker.isJournal() || (!summary.latest->hasValues() && !summary.total))
        return {age, FigureText::tr("last entry"), FigureText::tr("last entry %1").arg(age)};
    if (summary.latestMonth && !(summary.total && targetFieldIndex(tracker)))
        return meterSummary(tracker, summary, *summary.latestMonth, locale);
    if (summary.total)
        return totalSummary(tracker, summary, locale);
    return latestSummary(tracker, summary, *summary.latest, locale);
}

QString entryAgeText(const EntryTime &recordedAt, QDate today, const QLocale &locale)
{
    const QString day = ageText(recordedAt.date(), today, locale);
    if (!recordedAt.time() || recordedAt.date().daysTo(today) > 1)
        return day;
    //: A day and a time, such as "yesterday, 08:44"
    return FigureText::tr("%1, %2").arg(
        day, locale.toString(recordedAt.time()->wallClock().time(), timeFormat(locale)));
}

QString periodText(const Period &period, const QLocale &locale)
{
    const auto [from, to] = period.range;
    if (from.isNull() && to.isNull())
        return FigureText::tr("All Time");
    if (from.isNull())
        return FigureText::tr("Until %1").arg(dateWithYear(to, locale));
    if (to.isNull())
        return FigureText::tr("Since %1").arg(dateWithYear(from, locale));
    if (period.unit == PeriodUnit::Month && period.monthStartDay == 1) {
        // Some languages inflect the month after a day.
        const QString month = locale.standaloneMonthName(from.month()).replace(u'\'', u"''"_s);
        return locale.toString(from, namedDateFormat(locale, u"yM").replace(u"MMM"_s, u"'%1'"_s.arg(month)));
    }
    if (period.unit == PeriodUnit::Year)
        return locale.toString(from, namedDateFormat(locale, u"y"));
    return dayRangeWithYear(period.range, locale);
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
    const Rational shown = omitsSeconds ? roundedToSixtieths(value) : value;
    return formatNumber(field, shown, roundedDecimals(field, value), locale);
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
