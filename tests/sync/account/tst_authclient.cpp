#include "sync/account/authclient.h"

#include "sync/internal/protocol/problem.h"
#include "sync/internal/protocol/sessionmessages.h"
#include "tests/support/faketransport.h"
#include "tests/support/testing.h"

#include <QSignalSpy>
#include <QSysInfo>

namespace daybook::tst_authclient {

namespace {

const AccountResource kim{QStringLiteral("account-1"), QStringLiteral("kim"), QStringLiteral("Kim")};
const QString server = QStringLiteral("http://127.0.0.1:8080");
const QString username = QStringLiteral("kim");
const QString password = QStringLiteral("correct horse");

TransportReply sessionReply()
{
    return serverReply(201, encodeSession({QStringLiteral("access-1"), std::chrono::seconds(900),
                                           QStringLiteral("refresh-1"), kim}));
}

/// An AuthClient on a fake transport. Records the client's signals.
struct AuthFixture
{
    explicit AuthFixture(std::unique_ptr<FakeTransport> transport = std::make_unique<FakeTransport>())
        : network(*transport),
          client(std::move(transport))
    {
        QObject::connect(&client, &AuthClient::signedUp, [this](const Account &a) { accounts.append(a); });
        QObject::connect(&client, &AuthClient::signedIn,
                         [this](const AuthClient::Session &o) { results.append(o); });
        QObject::connect(&client, &AuthClient::failed, [this](const AccountError &e) { errors.append(e); });
    }

    FakeTransport &network;
    AuthClient client;
    QList<Account> accounts;
    QList<AuthClient::Session> results;
    QList<AccountError> errors;
};

} // namespace

class TestAuthClient : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void signsUp();
    void signsIn();
    void signOutReportsResult_data();
    void signOutReportsResult();
    void normalizesServerOrigin_data();
    void normalizesServerOrigin();
    void reportsFailures_data();
    void reportsFailures();
    void signUpReportsFieldAndReason_data();
    void signUpReportsFieldAndReason();
    void nextRequestDiscardsQueuedFailure();
    void destructorAbortsRequest();
};

void TestAuthClient::signsUp()
{
    AuthFixture fixture;
    fixture.client.signUp(server, username, password, kim.displayName);
    QCOMPARE(fixture.network.lastRequest().url, QUrl(server + QStringLiteral("/v1/accounts")));
    fixture.network.respondToLast(serverReply(201, encodeAccount(kim)));
    QCOMPARE(fixture.accounts.size(), 1);
    QCOMPARE(fixture.accounts[0].serverOrigin, server);
    QCOMPARE(fixture.accounts[0].serverAccountId, kim.accountId);
    QCOMPARE(fixture.accounts[0].displayName, kim.displayName);

    fixture.client.signUp(server, username, password, kim.displayName);
    fixture.network.respondToLast(
        serverReply(200, encodeAccount(kim))); // A retry after a lost response returns 200.
    QCOMPARE(fixture.accounts.size(), 2);
    QVERIFY(fixture.errors.isEmpty());
}

void TestAuthClient::signsIn()
{
    AuthFixture fixture;
    fixture.client.signIn(server, username, password);
    QCOMPARE(fixture.network.lastRequest().body,
             encodeSignIn({username, password, QSysInfo::machineHostName()}));
    fixture.network.respondToLast(sessionReply());
    QCOMPARE(fixture.results.size(), 1);
    QCOMPARE(fixture.results[0].account.serverAccountId, kim.accountId);
    QCOMPARE(fixture.results[0].account.username, kim.username);
    QCOMPARE(fixture.results[0].tokens, (TokenPair{QStringLiteral("access-1"), QStringLiteral("refresh-1")}));
}

void TestAuthClient::signOutReportsResult_data()
{
    using Replies = QList<TransportReply>;
    QTest::addColumn<Replies>("replies");
    QTest::addColumn<bool>("isRevoked");
    const TransportReply rejectedReply = problemReply(401, "UNAUTHENTICATED");
    const TransportReply refreshReply = serverReply(200, sessionReply().body);
    QTest::newRow("valid token") << Replies{serverReply(204)} << true;
    QTest::newRow("expired token") << Replies{rejectedReply, refreshReply, serverReply(204)} << true;
    QTest::newRow("already revoked") << Replies{rejectedReply, rejectedReply} << true;
    QTest::newRow("no response") << Replies{TransportReply()} << false;
    QTest::newRow("no response to refresh") << Replies{rejectedReply, TransportReply()} << false;
    QTest::newRow("proxy rejects refresh") << Replies{rejectedReply, foreignReply(401, {})} << false;
    QTest::newRow("new token rejected") << Replies{rejectedReply, refreshReply, rejectedReply} << false;
}

void TestAuthClient::signOutReportsResult()
{
    QFETCH(QList<TransportReply>, replies);
    QFETCH(bool, isRevoked);
    AuthFixture fixture;
    QSignalSpy signedOut(&fixture.client, &AuthClient::signedOut);
    fixture.client.signOut(server, {QStringLiteral("access-0"), QStringLiteral("refresh-0")});
    for (const TransportReply &reply : replies) {
        QVERIFY(signedOut.isEmpty() && fixture.errors.isEmpty());
        fixture.network.respondToLast(reply);
    }
    QCOMPARE(signedOut.size(), isRevoked ? 1 : 0);
    QCOMPARE(fixture.errors.size(), isRevoked ? 0 : 1);
}

void TestAuthClient::normalizesServerOrigin_data()
{
    QTest::addColumn<QString>("origin"); // Empty if the input is invalid.
    const auto row = [](const char *input, const char *origin) {
        QTest::newRow(input) << QString::fromLatin1(origin);
    };
    row("http://127.0.0.1:8080", "http://127.0.0.1:8080");
    row("http://127.0.0.1:8080/", "http://127.0.0.1:8080");
    row(" https://Example.org ", "https://example.org");
    row("HTTPS://example.org:443", "https://example.org");
    row("http://example.org:80", "http://example.org");
    row("https://example.org:8443", "https://example.org:8443");
    row("https://example.org:443/a/../Daybook//", "https://example.org/Daybook");
    row("http://[::1]:8080", "http://[::1]:8080");
    for (const char *invalid : {"example.org", "ftp://example.org", "https://", "https://kim:pw@example.org",
                                "https://example.org?x=1", "https://example.org#x", "https://exa mple.org",
                                "http://example.org:99999"})
        row(invalid, "");
}

void TestAuthClient::normalizesServerOrigin()
{
    QFETCH(const QString, origin);
    AuthFixture fixture;
    fixture.client.signIn(QString::fromLatin1(QTest::currentDataTag()), username, password);
    QVERIFY(fixture.errors.isEmpty()); // Errors are reported asynchronously.
    if (!origin.isEmpty()) {
        fixture.network.respondToLast(sessionReply());
        QCOMPARE(fixture.results.at(0).account.serverOrigin, origin);
        return;
    }
    WAIT_COMPARE(fixture.errors.size(), 1);
    QCOMPARE(fixture.errors[0].kind, ErrorKind::InvalidArgument);
    QCOMPARE(fixture.network.requestCount(), 0U);
}

void TestAuthClient::reportsFailures_data()
{
    QTest::addColumn<TransportReply>("reply");
    QTest::addColumn<ErrorKind>("kind");
    QTest::addColumn<QString>("code");
    TransportReply notConnected;
    notConnected.completion = TransportReply::Completion::NotConnected;
    notConnected.errorText = QStringLiteral("Connection refused");
    const auto row = [](const char *name, const TransportReply &reply, ErrorKind kind, const char *code) {
        QTest::newRow(name) << reply << kind << QString::fromLatin1(code);
    };
    row("no connection", notConnected, ErrorKind::Network, "NOT_REACHABLE");
    row("captive portal", foreignReply(200, "<html>"), ErrorKind::Network, "UNEXPECTED_REPLY");
    row("session without the protocol header", foreignReply(201, sessionReply().body), ErrorKind::Network,
        "UNEXPECTED_REPLY");
    row("other JSON", serverReply(201, "{}"), ErrorKind::Network, "UNEXPECTED_REPLY");
    row("503", problemReply(503, "STORAGE_UNAVAILABLE"), ErrorKind::Network, "STORAGE_UNAVAILABLE");
    row("wrong password", problemReply(401, "INVALID_CREDENTIALS"), ErrorKind::Credentials,
        "INVALID_CREDENTIALS");
    row("name taken", problemReply(409, "USERNAME_TAKEN"), ErrorKind::Rejected, "USERNAME_TAKEN");
    row("disabled", problemReply(403, "ACCOUNT_DISABLED"), ErrorKind::Rejected, "ACCOUNT_DISABLED");
    row("rate limit", problemReply(429, "RATE_LIMITED"), ErrorKind::Rejected, "RATE_LIMITED");
    row("closed", problemReply(403, "REGISTRATION_CLOSED"), ErrorKind::Rejected, "REGISTRATION_CLOSED");
}

void TestAuthClient::reportsFailures()
{
    QFETCH(const TransportReply, reply);
    AuthFixture fixture;
    fixture.client.signIn(server, username, password);
    fixture.network.respondToLast(reply);
    fixture.client.signUp(server, username, password, {});
    fixture.network.respondToLast(reply);
    QCOMPARE(fixture.errors.size(), 2);
    for (const Error &error : fixture.errors) {
        QTEST(error.kind, "kind");
        QTEST(error.code, "code");
        QVERIFY(!error.detail.isEmpty());
        QVERIFY(!error.detail.contains(password));
    }
    QVERIFY(fixture.results.isEmpty());
    QVERIFY(fixture.accounts.isEmpty());
}

void TestAuthClient::signUpReportsFieldAndReason_data()
{
    using enum AccountError::Field;
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<int>("status");
    QTest::addColumn<AccountError::Field>("field");
    const QString reason = QStringLiteral("the reason");
    const auto row = [&reason](const char *pointer, AccountError::Field field) {
        QTest::newRow(pointer) << encodeProblem(validationFailed({{QString::fromLatin1(pointer), reason}}))
                               << 422 << field;
    };
    row("/username", Username);
    row("/password", Password);
    row("/displayName", DisplayName);
    row("/unknown", None);
    QTest::newRow("taken") << encodeProblem({ProblemCode::UsernameTaken, reason}) << 409 << Username;
}

void TestAuthClient::signUpReportsFieldAndReason()
{
    QFETCH(const QByteArray, body);
    QFETCH(const int, status);
    AuthFixture fixture;
    fixture.client.signUp(server, username, password, {});
    fixture.network.respondToLast(serverReply(status, body));
    QCOMPARE(fixture.errors.size(), 1);
    QTEST(fixture.errors[0].field, "field");
    QCOMPARE(fixture.errors[0].serverReason, QStringLiteral("the reason"));
}

void TestAuthClient::nextRequestDiscardsQueuedFailure()
{
    AuthFixture fixture;
    fixture.client.signIn(QStringLiteral("not an address"), username, password);
    fixture.client.signIn(server, username, password);
    QCoreApplication::processEvents();
    QVERIFY(fixture.errors.isEmpty());
}

void TestAuthClient::destructorAbortsRequest()
{
    // AuthClient owns its transport. The wrapper lets the fake outlive the client.
    class BorrowedTransport final : public Transport
    {
    public:
        explicit BorrowedTransport(FakeTransport &network) : m_network(network) {}
        std::unique_ptr<TransportCall> send(const TransportRequest &request, Handler handler) override
        {
            return m_network.send(request, std::move(handler));
        }

    private:
        FakeTransport &m_network;
    };
    FakeTransport network;
    auto client = std::make_unique<AuthClient>(std::make_unique<BorrowedTransport>(network));
    client->signIn(server, username, password);
    QVERIFY(network.isInFlight(0));
    client.reset();
    QVERIFY(!network.isInFlight(0));
}

DAYBOOK_TEST(TestAuthClient)

} // namespace daybook::tst_authclient

#include "tst_authclient.moc"
