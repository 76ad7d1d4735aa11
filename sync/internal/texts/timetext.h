#pragma once

#include "sync/core/clock.h"

#include <QString>

namespace daybook {

/// Formats \p duration in one unit, rounded down: "40 s", "5 min", "3 h" or "2 d". Negative durations count
/// as zero.
QString durationText(Milliseconds duration);
/// Formats \p instant as a local time such as "14:05". Includes the date if it differs from the date of
/// \p now.
QString timeText(Instant instant, Instant now);

/// Like timeText(), but includes seconds: "14:05:02".
QString preciseTimeText(Instant instant, Instant now);
/// Like durationText(), but uses tenths of a second or milliseconds below ten seconds.
QString preciseDurationText(Milliseconds duration);
/// Describes the start time of the next attempt in one sentence. Includes the time of day if \p instant is
/// more than a minute away.
QString countdownText(Instant instant, Instant now);

} // namespace daybook
