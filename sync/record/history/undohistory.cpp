#include "sync/record/history/undohistory.h"

namespace daybook {

namespace {

QList<RecordChange> inRevertOrder(const QList<RecordChange> &changes, UndoHistory::Dependency dependency)
{
    if (dependency == UndoHistory::Dependency::None)
        return changes;
    return QList<RecordChange>(changes.rbegin(), changes.rend());
}

} // namespace

void UndoHistory::record(MutationKind kind, const QList<RecordChange> &changes, Dependency dependency)
{
    m_undo.append({kind, inRevertOrder(changes, dependency), dependency});
    m_redo.clear();
    trim();
    updateState();
}

void UndoHistory::append(const UndoHistory &later)
{
    m_undo += later.m_undo;
    if (later.m_state != UndoState())
        m_redo = later.m_redo;
    trim();
    updateState();
}

QList<RecordChange> UndoHistory::next(Direction direction) const
{
    const MutationStack &mutations = direction == Direction::Undo ? m_undo : m_redo;
    return mutations.isEmpty() ? QList<RecordChange>() : mutations.last().changes;
}

UndoHistory::Dependency UndoHistory::nextDependency(Direction direction) const
{
    return (direction == Direction::Undo ? m_undo : m_redo).last().dependency;
}

void UndoHistory::markReverted(Direction direction, const QList<RecordChange> &inverse,
                               const QList<RecordChange> &remaining)
{
    MutationStack &from = stack(direction);
    const MutationKind kind = from.last().kind;
    const Dependency dependency = from.last().dependency;
    if (remaining.isEmpty())
        from.removeLast();
    else
        from.last().changes = remaining;
    const Direction opposite = direction == Direction::Undo ? Direction::Redo : Direction::Undo;
    if (!inverse.isEmpty())
        stack(opposite).append({kind, inRevertOrder(inverse, dependency), dependency});
    updateState();
}

void UndoHistory::trim()
{
    qsizetype changes = 0;
    for (const RecordedMutation &mutation : std::as_const(m_undo))
        changes += mutation.changes.size();
    // The newest mutation stays regardless of its size, because a large mistake needs undo the most.
    while (m_undo.size() > maxMutations || (changes > maxChanges && m_undo.size() > 1))
        changes -= m_undo.takeFirst().changes.size();
}

void UndoHistory::updateState()
{
    const auto lastKind = [](const MutationStack &mutations) {
        return mutations.isEmpty() ? std::nullopt : std::optional(mutations.last().kind);
    };
    const auto lastSize = [](const MutationStack &mutations) {
        return mutations.isEmpty() ? 1 : mutations.last().changes.size();
    };
    const auto lastCollection = [](const MutationStack &mutations) {
        return mutations.isEmpty() ? QString() : mutations.last().changes.value(0).collection;
    };
    m_state = {lastKind(m_undo), lastKind(m_redo),       lastSize(m_undo),
               lastSize(m_redo), lastCollection(m_undo), lastCollection(m_redo)};
}

} // namespace daybook
