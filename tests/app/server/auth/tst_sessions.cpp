#include "app/server/auth/accountservice.h"
#include "tests/app/server/servicefixture.h"
#include "tests/support/testing.h"

namespace daybook::server::tst_sessions {

namespace {

const QString secret = QStringLiteral("a long secret");

ServerRequest refreshRequest(const QByteArray &token)
{
    return jsonRequest("POST", "/v1/sessions/refresh", encodeRefresh(QString::fromLatin1(token)));
}

ServerRequest signUpRequest(const QString &username, const QString &password)
{
    return jsonRequest("POST", "/v1/accounts", encodeSignUp({username, password, QStringLiteral("Ann")}));
}

ServerRequest passwordRequest(const TestAccount &account, const QString &current, const QString &next)
{
    return authenticated(
        jsonRequest("PUT", "/v1/accounts/me/password", encodePasswordChange({current, next})), account);
}

ServerRequest signInRequest(const QString &username, const QString &password)
{
    return jsonRequest("POST", "/v1/sessions", encodeSignIn({username, password, {}}));
}

} // namespace

/// Tests accounts, sessions and token rotation.
class TestSessions : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void init();
    void cleanup();

    void rotatesTokens_data();
    void rotatesTokens();
    void anyRequestRecordsFirstUse_data();
    void anyRequestRecordsFirstUse();
    void accessTokenExpires();
    void signOutRevokesOnlyCurrentSession();
    void signUpIsIdempotent();
    void usernameIsCaseInsensitive();
    void closedRegistrationRejectsSignUp();
    void unknownUserAndWrongPasswordAreIndistinguishable();
    void rejectsMalformedRequests_data();
    void rejectsMalformedRequests();
    void operatorCanAddAccounts();
    void passwordResetRevokesAllSessions();
    void passwordChangeIsIdempotent();
    void passwordChangeRequiresCredentials();
    void rateLimitsPasswordAttempts();
    void rateLimitsSpreadAttempts_data();
    void rateLimitsSpreadAttempts();
    void idleSessionEnds();
    void sessionRowsAreBounded();
    void listsDevicesByLastActivity();
    void disabledAccountResumesAfterEnabling();
    void validatesNewCredentials_data();
    void validatesNewCredentials();

private:
    int statusWith(const QByteArray &accessToken);
    TestAccount refreshed(const QByteArray &token);

    std::unique_ptr<ServiceFixture> m_fixture;
    QByteArray m_template; ///< a database with one account, signed in twice
    TestAccount m_ann;
    TestAccount m_annSecondSession;
};

void TestSessions::initTestCase()
{
    ServiceFixture fixture;
    fixture.start();
    m_ann = signUp(fixture, QStringLiteral("ann"));
    m_annSecondSession = signIn(fixture, QStringLiteral("ann"), secret);
    fixture.stop();
    m_template = fixture.databaseBytes();
}

void TestSessions::init()
{
    m_fixture = std::make_unique<ServiceFixture>(m_template);
    m_fixture->start();
}

void TestSessions::cleanup() { m_fixture.reset(); }

/// Returns 404 if \p accessToken is accepted and 401 if it is not.
int TestSessions::statusWith(const QByteArray &accessToken)
{
    ServerRequest request{
        "GET", "/v1/collections/entries/records/11111111-1111-4111-8111-111111111111", {}, {}, {}};
    request.headers.emplaceBack("Authorization", "Bearer " + accessToken);
    return m_fixture->send(request).status;
}

TestAccount TestSessions::refreshed(const QByteArray &token)
{
    return accountFromSession(m_fixture->send(refreshRequest(token)));
}

/// Each step is a letter and a pair number. Pair 1 comes from the sign-in, and each successful refresh adds
/// the next. `r1` refreshes with pair 1, `u1` uses its access token, and a trailing `!` expects a 401. `+N`
/// advances the clock by N seconds.
void TestSessions::rotatesTokens_data()
{
    QTest::addColumn<QString>("steps");

    QTest::newRow("both access tokens are valid after refresh") << QStringLiteral("u1 r1 u2 u1");
    QTest::newRow("repeated refresh") << QStringLiteral("r1 r2 u3 r3 u4");
    QTest::newRow("lost response: unused pair is replaced") << QStringLiteral("u1 r1 r1 u2! u3");
    QTest::newRow("two lost responses") << QStringLiteral("r1 r1 r1 u2! u3! u4 r4 u5");
    QTest::newRow("lost response, late retry") << QStringLiteral("r1 +3000 r1 u2! u3");
    QTest::newRow("replaced refresh token does not revoke session")
        << QStringLiteral("r1 r1 r2! u3 r2! +120 r2! u3");
    QTest::newRow("race: the new pair is in use") << QStringLiteral("r1 u2 r1! +59 r1! u2 r2 u3");
    QTest::newRow("race after lost response") << QStringLiteral("r1 r1 u3 r1! u3");
    QTest::newRow("previous token after grace period revokes session")
        << QStringLiteral("r1 u2 +61 r1! u2! r2! u1!");
    QTest::newRow("older token revokes session") << QStringLiteral("r1 r2 r1! u3! r3! u1! u2!");
    QTest::newRow("token of a purged pair revokes session")
        << QStringLiteral("r1 r2 r3 r4 r5 r6 r7 r8 r9 u10 r1! u10! r10!");
    QTest::newRow("grace period starts at first use") << QStringLiteral("r1 u2 +50 u2 +11 r1! u2!");
}

void TestSessions::rotatesTokens()
{
    QFETCH(const QString, steps);
    QList<TestAccount> pairs = {m_ann};

    for (QString step : steps.split(QLatin1Char(' '))) {
        const bool expectsRejection = step.endsWith(QLatin1Char('!'));
        if (expectsRejection)
            step.chop(1);
        const int number = step.mid(1).toInt();
        if (step.startsWith(QLatin1Char('+'))) {
            m_fixture->clock.advance(std::chrono::seconds(number));
            continue;
        }
        QVERIFY2(number <= pairs.size(), qPrintable(step));
        const TestAccount &pair = pairs[number - 1];
        if (step.startsWith(QLatin1Char('u'))) {
            QVERIFY2(statusWith(pair.accessToken) == (expectsRejection ? 401 : 404), qPrintable(step));
            continue;
        }
        const ServerResponse response = m_fixture->send(refreshRequest(pair.refreshToken));
        QVERIFY2(response.status == (expectsRejection ? 401 : 200), qPrintable(step));
        if (expectsRejection)
            QCOMPARE(headerValue(response, "WWW-Authenticate"), QByteArray("Bearer"));
        else
            pairs.append(accountFromSession(response));
    }
    // The other session is unaffected.
    QCOMPARE(m_fixture->send(refreshRequest(m_annSecondSession.refreshToken)).status, 200);
}

void TestSessions::anyRequestRecordsFirstUse_data()
{
    QTest::addColumn<QByteArray>("method");
    QTest::addColumn<QByteArray>("target");
    QTest::newRow("read") << QByteArray("GET")
                          << QByteArray(
                                 "/v1/collections/entries/records/11111111-1111-4111-8111-111111111111");
    QTest::newRow("receipt") << QByteArray("GET") << QByteArray("/v1/receipts");
    QTest::newRow("rejected write") << QByteArray("POST") << QByteArray("/v1/collections/entries/records");
    QTest::newRow("write") << QByteArray("DELETE")
                           << QByteArray(
                                  "/v1/collections/entries/records/11111111-1111-4111-8111-111111111111");
}

void TestSessions::anyRequestRecordsFirstUse()
{
    QFETCH(const QByteArray, method);
    QFETCH(const QByteArray, target);
    const TestAccount refreshedAccount = refreshed(m_ann.refreshToken);
    ServerRequest request = authenticated({method, target, {}, {}, {}}, refreshedAccount);
    request.headers.emplaceBack("Idempotency-Key", "k1");
    request.headers.emplaceBack("If-Match", "\"1\"");

    QVERIFY(m_fixture->send(request).status != 401);

    QCOMPARE(m_fixture->send(refreshRequest(m_ann.refreshToken)).status, 401);
    QCOMPARE(statusWith(refreshedAccount.accessToken), 404);
}

void TestSessions::accessTokenExpires()
{
    m_fixture->clock.advance(m_fixture->options.accessTokenLifetime - Milliseconds(1));
    QCOMPARE(statusWith(m_ann.accessToken), 404);
    m_fixture->clock.advance(Milliseconds(1));
    const ServerResponse response =
        m_fixture->send(authenticated({"GET", "/v1/receipts", {}, {}, {}}, m_ann));
    QCOMPARE(response.status, 401);
    QCOMPARE(problemCode(response), QStringLiteral("TOKEN_EXPIRED"));
    m_fixture->clock.advance(m_fixture->options.sessionIdleTimeout - std::chrono::hours(2));
    QCOMPARE(statusWith(refreshed(m_ann.refreshToken).accessToken), 404);
}

void TestSessions::signOutRevokesOnlyCurrentSession()
{
    const ServerRequest signOut = authenticated({"DELETE", "/v1/sessions/current", {}, {}, {}}, m_ann);

    QCOMPARE(m_fixture->send(signOut).status, 204);
    QCOMPARE(m_fixture->send(signOut).status, 401);
    QCOMPARE(m_fixture->send(refreshRequest(m_ann.refreshToken)).status, 401);
    QCOMPARE(statusWith(m_annSecondSession.accessToken), 404);
}

void TestSessions::signUpIsIdempotent()
{
    const ServerRequest request = signUpRequest(QStringLiteral("carl"), secret);
    const ServerResponse first = m_fixture->send(request);
    const ServerResponse second = m_fixture->send(request);
    QCOMPARE(first.status, 201);
    QCOMPARE(second.status, 200);
    QCOMPARE(second.body, first.body);
    const auto account = decodeAccount(first.body);
    QVERIFY(account);
    QCOMPARE(account->username, QStringLiteral("carl"));
    QCOMPARE(account->displayName, QStringLiteral("Ann"));
}

void TestSessions::usernameIsCaseInsensitive()
{
    QCOMPARE(m_fixture->send(signUpRequest(QStringLiteral("Änne"), secret)).status, 201);
    const ServerResponse conflict =
        m_fixture->send(signUpRequest(QStringLiteral("äNNE"), QStringLiteral("other words")));
    QCOMPARE(conflict.status, 409);
    QCOMPARE(problemCode(conflict), QStringLiteral("USERNAME_TAKEN"));
    const auto session = decodeSession(m_fixture->send(signInRequest(QStringLiteral("ÄNNE"), secret)).body);
    QVERIFY(session);
    QCOMPARE(session->account.username, QStringLiteral("Änne"));
    QCOMPARE(session->expiresIn, std::chrono::seconds(3600));
}

void TestSessions::closedRegistrationRejectsSignUp()
{
    m_fixture->stop();
    m_fixture->options.registrationOpen = false;
    m_fixture->start();
    for (const auto &username : {QStringLiteral("ann"), QStringLiteral("bob")}) {
        const ServerResponse response = m_fixture->send(signUpRequest(username, secret));
        QCOMPARE(response.status, 403);
        QCOMPARE(problemCode(response), QStringLiteral("REGISTRATION_CLOSED"));
    }
    QCOMPARE(m_fixture->send(signInRequest(QStringLiteral("ann"), secret)).status, 201);
}

void TestSessions::unknownUserAndWrongPasswordAreIndistinguishable()
{
    const ServerResponse wrongPassword =
        m_fixture->send(signInRequest(QStringLiteral("ann"), QStringLiteral("not the secret")));
    const ServerResponse unknownUserResponse = m_fixture->send(signInRequest(QStringLiteral("bob"), secret));
    QCOMPARE(wrongPassword.status, 401);
    QCOMPARE(problemCode(wrongPassword), QStringLiteral("INVALID_CREDENTIALS"));
    QCOMPARE(unknownUserResponse.status, wrongPassword.status);
    QCOMPARE(unknownUserResponse.body, wrongPassword.body);
    QCOMPARE(headerValue(unknownUserResponse, "WWW-Authenticate"), QByteArray("Bearer"));
}

void TestSessions::rejectsMalformedRequests_data()
{
    QTest::addColumn<QByteArray>("target");
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<int>("status");

    for (const QByteArray target : {"/v1/accounts", "/v1/sessions", "/v1/sessions/refresh"}) {
        QTest::addRow("%s, not JSON", target.constData()) << target << QByteArray("nonsense") << 400;
        QTest::addRow("%s, empty object", target.constData()) << target << QByteArray("{}") << 422;
        QTest::addRow("%s, no content type", target.constData()) << target << QByteArray() << 415;
    }
    QTest::newRow("short password")
        << QByteArray("/v1/accounts")
        << QByteArray("{\"username\":\"ann\",\"password\":\"short\",\"displayName\":\"\"}") << 422;
}

void TestSessions::rejectsMalformedRequests()
{
    QFETCH(const QByteArray, target);
    QFETCH(const QByteArray, body);
    QFETCH(const int, status);
    QCOMPARE(m_fixture->send(jsonRequest("POST", target, body)).status, status);
}

void TestSessions::operatorCanAddAccounts()
{
    m_fixture->stop();
    m_fixture->options.registrationOpen = false;
    m_fixture->start();
    Service &service = m_fixture->service();
    QVERIFY(service.addAccount(QStringLiteral("carl"), secret, QStringLiteral("Carl")));
    QVERIFY(service.addAccount(QStringLiteral("CARL"), secret, {}));
    QCOMPARE(m_fixture->send(signInRequest(QStringLiteral("carl"), secret)).status, 201);

    const auto conflict = service.addAccount(QStringLiteral("carl"), QStringLiteral("other words"), {});
    QVERIFY(!conflict);
    QCOMPARE(conflict.error().kind, ErrorKind::Rejected);
    const auto tooShort = service.addAccount(QStringLiteral("bob"), QStringLiteral("short"), {});
    QVERIFY(!tooShort);
    QCOMPARE(tooShort.error().kind, ErrorKind::InvalidArgument);
    QVERIFY(!tooShort.error().detail.isEmpty());
}

void TestSessions::passwordResetRevokesAllSessions()
{
    const QString newPassword = QStringLiteral("another secret");
    const TestAccount bob = signUp(*m_fixture, QStringLiteral("bob"));
    QVERIFY(m_fixture->service().changePassword(QStringLiteral("Ann"), newPassword));

    QCOMPARE(statusWith(m_ann.accessToken), 401);
    QCOMPARE(m_fixture->send(refreshRequest(m_ann.refreshToken)).status, 401);
    QCOMPARE(m_fixture->send(signInRequest(QStringLiteral("ann"), secret)).status, 401);
    QCOMPARE(m_fixture->send(signInRequest(QStringLiteral("ann"), newPassword)).status, 201);
    QCOMPARE(statusWith(bob.accessToken), 404);

    const auto unknownUserResult = m_fixture->service().changePassword(QStringLiteral("nobody"), newPassword);
    QVERIFY(!unknownUserResult);
    QCOMPARE(unknownUserResult.error().kind, ErrorKind::NotFound);
}

/// The client retries the request if the response is lost.
void TestSessions::passwordChangeIsIdempotent()
{
    const QString newPassword = QStringLiteral("another secret");
    const TestAccount bob = signUp(*m_fixture, QStringLiteral("bob"));
    QCOMPARE(m_fixture->send(passwordRequest(m_ann, secret, newPassword)).status, 204);
    const TestAccount laterSession = signIn(*m_fixture, QStringLiteral("ann"), newPassword);
    QCOMPARE(m_fixture->send(passwordRequest(m_ann, secret, newPassword)).status, 204);

    QCOMPARE(m_fixture->send(signInRequest(QStringLiteral("ann"), secret)).status, 401);
    QCOMPARE(statusWith(m_ann.accessToken), 404);
    QCOMPARE(statusWith(m_annSecondSession.accessToken), 401);
    QCOMPARE(m_fixture->send(refreshRequest(m_annSecondSession.refreshToken)).status, 401);
    QCOMPARE(statusWith(laterSession.accessToken), 404); // The retry revoked nothing.
    QCOMPARE(statusWith(bob.accessToken), 404);
}

void TestSessions::passwordChangeRequiresCredentials()
{
    const QString newPassword = QStringLiteral("another secret");
    const ServerResponse wrongPassword =
        m_fixture->send(passwordRequest(m_ann, QStringLiteral("not the secret"), newPassword));
    QCOMPARE(problemCode(wrongPassword), QStringLiteral("INVALID_CREDENTIALS"));
    QCOMPARE(m_fixture->send(passwordRequest(m_ann, QStringLiteral("not the secret"), secret)).status, 401);
    QCOMPARE(m_fixture->send(passwordRequest(m_ann, secret, QStringLiteral("short"))).status, 422);
    QCOMPARE(m_fixture->send(passwordRequest({}, secret, newPassword)).status, 401);
    QCOMPARE(statusWith(m_annSecondSession.accessToken), 404);
    QCOMPARE(m_fixture->send(signInRequest(QStringLiteral("ann"), secret)).status, 201);
}

/// Sign-in, sign-up and password change all reveal whether a password is correct, so they share one limit.
void TestSessions::rateLimitsPasswordAttempts()
{
    const QString wrongPassword = QStringLiteral("not the secret");
    const ServerRequest validSignIn = signInRequest(QStringLiteral("ann"), secret);
    for (int i = 0; i < 4; ++i)
        QCOMPARE(m_fixture->send(signInRequest(QStringLiteral("ann"), wrongPassword)).status, 401);
    for (int i = 0; i < 3; ++i) {
        QCOMPARE(m_fixture->send(signUpRequest(QStringLiteral("ANN"), wrongPassword)).status, 409);
        QCOMPARE(
            m_fixture->send(passwordRequest(m_ann, wrongPassword, QStringLiteral("another secret"))).status,
            401);
    }
    const ServerResponse response = m_fixture->send(validSignIn);
    QCOMPARE(problemCode(response), QStringLiteral("RATE_LIMITED"));
    QCOMPARE(headerValue(response, "Retry-After"), QByteArray("30"));

    ServerRequest fromOtherAddress = validSignIn;
    fromOtherAddress.clientKey = QStringLiteral("192.0.2.7");
    QCOMPARE(m_fixture->send(fromOtherAddress).status, 201);
    QCOMPARE(m_fixture->send(signInRequest(QStringLiteral("bob"), secret)).status, 401);
    m_fixture->clock.advance(std::chrono::seconds(30));
    QCOMPARE(m_fixture->send(validSignIn).status, 201);
    // Success reset the limit.
    QCOMPARE(m_fixture->send(signInRequest(QStringLiteral("ann"), wrongPassword)).status, 401);
}

void TestSessions::rateLimitsSpreadAttempts_data()
{
    QTest::addColumn<bool>("variesUsername");
    QTest::addColumn<int>("allowedCount");
    QTest::newRow("one address, many usernames") << true << 30;
    QTest::newRow("one username, many addresses") << false << 50;
}

void TestSessions::rateLimitsSpreadAttempts()
{
    QFETCH(const bool, variesUsername);
    QFETCH(const int, allowedCount);
    const ServerRequest fromHome = signInRequest(QStringLiteral("ann"), secret);
    QCOMPARE(m_fixture->send(fromHome).status, 201);
    for (int i = 0; i < 80; ++i) {
        ServerRequest guess = signInRequest(variesUsername ? QString::number(i) : QStringLiteral("ann"),
                                            QStringLiteral("a guess"));
        guess.clientKey = QStringLiteral("192.0.2.%1").arg(variesUsername ? 1 : i);
        QTest::ignoreMessage(QtWarningMsg, "Authentication failed from " + guess.clientKey.toLatin1());
        QCOMPARE(m_fixture->send(guess).status, i < allowedCount ? 401 : 429);
    }
    QCOMPARE(m_fixture->send(fromHome).status, 201);
}

void TestSessions::idleSessionEnds()
{
    m_fixture->clock.advance(m_fixture->options.sessionIdleTimeout);
    const TestAccount active = refreshed(m_ann.refreshToken);
    m_fixture->clock.advance(Milliseconds(1));
    QCOMPARE(m_fixture->send(refreshRequest(m_annSecondSession.refreshToken)).status, 401);
    QVERIFY(m_fixture->service().purge());
    QCOMPARE(m_fixture->querySql(QStringLiteral("SELECT count(*) FROM sessions")), QStringLiteral("1"));
    QCOMPARE(statusWith(active.accessToken), 404);
}

void TestSessions::sessionRowsAreBounded()
{
    TestAccount active = m_ann;
    m_fixture->clock.advance(std::chrono::seconds(1));
    for (int i = 0; i < 30; ++i)
        active = refreshed(active.refreshToken);
    QCOMPARE(m_fixture->querySql(QStringLiteral("SELECT count(*) FROM token_pairs")), QStringLiteral("9"));
    // Only a real token of the session can revoke it. The ID of a device is not secret.
    const QByteArray id =
        m_fixture
            ->querySql(QStringLiteral("SELECT public_id FROM sessions ORDER BY last_used_at DESC LIMIT 1"))
            .toLatin1();
    QCOMPARE(m_fixture->send(refreshRequest(id + ".1.x")).status, 401);

    m_fixture->executeSql(QStringLiteral(
        "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 98)"
        " INSERT INTO sessions (actor_id, name, created_at, public_id, last_used_at)"
        " SELECT actor_id, '', 0, 'id' || i, (SELECT max(last_used_at) FROM sessions) FROM accounts, n"));
    signIn(*m_fixture, QStringLiteral("ann"), secret);
    QCOMPARE(m_fixture->querySql(QStringLiteral("SELECT count(*) FROM sessions")), QStringLiteral("100"));
    QCOMPARE(statusWith(m_annSecondSession.accessToken), 401);
    QCOMPARE(statusWith(active.accessToken), 404);
}

void TestSessions::listsDevicesByLastActivity()
{
    const Instant start = m_fixture->clock.now();
    const TestAccount laptop = accountFromSession(m_fixture->send(jsonRequest(
        "POST", "/v1/sessions", encodeSignIn({QStringLiteral("ann"), secret, QStringLiteral("laptop")}))));
    for (int i = 0; i < 2; ++i) {
        m_fixture->clock.advance(std::chrono::minutes(10));
        QCOMPARE(statusWith(laptop.accessToken), 404);
    }
    m_fixture->clock.advance(std::chrono::minutes(10));
    const QList<Credential> devices =
        decodeCredentials(m_fixture->send(authenticated(jsonRequest("GET", "/v1/sessions", {}), m_ann)).body)
            .value();
    QCOMPARE(devices.size(), 3);
    QVERIFY(devices[0].isCurrent);
    QVERIFY(devices[1] == Credential({devices[1].id, QStringLiteral("laptop"), AccessScope::Device, start,
                                      start + std::chrono::minutes(20)}));

    const ServerRequest signOut =
        authenticated(jsonRequest("DELETE", "/v1/sessions/" + devices[1].id.toLatin1(), {}), m_ann);
    QCOMPARE(m_fixture->send(signOut).status, 204);
    QCOMPARE(m_fixture->send(refreshRequest(laptop.refreshToken)).status, 401);
    // SQLite gives the next session the same row ID, which a retry must not revoke.
    const TestAccount next = signIn(*m_fixture, QStringLiteral("ann"), secret);
    QCOMPARE(m_fixture->send(signOut).status, 404);
    QCOMPARE(statusWith(next.accessToken), 404);
}

void TestSessions::disabledAccountResumesAfterEnabling()
{
    QVERIFY(m_fixture->service().accounts().setDisabled(QStringLiteral("ann"), true));
    const ServerResponse response = m_fixture->send(signInRequest(QStringLiteral("ann"), secret));
    QCOMPARE(problemCode(response), QStringLiteral("ACCOUNT_DISABLED"));
    // A client that does not know the code keeps its operations because of this header.
    QCOMPARE(headerValue(response, "Retry-After"), QByteArray("60"));
    QCOMPARE(m_fixture->send(signInRequest(QStringLiteral("ann"), QStringLiteral("not the secret"))).status,
             401);
    const TestAccount device = refreshed(m_ann.refreshToken);
    QCOMPARE(statusWith(device.accessToken), 403);

    QVERIFY(m_fixture->service().accounts().setDisabled(QStringLiteral("ann"), false));
    QCOMPARE(statusWith(device.accessToken), 404);
}

void TestSessions::validatesNewCredentials_data()
{
    using namespace Qt::StringLiterals;
    QTest::addColumn<QString>("username");
    QTest::addColumn<QString>("password");
    QTest::addColumn<int>("status");
    for (const char32_t invisible : {U'\u00A0', U'\u00AD', U'\u200B', U'\u202E', U'\u2800', U'\u3164',
                                     U'\uFE0F', U'\uFEFF', U'\U000E0041'})
        QTest::addRow("U+%04X", unsigned(invisible))
            << u"ann"_s.append(QStringView(QChar::fromUcs4(invisible))) << secret << 422;
    QTest::newRow("line break in password") << u"carl"_s << QString(secret + "\r\n"_L1) << 201;
    QTest::newRow("decomposed characters") << u"\uD55C\uAE00e\u0301"_s << u"caf\u0065\u0301 au lait"_s << 201;
}

void TestSessions::validatesNewCredentials()
{
    QFETCH(const QString, username);
    QFETCH(const QString, password);
    QFETCH(const int, status);
    QCOMPARE(m_fixture->send(signUpRequest(username, password)).status, status);
    if (status == 201)
        QCOMPARE(m_fixture
                     ->send(signInRequest(username.normalized(QString::NormalizationForm_C) + u' ',
                                          password.normalized(QString::NormalizationForm_C).trimmed()))
                     .status,
                 201);
}

DAYBOOK_TEST(TestSessions)

} // namespace daybook::server::tst_sessions

#include "tst_sessions.moc"
