#include "models/store/entrycursor.h"

#include "sync/sql/statement.h"
#include "sync/store/recordtable.h"

namespace daybook {

namespace {

constexpr qint64 entriesPerPage = 500;

} // namespace

Result<std::unique_ptr<EntryCursor>> EntryCursor::open(const QString &databasePath, AccountId account)
{
    TRY_ASSIGN(auto connection, Connection::open(databasePath));
    TRY_ASSIGN(auto snapshot, ReadTransaction::begin(*connection));
    return std::unique_ptr<EntryCursor>(new EntryCursor(std::move(connection), std::move(snapshot), account));
}

EntryCursor::EntryCursor(std::unique_ptr<Connection> connection, ReadTransaction snapshot, AccountId account)
    : m_connection(std::move(connection)),
      m_snapshot(std::move(snapshot)),
      m_account(account)
{
}

Result<QList<Entry>> EntryCursor::next()
{
    auto page = selectAll(*m_connection,
                          QStringLiteral("SELECT %1 FROM entries WHERE account_id = ? AND deleted = 0 "
                                         "AND position > ? ORDER BY position LIMIT ?")
                              .arg(entryColumns()),
                          readEntry, m_account, m_lastPosition, entriesPerPage);
    if (page && !page->isEmpty())
        m_lastPosition = page->last().position;
    return page;
}

} // namespace daybook
