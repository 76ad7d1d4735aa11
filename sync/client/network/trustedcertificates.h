#pragma once

#include "sync/core/servercertificate.h"

#include <QString>

namespace daybook {

/// The certificates that a person trusts by their fingerprints, one for each server, in a file that all
/// programs on a data folder share. **Thread:** any.
class TrustedCertificates
{
public:
    /// \p path of the file, which need not be there; empty where none is trusted but by the system.
    explicit TrustedCertificates(QString path = {}) : m_path(std::move(path)) {}

    /// Empty where there is none.
    QByteArray trustedFingerprint(const QString &server) const;
    /// In place of the one that was trusted for this server. False where that cannot be kept.
    bool trust(const ServerCertificate &certificate) const;

private:
    QString m_path;
};

} // namespace daybook
