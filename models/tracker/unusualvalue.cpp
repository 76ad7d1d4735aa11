#include "models/tracker/unusualvalue.h"

#include <algorithm>

namespace daybook {

namespace {

/// The number of earlier values with which a value is compared.
constexpr qsizetype maxComparedValues = 10;

/// Returns true if \p value is probably a typing error. \p preceding is not empty and starts with the newest
/// value. Amounts vary too much to be judged.
bool isImplausible(TrackerKind kind, Decimal value, const QList<Decimal> &preceding)
{
    // A misplaced decimal point changes a value by a factor of 10, so half of that leaves room for real
    // changes.
    constexpr qint64 factor = 5;
    if (kind == TrackerKind::Amount)
        return false;
    const qint64 current = value.thousandths();
    if (kind == TrackerKind::Meter) { // The readings of a new meter multiply quickly.
        const qint64 previous = preceding.first().thousandths();
        return previous >= 1'000'000 && current >= previous * factor;
    }
    const qint64 lowest = std::ranges::min(preceding).thousandths();
    const qint64 highest = std::ranges::max(preceding).thousandths();
    // Ratios mean nothing near zero, or on a rating scale up to 10.
    if (lowest <= 0 || std::max(current, highest) <= 10'000)
        return false;
    return current >= highest * factor || current * factor <= lowest;
}

} // namespace

std::optional<UnusualValue> findUnusualValue(const Tracker &tracker, const EntryFields &entry,
                                             const AdjacentEntries &adjacent)
{
    using enum UnusualValue::Reason;
    const bool isMeter = tracker.kind == TrackerKind::Meter;
    if (tracker.key.isEmpty() && !isMeter) // Entries without a tracker are unrelated to each other.
        return {};
    std::optional<UnusualValue> implausible;
    for (const TrackerField &field : tracker.visibleFields()) {
        const auto isReplacement = [&](const EntryFields &fields) {
            return isMeter && fields.values.contains(field.replacedMeterKey());
        };
        // In a replacement, the old meter continues the series.
        const auto continuation = [&](const EntryFields &fields) {
            return tracker.valueOf(fields, isReplacement(fields) ? field.replacedMeterKey() : field.key);
        };
        QList<Decimal> earlier;
        for (const Entry &other : adjacent.earlier) {
            if (const auto value = tracker.valueOf(other.fields, field.key))
                earlier += *value;
        }
        if (const auto value = continuation(entry); value && !earlier.isEmpty()) {
            if (isMeter && *value < earlier.first())
                return UnusualValue{BelowPreviousReading, field, isReplacement(entry), *value,
                                    earlier.first()};
            if (!implausible && isImplausible(tracker.kind, *value, earlier.mid(0, maxComparedValues)))
                implausible =
                    UnusualValue{FarFromPreviousValues, field, isReplacement(entry), *value, earlier.first()};
        }

        std::optional<Decimal> next;
        for (qsizetype i = 0; isMeter && !next && i < adjacent.later.size(); ++i)
            next = continuation(adjacent.later[i].fields);
        if (const auto value = tracker.valueOf(entry, field.key); value && next && *value > *next)
            return UnusualValue{AboveNextReading, field, false, *value, *next};
    }
    return implausible;
}

} // namespace daybook
