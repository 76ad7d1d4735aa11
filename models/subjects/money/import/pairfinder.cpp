#include "models/subjects/money/import/pairfinder.h"

#include "models/overview/dueitems.h"
#include "models/store/deviceentries.h"
#include "models/store/entrystore.h"
#include "models/store/importclaims.h"
#include "models/subjects/money/payment.h"
#include "models/subjects/money/paymentmatcher.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

QDate bookingDayOf(const Entry &entry)
{
    return entry.fields.bookingDate.isValid() ? entry.fields.bookingDate : entry.fields.recordedAt.date();
}

/// Unlike payeeKey(), the result distinguishes the "BAKERY 0417" of a bank from the "Bakery" of a user.
QString spellingOfPayee(const Entry &entry)
{
    return payeeOf(entry.fields).removeIf([](QChar c) { return c.isDigit(); });
}

qint64 outflowOf(const Tracker &tracker, const Entry &entry)
{
    return paymentOf(tracker, entry.fields).value_or(Payment()).outflow();
}

/// Returns true if half of the different amounts of \p entries or of \p rows are in a pair. A spreadsheet
/// also has cash, and two cards can both pay for a daily coffee.
bool isSameAccount(const Tracker &tracker, const QList<Entry> &entries, const QList<Entry> &rows)
{
    const auto amountCount = [&tracker](const QList<Entry> &payments) {
        QSet<qint64> amounts;
        for (const Entry &payment : payments)
            amounts += outflowOf(tracker, payment);
        return amounts.size();
    };
    QList<Entry> paired;
    for (const QList<PaymentPair> pairs = matchImportedPayments(tracker, entries, rows);
         const PaymentPair &pair : pairs)
        paired += rows[pair.actual];
    return !paired.isEmpty() && amountCount(paired) * 2 >= std::min(amountCount(entries), amountCount(rows));
}

/// Returns true for an amount such as 43.17, which two payments rarely have by chance, unlike 20 or 9.99.
bool isDistinctive(qint64 thousandths)
{
    qint64 digits = std::abs(thousandths);
    while (digits > 0 && digits % 10 == 0)
        digits /= 10;
    return digits >= 100 && digits % 10 != 5 && digits % 10 != 9;
}

/// Returns the \p entries that a row may repeat even if most other rows repeat nothing. Their amount occurs
/// only once, and is distinctive, or else \p file overlaps an earlier export and the bank may have changed
/// the date.
QList<Entry> singlePayments(const Tracker &tracker, QList<Entry> entries, const NewRows &file)
{
    QSet<std::pair<QString, qint64>> payments;
    for (const Entry &row : file.rows)
        payments.insert({payeeKey(row.fields), outflowOf(tracker, row)});
    QHash<qint64, int> counts;
    for (const Entry &entry : std::as_const(entries))
        ++counts[outflowOf(tracker, entry)];
    entries.removeIf([&](const Entry &entry) {
        const qint64 amount = outflowOf(tracker, entry);
        const QString payee = payeeKey(entry.fields);
        const bool isMoved = file.firstKnownDay.isValid() && bookingDayOf(entry) > file.firstKnownDay &&
                             !payee.isEmpty() && payments.contains({payee, amount});
        return counts[amount] > 1 || !(isMoved || isDistinctive(amount));
    });
    return entries;
}

} // namespace

Result<QHash<RecordId, RecordId>> pairedEntryIds(const EntryStore &store)
{
    const QString member = u"importedRow"_s;
    QHash<RecordId, RecordId> ids;
    const auto add = [&](const Fields &fields, const RecordId &entryId) {
        if (fields.contains(member))
            ids.insert(EntryFields::from(fields).importedRow, entryId);
    };
    TRY_ASSIGN(const QSet<RecordId> rows, rowsOfDeletedPairs(store)); // This device may never have had them.
    for (const RecordId &row : rows)
        ids.insert(row, {});
    TRY_ASSIGN(const auto deleted, store.deletedRecords(entryCollection().name));
    for (const DeletedRecord &record : deleted) {
        if (record.revision.reason != RevisionReason::BulkInsertUndone)
            add(record.revision.fields, {});
    }
    // The user can have moved an entry to any tracker.
    TRY_ASSIGN(const auto records,
               store.records(Query(entryCollection().name).where(member, Query::NotEqual, {})));
    for (const Record &record : records)
        add(record.fields, record.id);
    return ids;
}

Result<QList<Entry>> expectedPayments(const EntryStore &store, const Tracker &tracker, DateRange days)
{
    QList<Entry> expected;
    if (tracker.spendingField() && tracker.stored.latestEntryAt) {
        TRY_ASSIGN(auto ids, store.entryIds({.trackerId = tracker.id,
                                             .from = days.from.addDays(-maxPairDistance),
                                             .to = days.to.addDays(maxPairDistance)}));
        ids.removeIf([](const RecordId &id) { return id.isDerived(); });
        std::sort(ids.begin(), ids.end()); // All devices must choose the same of two equal entries.
        TRY_ASSIGN(expected, readEntries(store, ids));
        expected.removeIf([&tracker](const Entry &entry) {
            return entry.hasImportedRow() || !paymentOf(tracker, entry.fields);
        });
    }
    TRY_ASSIGN(const QList<DueItem> items,
               dueItems(DeviceEntries(store), tracker, days.to.addDays(maxBookingDelay)));
    for (const DueItem &item : items) {
        // If the user has typed the payment, pairing the row with the item would record it twice. The period
        // of the item then only extends the dates that the row can have.
        auto typed = expected.end();
        if (item.similar && !item.similar->id.isNull())
            typed = std::ranges::find(expected, item.similar->id, &Entry::id);
        if (typed != expected.end())
            typed->fields.occurrence = item.entry.occurrence;
        else
            expected.append({{}, item.entry});
    }
    return expected;
}

Result<QList<Entry>> importedPayments(const EntryStore &store, const Tracker &tracker, DateRange days,
                                      const QSet<RecordId> &knownIds)
{
    TRY_ASSIGN(auto ids, store.entryIds({.trackerId = tracker.id,
                                         .from = days.from.addDays(-maxBookingDelay),
                                         .to = days.to.addDays(maxBookingDelay)}));
    ids.removeIf([&knownIds](const RecordId &id) { return knownIds.contains(id); });
    std::sort(ids.begin(), ids.end());
    TRY_ASSIGN(QList<Entry> entries, readEntries(store, ids));
    entries.removeIf([&tracker](const Entry &entry) {
        return !entry.hasImportedRow() || !paymentOf(tracker, entry.fields);
    });
    return entries;
}

QList<Entry> repeatedImports(const Tracker &tracker, QList<Entry> entries, const NewRows &file)
{
    // The previous export of the same bank can end on the first day of the file.
    const auto isOutside = [&file](const Entry &entry) {
        return bookingDayOf(entry) <= file.days.from || bookingDayOf(entry) >= file.days.to;
    };
    // Outside the file, an entry that is paired or has the text of a row is from an adjacent export.
    QSet<QString> payees;
    for (const Entry &row : file.rows)
        payees += spellingOfPayee(row);
    payees.remove({});
    entries.removeIf([&](const Entry &entry) {
        return isOutside(entry) &&
               (!entry.fields.importedRow.isNull() || payees.contains(spellingOfPayee(entry)));
    });
    QList<Entry> inside = entries;
    inside.removeIf(isOutside);
    return isSameAccount(tracker, inside, file.rows) ? entries : singlePayments(tracker, entries, file);
}

} // namespace daybook
