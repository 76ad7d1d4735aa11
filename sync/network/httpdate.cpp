#include "sync/network/httpdate.h"

#include <QDate>
#include <QTime>

#include <algorithm>
#include <array>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr std::array httpMonthNames = {"Jan", "Feb", "Mar", "Apr", "May", "Jun",
                                       "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};

bool isTwoDigits(const QByteArray &text)
{
    const auto isDigit = [](char c) { return c >= '0' && c <= '9'; };
    return text.size() == 2 && isDigit(text[0]) && isDigit(text[1]);
}

/// RFC 9110, section 5.6.7: a year more than 50 years in the future belongs to the previous century.
int fullYear(int twoDigits, Instant now)
{
    const int thisYear = toUtcDateTime(now).date().year();
    const int year = thisYear - thisYear % 100 + twoDigits;
    return year > thisYear + 50 ? year - 100 : year;
}

std::optional<Instant> makeHttpInstant(int year, const QByteArray &monthName, const QByteArray &day,
                                       const QByteArray &time)
{
    const auto month = std::find(httpMonthNames.begin(), httpMonthNames.end(), monthName);
    const int monthNumber = static_cast<int>(month - httpMonthNames.begin()) + 1;
    const QDate date(year, monthNumber, day.toInt());
    const QTime clockTime = QTime::fromString(QString::fromLatin1(time), u"HH:mm:ss"_s);
    if (month == httpMonthNames.end() || !date.isValid() || !clockTime.isValid())
        return std::nullopt;
    return fromEpochMilliseconds(QDateTime(date, clockTime, utcZone).toMSecsSinceEpoch());
}

} // namespace

std::optional<Instant> fromHttpDate(const QByteArray &text, Instant now)
{
    const QList<QByteArray> words = text.simplified().split(' ');
    if (words.size() == 6 && words[5] == "GMT") // Sun, 06 Nov 1994 08:49:37 GMT
        return makeHttpInstant(words[3].toInt(), words[2], words[1], words[4]);
    if (words.size() == 5) // Sun Nov  6 08:49:37 1994
        return makeHttpInstant(words[4].toInt(), words[1], words[2], words[3]);
    if (words.size() == 4 && words[3] == "GMT") { // Sunday, 06-Nov-94 08:49:37 GMT
        const QList<QByteArray> date = words[1].split('-');
        if (date.size() == 3 && isTwoDigits(date[2]))
            return makeHttpInstant(fullYear(date[2].toInt(), now), date[1], date[0], words[2]);
    }
    return std::nullopt;
}

std::optional<Milliseconds> clockOffset(const TransportReply &reply, Instant sentAt, Instant receivedAt)
{
    const auto date = fromHttpDate(reply.header("Date").value_or(QByteArray()), receivedAt);
    // receivedAt precedes sentAt if the local clock was set back during the request.
    if (!date || receivedAt < sentAt)
        return std::nullopt;
    // The Date header has whole seconds, so assume the middle of that second.
    const Instant serverTime = *date + Milliseconds(500);
    return serverTime - (sentAt + (receivedAt - sentAt) / 2);
}

} // namespace daybook
