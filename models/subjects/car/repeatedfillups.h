#pragma once

#include "models/statistics/readings/reading.h"
#include "models/tracker/trackerview.h"
#include "models/tracker/unusualvalue.h"

#include <QHash>

// Finds the fill-ups that were recorded twice, as on two offline devices. See "Fuel economy" in
// statistics.md.

namespace daybook {

/// Returns the view of \p tracker that shows its odometer and its fuel, or no value if it is not a car.
std::optional<TrackerView> fillUpViewOf(const Tracker &tracker);

/// Returns the dates of the repetitions by Reading::key. \p source provides the readings of fillUpViewOf().
Result<QHash<qint64, QDate>> findRepeatedFillUps(ReadingSource &source);
/// Returns the questions about the repetitions among \p entries, which are sorted by time.
QHash<RecordId, UnusualValue> findRepeatedFillUps(const Tracker &tracker, const QList<Entry> &entries);
/// Returns the question about \p draft if it repeats one of the \p adjacent entries.
std::optional<UnusualValue> findSameFillUp(const Tracker &tracker, const EntryFields &draft,
                                           const AdjacentEntries &adjacent);

} // namespace daybook
