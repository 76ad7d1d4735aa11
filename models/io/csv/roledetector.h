#pragma once

#include "models/io/csv/columnprofile.h"
#include "models/io/csv/tablefinder.h"
#include "models/io/importtypes.h"

#include <QCoreApplication>

namespace daybook {

class TrackerList;

/// A table together with the meaning of its columns.
struct MappedTable
{
    int index = 0; ///< the position among the tables of the file
    CsvTable table;
    QList<ColumnProfile> columns;
    QList<ColumnRole> roles = {};
    /// True for a Daybook export and for copied entries. Their cells are taken literally, and they define no
    /// trackers.
    bool isDaybookFormat = false;
    /// True if the cells of the Tracker column are complete names, and false if they only qualify the name of
    /// the measurement, as the name of a sensor does.
    bool hasTrackerNames = true;
    std::optional<ImportQuestion> question = {};

    /// Returns the first column with \p role, or -1.
    int columnOf(ColumnRole role) const { return int(roles.indexOf(role)); }
    /// Returns the name of \p column in the file, or else its number.
    QString titleOf(int column) const;
    /// Returns the columns whose name is a time of day, if the table has one column per interval of the day.
    QList<int> timedColumns() const;
};

/// Assigns a role to each column of a table, based on its name and its cells. See import.md for the rules.
class RoleDetector
{
    Q_DECLARE_TR_FUNCTIONS(RoleDetector)

public:
    RoleDetector(MappedTable &mapped, const ImportOptions &options, const TrackerList &trackers);

    /// Sets the roles, the format flags and any question of the MappedTable.
    void detect();

private:
    using Predicate = std::function<bool(const ColumnProfile &)>;

    void detectDaybookColumns();
    void detectTime();
    void detectTimeOfDay();
    bool canBeActivityTime(int column) const;
    void detectDebitAndCredit();
    void detectValues();
    bool isMeasurement(int column) const;
    void detectBalance();
    void detectAmountPair();
    void detectDirection();
    void detectTracker();
    bool separatesEqualTimes(int column) const;
    void detectText();

    bool assign(int column, ColumnRole role);
    /// Returns the first column without a role that \p matches, or -1.
    int findFree(const Predicate &matches) const;
    QList<int> columnsWith(ColumnRole role) const;
    QList<std::optional<Decimal>> sampleOf(int column) const;
    void askForRole(int column, const QString &text, const QList<ColumnRole> &choices);

    MappedTable &m_mapped;
    const QList<ColumnProfile> &m_columns;
    const ImportOptions &m_options;
    const TrackerList &m_trackers;
    QList<std::optional<ColumnRole>> m_roles;
    QList<ColumnRole> m_undetectedRoles;
    QList<bool> m_isChosen; ///< true for the columns whose role the user has chosen
};

} // namespace daybook
