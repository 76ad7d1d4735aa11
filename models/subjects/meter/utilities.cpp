#include "models/subjects/meter/meter.h"
#include "models/subjects/meter/registers.h"
#include "models/subjects/meter/registersetup.h"
#include "models/tracker/valuetext.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// A meter of a household, for which the user pays a price per unit.
class UtilitySubject final : public MeterSubject
{
    Q_DECLARE_TR_FUNCTIONS(UtilitySubject)

public:
    struct Utility
    {
        QString name;
        const char *title = nullptr; ///< untranslated; null if there is no template
        int color = 0;
        QStringList units = {u"m³"_s, u"L"_s, u"ft³"_s, u"US gal"_s}; ///< the template has the first
        bool asksForEnergyContent = false;
        bool asksForRegisters = false;
    };

    explicit UtilitySubject(const Utility &utility)
        : MeterSubject({.name = utility.name, .limits = SubjectTraits::Limits::Upper}),
          m_utility(utility)
    {
    }

    QList<TrackerTemplate> templates(const QLocale &) const override
    {
        if (!m_utility.title)
            return {};
        return {createTemplate(Home, tr("Meter readings and cost"), m_utility.color,
                               {.name = tr(m_utility.title),
                                .kind = TrackerKind::Meter,
                                .fields = {{u"reading"_s, tr("Reading"), m_utility.units.first()}},
                                .targetPeriod = PeriodUnit::Month})};
    }

    QList<SetupQuestion> questions(const SetupEditor &setup) const override
    {
        QList questions{setup.unitQuestion(m_utility.units), priceQuestion(setup)};
        questions.first().apply = setRegisterUnit;
        if (m_utility.asksForRegisters)
            questions << registerQuestion(setup) << nightPriceQuestion(setup) << feedInPriceQuestion(setup);
        if (m_utility.asksForEnergyContent)
            questions.insert(1, energyContentQuestion(setup));
        return questions;
    }

private:
    /// Returns the current tariff, or else an empty one in the currency of the locale.
    static Tariff lastTariff(const SetupEditor &setup)
    {
        const QList<Tariff> &tariffs = setup.first.tariffs;
        return tariffs.isEmpty() ? Tariff{.currency = setup.locale.currencySymbol(QLocale::CurrencyIsoCode)}
                                 : tariffs.last();
    }

    /// Returns the unit of the meter to which a typed price or energy content refers.
    static QString tariffUnit(const SetupEditor &setup)
    {
        const QString unit = setup.typedUnit();
        const QString stored = lastTariff(setup).unit;
        if (!setup.first.tariffs.isEmpty() && conversionBetween(stored, unit) &&
            (unit == setup.first.unit || !setup.answers.texts.contains(u"price"_s)))
            return stored;
        return dimensionOf(unit) == Dimension::Energy ? u"kWh"_s : unit;
    }

    static QString numberText(const std::optional<Rational> &number, int minDecimals, const QLocale &locale)
    {
        return number ? number->toString(6, minDecimals).replace(u'.', locale.decimalPoint()) : QString();
    }

    static SetupQuestion energyContentQuestion(const SetupEditor &setup)
    {
        return {u"energy"_s, setTariff, tr("kWh per %1, if billed in kWh").arg(setup.typedUnit()),
                numberText(lastTariff(setup).kilowattHours, 0, setup.locale)};
    }

    static SetupQuestion priceQuestion(const SetupEditor &setup)
    {
        const SetupQuestion energy = energyContentQuestion(setup);
        const bool isPerKilowattHour =
            !setup.answers.texts.value(energy.item, energy.answer).trimmed().isEmpty();
        const QString title = tr("Price per %1").arg(isPerKilowattHour ? u"kWh"_s : tariffUnit(setup));
        const Tariff tariff = lastTariff(setup);
        return {u"price"_s, setTariff, TrackerField{{}, title, tariff.currency}.title(),
                setup.first.tariffs.isEmpty() ? QString() : numberText(tariff.price, 2, setup.locale)};
    }

    static SetupQuestion furtherPriceQuestion(const SetupEditor &setup, SetupQuestion question,
                                              const std::optional<TrackerField> &field)
    {
        const bool hasPrice = field && !field->tariffs.isEmpty();
        const Tariff tariff = hasPrice ? field->tariffs.last() : lastTariff(setup);
        question.title =
            TrackerField{{}, question.title.arg(hasPrice ? tariff.unit : u"kWh"_s), tariff.currency}.title();
        if (hasPrice)
            question.answer = numberText(tariff.price.abs(), 2, setup.locale);
        return question;
    }

    static SetupQuestion nightPriceQuestion(const SetupEditor &setup)
    {
        const auto apply = [](SetupEditor &editor) { return setFurtherPrice(editor, Register::Night); };
        return furtherPriceQuestion(setup, {u"night-price"_s, apply, tr("Night price per %1")},
                                    findRegister(setup.original, Register::Night));
    }

    static SetupQuestion feedInPriceQuestion(const SetupEditor &setup)
    {
        const auto apply = [](SetupEditor &editor) { return setFurtherPrice(editor, Register::FeedIn); };
        return furtherPriceQuestion(setup, {u"feed-in-price"_s, apply, tr("Credit per %1 fed in")},
                                    findRegister(setup.original, Register::FeedIn));
    }

    /// A price also adds its field.
    static Problem setFurtherPrice(SetupEditor &setup, Register which)
    {
        if (!setup.text.isEmpty())
            addRegister(setup.edited, which);
        const auto found = findRegister(setup.edited, which);
        if (!found)
            return {};
        const Tariff tariff = found->tariffs.isEmpty()
                                  ? Tariff{.unit = u"kWh"_s, .currency = lastTariff(setup).currency}
                                  : found->tariffs.last();
        const Problem problem = setPrice(setup, *found, tariff);
        creditFeedIn(setup.edited);
        return problem;
    }

    static Problem readEnergyContent(SetupEditor &setup, Tariff &tariff)
    {
        setup.select(energyContentQuestion(setup));
        tariff.kilowattHours = Rational::fromUserText(setup.text, setup.locale);
        if (setup.text.isEmpty())
            return {};
        const auto toCubicMeters = conversionBetween(tariff.unit, u"m³"_s);
        if (!toCubicMeters)
            return setup.impossible(tr("This meter does not count a volume. Leave this answer empty."));
        if (!tariff.kilowattHours || tariff.kilowattHours->sign() <= 0)
            return setup.notPositive(11.2);
        const Rational content = *tariff.kilowattHours / toCubicMeters->factor;
        return setup.askIf(content < Rational(7) || content > Rational(35),
                           setup.text + u" kWh/"_s + tariff.unit);
    }

    static Problem setTariff(SetupEditor &setup)
    {
        Tariff tariff = lastTariff(setup);
        tariff.unit = tariffUnit(setup);
        if (const Problem problem = readEnergyContent(setup, tariff))
            return problem;

        setup.select(priceQuestion(setup));
        return setPrice(setup, setup.first, tariff);
    }

    /// Gives the field \p unedited the \p tariff with the typed price.
    static Problem setPrice(SetupEditor &setup, const TrackerField &unedited, Tariff tariff)
    {
        const QList<Tariff> &earlier = unedited.tariffs;
        QList<Tariff> &tariffs = setup.edited.field(unedited.key)->tariffs;
        if (setup.text.isEmpty() && earlier.size() <= 1 && !tariff.kilowattHours) {
            tariffs.clear();
            return {};
        }
        const auto price = Rational::fromUserText(setup.text, setup.locale);
        if (!price || price->sign() < 0)
            return setup.impossible(
                tr("Enter the price as a number, such as %1.").arg(setup.locale.toString(0.3245)));
        tariff.price = *price;
        // Bills often state this price in cents.
        static const QStringList withCents{u"AUD"_s, u"CAD"_s, u"CHF"_s, u"EUR"_s,
                                           u"GBP"_s, u"NZD"_s, u"USD"_s};
        const bool mayBeCents =
            tariff.priceUnit() == u"kWh" && withCents.contains(tariff.currency) && *price >= Rational(2);
        if (const Problem problem =
                setup.askIf(mayBeCents, withUnit(setup.text, tariff.currency, setup.locale) + u"/kWh"_s))
            return problem;
        if (const Problem problem = earlier.isEmpty() ? Problem() : setup.askAboutPast(tariff.from))
            return problem;
        tariff.from = setup.startAfter(tariff.from);
        tariffs = earlier;
        insertSetting(tariffs, tariff);
        return {};
    }

    Utility m_utility;
};

std::unique_ptr<Subject> createUtility(const UtilitySubject::Utility &utility)
{
    return std::make_unique<UtilitySubject>(utility);
}

} // namespace

std::unique_ptr<Subject> createElectricity()
{
    return createUtility({u"electricity"_s,
                          QT_TRANSLATE_NOOP("UtilitySubject", "Electricity"),
                          3,
                          {u"kWh"_s, u"Wh"_s, u"MWh"_s},
                          false,
                          true});
}

std::unique_ptr<Subject> createGas()
{
    return createUtility(
        {u"gas"_s, QT_TRANSLATE_NOOP("UtilitySubject", "Gas"), 7, {u"m³"_s, u"ft³"_s, u"kWh"_s}, true});
}

std::unique_ptr<Subject> createWater()
{
    return createUtility({u"water"_s, QT_TRANSLATE_NOOP("UtilitySubject", "Water"), 1});
}

std::unique_ptr<Subject> createMeter() { return createUtility({u"meter"_s}); }

} // namespace daybook
