#include "sync/core/dateformat.h"

namespace daybook {

QString timeFormat(const QLocale &locale)
{
    QString format = locale.timeFormat(QLocale::ShortFormat);
    for (const auto seconds : {QLatin1String(":ss"), QLatin1String(".ss")})
        format.remove(seconds);
    return format;
}

QString dateFormat(const QLocale &locale)
{
    QString date = locale.dateFormat(QLocale::ShortFormat);
    if (!date.contains(QLatin1String("yyyy")))
        date.replace(QLatin1String("yy"), QLatin1String("yyyy"));
    return date;
}

QString dateTimeFormat(const QLocale &locale)
{
    return dateFormat(locale) + QLatin1Char(' ') + timeFormat(locale);
}

} // namespace daybook
