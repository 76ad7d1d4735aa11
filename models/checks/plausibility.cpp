#include "models/checks/plausibility.h"

#include "models/checks/repeatedoccurrences.h"
#include "models/statistics/readings/fieldscale.h"
#include "models/subjects/car/repeatedfillups.h"
#include "models/subjects/money/payment.h"
#include "models/subjects/money/paymentmatcher.h"
#include "models/subjects/subject.h"
#include "models/tracker/entrycontent.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// The number of earlier values with which a value is compared.
constexpr qsizetype maxComparedValues = 10;
/// An entry that is further in the future is unusual. The limit exceeds the longest month.
constexpr std::chrono::days maxTimeAhead(32);
/// An earlier year is probably a typing error.
constexpr int minUsualYear = 1900;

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

/// Half of the smallest difference between two numbers. It excludes a limit from a UsualRange.
constexpr double halfStep = 0.0005;

/// Returns the first rule of \p kind that applies to \p field, or null.
const ValueRule *findRule(ValueRule::Kind kind, const Tracker &tracker, const TrackerField &field)
{
    static const QList<const Subject *> subjects = allSubjects();
    for (const Subject *subject : subjects) {
        for (const ValueRule &rule : subject->traits.valueRules) {
            if (rule.kind == kind && rule.appliesTo(tracker, field))
                return &rule;
        }
    }
    return nullptr;
}

Quantity limitIn(const QString &unit, double number)
{
    return {*Decimal::fromThousandths(qRound64(number * 1000)), unit};
}

/// Returns the numbers that are possible for a person, which needs no other values to compare.
UsualRange plausibleRange(const Tracker &tracker, const TrackerField &field)
{
    UsualRange range;
    const ValueRule *rule = findRule(ValueRule::Plausible, tracker, field);
    const auto setLimit = [&](double &limit, double number) {
        if (const auto sample =
                sampleOf(field, limitIn(rule->unit.isEmpty() ? field.displayUnit() : rule->unit, number), {}))
            limit = sample->number;
    };
    if (rule && rule->minimum)
        setLimit(range.minimum, *rule->minimum);
    if (rule)
        setLimit(range.maximum, rule->maximum);
    return range;
}

/// A misplaced decimal point changes a value by a factor of 10, and pounds are 2.2 times kilograms. Half of
/// the difference leaves room for real changes.
double typingErrorFactor(const TrackerField &field)
{
    const bool isMass = dimensionOf(field.displayUnit()) == Dimension::Mass || field.key == u"weight";
    return isMass ? 1.6 : 5;
}

/// The readings of a new meter multiply quickly, so lower ones are not compared.
constexpr int minComparedReading = 1000;
constexpr double meterErrorFactor = 5; ///< half of the effect of a misplaced decimal point

/// Returns the measurements that are no likely typing errors. \p earlier is not empty.
UsualRange measurementRange(const Tracker &tracker, const TrackerField &field, const QList<Sample> &earlier)
{
    const auto [lowest, highest] = std::ranges::minmax(earlier, {}, &Sample::number);
    UsualRange range = plausibleRange(tracker, field);
    if (!range.contains(lowest.number) || !range.contains(highest.number)) // Such as the sleep of a baby.
        range = {};
    // A fever changes a temperature by only a small factor.
    if (const auto celsius = conversionBetween(u"°C"_s, field.displayUnit())) {
        const UsualRange body{(*celsius)(Rational(35)).toDouble(), (*celsius)(Rational(41)).toDouble()};
        if (body.contains(lowest.number) && body.contains(highest.number))
            range.maximum = body.maximum;
    }
    if (lowest.number <= 0) // Ratios mean nothing near zero, or on a rating scale.
        return range;
    const double factor = typingErrorFactor(field);
    range.maximum =
        std::min(range.maximum, std::max<double>(highest.number * factor - halfStep, maximumRating));
    // A nap is much shorter than a night, and a dose can be left out.
    if (highest.number > maximumRating && tracker.aggregationOf(field) == TrackerKind::Measurement)
        range.minimum = std::max(range.minimum, lowest.number / factor + halfStep);
    return range;
}

/// Returns the highest reading after \p previous that has no misplaced decimal point.
double maxTypedReading(double previous)
{
    return previous >= minComparedReading ? previous * meterErrorFactor - halfStep : UsualRange().maximum;
}

/// Returns the highest reading at \p time for which a meter has not advanced much faster than in \p earlier,
/// which starts with the newest reading.
double maxConsumedReading(const EntryTime &time, const QList<Sample> &earlier)
{
    // Heating uses about ten times as much in winter as in summer.
    constexpr double factor = 20;
    constexpr std::chrono::hours minHistory(20); // The usual rate needs readings of about a day.
    // Consumption within a day is too uneven to be judged.
    const auto atLeastOneDay = [](Milliseconds duration) {
        return double(std::max<Milliseconds>(duration, std::chrono::days(1)).count());
    };
    const Sample &previous = earlier.first();
    const Instant previousAt = approximateInstant(previous.recordedAt);
    const Milliseconds history = previousAt - approximateInstant(earlier.last().recordedAt);
    const double usualRate = (previous.number - earlier.last().number) / atLeastOneDay(history);
    if (usualRate <= 0 || history < minHistory)
        return UsualRange().maximum;
    return previous.number + usualRate * factor * atLeastOneDay(approximateInstant(time) - previousAt) -
           halfStep;
}

bool isMeter(const Tracker &tracker, const TrackerField &field)
{
    return tracker.aggregationOf(field) == TrackerKind::Meter;
}

/// Returns false for most amounts, which vary too much to be judged.
bool isJudged(const Tracker &tracker, const TrackerField &field)
{
    return tracker.aggregationOf(field) != TrackerKind::Amount ||
           findRule(ValueRule::NearEarlierValues, tracker, field);
}

bool isReplacement(const Tracker &tracker, const TrackerField &field, const EntryFields &entry)
{
    return isMeter(tracker, field) && entry.replacedReadings.contains(field.key);
}

/// A meter reading without a time fits among the readings of its date by its value.
bool hasKnownOrder(const EntryTime &first, const EntryTime &second)
{
    return first.date() != second.date() || (first.time() && second.time());
}

/// Returns the values in \p entries with which a value at \p time is compared, nearest first.
QList<Sample> comparedSamples(const Tracker &tracker, const TrackerField &field, const QList<Entry> &entries,
                              const EntryTime &time)
{
    const bool isReading = isMeter(tracker, field);
    QList<Sample> samples;
    for (const Entry &other : entries) {
        const auto sample = sampleOf(field, other.fields);
        if (sample && (!isReading || hasKnownOrder(other.fields.recordedAt, time)))
            samples += *sample;
        if (samples.size() == maxComparedValues || isReplacement(tracker, field, other.fields))
            break;
    }
    if (isReading && samples.size() > 1 && !samples[0].recordedAt.time() &&
        samples[0].recordedAt.date() == samples[1].recordedAt.date() && samples[0].number < samples[1].number)
        samples.removeFirst(); // It was not the last reading of its date.
    return samples;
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

    if (!std::is_lt(order(entry)))
        return {};
    constexpr qsizetype minExamples = 3;
    const bool isFirstHigher = hasDescendingPair(tracker) ||
                               (earlier.size() >= minExamples && std::ranges::all_of(earlier, isDescending));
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
    if (!isJudged(tracker, field))
        return {};
    // In a replacement, the old meter continues the series.
    const auto continuation = [&](const EntryFields &fields) {
        if (isReplacement(tracker, field, fields))
            return sampleOf(field, fields.replacedReading(field.key), fields.recordedAt);
        return sampleOf(field, fields);
    };
    const QList<Sample> earlier = comparedSamples(tracker, field, adjacent.earlier, entry.recordedAt);
    const auto value = continuation(entry);
    const auto compared = [&](UnusualValue::Reason reason) {
        return UnusualValue{reason, field, isReplacement(tracker, field, entry),
                            value.value_or(Sample()).typed, earlier.first().typed};
    };
    const bool hasEarlier = value && !earlier.isEmpty();
    if (value && !hasEarlier && !plausibleRange(tracker, field).contains(value->number))
        return UnusualValue{.reason = Implausible, .field = field, .value = value->typed};
    if (kind != TrackerKind::Meter) {
        if (hasEarlier && !measurementRange(tracker, field, earlier).contains(value->number))
            return compared(FarFromPreviousValues);
        return {};
    }
    if (field.canRunBackward)
        return {};
    if (hasEarlier && value->number < earlier.first().number)
        return compared(BelowPreviousReading);
    std::optional<Sample> next;
    for (const Entry &other : adjacent.later) {
        if (hasKnownOrder(other.fields.recordedAt, entry.recordedAt))
            next = continuation(other.fields);
        if (next || isReplacement(tracker, field, other.fields))
            break;
    }
    if (const auto own = sampleOf(field, entry); own && next && own->number > next->number)
        return UnusualValue{
            .reason = AboveNextReading, .field = field, .value = own->typed, .adjacentValue = next->typed};
    if (!hasEarlier)
        return {};
    if (value->number > maxTypedReading(earlier.first().number))
        return compared(FarFromPreviousValues);
    if (value->number > maxConsumedReading(entry.recordedAt, earlier))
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

} // namespace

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
    if (!first && adjacent.now && entry.recordedAt.date().year() < minUsualYear)
        first = UnusualValue{.reason = UnusualValue::Reason::InDistantPast, .field = fields.first()};
    return first;
}

UsualRange usualRange(const Tracker &tracker, const TrackerField &field, const QList<Entry> &earlier,
                      const EntryTime &time)
{
    const TrackerKind kind = tracker.aggregationOf(field);
    if (!isJudged(tracker, field) || isCatchAll(tracker))
        return {};
    const QList<Sample> samples = comparedSamples(tracker, field, earlier, time);
    if (samples.isEmpty())
        return plausibleRange(tracker, field);
    if (kind != TrackerKind::Meter)
        return measurementRange(tracker, field, samples);
    if (field.canRunBackward)
        return {};
    const double previous = samples.first().number;
    return {previous, std::min(maxTypedReading(previous), maxConsumedReading(time, samples))};
}

std::optional<TypingErrorRule> typingErrorRule(const Tracker &tracker, const TrackerField &field)
{
    if (!isJudged(tracker, field) || isCatchAll(tracker) || field.canRunBackward)
        return {};
    if (isMeter(tracker, field))
        return TypingErrorRule{meterErrorFactor, minComparedReading, false};
    return TypingErrorRule{typingErrorFactor(field), maximumRating,
                           tracker.aggregationOf(field) == TrackerKind::Measurement};
}

bool hasDescendingPair(const Tracker &tracker)
{
    const QList<TrackerField> fields = tracker.visibleFields();
    return fields.size() >= 2 && findRule(ValueRule::AboveSecondField, tracker, fields.first());
}

PhysicalLimits physicalLimitsOf(const Tracker &tracker, const TrackerField &field)
{
    PhysicalLimits limits;
    if (!isAveraged(tracker.aggregationOf(field)))
        return limits;
    const FieldScale scale(field);
    const auto steps = [&](double number, const QString &unit) {
        return scale.steps(limitIn(unit.isEmpty() ? field.displayUnit() : unit, number)).value_or(0);
    };
    if (const QString unit = u"°C"_s; field.accepts(unit)) {
        static const QRegularExpression body(u"body|fever|basal|körper|fieber|corpor|fièvre|fiebre|체온"_s,
                                             QRegularExpression::CaseInsensitiveOption);
        limits.possible.minimum = steps(-273.15, unit);
        limits.typicalOfPerson = {steps(35, unit), steps(39, unit)};
        limits.possibleForPerson.maximum = steps(90, unit);
        if (field.key.contains(body) || field.name.contains(body) || tracker.name.contains(body))
            limits.possible.maximum = limits.possibleForPerson.maximum;
    }
    const auto applyRule = [&](ValueRule::Kind kind, PhysicalLimits::Range &range) {
        const ValueRule *rule = findRule(kind, tracker, field);
        if (rule && rule->minimum)
            range.minimum = rule->minimum == ValueRule::aboveZero ? 1 : steps(*rule->minimum, rule->unit);
        if (rule)
            range.maximum = steps(rule->maximum, rule->unit);
    };
    applyRule(ValueRule::Possible, limits.possible);
    applyRule(ValueRule::TypicalOfPerson, limits.typicalOfPerson);
    applyRule(ValueRule::PossibleForPerson, limits.possibleForPerson);
    return limits;
}

QList<UnlikelyEntry> findUnlikelyEntries(const Tracker &tracker, const QList<Entry> &entries)
{
    QList<UnlikelyEntry> unlikely;
    AdjacentEntries adjacent;
    QHash<RecordId, UnusualValue> repeated = findRepeatedPayments(tracker, entries);
    repeated.insert(findRepeatedFillUps(tracker, entries));
    repeated.insert(findRepeatedOccurrences(tracker, entries));
    QList<Entry> others = entries;
    others.removeIf([&tracker](const Entry &entry) { return paymentOf(tracker, entry.fields).has_value(); });
    for (const QList<RecordId> copies = findCopiesWithin(tracker, others); const RecordId &id : copies)
        repeated.insert(id, {.reason = UnusualValue::Reason::ImportedCopy, .field = tracker.fields.first()});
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
