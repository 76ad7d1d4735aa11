#include "sync/core/offsetdatetime.h"

#include <QDeadlineTimer>
#include <QDebug>
#include <QMutex>
#include <QOperatingSystemVersion>
#include <QTimeZone>

#include <optional>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

using namespace std::chrono;

/// Reads the components of a timestamp. After the first error, isValid() remains false.
class Rfc3339Reader
{
public:
    explicit Rfc3339Reader(std::string_view text) : m_text(text) {}

    int readNumber(size_t width)
    {
        int value = 0;
        for (size_t i = 0; i < width; ++i)
            value = value * 10 + readDigit();
        return value;
    }

    bool consume(char expected)
    {
        if (m_text.empty() || m_text.front() != expected)
            return false;
        m_text.remove_prefix(1);
        return true;
    }

    void require(bool condition) { m_isValid = m_isValid && condition; }

    /// Reads any number of fraction digits and returns them truncated to milliseconds.
    int readFraction()
    {
        int value = readDigit() * 100;
        for (int unit = 10; !m_text.empty() && isDigit(m_text.front()); unit /= 10)
            value += readDigit() * unit;
        return value;
    }

    bool isValid() const { return m_isValid; }
    bool atEnd() const { return m_text.empty(); }

private:
    static bool isDigit(char c) { return c >= '0' && c <= '9'; }

    int readDigit()
    {
        if (m_text.empty() || !isDigit(m_text.front())) {
            m_isValid = false;
            return 0;
        }
        const int value = m_text.front() - '0';
        m_text.remove_prefix(1);
        return value;
    }

    std::string_view m_text;
    bool m_isValid = true;
};

minutes readOffset(Rfc3339Reader &reader)
{
    if (reader.consume('Z') || reader.consume('z'))
        return {};
    const bool negative = reader.consume('-');
    reader.require(negative || reader.consume('+'));
    const int hour = reader.readNumber(2);
    reader.require(reader.consume(':'));
    const int minute = reader.readNumber(2);
    reader.require(hour <= 23 && minute <= 59);
    const minutes offset = hours(hour) + minutes(minute);
    return negative ? -offset : offset;
}

Error invalidRfc3339Error()
{
    return {ErrorKind::InvalidTime,
            u"the time must be in RFC 3339 format with an offset, such as 2026-01-13T09:10:00+09:00"_s};
}

constexpr qsizetype maxRfc3339Length = std::string_view("2026-01-13T09:10:00.123+09:00").size();

/// Holds a timestamp while it is formatted.
/// Overwrites the \p digits characters at \p position of \p text with \p number, padded with zeros.
void writePadded(QString &text, qsizetype position, int digits, qint64 number)
{
    auto remaining = static_cast<unsigned>(std::max<qint64>(number, 0));
    for (QChar *digit = text.data() + position + digits; digits > 0; remaining /= 10, --digits)
        *--digit = QChar(u'0' + remaining % 10);
}

} // namespace

Result<OffsetDateTime> OffsetDateTime::fromRfc3339(std::string_view text)
{
    Rfc3339Reader reader(text);
    const int y = reader.readNumber(4);
    reader.require(reader.consume('-'));
    const int m = reader.readNumber(2);
    reader.require(reader.consume('-'));
    const int d = reader.readNumber(2);
    reader.require(reader.consume('T') || reader.consume('t'));
    const int hour = reader.readNumber(2);
    reader.require(reader.consume(':'));
    const int minute = reader.readNumber(2);
    reader.require(reader.consume(':'));
    const int second = reader.readNumber(2);
    const int millisecond = reader.consume('.') ? reader.readFraction() : 0;
    const minutes offset = readOffset(reader);
    const year_month_day date{year(y), month(static_cast<unsigned>(m)), day(static_cast<unsigned>(d))};
    if (!reader.isValid() || !reader.atEnd() || !date.ok() || hour > 23 || minute > 59 || second > 59)
        return invalidRfc3339Error();

    const Instant local =
        sys_days(date) + hours(hour) + minutes(minute) + seconds(second) + milliseconds(millisecond);
    const Instant instant = local - offset;
    constexpr Instant first = sys_days(year(1) / January / 1);
    constexpr Instant end = sys_days(year(10000) / January / 1);
    if (instant < first || instant >= end)
        return invalidRfc3339Error();
    return OffsetDateTime{instant, offset};
}

QString OffsetDateTime::toRfc3339() const
{
    const auto local = instant + utcOffset;
    const auto days = floor<std::chrono::days>(local);
    const year_month_day date(days);
    const hh_mm_ss time(local - days);
    QString text;
    text.reserve(maxRfc3339Length);
    text += u"YYYY-MM-DDThh:mm:ss.fff";
    writePadded(text, 0, 4, static_cast<int>(date.year()));
    writePadded(text, 5, 2, static_cast<unsigned>(date.month()));
    writePadded(text, 8, 2, static_cast<unsigned>(date.day()));
    writePadded(text, 11, 2, time.hours().count());
    writePadded(text, 14, 2, time.minutes().count());
    writePadded(text, 17, 2, time.seconds().count());
    writePadded(text, 20, 3, time.subseconds().count());
    if (time.subseconds().count() == 0)
        text.chop(4);
    const minutes magnitude = abs(utcOffset);
    if (magnitude == minutes(0))
        return text += u'Z';
    text += utcOffset < minutes(0) ? u"-hh:mm" : u"+hh:mm";
    writePadded(text, text.size() - 5, 2, magnitude / hours(1));
    writePadded(text, text.size() - 2, 2, (magnitude % hours(1)).count());
    return text;
}

QDateTime OffsetDateTime::wallClock() const
{
    const QDateTime time =
        toUtcDateTime(instant).toOffsetFromUtc(static_cast<int>(seconds(utcOffset).count()));
    // Qt 6.8 rejects offsets beyond 16 hours, which RFC 3339 allows. Keep at least the date and time of day.
    return time.isValid() ? time : toUtcDateTime(instant + utcOffset);
}

OffsetDateTime withLocalOffset(Instant instant)
{
    const QDateTime utc = toUtcDateTime(instant);
    // The C runtime of Windows applies this year's rules to all years. The time zone also has the earlier
    // rules.
    constexpr bool isWindowsSystem =
        QOperatingSystemVersion::currentType() == QOperatingSystemVersion::Windows;
    if (isWindowsSystem && utc.date().year() < QDate::currentDate().year() &&
        qEnvironmentVariableIsEmpty("TZ")) {
        static QMutex mutex;
        static QTimeZone zone;
        static QDeadlineTimer expiry; // Loading the zone from the registry is slow.
        const QMutexLocker lock(&mutex);
        if (expiry.hasExpired()) {
            zone = QTimeZone::systemTimeZone();
            expiry.setRemainingTime(1s);
        }
        if (zone.isValid())
            return {instant, floor<minutes>(seconds(zone.offsetFromUtc(utc)))};
    }
    return {instant, floor<minutes>(seconds(utc.toLocalTime().offsetFromUtc()))};
}

QList<OffsetDateTime> resolveLocalTime(const QDateTime &wallClock)
{
    const QDateTime utc(wallClock.date(), wallClock.time(), utcZone);
    const Instant wallClockAsUtc = fromEpochMilliseconds(utc.toMSecsSinceEpoch());
    const minutes before = withLocalOffset(wallClockAsUtc - 24h).utcOffset;
    const minutes after = withLocalOffset(wallClockAsUtc + 24h).utcOffset;
    if (before == after) // No transition is near.
        return {{wallClockAsUtc - before, before}};
    QList<OffsetDateTime> candidates;
    for (const minutes offset : {before, after}) {
        const OffsetDateTime candidate{wallClockAsUtc - offset, offset};
        if (withLocalOffset(candidate.instant) == candidate)
            candidates.append(candidate);
    }
    return candidates;
}

QDebug operator<<(QDebug debug, const OffsetDateTime &time)
{
    const QDebugStateSaver saver(debug);
    return debug.nospace().noquote() << "OffsetDateTime(" << time.toRfc3339() << ')';
}

} // namespace daybook
