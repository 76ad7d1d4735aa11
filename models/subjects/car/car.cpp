#include "models/subjects/car/fillupreadings.h"
#include "models/subjects/car/repeatedfillups.h"
#include "models/subjects/meter/meter.h"
#include "models/subjects/money/payment.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// The units of a car.
struct FuelEconomyUnits
{
    QString economy;
    QString distance;
    QString fuel;
    QString formula; ///< of the economy
};

const QList<FuelEconomyUnits> &fuelEconomyUnits()
{
    static const QList<FuelEconomyUnits> units{
        {u"L/100 km"_s, u"km"_s, u"L"_s, u"{fuel@L} / {odometer@km} * 100"_s},
        {u"km/L"_s, u"km"_s, u"L"_s, u"{odometer@km} / {fuel@L}"_s},
        {u"mpg (US)"_s, u"mi"_s, u"US gal"_s, u"{odometer@mi} / {fuel@US gal}"_s},
        {u"mpg (UK)"_s, u"mi"_s, u"L"_s, u"{odometer@mi} / {fuel@UK gal}"_s}};
    return units;
}

/// The fill-ups of a car, which give its fuel economy.
class CarSubject final : public MeterSubject
{
    Q_DECLARE_TR_FUNCTIONS(CarSubject)

public:
    CarSubject()
        : MeterSubject(
              {.name = u"car"_s,
               .hasRefunds = false,
               .leadsWithRatio = true,
               .limits = SubjectTraits::Limits::None,
               .importRules = {
                   .checkHeaders = {carfield::partial,
                                    u"par[tcz]i[ae]l|teil|\\b(not|non|nicht)\\b|un(full|filled)|부분"_s,
                                    u"full|filled|voll|plein|llen[oa]|pieno|가득"_s}}})
    {
    }

    QList<TrackerTemplate> templates(const QLocale &locale) const override
    {
        Tracker car{
            .name = tr("Car"),
            .kind = TrackerKind::Amount,
            .fields = {{.key = carfield::odometer, .name = tr("Odometer"), .aggregation = TrackerKind::Meter},
                       {carfield::fuel, tr("Fuel"), {}, 2},
                       moneyField(u"cost"_s, tr("Cost"), locale),
                       {.key = carfield::partial, .name = tr("Not full"), .type = FieldType::CheckMark},
                       {.key = carfield::missed, .name = tr("Missed one"), .type = FieldType::CheckMark}},
            .targetPeriod = PeriodUnit::Month};
        QString economy =
            locale.measurementSystem() == QLocale::ImperialUSSystem ? u"mpg (US)"_s : u"L/100 km"_s;
        if (locale.measurementSystem() == QLocale::ImperialUKSystem)
            economy = u"mpg (UK)"_s;
        setUnits(car, economy);
        return {createTemplate(Home, tr("Fill-ups and fuel economy"), 9, car)};
    }

    QList<SetupQuestion> questions(const SetupEditor &setup) const override
    {
        const auto apply = [](SetupEditor &editor) {
            setUnits(editor.edited, editor.text);
            return Problem();
        };
        const CalculatedField *economy = setup.original.calculatedField(carfield::economy);
        SetupQuestion question{u"economy"_s, apply, tr("Units"), economy ? economy->unit : QString()};
        for (const FuelEconomyUnits &units : fuelEconomyUnits())
            question.choices += units.economy;
        if (!question.choices.contains(question.answer))
            question.choices.prepend(question.answer);
        return {question};
    }

    EntryStyle entryStyle(const Tracker &tracker) const override
    {
        const TrackerField *partial = tracker.field(carfield::partial);
        const QString partialHint = tr("You did not fill the tank completely. This fuel counts toward the "
                                       "economy at the next full tank.");
        const QString missedHint = tr("The previous fill-up has no entry, so no economy is calculated for "
                                      "the distance up to this one.");
        return {.cardCheckKey = partial && !partial->isHidden ? partial->key : QString(),
                .qualifiers = {{carfield::partial, partialHint}, {carfield::missed, missedHint}},
                .offersMeterReplacement = false}; // An odometer is rarely replaced.
    }

    std::optional<UnusualValue> findQuestion(const Tracker &tracker, const EntryFields &draft,
                                             const AdjacentEntries &adjacent, bool isNew) const override
    {
        return isNew ? findSameFillUp(tracker, draft, adjacent) : std::nullopt;
    }

private:
    /// Gives \p car the display units and the formula for the unit \p economy, unless that is unknown.
    static void setUnits(Tracker &car, const QString &economy)
    {
        const auto units = std::ranges::find(fuelEconomyUnits(), economy, &FuelEconomyUnits::economy);
        if (units == fuelEconomyUnits().end())
            return;
        car.field(carfield::odometer)->unit = units->distance;
        car.field(carfield::fuel)->unit = units->fuel;
        car.calculatedFields.removeIf(
            [](const CalculatedField &field) { return field.key == carfield::economy; });
        car.calculatedFields.prepend({carfield::economy, tr("Economy"), economy, 2, units->formula});
    }
};

} // namespace

std::unique_ptr<Subject> createCar() { return std::make_unique<CarSubject>(); }

} // namespace daybook
