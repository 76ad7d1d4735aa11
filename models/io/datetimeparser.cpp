#include "models/io/datetimeparser.h"

#include <QLocale>
#include <QRegularExpression>

#include <algorithm>

namespace daybook {

namespace {

/// The pivot for two-digit years, as in POSIX strptime().
constexpr int firstYearOf1900s = 69;

/// Returns the month whose name equals or uniquely starts with \p text, such as `june` or `Sept.`, or 0.
int monthFromName(QString text)
{
    text.remove(QLatin1Char('.'));
    for (const QLocale &locale : {QLocale::c(), QLocale()}) {
        // Prefer an exact match: a name can be a prefix of another name.
        for (int month = 1; month <= 12; ++month)
            if (text.compare(locale.monthName(month), Qt::CaseInsensitive) == 0 ||
                text.compare(locale.standaloneMonthName(month), Qt::CaseInsensitive) == 0)
                return month;
        int matchedMonth = 0;
        int matchCount = 0;
        for (int month = 1; month <= 12; ++month) {
            if (locale.monthName(month).startsWith(text, Qt::CaseInsensitive)) {
                matchedMonth = month;
                ++matchCount;
            }
        }
        if (matchCount == 1)
            return matchedMonth;
    }
    return 0;
}

const QRegularExpression &compactDatePattern()
{
    static const QRegularExpression pattern(
        QStringLiteral(R"(^((?:19|20)\d\d)(0[1-9]|1[0-2])(0[1-9]|[12]\d|3[01])$)"));
    return pattern;
}

Error nonexistentTimeError() { return {ErrorKind::InvalidTime, QStringLiteral("the time does not exist")}; }

} // namespace

bool ParsedDateTime::isCompactDate(const QString &cell)
{
    return compactDatePattern().match(cell).hasMatch();
}

std::optional<ParsedDateTime> ParsedDateTime::parse(const QString &cell)
{
    QString text = cell.simplified(); // Also replaces the narrow no-break space in "3:05 PM".
    text.replace(compactDatePattern(), QStringLiteral("\\1-\\2-\\3"));
    static const QRegularExpression pattern(
        QStringLiteral(R"(^(\d{1,4}|\p{L}{3,}\.?)[\s.,/년-]+(\d{1,2}|\p{L}{3,}\.?)[\s.,/월-]+(\d{1,4}))"
                       R"((?:일|[.,])?(?:(?:T|\s+)(\S.*))?$)"));
    const QRegularExpressionMatch match = pattern.match(text);
    if (!match.hasMatch())
        return std::nullopt;
    ParsedDateTime parsed;
    if (const QString rest = match.captured(4); !rest.isEmpty()) {
        const auto timeOfDay = parseTimeOfDay(rest);
        if (!timeOfDay)
            return std::nullopt;
        parsed.setTimeOfDay(*timeOfDay);
    }
    parsed.m_isDotSeparated = text.at(match.capturedEnd(1)) == QLatin1Char('.');
    int monthNameCount = 0;
    for (int i = 0; i < 3; ++i) {
        const QStringView part = match.capturedView(i + 1);
        const bool isNumber = part.front().isDigit();
        parsed.m_parts[static_cast<size_t>(i)] = {isNumber ? part.toInt() : monthFromName(part.toString()),
                                                  isNumber ? part.size() : 0};
        monthNameCount += isNumber ? 0 : 1;
    }
    return monthNameCount > 1 ? std::nullopt : std::optional(parsed);
}

std::optional<ParsedDateTime> ParsedDateTime::parseTimeOfDay(const QString &cell)
{
    static const QRegularExpression pattern(
        QStringLiteral(R"(^(?:(오전|오후)\s*)?(\d{1,2}):(\d{2})(?::(\d{2})(?:[.,](\d{1,3})\d*)?)?)"
                       R"((?:\s*([AP])\.?M\.?)?(?:\s*(?:(Z|UTC|GMT)|([+-])(\d{2}):?(\d{2})))?$)"),
        QRegularExpression::CaseInsensitiveOption);
    const QRegularExpressionMatch match = pattern.match(cell.simplified());
    if (!match.hasMatch())
        return std::nullopt;
    const auto number = [&match](int group) { return match.capturedView(group).toInt(); };
    const QString meridiem = match.captured(1) + match.captured(6).toUpper();
    int hour = number(2);
    if (!meridiem.isEmpty() && hour <= 12)
        hour = hour % 12 + (meridiem == QLatin1String("P") || meridiem == QStringLiteral("오후") ? 12 : 0);
    ParsedDateTime parsed;
    parsed.m_timeOfDay =
        QTime(hour, number(3), number(4), match.captured(5).leftJustified(3, QLatin1Char('0')).toInt());
    if (match.hasCaptured(7))
        parsed.m_offset = std::chrono::minutes(0);
    else if (match.hasCaptured(8))
        parsed.m_offset = std::chrono::minutes((number(9) * 60 + number(10)) *
                                               (match.capturedView(8) == QLatin1Char('-') ? -1 : 1));
    const bool isValidOffset =
        std::chrono::abs(parsed.m_offset.value_or(std::chrono::minutes(0))) < std::chrono::days(1);
    return parsed.hasTimeOfDay() && isValidOffset ? std::optional(parsed) : std::nullopt;
}

void ParsedDateTime::setTimeOfDay(const ParsedDateTime &other)
{
    m_timeOfDay = other.m_timeOfDay;
    m_offset = other.m_offset;
}

std::optional<QDate> ParsedDateTime::date(DateOrder order) const
{
    const auto &[first, second, third] = m_parts;
    std::array<Part, 3> ordered = {third, second, first}; // year, month, day
    if (first.digits == 4 || (order == DateOrder::YearFirst && second.digits > 0 && first.digits > 0))
        ordered = {first, second, third};
    else if (order == DateOrder::MonthFirst && m_isDotSeparated && first.digits > 0 && second.digits > 0)
        return std::nullopt; // Dates with dots never start with the month.
    else if (first.digits == 0 || (order == DateOrder::MonthFirst && second.digits > 0))
        ordered = {third, first, second};
    const auto &[year, month, day] = ordered;
    if ((year.digits != 2 && year.digits != 4) || day.digits > 2)
        return std::nullopt;
    const int century = year.digits == 4 ? 0 : year.number < firstYearOf1900s ? 2000 : 1900;
    const QDate date(century + year.number, month.number, day.number);
    return date.isValid() ? std::optional(date) : std::nullopt;
}

Result<OffsetDateTime> ParsedDateTime::toOffsetDateTime(DateOrder order,
                                                        std::optional<Instant> previous) const
{
    const auto day = date(order);
    if (!day)
        return nonexistentTimeError();
    OffsetDateTime result;
    if (m_offset) {
        const QDateTime wallClock(*day, m_timeOfDay, utcZone);
        result = {fromEpochMilliseconds(wallClock.toMSecsSinceEpoch()) - *m_offset, *m_offset};
    } else {
        // Some local times do not exist when daylight saving time starts. A local QDateTime would silently
        // shift them.
        const QList<OffsetDateTime> candidates =
            resolveLocalTime(isMidnight() ? day->startOfDay() : QDateTime(*day, m_timeOfDay, utcZone));
        if (candidates.isEmpty())
            return nonexistentTimeError();
        const bool useLaterCandidate = hasTimeOfDay() && previous &&
                                       candidates.first().instant <= *previous &&
                                       candidates.last().instant > *previous;
        result = useLaterCandidate ? candidates.last() : candidates.first();
    }
    const int year = toUtcDateTime(result.instant).date().year();
    return year >= 1 && year <= 9999 ? Result<OffsetDateTime>(result) : nonexistentTimeError();
}

} // namespace daybook
