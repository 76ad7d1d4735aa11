#include "models/subjects/medication/dosechecks.h"

namespace daybook {

namespace {

/// Returns true if \p amount is a part or a small multiple of \p usual that tablets can give, or lies among
/// the amounts that a user has confirmed or repeated in the \p earlier doses.
bool isUsualAmount(const Rational &amount, const Rational &usual, const QList<Dose> &earlier)
{
    const Rational quarters = amount * Rational(4) / usual;
    if (quarters == quarters.rounded() && quarters <= Rational(8))
        return true;
    Rational lowest = usual;
    Rational highest = usual;
    for (const Dose &dose : earlier) {
        if (dose.amount &&
            (dose.isConfirmed || std::ranges::count(earlier, dose.amount, &Dose::amount) > 2)) {
            lowest = std::min(lowest, *dose.amount);
            highest = std::max(highest, *dose.amount);
        }
    }
    return lowest <= amount && amount <= highest;
}

/// Returns the last of the \p earlier doses if it precedes \p at so closely that a second key press is
/// likely.
std::optional<Dose> doseJustBefore(const EntryTime &at, const QList<Dose> &earlier)
{

    if (earlier.isEmpty() || !at.time() || !earlier.last().at.time() ||
        at.time()->instant - earlier.last().at.time()->instant > maxRepeatedDoseGap)
        return {};
    return earlier.last();
}

} // namespace

Doses dosesAround(const Tracker &drug, const EntryTime &at, const AdjacentEntries &adjacent,
                  const QList<Entry> &added)
{
    const QDate day = at.day(adjacent.dayStartHour);
    const QDate today =
        adjacent.now ? EntryTime(withLocalOffset(*adjacent.now)).day(adjacent.dayStartHour) : day;
    return Doses::assign(drug, dosesIn(drug, adjacent.earlier + adjacent.later + added),
                         Doses::neededDays(drug, {day, day}, today), today, adjacent.dayStartHour);
}

std::optional<UnusualValue> findUnusualDose(const Tracker &drug, const EntryFields &entry,
                                            const AdjacentEntries &adjacent, bool isNew)
{
    constexpr qsizetype maxComparedDoses = 10;
    const QList<Dose> own = dosesIn(drug, {{{}, entry}});
    const TrackerField field = drug.visibleFields().constFirst();
    if (const auto value = entry.value(field.key); value && value->number < Decimal())
        return UnusualValue{.reason = UnusualValue::Reason::Implausible, .field = field, .value = *value};
    if (own.isEmpty())
        return {};
    const Doses after = dosesAround(drug, entry.recordedAt, adjacent, {{{}, entry}});
    const ScheduledDose *settled = after.settledBy(entry.recordedAt);
    const OtherDose *other = after.other(entry.recordedAt);
    const std::optional<DoseTime> when = other     ? other->nearest
                                         : settled ? std::optional(settled->when)
                                                   : std::nullopt;

    const std::optional<Quantity> usual =
        doseOn(after.schedules, when ? when->day : entry.recordedAt.day(adjacent.dayStartHour));
    const std::optional<Rational> usualAmount = field.toDisplay(usual);
    const std::optional<Rational> &amount = own.first().amount;
    if (amount && usualAmount > Rational() &&
        !isUsualAmount(*amount, *usualAmount, dosesIn(drug, adjacent.earlier.mid(0, maxComparedDoses))))
        return UnusualValue{.reason = UnusualValue::Reason::UnusualPortion,
                            .field = field,
                            .value = entry.values[field.key],
                            .adjacentValue = *usual};

    const Doses before = isNew && when ? dosesAround(drug, entry.recordedAt, adjacent) : Doses();
    const ScheduledDose *scheduled = when ? before.find(*when) : nullptr;
    std::optional<Dose> repeated = scheduled ? scheduled->taken : std::nullopt;
    if (isNew && !repeated)
        repeated = doseJustBefore(entry.recordedAt, dosesIn(drug, adjacent.earlier));
    if (!repeated)
        return {};
    return UnusualValue{
        .reason = UnusualValue::Reason::SamePortion, .field = field, .adjacentTime = repeated->at};
}

} // namespace daybook
