#include "app/server/auth/invitationrepository.h"

#include "app/server/auth/credentialrepository.h"
#include "app/server/common/crypto.h"

namespace daybook::server {

namespace {

constexpr std::chrono::days expiredInvitationRetention(30);
/// Invitation::code has two hexadecimal digits for each byte.
constexpr qsizetype invitationCodeBytes = 16;

} // namespace

QString InvitationRepository::create(std::chrono::seconds lifetime, std::optional<qint64> actorId)
{
    return insert(lifetime, actorId, Purpose::Regular);
}

QString InvitationRepository::createForFirstAccount(std::chrono::seconds lifetime)
{
    return insert(lifetime, std::nullopt, Purpose::FirstAccount);
}

QString InvitationRepository::insert(std::chrono::seconds lifetime, std::optional<qint64> actorId,
                                     Purpose purpose)
{
    m_transaction.execute("DELETE FROM invitations WHERE expires_at < ?",
                          {toEpochMilliseconds(m_now - expiredInvitationRetention)});
    const QString code = QString::fromLatin1(tokenHash(newToken()).left(invitationCodeBytes).toHex());
    const SqlValue actor = actorId ? SqlValue(*actorId) : SqlValue();
    m_transaction.execute(
        "INSERT INTO invitations (code_hash, public_id, actor_id, first_account, created_at, expires_at)"
        " VALUES (?, ?, ?, ?, ?, ?)",
        {tokenHash(code), newCredentialId(), actor, purpose == Purpose::FirstAccount,
         toEpochMilliseconds(m_now), toEpochMilliseconds(m_now + lifetime)});
    return code;
}

std::optional<StoredInvitation> InvitationRepository::find(const QString &code)
{
    Rows rows =
        m_transaction.execute("SELECT public_id, coalesce(username, ''), i.created_at, used, expires_at"
                              " FROM invitations i LEFT JOIN accounts a ON a.actor_id = i.actor_id"
                              " WHERE code_hash = ? AND (i.actor_id IS NULL OR password_hash <> '')",
                              {tokenHash(code)});
    if (!rows.next())
        return std::nullopt;
    return StoredInvitation{rows.text(0), rows.text(1), fromEpochMilliseconds(rows.integer(2)), rows.flag(3),
                            rows.integer(4) <= toEpochMilliseconds(m_now)};
}

bool InvitationRepository::lockUnused(const QString &code)
{
    m_transaction.lock("SELECT 1 FROM invitations WHERE code_hash = ? FOR UPDATE", {tokenHash(code)});
    const std::optional<StoredInvitation> invitation = find(code);
    return invitation && !invitation->isUsed;
}

void InvitationRepository::markUsed(const QString &code, qint64 actorId)
{
    m_transaction.execute("UPDATE invitations SET used = 1, actor_id = ? WHERE code_hash = ?",
                          {actorId, tokenHash(code)});
}

void InvitationRepository::revokeFirstAccountInvitations()
{
    m_transaction.execute("DELETE FROM invitations WHERE actor_id IS NULL AND first_account = 1");
}

} // namespace daybook::server
