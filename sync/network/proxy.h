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
/// 3. The settings of the system.
///
/// Fails with ErrorKind::Network if the variable is malformed or names a protocol other than HTTP and SOCKS5,
/// or if the PAC script in the settings of GNOME or KDE cannot be loaded. Qt alone would connect directly in
/// these cases. Thread-safe; may block while a PAC script loads or runs.
Result<QNetworkProxy> proxyForUrl(const QUrl &url);

} // namespace daybook
