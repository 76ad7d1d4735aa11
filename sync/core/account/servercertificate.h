#pragma once

#include <QByteArray>
#include <QString>

namespace daybook {

/// A server certificate that failed TLS verification, for example because it is self-signed or expired.
struct ServerCertificate
{
    QString server;          ///< the host, followed by the port unless it is the default
    QByteArray fingerprint;  ///< SHA-256 of its SubjectPublicKeyInfo (RFC 7469, section 2.4)
    bool hasChanged = false; ///< the user trusts a different key for this server

    bool operator==(const ServerCertificate &) const = default;
};

} // namespace daybook
