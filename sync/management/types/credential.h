#pragma once

#include <DaybookSync/Clock>

#include <QList>
#include <QString>

#include <optional>

namespace daybook {

/// The requests that a Credential allows.
enum class AccessScope {
    Device,   ///< all requests; the scope of a session that was started with the password
    AddOnly,  ///< an API token that can only add records
    ReadOnly, ///< an API token that can only read records and the change feed
    Phone,    ///< a paired web app, which is limited by its grants; see Pairing
};

/// Returns the name of \p scope in the protocol: `device`, `add`, `read` or `phone`.
DAYBOOKSYNC_MANAGEMENT_EXPORT QString accessScopeName(AccessScope scope);
DAYBOOKSYNC_MANAGEMENT_EXPORT std::optional<AccessScope> accessScopeFromName(QStringView name);

/// Describes a signed-in device, a paired phone or an API token. Contains no secret.
struct Credential
{
    QString id;   ///< 16 lowercase hexadecimal digits; never reused
    QString name; ///< the name of the device or the token; may be empty for a device
    AccessScope scope = AccessScope::Device;
    Instant createdAt = {};
    std::optional<Instant> lastUsedAt = {}; ///< accurate to five minutes; empty for an unused API token
    bool isCurrent = false;                 ///< true for the session that requested the list
    /// The device that created this API token or paired this phone. It may have signed out since. Empty for a
    /// device.
    QString deviceId = {};
    QString deviceName = {}; ///< the name of the device `deviceId`

    bool isApiToken() const { return scope == AccessScope::AddOnly || scope == AccessScope::ReadOnly; }
    bool operator==(const Credential &) const = default;
};

/// A newly created API token. The server stores only a hash, so it cannot return the secret again.
struct NewApiToken
{
    Credential credential;
    QString secret; ///< the bearer token; never log it

    bool operator==(const NewApiToken &) const = default;
};

/// A single-use code with which the server's web app gets a Credential with AccessScope::Phone.
struct Pairing
{
    QString credentialId; ///< the Credential::id that the phone will have
    QString code;         ///< such as `7K2M-Q9XD-4TBH`; never log it
    std::chrono::seconds expiresIn{};
    QString pageAddress = {}; ///< the URL of the web app
    /// The SHA-256 hash of the certificate that a phone must install to trust `pageAddress`. It is empty
    /// unless the server has an authority of its own.
    QByteArray authorityFingerprint = {};

    /// Returns the URL that opens the web app with the code. A fragment does not appear in server logs.
    QString link() const { return pageAddress + u'#' + code; }
    /// Returns the URL of the certificate with the `authorityFingerprint`.
    QString authorityLink() const { return pageAddress + QLatin1StringView("authority.crt"); }
};

} // namespace daybook
