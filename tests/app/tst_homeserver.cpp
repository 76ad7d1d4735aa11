#include "app/desktop/application.h"
#include "tests/app/windowdriver.h"
#include "tests/support/installation.h"
#include "tests/support/serverprocess.h"
#include "tests/support/storefixture.h"
#include "tests/support/testing.h"
#include "ui/account/addcomputerdialog.h"
#include "ui/account/addphonedialog.h"

#include <DaybookSync/Invitation>

#include <QCheckBox>
#include <QClipboard>
#include <QCryptographicHash>
#include <QJsonArray>
#include <QLabel>
#include <QSslCertificate>

namespace daybook::tst_homeserver {

using namespace Qt::StringLiterals;

const QString password = u"correct horse battery"_s;

/// Tests `serve --home` and its links on loopback. tests/deployment/home uses a network.
class TestHomeServer : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder.emplace();
        m_device.emplace(m_folder->filePath(u"device"_s));
        qputenv("XDG_CONFIG_HOME", m_folder->filePath(u"device/home/config"_s).toUtf8());
        qunsetenv("DBUS_SESSION_BUS_ADDRESS"); // Disables the keychain.
        startAtNewAddress();
        QCOMPARE(
            authenticate(*m_device, u"sign-up --username ana --server "_s + printedLink(u"invite"_s).link()),
            0);
        QCOMPARE(run(*m_device, u"add General 1"_s).exitCode, 0);
    }

    void linksOfHomeServerNeedNoOption()
    {
        for (const QString &command : {u"invite"_s, u"link"_s}) {
            QByteArray output;
            m_server->run({command}, {}, &output);
            QCOMPARE(Invitation::fromLink(QString::fromUtf8(output)).value().key, printedLink(command).key);
        }
    }

    void parsesLinks_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<bool>("isValid");
        const QString code(32, u'c');
        const QString key = "key="_L1 + QString(64, u'a');
        const auto row = [](const char *name, const QString &fragment, bool isValid) {
            QTest::newRow(name) << QString("https://10.0.0.2:8640/#"_L1 + fragment) << isValid;
        };
        row("key", key, true);
        row("invitation", u"invite=%1&%2"_s.arg(code, key), true);
        row("reset", u"reset=J%C3%BC:"_s + code + u'&' + key, true);
        row("user", "user=a%26b&"_L1 + key, true);
        row("user without key", u"user=ana"_s, true);
        row("short key", key.chopped(1), false);
        row("invitation with short key", u"invite=%1&%2"_s.arg(code, key.chopped(1)), false);
        row("user with short key", u"user=ana&ke"_s, false);
        QTest::newRow("key without HTTPS") << QString("http://10.0.0.2/#"_L1 + key) << false;
    }

    void parsesLinks()
    {
        QFETCH(const QString, text);
        QFETCH(const bool, isValid);
        const auto parsed = Invitation::fromLink(u"Open <%1>."_s.arg(text));
        QCOMPARE(parsed ? parsed->link() : QString(), isValid ? text : QString());
    }

    void secondComputerNeedsOnlyLinkAndPassword()
    {
        QCOMPARE(run(*m_device, u"sync"_s).exitCode, 0);
        QCOMPARE(entryCountOnNewDevice(), 1);
        const Installation stranger(m_folder->filePath(u"stranger"_s));
        QCOMPARE(
            authenticate(stranger, u"sign-up --username ben --server "_s + printedLink(u"link"_s).link()), 1);
        QVERIFY(!QFile::permissions(m_folder->filePath(u"server/home.pem"_s))
                     .testAnyFlags(QFile::ReadGroup | QFile::ReadOther));
    }

    void wrongKeyNeitherUsesInvitationNorReplacesPin()
    {
        Invitation invitation = printedLink(u"invite"_s);
        const QString correct = invitation.link();
        invitation.key[0] = char(invitation.key[0] ^ 1);
        QCOMPARE(authenticate(*m_device, u"sign-up --username ben --server "_s + invitation.link()), 1);
        QCOMPARE(run(*m_device, u"sync"_s).exitCode, 0);
        QCOMPARE(authenticate(*m_device, u"sign-up --username carl --server "_s + correct), 0);
    }

    void sameKeyKeepsQueueAtNewAddress()
    {
        startAtNewAddress();
        QCOMPARE(authenticate(*m_device, u"sign-in --server "_s + printedLink(u"link"_s).link()), 0);
        QCOMPARE(run(*m_device, u"sync --json"_s).json()["sent"_L1].toInt(), 1);
        QCOMPARE(entryCountOnNewDevice(), 1);
    }

    void otherKeyNeedsConfirmation_data()
    {
        QTest::addColumn<bool>("hasNewAddress");
        QTest::newRow("same address") << false;
        QTest::newRow("new address") << true;
    }

    void otherKeyNeedsConfirmation()
    {
        QFETCH(const bool, hasNewAddress);
        m_server->kill();
        QVERIFY(QFile::remove(m_folder->filePath(u"server/home.pem"_s)));
        if (hasNewAddress)
            startAtNewAddress();
        else
            QVERIFY(m_server->start());
        const QString link = printedLink(u"link"_s).link();
        QCOMPARE(authenticate(*m_device, u"sign-in --username ana --server "_s + link), 2);
        QVERIFY(run(*m_device, u"sync --timeout 1"_s).exitCode > 0);
        QCOMPARE(authenticate(*m_device, u"set-server "_s + link), 0);
        QCOMPARE(run(*m_device, u"sync --json"_s).json()["sent"_L1].toInt(), 1);
    }

    void keepsDamagedKeyFile()
    {
        m_server->kill();
        QFile file(m_folder->filePath(u"server/home.pem"_s));
        QVERIFY(file.resize(100));
        QVERIFY(!m_server->start());
        QCOMPARE(file.size(), 100);
    }

    void windowFollowsLink_data()
    {
        QTest::addColumn<bool>("isTyped");
        QTest::addColumn<bool>("hasNewKey");
        QTest::newRow("pasted") << false << false;
        QTest::newRow("typed") << true << false;
        QTest::newRow("other key") << false << true;
    }

    void windowFollowsLink()
    {
        QFETCH(const bool, isTyped);
        QFETCH(const bool, hasNewKey);
        if (hasNewKey)
            QVERIFY(QFile::remove(m_folder->filePath(u"server/home.pem"_s)));
        startAtNewAddress();
        Invitation link = printedLink(u"link"_s);
        link.username = u"ana"_s;
        Application application{ProfilePaths(m_device->dataFolder())};
        QVERIFY(application.start());
        const WindowDriver driver(application);
        driver.trigger("changeServerAction");
        const auto *form = driver.dialog<SignInDialog>();
        QVERIFY(form);
        auto *serverEdit = childNamed<QLineEdit>(*form, "serverEdit");
        if (isTyped) {
            QTest::keyClicks(serverEdit, link.link());
            Q_EMIT serverEdit->editingFinished();
        } else {
            serverEdit->insert(link.link());
        }
        childNamed<QLineEdit>(*form, "passwordEdit")->setText(password);
        driver.click(*form, "signInButton");
        if (hasNewKey) {
            WAIT_VERIFY(driver.dialog<QMessageBox>());
            QVERIFY(application.session()->account().serverOrigin != link.server);
            driver.clickMessageBoxButton(QMessageBox::AcceptRole);
        }
        WAIT_COMPARE(application.session()->account().serverOrigin, link.server);
        WAIT_COMPARE(unwrap(application.session()->store().queueSummary()).unfinished(), 0);
        QCOMPARE(entryCountOnNewDevice(), 1);

        driver.trigger("addComputerAction");
        driver.click(*driver.dialog<AddComputerDialog>(), "copyLinkButton");
        QCOMPARE(QGuiApplication::clipboard()->text(), link.link());
    }

    void windowGuidesPhoneFromAuthorityToFigures()
    {
        Application application{ProfilePaths(m_device->dataFolder())};
        QVERIFY(application.start());
        const WindowDriver driver(application);
        driver.trigger("addPhoneAction");
        const QPointer dialog(driver.dialog<AddPhoneDialog>());
        childNamed<QCheckBox>(*dialog, "canReadCheckBox")->click();
        driver.click(*dialog, "showCodeButton");
        const auto *authorityEdit = childNamed<QLineEdit>(*dialog, "authorityLinkEdit");
        WAIT_VERIFY(authorityEdit->isVisible());

        // Like a browser, the phone cannot verify the server before it has the authority.
        const QByteArray der = curl({u"--insecure"_s, authorityEdit->text()});
        QCOMPARE(childNamed<QLabel>(*dialog, "authorityFingerprint")->text().toLatin1(),
                 QCryptographicHash::hash(der, QCryptographicHash::Sha256).toHex(' ').toUpper());
        QFile authority(m_folder->filePath(u"installed.pem"_s));
        QVERIFY(authority.open(QIODevice::WriteOnly) &&
                authority.write(QSslCertificate(der, QSsl::Der).toPem()) > 0 && authority.flush());

        driver.click(*dialog, "showCodeButton");
        const auto *linkEdit = childNamed<QLineEdit>(*dialog, "linkEdit");
        WAIT_VERIFY(linkEdit->isVisible());
        const QUrl link(linkEdit->text());
        const auto request = [&](const QString &path, const QStringList &options) {
            return QJsonDocument::fromJson(curl(options + QStringList{u"--cacert"_s, authority.fileName(),
                                                                      link.resolved(QUrl(path)).toString()}));
        };
        const QJsonDocument session = request(
            u"../v1/phone/session"_s,
            {u"--json"_s, uR"({"code":"%1","nonce":"%2"})"_s.arg(link.fragment(), QString(32, u'n'))});
        WAIT_VERIFY(!dialog);
        const QJsonDocument figures =
            request(u"../v1/phone/figures?date="_s + QDate::currentDate().toString(Qt::ISODate),
                    {u"--oauth2-bearer"_s, session[u"token"].toString(), u"--header"_s,
                     u"Daybook-Account: "_s + session[u"account"][u"accountId"].toString()});
        QVERIFY2(figures[u"trackers"].isArray(), figures.toJson());
    }

    void proxyKeepsItsAddressAndNeedsNoAuthority()
    {
        m_server.emplace(m_folder->filePath(u"server/server.sqlite"_s),
                         QStringList{u"--home"_s, u"--public-url"_s, u"https://example.org/daybook"_s});
        QVERIFY(m_server->start());
        QCOMPARE(authenticate(*m_device, u"sign-in --server "_s + printedLink(u"link"_s).link()), 0);
        const QJsonObject pairing = run(*m_device, u"device add-phone --json"_s).json();
        QVERIFY(pairing[u"link"].toString().startsWith(u"https://example.org/daybook/phone/#"));
        QVERIFY(pairing[u"authority"].isNull());
    }

private:
    static QByteArray curl(const QStringList &arguments)
    {
        QProcess process;
        process.start(u"curl"_s, QStringList{u"--silent"_s, u"--noproxy"_s, u"*"_s} + arguments);
        process.waitForFinished();
        return process.readAllStandardOutput();
    }

    static ProcessResult run(const Installation &device, const QString &command)
    {
        return device.runCli(command.split(u' '), password.toUtf8() + '\n');
    }

    static int authenticate(const Installation &device, const QString &command)
    {
        return run(device, command + " --keep-session-in-file"_L1).exitCode;
    }

    void startAtNewAddress()
    {
        m_server.emplace(m_folder->filePath(u"server/server.sqlite"_s), QStringList{u"--home"_s});
        QVERIFY(m_server->start());
    }

    /// Returns the result of the server's \p command, which is `invite` or `link`.
    Invitation printedLink(const QString &command) const
    {
        QByteArray output;
        m_server->run({command, u"--home"_s, u"--listen"_s, m_server->url().authority()}, {}, &output);
        return Invitation::fromLink(QString::fromUtf8(output)).value();
    }

    qsizetype entryCountOnNewDevice() const
    {
        const Installation device(m_folder->filePath(u"second"_s));
        const QString link = run(*m_device, u"device add-computer --json"_s).json()["link"_L1].toString();
        authenticate(device, u"sign-in --server "_s + link);
        run(device, u"sync"_s);
        return run(device, u"list --json"_s).json()["entries"_L1].toArray().size();
    }

    std::optional<QTemporaryDir> m_folder;
    std::optional<ServerProcess> m_server;
    std::optional<Installation> m_device;
};

DAYBOOK_TEST(TestHomeServer)

} // namespace daybook::tst_homeserver

#include "tst_homeserver.moc"
