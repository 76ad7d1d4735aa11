#include "tests/integration/robustness/inprocesssystem.h"
#include "tests/support/testing.h"

namespace daybook::tst_robustness_sessions {

using namespace std::chrono_literals;
using ConnectionState = ServiceStatus::Connection;

/// Tests sessions that expire while operations are pending, using the server's handlers and simulated time.
class TestRobustnessSessions : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_seed = SeededServer::create(); }
    void init() { m_system = std::make_unique<InProcessSystem>(m_seed); }
    void cleanup()
    {
        QCOMPARE(m_system->violations(), QStringList());
        m_system.reset();
    }

    void r16_wrongAccountTokenExecutesNothing();
    void r17_sessionExpiresDuringSync();
    void r17_accessTokenExpiresDuringSync();
    void r18_passwordChangeKeepsQueue();

private:
    void signInAgain(const QString &password)
    {
        const server::TestAccount ann = server::signIn(m_system->server, QStringLiteral("ann"), password);
        m_system->client.tokens->tokens = {QString::fromLatin1(ann.accessToken),
                                           QString::fromLatin1(ann.refreshToken)};
        m_system->client.worker->resumeAfterSignIn();
    }
    /// Returns how often the server executed each operation, by operation id.
    QHash<QString, int> executionCounts() const
    {
        QHash<QString, int> counts;
        for (const QString &key :
             m_system->server
                 .querySql(QStringLiteral("SELECT hex(operation_id) FROM idempotency_records "
                                          "WHERE response_status < 300"))
                 .split(QStringLiteral("; "), Qt::SkipEmptyParts))
            ++counts[QUuid::fromRfc4122(QByteArray::fromHex(key.toLatin1())).toString(QUuid::WithoutBraces)];
        return counts;
    }
    QHash<QString, int> onceEach(const QList<RecordId> &ids) const
    {
        QHash<QString, int> counts;
        for (const RecordId &id : ids)
            counts.insert(m_system->client.operation(id).id.toString(), 1);
        return counts;
    }

    SeededServer m_seed;
    std::unique_ptr<InProcessSystem> m_system;
};

/// The client holds another account's tokens. The server detects the mismatch, and the operations stay
/// pending.
void TestRobustnessSessions::r16_wrongAccountTokenExecutesNothing()
{
    const auto ids = m_system->client.addEntries(3);
    const QHash<QString, int> expected = onceEach(ids);
    const server::TestAccount bob = server::signUp(m_system->server, QStringLiteral("bob"));
    m_system->client.tokens->tokens = {QString::fromLatin1(bob.accessToken),
                                       QString::fromLatin1(bob.refreshToken)};
    m_system->start();
    m_system->run(1h);
    QCOMPARE(m_system->exchanges().size(), 1U);
    QCOMPARE(m_system->client.status.connection, ConnectionState::Paused);
    QCOMPARE(m_system->client.summary().queued(), 3);
    QVERIFY(executionCounts().isEmpty());
    signInAgain(QStringLiteral("a long secret"));
    m_system->run(1s);
    QCOMPARE(m_system->client.summary().unfinished(), 0);
    QCOMPARE(executionCounts(), expected);
}

/// The session expires at the seventh of 20 operations. Nine token refreshes fail temporarily and the tenth
/// permanently.
void TestRobustnessSessions::r17_sessionExpiresDuringSync()
{
    const auto ids = m_system->client.addEntries(20);
    const QHash<QString, int> expected = onceEach(ids);
    int requestCount = 0;
    int refreshCount = 0;
    m_system->network = [&](const TransportRequest &request) {
        if (request.url.path() == QLatin1String(path::sessionRefresh))
            return ++refreshCount < 10 ? foreignReply(503, "busy") : problemReply(401, "UNAUTHENTICATED");
        return ++requestCount < 7 ? m_system->forward(request) : problemReply(401, "TOKEN_EXPIRED");
    };
    m_system->start();
    m_system->run(1min);
    QVERIFY2(refreshCount <= 7, "Token refreshes do not back off.");
    m_system->run(2h);
    QCOMPARE(refreshCount, 10);
    QCOMPARE(m_system->client.status.connection, ConnectionState::SignInNeeded);
    QCOMPARE(m_system->client.summary().queued(), 14);
    QCOMPARE(m_system->client.summary().unfinished(), 14);

    m_system->network = [this](const TransportRequest &request) { return m_system->forward(request); };
    signInAgain(QStringLiteral("a long secret"));
    m_system->run(1s);
    QCOMPARE(m_system->client.summary().unfinished(), 0);
    QCOMPARE(executionCounts(), expected);
}

/// The client refreshes the token and continues without user action.
void TestRobustnessSessions::r17_accessTokenExpiresDuringSync()
{
    const auto ids = m_system->client.addEntries(20);
    m_system->delay = 1s;
    int refreshCount = 0;
    bool hasExpired = false;
    m_system->network = [&](const TransportRequest &request) {
        if (request.url.path() == QLatin1String(path::sessionRefresh))
            ++refreshCount;
        else if (m_system->exchanges().size() == 7 && !std::exchange(hasExpired, true))
            m_system->server.clock.advance(24h);
        return m_system->forward(request);
    };
    m_system->start();
    m_system->run(1min);
    QCOMPARE(refreshCount, 1);
    QCOMPARE(m_system->client.summary().unfinished(), 0);
    QCOMPARE(executionCounts(), onceEach(ids));
}

/// The session is invalid for an hour and three restarts, while the user adds to 50 pending entries.
void TestRobustnessSessions::r18_passwordChangeKeepsQueue()
{
    const QString password = QStringLiteral("quite another secret");
    QVERIFY(m_system->server.service().changePassword(QStringLiteral("ann"), password));
    auto ids = m_system->client.addEntries(50);
    int unauthorizedCount = 0;
    m_system->network = [&](const TransportRequest &request) {
        const TransportReply reply = m_system->forward(request);
        unauthorizedCount += reply.status == 401 ? 1 : 0;
        return reply;
    };
    for (int start = 0; start < 4; ++start) {
        m_system->start();
        m_system->run(15min);
        ids += m_system->client.addEntries(1);
        m_system->client.worker->wake(AttemptTrigger::NewOperation);
        QCOMPARE(m_system->client.status.connection, ConnectionState::SignInNeeded);
    }
    QVERIFY2(unauthorizedCount <= 3, qPrintable(QString::number(unauthorizedCount)));
    QCOMPARE(m_system->client.summary().queued(), 54);
    signInAgain(password);
    m_system->run(1s);
    QCOMPARE(m_system->client.summary().unfinished(), 0);
    QCOMPARE(executionCounts(), onceEach(ids));
}

DAYBOOK_TEST(TestRobustnessSessions)

} // namespace daybook::tst_robustness_sessions

#include "tst_robustness_sessions.moc"
