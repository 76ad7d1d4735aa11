#include "models/import/match/contentcomparison.h"

#include "models/subjects/money/payment.h"
#include "models/subjects/subject.h"

using namespace std::chrono;

namespace daybook {

namespace {

/// Returns true if \p a and \p b are equal to three decimal places of the display unit. \p field can be null.
bool isSameValue(const TrackerField *field, const Quantity &a, const Quantity &b)
{
    if (!field || (a.unit == b.unit && !field->isDuration()))
        return a == b;
    const auto first = field->toDisplay(a);
    const auto second = field->toDisplay(b);
    return first && second && first->toString() == second->toString();
}

bool addsUp(const Tracker &tracker)
{
    return tracker.aggregationOf(tracker.fields.first()) == TrackerKind::Amount;
}

/// A statement has no labels, so the label that the user has given to a payment is no difference.
bool haveSameText(const Tracker &tracker, const EntryFields &row, const EntryFields &entry)
{
    const bool lacksLabel = addsUp(tracker) && row.label.isEmpty() && !row.note.isEmpty();
    return entry.note.simplified() == row.note.simplified() && (entry.label == row.label || lacksLabel);
}

/// Returns true if neither the times nor the labels show that equal values belong to different events.
bool canBeOneEvent(const Tracker &tracker, const EntryFields &row, const ComparedEntry &entry)
{
    const EntryFields &stored = entry.fields;
    // A typed time is not exact, but a sensor can repeat a value within a minute.
    if (entry.isImported && row.recordedAt.time() && stored.recordedAt.time() &&
        !isSameTime(row.recordedAt, stored.recordedAt))
        return false;
    return addsUp(tracker) || stored.label == row.label || stored.label.isEmpty() || row.label.isEmpty();
}

/// Equal payments can go to different payees, or come from different accounts.
bool hasNoteOfRow(const Tracker &tracker, const ComparedRow &row, const ComparedEntry &entry)
{
    const QString &note = row.fields.note;
    if (entry.isImported)
        return entry.fields.note.contains(note) && !(addsUp(tracker) && row.hasSource);
    return !addsUp(tracker) || note.isEmpty() || note.contains(entry.fields.note, Qt::CaseInsensitive);
}

/// Compares a row and an entry whose values are no evidence for one event.
Verdict compareTimes(const Tracker &tracker, const ComparedRow &row, const EntryFields &entry,
                     const ValueComparison &values)
{
    const EntryFields &own = row.fields;
    if (!isSameTime(own.recordedAt, entry.recordedAt))
        return Verdict::OtherEvent;
    if (values.hasDifferent && haveSameText(tracker, own, entry) && !(own.note + own.label).isEmpty())
        return Verdict::SameTimeAndText;
    // Two amounts with different notes are two purchases, and two readings with different labels are two
    // readings.
    const bool textsFit = addsUp(tracker)
                              ? values.hasDifferent && (entry.note.isEmpty() || own.note.isEmpty())
                              : entry.label == own.label || entry.label.isEmpty();
    return row.isAloneAtTime && textsFit ? Verdict::SameTime : Verdict::OtherEvent;
}

} // namespace

ValueComparison::ValueComparison(const Tracker &tracker, const EntryFields &row, const EntryFields &entry)
{
    const EntryValues &stored = entry.values;
    const EntryValues values = countedLike(tracker, row, entry).values;
    hasEqual = stored.isEmpty() && values.isEmpty() && row.note.simplified() == entry.note.simplified();
    for (const auto &[key, value] : values.asKeyValueRange()) {
        if (!stored.contains(key))
            hasAdditional |= value.number != Decimal();
        else if (isSameValue(tracker.field(key), value, stored[key]))
            hasEqual = true;
        else
            hasDifferent = true;
    }
}

Verdict compareContents(const Tracker &tracker, const ComparedRow &row, const ComparedEntry &entry)
{
    const ValueComparison values(tracker, row.fields, entry.fields);
    const bool hasAllValues = values.agree() && !values.hasAdditional;
    if (!entry.isImported && paymentOf(tracker, entry.fields)) {
        // Only the copy in a spreadsheet export has the date and the text of a typed payment.
        if (!row.namesTracker || !haveSameText(tracker, row.fields, entry.fields))
            return Verdict::LeftToPairs;
        if (hasAllValues)
            return Verdict::Repeated;
    } else if (values.agree() && canBeOneEvent(tracker, row.fields, entry)) {
        if (hasAllValues && hasNoteOfRow(tracker, row, entry))
            return Verdict::Repeated;
        if (!entry.isRevision)
            return entry.isPairCandidate ? Verdict::LeftToPairs : Verdict::SameValues;
    }
    return entry.isRevision ? Verdict::OutdatedRevision : compareTimes(tracker, row, entry.fields, values);
}

KnownRow compareKnownRow(const Tracker &tracker, const EntryFields &row, const QList<Fields> &states,
                         int toleratedDays)
{
    constexpr qint64 maxMovedDays = 14;
    KnownRow result{
        .isChanged = !states.isEmpty(), .isDistant = !states.isEmpty(), .differsWholly = !states.isEmpty()};
    for (const Fields &state : states) {
        const EntryFields entry = EntryFields::from(state);
        if (entry.trackerId != row.trackerId)
            return {};
        const ValueComparison values(tracker, row, entry);
        const bool isTyped = !entry.importedRow.isNull(); // Its date and note differ anyway.
        const QDate day = entry.bookingDate.isValid() ? entry.bookingDate : entry.recordedAt.date();
        const qint64 days = std::abs(day.daysTo(row.recordedAt.date()));
        result.isDistant &= days > maxMovedDays;
        result.isChanged &=
            values.hasDifferent || values.hasAdditional || days > (isTyped ? maxMovedDays : toleratedDays);
        result.differsWholly &= !isTyped && days > 0 && row.note != entry.note && !values.hasEqual;
    }
    return result;
}

bool isSameTime(const EntryTime &a, const EntryTime &b)
{
    if (!a.time() || !b.time())
        return a == b;
    return floor<seconds>(a.time()->instant) == floor<seconds>(b.time()->instant);
}

bool isSameEvent(const Tracker &tracker, const EntryFields &row, const EntryFields &entry)
{
    if (const auto rule = traitsOf(tracker).importRules.isSameEvent)
        return rule(tracker, row, entry);
    const auto &first = row.recordedAt.time();
    const auto &second = entry.recordedAt.time();
    return first && second && abs(first->instant - second->instant) <= 1h &&
           ValueComparison(tracker, row, entry).agree();
}

EntryFields countedLike(const Tracker &tracker, const EntryFields &row, const EntryFields &entry)
{
    const auto kindOf = [&tracker](const EntryFields &fields) {
        return paymentOf(tracker, fields).value_or(Payment()).kind;
    };
    if (entry.value(transferKey))
        return withPaymentKind(tracker, row, PaymentKind::Transfer);
    if (kindOf(entry) == PaymentKind::Income && kindOf(row) == PaymentKind::Refund)
        return withPaymentKind(tracker, row, PaymentKind::Income);
    return row;
}

} // namespace daybook
