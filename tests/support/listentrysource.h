#pragma once

#include "models/entry/entrysource.h"
#include "sync/core/progress.h"

#include <QHash>

#include <algorithm>

namespace daybook {

/// An in-memory EntrySource. The public members record and control how it is queried.
class ListEntrySource : public EntrySource
{
public:
    /// Inserts \p entry, or replaces the entry with the same ID.
    ///
    /// The entry is listed above other entries with the same time, unless it already had that time.
    void put(const Entry &entry)
    {
        const Instant time = entry.fields.recordedAt.instant;
        if (!m_entries.contains(entry.id) || timeOf(entry.id) != time) {
            remove(entry.id);
            const auto isNewer = [&](const RecordId &id) { return timeOf(id) > time; };
            m_ids.insert(std::partition_point(m_ids.cbegin(), m_ids.cend(), isNewer), entry.id);
        }
        m_entries.insert(entry.id, entry);
    }

    void remove(const RecordId &id)
    {
        if (m_entries.remove(id))
            m_ids.removeOne(id);
    }

    qint64 count() const { return m_ids.size(); }

    Result<QList<RecordId>> entryIds(const EntryFilter &filter = {}, const EntryOrder &order = {},
                                     int limit = noLimit) const override
    {
        if (shouldFail)
            return injectedError();
        QList<RecordId> ids = m_ids;
        const bool isFiltered = filter != EntryFilter();
        ids.removeIf(
            [&](const RecordId &id) { return isFiltered ? !filter.matches(at(id)) : at(id).deleted; });
        if (!order.isByTime())
            std::stable_sort(ids.begin(), ids.end(), [&](const RecordId &a, const RecordId &b) {
                return order.precedes(at(a), at(b));
            });
        else if (order.direction == Qt::AscendingOrder)
            std::reverse(ids.begin(), ids.end());
        return ids.mid(0, limit);
    }

    IdScan idScan(const EntryFilter &filter, const EntryOrder &order) const override
    {
        ++scanCount;
        return [snapshot = *this, filter, order](const Progress &progress) {
            if (snapshot.onScan)
                snapshot.onScan(progress);
            return snapshot.entryIds(filter, order);
        };
    }

    Result<QList<Entry>> entriesById(const QList<RecordId> &ids) const override
    {
        if (shouldFail)
            return injectedError();
        QList<Entry> result;
        for (const RecordId &id : ids) {
            if (m_entries.contains(id))
                result.append(at(id));
        }
        fetchedCount += result.size();
        return result;
    }

    mutable qint64 fetchedCount = 0; ///< Entries returned by entriesById().
    mutable int scanCount = 0;       ///< Calls of idScan().
    bool shouldFail = false;
    /// Called in the worker thread at the start of a scan, after its snapshot was taken.
    std::function<void(const Progress &progress)> onScan;

private:
    static Error injectedError() { return {ErrorKind::StoreUnavailable, QStringLiteral("injected failure")}; }
    const Entry &at(const RecordId &id) const { return *m_entries.constFind(id); }
    Instant timeOf(const RecordId &id) const { return at(id).fields.recordedAt.instant; }

    QHash<RecordId, Entry> m_entries;
    QList<RecordId> m_ids; ///< Newest first.
};

} // namespace daybook
