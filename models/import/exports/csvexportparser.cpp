#include "models/import/exports/csvexportparser.h"

#include "models/entry/fieldtext.h"
#include "models/export/formats/csvformat.h"
#include "models/import/parsers/numberparser.h"
#include "models/import/suggest/notation.h"
#include "sync/internal/text.h"
#include "sync/internal/textsearch.h"

#include <DaybookSync/FieldsJson>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

QMap<int, int> findUnitColumns(const QStringList &header)
{
    QMap<int, int> columns;
    for (int i = 0; i < header.size(); ++i) {
        const QString &name = header[i];
        const bool hasUnits =
            name.endsWith(unitColumnSuffix) && header.contains(name.chopped(unitColumnSuffix.size()));
        if (!hasUnits &&
            (name.startsWith(valuesColumnPrefix) || name.startsWith(replacedReadingsColumnPrefix)))
            columns.insert(i, int(header.indexOf(name + unitColumnSuffix)));
    }
    return columns;
}

ImportProfile profileOfExport(const Table &table, const QList<int> &valueColumns)
{
    ImportProfile profile{.format = {.decimalPoint = u'.'}};
    for (const auto &[name, role] :
         {std::pair(u"date"_s, ColumnRole::Time), {u"time"_s, ColumnRole::TimeOfDay}}) {
        if (table.header.contains(name))
            profile.columns.append({.column = int(table.header.indexOf(name)), .role = role});
    }
    for (const int column : valueColumns)
        profile.columns.append({.column = column, .role = ColumnRole::Value});
    return profile;
}

/// Returns the id of the only one of \p trackers that has \p name, or null.
RecordId idOfTrackerNamed(const QList<Tracker> &trackers, const QString &name)
{
    QSet<RecordId> ids;
    for (const Tracker &tracker : trackers) {
        if (!tracker.isRemoved() && foldCase(tracker.name) == foldCase(name))
            ids += tracker.id;
    }
    if (ids.isEmpty() && (name.isEmpty() || name == defaultTracker().name))
        return defaultTracker().id;
    return ids.size() == 1 ? *ids.cbegin() : RecordId();
}

} // namespace

CsvExportParser::CsvExportParser(const Table &table, const CsvFormat &format)
    : m_table(table),
      m_unitColumns(findUnitColumns(table.header)),
      m_profile(profileOfExport(table, m_unitColumns.keys())),
      m_question(detectNotation(table, summarizeColumns(table), format, QDate::currentDate(), m_profile)),
      m_times(m_profile, {})
{
}

QString CsvExportParser::text(const CsvRow &row, const QString &name) const
{
    return removeUnstorableCharacters(unescapeFormula(row.cells.value(column(name)).toString()));
}

std::optional<Decimal> CsvExportParser::number(const CsvRow &row, int index) const
{
    const auto cell = parseQuantity(row.cell(index), format().decimalPoint.value_or(u'.'));
    if (!cell || !cell->unit.isEmpty())
        return {};
    return cell->value;
}

std::optional<EntryTime> CsvExportParser::readTime(const CsvRow &row)
{
    const QString date = text(row, u"date"_s);
    const QString time = text(row, u"time"_s);
    const QString dateTime = time.isEmpty() ? date : date + u'T' + time;
    if (const auto exact = EntryTime::fromString(dateTime))
        return *exact;
    const auto read = m_times.read(row);
    if (!read)
        return {};
    // Unlike the UTC of other applications, a written offset is that of the user's clock.
    const EntryTime written(OffsetDateTime{read->recordedAt.instant, read->writtenOffset});
    return read->hasTimeOfDay ? written : EntryTime(written.date());
}

ExportedRow CsvExportParser::parse(const CsvRow &row, const QList<Tracker> &trackers)
{
    using enum SkippedRow::Reason;
    const auto skipped = [&](SkippedRow::Reason reason, int index = -1) {
        const QString excerpt = index < 0 ? row.excerpt(m_table.separator) : row.cell(index).toString();
        return SkippedRow{row.line, reason, excerpt, m_table.header.value(index)};
    };
    if (text(row, u"date"_s) == u"date")
        return skipped(NotAnEntry);
    if (row.isTooWide || (row.cells.size() < m_table.header.size() && !m_table.isRagged))
        return skipped(Malformed);
    const QString change = text(row, u"change"_s);
    if (change == u"deleted")
        return skipped(ExportedDeletion);
    const auto time = readTime(row);
    if (!time)
        return skipped(InvalidTime, m_times.invalidColumn());
    auto trackerId = RecordId::fromString(text(row, trackerIdColumnName));
    if (!trackerId)
        trackerId = idOfTrackerNamed(trackers, text(row, u"tracker"_s));
    EntryFields values{*trackerId, *time};
    if (values.trackerId.isNull())
        return skipped(Malformed, column(u"tracker"_s));
    for (const auto &[index, unitIndex] : m_unitColumns.asKeyValueRange()) {
        if (isMissingValue(row.cell(index)))
            continue;
        const auto value = number(row, index);
        if (!value)
            return skipped(InvalidValue, index);
        const QString &name = m_table.header[index];
        if (unitIndex < 0)
            return SkippedRow{row.line, InvalidValue, {}, name + unitColumnSuffix};
        EntryValues &members = name.startsWith(valuesColumnPrefix) ? values.values : values.replacedReadings;
        members.insert(name.sliced(name.indexOf(u'.') + 1), {*value, text(row, m_table.header[unitIndex])});
    }

    Fields fields = values;
    static const QList<Field> otherFields =
        optionalColumnFields() + QList{*entryCollection().field(u"note"_s)};
    for (const Field &field : otherFields) {
        const QString cell = text(row, field.name);
        if (cell.isEmpty())
            continue;
        const auto decimal = field.type == Field::Decimal ? number(row, column(field.name)) : std::nullopt;
        if (decimal)
            fields.set(field.name, *decimal);
        else if (field.type == Field::Boolean) // A spreadsheet translates the word "true".
            fields.set(field.name, cell.compare(u"false", Qt::CaseInsensitive) != 0);
        else if (const auto value = parseFieldValue(field, cell))
            fields.set(field.name, *value);
        else if (field.type == Field::Text)
            return skipped(InvalidText, column(field.name));
        else
            return skipped(InvalidValue, column(field.name));
    }
    const auto prepared = prepareFields(entryCollection(), fields);
    if (!prepared)
        return SkippedRow{row.line, Malformed, prepared.error().detail};
    ImportedEntry entry{.fields = *prepared,
                        .id = RecordId::fromString(row.cell(column(entryIdColumnName))),
                        .line = row.line};
    if (entry.id && change == u"changed")
        entry.baseVersion = text(row, u"version"_s).toLongLong();
    return entry;
}

} // namespace daybook
