#pragma once

#include "tests/support/childprocess.h"

#include <QCryptographicHash>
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
        runOpenSsl(QStringLiteral("req -x509 -newkey %4 -nodes -days 2 -subj /CN=%1 "
                                  "-addext subjectAltName=IP:%1 -keyout %2 -out %3")
                       .arg(address, keyPath(), certificatePath(), keyType),
                   environment);
    }

    /// Returns the SHA-256 hash of the public key, as openssl encodes it.
    QByteArray keyFingerprint() const
    {
        return QCryptographicHash::hash(
            runOpenSsl(QStringLiteral("pkey -pubout -outform der -in %1").arg(keyPath())),
            QCryptographicHash::Sha256);
    }

    /// Replaces the certificate with one for 127.0.0.1 and the same key, which \p authority has issued.
    void signWith(const SelfSignedCertificate &authority) const
    {
        runOpenSsl(QStringLiteral("req -x509 -days 1 -subj /CN=127.0.0.1 -addext subjectAltName=IP:127.0.0.1 "
                                  "-key %1 -out %2 -CA %3 -CAkey %4")
                       .arg(keyPath(), certificatePath(), authority.certificatePath(), authority.keyPath()));
    }

    QString keyPath() const { return m_folder.filePath(QStringLiteral("key.pem")); }
    QString certificatePath() const { return m_folder.filePath(QStringLiteral("certificate.pem")); }

private:
    static QByteArray
    runOpenSsl(const QString &arguments,
               const QProcessEnvironment &environment = QProcessEnvironment::systemEnvironment())
    {
        ChildProcess openssl;
        openssl.setProcessEnvironment(environment);
        openssl.start(QStringLiteral("openssl"), arguments.split(QLatin1Char(' ')));
        if (!openssl.waitForFinished() || openssl.exitCode() != 0)
            qFatal("%s", openssl.readAllStandardError().constData());
        return openssl.readAllStandardOutput();
    }

    QTemporaryDir m_folder;
};

} // namespace daybook::server
