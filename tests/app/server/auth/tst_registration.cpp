#include "app/server/auth/accountservice.h"
#include "tests/app/server/servicefixture.h"
#include "tests/support/testing.h"

namespace daybook::server::tst_registration {

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

const QString secret = u"a long secret"_s;
const QString otherSecret = u"another secret"_s;
const QString ann = u"ann"_s;
const QString bob = u"bob"_s;

/// Tests invitations, password resets, the limits on sign-ups, and the deletion of an account by its user.
class TestRegistration : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture.emplace();
        m_fixture->options.registrationOpen = false;
        m_fixture->start();
    }

    void cleanup() { m_fixture.reset(); }

    void invitationCreatesOneAccount()
    {
        QCOMPARE(redeem(invite(), ann), u"201"_s);
        const QString code = invite();
        QCOMPARE(redeem(code, ann, otherSecret), u"USERNAME_TAKEN"_s);
        QCOMPARE(redeem(code, bob), u"201"_s);
        QCOMPARE(redeem(code, bob), u"200"_s); // The response was lost.
        QCOMPARE(redeem(code, bob, otherSecret), u"INVITATION_USED"_s);
        QCOMPARE(redeem(code, ann), u"INVITATION_USED"_s);
        QCOMPARE(redeem(code, u"cem"_s), u"INVITATION_USED"_s);
        m_fixture->stop();
        QVERIFY(!m_fixture->databaseBytes().contains(code.toLatin1()));
    }

    void twoServersRedeemInvitationOnce()
    {
        const auto other = Service::open(m_fixture->options, m_fixture->clock);
        const QString code = invite();
        auto first = sendAsync(**other, request(code, ann));
        const int second = m_fixture->send(request(code, bob)).status;
        QCOMPARE((QSet<int>{first.get().status, second}), (QSet<int>{201, 409}));
    }

    void invalidInvitationRevealsNoAccount()
    {
        QCOMPARE(redeem(invite(), ann), u"201"_s);
        const QString revoked = invite();
        QVERIFY(accounts().revokeAllCredentials());
        const QString expired = invite();
        m_fixture->clock.advance(1h);
        for (const QString &username : {ann, bob}) {
            QCOMPARE(redeem(revoked, username), u"INVITATION_INVALID"_s);
            QCOMPARE(redeem(expired, username), u"INVITATION_EXPIRED"_s);
        }
        m_fixture->clock.advance(31 * 24h);
        invite();
        QCOMPARE(m_fixture->querySql(u"SELECT count(*) FROM invitations"_s), u"1"_s);
    }

    void firstAccountEndsStartupInvitations()
    {
        const QString first = accounts().inviteFirstAccount(1h).value()->code;
        const QString second = accounts().inviteFirstAccount(1h).value()->code;
        const QString ordinary = invite();
        QCOMPARE(redeem(first, ann), u"201"_s);
        QCOMPARE(redeem(first, ann), u"200"_s);
        QCOMPARE(redeem(second, bob), u"INVITATION_INVALID"_s);
        QCOMPARE(redeem(ordinary, bob), u"201"_s);
        QVERIFY(!accounts().inviteFirstAccount(1h).value());
    }

    void resetsPasswordOnce()
    {
        QVERIFY(!accounts().invite(1h, ann));
        QCOMPARE(redeem(invite(), ann), u"201"_s);
        const TestAccount before = signIn(*m_fixture, ann, secret);
        const QString outdated = invite(ann);
        QVERIFY(accounts().changePassword(ann, secret));
        QCOMPARE(redeem(outdated, ann), u"INVITATION_INVALID"_s);

        const TestAccount stolen = signIn(*m_fixture, ann, secret);
        const QString code = invite(ann);
        QCOMPARE(redeem(code, bob), u"INVITATION_INVALID"_s);
        QCOMPARE(redeem(code, ann, otherSecret), u"200"_s);
        QCOMPARE(pullStatus(stolen), 401);
        const TestAccount after = signIn(*m_fixture, ann, otherSecret);
        QCOMPARE(after.accountId, before.accountId);
        QCOMPARE(redeem(code, ann, otherSecret), u"200"_s);
        QCOMPARE(redeem(code, ann), u"INVITATION_USED"_s);
        QCOMPARE(pullStatus(after), 200);
    }

    void deletionFreesUsername()
    {
        QCOMPARE(redeem(invite(), ann), u"201"_s);
        const TestAccount account = signIn(*m_fixture, ann, secret);
        const QString reset = invite(ann);
        const auto deleteWith = [&](const QString &password) {
            return m_fixture
                ->send(authenticated(
                    jsonRequest("POST", "/v1/accounts/me/deletion", encodeAccountDeletion(password)),
                    account))
                .status;
        };
        QCOMPARE(deleteWith(otherSecret), 401);
        QTest::ignoreMessage(QtWarningMsg, "The account " + account.accountId + " was deleted by its user");
        QCOMPARE(deleteWith(secret), 204);
        QCOMPARE(redeem(invite(), ann), u"201"_s);
        QCOMPARE(deleteWith(secret), 401);
        QCOMPARE(redeem(reset, ann), u"INVITATION_INVALID"_s);
        WAIT_COMPARE(m_fixture->querySql(u"SELECT count(*) FROM accounts"_s), u"1"_s);
        QVERIFY(signIn(*m_fixture, ann, secret).accountId != account.accountId);
    }

    void limitsSignUpsPerAddress()
    {
        m_fixture->stop();
        m_fixture->options.registrationOpen = true;
        m_fixture->options.signUpsPerHour = 1;
        m_fixture->start();
        QCOMPARE(redeem({}, ann), u"201"_s);
        QCOMPARE(redeem({}, bob), u"RATE_LIMITED"_s);
        QCOMPARE(redeem(invite(), u"cem"_s), u"201"_s);
        ServerRequest elsewhere = request({}, u"dan"_s);
        elsewhere.clientKey = u"192.0.2.1"_s;
        QTest::ignoreMessage(QtWarningMsg, "An account was created from 192.0.2.1");
        QCOMPARE(m_fixture->send(elsewhere).status, 201);
        m_fixture->clock.advance(1h);
        QCOMPARE(redeem({}, bob), u"201"_s);
    }

    void rejectsMixedScriptsInNewUsernames()
    {
        for (const QString &name : {u"b\u043Eb"_s, u"b\u03BFb"_s, u"b\U0001D6D0b"_s, u"한か"_s})
            QCOMPARE(redeem(invite(), name), u"VALIDATION_FAILED"_s);
        for (const QString &name : {u"боб_1"_s, u"kim金민수"_s, u"a山たロー"_s, bob})
            QCOMPARE(redeem(invite(), name), u"201"_s);
        const QString existing = u"b\u043Eb"_s;
        m_fixture->executeSql(
            u"UPDATE accounts SET username = '%1', username_key = '%1' WHERE username = 'bob'"_s.arg(
                existing));
        QCOMPARE(redeem(invite(existing), existing, otherSecret), u"200"_s);
        QCOMPARE(pullStatus(signIn(*m_fixture, existing, otherSecret)), 200);
    }

private:
    AccountService &accounts() { return m_fixture->service().accounts(); }
    QString invite(const QString &username = {}) { return accounts().invite(1h, username).value().code; }

    static ServerRequest request(const QString &code, const QString &username,
                                 const QString &password = secret)
    {
        return jsonRequest("POST", "/v1/accounts", encodeSignUp({username, password, {}, code}));
    }

    /// Signs up, and returns the problem code or the successful status.
    QString redeem(const QString &code, const QString &username, const QString &password = secret)
    {
        const ServerResponse response = m_fixture->send(request(code, username, password));
        return response.status < 300 ? QString::number(response.status) : problemCode(response);
    }

    int pullStatus(const TestAccount &account)
    {
        return m_fixture->send(authenticated(jsonRequest("GET", "/v1/changes", {}), account)).status;
    }

    std::optional<ServiceFixture> m_fixture;
};

DAYBOOK_TEST(TestRegistration)

} // namespace daybook::server::tst_registration

#include "tst_registration.moc"
