#include "models/subjects/meter/registersetup.h"

#include "models/subjects/meter/registers.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Provides the translation context.
struct RegisterSetup
{
    Q_DECLARE_TR_FUNCTIONS(RegisterSetup)
};

/// The bits of an index into SetupQuestion::choices.
enum RegisterBit { NightBit = 1, FeedInBit = 2 };

void renameFirstRegister(Tracker &tracker, const QString &from, const QString &to)
{
    if (TrackerField *first = tracker.field(tracker.visibleFields().constFirst().key); first->name == from)
        first->name = to;
}

void removeRegister(Tracker &tracker, Register which)
{
    const auto found = findRegister(tracker, which);
    if (!found)
        return;
    tracker.field(found->key)->isHidden = true;
    if (which == Register::Night)
        renameFirstRegister(tracker, RegisterSetup::tr("Day"), RegisterSetup::tr("Reading"));
}

SetupEditor::Problem setRegisters(SetupEditor &setup)
{
    const qsizetype chosen = setup.current.choices.indexOf(setup.text);
    for (const auto &[which, bit] :
         {std::pair(Register::Night, NightBit), std::pair(Register::FeedIn, FeedInBit)}) {
        if ((chosen & bit) != 0)
            addRegister(setup.edited, which);
        else
            removeRegister(setup.edited, which);
    }
    return {};
}

} // namespace

std::optional<TrackerField> findRegister(const Tracker &tracker, Register which)
{
    const QList<TrackerField> fields = which == Register::Night
                                           ? registersOf(tracker, RegisterRole::Used).mid(1)
                                           : registersOf(tracker, RegisterRole::FedIn);
    return fields.isEmpty() ? std::nullopt : std::optional(fields.first());
}

void addRegister(Tracker &tracker, Register which)
{
    if (findRegister(tracker, which))
        return;
    const bool isNight = which == Register::Night;
    const QString key = isNight ? registerkey::night : registerkey::feedIn;
    const TrackerField first = tracker.visibleFields().constFirst();
    if (isNight)
        renameFirstRegister(tracker, RegisterSetup::tr("Reading"), RegisterSetup::tr("Day"));
    if (TrackerField *removed = tracker.field(key)) {
        removed->isHidden = false;
        return;
    }
    // Once there are entries, scripts can rely on the order of the values.
    const bool precedesFeedIn =
        !tracker.stored.latestEntryAt && tracker.fields.last().key == registerkey::feedIn;
    tracker.fields.insert(
        tracker.fields.size() - (precedesFeedIn ? 1 : 0),
        TrackerField{.key = key,
                     .name = isNight ? RegisterSetup::tr("Night") : RegisterSetup::tr("Feed-in"),
                     .unit = first.unit,
                     .decimals = first.decimals,
                     .aggregation = first.aggregation});
}

SetupQuestion registerQuestion(const SetupEditor &setup)
{
    const QStringList choices{RegisterSetup::tr("One rate"), RegisterSetup::tr("Day and night"),
                              RegisterSetup::tr("One rate and feed-in"),
                              RegisterSetup::tr("Day, night and feed-in")};
    const int current = (findRegister(setup.original, Register::Night) ? NightBit : 0) |
                        (findRegister(setup.original, Register::FeedIn) ? FeedInBit : 0);
    return {u"registers"_s,      setRegisters, RegisterSetup::tr("The meter counts"),
            choices.at(current), {},           choices};
}

SetupEditor::Problem setRegisterUnit(SetupEditor &setup)
{
    for (const TrackerField &field :
         registersOf(setup.original, RegisterRole::Used) + registersOf(setup.original, RegisterRole::FedIn)) {
        if (field.unit == setup.first.unit)
            setup.edited.field(field.key)->unit = setup.text;
    }
    return {};
}

} // namespace daybook
