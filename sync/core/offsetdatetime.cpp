#include "sync/core/offsetdatetime.h"

#include <optional>

namespace daybook {

namespace {

using namespace std::chrono;

/// Reads fixed-width pieces off a text; once one does not fit, all is refused.
class Reader
{
public:
    explicit Reader(std::string_view text) : m_text(text) {}

    int number(size_t width)
    {
        int value = 0;
        for (size_t i = 0; i < width; ++i)
            value = value * 10 + digit();
        return value;
    }

    bool take(char expected)
    {
        if (m_text.empty() || m_text.front() != expected)
            return false;
        m_text.remove_prefix(1);
        return true;
    }

    void need(bool there) { m_good = m_good && there; }

    /// Milliseconds out of any number of fraction digits; further ones are cut off, not rounded.
    int fraction()
    {
        int value = digit() * 100;
        for (int unit = 10; !m_text.empty() && isDigit(m_text.front()); unit /= 10)
            value += digit() * unit;
        return value;
    }

    bool good() const { return m_good; }
    bool atEnd() const { return m_text.empty(); }

private:
    static bool isDigit(char c) { return c >= '0' && c <= '9'; }

    int digit()
    {
        if (m_text.empty() || !isDigit(m_text.front())) {
            m_good = false;
            return 0;
        }
        const int value = m_text.front() - '0';
        m_text.remove_prefix(1);
        return value;
    }

    std::string_view m_text;
    bool m_good = true;
};

minutes readOffset(Reader &reader)
{
    if (reader.take('Z') || reader.take('z'))
        return {};
    const bool negative = reader.take('-');
    reader.need(negative || reader.take('+'));
    const int hour = reader.number(2);
    reader.need(reader.take(':'));
    const int minute = reader.number(2);
    reader.need(hour <= 23 && minute <= 59);
    const minutes offset = hours(hour) + minutes(minute);
    return negative ? -offset : offset;
}

Error noSuchTime()
{
    return {
        ErrorKind::InvalidTime,
        QStringLiteral("the time is not an RFC 3339 time with an offset, such as 2026-01-13T09:10:00+09:00")};
}

constexpr qsizetype longestTime = std::string_view("2026-01-13T09:10:00.123+09:00").size();

/// Appends \p before and the last \p digits of \p number.
void append(QString &text, const char *before, qint64 number, int digits)
{
    text += QLatin1StringView(before);
    text += QString(digits, QLatin1Char('0'));
    for (auto digit = text.end(); number > 0 && digits > 0; number /= 10, --digits)
        *--digit = QLatin1Char(static_cast<char>('0' + number % 10));
}

} // namespace

Result<RecordedAt> RecordedAt::fromRfc3339(std::string_view text)
{
    Reader reader(text);
    const int y = reader.number(4);
    reader.need(reader.take('-'));
    const int m = reader.number(2);
    reader.need(reader.take('-'));
    const int d = reader.number(2);
    reader.need(reader.take('T') || reader.take('t'));
    const int hour = reader.number(2);
    reader.need(reader.take(':'));
    const int minute = reader.number(2);
    reader.need(reader.take(':'));
    const int second = reader.number(2);
    const int millisecond = reader.take('.') ? reader.fraction() : 0;
    const minutes offset = readOffset(reader);
    const year_month_day date{year(y), month(static_cast<unsigned>(m)), day(static_cast<unsigned>(d))};
    if (!reader.good() || !reader.atEnd() || !date.ok() || hour > 23 || minute > 59 || second > 59)
        return noSuchTime();

    const Instant local =
        sys_days(date) + hours(hour) + minutes(minute) + seconds(second) + milliseconds(millisecond);
    const Instant instant = local - offset;
    constexpr Instant first = sys_days(year(1) / January / 1);
    constexpr Instant end = sys_days(year(10000) / January / 1);
    if (instant < first || instant >= end)
        return noSuchTime();
    return RecordedAt{instant, offset};
}

QString RecordedAt::toRfc3339() const
{
    const auto local = instant + utcOffset;
    const auto days = floor<std::chrono::days>(local);
    const year_month_day date(days);
    const hh_mm_ss time(local - days);
    QString text;
    text.reserve(longestTime);
    append(text, "", static_cast<int>(date.year()), 4);
    append(text, "-", static_cast<unsigned>(date.month()), 2);
    append(text, "-", static_cast<unsigned>(date.day()), 2);
    append(text, "T", time.hours().count(), 2);
    append(text, ":", time.minutes().count(), 2);
    append(text, ":", time.seconds().count(), 2);
    if (time.subseconds().count() != 0)
        append(text, ".", time.subseconds().count(), 3);
    if (utcOffset == minutes(0))
        return text + QLatin1Char('Z');
    const minutes magnitude = abs(utcOffset);
    append(text, utcOffset < minutes(0) ? "-" : "+", magnitude / hours(1), 2);
    append(text, ":", (magnitude % hours(1)).count(), 2);
    return text;
}

QDateTime RecordedAt::wallClock() const
{
    return toUtcDateTime(instant).toOffsetFromUtc(static_cast<int>(seconds(utcOffset).count()));
}

RecordedAt recordedHere(Instant instant)
{
    const int offset = toUtcDateTime(instant).toLocalTime().offsetFromUtc();
    return {instant, floor<minutes>(seconds(offset))};
}

QList<RecordedAt> momentsHere(const QDateTime &wallClock)
{
    const QDateTime plain(wallClock.date(), wallClock.time(), utcZone);
    const Instant shown = fromEpochMilliseconds(plain.toMSecsSinceEpoch());
    QList<RecordedAt> moments;
    for (const hours around : {-24h, 24h}) { // before and after whatever change is near
        const minutes offset = recordedHere(shown + around).utcOffset;
        const RecordedAt moment{shown - offset, offset};
        if (recordedHere(moment.instant) == moment && !moments.contains(moment))
            moments.append(moment);
    }
    return moments;
}

} // namespace daybook
