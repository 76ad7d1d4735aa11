#include "sync/server/http/clientaddress.h"

#include <algorithm>

namespace ip = boost::asio::ip;

namespace daybook {

std::optional<ip::address> readAddress(const std::string &text)
{
    boost::system::error_code error;
    const ip::address read = ip::make_address(text, error);
    if (error)
        return {};
    const bool isMapped = read.is_v6() && read.to_v6().is_v4_mapped();
    return isMapped ? ip::make_address_v4(ip::v4_mapped, read.to_v6()) : read;
}

QString clientAt(const std::string &address)
{
    const auto read = readAddress(address);
    if (!read)
        return {};
    if (read->is_v4() || read->is_loopback())
        return QString::fromStdString(read->to_string());
    auto bytes = read->to_v6().to_bytes();
    std::fill(bytes.begin() + 8, bytes.end(), std::uint8_t(0));
    return QString::fromStdString(ip::address_v6(bytes).to_string());
}

} // namespace daybook
