#include "app/server/http/clientaddress.h"

#include <algorithm>

namespace ip = boost::asio::ip;

namespace daybook::server {

std::optional<ip::address> parseAddress(const std::string &text)
{
    boost::system::error_code error;
    const ip::address address = ip::make_address(text, error);
    if (error)
        return {};
    const bool isMapped = address.is_v6() && address.to_v6().is_v4_mapped();
    return isMapped ? ip::make_address_v4(ip::v4_mapped, address.to_v6()) : address;
}

bool isSameMachine(const std::string &peer, const std::string &own)
{
    const auto address = parseAddress(peer);
    return address && (address->is_loopback() || address == parseAddress(own));
}

QString clientKey(const std::string &address)
{
    const auto parsed = parseAddress(address);
    if (!parsed)
        return {};
    if (parsed->is_v4() || parsed->is_loopback())
        return QString::fromStdString(parsed->to_string());
    auto bytes = parsed->to_v6().to_bytes();
    std::fill(bytes.begin() + 8, bytes.end(), std::uint8_t(0));
    return QString::fromStdString(ip::address_v6(bytes).to_string() + "/64");
}

} // namespace daybook::server
