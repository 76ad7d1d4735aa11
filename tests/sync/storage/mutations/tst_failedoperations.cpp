#include "tests/support/storescenario.h"
#include "tests/support/testing.h"

#include <QSet>
#include <QSignalSpy>

namespace daybook::tst_failedoperations {

using namespace Qt::StringLiterals;

/// Tests retrying, discarding and resending failed operations. Every test ends with an integrity check.
class TestFailedOperations : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<StoreFixture>(); }
    void cleanup() { QCOMPARE(m_fixture->integrityViolations(), QString()); }

    void retriesRejectedOperationWithSameId();
    void retryEndsBackoff();
    void retriesAllWithSameErrorCode();
    void sendsAsNew_data();
    void sendsAsNew();
    void sendAsNewRequiresFailedOperation_data();
    void sendAsNewRequiresFailedOperation();
    void discardsChange_data();
    void discardsChange();
    void discardCancelsPossiblyDeliveredOperation_data();
    void discardCancelsPossiblyDeliveredOperation();
    void classifiesPossiblyDeliveredAttempts_data();
    void classifiesPossiblyDeliveredAttempts();
    void cancelsBlockedOperation_data();
    void cancelsBlockedOperation() { playScenarioRow(fixture()); }
    void keepsEditOfCanceledCreateIfEntryExists();

private:
    StoreFixture &fixture() { return *m_fixture; }

    std::unique_ptr<StoreFixture> m_fixture;
};

void TestFailedOperations::retriesRejectedOperationWithSameId()
{
    const RecordId id = fixture().add(70);
    const OperationId operation = fixture().lastOperation(id).id;
    QCOMPARE(fixture().store->retryChange(id).error().kind, ErrorKind::Stale);
    play(fixture(), id, QStringLiteral("lease reject"));
    unwrap(fixture().store->retryChange(id));
    QCOMPARE(fixture().operations(id), QStringLiteral("C:pending"));
    QCOMPARE(unwrap(fixture().store->entry(id)).sync, (SyncStatus{SyncState::Pending, {}, {}}));
    const Lease retry = fixture().lease();
    QCOMPARE(retry.operation.id, operation);
    QCOMPARE(retry.attemptNumber, 2);
    QCOMPARE(fixture().store->retryChange(RecordId::random(fixture().random)).error().kind, ErrorKind::Stale);
}

void TestFailedOperations::retryEndsBackoff()
{
    const RecordId id = fixture().add(70);
    const OperationId operation = fixture().lastOperation(id).id;
    play(fixture(), id, QStringLiteral("lease timeout edit"));
    QVERIFY(unwrap(fixture().syncStore->lease(6, AttemptTrigger::Manual)).leases.isEmpty());
    unwrap(fixture().store->retryChange(id));
    QCOMPARE(fixture().operations(id), QStringLiteral("C:pending U:pending"));
    QCOMPARE(unwrap(fixture().store->entry(id)).sync,
             // The response is still missing.
             (SyncStatus{SyncState::AwaitingReply, clientcode::noReply, {}}));
    QCOMPARE(fixture().lease().operation.id, operation);
    QCOMPARE(fixture().store->retryChange(id).error().kind, ErrorKind::Stale);
}

void TestFailedOperations::retriesAllWithSameErrorCode()
{
    const auto addRejected = [this](qint64 value, const QString &code) {
        const RecordId id = fixture().add(value);
        unwrap(fixture().syncStore->recordRejected(fixture().lease(),
                                                   attemptOutcome(AttemptResult::Rejected, code)));
        return id;
    };
    QList<RecordId> ids;
    for (int i = 0; i < 60; ++i) // more than one batch
        ids.append(addRejected(i, QStringLiteral("FORBIDDEN")));
    const RecordId otherEntryId = addRejected(1, QStringLiteral("VALIDATION_FAILED"));
    const RecordId waiting = fixture().add(2);
    QSignalSpy entriesChangedSpy(fixture().store.get(), &EntryStore::recordsChanged);
    QSignalSpy operationQueuedSpy(fixture().store.get(), &EntryStore::operationQueued);
    QCOMPARE(unwrap(fixture().store->retryRejectedChanges(QStringLiteral("FORBIDDEN"))), ids.size());
    QCOMPARE(entriesChangedSpy.size(), 1);
    const auto changedIds = entriesChangedSpy.first().first().value<QList<RecordId>>();
    QCOMPARE(QSet<RecordId>(changedIds.begin(), changedIds.end()), QSet<RecordId>(ids.begin(), ids.end()));
    QCOMPARE(operationQueuedSpy.size(), 1);
    for (const RecordId &id : ids)
        QCOMPARE(fixture().operations(id), QStringLiteral("C:pending"));
    QCOMPARE(fixture().operations(otherEntryId), QStringLiteral("C:permanent_failed"));
    QCOMPARE(fixture().operations(waiting), QStringLiteral("C:pending"));
    QCOMPARE(unwrap(fixture().store->retryRejectedChanges(QStringLiteral("FORBIDDEN"))), 0);
    QCOMPARE(entriesChangedSpy.size(), 1);
}

void TestFailedOperations::sendsAsNew_data()
{
    addScenarioColumns();
    addScenarioRow("lease reject", "C:superseded C:pending", "100 waiting");
    addScenarioRow("lease edit reject", "C:superseded U:superseded C:pending", "101 waiting");
    addScenarioRow("lease ack edit lease reject", "C:done U:superseded U:pending", "101 waiting");
    addScenarioRow("lease ack edit lease edit reject", "C:done U:superseded U:superseded U:pending",
                   "102 waiting");
    addScenarioRow("lease ack delete lease reject", "C:done D:superseded D:pending", "deleted waiting");
    addScenarioRow("lease ack edit lease conflict", "C:done U:superseded U:pending", "101 waiting");
    addScenarioRow("lease ack edit lease edit conflict", "C:done U:superseded U:superseded U:pending",
                   "102 waiting");
    addScenarioRow("lease ack delete lease conflict", "C:done D:superseded D:pending", "deleted waiting");
    addScenarioRow("lease conflict", "C:superseded U:pending", "100 waiting");
    // An earlier attempt may have arrived, so the operation is canceled first.
    addScenarioRow("lease timeout due reject", "C:pending U:pending", "100 awaiting-reply");
}
void TestFailedOperations::sendsAsNew()
{
    QFETCH(QString, steps);
    const RecordId id = fixture().add(100);
    play(fixture(), id, steps);
    const qsizetype revisionCount = fixture().history(id).size();
    unwrap(fixture().store->sendAsNew(id));
    QTEST(fixture().operations(id), "operations");
    QTEST(describeEntry(fixture(), id), "localState");
    const int serverRevisions =
        steps.endsWith(QLatin1String("conflict")) ? 1 : 0; // the server's side of the conflict
    QCOMPARE(fixture().history(id).size(), revisionCount + serverRevisions);
    QSet<OperationId> usedOperationIds;
    for (const Operation &operation : unwrap(fixture().store->operations(id)))
        usedOperationIds.insert(operation.id);
    QCOMPARE(usedOperationIds.size(), unwrap(fixture().store->operations(id)).size());
    QCOMPARE(fixture().store->sendAsNew(id).error().kind, ErrorKind::Stale);
}

void TestFailedOperations::sendAsNewRequiresFailedOperation_data()
{
    QTest::addColumn<QString>("steps");
    for (const char *steps : {"", "lease", "lease timeout", "lease defer", "lease unreachable", "lease ack",
                              "lease ack edit", "lease timeout due reject edit"})
        QTest::newRow(steps) << QString::fromLatin1(steps);
}
void TestFailedOperations::sendAsNewRequiresFailedOperation()
{
    QFETCH(QString, steps);
    const RecordId id = fixture().add(100);
    play(fixture(), id, steps);
    const QString before = fixture().operations(id);
    QCOMPARE(fixture().store->sendAsNew(id).error().kind, ErrorKind::Stale);
    QCOMPARE(fixture().operations(id), before);
}

void TestFailedOperations::discardsChange_data()
{
    QTest::addColumn<QString>("steps");
    QTest::addColumn<QString>("operations");
    QTest::addColumn<qint64>("localState"); ///< 0 if the entry is removed
    QTest::addColumn<qint64>("lastRevision");
    const auto row = [](const char *steps, const char *operations, qint64 localState, qint64 lastRevision) {
        QTest::newRow(steps) << QString::fromLatin1(steps) << QString::fromLatin1(operations) << localState
                             << lastRevision;
    };
    row("", "C:discarded", 0, 100);
    row("lease unreachable", "C:discarded", 0, 100);
    row("lease reject", "C:discarded", 0, 100);
    row("lease edit reject", "C:discarded U:discarded", 0, 101);
    row("lease ack edit", "C:done U:discarded", 100, 101);
    row("lease ack edit lease reject", "C:done U:discarded", 100, 101);
    row("lease ack edit lease edit reject", "C:done U:discarded U:discarded", 100, 102);
    row("lease ack edit lease conflict", "C:done U:discarded", 7, 101);
    row("lease ack delete lease reject", "C:done D:discarded", 100, 100);
    row("lease defer", "C:discarded", 0, 100);
    row("lease defer edit", "C:discarded U:discarded", 0, 101);
    row("lease ack edit lease defer", "C:done U:discarded", 100, 101);
    row("lease ack edit lease unreachable", "C:done U:discarded", 100, 101);
    row("lease ack delete", "C:done D:discarded", 100, 100);
    row("lease ack delete lease defer", "C:done D:discarded", 100, 100);
    row("lease ack edit lease defer delete", "C:done U:discarded D:discarded", 100, 101);
    row("lease timeout due conflict", "C:discarded", 7, 100);
    row("lease timeout due reject edit lease ack", "C:done U:discarded", 100, 101);
}

void TestFailedOperations::discardsChange()
{
    QFETCH(QString, steps);
    QFETCH(QString, operations);
    QFETCH(qint64, localState);
    QFETCH(qint64, lastRevision);
    const RecordId id = fixture().add(100);
    play(fixture(), id, steps);
    unwrap(fixture().store->discardChange(id));
    QCOMPARE(fixture().operations(id), operations);
    QVERIFY(fixture().history(id).last().fields == fieldsWith(lastRevision));
    if (localState == 0) {
        QCOMPARE(fixture().store->entry(id).error().kind, ErrorKind::NotFound);
    } else {
        const Entry entry = unwrap(fixture().store->entry(id));
        QVERIFY(entry.fields == fieldsWith(localState));
        QVERIFY(!entry.deleted);
        QCOMPARE(entry.sync, (SyncStatus{SyncState::Synced, {}, {}}));
    }
    QCOMPARE(fixture().store->discardChange(id).error().kind, ErrorKind::Stale);
}

void TestFailedOperations::discardCancelsPossiblyDeliveredOperation_data()
{
    QTest::addColumn<QString>("before");
    QTest::addColumn<QString>("discarded"); ///< the local state immediately after the discard
    QTest::addColumn<QString>("after");
    QTest::addColumn<QString>("operations");
    QTest::addColumn<QString>("localState");
    const auto row = [](const char *before, const char *discarded, const char *after, const char *operations,
                        const char *localState) {
        QTest::addRow("%s | %s", before, after)
            << QString::fromLatin1(before) << QString::fromLatin1(discarded) << QString::fromLatin1(after)
            << QString::fromLatin1(operations) << QString::fromLatin1(localState);
    };
    row("lease", "deleted sending", "ack", "C:done D:pending", "deleted waiting");
    row("lease", "deleted sending", "reject", "C:discarded", "gone");
    row("lease", "deleted sending", "conflict", "C:discarded", "gone");
    row("lease", "deleted sending", "timeout due not-executed", "C:discarded", "gone");
    row("lease timeout", "deleted awaiting-reply", "lease not-executed", "C:discarded", "gone");
    row("lease timeout", "deleted awaiting-reply", "lease ack", "C:done D:pending", "deleted waiting");
    row("lease timeout", "deleted awaiting-reply", "lease unreachable lease defer due not-executed",
        "C:discarded", "gone");
    row("lease timeout due reject", "deleted awaiting-reply", "lease not-executed", "C:discarded", "gone");
    row("lease timeout edit", "deleted awaiting-reply", "lease not-executed", "C:discarded U:discarded",
        "gone");

    const char *timedOutEditScript = "lease ack edit lease timeout";
    row(timedOutEditScript, "100 awaiting-reply", "lease not-executed", "C:done U:discarded", "100 synced");
    row(timedOutEditScript, "100 awaiting-reply", "lease ack", "C:done U:done U:pending", "100 waiting");
    row(timedOutEditScript, "100 awaiting-reply", "edit lease not-executed",
        "C:done U:superseded U:superseded U:pending", "102 waiting");
    row(timedOutEditScript, "100 awaiting-reply", "edit lease ack", "C:done U:done U:superseded U:pending",
        "102 waiting");
    row(timedOutEditScript, "100 awaiting-reply", "delete lease not-executed",
        "C:done U:superseded D:superseded D:pending", "deleted waiting");
    row("lease ack edit lease timeout edit", "100 awaiting-reply", "lease ack",
        "C:done U:done U:discarded U:pending", "100 waiting");
    row("lease ack delete lease timeout", "100 awaiting-reply", "lease ack", "C:done D:done U:pending",
        "100 waiting");
}

void TestFailedOperations::discardCancelsPossiblyDeliveredOperation()
{
    QFETCH(QString, before);
    QFETCH(QString, after);
    const RecordId id = fixture().add(100);
    StoreScenario steps(fixture(), id);
    steps.play(before);
    unwrap(fixture().store->discardChange(id));
    QCOMPARE(fixture().integrityViolations(), QString());
    QTEST(describeEntry(fixture(), id), "discarded");
    QCOMPARE(fixture().store->discardChange(id).error().kind, ErrorKind::Stale);
    steps.play(after);
    QTEST(fixture().operations(id), "operations");
    QTEST(describeEntry(fixture(), id), "localState");
}

void TestFailedOperations::classifiesPossiblyDeliveredAttempts_data()
{
    QTest::addColumn<AttemptResult>("result");
    QTest::addColumn<QString>("code");
    QTest::addColumn<bool>("discardable");
    using enum AttemptResult;
    const auto row = [](const char *name, AttemptResult result, QLatin1StringView code, bool discardable) {
        QTest::newRow(name) << result << QString(code) << discardable;
    };
    row("server unreachable", NotReachable, clientcode::notReachable, true);
    row("token rejected", AuthenticationFailed, "TOKEN_EXPIRED"_L1, true);
    row("rate limit", Deferred, "RATE_LIMITED"_L1, true);
    row("unavailable", Deferred, "STORAGE_UNAVAILABLE"_L1, true);
    row("gateway error", Deferred, clientcode::unexpectedReply, false);
    row("operation in progress", Deferred, "OPERATION_IN_PROGRESS"_L1, false);
    row("server error", ServerError, "INTERNAL_ERROR"_L1, false);
    row("no response", Unknown, clientcode::noReply, false);
    row("captive portal", Unexpected, clientcode::unexpectedReply, false);
    row("aborted", Aborted, clientcode::aborted, false);
}
void TestFailedOperations::classifiesPossiblyDeliveredAttempts()
{
    QFETCH(AttemptResult, result);
    QFETCH(QString, code);
    QFETCH(bool, discardable);
    const RecordId id = fixture().add(100);
    unwrap(fixture().syncStore->recordRetry(fixture().lease(), attemptOutcome(result, code),
                                            std::chrono::seconds(0)));
    // A later attempt that does not reach the server must not change the result.
    unwrap(fixture().syncStore->recordImmediateRetry(fixture().lease(),
                                                     attemptOutcome(AttemptResult::NotReachable)));
    unwrap(fixture().store->discardChange(id));
    QCOMPARE(fixture().operations(id),
             discardable ? QStringLiteral("C:discarded") : QStringLiteral("C:pending"));
    QCOMPARE(fixture().lastOperation(id).cancelRequested, !discardable);
}

void TestFailedOperations::cancelsBlockedOperation_data()
{
    addScenarioColumns();
    // Retried unchanged.
    addScenarioRow("lease blocked due blocked", "C:retry_waiting", "100 awaiting-reply");
    addScenarioRow("lease edit blocked", "C:retry_waiting U:pending", "101 awaiting-reply");
    addScenarioRow("lease blocked edit due timeout", "C:retry_waiting U:pending", "101 awaiting-reply");
    // The cancellation itself backs off.
    addScenarioRow("lease blocked edit due blocked due blocked", "C:retry_waiting U:pending",
                   "101 awaiting-reply");
    // The server did not execute the operation.
    addScenarioRow("lease blocked edit due blocked due not-executed", "C:superseded U:superseded C:pending",
                   "101 waiting");
    addScenarioRow("lease blocked delete due blocked due not-executed", "C:superseded D:superseded", "gone");
    addScenarioRow("lease ack edit lease blocked edit due blocked due not-executed",
                   "C:done U:superseded U:superseded U:pending", "102 waiting");
    // The server executed the operation.
    addScenarioRow("lease blocked edit due blocked due ack lease ack", "C:done U:done", "101 synced");
    addScenarioRow("lease blocked delete due blocked due ack lease ack", "C:done D:done", "gone");
    // Undoing the successor keeps the entry.
    addScenarioRow("lease blocked edit due blocked undo due ack", "C:done U:superseded U:superseded",
                   "100 synced");
    addScenarioRow("lease blocked delete due blocked undelete due not-executed",
                   "C:superseded D:superseded U:superseded C:pending", "100 waiting");
}

void TestFailedOperations::keepsEditOfCanceledCreateIfEntryExists()
{
    const RecordId id = fixture().add(100);
    const ServerState existing = makeServerState(1, fieldsWith(100));
    play(fixture(), id, u"lease blocked edit due blocked"_s);
    unwrap(fixture().syncStore->applyChanges(unwrap(fixture().syncStore->pullPosition()),
                                             {remoteEntry(id, existing)}, u"1"_s, true));
    play(fixture(), id, u"due not-executed"_s);
    QCOMPARE(describeEntry(fixture(), id), u"101 waiting"_s);
    unwrap(fixture().syncStore->recordConflict(fixture().lease(), attemptOutcome(AttemptResult::Conflict),
                                               existing));
    QCOMPARE(describeEntry(fixture(), id), u"101 waiting"_s);
}

DAYBOOK_TEST(TestFailedOperations)

} // namespace daybook::tst_failedoperations

#include "tst_failedoperations.moc"
