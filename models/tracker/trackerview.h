#pragma once

#include "models/tracker/tracker.h"

namespace daybook {

/// A copy of a Tracker for statistics, whose `kind` applies to all of its visible fields.
///
/// A tracker can have fields with different aggregations, and calculated fields. A view hides the fields that
/// do not fit its first visible field, so never save a view.
class TrackerView : public Tracker
{
public:
    TrackerView() = default;
    /// Creates the view that starts with the first visible field of \p tracker.
    explicit TrackerView(const Tracker &tracker);
    /// Creates the view that starts with the field \p fieldKey, or with the first visible field if the key is
    /// not visible. It hides the earlier fields and those with another aggregation.
    ///
    /// If \p fieldKey is the key of a calculated field, that field is the only visible one.
    TrackerView(const Tracker &tracker, const QString &fieldKey);

    /// Returns the keys of the views that together show all of \p tracker: the first visible field of each
    /// aggregation, followed by Tracker::shownCalculatedFields().
    static QStringList keysOf(const Tracker &tracker);

    /// Returns this view of a calculated field with the inputs of the formula as its visible fields. With an
    /// odometer, all stored fields are visible.
    TrackerView inputView() const;

    bool isLeading = false;        ///< the view starts with the first visible field of its tracker
    bool countsNotes = false;      ///< an entry without a value can be the latest one, and settles a reminder
    bool hasMeansByLabel = false;  ///< a measurement has TrackerStatistics::labels
    QStringList unbilledKeys = {}; ///< of the fields that need no tariff for a complete Cost

private:
    void focusOnStoredField(const Tracker &tracker, const QString &fieldKey);
    void focusOnCalculatedField(const Tracker &tracker, const CalculatedField &calculated);
};

} // namespace daybook
