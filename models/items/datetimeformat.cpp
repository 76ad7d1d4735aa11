#include "models/items/datetimeformat.h"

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

/// Returns the locale's long date format with abbreviated names. A weekday that is attached to the preceding
/// word is not abbreviated.
QString dayFormat(const QLocale &locale, bool withYear)
{
    QString format = namedDateFormat(locale, withYear ? QStringView(u"yMdE") : QStringView(u"MdE"));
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
    return time ? withOffset(locale.toString(time->wallClock().time(), timeFormat(locale)), *time)
                : QString();
}

QString dayText(QDate day, QDate today, const QLocale &locale)
{
    if (day == today)
        return DateTimeFormat::tr("Today");
    if (day == today.addDays(-1))
        return DateTimeFormat::tr("Yesterday");
    return locale.toString(day, dayFormat(locale, day.year() != today.year()));
}

bool hasLocalOffset(const OffsetDateTime &recordedAt)
{
    return recordedAt.utcOffset == withLocalOffset(recordedAt.instant).utcOffset;
}

QString offsetText(const OffsetDateTime &recordedAt)
{
    return u"UTC"_s + (recordedAt.utcOffset.count() == 0 ? QString() : recordedAt.toRfc3339().right(6));
}

} // namespace daybook
