#pragma once

#include "sync/storage/queue/waitingoperations.h"
#include "sync/storage/tables/referencereader.h"
#include "sync/storage/tables/storecontext.h"

namespace daybook {

/// Selects the ready operations that a server with foreign keys would accept now, and makes the others wait.
/// See "References" in queue.md.
///
/// The order is decided only when operations are leased, so it holds however they have entered the queue. Use
/// an object for one call, in the thread that owns its StoreContext.
class SendOrder
{
public:
    SendOrder(StoreContext &context, Transaction &transaction);

    struct Selection
    {
        QList<Operation> operations = {};
        QList<RecordId> changed = {}; ///< the records whose sync status may have changed
        bool hasMore = false;         ///< true if the selection has paused to keep the transaction short
    };
    /// Works like OperationQueue::ready().
    Result<Selection> select(Instant now, int limit);

private:
    /// The first operation of a record, and the records for which it must wait.
    struct Head
    {
        Operation operation;
        Record record;
        QList<RecordId> blockers = {};
        QList<RecordId> missingTargets = {}; ///< the blockers in the state ReferenceTarget::Missing
    };

    Result<bool> admit(const Operation &operation, const Record &record);
    Result<Head> examine(const Operation &operation, const Record &record);
    Result<QList<RecordId>> blockersOfDeletion(const Record &record);
    Result<QList<Head>> findCycle(const Head &start);
    Result<std::optional<RecordId>> breakCycle(const QList<Head> &cycle);
    Result<bool> split(const Head &head, const RecordId &target);
    Result<void> wait(const Head &head);

    StoreContext &m_context;
    Transaction &m_transaction;
    WaitingOperations m_waiting;
    std::optional<ReferenceReader> m_references;
    std::optional<QList<Operation>> m_outdated; ///< OperationQueue::attemptedAndOutdated(), read on demand
    QList<RecordId> m_changed;
};

} // namespace daybook
