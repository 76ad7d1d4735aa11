#include "models/store/offlineimports.h"

#include "models/store/entrystore.h"
#include "models/store/importclaims.h"
#include "models/subjects/money/paymentmatcher.h"
#include "models/subjects/money/transfersides.h"

namespace daybook {

namespace {

constexpr int maxReadEntries = 2000; ///< of each other tracker

/// Returns the payments of all \p trackers but \p skipped that can have their other side on \p days.
Result<QList<TransferSide>> readSides(const RecordReader &reader, const TrackerList &trackers,
                                      const Tracker &skipped, const DateRange &days)
{
    QList<TransferSide> sides;
    for (const QList<Tracker> listed = trackers.listed(); const Tracker &tracker : listed) {
        if (tracker.id == skipped.id || !tracker.spendingField())
            continue;
        const EntryFilter filter{.trackerId = tracker.id,
                                 .from = days.from.addDays(-2LL * maxBookingDelay),
                                 .to = days.to.addDays(2LL * maxBookingDelay)};
        TRY_ASSIGN(const QList<Record> records, reader.records(filter.toQuery().limit(maxReadEntries)));
        for (const Record &record : records) {
            const Entry entry = Entry::from(record);
            if (const auto payment = paymentOf(tracker, entry.fields); payment && canBeTransferSide(entry))
                sides.append({entry, *payment});
        }
    }
    return sides;
}

} // namespace

Result<void> addDeletedPayments(const RecordReader &reader, const Tracker &tracker,
                                const QList<Entry> &entries, QList<UnlikelyEntry> &unlikely)
{
    if (!tracker.spendingField())
        return {};
    TRY_ASSIGN(QSet<RecordId> rows, rowsOfDeletedPairs(reader));
    for (const Entry &entry : entries)
        rows.remove(entry.fields.importedRow);
    for (const UnlikelyEntry &other : std::as_const(unlikely))
        rows.remove(other.entry.id);
    for (const Entry &entry : entries) {
        if (rows.contains(entry.id) && !entry.fields.isConfirmed)
            unlikely.append({entry, {UnusualValue::Reason::DeletedPayment, *tracker.spendingField()}});
    }
    return {};
}

Result<void> addTransferSides(const RecordReader &reader, const TrackerList &trackers, const Tracker &tracker,
                              const QList<Entry> &entries, QList<UnlikelyEntry> &unlikely)
{
    if (!tracker.spendingField() || std::ranges::none_of(entries, &Entry::hasImportedRow))
        return {};
    const DateRange days{entries.first().fields.recordedAt.date(), entries.last().fields.recordedAt.date()};
    TRY_ASSIGN(QList<TransferSide> sides, readSides(reader, trackers, tracker, days));
    QSet<RecordId> questioned;
    for (const UnlikelyEntry &other : std::as_const(unlikely))
        questioned += other.entry.id;
    for (const Entry &entry : entries) {
        const auto payment = paymentOf(tracker, entry.fields);
        if (!payment || !canBeTransferSide(entry) || questioned.contains(entry.id))
            continue;
        sides.append({entry, *payment, payment->kind == PaymentKind::Transfer ? 0 : sides.size() + 1});
    }
    const auto pairs = matchStoredSides(sides);
    if (pairs.isEmpty())
        return {};
    QSet<RecordId> ids;
    for (const auto &[side, other] : pairs)
        ids << side.entry.id << other.entry.id;
    TRY_ASSIGN(const auto files, claimingFiles(reader, ids));
    for (const auto &[side, other] : pairs) {
        // An import has judged the rows of its own file. Without a claim, the file of an entry is unknown.
        const bool areFilesKnown = files.contains(side.entry.id) && files.contains(other.entry.id);
        if (areFilesKnown ? files[side.entry.id].intersects(files[other.entry.id]) : !other.isTransfer())
            continue;
        unlikely.append({side.entry,
                         {.reason = UnusualValue::Reason::TransferSide,
                          .field = *tracker.spendingField(),
                          .value = {other.payment.amount, other.payment.currency},
                          .adjacentTime = other.entry.fields.recordedAt.date()}});
    }
    return {};
}

} // namespace daybook
