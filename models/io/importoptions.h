#pragma once

#include "models/io/datetimeparser.h"
#include "models/tracker/tracker.h"

namespace daybook {

/// The part of an entry that a CSV column provides.
enum class ColumnRole {
    Ignored,
    Time,      ///< a date, optionally with the time of day
    TimeOfDay, ///< the time of day in a separate column
    Zone,
    Value,     ///< a measurement
    Debit,     ///< outgoing money
    Credit,    ///< incoming money
    Direction, ///< text that gives the amount its sign
    Balance,   ///< is not imported, but gives unsigned amounts their sign
    Unit,
    Tracker, ///< the name of the series that the row belongs to
    Note,
    FirstAdditionalField, ///< this value and the following values stand for additionalEntryFields()
};

/// Returns all roles, including one for each of additionalEntryFields().
const QList<ColumnRole> &allColumnRoles();
/// Returns the name of \p role for the command line and for saved options, such as `time-of-day`.
QString columnRoleName(ColumnRole role);
std::optional<ColumnRole> columnRoleFromName(const QString &name);
/// Returns the member of additionalEntryFields() that \p role stands for, or null.
const Field *additionalFieldOf(ColumnRole role);
/// Returns true if several columns of one table can have \p role.
bool isRepeatableRole(ColumnRole role);

/// Identifies a column in a file that can have several tables. Both indexes start at 0.
struct ColumnIndex
{
    int table = 0;
    int column = 0;

    auto operator<=>(const ColumnIndex &) const = default;
};

/// Describes how the text of a CSV file is parsed.
struct CsvFormat
{
    QByteArray encoding = {}; ///< see isSupportedEncoding()
    std::optional<QChar> separator = {};
    std::optional<QChar> decimalPoint = {}; ///< a point or a comma
    std::optional<DateOrder> dateOrder = {};
    QString timeZone = {}; ///< for times without an offset; see parseTimeZoneName()

    bool operator==(const CsvFormat &) const = default;
};

/// The user's choices for a CSV import. Everything that is unset is detected.
struct ImportOptions
{
    CsvFormat format = {};
    QMap<ColumnIndex, ColumnRole> roles = {};
    /// Roles that are not detected for further columns. If `roles` assigns such a role in one table, it is
    /// still detected in the other tables.
    QList<ColumnRole> undetectedRoles = {};
    /// For texts in the Direction column, -1 for outgoing and 1 for incoming money.
    QMap<QString, int> directions = {};
    /// If true, all values get the opposite sign. If unset, the import asks before it adds negative amounts
    /// to a tracker of positive amounts.
    std::optional<bool> invertsSigns = {};
    /// The name of the tracker for all entries. The file must then have a single series.
    QString tracker = {};
    QMap<QString, QString> trackers = {};  ///< names of trackers, by ImportSeries::name
    QMap<QString, TrackerKind> kinds = {}; ///< kinds of new trackers, by ImportSeries::name

    bool operator==(const ImportOptions &) const = default;
};

} // namespace daybook
