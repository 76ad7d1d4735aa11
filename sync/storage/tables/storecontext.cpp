#include "sync/storage/tables/storecontext.h"

#include "sync/internal/errordetail.h"
#include "sync/internal/problemtext.h"
#include "sync/internal/testhooks/failpoint.h"
#include "sync/record/reference.h"
#include "sync/storage/queue/coalescing.h"
#include "sync/storage/sql/connection.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/accountrepository.h"
#include "sync/storage/tables/opendatabase.h"
#include "sync/storage/tables/referencereader.h"

#include <algorithm>
#include <span>
#include <utility>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Limits the cost of details(), which the UI calls after every change.
constexpr int maxRevisionsInDetails = 100;

} // namespace

Error missingRecordError()
{
    return {ErrorKind::NotFound, errorDetail(QT_TRANSLATE_NOOP("Error", "the record no longer exists"))};
}

Result<std::unique_ptr<StoreContext>> StoreContext::open(const DatabaseHandle &database)
{
    TRY_ASSIGN(auto connection, openDatabase(database.path, database.schema));
    return open(std::move(connection), database);
}

Result<std::unique_ptr<StoreContext>> StoreContext::open(std::unique_ptr<Connection> connection,
                                                         const DatabaseHandle &database)
{
    TRY_ASSIGN(auto owner, AccountRepository(*connection).byId(database.account));
    return std::unique_ptr<StoreContext>(new StoreContext(std::move(connection), database, std::move(owner)));
}

StoreContext::StoreContext(std::unique_ptr<Connection> sqlConnection, const DatabaseHandle &database,
                           Account owner)
    : connection(std::move(sqlConnection)),
      path(database.path),
      schema(database.schema),
      hasReferences(daybook::hasReferences(schema)),
      account(std::move(owner)),
      clock(*database.clock),
      random(*database.random),
      records(*connection, schema, account.id),
      queue(*connection, schema, account.id),
      finished(*connection, schema, account.id),
      attempts(*connection, account.id),
      revisions(*connection, schema, account.id),
      checkpoints(*connection, account.id)
{
}

StoreContext::~StoreContext() = default;

RecordId StoreContext::newRecordId()
{
    m_lastRecordId = RecordId::timeOrdered(random, clock.now(), m_lastRecordId);
    return m_lastRecordId;
}

Result<void> StoreContext::updateSyncStatus(Transaction &transaction, const RecordId &id,
                                            RevisionReason reason)
{
    TRY(queue.promoteHead(transaction, id));
    TRY(records.resumeWaiting(transaction, id));
    TRY_ASSIGN(const auto head, queue.head(id));
    if (head)
        return updateSyncStatus(transaction, *head);
    failpoint(Failpoint::OperationsMoved);
    TRY_ASSIGN(const auto record, records.find(id));
    return record ? applyServerState(transaction, *record, reason) : Result<void>();
}

Result<void> StoreContext::updateSyncStatus(Transaction &transaction, const Operation &head)
{
    failpoint(Failpoint::OperationsMoved);
    TRY_ASSIGN(const auto backoffAttempts, head.state == OperationState::RetryWaiting
                                               ? attempts.backoffAttemptCount(head)
                                               : Result<qint64>(0));
    return records.setStatus(transaction, head.recordId, syncStatusOf(head, backoffAttempts));
}

Result<void> StoreContext::applyServerState(Transaction &transaction, const Record &record,
                                            RevisionReason reason)
{
    const std::optional<Fields> remote = serverFields(record.server);
    if (!record.deleted && remote != record.fields)
        TRY(revisions.append(transaction, record, reason, clock.now()));
    if (remote) {
        TRY(records.updateLocalState(transaction, record, *remote, false, record.sync));
        return records.setStatus(transaction, record.id, deriveSyncStatus({}, false));
    }
    if (!record.server) {
        // A deletion is queued only if the server may have had the record, so other devices may still have
        // it.
        TRY_ASSIGN(const bool wasDeletionQueued, finished.isLastDeletion(record.id));
        if (wasDeletionQueued)
            TRY(records.updateTombstone(transaction, record.id, Tombstone::missingVersion));
    }
    return records.replaceWithTombstone(transaction, record);
}

Result<void> StoreContext::revertLocalState(Transaction &transaction, const Operation &canceled,
                                            const Record &record, RevisionReason reason)
{
    TRY_ASSIGN(const auto tombstone, records.tombstone(record.id));
    // The tombstone has only the version of the latest deletion, which may be later than the undone one.
    const bool isRestoration =
        tombstone && canceled.baseVersion > noVersion && canceled.baseVersion <= tombstone->version;
    return updateLocalState(transaction, record, stateWithout(canceled, record.server, isRestoration),
                            reason);
}

Result<void> StoreContext::updateLocalState(Transaction &transaction, const Record &record,
                                            const std::optional<Fields> &fields, RevisionReason reason)
{
    if (!record.deleted && fields != record.fields)
        TRY(revisions.append(transaction, record, reason, clock.now()));
    return records.updateLocalState(transaction, record.id, fields.value_or(record.fields), !fields);
}

Result<void> StoreContext::replaceOperations(Transaction &transaction, const RecordId &id,
                                             const Operation *successor)
{
    const OperationId successorId = successor == nullptr ? OperationId() : successor->id;
    TRY(queue.finishAll(transaction, id, OperationState::Superseded, successorId, clock.now()));
    failpoint(Failpoint::OperationsSuperseded);
    return successor == nullptr ? Result<void>() : queue.append(transaction, *successor);
}

Result<QList<Operation>> StoreContext::operationsOf(const RecordId &id) const
{
    TRY_ASSIGN(auto operations, queue.unfinishedOperations(id));
    TRY_ASSIGN(auto earlier, finished.operationsOf(id));
    // Without the acknowledged operation that followed it, a superseded one would look like a lost change.
    TRY_ASSIGN(const auto truncatedAt, finished.truncatedAt());
    if (truncatedAt && operations.isEmpty()) {
        earlier.removeIf([&truncatedAt](const Operation &operation) {
            return operation.state != OperationState::Done && operation.completedAt < truncatedAt;
        });
    }
    // Outside a transaction, another connection can finish an operation between the two queries.
    operations.removeIf([&earlier](const Operation &operation) {
        return std::ranges::count(earlier, operation.id, &Operation::id) > 0;
    });
    operations += earlier;
    std::ranges::sort(operations, {}, &Operation::sequence);
    return operations;
}

Result<std::optional<RecordConflict>> StoreContext::conflictOf(const Record &record) const
{
    TRY_ASSIGN(const auto head, queue.head(record.id));
    if (!head)
        return std::optional<RecordConflict>();
    return findConflict({record, {OperationDetails{*head, {}}}});
}

Result<Record> StoreContext::completeRecord(Record record, const ReferenceReader &references) const
{
    record.account = account.id;
    if (record.sync.state == SyncState::NeedsAttention) {
        TRY_ASSIGN(const auto unfinished, queue.unfinishedOperations(record.id));
        if (const Operation head = unfinished.value(0); !head.lastErrorCode.isEmpty())
            record.rejectionReason = syncFailureText(head.lastErrorCode, head.lastErrorDetail);
    }
    if (hasReferences)
        TRY(references.complete(record));
    if (record.sync.state != SyncState::Conflict)
        return record;
    TRY_ASSIGN(const auto conflict, conflictOf(record));
    if (conflict)
        record.conflictingFields = conflict->conflictingFields();
    return record;
}

Result<RecordDetails> StoreContext::details(const RecordId &id) const
{
    TRY_ASSIGN(const auto snapshot, ReadTransaction::begin(*connection));
    TRY_ASSIGN(const auto record, records.find(id));
    if (!record)
        return missingRecordError();
    TRY_ASSIGN(const auto operations, operationsOf(id));
    RecordDetails details;
    TRY_ASSIGN(details.record, completeRecord(*record, ReferenceReader(*this)));
    for (const Operation &operation : operations) {
        TRY_ASSIGN(const auto operationAttempts,
                   operation.attemptCount > 0 ? attempts.attemptsOf(operation) : QList<Attempt>());
        details.operations.append({operation, operationAttempts});
    }
    TRY_ASSIGN(const auto recordRevisions, revisions.revisionsOf(id, maxRevisionsInDetails));
    details.revisions = recordRevisions;
    return details;
}

} // namespace daybook
