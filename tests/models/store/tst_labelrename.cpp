#include "models/store/bulkeditor.h"
#include "models/subjects/money/labelbudget.h"
#include "models/tracker/labelrename.h"
#include "tests/support/storefixture.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"

namespace daybook::tst_labelrename {

using namespace Qt::StringLiterals;
using namespace testtrackers;

class TestLabelRename : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<StoreFixture>();
        Tracker money = predefined(u"money"_s, QLocale(QLocale::German));
        money.id = idOf("Money");
        unwrap(store().saveTracker(money));
    }

    void renamesEverythingInOneUndoStep()
    {
        Tracker money = tracker();
        unwrap(setLabelBudget(money, u"Sport"_s, quantity("80", "EUR"), {2026, 1, 1}));
        unwrap(setLabelBudget(money, u"sport"_s, quantity("90", "EUR"), {2026, 3, 1}));
        const QDate start(2026, 1, 1);
        money.recurrences = {{idOf("gym"),
                              {{payment(u"Sport"_s), {.dayOfMonth = 1}, start},
                               {payment({}, {{u"Food"_s, number("10")}, {u"SPORT"_s, number("40")}}),
                                {.dayOfMonth = 1},
                                start.addMonths(1)}}}};
        unwrap(store().saveTracker(money));
        m_fixture->add(payment(u"sport"_s));
        m_fixture->add(payment(u"Sportswear"_s));
        m_fixture->add(payment(u"Sport"_s, {{u"Food"_s, number("20")}, {u"Home"_s, number("30")}}));
        m_fixture->add(payment({}, {{u"Food"_s, number("20")}, {u"Sport"_s, number("30")}}));
        EntryFields foreign = payment(u"Sport"_s);
        foreign.trackerId = idOf("Other");
        const RecordId foreignId = m_fixture->add(foreign);
        const QString before = summary();

        QCOMPARE(unwrap(rename({u"Sport"_s, u"Fitness"_s})), 3);

        QCOMPARE(summary(), u"Fitness 01=80 03=90 | Fitness; Fitness=40 Food=10 | "
                            "Fitness; Fitness Food=20 Home=30; Fitness=30 Food=20; Sportswear"_s);
        QCOMPARE(unwrap(store().entry(foreignId)).fields.label, u"Sport"_s);
        QVERIFY(!unfinishedRename(tracker(), {}));
        unwrap(store().undo());
        QCOMPARE(summary(), before);
        QCOMPARE(currentLabel(tracker(), u"Sport"_s), u"Sport"_s);
    }

    void mergeAddsUpParts()
    {
        m_fixture->add(payment({}, {{u"food"_s, number("20")}, {u"Snacks"_s, number("30")}}));
        m_fixture->add(payment({}, {{u"Food"_s, number("20")}, {u"Snacks"_s, number("25")}}));
        m_fixture->add(
            payment({}, {{u"Food"_s, number("5")}, {u"Home"_s, number("35")}, {u"Snacks"_s, number("10")}}));

        unwrap(rename({u"Snacks"_s, u"Food"_s}));

        QCOMPARE(summary(), u" |  | Food; Food=15 Home=35; Food=45"_s); // The remainder of 5 gets no label.
    }

    void mergeCombinesBudgetHistories_data()
    {
        QTest::addColumn<int>("choice");
        QTest::addColumn<QString>("expected");
        using enum LabelRename::Budget;
        QTest::newRow("sum") << int(Sum) << "Food 01=50 02=350 04=370 05=320";
        QTest::newRow("old") << int(Old) << "Food 01=50 02=50 04=50 05=320";
        QTest::newRow("new") << int(New) << "Food 01=50 02=300 04=320 05=320";
    }

    void mergeCombinesBudgetHistories()
    {
        QFETCH(const int, choice);
        Tracker money = tracker();
        unwrap(setLabelBudget(money, u"Snacks"_s, quantity("50", "EUR"), {2026, 1, 1}));
        unwrap(setLabelBudget(money, u"Snacks"_s, std::nullopt, {2026, 5, 1}));
        unwrap(setLabelBudget(money, u"Food"_s, quantity("300", "EUR"), {2026, 2, 1}));
        unwrap(setLabelBudget(money, u"Food"_s, quantity("320", "EUR"), {2026, 4, 1}));
        unwrap(store().saveTracker(money));
        QCOMPARE(rename({u"Snacks"_s, u"Food"_s}).error().code, budgetQuestion);

        for (int attempt = 0; attempt < 2; ++attempt) {
            unwrap(rename({u"Snacks"_s, u"Food"_s, LabelRename::Budget(choice)}));
            QTEST(summary().section(u" | "_s, 0, 0), "expected");
        }
    }

    void weeklyAndMonthlyBudgetsAreNotAdded()
    {
        Tracker money = tracker();
        unwrap(setLabelBudget(money, u"Food"_s, quantity("300", "EUR"), {}));
        money.targetPeriod = PeriodUnit::Week;
        unwrap(setLabelBudget(money, u"Snacks"_s, quantity("10", "EUR"), {}));
        unwrap(store().saveTracker(money));

        QCOMPARE(rename({u"Snacks"_s, u"Food"_s, LabelRename::Budget::Sum}).error().code, budgetQuestion);
    }

    void changeOfCaseKeepsBudget()
    {
        Tracker money = tracker();
        unwrap(setLabelBudget(money, u"FOOD"_s, quantity("300", "EUR"), {2026, 1, 1}));
        unwrap(store().saveTracker(money));
        m_fixture->add(payment(u"FOOD"_s));
        m_fixture->add(payment({}, {{u"food"_s, number("20")}, {u"Home"_s, number("30")}}));

        unwrap(rename({u"FOOD"_s, u"Food"_s}));

        QCOMPARE(summary(), u"Food 01=300 |  | Food; Food=20 Home=30"_s);
        QVERIFY(!unfinishedRename(tracker(), {u"FOOD"_s, u"Food"_s}));
    }

    void repeatingFinishesInterruptedMerge()
    {
        Tracker money = tracker();
        unwrap(setLabelBudget(money, u"Snacks"_s, quantity("50", "EUR"), {2026, 1, 1}));
        unwrap(setLabelBudget(money, u"Food"_s, quantity("300", "EUR"), {2026, 1, 1}));
        unwrap(store().saveTracker(money));
        unwrap(store().addEntries(QList<CheckedEntry>(120, checked(payment(u"Snacks"_s)))));
        const LabelRename merge{u"Snacks"_s, u"Food"_s, LabelRename::Budget::Sum};
        qint64 done = 0;
        store().setProgress(
            {[&done](const Progress::Value &value) { done = value.count; }, [&done] { return done > 0; }});

        QVERIFY(!rename(merge));
        store().setProgress({});
        QVERIFY(summary().contains(u"Food; Snacks"));
        QVERIFY(unfinishedRename(tracker(), {u"Snacks"_s}));
        unwrap(rename(merge));

        QCOMPARE(summary(), u"Food 01=350 |  | "_s + QStringList(120, u"Food"_s).join(u"; "_s));
    }

    void remembersLatestName()
    {
        m_fixture->add(payment(u"Sport"_s));
        unwrap(rename({u"Sport"_s, u"Fitness"_s}));
        unwrap(rename({u"Fitness"_s, u"Gym"_s}));
        QCOMPARE(currentLabel(tracker(), u"sport"_s), u"Gym"_s);

        unwrap(rename({u"Gym"_s, u"Sport"_s}));

        QVERIFY(!unfinishedRename(tracker(), {u"Sport"_s}));
        QCOMPARE(currentLabel(tracker(), u"Fitness"_s), u"Sport"_s);
    }

    void glucoseButtonFollowsRename()
    {
        Tracker glucose = predefined(u"glucose"_s, QLocale());
        unwrap(LabelRename{u"fasting"_s, u"Morning"_s}.applyTo(glucose));
        QCOMPARE(entryStyleOf(glucose).labels.first().toStore({u"Fasting"_s}), u"Morning"_s);
    }

    void rejectsInvalidLabels()
    {
        m_fixture->add(payment(u"Sport"_s));
        m_fixture->add(payment({}));
        QCOMPARE(rename({u"Spot"_s, u"Fitness"_s}).error().code, unknownLabel);
        QVERIFY(!rename({{}, u"Fitness"_s}));
        QVERIFY(!rename({u"Sport"_s, {}}));
        QVERIFY(!rename({u"Sport"_s, QString(maximumLabelCodePoints + 1, u'x')}));
        QCOMPARE(summary(), u" |  | ; Sport"_s);
    }

private:
    EntryStore &store() const { return *m_fixture->store; }
    Tracker tracker() const { return unwrap(store().trackers()).forId(idOf("Money")); }
    Result<qint64> rename(const LabelRename &change)
    {
        return BulkEditor(store()).renameLabel(tracker(), change);
    }

    EntryFields payment(const QString &label, const PaymentParts &parts = {}) const
    {
        EntryFields entry = entryOf(tracker(), QDate(2026, 1, 5), {"50"});
        entry.label = label;
        entry.parts = parts;
        return entry;
    }

    static QString labelsOf(const EntryFields &entry)
    {
        QStringList texts{entry.label};
        for (const auto &[label, amount] : entry.parts.asKeyValueRange())
            texts += label + u'=' + amount.toString();
        return texts.join(u' ').trimmed();
    }

    /// Lists the budgets by month, the labels of the rules, and the sorted labels of the entries.
    QString summary() const
    {
        const Tracker money = tracker();
        QStringList budgets;
        for (const QList<Target> &history : money.fields.first().labelTargets) {
            budgets += history.last().label;
            for (const Target &budget : history)
                budgets +=
                    budget.from.toString(u"MM=") + budget.maximum.value_or(Quantity()).number.toString();
        }
        QStringList rules;
        for (const Recurrence &rule : money.recurrences) {
            for (const Recurrence::Term &term : rule.terms)
                rules += labelsOf(term.entry);
        }
        QStringList entries;
        for (const Entry &entry : unwrap(store().entries({.trackerId = money.id})))
            entries += labelsOf(entry.fields);
        entries.sort();
        return QStringList{budgets.join(u' '), rules.join(u"; "_s), entries.join(u"; "_s)}.join(u" | "_s);
    }

    std::unique_ptr<StoreFixture> m_fixture;
};

DAYBOOK_TEST(TestLabelRename)

} // namespace daybook::tst_labelrename

#include "tst_labelrename.moc"
