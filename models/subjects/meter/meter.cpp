#include "models/subjects/meter/meter.h"

#include "models/figures/numbertext.h"
#include "models/figures/periodtext.h"
#include "models/statistics/history.h"
#include "models/subjects/meter/advancebalance.h"
#include "models/subjects/meter/billing.h"
#include "models/subjects/meter/registers.h"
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
                        u"≈ "_s + amount, detail(*forecast, MeterSubject::tr("from last year’s readings")),
                        forecast->lacksPrice});
    }
    return figures;
}

/// Returns true if the view \p tracker has several rates or feed-in.
bool hasSeveralRegisters(const Tracker &tracker)
{
    const QList<RegisterRole> roles = registerRoles(tracker);
    return roles.size() > 1 && roles.first() == RegisterRole::Used;
}

/// Returns \p statistics with one field, which has the sum of the fields with \p role.
TrackerStatistics withRegisterSum(const TrackerStatistics &statistics, RegisterRole role)
{
    TrackerStatistics summed = statistics;
    const QString firstKey = statistics.tracker.visibleFields().constFirst().key;
    for (TrackerField &field : summed.tracker.fields)
        field.isHidden = field.key != firstKey;
    summed.overall.fields = {registerSum(statistics.tracker, statistics.overall, role)};
    for (std::optional<Bucket> *bucket : {&summed.previous, &summed.previousToDate, &summed.latestMonth}) {
        if (*bucket)
            (*bucket)->fields = {registerSum(statistics.tracker, **bucket, role)};
    }
    return summed;
}

/// Returns a text such as `Day 670 kWh, Night 330 kWh`, or an empty string for one rate.
QString rateTotalsText(const TrackerStatistics &statistics, const QLocale &locale)
{
    const QList<RegisterRole> roles = registerRoles(statistics.tracker);
    const QList<TrackerField> fields = statistics.tracker.visibleFields();
    QStringList parts;
    for (qsizetype index = 0; index < fields.size(); ++index) {
        if (const auto &total = statistics.overall.fields[index].total;
            total && roles[index] == RegisterRole::Used)
            parts += fields[index].name + u' ' + roundedQuantity(fields[index], *total, locale);
    }
    return parts.size() > 1 ? parts.join(u", "_s) : QString();
}

/// Returns the figures for the use and for the feed-in. \p used builds those for the sum of all rates.
QList<Figure> registerFigures(const TrackerStatistics &statistics, const FigureBuilder &used)
{
    QList<Figure> figures = used.totals();
    figures.first().id = u"used"_s;
    figures.first().title = MeterSubject::tr("Used");
    if (const QString rates = rateTotalsText(statistics, used.locale()); !rates.isEmpty())
        figures.first().detail = rates;
    const TrackerStatistics fedIn = withRegisterSum(statistics, RegisterRole::FedIn);
    figures.insert(1, used.total(u"fedIn"_s, MeterSubject::tr("Fed in"), fedIn.overall));
    return figures;
}

} // namespace

Result<void> MeterSubject::addStatistics(TrackerStatistics &statistics, ReadingSource &source) const
{
    return addAdvanceBalance(statistics, source);
}

SettingText MeterSubject::settingText(const SubjectSetting &setting, const Tracker &,
                                      const QLocale &locale) const
{
    return Billing::settingText(setting, locale);
}

/// Gives a consumption with a price or with several fields the same card as a meter.
Result<void> MeterSubject::addSummary(TrackerSummary &summary, ReadingSource &source, const TrackerView &view,
                                      const Calendar &calendar) const
{
    const bool hasPrice = !view.visibleFields().constFirst().tariffs.isEmpty();
    if (view.kind != TrackerKind::Amount || !summary.latest || !(hasPrice || hasSeveralRegisters(view)))
        return {};
    const Period month = calendar.period(PeriodUnit::Month, summary.latestDay);
    const auto series = createSeries(view, calendar, summary.history);
    TRY(series->read(source, month.range));
    summary.latestMonth = series->bucket(month.range);
    summary.latestMonth->period = month;
    return {};
}

QList<Figure> MeterSubject::figures(const FigureBuilder &builder) const
{
    const TrackerStatistics &statistics = builder.statistics();
    QList<Figure> figures;
    if (!statistics.irregularReadings.isEmpty())
        figures << fallingReading(statistics, builder.locale());
    const bool isSummed = hasSeveralRegisters(statistics.tracker);
    const TrackerStatistics sum = isSummed ? withRegisterSum(statistics, RegisterRole::Used) : statistics;
    const FigureBuilder used(sum, builder.locale(),
                             builder.isForPaper() ? FigureMedium::Paper : FigureMedium::Screen);
    if (sum.latestMonth)
        figures << monthFigures(used, *sum.latestMonth);
    figures << (isSummed ? registerFigures(statistics, used) : used.totals());
    return figures << costFigures(statistics, builder.locale()) << builder.target() << used.comparisons();
}

SummaryText MeterSubject::describe(const Tracker &tracker, const TrackerSummary &summary,
                                   const QLocale &locale) const
{
    const bool hasValues = summary.latest && (summary.latest->hasValues() || summary.total);
    const QList<TrackerField> fields = tracker.visibleFields();
    const auto targetIndex = summary.total ? targetFieldIndex(tracker) : std::nullopt;
    if (!hasValues || !summary.latestMonth || targetIndex) {
        SummaryText text = summaryOfKind(tracker, summary, locale);
        if (targetIndex && hasSeveralRegisters(tracker)) // The target applies to one field.
            text = summaryOf(fields.at(*targetIndex).name + u' ' + text.value, text.when, text.target);
        return text;
    }
    const Bucket &month = *summary.latestMonth;
    const auto used = hasSeveralRegisters(tracker) ? registerSum(tracker, month, RegisterRole::Used).total
                                                   : month.fields.first().total;
    SummaryText text = summaryOf(roundedQuantity(fields.first(), used.value_or(Rational()), locale),
                                 meterMonthName(month, summary.today, locale));
    QStringList details;
    if (const auto fedIn = registerSum(tracker, month, RegisterRole::FedIn).total) {
        text.value = tr("%1 used").arg(text.value);
        details += tr("%1 fed in").arg(roundedQuantity(fields.first(), *fedIn, locale));
    }
    if (month.cost && !month.cost->lacksPrice)
        details += tr("Cost: %1").arg(formatCost(*month.cost, locale));
    text.target = details.join(u" · "_s);
    text.when = tr("%1 · last reading %2").arg(text.when, ageText(summary.latestDay, summary.today, locale));
    return text;
}

} // namespace daybook
