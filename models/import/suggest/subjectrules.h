#pragma once

// Applies the ImportRules of a subject to the columns of a table.

#include "models/import/suggest/tablemapper.h"

namespace daybook {

/// Returns true if a tick in the column \p header clears the check mark \p field of \p tracker, and false if
/// it sets the mark. Returns no value if the subject does not know the header.
std::optional<bool> isOppositeCheck(const Tracker &tracker, const TrackerField &field, const QString &header);

/// Gives the ticks in \p column their meaning for the check mark that the column fills, or asks for it.
std::optional<ImportQuestion> interpretTicks(TableMapping &mapping, const ImportTable &table,
                                             ColumnIndex column, const ColumnSummary &cells);

/// Takes the usual sign of the amounts for spending if that is negative, and they fill a field for spending.
void adoptSignOfSpending(TableMapping &mapping, const QList<ColumnSummary> &columns);

/// Asks if a word in a column of units, which is no known unit, stands for the currency of the
/// destination.
std::optional<ImportQuestion> askAboutCurrencyName(const TableMapping &mapping, int table,
                                                   const QList<ColumnSummary> &columns);

/// Lets 0 mean "no value" for the destinations with ImportRules::isZeroUnmeasured.
void skipUnmeasuredValues(TableMapping &mapping);

} // namespace daybook
