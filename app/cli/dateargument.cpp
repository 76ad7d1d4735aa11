#include "app/cli/dateargument.h"

#include "app/cli/commandline.h"
#include "app/cli/formatting.h"
#include "app/cli/suggestion.h"
#include "models/calendar/datetimeformat.h"
#include "models/calendar/timeresolver.h"
#include "models/calendar/typeddatetime.h"

#include <QRegularExpression>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns an unbounded range if \p text names no week, month or year.
DateRange spanOfDays(const QString &text, const Calendar &calendar, QDate today)
{
    static const QStringList positions{u"last"_s, u"this"_s, u"next"_s};
    const qsizetype position = positions.indexOf(text.section(u' ', 0, 0));
    if (const auto unit = periodUnitFromName(text.section(u' ', 1)); unit && position >= 0)
        return calendar.period(*unit, today).shifted(int(position) - 1).range;
    if (const QDate first = QDate::fromString(text, u"yyyy-MM"); first.isValid())
        return {first, first.addMonths(1).addDays(-1)};
    if (const QDate first = QDate::fromString(text, u"yyyy"); first.isValid())
        return {first, first.addYears(1).addDays(-1)};
    return {};
}

/// Returns the present for checking the syntax, which does not depend on the account.
Present anyPresent() { return {Calendar(), withLocalOffset(systemClock().now())}; }

Error invalidDateError(const QString &expectation, const QString &text)
{
    QStringList words{u"yesterday"_s, u"today"_s, u"tomorrow"_s};
    for (int day = Qt::Monday; day <= Qt::Sunday; ++day)
        words += weekdayName(day);
    static const QRegularExpression isoPattern(uR"(^\d{4}-\d\d-\d\d)"_s);
    if (text.contains(isoPattern) && !QDate::fromString(text.left(10), Qt::ISODate).isValid())
        return {ErrorKind::InvalidArgument, u"'%1' does not exist in the calendar"_s.arg(text.left(10))};
    Error error = expectedError(expectation, text);
    const QString word = text.simplified().section(u' ', 0, 0);
    if (const QString question = suggestion(word, words);
        !question.isEmpty() && !TypedDateTime::parsePortable(word, anyPresent().today()))
        error.detail += u'.' + question;
    return error;
}

} // namespace

const char *const DateArgument::help =
    "DATE is 2026-05-01, today, yesterday, monday (the latest one), \"next friday\" or\n"
    "\"3 days ago\". It can also be a period: 2026-05, 2026, \"this week\", \"last month\"\n"
    "or \"next year\".";

Result<DateArgument> DateArgument::parse(const QString &text)
{
    DateArgument argument;
    argument.m_text = text.simplified().toLower();
    if (const DateRange days = argument.days(anyPresent()); !days.isBounded() || days.from.year() < 1)
        return invalidDateError(u"a date such as 2026-05-01, yesterday or 'last month'"_s, text);
    return argument;
}

Result<DateArgument> DateArgument::parseDay(const QString &text)
{
    if (const auto argument = parse(text); argument && argument->days(anyPresent()).dayCount() == 1)
        return argument;
    return invalidDateError(u"a date such as 2026-05-01, yesterday or monday"_s, text);
}

DateRange DateArgument::days(const Present &present) const
{
    if (const auto typed = TypedDateTime::parsePortable(m_text, present.today());
        typed && typed->time.isNull())
        return {typed->date, typed->date};
    return spanOfDays(m_text, present.calendar, present.today());
}

const char *const TimeArgument::help =
    "TIME is a day (2026-05-01, yesterday, monday, \"3 days ago\"), a time of today\n"
    "(07:30), both (\"yesterday 21:15\"), or RFC 3339 (2026-05-01T09:00:00+09:00).";

Result<TimeArgument> TimeArgument::parse(const QString &text)
{
    static const QRegularExpression offsetPattern(uR"((?<=\d)(Z|[+-]\d\d:\d\d)$)"_s);
    const Error invalid =
        invalidDateError(u"2026-05-01, 07:30, 'yesterday 21:15' or an RFC 3339 time"_s, text);
    TimeArgument argument;
    argument.m_text = text;
    if (const auto exact = EntryTime::fromString(text); exact && exact->time()) {
        argument.m_exact = exact->time();
        return argument;
    }
    const QString offset = offsetPattern.match(text.simplified()).captured();
    argument.m_removesTime = text.endsWith(" -"_L1);
    argument.m_dayAndTime = text.simplified();
    argument.m_dayAndTime.chop(argument.m_removesTime ? 2 : offset.size());
    const auto typed = TypedDateTime::parsePortable(argument.m_dayAndTime, anyPresent().today());
    if (!typed || (argument.m_removesTime && typed->time.isValid()))
        return invalid;
    if (!offset.isEmpty()) {
        const QString day = argument.m_dayAndTime.left("yyyy-MM-dd"_L1.size());
        const auto exact = EntryTime::fromString(day + u'T' + typed->time.toString(Qt::ISODate) + offset);
        if (!exact)
            return invalid;
        argument.m_exact = exact->time();
    }
    return argument;
}

Result<EntryTime> TimeArgument::resolve(const Present &present,
                                        const std::optional<EntryTime> &previous) const
{
    // Programs write Z regardless of the local time zone; see RFC 9557, section 2.
    if (m_exact)
        return EntryTime(m_text.trimmed().endsWith(u'Z') ? withLocalOffset(m_exact->instant) : *m_exact);
    const auto previousTime = previous ? previous->time() : std::nullopt;
    const TypedDateTime typed =
        TypedDateTime::parsePortable(m_dayAndTime, present.today()).value_or(TypedDateTime());
    QTime time = typed.time;
    if (time.isNull() && previousTime && !m_removesTime)
        time = previousTime->wallClock().time();
    const bool keepsDate = typed.date.isNull() && previous;
    QDate date = typed.date.isNull() ? present.today() : typed.date;
    if (time.isNull())
        return EntryTime(date);

    // The hours before the day start end a relative day. A written date is that of the clock.
    const bool hasWrittenDate = m_text.trimmed().startsWith(date.toString(Qt::ISODate));
    if (keepsDate)
        date = previous->date();
    else if (!hasWrittenDate && time.hour() < present.calendar.dayStartHour())
        date = date.addDays(1);
    const Instant clockTime = clockTimeOf(date, Milliseconds(time.msecsSinceStartOfDay()));
    QList<OffsetDateTime> times = TimeResolver().resolve(clockTime);
    const bool omitsPart = typed.date.isNull() || typed.time.isNull();
    if (omitsPart && previousTime && !hasLocalOffset(*previousTime))
        times = {{clockTime - previousTime->utcOffset, previousTime->utcOffset}};
    // The conversion checks the range of years.
    if (times.isEmpty() || !OffsetDateTime::fromRfc3339(times.first().toRfc3339().toStdString()))
        return Error{ErrorKind::InvalidArgument,
                     u"The time '%1' does not exist in the local time zone. Check --at."_s.arg(m_text)};
    if (typed.date.isNull() && !keepsDate &&
        times.first().instant > present.now.instant + std::chrono::hours(1))
        return Error{ErrorKind::InvalidArgument,
                     u"It is not yet %1. Name the day, as in --at 'yesterday %1'."_s.arg(m_text)};
    return EntryTime(times.first());
}

} // namespace daybook
