#include "sync/account/accountclient.h"

#include "sync/internal/protocol/credentialmessages.h"
#include "sync/internal/protocol/sessionmessages.h"
#include "tests/support/faketransport.h"
#include "tests/support/memorytokenstore.h"
#include "tests/support/testing.h"

#include <QScopeGuard>
#include <QSignalSpy>

namespace daybook::tst_accountclient {

using namespace Qt::StringLiterals;
using Reason = AccountError::Reason;
using Field = AccountError::Field;
using Replies = QList<TransportReply>;

namespace {

const Credential scale{u"00000000000000a1"_s, u"Scale"_s, AccessScope::AddOnly,
                       Instant(std::chrono::hours(1))};

TransportReply refreshReply()
{
    return serverReply(200, encodeSession({u"access-2"_s, std::chrono::seconds(900), u"refresh-2"_s,
                                           AccountResource{u"account-1"_s, u"kim"_s, {}}}));
}

TransportReply invalidMemberReply(const QString &pointer)
{
    return serverReply(422, encodeProblem(validationFailed({{pointer, u"is unsuitable"_s}})));
}

} // namespace

/// Tests AccountClient with a fake transport.
class TestAccountClient : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_storage = std::make_shared<MemoryTokenStore::Storage>();
        m_storage->tokens = {u"access-1"_s, u"refresh-1"_s};
        m_errors.clear();
        Account account;
        account.serverOrigin = u"https://example.org/daybook"_s;
        account.serverAccountId = u"account-1"_s;
        auto transport = std::make_unique<FakeTransport>();
        m_network = transport.get();
        m_client = std::make_unique<AccountClient>(account, std::make_unique<MemoryTokenStore>(m_storage),
                                                   std::move(transport));
        connect(m_client.get(), &AccountClient::failed, this,
                [this](const AccountError &error) { m_errors.append(error); });
    }

    void cleanup() { m_client.reset(); }

    void changesPasswordAfterRefreshingExpiredToken()
    {
        const QSignalSpy changed(m_client.get(), &AccountClient::passwordChanged);
        m_client->changePassword(u"old"_s, u"new"_s);
        respond({problemReply(401, "TOKEN_EXPIRED"), refreshReply(), serverReply(204)});
        QCOMPARE(changed.size(), 1);
        QVERIFY(m_errors.isEmpty());
        QCOMPARE(requestLine(2), "PUT /daybook/v1/accounts/me/password");
        const TransportRequest &request = m_network->lastRequest();
        QCOMPARE(request.body, encodePasswordChange({u"old"_s, u"new"_s}));
        QCOMPARE(request.header("Authorization"), "Bearer access-2");
        QCOMPARE(request.header("Daybook-Account"), "account-1");
        QCOMPARE(m_storage->tokens, (TokenPair{u"access-2"_s, u"refresh-2"_s}));
    }

    void runsOverlappingRequests()
    {
        const QSignalSpy devices(m_client.get(), &AccountClient::devicesListed);
        const QSignalSpy tokens(m_client.get(), &AccountClient::apiTokensListed);
        const QSignalSpy signedOut(m_client.get(), &AccountClient::deviceSignedOut);
        const QSignalSpy revoked(m_client.get(), &AccountClient::apiTokenRevoked);
        m_client->listDevices();
        m_client->listApiTokens();
        m_client->signOutDevice(u"d1"_s);
        m_client->revokeApiToken(u"t?1"_s);
        WAIT_COMPARE(m_network->inFlightCount(), 4U);
        QCOMPARE(requestLine(0), "GET /daybook/v1/sessions");
        QCOMPARE(requestLine(1), "GET /daybook/v1/tokens");
        QCOMPARE(requestLine(2), "DELETE /daybook/v1/sessions/d1");
        QCOMPARE(requestLine(3), "DELETE /daybook/v1/tokens/t%3F1");

        m_network->respond(3, serverReply(204));
        m_network->respond(1, serverReply(200, encodeCredentials({scale})));
        m_network->respond(0, serverReply(200, encodeCredentials({})));
        m_network->respond(2, problemReply(404, "NOT_FOUND"));
        QCOMPARE(revoked.value(0).value(0).toString(), u"t?1"_s);
        QCOMPARE(tokens.value(0).value(0).value<QList<Credential>>(), QList{scale});
        QCOMPARE(devices.size(), 1);
        QVERIFY(signedOut.isEmpty());
        QCOMPARE(m_errors.size(), 1);
        QCOMPARE(m_errors[0].kind, ErrorKind::NotFound);
        QCOMPARE(m_errors[0].reason, Reason::Other);
    }

#ifndef Q_OS_WIN // A Windows process cannot select these time zones.
    void createsTokenWithSystemTimeZone_data()
    {
        QTest::addColumn<QString>("timeZone");
        QTest::newRow("Asia/Seoul") << u"Asia/Seoul"_s;
        QTest::newRow("KST-9") << QString();
    }

    void createsTokenWithSystemTimeZone()
    {
        QFETCH(QString, timeZone);
        const auto restoreZone =
            qScopeGuard([zone = qgetenv("TZ")] { zone.isNull() ? qunsetenv("TZ") : qputenv("TZ", zone); });
        qputenv("TZ", QTest::currentDataTag());
        const QSignalSpy created(m_client.get(), &AccountClient::apiTokenCreated);
        const NewApiToken token{scale, u"daybook_secret"_s};
        m_client->createApiToken(scale.name, scale.scope);
        respond({serverReply(201, encodeNewApiToken(token))});
        QCOMPARE(requestLine(0), "POST /daybook/v1/tokens");
        QCOMPARE(m_network->lastRequest().body, encodeApiTokenRequest({scale.name, scale.scope, timeZone}));
        QCOMPARE(created.value(0).value(0).value<NewApiToken>(), token);
    }
#endif

    void reportsReason_data()
    {
        QTest::addColumn<Replies>("replies");
        QTest::addColumn<Reason>("reason");
        const TransportReply expired = problemReply(401, "TOKEN_EXPIRED");
        const TransportReply revoked = problemReply(401, "UNAUTHENTICATED");
        const TransportReply disabled = problemReply(403, "ACCOUNT_DISABLED");
        const TransportReply limited = problemReply(429, "RATE_LIMITED");
        const QByteArray list = encodeCredentials({scale});
        const auto row = [](const char *name, const Replies &replies, Reason reason) {
            QTest::newRow(name) << replies << reason;
        };
        row("wrong password", {problemReply(401, "INVALID_CREDENTIALS")}, Reason::WrongPassword);
        row("rate limit", {limited}, Reason::RateLimited);
        row("rate limit of a proxy", {foreignReply(429, {})}, Reason::RateLimited);
        row("rate limit at refresh", {expired, limited}, Reason::RateLimited);
        row("revoked", {revoked, revoked}, Reason::SessionEnded);
        row("new token rejected", {expired, refreshReply(), revoked}, Reason::SessionEnded);
        row("token of another account", {problemReply(403, "ACCOUNT_MISMATCH")}, Reason::SessionEnded);
        row("disabled", {disabled}, Reason::AccountDisabled);
        row("disabled at refresh", {expired, disabled}, Reason::AccountDisabled);
        row("404 of a proxy", {foreignReply(404, {})}, Reason::NoConnection);
        row("401 of a proxy", {foreignReply(401, {})}, Reason::NoConnection);
        row("no response", {TransportReply()}, Reason::NoConnection);
        row("no response to refresh", {expired, TransportReply()}, Reason::NoConnection);
        row("invalid body", {serverReply(200, "{}")}, Reason::NoConnection);
        row("no protocol header", {foreignReply(200, list)}, Reason::NoConnection);
        row("response for another account", {serverReply(200, list, {{"Daybook-Account", "account-2"}})},
            Reason::NoConnection);
        row("forbidden", {problemReply(403, "FORBIDDEN")}, Reason::Other);
    }

    void reportsReason()
    {
        QFETCH(Replies, replies);
        const QSignalSpy listed(m_client.get(), &AccountClient::apiTokensListed);
        m_client->listApiTokens();
        respond(replies);
        WAIT_COMPARE(m_errors.size(), 1);
        QTEST(m_errors[0].reason, "reason");
        QCOMPARE(m_network->requestCount(), size_t(replies.size()));
        QVERIFY(listed.isEmpty());
        QVERIFY(m_storage->tokens || m_errors[0].reason == Reason::SessionEnded);
    }

    void reportsInvalidField_data()
    {
        QTest::addColumn<Field>("field");
        QTest::newRow("/newPassword") << Field::Password;
        QTest::newRow("/currentPassword") << Field::CurrentPassword;
        QTest::newRow("/name") << Field::TokenName;
    }

    void reportsInvalidField()
    {
        m_client->changePassword(u"old"_s, u"new"_s);
        respond({invalidMemberReply(QString::fromLatin1(QTest::currentDataTag()))});
        QCOMPARE(m_errors.size(), 1);
        QCOMPARE(m_errors[0].reason, Reason::InvalidField);
        QTEST(m_errors[0].field, "field");
        QCOMPARE(m_errors[0].serverReason, u"is unsuitable"_s);
    }

private:
    /// Waits for one request per element of \p replies, and responds to it.
    void respond(const Replies &replies)
    {
        for (const TransportReply &reply : replies) {
            WAIT_COMPARE(m_network->inFlightCount(), 1U);
            m_network->respondToLast(reply);
        }
    }

    QByteArray requestLine(size_t index) const
    {
        const TransportRequest &request = m_network->request(index);
        return request.method + ' ' + request.url.path(QUrl::FullyEncoded).toLatin1();
    }

    std::shared_ptr<MemoryTokenStore::Storage> m_storage;
    FakeTransport *m_network = nullptr;
    std::unique_ptr<AccountClient> m_client;
    QList<AccountError> m_errors;
};

DAYBOOK_TEST(TestAccountClient)

} // namespace daybook::tst_accountclient

#include "tst_accountclient.moc"
