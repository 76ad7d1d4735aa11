#pragma once

#include "tests/support/childprocess.h"

#include <QCryptographicHash>
#include <QFile>
#include <QProcess>
#include <QTemporaryDir>

namespace daybook::server {

/// A temporary key and self-signed certificate for an IP address, valid for two days.
class SelfSignedCertificate
{
public:
    /// Runs openssl with \p environment, which allows tests to fake the date. \p keyType is the argument of
    /// `-newkey`.
    explicit SelfSignedCertificate(
        const QString &address = QStringLiteral("127.0.0.1"),
        const QProcessEnvironment &environment = QProcessEnvironment::systemEnvironment(),
        const QString &keyType = QStringLiteral("ec -pkeyopt ec_paramgen_curve:prime256v1"))
    {
        ChildProcess openssl;
        openssl.setProcessEnvironment(environment);
        openssl.start(QStringLiteral("openssl"),
                      QStringLiteral("req -x509 -newkey %4 -nodes -days 2 -subj /CN=%1 "
                                     "-addext subjectAltName=IP:%1 -keyout %2 -out %3")
                          .arg(address, keyPath(), certificatePath(), keyType)
                          .split(QLatin1Char(' ')));
        if (!openssl.waitForFinished() || openssl.exitCode() != 0)
            qFatal("%s", openssl.readAllStandardError().constData());
    }

    /// Returns the SHA-256 hash of the public key, as openssl encodes it.
    QByteArray keyFingerprint() const
    {
        ChildProcess openssl;
        openssl.start(QStringLiteral("openssl"),
                      QStringLiteral("pkey -pubout -outform der -in").split(QLatin1Char(' ')) << keyPath());
        openssl.waitForFinished();
        return QCryptographicHash::hash(openssl.readAllStandardOutput(), QCryptographicHash::Sha256);
    }

    /// Replaces the certificate with one for the same key, which \p authority has issued.
    void signWith(const SelfSignedCertificate &authority) const
    {
        const QString signedPath = m_folder.filePath(QStringLiteral("signed.pem"));
        ChildProcess openssl;
        openssl.start(
            QStringLiteral("openssl"),
            QStringLiteral("x509 -days 1 -set_serial 2 -in %1 -CA %2 -CAkey %3 -out %4")
                .arg(certificatePath(), authority.certificatePath(), authority.keyPath(), signedPath)
                .split(QLatin1Char(' ')));
        if (!openssl.waitForFinished() || !QFile::remove(certificatePath()) ||
            !QFile::rename(signedPath, certificatePath()))
            qFatal("%s", openssl.readAllStandardError().constData());
    }

    QString keyPath() const { return m_folder.filePath(QStringLiteral("key.pem")); }
    QString certificatePath() const { return m_folder.filePath(QStringLiteral("certificate.pem")); }

private:
    QTemporaryDir m_folder;
};

} // namespace daybook::server
