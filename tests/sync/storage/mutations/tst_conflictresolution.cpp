#include "tests/support/storescenario.h"
#include "tests/support/testing.h"

#include <QSignalSpy>

namespace daybook::tst_conflictresolution {

/// Tests how conflicts are resolved. Every test ends with an integrity check.
class TestConflictResolution : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<StoreFixture>(); }
    void cleanup() { QCOMPARE(m_fixture->integrityViolations(), QString()); }

    void reportsBothSides();
    void resolvesConflict_data();
    void resolvesConflict();
    void combinesFieldsFromBothSides();
    void keepsBothVersions();
    void rejectsStaleResolution();
    void editDoesNotResolveConflict_data();
    void editDoesNotResolveConflict();
    void editOfMergedFieldConflicts_data();
    void editOfMergedFieldConflicts();
    void mutationChangesOnlyLocalSide_data();
    void mutationChangesOnlyLocalSide();
    void endsIfBothSidesAreEqual();
    void sendAsNewKeepsRemoteOnlyChanges();

private:
    StoreFixture &fixture() { return *m_fixture; }
    RecordConflict currentConflict(const RecordId &id)
    {
        return findConflict(unwrap(fixture().store->details(id))).value();
    }

    std::unique_ptr<StoreFixture> m_fixture;
};

void TestConflictResolution::reportsBothSides()
{
    const RecordId id = fixture().add(100);
    play(fixture(), id, QStringLiteral("lease ack"));
    QVERIFY(!findConflict(unwrap(fixture().store->details(id))));
    play(fixture(), id, QStringLiteral("edit lease"));
    QVERIFY(!findConflict(unwrap(fixture().store->details(id))));
    unwrap(fixture().syncStore->releaseLeases());
    play(fixture(), id, QStringLiteral("lease conflict"));
    QCOMPARE(currentConflict(id),
             (RecordConflict{id, fieldsWith(100), fieldsWith(101), fieldsWith(7), 5, entryCollection()}));
    QVERIFY(!findConflict(RecordDetails{{entryCollection(), id, fieldsWith(1), false, {}, {}}, {}}));
}

void TestConflictResolution::resolvesConflict_data()
{
    QTest::addColumn<QString>("steps");
    QTest::addColumn<QString>("operations");
    QTest::addColumn<QString>("localState");
    QTest::addColumn<QList<qint64>>("revisionValues"); ///< revision values, oldest first
    const auto row = [](const char *steps, const char *operations, const char *localState,
                        const QList<qint64> &past) {
        QTest::newRow(steps) << QString::fromLatin1(steps) << QString::fromLatin1(operations)
                             << QString::fromLatin1(localState) << past;
    };
    row("edit lease conflict mine", "C:done U:superseded U:pending", "101 waiting", {100, 7});
    row("edit lease conflict theirs", "C:done U:superseded", "7 synced", {100, 101});
    row("edit lease conflict both", "C:done U:superseded", "7 synced", {100, 101});
    row("edit lease edit conflict mine", "C:done U:superseded U:superseded U:pending", "102 waiting",
        {100, 101, 7});
    row("edit lease conflict mine lease ack", "C:done U:superseded U:done", "101 synced", {100, 7});
    // Deleted on the server: the entry is restored with its id, or the deletion is accepted.
    row("edit lease remote-delete mine", "C:done U:superseded U:pending", "101 waiting", {100});
    row("edit lease remote-delete theirs", "C:done U:superseded", "gone", {100, 101});
    // Deleted locally and edited on the server.
    row("delete lease conflict mine", "C:done D:superseded D:pending", "deleted waiting", {100, 7});
    row("delete lease conflict theirs", "C:done D:superseded", "7 synced", {100});
    // A resolution is an ordinary operation and can cause another conflict.
    row("edit lease conflict mine lease remote-delete", "C:done U:superseded U:conflict", "101 conflict",
        {100, 7});
    row("edit lease conflict mine undo!", "C:done U:superseded U:pending", "101 waiting", {100, 7});
    row("edit lease conflict theirs undo!", "C:done U:superseded", "7 synced", {100, 101});
}

void TestConflictResolution::resolvesConflict()
{
    QFETCH(QString, steps);
    QFETCH(QList<qint64>, revisionValues);
    const RecordId id = fixture().add(100);
    play(fixture(), id, QStringLiteral("lease ack ") + steps);
    QTEST(fixture().operations(id), "operations");
    QTEST(describeEntry(fixture(), id), "localState");
    QList<qint64> values;
    for (const Revision &revision : fixture().history(id))
        values.append(storedValue(revision.fields).thousandths() / 1000);
    QCOMPARE(values, revisionValues);
}

void TestConflictResolution::combinesFieldsFromBothSides()
{
    const RecordId id = fixture().addSynced(100);
    unwrap(fixture().edit(id, fieldsWith(101, QStringLiteral("mine"))));
    const ServerState remoteState = makeServerState(2, fieldsWith(7, QStringLiteral("theirs")));
    unwrap(fixture().syncStore->recordConflict(fixture().lease(), attemptOutcome(AttemptResult::Conflict),
                                               remoteState));
    const EntryFields chosen = fieldsWith(101, QStringLiteral("theirs"));
    unwrap(fixture().store->resolveConflict({id, 2, chosen, {}}));
    const Operation resolution = fixture().lastOperation(id);
    QCOMPARE(resolution.fields.value(), chosen);
    QCOMPARE(resolution.baseVersion, std::optional<qint64>(2));
    QCOMPARE(resolution.base, std::optional(remoteState.fields));
    const QList<Revision> revisions = unwrap(fixture().store->details(id)).revisions;
    QCOMPARE(revisions.size(), 3);
    QCOMPARE(revisions[0].fields, fieldsWith(101, QStringLiteral("mine")));
    QCOMPARE(revisions[1].fields, remoteState.fields);
    QCOMPARE(revisions[0].reason, RevisionReason::ConflictResolved);
    QCOMPARE(revisions[1].reason, RevisionReason::ConflictResolved);
}

void TestConflictResolution::keepsBothVersions()
{
    const RecordId id = fixture().addSynced(100);
    play(fixture(), id, QStringLiteral("edit lease conflict"));
    QSignalSpy entriesChangedSpy(fixture().store.get(), &EntryStore::recordsChanged);
    QSignalSpy operationQueuedSpy(fixture().store.get(), &EntryStore::operationQueued);
    play(fixture(), id, QStringLiteral("both"));
    QCOMPARE(operationQueuedSpy.size(), 1);
    const auto changedIds = entriesChangedSpy.first().first().value<QList<RecordId>>();
    QCOMPARE(changedIds.size(), 2);
    QCOMPARE(changedIds.first(), id);
    QCOMPARE(describeEntry(fixture(), id), QStringLiteral("7 synced"));
    QCOMPARE(describeEntry(fixture(), changedIds.last()), QStringLiteral("101 waiting"));
    QCOMPARE(fixture().operations(changedIds.last()), QStringLiteral("C:pending"));
}

/// A resolution fails if the server state has changed since the user saw the conflict.
void TestConflictResolution::rejectsStaleResolution()
{
    const RecordId id = fixture().addSynced(100);
    QCOMPARE(fixture().store->resolveConflict({id, 1, fieldsWith(3), {}}).error().kind, ErrorKind::Stale);
    play(fixture(), id, QStringLiteral("edit lease conflict"));
    const RecordConflict displayedConflict = currentConflict(id);
    const PullPosition checkpoint = unwrap(fixture().syncStore->pullPosition());
    unwrap(fixture().syncStore->applyChanges(checkpoint, {remoteEntry(id, makeServerState(9, fieldsWith(8)))},
                                             QStringLiteral("next"), true));
    const auto staleResult = fixture().store->resolveConflict(
        {id, displayedConflict.serverVersion, displayedConflict.local, displayedConflict.local});
    QCOMPARE(staleResult.error().kind, ErrorKind::Stale);
    QCOMPARE(describeEntry(fixture(), id), QStringLiteral("101 conflict"));
    QCOMPARE(fixture().queryNumber(QStringLiteral("SELECT count(*) FROM entries")), 1);
    const RecordConflict updatedConflict = currentConflict(id);
    QCOMPARE(updatedConflict.remote, std::optional(fieldsWith(8)));
    unwrap(fixture().store->resolveConflict({id, updatedConflict.serverVersion, updatedConflict.local, {}}));
    QCOMPARE(fixture().lastOperation(id).baseVersion, std::optional<qint64>(9));
}

void TestConflictResolution::editDoesNotResolveConflict_data()
{
    QTest::addColumn<EntryFields>("editedFields");
    QTest::newRow("both sides changed the value") << fieldsWith(901, QStringLiteral("mine"));
    QTest::newRow("only the server changed the value") << fieldsWith(500, QStringLiteral("mine"));
}

/// The remote change is pulled before the editor opens, so the editor does not show it. The conflict response
/// arrives while the editor is open.
void TestConflictResolution::editDoesNotResolveConflict()
{
    QFETCH(EntryFields, editedFields);
    const ServerState remoteState = makeServerState(2, fieldsWith(900, {}, testtrackers::idOf("theirs")));
    const AttemptOutcome conflictOutcome = attemptOutcome(AttemptResult::Conflict);
    const RecordId id = fixture().addSynced(500);
    unwrap(fixture().edit(id, fieldsWith(901)));
    const Lease lease = fixture().lease();
    unwrap(fixture().syncStore->applyChanges(unwrap(fixture().syncStore->pullPosition()),
                                             {remoteEntry(id, remoteState)}, QStringLiteral("next"), true));
    const Entry openedEntry = unwrap(fixture().store->entry(id));
    QCOMPARE(openedEntry.server, std::optional(remoteState));
    unwrap(fixture().syncStore->recordConflict(lease, conflictOutcome, remoteState));
    unwrap(fixture().records().update({id, openedEntry.fields, openedEntry.server->version, editedFields}));

    QCOMPARE(unwrap(fixture().store->entry(id)).sync.state, SyncState::Conflict);
    QCOMPARE(currentConflict(id),
             (RecordConflict{id, fieldsWith(500), editedFields, remoteState.fields, 2, entryCollection()}));
}

void TestConflictResolution::editOfMergedFieldConflicts_data()
{
    QTest::addColumn<QString>("before");
    QTest::addColumn<QString>("after");
    QTest::newRow("merged change is unsent") << QString() << QString();
    QTest::newRow("merged change is acknowledged") << QStringLiteral("lease") << QStringLiteral("ack");
    QTest::newRow("merged change conflicts") << QStringLiteral("lease") << QStringLiteral("merge");
    QTest::newRow("merged change is rejected after the edit")
        << QStringLiteral("lease") << QStringLiteral("reject resend");
    QTest::newRow("merged change is rejected before the edit") << QStringLiteral("lease reject") << QString();
}

/// While the editor is open, a merge brings in a remote change to the field that the user is editing.
void TestConflictResolution::editOfMergedFieldConflicts()
{
    QFETCH(QString, before);
    QFETCH(QString, after);
    const RecordId id = fixture().addSynced(100);
    StoreScenario steps(fixture(), id);
    steps.play(QStringLiteral("edit"));
    const Entry openedEntry = unwrap(fixture().store->entry(id));
    steps.play(QStringLiteral("lease merge ") + before);
    QCOMPARE(unwrap(fixture().store->entry(id)).fields, fieldsWith(101, QStringLiteral("from elsewhere")));

    const EntryFields editedFields = fieldsWith(101, QStringLiteral("typed"));
    unwrap(fixture().records().update({id, openedEntry.fields, openedEntry.server->version, editedFields}));
    steps.play(after + QStringLiteral(" lease"));
    QCOMPARE(fixture().lastOperation(id).baseVersion, std::optional<qint64>(0)); // causes a conflict response
    steps.play(QStringLiteral("merge"));
    QCOMPARE(describeEntry(fixture(), id), QStringLiteral("101 conflict"));
    QCOMPARE(currentConflict(id).local, editedFields);
    QCOMPARE(EntryFields::from(currentConflict(id).remote.value()).note, QStringLiteral("from elsewhere"));
}

void TestConflictResolution::mutationChangesOnlyLocalSide_data()
{
    QTest::addColumn<QString>("cause");
    QTest::addColumn<QString>("steps");
    QTest::addColumn<QString>("localSide");
    const QList<std::pair<const char *, const char *>> mutations = {
        {"edit", "102"},        {"edit edit", "103"},
        {"edit undo", "101"},   {"edit undo redo", "102"},
        {"undo", "100"},        {"undo redo", "101"},
        {"retry!", "101"},      {"delete", "deleted"},
        {"delete undo", "101"}, {"edit delete undelete", "102"}};
    // The conflicts of a create have no merge base.
    for (const char *cause : {"lease ack edit lease conflict", "lease ack edit lease remote-delete",
                              "edit lease conflict", "edit lease remote-delete"}) {
        for (const auto &[steps, localSide] : mutations) {
            if (!QByteArray(cause).contains("delete") || !QByteArray(steps).contains("delete"))
                QTest::addRow("%s: %s", cause, steps) << cause << steps << localSide;
        }
    }
}

void TestConflictResolution::mutationChangesOnlyLocalSide()
{
    QFETCH(const QString, cause);
    QFETCH(const QString, steps);
    QFETCH(const QString, localSide);
    const RecordId id = fixture().add(100);
    StoreScenario scenario(fixture(), id);
    scenario.play(cause);
    RecordConflict expected = currentConflict(id);
    scenario.play(steps);
    QCOMPARE(describeEntry(fixture(), id), localSide + QStringLiteral(" conflict"));
    expected.local = currentConflict(id).local;
    QCOMPARE(currentConflict(id), expected);
}

void TestConflictResolution::endsIfBothSidesAreEqual()
{
    const RecordId edited = fixture().add(100);
    play(fixture(), edited, QStringLiteral("lease conflict edit"));
    unwrap(fixture().edit(edited, fieldsWith(7)));
    QCOMPARE(describeEntry(fixture(), edited), QStringLiteral("7 synced"));

    const RecordId deleted = fixture().addSynced(100);
    play(fixture(), deleted, QStringLiteral("edit lease remote-delete delete"));
    QCOMPARE(describeEntry(fixture(), deleted), QStringLiteral("gone"));
}

void TestConflictResolution::sendAsNewKeepsRemoteOnlyChanges()
{
    const RecordId id = fixture().addSynced(100);
    unwrap(fixture().edit(id, fieldsWith(500)));
    const ServerState remoteState = makeServerState(2, fieldsWith(600, QStringLiteral("theirs")));
    unwrap(fixture().syncStore->recordConflict(fixture().lease(), attemptOutcome(AttemptResult::Conflict),
                                               remoteState));
    unwrap(fixture().store->sendAsNew(id));
    const EntryFields mergedFields = fieldsWith(500, QStringLiteral("theirs"));
    QCOMPARE(unwrap(fixture().store->entry(id)).fields, mergedFields);
    QCOMPARE(fixture().lastOperation(id).fields.value(), mergedFields);
    QCOMPARE(fixture().lastOperation(id).baseVersion, std::optional<qint64>(2));
    QCOMPARE(fixture().history(id).size(), 3); // the original, the server's side and the local side
}

DAYBOOK_TEST(TestConflictResolution)

} // namespace daybook::tst_conflictresolution

#include "tst_conflictresolution.moc"
