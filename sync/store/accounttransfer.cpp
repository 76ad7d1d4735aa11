#include "sync/store/accounttransfer.h"

#include "sync/queue/payload.h"
#include "sync/queue/statesql.h"
#include "sync/sql/connection.h"
#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"
#include "sync/store/accountrepository.h"
#include "sync/store/storecontext.h"
#include "sync/testhooks/failpoint.h"
#include "sync/testhooks/mutant.h"

#include <span>
#include <utility>

namespace daybook {

Result<std::unique_ptr<AccountTransfer>> AccountTransfer::open(const QString &databasePath, AccountId account,
                                                               Clock &clock, Random &random)
{
    TRY_ASSIGN(auto context, StoreContext::open(databasePath, account, clock, random));
    return std::unique_ptr<AccountTransfer>(new AccountTransfer(std::move(context)));
}

AccountTransfer::AccountTransfer(std::unique_ptr<StoreContext> context) : m_context(std::move(context)) {}

AccountTransfer::~AccountTransfer() = default;

Result<qint64> AccountTransfer::transferBatch()
{
    if (m_context->account.isLocalOnly())
        return Error{ErrorKind::Credentials,
                     QStringLiteral("entries can only be transferred to a signed-in account")};
    Connection &connection = *m_context->connection;
    return runInTransaction(connection, [&](Transaction &transaction) -> Result<qint64> {
        const AccountRepository repository(connection);
        TRY_ASSIGN(const auto target, repository.byId(m_context->account.id));
        if (!target.signedIn) // After a sign-out, new local entries may belong to another user.
            return 0;
        TRY_ASSIGN(const auto accounts, repository.transferSources(target.id));
        for (const AccountId source : accounts) {
            TRY_ASSIGN(const auto transferred, transferBatch(transaction, source));
            if (transferred > 0)
                return transferred;
        }
        return 0;
    });
}

Result<qint64> AccountTransfer::transferBatch(Transaction &transaction, AccountId source)
{
    TRY_ASSIGN(const auto batch, selectAll(*m_context->connection,
                                           QStringLiteral("SELECT %1 FROM entries WHERE account_id = ? "
                                                          "AND deleted = 0 ORDER BY position LIMIT ?")
                                               .arg(entryColumns()),
                                           readEntry, source, qint64(entriesPerTransaction)));
    for (const Entry &entry : batch)
        TRY(transferEntry(transaction, source, entry));
    return batch.size();
}

Result<void> AccountTransfer::transferEntry(Transaction &transaction, AccountId source, const Entry &entry)
{
    TRY_ASSIGN(const auto duplicate, m_context->entries.find(entry.id));
    // Operations of a replaced account can never be sent. The state condition is always true, but lets SQLite
    // use the two partial indexes.
    TRY(execute(*m_context->connection,
                QStringLiteral("DELETE FROM offline_operations WHERE account_id = ? AND local_entity_id = ? "
                               "AND (state " SQL_IS_UNFINISHED " OR state " SQL_IS_FINISHED ")"),
                source, entry.id));
    TRY(RecordTable(*m_context->connection, source).clearServerState(transaction, entry.id));
    // An import or a restored data folder can put the same entry in both accounts. If the account's copy is
    // being deleted, different content needs a new id to survive the deletion.
    const bool isSameEntry = duplicate && (!duplicate->deleted || duplicate->fields == entry.fields) &&
                             !isMutant(Mutant::TransferredTwice);
    if (isSameEntry)
        TRY(RecordTable(*m_context->connection, source).remove(transaction, entry.id));
    const ClientEntryId id = duplicate && !isSameEntry ? ClientEntryId::random(m_context->random) : entry.id;
    for (const char *table : {"entries", "entry_history"}) {
        TRY(execute(*m_context->connection,
                    QStringLiteral("UPDATE %1 SET account_id = ?, local_id = ? "
                                   "WHERE account_id = ? AND local_id = ?")
                        .arg(QLatin1StringView(table)),
                    m_context->account.id, id, source, entry.id));
    }
    if (isSameEntry) {
        const Entry &existing = *duplicate;
        if (existing.fields == entry.fields)
            return {};
        // A conflict has only one local side, and the account's pending change takes precedence.
        if (existing.sync.state != SyncState::Synced)
            return m_context->revisions.append(transaction, {id, entry.fields, false, {}, {}},
                                               RevisionReason::Merged, m_context->clock.now());
        // The server responds to the create below with a conflict.
        TRY(m_context->updateLocalState(transaction, existing, entry.fields, RevisionReason::Edited));
    }
    if (isMutant(Mutant::TransferKeepsSource))
        TRY(RecordTable(*m_context->connection, source).insert(transaction, entry));
    failpoint(Failpoint::EntryInserted);
    Operation operation = makeOperation(OperationType::CreateEntry, id, &entry.fields, std::nullopt,
                                        std::nullopt, m_context->random, m_context->clock.now());
    operation.mayExistOnServer = id == entry.id;
    TRY(m_context->queue.append(transaction, operation));
    return m_context->entries.setStatus(transaction, id, deriveSyncStatus(std::span(&operation, 1), false));
}

QStringList AccountTransfer::preparedStatements() const
{
    return m_context->connection->preparedStatements();
}

} // namespace daybook
