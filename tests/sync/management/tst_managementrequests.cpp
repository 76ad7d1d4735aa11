#include "sync/account/accountmanager_p.h"
#include "sync/internal/management/credentialmessages.h"
#include "sync/internal/protocol/sessionmessages.h"
#include "sync/management/accountmanagement.h"
#include "tests/support/accounthelpers.h"
#include "tests/support/faketransport.h"
#include "tests/support/testing.h"

#include <QScopeGuard>
#include <QTemporaryDir>

namespace daybook::tst_managementrequests {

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

/// Lets several requests, each of which owns its transport, share one FakeTransport.
class ForwardingTransport final : public Transport
{
public:
    explicit ForwardingTransport(Transport &target) : m_target(target) {}

    std::unique_ptr<TransportCall> send(const TransportRequest &request, Handler handler) override
    {
        return m_target.send(request, std::move(handler));
    }

private:
    Transport &m_target;
};

/// Returns a keychain that is unavailable, so that the tokens stay in memory.
Keychain unavailableKeychain()
{
    Keychain keychain;
    keychain.read = [](QObject *, const KeychainKey &, const KeychainCallback &done) { done({}); };
    keychain.remove = keychain.read;
    keychain.write = [](QObject *, const KeychainKey &, const QByteArray &, const KeychainCallback &done) {
        done({});
    };
    return keychain;
}

} // namespace

/// Tests AccountManagement with a fake transport.
class TestManagementRequests : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        Account account;
        account.serverOrigin = u"https://example.org/daybook"_s;
        account.serverAccountId = u"account-1"_s;
        const CredentialScope scope{.dataFolder = m_folder.path(),
                                    .serverOrigin = account.serverOrigin,
                                    .serverAccountId = account.serverAccountId,
                                    .memory = m_memory,
                                    .keychain = unavailableKeychain()};
        m_memory->setTokens(TokenPair{u"access-1"_s, u"refresh-1"_s});
        m_network = std::make_unique<FakeTransport>();
        m_accounts = std::make_unique<AccountManager>(DatabaseHandle());
        AccountManagerPrivate &manager = AccountManagerPrivate::get(*m_accounts);
        manager.sessions->scopes[{account.serverOrigin, account.serverAccountId}] = scope;
        manager.shownAccount = [account] { return account; };
        manager.transportDecorator = [this](const std::unique_ptr<Transport> &) {
            return std::make_unique<ForwardingTransport>(*m_network);
        };
        m_management = std::make_unique<AccountManagement>(*m_accounts);
    }

    void cleanup()
    {
        m_management.reset();
        m_accounts.reset();
    }

    void changesPasswordAfterRefreshingExpiredToken()
    {
        const auto changed = m_management->changePassword(u"old"_s, u"new"_s);
        respond({problemReply(401, "TOKEN_EXPIRED"), refreshReply(), serverReply(204)});
        QVERIFY(awaitResult(changed));
        QCOMPARE(requestLine(2), "PUT /daybook/v1/accounts/me/password");
        const TransportRequest &request = m_network->lastRequest();
        QCOMPARE(request.body, encodePasswordChange({u"old"_s, u"new"_s}));
        QCOMPARE(request.header("Authorization"), "Bearer access-2");
        QCOMPARE(request.header("Daybook-Account"), "account-1");
        QCOMPARE(m_memory->tokens(), (TokenPair{u"access-2"_s, u"refresh-2"_s}));
    }

    void runsOverlappingRequests()
    {
        // Waiting for each request fixes their order.
        const auto devices = m_management->devices();
        WAIT_COMPARE(m_network->inFlightCount(), 1U);
        const auto tokens = m_management->apiTokens();
        WAIT_COMPARE(m_network->inFlightCount(), 2U);
        const auto signedOut = m_management->signOutDevice(u"d1"_s);
        WAIT_COMPARE(m_network->inFlightCount(), 3U);
        const auto revoked = m_management->revokeApiToken(u"t?1"_s);
        WAIT_COMPARE(m_network->inFlightCount(), 4U);
        QCOMPARE(requestLine(0), "GET /daybook/v1/sessions");
        QCOMPARE(requestLine(1), "GET /daybook/v1/tokens");
        QCOMPARE(requestLine(2), "DELETE /daybook/v1/sessions/d1");
        QCOMPARE(requestLine(3), "DELETE /daybook/v1/tokens/t%3F1");

        m_network->respond(3, serverReply(204));
        m_network->respond(1, serverReply(200, encodeCredentials({scale})));
        m_network->respond(0, serverReply(200, encodeCredentials({})));
        m_network->respond(2, problemReply(404, "NOT_FOUND"));
        QVERIFY(awaitResult(revoked));
        QCOMPARE(*awaitResult(tokens), QList{scale});
        QVERIFY(awaitResult(devices)->isEmpty());
        QCOMPARE(awaitResult(signedOut).error().kind, ErrorKind::NotFound);
        QCOMPARE(awaitResult(signedOut).error().reason, Reason::Other);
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
        const NewApiToken token{scale, u"daybook_secret"_s};
        const auto created = m_management->createApiToken(scale.name, scale.scope);
        respond({serverReply(201, encodeNewApiToken(token))});
        QCOMPARE(requestLine(0), "POST /daybook/v1/tokens");
        QCOMPARE(m_network->lastRequest().body, encodeApiTokenRequest({scale.name, scale.scope, timeZone}));
        QCOMPARE(*awaitResult(created), token);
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
        const auto listed = m_management->apiTokens();
        respond(replies);
        const AccountError error = awaitResult(listed).error();
        QTEST(error.reason, "reason");
        QCOMPARE(m_network->requestCount(), size_t(replies.size()));
        QVERIFY(m_memory->tokens() || error.reason == Reason::SessionEnded);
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
        const auto changed = m_management->changePassword(u"old"_s, u"new"_s);
        respond({invalidMemberReply(QString::fromLatin1(QTest::currentDataTag()))});
        const AccountError error = awaitResult(changed).error();
        QCOMPARE(error.reason, Reason::InvalidField);
        QTEST(error.field, "field");
        QCOMPARE(error.serverReason, u"is unsuitable"_s);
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

    QTemporaryDir m_folder;
    std::shared_ptr<TokenMemory> m_memory = std::make_shared<TokenMemory>();
    std::unique_ptr<FakeTransport> m_network;
    std::unique_ptr<AccountManager> m_accounts;
    std::unique_ptr<AccountManagement> m_management;
};

DAYBOOK_TEST(TestManagementRequests)

} // namespace daybook::tst_managementrequests

#include "tst_managementrequests.moc"
