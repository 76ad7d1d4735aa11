#pragma once

#include "models/tracker/tracker.h"

#include <QVarLengthArray>

#include <algorithm>
#include <functional>

namespace daybook {

/// An entry with its values in the order of Tracker::visibleFields().
struct Reading
{
    using Values = QVarLengthArray<std::optional<qint64>, 4>; ///< in the steps of each FieldScale

    qint64 key = 0; ///< identifies the reading in its ReadingSource
    RecordId id = {};
    OffsetDateTime recordedAt = {};
    Values values = {}; ///< one for each visible field
    /// One for each visible field of a meter, otherwise empty; see TrackerField::replacedMeterKey().
    Values replacedValues = {};
    QString label = {};
    QString note = {};
    QList<double> inputs = {}; ///< of a calculated value, in steps; see Calculator::inputs()

    bool hasValues() const { return std::ranges::any_of(values, &std::optional<qint64>::has_value); }

    bool operator==(const Reading &) const = default;
};

/// Returns the error for a value that FieldScale::fits() rejects.
inline Error valueTooLargeError()
{
    return {ErrorKind::InvalidValue,
            QStringLiteral("a value is too large for the display unit; choose a larger unit")};
}

/// Provides the readings of one tracker, so that statistics need not hold all of them in memory.
class ReadingSource
{
public:
    /// Receives a reading that is valid only during the call. Returns false to end the scan.
    using Visitor = std::function<bool(const Reading &)>;

    virtual ~ReadingSource() = default;

    /// Calls \p visit for the readings from \p from to just before \p until, in \p order of their instants.
    ///
    /// For speed, the readings may lack `id` and `note`, and also `label` unless the tracker is an amount.
    virtual Result<void> scan(Instant from, Instant until, Qt::SortOrder order, const Visitor &visit) = 0;
    /// Returns the complete readings for \p keys, in the same order.
    virtual Result<QList<Reading>> readings(const QList<qint64> &keys) = 0;
};

} // namespace daybook
