#include "sync/storage/schema/collectiontable.h"

#include "sync/internal/protocol/fieldcodec.h"
#include "sync/record/fieldsjson.h"
#include "sync/storage/sql/sqlerror.h"
#include "sync/storage/sql/statement.h"

#include <QRegularExpression>

#include <cmath>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// The columns that every table has. schema.sql documents them.
constexpr QLatin1StringView commonColumnDefinitions(
    "record_key INTEGER PRIMARY KEY, account_id INTEGER NOT NULL REFERENCES accounts, local_id BLOB NOT "
    "NULL, "
    "deleted INTEGER NOT NULL, sync_state INTEGER NOT NULL, sync_error TEXT NOT NULL, next_attempt_at "
    "INTEGER, "
    "version INTEGER, server_serial INTEGER NOT NULL DEFAULT 0, "
    "server_deleted INTEGER NOT NULL DEFAULT 0, created_here INTEGER NOT NULL DEFAULT 0, server_fields TEXT, "
    "extra_fields TEXT");

/// `%1` is the sync state.
constexpr QLatin1StringView stateColumns(
    "local_id, deleted, %1, sync_error, next_attempt_at, version, server_deleted, server_fields");
constexpr int stateColumnCount = 8;

QString quotedIdentifier(const QString &name) { return u'"' + name + u'"'; }

/// Returns true if every table has the column \p name.
bool isCommonColumn(const QString &name)
{
    static const QStringList names = [] {
        QStringList list{u"rowid"_s};
        for (const QString &definition : QString(commonColumnDefinitions).split(", "_L1))
            list.append(definition.section(u' ', 0, 0));
        return list;
    }();
    return names.contains(name);
}

Result<Fields> readJsonFields(const Collection &collection, const Statement &row, int column)
{
    auto fields = decodeFields(collection, row.text(column).toUtf8());
    return fields ? fields : corruptRowError(fields.error().detail);
}

/// Returns true if the column of \p field restores \p value exactly. Another client may have written a value
/// of another type, or a number or an id in another notation.
bool fitsColumn(const Field &field, const FieldValue &value)
{
    const bool isNumber =
        field.type == Field::Integer || field.type == Field::Real || field.type == Field::Decimal;
    if (!field.accepts(value))
        return false;
    if ((!isNumber && field.type != Field::Reference) || std::holds_alternative<Decimal>(value))
        return true;
    const auto restored = field.fromVariant(field.toVariant(value));
    return restored && *restored == value;
}

QList<Field> fieldsWithColumns(const Collection &collection)
{
    QList<Field> fields = collection.fields;
    for (const DerivedField &derived : collection.derivedFields)
        fields += derived.toField();
    return fields;
}

} // namespace

CollectionTable::CollectionTable(const Collection &collection)
    : m_collection(collection),
      m_name(quotedIdentifier(collection.name))
{
    for (const Field &field : collection.fields)
        for (const Column &column : columnsOf(field))
            m_fieldColumns.append(quotedIdentifier(column.name));
    m_fieldColumns.append(quotedIdentifier(u"extra_fields"_s));
    for (const DerivedField &derived : collection.derivedFields)
        m_derivedColumns += quotedIdentifier(columnsOf(derived.toField()).constFirst().name);
    m_recordColumns = stateColumns.arg(syncStateSql) + ", "_L1 + m_fieldColumns.join(", "_L1);
}

QString CollectionTable::storedColumns() const
{
    return stateColumns.arg("sync_state"_L1) + ", "_L1 + m_fieldColumns.join(", "_L1);
}

/// Absent text is stored as '', so that queries need no special case. Other absent values are NULL.
QList<CollectionTable::Column> CollectionTable::columnsOf(const Field &field)
{
    static const QRegularExpression wordStart(u"(?<=[a-z0-9])([A-Z])"_s);
    QString name = QString(field.name).replace(wordStart, uR"(_\1)"_s).toLower();
    if (isCommonColumn(name)) // No field name starts with an underscore.
        name.prepend(u'_');
    switch (field.type) {
    case Field::Text: return {{name, u"TEXT NOT NULL DEFAULT ''"_s}};
    case Field::Date:
    case Field::TextSet:
    case Field::Map:
    case Field::Json: return {{name, u"TEXT"_s}};
    case Field::Real: return {{name, u"REAL"_s}};
    case Field::Reference: return {{name, u"BLOB"_s}};
    case Field::DateTime: return {{name, u"INTEGER"_s}, {name + "_offset"_L1, u"INTEGER"_s}};
    case Field::Integer:
    case Field::Decimal:
    case Field::Boolean: break;
    }
    return {{name, u"INTEGER"_s}};
}

/// A date is stored as YYYY-MM-DD, a decimal as a multiple of its last fraction digit, and a reference
/// like `local_id`.
QVariant CollectionTable::columnValue(const Field &field, const FieldValue &value)
{
    if (!field.accepts(value))
        return field.type == Field::Text ? toColumn(QString()) : QVariant();
    switch (field.type) {
    case Field::Text:
    case Field::Date: return toColumn(std::get<QString>(value));
    case Field::Reference: return toColumn(RecordId::fromString(std::get<QString>(value)));
    case Field::Boolean: return int(std::get<bool>(value));
    case Field::Integer:
    case Field::Real: return field.toVariant(value);
    case Field::DateTime: return toColumn(std::get<OffsetDateTime>(value).instant);
    case Field::TextSet:
    case Field::Map:
    case Field::Json: return QString::fromUtf8(std::get<JsonText>(value).json);
    case Field::Decimal: break;
    }
    if (field.scale != Field::defaultScale)
        return qint64(std::llround(field.toVariant(value).toDouble() * std::pow(10.0, field.scale)));
    return toColumn(std::get<Decimal>(value));
}

Result<FieldValue> CollectionTable::readColumn(const Field &field, const Statement &row, int column)
{
    switch (field.type) {
    case Field::Text:
    case Field::Date: return FieldValue(row.text(column));
    case Field::Reference: return FieldValue(row.id<RecordId>(column).toString());
    case Field::Boolean: return FieldValue(row.flag(column));
    case Field::Integer: return field.fromVariant(row.number(column));
    case Field::Real: return field.fromVariant(row.real(column));
    case Field::DateTime:
        return FieldValue(OffsetDateTime{row.instant(column), std::chrono::minutes(row.number(column + 1))});
    case Field::TextSet:
    case Field::Map:
    case Field::Json: return FieldValue(JsonText{row.text(column).toUtf8()});
    case Field::Decimal: break;
    }
    if (field.scale != Field::defaultScale)
        return field.fromVariant(row.real(column) / std::pow(10.0, field.scale));
    TRY_ASSIGN(const Decimal number, Decimal::fromThousandths(row.number(column)));
    return FieldValue(number);
}

Result<void> CollectionTable::check() const
{
    static const QString reservedNames =
        u"accounts, attempt_totals, collections, finished_operations, history_of_record, invalid_records, "
        u"meta, "
        "offline_operations, operation_attempts, operations_*, record_history, record_tombstones, server_checkpoints, sqlite_*"_s;
    static const QRegularExpression reserved(QRegularExpression::anchoredPattern(
        QString(reservedNames).replace(", "_L1, "|"_L1).replace(u'*', ".*"_L1)));
    if (reserved.match(m_collection.name).hasMatch())
        return Error{
            ErrorKind::InvalidArgument,
            u"collection \"%1\": the library uses the names %2 for its own tables; choose another name"_s.arg(
                m_collection.name, reservedNames)};

    QStringList usedNames;
    for (const Field &field : fieldsWithColumns(m_collection)) {
        for (const Column &column : columnsOf(field)) {
            if (usedNames.contains(column.name))
                return Error{ErrorKind::InvalidArgument,
                             u"collection \"%1\", field \"%2\": another field also has the column %3, "
                             "because column names are in snake case; rename the field"_s.arg(
                                 m_collection.name, field.name, column.name)};
            usedNames.append(column.name);
        }
    }
    return {};
}

QString CollectionTable::createTableSql() const
{
    QString definitions = commonColumnDefinitions;
    for (const Field &field : fieldsWithColumns(m_collection))
        for (const Column &column : columnsOf(field))
            definitions += u", %1 %2"_s.arg(quotedIdentifier(column.name), column.definition);
    return u"CREATE TABLE %1 (%2) STRICT"_s.arg(m_name, definitions);
}

/// Index names contain a colon, so that they cannot equal the name of a collection.
QMap<QString, QString> CollectionTable::createIndexSql() const
{
    QMap<QString, QString> statements;
    const auto add = [&](QLatin1StringView kind, const QString &suffix, const QString &definition) {
        const QString indexName = m_collection.name + u':' + suffix;
        statements.insert(
            indexName, u"CREATE %1 %2 ON %3 %4"_s.arg(kind, quotedIdentifier(indexName), m_name, definition));
    };
    add("UNIQUE INDEX"_L1, u"id"_s, u"(account_id, local_id)"_s);
    add("INDEX"_L1, u"unsynced"_s, u"(account_id, sync_state) WHERE sync_state BETWEEN 1 AND 6"_s);
    for (const Field &field : m_collection.fields) {
        if (field.type != Field::Reference)
            continue;
        add("INDEX"_L1, "reference:"_L1 + field.name,
            u"(account_id, %1, local_id)"_s.arg(quotedIdentifier(columnsOf(field).constFirst().name)));
        add("INDEX"_L1, "server_reference:"_L1 + field.name,
            u"(account_id, %1) WHERE server_fields NOTNULL"_s.arg(serverReferenceSql(field)));
    }
    for (const QStringList &index : m_collection.indexes) {
        QStringList columns;
        for (const QString &fieldName : index)
            columns.append(quotedIdentifier(columnsOf({fieldName}).constFirst().name));
        const bool isSparse = index.size() == 1 && hasSparseIndex(index.first());
        // Otherwise, SQLite would prefer the index of all ids, which has the default order of a query.
        if (isSparse)
            columns.append(u"local_id"_s);
        add("INDEX"_L1, "by:"_L1 + index.join(u':'),
            u"(account_id, %1) WHERE deleted = 0%2"_s.arg(
                columns.join(", "_L1), isSparse ? u" AND %1 <> ''"_s.arg(columns.first()) : QString()));
    }
    return statements;
}

QString CollectionTable::serverReferenceSql(const Field &field)
{
    return u"lower(json_extract(server_fields, '$.%1'))"_s.arg(field.name);
}

bool CollectionTable::hasSparseIndex(const QString &fieldName) const
{
    const Field *field = m_collection.field(fieldName);
    return field && field->type == Field::Text && !field->isRequired &&
           m_collection.indexes.contains(QStringList{fieldName});
}

QVariantList CollectionTable::fieldValues(const Fields &fields) const
{
    QVariantList values;
    values.reserve(m_fieldColumns.size() + m_derivedColumns.size());
    for (const Field &field : m_collection.fields) {
        const FieldValue value = fields.value(field.name);
        values << columnValue(field, value);
        if (field.type == Field::DateTime) {
            const auto *time = std::get_if<OffsetDateTime>(&value);
            values << (time ? toColumn(time->utcOffset) : QVariant());
        }
    }
    Fields extra;
    for (const auto &[name, value] : fields)
        if (const Field *field = m_collection.field(name); !field || !fitsColumn(*field, value))
            extra.set(name, value);
    values.append(extra.isEmpty() ? QVariant() : QString::fromUtf8(encodeFields(extra)));
    for (const DerivedField &derived : m_collection.derivedFields)
        values.append(derived.compute(fields));
    return values;
}

Result<Fields> CollectionTable::readFields(const Statement &row, int column) const
{
    Fields extra;
    if (const int extraColumn = column + int(m_fieldColumns.size()) - 1; !row.isNull(extraColumn)) {
        TRY_ASSIGN(extra, readJsonFields(m_collection, row, extraColumn));
    }
    Fields fields = extra;
    for (const Field &field : m_collection.fields) {
        const int first = std::exchange(column, column + (field.type == Field::DateTime ? 2 : 1));
        if (row.isNull(first) || extra.contains(field.name))
            continue;
        const auto value = readColumn(field, row, first);
        if (!value)
            return corruptRowError(value.error().detail);
        fields.set(field.name, *value);
    }
    return fields;
}

int CollectionTable::recordColumnCount() const { return stateColumnCount + int(m_fieldColumns.size()); }

Result<Record> CollectionTable::readRecord(const Statement &row) const
{
    TRY_ASSIGN(const Fields fields, readFields(row, stateColumnCount));
    Record record{m_collection, row.id<RecordId>(0), fields, row.flag(1)};
    record.sync = {static_cast<SyncState>(row.number(2)), row.text(3), row.optionalInstant(4)};
    if (row.isNull(5))
        return record;
    TRY_ASSIGN(const Fields serverFields, row.isNull(7) ? fields : readJsonFields(m_collection, row, 7));
    record.server = ServerState{row.number(5), serverFields, row.flag(6)};
    return record;
}

QString allRecordsSql(const Schema &schema, const QString &columns)
{
    QStringList selects;
    for (const Collection &collection : schema.collections)
        selects.append(uR"(SELECT '%1' AS collection, %2 FROM "%1")"_s.arg(collection.name, columns));
    return u'(' + selects.join(" UNION ALL "_L1) + u')';
}

} // namespace daybook
