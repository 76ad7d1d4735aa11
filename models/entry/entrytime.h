#pragma once

#include <DaybookSync/OffsetDateTime>

#include <QDate>

#include <optional>

namespace daybook {

/// The date of an entry, and optionally its time with the UTC offset.
class EntryTime
{
public:
    EntryTime() = default;                  ///< has a null date, and cannot be stored
    EntryTime(QDate date) : m_date(date) {} ///< a date without a time
    EntryTime(const OffsetDateTime &time);  ///< the date is the one that the clock showed

    /// Parses the result of toString(). Fails with InvalidTime.
    static Result<EntryTime> fromString(const QString &text);
    /// Returns a `full-date` or a `date-time` of RFC 3339.
    QString toString() const;

    QDate date() const { return m_date; }
    const std::optional<OffsetDateTime> &time() const { return m_time; }
    /// Returns the day for which the entry counts. It is the day before date() if the entry has a time before
    /// \p dayStartHour, which is from 0 to 23.
    QDate day(int dayStartHour) const;

    /// Returns a number below 10^15 that defines the order of entries: by date, and then by instant. An entry
    /// without a time is the last of its date.
    qint64 sortKey() const;
    bool operator<(const EntryTime &other) const { return sortKey() < other.sortKey(); }
    bool operator==(const EntryTime &) const = default; ///< also compares the UTC offsets

private:
    QDate m_date;
    std::optional<OffsetDateTime> m_time;
};

QDebug operator<<(QDebug debug, const EntryTime &time);

/// Returns the instant at which a clock in UTC shows \p timeOfDay on \p date.
Instant clockTimeOf(QDate date, Milliseconds timeOfDay = {});

} // namespace daybook
