#include "models/checks/repeatedoccurrences.h"

#include "models/subjects/money/payment.h"

#include <map>

namespace daybook {

namespace {

/// The most days between the entries of two rules for one month.
constexpr int maxDaysWithinMonth = 30;

/// The indexes of the entries of one rule, by their date.
using EntriesByDate = std::multimap<QDate, qsizetype>;

QSet<QString> wordsOfName(const EntryFields &entry)
{
    const QStringList words =
        descriptionWords(entry.note.isEmpty() ? entry.label : entry.note).split(u' ', Qt::SkipEmptyParts);
    return {words.begin(), words.end()};
}

bool haveNearAmounts(const Tracker &tracker, const EntryFields &a, const EntryFields &b)
{
    const auto first = paymentOf(tracker, a);
    const auto second = paymentOf(tracker, b);
    return first && second && first->currency == second->currency &&
           std::abs(first->outflow() - second->outflow()) * 4 <=
               std::max(first->amount, second->amount).thousandths();
}

/// Returns true if \p later starts at about the time at which \p earlier ends, and \p day is in that time.
bool isReplacement(const Recurrence &earlier, const Recurrence &later, QDate day)
{
    const auto isNear = [day](QDate other) {
        return other.isValid() && std::abs(day.daysTo(other)) <= 2 * maxDaysWithinMonth;
    };
    return isNear(earlier.until) && isNear(later.start()) && earlier.start() <= later.start();
}

/// Returns true if the entry \p a of \p older and the entry \p b of \p newer probably record one event.
bool isSameOccurrence(const Tracker &tracker, const Recurrence &older, const EntryFields &a,
                      const Recurrence &newer, const EntryFields &b)
{
    const QDate day = a.recordedAt.date();
    const qint64 distance = std::abs(day.daysTo(b.recordedAt.date()));
    const Recurrence::Term &first = older.termOn(day);
    const Recurrence::Term &second = newer.termOn(b.recordedAt.date());
    // A salary on the 1st and the 15th needs two rules, and so does a different amount for each weekday.
    const int maxDistance = first.schedule.isMonthly() && second.schedule.isMonthly() ? maxBookingDelay : 0;
    const bool isReplaced = isReplacement(older, newer, day) && a.occurrence->period == b.occurrence->period;
    if (distance > maxDistance && !isReplaced)
        return false;
    const bool isEqual = first.entry.values == second.entry.values;
    if (haveSameName(first.entry, second.entry))
        return isEqual || isReplaced || haveNearAmounts(tracker, first.entry, second.entry);
    const bool lacksName = wordsOfName(first.entry).isEmpty() || wordsOfName(second.entry).isEmpty();
    return isEqual && (lacksName || (paymentOf(tracker, first.entry) && (distance == 0 || isReplaced)));
}

/// Returns the pairs of the entries of two rules, unless they show that both rules are real.
QList<PaymentPair> matchTwoRules(const Tracker &tracker, const QList<Entry> &entries, const Recurrence &older,
                                 const EntriesByDate &ofOlder, const Recurrence &newer, EntriesByDate ofNewer)
{
    const auto weight = [](const Entry &entry) {
        return std::pair(!entry.id.isNull(), entry.hasImportedRow());
    };
    QList<PaymentPair> pairs;
    int storedCount = 0;
    for (const auto &[day, index] : ofOlder) {
        const Entry &first = entries[index];
        const auto end = ofNewer.upper_bound(day.addDays(maxDaysWithinMonth));
        const auto found =
            std::find_if(ofNewer.lower_bound(day.addDays(-maxDaysWithinMonth)), end, [&](const auto &other) {
                return isSameOccurrence(tracker, older, first.fields, newer, entries[other.second].fields);
            });
        if (found == end)
            continue;
        const Entry &second = entries[found->second];
        const bool areBothBooked = first.hasImportedRow() && second.hasImportedRow() &&
                                   first.fields.importedRow != second.fields.importedRow;
        if (first.fields.isConfirmed || second.fields.isConfirmed || areBothBooked)
            return {};
        storedCount += int(!first.id.isNull() && !second.id.isNull());
        pairs += weight(first) < weight(second) ? PaymentPair{found->second, index}
                                                : PaymentPair{index, found->second};
        ofNewer.erase(found);
    }
    // After this many entries of two differently named rules, both are probably intended.
    constexpr int usualCount = 3;
    const EntryFields &olderEntry = older.terms.last().entry;
    const EntryFields &newerEntry = newer.terms.last().entry;
    return storedCount >= usualCount && !haveSameName(olderEntry, newerEntry) ? QList<PaymentPair>() : pairs;
}

/// Returns the scheduled day of \p rule that takes the place of \p entry, if the rule no longer has the
/// period of that entry. Otherwise returns a null date.
QDate replacingDay(const Recurrence &rule, const EntryFields &entry)
{
    const DateRange period = daysOf(*entry.occurrence);
    if (!period.isBounded())
        return {};
    if (const QDate day = rule.next(period.from); day.isValid() && rule.occurrenceOn(day) == entry.occurrence)
        return {};
    const QDate date = entry.recordedAt.date();
    const DateRange current = daysOf(rule.occurrenceOn(date));
    if (const QDate day = rule.next(current.from); day.isValid() && current.contains(day))
        return day;
    constexpr int maxShiftDays = 3;
    const QDate last = std::max(period.to, date.addDays(maxShiftDays));
    QDate nearest;
    for (QDate day = rule.next(date.addDays(-maxShiftDays)); day.isValid() && day <= last;
         day = rule.next(day.addDays(1))) {
        if (nearest.isNull() || std::abs(date.daysTo(day)) < std::abs(date.daysTo(nearest)))
            nearest = day;
    }
    return nearest;
}

/// Pairs the entries that a device has added under a former schedule of \p rule with those of the current
/// one.
QList<PaymentPair> matchSchedules(const QList<Entry> &entries, const Recurrence &rule,
                                  const EntriesByDate &own)
{
    QHash<QString, qsizetype> byPeriod;
    for (const auto &[day, index] : own)
        byPeriod.insert(entries[index].fields.occurrence->period, index);
    QList<PaymentPair> pairs;
    for (const auto &[day, index] : own) {
        const EntryFields &former = entries[index].fields;
        const QDate replacing = replacingDay(rule, former);
        const QString period = replacing.isValid() ? rule.occurrenceOn(replacing).period : QString();
        if (!byPeriod.contains(period))
            continue;
        const qsizetype other = byPeriod.take(period);
        // If a schedule loses some weekdays, the entries of the other days are no repetitions.
        const bool areBothDays = daysOf(*former.occurrence).dayCount() == 1 &&
                                 rule.termOn(replacing).periodUnit() == PeriodUnit::Day;
        if (entries[other].id.isNull() || !(areBothDays || former.isConfirmed))
            pairs.append({index, other});
    }
    return pairs;
}

} // namespace

bool haveSameName(const EntryFields &a, const EntryFields &b)
{
    const QSet<QString> first = wordsOfName(a);
    const QSet<QString> second = wordsOfName(b);
    return !first.isEmpty() && !second.isEmpty() && (first.contains(second) || second.contains(first));
}

bool mayRepeatEachOther(const Recurrence &a, const Recurrence &b)
{
    if (a.id == b.id || a.distinctFrom.contains(b.id) || b.distinctFrom.contains(a.id))
        return false;
    return std::ranges::any_of(a.terms, [&b](const Recurrence::Term &first) {
        return std::ranges::any_of(b.terms, [&first](const Recurrence::Term &second) {
            return first.entry.values == second.entry.values || haveSameName(first.entry, second.entry);
        });
    });
}

QList<PaymentPair> matchOccurrences(const Tracker &tracker, const QList<Entry> &entries)
{
    QHash<RecordId, EntriesByDate> byRule;
    for (qsizetype i = 0; i < entries.size(); ++i) {
        if (const auto &occurrence = entries[i].fields.occurrence)
            byRule[occurrence->ruleId].emplace(entries[i].fields.recordedAt.date(), i);
    }
    QList<PaymentPair> pairs;
    for (const Recurrence &rule : tracker.recurrences) {
        const auto own = byRule.constFind(rule.id);
        if (own == byRule.cend())
            continue;
        pairs += matchSchedules(entries, rule, *own);
        for (const Recurrence &newer : tracker.recurrences) {
            if (rule.id < newer.id && byRule.contains(newer.id) && mayRepeatEachOther(rule, newer))
                pairs += matchTwoRules(tracker, entries, rule, *own, newer, byRule.value(newer.id));
        }
    }
    return pairs;
}

QHash<RecordId, UnusualValue> findRepeatedOccurrences(const Tracker &tracker, const QList<Entry> &entries)
{
    QHash<RecordId, UnusualValue> repeated;
    for (const QList<PaymentPair> pairs = matchOccurrences(tracker, entries);
         const PaymentPair &pair : pairs) {
        const EntryFields &kept = entries[pair.expected].fields;
        UnusualValue value{.reason = UnusualValue::Reason::SameOccurrence,
                           .field = tracker.fields.first(),
                           .adjacentTime = kept.recordedAt};
        if (const auto payment = paymentOf(tracker, kept)) {
            value.reason = UnusualValue::Reason::SamePayment;
            value.field = *tracker.spendingField();
            value.adjacentValue = {payment->amount, payment->currency};
        }
        repeated.insert(entries[pair.actual].id, value);
    }
    return repeated;
}

} // namespace daybook
