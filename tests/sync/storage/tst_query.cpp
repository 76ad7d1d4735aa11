#include "tests/support/storefixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_query {

using namespace Qt::StringLiterals;

qint64 siteLength(const Fields &fields) { return fields.get<QString>(u"site"_s).size(); }

const Collection visits{.name = u"visits"_s,
                        .fields = {{u"name"_s},
                                   {u"site"_s},
                                   {u"done"_s, Field::Boolean},
                                   {u"serial"_s, Field::Integer},
                                   {u"latitude"_s, Field::Real},
                                   {.name = u"price"_s, .type = Field::Decimal, .scale = 2},
                                   {u"due"_s, Field::Date},
                                   {u"at"_s, Field::DateTime},
                                   {u"tags"_s, Field::TextSet}},
                        .indexes = {{u"site"_s, u"at"_s}, {u"site"_s}, {u"siteLength"_s}},
                        .derivedFields = {{u"siteLength"_s, siteLength}}};
const Query all(visits.name);
constexpr qint64 large = qint64(1) << 60; // A double cannot distinguish it from its successor.

QDateTime timeOf(const char *text) { return QDateTime::fromString(QLatin1StringView(text), Qt::ISODate); }

class TestQuery : public QObject
{
    Q_OBJECT

    void add(const QVariantMap &values)
    {
        Fields fields;
        for (const auto &[name, value] : values.asKeyValueRange())
            fields.set(name, unwrap(visits.field(name)->fromVariant(value)));
        m_fixture.clock.advance(Milliseconds(1));
        unwrap(store().create(visits.name, fields));
    }

    static QString names(const QList<Record> &records)
    {
        QString text;
        for (const Record &record : records)
            text += record.value(u"name"_s).toString();
        return text;
    }

    RecordStore &store() { return *m_fixture.store; }

    StoreFixture m_fixture{Schema{{entryCollection(), visits}}};

private Q_SLOTS:
    void initTestCase()
    {
        add({{u"name"_s, u"a"_s},
             {u"site"_s, u"North"_s},
             {u"done"_s, true},
             {u"serial"_s, large + 1},
             {u"latitude"_s, 52.520008},
             {u"price"_s, 10},
             {u"due"_s, QDate(2027, 3, 1)},
             {u"at"_s, timeOf("2027-03-01T00:30:00+09:00")},
             {u"tags"_s, QStringList{u"roof"_s, u"urgent"_s}}});
        add({{u"name"_s, u"b"_s},
             {u"site"_s, u"Île"_s},
             {u"done"_s, false},
             {u"serial"_s, large},
             {u"latitude"_s, -33.5},
             {u"price"_s, 2.5},
             {u"due"_s, QDate(2026, 12, 31)},
             {u"at"_s, timeOf("2027-02-28T20:00:00Z")},
             {u"tags"_s, QStringList{u"roofing"_s}}});
        add({{u"name"_s, u"c"_s}});
        add({{u"name"_s, u"d"_s},
             {u"site"_s, u"north"_s},
             {u"serial"_s, -2},
             {u"latitude"_s, 9},
             {u"price"_s, 0}});
    }

    void selectsRecords_data()
    {
        QTest::addColumn<Query>("query");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *name, const Query &query, const char *expected) {
            QTest::newRow(name) << query << QString::fromLatin1(expected);
        };
        row("order of creation", all, "abcd");
        row("text", all.where(u"site"_s, Query::Equal, u"North"_s), "a");
        row("other text", all.where(u"site"_s, Query::NotEqual, u"North"_s), "bcd");
        row("empty text", all.where(u"site"_s, Query::Equal, u""_s), "c");
        row("indexed text in any case", all.where(u"site"_s, Query::EqualIgnoringCase, u"NORTH"_s), "ad");
        row("text in any case", all.where(u"name"_s, Query::EqualIgnoringCase, u"B"_s), "b");
        row("list", all.where(u"name"_s, Query::In, QStringList{u"d"_s, u"b"_s}), "bd");
        row("empty list", all.where(u"serial"_s, Query::In, QVariantList()), "");
        row("false includes absent", all.where(u"done"_s, Query::Equal, false), "bcd");
        row("not false", all.where(u"done"_s, Query::NotEqual, false), "a");
        row("large integer", all.where(u"serial"_s, Query::Greater, large), "a");
        row("absent is not less", all.where(u"latitude"_s, Query::Less, 52.520008), "bd");
        row("absent number", all.where(u"price"_s, Query::Equal, {}), "c");
        row("decimal", all.where(u"price"_s, Query::LessOrEqual, 2.5), "bd");
        row("date", all.where(u"due"_s, Query::GreaterOrEqual, QDate(2027, 3, 1)), "a");
        row("instant", all.where(u"at"_s, Query::Equal, timeOf("2027-02-28T15:30:00Z")), "a");
        row("lower text includes empty", all.where(u"site"_s, Query::Less, u"O"_s), "ac");
        row("derived", all.where(u"siteLength"_s, Query::Greater, 3), "ad");
        row("by derived", all.orderBy(u"siteLength"_s), "cbad");
        row("by derived in memory", all.orderBy(u"siteLength"_s).orderBy(u"serial"_s), "cbda");
        const auto latitudeIfDone = [](Query::Values values) {
            return values[0] == FieldValue(true) ? values[1] : FieldValue();
        };
        row("by key",
            all.orderBy({u"done"_s, u"latitude"_s}, Qt::DescendingOrder, latitudeIfDone)
                .orderBy(u"name"_s, Qt::DescendingOrder),
            "adcb");
        row("tag", all.where(u"tags"_s, Query::Contains, u"roof"_s), "a");
        row("two conditions", all.where(u"price"_s, Query::Less, 10).where(u"latitude"_s, Query::Greater, 0),
            "d");
        row("search", all.search(u"ILE b"_s), "b");
        const auto region = [](Query::Values site) {
            return site[0] == FieldValue(u"Île"_s) ? u"Paris"_s : QString();
        };
        row("search in mapped text", all.search(u"paris"_s, {u"site"_s}, region), "b");
        row("search in replaced text", all.search(u"north"_s, {u"site"_s}, region), "");
        const auto price = [](Query::Values values) {
            const auto *number = std::get_if<Decimal>(&values.front());
            return number ? u'$' + number->toString() : u"unknown"_s;
        };
        row("numbers are not searched", all.search(u"2.5"_s), "");
        row("search in a mapped number", all.search(u"$2.5"_s, {u"price"_s}, price), "b");
        row("search in an absent number", all.search(u"unknown"_s, {u"price"_s}, price), "c");
        row("sync state", all.whereSyncState({SyncState::Synced, SyncState::Conflict}), "");
        row("by decimal", all.orderBy(u"price"_s), "cdba");
        row("by date", all.orderBy(u"due"_s, Qt::DescendingOrder).limit(2), "ab");
        row("by text", all.orderBy(u"site"_s).limit(3), "cba");
        row("by text and number", all.orderBy(u"site"_s).orderBy(u"serial"_s), "cbda");
        row("by integer in memory", all.orderBy(u"serial"_s).orderBy(u"name"_s), "cdba");
        row("by real in memory", all.orderBy(u"latitude"_s, Qt::DescendingOrder).orderBy(u"name"_s), "adbc");
    }

    /// The database and the evaluation in memory, which the item models use, must agree.
    void selectsRecords()
    {
        QFETCH(Query, query);
        QFETCH(QString, expected);
        QCOMPARE(names(unwrap(store().records(query))), expected);
        QCOMPARE(names(unwrap(store().recordsById(visits.name, unwrap(store().ids(query))))), expected);
        QCOMPARE(unwrap(store().count(query)), expected.size());

        QList<Record> records = unwrap(store().records(all));
        records.removeIf([&](const Record &record) { return !query.matches(record); });
        std::stable_sort(records.begin(), records.end(),
                         [&](const Record &a, const Record &b) { return query.precedes(a, b); });
        const bool isLimited = QByteArray(QTest::currentDataTag()).startsWith("by ");
        QCOMPARE(names(isLimited ? records.first(expected.size()) : records), expected);
    }

    void errorNamesField_data()
    {
        QTest::addColumn<Query>("query");
        QTest::addColumn<QString>("name");
        QTest::newRow("collection") << Query(u"missing"_s) << "missing";
        QTest::newRow("unknown field") << all.where(u"color"_s, Query::Equal, 1) << "color";
        QTest::newRow("unknown order") << all.orderBy(u"color"_s) << "color";
        QTest::newRow("wrong type") << all.where(u"due"_s, Query::Less, u"soon"_s) << "due";
        QTest::newRow("NaN") << all.where(u"latitude"_s, Query::Less, qQNaN()) << "latitude";
        QTest::newRow("no value") << all.where(u"price"_s, Query::Less, {}) << "price";
        QTest::newRow("no list") << all.where(u"serial"_s, Query::In, 1) << "serial";
        QTest::newRow("wrong operator") << all.where(u"site"_s, Query::Contains, u"N"_s) << "site";
        QTest::newRow("unknown searched field") << all.search(u"red"_s, {u"color"_s}, {}) << "color";
    }

    void errorNamesField()
    {
        QFETCH(Query, query);
        QFETCH(QString, name);
        for (const Error &error :
             {store().records(query).error(), store().ids(query).error(), store().cursor(query).error()}) {
            QCOMPARE(error.kind, ErrorKind::InvalidArgument);
            QVERIFY2(error.detail.contains(name), qPrintable(error.detail));
        }
    }

    void cursorReadsChosenFields()
    {
        QStringList fields;
        for (const Field &field : visits.fields)
            fields.prepend(field.name);
        RecordCursor cursor = unwrap(store().cursor(all, fields));
        QList<qint64> keys;
        const QList<Record> records = unwrap(store().records(all));
        for (const Record &record : records) {
            QVERIFY(unwrap(cursor.next()));
            for (int index = 0; index < fields.size(); ++index)
                QVERIFY2(cursor.value(index) == record.fields.value(fields[index]),
                         qPrintable(fields[index]));
            keys.prepend(cursor.key());
        }
        QVERIFY(!unwrap(cursor.next()));

        cursor = unwrap(store().cursorAt(visits.name, keys, {u"name"_s}));
        QVERIFY(unwrap(cursor.next()));
        QCOMPARE(cursor.id(), records.last().id);
        QVERIFY(store().cursor(all.orderBy(u"site"_s)).error().detail.contains(u"site"));
    }

    void derivedFieldFollowsEditsAndIsNotSynced()
    {
        const RecordId id = unwrap(store().create(visits.name, {{u"site"_s, u"Far North"_s}}));
        unwrap(m_fixture.edit(id, {{u"site"_s, u"Far Northeast"_s}}));
        {
            RecordCursor cursor =
                unwrap(store().cursor(all.orderBy(u"siteLength"_s, Qt::DescendingOrder), {u"siteLength"_s}));
            QVERIFY(unwrap(cursor.next()));
            QCOMPARE(cursor.derivedValue(0), 13);
        }
        QCOMPARE(unwrap(store().record(id)).fields.names(), QStringList{u"site"_s});
        QCOMPARE(m_fixture.lastOperation(id).fields.value().names(), QStringList{u"site"_s});
        unwrap(store().remove({id}));
    }

    void changedDescriptorFillsDerivedField()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"visits.sqlite"_s);
        const Collection plain{visits.name, visits.fields};
        Collection extended = visits;
        extended.fields.append({u"color"_s});
        unwrap(StoreFixture(Schema{{entryCollection(), plain}}, path)
                   .records()
                   .create(visits.name, {{u"site"_s, u"West"_s}}));
        for (const Collection &descriptor : {visits, extended, plain, visits}) {
            const StoreFixture fixture(Schema{{entryCollection(), descriptor}}, path);
            if (!descriptor.derivedFields.isEmpty())
                QCOMPARE(unwrap(fixture.store->count(all.where(u"siteLength"_s, Query::Equal, 4))), 1);
        }
    }

    void readerKeepsSnapshot()
    {
        const auto reader = unwrap(RecordReader::open(store().handle()));
        const Query entries(entryCollection().name);
        QCOMPARE(unwrap(reader->count(entries)), 0);
        m_fixture.add(1);
        QCOMPARE(unwrap(reader->count(entries)), 0);
        QCOMPARE(unwrap(store().count(entries)), 1);
    }
};

DAYBOOK_TEST(TestQuery)

} // namespace daybook::tst_query

#include "tst_query.moc"
