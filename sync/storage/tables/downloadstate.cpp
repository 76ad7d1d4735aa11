#include "sync/storage/tables/downloadstate.h"

#include "sync/storage/sql/statement.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Followed by an account id, forms the `meta` key that marks a cursor as preceding the end of the feed.
constexpr QLatin1StringView partialDownloadKeyPrefix("partial_download_");

} // namespace

QString isDownloadCompleteSql(AccountId account)
{
    return u"(SELECT change_cursor <> '' AND NOT EXISTS (SELECT 1 FROM meta WHERE key = '%1%2') "
           "FROM accounts WHERE account_id = %2)"_s.arg(partialDownloadKeyPrefix,
                                                        QString::number(account.key()));
}

Result<bool> isDownloadComplete(Connection &connection, AccountId account)
{
    return selectOne(connection, "SELECT "_L1 + isDownloadCompleteSql(account),
                     [](const Statement &row) -> Result<bool> { return row.flag(0); });
}

Result<void> setDownloadComplete(Connection &connection, Transaction &, AccountId account, bool isComplete)
{
    return execute(connection,
                   isComplete ? u"DELETE FROM meta WHERE key = ? || ?"_s
                              : u"INSERT OR IGNORE INTO meta SELECT ? || account_id, '' FROM accounts "
                                "WHERE account_id = ? AND change_cursor <> ''"_s,
                   partialDownloadKeyPrefix, account);
}

} // namespace daybook
