#include "tests/integration/scriptrunner.h"
#include "tests/support/testing.h"

namespace daybook::tst_labels {

/// Tests the labels on the command line. See ScriptRunner for the language of the scripts.
class TestLabels : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void keepsLabelsTogether_data()
    {
        QTest::addColumn<QString>("script");
        const auto row = [](const char *name, const char *script) {
            QTest::newRow(name) << QString::fromUtf8(R"(
                today is 2026-02-02
                A: tracker add Money --template money
                A: tracker edit Money --budget Sport=80
                A: recurring add Money 50 --on 1 --label Sport --from 2026-02-01
                A: due add --all)") + QString::fromUtf8(script);
        };
        row("the budget and the rule follow", R"(
            A: tracker rename-label Money sport Fitness => in 1 entry
            today is 2026-03-02
            A: due add --all
            A: stats Money --period 2026-03 => Fitness 50.00 \S+ of 80.00
            A: list Money --plain => ^(?!.*Sport).*Fitness.*Fitness)");
        row("an offline device uses the old label", R"(
            sign in B
            sync
            today is 2026-03-02
            A: tracker rename-label Money Sport Fitness
            B: due add --all
            B: add Money 7 --label sport --at 2026-02-10
            sync
            AB: stats Money --period 2026-03 => renamed to 'Fitness', but is still in use
            B: tracker rename-label Money Sport Fitness => in 2 entries
            sync
            AB: stats Money --period 2026 => ^(?!.*[Ss]port).*Fitness 107.00 - 57.00 50.00)");
        row("an offline device raises the budget of the old label", R"(
            sign in B
            sync
            A: tracker rename-label Money Sport Fitness
            B: tracker edit Money --budget Sport=100
            A: sync
            B exits 4: sync => conflicts: 1
            B: resolve --all --keep mine
            sync
            AB: stats Money --period 2026-02 => renamed to 'Fitness', but is still in use
            A: tracker rename-label Money Sport Fitness --budget old
            sync
            AB: stats Money --period 2026-02 => ^(?!.*Sport).*Fitness 50.00 \S+ of 100.00)");
        row("both devices make the same merge", R"(
            A: tracker edit Money --budget Fitness=20
            sign in B
            sync
            A exits 2: tracker rename-label Money Sport Fitness => --budget sum \(100 EUR per month\)
            AB: tracker rename-label Money Sport Fitness --budget sum
            sync
            AB: stats Money --period 2026-02 => Fitness 50.00 \S+ of 100.00)");
        row("the old label is kept", R"(
            A: tracker rename-label Money Sport Fitness
            A: add Money 7 --label Sport
            A: tracker keep-label Money sport
            A: stats Money => ^(?!.*renamed).*Sport 1 7.00)");
        row("an import gets the new label and keeps its ids", R"(
            A: tracker add Sugar --field Glucose:mg/dL
            file one.csv: Date,Glucose (mg/dL),Label|2026-01-05,95,Fasting
            file two.csv: Date,Glucose (mg/dL),Label|2026-01-05,95,Fasting|2026-01-06,99,Fasting
            A: import FOLDER/one.csv --tracker Sugar --role 3=label --accept
            A: tracker rename-label Sugar Fasting Morning => in 1 entry
            A: import FOLDER/two.csv --tracker Sugar --accept
            A: list Sugar --plain => ^(?!.*Fasting)(?!(.*Morning){3}).* 99 .*Morning.* 95 .*Morning)");
        row("a typing error changes nothing", R"(
            A exits 2: tracker rename-label Money Spot Fitness => no label "Spot"
            A: stats Money => Sport 1 50.00)");
        row("stats has the table", R"(
            A: add Money 12.34 --at 2026-01-31
            A: add Money 5 --label Sport --at 2025-02-02
            A: add Money 1000 --label Sport --at 2025-02-03 --confirm
            A: add Money /3000 --label Salary
            A: stats Money --period 2026 => Label 2026 2025 2026-01 2026-02 Sport 50.00 5.00 - 50.00 \(none\) 12.34 - 12.34 - \(all\) 62.34 5.00 12.34 50.00
            A: stats Money --period 2026 --json => "total": ?\{ ?"months": ?\[ ?12.34, ?50 ?\], ?"previousYear": ?5, ?"year": ?62.34 ?\})");
    }

    void keepsLabelsTogether()
    {
        QFETCH(const QString, script);
        const QByteArray failure = ScriptRunner().run(script);
        QVERIFY2(failure.isEmpty(), failure);
    }
};

DAYBOOK_TEST(TestLabels)

} // namespace daybook::tst_labels

#include "tst_labels.moc"
