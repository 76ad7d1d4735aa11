#include "models/figures/summarytext.h"

#include "models/figures/figuretext.h"
#include "models/figures/numbertext.h"
#include "models/figures/periodtext.h"
#include "models/figures/targettext.h"
#include "models/tracker/valuetext.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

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

} // namespace

SummaryText summaryOfKind(const Tracker &tracker, const TrackerSummary &summary, const QLocale &locale)
{
    if (!summary.latest)
        return {unknownFigure(), FigureText::tr("No entries yet"), FigureText::tr("No entries yet")};
    if (summary.total)
        return totalSummary(tracker, summary, locale);
    if (!summary.latest->hasValues())
        return lastEntrySummary(summary, locale);
    return latestSummary(tracker, summary, *summary.latest, locale);
}

SummaryText summaryOf(const QString &value, const QString &when, const QString &target)
{
    return {value, when, value + u" \u00b7 "_s + when, target};
}

// A note is private, so it never appears outside its page.
SummaryText lastEntrySummary(const TrackerSummary &summary, const QLocale &locale)
{
    const QString age = ageText(summary.latestDay, summary.today, locale);
    return {age, FigureText::tr("last entry"), FigureText::tr("last entry %1").arg(age)};
}

SummaryText totalSummary(const Tracker &tracker, const TrackerSummary &summary, const QLocale &locale,
                         const QString &value, const QString &target)
{
    const Rational total = summary.total.value_or(Rational());
    const TrackerField field = tracker.visibleFields().at(targetFieldIndex(tracker).value_or(0));
    const QString number = formatTotal(tracker.kind, field, total, locale);
    SummaryText text{withUnit(number, field.unit, locale), runningPeriodText(summary.period)};
    if (field.hasPositiveMinimum())
        text.value = FigureText::tr("%1 of %2")
                         .arg(number, exactQuantity(field, field.lowerLimit().value_or(Rational()), locale));
    if (field.hasTarget())
        text.target = targetProgressText(tracker.kind, field, total, summary.dueTotal, locale);
    if (!value.isNull())
        text = {.value = value, .when = text.when, .target = target};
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

} // namespace daybook
