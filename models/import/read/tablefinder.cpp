#include "models/import/read/tablefinder.h"

#include "models/calendar/timeresolver.h"
#include "models/import/parsers/datetimeparser.h"
#include "models/import/parsers/numberparser.h"
#include "models/import/parsers/vocabulary.h"

#include <QMap>
#include <QRegularExpression>

#include <algorithm>
#include <span>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr qsizetype separatorSampleSize = 32'768;
/// A table above the main table with more rows is never a summary.
constexpr qsizetype maxSummaryRows = 4;

/// Headers that agree in this many leading columns belong to one table, whose other columns vary by row.
constexpr qsizetype minSharedColumns = 10;

/// Limits the memory for a long run of rows without numbers, such as a journal.
constexpr size_t maxPendingRows = 10'000;

/// A header and the indexes of the rows below it.
struct CsvTable
{
    std::optional<qint32> headerRow;
    QStringList header;
    QList<qint32> rows;
    QList<qint32> datedRows;        ///< the rows that have a date or a time of day
    bool hasVaryingColumns = false; ///< the cells beyond `header` are dropped
};

/// A row together with the types of its cells.
struct TypedRow
{
    CsvRow row;
    qint32 index = 0;
    bool hasDate = false;
    bool hasTimeOfDay = false;
    bool hasNumber = false;

    bool isDated() const { return hasDate || hasTimeOfDay; }
    bool isEntry() const { return isDated() && hasNumber; }
    /// A time of day can name a column, as in a table with one column per hour.
    bool canBeHeader() const { return !hasDate && !hasNumber && row.cells.size() > 1; }
};

using TypedRows = std::span<const TypedRow>;

TypedRow typeOf(const CsvRow &row, qint32 index)
{
    TypedRow typed{row, index};
    for (qsizetype i = 0; i < row.cells.size() && !(typed.hasDate && typed.hasNumber); ++i) {
        const QStringView cell = row.cell(i);
        if (std::ranges::none_of(cell, [](QChar c) { return c.isDigit(); }))
            continue;
        const auto time = typed.hasDate ? std::nullopt : ParsedDateTime::parse(cell);
        if (!typed.hasDate && ((time && time->hasValidDate()) || ParsedDateTime::parseEpoch(cell)))
            typed.hasDate = true;
        else if (time && !time->hasDate)
            typed.hasTimeOfDay = true;
        else if (isNumberText(cell) || !splitNumbers(cell).isEmpty() || parseDuration(cell))
            typed.hasNumber = true;
    }
    typed.hasNumber |= typed.hasDate && typed.hasTimeOfDay; // The time of day may be a duration.
    return typed;
}

QStringList cellTexts(const CsvRow &row)
{
    QStringList texts;
    for (const QStringView cell : row.cells)
        texts += cell.trimmed().toString();
    return texts;
}

QStringView withoutBrackets(QStringView text)
{
    const bool isBracketed = text.size() > 2 && (text.startsWith(u'(') || text.startsWith(u'['));
    return isBracketed ? text.sliced(1).chopped(1) : text;
}

/// Returns true if \p row is a second header row that has the units of the columns.
bool isUnitRow(const TypedRow &typed)
{
    const auto count = std::ranges::count_if(
        typed.row.cells, [](QStringView cell) { return isUnit(withoutBrackets(cell.trimmed())); });
    return typed.canBeHeader() && count * 2 >= typed.row.filledCount() &&
           !Phrase(typed.row.cell(0)).hasAny({Term::Date, Term::TimeOfDay});
}

/// Returns the index of the row in \p candidates that suits a table with \p width columns best, or -1.
qsizetype findHeader(TypedRows candidates, qsizetype width)
{
    qsizetype best = -1;
    std::tuple<bool, qsizetype> bestScore;
    for (qsizetype i = 0; i < std::ssize(candidates); ++i) {
        const TypedRow &typed = candidates[size_t(i)];
        const auto score = std::tuple(std::abs(typed.row.cells.size() - width) <= 1, typed.row.filledCount());
        if (typed.canBeHeader() && (best < 0 || (score >= bestScore && !isUnitRow(typed)))) {
            best = i;
            bestScore = score;
        }
    }
    return best;
}

/// Returns the valid text that \p rows give for \p term: in a cell such as `Units: kg`, or next to or below a
/// cell such as `Unit`.
QString findStated(const QList<CsvRow> &rows, Term term, bool (*isValid)(QStringView))
{
    for (qsizetype i = 0; i < rows.size(); ++i) {
        for (qsizetype column = 0; column < rows[i].cells.size(); ++column) {
            const QStringView cell = rows[i].cell(column);
            const qsizetype colon = cell.indexOf(u':');
            if (!Phrase(cell.left(colon)).has(term))
                continue;
            const QStringView below = i + 1 < rows.size() ? rows[i + 1].cell(column) : QStringView();
            for (const QStringView text :
                 {cell.sliced(colon + 1).trimmed(), rows[i].cell(column + 1), below}) {
                if (isValid(text) && !Phrase(text).has(term))
                    return text.toString();
            }
        }
    }
    return {};
}

QString timeColumnName(const CsvTable &table)
{
    const auto name = std::ranges::find_if(table.header, [](const QString &text) {
        return Phrase(text).hasAny({Term::Date, Term::TimeOfDay});
    });
    return name == table.header.end() ? QString() : *name;
}

/// Returns true if \p table describes the \p next table, as the account and the period of a statement do.
/// Tables of equal rank have the same name for their time column.
bool isSummaryOf(const CsvTable &table, const CsvTable &next)
{
    const QString name = timeColumnName(table);
    if (name.isEmpty())
        return table.datedRows.size() <= maxSummaryRows;
    return table.datedRows.size() <= std::min<qsizetype>(1, next.datedRows.size()) &&
           name != timeColumnName(next);
}

Result<Table> toTable(const CsvTable &source, const RowReader &rowAt, QChar separator,
                      const Progress &progress)
{
    const QList<qint32> &measured = source.datedRows.isEmpty() ? source.rows : source.datedRows;
    QMap<qsizetype, qsizetype> counts;
    for (const qint32 index : measured) {
        if (const CsvRow row = rowAt(index); row.filledCount() > 1)
            ++counts[row.cells.size()];
    }
    const qsizetype usualWidth =
        counts.isEmpty() ? source.header.size() : std::max_element(counts.begin(), counts.end()).key();
    Table table;
    table.header = source.header;
    table.separator = separator;
    if (!source.headerRow)
        table.header.resize(std::max<qsizetype>(usualWidth, 1));
    const qsizetype width = table.header.size();
    TRY(checkLimit(ImportLimit::Columns, width));
    qsizetype shortCount = 0;
    for (const auto &[cellCount, count] : counts.asKeyValueRange()) {
        if (cellCount < width)
            shortCount += count;
    }
    table.isRagged = shortCount > 1 && shortCount * 4 > measured.size();
    for (const qint32 index : source.rows) {
        TRY(progress.check());
        CsvRow row = rowAt(index);
        if (source.hasVaryingColumns)
            row.cells.resize(width);
        // An additional empty cell is harmless only if the other rows have it too.
        row.isTooWide = row.cells.size() > width &&
                        (row.cells.size() > usualWidth ||
                         std::any_of(row.cells.cbegin() + width, row.cells.cend(),
                                     [](QStringView cell) { return !cell.trimmed().isEmpty(); }));
        row.isDated = std::ranges::binary_search(source.datedRows, index);
        table.append(row);
    }
    return table;
}

/// Prepends the titles of \p above, such as `Morning` and `Evening`, to the columns that they span. Returns
/// false unless \p header repeats a name.
bool joinSpanningTitles(const CsvRow &above, QStringList &header)
{
    QStringList names = header;
    names.removeAll(QString());
    if (names.removeDuplicates() == 0 || above.filledCount() < 2)
        return false;
    QStringView title;
    for (qsizetype i = 0; i < header.size(); ++i) {
        if (!above.cell(i).isEmpty())
            title = above.cell(i);
        if (!header[i].isEmpty() || !above.cell(i).isEmpty())
            header[i] = u"%1 %2"_s.arg(title, header[i]).trimmed();
    }
    return true;
}

/// Returns \p rows with rows and columns swapped if the first row has the dates, and otherwise nothing.
QList<CsvRow> transposeDays(const QList<CsvRow> &rows)
{
    const auto dateCount = [](const CsvRow &row) { return std::ranges::count_if(row.cells, isDateText); };
    if (rows.size() < 2 || isDateText(rows[0].cell(0)) ||
        dateCount(rows[0]) < std::max<qsizetype>(3, rows[0].filledCount() - 2) || dateCount(rows[1]) > 0)
        return {};
    QList<CsvRow> transposed(rows[0].cells.size(), CsvRow{rows[0].line, {}});
    for (qsizetype column = 0; column < transposed.size(); ++column) {
        for (const CsvRow &row : rows)
            transposed[column].cells += row.cell(column);
    }
    transposed[0].cells[0] = u"Date";
    return transposed;
}

/// Returns true if \p header has text above a number or a duration of \p entry.
bool namesNumber(const CsvRow &header, const CsvRow &entry)
{
    for (qsizetype i = 0; i < entry.cells.size(); ++i) {
        if (const TypedRow cell = typeOf({entry.line, {entry.cell(i)}}, 0);
            (cell.hasNumber || cell.hasTimeOfDay) && !header.cell(i).isEmpty())
            return true;
    }
    return false;
}

/// Returns true if \p entry can follow \p previous below \p header: it has a date and numbers in the same
/// columns.
bool continuesColumns(const CsvRow &entry, const CsvRow &previous, const QStringList &header)
{
    for (qsizetype i = 0; i < entry.cells.size(); ++i) {
        const TypedRow cell = typeOf({entry.line, {entry.cell(i)}}, 0);
        const TypedRow above = typeOf({entry.line, {previous.cell(i)}}, 0);
        const bool isUnused = previous.cell(i).isEmpty() && header.value(i).isEmpty();
        if (cell.hasDate != above.hasDate || (cell.hasNumber && isUnused))
            return false;
    }
    return entry.cells.size() == previous.cells.size();
}

/// Returns true if \p row has the name of a date column above the date of \p entry.
bool namesDate(const CsvRow &row, const CsvRow &entry, const QStringList &header)
{
    const qsizetype column = std::ranges::find_if(entry.cells,
                                                  [](QStringView cell) {
                                                      return typeOf({1, {cell}}, 0).hasDate;
                                                  }) -
                             entry.cells.begin();
    const QString name = ColumnName::parse(row.cell(column)).phrase.words().trimmed();
    return !name.isEmpty() &&
           (row.cell(column).compare(header.value(column), Qt::CaseInsensitive) == 0 ||
            (name.count(u' ') < 2 && Phrase(name.section(u' ', -1)).hasAny({Term::Date, Term::TimeOfDay})));
}

/// Returns true if \p cell starts in lower case, unlike the \p name of its column.
bool isProse(QStringView cell, QStringView name)
{
    const auto startsInLowerCase = [](QStringView text) { return !text.isEmpty() && text.front().isLower(); };
    return startsInLowerCase(cell) && !startsInLowerCase(name);
}

/// Returns true if \p row has a name for each cell of \p entry, in the style of \p header.
bool resemblesHeader(const CsvRow &row, const CsvRow &entry, const QStringList &header)
{
    constexpr qsizetype maxSpaces = 3;

    for (qsizetype i = 0; i < row.cells.size(); ++i) {
        if (row.cell(i).count(u' ') > (isProse(row.cell(i), header.value(i)) ? 0 : maxSpaces))
            return false;
    }
    // The column of the dates needs no name.
    const bool omitsDateName = row.cell(0).isEmpty() && typeOf({entry.line, {entry.cell(0)}}, 0).hasDate;
    return row.filledCount() + (omitsDateName ? 1 : 0) >= entry.filledCount();
}

/// Returns the zone in a line such as `Time zone: Europe/Berlin` or `All times are in UTC`.
QString statedZoneIn(const QList<CsvRow> &preamble)
{
    static const QRegularExpression utc(uR"(\A\D*\b(UTC|GMT)\b\D*\z)"_s);
    const QString zone =
        findStated(preamble, Term::Zone, [](QStringView text) { return parseTimeZoneName(text).isValid(); });
    const auto namesUtc = [](const CsvRow &row) {
        const QString text = row.excerpt(u' ');
        return text.contains(utc) && !deniesUtc(text);
    };
    return zone.isEmpty() && std::ranges::any_of(preamble, namesUtc) ? u"UTC"_s : zone;
}

class TableFinder
{
public:
    TableFinder(ReaderEdition &edition, std::optional<bool> textStartsTable)
        : m_edition(edition),
          m_textStartsTable(textStartsTable)
    {
    }

    Result<CsvLayout> find(qsizetype rowCount, const RowReader &rowAt, QChar separator,
                           const Progress &progress)
    {
        for (qint32 index = 0; index < rowCount; ++index) {
            TRY(progress.check());
            const CsvRow row = rowAt(index);
            m_pending.push_back(typeOf(row, index));
            const bool isEntry = m_pending.back().isEntry();
            if (isEntry)
                ++m_entryRowCount;
            if (isEntry || m_pending.size() == maxPendingRows)
                assignPending(row.cells.size());
            if (isEntry)
                m_lastEntry = row;
            TRY(checkLimit(ImportLimit::Tables, m_tables.size()));
        }
        if (m_tables.isEmpty() && rowCount > 0)
            assignPending(rowAt(rowCount - 1).cells.size());
        if (!m_tables.isEmpty())
            appendFooter(m_pending);

        CsvLayout layout{.tables = {}, .entryRowCount = m_entryRowCount};
        if (m_unclearRow)
            layout.unclearRow = SkippedRow{m_unclearRow->line, SkippedRow::Reason::NotAnEntry,
                                           m_unclearRow->excerpt(separator)};
        for (qsizetype i = 0; i < m_tables.size(); ++i) {
            const CsvTable &table = m_tables.at(i);
            if (layout.tables.isEmpty() && i + 1 < m_tables.size() && isSummaryOf(table, m_tables[i + 1])) {
                if (table.headerRow)
                    m_otherRows += *table.headerRow;
                m_otherRows += table.rows;
                continue;
            }
            TRY_ASSIGN(layout.tables.emplaceBack(), toTable(table, rowAt, separator, progress));
        }
        std::ranges::sort(m_otherRows);
        for (const qint32 index : m_otherRows.mid(0, ImportReport::maxListedRows)) {
            const CsvRow row = rowAt(index);
            layout.otherRows.append({row.line, SkippedRow::Reason::NotAnEntry, row.excerpt(separator)});
        }
        constexpr qsizetype maxPreambleRows = 50;
        QList<CsvRow> preamble;
        for (const qint32 index : m_otherRows.mid(0, maxPreambleRows))
            preamble += rowAt(index);
        const QString zone = statedZoneIn(preamble);
        for (Table &table : layout.tables) {
            table.unit = layout.tables.size() == 1 ? findStated(preamble, Term::Unit, isUnit) : QString();
            table.zone = zone;
            table.account = findStated(preamble, Term::Account, [](QStringView text) {
                                return std::ranges::count_if(text, [](QChar c) { return c.isDigit(); }) > 3;
                            }).remove(u' ');
        }
        return layout;
    }

private:
    /// Assigns the pending rows to the current table or a new table with \p width columns.
    void assignPending(qsizetype width)
    {
        TypedRows rows = m_pending;
        // Without any entries, the header is the last row that can be one before the first row that cannot.
        const auto firstData = std::ranges::find_if(rows, [this](const TypedRow &typed) {
            return typed.isEntry() ||
                   (m_entryRowCount == 0 && !typed.canBeHeader() && typed.row.filledCount() > 1);
        });
        const qsizetype header = findHeader({rows.begin(), firstData}, width);
        if (header >= 0 && continuesTable(rows[size_t(header)].row)) {
            rows = rows.subspan(size_t(header) + 1);
        } else if (header >= 0 && (m_tables.isEmpty() || startsTable(rows, size_t(header)))) {
            QStringList names = cellTexts(rows[size_t(header)].row);
            const bool isJoined = header > 0 && rows[size_t(header) - 1].canBeHeader() &&
                                  joinSpanningTitles(rows[size_t(header) - 1].row, names);
            const qsizetype firstHeaderRow = isJoined ? header - 1 : header;
            appendFooter(rows.first(size_t(firstHeaderRow)));
            rows = rows.subspan(size_t(header));
            CsvTable &table = m_tables.emplace_back();
            table.headerRow = rows.front().index;
            table.header = names;
            rows = rows.subspan(1);
            if (!rows.empty() && isUnitRow(rows.front())) {
                for (qsizetype i = 0; i < table.header.size(); ++i) {
                    if (const QStringView unit = withoutBrackets(rows.front().row.cell(i)); !unit.isEmpty())
                        table.header[i] += u" (%1)"_s.arg(unit);
                }
                rows = rows.subspan(1);
            }
        } else if (m_tables.isEmpty()) {
            const auto first =
                std::ranges::find(rows, width, [](const TypedRow &typed) { return typed.row.cells.size(); });
            const auto start = std::min(first, std::ranges::find_if(rows, [](const TypedRow &typed) {
                                            return typed.hasDate && typed.row.filledCount() == 1;
                                        }));
            appendFooter({rows.begin(), start});
            rows = {start, rows.end()};
            m_tables.emplace_back();
        }
        append(rows);
        m_pending.clear();
    }

    /// Reduces the current table to the columns that it shares with \p header, if there are enough of them.
    bool continuesTable(const CsvRow &header)
    {
        if (m_tables.isEmpty())
            return false;
        CsvTable &table = m_tables.last();
        const QStringList names = cellTexts(header);
        const qsizetype shared = std::ranges::mismatch(names, table.header).in1 - names.begin();
        // Such a header names its further columns after the times of its one row.
        if (shared < minSharedColumns || (!table.hasVaryingColumns && table.datedRows.size() > 1))
            return false;
        table.header.resize(shared);
        return table.hasVaryingColumns = true;
    }

    /// Distinguishes a new header from a remark, a damaged row and a repetition of the current header.
    bool startsTable(TypedRows rows, size_t index)
    {
        const CsvRow &row = rows[index].row;
        const QStringList &current = m_tables.last().header;
        if (!rows[index].canBeHeader() || (rows[index].hasTimeOfDay && row.cell(0) != current.value(0)) ||
            cellTexts(row) == current)
            return false;
        // A remark such as "Continued" does not reach the columns of the numbers.
        if (index + 1 < rows.size() && rows[index + 1].isEntry() && !namesNumber(row, rows[index + 1].row))
            return false;
        const bool followsTitle = index > 0 && rows[index - 1].row.filledCount() == 1;
        const bool isSetOff =
            row.followsEmptyRow || followsTitle || std::ranges::any_of(row.cells, [](QStringView cell) {
                return Phrase(cell).hasAny({Term::Date, Term::TimeOfDay});
            });
        const CsvRow &next = rows.back().row;
        if (!isSetOff && isProse(row.cell(0), current.value(0)))
            return false;
        if (!isSetOff || row.filledCount() < 2) {
            const bool precedesEntry = rows.back().isEntry() && index + 2 == rows.size();
            return precedesEntry && resemblesHeader(row, next, current) && isChosenAsHeader(row) &&
                   m_edition.corrects();
        }
        if (!rows.back().isEntry() || !continuesColumns(next, m_lastEntry, current) ||
            namesDate(row, next, current))
            return true;
        return (resemblesHeader(row, next, current) && isChosenAsHeader(row)) || !m_edition.corrects();
    }

    /// Returns the user's decision on \p row, which can be a remark or a header. Without one, the import
    /// asks.
    bool isChosenAsHeader(const CsvRow &row)
    {
        if (!m_textStartsTable.has_value() && !m_unclearRow)
            m_unclearRow = row;
        return m_textStartsTable.value_or(false);
    }

    /// Appends \p rows to the current table, up to the start of a table without dates.
    void appendFooter(TypedRows rows)
    {
        size_t end = m_tables.isEmpty() ? 0 : rows.size();
        for (size_t i = end; i > 0 && !rows[i - 1].hasDate; --i) {
            if (startsTable(rows, i - 1))
                end = i - 1;
        }
        append(rows.first(end));
        for (const TypedRow &typed : rows.subspan(end))
            m_otherRows += typed.index;
    }

    void append(TypedRows rows)
    {
        for (const TypedRow &typed : rows) {
            m_tables.last().rows += typed.index;
            if (typed.isDated())
                m_tables.last().datedRows += typed.index;
        }
    }

    ReaderEdition &m_edition;
    std::optional<bool> m_textStartsTable;
    std::optional<CsvRow> m_unclearRow;
    QList<CsvTable> m_tables;
    CsvRow m_lastEntry;
    QList<qint32> m_otherRows;
    qsizetype m_entryRowCount = 0;
    std::vector<TypedRow> m_pending; ///< the rows since the last entry
};

} // namespace

Result<CsvLayout> findTables(qsizetype rowCount, const RowReader &rowAt, QChar separator,
                             ReaderEdition &edition, std::optional<bool> textStartsTable,
                             const Progress &progress)
{
    QList<CsvRow> rows; // Owns some cells of the transposed rows.
    for (qsizetype i = 0; i < rowCount && rowCount <= importlimit::columns; ++i)
        rows += rowAt(i);
    const QList<CsvRow> days = transposeDays(rows);
    if (days.isEmpty())
        return TableFinder(edition, textStartsTable).find(rowCount, rowAt, separator, progress);
    TRY(checkLimit(ImportLimit::Columns, days.size()));
    return TableFinder(edition, textStartsTable)
        .find(
            days.size(), [&days](qsizetype i) { return days[i]; }, separator, progress);
}

/// Returns the start of \p text. It does not end within a quoted cell, whose lines would look like rows.
static QString separatorSample(const QString &text)
{
    constexpr qsizetype maxCellSize = 250'000; // A journal entry fits, also with doubled quotation marks.
    const QString sample = text.left(separatorSampleSize + maxCellSize);
    bool isQuoted = false;
    for (qsizetype i = 0; i < sample.size(); ++i) {
        if (sample[i] == u'"')
            isQuoted = !isQuoted;
        else if (i >= separatorSampleSize && !isQuoted)
            return sample.left(i);
    }
    return isQuoted ? sample.left(separatorSampleSize) : sample;
}

Result<QChar> detectSeparator(const QString &text, ReaderEdition edition)
{
    const QString sample = separatorSample(text);
    std::optional<Result<QChar>> best;
    std::tuple<bool, qsizetype, bool, qsizetype, bool> bestScore;
    for (const QChar separator : {u',', u';', u'\t', u'|'}) {
        const CsvDocument document(sample, separator, edition);
        const auto found = findTables(document.rowCount(), std::bind_front(&CsvDocument::row, &document),
                                      separator, edition);

        const CsvLayout layout = found ? *found : CsvLayout();
        const bool hasHeader = std::ranges::any_of(layout.tables, &Table::hasHeader);
        qsizetype width = found ? 0 : importlimit::columns + 1;
        if (!layout.tables.isEmpty())
            width = layout.tables.first().header.size();
        // The rows of a journal have no numbers, and its texts can have many separators.
        const bool hasDates = hasHeader && layout.tables.first().hasDatedRows();
        const auto score = std::tuple(hasHeader && layout.entryRowCount > 0, layout.entryRowCount, hasDates,
                                      width, hasHeader);
        if (!best || score > bestScore) {
            best = found ? Result<QChar>(separator) : found.error();
            bestScore = score;
        }
    }
    return *best;
}

} // namespace daybook
