#include "models/figures/numbertext.h"
#include "models/subjects/subject.h"
#include "models/tracker/valuetext.h"
#include "models/units/height.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// A body weight, with its trend, a goal and the BMI.
class WeightSubject final : public Subject
{
    Q_DECLARE_TR_FUNCTIONS(WeightSubject)

public:
    WeightSubject()
        : Subject({.name = u"weight"_s,
                   .isHealthMeasurement = true,
                   .showsLatestResult = true,
                   .hasGoal = true,
                   .heightKey = heightKey,
                   .valueRules = valueRules()})
    {
    }

    QList<TrackerTemplate> templates(const QLocale &locale) const override
    {
        const QString unit = locale.measurementSystem() == QLocale::ImperialUSSystem ? u"lb"_s : u"kg"_s;
        return {createTemplate(Health, tr("Trend, goal and BMI"), 1,
                               {.name = tr("Weight"), .fields = {{u"weight"_s, tr("Weight"), unit, 1}}})};
    }

    QList<SetupQuestion> questions(const SetupEditor &setup) const override
    {
        return {setup.unitQuestion({u"kg"_s, u"lb"_s, stonesAndPounds}),
                {heightKey, setHeight, tr("Height, for the BMI"), heightText(setup),
                 formatHeight(Rational(175, 100), setup.locale)},
                {u"goal"_s, setGoal, setup.withTypedUnit(tr("Goal")),
                 setup.valueText(setup.first.goal().value_or(Goal()).value)}};
    }

    QList<Figure> figures(const FigureBuilder &builder) const override
    {
        QList<Figure> figures = builder.figuresOfKind();
        if (Figure *calculated = findFigure(figures, u"calculated"))
            calculated->detail = tr("at the latest reading");
        if (Figure *trend = findFigure(figures, u"trend"))
            trend->detail = weeklyChangeText(builder).value_or(trend->detail);
        return figures;
    }

private:
    static constexpr QLatin1StringView heightKey{"height"};
    static constexpr QLatin1StringView bmiKey{"bmi"};

    static QList<ValueRule> valueRules()
    {
        const auto hasKey = [](const Tracker &, const TrackerField &field) { return field.key == u"weight"; };
        return {{ValueRule::Plausible, hasKey, {}, 400, u"kg"_s},
                {ValueRule::TypicalOfPerson, isNamedWeight, ValueRule::aboveZero, 300, u"kg"_s},
                {ValueRule::PossibleForPerson, isNamedWeight, ValueRule::aboveZero, 650, u"kg"_s}};
    }

    /// Returns true if the template or the names say that \p field is the weight of something, rather than a
    /// load or a change of weight.
    static bool isNamedWeight(const Tracker &tracker, const TrackerField &field)
    {
        static const QRegularExpression weight(uR"((weight|gewicht|poids|\bpeso|체중|몸무게)(~\w+)?$)"_s,
                                               QRegularExpression::CaseInsensitiveOption);
        if (!field.accepts(u"kg"_s))
            return false;
        if (field.key.contains(weight) || field.name.contains(weight))
            return true;
        return field.key == tracker.fields.first().key &&
               (tracker.declaredSubject == u"weight" || tracker.name.contains(weight));
    }

    /// Returns the change of the 7-day average within a week, unless the last reading is older than
    /// yesterday.
    static std::optional<QString> weeklyChangeText(const FigureBuilder &builder)
    {
        const TrackerStatistics &statistics = builder.statistics();
        if (statistics.points.isEmpty())
            return {};
        const QDate lastDay = statistics.calendar.dayOf(statistics.points.last().recordedAt);
        const auto current = builder.averageOn(0, lastDay);
        const auto before = builder.averageOn(0, lastDay.addDays(-7));
        if (!current || !before || lastDay.daysTo(statistics.today) > 1)
            return {};
        const TrackerField field = statistics.tracker.visibleFields().constFirst();
        const QString change =
            formatChange(statistics.tracker.kind, field, *current, *before, builder.locale());
        return tr("%1 in a week").arg(withUnit(change, field.unit, builder.locale()));
    }

    static QString heightText(const SetupEditor &setup)
    {
        const CalculatedField *height = setup.original.calculatedField(heightKey);
        if (!height || height->constants.isEmpty())
            return {};
        const auto conversion = conversionBetween(height->constants.last().unit, u"m"_s);
        return conversion ? formatHeight((*conversion)(height->constants.last().number), setup.locale)
                          : QString();
    }

    static Problem setHeight(SetupEditor &setup)
    {
        QList<CalculatedField> &fields = setup.edited.calculatedFields;
        if (setup.text.isEmpty()) {
            fields.removeIf(
                [](const CalculatedField &other) { return other.key == heightKey || other.key == bmiKey; });
            return {};
        }
        const std::optional<Rational> meters = parseHeight(setup.text, setup.locale);
        if (!meters)
            return setup.impossible(
                tr("“%1” is not a height. Enter it like 175 cm or 5'9\".").arg(setup.quoted()));
        if (const Problem problem =
                setup.askIf(isUnlikelyHeight(*meters), formatHeight(*meters, setup.locale)))
            return problem;

        if (!setup.edited.calculatedField(heightKey))
            fields.append({heightKey, tr("Height"), u"cm"_s});
        if (!setup.edited.calculatedField(bmiKey))
            fields.append(
                {bmiKey, tr("BMI"), {}, 1, u"{%1@kg} / {%2@m}^2"_s.arg(setup.field().key, heightKey)});
        QList<ConstantValue> &heights =
            std::ranges::find(fields, heightKey, &CalculatedField::key)->constants;
        if (const Problem problem = heights.isEmpty() ? Problem() : setup.askAboutPast(heights.last().from))
            return problem;
        insertSetting(heights,
                      {heights.isEmpty() ? QDate() : setup.startAfter(heights.last().from), *meters, u"m"_s});
        return {};
    }

    static Problem setGoal(SetupEditor &setup)
    {
        std::optional<Quantity> goal;
        if (const Problem problem = setup.readPositive(goal))
            return problem;
        setup.field().setGoal(goal, setup.today);
        return setup.askIfOutside(goal, 30, 250, u"kg"_s);
    }
};

} // namespace

std::unique_ptr<Subject> createWeight() { return std::make_unique<WeightSubject>(); }

} // namespace daybook
