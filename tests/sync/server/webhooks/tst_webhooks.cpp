#include "sync/server/common/crypto.h"
#include "sync/server/webhooks/webhookdispatcher.h"
#include "tests/support/scriptedserver.h"
#include "tests/support/serverprocess.h"
#include "tests/support/testing.h"
#include "tests/sync/server/twouserservice.h"

#include <QJsonDocument>
#include <QJsonObject>

#include <ctime>

namespace daybook::tst_webhooks {

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace {

using Answer = ScriptedServer::Step;

const QByteArray taken = ScriptedServer::reply(204, {});

QByteArray bodyOf(const QByteArray &request) { return request.mid(request.indexOf("\r\n\r\n") + 4); }

QByteArray headerOf(const QByteArray &request, const QByteArray &name)
{
    for (const QByteArray &line : request.left(request.indexOf("\r\n\r\n")).split('\n'))
        if (line.startsWith(name + ": "))
            return line.mid(name.size() + 2).trimmed();
    return {};
}

/// `entry.created 1`: what has happened, and the version.
QString eventIn(const QByteArray &request)
{
    const QJsonObject event = QJsonDocument::fromJson(bodyOf(request)).object();
    return event["type"_L1].toString() + u' ' +
           QString::number(event["data"_L1]["entry"_L1]["version"_L1].toInt());
}

QStringList eventsAt(const ScriptedServer &receiver)
{
    QStringList events;
    for (const QByteArray &request : receiver.requests())
        events.append(eventIn(request));
    return events;
}

QString hook(const ScriptedServer &receiver) { return receiver.url(u"/hook"_s).toString(); }

} // namespace

/// Events on their way to real receivers, which do what receivers do.
class WebhooksTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_known = TwoPeople::signedUp(); }

    void init()
    {
        m_fixture = std::make_unique<Conversation>(m_known);
        m_fixture->stop();
        m_fixture->options.webhooks = {.allowPrivate = true, .patience = 1min};
        m_fixture->start();
    }

    void cleanup()
    {
        QCOMPARE(service().check().value(), QStringList());
        m_fixture.reset();
    }

    /// The example that the libraries of Standard Webhooks are tested with.
    void signsAsStandardWebhooksDo()
    {
        OutboxEvent event;
        event.id = "msg_p5jXN8AQM9LWM0D4loKWxJek";
        event.payload = R"({"test": 2432232314})";
        const Poster::Post post =
            postOf(event, {}, u"whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"_s, Instant(1'614'265'330s));
        QVERIFY(
            post.headers.contains({"webhook-signature", "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE="}));
        QVERIFY(post.headers.contains({"webhook-timestamp", "1614265330"}));
        QCOMPARE(post.body, event.payload);
        QCOMPARE(QByteArray::fromBase64(newSigningSecret().mid(6).toLatin1()).size(), 32);
    }

    void everyChangeIsToldOnce()
    {
        ScriptedServer receiver({Answer{taken}});
        const QString secret = service().addWebhook(hook(receiver), {}).value();
        service().deliverEvents();
        for (const Step &step :
             {create("k1", "1"), create("k1", "1"), create("k1", "2"), create("k2", "3"),
              update("k3", "\"1\"", "2"), update("k4", "\"1\"", "2"), remove("k5", "\"2\"")})
            ask(step);
        WAIT_COMPARE(waiting(), 0);
        QCOMPARE(eventsAt(receiver),
                 (QStringList{u"entry.created 1"_s, u"entry.updated 2"_s, u"entry.deleted 3"_s}));

        const QByteArray request = receiver.requests()[1];
        QVERIFY(request.startsWith("POST /hook HTTP/1.1\r\n"));
        QCOMPARE(headerOf(request, "Content-Type"), "application/json");
        QCOMPARE(headerOf(request, "Idempotency-Key"), "k3");
        QCOMPARE(headerOf(request, "webhook-timestamp"), "1768291200"); // of the clock
        QCOMPARE(headerOf(request, "webhook-signature"),
                 signature(secret, headerOf(request, "webhook-id") + ".1768291200." + bodyOf(request)));
        QVERIFY(headerOf(request, "webhook-id") != headerOf(receiver.requests()[0], "webhook-id"));
    }

    /// Whose versions are high from then on.
    void newEntriesOfARestoredServerAreCreated()
    {
        ScriptedServer receiver({Answer{taken}});
        QVERIFY(service().addWebhook(hook(receiver), {}));
        QVERIFY(service().beginEpoch());
        service().deliverEvents();
        ask(create("k1", "1"));
        WAIT_COMPARE(waiting(), 0);
        QCOMPARE(eventsAt(receiver), QStringList(u"entry.created 1768291200"_s));
    }

    void someWantOneAccountOnly()
    {
        ScriptedServer ofAnn({Answer{taken}});
        ScriptedServer ofAll({Answer{taken}});
        QVERIFY(!service().addWebhook(hook(ofAnn), u"cem"_s));
        QVERIFY(service().addWebhook(hook(ofAnn), u"Ann"_s));
        ask(create("k1", "1").by(Bob));
        QCOMPARE(waiting(), 0);
        QVERIFY(service().addWebhook(hook(ofAll), {}));
        service().deliverEvents();
        ask(update("k2", "\"1\"", "2").by(Bob));
        ask(create("k1", "1"));
        WAIT_COMPARE(waiting(), 0);
        QCOMPARE(eventsAt(ofAnn), QStringList(u"entry.created 1"_s));
        QCOMPARE(ofAll.requests().size(), 2);
        const auto idOfCreate = [](const ScriptedServer &receiver) {
            for (const QByteArray &request : receiver.requests())
                if (eventIn(request) == "entry.created 1"_L1)
                    return headerOf(request, "webhook-id");
            return QByteArray();
        };
        QCOMPARE(idOfCreate(ofAll), idOfCreate(ofAnn));
    }

    void whatIsNotTakenComesAgain()
    {
        const Answer elsewhere{ScriptedServer::reply(307, {}, "Location: /elsewhere\r\n")};
        ScriptedServer receiver({elsewhere, Answer{taken}});
        QVERIFY(service().addWebhook(hook(receiver), {}));
        service().deliverEvents();
        ask(create("k1", "1"));
        WAIT_VERIFY(state().contains("takes nothing"_L1));
        QCOMPARE(waiting(), 1);
        m_fixture->clock.advance(2s);
        WAIT_COMPARE(waiting(), 0);
        QVERIFY(state().contains("active"_L1));
        QCOMPARE(receiver.requests().size(), 2);
        const QByteArray first = receiver.requests().first();
        const QByteArray last = receiver.requests().last();
        QVERIFY(last.startsWith("POST /hook "));
        QCOMPARE(headerOf(last, "webhook-id"), headerOf(first, "webhook-id"));
        QCOMPARE(headerOf(last, "Idempotency-Key"), "k1");
        QCOMPARE(bodyOf(last), bodyOf(first));
    }

    /// As where it cannot read one of them.
    void whatIsNeverTakenHoldsUpNothingElse()
    {
        ScriptedServer receiver([](const QByteArray &request) {
            const bool isRefused = headerOf(request, "Idempotency-Key") == "k1";
            return Answer{isRefused ? ScriptedServer::reply(422, {}) : taken};
        });
        QVERIFY(service().addWebhook(hook(receiver), {}));
        service().deliverEvents();
        ask(create("k1", "1"));
        WAIT_VERIFY(state().contains("takes nothing"_L1));
        ask(create("k2", "1", entryTwo));
        m_fixture->clock.advance(2s); // both are due
        WAIT_COMPARE(waiting(), 1);
    }

    void whoIsGoneGetsNothingMore()
    {
        ScriptedServer receiver({Answer{ScriptedServer::reply(410, {})}});
        QVERIFY(service().addWebhook(hook(receiver), {}));
        ask(create("k1", "1"));
        ask(update("k2", "\"1\"", "2"));
        service().deliverEvents();
        WAIT_VERIFY(state().contains("gone"_L1));
        ask(update("k3", "\"2\"", "3"));
        WAIT_COMPARE(waiting(), 0);
        QCOMPARE(receiver.requests().size(), 1);
    }

    void theOperatorMayEndIt()
    {
        ScriptedServer receiver({Answer{ScriptedServer::reply(500, {})}});
        QVERIFY(service().addWebhook(hook(receiver), {}));
        ask(create("k1", "1"));
        service().deliverEvents();
        WAIT_VERIFY(state().contains("takes nothing"_L1));
        ask(create("k2", "1", entryTwo));
        QVERIFY(!service().removeWebhook(2));
        QVERIFY(service().removeWebhook(1));
        QVERIFY(!service().removeWebhook(1));
        QCOMPARE(service().webhooks().value(), QStringList());
        WAIT_COMPARE(m_fixture->read(u"SELECT count(*) FROM outbox"_s), u"0"_s);
        QCOMPARE(receiver.requests().size(), 1);
    }

    void waitsAsLongAsTheReceiverWants()
    {
        ScriptedServer busy({Answer{ScriptedServer::reply(503, {}, "Retry-After: 100\r\n")}, Answer{taken}});
        ScriptedServer idle({Answer{taken}});
        QVERIFY(service().addWebhook(hook(busy), {}));
        service().deliverEvents();
        ask(create("k1", "1"));
        WAIT_VERIFY(state().contains("takes nothing"_L1));
        m_fixture->clock.advance(99s);
        QVERIFY(service().addWebhook(hook(idle), {}));
        ask(create("k2", "1", entryTwo));
        WAIT_COMPARE(idle.requests().size(), 1); // so somebody has looked
        QCOMPARE(busy.requests().size(), 1);
        m_fixture->clock.advance(2s);
        WAIT_COMPARE(waiting(), 0);
        QCOMPARE(busy.requests().size(), 3);
    }

    void waitsNoLongerThanADay()
    {
        ScriptedServer busy({Answer{ScriptedServer::reply(503, {}, "Retry-After: 9223372036854775807\r\n")}});
        QVERIFY(service().addWebhook(hook(busy), {}));
        service().deliverEvents();
        ask(create("k1", "1"));
        WAIT_VERIFY(state().contains("takes nothing"_L1));
        QCOMPARE(m_fixture->read(u"SELECT free_at FROM webhooks"_s).toLongLong(),
                 toEpochMilliseconds(m_fixture->clock.now() + 24h));
    }

    void eventsOfAnEntryComeInOrder()
    {
        QStringList tried;
        ScriptedServer receiver([&tried](const QByteArray &request) {
            const QByteArray key = headerOf(request, "Idempotency-Key");
            const bool isRefused = key == "k2" && !tried.contains(u"k2"_s);
            tried.append(QString::fromLatin1(key));
            return Answer{isRefused ? ScriptedServer::reply(500, {}) : taken};
        });
        QVERIFY(service().addWebhook(hook(receiver), {}));
        for (const Step &step : {create("k1", "1"), update("k2", "\"1\"", "2"), update("k3", "\"2\"", "3"),
                                 create("k4", "1", entryTwo), update("k5", "\"1\"", "2", entryTwo)})
            ask(step);
        service().deliverEvents();
        WAIT_VERIFY(waiting() < 4); // the first of each are there, one is refused
        m_fixture->clock.advance(2s);
        WAIT_COMPARE(waiting(), 0);
        QCOMPARE(tried.size(), 6);
        QVERIFY(tried.indexOf(u"k4"_s) < tried.lastIndexOf(u"k2"_s));
        tried.removeAll(u"k4"_s);
        tried.removeAll(u"k5"_s);
        QCOMPARE(tried, (QStringList{u"k1"_s, u"k2"_s, u"k2"_s, u"k3"_s}));
    }

    void theSilentHoldUpNobody()
    {
        ScriptedServer silent({Answer{}});
        ScriptedServer receiver({Answer{taken}});
        QVERIFY(service().addWebhook(hook(silent), {}));
        QVERIFY(service().addWebhook(hook(receiver), {}));
        service().deliverEvents();
        ask(create("k1", "1"));
        WAIT_COMPARE(silent.openConnections(), 1);
        ask(update("k2", "\"1\"", "2"));
        ask(create("k3", "1", entryTwo));
        WAIT_COMPARE(receiver.requests().size(), 3);
        QCOMPARE(silent.openConnections(), 1);
    }

    void whoeverEndsWaitsForTheSilentAtRest()
    {
        m_fixture->stop();
        m_fixture->options.webhooks.patience = 4s;
        m_fixture->start();
        ScriptedServer silent({Answer{}});
        QVERIFY(service().addWebhook(hook(silent), {}));
        service().deliverEvents();
        ask(create("k1", "1"));
        WAIT_COMPARE(silent.requests().size(), 1);
        const std::clock_t before = std::clock(); // of the processor
        m_fixture->stop();
        const std::clock_t used = std::clock() - before;
        m_fixture->start();
        QVERIFY(used < CLOCKS_PER_SEC); // Busy waiting would use the processor for the whole timeout.
        QCOMPARE(waiting(), 1);
    }

    void severalShareTheWork()
    {
        ScriptedServer receiver({Answer{taken}});
        ScriptedServer other({Answer{taken}});
        QVERIFY(service().addWebhook(hook(receiver), {}));
        QVERIFY(service().addWebhook(hook(other), {}));
        const auto second = Service::open(m_fixture->options, m_fixture->clock).value();
        service().deliverEvents();
        second->deliverEvents();
        QStringList expected;
        for (int i = 0; i < 100; ++i) {
            const QByteArray id = "11111111-1111-4111-8111-" + QByteArray::number(111111111111 + i);
            expected.append(u'k' + QString::number(i));
            ask(create(expected.last().toLatin1(), "1", id));
            QCoreApplication::processEvents(); // the receivers are in this thread
        }
        WAIT_COMPARE(waiting(), 0);
        for (const ScriptedServer *one : {&receiver, &other}) {
            QStringList keys;
            for (const QByteArray &request : one->requests())
                keys.append(QString::fromLatin1(headerOf(request, "Idempotency-Key")));
            keys.sort();
            expected.sort();
            QCOMPARE(keys, expected);
        }
    }

    /// A worker that was stopped for longer than its lease comes back with what it knows.
    void whoComesTooLateChangesNothing()
    {
        QVERIFY(service().addWebhook(u"http://127.0.0.1:1/"_s, {}));
        ask(create("k1", "1"));
        ask(create("k2", "1", entryTwo));
        const auto storage = Storage::open(m_fixture->options.databasePath).value();
        const Instant begin = m_fixture->clock.now();
        Consignment late;
        bool leasedTwice = true;
        QStringList left;
        const auto run = [&](StorageTransaction &transaction) {
            Outbox outbox(transaction);
            late = outbox.findDue(begin).front();
            QVERIFY(outbox.lease(late, begin + 60s));
            leasedTwice = outbox.lease(late, begin + 60s);
            QVERIFY(outbox.findDue(begin + 59s).empty());

            Consignment next = outbox.findDue(begin + 60s).front();
            QVERIFY(outbox.lease(next, begin + 120s));
            for (OutboxEvent &event : late.events)
                event.state = OutboxEvent::State::Delivered;
            late.isWanted = false;
            outbox.settle(late, 0, begin);
            QVERIFY(outbox.findDue(begin + 119s).empty());
            next.events.front().state = OutboxEvent::State::Delivered;
            outbox.settle(next, 0, begin);
            const std::vector<Consignment> due = outbox.findDue(begin);
            for (const OutboxEvent &event : due.front().events)
                left.append(QString::fromLatin1(event.operationId));
        };
        QCOMPARE(storage->writeNow(run), Storage::Outcome::Durable);
        QVERIFY(!leasedTwice);
        QCOMPARE(left, QStringList(u"k2"_s));
        QVERIFY(state().contains("active"_L1));
    }

    void aKilledServerLosesNothing()
    {
        const QStringList options{u"--allow-private-webhooks"_s};
        ServerProcess killed(m_fixture->options.databasePath, options);
        ServerProcess living(m_fixture->options.databasePath, options);
        int left = 1;
        ScriptedServer receiver([&killed, &left](const QByteArray &) {
            if (left-- > 0)
                killed.kill();
            return Answer{taken};
        });
        QVERIFY(service().addWebhook(hook(receiver), {}));
        ask(create("k1", "1"));
        ask(update("k2", "\"1\"", "2"));
        m_fixture->stop();
        QVERIFY(killed.start());
        WAIT_COMPARE(receiver.requests().size(), 1);
        QVERIFY(living.start());
        const qint64 freeAt = m_fixture->read(u"SELECT free_at FROM webhooks"_s).toLongLong();
        QVERIFY(freeAt <= toEpochMilliseconds(SystemClock().now() + 60s));
        m_fixture->write(u"UPDATE webhooks SET free_at = 0"_s); // so much for the minute
        WAIT_COMPARE(eventsAt(receiver),
                     (QStringList{u"entry.created 1"_s, u"entry.created 1"_s, u"entry.updated 2"_s}));
        const QList<QByteArray> &requests = receiver.requests();
        QCOMPARE(headerOf(requests[1], "webhook-id"), headerOf(requests[0], "webhook-id"));
        QCOMPARE(bodyOf(requests[1]), bodyOf(requests[0]));
        QCOMPARE(living.terminate(), 0);
        m_fixture->start();
        QCOMPARE(waiting(), 0);
    }

    void theOperatorSeesWhatWaits()
    {
        QVERIFY(service().addWebhook(u"http://me:secret@127.0.0.1:1/hook?token=secret"_s, u"ann"_s));
        ask(create("k1", "1"));
        QCOMPARE(service().webhooks().value(),
                 QStringList(u"1  http://127.0.0.1:1/hook  account ann, active, 1 events waiting"_s));
        m_fixture->clock.advance(90s);
        service().deliverEvents();
        WAIT_COMPARE(figure("outbox_events"), 1);
        QCOMPARE(figure("outbox_oldest_seconds"), 90);
    }

private:
    Service &service() { return m_fixture->service(); }
    void ask(const Step &step) { m_fixture->ask(m_fixture->request(step)); }

    /// What the operator is told of the first webhook.
    QString state() { return service().webhooks().value().value(0); }
    /// Events that any of them still has to take.
    int waiting()
    {
        int all = 0;
        const QStringList lines = service().webhooks().value();
        for (const QString &line : lines)
            all += line.section(u' ', -3, -3).toInt();
        return all;
    }
    double figure(const QByteArray &name)
    {
        const ServerReply reply = m_fixture->ask(jsonRequest("GET", "/metrics", {}));
        for (const QByteArray &line : reply.body.split('\n'))
            if (line.startsWith(name + ' '))
                return line.mid(name.size() + 1).toDouble();
        return -1;
    }

    TwoPeople m_known;
    std::unique_ptr<Conversation> m_fixture;
};

DAYBOOK_TEST(WebhooksTest)

} // namespace daybook::tst_webhooks

#include "tst_webhooks.moc"
