#include "sync/record/merge.h"
#include "tests/support/testing.h"

namespace daybook::tst_merge {

namespace {

EntryFields fields(qint64 thousandths, const char *category, const char *note, int minute = 0)
{
    const auto value = Decimal::fromThousandths(thousandths);
    return {*value,
            {fromEpochMilliseconds(minute * 60000LL), {}},
            QString::fromLatin1(category),
            QString::fromLatin1(note)};
}

} // namespace

class TestMerge : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void mergesFieldByField_data();
    void mergesFieldByField();
    void ignoresUtcOffsetChange();
};

void TestMerge::mergesFieldByField_data()
{
    QTest::addColumn<EntryFields>("local");
    QTest::addColumn<EntryFields>("remote");
    QTest::addColumn<EntryFields>("merged");
    QTest::addColumn<QList<EntryField>>("conflicts");
    const EntryFields base = fields(70000, "Weight", "");
    using List = QList<EntryField>;
    QTest::newRow("no change") << base << base << base << List();
    QTest::newRow("local change") << fields(71000, "Weight", "") << base << fields(71000, "Weight", "")
                                  << List();
    QTest::newRow("remote change") << base << fields(72000, "Weight", "") << fields(72000, "Weight", "")
                                   << List();
    QTest::newRow("different fields")
        << fields(71000, "Weight", "") << fields(70000, "Weight", "after a run", 5)
        << fields(71000, "Weight", "after a run", 5) << List();
    QTest::newRow("same change") << fields(71000, "Weight", "") << fields(71000, "Weight", "")
                                 << fields(71000, "Weight", "") << List();
    QTest::newRow("different changes") << fields(71000, "Weight", "") << fields(72000, "Weight", "x")
                                       << fields(71000, "Weight", "x") << List{EntryField::Value};
    QTest::newRow("all fields conflict")
        << fields(1, "a", "b", 1) << fields(2, "c", "d", 2) << fields(1, "a", "b", 1)
        << List{EntryField::Value, EntryField::RecordedAt, EntryField::Category, EntryField::Note};
}

void TestMerge::mergesFieldByField()
{
    QFETCH(EntryFields, local);
    QFETCH(EntryFields, remote);
    QFETCH(EntryFields, merged);
    QFETCH(QList<EntryField>, conflicts);
    const MergeResult result = mergeFields(fields(70000, "Weight", ""), local, remote);
    QCOMPARE(result.fields, merged);
    QCOMPARE(result.conflicts, conflicts);
    QCOMPARE(result.isConflictFree(), conflicts.isEmpty());
}

void TestMerge::ignoresUtcOffsetChange()
{
    const EntryFields base = fields(70000, "", "");
    EntryFields local = base;
    local.recordedAt.utcOffset = std::chrono::minutes(540);
    EntryFields remote = base;
    remote.recordedAt.utcOffset = std::chrono::minutes(-60);
    const MergeResult result = mergeFields(base, local, remote);
    QVERIFY(result.isConflictFree());
    QCOMPARE(result.fields, local);
}

DAYBOOK_TEST(TestMerge)

} // namespace daybook::tst_merge

#include "tst_merge.moc"
