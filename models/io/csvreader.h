#pragma once

#include <QStringList>

namespace daybook {

/// One row of a CSV file.
struct CsvRow
{
    qint64 line = 1; ///< the line on which the row starts
    QStringList cells;
    bool isMalformed = false; ///< a quoted cell is unterminated, or the row is too long

    bool operator==(const CsvRow &) const = default;
};

/// Parses CSV text incrementally (RFC 4180).
///
/// Quoted cells may contain separators, line breaks and doubled quotation marks. Lines may end in CR LF, LF
/// or CR. Empty lines are skipped.
class CsvReader
{
public:
    explicit CsvReader(QChar separator) : m_separator(separator) {}

    /// Parses the next chunk, \p text, and returns the rows that it completes.
    QList<CsvRow> read(QStringView text);
    /// Ends the input and returns the last row if no line break follows it.
    QList<CsvRow> finish();

private:
    enum class State { Start, Unquoted, Quoted, AfterQuote };

    void consume(QChar c);
    void append(QChar c);
    void endCell();
    void endRow();

    QChar m_separator;
    State m_state = State::Start;
    QChar m_previous;
    qint64 m_line = 1;
    qsizetype m_rowLength = 0; ///< in characters
    QString m_cell;
    CsvRow m_row;
    QList<CsvRow> m_rows;
};

/// Encodes \p cells as one CSV row that ends in CR LF.
QString toCsvRow(const QStringList &cells, QLatin1Char separator = QLatin1Char(','));

/// Prefixes \p text with an apostrophe if a spreadsheet would evaluate it as a formula.
QString escapeFormula(const QString &text);
/// Reverses escapeFormula().
QString unescapeFormula(const QString &text);

} // namespace daybook
