#pragma once

#include "sync/core/ids.h"
#include "sync/record/fields.h"

namespace daybook {

/// A record for RecordStore::insert().
struct NewRecord
{
    RecordId id; ///< null to generate an id
    Fields fields;
};

/// Describes whether an account uses a record id, as far as this device knows.
enum class IdState {
    Unused,
    Present, ///< a record has the id; this includes a deletion that is in conflict
    Deleted, ///< the local-only account remembers only the deletions of RecordId::derived() ids
};

/// Specifies what happens if a new record has an id that is already in use.
struct InsertPolicy
{
    /// Applies to IdState::Present.
    enum class IfPresent { Keep, Overwrite };
    /// Applies to IdState::Deleted.
    enum class IfDeleted {
        Skip,
        Restore,
        /// Restores the record if this device has deleted it. Otherwise the record is created, and the
        /// deletion on the server becomes a conflict.
        RestoreOwn,
    };
    /// Applies if the next sync finds other values or a deletion under the id.
    enum class IfOnServer {
        /// The user decides, unless Collection::mergeCreates combines the records. The creation cannot be
        /// undone, because that could delete the record of another device.
        Conflict,
        Adopt, ///< the record takes the server state, unless it has been changed since its creation
    };

    IfPresent ifPresent = IfPresent::Keep;
    IfDeleted ifDeleted = IfDeleted::Skip;
    IfOnServer ifOnServer = IfOnServer::Conflict;
};

/// The effect of inserting one record.
enum class InsertOutcome { Created, Restored, Overwritten, Kept, Skipped };

/// The id and the effect of an inserted record.
struct InsertResult
{
    RecordId id;
    InsertOutcome outcome = InsertOutcome::Created;
};

} // namespace daybook
