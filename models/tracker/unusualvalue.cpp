#include "models/tracker/unusualvalue.h"

#include "models/tracker/payment.h"
#include "models/tracker/paymentmatcher.h"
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
/// An entry that is further in the future is unusual. The limit exceeds the longest month.
constexpr std::chrono::days maxTimeAhead(32);

/// A value that its field can convert.
struct Sample
{
    Quantity typed;
    double number = 0; ///< in the display unit
    EntryTime recordedAt = {};
};

Instant approximateInstant(const EntryTime &recordedAt)
{
    const auto &time = recordedAt.time();
    return time ? time->instant : Instant(std::chrono::days(QDate(1970, 1, 1).daysTo(recordedAt.date())));
}

std::optional<Sample> sampleOf(const TrackerField &field, const std::optional<Quantity> &value,
                               const EntryTime &time)
{
    if (value && value->unit == field.displayUnit()) // Rational is too slow for the rows of an import.
        return Sample{*value, double(value->number.thousandths()) / 1000, time};
    const auto number = field.toDisplay(value);
    if (!value || !number)
        return {};
    return Sample{*value, number->toDouble(), time};
}

std::optional<Sample> sampleOf(const TrackerField &field, const EntryFields &entry)
{
    return sampleOf(field, entry.value(field.key), entry.recordedAt);
}

/// Returns true if \p value is a body weight that is too high even without other values to compare.
bool isImplausibleWeight(const TrackerField &field, const Quantity &value)
{
    constexpr int maxKilograms = 400;
    if (field.key != u"weight")
        return false;
    const auto conversion = conversionBetween(value.unit, QStringLiteral("kg"));
    return conversion && (*conversion)(Rational(value.number)) > Rational(maxKilograms);
}

/// Returns true if \p value is a sleep of more than a day, such as 730 typed for 7:30.
bool isImplausibleSleep(const Tracker &tracker, const Quantity &value)
{
    constexpr qint64 maxSeconds = 86'400;
    return value.unit == u"s" && value.number.thousandths() > maxSeconds * 1000 &&
           tracker.subject() == Subject::Sleep;
}

/// Returns true if \p value is probably in the other unit of glucose.
bool isImplausibleGlucose(const TrackerField &field, const Quantity &value)
{
    const auto conversion = conversionBetween(value.unit, QStringLiteral("mg/dL"));
    if (field.key != u"glucose" || !conversion)
        return false;
    const Rational number = (*conversion)(Rational(value.number));
    return number < Rational(20) || number > Rational(1000);
}

/// Returns true if the measurement \p value is probably a typing error. \p earlier is not empty.
bool isFarFrom(const TrackerField &field, double value, const QList<Sample> &earlier)
{
    const auto [lowest, highest] = std::ranges::minmax(earlier, {}, &Sample::number);
    // Ratios mean nothing near zero, or on a rating scale.
    if (lowest.number <= 0 || std::max(value, highest.number) <= maximumRating)
        return false;
    // A misplaced decimal point changes a value by a factor of 10, and pounds are 2.2 times kilograms. Half
    // of the difference leaves room for real changes.
    const bool isMass = dimensionOf(field.displayUnit()) == Dimension::Mass || field.key == u"weight";
    const double factor = isMass ? 1.6 : 5;
    return value >= highest.number * factor || value * factor <= lowest.number;
}

/// Returns true if a meter has advanced to \p reading much faster than in \p earlier, which starts with the
/// newest reading.
bool isTooFast(const Sample &reading, const QList<Sample> &earlier)
{
    // Heating uses about ten times as much in winter as in summer.
    constexpr double factor = 20;
    constexpr std::chrono::hours minHistory(20); // The usual rate needs readings of about a day.
    const auto elapsed = [](const Sample &from, const Sample &to) -> Milliseconds {
        return approximateInstant(to.recordedAt) - approximateInstant(from.recordedAt);
    };
    // Consumption within a day is too uneven to be judged.
    const auto rate = [&elapsed](const Sample &from, const Sample &to) {
        const auto duration = std::max<Milliseconds>(elapsed(from, to), std::chrono::days(1));
        return (to.number - from.number) / double(duration.count());
    };
    const double usual = rate(earlier.last(), earlier.first());
    return usual > 0 && elapsed(earlier.last(), earlier.first()) >= minHistory &&
           rate(earlier.first(), reading) >= usual * factor;
}

/// Finds a pair such as 80/120 if the first field is known to have the higher value.
std::optional<UnusualValue> findSwappedPair(const Tracker &tracker, const QList<TrackerField> &fields,
                                            const EntryFields &entry, const QList<Entry> &earlier)
{
    if (fields.size() < 2 || fields[0].displayUnit().isEmpty() ||
        fields[0].displayUnit() != fields[1].displayUnit() ||
        tracker.aggregationOf(fields[0]) != TrackerKind::Measurement ||
        tracker.aggregationOf(fields[1]) != TrackerKind::Measurement)
        return {};
    const auto order = [&](const EntryFields &values) {
        const auto first = sampleOf(fields[0], values);
        const auto second = sampleOf(fields[1], values);
        if (!first || !second)
            return std::partial_ordering::equivalent;
        return first->number <=> second->number;
    };
    const auto isDescending = [&](const Entry &other) { return std::is_gt(order(other.fields)); };
    const bool isPressure = fields[0].key == u"systolic" && fields[1].key == u"diastolic";
    if (!std::is_lt(order(entry)))
        return {};
    constexpr qsizetype minExamples = 3;
    const bool isFirstHigher =
        isPressure || (earlier.size() >= minExamples && std::ranges::all_of(earlier, isDescending));
    if (!isFirstHigher)
        return {};
    return UnusualValue{.reason = UnusualValue::Reason::Swapped,
                        .field = fields[0],
                        .value = entry.values.value(fields[0].key),
                        .adjacentValue = entry.values.value(fields[1].key)};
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
        return isMeter && fields.replacedReadings.contains(field.key);
    };
    // In a replacement, the old meter continues the series.
    const auto continuation = [&](const EntryFields &fields) {
        if (isReplacement(fields))
            return sampleOf(field, fields.replacedReading(field.key), fields.recordedAt);
        return sampleOf(field, fields);
    };
    // A meter reading without a time fits among the readings of its date by its value.
    const auto hasKnownOrder = [&](const EntryFields &other) {
        return !isMeter || other.recordedAt.date() != entry.recordedAt.date() ||
               (other.recordedAt.time() && entry.recordedAt.time());
    };
    QList<Sample> earlier;
    for (const Entry &other : adjacent.earlier) {
        if (const auto sample = sampleOf(field, other.fields); sample && hasKnownOrder(other.fields))
            earlier += *sample;
        if (earlier.size() == maxComparedValues || isReplacement(other.fields))
            break;
    }
    if (isMeter && earlier.size() > 1 && !earlier[0].recordedAt.time() &&
        earlier[0].recordedAt.date() == earlier[1].recordedAt.date() && earlier[0].number < earlier[1].number)
        earlier.removeFirst(); // It was not the last reading of its date.
    const auto value = continuation(entry);
    const auto compared = [&](UnusualValue::Reason reason) {
        return UnusualValue{reason, field, isReplacement(entry), value.value_or(Sample()).typed,
                            earlier.first().typed};
    };
    const bool hasEarlier = value && !earlier.isEmpty();
    if (value && !hasEarlier &&
        (isImplausibleWeight(field, value->typed) || isImplausibleSleep(tracker, value->typed) ||
         isImplausibleGlucose(field, value->typed)))
        return UnusualValue{.reason = Implausible, .field = field, .value = value->typed};
    if (!isMeter) { // A nap is much shorter than a night.
        const bool isPart =
            kind == TrackerKind::DailyTotal && hasEarlier && value->number < earlier.first().number;
        if (hasEarlier && !isPart && isFarFrom(field, value->number, earlier))
            return compared(FarFromPreviousValues);
        return {};
    }
    if (field.canRunBackward)
        return {};
    if (hasEarlier && value->number < earlier.first().number)
        return compared(BelowPreviousReading);
    std::optional<Sample> next;
    for (const Entry &other : adjacent.later) {
        if (hasKnownOrder(other.fields))
            next = continuation(other.fields);
        if (next || isReplacement(other.fields))
            break;
    }
    if (const auto own = sampleOf(field, entry); own && next && own->number > next->number)
        return UnusualValue{
            .reason = AboveNextReading, .field = field, .value = own->typed, .adjacentValue = next->typed};
    if (!hasEarlier)
        return {};
    constexpr double minComparedReading = 1000; // The readings of a new meter multiply quickly.
    constexpr double farFactor = 5;             // Half of the effect of a misplaced decimal point.
    const double previous = earlier.first().number;
    if (previous >= minComparedReading && value->number >= previous * farFactor)
        return compared(FarFromPreviousValues);
    if (isTooFast(*value, earlier))
        return compared(HighConsumption);
    return {};
}

bool isCatchAll(const Tracker &tracker)
{
    return tracker.id == defaultTracker().id && tracker.name == defaultTracker().name;
}

/// Judges the first of \p entries, which has no earlier entry. It is the unlikely one if the next two
/// contradict it, agree with each other, and are plausible.
std::optional<UnusualValue> findUnusualStart(const Tracker &tracker, const QList<Entry> &entries)
{
    const auto compare = [&](qsizetype index, qsizetype earlier) {
        return findUnusualValue(tracker, entries[index].fields, {{entries[earlier]}});
    };
    const bool isComparable = entries.size() >= 3 && !entries[1].fields.isConfirmed;
    auto unusual = isComparable ? compare(1, 0) : std::nullopt;
    if (!unusual || !compare(2, 0) || compare(2, 1) || findUnusualValue(tracker, entries[1].fields, {}))
        return findUnusualValue(tracker, entries.first().fields, {});
    unusual->reason = UnusualValue::Reason::Implausible;
    unusual->value = std::exchange(unusual->adjacentValue, {});
    return unusual;
}

/// Finds the payments that two offline devices have recorded in different ways, so that neither could ask.
QHash<RecordId, UnusualValue> findRepeatedPayments(const Tracker &tracker, const QList<Entry> &entries)
{
    QHash<RecordId, UnusualValue> repeated;
    const auto mark = [&](const Entry &copy, const Entry &kept) {
        const auto payment = paymentOf(tracker, kept.fields);
        if (payment && !kept.fields.isConfirmed)
            repeated.insert(copy.id, {.reason = UnusualValue::Reason::SamePayment,
                                      .field = *tracker.spendingField(),
                                      .adjacentValue = {payment->amount, payment->currency},
                                      .adjacentDate = kept.fields.recordedAt.date()});
    };
    QList<Entry> rows;
    QList<Entry> recurring;
    QList<Entry> typed;
    for (const Entry &stored : entries) {
        if (!paymentOf(tracker, stored.fields))
            continue;
        Entry entry = stored;
        entry.fields.occurrence = tracker.ownOccurrence(entry.fields);
        if (entry.id.isDerived())
            rows += entry;
        else if (entry.fields.occurrence)
            recurring += entry;
        else
            typed += entry;
    }
    for (const QList<Entry> expected = recurring + typed;
         const PaymentPair &pair : matchPayments(tracker, expected, rows))
        mark(expected[pair.expected], rows[pair.actual]);
    for (const PaymentPair &pair : matchPayments(tracker, recurring, typed))
        mark(typed[pair.actual], recurring[pair.expected]);
    // A period or a row belongs to one entry. Of two entries, the paired one has the most data.
    QHash<RecordId, Entry> owners;
    QList<Entry> payments = rows + recurring + typed;
    std::stable_partition(payments.begin(), payments.end(),
                          [](const Entry &entry) { return !entry.fields.importedRow.isNull(); });
    for (const Entry &entry : std::as_const(payments)) {
        const auto &occurrence = entry.fields.occurrence;
        const RecordId period = occurrence ? occurrence->entryId() : RecordId();
        const RecordId row = entry.id.isDerived() ? entry.id : RecordId();
        for (const RecordId &identity : {period, row, entry.fields.importedRow}) {
            if (owners.contains(identity))
                mark(entry, owners[identity]);
            else if (!identity.isNull())
                owners.insert(identity, entry);
        }
    }
    return repeated;
}

} // namespace

QString UnusualValue::question(const QLocale &locale) const
{
    QString text;
    switch (reason) {
    case Reason::BelowPreviousReading:
        if (isOldMeter)
            text = Plausibility::tr("%1 is below the previous reading, %2. Is it correct?");
        else
            text = Plausibility::tr("%1 is below the previous reading, %2. Was the meter replaced?");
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
    case Reason::Implausible:
        return Plausibility::tr("%1 is an unlikely value. Is it correct?")
            .arg(formatQuantity(field, value, locale));
    case Reason::SamePayment:
        return Plausibility::tr("A payment of %1 is already recorded for %2. Is this another one?")
            .arg(formatQuantity(field, adjacentValue, locale),
                 locale.toString(adjacentDate, QLocale::ShortFormat));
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
    if (!isCatchAll(tracker)) { // The entries of the default tracker are unrelated to each other.
        for (const TrackerField &field : fields) {
            const auto unusual = findUnusualFieldValue(tracker, field, entry, adjacent);
            if (unusual && (!first || (unusual->isOutOfOrder() && !first->isOutOfOrder())))
                first = unusual;
        }
    }
    if (!first)
        first = findSwappedPair(tracker, fields, entry, adjacent.earlier.mid(0, maxComparedValues));
    if (!first && adjacent.now && approximateInstant(entry.recordedAt) > *adjacent.now + maxTimeAhead)
        first = UnusualValue{.reason = UnusualValue::Reason::InFuture, .field = fields.first()};
    return first;
}

QList<UnlikelyEntry> findUnlikelyEntries(const Tracker &tracker, const QList<Entry> &entries)
{
    QList<UnlikelyEntry> unlikely;
    AdjacentEntries adjacent;
    const QHash<RecordId, UnusualValue> repeated = findRepeatedPayments(tracker, entries);
    for (qsizetype i = 0; i < entries.size(); ++i) {
        const Entry &entry = entries[i];
        if (entry.fields.values.isEmpty())
            continue;
        std::optional<UnusualValue> unusual;
        if (repeated.contains(entry.id))
            unusual = repeated.value(entry.id);
        else if (adjacent.earlier.isEmpty())
            unusual = findUnusualStart(tracker, entries.mid(i, 3));
        else
            unusual = findUnusualValue(tracker, entry.fields, adjacent);
        if (unusual && !entry.fields.isConfirmed) {
            unlikely.append({entry, *unusual});
            continue;
        }
        adjacent.earlier.prepend(entry);
        if (adjacent.earlier.size() > 2 * maxComparedValues) // Not every entry has every field.
            adjacent.earlier.removeLast();
    }
    return unlikely;
}

} // namespace daybook
