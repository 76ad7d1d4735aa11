#include "sync/sql/statement.h"

#include "sync/sql/connection.h"
#include "sync/sql/sqlerror.h"

#include <QElapsedTimer>
#include <QSqlError>
#include <QThread>

#include <algorithm>
#include <utility>

namespace daybook {

/// SQLite takes one byte order mark off the UTF-16 it is given: text that begins like one gets it to lose.
QVariant toColumn(const QString &text)
{
    if (text.isNull())
        return QString(QLatin1String(""));
    return text.startsWith(QChar(0xFEFF)) || text.startsWith(QChar(0xFFFE)) ? QChar(0xFEFF) + text : text;
}

Statement::Statement(Connection &connection, const QString &sql)
    : m_connection(connection),
      m_sql(sql),
      m_query(connection.takePrepared(sql))
{
}

Statement::~Statement()
{
    m_query.finish();
    m_connection.cachePrepared(m_sql, std::move(m_query));
}

/// Again while another connection writes, as long as there is patience. Whoever ends the thread has little.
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
            m_query.prepare(m_sql); // it never was, and this says why
        if (fromSqlError(m_query.lastError()).kind != ErrorKind::StoreBusy ||
            timer.hasExpired(timeout().count()))
            return false;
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
