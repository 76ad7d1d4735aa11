#pragma once

#include "app/server/storage/transaction.h"

#include <DaybookSync/Clock>

namespace daybook::server {

/// The state of an invitation code.
struct StoredInvitation
{
    QString id;       ///< see StoredCredential::id
    QString username; ///< the account whose password the code resets, or that it has created; otherwise empty
    Instant createdAt;
    bool isUsed = false;
    bool isExpired = false;
};

/// Stores the hashes of the single-use codes that create an account or reset a password.
class InvitationRepository
{
public:
    InvitationRepository(Transaction &transaction, Instant now) : m_transaction(transaction), m_now(now) {}

    /// Returns a new code, which resets the password of \p actorId or, without one, creates an account. Also
    /// purges the codes that expired more than 30 days ago.
    QString create(std::chrono::seconds lifetime, std::optional<qint64> actorId);
    /// Like create() without an account, but revokeFirstAccountInvitations() revokes the code.
    QString createForFirstAccount(std::chrono::seconds lifetime);
    std::optional<StoredInvitation> find(const QString &code);
    /// Locks \p code, and returns whether it exists and is unused.
    bool lockUnused(const QString &code);
    /// Records that \p actorId has used \p code. The row stays, so that a retry is recognized.
    void markUsed(const QString &code, qint64 actorId);

    void revokeFirstAccountInvitations();

private:
    enum class Purpose { Regular, FirstAccount };

    QString insert(std::chrono::seconds lifetime, std::optional<qint64> actorId, Purpose purpose);

    Transaction &m_transaction;
    Instant m_now;
};

} // namespace daybook::server
