#pragma once

#include <DaybookSync/Revocation>

namespace daybook::server {

/// Describes a credential of any kind for the operator. Contains no secret.
struct StoredCredential
{
    QString id; ///< see Credential::id; a phone keeps the ID of its pairing link
    CredentialKind kind = CredentialKind::Device;
    QString username = {}; ///< empty for an invitation
    QString name = {};
    QString deviceId = {}; ///< the device that has created the phone, the API token or the pairing link
    Instant createdAt = {};
    std::optional<Instant> lastUsedAt = {};
    std::optional<Instant> expiresAt = {}; ///< empty for an API token; each use extends a session
};

/// The credentials that an event has affected, by RevocationEffect.
struct RevocationReport
{
    QList<StoredCredential> revoked;
    QList<StoredCredential> exposed;
};

} // namespace daybook::server
