#pragma once

#include "tests/support/childprocess.h"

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

    QString keyPath() const { return m_folder.filePath(QStringLiteral("key.pem")); }
    QString certificatePath() const { return m_folder.filePath(QStringLiteral("certificate.pem")); }

private:
    QTemporaryDir m_folder;
};

} // namespace daybook::server
