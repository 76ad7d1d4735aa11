#include "sync/record/merge.h"
#include "tests/support/testcollections.h"
#include "tests/support/testing.h"

namespace daybook::tst_merge {

using namespace Qt::StringLiterals;

namespace {

Fields fields(qint64 thousandths, const char *category, const char *note, int minute = 0)
{
    return {{u"value"_s, *Decimal::fromThousandths(thousandths)},
            {u"recordedAt"_s, OffsetDateTime{fromEpochMilliseconds(minute * 60000LL), {}}},
            {u"category"_s, QString::fromLatin1(category)},
            {u"note"_s, QString::fromLatin1(note)}};
}

} // namespace

class TestMerge : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void mergesFieldByField_data();
    void mergesFieldByField();
    void ignoresUtcOffsetChange();
    void mergesGroupsAndUnknownFields_data();
    void mergesGroupsAndUnknownFields();
    void listsDifferingFields();
};

void TestMerge::mergesFieldByField_data()
{
    QTest::addColumn<Fields>("local");
    QTest::addColumn<Fields>("remote");
    QTest::addColumn<Fields>("merged");
    QTest::addColumn<QStringList>("conflicts");
    const Fields base = fields(70000, "Weight", "");
    QTest::newRow("no change") << base << base << base << QStringList();
    QTest::newRow("local change") << fields(71000, "Weight", "") << base << fields(71000, "Weight", "")
                                  << QStringList();
    QTest::newRow("remote change") << base << fields(72000, "Weight", "") << fields(72000, "Weight", "")
                                   << QStringList();
    QTest::newRow("different fields")
        << fields(71000, "Weight", "") << fields(70000, "Weight", "after a run", 5)
        << fields(71000, "Weight", "after a run", 5) << QStringList();
    QTest::newRow("same change") << fields(71000, "Weight", "") << fields(71000, "Weight", "")
                                 << fields(71000, "Weight", "") << QStringList();
    QTest::newRow("different changes") << fields(71000, "Weight", "") << fields(72000, "Weight", "x")
                                       << fields(71000, "Weight", "x") << QStringList{u"value"_s};
    QTest::newRow("all fields conflict")
        << fields(1, "a", "b", 1) << fields(2, "c", "d", 2) << fields(1, "a", "b", 1)
        << QStringList{u"category"_s, u"note"_s, u"recordedAt"_s, u"value"_s};
}

void TestMerge::mergesFieldByField()
{
    QFETCH(Fields, local);
    QFETCH(Fields, remote);
    QFETCH(Fields, merged);
    QFETCH(QStringList, conflicts);
    const MergeResult result = mergeFields(sampleCollection(), fields(70000, "Weight", ""), local, remote);
    QCOMPARE(result.fields, merged);
    QCOMPARE(result.conflicts, conflicts);
    QCOMPARE(result.isConflictFree(), conflicts.isEmpty());
}

void TestMerge::ignoresUtcOffsetChange()
{
    const Fields base = fields(70000, "", "");
    const Fields local = withField(base, "recordedAt", OffsetDateTime{{}, std::chrono::minutes(540)});
    const Fields remote = withField(base, "recordedAt", OffsetDateTime{{}, std::chrono::minutes(-60)});
    const MergeResult result = mergeFields(sampleCollection(), base, local, remote);
    QVERIFY(result.isConflictFree());
    QCOMPARE(result.fields, local);
}

void TestMerge::mergesGroupsAndUnknownFields_data()
{
    QTest::addColumn<Fields>("base");
    QTest::addColumn<Fields>("local");
    QTest::addColumn<Fields>("remote");
    QTest::addColumn<Fields>("merged");
    QTest::addColumn<QStringList>("conflicts");
    const auto hours = [](qint64 minimum, qint64 maximum) {
        return Fields{{u"minHours"_s, *Decimal::fromThousandths(minimum * 1000)},
                      {u"maxHours"_s, *Decimal::fromThousandths(maximum * 1000)}};
    };
    const Fields base = hours(2, 8);
    const auto color = [&](const QString &name) { return withField(base, "color", name); };
    const auto row = [](const char *name, const Fields &ancestor, const Fields &local, const Fields &remote,
                        const Fields &merged, const QStringList &conflicts = {}) {
        QTest::newRow(name) << ancestor << local << remote << merged << conflicts;
    };
    // Merging these fields separately would give the range 7 to 3.
    row("each side changes one field of a group", base, hours(7, 8), hours(2, 3), hours(7, 8),
        {u"maxHours"_s, u"minHours"_s});
    row("both sides change the same field of a group", base, hours(3, 8), hours(4, 8), hours(3, 8),
        {u"minHours"_s});
    row("both sides make the same change to a group", base, hours(3, 9), hours(3, 9), hours(3, 9));
    row("remote side changes a group", base, color(u"red"_s), hours(3, 9),
        withField(hours(3, 9), "color", u"red"_s));
    row("remote side removes a group", base, base, {}, {});
    row("remote side adds an unknown field", base, hours(3, 8), color(u"red"_s),
        withField(hours(3, 8), "color", u"red"_s));
    row("remote side removes an unknown field", color(u"red"_s), color(u"red"_s), base, base);
    row("local side removes a field", color(u"red"_s), base, color(u"red"_s), base);
    row("both sides add an unknown field", base, color(u"red"_s), color(u"blue"_s), color(u"red"_s),
        {u"color"_s});
    row("removal and change", color(u"red"_s), base, color(u"blue"_s), base, {u"color"_s});
}

void TestMerge::mergesGroupsAndUnknownFields()
{
    QFETCH(const Fields, base);
    QFETCH(const Fields, local);
    QFETCH(const Fields, remote);
    const MergeResult result = mergeFields(taskCollection(), base, local, remote);
    QTEST(result.fields, "merged");
    QTEST(result.conflicts, "conflicts");
}

void TestMerge::listsDifferingFields()
{
    const Fields a{{u"same"_s, true}, {u"onlyA"_s, false}, {u"type"_s, u"1"_s}, {u"at"_s, OffsetDateTime{}}};
    const Fields b{{u"same"_s, true},
                   {u"onlyB"_s, u"b"_s},
                   {u"type"_s, *Decimal::fromThousandths(1000)},
                   {u"at"_s, OffsetDateTime{{}, std::chrono::hours(9)}}};
    QCOMPARE(differingFields(a, b), QStringList({u"onlyA"_s, u"onlyB"_s, u"type"_s}));
}

DAYBOOK_TEST(TestMerge)

} // namespace daybook::tst_merge

#include "tst_merge.moc"
