#include "app/server/auth/accountservice.h"
#include "app/server/storage/postgresdatabase.h"
#include "app/server/trackers/readingrequest.h"
#include "tests/app/server/servicefixture.h"
#include "tests/support/testing.h"

namespace daybook::server::tst_apitokens {

using namespace Qt::StringLiterals;

const QString password = u"a long secret"_s;
constexpr int requestLimit = 20;

/// Tests when API tokens are revoked, and that a credential cannot exhaust the limits of another credential.
class TestApiTokens : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_tokens.clear();
        m_fixture.emplace();
        m_fixture->options.decodeReading = decodeReadingRequest;
        m_fixture->options.requestsPerMinute = requestLimit;
        m_fixture->start();
        m_desktop = signUp(*m_fixture, u"ann"_s);
        m_laptop = signIn(*m_fixture, u"ann"_s, password);
    }

    void cleanup() { m_fixture.reset(); }

    void revokesAffectedReadOnlyTokens_data()
    {
        QTest::addColumn<QString>("revoked");
        QTest::newRow("remote sign-out") << u"laptop"_s;
        QTest::newRow("operator sign-out") << u"laptop"_s;
        QTest::newRow("stolen session") << u"laptop"_s;
        QTest::newRow("long stolen session") << u"laptop"_s;
        QTest::newRow("password change") << u"laptop phone"_s;
        QTest::newRow("password reset") << u"desktop laptop phone"_s;
        QTest::newRow("own sign-out") << QString();
        QTest::newRow("own sign-out,password change") << u"laptop phone"_s;
        QTest::newRow("own sign-out,sign-in,remote sign-out") << QString();
        QTest::newRow("idle timeout") << QString();
        QTest::newRow("token revocation") << u"phone"_s;
    }

    /// Creates a read-only and an add-only token on each device. The add-only tokens must stay valid.
    void revokesAffectedReadOnlyTokens()
    {
        const auto createBoth = [this](const TestAccount &device, const QString &name) {
            createToken(device, name, AccessScope::ReadOnly);
            createToken(device, name + "-sensor"_L1, AccessScope::AddOnly);
        };
        createBoth(signUp(*m_fixture, u"bob"_s), u"bob"_s);
        createBoth(m_desktop, u"desktop"_s);
        createBoth(m_laptop, u"laptop"_s);
        createBoth(signIn(*m_fixture, u"ann"_s, password), u"phone"_s);

        for (const QByteArray &step : QByteArray(QTest::currentDataTag()).split(','))
            runStep(step);

        QStringList revoked;
        for (const NewApiToken &token : std::as_const(m_tokens)) {
            const int status = use(token);
            QVERIFY(status < 300 || status == 401);
            if (status == 401)
                revoked.append(token.credential.name);
        }
        QTEST(revoked.join(u' '), "revoked");
    }

    void concurrentlyCreatedTokenDoesNotSurviveSignOut()
    {
        for (int round = 0; round < 10; ++round) {
            m_fixture->clock.advance(std::chrono::minutes(1));
            const TestAccount device = signIn(*m_fixture, u"ann"_s, password);
            const QByteArray id = deviceId(device);
            std::vector<std::future<ServerResponse>> creations;
            for (int i = 0; i < 3; ++i)
                creations.push_back(m_fixture->sendAsync(authenticated(
                    jsonRequest("POST", "/v1/tokens",
                                encodeApiTokenRequest({QString::number(i), AccessScope::ReadOnly})),
                    device)));
            QCOMPARE(send(m_desktop, "DELETE", "/v1/sessions/" + id).status, 204);
            for (const auto &creation : creations)
                creation.wait();
            QCOMPARE(decodeCredentials(send(m_desktop, "GET", "/v1/tokens").body).value().size(), 0);
        }
    }

    void floodingTokenLimitsOnlyItself_data()
    {
        QTest::addColumn<AccessScope>("scope");
        QTest::newRow("add-only") << AccessScope::AddOnly;
        QTest::newRow("read-only") << AccessScope::ReadOnly;
    }

    /// All requests come from the same address.
    void floodingTokenLimitsOnlyItself()
    {
        QFETCH(const AccessScope, scope);
        const NewApiToken other = createToken(m_desktop, u"other"_s, scope);
        const NewApiToken flooding = createToken(m_desktop, u"flooding"_s, scope);
        const int accepted = countAccepted(flooding, 12 * requestLimit);
        QCOMPARE(send(m_desktop, "GET", "/v1/changes").status, 200);
        QCOMPARE(accepted, requestLimit);
        QCOMPARE(revoke(flooding), 204);

        QCOMPARE(countAccepted(flooding, 12 * requestLimit), 0);
        QCOMPARE(countAccepted(other, requestLimit), requestLimit);
        QCOMPARE(countAccepted(createToken(m_desktop, u"flooding"_s, scope), requestLimit), requestLimit);
        runStep("sign-in");
        runStep("password change");
    }

    void deviceAtItsSyncLimitCanRevoke()
    {
        const NewApiToken token = createToken(m_desktop, u"script"_s, AccessScope::ReadOnly);
        for (int i = 0; i < requestLimit; ++i)
            send(m_desktop, "GET", "/v1/changes");
        QCOMPARE(send(m_desktop, "GET", "/v1/changes").status, 429);
        QCOMPARE(send(m_laptop, "GET", "/v1/changes").status, 200);
        QCOMPARE(revoke(token), 204);
    }

    void newCredentialsRaiseTheRateAtMostTenfold()
    {
        int tokenRequests = 0;
        int deviceRequests = 0;
        for (int i = 0; i < 12; ++i) {
            const TestAccount device = signIn(*m_fixture, u"ann"_s, password);
            const NewApiToken token = createToken(device, u"script"_s, AccessScope::ReadOnly);
            tokenRequests += countAccepted(token, requestLimit);
            QCOMPARE(revoke(token), 204);
            for (int request = 0; request < requestLimit; ++request)
                deviceRequests += send(device, "GET", "/v1/changes").status == 200 ? 1 : 0;
        }
        QCOMPARE(tokenRequests, 10 * requestLimit);
        QCOMPARE(deviceRequests, 10 * requestLimit);
    }

    void longPollsOfTokensLeaveRoomForDevices()
    {
        m_fixture->stop();
        m_fixture->options.requestsPerMinute = 0;
        m_fixture->start();
        const auto reader = [this](const QString &name) {
            return caller(createToken(m_desktop, name, AccessScope::ReadOnly));
        };
        const std::pair<TestAccount, int> allowances[] = {
            {reader(u"a"_s), 32}, {reader(u"b"_s), 32}, {reader(u"c"_s), 0}, {m_desktop, 32}};
        std::vector<std::future<ServerResponse>> polls;
        const auto openCount = [&polls] {
            return static_cast<int>(std::ranges::count_if(polls, [](const auto &poll) {
                return poll.wait_for(Milliseconds(0)) != std::future_status::ready;
            }));
        };
        int expected = 0;
        for (const auto &[account, allowance] : allowances) {
            for (int i = 0; i < 70; ++i)
                polls.push_back(m_fixture->sendAsync(
                    authenticated(jsonRequest("GET", "/v1/changes?wait=30", {}), account)));
            expected += allowance;
            WAIT_COMPARE(openCount(), expected);
        }
        m_fixture->stop();
        int accepted = 0;
        for (auto &poll : polls)
            accepted += poll.get().status == 200 ? 1 : 0;
        QCOMPARE(accepted, expected);
    }

private:
    TestAccount caller(const NewApiToken &token) const
    {
        return {m_desktop.accountId, token.secret.toLatin1(), {}};
    }

    ServerResponse send(const TestAccount &account, const QByteArray &method, const QByteArray &target,
                        const QByteArray &body = {})
    {
        return m_fixture->send(authenticated(jsonRequest(method, target, body), account));
    }

    QByteArray deviceId(const TestAccount &device)
    {
        const auto devices = decodeCredentials(send(device, "GET", "/v1/sessions").body).value();
        return std::ranges::find_if(devices, &Credential::isCurrent)->id.toLatin1();
    }

    NewApiToken createToken(const TestAccount &device, const QString &name, AccessScope scope)
    {
        const ServerResponse response =
            send(device, "POST", "/v1/tokens", encodeApiTokenRequest({name, scope}));
        return m_tokens[name] = decodeNewApiToken(response.body).value();
    }

    int revoke(const NewApiToken &token)
    {
        return send(m_desktop, "DELETE", "/v1/tokens/" + token.credential.id.toLatin1()).status;
    }

    /// Sends a request that the scope of \p token allows, and returns the status.
    int use(const NewApiToken &token)
    {
        ServerRequest request =
            token.credential.scope == AccessScope::ReadOnly
                ? jsonRequest("GET", "/v1/changes", {})
                : jsonRequest("POST", "/v1/readings", "{\"tracker\":\"Weight\",\"value\":72}");
        request.headers.emplaceBack("Authorization", "Bearer " + token.secret.toLatin1());
        request.headers.emplaceBack("Idempotency-Key", "k1");
        return m_fixture->send(request).status;
    }

    int countAccepted(const NewApiToken &token, int requestCount)
    {
        int accepted = 0;
        for (int i = 0; i < requestCount; ++i)
            accepted += use(token) < 300 ? 1 : 0;
        return accepted;
    }

    /// Runs an action that concerns the laptop. The owner uses the desktop.
    void runStep(const QByteArray &step)
    {
        const QString newPassword = u"another secret"_s;
        if (step == "remote sign-out") {
            QCOMPARE(send(m_desktop, "DELETE", "/v1/sessions/" + deviceId(m_laptop)).status, 204);
        } else if (step == "operator sign-out") {
            QVERIFY(
                m_fixture->service().accounts().revokeCredential(QString::fromLatin1(deviceId(m_laptop))));
        } else if (step == "own sign-out") {
            QCOMPARE(send(m_laptop, "DELETE", "/v1/sessions/current").status, 204);
        } else if (step == "sign-in") {
            m_laptop = signIn(*m_fixture, u"ann"_s, password);
        } else if (step == "password change") {
            const QByteArray body = encodePasswordChange({password, newPassword});
            QCOMPARE(send(m_desktop, "PUT", "/v1/accounts/me/password", body).status, 204);
        } else if (step == "password reset") {
            QVERIFY(m_fixture->service().changePassword(u"ann"_s, newPassword));
        } else if (step == "token revocation") {
            QCOMPARE(revoke(m_tokens.value(u"phone"_s)), 204);
        } else if (step == "idle timeout") {
            m_fixture->clock.advance(2 * m_fixture->options.sessionIdleTimeout);
            QVERIFY(m_fixture->service().purge());
        } else {
            const auto refresh = [this](const TestAccount &device) {
                return send(device, "POST", "/v1/sessions/refresh",
                            encodeRefresh(QString::fromLatin1(device.refreshToken)));
            };
            TestAccount thief = m_laptop;
            for (int i = 0; i < (step == "stolen session" ? 2 : 20); ++i)
                thief = accountFromSession(refresh(thief));
            QCOMPARE(refresh(m_laptop).status, 401);
        }
    }

    std::optional<ServiceFixture> m_fixture;
    TestAccount m_desktop;
    TestAccount m_laptop;
    QMap<QString, NewApiToken> m_tokens; ///< by name
};

DAYBOOK_TEST(TestApiTokens)

} // namespace daybook::server::tst_apitokens

#include "tst_apitokens.moc"
