#pragma once

#include "sync/internal/protocol/fieldcodec.h"
#include "sync/internal/protocol/fingerprint.h"
#include "sync/record/fieldsjson.h"
#include "sync/record/operation.h"
#include "sync/storage/schema/collectiontable.h"
#include "sync/storage/sql/statement.h"
#include "tests/support/testentries.h"

#include <QTest>

namespace daybook {

template<typename Id>
Id numberedId(int number)
{
    return Id(
        *Id::fromString(QStringLiteral("00000000-0000-4000-8000-%1").arg(number, 12, 16, QLatin1Char('0'))));
}

inline EntryFields sampleFields(const QString &label)
{
    EntryFields fields = fieldsWith(72, QStringLiteral("secret note"));
    fields.label = label;
    return fields;
}

/// Builds a database with raw SQL. Each entry's label names the state that it represents, and operations
/// are referred to by their sequence number.
class StoreBuilder
{
public:
    explicit StoreBuilder(Connection &connection) : m_connection(connection) {}

    void run(const QString &sql)
    {
        const auto done = executeUpdate(m_connection, sql);
        QVERIFY2(done.has_value(), qPrintable(sql + (done ? QString() : done.error().detail)));
    }

    void addEntry(int account, int id, const char *label, SyncState state, std::optional<int> serverVersion)
    {
        const CollectionTable table(entryCollection());
        const QVariantList values = table.fieldValues(sampleFields(QLatin1StringView(label)));
        const QString sql =
            QStringLiteral("INSERT INTO entries (account_id, local_id, deleted, sync_state, sync_error, %1) "
                           "VALUES (?, ?, 0, ?, ''%2)")
                .arg(table.writtenColumns().join(u','), QStringLiteral(", ?").repeated(values.size()));
        const auto done = executeUpdate(
            m_connection, sql,
            QVariantList{account, toColumn(numberedId<RecordId>(id)), toColumn(state)} + values);
        QVERIFY(done.has_value());
        if (serverVersion)
            run(QStringLiteral("UPDATE entries SET version = %1 WHERE label = '%2'")
                    .arg(*serverVersion)
                    .arg(QLatin1StringView(label)));
    }

    void addOperation(int seq, int account, int entry, OperationType type, OperationState state,
                      std::optional<int> baseVersion = {})
    {
        const auto id = numberedId<RecordId>(entry);
        const RecordRequest request{type, id, type == OperationType::Delete ? Fields() : localFields(id)};
        const auto done =
            executeUpdate(m_connection, QStringLiteral(R"(INSERT INTO offline_operations
    (seq, operation_id, account_id, collection, local_entity_id, operation_type, payload_version, payload_json,
     payload_fingerprint, base_version, state, is_head, created_at)
VALUES (?, ?, ?, 'entries', ?, ?, 2, ?, ?, ?, ?, 1, 1))"),
                          seq, numberedId<OperationId>(seq), account, id, type, encodeRecordRequest(request),
                          fingerprint(entryCollection(), request), baseVersion, state);
        QVERIFY2(done.has_value(), qPrintable(done ? QString() : done.error().detail));
    }

    /// Adds an attempt to operation \p seq. Without a \p result, the attempt is in flight.
    void addAttempt(int seq, std::optional<AttemptResult> result)
    {
        run(QStringLiteral("UPDATE offline_operations SET attempt_count = attempt_count + 1, "
                           "first_attempt_at = 1 WHERE seq = %1")
                .arg(seq));
        if (!result)
            return;
        const auto done = executeUpdate(m_connection, QStringLiteral(R"(INSERT INTO operation_attempts
    (local_entity_id, operation_id, attempt_no, account_id, trigger, started_at, finished_at, result)
SELECT local_entity_id, operation_id, attempt_count, account_id, 0, 1, 2, ? FROM offline_operations WHERE seq = ?)"),
                                        result, seq);
        QVERIFY(done.has_value());
    }

    /// Moves the operations in a finished state out of the queue.
    void moveFinishedOperations()
    {
        run(QStringLiteral("INSERT INTO finished_operations (number, completed_at, %1) "
                           "SELECT seq, 2, %1 FROM offline_operations WHERE state > 5")
                .arg(QStringLiteral("account_id, state, seq, operation_id, local_entity_id, collection, "
                                    "operation_type, base_version, attempt_count, first_attempt_at, "
                                    "created_at, payload_version, payload_fingerprint, payload_json")));
        run(QStringLiteral("UPDATE accounts SET last_sequence = (SELECT max(seq) FROM offline_operations)"));
        run(QStringLiteral("DELETE FROM offline_operations WHERE state > 5"));
    }

private:
    Fields localFields(const RecordId &id)
    {
        const auto label = selectFirst(
            m_connection, QStringLiteral("SELECT label FROM entries WHERE local_id = ?"), readText, id);
        return sampleFields(label->value_or(QString()));
    }

    Connection &m_connection;
};

inline void buildAccounts(StoreBuilder &store)
{
    store.run(QStringLiteral(R"(INSERT INTO accounts (account_id, server_origin, server_account_id, username,
    display_name, signed_in, change_cursor)
VALUES (2, 'https://a.example', 'a2', 'ann', '', 1, 'c1'), (3, 'https://a.example', 'a3', 'bob', '', 0, ''))"));
    store.addEntry(1, 1, "local", SyncState::LocalOnly, {});
    store.addEntry(3, 2, "other", SyncState::Synced, 1);
    store.addEntry(3, 3, "other-waiting", SyncState::Pending, {});
}

/// Adds an entry in every sync state to account 2.
inline void buildQueue(StoreBuilder &store)
{
    using enum OperationType;
    using enum OperationState;
    store.addEntry(2, 11, "synced", SyncState::Synced, 1);
    store.addOperation(1, 2, 11, Create, Done);
    store.addAttempt(1, AttemptResult::Acknowledged);
    store.run(
        QStringLiteral(
            R"(INSERT INTO record_history (account_id, collection, local_id, reason, replaced_at, fields)
SELECT account_id, 'entries', local_id, 0, 1, '%1' FROM entries WHERE label = 'synced')")
            .arg(QString::fromUtf8(encodeFields(sampleFields(QStringLiteral("synced"))))));

    store.addEntry(2, 12, "waiting", SyncState::Pending, {});
    store.addOperation(2, 2, 12, Create, Superseded);
    store.addOperation(3, 2, 12, Create, Pending);

    store.addEntry(2, 13, "sending", SyncState::Sending, 1);
    store.addOperation(4, 2, 13, Update, Sending, 1);
    store.addAttempt(4, AttemptResult::Unknown);
    store.addAttempt(4, {});
    store.run(QStringLiteral(
        "UPDATE offline_operations SET lease_owner = 'me', lease_expires_at = 9 WHERE seq = 4"));
    store.addOperation(5, 2, 13, Update, Pending);
    store.run(QStringLiteral("UPDATE offline_operations SET is_head = 0 WHERE seq = 5"));

    store.addEntry(2, 14, "retry", SyncState::RetryWaiting, {});
    store.addOperation(6, 2, 14, Create, RetryWaiting);
    store.addAttempt(6, AttemptResult::Deferred);
    store.run(QStringLiteral(R"(UPDATE offline_operations
SET wait_started_at = 5, wait_length = 10, last_error_code = 'RATE_LIMITED' WHERE seq = 6)"));
    store.run(QStringLiteral(
        "UPDATE entries SET sync_error = 'RATE_LIMITED', next_attempt_at = 15 WHERE label = 'retry'"));

    store.addEntry(2, 15, "rejected", SyncState::NeedsAttention, {});
    store.addOperation(7, 2, 15, Create, PermanentFailed);
    store.addAttempt(7, AttemptResult::Rejected);

    store.addEntry(2, 16, "conflict", SyncState::Conflict, 2);
    store.addOperation(8, 2, 16, Update, Conflict, 1);
    store.addAttempt(8, AttemptResult::Conflict);
    EntryFields remote = sampleFields(QStringLiteral("conflict"));
    remote.values = fieldsWith(1).values;
    store.run(QStringLiteral("UPDATE entries SET server_fields = '%1' WHERE label = 'conflict'")
                  .arg(QString::fromUtf8(encodeFields(remote))));

    store.addEntry(2, 17, "deleted", SyncState::Pending, 1);
    store.addOperation(9, 2, 17, Delete, Pending, 1);
    store.run(QStringLiteral("UPDATE entries SET deleted = 1 WHERE label = 'deleted'"));

    store.addEntry(2, 18, "quarantined", SyncState::NeedsAttention, {});
    store.addOperation(10, 2, 18, Create, Quarantined);
    store.run(QStringLiteral(
        "UPDATE offline_operations SET payload_version = 9, payload_json = x'00' WHERE seq = 10"));

    store.addEntry(2, 19, "discarded", SyncState::Synced, 1);
    store.addOperation(11, 2, 19, Update, Discarded, 1);
    store.addAttempt(11, AttemptResult::Rejected);

    store.addOperation(12, 3, 3, Create, Pending);

    store.moveFinishedOperations();
    store.run(QStringLiteral(R"(UPDATE finished_operations
SET superseded_by = (SELECT operation_id FROM offline_operations WHERE seq = 3) WHERE seq = 2)"));
}

} // namespace daybook
