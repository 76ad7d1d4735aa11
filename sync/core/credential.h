#pragma once

#include "sync/core/clock.h"

#include <QString>

#include <optional>

namespace daybook {

/// The requests that a Credential allows.
enum class AccessScope {
    Device,   ///< all requests; the scope of a session that was started with the password
    AddOnly,  ///< an API token that can only add records
    ReadOnly, ///< an API token that can only read records and the change feed
};

/// Returns the name of \p scope in the protocol: `device`, `add` or `read`.
QString accessScopeName(AccessScope scope);
std::optional<AccessScope> accessScopeFromName(QStringView name);

/// Describes a signed-in device or an API token. Contains no secret.
struct Credential
{
    QString id;   ///< 16 lowercase hexadecimal digits; never reused
    QString name; ///< the name of the device or the token; may be empty for a device
    AccessScope scope = AccessScope::Device;
    Instant createdAt = {};
    std::optional<Instant> lastUsedAt = {}; ///< accurate to five minutes; empty for an unused API token
    bool isCurrent = false;                 ///< true for the session that requested the list

    bool operator==(const Credential &) const = default;
};

/// A newly created API token. The server stores only a hash, so it cannot return the secret again.
struct NewApiToken
{
    Credential credential;
    QString secret; ///< the bearer token; never log it

    bool operator==(const NewApiToken &) const = default;
};

} // namespace daybook
