#pragma once

#include "models/tracker/tracker.h"

namespace daybook {

/// The options of `tracker add` and `tracker edit`. An empty member leaves the tracker unchanged.
///
/// Values are kept as text, because their syntax depends on the format of their field.
struct TrackerOptions
{
    struct Format
    {
        std::optional<int> decimals = {};
        bool isDuration = false;
    };

    /// Adds a field, or changes the field with the same name.
    struct Field
    {
        QString name;
        std::optional<QString> unit = {};
        std::optional<Format> format = {};
    };

    struct Target
    {
        QString field;   ///< empty for the primary field
        QString minimum; ///< empty if there is no such limit
        QString maximum;
    };

    std::optional<Tracker> templateDefinition;
    std::optional<TrackerKind> kind;
    QList<Field> fields;
    QList<std::pair<QString, QString>> renamedFields; ///< the current and the new name
    QStringList removedFields;
    QList<Target> targets;
    std::optional<PeriodUnit> targetPeriod;
    std::optional<QString> defaultValue;             ///< empty text removes the default value
    std::optional<std::optional<Reminder>> reminder; ///< an empty inner value removes the reminder
    std::optional<QString> color;
};

} // namespace daybook
