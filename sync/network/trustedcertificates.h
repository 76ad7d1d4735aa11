#pragma once

#include "sync/core/account/servercertificate.h"

#include <QString>

namespace daybook {

/// The certificates that the user has chosen to trust, pinned by fingerprint, one per server.
///
/// They are stored in a file that all processes with the same data folder share. Thread-safe.
class TrustedCertificates
{
public:
    /// Uses the file at \p path, which need not exist. If \p path is empty, only the system's CAs are
    /// trusted.
    explicit TrustedCertificates(QString path = {}) : m_path(std::move(path)) {}

    /// Returns the SHA-256 fingerprint that is pinned for \p server, or an empty array.
    QByteArray trustedFingerprint(const QString &server) const;
    /// Pins \p certificate, replacing any earlier pin for its server. Returns false if the file cannot be
    /// written.
    bool trust(const ServerCertificate &certificate) const;

private:
    QString m_path;
};

} // namespace daybook
