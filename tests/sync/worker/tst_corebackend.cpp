#include "tests/support/batchreply.h"
#include "tests/support/syncfixture.h"
#include "tests/support/testcollections.h"
#include "tests/support/testing.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace daybook::tst_corebackend {

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace {

QByteArray toJson(const QJsonObject &object) { return QJsonDocument(object).toJson(QJsonDocument::Compact); }

/// A backend for tasks that sends only the required members and headers, and has no batch route.
///
/// It trims titles, adds `createdBy` to new records and drops `tags`. Its feed ignores all parameters except
/// for the cursor.
class CoreBackend
{
public:
    TransportReply handle(const TransportRequest &request)
    {
        const QByteArray key = request.header(header::idempotencyKey);
        const auto stored = m_responses.constFind(key);
        if (request.url.path() == QLatin1StringView(path::receipts)) {
            if (stored == m_responses.cend())
                return serverReply(404, R"({"code":"OPERATION_UNKNOWN"})");
            const int version = stored->header("ETag").value().replace('"', "").toInt();
            return serverReply(200, toJson({{u"status"_s, stored->status}, {u"version"_s, version}}));
        }
        if (stored == m_responses.cend())
            return *m_responses.insert(key, execute(request));
        TransportReply replay = *stored;
        replay.headers.emplaceBack(header::idempotentReplayed, "true");
        return replay;
    }

    TransportReply handleChanges(const TransportRequest &request) const
    {
        QJsonArray page;
        for (qsizetype i = QUrlQuery(request.url).queryItemValue(u"cursor"_s).toInt(); i < changes.size();
             ++i)
            page.append(changes[i]);
        const QString cursor = QString::number(changes.size());
        return serverReply(200,
                           toJson({{u"changes"_s, page}, {u"nextCursor"_s, cursor}, {u"hasMore"_s, false}}));
    }

    QList<QJsonObject> changes; ///< one for each executed operation
    int conflictCount = 0;

private:
    TransportReply execute(const TransportRequest &request)
    {
        const QJsonObject body = QJsonDocument::fromJson(request.body).object();
        const bool isCreate = request.method == "POST";
        const QString id = isCreate ? body["id"_L1].toString() : request.url.fileName();
        QJsonObject &record = m_records[id];
        const int version = record.value("version"_L1).toInt();
        if (!isCreate && request.header("If-Match") != '"' + QByteArray::number(version) + '"') {
            ++conflictCount;
            return serverReply(412, toJson({{u"code"_s, u"VERSION_CONFLICT"_s}, {u"current"_s, record}}));
        }
        QJsonObject fields = body["fields"_L1].toObject();
        fields.insert("title"_L1, fields.value("title"_L1).toString().trimmed());
        fields.remove("tags"_L1);
        if (isCreate)
            fields.insert("createdBy"_L1, u"ann"_s);
        const bool isDeletion = request.method == "DELETE";
        record = {{u"id"_s, id}, {u"version"_s, version + 1}};
        if (isDeletion)
            record.insert("deleted"_L1, true);
        else
            record.insert("fields"_L1, fields);
        changes.append(record);
        changes.last().insert("collection"_L1, u"tasks"_s);
        const QByteArray tag = '"' + QByteArray::number(version + 1) + '"';
        if (isDeletion)
            return serverReply(204, {}, {{"ETag", tag}});
        return serverReply(isCreate ? 201 : 200, toJson(record), {{"ETag", tag}});
    }

    QHash<QString, QJsonObject> m_records;
    QHash<QByteArray, TransportReply> m_responses;
};

Fields storedTask(const QString &title) { return withField(taskFields(title), "createdBy", u"ann"_s); }

} // namespace

/// Tests the worker with a backend that implements only the core protocol.
class TestCoreBackend : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_backend = {};
        m_fixture = std::make_unique<SyncFixture>(u"https://sync.example"_s, entryAndTaskSchema());
        m_fixture->entryHandler = [this](const TransportRequest &request) {
            return m_backend.handle(request);
        };
        m_fixture->changesHandler = [this](const TransportRequest &request) {
            return m_backend.handleChanges(request);
        };
    }

    void cleanup()
    {
        m_fixture->worker.reset();
        QVERIFY(m_fixture->passesIntegrityCheck());
        m_fixture.reset();
    }

    void adoptsAdjustedRecord_data()
    {
        QTest::addColumn<Fields>("sent");
        QTest::addColumn<QByteArray>("delivery");
        for (const char *delivery : {"single", "batch", "replay", "late"}) {
            const QByteArray name(delivery);
            QTest::addRow("added, %s", delivery) << taskFields(u"Milk"_s) << name;
            QTest::addRow("trimmed, %s", delivery) << taskFields(u" Milk "_s) << name;
            QTest::addRow("dropped, %s", delivery)
                << withField(taskFields(u"Milk"_s), "tags", JsonText{"[1]"}) << name;
        }
    }

    void adoptsAdjustedRecord()
    {
        QFETCH(const Fields, sent);
        QFETCH(const QByteArray, delivery);
        const int otherCount = delivery == "batch" ? 20 : 0;
        addTasks(otherCount);
        const RecordId id = add(sent);
        m_fixture->entryHandler = [this](const TransportRequest &request) {
            const auto execute = [this](const TransportRequest &single) { return m_backend.handle(single); };
            return isBatch(request) ? batchReply(request, execute) : execute(request);
        };
        m_fixture->start();
        m_fixture->transport->isBatchingEnabled = true;
        if (delivery == "replay")
            loseResponse();
        if (delivery == "late") { // Another process takes over the expired lease.
            m_fixture->clock.advance(leaseDuration);
            const auto other = SyncStore::open(store().handle(), u"other"_s).value();
            QCOMPARE(other->lease(1, AttemptTrigger::Start).value().leases.size(), 1);
        }
        m_fixture->runFor(1min);
        QCOMPARE(record(id).fields, storedTask(u"Milk"_s));
        QCOMPARE(record(id).sync, (SyncStatus{SyncState::Synced, {}, {}}));
        QCOMPARE(m_backend.changes.size(), otherCount + 1);
        QVERIFY(m_fixture->status.isPullComplete); // The feed has delivered the same version.
        const QList<Revision> revisions = store().revisions(id).value();
        // Only the feed removes a field. It arrives before a replay, and after any other response.
        QCOMPARE(revisions.size(), sent.contains(u"tags"_s) && delivery != "replay" ? 2 : 1);
        QCOMPARE(revisions.last().fields, sent);
        for (const Revision &revision : revisions)
            QCOMPARE(revision.reason, RevisionReason::AdjustedByServer);
    }

    void rebasesQueuedEdit_data()
    {
        QTest::addColumn<Fields>("edited");
        QTest::addColumn<Fields>("expected");
        QTest::addColumn<int>("version");
        QTest::newRow("other field") << withField(taskFields(u" Milk "_s), "done", true)
                                     << withField(storedTask(u"Milk"_s), "done", true) << 2;
        QTest::newRow("adjusted field") << taskFields(u" Tea "_s) << storedTask(u"Tea"_s) << 2;
        QTest::newRow("same as the adjustment") << taskFields(u"Milk"_s) << storedTask(u"Milk"_s) << 1;
    }

    void rebasesQueuedEdit()
    {
        QFETCH(const Fields, edited);
        const RecordId id = add(taskFields(u" Milk "_s));
        m_fixture->start();
        QVERIFY(store().update({id, record(id).fields, std::nullopt, edited}));
        m_fixture->runFor(1min);
        QTEST(record(id).fields, "expected");
        QTEST(int(record(id).server.value().version), "version");
        QCOMPARE(record(id).sync.state, SyncState::Synced);
        QCOMPARE(m_backend.conflictCount, 0);
    }

    void editOpenedBeforeAdjustmentDoesNotConflict()
    {
        const RecordId id = add(taskFields(u" Milk "_s));
        m_fixture->start();
        m_fixture->serve();
        QVERIFY(store().update({id, taskFields(u" Milk "_s), std::nullopt, taskFields(u"Tea"_s)}));
        sync();
        QCOMPARE(record(id).fields, storedTask(u"Tea"_s));
        QCOMPARE(record(id).sync.state, SyncState::Synced);
        QCOMPARE(m_backend.conflictCount, 0);
    }

    void undoesAdjustedChanges()
    {
        const RecordId id = add(taskFields(u" Milk "_s));
        m_fixture->start();
        m_fixture->serve();
        QVERIFY(store().update({id, record(id).fields, 1, storedTask(u" Tea "_s)}));
        sync();
        QCOMPARE(record(id).fields, storedTask(u"Tea"_s));
        QVERIFY(store().undo());
        sync();
        QCOMPARE(record(id).fields, storedTask(u"Milk"_s));
        QVERIFY(store().undo());
        sync();
        QVERIFY(!store().record(id));
        QVERIFY(m_backend.changes.last().value("deleted"_L1).toBool());
        QCOMPARE(m_backend.conflictCount, 0);
    }

    void discardsAdjustedCreate_data()
    {
        QTest::addColumn<bool>("isPulledFirst");
        QTest::newRow("receipt first") << false;
        QTest::newRow("feed first") << true;
    }

    void discardsAdjustedCreate()
    {
        QFETCH(const bool, isPulledFirst);
        const RecordId id = add(taskFields(u" Milk "_s));
        m_fixture->start();
        loseResponse();
        if (isPulledFirst) {
            QVERIFY(m_fixture->respondToPull());
            QVERIFY(record(id).server);
        }
        QVERIFY(store().discardChange(id));
        sync();
        QVERIFY(!store().record(id));
        QVERIFY(m_backend.changes.last().value("deleted"_L1).toBool());
        QCOMPARE(m_fixture->summary().unfinished(), 0);
    }

    /// Like a receipt, an erased replay leaves the device with the values that it sent.
    void feedCorrectsAcknowledgmentWithoutContent()
    {
        const RecordId id = add(taskFields(u" Milk "_s));
        m_fixture->start();
        TransportReply reply = m_backend.handle(m_fixture->transport->lastRequest());
        reply.body = toJson({{u"id"_s, id.toString()}, {u"version"_s, 1}, {u"fields"_s, QJsonObject()}});
        reply.headers.emplaceBack(header::idempotentReplayed, "true");
        m_fixture->transport->respondToLast(reply);
        QCOMPARE(record(id).fields, taskFields(u" Milk "_s));
        m_fixture->runFor(1min);
        QCOMPARE(record(id).fields, storedTask(u"Milk"_s));
    }

    void editKeepsFieldThatResponseOmits_data()
    {
        QTest::addColumn<bool>("isQueued");
        QTest::newRow("edit before the response") << true;
        QTest::newRow("edit after the response") << false;
    }

    void editKeepsFieldThatResponseOmits()
    {
        QFETCH(const bool, isQueued);
        const RecordId id = add(withField(taskFields(u"Milk"_s), "done", true));
        const auto edit = [&] {
            const Fields base = record(id).fields;
            QVERIFY(store().update({id, base, std::nullopt, withField(base, "title", u"Tea"_s)}));
        };
        m_fixture->start();
        TransportReply reply = m_backend.handle(m_fixture->transport->lastRequest());
        reply.body.replace(R"("done":true,)", "");
        QVERIFY(!reply.body.contains("done"));
        if (isQueued)
            edit();
        m_fixture->transport->respondToLast(reply);
        if (!isQueued)
            edit();
        sync();
        QVERIFY(m_backend.changes.constLast()["fields"_L1]["done"_L1].toBool());
        QCOMPARE(record(id).fields, withField(storedTask(u"Tea"_s), "done", true));
    }

    void reportsVersionThatWasTooHigh()
    {
        const RecordId id = add(taskFields(u"Milk"_s));
        m_fixture->start();
        QByteArray body = m_backend.handle(m_fixture->transport->lastRequest()).body;
        body.replace(R"("version":1)", R"("version":99)");
        m_fixture->transport->respondToLast(serverReply(201, body, {{"ETag", R"("99")"}}));
        m_fixture->serve();
        QCOMPARE(record(id).sync.errorCode, clientcode::outdated);
        QVERIFY(store().invalidRecords().value().value(0).detail.contains(u"99"));

        QVERIFY(store().update({id, record(id).fields, 99, storedTask(u"Tea"_s)}));
        sync();
        QCOMPARE(m_backend.conflictCount, 1);
        QVERIFY(m_fixture->operation(id).lastErrorDetail.contains(u"\"versions\""));

        QVERIFY(store().requestRepair());
        sync();
        m_fixture->runFor(1min);
        QCOMPARE(record(id).fields, storedTask(u"Tea"_s));
        QCOMPARE(record(id).sync.state, SyncState::Synced);
        QCOMPARE(m_backend.changes.constLast()["fields"_L1]["title"_L1].toString(), u"Tea");
        QVERIFY(store().invalidRecords().value().isEmpty());
    }

    void recoversFromLaggingFeed()
    {
        const RecordId id = add(taskFields(u"Milk"_s));
        m_fixture->start();
        m_fixture->serve();
        QVERIFY(store().update({id, record(id).fields, 1, storedTask(u"Tea"_s)}));
        sync();
        for (const int change : {0, 1}) {
            m_backend.changes.append(m_backend.changes.at(change));
            sync();
            QCOMPARE(record(id).fields, storedTask(u"Tea"_s));
        }
        QCOMPARE(record(id).sync, (SyncStatus{SyncState::Synced, {}, {}}));
        QVERIFY(store().invalidRecords().value().isEmpty());
    }

    void stopsAfterSecondConflictWithExpectedVersion()
    {
        const RecordId id = add(taskFields(u"Milk"_s));
        m_fixture->start();
        m_fixture->serve();
        m_fixture->entryHandler = [this](TransportRequest request) {
            request.headers.removeIf([](const auto &header) { return header.first == "If-Match"; });
            return m_backend.conflictCount < 100 ? m_backend.handle(request) : TransportReply();
        };
        QVERIFY(store().update({id, record(id).fields, 1, storedTask(u"Tea"_s)}));
        sync();
        QCOMPARE(m_backend.conflictCount, 2);
        QCOMPARE(record(id).sync.state, SyncState::Conflict);
        QCOMPARE(record(id).fields, storedTask(u"Tea"_s));
        QVERIFY(m_fixture->operation(id).lastErrorDetail.contains(u"\"stale-version\""));
    }

    void invalidRecordKeepsChange()
    {
        const RecordId id = add(taskFields(u"Milk"_s));
        m_fixture->start();
        TransportReply reply = m_backend.handle(m_fixture->transport->lastRequest());
        reply.body.replace("\"Milk\"", "7");
        m_fixture->transport->respondToLast(reply);
        QCOMPARE(record(id).fields, taskFields(u"Milk"_s));
        QCOMPARE(record(id).sync.state, SyncState::AwaitingReply);
        const QString detail = m_fixture->operation(id).lastErrorDetail;
        QVERIFY2(detail.contains(u"\"record-response\"") && detail.contains(u"title"), qPrintable(detail));
        QCOMPARE(m_fixture->status.lastErrorDetail, detail);
        m_fixture->runFor(1min);
        QCOMPARE(record(id).fields, storedTask(u"Milk"_s));
    }

    void rejectsOnlyWithProtocolHeader_data()
    {
        QTest::addColumn<TransportReply>("reply");
        QTest::addColumn<bool>("isRejected");
        const QByteArray body = R"({"error":"No milk today"})";
        for (const int status : {400, 422}) {
            QTest::addRow("backend %d", status) << serverReply(status, body) << true;
            QTest::addRow("proxy %d", status) << foreignReply(status, body) << false;
        }
    }

    void rejectsOnlyWithProtocolHeader()
    {
        QFETCH(const TransportReply, reply);
        QFETCH(const bool, isRejected);
        const RecordId id = add(taskFields(u"Milk"_s));
        m_fixture->entryHandler = [reply](const TransportRequest &) { return reply; };
        m_fixture->start();
        m_fixture->runFor(1min);
        QCOMPARE(m_fixture->operation(id).state == OperationState::PermanentFailed, isRejected);
        QCOMPARE(m_fixture->operation(id).lastErrorDetail == u"No milk today", isRejected);
        QCOMPARE(m_fixture->sentCount(id) == 1, isRejected);
        QCOMPARE(record(id).fields, taskFields(u"Milk"_s));
    }

    void refreshesTokenAfterBare401()
    {
        const RecordId id = add(taskFields(u"Milk"_s));
        m_fixture->start();
        m_fixture->transport->respondToLast(serverReply(401));
        m_fixture->serve();
        QCOMPARE(m_fixture->server.refreshCount(), 1);
        QCOMPARE(record(id).sync.state, SyncState::Synced);
    }

    void sendsSinglyWithoutBatchRoute_data()
    {
        QTest::addColumn<TransportReply>("reply");
        for (const int status : {400, 404, 405, 422, 501}) {
            QTest::addRow("%d", status) << serverReply(status, "No such route");
            QTest::addRow("%d without the header", status) << foreignReply(status, "<html>");
        }
        QTest::newRow("NOT_FOUND") << problemReply(404, "NOT_FOUND");
        QTest::newRow("IDEMPOTENCY_KEY_MISSING") << problemReply(400, "IDEMPOTENCY_KEY_MISSING");
    }

    void sendsSinglyWithoutBatchRoute()
    {
        QFETCH(const TransportReply, reply);
        int batchCount = 0;
        m_fixture->entryHandler = [&](const TransportRequest &request) {
            batchCount += isBatch(request) ? 1 : 0;
            return isBatch(request) ? reply : m_backend.handle(request);
        };
        addTasks(120);
        m_fixture->start();
        m_fixture->transport->isBatchingEnabled = true;
        m_fixture->serve(); // No time passes, so there is no backoff.
        QCOMPARE(batchCount, 1);
        QCOMPARE(m_backend.changes.size(), 120);
        QCOMPARE(m_fixture->summary().unfinished(), 0);
        QCOMPARE(m_fixture->status.lastErrorCode, QString());

        m_fixture->runFor(10min);
        addTasks(20);
        sync();
        QCOMPARE(batchCount, 2); // The client tests the route again.
        QCOMPARE(m_fixture->summary().unfinished(), 0);
    }

    void pollsFeedThatIgnoresWait_data()
    {
        QTest::addColumn<bool>("repeatsLastChange");
        QTest::newRow("empty page") << false;
        QTest::newRow("repeated change") << true;
    }

    void pollsFeedThatIgnoresWait()
    {
        QFETCH(const bool, repeatsLastChange);
        addRemoteTask(u"tasks"_s);
        m_fixture->start();
        m_fixture->serve();
        for (int poll = 0; poll < 3; ++poll) {
            QCOMPARE(m_fixture->pullTransport->inFlightCount(), size_t(1));
            const TransportRequest request =
                repeatsLastChange ? TransportRequest() : m_fixture->pullTransport->lastRequest();
            m_fixture->pullTransport->respondToLast(m_backend.handleChanges(request));
            m_fixture->runFor(29s);
            QCOMPARE(m_fixture->pullTransport->inFlightCount(), size_t(0));
            m_fixture->runFor(1s);
        }
    }

    void readsFeedThatIgnoresLimitAndCollections()
    {
        addRemoteTask(u"notes"_s);
        constexpr int taskCount = 3500; // More JSON values than other responses may have.
        for (int i = 0; i < taskCount; ++i)
            addRemoteTask(u"tasks"_s);
        m_fixture->start();
        m_fixture->serve();
        QCOMPARE(store().records(u"tasks"_s).value().size(), taskCount);
        QVERIFY(store().invalidRecords().value().isEmpty());
        QCOMPARE(m_fixture->status.lastErrorCode, QString());

        // A later version of the application reads the feed again, because it has the other collection.
        DatabaseHandle updated = store().handle();
        updated.schema.collections.append({u"notes"_s, {{.name = u"title"_s}}});
        m_fixture->setSchema(updated.schema);
        QCOMPARE(SyncStore::open(updated, u"other"_s).value()->pullPosition().value().cursor, QString());
    }

    void reportsViolationOfFeed_data()
    {
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<QString>("detail");
        QTest::newRow("no cursor") << QByteArray(R"({"changes":[],"hasMore":false})")
                                   << u"HTTP 200 violates the rule \"feed-page\": /nextCursor is required"_s;
        QTest::newRow("malformed change")
            << QByteArray(R"({"changes":[{"collection":"tasks"}],"nextCursor":"1","hasMore":false})")
            << u"HTTP 200 violates the rule \"feed-page\": in a change, /id is required"_s;
        QTest::newRow("constant cursor")
            << QByteArray(R"({"changes":[{"collection":"tasks","id":"11111111-1111-4111-8111-111111111111",)"
                          R"("version":2,"deleted":true}],"nextCursor":"1","hasMore":true})")
            << u"HTTP 200 violates the rule \"feed-order\": "
               "/nextCursor does not advance although /hasMore is true"_s;
    }

    void reportsViolationOfFeed()
    {
        QFETCH(const QByteArray, body);
        m_fixture->changesHandler = [body](const TransportRequest &) { return serverReply(200, body); };
        m_fixture->start();
        m_fixture->serve();
        QTEST(m_fixture->status.lastErrorDetail, "detail");
    }

private:
    RecordStore &store() const { return m_fixture->records(); }
    Record record(const RecordId &id) const { return store().record(id).value(); }
    RecordId add(const Fields &fields) const { return store().create(u"tasks"_s, fields).value(); }

    void addTasks(int count) const
    {
        for (int i = 0; i < count; ++i)
            add(taskFields(u"Tea"_s));
    }

    void addRemoteTask(const QString &collection)
    {
        m_backend.changes.append(QJsonObject{{u"collection"_s, collection},
                                             {u"id"_s, RecordId::random(m_fixture->random).toString()},
                                             {u"version"_s, 1},
                                             {u"fields"_s, QJsonObject{{u"title"_s, u"Tea"_s}}}});
    }

    /// Executes the request in flight, and drops its response.
    void loseResponse()
    {
        m_backend.handle(m_fixture->transport->lastRequest());
        m_fixture->transport->respondToLast(TransportReply());
    }

    void sync() const
    {
        m_fixture->worker->syncNow();
        m_fixture->serve();
    }

    CoreBackend m_backend;
    std::unique_ptr<SyncFixture> m_fixture;
};

DAYBOOK_TEST(TestCoreBackend)

} // namespace daybook::tst_corebackend

#include "tst_corebackend.moc"
