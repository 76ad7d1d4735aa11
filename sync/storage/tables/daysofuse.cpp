#include "sync/storage/tables/daysofuse.h"

#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

QString daysSinceEpochText(Instant time)
{
    return QString::number(std::chrono::floor<std::chrono::days>(time).time_since_epoch().count());
}

/// Returns distinct days in the order of their latest use.
Result<QStringList> readDaysOfUse(Connection &connection)
{
    TRY_ASSIGN(const auto text,
               selectFirst(connection, u"SELECT value FROM meta WHERE key = 'days_of_use'"_s, readText));
    return text ? text->split(u' ') : QStringList();
}

} // namespace

Result<void> recordDayOfUse(Connection &connection, Transaction &transaction, Instant now)
{
    if (std::exchange(transaction.hasRecordedDayOfUse, true))
        return {};
    TRY_ASSIGN(auto days, readDaysOfUse(connection));
    const QString today = daysSinceEpochText(now);
    if (days.endsWith(today))
        return {};
    days.removeAll(today);
    days = days.last(std::min<qsizetype>(days.size(), retainedDaysOfUse)) << today;
    return execute(connection, u"INSERT OR REPLACE INTO meta VALUES ('days_of_use', ?)"_s, days.join(u' '));
}

Result<std::optional<Instant>> advanceRevisionExpiry(Connection &connection, Instant now)
{
    TRY_ASSIGN(auto days, readDaysOfUse(connection));
    if (!days.endsWith(daysSinceEpochText(now))) {
        TRY(runInTransaction(connection, [&](Transaction &transaction) {
            return recordDayOfUse(connection, transaction, now);
        }));
        TRY_ASSIGN(days, readDaysOfUse(connection));
    }
    if (days.size() <= retainedDaysOfUse)
        return std::optional<Instant>();
    Instant earliest = now;
    for (const QString &day : std::as_const(days))
        earliest = std::min(earliest, Instant(std::chrono::days(day.toInt())));
    return std::optional(earliest - Milliseconds(1));
}

} // namespace daybook
