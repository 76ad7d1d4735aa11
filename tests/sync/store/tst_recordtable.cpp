#include "sync/store/recordtable.h"

#include "tests/support/storefixture.h"
#include "tests/support/testing.h"

#include <algorithm>

namespace daybook::tst_recordtable {

namespace {

constexpr qint64 positionsPerMillisecond = 32768;

qint64 firstPositionOf(Instant at) { return toEpochMilliseconds(at) * positionsPerMillisecond; }

} // namespace

/// Tests the assignment of positions and the storage of the server state.
class TestRecordTable : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<StoreFixture>();
        m_entries = std::make_unique<RecordTable>(*m_fixture->connection, m_fixture->account.id);
    }

    void assignsAscendingPositionsWithinMillisecond()
    {
        for (int i = 0; i < 3; ++i)
            QCOMPARE(positionOf(insertAt(*m_entries, noon)), firstPositionOf(noon) + i);
    }

    void assignsPositionForAnyTime_data()
    {
        QTest::addColumn<qint64>("milliseconds");
        QTest::newRow("earliest") << qint64(-62'135'596'800'000);
        QTest::newRow("before 1970") << qint64(-1);
        QTest::newRow("1970") << qint64(0);
        QTest::newRow("latest") << qint64(253'402'300'799'999);
    }
    void assignsPositionForAnyTime()
    {
        QFETCH(qint64, milliseconds);
        const Instant at = fromEpochMilliseconds(milliseconds);
        const qint64 first = positionOf(insertAt(*m_entries, at));
        QCOMPARE(first / positionsPerMillisecond, milliseconds);
        QCOMPARE(positionOf(insertAt(*m_entries, at)), first + 1);
        QCOMPARE(positionViolations(), QStringList());
    }

    void overflowsIntoNextMillisecond()
    {
        const Instant next = noon + Milliseconds(1);
        const ClientEntryId neighbor = insertAt(*m_entries, next);
        fillMillisecond(noon);
        const ClientEntryId overflowed = insertAt(*m_entries, noon);
        QCOMPARE(positionOf(overflowed), firstPositionOf(next) + 1);
        fillMillisecond(next);
        QCOMPARE(positionOf(insertAt(*m_entries, noon)), firstPositionOf(noon + Milliseconds(2)));
        QCOMPARE(positionOf(insertAt(*m_entries, next)), firstPositionOf(noon + Milliseconds(2)) + 1);
        QCOMPARE(positionOf(neighbor), firstPositionOf(next));
        QCOMPARE(positionViolations(), QStringList());

        // Changing the note keeps the position.
        updateLocalState(overflowed, noon, QStringLiteral("noted"));
        QCOMPARE(positionOf(overflowed), firstPositionOf(next) + 1);
    }

    void timeChangeUpdatesPosition()
    {
        const ClientEntryId first = insertAt(*m_entries, noon);
        const ClientEntryId second = insertAt(*m_entries, noon);
        const Instant later = noon + std::chrono::hours(1);
        updateLocalState(first, later);
        QCOMPARE(positionOf(first), firstPositionOf(later));
        updateLocalState(second, later);
        QCOMPARE(positionOf(second), firstPositionOf(later) + 1);
        updateLocalState(first, noon);
        QCOMPARE(positionOf(first), firstPositionOf(noon));
        QCOMPARE(positionViolations(), QStringList());
    }

    void positionsAreUniqueAcrossConnections()
    {
        const auto other = unwrap(Connection::open(m_fixture->path));
        const Account otherAccount = m_fixture->signIn(QStringLiteral("a-2"));
        RecordTable otherEntries(*other, otherAccount.id);
        QList<qint64> positions;
        for (int i = 0; i < 20; ++i) {
            insertAt(*m_entries, noon);
            insertAt(otherEntries, noon, *other);
        }
        positions = unwrap(
            selectAll(*other, QStringLiteral("SELECT position FROM entries ORDER BY position"), readNumber));
        QCOMPARE(positions.size(), 40);
        QCOMPARE(positions.first(), firstPositionOf(noon));
        QCOMPARE(positions.last(), firstPositionOf(noon) + 39);
    }

    /// Also checks that a server_* column is NULL while it equals the local value.
    void preservesServerStateAcrossLocalChanges()
    {
        const QString sql = QStringLiteral(
            "SELECT (server_value IS NOT NULL) + (server_recorded_at IS NOT NULL) + (server_recorded_offset "
            "IS NOT NULL) + (server_category IS NOT NULL) + (server_note IS NOT NULL) + (server_deleted IS "
            "NOT NULL) FROM entries");
        const auto storedServerColumns = [&] {
            return *unwrap(selectFirst(*m_fixture->connection, sql, readNumber));
        };
        const ClientEntryId id = insertAt(*m_entries, noon);
        updateLocalState(id, noon, QStringLiteral("before the server had it"));
        QVERIFY(!unwrap(m_entries->find(id))->server);
        QCOMPARE(storedServerColumns(), 0);

        const ServerState server = makeServerState(1, unwrap(m_entries->find(id))->fields);
        updateServerState(id, server);
        QCOMPARE(unwrap(m_entries->find(id))->server, server);
        QCOMPARE(storedServerColumns(), 0);

        EntryFields local = fieldsWith(2, {}, QStringLiteral("mine"));
        local.recordedAt = {noon + std::chrono::hours(1), std::chrono::minutes(30)};
        for (const bool deleted : {true, false, true}) {
            updateLocalState(id, local, deleted);
            QCOMPARE(unwrap(m_entries->find(id))->server, server);
            QCOMPARE(unwrap(m_entries->find(id))->fields, local);
            QCOMPARE(storedServerColumns(), deleted ? 6 : 5);
        }
        const ServerState newer = makeServerState(2, local);
        updateServerState(id, newer);
        QCOMPARE(unwrap(m_entries->find(id))->server, newer);
        QCOMPARE(storedServerColumns(), 1);
        updateLocalState(id, local, false);
        QCOMPARE(unwrap(m_entries->find(id))->server, newer);
        QCOMPARE(storedServerColumns(), 0);
    }

private:
    ClientEntryId insertAt(RecordTable &entries, Instant at)
    {
        return insertAt(entries, at, *m_fixture->connection);
    }
    ClientEntryId insertAt(RecordTable &entries, Instant at, Connection &connection)
    {
        Entry entry;
        entry.id = ClientEntryId::random(m_fixture->random);
        entry.fields = fieldsWith(1);
        entry.fields.recordedAt.instant = at;
        auto transaction = unwrap(Transaction::begin(connection));
        unwrap(entries.insert(transaction, entry));
        unwrap(transaction.commit());
        return entry.id;
    }

    void updateLocalState(const ClientEntryId &id, Instant at, const QString &note = {})
    {
        EntryFields fields = fieldsWith(1, note);
        fields.recordedAt.instant = at;
        updateLocalState(id, fields, false);
    }
    void updateLocalState(const ClientEntryId &id, const EntryFields &fields, bool deleted)
    {
        auto transaction = unwrap(Transaction::begin(*m_fixture->connection));
        unwrap(m_entries->updateLocalState(transaction, id, fields, deleted));
        unwrap(transaction.commit());
    }

    void updateServerState(const ClientEntryId &id, const ServerState &server)
    {
        auto transaction = unwrap(Transaction::begin(*m_fixture->connection));
        QVERIFY(unwrap(m_entries->updateServerState(transaction, id, server)));
        unwrap(transaction.commit());
    }

    /// Occupies every free position of the millisecond \p at.
    void fillMillisecond(Instant at)
    {
        unwrap(execute(*m_fixture->connection, QStringLiteral(R"(WITH RECURSIVE places (place) AS (
    SELECT @at * 32768 UNION ALL SELECT place + 1 FROM places WHERE place < @at * 32768 + 32767)
INSERT INTO entries (position, account_id, local_id, value, recorded_at, recorded_offset, category, note,
    deleted, sync_state, sync_error)
SELECT place, 1, randomblob(16), 1, @at, 0, '', '', 0, 7, '' FROM places
WHERE place NOT IN (SELECT position FROM entries))"),
                       at));
    }

    /// Returns the integrity violations that concern positions or the search index.
    QStringList positionViolations()
    {
        QStringList details;
        for (const Violation &violation : unwrap(checkIntegrity(*m_fixture->connection)).violations)
            if (violation.detail.contains(QLatin1String("position")) ||
                violation.detail.contains(QLatin1String("search")))
                details.append(violation.detail);
        return details;
    }

    qint64 positionOf(const ClientEntryId &id) { return unwrap(m_entries->find(id))->position; }

    const Instant noon = fromEpochMilliseconds(1'768'305'600'000);
    std::unique_ptr<StoreFixture> m_fixture;
    std::unique_ptr<RecordTable> m_entries;
};

DAYBOOK_TEST(TestRecordTable)

} // namespace daybook::tst_recordtable

#include "tst_recordtable.moc"
