#include "sync/network/trustedcertificates.h"

#include <QSettings>
#include <QSslCertificate>
#include <QSslKey>

namespace daybook {

namespace {

// The file has one value for each server: one of these prefixes, followed by hexadecimal digits.
constexpr QLatin1StringView keyKind("key:");
constexpr QLatin1StringView authorityKind("authority:");

} // namespace

TrustedCertificates TrustedCertificates::only(const QByteArray &fingerprint)
{
    TrustedCertificates trusted;
    trusted.m_onlyFingerprint = fingerprint;
    return trusted;
}

QByteArray TrustedCertificates::trustedFingerprint(const QString &server) const
{
    return m_onlyFingerprint.isEmpty() ? read(keyKind, server) : m_onlyFingerprint;
}

QByteArray TrustedCertificates::trustedFingerprint(const QString &server,
                                                   const QSslCertificate &presented) const
{
    // Versions before 3.0 stored the hash of the whole certificate, without a prefix.
    const auto sha256 = QCryptographicHash::Sha256;
    if (!presented.isNull() && read({}, server) == presented.digest(sha256))
        trust({server, QCryptographicHash::hash(presented.publicKey().toDer(), sha256)});
    return trustedFingerprint(server);
}

QSslCertificate TrustedCertificates::authority(const QString &server) const
{
    const QByteArray der = read(authorityKind, server);
    return der.isEmpty() ? QSslCertificate() : QSslCertificate(der, QSsl::Der);
}

bool TrustedCertificates::trust(const ServerCertificate &certificate) const
{
    return write(keyKind, certificate.server, certificate.fingerprint);
}

bool TrustedCertificates::trustAuthority(const QString &server, const QSslCertificate &authority) const
{
    return write(authorityKind, server, authority.toDer());
}

QByteArray TrustedCertificates::read(QLatin1StringView kind, const QString &server) const
{
    if (m_path.isEmpty())
        return {};
    const QString value = QSettings(m_path, QSettings::IniFormat).value(server).toString();
    return value.startsWith(kind) ? QByteArray::fromHex(value.sliced(kind.size()).toLatin1()) : QByteArray();
}

bool TrustedCertificates::write(QLatin1StringView kind, const QString &server, const QByteArray &value) const
{
    QSettings file(m_path, QSettings::IniFormat);
    file.setValue(server, QString(kind + QString::fromLatin1(value.toHex())));
    file.sync();
    return file.status() == QSettings::NoError;
}

} // namespace daybook
