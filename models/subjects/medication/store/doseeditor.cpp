#include "models/subjects/medication/store/doseeditor.h"

#include "models/store/bulkeditor.h"
#include "models/subjects/medication/dosetext.h"
#include "models/tracker/trackersettings.h"

namespace daybook {

namespace {

Error doseError(const QString &text) { return {ErrorKind::InvalidArgument, text}; }

} // namespace

Result<Doses> DoseEditor::read(const Tracker &drug, const DateRange &days) const
{
    TRY_ASSIGN(const AccountSettings settings, m_store.settings());
    const QDate today = Calendar(settings).dayOf(withLocalOffset(m_store.handle().clock->now()));
    const DateRange needed = Doses::neededDays(drug, days, today);
    TRY_ASSIGN(const auto entries,
               m_store.entries({.trackerId = drug.id, .from = needed.from, .to = needed.to},
                               {.direction = Qt::AscendingOrder}));
    return Doses::assign(drug, dosesIn(drug, entries), days, today, settings.dayStartHour);
}

Result<QString> DoseEditor::apply(const DoseCommand &command, const QLocale &locale)
{
    m_locale = locale;
    const OffsetDateTime now = withLocalOffset(m_store.handle().clock->now());
    const EntryTime at = command.entry.value_or(now);
    const QDate day = command.when ? command.when->day : at.date();
    QString text;
    TRY(m_store.transaction([&]() -> Result<void> {
        TRY_ASSIGN(const TrackerList trackers, m_store.trackers());
        Tracker drug = trackers.forId(command.trackerId);
        TRY_ASSIGN(const Doses doses, read(drug, Doses::neededDays(drug, {day, day}, EntryTime(now).date())));
        const ScheduledDose *scheduled = command.when ? doses.find(*command.when) : nullptr;
        const QString when = command.when ? doseTimeText(*command.when, doses.today, locale) : QString();
        if (command.when && !scheduled)
            return doseError(tr("No dose is scheduled for %1.").arg(when));

        switch (command.action) {
        case DoseCommand::Take: {
            TRY_ASSIGN(text, take(drug, doses, *scheduled, at));
            return {};
        }
        case DoseCommand::Assign: {
            TRY_ASSIGN(text, assign(drug, doses, command));
            return {};
        }
        case DoseCommand::Skip:
        case DoseCommand::Clear:
            clearScheduledDose(drug, *command.when);
            if (command.action == DoseCommand::Skip)
                setDoseSkipped(drug, *command.when);
            text = (command.action == DoseCommand::Skip ? tr("The dose for %1 is skipped.")
                                                        : tr("The dose for %1 is not recorded."))
                       .arg(when);
            TRY(save(drug));
            if (!scheduled->taken)
                return {};
            text += u' ' + tr("Its entry was removed.");
            return removeDose(drug, *scheduled->taken);
        case DoseCommand::Remove:
        case DoseCommand::Confirm: break;
        }
        const OtherDose *other = doses.other(at);
        if (!other)
            return doseError(tr("This dose has changed in the meantime. Look at the doses again."));
        if (command.action == DoseCommand::Confirm) {
            text = tr("Both doses count.");
            return BulkEditor(m_store).confirmEntries({other->dose.id});
        }
        text = tr("The dose of %1 was removed.").arg(doseEntryText(at, doses.today, locale));
        return removeDose(drug, other->dose);
    }));
    return text;
}

Result<QString> DoseEditor::take(Tracker drug, const Doses &doses, const ScheduledDose &scheduled,
                                 const EntryTime &at)
{
    const QString when = doseTimeText(scheduled.when, doses.today, m_locale);
    if (scheduled.taken && !scheduled.recursAfterTrip())
        return doseError(tr("The dose for %1 is already recorded (%2).")
                             .arg(when, doseEntryText(scheduled.taken->at, doses.today, m_locale)));
    if (!scheduled.amount)
        return doseError(
            tr("The schedule has no dose. Enter the dose in the schedule, or add an entry with its amount."));
    if (!Doses::neededDays(drug, {scheduled.when.day, scheduled.when.day}, doses.today).contains(at.date()))
        return doseError(tr("That time is too far from %1. Choose a nearer time.").arg(when));
    if (at.time() && at.time()->instant > m_store.handle().clock->now() + std::chrono::hours(1))
        return doseError(tr("That time is in the future. Record a dose after you have taken it."));
    EntryFields draft{.recordedAt = at};
    draft.setValue(drug.visibleFields().constFirst().key, scheduled.amount);
    // The dose of an earlier schedule can have a unit that the field no longer accepts.
    Tracker accepting = drug;
    if (TrackerField *field = accepting.field(draft.values.firstKey());
        !field->accepts(scheduled.amount->unit))
        field->unit = scheduled.amount->unit;
    TRY_ASSIGN(const CheckedEntry entry, checkEntry(draft, accepting));
    TRY(m_store.addEntry(entry));
    const QString text =
        tr("Recorded the dose for %1 (taken %2).").arg(when, doseEntryText(at, doses.today, m_locale));
    if (scheduled.taken)
        return text;

    // A stored assignment could conflict with that of another device, so store only a necessary one.
    clearScheduledDose(drug, scheduled.when);
    TRY_ASSIGN(const Doses after, read(drug, doses.days));
    if (const ScheduledDose *settled = after.find(scheduled.when);
        !settled->taken || settled->taken->at != at)
        assignDose(drug, at, scheduled.when);
    TRY(save(drug));
    return text;
}

Result<QString> DoseEditor::assign(Tracker drug, const Doses &doses, const DoseCommand &command)
{
    const EntryTime &at = *command.entry;
    const ScheduledDose *previous = doses.other(at) ? nullptr : doses.settledBy(at);
    const bool isNear =
        !command.when ||
        Doses::neededDays(drug, {command.when->day, command.when->day}, doses.today).contains(at.date());
    if (!isNear || (!previous && !doses.other(at)))
        return doseError(
            tr("No dose of %1 is recorded near that time.").arg(doseEntryText(at, doses.today, m_locale)));
    const ScheduledDose *target = command.when ? doses.find(*command.when) : nullptr;
    const QString when = target ? doseTimeText(target->when, doses.today, m_locale) : QString();
    if (target && target->taken && target != previous)
        return doseError(tr("The dose for %1 is already recorded (%2).")
                             .arg(when, doseEntryText(target->taken->at, doses.today, m_locale)));
    if (previous)
        clearScheduledDose(drug, previous->when);
    assignDose(drug, at, command.when);
    TRY(save(drug));
    const QString dose = doseEntryText(at, doses.today, m_locale);
    return target ? tr("The dose of %1 counts for %2.").arg(dose, when)
                  : tr("The dose of %1 counts as an extra dose.").arg(dose);
}

Result<void> DoseEditor::removeDose(const Tracker &drug, const Dose &dose)
{
    TRY_ASSIGN(const Entry entry, m_store.entry(dose.id));
    return m_store.uncheck(drug, {entry});
}

Result<void> DoseEditor::save(const Tracker &drug)
{
    const QList<RecordChange> changes = settingChanges(drug, {});
    return changes.isEmpty() ? Result<void>() : m_store.apply(MutationKind::Edit, changes);
}

} // namespace daybook
