#pragma once

#include "sync/record/recorddetails.h"

#include <QList>

namespace daybook {

/// The person's last intents, to be taken back and done again, the latest first. What was taken back is kept
/// as the change that did so; taking that one back is doing it again.
/// **Owner:** EntryStore, so that it ends with the account's session. In memory only.
class UndoHistory
{
public:
    enum class Direction { Undo, Redo };

    // The oldest are forgotten beyond these.
    static constexpr qsizetype maxMutations = 100;
    static constexpr qsizetype maxChanges = 100'000; ///< of all intents together

    const UndoState &state() const { return m_state; }

    /// A new intent: what was taken back before cannot be done again any more.
    void record(MutationKind kind, const QList<EntryChange> &changes);

    /// What was done after all this.
    void append(const UndoHistory &later);

    /// The changes to take back next; empty where there are none.
    QList<EntryChange> next(Direction direction) const;
    /// next() was taken back by the changes \p made; \p left of it stays to be taken back later, the rest is
    /// forgotten.
    void markReverted(Direction direction, const QList<EntryChange> &inverse,
                      const QList<EntryChange> &remaining);
    /// An entry came back under another id.
    void rename(const ClientEntryId &from, const ClientEntryId &to);

private:
    struct RecordedMutation
    {
        MutationKind kind;
        QList<EntryChange> changes;
    };
    using MutationStack = QList<RecordedMutation>;

    MutationStack &stack(Direction direction) { return direction == Direction::Undo ? m_undo : m_redo; }
    void trim();
    void updateState();

    MutationStack m_undo; ///< oldest first, as m_redo
    MutationStack m_redo;
    UndoState m_state;
};

} // namespace daybook
