#include "tests/integration/scriptrunner.h"
#include "tests/support/testing.h"

namespace daybook::tst_payments {

/// Tests typed transfers, split payments and joined entries. See ScriptRunner for the language of the
/// scripts.
class TestPayments : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void followsScript_data()
    {
        QTest::addColumn<QString>("script");
        const auto row = [](const char *name, const char *script) {
            QTest::newRow(name) << QString::fromUtf8(R"x(
                today is 2026-02-20
                sign in B
                A: tracker add Money --template money --field Amount:EUR:2 --field Income:EUR:2)x") +
                                       QString::fromUtf8(script);
        };
        row("a transfer counts on neither side", R"x(
            A: add Money 40 --label Food
            A: add Money /2000
            A: add Money /300 --as transfer => 300.00 € .incoming transfer
            A: add Money 500 --as transfer => 500.00 € .outgoing transfer
            A: edit NEWEST 450 => 450.00 € .outgoing transfer
            sync
            AB: stats Money => Balance \+1960.00 €
            B: edit NEWEST --as spending
            B: stats Money => 490.00 Income \()x");
        row("a split has a remainder after its amount has changed", R"x(
            A: add Money 83.60 --split Food=61.10 --split Home
            sync
            B: edit NEWEST 86.50
            A: edit NEWEST --note Bigmart
            sync
            AB: show @Bigmart => Parts: Food 61.10 · Home 22.50 · no label 2.90
            AB: stats Money => 86.50 Income \(
            AB: stats Money --label home => 22.50 Income \(
            AB: list --search bigmart --label HOME => 1 entry found.*22.50
            A: edit NEWEST --label Food
            A: stats Money --label Food => 86.50 Income \()x");
        row("parts must add up", R"x(
            A exits 2: add Money 80 --split Food=61.10 --split Home=22.50 => 83.60 €, which is 3.60 € more
            A exits 2: add Money 90 --split Food=61.10 --split Home=22.50 => 6.40 € less
            A exits 2: add Money 90 --split Food --split Home => Only one part can take the rest
            A exits 2: add Money /90 --split Food=50 --split Home => Only spending or a refund
            A: list --json => "entries": \[ \])x");
        row("a refund reduces each of its labels", R"x(
            A: add Money 100 --split Food=70 --split Home=30
            A: add Money -10 --split Food=4 --split Home=6
            A: stats Money --label Home => 24.00 Income \()x");
        row("the parts of a refund can have its sign", R"x(
            A: add Money -20 --split Food=-15.50 --split Home
            A: show NEWEST => Parts: Food -15.50 · Home -4.50
            A: stats Money --label Home => -4.50 Income)x");
        row("an unrelated row takes no part of a receipt", R"x(
            A: add Money 30 --label Food --at 2026-02-11 --note Rewe
            A: add Money 20 --label Home --at 2026-02-11 --note Rewe
            file bank.csv: Date,Description,Amount (EUR)|2026-02-12,REWE 1,-50.00|2026-02-15,Luigi,-20.00
            A: import FOLDER/bank.csv --tracker Money --accept --pairs confirm
            A: stats Money => 70.00 Income)x");
        row("the note distinguishes the transfers of a payee from its payments", R"x(
            file jan.csv: Date,Payee,Memo,Amount (EUR)|2026-01-02,Bank,Cash withdrawal,-100.00|2026-01-03,Shop,Food,-30.00|2026-01-04,Shop,Cashback,-50.00|2026-01-30,Bank,Fee,-6.90
            file feb.csv: Date,Payee,Memo,Amount (EUR)|2026-02-02,Bank,Cash withdrawal,-100.00|2026-02-03,Shop,Food,-33.00|2026-02-19,Bank,Fee,-6.90
            A: import FOLDER/jan.csv --tracker Money --accept --row 1=transfer --row 2=payment --row 3=transfer --row 4=payment
            sync
            B: import FOLDER/feb.csv --tracker Money --accept
            B: stats Money --period 2026-02 => 39.90 Income)x");
        row("a transfer is not paired with unrelated spending", R"x(
            A: add Money 50 --label Gift --at 2026-01-09 --note Present
            A: add Money 50 --label Gift --at 2026-02-09 --note Flowers
            file jan.csv: Date,Description,Amount (EUR)|2026-01-10,ATM,-50.00|2026-01-20,Other,-5.00
            file feb.csv: Date,Description,Amount (EUR)|2026-02-10,ATM,-50.00|2026-02-20,Other,-5.00
            A: import FOLDER/jan.csv --tracker Money --accept --row 1=transfer
            A: import FOLDER/feb.csv --tracker Money --accept
            A: stats Money => 110.00 Income)x");
        row("a refund is not the other side of a purchase", R"x(
            file a.csv: Date,Description,Amount (EUR)|2026-02-02,Groceries,-40.00|2026-02-06,Shoes,-59.99
            file b.csv: Date,Description,Amount (EUR)|2026-02-03,Fuel,-41.00|2026-02-04,Bakery,-3.00|2026-02-09,Bigmart refund,59.99
            A: import FOLDER/a.csv --tracker Money --accept
            A: import FOLDER/b.csv --tracker Money --accept --set received=refund
            A: list => ^(?!.*transfer))x");
        row("a rule repeats a transfer and a split", R"x(
            A: recurring add Money 200 --on 1 --from 2026-02-01 --as transfer --note Savings
            A: recurring add Money 950 --on 1 --from 2026-02-01 --split Rent=800 --split Heating --note Flat
            sync
            B: due add --all
            B: stats Money => 950.00 Income \(
            B: stats Money --label Heating => 150.00 Income \()x");
        for (const char *move :
             {"export FOLDER/all.csv", "export FOLDER/all.json", "export FOLDER/all.csv --spreadsheet"}) {
            row(move,
                qPrintable(QString::fromUtf8(R"x(
                A: add Money 83.60 --split Food=61.10 --split Home --at "2026-02-14 10:00"
                A: add Money 500 --as transfer --at "2026-02-15 10:00"
                A: add Money /300 --as transfer --at "2026-02-16 10:00"
                A: %1
                A: import %2 --accept
                A: list --json => ^(?!(.*clientEntryId){4})
                lose all data
                A: import %2 --accept
                A: list => 300.00 € .incoming transfer.*500.00 € .outgoing transfer.*83.60 €
            A: show @Food => Parts: Food 61.10 · Home 22.50 Sync)x")
                               .arg(QString::fromUtf8(move), QString::fromUtf8(move).section(u' ', 1, 1))));
        }
        row("a merge and a backup keep transfers and splits", R"x(
            A: add Money 83.60 --split Food=61.10 --split Home --at 2026-02-14
            A: add Money 500 --as transfer --at 2026-02-15
            A: tracker add Home --template money --field Amount:EUR:2 --field Income:EUR:2
            A: tracker merge Money Home
            A: backup FOLDER/all.daybook
            lose all data
            A: restore FOLDER/all.daybook --from-other-account
            A: list Home => 500.00 € .outgoing transfer.*83.60 €
            A: show @Food => Parts: Food 61.10 · Home 22.50 Sync)x");
        row("a joined payment has the amount of its row and the typed texts", R"x(
            file bank.csv: Date,Description,Amount (EUR)|2026-02-16,RISTORANTE ROMA,-58.00|2026-02-17,BAKERY,-3.00
            A: import FOLDER/bank.csv --tracker Money --accept
            A: add Money 40 --label Dining --note Birthday --at 2026-01-30
            A: join @Birthday @ROMA => 58.00 € in Money on Fri 2026-01-30
            sync
            B: import FOLDER/bank.csv --tracker Money --accept
            sync
            AB: list => ^(?!.*ROMA).*58.00 € .Dining. Birthday$
            A: add Money /3 --note Back
            A exits 2: join @Back @BAKERY => mark both as a transfer)x");
        row("typed parts are joined with their row", R"x(
            file bank.csv: Date,Description,Amount (EUR)|2026-02-16,BIGMART,-86.50|2026-02-17,BAKERY,-3.00
            A: import FOLDER/bank.csv --tracker Money --accept
            A: add Money 61.10 --label Food --note Fruit --at 2026-02-01
            A: add Money 22.50 --label Home --note Soap --at 2026-02-01
            A: join @Fruit @Soap @BIGMART
            A: show @Soap => Parts: Food 61.10 · Home 22.50 · no label 2.90
            A: stats Money => 89.50 Income \()x");
    }

    void followsScript()
    {
        QFETCH(const QString, script);
        const QByteArray failure = ScriptRunner().run(script);
        QVERIFY2(failure.isEmpty(), failure.constData());
    }
};

DAYBOOK_TEST(TestPayments)

} // namespace daybook::tst_payments

#include "tst_payments.moc"
