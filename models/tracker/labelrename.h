#pragma once

#include "models/tracker/tracker.h"

// See "Renaming a label" in trackers.md.

namespace daybook {

/// Values of Error::code.
inline constexpr QLatin1StringView unknownLabel{"UNKNOWN_LABEL"};
inline constexpr QLatin1StringView budgetQuestion{"BUDGET_QUESTION"};

/// Replaces a label of one tracker. If the new label is in use, this merges the two labels.
struct LabelRename
{
    /// The budget for the time in which both labels have one.
    enum class Budget { Sum, Old, New };

    /// The budgets that both labels have at the same time.
    struct BudgetPair
    {
        Target oldBudget;
        Target newBudget;

        std::optional<Target> sum() const; ///< empty if the periods or the currencies differ
    };

    QString from; ///< compared ignoring case
    QString to;
    std::optional<Budget> budget = {};

    /// Returns the rename that \p setting records, if it has that kind.
    static std::optional<LabelRename> fromSetting(const SubjectSetting &setting);

    /// Returns the latest pair in \p tracker. If there is one, applyTo() needs `budget`.
    std::optional<BudgetPair> budgetPair(const Tracker &tracker) const;
    /// Renames the label and the parts of \p entry. Adds up the parts that then have the same label.
    Result<void> applyTo(EntryFields &entry) const;
    /// Renames the budgets and the rules of \p tracker, and records the rename in its settings.
    ///
    /// Fails with InvalidArgument if `to` is no valid label, or with the code budgetQuestion if `budget` does
    /// not suit the budgetPair().
    Result<void> applyTo(Tracker &tracker) const;
};

/// Returns the labels of the budgets and the rules of \p tracker.
QStringList settingLabels(const Tracker &tracker);
/// Returns the name to which \p label was renamed in \p tracker, or else \p label.
QString currentLabel(const Tracker &tracker, const QString &label);
/// Returns a recorded rename whose old label is still in \p usedLabels or in the settingLabels().
std::optional<LabelRename> unfinishedRename(const Tracker &tracker, const QStringList &usedLabels);
/// Removes the record of a rename of \p label, so that it is an ordinary label again.
void keepLabel(Tracker &tracker, const QString &label);

} // namespace daybook
