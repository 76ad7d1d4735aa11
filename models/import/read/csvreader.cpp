#include "models/import/read/csvreader.h"

#include "models/import/parsers/datetimeparser.h"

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

CsvDocument::CsvDocument(QString text, QChar separator, ReaderEdition &edition)
    : m_text(std::move(text)),
      m_separator(separator),
      m_edition(edition)
{
    for (Cursor cursor; cursor.position < m_text.size();) {
        const Cursor start = cursor;
        const CsvRow next = readRow(cursor);
        cursor.followsEmptyRow = next.filledCount() == 0;
        if (!cursor.followsEmptyRow)
            m_rows.append(start);
    }
}

CsvRow CsvDocument::row(qsizetype index) const
{
    Cursor cursor = m_rows.at(index);
    return readRow(cursor);
}

CsvRow CsvDocument::readRow(Cursor &cursor) const
{
    CsvRow result{cursor.line, {}, cursor.followsEmptyRow};
    result.cells.append(readCell(cursor, result));
    while (QStringView(m_text).mid(cursor.position, 1) == m_separator) {
        ++cursor.position;
        result.cells.append(readCell(cursor, result));
    }
    const bool isCrLf = QStringView(m_text).mid(cursor.position, 2) == u"\r\n";
    cursor.position += isCrLf ? 2 : 1;
    ++cursor.line;
    return result;
}

/// Reads the next cell of \p row, and stops at the separator or line break that follows it.
QStringView CsvDocument::readCell(Cursor &cursor, CsvRow &row) const
{
    const QStringView text = m_text;
    const qsizetype start = cursor.position;
    const bool isLastColumn = row.cells.size() == importlimit::columns;
    qsizetype opening = skipSpaces(start);
    if (text.mid(opening, 2) == u"=\"") // Spreadsheets keep leading zeros in a cell of the form ="007".
        ++opening;
    if (!isLastColumn && opening < text.size() && text[opening] == u'"') {
        if (const qsizetype closing = findClosingQuote(opening, row); closing >= 0) {
            const QStringView cell = text.sliced(opening + 1, closing - opening - 1);
            cursor.position = skipSpaces(closing + 1);
            cursor.line += qint32(cell.count(u'\n') + cell.count(u'\r') - cell.count(u"\r\n"));
            if (!cell.contains(u'"'))
                return cell;
            return row.unescapedCells.emplace_back(cell.toString().replace("\"\""_L1, "\""_L1));
        }
        row.hasUnmatchedQuote = true;
    }
    while (!endsCell(cursor.position) || (isLastColumn && text.mid(cursor.position, 1) == m_separator))
        ++cursor.position;
    return text.sliced(start, cursor.position - start);
}

/// Returns the position of the quotation mark that closes the next cell of \p row, or -1.
qsizetype CsvDocument::findClosingQuote(qsizetype opening, const CsvRow &row) const
{
    const QStringView text = m_text;
    qsizetype quote = text.indexOf(u'"', opening + 1);
    while (quote >= 0 && text.mid(quote, 2) == u"\"\"")
        quote = text.indexOf(u'"', quote + 2);
    if (quote >= 0 && endsCell(skipSpaces(quote + 1))) {
        if (!containsRow(text.sliced(opening, quote - opening), row.cells.size()))
            return quote;
        m_enclosingLine = m_enclosingLine == 0 ? row.line : m_enclosingLine;
        if (m_edition.corrects())
            return quote;
    }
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

/// Returns true if a later line of the quoted \p cell has a date and enough cells to reach \p column.
bool CsvDocument::containsRow(QStringView cell, qsizetype column) const
{
    const auto *lineEnd = std::find_if(cell.begin(), cell.end(), isLineBreak);
    while (lineEnd != cell.end()) {
        const auto *lineStart = lineEnd + 1;
        lineEnd = std::find_if(lineStart, cell.end(), isLineBreak);
        const QList<QStringView> cells = QStringView(lineStart, lineEnd).split(m_separator);
        if (cells.size() > std::max<qsizetype>(column, 1) && std::ranges::any_of(cells, isDateText))
            return true;
    }
    return false;
}

} // namespace daybook
