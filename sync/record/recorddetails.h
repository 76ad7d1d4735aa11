#pragma once

#include "sync/record/attempt.h"
#include "sync/record/operation.h"
#include "sync/record/record.h"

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

/// The number of records that failed to sync with the same error code.
struct FailureGroup
{
    QString errorCode; ///< empty if a newer version of the library created the operations
    qint64 recordCount = 0;

    bool operator==(const FailureGroup &) const = default;
};

/// The number of records that match each sync filter.
struct RecordCounts
{
    qint64 notSynced = 0;
    qint64 needAttention = 0;
    qint64 conflicts = 0;

    bool operator==(const RecordCounts &) const = default;
};

/// The effect of one mutation on a record.
struct RecordChange
{
    RecordId id;
    std::optional<Fields> before; ///< empty if the record was created
    std::optional<Fields> after;  ///< empty if the record was deleted
    QString collection;

    bool operator==(const RecordChange &) const = default;
};

/// The kind of a mutation that can be undone or redone.
enum class MutationKind { Add, Edit, Delete, BulkInsert };

/// Describes the next undo step and the next redo step. A kind is empty if there is no such step.
struct UndoState
{
    std::optional<MutationKind> undo;
    std::optional<MutationKind> redo;
    qsizetype undoRecordCount = 1; ///< records that the step affects
    qsizetype redoRecordCount = 1;
    QString undoCollection = {}; ///< the collection of the first record that the step affects
    QString redoCollection = {};

    bool operator==(const UndoState &) const = default;
};

} // namespace daybook
