#include "app/server/auth/sessionrepository.h"

#include "app/server/auth/credentialrepository.h"
#include "app/server/common/crypto.h"
#include "sync/internal/logging.h"

#include <QJsonDocument>
#include <QVariant>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

/// Within this time after the first use of a pair, the previous refresh token is treated as a race between
/// two processes on one device. After that, it is treated as stolen.
constexpr std::chrono::seconds refreshGracePeriod{60};

/// A session's last use is stored at most this often, so that most reads need no write.
constexpr std::chrono::minutes activityResolution{5};
constexpr int maxPairsPerSession = 8;
constexpr std::chrono::minutes pairingLifetime{10};
constexpr int maxPairings = 10;  ///< per account
constexpr int maxDevices = 100;  ///< per account; phones count separately
constexpr int maxApiTokens = 50; ///< per account
/// Lets users and secret scanners recognize an API token.
constexpr QLatin1StringView apiTokenPrefix("daybook_");

/// Returns the secret that all refresh tokens of a session share. A token has the form
/// `FAMILY.NUMBER.RANDOM`.
QString familyOf(const QString &refreshToken) { return refreshToken.section(u'.', 0, 0); }

Problem unauthenticated(const char *detail)
{
    return {ProblemCode::Unauthenticated, QString::fromLatin1(detail)};
}

} // namespace

QString bearerToken(const ServerRequest &request)
{
    const QByteArray scheme = "bearer ";
    const QList<QByteArray> lines = request.headerValues("Authorization");
    if (lines.size() != 1 || !lines.first().toLower().startsWith(scheme))
        return {};
    return QString::fromLatin1(lines.first().mid(scheme.size()).trimmed());
}

SessionRepository::SessionRepository(Transaction &transaction, Instant now, SessionLifetimes lifetimes)
    : m_transaction(transaction),
      m_now(now),
      m_lifetimes(lifetimes)
{
}

Decoded<Actor> SessionRepository::authenticate(const ServerRequest &request)
{
    const QString token = bearerToken(request);
    if (token.isEmpty())
        return unauthenticated("A single Authorization header with a bearer token is required.");
    Actor actor;
    qint64 number = 0;
    bool needsWrite = false;
    {
        Rows rows = m_transaction.execute(
            "SELECT session_id, number, access_expires_at, first_used_at, actor_id, account_id, username,"
            " display_name, disabled, scope, name, time_zone, last_used_at, public_id, grants,"
            " quota_bytes FROM token_pairs"
            " JOIN sessions USING (session_id) JOIN accounts USING (actor_id)"
            " WHERE access_hash = ? AND (scope IN ('add', 'read') OR last_used_at >= ?)",
            {tokenHash(token), idleCutoff()});
        if (!rows.next())
            return unauthenticated("The token is invalid or was revoked, or the session has ended.");
        if (toEpochMilliseconds(m_now) >= rows.integer(2))
            return Problem{ProblemCode::TokenExpired, u"The access token has expired."_s};
        actor = {.id = rows.integer(4),
                 .sessionId = rows.integer(0),
                 .account = {rows.text(5), rows.text(6), rows.text(7)},
                 .isDisabled = rows.flag(8),
                 .scope = rows.required(accessScopeFromName(rows.text(9))),
                 .sessionName = rows.text(10),
                 .timeZone = rows.text(11),
                 .credentialId = rows.text(13),
                 .quotaBytes = rows.optionalInteger(15)};
        if (const QByteArray grants = rows.bytes(14); !grants.isEmpty())
            actor.grants = QJsonDocument::fromJson(grants).toVariant().toStringList();
        number = rows.integer(1);
        needsWrite =
            rows.isNull(3) || m_now - fromEpochMilliseconds(rows.integer(12)) >=
                                  std::min<std::chrono::seconds>(activityResolution, m_lifetimes.idle / 2);
    }
    if (!m_transaction.admit(actor.id))
        return Problem(); // The executor discards the result.
    if (!needsWrite)
        return actor;
    if (!m_transaction.isWritable()) {
        m_transaction.restartAsWrite();
        return actor;
    }
    recordActivity(actor.sessionId);
    if (!recordFirstUse(actor.sessionId, number))
        return unauthenticated("The access token was replaced by a concurrent refresh.");
    return actor;
}

SessionResource SessionRepository::create(qint64 actorId, const AccountResource &account,
                                          const QString &deviceName)
{
    revokeLeastRecentlyUsed(actorId, AccessScope::Device);
    return addPair(insertSession(actorId, {newCredentialId(), deviceName}, {}), newToken(), 1, account);
}

Decoded<NewApiToken> SessionRepository::createApiToken(const Actor &actor, const ApiTokenRequest &request)
{
    lockAccount(actor.id);
    QList<Credential> tokens = list(actor.id, actor.sessionId);
    if (std::ranges::none_of(tokens, &Credential::isCurrent))
        return unauthenticated("The session has ended.");
    tokens.removeIf([](const Credential &credential) { return !credential.isApiToken(); });
    const QString pointer = u"/name"_s;
    if (std::ranges::any_of(tokens, [&request](const Credential &token) {
            return token.name.compare(request.name, Qt::CaseInsensitive) == 0;
        }))
        return validationFailed(
            {{pointer, u"is used by another token; choose another name or revoke that token"_s}});
    if (tokens.size() >= maxApiTokens)
        return validationFailed(
            {{pointer, u"would exceed the limit of %1 tokens; revoke a token first"_s.arg(maxApiTokens)}});

    const Credential credential{.id = newCredentialId(),
                                .name = request.name,
                                .scope = request.scope,
                                .createdAt = m_now,
                                .deviceId = actor.credentialId,
                                .deviceName = actor.sessionName};
    const qint64 sessionId = insertSession(actor.id, credential, request.timeZone);
    const QString secret = apiTokenPrefix + newToken();
    // The refresh token is discarded, so that an API token cannot be exchanged for another token.
    insertPair(sessionId, 1, secret, newToken(), std::numeric_limits<qint64>::max());
    return NewApiToken{credential, secret};
}

Pairing SessionRepository::createPairing(const Actor &actor, const PairingRequest &request)
{
    m_transaction.execute(
        "DELETE FROM pairings WHERE session_id IN (SELECT session_id FROM sessions WHERE actor_id = ?)"
        " AND code_hash NOT IN (SELECT code_hash FROM pairings JOIN sessions USING (session_id)"
        " WHERE actor_id = ? ORDER BY expires_at DESC LIMIT ?)",
        {actor.id, actor.id, maxPairings - 1});
    Pairing pairing{newCredentialId(), newTypedCode(), pairingLifetime};
    m_transaction.execute(
        "INSERT INTO pairings VALUES (?, ?, ?, ?, ?, ?, ?)",
        {tokenHash(normalizedCode(pairing.code)), actor.sessionId, pairing.credentialId, request.name,
         SqlValue::fromUtf8(QJsonDocument::fromVariant(request.grants).toJson(QJsonDocument::Compact)),
         toEpochMilliseconds(m_now), toEpochMilliseconds(m_now + pairingLifetime)});
    return pairing;
}

std::optional<PhoneSession> SessionRepository::pairPhone(const PhoneSessionRequest &request)
{
    // The server stores only the hash of a token, so it must be able to derive the token again for a retry.
    const QString code = normalizedCode(request.code);
    const QString token =
        apiTokenPrefix + QString::fromLatin1(tokenHash(code + u' ' + request.nonce).toHex());
    redeemCode(tokenHash(code), token, request.previousToken);
    Rows rows = m_transaction.execute(
        "SELECT account_id, username, display_name FROM token_pairs JOIN sessions USING (session_id)"
        " JOIN accounts USING (actor_id) WHERE access_hash = ?",
        {tokenHash(token)});
    if (!rows.next())
        return std::nullopt;
    return PhoneSession{token, {rows.text(0), rows.text(1), rows.text(2)}};
}

/// Replaces a valid pairing with a session that has \p token.
void SessionRepository::redeemCode(const QByteArray &codeHash, const QString &token,
                                   const QString &previousToken)
{
    qint64 actorId = 0;
    Credential phone;
    QString grants;
    {
        Rows rows = m_transaction.execute(
            "SELECT actor_id, p.public_id, p.name, p.grants, s.public_id, s.name FROM pairings p"
            " JOIN sessions s USING (session_id) WHERE code_hash = ? AND expires_at > ?",
            {codeHash, toEpochMilliseconds(m_now)});
        if (!rows.next())
            return;
        actorId = rows.integer(0);
        phone = {.id = rows.text(1),
                 .name = rows.text(2),
                 .scope = AccessScope::Phone,
                 .deviceId = rows.text(4),
                 .deviceName = rows.text(5)};
        grants = rows.text(3);
    }
    if (!m_transaction.admit(actorId))
        return;
    lockAccount(actorId);
    if (!m_transaction.execute("DELETE FROM pairings WHERE code_hash = ?", {codeHash}).hasAffectedRows())
        return;
    m_transaction.execute("DELETE FROM sessions WHERE scope = 'phone' AND session_id IN"
                          " (SELECT session_id FROM token_pairs WHERE access_hash = ?)",
                          {tokenHash(previousToken)});
    revokeLeastRecentlyUsed(actorId, AccessScope::Phone);
    const qint64 sessionId = insertSession(actorId, phone, {}, grants);
    insertPair(sessionId, 1, token, newToken(), std::numeric_limits<qint64>::max());
    recordActivity(sessionId);
}

/// Revokes sessions of \p scope until the account can have one more.
void SessionRepository::revokeLeastRecentlyUsed(qint64 actorId, AccessScope scope)
{
    m_transaction.execute("DELETE FROM sessions WHERE actor_id = ? AND scope = ? AND session_id NOT IN"
                          " (SELECT session_id FROM sessions WHERE actor_id = ? AND scope = ?"
                          " ORDER BY last_used_at DESC, session_id DESC LIMIT ?)",
                          {actorId, accessScopeName(scope), actorId, accessScopeName(scope), maxDevices - 1});
}

qint64 SessionRepository::insertSession(qint64 actorId, const Credential &credential, const QString &timeZone,
                                        const QString &grants)
{
    Rows rows = m_transaction.execute(
        "INSERT INTO sessions (actor_id, public_id, name, scope, time_zone, created_at,"
        " device_id, device_name, grants) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) RETURNING session_id",
        {actorId, credential.id, credential.name, accessScopeName(credential.scope), timeZone,
         toEpochMilliseconds(m_now), credential.deviceId, credential.deviceName, grants});
    return rows.next() ? rows.integer(0) : 0;
}

/// Serializes the creation of API tokens and phones with their revocation, which would miss uncommitted rows.
void SessionRepository::lockAccount(qint64 actorId)
{
    m_transaction.lock("SELECT 1 FROM accounts WHERE actor_id = ? FOR NO KEY UPDATE", {actorId});
}

Decoded<SessionResource> SessionRepository::refresh(const QString &refreshToken)
{
    const Problem invalidToken = unauthenticated("The refresh token is no longer valid.");
    if (Rows owner = m_transaction.execute("SELECT actor_id FROM sessions WHERE family_hash = ?",
                                           {tokenHash(familyOf(refreshToken))});
        owner.next() && !m_transaction.admit(owner.integer(0)))
        return invalidToken;
    m_transaction.lock("SELECT 1 FROM sessions WHERE session_id = (SELECT session_id FROM token_pairs"
                       " WHERE refresh_hash = ?) FOR UPDATE",
                       {tokenHash(refreshToken)});
    qint64 sessionId = 0;
    qint64 number = 0;
    QString deviceId;
    AccountResource account;
    {
        Rows rows = m_transaction.execute(
            "SELECT session_id, number, account_id, username, display_name, public_id FROM token_pairs"
            " JOIN sessions USING (session_id) JOIN accounts USING (actor_id)"
            " WHERE refresh_hash = ? AND last_used_at >= ?",
            {tokenHash(refreshToken), idleCutoff()});
        if (!rows.next()) {
            revokeIfPairWasPurged(refreshToken);
            return invalidToken;
        }
        sessionId = rows.integer(0);
        number = rows.integer(1);
        account = {rows.text(2), rows.text(3), rows.text(4)};
        deviceId = rows.text(5);
    }
    const NewestPairs newest = newestPairs(sessionId);
    if (number == newest.current || (number == newest.previous && deleteIfUnused(sessionId, newest.current)))
        return addPair(sessionId, familyOf(refreshToken), newest.current + 1, account);
    if (number == newest.previous && m_now - newest.currentUsedAt.value_or(m_now) <= refreshGracePeriod)
        return invalidToken;
    revokeStolenSession(deviceId);
    return invalidToken;
}

/// Detects the reuse of a refresh token that is older than all stored pairs, so that a thief cannot hide by
/// refreshing until the owner's pair has been purged.
void SessionRepository::revokeIfPairWasPurged(const QString &refreshToken)
{
    const qint64 number = refreshToken.section(u'.', 1, 1).toLongLong();
    if (number <= 0)
        return;
    QString deviceId;
    {
        Rows rows = m_transaction.execute(
            "SELECT public_id FROM sessions WHERE family_hash = ? AND ? < (SELECT min(number)"
            " FROM token_pairs WHERE token_pairs.session_id = sessions.session_id)",
            {tokenHash(familyOf(refreshToken)), number});
        if (!rows.next())
            return;
        deviceId = rows.text(0);
    }
    revokeStolenSession(deviceId);
}

QList<Credential> SessionRepository::list(qint64 actorId, qint64 currentSessionId)
{
    QList<Credential> credentials;
    Rows rows = m_transaction.execute(
        "SELECT public_id, name, scope, created_at, last_used_at, session_id, device_id, device_name"
        " FROM sessions WHERE actor_id = ? AND (scope IN ('add', 'read') OR last_used_at >= ?)"
        " ORDER BY last_used_at DESC, session_id DESC",
        {actorId, idleCutoff()});
    while (rows.next()) {
        std::optional<Instant> lastUsedAt;
        if (rows.integer(4) != 0)
            lastUsedAt = fromEpochMilliseconds(rows.integer(4));
        credentials.append({.id = rows.text(0),
                            .name = rows.text(1),
                            .scope = rows.required(accessScopeFromName(rows.text(2))),
                            .createdAt = fromEpochMilliseconds(rows.integer(3)),
                            .lastUsedAt = lastUsedAt,
                            .isCurrent = rows.integer(5) == currentSessionId,
                            .deviceId = rows.text(6),
                            .deviceName = rows.text(7)});
    }
    return credentials;
}

SessionRepository::NewestPairs SessionRepository::newestPairs(qint64 sessionId)
{
    NewestPairs newest;
    Rows rows = m_transaction.execute("SELECT number, first_used_at FROM token_pairs"
                                      " WHERE session_id = ? ORDER BY number DESC LIMIT 2",
                                      {sessionId});
    if (rows.next()) {
        newest.current = rows.integer(0);
        if (!rows.isNull(1))
            newest.currentUsedAt = fromEpochMilliseconds(rows.integer(1));
    }
    if (rows.next())
        newest.previous = rows.integer(0);
    return newest;
}

void SessionRepository::revokeStolenSession(const QString &deviceId)
{
    qCWarning(lcServer, "An old refresh token was reused; revoking its session");
    CredentialRepository(m_transaction, m_now, m_lifetimes.idle)
        .revoke(deviceId, CredentialEvent::RefreshTokenReuse);
}

void SessionRepository::purgeIdle()
{
    m_transaction.execute("DELETE FROM sessions WHERE scope IN ('device', 'phone') AND last_used_at < ?",
                          {idleCutoff()});
    m_transaction.execute("DELETE FROM pairings WHERE expires_at <= ?", {toEpochMilliseconds(m_now)});
}

/// Issues the pair \p number and purges the oldest pairs.
SessionResource SessionRepository::addPair(qint64 sessionId, const QString &family, qint64 number,
                                           const AccountResource &account)
{
    const QString refreshToken = u"%1.%2.%3"_s.arg(family, QString::number(number), newToken());
    const SessionResource resource{newToken(), m_lifetimes.accessToken, refreshToken, account};
    m_transaction.execute("UPDATE sessions SET last_used_at = ?, family_hash = ? WHERE session_id = ?",
                          {toEpochMilliseconds(m_now), tokenHash(family), sessionId});
    insertPair(sessionId, number, resource.accessToken, refreshToken,
               toEpochMilliseconds(m_now + m_lifetimes.accessToken));
    m_transaction.execute(
        "DELETE FROM token_pairs WHERE session_id = ? AND number NOT IN"
        " (SELECT number FROM token_pairs WHERE session_id = ? ORDER BY number DESC LIMIT ?)",
        {sessionId, sessionId, maxPairsPerSession});
    return resource;
}

void SessionRepository::insertPair(qint64 sessionId, qint64 number, const QString &accessToken,
                                   const QString &refreshToken, qint64 expiresAt)
{
    m_transaction.execute("INSERT INTO token_pairs (session_id, number, access_hash, refresh_hash,"
                          " access_expires_at) VALUES (?, ?, ?, ?, ?)",
                          {sessionId, number, tokenHash(accessToken), tokenHash(refreshToken), expiresAt});
}

void SessionRepository::recordActivity(qint64 sessionId)
{
    m_transaction.execute("UPDATE sessions SET last_used_at = ? WHERE session_id = ?",
                          {toEpochMilliseconds(m_now), sessionId});
}

/// Returns false if a concurrent refresh has deleted the pair.
bool SessionRepository::recordFirstUse(qint64 sessionId, qint64 number)
{
    return m_transaction
        .execute("UPDATE token_pairs SET first_used_at = coalesce(first_used_at, ?)"
                 " WHERE session_id = ? AND number = ?",
                 {toEpochMilliseconds(m_now), sessionId, number})
        .hasAffectedRows();
}

/// Returns false if the pair has been used.
bool SessionRepository::deleteIfUnused(qint64 sessionId, qint64 number)
{
    return m_transaction
        .execute("DELETE FROM token_pairs WHERE session_id = ? AND number = ? AND first_used_at IS NULL",
                 {sessionId, number})
        .hasAffectedRows();
}

} // namespace daybook::server
