#include "tests/support/testing.h"
#include "tests/sync/inmemoryserver.h"

#include <rapidcheck.h>

namespace daybook::tst_queueproperties {

namespace {

namespace gen = rc::gen;
using std::chrono::hours;
using std::chrono::seconds;

/// An SQL trigger that detects a forbidden change to an operation's row.
struct ViolationTrigger
{
    const char *event;
    QString condition;
    const char *message;
};

/// Returns the pairs of states that canTransition() allows, plus unchanged states, as an SQL list.
QString allowedTransitions()
{
    QStringList pairs;
    for (const OperationState from : allOperationStates)
        for (const OperationState to : allOperationStates)
            if (from == to || canTransition(from, to))
                pairs.append(
                    QStringLiteral("(%1, %2)").arg(static_cast<int>(from)).arg(static_cast<int>(to)));
    return pairs.join(QLatin1String(", "));
}

/// Installs triggers that log every forbidden change, including changes that last only within a transaction.
void installViolationTriggers(Connection &connection)
{
    const ViolationTrigger triggers[] = {
        {"INSERT", QStringLiteral("new.state <> 0"), "'inserted in state ' || new.state"},
        {"DELETE",
         QStringLiteral("NOT EXISTS (SELECT 1 FROM finished_operations WHERE seq = old.seq AND (old.state, "
                        "state) IN (VALUES %1))")
             .arg(allowedTransitions()),
         "'left the queue in state ' || old.state"},
        {"UPDATE", QStringLiteral("(old.state, new.state) NOT IN (VALUES %1)").arg(allowedTransitions()),
         "old.state || ' changed to ' || new.state"},
        {"UPDATE",
         QStringLiteral(
             "(old.seq, old.operation_id, old.account_id, old.local_entity_id, old.operation_type) "
             "IS NOT "
             "(new.seq, new.operation_id, new.account_id, new.local_entity_id, new.operation_type)"),
         "'identity changed'"},
        {"UPDATE",
         QStringLiteral(
             "old.first_attempt_at IS NOT NULL AND (old.first_attempt_at, old.payload_version, "
             "old.payload_json, old.payload_fingerprint, old.base_version) IS NOT "
             "(new.first_attempt_at, new.payload_version, new.payload_json, new.payload_fingerprint, "
             "new.base_version)"),
         "'modified after it was sent'"},
    };
    unwrap(execute(connection, QStringLiteral("CREATE TABLE violations (message TEXT)")));
    int number = 0;
    for (const auto &[event, condition, message] : triggers)
        unwrap(execute(
            connection,
            QStringLiteral("CREATE TRIGGER violation_%1 AFTER %2 ON offline_operations WHEN %3 "
                           "BEGIN INSERT INTO violations VALUES (%4); END")
                .arg(QString::number(++number), QLatin1String(event), condition, QLatin1String(message))));
}

/// Simulates a user, two sync workers, another device and clock changes.
class RandomScenario
{
public:
    RandomScenario() { installViolationTriggers(*fixture.connection); }

    /// Performs one step. \p action selects its kind, \p target the entry or attempt, and \p variant the
    /// details.
    void step(int action, size_t target, int variant)
    {
        if (action < 5)
            performUserAction(target, variant);
        else if (action < 10)
            acquireLeases(variant);
        else if (action < 14)
            fixture.clock.advance(variant % 2 == 0 ? retryDelay : leaseDuration);
        else if (action < 16 || m_attempts.isEmpty())
            performExternalEvent(target, variant);
        else
            finishAttempt(m_attempts.takeAt(qsizetype(target) % m_attempts.size()), variant);
    }

    QString violations() const
    {
        const QString sql = QStringLiteral("SELECT group_concat(message, '; ') FROM violations");
        return unwrap(selectFirst(*fixture.connection, sql, readText)).value_or(QString());
    }

    /// Returns the number of deleted entries whose deletion is queued behind a rejected operation.
    qint64 blockedDeletionCount() const
    {
        return fixture.queryNumber(QStringLiteral(
            "SELECT count(*) FROM offline_operations o JOIN entries e ON e.local_id = o.local_entity_id "
            "WHERE e.deleted = 1 AND o.state = 3 AND o.operation_type <> 3"));
    }

    StoreFixture fixture;

private:
    struct Attempt
    {
        Lease lease;
        SyncStore *syncStore;
    };

    void performUserAction(size_t target, int variant)
    {
        EntryStore &store = *fixture.store;
        if (variant == 0 || m_ids.isEmpty()) {
            m_ids.append(fixture.add(++m_value));
            return;
        }
        const RecordId id = entry(target);
        switch (variant) {
        case 1: return expectSuccessOrStale(store.remove({id}));
        case 2: return expectSuccessOrStale(store.retryChange(id));
        case 3: return expectSuccessOrStale(store.discardChange(id));
        case 4: return expectSuccessOrStale(store.sendAsNew(id));
        case 5: return expectSuccessOrStale(target % 2 == 0 ? store.undo() : store.redo());
        default:
            if (store.entry(id))
                expectSuccessOrStale(fixture.edit(id, fieldsWith(++m_value)));
        }
    }

    /// Picks one of the last four entries, so that each entry receives many actions.
    RecordId entry(size_t target) const
    {
        return m_ids[std::max(m_ids.size() - 1 - qsizetype(target % 4), qsizetype(0))];
    }

    /// A random user action may not apply to the entry's current state.
    void expectSuccessOrStale(const Result<void> &done)
    {
        if (!done)
            RC_ASSERT(done.error().kind == ErrorKind::Stale || done.error().kind == ErrorKind::NotFound);
    }

    void acquireLeases(int variant)
    {
        SyncStore *syncStore = variant % 2 == 0 ? fixture.syncStore.get() : m_other.get();
        for (const Lease &lease :
             unwrap(syncStore->lease(1 + variant % 3, AttemptTrigger::NewOperation)).leases)
            m_attempts.append({lease, syncStore});
    }

    /// Records an outcome for \p attempt, whose lease may have been lost.
    void finishAttempt(const Attempt &attempt, int variant)
    {
        const auto &[lease, syncStore] = attempt;
        switch (variant) {
        case 0:
            unwrap(syncStore->recordImmediateRetry(lease, attemptOutcome(AttemptResult::NotReachable)));
            break;
        case 1:
            unwrap(syncStore->recordRetry(lease, attemptOutcome(AttemptResult::Deferred), retryDelay));
            break;
        case 2: m_server.receive(lease.operation); [[fallthrough]]; // The response is lost.
        case 3:
            unwrap(syncStore->recordRetry(lease, attemptOutcome(AttemptResult::Unknown, clientcode::noReply),
                                          retryDelay));
            break;
        default:
            if (m_isRejecting && !lease.operation.cancelRequested && !m_server.hasExecuted(lease.operation))
                unwrap(syncStore->recordRejected(lease, attemptOutcome(AttemptResult::Rejected)));
            else
                completeAttempt(m_server, *syncStore, lease);
        }
    }

    void performExternalEvent(size_t target, int variant)
    {
        static constexpr std::array<Milliseconds, 4> jumps = {hours(24 * 365), -hours(24 * 365), -seconds(30),
                                                              hours(24 * 8)};
        switch (variant) {
        case 0: unwrap(fixture.syncStore->clearBackoff()); break;
        case 1: unwrap(m_other->releaseLeases()); break;
        case 2:
            while (unwrap(fixture.syncStore->purge(20))) {
            }
            break;
        case 3: fixture.clock.setNow(fixture.clock.now() + jumps.at(target % jumps.size())); break;
        case 4:
            if (!m_ids.isEmpty())
                m_server.editRemotely(entry(target));
            break;
        default: m_isRejecting = !m_isRejecting;
        }
    }

    static constexpr seconds retryDelay{10};

    std::unique_ptr<SyncStore> m_other = fixture.openSyncStore("two");
    InMemoryServer m_server;
    bool m_isRejecting = false; ///< rejects operations that have not been executed
    QList<RecordId> m_ids;
    QList<Attempt> m_attempts; ///< unfinished, including attempts whose lease was lost
    qint64 m_value = 0;
};

} // namespace

/// Tests the queue's invariants with random sequences of events.
class TestQueueProperties : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void operationsFollowStateTable();
};

void TestQueueProperties::operationsFollowStateTable()
{
    using Steps = std::vector<std::tuple<int, size_t, int>>;
    const bool hasPassed =
        rc::check("operations follow the state table and the database stays consistent", [] {
            RandomScenario scenario;
            const auto stepGenerator =
                gen::tuple(gen::inRange(0, 20), gen::inRange<size_t>(0, 60), gen::inRange(0, 8));
            for (const auto &[action, target, variant] : *gen::container<Steps>(stepGenerator)) {
                scenario.step(action, target, variant);
                RC_ASSERT(scenario.violations().toStdString() == "");
                RC_ASSERT(scenario.blockedDeletionCount() == 0);
            }
            RC_ASSERT(scenario.fixture.integrityViolations().toStdString() == "");
        });
    QVERIFY(hasPassed);
}

DAYBOOK_TEST(TestQueueProperties)

} // namespace daybook::tst_queueproperties

#include "tst_queueproperties.moc"
