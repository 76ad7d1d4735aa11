#include "sync/storage/schema/collectionlayout.h"

#include "sync/internal/protocol/fieldcodec.h"
#include "sync/record/fieldsjson.h"
#include "sync/storage/schema/collectiontable.h"
#include "sync/storage/schema/descriptorchanges.h"
#include "sync/storage/sql/sqlerror.h"
#include "sync/storage/sql/statement.h"

#include <QJsonObject>

#include <algorithm>
#include <limits>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

QString encodeLayout(const Collection &layout)
{
    QJsonArray fields;
    for (const Field &field : layout.fields) {
        QJsonObject object{{u"name"_s, field.name},
                           {u"type"_s, int(field.type)},
                           {u"required"_s, field.isRequired},
                           {u"maxLength"_s, field.maximumCodePoints}};
        if (field.scale != Field::defaultScale)
            object.insert("scale"_L1, field.scale);
        if (!field.target.isEmpty())
            object.insert("target"_L1, field.target);
        fields.append(object);
    }
    QJsonArray indexes;
    for (const QStringList &index : layout.indexes)
        indexes.append(QJsonArray::fromStringList(index));
    QJsonArray derivedNames;
    for (const DerivedField &derived : layout.derivedFields)
        derivedNames.append(derived.name);
    QJsonObject object{{u"fields"_s, fields}, {u"derived"_s, derivedNames}, {u"indexes"_s, indexes}};
    if (layout.maximumBytes != coreRecordBytes)
        object.insert("maxBytes"_L1, layout.maximumBytes);
    return QString::fromUtf8(QJsonDocument(object).toJson(QJsonDocument::Compact));
}

Result<Collection> readLayout(const Statement &row)
{
    Collection layout{row.text(0)};
    const QJsonDocument json = QJsonDocument::fromJson(row.bytes(1));
    for (const QJsonArray fields = json["fields"_L1].toArray(); const QJsonValueConstRef field : fields)
        layout.fields.append({.name = field["name"_L1].toString(),
                              .type = Field::Type(field["type"_L1].toInt()),
                              .isRequired = field["required"_L1].toBool(),
                              .maximumCodePoints = field["maxLength"_L1].toInt(),
                              .scale = field["scale"_L1].toInt(Field::defaultScale),
                              .target = field["target"_L1].toString()});
    for (const QJsonArray indexes = json["indexes"_L1].toArray(); const QJsonValueConstRef index : indexes)
        layout.indexes.append(index.toVariant().toStringList());
    for (const QJsonArray names = json["derived"_L1].toArray(); const QJsonValueConstRef name : names)
        layout.derivedFields.append({name.toString()});
    layout.maximumBytes = json["maxBytes"_L1].toInt(coreRecordBytes);
    if (!json.isObject())
        return corruptRowError(u"the layout of the collection %1 is unreadable"_s.arg(layout.name));
    return layout;
}

/// Returns the `meta` key that keeps the last description of a removed field, as a layout with only that
/// field.
QString removedFieldKey(const Collection &collection, const Field &field)
{
    return u"removed_field_%1.%2"_s.arg(collection.name, field.name);
}

/// Returns the earlier descriptions of the fields that \p descriptor adds again to the layout \p stored.
Result<QList<Field>> readReturningFields(Connection &connection, const Collection &stored,
                                         const Collection &descriptor)
{
    QList<Field> fields;
    for (const Field &field : descriptor.fields) {
        if (stored.field(field.name))
            continue;
        TRY_ASSIGN(const auto removed, selectFirst(connection, u"SELECT key, value FROM meta WHERE key = ?"_s,
                                                   readLayout, removedFieldKey(stored, field)));
        if (removed)
            fields += removed->fields;
    }
    return fields;
}

/// Returns the stored layouts after checking that \p schema has all of their collections and can represent
/// their values.
Result<Schema> readKnownLayouts(Connection &connection, const Schema &schema)
{
    Schema stored;
    TRY_ASSIGN(stored.collections, readLayouts(connection));
    for (const Collection &layout : std::as_const(stored.collections))
        if (schema.find(layout.name) == nullptr)
            return Error{
                ErrorKind::StoreTooNew,
                u"the database contains the unknown collection %1; update the application. To retire a "
                "collection, keep it in the schema without fields, so that its unsent changes are still sent"_s
                    .arg(layout.name)};
    for (const Collection &descriptor : schema.collections) {
        if (const Collection *layout = stored.find(descriptor.name)) {
            TRY_ASSIGN(const auto returning, readReturningFields(connection, *layout, descriptor));
            TRY(checkDescriptorChanges(connection, *layout, returning, descriptor));
        }
    }
    return stored;
}

/// Returns the layout that a table with the layout \p stored has after it is adapted to \p descriptor.
Collection adaptedLayout(const Collection &stored, const Collection &descriptor)
{
    Collection layout{.name = descriptor.name,
                      .indexes = descriptor.indexes,
                      .derivedFields = descriptor.derivedFields,
                      .maximumBytes = descriptor.maximumBytes};
    for (const Field &field : stored.fields)
        if (hasColumnsOf(descriptor, field))
            layout.fields.append(*descriptor.field(field.name));
    for (const Field &field : descriptor.fields)
        if (!hasColumnsOf(stored, field))
            layout.fields.append(field);
    return layout;
}

/// Returns true if the table with the layout \p stored has the columns and indexes that \p descriptor needs.
bool hasCurrentColumns(const Collection &stored, const Collection &descriptor)
{
    return stored.indexes == descriptor.indexes && stored.fields.size() == descriptor.fields.size() &&
           std::ranges::equal(stored.derivedFields, descriptor.derivedFields, {}, &DerivedField::name,
                              &DerivedField::name) &&
           std::ranges::all_of(stored.fields,
                               [&descriptor](const Field &field) { return hasColumnsOf(descriptor, field); });
}

bool isCurrentLayout(const Collection &stored, const Collection &descriptor)
{
    // Compares the members that encodeLayout() stores. Encoding them would delay every new connection.
    const auto members = [](const Field &field) {
        return std::tie(field.isRequired, field.maximumCodePoints, field.target);
    };
    return hasCurrentColumns(stored, descriptor) && stored.maximumBytes == descriptor.maximumBytes &&
           std::ranges::equal(stored.fields, adaptedLayout(stored, descriptor).fields, {}, members, members);
}

/// Reads the rows that match \p condition with the layout of \p from, and writes them with that of \p to.
/// \p value is the parameter of the condition.
Result<void> rewriteRows(Connection &connection, const CollectionTable &from, const CollectionTable &to,
                         const QString &condition, const QVariant &value)
{
    using Row = std::pair<qint64, Fields>;
    const auto read = [&](const Statement &row) -> Result<Row> {
        TRY_ASSIGN(const auto fields, from.readFields(row, 1));
        // The layout decides which strings are times, so the values pass through JSON.
        TRY_ASSIGN(const auto converted, decodeFields(to.collection(), encodeFields(fields)));
        return Row(row.number(0), converted);
    };
    const QString select =
        u"SELECT record_key, %1 FROM %2 WHERE record_key > ? AND %3 ORDER BY record_key LIMIT 1000"_s.arg(
            from.fieldColumns().join(u','), from.name(), condition);
    const QString update =
        u"UPDATE %1 SET %2 = ? WHERE record_key = ?"_s.arg(to.name(), to.writtenColumns().join(" = ?, "_L1));
    for (qint64 lastKey = std::numeric_limits<qint64>::min();;) {
        TRY_ASSIGN(const auto rows, selectAll(connection, select, read, lastKey, value));
        if (rows.isEmpty())
            return {};
        for (const auto &[key, fields] : rows)
            TRY(execute(connection, update, QVariantList(to.fieldValues(fields) << key)));
        lastKey = rows.last().first;
    }
}

/// Moves the values of \p field to `extra_fields`, drops its columns and removes it from \p layout.
Result<void> dropField(Connection &connection, Collection &layout, const Field &field)
{
    const CollectionTable before(layout);
    layout.fields.removeOne(field);
    const auto columns = CollectionTable::columnsOf(field);
    const QVariant absent = CollectionTable({layout.name, {field}}).fieldValues({}).constFirst();
    TRY(rewriteRows(connection, before, CollectionTable(layout),
                    u"\"%1\" IS NOT ?"_s.arg(columns.first().name), absent));
    for (const CollectionTable::Column &column : columns)
        TRY(execute(connection, u"ALTER TABLE %1 DROP COLUMN \"%2\""_s.arg(before.name(), column.name)));
    return execute(connection, u"INSERT OR REPLACE INTO meta VALUES (?, ?)"_s, removedFieldKey(layout, field),
                   encodeLayout({layout.name, {field}}));
}

/// Adds the columns of \p field, fills them from `extra_fields` and appends the field to \p layout.
Result<void> addField(Connection &connection, Collection &layout, const Field &field)
{
    const CollectionTable before(layout);
    layout.fields.append(field);
    for (const CollectionTable::Column &column : CollectionTable::columnsOf(field))
        TRY(execute(connection, u"ALTER TABLE %1 ADD COLUMN \"%2\" %3"_s.arg(before.name(), column.name,
                                                                             column.definition)));
    return rewriteRows(connection, before, CollectionTable(layout), u"instr(extra_fields, ?)"_s,
                       u"\"%1\":"_s.arg(field.name));
}

/// Adds the columns of the derived fields of \p descriptor, and fills them.
Result<void> addDerivedFields(Connection &connection, const Collection &descriptor)
{
    if (descriptor.derivedFields.isEmpty())
        return {};
    const CollectionTable table(descriptor);
    for (const QString &column : table.derivedColumns())
        TRY(execute(connection, u"ALTER TABLE %1 ADD COLUMN %2 INTEGER"_s.arg(table.name(), column)));
    return rewriteRows(connection, table, table, table.derivedColumns().first() + " IS ?"_L1, QVariant());
}

Result<void> adaptColumns(Connection &connection, const Collection &stored, const Collection &descriptor)
{
    // An index survives if the descriptor still has it and none of its columns is dropped.
    Collection surviving = stored;
    surviving.indexes.removeIf([&](const QStringList &index) {
        return std::ranges::any_of(index, [&](const QString &name) {
            return stored.derivedField(name) || !hasColumnsOf(descriptor, *stored.field(name));
        });
    });
    const auto oldIndexes = CollectionTable(stored).createIndexSql();
    const auto survivingIndexes = CollectionTable(surviving).createIndexSql();
    auto newIndexes = CollectionTable(descriptor).createIndexSql();
    for (const auto &[name, sql] : oldIndexes.asKeyValueRange()) {
        if (survivingIndexes.value(name) == sql && newIndexes.value(name) == sql)
            newIndexes.remove(name);
        else
            TRY(execute(connection, u"DROP INDEX \"%1\""_s.arg(name)));
    }

    // The derived columns must stay last, and can depend on any changed field.
    const CollectionTable storedTable(stored);
    for (const QString &column : storedTable.derivedColumns())
        TRY(execute(connection, u"ALTER TABLE %1 DROP COLUMN %2"_s.arg(storedTable.name(), column)));
    Collection layout{stored.name, stored.fields};
    for (const Field &field : stored.fields)
        if (!hasColumnsOf(descriptor, field))
            TRY(dropField(connection, layout, field));
    for (const Field &field : descriptor.fields)
        if (!hasColumnsOf(stored, field))
            TRY(addField(connection, layout, field));
    TRY(addDerivedFields(connection, descriptor));
    for (const QString &statement : std::as_const(newIndexes))
        TRY(execute(connection, statement));
    return {};
}

Result<void> adaptTable(Connection &connection, Transaction &transaction, const Collection &stored,
                        const Collection &descriptor)
{
    if (!hasCurrentColumns(stored, descriptor)) // A higher limit must not rewrite every row.
        TRY(adaptColumns(connection, stored, descriptor));
    // The new descriptor may accept records that the old descriptor rejected.
    TRY(execute(connection,
                u"UPDATE accounts SET change_cursor = '' "
                "WHERE account_id IN (SELECT account_id FROM invalid_records WHERE collection = ?)"_s,
                stored.name));
    return storeLayout(connection, transaction, adaptedLayout(stored, descriptor));
}

} // namespace

Result<QList<Collection>> readLayouts(Connection &connection, const QString &database)
{
    TRY_ASSIGN(
        const auto layouts,
        selectAll(connection,
                  u"SELECT c.name, layout FROM %1.collections c "
                  "LEFT JOIN %1.sqlite_schema s ON s.name = c.name ORDER BY s.rootpage"_s.arg(database),
                  readLayout));
    if (const auto checked = Schema{layouts}.check(); !checked && !layouts.isEmpty())
        return corruptRowError(u"a layout is unreadable: %1"_s.arg(checked.error().detail));
    return layouts;
}

Result<void> storeLayout(Connection &connection, Transaction &, const Collection &layout)
{
    return execute(connection, u"INSERT OR REPLACE INTO collections VALUES (?, ?)"_s, layout.name,
                   encodeLayout(layout));
}

Result<bool> hasCurrentLayouts(Connection &connection, const Schema &schema)
{
    TRY_ASSIGN(const auto layouts, readKnownLayouts(connection, schema));
    return std::ranges::all_of(schema.collections, [&](const Collection &descriptor) {
        const Collection *stored = layouts.find(descriptor.name);
        return stored != nullptr && isCurrentLayout(*stored, descriptor);
    });
}

Result<void> adaptLayouts(Connection &connection, Transaction &transaction, const Schema &schema)
{
    TRY_ASSIGN(const auto layouts, readKnownLayouts(connection, schema));
    for (const Collection &descriptor : schema.collections) {
        if (const Collection *stored = layouts.find(descriptor.name)) {
            if (!isCurrentLayout(*stored, descriptor))
                TRY(adaptTable(connection, transaction, *stored, descriptor));
            continue;
        }
        const CollectionTable table(descriptor);
        TRY(execute(connection, table.createTableSql()));
        for (const auto statements = table.createIndexSql(); const QString &statement : statements)
            TRY(execute(connection, statement));
        TRY(storeLayout(connection, transaction, descriptor));
    }
    return {};
}

} // namespace daybook
