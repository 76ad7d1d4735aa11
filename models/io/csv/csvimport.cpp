#include "models/io/csv/csvimport.h"

#include "models/entry/fieldtext.h"
#include "models/io/csv/tablereader.h"
#include "models/io/csvformat.h"
#include "models/io/textencoding.h"
#include "models/tracker/unusualvalue.h"

#include <QCryptographicHash>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr qsizetype maxSampleRows = 100;
constexpr qsizetype maxSampleCellLength = 200;

/// Hashes the undecoded header lines, so that the result does not depend on the detected encoding.
QByteArray hashHeaders(const QByteArray &bytes, const QList<CsvTable> &tables)
{
    const char lineBreak = bytes.contains('\n') ? '\n' : '\r';
    QByteArray headers;
    qint64 line = 1;
    qsizetype start = 0;
    for (const CsvTable &table : tables) {
        if (table.headerLine == 0)
            return {};
        for (; line < table.headerLine; ++line)
            start = bytes.indexOf(lineBreak, start) + 1;
        headers += bytes.mid(start, bytes.indexOf(lineBreak, start) - start).trimmed();
    }
    return QCryptographicHash::hash(headers, QCryptographicHash::Sha256).toHex().left(32);
}

ImportTable describe(const MappedTable &mapped)
{
    ImportTable table{mapped.table.header, mapped.roles};
    for (const CsvRow *row : mapped.table.rows.mid(0, maxSampleRows)) {
        QStringList cells;
        for (const QStringView cell : row->cells)
            cells += cell.left(maxSampleCellLength).toString();
        table.sampleRows += {row->line, cells};
    }
    return table;
}

} // namespace

CsvImport::CsvImport(ImportOptions options, ImportContext context, ImportReport &report)
    : m_options(std::move(options)),
      m_context(std::move(context)),
      m_report(report),
      m_builder(m_context.trackers),
      m_planner(m_context.trackers, m_options)
{
}

bool CsvImport::parse(const QByteArray &bytes, const Progress &progress)
{
    if (bytes.startsWith("PK\x03\x04") || bytes.startsWith("\xD0\xCF\x11\xE0") || bytes.startsWith("%PDF") ||
        bytes.startsWith("\x1F\x8B"))
        return fail(tr("The file is a workbook, a document or an archive. Save or extract the data as a CSV "
                       "file, and import that file."));
    const ImportOptions chosen = m_options;
    if (!readLayout(bytes) || !applySavedOptions(bytes) || !progress.report({.fraction = 0.2}))
        return false;
    mapTables();
    completeFormat();
    for (const auto indexes = chosen.roles.keys(); const ColumnIndex &index : indexes) {
        if (index.column >= m_report.tables.value(index.table).header.size())
            return fail(tr("Table %1 has no column %2. Choose an existing column.")
                            .arg(index.table + 1)
                            .arg(index.column + 1));
    }
    if (m_report.question)
        return false;
    const auto tableCount = double(m_tables.size());
    for (const MappedTable &mapped : std::as_const(m_tables)) {
        auto source =
            TableReader(mapped, m_options, m_report)
                .read({[&](const Progress::Value &value) {
                           std::ignore = progress.report(
                               {.fraction =
                                    0.4 + 0.4 * (double(m_sources.size()) + value.fraction) / tableCount});
                       },
                       progress.shouldCancel});
        if (!source)
            return false;
        m_builder.add(m_sources.emplace_back(std::move(*source)));
    }
    m_report.notices.removeDuplicates();
    m_targets = m_planner.plan(m_builder.series(), m_report);
    checkSigns();
    checkPlausibility();
    QStringList chosenNames = chosen.trackers.keys();
    chosenNames += chosen.kinds.keys();
    for (const QString &name : std::as_const(chosenNames)) {
        if (std::ranges::count(m_report.series, name, &ImportSeries::name) == 0)
            return fail(
                tr("The file has no series named “%1”. Preview the import to see the names.").arg(name));
    }
    return !m_report.question && progress.report({.fraction = 1});
}

bool CsvImport::readLayout(const QByteArray &bytes)
{
    CsvFormat &format = m_report.format = m_options.format;
    const DetectedEncoding encoding =
        format.encoding.isEmpty() ? detectEncoding(bytes) : DetectedEncoding{format.encoding};
    format.encoding = encoding.name;
    if (!isSupportedEncoding(encoding.name))
        return fail(tr("The encoding of the file is not supported. Save the file as UTF-8 and try again."));
    const QString text = decodeText(bytes, encoding.name);
    m_report.question.reset();
    m_report.notices.clear();
    if (!encoding.isCertain)
        m_report.question = {ImportQuestion::Topic::Encoding,
                             tr("The encoding of the file is uncertain. With %1, the text reads “%2”.")
                                 .arg(QLatin1StringView(encoding.name), nonAsciiSample(text))};
    if (text.contains(QChar::ReplacementCharacter))
        m_report.notices += tr("Some characters are invalid in the encoding %1 and are replaced.")
                                .arg(QLatin1StringView(encoding.name));
    if (!format.separator)
        format.separator = detectSeparator(text);
    m_document = std::make_unique<CsvDocument>(text, *format.separator,
                                               text.startsWith(exportTimeColumnName)
                                                   ? CsvDocument::Quoting::Trusted
                                                   : CsvDocument::Quoting::Untrusted);
    m_layout = findTables(m_document->rows());
    return !m_layout.tables.isEmpty() || fail(tr("The file contains no rows."));
}

/// Adds the saved options that the user has not overridden. Returns false after an error.
bool CsvImport::applySavedOptions(const QByteArray &bytes)
{
    m_signature = hashHeaders(bytes, m_layout.tables);
    auto saved =
        m_context.savedOptions && !m_signature.isEmpty() ? m_context.savedOptions(m_signature) : std::nullopt;
    if (!saved)
        return true;
    m_report.usedSavedOptions = true;
    m_savedFormat = saved->format;
    for (const auto &[index, role] : saved->roles.asKeyValueRange()) {
        const bool isReplaced =
            m_options.undetectedRoles.contains(role) ||
            (!isRepeatableRole(role) && m_options.roles.key(role, {-1}).table == index.table);
        if (isReplaced || m_options.roles.contains(index))
            continue;
        m_options.roles.insert(index, role);
    }
    m_options.undetectedRoles += saved->undetectedRoles;
    if (!m_options.invertsSigns)
        m_options.invertsSigns = saved->invertsSigns;
    saved->directions.insert(m_options.directions);
    m_options.directions = saved->directions;
    saved->trackers.insert(m_options.trackers);
    m_allTrackers = saved->trackers;
    if (m_options.tracker.isEmpty())
        m_options.trackers = m_allTrackers;

    CsvFormat &format = m_options.format;
    if (format.timeZone.isEmpty())
        m_report.format.timeZone = format.timeZone = m_savedFormat.timeZone;
    const CsvFormat before = format;
    if (m_report.question)
        format.encoding = m_savedFormat.encoding;
    if (!format.separator)
        format.separator = m_savedFormat.separator;
    return format == before || readLayout(bytes);
}

void CsvImport::mapTables()
{
    const QChar separator = *m_report.format.separator;
    for (const CsvRow *row : std::as_const(m_layout.otherRows))
        m_report.skip({row->line, SkippedRow::Reason::NotAnEntry, row->excerpt(separator)});
    for (const CsvTable &table : std::as_const(m_layout.tables)) {
        MappedTable &mapped =
            m_tables.emplace_back(MappedTable{int(m_tables.size()), table, profileColumns(table, separator)});
        RoleDetector(mapped, m_options, m_context.trackers).detect();
        m_report.tables += describe(mapped);
    }
    // A table without times or values is left out if another table has both.
    const auto isUnusable = [](const MappedTable &mapped) {
        return mapped.question && mapped.question->topic != ImportQuestion::Topic::Role;
    };
    if (!std::ranges::all_of(m_tables, isUnusable)) {
        for (const MappedTable &mapped : std::as_const(m_tables)) {
            if (isUnusable(mapped))
                m_report.notices += tr("The table in line %1 is not imported. %2")
                                        .arg(mapped.table.rows.first()->line - 1)
                                        .arg(mapped.question->text);
        }
        m_tables.removeIf(isUnusable);
    }
    for (const MappedTable &mapped : std::as_const(m_tables)) {
        if (!m_report.question)
            m_report.question = mapped.question;
    }
}

/// Detects one decimal point and one date order for the whole file.
void CsvImport::completeFormat()
{
    using enum ColumnRole;
    NumberFormats numbers;
    QList<ColumnProfile> dateColumns;
    for (const MappedTable &mapped : std::as_const(m_tables)) {
        for (qsizetype i = 0; i < mapped.roles.size(); ++i) {
            if (QList{Value, Debit, Credit, Balance}.contains(mapped.roles[i]))
                numbers.merge(mapped.columns[i].numberFormats);
            if (mapped.roles[i] == Time)
                dateColumns += mapped.columns[i];
        }
    }
    CsvFormat &format = m_report.format;
    const auto complete = [this](auto &member, auto &option, const auto &detected, const auto &saved,
                                 const ImportQuestion &question) {
        member = member ? member : detected ? detected : saved;
        option = option ? option : saved;
        if (!member && !m_report.question)
            m_report.question = question;
    };
    // Where commas separate the cells, a point does not separate groups of digits.
    const bool impliesPoint = (format.separator == u',' && numbers.ambiguousExample.contains(u'.')) ||
                              m_tables.first().table.header.contains(exportTimeColumnName);
    const std::optional<size_t> best = numbers.best() ? numbers.best()
                                       : impliesPoint ? std::optional<size_t>(0)
                                                      : std::nullopt;
    complete(format.decimalPoint, m_options.format.decimalPoint,
             best ? std::optional(allDecimalPoints[*best]) : std::nullopt, m_savedFormat.decimalPoint,
             {ImportQuestion::Topic::DecimalPoint,
              tr("The number “%1” is ambiguous.").arg(numbers.ambiguousExample)});
    DateFormats dates;
    for (const ColumnProfile &column : std::as_const(dateColumns))
        dates.merge(column.dateFormats);
    complete(
        format.dateOrder, m_options.format.dateOrder, detectDateOrder(dateColumns, m_context.today),
        m_savedFormat.dateOrder,
        {ImportQuestion::Topic::DateOrder, tr("The date “%1” is ambiguous.").arg(dates.ambiguousExample)});
    if (m_options.format.encoding.isEmpty())
        m_options.format.encoding = m_savedFormat.encoding;
}

/// Expenses are positive if the user enters them, but negative in a bank statement.
void CsvImport::checkSigns()
{
    m_report.invertsSigns = m_options.invertsSigns.value_or(false);
    for (qsizetype i = 0; i < m_report.series.size() && !m_report.question; ++i) {
        const SourceSeries &source = m_builder.series()[i];
        const ImportSeries &series = m_report.series[i];
        const TrackerField &field = series.tracker.fields.first();
        if (series.tracker.aggregationOf(field) != TrackerKind::Amount ||
            source.negativeCount * 2 <= source.entryCount)
            continue;
        const bool isChosen = !m_options.trackers.value(source.name, m_options.tracker).isEmpty();
        if (!m_options.invertsSigns && field.spendingSign > 0 && m_report.series.size() == 1) {
            m_report.invertsSigns = true;
            m_report.notices +=
                tr("The signs are reversed, because spending is positive in the tracker “%1”.")
                    .arg(series.tracker.title());
        } else if (!m_options.invertsSigns && !series.isNewTracker &&
                   (field.spendingSign > 0 ||
                    (isChosen && field.spendingSign == 0 &&
                     !(m_context.hasNegativeValues && m_context.hasNegativeValues(series.tracker.key))))) {
            m_report.question = {ImportQuestion::Topic::Sign,
                                 tr("Most amounts in the file are negative, so they would lower the totals "
                                    "of the tracker “%1”.")
                                     .arg(series.tracker.name)};
        } else if (field.spendingSign == 0 && (series.isNewTracker || m_options.invertsSigns)) {
            m_planner.setSpendingSign(series.tracker.key, m_report.invertsSigns ? 1 : -1);
        }
    }
}

/// Adds a notice about the values that findUnusualValue() questions, compared with the file's earlier values.
void CsvImport::checkPlausibility()
{
    constexpr qsizetype maxCheckedEntries = 5000;
    constexpr qsizetype maxEarlierEntries = 10;
    constexpr qsizetype maxQuestions = 5;
    QList<std::pair<qsizetype, Entry>> entries; // With their indexes.
    for (qsizetype i = 0; i < std::min(entryCount(), maxCheckedEntries); ++i) {
        const ImportSeries &series = m_report.series.at(m_builder.entries().at(i).series);
        const auto converted =
            series.tracker.kind == TrackerKind::Amount ? Result<EntryFields>(Error()) : valuesOf(i);
        if (converted)
            entries.emplaceBack(i, Entry{{}, *converted, false, {}, {}});
    }
    std::ranges::stable_sort(entries, {},
                             [](const auto &entry) { return entry.second.fields.recordedAt.instant; });
    QList<AdjacentEntries> adjacent(m_report.series.size());
    for (qsizetype count = 0; const auto &[index, entry] : std::as_const(entries)) {
        const SourceEntry &source = m_builder.entries().at(index);
        QList<Entry> &earlier = adjacent[source.series].earlier;
        const auto unusual = findUnusualValue(m_report.series.at(source.series).tracker, entry.fields,
                                              adjacent[source.series]);
        if (unusual && ++count <= maxQuestions)
            m_report.notices += tr("Line %1: %2").arg(source.row->line).arg(unusual->question(QLocale()));
        earlier.prepend(entry);
        earlier.resize(std::min(earlier.size(), maxEarlierEntries));
    }
}

/// Returns the time, the tracker and the values of the entry at \p index.
Result<EntryFields> CsvImport::valuesOf(qsizetype index) const
{
    const auto &[row, seriesIndex, derivedId] = m_builder.entries().at(index);
    const SourceSeries &series = m_builder.series().at(seriesIndex);
    const SeriesTarget &target = m_targets.at(seriesIndex);
    EntryFields fields{
        .value = {}, .recordedAt = row->recordedAt, .trackerKey = target.trackerKey, .note = {}};
    for (qsizetype i = 0; i < target.keys.size(); ++i) {
        const auto &value = row->values[series.fields[i].measurement];
        if (!value)
            continue;
        const Decimal number =
            *Decimal::fromThousandths(value->number.thousandths() * (m_report.invertsSigns ? -1 : 1));
        const QString &key = target.keys[i];
        const Tracker &tracker = m_report.series.at(seriesIndex).tracker;
        if (!target.units.value(i).isEmpty())
            TRY(tracker.setValue(fields, key.isEmpty() ? tracker.fields.first().key : key,
                                 Quantity(number, target.units[i])));
        else if (key.isEmpty())
            fields.value = number;
        else
            fields.values[key] = number;
    }
    return fields;
}

std::variant<ImportedEntry, SkippedRow> CsvImport::entry(qsizetype index) const
{
    const auto &[row, seriesIndex, derivedId] = m_builder.entries().at(index);
    const SourceSeries &series = m_builder.series().at(seriesIndex);
    const SeriesTarget &target = m_targets.at(seriesIndex);
    const auto fields = valuesOf(index);
    if (!fields)
        return SkippedRow{row->line, SkippedRow::Reason::InvalidValue};
    ImportedEntry entry{*fields,  row->exportedId.value_or(derivedId), row->baseVersion, target.keys, {},
                        row->line};
    entry.valueKeys->removeAll(QString());
    for (const auto &[name, value] : row->textFields)
        entry.fields.set(name, value);
    if (!row->exportedId)
        entry.source = {row->clockTime, row->text, series.table->isDaybookFormat,
                        series.table->measurements[series.fields.first().measurement].isMoney};
    return entry;
}

ImportOptions CsvImport::options() const
{
    ImportOptions combined = m_options;
    combined.trackers.insert(m_allTrackers);
    return combined;
}

QSet<RecordId> CsvImport::derivedIds() const
{
    QSet<RecordId> ids;
    for (const SourceEntry &source : m_builder.entries())
        ids += source.derivedId;
    return ids;
}

QStringList CsvImport::absentFields() const
{
    QStringList names;
    for (const ColumnRole role : allColumnRoles()) {
        if (const Field *field = additionalFieldOf(role); field && !m_tables.first().roles.contains(role))
            names += field->name;
    }
    if (m_sources.front().measurements.size() == 1)
        names += u"values"_s;
    return names;
}

bool CsvImport::fail(const QString &message)
{
    m_report.error = Error{ErrorKind::InvalidArgument, message, u"FILE_ERROR"_s};
    return false;
}

} // namespace daybook
