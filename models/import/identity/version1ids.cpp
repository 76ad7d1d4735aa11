#include "models/import/identity/version1ids.h"

#include "models/export/formats/csvformat.h"
#include "models/import/parsers/numberparser.h"
#include "models/import/parsers/vocabulary.h"
#include "sync/internal/text.h"

namespace daybook {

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

bool Version1Ids::appliesTo(const RecordId &trackerId)
{
    // The keys of version 1.0 have no random part; see Version2Tracker::idOf().
    return trackerId.uuid().data1 == 0 && trackerId.uuid().data2 == 0;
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
    const Instant time =
        entry.hasTimeOfDay ? entry.clockTime() : std::chrono::floor<std::chrono::days>(entry.clockTime());
    const QByteArray text =
        (QString::number(toEpochMilliseconds(time)) + values.join(u'\n') + u'\t' + texts.join(u'\n') + u'\n')
            .toUtf8();
    const RecordId first = RecordId::derived(time, text);
    const int occurrence = m_occurrences[first]++;
    return occurrence == 0 ? first : RecordId::derived(time, text + '\0' + QByteArray::number(occurrence));
}

} // namespace daybook
