#pragma once

#include <DaybookSync/Operation>
#include <DaybookSync/Record>

#include <QList>

namespace daybook {

/// An operation and its attempts, oldest first.
struct OperationDetails
{
    Operation operation;
    QList<Attempt> attempts;

    bool operator==(const OperationDetails &) const = default;
};

/// The reason why a revision was replaced. The values are stored in the database and must not change.
enum class RevisionReason {
    Edited = 0,
    Deleted = 1,
    Merged = 2,           ///< a three-way merge applied changes from the server
    ChangedRemotely = 3,  ///< another device changed the record
    Discarded = 4,        ///< the user discarded the change
    ConflictResolved = 5, ///< the revision is the losing side of a conflict
    BulkInsertUndone = 6, ///< the user undid the bulk insertion that added the record
};

/// An earlier state of a record.
struct Revision
{
    RevisionReason reason = RevisionReason::Edited;
    Instant replacedAt;
    std::optional<qint64> version; ///< the server version at that time
    Fields fields;

    bool operator==(const Revision &) const = default;
};

/// A deleted record that can still be restored.
struct DeletedRecord
{
    RecordId id;
    Revision revision; ///< the last state of the record
};

/// A record with its sync history and its earlier revisions.
struct RecordDetails
{
    Record record;
    QList<OperationDetails> operations; ///< oldest first
    QList<Revision> revisions{};        ///< the most recent revisions, newest first

    bool operator==(const RecordDetails &) const = default;
};

} // namespace daybook
