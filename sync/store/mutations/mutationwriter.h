#pragma once

#include "sync/record/conflict.h"
#include "sync/store/mutations/coalescing.h"
#include "sync/store/mutations/undohistory.h"
#include "sync/store/storecontext.h"

namespace daybook {

/// The server's version of what is shown; empty where it has none.
std::optional<qint64> serverVersion(const Entry &entry);

/// Writes what a person wants of an entry: the entry, its past and its operations. In the local-only account
/// there are no operations. **Thread:** that of the tables.
class IntentWriter
{
public:
    explicit IntentWriter(AccountTables &tables) : m_tables(tables) {}

    /// What an intent changed, as far as it can be taken back: nothing where it changed nothing, or what was
    /// in conflict, since that could write over the other side.
    using Undoable = std::optional<EntryChange>;
    Result<void> add(Transaction &transaction, const ClientEntryId &id, const EntryFields &fields,
                     bool mayExistOnServer = false);
    Result<Undoable> edit(Transaction &transaction, const EntryEdit &edit);
    Result<Undoable> remove(Transaction &transaction, const ClientEntryId &id);
    /// What is kept apart becomes the entry \p apart. Stale where the entry is not in conflict any more, or
    /// with another version than was decided about.
    Result<void> decide(Transaction &transaction, const ConflictDecision &decision,
                        const ClientEntryId &apart);

    /// What stands between the entry and the server.
    Result<Unfinished> unfinished(const ClientEntryId &id) const;
    /// An edit or a deletion, also of what is shown as deleted: that comes back or stays so.
    Result<void> write(Transaction &transaction, const Entry &before, const Intent &intent,
                       const Unfinished &unfinished);
    /// With the same id: the server replays what it did, and does not remember that it refused.
    Result<void> sendAgain(Transaction &transaction, const Operation &held);
    /// Whether the server has it decides how things go on, so it is asked soon.
    Result<void> giveUp(Transaction &transaction, const Operation &head);

private:
    Result<Entry> shownEntry(const ClientEntryId &id) const;
    Result<void> keepPast(Transaction &transaction, const Entry &before, const Intent &intent,
                          const Unfinished &unfinished);
    Result<void> queue(Transaction &transaction, const Entry &before, const Intent &intent,
                       const Unfinished &unfinished);

    AccountTables &m_tables;
};

} // namespace daybook
