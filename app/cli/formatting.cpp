#include "app/cli/formatting.h"

#include <DaybookSync/OffsetDateTime>

#include <QLocale>

namespace daybook {

using namespace Qt::StringLiterals;

QJsonValue timeOrNull(const std::optional<Instant> &instant)
{
    return instant ? formatInstant(*instant) : QJsonValue();
}

QJsonValue nonEmptyOrNull(const QString &text) { return text.isEmpty() ? QJsonValue() : text; }

QJsonValue numberOrNull(const std::optional<qint64> &number) { return number ? *number : QJsonValue(); }

QString weekdayName(int day) { return QLocale::c().dayName(day).toLower(); }

QString formatInstant(Instant instant) { return OffsetDateTime{instant, {}}.toRfc3339(); }

QString formatEntryCount(qint64 count) { return (count == 1 ? u"%1 entry"_s : u"%1 entries"_s).arg(count); }

QString formatRecordCount(qint64 count) { return (count == 1 ? u"%1 record"_s : u"%1 records"_s).arg(count); }

QString formatChangeCount(qint64 count) { return (count == 1 ? u"%1 change"_s : u"%1 changes"_s).arg(count); }

} // namespace daybook
