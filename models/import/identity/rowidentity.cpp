#include "models/import/identity/rowidentity.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Returns the text that distinguishes equal rows of different accounts and groups.
QString rowIdPrefix(const ProfileReader &reader, const CsvRow &row, const RowKey &key)
{
    return reader.textOf(row, ColumnRole::Account) + u'\t' + key.layout.group + u'\t';
}

RecordId idOfCells(const ProfileReader &reader, const CsvRow &row, const RowKey &key)
{
    // The parts are sorted, so that the order of the columns does not matter. A zero can be in a column that
    // a shorter export does not use.
    QStringList parts = key.texts.get<QString>(u"note"_s).split(u" · "_s)
                        << key.texts.get<QString>(u"label"_s);
    for (qsizetype i = 0; i < key.values.size(); ++i) {
        if (!key.values[i] || key.values[i]->number == Decimal())
            continue;
        const ColumnRule &rule = key.rules[key.layout.fields[i].first()];
        parts += rule.headers[0] + u'\t' + QString::number(rule.part) + u'\t' +
                 QString::number(key.values[i]->number.thousandths());
    }
    parts.removeAll(QString());
    parts.sort();
    const QString text = rowIdPrefix(reader, row, key) + parts.join(u'\n');
    return RecordId::derived(key.time, text.toUtf8());
}

} // namespace

RecordId rowId(const ProfileReader &reader, const RowEntry &entry, const RowContent &content)
{
    return rowId(reader, entry, content, reader.sourceIdOf(content.row));
}

RecordId rowId(const ProfileReader &reader, const RowEntry &entry, const RowContent &content,
               const QString &sourceId)
{
    const RowKey key = reader.keyOf(entry, content);
    if (sourceId.isEmpty())
        return idOfCells(reader, content.row, key);
    const auto first = std::ranges::find_if(key.rules, [&key](const ColumnRule &rule) {
        return isValueRole(rule.role) && rule.series == key.layout.series;
    });
    const QString text = rowIdPrefix(reader, content.row, key) + sourceId + u'\t' + first->headers[0];
    return RecordId::derived({}, text.toUtf8());
}

RecordId rowContentId(const ProfileReader &reader, const RowEntry &entry, const RowContent &content)
{
    return idOfCells(reader, content.row, reader.selectedKeyOf(entry, content));
}

} // namespace daybook
