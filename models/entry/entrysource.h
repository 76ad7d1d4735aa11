#pragma once

#include "models/entry/entry.h"

#include <QList>

namespace daybook {

/// Selects the entries that a list shows.
struct EntryFilter
{
    enum class Sync { All, NotSynced, NeedsAttention, Conflicts };

    Sync sync = Sync::All;
    QString search; ///< each word must start a word in the category or note, ignoring case and accents
    std::optional<QString> category{};
    std::optional<QString> errorCode{}; ///< matches SyncStatus::errorCode

    bool operator==(const EntryFilter &) const = default;
};

/// The unique sort key of an entry. It changes only if the entry's time changes.
struct EntryKey
{
    qint64 position = 0;

    bool operator==(const EntryKey &) const = default;
};

inline EntryKey keyOf(const Entry &entry) { return {entry.position}; }

/// Returns true if \p a precedes \p b in a list that is sorted newest first.
inline bool comesBefore(const EntryKey &a, const EntryKey &b) { return a.position > b.position; }

/// Returns the key immediately before \p key. A range that ends at the result excludes \p key.
inline EntryKey keyBefore(const EntryKey &key) { return {key.position + 1}; }

/// A range of consecutive entries in a list.
struct EntryRange
{
    qint64 count = 0;
    std::optional<EntryKey> last; ///< key of the last entry; empty if the range is empty

    bool operator==(const EntryRange &) const = default;
};

/// The interface through which item models read the entries of one account, newest first.
///
/// Entries with a pending deletion are included only if EntryFilter::sync is not Sync::All. Use an instance
/// only in the thread that created it.
class EntrySource
{
public:
    virtual ~EntrySource() = default;

    /// Returns up to \p limit entries that follow \p after, after skipping \p skip entries.
    ///
    /// Starts at the newest entry if \p after is empty. The cost depends on \p limit and \p skip, not on the
    /// length of the list.
    virtual Result<QList<Entry>> entriesAfter(const EntryFilter &filter, const std::optional<EntryKey> &after,
                                              int limit, qint64 skip = 0) const = 0;
    /// Counts up to \p limit entries that follow \p after, up to and including \p until if it is set.
    ///
    /// The limit lets callers count a long list in batches without blocking the event loop.
    virtual Result<EntryRange> countRange(const EntryFilter &filter, const std::optional<EntryKey> &after,
                                          qint64 limit, const std::optional<EntryKey> &until = {}) const = 0;
    /// Returns the entries in \p ids that match \p filter, in no particular order.
    virtual Result<QList<Entry>> entriesById(const EntryFilter &filter,
                                             const QList<ClientEntryId> &ids) const = 0;
};

} // namespace daybook
