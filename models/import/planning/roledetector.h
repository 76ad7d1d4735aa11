#pragma once

#include "models/import/planning/columnsummary.h"
#include "models/import/profile/importprofile.h"
#include "models/import/profile/runningbalance.h"

#include <QCoreApplication>

namespace daybook {

/// Guesses the role of each column of a table from its name and its cells. See "Suggestions" in import.md.
class RoleDetector
{
    Q_DECLARE_TR_FUNCTIONS(RoleDetector)

public:
    /// The arguments must outlive the object. Sets the ColumnSummary::group of repeated \p columns.
    RoleDetector(const Table &table, int index, QList<ColumnSummary> &columns);

    const QList<std::optional<ColumnRole>> &roles() const { return m_roles; } ///< empty if nothing suits
    /// Returns a question for each column whose role is unclear.
    const QMap<int, ImportQuestion> &questions() const { return m_questions; }
    QList<int> columnsWith(ColumnRole role) const;
    QList<int> valueColumns() const; ///< the most suitable primary field first
    /// Returns the factor for each column that the balance shows to be a part of the amount, such as a fee.
    const QMap<int, int> &amountParts() const { return m_amountParts; }
    bool hasMoney() const;

private:
    using Predicate = std::function<bool(const ColumnSummary &)>;

    void groupRepeatedColumns();
    void detectTime();
    void detectTimeOfDay();
    void detectNamedTexts();
    void detectSides();
    void detectValues();
    bool hasMeasurements(int index) const;
    void detectBalance();
    void detectUnnamedSides();
    void detectDirection();
    void selectAmount();
    bool selectAmountByBalance(const QList<int> &candidates);
    void detectUnits();
    void detectSeriesNames();
    void detectNotes();
    void detectPayee();

    bool assign(int column, ColumnRole role);
    /// Assigns \p role to each free column that \p matches, as far as the role can be repeated.
    bool assignWhere(ColumnRole role, const Predicate &matches);
    void askForRole(int column, const QString &text, const QList<ColumnRole> &choices);

    const Table &m_table;
    const int m_index;
    QList<ColumnSummary> &m_columns;
    QList<std::optional<ColumnRole>> m_roles;
    QMap<int, int> m_amountParts;
    QMap<int, ImportQuestion> m_questions;
};

/// Returns true if \p columns have a column "Tracker", as in Daybook's layout for spreadsheets.
bool namesTrackers(const QList<ColumnSummary> &columns);

/// Returns the numbers of the columns \p amount and \p balance in the first rows of \p table.
QList<BalanceRow> balanceRows(const Table &table, const QList<ColumnSummary> &columns, int amount,
                              int balance);

} // namespace daybook
