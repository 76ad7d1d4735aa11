#include "sync/server/storage/transaction.h"

namespace daybook::server {

Rows::~Rows()
{
    if (m_query != nullptr)
        m_query->finish();
}

bool Rows::next()
{
    if (m_query == nullptr)
        return false;
    if (m_query->next())
        return true;
    if (m_query->lastError().isValid())
        m_transaction.fail("reading rows", m_query->lastError());
    return false;
}

Rows Transaction::execute(const char *sql, std::initializer_list<QVariant> values)
{
    if (hasFailed())
        return {*this, nullptr};
    QSqlError error;
    QSqlQuery *query = m_database.prepared(sql, error);
    if (query == nullptr) {
        fail(sql, error);
        return {*this, nullptr};
    }
    int position = 0;
    for (const QVariant &value : values)
        query->bindValue(position++, m_database.toBindValue(value));
    if (!query->exec()) {
        fail(sql, query->lastError());
        query->finish();
        return {*this, nullptr};
    }
    return {*this, query};
}

bool Transaction::lock(const char *sql, std::initializer_list<QVariant> values)
{
    return !m_database.hasConcurrentWriters() || execute(sql, values).next();
}

bool Transaction::claim(const char *sql, std::initializer_list<QVariant> values)
{
    if (hasFailed())
        return false;
    if (m_hasClaimTimedOut)
        executeControl("SET LOCAL lock_timeout = 10");
    const bool isClaimed = execute(sql, values).hasAffectedRows();
    if (m_failure == Failure::LockTimeout)
        m_failure = Failure::ClaimTimeout;
    if (m_hasClaimTimedOut)
        executeControl("SET LOCAL lock_timeout = 2000"); // the session default
    return isClaimed;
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

void Transaction::fail(const char *sql, const QSqlError &error)
{
    m_failure = m_database.classifyError(sql, error);
}

void Transaction::requestRetry()
{
    if (!hasFailed())
        m_failure = Failure::Retryable;
}

} // namespace daybook::server
