#include "sync/storage/maintenance/housekeeping.h"

#include "sync/storage/retention.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/tables/opendatabase.h"

namespace daybook {

using namespace Qt::StringLiterals;

Result<void> purgeExpiredData(const DatabaseHandle &database, const Progress &progress)
{
    constexpr int rowsPerTransaction = 400;
    TRY_ASSIGN(auto connection, openDatabase(database.path, database.schema));
    TRY_ASSIGN(const auto accounts, selectAll(*connection, u"SELECT account_id FROM accounts"_s, readNumber));

    for (const qint64 account : accounts) {
        TRY_ASSIGN(const auto context,
                   StoreContext::open(std::move(connection), database.withAccount(AccountId(account))));
        Retention retention(*context);
        while (!progress.isCanceled()) {
            TRY_ASSIGN(const auto hasMore, retention.step(rowsPerTransaction));
            if (!hasMore)
                break;
            context->connection->yieldWriteLock();
        }
        connection = std::move(context->connection); // Each new connection would parse the schema again.
    }
    return {};
}

} // namespace daybook
