#include "models/store/importwriter.h"
#include "tests/support/storescenario.h"
#include "tests/support/testing.h"

namespace daybook::tst_importidentity {

using namespace Qt::StringLiterals;

/// Tests that imported entries keep the ids of the export.
class TestImportIdentity : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_world = std::make_unique<StoreWorld>(); }
    void cleanup() { QCOMPARE(m_world->audited(), QString()); }

    void restoresLocallyDeletedEntry_data()
    {
        addStepColumns();
        row("delete", "C:superseded C:pending", "100 waiting");
        row("lease ok delete", "C:done D:superseded", "100 synced");
        row("lease ok delete lease", "C:done D:sending U:pending", "100 sending");
        row("lease ok delete lease ok", "C:done D:done U:pending", "100 waiting");
        row("lease ok delete lease conflict", "C:done D:conflict", "deleted conflict");
    }
    void restoresLocallyDeletedEntry()
    {
        QFETCH(QString, steps);
        const ClientEntryId id = w().add(100);
        play(w(), id, steps);
        must(writer(w().account)->add({{fieldsWith(100), id}}));
        QTEST(w().operations(id), "operations");
        QTEST(shown(w(), id), "shown");
        QVERIFY(must(w().store->entriesAfter({}, {}, 10)).size() <= 1);
    }

    void changeOfImportedEntryReachesServer_data()
    {
        addStepColumns();
        row("delete lease ok", "C:done D:pending", "deleted waiting");
        row("delete undo", "C:pending D:superseded", "100 waiting");
        row("edit edit", "C:pending U:superseded U:pending", "102 waiting");
        row("delete lease conflict", "C:conflict D:pending", "deleted conflict");
        row("delete lease conflict mine lease ok", "C:superseded D:superseded D:done", "gone");
        row("delete lease vanished", "C:superseded D:superseded", "gone");
        row("lease refuse delete", "C:superseded D:pending", "deleted waiting");
        row("lease refuse edit delete", "C:superseded C:pending D:pending", "deleted waiting");
    }
    void changeOfImportedEntryReachesServer()
    {
        QFETCH(QString, steps);
        const ClientEntryId id = importEntry();
        // Checked early because the lease step aborts the test program if the queue is empty.
        if (steps.startsWith("delete"_L1)) {
            play(w(), id, u"delete"_s);
            QCOMPARE(w().operations(id), u"C:pending D:pending"_s);
            steps = steps.section(u' ', 1);
        }
        play(w(), id, steps);
        QTEST(w().operations(id), "operations");
        QTEST(shown(w(), id), "shown");
    }

    void discardDeletesOnlyEntryCreatedByImport_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QString>("shown");
        QTest::newRow("existed") << 200 << u"100 synced"_s;
        QTest::newRow("created") << 201 << u"deleted waiting"_s;
    }
    void discardDeletesOnlyEntryCreatedByImport()
    {
        QFETCH(int, status);
        const ClientEntryId id = importEntry();
        play(w(), id, u"lease no-answer discard"_s);
        AttemptEnd end = attemptEnd(AttemptResult::Confirmed);
        end.httpStatus = 200;
        end.receiptStatus = status;
        must(w().journal->recordConfirmed({{w().lease(), end, serverHas(1, fieldsWith(100))}}));
        QTEST(shown(w(), id), "shown");
    }

    void keepsIdsOfEntriesWithEqualContent()
    {
        const ClientEntryId present = w().synced(1);
        const auto missing = ClientEntryId::random(w().random);
        const QList<ImportedEntry> file = {
            {fieldsWith(1), missing}, {fieldsWith(1), present}, {fieldsWith(1), present}};
        QCOMPARE(must(writer(w().account)->count(file)), 1);
        QCOMPARE(must(writer(w().account)->add(file)), 1);
        QCOMPARE(shown(w(), missing), u"1 waiting"_s);
    }

    void copyInAnotherAccountIsIndependent()
    {
        const ClientEntryId id = w().synced(1);
        const Account other = w().signIn(u"a-2"_s);
        must(writer(other)->add({{fieldsWith(1), id}}));
        const auto store = must(AccountStore::open(w().path, other.id, w().clock, w().random));
        QVERIFY(store->deleteEntries({id}).ok());
        QCOMPARE(shown(w(), id), u"1 synced"_s);
    }

    void undoExcludesEntriesThatServerMayHave()
    {
        const auto importer = writer(w().account);
        QCOMPARE(must(importer->add({{fieldsWith(1), ClientEntryId::random(w().random)}, {fieldsWith(2)}})),
                 2);
        QCOMPARE(importer->made().size(), 1);
        QVERIFY(importer->made().first().after == fieldsWith(2));
    }

private:
    ClientEntryId importEntry()
    {
        const auto id = ClientEntryId::random(w().random);
        must(writer(w().account)->add({{fieldsWith(100), id}}));
        return id;
    }
    std::unique_ptr<ImportWriter> writer(const Account &account)
    {
        return must(ImportWriter::open(w().path, account.id, true, w().clock, w().random));
    }
    StoreWorld &w() { return *m_world; }

    std::unique_ptr<StoreWorld> m_world;
};

DAYBOOK_TEST(TestImportIdentity)

} // namespace daybook::tst_importidentity

#include "tst_importidentity.moc"
