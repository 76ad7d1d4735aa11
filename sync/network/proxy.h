#pragma once

#include "sync/core/result.h"

#include <QNetworkProxy>
#include <QUrl>

namespace daybook {

/// Returns the proxy for a request to \p url, which has the type NoProxy for a direct connection.
///
/// Loopback addresses use no proxy. For other addresses, the first of these settings applies:
///
/// 1. The proxy or the proxy factory that the application has set in Qt.
/// 2. The environment variables `https_proxy` (for HTTPS), `all_proxy` and `http_proxy`, in lowercase or
///    uppercase, except for the hosts in `no_proxy`.
/// 3. The settings of the system, as Qt reports them.
///
/// Fails with ErrorKind::Network if the variable is malformed or names a protocol other than HTTP and SOCKS5.
/// Qt alone would connect directly in these cases. Thread-safe; may block while Qt loads or runs a PAC
/// script.
Result<QNetworkProxy> proxyForUrl(const QUrl &url);

} // namespace daybook
