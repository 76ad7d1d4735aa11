#pragma once

#include "models/tracker/tracker.h"

#include <QVarLengthArray>

#include <algorithm>
#include <functional>

namespace daybook {

/// A value of an entry whose unit its field cannot convert.
struct InconvertibleValue
{
    QString fieldKey;
    QString unit;

    bool operator==(const InconvertibleValue &) const = default;
};

/// An unconfirmed value that its quantity cannot have. See findImpossibleValues().
struct ImpossibleValue
{
    QString fieldKey;
    qint64 readingKey = 0; ///< the Reading::key of its entry
    qint64 steps = 0;

    bool operator==(const ImpossibleValue &) const = default;
};

/// An entry with its values in the order of Tracker::visibleFields().
struct Reading
{
    /// Values in the steps of each FieldScale.
    ///
    /// They are copied instead of moved, because in Qt 6.4, the move assignment of QVarLengthArray leaks the
    /// heap buffer of its target.
    struct Values : QVarLengthArray<std::optional<qint64>, 4>
    {
        using QVarLengthArray::QVarLengthArray;
        Values() = default;
        Values(const Values &) = default;
        Values &operator=(const Values &) = default;
    };

    qint64 key = 0; ///< identifies the reading in its ReadingSource
    RecordId id = {};
    EntryTime recordedAt = {};
    Values values = {}; ///< one for each visible field
    /// One for each visible field of a meter, otherwise empty; see EntryFields::replacedReadings.
    Values replacedValues = {};
    QString label = {};
    /// The labels of a split payment with their shares of the first value, in steps. See forEachShare().
    QList<std::pair<QString, qint64>> shares = {};
    QString note = {};
    QList<double> inputs = {}; ///< of a calculated value, in steps; see Calculator::inputs()
    QList<InconvertibleValue> inconvertible = {}; ///< these values are empty in `values`
    QList<ImpossibleValue> impossible = {};       ///< these values are empty in `values`
    /// True if a calculated value has no result, although the entry has some of its inputs.
    bool isIncomplete = false;
    bool isConfirmed = false; ///< set only by ReadingSource::readings()

    /// Calls \p visit with each label and its share of the first value, in steps, if there is such a value.
    template<typename Visitor>
    void forEachShare(const Visitor &visit) const
    {
        if (shares.isEmpty() && values.front())
            visit(label, *values.front());
        for (const auto &[shareLabel, steps] : shares)
            visit(shareLabel, steps);
    }

    bool hasValues() const { return std::ranges::any_of(values, &std::optional<qint64>::has_value); }
    /// Returns true if the entry has a value that `values` lacks.
    bool hasOmittedValues() const { return !inconvertible.isEmpty() || !impossible.isEmpty(); }

    bool operator==(const Reading &) const = default;
};

/// Returns the error for a value that FieldScale::fits() rejects.
inline Error valueTooLargeError()
{
    return {ErrorKind::InvalidValue,
            QStringLiteral("a value is too large for the display unit; choose a larger unit")};
}

/// Returns the dates that the entries of \p days can have, for every day start hour.
inline DateRange datesFor(const DateRange &days) { return {days.from, days.to.addDays(1)}; }

/// Provides the readings of one tracker, so that statistics need not hold all of them in memory.
class ReadingSource
{
public:
    /// Receives a reading that is valid only during the call. Returns false to end the scan.
    using Visitor = std::function<bool(const Reading &)>;

    virtual ~ReadingSource() = default;

    /// Calls \p visit for the readings whose EntryTime::date() is in \p dates, in \p order of
    /// EntryTime::sortKey().
    ///
    /// For speed, the readings may lack `id` and `note`, and also `label` and `shares` unless the tracker
    /// hasLabelFigures().
    virtual Result<void> scan(const DateRange &dates, Qt::SortOrder order, const Visitor &visit) = 0;
    /// Returns the complete readings for \p keys, in the same order.
    virtual Result<QList<Reading>> readings(const QList<qint64> &keys) = 0;
};

} // namespace daybook
