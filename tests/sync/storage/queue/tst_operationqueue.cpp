#include "sync/storage/queue/acknowledgmentgroup.h"
#include "sync/storage/queue/attemptlog.h"
#include "sync/storage/queue/operationqueue.h"
#include "sync/storage/queue/payload.h"
#include "sync/storage/queue/queuemetrics.h"
#include "sync/storage/tables/recordtable.h"
#include "tests/support/storefixture.h"
#include "tests/support/testcollections.h"
#include "tests/support/testing.h"

#include <QFileInfo>

namespace daybook::tst_operationqueue {

class TestOperationQueue : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<StoreFixture>(entryAndTaskSchema());
        m_queue = std::make_unique<OperationQueue>(*m_fixture->connection, m_fixture->schema,
                                                   m_fixture->account.id);
    }

    void transitionRequiresExpectedState_data();
    void transitionRequiresExpectedState();
    void finishAllFollowsStateTable_data();
    void finishAllFollowsStateTable();
    void supersedesOnlyUnsentOperation();
    void sequenceNumberIsNotReused();
    void headIsFirstUnfinishedOperation();
    void queriesSeeLeasedRecordAsSending();
    void baseVersionIsSetOnce();
    void ordersPendingBeforeRetries();
    void statementsUseIndexes();
    void reportsSummaryAndMetrics();
    void restoresStoredPayload();

private:
    StoreFixture &fixture() { return *m_fixture; }
    Transaction begin() { return unwrap(Transaction::begin(*fixture().connection)); }
    void setState(const OperationId &id, OperationState state)
    {
        unwrap(execute(*fixture().connection,
                       QStringLiteral("UPDATE offline_operations SET state = ? WHERE operation_id = ?"),
                       state, id));
    }

    std::unique_ptr<StoreFixture> m_fixture;
    std::unique_ptr<OperationQueue> m_queue;
};

void TestOperationQueue::transitionRequiresExpectedState_data()
{
    QTest::addColumn<QString>("assignment");
    QTest::addColumn<bool>("succeeds");
    QTest::newRow("unchanged") << "" << true;
    QTest::newRow("different state") << "state = 2" << false;
    QTest::newRow("different attempt count") << "attempt_count = 5" << false;
    QTest::newRow("different lease owner") << "lease_owner = 'other'" << false;
    QTest::newRow("no lease owner") << "lease_owner = NULL" << false;
}
void TestOperationQueue::transitionRequiresExpectedState()
{
    QFETCH(QString, assignment);
    QFETCH(bool, succeeds);
    fixture().add(1);
    const Operation leasedOperation = fixture().lease().operation;
    if (!assignment.isEmpty())
        unwrap(execute(*fixture().connection, QStringLiteral("UPDATE offline_operations SET ") + assignment));
    const Operation before = unwrap(m_queue->reload(leasedOperation)).value();
    auto transaction = begin();
    QCOMPARE(unwrap(m_queue->transition(transaction, leasedOperation,
                                        withState(leasedOperation, OperationState::Pending))),
             succeeds);
    const Operation after = unwrap(m_queue->reload(leasedOperation)).value();
    QCOMPARE(after, succeeds ? withState(leasedOperation, OperationState::Pending) : before);
}

void TestOperationQueue::finishAllFollowsStateTable_data()
{
    QTest::addColumn<OperationState>("from");
    for (const OperationState state : allOperationStates)
        if (isUnfinished(state))
            QTest::newRow(name(state).data()) << state;
}
void TestOperationQueue::finishAllFollowsStateTable()
{
    QFETCH(OperationState, from);
    const RecordId id = fixture().add(1);
    const Operation operation = fixture().lastOperation(id);
    for (const OperationState to : {OperationState::Superseded, OperationState::Discarded}) {
        auto transaction = begin();
        setState(operation.id, from);
        unwrap(m_queue->finishAll(transaction, id, to, {}, fixture().clock.now()));
        const auto finished =
            unwrap(FinishedOperations(*fixture().connection, fixture().schema, fixture().account.id)
                       .operationsOf(id));
        const auto queued = unwrap(m_queue->unfinishedOperations(id));
        QCOMPARE(finished.size() + queued.size(), 1);
        QCOMPARE(canTransition(from, to) ? finished.value(0).state : queued.value(0).state,
                 canTransition(from, to) ? to : from);
    }
}

void TestOperationQueue::supersedesOnlyUnsentOperation()
{
    const RecordId id = fixture().add(1);
    const Operation operation = fixture().lastOperation(id);
    const auto supersede = [&] {
        auto transaction = begin();
        return unwrap(m_queue->supersedeUnsent(transaction, operation, OperationId(), fixture().clock.now()));
    };
    QVERIFY(supersede()); // not committed
    unwrap(fixture().syncStore->recordImmediateRetry(fixture().lease(),
                                                     attemptOutcome(AttemptResult::NotReachable)));
    QCOMPARE(fixture().lastOperation(id).state, OperationState::Pending);
    QVERIFY(!supersede());
}

void TestOperationQueue::sequenceNumberIsNotReused()
{
    const RecordId acknowledged = fixture().addSynced(1);
    const RecordId removed = fixture().add(2);
    const qint64 removedSequence = fixture().lastOperation(removed).sequence;
    QVERIFY(removedSequence > fixture().lastOperation(acknowledged).sequence);
    auto transaction = begin();
    unwrap(m_queue->removeAll(transaction, removed));
    unwrap(transaction.commit());
    QVERIFY(fixture().lastOperation(fixture().add(3)).sequence > removedSequence);
}

void TestOperationQueue::headIsFirstUnfinishedOperation()
{
    const RecordId id = fixture().addSynced(1);
    QVERIFY(!unwrap(m_queue->head(id)));
    unwrap(fixture().edit(id, fieldsWith(2)));
    const Lease lease = fixture().lease();
    unwrap(fixture().edit(id, fieldsWith(3)));
    QCOMPARE(unwrap(m_queue->head(id))->id, lease.operation.id);
    QVERIFY(unwrap(m_queue->head(id))->sequence < fixture().lastOperation(id).sequence);
}

void TestOperationQueue::queriesSeeLeasedRecordAsSending()
{
    const RecordId leased = fixture().add(1);
    const RecordId pending = fixture().add(2);
    const Lease lease = fixture().lease();
    const Query entries(entryCollection().name);
    const auto ids = [this](const Query &query) { return unwrap(fixture().store->ids(query)); };
    QCOMPARE(unwrap(fixture().store->record(leased)).sync.state, SyncState::Sending);
    QCOMPARE(ids(entries.whereSyncState({SyncState::Sending})), QList{leased});
    QCOMPARE(ids(entries.whereSyncState({SyncState::Pending})), QList{pending});
    QCOMPARE(ids(entries.orderBy(Query::syncStateField)), (QList{pending, leased}));
    unwrap(fixture().syncStore->recordImmediateRetry(lease, attemptOutcome(AttemptResult::NotReachable)));
    QCOMPARE(ids(entries.whereSyncState({SyncState::Pending})).size(), 2);
}

void TestOperationQueue::baseVersionIsSetOnce()
{
    const RecordId id = fixture().addSynced(1);
    unwrap(fixture().edit(id, fieldsWith(2)));
    auto transaction = begin();
    unwrap(m_queue->setBaseVersion(transaction, id, 9));
    QCOMPARE(unwrap(m_queue->head(id))->baseVersion, std::optional<qint64>(1));
}

void TestOperationQueue::ordersPendingBeforeRetries()
{
    QList<OperationId> ids;
    for (int i = 0; i < 5; ++i)
        ids.append(fixture().lastOperation(fixture().add(i)).id);
    // The second operation is still backing off. The first and the fourth are due.
    const Instant now = fixture().clock.now();
    for (const auto &[index, length] : {std::pair(0, 20), {1, 100}, {3, 10}})
        unwrap(execute(*fixture().connection,
                       QStringLiteral("UPDATE offline_operations SET state = 2, wait_started_at = ?, "
                                      "wait_length = ? WHERE operation_id = ?"),
                       now - Milliseconds(50), length, ids[index]));
    const auto readyIds = [&](int limit) {
        QList<OperationId> ready;
        for (const Operation &operation : unwrap(m_queue->ready(now, limit)))
            ready.append(operation.id);
        return ready;
    };
    QCOMPARE(readyIds(10), (QList<OperationId>{ids[2], ids[4], ids[3], ids[0]}));
    QCOMPARE(readyIds(3), (QList<OperationId>{ids[2], ids[4], ids[3]}));
    QVERIFY(readyIds(0).isEmpty());
}

/// Checks the query plan of every statement used for saving, leasing and reconciling.
void TestOperationQueue::statementsUseIndexes()
{
    const auto connection = unwrap(openDatabase(fixture().path, fixture().schema));
    const QStringList setupStatements = connection->preparedStatements();
    OperationQueue queue(*connection, fixture().schema, fixture().account.id);
    RecordTable entries(*connection, fixture().schema, fixture().account.id);
    FinishedOperations finished(*connection, fixture().schema, fixture().account.id);
    AttemptLog attempts(*connection, fixture().account.id);
    const Instant now = fixture().clock.now();
    const RecordId id = RecordId::random(fixture().random);
    const Fields fields = fieldsWith(1);
    {
        auto transaction = unwrap(Transaction::begin(*connection));
        unwrap(entries.insert(transaction,
                              {entryCollection(), id, fields, false, makeServerState(1, fields), {}}));
        unwrap(queue.append(transaction, makeOperation(entryCollection(), OperationType::Create, id, fields,
                                                       {}, {}, fixture().random, now)));
        Operation operation = unwrap(queue.head(id)).value();
        unwrap(queue.promoteHead(transaction, id));
        unwrap(queue.setBaseVersion(transaction, id, 1));
        QVERIFY(
            unwrap(queue.transition(transaction, operation, withState(operation, OperationState::Sending))));
        unwrap(queue.lease(transaction, {}, QStringLiteral("x"), AttemptTrigger::Start, now));
        operation.attemptCount = 1;
        const QList<Acknowledgment> acknowledgments{{{operation, 1}, {}, makeServerState(1, fields)}};
        unwrap(entries.markSynced(transaction, AcknowledgmentGroup::ofUnchanged(acknowledgments).first(), 1));
        unwrap(attempts.finish(transaction, operation, 1, {}, now));
        unwrap(attempts.backoffAttemptCount(operation));
        unwrap(attempts.mayHaveArrived(operation));
        unwrap(attempts.attemptsOf(operation));
        unwrap(queue.reload(operation));
        unwrap(queue.head(id));
        unwrap(finished.operationsOf(id));
        unwrap(queue.unfinishedOperationsOfAll({id, RecordId()}));
        unwrap(finished.isLastDeletion(id));
        unwrap(queue.ready(now, 6));
        unwrap(queue.withExpiredLease(now));
        unwrap(queue.leasedBy(QStringLiteral("x")));
        unwrap(queue.leaseOwnersExcept(QStringLiteral("x")));
        unwrap(queue.backingOff(now, 10));
        unwrap(queue.held(10));
        unwrap(queue.supersedeUnsent(transaction, operation, {}, now));
        unwrap(queue.discardUnsent(transaction, id, now));
        unwrap(queue.finishAll(transaction, id, OperationState::Superseded, {}, now));
        unwrap(queue.finish(transaction, {operation.sequence}, {OperationState::Done, now}));
        unwrap(finished.markDone(transaction, operation, now));
        unwrap(finished.newest(10));
        unwrap(entries.find(id));
        unwrap(entries.idsInState(SyncState::NeedsAttention, QStringLiteral("FORBIDDEN")));
        unwrap(entries.updateLocalState(transaction, id, fields, true));
        unwrap(entries.setStatus(transaction, id, {}));
        unwrap(entries.clearServerState(transaction, id));
        unwrap(entries.remove(transaction, {entryCollection(), id, fields}));
        unwrap(nextReadyAt(*connection, fixture().account.id, now));
        unwrap(awaitingResponseCount(*connection, fixture().account.id));
    }
    QVERIFY(connection->preparedStatements().size() > 25);
    for (const QString &sql : connection->preparedStatements()) {
        if (setupStatements.contains(sql) || sql.startsWith(QLatin1String("PRAGMA")) ||
            !sql.contains(QLatin1Char(' ')))
            continue;
        const QString plan = queryPlan(*connection, sql).join(QLatin1Char('\n'));
        // Scans a table, the rows of an account, or the index of all operations in one state.
        static const QRegularExpression scan(QStringLiteral(
            R"(SCAN (offline|finished|entries|tasks|operation_attempts|leased|record\b)|)"
            R"((operations_by_state|of_record|abandoned|PRIMARY KEY|operations_1|:id) \(account_id=\?\))"));
        QVERIFY2(!plan.contains(scan), qPrintable(sql + QLatin1Char('\n') + plan));
        const bool isForOneRecord = sql.contains(QLatin1String("local_entity_id = ?"));
        QVERIFY2(!isForOneRecord || !plan.contains(QLatin1String("operations_by_state")),
                 qPrintable(sql + QLatin1Char('\n') + plan));
    }
    // Each query of ready() must use its own index.
    const auto readyQueryUses = [&](const char *condition, const char *index) {
        for (const QString &sql : connection->preparedStatements())
            if (sql.startsWith(QLatin1String("SELECT")) && sql.contains(QLatin1String(condition)))
                return queryPlan(*connection, sql).join(QLatin1Char('\n')).contains(QLatin1String(index));
        return false;
    };
    QVERIFY(readyQueryUses("is_head = 1 ORDER BY seq",
                           "operations_by_state (account_id=? AND state=? AND is_head=?)"));
    QVERIFY(readyQueryUses("LIMIT @limit", "operations_by_wait_end (account_id=? AND <expr><?)"));
    QVERIFY(readyQueryUses("LIMIT @limit", "operations_by_wait_start (account_id=? AND wait_started_at>?)"));
}

void TestOperationQueue::restoresStoredPayload()
{
    const auto create = [this](const Collection &collection, const Fields &fields) {
        return makeOperation(collection, OperationType::Create, RecordId::random(fixture().random), fields,
                             {}, {}, fixture().random, fixture().clock.now());
    };
    const Operation entry = create(entryCollection(), fieldsWith(1));
    QVERIFY(!storedPayload(entry).contains(entry.recordId.toString().toLatin1()));
    const Operation withIdField = create(taskCollection(), {{QStringLiteral("id"), QStringLiteral("x")}});
    for (const Operation &operation : {entry, create(taskCollection(), {}), withIdField}) {
        QCOMPARE(completePayload(operation, storedPayload(operation)), operation.payload);
        QCOMPARE(completePayload(operation, operation.payload),
                 operation.payload); // As stored by version 10.
    }
}

void TestOperationQueue::reportsSummaryAndMetrics()
{
    const Instant start = fixture().clock.now();
    fixture().addSynced(1);
    const AttemptOutcome rejection =
        attemptOutcome(AttemptResult::Rejected, QStringLiteral("VALIDATION_FAILED"));
    fixture().add(2);
    unwrap(fixture().syncStore->recordRejected(fixture().lease(), rejection));
    fixture().clock.advance(std::chrono::seconds(5));
    fixture().add(3);
    unwrap(fixture().syncStore->recordRetry(fixture().lease(), attemptOutcome(AttemptResult::Deferred),
                                            std::chrono::seconds(60)));
    fixture().clock.advance(std::chrono::seconds(5));
    fixture().add(4);
    fixture().lease();

    QueueSummary expected;
    expected.sending = 1;
    expected.retryWaiting = 1;
    expected.permanentFailed = 1;
    expected.oldestQueuedAt = start + std::chrono::seconds(5);
    expected.nextAttemptAt = start + std::chrono::seconds(65);
    expected.lastAcknowledgedAt = start;
    QCOMPARE(unwrap(fixture().store->queueSummary()), expected);
    QCOMPARE(unwrap(fixture().syncStore->summary()), expected);
    fixture().add(5);
    QCOMPARE(unwrap(fixture().store->queueSummary()).pending, 1);
    QVERIFY(!unwrap(fixture().store->queueSummary()).nextAttemptAt);

    const QueueMetrics metrics = unwrap(fixture().store->metrics());
    using enum OperationState;
    QCOMPARE(metrics.operations,
             (QMap<OperationState, qint64>{
                 {Pending, 1}, {Sending, 1}, {RetryWaiting, 1}, {PermanentFailed, 1}, {Done, 1}}));
    QCOMPARE(metrics.attempts, (QMap<AttemptResult, qint64>{{AttemptResult::Acknowledged, 1},
                                                            {AttemptResult::Deferred, 1},
                                                            {AttemptResult::Rejected, 1}}));
    QCOMPARE(metrics.permanentFailures, (QMap<QString, qint64>{{QStringLiteral("VALIDATION_FAILED"), 1}}));
    QCOMPARE(metrics.replays, 0);
    QCOMPARE(metrics.leaseRecoveries, 0);
    QCOMPARE(metrics.oldestQueuedAt, expected.oldestQueuedAt);
    QCOMPARE(metrics.databaseBytes,
             QFileInfo(fixture().path).size() + QFileInfo(fixture().path + QLatin1String("-wal")).size());
    QVERIFY(metrics.databaseBytes > 4096);

    fixture().clock.advance(leaseDuration + std::chrono::seconds(1));
    unwrap(fixture().openSyncStore("two")->lease(5, AttemptTrigger::Scheduled));
    QCOMPARE(unwrap(fixture().store->metrics()).leaseRecoveries, 1);
}

DAYBOOK_TEST(TestOperationQueue)

} // namespace daybook::tst_operationqueue

#include "tst_operationqueue.moc"
