#include "models/import/read/jsonreader.h"

#include "models/import/read/importsource.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

QString jsonCellText(const QJsonValue &value)
{
    if (const qint64 integer = value.toInteger(); integer != 0)
        return QString::number(integer);
    if (value.isDouble())
        return QString::number(value.toDouble(), 'g', 15);
    if (!value.isArray())
        return value.toVariant().toString();
    QStringList elements;
    for (const QJsonArray array = value.toArray(); const auto &element : array)
        elements += element.toString();
    elements.removeAll(QString());
    return elements.join(", "_L1);
}

using JsonVisitor = std::function<Result<void>(const QString &key, const QJsonValue &value)>;

Result<void> forEachJsonCell(const QJsonObject &object, const JsonVisitor &visit, const QString &prefix = {},
                             int depth = 1)
{
    TRY(checkLimit(ImportLimit::Nesting, depth));
    for (auto member = object.begin(); member != object.end(); ++member)
        TRY(member->isObject() ? forEachJsonCell(member->toObject(), visit,
                                                 prefix + member.key().left(100) + u' ', depth + 1)
                               : visit(prefix + member.key(), *member));
    return {};
}

Result<Table> tableFromJson(const QJsonArray &array, const QString &name)
{
    Table table;
    table.name = name;
    table.isRagged = true;
    QHash<QString, qsizetype> columns;
    for (qint64 position = 0; const auto &element : array) {
        QStringList cells;
        TRY(forEachJsonCell(element.toObject(), [&](const QString &key, const QJsonValue &value) {
            if (!columns.contains(key)) {
                columns.insert(key, table.header.size());
                table.header += key;
            }
            cells.resize(table.header.size());
            cells[columns.value(key)] = jsonCellText(value);
            return checkLimit(ImportLimit::Columns, columns.size());
        }));
        TRY(checkLimit(ImportLimit::Cells, array.size() * columns.size()));
        ++position;
        if (!cells.isEmpty())
            table.append(position, cells);
    }
    return table;
}

} // namespace

Result<QList<Table>> readJsonTables(const QString &text)
{
    // QJsonDocument needs memory for each object and value before the rows can be counted.
    TRY(checkLimit(ImportLimit::Rows, text.count(u'{') + text.count(u'[')));
    TRY(checkLimit(ImportLimit::Cells, text.count(u',')));
    QJsonParseError error;
    const QJsonDocument document = QJsonDocument::fromJson(text.toUtf8(), &error);
    if (error.error == QJsonParseError::DeepNesting)
        TRY(checkLimit(ImportLimit::Nesting, error.offset));
    if (document.isNull())
        return importFileError(
            ImportSource::tr(
                "The JSON data is incomplete or invalid (%1). Export or download the file again.")
                .arg(error.errorString()));
    QList<Table> tables;
    const auto addArray = [&tables](const QString &key, const QJsonValue &value) -> Result<void> {
        TRY_ASSIGN(const Table table, tableFromJson(value.toArray(), key));
        if (table.rowCount() > 0)
            tables += table;
        return checkLimit(ImportLimit::Tables, tables.size());
    };
    TRY(addArray({}, document.array()));
    TRY(forEachJsonCell(document.object(), addArray));
    return tables;
}

} // namespace daybook
