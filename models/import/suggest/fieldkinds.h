#pragma once

// Decides whether the numbers of a column are measurements, amounts or the readings of a meter.

#include "models/import/apply/profilereader.h"

namespace daybook {

/// Returns the kind that the \p name and the \p values of a new field indicate.
TrackerKind suggestKind(const QString &name, const SeriesField &values);

/// Returns true if the \p values of a new field could be the readings of a meter, and its \p name does not
/// tell.
bool isKindUnclear(const QString &name, const SeriesField &values);

/// Returns true if \p values are clearly the readings of a meter, and not the consumption of periods.
bool areReadings(const SeriesField &values, const QString &header);

} // namespace daybook
