#pragma once

#include <DaybookSync/Global>

#include <QString>
#include <QUrl>

namespace daybook {

/// Returns the form of the URL \p text that identifies a server, such as `https://example.org/daybook`:
/// without the default port, dot segments and trailing slashes.
///
/// Returns an empty string if \p text is not an HTTP or HTTPS URL, or has user information, a query or a
/// fragment.
DAYBOOKSYNC_EXPORT QString canonicalServerAddress(const QString &text);

/// Returns true if the host of \p url is a loopback address, `localhost` or a subdomain of `localhost`
/// (RFC 6761, section 6.3). Does not resolve names.
DAYBOOKSYNC_EXPORT bool hasLoopbackHost(const QUrl &url);

/// Returns true if \p url uses plain HTTP and its host is not a loopback host. Signing in or signing up at
/// such a server requires the user's explicit consent.
DAYBOOKSYNC_EXPORT bool requiresPlainHttpConsent(const QUrl &url);

} // namespace daybook
