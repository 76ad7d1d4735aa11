#pragma once

#include "sync/record/recorddetails.h"

namespace daybook {

/// The local and server states of an entry whose concurrent changes cannot be merged automatically.
struct EntryConflict
{
    ClientEntryId id;
    std::optional<EntryFields> base;     ///< the merge base; empty if unknown
    std::optional<EntryFields> local;    ///< empty if the entry was deleted locally
    std::optional<EntryFields> remote;   ///< empty if the entry no longer exists on the server
    std::optional<qint64> serverVersion; ///< empty if the server has no version of the entry

    bool operator==(const EntryConflict &) const = default;
};

/// Returns the conflict of the entry in \p details, or no value if the entry has no conflict.
std::optional<EntryConflict> findConflict(const EntryDetails &details);

/// The user's resolution of an EntryConflict.
struct ConflictResolution
{
    ClientEntryId id;
    std::optional<qint64> serverVersion;  ///< the server version that the user compared with
    std::optional<EntryFields> fields;    ///< the resolved fields; empty to delete the entry
    std::optional<EntryFields> duplicate; ///< if set, saved as an additional new entry

    bool operator==(const ConflictResolution &) const = default;
};

} // namespace daybook

Q_DECLARE_METATYPE(daybook::ConflictResolution)
