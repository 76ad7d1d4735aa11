#include "models/io/csvreader.h"

#include "models/io/datetimeparser.h"

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

bool isLineBreak(QChar c) { return c == u'\n' || c == u'\r'; }

} // namespace

qsizetype CsvRow::filledCount() const
{
    return std::ranges::count_if(cells, [](QStringView content) { return !content.trimmed().isEmpty(); });
}

QString CsvRow::excerpt(QChar separator) const
{
    constexpr qsizetype maxLength = 200;
    QString joined;
    for (qsizetype i = 0; i < cells.size() && joined.size() < maxLength; ++i)
        joined.append(separator).append(cells[i].left(maxLength));
    return joined.mid(1);
}

CsvDocument::CsvDocument(QString text, QChar separator, Quoting quoting)
    : m_text(std::move(text)),
      m_separator(separator),
      m_quoting(quoting)
{
    bool followsEmptyRow = false;
    while (m_position < m_text.size()) {
        CsvRow row{m_line, {}, followsEmptyRow};
        row.cells.reserve(m_rows.isEmpty() ? 0 : m_rows.last().cells.size());
        row.cells.append(readCell(row));
        while (QStringView(m_text).mid(m_position, 1) == m_separator) {
            ++m_position;
            row.cells.append(readCell(row));
        }
        m_position += QStringView(m_text).mid(m_position, 2) == u"\r\n" ? 2 : 1;
        ++m_line;
        followsEmptyRow = row.filledCount() == 0;
        if (!followsEmptyRow)
            m_rows.append(std::move(row));
    }
    // A workbook omits empty cells, but a short row counts as damaged.
    qsizetype width = 0;
    for (const CsvRow &row : std::as_const(m_rows))
        width = std::max(width, row.cells.size());
    constexpr qsizetype maxCells = 20'000'000;
    for (qsizetype i = 0; quoting == Quoting::Sheet && i < m_rows.size() && i * width < maxCells; ++i)
        m_rows[i].cells.resize(width);
}

/// Reads the next cell of \p row, and stops at the separator or line break that follows it.
QStringView CsvDocument::readCell(CsvRow &row)
{
    const QStringView text = m_text;
    const qsizetype start = m_position;
    const bool isLastColumn = row.cells.size() + 1 == maxColumns;
    qsizetype opening = skipSpaces(start);
    if (text.mid(opening, 2) == u"=\"") // Spreadsheets keep leading zeros in a cell of the form ="007".
        ++opening;
    if (!isLastColumn && opening < text.size() && text[opening] == u'"') {
        if (const qsizetype closing = findClosingQuote(opening, row); closing >= 0) {
            const QStringView cell = text.sliced(opening + 1, closing - opening - 1);
            m_position = skipSpaces(closing + 1);
            m_line += cell.count(u'\n') + cell.count(u'\r') - cell.count(u"\r\n");
            return cell.contains(u'"')
                       ? m_unescapedCells.emplace_back(cell.toString().replace("\"\""_L1, "\""_L1))
                       : cell;
        }
        row.hasUnmatchedQuote = true;
    }
    while (!endsCell(m_position) || (isLastColumn && text.mid(m_position, 1) == m_separator))
        ++m_position;
    return text.sliced(start, m_position - start);
}

/// Returns the position of the quotation mark that closes the next cell of \p row, or -1.
qsizetype CsvDocument::findClosingQuote(qsizetype opening, const CsvRow &row) const
{
    const QStringView text = m_text;
    qsizetype quote = text.indexOf(u'"', opening + 1);
    while (quote >= 0 && text.mid(quote, 2) == u"\"\"")
        quote = text.indexOf(u'"', quote + 2);
    if (quote >= 0 && endsCell(skipSpaces(quote + 1)) &&
        !containsRow(text.sliced(opening, quote - opening), row.cells.size()))
        return quote;
    // Some applications do not double the quotation marks within a cell.
    for (quote = opening + 1; quote < text.size() && !isLineBreak(text[quote]); ++quote) {
        if (text[quote] == u'"' && endsCell(skipSpaces(quote + 1)))
            return quote;
        if (text[quote] == u'"' && text[quote - 1] == m_separator)
            break;
    }
    return -1;
}

qsizetype CsvDocument::skipSpaces(qsizetype position) const
{
    while (position < m_text.size() && (m_text[position] == u' ' || m_text[position] == u'\t') &&
           m_text[position] != m_separator)
        ++position;
    return position;
}

bool CsvDocument::endsCell(qsizetype position) const
{
    return position == m_text.size() || m_text[position] == m_separator || isLineBreak(m_text[position]);
}

/// Returns true if a later line of the quoted \p cell has a date and enough cells to reach \p column. Two
/// unrelated quotation marks then enclose several rows.
bool CsvDocument::containsRow(QStringView cell, qsizetype column) const
{
    const auto *lineEnd = std::find_if(cell.begin(), cell.end(), isLineBreak);
    while (m_quoting == Quoting::Untrusted && lineEnd != cell.end()) {
        const auto *lineStart = lineEnd + 1;
        lineEnd = std::find_if(lineStart, cell.end(), isLineBreak);
        const QList<QStringView> cells = QStringView(lineStart, lineEnd).split(m_separator);
        if (cells.size() > std::max<qsizetype>(column, 1) && std::ranges::any_of(cells, isDateText))
            return true;
    }
    return false;
}

} // namespace daybook
