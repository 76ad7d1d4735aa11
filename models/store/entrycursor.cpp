#include "models/store/entrycursor.h"

#include "sync/sql/statement.h"
#include "sync/store/recordtable.h"

namespace daybook {

namespace {

constexpr qint64 entriesPerPage = 500;

} // namespace

Result<std::unique_ptr<EntryWalk>> EntryWalk::begin(const QString &databasePath, AccountId account)
{
    auto connection = Connection::open(databasePath);
    if (!connection)
        return connection.error();
    auto moment = ReadTransaction::begin(**connection);
    if (!moment)
        return moment.error();
    return std::unique_ptr<EntryWalk>(new EntryWalk(*std::move(connection), *std::move(moment), account));
}

EntryWalk::EntryWalk(std::unique_ptr<Connection> connection, ReadTransaction moment, AccountId account)
    : m_connection(std::move(connection)),
      m_moment(std::move(moment)),
      m_account(account)
{
}

Result<QList<Entry>> EntryWalk::next()
{
    auto page = selectAll(*m_connection,
                          QStringLiteral("SELECT %1 FROM entries WHERE account_id = ? AND deleted = 0 "
                                         "AND position > ? ORDER BY position LIMIT ?")
                              .arg(entryColumns()),
                          readEntry, m_account, m_last, entriesPerPage);
    if (page && !page->isEmpty())
        m_last = page->last().position;
    return page;
}

} // namespace daybook
