#include "app/server/carryover.h"

#include "app/server/records/recordrepository.h"
#include "app/server/storage/lostaccounts.h"
#include "app/server/storage/storedids.h"
#include "app/server/trackers/readingrequest.h"
#include "models/entry/entry.h"
#include "sync/internal/protocol/fingerprint.h"

#include <array>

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

    /// Returns the number of copied entries, without tombstones.
    qint64 run()
    {
        const QList<RecordId> ids = findSenderRecords();
        if (ids.isEmpty() || !ensureAccount())
            return 0;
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

    /// Returns the missing or outdated records that a sender without a database has written last.
    QList<RecordId> findSenderRecords() const
    {
        QList<RecordId> ids;
        Rows rows = m_transaction.execute(
            "SELECT r.record_id, r.last_operation_id, o.fingerprint FROM replaced.records r"
            " LEFT JOIN main.records n ON n.actor_id = r.actor_id AND n.record_id = r.record_id"
            " LEFT JOIN replaced.idempotency_records o ON o.actor_id = r.actor_id"
            "  AND o.operation_id = r.last_operation_id AND o.operation_type = ?"
            " WHERE r.actor_id = ? AND (n.record_id IS NULL OR (n.version < r.version AND NOT n.deleted"
            "  AND n.collection = r.collection AND n.fields <> r.fields)) ORDER BY r.change_number",
            {int(OperationType::Create), m_actorId});
        while (rows.next()) {
            const std::optional<RecordId> id = unpackRecordId(rows.bytes(0));
            // Only the operation IDs of sensors, phones and their companion records contain "#".
            if (id && (unpackKey(rows.bytes(1)).contains('#') ||
                       (!rows.isNull(2) && isCompletedDraft(*id, rows.bytes(2)))))
                ids += *id;
        }
        return ids;
    }

    /// Returns whether the server has filled in the fields. The fingerprint then covers only the request.
    bool isCompletedDraft(const RecordId &id, const QByteArray &createFingerprint) const
    {
        const std::optional<StoredRecord> record = findReplaced(id);
        return record && createFingerprint != fingerprint(record->collection, {OperationType::Create, id,
                                                                               record->resource.fields});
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

/// Returns one line of text for each account with copied entries.
QStringList carryOverEntries(Transaction &transaction, Database &replaced, const Schema &schema)
{
    QStringList lines;
    Rows accounts = transaction.execute(
        "SELECT actor_id, username FROM replaced.accounts WHERE password_hash <> '' ORDER BY username");
    while (accounts.next()) {
        if (const qint64 count = EntryCarrier(transaction, replaced, schema, accounts.integer(0)).run())
            lines += u"  %1: %2"_s.arg(accounts.text(1), QString::number(count));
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
