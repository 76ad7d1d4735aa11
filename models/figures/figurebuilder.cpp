#include "models/figures/figurebuilder.h"

#include "models/calendar/datetimeformat.h"
#include "models/figures/figuretext.h"
#include "models/figures/numbertext.h"
#include "models/figures/periodtext.h"
#include "models/figures/targettext.h"
#include "models/tracker/calculator.h"
#include "models/tracker/valuetext.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

QString readingCountText(qint64 count)
{
    return FigureText::tr("%Ln reading(s)", nullptr, pluralCount(count));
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

/// Names the direction from the start to the current value.
QString goalDirectionText(const TrackerField &field, const GoalProgress &progress)
{
    const bool isDown = progress.current < progress.start;
    if (dimensionOf(field.unit) == Dimension::Mass)
        return isDown ? FigureText::tr("Lost") : FigureText::tr("Gained");
    return isDown ? FigureText::tr("Down") : FigureText::tr("Up");
}

QString totalTitle(TrackerKind kind, const TrackerField &field)
{
    if (kind == TrackerKind::Meter)
        return field.key == Calculator::odometerKey ? FigureText::tr("Distance")
                                                    : FigureText::tr("Consumption");
    return field.type == FieldType::CheckMark ? FigureText::tr("Days checked") : FigureText::tr("Total");
}

/// Returns false if the readings of one period cannot stand for it. See "Change" in statistics.md.
bool haveComparableMeans(const Bucket &current, const Bucket &previous)
{
    constexpr int maxDayRatio = 5;
    const auto [fewer, more] = std::minmax(current.recordedDays, previous.recordedDays);
    return previous.coverage >= Rational(1, 2) && more <= fewer * maxDayRatio;
}

} // namespace

Figure *findFigure(QList<Figure> &figures, QStringView id)
{
    const auto found = std::ranges::find_if(figures, [id](const Figure &figure) { return figure.id == id; });
    return found == figures.end() ? nullptr : &*found;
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

FigureBuilder::FigureBuilder(const TrackerStatistics &statistics, const QLocale &locale, FigureMedium medium)
    : m_statistics(statistics),
      m_tracker(statistics.tracker),
      m_fields(m_tracker.visibleFields()),
      m_locale(locale),
      m_medium(medium)
{
}

QList<Figure> FigureBuilder::figuresOfKind() const
{
    return isAveraged(m_tracker.kind) ? measurementFigures() : totals() << target() << comparisons();
}

QList<Figure> FigureBuilder::measurementFigures() const
{
    const bool isRatio = !m_statistics.relatedTotals.isEmpty();
    const Figure average = mean(u"average"_s, FigureText::tr("Average"), m_statistics.overall);
    QList<Figure> figures = labelMeans();
    if (isRatio)
        return figures << average << latest() << relatedTotals();

    figures << latest();
    // With one reading, all of these figures would repeat it.
    const bool hasSeveral = m_statistics.overall.fields.first().count > 1;
    if (hasSeveral)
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
    if (m_statistics.previous && haveComparableMeans(m_statistics.overall, *m_statistics.previous))
        figures << change(*m_statistics.previous, &FieldStatistics::mean, FigureText::tr("Change"));
    return figures;
}

const Reading *FigureBuilder::latestReading() const
{
    const QList<Reading> &points = m_statistics.points;
    const auto found = std::find_if(points.crbegin(), points.crend(), [this](const Reading &point) {
        return point.values.front() && m_statistics.calendar.dayOf(point.recordedAt) <= m_statistics.today;
    });
    return found == points.crend() ? nullptr : &*found;
}

bool FigureBuilder::hasReadingToday() const
{
    const Reading *reading = latestReading();
    return reading && !isForPaper() && m_statistics.calendar.dayOf(reading->recordedAt) == m_statistics.today;
}

Figure FigureBuilder::latest() const
{
    const Reading *reading = latestReading();
    if (!reading)
        return {u"latest"_s, {}, unknownFigure()};
    return {u"latest"_s, FigureText::tr("Latest"), readingText(m_tracker, *reading, m_locale),
            isForPaper() ? dateTimeText(reading->recordedAt, m_locale)
                         : entryAgeText(reading->recordedAt, m_statistics.today, m_locale)};
}

/// Formats the headline fields. Two values, such as `124/79`, omit the unit so that they fit into a tile.
QString FigureBuilder::headline(const FieldFormatter &format) const
{
    QStringList numbers;
    for (const TrackerField &field : headlineFields(m_tracker))
        numbers.append(format(field, numbers.size()));
    if (numbers.first().isEmpty())
        return unknownFigure();
    numbers.removeAll(QString());
    if (numbers.size() > 1)
        return numbers.join(u'/');
    return withUnit(numbers.first(), m_fields.first().unit, m_locale);
}

QString FigureBuilder::roundedHeadline(const Bucket &bucket, Member member) const
{
    return headline([&](const TrackerField &field, qsizetype index) {
        const std::optional<Rational> &value = bucket.fields[index].*member;
        return value ? formatRounded(field, *value, m_locale) : QString();
    });
}

Figure FigureBuilder::mean(const QString &id, const QString &title, const Bucket &bucket) const
{
    const qint64 count = bucket.fields.first().count;
    const bool countsDays = m_tracker.kind == TrackerKind::DailyTotal;
    const QString detail = countsDays ? periodCountText(PeriodUnit::Day, count) : readingCountText(count);
    return {id, title, roundedHeadline(bucket, &FieldStatistics::mean), detail};
}

/// Returns the means of the most frequent labels, the lowest first.
QList<Figure> FigureBuilder::labelMeans() const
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
                        roundedQuantity(m_fields.first(), label.mean.value_or(Rational()), m_locale),
                        FigureText::tr("mean of %Ln reading(s)", nullptr, pluralCount(label.count))});
    return figures;
}

QList<Figure> FigureBuilder::relatedTotals() const
{
    QList<Figure> figures;
    for (const auto &[field, sum] : m_statistics.relatedTotals) {
        const bool isOdometer = field.key == Calculator::odometerKey;
        figures.append(
            {u"related"_s, isOdometer ? FigureText::tr("Distance") : field.name,
             isOdometer ? roundedQuantity(field, sum, m_locale) : exactQuantity(field, sum, m_locale),
             FigureText::tr("for this period")});
    }
    return figures;
}

QList<Figure> FigureBuilder::calculated() const
{
    const QList<CalculatedField> fields = m_tracker.shownCalculatedFields();
    if (!m_statistics.calculated)
        return {};
    const TrackerField field = fields.first().toField();
    return {{u"calculated"_s, field.name, roundedQuantity(field, *m_statistics.calculated, m_locale),
             FigureText::tr("for this period")}};
}

QList<Figure> FigureBuilder::goalFigures(const GoalProgress &progress) const
{
    const TrackerField &field = m_fields.first();
    const Rational change = progress.current - progress.start;
    const QString since = dateText(progress.startDay, m_statistics.today, m_locale);
    QList<Figure> figures{
        {u"goal"_s, FigureText::tr("Goal: %1").arg(exactQuantity(field, progress.goal, m_locale)),
         formatPercentage(progress.percentage(), m_locale), goalDistanceText(field, progress, m_locale)}};
    if (change.sign() != 0)
        figures.append({u"progress"_s, goalDirectionText(field, progress),
                        distanceText(field, change, progress.start, m_locale),
                        FigureText::tr("since %1").arg(since)});
    if (const auto perWeek = progress.changePerWeek())
        figures.append(
            {u"rate"_s, FigureText::tr("Per week"),
             withUnit(formatChange(m_tracker.kind, field, *perWeek, {}, m_locale), field.unit, m_locale),
             FigureText::tr("since %1").arg(since)});
    return figures;
}

std::optional<Rational> FigureBuilder::averageOn(qsizetype field, QDate day) const
{
    const QList<MovingAverage> averages = m_statistics.averages.value(field);
    const auto next = std::ranges::upper_bound(averages, day, std::less(), &MovingAverage::day);
    const bool isNear =
        next != averages.begin() && std::prev(next)->day.daysTo(day) < m_statistics.averageStep;
    return isNear ? std::optional(std::prev(next)->value) : std::nullopt;
}

/// Returns the 7-day average on the day of the last entry, where the line in the chart ends.
Figure FigureBuilder::trend() const
{
    Figure figure{u"trend"_s, FigureText::tr("7-day average"), unknownFigure()};
    if (m_statistics.points.isEmpty())
        return figure;
    const QDate lastDay = m_statistics.calendar.dayOf(m_statistics.points.last().recordedAt);
    const auto current = averageOn(0, lastDay);
    if (!current)
        return figure;
    figure.value = headline([&](const TrackerField &field, qsizetype index) {
        const auto average = averageOn(index, lastDay);
        return average ? formatRounded(field, *average, m_locale) : QString();
    });

    const TrackerField &field = m_fields.first();
    const bool isCurrent = lastDay.daysTo(m_statistics.today) <= 1;
    if (isCurrent && field.hasTarget() && headlineFields(m_tracker).size() == 1)
        figure.detail = targetDistanceText(field, *current, m_locale);
    else
        figure.detail = FigureText::tr("until %1").arg(dateText(lastDay, m_statistics.today, m_locale));
    return figure;
}

Figure FigureBuilder::range() const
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

Figure FigureBuilder::shareInTarget(const TargetCounts &counts, const QString &totalText,
                                    const QString &budgetTitle) const
{
    const QString withinLimit = budgetTitle.isEmpty() ? FigureText::tr("Within budget") : budgetTitle;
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

Figure FigureBuilder::change(const Bucket &previous, Member member, const QString &title) const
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
Figure FigureBuilder::changeOfTotal(const Bucket &previous) const
{
    const auto isKnown = [](const Bucket &bucket) { return bucket.coverage >= Rational(3, 4); };
    const Figure unknown{u"change"_s, FigureText::tr("Change"), unknownFigure()};
    if (m_tracker.kind != TrackerKind::Meter) {
        const Bucket compared = m_statistics.previousToDate.value_or(previous);
        // A stray early entry starts the history before the user has begun to record.
        constexpr int maxDayRatio = 10;
        const bool wasInUse = m_statistics.overall.recordedDays <= compared.recordedDays * maxDayRatio;
        return isKnown(compared) && wasInUse ? change(compared, &FieldStatistics::total, unknown.title)
                                             : unknown;
    }
    // Some days can stand for their month, but a season cannot stand for its year.
    constexpr int maxMonthDays = 31;
    const Bucket &current = m_statistics.overall;
    if (!isKnown(previous) || (!isKnown(current) && current.range.dayCount() > maxMonthDays))
        return unknown;
    return change(previous, &FieldStatistics::dailyMean, FigureText::tr("Change per day"));
}

QList<Figure> FigureBuilder::totals() const
{
    const QString title = totalTitle(m_tracker.kind, m_fields.first());
    return QList{total(u"total"_s, title, m_statistics.overall)} + calculated();
}

Figure FigureBuilder::total(const QString &id, const QString &title, const Bucket &bucket) const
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

bool FigureBuilder::isTargetPeriod() const
{
    return targetFieldIndex(m_tracker) && m_statistics.period.unit == m_tracker.targetPeriod;
}

Figure FigureBuilder::target(const QString &budgetTitle) const
{
    const auto index = targetFieldIndex(m_tracker);
    if (!index)
        return {u"target"_s, {}, unknownFigure()};
    if (isTargetPeriod())
        return targetProgress(*index);
    const TargetCounts &counts = m_statistics.periodsInTarget;
    return shareInTarget(counts, periodCountText(m_tracker.targetPeriod, counts.total()), budgetTitle);
}

Figure FigureBuilder::targetProgress(qsizetype index) const
{
    const TrackerField &field = m_fields[index];
    Figure figure{u"target"_s,
                  textForTarget(m_tracker, {.budget = FigureText::tr("Budget"),
                                            .goal = FigureText::tr("Goal"),
                                            .range = FigureText::tr("Range")}),
                  unknownFigure(), targetText(field, m_locale)};
    const std::optional<Rational> &total = m_statistics.overall.fields[index].total;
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

Figure FigureBuilder::streak() const
{
    const Streak streak = m_statistics.streak.value_or(Streak());
    const QString best = periodCountText(streak.bestUnit.value_or(m_tracker.targetPeriod), streak.best);
    return {u"streak"_s, FigureText::tr("Streak"), periodCountText(m_tracker.targetPeriod, streak.current),
            streak.best > 0 ? FigureText::tr("best: %1").arg(best) : QString()};
}

QList<Figure> FigureBuilder::comparisons() const
{
    const std::optional<Bucket> &previous = m_statistics.previous;
    QList<Figure> figures;
    if (const auto index = targetFieldIndex(m_tracker); index && m_fields[*index].hasPositiveMinimum())
        figures << streak();
    if (previous)
        figures << changeOfTotal(*previous);
    figures.append({u"dailyAverage"_s, FigureText::tr("Per day"),
                    roundedHeadline(m_statistics.overall, &FieldStatistics::dailyMean),
                    FigureText::tr("on average")});
    if (previous)
        figures << total(u"previous"_s, bucketName(*previous, m_statistics.today, m_locale), *previous);
    return figures;
}

} // namespace daybook
