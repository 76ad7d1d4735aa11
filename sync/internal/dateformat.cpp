#include "sync/internal/dateformat.h"

namespace daybook {

using namespace Qt::StringLiterals;

QString timeFormat(const QLocale &locale)
{
    QString format = locale.timeFormat(QLocale::ShortFormat);
    for (const auto seconds : {":ss"_L1, ".ss"_L1})
        format.remove(seconds);
    return format;
}

QString dateFormat(const QLocale &locale)
{
    QString date = locale.dateFormat(QLocale::ShortFormat);
    if (!date.contains("yyyy"_L1))
        date.replace("yy"_L1, "yyyy"_L1);
    return date;
}

QString dateTimeFormat(const QLocale &locale)
{
    return dateFormat(locale) + QLatin1Char(' ') + timeFormat(locale);
}

} // namespace daybook
