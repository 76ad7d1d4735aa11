#pragma once

#include "models/import/apply/importprofile.h"
#include "models/import/identity/columnsummary.h"

namespace daybook {

/// The reason why the role of a column is unclear.
struct RoleDoubt
{
    enum Kind { TimeOrDuration, UnreadableNumbers, SecondUnit, AlternatingColumns, RivalAmounts };

    Kind kind = TimeOrDuration;
    QList<int> rivals = {}; ///< the other columns concerned
};

/// Finds the role of each column for baseProfile(). Its results must not change.
class RoleDetector
{
public:
    /// The arguments must outlive the object.
    RoleDetector(const Table &table, const QList<ColumnSummary> &columns);

    const QList<std::optional<ColumnRole>> &roles() const { return m_roles; } ///< empty if nothing suits
    const QMap<int, RoleDoubt> &doubts() const { return m_doubts; }           ///< by column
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
    void findAlternatingColumns();
    void detectDirection();
    bool isSignedAlready(int amount, int direction) const;
    void selectAmount();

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

    const Table &m_table;

    const QList<ColumnSummary> &m_columns;
    QList<std::optional<ColumnRole>> m_roles;
    QMap<int, RoleDoubt> m_doubts;
    bool m_hasDirectionWords = false;
};

} // namespace daybook
