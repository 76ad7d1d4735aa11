#include "sync/worker/syncstatemachine.h"
#include "tests/support/testing.h"

namespace daybook::tst_syncstatemachine {

using namespace std::chrono_literals;
using Kind = ClassifiedResponse::Kind;

/// Returns the response to an operation on \p record, or to a pull if \p record is null.
ClassifiedResponse response(Kind kind, const RecordId &record = {})
{
    ClassifiedResponse result;
    result.kind = kind;
    result.recordId = record;
    return result;
}

class TestSyncStateMachine : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void probeBackoffGrowsToFiveMinutes()
    {
        SyncStateMachine machine(m_random);
        Milliseconds last{};
        for (int probe = 1; probe <= 20; ++probe) {
            machine.handleUnreachable(m_now);
            QCOMPARE(machine.phase(), SyncPhase::Unreachable);
            QCOMPARE(machine.backoffState().probeStep, probe);
            last = machine.backoffEndsAt() - m_now;
            QVERIFY(last > 0ms && last <= 5min);
            machine.handleTimeout(machine.backoffEndsAt() - 1ms);
            QCOMPARE(machine.phase(), SyncPhase::Unreachable);
            m_now = machine.backoffEndsAt();
            machine.handleTimeout(m_now);
            QCOMPARE(machine.phase(), SyncPhase::Probing);
        }
        QVERIFY(last >= 150s);
        machine.handleSuccess();
        QCOMPARE(machine.phase(), SyncPhase::Sending);
        QCOMPARE(machine.backoffState(), BackoffState());
    }

    void concurrentFailuresCountOnce()
    {
        SyncStateMachine machine(m_random);
        for (int i = 0; i < 6; ++i)
            machine.handleUnreachable(m_now);
        QCOMPARE(machine.backoffState().probeStep, 1);
        const Instant end = machine.backoffEndsAt();
        machine.handleUnreachable(m_now + 1s);
        QCOMPARE(machine.backoffEndsAt(), end);
    }

    void fiveFailingEntriesStartBackoff()
    {
        SyncStateMachine machine(m_random);
        machine.handleEvent(SyncEvent::Leased);
        const RecordId same = newId();
        for (int i = 0; i < 20; ++i)
            machine.handleResponse(response(Kind::ServerError, same), m_now);
        for (int i = 0; i < 3; ++i)
            machine.handleResponse(response(Kind::ServerError, newId()), m_now);
        QCOMPARE(machine.phase(), SyncPhase::Sending);
        machine.handleResponse(response(Kind::Acknowledged, newId()), m_now);
        for (int i = 0; i < 4; ++i)
            machine.handleResponse(response(Kind::ServerError, newId()), m_now);
        QCOMPARE(machine.phase(), SyncPhase::Sending);
        machine.handleResponse(response(Kind::ServerError, newId()), m_now);
        QCOMPARE(machine.phase(), SyncPhase::Unreachable);
    }

    void onlyCompletedOperationEndsWriteOutage()
    {
        SyncStateMachine machine(m_random);
        for (int i = 0; i < 5; ++i) {
            QVERIFY(!machine.isPushFailing());
            machine.handleResponse(response(Kind::Unexpected), m_now);
            machine.handleResponse(response(Kind::Unexpected, newId()), m_now, /*isInBatch=*/true);
            machine.handleResponse(response(i % 2 ? Kind::Unexpected : Kind::Unknown, newId()), m_now);
            machine.handleResponse(response(Kind::Acknowledged), m_now);
        }
        QVERIFY(machine.isPushFailing());
        machine.handleResponse(response(Kind::Rejected, newId()), m_now);
        QVERIFY(!machine.isPushFailing());
    }

    void failedProbeResumesBackoff()
    {
        SyncStateMachine machine(m_random);
        machine.handleUnreachable(m_now);
        machine.handleEvent(SyncEvent::BackoffElapsed);
        machine.handleResponse(response(Kind::ServerError, newId()), m_now);
        QCOMPARE(machine.phase(), SyncPhase::Unreachable);
        QCOMPARE(machine.backoffState().probeStep, 2);
    }

    void longestThrottleWins()
    {
        SyncStateMachine machine(m_random);
        machine.handleThrottled(60s, QStringLiteral("RATE_LIMITED"), m_now);
        machine.handleThrottled(10s, QStringLiteral("STORAGE_UNAVAILABLE"), m_now);
        QCOMPARE(machine.backoffState().throttle, std::optional(BackoffPeriod{m_now, 60s}));
        QCOMPARE(machine.backoffState().throttleReason, QStringLiteral("RATE_LIMITED"));
        QCOMPARE(machine.backoffState().probeStep, 1);
        machine.handleThrottled(90s, QStringLiteral("STORAGE_UNAVAILABLE"), m_now);
        QCOMPARE(machine.backoffState().throttle, std::optional(BackoffPeriod{m_now, 90s}));
        machine.handleSuccess(); // A late success does not end the throttle.
        QCOMPARE(machine.phase(), SyncPhase::Throttled);
        QVERIFY(machine.backoffState().throttle.has_value());
        machine.handleTimeout(m_now + 90s);
        QCOMPARE(machine.phase(), SyncPhase::Probing);
        QVERIFY(!machine.backoffState().throttle);
    }

    void restoresOnlyActiveThrottle_data()
    {
        QTest::addColumn<qint64>("startOffset"); // In seconds from now. The throttle lasts 100 s.
        QTest::addColumn<qint64>("remaining");
        QTest::newRow("expired") << qint64(-100) << qint64(0);
        QTest::newRow("active") << qint64(-10) << qint64(90);
        QTest::newRow("starts in the future") << qint64(3600) << qint64(0);
    }
    void restoresOnlyActiveThrottle()
    {
        QFETCH(qint64, startOffset);
        QFETCH(qint64, remaining);
        SyncStateMachine machine(m_random);
        machine.restoreBackoff({BackoffPeriod{m_now + std::chrono::seconds(startOffset), 100s},
                                QStringLiteral("RATE_LIMITED"), 3},
                               m_now);
        QCOMPARE(machine.backoffState().probeStep, 3);
        QCOMPARE(machine.phase(), remaining > 0 ? SyncPhase::Throttled : SyncPhase::Idle);
        QCOMPARE(machine.backoffState().throttle.has_value(), remaining > 0);
        QCOMPARE(machine.backoffState().throttleReason.isEmpty(), remaining == 0);
        if (remaining > 0)
            QCOMPARE(machine.backoffEndsAt(), m_now + std::chrono::seconds(remaining));
    }

    void clockSetBackEndsBackoff()
    {
        SyncStateMachine machine(m_random);
        machine.handleThrottled(60s, {}, m_now);
        machine.handleTimeout(m_now - 1h);
        QCOMPARE(machine.phase(), SyncPhase::Probing);
    }

    /// The first of two concurrent responses arrived before the clock was corrected.
    void newThrottleReplacesExpiredThrottle()
    {
        SyncStateMachine machine(m_random);
        machine.handleThrottled(60s, {}, m_now + 24h * 365);
        machine.handleThrottled(30s, {}, m_now);
        QCOMPARE(machine.backoffState().throttle, std::optional(BackoffPeriod{m_now, 30s}));
        machine.handleTimeout(m_now + 29s);
        QCOMPARE(machine.phase(), SyncPhase::Throttled);
    }

    void syncRequestClearsBackoff()
    {
        SyncStateMachine machine(m_random);
        machine.handleThrottled(1h, QStringLiteral("RATE_LIMITED"), m_now);
        machine.handleSyncRequest();
        QCOMPARE(machine.phase(), SyncPhase::Probing);
        QCOMPARE(machine.backoffState(), BackoffState());
    }

    void storeFailureIsReportedOnceAndRetried()
    {
        SyncStateMachine machine(m_random);
        QVERIFY(machine.handleStoreFailure(m_now));
        QVERIFY(!machine.handleStoreFailure(m_now + 1s));
        machine.handleTimeout(m_now + 60s);
        QCOMPARE(machine.phase(), SyncPhase::Idle);
    }

private:
    RecordId newId() { return RecordId::random(m_random); }

    SeededRandom m_random{1};
    Instant m_now = fromEpochMilliseconds(1'768'291'200'000);
};

DAYBOOK_TEST(TestSyncStateMachine)

} // namespace daybook::tst_syncstatemachine

#include "tst_syncstatemachine.moc"
