#include "sync/storage/retention.h"

#include "sync/storage/queue/payload.h"
#include "tests/support/storescenario.h"
#include "tests/support/testcollections.h"
#include "tests/support/testing.h"

#include <QFileInfo>
#include <QSemaphore>
#include <QThread>

namespace daybook::tst_retention {

using namespace std::chrono_literals;

namespace {

const QString countOperations = QStringLiteral("SELECT count(*) FROM (SELECT seq FROM offline_operations "
                                               "UNION ALL SELECT seq FROM finished_operations)");
const QString countAttempts = QStringLiteral("SELECT count(*) FROM ") + allAttemptsSql();
constexpr auto week = operationRetention;

} // namespace

/// Tests which operations are purged. Every test ends with an integrity check.
class TestRetention : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<StoreFixture>(entryAndTaskSchema()); }
    void cleanup() { QCOMPARE(m_fixture->integrityViolations(), QString()); }

    void purgesFinishedOperationsAfterOneWeek_data();
    void purgesFinishedOperationsAfterOneWeek();
    void keepsTimeOfLatestAcknowledgment();
    void limitsAbandonedOperationsRegardlessOfClock();
    void keepsOperationsOfUnsyncedEntry_data();
    void keepsOperationsOfUnsyncedEntry();
    void boundsLogOfAcknowledgedOperations();
    void metricsOutliveOperations();
    void pollReportsEveryAcknowledgment();
    void doesNotReuseSequenceNumbers();
    void restoresOwnDeletionAfterPurge();
    void lateAcknowledgmentKeepsRecordDeleted();
    void clockJumpKeepsUnfinishedOperations();
    void reconcilesLateAcknowledgmentOfPurgedOperation_data();
    void reconcilesLateAcknowledgmentOfPurgedOperation();
    void undoOfPurgedDeletionKeepsId();
    void countsAndPurgesEveryCollection();
    void ignoresOtherAccounts();
    void purgesInSmallSteps();
    void resumesAfterInterruption();
    void statementsUseIndexes();
    void shrinksDatabaseFile();
    void terminatesWithoutAutoVacuum();
    void doesNotBlockSaves();

private:
    StoreFixture &fixture() { return *m_fixture; }
    void purge()
    {
        while (unwrap(fixture().syncStore->purge(50))) {
        }
    }
    /// Adds \p count synced entries with operations in the finished \p state, in one transaction.
    void fill(int count, OperationState state = OperationState::Superseded);
    qint64 fileSize()
    {
        unwrap(
            selectAll(*fixture().connection, QStringLiteral("PRAGMA wal_checkpoint(TRUNCATE)"), readNumber));
        return QFileInfo(fixture().path).size();
    }

    std::unique_ptr<StoreFixture> m_fixture;
};

void TestRetention::fill(int count, OperationState state)
{
    RecordTable entries(*fixture().connection, fixture().schema, fixture().account.id);
    OperationQueue queue(*fixture().connection, fixture().schema, fixture().account.id);
    QList<qint64> sequences;
    auto transaction = unwrap(Transaction::begin(*fixture().connection));
    for (int i = 0; i < count; ++i) {
        const auto id = RecordId::random(fixture().random);
        const EntryFields fields = fieldsWith(i % 1000, QStringLiteral("note"), {}, Milliseconds(i));
        unwrap(entries.insert(
            transaction,
            {entryCollection(), id, fields, false, makeServerState(1, fields), {SyncState::Synced, {}, {}}}));
        unwrap(queue.append(transaction, makeOperation(entryCollection(), OperationType::Create, id, fields,
                                                       {}, {}, fixture().random, fixture().clock.now())));
        sequences.append(unwrap(queue.head(id))->sequence);
    }
    unwrap(queue.finish(transaction, sequences, {state, fixture().clock.now()}));
    unwrap(transaction.commit());
}

void TestRetention::purgesFinishedOperationsAfterOneWeek_data()
{
    QTest::addColumn<QString>("steps");
    QTest::addColumn<QString>("operations");
    const auto row = [](const char *name, const char *steps, const char *operations) {
        QTest::newRow(name) << QString::fromLatin1(steps) << QString::fromLatin1(operations);
    };
    row("done", "lease ack", "C:done");
    row("superseded", "edit edit lease ack", "C:superseded C:superseded C:done");
    row("never sent", "delete", "C:superseded");
    row("deleted", "lease ack delete lease ack", "C:done D:done");
    row("several attempts", "lease timeout due defer due ack", "C:done");
    row("discarded", "lease ack edit lease reject discard", "C:done U:discarded");
}

void TestRetention::purgesFinishedOperationsAfterOneWeek()
{
    QFETCH(QString, steps);
    QFETCH(QString, operations);
    const RecordId id = fixture().add(1);
    const bool discards = steps.endsWith(QLatin1String(" discard"));
    play(fixture(), id, steps.chopped(discards ? 8 : 0));
    if (discards)
        unwrap(fixture().store->discardChange(id));
    QCOMPARE(fixture().operations(id), operations);
    const qint64 before = fixture().queryNumber(countAttempts);

    fixture().clock.advance(week - 1ms);
    purge();
    QCOMPARE(fixture().operations(id), operations);
    QCOMPARE(fixture().queryNumber(countAttempts), before);
    fixture().clock.advance(1ms);
    purge();
    QCOMPARE(fixture().operations(id), QString());
    QCOMPARE(fixture().queryNumber(countAttempts), 0);
}

void TestRetention::keepsTimeOfLatestAcknowledgment()
{
    const RecordId first = fixture().addSynced(1);
    fixture().clock.advance(1h);
    const RecordId second = fixture().addSynced(2);
    const std::optional<Instant> acknowledgedAt = fixture().clock.now();
    fixture().clock.advance(52 * week);
    purge();
    QCOMPARE(fixture().operations(first), QString());
    QCOMPARE(fixture().operations(second), QString());
    QCOMPARE(unwrap(fixture().store->queueSummary()).lastAcknowledgedAt, acknowledgedAt);
}

void TestRetention::limitsAbandonedOperationsRegardlessOfClock()
{
    const RecordId waiting = fixture().add(1);
    unwrap(fixture().edit(waiting, fieldsWith(2)));
    fixture().clock.advance(100h); // The lowest sequence numbers get the latest completion times.
    fill(30);
    fixture().clock.advance(-100h);
    fill(maxAbandonedOperations - 10);
    purge();
    QCOMPARE(fixture().operations(waiting), QStringLiteral("C:superseded C:pending"));
    QCOMPARE(fixture().queryNumber(countOperations + QStringLiteral(" WHERE seq > 2")),
             maxAbandonedOperations);
    QCOMPARE(fixture().queryNumber(countOperations + QStringLiteral(" WHERE seq BETWEEN 3 AND 22")), 0);
}

void TestRetention::keepsOperationsOfUnsyncedEntry_data()
{
    QTest::addColumn<QString>("steps");
    QTest::addColumn<QString>("operations");
    const auto row = [](const char *name, const char *steps, const char *operations) {
        QTest::newRow(name) << QString::fromLatin1(steps) << QString::fromLatin1(operations);
    };
    row("pending", "edit lease ack edit", "C:superseded C:done U:pending");
    row("superseded chain", "edit edit edit", "C:superseded C:superseded C:superseded C:pending");
    row("sending", "lease ack edit lease", "C:done U:sending");
    row("waiting", "lease ack edit lease timeout", "C:done U:retry_waiting");
    row("rejected", "lease ack edit lease reject", "C:done U:permanent_failed");
    row("conflict", "lease ack edit lease conflict", "C:done U:conflict");
    row("resolved conflict", "lease ack edit lease conflict mine", "C:done U:superseded U:pending");
    row("blocked successor", "lease ack edit lease timeout edit", "C:done U:retry_waiting U:pending");
    row("pending deletion", "lease ack edit delete", "C:done U:superseded D:pending");
    row("quarantined", "lease ack edit unknown", "C:done U:quarantined");
}

void TestRetention::keepsOperationsOfUnsyncedEntry()
{
    QFETCH(QString, steps);
    QFETCH(QString, operations);
    fixture().addSynced(2);
    const RecordId id = fixture().add(1);
    const bool isUnknown = steps.endsWith(QLatin1String(" unknown"));
    play(fixture(), id, steps.chopped(isUnknown ? 8 : 0));
    if (isUnknown) {
        unwrap(execute(*fixture().connection,
                       QStringLiteral("UPDATE offline_operations SET payload_version = 9 WHERE state = 0")));
        unwrap(fixture().syncStore->lease(1, AttemptTrigger::Start));
    }
    QCOMPARE(fixture().operations(id), operations);
    const auto details = unwrap(fixture().store->details(id));

    fixture().clock.advance(52 * week);
    purge();
    QCOMPARE(unwrap(fixture().store->details(id)), details);
    QCOMPARE(fixture().queryNumber(countOperations), details.operations.size());
}

/// The limit applies without a purge, to each account separately, and spares abandoned operations.
void TestRetention::boundsLogOfAcknowledgedOperations()
{
    const RecordId retried = fixture().add(1);
    play(fixture(), retried, QStringLiteral("edit lease timeout due ack"));
    fixture().clock.advance(1s);
    fill(maxAcknowledgedOperations - 1, OperationState::Done);
    QCOMPARE(fixture().operations(retried), QStringLiteral("C:superseded C:done"));

    const RecordId newest = fixture().addSynced(2);
    QCOMPARE(fixture().operations(retried), QString()); // The superseded create is kept, but not listed.
    QCOMPARE(fixture().operations(newest), QStringLiteral("C:done"));
    QCOMPARE(fixture().queryNumber(countAttempts), 1);
    QCOMPARE(fixture().queryNumber(QStringLiteral("SELECT count(*) FROM offline_operations")), 0);

    fixture().account = fixture().signIn(QStringLiteral("a-2"));
    fill(maxAcknowledgedOperations, OperationState::Done);
    fill(5, OperationState::Done);
    QCOMPARE(fixture().queryNumber(countOperations), 2 * maxAcknowledgedOperations + 1);
}

void TestRetention::metricsOutliveOperations()
{
    play(fixture(), fixture().add(1), QStringLiteral("lease timeout due ack"));
    fixture().addSynced(2);
    fixture().clock.advance(week);
    purge();
    QCOMPARE(fixture().queryNumber(countAttempts), 0);
    QCOMPARE(unwrap(fixture().store->metrics()).attempts,
             (QMap<AttemptResult, qint64>{{AttemptResult::Acknowledged, 2}, {AttemptResult::Unknown, 1}}));
}

void TestRetention::pollReportsEveryAcknowledgment()
{
    const RecordId id = fixture().add(1);
    QStringList states;
    const auto poll = [&] {
        unwrap(fixture().store->pollQueue([&](const OperationChange &change) {
            if (change.operation.recordId == id)
                states += name(change.operation.state);
        }));
    };
    poll();
    play(fixture(), id, QStringLiteral("lease ack"));
    fill(maxAcknowledgedOperations, OperationState::Done);
    poll();
    poll();
    QCOMPARE(states, (QStringList{QStringLiteral("pending"), QStringLiteral("done")}));
}

void TestRetention::doesNotReuseSequenceNumbers()
{
    const qint64 first = fixture().lastOperation(fixture().addSynced(1)).sequence;
    fixture().clock.advance(week);
    purge();
    QCOMPARE(fixture().queryNumber(countOperations), 0);
    QVERIFY(fixture().lastOperation(fixture().add(2)).sequence > first);
}

/// Importing an export restores the entries that this device has deleted, however many have synced since.
void TestRetention::restoresOwnDeletionAfterPurge()
{
    const RecordId id = fixture().add(1);
    play(fixture(), id, QStringLiteral("lease ack delete lease ack"));
    fill(maxAcknowledgedOperations, OperationState::Done);
    QCOMPARE(fixture().operations(id), QString());
    const auto results = unwrap(fixture().records().insert(
        entryCollection().name, {{id, fieldsWith(1)}}, {.ifDeleted = InsertPolicy::IfDeleted::RestoreOwn}));
    QCOMPARE(results.first().outcome, InsertOutcome::Restored);
    QCOMPARE(fixture().operations(id), QStringLiteral("U:pending"));
}

/// A suspended worker receives the response to a create that another worker has sent and followed with a
/// deletion.
void TestRetention::lateAcknowledgmentKeepsRecordDeleted()
{
    const RecordId id = fixture().add(1);
    const Lease lostLease = fixture().openSyncStore("two")->lease(1, AttemptTrigger::Start)->leases.first();
    fixture().clock.advance(leaseDuration + 1s);
    play(fixture(), id, QStringLiteral("lease ack delete lease ack"));
    fill(maxAcknowledgedOperations, OperationState::Done);

    unwrap(fixture().openSyncStore("two")->recordAcknowledged(
        {{lostLease, attemptOutcome(AttemptResult::Acknowledged), makeServerState(1, fieldsWith(1))}}));
    QCOMPARE(fixture().operations(id), QString());
    QVERIFY(!fixture().store->record(id));
}

/// With the clock a year ahead, finished operations are purged early, but unfinished operations are kept.
void TestRetention::clockJumpKeepsUnfinishedOperations()
{
    const RecordId finishedEntryId = fixture().addSynced(1);
    const RecordId unfinishedEntryId = fixture().addSynced(2);
    play(fixture(), unfinishedEntryId, QStringLiteral("edit lease timeout"));
    fixture().clock.setNow(fixture().clock.now() + 52 * week);
    purge();
    fixture().clock.setNow(fixture().clock.now() - 52 * week);
    QCOMPARE(fixture().operations(finishedEntryId), QString());
    QCOMPARE(fixture().operations(unfinishedEntryId), QStringLiteral("C:done U:retry_waiting"));

    // With the clock a year behind, no operation is old enough.
    const RecordId lastEntryId = fixture().add(3);
    play(fixture(), lastEntryId, QStringLiteral("lease ack"));
    fixture().clock.setNow(fixture().clock.now() - 52 * week);
    purge();
    QCOMPARE(fixture().operations(lastEntryId), QStringLiteral("C:done"));
}

void TestRetention::reconcilesLateAcknowledgmentOfPurgedOperation_data()
{
    QTest::addColumn<qint64>("version");
    QTest::addColumn<QString>("operations");
    QTest::newRow("newer version") << qint64(4) << QStringLiteral("U:pending");
    QTest::newRow("known version") << qint64(2) << QString();
}

/// A worker receives an acknowledgment after a clock jump has made another worker purge the operation.
void TestRetention::reconcilesLateAcknowledgmentOfPurgedOperation()
{
    QFETCH(qint64, version);
    QFETCH(QString, operations);
    const RecordId id = fixture().addSynced(1);
    unwrap(fixture().edit(id, fieldsWith(2)));
    const Lease lostLease = fixture().openSyncStore("two")->lease(1, AttemptTrigger::Start)->leases.first();
    fixture().clock.advance(leaseDuration + 1s);
    unwrap(fixture().syncStore->recordRejected(fixture().lease(), attemptOutcome(AttemptResult::Rejected)));
    unwrap(fixture().edit(id, fieldsWith(3)));
    unwrap(
        fixture().syncStore->recordRejected(fixture().lease(), attemptOutcome(AttemptResult::NotExecuted)));
    fixture().acknowledge(fixture().lease(), makeServerState(3, fieldsWith(3)));
    QCOMPARE(fixture().operations(id), QStringLiteral("C:done U:superseded U:superseded U:done"));
    fixture().addSynced(4);
    fixture().clock.setNow(fixture().clock.now() + 52 * week);
    purge();
    QCOMPARE(fixture().operations(id), QString());

    unwrap(fixture().openSyncStore("two")->recordAcknowledged(
        {{lostLease, attemptOutcome(AttemptResult::Acknowledged), makeServerState(version, fieldsWith(2))}}));
    QCOMPARE(fixture().operations(id), operations);
    QCOMPARE(unwrap(fixture().store->entry(id)).fields, fieldsWith(3));
}

void TestRetention::undoOfPurgedDeletionKeepsId()
{
    const RecordId id = fixture().add(1);
    play(fixture(), id, QStringLiteral("lease ack delete lease ack"));
    fixture().clock.advance(week);
    purge();
    QCOMPARE(fixture().operations(id), QString());
    unwrap(fixture().store->undo());
    QCOMPARE(describeEntry(fixture(), id), QStringLiteral("1 waiting"));
    QCOMPARE(fixture().lastOperation(id).baseVersion, 2);
    QCOMPARE(liveEntryCount(*fixture().store), 1);
}

void TestRetention::countsAndPurgesEveryCollection()
{
    const RecordId entry = fixture().addSynced(1);
    const RecordId task =
        unwrap(fixture().records().create(taskCollection().name, taskFields(QStringLiteral("a"))));
    unwrap(fixture().edit(task, taskFields(QStringLiteral("b"))));
    fixture().clock.advance(1h);
    fixture().acknowledge(fixture().lease(), {1, taskFields(QStringLiteral("b"))});
    QCOMPARE(unwrap(fixture().store->metrics()).operations,
             (QMap<OperationState, qint64>{{OperationState::Done, 2}, {OperationState::Superseded, 1}}));

    // The task exists, so its revision never expires.
    fixture().clock.advance(52 * week);
    purge();
    QCOMPARE(fixture().operations(entry), QString());
    QCOMPARE(fixture().operations(task), QString());
    QCOMPARE(fixture().history(task).size(), 1);

    unwrap(fixture().store->remove({task}));
    fixture().acknowledge(fixture().lease(), {2, {}, true});
    for (int day = 0; day < 31; ++day) {
        fixture().clock.advance(24h);
        purge();
    }
    QCOMPARE(fixture().queryNumber(countOperations), 0);
    QCOMPARE(fixture().history(task).size(), 0);
}

void TestRetention::ignoresOtherAccounts()
{
    const RecordId first = fixture().addSynced(1);
    const RecordId latestEntryId = fixture().addSynced(2);
    const Account firstAccount = fixture().account;
    fixture().account = fixture().signIn(QStringLiteral("a-2"));
    fixture().store = unwrap(EntryStore::open(fixture().handle()));
    fixture().syncStore = fixture().openSyncStore("theirs");
    const RecordId otherEntry = fixture().addSynced(3);
    fixture().addSynced(4);
    fixture().clock.advance(week);
    purge();
    QCOMPARE(fixture().operations(otherEntry), QString());
    const auto firstStore = unwrap(EntryStore::open(fixture().handle().withAccount(firstAccount.id)));
    QCOMPARE(unwrap(firstStore->operations(first)).size(), 1);
    QCOMPARE(unwrap(firstStore->operations(latestEntryId)).size(), 1);
}

void TestRetention::purgesInSmallSteps()
{
    for (int i = 0; i < 20; ++i)
        fixture().addSynced(i);
    const RecordId retriedEntryId = fixture().add(1);
    play(fixture(), retriedEntryId,
         QStringLiteral("lease unreachable lease unreachable lease unreachable lease unreachable lease "
                        "unreachable lease ack"));
    fixture().addSynced(2);
    fixture().clock.advance(week);
    QList<qint64> purgedPerStep;
    for (qint64 before = fixture().queryNumber(countOperations); unwrap(fixture().syncStore->purge(4));) {
        const qint64 after = fixture().queryNumber(countOperations);
        purgedPerStep.append(std::exchange(before, after) - after);
        QCOMPARE(fixture().integrityViolations(), QString());
    }
    // Each step purges two operations with one attempt each, or the operation with six attempts.
    QCOMPARE(purgedPerStep, (QList<qint64>{2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 1, 1}));
}

void TestRetention::resumesAfterInterruption()
{
    for (int i = 0; i < 10; ++i)
        fixture().addSynced(i);
    fixture().clock.advance(week);
    QVERIFY(unwrap(fixture().syncStore->purge(8)));
    QCOMPARE(fixture().queryNumber(countOperations), 6);
    QCOMPARE(fixture().integrityViolations(), QString());
    fixture().syncStore = fixture().openSyncStore("after a kill");
    purge();
    QCOMPARE(fixture().queryNumber(countOperations), 0);
}

void TestRetention::statementsUseIndexes()
{
    play(fixture(), fixture().add(1), QStringLiteral("lease timeout due ack"));
    fixture().addSynced(2);
    fixture().clock.advance(week);
    const auto context = unwrap(StoreContext::open(fixture().handle()));
    Retention retention(*context);
    while (unwrap(retention.step(10))) {
    }
    int queries = 0;
    for (const QString &sql : context->connection->preparedStatements()) {
        if (!sql.contains(QLatin1String("operation")))
            continue;
        ++queries;
        const QString plan = queryPlan(*context->connection, sql).join(QLatin1Char('\n'));
        QVERIFY2(!plan.contains(QLatin1String("SCAN")) && !plan.contains(QLatin1String("TEMP B-TREE")),
                 qPrintable(sql + QLatin1Char('\n') + plan));
    }
    QCOMPARE(queries, 3);
}

void TestRetention::shrinksDatabaseFile()
{
    fill(8'000);
    const qint64 before = fileSize();
    fixture().clock.advance(week);
    purge();
    QCOMPARE(fixture().queryNumber(countOperations), 0);
    const qint64 after = fileSize();
    QVERIFY2(after < before * 2 / 3, qPrintable(QStringLiteral("%1 of %2").arg(after).arg(before)));
    QVERIFY(fixture().queryNumber(QStringLiteral("PRAGMA freelist_count")) <= 256);
}

void TestRetention::terminatesWithoutAutoVacuum()
{
    unwrap(execute(*fixture().connection, QStringLiteral("PRAGMA auto_vacuum = NONE")));
    unwrap(execute(*fixture().connection, QStringLiteral("VACUUM")));
    fill(4'000);
    const qint64 before = fileSize();
    fixture().clock.advance(week);
    purge();
    QCOMPARE(fixture().queryNumber(countOperations), 0);
    QVERIFY(fixture().queryNumber(QStringLiteral("PRAGMA freelist_count")) > 256);
    QCOMPARE(fileSize(), before);
}

void TestRetention::doesNotBlockSaves()
{
    const int operations = testSize(500, 3'000);
    constexpr int rowsPerStep = 50;
    fill(operations);
    fixture().clock.advance(week);
    // Each step races with one save. The save fails if the purge keeps the write lock between steps.
    QSemaphore stepRequested;
    QSemaphore stepFinished;
    std::atomic<bool> hasMore = true;
    const std::unique_ptr<QThread> purging(QThread::create([&] {
        const auto syncStore = fixture().openSyncStore("purging");
        while (hasMore) {
            stepRequested.acquire();
            hasMore = unwrap(syncStore->purge(rowsPerStep));
            stepFinished.release();
        }
    }));
    purging->start();
    int saves = 0;
    for (; hasMore; ++saves) {
        stepRequested.release();
        fixture().add(saves);
        stepFinished.acquire();
    }
    purging->wait();
    QVERIFY(saves > operations / rowsPerStep);
    QCOMPARE(fixture().queryNumber(countOperations), saves);
}

DAYBOOK_TEST(TestRetention)

} // namespace daybook::tst_retention

#include "tst_retention.moc"
