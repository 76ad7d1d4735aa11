#pragma once

#include "models/entry/entry.h"

#include <QDate>

namespace daybook {

/// Selects the entries that a list shows.
struct EntryFilter
{
    /// Entries with a pending deletion match every value except All.
    enum class Sync { All, NotSynced, NeedsAttention, Conflicts };

    Sync sync = Sync::All;
    QString search{}; ///< each word must occur in a text field; see TextSearch
    std::optional<QString> category{};
    std::optional<QString> errorCode{}; ///< matches SyncStatus::errorCode
    QDate from{}; ///< the first date, in the UTC offset of each entry; unbounded if null
    QDate to{};   ///< the last date, inclusive; unbounded if null

    bool matches(const Entry &entry) const;

    bool operator==(const EntryFilter &) const = default;
};

} // namespace daybook
