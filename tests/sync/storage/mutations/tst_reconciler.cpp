#include "tests/support/storefixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_reconciler {

namespace {

constexpr std::chrono::seconds tenSeconds(10);

AttemptOutcome noResponse() { return attemptOutcome(AttemptResult::Unknown, clientcode::noReply); }

AttemptOutcome versionConflict()
{
    return attemptOutcome(AttemptResult::Conflict, QStringLiteral("VERSION_CONFLICT"));
}

} // namespace

/// Tests how responses affect entries and operations. Every test ends with an integrity check.
class TestReconciler : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<StoreFixture>(); }
    void cleanup() { QCOMPARE(m_fixture->integrityViolations(), QString()); }

    void acceptsAcknowledgmentAfterLeaseLoss();
    void acknowledgmentIsIdempotent();
    void acknowledgmentAppliesInAnyState_data();
    void acknowledgmentAppliesInAnyState();
    void versionNeverDecreases();
    void duplicateReceiptDoesNotResurrectEntry();
    void nextOperationUsesAcknowledgedVersion();
    void acknowledgesDeletionOfUnknownEntry();
    void compensatesAcknowledgmentAfterDiscard();
    void mergeDoesNotRestoreCanceledChange();
    void compensatesAcknowledgmentAfterNewCreate();
    void compensatesAcknowledgmentAfterDeletion();
    void compensatesAcknowledgmentBeforeCanceledEdit();
    void failedCommitChangesNothing();
    void mergesOrReportsConflict_data();
    void mergesOrReportsConflict();
    void mergeSupersedesQueuedOperations();
    void remoteDeletionSatisfiesQueuedDeletion();
    void existingIdWithSameContentIsDone();
    void existingIdWithOtherContentConflicts();
    void recreatesEntryMissingOnServer();
    void replayedNotFoundKeepsServerState();

private:
    StoreFixture &fixture() { return *m_fixture; }
    Entry entry(const RecordId &id) { return unwrap(fixture().store->entry(id)); }

    std::unique_ptr<StoreFixture> m_fixture;
};

void TestReconciler::acceptsAcknowledgmentAfterLeaseLoss()
{
    const RecordId id = fixture().add(1);
    const Lease lostLease = fixture().lease();
    fixture().clock.advance(leaseDuration);
    const auto otherSyncStore = fixture().openSyncStore("two");
    const Lease lateLease = unwrap(otherSyncStore->lease(1, AttemptTrigger::Start)).leases.first();
    QCOMPARE(fixture().acknowledge(lostLease, makeServerState(1, fieldsWith(1))), ChangedRecords{id});
    QCOMPARE(fixture().operations(id), QStringLiteral("C:done"));
    QCOMPARE(entry(id).sync.state, SyncState::Synced);
    // The second worker's failure is ignored, and its acknowledgment does not change the entry.
    QVERIFY(unwrap(otherSyncStore->recordRetry(lateLease, noResponse(), tenSeconds)).isEmpty());
    AttemptOutcome replay = attemptOutcome(AttemptResult::Acknowledged);
    replay.replayed = true;
    unwrap(otherSyncStore->recordAcknowledged({{lateLease, replay, makeServerState(1, fieldsWith(1))}}));
    const QList<Attempt> attempts = unwrap(fixture().store->attempts(lostLease.operation));
    QCOMPARE(attempts[0].result, std::optional(AttemptResult::Acknowledged));
    QCOMPARE(attempts[1].result, std::optional(AttemptResult::Acknowledged));
    QVERIFY(!attempts[0].replayed && attempts[1].replayed);
}

void TestReconciler::acknowledgmentIsIdempotent()
{
    const RecordId id = fixture().add(1);
    const Lease lease = fixture().lease();
    unwrap(fixture().edit(id, fieldsWith(2)));
    fixture().acknowledge(lease, makeServerState(1, fieldsWith(1)));
    const Entry before = entry(id);
    const QList<Operation> operations = unwrap(fixture().store->operations(id));
    const QList<Attempt> attempts = unwrap(fixture().store->attempts(lease.operation));
    fixture().clock.advance(tenSeconds);
    fixture().acknowledge(lease, makeServerState(1, fieldsWith(1)));
    QCOMPARE(entry(id), before);
    QCOMPARE(unwrap(fixture().store->operations(id)), operations);
    QCOMPARE(unwrap(fixture().store->attempts(lease.operation)), attempts);
}

void TestReconciler::acknowledgmentAppliesInAnyState_data()
{
    QTest::addColumn<QString>("currentState");
    for (const char *currentState : {"pending", "retry_waiting", "permanent_failed", "conflict", "sending"})
        QTest::newRow(currentState) << QString::fromLatin1(currentState);
}

void TestReconciler::acknowledgmentAppliesInAnyState()
{
    QFETCH(QString, currentState);
    const RecordId id = fixture().addSynced(1);
    unwrap(fixture().edit(id, fieldsWith(2)));
    const Lease first = fixture().lease();
    fixture().clock.advance(leaseDuration);
    const Lease second = fixture().lease();
    if (currentState == QLatin1String("pending"))
        unwrap(
            fixture().syncStore->recordImmediateRetry(second, attemptOutcome(AttemptResult::NotReachable)));
    else if (currentState == QLatin1String("retry_waiting"))
        unwrap(fixture().syncStore->recordRetry(second, noResponse(), tenSeconds));
    else if (currentState == QLatin1String("permanent_failed"))
        unwrap(fixture().syncStore->recordRejected(second, attemptOutcome(AttemptResult::Rejected)));
    else if (currentState == QLatin1String("conflict"))
        unwrap(fixture().syncStore->recordConflict(second, versionConflict(),
                                                   makeServerState(2, fieldsWith(5))));
    QCOMPARE(fixture().operations(id), QStringLiteral("C:done U:") + currentState);
    fixture().acknowledge(first, makeServerState(3, fieldsWith(2)));
    QCOMPARE(fixture().operations(id), QStringLiteral("C:done U:done"));
    QVERIFY(entry(id).fields == fieldsWith(2));
    QCOMPARE(entry(id).sync, (SyncStatus{SyncState::Synced, {}, {}}));
}

void TestReconciler::versionNeverDecreases()
{
    const RecordId id = fixture().add(1);
    const Lease lease = fixture().lease();
    fixture().acknowledge(lease, makeServerState(4, fieldsWith(4)));
    fixture().acknowledge(lease, makeServerState(3, fieldsWith(3)));
    QCOMPARE(entry(id).server, std::optional(makeServerState(4, fieldsWith(4))));
    QVERIFY(entry(id).fields == fieldsWith(4));
}

/// Two processes receive the receipt of the same canceled operation.
void TestReconciler::duplicateReceiptDoesNotResurrectEntry()
{
    const RecordId id = fixture().add(1);
    const Lease lostLease = fixture().lease();
    unwrap(fixture().store->discardChange(id));
    fixture().clock.advance(leaseDuration);
    fixture().acknowledge(fixture().lease(), makeServerState(1, fieldsWith(1)));
    fixture().acknowledge(fixture().lease(),
                          makeServerState(2, fieldsWith(0), true)); // the compensating deletion
    QCOMPARE(fixture().operations(id), QStringLiteral("C:done D:done"));
    fixture().acknowledge(lostLease, makeServerState(1, fieldsWith(1)));
    QCOMPARE(fixture().operations(id), QStringLiteral("C:done D:done"));
    QVERIFY(!fixture().store->entry(id));
}

void TestReconciler::nextOperationUsesAcknowledgedVersion()
{
    const RecordId id = fixture().add(70);
    const Lease create = fixture().lease();
    unwrap(fixture().edit(id, fieldsWith(71)));
    QVERIFY(!fixture().lastOperation(id).baseVersion);
    fixture().acknowledge(create, makeServerState(1, fieldsWith(70)));
    QVERIFY(entry(id).fields == fieldsWith(71));
    QCOMPARE(entry(id).sync.state, SyncState::Pending);
    const Lease update = fixture().lease();
    QCOMPARE(update.operation.baseVersion, std::optional<qint64>(1));
    unwrap(fixture().edit(id, fieldsWith(72)));
    fixture().acknowledge(update, makeServerState(2, fieldsWith(71)));
    const Lease lastLease = fixture().lease();
    QCOMPARE(lastLease.operation.baseVersion, std::optional<qint64>(2));
    // A replay of an old response does not change the base version.
    fixture().acknowledge(create, makeServerState(1, fieldsWith(70)));
    QCOMPARE(fixture().lastOperation(id).baseVersion, std::optional<qint64>(2));
    fixture().acknowledge(lastLease, makeServerState(3, fieldsWith(72)));
    QCOMPARE(entry(id).server, std::optional(makeServerState(3, fieldsWith(72))));
    QCOMPARE(entry(id).sync.state, SyncState::Synced);
}

void TestReconciler::acknowledgesDeletionOfUnknownEntry()
{
    const RecordId id = fixture().addSynced(1);
    unwrap(fixture().store->remove({id}));
    fixture().acknowledge(fixture().lease(), {0, {}, true});
    QCOMPARE(fixture().store->entry(id).error().kind, ErrorKind::NotFound);
    QCOMPARE(fixture().operations(id), QStringLiteral("C:done D:done"));
}

void TestReconciler::compensatesAcknowledgmentAfterDiscard()
{
    const RecordId id = fixture().addSynced(1);
    unwrap(fixture().edit(id, fieldsWith(2)));
    const Lease first = fixture().lease();
    // A proxy reported a failure but forwarded the request.
    unwrap(fixture().syncStore->recordImmediateRetry(first, attemptOutcome(AttemptResult::NotReachable)));
    unwrap(fixture().store->discardChange(id));
    QVERIFY(entry(id).fields == fieldsWith(1));
    fixture().acknowledge(first, makeServerState(2, fieldsWith(2)));
    QCOMPARE(fixture().operations(id), QStringLiteral("C:done U:done U:pending"));
    QVERIFY(entry(id).fields == fieldsWith(1));
    const Lease compensation = fixture().lease();
    QCOMPARE(compensation.operation.baseVersion, std::optional<qint64>(2));
    fixture().acknowledge(compensation, makeServerState(3, fieldsWith(1)));
    QCOMPARE(entry(id).sync.state, SyncState::Synced);
}

/// The canceled edit is acknowledged after the next edit. Then another device changes a different field.
void TestReconciler::mergeDoesNotRestoreCanceledChange()
{
    const RecordId id = fixture().addSynced(1);
    unwrap(fixture().edit(id, fieldsWith(2)));
    unwrap(fixture().syncStore->recordRetry(fixture().lease(), noResponse(), tenSeconds));
    unwrap(fixture().store->discardChange(id));
    unwrap(fixture().edit(id, fieldsWith(1, QStringLiteral("mine"))));
    fixture().acknowledge(fixture().lease(), makeServerState(2, fieldsWith(2)));
    EntryFields remote = fieldsWith(2);
    remote.label = QStringLiteral("theirs");
    unwrap(fixture().syncStore->recordConflict(fixture().lease(), versionConflict(),
                                               makeServerState(3, remote)));
    EntryFields mergedFields = fieldsWith(1, QStringLiteral("mine"));
    mergedFields.label = remote.label;
    QCOMPARE(entry(id).fields, mergedFields);
    QCOMPARE(entry(id).sync.state, SyncState::Pending);
}

void TestReconciler::compensatesAcknowledgmentAfterNewCreate()
{
    const RecordId id = fixture().add(1);
    const Lease first = fixture().lease();
    fixture().clock.advance(leaseDuration);
    unwrap(fixture().syncStore->recordRejected(fixture().lease(), attemptOutcome(AttemptResult::Rejected)));
    unwrap(fixture().edit(id, fieldsWith(2)));
    unwrap(
        fixture().syncStore->recordRejected(fixture().lease(), attemptOutcome(AttemptResult::NotExecuted)));
    fixture().acknowledge(first, makeServerState(1, fieldsWith(1)));
    QCOMPARE(fixture().operations(id), QStringLiteral("C:done U:superseded C:superseded U:pending"));
    QCOMPARE(fixture().lastOperation(id).baseVersion, std::optional<qint64>(1));
    QVERIFY(entry(id).fields == fieldsWith(2));
}

void TestReconciler::compensatesAcknowledgmentAfterDeletion()
{
    const RecordId id = fixture().add(1);
    const Lease first = fixture().lease();
    fixture().clock.advance(leaseDuration);
    unwrap(fixture().syncStore->recordRejected(fixture().lease(), attemptOutcome(AttemptResult::Rejected)));
    unwrap(fixture().store->remove({id}));
    unwrap(
        fixture().syncStore->recordRejected(fixture().lease(), attemptOutcome(AttemptResult::NotExecuted)));
    QCOMPARE(fixture().operations(id), QStringLiteral("C:superseded D:superseded"));
    fixture().acknowledge(first, makeServerState(1, fieldsWith(1)));
    QCOMPARE(fixture().operations(id), QStringLiteral("C:done D:superseded D:pending"));
    QVERIFY(entry(id).deleted);
    QCOMPARE(unwrap(fixture().store->entryIds()).size(), 0);
    fixture().acknowledge(fixture().lease(), makeServerState(2, {}, true));
    QCOMPARE(fixture().store->entry(id).error().kind, ErrorKind::NotFound);
}

/// Both the deletion and the following edit are discarded, so no pending response would restore the entry.
void TestReconciler::compensatesAcknowledgmentBeforeCanceledEdit()
{
    const RecordId id = fixture().addSynced(1);
    unwrap(fixture().store->remove({id}));
    const Lease deletion = fixture().lease();
    unwrap(fixture().syncStore->recordImmediateRetry(deletion, attemptOutcome(AttemptResult::NotReachable)));
    unwrap(fixture().store->discardChange(id));
    unwrap(fixture().edit(id, fieldsWith(2)));
    unwrap(fixture().syncStore->recordRetry(fixture().lease(), noResponse(), tenSeconds));
    unwrap(fixture().store->discardChange(id));
    fixture().acknowledge(deletion, makeServerState(2, {}, true));
    QCOMPARE(fixture().operations(id), QStringLiteral("C:done D:done U:pending U:pending"));
    QVERIFY(entry(id).fields == fieldsWith(1) && !entry(id).deleted);
    QCOMPARE(fixture().integrityViolations(), QString());
    unwrap(
        fixture().syncStore->recordRejected(fixture().lease(), attemptOutcome(AttemptResult::NotExecuted)));
    // The operation keeps the edit's base version, so that it cannot silently overwrite a deletion.
    const Lease compensation = fixture().lease();
    QCOMPARE(compensation.operation.type, OperationType::Update);
    unwrap(fixture().syncStore->recordConflict(compensation, attemptOutcome(AttemptResult::Conflict),
                                               makeServerState(2, {}, true)));
    QCOMPARE(entry(id).sync.state, SyncState::Conflict);
    QVERIFY(entry(id).fields == fieldsWith(1));
}

void TestReconciler::failedCommitChangesNothing()
{
    const RecordId id = fixture().add(1);
    const Lease lease = fixture().lease();
    const Operation before = fixture().lastOperation(id);
    unwrap(execute(*fixture().connection,
                   QStringLiteral("CREATE TRIGGER fail_write BEFORE DELETE ON offline_operations "
                                  "BEGIN SELECT raise(ABORT, 'no'); END")));
    QVERIFY(!fixture()
                 .syncStore
                 ->recordAcknowledged({{lease, attemptOutcome(AttemptResult::Acknowledged),
                                        makeServerState(1, fieldsWith(1))}})
                 .has_value());
    unwrap(execute(*fixture().connection, QStringLiteral("DROP TRIGGER fail_write")));
    QCOMPARE(fixture().lastOperation(id), before);
    QVERIFY(!entry(id).server);
    // The lease expires, and the server replays its response.
    fixture().clock.advance(leaseDuration);
    fixture().acknowledge(fixture().lease(), makeServerState(1, fieldsWith(1)));
    QCOMPARE(entry(id).sync.state, SyncState::Synced);
}

void TestReconciler::mergesOrReportsConflict_data()
{
    using Server = std::optional<ServerState>;
    QTest::addColumn<bool>("isDeletion"); ///< if false, edits only the value
    QTest::addColumn<Server>("server");
    QTest::addColumn<QString>("operations");
    QTest::addColumn<EntryFields>("localState");
    QTest::addColumn<SyncState>("syncState");
    // The entry has the value 70 and no note. The local edit changes the value to 72.
    const EntryFields local = fieldsWith(72);
    const auto row = [](const char *name, bool isDeletion, const Server &server, const char *operations,
                        const EntryFields &localState, SyncState syncState) {
        QTest::newRow(name) << isDeletion << server << QString::fromLatin1(operations) << localState
                            << syncState;
    };
    row("other field changed remotely", false, makeServerState(2, fieldsWith(70, QStringLiteral("theirs"))),
        "C:done U:superseded U:pending", fieldsWith(72, QStringLiteral("theirs")), SyncState::Pending);
    row("same field changed remotely", false, makeServerState(2, fieldsWith(71)), "C:done U:conflict", local,
        SyncState::Conflict);
    row("same change made remotely", false, makeServerState(2, local), "C:done U:superseded", local,
        SyncState::Synced);
    row("same change and another made remotely", false,
        makeServerState(2, fieldsWith(72, QStringLiteral("theirs"))), "C:done U:superseded",
        fieldsWith(72, QStringLiteral("theirs")), SyncState::Synced);
    row("deleted remotely", false, makeServerState(2, {}, true), "C:done U:conflict", local,
        SyncState::Conflict);
    row("unknown to the server", false, {}, "C:done U:conflict", local, SyncState::Conflict);
    row("delete, edited remotely", true, makeServerState(2, fieldsWith(71)), "C:done D:conflict",
        fieldsWith(70), SyncState::Conflict);
    row("delete, deleted remotely", true, makeServerState(2, {}, true), "C:done D:done", {},
        SyncState::Synced);
    row("delete, unknown to the server", true, {}, "C:done D:done", {}, SyncState::Synced);
}

void TestReconciler::mergesOrReportsConflict()
{
    QFETCH(bool, isDeletion);
    QFETCH(std::optional<ServerState>, server);
    QFETCH(QString, operations);
    QFETCH(EntryFields, localState);
    QFETCH(SyncState, syncState);
    const RecordId id = fixture().addSynced(70);
    if (isDeletion)
        unwrap(fixture().store->remove({id}));
    else
        unwrap(fixture().edit(id, fieldsWith(72)));
    QCOMPARE(unwrap(fixture().syncStore->recordConflict(fixture().lease(), versionConflict(), server)),
             ChangedRecords{id});
    QCOMPARE(fixture().operations(id), operations);
    const auto actual = fixture().store->entry(id);
    if (localState == EntryFields()) {
        QCOMPARE(actual.error().kind, ErrorKind::NotFound);
        return;
    }
    QVERIFY(actual->fields == localState);
    QCOMPARE(actual->deleted, isDeletion);
    QCOMPARE(actual->sync.state, syncState);
    if (syncState == SyncState::Conflict)
        QCOMPARE(actual->sync.errorCode, QStringLiteral("VERSION_CONFLICT"));
    if (syncState == SyncState::Pending) {
        QCOMPARE(fixture().lastOperation(id).baseVersion, std::optional<qint64>(2));
        QVERIFY(fixture().lastOperation(id).base == server->fields);
    }
}

void TestReconciler::mergeSupersedesQueuedOperations()
{
    const RecordId id = fixture().addSynced(70);
    unwrap(fixture().edit(id, fieldsWith(71)));
    const Lease lease = fixture().lease();
    unwrap(fixture().edit(id, fieldsWith(72)));
    unwrap(fixture().syncStore->recordConflict(lease, versionConflict(),
                                               makeServerState(5, fieldsWith(70, QStringLiteral("theirs")))));
    QCOMPARE(fixture().operations(id), QStringLiteral("C:done U:superseded U:superseded U:pending"));
    const Operation mergedOperation = fixture().lastOperation(id);
    QCOMPARE(unwrap(fixture().store->operations(id))[1].supersededBy, std::optional(mergedOperation.id));
    QVERIFY(entry(id).fields == fieldsWith(72, QStringLiteral("theirs")));
    QCOMPARE(fixture().history(id).last().reason, RevisionReason::Merged);
    fixture().acknowledge(fixture().lease(), makeServerState(6, entry(id).fields));
    QCOMPARE(entry(id).sync.state, SyncState::Synced);
}

/// The entry is deleted on both sides, so there is no conflict to resolve.
void TestReconciler::remoteDeletionSatisfiesQueuedDeletion()
{
    const RecordId id = fixture().addSynced(70);
    unwrap(fixture().edit(id, fieldsWith(71)));
    const Lease lease = fixture().lease();
    unwrap(fixture().store->remove({id}));
    unwrap(fixture().syncStore->recordConflict(lease, versionConflict(), {}));
    QCOMPARE(fixture().operations(id), QStringLiteral("C:done U:superseded D:superseded"));
    QCOMPARE(fixture().store->entry(id).error().kind, ErrorKind::NotFound);
}

void TestReconciler::existingIdWithSameContentIsDone()
{
    const RecordId id = fixture().add(70);
    unwrap(fixture().syncStore->recordConflict(fixture().lease(), versionConflict(),
                                               makeServerState(3, fieldsWith(70))));
    QCOMPARE(fixture().operations(id), QStringLiteral("C:done"));
    QCOMPARE(entry(id).server->version, 3);
}

void TestReconciler::existingIdWithOtherContentConflicts()
{
    const RecordId id = fixture().add(70);
    unwrap(fixture().syncStore->recordConflict(fixture().lease(), versionConflict(),
                                               makeServerState(3, fieldsWith(75))));
    QCOMPARE(fixture().operations(id), QStringLiteral("C:conflict"));
    QVERIFY(entry(id).fields == fieldsWith(70));
    unwrap(fixture().store->resolveConflict({id, 3, fieldsWith(76), {}}));
    const Lease lease = fixture().lease();
    QCOMPARE(lease.operation.type, OperationType::Update);
    QCOMPARE(lease.operation.baseVersion, std::optional<qint64>(3));
}

void TestReconciler::recreatesEntryMissingOnServer()
{
    const RecordId id = fixture().addSynced(70);
    unwrap(fixture().edit(id, fieldsWith(71)));
    unwrap(fixture().syncStore->recordConflict(fixture().lease(), versionConflict(), std::nullopt));
    unwrap(fixture().store->resolveConflict({id, {}, fieldsWith(72), {}}));
    QCOMPARE(fixture().operations(id), QStringLiteral("C:done U:superseded C:pending"));
    fixture().acknowledge(fixture().lease(), makeServerState(1, fieldsWith(72)));
    QCOMPARE(entry(id).sync.state, SyncState::Synced);
    QCOMPARE(entry(id).server->version, 1);
}

/// A replayed 404 may be stale, because another device may have resent the entry since.
void TestReconciler::replayedNotFoundKeepsServerState()
{
    const RecordId id = fixture().addSynced(70);
    unwrap(fixture().edit(id, fieldsWith(71)));
    AttemptOutcome notFound = attemptOutcome(AttemptResult::Conflict, QStringLiteral("ENTRY_NOT_FOUND"));
    notFound.replayed = true;
    unwrap(fixture().syncStore->recordConflict(fixture().lease(), notFound, std::nullopt));
    QVERIFY(entry(id).server);
    QCOMPARE(entry(id).sync.state, SyncState::Pending);
    notFound.replayed = false;
    unwrap(fixture().syncStore->recordConflict(fixture().lease(), notFound, std::nullopt));
    QVERIFY(!entry(id).server);
}

DAYBOOK_TEST(TestReconciler)

} // namespace daybook::tst_reconciler

#include "tst_reconciler.moc"
