#pragma once

#include "models/import/read/importlimits.h"
#include "models/import/read/readeredition.h"

#include <QStringList>

namespace daybook {

/// One row of a CsvDocument or a Table. The cells of a CsvDocument are valid while the row and the document
/// exist.
struct CsvRow
{
    qint64 line = 1; ///< the line on which the row starts
    QList<QStringView> cells;
    bool followsEmptyRow = false;
    bool hasUnmatchedQuote = false; ///< an opening quotation mark was read as text
    bool isTooWide =
        false;           ///< the row has more cells than its Table has columns, so its cells may be shifted
    bool isDated = true; ///< false if the row of a Table has neither a date nor a time of day
    QString text = {};   ///< owns the cells of a row of a Table
    QStringList unescapedCells = {}; ///< owns the cells that had doubled quotation marks

    /// Returns the cell in \p column without surrounding white space, or an empty view if there is none.
    QStringView cell(qsizetype column) const { return cells.value(column).trimmed(); }
    /// Returns the number of cells that contain more than white space.
    qsizetype filledCount() const;
    /// Returns the beginning of the row, with its cells joined by \p separator.
    QString excerpt(QChar separator) const;
};

/// Splits CSV text into rows and cells (RFC 4180).
///
/// Lines may end in CR LF, LF or CR. Rows without any text are omitted. A quotation mark that has no proper
/// closing mark is read as text, so that it cannot merge the following rows into one cell.
class CsvDocument
{
public:
    /// \p edition must outlive the document. Separators beyond the limit for columns are read as text.
    CsvDocument(QString text, QChar separator, ReaderEdition &edition);
    Q_DISABLE_COPY_MOVE(CsvDocument)

    qsizetype rowCount() const { return m_rows.size(); }
    /// Splits the row \p index again, because the cells of all rows would need more memory than the text.
    CsvRow row(qsizetype index) const;
    /// Returns the first line on which a quoted cell starts whose later lines look like rows, or 0.
    qint64 firstLineOfEnclosedRows() const { return m_enclosingLine; }

private:
    struct Cursor
    {
        qsizetype position = 0;
        qint32 line = 1;
        bool followsEmptyRow = false;
    };

    CsvRow readRow(Cursor &cursor) const;
    QStringView readCell(Cursor &cursor, CsvRow &row) const;
    qsizetype findClosingQuote(qsizetype opening, const CsvRow &row) const;
    qsizetype skipSpaces(qsizetype position) const;
    bool endsCell(qsizetype position) const;
    bool containsRow(QStringView cell, qsizetype column) const;

    const QString m_text;
    QChar m_separator;
    ReaderEdition &m_edition;
    mutable qint64 m_enclosingLine = 0;
    QList<Cursor> m_rows; ///< the start of each row
};

} // namespace daybook
