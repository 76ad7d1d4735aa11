#include "tests/bench/baselinewriters.h"

#include "sync/protocol/endpoints.h"
#include "sync/protocol/messages.h"
#include "sync/queue/payload.h"
#include "tests/bench/storesetup.h"

namespace daybook {

namespace {

constexpr qint64 serverAccountId = 1;
constexpr qint64 monthMs = 30LL * 24 * 3600 * 1000;

enum ClientStatement { InsertAttempt, FinishOperation, UpdateServerState };
enum ServerStatement { InsertRecord, InsertEntry, UpdateChangeCounter };

Utf8 toUtf8Value(const QString &text) { return {text.toUtf8()}; }

} // namespace

SampleCreate sampleCreate(const Operation &operation)
{
    const EntryFields fields = payloadFields(operation).value();
    EntryResource resource;
    resource.entryId = operation.id.toString();
    resource.clientEntryId = operation.entryId;
    resource.version = 1;
    resource.fields = fields;
    resource.createdAt = resource.updatedAt = operation.createdAt;
    return {operation, fields, encodeEntry(resource)};
}

Result<ClientBaselineWriter> ClientBaselineWriter::open(const QString &databasePath, AccountId account)
{
    TRY_ASSIGN(
        auto database,
        CApiDatabase::open(
            databasePath, "",
            {R"(INSERT INTO operation_attempts (operation_id, attempt_no, account_id, trigger, started_at, finished_at,
    result, http_status, charged) VALUES (?, 1, ?, 1, ?, ?, 1, 201, 1))",
             R"(UPDATE offline_operations SET state = 6, attempt_count = 1, first_attempt_at = ?, completed_at = ?
WHERE operation_id = ?)",
             R"(UPDATE entries SET server_id = ?, version = 1, sync_state = 0
WHERE account_id = ? AND local_id = ?)"}));
    ClientBaselineWriter rows;
    rows.m_database = std::move(database);
    rows.m_account = account;
    return rows;
}

Result<void> ClientBaselineWriter::write(const QList<SampleCreate> &batch)
{
    TRY(m_database->begin());
    for (const auto &[operation, fields, response] : batch) {
        const qint64 timestamp = toEpochMilliseconds(operation.createdAt);
        const QByteArray id = operation.id.uuid().toRfc4122();
        for (const auto &written : {m_database->run(InsertAttempt, id, m_account.key(), timestamp, timestamp),
                                    m_database->run(FinishOperation, timestamp, timestamp, id),
                                    m_database->run(UpdateServerState, toUtf8Value(operation.id.toString()),
                                                    m_account.key(), operation.entryId.uuid().toRfc4122())})
            if (!written)
                return written;
    }
    return m_database->commit();
}

Result<ServerBaselineWriter> ServerBaselineWriter::open(const QString &databasePath)
{
    TRY_ASSIGN(
        auto database,
        CApiDatabase::open(
            databasePath, "",
            {R"(INSERT INTO idempotency_records (actor_id, operation_id, operation_type, fingerprint, fingerprint_version,
    status, response_status, response_headers, response_body, client_entry_id, resource_id, resource_version,
    created_at, completed_at, response_expires_at, tombstone_expires_at)
VALUES (?, ?, 1, ?, 1, 'completed', 201, ?, ?, ?, ?, 1, ?, ?, ?, ?))",
             R"(INSERT INTO entries (actor_id, client_entry_id, entry_id, version, deleted, value, recorded_at,
    recorded_offset, category, note, created_at, updated_at, change_number, last_operation_id)
VALUES (?, ?, ?, 1, 0, ?, ?, ?, ?, ?, ?, ?, ?, ?))",
             "UPDATE accounts SET last_change = ? WHERE actor_id = ?"}));
    ServerBaselineWriter rows;
    rows.m_database = std::move(database);
    return rows;
}

Result<void> ServerBaselineWriter::write(const QList<SampleCreate> &batch)
{
    TRY(m_database->begin());
    for (const auto &[operation, fields, response] : batch) {
        const qint64 timestamp = toEpochMilliseconds(operation.createdAt);
        const Utf8 id = toUtf8Value(operation.id.toString());
        const Utf8 entryId = toUtf8Value(operation.entryId.toString());
        const QByteArray headers =
            "Content-Type: application/json\nLocation: " + path::entry(operation.entryId) + "\nETag: \"1\"\n";
        const Utf8 category = toUtf8Value(fields.category);
        const Utf8 note = toUtf8Value(fields.note);
        for (const auto &written :
             {m_database->run(InsertRecord, serverAccountId, id, operation.fingerprint, headers, response,
                              entryId, id, timestamp, timestamp, timestamp + monthMs, timestamp + monthMs),
              m_database->run(InsertEntry, serverAccountId, entryId, id, fields.value.thousandths(),
                              toEpochMilliseconds(fields.recordedAt.instant),
                              fields.recordedAt.utcOffset.count(), category, note, timestamp, timestamp,
                              ++m_changeCount, id)})
            if (!written)
                return written;
    }
    TRY(m_database->run(UpdateChangeCounter, m_changeCount, serverAccountId));
    return m_database->commit();
}

QList<SampleCreate> sampleCreates(int first, int count)
{
    SystemRandom random;
    const Instant now = SystemClock().now();
    QList<SampleCreate> batch;
    for (int number = first; number < first + count; ++number)
        batch.append(sampleCreate(sampleOperation(number, random, now)));
    return batch;
}

Result<void> fillServer(const QString &databasePath, int entries)
{
    constexpr int batchSize = 200;
    TRY_ASSIGN(auto rows, ServerBaselineWriter::open(databasePath));
    for (int first = 0; first < entries; first += batchSize)
        TRY(rows.write(sampleCreates(first, batchSize)));
    return {};
}

} // namespace daybook
