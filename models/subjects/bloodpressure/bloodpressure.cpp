#include "models/subjects/subject.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// A systolic and a diastolic pressure, usually with the pulse.
class BloodPressureSubject final : public Subject
{
    Q_DECLARE_TR_FUNCTIONS(BloodPressureSubject)

public:
    BloodPressureSubject()
        : Subject({.name = u"blood-pressure"_s, .isHealthMeasurement = true, .valueRules = valueRules()})
    {
    }

    QList<TrackerTemplate> templates(const QLocale &) const override
    {
        const QList<TrackerField> fields{{u"systolic"_s, tr("Systolic"), u"mmHg"_s, 0},
                                         {u"diastolic"_s, tr("Diastolic"), u"mmHg"_s, 0},
                                         {u"pulse"_s, tr("Pulse"), u"bpm"_s, 0}};
        return {createTemplate(Health, tr("Readings and averages"), 0,
                               {.name = tr("Blood Pressure"), .fields = fields})};
    }

    QList<SetupQuestion> questions(const SetupEditor &setup) const override
    {
        const QString limits =
            setup.limitsText(setup.first) + u'/' + setup.limitsText(setup.original.visibleFields().at(1));
        return {{u"range"_s, setRange, tr("Your upper limits"), limits == u"/" ? QString() : limits,
                 tr("Systolic/diastolic")},
                setup.reminderQuestion({QTime(8, 0), QTime(20, 0)})};
    }

private:
    static QList<ValueRule> valueRules()
    {
        const auto hasPulseKey = [](const Tracker &, const TrackerField &field) {
            return field.key == u"pulse";
        };
        const auto isBloodPressure = [](const Tracker &tracker, const TrackerField &field) {
            return isPressure(tracker, field) && hasPressureKey(tracker, field);
        };
        return {{ValueRule::Plausible, hasPressureKey, 20, 350, u"mmHg"_s},
                {ValueRule::Plausible, hasPulseKey, 25, 220, u"bpm"_s},
                {ValueRule::TypicalOfPerson, isPressure, 40, 300, u"mmHg"_s},
                {ValueRule::PossibleForPerson, isPressure, ValueRule::aboveZero, 500, u"mmHg"_s},
                {ValueRule::Possible, isBloodPressure, ValueRule::aboveZero, 500, u"mmHg"_s},
                {ValueRule::Possible, isPulse, ValueRule::aboveZero, 600},
                {ValueRule::AboveSecondField, precedesDiastolic}};
    }

    static bool isPressure(const Tracker &, const TrackerField &field) { return field.accepts(u"mmHg"_s); }

    static bool hasPressureKey(const Tracker &, const TrackerField &field)
    {
        return field.key == u"systolic" || field.key == u"diastolic";
    }

    static bool precedesDiastolic(const Tracker &tracker, const TrackerField &field)
    {
        return field.key == u"systolic" && tracker.visibleFields().value(1).key == u"diastolic";
    }

    static bool isPulse(const Tracker &tracker, const TrackerField &field)
    {
        static const QRegularExpression heart(uR"(puls|heart|\br?hr\b|herz|pouls|card[ií]a|맥박|심박)"_s,
                                              QRegularExpression::CaseInsensitiveOption);
        if (!field.accepts(u"bpm"_s))
            return field.key == u"pulse" && field.displayUnit().isEmpty();
        return field.key.contains(heart) || field.name.contains(heart) || tracker.name.contains(heart);
    }

    static Problem setRange(SetupEditor &setup)
    {
        const QStringList parts = setup.text.isEmpty() ? QStringList(2) : setup.text.split(u'/');
        if (parts.size() != 2 || !setup.readLimits(setup.field(0), parts[0]) ||
            !setup.readLimits(setup.field(1), parts[1]) ||
            (setup.field(0).maximum && setup.field(0).upperLimit() <= setup.field(1).upperLimit()))
            return setup.impossible(
                tr("“%1” is not a pair of limits. Enter the systolic limit, a slash and the "
                   "lower diastolic limit.")
                    .arg(setup.quoted()));
        return setup.askIfOutside(setup.field().maximum, 80, 220, u"mmHg"_s);
    }
};

} // namespace

std::unique_ptr<Subject> createBloodPressure() { return std::make_unique<BloodPressureSubject>(); }

} // namespace daybook
