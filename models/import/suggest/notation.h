#pragma once

// Finds the properties that can differ between two files with the same columns.

#include "models/import/apply/importprofile.h"
#include "models/import/identity/columnsummary.h"

namespace daybook {

/// Sets the decimal point, the date order, the time zone and the texts for missing values of \p profile
/// . The members of \p chosen apply first, then the evidence of the cells, and then those of \p
/// profile.
///
/// \returns a question if none of them decides, or if the dates need an ImportProfile::year.
std::optional<ImportQuestion> detectNotation(const Table &table, const QList<ColumnSummary> &columns,
                                             const CsvFormat &chosen, QDate today, ImportProfile &profile);

/// Returns the filters for the totals, the carried balances and the failed payments in \p table.
QList<RowFilter> findOtherRows(const Table &table, const QList<ColumnSummary> &columns,
                               const ImportProfile &profile);

/// Sets ImportProfile::inheritsDate and ImportProfile::passesMidnight if \p table states each date only once.
/// \p profile must have its notation and its filters.
void suggestInheritedDates(const Table &table, const QList<ColumnSummary> &columns, ImportProfile &profile);

/// Returns true if \p column can have a spreadsheet's times of day, such as 0.75 for 18:00.
bool hasDayFractions(const ColumnSummary &column);

} // namespace daybook
