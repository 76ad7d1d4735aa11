#include "models/io/csvreader.h"

#include <algorithm>
#include <utility>

namespace daybook {

namespace {

/// The maximum row length in characters, far more than any valid entry needs.
constexpr qsizetype maxCsvRowLength = 1'000'000;

bool isLineBreak(QChar c) { return c == QLatin1Char('\n') || c == QLatin1Char('\r'); }

/// Returns true if a cell that contains \p c must be quoted. Covers all common separators, so that other
/// applications do not split the cell.
bool needsQuotes(QChar c) { return QStringView(u",;\t|\"\r\n").contains(c); }

/// Returns true if \p text starts like a formula after any leading apostrophes.
bool looksLikeFormula(QStringView text)
{
    const auto *first =
        std::find_if(text.begin(), text.end(), [](QChar c) { return c != QLatin1Char('\''); });
    return first != text.end() && QStringView(u"=+-@\t\r").contains(*first);
}

} // namespace

QList<CsvRow> CsvReader::read(QStringView text)
{
    for (const QChar c : text)
        consume(c);
    return std::exchange(m_rows, {});
}

QList<CsvRow> CsvReader::finish()
{
    m_row.isMalformed |= m_state == State::Quoted;
    endRow();
    return std::exchange(m_rows, {});
}

void CsvReader::consume(QChar c)
{
    const bool completesCrLf = m_previous == QLatin1Char('\r') && c == QLatin1Char('\n');
    m_previous = c;
    if (isLineBreak(c) && !completesCrLf)
        ++m_line;
    if (m_state == State::Quoted) {
        if (c == QLatin1Char('"'))
            m_state = State::AfterQuote;
        else
            append(c);
    } else if (c == QLatin1Char('"') && m_state != State::Unquoted) {
        if (m_state == State::AfterQuote)
            append(c);
        m_state = State::Quoted;
    } else if (c == m_separator) {
        endCell();
    } else if (!isLineBreak(c)) {
        append(c);
        m_state = State::Unquoted;
    } else if (!completesCrLf) {
        endRow();
    }
}

void CsvReader::append(QChar c)
{
    if (++m_rowLength <= maxCsvRowLength)
        m_cell += c;
}

void CsvReader::endCell()
{
    if (++m_rowLength <= maxCsvRowLength)
        m_row.cells.append(m_cell);
    m_cell.clear();
    m_state = State::Start;
}

void CsvReader::endRow()
{
    const bool isEmpty = m_row.cells.isEmpty() && m_state == State::Start;
    endCell();
    m_row.isMalformed |= m_rowLength > maxCsvRowLength;
    if (!isEmpty)
        m_rows.append(m_row);
    m_row = {m_line, {}, false};
    m_rowLength = 0;
}

QString toCsvRow(const QStringList &cells, QLatin1Char separator)
{
    QStringList encoded;
    for (const QString &cell : cells) {
        const bool isPlain = std::none_of(cell.begin(), cell.end(), [](QChar c) { return needsQuotes(c); });
        encoded += isPlain ? cell
                           : QLatin1Char('"') +
                                 QString(cell).replace(QLatin1Char('"'), QLatin1StringView("\"\"")) +
                                 QLatin1Char('"');
    }
    return encoded.join(separator) + QLatin1StringView("\r\n");
}

QString escapeFormula(const QString &text)
{
    return looksLikeFormula(text) ? QLatin1Char('\'') + text : text;
}

QString unescapeFormula(const QString &text)
{
    return text.startsWith(QLatin1Char('\'')) && looksLikeFormula(text) ? text.mid(1) : text;
}

} // namespace daybook
