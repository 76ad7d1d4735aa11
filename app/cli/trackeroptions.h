#pragma once

#include "app/cli/commandline.h"
#include "app/cli/dateargument.h"
#include "models/tracker/tracker.h"

namespace daybook {

/// The arguments of `tracker add` and `tracker edit`. An empty member leaves the tracker unchanged.
///
/// Values are kept as text, because their syntax depends on the format of their field.
struct TrackerOptions
{
    /// Adds a field, or changes the field with the same name.
    struct Field
    {
        QString name;
        std::optional<QString> unit = {};
        std::optional<QString> format = {};
    };

    struct Target
    {
        QString field;   ///< empty for the primary field
        QString minimum; ///< empty if there is no such limit
        QString maximum;
    };

    QString name;
    std::optional<Tracker> templateDefinition;
    std::optional<TrackerKind> kind;
    QList<Field> fields;
    QList<std::pair<QString, QString>> renamedFields; ///< the current and the new name
    QStringList removedFields;
    QList<std::pair<QString, QString>> fieldKinds; ///< the name of a field, and its kind
    std::optional<int> spendingSign;
    bool keepsEntries = false; ///< in a unit that their field no longer accepts
    QList<Target> targets;
    QList<std::pair<QString, QString>> labelBudgets; ///< a label, and its budget or empty text
    std::optional<DateArgument> targetStart;         ///< a null date means for all time
    std::optional<PeriodUnit> targetPeriod;
    std::optional<QString> defaultValue;             ///< empty text removes the default value
    std::optional<std::optional<Reminder>> reminder; ///< an empty inner value removes the reminder
    std::optional<QString> color;
    std::optional<QString> goal;
    std::optional<Schedule> days;
    std::optional<int> monthStartDay;
    std::optional<QString> group;
    QStringList formulas;
    QString height;
    DateArgument constantStart;
    bool correctsConstants = false;
};

/// Parses `NAME[:UNIT[:FORMAT]]`.
Result<TrackerOptions::Field> parseField(const QString &text);

/// Adds the arguments of `tracker add` to \p command.
void addNewTrackerOptions(Command command, TrackerOptions &options);
/// Adds the arguments of `tracker edit` to \p command.
void addEditedTrackerOptions(Command command, TrackerOptions &options);

} // namespace daybook
