#include "models/import/rowidentity.h"

using namespace Qt::StringLiterals;

namespace daybook {

RecordId rowId(const ProfileReader &reader, const RowEntry &entry, const RowContent &content,
               bool usesSourceId)
{
    const EntryLayout &layout = reader.layoutOf(entry);
    const QList<ColumnRule> &rules = reader.profile().columns;
    const QString scope = reader.textOf(content.row, ColumnRole::Account) + u'\t' + layout.group + u'\t';
    if (const QString id = usesSourceId ? reader.textOf(content.row, ColumnRole::Id) : QString();
        !id.isEmpty())
        return RecordId::derived(
            {},
            (scope + id + u'\t' + rules[reader.series()[entry.series].fields[0].rule].headers[0]).toUtf8());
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
    return RecordId::derived(entry.identityTime(), (scope + parts.join(u'\n')).toUtf8());
}

} // namespace daybook
