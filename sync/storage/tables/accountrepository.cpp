#include "sync/storage/tables/accountrepository.h"

#include "sync/storage/queue/backoffstate.h"
#include "sync/storage/schema/collectiontable.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/tables/downloadstate.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView selectAccountsSql(
    "SELECT account_id, server_origin, server_account_id, username, display_name, signed_in FROM accounts ");

Result<Account> readAccount(const Statement &row)
{
    return Account{AccountId(row.number(0)), row.text(1), row.text(2), row.text(3), row.text(4), row.flag(5)};
}

Result<AccountId> readAccountId(const Statement &row) { return AccountId(row.number(0)); }

/// Followed by an account id, forms the `meta` key that marks a session for revocation.
constexpr QLatin1StringView pendingRevocationKeyPrefix("session_to_end_");

/// Followed by an account id, forms the `meta` key that marks an account as replaced on its server by a new
/// account with the same username. The value is the id of the new account, or empty for any account with the
/// same address and username.
constexpr QLatin1StringView replacedAccountKeyPrefix("replaced_");

/// Followed by an account id, forms the `meta` key that marks an account for removal.
constexpr QLatin1StringView pendingRemovalKeyPrefix("removal_");

/// The `meta` key whose value is the id of the account that has an unfinished transfer.
constexpr QLatin1StringView transferTargetKey("transfer_target");

/// Returns the accounts that have a `meta` key with \p keyPrefix whose value is the JSON array
/// `[server_origin, server_account_id]`. Such a key outlives the row of its account.
Result<QList<Account>> accountsInMeta(Connection &connection, QLatin1StringView keyPrefix)
{
    return selectAll(connection,
                     u"SELECT substr(key, length(?) + 1), json_extract(value, '$[0]'), "
                     "json_extract(value, '$[1]'), json_extract(value, '$[1]'), '', 0 "
                     "FROM meta WHERE key GLOB ? || '*' AND value <> ''"_s,
                     readAccount, keyPrefix, keyPrefix);
}

Result<BackoffState> readBackoffState(const Statement &row)
{
    const auto throttle = row.isNull(0)
                              ? std::nullopt
                              : std::optional(BackoffPeriod{row.instant(0), row.instant(1) - row.instant(0)});
    return BackoffState{throttle, row.text(2), static_cast<int>(row.number(3))};
}

Error accountNotFoundError()
{
    return {ErrorKind::NotFound, u"the account does not exist in this database"_s};
}

template<typename... Values>
Result<Account> selectAccount(Connection &connection, QLatin1StringView condition, const Values &...values)
{
    TRY_ASSIGN(const auto account,
               selectFirst(connection, QString(selectAccountsSql) + condition, readAccount, values...));
    if (!account)
        return accountNotFoundError();
    return *account;
}

} // namespace

Result<Account> AccountRepository::byId(AccountId id) const
{
    return selectAccount(m_connection, "WHERE account_id = ?"_L1, id);
}

Result<Account> AccountRepository::localOnly() const
{
    return selectAccount(m_connection, "WHERE server_origin = ''"_L1);
}

Result<Account> AccountRepository::current() const
{
    // The local-only account is never signed in, so it sorts last.
    return selectAccount(m_connection, "WHERE signed_in = 1 OR server_origin = '' "
                                       "ORDER BY signed_in DESC, sign_in_number DESC LIMIT 1"_L1);
}

Result<QList<Account>> AccountRepository::serverAccounts() const
{
    return selectAll(m_connection,
                     QString(selectAccountsSql) + "WHERE server_origin <> '' ORDER BY sign_in_number DESC"_L1,
                     readAccount);
}

Result<Account> AccountRepository::addSignedOut(Transaction &, const Account &account)
{
    TRY(execute(m_connection,
                u"INSERT INTO accounts (account_id, server_origin, server_account_id, "
                "username, display_name, signed_in) "
                "VALUES ((SELECT max(id) + 1 FROM (SELECT account_id AS id FROM accounts "
                "UNION SELECT value + 0 FROM meta WHERE key = 'max_account_id')), ?, ?, ?, ?, 0) "
                "ON CONFLICT (server_origin, server_account_id) DO NOTHING"_s,
                account.serverOrigin, account.serverAccountId, account.username, account.displayName));
    return selectAccount(m_connection, "WHERE server_origin = ? AND server_account_id = ?"_L1,
                         account.serverOrigin, account.serverAccountId);
}

Result<Account> AccountRepository::signIn(Transaction &transaction, const Account &account)
{
    if (account.serverOrigin.isEmpty() || account.serverAccountId.isEmpty())
        return Error{ErrorKind::InvalidArgument, u"cannot sign in to an account without a server"_s};
    // If the server has recreated an account, the user signs in with the same username but a new account id.
    // Mark the old account as replaced, so that its records can be transferred. It must still be signed in:
    // a matching username alone must not grant access to its records.
    TRY(execute(m_connection,
                u"INSERT OR REPLACE INTO meta SELECT ? || account_id, '' FROM accounts "
                "WHERE signed_in = 1 AND server_origin = ? AND username = ? COLLATE NOCASE "
                "AND username <> '' AND server_account_id <> ?"_s,
                replacedAccountKeyPrefix, account.serverOrigin, account.username, account.serverAccountId));
    TRY(signOutWhere(u"signed_in = 1"_s));
    // A recovery can sign out an account during its transfer. Later local records may be another user's.
    TRY(clearUnfinishedTransfer(transaction));
    TRY_ASSIGN(const Account added, addSignedOut(transaction, account));
    TRY(execute(m_connection,
                u"UPDATE accounts SET username = ?, display_name = ?, signed_in = 1, "
                "sign_in_number = (SELECT max(sign_in_number) + 1 FROM accounts) WHERE account_id = ?"_s,
                account.username, account.displayName, added.id));
    TRY_ASSIGN(const Account stored, byId(added.id));
    // Other devices may have changed the account while it was signed out.
    TRY(setDownloadComplete(m_connection, transaction, stored.id, false));
    // If a replaced account returns, it must download the records that were transferred out of it.
    TRY(execute(m_connection,
                u"UPDATE accounts SET change_cursor = '' WHERE account_id = ? "
                "AND ? || account_id IN (SELECT key FROM meta)"_s,
                stored.id, replacedAccountKeyPrefix));
    TRY(execute(m_connection, u"DELETE FROM meta WHERE key IN (? || ?, ? || ?, ? || ?)"_s,
                pendingRevocationKeyPrefix, stored.id, replacedAccountKeyPrefix, stored.id,
                pendingRemovalKeyPrefix, stored.id));
    // The revocation that a removal of this account left pending would delete the new tokens.
    TRY(execute(m_connection, u"DELETE FROM meta WHERE key GLOB ? || '*' AND value = json_array(?, ?)"_s,
                pendingRevocationKeyPrefix, account.serverOrigin, account.serverAccountId));
    return stored;
}

Result<std::optional<Account>> AccountRepository::atOtherAddress(const Account &remote) const
{
    return selectFirst(m_connection,
                       QString(selectAccountsSql) + "WHERE server_account_id = ? AND server_origin <> ?"_L1,
                       readAccount, remote.serverAccountId, remote.serverOrigin);
}

Result<bool> AccountRepository::isKnown(const Account &remote) const
{
    TRY_ASSIGN(const auto id, selectFirst(m_connection,
                                          u"SELECT account_id FROM accounts WHERE server_origin = ? "
                                          "AND server_account_id = ?"_s,
                                          readAccountId, remote.serverOrigin, remote.serverAccountId));
    return id.has_value();
}

Result<void> AccountRepository::changeServer(Transaction &transaction, AccountId id,
                                             const QString &serverOrigin)
{
    TRY_ASSIGN(const auto account, byId(id));
    if (account.isLocalOnly() || serverOrigin.isEmpty())
        return Error{ErrorKind::InvalidArgument, u"the local-only account has no address"_s};
    // Replaced accounts stay at the previous address, but must remain available for a transfer.
    TRY_ASSIGN(const auto sources, transferSources(id));
    TRY_ASSIGN(const auto local, localOnly());
    for (const AccountId source : sources) {
        if (source != local.id)
            TRY(setReplacement(source, id));
    }

    TRY(execute(m_connection, u"UPDATE accounts SET server_origin = ? WHERE account_id = ?"_s, serverOrigin,
                id));
    return setBackoffState(transaction, id, {});
}

Result<void> AccountRepository::signOut(Transaction &, AccountId id)
{
    TRY(byId(id));
    return signOutWhere(u"account_id = %1"_s.arg(id.key()));
}

Result<void> AccountRepository::signOutWhere(const QString &condition)
{
    TRY(execute(m_connection,
                u"INSERT OR REPLACE INTO meta SELECT ? || "
                "account_id, '' FROM accounts WHERE %1"_s.arg(condition),
                pendingRevocationKeyPrefix));
    return execute(m_connection, u"UPDATE accounts SET signed_in = 0 WHERE %1"_s.arg(condition));
}

Result<QList<Account>> AccountRepository::pendingRevocations() const
{
    TRY_ASSIGN(const auto existing,
               selectAll(m_connection,
                         QString(selectAccountsSql) + "WHERE ? || account_id IN (SELECT key FROM meta)"_L1,
                         readAccount, pendingRevocationKeyPrefix));
    TRY_ASSIGN(const auto removed, accountsInMeta(m_connection, pendingRevocationKeyPrefix));
    return existing + removed;
}

Result<void> AccountRepository::clearPendingRevocation(Transaction &, AccountId id)
{
    return execute(m_connection, u"DELETE FROM meta WHERE key = ? || ?"_s, pendingRevocationKeyPrefix, id);
}

Result<void> AccountRepository::scheduleRemoval(Transaction &transaction, const Schema &schema, AccountId id,
                                                bool isLossConfirmed)
{
    TRY_ASSIGN(const auto account, byId(id));
    if (account.isLocalOnly())
        return Error{ErrorKind::InvalidArgument, u"cannot remove the local-only account"_s};
    TRY_ASSIGN(const auto unsynced,
               selectFirst(m_connection, u"SELECT 1 FROM offline_operations WHERE account_id = ?"_s,
                           readNumber, id));
    if (unsynced && !isLossConfirmed)
        return Error{ErrorKind::Stale, u"the account has new unsynced changes; sync and try again"_s};
    if (account.signedIn)
        TRY(signOut(transaction, id));

    // A replaced account whose records were all transferred still has revisions and finished operations.
    TRY_ASSIGN(const auto sources, transferSources(id));
    QList<AccountId> ids{id};
    for (const AccountId source : sources) {
        TRY_ASSIGN(const qint64 count, recordCount(schema, source));
        if (count == 0)
            ids.append(source);
    }
    for (const AccountId removed : std::as_const(ids))
        TRY(execute(m_connection,
                    u"INSERT OR REPLACE INTO meta SELECT ? || account_id, "
                    "json_array(server_origin, server_account_id) FROM accounts "
                    "WHERE account_id = ? AND server_origin <> ''"_s,
                    pendingRemovalKeyPrefix, removed));
    return {};
}

Result<QList<Account>> AccountRepository::pendingRemovals() const
{
    return accountsInMeta(m_connection, pendingRemovalKeyPrefix);
}

Result<bool> AccountRepository::removeIfScheduled(Transaction &transaction, AccountId id)
{
    TRY_ASSIGN(const bool isRemoved, updateOne(m_connection,
                                               u"DELETE FROM accounts WHERE account_id = ? AND signed_in = 0 "
                                               "AND ? || account_id IN (SELECT key FROM meta)"_s,
                                               id, pendingRemovalKeyPrefix));
    if (!isRemoved)
        return false;
    TRY(execute(m_connection,
                u"INSERT INTO meta VALUES ('max_account_id', ?) "
                "ON CONFLICT DO UPDATE SET value = max(value + 0, excluded.value + 0)"_s,
                id));
    TRY(execute(m_connection,
                u"UPDATE meta SET value = (SELECT value FROM meta WHERE key = ? || ?) "
                "WHERE key = ? || ?"_s,
                pendingRemovalKeyPrefix, id, pendingRevocationKeyPrefix, id));
    TRY(execute(m_connection, u"DELETE FROM meta WHERE key = ? || ?"_s, replacedAccountKeyPrefix, id));
    TRY(setDownloadComplete(m_connection, transaction, id, true)); // Deletes its key.
    return true;
}

Result<void> AccountRepository::clearPendingRemoval(Transaction &, AccountId id)
{
    return execute(m_connection, u"DELETE FROM meta WHERE key = ? || ?"_s, pendingRemovalKeyPrefix, id);
}

Result<QList<SignedOutAccountSummary>> AccountRepository::signedOutSummaries(const Schema &schema) const
{
    const auto readSummary = [](const Statement &row) -> Result<SignedOutAccountSummary> {
        const auto account = readAccount(row);
        return SignedOutAccountSummary{*account, row.number(6), row.flag(7)};
    };
    TRY_ASSIGN(auto summaries,
               selectAll(m_connection,
                         QStringLiteral("SELECT account_id, server_origin, server_account_id, username, "
                                        "display_name, signed_in, "
                                        "(SELECT count(DISTINCT local_entity_id) FROM offline_operations "
                                        "WHERE account_id = accounts.account_id AND discard_wanted = 0), "
                                        "EXISTS (SELECT 1 FROM accounts later "
                                        "WHERE later.server_origin = accounts.server_origin "
                                        "AND later.username = accounts.username COLLATE NOCASE "
                                        "AND later.sign_in_number > accounts.sign_in_number) "
                                        "FROM accounts WHERE signed_in = 0 AND server_origin <> '' "
                                        "ORDER BY sign_in_number DESC"),
                         readSummary));
    TRY_ASSIGN(const auto target, current());
    TRY_ASSIGN(const auto sources, transferSources(target.id));
    for (SignedOutAccountSummary &summary : summaries) {
        TRY_ASSIGN(summary.recordCount, recordCount(schema, summary.account.id));
    }
    summaries.removeIf([&sources](const SignedOutAccountSummary &summary) {
        return sources.contains(summary.account.id) || summary.recordCount + summary.unsyncedCount == 0;
    });
    return summaries;
}

bool AccountRepository::canReplace(const Account &source, const Account &target)
{
    return target.signedIn && !source.signedIn && !source.username.isEmpty() &&
           source.username.compare(target.username, Qt::CaseInsensitive) == 0;
}

Result<void> AccountRepository::markReplaced(Transaction &, AccountId source, AccountId target)
{
    TRY_ASSIGN(const auto sourceAccount, byId(source));
    TRY_ASSIGN(const auto targetAccount, byId(target));
    if (!canReplace(sourceAccount, targetAccount))
        return Error{ErrorKind::InvalidArgument,
                     u"only a signed-out account with the same username can be replaced"_s};
    return setReplacement(source, target);
}

Result<void> AccountRepository::setReplacement(AccountId source, AccountId target)
{
    return execute(m_connection, u"INSERT OR REPLACE INTO meta VALUES (? || ?, ?)"_s,
                   replacedAccountKeyPrefix, source, QString::number(target.key()));
}

Result<QList<AccountId>> AccountRepository::transferSources(AccountId target) const
{
    return selectAll(
        m_connection,
        u"SELECT a.account_id FROM accounts a JOIN accounts i ON i.account_id = ? "
        "LEFT JOIN meta ON key = ? || a.account_id "
        "WHERE a.server_origin = '' OR (a.signed_in = 0 AND (value = i.account_id OR (value = '' "
        "AND a.server_origin = i.server_origin AND a.username = i.username COLLATE NOCASE)))"_s,
        readAccountId, target, replacedAccountKeyPrefix);
}

Result<bool> AccountRepository::hasUnfinishedTransfer() const
{
    TRY_ASSIGN(const auto target,
               selectFirst(m_connection,
                           u"SELECT account_id FROM meta JOIN accounts ON account_id = value "
                           "WHERE key = ? AND signed_in = 1"_s,
                           readAccountId, transferTargetKey));
    return target.has_value();
}

Result<void> AccountRepository::setUnfinishedTransfer(Transaction &, AccountId target)
{
    return execute(m_connection, u"INSERT OR REPLACE INTO meta VALUES (?, ?)"_s, transferTargetKey, target);
}

Result<void> AccountRepository::clearUnfinishedTransfer(Transaction &)
{
    return execute(m_connection, u"DELETE FROM meta WHERE key = ?"_s, transferTargetKey);
}

Result<qint64> AccountRepository::transferableRecordCount(const Schema &schema) const
{
    TRY_ASSIGN(const auto target, current());
    TRY_ASSIGN(const auto accounts, transferSources(target.id));
    qint64 total = 0;
    for (const AccountId source : accounts) {
        TRY_ASSIGN(const auto count, recordCount(schema, source));
        total += count;
    }
    return total;
}

Result<qint64> AccountRepository::recordCount(const Schema &schema, AccountId id) const
{
    QStringList counts; // Unlike a union, each count reads only an index.
    for (const Collection &collection : schema.collections)
        counts += u"(SELECT count(*) FROM \"%1\" WHERE account_id = @account AND deleted = 0)"_s.arg(
            collection.name);
    return selectOne(m_connection, "SELECT "_L1 + counts.join(u'+'), readNumber, id);
}

Result<BackoffState> AccountRepository::backoffState(AccountId id) const
{
    TRY_ASSIGN(const auto state, selectFirst(m_connection,
                                             u"SELECT blocked_at, blocked_until, blocked_reason, "
                                             "probe_step FROM accounts WHERE account_id = ?"_s,
                                             readBackoffState, id));
    return state ? Result<BackoffState>(*state) : Result<BackoffState>(accountNotFoundError());
}

Result<void> AccountRepository::setBackoffState(Transaction &, AccountId id, const BackoffState &state)
{
    return execute(m_connection,
                   u"UPDATE accounts SET blocked_at = ?, blocked_until = ?, blocked_reason = ?, "
                   "probe_step = ? WHERE account_id = ?"_s,
                   state.throttle ? std::optional(state.throttle->startedAt) : std::nullopt,
                   state.throttle ? std::optional(state.throttle->endsAt()) : std::nullopt,
                   state.throttleReason, state.probeStep, id);
}

Result<QString> AccountRepository::installId() const
{
    return selectOne(m_connection, u"SELECT value FROM meta WHERE key = 'install_id'"_s, readText);
}

} // namespace daybook
