#pragma once

#include "models/tracker/tracker.h"

// Only a journal has long notes. A device with version 3.0 cannot read an entry whose note exceeds
// maximumNoteCodePoints, and must miss no dose and no payment.

namespace daybook {

/// Returns the maximum number of code points in the note of \p entry if it belongs to \p tracker.
int noteLimit(const Tracker &tracker, const EntryFields &entry);
/// Fails with InvalidText if the note of \p entry exceeds noteLimit().
Result<void> checkNoteLength(const Tracker &tracker, const EntryFields &entry);
/// Works like checkNoteLength() for an entry that is moved to \p target. Fails with the code
/// incompatibleTrackers and a translated sentence.
Result<void> checkMovedNote(const Tracker &target, const EntryFields &entry);

} // namespace daybook
