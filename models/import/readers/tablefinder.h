#pragma once

#include "models/import/parsers/table.h"
#include "models/import/types/importtypes.h"

#include <DaybookSync/Progress>

namespace daybook {

/// The structure of a CSV file or a sheet.
struct CsvLayout
{
    QList<Table> tables;
    QList<SkippedRow> otherRows = {}; ///< titles, comments and summaries outside the tables
    qsizetype entryRowCount = 0;      ///< the number of rows that have a time and a number
};

/// Finds the tables in \p document, whose cells are divided by \p separator. A document that has any rows has
/// at least one table. A sheet with one column per day is transposed. Fails only with Canceled.
Result<CsvLayout> findTables(const CsvDocument &document, QChar separator, const Progress &progress = {});

/// Returns the separator that best splits the beginning of \p text into rows with a time and a number.
QChar detectSeparator(const QString &text);

} // namespace daybook
