#pragma once

#include "sync/record/recorddetails.h"

namespace daybook {

/// What an entry became here and on the server, where the two cannot be brought together by themselves.
struct EntryConflict
{
    ClientEntryId id;
    std::optional<EntryFields> base;     ///< before both changes; empty where that is not known
    std::optional<EntryFields> local;    ///< empty: deleted here
    std::optional<EntryFields> remote;   ///< empty: not there any more
    std::optional<qint64> serverVersion; ///< the server's, of theirs; empty where it has none

    bool operator==(const EntryConflict &) const = default;
};

/// Nothing where the entry is not in conflict.
std::optional<EntryConflict> findConflict(const EntryDetails &details);

/// What a person makes of a conflict.
struct ConflictResolution
{
    ClientEntryId id;
    std::optional<qint64> serverVersion;  ///< the server's version that was decided about
    std::optional<EntryFields> fields;    ///< what the entry becomes; empty: it shall be gone
    std::optional<EntryFields> duplicate; ///< what is kept as an entry of its own beside it

    bool operator==(const ConflictResolution &) const = default;
};

} // namespace daybook

Q_DECLARE_METATYPE(daybook::ConflictResolution)
