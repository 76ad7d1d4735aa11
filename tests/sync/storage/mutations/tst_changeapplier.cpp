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
            pull({remoteEntry(id, makeServerState(3, fieldsWith(5, QStringLiteral("from afar")))),
                  remoteEntry(deleted, makeServerState(2, fieldsWith(6), true))});
        QCOMPARE(result.changed, ChangedRecords{id});
        QVERIFY(result.isUpToDate);
        QCOMPARE(describeEntry(fixture(), id), QStringLiteral("5 synced"));
        QCOMPARE(unwrap(fixture().store->entry(id)).server->version, 3);
        QCOMPARE(describeEntry(fixture(), deleted), QStringLiteral("gone"));
        QCOMPARE(unwrap(fixture().store->entry(id)).fields.note, QStringLiteral("from afar"));
    }

    /// The cursor advances atomically with its page, so that two processes cannot apply the same page.
    void ignoresPageWithStaleCursor()
    {
        const PullPosition before = unwrap(fixture().syncStore->pullPosition());
        const auto id = RecordId::random(fixture().random);
        pull({remoteEntry(id, makeServerState(2, fieldsWith(5)))});
        const auto late = fixture().openSyncStore("two")->applyChanges(
            before, {remoteEntry(id, makeServerState(3, fieldsWith(6)))}, QStringLiteral("elsewhere"), true);
        QVERIFY(!unwrap(late).isApplied);
        QCOMPARE(describeEntry(fixture(), id), QStringLiteral("5 synced"));
        QCOMPARE(unwrap(fixture().syncStore->pullPosition()).cursor,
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

    /// A restored server skips versions, so the result of a create can have any version.
    void hidesCanceledCreate()
    {
        const RecordId id = fixture().add(100);
        play(fixture(), id, QStringLiteral("lease timeout discard"));
        pull({remoteEntry(id, makeServerState(20, fieldsWith(100)))});
        QCOMPARE(describeEntry(fixture(), id), QStringLiteral("deleted awaiting-reply"));
    }

    void showsRemoteChangeThatEqualsCanceledChange_data()
    {
        QTest::addColumn<QString>("steps");
        QTest::addColumn<int>("value");
        QTest::addColumn<bool>("isDeletion");
        QTest::addColumn<QString>("expected");
        QTest::newRow("create") << "" << 100 << false << "100";
        QTest::newRow("edit") << "lease ack edit" << 101 << false << "101";
        QTest::newRow("deletion") << "lease ack delete" << 0 << true << "deleted";
    }

    /// After another device has overwritten the entry, a later state cannot be the canceled change.
    void showsRemoteChangeThatEqualsCanceledChange()
    {
        QFETCH(const QString, steps);
        QFETCH(const int, value);
        QFETCH(const bool, isDeletion);
        QFETCH(const QString, expected);
        const RecordId id = fixture().add(100);
        play(fixture(), id, steps + QStringLiteral(" lease timeout discard"));
        pull({remoteEntry(id, makeServerState(20, fieldsWith(50)))});
        QCOMPARE(describeEntry(fixture(), id), QStringLiteral("50 awaiting-reply"));
        pull({remoteEntry(id, makeServerState(21, fieldsWith(value), isDeletion))});
        QCOMPARE(describeEntry(fixture(), id), expected + QStringLiteral(" awaiting-reply"));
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
        pull({remoteEntry(id, makeServerState(2, fieldsWith(2)))});
        QVERIFY(pull({remoteEntry(id, makeServerState(2, fieldsWith(2)))}).changed.isEmpty());
        pull({remoteEntry(id, makeServerState(1, fieldsWith(5)))});
        QCOMPARE(fixture().records().record(id).value().fields, Fields(fieldsWith(2)));
        QCOMPARE(fixture().records().record(id).value().sync.errorCode, clientcode::outdated);
        pull({remoteEntry(id, makeServerState(2, fieldsWith(2)))});
        QCOMPARE(describeEntry(fixture(), id), QStringLiteral("2 synced"));
    }

    /// Otherwise, the next edit would send the wrong content of a response to all devices.
    void correctsContentOfKnownVersion()
    {
        const RecordId id = fixture().addSynced(1);
        QCOMPARE(pull({remoteEntry(id, makeServerState(1, fieldsWith(5)))}).changed, QList{id});
        QCOMPARE(describeEntry(fixture(), id), QStringLiteral("5 synced"));
    }

    /// The page was requested before the server executed the deletion.
    void stalePageDoesNotResurrectEntry()
    {
        const RecordId id = fixture().addSynced(1);
        const PullPosition before = unwrap(fixture().syncStore->pullPosition());
        unwrap(fixture().store->remove({id}));
        const Lease deletion = fixture().lease();
        QVERIFY(unwrap(fixture().syncStore->acceptResponse(deletion.history, {})));
        fixture().acknowledge(deletion, makeServerState(2, fieldsWith(0), true));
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

private:
    StoreFixture &fixture() { return *m_fixture; }

    /// Applies \p page as the last page at the current position.
    PullResult pull(const QList<RemoteRecord> &page)
    {
        return unwrap(fixture().syncStore->applyChanges(unwrap(fixture().syncStore->pullPosition()), page,
                                                        QStringLiteral("cursor-%1").arg(++m_pages), true));
    }

    std::unique_ptr<StoreFixture> m_fixture;
    int m_pages = 0;
};

DAYBOOK_TEST(TestChangeApplier)

} // namespace daybook::tst_changeapplier

#include "tst_changeapplier.moc"
