#include "sync/internal/protocol/batchmessages.h"
#include "sync/internal/protocol/fieldcodec.h"
#include "tests/integration/robustness/inprocesssystem.h"
#include "tests/support/storefixture.h"
#include "tests/support/testcollections.h"
#include "tests/support/testing.h"

#include <QJsonObject>

namespace daybook::tst_robustness_collections {

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

/// Tests syncing several collections with all field types.
class TestRobustnessCollections : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_seed = SeededServer::create(); }
    void init()
    {
        m_system = std::make_unique<InProcessSystem>(m_seed, u"https://sync.example"_s, schemaWithTypes());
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

    void valueReachesOtherDeviceExactly_data()
    {
        QTest::addColumn<QString>("field");
        QTest::addColumn<QVariantList>("values");
        const auto row = [](const char *field, const QVariantList &values) {
            QTest::newRow(field) << QString::fromLatin1(field) << values;
        };
        using Integers = std::numeric_limits<qint64>;
        using Reals = std::numeric_limits<double>;
        row("text", {u"2027-03-01"_s, u"\"ü\"\n"_s});
        row("boolean", {true, false});
        row("integer", {qint64(0), qint64(1'000'000'000'000), qint64(9'007'199'254'740'993), Integers::max(),
                        Integers::min()});
        row("real", {52.520008, 1e-9, 0.1 + 0.2, -2.0, 1e20, Reals::max(), Reals::denorm_min()});
        row("decimal", {82.5, -999'999'999'999.999});
        row("cents", {0.07, 1.1, 9'999'999'999'999.99});
        row("micros", {0.000001, 13.404954, -999'999'999.999999});
        row("date", {QDate(1, 1, 1), QDate(2027, 3, 1), QDate(9999, 12, 31)});
        row("dateTime", {toUtcDateTime(fromEpochMilliseconds(1'768'291'200'123)).toOffsetFromUtc(-12600)});
        row("set", {QStringList{u"a,\"]"_s, u"b"_s}});
        row("map", {QVariantMap{{u"id"_s, Integers::max()}, {u"list"_s, QVariantList{1e-9, u"x"_s}}}});
        row("json", {QJsonValue(QJsonArray()), QJsonValue(QJsonObject{{u"a"_s, QJsonValue::Null}})});
    }
    void valueReachesOtherDeviceExactly()
    {
        QFETCH(const QString, field);
        QFETCH(const QVariantList, values);
        const auto laptop = makeDevice(schemaWithTypes());
        QList<RecordId> ids;
        for (const QVariant &value : values)
            ids += unwrap(store().create(u"types"_s, {{field, value}}));
        sync();
        sync(*laptop);
        for (qsizetype i = 0; i < ids.size(); ++i) {
            const Record record = unwrap(laptop->store->record(ids[i]));
            QCOMPARE(record.fields, unwrap(store().record(ids[i])).fields);
            QCOMPARE(record.values().keys(), QStringList{field});
            QCOMPARE(record.value(field).metaType(), values[i].metaType());
            QCOMPARE(record.value(field), values[i]);
            // QVariant compares doubles fuzzily, and times without their offsets.
            QCOMPARE(record.value(field).toString(), values[i].toString());
        }
    }

    void mergesOfflineChanges_data()
    {
        QTest::addColumn<QString>("field");
        QTest::addColumn<QVariantList>("values"); // The merge base, both changes and the result.
        QTest::addColumn<bool>("isConflict");
        const auto set = [](const char *letters) {
            return QString::fromLatin1(letters).split(QString(), Qt::SkipEmptyParts);
        };
        const auto map = [](const char *json) {
            return QJsonDocument::fromJson(QByteArray(json).replace('\'', '"')).toVariant();
        };
        const auto row = [](const char *name, const QString &field, const QVariantList &values,
                            bool isConflict = false) {
            QTest::newRow(name) << field << values << isConflict;
        };
        row("additions and removals", u"set"_s, {set("abc"), set("bcx"), set("acxy"), set("cxy")});
        row("first elements", u"set"_s, {{}, set("b"), set("a"), set("ab")});
        row("last elements", u"set"_s, {set("ab"), set("a"), set("b"), {}});
        row("different keys", u"map"_s,
            {map("{'a':1,'b':2,'c':3}"), map("{'a':[1,{'}':','}],'b':2,'c':3}"),
             map("{'a':1,'c':3,'\\'':1e-9}"), map("{'a':[1,{'}':','}],'c':3,'\\'':1e-9}")});
        row("same key", u"map"_s,
            {map("{'a':1}"), map("{'a':2,'b':1}"), map("{'a':3,'c':1}"), map("{'a':3,'b':1,'c':1}")}, true);
    }
    void mergesOfflineChanges()
    {
        QFETCH(const QString, field);
        QFETCH(const QVariantList, values);
        const auto laptop = makeDevice(schemaWithTypes());
        const RecordId id = unwrap(store().create(u"types"_s, {{field, values[0]}}));
        sync();
        sync(*laptop);
        unwrap(laptop->records().update(unwrap(laptop->store->record(id)), {{field, values[1]}}));
        unwrap(store().update(unwrap(store().record(id)), {{field, values[2]}}));
        sync(*laptop);
        sync();
        const Record record = unwrap(store().record(id));
        QTEST(record.conflictingFields == QStringList{field}, "isConflict");
        if (record.sync.state == SyncState::Conflict)
            unwrap(store().resolve(record, KeptVersion::Local));
        sync();
        sync(*laptop);
        QCOMPARE(unwrap(store().record(id)).sync.state, SyncState::Synced);
        QCOMPARE(unwrap(laptop->store->record(id)).value(field), values[3]);
    }

    void choiceAppliesOnlyToConflictingFields_data()
    {
        QTest::addColumn<KeptVersion>("kept");
        QTest::addColumn<QString>("title");
        QTest::addColumn<double>("minHours");
        QTest::addColumn<double>("maxHours");
        QTest::newRow("mine") << KeptVersion::Local << u"Mine"_s << 2.0 << 5.0;
        QTest::newRow("theirs") << KeptVersion::Remote << u"Theirs"_s << 1.0 << 6.0;
    }
    /// The edit starts before the other device's change arrives. The hours are a merge group.
    void choiceAppliesOnlyToConflictingFields()
    {
        QFETCH(const KeptVersion, kept);
        const auto laptop = makeDevice(schemaWithTypes());
        const RecordId id = unwrap(
            store().create(u"tasks"_s, {{u"title"_s, u"Shop"_s}, {u"minHours"_s, 1}, {u"maxHours"_s, 5}}));
        sync();
        sync(*laptop);
        const Record opened = unwrap(store().record(id));
        unwrap(laptop->records().update(unwrap(laptop->store->record(id)),
                                        {{u"title"_s, u"Theirs"_s}, {u"done"_s, true}, {u"maxHours"_s, 6}}));
        sync(*laptop);
        sync();
        unwrap(store().update(opened,
                              {{u"title"_s, u"Mine"_s}, {u"tags"_s, QJsonArray{1}}, {u"minHours"_s, 2}}));
        sync();
        const Record conflicting = unwrap(store().record(id));
        QCOMPARE(conflicting.conflictingFields, (QStringList{u"maxHours"_s, u"minHours"_s, u"title"_s}));
        QCOMPARE(conflicting.serverValues().value(u"title"_s), u"Theirs"_s);
        QCOMPARE(store().resolve(opened, kept).error().kind, ErrorKind::Stale);
        unwrap(store().resolve(conflicting, kept));
        sync();
        sync(*laptop);
        const Record resolved = unwrap(laptop->store->record(id));
        QTEST(resolved.value(u"title"_s).toString(), "title");
        QTEST(resolved.value(u"minHours"_s).toDouble(), "minHours");
        QTEST(resolved.value(u"maxHours"_s).toDouble(), "maxHours");
        QCOMPARE(resolved.value(u"done"_s), true);
        QCOMPARE(resolved.value(u"tags"_s), QJsonValue(QJsonArray{1}));
    }

    void reportsWhichDeviceCreatedGivenId()
    {
        const auto laptop = makeDevice(schemaWithTypes());
        const RecordId id = RecordId::derived({}, "rent");
        const InsertPolicy adopt{.ifOnServer = InsertPolicy::IfOnServer::Adopt};
        unwrap(store().create(u"tasks"_s, id, {{u"title"_s, u"First"_s}}, adopt));
        unwrap(laptop->records().create(u"tasks"_s, id, {{u"title"_s, u"Second"_s}}, adopt));
        const RecordId generated = unwrap(store().create(u"tasks"_s, {{u"title"_s, u"Other"_s}}));
        QVERIFY(unwrap(store().isCreatedHere(generated)));
        QVERIFY(!unwrap(store().isCreatedHere(id)));
        sync();
        sync(*laptop);
        QCOMPARE(unwrap(laptop->store->record(id)).value(u"title"_s), u"First"_s);
        QVERIFY(unwrap(store().isCreatedHere(id)));
        QVERIFY(!unwrap(laptop->store->isCreatedHere(id)));

        setField(*laptop->store, id, "done", true);
        sync(*laptop);
        // The purge keeps the latest acknowledged operation.
        SyncFixture &client = m_system->client;
        client.clock.advance(1s);
        unwrap(store().create(u"tasks"_s, {{u"title"_s, u"Latest"_s}}));
        sync();
        client.clock.advance(24h * 365);
        const auto syncStore = unwrap(SyncStore::open(
            {client.path(), schemaWithTypes(), store().account().id, &client.clock, &client.random},
            u"purge"_s));
        while (unwrap(syncStore->purge(100)))
            continue;
        for (const RecordId &created : {id, generated}) {
            QVERIFY(unwrap(store().details(created)).operations.isEmpty());
            QVERIFY(unwrap(store().isCreatedHere(created)));
            QVERIFY(!unwrap(laptop->store->isCreatedHere(created)));
        }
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
        const RecordId valid = laptop->records().create(taskCollection().name, taskFields(u"Cook"_s)).value();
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
            QVERIFY(laptop->records().create(taskCollection().name, largest));
        laptop->start();
        laptop->transport->isBatchingEnabled = true;
        laptop->serve();
        QCOMPARE(laptop->summary().unfinished(), 0);
        QVERIFY2(requestCount < 12, QByteArray::number(requestCount));
        sync();
        QCOMPARE(store().records(taskCollection().name).value().size(), maximumBatchOperations + 1);
    }

    void keepsQueueAndSessionWhileServerHasOtherMajorVersion()
    {
        m_system->network = [](const TransportRequest &) {
            TransportReply reply = problemReply(401, "UNAUTHENTICATED");
            reply.headers = {{header::protocol, "1"}};
            return reply;
        };
        m_system->client.addEntries(3);
        sync();
        m_system->run(10min);
        QCOMPARE(m_system->client.summary().unfinished(), 3);
        QCOMPARE(m_system->client.status.lastErrorCode, clientcode::incompatibleServer);
        QVERIFY(m_system->exchanges().size() < 60);

        m_system->network = [this](const TransportRequest &request) { return m_system->forward(request); };
        m_system->run(1h);
        QCOMPARE(m_system->client.summary().unfinished(), 0);
    }

private:
    static Schema schemaWithTypes() { return {entryAndTaskSchema().collections + QList{typeCollection()}}; }
    RecordStore &store() { return *m_system->client.store; }

    static void setField(RecordStore &records, const RecordId &id, const char *name,
                         const FieldValue &value = {})
    {
        const Record record = records.record(id).value();
        QVERIFY(records.update({id, record.fields,
                                record.server ? std::optional(record.server->version) : std::nullopt,
                                withField(record.fields, name, value)}));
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
