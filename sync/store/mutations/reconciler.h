#pragma once

#include "sync/store/storecontext.h"

#include <QSet>

namespace daybook {

struct Acknowledgment;

/// Brings what the server said about an operation into the account's tables. **Thread:** that of the tables.
class Reconciler
{
public:
    explicit Reconciler(StoreContext &context) : m_context(context) {}

    /// The server has these operations, each of another entry, in whatever state they are here by now. Where
    /// one was superseded or discarded meanwhile, or perhaps was, another one is queued, so that the server
    /// ends with what the person sees.
    Result<void> acknowledge(Transaction &transaction, const QList<Acknowledgment> &acknowledgments);
    /// The server did not execute the operation (being sent), because the entry there is \p server now, or
    /// nothing. Ends as one merged operation, in conflict, or as done where both want the same.
    Result<void> handleConflict(Transaction &transaction, const Operation &operation,
                                const AttemptOutcome &outcome, const std::optional<ServerState> &server);

private:
    Result<QSet<ClientEntryId>> acknowledgeUnchanged(Transaction &transaction,
                                                     const QList<Acknowledgment> &acknowledgments);
    Result<void> acknowledge(Transaction &transaction, const Acknowledgment &acknowledgment);
    Result<void> acknowledgeLate(Transaction &transaction, const Acknowledgment &acknowledgment,
                                 const std::optional<Operation> &operation);
    Result<void> updateServerState(Transaction &transaction, const ClientEntryId &id,
                                   const std::optional<ServerState> &server);
    Result<bool> transition(Transaction &transaction, Operation &operation, OperationState state);
    Result<void> markDone(Transaction &transaction, Operation operation, qint64 version);
    Result<void> compensate(Transaction &transaction, const Entry &local, const ServerState &acknowledged);
    Result<void> merge(Transaction &transaction, const Operation &conflicting, const Entry &entry);
    Result<void> restoreDeleted(Transaction &transaction, const Operation &conflicting, const Entry &entry);

    StoreContext &m_context;
};

} // namespace daybook
