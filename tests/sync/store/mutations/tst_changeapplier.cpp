#include "tests/support/fulldisk.h"
#include "tests/support/storescenario.h"

#include "tests/support/testing.h"

namespace daybook::tst_changeapplier {

/// Tests how pulled changes affect local entries and their operations.
class TestChangeApplier : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<StoreFixture>(); }

    void cleanup()
    {
        QCOMPARE(fixture().integrityViolations(), QString());
        m_fixture.reset();
    }

    void insertsNewEntry()
    {
        const auto id = RecordId::random(fixture().random);
        const auto deleted = RecordId::random(fixture().random);
        const PullResult result =
            pull({remoteEntry(id, makeServerState(3, fieldsWith(5, {}, QStringLiteral("from afar")))),
                  remoteEntry(deleted, makeServerState(2, fieldsWith(6), true))});
        QCOMPARE(result.changed, ChangedRecords{id});
        QVERIFY(result.isUpToDate);
        QCOMPARE(describeEntry(fixture(), id), QStringLiteral("5 synced"));
        QCOMPARE(unwrap(fixture().store->entry(id)).server->version, 3);
        QCOMPARE(describeEntry(fixture(), deleted), QStringLiteral("gone"));
        QCOMPARE(unwrap(fixture().store->entry(id)).fields.category, QStringLiteral("from afar"));
    }

    /// The cursor advances atomically with its page, so that two processes cannot apply the same page.
    void ignoresPageWithStaleCheckpoint()
    {
        const PullCheckpoint before = unwrap(fixture().syncStore->pullCheckpoint());
        const auto id = RecordId::random(fixture().random);
        pull({remoteEntry(id, makeServerState(2, fieldsWith(5)))});
        const auto late = fixture().openSyncStore("two")->applyChanges(
            before, {remoteEntry(id, makeServerState(3, fieldsWith(6)))}, QStringLiteral("elsewhere"), true);
        QVERIFY(!unwrap(late).isApplied);
        QCOMPARE(describeEntry(fixture(), id), QStringLiteral("5 synced"));
        QCOMPARE(unwrap(fixture().syncStore->pullCheckpoint()).cursor,
                 QStringLiteral("cursor-%1").arg(m_pages));
    }

    void remoteChangeReplacesSyncedEntry()
    {
        const RecordId id = fixture().addSynced(1);
        const RecordId deleted = fixture().addSynced(2);
        pull({remoteEntry(id, makeServerState(2, fieldsWith(5))),
              remoteEntry(deleted, makeServerState(2, fieldsWith(0), true))});
        QCOMPARE(describeEntry(fixture(), id), QStringLiteral("5 synced"));
        QCOMPARE(describeEntry(fixture(), deleted), QStringLiteral("gone"));
        for (const auto &[revisions, value] :
             {std::pair(fixture().history(id), 1), std::pair(fixture().history(deleted), 2)}) {
            QCOMPARE(revisions.size(), 1);
            QCOMPARE(revisions.first().reason, RevisionReason::ChangedRemotely);
            QCOMPARE(revisions.first().fields, fieldsWith(value));
        }
    }

    void keepsUnsyncedLocalState_data()
    {
        QTest::addColumn<QString>("steps");
        QTest::addColumn<QString>("expected");
        QTest::newRow("edited") << "edit"
                                << "101 waiting";
        QTest::newRow("deleted") << "delete"
                                 << "deleted waiting";
        QTest::newRow("in flight") << "edit lease"
                                   << "101 sending";
        QTest::newRow("rejected") << "edit lease reject"
                                  << "101 attention";
        QTest::newRow("in conflict") << "edit lease conflict"
                                     << "101 conflict";
        QTest::newRow("canceled") << "edit lease timeout discard"
                                  << "50 awaiting-reply";
        QTest::newRow("canceled and edited again") << "edit lease timeout discard edit"
                                                   << "102 awaiting-reply";
    }

    void keepsUnsyncedLocalState()
    {
        QFETCH(QString, steps);
        QFETCH(QString, expected);
        const RecordId id = fixture().addSynced(1);
        play(fixture(), id, steps);
        const QString operations = fixture().operations(id);
        QCOMPARE(pull({remoteEntry(id, makeServerState(20, fieldsWith(50)))}).changed, ChangedRecords{id});
        QCOMPARE(describeEntry(fixture(), id), expected);
        QCOMPARE(unwrap(fixture().store->entry(id)).server, makeServerState(20, fieldsWith(50)));
        QCOMPARE(fixture().operations(id), operations);
    }

    /// The pulled state may be the canceled change itself, if the server executed it and the response was
    /// lost.
    void hidesCanceledChangeInPulledState_data()
    {
        QTest::addColumn<QString>("steps");
        QTest::addColumn<bool>("isDeletion");
        QTest::addColumn<QString>("expected");
        QTest::newRow("edit") << "edit lease timeout discard" << false << "1";
        QTest::newRow("deletion") << "delete lease timeout discard" << true << "1";
        QTest::newRow("edit, pulled before the discard") << "edit lease timeout" << false << "1";
    }

    void hidesCanceledChangeInPulledState()
    {
        QFETCH(const QString, steps);
        QFETCH(const bool, isDeletion);
        QFETCH(const QString, expected);
        const RecordId id = fixture().addSynced(1);
        play(fixture(), id, steps);
        pull({remoteEntry(id, makeServerState(2, fieldsWith(101), isDeletion))});
        if (!steps.endsWith(QLatin1String("discard")))
            unwrap(fixture().store->discardChange(id));
        QCOMPARE(describeEntry(fixture(), id), expected + QStringLiteral(" awaiting-reply"));
        const Lease cancellation = fixture().lease();
        fixture().acknowledge(cancellation, makeServerState(2, fieldsWith(101), isDeletion));
        QCOMPARE(describeEntry(fixture(), id), expected + QStringLiteral(" waiting"));
        fixture().acknowledge(fixture().lease(), makeServerState(3, fieldsWith(1)));
        QCOMPARE(describeEntry(fixture(), id), expected + QStringLiteral(" synced"));
    }

    void hidesCanceledRestore_data()
    {
        QTest::addColumn<bool>("pullsBeforeCancel");
        QTest::newRow("cancel, then pull") << false;
        QTest::newRow("pull, then cancel") << true;
    }

    void hidesCanceledRestore()
    {
        QFETCH(const bool, pullsBeforeCancel);
        const RecordId id = fixture().addSynced(1);
        unwrap(fixture().store->remove({id}));
        fixture().acknowledge(fixture().lease(), makeServerState(2, fieldsWith(0), true));
        unwrap(fixture().store->undo());
        const Lease lease = fixture().lease();
        if (pullsBeforeCancel)
            pull({remoteEntry(id, makeServerState(3, fieldsWith(1)))});
        unwrap(fixture().store->discardChange(id));
        if (!pullsBeforeCancel)
            pull({remoteEntry(id, makeServerState(3, fieldsWith(1)))});
        QCOMPARE(describeEntry(fixture(), id), QStringLiteral("deleted sending"));
        fixture().acknowledge(lease, makeServerState(3, fieldsWith(1)));
        QCOMPARE(describeEntry(fixture(), id), QStringLiteral("deleted waiting"));
        fixture().acknowledge(fixture().lease(), makeServerState(4, fieldsWith(0), true));
        QCOMPARE(describeEntry(fixture(), id), QStringLiteral("gone"));
    }

    void appliesTombstoneDuringCancellation()
    {
        const RecordId id = fixture().addSynced(1);
        play(fixture(), id, QStringLiteral("edit lease timeout discard"));
        pull({remoteEntry(id, makeServerState(20, fieldsWith(0), true))});
        QCOMPARE(describeEntry(fixture(), id), QStringLiteral("deleted awaiting-reply"));
    }

    void ignoresOutdatedVersion()
    {
        const RecordId id = fixture().addSynced(1);
        QVERIFY(pull({remoteEntry(id, makeServerState(1, fieldsWith(5)))}).changed.isEmpty());
        QCOMPARE(describeEntry(fixture(), id), QStringLiteral("1 synced"));
    }

    /// The page was requested before the server executed the deletion.
    void stalePageDoesNotResurrectEntry()
    {
        const RecordId id = fixture().addSynced(1);
        const PullCheckpoint before = unwrap(fixture().syncStore->pullCheckpoint());
        unwrap(fixture().store->remove({id}));
        fixture().acknowledge(fixture().lease(), makeServerState(2, fieldsWith(0), true));
        QCOMPARE(describeEntry(fixture(), id), QStringLiteral("gone"));
        const auto late = fixture().syncStore->applyChanges(
            before, {remoteEntry(id, makeServerState(1, fieldsWith(1)))}, QStringLiteral("next"), true);
        QVERIFY(!unwrap(late).isApplied);
        QCOMPARE(describeEntry(fixture(), id), QStringLiteral("gone"));
    }

    void matchingRemoteChangeResolvesConflict()
    {
        const RecordId edited = fixture().addSynced(1);
        const RecordId deleted = fixture().addSynced(2);
        unwrap(fixture().edit(edited, fieldsWith(5)));
        unwrap(fixture().store->remove({deleted}));
        for (int i = 0; i < 2; ++i)
            unwrap(fixture().syncStore->recordConflict(fixture().lease(),
                                                       attemptOutcome(AttemptResult::Conflict),
                                                       makeServerState(2, fieldsWith(6))));
        pull({remoteEntry(edited, makeServerState(3, fieldsWith(7))),
              remoteEntry(deleted, makeServerState(3, fieldsWith(7)))});
        QCOMPARE(describeEntry(fixture(), edited), QStringLiteral("5 conflict"));
        QCOMPARE(describeEntry(fixture(), deleted), QStringLiteral("deleted conflict"));
        pull({remoteEntry(edited, makeServerState(4, fieldsWith(5))),
              remoteEntry(deleted, makeServerState(4, fieldsWith(7), true))});
        QCOMPARE(describeEntry(fixture(), edited), QStringLiteral("5 synced"));
        QCOMPARE(describeEntry(fixture(), deleted), QStringLiteral("gone"));
    }

    // --- Restored server -----------------------------------------------------------------------------------

    void fullResyncReplacesVersions()
    {
        const RecordId same = fixture().addSynced(1);
        const RecordId newer = fixture().addSynced(2);
        beginFullResync();
        pull({remoteEntry(same, makeServerState(1, fieldsWith(1))),
              remoteEntry(newer, makeServerState(2, fieldsWith(5)))});
        QCOMPARE(describeEntry(fixture(), same), QStringLiteral("1 synced"));
        QCOMPARE(describeEntry(fixture(), newer), QStringLiteral("5 synced"));
        QCOMPARE(fixture().queryNumber(
                     QStringLiteral("SELECT compared_epoch FROM accounts WHERE server_origin <> ''")),
                 1);
    }

    void resendsChangesLostInRestore()
    {
        const RecordId entry = fixture().addSynced(1);
        const RecordId edit = fixture().addSynced(2);
        unwrap(fixture().edit(edit, fieldsWith(3)));
        fixture().acknowledge(fixture().lease(), makeServerState(2, fieldsWith(3)));
        beginFullResync();
        QVERIFY(pull({remoteEntry(edit, makeServerState(1, fieldsWith(2)))}).changed.contains(entry));
        QCOMPARE(describeEntry(fixture(), entry), QStringLiteral("1 attention"));
        QCOMPARE(describeEntry(fixture(), edit), QStringLiteral("3 attention"));
        QCOMPARE(unwrap(fixture().store->retryRejectedChanges(clientcode::lostByServer)), 2);
        const Lease update = fixture().lease();
        QCOMPARE(update.operation.type, OperationType::Update);
        QCOMPARE(update.operation.baseVersion, 1);
        fixture().acknowledge(update, makeServerState(2, fieldsWith(3)));
        const Lease create = fixture().lease();
        QCOMPARE(create.operation.type, OperationType::Create);
        fixture().acknowledge(create, makeServerState(1, fieldsWith(1)));
        QCOMPARE(describeEntry(fixture(), entry), QStringLiteral("1 synced"));
        QCOMPARE(describeEntry(fixture(), edit), QStringLiteral("3 synced"));
    }

    void resendsDeletionsLostInRestore()
    {
        const QList<RecordId> ids = {fixture().addSynced(1), fixture().addSynced(2), fixture().addSynced(3),
                                     fixture().addSynced(4)};
        unwrap(fixture().store->remove(ids));
        for (int left = 4; left > 0; --left)
            fixture().acknowledge(fixture().lease(), makeServerState(2, fieldsWith(0), true));
        beginFullResync();
        pull({remoteEntry(ids[0], makeServerState(1, fieldsWith(1))),
              remoteEntry(ids[1], makeServerState(1, fieldsWith(2))),
              remoteEntry(ids[2], makeServerState(1, fieldsWith(3))),
              remoteEntry(ids[3],
                          makeServerState(3, fieldsWith(4)))}); // restored by the user before the backup
        for (const RecordId &id : ids.first(3))
            QCOMPARE(describeEntry(fixture(), id), QStringLiteral("deleted attention"));
        QCOMPARE(describeEntry(fixture(), ids[3]), QStringLiteral("4 synced"));
        pull({remoteEntry(
            ids[0], makeServerState(2, fieldsWith(0), true))}); // Another device resent the deletion first.
        QCOMPARE(describeEntry(fixture(), ids[0]), QStringLiteral("gone"));
        unwrap(fixture().store->discardChange(ids[1]));
        QCOMPARE(describeEntry(fixture(), ids[1]), QStringLiteral("2 synced"));
        QCOMPARE(unwrap(fixture().store->retryRejectedChanges(clientcode::lostByServer)), 1);
        const Lease lease = fixture().lease();
        QCOMPARE(lease.operation.type, OperationType::Delete);
        QCOMPARE(lease.operation.baseVersion, 1);
        fixture().acknowledge(lease, makeServerState(2, fieldsWith(0), true));
        QCOMPARE(describeEntry(fixture(), ids[2]), QStringLiteral("gone"));
    }

    /// Every device detects the lost changes, but only one has to resend them.
    void acceptsLostChangeResentByOtherDevice()
    {
        const RecordId entry = fixture().addSynced(1);
        const RecordId edit = fixture().addSynced(3);
        const RecordId other = fixture().addSynced(5);
        beginFullResync();
        pull({remoteEntry(edit, makeServerState(1, fieldsWith(2)))});
        QCOMPARE(describeEntry(fixture(), edit), QStringLiteral("3 attention"));
        pull({remoteEntry(entry, makeServerState(1, fieldsWith(1))),
              remoteEntry(edit, makeServerState(2, fieldsWith(3))),
              remoteEntry(other, makeServerState(1, fieldsWith(6)))});
        QCOMPARE(describeEntry(fixture(), entry), QStringLiteral("1 synced"));
        QCOMPARE(describeEntry(fixture(), edit), QStringLiteral("3 synced"));
        QCOMPARE(describeEntry(fixture(), other), QStringLiteral("5 attention"));
    }

    void conflictingDeletionEndsIfEntryWasLost()
    {
        const RecordId id = fixture().addSynced(1);
        unwrap(fixture().store->remove({id}));
        unwrap(fixture().syncStore->recordConflict(fixture().lease(), attemptOutcome(AttemptResult::Conflict),
                                                   makeServerState(2, fieldsWith(6))));
        beginFullResync();
        pull({});
        QCOMPARE(describeEntry(fixture(), id), QStringLiteral("gone"));
    }

    void unsentChangesSurviveRestore()
    {
        const RecordId edited = fixture().addSynced(2);
        const RecordId unsent = fixture().add(1);
        unwrap(fixture().edit(edited, fieldsWith(3)));
        beginFullResync();
        pull({});
        QCOMPARE(describeEntry(fixture(), unsent), QStringLiteral("1 waiting"));
        QCOMPARE(describeEntry(fixture(), edited), QStringLiteral("3 waiting"));
        QVERIFY(!unwrap(fixture().store->entry(edited)).server);
    }

    /// The conflict response arrives before a pull has detected the restore. Lost values must not be merged
    /// as remote edits.
    void handlesConflictFromRestoredServer_data()
    {
        QTest::addColumn<EntryFields>("server");
        QTest::addColumn<QString>("expected");
        QTest::newRow("server has the merge base") << fieldsWith(3) << QStringLiteral("3 waiting");
        QTest::newRow("server has lost the merge base") << fieldsWith(2) << QStringLiteral("3 conflict");
        QTest::newRow("server has the edited state")
            << fieldsWith(3, QStringLiteral("mine")) << QStringLiteral("3 synced");
    }

    void handlesConflictFromRestoredServer()
    {
        QFETCH(const EntryFields, server);
        QFETCH(const QString, expected);
        const RecordId id = fixture().addSynced(2);
        unwrap(fixture().edit(id, fieldsWith(3)));
        fixture().acknowledge(fixture().lease(), makeServerState(5, fieldsWith(3)));
        unwrap(fixture().edit(id, fieldsWith(3, QStringLiteral("mine"))));
        unwrap(fixture().syncStore->recordConflict(fixture().lease(), attemptOutcome(AttemptResult::Conflict),
                                                   makeServerState(4, server)));
        QCOMPARE(describeEntry(fixture(), id), expected);
        QCOMPARE(unwrap(fixture().store->entry(id)).server, std::optional(makeServerState(4, server)));
        if (expected.endsWith(QLatin1String("conflict"))) {
            unwrap(fixture().store->sendAsNew(id));
            QCOMPARE(unwrap(fixture().store->entry(id)).fields, fieldsWith(3, QStringLiteral("mine")));
        }
    }

    /// The scan holds the write lock, so it visits a limited number of entries at a time.
    void scansForLostEntriesInBatches()
    {
        const RecordId id = fixture().addSynced(1);
        beginFullResync();
        QList<RemoteRecord> page;
        while (page.size() < 1100)
            page.append(remoteEntry(RecordId::random(fixture().random), makeServerState(1, fieldsWith(1))));
        QVERIFY(!applyPage(page).isUpToDate);
        pull({});
        QCOMPARE(describeEntry(fixture(), id), QStringLiteral("1 attention"));
    }

    void canceledEditKeepsLostEntry()
    {
        const RecordId id = fixture().addSynced(1);
        play(fixture(), id, QStringLiteral("edit lease timeout discard"));
        beginFullResync();
        pull({});
        unwrap(fixture().syncStore->recordRejected(fixture().lease(),
                                                   attemptOutcome(AttemptResult::NotExecuted)));
        QCOMPARE(describeEntry(fixture(), id), QStringLiteral("1 waiting"));
    }

    /// If the server has lost an entry, discarding a failed change must keep the last acknowledged state.
    void discardKeepsLostEntry_data()
    {
        QTest::addColumn<QString>("steps");
        QTest::addColumn<QString>("expected");
        QTest::newRow("rejected edit")
            << QStringLiteral("edit lease reject") << QStringLiteral("1 attention");
        QTest::newRow("rejected deletion")
            << QStringLiteral("delete lease reject") << QStringLiteral("1 attention");
        QTest::newRow("edit without a response")
            << QStringLiteral("edit lease timeout") << QStringLiteral("1 waiting");
    }
    void discardKeepsLostEntry()
    {
        QFETCH(QString, steps);
        const RecordId id = fixture().addSynced(1);
        play(fixture(), id, steps);
        beginFullResync();
        pull({});
        play(fixture(), id, QStringLiteral("discard"));
        if (fixture().lastOperation(id).state == OperationState::Pending) // The cancellation is sent first.
            unwrap(fixture().syncStore->recordRejected(fixture().lease(),
                                                       attemptOutcome(AttemptResult::NotExecuted)));
        QTEST(describeEntry(fixture(), id), "expected");
    }

    void repeatsScanAfterFailedWrite()
    {
        constexpr qint64 count = 60; // more than one batch
        for (qint64 i = 0; i < count; ++i)
            fixture().addSynced(i);
        beginFullResync();
        const PullCheckpoint checkpoint = unwrap(fixture().syncStore->pullCheckpoint());
        {
            const FullDisk full;
            QVERIFY(!fixture().syncStore->applyChanges(checkpoint, {}, QStringLiteral("cursor"), true));
        }
        QCOMPARE(unwrap(fixture().store->recordCounts()).needAttention, 0);
        pull({});
        QCOMPARE(unwrap(fixture().store->recordCounts()).needAttention, count);
    }

    void entryAcknowledgedDuringResyncIsNotLost()
    {
        const RecordId id = fixture().add(1);
        beginFullResync();
        fixture().acknowledge(fixture().lease(), makeServerState(1, fieldsWith(1)));
        pull({});
        QCOMPARE(describeEntry(fixture(), id), QStringLiteral("1 synced"));
    }

private:
    StoreFixture &fixture() { return *m_fixture; }

    PullResult applyPage(const QList<RemoteRecord> &page)
    {
        return unwrap(fixture().syncStore->applyChanges(unwrap(fixture().syncStore->pullCheckpoint()), page,
                                                        QStringLiteral("cursor-%1").arg(++m_pages), true));
    }

    /// Applies \p page as the last page at the current checkpoint, then completes the scan for lost entries.
    PullResult pull(const QList<RemoteRecord> &page)
    {
        PullResult total = applyPage(page);
        while (!total.isUpToDate) {
            const PullResult next = applyPage({});
            total.changed += next.changed;
            total.isUpToDate = next.isUpToDate;
        }
        return total;
    }

    void beginFullResync()
    {
        unwrap(fixture().syncStore->beginFullResync(unwrap(fixture().syncStore->pullCheckpoint())));
        QCOMPARE(unwrap(fixture().syncStore->pullCheckpoint()).cursor, QString());
    }

    std::unique_ptr<StoreFixture> m_fixture;
    int m_pages = 0;
};

DAYBOOK_TEST(TestChangeApplier)

} // namespace daybook::tst_changeapplier

#include "tst_changeapplier.moc"
