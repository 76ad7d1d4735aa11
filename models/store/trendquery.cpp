#include "models/store/trendquery.h"

#include "sync/sql/statement.h"

#include <limits>

namespace daybook {

namespace {

constexpr int valuesAtOnce = 4096;

/// `SELECT` … in the order of time, by way of the index of categories.
QString select(const char *columns, const char *order)
{
    return QStringLiteral("SELECT %1 FROM entries WHERE account_id = ? AND deleted = 0 AND category = ? "
                          "AND position BETWEEN ? AND ? ORDER BY position %2")
        .arg(QLatin1StringView(columns), QLatin1StringView(order));
}

/// The lowest position of an instant; see the table `entries`.
qint64 positionOf(Instant at) { return toEpochMilliseconds(at) * 32768; }

Result<Instant> readInstant(const Statement &row) { return row.instant(0); }

} // namespace

Result<Trend> readTrend(Connection &connection, AccountId account, const TrendRange &range,
                        const std::function<bool()> &goesOn)
{
    using Position = std::numeric_limits<qint64>;
    const QVariantList wanted{toColumn(account), toColumn(range.category),
                              range.from ? positionOf(*range.from) : Position::min(),
                              range.until ? positionOf(*range.until) - 1 : Position::max()};
    const auto first = selectFirst(connection, select("recorded_at", "LIMIT 1"), readInstant, wanted);
    const auto last = selectFirst(connection, select("recorded_at", "DESC LIMIT 1"), readInstant, wanted);
    if (!first || !last)
        return first ? last.error() : first.error();
    if (!*first || !*last)
        return Trend();

    TrendThinner thinner(**first, **last);
    Statement values(connection, select("position, recorded_at, recorded_offset, value", ""));
    values.bind(wanted);
    for (qint64 count = 1; count % valuesAtOnce != 0 || goesOn(); ++count) {
        const Result<bool> more = values.next();
        if (!more)
            return more.error();
        if (!*more)
            break;
        const auto value = DecimalValue::fromThousandths(values.number(3));
        if (!value)
            return value.error();
        thinner.add(
            {{values.number(0)}, {values.instant(1), std::chrono::minutes(values.number(2))}, *value});
    }
    return thinner.take();
}

} // namespace daybook
