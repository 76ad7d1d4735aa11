#include "sync/store/storecontext.h"

#include "sync/sql/connection.h"
#include "sync/sql/transaction.h"
#include "sync/store/accountrepository.h"
#include "sync/store/mutations/coalescing.h"
#include "sync/testhooks/failpoint.h"

#include <span>
#include <utility>

namespace daybook {

namespace {

/// Limits the cost of details(), which the UI calls after every change.
constexpr int maxRevisionsInDetails = 100;

} // namespace

Result<std::unique_ptr<StoreContext>> StoreContext::open(const QString &databasePath, AccountId account,
                                                         Clock &clock, Random &random)
{
    TRY_ASSIGN(auto connection, Connection::open(databasePath));
    TRY_ASSIGN(auto owner, AccountRepository(*connection).byId(account));
    return std::unique_ptr<StoreContext>(
        new StoreContext(std::move(connection), std::move(owner), clock, random));
}

StoreContext::StoreContext(std::unique_ptr<Connection> sqlConnection, Account owner, Clock &clock_,
                           Random &random_)
    : connection(std::move(sqlConnection)),
      account(std::move(owner)),
      clock(clock_),
      random(random_),
      entries(*connection, account.id),
      queue(*connection, account.id),
      attempts(*connection, account.id),
      revisions(*connection, account.id)
{
}

StoreContext::~StoreContext() = default;

Result<void> StoreContext::updateSyncStatus(Transaction &transaction, const ClientEntryId &id,
                                            RevisionReason reason)
{
    TRY(queue.promoteHead(transaction, id));
    TRY_ASSIGN(const auto head, queue.head(id));
    if (head)
        return updateSyncStatus(transaction, *head);
    failpoint(Failpoint::OperationsMoved);
    TRY_ASSIGN(const auto entry, entries.find(id));
    return entry ? applyServerState(transaction, *entry, reason) : Result<void>();
}

Result<void> StoreContext::updateSyncStatus(Transaction &transaction, const Operation &head)
{
    failpoint(Failpoint::OperationsMoved);
    TRY_ASSIGN(const auto backoffAttempts, head.state == OperationState::RetryWaiting
                                               ? attempts.backoffAttemptCount(head.id)
                                               : Result<qint64>(0));
    return entries.setStatus(transaction, head.entryId, syncStatusOf(head, backoffAttempts));
}

Result<void> StoreContext::applyServerState(Transaction &transaction, const Entry &entry,
                                            RevisionReason reason)
{
    const bool existsRemotely = entry.server && !entry.server->deleted;
    TRY(updateLocalState(transaction, entry,
                         existsRemotely ? std::optional(entry.server->fields) : std::nullopt, reason));
    return existsRemotely ? entries.setStatus(transaction, entry.id, deriveSyncStatus({}, false))
                          : entries.remove(transaction, entry.id);
}

Result<void> StoreContext::revertLocalState(Transaction &transaction, const Operation &canceled,
                                            const Entry &entry, RevisionReason reason)
{
    TRY_ASSIGN(const auto operations, queue.operationsOf(entry.id));
    return updateLocalState(transaction, entry, stateWithout(canceled, entry.server, tombstoneOf(operations)),
                            reason);
}

Result<void> StoreContext::updateLocalState(Transaction &transaction, const Entry &entry,
                                            const std::optional<EntryFields> &fields, RevisionReason reason)
{
    if (!entry.deleted && fields != entry.fields)
        TRY(revisions.append(transaction, entry, reason, clock.now()));
    return entries.updateLocalState(transaction, entry.id, fields.value_or(entry.fields), !fields);
}

Result<void> StoreContext::replaceOperations(Transaction &transaction, const ClientEntryId &id,
                                             const Operation *successor)
{
    const OperationId successorId = successor == nullptr ? OperationId() : successor->id;
    TRY(queue.finishAll(transaction, id, OperationState::Superseded, successorId, clock.now()));
    failpoint(Failpoint::OperationsSuperseded);
    return successor == nullptr ? Result<void>() : queue.append(transaction, *successor);
}

Result<EntryDetails> StoreContext::details(const ClientEntryId &id) const
{
    TRY_ASSIGN(const auto snapshot, ReadTransaction::begin(*connection));
    TRY_ASSIGN(const auto entry, entries.find(id));
    if (!entry)
        return Error{ErrorKind::NotFound, QStringLiteral("the entry no longer exists")};
    TRY_ASSIGN(const auto operations, queue.operationsOf(id));
    EntryDetails details{*entry, {}};
    for (const Operation &operation : operations) {
        TRY_ASSIGN(const auto operationAttempts, attempts.attemptsOf(operation.id));
        details.operations.append({operation, operationAttempts});
    }
    TRY_ASSIGN(const auto entryRevisions, revisions.revisionsOf(id, maxRevisionsInDetails));
    details.revisions = entryRevisions;
    return details;
}

} // namespace daybook
