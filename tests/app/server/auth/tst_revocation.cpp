#include "app/server/auth/accountservice.h"
#include "tests/app/server/phonehelpers.h"
#include "tests/support/testing.h"

#include <QRegularExpression>

namespace daybook::server::tst_revocation {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

const QString ann = u"ann"_s;
const QString bob = u"bob"_s;
const QString password = u"a long secret"_s;
const QString newPassword = u"another secret"_s;

/// The secrets of a device, and of one credential of each kind that it has created.
struct DeviceSecrets
{
    QString id;
    TestAccount session;
    TestAccount phone;
    TestAccount readOnlyToken;
    TestAccount addOnlyToken;
    QString pairingCode;
};

/// Tests the table in "Revocation" of protocol.md, and the operator's list of credentials.
///
/// Ann has a laptop, which the events concern, and a desktop. Bob has one device.
class TestRevocation : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture.emplace();
        m_fixture->start();
        m_desktop = createSecrets(signUp(*m_fixture, ann));
        m_laptop = createSecrets(signIn(*m_fixture, ann, password));
        m_bob = createSecrets(signUp(*m_fixture, bob));
        m_annResetCode = invite(ann);
        m_bobResetCode = invite(bob);
        m_invitationCode = invite({});
    }

    void cleanup() { m_fixture.reset(); }

    void eventRevokesCredentials_data()
    {
        QTest::addColumn<QString>("revoked");
        QTest::addColumn<bool>("affectsBob");
        const auto addRow = [](const char *event, const char *cells, bool affectsBob = false) {
            QTest::newRow(event) << QString::fromLatin1(cells).simplified() << affectsBob;
        };
        // clang-format off
        //                              Device Phone Read   Add Pairing Reset Invitation
        addRow("sign-out",             "own    -     -      -   own     -     -");
        addRow("remote sign-out",      "own    own   own    -   own     -     -");
        addRow("operator sign-out",    "own    own   own    -   own     -     -");
        addRow("refresh token reuse",  "own    own   own    -   own     -     -");
        addRow("password change",      "others all   others -   others  all   -");
        addRow("reset with link",      "all    all   all    -   all     all   -");
        addRow("reset by operator",    "all    all   all    -   all     all   -");
        addRow("new reset link",       "-      -     -      -   -       all   -");
        addRow("account revocation",   "all    all   all    all all     all   -");
        addRow("removal by operator",  "all    all   all    all all     all   -");
        addRow("deletion by user",     "all    all   all    all all     all   -");
        addRow("server revocation",    "all    all   all    all all     all   all", true);
        addRow("restore",              "all    all   all    -   all     all   all", true);
        // clang-format on
    }

    void eventRevokesCredentials()
    {
        QFETCH(const QString, revoked);
        QFETCH(const bool, affectsBob);
        runEvent(QTest::currentDataTag());
        if (QTest::currentTestFailed())
            return;

        const QList<bool> own = checkRevoked(m_laptop);
        const QList<bool> others = checkRevoked(m_desktop);
        QStringList cells;
        for (qsizetype i = 0; i < own.size(); ++i) {
            if (own[i])
                cells += others[i] ? u"all"_s : u"own"_s;
            else
                cells += others[i] ? u"others"_s : u"-"_s;
        }
        cells += redeem(m_annResetCode, ann) ? u"-"_s : u"all"_s;
        cells += redeem(m_invitationCode, u"cem"_s) ? u"-"_s : u"all"_s;
        QCOMPARE(cells.join(u' '), revoked);
        QCOMPARE(checkRevoked(m_bob), affectsBob ? own : QList<bool>(own.size(), false));
        QCOMPARE(redeem(m_bobResetCode, bob), !affectsBob);
    }

    void revokesOnlyCredentialWithId_data()
    {
        QTest::addColumn<CredentialKind>("kind");
        QTest::addColumn<int>("column");
        QTest::newRow("phone") << CredentialKind::Phone << 1;
        QTest::newRow("read-only token") << CredentialKind::ReadOnlyToken << 2;
        QTest::newRow("add-only token") << CredentialKind::AddOnlyToken << 3;
        QTest::newRow("pairing link") << CredentialKind::PairingLink << 4;
        QTest::newRow("reset link") << CredentialKind::ResetLink << 5;
        QTest::newRow("invitation") << CredentialKind::Invitation << 6;
    }

    void revokesOnlyCredentialWithId()
    {
        QFETCH(const CredentialKind, kind);
        QFETCH(const int, column);
        const QString id = listedId(kind);
        QCOMPARE(listedCount(), 18);
        QCOMPARE(accounts().revokeCredential(id).value().revoked.size(), 1);
        QCOMPARE(listedCount(), 17);
        QVERIFY(!accounts().revokeCredential(id));

        QList<bool> revoked = checkRevoked(m_laptop);
        revoked += !redeem(m_annResetCode, ann);
        revoked += !redeem(m_invitationCode, u"cem"_s);
        QCOMPARE(revoked.indexOf(true), column);
        QCOMPARE(revoked.count(true), 1);
    }

    void deviceCannotRevokeLinksOrOtherAccounts()
    {
        for (const QString &id :
             {listedId(CredentialKind::ResetLink), listedId(CredentialKind::Invitation), m_bob.id})
            for (const char *path : {"/v1/sessions/", "/v1/tokens/"})
                QCOMPARE(send(m_desktop.session, "DELETE", path + id.toLatin1()).status, 404);
        QCOMPARE(listedCount(), 18);
    }

    void omitsUsedAndExpiredLinks()
    {
        QCOMPARE(accounts().credentials(ann).value().size(), 11);
        const QString usedId = listedId(CredentialKind::Invitation);
        QVERIFY(redeem(m_invitationCode, u"cem"_s));
        QVERIFY(!accounts().revokeCredential(usedId));
        QCOMPARE(listedCount(), 17);
        m_fixture->clock.advance(10min); // The three pairing links expire.
        QCOMPARE(listedCount(), 14);
        m_fixture->clock.advance(50min); // Both reset links expire.
        QCOMPARE(listedCount(), 12);
    }

    void idOfUsedPairingLinkRevokesPhone()
    {
        const QString id = listedId(CredentialKind::PairingLink);
        const TestAccount phone = pairPhone(*m_fixture, Pairing{id, m_laptop.pairingCode});
        QVERIFY(!isRevoked(phone));
        QVERIFY(accounts().revokeCredential(id));
        QVERIFY(isRevoked(phone));
    }

    void newestResetLinkWorks()
    {
        const QString code = invite(ann);
        QVERIFY(!redeem(m_annResetCode, ann));
        QVERIFY(redeem(code, ann));
    }

    /// The patterns match whole messages, so they leave no room for a code or a password.
    void logsResetsWithoutSecrets()
    {
        const auto expectMessage = [](const QString &pattern) {
            QTest::ignoreMessage(QtWarningMsg,
                                 QRegularExpression(QRegularExpression::anchoredPattern(pattern)));
        };
        const QString accountId = QString::fromLatin1(m_laptop.session.accountId);
        expectMessage(u"The reset link [0-9a-f]{16} was created for the account "_s + accountId);
        const QString code = invite(ann);
        const QString id = listedId(CredentialKind::ResetLink);
        QVERIFY(!code.contains(id));
        expectMessage(
            u"The password of the account %1 was reset with the link %2, created at [-0-9T:]+Z"_s.arg(
                accountId, id));
        QVERIFY(redeem(code, ann));
        expectMessage(u"The password of the account %1 was reset by the operator"_s.arg(accountId));
        QVERIFY(accounts().changePassword(ann, newPassword));
    }

private:
    AccountService &accounts() { return m_fixture->service().accounts(); }
    QString invite(const QString &username) { return accounts().invite(1h, username).value().code; }
    qsizetype listedCount() { return accounts().credentials().value().size(); }

    /// Returns the ID of the laptop's credential of \p kind, of Ann's reset link, or of the invitation.
    QString listedId(CredentialKind kind)
    {
        for (const auto all = accounts().credentials().value(); const StoredCredential &credential : all) {
            if (credential.kind == kind && credential.username != bob && credential.deviceId != m_desktop.id)
                return credential.id;
        }
        return {};
    }

    ServerResponse send(const TestAccount &caller, const QByteArray &method, const QByteArray &target,
                        const QByteArray &body = {})
    {
        return m_fixture->send(authenticated(jsonRequest(method, target, body), caller));
    }

    DeviceSecrets createSecrets(const TestAccount &session)
    {
        const auto devices = decodeCredentials(send(session, "GET", "/v1/sessions").body).value();
        const QString id = std::ranges::find_if(devices, &Credential::isCurrent)->id;
        const auto createToken = [&](AccessScope scope) {
            const QByteArray body = encodeApiTokenRequest({id + accessScopeName(scope), scope});
            const NewApiToken token =
                decodeNewApiToken(send(session, "POST", "/v1/tokens", body).body).value();
            return TestAccount{session.accountId, token.secret.toLatin1(), {}};
        };
        return {id,
                session,
                pairPhone(*m_fixture, createPairing(*m_fixture, session)),
                createToken(AccessScope::ReadOnly),
                createToken(AccessScope::AddOnly),
                createPairing(*m_fixture, session).code};
    }

    /// A valid token gets 200, or 403 because of its scope.
    bool isRevoked(const TestAccount &caller) { return send(caller, "GET", "/v1/changes").status == 401; }

    /// Presents each secret, and returns whether it was rejected, in the order of the columns. Uses up the
    /// pairing code.
    QList<bool> checkRevoked(const DeviceSecrets &secrets)
    {
        return {isRevoked(secrets.session), isRevoked(secrets.phone), isRevoked(secrets.readOnlyToken),
                isRevoked(secrets.addOnlyToken),
                m_fixture->send(phoneSessionRequest(secrets.pairingCode)).status != 201};
    }

    /// Returns whether \p code creates the account \p username or resets its password.
    bool redeem(const QString &code, const QString &username,
                const QString &chosenPassword = u"a third secret"_s)
    {
        const QByteArray body = encodeSignUp({username, chosenPassword, {}, code});
        return m_fixture->send(jsonRequest("POST", "/v1/accounts", body)).status < 300;
    }

    ServerResponse refresh(const TestAccount &device)
    {
        return send(device, "POST", "/v1/sessions/refresh",
                    encodeRefresh(QString::fromLatin1(device.refreshToken)));
    }

    void runEvent(const QByteArray &event)
    {
        const TestAccount &laptop = m_laptop.session;
        if (event == "sign-out") {
            QCOMPARE(send(laptop, "DELETE", "/v1/sessions/current").status, 204);
        } else if (event == "remote sign-out") {
            QCOMPARE(send(m_desktop.session, "DELETE", "/v1/sessions/" + m_laptop.id.toLatin1()).status, 204);
        } else if (event == "operator sign-out") {
            QVERIFY(accounts().revokeCredential(m_laptop.id));
        } else if (event == "refresh token reuse") {
            QCOMPARE(refresh(accountFromSession(refresh(laptop))).status, 200);
            QCOMPARE(refresh(laptop).status, 401);
        } else if (event == "password change") {
            const QByteArray body = encodePasswordChange({password, newPassword});
            QCOMPARE(send(laptop, "PUT", "/v1/accounts/me/password", body).status, 204);
        } else if (event == "reset with link") {
            QVERIFY(redeem(m_annResetCode, ann, newPassword));
        } else if (event == "reset by operator") {
            QVERIFY(accounts().changePassword(ann, newPassword));
        } else if (event == "new reset link") {
            QVERIFY(accounts().invite(1h, ann));
        } else if (event == "account revocation") {
            QCOMPARE(accounts().revokeAllCredentials(ann).value(), 11);
        } else if (event == "removal by operator") {
            QVERIFY(accounts().removeAccount(ann));
        } else if (event == "deletion by user") {
            QCOMPARE(send(laptop, "POST", "/v1/accounts/me/deletion", encodeAccountDeletion(password)).status,
                     204);
        } else if (event == "server revocation") {
            QCOMPARE(accounts().revokeAllCredentials().value(), 18);
        } else if (event == "restore") { // tst_accountcommands runs the command, which needs SQLite.
            QCOMPARE(m_fixture->service().recordRestore().value().addOnlyTokens.size(), 3);
        } else {
            QFAIL("The event is unknown.");
        }
    }

    std::optional<ServiceFixture> m_fixture;
    DeviceSecrets m_laptop;
    DeviceSecrets m_desktop;
    DeviceSecrets m_bob;
    QString m_annResetCode;
    QString m_bobResetCode;
    QString m_invitationCode;
};

DAYBOOK_TEST(TestRevocation)

} // namespace daybook::server::tst_revocation

#include "tst_revocation.moc"
