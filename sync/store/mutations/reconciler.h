#pragma once

#include "sync/store/storecontext.h"

#include <QSet>

namespace daybook {

struct Confirmation;

/// Brings what the server said about an operation into the account's tables. **Thread:** that of the tables.
class Reconciler
{
public:
    explicit Reconciler(AccountTables &tables) : m_tables(tables) {}

    /// The server has these operations, each of another entry, in whatever state they are here by now. Where
    /// one was superseded or discarded meanwhile, or perhaps was, another one is queued, so that the server
    /// ends with what the person sees.
    Result<void> confirm(Transaction &transaction, const QList<Confirmation> &confirmations);
    /// The server did not execute the operation (being sent), because the entry there is \p server now, or
    /// nothing. Ends as one merged operation, in conflict, or as done where both want the same.
    Result<void> contest(Transaction &transaction, const Operation &operation, const AttemptEnd &end,
                         const std::optional<ServerState> &server);

private:
    Result<QSet<ClientEntryId>> confirmAsShown(Transaction &transaction,
                                               const QList<Confirmation> &confirmations);
    Result<void> confirm(Transaction &transaction, const Confirmation &confirmation);
    Result<void> confirmLate(Transaction &transaction, const Confirmation &confirmation,
                             const std::optional<Operation> &operation);
    Result<void> takeServerState(Transaction &transaction, const ClientEntryId &id,
                                 const std::optional<ServerState> &server);
    Result<bool> step(Transaction &transaction, Operation &operation, OperationState state);
    Result<void> finish(Transaction &transaction, Operation operation, qint64 version);
    Result<void> compensate(Transaction &transaction, const Entry &seen, const ServerState &proved);
    Result<void> merge(Transaction &transaction, const Operation &contested, const Entry &entry);
    Result<void> bringBack(Transaction &transaction, const Operation &contested, const Entry &entry);

    AccountTables &m_tables;
};

} // namespace daybook
