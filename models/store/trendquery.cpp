#include "models/store/trendquery.h"

#include "sync/sql/statement.h"

#include <limits>

namespace daybook {

namespace {

constexpr int cancelCheckInterval = 4096;

/// Returns a query for \p columns that uses the category index. \p suffix follows `ORDER BY recorded_at`.
QString selectTrendSql(const char *columns, const char *suffix)
{
    return QStringLiteral("SELECT %1 FROM entries WHERE account_id = ? AND deleted = 0 AND category = ? "
                          "AND recorded_at >= ? AND recorded_at < ? ORDER BY recorded_at%2")
        .arg(QLatin1StringView(columns), QLatin1StringView(suffix));
}

Result<Instant> readInstant(const Statement &row) { return row.instant(0); }

} // namespace

Result<Trend> readTrend(Connection &connection, AccountId account, const TrendRange &range,
                        const std::function<bool()> &shouldContinue)
{
    using TimeLimits = std::numeric_limits<qint64>;
    const QVariantList parameters{toColumn(account), toColumn(range.category),
                                  range.from ? toColumn(*range.from) : QVariant(TimeLimits::min()),
                                  range.until ? toColumn(*range.until) : QVariant(TimeLimits::max())};
    TRY_ASSIGN(const auto first,
               selectFirst(connection, selectTrendSql("recorded_at", " LIMIT 1"), readInstant, parameters));
    TRY_ASSIGN(const auto last, selectFirst(connection, selectTrendSql("recorded_at", " DESC LIMIT 1"),
                                            readInstant, parameters));
    if (!first || !last)
        return Trend();

    M4Downsampler downsampler(*first, *last);
    Statement values(connection,
                     selectTrendSql("local_id, recorded_at, recorded_at_offset, value", ", record_key"));
    values.bind(parameters);
    for (qint64 count = 1; count % cancelCheckInterval != 0 || shouldContinue(); ++count) {
        TRY_ASSIGN(const auto hasRow, values.next());
        if (!hasRow)
            break;
        TRY_ASSIGN(const auto value, Decimal::fromThousandths(values.number(3)));
        downsampler.add(
            {values.id<RecordId>(0), {values.instant(1), std::chrono::minutes(values.number(2))}, value});
    }
    return downsampler.finish();
}

} // namespace daybook
