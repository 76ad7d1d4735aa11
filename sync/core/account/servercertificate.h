#pragma once

#include <QByteArray>
#include <QString>

namespace daybook {

/// A server certificate that failed TLS verification, for example because it is self-signed or expired.
struct ServerCertificate
{
    QString server;          ///< the host, followed by the port unless it is the default
    QByteArray fingerprint;  ///< SHA-256 of the certificate
    bool hasChanged = false; ///< the user trusts a different certificate for this server

    bool operator==(const ServerCertificate &) const = default;
};

} // namespace daybook
