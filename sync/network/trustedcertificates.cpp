#include "sync/network/trustedcertificates.h"

#include <QSettings>

namespace daybook {

QByteArray TrustedCertificates::trustedFingerprint(const QString &server) const
{
    if (m_path.isEmpty())
        return {};
    return QByteArray::fromHex(QSettings(m_path, QSettings::IniFormat).value(server).toByteArray());
}

bool TrustedCertificates::trust(const ServerCertificate &certificate) const
{
    QSettings file(m_path, QSettings::IniFormat);
    file.setValue(certificate.server, QString::fromLatin1(certificate.fingerprint.toHex()));
    file.sync();
    return file.status() == QSettings::NoError;
}

} // namespace daybook
