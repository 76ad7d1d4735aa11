#pragma once

#include "app/server/api/service.h"
#include "app/server/home/certificates.h"

#include <mutex>

namespace daybook::server {

/// The certificate authority with which a home server gives phones HTTPS. Thread-safe.
///
/// Its certificate permits only the server's own addresses and its name in `.local`. If those change, the
/// authority gets a new certificate for the same key. Each server certificate has one name, so an installed
/// authority keeps working for the names that it permits. It also has the key that computers have pinned.
class HomeAuthority
{
public:
    /// Returns the server's current addresses and names, the most suitable first.
    using HostLister = std::function<QStringList()>;

    /// Reads or creates `authority.pem` in the folder of \p serverKeyPath, the result of
    /// createHomeCertificate(). Never replaces a damaged file. \p clock must outlive the authority.
    static Result<std::shared_ptr<HomeAuthority>> open(const QString &serverKeyPath, HostLister hosts,
                                                       const Clock &clock);

    /// Returns the certificate for the current hosts.
    PhoneAuthority current();
    /// Returns the server's certificate in DER format for a connection to \p localAddress, for which the
    /// client has requested \p serverName. Renews it after a month. Returns an empty array if both are
    /// unknown.
    QByteArray serverCertificate(const QString &serverName, const QString &localAddress);

private:
    struct Issued
    {
        QByteArray certificate;
        Instant at;
    };

    HomeAuthority(HostLister hosts, const Clock &clock) : m_hosts(std::move(hosts)), m_clock(clock) {}

    QByteArray name() const;
    Result<void> permit(const QStringList &hosts);

    HostLister m_hosts;
    const Clock &m_clock;
    QString m_path;
    KeyPointer m_key;
    KeyPointer m_serverKey;
    std::mutex m_mutex;
    QByteArray m_certificate;
    QHash<QString, Issued> m_issued; ///< by host
};

} // namespace daybook::server
