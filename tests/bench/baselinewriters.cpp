#include "tests/bench/baselinewriters.h"

#include "sync/protocol/endpoints.h"
#include "sync/protocol/messages.h"
#include "sync/queue/payload.h"
#include "tests/bench/storesetup.h"

namespace daybook {

namespace {

constexpr qint64 onlyAccount = 1;
constexpr qint64 aMonth = 30LL * 24 * 3600 * 1000;

enum ClientStatement { InsertAttempt, FinishOperation, TakeServerState };
enum ServerStatement { InsertRecord, InsertEntry, CountChanges };

Utf8 textOf(const QString &text) { return {text.toUtf8()}; }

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

Result<ClientRows> ClientRows::open(const QString &databasePath, AccountId account)
{
    auto database = CApiDatabase::open(
        databasePath, "",
        {R"(INSERT INTO operation_attempts (operation_id, attempt_no, account_id, trigger, started_at, finished_at,
    result, http_status, charged) VALUES (?, 1, ?, 1, ?, ?, 1, 201, 1))",
         R"(UPDATE offline_operations SET state = 6, attempt_count = 1, first_attempt_at = ?, completed_at = ?
WHERE operation_id = ?)",
         R"(UPDATE entries SET server_id = ?, version = 1, sync_state = 0
WHERE account_id = ? AND local_id = ?)"});
    if (!database)
        return database.error();
    ClientRows rows;
    rows.m_database = *std::move(database);
    rows.m_account = account;
    return rows;
}

Result<void> ClientRows::write(const QList<SampleCreate> &group)
{
    if (const auto begun = m_database->begin(); !begun)
        return begun;
    for (const auto &[operation, fields, response] : group) {
        const qint64 at = toEpochMilliseconds(operation.createdAt);
        const QByteArray id = operation.id.uuid().toRfc4122();
        for (const auto &written : {m_database->run(InsertAttempt, id, m_account.key(), at, at),
                                    m_database->run(FinishOperation, at, at, id),
                                    m_database->run(TakeServerState, textOf(operation.id.toString()),
                                                    m_account.key(), operation.entryId.uuid().toRfc4122())})
            if (!written)
                return written;
    }
    return m_database->commit();
}

Result<ServerRows> ServerRows::open(const QString &databasePath)
{
    auto database = CApiDatabase::open(
        databasePath, "",
        {R"(INSERT INTO idempotency_records (actor_id, operation_id, operation_type, fingerprint, fingerprint_version,
    status, response_status, response_headers, response_body, client_entry_id, resource_id, resource_version,
    created_at, completed_at, response_expires_at, tombstone_expires_at)
VALUES (?, ?, 1, ?, 1, 'completed', 201, ?, ?, ?, ?, 1, ?, ?, ?, ?))",
         R"(INSERT INTO entries (actor_id, client_entry_id, entry_id, version, deleted, value, recorded_at,
    recorded_offset, category, note, created_at, updated_at, change_number, last_operation_id)
VALUES (?, ?, ?, 1, 0, ?, ?, ?, ?, ?, ?, ?, ?, ?))",
         "UPDATE accounts SET last_change = ? WHERE actor_id = ?"});
    if (!database)
        return database.error();
    ServerRows rows;
    rows.m_database = *std::move(database);
    return rows;
}

Result<void> ServerRows::write(const QList<SampleCreate> &group)
{
    if (const auto begun = m_database->begin(); !begun)
        return begun;
    for (const auto &[operation, fields, response] : group) {
        const qint64 at = toEpochMilliseconds(operation.createdAt);
        const Utf8 id = textOf(operation.id.toString());
        const Utf8 entryId = textOf(operation.entryId.toString());
        const QByteArray headers =
            "Content-Type: application/json\nLocation: " + path::entry(operation.entryId) + "\nETag: \"1\"\n";
        const Utf8 category = textOf(fields.category);
        const Utf8 note = textOf(fields.note);
        for (const auto &written :
             {m_database->run(InsertRecord, onlyAccount, id, operation.fingerprint, headers, response,
                              entryId, id, at, at, at + aMonth, at + aMonth),
              m_database->run(InsertEntry, onlyAccount, entryId, id, fields.value.thousandths(),
                              toEpochMilliseconds(fields.recordedAt.instant),
                              fields.recordedAt.utcOffset.count(), category, note, at, at, ++m_written, id)})
            if (!written)
                return written;
    }
    if (const auto counted = m_database->run(CountChanges, m_written, onlyAccount); !counted)
        return counted;
    return m_database->commit();
}

QList<SampleCreate> sampleCreates(int first, int count)
{
    SystemRandom random;
    const Instant now = SystemClock().now();
    QList<SampleCreate> group;
    for (int number = first; number < first + count; ++number)
        group.append(sampleCreate(sampleOperation(number, random, now)));
    return group;
}

Result<void> fillServer(const QString &databasePath, int entries)
{
    constexpr int filledAtOnce = 200;
    auto rows = ServerRows::open(databasePath);
    if (!rows)
        return rows.error();
    for (int first = 0; first < entries; first += filledAtOnce)
        if (const auto written = rows->write(sampleCreates(first, filledAtOnce)); !written)
            return written;
    return {};
}

} // namespace daybook
