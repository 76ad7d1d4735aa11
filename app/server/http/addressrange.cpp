#include "app/server/http/addressrange.h"

#include "app/server/http/clientaddress.h"

namespace ip = boost::asio::ip;

namespace daybook::server {
namespace {

std::bitset<128> addressBits(const ip::address &address)
{
    const auto mapped =
        address.is_v4() ? ip::make_address_v6(ip::v4_mapped, address.to_v4()) : address.to_v6();
    std::bitset<128> bits;
    for (const unsigned char byte : mapped.to_bytes())
        bits = (bits << 8) | std::bitset<128>(byte);
    return bits;
}

} // namespace

std::optional<AddressRange> AddressRange::parse(const QString &text)
{
    const auto address = parseAddress(text.section(u'/', 0, 0).toStdString());
    const uint bitCount = text.contains(u':') ? 128 : 32;
    bool isNumber = true;
    const uint prefixLength = text.contains(u'/') ? text.section(u'/', 1).toUInt(&isNumber) : bitCount;
    if (!address || !isNumber || prefixLength > bitCount)
        return std::nullopt;
    AddressRange range;
    range.m_address = addressBits(*address);
    range.m_hostBitCount = bitCount - prefixLength;
    return range;
}

bool AddressRange::contains(const std::string &address) const
{
    const auto parsed = parseAddress(address);
    return parsed && ((addressBits(*parsed) ^ m_address) >> m_hostBitCount).none();
}

} // namespace daybook::server
