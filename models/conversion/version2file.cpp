#include "models/conversion/version2file.h"

#include "models/conversion/earlierschemas.h"
#include "models/conversion/version2converter.h"

#include <DaybookSync/FieldsJson>
#include <DaybookSync/SnapshotFolder>

#include <QDir>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QSqlError>
#include <QSqlQuery>
#include <QSqlRecord>
#include <QTemporaryDir>
#include <QtEndian>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// The columns of selectRecordsSql. The columns of the fields follow.
enum Version2Column {
    IdColumn,
    VersionColumn,
    SerialColumn,
    DeletedColumn,
    FlagsColumn,
    RelationColumn,
    ServerFieldsColumn,
    ExtraFieldsColumn,
    FirstFieldColumn
};

enum Version2Flag { TombstoneFlag = 1, CreatedHereFlag = 2 };

/// Selects a CarriedRecord::Relation from the unfinished operations (state 0 to 5).
///
/// A record is in conflict if an operation has met a conflict (state 4), or would meet one because it is not
/// based on the server state. That includes a creation (type 1) of a record that the server has. If a single
/// creation was sent, or comes from a rule or an import, any state on the server counts as newer.
constexpr QLatin1StringView selectRecordsSql(
    "SELECT local_id, version, server_serial, deleted, server_deleted, "
    "(SELECT iif(r.version ISNULL, count(*) = 1 AND max(attempt_count > 0 OR CAST(base_json AS TEXT) IS "
    "'{\"yields\":true}'), 2 * max(state = 4 "
    "OR operation_type = 1 OR base_version <> r.version OR last_error_code = 'LOST_BY_SERVER')) "
    "FROM offline_operations o WHERE o.account_id = r.account_id AND local_entity_id = r.local_id "
    "AND state <= 5), server_fields, extra_fields, %1 FROM %2 r WHERE account_id = ?");

QString version2Columns(const Collection &layout)
{
    static const QRegularExpression wordStart(u"([A-Z])"_s);
    QStringList columns;
    for (const Field &field : layout.fields) {
        const QString name = QString(field.name).replace(wordStart, uR"(_\1)"_s).toLower();
        columns += u"[%1]"_s.arg(name);
        if (field.type == Field::DateTime)
            columns += u"[%1_offset]"_s.arg(name);
    }
    return columns.join(u',');
}

Result<FieldValue> readVersion2Value(Field::Type type, const QSqlQuery &row, int column)
{
    const QVariant value = row.value(column);
    if (value.isNull())
        return FieldValue();
    switch (type) {
    case Field::Text:
    case Field::Date: return FieldValue(value.toString());
    case Field::Boolean: return FieldValue(value.toBool());
    case Field::DateTime:
        return FieldValue(OffsetDateTime{fromEpochMilliseconds(value.toLongLong()),
                                         std::chrono::minutes(row.value(column + 1).toInt())});
    case Field::Decimal: {
        TRY_ASSIGN(const Decimal number, Decimal::fromThousandths(value.toLongLong()));
        return FieldValue(number);
    }
    default: return FieldValue(JsonText{value.toString().toUtf8()});
    }
}

RecordId readVersion2Id(const QSqlQuery &row)
{
    return RecordId(QUuid::fromRfc4122(row.value(IdColumn).toByteArray()));
}

Result<Fields> readVersion2Json(const QVariant &column)
{
    return decodeFields(Version2Converter::layout(), column.toString().toUtf8());
}

Result<CarriedRecord> readVersion2Record(const Collection &layout, const QSqlQuery &row)
{
    Fields fields;
    if (!row.isNull(ExtraFieldsColumn)) { // Version 1.0 keeps the fields from a device with 2.0 there.
        TRY_ASSIGN(fields, readVersion2Json(row.value(ExtraFieldsColumn)));
    }
    for (int column = FirstFieldColumn; const Field &field : layout.fields) {
        TRY_ASSIGN(const FieldValue value, readVersion2Value(field.type, row, column));
        fields.set(field.name, value);
        column += field.type == Field::DateTime ? 2 : 1;
    }
    const int flags = row.value(FlagsColumn).toInt();
    CarriedRecord record{.collection = layout.name,
                         .id = readVersion2Id(row),
                         .relation = static_cast<CarriedRecord::Relation>(row.value(RelationColumn).toInt()),
                         .version = row.value(VersionColumn).toLongLong(),
                         .serial = row.value(SerialColumn).toLongLong(),
                         .isCreatedHere = (flags & CreatedHereFlag) != 0};
    if (!row.value(DeletedColumn).toBool())
        record.local = fields;
    if (!row.isNull(VersionColumn) && (flags & TombstoneFlag) == 0) {
        TRY_ASSIGN(record.server,
                   row.isNull(ServerFieldsColumn) ? fields : readVersion2Json(row.value(ServerFieldsColumn)));
    }
    // The server may have executed the creation. If it has, the user is asked whether to delete the record.
    if (!record.local && row.isNull(VersionColumn))
        record.version = -1;
    return record;
}

} // namespace

Version2File::Version2File(QString path, std::unique_ptr<QTemporaryDir> folder)
    : m_path(std::move(path)),
      m_folder(std::move(folder)),
      m_database(QSqlDatabase::addDatabase(u"QSQLITE"_s, m_folder->path()))
{
}

Version2File::~Version2File()
{
    m_database = QSqlDatabase();
    QSqlDatabase::removeDatabase(m_folder->path());
}

Result<std::unique_ptr<Version2File>> Version2File::open(const QString &path, const QString &databasePath)
{
    TRY_ASSIGN(auto folder, createScratchFolder(databasePath));
    std::unique_ptr<Version2File> file(new Version2File(path, std::move(folder)));
    TRY(file->openCopy());
    TRY(file->prepareCopy());
    return file;
}

Result<void> Version2File::prepareCopy() const
{
    TRY_ASSIGN(const QVariant version, selectValue(u"PRAGMA user_version"_s));
    const auto steps = stepsToVersion2(version.toInt());
    if (!steps)
        return fileError(
            tr("The file %1 is not from Daybook 0.1, 1.0 or 2.0, and was not modified. Restore it if it is a "
               "later backup. Otherwise, open it with the version that wrote it, or move it away."));
    // Only ordinary tables are needed. Reading a view in place of a table could take forever.
    for (const QString &sql :
         {u"PRAGMA writable_schema = ON"_s,
          u"DELETE FROM sqlite_schema WHERE lower(type) <> 'index' AND sql NOT LIKE 'CREATE TABLE %'"_s,
          u"PRAGMA writable_schema = RESET"_s})
        TRY(selectValue(sql));
    TRY_ASSIGN(const QVariant verdict, selectValue(u"PRAGMA integrity_check(1)"_s));
    if (verdict.toString() != "ok"_L1)
        return damageError();
    for (const QString &sql : *steps)
        TRY(selectValue(sql));
    return {};
}

Result<void> Version2File::openCopy()
{
    QFile file(m_path);
    if (!QFileInfo(m_path).isFile() || !file.open(QIODevice::ReadOnly))
        return fileError(tr("The file %1 cannot be read. Check its name and its permissions."));
    // See https://www.sqlite.org/fileformat.html for the offsets. SQLite fills an incomplete last page with
    // zeros.
    constexpr int headerSize = 100;
    constexpr int pageSizeOffset = 16;
    constexpr int applicationIdOffset = 68;
    const QByteArray header = file.read(headerSize);
    if (header.mid(applicationIdOffset, 4) != "Dayb")
        return damageError();
    if (const int pageSize = qFromBigEndian<quint16>(header.constData() + pageSizeOffset);
        pageSize == 0 || file.size() % pageSize != 0)
        return damageError();

    const QDateTime modifiedAt = QFileInfo(m_path).lastModified();
    const QString copy = m_folder->filePath(u"copy"_s);
    for (const auto suffix : {""_L1, "-wal"_L1}) {
        if (QFile::exists(m_path + suffix) &&
            !(QFile::copy(m_path + suffix, copy + suffix) &&
              QFile::setPermissions(copy + suffix, QFile::ReadOwner | QFile::WriteOwner)))
            return copyError();
    }
    if (QFileInfo(m_path).lastModified() != modifiedAt)
        return fileError(tr("The file %1 is in use. Quit the earlier version of Daybook and try again."));
    m_database.setDatabaseName(copy);
    return m_database.open() ? Result<void>() : damageError();
}

Error Version2File::fileError(const QString &text) const
{
    return {ErrorKind::InvalidArgument, text.arg(QDir::toNativeSeparators(m_path)), u"FILE_ERROR"_s};
}

Error Version2File::copyError() const
{
    Error error =
        fileError(tr("The file %1 cannot be copied to the data folder. Free up space and try again."));
    error.kind = ErrorKind::StoreUnavailable;
    return error;
}

Error Version2File::damageError() const
{
    return fileError(
        tr("The file %1 is damaged or is not a Daybook database, and was not modified. Recover it with "
           "the version that wrote it, or move it away and restore a backup or snapshot."));
}

Result<void> Version2File::forEachRow(const QString &sql, const QVariant &parameter,
                                      const RowVisitor &visit) const
{
    QSqlQuery query(m_database);
    query.setForwardOnly(true);
    if (query.prepare(sql)) {
        if (parameter.isValid())
            query.addBindValue(parameter);
        for (const bool isActive = query.exec(); isActive && query.next();)
            TRY(visit(query));
    }
    if (!query.lastError().isValid())
        return {};
    constexpr int ioErrorCode = 10;
    constexpr int fullDiskCode = 13;
    const int code = query.lastError().nativeErrorCode().toInt() & 0xff;
    return code == ioErrorCode || code == fullDiskCode ? copyError() : damageError();
}

Result<QVariant> Version2File::selectValue(const QString &sql, const QVariant &parameter) const
{
    QVariant value;
    TRY(forEachRow(sql, parameter, [&value](const QSqlQuery &row) -> Result<void> {
        value = row.value(0);
        return {};
    }));
    return value;
}

Result<QList<Version2Account>> Version2File::accounts() const
{
    // Each edit and deletion adds a revision. Version 3.0 has stored stamps of this form.
    const QString sql =
        u"WITH records AS (SELECT account_id, deleted = 0 AS is_entry FROM entries "
        "UNION ALL SELECT account_id, 0 FROM trackers UNION ALL SELECT account_id, 0 FROM tracker_settings "
        "UNION ALL SELECT account_id, 0 FROM settings), "
        "counts AS (SELECT account_id, count(*) AS total, sum(is_entry) AS entries FROM records GROUP BY 1) "
        "SELECT a.account_id, iif(a.server_origin <> '', a.server_account_id, "
        "(SELECT value FROM meta WHERE key IN ('local_period', 'install_id') ORDER BY key DESC)), "
        "owner.server_origin, owner.server_account_id, owner.username, owner.display_name, owner.signed_in, "
        "entries, printf('%d %d', total, "
        "(SELECT max(replaced_at) FROM record_history h WHERE h.account_id = a.account_id)), "
        "'removal_' || owner.account_id IN (SELECT key FROM meta) "
        "FROM accounts a LEFT JOIN counts USING (account_id) JOIN accounts owner ON owner.account_id = "
        "ifnull((SELECT t.account_id FROM meta JOIN accounts t ON t.account_id = value "
        "WHERE key = 'transfer_target' AND a.server_origin = ''), a.account_id) "
        "ORDER BY a.server_origin = '', a.sign_in_number DESC"_s;
    QList<Version2Account> found;
    TRY(forEachRow(sql, {}, [&found](const QSqlQuery &row) -> Result<void> {
        const auto text = [&row](int column) { return row.value(column).toString(); };
        found.append({.key = row.value(0).toLongLong(),
                      .id = text(1),
                      .owner = {{}, text(2), text(3), text(4), text(5), row.value(6).toBool()},
                      .entryCount = row.value(7).toLongLong(),
                      .changeStamp = text(8),
                      .isRemoved = row.value(9).toBool()});
        return {};
    }));
    return found;
}

Result<Version2Position> Version2File::position(const Version2Account &account) const
{
    // During a repair, the device has states that the numbers do not cover.
    TRY_ASSIGN(
        const QVariant cursor,
        selectValue(
            u"SELECT change_cursor FROM accounts WHERE account_id = ? AND repair_serial = repaired_serial"_s,
            account.key));
    TRY_ASSIGN(const QVariant acknowledged,
               selectValue(u"SELECT max(change_number) FROM server_checkpoints WHERE account_id = ?"_s,
                           account.key));
    // The parts are the collections, the epoch, the account, a checkpoint, the change number and a checksum.
    const QStringList parts = cursor.toString().split(u'.');
    if (parts.size() != 6)
        return Version2Position();
    return Version2Position{parts[1] + u'.' + parts[2],
                            std::max(parts[4].toLongLong(), acknowledged.toLongLong())};
}

Result<Collection> Version2File::layoutOf(const QString &name) const
{
    Collection layout{name};
    TRY(forEachRow(
        u"SELECT json_extract(value, '$.name'), json_extract(value, '$.type') "
        "FROM collections, json_each(layout, '$.fields') WHERE name = ?"_s,
        name, [&layout](const QSqlQuery &row) -> Result<void> {
            layout.fields.append({row.value(0).toString(), static_cast<Field::Type>(row.value(1).toInt())});
            return {};
        }));
    return layout;
}

Result<QList<RecordId>> Version2File::entryIds(const Version2Account &account) const
{
    QList<RecordId> ids;
    TRY(forEachRow(
        u"SELECT DISTINCT local_id FROM (SELECT account_id, local_id FROM entries UNION ALL SELECT "
        "account_id, local_id FROM record_history WHERE collection = 'entries') WHERE account_id = ?"_s,
        account.key, [&ids](const QSqlQuery &row) -> Result<void> {
            ids += readVersion2Id(row);
            return {};
        }));
    return ids;
}

Result<void> Version2File::forEachRecord(const QString &collection, qint64 account,
                                         const RecordVisitor &visit) const
{
    TRY_ASSIGN(const Collection layout, layoutOf(collection));
    if (layout.fields.isEmpty()) // A later release has added the collection.
        return collection == "entries"_L1 ? damageError() : Result<void>();
    return forEachRow(selectRecordsSql.arg(version2Columns(layout), collection), account,
                      [&](const QSqlQuery &row) {
                          auto record = readVersion2Record(layout, row);
                          return !record || record->id.isNull() ? damageError() : visit(*std::move(record));
                      });
}

Result<void> Version2File::forEachTombstone(qint64 account, const RecordVisitor &visit) const
{
    return forEachRow(
        u"SELECT local_id, version, server_serial FROM record_tombstones WHERE account_id = ?"_s, account,
        [&visit](const QSqlQuery &row) {
            return visit({.collection = {},
                          .id = readVersion2Id(row),
                          .version = row.value(VersionColumn).toLongLong(),
                          .serial = row.value(SerialColumn).toLongLong()});
        });
}

Result<QList<CarriedRevision>> Version2File::revisions(qint64 account) const
{
    QList<CarriedRevision> found;
    TRY(forEachRow(u"SELECT local_id, version, reason, replaced_at, fields FROM record_history "
                   "WHERE account_id = ? AND collection = 'entries' ORDER BY history_id"_s,
                   account, [&](const QSqlQuery &row) -> Result<void> {
                       const auto fields = readVersion2Json(row.value(4));
                       if (!fields)
                           return damageError();
                       Revision revision{static_cast<RevisionReason>(row.value(2).toInt()),
                                         fromEpochMilliseconds(row.value(3).toLongLong()),
                                         {},
                                         *fields};
                       if (!row.isNull(VersionColumn))
                           revision.version = row.value(VersionColumn).toLongLong();
                       found.append({u"entries"_s, readVersion2Id(row), revision});
                       return {};
                   }));
    return found;
}

/// Returns \p account without its records and revisions.
Result<CarriedAccount> Version2File::accountState(const Version2Account &account) const
{
    CarriedAccount carried{account.owner};
    TRY(forEachRow(u"SELECT change_cursor, repair_serial, response_serial, reuploaded_count, "
                   "(SELECT json_group_array(json_array(serial, covered_serial, change_number, tag, lost)) "
                   "FROM server_checkpoints c WHERE c.account_id = a.account_id), "
                   "(SELECT group_concat(replace(key, 'local_owner_', ''), ' ') FROM meta "
                   "WHERE key GLOB 'local_owner_*' AND value = a.account_id), "
                   "EXISTS (SELECT 1 FROM meta WHERE key = 'backup_account' AND value = a.account_id) "
                   "FROM accounts a WHERE account_id = ?"_s,
                   account.key, [&carried](const QSqlQuery &row) -> Result<void> {
                       carried.position = {
                           row.value(0).toString(), row.value(1).toLongLong(), row.value(2).toLongLong(),
                           row.isNull(3) ? std::nullopt : std::optional(row.value(3).toLongLong()),
                           row.value(4).toString()};
                       carried.localPeriods = row.value(5).toString().split(u' ', Qt::SkipEmptyParts);
                       carried.isBackup = row.value(6).toBool();
                       return {};
                   }));
    if (account.id != account.owner.serverAccountId)
        carried.localPeriods += account.id;
    return carried;
}

Result<CarriedAccount> Version2File::convert(const Version2Account &account, const Progress &progress,
                                             const EntryHandler &onEntry) const
{
    QList<CarriedRecord> definitions;
    QSet<RecordId> usedIds;
    for (const QString &collection : {u"trackers"_s, u"tracker_settings"_s}) {
        TRY(forEachRecord(collection, account.key, [&](const CarriedRecord &record) {
            definitions += record;
            usedIds += record.id;
            return Result<void>();
        }));
    }
    Version2Converter converter(definitions);
    QList<CarriedRecord> records;
    const auto add = [&](const CarriedRecord &old) -> Result<void> {
        if (usedIds.contains(old.id)) // A restored record can still have a tombstone.
            return {};
        usedIds += old.id;
        auto record = converter.convert(old);
        if (!record)
            return damageError();
        if (onEntry && old.local && old.collection == "entries"_L1)
            onEntry(old.id, *old.local, *record->local);
        records += *std::move(record);
        constexpr qsizetype recordsPerReport = 1000;
        const double fraction = double(records.size()) / double(std::max(records.size(), account.entryCount));
        return records.size() % recordsPerReport == 0 ? progress.report({.fraction = fraction})
                                                      : Result<void>();
    };
    for (const QString &collection : {u"settings"_s, u"profiles"_s, u"entries"_s})
        TRY(forEachRecord(collection, account.key, add));
    TRY(forEachTombstone(account.key, add));

    TRY_ASSIGN(CarriedAccount carried, accountState(account));
    TRY_ASSIGN(carried.revisions, revisions(account.key));
    for (CarriedRevision &revision : carried.revisions) {
        const auto converted = converter.convert(revision);
        if (!converted)
            return damageError();
        revision = *converted;
    }
    carried.records = converter.definitions() + records;
    return carried;
}

Result<void> Version2File::eraseAccounts(const QString &path, const QList<qint64> &keys)
{
    const auto remove = qScopeGuard([&path] { QSqlDatabase::removeDatabase(path); });
    QSqlDatabase database = QSqlDatabase::addDatabase(u"QSQLITE"_s, path);
    database.setDatabaseName(path);
    const Error failure{
        ErrorKind::StoreUnavailable,
        u"cannot erase the account from %1; check the permissions and the free space"_s.arg(path)};
    if (!database.open())
        return failure;
    QStringList statements{u"PRAGMA secure_delete = ON"_s, u"BEGIN IMMEDIATE"_s};
    for (const QStringList tables = database.tables(); const QString &table : tables) {
        const QString condition = table == "accounts"_L1 ? u"server_origin <> ''"_s : u"true"_s;
        for (const qint64 key : keys) {
            if (database.record(table).contains(u"account_id"_s))
                statements +=
                    u"DELETE FROM [%1] WHERE account_id = %2 AND %3"_s.arg(table).arg(key).arg(condition);
        }
    }
    if (database.tables().contains(u"entries_search")) // The search index of 0.1 keeps deleted words.
        statements += u"INSERT INTO entries_search (entries_search) VALUES ('rebuild')"_s;
    statements << u"COMMIT"_s << u"VACUUM"_s << u"PRAGMA wal_checkpoint(TRUNCATE)"_s;
    const bool isErased = std::ranges::all_of(
        statements, [&database](const QString &sql) { return QSqlQuery(database).exec(sql); });
    return isErased ? Result<void>() : failure;
}

} // namespace daybook
