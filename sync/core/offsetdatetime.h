#pragma once

#include <DaybookSync/Clock>
#include <DaybookSync/Result>

#include <QList>

#include <string_view>

namespace daybook {

/// A point in time together with the UTC offset at which it was recorded.
///
/// Sort by the instant, and display the time in the original offset.
struct DAYBOOKSYNC_EXPORT OffsetDateTime
{
    Instant instant;                  ///< years 0001 to 9999 in UTC
    std::chrono::minutes utcOffset{}; ///< -23:59 to +23:59

    /// Also compares the offsets. To test for the same point in time, compare `instant`.
    bool operator==(const OffsetDateTime &) const = default;

    /// Parses an RFC 3339 timestamp. The offset is required, and `-00:00` is treated as UTC.
    ///
    /// Fractions of a millisecond are truncated. Fails with InvalidTime for 24:00:00, leap seconds and
    /// nonexistent dates.
    static Result<OffsetDateTime> fromRfc3339(std::string_view text);
    /// Returns the RFC 3339 form. Uses `Z` for UTC and omits the milliseconds if they are zero.
    QString toRfc3339() const;
    /// Returns the date and time in the original UTC offset.
    QDateTime wallClock() const;
};

/// Returns \p instant with the UTC offset that the system time zone has at that instant.
DAYBOOKSYNC_EXPORT OffsetDateTime withLocalOffset(Instant instant);
/// Returns the instants at which the system time zone shows the date and time of \p wallClock, earliest
/// first.
///
/// The list is empty in a daylight saving time gap and has two elements in an overlap.
DAYBOOKSYNC_EXPORT QList<OffsetDateTime> resolveLocalTime(const QDateTime &wallClock);

DAYBOOKSYNC_EXPORT QDebug operator<<(QDebug debug, const OffsetDateTime &time);

} // namespace daybook
