#include "sync/server/auth/sessionrepository.h"

#include "sync/core/logging.h"
#include "sync/protocol/endpoints.h"
#include "sync/server/common/crypto.h"

namespace daybook::server {
namespace {

/// Within this time after the first use of a pair, the previous refresh token is treated as a race between
/// two processes on one device. After that, it is treated as stolen.
constexpr std::chrono::seconds refreshGracePeriod{60};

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

std::optional<Problem> checkAccount(const ServerRequest &request, const Actor &actor,
                                    AccountHeader accountHeader)
{
    const QList<QByteArray> lines = request.headerValues(header::account);
    if (lines.isEmpty() && accountHeader == AccountHeader::Optional)
        return std::nullopt;
    if (lines.size() != 1 || lines.first().isEmpty())
        return Problem{ProblemCode::AccountHeaderMissing,
                       QStringLiteral("A single Daybook-Account header with the account ID is required.")};
    if (QString::fromLatin1(lines.first()) != actor.account.accountId)
        return Problem{ProblemCode::AccountMismatch,
                       QStringLiteral("The Daybook-Account header does not match the signed-in account.")};
    return std::nullopt;
}

SessionRepository::SessionRepository(Transaction &transaction, Instant now,
                                     std::chrono::seconds accessTokenLifetime)
    : m_transaction(transaction),
      m_now(now),
      m_accessTokenLifetime(accessTokenLifetime)
{
}

Decoded<Actor> SessionRepository::authenticate(const ServerRequest &request)
{
    const QString token = bearerToken(request);
    if (token.isEmpty())
        return unauthenticated("A single Authorization header with a bearer token is required.");
    Actor actor;
    qint64 number = 0;
    bool unused = false;
    {
        Rows rows = m_transaction.execute(
            "SELECT session_id, number, access_expires_at, first_used_at, actor_id, account_id, username,"
            " display_name FROM token_pairs JOIN sessions USING (session_id) JOIN accounts USING (actor_id)"
            " WHERE access_hash = ?",
            {tokenHash(token)});
        if (!rows.next())
            return unauthenticated("The access token is invalid or the session has ended.");
        if (m_now >= fromEpochMilliseconds(rows.integer(2)))
            return Problem{ProblemCode::TokenExpired, QStringLiteral("The access token has expired.")};
        actor = {rows.integer(4), rows.integer(0), {rows.text(5), rows.text(6), rows.text(7)}};
        number = rows.integer(1);
        unused = rows.isNull(3);
    }
    if (unused && !m_transaction.isWritable())
        m_transaction.restartAsWrite();
    else if (unused && !recordFirstUse(actor.sessionId, number))
        return unauthenticated("The access token was replaced by a concurrent refresh.");
    return actor;
}

SessionResource SessionRepository::create(qint64 actorId, const AccountResource &account,
                                          const QString &deviceName)
{
    qint64 sessionId = 0;
    {
        Rows rows = m_transaction.execute("INSERT INTO sessions (actor_id, device_name, created_at)"
                                          " VALUES (?, ?, ?) RETURNING session_id",
                                          {actorId, deviceName, toEpochMilliseconds(m_now)});
        if (rows.next())
            sessionId = rows.integer(0);
    }
    return addPair(sessionId, 1, account);
}

Decoded<SessionResource> SessionRepository::refresh(const QString &refreshToken)
{
    const Problem invalidToken = unauthenticated("The refresh token is no longer valid.");
    m_transaction.lock("SELECT 1 FROM sessions WHERE session_id = (SELECT session_id FROM token_pairs"
                       " WHERE refresh_hash = ?) FOR UPDATE",
                       {tokenHash(refreshToken)});
    qint64 sessionId = 0;
    qint64 number = 0;
    AccountResource account;
    {
        Rows rows = m_transaction.execute(
            "SELECT session_id, number, account_id, username, display_name FROM token_pairs"
            " JOIN sessions USING (session_id) JOIN accounts USING (actor_id)"
            " WHERE refresh_hash = ?",
            {tokenHash(refreshToken)});
        if (!rows.next())
            return invalidToken;
        sessionId = rows.integer(0);
        number = rows.integer(1);
        account = {rows.text(2), rows.text(3), rows.text(4)};
    }
    const NewestPairs newest = newestPairs(sessionId);
    if (number == newest.current)
        return addPair(sessionId, newest.current + 1, account);
    if (number == newest.previous && deleteIfUnused(sessionId, newest.current))
        return addPair(sessionId, newest.current + 1, account);
    if (number == newest.previous && m_now - newest.currentUsedAt.value_or(m_now) <= refreshGracePeriod)
        return invalidToken;
    qCWarning(lcServer, "An old refresh token was reused; revoking its session");
    revoke(sessionId);
    return invalidToken;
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

void SessionRepository::revoke(qint64 sessionId)
{
    m_transaction.execute("DELETE FROM sessions WHERE session_id = ?", {sessionId});
}

void SessionRepository::revokeAll(qint64 actorId, qint64 exceptSessionId)
{
    m_transaction.execute("DELETE FROM sessions WHERE actor_id = ? AND session_id <> ?",
                          {actorId, exceptSessionId});
}

/// Used pairs are kept for the life of the session, so that a stolen old refresh token can be distinguished
/// from an unknown one.
SessionResource SessionRepository::addPair(qint64 sessionId, qint64 number, const AccountResource &account)
{
    const SessionResource session{newToken(), m_accessTokenLifetime, newToken(), account};
    m_transaction.execute("INSERT INTO token_pairs (session_id, number, access_hash, refresh_hash,"
                          " access_expires_at) VALUES (?, ?, ?, ?, ?)",
                          {sessionId, number, tokenHash(session.accessToken), tokenHash(session.refreshToken),
                           toEpochMilliseconds(m_now + m_accessTokenLifetime)});
    return session;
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
