#include "app/profile/restore.h"
#include "models/overview/dueitems.h"
#include "models/recurring/editing/recurrenceeditor.h"
#include "models/store/bulkeditor.h"
#include "models/store/deviceentries.h"
#include "tests/support/storefixture.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"

#include <DaybookSync/Backup>

namespace daybook::tst_restore {

using namespace Qt::StringLiterals;
using namespace testtrackers;

class TestRestore : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture.emplace(daybookSchema());
        m_start = unwrap(store().today());
        Tracker rent = simple("Rent", TrackerKind::Amount);
        rent.recurrences.append({store().newId(), {{entryOf(rent, m_start, {"900"}), {}, m_start}}});
        unwrap(store().saveTracker(rent));
        addDueItems();
        unwrap(writeBackup(m_fixture->handle(), backupPath(), {}));
    }

    void keepsNewerData_data()
    {
        QTest::addColumn<bool>("selectsAll");
        QTest::newRow("nothing selected") << false;
        QTest::newRow("all selected") << true;
    }

    void keepsNewerData()
    {
        QFETCH(const bool, selectsAll);
        Tracker edited = tracker();
        edited.name = u"Flat"_s;
        edited.addField({.key = {}, .name = u"Fee"_s});
        edited.recurrences.first().setTerm({entryOf(edited, m_start, {"950"}), {}, m_start.addDays(1)},
                                           m_start);
        unwrap(store().saveTracker(edited));
        m_fixture->clock.advance(std::chrono::days(4));
        unwrap(RecurrenceEditor(store()).skipDueItems(due().last(1)));
        addDueItems();
        const QList<Entry> entries = unwrap(store().entries());
        QCOMPARE(entries.size(), 4);

        const RestoreReport report = restore(selectsAll);
        QCOMPARE(report.differences.size(), selectsAll ? 0 : 2); // The tracker and the rule
        QVERIFY(unwrap(store().entries()) == entries);
        QCOMPARE(tracker().name, selectsAll ? u"Rent"_s : u"Flat"_s);
        QCOMPARE(tracker().recurrences.constFirst().terms.size(), selectsAll ? 1 : 2);
        QCOMPARE(tracker().visibleFields().size(), 2);
        QVERIFY(due().isEmpty());
        QCOMPARE(restore(selectsAll).changed, 0);
    }

    void nothingIsDueForTimeOfDeletion()
    {
        unwrap(BulkEditor(store()).deleteTracker(tracker()));
        m_fixture->clock.advance(std::chrono::days(14));
        QCOMPARE(restore(false).differences.size(), 2); // The tracker and its entry
        QVERIFY(tracker().isRemoved());

        QCOMPARE(restore(true).changed, 2);
        QCOMPARE(unwrap(store().entries()).size(), 1);
        QCOMPARE(due().size(), 1);
        QCOMPARE(due().constFirst().day(), m_start.addDays(14));
    }

private:
    EntryStore &store() const { return *m_fixture->store; }
    Tracker tracker() const { return unwrap(store().trackers()).forId(idOf("Rent")); }
    QList<DueItem> due() const
    {
        return unwrap(dueItems(DeviceEntries(store()), tracker(), unwrap(store().today())));
    }
    QString backupPath() const { return m_fixture->folder.filePath(u"backup.daybook"_s); }

    void addDueItems() const
    {
        for (const QList<DueItem> items = due(); const DueItem &item : items)
            unwrap(store().addEntry(checked(item.entry)));
    }

    RestoreReport restore(bool selectsAll)
    {
        return unwrap(restoreAccount(
            m_fixture->handle(), {.path = backupPath(), .isPreview = false, .selectsAll = selectsAll}, {}));
    }

    std::optional<StoreFixture> m_fixture;
    QDate m_start;
};

DAYBOOK_TEST(TestRestore)

} // namespace daybook::tst_restore

#include "tst_restore.moc"
