#include "models/subjects/money/paymentmatcher.h"

#include "models/subjects/money/counterparty.h"
#include "models/subjects/money/payment.h"
#include "sync/internal/textsearch.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Returns the content that the rule of \p entry has for its date, or an empty entry if it has no rule.
EntryFields plannedEntry(const Tracker &tracker, const EntryFields &entry)
{
    const auto rule = std::ranges::find(tracker.recurrences, entry.occurrence.value_or(Occurrence()).ruleId,
                                        &Recurrence::id);
    return rule == tracker.recurrences.end() ? EntryFields() : rule->termOn(entry.recordedAt.date()).entry;
}

/// An entry, prepared for many comparisons.
struct MatchCandidate
{
    const Entry *entry;
    std::optional<Payment> payment;
    std::optional<Payment> plannedPayment; ///< of the rule, because the user can have edited the entry
    QSet<QString> words;

    MatchCandidate(const Tracker &tracker, const Entry &original)
        : entry(&original),
          payment(paymentOf(tracker, original.fields))
    {
        // Shorter Latin words, such as "at", say nothing about the payee.
        static const QRegularExpression word(uR"(\p{L}{3,}|[^\P{L}\p{Latin}]{2})"_s);
        const EntryFields planned = plannedEntry(tracker, original.fields);
        plannedPayment = paymentOf(tracker, planned);
        const QString text = foldText(
            QStringList{original.fields.note, original.fields.label, planned.note, planned.label}.join(u' '));
        for (const QRegularExpressionMatch &match : word.globalMatch(text))
            words += match.captured();
    }

    QDate date() const { return entry->fields.recordedAt.date(); }
    bool isTransfer() const { return payment && payment->kind == PaymentKind::Transfer; }
    /// A withdrawal has a round amount, so only its text shows that it repeats the payment \p other.
    bool isUnrelatedTransfer(const MatchCandidate &other) const
    {
        return isTransfer() && !other.isTransfer() && !words.intersects(other.words);
    }
    qint64 outflow() const { return payment ? payment->outflow() : 0; }
};

/// From the strongest evidence to the weakest.
enum class Similarity { AmountAndText, Amount, PlannedAmount, TextAndNearAmount, NearIncome, TypedLate };

/// The evidence for a pair, and then the distance of its dates and amounts. The least rank is the best.
using PairRank = std::tuple<Similarity, qint64, qint64, QDate, QDate>;

bool haveEqualValues(const Tracker &tracker, const EntryFields &a, const EntryFields &b)
{
    return std::equal(a.values.keyBegin(), a.values.keyEnd(), b.values.keyBegin(), b.values.keyEnd()) &&
           std::ranges::all_of(tracker.fields, [&](const TrackerField &field) {
               if (const auto number = field.toDisplay(a.value(field.key)))
                   return number == field.toDisplay(b.value(field.key));
               return a.value(field.key) == b.value(field.key);
           });
}

std::optional<Similarity> similarityOf(const Tracker &tracker, const MatchCandidate &expected,
                                       const MatchCandidate &actual)
{
    const EntryFields &a = expected.entry->fields;
    const EntryFields &b = actual.entry->fields;
    if ((a.occurrence && b.occurrence) ||
        (expected.entry->hasImportedRow() && actual.entry->hasImportedRow()))
        return {};
    const bool sharesText = expected.words.intersects(actual.words);
    const Similarity ifEqual = sharesText ? Similarity::AmountAndText : Similarity::Amount;
    if (!expected.payment || !actual.payment) {
        const bool isEqual = haveEqualValues(tracker, a, b) && (sharesText || !a.values.isEmpty());
        return isEqual ? std::optional(ifEqual) : std::nullopt;
    }
    if (expected.payment->currency != actual.payment->currency || actual.isUnrelatedTransfer(expected))
        return {};
    const qint64 difference = std::abs(expected.outflow() - actual.outflow());
    if (difference == 0)
        return ifEqual;
    if (expected.plannedPayment && expected.plannedPayment->outflow() == actual.payment->outflow())
        return Similarity::PlannedAmount;
    // A tip, an exchange fee or a raised rent changes an amount by up to a quarter.
    const bool isNear = difference * 4 <= expected.payment->amount.thousandths();
    if (isNear && sharesText)
        return Similarity::TextAndNearAmount;
    // A salary varies, and the bank names the employer instead of the user's note.
    const bool isSalary = a.occurrence && expected.payment->outflow() < 0 && actual.entry->hasImportedRow();
    if (isNear && isSalary)
        return Similarity::NearIncome;
    return {};
}

/// Returns the dates that another record of \p expected can have, apart from a late booking.
DateRange usualDays(const MatchCandidate &expected)
{
    const QDate date = expected.date();
    const auto &occurrence = expected.entry->fields.occurrence;
    const DateRange period = occurrence ? daysOf(*occurrence) : DateRange();
    if (!expected.payment || !period.isBounded())
        return {date, date};
    // A monthly payment can be made before a weekend or a holiday, even in the previous month.
    constexpr int maxShiftDays = 5;
    const bool isLongerThanWeek = period.dayCount() > 7;
    const int margin = isLongerThanWeek ? maxShiftDays : 0;
    return {std::min(period.from, date.addDays(-margin)), std::max(period.to, date.addDays(margin))};
}

/// Returns the rank of a typed entry or due item and a record that may repeat it, or no value if it cannot.
std::optional<PairRank> rankOf(const Tracker &tracker, const MatchCandidate &expected, const DateRange &usual,
                               const MatchCandidate &actual)
{
    const qint64 delay = expected.date().daysTo(actual.date());
    const bool isRow = expected.payment && actual.entry->hasImportedRow();
    const bool isBooking = isRow && delay >= 0 && delay <= maxBookingDelay;
    const bool isUsual = isBooking || usual.contains(actual.date());
    const bool isTypedLate = isRow && delay < 0 && -delay <= maxTypingDelay;
    const auto similarity = isUsual || isTypedLate ? similarityOf(tracker, expected, actual) : std::nullopt;
    if (!similarity || (!isUsual && similarity > Similarity::Amount))
        return {};
    // A bank books equal payments in their order. The nearest date would leave the first without a row.
    return PairRank(isUsual ? *similarity : Similarity::TypedLate, isBooking ? 0 : std::abs(delay),
                    std::abs(expected.outflow() - actual.outflow()), expected.date(), actual.date());
}

std::multimap<QDate, MatchCandidate> candidatesByDate(const Tracker &tracker, const QList<Entry> &entries)
{
    std::multimap<QDate, MatchCandidate> byDate;
    for (const Entry &entry : entries)
        byDate.emplace(entry.fields.recordedAt.date(), MatchCandidate(tracker, entry));
    return byDate;
}

/// Returns the best of the \p possible pairs in which each entry occurs only once.
QList<PaymentPair> bestPairs(const std::multimap<PairRank, PaymentPair> &possible)
{
    QMap<qsizetype, PaymentPair> pairs;
    QSet<qsizetype> used;
    for (const auto &[rank, pair] : possible) {
        if (pairs.contains(pair.expected) || used.contains(pair.actual))
            continue;
        pairs.insert(pair.expected, pair);
        used += pair.actual;
    }
    return pairs.values();
}

} // namespace

QList<PaymentPair> matchPayments(const Tracker &tracker, const QList<Entry> &expected,
                                 const QList<Entry> &actual)
{
    if (expected.isEmpty())
        return {};
    const auto byDate = candidatesByDate(tracker, actual);
    std::multimap<PairRank, PaymentPair> possible;
    for (qsizetype index = 0; index < expected.size(); ++index) {
        const MatchCandidate first(tracker, expected[index]);
        const DateRange usual = usualDays(first);
        const auto begin = byDate.lower_bound(std::min(usual.from, first.date().addDays(-maxTypingDelay)));
        const auto end = byDate.upper_bound(std::max(usual.to, first.date().addDays(maxBookingDelay)));
        for (auto other = begin; other != end; ++other) {
            if (const auto rank = rankOf(tracker, first, usual, other->second))
                possible.emplace(*rank, PaymentPair{index, other->second.entry - actual.constData()});
        }
    }
    return bestPairs(possible);
}

QList<PaymentPair> matchImportedPayments(const Tracker &tracker, const QList<Entry> &entries,
                                         const QList<Entry> &rows)
{
    if (entries.isEmpty())
        return {};
    const auto byDate = candidatesByDate(tracker, rows);
    std::multimap<PairRank, PaymentPair> possible;
    for (qsizetype index = 0; index < entries.size(); ++index) {
        const MatchCandidate first(tracker, entries[index]);
        const auto end = byDate.upper_bound(first.date().addDays(maxBookingDelay));
        for (auto other = byDate.lower_bound(first.date().addDays(-maxBookingDelay)); other != end; ++other) {
            const auto &[date, second] = *other;
            if (!first.payment || !second.payment || first.outflow() != second.outflow() ||
                first.payment->currency != second.payment->currency || second.isUnrelatedTransfer(first))
                continue;
            const bool sharesText = first.words.intersects(second.words);
            possible.emplace(PairRank(sharesText ? Similarity::AmountAndText : Similarity::Amount, 0, 0,
                                      first.date(), date),
                             PaymentPair{index, second.entry - rows.constData()});
        }
    }
    return bestPairs(possible);
}

bool haveCommonWord(const Tracker &tracker, const Entry &first, const Entry &second)
{
    return MatchCandidate(tracker, first).words.intersects(MatchCandidate(tracker, second).words);
}

EntryFields pairedWithRow(const Tracker &tracker, EntryFields typed, const Entry &row)
{
    // Only the user knows whether money received is income or a refund.
    const auto payment = paymentOf(tracker, typed);
    const EntryFields booked = payment ? withPaymentKind(tracker, row.fields, payment->kind) : row.fields;
    typed.values.insert(booked.values);
    typed.importedRow = row.id;
    typed.bookingDate = row.fields.recordedAt.date();
    if (typed.note.isEmpty())
        typed.note = row.fields.note;
    if (typed.label.isEmpty() && typed.parts.isEmpty())
        typed.label = row.fields.label;
    return withPayee(typed, payeeWithAccounts(row.fields));
}

std::optional<UnusualValue> findSamePayment(const Tracker &tracker, const EntryFields &draft,
                                            const AdjacentEntries &adjacent)
{
    if (draft.occurrence || !paymentOf(tracker, draft))
        return {};
    const QList<Entry> typed{{{}, draft}};
    for (const QList<Entry> others = adjacent.earlier + adjacent.later; const Entry &other : others) {
        const bool repeatsRule = other.fields.occurrence && !matchPayments(tracker, {other}, typed).isEmpty();
        const bool repeatsRow = other.id.isDerived() && !matchPayments(tracker, typed, {other}).isEmpty();
        if (!repeatsRule && !repeatsRow)
            continue;
        if (const auto payment = paymentOf(tracker, other.fields))
            return UnusualValue{.reason = UnusualValue::Reason::SamePayment,
                                .field = *tracker.spendingField(),
                                .adjacentValue = {payment->amount, payment->currency},
                                .adjacentTime = other.fields.recordedAt.date()};
    }
    return {};
}

QHash<RecordId, UnusualValue> findRepeatedPayments(const Tracker &tracker, const QList<Entry> &entries)
{
    QHash<RecordId, UnusualValue> repeated;
    const auto mark = [&](const Entry &copy, const Entry &kept) {
        const auto payment = paymentOf(tracker, kept.fields);
        if (payment && !kept.fields.isConfirmed)
            repeated.insert(copy.id, {.reason = UnusualValue::Reason::SamePayment,
                                      .field = *tracker.spendingField(),
                                      .adjacentValue = {payment->amount, payment->currency},
                                      .adjacentTime = kept.fields.recordedAt.date()});
    };
    QList<Entry> rows;
    QList<Entry> recurring;
    QList<Entry> typed;
    for (const Entry &stored : entries) {
        const auto payment = paymentOf(tracker, stored.fields);
        if (!payment)
            continue;
        if (payment->kind != PaymentKind::Transfer && stored.fields.value(transferKey))
            repeated.insert(stored.id, {.reason = UnusualValue::Reason::TransferWithAmount,
                                        .field = *tracker.spendingField(),
                                        .value = {payment->amount, payment->currency}});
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

} // namespace daybook
