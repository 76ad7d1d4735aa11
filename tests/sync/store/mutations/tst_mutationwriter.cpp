#include "tests/support/storescenario.h"

#include "sync/protocol/messages.h"
#include "tests/support/testing.h"

namespace daybook::tst_mutationwriter {

/// Every order of what a person does and what the sender does. Each test ends with what `verify` says.
class TestIntentWriter : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_world = std::make_unique<StoreWorld>(); }
    void cleanup() { QCOMPARE(m_world->audited(), QString()); }

    void intents_data();
    void intents();
    void editThatChangesNothing();
    void editFromBeforeTheConfirmation();
    void editFromBeforeWhatIsConfirmedByNow();
    void whatAnEditorDidNotTouchStays_data();
    void whatAnEditorDidNotTouchStays();
    void eachFieldStartsFromWhatWasSeenOfIt();
    void savingUnchangedSendsAgain_data();
    void savingUnchangedSendsAgain();
    void savingUnchangedDecidesNoConflict();
    void mergedOperationHasNewIdAndBase();
    void deletingAnUnsentEntryKeepsItsPast();
    void historyKeepsEveryValue();
    void refusedCreateIsSentAsNew();

private:
    StoreWorld &w() { return *m_world; }

    std::unique_ptr<StoreWorld> m_world;
};

void TestIntentWriter::intents_data()
{
    addStepColumns();
    // Never left: one operation goes out, or none.
    row("edit", "C:superseded C:pending", "101 waiting");
    row("edit edit", "C:superseded C:superseded C:pending", "102 waiting");
    row("delete", "C:superseded", "gone");
    row("edit delete", "C:superseded C:superseded", "gone");
    row("lease ok edit", "C:done U:pending", "101 waiting");
    row("lease ok edit edit", "C:done U:superseded U:pending", "102 waiting");
    row("lease ok edit delete", "C:done U:superseded D:pending", "deleted waiting");
    row("lease ok delete", "C:done D:pending", "deleted waiting");
    // Being sent: frozen, the next stands behind it.
    row("lease edit", "C:sending U:pending", "101 sending");
    row("lease edit edit", "C:sending U:superseded U:pending", "102 sending");
    row("lease delete", "C:sending D:pending", "deleted sending");
    row("lease edit delete", "C:sending U:superseded D:pending", "deleted sending");
    row("lease ok edit lease edit", "C:done U:sending U:pending", "102 sending");
    row("lease ok edit lease delete", "C:done U:sending D:pending", "deleted sending");
    // Came back without an answer, or never got out: frozen all the same.
    row("lease no-answer edit", "C:retry_waiting U:pending", "101 unanswered");
    row("lease no-answer delete", "C:retry_waiting D:pending", "deleted unanswered");
    row("lease busy edit", "C:pending U:pending", "101 waiting");
    row("lease busy delete", "C:pending D:pending", "deleted waiting");
    // After the reply the next one goes.
    row("lease edit ok", "C:done U:pending", "101 waiting");
    row("lease edit ok lease ok", "C:done U:done", "101 synced");
    row("lease delete ok lease ok", "C:done D:done", "gone");
    row("lease edit ok edit", "C:done U:superseded U:pending", "102 waiting");
    // Refused or contested: one new operation decides about all.
    row("lease refuse", "C:permanent_failed", "100 attention");
    row("lease refuse edit", "C:superseded C:pending", "101 waiting");
    row("lease refuse delete", "C:superseded", "gone");
    row("lease edit refuse", "C:permanent_failed U:pending", "101 attention");
    row("lease edit refuse edit", "C:superseded U:superseded C:pending", "102 waiting");
    row("lease edit refuse delete", "C:superseded U:superseded", "gone");
    row("lease ok edit lease refuse edit", "C:done U:superseded U:pending", "102 waiting");
    row("lease ok edit lease refuse delete", "C:done U:superseded D:pending", "deleted waiting");
    row("lease ok delete lease refuse", "C:done D:permanent_failed", "deleted attention");
    row("lease ok edit lease conflict", "C:done U:conflict", "101 conflict");
    row("lease ok edit lease conflict edit", "C:done U:superseded U:pending", "102 waiting");
    row("lease ok edit lease conflict delete", "C:done U:superseded D:pending", "deleted waiting");
    row("lease ok edit lease edit conflict edit", "C:done U:superseded U:superseded U:pending",
        "103 waiting");
    row("lease conflict edit", "C:superseded U:pending", "101 waiting");
    // Refused, but an earlier attempt may have arrived: its receipt is asked for before anything takes over.
    row("lease no-answer due refuse edit", "C:pending U:pending", "101 unanswered");
    row("lease no-answer due refuse edit edit", "C:pending U:superseded U:pending", "102 unanswered");
    row("lease no-answer due refuse delete", "C:pending D:pending", "deleted unanswered");
    row("lease no-answer due refuse edit lease ok", "C:done U:pending", "101 waiting");
    row("lease no-answer due refuse edit lease absent", "C:superseded U:superseded C:pending", "101 waiting");
    row("lease no-answer due refuse delete lease ok", "C:done D:pending", "deleted waiting");
    row("lease no-answer due refuse delete lease absent", "C:superseded D:superseded", "gone");
    row("lease no-answer due conflict edit", "C:superseded U:pending", "101 waiting");
    row("lease ok edit lease no-answer due refuse edit", "C:done U:pending U:pending", "102 unanswered");
}

void TestIntentWriter::intents() { playRow(w()); }

void TestIntentWriter::editThatChangesNothing()
{
    const ClientEntryId id = w().synced(70);
    must(w().edit(id, fieldsWith(70)));
    // Somebody wrote the same value while the editor was open.
    must(w().store->editEntry({id, fieldsWith(69), 1, fieldsWith(70)}));
    QCOMPARE(w().operations(id), QStringLiteral("C:done"));
    QVERIFY(w().history(id).isEmpty());
}

void TestIntentWriter::editFromBeforeTheConfirmation()
{
    const ClientEntryId id = w().add(70);
    const EntryEdit opened{id, fieldsWith(70), std::nullopt, fieldsWith(71)};
    w().confirm(w().lease(), serverHas(1, fieldsWith(70)));
    must(w().store->editEntry(opened));
    QCOMPARE(w().lastOperation(id).baseVersion, std::optional<qint64>(1));
}

void TestIntentWriter::editFromBeforeWhatIsConfirmedByNow()
{
    const ClientEntryId id = w().add(70);
    const EntryEdit opened{id, fieldsWith(70), std::nullopt, fieldsWith(72)};
    must(w().edit(id, fieldsWith(71)));
    w().confirm(w().lease(), serverHas(1, fieldsWith(71)));
    must(w().store->editEntry(opened));
    const Lease lease = w().lease();
    QCOMPARE(lease.operation.baseVersion, std::optional<qint64>(0)); // which the server refuses
    must(w().journal->recordConflict(lease, attemptEnd(AttemptResult::Conflict),
                                     serverHas(1, fieldsWith(71))));
    QCOMPARE(must(w().store->entry(id)).sync.state, SyncState::Conflict);
}

void TestIntentWriter::whatAnEditorDidNotTouchStays_data()
{
    QTest::addColumn<QString>("steps");
    QTest::newRow("merged with another device's change") << "edit lease merge";
    QTest::newRow("merged and on its way") << "edit lease merge lease";
    QTest::newRow("merged and confirmed") << "edit lease merge lease ok";
}
/// The form was opened before the other device's note came.
void TestIntentWriter::whatAnEditorDidNotTouchStays()
{
    QFETCH(QString, steps);
    const ClientEntryId id = w().synced(70);
    const EntryEdit opened{id, fieldsWith(70), 1, fieldsWith(70, {}, QStringLiteral("weight"))};
    play(w(), id, steps);
    EntryFields wanted = must(w().store->entry(id)).fields;
    QVERIFY(!wanted.note.isEmpty());
    wanted.category = QStringLiteral("weight");
    must(w().store->editEntry(opened));
    QVERIFY(must(w().store->entry(id)).fields == wanted);
    QVERIFY(must(payloadFields(w().lastOperation(id))) == wanted);
}

/// The value was changed both in the form and elsewhere; the other device's note was only looked at.
void TestIntentWriter::eachFieldStartsFromWhatWasSeenOfIt()
{
    const ClientEntryId id = w().synced(70);
    const EntryEdit opened{id, fieldsWith(70), 1, fieldsWith(80)};
    play(w(), id, QStringLiteral("edit lease merge lease"));
    const QString note = must(w().store->entry(id)).fields.note;
    QVERIFY(!note.isEmpty());
    must(w().store->editEntry(opened));
    QVERIFY(w().lastOperation(id).base == fieldsWith(70, note));
    QVERIFY(must(payloadFields(w().lastOperation(id))) == fieldsWith(80, note));
}

void TestIntentWriter::savingUnchangedSendsAgain_data()
{
    QTest::addColumn<QString>("steps");
    QTest::addColumn<QString>("operations");
    QTest::newRow("refused create") << "lease refuse"
                                    << "C:superseded C:pending";
    QTest::newRow("refused edit") << "lease ok edit lease refuse"
                                  << "C:done U:superseded U:pending";
    QTest::newRow("conflict") << "lease ok edit lease conflict"
                              << "C:done U:conflict";
    QTest::newRow("unsent") << ""
                            << "C:pending";
    QTest::newRow("being sent") << "lease"
                                << "C:sending";
}
void TestIntentWriter::savingUnchangedSendsAgain()
{
    QFETCH(QString, steps);
    const ClientEntryId id = w().add(100);
    play(w(), id, steps);
    const EntryFields shown = must(w().store->entry(id)).fields;
    must(w().edit(id, shown));
    QTEST(w().operations(id), "operations");
    QVERIFY(must(w().store->entry(id)).fields == shown);
}

/// The form was opened before the answer came, so nobody has seen what it would overwrite.
void TestIntentWriter::savingUnchangedDecidesNoConflict()
{
    const ClientEntryId id = w().synced(70);
    must(w().edit(id, fieldsWith(71)));
    const EntryEdit opened{id, fieldsWith(71), 1, fieldsWith(71)};
    must(w().journal->recordConflict(w().lease(), attemptEnd(AttemptResult::Conflict),
                                     serverHas(2, fieldsWith(72))));
    must(w().store->editEntry(opened));
    QCOMPARE(w().operations(id), QStringLiteral("C:done U:conflict"));
}

void TestIntentWriter::mergedOperationHasNewIdAndBase()
{
    const ClientEntryId id = w().synced(70);
    must(w().edit(id, fieldsWith(71)));
    must(w().edit(id, fieldsWith(72)));
    const QList<Operation> operations = must(w().store->operations(id));
    QCOMPARE(operations.size(), 3);
    QCOMPARE(operations[1].supersededBy, std::optional(operations[2].id));
    QVERIFY(operations[1].id != operations[2].id);
    QCOMPARE(operations[2].baseVersion, std::optional<qint64>(1));
    QVERIFY(operations[2].base == fieldsWith(70));
    QCOMPARE(operations[2].payload, encodeUpdateEntry(fieldsWith(72)));
}

void TestIntentWriter::deletingAnUnsentEntryKeepsItsPast()
{
    const ClientEntryId id = w().add(70);
    must(w().store->deleteEntries({id}));
    QVERIFY(!w().lastOperation(id).supersededBy);
    QVERIFY(must(w().journal->lease(6, AttemptTrigger::Manual)).leases.isEmpty());
    QCOMPARE(w().history(id).size(), 1);
    QVERIFY(w().history(id).first().fields == fieldsWith(70));
    QCOMPARE(w().history(id).first().reason, HistoryReason::Deleted);
}

void TestIntentWriter::historyKeepsEveryValue()
{
    const ClientEntryId id = w().synced(70);
    must(w().edit(id, fieldsWith(71)));
    w().clock.advance(std::chrono::minutes(1));
    must(w().edit(id, fieldsWith(72)));
    must(w().store->deleteEntries({id}));
    const QList<PastEntry> past = w().history(id);
    QCOMPARE(past.size(), 3);
    QVERIFY(past[0].fields == fieldsWith(70) && past[1].fields == fieldsWith(71));
    QVERIFY(past[2].fields == fieldsWith(72));
    QCOMPARE(past[1].replacedAt - past[0].replacedAt, Milliseconds(60'000));
    QCOMPARE(past[0].version, std::optional<qint64>(1));
}

void TestIntentWriter::refusedCreateIsSentAsNew()
{
    const ClientEntryId id = w().add(70);
    play(w(), id, QStringLiteral("lease refuse edit"));
    const QList<Operation> operations = must(w().store->operations(id));
    QCOMPARE(operations[0].supersededBy, std::optional(operations[1].id));
    QCOMPARE(operations[1].payload, encodeCreateEntry(id, fieldsWith(101)));
    QCOMPARE(w().lease().operation.id, operations[1].id);
}

DAYBOOK_TEST(TestIntentWriter)

} // namespace daybook::tst_mutationwriter

#include "tst_mutationwriter.moc"
