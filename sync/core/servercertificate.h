#pragma once

#include <QByteArray>
#include <QMetaType>
#include <QString>

namespace daybook {

/// What a server showed where nobody the system knows vouches for it, or not for this address or this day.
struct ServerCertificate
{
    QString server;          ///< host, and the port where it is not the usual one
    QByteArray fingerprint;  ///< SHA-256 of the certificate
    bool hasChanged = false; ///< the person trusts another one of this server

    bool operator==(const ServerCertificate &) const = default;
};

} // namespace daybook

Q_DECLARE_METATYPE(daybook::ServerCertificate)
