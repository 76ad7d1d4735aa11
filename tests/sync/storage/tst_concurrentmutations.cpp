#include "tests/support/testing.h"
#include "tests/sync/inmemoryserver.h"

#include <semaphore>
#include <thread>

namespace daybook::tst_concurrentmutations {

namespace {

const QString unfinishedEntries =
    QStringLiteral("SELECT DISTINCT local_entity_id FROM offline_operations WHERE state <= 5");

Result<RecordId> readEntryId(const Statement &row) { return row.id<RecordId>(0); }

/// Sends operations through two sync stores with random outcomes. Leases expire along the way, and late
/// outcomes are still recorded.
class RandomSender
{
public:
    RandomSender(StoreFixture &fixture, InMemoryServer &server)
        : m_fixture(fixture),
          m_clock(fixture.clock),
          m_server(server)
    {
    }

    /// Runs \p rounds rounds in the calling thread.
    void run(int rounds)
    {
        const std::array syncStores = {open("two"), open("three")};
        for (; rounds > 0; --rounds) {
            m_roundRequested.acquire();
            startAttempts(*syncStores[randomBelow(syncStores.size())]);
            if (!m_inFlight.isEmpty())
                finishAttempt(m_inFlight.takeAt(qsizetype(randomBelow(size_t(m_inFlight.size())))));
            m_clock.advance(std::chrono::seconds(randomBelow(20)));
            m_roundFinished.release();
        }
    }

    /// Advances by one round. The two threads run concurrently but stay within two rounds of each other;
    /// otherwise one thread would keep winning the write lock.
    void nextRound()
    {
        m_roundRequested.release();
        m_roundFinished.acquire();
    }

private:
    struct InFlightAttempt
    {
        Lease lease;
        SyncStore *syncStore;
        bool arrived;
    };

    std::unique_ptr<SyncStore> open(const char *owner)
    {
        return unwrap(
            SyncStore::open({m_fixture.path, daybookSchema(), m_fixture.account.id, &m_clock, &m_random},
                            QLatin1String(owner)));
    }

    size_t randomBelow(size_t bound) { return size_t(m_random.next64() % bound); }

    /// A request arrives immediately or never, but its response can be delayed indefinitely.
    void startAttempts(SyncStore &syncStore)
    {
        for (const Lease &lease : unwrap(syncStore.lease(6, AttemptTrigger::NewOperation)).leases) {
            if (randomBelow(4) == 0)
                m_server.editRemotely(lease.operation.recordId);
            const bool arrives = randomBelow(3) != 0;
            if (arrives)
                m_server.receive(lease.operation);
            m_inFlight.append({lease, &syncStore, arrives});
        }
    }

    void finishAttempt(const InFlightAttempt &attempt)
    {
        const auto &[lease, syncStore, arrived] = attempt;
        const bool canReject = !arrived && !m_server.hasExecuted(lease.operation);
        switch (randomBelow(10)) {
        case 0: unwrap(syncStore->releaseLeases()); break;
        case 1: break; // The outcome is never recorded.
        case 2:
            unwrap(syncStore->recordRetry(lease, attemptOutcome(AttemptResult::Unknown, clientcode::noReply),
                                          retryDelay));
            break;
        default:
            if (arrived)
                completeAttempt(m_server, *syncStore, lease);
            else if (randomBelow(2) == 0)
                unwrap(syncStore->recordImmediateRetry(lease, attemptOutcome(AttemptResult::NotReachable)));
            else if (canReject && !lease.operation.cancelRequested)
                unwrap(syncStore->recordRejected(lease, attemptOutcome(AttemptResult::Rejected)));
            else
                unwrap(syncStore->recordRetry(lease, attemptOutcome(AttemptResult::Deferred), retryDelay));
        }
    }

    static constexpr std::chrono::seconds retryDelay{10};

    const StoreFixture &m_fixture;
    SeededRandom m_random{2};
    FakeClock &m_clock;
    InMemoryServer &m_server;
    QList<InFlightAttempt> m_inFlight;
    std::counting_semaphore<> m_roundRequested{2};
    std::counting_semaphore<> m_roundFinished{2};
};

} // namespace

/// Tests that the user's last mutation wins while another thread syncs the same entries.
class TestConcurrentMutations : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void lastMutationWins();

private:
    using Step = Result<void> (EntryStore::*)();
    using Decision = Result<void> (EntryStore::*)(const RecordId &);

    void mutateRandomly();
    void edit(const RecordId &id);
    void revert(Step step);
    void drainQueue();
    std::optional<Decimal> localValue(const RecordId &id) const;

    StoreFixture m_fixture;
    InMemoryServer m_server;
    SeededRandom m_random{1};
    qint64 m_value = 0;
    /// The expected value of each entry; empty if the entry must be deleted.
    std::map<RecordId, std::optional<Decimal>> m_expected;
};

void TestConcurrentMutations::lastMutationWins()
{
    RandomSender sender(m_fixture, m_server);
    const int rounds = testSize(200, 800);
    std::thread thread([&] { sender.run(rounds); });
    for (int i = 0; i < rounds; ++i) {
        mutateRandomly();
        sender.nextRound();
    }
    thread.join();
    QCOMPARE(m_fixture.integrityViolations(), QString());

    drainQueue();
    QCOMPARE(m_fixture.integrityViolations(), QString());
    QCOMPARE(unwrap(m_fixture.store->queueSummary()).unfinished(), 0);
    for (const auto &[id, value] : m_expected)
        QCOMPARE(localValue(id), value);
    SortedValues localValues;
    for (const Entry &entry : unwrap(m_fixture.store->entries({}, {}, 10'000)))
        localValues.push_back(storedValue(entry.fields).thousandths());
    std::sort(localValues.begin(), localValues.end());
    QCOMPARE(m_server.liveValues(), localValues);
}

/// Adding, editing and deleting must succeed in every state of the queue.
void TestConcurrentMutations::mutateRandomly()
{
    std::vector<RecordId> existing;
    for (const auto &[id, value] : m_expected)
        if (value)
            existing.push_back(id);
    const auto action = existing.size() < 4 ? 0 : m_random.next64() % 16;
    if (action == 0) {
        const RecordId id = m_fixture.add(++m_value);
        m_expected[id] = storedValue(fieldsWith(m_value));
        return;
    }
    const RecordId id = existing[m_random.next64() % existing.size()];
    switch (action) {
    case 1:
        unwrap(m_fixture.store->remove({id}));
        m_expected[id].reset();
        break;
    case 2:
    case 3: revert(&EntryStore::undo); break;
    case 4: revert(&EntryStore::redo); break;
    case 5:
        if (m_fixture.store->discardChange(id))
            m_expected.erase(id); // The result depends on the server state.
        break;
    case 6: (void)m_fixture.store->sendAsNew(id); break;
    case 7: (void)m_fixture.store->retryChange(id); break;
    default: edit(id);
    }
}

/// Changes only the value, because the simulated remote device changes the note.
void TestConcurrentMutations::edit(const RecordId &id)
{
    const Entry entry = unwrap(m_fixture.store->entry(id));
    EntryFields fields = entry.fields;
    fields.values = fieldsWith(++m_value).values;
    unwrap(m_fixture.edit(id, fields));
    m_expected[id] = storedValue(fields);
}

void TestConcurrentMutations::revert(Step step)
{
    QList<RecordId> changedEntryIds;
    const auto connection =
        connect(m_fixture.store.get(), &EntryStore::recordsChanged, this,
                [&changedEntryIds](const QList<RecordId> &ids) { changedEntryIds = ids; });
    const auto stepResult = (m_fixture.store.get()->*step)();
    disconnect(connection);
    if (!stepResult)
        QCOMPARE(stepResult.error().kind, ErrorKind::Stale);
    for (const RecordId &id : std::as_const(changedEntryIds))
        m_expected[id] = localValue(id);
}

/// Sends all operations without faults and resolves conflicts in favor of the local state.
void TestConcurrentMutations::drainQueue()
{
    for (;;) {
        m_fixture.clock.advance(leaseDuration);
        unwrap(m_fixture.syncStore->clearBackoff());
        for (const RecordId &id : unwrap(selectAll(*m_fixture.connection, unfinishedEntries, readEntryId)))
            if (!m_fixture.store->sendAsNew(id))
                (void)m_fixture.store->retryChange(id);
        const auto leases = unwrap(m_fixture.syncStore->lease(100, AttemptTrigger::Manual)).leases;
        if (leases.isEmpty())
            return;
        for (const Lease &lease : leases)
            completeAttempt(m_server, *m_fixture.syncStore, lease);
    }
}

std::optional<Decimal> TestConcurrentMutations::localValue(const RecordId &id) const
{
    const auto entry = m_fixture.store->entry(id);
    return entry && !entry->deleted ? std::optional(storedValue(entry->fields)) : std::nullopt;
}

DAYBOOK_TEST(TestConcurrentMutations)

} // namespace daybook::tst_concurrentmutations

#include "tst_concurrentmutations.moc"
