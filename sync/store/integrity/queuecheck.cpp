#include "sync/store/integrity/queuecheck.h"

#include "sync/protocol/fingerprint.h"
#include "sync/protocol/messages.h"
#include "sync/queue/attemptlog.h"
#include "sync/queue/payload.h"
#include "sync/record/operation.h"
#include "sync/sql/statement.h"

#include <vector>

namespace daybook {

namespace {

/// An operation with its decoded payload.
struct DecodedOperation
{
    Operation operation;               ///< has only the selected columns
    std::optional<EntryFields> fields; ///< empty for a deletion or an unreadable payload
};

/// The row of an entry together with its unfinished operations in queue order.
struct EntrySnapshot
{
    AccountId account;
    ClientEntryId id;
    bool localOnly = false;
    bool exists = false;
    bool deleted = false;
    qint64 thousandths = 0;
    OffsetDateTime recordedAt;
    QString category;
    QString note;
    SyncStatus sync;
    qint64 backoffAttempts = 0; ///< of the first unfinished operation
    std::vector<Operation> unfinished;
    std::optional<EntryFields> lastFields; ///< from the payload of the last unfinished operation

    bool hasFields(const EntryFields &fields) const
    {
        return thousandths == fields.value.thousandths() && recordedAt == fields.recordedAt &&
               category == fields.category && note == fields.note;
    }
};

void addOperationViolation(IntegrityReport &report, int invariant, AccountId account, const OperationId &id,
                           const char *message)
{
    report.add(invariant,
               QStringLiteral("operation %1 of account %2: %3")
                   .arg(id.toString(), QString::number(account.key()), QLatin1StringView(message)));
}

void addEntryViolation(IntegrityReport &report, const EntrySnapshot &entry, const char *message)
{
    report.add(
        7, QStringLiteral("entry %1 of account %2: %3")
               .arg(entry.id.toString(), QString::number(entry.account.key()), QLatin1StringView(message)));
}

// Columns 0 to 6 of both queries.
constexpr QLatin1StringView payloadColumns(
    "o.account_id, o.operation_id, o.local_entity_id, o.operation_type, o.payload_version, o.payload_json, "
    "o.payload_fingerprint");

DecodedOperation decodeAndCheckOperation(const Statement &row, IntegrityReport &report)
{
    const AccountId account(row.number(0));
    DecodedOperation stored;
    Operation &operation = stored.operation;
    operation.id = row.id<OperationId>(1);
    operation.entryId = row.id<ClientEntryId>(2);
    operation.type = static_cast<OperationType>(row.number(3));
    operation.payloadVersion = static_cast<int>(row.number(4));
    operation.payload = row.bytes(5);
    operation.fingerprint = row.bytes(6);
    // A payload from a newer client cannot be checked.
    if (!isKnownPayload(operation))
        return stored;

    if (operation.type != OperationType::DeleteEntry) {
        const bool isCreate = operation.type == OperationType::CreateEntry;
        const auto decoded =
            isCreate ? decodeCreateEntry(operation.payload) : decodeUpdateEntry(operation.payload);
        const auto *request = std::get_if<EntryRequest>(&decoded);
        if (request == nullptr) {
            addOperationViolation(report, 5, account, operation.id, "has an unreadable payload");
            return stored;
        }
        if (isCreate && request->clientEntryId != operation.entryId) {
            addOperationViolation(report, 4, account, operation.id,
                                  "has a payload that creates another entry");
            return stored;
        }
        stored.fields = request->fields;
    }
    const EntryFields *fields = stored.fields ? &*stored.fields : nullptr;
    if (fingerprint(operation.type, operation.entryId, fields) != operation.fingerprint)
        addOperationViolation(report, 5, account, operation.id,
                              "has a fingerprint that does not match its payload");
    return stored;
}

EntrySnapshot readEntrySnapshot(const Statement &row, AccountId account, const ClientEntryId &id)
{
    EntrySnapshot entry;
    entry.account = account;
    entry.id = id;
    entry.localOnly = row.flag(12);
    entry.exists = !row.isNull(13);
    entry.thousandths = row.number(13);
    entry.recordedAt = {row.instant(14), std::chrono::minutes(row.number(15))};
    entry.category = row.text(16);
    entry.note = row.text(17);
    entry.deleted = row.flag(18);
    entry.sync = {static_cast<SyncState>(row.number(19)), row.text(20), row.optionalInstant(21)};
    entry.backoffAttempts = row.number(23);
    return entry;
}

void checkEntrySnapshot(const EntrySnapshot &entry, IntegrityReport &report)
{
    // The SQL checks in checkIntegrity() report missing entries and entries wrongly marked as synced.
    if (!entry.exists || entry.localOnly)
        return;
    const Operation &last = entry.unfinished.back();
    const bool deleted = last.type == OperationType::DeleteEntry;
    if (last.cancelRequested) { // An SQL check compares this case with the server state.
    } else if (deleted != entry.deleted)
        addEntryViolation(report, entry,
                          "has a deleted flag that does not match its last unfinished operation");
    else if (!deleted && entry.lastFields && !entry.hasFields(*entry.lastFields))
        addEntryViolation(report, entry,
                          "has a local state that does not match its last unfinished operation");
    if (entry.sync.state != SyncState::Synced &&
        entry.sync != syncStatusOf(entry.unfinished.front(), entry.backoffAttempts))
        addEntryViolation(report, entry, "has a sync status that does not match its unfinished operations");
}

/// The ORDER BY matches the index of unfinished operations, so SQLite does not have to sort.
Result<void> checkUnfinishedOperations(Connection &connection, IntegrityReport &report)
{
    Statement row(connection, QStringLiteral(R"(SELECT %1,
    o.state, o.wait_started_at, o.wait_length, o.last_error_code, o.discard_wanted,
    a.server_origin = '', e.value, e.recorded_at, e.recorded_offset, e.category, e.note, e.deleted,
    e.sync_state, e.sync_error, e.next_attempt_at, o.first_attempt_at,
    (SELECT count(*) FROM operation_attempts t WHERE t.operation_id = o.operation_id AND t.charged = 1)
FROM offline_operations o CROSS JOIN accounts a USING (account_id)
LEFT JOIN entries e ON e.account_id = o.account_id AND e.local_id = o.local_entity_id
WHERE o.state <= 5 ORDER BY o.account_id, o.local_entity_id, o.seq)")
                                  .arg(payloadColumns));
    std::optional<EntrySnapshot> entry;
    for (;;) {
        TRY_ASSIGN(const auto hasRow, row.next());
        if (!hasRow)
            break;
        DecodedOperation stored = decodeAndCheckOperation(row, report);
        Operation &operation = stored.operation;
        operation.state = static_cast<OperationState>(row.number(7));
        operation.backoffStartedAt = row.optionalInstant(8);
        operation.backoffDuration = Milliseconds(row.number(9));
        operation.lastErrorCode = row.text(10);
        operation.cancelRequested = row.flag(11);
        operation.firstAttemptAt = row.optionalInstant(22);

        const AccountId account(row.number(0));
        if (!entry || entry->account != account || entry->id != operation.entryId) {
            if (entry)
                checkEntrySnapshot(*entry, report);
            entry = readEntrySnapshot(row, account, operation.entryId);
        }
        entry->lastFields = std::move(stored.fields);
        entry->unfinished.push_back(std::move(operation));
    }
    if (entry)
        checkEntrySnapshot(*entry, report);
    return {};
}

Result<void> checkFinishedOperations(Connection &connection, IntegrityReport &report)
{
    Statement row(
        connection,
        QStringLiteral("SELECT %1 FROM offline_operations o WHERE o.state > 5").arg(payloadColumns));
    for (;;) {
        TRY_ASSIGN(const auto hasRow, row.next());
        if (!hasRow)
            return {};
        decodeAndCheckOperation(row, report);
    }
}

} // namespace

Result<void> checkOperations(Connection &connection, IntegrityReport &report)
{
    TRY(checkUnfinishedOperations(connection, report));
    return checkFinishedOperations(connection, report);
}

} // namespace daybook
