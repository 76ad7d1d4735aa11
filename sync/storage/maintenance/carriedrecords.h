#pragma once

#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/Progress>
#include <DaybookSync/Result>

namespace daybook {

/// The state of a record in a database that was synced with another server, or with none.
struct CarriedRecord
{
    /// Describes how `local` relates to `server`.
    enum class Relation {
        Original,   ///< the record was never changed, so any other state of it is newer
        Descendant, ///< `local` equals `server`, or is an unsent change of it
        Conflict,   ///< the user must choose one of them
    };

    QString collection; ///< can be empty if both states are empty
    RecordId id;
    std::optional<Fields> local = {};  ///< empty if the record is deleted
    std::optional<Fields> server = {}; ///< empty if that server lacked the record, or had deleted it
    Relation relation = Relation::Descendant;
};

/// Counts the records of carryRecords().
struct CarryReport
{
    qint64 written = 0;     ///< added, changed or deleted
    qint64 known = 0;       ///< the account has this state or a later one
    qint64 conflicting = 0; ///< the user must choose between two states
};

/// Writes \p records to the account of \p database under their ids. Other devices may carry the same records.
///
/// An unsent change is applied if the account has the state on which it is based. Two other states become a
/// conflict during the next sync; the local-only account keeps the second one as a revision.
///
/// Validates all records first, and then writes batches. After a failure, calling it again writes the rest.
DAYBOOKSYNC_EXPORT Result<CarryReport> carryRecords(const DatabaseHandle &database,
                                                    QList<CarriedRecord> records, const Progress &progress);

} // namespace daybook
