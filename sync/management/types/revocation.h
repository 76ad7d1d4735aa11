#pragma once

#include <DaybookSync/Credential>

namespace daybook {

/// The kinds of secrets that the server issues. The last three are unused single-use links.
enum class CredentialKind {
    Device,
    Phone,
    ReadOnlyToken,
    AddOnlyToken,
    PairingLink,
    ResetLink,
    Invitation, ///< belongs to no account
};

DAYBOOKSYNC_MANAGEMENT_EXPORT CredentialKind credentialKind(AccessScope scope);

/// The events that revoke credentials. The first four concern one device.
enum class CredentialEvent {
    SignOut,           ///< the device ends its own session
    RemoteSignOut,     ///< another device or the operator ends the session of the device
    RefreshTokenReuse, ///< an old refresh token of the device is presented
    PasswordChange,    ///< the device changes the password
    PasswordReset,     ///< a reset link or the operator sets the password
    NewResetLink,
    AccountRevocation, ///< the operator revokes the credentials of one account
    AccountRemoval,
    ServerRevocation, ///< the operator revokes all credentials
    Restore,          ///< the operator restores a backup
};

/// The effect of a CredentialEvent on one credential.
enum class RevocationEffect {
    None,
    Revoked, ///< the server revokes the credential in the same transaction
    Exposed, ///< the credential stays valid, but an untrusted device may know it; ask the user
};

/// Looks up the table in "Revocation" of protocol.md. \p isOwn is true for the session of the event's device,
/// and for the credentials that this device has created.
DAYBOOKSYNC_MANAGEMENT_EXPORT RevocationEffect revocationEffect(CredentialEvent event, CredentialKind kind,
                                                                bool isOwn);

/// The phones and API tokens that an event affects, by RevocationEffect.
struct AffectedCredentials
{
    QList<Credential> revoked;
    QList<Credential> exposed;
};

/// Returns the phones and API tokens in \p credentials that a remote sign-out of \p deviceId affects.
DAYBOOKSYNC_MANAGEMENT_EXPORT AffectedCredentials affectedBySignOut(const QList<Credential> &credentials,
                                                                    const QString &deviceId);
/// Returns the phones and API tokens in \p credentials that are affected if the current device, which must
/// be in \p credentials, changes the password.
DAYBOOKSYNC_MANAGEMENT_EXPORT AffectedCredentials
affectedByPasswordChange(const QList<Credential> &credentials);

} // namespace daybook
