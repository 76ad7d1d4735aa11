#pragma once

// Applies the ImportRules of a subject to the columns of a table.

#include "models/import/suggest/tablemapper.h"
#include "models/subjects/subjecttraits.h"

namespace daybook {

/// Returns true if a tick in the column \p header clears the check mark \p field of \p tracker, and false if
/// it sets the mark. Returns no value if the subject does not know the header.
std::optional<bool> isOppositeCheck(const Tracker &tracker, const TrackerField &field, const QString &header);

/// Gives the ticks in \p column their meaning for the check mark that the column fills, or asks for it.
std::optional<ImportQuestion> interpretTicks(TableMapping &mapping, const ImportTable &table,
                                             ColumnIndex column, const ColumnSummary &cells);

/// Takes the usual sign of the amounts for spending if that is negative, and they fill a field for spending.
void adoptSignOfSpending(TableMapping &mapping, const QList<ColumnSummary> &columns);

/// Asks whether an unknown word in a column of units means the currency of the destination.
std::optional<ImportQuestion> askAboutCurrencyName(const TableMapping &mapping, int table,
                                                   const QList<ColumnSummary> &columns);

/// Dates each night by a column with the time of waking. Returns true if that changes \p profile.
///
/// Two nights can begin on one day, before and after a midnight, and would be added.
bool dateByWaking(ImportProfile &profile, const Table &table, const QList<ColumnSummary> &columns);

/// Works like dateByWaking() if \p table has only the start and the duration of each night.
void dateByDuration(TableMapping &mapping, const Table &table, const QList<ColumnSummary> &columns);

/// Returns the rules of the subject whose ImportRules::valueHeaders match the first value of \p mapping, if
/// that value goes to a new or plain tracker. These rules only lead to questions.
QList<ImportRules> suspectedRules(const TableMapping &mapping, const Table &table);

/// Asks for the meaning of 0 if suspectedRules() have ImportRules::isZeroUnmeasured. \p index is the position
/// of \p table in its file.
std::optional<ImportQuestion> askAboutZeros(const TableMapping &mapping, const Table &table, int index);

/// Lets 0 mean "no value" for the destinations with ImportRules::isZeroUnmeasured.
void skipUnmeasuredValues(TableMapping &mapping);

} // namespace daybook
