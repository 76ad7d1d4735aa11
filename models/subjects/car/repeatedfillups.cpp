#include "models/subjects/car/repeatedfillups.h"

#include "models/statistics/readings/fieldscale.h"
#include "models/subjects/car/fillupreadings.h"

namespace daybook {

namespace {

/// The part of an entry that identifies a purchase of fuel.
struct FuelPurchase
{
    QDate date;
    std::optional<qint64> odometer; ///< in steps, like `fuel`
    qint64 fuel = 0;
    bool isConfirmed = false;

    /// Tolerates rounded numbers and a missing odometer.
    bool isSameAs(const FuelPurchase &other) const
    {
        constexpr qint64 maxDistance = 5'000'000; // 5 km or miles
        if (fuel <= 0 || isConfirmed || other.isConfirmed)
            return false;
        if (!odometer || !other.odometer)
            return date == other.date && fuel == other.fuel;
        return std::abs(*odometer - *other.odometer) <= maxDistance &&
               std::abs(fuel - other.fuel) <= fuel / 40;
    }
};

FuelPurchase fuelPurchaseOf(const Tracker &car, const EntryFields &entry)
{
    const auto steps = [&](const QString &key) {
        return FieldScale(*car.field(key)).steps(entry.value(key));
    };
    return {entry.recordedAt.date(), steps(carfield::odometer), steps(carfield::fuel).value_or(0),
            entry.isConfirmed};
}

/// Returns the index of the original for the index of each repetition.
QMap<qsizetype, qsizetype> repeatedPurchases(const QList<FuelPurchase> &purchases)
{
    constexpr qsizetype maxEntriesBetween = 8;
    QMap<qsizetype, qsizetype> originals;
    for (qsizetype index = 0; index < purchases.size(); ++index) {
        for (qsizetype other = std::max<qsizetype>(index - 1 - maxEntriesBetween, 0); other < index;
             ++other) {
            if (!originals.contains(other) && purchases[index].isSameAs(purchases[other]))
                originals.insert(index, other);
        }
    }
    return originals;
}

UnusualValue sameFillUpQuestion(const Tracker &car, const EntryFields &original)
{
    return {.reason = UnusualValue::Reason::SameFillUp,
            .field = *car.field(carfield::fuel),
            .adjacentValue = original.values.value(carfield::fuel),
            .adjacentTime = original.recordedAt};
}

bool hasFillUps(const Tracker &tracker)
{
    const TrackerField *odometer = tracker.field(carfield::odometer);
    return odometer && tracker.field(carfield::fuel) &&
           tracker.aggregationOf(*odometer) == TrackerKind::Meter;
}

} // namespace

std::optional<TrackerView> fillUpViewOf(const Tracker &tracker)
{
    if (!hasFillUps(tracker))
        return {};
    TrackerView view(tracker, carfield::odometer);
    view.kind = TrackerKind::Meter;
    view.fields = {*tracker.field(carfield::odometer), *tracker.field(carfield::fuel)};
    for (TrackerField &field : view.fields)
        field.isHidden = false;
    return view;
}

Result<QHash<qint64, QDate>> findRepeatedFillUps(ReadingSource &source)
{
    QList<qint64> keys;
    QList<FuelPurchase> purchases;
    TRY(source.scan({}, Qt::AscendingOrder, [&](const Reading &reading) {
        keys += reading.key;
        purchases.append({reading.recordedAt.date(), reading.values[0], reading.values[1].value_or(0)});
        return true;
    }));
    QHash<qint64, QDate> dates;
    if (repeatedPurchases(purchases).isEmpty())
        return dates;
    TRY_ASSIGN(const QList<Reading> complete, source.readings(keys)); // A scan lacks the confirmations.
    for (qsizetype index = 0; index < complete.size(); ++index)
        purchases[index].isConfirmed = complete[index].isConfirmed;
    for (const auto indexes = repeatedPurchases(purchases).keys(); const qsizetype index : indexes)
        dates.insert(keys[index], purchases[index].date);
    return dates;
}

QHash<RecordId, UnusualValue> findRepeatedFillUps(const Tracker &tracker, const QList<Entry> &entries)
{
    QHash<RecordId, UnusualValue> questions;
    if (!hasFillUps(tracker))
        return questions;
    QList<FuelPurchase> purchases;
    for (const Entry &entry : entries)
        purchases += fuelPurchaseOf(tracker, entry.fields);
    for (const auto originals = repeatedPurchases(purchases);
         const auto &[index, original] : originals.asKeyValueRange())
        questions.insert(entries[index].id, sameFillUpQuestion(tracker, entries[original].fields));
    return questions;
}

std::optional<UnusualValue> findSameFillUp(const Tracker &tracker, const EntryFields &draft,
                                           const AdjacentEntries &adjacent)
{
    if (!hasFillUps(tracker))
        return {};
    const FuelPurchase purchase = fuelPurchaseOf(tracker, draft);
    for (const Entry &other : adjacent.earlier + adjacent.later) {
        if (purchase.isSameAs(fuelPurchaseOf(tracker, other.fields)))
            return sameFillUpQuestion(tracker, other.fields);
    }
    return {};
}

} // namespace daybook
