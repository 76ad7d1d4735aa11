#include "models/tracker/editing/trackertemplates.h"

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
                        const std::optional<Quantity> &defaultValue = {})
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
    const Quantity one(*Decimal::fromThousandths(1000), {});

    static const QStringList currenciesWithoutFraction{u"CLP"_s, u"ISK"_s, u"JPY"_s, u"KRW"_s, u"VND"_s};
    const QString currency = locale.currencySymbol(QLocale::CurrencyIsoCode);
    const int currencyDecimals = currenciesWithoutFraction.contains(currency) ? 0 : 2;
    const auto meter = [](const QString &name, int colorIndex, const QString &unit) {
        return templateTracker(name, colorIndex, Meter, {{u"reading"_s, tr("Reading"), unit}},
                               PeriodUnit::Month);
    };
    const auto glucose = [](const QString &unit, int decimals) {
        return templateTracker(tr("Glucose"), 8, Measurement,
                               {{u"glucose"_s, tr("Glucose"), unit, decimals}});
    };
    const bool isImperial = locale.measurementSystem() == QLocale::ImperialUSSystem;
    const QString weightUnit = isImperial ? u"lb"_s : u"kg"_s;
    const QString heightUnit = isImperial ? u"in"_s : u"m"_s;
    const QString fuelUnit = isImperial ? u"US gal"_s : u"L"_s;
    const QString distanceUnit = isImperial ? u"mi"_s : u"km"_s;
    const TrackerField weight{u"weight"_s, tr("Weight"), weightUnit, 1};
    const TrackerField amount{.key = u"amount"_s,
                              .name = tr("Amount"),
                              .unit = currency,
                              .decimals = currencyDecimals,
                              .spendingSign = 1};
    const auto money = [&amount](const QString &key, const QString &name) {
        TrackerField field = amount;
        field.key = key;
        field.name = name;
        return field;
    };
    TrackerField income = money(u"income"_s, tr("Income"));
    income.isIncome = true;
    Tracker bmi = templateTracker(tr("Weight and BMI"), 1, Measurement, {weight});
    // The user must enter the height, because any default would give a plausible but wrong result.
    bmi.calculatedFields = {{u"height"_s, tr("Height"), heightUnit},
                            {u"bmi"_s, tr("BMI"), {}, 1, u"{weight@kg} / {height@m}^2"_s}};
    Tracker fuel = templateTracker(tr("Car"), 9, Amount,
                                   {{u"fuel"_s, tr("Fuel"), fuelUnit},
                                    {u"distance"_s, tr("Distance"), distanceUnit},
                                    money(u"cost"_s, tr("Cost"))},
                                   PeriodUnit::Month);
    const CalculatedField imperialEconomy{u"economy"_s, tr("Economy"), u"mpg"_s, 1,
                                          u"{distance@mi} / {fuel@US gal}"_s};
    const CalculatedField metricEconomy{u"economy"_s, tr("Economy"), u"L/100 km"_s, 2,
                                        u"{fuel@L} / {distance@km} * 100"_s};
    fuel.calculatedFields = {isImperial ? imperialEconomy : metricEconomy};
    const TrackerField mood{.key = u"mood"_s,
                            .name = tr("Mood"),
                            .type = FieldType::Rating,
                            .ratingWords = {tr("Awful"), tr("Bad"), tr("Okay"), tr("Good"), tr("Great")}};
    Tracker journal = templateTracker(tr("Journal"), 9, Measurement, {mood});
    journal.isJournal = true;
    return {
        {u"weight"_s, tr("Trend and goal"), templateTracker(tr("Weight"), 1, Measurement, {weight})},
        {u"blood-pressure"_s, tr("Systolic, diastolic and pulse"),
         templateTracker(tr("Blood Pressure"), 0, Measurement,
                         {{u"systolic"_s, tr("Systolic"), u"mmHg"_s, 0},
                          {u"diastolic"_s, tr("Diastolic"), u"mmHg"_s, 0},
                          {u"pulse"_s, tr("Pulse"), u"bpm"_s, 0}})},
        {u"glucose-mmol"_s, tr("Blood sugar in mmol/L"), glucose(u"mmol/L"_s, 1)},
        {u"glucose-mg"_s, tr("Blood sugar in mg/dL"), glucose(u"mg/dL"_s, 0)},
        {u"expenses"_s, tr("Monthly total and budget"),
         templateTracker(tr("Expenses"), 2, Amount, {amount}, PeriodUnit::Month)},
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
        {u"budget"_s, tr("Spending, income and balance"),
         templateTracker(tr("Budget"), 2, Amount, {amount, income}, PeriodUnit::Month)},
        {u"bmi"_s, tr("Calculated from your height"), bmi},
        {u"fuel"_s, tr("Fuel economy per trip"), fuel},
        {u"mood"_s, tr("A rating and a note"), templateTracker(tr("Mood"), 7, Measurement, {mood})},
        {u"medication"_s, tr("Doses, with the drug as label"),
         templateTracker(tr("Medication"), 8, Amount, {{u"doses"_s, tr("Doses")}}, PeriodUnit::Day, one)},
        {u"journal"_s, tr("Notes by day"), journal},
        {u"custom"_s, tr("Your own fields and units"),
         templateTracker(tr("Custom"), 6, Measurement, {{u"value"_s, tr("Value")}})},
    };
}

} // namespace

QList<TrackerTemplate> trackerTemplates(const QLocale &locale) { return TrackerTemplates::create(locale); }

} // namespace daybook
