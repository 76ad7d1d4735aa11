#pragma once

#include "sync/store/mutations/mutationwriter.h"
#include "sync/store/mutations/undohistory.h"

#include <utility>

namespace daybook {

/// What became of changes that were to be taken back. The others are left alone, since what is shown is not
/// what they made of it.
struct TakenBack
{
    QList<EntryChange> made;                                ///< what took them back
    QList<std::pair<ClientEntryId, ClientEntryId>> renamed; ///< came back as a new entry
    bool isInConflict = false; ///< one is left alone since a person has to decide about it first

    void operator+=(const TakenBack &other);
    /// Stale unless all of the \p wanted changes were taken back.
    Result<void> outcome(qsizetype wanted) const;
};

/// Takes intents back: each as an intent of its own, provided that nobody changed the entry since.
/// **Thread:** that of the tables.
class UndoWriter
{
public:
    UndoWriter(AccountTables &tables, IntentWriter &writer) : m_tables(tables), m_writer(writer) {}

    Result<TakenBack> takeBack(Transaction &transaction, const QList<EntryChange> &changes);
    /// Undoes the pending deletion of entry \p id. Fails with Stale if there is none.
    Result<TakenBack> undoDeletion(Transaction &transaction, const ClientEntryId &id);

private:
    Result<void> takeBack(Transaction &transaction, const EntryChange &change, TakenBack &taken);
    Result<void> yield(Transaction &transaction, const EntryChange &change, const Entry &shown,
                       const Unfinished &unfinished, TakenBack &taken);
    Result<void> bringBack(Transaction &transaction, const EntryChange &deletion, const Entry &known,
                           TakenBack &taken);
    Result<void> makeAgain(Transaction &transaction, const EntryChange &deletion, TakenBack &taken);
    Result<bool> mayBeKnownThere(const ClientEntryId &id) const;

    AccountTables &m_tables;
    IntentWriter &m_writer;
};

} // namespace daybook
