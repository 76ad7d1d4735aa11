#pragma once

#include "models/tracker/tracker.h"

#include <QCoreApplication>

namespace daybook {

/// Assigns the fields of one tracker to those of another, so that entries can move without changing their
/// meaning. Values keep their units, but take the target's sign of spending.
struct TrackerMapping
{
    Q_DECLARE_TR_FUNCTIONS(TrackerMapping)

public:
    Tracker source;
    Tracker target;
    /// The key of the target's field, by the key of the source's field. A field that is absent here is added
    /// to the target by completed().
    QMap<QString, QString> keys = {};
    /// True if the user must confirm `keys`, because a field may have another name in the target.
    bool isAmbiguous = false;

    /// Matches the fields by name. Uses the recorded mapping instead if \p source was merged into \p target.
    static TrackerMapping propose(const Tracker &source, const Tracker &target);
    /// Returns the mapping between two trackers whose fields have the same keys.
    static TrackerMapping identity(const Tracker &source, const Tracker &target);
    /// Returns the mapping to a new tracker \p name that has the fields of \p source.
    static TrackerMapping toNewTracker(const Tracker &source, const QString &name,
                                       Instant now = systemClock().now(), Random &random = systemRandom());
    /// Returns the mapping with which \p source was merged into \p target.
    static TrackerMapping recorded(const Tracker &source, const Tracker &target);

    /// Returns true if the target's field \p to can receive the values of the source's field \p from.
    bool isCompatible(const TrackerField &from, const TrackerField &to) const;
    /// Returns true if \p from is money that `keys` assigns to money, so that both need a
    /// TrackerField::spendingSign.
    bool needsSpendingSigns(const TrackerField &from) const;
    /// Fails with the code incompatibleTrackers and a translated sentence if the mapping cannot be applied.
    /// Ignores `isAmbiguous`.
    Result<void> check() const;
    bool isPossible() const; ///< true if check() succeeds once the signs of spending are known
    /// Returns true if `keys` assigns the visible field \p from to a field that was removed from the target.
    /// Its values are then kept, but not shown.
    bool hidesValuesOf(const TrackerField &from) const;
    /// Returns this mapping with a field in the target for each field of the source. A removed field of the
    /// target stays removed.
    TrackerMapping completed(Random &random = systemRandom()) const;

    TrackerMapping reversed() const;

    /// Returns \p entry, which belongs to the source, as an entry of the target.
    ///
    /// Fails if a value has no place in the target, which includes a value whose field has not arrived yet.
    Result<EntryFields> apply(const EntryFields &entry) const;
    /// Returns \p value of the source's field \p from as a value of its field in the target. If \p from has
    /// no unit, the value gets the unit of that field.
    Quantity convert(const TrackerField &from, Quantity value) const;
};

} // namespace daybook
