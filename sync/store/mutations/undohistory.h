#pragma once

#include "sync/record/recorddetails.h"

#include <QList>

namespace daybook {

/// The person's last intents, to be taken back and done again, the latest first. What was taken back is kept
/// as the change that did so; taking that one back is doing it again.
/// **Owner:** AccountStore, so that it ends with the account's session. In memory only.
class UndoHistory
{
public:
    enum class Way { Undo, Redo };

    // The oldest are forgotten beyond these.
    static constexpr qsizetype maximumIntents = 100;
    static constexpr qsizetype maximumChanges = 100'000; ///< of all intents together

    const UndoState &state() const { return m_state; }

    /// A new intent: what was taken back before cannot be done again any more.
    void record(IntentKind kind, const QList<EntryChange> &changes);

    /// What was done after all this.
    void append(const UndoHistory &later);

    /// The changes to take back next; empty where there are none.
    QList<EntryChange> next(Way way) const;
    /// next() was taken back by the changes \p made; \p left of it stays to be taken back later, the rest is
    /// forgotten.
    void tookBack(Way way, const QList<EntryChange> &made, const QList<EntryChange> &left);
    /// An entry came back under another id.
    void rename(const ClientEntryId &from, const ClientEntryId &to);

private:
    struct RecordedIntent
    {
        IntentKind kind;
        QList<EntryChange> changes;
    };
    using Intents = QList<RecordedIntent>;

    Intents &intents(Way way) { return way == Way::Undo ? m_undo : m_redo; }
    void forgetOldest();
    void update();

    Intents m_undo; ///< oldest first, as m_redo
    Intents m_redo;
    UndoState m_state;
};

} // namespace daybook
