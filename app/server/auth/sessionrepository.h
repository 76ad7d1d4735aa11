#pragma once

#include "app/server/common/request.h"
#include "app/server/storage/transaction.h"
#include "sync/internal/management/credentialmessages.h"
#include "sync/internal/protocol/sessionmessages.h"

namespace daybook::server {

/// The authenticated account and session of a request.
struct Actor
{
    qint64 id = 0;
    qint64 sessionId = 0;
    AccountResource account;
    bool isDisabled = false; ///< the operator has disabled the account
    AccessScope scope = AccessScope::Device;
    QString sessionName = {};              ///< the name of the device or the API token
    QString timeZone = {};                 ///< see ApiTokenRequest::timeZone
    QString credentialId = {};             ///< see Credential::id; unlike `sessionId`, it is never reused
    QStringList grants = {};               ///< see PairingRequest::grants; empty unless the scope is Phone
    std::optional<qint64> quotaBytes = {}; ///< see AccountService::setQuota()
};

/// The credential of a paired phone.
struct PhoneSession
{
    QString token;
    AccountResource account;
};

/// Returns the bearer token, or an empty string unless \p request has exactly one.
QString bearerToken(const ServerRequest &request);

/// The time limits of a device's session. They do not apply to API tokens.
struct SessionLifetimes
{
    std::chrono::seconds accessToken{};
    std::chrono::seconds idle{}; ///< the session ends if it is not used for this long
};

/// Reads and writes sessions and their token pairs.
///
/// Each refresh adds a pair of access and refresh tokens to the session. If the previous refresh token is
/// presented again while the current pair is unused, the response was lost, and the current pair is replaced.
///
/// An API token is a session with a restricted scope and a single access token that does not expire. A phone
/// also has a single token, but its session ends like that of a device.
class SessionRepository
{
public:
    SessionRepository(Transaction &transaction, Instant now, SessionLifetimes lifetimes);

    /// Returns the actor for the bearer token of \p request, or a 401 problem. Records the session's activity
    /// and the first use of a pair, after which the previous refresh token can no longer replace the pair.
    Decoded<Actor> authenticate(const ServerRequest &request);
    /// Starts a session for a device. If the account has too many devices, revokes the least recently used.
    SessionResource create(qint64 actorId, const AccountResource &account, const QString &deviceName);
    /// Returns a 422 problem if the name is in use or the account has too many API tokens, and a 401 problem
    /// if the session of \p actor has just been revoked.
    Decoded<NewApiToken> createApiToken(const Actor &actor, const ApiTokenRequest &request);
    /// Creates a code for pairPhone(). Only the newest ten codes of an account are valid.
    Pairing createPairing(const Actor &actor, const PairingRequest &request);
    /// Exchanges a code for a session. A retry with the same nonce gets the same token. Returns no value if
    /// the code is unknown, used or expired.
    std::optional<PhoneSession> pairPhone(const PhoneSessionRequest &request);
    /// Exchanges \p refreshToken for a new pair, as specified in protocol.md. Reuse of an old refresh token
    /// is a CredentialEvent.
    Decoded<SessionResource> refresh(const QString &refreshToken);

    /// Returns the devices and API tokens of \p actorId, most recently used first.
    QList<Credential> list(qint64 actorId, qint64 currentSessionId = 0);

    /// Deletes the sessions that have exceeded SessionLifetimes::idle, and the expired codes for phones.
    void purgeIdle();

private:
    /// The numbers of the two newest pairs of a session, or 0 for a missing pair.
    struct NewestPairs
    {
        qint64 current = 0;
        qint64 previous = 0;
        std::optional<Instant> currentUsedAt;
    };

    qint64 insertSession(qint64 actorId, const Credential &credential, const QString &timeZone,
                         const QString &grants = {});
    void revokeLeastRecentlyUsed(qint64 actorId, AccessScope scope);
    void redeemCode(const QByteArray &codeHash, const QString &token, const QString &previousToken);
    void lockAccount(qint64 actorId);
    void insertPair(qint64 sessionId, qint64 number, const QString &accessToken, const QString &refreshToken,
                    qint64 expiresAt);
    NewestPairs newestPairs(qint64 sessionId);
    SessionResource addPair(qint64 sessionId, const QString &family, qint64 number,
                            const AccountResource &account);
    void revokeStolenSession(const QString &deviceId);
    void revokeIfPairWasPurged(const QString &refreshToken);
    void recordActivity(qint64 sessionId);
    bool recordFirstUse(qint64 sessionId, qint64 number);
    bool deleteIfUnused(qint64 sessionId, qint64 number);
    /// Returns the stored time before which the last use of a valid session cannot be.
    qint64 idleCutoff() const { return toEpochMilliseconds(m_now - m_lifetimes.idle); }

    Transaction &m_transaction;
    const Instant m_now;
    const SessionLifetimes m_lifetimes;
};

} // namespace daybook::server
