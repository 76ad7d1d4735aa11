#include "tests/support/storescenario.h"
#include "tests/support/testing.h"

#include <QSignalSpy>

namespace daybook::tst_undo {

/// Returns \p state with the collection `entries` for each of its steps.
static UndoState entryUndoState(UndoState state)
{
    state.undoCollection = state.undo ? entryCollection().name : QString();
    state.redoCollection = state.redo ? entryCollection().name : QString();
    return state;
}

namespace {

Result<void> failWrites(Connection &connection, const QString &when)
{
    return execute(connection, QStringLiteral("CREATE TRIGGER fail_write %1 BEGIN SELECT raise(ABORT, 'no'); "
                                              "END")
                                   .arg(when));
}

} // namespace

/// Tests undo and redo in every state of the queue. Every test ends with an integrity check.
class TestUndo : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<StoreFixture>(); }
    void cleanup() { QCOMPARE(m_fixture->integrityViolations(), QString()); }

    void undoesAndRedoes_data();
    void undoesAndRedoes();
    void undoOfUnsentDeletionKeepsBaseAndFields();
    void restoresAcknowledgedDeletion();
    void restoresPurgedDeletionUnderItsId();
    void keepsRemoteChangesToOtherFields();
    void conflictsWithRemoteChangeToSameField_data();
    void conflictsWithRemoteChangeToSameField();
    void neverOverwritesOtherProcess_data();
    void neverOverwritesOtherProcess();
    void discardClearsHistory();
    void keepsDeletionByOtherProcess();
    void resolutionClearsHistory();
    void reportsUndoState();
    void undoesBulkDeletion();
    void failedWriteKeepsHistory();
    void failedBatchRemainsUndoable();
    void worksInLocalOnlyAccount();
    void limitsHistorySize();

private:
    StoreFixture &fixture() { return *m_fixture; }
    qint64 visibleCount()
    {
        return fixture().queryNumber(QStringLiteral("SELECT count(*) FROM entries WHERE deleted = 0"));
    }

    std::unique_ptr<StoreFixture> m_fixture;
};

void TestUndo::undoesAndRedoes_data()
{
    addScenarioColumns();
    // Undoing an addition sends nothing if the create cannot have reached the server.
    addScenarioRow("undo", "C:superseded", "gone");
    addScenarioRow("undo redo", "C:superseded C:pending", "100 waiting");
    addScenarioRow("undo redo undo redo", "C:superseded C:superseded C:pending", "100 waiting");
    addScenarioRow("lease unreachable undo", "C:superseded", "gone");
    addScenarioRow("lease unreachable undo redo", "C:superseded C:pending", "100 waiting");
    addScenarioRow("lease defer undo", "C:superseded", "gone");
    addScenarioRow("lease reject undo", "C:superseded", "gone");
    addScenarioRow("lease undo", "C:sending D:pending", "deleted sending");
    addScenarioRow("lease undo redo", "C:sending D:superseded", "100 sending");
    addScenarioRow("lease timeout undo", "C:retry_waiting D:pending", "deleted awaiting-reply");
    addScenarioRow("lease undo ack", "C:done D:pending", "deleted waiting");
    addScenarioRow("lease undo ack redo", "C:done D:superseded", "100 synced");
    addScenarioRow("lease undo ack lease redo", "C:done D:sending U:pending", "100 sending");
    addScenarioRow("lease ack undo", "C:done D:pending", "deleted waiting");
    addScenarioRow("lease timeout due reject undo", "C:pending D:pending", "deleted awaiting-reply");
    // Undoing an edit.
    addScenarioRow("edit undo", "C:superseded C:superseded C:pending", "100 waiting");
    addScenarioRow("edit undo redo", "C:superseded C:superseded C:superseded C:pending", "101 waiting");
    addScenarioRow("edit undo undo", "C:superseded C:superseded C:superseded", "gone");
    addScenarioRow("edit undo undo redo redo",
                   "C:superseded C:superseded C:superseded C:superseded C:pending", "101 waiting");
    addScenarioRow("lease ack edit undo", "C:done U:superseded", "100 synced");
    addScenarioRow("lease ack edit undo redo", "C:done U:superseded U:pending", "101 waiting");
    addScenarioRow("lease ack edit edit undo", "C:done U:superseded U:superseded U:pending", "101 waiting");
    addScenarioRow("lease ack edit edit undo undo", "C:done U:superseded U:superseded U:superseded",
                   "100 synced");
    addScenarioRow("lease ack edit lease unreachable undo", "C:done U:superseded", "100 synced");
    addScenarioRow("lease ack edit lease unreachable edit undo", "C:done U:pending U:superseded",
                   "101 waiting");
    addScenarioRow("lease ack edit lease defer undo", "C:done U:superseded", "100 synced");
    addScenarioRow("lease ack edit lease undo", "C:done U:sending U:pending", "100 sending");
    addScenarioRow("lease ack edit lease undo redo", "C:done U:sending U:superseded", "101 sending");
    addScenarioRow("lease ack edit lease edit undo", "C:done U:sending U:superseded", "101 sending");
    addScenarioRow("lease ack edit lease undo ack", "C:done U:done U:pending", "100 waiting");
    addScenarioRow("lease ack edit lease undo ack redo", "C:done U:done U:superseded", "101 synced");
    addScenarioRow("lease ack edit lease timeout undo", "C:done U:retry_waiting U:pending",
                   "100 awaiting-reply");
    addScenarioRow("lease ack edit lease ack undo", "C:done U:done U:pending", "100 waiting");
    addScenarioRow("lease ack edit lease ack undo redo", "C:done U:done U:superseded", "101 synced");
    addScenarioRow("lease ack edit lease reject undo", "C:done U:superseded", "100 synced");
    addScenarioRow("lease ack edit lease edit reject undo", "C:done U:permanent_failed U:superseded",
                   "101 attention");
    addScenarioRow("lease ack edit lease edit conflict undo", "C:done U:conflict U:superseded",
                   "101 conflict");
    addScenarioRow("lease ack edit lease timeout due reject undo", "C:done U:pending U:pending",
                   "100 awaiting-reply");
    // Undoing a deletion.
    addScenarioRow("delete undo", "C:superseded C:pending", "100 waiting");
    addScenarioRow("delete undo redo", "C:superseded C:superseded", "gone");
    addScenarioRow("delete undo undo", "C:superseded C:superseded", "gone");
    addScenarioRow("lease reject delete undo", "C:superseded C:pending", "100 waiting");
    addScenarioRow("lease ack delete undo", "C:done D:superseded", "100 synced");
    addScenarioRow("lease ack delete undo redo", "C:done D:superseded D:pending", "deleted waiting");
    addScenarioRow("lease ack edit delete undo", "C:done U:superseded D:superseded U:pending", "101 waiting");
    addScenarioRow("lease ack edit delete undo undo", "C:done U:superseded D:superseded U:superseded",
                   "100 synced");
    addScenarioRow("lease ack edit lease delete undo", "C:done U:sending D:superseded", "101 sending");
    addScenarioRow("lease ack edit lease edit delete undo",
                   "C:done U:sending U:superseded D:superseded U:pending", "102 sending");
    addScenarioRow("lease ack edit lease delete reject undo",
                   "C:done U:superseded D:superseded D:superseded U:pending", "101 waiting");
    addScenarioRow("lease ack edit lease delete conflict undo", "C:done U:conflict D:superseded",
                   "101 conflict");
    addScenarioRow("lease ack delete lease unreachable undo", "C:done D:superseded", "100 synced");
    addScenarioRow("lease ack edit delete lease defer undo", "C:done U:superseded D:superseded U:pending",
                   "101 waiting");
    addScenarioRow("lease ack delete lease reject undo", "C:done D:superseded", "100 synced");
    // A deletion that may have arrived is canceled before the next operation is sent.
    addScenarioRow("lease ack delete lease undo", "C:done D:sending U:pending", "100 sending");
    addScenarioRow("lease ack delete lease undo ack", "C:done D:done U:pending", "100 waiting");
    addScenarioRow("lease ack delete lease undo ack lease ack", "C:done D:done U:done", "100 synced");
    addScenarioRow("lease ack delete lease undo reject", "C:done D:superseded U:superseded", "100 synced");
    addScenarioRow("lease ack delete lease undo timeout", "C:done D:retry_waiting U:pending",
                   "100 awaiting-reply");
    addScenarioRow("lease ack delete lease undo redo", "C:done D:sending U:superseded D:pending",
                   "deleted sending");
    addScenarioRow("lease ack delete lease undo redo ack", "C:done D:done U:superseded D:superseded", "gone");
    addScenarioRow("lease ack delete lease timeout undo", "C:done D:pending U:pending", "100 awaiting-reply");
    addScenarioRow("lease ack delete lease timeout undo lease not-executed",
                   "C:done D:superseded U:superseded", "100 synced");
    addScenarioRow("lease ack delete lease timeout due reject undo", "C:done D:pending U:pending",
                   "100 awaiting-reply");
    addScenarioRow("lease ack delete lease timeout undo lease ack", "C:done D:done U:pending", "100 waiting");
    addScenarioRow("lease ack delete lease timeout undo undo", "C:done D:pending U:superseded D:pending",
                   "deleted awaiting-reply");
    // After an acknowledged deletion, an update restores the entry on the server.
    addScenarioRow("lease ack delete lease ack undo", "C:done D:done U:pending", "100 waiting");
    addScenarioRow("lease ack delete lease ack undo redo", "C:done D:done U:superseded", "gone");
    addScenarioRow("lease ack delete lease ack undo redo undo", "C:done D:done U:superseded U:pending",
                   "100 waiting");
    addScenarioRow("lease ack delete lease ack undo lease ack redo", "C:done D:done U:done D:pending",
                   "deleted waiting");
    addScenarioRow("lease ack edit lease ack delete lease ack undo lease ack undo",
                   "C:done U:done D:done U:done U:pending", "100 waiting");
    addScenarioRow("lease ack delete lease ack undo lease remote-delete", "C:done D:done U:conflict",
                   "100 conflict");
    addScenarioRow("lease timeout due reject edit lease not-executed delete undo",
                   "C:superseded U:superseded C:superseded C:pending", "101 waiting");
    // undoDeletion() follows the same rules and can itself be undone.
    addScenarioRow("lease ack delete undelete", "C:done D:superseded", "100 synced");
    addScenarioRow("lease ack delete undelete undo", "C:done D:superseded D:pending", "deleted waiting");
    addScenarioRow("lease ack edit delete undelete", "C:done U:superseded D:superseded U:pending",
                   "101 waiting");
    addScenarioRow("lease ack edit lease delete undelete", "C:done U:sending D:superseded", "101 sending");
    addScenarioRow("lease ack delete lease reject undelete", "C:done D:superseded", "100 synced");
    addScenarioRow("lease ack delete lease undelete ack lease ack", "C:done D:done U:done", "100 synced");
    // Undoing a conflicting change affects only the local side.
    addScenarioRow("lease conflict undo", "C:conflict D:pending", "deleted conflict");
    addScenarioRow("lease ack edit lease conflict undo", "C:done U:conflict U:pending", "100 conflict");
    addScenarioRow("lease ack edit lease conflict undo redo", "C:done U:conflict U:superseded",
                   "101 conflict");
    addScenarioRow("lease ack edit edit lease conflict undo", "C:done U:superseded U:conflict U:pending",
                   "101 conflict");
    addScenarioRow("lease ack delete lease conflict undo", "C:done D:conflict U:pending", "100 conflict");
    addScenarioRow("lease ack delete lease conflict undo redo", "C:done D:conflict U:superseded D:pending",
                   "deleted conflict");
    // A new mutation clears the redo stack.
    addScenarioRow("lease ack edit undo edit redo!", "C:done U:superseded U:pending", "102 waiting");
    addScenarioRow("undo undo!", "C:superseded", "gone");
}
void TestUndo::undoesAndRedoes() { playScenarioRow(fixture()); }

void TestUndo::undoOfUnsentDeletionKeepsBaseAndFields()
{
    const RecordId id = fixture().addSynced(100);
    unwrap(fixture().edit(id, fieldsWith(101)));
    unwrap(fixture().store->remove({id}));
    unwrap(fixture().store->undo());
    const Operation requeuedOperation = fixture().lastOperation(id);
    QVERIFY(requeuedOperation.fields.value() == fieldsWith(101));
    QCOMPARE(requeuedOperation.baseVersion, std::optional<qint64>(1));
    QVERIFY(requeuedOperation.base == fieldsWith(100));
}

void TestUndo::restoresAcknowledgedDeletion()
{
    const RecordId id = fixture().add(100);
    play(fixture(), id, QStringLiteral("lease ack edit lease ack delete lease ack undo"));
    QCOMPARE(describeEntry(fixture(), id), QStringLiteral("101 waiting"));
    const Operation restore = fixture().lastOperation(id);
    QCOMPARE(restore.type, OperationType::Update);
    QCOMPARE(restore.baseVersion, std::optional<qint64>(3)); // the version of the tombstone
}

/// The other change is pulled from another device.
void TestUndo::keepsRemoteChangesToOtherFields()
{
    const RecordId id = fixture().addSynced(100);
    play(fixture(), id, QStringLiteral("edit lease ack"));
    const EntryFields remote = fieldsWith(101, QStringLiteral("theirs"));
    unwrap(fixture().syncStore->applyChanges(unwrap(fixture().syncStore->pullPosition()),
                                             {remoteEntry(id, makeServerState(3, remote))},
                                             QStringLiteral("next"), true));
    play(fixture(), id, QStringLiteral("undo"));
    QCOMPARE(unwrap(fixture().store->entry(id)).fields, fieldsWith(100, QStringLiteral("theirs")));
    QCOMPARE(fixture().lastOperation(id).baseVersion, std::optional<qint64>(3));
    play(fixture(), id, QStringLiteral("redo"));
    QCOMPARE(unwrap(fixture().store->entry(id)).fields, remote);
}

void TestUndo::restoresPurgedDeletionUnderItsId()
{
    const RecordId id = fixture().add(100);
    play(fixture(), id, QStringLiteral("lease ack edit lease ack delete lease ack"));
    unwrap(execute(*fixture().connection, QStringLiteral("DELETE FROM operation_attempts")));
    unwrap(execute(*fixture().connection, QStringLiteral("DELETE FROM finished_operations")));
    play(fixture(), id, QStringLiteral("undo"));
    QCOMPARE(describeEntry(fixture(), id), QStringLiteral("101 waiting"));
    QCOMPARE(fixture().lastOperation(id).baseVersion, 3);
    play(fixture(), id, QStringLiteral("undo undo redo redo"));
    QCOMPARE(describeEntry(fixture(), id), QStringLiteral("101 waiting"));
}

void TestUndo::conflictsWithRemoteChangeToSameField_data()
{
    QTest::addColumn<QString>("steps");
    QTest::addColumn<QString>("waiting");
    QTest::addColumn<QString>("conflicting");
    QTest::newRow("add") << "lease ack"
                         << "deleted waiting"
                         << "deleted conflict";
    QTest::newRow("edit") << "lease ack edit lease ack"
                          << "100 waiting"
                          << "100 conflict";
}
void TestUndo::conflictsWithRemoteChangeToSameField()
{
    QFETCH(const QString, steps);
    QFETCH(const QString, waiting);
    QFETCH(const QString, conflicting);
    const RecordId id = fixture().add(100);
    play(fixture(), id, steps);
    const EntryFields remote = fieldsWith(7, QStringLiteral("theirs"));
    unwrap(fixture().syncStore->applyChanges(unwrap(fixture().syncStore->pullPosition()),
                                             {remoteEntry(id, makeServerState(3, remote))},
                                             QStringLiteral("next"), true));
    unwrap(fixture().store->undo());
    QCOMPARE(describeEntry(fixture(), id), waiting);
    const Lease lease = fixture().lease();
    QVERIFY(lease.operation.baseVersion < 3); // causes a conflict response
    unwrap(fixture().syncStore->recordConflict(lease, attemptOutcome(AttemptResult::Conflict),
                                               makeServerState(3, remote)));
    QCOMPARE(describeEntry(fixture(), id), conflicting);
    QCOMPARE(findConflict(unwrap(fixture().store->details(id)))->remote, remote);
}

void TestUndo::neverOverwritesOtherProcess_data()
{
    QTest::addColumn<QString>("mutation");
    QTest::addColumn<QString>("undo");
    QTest::newRow("added") << QString() << QStringLiteral("undo!");
    QTest::newRow("edited") << QStringLiteral("edit") << QStringLiteral("undo!");
    QTest::newRow("edited and undone") << QStringLiteral("edit undo") << QStringLiteral("redo!");
    QTest::newRow("deleted and restored") << QStringLiteral("delete undo") << QStringLiteral("redo!");
}
void TestUndo::neverOverwritesOtherProcess()
{
    QFETCH(QString, mutation);
    QFETCH(QString, undo);
    const RecordId id = fixture().add(100);
    play(fixture(), id, QStringLiteral("lease ack ") + mutation);
    // Simulates another process, such as the CLI.
    const auto otherStore = unwrap(RecordStore::open(fixture().handle()));
    const Fields fields = unwrap(otherStore->record(id)).fields;
    unwrap(otherStore->update({id, fields, 1, fieldsWith(7)}));
    QVERIFY(!otherStore->undoState().redo);
    const QString before = fixture().operations(id);
    const UndoState undoStateBefore = fixture().store->undoState();
    play(fixture(), id, undo);
    QCOMPARE(fixture().operations(id), before);
    QCOMPARE(storedValue(unwrap(fixture().store->entry(id)).fields).toString(), QStringLiteral("7"));
    QVERIFY(fixture().store->undoState() != undoStateBefore); // The mutation was dropped from the history.
}

void TestUndo::discardClearsHistory()
{
    const RecordId id = fixture().add(100);
    play(fixture(), id, QStringLiteral("lease ack edit lease unreachable edit undo discard"));
    QCOMPARE(fixture().store->undoState(), UndoState());
    play(fixture(), id, QStringLiteral("redo! undo!"));
    QCOMPARE(describeEntry(fixture(), id), QStringLiteral("100 synced"));
}

/// This store's deletion is discarded, and another process then deletes the entry.
void TestUndo::keepsDeletionByOtherProcess()
{
    const RecordId id = fixture().add(100);
    play(fixture(), id, QStringLiteral("lease ack delete"));
    unwrap(fixture().store->discardChange(id));
    const auto otherStore = unwrap(RecordStore::open(fixture().handle()));
    unwrap(otherStore->update({id, fieldsWith(100), 1, fieldsWith(7)}));
    unwrap(otherStore->remove({id}));
    play(fixture(), id, QStringLiteral("undo!"));
    QCOMPARE(describeEntry(fixture(), id), QStringLiteral("deleted waiting"));
}

/// After a resolution, the user expects Undo to refer to the resolution, so it must not revert an earlier
/// mutation.
void TestUndo::resolutionClearsHistory()
{
    const RecordId id = fixture().add(100);
    play(fixture(), id, QStringLiteral("lease ack edit lease conflict"));
    const RecordId otherEntryId = fixture().add(5);
    play(fixture(), id, QStringLiteral("mine undo!"));
    QCOMPARE(describeEntry(fixture(), otherEntryId), QStringLiteral("5 waiting"));
}

void TestUndo::reportsUndoState()
{
    QSignalSpy stateChanged(fixture().store.get(), &EntryStore::undoStateChanged);
    QCOMPARE(fixture().store->undoState(), UndoState());
    QCOMPARE(fixture().store->undo().error().kind, ErrorKind::Stale);
    const RecordId id = fixture().add(100);
    QCOMPARE(fixture().store->undoState(), entryUndoState({MutationKind::Add, {}}));
    fixture().add(101);
    QCOMPARE(stateChanged.size(), 1);
    unwrap(fixture().edit(id, fieldsWith(102)));
    unwrap(fixture().edit(id, fieldsWith(102))); // An unchanged edit is not recorded.
    unwrap(fixture().store->remove({id}));
    QCOMPARE(fixture().store->undoState(), entryUndoState({MutationKind::Delete, {}}));
    unwrap(fixture().store->undo());
    QCOMPARE(fixture().store->undoState(), entryUndoState({MutationKind::Edit, MutationKind::Delete}));
    unwrap(fixture().store->undo());
    QCOMPARE(fixture().store->undoState(), entryUndoState({MutationKind::Add, MutationKind::Edit}));
    unwrap(fixture().store->redo());
    QCOMPARE(fixture().store->undoState(), entryUndoState({MutationKind::Edit, MutationKind::Delete}));
    QCOMPARE(stateChanged.size(), 6);
    unwrap(fixture().edit(id, fieldsWith(103)));
    QCOMPARE(fixture().store->undoState(), entryUndoState({MutationKind::Edit, {}}));
    QCOMPARE(fixture().store->redo().error().kind, ErrorKind::Stale);
}

void TestUndo::undoesBulkDeletion()
{
    const RecordId sentEntryId = fixture().addSynced(7);
    const RecordId recreatedEntryId = fixture().addSynced(8);
    QList<RecordId> ids = {sentEntryId, recreatedEntryId};
    for (int i = 0; i < 118; ++i) // more than one batch
        ids.append(fixture().add(i));
    unwrap(fixture().store->remove(ids));
    const Lease lease = fixture().lease();
    QCOMPARE(lease.operation.recordId, sentEntryId);
    fixture().acknowledge(fixture().lease(), makeServerState(2, fieldsWith(8), true));

    QSignalSpy entriesChangedSpy(fixture().store.get(), &EntryStore::recordsChanged);
    unwrap(fixture().store->undo());
    QCOMPARE(entriesChangedSpy.size(), 1);
    QCOMPARE(entriesChangedSpy.first().first().value<QList<RecordId>>().size(), ids.size());
    QCOMPARE(visibleCount(), ids.size());
    fixture().acknowledge(lease, makeServerState(2, fieldsWith(7), true));
    QCOMPARE(visibleCount(), ids.size());
    QCOMPARE(fixture().queryNumber(QStringLiteral(
                 "SELECT count(*) FROM entries WHERE [values] ->> '$.value.number' IN (7, 8)")),
             4);
    unwrap(fixture().store->redo());
    QCOMPARE(visibleCount(), 0);
    // The restored entries leave nothing to send.
    QVERIFY(unwrap(fixture().syncStore->lease(6, AttemptTrigger::Manual)).leases.isEmpty());
}

void TestUndo::failedWriteKeepsHistory()
{
    const RecordId id = fixture().addSynced(100);
    unwrap(fixture().edit(id, fieldsWith(101)));
    unwrap(failWrites(*fixture().connection, QStringLiteral("BEFORE DELETE ON offline_operations")));
    QSignalSpy entriesChangedSpy(fixture().store.get(), &EntryStore::recordsChanged);
    const UndoState before = fixture().store->undoState();
    QVERIFY(!fixture().store->undo().has_value());
    QCOMPARE(fixture().store->undoState(), before);
    QVERIFY(entriesChangedSpy.isEmpty());
    QCOMPARE(describeEntry(fixture(), id), QStringLiteral("101 waiting"));
    unwrap(execute(*fixture().connection, QStringLiteral("DROP TRIGGER fail_write")));
    unwrap(fixture().store->undo());
    QCOMPARE(describeEntry(fixture(), id), QStringLiteral("100 synced"));
}

void TestUndo::failedBatchRemainsUndoable()
{
    QList<RecordId> ids;
    for (int i = 0; i < 60; ++i)
        ids.append(fixture().add(i));
    unwrap(fixture().store->remove(ids));
    unwrap(failWrites(*fixture().connection,
                      QStringLiteral("BEFORE INSERT ON entries WHEN new.local_id = x'%1'")
                          .arg(QString::fromLatin1(ids.last().uuid().toRfc4122().toHex()))));
    QVERIFY(!fixture().store->undo().has_value());
    const qint64 restoredCount = visibleCount();
    QVERIFY(restoredCount > 0 && restoredCount < 60);
    QCOMPARE(fixture().store->undoState(),
             entryUndoState({MutationKind::Delete, MutationKind::Delete, 60 - restoredCount, restoredCount}));
    unwrap(execute(*fixture().connection, QStringLiteral("DROP TRIGGER fail_write")));
    unwrap(fixture().store->undo());
    QCOMPARE(visibleCount(), 60);
}

void TestUndo::worksInLocalOnlyAccount()
{
    const Account local = unwrap(AccountRepository(*fixture().connection).localOnly());
    const auto store = unwrap(RecordStore::open(fixture().handle().withAccount(local.id)));
    const auto value = [&](const RecordId &id) {
        const auto entry = store->record(id);
        return entry ? storedValue(entry->fields).toString() : QStringLiteral("gone");
    };
    const RecordId id = unwrap(store->create(entryCollection().name, fieldsWith(1)));
    unwrap(store->update({id, fieldsWith(1), {}, fieldsWith(2)}));
    unwrap(store->remove({id}));
    QStringList values;
    for (int i = 0; i < 3; ++i) {
        unwrap(store->undo());
        values.append(value(id));
    }
    for (int i = 0; i < 3; ++i) {
        unwrap(store->redo());
        values.append(value(id));
    }
    QCOMPARE(values.join(QLatin1Char(' ')), QStringLiteral("2 1 gone 1 2 gone"));
    QVERIFY(unwrap(store->operations(id)).isEmpty());
}

void TestUndo::limitsHistorySize()
{
    UndoHistory history;
    const auto changes = [this](qsizetype count) {
        const Fields fields = fieldsWith(1);
        QList<RecordChange> result;
        while (result.size() < count)
            result.append({RecordId::random(fixture().random), fields, {}, entryCollection().name});
        return result;
    };
    const auto drainHistory = [&history] {
        qsizetype count = 0;
        for (; history.state().undo; ++count)
            history.markReverted(UndoHistory::Direction::Undo, {}, {});
        return count;
    };
    for (qsizetype i = 0; i <= UndoHistory::maxMutations; ++i)
        history.record(MutationKind::Delete, changes(1));
    QCOMPARE(drainHistory(), UndoHistory::maxMutations);
    for (int i = 0; i < 11; ++i)
        history.record(MutationKind::Delete, changes(UndoHistory::maxChanges / 10));
    QCOMPARE(drainHistory(), 10);
    history.record(MutationKind::Add, changes(1));
    history.record(MutationKind::Delete, changes(UndoHistory::maxChanges + 1));
    QCOMPARE(drainHistory(), 1);
}

DAYBOOK_TEST(TestUndo)

} // namespace daybook::tst_undo

#include "tst_undo.moc"
