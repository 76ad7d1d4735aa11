#pragma once

#include "models/query/entryfilter.h"
#include "sync/core/progress.h"
#include "sync/core/result.h"
#include "sync/record/query.h"
#include "sync/record/querydata.h"
#include "sync/record/recordsource.h"

#include <QHash>

#include <algorithm>

namespace daybook {

/// An in-memory RecordSource for the queries of EntryFilter. The public members record and control how it is
/// queried.
class ListEntrySource : public RecordSource
{
public:
    /// Inserts \p entry, or replaces the entry with the same ID.
    ///
    /// The entry is listed above other entries with the same time, unless it already had that time.
    void put(const Entry &entry)
    {
        const qint64 time = entry.fields.recordedAt.sortKey();
        if (!m_entries.contains(entry.id) || timeOf(entry.id) != time) {
            remove(entry.id);
            const auto isNewer = [&](const RecordId &id) { return timeOf(id) > time; };
            m_ids.insert(std::partition_point(m_ids.cbegin(), m_ids.cend(), isNewer), entry.id);
        }
        m_entries.insert(entry.id, entry.toRecord());
    }

    void remove(const RecordId &id)
    {
        if (m_entries.remove(id))
            m_ids.removeOne(id);
    }

    qint64 count() const { return m_ids.size(); }

    Result<QList<RecordId>> ids(const Query &query, const Progress & = {}) const override
    {
        if (shouldFail)
            return injectedError();
        // Query::matches() and Query::precedes() would slow down the tests with long, unfiltered lists.
        const QueryData &data = QueryData::of(query);
        const bool isFiltered =
            !data.conditions.isEmpty() || !data.search.isEmpty() || data.syncStates || data.errorCode;
        QList<RecordId> found = m_ids;
        found.removeIf(
            [&](const RecordId &id) { return isFiltered ? !query.matches(at(id)) : at(id).deleted; });
        if (data.orders.size() > 1)
            std::stable_sort(found.begin(), found.end(), [&](const RecordId &a, const RecordId &b) {
                return query.precedes(at(a), at(b));
            });
        else if (data.orders.first().direction == Qt::AscendingOrder)
            std::reverse(found.begin(), found.end());
        return found.mid(0, data.limit);
    }

    IdScan idScan(const Query &query) const override
    {
        ++scanCount;
        return [snapshot = *this, query](const Progress &progress) {
            if (snapshot.onScan)
                snapshot.onScan(progress);
            return snapshot.ids(query);
        };
    }

    Result<QList<Record>> recordsById(const QString &, const QList<RecordId> &wanted) const override
    {
        if (shouldFail)
            return injectedError();
        QList<Record> result;
        for (const RecordId &id : wanted) {
            if (m_entries.contains(id))
                result.append(at(id));
        }
        fetchedCount += result.size();
        return result;
    }

    mutable qint64 fetchedCount = 0; ///< Entries returned by recordsById().
    mutable int scanCount = 0;       ///< Calls of idScan().
    bool shouldFail = false;
    /// Called in the worker thread at the start of a scan, after its snapshot was taken.
    std::function<void(const Progress &progress)> onScan;

private:
    static Error injectedError() { return {ErrorKind::StoreUnavailable, QStringLiteral("injected failure")}; }
    const Record &at(const RecordId &id) const { return *m_entries.constFind(id); }
    qint64 timeOf(const RecordId &id) const
    {
        return entryCollection().derivedField(sortKeyField)->compute(at(id).fields);
    }

    QHash<RecordId, Record> m_entries;
    QList<RecordId> m_ids; ///< Newest first.
};

} // namespace daybook
