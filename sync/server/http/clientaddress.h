#pragma once

#include <QString>

#include <boost/asio/ip/address.hpp>

#include <optional>
#include <string>

namespace daybook::server {

/// Empty where it is none. An IPv4 address is one also where a socket for both kinds says it as one of IPv6.
std::optional<boost::asio::ip::address> parseAddress(const std::string &text);
/// Who is at an IP address, as limits are kept: who has one IPv6 address mostly has all of its /64. Empty
/// where it is no IP address.
QString clientKey(const std::string &address);

} // namespace daybook::server
