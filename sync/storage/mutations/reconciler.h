#pragma once

#include "sync/storage/tables/storecontext.h"

#include <QSet>

namespace daybook {

struct Acknowledgment;
struct Lease;

/// Applies the server's responses to the records and the operation queue. Use it only in the thread that owns
/// its StoreContext.
class Reconciler
{
public:
    explicit Reconciler(StoreContext &context) : m_context(context) {}

    /// Marks operations as done, regardless of their current state. Each operation must belong to a different
    /// record.
    ///
    /// If an operation has been superseded, discarded or canceled, a compensating operation is queued, so
    /// that the server converges on the local state. Otherwise, if the server has adjusted the sent values,
    /// the record adopts the adjustment.
    Result<void> acknowledge(Transaction &transaction, const QList<Acknowledgment> &acknowledgments);
    /// Handles a conflict response to the leased \p operation. \p server is the current server state, or
    /// empty if the record does not exist there.
    ///
    /// The operation is superseded by a merge, stays in conflict, or is done if the server already has the
    /// desired state.
    Result<void> handleConflict(Transaction &transaction, const Operation &operation,
                                const AttemptOutcome &outcome, const std::optional<ServerState> &server);
    /// Merges the conflict of \p head, for which isMergePostponed() is true, if the descriptor accepts the
    /// result now. Call this after the descriptor or the server state may have changed.
    Result<void> retryPostponedMerge(Transaction &transaction, const Operation &head);
    /// Makes the operation pending again and returns true if a parallel request has delivered another state
    /// than \p server. A failover between the two requests would make their versions incomparable. The next
    /// attempt carries both checkpoints, and the server replays its response.
    Result<bool> postponeIfUnordered(Transaction &transaction, const Lease &lease,
                                     const std::optional<ServerState> &server);

private:
    Result<QSet<RecordId>> acknowledgeUnchanged(Transaction &transaction,
                                                const QList<Acknowledgment> &acknowledgments);
    Result<void> acknowledge(Transaction &transaction, const Acknowledgment &acknowledgment);
    Result<void> acknowledgeLate(Transaction &transaction, const Acknowledgment &acknowledgment,
                                 const std::optional<Operation> &operation);
    Result<void> adoptAdjustment(Transaction &transaction, const Operation &sent,
                                 const ServerState &response);
    Result<void> revertAdjusted(Transaction &transaction, const Operation &canceled, qint64 version);
    Result<void> updateServerState(Transaction &transaction, const RecordId &id,
                                   const std::optional<ServerState> &server);
    Result<std::optional<Operation>> findOperation(const Operation &operation) const;
    Result<bool> needsCompensation(const Acknowledgment &acknowledgment,
                                   const std::optional<Operation> &operation,
                                   const std::optional<Record> &record) const;
    Result<bool> isRepeatedFalseConflict(const Operation &operation,
                                         const std::optional<ServerState> &server) const;
    Result<void> setErrorCode(Transaction &transaction, const Operation &operation, const QString &code);
    Result<void> markDone(Transaction &transaction, const Operation &operation, qint64 version);
    Result<void> compensate(Transaction &transaction, const Record &local, const ServerState &acknowledged);
    Result<void> merge(Transaction &transaction, const Operation &conflicting, const Record &record);
    Result<void> applyMerge(Transaction &transaction, const Record &record, const Fields &merged);

    StoreContext &m_context;
};

} // namespace daybook
