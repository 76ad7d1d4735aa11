#include "models/subjects/money/import/typedparts.h"

#include "models/subjects/money/paymentmatcher.h"
#include "models/subjects/money/splitpayment.h"

#include <bit>

namespace daybook {

namespace {

/// The number of combinations doubles with each entry of a day.
constexpr qsizetype maxCombinedEntries = 12;

qint64 amountSent(const Tracker &tracker, const Entry &entry)
{
    return paymentOf(tracker, entry.fields).value_or(Payment()).outflow();
}

/// Returns the groups among the typed \p entries of one day that can be the parts of one of \p rows: those
/// with the same note, and those that add up to the amount of a row.
QList<QList<Entry>> possibleParts(const Tracker &tracker, const QList<Entry> &entries,
                                  const QMultiHash<qint64, QDate> &rows)
{
    const QDate day = entries.first().fields.recordedAt.date();
    const auto hasRow = [&](qint64 amount) {
        const auto [begin, end] = rows.equal_range(amount);
        return std::any_of(begin, end, [day](QDate booked) {
            return day.daysTo(booked) >= -maxTypingDelay && day.daysTo(booked) <= maxBookingDelay;
        });
    };
    QMap<QString, QList<Entry>> byPayee;
    QList<qint64> amounts;
    for (const Entry &entry : entries) {
        byPayee[payeeKey(entry.fields)] += entry;
        amounts += amountSent(tracker, entry);
    }
    QList<QList<Entry>> groups;
    for (const auto &[payee, group] : std::as_const(byPayee).asKeyValueRange()) {
        if (group.size() > 1 && !payee.isEmpty())
            groups += group;
    }
    const qsizetype count = std::min(entries.size(), maxCombinedEntries);
    for (uint selection = 1; selection < 1U << uint(count); ++selection) {
        const auto isSelected = [selection](qsizetype i) { return (selection >> uint(i) & 1U) != 0; };
        qint64 sum = 0;
        for (qsizetype i = 0; i < count; ++i)
            sum += isSelected(i) ? amounts[i] : 0;
        if (std::has_single_bit(selection) || !hasRow(sum))
            continue;
        QList<Entry> group;
        QSet<QString> payees;
        bool hasCents = false;
        for (qsizetype i = 0; i < count; ++i) {
            if (!isSelected(i))
                continue;
            group += entries[i];
            payees += payeeKey(entries[i].fields);
            hasCents |= amounts[i] % 1000 != 0;
        }
        // Round amounts often add up by chance. The test also suits a currency without cents.
        const bool isPrecise = hasCents || (std::abs(sum) > 1'000'000 && sum % 100'000 != 0);
        if (payees.size() == 1 || isPrecise)
            groups += group;
    }
    return groups;
}

/// Returns the payments that several of the typed \p entries form together.
QList<ExpectedPayment> combinedPayments(const Tracker &tracker, const QList<Entry> &entries,
                                        const QList<Entry> &rows)
{
    QMultiHash<qint64, QDate> rowDays;
    for (const Entry &row : rows)
        rowDays.insert(amountSent(tracker, row), row.fields.recordedAt.date());
    QMap<QDate, QList<Entry>> byDay;
    for (const Entry &entry : entries) {
        if (!entry.id.isNull() && !entry.fields.occurrence && !entry.fields.value(transferKey))
            byDay[entry.fields.recordedAt.date()] += entry;
    }
    QList<ExpectedPayment> payments;
    for (const QList<Entry> &sameDay : std::as_const(byDay)) {
        for (const auto groups = possibleParts(tracker, sameDay, rowDays);
             const QList<Entry> &group : groups) {
            QList<EntryFields> parts;
            for (const Entry &entry : group)
                parts += entry.fields;
            if (const auto whole = combinedParts(tracker, parts))
                payments.append({{group.first().id, *whole}, group.mid(1)});
        }
    }
    return payments;
}

} // namespace

QMap<qsizetype, ExpectedPayment> matchWholePayments(const Tracker &tracker, const QList<Entry> &expected,
                                                    const QList<Entry> &rows)
{
    // Round amounts are often equal by chance, so a common word outranks the distance of the amounts.
    using Rank = std::tuple<bool, qint64, bool>;
    const auto rankOfPair = [&](const ExpectedPayment &payment, qsizetype row) {
        return Rank(!haveCommonWord(tracker, payment.entry, rows[row]),
                    std::abs(amountSent(tracker, payment.entry) - amountSent(tracker, rows[row])),
                    !payment.otherParts.isEmpty());
    };
    // An entry that has the amount and a word of a row is no part of another row.
    QMap<qsizetype, ExpectedPayment> pairs;
    QMultiMap<Rank, std::pair<qsizetype, ExpectedPayment>> open;
    QSet<RecordId> taken;
    for (const QList<PaymentPair> singles = matchPayments(tracker, expected, rows);
         const PaymentPair &pair : singles) {
        const Entry &entry = expected[pair.expected];
        if (const Rank rank = rankOfPair({entry}, pair.actual); rank != Rank() && !entry.id.isNull()) {
            open.insert(rank, {pair.actual, {entry}});
        } else {
            pairs.insert(pair.actual, {entry});
            taken += entry.id;
        }
    }
    QList<Entry> entries = expected;
    entries.removeIf([&taken](const Entry &entry) { return taken.contains(entry.id); });
    QList<qsizetype> indexes;
    QList<Entry> openRows;
    for (qsizetype i = 0; i < rows.size(); ++i) {
        if (!pairs.contains(i)) {
            indexes += i;
            openRows += rows[i];
        }
    }
    const QList<ExpectedPayment> combined = combinedPayments(tracker, entries, openRows);
    QList<Entry> wholes;
    for (const ExpectedPayment &payment : combined)
        wholes += payment.entry;
    for (const QList<PaymentPair> groups = matchPayments(tracker, wholes, openRows);
         const PaymentPair &pair : groups) {
        const qsizetype row = indexes[pair.actual];
        open.insert(rankOfPair(combined[pair.expected], row), {row, combined[pair.expected]});
    }
    for (const auto &[row, payment] : std::as_const(open)) {
        QSet<RecordId> ids{payment.entry.id};
        for (const Entry &part : payment.otherParts)
            ids += part.id;
        if (pairs.contains(row) || taken.intersects(ids))
            continue;
        pairs.insert(row, payment);
        taken += ids;
    }
    return pairs;
}

} // namespace daybook
