#include "sync/store/accountrepository.h"

#include "sync/sql/statement.h"
#include "sync/store/syncstore.h"

namespace daybook {

namespace {

constexpr QLatin1StringView accountColumns(
    "SELECT account_id, server_origin, server_account_id, username, display_name, signed_in FROM accounts ");

Result<Account> readAccount(const Statement &row)
{
    return Account{AccountId(row.number(0)), row.text(1), row.text(2), row.text(3), row.text(4), row.flag(5)};
}

/// Stands in `meta`, one a session.
constexpr QLatin1StringView sessionToEnd("session_to_end_");

/// Stands in `meta`, one an account that is no more: its server has another one of that name.
constexpr QLatin1StringView replaced("replaced_");

Result<AccountWaits> readAccountWaits(const Statement &row)
{
    const auto block =
        row.isNull(0) ? std::nullopt : std::optional(Wait{row.instant(0), row.instant(1) - row.instant(0)});
    return AccountWaits{block, row.text(2), static_cast<int>(row.number(3))};
}

Error noSuchAccount()
{
    return {ErrorKind::NotFound, QStringLiteral("there is no such account in this store")};
}

template<typename... Values>
Result<Account> selectAccount(Connection &connection, QLatin1StringView condition, const Values &...values)
{
    const auto found = selectFirst(connection, QString(accountColumns) + condition, readAccount, values...);
    if (!found)
        return found.error();
    if (!*found)
        return noSuchAccount();
    return **found;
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
    // The local-only account is never signed in, so it comes last.
    return selectAccount(m_connection,
                         QLatin1StringView("WHERE signed_in = 1 OR server_origin = '' "
                                           "ORDER BY signed_in DESC, sign_in_number DESC LIMIT 1"));
}

Result<Account> AccountRepository::latest() const
{
    return selectAccount(m_connection, QLatin1StringView("ORDER BY sign_in_number DESC LIMIT 1"));
}

Result<QList<Account>> AccountRepository::known() const
{
    return selectAll(m_connection,
                     QString(accountColumns) +
                         QLatin1StringView("WHERE server_origin <> '' ORDER BY sign_in_number DESC"),
                     readAccount);
}

Result<Account> AccountRepository::signIn(Transaction &, const Account &account)
{
    if (account.serverOrigin.isEmpty() || account.serverAccountId.isEmpty())
        return Error{ErrorKind::InvalidArgument, QStringLiteral("an account to sign in needs a server")};
    // Who is signed in sees these entries, and may take them along; who only has the name may not.
    const auto marked =
        execute(m_connection,
                QStringLiteral("INSERT OR REPLACE INTO meta SELECT ? || account_id, '' FROM accounts "
                               "WHERE signed_in = 1 AND server_origin = ? AND username = ? COLLATE NOCASE "
                               "AND server_account_id <> ?"),
                replaced, account.serverOrigin, account.username, account.serverAccountId);
    if (!marked)
        return marked.error();
    if (const auto left = leaveWhere(QStringLiteral("signed_in = 1")); !left)
        return left.error();
    const auto written =
        change(m_connection,
               QStringLiteral("INSERT INTO accounts (server_origin, server_account_id, username, "
                              "display_name, signed_in, sign_in_number) "
                              "VALUES (?, ?, ?, ?, 1, (SELECT max(sign_in_number) + 1 FROM accounts)) "
                              "ON CONFLICT (server_origin, server_account_id) DO UPDATE SET "
                              "username = excluded.username, display_name = excluded.display_name, "
                              "signed_in = 1, sign_in_number = excluded.sign_in_number"),
               account.serverOrigin, account.serverAccountId, account.username, account.displayName);
    if (!written)
        return written.error();
    const auto known =
        selectAccount(m_connection, QLatin1StringView("WHERE server_origin = ? AND server_account_id = ?"),
                      account.serverOrigin, account.serverAccountId);
    if (!known)
        return known;
    const auto begun = execute(m_connection, QStringLiteral("DELETE FROM meta WHERE key IN (? || ?, ? || ?)"),
                               sessionToEnd, known->id, replaced, known->id); // what was before
    return begun ? known : Result<Account>(begun.error());
}

Result<void> AccountRepository::signOut(Transaction &, AccountId id)
{
    if (const auto known = byId(id); !known)
        return known.error();
    return leaveWhere(QStringLiteral("account_id = %1").arg(id.key()));
}

Result<void> AccountRepository::leaveWhere(const QString &condition)
{
    const auto marked = execute(m_connection,
                                QStringLiteral("INSERT OR REPLACE INTO meta SELECT ? || "
                                               "account_id, '' FROM accounts WHERE %1")
                                    .arg(condition),
                                sessionToEnd);
    if (!marked)
        return marked;
    return execute(m_connection, QStringLiteral("UPDATE accounts SET signed_in = 0 WHERE %1").arg(condition));
}

Result<QList<Account>> AccountRepository::withSessionToEnd() const
{
    return selectAll(m_connection,
                     QString(accountColumns) +
                         QLatin1StringView("WHERE ? || account_id IN (SELECT key FROM meta)"),
                     readAccount, sessionToEnd);
}

Result<void> AccountRepository::sessionEnded(Transaction &, AccountId id)
{
    return execute(m_connection, QStringLiteral("DELETE FROM meta WHERE key = ? || ?"), sessionToEnd, id);
}

Result<QList<KeptWork>> AccountRepository::kept() const
{
    const auto readKept = [](const Statement &row) -> Result<KeptWork> {
        const auto account = readAccount(row);
        return KeptWork{*account, row.number(6), row.flag(7)};
    };
    return selectAll(m_connection,
                     QStringLiteral("SELECT account_id, server_origin, server_account_id, username, "
                                    "display_name, signed_in, count(DISTINCT local_entity_id), "
                                    "EXISTS (SELECT 1 FROM accounts later "
                                    "WHERE later.server_origin = accounts.server_origin "
                                    "AND later.username = accounts.username COLLATE NOCASE "
                                    "AND later.sign_in_number > accounts.sign_in_number) "
                                    "FROM accounts JOIN offline_operations USING (account_id) "
                                    "WHERE signed_in = 0 AND state <= 5 AND discard_wanted = 0 "
                                    "AND ? || account_id NOT IN (SELECT key FROM meta) "
                                    "GROUP BY account_id ORDER BY sign_in_number DESC"),
                     readKept, replaced);
}

Result<QList<AccountId>> AccountRepository::adoptable(AccountId into) const
{
    return selectAll(
        m_connection,
        QStringLiteral("SELECT a.account_id FROM accounts a JOIN accounts i ON i.account_id = ? "
                       "WHERE a.server_origin = '' OR (a.signed_in = 0 "
                       "AND a.server_origin = i.server_origin AND a.username = i.username COLLATE NOCASE "
                       "AND ? || a.account_id IN (SELECT key FROM meta))"),
        [](const Statement &row) -> Result<AccountId> { return AccountId(row.number(0)); }, into, replaced);
}

Result<qint64> AccountRepository::localEntryCount() const
{
    const auto into = current();
    const auto accounts = into ? adoptable(into->id) : Result<QList<AccountId>>(into.error());
    if (!accounts)
        return accounts.error();
    qint64 all = 0;
    for (const AccountId from : *accounts) {
        const auto count = selectOnly(
            m_connection, QStringLiteral("SELECT count(*) FROM entries WHERE deleted = 0 AND account_id = ?"),
            readNumber, from);
        if (!count)
            return count.error();
        all += *count;
    }
    return all;
}

Result<AccountWaits> AccountRepository::waits(AccountId id) const
{
    const auto found = selectFirst(m_connection,
                                   QStringLiteral("SELECT blocked_at, blocked_until, blocked_reason, "
                                                  "probe_step FROM accounts WHERE account_id = ?"),
                                   readAccountWaits, id);
    if (!found)
        return found.error();
    return *found ? Result<AccountWaits>(**found) : Result<AccountWaits>(noSuchAccount());
}

Result<void> AccountRepository::setWaits(Transaction &, AccountId id, const AccountWaits &waits)
{
    return execute(
        m_connection,
        QStringLiteral("UPDATE accounts SET blocked_at = ?, blocked_until = ?, blocked_reason = ?, "
                       "probe_step = ? WHERE account_id = ?"),
        waits.block ? std::optional(waits.block->startedAt) : std::nullopt,
        waits.block ? std::optional(waits.block->endsAt()) : std::nullopt, waits.blockedReason,
        waits.probeStep, id);
}

Result<QString> AccountRepository::installId() const
{
    return selectOnly(m_connection, QStringLiteral("SELECT value FROM meta WHERE key = 'install_id'"),
                      readText);
}

} // namespace daybook
