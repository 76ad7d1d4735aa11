#pragma once

#include "sync/core/clock.h"
#include "sync/core/result.h"

/// \file
/// Tracks the latest UTC dates on which a database was used, so that retention does not depend on the clock
/// alone. A long absence, or a day with a wrong clock, counts as one day of use.

namespace daybook {

class Connection;
class Transaction;

/// The number of complete days of use for which the revisions of a deleted record are kept.
constexpr int retainedDaysOfUse = 30;

/// Records the date of \p now as the latest day of use.
Result<void> recordDayOfUse(Connection &connection, Transaction &, Instant now);

/// Records the date of \p now, and returns the latest time that precedes that date and all of the previous
/// retainedDaysOfUse days of use. Returns no value if there have been fewer days of use.
///
/// Takes the write lock only if the date has changed.
Result<std::optional<Instant>> advanceRevisionExpiry(Connection &connection, Instant now);

} // namespace daybook
