#pragma once

#include <sys/socket.h>

namespace daybook::server {

/// Returns whether \p address is a public unicast address. Loopback, private, multicast and reserved
/// addresses are not, even if embedded in IPv6. Guards against server-side request forgery (SSRF).
bool isPublicAddress(const sockaddr &address);

} // namespace daybook::server
