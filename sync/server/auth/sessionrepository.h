#pragma once

#include "sync/core/clock.h"
#include "sync/protocol/messages.h"
#include "sync/server/common/request.h"
#include "sync/server/storage/transaction.h"

namespace daybook::server {

/// The authenticated account and session of a request.
struct Actor
{
    qint64 id = 0;
    qint64 sessionId = 0;
    AccountResource account;
};

/// Returns the bearer token, or an empty string unless \p request has exactly one.
QString bearerToken(const ServerRequest &request);

/// Whether an endpoint requires the Daybook-Account header.
enum class AccountHeader { Required, Optional };
/// Returns a problem if the Daybook-Account header is invalid, names an account other than that of \p actor,
/// or is missing although required.
std::optional<Problem> checkAccount(const ServerRequest &request, const Actor &actor,
                                    AccountHeader accountHeader);

/// Reads and writes sessions and their token pairs.
///
/// Each refresh adds a pair of access and refresh tokens to the session. If the previous refresh token is
/// presented again while the current pair is unused, the response was lost, and the current pair is replaced.
class SessionRepository
{
public:
    SessionRepository(Transaction &transaction, Instant now, std::chrono::seconds accessTokenLifetime);

    /// Returns the actor for the bearer token of \p request, or a 401 problem. Records the first use of a
    /// pair, after which the previous refresh token can no longer replace it.
    Decoded<Actor> authenticate(const ServerRequest &request);
    SessionResource create(qint64 actorId, const AccountResource &account, const QString &deviceName);
    /// Exchanges \p refreshToken for a new pair, as specified in protocol.md. Reuse of an old refresh token
    /// revokes the session.
    Decoded<SessionResource> refresh(const QString &refreshToken);
    void revoke(qint64 sessionId);
    /// Revokes all sessions of \p actorId except \p exceptSessionId.
    void revokeAll(qint64 actorId, qint64 exceptSessionId = 0);

private:
    /// The numbers of the two newest pairs of a session, or 0 for a missing pair.
    struct NewestPairs
    {
        qint64 current = 0;
        qint64 previous = 0;
        std::optional<Instant> currentUsedAt;
    };

    NewestPairs newestPairs(qint64 sessionId);
    SessionResource addPair(qint64 sessionId, qint64 number, const AccountResource &account);
    bool recordFirstUse(qint64 sessionId, qint64 number);
    bool deleteIfUnused(qint64 sessionId, qint64 number);

    Transaction &m_transaction;
    const Instant m_now;
    const std::chrono::seconds m_accessTokenLifetime;
};

} // namespace daybook::server
