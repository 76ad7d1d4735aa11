#pragma once

#include "models/tracker/tracker.h"

#include <limits>
#include <optional>
#include <span>
#include <vector>

namespace daybook {

/// The role of one reading in the series of a meter.
enum class MeterVerdict : quint8 {
    Valid,
    Suspect, ///< is probably wrong, and is left out
    Restart, ///< is valid, but lower than the previous valid reading; the meter may have been replaced
};

/// Explains each fall in \p readings, which belong to one meter and are in chronological order. Returns a
/// verdict for each reading. See "Meters" in statistics.md.
std::vector<MeterVerdict> judgeMeterReadings(std::span<const qint64> readings);

/// The values that one field can physically have, in the steps of its FieldScale. See "Impossible values" in
/// statistics.md.
struct PhysicalLimits
{
    /// Includes both limits.
    struct Range
    {
        qint64 minimum = std::numeric_limits<qint64>::min();
        qint64 maximum = std::numeric_limits<qint64>::max();

        bool contains(qint64 steps) const { return minimum <= steps && steps <= maximum; }
    };

    Range possible = {};
    Range typicalOfPerson = {}; ///< values in this range suggest that the field describes a person
    Range possibleForPerson = {};

    /// Returns true if \p steps is possible whatever the other values are.
    bool allows(qint64 steps) const { return possible.contains(steps) && possibleForPerson.contains(steps); }
};

/// One value of a field in the input of findImpossibleValues().
struct RecordedValue
{
    qint64 readingKey = 0;
    qint64 steps = 0;
    bool isConfirmed = false;
};

/// Returns the reading keys of the unconfirmed \p values that \p limits excludes. \p values has all values of
/// one field, oldest first.
QSet<qint64> findImpossibleValues(const PhysicalLimits &limits, std::span<const RecordedValue> values);

} // namespace daybook
