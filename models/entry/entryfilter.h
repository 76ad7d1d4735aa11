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
    QString search{};                   ///< each word must occur in a text field; see TextSearch
    std::optional<QString> category{};  ///< the key of a tracker; compared after foldCategory()
    std::optional<QString> errorCode{}; ///< matches SyncStatus::errorCode
    QDate from{};                       ///< the first day according to entryDay(); unbounded if null
    QDate to{};                         ///< the last day, inclusive; unbounded if null
    int dayStartHour = 0;

    bool matches(const Entry &entry) const;

    bool operator==(const EntryFilter &) const = default;
};

} // namespace daybook
