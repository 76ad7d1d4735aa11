#include "app/server/auth/credentialrepository.h"

#include "app/server/common/crypto.h"

#include <algorithm>

namespace daybook::server {

namespace {

/// Reads the columns ID, username, name, device ID, creation time and expiry time.
QList<StoredCredential> readLinks(CredentialKind kind, Rows rows)
{
    QList<StoredCredential> links;
    while (rows.next())
        links.append({.id = rows.text(0),
                      .kind = kind,
                      .username = rows.text(1),
                      .name = rows.text(2),
                      .deviceId = rows.text(3),
                      .createdAt = fromEpochMilliseconds(rows.integer(4)),
                      .expiresAt = fromEpochMilliseconds(rows.integer(5))});
    return links;
}

const char *revocationStatement(CredentialKind kind)
{
    if (kind == CredentialKind::PairingLink)
        return "DELETE FROM pairings WHERE public_id = ?";
    if (kind == CredentialKind::ResetLink || kind == CredentialKind::Invitation)
        return "DELETE FROM invitations WHERE public_id = ? AND used = 0";
    return "DELETE FROM sessions WHERE public_id = ?";
}

} // namespace

QString newCredentialId() { return QString::fromLatin1(tokenHash(newToken()).left(8).toHex()); }

CredentialRepository::CredentialRepository(Transaction &transaction, Instant now,
                                           std::chrono::seconds idleTimeout)
    : m_transaction(transaction),
      m_now(now),
      m_idleTimeout(idleTimeout)
{
}

QList<StoredCredential> CredentialRepository::list(std::optional<qint64> actorId)
{
    QList<StoredCredential> credentials = listWithExpired(actorId);
    credentials.removeIf([this](const StoredCredential &credential) { return isExpired(credential); });
    return credentials;
}

RevocationReport CredentialRepository::apply(CredentialEvent event, std::optional<qint64> actorId,
                                             const QString &deviceId)
{
    lockAccount(actorId);
    RevocationReport report;
    // An expired session would become valid again if the operator raised the idle timeout.
    for (const QList<StoredCredential> all = listWithExpired(actorId);
         const StoredCredential &credential : all) {
        const bool isOwn =
            !deviceId.isEmpty() && (credential.id == deviceId || credential.deviceId == deviceId);
        const RevocationEffect effect = revocationEffect(event, credential.kind, isOwn);
        if (effect == RevocationEffect::Exposed)
            report.exposed += credential;
        if (effect != RevocationEffect::Revoked)
            continue;
        remove(credential);
        if (!isExpired(credential) || credential.id == deviceId)
            report.revoked += credential;
    }
    return report;
}

std::optional<RevocationReport> CredentialRepository::revoke(const QString &id, CredentialEvent deviceEvent)
{
    // A session must be locked before its account; see Transaction.
    m_transaction.lock("SELECT 1 FROM sessions WHERE public_id = ? FOR UPDATE", {id});
    std::optional<qint64> actorId;
    {
        Rows rows = m_transaction.execute("SELECT actor_id FROM sessions WHERE public_id = ?"
                                          " UNION ALL SELECT actor_id FROM pairings p JOIN sessions USING "
                                          "(session_id) WHERE p.public_id = ?"
                                          " UNION ALL SELECT actor_id FROM invitations WHERE public_id = ?",
                                          {id, id, id});
        if (!rows.next())
            return std::nullopt;
        actorId = rows.optionalInteger(0);
    }
    lockAccount(actorId); // A pairing link may be turning into a phone.
    const QList<StoredCredential> all = listWithExpired(actorId);
    const auto credential = std::ranges::find(all, id, &StoredCredential::id);
    if (credential == all.end())
        return std::nullopt;
    if (credential->kind == CredentialKind::Device)
        return apply(deviceEvent, actorId, id);
    if (!remove(*credential))
        return std::nullopt;
    return RevocationReport{{*credential}, {}};
}

QList<StoredCredential> CredentialRepository::listWithExpired(std::optional<qint64> actorId)
{
    if (!actorId)
        return invitations();
    return sessions(*actorId) + pairingLinks(*actorId) + resetLinks(*actorId);
}

QList<StoredCredential> CredentialRepository::sessions(qint64 actorId)
{
    QList<StoredCredential> credentials;
    Rows rows = m_transaction.execute(
        "SELECT public_id, scope, username, name, device_id, s.created_at, last_used_at FROM sessions s"
        " JOIN accounts USING (actor_id) WHERE actor_id = ? ORDER BY last_used_at DESC, session_id DESC",
        {actorId});
    while (rows.next()) {
        StoredCredential session{.id = rows.text(0),
                                 .kind = credentialKind(rows.required(accessScopeFromName(rows.text(1)))),
                                 .username = rows.text(2),
                                 .name = rows.text(3),
                                 .deviceId = rows.text(4),
                                 .createdAt = fromEpochMilliseconds(rows.integer(5))};
        const Instant lastUsedAt = fromEpochMilliseconds(rows.integer(6));
        if (rows.integer(6) != 0)
            session.lastUsedAt = lastUsedAt;
        if (session.kind == CredentialKind::Device || session.kind == CredentialKind::Phone)
            session.expiresAt = lastUsedAt + m_idleTimeout;
        credentials += session;
    }
    return credentials;
}

QList<StoredCredential> CredentialRepository::pairingLinks(qint64 actorId)
{
    return readLinks(CredentialKind::PairingLink,
                     m_transaction.execute(
                         "SELECT p.public_id, username, p.name, s.public_id, p.created_at, expires_at"
                         " FROM pairings p JOIN sessions s USING (session_id) JOIN accounts USING (actor_id)"
                         " WHERE actor_id = ? ORDER BY p.created_at DESC",
                         {actorId}));
}

QList<StoredCredential> CredentialRepository::resetLinks(qint64 actorId)
{
    return readLinks(CredentialKind::ResetLink,
                     m_transaction.execute("SELECT public_id, username, '', '', i.created_at, expires_at"
                                           " FROM invitations i JOIN accounts USING (actor_id)"
                                           " WHERE actor_id = ? AND used = 0",
                                           {actorId}));
}

QList<StoredCredential> CredentialRepository::invitations()
{
    return readLinks(
        CredentialKind::Invitation,
        m_transaction.execute("SELECT public_id, '', '', '', created_at, expires_at"
                              " FROM invitations WHERE actor_id IS NULL ORDER BY created_at DESC"));
}

bool CredentialRepository::isExpired(const StoredCredential &credential) const
{
    return credential.expiresAt && *credential.expiresAt <= m_now;
}

/// Waits for the transactions that are creating a credential, which a revocation would otherwise miss.
void CredentialRepository::lockAccount(std::optional<qint64> actorId)
{
    if (actorId)
        m_transaction.lock("SELECT 1 FROM accounts WHERE actor_id = ? FOR NO KEY UPDATE", {*actorId});
}

/// Returns false if \p credential has been used up or deleted since it was listed.
bool CredentialRepository::remove(const StoredCredential &credential)
{
    return m_transaction.execute(revocationStatement(credential.kind), {credential.id}).hasAffectedRows();
}

} // namespace daybook::server
