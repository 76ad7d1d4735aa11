#include "sync/store/accountrepository.h"

#include "sync/queue/backoffstate.h"
#include "sync/queue/statesql.h"
#include "sync/sql/statement.h"
#include "sync/store/collectiontable.h"

namespace daybook {

namespace {

constexpr QLatin1StringView selectAccountsSql(
    "SELECT account_id, server_origin, server_account_id, username, display_name, signed_in FROM accounts ");

Result<Account> readAccount(const Statement &row)
{
    return Account{AccountId(row.number(0)), row.text(1), row.text(2), row.text(3), row.text(4), row.flag(5)};
}

/// Followed by an account id, forms the `meta` key that marks a session for revocation.
constexpr QLatin1StringView pendingRevocationKeyPrefix("session_to_end_");

/// Followed by an account id, forms the `meta` key that marks an account as replaced on its server by a new
/// account with the same username.
constexpr QLatin1StringView replacedAccountKeyPrefix("replaced_");

Result<BackoffState> readBackoffState(const Statement &row)
{
    const auto throttle = row.isNull(0)
                              ? std::nullopt
                              : std::optional(BackoffPeriod{row.instant(0), row.instant(1) - row.instant(0)});
    return BackoffState{throttle, row.text(2), static_cast<int>(row.number(3))};
}

Error accountNotFoundError()
{
    return {ErrorKind::NotFound, QStringLiteral("the account does not exist in this database")};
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
    return selectAccount(m_connection, QLatin1StringView("WHERE account_id = ?"), id);
}

Result<Account> AccountRepository::localOnly() const
{
    return selectAccount(m_connection, QLatin1StringView("WHERE server_origin = ''"));
}

Result<Account> AccountRepository::current() const
{
    // The local-only account is never signed in, so it sorts last.
    return selectAccount(m_connection,
                         QLatin1StringView("WHERE signed_in = 1 OR server_origin = '' "
                                           "ORDER BY signed_in DESC, sign_in_number DESC LIMIT 1"));
}

Result<Account> AccountRepository::lastSignedIn() const
{
    return selectAccount(m_connection, QLatin1StringView("ORDER BY sign_in_number DESC LIMIT 1"));
}

Result<QList<Account>> AccountRepository::serverAccounts() const
{
    return selectAll(m_connection,
                     QString(selectAccountsSql) +
                         QLatin1StringView("WHERE server_origin <> '' ORDER BY sign_in_number DESC"),
                     readAccount);
}

Result<Account> AccountRepository::signIn(Transaction &, const Account &account)
{
    if (account.serverOrigin.isEmpty() || account.serverAccountId.isEmpty())
        return Error{ErrorKind::InvalidArgument,
                     QStringLiteral("cannot sign in to an account without a server")};
    // If the server has recreated an account, the user signs in with the same username but a new account id.
    // Mark the old account as replaced, so that its records can be transferred. It must still be signed in:
    // a matching username alone must not grant access to its records.
    TRY(execute(m_connection,
                QStringLiteral("INSERT OR REPLACE INTO meta SELECT ? || account_id, '' FROM accounts "
                               "WHERE signed_in = 1 AND server_origin = ? AND username = ? COLLATE NOCASE "
                               "AND server_account_id <> ?"),
                replacedAccountKeyPrefix, account.serverOrigin, account.username, account.serverAccountId));
    TRY(signOutWhere(QStringLiteral("signed_in = 1")));
    TRY(execute(m_connection,
                QStringLiteral("INSERT INTO accounts (server_origin, server_account_id, username, "
                               "display_name, signed_in, sign_in_number) "
                               "VALUES (?, ?, ?, ?, 1, (SELECT max(sign_in_number) + 1 FROM accounts)) "
                               "ON CONFLICT (server_origin, server_account_id) DO UPDATE SET "
                               "username = excluded.username, display_name = excluded.display_name, "
                               "signed_in = 1, sign_in_number = excluded.sign_in_number"),
                account.serverOrigin, account.serverAccountId, account.username, account.displayName));
    TRY_ASSIGN(const auto stored,
               selectAccount(m_connection,
                             QLatin1StringView("WHERE server_origin = ? AND server_account_id = ?"),
                             account.serverOrigin, account.serverAccountId));
    TRY(execute(m_connection, QStringLiteral("DELETE FROM meta WHERE key IN (? || ?, ? || ?)"),
                pendingRevocationKeyPrefix, stored.id, replacedAccountKeyPrefix, stored.id));
    return stored;
}

Result<void> AccountRepository::signOut(Transaction &, AccountId id)
{
    TRY(byId(id));
    return signOutWhere(QStringLiteral("account_id = %1").arg(id.key()));
}

Result<void> AccountRepository::signOutWhere(const QString &condition)
{
    TRY(execute(m_connection,
                QStringLiteral("INSERT OR REPLACE INTO meta SELECT ? || "
                               "account_id, '' FROM accounts WHERE %1")
                    .arg(condition),
                pendingRevocationKeyPrefix));
    return execute(m_connection, QStringLiteral("UPDATE accounts SET signed_in = 0 WHERE %1").arg(condition));
}

Result<QList<Account>> AccountRepository::pendingRevocations() const
{
    return selectAll(m_connection,
                     QString(selectAccountsSql) +
                         QLatin1StringView("WHERE ? || account_id IN (SELECT key FROM meta)"),
                     readAccount, pendingRevocationKeyPrefix);
}

Result<void> AccountRepository::clearPendingRevocation(Transaction &, AccountId id)
{
    return execute(m_connection, QStringLiteral("DELETE FROM meta WHERE key = ? || ?"),
                   pendingRevocationKeyPrefix, id);
}

Result<QList<UnsyncedAccountSummary>> AccountRepository::unsyncedSummaries() const
{
    const auto readSummary = [](const Statement &row) -> Result<UnsyncedAccountSummary> {
        const auto account = readAccount(row);
        return UnsyncedAccountSummary{*account, row.number(6), row.flag(7)};
    };
    return selectAll(m_connection,
                     QStringLiteral("SELECT account_id, server_origin, server_account_id, username, "
                                    "display_name, signed_in, count(DISTINCT local_entity_id), "
                                    "EXISTS (SELECT 1 FROM accounts later "
                                    "WHERE later.server_origin = accounts.server_origin "
                                    "AND later.username = accounts.username COLLATE NOCASE "
                                    "AND later.sign_in_number > accounts.sign_in_number) "
                                    "FROM accounts JOIN offline_operations USING (account_id) "
                                    "WHERE signed_in = 0 AND state " SQL_IS_UNFINISHED
                                    " AND discard_wanted = 0 "
                                    "AND ? || account_id NOT IN (SELECT key FROM meta) "
                                    "GROUP BY account_id ORDER BY sign_in_number DESC"),
                     readSummary, replacedAccountKeyPrefix);
}

Result<QList<AccountId>> AccountRepository::transferSources(AccountId target) const
{
    return selectAll(
        m_connection,
        QStringLiteral("SELECT a.account_id FROM accounts a JOIN accounts i ON i.account_id = ? "
                       "WHERE a.server_origin = '' OR (a.signed_in = 0 "
                       "AND a.server_origin = i.server_origin AND a.username = i.username COLLATE NOCASE "
                       "AND ? || a.account_id IN (SELECT key FROM meta))"),
        [](const Statement &row) -> Result<AccountId> { return AccountId(row.number(0)); }, target,
        replacedAccountKeyPrefix);
}

Result<qint64> AccountRepository::transferableRecordCount(const Schema &schema) const
{
    TRY_ASSIGN(const auto target, current());
    TRY_ASSIGN(const auto accounts, transferSources(target.id));
    qint64 total = 0;
    for (const AccountId source : accounts) {
        TRY_ASSIGN(const auto count,
                   selectOne(m_connection,
                             QStringLiteral("SELECT count(*) FROM %1 WHERE deleted = 0 AND account_id = ?")
                                 .arg(allRecordsSql(schema, QStringLiteral("account_id, deleted"))),
                             readNumber, source));
        total += count;
    }
    return total;
}

Result<BackoffState> AccountRepository::backoffState(AccountId id) const
{
    TRY_ASSIGN(const auto state,
               selectFirst(m_connection,
                           QStringLiteral("SELECT blocked_at, blocked_until, blocked_reason, "
                                          "probe_step FROM accounts WHERE account_id = ?"),
                           readBackoffState, id));
    return state ? Result<BackoffState>(*state) : Result<BackoffState>(accountNotFoundError());
}

Result<void> AccountRepository::setBackoffState(Transaction &, AccountId id, const BackoffState &state)
{
    return execute(
        m_connection,
        QStringLiteral("UPDATE accounts SET blocked_at = ?, blocked_until = ?, blocked_reason = ?, "
                       "probe_step = ? WHERE account_id = ?"),
        state.throttle ? std::optional(state.throttle->startedAt) : std::nullopt,
        state.throttle ? std::optional(state.throttle->endsAt()) : std::nullopt, state.throttleReason,
        state.probeStep, id);
}

Result<QString> AccountRepository::installId() const
{
    return selectOne(m_connection, QStringLiteral("SELECT value FROM meta WHERE key = 'install_id'"),
                     readText);
}

} // namespace daybook
