#include "sync/network/requestbuilder.h"
#include "tests/support/syncfixture.h"
#include "tests/support/testing.h"

#include <QSignalSpy>

namespace daybook::tst_puller {

using namespace std::chrono_literals;
using Completion = TransportReply::Completion;
using ConnectionState = ServiceStatus::Connection;

/// Tests how the worker pulls remote changes and recovers from failed pull requests.
class TestPuller : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<SyncFixture>();
        m_changes.clear();
        m_epoch = QStringLiteral("one");
        m_respond = [this](const TransportRequest &request) { return changePage(request); };
        fixture().changesHandler = [this](const TransportRequest &request) { return m_respond(request); };
    }

    void cleanup()
    {
        m_fixture->worker.reset();
        QVERIFY(m_fixture->passesIntegrityCheck());
        m_fixture.reset();
    }

    void readsAllPagesThenLongPolls()
    {
        addRemoteEntries(5);
        fixture().start();
        QSignalSpy changed(fixture().worker.get(), &SyncWorker::recordsChanged);
        fixture().serve();
        QCOMPARE(localEntryCount(), 5);
        QCOMPARE(changed.count(), 3);
        QCOMPARE(fixture().status.connection, ConnectionState::Online);
        QCOMPARE(fixture().status.receivedCount, 0);
        QVERIFY(!fixture().status.isBusy);
        WAIT_COMPARE(fixture().idleCount, 1);
        QVERIFY(SyncFixture::isLongPoll(fixture().pullTransport->lastRequest()));
        QVERIFY(fixture().pullTransport->lastRequest().timeout > requestTimeout + 20s);

        addRemoteEntries(1);
        fixture().pullTransport->respondToLast(changePage(fixture().pullTransport->lastRequest()));
        QCOMPARE(localEntryCount(), 6);
        QVERIFY(SyncFixture::isLongPoll(fixture().pullTransport->lastRequest()));
    }

    void setsInvalidChangeAside_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        QTest::newRow("wrong type") << QByteArray("\"number\":0") << QByteArray("\"number\":\"zero\"");
        QTest::newRow("field too long")
            << QByteArray("\"date\"") << "\"label\":\"" + QByteArray(65, 'x') + "\",\"date\"";
        QTest::newRow("no collection") << QByteArray("\"collection\"") << QByteArray("\"other\"");
        QTest::newRow("no id") << QByteArray("\"id\"") << QByteArray("\"other\"");
    }

    void setsInvalidChangeAside()
    {
        QFETCH(const QByteArray, before);
        QFETCH(const QByteArray, after);
        addRemoteEntries(5);
        const QByteArray valid = encodeChange(m_changes[2]);
        m_respond = [&](const TransportRequest &request) {
            TransportReply reply = changePage(request);
            reply.body.replace(valid, QByteArray(valid).replace(before, after));
            return reply;
        };
        fixture().start();
        fixture().serve();
        QCOMPARE(localEntryCount(), 4);
        QVERIFY(!fixture().store->record(m_changes[2].record.id));
        QCOMPARE(fixture().store->invalidRecords().value().size(), 1);
        QVERIFY(fixture().status.isPullComplete);
        QCOMPARE(fixture().status.connection, ConnectionState::Online);
    }

    /// A page is stale if another process or a push response has changed the checkpoint.
    void delaysRefetchOfStalePage()
    {
        addRemoteEntries(1);
        int requestCount = 0;
        m_respond = [&](const TransportRequest &request) {
            if (++requestCount <= 2) {
                const auto other =
                    SyncStore::open({fixture().path(), daybookSchema(), fixture().store->account().id,
                                     &fixture().clock, &m_fixture->random},
                                    QStringLiteral("other"))
                        .value();
                if (!other->applyChanges(other->pullPosition().value(), {}, QStringLiteral("one.0"), false))
                    qFatal("cannot advance the pull checkpoint");
            }
            return changePage(request);
        };
        fixture().start();
        fixture().serve();
        QCOMPARE(requestCount, 1);
        fixture().runFor(1min);
        QCOMPARE(localEntryCount(), 1);
    }

    /// The CLI disables long polling.
    void pollsEveryFiveMinutesWithoutLongPoll()
    {
        fixture().longPollTimeout = 0s;
        fixture().start();
        fixture().serve();
        const size_t before = fixture().pullTransport->requestCount();
        addRemoteEntries(1);
        fixture().runFor(4min);
        QCOMPARE(fixture().pullTransport->requestCount(), before);
        fixture().runFor(2min);
        QCOMPARE(fixture().pullTransport->requestCount(), before + 1);
        QCOMPARE(localEntryCount(), 1);
    }

    void pushesBeforePulling()
    {
        fixture().addEntries(3);
        fixture().start();
        QCOMPARE(fixture().transport->inFlightCount(), size_t(1));
        QCOMPARE(fixture().pullTransport->requestCount(), size_t(0));
        fixture().serve();
        QCOMPARE(fixture().summary().unfinished(), 0);
        QVERIFY(fixture().pullTransport->requestCount() > 0);
    }

    void retriesFailedPull_data()
    {
        QTest::addColumn<TransportReply>("reply");
        QTest::addColumn<ConnectionState>("reach");
        QTest::newRow("no connection")
            << failedReply(Completion::NotConnected) << ConnectionState::NotReachable;
        QTest::newRow("no reply") << failedReply(Completion::NoReply) << ConnectionState::NotResponding;
        QTest::newRow("captive portal") << foreignReply(200, "<html>") << ConnectionState::NotResponding;
        QTest::newRow("truncated page")
            << serverReply(200, R"({"changes":[{"id":)") << ConnectionState::NotResponding;
        QTest::newRow("empty page with hasMore")
            << serverReply(200, R"({"changes":[],"nextCursor":"a","hasMore":true})")
            << ConnectionState::NotResponding;
        QTest::newRow("server error") << problemReply(500, "INTERNAL_ERROR") << ConnectionState::Online;
        QTest::newRow("overloaded") << problemReply(503, "STORAGE_UNAVAILABLE", {{"Retry-After", "20"}})
                                    << ConnectionState::Online;
    }

    void retriesFailedPull()
    {
        QFETCH(const TransportReply, reply);
        addRemoteEntries(5);
        int requestCount = 0;
        m_respond = [&](const TransportRequest &request) {
            return ++requestCount == 2 ? reply : changePage(request);
        };
        fixture().start();
        fixture().serve();
        QTEST(fixture().status.connection, "reach");
        QCOMPARE(requestCount, 2); // The retry is delayed.
        QCOMPARE(localEntryCount(), 2);
        fixture().runFor(1min);
        QCOMPARE(localEntryCount(), 5);
        QCOMPARE(fixture().status.lastErrorCode, QString());
    }

    void throttledPullAlsoPausesPush()
    {
        m_respond = [](const TransportRequest &) {
            return problemReply(429, "RATE_LIMITED", {{"Retry-After", "30"}});
        };
        fixture().start();
        fixture().serve();
        fixture().addEntries(1);
        fixture().worker->wake(AttemptTrigger::NewOperation);
        m_respond = [this](const TransportRequest &request) { return changePage(request); };
        fixture().runFor(29s);
        QCOMPARE(fixture().transport->requestCount(), size_t(0));
        fixture().runFor(10s);
        QCOMPARE(fixture().summary().unfinished(), 0);
    }

    void refreshesTokenOnceDuringPull()
    {
        addRemoteEntries(5);
        int requestCount = 0;
        m_respond = [&](const TransportRequest &request) {
            if (++requestCount == 2)
                fixture().server.accessToken = QStringLiteral("another");
            return changePage(request);
        };
        fixture().start();
        fixture().serve();
        QCOMPARE(localEntryCount(), 5);
        QCOMPARE(fixture().server.refreshCount(), 1);
    }

    /// A proxy may close idle connections while the server is healthy.
    void droppedLongPollIsNotOutage()
    {
        fixture().start();
        fixture().serve();
        addRemoteEntries(1);
        fixture().pullTransport->respondToLast(failedReply(Completion::NoReply));
        QCOMPARE(fixture().status.connection, ConnectionState::Online);
        fixture().serve();
        QCOMPARE(localEntryCount(), 1);
    }

    /// An intermediary drops every long poll but forwards all other requests.
    void droppedLongPollsDoNotBusyLoop_data()
    {
        QTest::addColumn<TransportReply>("failure");
        QTest::newRow("connection closed") << failedReply(Completion::NoReply);
        QTest::newRow("gateway 502") << foreignReply(502, "<html>");
        QTest::newRow("gateway 503") << foreignReply(503, "<html>");
        QTest::newRow("gateway 504") << foreignReply(504, "<html>");
    }

    void droppedLongPollsDoNotBusyLoop()
    {
        QFETCH(const TransportReply, failure);
        fixture().start();
        fixture().serve();
        for (int dropCount = 1; dropCount <= 4; ++dropCount) {
            const size_t requestCount = fixture().pullTransport->requestCount();
            addRemoteEntries(1);
            QVERIFY(SyncFixture::isLongPoll(fixture().pullTransport->lastRequest()));
            fixture().pullTransport->respondToLast(failure);
            fixture().serve();
            QCOMPARE(localEntryCount(), dropCount);
            QCOMPARE(fixture().status.connection, ConnectionState::Online);
            fixture().runFor(29s);
            QCOMPARE(fixture().pullTransport->requestCount(), requestCount + 1);
            fixture().runFor(1s);
            QCOMPARE(fixture().pullTransport->requestCount(), requestCount + 2);
        }
    }

    void throttledLongPollAlsoPausesPush_data()
    {
        QTest::addColumn<TransportReply>("reply");
        QTest::newRow("server") << problemReply(503, "STORAGE_UNAVAILABLE");
        QTest::newRow("gateway") << foreignReply(503, "<html>", {{"Retry-After", "20"}});
    }

    void throttledLongPollAlsoPausesPush()
    {
        QFETCH(const TransportReply, reply);
        fixture().start();
        fixture().serve();
        const size_t requestCount = fixture().pullTransport->requestCount();
        fixture().pullTransport->respondToLast(reply);
        fixture().addEntries(1);
        fixture().worker->wake(AttemptTrigger::NewOperation);
        fixture().serve();
        QCOMPARE(fixture().pullTransport->requestCount(), requestCount);
        QCOMPARE(fixture().transport->requestCount(), size_t(0));
        fixture().runFor(1min);
        QCOMPARE(fixture().summary().unfinished(), 0);
    }

    /// A server that is shutting down ends its long polls early.
    void earlyEmptyResponseDoesNotBusyLoop()
    {
        fixture().start();
        fixture().serve();
        const size_t requestCount = fixture().pullTransport->requestCount();
        fixture().pullTransport->respondToLast(changePage(fixture().pullTransport->lastRequest()));
        fixture().runFor(20s);
        QCOMPARE(fixture().pullTransport->requestCount(), requestCount);
        fixture().runFor(15s);
        QCOMPARE(fixture().pullTransport->requestCount(), requestCount + 1);
    }

    void resumesFromCursorAfterRestart()
    {
        addRemoteEntries(5);
        fixture().start();
        fixture().pullTransport->respondToLast(changePage(fixture().pullTransport->lastRequest()));
        QCOMPARE(localEntryCount(), 2);
        fixture().worker->stop();
        QCOMPARE(fixture().pullTransport->inFlightCount(), size_t(0));
        fixture().start();
        fixture().serve();
        QCOMPARE(localEntryCount(), 5);
        QCOMPARE(fixture().pullTransport->request(0).url.query().contains(QLatin1String("one.2")), true);
    }

    void refusesCursorBeyondLimit_data()
    {
        QTest::addColumn<QByteArray>("cursor");
        QTest::addColumn<bool>("isAccepted");
        QTest::newRow("at the limit") << QByteArray(4096, 'a') << true;
        QTest::newRow("70 kB") << QByteArray(70'000, 'a') << false;
        QTest::newRow("long after encoding") << QByteArray(1400, '/') << false;
    }

    void refusesCursorBeyondLimit()
    {
        QFETCH(const QByteArray, cursor);
        QFETCH(const bool, isAccepted);
        addRemoteEntries(5);
        int requestCount = 0;
        m_respond = [&](const TransportRequest &request) {
            return ++requestCount == 1 ? serverReply(200, encodeChangePage({{}, QString::fromLatin1(cursor)}))
                                       : changePageBehindProxy(request);
        };
        fixture().start();
        fixture().serve();
        QCOMPARE(fixture().status.lastErrorDetail.contains(QLatin1String("limit of 4096")), !isAccepted);
        fixture().worker->syncNow();
        fixture().serve();
        QCOMPARE(localEntryCount(), 5);
    }

    void replacesStoredCursorBeyondLimit()
    {
        addRemoteEntries(5);
        QVERIFY(execute(*openDatabase(fixture().path(), daybookSchema()).value(),
                        QStringLiteral("UPDATE accounts SET change_cursor = ? WHERE signed_in"),
                        QString(70'000, u'a')));
        m_respond = [this](const TransportRequest &request) { return changePageBehindProxy(request); };
        fixture().start();
        fixture().serve();
        QCOMPARE(localEntryCount(), 5);
    }

    void resyncsAfterServerRestore()
    {
        addRemoteEntries(3);
        fixture().start();
        fixture().serve();
        m_epoch = QStringLiteral("two");
        fixture().worker->syncNow();
        fixture().serve();
        QCOMPARE(localEntryCount(), 3);
        QCOMPARE(fixture().summary().unfinished(), 0);
        m_changes.removeLast();
        m_epoch = QStringLiteral("three");
        fixture().worker->syncNow();
        fixture().serve();
        QCOMPARE(localEntryCount(), 3);
        QCOMPARE(fixture().summary().unfinished(), 0);
        QVERIFY(fixture().summary().lastAcknowledgedAt); // The missing entry was uploaded again.
    }

    /// A restored server without checkpoints rejects an edit whose base version it has lost. The client must
    /// pull immediately instead of repeating the rejected request.
    void editSucceedsAfterServerRestore()
    {
        addRemoteEntries(1);
        RecordResource &entry = m_changes[0].record;
        entry.version = 5;
        fixture().start();
        fixture().serve();
        fixture().pullTransport->respondToLast(
            changePage(fixture().pullTransport->lastRequest())); // The server shuts down.
        QCOMPARE(fixture().pullTransport->inFlightCount(), size_t(0));
        m_epoch = QStringLiteral("two");
        entry.version = 3;
        int rejectionCount = 0;
        fixture().entryHandler = [&](const TransportRequest &request) {
            if (headerValue(request, "If-Match") == versionTag(entry.version)) {
                entry.fields =
                    decodeRecordRequest(entryCollection(), OperationType::Update, request.body)->fields;
                ++entry.version;
                return serverReply(
                    200, encodeRecord(entry),
                    {{"ETag", versionTag(entry.version)}, {header::idempotentReplayed, "false"}});
            }
            Problem problem{ProblemCode::VersionConflict};
            problem.current = CurrentRecord{entry.id, entry.version, false, entry.fields, {}, {}};
            return ++rejectionCount < 100 ? serverReply(412, encodeProblem(problem))
                                          : failedReply(Completion::NotConnected);
        };
        const Entry localEntry = fixture().store->entry(entry.id).value();
        EntryFields corrected = localEntry.fields;
        corrected.note = QStringLiteral("corrected");
        QVERIFY(fixture().records().update({localEntry.id, localEntry.fields, 5, corrected}));
        fixture().worker->wake(AttemptTrigger::NewOperation);
        fixture().serve();
        QCOMPARE(rejectionCount, 1);
        QCOMPARE(EntryFields::from(entry.fields).note, QStringLiteral("corrected"));
        QCOMPARE(fixture().syncState(localEntry.id), SyncState::Synced);
        QCOMPARE(fixture().pullTransport->inFlightCount(), size_t(1));
    }

private:
    SyncFixture &fixture() { return *m_fixture; }

    /// Simulates another device that adds \p count entries.
    void addRemoteEntries(int count)
    {
        for (; count > 0; --count) {
            RecordResource entry;
            entry.id = RecordId::random(fixture().random);
            entry.version = 1;
            entry.fields = fieldsWith(0);
            m_changes.append({entryCollection(), entry});
        }
    }

    TransportReply changePageBehindProxy(const TransportRequest &request) const
    {
        return request.url.toEncoded().size() > 8192 ? foreignReply(414, "<html>") : changePage(request);
    }

    /// Responds like the change feed, with two changes per page.
    TransportReply changePage(const TransportRequest &request) const
    {
        if (headerValue(request, "Authorization") != "Bearer " + fixture().server.accessToken.toLatin1())
            return problemReply(401, "TOKEN_EXPIRED");
        const QStringList cursor =
            QUrlQuery(request.url).queryItemValue(QStringLiteral("cursor")).split(QLatin1Char('.'));
        if (cursor.size() == 2 && cursor[0] != m_epoch)
            return problemReply(410, "CURSOR_EXPIRED");
        const qsizetype from = cursor.size() == 2 ? cursor[1].toInt() : 0;
        const QList<RemoteChange> changes = m_changes.mid(from, 2);
        return serverReply(200,
                           encodeChangePage({{changes.begin(), changes.end()},
                                             QStringLiteral("%1.%2").arg(m_epoch).arg(from + changes.size()),
                                             from + changes.size() < m_changes.size()}));
    }

    qsizetype localEntryCount() const { return m_fixture->store->entryIds().value().size(); }
    const SyncFixture &fixture() const { return *m_fixture; }

    std::unique_ptr<SyncFixture> m_fixture;
    SyncFixture::RequestHandler m_respond;
    QList<RemoteChange> m_changes;
    QString m_epoch; ///< changes when the server's database is restored
};

DAYBOOK_TEST(TestPuller)

} // namespace daybook::tst_puller

#include "tst_puller.moc"
