#include "tests/support/testing.h"
#include "tests/sync/inmemoryserver.h"

#include <rapidcheck.h>

namespace daybook::tst_undoproperties {

namespace {

namespace gen = rc::gen;

/// Simulates a user and a sync worker, and compares undo and redo with a stack of snapshots.
class UndoScenario
{
public:
    UndoScenario()
    {
        for (qint64 value = 1; value <= 3; ++value)
            fixture.add(value);
        drain();
        fixture.store = unwrap(EntryStore::open(fixture.handle()));
    }

    /// Performs the user action selected by \p action on the entry selected by \p target.
    void performUserAction(int action, size_t target)
    {
        const QList<Entry> entries = unwrap(fixture.store->entries({}, {}, 1000));
        if (action < 2 || (action < 6 && entries.isEmpty())) {
            mutate([this] { fixture.add(++m_value); });
            return;
        }
        switch (action) {
        case 2:
        case 3: {
            const RecordId id = entries[qsizetype(target) % entries.size()].id;
            return mutate([&] { unwrap(fixture.edit(id, fieldsWith(++m_value))); });
        }
        case 4: {
            const RecordId id = entries[qsizetype(target) % entries.size()].id;
            return mutate([&] { unwrap(fixture.store->remove({id})); });
        }
        case 5: {
            QList<RecordId> ids;
            for (const Entry &entry : entries)
                ids.append(entry.id);
            return mutate([&] { unwrap(fixture.store->remove(ids.mid(qsizetype(target) % ids.size()))); });
        }
        case 6: return redo();
        default: return undo();
        }
    }

    /// Finishes an attempt that is in flight, or acquires new leases if there is none.
    void performSyncAction(int variant)
    {
        if (m_leases.isEmpty()) {
            m_leases = unwrap(fixture.syncStore->lease(1 + variant % 3, AttemptTrigger::NewOperation)).leases;
            return;
        }
        const Lease lease = m_leases.takeFirst();
        SyncStore &syncStore = *fixture.syncStore;
        switch (variant) {
        case 0:
            unwrap(syncStore.recordImmediateRetry(lease, attemptOutcome(AttemptResult::NotReachable)));
            break;
        case 1:
            unwrap(syncStore.recordRetry(lease, attemptOutcome(AttemptResult::Deferred), retryDelay));
            break;
        case 3: server.execute(lease.operation); [[fallthrough]]; // The response is lost.
        case 2:
            unwrap(syncStore.recordRetry(lease, attemptOutcome(AttemptResult::Unknown, clientcode::noReply),
                                         retryDelay));
            break;
        case 4:
            if (!server.hasExecuted(lease.operation)) {
                unwrap(
                    syncStore.recordRejected(lease, attemptOutcome(AttemptResult::Rejected, rejectionCode)));
                break;
            }
            [[fallthrough]];
        default: acknowledge(lease);
        }
        fixture.clock.advance(retryDelay / 2);
    }

    /// Sends operations until the queue is empty.
    void drain()
    {
        for (;;) {
            unwrap(fixture.store->retryRejectedChanges(rejectionCode));
            unwrap(fixture.syncStore->clearBackoff());
            if (m_leases.isEmpty())
                m_leases = unwrap(fixture.syncStore->lease(6, AttemptTrigger::Manual)).leases;
            if (m_leases.isEmpty())
                return;
            const Lease lease = m_leases.takeFirst();
            acknowledge(lease);
        }
    }

    void undo() { revert(m_undo, m_redo, &EntryStore::undo); }
    void redo() { revert(m_redo, m_undo, &EntryStore::redo); }
    bool canUndo() const { return fixture.store->undoState().undo.has_value(); }

    SortedValues localValues() const
    {
        SortedValues values;
        for (const Entry &entry : unwrap(fixture.store->entries({}, {}, 1000)))
            values.push_back(storedValue(entry.fields).thousandths());
        std::sort(values.begin(), values.end());
        return values;
    }

    StoreFixture fixture;
    InMemoryServer server;

private:
    /// No other device writes, so the server must accept every operation.
    void acknowledge(const Lease &lease)
    {
        const InMemoryServer::Response response = server.execute(lease.operation);
        RC_ASSERT(response.accepted);
        fixture.acknowledge(lease, response.entry);
    }

    template<typename Work>
    void mutate(const Work &work)
    {
        m_undo.push_back(localValues());
        m_redo.clear();
        work();
    }

    void revert(std::vector<SortedValues> &from, std::vector<SortedValues> &to,
                Result<void> (EntryStore::*step)())
    {
        const SortedValues before = localValues();
        const auto done = (fixture.store.get()->*step)();
        if (from.empty()) {
            RC_ASSERT(!done.has_value() && localValues() == before);
            return;
        }
        RC_ASSERT(done.has_value());
        RC_ASSERT(localValues() == from.back());
        from.pop_back();
        to.push_back(before);
    }

    static constexpr std::chrono::seconds retryDelay{10};
    const QString rejectionCode = QStringLiteral("VALIDATION_FAILED");

    QList<Lease> m_leases;
    qint64 m_value = 10;
    std::vector<SortedValues> m_undo;
    std::vector<SortedValues> m_redo;
};

using Steps = std::vector<std::pair<int, int>>;

} // namespace

/// Tests undo and redo with random sequences of mutations.
class TestUndoProperties : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void undoOfUnsentChangesSendsNothing();
    void undoConvergesDuringSync();
};

void TestUndoProperties::undoOfUnsentChangesSendsNothing()
{
    const bool hasPassed = rc::check("undoing unsent changes leaves nothing to send", [] {
        UndoScenario scenario;
        const auto read = [&scenario] { return unwrap(scenario.fixture.store->entries({}, {}, 1000)); };
        const QList<Entry> initial = read();
        for (const auto &[action, target] :
             *gen::container<Steps>(gen::pair(gen::inRange(0, 10), gen::inRange(0, 50))))
            scenario.performUserAction(action, size_t(target));
        const SortedValues finalValues = scenario.localValues();
        int undone = 0;
        for (; scenario.canUndo(); ++undone)
            scenario.undo();
        RC_ASSERT(read().size() == initial.size());
        for (const Entry &entry : initial)
            RC_ASSERT(unwrap(scenario.fixture.store->entry(entry.id)) == entry);
        RC_ASSERT(unwrap(scenario.fixture.syncStore->lease(6, AttemptTrigger::Manual)).leases.isEmpty());
        for (; undone > 0; --undone)
            scenario.redo();
        RC_ASSERT(scenario.localValues() == finalValues);
        RC_ASSERT(scenario.fixture.integrityViolations().toStdString() == "");
    });
    QVERIFY(hasPassed);
}

void TestUndoProperties::undoConvergesDuringSync()
{
    const bool hasPassed = rc::check("undo and redo restore earlier states, and the server converges", [] {
        UndoScenario scenario;
        const SortedValues initial = scenario.localValues();
        for (const auto &[action, target] :
             *gen::container<Steps>(gen::pair(gen::inRange(0, 18), gen::inRange(0, 50)))) {
            if (action < 10)
                scenario.performUserAction(action, size_t(target));
            else
                scenario.performSyncAction(target % 8);
            RC_ASSERT(scenario.fixture.integrityViolations().toStdString() == "");
        }
        if (*gen::arbitrary<bool>()) {
            scenario.drain();
            RC_ASSERT(scenario.server.liveValues() == scenario.localValues());
        }
        while (scenario.canUndo()) {
            scenario.undo();
            scenario.drain();
        }
        scenario.drain(); // The steps may have undone everything already.
        RC_ASSERT(scenario.localValues() == initial);
        RC_ASSERT(scenario.server.liveValues() == initial);
        RC_ASSERT(scenario.fixture.integrityViolations().toStdString() == "");
    });
    QVERIFY(hasPassed);
}

DAYBOOK_TEST(TestUndoProperties)

} // namespace daybook::tst_undoproperties

#include "tst_undoproperties.moc"
