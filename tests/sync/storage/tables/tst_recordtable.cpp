#include "sync/storage/tables/recordtable.h"

#include "tests/support/storefixture.h"
#include "tests/support/testcollections.h"
#include "tests/support/testing.h"

namespace daybook::tst_recordtable {

using namespace Qt::StringLiterals;

/// Tests the storage of the local state and the server state.
class TestRecordTable : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<StoreFixture>(entryAndTaskSchema());
        m_records =
            std::make_unique<RecordTable>(*m_fixture->connection, m_fixture->schema, m_fixture->account.id);
    }

    void storesFieldsLosslessly_data()
    {
        QTest::addColumn<Fields>("fields");
        const Fields title = taskFields(u"a"_s);
        const auto at = [](qint64 milliseconds) {
            return OffsetDateTime{fromEpochMilliseconds(milliseconds), {}};
        };
        QTest::newRow("absent fields") << title;
        QTest::newRow("every type") << fullTaskFields(u"\uFEFF😀"_s);
        QTest::newRow("false") << withField(title, "done", false);
        QTest::newRow("zero") << withField(title, "minHours", Decimal());
        QTest::newRow("earliest time") << withField(title, "doneAt", at(-62'135'596'800'000));
        QTest::newRow("1970") << withField(title, "doneAt", at(0));
        QTest::newRow("latest time") << withField(title, "doneAt", at(253'402'300'799'999));
        QTest::newRow("unknown field") << withField(title, "color", JsonText{"[1,2]"});
        QTest::newRow("unknown field with the name of a column") << withField(title, "version", u"x"_s);
        QTest::newRow("noncharacters in an unknown field") << withField(title, "color", u"\uFFFE\uFFFF"_s);
        QTest::newRow("value of another type") << withField(title, "minHours", u"many"_s);
    }
    void storesFieldsLosslessly()
    {
        QFETCH(const Fields, fields);
        const RecordId id = insert(taskCollection(), fields);
        QCOMPARE(find(id).collection, taskCollection());
        QCOMPARE(find(id).fields, fields);
        QVERIFY(updateServerState(id, makeServerState(1, fields)));
        updateLocalState(id, taskFields(u"b"_s), false);
        QCOMPARE(find(id).fields, taskFields(u"b"_s));
        QCOMPARE(find(id).server->fields, fields);
    }

    /// Also checks that the server's fields take no space while they equal the local fields.
    void preservesServerStateAcrossLocalChanges()
    {
        const auto storedCopies = [&] {
            return m_fixture->queryNumber(u"SELECT count(server_fields) FROM entries"_s);
        };
        const RecordId id = insert(entryCollection(), fieldsWith(1));
        updateLocalState(id, fieldsWith(1, u"before the server had it"_s), false);
        QVERIFY(!find(id).server);
        QCOMPARE(storedCopies(), 0);

        const ServerState server = makeServerState(1, find(id).fields);
        QVERIFY(updateServerState(id, server));
        QCOMPARE(find(id).server, server);
        QCOMPARE(storedCopies(), 0);

        EntryFields local = fieldsWith(2, {}, testtrackers::idOf("mine"));
        local.recordedAt = OffsetDateTime{{}, std::chrono::minutes(30)};
        for (const bool deleted : {true, false, true}) {
            updateLocalState(id, local, deleted);
            QCOMPARE(find(id).server, server);
            QCOMPARE(find(id).fields, local);
            QCOMPARE(find(id).deleted, deleted);
            QCOMPARE(storedCopies(), 1);
        }
        const ServerState newer = makeServerState(2, local);
        QVERIFY(updateServerState(id, newer));
        QCOMPARE(find(id).server, newer);
        QCOMPARE(storedCopies(), 0);
        updateLocalState(id, local, false);
        QCOMPARE(find(id).server, newer);
        QCOMPARE(storedCopies(), 0);
    }

    void replacesServerStateIfNewer_data()
    {
        QTest::addColumn<ServerState>("known");
        QTest::addColumn<ServerState>("received");
        QTest::addColumn<bool>("isStored");
        const ServerState plain = makeServerState(2, fieldsWith(1));
        const auto labeled = [](qint64 version, const QString &label) {
            return makeServerState(version, withField(fieldsWith(1), "label", label));
        };
        QTest::newRow("newer") << labeled(1, u"a"_s) << plain << true;
        QTest::newRow("older") << plain << labeled(1, u"a"_s) << false;
        QTest::newRow("identical") << plain << plain << false;
        QTest::newRow("equal version with other fields") << plain << labeled(2, u"a"_s) << false;
    }
    void replacesServerStateIfNewer()
    {
        QFETCH(const ServerState, known);
        QFETCH(const ServerState, received);
        QFETCH(const bool, isStored);
        const RecordId id = insert(entryCollection(), fieldsWith(5));
        QVERIFY(updateServerState(id, known));
        QCOMPARE(updateServerState(id, received), isStored);
        QCOMPARE(find(id).server, isStored ? received : known);
        QCOMPARE(find(id).fields, fieldsWith(5));
    }

private:
    Transaction begin() { return unwrap(Transaction::begin(*m_fixture->connection)); }
    Record find(const RecordId &id) { return unwrap(m_records->find(id)).value(); }

    RecordId insert(const Collection &collection, const Fields &fields)
    {
        const Record record{collection, RecordId::random(m_fixture->random), fields};
        auto transaction = begin();
        unwrap(m_records->insert(transaction, record));
        unwrap(transaction.commit());
        return record.id;
    }

    void updateLocalState(const RecordId &id, const Fields &fields, bool deleted)
    {
        auto transaction = begin();
        unwrap(m_records->updateLocalState(transaction, id, fields, deleted));
        unwrap(transaction.commit());
    }

    bool updateServerState(const RecordId &id, const ServerState &server)
    {
        auto transaction = begin();
        const bool isStored = unwrap(m_records->updateServerState(transaction, id, server));
        unwrap(transaction.commit());
        return isStored;
    }

    std::unique_ptr<StoreFixture> m_fixture;
    std::unique_ptr<RecordTable> m_records;
};

DAYBOOK_TEST(TestRecordTable)

} // namespace daybook::tst_recordtable

#include "tst_recordtable.moc"
