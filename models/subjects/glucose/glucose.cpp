#include "models/subjects/subject.h"
#include "models/tracker/labelrename.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Blood glucose, whose readings are compared by label instead of by day.
class GlucoseSubject final : public Subject
{
    Q_DECLARE_TR_FUNCTIONS(GlucoseSubject)

public:
    GlucoseSubject()
        : Subject({.name = u"glucose"_s,
                   .isHealthMeasurement = true,
                   .hasMeansByLabel = true,
                   .valueRules = valueRules()})
    {
    }

    QList<TrackerTemplate> templates(const QLocale &locale) const override
    {
        static const QList<QLocale::Territory> molarTerritories{
            QLocale::Australia,  QLocale::Canada,      QLocale::China,        QLocale::Czechia,
            QLocale::Denmark,    QLocale::Finland,     QLocale::Ireland,      QLocale::Netherlands,
            QLocale::NewZealand, QLocale::Norway,      QLocale::Russia,       QLocale::SouthAfrica,
            QLocale::Sweden,     QLocale::Switzerland, QLocale::UnitedKingdom};
        const bool isMolar = molarTerritories.contains(locale.territory());
        const TrackerField field{u"glucose"_s, tr("Glucose"), isMolar ? u"mmol/L"_s : u"mg/dL"_s,
                                 isMolar ? 1 : 0};
        return {createTemplate(Health, tr("Fasting and after meals"), 8,
                               {.name = tr("Glucose"), .fields = {field}})};
    }

    QList<SetupQuestion> questions(const SetupEditor &setup) const override
    {
        SetupQuestion unit = setup.unitQuestion(unitsOf(Dimension::Glucose));
        unit.apply = setUnit;
        return {unit,
                {u"range"_s, setRange, setup.withTypedUnit(tr("Your range")), setup.limitsText(setup.first),
                 tr("Lowest-highest")}};
    }

    EntryStyle entryStyle(const Tracker &tracker) const override
    {
        QList<SuggestedLabel> labels{{tr("Fasting"), {u"Fasting"_s, u"공복"_s}},
                                     {tr("After Meal"), {u"After Meal"_s, u"식후"_s}}};
        for (SuggestedLabel &label : labels) {
            for (const QStringList names = label.translations; const QString &name : names) {
                if (const QString renamed = currentLabel(tracker, name); renamed != name)
                    label = {renamed, {renamed}};
            }
        }
        return {.labels = labels};
    }

    QList<Figure> figures(const FigureBuilder &builder) const override
    {
        QList<Figure> figures = builder.figuresOfKind();
        figures.removeIf([](const Figure &figure) { return figure.id == u"trend"; });
        return figures;
    }

private:
    static QList<ValueRule> valueRules()
    {
        const auto hasKey = [](const Tracker &, const TrackerField &field) {
            return field.key == u"glucose";
        };
        const auto hasUnit = [](const Tracker &, const TrackerField &field) {
            return field.accepts(u"mg/dL"_s) && field.accepts(u"mmol/L"_s);
        };
        return {{ValueRule::Plausible, hasKey, 20, 1000, u"mg/dL"_s}, // Other numbers suggest the other unit.
                {ValueRule::Possible, hasUnit, ValueRule::aboveZero, 3000, u"mg/dL"_s}};
    }

    static Problem setUnit(SetupEditor &setup)
    {
        setup.field().unit = setup.text;
        setup.field().decimals = setup.text == u"mmol/L" ? 1 : 0;
        return {};
    }

    static Problem setRange(SetupEditor &setup)
    {
        TrackerField &field = setup.field();
        if (!setup.readLimits(field, setup.text))
            return setup.impossible(
                tr("“%1” is not a range. Enter the lowest and the highest value, with a dash between them.")
                    .arg(setup.quoted()));
        return setup.askIfOutside(field.maximum ? field.maximum : field.minimum, 50, 450, u"mg/dL"_s);
    }
};

} // namespace

std::unique_ptr<Subject> createGlucose() { return std::make_unique<GlucoseSubject>(); }

} // namespace daybook
