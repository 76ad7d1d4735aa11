#pragma once

// Chooses the cells from which the ids of a table's rows are derived. See "Identity" in import.md.
//
// The results of this folder are frozen: any change makes an import add known rows again. To suggest
// something else, change ColumnReview.

#include "models/import/identity/roledetector.h"

namespace daybook {

struct BaseProfile
{
    ImportProfile profile;
    QMap<int, RoleDoubt> doubts; ///< by column
};

/// Returns a rule for each column of \p table that has any content. The result depends neither on the account
/// nor on the user's choices. Sets the ColumnSummary::group of repeated \p columns.
///
/// A column named Value is named after the table if \p usesTableName is true.
BaseProfile baseProfile(const Table &table, QList<ColumnSummary> &columns, bool usesTableName);

/// Returns the rule that gives \p column the \p role, or one rule for each number in a cell such as `124/81`.
/// The rules have no series.
QList<ColumnRule> suggestRules(const Table &table, const QList<ColumnSummary> &columns, int column,
                               ColumnRole role);

/// Sets ImportProfile::signs and ImportProfile::spendingSign to suit the first value of \p profile.
void suggestSigns(const Table &table, const QList<ColumnSummary> &columns, ImportProfile &profile);

} // namespace daybook
