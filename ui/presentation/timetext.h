#pragma once

#include "sync/core/clock.h"

#include <QString>

namespace daybook {

/// `40 s`, `5 min`, `3 h`, `2 d`: one unit, rounded down, never less than nothing.
QString durationText(Milliseconds duration);
/// The local time of day, `14:05`; with its date where that is not the one of \p now.
QString timeText(Instant instant, Instant now);

/// The same with seconds: `14:05:02`.
QString preciseTimeText(Instant instant, Instant now);
/// What an attempt took: as durationText(), but finer below ten seconds.
QString preciseDurationText(Milliseconds duration);
/// `next try in 40 s`; from a minute on with the time of day; `next try at any moment` once it has come.
QString countdownText(Instant instant, Instant now);

} // namespace daybook
