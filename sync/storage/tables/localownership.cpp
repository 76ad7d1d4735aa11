#include "sync/storage/tables/localownership.h"

#include "sync/storage/schema/collectiontable.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/tables/accountrepository.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Followed by the id of a period, forms the `meta` key whose value is the id of the owner.
constexpr QLatin1StringView periodOwnerKeyPrefix("local_owner_");

Result<QString> currentLocalPeriod(Connection &connection)
{
    TRY_ASSIGN(const auto period,
               selectFirst(connection, u"SELECT value FROM meta WHERE key = ?"_s, readText, localPeriodKey));
    return period ? Result<QString>(*period) : AccountRepository(connection).installId();
}

Result<AccountId> readOwner(const Statement &row) { return AccountId(row.number(0)); }

} // namespace

Result<void> endLocalPeriod(Connection &database, Transaction &, AccountId owner)
{
    TRY_ASSIGN(const QString period, currentLocalPeriod(database));
    return execute(database, u"INSERT OR REPLACE INTO meta VALUES (? || ?, ?), (?, hex(randomblob(16)))"_s,
                   periodOwnerKeyPrefix, period, owner, localPeriodKey);
}

Result<void> reassignLocalPeriods(Connection &database, Transaction &, AccountId source, AccountId target)
{
    return execute(database, u"UPDATE meta SET value = ? WHERE key GLOB ? || '*' AND value = ?"_s, target,
                   periodOwnerKeyPrefix, source);
}

Result<void> addLocalPeriods(Connection &database, Transaction &, const Account &owner,
                             const QStringList &periods)
{
    const QString sql = u"INSERT OR IGNORE INTO meta VALUES (?, ?)"_s;
    for (const QString &period : periods)
        TRY(owner.isLocalOnly() ? execute(database, sql, localPeriodKey, period)
                                : execute(database, sql, QString(periodOwnerKeyPrefix + period), owner.id));
    return {};
}

Result<void> copyLocalPeriodOwners(Connection &database)
{
    TRY(execute(database,
                u"INSERT OR IGNORE INTO main.accounts "
                "(account_id, server_origin, server_account_id, username, display_name, signed_in) "
                "SELECT account_id, server_origin, server_account_id, username, display_name, 0 "
                "FROM copy.accounts JOIN copy.meta ON key GLOB ? || '*' AND value = account_id "
                "WHERE server_account_id NOT IN (SELECT server_account_id FROM main.accounts)"_s,
                periodOwnerKeyPrefix));
    return execute(database,
                   u"INSERT OR IGNORE INTO main.meta SELECT key, kept.account_id FROM copy.meta "
                   "JOIN copy.accounts owner ON key GLOB ? || '*' AND value = owner.account_id "
                   "JOIN main.accounts kept USING (server_account_id)"_s,
                   periodOwnerKeyPrefix);
}

Result<std::optional<AccountId>> localRecordOwner(Connection &database, Connection &copy)
{
    TRY_ASSIGN(const QString period, currentLocalPeriod(copy));
    return selectFirst(database, u"SELECT value FROM meta WHERE key = ? || ?"_s, readOwner,
                       periodOwnerKeyPrefix, period);
}

Result<QSet<RecordId>> localRecordsOfOtherUsers(Connection &database, Connection &copy, const Schema &schema,
                                                AccountId account)
{
    const QString records = allRecordsSql(schema, u"account_id, local_id"_s);
    TRY_ASSIGN(const Account localOnly, AccountRepository(copy).localOnly());
    const auto readId = [](const Statement &row) -> Result<RecordId> { return row.id<RecordId>(0); };
    TRY_ASSIGN(const auto ids, selectAll(copy, u"SELECT local_id FROM %1 WHERE account_id = ?"_s.arg(records),
                                         readId, localOnly.id));
    TRY_ASSIGN(const auto sources, AccountRepository(database).transferSources(account));
    const auto isOtherUser = [&](AccountId id) { return id != account && !sources.contains(id); };
    TRY_ASSIGN(const auto owner, localRecordOwner(database, copy));
    if (owner && isOtherUser(*owner))
        return QSet<RecordId>(ids.begin(), ids.end());

    // An interrupted transfer has not ended the period. A record that only other
    // users have, or have deleted, is evidence of such a transfer, unless another account had its id before.
    QStringList conditions;
    for (const QString &table : {records, u"record_tombstones"_s, u"record_history"_s})
        conditions +=
            u"EXISTS (SELECT 1 FROM %1 WHERE account_id = a.account_id AND local_id = ?)"_s.arg(table);
    const QString holdersSql =
        u"SELECT account_id FROM accounts a WHERE %1"_s.arg(conditions.join(" OR "_L1));
    QSet<RecordId> heldByOthers;
    bool wasTransferred = false;
    for (const RecordId &id : ids) {
        TRY_ASSIGN(const auto holders, selectAll(database, holdersSql, readOwner, id, id, id));
        if (std::ranges::none_of(holders, isOtherUser))
            continue;
        heldByOthers.insert(id);
        if (!wasTransferred && std::ranges::all_of(holders, isOtherUser)) {
            TRY_ASSIGN(const auto earlierHolders, selectAll(copy, holdersSql, readOwner, id, id, id));
            wasTransferred = earlierHolders.size() == 1;
        }
    }
    return wasTransferred ? heldByOthers : QSet<RecordId>();
}

} // namespace daybook
