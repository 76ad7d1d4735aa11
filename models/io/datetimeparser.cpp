#include "models/io/datetimeparser.h"

#include <QLocale>
#include <QRegularExpression>

#include <algorithm>

namespace daybook {

namespace {

/// Of two digits, as C and POSIX read them.
constexpr int firstYearOf1900s = 69;

/// `Jun`, `june`, `Sept.`: what begins the name of one month only; 0 where it is none.
int monthNamed(QString text)
{
    text.remove(QLatin1Char('.'));
    for (const QLocale &locale : {QLocale::c(), QLocale()}) {
        for (int month = 1; month <= 12; ++month) // one whole name may begin another
            if (text.compare(locale.monthName(month), Qt::CaseInsensitive) == 0 ||
                text.compare(locale.standaloneMonthName(month), Qt::CaseInsensitive) == 0)
                return month;
        int found = 0;
        int count = 0;
        for (int month = 1; month <= 12; ++month) {
            if (locale.monthName(month).startsWith(text, Qt::CaseInsensitive)) {
                found = month;
                ++count;
            }
        }
        if (count == 1)
            return found;
    }
    return 0;
}

const QRegularExpression &plainDate()
{
    static const QRegularExpression shape(
        QStringLiteral(R"(^((?:19|20)\d\d)(0[1-9]|1[0-2])(0[1-9]|[12]\d|3[01])$)"));
    return shape;
}

Error notOnAnyClock() { return {ErrorKind::InvalidTime, QStringLiteral("there is no such time")}; }

} // namespace

bool WrittenTime::isPlain(const QString &cell) { return plainDate().match(cell).hasMatch(); }

std::optional<WrittenTime> WrittenTime::read(const QString &cell)
{
    QString text = cell.simplified(); // newer programs write 3:05 PM with a space of its own kind
    text.replace(plainDate(), QStringLiteral("\\1-\\2-\\3"));
    static const QRegularExpression shape(
        QStringLiteral(R"(^(\d{1,4}|\p{L}{3,}\.?)[\s.,/년-]+(\d{1,2}|\p{L}{3,}\.?)[\s.,/월-]+(\d{1,4}))"
                       R"((?:일|[.,])?(?:(?:T|\s+)(\S.*))?$)"));
    const QRegularExpressionMatch match = shape.match(text);
    if (!match.hasMatch())
        return std::nullopt;
    WrittenTime written;
    if (const QString rest = match.captured(4); !rest.isEmpty()) {
        const auto timeOfDay = readTimeOfDay(rest);
        if (!timeOfDay)
            return std::nullopt;
        written.takeTimeOfDay(*timeOfDay);
    }
    written.m_hasPoints = text.at(match.capturedEnd(1)) == QLatin1Char('.');
    int names = 0;
    for (int i = 0; i < 3; ++i) {
        const QStringView part = match.capturedView(i + 1);
        const bool isNumber = part.front().isDigit();
        written.m_parts[static_cast<size_t>(i)] = {isNumber ? part.toInt() : monthNamed(part.toString()),
                                                   isNumber ? part.size() : 0};
        names += isNumber ? 0 : 1;
    }
    return names > 1 ? std::nullopt : std::optional(written);
}

std::optional<WrittenTime> WrittenTime::readTimeOfDay(const QString &cell)
{
    static const QRegularExpression shape(
        QStringLiteral(R"(^(?:(오전|오후)\s*)?(\d{1,2}):(\d{2})(?::(\d{2})(?:[.,](\d{1,3})\d*)?)?)"
                       R"((?:\s*([AP])\.?M\.?)?(?:\s*(?:(Z|UTC|GMT)|([+-])(\d{2}):?(\d{2})))?$)"),
        QRegularExpression::CaseInsensitiveOption);
    const QRegularExpressionMatch match = shape.match(cell.simplified());
    if (!match.hasMatch())
        return std::nullopt;
    const auto number = [&match](int group) { return match.capturedView(group).toInt(); };
    const QString half = match.captured(1) + match.captured(6).toUpper();
    int hour = number(2);
    if (!half.isEmpty() && hour <= 12)
        hour = hour % 12 + (half == QLatin1String("P") || half == QStringLiteral("오후") ? 12 : 0);
    WrittenTime written;
    written.m_timeOfDay =
        QTime(hour, number(3), number(4), match.captured(5).leftJustified(3, QLatin1Char('0')).toInt());
    if (match.hasCaptured(7))
        written.m_offset = std::chrono::minutes(0);
    else if (match.hasCaptured(8))
        written.m_offset = std::chrono::minutes((number(9) * 60 + number(10)) *
                                                (match.capturedView(8) == QLatin1Char('-') ? -1 : 1));
    const bool isOffset =
        std::chrono::abs(written.m_offset.value_or(std::chrono::minutes(0))) < std::chrono::days(1);
    return written.hasTimeOfDay() && isOffset ? std::optional(written) : std::nullopt;
}

void WrittenTime::takeTimeOfDay(const WrittenTime &other)
{
    m_timeOfDay = other.m_timeOfDay;
    m_offset = other.m_offset;
}

std::optional<QDate> WrittenTime::date(DateOrder order) const
{
    const auto &[first, second, third] = m_parts;
    std::array<Part, 3> inOrder = {third, second, first}; // year, month, day
    if (first.digits == 4 || (order == DateOrder::YearFirst && second.digits > 0 && first.digits > 0))
        inOrder = {first, second, third};
    else if (order == DateOrder::MonthFirst && m_hasPoints && first.digits > 0 && second.digits > 0)
        return std::nullopt; // nobody writes it so
    else if (first.digits == 0 || (order == DateOrder::MonthFirst && second.digits > 0))
        inOrder = {third, first, second};
    const auto &[year, month, day] = inOrder;
    if ((year.digits != 2 && year.digits != 4) || day.digits > 2)
        return std::nullopt;
    const int century = year.digits == 4 ? 0 : year.number < firstYearOf1900s ? 2000 : 1900;
    const QDate date(century + year.number, month.number, day.number);
    return date.isValid() ? std::optional(date) : std::nullopt;
}

Result<RecordedAt> WrittenTime::recordedAt(DateOrder order, std::optional<Instant> before) const
{
    const auto day = date(order);
    if (!day)
        return notOnAnyClock();
    RecordedAt at;
    if (m_offset) {
        const QDateTime wallClock(*day, m_timeOfDay, utcZone);
        at = {fromEpochMilliseconds(wallClock.toMSecsSinceEpoch()) - *m_offset, *m_offset};
    } else {
        // A local QDateTime would silently move a time that the change to daylight saving time skips.
        const QList<RecordedAt> moments =
            momentsHere(isMidnight() ? day->startOfDay() : QDateTime(*day, m_timeOfDay, utcZone));
        if (moments.isEmpty())
            return notOnAnyClock();
        const bool isLater = hasTimeOfDay() && before && moments.first().instant <= *before &&
                             moments.last().instant > *before;
        at = isLater ? moments.last() : moments.first();
    }
    const int year = toUtcDateTime(at.instant).date().year();
    return year >= 1 && year <= 9999 ? Result<RecordedAt>(at) : notOnAnyClock();
}

} // namespace daybook
