#include "sync/protocol/batchmessages.h"
#include "sync/protocol/fieldcodec.h"
#include "tests/integration/robustness/inprocesssystem.h"
#include "tests/support/testcollections.h"
#include "tests/support/testing.h"

namespace daybook::tst_robustness_collections {

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

/// Tests syncing a second collection and nested fields, with a current server and with a server that supports
/// neither.
class TestRobustnessCollections : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_seed = SeededServer::create(); }
    void init()
    {
        m_system = std::make_unique<InProcessSystem>(m_seed, u"https://sync.example"_s, entryAndTaskSchema());
    }
    void cleanup()
    {
        QCOMPARE(m_system->violations(), QStringList());
        m_system.reset();
    }

    void syncsSecondCollection()
    {
        const auto laptop = makeDevice(entryAndTaskSchema());
        const Fields fields = fullTaskFields(u"Shop"_s);
        const RecordId id = store().create(taskCollection().name, fields).value();
        const RecordId entry = m_system->client.addEntries(1).first();
        sync();
        sync(*laptop);
        QCOMPARE(laptop->store->record(id).value().fields, fields);
        QCOMPARE(laptop->syncState(entry), SyncState::Synced);

        setField(*laptop->store, id, "title", u"Cook"_s);
        setField(store(), id, "tags", JsonText{"[]"});
        sync(*laptop);
        sync();
        sync(*laptop);
        const Fields merged = withField(fullTaskFields(u"Cook"_s), "tags", JsonText{"[]"});
        QCOMPARE(store().record(id).value().fields, merged);
        QCOMPARE(laptop->store->record(id).value().fields, merged);

        QVERIFY(store().remove({id}));
        sync();
        sync(*laptop);
        QVERIFY(laptop->store->records(taskCollection().name).value().isEmpty());
    }

    void invalidRecordBlocksNothing()
    {
        const auto laptop = makeDevice(olderEntryAndTaskSchema()); // Does not know that doneAt requires done.
        const RecordId invalid = store().create(taskCollection().name, taskFields(u"Shop"_s)).value();
        sync();
        sync(*laptop);
        setField(store(), invalid, "done", true);
        setField(store(), invalid, "doneAt", OffsetDateTime{m_system->client.clock.now(), {}});
        sync();
        sync(*laptop);
        setField(*laptop->store, invalid, "done", false);
        const RecordId valid = laptop->store->create(taskCollection().name, taskFields(u"Cook"_s)).value();
        sync(*laptop);
        sync();
        QCOMPARE(m_system->client.syncState(valid), SyncState::Synced);
        QVERIFY(store().record(invalid).value().fields.get<bool>(u"done"_s));
        QCOMPARE(store().invalidRecords().value().size(), 1);
        QCOMPARE(store().invalidRecords().value().first().id, invalid);
    }

    void batchesLargestRecords_data()
    {
        QTest::addColumn<QByteArray>("tags");
        // The title, the array and the object `fields` count toward the limits too.
        QTest::newRow("most bytes") << "[\"" + QByteArray(maximumFieldsBytes - 25, 'x') + "\"]";
        QTest::newRow("most values") << '[' + QByteArray("0,").repeated(maximumFieldsValues - 4) + "0]";
    }

    /// The clock does not advance, so the queue would not drain if a limit caused a backoff.
    void batchesLargestRecords()
    {
        QFETCH(const QByteArray, tags);
        const auto laptop = makeDevice(entryAndTaskSchema());
        int requestCount = 0;
        laptop->entryHandler = [&](const TransportRequest &request) {
            ++requestCount;
            const TransportReply reply = m_system->forward(request);
            if (request.body.size() > maximumBatchBytes || reply.body.size() > maximumReplyBytes)
                qFatal("%lld and %lld bytes", request.body.size(), reply.body.size());
            return reply;
        };
        const Fields largest = withField(taskFields(u"a"_s), "tags", JsonText{tags});
        for (int i = 0; i <= maximumBatchOperations; ++i)
            QVERIFY(laptop->store->create(taskCollection().name, largest));
        laptop->start();
        laptop->transport->isBatchingEnabled = true;
        laptop->serve();
        QCOMPARE(laptop->summary().unfinished(), 0);
        QVERIFY2(requestCount < 12, QByteArray::number(requestCount));
        sync();
        QCOMPARE(store().records(taskCollection().name).value().size(), maximumBatchOperations + 1);
    }

    void waitsForOldServer_data()
    {
        QTest::addColumn<QString>("collection");
        QTest::addColumn<Fields>("fields");
        QTest::newRow("nested field") << entryCollection().name << labeledEntry();
        QTest::newRow("collection") << taskCollection().name << taskFields(u"Shop"_s);
    }

    void waitsForOldServer()
    {
        QFETCH(const QString, collection);
        QFETCH(const Fields, fields);
        useOldServer();
        QList<RecordId> waiting; // So many failures in a row would otherwise indicate an outage.
        for (int i = 0; i < 6; ++i)
            waiting.append(store().create(collection, fields).value());
        const RecordId supported = m_system->client.addEntries(1).first();
        sync();
        QCOMPARE(m_system->client.syncState(supported), SyncState::Synced);
        m_system->run(10min);
        QCOMPARE(m_system->client.summary().retryWaiting, 6);
        QVERIFY(!m_system->client.summary().throttledUntil);
        QCOMPARE(m_system->client.status.connection, ServiceStatus::Connection::Online);
        QCOMPARE(store().record(waiting.first()).value().sync.errorCode, clientcode::serverTooOld);
        const int attemptCount = m_system->client.operation(waiting.first()).attemptCount;
        QVERIFY2(attemptCount > 5 && attemptCount < 20, QByteArray::number(attemptCount));

        m_system->network = [this](const TransportRequest &request) { return m_system->forward(request); };
        m_system->run(1h);
        QCOMPARE(m_system->client.summary().unfinished(), 0);
    }

    void removingLabelSyncsWithOldServer_data()
    {
        QTest::addColumn<bool>("isSynced");
        QTest::addColumn<QString>("moment");
        for (const bool isSynced : {false, true})
            for (const char *moment : {"while waiting", "in flight", "after a lost response"})
                QTest::addRow("%s, %s", isSynced ? "update" : "create", moment)
                    << isSynced << QString::fromLatin1(moment);
    }

    void removingLabelSyncsWithOldServer()
    {
        QFETCH(const bool, isSynced);
        QFETCH(const QString, moment);
        useOldServer();
        const RecordId id = m_system->client.addEntries(1).first();
        if (isSynced)
            sync();
        setField(store(), id, "label", u"fasting"_s);
        setField(store(), id, "note", u"kept"_s);
        if (moment == "after a lost response"_L1) {
            m_system->network = [](const TransportRequest &) { return TransportReply(); };
            sync();
            useOldServer();
        }
        m_system->start();
        if (moment != "in flight"_L1)
            m_system->run(30min); // The backoff grows to several minutes.
        setField(store(), id, "label");
        m_system->client.worker->wake(AttemptTrigger::NewOperation);
        m_system->run(1s);
        QCOMPARE(m_system->client.syncState(id), SyncState::Synced);
        QCOMPARE(queryEntries(m_system->server, u"SELECT version, note FROM entries"_s),
                 isSynced ? u"2 kept"_s : u"1 kept"_s);
    }

    void waitingChangeIsDiscardedWithoutRequest()
    {
        useOldServer();
        const RecordId id = store().create(entryCollection().name, labeledEntry()).value();
        sync();
        QVERIFY(store().discardChange(id));
        QCOMPARE(m_system->client.summary().unfinished(), 0);
        QVERIFY(!store().record(id));
    }

private:
    EntryStore &store() { return *m_system->client.store; }
    static Fields labeledEntry() { return EntryFields{{}, {FakeClock().now(), {}}, {}, {}, u"fasting"_s}; }

    static void setField(RecordStore &records, const RecordId &id, const char *name,
                         const FieldValue &value = {})
    {
        const Record record = records.record(id).value();
        QVERIFY(records.update({id, record.fields,
                                record.server ? std::optional(record.server->version) : std::nullopt,
                                withField(record.fields, name, value)}));
    }

    /// Makes the server respond like a version that has neither `schemaVersion` 2 nor collections.
    void useOldServer()
    {
        m_system->network = [this](const TransportRequest &request) {
            if (request.url.path().startsWith(QLatin1StringView(path::collections)))
                return problemReply(404, "NOT_FOUND");
            return request.body.contains("\"schemaVersion\":2")
                       ? problemReply(422, "SCHEMA_VERSION_UNSUPPORTED")
                       : m_system->forward(request);
        };
    }

    /// Returns another device of the same account.
    std::unique_ptr<SyncFixture> makeDevice(const Schema &schema)
    {
        auto device = std::make_unique<SyncFixture>(u"https://sync.example"_s, schema);
        device->random = SeededRandom(8); // The devices must generate different ids.
        device->tokens->tokens = m_system->client.tokens->tokens;
        device->entryHandler = device->changesHandler = [this](const TransportRequest &request) {
            return m_system->forward(request);
        };
        return device;
    }

    void sync()
    {
        m_system->start();
        m_system->run(0ms);
    }

    static void sync(SyncFixture &device)
    {
        device.start();
        device.serve();
    }

    SeededServer m_seed;
    std::unique_ptr<InProcessSystem> m_system;
};

DAYBOOK_TEST(TestRobustnessCollections)

} // namespace daybook::tst_robustness_collections

#include "tst_robustness_collections.moc"
