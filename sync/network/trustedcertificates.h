#pragma once

#include "sync/core/account/servercertificate.h"

#include <QString>

class QSslCertificate;

namespace daybook {

/// The public keys and certificate authorities that the user trusts, each for one server. A server is a
/// ServerCertificate::server.
///
/// They are stored in a file that all processes with the same data folder share. Thread-safe.
class TrustedCertificates
{
public:
    /// Uses the file at \p path, which need not exist. If \p path is empty, only the system's CAs are
    /// trusted.
    explicit TrustedCertificates(QString path = {}) : m_path(std::move(path)) {}
    /// Returns an object that trusts only the key with \p fingerprint, and not even the system's CAs.
    static TrustedCertificates only(const QByteArray &fingerprint);

    bool trustsSystemAuthorities() const { return m_onlyFingerprint.isEmpty(); }
    /// Returns the ServerCertificate::fingerprint that is pinned for \p server, or an empty array.
    QByteArray trustedFingerprint(const QString &server) const;
    /// First pins the key of \p presented if an earlier version has pinned that certificate.
    QByteArray trustedFingerprint(const QString &server, const QSslCertificate &presented) const;
    /// Returns the root certificate that is trusted for \p server, or a null certificate.
    QSslCertificate authority(const QString &server) const;

    /// Pins the key of \p certificate, instead of any earlier key or authority for its server. Returns false
    /// if the file cannot be written.
    bool trust(const ServerCertificate &certificate) const;
    /// Works like trust(), for all valid certificates that \p authority issues for \p server.
    bool trustAuthority(const QString &server, const QSslCertificate &authority) const;

private:
    QByteArray read(QLatin1StringView kind, const QString &server) const;
    bool write(QLatin1StringView kind, const QString &server, const QByteArray &value) const;

    QString m_path;
    QByteArray m_onlyFingerprint;
};

} // namespace daybook
