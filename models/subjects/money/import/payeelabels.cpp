#include "models/subjects/money/import/payeelabels.h"

#include "models/entry/entryscan.h"
#include "models/store/entrystore.h"
#include "models/subjects/money/payment.h"

using namespace Qt::StringLiterals;

namespace daybook {

Result<PayeeLabels> PayeeLabels::load(const EntryStore &store, const Tracker &tracker)
{
    // This covers many years of a household, and limits the memory.
    constexpr int maxEntries = 20'000;
    const Query query = EntryFilter{.trackerId = tracker.id}.toQuery().where(u"label"_s, Query::NotEqual, {});
    TRY_ASSIGN(RecordCursor cursor, store.cursor(Query(query).limit(maxEntries)));
    PayeeLabels labels;
    for (;;) {
        TRY_ASSIGN(const bool hasRecord, cursor.next());
        if (!hasRecord)
            return labels;
        TRY_ASSIGN(const Record record, cursor.record());
        if (!record.deleted)
            labels.add(EntryFields::from(record.fields));
    }
}

void PayeeLabels::add(const EntryFields &entry)
{
    const QString key = payeeKey(entry);
    const qint64 time = entry.recordedAt.sortKey();
    if (!key.isEmpty() && !entry.label.isEmpty() && (!m_labels.contains(key) || m_labels[key].first < time))
        m_labels[key] = {time, entry.label};
}

QString PayeeLabels::labelFor(const EntryFields &entry) const
{
    return m_labels.isEmpty() ? QString() : m_labels.value(payeeKey(entry)).second;
}

} // namespace daybook
