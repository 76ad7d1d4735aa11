#pragma once

#include <QUrl>

namespace daybook {

/// Returns true if the host of \p url is a loopback address, `localhost` or a subdomain of `localhost`
/// (RFC 6761, section 6.3). Does not resolve names.
bool hasLoopbackHost(const QUrl &url);

/// Returns true if \p url uses plain HTTP and its host is not a loopback host. Signing in or signing up at
/// such a server requires the user's explicit consent.
bool requiresPlainHttpConsent(const QUrl &url);

} // namespace daybook
