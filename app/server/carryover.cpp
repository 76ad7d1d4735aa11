#include "app/server/carryover.h"

#include "app/server/records/recorddraft.h"
#include "app/server/records/recordrepository.h"
#include "app/server/storage/lostaccounts.h"
#include "app/server/storage/storedids.h"
#include "app/server/trackers/readingrequest.h"
#include "models/entry/entry.h"
#include "sync/internal/protocol/fingerprint.h"
#include "sync/internal/protocol/recordmessages.h"

#include <QSet>

#include <algorithm>
#include <array>
#include <limits>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

// The connection has the restored database as `main`, and the replaced database as `replaced`.

constexpr std::array credentialStatements = {
    "UPDATE main.accounts AS a SET password_hash = r.password_hash, password_changed_by = 0,"
    " disabled = r.disabled FROM replaced.accounts r"
    " WHERE r.actor_id = a.actor_id AND r.password_hash <> '' AND a.password_hash <> ''",
    // In another epoch, an earlier restore may have lost the token, although no user has revoked it.
    "DELETE FROM main.sessions WHERE scope = 'add' AND actor_id IN (SELECT actor_id FROM replaced.accounts)"
    " AND public_id NOT IN (SELECT public_id FROM replaced.sessions)"
    " AND EXISTS (SELECT 1 FROM main.meta JOIN replaced.meta USING (name, value) WHERE name = 'epoch')",
    "INSERT OR IGNORE INTO main.sessions (actor_id, name, created_at, scope, time_zone, public_id,"
    " last_used_at, device_id, device_name) SELECT actor_id, name, created_at, scope, time_zone, public_id,"
    " last_used_at, device_id, device_name FROM replaced.sessions"
    " WHERE scope = 'add' AND actor_id IN (SELECT actor_id FROM main.accounts)",
    "INSERT OR IGNORE INTO main.token_pairs SELECT n.session_id, number, access_hash, refresh_hash,"
    " access_expires_at, first_used_at FROM replaced.token_pairs JOIN replaced.sessions s USING (session_id)"
    " JOIN main.sessions n ON n.public_id = s.public_id WHERE s.scope = 'add'",
};

/// Runs \p work in a write transaction, and returns whether it was committed.
bool runInTransaction(Database &database, const std::function<void(Transaction &)> &work)
{
    if (database.beginWrite().has_value())
        return false;
    Transaction transaction(database, Transaction::Access::Write);
    work(transaction);
    if (!transaction.hasFailed() && !database.commit().has_value())
        return true;
    database.run("ROLLBACK");
    return false;
}

/// Only the operation IDs of sensors, phones and their companion records contain "#".
bool isSenderKey(const QByteArray &packedKey) { return unpackKey(packedKey).contains('#'); }

/// The operation IDs of computers are UUIDs of version 7.
bool isComputerKey(const QByteArray &packedKey)
{
    return QUuid::fromString(QLatin1StringView(unpackKey(packedKey))).data3 >> 12 == 7;
}

/// Copies the records of one account that only the replaced database has.
class EntryCarrier
{
public:
    /// \p replaced is a second connection, which has the replaced database as `main`.
    EntryCarrier(Transaction &transaction, Database &replaced, const Schema &schema, qint64 actorId)
        : m_transaction(transaction),
          m_replaced(replaced),
          m_schema(schema),
          m_actorId(actorId),
          m_records(transaction, schema, actorId)
    {
    }

    /// Returns the number of copied entries, without tombstones, or nothing if there is no record to copy.
    std::optional<qint64> run()
    {
        const QList<RecordId> ids = findSenderRecords();
        if (ids.isEmpty() || !ensureAccount())
            return std::nullopt;
        const qint64 lastChange =
            AccountState::read(m_transaction, m_actorId).value_or(AccountState()).lastChange;
        m_records.lock();
        qint64 entryCount = 0;
        for (const RecordId &id : ids) {
            const std::optional<StoredRecord> record = findReplaced(id);
            if (!record)
                continue;
            // Entries and bindings name a tracker, which a device may have created after the backup.
            const auto trackerId = RecordId::fromString(record->resource.fields.get<QString>(u"tracker"_s));
            if (trackerId && !m_records.find(*trackerId)) {
                if (const std::optional<StoredRecord> tracker = findReplaced(*trackerId))
                    write(*tracker);
            }
            if (write(*record) && !record->deleted && record->collection.name == entryCollection().name)
                ++entryCount;
        }
        copyOperations(lastChange);
        return entryCount;
    }

private:
    /// Returns nothing if the record is missing or damaged.
    std::optional<StoredRecord> findReplaced(const RecordId &id) const
    {
        Transaction transaction(m_replaced, Transaction::Access::Read);
        std::optional<StoredRecord> record = RecordRepository(transaction, m_schema, m_actorId).find(id);
        if (transaction.hasFailed())
            return std::nullopt;
        return record;
    }

    /// Returns the missing records that a sender without a database has created, and the outdated records
    /// that it has written last.
    QList<RecordId> findSenderRecords() const
    {
        const QSet<RecordId> created = findCreatedBySenders();
        QList<RecordId> ids;
        Rows rows = m_transaction.execute(
            "SELECT r.record_id, r.last_operation_id FROM replaced.records r"
            " LEFT JOIN main.records n ON n.actor_id = r.actor_id AND n.record_id = r.record_id"
            " WHERE r.actor_id = ? AND (n.record_id IS NULL OR (n.version < r.version AND NOT n.deleted"
            "  AND n.collection = r.collection AND n.fields <> r.fields)) ORDER BY r.change_number",
            {m_actorId});
        while (rows.next()) {
            const std::optional<RecordId> id = unpackRecordId(rows.bytes(0));
            if (id && (created.contains(*id) || isSenderKey(rows.bytes(1))))
                ids += *id;
        }
        return ids;
    }

    /// Returns the missing records that come from such a sender, also if a computer has changed them since.
    QSet<RecordId> findCreatedBySenders() const
    {
        QSet<RecordId> ids;
        Rows rows = m_transaction.execute(
            "SELECT o.record_id, o.operation_id, o.operation_type = ? AND r.collection = ?, o.fingerprint,"
            " o.response_body FROM replaced.idempotency_records o"
            " JOIN replaced.records r ON r.actor_id = o.actor_id AND r.record_id = o.record_id"
            " LEFT JOIN main.records n ON n.actor_id = o.actor_id AND n.record_id = o.record_id"
            " WHERE o.actor_id = ? AND o.response_status < 300 AND n.record_id IS NULL",
            {int(OperationType::Create), entryCollection().name, m_actorId});
        while (rows.next()) {
            const std::optional<RecordId> id = unpackRecordId(rows.bytes(0));
            if (id &&
                (isSenderKey(rows.bytes(1)) || rows.bytes(3).endsWith(entryRequestMark) ||
                 (rows.flag(2) && mayBeCompletedDraft(*id, rows.bytes(1), rows.bytes(3), rows.bytes(4)))))
                ids += *id;
        }
        return ids;
    }

    /// Returns false if the request that created the entry \p id had all its fields, as that of a computer
    /// does. Version 3.0 has stored the fingerprint of `POST /v1/entries` without the entryRequestMark, but
    /// it covers only the request.
    bool mayBeCompletedDraft(const RecordId &id, const QByteArray &packedKey,
                             const QByteArray &createFingerprint, const QByteArray &response) const
    {
        const auto isCompleted = [&](const Fields &fields) {
            return createFingerprint != fingerprint(entryCollection(), {OperationType::Create, id, fields});
        };
        if (const auto first = decodeRecord(entryCollection(), response); first && !first->fields.isEmpty())
            return isCompleted(first->fields);
        // The response has expired, or a deletion has emptied it. In doubt, an edited entry is kept.
        const std::optional<StoredRecord> current = findReplaced(id);
        return current &&
               (current->deleted ? !isComputerKey(packedKey) : isCompleted(current->resource.fields));
    }

    /// Returns false if the account is missing, and another account has its username.
    bool ensureAccount()
    {
        m_transaction.execute(
            "INSERT OR IGNORE INTO main.accounts SELECT * FROM replaced.accounts WHERE actor_id = ?",
            {m_actorId});
        return m_transaction
            .execute("SELECT 1 FROM main.accounts WHERE actor_id = ? AND password_hash <> ''", {m_actorId})
            .next();
    }

    /// Returns false if the account has too many collections.
    bool write(StoredRecord record)
    {
        const std::optional<StoredRecord> existing = m_records.find(record.resource.id);
        if (existing && existing->lastOperationId == record.lastOperationId)
            return true; // The record was copied as the tracker of an entry.
        if (!m_records.addCollection(record.collection))
            return false;
        record.changeNumber = existing ? existing->changeNumber : 0;
        record.storedBytes = existing ? existing->storedBytes : 0;
        m_records.write(record);
        return true;
    }

    /// Copies the idempotency records of the records after \p lastChange, so that a retry gets a replay.
    void copyOperations(qint64 lastChange)
    {
        for (Rows rows = m_transaction.execute(
                 "INSERT OR IGNORE INTO main.idempotency_records SELECT o.* FROM "
                 "replaced.idempotency_records o"
                 " JOIN main.records n USING (actor_id, record_id) WHERE o.actor_id = ? AND change_number > ?"
                 " RETURNING coalesce(length(response_body), 0)",
                 {m_actorId, lastChange});
             rows.next();)
            m_records.addStoredBytes(operationOverheadBytes + rows.integer(0));
        // RecordRepository::write() may have raised the versions.
        m_transaction.execute(
            "UPDATE main.idempotency_records AS o SET record_version = n.version FROM main.records n"
            " WHERE o.actor_id = n.actor_id AND o.operation_id = n.last_operation_id"
            " AND n.actor_id = ? AND n.change_number > ?",
            {m_actorId, lastChange});
        // The replaced database may have purged some of them.
        m_transaction.execute(
            "INSERT INTO main.meta AS m SELECT * FROM replaced.meta WHERE name = 'forgotten_until'"
            " ON CONFLICT (name) DO UPDATE SET value = excluded.value"
            " WHERE CAST(m.value AS BIGINT) < CAST(excluded.value AS BIGINT)");
    }

    Transaction &m_transaction;
    Database &m_replaced;
    const Schema &m_schema;
    const qint64 m_actorId;
    RecordRepository m_records;
};

/// Returns whether the replaced database has all changes that the backup has for the account.
bool isBackupAncestor(Transaction &transaction, qint64 actorId)
{
    return !transaction
                .execute("SELECT 1 FROM main.account_state a WHERE actor_id = ? AND last_change > 0"
                         " AND NOT EXISTS (SELECT 1 FROM main.history h JOIN replaced.history"
                         "  USING (actor_id, change_number, tag)"
                         "  WHERE h.actor_id = a.actor_id AND h.change_number = a.last_change)",
                         {actorId})
                .next();
}

/// Copies the account's checkpoints up to the first discarded change, and gives the copied records their
/// former change numbers. A computer with an earlier state of such a record then gets no conflict.
void continueHistory(Transaction &transaction, qint64 actorId)
{
    qint64 firstDiscarded = std::numeric_limits<qint64>::max();
    for (Rows rows = transaction.execute(
             "SELECT r.change_number, r.version = coalesce(n.version, 0) + 1 FROM replaced.records r"
             " LEFT JOIN main.records n ON n.actor_id = r.actor_id AND n.record_id = r.record_id"
             " WHERE r.actor_id = ? AND (n.version, n.fields) IS NOT (r.version, r.fields)",
             {actorId});
         rows.next();) {
        if (!rows.flag(1))
            return; // The record has several discarded changes, and only the number of the last is known.
        firstDiscarded = std::min(firstDiscarded, rows.integer(0));
    }
    // The numbers pass through negative values, because they must be unique after each row.
    for (const char *sql :
         {"UPDATE main.records AS n SET change_number = -r.change_number FROM replaced.records r"
          " WHERE n.actor_id = ? AND r.actor_id = n.actor_id AND r.record_id = n.record_id"
          " AND r.version = n.version AND r.change_number <> n.change_number",
          "UPDATE main.records SET change_number = -change_number WHERE actor_id = ? AND change_number < 0",
          "UPDATE main.account_state AS a SET last_change ="
          " (SELECT coalesce(max(change_number), 0) FROM main.records WHERE actor_id = a.actor_id)"
          " WHERE actor_id = ?"})
        transaction.execute(sql, {actorId});
    transaction.execute("INSERT OR IGNORE INTO main.history SELECT * FROM replaced.history"
                        " WHERE actor_id = ? AND change_number < ?",
                        {actorId, firstDiscarded});
}

/// Returns one line of text for each account with copied entries.
QStringList carryOverEntries(Transaction &transaction, Database &replaced, const Schema &schema)
{
    QStringList lines;
    Rows accounts = transaction.execute(
        "SELECT actor_id, username FROM replaced.accounts WHERE password_hash <> '' ORDER BY username");
    while (accounts.next()) {
        const qint64 actorId = accounts.integer(0);
        const bool isAncestor = isBackupAncestor(transaction, actorId);
        const std::optional<qint64> count = EntryCarrier(transaction, replaced, schema, actorId).run();
        if (count && isAncestor)
            continueHistory(transaction, actorId);
        if (count > 0)
            lines += u"  %1: %2"_s.arg(accounts.text(1), QString::number(*count));
    }
    if (!lines.isEmpty())
        lines.prepend(u"Kept entries from sensors, phones and scripts, by account:"_s);
    return lines;
}

QStringList describeDiscardedChanges(Transaction &transaction)
{
    // The backup includes all changes up to the last common checkpoint.
    Rows rows = transaction.execute(
        "WITH pairs AS MATERIALIZED (SELECT a.username, a.actor_id, b.actor_id AS restored_id,"
        "  (SELECT coalesce(max(change_number), 0) FROM replaced.history h JOIN main.history g"
        "   USING (change_number, tag) WHERE h.actor_id = a.actor_id AND g.actor_id = b.actor_id) AS common"
        "  FROM replaced.accounts a LEFT JOIN main.accounts b USING (account_id) WHERE a.password_hash <> '')"
        " SELECT username, restored_id IS NULL, count(record_id)"
        " FROM pairs p LEFT JOIN replaced.records r ON r.actor_id = p.actor_id AND change_number > common"
        "  AND collection <> ? AND NOT EXISTS (SELECT 1 FROM main.records s WHERE s.actor_id = restored_id"
        "   AND s.record_id = r.record_id AND s.deleted = r.deleted AND s.fields = r.fields)"
        " GROUP BY p.actor_id HAVING count(record_id) > 0 OR restored_id IS NULL ORDER BY username",
        {bindingCollection().name});
    QStringList lines;
    while (rows.next()) {
        lines += u"  %1: %2"_s.arg(rows.text(0), QString::number(rows.integer(2)));
        if (rows.flag(1))
            lines.last() += u" (the account is not in the backup)"_s;
    }
    if (lines.isEmpty())
        return {u"No changes to records were discarded."_s};
    lines.prepend(u"Discarded changes to records, by account:"_s);
    return lines << u"Devices upload the changes that they have again. To undo the restore, run \"restore\" "
                    "with the replaced database."_s;
}

} // namespace

Result<QStringList> carryOverChanges(const QString &replacedPath, const QString &restoredPath,
                                     const Schema &schema)
{
    const Error failure{ErrorKind::StoreUnavailable, u"Cannot copy the changes since the backup."_s};
    TRY_ASSIGN(const auto replaced, Database::open(replacedPath, Database::OpenMode::ReadOnly));
    TRY_ASSIGN(const auto database, Database::open(restoredPath));
    if (database->query("ATTACH ? AS replaced", std::array{SqlValue(replacedPath)})->failure())
        return failure;
    // With separate transactions, damage in one table does not cost the rows of the others.
    QStringList lines;
    const bool hasEntries = runInTransaction(*database, [&](Transaction &transaction) {
        lines = carryOverEntries(transaction, *replaced, schema);
    });
    const bool hasCredentials = runInTransaction(*database, [](Transaction &transaction) {
        for (const char *sql : credentialStatements)
            transaction.execute(sql);
        // An account that was created and deleted after the backup must not count as lost.
        transaction.execute(
            "INSERT OR IGNORE INTO main.meta SELECT * FROM replaced.meta WHERE instr(name, ?) = 1",
            {QString(removedIdPrefix)});
    });
    Transaction transaction(*database, Transaction::Access::Read);
    lines += describeDiscardedChanges(transaction);
    if (!hasEntries || !hasCredentials || transaction.hasFailed())
        return failure;
    return lines;
}

} // namespace daybook::server
