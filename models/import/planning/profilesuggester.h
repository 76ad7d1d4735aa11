#pragma once

// Guesses a profile from the names and the cells of the columns. See "Suggestions" in import.md.

#include "models/import/planning/columnsummary.h"
#include "models/import/profile/importprofile.h"

namespace daybook {

struct SeriesField;

/// A profile that the user must confirm.
struct ProfileSuggestion
{
    ImportProfile profile;
    QMap<int, ImportQuestion> questions; ///< for each column whose role is unclear
};

/// Suggests the rules for \p table, which has the position \p index in its file. The result depends neither
/// on the account nor on the user's choices. Sets the ColumnSummary::group of repeated \p columns.
///
/// A column named Value is named after the table if \p usesTableName is true.
ProfileSuggestion suggestProfile(const Table &table, int index, QList<ColumnSummary> &columns,
                                 bool usesTableName);

/// Returns the rule that gives \p column the \p role, or one rule for each number in a cell such as `124/81`.
/// The rules have no series.
QList<ColumnRule> suggestRules(const Table &table, const QList<ColumnSummary> &columns, int column,
                               ColumnRole role);

/// Sets ImportProfile::signs and ImportProfile::spendingSign to suit the first value of \p profile.
void suggestSigns(const Table &table, const QList<ColumnSummary> &columns, ImportProfile &profile);

/// Returns the kind that the \p name and the \p values of a field indicate.
TrackerKind suggestKind(const QString &name, const SeriesField &values);

} // namespace daybook
