#include "app/server/webhooks/ssrffilter.h"

#include <QtEndian>

#include <algorithm>
#include <array>
#include <netinet/in.h>
#include <span>

namespace daybook::server {
namespace {

struct Ipv4Network
{
    quint32 address;
    int prefixLength;
};

/// The IANA special-purpose ranges (RFC 6890), multicast and reserved addresses.
constexpr std::array specialPurposeNetworks = {
    Ipv4Network{0x00000000, 8},  // this network
    Ipv4Network{0x0a000000, 8},  // private
    Ipv4Network{0x64400000, 10}, // carrier-grade NAT
    Ipv4Network{0x7f000000, 8},  // loopback
    Ipv4Network{0xa9fe0000, 16}, // link-local, including cloud metadata services
    Ipv4Network{0xac100000, 12}, // private
    Ipv4Network{0xc0000000, 24}, // protocol assignments
    Ipv4Network{0xc0000200, 24}, // documentation
    Ipv4Network{0xc0a80000, 16}, // private
    Ipv4Network{0xc6120000, 15}, // benchmarks
    Ipv4Network{0xc6336400, 24}, // documentation
    Ipv4Network{0xcb007100, 24}, // documentation
    Ipv4Network{0xe0000000, 3},  // multicast, reserved, broadcast
};

bool isPublicAddress(quint32 address)
{
    return std::none_of(specialPurposeNetworks.begin(), specialPurposeNetworks.end(),
                        [address](Ipv4Network network) {
                            return (address ^ network.address) >> (32 - network.prefixLength) == 0;
                        });
}

using Ipv6Bytes = std::span<const quint8, 16>;

bool hasPrefix(Ipv6Bytes address, std::initializer_list<quint8> prefix)
{
    return std::equal(prefix.begin(), prefix.end(), address.begin());
}

/// Accepts global unicast (2000::/3), except 6to4, Teredo and documentation addresses.
bool isPublicAddress(Ipv6Bytes address)
{
    const bool embedsIpv4 = hasPrefix(address, {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff}) ||
                            hasPrefix(address, {0, 0x64, 0xff, 0x9b, 0, 0, 0, 0, 0, 0, 0, 0}); // NAT64
    if (embedsIpv4)
        return isPublicAddress(qFromBigEndian<quint32>(address.data() + 12));
    return address[0] >> 5 == 1 && !hasPrefix(address, {0x20, 0x02}) &&
           !hasPrefix(address, {0x20, 0x01, 0, 0}) && !hasPrefix(address, {0x20, 0x01, 0x0d, 0xb8});
}

} // namespace

bool isPublicAddress(const sockaddr &address)
{
    if (address.sa_family == AF_INET)
        return isPublicAddress(
            qFromBigEndian(reinterpret_cast<const sockaddr_in &>(address).sin_addr.s_addr));
    if (address.sa_family == AF_INET6)
        return isPublicAddress(Ipv6Bytes(reinterpret_cast<const sockaddr_in6 &>(address).sin6_addr.s6_addr));
    return false;
}

} // namespace daybook::server
