#include "sync/storage/queue/coalescing.h"
#include "tests/support/fulldisk.h"
#include "tests/support/storescenario.h"

#include "tests/support/testing.h"

using namespace Qt::StringLiterals;

namespace daybook::tst_rollbackrepair {

// The server is rolled back to a point between `shared` and `lost`, and continues with `restored`.
constexpr Checkpoint shared{10, 0xa};
constexpr Checkpoint lost{20, 0xb};
constexpr Checkpoint restored{15, 0xc};

/// Tests the checkpoints that requests carry, and the repair after the server has lost one of them.
class TestRollbackRepair : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<StoreFixture>(); }

    void cleanup()
    {
        QCOMPARE(m_fixture->integrityViolations(), QString());
        m_fixture.reset();
    }

    void responseSupersedesOnlyCheckpointsOfItsRequest()
    {
        pull({}, shared);
        const HistoryPosition parallel = history();
        QCOMPARE(parallel.checkpoints, QList{shared});
        QVERIFY(unwrap(store().acceptResponse(parallel, lost)));
        QVERIFY(unwrap(store().acceptResponse(parallel, restored)));
        QCOMPARE(history().checkpoints, (QList{lost, restored}));
        pull({}, {30, 0xd});
        QCOMPARE(history().checkpoints, (QList{Checkpoint{30, 0xd}}));
    }

    void limitsCheckpointsPerRequest()
    {
        const HistoryPosition parallel = history();
        unwrap(store().inTransaction([&]() -> Result<ChangedRecords> {
            for (qint64 i = 1; i <= maxCheckpointsPerRequest + 1; ++i)
                TRY(store().acceptResponse(parallel, {i, i}));
            return ChangedRecords();
        }));
        QCOMPARE(history().checkpoints.size(), maxCheckpointsPerRequest);
        pull({}, {500, 500});
        QCOMPARE(history().checkpoints.size(), 2);
    }

    /// The client has seen version 1 with the value 1 in the shared history, and `known` in the lost history.
    /// States are written as `value@version`; the server's state also has `#changeNumber`.
    void repairsRecord_data()
    {
        QTest::addColumn<QString>("known");
        QTest::addColumn<QString>("steps");
        QTest::addColumn<QString>("server");
        QTest::addColumn<QString>("localState");
        QTest::addColumn<QString>("queue");
        const auto row = [](const char *name, const char *known, const char *steps, const char *server,
                            const char *localState, const char *queue) {
            QTest::newRow(name) << known << steps << server << localState << queue;
        };
        row("survived", "", "", "1@1#5", "1 synced", "");
        row("survived and edited since", "", "", "7@2#12", "7 synced", "");
        row("survived with a pending edit", "", "edit", "1@1#5", "101 waiting", "U101 on 1");
        row("missing", "2@2", "", "", "2 waiting", "C2");
        row("older", "2@2", "", "1@1#5", "2 waiting", "U2 on 1");
        row("older with equal content", "1@3", "", "1@1#5", "1 waiting", "U1 on 1");
        row("older deletion", "2@3", "", "deleted@2#6", "2 waiting", "U2 on 2");
        row("newer with equal content", "2@2", "", "2@2#12", "2 synced", "");
        row("newer with a reused version", "2@2", "", "7@2#12", "2 conflict", "C2");
        row("newer with a higher version", "2@2", "", "7@9#12", "2 conflict", "C2");
        row("newer deletion", "2@2", "", "deleted@2#12", "2 conflict", "C2");
        row("edit of an older state", "2@2", "edit", "1@1#5", "101 waiting", "U2 on 1, U101");
        row("edit in flight", "2@2", "edit lease", "", "101 waiting", "C2, U101");
        row("edit of an adopted state", "2@2", "edit lease timeout", "2@4#12", "101 waiting", "U101 on 4");
        row("edit of a diverged state", "2@2", "edit", "7@2#12", "101 conflict", "C101");
        row("canceled edit", "2@2", "edit lease timeout discard", "", "2 waiting", "C2");
        row("pending deletion", "2@2", "delete", "1@1#5", "deleted waiting", "U2 on 1, D");
        row("pending deletion of a diverged state", "2@2", "delete", "7@2#12", "deleted conflict", "D on 0");
        row("deletion of a missing record", "deleted@2", "", "", "gone", "");
        row("deletion repeated", "deleted@2", "", "deleted@2#12", "gone", "");
        row("earlier deletion", "deleted@4", "", "deleted@2#6", "gone", "");
        row("deletion lost", "deleted@2", "", "1@1#5", "deleted attention", "D on 1");
        row("deletion lost and edited since", "deleted@2", "", "7@9#12", "deleted attention", "D on 9");
    }

    void repairsRecord()
    {
        QFETCH(const QString, known);
        QFETCH(const QString, steps);
        QFETCH(const QString, server);
        pull(page(u"1@1"_s), shared);
        pull(page(known), lost);
        play(*m_fixture, m_id, steps);
        rollBack(page(server));
        QTEST(describeEntry(*m_fixture, m_id), "localState");
        QTEST(describeQueue(), "queue");
        QCOMPARE(history().checkpoints, QList{restored});
    }

    /// The change was made before the lost state arrived, so its author has not seen that state.
    void changeConflictsWithUnseenLostState_data()
    {
        QTest::addColumn<QString>("steps");
        QTest::addColumn<QString>("known");
        QTest::addColumn<QString>("server");
        QTest::addColumn<QString>("localState");
        QTest::newRow("older") << "edit"
                               << "2@2"
                               << "1@1#5"
                               << "101 conflict";
        QTest::newRow("lost deletion") << "edit"
                                       << "deleted@2"
                                       << ""
                                       << "101 conflict";
        QTest::newRow("server has the edit") << "edit"
                                             << "2@2"
                                             << "101@2#12"
                                             << "2 conflict";
        QTest::newRow("server has the deletion") << "delete"
                                                 << "2@2"
                                                 << ""
                                                 << "deleted waiting";
    }

    void changeConflictsWithUnseenLostState()
    {
        QFETCH(const QString, steps);
        QFETCH(const QString, known);
        QFETCH(const QString, server);
        pull(page(u"1@1"_s), shared);
        play(*m_fixture, m_id, steps);
        pull(page(known), lost);
        rollBack(page(server));
        QTEST(describeEntry(*m_fixture, m_id), "localState");
    }

    void keepingServerVersionNeverDeletesLostRecord_data()
    {
        QTest::addColumn<QString>("steps");
        QTest::addColumn<QString>("server");
        for (const char *steps : {"edit", "edit edit", "delete"}) {
            QTest::addRow("%s, missing", steps) << steps << "";
            QTest::addRow("%s, earlier deletion", steps) << steps << "deleted@2#6";
        }
    }

    /// The change conflicts with the lost state, and no user has deleted that state.
    void keepingServerVersionNeverDeletesLostRecord()
    {
        QFETCH(const QString, steps);
        QFETCH(const QString, server);
        pull(page(u"1@1"_s), shared);
        play(*m_fixture, m_id, steps);
        pull(page(u"2@3"_s), lost);
        rollBack(page(server));
        const Lease upload = m_fixture->lease();
        QCOMPARE(upload.operation.fields, Fields(fieldsWith(2)));
        m_fixture->acknowledge(upload, makeServerState(3, fieldsWith(2)));
        const Lease change = m_fixture->lease();
        QCOMPARE(change.operation.baseVersion, noVersion);
        unwrap(store().recordConflict(change, attemptOutcome(AttemptResult::Conflict, u"VERSION_CONFLICT"_s),
                                      makeServerState(3, fieldsWith(2))));
        QCOMPARE(unwrap(m_fixture->store->resolveAllConflicts(KeptVersion::Remote)), 1);
        QCOMPARE(describeEntry(*m_fixture, m_id), u"2 synced"_s);
    }

    void keptServerVersionIsNotOverwrittenByOtherRepair_data()
    {
        QTest::addColumn<QString>("decision");
        QTest::addColumn<bool>("isSentFirst");
        for (const char *decision : {"theirs", "discard"}) {
            QTest::addRow("%s, before the other repair", decision) << decision << true;
            QTest::addRow("%s, after the other repair", decision) << decision << false;
        }
    }

    /// Both devices have the lost value 2. Only the other device can prove that the server's value 1 is
    /// older.
    void keptServerVersionIsNotOverwrittenByOtherRepair()
    {
        QFETCH(const QString, decision);
        QFETCH(const bool, isSentFirst);
        pull(page(u"2@2"_s), lost);
        rollBack(page(u"1@1#5"_s));
        QCOMPARE(describeEntry(*m_fixture, m_id), u"2 conflict"_s);
        play(*m_fixture, m_id, decision);
        QCOMPARE(describeQueue(), u"U1 on 1"_s);
        if (!isSentFirst) {
            unwrap(store().recordConflict(m_fixture->lease(), attemptOutcome(AttemptResult::Conflict),
                                          makeServerState(2, fieldsWith(2))));
            QCOMPARE(describeEntry(*m_fixture, m_id), u"1 conflict"_s);
            return;
        }
        m_fixture->acknowledge(m_fixture->lease(), makeServerState(2, fieldsWith(1)));
        QCOMPARE(describeEntry(*m_fixture, m_id), u"1 synced"_s);

        m_fixture = std::make_unique<StoreFixture>(); // the other device
        pull(page(u"1@1"_s), shared);
        pull(page(u"2@2"_s), lost);
        rollBack(page(u"1@2#12"_s));
        QCOMPARE(describeEntry(*m_fixture, m_id), u"2 conflict"_s);
    }

    void lostDeletionKeepsEditAsRevision()
    {
        pull(page(u"1@1"_s), shared);
        play(*m_fixture, m_id, u"edit"_s);
        pull(page(u"deleted@2"_s), lost);
        rollBack(page(u"101@2#12"_s));
        QCOMPARE(describeEntry(*m_fixture, m_id), u"deleted attention"_s);
        QCOMPARE(unwrap(m_fixture->store->revisions(m_id)).first().fields, Fields(fieldsWith(101)));
    }

    /// If the two operations are combined later, the result must still contain the lost note.
    void mergesPendingEditWithLostState()
    {
        pull(page(u"1@1"_s), shared);
        play(*m_fixture, m_id, u"edit"_s);
        pull({remoteEntry(m_id, makeServerState(2, fieldsWith(1, u"lost"_s)))}, lost);
        rollBack(page(u"1@1#5"_s));
        QCOMPARE(describeQueue(), u"U1 on 1, U101"_s);
        play(*m_fixture, m_id, u"lease reject resend"_s);
        QCOMPARE(m_fixture->lastOperation(m_id).fields, std::optional<Fields>(fieldsWith(101, u"lost"_s)));
    }

    void outdatedEditorConflictsWithUpload()
    {
        pull(page(u"1@1"_s), shared);
        const RecordEdit edit{m_id, fieldsWith(1), 1, fieldsWith(9)};
        pull(page(u"2@2"_s), lost);
        rollBack({});
        unwrap(m_fixture->records().update(edit));
        QCOMPARE(describeQueue(), u"C2, U9 on 0"_s);
    }

    void keepsRejectedUploadOfUnseenState_data()
    {
        QTest::addColumn<QString>("steps");
        QTest::newRow("sent as new") << "edit lease reject resend";
        QTest::newRow("edited") << "lease reject edit lease not-executed";
        QTest::newRow("may have arrived") << "edit lease timeout due reject resend lease not-executed";
    }

    void keepsRejectedUploadOfUnseenState()
    {
        QFETCH(const QString, steps);
        pull(page(u"1@1"_s), shared);
        unwrap(m_fixture->records().update({m_id, fieldsWith(1), 1, fieldsWith(9)}));
        pull(page(u"2@2"_s), lost);
        rollBack({});
        play(*m_fixture, m_id, steps);
        QCOMPARE(describeQueue(), u"C2, U101 on 0"_s);
        QCOMPARE(describeEntry(*m_fixture, m_id), u"101 waiting"_s);
    }

    /// A merge based on the lost state would replace its values with the older values of the other device.
    void rejectedUploadIsNotMergeBase()
    {
        pull(page(u"2@2"_s), lost);
        rollBack({});
        play(*m_fixture, m_id, u"lease reject"_s);
        pull(page(u"1@1"_s), {16, 0xd});
        play(*m_fixture, m_id, u"edit"_s);
        QCOMPARE(describeQueue(), u"C101"_s);
    }

    /// The lost state has undone the change to 2, which a merge would apply again.
    void uploadIsNotMergedWithUploadOfOtherDevice()
    {
        pull(page(u"1@1"_s), shared);
        pull(page(u"1@3"_s), lost);
        rollBack(page(u"1@1#5"_s));
        unwrap(store().recordConflict(m_fixture->lease(), attemptOutcome(AttemptResult::Conflict),
                                      makeServerState(2, fieldsWith(2))));
        QCOMPARE(describeEntry(*m_fixture, m_id), u"1 conflict"_s);
    }

    /// The lost state has removed the label that another device uploads first.
    void uploadConflictsInAddedField()
    {
        pull(page(u"1@2"_s), lost);
        rollBack({});
        EntryFields labeled = fieldsWith(1);
        labeled.label = u"removed"_s;
        unwrap(store().recordConflict(m_fixture->lease(), attemptOutcome(AttemptResult::Conflict),
                                      makeServerState(1, labeled)));
        QCOMPARE(describeEntry(*m_fixture, m_id), u"1 conflict"_s);
    }

    void reusedVersionWithAddedFieldIsNotKnownState()
    {
        pull(page(u"2@2"_s), lost);
        QList<RemoteRecord> feed = page(u"2@2#12"_s);
        feed[0].server.fields.set(u"label"_s, u"new"_s);
        rollBack(feed);
        QCOMPARE(describeEntry(*m_fixture, m_id), u"2 conflict"_s);
    }

    void secondRollbackUploadsOnlyLatestState()
    {
        pull(page(u"1@1"_s), shared);
        pull(page(u"2@2"_s), lost);
        rollBack(page(u"1@1#5"_s));
        unwrap(store().beginRepair(history(), {shared, restored}));
        pull({}, {1, 0xd});
        QCOMPARE(describeQueue(), u"C2"_s);
    }

    void deletionOfMissingRecordAppliesToLaterUpload()
    {
        pull(page(u"1@1"_s), lost);
        rollBack({});
        play(*m_fixture, m_id, u"lease reject delete"_s);
        m_fixture->acknowledge(m_fixture->lease(), makeServerState(0, {}, true));
        pull(page(u"1@1"_s), {16, 0xd});
        QCOMPARE(describeEntry(*m_fixture, m_id), u"deleted attention"_s);
    }

    void keepsLostDeletionUntilRecordIsUploaded_data()
    {
        QTest::addColumn<QString>("server");
        QTest::newRow("missing") << "";
        QTest::newRow("earlier deletion") << "deleted@2#6";
    }

    void keepsLostDeletionUntilRecordIsUploaded()
    {
        QFETCH(const QString, server);
        pull({}, shared);
        pull(page(u"1@3"_s), lost);
        pull(page(u"deleted@4"_s), lost);
        rollBack(page(server));
        pull(page(u"1@3"_s), {16, 0xd});
        QCOMPARE(describeEntry(*m_fixture, m_id), u"deleted attention"_s);
        QCOMPARE(unwrap(m_fixture->store->discardRejectedChanges(clientcode::lostByServer)), 1);
        QCOMPARE(describeEntry(*m_fixture, m_id), u"1 synced"_s);
    }

    /// The create may have been executed in a lost history, from which another device has received the
    /// record.
    void keepsDeletionOfCanceledCreate()
    {
        m_id = m_fixture->add(1);
        play(*m_fixture, m_id, u"lease timeout delete due reject lease not-executed"_s);
        QCOMPARE(describeEntry(*m_fixture, m_id), u"gone"_s);
        pull(page(u"1@1"_s), restored);
        QCOMPARE(describeEntry(*m_fixture, m_id), u"deleted attention"_s);
    }

    /// The record is hidden only until the server reports whether it has executed the canceled create.
    void canceledCreateDoesNotDeleteUnseenState()
    {
        m_id = m_fixture->add(1);
        play(*m_fixture, m_id, u"delete"_s);
        pull(page(u"7@2"_s), lost);
        rollBack(page(u"7@2#12"_s));
        QCOMPARE(describeQueue(), u"D on 0"_s);
    }

    /// The server has executed and lost the edit, and another device has uploaded it with a new note.
    void keepsUndoOfEditThatOtherDeviceUploads()
    {
        pull(page(u"1@1"_s), shared);
        play(*m_fixture, m_id, u"edit"_s);
        const Lease edit = m_fixture->lease();
        play(*m_fixture, m_id, u"undo"_s);
        const ServerState uploaded = makeServerState(2, fieldsWith(101, u"new"_s));
        unwrap(store().recordConflict(edit, attemptOutcome(AttemptResult::Conflict), uploaded));
        QCOMPARE(describeEntry(*m_fixture, m_id), u"1 waiting"_s);
        unwrap(store().recordConflict(m_fixture->lease(), attemptOutcome(AttemptResult::Conflict), uploaded));
        QCOMPARE(m_fixture->lease().operation.fields, std::optional<Fields>(fieldsWith(1, u"new"_s)));
    }

    /// The deletion has superseded an unsent edit, so its fields are not a merge base.
    void undoOfConflictingDeletionKeepsUnsentEdit()
    {
        pull(page(u"1@1"_s), shared);
        play(*m_fixture, m_id, u"edit delete"_s);
        pull(page(u"2@2"_s), lost);
        rollBack({});
        m_fixture->acknowledge(m_fixture->lease(), makeServerState(1, fieldsWith(2)));
        play(*m_fixture, m_id, u"lease reject undo lease conflict"_s);
        QCOMPARE(describeEntry(*m_fixture, m_id), u"101 conflict"_s);
    }

    void undoOfDeletionBehindUploadKeepsUnsentEdit()
    {
        pull(page(u"1@1"_s), shared);
        play(*m_fixture, m_id, u"edit delete"_s);
        pull(page(u"2@2"_s), lost);
        rollBack({});
        play(*m_fixture, m_id, u"undo lease ack lease conflict"_s);
        QCOMPARE(describeEntry(*m_fixture, m_id), u"101 conflict"_s);
    }

    /// Sending the deletion as new cancels the upload, but the server has already executed the upload.
    void canceledUploadStillConflictsWithDeletion()
    {
        pull(page(u"1@1"_s), shared);
        play(*m_fixture, m_id, u"delete"_s);
        pull(page(u"2@2"_s), lost);
        rollBack({});
        play(*m_fixture, m_id, u"lease timeout due reject"_s);
        unwrap(m_fixture->store->sendAsNew(m_id));
        m_fixture->acknowledge(m_fixture->lease(), makeServerState(1, fieldsWith(2)));
        QCOMPARE(describeQueue(), u"D on 0"_s);
    }

    void lostDeletionOutlastsConflictThatIsResolvedElsewhere()
    {
        pull(page(u"1@1"_s), shared);
        play(*m_fixture, m_id, u"edit"_s);
        pull(page(u"deleted@2"_s), lost);
        rollBack({});
        pull(page(u"101@1"_s), {16, 0xd});
        QCOMPARE(describeEntry(*m_fixture, m_id), u"deleted attention"_s);
    }

    /// Canceling the upload would delete a state that the user has not seen.
    void discardingConflictingDeletionKeepsUpload()
    {
        pull(page(u"1@1"_s), shared);
        play(*m_fixture, m_id, u"delete"_s);
        pull(page(u"2@2"_s), lost);
        rollBack({});
        play(*m_fixture, m_id, u"lease timeout discard due ack"_s);
        QCOMPARE(describeEntry(*m_fixture, m_id), u"2 synced"_s);
    }

    /// Another device has uploaded an earlier state of the record, which the rejected create must not yield
    /// to.
    void rejectedCreateIsNoMergeBase_data()
    {
        QTest::addColumn<QString>("step");
        QTest::addColumn<QString>("queue");
        QTest::newRow("resend") << "resend"
                                << "C2";
        QTest::newRow("edit") << "edit"
                              << "C101";
    }

    void rejectedCreateIsNoMergeBase()
    {
        QFETCH(const QString, step);
        m_id = m_fixture->add(2);
        play(*m_fixture, m_id, u"lease reject"_s);
        pull(page(u"1@1"_s), shared);
        play(*m_fixture, m_id, step);
        QTEST(describeQueue(), "queue");
    }

    /// A tombstone has no fields, so canceling the upload must not leave an empty record.
    void canceledUploadOverTombstoneStaysDeleted()
    {
        pull(page(u"1@1"_s), shared);
        pull(page(u"2@3"_s), lost);
        rollBack(page(u"deleted@2#6"_s));
        play(*m_fixture, m_id, u"lease timeout discard"_s);
        pull(page(u"2@3"_s), {16, 0xd});
        QCOMPARE(describeEntry(*m_fixture, m_id), u"deleted awaiting-reply"_s);
    }

    void canceledUploadOverTombstoneShowsLaterState()
    {
        pull(page(u"1@1"_s), shared);
        pull(page(u"2@3"_s), lost);
        rollBack(page(u"deleted@2#6"_s));
        play(*m_fixture, m_id, u"lease timeout"_s);
        pull(page(u"deleted@4"_s), {16, 0xd});
        pull(page(u"7@5"_s), {17, 0xe});
        play(*m_fixture, m_id, u"discard"_s);
        QCOMPARE(unwrap(m_fixture->store->record(m_id)).fields, Fields(fieldsWith(7)));
    }

    void undoOfLostDeletionDoesNotUseLostVersion()
    {
        pull({}, shared);
        pull(page(u"1@1"_s), lost);
        play(*m_fixture, m_id, u"delete"_s);
        m_fixture->acknowledge(m_fixture->lease(), makeServerState(2, {}, true));
        rollBack({});
        play(*m_fixture, m_id, u"undo"_s);
        QCOMPARE(describeQueue(), u"C1"_s);
    }

    void undoDuringRepairRestoresRecord_data()
    {
        QTest::addColumn<QString>("server");
        QTest::addColumn<QString>("queue");
        QTest::newRow("deletion survived") << "deleted@2#6"
                                           << "U1 on 2";
        QTest::newRow("record lost") << ""
                                     << "C1";
    }

    void undoDuringRepairRestoresRecord()
    {
        QFETCH(const QString, server);
        pull(page(u"1@1"_s), shared);
        play(*m_fixture, m_id, u"delete"_s);
        m_fixture->acknowledge(m_fixture->lease(), makeServerState(2, {}, true));
        pull({}, lost);
        unwrap(store().beginRepair(history(), {lost}));
        play(*m_fixture, m_id, u"undo"_s);
        pull(page(server), restored);
        QCOMPARE(describeEntry(*m_fixture, m_id), u"1 waiting"_s);
        QTEST(describeQueue(), "queue");
    }

    void repairsRecordThatUndoInsertsBehindScan()
    {
        QList<RemoteRecord> records = page(u"1@1"_s);
        while (records.size() <= recordsPerTransaction)
            records.append(
                remoteEntry(RecordId::random(m_fixture->random), makeServerState(1, fieldsWith(1))));
        pull(records, lost);
        play(*m_fixture, m_id, u"delete"_s);
        m_fixture->acknowledge(m_fixture->lease(), makeServerState(2, {}, true));
        unwrap(store().beginRepair(history(), {lost}));
        unwrap(store().applyChanges(unwrap(store().pullPosition()), {}, u"end"_s, true, restored));
        play(*m_fixture, m_id, u"undo"_s);
        pull({}, restored);
        QCOMPARE(describeQueue(), u"C1"_s);
    }

    void conflictEndsIfOtherDeviceUploadsSameState()
    {
        pull(page(u"2@2"_s), lost);
        rollBack(page(u"1@1#5"_s)); // Without a shared checkpoint, the server's state may be newer.
        QCOMPARE(describeEntry(*m_fixture, m_id), u"2 conflict"_s);
        pull(page(u"2@2"_s), {16, 0xd});
        QCOMPARE(describeEntry(*m_fixture, m_id), u"2 synced"_s);
    }

    void sendsNothingAndIgnoresOldResponsesDuringRepair()
    {
        pull({}, lost);
        m_fixture->add(1);
        const PullPosition before = unwrap(store().pullPosition());
        unwrap(store().beginRepair(before.history, {lost}));
        QVERIFY(unwrap(store().lease(1, AttemptTrigger::Manual)).leases.isEmpty());
        QVERIFY(!unwrap(store().nextReadyAt()));
        QVERIFY(!unwrap(store().acceptResponse(before.history, lost)));
        QVERIFY(!unwrap(store().applyChanges({{}, before.history}, {}, u"old"_s, true, lost)).isApplied);

        const HistoryPosition repairing = history();
        unwrap(store().beginRepair(before.history, {lost})); // A second process reports the same rollback.
        QCOMPARE(history(), repairing);
        pull({}, restored);
        QCOMPARE(m_fixture->lease().history.checkpoints, QList{restored});
    }

    /// Each request was sent before the response to the other, so they may have reached different servers.
    void parallelResponsesDoNotOverwriteEachOther()
    {
        pull(page(u"1@1"_s), shared);
        play(*m_fixture, m_id, u"edit"_s);
        const Lease lease = m_fixture->lease();
        const PullPosition parallel = unwrap(store().pullPosition());
        pull(page(u"2@2"_s), lost);

        QVERIFY(unwrap(store().acceptResponse(lease.history, restored)));
        m_fixture->acknowledge(lease, makeServerState(3, fieldsWith(101)));
        QCOMPARE(describeQueue(), u"U101 on 1"_s);
        const PullPosition sameCursor{unwrap(store().pullPosition()).cursor, parallel.history};
        QVERIFY(
            !unwrap(store().applyChanges(sameCursor, page(u"101@3"_s), u"next"_s, true, restored)).isApplied);
        QCOMPARE(unwrap(m_fixture->store->entry(m_id)).server->version, 2);
    }

    /// After a failover, the same version can have other values. The page must not count as an adjustment.
    void parallelPageDoesNotReplaceSameVersion()
    {
        pull(page(u"1@1"_s), shared);
        play(*m_fixture, m_id, u"edit"_s);
        const Lease lease = m_fixture->lease();
        const PullPosition parallel = unwrap(store().pullPosition());
        QVERIFY(unwrap(store().acceptResponse(lease.history, lost)));
        m_fixture->acknowledge(lease, makeServerState(2, fieldsWith(101)));

        QVERIFY(!unwrap(store().applyChanges(parallel, page(u"7@2"_s), u"next"_s, true, restored)).isApplied);
        QCOMPARE(storedValue(unwrap(m_fixture->store->entry(m_id)).fields).toString(), u"101"_s);
    }

    void repairsIfServerStartsOrStopsSendingCheckpoints_data()
    {
        QTest::addColumn<bool>("starts");
        QTest::addColumn<QString>("localState");
        QTest::newRow("upgrade") << true << "7 synced";
        QTest::newRow("downgrade") << false << "2 conflict";
    }

    void repairsIfServerStartsOrStopsSendingCheckpoints()
    {
        QFETCH(const bool, starts);
        pull(page(u"2@2"_s), starts ? Checkpoint() : lost);
        pull(page(u"7@3"_s), starts ? restored : Checkpoint());
        QTEST(describeEntry(*m_fixture, m_id), "localState");
        QCOMPARE(history().reuploadedCount.has_value(), !starts);
    }

    /// Without a checkpoint, a later version may have been written after the rollback.
    void rejectedCursorMakesDifferenceAConflict()
    {
        pull(page(u"2@2"_s), {});
        unwrap(m_fixture->store->requestRepair());
        QVERIFY(!unwrap(store().pullPosition()).cursor.isEmpty());
        unwrap(store().beginRepair(history()));
        pull(page(u"7@3"_s), restored);
        QCOMPARE(describeEntry(*m_fixture, m_id), u"2 conflict"_s);
    }

    void requestedRepairComparesVersions_data()
    {
        QTest::addColumn<QString>("server");
        QTest::addColumn<QString>("localState");
        QTest::newRow("equal") << "2@2"
                               << "2 synced";
        QTest::newRow("later version") << "7@3"
                                       << "7 synced";
        QTest::newRow("other content") << "7@2"
                                       << "2 conflict";
        QTest::newRow("earlier version") << "1@1"
                                         << "2 conflict";
        QTest::newRow("missing") << ""
                                 << "2 waiting";
    }

    void requestedRepairComparesVersions()
    {
        QFETCH(const QString, server);
        pull(page(u"2@2"_s), shared);
        unwrap(m_fixture->store->requestRepair());
        pull(page(server), shared);
        QTEST(describeEntry(*m_fixture, m_id), "localState");
    }

#ifndef Q_OS_WIN // Windows has no file size limit for a process.
    void resumesRepairAfterFailedWriteAndRestart()
    {
        constexpr qint64 count = 2 * recordsPerTransaction + 1;
        QList<RemoteRecord> records;
        while (records.size() < count)
            records.append(
                remoteEntry(RecordId::random(m_fixture->random), makeServerState(1, fieldsWith(1))));
        pull(records, lost);
        unwrap(store().beginRepair(history(), {lost}));
        const auto applyEmptyPage = [this] {
            return store().applyChanges(unwrap(store().pullPosition()), {}, u"end"_s, true, restored);
        };
        {
            const FullDisk full;
            QVERIFY(!applyEmptyPage());
        }
        QVERIFY(!unwrap(applyEmptyPage()).isUpToDate);
        m_fixture->syncStore = m_fixture->openSyncStore("two");
        pull({}, restored);
        QCOMPARE(unwrap(store().summary()).pending, count);
        QCOMPARE(history().reuploadedCount, count);
    }
#endif

    /// The database is an older copy, in which the create is still unsent.
    void asksForReceiptOfCanceledCreate_data()
    {
        QTest::addColumn<QString>("steps");
        QTest::addColumn<QString>("localState");
        QTest::newRow("this device has sent it") << "lease ack lease ack"
                                                 << "gone";
        QTest::newRow("another device has imported it") << "lease not-executed"
                                                        << "1 synced";
    }

    void asksForReceiptOfCanceledCreate()
    {
        QFETCH(const QString, steps);
        m_id = m_fixture->add(1);
        const OperationId create = m_fixture->lastOperation(m_id).id;
        play(*m_fixture, m_id, u"edit delete"_s);
        pull(page(u"1@1"_s), shared);
        QCOMPARE(m_fixture->lastOperation(m_id).id, create);
        QVERIFY(m_fixture->lastOperation(m_id).cancelRequested);
        play(*m_fixture, m_id, steps);
        QTEST(describeEntry(*m_fixture, m_id), "localState");
    }

private:
    SyncStore &store() { return *m_fixture->syncStore; }
    HistoryPosition history() { return unwrap(store().historyPosition()); }

    /// Returns a page with the \p state of the record under test, or an empty page.
    QList<RemoteRecord> page(const QString &state) const
    {
        if (state.isEmpty())
            return {};
        const QStringList parts = state.split(QRegularExpression(u"[@#]"_s));
        const bool isDeleted = parts[0] == "deleted"_L1;
        const Fields fields = isDeleted ? Fields() : Fields(fieldsWith(parts[0].toInt()));
        return {{entryCollection(),
                 m_id,
                 makeServerState(parts[1].toInt(), fields, isDeleted),
                 {},
                 parts.value(2).toInt()}};
    }

    /// Applies \p records as the last page until the store is up to date.
    void pull(const QList<RemoteRecord> &records, const Checkpoint &checkpoint)
    {
        while (
            !unwrap(store().applyChanges(unwrap(store().pullPosition()), records, u"end"_s, true, checkpoint))
                 .isUpToDate) {
        }
    }

    void rollBack(const QList<RemoteRecord> &feed)
    {
        unwrap(store().beginRepair(history(), {lost}));
        pull(feed, restored);
    }

    /// Describes each unfinished operation by its type, value and base version, such as `U2 on 1`.
    QString describeQueue() const
    {
        QStringList parts;
        for (const Operation &operation : unwrap(m_fixture->store->operations(m_id))) {
            QString part(name(operation.type)[0]);
            if (operation.fields)
                part += storedValue(*operation.fields).toString();
            if (operation.baseVersion)
                part += u" on %1"_s.arg(*operation.baseVersion);
            if (isUnfinished(operation.state))
                parts.append(part);
        }
        return parts.join(", "_L1);
    }

    std::unique_ptr<StoreFixture> m_fixture;
    RecordId m_id{QUuid(u"0192a7c0-0000-7000-8000-000000000001"_s)};
};

DAYBOOK_TEST(TestRollbackRepair)

} // namespace daybook::tst_rollbackrepair

#include "tst_rollbackrepair.moc"
