#pragma once

#include "sync/record/recorddetails.h"

#include <QList>

namespace daybook {

/// Holds the undo and redo stacks of a RecordStore in memory.
///
/// The redo stack stores the inverse changes that undo made, so redo is the same operation as undo.
class UndoHistory
{
public:
    enum class Direction { Undo, Redo };

    // The oldest mutations are dropped beyond these limits.
    static constexpr qsizetype maxMutations = 100;
    static constexpr qsizetype maxChanges = 200'000; ///< total over all mutations

    const UndoState &state() const { return m_state; }

    /// Pushes a new mutation and clears the redo stack. Set \p isSequence if a record has several \p changes,
    /// so that they are reverted in reverse order.
    void record(MutationKind kind, const QList<RecordChange> &changes, bool isSequence = false);

    /// Appends the mutations of \p later, which were made after all mutations in this history.
    void append(const UndoHistory &later);

    /// Returns the changes to revert next, or an empty list if the stack is empty.
    QList<RecordChange> next(Direction direction) const;
    /// Records that next() was reverted by \p inverse, which is pushed on the opposite stack. The
    /// \p remaining changes stay on the original stack.
    void markReverted(Direction direction, const QList<RecordChange> &inverse,
                      const QList<RecordChange> &remaining);

private:
    struct RecordedMutation
    {
        MutationKind kind;
        QList<RecordChange> changes; ///< in the order in which they are reverted
        bool isSequence = false;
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
