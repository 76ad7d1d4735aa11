#include "sync/sql/statement.h"

#include "sync/sql/connection.h"
#include "sync/sql/sqlerror.h"

#include <QElapsedTimer>
#include <QSqlError>
#include <QThread>

#include <algorithm>
#include <utility>

namespace daybook {

/// SQLite strips a leading byte order mark from UTF-16 text, so an extra mark is prepended to text that
/// starts with U+FEFF or U+FFFE.
QVariant toColumn(const QString &text)
{
    if (text.isNull())
        return QString(QLatin1String(""));
    return text.startsWith(QChar(0xFEFF)) || text.startsWith(QChar(0xFFFE)) ? QChar(0xFEFF) + text : text;
}

Statement::Statement(Connection &connection, const QString &sql)
    : m_connection(connection),
      m_sql(sql),
      m_query(connection.takePrepared(sql)),
      m_boundCount(m_query.boundValues().size())
{
}

Statement::~Statement()
{
    m_query.finish();
    m_connection.cachePrepared(m_sql, std::move(m_query));
}

/// A cached query keeps its values. Most of them repeat from row to row, and comparing a value is much faster
/// than QSqlQuery::bindValue().
void Statement::bindValue(int position, const QVariant &value)
{
    const QVariant bound = m_query.boundValue(position);
    if (position >= m_boundCount || bound.metaType() != value.metaType() || bound != value)
        m_query.bindValue(position, value);
}

/// Retries on SQLITE_BUSY until the busy timeout expires. The timeout drops to 1 s once thread interruption
/// is requested.
bool Statement::execute()
{
    const auto timeout = [this] {
        const Milliseconds busyTimeout = m_connection.busyTimeout();
        return QThread::currentThread()->isInterruptionRequested()
                   ? std::min<Milliseconds>(busyTimeout, std::chrono::seconds(1))
                   : busyTimeout;
    };
    QElapsedTimer timer;
    timer.start();
    while (!m_query.exec()) {
        if (m_query.lastError().nativeErrorCode().isEmpty())
            m_query.prepare(m_sql); // Preparation failed earlier; repeat it to get its error.
        if (fromSqlError(m_query.lastError()).kind != ErrorKind::StoreBusy ||
            timer.hasExpired(timeout().count()))
            return false;
        // Poll often at first, because most transactions take only a few milliseconds.
        QThread::usleep(timer.hasExpired(100) ? 1000 : 50);
    }
    return true;
}

Result<int> Statement::run()
{
    if (!execute())
        return fromSqlError(m_query.lastError());
    return m_query.numRowsAffected();
}

Result<bool> Statement::next()
{
    if (!m_executed && !execute())
        return fromSqlError(m_query.lastError());
    m_executed = true;
    if (m_query.next())
        return true;
    if (m_query.lastError().isValid())
        return fromSqlError(m_query.lastError());
    return false;
}

} // namespace daybook
