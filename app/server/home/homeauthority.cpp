#include "app/server/home/homeauthority.h"

#include "sync/internal/logging.h"

#include <QCryptographicHash>
#include <QDir>

#include <openssl/x509.h>

#include <arpa/inet.h>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

/// Apple accepts up to 825 days from an installed authority, and browsers 398 days from a public one.
constexpr std::chrono::days serverCertificateLifetime(396);
constexpr std::chrono::days renewalInterval(30);
constexpr std::chrono::days clockTolerance(1);

bool isIpAddress(const QString &host)
{
    in_addr address = {};
    return host.contains(u':') || inet_pton(AF_INET, host.toLatin1().constData(), &address) == 1;
}

/// Returns the value of the extension nameConstraints; see RFC 5280, section 4.2.1.10.
QByteArray nameConstraintsFor(QStringList hosts)
{
    // A kind of name without any constraint would be unrestricted.
    if (std::ranges::none_of(hosts, isIpAddress))
        hosts += u"127.0.0.1"_s;
    if (std::ranges::all_of(hosts, isIpAddress))
        hosts += u"invalid"_s;
    hosts.sort();
    QByteArray value = "critical";
    for (const QString &host : std::as_const(hosts)) {
        const char *mask =
            host.contains(u':') ? "/ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff" : "/255.255.255.255";
        value += isIpAddress(host) ? QByteArray(",permitted;IP:" + host.toLatin1() + mask)
                                   : QByteArray(",permitted;DNS:" + host.toLatin1());
    }
    return value;
}

QByteArray contentOf(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace

Result<std::shared_ptr<HomeAuthority>> HomeAuthority::open(const QString &serverKeyPath, HostLister hosts,
                                                           const Clock &clock)
{
    const std::shared_ptr<HomeAuthority> authority(new HomeAuthority(std::move(hosts), clock));
    authority->m_path = QFileInfo(serverKeyPath).dir().filePath(u"authority.pem"_s);
    authority->m_serverKey = readPrivateKey(contentOf(serverKeyPath));
    const QByteArray stored = contentOf(authority->m_path);
    authority->m_key = QFileInfo::exists(authority->m_path) ? readPrivateKey(stored) : generateKey();
    if (!authority->m_key)
        return Error{
            ErrorKind::StoreCorrupt,
            u"%1 is damaged or unreadable. Restore it from a backup, or delete it and install the new authority on each phone."_s
                .arg(authority->m_path)};
    authority->m_certificate = readCertificate(stored);
    // The network may start after the server, and the constraints of a stored certificate then still hold.
    if (authority->m_certificate.isEmpty())
        TRY(authority->permit(authority->m_hosts()));
    return authority;
}

/// Returns the common name. It differs between servers, so that a phone can install several authorities.
QByteArray HomeAuthority::name() const
{
    unsigned char *der = nullptr;
    const int size = std::max(i2d_PUBKEY(m_key.get(), &der), 0);
    const QByteArray hash = QCryptographicHash::hash(QByteArrayView(der, size), QCryptographicHash::Sha256);
    OPENSSL_free(der);
    return "Daybook home authority " + hash.toHex().first(8);
}

/// Replaces the certificate unless it permits exactly \p hosts.
Result<void> HomeAuthority::permit(const QStringList &hosts)
{
    const QByteArray constraints = nameConstraintsFor(hosts);
    if (hasExtension(m_certificate, "nameConstraints", constraints))
        return {};
    const QByteArray certificate =
        issueCertificate({.name = name(),
                          .key = m_key.get(),
                          .extensions = {{"basicConstraints", "critical,CA:TRUE,pathlen:0"},
                                         {"keyUsage", "critical,keyCertSign,cRLSign"},
                                         {"extendedKeyUsage", "serverAuth"},
                                         {"subjectKeyIdentifier", "hash"},
                                         {"nameConstraints", constraints}}});
    if (!certificate.isEmpty()) // It also works if the disk is full.
        m_certificate = certificate;
    return storeIdentity(m_path, certificate, m_key.get());
}

PhoneAuthority HomeAuthority::current()
{
    const QStringList hosts = m_hosts();
    const std::lock_guard lock(m_mutex);
    if (const Result<void> permitted = permit(hosts); !permitted)
        qCWarning(lcServer, "%s", qUtf8Printable(permitted.error().detail));
    return {m_certificate, hosts};
}

QByteArray HomeAuthority::serverCertificate(const QString &serverName, const QString &localAddress)
{
    const QStringList hosts = m_hosts();
    const QString host = hosts.contains(serverName.toLower()) ? serverName.toLower() : localAddress;
    if (!hosts.contains(host))
        return {};
    const Instant now = m_clock.now();
    const std::lock_guard lock(m_mutex);
    Issued &issued = m_issued[host];
    if (issued.certificate.isEmpty() || now < issued.at || now >= issued.at + renewalInterval) {
        const Instant start = now - clockTolerance;
        issued = {issueCertificate(
                      {.name = "Daybook home server",
                       .key = m_serverKey.get(),
                       .issuerName = name(),
                       .issuerKey = m_key.get(),
                       .validity = std::pair<Instant, Instant>(start, start + serverCertificateLifetime),
                       .extensions = {{"basicConstraints", "critical,CA:FALSE"},
                                      {"keyUsage", "critical,digitalSignature"},
                                      {"extendedKeyUsage", "serverAuth"},
                                      {"authorityKeyIdentifier", "keyid:always"},
                                      {"subjectAltName",
                                       QByteArray((isIpAddress(host) ? "IP:" : "DNS:") + host.toLatin1())}}}),
                  now};
    }
    return issued.certificate;
}

} // namespace daybook::server
