#pragma once

#include "models/import/read/table.h"
#include "models/import/types/importtypes.h"

#include <DaybookSync/Progress>

#include <functional>

namespace daybook {

/// The structure of a CSV file or a sheet.
struct CsvLayout
{
    QList<Table> tables;
    QList<SkippedRow> otherRows = {};          ///< titles, comments and summaries outside the tables
    qsizetype entryRowCount = 0;               ///< the number of rows that have a time and a number
    std::optional<SkippedRow> unclearRow = {}; ///< the first line that can be a remark or a header
};

/// Returns the row with the given index.
using RowReader = std::function<CsvRow(qsizetype)>;

/// Finds the tables in \p rowCount rows, whose cells were divided by \p separator. Any rows yield at least
/// one table. A sheet with one column per day is transposed. \p textStartsTable decides on each
/// CsvLayout::unclearRow. Fails with Canceled, or like checkLimit().
Result<CsvLayout> findTables(qsizetype rowCount, const RowReader &rowAt, QChar separator,
                             ReaderEdition &edition, std::optional<bool> textStartsTable = {},
                             const Progress &progress = {});

/// Returns the separator that best splits the beginning of \p text into rows with a time and a number.
/// Fails if that beginning already exceeds a limit.
Result<QChar> detectSeparator(const QString &text, ReaderEdition edition);

} // namespace daybook
