#include "app/server/common/crypto.h"
#include "app/server/webhooks/webhookdispatcher.h"
#include "tests/app/server/twouserservice.h"
#include "tests/support/scriptedserver.h"
#include "tests/support/serverprocess.h"
#include "tests/support/testing.h"

#include <QJsonDocument>
#include <QJsonObject>

#include <ctime>

namespace daybook::server::tst_webhooks {

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace {

using ScriptedResponse = ScriptedServer::Step;

const QByteArray noContent = ScriptedServer::reply(204, {});

QByteArray requestBody(const QByteArray &request) { return request.mid(request.indexOf("\r\n\r\n") + 4); }

QByteArray requestHeader(const QByteArray &request, const QByteArray &name)
{
    for (const QByteArray &line : request.left(request.indexOf("\r\n\r\n")).split('\n'))
        if (line.startsWith(name + ": "))
            return line.mid(name.size() + 2).trimmed();
    return {};
}

/// Returns the event type and entry version, such as `record.created 1`.
QString eventSummary(const QByteArray &request)
{
    const QJsonObject event = QJsonDocument::fromJson(requestBody(request)).object();
    return event["type"_L1].toString() + u' ' +
           QString::number(event["data"_L1]["record"_L1]["version"_L1].toInt());
}

QStringList receivedEvents(const ScriptedServer &receiver)
{
    QStringList events;
    for (const QByteArray &request : receiver.requests())
        events.append(eventSummary(request));
    return events;
}

QString webhookUrl(const ScriptedServer &receiver) { return receiver.url(u"/hook"_s).toString(); }

} // namespace

/// Tests webhook delivery to scripted HTTP receivers.
class TestWebhooks : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_seed = SeedDatabase::build(); }

    void init()
    {
        m_fixture = std::make_unique<TwoUserService>(m_seed);
        m_fixture->stop();
        m_fixture->options.webhooks = {.allowPrivate = true, .timeout = 1min};
        m_fixture->start();
    }

    void cleanup()
    {
        QCOMPARE(service().checkIntegrity().value(), QStringList());
        m_fixture.reset();
    }

    /// Uses the test vector of the Standard Webhooks libraries.
    void signatureMatchesStandardWebhooksVector()
    {
        OutboxEvent event;
        event.id = "msg_p5jXN8AQM9LWM0D4loKWxJek";
        event.payload = R"({"test": 2432232314})";
        const HttpClient::Request post = makeWebhookRequest(
            event, {}, u"whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"_s, Instant(1'614'265'330s));
        QVERIFY(
            post.headers.contains({"webhook-signature", "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE="}));
        QVERIFY(post.headers.contains({"webhook-timestamp", "1614265330"}));
        QCOMPARE(post.body, event.payload);
        QCOMPARE(QByteArray::fromBase64(newSigningSecret().mid(6).toLatin1()).size(), 32);
    }

    void deliversEachChangeOnce()
    {
        ScriptedServer receiver({ScriptedResponse{noContent}});
        const QString secret = service().addWebhook(webhookUrl(receiver), {}).value();
        service().startWebhookDelivery();
        for (const Step &step :
             {create("k1", "1"), create("k1", "1"), create("k1", "2"), create("k2", "3"),
              update("k3", "\"1\"", "2"), update("k4", "\"1\"", "2"), remove("k5", "\"2\"")})
            send(step);
        WAIT_COMPARE(pendingEvents(), 0);
        QCOMPARE(receivedEvents(receiver),
                 (QStringList{u"record.created 1"_s, u"record.updated 2"_s, u"record.deleted 3"_s}));

        const QByteArray request = receiver.requests()[1];
        QVERIFY(request.startsWith("POST /hook HTTP/1.1\r\n"));
        QCOMPARE(requestHeader(request, "Content-Type"), "application/json");
        QCOMPARE(requestHeader(request, "Idempotency-Key"), "k3");
        QCOMPARE(requestHeader(request, "webhook-timestamp"), "1768291200"); // from the fake clock
        QCOMPARE(requestHeader(request, "webhook-signature"),
                 hmacSignature(secret,
                               requestHeader(request, "webhook-id") + ".1768291200." + requestBody(request)));
        QVERIFY(requestHeader(request, "webhook-id") != requestHeader(receiver.requests()[0], "webhook-id"));
    }

    /// After a restore, a new entry does not start at version 1.
    void reportsCreatedEventAfterRestore()
    {
        ScriptedServer receiver({ScriptedResponse{noContent}});
        QVERIFY(service().addWebhook(webhookUrl(receiver), {}));
        QVERIFY(service().beginEpoch());
        service().startWebhookDelivery();
        send(create("k1", "1"));
        WAIT_COMPARE(pendingEvents(), 0);
        QCOMPARE(receivedEvents(receiver), QStringList(u"record.created 1768291200"_s));
    }

    /// The operator may have removed the webhook after the backup.
    void restorePausesDeliveryUntilResumed()
    {
        ScriptedServer receiver({ScriptedResponse{noContent}});
        ScriptedServer laterReceiver({ScriptedResponse{noContent}});
        QVERIFY(service().addWebhook(webhookUrl(receiver), {}));
        QVERIFY(!service().resumeWebhook(1));
        QCOMPARE(service().recordRestore().value().webhooks.size(), 1);
        QVERIFY(service().addWebhook(webhookUrl(laterReceiver), {}));
        service().startWebhookDelivery();
        m_fixture->send(makeRequest(create("k1", "1"), signIn(*m_fixture, u"ann"_s, u"a long secret"_s)));
        WAIT_COMPARE(pendingEvents(), 1);
        QCOMPARE(laterReceiver.requests().size(), 1);
        QCOMPARE(receiver.requests().size(), 0);
        QVERIFY(firstWebhookStatus().endsWith("paused, 1 event pending"_L1));

        QVERIFY(service().resumeWebhook(1));
        WAIT_COMPARE(pendingEvents(), 0);
        QCOMPARE(receiver.requests().size(), 1);
    }

    void filtersByAccount()
    {
        ScriptedServer annReceiver({ScriptedResponse{noContent}});
        ScriptedServer globalReceiver({ScriptedResponse{noContent}});
        QVERIFY(!service().addWebhook(webhookUrl(annReceiver), u"cem"_s));
        QVERIFY(service().addWebhook(webhookUrl(annReceiver), u"Ann"_s));
        send(create("k1", "1").by(Bob));
        QCOMPARE(pendingEvents(), 0);
        QVERIFY(service().addWebhook(webhookUrl(globalReceiver), {}));
        service().startWebhookDelivery();
        send(update("k2", "\"1\"", "2").by(Bob));
        send(create("k1", "1"));
        WAIT_COMPARE(pendingEvents(), 0);
        QCOMPARE(receivedEvents(annReceiver), QStringList(u"record.created 1"_s));
        QCOMPARE(globalReceiver.requests().size(), 2);
        const auto idOfCreate = [](const ScriptedServer &receiver) {
            for (const QByteArray &request : receiver.requests())
                if (eventSummary(request) == "record.created 1"_L1)
                    return requestHeader(request, "webhook-id");
            return QByteArray();
        };
        QCOMPARE(idOfCreate(globalReceiver), idOfCreate(annReceiver));
    }

    void retriesFailedDelivery()
    {
        const ScriptedResponse redirect{ScriptedServer::reply(307, {}, "Location: /elsewhere\r\n")};
        ScriptedServer receiver({redirect, ScriptedResponse{noContent}});
        QVERIFY(service().addWebhook(webhookUrl(receiver), {}));
        service().startWebhookDelivery();
        send(create("k1", "1"));
        WAIT_VERIFY(firstWebhookStatus().contains("failing"_L1));
        QCOMPARE(pendingEvents(), 1);
        m_fixture->clock.advance(2s);
        WAIT_COMPARE(pendingEvents(), 0);
        QVERIFY(firstWebhookStatus().contains("active"_L1));
        QCOMPARE(receiver.requests().size(), 2);
        const QByteArray first = receiver.requests().first();
        const QByteArray last = receiver.requests().last();
        QVERIFY(last.startsWith("POST /hook "));
        QCOMPARE(requestHeader(last, "webhook-id"), requestHeader(first, "webhook-id"));
        QCOMPARE(requestHeader(last, "Idempotency-Key"), "k1");
        QCOMPARE(requestBody(last), requestBody(first));
    }

    /// The receiver permanently rejects one event, for example because it cannot parse it.
    void rejectedEventDoesNotBlockOtherEntries()
    {
        ScriptedServer receiver([](const QByteArray &request) {
            const bool isRejected = requestHeader(request, "Idempotency-Key") == "k1";
            return ScriptedResponse{isRejected ? ScriptedServer::reply(422, {}) : noContent};
        });
        QVERIFY(service().addWebhook(webhookUrl(receiver), {}));
        service().startWebhookDelivery();
        send(create("k1", "1"));
        WAIT_VERIFY(firstWebhookStatus().contains("failing"_L1));
        send(create("k2", "1", entryTwo));
        m_fixture->clock.advance(2s); // Both events are now due.
        WAIT_COMPARE(pendingEvents(), 1);
    }

    void status410DisablesWebhook()
    {
        ScriptedServer receiver({ScriptedResponse{ScriptedServer::reply(410, {})}});
        QVERIFY(service().addWebhook(webhookUrl(receiver), {}));
        send(create("k1", "1"));
        send(update("k2", "\"1\"", "2"));
        service().startWebhookDelivery();
        WAIT_VERIFY(firstWebhookStatus().contains("gone"_L1));
        send(update("k3", "\"2\"", "3"));
        WAIT_COMPARE(pendingEvents(), 0);
        QCOMPARE(receiver.requests().size(), 1);
    }

    void removalDiscardsPendingEvents()
    {
        ScriptedServer receiver({ScriptedResponse{ScriptedServer::reply(500, {})}});
        QVERIFY(service().addWebhook(webhookUrl(receiver), {}));
        send(create("k1", "1"));
        service().startWebhookDelivery();
        WAIT_VERIFY(firstWebhookStatus().contains("failing"_L1));
        send(create("k2", "1", entryTwo));
        QVERIFY(!service().removeWebhook(2));
        QVERIFY(service().removeWebhook(1));
        QVERIFY(!service().removeWebhook(1));
        QCOMPARE(service().webhookSummaries().value(), QStringList());
        WAIT_COMPARE(m_fixture->querySql(u"SELECT count(*) FROM outbox"_s), u"0"_s);
        QCOMPARE(receiver.requests().size(), 1);
    }

    void honorsRetryAfter()
    {
        ScriptedServer busy({ScriptedResponse{ScriptedServer::reply(503, {}, "Retry-After: 100\r\n")},
                             ScriptedResponse{noContent}});
        ScriptedServer idle({ScriptedResponse{noContent}});
        QVERIFY(service().addWebhook(webhookUrl(busy), {}));
        service().startWebhookDelivery();
        send(create("k1", "1"));
        WAIT_VERIFY(firstWebhookStatus().contains("failing"_L1));
        m_fixture->clock.advance(99s);
        QVERIFY(service().addWebhook(webhookUrl(idle), {}));
        send(create("k2", "1", entryTwo));
        WAIT_COMPARE(idle.requests().size(), 1); // Proves that the dispatcher has scanned again.
        QCOMPARE(busy.requests().size(), 1);
        m_fixture->clock.advance(2s);
        WAIT_COMPARE(pendingEvents(), 0);
        QCOMPARE(busy.requests().size(), 3);
    }

    void capsRetryAfterAtSixHours()
    {
        ScriptedServer busy(
            {ScriptedResponse{ScriptedServer::reply(503, {}, "Retry-After: 9223372036854775807\r\n")}});
        QVERIFY(service().addWebhook(webhookUrl(busy), {}));
        service().startWebhookDelivery();
        send(create("k1", "1"));
        WAIT_VERIFY(firstWebhookStatus().contains("failing"_L1));
        QCOMPARE(m_fixture->querySql(u"SELECT free_at FROM webhooks"_s).toLongLong(),
                 toEpochMilliseconds(m_fixture->clock.now() + 6h));
    }

    void preservesEventOrderPerEntry()
    {
        QStringList attemptedKeys;
        ScriptedServer receiver([&attemptedKeys](const QByteArray &request) {
            const QByteArray key = requestHeader(request, "Idempotency-Key");
            const bool isRejected = key == "k2" && !attemptedKeys.contains(u"k2"_s);
            attemptedKeys.append(QString::fromLatin1(key));
            return ScriptedResponse{isRejected ? ScriptedServer::reply(500, {}) : noContent};
        });
        QVERIFY(service().addWebhook(webhookUrl(receiver), {}));
        for (const Step &step : {create("k1", "1"), update("k2", "\"1\"", "2"), update("k3", "\"2\"", "3"),
                                 create("k4", "1", entryTwo), update("k5", "\"1\"", "2", entryTwo)})
            send(step);
        service().startWebhookDelivery();
        WAIT_VERIFY(pendingEvents() < 4); // The first event of each entry is delivered; k2 fails.
        m_fixture->clock.advance(2s);
        WAIT_COMPARE(pendingEvents(), 0);
        QCOMPARE(attemptedKeys.size(), 6);
        QVERIFY(attemptedKeys.indexOf(u"k4"_s) < attemptedKeys.lastIndexOf(u"k2"_s));
        attemptedKeys.removeAll(u"k4"_s);
        attemptedKeys.removeAll(u"k5"_s);
        QCOMPARE(attemptedKeys, (QStringList{u"k1"_s, u"k2"_s, u"k2"_s, u"k3"_s}));
    }

    void unresponsiveReceiverDoesNotBlockOtherWebhooks()
    {
        ScriptedServer unresponsive({ScriptedResponse{}});
        ScriptedServer receiver({ScriptedResponse{noContent}});
        QVERIFY(service().addWebhook(webhookUrl(unresponsive), {}));
        QVERIFY(service().addWebhook(webhookUrl(receiver), {}));
        service().startWebhookDelivery();
        send(create("k1", "1"));
        WAIT_COMPARE(unresponsive.connectionCount(), 1);
        send(update("k2", "\"1\"", "2"));
        send(create("k3", "1", entryTwo));
        WAIT_COMPARE(receiver.requests().size(), 3);
        QCOMPARE(unresponsive.connectionCount(), 1);
    }

    void shutdownDoesNotBusyWait()
    {
        m_fixture->stop();
        m_fixture->options.webhooks.timeout = 4s;
        m_fixture->start();
        ScriptedServer unresponsive({ScriptedResponse{}});
        QVERIFY(service().addWebhook(webhookUrl(unresponsive), {}));
        service().startWebhookDelivery();
        send(create("k1", "1"));
        WAIT_COMPARE(unresponsive.requests().size(), 1);
        const std::clock_t before = std::clock(); // CPU time
        m_fixture->stop();
        const std::clock_t used = std::clock() - before;
        m_fixture->start();
        QVERIFY(used < CLOCKS_PER_SEC); // Busy waiting would use the processor for the whole timeout.
        QCOMPARE(pendingEvents(), 1);
    }

    void multipleInstancesDeliverEachEventOnce()
    {
        ScriptedServer receiver({ScriptedResponse{noContent}});
        ScriptedServer other({ScriptedResponse{noContent}});
        QVERIFY(service().addWebhook(webhookUrl(receiver), {}));
        QVERIFY(service().addWebhook(webhookUrl(other), {}));
        const auto second = Service::open(m_fixture->options, m_fixture->clock).value();
        service().startWebhookDelivery();
        second->startWebhookDelivery();
        QStringList expected;
        for (int i = 0; i < 100; ++i) {
            const QByteArray id = "11111111-1111-4111-8111-" + QByteArray::number(111111111111 + i);
            expected.append(u'k' + QString::number(i));
            send(create(expected.last().toLatin1(), "1", id));
            QCoreApplication::processEvents(); // The receivers run in this thread.
        }
        WAIT_COMPARE(pendingEvents(), 0);
        for (const ScriptedServer *target : {&receiver, &other}) {
            QStringList keys;
            for (const QByteArray &request : target->requests())
                keys.append(QString::fromLatin1(requestHeader(request, "Idempotency-Key")));
            keys.sort();
            expected.sort();
            QCOMPARE(keys, expected);
        }
    }

    /// A dispatcher that stalled for longer than its lease must not overwrite newer results.
    void ignoresResultsOfExpiredLease()
    {
        QVERIFY(service().addWebhook(u"http://127.0.0.1:1/"_s, {}));
        send(create("k1", "1"));
        send(create("k2", "1", entryTwo));
        const auto executor = TransactionExecutor::open(m_fixture->options.databaseLocation).value();
        const Instant begin = m_fixture->clock.now();
        DeliveryBatch expired;
        bool leasedTwice = true;
        QStringList remainingKeys;
        const auto run = [&](Transaction &transaction) {
            Outbox outbox(transaction);
            expired = outbox.findDue(begin).front();
            QVERIFY(outbox.lease(expired, begin + 60s));
            leasedTwice = outbox.lease(expired, begin + 60s);
            QVERIFY(outbox.findDue(begin + 59s).empty());

            DeliveryBatch next = outbox.findDue(begin + 60s).front();
            QVERIFY(outbox.lease(next, begin + 120s));
            for (OutboxEvent &event : expired.events)
                event.state = OutboxEvent::State::Delivered;
            expired.isActive = false;
            outbox.commitResults(expired, 0, begin);
            QVERIFY(outbox.findDue(begin + 119s).empty());
            next.events.front().state = OutboxEvent::State::Delivered;
            outbox.commitResults(next, 0, begin);
            const std::vector<DeliveryBatch> due = outbox.findDue(begin);
            for (const OutboxEvent &event : due.front().events)
                remainingKeys.append(QString::fromLatin1(event.operationId));
        };
        QCOMPARE(executor->writeBlocking(run), TransactionExecutor::Outcome::Committed);
        QVERIFY(!leasedTwice);
        QCOMPARE(remainingKeys, QStringList(u"k2"_s));
        QVERIFY(firstWebhookStatus().contains("active"_L1));
    }

    void redeliversAfterServerCrash()
    {
        const QStringList options{u"--allow-private-webhooks"_s};
        ServerProcess killed(m_fixture->options.databaseLocation, options);
        ServerProcess survivor(m_fixture->options.databaseLocation, options);
        int killsLeft = 1;
        ScriptedServer receiver([&killed, &killsLeft](const QByteArray &) {
            if (killsLeft-- > 0)
                killed.kill();
            return ScriptedResponse{noContent};
        });
        QVERIFY(service().addWebhook(webhookUrl(receiver), {}));
        send(create("k1", "1"));
        send(update("k2", "\"1\"", "2"));
        m_fixture->stop();
        QVERIFY(killed.start());
        WAIT_COMPARE(receiver.requests().size(), 1);
        QVERIFY(survivor.start());
        const qint64 availableAt = m_fixture->querySql(u"SELECT free_at FROM webhooks"_s).toLongLong();
        QVERIFY(availableAt <= toEpochMilliseconds(SystemClock().now() + 60s));
        m_fixture->executeSql(u"UPDATE webhooks SET free_at = 0"_s); // Expires the lease.
        WAIT_COMPARE(receivedEvents(receiver),
                     (QStringList{u"record.created 1"_s, u"record.created 1"_s, u"record.updated 2"_s}));
        const QList<QByteArray> &requests = receiver.requests();
        QCOMPARE(requestHeader(requests[1], "webhook-id"), requestHeader(requests[0], "webhook-id"));
        QCOMPARE(requestBody(requests[1]), requestBody(requests[0]));
        QCOMPARE(survivor.terminate(), 0);
        m_fixture->start();
        QCOMPARE(pendingEvents(), 0);
    }

    void reportsPendingEvents()
    {
        QVERIFY(service().addWebhook(u"http://me:secret@127.0.0.1:1/hook?token=secret"_s, u"ann"_s));
        send(create("k1", "1"));
        QCOMPARE(service().webhookSummaries().value(),
                 QStringList(u"1  http://127.0.0.1:1/hook  account ann, active, 1 event pending"_s));
        m_fixture->clock.advance(90s);
        service().startWebhookDelivery();
        WAIT_COMPARE(metricValue("outbox_events"), 1);
        QCOMPARE(metricValue("outbox_oldest_seconds"), 90);
    }

private:
    Service &service() { return m_fixture->service(); }
    void send(const Step &step) { m_fixture->send(m_fixture->request(step)); }

    /// Returns the first line of `webhook list`.
    QString firstWebhookStatus() { return service().webhookSummaries().value().value(0); }
    /// Returns the number of undelivered events of all webhooks.
    int pendingEvents()
    {
        int total = 0;
        const QStringList lines = service().webhookSummaries().value();
        for (const QString &line : lines)
            total += line.section(u' ', -3, -3).toInt();
        return total;
    }
    double metricValue(const QByteArray &name)
    {
        const ServerResponse response = m_fixture->send(jsonRequest("GET", "/metrics", {}));
        for (const QByteArray &line : response.body.split('\n'))
            if (line.startsWith(name + ' '))
                return line.mid(name.size() + 1).toDouble();
        return -1;
    }

    SeedDatabase m_seed;
    std::unique_ptr<TwoUserService> m_fixture;
};

DAYBOOK_TEST(TestWebhooks)

} // namespace daybook::server::tst_webhooks

#include "tst_webhooks.moc"
