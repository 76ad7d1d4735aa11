#include "sync/store/recordtable.h"

#include "tests/support/storefixture.h"
#include "tests/support/testing.h"

#include <algorithm>

namespace daybook::tst_recordtable {

namespace {

constexpr qint64 placesInAMillisecond = 32768;

qint64 firstPlaceOf(Instant at) { return toEpochMilliseconds(at) * placesInAMillisecond; }

} // namespace

/// Where entries stand in the list, and what the server has of them.
class TestEntryRepository : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_world = std::make_unique<StoreWorld>();
        m_entries = std::make_unique<EntryRepository>(*m_world->connection, m_world->account.id);
    }

    void laterOnesOfAMillisecondStandAbove()
    {
        for (int i = 0; i < 3; ++i)
            QCOMPARE(positionOf(insertAt(*m_entries, noon)), firstPlaceOf(noon) + i);
    }

    void anyTimeHasAPlace_data()
    {
        QTest::addColumn<qint64>("milliseconds");
        QTest::newRow("the first") << qint64(-62'135'596'800'000);
        QTest::newRow("before 1970") << qint64(-1);
        QTest::newRow("1970") << qint64(0);
        QTest::newRow("the last") << qint64(253'402'300'799'999);
    }
    void anyTimeHasAPlace()
    {
        QFETCH(qint64, milliseconds);
        const Instant at = fromEpochMilliseconds(milliseconds);
        const qint64 first = positionOf(insertAt(*m_entries, at));
        QCOMPARE(first / placesInAMillisecond, milliseconds);
        QCOMPARE(positionOf(insertAt(*m_entries, at)), first + 1);
        QCOMPARE(misplaced(), QStringList());
    }

    void ofTooManyInAMillisecondTheRestSpill()
    {
        const Instant next = noon + Milliseconds(1);
        const ClientEntryId neighbour = insertAt(*m_entries, next);
        fillUp(noon);
        const ClientEntryId spilt = insertAt(*m_entries, noon);
        QCOMPARE(positionOf(spilt), firstPlaceOf(next) + 1);
        fillUp(next);
        QCOMPARE(positionOf(insertAt(*m_entries, noon)), firstPlaceOf(noon + Milliseconds(2)));
        QCOMPARE(positionOf(insertAt(*m_entries, next)), firstPlaceOf(noon + Milliseconds(2)) + 1);
        QCOMPARE(positionOf(neighbour), firstPlaceOf(next));
        QCOMPARE(misplaced(), QStringList());

        // Another note is no reason to move.
        show(spilt, noon, QStringLiteral("noted"));
        QCOMPARE(positionOf(spilt), firstPlaceOf(next) + 1);
    }

    void anotherTimeMovesTheEntry()
    {
        const ClientEntryId first = insertAt(*m_entries, noon);
        const ClientEntryId second = insertAt(*m_entries, noon);
        const Instant later = noon + std::chrono::hours(1);
        show(first, later);
        QCOMPARE(positionOf(first), firstPlaceOf(later));
        show(second, later);
        QCOMPARE(positionOf(second), firstPlaceOf(later) + 1);
        show(first, noon);
        QCOMPARE(positionOf(first), firstPlaceOf(noon));
        QCOMPARE(misplaced(), QStringList());
    }

    void twoConnectionsNeverCollide()
    {
        const auto other = must(Connection::open(m_world->path));
        const Account theirs = m_world->signIn(QStringLiteral("a-2"));
        EntryRepository others(*other, theirs.id);
        QList<qint64> positions;
        for (int i = 0; i < 20; ++i) {
            insertAt(*m_entries, noon);
            insertAt(others, noon, *other);
        }
        positions = must(
            selectAll(*other, QStringLiteral("SELECT position FROM entries ORDER BY position"), readNumber));
        QCOMPARE(positions.size(), 40);
        QCOMPARE(positions.first(), firstPlaceOf(noon));
        QCOMPARE(positions.last(), firstPlaceOf(noon) + 39);
    }

    /// And takes no room while it is what is shown.
    void whatTheServerHasStaysWhileAnotherIsShown()
    {
        const QString kept = QStringLiteral(
            "SELECT (server_value IS NOT NULL) + (server_recorded_at IS NOT NULL) + (server_recorded_offset "
            "IS NOT NULL) + (server_category IS NOT NULL) + (server_note IS NOT NULL) + (server_deleted IS "
            "NOT NULL) FROM entries");
        const auto keptValues = [&] { return *must(selectFirst(*m_world->connection, kept, readNumber)); };
        const ClientEntryId id = insertAt(*m_entries, noon);
        show(id, noon, QStringLiteral("before the server had it"));
        QVERIFY(!must(m_entries->find(id))->server);
        QCOMPARE(keptValues(), 0);

        const ServerState server = serverHas(1, must(m_entries->find(id))->fields);
        take(id, server);
        QCOMPARE(must(m_entries->find(id))->server, server);
        QCOMPARE(keptValues(), 0);

        EntryFields mine = fieldsWith(2, {}, QStringLiteral("mine"));
        mine.recordedAt = {noon + std::chrono::hours(1), std::chrono::minutes(30)};
        for (const bool deleted : {true, false, true}) {
            show(id, mine, deleted);
            QCOMPARE(must(m_entries->find(id))->server, server);
            QCOMPARE(must(m_entries->find(id))->fields, mine);
            QCOMPARE(keptValues(), deleted ? 6 : 5);
        }
        const ServerState newer = serverHas(2, mine);
        take(id, newer);
        QCOMPARE(must(m_entries->find(id))->server, newer);
        QCOMPARE(keptValues(), 1);
        show(id, mine, false);
        QCOMPARE(must(m_entries->find(id))->server, newer);
        QCOMPARE(keptValues(), 0);
    }

private:
    ClientEntryId insertAt(EntryRepository &entries, Instant at)
    {
        return insertAt(entries, at, *m_world->connection);
    }
    ClientEntryId insertAt(EntryRepository &entries, Instant at, Connection &connection)
    {
        Entry entry;
        entry.id = ClientEntryId::random(m_world->random);
        entry.fields = fieldsWith(1);
        entry.fields.recordedAt.instant = at;
        auto transaction = must(Transaction::begin(connection));
        must(entries.insert(transaction, entry));
        must(transaction.commit());
        return entry.id;
    }

    void show(const ClientEntryId &id, Instant at, const QString &note = {})
    {
        EntryFields fields = fieldsWith(1, note);
        fields.recordedAt.instant = at;
        show(id, fields, false);
    }
    void show(const ClientEntryId &id, const EntryFields &fields, bool deleted)
    {
        auto transaction = must(Transaction::begin(*m_world->connection));
        must(m_entries->show(transaction, id, fields, deleted));
        must(transaction.commit());
    }

    void take(const ClientEntryId &id, const ServerState &server)
    {
        auto transaction = must(Transaction::begin(*m_world->connection));
        QVERIFY(must(m_entries->takeServerState(transaction, id, server)));
        must(transaction.commit());
    }

    /// Takes every free place of a millisecond.
    void fillUp(Instant at)
    {
        must(execute(*m_world->connection, QStringLiteral(R"(WITH RECURSIVE places (place) AS (
    SELECT @at * 32768 UNION ALL SELECT place + 1 FROM places WHERE place < @at * 32768 + 32767)
INSERT INTO entries (position, account_id, local_id, value, recorded_at, recorded_offset, category, note,
    deleted, sync_state, sync_error)
SELECT place, 1, randomblob(16), 1, @at, 0, '', '', 0, 7, '' FROM places
WHERE place NOT IN (SELECT position FROM entries))"),
                     at));
    }

    /// What `verify` says of places and of the search.
    QStringList misplaced()
    {
        QStringList found;
        for (const Finding &finding : must(audit(*m_world->connection)).findings)
            if (finding.detail.contains(QLatin1String("place")) ||
                finding.detail.contains(QLatin1String("search")))
                found.append(finding.detail);
        return found;
    }

    qint64 positionOf(const ClientEntryId &id) { return must(m_entries->find(id))->position; }

    const Instant noon = fromEpochMilliseconds(1'768'305'600'000);
    std::unique_ptr<StoreWorld> m_world;
    std::unique_ptr<EntryRepository> m_entries;
};

DAYBOOK_TEST(TestEntryRepository)

} // namespace daybook::tst_recordtable

#include "tst_recordtable.moc"
