#include "sync/server/storage/transaction.h"

namespace daybook {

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
        m_transaction.spoil("reading rows", m_query->lastError());
    return false;
}

Rows StorageTransaction::execute(const char *sql, std::initializer_list<QVariant> values)
{
    if (isSpoiled())
        return {*this, nullptr};
    QSqlError error;
    QSqlQuery *query = m_database.prepared(sql, error);
    if (query == nullptr) {
        spoil(sql, error);
        return {*this, nullptr};
    }
    int position = 0;
    for (const QVariant &value : values)
        query->bindValue(position++, m_database.bindable(value));
    if (!query->exec()) {
        spoil(sql, query->lastError());
        query->finish();
        return {*this, nullptr};
    }
    return {*this, query};
}

bool StorageTransaction::lock(const char *sql, std::initializer_list<QVariant> values)
{
    return !m_database.isShared() || execute(sql, values).next();
}

bool StorageTransaction::claim(const char *sql, std::initializer_list<QVariant> values)
{
    if (isSpoiled())
        return false;
    if (m_hasWaited)
        control("SET LOCAL lock_timeout = 10");
    const bool isMine = execute(sql, values).changedSomething();
    if (m_failure == Failure::Locked)
        m_failure = Failure::Claimed;
    if (m_hasWaited)
        control("SET LOCAL lock_timeout = 2000"); // as for every other row
    return isMine;
}

std::optional<Failure> StorageTransaction::attempt(const std::function<void()> &part)
{
    control("SAVEPOINT part");
    part();
    const std::optional<Failure> failure = m_failure;
    if (failure == Failure::Fault || failure == Failure::Claimed) {
        m_failure.reset();
        control("ROLLBACK TO part");
    }
    m_hasWaited |= failure == Failure::Claimed;
    control("RELEASE part");
    return m_failure ? m_failure : failure;
}

void StorageTransaction::control(const char *sql)
{
    if (!isSpoiled())
        m_failure = m_database.execute(sql);
}

void StorageTransaction::spoil(const char *sql, const QSqlError &error)
{
    m_failure = m_database.failureOf(sql, error);
}

void StorageTransaction::runAgain()
{
    if (!isSpoiled())
        m_failure = Failure::Again;
}

} // namespace daybook
