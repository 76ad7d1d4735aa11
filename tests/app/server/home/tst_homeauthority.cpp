#include "app/server/home/homeauthority.h"
#include "app/server/home/homeserver.h"
#include "tests/app/server/servicefixture.h"
#include "tests/support/testing.h"

#include <QProcess>
#include <QSslCertificate>
#include <QSslKey>

namespace daybook::server::tst_homeauthority {

using namespace Qt::StringLiterals;
using std::chrono::days;

const QString address = u"192.168.1.5"_s;
const QString name = u"kitchen.local"_s;

/// Checks the certificates with the program openssl. tests/deployment/home checks them with a browser.
class TestHomeAuthority : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder.emplace();
        m_hosts = {address, name};
        QVERIFY(createHomeCertificate(m_folder->filePath(u"home.pem"_s)));
        m_authority = open().value();
        m_installed = m_authority->current().certificate;
    }

    void certifiesOwnHostsWithPinnedKey()
    {
        QCOMPARE(verify(m_authority->serverCertificate({}, address), u"-verify_ip"_s, address), u"OK");
        QCOMPARE(verify(m_authority->serverCertificate(name, address), u"-verify_hostname"_s, name), u"OK");
        // The client cannot choose the name.
        QCOMPARE(m_authority->serverCertificate(u"example.org"_s, address),
                 m_authority->serverCertificate({}, address));
        QCOMPARE(m_authority->serverCertificate(u"example.org"_s, u"127.0.0.1"_s), QByteArray());

        const QSslCertificate certificate(m_authority->serverCertificate({}, address), QSsl::Der);
        QCOMPARE(QCryptographicHash::hash(certificate.publicKey().toDer(), QCryptographicHash::Sha256),
                 readKeyFingerprint(m_folder->filePath(u"home.pem"_s)).value());
        QVERIFY(!QFile::permissions(m_folder->filePath(u"authority.pem"_s))
                     .testAnyFlags(QFile::ReadGroup | QFile::ReadOther));
    }

    void stolenKeyCertifiesNoOtherHost_data()
    {
        QTest::addColumn<QStringList>("hosts");
        QTest::addColumn<QByteArray>("forgedName");
        for (const char *forged :
             {"DNS:example.org", "DNS:kitchen", "DNS:printer.local", "IP:192.168.1.1", "IP:2001:db8::1"})
            QTest::newRow(forged) << QStringList{address, name} << QByteArray(forged);
        QTest::newRow("server without a name") << QStringList{address} << "DNS:example.org"_ba;
        QTest::newRow("server without an address") << QStringList{name} << "IP:203.0.113.1"_ba;
    }

    void stolenKeyCertifiesNoOtherHost()
    {
        QFETCH(const QStringList, hosts);
        QFETCH(const QByteArray, forgedName);
        m_hosts = hosts;
        m_installed = m_authority->current().certificate;
        QFile file(m_folder->filePath(u"authority.pem"_s));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const KeyPointer stolen = readPrivateKey(file.readAll());
        const KeyPointer key = generateKey();
        const QString issuer =
            QSslCertificate(m_installed, QSsl::Der).subjectInfo(QSslCertificate::CommonName).value(0);
        const QByteArray forged = issueCertificate(
            {.name = "Forged",
             .key = key.get(),
             .issuerName = issuer.toUtf8(),
             .issuerKey = stolen.get(),
             .extensions = {{"authorityKeyIdentifier", "keyid:always"}, {"subjectAltName", forgedName}}});
        QVERIFY(verify(forged).contains(u"permitted subtree violation"));
    }

    void renewsCertificateWithinLimitsOfPhones()
    {
        for (const days step : {days(0), days(29), days(400), days(3650), days(-4000)}) {
            m_clock.advance(step);
            const QByteArray der = m_authority->serverCertificate({}, address);
            QCOMPARE(verify(der, u"-verify_ip"_s, address), u"OK");
            const QSslCertificate certificate(der, QSsl::Der);
            QVERIFY(certificate.effectiveDate().daysTo(certificate.expiryDate()) <= 398);
            QVERIFY(certificate.expiryDate() > toUtcDateTime(m_clock.now() + days(300)));
        }
    }

    void installedAuthoritySurvivesRestartAndOtherAddresses()
    {
        m_authority = open().value();
        QCOMPARE(m_authority->current().certificate, m_installed);
        const QString vpn = u"10.8.0.2"_s;
        m_hosts = {vpn, address, u"renamed.local"_s};
        const QByteArray replacement = m_authority->current().certificate;
        QCOMPARE(verify(m_authority->serverCertificate({}, address), u"-verify_ip"_s, address), u"OK");
        QVERIFY(verify(m_authority->serverCertificate({}, vpn)).contains(u"permitted subtree violation"));
        m_installed = replacement;
        QCOMPARE(verify(m_authority->serverCertificate({}, vpn), u"-verify_ip"_s, vpn), u"OK");
    }

    void keepsDamagedFile()
    {
        QFile file(m_folder->filePath(u"authority.pem"_s));
        QVERIFY(file.resize(100));
        QVERIFY(open().error().detail.contains(u"authority.pem is damaged"));
        QCOMPARE(file.size(), 100);
    }

private:
    Result<std::shared_ptr<HomeAuthority>> open()
    {
        return HomeAuthority::open(
            m_folder->filePath(u"home.pem"_s), [this] { return m_hosts; }, m_clock);
    }

    /// Returns `OK` if the installed authority accepts \p certificate for a TLS server, or else the error.
    QString verify(const QByteArray &certificate, const QString &hostOption = {},
                   const QString &host = {}) const
    {
        QFile anchor(m_folder->filePath(u"installed.pem"_s));
        if (!anchor.open(QIODevice::WriteOnly) ||
            anchor.write(QSslCertificate(m_installed, QSsl::Der).toPem()) <= 0 || !anchor.flush())
            return anchor.errorString();
        QStringList arguments{u"verify"_s,   u"-x509_strict"_s,
                              u"-purpose"_s, u"sslserver"_s,
                              u"-trusted"_s, anchor.fileName(),
                              u"-attime"_s,  QString::number(toEpochMilliseconds(m_clock.now()) / 1000)};
        if (!host.isEmpty())
            arguments << hostOption << host;
        QProcess openssl;
        openssl.setProcessChannelMode(QProcess::MergedChannels);
        openssl.start(u"openssl"_s, arguments);
        openssl.write(QSslCertificate(certificate, QSsl::Der).toPem());
        openssl.closeWriteChannel();
        openssl.waitForFinished();
        return QString::fromUtf8(openssl.readAll()).remove(u"stdin: "_s).trimmed();
    }

    FakeClock m_clock;
    std::optional<QTemporaryDir> m_folder;
    QStringList m_hosts;
    std::shared_ptr<HomeAuthority> m_authority;
    QByteArray m_installed;
};

DAYBOOK_TEST(TestHomeAuthority)

} // namespace daybook::server::tst_homeauthority

#include "tst_homeauthority.moc"
