#include "models/store/importwriter.h"
#include "tests/store/steps.h"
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
