#pragma once

#include "models/statistics/statistics.h"

namespace daybook {

/// The meaning of one field of a meter. See "Day, night and feed-in" in statistics.md.
enum class RegisterRole {
    Used,  ///< is added to the other fields with this role
    FedIn, ///< its price is a credit
    Other, ///< such as the output of solar panels, or another quantity
};

/// The keys of the fields that the setup adds. They are the same on all devices.
namespace registerkey {
inline constexpr QLatin1StringView night("night");
inline constexpr QLatin1StringView feedIn("feed_in");
} // namespace registerkey

/// Returns true if \p field is a meter, or adds up a quantity that a supplier can bill.
bool canHavePrices(const Tracker &tracker, const TrackerField &field);

/// Returns the role of each visible field of \p tracker. The first field that canHavePrices() is always Used.
QList<RegisterRole> registerRoles(const Tracker &tracker);
/// Returns the visible fields of \p tracker that have \p role.
QList<TrackerField> registersOf(const Tracker &tracker, RegisterRole role);
/// Adds up the fields of \p bucket that have \p role, in the unit of the first field of the view \p tracker.
/// Sets only `count`, `total` and `dailyMean`.
FieldStatistics registerSum(const Tracker &tracker, const Bucket &bucket, RegisterRole role);

/// Makes each price for feed-in negative, so that every version of Daybook subtracts it from the cost.
void creditFeedIn(Tracker &tracker);
/// Calls creditFeedIn(), and sets TrackerView::unbilledKeys.
void prepareRegisters(TrackerView &view);

} // namespace daybook
