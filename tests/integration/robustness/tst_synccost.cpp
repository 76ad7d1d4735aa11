#include "models/store/bulkeditor.h"
#include "sync/internal/protocol/batchmessages.h"
#include "sync/storage/maintenance/housekeeping.h"
#include "tests/integration/robustness/inprocesssystem.h"
#include "tests/support/testing.h"

#include <sqlite3.h>

#include <mutex>

#define VERIFY_BETWEEN(value, lowest, highest)                                                               \
    QVERIFY2((value) >= (lowest) && (value) <= (highest), QByteArray::number(double(value)).constData())

namespace daybook::tst_synccost {

using namespace std::chrono_literals;

namespace {

/// The work that SQLite has done in one database.
struct Cost
{
    double statements = 0;
    double commits = 0; ///< only those that have written a page
    double pages = 0;   ///< written to the WAL
};

/// Counts the work of all SQLite connections that this process opens while the meter exists.
class CostMeter
{
public:
    enum Side { Client, Server };

    CostMeter() { sqlite3_auto_extension(reinterpret_cast<void (*)()>(&attach)); }
    ~CostMeter() { sqlite3_reset_auto_extension(); }
    Q_DISABLE_COPY_MOVE(CostMeter)

    /// Returns the cost since the last call, divided by \p divisor.
    static Cost take(Side side, double divisor = 1)
    {
        const std::lock_guard lock(s_mutex);
        const Cost cost = std::exchange(s_costs.at(side), {});
        return {cost.statements / divisor, cost.commits / divisor, cost.pages / divisor};
    }

private:
    static int attach(sqlite3 *connection, char **, const sqlite3_api_routines *)
    {
        return sqlite3_trace_v2(connection, SQLITE_TRACE_PROFILE, &countStatement, connection);
    }

    static int countStatement(unsigned, void *context, void *, void *)
    {
        auto *connection = static_cast<sqlite3 *>(context);
        int pages = 0;
        int unused = 0;
        sqlite3_db_status(connection, SQLITE_DBSTATUS_CACHE_WRITE, &pages, &unused, 1);
        const bool isServer =
            QByteArrayView(sqlite3_db_filename(connection, "main")).endsWith("server.sqlite");
        const bool isCommit = sqlite3_get_autocommit(connection) != 0;
        const std::lock_guard lock(s_mutex);
        Cost &cost = s_costs.at(isServer ? Server : Client);
        cost.statements += 1;
        cost.commits += isCommit && pages > 0 ? 1 : 0;
        cost.pages += pages;
        return 0;
    }

    static inline std::mutex s_mutex;
    static inline std::array<Cost, 2> s_costs;
};

} // namespace

/// Counts the statements, commits, pages and downloads of a sync with the real server. The limits are
/// slightly above the current counts; see performance.md.
class TestSyncCost : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_seed = SeededServer::create(); }
    void init()
    {
        m_system = std::make_unique<InProcessSystem>(m_seed);
        m_downloadedCount = 0;
        m_system->network = [this](const TransportRequest &request) { return forward(request); };
    }
    void cleanup()
    {
        QCOMPARE(m_system->violations(), QStringList());
        m_system.reset();
    }

    void saveIsOneCommit()
    {
        addEntries(client(), 1);
        resetCosts();
        addEntries(client(), 100);
        const Cost cost = CostMeter::take(CostMeter::Client, 100);
        QCOMPARE(cost.statements, 5); // One of them reads the last sequence number.
        QCOMPARE(cost.commits, 1);
        VERIFY_BETWEEN(cost.pages, 1, 9);
    }

    void pushIsOneCommitPerBatch()
    {
        constexpr int batchCount = 20;
        constexpr int addedCount = (batchCount + 1) * maximumBatchOperations + 1;
        addEntries(client(), addedCount);
        start(client());
        for (int i = 0; i < 2; ++i) // The probe and the first batch are sent alone.
            client().transport->respondToLast(forward(client().transport->lastRequest()));
        resetCosts();
        client().serve();
        QCOMPARE(client().summary().unfinished(), 0);

        const Cost clientCost = CostMeter::take(CostMeter::Client, batchCount);
        const Cost serverCost = CostMeter::take(CostMeter::Server, batchCount);
        VERIFY_BETWEEN(clientCost.statements, 1, 40);
        VERIFY_BETWEEN(clientCost.commits, 1, 1.1);
        VERIFY_BETWEEN(clientCost.pages / maximumBatchOperations, 0.01, 0.7);
        VERIFY_BETWEEN(serverCost.statements, 1, 40);
        QCOMPARE(serverCost.commits, 1);
        VERIFY_BETWEEN(serverCost.pages / maximumBatchOperations, 0.01, 0.5);
        QCOMPARE(m_downloadedCount, 1); // Only the probe, which was not part of a batch.

        SyncFixture newDevice;
        start(newDevice);
        resetCosts();
        newDevice.serve();
        const qsizetype entryCount = newDevice.store->entryIds().value().size();
        QCOMPARE(entryCount, addedCount);
        const Cost downloadCost = CostMeter::take(CostMeter::Client);
        VERIFY_BETWEEN(downloadCost.statements / double(entryCount), 0.01, 0.12);
        QCOMPARE(downloadCost.commits, 3); // One for each page.
        VERIFY_BETWEEN(downloadCost.pages / double(entryCount), 0.01, 0.09);
    }

    void housekeepingAfterSyncIsBatched()
    {
        constexpr int count = 2000;
        addEntries(client(), count, QString(1000, u'x'));
        start(client());
        client().serve();
        const DatabaseHandle database = client().store->handle();
        resetCosts();
        QVERIFY(purgeExpiredData(database, {}).has_value());
        const Cost idleCost = CostMeter::take(CostMeter::Client);
        VERIFY_BETWEEN(idleCost.statements, 1, 50);
        QCOMPARE(idleCost.commits, 0);

        client().clock.advance(8 * 24h);
        QVERIFY(purgeExpiredData(database, {}).has_value());
        const Cost cost = CostMeter::take(CostMeter::Client, count);
        QCOMPARE(client().store->metrics()->operations.value(OperationState::Done), 0);
        VERIFY_BETWEEN(cost.statements, 0.01, 1.5);
        VERIFY_BETWEEN(cost.commits, 0.001, 0.01); // Releasing each free page by itself would exceed this.
        VERIFY_BETWEEN(cost.pages, 0.01, 1);
    }

    void bulkChangeTakesFewStatementsPerEntry_data()
    {
        QTest::addColumn<bool>("isDeletion");
        QTest::newRow("edit") << false;
        QTest::newRow("deletion") << true;
    }

    void bulkChangeTakesFewStatementsPerEntry()
    {
        QFETCH(const bool, isDeletion);
        constexpr int count = 1000;
        SyncFixture otherDevice;
        addEntries(client(), count);
        for (SyncFixture *device : {&client(), &otherDevice}) {
            start(*device);
            device->serve();
        }
        const auto store = EntryStore::open(client().store->handle()).value();
        const auto syncCost = [](SyncFixture &device) {
            device.worker->syncNow();
            device.serve();
            return CostMeter::take(CostMeter::Client, count);
        };
        const QList<RecordId> ids = store->entryIds().value();
        resetCosts();

        // Each entry needs an update. Its revision and its operation share statements with other entries.
        QVERIFY((isDeletion ? store->remove(ids) : BulkEditor(*store).setLabel(ids, QStringLiteral("a")))
                    .has_value());
        const Cost changeCost = CostMeter::take(CostMeter::Client, count);
        VERIFY_BETWEEN(changeCost.statements, 1, 1.25);

        // The feed repeats a device's own deletions.
        const Cost pushCost = syncCost(client());
        QCOMPARE(client().summary().unfinished(), 0);
        VERIFY_BETWEEN(pushCost.statements, 0.1, isDeletion ? 2.9 : 0.7);
        VERIFY_BETWEEN(pushCost.commits, 0.01, 0.025);

        const Cost downloadCost = syncCost(otherDevice);
        QCOMPARE(otherDevice.store->entryIds().value().size(), isDeletion ? 0 : count);
        VERIFY_BETWEEN(downloadCost.statements, 1, isDeletion ? 6.2 : 5.2);

        resetCosts();
        QVERIFY(store->undo().has_value());
        const Cost undoCost = CostMeter::take(CostMeter::Client, count);
        VERIFY_BETWEEN(undoCost.statements, 1, isDeletion ? 6.3 : 1.25);
    }

    void skipsOnlyOwnChanges()
    {
        SyncFixture otherDevice;
        addEntries(client(), 301);
        start(client());
        int requestCount = 0;
        client().entryHandler = [&](const TransportRequest &request) {
            if (++requestCount == 3) { // After the probe and the first batch.
                otherDevice.clock.advance(1h);
                addEntries(otherDevice, 5);
                start(otherDevice);
                otherDevice.serve();
                m_downloadedCount = 0;
            }
            return forward(request);
        };
        client().serve();
        QCOMPARE(client().store->entryIds().value().size(), 306);
        QCOMPARE(m_downloadedCount, 106); // The last two batches form the longest range.

        client().worker->syncNow();
        client().serve();
        QCOMPARE(m_downloadedCount, 106);
    }

    void finishesOnSlowConnection_data()
    {
        QTest::addColumn<int>("bytesPerSecond");
        QTest::newRow("64 kbit/s") << 8000;
        QTest::newRow("8 kbit/s") << 1000;
    }

    /// Neither a full batch nor a full page of these entries can be transferred in time.
    void finishesOnSlowConnection()
    {
        QFETCH(const int, bytesPerSecond);
        SyncFixture newDevice;
        SyncFixture *device = &client();
        int timeoutCount = 0;
        m_system->network = [&](const TransportRequest &request) {
            const auto durationOf = [&](const QByteArray &body) {
                return 1000ms * body.size() / bytesPerSecond;
            };
            const bool isUploadLate = durationOf(request.body) > 10s;
            const TransportReply reply =
                isUploadLate ? problemReply(408, "REQUEST_TIMEOUT") : forward(request);
            const Milliseconds duration =
                std::min<Milliseconds>(durationOf(request.body), 10s) + durationOf(reply.body);
            device->clock.advance(std::min(duration, request.timeout));
            timeoutCount += isUploadLate || duration > request.timeout ? 1 : 0;
            return duration > request.timeout ? timeoutReply() : reply;
        };
        addEntries(client(), 200, QString(2000, u'x'));
        for (SyncFixture *current : {&client(), &newDevice}) {
            device = current;
            timeoutCount = 0;
            start(*device);
            device->runFor(2h);
            QCOMPARE(device->summary().unfinished(), 0);
            QCOMPARE(device->store->entryIds().value().size(), 200);
            // Six halvings reduce a batch to one operation, and parallel requests time out together.
            VERIFY_BETWEEN(timeoutCount, 1, 6 * maxConcurrentRequests);
        }
    }

private:
    SyncFixture &client() { return m_system->client; }

    static void resetCosts()
    {
        CostMeter::take(CostMeter::Client);
        CostMeter::take(CostMeter::Server);
    }

    /// Advances the clock for each entry, so that the record ids are ordered as in real use.
    static void addEntries(SyncFixture &device, int count,
                           const QString &note = QStringLiteral("after breakfast"))
    {
        static SeededRandom otherRandom(8);
        // Otherwise, all devices would generate the same ids.
        device.random = SeededRandom(otherRandom.next64());
        for (int i = 0; i < count; ++i) {
            device.clock.advance(1ms);
            QVERIFY(device.records()
                        .create(entryCollection().name,
                                EntryFields{defaultTracker().id, OffsetDateTime{device.clock.now(), {}},
                                            valuesInThousandths(0), note})
                        .has_value());
        }
    }

    TransportReply forward(const TransportRequest &request)
    {
        TransportReply reply = m_system->forward(request);
        if (const auto page = parseChangePage(daybookSchema(), reply))
            m_downloadedCount += std::ssize(page->changes);
        return reply;
    }

    /// Starts a worker for \p device that sends batches to the server.
    void start(SyncFixture &device)
    {
        device.tokens->tokens = client().tokens->tokens;
        device.entryHandler = device.changesHandler = m_system->network;
        device.start();
        device.transport->isBatchingEnabled = true;
    }

    CostMeter m_meter;
    SeededServer m_seed;
    std::unique_ptr<InProcessSystem> m_system;
    qsizetype m_downloadedCount = 0;
};

DAYBOOK_TEST(TestSyncCost)

} // namespace daybook::tst_synccost

#include "tst_synccost.moc"
