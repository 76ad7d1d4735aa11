#include "models/import/pairfinder.h"

#include "models/store/dueitems.h"
#include "models/store/entrystore.h"
#include "models/tracker/paymentmatcher.h"

using namespace Qt::StringLiterals;

namespace daybook {

Result<QHash<RecordId, RecordId>> pairedEntryIds(const EntryStore &store)
{
    const QString member = u"importedRow"_s;
    QHash<RecordId, RecordId> ids;
    const auto add = [&](const Fields &fields, const RecordId &entryId) {
        if (fields.contains(member))
            ids.insert(EntryFields::from(fields).importedRow, entryId);
    };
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
    TRY_ASSIGN(const QList<DueItem> items, dueItems(store, tracker, days.to.addDays(maxBookingDelay)));
    for (const DueItem &item : items) {
        // If the user has typed the payment, pairing the row with the item would record it twice. The period
        // of the item then only extends the dates that the row can have.
        auto typed = expected.end();
        if (item.similar)
            typed = std::ranges::find(expected, item.similar->id, &Entry::id);
        if (typed != expected.end())
            typed->fields.occurrence = item.entry.occurrence;
        else
            expected.append({{}, item.entry});
    }
    return expected;
}

} // namespace daybook
