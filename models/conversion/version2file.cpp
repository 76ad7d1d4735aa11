#include "models/conversion/version2file.h"

#include <DaybookSync/FieldsJson>
#include <DaybookSync/SnapshotFolder>

#include <QDir>
#include <QRegularExpression>
#include <QSqlError>
#include <QSqlQuery>
#include <QTemporaryDir>
#include <QtEndian>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr int version2Schema = 12;

/// The columns of selectRecordsSql. The columns of the fields follow.
enum Version2Column {
    IdColumn,
    DeletedColumn,
    OnServerColumn,
    OriginalColumn,
    ConflictColumn,
    ServerFieldsColumn,
    FirstFieldColumn
};

/// A record is in conflict if an unfinished operation (state 0 to 5) has met a conflict (4), or would meet
/// one because it is not based on the server state. That includes a creation (type 1) of a record that the
/// server has.
constexpr QLatin1StringView selectRecordsSql(
    "SELECT local_id, deleted, version NOTNULL AND server_deleted & 1 = 0, version = 1, "
    "version NOTNULL AND EXISTS (SELECT 1 FROM offline_operations o WHERE o.account_id = r.account_id "
    "AND local_entity_id = r.local_id AND state <= 5 AND (state = 4 OR operation_type = 1 "
    "OR base_version <> r.version OR last_error_code = 'LOST_BY_SERVER')), "
    "server_fields, %1 FROM %2 r WHERE account_id = ?");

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

Result<CarriedRecord> readVersion2Record(const Collection &layout, const QSqlQuery &row)
{
    Fields fields;
    for (int column = FirstFieldColumn; const Field &field : layout.fields) {
        TRY_ASSIGN(const FieldValue value, readVersion2Value(field.type, row, column));
        fields.set(field.name, value);
        column += field.type == Field::DateTime ? 2 : 1;
    }
    CarriedRecord record{layout.name, readVersion2Id(row)};
    if (!row.value(DeletedColumn).toBool())
        record.local = fields;
    if (row.value(OnServerColumn).toBool()) {
        const QByteArray json = row.value(ServerFieldsColumn).toString().toUtf8();
        TRY_ASSIGN(record.server, json.isEmpty() ? fields : decodeFields(layout, json));
    }
    if (row.value(ConflictColumn).toBool())
        record.relation = CarriedRecord::Relation::Conflict;
    else if (row.value(OriginalColumn).toBool() && record.local == record.server)
        record.relation = CarriedRecord::Relation::Original;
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
    const Error unknown =
        file->fileError(tr("The file %1 is not from Daybook 2.0, and was not modified. Open a file of "
                           "version 1.0 with version 2.0 first, and restore a later backup instead."));
    // The open database and its snapshots have a later format.
    if (QFileInfo(path).canonicalFilePath().startsWith(databasePath))
        return unknown;
    TRY(file->openCopy());
    TRY_ASSIGN(const QVariant version, file->selectValue(u"PRAGMA user_version"_s));
    if (version.toInt() != version2Schema)
        return unknown;
    // Version 2.0 has only ordinary tables. Reading a view in place of a table could take forever.
    for (const QString &sql :
         {u"PRAGMA writable_schema = ON"_s,
          u"DELETE FROM sqlite_schema WHERE lower(type) <> 'index' AND sql NOT LIKE 'CREATE TABLE %'"_s,
          u"PRAGMA writable_schema = RESET"_s})
        TRY(file->selectValue(sql));
    TRY_ASSIGN(const QVariant verdict, file->selectValue(u"PRAGMA integrity_check(1)"_s));
    if (verdict.toString() != "ok"_L1)
        return file->damageError();
    return file;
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
            return fileError(
                tr("The file %1 cannot be copied to the data folder. Free up space and try again."));
    }
    if (QFileInfo(m_path).lastModified() != modifiedAt)
        return fileError(tr("The file %1 is in use. Quit Daybook 2.0 and try again."));
    m_database.setDatabaseName(copy);
    return m_database.open() ? Result<void>() : damageError();
}

Error Version2File::fileError(const QString &text) const
{
    return {ErrorKind::InvalidArgument, text.arg(QDir::toNativeSeparators(m_path)), u"FILE_ERROR"_s};
}

Error Version2File::damageError() const
{
    return fileError(
        tr("The file %1 is damaged or is not a Daybook database, and was not modified. Recover it with "
           "Daybook 2.0, or convert a backup or snapshot instead."));
}

Result<void> Version2File::forEachRow(const QString &sql, const QVariant &parameter,
                                      const std::function<Result<void>(const QSqlQuery &)> &visit) const
{
    QSqlQuery query(m_database);
    query.setForwardOnly(true);
    if (!query.prepare(sql))
        return damageError();
    if (parameter.isValid())
        query.addBindValue(parameter);
    if (!query.exec())
        return damageError();
    while (query.next())
        TRY(visit(query));
    return query.lastError().isValid() ? damageError() : Result<void>();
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
    // During an unfinished move, the local entries belong to its target. Each edit and deletion adds a
    // revision.
    const QString sql =
        u"WITH records AS (SELECT account_id, deleted = 0 AS is_entry FROM entries "
        "UNION ALL SELECT account_id, 0 FROM trackers UNION ALL SELECT account_id, 0 FROM tracker_settings "
        "UNION ALL SELECT account_id, 0 FROM settings) "
        "SELECT a.account_id, iif(a.server_origin <> '', a.server_account_id, "
        "(SELECT value FROM meta WHERE key IN ('local_period', 'install_id') ORDER BY key DESC)), "
        "ifnull(target.username, a.username), ifnull(target.signed_in, a.signed_in), sum(is_entry), "
        "printf('%d %d', count(*), (SELECT max(replaced_at) FROM record_history h WHERE h.account_id = "
        "a.account_id)) "
        "FROM accounts a JOIN records USING (account_id) LEFT JOIN accounts target ON a.server_origin = '' "
        "AND target.account_id = (SELECT value FROM meta WHERE key = 'transfer_target') "
        "GROUP BY a.account_id ORDER BY a.sign_in_number DESC"_s;
    QList<Version2Account> found;
    TRY(forEachRow(sql, {}, [&found](const QSqlQuery &row) -> Result<void> {
        found.append({row.value(0).toLongLong(), row.value(1).toString(), row.value(2).toString(),
                      row.value(3).toBool(), row.value(4).toLongLong(), row.value(5).toString()});
        return {};
    }));
    return found;
}

Result<bool> Version2File::isBackup() const
{
    TRY_ASSIGN(const QVariant mark, selectValue(u"SELECT 1 FROM meta WHERE key = 'backup_account'"_s));
    return mark.isValid();
}

Result<bool> Version2File::hasAdopted(const Version2Account &account) const
{
    TRY_ASSIGN(const QVariant mark,
               selectValue(u"SELECT 1 FROM meta WHERE key = 'local_owner_' || ?"_s, account.id));
    return mark.isValid();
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
    const qint64 pulled = parts[4].toLongLong();
    return Version2Position{parts[1] + u'.' + parts[2], pulled, std::max(pulled, acknowledged.toLongLong())};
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

Result<QList<CarriedRecord>> Version2File::readTable(const QString &name, qint64 account,
                                                     const Progress &progress) const
{
    TRY_ASSIGN(const Collection layout, layoutOf(name));
    QList<CarriedRecord> found;
    TRY(forEachRow(selectRecordsSql.arg(version2Columns(layout), name), account,
                   [&](const QSqlQuery &row) -> Result<void> {
                       const auto record = readVersion2Record(layout, row);
                       if (!record || record->id.isNull())
                           return damageError();
                       found += *record;
                       return progress.check();
                   }));
    return found;
}

Result<QList<CarriedRecord>> Version2File::records(const Version2Account &account,
                                                   const Progress &progress) const
{
    QList<CarriedRecord> found;
    for (const QString &name :
         {u"trackers"_s, u"tracker_settings"_s, u"settings"_s, u"profiles"_s, u"entries"_s}) {
        TRY_ASSIGN(auto rows, readTable(name, account.key, progress));
        found += std::move(rows);
    }
    // A restored record can still have a tombstone. The rows of an undone import (reason 6) can be imported
    // again.
    QSet<RecordId> usedIds;
    for (const CarriedRecord &record : std::as_const(found))
        usedIds += record.id;
    TRY(forEachRow(
        u"SELECT local_id FROM record_tombstones t WHERE account_id = ? AND (SELECT reason FROM "
        u"record_history h "
        "WHERE h.account_id = t.account_id AND h.local_id = t.local_id ORDER BY history_id DESC) IS NOT 6"_s,
        account.key, [&](const QSqlQuery &row) -> Result<void> {
            if (const RecordId id = readVersion2Id(row); !usedIds.contains(id))
                found.append({{}, id});
            return {};
        }));
    return found;
}

} // namespace daybook
