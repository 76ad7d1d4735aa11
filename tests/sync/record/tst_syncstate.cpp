#include "sync/record/operation.h"
#include "sync/record/syncstate.h"
#include "tests/support/testing.h"

#include <vector>

namespace daybook::tst_syncstate {

class TestSyncState : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void derivesSyncStatus_data();
    void derivesSyncStatus();
    void firstOperationDeterminesStatus();
    void noOperationsMeansSynced();
    void localAccountEntryIsLocalOnly();
};

void TestSyncState::derivesSyncStatus_data()
{
    QTest::addColumn<OperationState>("state");
    QTest::addColumn<QString>("errorCode");
    QTest::addColumn<SyncState>("expectedState");
    const auto row = [](const char *label, OperationState state, QLatin1StringView code,
                        SyncState expectedState) {
        QTest::newRow(label) << state << QString(code) << expectedState;
    };
    using enum OperationState;
    row("unsent", Pending, {}, SyncState::Pending);
    row("server not reachable", Pending, clientcode::notReachable, SyncState::Pending);
    row("pending after a lost response", Pending, clientcode::noReply, SyncState::AwaitingReply);
    row("aborted in flight", Pending, clientcode::aborted, SyncState::AwaitingReply);
    row("in flight", Sending, {}, SyncState::Sending);
    row("retry in flight", Sending, clientcode::noReply, SyncState::Sending);
    row("no reply", RetryWaiting, clientcode::noReply, SyncState::AwaitingReply);
    row("captive portal", RetryWaiting, clientcode::unexpectedReply, SyncState::AwaitingReply);
    row("throttled", RetryWaiting, QLatin1StringView("RATE_LIMITED"), SyncState::RetryWaiting);
    row("rejected", PermanentFailed, QLatin1StringView("VALIDATION_FAILED"), SyncState::NeedsAttention);
    row("quarantined", Quarantined, {}, SyncState::NeedsAttention);
    row("conflict", Conflict, QLatin1StringView("VERSION_CONFLICT"), SyncState::Conflict);
}

void TestSyncState::derivesSyncStatus()
{
    QFETCH(OperationState, state);
    QFETCH(QString, errorCode);
    QFETCH(SyncState, expectedState);
    Operation operation;
    operation.state = state;
    operation.lastErrorCode = errorCode;
    operation.backoffStartedAt = fromEpochMilliseconds(1000);
    operation.backoffDuration = std::chrono::seconds(5);
    const SyncStatus status = deriveSyncStatus(std::span(&operation, 1), false);
    QCOMPARE(status.state, expectedState);
    QCOMPARE(status.errorCode, errorCode);
    const bool isBackingOff = state == OperationState::RetryWaiting;
    QCOMPARE(status.nextAttemptAt.has_value(), isBackingOff);
    if (isBackingOff)
        QCOMPARE(toEpochMilliseconds(*status.nextAttemptAt), 6000);
}

void TestSyncState::firstOperationDeterminesStatus()
{
    std::vector<Operation> operations(2);
    operations[0].state = OperationState::PermanentFailed;
    operations[1].state = OperationState::Pending;
    QCOMPARE(deriveSyncStatus(operations, false).state, SyncState::NeedsAttention);
}

void TestSyncState::noOperationsMeansSynced()
{
    QCOMPARE(deriveSyncStatus({}, false).state, SyncState::Synced);
    QVERIFY(!isUnsynced(SyncState::Synced));
    QVERIFY(!isUnsynced(SyncState::LocalOnly));
    QVERIFY(isUnsynced(SyncState::AwaitingReply));
}

void TestSyncState::localAccountEntryIsLocalOnly()
{
    QCOMPARE(deriveSyncStatus({}, true).state, SyncState::LocalOnly);
}

DAYBOOK_TEST(TestSyncState)

} // namespace daybook::tst_syncstate

#include "tst_syncstate.moc"
