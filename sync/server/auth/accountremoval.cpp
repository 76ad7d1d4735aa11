#include "sync/server/auth/accountremoval.h"

#include "sync/server/auth/accountservice.h"
#include "sync/server/records/retentionjob.h"

#include <algorithm>
#include <array>

namespace daybook::server {
namespace {

using Outcome = TransactionExecutor::Outcome;

/// Idempotency records are deleted before entries, so that a completed operation never lacks its entry.
constexpr std::array batchDeleteStatements = {
    "DELETE FROM outbox WHERE actor_id = ? AND event_number IN"
    " (SELECT event_number FROM outbox WHERE actor_id = ? LIMIT 500)",
    "DELETE FROM idempotency_records WHERE actor_id = ? AND operation_id IN"
    " (SELECT operation_id FROM idempotency_records WHERE actor_id = ? LIMIT 500)",
    "DELETE FROM entries WHERE actor_id = ? AND client_entry_id IN"
    " (SELECT client_entry_id FROM entries WHERE actor_id = ? LIMIT 500)",
};

/// Clears the password hash, which prevents sign-in, and revokes all sessions.
/// \returns the actor ID, or nothing if the account does not exist.
std::optional<qint64> disableAccount(Transaction &transaction, const QString &username)
{
    Rows rows = transaction.execute(
        "UPDATE accounts SET password_hash = '' WHERE username_key = ? RETURNING actor_id",
        {usernameKey(username)});
    if (!rows.next())
        return std::nullopt;
    transaction.execute("DELETE FROM sessions WHERE actor_id = ?", {rows.integer(0)});
    return rows.integer(0);
}

/// Deletes one batch of the account's rows. Returns true when the account is completely removed.
bool removeNextBatch(Transaction &transaction, qint64 actorId)
{
    // A request that was authenticated before the sessions were revoked may still be writing.
    transaction.lock("SELECT 1 FROM accounts WHERE actor_id = ? FOR UPDATE", {actorId});
    // Another process may have finished the removal, and a new account may have reused the ID.
    if (!transaction.execute("SELECT 1 FROM accounts WHERE actor_id = ? AND password_hash = ''", {actorId})
             .next())
        return true;
    const bool hasMore =
        std::any_of(batchDeleteStatements.begin(), batchDeleteStatements.end(), [&](const char *sql) {
            return transaction.execute(sql, {actorId, actorId}).hasAffectedRows();
        });
    if (hasMore)
        return false;
    transaction.execute("DELETE FROM webhooks WHERE actor_id = ?", {actorId});
    transaction.execute("DELETE FROM accounts WHERE actor_id = ?", {actorId});
    return true;
}

} // namespace

Result<void> removeAccount(TransactionExecutor &executor, const QString &username)
{
    std::optional<qint64> actorId;
    Outcome outcome = executor.writeBlocking(
        [&](Transaction &transaction) { actorId = disableAccount(transaction, username); });
    if (outcome == Outcome::Committed && !actorId)
        return Error{ErrorKind::NotFound, QStringLiteral("No account with this user name exists.")};
    for (bool isDone = false; outcome == Outcome::Committed && !isDone;) {
        const auto startedAt = std::chrono::steady_clock::now();
        outcome = executor.writeBlocking(
            [&](Transaction &transaction) { isDone = removeNextBatch(transaction, *actorId); });
        if (!isDone)
            pauseBetweenBatches(startedAt);
    }
    if (outcome == Outcome::Committed)
        return {};
    return Error{ErrorKind::StoreUnavailable,
                 QStringLiteral("The account was only partly removed. Run the command again.")};
}

} // namespace daybook::server
