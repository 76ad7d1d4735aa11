#pragma once

#include "models/entry/entry.h"

#include <QList>

namespace daybook {

/// Which entries a list shows.
struct EntryFilter
{
    enum class Sync { All, NotSynced, NeedsAttention, Conflicts };

    Sync sync = Sync::All;
    QString search; ///< each word of it must begin one of category or note, whatever its case or accents
    std::optional<QString> category{};
    std::optional<QString> errorCode{}; ///< only entries whose badge has this code

    bool operator==(const EntryFilter &) const = default;
};

/// An entry's place in the list, newest first. No two entries have the same, and it changes only with the
/// entry's time.
struct EntryKey
{
    qint64 position = 0;

    bool operator==(const EntryKey &) const = default;
};

inline EntryKey keyOf(const Entry &entry) { return {entry.position}; }

/// Whether \p a stands above \p b in the list.
inline bool comesBefore(const EntryKey &a, const EntryKey &b) { return a.position > b.position; }

/// Between \p key and whatever stands above it: a stretch until there ends right above the entry.
inline EntryKey keyBefore(const EntryKey &key) { return {key.position + 1}; }

/// A stretch of the list.
struct EntryRange
{
    qint64 count = 0;
    std::optional<EntryKey> last; ///< of the last entry in it; empty where there is none

    bool operator==(const EntryRange &) const = default;
};

/// Where the item models read entries from: the list of one account, newest first.
/// Entries with a pending deletion are included only if EntryFilter::sync is not Sync::All.
/// **Thread:** the one that made it.
class EntrySource
{
public:
    virtual ~EntrySource() = default;

    /// At most \p limit entries behind \p after (from the newest where there is none), the first \p skip
    /// passed over; cost grows with these two, not with the list.
    virtual Result<QList<Entry>> entriesAfter(const EntryFilter &filter, const std::optional<EntryKey> &after,
                                              int limit, qint64 skip = 0) const = 0;
    /// The stretch of at most \p limit entries behind \p after, up to and including \p until where that is
    /// given: a long list is counted piece by piece, so that nobody waits for it.
    virtual Result<EntryRange> countRange(const EntryFilter &filter, const std::optional<EntryKey> &after,
                                          qint64 limit, const std::optional<EntryKey> &until = {}) const = 0;
    /// Those of \p ids that the filter shows, in no particular order.
    virtual Result<QList<Entry>> entriesById(const EntryFilter &filter,
                                             const QList<ClientEntryId> &ids) const = 0;
};

} // namespace daybook
