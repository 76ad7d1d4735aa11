#include "tests/integration/robustness/inprocesssystem.h"
#include "tests/support/testing.h"

namespace daybook::tst_robustness_sessions {

using namespace std::chrono_literals;
using Reach = SyncFacts::Connection;

/// Sessions that end while much is waiting, against the server's own handlers, on clocks that the test moves.
class tst_RobustnessSessions : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_known = KnownPerson::signedUp(); }
    void init() { m = std::make_unique<WholeSystem>(m_known); }
    void cleanup()
    {
        QCOMPARE(m->complaints(), QStringList());
        m.reset();
    }

    void r16_anotherAccountsSessionSendsNothing();
    void r17_aSessionThatEndsInTheMiddle();
    void r17_aTokenThatExpiresInTheMiddle();
    void r18_aChangedPassword();

private:
    void signInAgain(const QString &password)
    {
        const Person ann = signIn(m->server, QStringLiteral("ann"), password);
        m->client.tokens->tokens = {QString::fromLatin1(ann.accessToken),
                                    QString::fromLatin1(ann.refreshToken)};
        m->client.worker->sessionRenewed();
    }
    /// The operation of each entry, and how often it was executed.
    QHash<QString, int> executed() const
    {
        QHash<QString, int> times;
        for (const QString &key : m->server
                                      .read(QStringLiteral("SELECT operation_id FROM idempotency_records "
                                                           "WHERE response_status < 300"))
                                      .split(QStringLiteral("; "), Qt::SkipEmptyParts))
            ++times[key];
        return times;
    }
    QHash<QString, int> onceEach(const QList<ClientEntryId> &ids) const
    {
        QHash<QString, int> times;
        for (const ClientEntryId &id : ids)
            times.insert(m->client.operation(id).id.toString(), 1);
        return times;
    }

    KnownPerson m_known;
    std::unique_ptr<WholeSystem> m;
};

/// However it came to be where the own one is looked for: the server compares, and nothing is dropped.
void tst_RobustnessSessions::r16_anotherAccountsSessionSendsNothing()
{
    const auto ids = m->client.add(3);
    const QHash<QString, int> expected = onceEach(ids);
    const Person bob = signUp(m->server, QStringLiteral("bob"));
    m->client.tokens->tokens = {QString::fromLatin1(bob.accessToken), QString::fromLatin1(bob.refreshToken)};
    m->start();
    m->run(1h);
    QCOMPARE(m->exchanges().size(), 1U);
    QCOMPARE(m->client.facts.connection, Reach::Paused);
    QCOMPARE(m->client.summary().waiting(), 3);
    QVERIFY(executed().isEmpty());
    signInAgain(QStringLiteral("a long secret"));
    m->run(1s);
    QCOMPARE(m->client.summary().unfinished(), 0);
    QCOMPARE(executed(), expected);
}

/// 20 wait, the session ends at the seventh, and ten renewals fail, the last one for good.
void tst_RobustnessSessions::r17_aSessionThatEndsInTheMiddle()
{
    const auto ids = m->client.add(20);
    const QHash<QString, int> expected = onceEach(ids);
    int taken = 0;
    int renewals = 0;
    m->network = [&](const TransportRequest &request) {
        if (request.url.path() == QLatin1String(path::sessionRefresh))
            return ++renewals < 10 ? foreignReply(503, "busy") : problemReply(401, "UNAUTHENTICATED");
        return ++taken < 7 ? m->ask(request) : problemReply(401, "TOKEN_EXPIRED");
    };
    m->start();
    m->run(1min);
    QVERIFY2(renewals <= 7, "renewals follow each other closely");
    m->run(2h);
    QCOMPARE(renewals, 10);
    QCOMPARE(m->client.facts.connection, Reach::SignInNeeded);
    QCOMPARE(m->client.summary().waiting(), 14);
    QCOMPARE(m->client.summary().unfinished(), 14);

    m->network = [this](const TransportRequest &request) { return m->ask(request); };
    signInAgain(QStringLiteral("a long secret"));
    m->run(1s);
    QCOMPARE(m->client.summary().unfinished(), 0);
    QCOMPARE(executed(), expected);
}

/// Nobody notices: the queue goes on with another token.
void tst_RobustnessSessions::r17_aTokenThatExpiresInTheMiddle()
{
    const auto ids = m->client.add(20);
    m->delay = 1s;
    int renewals = 0;
    bool hasExpired = false;
    m->network = [&](const TransportRequest &request) {
        if (request.url.path() == QLatin1String(path::sessionRefresh))
            ++renewals;
        else if (m->exchanges().size() == 7 && !std::exchange(hasExpired, true))
            m->server.clock.advance(24h);
        return m->ask(request);
    };
    m->start();
    m->run(1min);
    QCOMPARE(renewals, 1);
    QCOMPARE(m->client.summary().unfinished(), 0);
    QCOMPARE(executed(), onceEach(ids));
}

/// 50 wait for an hour with three starts, while people go on recording.
void tst_RobustnessSessions::r18_aChangedPassword()
{
    const QString password = QStringLiteral("quite another secret");
    QVERIFY(m->server.service().changePassword(QStringLiteral("ann"), password));
    auto ids = m->client.add(50);
    int refused = 0;
    m->network = [&](const TransportRequest &request) {
        const TransportReply reply = m->ask(request);
        refused += reply.status == 401 ? 1 : 0;
        return reply;
    };
    for (int start = 0; start < 4; ++start) {
        m->start();
        m->run(15min);
        ids += m->client.add(1);
        m->client.worker->wake(AttemptTrigger::NewOperation);
        QCOMPARE(m->client.facts.connection, Reach::SignInNeeded);
    }
    QVERIFY2(refused <= 3, qPrintable(QString::number(refused)));
    QCOMPARE(m->client.summary().waiting(), 54);
    signInAgain(password);
    m->run(1s);
    QCOMPARE(m->client.summary().unfinished(), 0);
    QCOMPARE(executed(), onceEach(ids));
}

DAYBOOK_TEST(tst_RobustnessSessions)

} // namespace daybook::tst_robustness_sessions

#include "tst_robustness_sessions.moc"
