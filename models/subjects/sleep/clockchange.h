#pragma once

#include "models/tracker/tracker.h"

namespace daybook {

/// Corrects each duration of \p entry that was typed as a TimeSpan in which the clocks of the system's time
/// zone change. \p text has the values of the consecutive \p fields of \p tracker. Call it after the values
/// and the time of \p entry are set. See "Typed values" in trackers.md.
void applyClockChange(const Tracker &tracker, const QList<TrackerField> &fields, const QString &text,
                      const QLocale &locale, EntryFields &entry);
/// Works like describeInput() for \p field of \p tracker, but applies a clock change around \p recordedAt.
QString describeInputAt(const Tracker &tracker, const TrackerField &field, const QString &text,
                        const QLocale &locale, const EntryTime &recordedAt);

} // namespace daybook
