#include "models/import/write/importwriter.h"
#include "sync/storage/maintenance/accounttransfer.h"
#include "tests/support/storescenario.h"
#include "tests/support/testing.h"

namespace daybook::tst_importidentity {

using namespace Qt::StringLiterals;

/// Tests that imported entries keep the ids of the export, or get derived ids.
class TestImportIdentity : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<StoreFixture>(); }
    void cleanup() { QCOMPARE(m_fixture->integrityViolations(), QString()); }

    void restoresLocallyDeletedEntry_data()
    {
        addScenarioColumns();
        addScenarioRow("delete", "C:superseded C:pending", "100 waiting");
        addScenarioRow("lease ack delete", "C:done D:superseded", "100 synced");
        addScenarioRow("lease ack delete lease", "C:done D:sending U:pending", "100 sending");
        addScenarioRow("lease ack delete lease ack", "C:done D:done U:pending", "100 waiting");
        addScenarioRow("lease ack delete lease conflict", "C:done D:conflict", "deleted conflict");
    }
    void restoresLocallyDeletedEntry()
    {
        QFETCH(QString, steps);
        const RecordId id = fixture().add(100);
        play(fixture(), id, steps);
        unwrap(writer(fixture().account)->add({{fieldsWith(100), id}}));
        QTEST(fixture().operations(id), "operations");
        QTEST(describeEntry(fixture(), id), "localState");
        QVERIFY(unwrap(fixture().store->entries({}, {}, 10)).size() <= 1);
    }

    void changeOfImportedEntryReachesServer_data()
    {
        addScenarioColumns();
        addScenarioRow("delete lease ack", "C:done D:pending", "deleted waiting");
        addScenarioRow("delete undo", "C:pending D:superseded", "100 waiting");
        addScenarioRow("edit edit", "C:pending U:superseded U:pending", "102 waiting");
        addScenarioRow("delete lease conflict", "C:conflict D:pending", "deleted conflict");
        addScenarioRow("delete lease conflict mine lease ack", "C:superseded D:superseded D:done", "gone");
        addScenarioRow("delete lease remote-delete", "C:superseded D:superseded", "gone");
        addScenarioRow("lease reject delete", "C:superseded D:pending", "deleted waiting");
        addScenarioRow("lease reject edit delete", "C:superseded C:pending D:pending", "deleted waiting");
    }
    void changeOfImportedEntryReachesServer()
    {
        QFETCH(QString, steps);
        const RecordId id = importEntry();
        // Checked early because the lease step aborts the test program if the queue is empty.
        if (steps.startsWith("delete"_L1)) {
            play(fixture(), id, u"delete"_s);
            QCOMPARE(fixture().operations(id), u"C:pending D:pending"_s);
            steps = steps.section(u' ', 1);
        }
        play(fixture(), id, steps);
        QTEST(fixture().operations(id), "operations");
        QTEST(describeEntry(fixture(), id), "localState");
    }

    void discardDeletesOnlyEntryCreatedByImport_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QString>("localState");
        QTest::newRow("existed") << 200 << u"100 synced"_s;
        QTest::newRow("created") << 201 << u"deleted waiting"_s;
    }
    void discardDeletesOnlyEntryCreatedByImport()
    {
        QFETCH(int, status);
        const RecordId id = importEntry();
        play(fixture(), id, u"lease timeout discard"_s);
        AttemptOutcome end = attemptOutcome(AttemptResult::Acknowledged);
        end.httpStatus = 200;
        end.receiptStatus = status;
        unwrap(fixture().syncStore->recordAcknowledged(
            {{fixture().lease(), end, makeServerState(1, fieldsWith(100))}}));
        QTEST(describeEntry(fixture(), id), "localState");
    }

    void keepsIdsOfEntriesWithEqualContent()
    {
        const RecordId present = fixture().addSynced(1);
        const auto missing = RecordId::random(fixture().random);
        const QList<ImportedEntry> file = {
            {fieldsWith(1), missing}, {fieldsWith(1), present}, {fieldsWith(1), present}};
        QCOMPARE(unwrap(writer(fixture().account)->count(file)), 1);
        QCOMPARE(unwrap(writer(fixture().account)->add(file)), 1);
        QCOMPARE(describeEntry(fixture(), missing), u"1 waiting"_s);
    }

    void copyInAnotherAccountIsIndependent()
    {
        const RecordId id = fixture().addSynced(1);
        const Account other = fixture().signIn(u"a-2"_s);
        unwrap(writer(other)->add({{fieldsWith(1), id}}));
        const auto store = unwrap(EntryStore::open(fixture().handle().withAccount(other.id)));
        QVERIFY(store->remove({id}).has_value());
        QCOMPARE(describeEntry(fixture(), id), u"1 synced"_s);
    }

    void undoExcludesEntriesThatServerMayHave()
    {
        const auto importer = writer(fixture().account);
        QCOMPARE(
            unwrap(importer->add({{fieldsWith(1), RecordId::random(fixture().random)}, {fieldsWith(2)}})), 2);
        QCOMPARE(importer->undoableChanges().size(), 1);
        QVERIFY(importer->undoableChanges().first().after == fieldsWith(2));
    }

    void derivedEntryAdoptsServerState_data()
    {
        addScenarioColumns();
        addScenarioRow("lease conflict", "C:done", "7 synced");
        addScenarioRow("lease remote-delete", "C:conflict", "100 conflict");
        addScenarioRow("edit lease conflict", "C:conflict U:pending", "101 conflict");
        addScenarioRow("delete lease ack", "C:done D:pending", "deleted waiting");
        addScenarioRow("undo", "C:superseded", "gone");
        addScenarioRow("undo redo lease conflict", "C:superseded C:done", "7 synced");
        addScenarioRow("lease timeout undo", "C:retry_waiting D:pending", "deleted awaiting-reply");
    }
    void derivedEntryAdoptsServerState()
    {
        QFETCH(QString, steps);
        const RecordId id = importDerivedEntry(fixture().account, *fixture().store);
        play(fixture(), id, steps);
        QTEST(fixture().operations(id), "operations");
        QTEST(describeEntry(fixture(), id), "localState");
    }

    void repeatsImportOnlyIfUndone_data()
    {
        QTest::addColumn<ImportOutcome>("outcome");
        for (const char *steps : {"undo", "lease ack undo", "lease ack undo lease ack"})
            QTest::newRow(steps) << ImportOutcome::Added;
        for (const char *steps : {"delete", "lease ack delete lease ack", "lease ack delete undo redo"})
            QTest::newRow(steps) << ImportOutcome::Deleted;
        for (const char *steps : {"edit", "lease conflict", "lease remote-delete", "undo redo"})
            QTest::newRow(steps) << ImportOutcome::Existing;
    }
    void repeatsImportOnlyIfUndone()
    {
        const RecordId id = importDerivedEntry(fixture().account, *fixture().store);
        play(fixture(), id, QString::fromLatin1(QTest::currentDataTag()));
        const auto importer = writer(fixture().account);
        unwrap(importer->add({derivedEntry()}));
        QTEST(importer->outcomes().first(), "outcome");
        importer->restoreDeletedEntries();
        unwrap(importer->add({derivedEntry()}));
        QCOMPARE(unwrap(fixture().store->entryIds()), QList{id});
    }

    void remembersDeletionWithoutAccount()
    {
        const Account local = unwrap(AccountRepository(*fixture().connection).localOnly());
        const auto store = unwrap(EntryStore::open(fixture().handle().withAccount(local.id)));
        importDerivedEntry(local, *store);
        unwrap(store->undo());
        unwrap(store->remove({importDerivedEntry(local, *store)}));
        QCOMPARE(unwrap(writer(local)->add({derivedEntry()})), 0);
        const auto transfer = unwrap(AccountTransfer::open(fixture().handle()));
        unwrap(transfer->transferBatch(local.id));
        QCOMPARE(unwrap(writer(fixture().account)->add({derivedEntry()})), 0);
    }

private:
    static ImportedEntry derivedEntry()
    {
        return {.fields = fieldsWith(100), .id = RecordId::derived({}, "row"), .isIdDerived = true};
    }
    RecordId importDerivedEntry(const Account &account, EntryStore &store)
    {
        const auto importer = writer(account);
        unwrap(importer->add({derivedEntry()}));
        store.recordUndo(MutationKind::BulkInsert, importer->undoableChanges());
        return importer->undoableChanges().value(0).id;
    }
    RecordId importEntry()
    {
        const auto id = RecordId::random(fixture().random);
        unwrap(writer(fixture().account)->add({{fieldsWith(100), id}}));
        return id;
    }
    std::unique_ptr<ImportWriter> writer(const Account &account)
    {
        return unwrap(ImportWriter::open(fixture().handle().withAccount(account.id)));
    }
    StoreFixture &fixture() { return *m_fixture; }

    std::unique_ptr<StoreFixture> m_fixture;
};

DAYBOOK_TEST(TestImportIdentity)

} // namespace daybook::tst_importidentity

#include "tst_importidentity.moc"
