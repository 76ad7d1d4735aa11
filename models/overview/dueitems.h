#pragma once

#include "models/overview/entrysource.h"
#include "models/recurring/rule/dueitem.h"
#include "models/tracker/tracker.h"

namespace daybook {

/// Returns the items of \p tracker that are due on or before \p lastDay, oldest first. An archived or deleted
/// tracker has no such items. Returns at most 1,000 for each rule, because the clock may be wrong. Writes
/// nothing.
///
/// Pass today for the list of the user, and a later day for a budget or an import.
Result<QList<DueItem>> dueItems(const EntrySource &source, const Tracker &tracker, QDate lastDay);

} // namespace daybook
