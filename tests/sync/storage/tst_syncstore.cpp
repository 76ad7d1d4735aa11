#include "tests/support/storefixture.h"
#include "tests/support/testing.h"

#include <QSet>

#include <thread>

namespace daybook::tst_syncstore {

namespace {

constexpr std::chrono::seconds tenSeconds(10);

AttemptOutcome noResponse() { return attemptOutcome(AttemptResult::Unknown, clientcode::noReply); }

} // namespace

/// Tests leasing and the recording of outcomes. Every test ends with an integrity check.
class TestSyncStore : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<StoreFixture>(); }
    void cleanup() { QCOMPARE(m_fixture->integrityViolations(), QString()); }

    // Leasing
    void leasesOldestFirstOnePerEntry();
    void leaseRecordsAttempt();
    void leasesAfterBackoffExpires_data();
    void leasesAfterBackoffExpires();
    void reclaimsExpiredLeases_data();
    void reclaimsExpiredLeases();
    void pausedAccountLeasesNothing();
    void rejectedEntryDoesNotBlockOthers();
    void unknownPayloadIsQuarantined();
    void unreadableRowIsQuarantined_data();
    void unreadableRowIsQuarantined();
    void reportsReclaimedEntriesAsChanged();
    void concurrentWorkersLeaseDistinctOperations();

    // Outcomes
    void recordsOutcome_data();
    void recordsOutcome();
    void keepsAwaitingReplyState_data();
    void keepsAwaitingReplyState();
    void ignoresOutcomeOfLostLease_data();
    void ignoresOutcomeOfLostLease();

private:
    StoreFixture &fixture() { return *m_fixture; }
    QList<Lease> leaseAll()
    {
        return unwrap(fixture().syncStore->lease(100, AttemptTrigger::NewOperation)).leases;
    }
    Attempt lastAttempt(const Operation &operation)
    {
        return unwrap(fixture().store->attempts(operation)).last();
    }
    Entry entry(const RecordId &id) { return unwrap(fixture().store->entry(id)); }

    std::unique_ptr<StoreFixture> m_fixture;
};

// --- Leasing ---------------------------------------------------------------------------------------------

void TestSyncStore::leasesOldestFirstOnePerEntry()
{
    const QList<RecordId> ids = {fixture().add(1), fixture().add(2), fixture().add(3)};
    const auto first = unwrap(fixture().syncStore->lease(2, AttemptTrigger::NewOperation)).leases;
    QCOMPARE(first.size(), 2);
    QCOMPARE(first[0].operation.recordId, ids[0]);
    QCOMPARE(first[1].operation.recordId, ids[1]);
    unwrap(fixture().edit(ids[0], fieldsWith(9)));
    const auto second = unwrap(fixture().syncStore->lease(6, AttemptTrigger::NewOperation)).leases;
    QCOMPARE(second.size(), 1);
    QCOMPARE(second[0].operation.recordId, ids[2]);
    QVERIFY(leaseAll().isEmpty());
}

void TestSyncStore::leaseRecordsAttempt()
{
    const RecordId id = fixture().add(1);
    const Lease lease = unwrap(fixture().syncStore->lease(1, AttemptTrigger::ExternalChange)).leases.first();
    QCOMPARE(lease.attemptNumber, 1);
    QCOMPARE(lease.operation.firstAttemptAt, std::optional(fixture().clock.now()));
    QCOMPARE(lease.operation.leaseExpiresAt, std::optional(fixture().clock.now() + leaseDuration));
    QCOMPARE(fixture().lastOperation(id), lease.operation);
    QCOMPARE(entry(id).sync.state, SyncState::Sending);
    const Attempt attempt = lastAttempt(lease.operation);
    QCOMPARE(attempt.number, 1);
    QCOMPARE(attempt.trigger, AttemptTrigger::ExternalChange);
    QCOMPARE(attempt.startedAt, fixture().clock.now());
    QVERIFY(!attempt.finishedAt && !attempt.result);
}

void TestSyncStore::leasesAfterBackoffExpires_data()
{
    QTest::addColumn<int>("seconds");
    QTest::addColumn<bool>("ready");
    QTest::newRow("immediately") << 0 << false;
    QTest::newRow("just before") << 9 << false;
    QTest::newRow("exactly due") << 10 << true;
    QTest::newRow("long after") << 100'000 << true;
    QTest::newRow("clock set back") << -1 << true;
}
void TestSyncStore::leasesAfterBackoffExpires()
{
    QFETCH(int, seconds);
    QFETCH(bool, ready);
    const RecordId id = fixture().add(1);
    unwrap(fixture().syncStore->recordRetry(fixture().lease(), noResponse(), tenSeconds));
    QCOMPARE(entry(id).sync,
             (SyncStatus{SyncState::AwaitingReply, clientcode::noReply, fixture().clock.now() + tenSeconds}));
    fixture().clock.setNow(fixture().clock.now() + std::chrono::seconds(seconds));
    const auto leases = leaseAll();
    QCOMPARE(!leases.isEmpty(), ready);
    if (ready) {
        QCOMPARE(leases.first().attemptNumber, 2);
        QVERIFY(!leases.first().operation.backoffStartedAt);
    }
}

void TestSyncStore::reclaimsExpiredLeases_data()
{
    QTest::addColumn<int>("seconds");
    QTest::addColumn<bool>("reclaimed");
    QTest::newRow("not expired") << 89 << false;
    QTest::newRow("expired") << 90 << true;
    QTest::newRow("just acquired") << 0 << false;
    QTest::newRow("clock set back") << -1 << true;
}
void TestSyncStore::reclaimsExpiredLeases()
{
    QFETCH(int, seconds);
    QFETCH(bool, reclaimed);
    fixture().add(1);
    const Lease lostLease = fixture().lease();
    const auto otherSyncStore = fixture().openSyncStore("two");
    fixture().clock.setNow(fixture().clock.now() + std::chrono::seconds(seconds));
    const auto leases = unwrap(otherSyncStore->lease(6, AttemptTrigger::Start)).leases;
    QCOMPARE(!leases.isEmpty(), reclaimed);
    if (!reclaimed)
        return;
    QCOMPARE(leases.first().operation.id, lostLease.operation.id);
    QVERIFY(leases.first().operation.leaseOwner != lostLease.operation.leaseOwner);
    const QList<Attempt> attempts = unwrap(fixture().store->attempts(lostLease.operation));
    QCOMPARE(attempts.size(), 2);
    QCOMPARE(attempts[0].result, std::optional(AttemptResult::LeaseExpired));
    QVERIFY(attempts[0].finishedAt && !attempts[0].countsTowardBackoff);
    QCOMPARE(attempts[1].trigger, AttemptTrigger::LeaseRecovered);
}

void TestSyncStore::pausedAccountLeasesNothing()
{
    fixture().add(1);
    const auto isBlockedByBackoff = [this](Milliseconds ahead) {
        fixture().setBackoffState(
            {BackoffPeriod{fixture().clock.now(), ahead}, QStringLiteral("RATE_LIMITED"), 3});
        return leaseAll().isEmpty();
    };
    QVERIFY(isBlockedByBackoff(tenSeconds));
    QVERIFY(isBlockedByBackoff(std::chrono::hours(24)));
    QCOMPARE(unwrap(fixture().syncStore->backoffState()).probeStep, 3);
    QCOMPARE(unwrap(fixture().syncStore->summary()).throttledUntil,
             std::optional(fixture().clock.now() + std::chrono::hours(24)));

    auto transaction = unwrap(Transaction::begin(*fixture().connection));
    unwrap(AccountRepository(*fixture().connection).signOut(transaction, fixture().account.id));
    unwrap(transaction.commit());
    fixture().setBackoffState({});
    QVERIFY(leaseAll().isEmpty());
    QVERIFY(!unwrap(fixture().syncStore->nextReadyAt()));
    fixture().signIn(fixture().account.serverAccountId);
    QVERIFY(isBlockedByBackoff(tenSeconds));
    fixture().clock.setNow(fixture().clock.now() -
                           std::chrono::hours(1)); // Setting the clock back ends the backoff.
    QVERIFY(!unwrap(fixture().syncStore->summary()).throttledUntil);
    QVERIFY(!leaseAll().isEmpty());
}

void TestSyncStore::rejectedEntryDoesNotBlockOthers()
{
    const RecordId rejectedEntryId = fixture().add(1);
    const Lease lease = fixture().lease();
    unwrap(fixture().edit(rejectedEntryId, fieldsWith(2)));
    unwrap(fixture().syncStore->recordRejected(
        lease, attemptOutcome(AttemptResult::Rejected, QStringLiteral("VALIDATION_FAILED"))));
    const RecordId healthy = fixture().add(3);
    const auto leases = leaseAll();
    QCOMPARE(leases.size(), 1);
    QCOMPARE(leases.first().operation.recordId, healthy);
    QCOMPARE(fixture().operations(rejectedEntryId), QStringLiteral("C:permanent_failed U:pending"));
}

void TestSyncStore::unknownPayloadIsQuarantined()
{
    const RecordId newerPayloadEntryId = fixture().addSynced(1);
    unwrap(fixture().edit(newerPayloadEntryId, fieldsWith(2)));
    unwrap(
        execute(*fixture().connection, QStringLiteral("UPDATE offline_operations SET payload_version = 9, "
                                                      "payload_json = x'00', base_json = x'00', "
                                                      "last_error_code = 'NOT_REACHABLE' WHERE state = 0")));
    const RecordId healthy = fixture().add(3);
    const auto leases = leaseAll();
    QCOMPARE(leases.size(), 1);
    QCOMPARE(leases.first().operation.recordId, healthy);
    QCOMPARE(fixture().operations(newerPayloadEntryId), QStringLiteral("C:done U:quarantined"));
    QCOMPARE(entry(newerPayloadEntryId).sync.state, SyncState::NeedsAttention);
    QCOMPARE(fixture().lastOperation(newerPayloadEntryId).payload, QByteArray(1, '\0'));
    QCOMPARE(fixture().lastOperation(newerPayloadEntryId).lastErrorCode, QString());
    QCOMPARE(fixture().store->retryChange(newerPayloadEntryId).error().kind, ErrorKind::Stale);
    unwrap(fixture().edit(newerPayloadEntryId, fieldsWith(4)));
    QCOMPARE(fixture().operations(newerPayloadEntryId), QStringLiteral("C:done U:quarantined U:pending"));
    QVERIFY(leaseAll().isEmpty());
}

void TestSyncStore::unreadableRowIsQuarantined_data()
{
    QTest::addColumn<QString>("column");
    QTest::newRow("merge base") << QStringLiteral("base_json");
    QTest::newRow("payload") << QStringLiteral("payload_json");
}

/// A damaged row blocks only its own entry.
void TestSyncStore::unreadableRowIsQuarantined()
{
    QFETCH(QString, column);
    const RecordId damagedEntryId = fixture().addSynced(1);
    unwrap(fixture().edit(damagedEntryId, fieldsWith(2)));
    const QByteArray before = fixture().lastOperation(damagedEntryId).payload;
    unwrap(execute(*fixture().connection,
                   QStringLiteral("UPDATE offline_operations SET %1 = x'00' WHERE state = 0").arg(column)));
    const RecordId healthy = fixture().add(3);
    const LeaseResult leaseResult = unwrap(fixture().syncStore->lease(6, AttemptTrigger::Start));
    QCOMPARE(leaseResult.leases.size(), 1);
    QCOMPARE(leaseResult.leases.first().operation.recordId, healthy);
    QCOMPARE(QSet<RecordId>(leaseResult.changed.begin(), leaseResult.changed.end()),
             (QSet<RecordId>{damagedEntryId, healthy}));
    QCOMPARE(fixture().operations(damagedEntryId), QStringLiteral("C:done U:quarantined"));
    QCOMPARE(entry(damagedEntryId).sync.state, SyncState::NeedsAttention);
    unwrap(fixture().edit(damagedEntryId, fieldsWith(4)));
    QCOMPARE(fixture().operations(damagedEntryId), QStringLiteral("C:done U:quarantined U:pending"));
    unwrap(execute(*fixture().connection, // Repair the row for the integrity check.
                   QStringLiteral("UPDATE offline_operations SET payload_json = ? WHERE state = 5"), before));
}

void TestSyncStore::reportsReclaimedEntriesAsChanged()
{
    const QList<RecordId> ids = {fixture().add(1), fixture().add(2)};
    QCOMPARE(leaseAll().size(), 2);
    fixture().clock.advance(leaseDuration);
    const LeaseResult leaseResult = unwrap(fixture().syncStore->lease(1, AttemptTrigger::Start));
    QCOMPARE(leaseResult.leases.size(), 1);
    QCOMPARE(leaseResult.changed.size(), 2);
    QVERIFY(leaseResult.changed.contains(ids[0]) && leaseResult.changed.contains(ids[1]));
    QCOMPARE(entry(ids[1]).sync.state, SyncState::AwaitingReply);
}

void TestSyncStore::concurrentWorkersLeaseDistinctOperations()
{
    constexpr int entries = 60;
    for (int i = 0; i < entries; ++i)
        fixture().add(i);
    std::array<QList<OperationId>, 3> leasedIds;
    std::vector<std::thread> threads;
    for (auto &ids : leasedIds)
        threads.emplace_back([this, &ids] {
            SeededRandom random(7);
            const auto syncStore = unwrap(SyncStore::open(
                {fixture().path, daybookSchema(), fixture().account.id, &fixture().clock, &random},
                QString::number(quintptr(&ids))));
            for (;;) {
                const auto leases = unwrap(syncStore->lease(2, AttemptTrigger::NewOperation)).leases;
                if (leases.isEmpty())
                    return;
                for (const Lease &lease : leases)
                    ids.append(lease.operation.id);
            }
        });
    for (std::thread &thread : threads)
        thread.join();
    QSet<OperationId> allOperationIds;
    qsizetype leases = 0;
    for (const auto &ids : leasedIds) {
        leases += ids.size();
        allOperationIds.unite(QSet<OperationId>(ids.begin(), ids.end()));
    }
    QCOMPARE(leases, entries);
    QCOMPARE(allOperationIds.size(), entries);
}

// --- Outcomes --------------------------------------------------------------------------------------------

void TestSyncStore::recordsOutcome_data()
{
    QTest::addColumn<QString>("kind");
    QTest::addColumn<OperationState>("state");
    QTest::addColumn<SyncState>("syncState");
    QTest::addColumn<bool>("countsTowardBackoff");
    using enum OperationState;
    QTest::newRow("retry") << "retry" << RetryWaiting << SyncState::RetryWaiting << true;
    QTest::newRow("immediate retry") << "immediate retry" << Pending << SyncState::Pending << false;
    QTest::newRow("rejected") << "rejected" << PermanentFailed << SyncState::NeedsAttention << true;
}
void TestSyncStore::recordsOutcome()
{
    QFETCH(QString, kind);
    QFETCH(OperationState, state);
    QFETCH(SyncState, syncState);
    QFETCH(bool, countsTowardBackoff);
    const RecordId id = fixture().add(1);
    const Lease lease = fixture().lease();
    AttemptOutcome outcome = attemptOutcome(AttemptResult::Deferred, QStringLiteral("SOME_CODE"));
    outcome.httpStatus = 503;
    outcome.errorDetail = QStringLiteral("some detail");
    fixture().clock.advance(std::chrono::seconds(1));
    const auto recordResult =
        kind == QLatin1String("retry")      ? fixture().syncStore->recordRetry(lease, outcome, tenSeconds)
        : kind == QLatin1String("rejected") ? fixture().syncStore->recordRejected(lease, outcome)
                                            : fixture().syncStore->recordImmediateRetry(lease, outcome);
    QCOMPARE(unwrap(recordResult), ChangedRecords{id});
    const Operation operation = fixture().lastOperation(id);
    QCOMPARE(operation.state, state);
    QCOMPARE(operation.lastErrorCode, QStringLiteral("SOME_CODE"));
    QCOMPARE(operation.lastErrorDetail, QStringLiteral("some detail"));
    QVERIFY(operation.leaseOwner.isEmpty() && !operation.leaseExpiresAt);
    QCOMPARE(entry(id).sync.state, syncState);
    QCOMPARE(entry(id).sync.errorCode, QStringLiteral("SOME_CODE"));
    const Attempt attempt = lastAttempt(operation);
    QCOMPARE(attempt.finishedAt, std::optional(fixture().clock.now()));
    QCOMPARE(attempt.result, std::optional(AttemptResult::Deferred));
    QCOMPARE(attempt.httpStatus, 503);
    QCOMPARE(attempt.countsTowardBackoff, countsTowardBackoff);
}

void TestSyncStore::keepsAwaitingReplyState_data()
{
    QTest::addColumn<QString>("firstCode");
    QTest::addColumn<AttemptResult>("next");
    QTest::addColumn<QString>("code");
    using enum AttemptResult;
    for (const auto errorCode : {clientcode::noReply, clientcode::unexpectedReply, clientcode::aborted}) {
        QTest::addRow("%s, then not reachable", errorCode.data())
            << QString(errorCode) << NotReachable << QString(clientcode::notReachable);
        QTest::addRow("%s, then signed out", errorCode.data())
            << QString(errorCode) << AuthenticationFailed << QStringLiteral("TOKEN_EXPIRED");
    }
}

/// A later attempt that the server does not process keeps the entry in the AwaitingReply state.
void TestSyncStore::keepsAwaitingReplyState()
{
    QFETCH(QString, firstCode);
    QFETCH(AttemptResult, next);
    QFETCH(QString, code);
    const RecordId id = fixture().add(1);
    unwrap(fixture().syncStore->recordRetry(fixture().lease(),
                                            attemptOutcome(AttemptResult::Unknown, firstCode), tenSeconds));
    fixture().clock.advance(tenSeconds);
    unwrap(fixture().syncStore->recordImmediateRetry(fixture().lease(), attemptOutcome(next, code)));
    QCOMPARE(fixture().operations(id), QStringLiteral("C:pending"));
    QCOMPARE(entry(id).sync.state, SyncState::AwaitingReply);
    QCOMPARE(entry(id).sync.errorCode, firstCode);
    QCOMPARE(lastAttempt(fixture().lastOperation(id)).errorCode, code);
    // A response to the operation itself ends that state.
    unwrap(fixture().syncStore->recordRetry(
        fixture().lease(), attemptOutcome(AttemptResult::Deferred, QStringLiteral("BUSY")), tenSeconds));
    QCOMPARE(entry(id).sync.state, SyncState::RetryWaiting);
}

void TestSyncStore::ignoresOutcomeOfLostLease_data()
{
    QTest::addColumn<QString>("holder"); ///< the current lease owner
    QTest::newRow("another worker") << QStringLiteral("two");
    QTest::newRow("same worker, next attempt") << QStringLiteral("one");
    QTest::newRow("released") << QString();
}
void TestSyncStore::ignoresOutcomeOfLostLease()
{
    QFETCH(QString, holder);
    const RecordId id = fixture().add(1);
    const Lease lostLease = fixture().lease();
    fixture().clock.advance(leaseDuration);
    const auto otherSyncStore = fixture().openSyncStore("two");
    if (holder == QLatin1String("two"))
        QCOMPARE(unwrap(otherSyncStore->lease(1, AttemptTrigger::Start)).leases.size(), 1);
    else if (holder == QLatin1String("one"))
        QCOMPARE(leaseAll().size(), 1);
    else
        unwrap(fixture().syncStore->releaseLeases());

    const QList<Operation> operations = unwrap(fixture().store->operations(id));
    const QList<Attempt> attempts = unwrap(fixture().store->attempts(lostLease.operation));
    QVERIFY(unwrap(fixture().syncStore->recordRetry(lostLease, noResponse(), tenSeconds)).isEmpty());
    QVERIFY(unwrap(fixture().syncStore->recordImmediateRetry(lostLease, noResponse())).isEmpty());
    QVERIFY(unwrap(fixture().syncStore->recordRejected(lostLease, noResponse())).isEmpty());
    QVERIFY(unwrap(fixture().syncStore->recordConflict(lostLease, noResponse(),
                                                       makeServerState(9, fieldsWith(9))))
                .isEmpty());
    QCOMPARE(unwrap(fixture().store->operations(id)), operations);
    QCOMPARE(unwrap(fixture().store->attempts(lostLease.operation)), attempts);
}

DAYBOOK_TEST(TestSyncStore)

} // namespace daybook::tst_syncstore

#include "tst_syncstore.moc"
