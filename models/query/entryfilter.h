#pragma once

#include "models/query/entryorder.h"

#include <QDate>

namespace daybook {

/// Selects the entries that a list shows.
struct EntryFilter
{
    /// Entries with a pending deletion match every value except All.
    enum class Sync { All, NotSynced, NeedsAttention, Conflicts };

    Sync sync = Sync::All;
    QString search{}; ///< see TrackerDisplay::search()
    std::optional<RecordId> trackerId{};
    std::optional<QString> errorCode{}; ///< matches SyncStatus::errorCode
    QDate from{};                       ///< the first day according to EntryTime::day(); unbounded if null
    QDate to{};                         ///< the last day, inclusive; unbounded if null
    int dayStartHour = 0;
    TrackerDisplay trackers{};      ///< needed only for `search`
    std::optional<QString> label{}; ///< compared ignoring case; also selects a part of a split payment

    /// Returns the query for the matching entries. For a list that is sorted by time and has no search or
    /// sync filter, the cost is proportional to the number of entries that are read.
    Query toQuery(const EntryOrder &order = {}) const;
    bool matches(const Entry &entry) const { return toQuery().matches(entry.toRecord()); }

    bool operator==(const EntryFilter &) const = default;
};

} // namespace daybook
