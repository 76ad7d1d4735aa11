#pragma once

// Decides which units the fields of a destination accept. See "Units" in import.md.

#include "models/import/apply/importprofile.h"

namespace daybook {

/// Returns the field that a new tracker would get for the values of \p rule, which are in \p unit, or are
/// durations such as `7:30` if \p isDuration is true.
TrackerField fieldFor(const ColumnRule &rule, const QString &unit, bool isDuration);

/// Returns true if \p field of \p tracker has no unit, and can still get one without changing any number.
bool canGetUnit(const Tracker &tracker, const TrackerField &field);

/// Returns the Quantity::unit that the values of \p source have in \p field, or no value if it cannot convert
/// them. Values without a unit are in its display unit. A currency is never dropped.
std::optional<QString> unitIn(const TrackerField &source, const TrackerField &field);

/// Returns the units of \p field that the ambiguous \p unit can stand for, such as `US gal` for `gal`.
QStringList unitCandidates(const QString &unit, const TrackerField &field);

} // namespace daybook
