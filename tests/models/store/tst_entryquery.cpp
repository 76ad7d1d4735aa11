#include "models/recurring/ruleentries.h"
#include "models/store/entryqueries.h"
#include "tests/support/inspectedreader.h"
#include "tests/support/testing.h"

#include <QThread>

namespace daybook::tst_entryquery {

using namespace Qt::StringLiterals;
using namespace testtrackers;

class TestEntryQuery : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<StoreFixture>();
        m_trackers.clear();
    }

    void sortsEntries_data();
    void sortsEntries();
    void rejectsUnknownSortField();
    void filtersByRecordedDate_data();
    void filtersByRecordedDate();
    void filtersEntries_data();
    void filtersEntries();
    void matchesSearchText_data();
    void matchesSearchText();
    void searchFindsDisplayedValues_data();
    void searchFindsDisplayedValues();
    void sortsValuesAcrossUnits();
    void listsByDateFirst();
    void ruleLookupUsesIndex();
    void searchFollowsLocalState();
    void scanRunsInAnotherThread();
    void scanCanBeCanceled();
    void readsById();
    void findsLatestEntryOfEachTracker();
    void idLookupUsesIndex();
    void listingUsesIndex_data();
    void listingUsesIndex();

private:
    RecordId add(qint64 value, const char *tracker, const char *note, int minutes)
    {
        m_trackers += simple(tracker);
        return m_fixture->add(
            fieldsWith(value, QString::fromUtf8(note), idOf(tracker), std::chrono::minutes(minutes)));
    }
    QList<qint64> values(const QList<Entry> &entries) const
    {
        QList<qint64> result;
        for (const Entry &entry : entries)
            result.append(storedValue(entry.fields).thousandths() / 1000);
        return result;
    }

    std::unique_ptr<StoreFixture> m_fixture;
    QList<Tracker> m_trackers; ///< of the added entries
};

void TestEntryQuery::sortsEntries_data()
{
    QTest::addColumn<EntryOrder>("order");
    QTest::addColumn<QList<qint64>>("expected");
    const auto row = [](const char *field, Qt::SortOrder direction, const QList<qint64> &expected) {
        QTest::addRow("%s %s", field, direction == Qt::AscendingOrder ? "ascending" : "descending")
            << EntryOrder{QLatin1String(field), direction} << expected;
    };
    row("time", Qt::DescendingOrder, {-3, 20, 1, 100, 5});
    row("time", Qt::AscendingOrder, {5, 100, 1, 20, -3});
    row("value", Qt::AscendingOrder, {-3, 1, 5, 20, 100});
    row("value", Qt::DescendingOrder, {100, 20, 5, 1, -3});
    row("tracker", Qt::AscendingOrder, {1, 20, -3, 100, 5});
    row("tracker", Qt::DescendingOrder, {5, -3, 100, 20, 1});
    row("note", Qt::DescendingOrder, {100, -3, 20, 1, 5});
    row("label", Qt::AscendingOrder, {-3, 20, 1, 100, 5});
    row("sync", Qt::AscendingOrder, {5, -3, 20, 1, 100});
}
void TestEntryQuery::sortsEntries()
{
    QFETCH(EntryOrder, order);
    QFETCH(QList<qint64>, expected);
    const RecordId synced = add(5, "Zinc", "", 1);
    m_fixture->acknowledge(m_fixture->lease(),
                           makeServerState(1, unwrap(m_fixture->store->entry(synced)).fields));
    add(-3, "\u00c9nergie", "", 4);
    add(100, "energie", "x", 2);
    add(1, "Air", "", 3);
    add(20, "apples", "", 3);
    order.trackers = listOf(m_trackers);

    const QList<Entry> entries = unwrap(m_fixture->store->entries({}, order));
    QCOMPARE(values(entries), expected);
    QCOMPARE(values(unwrap(m_fixture->store->entries({}, order, 2))), expected.first(2));
    QVERIFY(std::is_sorted(entries.begin(), entries.end(), [&order](const Entry &a, const Entry &b) {
        return EntryFilter().toQuery(order).precedes(a.toRecord(), b.toRecord());
    }));
}

void TestEntryQuery::rejectsUnknownSortField()
{
    QCOMPARE(m_fixture->store->entryIds({}, {QStringLiteral("version")}).error().kind,
             ErrorKind::InvalidArgument);
}

void TestEntryQuery::filtersByRecordedDate_data()
{
    QTest::addColumn<QString>("time");
    QTest::addColumn<int>("position"); // -1 before, 0 within, 1 after May 1 and 2
    QTest::addColumn<int>("dayStartHour");
    const auto row = [](const char *time, int position, int dayStartHour = 0) {
        QTest::addRow("%s %d", time, dayStartHour) << QString::fromLatin1(time) << position << dayStartHour;
    };
    row("2026-04-30T23:59:59.999Z", -1);
    row("2026-04-30T23:00:00-12:00", -1);
    row("2026-05-01T00:00:00Z", 0);
    row("2026-05-01T00:00:00+23:59", 0);
    row("2026-05-02T23:59:59.999-23:59", 0);
    row("2026-05-03T00:00:00Z", 1);
    row("2026-05-03T00:00:00+14:00", 1);
    row("2026-05-01T03:59:59.999-12:00", -1, 4);
    row("2026-05-01T04:00:00+14:00", 0, 4);
    row("2026-05-03T03:59:59.999-12:00", 0, 4);
    row("2026-05-03T04:00:00+14:00", 1, 4);
    for (const int hour : {0, 23}) {
        row("2026-04-30", -1, hour);
        row("2026-05-01", 0, hour);
        row("2026-05-02", 0, hour);
        row("2026-05-03", 1, hour);
    }
}
void TestEntryQuery::filtersByRecordedDate()
{
    QFETCH(QString, time);
    QFETCH(int, position);
    QFETCH(int, dayStartHour);
    EntryFields fields = fieldsWith(1);
    fields.recordedAt = unwrap(EntryTime::fromString(time));
    const Entry entry = unwrap(m_fixture->store->entry(m_fixture->add(fields)));
    const QDate from(2026, 5, 1);
    const QDate to(2026, 5, 2);
    for (auto [filter, matches] : {std::pair(EntryFilter{.from = from}, position >= 0),
                                   std::pair(EntryFilter{.to = to}, position <= 0),
                                   std::pair(EntryFilter{.from = from, .to = to}, position == 0)}) {
        filter.dayStartHour = dayStartHour;
        QCOMPARE(unwrap(m_fixture->store->entryIds(filter)).size(), matches ? 1 : 0);
        QCOMPARE(filter.matches(entry), matches);
    }
}

void TestEntryQuery::filtersEntries_data()
{
    using Sync = EntryFilter::Sync;
    QTest::addColumn<EntryFilter>("filter");
    QTest::addColumn<QList<qint64>>("expected");
    const auto row = [](const char *name, const EntryFilter &filter, const QList<qint64> &expected) {
        QTest::newRow(name) << filter << expected;
    };
    const auto text = [](const char *search) {
        return EntryFilter{Sync::All, QString::fromUtf8(search), {}};
    };
    row("all", {}, {5, 3, 2, 1});
    row("not synced", {Sync::NotSynced, {}, {}}, {5, 4, 3, 2});
    // A rejected deletion also needs attention.
    row("needs attention", {Sync::NeedsAttention, {}, {}}, {4, 3});
    row("conflicts", {Sync::Conflicts, {}, {}}, {2});
    row("tracker", {Sync::All, {}, idOf("Weight")}, {3, 1});
    row("other tracker", {Sync::All, {}, idOf("Mood")}, {5});
    row("tracker and sync filter", {Sync::NotSynced, {}, idOf("Weight")}, {4, 3});
    row("error code", {Sync::NeedsAttention, {}, {}, QStringLiteral("VALIDATION_FAILED")}, {3});
    row("other error code", {Sync::NeedsAttention, {}, {}, QStringLiteral("FORBIDDEN")}, {4});
    row("unused error code", {Sync::NeedsAttention, {}, {}, QString()}, {});
    row("search the note", text("run"), {1});
    row("search the tracker, other case", text("glu"), {2});
    row("search the middle of a word", text("cose"), {2});
    row("search across fields", text("weightafter"), {});
    row("search both", text("wei run"), {1});
    row("search with sync filter", {Sync::NotSynced, QStringLiteral("w"), {}}, {4, 3});
    row("search with sync filter, deleted", {Sync::NeedsAttention, QStringLiteral("w"), {}}, {4, 3});
    row("search with tracker", {Sync::All, QStringLiteral("a"), idOf("Weight")}, {1});
    row("tracker that occurs only in a note", {Sync::All, QStringLiteral("a"), idOf("run")}, {});
    row("search with other tracker", {Sync::All, QStringLiteral("100"), idOf("Mood")}, {5});
    row("search with all filters",
        {Sync::NeedsAttention, QStringLiteral("w"), idOf("Weight"), QStringLiteral("FORBIDDEN")}, {4});
    row("only punctuation", text("% \\"), {5});
    row("only spaces", text("  "), {5, 3, 2, 1});
    row("no match", text("absent"), {});
}
void TestEntryQuery::filtersEntries()
{
    QFETCH(EntryFilter, filter);
    QFETCH(QList<qint64>, expected);
    StoreFixture &fixture = *m_fixture;
    const auto rejection = [](const char *code) {
        return attemptOutcome(AttemptResult::Rejected, QLatin1String(code));
    };
    // Entry 1 is synced, 2 in conflict, 3 rejected, 4 has a rejected deletion, and 5 is pending.
    const auto addSynced = [&](qint64 value, const char *tracker, const char *note, int minutes) {
        const RecordId id = add(value, tracker, note, minutes);
        fixture.acknowledge(fixture.lease(), makeServerState(1, unwrap(fixture.store->entry(id)).fields));
        return id;
    };
    addSynced(1, "Weight", "after a run", 1);
    const RecordId conflicting = addSynced(9, "Glucose", "an 🍎", 2);
    EntryFields local = unwrap(fixture.store->entry(conflicting)).fields;
    const EntryFields remote = fieldsWith(8, local.note, local.trackerId, std::chrono::minutes(2));
    local.values = fieldsWith(2).values;
    unwrap(fixture.edit(conflicting, local));
    unwrap(fixture.syncStore->recordConflict(fixture.lease(), attemptOutcome(AttemptResult::Conflict),
                                             makeServerState(2, remote)));
    add(3, "Weight", "", 3);
    unwrap(fixture.syncStore->recordRejected(fixture.lease(), rejection("VALIDATION_FAILED")));
    const RecordId deletedEntryId = addSynced(4, "Weight", "", 4);
    unwrap(fixture.store->remove({deletedEntryId}));
    unwrap(fixture.syncStore->recordRejected(fixture.lease(), rejection("FORBIDDEN")));
    add(5, "Mood", "100% a_b c\\d", 5);
    filter.trackers = listOf(m_trackers);

    QCOMPARE(values(unwrap(fixture.store->entries(filter))), expected);
    for (const Record &record : unwrap(fixture.store->records(entryCollection().name))) {
        const Entry entry = Entry::from(record);
        QCOMPARE(filter.matches(entry), expected.contains(values({entry}).first()));
    }

    QCOMPARE(unwrap(fixture.store->recordCounts()), (RecordCounts{4, 2, 1}));
    const QList<FailureGroup> causes = {{QStringLiteral("FORBIDDEN"), 1},
                                        {QStringLiteral("VALIDATION_FAILED"), 1}};
    QCOMPARE(unwrap(fixture.store->failureGroups()), causes);
}

void TestEntryQuery::matchesSearchText_data()
{
    QTest::addColumn<QString>("note");
    QTest::addColumn<QString>("search");
    QTest::addColumn<bool>("found");
    const auto row = [](const char *note, const char *search, bool found) {
        QTest::addRow("%s in %s", search, note)
            << QString::fromUtf8(note) << QString::fromUtf8(search) << found;
    };
    row("measured at home", "m", true);
    row("measured at home", "measuredx", false);
    row("measured at home", "home MEASURED", true);
    row("measured at home", "measured away", false);
    row("measured at home", "m m me", true);
    row("Supermarket", "market", true);
    row("5.6 mmol/l", "5.6", true);
    row("5.6 mmol/l", "mmol/l", true);
    row("100% a_b c\\d", "100% a_b c\\d", true);
    row("plain", "%", false);
    row("plain", "pl_in", false);
    row("plain", "'; DROP TABLE entries; --", false);
    row("Café", "cafe", true);
    row("cafe", "CAFÉ", true);
    row("after the resume", "re\u0301sume\u0301", true);
    row("re\u0301sume\u0301", "r\u00e9sum\u00e9", true);
    row("ÄRGER", "ärger", true);
    row("Straße", "STRASSE", true);
    row("Strasse", "STRAẞE", true);
    row("Łódź Tromsø İzmir", "lodz tromso izmir", true);
    row("Phở đậu", "pho dau", true);
    row("ΟΔΟΣ", "οδός", true);
    row("공복혈당", "혈당", true);
    row("한", "하", false);
    row("\u1112\u1161\u11ab", "하", false);
    row("\u1112\u1161\u11ab", "한", true);
    row("がき", "か", false);
    row("か\u3099き", "か", false);
    row("かき", "が", false);
    row("ｶﾞｽ ＡＢＣ", "ガス abc", true);
    row("हिन्दी", "हि", true);
    row("हुन", "हन", false);
    row("שָׁלוֹם", "שלום", true);
    row("an \U0001f34e a day", "\U0001f34e", true);
    row("an \U0001f34e a day", "\U0001f34f", false);
    row("pasted", "\ufeffpasted", true);
    row("\u20ba20", "\u20ba20", true);
    // The euro sign makes only one side take the full normalization.
    row("Crème brûlée, ЙОГУРТ, ΟΔΌΣ, 혈당 €", "CRÈME BRÛLÉE, йогурт, οδός, 혈당", true);
    row("하\u11ab", "한", true);
}
void TestEntryQuery::matchesSearchText()
{
    QFETCH(QString, note);
    QFETCH(QString, search);
    QFETCH(bool, found);
    const EntryFilter filter{.search = search, .trackers = listOf({simple(qUtf8Printable(note))})};
    EntryFields labeled = fieldsWith(1);
    labeled.label = note;
    for (const EntryFields &fields :
         {fieldsWith(1, {}, idOf(qUtf8Printable(note))), fieldsWith(1, note), labeled}) {
        const RecordId id = m_fixture->add(fields);
        QCOMPARE(unwrap(m_fixture->store->entryIds(filter)).contains(id), found);
        QCOMPARE(filter.matches(unwrap(m_fixture->store->entry(id))), found);
    }
}

void TestEntryQuery::searchFindsDisplayedValues_data()
{
    QTest::addColumn<QString>("search");
    QTest::addColumn<bool>("found");
    for (const char *search : {"79.8", "79", "7:30", "body 79.8 7:30", "12.50"})
        QTest::newRow(search) << QString::fromLatin1(search) << true;
    for (const char *search :
         {"176", "79.9", "9", "27000", "7:31", "12:30", "number", "unit", "mass", "2026-W03", "2026-01"})
        QTest::newRow(search) << QString::fromLatin1(search) << false;
    for (const char *name : {"Body", "rule", "row"})
        QTest::addRow("id of %s", name) << idOf(name).toString() << false;
}
void TestEntryQuery::searchFindsDisplayedValues()
{
    QFETCH(QString, search);
    Tracker body = simple("Body");
    body.fields = {{u"mass"_s, u"Weight"_s, u"kg"_s, 1},
                   {.key = u"sleep"_s, .name = u"Sleep"_s, .type = FieldType::Duration},
                   {u"water"_s, u"Water"_s, u"L"_s}};
    const RecordId id = m_fixture->add({.trackerId = body.id,
                                        .recordedAt = QDate(2026, 1, 13),
                                        .values = {{u"mass"_s, quantity("176", "lb")},
                                                   {u"sleep"_s, quantity("27000", "s")},
                                                   {u"water"_s, quantity("12.5", "glasses")}},
                                        .occurrence = Occurrence{idOf("rule"), u"2026-W03"_s},
                                        .importedRow = idOf("row")});
    const EntryFilter filter{.search = search, .trackers = listOf({body})};
    QTEST(unwrap(m_fixture->store->entryIds(filter)).contains(id), "found");
    QTEST(filter.matches(unwrap(m_fixture->store->entry(id))), "found");
}

void TestEntryQuery::sortsValuesAcrossUnits()
{
    Tracker body = simple("Body");
    body.fields = {{u"value"_s, u"Weight"_s, u"kg"_s}, {u"fat"_s, u"Fat"_s}};
    for (const Quantity &weight : {quantity("176", "lb"), quantity("80", "kg"), quantity("79000", "g")})
        m_fixture->add({body.id, QDate(2026, 1, 13), {{u"value"_s, weight}, {u"fat"_s, quantity("20")}}});
    for (const QString &field : {u"value"_s, u"values.value"_s})
        QCOMPARE(values(unwrap(m_fixture->store->entries({}, {field, Qt::AscendingOrder, listOf({body})}))),
                 (QList<qint64>{79000, 176, 80}));
}

void TestEntryQuery::listsByDateFirst()
{
    QList<RecordId> newestFirst;
    for (const QString &text :
         {u"9999-12-31T23:59:59.999Z"_s, u"2026-05-02T00:30:00+14:00"_s, u"2026-05-01"_s,
          u"2026-05-01T08:00:00-12:00"_s, u"2026-05-01T09:00:00Z"_s, u"0001-01-01"_s}) {
        const EntryTime time = unwrap(EntryTime::fromString(text));
        QCOMPARE(decodeClock(encodeClock(time)), time);
        newestFirst += m_fixture->add(entryOf(defaultTracker(), time, {"1"}));
    }
    QCOMPARE(unwrap(m_fixture->store->entryIds()), newestFirst);
}

void TestEntryQuery::ruleLookupUsesIndex()
{
    const InspectedReader reader(m_fixture->store->handle());
    unwrap(settledPeriods(reader, idOf("rule")));
    const QString plan = reader.queryPlans().first();
    QVERIFY2(plan.contains(u"(account_id=? AND rule=?)"), qPrintable(plan));
}

void TestEntryQuery::searchFollowsLocalState()
{
    const auto matchCount = [this](const char *search) {
        return unwrap(m_fixture->store->entryIds(
                          {.search = QLatin1String(search), .trackers = listOf(m_trackers)}))
            .size();
    };
    const RecordId id = add(1, "Weight", "before", 1);
    QCOMPARE(matchCount("before"), 1);
    unwrap(m_fixture->edit(id, fieldsWith(1, QStringLiteral("after"), idOf("Weight"))));
    QCOMPARE(matchCount("before"), 0);
    QCOMPARE(matchCount("after weight"), 1);
    unwrap(m_fixture->store->remove({id}));
    QCOMPARE(matchCount("after"), 0);
    const Account otherAccount = m_fixture->signIn(QStringLiteral("a-2"));
    const auto otherStore = unwrap(EntryStore::open(m_fixture->handle().withAccount(otherAccount.id)));
    const RecordId theirs = unwrap(otherStore->addEntry(checked(fieldsWith(1, QStringLiteral("theirs")))));
    QCOMPARE(matchCount("theirs"), 0);
    QVERIFY(unwrap(readEntries(*m_fixture->store, {theirs})).isEmpty());
}

void TestEntryQuery::scanRunsInAnotherThread()
{
    const QList<RecordId> expected{add(1, "Weight", "", 1), add(3, "Weight", "", 2)};
    add(2, "Glucose", "", 3);
    const RecordSource::IdScan scan = m_fixture->store->idScan(
        EntryFilter{.search = QStringLiteral("eight"), .trackers = listOf(m_trackers)}.toQuery(
            {QStringLiteral("value"), Qt::AscendingOrder}));
    Result<QList<RecordId>> ids = Error();
    const std::unique_ptr<QThread> thread(QThread::create([&] { ids = scan({}); }));
    thread->start();
    QVERIFY(thread->wait());
    QCOMPARE(unwrap(ids), expected);
}

/// A search without matches must also stop early.
void TestEntryQuery::scanCanBeCanceled()
{
    for (int i = 0; i < 5; ++i)
        add(i, "", "", i);
    int checks = 0;
    const auto ids = m_fixture->store->idScan(EntryFilter{.search = QStringLiteral("absent")}.toQuery())(
        {.shouldCancel = [&] { return ++checks == 3; }});
    QCOMPARE(ids.error().kind, ErrorKind::Canceled);
}

void TestEntryQuery::readsById()
{
    const QList<RecordId> ids = {add(1, "Weight", "", 1), add(2, "Glucose", "", 2), add(3, "Weight", "", 3)};
    const RecordId unknown = RecordId::random(m_fixture->random);
    QCOMPARE(values(unwrap(readEntries(*m_fixture->store, {ids[1], unknown, ids[2], ids[0]}))),
             (QList<qint64>{2, 3, 1}));
    QVERIFY(unwrap(readEntries(*m_fixture->store, {})).isEmpty());
}

void TestEntryQuery::findsLatestEntryOfEachTracker()
{
    QVERIFY(unwrap(latestEntries(*m_fixture->store)).isEmpty());
    add(1, "Weight", "", 3);
    add(2, "Glucose", "", 2);
    add(3, "Weight", "", 1);
    add(4, "", "", 4);
    unwrap(m_fixture->store->remove({add(5, "Gone", "", 5)}));
    QMap<RecordId, QString> latest;
    for (const EntryFields &entry : unwrap(latestEntries(*m_fixture->store)))
        latest[entry.trackerId] += storedValue(entry).toString();
    QCOMPARE(latest, (QMap<RecordId, QString>{
                         {idOf("Weight"), u"1"_s}, {idOf("Glucose"), u"2"_s}, {idOf(""), u"4"_s}}));
}

void TestEntryQuery::idLookupUsesIndex()
{
    const InspectedReader reader(m_fixture->store->handle());
    unwrap(readEntries(reader, {RecordId::random(m_fixture->random)}));
    const QString plan = reader.queryPlans().first();
    QVERIFY2(plan.contains(QLatin1String("(account_id=? AND local_id=?)")), qPrintable(plan));
}

void TestEntryQuery::listingUsesIndex_data()
{
    using Sync = EntryFilter::Sync;
    QTest::addColumn<EntryFilter>("filter");
    QTest::addColumn<QString>("index");
    const RecordId trackerId = idOf("Weight");
    const QDate date(2026, 5, 1);
    QTest::newRow("all") << EntryFilter{} << "entries:by:sortKey";
    QTest::newRow("search") << EntryFilter{.search = u"word"_s} << "entries:by:sortKey";
    QTest::newRow("dates") << EntryFilter{.from = date, .to = date} << "sort_key>? AND sort_key<?";
    QTest::newRow("tracker") << EntryFilter{.trackerId = trackerId} << "entries:by:tracker:sortKey";
    QTest::newRow("tracker and dates")
        << EntryFilter{.trackerId = trackerId, .from = date} << "tracker=? AND sort_key>?";
    QTest::newRow("sync filter and tracker")
        << EntryFilter{Sync::NotSynced, {}, trackerId} << "entries:unsynced";
    QTest::newRow("error code") << EntryFilter{Sync::NeedsAttention, {}, {}, u"FORBIDDEN"_s}
                                << "entries:unsynced";
    QTest::newRow("not synced") << EntryFilter{Sync::NotSynced} << "entries:unsynced";
    QTest::newRow("attention") << EntryFilter{Sync::NeedsAttention} << "entries:unsynced";
    QTest::newRow("conflicts") << EntryFilter{Sync::Conflicts} << "entries:unsynced";
}
void TestEntryQuery::listingUsesIndex()
{
    QFETCH(EntryFilter, filter);
    QFETCH(QString, index);
    const InspectedReader reader(m_fixture->store->handle());
    unwrap(reader.ids(filter.toQuery().limit(50)));
    QMap<QString, QString> plans = reader.queryPlans();
    plans.removeIf([](const auto &plan) { return !plan.key().startsWith(u"SELECT local_id"); });
    QCOMPARE(plans.size(), 1);
    const QString plan = plans.first();
    QVERIFY2(plan.startsWith(QLatin1String("SEARCH")) && plan.contains(index), qPrintable(plan));
    // Only unsynced entries are sorted by SQLite, so the first page does not depend on the number of entries.
    QCOMPARE(plan.contains(QLatin1String("TEMP B-TREE")), filter.sync != EntryFilter::Sync::All);
}

DAYBOOK_TEST(TestEntryQuery)

} // namespace daybook::tst_entryquery

#include "tst_entryquery.moc"
