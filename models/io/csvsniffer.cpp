#include "models/io/csvsniffer.h"

#include "models/entry/fieldtext.h"
#include "models/io/csvreader.h"

#include <algorithm>
#include <tuple>

namespace daybook {

namespace {

constexpr std::array decimalPoints = {QLatin1Char('.'), QLatin1Char(',')};
constexpr std::array dateOrders = {DateOrder::DayFirst, DateOrder::MonthFirst, DateOrder::YearFirst};

/// Identifies a Daybook export. Its decimal separator is a point, even if every value has three fraction
/// digits and is therefore ambiguous.
constexpr QLatin1StringView exportTimeColumnName("recordedAt");

struct KnownColumnName
{
    ColumnRole role;
    const char16_t *name;
};

constexpr std::array knownColumnNames = {
    KnownColumnName{ColumnRole::Value, u"value"},      KnownColumnName{ColumnRole::Value, u"amount"},
    KnownColumnName{ColumnRole::Value, u"값"},         KnownColumnName{ColumnRole::Value, u"금액"},
    KnownColumnName{ColumnRole::Value, u"수치"},       KnownColumnName{ColumnRole::Time, u"recordedat"},
    KnownColumnName{ColumnRole::Time, u"date"},        KnownColumnName{ColumnRole::Time, u"time"},
    KnownColumnName{ColumnRole::Time, u"날짜"},        KnownColumnName{ColumnRole::Time, u"일시"},
    KnownColumnName{ColumnRole::Time, u"시간"},        KnownColumnName{ColumnRole::TimeOfDay, u"time"},
    KnownColumnName{ColumnRole::TimeOfDay, u"시간"},   KnownColumnName{ColumnRole::Category, u"category"},
    KnownColumnName{ColumnRole::Category, u"분류"},    KnownColumnName{ColumnRole::Category, u"카테고리"},
    KnownColumnName{ColumnRole::Note, u"note"},        KnownColumnName{ColumnRole::Note, u"notes"},
    KnownColumnName{ColumnRole::Note, u"comment"},     KnownColumnName{ColumnRole::Note, u"description"},
    KnownColumnName{ColumnRole::Note, u"메모"},        KnownColumnName{ColumnRole::Note, u"비고"},
    KnownColumnName{ColumnRole::Category, u"tracker"}, KnownColumnName{ColumnRole::Category, u"트래커"},
    KnownColumnName{ColumnRole::Change, u"change"},
};

bool isColumnNameForRole(ColumnRole role, const QString &column)
{
    return std::any_of(knownColumnNames.begin(), knownColumnNames.end(), [&](const KnownColumnName &known) {
        return known.role == role &&
               column.trimmed().compare(QStringView(known.name), Qt::CaseInsensitive) == 0;
    });
}

bool isKnownColumnName(const QString &column)
{
    return std::any_of(knownColumnNames.begin(), knownColumnNames.end(),
                       [&](const KnownColumnName &known) { return isColumnNameForRole(known.role, column); });
}

FormatCandidates<QString, 2>::ParseResults parseNumberCandidates(const QString &cell)
{
    return {normalizeNumber(cell, decimalPoints[0]), normalizeNumber(cell, decimalPoints[1])};
}

bool hasDigit(const QString &cell)
{
    return std::any_of(cell.begin(), cell.end(), [](QChar c) { return c.isDigit(); });
}

bool isNumberCell(const QString &cell)
{
    const auto numbers = parseNumberCandidates(cell);
    return numbers[0] || numbers[1];
}

bool isDateCell(const QString &cell) { return ParsedDateTime::parse(cell).has_value(); }

bool isAssignedColumn(const CsvFormat &format, int column)
{
    const auto isIn = [column](const auto &columns) {
        return std::find(columns.begin(), columns.end(), column) != columns.end();
    };
    return isIn(format.columns) || isIn(format.additionalColumns) || isIn(format.valueColumns);
}

qsizetype nonEmptyCellCount(const QStringList &cells) { return cells.size() - cells.count(QString()); }

} // namespace

/// Returns true if \p row is the best header so far. A wider row replaces an earlier header, because bank
/// exports put the account, period and balance above the table, in rows with fewer cells.
bool CsvSniffer::isHeaderRow(const CsvRow &row) const
{
    return !m_hasEntries && nonEmptyCellCount(row.cells) > nonEmptyCellCount(m_columnNames) &&
           std::none_of(row.cells.begin(), row.cells.end(),
                        [](const QString &cell) { return isNumberCell(cell) || isDateCell(cell); });
}

void CsvSniffer::addRow(const CsvRow &row)
{
    if (row.isMalformed)
        return;
    if (isHeaderRow(row)) {
        m_columnNames = row.cells;
        m_headerLine = row.line;
        m_columns = QList<Column>(row.cells.size());
        return;
    }
    if (m_columnNames.isEmpty())
        m_columnNames = row.cells;
    while (m_columns.size() < row.cells.size())
        m_columns.append(Column());
    m_hasEntries = m_hasEntries || (std::any_of(row.cells.begin(), row.cells.end(), isNumberCell) &&
                                    std::any_of(row.cells.begin(), row.cells.end(), isDateCell));
    for (qsizetype i = 0; i < row.cells.size(); ++i)
        if (!row.cells[i].isEmpty())
            addCell(m_columns[i], row.cells[i]);
}

void CsvSniffer::addCell(Column &column, const QString &cell) const
{
    ++column.nonEmptyCount;
    column.maxLength = std::max(column.maxLength, cell.size());
    if (!hasDigit(cell))
        return;
    const auto numbers = parseNumberCandidates(cell);
    column.numbers.add(cell, numbers);
    if ((numbers[0] || numbers[1]) && !ParsedDateTime::isCompactDate(cell))
        return;
    if (const auto time = ParsedDateTime::parse(cell)) {
        column.dates.add(cell,
                         {time->date(dateOrders[0]), time->date(dateOrders[1]), time->date(dateOrders[2])});
        column.dateTimeCount += time->isMidnight() ? 0 : 1;
    } else if (ParsedDateTime::parseTimeOfDay(cell)) {
        ++column.timeOfDayCount;
    }
}

/// Returns true if the cells of this column suit \p role. For numbers, dates and times, half of the non-empty
/// cells are sufficient, because some rows may be invalid.
bool CsvSniffer::Column::matchesRole(ColumnRole role) const
{
    const auto isAtLeastHalf = [this](qint64 count) { return count > 0 && count * 2 >= nonEmptyCount; };
    const bool isNumber =
        isAtLeastHalf(*std::max_element(numbers.parsedCount.begin(), numbers.parsedCount.end()));
    const bool isDate = isAtLeastHalf(*std::max_element(dates.parsedCount.begin(), dates.parsedCount.end()));
    switch (role) {
    case ColumnRole::Value: return isNumber && !isDate;
    case ColumnRole::Time: return isDate;
    case ColumnRole::TimeOfDay: return isAtLeastHalf(timeOfDayCount);
    case ColumnRole::Category:
        return nonEmptyCount > 0 && !isNumber && !isDate && maxLength <= maximumCategoryCodePoints;
    case ColumnRole::Note: return nonEmptyCount > 0 && !isNumber && !isDate && !isAtLeastHalf(timeOfDayCount);
    case ColumnRole::Change: break;
    }
    return false;
}

int CsvSniffer::findColumn(ColumnRole role, const CsvFormat &assigned) const
{
    const bool isText = role >= ColumnRole::Category; // A matching header is sufficient for text columns.
    int firstMatch = noColumn;
    for (int i = 0; i < m_columns.size(); ++i) {
        if (isAssignedColumn(assigned, i) || m_columnNames.value(i) == entryIdColumnName ||
            (m_columnNames.value(i) == trackerColumnName && m_columnNames.contains(u"category")))
            continue;
        const bool matches = m_columns[i].matchesRole(role);
        if (isColumnNameForRole(role, m_columnNames.value(i)) && (matches || isText))
            return i;
        if (matches && firstMatch == noColumn && !isKnownColumnName(m_columnNames.value(i)))
            firstMatch = i;
    }
    // Without known column names, the first text column is the category and the second is the note. A single
    // text column is the note, however short its cells are: a later export from the same source must be
    // mapped the same way, so that duplicates are detected.
    if (role == ColumnRole::Category && firstMatch != noColumn) {
        CsvFormat remaining = assigned;
        remaining.column(role) = firstMatch;
        return findColumn(ColumnRole::Note, remaining) == noColumn ? noColumn : firstMatch;
    }
    return firstMatch;
}

/// Returns false if there are several unnamed numeric columns. The user must choose, because a column may
/// contain row numbers.
bool CsvSniffer::isUnambiguousValueColumn(int valueColumn, const CsvFormat &assigned) const
{
    if (valueColumn == noColumn || isKnownColumnName(m_columnNames.value(valueColumn)))
        return true;
    CsvFormat remaining = assigned;
    remaining.column(ColumnRole::Value) = valueColumn;
    return findColumn(ColumnRole::Value, remaining) == noColumn;
}

int CsvSniffer::requiredColumnsFound() const
{
    return (findColumn(ColumnRole::Value, {}) == noColumn ? 0 : 1) +
           (findColumn(ColumnRole::Time, {}) == noColumn ? 0 : 1);
}

/// Assigns the columns that have the name or the title of an additional field. In a file from another
/// application, a column with longer text than the field allows is not assigned, so it can become the note.
void CsvSniffer::findAdditionalColumns(CsvFormat &format) const
{
    for (const FieldSpec &field : additionalEntryFields()) {
        const QStringList names = {field.name, fieldTitle(field.name)};
        for (int i = 0; i < m_columns.size() && !format.additionalColumns.contains(field.name); ++i) {
            if (names.contains(m_columnNames.value(i).trimmed(), Qt::CaseInsensitive) &&
                !isAssignedColumn(format, i) &&
                (format.isDaybookExport || m_columns[i].maxLength <= field.maximumCodePoints))
                format.additionalColumns[field.name] = i;
        }
    }
}

/// Assigns the columns in which an export or copied entries have further values.
void CsvSniffer::findValueColumns(CsvFormat &format) const
{
    for (int i = 0; i < m_columnNames.size(); ++i) {
        if (m_columnNames[i].startsWith(valueColumnPrefix) && !isAssignedColumn(format, i))
            format.valueColumns.insert(m_columnNames[i].sliced(valueColumnPrefix.size()), i);
    }
}

/// Scores the decimal points over all columns with values, because the first may have only integers.
FormatCandidates<QString, 2> CsvSniffer::numberCandidates(const CsvFormat &format) const
{
    auto candidates = m_columns.value(format.columnIndex(ColumnRole::Value)).numbers;
    for (const int column : format.valueColumns)
        candidates.merge(m_columns.value(column).numbers);
    return candidates;
}

CsvFormat CsvSniffer::completeFormat(CsvFormat format) const
{
    format.isDaybookExport = m_columnNames.contains(exportTimeColumnName);
    findValueColumns(format);
    findAdditionalColumns(format);
    for (const ColumnRole role : {ColumnRole::Time, ColumnRole::TimeOfDay, ColumnRole::Value,
                                  ColumnRole::Change, ColumnRole::Category, ColumnRole::Note}) {
        if (format.column(role))
            continue;
        const int timeColumn = format.columnIndex(ColumnRole::Time);
        const bool timeColumnHasTimeOfDay =
            role == ColumnRole::TimeOfDay && m_columns.value(timeColumn).dateTimeCount > 0;
        const int detected = timeColumnHasTimeOfDay ? noColumn : findColumn(role, format);
        format.column(role) =
            role != ColumnRole::Value || isUnambiguousValueColumn(detected, format) ? detected : noColumn;
    }
    // Detect the decimal point even in a Daybook export, because a spreadsheet may have rewritten the file.
    if (const auto best = numberCandidates(format).best(); best && !format.decimalPoint)
        format.decimalPoint = decimalPoints[*best];
    if (!format.decimalPoint && format.isDaybookExport)
        format.decimalPoint = decimalPoints[0];
    const Column timeColumn = m_columns.value(format.columnIndex(ColumnRole::Time));
    if (const auto best = timeColumn.dates.best(); best && !format.dateOrder)
        format.dateOrder = dateOrders[*best];
    if (!format.headerLine)
        format.headerLine = m_headerLine;
    return format;
}

QString CsvSniffer::ambiguousNumber(const CsvFormat &format) const
{
    return format.decimalPoint ? QString() : numberCandidates(format).ambiguousExample;
}

QString CsvSniffer::ambiguousDate(const CsvFormat &format) const
{
    return format.dateOrder ? QString()
                            : m_columns.value(format.columnIndex(ColumnRole::Time)).dates.ambiguousExample;
}

QChar detectSeparator(const QString &sample)
{
    QChar best = QLatin1Char(',');
    auto bestScore = std::tuple(0, qsizetype(0));
    for (const char candidate : {',', ';', '\t', '|'}) {
        const QChar separator = QLatin1Char(candidate);
        CsvSniffer sniffer;
        const QList<CsvRow> rows = CsvReader(separator).read(sample + QLatin1Char('\n'));
        for (const CsvRow &row : rows)
            sniffer.addRow(row);
        const auto score = std::tuple(sniffer.requiredColumnsFound(), sniffer.columnNames().size());
        if (score > bestScore) {
            best = separator;
            bestScore = score;
        }
    }
    return best;
}

} // namespace daybook
