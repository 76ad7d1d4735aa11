#include "models/store/trendquery.h"

#include "sync/sql/statement.h"

#include <limits>

namespace daybook {

namespace {

constexpr int cancelCheckInterval = 4096;

/// Returns a query for \p columns that uses the category index. \p suffix is appended to `ORDER BY position`.
QString selectTrendSql(const char *columns, const char *suffix)
{
    return QStringLiteral("SELECT %1 FROM entries WHERE account_id = ? AND deleted = 0 AND category = ? "
                          "AND position BETWEEN ? AND ? ORDER BY position %2")
        .arg(QLatin1StringView(columns), QLatin1StringView(suffix));
}

/// Returns the lowest `entries.position` for the instant \p at.
qint64 positionOf(Instant at) { return toEpochMilliseconds(at) * 32768; }

Result<Instant> readInstant(const Statement &row) { return row.instant(0); }

} // namespace

Result<Trend> readTrend(Connection &connection, AccountId account, const TrendRange &range,
                        const std::function<bool()> &shouldContinue)
{
    using PositionLimits = std::numeric_limits<qint64>;
    const QVariantList parameters{toColumn(account), toColumn(range.category),
                                  range.from ? positionOf(*range.from) : PositionLimits::min(),
                                  range.until ? positionOf(*range.until) - 1 : PositionLimits::max()};
    TRY_ASSIGN(const auto first,
               selectFirst(connection, selectTrendSql("recorded_at", "LIMIT 1"), readInstant, parameters));
    TRY_ASSIGN(const auto last, selectFirst(connection, selectTrendSql("recorded_at", "DESC LIMIT 1"),
                                            readInstant, parameters));
    if (!first || !last)
        return Trend();

    M4Downsampler downsampler(*first, *last);
    Statement values(connection, selectTrendSql("position, recorded_at, recorded_offset, value", ""));
    values.bind(parameters);
    for (qint64 count = 1; count % cancelCheckInterval != 0 || shouldContinue(); ++count) {
        TRY_ASSIGN(const auto hasRow, values.next());
        if (!hasRow)
            break;
        TRY_ASSIGN(const auto value, Decimal::fromThousandths(values.number(3)));
        downsampler.add(
            {{values.number(0)}, {values.instant(1), std::chrono::minutes(values.number(2))}, value});
    }
    return downsampler.finish();
}

} // namespace daybook
