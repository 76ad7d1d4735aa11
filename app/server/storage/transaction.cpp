#include "app/server/storage/transaction.h"

#include "sync/internal/logging.h"

namespace daybook::server {

bool Rows::next()
{
    if (m_results == nullptr)
        return false;
    if (m_results->next())
        return true;
    if (const auto failure = m_results->failure())
        m_transaction.fail(*failure);
    return false;
}

Rows Transaction::execute(const char *sql, std::initializer_list<SqlValue> values)
{
    return query(sql, values);
}

void Transaction::executeForRows(const MultiRowSql &sql, std::span<const SqlValue> values,
                                 const RowHandler &onRow)
{
    const qsizetype columnCount = QByteArrayView(sql.row).count('?');
    for (const qsizetype rowCount : {20, 1}) { // Two sizes keep the number of prepared statements small.
        const auto valueCount = std::size_t(rowCount * columnCount);
        if (values.size() < valueCount)
            continue;
        const QByteArray text =
            sql.prefix + QByteArrayList(rowCount, sql.row).join(sql.separator) + sql.suffix;
        for (; values.size() >= valueCount; values = values.subspan(valueCount)) {
            for (Rows rows = query(text.constData(), values.first(valueCount)); rows.next();)
                onRow(rows);
        }
    }
}

Rows Transaction::query(const char *sql, std::span<const SqlValue> values)
{
    if (hasFailed())
        return {*this, nullptr};
    auto results = m_database.query(sql, values);
    m_failure = results->failure();
    return {*this, hasFailed() ? nullptr : std::move(results)};
}

bool Transaction::admit(qint64 actorId)
{
    m_admittedWorker = workerOf(actorId);
    if (!hasFailed() && m_admission)
        m_failure = m_admission(actorId, m_admittedWorker);
    return !hasFailed();
}

qint64 Transaction::workerOf(qint64 actorId)
{
    if (!m_database.isDistributed())
        return 0;
    Rows rows = execute("SELECT groupid FROM pg_dist_placement WHERE shardid ="
                        " (SELECT get_shard_id_for_distribution_column('account_state', ?))",
                        {actorId});
    return rows.next() ? rows.integer(0) : 0;
}

bool Transaction::lock(const char *sql, std::initializer_list<SqlValue> values)
{
    return !m_database.hasConcurrentWriters() || execute(sql, values).next();
}

void Transaction::claim(const MultiRowSql &sql, std::span<const SqlValue> values, const RowHandler &onRow)
{
    if (hasFailed())
        return;
    if (m_hasClaimTimedOut)
        executeControl("SET LOCAL lock_timeout = 10");
    executeForRows(sql, values, onRow);
    if (m_failure == Failure::LockTimeout)
        m_failure = Failure::ClaimTimeout;
    if (m_hasClaimTimedOut)
        executeControl("SET LOCAL lock_timeout = 2000"); // as set by beginWrite()
}

std::optional<Failure> Transaction::withSavepoint(const std::function<void()> &body)
{
    executeControl("SAVEPOINT part");
    body();
    const std::optional<Failure> failure = m_failure;
    if (failure == Failure::InternalError || failure == Failure::ClaimTimeout) {
        m_failure.reset();
        executeControl("ROLLBACK TO part");
    }
    m_hasClaimTimedOut |= failure == Failure::ClaimTimeout;
    executeControl("RELEASE part");
    return m_failure ? m_failure : failure;
}

void Transaction::executeControl(const char *sql)
{
    if (!hasFailed())
        m_failure = m_database.execute(sql);
}

void Transaction::fail(Failure failure)
{
    if (!hasFailed())
        m_failure = failure;
}

void Transaction::failOnInvalidData()
{
    qCWarning(lcServer, "The database contains an invalid value. Run \"daybook-server check\".");
    fail(Failure::InternalError);
}

} // namespace daybook::server
