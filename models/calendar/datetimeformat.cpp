#include "models/calendar/datetimeformat.h"

#include "models/calendar/datepattern.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Provides the translation context.
struct DateTimeFormat
{
    Q_DECLARE_TR_FUNCTIONS(DateTimeFormat)
};

QString withOffset(const QString &text, const OffsetDateTime &recordedAt)
{
    const bool isUnambiguous = resolveLocalTime(recordedAt.wallClock()) == QList{recordedAt};
    return isUnambiguous ? text : text + QLatin1Char(' ') + offsetText(recordedAt);
}

/// Returns the namedDateFormat() of \p fields with an abbreviated weekday. A weekday that is attached to the
/// preceding word is not abbreviated.
QString dayFormat(const QLocale &locale, QStringView fields)
{
    QString format = namedDateFormat(locale, fields);
    static const QRegularExpression weekday(QStringLiteral(R"((?<!\p{L})dddd)"));
    if (locale.language() != QLocale::Korean) // In Korean, only a single syllable would remain.
        format.replace(weekday, u"ddd"_s);
    return format;
}

} // namespace

QString dateTimeText(const EntryTime &recordedAt, const QLocale &locale)
{
    const auto &time = recordedAt.time();
    if (!time)
        return locale.toString(recordedAt.date(), dateFormat(locale));
    const QDateTime clock(recordedAt.date(), time->wallClock().time(), utcZone);
    return withOffset(locale.toString(clock, dateTimeFormat(locale)), *time);
}

QString timeOfDayText(const EntryTime &recordedAt, const QLocale &locale)
{
    const auto &time = recordedAt.time();
    if (!time)
        return {};
    return withOffset(locale.toString(time->wallClock().time(), timeFormat(locale)), *time);
}

QString dayText(QDate day, QDate today, const QLocale &locale)
{
    if (day == today)
        return DateTimeFormat::tr("Today");
    if (day == today.addDays(-1))
        return DateTimeFormat::tr("Yesterday");
    if (day.year() == today.year())
        return locale.toString(day, dayFormat(locale, u"MdE"));
    return locale.toString(day, dayFormat(locale, u"yMdE"));
}

bool hasLocalOffset(const OffsetDateTime &recordedAt)
{
    return recordedAt.utcOffset == withLocalOffset(recordedAt.instant).utcOffset;
}

QString offsetText(const OffsetDateTime &recordedAt)
{
    if (recordedAt.utcOffset.count() == 0)
        return u"UTC"_s;
    return u"UTC"_s + recordedAt.toRfc3339().right("+hh:mm"_L1.size());
}

} // namespace daybook
