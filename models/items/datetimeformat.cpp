#include "models/items/datetimeformat.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace daybook {

namespace {

/// The translation context of this file.
struct DateTimeFormat
{
    Q_DECLARE_TR_FUNCTIONS(DateTimeFormat)
};

QString withOffset(const QString &text, const OffsetDateTime &recordedAt)
{
    const bool isUnambiguous = resolveLocalTime(recordedAt.wallClock()) == QList{recordedAt};
    return isUnambiguous ? text : text + QLatin1Char(' ') + offsetText(recordedAt);
}

/// The locale's long date with short names, except of a weekday tied to what precedes it. Where its year
/// stands first or last that can be left out together with what ties it to the rest; the few languages that
/// have it in the middle always show it.
QString dayFormat(const QLocale &locale, bool withYear)
{
    QString format = locale.dateFormat(QLocale::LongFormat);
    static const QRegularExpression weekday(QStringLiteral(R"((?<!\p{L})dddd)"));
    if (locale.language() != QLocale::Korean) // where a lone syllable would be left of it
        format.replace(weekday, QStringLiteral("ddd"));
    format.replace(QLatin1String("MMMM"), QLatin1String("MMM"));
    static const QRegularExpression year(
        QStringLiteral(R"(^y+(?:'[^']*'|[^\w'])*)"
                       R"(|[\h,\x{060C}]*(?:'[^']*'\h*)?y+\.?(?:\h*'[^']*'\.?)?(?=,?\h*(?:d+)?$))"));
    return withYear ? format : format.remove(year);
}

} // namespace

QString timeFormat(const QLocale &locale)
{
    QString format = locale.timeFormat(QLocale::ShortFormat);
    for (const auto seconds : {QLatin1String(":ss"), QLatin1String(".ss")})
        format.remove(seconds);
    return format;
}

QString dateTimeFormat(const QLocale &locale)
{
    QString date = locale.dateFormat(QLocale::ShortFormat);
    if (!date.contains(QLatin1String("yyyy")))
        date.replace(QLatin1String("yy"), QLatin1String("yyyy"));
    return date + QLatin1Char(' ') + timeFormat(locale);
}

QString dateTimeText(const OffsetDateTime &recordedAt, const QLocale &locale)
{
    const QDateTime wallClock = recordedAt.wallClock();
    const QString text =
        locale.toString(QDateTime(wallClock.date(), wallClock.time(), utcZone), dateTimeFormat(locale));
    return withOffset(text, recordedAt);
}

QString timeOfDayText(const OffsetDateTime &recordedAt, const QLocale &locale)
{
    return withOffset(locale.toString(recordedAt.wallClock().time(), timeFormat(locale)), recordedAt);
}

QDate recordedDay(const OffsetDateTime &recordedAt) { return recordedAt.wallClock().date(); }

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

QString offsetText(const OffsetDateTime &recordedAt) { return recordedAt.wallClock().timeZoneAbbreviation(); }

} // namespace daybook
