#include "models/tracker/editing/trackertemplates.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// The keys of the fields are the same in every language, so that scripts and other devices can rely on them.
class TrackerTemplates
{
    Q_DECLARE_TR_FUNCTIONS(TrackerTemplates)

public:
    explicit TrackerTemplates(const QLocale &locale) : m_locale(locale) {}

    QList<TrackerTemplate> create()
    {
        addHealth();
        addDailyLife();
        addHousehold();
        m_group = tr("Anything Else");
        add(u"custom"_s, tr("Custom"), tr("Your own fields and units"), Subject::Other, 6,
            TrackerKind::Measurement, {{u"value"_s, tr("Value")}});
        return m_templates;
    }

private:
    Tracker &add(const QString &id, const QString &name, const QString &description, Subject subject,
                 int colorIndex, TrackerKind kind, const QList<TrackerField> &fields)
    {
        const bool isMonthly = kind == TrackerKind::Meter || subject == Subject::Money;
        m_templates.append({id,
                            m_group,
                            description,
                            {.name = name,
                             .color = trackerColors().at(colorIndex),
                             .kind = kind,
                             .fields = fields,
                             .targetPeriod = isMonthly ? PeriodUnit::Month : PeriodUnit::Day,
                             .declaredSubject = subject}});
        return m_templates.last().tracker;
    }

    bool usesUSUnits() const { return m_locale.measurementSystem() == QLocale::ImperialUSSystem; }
    static Quantity count(qint64 number) { return {*Decimal::fromThousandths(number * 1000), {}}; }

    TrackerField moneyField(const QString &key, const QString &name) const
    {
        const QString currency = m_locale.currencySymbol(QLocale::CurrencyIsoCode);
        return {.key = key,
                .name = name,
                .unit = currency,
                .decimals = currencyDecimals(currency),
                .spendingSign = 1};
    }

    void addHealth()
    {
        using enum TrackerKind;
        m_group = tr("Health");
        add(u"weight"_s, tr("Weight"), tr("Trend, goal and BMI"), Subject::Weight, 1, Measurement,
            {{u"weight"_s, tr("Weight"), usesUSUnits() ? u"lb"_s : u"kg"_s, 1}});
        add(u"blood-pressure"_s, tr("Blood Pressure"), tr("Readings and averages"), Subject::BloodPressure, 0,
            Measurement,
            {{u"systolic"_s, tr("Systolic"), u"mmHg"_s, 0},
             {u"diastolic"_s, tr("Diastolic"), u"mmHg"_s, 0},
             {u"pulse"_s, tr("Pulse"), u"bpm"_s, 0}});
        static const QList<QLocale::Territory> molarTerritories{
            QLocale::Australia,  QLocale::Canada,      QLocale::China,        QLocale::Czechia,
            QLocale::Denmark,    QLocale::Finland,     QLocale::Ireland,      QLocale::Netherlands,
            QLocale::NewZealand, QLocale::Norway,      QLocale::Russia,       QLocale::SouthAfrica,
            QLocale::Sweden,     QLocale::Switzerland, QLocale::UnitedKingdom};
        const bool isMolar = molarTerritories.contains(m_locale.territory());
        add(u"glucose"_s, tr("Glucose"), tr("Fasting and after meals"), Subject::Glucose, 8, Measurement,
            {{u"glucose"_s, tr("Glucose"), isMolar ? u"mmol/L"_s : u"mg/dL"_s, isMolar ? 1 : 0}});
        add(u"sleep"_s, tr("Sleep"), tr("Hours per night"), Subject::Sleep, 4, DailyTotal,
            {{.key = u"duration"_s, .name = tr("Duration"), .type = FieldType::Duration}});
        add(u"medication"_s, tr("Medication"), tr("The doses of one drug"), Subject::Medication, 8, Amount,
            {{u"doses"_s, tr("Dose")}})
            .defaultValue = count(1);
    }

    void addDailyLife()
    {
        using enum TrackerKind;
        m_group = tr("Daily Life");
        add(u"habit"_s, tr("Habit"), tr("Check off each day"), Subject::Habit, 5, Amount,
            {{.key = u"done"_s, .name = tr("Done"), .type = FieldType::CheckMark, .minimum = count(1)}})
            .defaultValue = count(1);
        add(u"count"_s, tr("Daily Count"), tr("Such as glasses of water"), Subject::Habit, 4, Amount,
            {{.key = u"count"_s, .name = tr("Count"), .decimals = 0, .minimum = count(1)}})
            .defaultValue = count(1);
        add(u"avoid"_s, tr("Habit to Avoid"), tr("Count the days without it"), Subject::Habit, 6, Amount,
            {{.key = u"count"_s, .name = tr("Times"), .decimals = 0, .maximum = count(0)}})
            .defaultValue = count(1);
        const TrackerField mood{.key = u"mood"_s,
                                .name = tr("Mood"),
                                .type = FieldType::Rating,
                                .ratingWords = {tr("Awful"), tr("Bad"), tr("Okay"), tr("Good"), tr("Great")}};
        add(u"mood"_s, tr("Mood"), tr("A rating and a note"), Subject::Mood, 7, Measurement, {mood});
        add(u"journal"_s, tr("Journal"), tr("Notes by day"), Subject::Journal, 9, Measurement, {mood});
    }

    void addHousehold()
    {
        using enum TrackerKind;
        m_group = tr("Money and Home");
        TrackerField income = moneyField(u"income"_s, tr("Income"));
        income.isIncome = true;
        add(u"money"_s, tr("Money"), tr("Spending and budget"), Subject::Money, 2, Amount,
            {moneyField(u"amount"_s, tr("Amount")), income});

        const auto addMeter = [this](Subject subject, const QString &name, int colorIndex,
                                     const QString &unit) {
            add(subjectName(subject), name, tr("Meter readings and cost"), subject, colorIndex,
                TrackerKind::Meter, {{u"reading"_s, tr("Reading"), unit}});
        };
        addMeter(Subject::Electricity, tr("Electricity"), 3, u"kWh"_s);
        addMeter(Subject::Gas, tr("Gas"), 7, u"m³"_s);
        addMeter(Subject::Water, tr("Water"), 1, u"m³"_s);

        Tracker &car =
            add(u"car"_s, tr("Car"), tr("Fill-ups and fuel economy"), Subject::Car, 9, Amount,
                {{.key = carfield::odometer, .name = tr("Odometer"), .aggregation = Meter},
                 {carfield::fuel, tr("Fuel"), {}, 2},
                 moneyField(u"cost"_s, tr("Cost")),
                 {.key = carfield::partial, .name = tr("Not full"), .type = FieldType::CheckMark},
                 {.key = carfield::missed, .name = tr("Missed one"), .type = FieldType::CheckMark}});
        car.targetPeriod = PeriodUnit::Month;
        QString economy = usesUSUnits() ? u"mpg (US)"_s : u"L/100 km"_s;
        if (m_locale.measurementSystem() == QLocale::ImperialUKSystem)
            economy = u"mpg (UK)"_s;
        setFuelEconomyUnits(car, *std::ranges::find(fuelEconomyUnits(), economy, &FuelEconomyUnits::economy));
    }

    QLocale m_locale;
    QString m_group;
    QList<TrackerTemplate> m_templates;
};

} // namespace

QList<TrackerTemplate> trackerTemplates(const QLocale &locale) { return TrackerTemplates(locale).create(); }

std::optional<Tracker> templateTracker(const QString &id, const QLocale &locale)
{
    const QList<TrackerTemplate> templates = trackerTemplates(locale);
    const auto found = std::ranges::find(templates, id, &TrackerTemplate::id);
    return found == templates.end() ? std::nullopt : std::optional(found->tracker);
}

QStringList suggestedLabels(const Tracker &tracker)
{
    if (tracker.subject() != Subject::Glucose)
        return {};
    return {TrackerTemplates::tr("Fasting"), TrackerTemplates::tr("After Meal")};
}

bool matchesSuggestedLabel(const QString &label, const QString &suggested)
{
    // Only one translation is loaded, so all are listed here.
    static const QList<QStringList> translations{{u"Fasting"_s, u"공복"_s}, {u"After Meal"_s, u"식후"_s}};
    for (const QStringList &texts : translations) {
        if (texts.contains(suggested))
            return texts.contains(label, Qt::CaseInsensitive);
    }
    return label.compare(suggested, Qt::CaseInsensitive) == 0;
}

QString labelToStore(const QString &suggested, const QStringList &usedLabels)
{
    for (const QString &label : usedLabels) {
        if (matchesSuggestedLabel(label, suggested))
            return label;
    }
    return suggested;
}

const QList<FuelEconomyUnits> &fuelEconomyUnits()
{
    static const QList<FuelEconomyUnits> units{
        {u"L/100 km"_s, u"km"_s, u"L"_s, u"{fuel@L} / {odometer@km} * 100"_s},
        {u"km/L"_s, u"km"_s, u"L"_s, u"{odometer@km} / {fuel@L}"_s},
        {u"mpg (US)"_s, u"mi"_s, u"US gal"_s, u"{odometer@mi} / {fuel@US gal}"_s},
        {u"mpg (UK)"_s, u"mi"_s, u"L"_s, u"{odometer@mi} / {fuel@UK gal}"_s}};
    return units;
}

void setFuelEconomyUnits(Tracker &car, const FuelEconomyUnits &units)
{
    car.field(carfield::odometer)->unit = units.distance;
    car.field(carfield::fuel)->unit = units.fuel;
    car.calculatedFields.removeIf(
        [](const CalculatedField &field) { return field.key == carfield::economy; });
    car.calculatedFields.prepend(
        {carfield::economy, TrackerTemplates::tr("Economy"), units.economy, 2, units.formula});
}

} // namespace daybook
