#pragma once

#include "sync/storage/tables/pulltypes.h"
#include "sync/storage/tables/storecontext.h"

namespace daybook {

/// Repairs the records whose last known server state the server has lost. See "Server rollback" in queue.md
/// for the decision table. Use it only in the thread that owns its StoreContext.
class RollbackRepair
{
public:
    explicit RollbackRepair(StoreContext &context) : m_context(context) {}

    /// Describes the server's state of a record in relation to the state that this client knows.
    enum class Relation {
        Descendant, ///< the same state or a later one; nothing is lost
        Ancestor,   ///< an earlier state, or no state; the later changes are lost
        Diverged,   ///< written after the rollback, or of unknown origin
    };

    /// Compares \p remote with \p known, which the client received in the response \p serial.
    Result<Relation> compare(const ServerState &known, qint64 serial, const RemoteRecord &remote) const;
    /// Replaces the lost server state of \p record with \p server, which is empty if the server lacks the
    /// record. Replaces its operations as well, because their base versions may have been reused.
    Result<void> repair(Transaction &transaction, const Record &record,
                        const std::optional<ServerState> &server, Relation relation);
    /// Hides \p record, which has no operations, and queues its deletion as rejected. The user decides
    /// whether to delete it again, because the purpose of the restore may have been to bring it back.
    Result<void> enqueueLostDeletion(Transaction &transaction, Record record);
    /// Saves the local state of the visible \p record as a revision, and then calls enqueueLostDeletion().
    Result<void> hideForLostDeletion(Transaction &transaction, const Record &record);

private:
    Result<void> supersedeOperations(Transaction &transaction, const QList<Operation> &operations);
    Result<void> uploadWithLocalChange(Transaction &transaction, Record record, const ServerState &lost,
                                       const Fields &merged, bool isUploadPending);
    Result<void> raiseConflictForLostState(Transaction &transaction, Record record, const ServerState &lost);
    Result<void> reupload(Transaction &transaction, const Record &record, const Fields &lost);
    Result<void> enqueueLocalChange(Transaction &transaction, const Record &record,
                                    const std::optional<Fields> &base, std::optional<qint64> baseVersion,
                                    OperationState state = OperationState::Pending);

    StoreContext &m_context;
};

} // namespace daybook
