#pragma once

#include "app/server/auth/storedcredential.h"
#include "app/server/storage/transaction.h"

namespace daybook::server {

/// Returns a random StoredCredential::id.
QString newCredentialId();

/// Lists and revokes the credentials of all kinds, which SessionRepository and InvitationRepository create.
///
/// In each function, an `actorId` without a value selects the invitations, which belong to no account.
class CredentialRepository
{
public:
    /// \p idleTimeout is SessionLifetimes::idle.
    CredentialRepository(Transaction &transaction, Instant now, std::chrono::seconds idleTimeout);

    /// Returns the valid credentials of \p actorId: the sessions, most recently used first, then the links.
    QList<StoredCredential> list(std::optional<qint64> actorId);
    /// Revokes the credentials of \p actorId as revocationEffect() specifies for \p event, and locks the
    /// account. \p deviceId is the device that the event concerns, if any.
    RevocationReport apply(CredentialEvent event, std::optional<qint64> actorId,
                           const QString &deviceId = {});
    /// Revokes the credential \p id. If it is a device, applies \p deviceEvent.
    /// \returns no value if \p id does not exist.
    std::optional<RevocationReport> revoke(const QString &id,
                                           CredentialEvent deviceEvent = CredentialEvent::RemoteSignOut);

private:
    QList<StoredCredential> listWithExpired(std::optional<qint64> actorId);
    QList<StoredCredential> sessions(qint64 actorId);
    QList<StoredCredential> pairingLinks(qint64 actorId);
    QList<StoredCredential> resetLinks(qint64 actorId);
    QList<StoredCredential> invitations();
    bool isExpired(const StoredCredential &credential) const;
    void lockAccount(std::optional<qint64> actorId);
    bool remove(const StoredCredential &credential);

    Transaction &m_transaction;
    const Instant m_now;
    const std::chrono::seconds m_idleTimeout;
};

} // namespace daybook::server
