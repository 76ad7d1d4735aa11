#include "sync/storage/sql/transaction.h"

#include "sync/internal/locks/databaselock.h"
#include "sync/internal/logging.h"
#include "sync/storage/sql/connection.h"
#include "sync/storage/sql/statement.h"

#include <mutex>
#include <utility>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

void rollBack(Connection &connection)
{
    // ROLLBACK fails harmlessly if SQLite has already rolled back, for example because the disk is full.
    if (const auto undone = execute(connection, u"ROLLBACK"_s); !undone)
        qCDebug(lcStore, "rollback: %ls", qUtf16Printable(undone.error().detail));
}

} // namespace

Result<Transaction> Transaction::begin(Connection &connection)
{
    const std::lock_guard turn(connection.m_turnstile);
    Statement statement(connection, u"BEGIN IMMEDIATE"_s);
    TRY(statement.run());
    connection.m_writeStatus.emplace();
    return Transaction(connection);
}

Transaction::Transaction(Transaction &&other) noexcept
    : m_connection(std::exchange(other.m_connection, nullptr))
{
}

Transaction::~Transaction()
{
    if (m_connection == nullptr)
        return;
    m_connection->m_writeStatus.reset();
    m_connection->m_inserts.clear();
    rollBack(*m_connection);
    m_connection->m_lock->unlockForWriting();
}

Result<void> Transaction::status() const { return m_connection->m_writeStatus.value_or(Result<void>()); }

Result<void> Transaction::insert(const InsertSql &sql, const QVariantList &values)
{
    return m_connection->m_inserts.add(sql, values);
}

Result<void> Transaction::commit()
{
    TRY(execute(*m_connection, u"COMMIT"_s));
    m_connection->finishWrite();
    m_connection->m_inserts.clear();
    std::exchange(m_connection, nullptr)->m_writeStatus.reset();
    return {};
}

Result<ReadTransaction> ReadTransaction::begin(Connection &connection)
{
    if (connection.m_writeStatus)
        return ReadTransaction(nullptr);
    TRY(execute(connection, u"BEGIN"_s));
    connection.m_isInReadTransaction = true;
    connection.m_lock->lockForReading();
    return ReadTransaction(&connection);
}

ReadTransaction::ReadTransaction(ReadTransaction &&other) noexcept
    : m_connection(std::exchange(other.m_connection, nullptr))
{
}

ReadTransaction::~ReadTransaction()
{
    if (m_connection == nullptr)
        return;
    rollBack(*m_connection);
    m_connection->m_lock->unlockForReading();
    m_connection->m_isInReadTransaction = false;
}

} // namespace daybook
