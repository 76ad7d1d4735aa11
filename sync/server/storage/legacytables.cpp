#include "sync/server/storage/legacytables.h"

#include "sync/core/logging.h"
#include "sync/protocol/fieldcodec.h"
#include "sync/server/storage/storedids.h"
#include "sync/server/storage/transaction.h"

#include <utility>

namespace daybook::server {
namespace {

/// The columns of the fields are between these two groups of columns, in the order of FlatEndpoint::fields.
enum LegacyLeadingColumn {
    ActorColumn,
    RecordIdColumn,
    ServerIdColumn,
    VersionColumn,
    DeletedColumn,
    LeadingColumnCount
};
enum LegacyTrailingColumn {
    CreatedColumn,
    UpdatedColumn,
    ChangeColumn,
    OperationColumn,
    TrailingColumnCount
};

/// Returns the number of columns that the fields of \p collection take. A time has a column for its offset.
int legacyFieldColumnCount(const Collection &collection)
{
    int count = 0;
    for (const QString &name : collection.flatEndpoint->fields)
        count += collection.field(name)->type == Field::DateTime ? 2 : 1;
    return count;
}

/// With PostgreSQL, text that starts with a byte order mark was stored with an additional one.
QString legacyText(const Transaction &transaction, const QString &stored)
{
    return transaction.hasConcurrentWriters() && stored.startsWith(QChar::ByteOrderMark) ? stored.mid(1)
                                                                                         : stored;
}

Fields readLegacyFields(const Transaction &transaction, const Rows &rows, const Collection &collection)
{
    Fields fields;
    int column = LeadingColumnCount;
    for (const QString &name : collection.flatEndpoint->fields) {
        const Field::Type type = collection.field(name)->type;
        if (type == Field::Decimal) {
            fields.set(name, rows.required(Decimal::fromThousandths(rows.integer(column++))));
        } else if (type == Field::DateTime) {
            const Instant instant = fromEpochMilliseconds(rows.integer(column++));
            fields.set(name, OffsetDateTime{instant, std::chrono::minutes(rows.integer(column++))});
        } else {
            fields.set(name, legacyText(transaction, rows.text(column++)));
        }
    }
    return fields;
}

// The tables are read in batches, because libpq keeps a whole result in memory.
void copyLegacyRecords(Transaction &transaction, const Collection *collection)
{
    const int trailing = LeadingColumnCount + (collection ? legacyFieldColumnCount(*collection) : 0);
    qint64 actorId = 0;
    qint64 changeNumber = 0;
    for (bool hasMore = true; std::exchange(hasMore, false);) {
        Rows rows =
            transaction.execute("SELECT * FROM legacy_records WHERE (actor_id, change_number) > (?, ?)"
                                " ORDER BY actor_id, change_number LIMIT 1000",
                                {actorId, changeNumber});
        while (rows.next()) {
            if (collection == nullptr || rows.columnCount() != trailing + TrailingColumnCount) {
                qCWarning(lcServer, "The configured collections do not describe the records in the database");
                return transaction.fail(Failure::InternalError);
            }
            hasMore = true;
            actorId = rows.integer(ActorColumn);
            changeNumber = rows.integer(trailing + ChangeColumn);
            const Fields fields =
                rows.flag(DeletedColumn) ? Fields() : readLegacyFields(transaction, rows, *collection);
            transaction.execute("INSERT INTO records (actor_id, record_id, collection, server_id, version, "
                                "deleted, created_at,"
                                " updated_at, change_number, last_operation_id, fields) VALUES (?, ?, ?, ?, "
                                "?, ?, ?, ?, ?, ?, ?)",
                                {actorId, packKey(rows.bytes(RecordIdColumn)), collection->name,
                                 packKey(rows.bytes(ServerIdColumn)), rows.integer(VersionColumn),
                                 rows.integer(DeletedColumn), rows.integer(trailing + CreatedColumn),
                                 rows.integer(trailing + UpdatedColumn), changeNumber,
                                 packKey(rows.bytes(trailing + OperationColumn)),
                                 SqlValue::fromUtf8(encodeFields(fields))});
        }
    }
}

void copyLegacyOperations(Transaction &transaction)
{
    qint64 actorId = 0;
    QByteArray key;
    for (bool hasMore = true; std::exchange(hasMore, false);) {
        Rows rows = transaction.execute(
            "SELECT actor_id, operation_id, client_entry_id, resource_id FROM legacy_operations"
            " WHERE (actor_id, operation_id) > (?, ?) ORDER BY actor_id, operation_id LIMIT 1000",
            {actorId, SqlValue::fromUtf8(key)});
        while (rows.next()) {
            hasMore = true;
            actorId = rows.integer(0);
            key = rows.bytes(1);
            transaction.execute(
                "INSERT INTO idempotency_records (actor_id, operation_id, record_id, server_id, "
                "operation_type,"
                " fingerprint, record_version, created_at, response_expires_at, tombstone_expires_at,"
                " response_status, response_headers, response_body)"
                " SELECT actor_id, ?, ?, ?, operation_type, fingerprint, resource_version, created_at,"
                " response_expires_at, tombstone_expires_at, response_status, response_headers, response_body"
                " FROM legacy_operations WHERE actor_id = ? AND operation_id = ?",
                {packKey(key), packKey(rows.bytes(2)), packKey(rows.bytes(3)), actorId,
                 SqlValue::fromUtf8(key)});
        }
    }
}

/// Applies legacyText() to the PostgreSQL tables that are not copied.
void removeExtraByteOrderMarks(Transaction &transaction)
{
    for (const auto &[table, column] : {std::pair{"accounts", "username"},
                                        {"accounts", "username_key"},
                                        {"accounts", "display_name"},
                                        {"sessions", "device_name"}}) {
        const QString sql = QStringLiteral("UPDATE %1 SET %2 = substr(%2, 2) WHERE left(%2, 1) = chr(65279)")
                                .arg(QLatin1StringView(table), QLatin1StringView(column));
        transaction.execute(qPrintable(sql));
    }
}

} // namespace

bool renameLegacyTables(Database &database)
{
    return database.run("ALTER TABLE idempotency_records RENAME TO legacy_operations") &&
           database.run("ALTER TABLE entries RENAME TO legacy_records");
}

bool convertLegacyTables(Database &database, const Schema &schema)
{
    Transaction transaction(database, Transaction::Access::Write);
    copyLegacyRecords(transaction, schema.flatCollection());
    copyLegacyOperations(transaction);
    if (transaction.hasConcurrentWriters())
        removeExtraByteOrderMarks(transaction);
    return !transaction.hasFailed() && database.run("DROP TABLE legacy_records") &&
           database.run("DROP TABLE legacy_operations");
}

} // namespace daybook::server
