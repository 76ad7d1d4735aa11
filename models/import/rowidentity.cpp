#include "models/import/rowidentity.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Returns the text that distinguishes equal rows of different accounts and groups.
QString rowIdPrefix(const ProfileReader &reader, const RowEntry &entry, const RowContent &content)
{
    return reader.textOf(content.row, ColumnRole::Account) + u'\t' + reader.layoutOf(entry).group + u'\t';
}

} // namespace

RecordId rowId(const ProfileReader &reader, const RowEntry &entry, const RowContent &content)
{
    const QString sourceId = reader.textOf(content.row, ColumnRole::Id);
    if (sourceId.isEmpty())
        return rowContentId(reader, entry, content);
    const ColumnRule &firstRule = reader.profile().columns[reader.series()[entry.series].fields[0].rule];
    const QString text = rowIdPrefix(reader, entry, content) + sourceId + u'\t' + firstRule.headers[0];
    return RecordId::derived({}, text.toUtf8());
}

RecordId rowContentId(const ProfileReader &reader, const RowEntry &entry, const RowContent &content)
{
    const EntryLayout &layout = reader.layoutOf(entry);
    const QList<ColumnRule> &rules = reader.profile().columns;
    // The parts are sorted, so that the order of the columns does not matter. A zero can be in a column that
    // a shorter export does not use.
    QStringList parts = content.texts.get<QString>(u"note"_s).split(u" · "_s)
                        << content.texts.get<QString>(u"label"_s);
    for (qsizetype i = 0; i < content.values.size(); ++i) {
        if (!content.values[i] || content.values[i]->number == Decimal())
            continue;
        const ColumnRule &rule = rules[layout.fields[i].first()];
        parts += rule.headers[0] + u'\t' + QString::number(rule.part) + u'\t' +
                 QString::number(content.values[i]->number.thousandths());
    }
    parts.removeAll(QString());
    parts.sort();
    const QString text = rowIdPrefix(reader, entry, content) + parts.join(u'\n');
    return RecordId::derived(entry.identityTime(), text.toUtf8());
}

} // namespace daybook
