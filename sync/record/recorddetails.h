#pragma once

#include <DaybookSync/Operation>
#include <DaybookSync/Record>

#include <QList>

/// \file
/// The history of a record: its revisions, its conflict and the undo stack.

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

/// Specifies the side of a conflict that the user keeps.
enum class KeptVersion {
    Local,
    Remote,
    Both, ///< the record takes the server state, and the local state, unless deleted, becomes a new record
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

/// Holds the undo and redo stacks of a RecordStore in memory.
///
/// The redo stack stores the inverse changes that undo made, so redo is the same operation as undo.
class DAYBOOKSYNC_EXPORT UndoHistory
{
public:
    enum class Direction { Undo, Redo };
    /// Specifies how the changes of a mutation depend on each other.
    enum class Dependency {
        None,
        Sequence,    ///< A record has several changes, so they are reverted in reverse order.
        Transaction, ///< Like Sequence, but all changes are reverted or none.
    };

    // The oldest mutations are dropped beyond these limits.
    static constexpr qsizetype maxMutations = 100;
    static constexpr qsizetype maxChanges = 200'000; ///< total over all mutations

    const UndoState &state() const { return m_state; }

    /// Pushes a new mutation and clears the redo stack.
    void record(MutationKind kind, const QList<RecordChange> &changes,
                Dependency dependency = Dependency::None);

    /// Appends the mutations of \p later, which were made after all mutations in this history.
    void append(const UndoHistory &later);

    /// Returns the changes to revert next, or an empty list if the stack is empty.
    QList<RecordChange> next(Direction direction) const;
    Dependency nextDependency(Direction direction) const; ///< next() must not be empty
    /// Records that next() was reverted by \p inverse, which is pushed on the opposite stack. The
    /// \p remaining changes stay on the original stack.
    void markReverted(Direction direction, const QList<RecordChange> &inverse,
                      const QList<RecordChange> &remaining);

private:
    struct RecordedMutation
    {
        MutationKind kind;
        QList<RecordChange> changes; ///< in the order in which they are reverted
        Dependency dependency = Dependency::None;
    };
    using MutationStack = QList<RecordedMutation>;

    MutationStack &stack(Direction direction) { return direction == Direction::Undo ? m_undo : m_redo; }
    void trim();
    void updateState();

    MutationStack m_undo; ///< both stacks are oldest first
    MutationStack m_redo;
    UndoState m_state;
};

} // namespace daybook
