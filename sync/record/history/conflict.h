#pragma once

#include <DaybookSync/RecordDetails>

namespace daybook {

/// The local and server states of a record whose concurrent changes cannot be merged automatically.
struct DAYBOOKSYNC_EXPORT RecordConflict
{
    RecordId id;
    std::optional<Fields> base;          ///< the merge base; empty if unknown
    std::optional<Fields> local;         ///< empty if the record was deleted locally
    std::optional<Fields> remote;        ///< empty if the record no longer exists on the server
    std::optional<qint64> serverVersion; ///< empty if the server has no version of the record
    Collection collection = {};
    bool isRaisedByRepair = false; ///< the server lost a state that this device had synced
    /// False if `base` may not be an ancestor of both sides. Each difference is then a conflict.
    bool isBaseReliable = true;

    /// Returns the fields in which the user must choose a side, or an empty list if one side is a deletion.
    QStringList conflictingFields() const;

    bool operator==(const RecordConflict &) const = default;
};

/// Returns the conflict of the record in \p details, or no value if the record has no conflict.
DAYBOOKSYNC_EXPORT std::optional<RecordConflict> findConflict(const RecordDetails &details);

/// The user's resolution of a RecordConflict. Fields that the collection does not describe keep their values
/// from the server.
struct ConflictResolution
{
    RecordId id;
    std::optional<qint64> serverVersion; ///< the server version that the user compared with
    std::optional<Fields> fields;        ///< the resolved fields; empty to delete the record
    std::optional<Fields> duplicate;     ///< if set, saved as an additional new record

    bool operator==(const ConflictResolution &) const = default;
};

/// Returns the resolution of \p conflict that keeps the version \p kept.
///
/// KeptVersion::Local and KeptVersion::Remote apply only to the conflicting fields, and the other changes of
/// both sides are merged. They apply to the whole record if the merged record would be invalid.
///
/// Returns no value for KeptVersion::Both if the collection has Collection::implicitState, because a record
/// with a natural key cannot exist twice.
DAYBOOKSYNC_EXPORT std::optional<ConflictResolution> makeResolution(const RecordConflict &conflict,
                                                                    KeptVersion kept);

} // namespace daybook
