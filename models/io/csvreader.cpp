#include "models/io/csvreader.h"

#include <algorithm>
#include <utility>

namespace daybook {

namespace {

/// In characters; far beyond the longest entry.
constexpr qsizetype longestRow = 1'000'000;

bool isBreak(QChar c) { return c == QLatin1Char('\n') || c == QLatin1Char('\r'); }

/// Also what separates cells for others.
bool needsQuotes(QChar c) { return QStringView(u",;\t|\"\r\n").contains(c); }

/// Whether it begins as a formula does, behind any number of apostrophes.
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
        take(c);
    return std::exchange(m_rows, {});
}

QList<CsvRow> CsvReader::end()
{
    m_row.isBroken |= m_place == Place::Quoted;
    endRow();
    return std::exchange(m_rows, {});
}

void CsvReader::take(QChar c)
{
    const bool endsBreak = m_previous == QLatin1Char('\r') && c == QLatin1Char('\n');
    m_previous = c;
    if (isBreak(c) && !endsBreak)
        ++m_line;
    if (m_place == Place::Quoted) {
        if (c == QLatin1Char('"'))
            m_place = Place::BehindQuote;
        else
            append(c);
    } else if (c == QLatin1Char('"') && m_place != Place::Plain) {
        if (m_place == Place::BehindQuote)
            append(c);
        m_place = Place::Quoted;
    } else if (c == m_separator) {
        endCell();
    } else if (!isBreak(c)) {
        append(c);
        m_place = Place::Plain;
    } else if (!endsBreak) {
        endRow();
    }
}

void CsvReader::append(QChar c)
{
    if (++m_size <= longestRow)
        m_cell += c;
}

void CsvReader::endCell()
{
    if (++m_size <= longestRow)
        m_row.cells.append(m_cell);
    m_cell.clear();
    m_place = Place::Start;
}

void CsvReader::endRow()
{
    const bool isEmpty = m_row.cells.isEmpty() && m_place == Place::Start;
    endCell();
    m_row.isBroken |= m_size > longestRow;
    if (!isEmpty)
        m_rows.append(m_row);
    m_row = {m_line, {}, false};
    m_size = 0;
}

QString toCsvRow(const QStringList &cells, QLatin1Char separator)
{
    QStringList written;
    for (const QString &cell : cells) {
        const bool isPlain = std::none_of(cell.begin(), cell.end(), [](QChar c) { return needsQuotes(c); });
        written += isPlain ? cell
                           : QLatin1Char('"') +
                                 QString(cell).replace(QLatin1Char('"'), QLatin1StringView("\"\"")) +
                                 QLatin1Char('"');
    }
    return written.join(separator) + QLatin1StringView("\r\n");
}

QString asPlainText(const QString &text) { return looksLikeFormula(text) ? QLatin1Char('\'') + text : text; }

QString asWritten(const QString &text)
{
    return text.startsWith(QLatin1Char('\'')) && looksLikeFormula(text) ? text.mid(1) : text;
}

} // namespace daybook
