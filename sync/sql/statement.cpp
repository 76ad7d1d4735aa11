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
    m_connection.giveBack(m_sql, std::move(m_query));
}

/// Again while another connection writes, as long as there is patience. Whoever ends the thread has little.
bool Statement::execute()
{
    const auto patience = [this] {
        const Milliseconds usual = m_connection.patience();
        return QThread::currentThread()->isInterruptionRequested()
                   ? std::min<Milliseconds>(usual, std::chrono::seconds(1))
                   : usual;
    };
    QElapsedTimer waited;
    waited.start();
    while (!m_query.exec()) {
        if (m_query.lastError().nativeErrorCode().isEmpty())
            m_query.prepare(m_sql); // it never was, and this says why
        if (storeError(m_query.lastError()).kind != ErrorKind::StoreBusy ||
            waited.hasExpired(patience().count()))
            return false;
    }
    return true;
}

Result<int> Statement::run()
{
    if (!execute())
        return storeError(m_query.lastError());
    return m_query.numRowsAffected();
}

Result<bool> Statement::next()
{
    if (!m_executed && !execute())
        return storeError(m_query.lastError());
    m_executed = true;
    if (m_query.next())
        return true;
    if (m_query.lastError().isValid())
        return storeError(m_query.lastError());
    return false;
}

} // namespace daybook
