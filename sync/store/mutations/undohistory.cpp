#include "sync/store/mutations/undohistory.h"

namespace daybook {

void UndoHistory::record(IntentKind kind, const QList<EntryChange> &changes)
{
    m_undo.append({kind, changes});
    m_redo.clear();
    forgetOldest();
    update();
}

void UndoHistory::append(const UndoHistory &later)
{
    m_undo += later.m_undo;
    if (later.m_state != UndoState())
        m_redo = later.m_redo;
    forgetOldest();
    update();
}

QList<EntryChange> UndoHistory::next(Way way) const
{
    const Intents &intents = way == Way::Undo ? m_undo : m_redo;
    return intents.isEmpty() ? QList<EntryChange>() : intents.last().changes;
}

void UndoHistory::tookBack(Way way, const QList<EntryChange> &made, const QList<EntryChange> &left)
{
    Intents &from = intents(way);
    const IntentKind kind = from.last().kind;
    if (left.isEmpty())
        from.removeLast();
    else
        from.last().changes = left;
    if (!made.isEmpty())
        intents(way == Way::Undo ? Way::Redo : Way::Undo).append({kind, made});
    update();
}

void UndoHistory::rename(const ClientEntryId &from, const ClientEntryId &to)
{
    for (Intents *intents : {&m_undo, &m_redo})
        for (RecordedIntent &intent : *intents)
            for (EntryChange &change : intent.changes)
                if (change.id == from)
                    change.id = to;
}

void UndoHistory::forgetOldest()
{
    qsizetype changes = 0;
    for (const RecordedIntent &intent : std::as_const(m_undo))
        changes += intent.changes.size();
    while (m_undo.size() > maximumIntents || changes > maximumChanges)
        changes -= m_undo.takeFirst().changes.size();
}

void UndoHistory::update()
{
    const auto lastKind = [](const Intents &intents) {
        return intents.isEmpty() ? std::nullopt : std::optional(intents.last().kind);
    };
    const auto lastSize = [](const Intents &intents) {
        return intents.isEmpty() ? 1 : intents.last().changes.size();
    };
    m_state = {lastKind(m_undo), lastKind(m_redo), lastSize(m_undo), lastSize(m_redo)};
}

} // namespace daybook
