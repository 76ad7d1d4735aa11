#pragma once

#include "models/io/csv/csvreader.h"

namespace daybook {

/// A header and the rows below it. The rows belong to a CsvDocument.
struct CsvTable
{
    qint64 headerLine = 0; ///< 0 if the table has no header
    QStringList header;    ///< has an element for each column, which is empty if the column has no name
    QList<const CsvRow *> rows;
    QList<const CsvRow *> datedRows; ///< the rows that have a date or a time of day
    QString unit;                    ///< a unit that the lines above the header state
    QString zone;                    ///< a time zone that the lines above the header state
    qsizetype usualWidth = 0;        ///< the most frequent number of cells in `datedRows`
    bool isRagged = false;           ///< many rows omit empty cells at their end

    /// Returns true if \p row has more cells than the table has columns, so its cells may be shifted.
    bool isTooWide(const CsvRow &row) const;
};

/// The structure of a CSV file.
struct CsvLayout
{
    QList<CsvTable> tables;
    QList<const CsvRow *> otherRows; ///< titles, comments and summaries outside the tables
    qsizetype entryRowCount = 0;     ///< the number of rows that have a time and a number
};

/// Finds the tables in \p rows. A file that has any rows has at least one table.
CsvLayout findTables(const QList<CsvRow> &rows);

/// Returns the separator that best splits the beginning of \p text into rows with a time and a number.
QChar detectSeparator(const QString &text);

} // namespace daybook
