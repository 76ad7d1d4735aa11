#pragma once

#include "models/import/planning/columnsummary.h"
#include "models/import/profile/importprofile.h"

#include <QCoreApplication>

namespace daybook {

/// Guesses the role of each column of a table from its name and its cells. See "Suggestions" in import.md.
class RoleDetector
{
    Q_DECLARE_TR_FUNCTIONS(RoleDetector)

public:
    /// The arguments must outlive the object. \p index is the position of \p table in its file.
    RoleDetector(const Table &table, int index, const QList<ColumnSummary> &columns);

    const QList<std::optional<ColumnRole>> &roles() const { return m_roles; } ///< empty if nothing suits
    /// Returns a question for each column whose role is unclear.
    const QMap<int, ImportQuestion> &questions() const { return m_questions; }
    QList<int> columnsWith(std::optional<ColumnRole> role) const;
    QList<int> valueColumns() const; ///< the most suitable primary field first
    bool isStatement() const;        ///< the first value is an amount of money, regardless of its name
    bool hasMoney() const;

private:
    using Predicate = std::function<bool(const ColumnSummary &)>;

    void detectDate();
    void detectTimeOfDay();
    void detectValues();
    void detectUnits();
    void detectSides();
    void detectBalance();
    void askAboutSides();
    void detectDirection();
    bool isSignedAlready(int amount, int direction) const;
    void selectAmount();
    void askAboutAmount(int suggested, int rival);
    void detectOwnColumns();
    void detectSeriesNames();
    void detectNotes();
    void detectPayee();

    QList<int> possibleAmounts() const;
    std::tuple<qsizetype, bool, bool> evidenceForAmount(int column) const;
    QList<int> freeColumns(const Predicate &matches) const; ///< the matching columns without a role
    /// These skip a column that has a role, and respect isRepeatableRole().
    void assign(int column, ColumnRole role);
    void assignWhere(ColumnRole role, const Predicate &matches);
    void assignNamed(ColumnRole role, std::initializer_list<Term> terms);
    /// \p text has a placeholder for the title of the column.
    void askForRole(int column, const QString &text, const QList<ColumnRole> &choices);
    QString nameOf(int column) const { return ColumnIndex{m_index, column}.toString(); }

    const Table &m_table;
    const int m_index;
    const QList<ColumnSummary> &m_columns;
    QList<std::optional<ColumnRole>> m_roles;
    QMap<int, ImportQuestion> m_questions;
    bool m_hasDirectionWords = false;
};

} // namespace daybook
