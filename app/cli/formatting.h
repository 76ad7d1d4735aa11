#pragma once

#include "models/recurring/rule/dueitem.h"
#include <DaybookSync/Clock>

#include <QJsonArray>
#include <QJsonObject>

#include <optional>

// Formats the times, counts and optional JSON values that all commands print.

namespace daybook {

QJsonValue timeOrNull(const std::optional<Instant> &instant);
QJsonValue nonEmptyOrNull(const QString &text);
QJsonValue numberOrNull(const std::optional<qint64> &number);

/// Returns an array with the result of `toJson(item, context...)` for each of the \p items.
template<typename T, typename... Context>
QJsonArray toJsonArray(const QList<T> &items, const Context &...context)
{
    QJsonArray array;
    for (const T &item : items)
        array.append(toJson(item, context...));
    return array;
}

/// Returns the English name of \p day in lowercase. Monday is 1.
QString weekdayName(int day);
/// Returns \p instant in RFC 3339 format, in UTC.
QString formatInstant(Instant instant);
/// Returns "1 entry" or, for example, "2 entries".
QString formatEntryCount(qint64 count);
/// Formats a \p count that includes trackers and settings as well as entries.
QString formatRecordCount(qint64 count);
/// Returns "1 change" or, for example, "2 changes".
QString formatChangeCount(qint64 count);

} // namespace daybook
