#pragma once

#include "models/tracker/tracker.h"

namespace daybook {

/// Replaces one unit of one field by another, and keeps the numbers: 80 kg becomes 80 lb. Applying it twice
/// has no further effect. See BulkEditor::correctUnits().
struct UnitCorrection
{
    QString fieldKey;
    QString from; ///< can be empty; values in other units stay
    QString to;
    /// Also corrects targets, goals, the default value and rules. Prices are corrected only if `from` cannot
    /// be converted to `to`, because a price per kWh is still true for readings in Wh.
    bool includesTargets = true;
    bool includesSensors = true; ///< also corrects TrackerField::sensors

    /// Corrects the values of \p entry. \p field has the current unit, which must accept `to`. Fails like
    /// TrackerField::normalized().
    Result<void> applyTo(EntryFields &entry, const TrackerField &field) const;
    /// Corrects the settings of \p tracker, but not TrackerField::unit. Fails like
    /// TrackerField::normalized().
    Result<void> applyTo(Tracker &tracker) const;

    /// Returns true if `includesTargets` makes a difference for \p tracker, so that the user should be asked.
    bool affectsTargets(const Tracker &tracker) const;
    QStringList affectedSensors(const Tracker &tracker) const; ///< their names

    bool operator==(const UnitCorrection &) const = default;
};

} // namespace daybook
