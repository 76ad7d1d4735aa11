#include "tests/support/storefixture.h"

#include "models/store/entryquery.h"
#include "models/store/importwriter.h"
#include "models/store/trendquery.h"
#include "sync/store/ftsquery.h"
#include "tests/support/testing.h"

#include <QSet>

namespace daybook::tst_entryquery {

class TestEntryQuery : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<StoreFixture>();
        m_query = std::make_unique<EntryQuery>(*m_fixture->connection, m_fixture->account.id);
    }

    void pagesCoverAllEntries_data();
    void pagesCoverAllEntries();
    void filtersEntries_data();
    void filtersEntries();
    void matchesSearchText_data();
    void matchesSearchText();
    void matchesPrefixesOfAnyLength();
    void truncatesLongSearch();
    void searchIndexFollowsLocalState();
    void combinesSearchWithLargeSyncFilter();
    void readsById();
    void listsUsedCategories();
    void listsRecentOfManyCategories();
    void listsLastUsedCategoryFirst();
    void readsTrend_data();
    void readsTrend();
    void idLookupUsesIndex();
    void pagingUsesIndex_data();
    void pagingUsesIndex();

private:
    ClientEntryId add(qint64 value, const char *category, const char *note, int minutes)
    {
        return unwrap(m_fixture->store->addEntry(fieldsWith(
            value, QString::fromUtf8(note), QString::fromUtf8(category), std::chrono::minutes(minutes))));
    }
    QList<qint64> values(const QList<Entry> &entries) const
    {
        QList<qint64> result;
        for (const Entry &entry : entries)
            result.append(entry.fields.value.thousandths() / 1000);
        return result;
    }

    std::unique_ptr<StoreFixture> m_fixture;
    std::unique_ptr<EntryQuery> m_query;
};

void TestEntryQuery::pagesCoverAllEntries_data()
{
    QTest::addColumn<int>("differentTimes");
    QTest::addColumn<int>("pageSize");
    QTest::newRow("identical timestamps") << 1 << 4;
    QTest::newRow("some identical timestamps") << 5 << 4;
    QTest::newRow("distinct timestamps") << 23 << 4;
    QTest::newRow("one entry per page") << 5 << 1;
    QTest::newRow("one page") << 5 << 23;
}
void TestEntryQuery::pagesCoverAllEntries()
{
    QFETCH(int, differentTimes);
    QFETCH(int, pageSize);
    constexpr int entries = 23;
    for (int i = 0; i < entries; ++i)
        add(i, "", "", i % differentTimes);
    const QList<Entry> allEntries = unwrap(m_query->entriesAfter({}, {}, 100));
    QCOMPARE(allEntries.size(), entries);
    QVERIFY(std::is_sorted(allEntries.begin(), allEntries.end(), [](const Entry &a, const Entry &b) {
        return a.fields.recordedAt.instant > b.fields.recordedAt.instant;
    }));

    QList<Entry> pagedEntries;
    std::optional<EntryKey> after;
    for (;;) {
        const QList<Entry> page = unwrap(m_query->entriesAfter({}, after, pageSize));
        if (page.isEmpty())
            break;
        if (after) {
            const EntryRange above{pagedEntries.size(), after};
            QCOMPARE(unwrap(m_query->countRange({}, {}, pagedEntries.size())), above);
            QCOMPARE(unwrap(m_query->countRange({}, {}, entries, after)), above);
        }
        QCOMPARE(unwrap(m_query->entriesAfter({}, {}, pageSize, pagedEntries.size())), page);
        pagedEntries += page;
        after = keyOf(page.last());
    }
    QCOMPARE(pagedEntries, allEntries);
    QCOMPARE(unwrap(m_query->countRange({}, {}, 100)).count, entries);
    QCOMPARE(unwrap(m_query->countRange({}, after, 100)), EntryRange());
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
    row("category", {Sync::All, {}, QStringLiteral("Weight")}, {3, 1});
    row("no category", {Sync::All, {}, QString()}, {5});
    row("category and sync filter", {Sync::NotSynced, {}, QStringLiteral("Weight")}, {4, 3});
    row("error code", {Sync::NeedsAttention, {}, {}, QStringLiteral("VALIDATION_FAILED")}, {3});
    row("other error code", {Sync::NeedsAttention, {}, {}, QStringLiteral("FORBIDDEN")}, {4});
    row("unused error code", {Sync::NeedsAttention, {}, {}, QString()}, {});
    row("search the note", text("run"), {1});
    row("search the category, other case", text("glu"), {2});
    row("search both", text("wei run"), {1});
    row("search with sync filter", {Sync::NotSynced, QStringLiteral("w"), {}}, {4, 3});
    row("search with sync filter, deleted", {Sync::NeedsAttention, QStringLiteral("w"), {}}, {4, 3});
    row("search with category", {Sync::All, QStringLiteral("a"), QStringLiteral("Weight")}, {1});
    row("category that occurs only in a note", {Sync::All, QStringLiteral("a"), QStringLiteral("run")}, {});
    row("search with no category", {Sync::All, QStringLiteral("100"), QString()}, {5});
    row("search with all filters",
        {Sync::NeedsAttention, QStringLiteral("w"), QStringLiteral("Weight"), QStringLiteral("FORBIDDEN")},
        {4});
    row("only punctuation", text("%&* \\"), {5, 3, 2, 1});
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
    const auto addSynced = [&](qint64 value, const char *category, const char *note, int minutes) {
        const ClientEntryId id = add(value, category, note, minutes);
        fixture.acknowledge(fixture.lease(), makeServerState(1, unwrap(fixture.store->entry(id)).fields));
        return id;
    };
    addSynced(1, "Weight", "after a run", 1);
    const ClientEntryId conflicting = addSynced(9, "Glucose", "an 🍎", 2);
    EntryFields local = unwrap(fixture.store->entry(conflicting)).fields;
    const EntryFields remote = fieldsWith(8, local.note, local.category, std::chrono::minutes(2));
    local.value = fieldsWith(2).value;
    unwrap(fixture.edit(conflicting, local));
    unwrap(fixture.syncStore->recordConflict(fixture.lease(), attemptOutcome(AttemptResult::Conflict),
                                             makeServerState(2, remote)));
    add(3, "Weight", "", 3);
    unwrap(fixture.syncStore->recordRejected(fixture.lease(), rejection("VALIDATION_FAILED")));
    const ClientEntryId deletedEntryId = addSynced(4, "Weight", "", 4);
    unwrap(fixture.store->deleteEntries({deletedEntryId}));
    unwrap(fixture.syncStore->recordRejected(fixture.lease(), rejection("FORBIDDEN")));
    add(5, "", "100% a_b c\\d", 5);

    QCOMPARE(values(unwrap(m_query->entriesAfter(filter, {}, 100))), expected);
    QCOMPARE(values(unwrap(m_query->entriesAfter(filter, EntryKey{std::numeric_limits<qint64>::max()}, 100))),
             expected);
    QCOMPARE(unwrap(m_query->countRange(filter, {}, 100)).count, expected.size());
    QList<ClientEntryId> allEntryIds;
    for (const EntryFilter::Sync sync : {EntryFilter::Sync::All, EntryFilter::Sync::NeedsAttention})
        for (const Entry &entry : unwrap(m_query->entriesAfter({sync, {}, {}}, {}, 100)))
            if (!allEntryIds.contains(entry.id))
                allEntryIds.append(entry.id);
    QList<qint64> actual = values(unwrap(m_query->entriesById(filter, allEntryIds)));
    std::sort(actual.begin(), actual.end(), std::greater<>());
    QCOMPARE(actual, expected);

    QCOMPARE(unwrap(m_query->counts()), (EntryCounts{4, 2, 1}));
    const QList<FailureGroup> causes = {{QStringLiteral("FORBIDDEN"), 1},
                                        {QStringLiteral("VALIDATION_FAILED"), 1}};
    QCOMPARE(unwrap(m_query->failureGroups()), causes);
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
    row("measured at home", "measured", true);
    row("measured at home", "measuredx", false);
    row("measured at home", "easured", false);
    row("measured at home", "home MEASURED", true);
    row("measured at home", "measured away", false);
    row("measured at home", "m m me", true);
    row("otorhinolaryngologist", "otorhinolaryngologi", true);
    row("otorhinolaryngologist", "otorhinolaryngologe", false);
    row("5.6 mmol/l", "5.6", true);
    row("5.6 mmol/l", "mmol/l", true);
    row("100% a_b c\\d", "100%", true);
    row("100% a_b c\\d", "a_b", true);
    row("100% a_b c\\d", "c\\d", true);
    row("don't", "\"don't\"", true);
    row("plain", "\"", true);
    row("plain", "plain\" OR \"x", false);
    row("plain or x", "plain\" OR \"x", true);
    row("plain", "plain NOT", false);
    row("plain", "NOT plain", false);
    row("plain near and", "NEAR(plain AND", true);
    row("plain", "(plain", true);
    row("plain", "words:plain", false);
    row("plain", "^plain*", true);
    row("plain", "-plain +plain", true);
    row("plain", "'; DROP TABLE entries; --", false);
    row("after the r\u00e9sum\u00e9", "resume", true);
    row("after the resume", "re\u0301sume\u0301", true);
    row("re\u0301sume\u0301", "r\u00e9sum\u00e9", true);
    row("\u00c4RGER", "\u00e4rger", true);
    row("\u0301 mark", "\u0301", true);
    row("\uc544\uce68 \ud608\ub2f9", "\ud608", true);
    row("\uc544\uce68 \ud608\ub2f9", "\uce68", false);
    row("\u0939\u093f\u0928\u094d\u0926\u0940", "\u0939\u093f", true);
    row("\u0939\u093f\u0928\u094d\u0926\u0940", "\u0928", false);
    row("an \U0001f34e a day", "\U0001f34e", true);
    row("an \U0001f34e a day", "\U0001f34f", false);
    row("account", "\ue000", true); // A search without words matches everything.
    row("account", "\ue0002", false);
    row("pasted", "\ufeffpasted", true);
    row("\u20ba20", "\u20ba20", true);
}
void TestEntryQuery::matchesSearchText()
{
    QFETCH(QString, note);
    QFETCH(QString, search);
    QFETCH(bool, found);
    EntryFields fields = fieldsWith(1);
    fields.note = note;
    unwrap(m_fixture->store->addEntry(fields));
    fields.note.clear();
    fields.category = note;
    unwrap(m_fixture->store->addEntry(fields));
    EntryFilter filter;
    filter.search = search;
    QCOMPARE(unwrap(m_query->entriesAfter(filter, {}, 10)).size(), found ? 2 : 0);
    filter.category = note;
    QCOMPARE(unwrap(m_query->entriesAfter(filter, {}, 10)).size(), found ? 1 : 0);
}

/// Covers indexed and unindexed prefix lengths, and prefixes with too many terms to expand.
void TestEntryQuery::matchesPrefixesOfAnyLength()
{
    for (const int half : {0, 1}) {
        QString words;
        for (int i = 0; i < 125; ++i)
            words += QStringLiteral("abcdefgh%1 ").arg(125 * half + i);
        unwrap(m_fixture->store->addEntry(fieldsWith(1 + half, words)));
    }
    add(3, "", "abcdefgh7 a", 3);
    add(4, "", "\u00e1\U0001f34ecdefgh", 4);
    const auto matches = [this](const char *search) {
        QList<qint64> values = this->values(
            unwrap(m_query->entriesAfter({EntryFilter::Sync::All, QString::fromUtf8(search), {}}, {}, 9)));
        std::sort(values.begin(), values.end());
        return values;
    };
    const QList<qint64> allMatches{1, 2, 3};
    QCOMPARE(matches("a"), (QList<qint64>{1, 2, 3, 4}));
    for (const char *prefix : {"ab", "abc", "ABCD", "abcde", "abcdef", "abcdefg", "abcdefgh"})
        QCOMPARE(matches(prefix), allMatches);
    QCOMPARE(matches("abcdefgh20"), (QList<qint64>{1, 2}));
    QCOMPARE(matches("abcdefgh7 abc"), (QList<qint64>{1, 3}));
    QCOMPARE(matches("abcdefgh250"), QList<qint64>());
    for (const char *prefix : {"a\U0001f34e", "A\U0001f34ec", "a\U0001f34ecdef"})
        QCOMPARE(matches(prefix), QList<qint64>{4});
}

void TestEntryQuery::truncatesLongSearch()
{
    QString words;
    for (int i = 0; i < 100; ++i)
        words += QStringLiteral("w%1 ").arg(i);
    unwrap(m_fixture->store->addEntry(fieldsWith(1, words)));
    EntryFilter filter;
    filter.search = words;
    QCOMPARE(unwrap(m_query->entriesAfter(filter, {}, 10)).size(), 1);
}

void TestEntryQuery::searchIndexFollowsLocalState()
{
    const auto matchCount = [this](const char *search) {
        return unwrap(m_query->countRange({EntryFilter::Sync::All, QLatin1String(search), {}}, {}, 10)).count;
    };
    const ClientEntryId id = add(1, "Weight", "before", 1);
    QCOMPARE(matchCount("before"), 1);
    unwrap(m_fixture->edit(id, fieldsWith(1, QStringLiteral("after"), QStringLiteral("Weight"))));
    QCOMPARE(matchCount("before"), 0);
    QCOMPARE(matchCount("after weight"), 1);
    unwrap(m_fixture->store->deleteEntries({id}));
    QCOMPARE(matchCount("after"), 0);
    const Account otherAccount = m_fixture->signIn(QStringLiteral("a-2"));
    const auto otherStore =
        unwrap(EntryStore::open(m_fixture->path, otherAccount.id, m_fixture->clock, m_fixture->random));
    unwrap(otherStore->addEntry(fieldsWith(1, QStringLiteral("theirs"))));
    QCOMPARE(matchCount("theirs"), 0);
    QVERIFY(unwrap(checkIntegrity(*m_fixture->connection)).isClean());
}

/// With many unsynced entries, the query scans the search index instead of the entries. Both plans must give
/// the same result.
void TestEntryQuery::combinesSearchWithLargeSyncFilter()
{
    constexpr int entries = 264;
    for (int i = 0; i < entries; ++i)
        add(i, i % 2 == 0 ? "even" : "odd", i % 3 == 0 ? "third" : "", i);
    const EntryFilter waiting{EntryFilter::Sync::NotSynced, QStringLiteral("thi"), QStringLiteral("even")};
    const EntryRange range = unwrap(m_query->countRange(waiting, {}, entries));
    QCOMPARE(range.count, entries / 6);
    const QList<Entry> page = unwrap(m_query->entriesAfter(waiting, {}, entries));
    QCOMPARE(page.size(), entries / 6);
    QCOMPARE(range.last, keyOf(page.last()));
    QCOMPARE(unwrap(m_query->entriesAfter(waiting, keyOf(page[9]), 5)), page.mid(10, 5));
    QCOMPARE(unwrap(m_query->entriesAfter(waiting, keyOf(page[9]), 5, 7)), page.mid(17, 5));
    QCOMPARE(unwrap(m_query->countRange(waiting, keyOf(page[9]), entries, keyOf(page[19]))),
             (EntryRange{10, keyOf(page[19])}));
    for (int i = 0; i < 40; ++i)
        m_fixture->acknowledge(m_fixture->lease(), makeServerState(1, fieldsWith(i)));
    QCOMPARE(unwrap(m_query->counts()).notSynced, entries - 40);
    EntryFilter anySyncStateFilter = waiting;
    anySyncStateFilter.sync = EntryFilter::Sync::All;
    QList<Entry> expected = unwrap(m_query->entriesAfter(anySyncStateFilter, {}, entries));
    expected.removeIf([](const Entry &entry) { return entry.sync.state == SyncState::Synced; });
    QVERIFY(!expected.isEmpty());
    QCOMPARE(unwrap(m_query->entriesAfter(waiting, {}, entries)), expected);
}

void TestEntryQuery::readsById()
{
    const QList<ClientEntryId> ids = {add(1, "Weight", "", 1), add(2, "Glucose", "", 2),
                                      add(3, "Weight", "", 3)};
    unwrap(m_fixture->store->deleteEntries({ids[2]}));
    EntryFilter weight;
    weight.category = QStringLiteral("Weight");
    QCOMPARE(values(unwrap(m_query->entriesById(weight, ids))), QList<qint64>{1});
    QCOMPARE(unwrap(m_query->entriesById({}, ids)).size(), 2);
    QVERIFY(unwrap(m_query->entriesById({}, {})).isEmpty());
}

void TestEntryQuery::listsUsedCategories()
{
    const Instant now = fieldsWith(0, {}, {}, std::chrono::minutes(6)).recordedAt.instant;
    QVERIFY(unwrap(m_query->categories(10, now)).isEmpty());
    add(1, "Weight", "", 1);
    add(2, "Glucose", "", 2);
    add(3, "Weight", "", 3);
    add(4, "", "", 4);
    add(5, "Meter", "", 0);
    unwrap(m_fixture->store->deleteEntries({add(6, "Gone", "", 6)}));
    add(7, "Planned", "", 7);
    add(8, "Glucose", "", 8);
    const QStringList expectedCategories{QStringLiteral("Weight"), QStringLiteral("Glucose"),
                                         QStringLiteral("Meter"), QStringLiteral("Planned")};
    QCOMPARE(unwrap(m_query->categories(10, now)), expectedCategories);
    QCOMPARE(unwrap(m_query->categories(1, now)), expectedCategories.first(1));
}

/// Simulates an import of bank transactions with one category per payee.
void TestEntryQuery::listsRecentOfManyCategories()
{
    const AccountId account = m_fixture->account.id;
    const auto writer =
        unwrap(ImportWriter::open(m_fixture->path, account, false, m_fixture->clock, m_fixture->random));
    QList<ImportedEntry> payments;
    for (int i = 0; i < 3000; ++i)
        payments.append({fieldsWith(i, {}, QStringLiteral("Payee %1").arg(i), std::chrono::minutes(i))});
    unwrap(writer->add(payments));
    add(1, "Weight", "", 3001);
    add(2, "Zinc", "", 3002);
    const Instant now = fieldsWith(0, {}, {}, std::chrono::minutes(3003)).recordedAt.instant;
    const QStringList categories = unwrap(m_query->categories(200, now));
    QCOMPARE(categories.size(), 200);
    QCOMPARE(categories.first(3),
             (QStringList{QStringLiteral("Zinc"), QStringLiteral("Weight"), QStringLiteral("Payee 2999")}));
}

void TestEntryQuery::listsLastUsedCategoryFirst()
{
    const auto first = [this] { return unwrap(m_fixture->store->categories(10)).value(0); };
    add(1, "Weight", "", -1);
    add(2, "Glucose", "", -2); // backdated
    QCOMPARE(first(), QStringLiteral("Glucose"));
    unwrap(m_fixture->store->undo());
    QCOMPARE(first(), QStringLiteral("Weight"));
}

void TestEntryQuery::readsTrend_data()
{
    QTest::addColumn<QString>("category");
    QTest::addColumn<int>("fromMinute"); // -1 means unbounded
    QTest::addColumn<int>("untilMinute");
    QTest::addColumn<QList<qint64>>("expected");
    const QString weight = QStringLiteral("Weight");
    QTest::newRow("all") << weight << -1 << -1 << QList<qint64>{3, 1, 4};
    QTest::newRow("start only") << weight << 2 << -1 << QList<qint64>{1, 4};
    QTest::newRow("end only") << weight << -1 << 5 << QList<qint64>{3, 1};
    QTest::newRow("start and end") << weight << 2 << 5 << QList<qint64>{1};
    QTest::newRow("without category") << QString() << -1 << -1 << QList<qint64>{7};
    QTest::newRow("none") << QStringLiteral("Meter") << -1 << -1 << QList<qint64>();
}
void TestEntryQuery::readsTrend()
{
    QFETCH(QString, category);
    QFETCH(int, fromMinute);
    QFETCH(int, untilMinute);
    QFETCH(QList<qint64>, expected);
    add(4, "Weight", "", 5);
    add(3, "Weight", "", 1);
    const ClientEntryId middle = add(1, "Weight", "", 2);
    add(2, "Glucose", "", 2);
    add(7, "", "", 3);
    unwrap(m_fixture->store->deleteEntries({add(9, "Weight", "", 4)}));
    const Instant start = fieldsWith(0).recordedAt.instant;
    TrendRange range{category};
    if (fromMinute >= 0)
        range.from = start + std::chrono::minutes(fromMinute);
    if (untilMinute >= 0)
        range.until = start + std::chrono::minutes(untilMinute);
    const QStringList before = m_fixture->connection->preparedStatements();

    const Trend trend =
        unwrap(readTrend(*m_fixture->connection, m_fixture->account.id, range, [] { return true; }));
    QList<qint64> values;
    for (const TrendPoint &point : trend.points) {
        values.append(point.value.thousandths() / 1000);
        if (values.last() == 1)
            QCOMPARE(point.key, keyOf(unwrap(m_fixture->store->entry(middle))));
        QCOMPARE(point.recordedAt.utcOffset, std::chrono::hours(9));
    }
    QCOMPARE(values, expected);
    QCOMPARE(trend.count, expected.size());
    for (const QString &sql : m_fixture->connection->preparedStatements()) {
        if (before.contains(sql))
            continue;
        const QStringList plan = queryPlan(*m_fixture->connection, sql);
        QCOMPARE(plan.size(), 1);
        QVERIFY2(plan.first().contains(QLatin1String(
                     "entries_by_category (account_id=? AND category=? AND rowid>? AND rowid<?)")),
                 qPrintable(plan.first()));
    }
}

/// The UI reloads entries by id after every change, so the lookup must use the index with every filter.
void TestEntryQuery::idLookupUsesIndex()
{
    const QList<ClientEntryId> ids(50, ClientEntryId::random(m_fixture->random));
    const auto connection = unwrap(Connection::open(m_fixture->path));
    const EntryQuery query(*connection, m_fixture->account.id);
    const QStringList before = connection->preparedStatements();
    using Sync = EntryFilter::Sync;
    for (const Sync sync : {Sync::All, Sync::NotSynced, Sync::NeedsAttention, Sync::Conflicts})
        for (const QString &text : {QString(), QStringLiteral("x")})
            for (const auto &category : {std::optional<QString>(), std::optional(QStringLiteral("Weight"))})
                unwrap(query.entriesById({sync, text, category}, ids));
    unwrap(query.entriesById({Sync::NeedsAttention, {}, {}, QStringLiteral("FORBIDDEN")}, ids));
    int lookups = 0;
    for (const QString &sql : connection->preparedStatements()) {
        if (before.contains(sql) || !sql.contains(QLatin1String("local_id IN")))
            continue;
        ++lookups;
        const QString plan = queryPlan(*connection, sql).join(QLatin1Char('\n'));
        QVERIFY2(plan.contains(QLatin1String("entries_by_id (account_id=? AND local_id=?)")),
                 qPrintable(plan));
    }
    QCOMPARE(lookups, 17);
}

void TestEntryQuery::pagingUsesIndex_data()
{
    using Sync = EntryFilter::Sync;
    QTest::addColumn<EntryFilter>("filter");
    QTest::addColumn<QString>("index");
    const QString category = QStringLiteral("Weight");
    QTest::newRow("all") << EntryFilter{} << "entries_shown";
    QTest::newRow("search") << EntryFilter{Sync::All, QStringLiteral("x"), {}} << "rowid=?)";
    QTest::newRow("search and category")
        << EntryFilter{Sync::All, QStringLiteral("x"), category} << "rowid=?)";
    QTest::newRow("search and sync filter")
        << EntryFilter{Sync::NotSynced, QStringLiteral("x"), category} << "entries_not_synced";
    QTest::newRow("sync filter and category")
        << EntryFilter{Sync::NotSynced, {}, category} << "entries_not_synced";
    QTest::newRow("error code") << EntryFilter{Sync::NeedsAttention, {}, {}, category} << "entries_by_cause";
    QTest::newRow("category") << EntryFilter{Sync::All, {}, category} << "entries_by_category";
    QTest::newRow("not synced") << EntryFilter{Sync::NotSynced, {}, {}} << "entries_not_synced";
    QTest::newRow("attention") << EntryFilter{Sync::NeedsAttention, {}, {}} << "entries_needing_attention";
    QTest::newRow("conflicts") << EntryFilter{Sync::Conflicts, {}, {}} << "entries_in_conflict";
}
void TestEntryQuery::pagingUsesIndex()
{
    QFETCH(EntryFilter, filter);
    QFETCH(QString, index);
    const auto connection = unwrap(Connection::open(m_fixture->path));
    const EntryQuery query(*connection, m_fixture->account.id);
    const QStringList before = connection->preparedStatements();
    unwrap(query.entriesAfter(filter, EntryKey{toEpochMilliseconds(m_fixture->clock.now()) * 32768}, 50));
    unwrap(query.entriesAfter(filter, {}, 50));
    unwrap(query.countRange(filter, {}, 50));
    for (const QString &sql : connection->preparedStatements()) {
        if (before.contains(sql) || sql.contains(QLatin1String("temp."))) // tokenizes the search
            continue;
        const QStringList plan = queryPlan(*connection, sql);
        // A UNION ALL sorts the results of its two scans, which are one page each. No other sorting is
        // allowed.
        const bool hasTwoScans = sql.contains(QLatin1String("UNION ALL"));
        QCOMPARE(plan.filter(QStringLiteral("TEMP B-TREE")).size(), hasTwoScans ? 2 : 0);
        const QStringList reads = plan.filter(QLatin1String(" entries "));
        QVERIFY(!reads.isEmpty());
        for (const QString &step : reads)
            QVERIFY2(step.startsWith(QLatin1String("SEARCH")) && step.contains(index),
                     qPrintable(sql + QLatin1Char('\n') + step));
    }
}

DAYBOOK_TEST(TestEntryQuery)

} // namespace daybook::tst_entryquery

#include "tst_entryquery.moc"
