#include "sync/storage/integrity/queuecheck.h"

#include "sync/storage/queue/attemptlog.h"
#include "sync/storage/queue/operationrow.h"
#include "sync/storage/queue/payload.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/tables/recordtable.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

void addViolation(IntegrityReport &report, int invariant, const char *subject, const QString &id,
                  AccountId account, const char *message)
{
    report.add(invariant,
               u"%1 %2 of account %3: %4"_s.arg(QLatin1StringView(subject), id,
                                                QString::number(account.key()), QLatin1StringView(message)));
}

/// Returns false if it reports a violation.
bool checkPayload(const Operation &operation, AccountId account, IntegrityReport &report)
{
    const auto add = [&](int invariant, const char *message) {
        addViolation(report, invariant, "operation", operation.id.toString(), account, message);
        return false;
    };
    // A payload from a newer client cannot be checked.
    if (!isKnownPayload(operation))
        return true;
    if (operation.type != OperationType::Delete && !operation.fields)
        return add(5, "has an unreadable payload");
    if (operation.type == OperationType::Create &&
        !operation.payload.contains(operation.recordId.toString().toLatin1()))
        return add(4, "has a payload that creates another record");
    if (expectedFingerprint(operation) != operation.fingerprint)
        return add(5, "has a fingerprint that does not match its payload");
    return true;
}

/// Returns true if the local state of \p record is its server state.
bool showsServerState(const Record &record)
{
    if (!record.server || record.server->deleted)
        return record.deleted;
    return !record.deleted && record.fields == record.server->fields;
}

/// Compares \p record with the first and the last of its unfinished operations.
void checkQueuedRecord(const Record &record, AccountId account, const SyncStatus &headStatus,
                       const Operation &last, IntegrityReport &report)
{
    const auto add = [&](const char *message) {
        addViolation(report, 7, "record", record.id.toString(), account, message);
    };
    if (last.cancelRequested) {
        // A newer server version may be the canceled change itself, so only an unchanged version is compared.
        const auto version = record.server ? std::optional(record.server->version) : std::nullopt;
        if (last.baseVersion == version && !showsServerState(record))
            add("differs from the server state although its last operation is canceled");
    } else if (record.deleted != (last.type == OperationType::Delete)) {
        add("has a deleted flag that does not match its last unfinished operation");
    } else if (last.fields && record.fields != last.fields) {
        add("has a local state that does not match its last unfinished operation");
    }
    // An SQL check reports records that are wrongly marked as synced.
    if (record.sync.state != SyncState::Synced && record.sync != headStatus)
        add("has a sync status that does not match its unfinished operations");
}

Result<void> checkUnfinishedOperations(Connection &connection, const Schema &schema, AccountId account,
                                       IntegrityReport &report,
                                       const std::function<Result<void>()> &onOperation)
{
    const RecordTable records(connection, schema, account);
    const AttemptLog attempts(connection, account);
    SyncStatus headStatus;
    std::optional<Operation> last;
    // The ORDER BY matches the index operations_of_record, so SQLite does not have to sort.
    Statement row(connection, QStringLiteral("SELECT %1 FROM offline_operations WHERE account_id = ? "
                                             "ORDER BY local_entity_id, seq")
                                  .arg(operationColumns()));
    row.bind(account);
    for (;;) {
        TRY_ASSIGN(const bool hasRow, row.next());
        std::optional<Operation> operation;
        if (hasRow) {
            TRY_ASSIGN(operation, readOperation(schema, row));
        }
        const bool isNextRecord = !last || !operation || operation->recordId != last->recordId;
        if (last && isNextRecord) {
            const auto record = records.find(last->recordId);
            if (!record && record.error().kind != ErrorKind::StoreCorrupt)
                return record.error();
            if (!record)
                addViolation(report, 7, "record", last->recordId.toString(), account, "is unreadable");
            else if (*record)
                checkQueuedRecord(**record, account, headStatus, *last, report);
        }
        if (!operation)
            return {};
        TRY(onOperation());
        if (isNextRecord) {
            TRY_ASSIGN(const auto backoffAttempts, attempts.backoffAttemptCount(*operation));
            headStatus = syncStatusOf(*operation, backoffAttempts);
        }
        if (!checkPayload(*operation, account, report))
            operation->fields.reset(); // The local state cannot be compared with a wrong payload.
        last = std::move(operation);
    }
}

Result<void> checkFinishedOperations(Connection &connection, const Schema &schema, AccountId account,
                                     IntegrityReport &report,
                                     const std::function<Result<void>()> &onOperation)
{
    Statement row(connection, u"SELECT %1 FROM finished_operations WHERE account_id = ?"_s.arg(
                                  finishedOperationColumns()));
    row.bind(account);
    for (;;) {
        TRY_ASSIGN(const bool hasRow, row.next());
        if (!hasRow)
            return {};
        TRY(onOperation());
        TRY_ASSIGN(const auto operation, readFinishedOperation(schema, row));
        checkPayload(operation, account, report);
    }
}

} // namespace

Result<void> checkOperations(Connection &connection, const Schema &schema, IntegrityReport &report,
                             const std::function<Result<void>()> &onOperation)
{
    // An SQL check reports every operation of the local-only account.
    TRY_ASSIGN(
        const auto accounts,
        selectAll(connection, u"SELECT account_id FROM accounts WHERE server_origin <> ''"_s, readNumber));
    for (const qint64 account : accounts) {
        TRY(checkUnfinishedOperations(connection, schema, AccountId(account), report, onOperation));
        TRY(checkFinishedOperations(connection, schema, AccountId(account), report, onOperation));
    }
    return {};
}

} // namespace daybook
