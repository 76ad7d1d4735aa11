#pragma once

#include "models/entry/entrysource.h"

#include <algorithm>

namespace daybook {

/// An in-memory EntrySource for short lists. Applies filters with a linear scan.
class ListEntrySource final : public EntrySource
{
public:
    /// Inserts \p entry, or replaces the entry with the same ID.
    void put(Entry entry)
    {
        m_entries.removeIf([&entry](const Entry &other) { return other.id == entry.id; });
        entry.position = toEpochMilliseconds(entry.fields.recordedAt.instant) * 32768;
        const auto position = std::find_if(m_entries.begin(), m_entries.end(), [&entry](const Entry &other) {
            return comesBefore(keyOf(entry), keyOf(other));
        });
        m_entries.insert(position, entry);
    }

    void remove(const ClientEntryId &id)
    {
        m_entries.removeIf([&id](const Entry &entry) { return entry.id == id; });
    }

    Result<QList<Entry>> entriesAfter(const EntryFilter &filter, const std::optional<EntryKey> &after,
                                      int limit, qint64 skip = 0) const override
    {
        QList<Entry> result;
        for (const Entry &entry : m_entries) {
            if (!matches(filter, entry) || (after && !comesBefore(*after, keyOf(entry))) || skip-- > 0)
                continue;
            if (result.size() < limit)
                result.append(entry);
        }
        return result;
    }

    Result<EntryRange> countRange(const EntryFilter &filter, const std::optional<EntryKey> &after,
                                  qint64 limit, const std::optional<EntryKey> &until = {}) const override
    {
        EntryRange range;
        const auto entries = entriesAfter(filter, after, static_cast<int>(limit));
        for (const Entry &entry : *entries) {
            if (until && comesBefore(*until, keyOf(entry)))
                break;
            ++range.count;
            range.last = keyOf(entry);
        }
        return range;
    }

    Result<QList<Entry>> entriesById(const EntryFilter &filter,
                                     const QList<ClientEntryId> &ids) const override
    {
        QList<Entry> result;
        std::copy_if(m_entries.begin(), m_entries.end(), std::back_inserter(result),
                     [&](const Entry &entry) { return ids.contains(entry.id) && matches(filter, entry); });
        return result;
    }

private:
    static bool matches(const EntryFilter &filter, const Entry &entry)
    {
        const SyncState state = entry.sync.state;
        const bool matchesState =
            filter.sync == EntryFilter::Sync::All ||
            (filter.sync == EntryFilter::Sync::NotSynced && isUnsynced(state)) ||
            (filter.sync == EntryFilter::Sync::NeedsAttention && state == SyncState::NeedsAttention) ||
            (filter.sync == EntryFilter::Sync::Conflicts && state == SyncState::Conflict);
        const QString text = entry.fields.category + QLatin1Char(' ') + entry.fields.note;
        return matchesState && text.contains(filter.search, Qt::CaseInsensitive) &&
               (!filter.category || *filter.category == entry.fields.category) &&
               (!filter.errorCode || *filter.errorCode == entry.sync.errorCode);
    }

    QList<Entry> m_entries; ///< Newest first.
};

} // namespace daybook
