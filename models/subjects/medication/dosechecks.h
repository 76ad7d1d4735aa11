#pragma once

#include "models/subjects/medication/doses.h"
#include "models/tracker/unusualvalue.h"

namespace daybook {

/// A dose that follows another one within this time is probably a second key press.
inline constexpr std::chrono::minutes maxRepeatedDoseGap(15);

/// Returns the doses around \p at that the \p adjacent entries and the \p added entries record.
Doses dosesAround(const Tracker &drug, const EntryTime &at, const AdjacentEntries &adjacent,
                  const QList<Entry> &added = {});

/// Returns the question about \p entry if its amount is unusual, or if it \p isNew and may repeat a dose.
std::optional<UnusualValue> findUnusualDose(const Tracker &drug, const EntryFields &entry,
                                            const AdjacentEntries &adjacent, bool isNew);

} // namespace daybook
