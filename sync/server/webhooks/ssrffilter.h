#pragma once

#include <sys/socket.h>

namespace daybook::server {

/// Whether the address leads out into the Internet: not to this computer, its networks or many computers at
/// once, nor to any of these within IPv6.
bool isPublicAddress(const sockaddr &address);

} // namespace daybook::server
