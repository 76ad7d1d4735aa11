#include "tests/integration/servercluster.h"
#include "tests/support/testing.h"

#include <QDeadlineTimer>

#include <future>

namespace daybook::tst_serverfailover {

/// Eight devices write to two processes while one of them or their PostgreSQL goes away: what is confirmed is
/// there once, nothing else is, and nobody has to start anything again.
class TestServerLosses : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void cleanup() { QVERIFY(m_servers.isSound()); }

    void theDatabaseGoesAndComesBack_data();
    void theDatabaseGoesAndComesBack();
    void aProcessGoesAndComesBack();
    void aProcessHangsAndGoesOn();

private:
    /// What was written, and what went wrong.
    struct Written
    {
        TwoServers::Entries entries;
        QByteArray complaint;
    };
    /// Which replies lead to the same request once more.
    using Repeats = bool (*)(const Reply &);

    Written writeUntil(const std::atomic_bool &isOver, const Somebody &person, Repeats repeats);
    void writeDuring(const std::function<void()> &loss, Repeats repeats);

    TwoServers m_servers;
    std::atomic_int m_confirmed = 0;
    std::atomic_int m_refused = 0;
};

namespace {

constexpr int patience = 60'000; // milliseconds; only a failing test waits so long
constexpr int devices = 8;

bool isToldWhen(const Reply &reply) { return !reply.header("Retry-After").isEmpty(); }
/// Of a living process without its database, which may have gone during the COMMIT.
bool isUnavailable(const Reply &reply)
{
    return (reply.status == 503 || code(reply) == "OPERATION_IN_PROGRESS") && isToldWhen(reply);
}
/// Of a process that may be gone, or of a living one while another one has not let go of something.
bool isMissing(const Reply &reply) { return reply.status == 0 || isToldWhen(reply); }

void waitForMore(const std::atomic_int &count, int more)
{
    const int enough = count + more;
    QTRY_VERIFY_WITH_TIMEOUT(count >= enough, patience);
}

} // namespace

/// One entry after the other; each is sent again, to the other process, until it is confirmed.
TestServerLosses::Written TestServerLosses::writeUntil(const std::atomic_bool &isOver, const Somebody &person,
                                                       Repeats repeats)
{
    Written written;
    for (int turn = 0; !isOver && written.complaint.isEmpty(); ++turn, ++m_confirmed) {
        const QByteArray entry = newId();
        const Request request = postEntry(entry, newId(), "1");
        Reply reply = m_servers.ask(turn, person, request);
        for (const QDeadlineTimer end(patience); repeats(reply) && !end.hasExpired(); ++m_refused)
            reply = m_servers.ask(++turn, person, request);
        if (reply.status != 201)
            written.complaint = "neither done nor to be repeated: " + reply.head + reply.body;
        written.entries.insert(QString::fromLatin1(entry), {1, 1000});
    }
    return written;
}

void TestServerLosses::writeDuring(const std::function<void()> &loss, Repeats repeats)
{
    const Somebody ann(m_servers.url(0));
    std::atomic_bool isOver = false;
    std::array<std::future<Written>, devices> running;
    for (std::future<Written> &device : running)
        device = std::async(std::launch::async, [&] { return writeUntil(isOver, ann, repeats); });
    waitForMore(m_confirmed, 30);
    loss();
    waitForMore(m_confirmed, 30);
    isOver = true;

    TwoServers::Entries expected;
    for (std::future<Written> &device : running) {
        const Written written = device.get();
        QCOMPARE(written.complaint, QByteArray());
        expected.insert(written.entries);
    }
    QCOMPARE(m_servers.entriesOf(ann), expected);
}

void TestServerLosses::theDatabaseGoesAndComesBack_data()
{
    QTest::addColumn<bool>("crashes");
    QTest::addColumn<int>("refusals"); // while it is away
    QTest::newRow("restarted") << false << 0;
    QTest::newRow("crashed") << true << 0;
    QTest::newRow("away for a while") << false << 100;
}

void TestServerLosses::theDatabaseGoesAndComesBack()
{
    QFETCH(bool, crashes);
    QFETCH(int, refusals);
    const auto readiness = [this](int turn) {
        RawClient client(m_servers.url(turn));
        client.send(get("/readyz"));
        return client.receive().status;
    };
    const auto lose = [&] {
        for (int round = 0; round < testSize(1, 3); ++round) {
            crashes ? m_servers.postgresql.crash() : m_servers.postgresql.stop();
            waitForMore(m_refused, refusals);
            for (const int turn : {0, 1})
                QCOMPARE(readiness(turn), 503);
            m_servers.postgresql.start();
            for (const int turn : {0, 1})
                QCOMPARE(readiness(turn), 200);
            waitForMore(m_confirmed, 30);
        }
    };
    writeDuring(lose, isUnavailable);
}

void TestServerLosses::aProcessGoesAndComesBack()
{
    const auto lose = [this] {
        for (int round = 0; round < testSize(1, 3); ++round) {
            m_servers.processes[1].kill();
            waitForMore(m_confirmed, 30);
            QVERIFY(m_servers.processes[1].start());
        }
    };
    writeDuring(lose, isMissing);
}

/// It keeps the rows that it had locked until the database takes them away; whoever asks it tries the other
/// one after a while.
void TestServerLosses::aProcessHangsAndGoesOn()
{
    m_servers.patience = 2000;
    const auto lose = [this] {
        m_servers.processes[1].suspend();
        waitForMore(m_confirmed, devices);
        m_servers.processes[1].resume();
    };
    writeDuring(lose, isMissing);
}

DAYBOOK_TEST(TestServerLosses)

} // namespace daybook::tst_serverfailover

#include "tst_serverfailover.moc"
