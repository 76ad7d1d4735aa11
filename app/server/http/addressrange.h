#pragma once

#include <QString>

#include <bitset>
#include <optional>

namespace daybook::server {

/// A range of IPv4 or IPv6 addresses.
class AddressRange
{
public:
    /// Parses one address, or a range in CIDR notation such as `10.0.0.0/24`.
    static std::optional<AddressRange> parse(const QString &text);

    bool contains(const std::string &address) const;

private:
    std::bitset<128> m_address; ///< an IPv4 address is mapped to IPv6
    std::size_t m_hostBitCount = 0;
};

} // namespace daybook::server
