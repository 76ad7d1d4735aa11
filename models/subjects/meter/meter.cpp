#include "models/subjects/meter/meter.h"

#include "models/figures/numbertext.h"
#include "models/figures/periodtext.h"
#include "models/tracker/valuetext.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Names the month \p month of a meter, such as `this month` or `December`.
QString meterMonthName(const Bucket &month, QDate today, const QLocale &locale)
{
    if (month.period.range.contains(today))
        return MeterSubject::tr("this month");
    return bucketName({month.period, month.period.range}, today, locale);
}

Figure fallingReading(const TrackerStatistics &statistics, const QLocale &locale)
{
    const IrregularReading &first = statistics.irregularReadings.first();
    const QDate day = statistics.calendar.dayOf(first.reading.recordedAt);
    Figure figure{
        .id = u"fallingReading"_s, .value = dateText(day, statistics.today, locale), .isWarning = true};
    if (first.verdict == MeterVerdict::Suspect) {
        figure.title = MeterSubject::tr("Suspect reading");
        figure.detail = MeterSubject::tr("left out of the figures");
    } else {
        figure.title = MeterSubject::tr("Reading fell");
        figure.detail = MeterSubject::tr("typo or replaced meter?");
    }
    return figure;
}

QList<Figure> monthFigures(const FigureBuilder &builder, const Bucket &month)
{
    const QDate today = builder.statistics().today;
    const QLocale &locale = builder.locale();
    const bool isCurrent = month.period.range.contains(today) && !builder.isForPaper();
    const QString name =
        builder.isForPaper() ? periodText(month.period, locale) : meterMonthName(month, today, locale);
    Figure use = builder.total(u"month"_s, isCurrent ? MeterSubject::tr("This month") : name, month);
    if (month.range != month.period.range)
        use.detail = MeterSubject::tr("until %1").arg(dateText(month.range.to, today, locale));
    if (!month.cost)
        return {use};
    return {use,
            {u"monthCost"_s, MeterSubject::tr("Cost"), formatCost(*month.cost, locale),
             month.cost->lacksPrice ? MeterSubject::tr("some prices are missing") : name,
             month.cost->lacksPrice}};
}

QList<Figure> costFigures(const TrackerStatistics &statistics, const QLocale &locale)
{
    const auto detail = [](const Cost &cost, const QString &usualText) {
        return cost.lacksPrice ? MeterSubject::tr("some prices are missing") : usualText;
    };
    QList<Figure> figures;
    if (const auto &cost = statistics.overall.cost)
        figures.append({u"cost"_s, MeterSubject::tr("Cost"), formatCost(*cost, locale),
                        detail(*cost, MeterSubject::tr("for this period")), cost->lacksPrice});
    if (const auto &forecast = statistics.forecast) {
        const QString amount =
            withUnit(formatNumber({}, forecast->total, 0, locale), forecast->currency, locale);
        figures.append({u"forecast"_s, MeterSubject::tr("Estimate for %1").arg(statistics.today.year()),
                        u"≈ "_s + amount, detail(*forecast, MeterSubject::tr("forecast for the whole year")),
                        forecast->lacksPrice});
    }
    return figures;
}

} // namespace

QList<Figure> MeterSubject::figures(const FigureBuilder &builder) const
{
    const TrackerStatistics &statistics = builder.statistics();
    QList<Figure> figures;
    if (!statistics.irregularReadings.isEmpty())
        figures << fallingReading(statistics, builder.locale());
    if (statistics.latestMonth)
        figures << monthFigures(builder, *statistics.latestMonth);
    return figures << builder.totals() << costFigures(statistics, builder.locale()) << builder.target()
                   << builder.comparisons();
}

SummaryText MeterSubject::describe(const Tracker &tracker, const TrackerSummary &summary,
                                   const QLocale &locale) const
{
    const bool hasValues = summary.latest && (summary.latest->hasValues() || summary.total);
    if (!hasValues || !summary.latestMonth || (summary.total && targetFieldIndex(tracker)))
        return summaryOfKind(tracker, summary, locale);
    const Bucket &month = *summary.latestMonth;
    const TrackerField field = tracker.visibleFields().constFirst();
    const QString use = formatRounded(field, month.fields.first().total.value_or(Rational()), locale);
    SummaryText text =
        summaryOf(withUnit(use, field.unit, locale), meterMonthName(month, summary.today, locale));
    if (month.cost && !month.cost->lacksPrice)
        text.target = tr("Cost: %1").arg(formatCost(*month.cost, locale));
    text.when = tr("%1 · last reading %2").arg(text.when, ageText(summary.latestDay, summary.today, locale));
    return text;
}

} // namespace daybook
