#include "app/server/homeserver.h"

#include "sync/internal/filesystem.h"

#include <QCryptographicHash>
#include <QDir>
#include <QMultiMap>
#include <QRandomGenerator>
#include <QTemporaryFile>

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

template<typename T>
auto owned(T *pointer, void (*release)(T *))
{
    return std::unique_ptr<T, void (*)(T *)>(pointer, release);
}

/// Returns a new key and its certificate in PEM format, or an empty array after a failure.
QByteArray generateCertificate()
{
    const auto key = owned(EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"), EVP_PKEY_free);
    const auto certificate = owned(X509_new(), X509_free);
    const auto output = owned(BIO_new(BIO_s_mem()), BIO_free_all);
    if (!key || !certificate || !output)
        return {};
    X509_NAME *name = X509_get_subject_name(certificate.get());
    // A browser refuses two certificates with the same issuer and serial number.
    const quint64 serialNumber = QRandomGenerator::system()->generate64() / 2 + 1;
    // A computer without a battery starts with a wrong date. For the end, see RFC 5280, section 4.1.2.5.
    const bool isWritten =
        X509_set_version(certificate.get(), X509_VERSION_3) &&
        ASN1_INTEGER_set_uint64(X509_get_serialNumber(certificate.get()), serialNumber) &&
        ASN1_TIME_set_string_X509(X509_getm_notBefore(certificate.get()), "20000101000000Z") &&
        ASN1_TIME_set_string_X509(X509_getm_notAfter(certificate.get()), "99991231235959Z") &&
        X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_ASC,
                                   reinterpret_cast<const unsigned char *>("Daybook home server"), -1, -1,
                                   0) &&
        X509_set_issuer_name(certificate.get(), name) && X509_set_pubkey(certificate.get(), key.get()) &&
        X509_sign(certificate.get(), key.get(), EVP_sha256()) &&
        PEM_write_bio_X509(output.get(), certificate.get()) &&
        PEM_write_bio_PrivateKey(output.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr);
    char *text = nullptr;
    const long size = BIO_get_mem_data(output.get(), &text);
    return isWritten ? QByteArray(text, size) : QByteArray();
}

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
    const QFileInfo target(path);
    if (target.exists()) {
        TRY(readKeyFingerprint(path));
        return {};
    }
    const QByteArray content = generateCertificate();
    if (content.isEmpty())
        return Error{ErrorKind::Internal, u"OpenSSL cannot create a certificate. Check its installation."_s};
    QDir().mkpath(target.absolutePath());
    QTemporaryFile file(path + ".partial-XXXXXX"_L1); // Only its owner can read it.
    const bool isWritten =
        file.open() && file.write(content) == content.size() && file.flush() && syncFile(file.handle());
    if (!isWritten || !file.rename(path))
        return Error{
            ErrorKind::StoreUnavailable,
            u"Cannot write %1: %2. Check the free disk space and the permissions of the folder."_s.arg(
                path, file.errorString())};
    file.setAutoRemove(false);
    if (!syncFolder(target.absolutePath()))
        return Error{ErrorKind::StoreUnavailable, u"Cannot flush %1. Check the disk."_s.arg(path)};
    return {};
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

} // namespace daybook::server
