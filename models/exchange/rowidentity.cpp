#include "models/exchange/rowidentity.h"

#include "models/io/csvformat.h"
#include "models/io/numberparser.h"
#include "models/io/vocabulary.h"
#include "sync/core/text.h"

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
    // Apple Health writes each time with the offset that applies on the day of the export.
    return RecordId::derived(entry.isOffsetWritten ? entry.instant : entry.clockTime(),
                             (scope + parts.join(u'\n')).toUtf8());
}

Version1Ids::Version1Ids(const ProfileReader &reader) : m_reader(reader)
{
    using enum ColumnRole;
    const QList<ColumnRole> roles = reader.profile().roles(reader.table().header.size());
    const bool isMoney =
        std::ranges::count(reader.profile().columns, TrackerKind::Amount, &ColumnRule::kind) > 0;
    for (int i = 0; i < roles.size(); ++i) {
        const Phrase phrase = ColumnName::parse(reader.table().header[i]).phrase;
        m_columnNames += phrase.words();
        if (!QList{Time, TimeOfDay, Zone, Value, Debit, Credit, Balance}.contains(roles[i]) &&
            !(isMoney && phrase.has(Term::Status)))
            m_textColumns += i;
    }
}

RecordId Version1Ids::next(const RowEntry &entry, const RowContent &content)
{
    const ImportProfile &profile = m_reader.profile();
    QStringList values;
    for (qsizetype i = 0; i < content.values.size(); ++i) {
        if (!content.values[i] || (content.values[i]->number == Decimal() && !values.isEmpty()))
            continue;
        const ColumnRule &rule = profile.columns[m_reader.layoutOf(entry).fields[i].first()];
        QString name = rule.role == ColumnRole::Value ? m_columnNames[rule.column] : QString();
        for (const ColumnRole role : {ColumnRole::Credit, ColumnRole::Debit})
            name += rule.role != ColumnRole::Value && profile.find(role)
                        ? m_columnNames[profile.find(role)->column]
                        : QString();
        const bool isNegated = (i == 0 && entry.isNegated) ||
                               (rule.role == ColumnRole::Value && rule.scale && rule.scale < Decimal());
        values += name + QString::number(content.values[i]->number.thousandths() * (isNegated ? -1 : 1));
    }
    QStringList texts;
    for (const int column : std::as_const(m_textColumns)) {
        const QStringView cell = content.row.cell(column);
        const bool isLongInteger =
            cell.size() >= 8 && std::ranges::all_of(cell, [](QChar c) { return c.isDigit(); });
        if (!isMissingValue(cell) && (!isNumberText(cell) || isLongInteger) && !ParsedDateTime::parse(cell))
            texts +=
                removeUnstorableCharacters(unescapeFormula(cell.toString())).split(u'\n', Qt::SkipEmptyParts);
    }
    if (entry.isOffsetWritten && entry.writtenOffset != 0)
        texts += QString::number(entry.writtenOffset);
    values.sort();
    texts.sort();
    const Instant time = hasTimeOfDay(entry.recordedAt())
                             ? entry.clockTime()
                             : std::chrono::floor<std::chrono::days>(entry.clockTime());
    const QByteArray text =
        (QString::number(toEpochMilliseconds(time)) + values.join(u'\n') + u'\t' + texts.join(u'\n') + u'\n')
            .toUtf8();
    const RecordId first = RecordId::derived(time, text);
    const int occurrence = m_occurrences[first]++;
    return occurrence == 0 ? first : RecordId::derived(time, text + '\0' + QByteArray::number(occurrence));
}

} // namespace daybook
