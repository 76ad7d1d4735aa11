#include "app/server/home/homeserver.h"

#include "app/server/home/certificates.h"

#include <QCryptographicHash>
#include <QDir>
#include <QMultiMap>
#include <QRegularExpression>
#include <QSysInfo>

#include <openssl/pem.h>

#include <arpa/inet.h>
#include <array>
#include <ifaddrs.h>
#include <memory>
#include <net/if.h>
#include <unistd.h>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

/// Returns the local address of the default route, or 0. Connecting a UDP socket sends nothing.
in_addr_t defaultRouteAddress()
{
    sockaddr_in address = {};
    address.sin_family = AF_INET;
    address.sin_port = htons(1);
    inet_pton(AF_INET, "203.0.113.1", &address.sin_addr); // Reserved for documentation by RFC 5737.
    auto *generic = reinterpret_cast<sockaddr *>(&address);
    socklen_t size = sizeof address;
    const int descriptor = ::socket(AF_INET, SOCK_DGRAM, 0);
    if (descriptor < 0)
        return 0;
    const bool isFound =
        ::connect(descriptor, generic, size) == 0 && ::getsockname(descriptor, generic, &size) == 0;
    ::close(descriptor);
    return isFound ? address.sin_addr.s_addr : 0;
}

} // namespace

Result<void> createHomeCertificate(const QString &path)
{
    if (QFileInfo::exists(path)) {
        TRY(readKeyFingerprint(path));
        return {};
    }
    const KeyPointer key = generateKey();
    // A computer without a battery starts with a wrong date.
    const QByteArray certificate = issueCertificate({.name = "Daybook home server", .key = key.get()});
    return storeIdentity(path, certificate, key.get());
}

Result<QByteArray> readKeyFingerprint(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return Error{
            ErrorKind::NotFound,
            u"Cannot read %1: %2. Run this command as the user of \"serve --home\", and with the same database."_s
                .arg(path, file.errorString())};
    const QByteArray content = file.readAll();
    const auto input = owned(BIO_new_mem_buf(content.constData(), int(content.size())), BIO_free_all);
    const auto certificate =
        owned(input ? PEM_read_bio_X509(input.get(), nullptr, nullptr, nullptr) : nullptr, X509_free);
    unsigned char *der = nullptr;
    const int size = certificate ? i2d_X509_PUBKEY(X509_get_X509_PUBKEY(certificate.get()), &der) : 0;
    if (size <= 0)
        return Error{
            ErrorKind::StoreCorrupt,
            u"%1 is damaged. Restore it from a backup, or delete it and give each computer a new link."_s.arg(
                path)};
    const QByteArray fingerprint =
        QCryptographicHash::hash(QByteArrayView(der, size), QCryptographicHash::Sha256);
    OPENSSL_free(der);
    return fingerprint;
}

QStringList networkAddresses()
{
    ifaddrs *first = nullptr;
    if (getifaddrs(&first) != 0)
        return {};
    const auto interfaces = owned(first, freeifaddrs);
    const in_addr_t routed = defaultRouteAddress();
    enum Rank { DefaultRoute, Physical, Virtual };
    QMultiMap<Rank, QString> addresses;
    for (const ifaddrs *entry = first; entry; entry = entry->ifa_next) {
        if (!entry->ifa_addr || entry->ifa_addr->sa_family != AF_INET || !(entry->ifa_flags & IFF_UP) ||
            (entry->ifa_flags & IFF_LOOPBACK))
            continue;
        const in_addr address = reinterpret_cast<const sockaddr_in *>(entry->ifa_addr)->sin_addr;
        // A VPN can have the default route, and containers have bridges of their own.
        Rank rank = Virtual;
        if (address.s_addr == routed && (entry->ifa_flags & IFF_BROADCAST))
            rank = DefaultRoute;
        else if (QFileInfo::exists(
                     u"/sys/class/net/%1/device"_s.arg(QString::fromLocal8Bit(entry->ifa_name))))
            rank = Physical;
        std::array<char, INET_ADDRSTRLEN> text = {};
        addresses.insert(rank, QString::fromLatin1(inet_ntop(AF_INET, &address, text.data(), text.size())));
    }
    return addresses.values();
}

bool isWildcard(const QString &address) { return address == "0.0.0.0"_L1 || address == "::"_L1; }

QStringList homeHosts(const QString &listenAddress)
{
    QStringList hosts = isWildcard(listenAddress) ? networkAddresses() : QStringList(listenAddress);
    // Without the suffix, a host name such as "shop" would permit a whole top-level domain.
    static const QRegularExpression label(u"^[a-z0-9][a-z0-9-]*$"_s);
    if (const QString name = QSysInfo::machineHostName().section(u'.', 0, 0).toLower();
        label.match(name).hasMatch())
        hosts += name + ".local"_L1;
    return hosts;
}

} // namespace daybook::server
