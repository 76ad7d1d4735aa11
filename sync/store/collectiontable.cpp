#include "sync/store/collectiontable.h"

#include "sync/protocol/fieldcodec.h"
#include "sync/sql/sqlerror.h"
#include "sync/sql/statement.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// The columns that every table has. schema.sql documents them.
constexpr QLatin1StringView commonColumnDefinitions(
    "record_key INTEGER PRIMARY KEY, account_id INTEGER NOT NULL REFERENCES accounts, local_id BLOB NOT "
    "NULL, "
    "deleted INTEGER NOT NULL, sync_state INTEGER NOT NULL, sync_error TEXT NOT NULL, next_attempt_at "
    "INTEGER, "
    "server_id TEXT, version INTEGER, server_serial INTEGER NOT NULL DEFAULT 0, "
    "server_deleted INTEGER NOT NULL DEFAULT 0, server_fields TEXT, extra_fields TEXT");

constexpr QLatin1StringView stateColumns(
    "local_id, deleted, sync_state, sync_error, next_attempt_at, server_id, version, server_deleted, "
    "server_fields");
constexpr int stateColumnCount = 9;

QString quotedIdentifier(const QString &name) { return u'"' + name + u'"'; }

Result<Fields> readJsonFields(const Collection &collection, const Statement &row, int column)
{
    auto fields = decodeFields(collection, row.text(column).toUtf8());
    return fields ? fields : corruptRowError(fields.error().detail);
}

} // namespace

CollectionTable::CollectionTable(const Collection &collection)
    : m_collection(collection),
      m_name(quotedIdentifier(collection.name))
{
    for (const FieldSpec &field : collection.fields)
        for (const Column &column : columnsOf(field))
            m_fieldColumns.append(quotedIdentifier(column.name));
    m_fieldColumns.append(quotedIdentifier(u"extra_fields"_s));
    m_recordColumns = stateColumns + ", "_L1 + m_fieldColumns.join(", "_L1);
}

/// Absent text is stored as '', so that queries need no special case. Other absent values are NULL.
QList<CollectionTable::Column> CollectionTable::columnsOf(const FieldSpec &field)
{
    static const QRegularExpression wordStart(u"(?<=[a-z0-9])([A-Z])"_s);
    const QString name = QString(field.name).replace(wordStart, uR"(_\1)"_s).toLower();
    switch (field.type) {
    case FieldType::Text: return {{name, u"TEXT NOT NULL DEFAULT ''"_s}};
    case FieldType::Json: return {{name, u"TEXT"_s}};
    case FieldType::Time: return {{name, u"INTEGER"_s}, {name + "_offset"_L1, u"INTEGER"_s}};
    case FieldType::Decimal:
    case FieldType::Boolean: break;
    }
    return {{name, u"INTEGER"_s}};
}

Result<void> CollectionTable::check() const
{
    static const QRegularExpression reservedTable(uR"(\A(meta|collections|accounts|offline_operations|)"
                                                  R"(operation_attempts|record_history|invalid_records|)"
                                                  R"(server_checkpoints|record_tombstones|)"
                                                  R"(history_of_record|operations_.*|sqlite_.*)\z)"_s);
    if (reservedTable.match(m_collection.name).hasMatch())
        return Error{
            ErrorKind::InvalidArgument,
            u"collection \"%1\": the name is reserved; choose another name"_s.arg(m_collection.name)};

    QStringList usedNames{u"rowid"_s};
    for (const QString &definition : QString(commonColumnDefinitions).split(", "_L1))
        usedNames.append(definition.section(u' ', 0, 0));
    for (const FieldSpec &field : m_collection.fields) {
        for (const Column &column : columnsOf(field)) {
            if (usedNames.contains(column.name))
                return Error{ErrorKind::InvalidArgument,
                             u"collection \"%1\", field \"%2\": the column %3 is already in use; rename the "
                             "field"_s.arg(m_collection.name, field.name, column.name)};
            usedNames.append(column.name);
        }
    }
    return {};
}

QString CollectionTable::createTableSql() const
{
    QString definitions = commonColumnDefinitions;
    for (const FieldSpec &field : m_collection.fields)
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
    for (const QStringList &index : m_collection.indexes) {
        QStringList columns;
        for (const QString &fieldName : index)
            columns.append(quotedIdentifier(columnsOf(*m_collection.field(fieldName)).constFirst().name));
        add("INDEX"_L1, "by:"_L1 + index.join(u':'),
            u"(account_id, %1) WHERE deleted = 0"_s.arg(columns.join(", "_L1)));
    }
    return statements;
}

QVariantList CollectionTable::fieldValues(const Fields &fields) const
{
    QVariantList values;
    values.reserve(m_fieldColumns.size());
    for (const FieldSpec &field : m_collection.fields) {
        const FieldValue value = fields.value(field.name);
        // Another client may have written a value of another type. It is kept in extra_fields.
        if (!hasType(value, field.type)) {
            values.insert(values.size(), field.type == FieldType::Time ? 2 : 1,
                          field.type == FieldType::Text ? toColumn(QString()) : QVariant());
            continue;
        }
        switch (field.type) {
        case FieldType::Text: values << toColumn(std::get<QString>(value)); break;
        case FieldType::Decimal: values << toColumn(std::get<Decimal>(value)); break;
        case FieldType::Boolean: values << int(std::get<bool>(value)); break;
        case FieldType::Json: values << QString::fromUtf8(std::get<JsonText>(value).json); break;
        case FieldType::Time:
            values << toColumn(std::get<OffsetDateTime>(value).instant)
                   << toColumn(std::get<OffsetDateTime>(value).utcOffset);
            break;
        }
    }
    Fields extra;
    for (const auto &[name, value] : fields)
        if (const FieldSpec *field = m_collection.field(name); !field || !hasType(value, field->type))
            extra.set(name, value);
    values.append(extra.isEmpty() ? QVariant() : QString::fromUtf8(encodeFields(extra)));
    return values;
}

Result<Fields> CollectionTable::readFields(const Statement &row, int column) const
{
    Fields fields;
    if (const int extraColumn = column + int(m_fieldColumns.size()) - 1; !row.isNull(extraColumn)) {
        TRY_ASSIGN(fields, readJsonFields(m_collection, row, extraColumn));
    }
    for (const FieldSpec &field : m_collection.fields) {
        const int first = std::exchange(column, column + (field.type == FieldType::Time ? 2 : 1));
        if (row.isNull(first))
            continue;
        switch (field.type) {
        case FieldType::Text:
            if (const QString text = row.text(first); !text.isEmpty())
                fields.set(field.name, text);
            break;
        case FieldType::Boolean: fields.set(field.name, row.flag(first)); break;
        case FieldType::Json: fields.set(field.name, JsonText{row.text(first).toUtf8()}); break;
        case FieldType::Time:
            fields.set(field.name,
                       OffsetDateTime{row.instant(first), std::chrono::minutes(row.number(first + 1))});
            break;
        case FieldType::Decimal:
            const auto number = Decimal::fromThousandths(row.number(first));
            if (!number)
                return corruptRowError(number.error().detail);
            fields.set(field.name, *number);
            break;
        }
    }
    return fields;
}

int CollectionTable::recordColumnCount() const { return stateColumnCount + int(m_fieldColumns.size()); }

Result<Record> CollectionTable::readRecord(const Statement &row) const
{
    TRY_ASSIGN(const Fields fields, readFields(row, stateColumnCount));
    Record record{m_collection, row.id<RecordId>(0), fields, row.flag(1)};
    record.sync = {static_cast<SyncState>(row.number(2)), row.text(3), row.optionalInstant(4)};
    if (row.isNull(6))
        return record;
    TRY_ASSIGN(const Fields serverFields, row.isNull(8) ? fields : readJsonFields(m_collection, row, 8));
    record.server = ServerState{row.text(5), row.number(6), serverFields, row.flag(7)};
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
