#include "tests/support/storescenario.h"

#include "sync/internal/protocol/recordmessages.h"
#include "tests/support/testing.h"

namespace daybook::tst_mutationwriter {

/// Tests mutations in every state of the queue. Every test ends with an integrity check.
class TestMutationWriter : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<StoreFixture>(); }
    void cleanup() { QCOMPARE(m_fixture->integrityViolations(), QString()); }

    void queuesAndCoalescesMutations_data();
    void queuesAndCoalescesMutations();
    void unchangedEditQueuesNothing();
    void editOpenedBeforeAcknowledgmentUsesNewVersion();
    void editOfOutdatedValueConflicts();
    void editKeepsUntouchedFields_data();
    void editKeepsUntouchedFields();
    void mergeBaseIsChosenPerField();
    void unchangedSaveResendsRejectedOperation_data();
    void unchangedSaveResendsRejectedOperation();
    void unchangedSaveKeepsConflict();
    void coalescedOperationHasNewIdAndOriginalBase();
    void deletingUnsentEntrySavesRevision();
    void savesRevisionForEveryChange();
    void editSupersedesRejectedCreate();

private:
    StoreFixture &fixture() { return *m_fixture; }

    std::unique_ptr<StoreFixture> m_fixture;
};

void TestMutationWriter::queuesAndCoalescesMutations_data()
{
    addScenarioColumns();
    // Unsent operations are coalesced.
    addScenarioRow("edit", "C:superseded C:pending", "101 waiting");
    addScenarioRow("edit edit", "C:superseded C:superseded C:pending", "102 waiting");
    addScenarioRow("delete", "C:superseded", "gone");
    addScenarioRow("edit delete", "C:superseded C:superseded", "gone");
    addScenarioRow("lease ack edit", "C:done U:pending", "101 waiting");
    addScenarioRow("lease ack edit edit", "C:done U:superseded U:pending", "102 waiting");
    addScenarioRow("lease ack edit delete", "C:done U:superseded D:pending", "deleted waiting");
    addScenarioRow("lease ack delete", "C:done D:pending", "deleted waiting");
    // An operation in flight is immutable, so the next operation is appended.
    addScenarioRow("lease edit", "C:sending U:pending", "101 sending");
    addScenarioRow("lease edit edit", "C:sending U:superseded U:pending", "102 sending");
    addScenarioRow("lease delete", "C:sending D:pending", "deleted sending");
    addScenarioRow("lease edit delete", "C:sending U:superseded D:pending", "deleted sending");
    addScenarioRow("lease ack edit lease edit", "C:done U:sending U:pending", "102 sending");
    addScenarioRow("lease ack edit lease delete", "C:done U:sending D:pending", "deleted sending");
    // It stays immutable after a failed attempt.
    addScenarioRow("lease timeout edit", "C:retry_waiting U:pending", "101 awaiting-reply");
    addScenarioRow("lease timeout delete", "C:retry_waiting D:pending", "deleted awaiting-reply");
    addScenarioRow("lease unreachable edit", "C:pending U:pending", "101 waiting");
    addScenarioRow("lease unreachable delete", "C:pending D:pending", "deleted waiting");
    // The next operation becomes ready after the acknowledgment.
    addScenarioRow("lease edit ack", "C:done U:pending", "101 waiting");
    addScenarioRow("lease edit ack lease ack", "C:done U:done", "101 synced");
    addScenarioRow("lease delete ack lease ack", "C:done D:done", "gone");
    addScenarioRow("lease edit ack edit", "C:done U:superseded U:pending", "102 waiting");
    // After a rejection, one new operation supersedes all others.
    addScenarioRow("lease reject", "C:permanent_failed", "100 attention");
    addScenarioRow("lease reject edit", "C:superseded C:pending", "101 waiting");
    addScenarioRow("lease reject delete", "C:superseded", "gone");
    addScenarioRow("lease edit reject", "C:permanent_failed U:pending", "101 attention");
    addScenarioRow("lease edit reject edit", "C:superseded U:superseded C:pending", "102 waiting");
    addScenarioRow("lease edit reject delete", "C:superseded U:superseded", "gone");
    addScenarioRow("lease ack edit lease reject edit", "C:done U:superseded U:pending", "102 waiting");
    addScenarioRow("lease ack edit lease reject delete", "C:done U:superseded D:pending", "deleted waiting");
    addScenarioRow("lease ack delete lease reject", "C:done D:permanent_failed", "deleted attention");
    // A mutation is held behind a conflict.
    addScenarioRow("lease ack edit lease conflict", "C:done U:conflict", "101 conflict");
    addScenarioRow("lease ack edit lease conflict edit", "C:done U:conflict U:pending", "102 conflict");
    addScenarioRow("lease ack edit lease conflict delete", "C:done U:conflict D:pending", "deleted conflict");
    addScenarioRow("lease ack edit lease edit conflict edit", "C:done U:conflict U:superseded U:pending",
                   "103 conflict");
    addScenarioRow("lease conflict edit", "C:conflict U:pending", "101 conflict");
    // A rejected operation that may have arrived earlier is canceled before it is superseded.
    addScenarioRow("lease timeout due reject edit", "C:pending U:pending", "101 awaiting-reply");
    addScenarioRow("lease timeout due reject edit edit", "C:pending U:superseded U:pending",
                   "102 awaiting-reply");
    addScenarioRow("lease timeout due reject delete", "C:pending D:pending", "deleted awaiting-reply");
    addScenarioRow("lease timeout due reject edit lease ack", "C:done U:pending", "101 waiting");
    addScenarioRow("lease timeout due reject edit lease not-executed", "C:superseded U:superseded C:pending",
                   "101 waiting");
    addScenarioRow("lease timeout due reject delete lease ack", "C:done D:pending", "deleted waiting");
    addScenarioRow("lease timeout due reject delete lease not-executed", "C:superseded D:superseded", "gone");
    addScenarioRow("lease timeout due conflict edit", "C:conflict U:pending", "101 conflict");
    addScenarioRow("lease ack edit lease timeout due reject edit", "C:done U:pending U:pending",
                   "102 awaiting-reply");
}

void TestMutationWriter::queuesAndCoalescesMutations() { playScenarioRow(fixture()); }

void TestMutationWriter::unchangedEditQueuesNothing()
{
    const RecordId id = fixture().addSynced(70);
    unwrap(fixture().edit(id, fieldsWith(70)));
    // Another writer stored the same value while the editor was open.
    unwrap(fixture().records().update({id, fieldsWith(69), 1, fieldsWith(70)}));
    QCOMPARE(fixture().operations(id), QStringLiteral("C:done"));
    QVERIFY(fixture().history(id).isEmpty());
}

void TestMutationWriter::editOpenedBeforeAcknowledgmentUsesNewVersion()
{
    const RecordId id = fixture().add(70);
    const RecordEdit staleEdit{id, fieldsWith(70), std::nullopt, fieldsWith(71)};
    fixture().acknowledge(fixture().lease(), makeServerState(1, fieldsWith(70)));
    unwrap(fixture().records().update(staleEdit));
    QCOMPARE(fixture().lastOperation(id).baseVersion, std::optional<qint64>(1));
}

void TestMutationWriter::editOfOutdatedValueConflicts()
{
    const RecordId id = fixture().add(70);
    const RecordEdit staleEdit{id, fieldsWith(70), std::nullopt, fieldsWith(72)};
    unwrap(fixture().edit(id, fieldsWith(71)));
    fixture().acknowledge(fixture().lease(), makeServerState(1, fieldsWith(71)));
    unwrap(fixture().records().update(staleEdit));
    const Lease lease = fixture().lease();
    QCOMPARE(lease.operation.baseVersion, std::optional<qint64>(0)); // causes a conflict response
    unwrap(fixture().syncStore->recordConflict(lease, attemptOutcome(AttemptResult::Conflict),
                                               makeServerState(1, fieldsWith(71))));
    QCOMPARE(unwrap(fixture().store->entry(id)).sync.state, SyncState::Conflict);
}

void TestMutationWriter::editKeepsUntouchedFields_data()
{
    QTest::addColumn<QString>("steps");
    QTest::newRow("merged with another device's change") << "edit lease merge";
    QTest::newRow("merged and in flight") << "edit lease merge lease";
    QTest::newRow("merged and acknowledged") << "edit lease merge lease ack";
}
/// The editor was opened before another device changed the note.
void TestMutationWriter::editKeepsUntouchedFields()
{
    QFETCH(QString, steps);
    const RecordId id = fixture().addSynced(70);
    EntryFields labeled = fieldsWith(70);
    labeled.label = QStringLiteral("fasting");
    const RecordEdit staleEdit{id, fieldsWith(70), 1, labeled};
    play(fixture(), id, steps);
    EntryFields expected = unwrap(fixture().store->entry(id)).fields;
    QVERIFY(!expected.note.isEmpty());
    expected.label = labeled.label;
    unwrap(fixture().records().update(staleEdit));
    QVERIFY(unwrap(fixture().store->entry(id)).fields == expected);
    QVERIFY(fixture().lastOperation(id).fields.value() == expected);
}

/// The value changes both in the editor and in the store. The note changes only on another device.
void TestMutationWriter::mergeBaseIsChosenPerField()
{
    const RecordId id = fixture().addSynced(70);
    const RecordEdit staleEdit{id, fieldsWith(70), 1, fieldsWith(80)};
    play(fixture(), id, QStringLiteral("edit lease merge lease"));
    const QString note = unwrap(fixture().store->entry(id)).fields.note;
    QVERIFY(!note.isEmpty());
    unwrap(fixture().records().update(staleEdit));
    QVERIFY(fixture().lastOperation(id).base == fieldsWith(70, note));
    QVERIFY(fixture().lastOperation(id).fields.value() == fieldsWith(80, note));
}

void TestMutationWriter::unchangedSaveResendsRejectedOperation_data()
{
    QTest::addColumn<QString>("steps");
    QTest::addColumn<QString>("operations");
    QTest::newRow("rejected create") << "lease reject"
                                     << "C:superseded C:pending";
    QTest::newRow("rejected edit") << "lease ack edit lease reject"
                                   << "C:done U:superseded U:pending";
    QTest::newRow("conflict") << "lease ack edit lease conflict"
                              << "C:done U:conflict";
    QTest::newRow("unsent") << ""
                            << "C:pending";
    QTest::newRow("in flight") << "lease"
                               << "C:sending";
}
void TestMutationWriter::unchangedSaveResendsRejectedOperation()
{
    QFETCH(QString, steps);
    const RecordId id = fixture().add(100);
    play(fixture(), id, steps);
    const EntryFields fields = unwrap(fixture().store->entry(id)).fields;
    unwrap(fixture().edit(id, fields));
    QTEST(fixture().operations(id), "operations");
    QVERIFY(unwrap(fixture().store->entry(id)).fields == fields);
}

/// The editor was opened before the conflict response arrived, so the user has not seen the server's side.
void TestMutationWriter::unchangedSaveKeepsConflict()
{
    const RecordId id = fixture().addSynced(70);
    unwrap(fixture().edit(id, fieldsWith(71)));
    const RecordEdit staleEdit{id, fieldsWith(71), 1, fieldsWith(71)};
    unwrap(fixture().syncStore->recordConflict(fixture().lease(), attemptOutcome(AttemptResult::Conflict),
                                               makeServerState(2, fieldsWith(72))));
    unwrap(fixture().records().update(staleEdit));
    QCOMPARE(fixture().operations(id), QStringLiteral("C:done U:conflict"));
}

void TestMutationWriter::coalescedOperationHasNewIdAndOriginalBase()
{
    const RecordId id = fixture().addSynced(70);
    unwrap(fixture().edit(id, fieldsWith(71)));
    unwrap(fixture().edit(id, fieldsWith(72)));
    const QList<Operation> operations = unwrap(fixture().store->operations(id));
    QCOMPARE(operations.size(), 3);
    QCOMPARE(operations[1].supersededBy, std::optional(operations[2].id));
    QVERIFY(operations[1].id != operations[2].id);
    QCOMPARE(operations[2].baseVersion, std::optional<qint64>(1));
    QVERIFY(operations[2].base == fieldsWith(70));
    QCOMPARE(operations[2].payload, encodeRecordRequest({OperationType::Update, id, fieldsWith(72)}));
}

void TestMutationWriter::deletingUnsentEntrySavesRevision()
{
    const RecordId id = fixture().add(70);
    unwrap(fixture().store->remove({id}));
    QVERIFY(!fixture().lastOperation(id).supersededBy);
    QVERIFY(unwrap(fixture().syncStore->lease(6, AttemptTrigger::Manual)).leases.isEmpty());
    QCOMPARE(fixture().history(id).size(), 1);
    QVERIFY(fixture().history(id).first().fields == fieldsWith(70));
    QCOMPARE(fixture().history(id).first().reason, RevisionReason::Deleted);
}

void TestMutationWriter::savesRevisionForEveryChange()
{
    const RecordId id = fixture().addSynced(70);
    unwrap(fixture().edit(id, fieldsWith(71)));
    fixture().clock.advance(std::chrono::minutes(1));
    unwrap(fixture().edit(id, fieldsWith(72)));
    unwrap(fixture().store->remove({id}));
    const QList<Revision> revisions = fixture().history(id);
    QCOMPARE(revisions.size(), 3);
    QVERIFY(revisions[0].fields == fieldsWith(70) && revisions[1].fields == fieldsWith(71));
    QVERIFY(revisions[2].fields == fieldsWith(72));
    QCOMPARE(revisions[1].replacedAt - revisions[0].replacedAt, Milliseconds(60'000));
    QCOMPARE(revisions[0].version, std::optional<qint64>(1));
}

void TestMutationWriter::editSupersedesRejectedCreate()
{
    const RecordId id = fixture().add(70);
    play(fixture(), id, QStringLiteral("lease reject edit"));
    const QList<Operation> operations = unwrap(fixture().store->operations(id));
    QCOMPARE(operations[0].supersededBy, std::optional(operations[1].id));
    QCOMPARE(operations[1].payload, encodeRecordRequest({OperationType::Create, id, fieldsWith(101)}));
    QCOMPARE(fixture().lease().operation.id, operations[1].id);
}

DAYBOOK_TEST(TestMutationWriter)

} // namespace daybook::tst_mutationwriter

#include "tst_mutationwriter.moc"
