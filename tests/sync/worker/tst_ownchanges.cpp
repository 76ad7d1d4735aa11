#include "sync/worker/ownchanges.h"
#include "tests/support/testing.h"

namespace daybook::tst_ownchanges {

class TestOwnChanges : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void findsLongestRange_data()
    {
        QTest::addColumn<QList<int>>("numbers");
        QTest::addColumn<QString>("range");
        QTest::newRow("in order") << QList{4, 5, 6} << "4-6";
        QTest::newRow("out of order") << QList{7, 8, 3, 4, 5, 6} << "3-8";
        QTest::newRow("descending") << QList{6, 5, 4} << "4-6";
        QTest::newRow("gap") << QList{1, 2, 4, 5, 6, 8} << "4-6";
    }

    void findsLongestRange()
    {
        QFETCH(const QList<int>, numbers);
        OwnChanges changes;
        for (const int number : numbers)
            changes.add({}, number);
        QTEST(changes.skippableRange({}).toString(), "range");
    }

    void skipsNothingAfterRepairOrSignIn()
    {
        for (const HistoryPosition &later : {HistoryPosition{.checkpoints = {}, .repairSerial = 1},
                                             HistoryPosition{.checkpoints = {}, .signInNumber = 1}}) {
            OwnChanges changes;
            changes.add({}, 1);
            QCOMPARE(changes.skippableRange({{}, later}).size(), 0);
            changes.add(later, 2);
            QCOMPARE(changes.skippableRange({{}, later}), (ChangeRange{2, 2}));
        }
    }

    void skipsNothingWhileRecordsAreInvalid()
    {
        OwnChanges changes;
        changes.add({}, 1);
        QCOMPARE(changes.skippableRange({.cursor = {}, .hasInvalidRecords = true}).size(), 0);
    }
};

DAYBOOK_TEST(TestOwnChanges)

} // namespace daybook::tst_ownchanges

#include "tst_ownchanges.moc"
