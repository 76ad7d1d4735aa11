#include "sync/account/tokenprovider.h"

#include "sync/internal/protocol/sessionmessages.h"
#include "tests/support/fakeclock.h"
#include "tests/support/faketimer.h"
#include "tests/support/faketransport.h"
#include "tests/support/memorytokenstore.h"
#include "tests/support/testing.h"

#include <QLockFile>
#include <QTemporaryDir>

namespace daybook::tst_tokenprovider {

using Kind = TokenResult::Kind;

namespace {

const TokenPair oldPair{QStringLiteral("access-1"), QStringLiteral("refresh-1")};
const TokenPair newPair{QStringLiteral("access-2"), QStringLiteral("refresh-2")};

Account account()
{
    Account account;
    account.serverOrigin = QStringLiteral("http://server");
    account.serverAccountId = QStringLiteral("account-1");
    return account;
}

TransportReply refreshReply(const TokenPair &pair, const QString &accountId = QStringLiteral("account-1"))
{
    return serverReply(200, encodeSession({pair.accessToken,
                                           std::chrono::seconds(900),
                                           pair.refreshToken,
                                           {accountId, QStringLiteral("kim"), {}}}));
}

TransportReply incompleteReply(TransportReply::Completion completion)
{
    TransportReply reply;
    reply.completion = completion;
    return reply;
}

/// Provides the dependencies of a TokenProvider and records its results.
struct TokenFixture
{
    explicit TokenFixture(std::optional<TokenPair> stored = oldPair) { storage->tokens = std::move(stored); }

    std::unique_ptr<TokenProvider> createProvider()
    {
        auto ownedTimer = std::make_unique<FakeTimer>();
        timer = ownedTimer.get();
        return std::make_unique<TokenProvider>(account(), transport, tokenStore, std::move(ownedTimer),
                                               clock);
    }
    TokenProvider::Handler handler()
    {
        return [this](const TokenResult &result) { results.append(result); };
    }
    /// Requests a token and fires the timer that delivers the result.
    void requestToken(TokenProvider &provider)
    {
        provider.requestToken(handler());
        timer->fire();
    }
    void rejectToken(TokenProvider &provider, const QString &accessToken)
    {
        provider.requestTokenAfterRejection(accessToken, handler());
        if (timer->remainingTime())
            timer->fire();
    }

    std::shared_ptr<MemoryTokenStore::Storage> storage = std::make_shared<MemoryTokenStore::Storage>();
    MemoryTokenStore tokenStore{storage};
    FakeTransport transport;
    FakeClock clock;
    FakeTimer *timer = nullptr;
    QList<TokenResult> results;
};

} // namespace

class TestTokenProvider : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void returnsStoredToken();
    void callsHandlersFromEventLoop();
    void missingTokensEndSession();
    void coalescesConcurrentRefreshes();
    void ignoresLateRejectionOfOldToken();
    void storesNewTokensBeforeUse();
    void usesTokensStoredByOtherProcess();
    void rejectedFreshTokenEndsSession();
    void refreshesAcceptedTokenAgain();
    void refreshesTokenThatExpiredUnused();
    void failedRefreshCanBeRetried_data();
    void failedRefreshCanBeRetried();
    void rejectedRefreshClearsStoredTokens();
    void rejectedRefreshUsesTokensOfOtherProcess();
    void ignoresTokensOfOtherAccount();
    void reportsTokenStoreFailure();
    void waitsForRefreshLock();
    void reportsLockFileFailure();
    void resetRevivesEndedSession();
    void resetAbortsRefresh();
    void destructorAbortsRequest();
};

void TestTokenProvider::returnsStoredToken()
{
    TokenFixture fixture;
    const auto provider = fixture.createProvider();
    fixture.requestToken(*provider);
    fixture.requestToken(*provider);
    QCOMPARE(fixture.results.size(), 2);
    for (const TokenResult &result : fixture.results)
        QCOMPARE(result, (TokenResult{Kind::Token, oldPair.accessToken, {}}));
    QCOMPARE(fixture.transport.requestCount(), 0U);
}

void TestTokenProvider::callsHandlersFromEventLoop()
{
    TokenFixture fixture;
    const auto provider = fixture.createProvider();
    provider->requestToken(fixture.handler());
    provider->requestToken(fixture.handler());
    QVERIFY(fixture.results.isEmpty());
    QCOMPARE(fixture.timer->remainingTime(), Milliseconds(0));
    fixture.timer->fire();
    QCOMPARE(fixture.results.size(), 2);
}

void TestTokenProvider::missingTokensEndSession()
{
    TokenFixture fixture(std::nullopt);
    const auto provider = fixture.createProvider();
    fixture.requestToken(*provider);
    QCOMPARE(fixture.results.last().kind, Kind::SessionEnded);
    QCOMPARE(fixture.results.last().error.kind, ErrorKind::Credentials);
}

void TestTokenProvider::coalescesConcurrentRefreshes()
{
    TokenFixture fixture;
    const auto provider = fixture.createProvider();
    fixture.requestToken(*provider);
    for (int i = 0; i < 6; ++i)
        fixture.rejectToken(*provider, oldPair.accessToken);
    provider->requestToken(fixture.handler()); // Another caller joins the pending refresh.
    QCOMPARE(fixture.transport.requestCount(), 1U);
    QCOMPARE(fixture.transport.lastRequest().method, QByteArray("POST"));
    QCOMPARE(fixture.transport.lastRequest().url, QUrl(QStringLiteral("http://server/v1/sessions/refresh")));
    QCOMPARE(fixture.transport.lastRequest().body, encodeRefresh(oldPair.refreshToken));
    QCOMPARE(fixture.results.size(), 1);

    fixture.transport.respondToLast(refreshReply(newPair));
    QCOMPARE(fixture.results.size(), 8);
    for (const TokenResult &result : fixture.results.mid(1))
        QCOMPARE(result, (TokenResult{Kind::Token, newPair.accessToken, {}}));
    QCOMPARE(fixture.storage->storeCount, 1);
}

void TestTokenProvider::ignoresLateRejectionOfOldToken()
{
    TokenFixture fixture;
    const auto provider = fixture.createProvider();
    fixture.requestToken(*provider);
    fixture.rejectToken(*provider, oldPair.accessToken);
    fixture.transport.respondToLast(refreshReply(newPair));
    fixture.rejectToken(*provider, oldPair.accessToken);
    QCOMPARE(fixture.results.last().accessToken, newPair.accessToken);
    QCOMPARE(fixture.transport.requestCount(), 1U);
}

void TestTokenProvider::storesNewTokensBeforeUse()
{
    TokenFixture fixture;
    const auto provider = fixture.createProvider();
    fixture.requestToken(*provider);
    std::optional<TokenPair> storedWhenUsed;
    provider->requestTokenAfterRejection(
        oldPair.accessToken, [&](const TokenResult &) { storedWhenUsed = fixture.storage->tokens; });
    fixture.timer->fire();
    fixture.transport.respondToLast(refreshReply(newPair));
    QCOMPARE(storedWhenUsed, newPair);
}

void TestTokenProvider::usesTokensStoredByOtherProcess()
{
    TokenFixture fixture;
    const auto provider = fixture.createProvider();
    fixture.requestToken(*provider);
    fixture.storage->tokens = newPair;
    fixture.rejectToken(*provider, oldPair.accessToken);
    QCOMPARE(fixture.results.last(), (TokenResult{Kind::Token, newPair.accessToken, {}}));
    QCOMPARE(fixture.transport.requestCount(), 0U);
}

void TestTokenProvider::rejectedFreshTokenEndsSession()
{
    TokenFixture fixture;
    const auto provider = fixture.createProvider();
    fixture.requestToken(*provider);
    fixture.rejectToken(*provider, oldPair.accessToken);
    fixture.transport.respondToLast(refreshReply(newPair));
    fixture.rejectToken(*provider, newPair.accessToken);
    QCOMPARE(fixture.results.last().kind, Kind::SessionEnded);
    fixture.requestToken(*provider);
    QCOMPARE(fixture.results.last().kind, Kind::SessionEnded);
    QCOMPARE(fixture.transport.requestCount(), 1U);
}

void TestTokenProvider::refreshesAcceptedTokenAgain()
{
    TokenFixture fixture;
    const auto provider = fixture.createProvider();
    fixture.requestToken(*provider);
    fixture.rejectToken(*provider, oldPair.accessToken);
    fixture.transport.respondToLast(refreshReply(newPair));
    provider->markAccepted(newPair.accessToken);
    fixture.rejectToken(*provider, newPair.accessToken);
    QCOMPARE(fixture.transport.requestCount(), 2U);
    QCOMPARE(fixture.transport.lastRequest().body, encodeRefresh(newPair.refreshToken));
}

/// The system was suspended before the server accepted the new token.
void TestTokenProvider::refreshesTokenThatExpiredUnused()
{
    TokenFixture fixture;
    const auto provider = fixture.createProvider();
    fixture.requestToken(*provider);
    fixture.rejectToken(*provider, oldPair.accessToken);
    fixture.transport.respondToLast(refreshReply(newPair));
    fixture.clock.advance(std::chrono::hours(2));
    fixture.rejectToken(*provider, newPair.accessToken);
    QCOMPARE(fixture.transport.requestCount(), 2U);
    QCOMPARE(fixture.transport.lastRequest().body, encodeRefresh(newPair.refreshToken));
}

void TestTokenProvider::failedRefreshCanBeRetried_data()
{
    using Completion = TransportReply::Completion;
    QTest::addColumn<TransportReply>("reply");
    QTest::addColumn<Kind>("kind");
    QTest::addColumn<int>("retryAfter");
    QTest::newRow("no connection") << incompleteReply(Completion::NotConnected) << Kind::NotReachable << 0;
    QTest::newRow("proxy") << foreignReply(407, {}) << Kind::NotReachable << 0;
    QTest::newRow("no reply") << incompleteReply(Completion::NoReply) << Kind::Unavailable << 0;
    QTest::newRow("captive portal") << foreignReply(200, "<html>") << Kind::Unavailable << 0;
    QTest::newRow("tokens without the protocol header")
        << foreignReply(200, refreshReply(newPair).body) << Kind::Unavailable << 0;
    QTest::newRow("proxy 401") << foreignReply(401, "<html>") << Kind::Unavailable << 0;
    QTest::newRow("500") << problemReply(500, "INTERNAL_ERROR") << Kind::Unavailable << 0;
    QTest::newRow("429") << problemReply(429, "RATE_LIMITED", {{"Retry-After", "7"}}) << Kind::Unavailable
                         << 7;
    QTest::newRow("503") << foreignReply(503, {}, {{"Retry-After", "9"}}) << Kind::Unavailable << 9;
}

void TestTokenProvider::failedRefreshCanBeRetried()
{
    QFETCH(const TransportReply, reply);
    QFETCH(const Kind, kind);
    QFETCH(const int, retryAfter);
    TokenFixture fixture;
    const auto provider = fixture.createProvider();
    fixture.requestToken(*provider);
    fixture.rejectToken(*provider, oldPair.accessToken);
    fixture.transport.respondToLast(reply);
    QCOMPARE(fixture.results.last().kind, kind);
    QCOMPARE(fixture.results.last().retryAfter.value_or(Milliseconds(0)), std::chrono::seconds(retryAfter));
    QCOMPARE(fixture.storage->tokens, oldPair);

    // The next request retries with the same refresh token.
    fixture.requestToken(*provider);
    QCOMPARE(fixture.transport.requestCount(), 2U);
    QCOMPARE(fixture.transport.lastRequest().body, encodeRefresh(oldPair.refreshToken));
    fixture.transport.respondToLast(refreshReply(newPair));
    QCOMPARE(fixture.results.last().accessToken, newPair.accessToken);
}

void TestTokenProvider::rejectedRefreshClearsStoredTokens()
{
    TokenFixture fixture;
    const auto provider = fixture.createProvider();
    fixture.requestToken(*provider);
    fixture.rejectToken(*provider, oldPair.accessToken);
    fixture.transport.respondToLast(problemReply(401, "UNAUTHENTICATED"));
    QCOMPARE(fixture.results.last().kind, Kind::SessionEnded);
    QCOMPARE(fixture.storage->tokens, std::nullopt);
    for (int i = 0; i < 10; ++i)
        fixture.requestToken(*provider);
    QCOMPARE(fixture.transport.requestCount(), 1U);
}

void TestTokenProvider::rejectedRefreshUsesTokensOfOtherProcess()
{
    TokenFixture fixture;
    const auto provider = fixture.createProvider();
    fixture.requestToken(*provider);
    fixture.rejectToken(*provider, oldPair.accessToken);
    fixture.storage->tokens = newPair;
    fixture.transport.respondToLast(problemReply(401, "UNAUTHENTICATED"));
    QCOMPARE(fixture.results.last(), (TokenResult{Kind::Token, newPair.accessToken, {}}));
    QCOMPARE(fixture.storage->tokens, newPair);
}

void TestTokenProvider::ignoresTokensOfOtherAccount()
{
    TokenFixture fixture;
    const auto provider = fixture.createProvider();
    fixture.requestToken(*provider);
    fixture.rejectToken(*provider, oldPair.accessToken);
    fixture.transport.respondToLast(refreshReply(newPair, QStringLiteral("account-2")));
    QCOMPARE(fixture.results.last().kind, Kind::SessionEnded);
    QCOMPARE(fixture.storage->tokens, oldPair);
}

void TestTokenProvider::reportsTokenStoreFailure()
{
    TokenFixture fixture;
    const auto provider = fixture.createProvider();
    const Error keychainLockedError{ErrorKind::Credentials, QStringLiteral("the keychain is locked")};
    fixture.storage->error = keychainLockedError;
    fixture.requestToken(*provider);
    QCOMPARE(fixture.results.last(), (TokenResult{Kind::StoreFailed, {}, {}, keychainLockedError}));

    fixture.storage->error.reset();
    fixture.requestToken(*provider);
    fixture.rejectToken(*provider, oldPair.accessToken);
    fixture.storage->error = keychainLockedError;
    fixture.transport.respondToLast(refreshReply(newPair));
    // The provider must not use new tokens that it failed to store.
    QCOMPARE(fixture.results.last().kind, Kind::StoreFailed);

    fixture.storage->error.reset();
    fixture.requestToken(*provider);
    QCOMPARE(fixture.transport.lastRequest().body, encodeRefresh(oldPair.refreshToken));
}

void TestTokenProvider::waitsForRefreshLock()
{
    const QTemporaryDir folder;
    TokenFixture fixture;
    fixture.storage->lockPath = folder.filePath(QStringLiteral("refresh.lock"));
    const auto provider = fixture.createProvider();
    fixture.requestToken(*provider);
    {
        QLockFile otherProcessLock(fixture.storage->lockPath);
        QVERIFY(otherProcessLock.tryLock());
        fixture.rejectToken(*provider, oldPair.accessToken);
        for (int i = 0; i < 3; ++i) {
            QVERIFY(fixture.timer->remainingTime() > Milliseconds(0));
            fixture.timer->fire();
        }
        QCOMPARE(fixture.transport.requestCount(), 0U);
    }
    fixture.timer->fire();
    QCOMPARE(fixture.transport.requestCount(), 1U);
    QVERIFY(!QLockFile(fixture.storage->lockPath).tryLock());
    fixture.transport.respondToLast(refreshReply(newPair));
    QCOMPARE(fixture.results.last().accessToken, newPair.accessToken);
    QVERIFY(QLockFile(fixture.storage->lockPath).tryLock());
}

void TestTokenProvider::reportsLockFileFailure()
{
    const QTemporaryDir folder;
    TokenFixture fixture;
    fixture.storage->lockPath = folder.filePath(QStringLiteral("missing/refresh.lock"));
#ifdef Q_OS_WIN
    QTest::ignoreMessage(QtWarningMsg, "Got unexpected locking error 3");
#endif
    const auto provider = fixture.createProvider();
    fixture.requestToken(*provider);
    fixture.rejectToken(*provider, oldPair.accessToken);
    QCOMPARE(fixture.results.last().kind, Kind::StoreFailed);
    QCOMPARE(fixture.transport.requestCount(), 0U);
}

void TestTokenProvider::resetRevivesEndedSession()
{
    TokenFixture fixture(std::nullopt);
    const auto provider = fixture.createProvider();
    fixture.requestToken(*provider);
    fixture.storage->tokens = newPair;
    provider->reset();
    fixture.requestToken(*provider);
    QCOMPARE(fixture.results.last(), (TokenResult{Kind::Token, newPair.accessToken, {}}));
}

void TestTokenProvider::resetAbortsRefresh()
{
    TokenFixture fixture;
    const auto provider = fixture.createProvider();
    fixture.requestToken(*provider);
    fixture.rejectToken(*provider, oldPair.accessToken);
    fixture.storage->tokens = newPair;
    provider->reset();
    QVERIFY(!fixture.transport.isInFlight(0));
    QCOMPARE(fixture.results.size(), 1);
    fixture.timer->fire();
    QCOMPARE(fixture.results.last(), (TokenResult{Kind::Token, newPair.accessToken, {}}));
}

void TestTokenProvider::destructorAbortsRequest()
{
    TokenFixture fixture;
    auto provider = fixture.createProvider();
    fixture.requestToken(*provider);
    fixture.rejectToken(*provider, oldPair.accessToken);
    provider.reset();
    QVERIFY(!fixture.transport.isInFlight(0));
    QCOMPARE(fixture.results.size(), 1);
}

DAYBOOK_TEST(TestTokenProvider)

} // namespace daybook::tst_tokenprovider

#include "tst_tokenprovider.moc"
