#pragma once

#include <DaybookSync/RecordChange>

#include <QList>

namespace daybook {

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
