#include "models/import/readers/jsonreader.h"

#include "models/import/parsers/textencoding.h"
#include "models/import/readers/importsource.h"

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

void forEachJsonCell(const QJsonObject &object, const QString &prefix,
                     const std::function<void(const QString &, const QJsonValue &)> &visit)
{
    for (auto member = object.begin(); member != object.end(); ++member) {
        if (member->isObject())
            forEachJsonCell(member->toObject(), prefix + member.key().left(100) + u' ', visit);
        else
            visit(prefix + member.key(), *member);
    }
}

Table tableFromJson(const QJsonArray &array, const QString &name)
{
    Table table;
    table.name = name;
    table.isRagged = true;
    QHash<QString, qsizetype> columns;
    for (qint64 position = 0; const auto &element : array) {
        QStringList cells;
        forEachJsonCell(element.toObject(), {}, [&](const QString &key, const QJsonValue &value) {
            if (!columns.contains(key) && columns.size() < CsvDocument::maxColumns) {
                columns.insert(key, table.header.size());
                table.header += key;
            }
            cells.resize(table.header.size());
            if (columns.contains(key))
                cells[columns.value(key)] = jsonCellText(value);
        });
        ++position;
        if (!cells.isEmpty())
            table.append(position, cells);
    }
    return table;
}

} // namespace

Result<QList<Table>> readJsonTables(const QByteArray &bytes)
{
    QJsonParseError error;
    const QJsonDocument document =
        QJsonDocument::fromJson(decodeText(bytes, detectEncoding(bytes).name).toUtf8(), &error);
    if (document.isNull())
        return importFileError(
            ImportSource::tr(
                "The JSON data is incomplete or invalid (%1). Export or download the file again.")
                .arg(error.errorString()));
    QList<Table> tables = {tableFromJson(document.array(), {})};
    forEachJsonCell(document.object(), {}, [&tables](const QString &key, const QJsonValue &value) {
        if (value.isArray())
            tables += tableFromJson(value.toArray(), key);
    });
    return tables;
}

} // namespace daybook
