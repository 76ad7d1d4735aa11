#pragma once

#include <QStringList>

namespace daybook {

/// One row of a table file.
struct CsvRow
{
    qint64 line = 1; ///< where it begins in the file
    QStringList cells;
    bool isMalformed = false; ///< its quotation mark never ends, or no row of a table is as long

    bool operator==(const CsvRow &) const = default;
};

/// Takes the text of a table file apart into rows, piece by piece (RFC 4180): cells in quotation marks may
/// hold separators, line breaks and doubled quotation marks. Lines may end in CR LF, LF or CR; empty ones are
/// no rows.
class CsvReader
{
public:
    explicit CsvReader(QChar separator) : m_separator(separator) {}

    /// The rows that end in \p text.
    QList<CsvRow> read(QStringView text);
    /// The row that the file ends with, where no line break follows it.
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
    qsizetype m_rowLength = 0; ///< of the row so far
    QString m_cell;
    CsvRow m_row;
    QList<CsvRow> m_rows;
};

/// \p cells as a row that CsvReader reads back.
QString toCsvRow(const QStringList &cells, QLatin1Char separator = QLatin1Char(','));

/// What a spreadsheet would take for a formula gets an apostrophe before it, which unescapeFormula() takes
/// away.
QString escapeFormula(const QString &text);
QString unescapeFormula(const QString &text);

} // namespace daybook
