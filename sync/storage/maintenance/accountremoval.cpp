#include "sync/storage/maintenance/accountremoval.h"

#include "sync/storage/maintenance/dailysnapshot_p.h"
#include "sync/storage/maintenance/secureerase.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/accountrepository.h"
#include "sync/storage/tables/localownership.h"
#include "sync/storage/tables/opendatabase.h"

#include <QCryptographicHash>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Followed by an account id, forms the `meta` key of the account's record ids, a JSON array of hex strings.
constexpr QLatin1StringView removedRecordsKeyPrefix("removed_records_");
/// Followed by an account id, forms the `meta` key of the usernameDigest() of the account.
constexpr QLatin1StringView removedUserKeyPrefix("removed_user_");

/// An account whose rows are deleted from the database, but not yet from the snapshots.
struct RemovedAccount
{
    Account account;
    QString recordIds; ///< see removedRecordsKeyPrefix
    QString user;      ///< see removedUserKeyPrefix
};

/// Identifies the accounts that can replace each other, without keeping the username in the file.
QString usernameDigest(const Account &account)
{
    return QString::fromLatin1(
        QCryptographicHash::hash(account.username.toCaseFolded().toUtf8(), QCryptographicHash::Sha256)
            .toHex());
}

/// A table whose rows belong to accounts.
struct AccountTable
{
    QString name;           ///< quoted
    QString recordIdColumn; ///< empty if the rows do not refer to records
};

/// Returns the tables that have an `account_id`, except `accounts`. Reads the file's own schema, so that no
/// table or collection can be missed.
Result<QList<AccountTable>> accountTables(Connection &connection)
{
    const auto readTable = [](const Statement &row) -> Result<AccountTable> {
        return AccountTable{u'"' + row.text(0) + u'"', row.text(1)};
    };
    return selectAll(connection,
                     u"SELECT t.name, max(iif(c.name IN ('local_id', 'local_entity_id'), c.name, '')) "
                     "FROM sqlite_schema t, pragma_table_info(t.name) c "
                     "WHERE t.type = 'table' AND t.name <> 'accounts' "
                     "GROUP BY t.name HAVING sum(c.name = 'account_id')"_s,
                     readTable);
}

/// Stores the ids of the records that only account \p id has. An older snapshot may contain these records in
/// the account from which they were transferred.
Result<void> storeRecordIds(Connection &connection, Transaction &, const QList<AccountTable> &tables,
                            AccountId id)
{
    QStringList selects;
    for (const AccountTable &table : tables)
        if (!table.recordIdColumn.isEmpty())
            selects += u"SELECT account_id, %1 AS id FROM %2"_s.arg(table.recordIdColumn, table.name);
    return execute(connection,
                   u"INSERT OR REPLACE INTO meta SELECT ? || ?, json_group_array(hex(id)) "
                   "FROM (SELECT id FROM (%1) GROUP BY id HAVING min(account_id = ?))"_s.arg(
                       selects.join(" UNION ALL "_L1)),
                   removedRecordsKeyPrefix, id, id);
}

/// Deletes the rows of account \p id in one transaction. Afterwards, foreign keys reject the writes of any
/// process that still uses the account.
Result<void> deleteAccountRows(Connection &connection, AccountId id)
{
    return runInTransaction(connection, [&](Transaction &transaction) -> Result<void> {
        AccountRepository accounts(connection);
        TRY(execute(connection, u"PRAGMA defer_foreign_keys = ON"_s));
        const auto account = accounts.byId(id); // An interrupted removal may have deleted the row.
        TRY_ASSIGN(const bool isRemoved, accounts.removeIfScheduled(transaction, id));
        if (!isRemoved)
            return {};
        TRY(account);
        TRY(execute(connection, u"INSERT OR REPLACE INTO meta VALUES (? || ?, ?)"_s, removedUserKeyPrefix, id,
                    usernameDigest(*account)));
        TRY_ASSIGN(const auto tables, accountTables(connection));
        TRY(storeRecordIds(connection, transaction, tables, id));
        for (const AccountTable &table : tables)
            TRY(execute(connection, u"DELETE FROM %1 WHERE account_id = ?"_s.arg(table.name), id));
        return {};
    });
}

/// Rewrites the database and empties the WAL. `PRAGMA secure_delete` is not sufficient, because SQLite can
/// leave copies of rows in the unused part of a page when it rebalances a b-tree.
Result<void> rewriteDatabase(Connection &connection)
{
    TRY(truncateWal(connection)); // While a reader blocks this, each VACUUM would only enlarge the WAL.
    TRY(execute(connection, u"VACUUM"_s));
    return truncateWal(connection);
}

/// Deletes \p removed from \p snapshot, and its records from the accounts that may have had them before a
/// transfer. \p localOwner is the localRecordOwner() of the snapshot.
Result<void> deleteSnapshotRows(Connection &snapshot, Transaction &, const RemovedAccount &removed,
                                std::optional<AccountId> localOwner)
{
    const Account &account = removed.account;
    TRY(execute(snapshot, u"PRAGMA defer_foreign_keys = ON"_s));
    TRY_ASSIGN(auto tables, accountTables(snapshot));
    TRY_ASSIGN(const Account localOnly, AccountRepository(snapshot).localOnly());
    if (localOwner == account.id) {
        for (const AccountTable &table : std::as_const(tables))
            TRY(execute(snapshot, u"DELETE FROM %1 WHERE account_id = ?"_s.arg(table.name), localOnly.id));
    }
    // Another user can have a record with the same id, such as an imported row, that the database has lost.
    TRY_ASSIGN(auto sources, AccountRepository(snapshot).serverAccounts());
    sources.removeIf([&removed](const Account &other) {
        return other.username.isEmpty() || usernameDigest(other) != removed.user;
    });
    if (!localOwner)
        sources += localOnly;
    tables.append({u"accounts"_s, {}});
    for (const AccountTable &table : std::as_const(tables)) {
        // The account may have had another address. If the database was recreated, it had another local id.
        TRY(execute(
            snapshot,
            u"DELETE FROM %1 WHERE account_id IN (SELECT account_id FROM accounts "
            "WHERE server_account_id = ? AND (server_origin = ? OR account_id = ?))"_s.arg(table.name),
            account.serverAccountId, account.serverOrigin, account.id));
        if (table.recordIdColumn.isEmpty())
            continue;
        for (const Account &source : std::as_const(sources))
            TRY(execute(
                snapshot,
                u"DELETE FROM %1 WHERE account_id = ? "
                "AND hex(%2) IN (SELECT value FROM json_each(?))"_s.arg(table.name, table.recordIdColumn),
                source.id, removed.recordIds));
    }
    return {};
}

/// Erases \p accounts from the snapshots.
Result<void> eraseFromCopies(Connection &connection, const DatabaseHandle &database,
                             const QList<Account> &accounts)
{
    const QString select = u"SELECT value FROM meta WHERE key = ? || ?"_s;
    QList<RemovedAccount> removals;
    for (const Account &account : accounts) {
        TRY_ASSIGN(const auto ids,
                   selectFirst(connection, select, readText, removedRecordsKeyPrefix, account.id));
        TRY_ASSIGN(const auto user,
                   selectFirst(connection, select, readText, removedUserKeyPrefix, account.id));
        removals.append({account, ids.value_or(u"[]"_s), user.value_or(QString())});
    }
    return eraseFromSnapshots(database, [&](Connection &snapshot) {
        return runInTransaction(snapshot, [&](Transaction &transaction) -> Result<void> {
            TRY_ASSIGN(const auto owner, localRecordOwner(connection, snapshot));
            for (const RemovedAccount &removed : std::as_const(removals))
                TRY(deleteSnapshotRows(snapshot, transaction, removed, owner));
            return {};
        });
    });
}

} // namespace

Result<void> finishPendingRemovals(const DatabaseHandle &database)
{
    TRY_ASSIGN(const auto connection, openDatabase(database.path, database.schema));
    AccountRepository repository(*connection);
    TRY_ASSIGN(const auto scheduled, repository.pendingRemovals());
    for (const Account &account : scheduled)
        TRY(deleteAccountRows(*connection, account.id));
    // A sign-in may have canceled a removal, and another process may have scheduled a new one.
    TRY_ASSIGN(auto accounts, repository.pendingRemovals());
    accounts.removeIf([&scheduled](const Account &account) { return !scheduled.contains(account); });
    if (accounts.isEmpty())
        return {};

    const auto rewritten = rewriteDatabase(*connection); // Erase the copies even if a reader blocks this.
    TRY(eraseFromCopies(*connection, database, accounts));
    TRY(rewritten);
    return runInTransaction(*connection, [&](Transaction &transaction) -> Result<void> {
        for (const Account &account : std::as_const(accounts)) {
            TRY(execute(*connection, u"DELETE FROM meta WHERE key IN (? || ?, ? || ?)"_s,
                        removedRecordsKeyPrefix, account.id, removedUserKeyPrefix, account.id));
            TRY(repository.clearPendingRemoval(transaction, account.id));
        }
        return {};
    });
}

} // namespace daybook
