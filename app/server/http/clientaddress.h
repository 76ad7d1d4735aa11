#pragma once

#include <QString>

#include <boost/asio/ip/address.hpp>

#include <optional>
#include <string>

namespace daybook::server {

/// The key of a client whose address a trusted proxy has not supplied. With the address of the proxy in the
/// log, fail2ban would block all clients.
inline constexpr QLatin1StringView unknownClientKey("unknown");

/// Parses an IP address, converting IPv4-mapped IPv6 addresses to IPv4. Returns nothing if \p text is
/// invalid.
std::optional<boost::asio::ip::address> parseAddress(const std::string &text);
/// Returns whether a connection from \p peer to the address \p own comes from this machine.
bool isSameMachine(const std::string &peer, const std::string &own);
/// Returns the key under which per-client limits are counted, or an empty string if \p address is invalid.
/// IPv6 addresses are reduced to their /64 prefix, because a client usually controls the whole prefix.
/// The prefix is in CIDR notation, so that fail2ban blocks all of it.
QString clientKey(const std::string &address);

} // namespace daybook::server
