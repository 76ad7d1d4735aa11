#include "app/server/storage/lostaccounts.h"

#include "app/server/common/crypto.h"

namespace daybook::server {

namespace {

/// Returns the name of the row in `meta` that records the removal of \p accountId.
QString removalRecordName(const QString &accountId)
{
    return removedIdPrefix + QString::fromLatin1(tokenHash(accountId).toHex());
}

} // namespace

void recordAccountRemoval(Transaction &transaction, const QString &accountId)
{
    transaction.execute("INSERT INTO meta VALUES (?, '') ON CONFLICT (name) DO NOTHING",
                        {removalRecordName(accountId)});
}

bool isAccountLost(Transaction &transaction, const QString &accountId)
{
    return !transaction
                .execute(
                    "SELECT 1 FROM accounts WHERE account_id = ? UNION ALL SELECT 1 FROM meta WHERE name = ?",
                    {accountId, removalRecordName(accountId)})
                .next();
}

} // namespace daybook::server
