#include "app/server/storage/accountstate.h"

namespace daybook::server {

std::optional<AccountState> AccountState::read(Transaction &transaction, qint64 actorId, Locking locking)
{
    static const QByteArray select =
        "SELECT last_change, lowest_version, stored_bytes FROM account_state WHERE actor_id = ?";
    static const QByteArray selectForUpdate = select + " FOR NO KEY UPDATE";
    const bool needsLock = locking == Locking::ForUpdate && transaction.hasConcurrentWriters();
    const QByteArray &sql = needsLock ? selectForUpdate : select;
    if (Rows rows = transaction.execute(sql.constData(), {actorId}); rows.next())
        return AccountState{rows.integer(0), rows.integer(1), rows.integer(2)};
    return create(transaction, actorId) ? read(transaction, actorId, locking) : std::nullopt;
}

bool AccountState::create(Transaction &transaction, qint64 actorId)
{
    if (!transaction.isWritable()) {
        transaction.restartAsWrite();
        return false;
    }
    transaction.lock("SELECT 1 FROM accounts WHERE actor_id = ? FOR NO KEY UPDATE", {actorId});
    if (!transaction.execute("SELECT 1 FROM accounts WHERE actor_id = ? AND password_hash <> ''", {actorId})
             .next())
        return false;
    transaction.execute("INSERT INTO account_state VALUES (?, 0, 1, 0) ON CONFLICT DO NOTHING", {actorId});
    return !transaction.hasFailed();
}

} // namespace daybook::server
