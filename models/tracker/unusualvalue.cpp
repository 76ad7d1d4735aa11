#include "models/tracker/unusualvalue.h"

#include "models/tracker/valuetext.h"

#include <QCoreApplication>

#include <algorithm>

namespace daybook {

namespace {

/// Provides the translation context.
struct Plausibility
{
    Q_DECLARE_TR_FUNCTIONS(Plausibility)
};

/// The number of earlier values with which a value is compared.
constexpr qsizetype maxComparedValues = 10;

/// A value in thousandths of the stored unit.
struct Sample
{
    Quantity typed;
    qint64 number = 0;
    Instant at = {};
};

std::optional<Sample> sampleOf(const Tracker &tracker, const EntryFields &entry, const QString &key)
{
    const auto value = tracker.valueOf(entry, key);
    if (!value)
        return {};
    const Decimal stored =
        key == tracker.fields.first().key ? entry.value.value_or(Decimal()) : entry.values.value(key);
    return Sample{*value, stored.thousandths(), entry.recordedAt.instant};
}

/// Returns true if the measurement \p value is probably a typing error. \p earlier is not empty.
bool isFarFrom(const TrackerField &field, qint64 value, const QList<Sample> &earlier)
{
    const auto [lowest, highest] = std::ranges::minmax(earlier, {}, &Sample::number);
    // Ratios mean nothing near zero, or on a rating scale up to 10.
    if (lowest.number <= 0 || std::max(value, highest.number) <= 10'000)
        return false;
    // A misplaced decimal point changes a value by a factor of 10, and pounds are 2.2 times kilograms. Half
    // of the difference leaves room for real changes.
    const double factor =
        dimensionOf(field.storageUnit()) == Dimension::Mass || field.key == u"weight" ? 1.6 : 5;
    return double(value) >= double(highest.number) * factor ||
           double(value) * factor <= double(lowest.number);
}

/// Returns true if a meter has advanced to \p reading much faster than in \p earlier, which starts with the
/// newest reading.
bool isTooFast(const Sample &reading, const QList<Sample> &earlier)
{
    // Heating uses about ten times as much in winter as in summer.
    constexpr double factor = 20;
    // Consumption within a day is too uneven to be judged.
    const auto rate = [](const Sample &from, const Sample &to) {
        return double(to.number - from.number) /
               double(std::max<Milliseconds>(to.at - from.at, std::chrono::days(1)).count());
    };
    const double usual = rate(earlier.last(), earlier.first());
    return usual > 0 && earlier.first().at - earlier.last().at >= std::chrono::hours(20) &&
           rate(earlier.first(), reading) >= usual * factor;
}

/// Finds a pair such as 80/120 if the first field is known to have the higher value.
std::optional<UnusualValue> findSwappedPair(const Tracker &tracker, const QList<TrackerField> &fields,
                                            const EntryFields &entry, const QList<Entry> &earlier)
{
    if (fields.size() < 2 || fields[0].storageUnit().isEmpty() ||
        fields[0].storageUnit() != fields[1].storageUnit() ||
        tracker.aggregationOf(fields[0]) != TrackerKind::Measurement ||
        tracker.aggregationOf(fields[1]) != TrackerKind::Measurement)
        return {};
    const auto order = [&](const EntryFields &values) {
        const auto first = sampleOf(tracker, values, fields[0].key);
        const auto second = sampleOf(tracker, values, fields[1].key);
        return first && second ? first->number <=> second->number : std::strong_ordering::equal;
    };
    const auto isDescending = [&](const Entry &other) { return std::is_gt(order(other.fields)); };
    const bool isPressure = fields[0].key == u"systolic" && fields[1].key == u"diastolic";
    if (!std::is_lt(order(entry)) ||
        !(isPressure || (earlier.size() >= 3 && std::ranges::all_of(earlier, isDescending))))
        return {};
    return UnusualValue{UnusualValue::Reason::Swapped, fields[0], false,
                        tracker.valueOf(entry, fields[0].key).value_or(Quantity()),
                        tracker.valueOf(entry, fields[1].key).value_or(Quantity())};
}

std::optional<UnusualValue> findUnusualFieldValue(const Tracker &tracker, const TrackerField &field,
                                                  const EntryFields &entry, const AdjacentEntries &adjacent)
{
    using enum UnusualValue::Reason;
    const TrackerKind kind = tracker.aggregationOf(field);
    const bool isMeter = kind == TrackerKind::Meter;
    if (kind == TrackerKind::Amount) // Amounts vary too much to be judged.
        return {};
    const auto isReplacement = [&](const EntryFields &fields) {
        return isMeter && fields.values.contains(field.replacedMeterKey());
    };
    // In a replacement, the old meter continues the series.
    const auto continuation = [&](const EntryFields &fields) {
        return sampleOf(tracker, fields, isReplacement(fields) ? field.replacedMeterKey() : field.key);
    };
    QList<Sample> earlier;
    for (const Entry &other : adjacent.earlier) {
        if (const auto sample = sampleOf(tracker, other.fields, field.key))
            earlier += *sample;
        if (earlier.size() == maxComparedValues || isReplacement(other.fields))
            break;
    }
    const auto value = continuation(entry);
    const auto compared = [&](UnusualValue::Reason reason) {
        return UnusualValue{reason, field, isReplacement(entry), value.value_or(Sample()).typed,
                            earlier.first().typed};
    };
    const bool hasEarlier = value && !earlier.isEmpty();
    if (!isMeter) { // A nap is much shorter than a night.
        const bool isPart =
            kind == TrackerKind::DailyTotal && hasEarlier && value->number < earlier.first().number;
        return hasEarlier && !isPart && isFarFrom(field, value->number, earlier)
                   ? std::optional(compared(FarFromPreviousValues))
                   : std::nullopt;
    }
    if (field.canRunBackward)
        return {};
    if (hasEarlier && value->number < earlier.first().number)
        return compared(BelowPreviousReading);
    std::optional<Sample> next;
    for (qsizetype i = 0; !next && i < adjacent.later.size(); ++i)
        next = continuation(adjacent.later[i].fields);
    if (const auto own = sampleOf(tracker, entry, field.key); own && next && own->number > next->number)
        return UnusualValue{AboveNextReading, field, false, own->typed, next->typed};
    // The readings of a new meter multiply quickly.
    if (hasEarlier && earlier.first().number >= 1'000'000 && value->number >= earlier.first().number * 5)
        return compared(FarFromPreviousValues);
    return hasEarlier && isTooFast(*value, earlier) ? std::optional(compared(HighConsumption)) : std::nullopt;
}

} // namespace

QString UnusualValue::question(const QLocale &locale) const
{
    QString text;
    switch (reason) {
    case Reason::BelowPreviousReading:
        text = isOldMeter ? Plausibility::tr("%1 is below the previous reading, %2. Is it correct?")
                          : Plausibility::tr("%1 is below the previous reading, %2. Was the meter replaced?");
        break;
    case Reason::AboveNextReading:
        text = Plausibility::tr("%1 is above the next reading, %2. Is it correct?");
        break;
    case Reason::FarFromPreviousValues:
        text = Plausibility::tr("%1 is far from the previous value, %2. Is it correct?");
        break;
    case Reason::HighConsumption:
        text = Plausibility::tr(
            "%1 means far more consumption than usual since the previous reading, %2. Is it correct?");
        break;
    case Reason::Swapped:
        text = Plausibility::tr("The first value, %1, is below the second, %2. Are they in the right order?");
        break;
    case Reason::InFuture:
        return Plausibility::tr("The date is more than a month in the future. Is it correct?");
    }
    return text.arg(formatQuantity(field, value, locale), formatQuantity(field, adjacentValue, locale));
}

std::optional<UnusualValue> findUnusualValue(const Tracker &tracker, const EntryFields &entry,
                                             const AdjacentEntries &adjacent)
{
    const QList<TrackerField> fields = tracker.visibleFields();
    std::optional<UnusualValue> first;
    // Entries without a tracker are unrelated to each other.
    for (const TrackerField &field :
         tracker.key.isEmpty() && !tracker.record ? QList<TrackerField>() : fields) {
        const auto unusual = findUnusualFieldValue(tracker, field, entry, adjacent);
        if (unusual && (!first || (unusual->isOutOfOrder() && !first->isOutOfOrder())))
            first = unusual;
    }
    if (!first)
        first = findSwappedPair(tracker, fields, entry, adjacent.earlier.mid(0, maxComparedValues));
    if (!first && adjacent.now && entry.recordedAt.instant > *adjacent.now + std::chrono::days(32))
        first = UnusualValue{UnusualValue::Reason::InFuture, fields.first(), false, {}, {}};
    return first;
}

} // namespace daybook
