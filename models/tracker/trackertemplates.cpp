#include "models/tracker/trackertemplates.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

class TrackerTemplates
{
    Q_DECLARE_TR_FUNCTIONS(TrackerTemplates)

public:
    static QList<TrackerTemplate> create(const QLocale &locale);
};

/// The keys of \p fields are the same in every language, so that scripts and other devices can rely on them.
Tracker templateTracker(const QString &name, int colorIndex, TrackerKind kind,
                        const QList<TrackerField> &fields, PeriodUnit targetPeriod = PeriodUnit::Day,
                        std::optional<Decimal> defaultValue = {})
{
    return {.name = name,
            .color = trackerColors().at(colorIndex),
            .kind = kind,
            .fields = fields,
            .targetPeriod = targetPeriod,
            .defaultValue = defaultValue};
}

QList<TrackerTemplate> TrackerTemplates::create(const QLocale &locale)
{
    using enum TrackerKind;
    const Decimal one = *Decimal::fromThousandths(1000);
    const QString weightUnit = locale.measurementSystem() == QLocale::ImperialUSSystem ? u"lb"_s : u"kg"_s;
    static const QStringList currenciesWithoutFraction{u"CLP"_s, u"ISK"_s, u"JPY"_s, u"KRW"_s, u"VND"_s};
    const int currencyDecimals =
        currenciesWithoutFraction.contains(locale.currencySymbol(QLocale::CurrencyIsoCode)) ? 0 : 2;
    const auto meter = [](const QString &name, int colorIndex, const QString &unit) {
        return templateTracker(name, colorIndex, Meter, {{u"reading"_s, tr("Reading"), unit}},
                               PeriodUnit::Month);
    };
    const auto glucose = [](const QString &unit, int decimals) {
        return templateTracker(tr("Glucose"), 8, Measurement,
                               {{u"glucose"_s, tr("Glucose"), unit, decimals}});
    };
    return {
        {u"weight"_s, tr("Trend and goal"),
         templateTracker(tr("Weight"), 1, Measurement, {{u"weight"_s, tr("Weight"), weightUnit, 1}})},
        {u"blood-pressure"_s, tr("Systolic, diastolic and pulse"),
         templateTracker(tr("Blood Pressure"), 0, Measurement,
                         {{u"systolic"_s, tr("Systolic"), u"mmHg"_s, 0},
                          {u"diastolic"_s, tr("Diastolic"), u"mmHg"_s, 0},
                          {u"pulse"_s, tr("Pulse"), u"bpm"_s, 0}})},
        {u"glucose-mmol"_s, tr("Blood sugar in mmol/L"), glucose(u"mmol/L"_s, 1)},
        {u"glucose-mg"_s, tr("Blood sugar in mg/dL"), glucose(u"mg/dL"_s, 0)},
        {u"expenses"_s, tr("Monthly total and budget"),
         templateTracker(tr("Expenses"), 2, Amount,
                         {{.key = u"amount"_s,
                           .name = tr("Amount"),
                           .unit = locale.currencySymbol(),
                           .decimals = currencyDecimals,
                           .spendingSign = 1}},
                         PeriodUnit::Month)},
        {u"electricity"_s, tr("Meter readings in kWh"), meter(tr("Electricity"), 3, u"kWh"_s)},
        {u"gas"_s, tr("Meter readings in m³"), meter(tr("Gas"), 7, u"m³"_s)},
        {u"water"_s, tr("Meter readings in m³"), meter(tr("Water"), 1, u"m³"_s)},
        {u"sleep"_s, tr("Hours and minutes per night"),
         templateTracker(tr("Sleep"), 4, DailyTotal,
                         {{.key = u"duration"_s, .name = tr("Duration"), .type = FieldType::Duration}})},
        {u"habit"_s, tr("One-click entries and streaks"),
         templateTracker(tr("Habit"), 5, Amount,
                         {{.key = u"count"_s, .name = tr("Count"), .decimals = 0, .minimum = one}},
                         PeriodUnit::Day, one)},
        {u"custom"_s, tr("Your own fields and units"),
         templateTracker(tr("Custom"), 6, Measurement, {{u"value"_s, tr("Value")}})},
    };
}

} // namespace

QList<TrackerTemplate> trackerTemplates(const QLocale &locale) { return TrackerTemplates::create(locale); }

} // namespace daybook
