#include "tests/support/storescenario.h"
#include "tests/support/testing.h"

#include <QSignalSpy>

namespace daybook::tst_undo {

namespace {

Result<void> noRoom(Connection &connection, const QString &when)
{
    return execute(connection, QStringLiteral("CREATE TRIGGER no_room %1 BEGIN SELECT raise(ABORT, 'no'); "
                                              "END")
                                   .arg(when));
}

} // namespace

/// Undo and redo, whatever the sender did in between. Each test ends with what `verify` says.
class TestUndo : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_world = std::make_unique<StoreWorld>(); }
    void cleanup() { QCOMPARE(m_world->audited(), QString()); }

    void takesBack_data();
    void takesBack();
    void withdrawnDeletionKeepsBaseAndFields();
    void deletedOnTheServerComesBack();
    void comesBackAsNewWhereItsDeletionIsForgotten();
    void leavesWhatOthersMadeOfOtherFields();
    void whatOthersChangedSinceIsForThePerson_data();
    void whatOthersChangedSinceIsForThePerson();
    void neverWritesOverOthers_data();
    void neverWritesOverOthers();
    void whatLedToADiscardedChangeIsOver();
    void deletionOfOthersStays();
    void decisionOfAConflictStays_data();
    void decisionOfAConflictStays();
    void whatWasDoneBeforeADecisionStays();
    void tellsWhatItWouldDo();
    void manyDeletions();
    void failedWriteLeavesHistory();
    void failedPieceStays();
    void localOnly();
    void isBounded();

private:
    StoreWorld &w() { return *m_world; }
    qint64 entries() { return w().number(QStringLiteral("SELECT count(*) FROM entries WHERE deleted = 0")); }

    std::unique_ptr<StoreWorld> m_world;
};

void TestUndo::takesBack_data()
{
    addStepColumns();
    // An add. What never left, or never arrived, is not sent.
    row("undo", "C:superseded", "gone");
    row("undo redo", "C:superseded C:pending", "100 waiting");
    row("undo redo undo redo", "C:superseded C:superseded C:pending", "100 waiting");
    row("lease busy undo", "C:superseded", "gone");
    row("lease busy undo redo", "C:superseded C:pending", "100 waiting");
    row("lease later undo", "C:superseded", "gone");
    row("lease refuse undo", "C:superseded", "gone");
    row("lease undo", "C:sending D:pending", "deleted sending");
    row("lease undo redo", "C:sending D:superseded", "100 sending");
    row("lease no-answer undo", "C:retry_waiting D:pending", "deleted unanswered");
    row("lease undo ok", "C:done D:pending", "deleted waiting");
    row("lease undo ok redo", "C:done D:superseded", "100 synced");
    row("lease undo ok lease redo", "C:done D:sending U:pending", "100 sending");
    row("lease ok undo", "C:done D:pending", "deleted waiting");
    row("lease no-answer due refuse undo", "C:pending D:pending", "deleted unanswered");
    // An edit.
    row("edit undo", "C:superseded C:superseded C:pending", "100 waiting");
    row("edit undo redo", "C:superseded C:superseded C:superseded C:pending", "101 waiting");
    row("edit undo undo", "C:superseded C:superseded C:superseded", "gone");
    row("edit undo undo redo redo", "C:superseded C:superseded C:superseded C:superseded C:pending",
        "101 waiting");
    row("lease ok edit undo", "C:done U:superseded", "100 synced");
    row("lease ok edit undo redo", "C:done U:superseded U:pending", "101 waiting");
    row("lease ok edit edit undo", "C:done U:superseded U:superseded U:pending", "101 waiting");
    row("lease ok edit edit undo undo", "C:done U:superseded U:superseded U:superseded", "100 synced");
    row("lease ok edit lease busy undo", "C:done U:superseded", "100 synced");
    row("lease ok edit lease busy edit undo", "C:done U:pending U:superseded", "101 waiting");
    row("lease ok edit lease later undo", "C:done U:superseded", "100 synced");
    row("lease ok edit lease undo", "C:done U:sending U:pending", "100 sending");
    row("lease ok edit lease undo redo", "C:done U:sending U:superseded", "101 sending");
    row("lease ok edit lease edit undo", "C:done U:sending U:superseded", "101 sending");
    row("lease ok edit lease undo ok", "C:done U:done U:pending", "100 waiting");
    row("lease ok edit lease undo ok redo", "C:done U:done U:superseded", "101 synced");
    row("lease ok edit lease no-answer undo", "C:done U:retry_waiting U:pending", "100 unanswered");
    row("lease ok edit lease ok undo", "C:done U:done U:pending", "100 waiting");
    row("lease ok edit lease ok undo redo", "C:done U:done U:superseded", "101 synced");
    row("lease ok edit lease refuse undo", "C:done U:superseded", "100 synced");
    row("lease ok edit lease edit refuse undo", "C:done U:permanent_failed U:superseded", "101 attention");
    row("lease ok edit lease edit conflict undo", "C:done U:conflict U:superseded", "101 conflict");
    row("lease ok edit lease no-answer due refuse undo", "C:done U:pending U:pending", "100 unanswered");
    // A deletion.
    row("delete undo", "C:superseded C:pending", "100 waiting");
    row("delete undo redo", "C:superseded C:superseded", "gone");
    row("delete undo undo", "C:superseded C:superseded", "gone");
    row("lease refuse delete undo", "C:superseded C:pending", "100 waiting");
    row("lease ok delete undo", "C:done D:superseded", "100 synced");
    row("lease ok delete undo redo", "C:done D:superseded D:pending", "deleted waiting");
    row("lease ok edit delete undo", "C:done U:superseded D:superseded U:pending", "101 waiting");
    row("lease ok edit delete undo undo", "C:done U:superseded D:superseded U:superseded", "100 synced");
    row("lease ok edit lease delete undo", "C:done U:sending D:superseded", "101 sending");
    row("lease ok edit lease edit delete undo", "C:done U:sending U:superseded D:superseded U:pending",
        "102 sending");
    row("lease ok edit lease delete refuse undo", "C:done U:superseded D:superseded D:superseded U:pending",
        "101 waiting");
    row("lease ok edit lease delete conflict undo", "C:done U:conflict D:superseded", "101 conflict");
    row("lease ok delete lease busy undo", "C:done D:superseded", "100 synced");
    row("lease ok edit delete lease later undo", "C:done U:superseded D:superseded U:pending", "101 waiting");
    row("lease ok delete lease refuse undo", "C:done D:superseded", "100 synced");
    // It may have arrived: the server is asked before anything else is said about the entry.
    row("lease ok delete lease undo", "C:done D:sending U:pending", "100 sending");
    row("lease ok delete lease undo ok", "C:done D:done U:pending", "100 waiting");
    row("lease ok delete lease undo ok lease ok", "C:done D:done U:done", "100 synced");
    row("lease ok delete lease undo refuse", "C:done D:superseded U:superseded", "100 synced");
    row("lease ok delete lease undo no-answer", "C:done D:retry_waiting U:pending", "100 unanswered");
    row("lease ok delete lease undo redo", "C:done D:sending U:superseded D:pending", "deleted sending");
    row("lease ok delete lease undo redo ok", "C:done D:done U:superseded D:superseded", "gone");
    row("lease ok delete lease no-answer undo", "C:done D:pending U:pending", "100 unanswered");
    row("lease ok delete lease no-answer undo lease absent", "C:done D:superseded U:superseded",
        "100 synced");
    row("lease ok delete lease no-answer due refuse undo", "C:done D:pending U:pending", "100 unanswered");
    row("lease ok delete lease no-answer undo lease ok", "C:done D:done U:pending", "100 waiting");
    row("lease ok delete lease no-answer undo undo", "C:done D:pending U:superseded D:pending",
        "deleted unanswered");
    // The server has it: the entry is brought back there.
    row("lease ok delete lease ok undo", "C:done D:done U:pending", "100 waiting");
    row("lease ok delete lease ok undo redo", "C:done D:done U:superseded", "gone");
    row("lease ok delete lease ok undo redo undo", "C:done D:done U:superseded U:pending", "100 waiting");
    row("lease ok delete lease ok undo lease ok redo", "C:done D:done U:done D:pending", "deleted waiting");
    row("lease ok edit lease ok delete lease ok undo lease ok undo", "C:done U:done D:done U:done U:pending",
        "100 waiting");
    // A restored server may have deleted it with a later version than was to be expected.
    row("lease ok delete lease ok undo lease vanished", "C:done D:done U:superseded U:pending",
        "100 waiting");
    row("lease ok delete lease ok undo lease vanished lease vanished",
        "C:done D:done U:superseded U:conflict", "100 conflict");
    row("lease no-answer due refuse edit lease absent delete undo",
        "C:superseded U:superseded C:superseded C:pending", "101 waiting");
    // undoDeletion() follows the same rules and can itself be undone.
    row("lease ok delete undelete", "C:done D:superseded", "100 synced");
    row("lease ok delete undelete undo", "C:done D:superseded D:pending", "deleted waiting");
    row("lease ok edit delete undelete", "C:done U:superseded D:superseded U:pending", "101 waiting");
    row("lease ok edit lease delete undelete", "C:done U:sending D:superseded", "101 sending");
    row("lease ok delete lease refuse undelete", "C:done D:superseded", "100 synced");
    row("lease ok delete lease undelete ok lease ok", "C:done D:done U:done", "100 synced");
    // In conflict: the other side stays.
    row("lease conflict undo", "C:superseded", "7 synced");
    row("lease ok edit lease conflict undo", "C:done U:superseded", "7 synced");
    row("lease ok edit lease conflict undo redo lease conflict", "C:done U:superseded U:conflict",
        "101 conflict");
    row("lease ok delete lease conflict undo", "C:done D:superseded", "7 synced");
    row("lease ok delete lease conflict undo redo lease conflict", "C:done D:superseded D:conflict",
        "deleted conflict");
    // A new intent ends what could be done again.
    row("lease ok edit undo edit redo!", "C:done U:superseded U:pending", "102 waiting");
    row("undo undo!", "C:superseded", "gone");
}
void TestUndo::takesBack() { playRow(w()); }

void TestUndo::withdrawnDeletionKeepsBaseAndFields()
{
    const ClientEntryId id = w().synced(100);
    must(w().edit(id, fieldsWith(101)));
    must(w().store->deleteEntries({id}));
    must(w().store->undo());
    const Operation again = w().lastOperation(id);
    QVERIFY(must(payloadFields(again)) == fieldsWith(101));
    QCOMPARE(again.baseVersion, std::optional<qint64>(1));
    QVERIFY(again.base == fieldsWith(100));
}

void TestUndo::deletedOnTheServerComesBack()
{
    const ClientEntryId id = w().add(100);
    play(w(), id, QStringLiteral("lease ok edit lease ok delete lease ok undo"));
    QCOMPARE(shown(w(), id), QStringLiteral("101 waiting"));
    const Operation back = w().lastOperation(id);
    QCOMPARE(back.type, OperationType::UpdateEntry);
    QCOMPARE(back.baseVersion, std::optional<qint64>(3)); // the tombstone's
}

/// Another process, or another device whose page came in.
void TestUndo::leavesWhatOthersMadeOfOtherFields()
{
    const ClientEntryId id = w().synced(100);
    play(w(), id, QStringLiteral("edit lease ok"));
    const EntryFields theirs = fieldsWith(101, QStringLiteral("theirs"));
    must(w().journal->takeChanges(must(w().journal->pullPlace()), {{id, serverHas(3, theirs)}},
                                  QStringLiteral("next"), true));
    play(w(), id, QStringLiteral("undo"));
    QCOMPARE(must(w().store->entry(id)).fields, fieldsWith(100, QStringLiteral("theirs")));
    QCOMPARE(w().lastOperation(id).baseVersion, std::optional<qint64>(3));
    play(w(), id, QStringLiteral("redo"));
    QCOMPARE(must(w().store->entry(id)).fields, theirs);
}

void TestUndo::comesBackAsNewWhereItsDeletionIsForgotten()
{
    const ClientEntryId id = w().add(100);
    play(w(), id, QStringLiteral("lease ok edit lease ok delete lease ok"));
    must(execute(*w().connection, QStringLiteral("DELETE FROM operation_attempts")));
    must(execute(*w().connection, QStringLiteral("DELETE FROM offline_operations")));
    QSignalSpy changed(w().store.get(), &AccountStore::entriesChanged);
    must(w().store->undo());
    QCOMPARE(shown(w(), id), QStringLiteral("gone"));
    const auto told = changed.first().first().value<QList<ClientEntryId>>();
    QCOMPARE(told.size(), 1);
    const ClientEntryId &heir = told.first();
    QVERIFY(heir != id);
    QCOMPARE(shown(w(), heir), QStringLiteral("101 waiting"));
    // Earlier intents are about it from now on.
    must(w().store->undo());
    QCOMPARE(shown(w(), heir), QStringLiteral("100 waiting"));
    must(w().store->undo());
    QCOMPARE(shown(w(), heir), QStringLiteral("gone"));
    for (int i = 0; i < 3; ++i)
        must(w().store->redo());
    QCOMPARE(shown(w(), heir), QStringLiteral("gone"));
    QVERIFY(!w().store->undoState().redo);
}

void TestUndo::whatOthersChangedSinceIsForThePerson_data()
{
    QTest::addColumn<QString>("steps");
    QTest::addColumn<QString>("waiting");
    QTest::addColumn<QString>("contested");
    QTest::newRow("add") << "lease ok"
                         << "deleted waiting"
                         << "deleted conflict";
    QTest::newRow("edit") << "lease ok edit lease ok"
                          << "100 waiting"
                          << "100 conflict";
}
void TestUndo::whatOthersChangedSinceIsForThePerson()
{
    QFETCH(const QString, steps);
    QFETCH(const QString, waiting);
    QFETCH(const QString, contested);
    const ClientEntryId id = w().add(100);
    play(w(), id, steps);
    const EntryFields theirs = fieldsWith(7, QStringLiteral("theirs"));
    must(w().journal->takeChanges(must(w().journal->pullPlace()), {{id, serverHas(3, theirs)}},
                                  QStringLiteral("next"), true));
    must(w().store->undo());
    QCOMPARE(shown(w(), id), waiting);
    const Lease lease = w().lease();
    QVERIFY(lease.operation.baseVersion < 3); // so that the server refuses it
    must(w().journal->recordConflict(lease, attemptEnd(AttemptResult::Conflict), serverHas(3, theirs)));
    QCOMPARE(shown(w(), id), contested);
    QCOMPARE(conflictOf(must(w().store->details(id)))->theirs, theirs);
}

void TestUndo::neverWritesOverOthers_data()
{
    QTest::addColumn<QString>("intent");
    QTest::addColumn<QString>("undo");
    QTest::newRow("added") << QString() << QStringLiteral("undo!");
    QTest::newRow("edited") << QStringLiteral("edit") << QStringLiteral("undo!");
    QTest::newRow("edited and taken back") << QStringLiteral("edit undo") << QStringLiteral("redo!");
    QTest::newRow("deleted and brought back") << QStringLiteral("delete undo") << QStringLiteral("redo!");
}
void TestUndo::neverWritesOverOthers()
{
    QFETCH(QString, intent);
    QFETCH(QString, undo);
    const ClientEntryId id = w().add(100);
    play(w(), id, QStringLiteral("lease ok ") + intent);
    // Another process of the same person, such as the CLI.
    const auto other = must(AccountStore::open(w().path, w().account.id, w().clock, w().random));
    const EntryFields seen = must(other->entry(id)).fields;
    must(other->editEntry({id, seen, 1, fieldsWith(7)}));
    QVERIFY(!other->undoState().redo);
    const QString before = w().operations(id);
    const UndoState state = w().store->undoState();
    play(w(), id, undo);
    QCOMPARE(w().operations(id), before);
    QCOMPARE(must(w().store->entry(id)).fields.value.toString(), QStringLiteral("7"));
    QVERIFY(w().store->undoState() != state); // forgotten
}

void TestUndo::whatLedToADiscardedChangeIsOver()
{
    const ClientEntryId id = w().add(100);
    play(w(), id, QStringLiteral("lease ok edit lease busy edit undo discard"));
    QCOMPARE(w().store->undoState(), UndoState());
    play(w(), id, QStringLiteral("redo! undo!"));
    QCOMPARE(shown(w(), id), QStringLiteral("100 synced"));
}

/// Ours was given up meanwhile; this one is theirs.
void TestUndo::deletionOfOthersStays()
{
    const ClientEntryId id = w().add(100);
    play(w(), id, QStringLiteral("lease ok delete"));
    must(w().store->discardChange(id));
    const auto other = must(AccountStore::open(w().path, w().account.id, w().clock, w().random));
    must(other->editEntry({id, fieldsWith(100), 1, fieldsWith(7)}));
    must(other->deleteEntries({id}));
    play(w(), id, QStringLiteral("undo!"));
    QCOMPARE(shown(w(), id), QStringLiteral("deleted waiting"));
}

void TestUndo::decisionOfAConflictStays_data()
{
    QTest::addColumn<QString>("steps");
    QTest::addColumn<QString>("undone"); ///< then by undoing what was before
    QTest::newRow("deleted there") << QStringLiteral("lease ok edit lease vanished undo!")
                                   << QStringLiteral("101 conflict");
    QTest::newRow("edited twice") << QStringLiteral("lease ok edit edit lease conflict undo!")
                                  << QStringLiteral("102 conflict");
    QTest::newRow("decided") << QStringLiteral("lease ok edit lease conflict edit undo!")
                             << QStringLiteral("102 waiting");
    QTest::newRow("deleted") << QStringLiteral("lease ok edit lease conflict delete undo!")
                             << QStringLiteral("deleted waiting");
}
void TestUndo::decisionOfAConflictStays()
{
    QFETCH(QString, steps);
    const ClientEntryId id = w().add(100);
    play(w(), id, steps);
    QTEST(shown(w(), id), "undone");
}

/// Whoever takes the last thing back means the decision.
void TestUndo::whatWasDoneBeforeADecisionStays()
{
    const ClientEntryId id = w().add(100);
    play(w(), id, QStringLiteral("lease ok edit lease conflict"));
    const ClientEntryId another = w().add(5);
    play(w(), id, QStringLiteral("mine undo!"));
    QCOMPARE(shown(w(), another), QStringLiteral("5 waiting"));
}

void TestUndo::tellsWhatItWouldDo()
{
    QSignalSpy told(w().store.get(), &AccountStore::undoStateChanged);
    QCOMPARE(w().store->undoState(), UndoState());
    QCOMPARE(w().store->undo().error().kind, ErrorKind::Stale);
    const ClientEntryId id = w().add(100);
    QCOMPARE(w().store->undoState(), (UndoState{IntentKind::Add, {}}));
    w().add(101);
    QCOMPARE(told.size(), 1);
    must(w().edit(id, fieldsWith(102)));
    must(w().edit(id, fieldsWith(102))); // no intent
    must(w().store->deleteEntries({id}));
    QCOMPARE(w().store->undoState(), (UndoState{IntentKind::Delete, {}}));
    must(w().store->undo());
    QCOMPARE(w().store->undoState(), (UndoState{IntentKind::Edit, IntentKind::Delete}));
    must(w().store->undo());
    QCOMPARE(w().store->undoState(), (UndoState{IntentKind::Add, IntentKind::Edit}));
    must(w().store->redo());
    QCOMPARE(w().store->undoState(), (UndoState{IntentKind::Edit, IntentKind::Delete}));
    QCOMPARE(told.size(), 6);
    must(w().edit(id, fieldsWith(103)));
    QCOMPARE(w().store->undoState(), (UndoState{IntentKind::Edit, {}}));
    QCOMPARE(w().store->redo().error().kind, ErrorKind::Stale);
}

void TestUndo::manyDeletions()
{
    const ClientEntryId sent = w().synced(7);
    const ClientEntryId remade = w().synced(8);
    QList<ClientEntryId> ids = {sent, remade};
    for (int i = 0; i < 118; ++i) // more than one transaction takes
        ids.append(w().add(i));
    must(w().store->deleteEntries(ids));
    const Lease lease = w().lease();
    QCOMPARE(lease.operation.entryId, sent);
    w().confirm(w().lease(), serverHas(2, fieldsWith(8), true));

    QSignalSpy changed(w().store.get(), &AccountStore::entriesChanged);
    must(w().store->undo());
    QCOMPARE(changed.size(), 1);
    QCOMPARE(changed.first().first().value<QList<ClientEntryId>>().size(), ids.size());
    QCOMPARE(entries(), ids.size());
    w().confirm(lease, serverHas(2, fieldsWith(7), true));
    QCOMPARE(entries(), ids.size());
    QCOMPARE(w().number(QStringLiteral("SELECT count(*) FROM entries WHERE value IN (7000, 8000)")), 4);
    must(w().store->redo());
    QCOMPARE(entries(), 0);
    QVERIFY(must(w().journal->lease(6, AttemptTrigger::Manual)).leases.isEmpty()); // of all that came back
}

void TestUndo::failedWriteLeavesHistory()
{
    const ClientEntryId id = w().synced(100);
    must(w().edit(id, fieldsWith(101)));
    must(noRoom(*w().connection, QStringLiteral("BEFORE UPDATE ON offline_operations")));
    QSignalSpy changed(w().store.get(), &AccountStore::entriesChanged);
    const UndoState before = w().store->undoState();
    QVERIFY(!w().store->undo().ok());
    QCOMPARE(w().store->undoState(), before);
    QVERIFY(changed.isEmpty());
    QCOMPARE(shown(w(), id), QStringLiteral("101 waiting"));
    must(execute(*w().connection, QStringLiteral("DROP TRIGGER no_room")));
    must(w().store->undo());
    QCOMPARE(shown(w(), id), QStringLiteral("100 synced"));
}

void TestUndo::failedPieceStays()
{
    QList<ClientEntryId> ids;
    for (int i = 0; i < 60; ++i)
        ids.append(w().add(i));
    must(w().store->deleteEntries(ids));
    must(noRoom(*w().connection, QStringLiteral("BEFORE INSERT ON entries WHEN new.local_id = x'%1'")
                                     .arg(QString::fromLatin1(ids.last().uuid().toRfc4122().toHex()))));
    QVERIFY(!w().store->undo().ok());
    const qint64 back = entries();
    QVERIFY(back > 0 && back < 60);
    QCOMPARE(w().store->undoState(), (UndoState{IntentKind::Delete, IntentKind::Delete, 60 - back, back}));
    must(execute(*w().connection, QStringLiteral("DROP TRIGGER no_room")));
    must(w().store->undo());
    QCOMPARE(entries(), 60);
}

void TestUndo::localOnly()
{
    const Account local = must(AccountRepository(*w().connection).localOnly());
    const auto store = must(AccountStore::open(w().path, local.id, w().clock, w().random));
    const auto value = [&](const ClientEntryId &id) {
        const auto entry = store->entry(id);
        return entry ? entry->fields.value.toString() : QStringLiteral("gone");
    };
    const ClientEntryId id = must(store->addEntry(fieldsWith(1)));
    must(store->editEntry({id, fieldsWith(1), {}, fieldsWith(2)}));
    must(store->deleteEntries({id}));
    QStringList seen;
    for (int i = 0; i < 3; ++i) {
        must(store->undo());
        seen.append(value(id));
    }
    for (int i = 0; i < 3; ++i) {
        must(store->redo());
        seen.append(value(id));
    }
    QCOMPARE(seen.join(QLatin1Char(' ')), QStringLiteral("2 1 gone 1 2 gone"));
    QVERIFY(must(store->operations(id)).isEmpty());
}

void TestUndo::isBounded()
{
    UndoHistory history;
    const auto changes = [this](qsizetype count) {
        QList<EntryChange> made;
        while (made.size() < count)
            made.append({ClientEntryId::random(w().random), fieldsWith(1), {}});
        return made;
    };
    const auto intents = [&history] {
        qsizetype count = 0;
        for (; history.state().undo; ++count)
            history.tookBack(UndoHistory::Way::Undo, {}, {});
        return count;
    };
    for (qsizetype i = 0; i <= UndoHistory::maximumIntents; ++i)
        history.record(IntentKind::Delete, changes(1));
    QCOMPARE(intents(), UndoHistory::maximumIntents);
    for (int i = 0; i < 11; ++i)
        history.record(IntentKind::Delete, changes(UndoHistory::maximumChanges / 10));
    QCOMPARE(intents(), 10);
    history.record(IntentKind::Add, changes(1));
    history.record(IntentKind::Delete, changes(UndoHistory::maximumChanges + 1)); // cannot be taken back
    QCOMPARE(intents(), 0);
}

DAYBOOK_TEST(TestUndo)

} // namespace daybook::tst_undo

#include "tst_undo.moc"
