#pragma once

#include "models/import/planning/columnsummary.h"
#include "models/import/profile/importprofile.h"

#include <QCoreApplication>

namespace daybook {

/// Guesses a role for each column that has no rule, from its name and its cells.
class RoleDetector
{
    Q_DECLARE_TR_FUNCTIONS(RoleDetector)

public:
    /// The arguments must outlive the object. \p options refer to \p table by \p index.
    RoleDetector(const Table &table, int index, const ImportOptions &options);

    /// Keeps the roles of \p rules, except that it removes the rules which the options contradict.
    void detect(QList<ColumnRule> &rules);

    const QList<ColumnSummary> &columns() const { return m_columns; }
    const QList<std::optional<ColumnRole>> &roles() const { return m_roles; } ///< empty if nothing suits
    const std::optional<ImportQuestion> &question() const { return m_question; }
    /// Returns the columns of numbers that neither a rule nor an option has described.
    const QList<int> &unassignedNumbers() const { return m_unassignedNumbers; }
    QList<int> columnsWith(ColumnRole role) const;
    QList<int> valueColumns() const; ///< the most suitable primary field first
    /// Returns true if the table has a column "Tracker", as in Daybook's layout for spreadsheets.
    bool namesTrackers() const;
    QList<int> signsBetween(int amount, int balance) const;

private:
    using Predicate = std::function<bool(const ColumnSummary &)>;

    void applyChosenRoles(QList<ColumnRule> &rules);
    void groupRepeatedColumns();
    void detectTime();
    void detectTimeOfDay();
    void detectValues();
    bool isMeasurement(int index) const;
    void detectBalance();
    void detectDirection();
    void detectTexts();

    bool assign(int column, ColumnRole role);
    /// Assigns \p role to each free column that \p matches, as far as the role can be repeated.
    bool assignWhere(ColumnRole role, const Predicate &matches);
    void ask(const ImportQuestion &question);
    void askForRole(int column, const QString &text, const QList<ColumnRole> &choices);

    const Table &m_table;
    const int m_index;
    const ImportOptions &m_options;
    QList<ColumnSummary> m_columns;
    QList<int> m_ranks; ///< lower for a column that is more suitable as the primary field
    QList<std::optional<ColumnRole>> m_roles;
    QList<ColumnRole> m_undetectedRoles;
    QList<int> m_unassignedNumbers;
    std::optional<ImportQuestion> m_question;
};

} // namespace daybook
