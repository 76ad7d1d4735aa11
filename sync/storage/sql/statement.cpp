#include "sync/storage/sql/statement.h"

#include "sync/internal/locks/databaselock.h"
#include "sync/storage/sql/connection.h"
#include "sync/storage/sql/sqlerror.h"

#include <QElapsedTimer>
#include <QSqlError>
#include <QThread>

#include <algorithm>
#include <array>
#include <cerrno>
#include <utility>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns true if \p sql writes to the main database, or runs a checkpoint. QSqlQuery does not tell.
bool isWritingSql(QStringView sql)
{
    static constexpr std::array beginnings{"BEGIN IMMEDIATE"_L1,
                                           "INSERT"_L1,
                                           "UPDATE"_L1,
                                           "DELETE"_L1,
                                           "REPLACE"_L1,
                                           "CREATE"_L1,
                                           "ALTER"_L1,
                                           "DROP"_L1,
                                           "PRAGMA wal_checkpoint"_L1,
                                           "PRAGMA incremental_vacuum"_L1,
                                           "PRAGMA application_id ="_L1,
                                           "PRAGMA auto_vacuum ="_L1,
                                           "PRAGMA user_version ="_L1};
    sql = sql.trimmed();
    return !sql.startsWith("SELECT"_L1) &&
           (sql == "VACUUM"_L1 ||
            std::ranges::any_of(beginnings, [sql](QLatin1StringView text) { return sql.startsWith(text); }));
}

} // namespace

/// SQLite strips a leading byte order mark from UTF-16 text, so an extra mark is prepended to text that
/// starts with U+FEFF or U+FFFE.
QVariant toColumn(const QString &text)
{
    if (text.isNull())
        return QString(""_L1);
    return text.startsWith(QChar(0xFEFF)) || text.startsWith(QChar(0xFFFE)) ? QChar(0xFEFF) + text : text;
}

QVariant toColumn(const QList<qint64> &numbers)
{
    std::string list;
    for (const qint64 number : numbers)
        list.append(list.empty() ? "" : ",").append(std::to_string(number));
    return QString::fromStdString('[' + list + ']');
}

/// Retries on SQLITE_BUSY until the busy timeout expires. The timeout drops to 1 s once thread interruption
/// is requested.
template<typename Call>
Result<void> Statement::retryWhileBusy(const Call &call)
{
    const auto timeout = [this] {
        const Milliseconds busyTimeout = m_connection.busyTimeout();
        return QThread::currentThread()->isInterruptionRequested()
                   ? std::min<Milliseconds>(busyTimeout, std::chrono::seconds(1))
                   : busyTimeout;
    };
    QElapsedTimer timer;
    timer.start();
    for (;;) {
        errno = 0;
        Result<void> result = call();
        if (result || result.error().kind != ErrorKind::StoreBusy || timer.hasExpired(timeout().count()))
            return result;
        // Poll often at first, because most transactions take only a few milliseconds.
        QThread::usleep(timer.hasExpired(100) ? 1000 : 50);
    }
}

/// Returns the error of the latest call on the query, unless that call \p hasSucceeded.
Result<void> Statement::toResult(bool hasSucceeded)
{
    const int systemError = errno;
    return hasSucceeded ? Result<void>() : m_connection.handleError(m_query.lastError(), systemError);
}

Statement::Statement(Connection &connection, const QString &sql)
    : m_connection(connection),
      m_sql(sql),
      m_query(connection.takePrepared(sql)),
      m_boundCount(m_query.boundValues().size())
{
    if (m_query.lastQuery().isEmpty())
        m_preparation = retryWhileBusy([this] { return toResult(m_query.prepare(m_sql)); });
}

Statement::~Statement()
{
    m_query.finish();
    if (m_hasWriteLock && !m_connection.m_writeStatus) // A Transaction keeps the lock of its BEGIN statement.
        m_connection.finishWrite();
    m_connection.cachePrepared(m_sql, std::move(m_query));
}

/// A cached query keeps its values. Most of them repeat from row to row, and comparing a value is much faster
/// than QSqlQuery::bindValue(). A double is always bound, because QVariant compares it with a tolerance.
void Statement::bindValue(int position, const QVariant &value)
{
    const QVariant bound = m_query.boundValue(position);
    if (position >= m_boundCount || bound.metaType() != value.metaType() || bound != value ||
        value.metaType() == QMetaType::fromType<double>())
        m_query.bindValue(position, value);
}

QByteArray Statement::bytes(int column) const
{
    const QVariant value = m_query.value(column);
    return value.isNull() ? QByteArray() : value.toByteArray(); // Qt would convert NULL from a QString.
}

Result<void> Statement::execute()
{
    TRY(m_preparation);
    TRY(m_connection.m_inserts.flushBefore(m_sql));
    if (!m_connection.m_writeStatus && !m_connection.m_isInReadTransaction && isWritingSql(m_sql))
        return retryWhileBusy([this] { return executeWithWriteLock(); });
    return retryWhileBusy([this] { return toResult(m_query.exec()); });
}

Result<void> Statement::executeWithWriteLock()
{
    if (!m_connection.m_lock->tryLockForWriting())
        return busyError();
    const bool mustWait =
        m_sql.startsWith("PRAGMA wal_checkpoint"_L1) && m_connection.m_lock->isCheckpointRunning();
    Result<void> result = mustWait ? busyError() : toResult(m_query.exec());
    m_hasWriteLock = result.has_value();
    if (!m_hasWriteLock)
        m_connection.m_lock->unlockForWriting();
    return result;
}

Result<int> Statement::run()
{
    TRY(execute());
    TRY(m_connection.checkUnchanged());
    return m_query.numRowsAffected();
}

Result<bool> Statement::next()
{
    errno = 0;
    if (!m_executed)
        TRY(execute());
    m_executed = true;
    const bool hasRow = m_query.next();
    const int systemError = errno;
    // `PRAGMA integrity_check` succeeds after a failed read, and lists the page as damaged.
    if (isDeviceError(systemError) || (!hasRow && m_query.lastError().isValid()))
        return m_connection.handleError(m_query.lastError(), systemError);
    TRY(m_connection.checkUnchanged());
    return hasRow;
}

} // namespace daybook
