#include "tests/support/storefixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_syncstorebackoff {

namespace {

constexpr std::chrono::seconds tenSeconds(10);

AttemptOutcome noResponse() { return attemptOutcome(AttemptResult::Unknown, clientcode::noReply); }

} // namespace

/// Tests the backoff of operations and accounts. Every test ends with an integrity check.
class TestSyncStoreBackoff : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<StoreFixture>(); }
    void cleanup() { QCOMPARE(m_fixture->integrityViolations(), QString()); }

    void clearBackoffMakesRetriesDue();
    void releasesOnlyOwnLeases();
    void reportsNextReadyTime_data();
    void reportsNextReadyTime();
    void countsBackoffAttempts();
    void persistentFailureNeedsAttention_data();
    void persistentFailureNeedsAttention();
    void keepsBackoffSetByOtherProcess();

private:
    StoreFixture &fixture() { return *m_fixture; }
    QList<Lease> leaseAll()
    {
        return unwrap(fixture().syncStore->lease(100, AttemptTrigger::NewOperation)).leases;
    }

    std::unique_ptr<StoreFixture> m_fixture;
};

void TestSyncStoreBackoff::clearBackoffMakesRetriesDue()
{
    constexpr int entries = 250; // more than one batch
    for (int i = 0; i < entries; ++i)
        fixture().add(i);
    unwrap(execute(*fixture().connection,
                   QStringLiteral("UPDATE offline_operations SET state = 2, wait_started_at = ?, "
                                  "wait_length = 100000"),
                   fixture().clock.now()));
    unwrap(execute(*fixture().connection,
                   QStringLiteral("UPDATE entries SET sync_state = 4, next_attempt_at = ?"),
                   fixture().clock.now() + std::chrono::seconds(100)));
    fixture().setBackoffState(
        {BackoffPeriod{fixture().clock.now(), tenSeconds}, QStringLiteral("RATE_LIMITED"), 2});
    QVERIFY(leaseAll().isEmpty());
    QCOMPARE(unwrap(fixture().syncStore->clearBackoff()).size(), entries);
    QCOMPARE(unwrap(fixture().syncStore->backoffState()).probeStep, 0);
    QCOMPARE(unwrap(fixture().syncStore->summary()).retryWaiting, entries);
    const RecordId unsentEntryId = fixture().add(entries);
    QCOMPARE(fixture().lease().operation.recordId,
             unsentEntryId); // Failed operations stay behind unsent operations.
    QCOMPARE(unwrap(fixture().syncStore->lease(entries, AttemptTrigger::Manual)).leases.size(), entries);
}

void TestSyncStoreBackoff::releasesOnlyOwnLeases()
{
    const RecordId ownEntry = fixture().add(1);
    const Lease lease = fixture().lease();
    const RecordId otherEntry = fixture().add(2);
    const auto otherSyncStore = fixture().openSyncStore("two");
    QCOMPARE(unwrap(otherSyncStore->lease(1, AttemptTrigger::Start)).leases.size(), 1);
    QCOMPARE(unwrap(fixture().syncStore->releaseLeases()), ChangedRecords{ownEntry});
    QCOMPARE(fixture().operations(ownEntry), QStringLiteral("C:pending"));
    QCOMPARE(fixture().operations(otherEntry), QStringLiteral("C:sending"));
    QCOMPARE(unwrap(fixture().store->attempts(lease.operation)).last().result,
             std::optional(AttemptResult::Aborted));
    QCOMPARE(unwrap(fixture().store->entry(ownEntry)).sync.state, SyncState::AwaitingReply);
    // The create may have arrived, so the deletion is queued behind it.
    unwrap(fixture().store->remove({ownEntry}));
    QCOMPARE(fixture().operations(ownEntry), QStringLiteral("C:pending D:pending"));
}

void TestSyncStoreBackoff::reportsNextReadyTime_data()
{
    QTest::addColumn<QString>("situation");
    QTest::addColumn<int>("seconds"); ///< from now, or -1 for never
    QTest::newRow("empty") << "" << -1;
    QTest::newRow("pending") << "add" << 0;
    QTest::newRow("waiting") << "add wait" << 10;
    QTest::newRow("waiting and pending") << "add wait add" << 0;
    QTest::newRow("leased") << "add lease" << 90;
    QTest::newRow("leased, clock set back") << "add lease rewind" << 0;
    QTest::newRow("leased and waiting") << "add wait add lease" << 10;
    QTest::newRow("rejected") << "add reject" << -1;
    QTest::newRow("behind a rejected operation") << "add lease edit reject-leased" << -1;
    QTest::newRow("blocked") << "add block" << 30;
    QTest::newRow("blocked, waiting") << "add wait block" << 30;
}
void TestSyncStoreBackoff::reportsNextReadyTime()
{
    QFETCH(QString, situation);
    QFETCH(int, seconds);
    RecordId id;
    std::optional<Lease> lease;
    for (const QString &step : situation.split(QLatin1Char(' '), Qt::SkipEmptyParts)) {
        if (step == QLatin1String("add"))
            id = fixture().add(1);
        else if (step == QLatin1String("lease"))
            lease = fixture().lease();
        else if (step == QLatin1String("wait"))
            unwrap(fixture().syncStore->recordRetry(fixture().lease(), noResponse(), tenSeconds));
        else if (step == QLatin1String("reject"))
            unwrap(fixture().syncStore->recordRejected(fixture().lease(),
                                                       attemptOutcome(AttemptResult::Rejected)));
        else if (step == QLatin1String("reject-leased"))
            unwrap(fixture().syncStore->recordRejected(*lease, attemptOutcome(AttemptResult::Rejected)));
        else if (step == QLatin1String("edit"))
            unwrap(fixture().edit(id, fieldsWith(2)));
        else if (step == QLatin1String("rewind"))
            fixture().clock.setNow(fixture().clock.now() - tenSeconds);
        else
            fixture().setBackoffState(
                {BackoffPeriod{fixture().clock.now(), std::chrono::seconds(30)}, {}, 0});
    }
    const std::optional<Instant> expected =
        seconds < 0 ? std::nullopt : std::optional(fixture().clock.now() + std::chrono::seconds(seconds));
    QCOMPARE(unwrap(fixture().syncStore->nextReadyAt()), expected);
}

void TestSyncStoreBackoff::countsBackoffAttempts()
{
    fixture().add(1);
    const Operation operation = fixture().lease().operation;
    unwrap(fixture().syncStore->releaseLeases());
    QCOMPARE(unwrap(fixture().syncStore->backoffAttemptCount(operation)), 0);
    for (int i = 1; i <= 3; ++i) {
        unwrap(fixture().syncStore->recordRetry(fixture().lease(), noResponse(), tenSeconds));
        QCOMPARE(unwrap(fixture().syncStore->backoffAttemptCount(operation)), i);
        fixture().clock.advance(tenSeconds);
    }
    unwrap(fixture().syncStore->recordImmediateRetry(fixture().lease(), noResponse()));
    QCOMPARE(unwrap(fixture().syncStore->backoffAttemptCount(operation)), 3);
}

void TestSyncStoreBackoff::persistentFailureNeedsAttention_data()
{
    QTest::addColumn<int>("backoffAttempts");
    QTest::addColumn<int>("immediateRetries");
    QTest::addColumn<int>("hours"); ///< from the first attempt to the last
    QTest::addColumn<SyncState>("syncState");
    QTest::newRow("eight attempts in 24 hours") << 8 << 0 << 24 << SyncState::NeedsAttention;
    QTest::newRow("seven attempts in 24 hours") << 7 << 5 << 24 << SyncState::RetryWaiting;
    QTest::newRow("twelve attempts in 23 hours") << 12 << 0 << 23 << SyncState::RetryWaiting;
}

/// The operation is still retried automatically, and retryRejectedChanges() includes it.
void TestSyncStoreBackoff::persistentFailureNeedsAttention()
{
    QFETCH(int, backoffAttempts);
    QFETCH(int, immediateRetries);
    QFETCH(int, hours);
    const QString code = QStringLiteral("INTERNAL_ERROR");
    const RecordId id = fixture().add(1);
    for (int i = 0; i < immediateRetries; ++i)
        unwrap(fixture().syncStore->recordImmediateRetry(fixture().lease(),
                                                         attemptOutcome(AttemptResult::NotReachable)));
    for (int i = 1; i <= backoffAttempts; ++i) {
        if (i == backoffAttempts)
            fixture().clock.advance(std::chrono::hours(hours) - (backoffAttempts - 2) * tenSeconds);
        unwrap(fixture().syncStore->recordRetry(
            fixture().lease(), attemptOutcome(AttemptResult::ServerError, code), tenSeconds));
        if (i < backoffAttempts - 1)
            fixture().clock.advance(tenSeconds);
    }
    QTEST(unwrap(fixture().store->entry(id)).sync.state, "syncState");
    const bool needsAttention = unwrap(fixture().store->entry(id)).sync.state == SyncState::NeedsAttention;
    QCOMPARE(unwrap(fixture().store->recordCounts()).needAttention, needsAttention ? 1 : 0);
    QCOMPARE(fixture().integrityViolations(), QString());
    QCOMPARE(unwrap(fixture().store->retryRejectedChanges(code)), needsAttention ? 1 : 0);
    fixture().clock.advance(tenSeconds);
    fixture().lease();
}

void TestSyncStoreBackoff::keepsBackoffSetByOtherProcess()
{
    const BackoffState probing{{}, {}, 2};
    fixture().setBackoffState(probing);
    const BackoffState rateLimitBackoff{BackoffPeriod{fixture().clock.now(), tenSeconds},
                                        QStringLiteral("RATE_LIMITED"), 3};
    QVERIFY(unwrap(fixture().openSyncStore("two")->setBackoffState(probing, rateLimitBackoff)));
    QVERIFY(!unwrap(fixture().syncStore->setBackoffState(probing, {})));
    QCOMPARE(unwrap(fixture().syncStore->backoffState()), rateLimitBackoff);
    QVERIFY(unwrap(fixture().syncStore->setBackoffState(rateLimitBackoff, {})));
    QCOMPARE(unwrap(fixture().syncStore->backoffState()), BackoffState());
}

DAYBOOK_TEST(TestSyncStoreBackoff)

} // namespace daybook::tst_syncstorebackoff

#include "tst_syncstorebackoff.moc"
