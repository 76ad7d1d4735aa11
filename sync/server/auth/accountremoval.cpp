#include "sync/server/auth/accountremoval.h"

#include "sync/server/auth/accountservice.h"
#include "sync/server/records/retentionjob.h"

#include <algorithm>
#include <array>

namespace daybook::server {
namespace {

using Outcome = TransactionExecutor::Outcome;

/// Records before entries: an operation that is said to be done has its entry.
constexpr std::array batchDeleteStatements = {
    "DELETE FROM outbox WHERE actor_id = ? AND event_number IN"
    " (SELECT event_number FROM outbox WHERE actor_id = ? LIMIT 500)",
    "DELETE FROM idempotency_records WHERE actor_id = ? AND operation_id IN"
    " (SELECT operation_id FROM idempotency_records WHERE actor_id = ? LIMIT 500)",
    "DELETE FROM entries WHERE actor_id = ? AND client_entry_id IN"
    " (SELECT client_entry_id FROM entries WHERE actor_id = ? LIMIT 500)",
};

/// Empty: there is no such account. Without a password nobody signs in any more.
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

/// Whether nothing is left.
bool removeNextBatch(Transaction &transaction, qint64 actorId)
{
    // What was admitted before the sessions ended may still be writing.
    transaction.lock("SELECT 1 FROM accounts WHERE actor_id = ? FOR UPDATE", {actorId});
    // Or somebody else has removed it, and its number may be that of a new one.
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
        return Error{ErrorKind::NotFound, QStringLiteral("There is no account with this user name.")};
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
                 QStringLiteral("The account could not be removed entirely; remove it again.")};
}

} // namespace daybook::server
