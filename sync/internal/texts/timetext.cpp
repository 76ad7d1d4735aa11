#include "sync/internal/texts/timetext.h"

#include "sync/internal/dateformat.h"

#include <QCoreApplication>
#include <QLocale>

namespace daybook {

using namespace Qt::StringLiterals;

using namespace std::chrono;

namespace {

/// Provides the translation context.
struct TimeText
{
    Q_DECLARE_TR_FUNCTIONS(TimeText)
};

QString formatInstant(Instant instant, Instant now, const QString &timeOnlyFormat,
                      const QString &dateAndTimeFormat)
{
    const QDateTime dateTime = toUtcDateTime(instant).toLocalTime();
    const bool isToday = dateTime.date() == toUtcDateTime(now).toLocalTime().date();
    return QLocale().toString(dateTime, isToday ? timeOnlyFormat : dateAndTimeFormat);
}

QString withSeconds(QString format)
{
    if (const auto index = format.lastIndexOf("mm"_L1); index > 0)
        format.insert(index + 2, format.mid(index - 1, 1) + "ss"_L1);
    return format;
}

} // namespace

QString durationText(Milliseconds duration)
{
    duration = std::max(duration, Milliseconds(0));
    if (duration < minutes(1))
        return TimeText::tr("%1 s").arg(floor<seconds>(duration).count());
    if (duration < hours(1))
        return TimeText::tr("%1 min").arg(floor<minutes>(duration).count());
    if (duration < days(2))
        return TimeText::tr("%1 h").arg(floor<hours>(duration).count());
    return TimeText::tr("%1 d").arg(floor<days>(duration).count());
}

QString timeText(Instant instant, Instant now)
{
    const QLocale locale;
    return formatInstant(instant, now, timeFormat(locale), dateTimeFormat(locale));
}

QString preciseTimeText(Instant instant, Instant now)
{
    const QLocale locale;
    return formatInstant(instant, now, withSeconds(timeFormat(locale)), withSeconds(dateTimeFormat(locale)));
}

QString preciseDurationText(Milliseconds duration)
{
    if (duration < Milliseconds(0) || duration >= seconds(10))
        return durationText(duration);
    if (duration < Milliseconds(100))
        return TimeText::tr("%1 ms").arg(duration.count());
    return TimeText::tr("%1 s").arg(QLocale().toString(static_cast<double>(duration.count()) / 1000, 'f', 1));
}

QString countdownText(Instant instant, Instant now)
{
    if (instant <= now)
        return TimeText::tr("The next attempt starts shortly.");
    if (instant - now > minutes(1))
        return TimeText::tr("The next attempt is in %1, at %2.")
            .arg(durationText(instant - now), timeText(instant, now));
    // Round up, so that the countdown never shows 0 s.
    return TimeText::tr("The next attempt is in %1 s.").arg(ceil<seconds>(instant - now).count());
}

} // namespace daybook
