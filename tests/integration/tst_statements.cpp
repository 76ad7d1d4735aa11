#include "tests/integration/scriptrunner.h"
#include "tests/support/testing.h"

namespace daybook::tst_statements {

using namespace Qt::StringLiterals;

/// Tests transfers, split payments and the user's decisions in the import of bank statements. See
/// ScriptRunner for the language of the scripts.
class TestStatements : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void countsTransfersOnNeitherSide_data()
    {
        QTest::addColumn<QString>("script");
        row("the card follows the account", R"x(
            B: import FOLDER/account.csv OPTIONS
            B exits 2: import FOLDER/card.csv OPTIONS --pairs confirm => transfer 3: .*REPAYMENT.* other side .*CARD BILL.*--transfers confirm
            B: import FOLDER/card.csv OPTIONS --transfers confirm => added: 3, changed: 1,.*163.50 spent, \S*0.00 received
            B: stats Money --json => "income": 0,.*"spending": 903.5,
            B: import FOLDER/account.csv => added: 0, changed: 0, duplicates: 2,.*740.00 spent
            B: import FOLDER/card.csv => added: 0, changed: 0, duplicates: 3,.* \S*0.00 received
            B: import FOLDER/card.csv --undo => Deleted 3 entries. Reverted 1 entry
            B: stats Money --json => "spending": 903.5,
            B: import FOLDER/account.csv --undo => Deleted 2 entries)x");
        row("the account follows the card, whose repayment was taken for income", R"x(
            B: import FOLDER/card.csv OPTIONS --set received=income
            B: import FOLDER/account.csv OPTIONS --transfers confirm => added: 2, changed: 1,
            B: stats Money --json => "income": 0,.*"spending": 903.5,
            B: import FOLDER/account.csv --undo
            B: stats Money --json => "income": 163.5,.*"spending": 163.5,)x");
        row("the answer Transfer stores one", R"x(
            B exits 2: import FOLDER/card.csv OPTIONS => --row 3=transfer \(Transfer\)
            B: import FOLDER/card.csv OPTIONS --row 3=transfer => added: 3,
            B exits 2: import FOLDER/account.csv OPTIONS => transfer 2: .* other side
            B: import FOLDER/account.csv OPTIONS --transfers confirm => added: 2, changed: 0,
            B: stats Money --json => "income": 0,.*"spending": 903.5,)x");
        row("the card has a tracker of its own", R"x(
            A: tracker add Card --template money
            sync
            B: import FOLDER/account.csv OPTIONS
            B: import FOLDER/card.csv --tracker Card --accept --set signs=reverse --transfers confirm => changed: 1,
            B: stats Money --json => "spending": 740,
            B: stats Card --json => "spending": 163.5,)x");
        row("one file has both accounts", R"x(
            file 1.csv: Date,Account,Text,Amount|2026-02-02,Checking,Rent,-740|2026-02-03,Checking,Out,-200|2026-02-04,Savings,In,200
            B exits 2: import FOLDER/1.csv OPTIONS --role 2=account => transfer 2: .* other side
            B: import FOLDER/1.csv OPTIONS --role 2=account --transfers confirm => added: 3, changed: 0,
            B: stats Money --json => "income": 0,.*"spending": 740,)x");
        row("a rejected offer is not repeated", R"x(
            B: import FOLDER/account.csv OPTIONS
            B: import FOLDER/card.csv OPTIONS --row 3=transfer --transfers confirm --set separate=3 => ; rejected
            B: import FOLDER/card.csv => added: 0, changed: 0,
            B: import FOLDER/account.csv => added: 0, changed: 0,
            B: stats Money --json => "spending": 1067,)x");
        row("a refund is not the other side of its purchase", R"x(
            file 1.csv: Date,Text,Amount|2026-01-20,SHOES,-70|2026-01-22,SHOES,70|2026-01-30,BIGMART 17,-25
            file 2.csv: Date,Text,Amount|2026-02-03,REFUND BIGMART,25|2026-02-09,KIOSK,-4
            B: import FOLDER/1.csv OPTIONS --set received=refund => added: 3,
            B: import FOLDER/2.csv --set received=refund => added: 2, changed: 0,)x");
        row("words skip money sent, also in later files", R"x(
            file 1.csv: Booked,Text,Amount|2026-03-02,FLAT RENT,-740.00|2026-03-24,CARD BILL MARCH,-99.00
            B: import FOLDER/account.csv OPTIONS --set "transfer=card bill" => 740.00 spent.*skipped as transfers: 1 sent, 0 received
            B: import FOLDER/1.csv => added: 1,.*skipped as transfers: 1 sent
            B: stats Money --json => "spending": 1480,)x");
        row("skipped money is not called received", R"x(
            B: import FOLDER/account.csv OPTIONS --set transfer=savings => No new row has the words
            B: import FOLDER/card.csv OPTIONS --set transfer=repayment => \S*0.00 received.*CARD BILL FEBRUARY. still counts)x");
        row("words with an account number skip only that account", R"x(
            file 1.csv: Date,Text,Amount|2026-01-02,ORDER DE89370400440532013000,-900|2026-01-03,ORDER DE02120300000000202051,-200
            B: import FOLDER/1.csv OPTIONS --set "transfer=order DE02120300000000202051" => added: 1,
            B: stats Money --json => "spending": 900,)x");
        row("a number that recurs tells savings from rent", R"x(
            file 1.csv: Date,Text,Amount|2026-01-02,ORDER 11112222,-900|2026-01-03,ORDER 33334444,-200
            file 2.csv: Date,Text,Amount|2026-02-02,ORDER 11112222,-900|2026-02-03,ORDER 33334444,-250
            B: import FOLDER/1.csv OPTIONS --row 2=transfer --row 1=payment
            B: import FOLDER/2.csv => transfer 2: .* like
            B: stats Money --json => "spending": 1800,)x");
        row("a correction wins on the other device", R"x(
            file 1.csv: Date,Text,Amount|2026-01-10,ATM 0110,-100|2026-01-11,KIOSK,-3
            file 2.csv: Date,Text,Amount|2026-02-10,ATM 0210,-60
            file 3.csv: Date,Text,Amount|2026-03-10,ATM 0310,-80
            A: import FOLDER/1.csv OPTIONS --row 1=transfer
            A: import FOLDER/2.csv --dry-run => transfer 1: .*ATM 0210' like .*ATM 0110
            A: import FOLDER/2.csv --row 1=payment
            sync
            B: import FOLDER/3.csv => ^(?!.*transfer 1)
            B: stats Money --json => "spending": 143,)x");
        row("spending that nobody has decided on is no correction", R"x(
            file 1.csv: Date,Text,Amount|2026-01-10,ATM 0110,-100
            file 2.csv: Date,Text,Amount|2026-02-10,ATM 0210,-60
            file 3.csv: Date,Text,Amount|2026-03-10,ATM 0310,-80
            B: import FOLDER/2.csv OPTIONS
            B: import FOLDER/1.csv --row 1=transfer
            B: import FOLDER/3.csv => transfer 1:
            B: stats Money --json => "spending": 60,)x");
        row("an offline import of the same row does not silently revert a transfer", R"x(
            A: import FOLDER/account.csv OPTIONS
            B: import FOLDER/account.csv OPTIONS --row 2=transfer
            A: sync
            B exits 4: sync
            B: stats Money --json => "spending": 740,)x");
        row("the other side from an offline device is offered after the sync", R"x(
            A: import FOLDER/account.csv OPTIONS
            B: import FOLDER/card.csv OPTIONS --row 3=transfer
            sync
            AB: stats Money => Entry of 2026-02-24: This may be a transfer, with the 163.50 .* other side.* --as transfer
            A: edit @BILL --as transfer
            sync
            AB: stats Money => ^(?!.*other side)
            AB: stats Money --json => "spending": 903.5,)x");
        row("the other side is offered in another tracker, but only once", R"x(
            A: tracker add Card --template money
            sync
            A: import FOLDER/account.csv OPTIONS
            B: import FOLDER/card.csv --tracker Card --accept --set signs=reverse --row 3=transfer
            sync
            AB: stats Money => may be a transfer
            A: edit @BILL --confirm
            sync
            AB: stats Money => ^(?!.*other side)
            AB: stats Money --json => "spending": 903.5,)x");
        row("spending and income from offline devices are offered after the sync", R"x(
            A: import FOLDER/account.csv OPTIONS
            B: import FOLDER/card.csv OPTIONS --set received=income
            sync
            AB: stats Money => Entry of 2026-02-24: This may be a transfer
            A: edit @BILL --as transfer
            A: stats Money => may be a transfer
            A: edit @REPAYMENT --as transfer
            sync
            AB: stats Money => ^(?!.*other side)
            AB: stats Money --json => "income": 0,.*"spending": 903.5,)x");
        row("spending and income that the user has kept apart are not offered again", R"x(
            A: import FOLDER/account.csv OPTIONS
            sync
            B: import FOLDER/card.csv OPTIONS --set received=income --transfers confirm --set separate=3 => ; rejected
            sync
            AB: stats Money => ^(?!.*other side)
            AB: stats Money --json => "income": 163.5,.*"spending": 1067,)x");
        row("a salary and a rent of one file are no transfer", R"x(
            file 1.csv: Date,Text,Amount|2026-01-10,WAGES,480|2026-01-11,LANDLORD,-480|2026-01-12,KIOSK,-3
            B: import FOLDER/1.csv OPTIONS --set received=income
            sync
            AB: stats Money => ^(?!.*other side))x");
        row("a bill that is paid from savings is no other side", R"x(
            file 1.csv: Date,Text,Amount|2026-01-10,FROM SAVINGS,480|2026-01-11,GARAGE,-480|2026-01-12,KIOSK,-3
            B: import FOLDER/1.csv OPTIONS --row 1=transfer
            sync
            AB: stats Money => ^(?!.*other side)
            AB: stats Money --json => "spending": 483,)x");
        row("a savings account keeps its signs, but another bank is questioned", R"x(
            file 1.csv: Date,Text,Amount|2026-01-03,DEPOSIT,200|2026-01-17,DEPOSIT,50|2026-01-20,FEE,-1
            file 2.csv: Date,Text,Amount|2026-02-03,DEPOSIT,200|2026-02-17,DEPOSIT,50|2026-02-20,FEE,-1
            file 3.csv: Date,Text,Amount|2026-03-03,FEE,2|2026-03-17,KIOSK,5|2026-03-20,BAKERY,3
            B: import FOLDER/1.csv OPTIONS --row 1=transfer
            B: import FOLDER/2.csv => added: 3,
            B exits 2: import FOLDER/3.csv => Which sign
            B: stats Money --json => "income": 0,.*"spending": 2,)x");
        row("a transfer is known by its id and in another format", R"x(
            file 1.csv: Date,Text,Amount,Transaction ID|2026-01-10,ATM,-100,a1|2026-01-11,KIOSK,-3,a2
            file 2.csv: Date,Text,Amount,Transaction ID|2026-01-10,ATM,-120,a1|2026-01-11,KIOSK,-3,a2
            file 3.csv: Day,Description,Amount|2026-01-10,ATM,-120|2026-01-11,KIOSK,-3
            B: import FOLDER/1.csv OPTIONS --role 4=id --row 1=transfer
            sync
            A: import FOLDER/1.csv => added: 0, changed: 0, duplicates: 2,
            A: import FOLDER/2.csv --similar update => added: 0, changed: 1,
            A: import FOLDER/3.csv OPTIONS => added: 0, changed: 0, duplicates: 2,
            A: stats Money --json => "spending": 3,)x");
    }

    void countsTransfersOnNeitherSide() { runScript(); }

    void pairsWholePayments_data()
    {
        QTest::addColumn<QString>("script");
        row("parts that were typed separately", R"x(
            file 1.csv: Date,Description,Amount|2026-02-16,BIGMART 0417,-83.60|2026-02-18,NEWSAGENT,-2.90
            file 2.csv: Date,Description,Amount|2026-03-16,BIGMART 0417,-10
            B: add Money 61.10 --label Food --note Bigmart --at 2026-02-14
            B: add Money 22.50 --label Home --note Bigmart --at 2026-02-14
            sync
            B exits 2: import FOLDER/1.csv OPTIONS => pair 1: .*Food 61.10 \+ Home 22.50\), combined from 2 entries
            B: import FOLDER/1.csv OPTIONS --pairs confirm => added: 1, changed: 1,
            sync
            AB: stats Money --json => "spending": 86.5,
            B: stats Money => Food 1 61.10 .*Home 1 22.50 .* 2.90
            A: import FOLDER/1.csv => added: 0, changed: 0, duplicates: 2,
            A: import FOLDER/2.csv --dry-run --json => "label": "",
            B: import FOLDER/1.csv --undo
            sync
            AB: list --plain => ^(synced 2026-02-14 (61.10|22.50) \S+ Money [^0-9]*){2}$)x");
        row("the bank has another amount, and one part is near it", R"x(
            file 1.csv: Date,Description,Category,Amount|2026-02-16,BIGMART 0417,Shopping,-85.00
            B: add Money 70 --label Food --note Bigmart --at 2026-02-14
            B: add Money 13.60 --label Home --note Bigmart --at 2026-02-14
            B: import FOLDER/1.csv OPTIONS --pairs confirm => added: 0, changed: 1,
            B: stats Money => ^(?!.*Shopping).*Food 1 70.00 .*Home 1 13.60 .* 1.40)x");
        row("the parts have different notes, and another purchase has its own row", R"x(
            file 1.csv: Date,Description,Amount|2026-02-16,BIGMART,-83.55|2026-02-16,CAFE,-4.20
            B: add Money 61.10 --label Food --note Vegetables --at 2026-02-14
            B: add Money 4.20 --note Coffee --at 2026-02-14
            B: add Money 22.45 --label Home --note Lamp --at 2026-02-14
            B: add Money 9 --note Market --at 2026-02-14
            B: import FOLDER/1.csv OPTIONS --pairs confirm => added: 0, changed: 2,
            B: stats Money --json => "spending": 96.75,)x");
        row("a rejected pair keeps the parts, and its row gets neither label", R"x(
            file 1.csv: Date,Description,Amount|2026-02-16,BIGMART 0417,-83.60
            B: add Money 61.10 --label Food --note Bigmart --at 2026-02-14
            B: add Money 22.50 --label Home --note Bigmart --at 2026-02-14
            B: import FOLDER/1.csv OPTIONS --pairs keep-both => added: 1, changed: 0,
            B: stats Money => Food 1 61.10 .*Home 1 22.50 )x");
    }

    void pairsWholePayments() { runScript(); }

    void appliesDecisionsOnRows_data()
    {
        QTest::addColumn<QString>("script");
        row("a label applies to its counterparty", R"x(
            file 1.csv: Date,Text,Amount|2026-01-02,ORDER DE89370400440532013000,-900|2026-01-03,ORDER DE02120300000000202051,-40|2026-02-02,ORDER DE89370400440532013000,-900
            file 2.csv: Date,Text,Amount|2026-03-02,ORDER DE89 3704 0044 0532 0130 00,-900|2026-03-03,ORDER DE02120300000000202051,-40
            B: import FOLDER/1.csv OPTIONS --label 1=Rent
            B: import FOLDER/2.csv
            B: stats Money => Rent 3 2,?700.00 )x");
        row("a row stays left out on every device until the user keeps it", R"x(
            file 1.csv: Booked,Text,Amount|2026-02-24,CARD BILL FEBRUARY,-163.50|2026-03-02,FLAT RENT,-740.00
            A: import FOLDER/account.csv OPTIONS --row 2=skip => added: 1,.*line 3: left out
            sync
            B: import FOLDER/1.csv => added: 1,.*740.00 spent.*line 2: left out
            B: import FOLDER/1.csv --row 1=keep => added: 1,
            B: stats Money --json => "spending": 1643.5,)x");
        row("a wrong decision is explained", R"x(
            B exits 2: import FOLDER/account.csv OPTIONS --row 3=skip => has no row 3
            B exits 2: import FOLDER/account.csv OPTIONS --row 1=drop => expected transfer, payment, skip or keep
            B exits 2: import FOLDER/account.csv OPTIONS --label Food => the number of a row
            B: import FOLDER/account.csv OPTIONS
            B: import FOLDER/account.csv --row 2=transfer => changed: 0,.*Row 2 has an entry already)x");
    }

    void appliesDecisionsOnRows() { runScript(); }

    void keepsQuarterOfHousehold_data()
    {
        QTest::addColumn<QString>("first"); // The import that starts each month: a device and a statement.
        QTest::addColumn<QString>("second");
        QTest::addColumn<bool>("isOffline"); // The devices sync only at the end of a month.
        QTest::newRow("account first") << u"A account"_s << u"B card"_s << false;
        QTest::newRow("card first") << u"A card"_s << u"B account"_s << false;
        QTest::newRow("account first, offline") << u"B account"_s << u"A card"_s << true;
        QTest::newRow("card first, offline") << u"B card"_s << u"A account"_s << true;
    }

    void keepsQuarterOfHousehold()
    {
        QFETCH(const QString, first);
        QFETCH(const QString, second);
        QFETCH(const bool, isOffline);
        const QStringList account{u"2026-01-01,SALARY ACME JANUARY,3000.00"_s,
                                  u"2026-01-02,STANDING ORDER DE89370400440532013000 REF 81000123,-900.00"_s,
                                  u"2026-01-03,STANDING ORDER DE02120300000000202051 REF 81000456,-200.00"_s,
                                  u"2026-01-10,ATM 10.01. MAIN STREET,-100.00"_s,
                                  u"2026-01-24,CARD BILL JANUARY,-191.90"_s,
                                  u"2026-02-01,SALARY ACME FEBRUARY,3000.00"_s,
                                  u"2026-02-02,STANDING ORDER DE89370400440532013000 REF 82000321,-900.00"_s,
                                  u"2026-02-03,STANDING ORDER DE02120300000000202051 REF 82000654,-250.00"_s,
                                  u"2026-02-12,ATM 12.02. MAIN STREET,-60.00"_s,
                                  u"2026-02-24,CARD BILL FEBRUARY,-420.15"_s,
                                  u"2026-03-01,SALARY ACME MARCH,3100.00"_s,
                                  u"2026-03-02,STANDING ORDER DE89370400440532013000 REF 83000111,-950.00"_s,
                                  u"2026-03-03,STANDING ORDER DE02120300000000202051 REF 83000222,-250.00"_s,
                                  u"2026-03-09,ATM 09.03. MAIN STREET,-80.00"_s,
                                  u"2026-03-24,CARD BILL MARCH,-93.77"_s};
        const QStringList card{
            u"2026-01-05,GREENGROCER,-58.30"_s,        u"2026-01-16,BIGMART 0417,-83.60"_s,
            u"2026-01-17,SHOE SHOP,-70.00"_s,          u"2026-01-19,REFUND SHOE SHOP,20.00"_s,
            u"2026-01-26,REPAYMENT RECEIVED,191.90"_s, u"2026-01-28,HOTEL FOR ACME,-310.00"_s,
            u"2026-02-05,GREENGROCER,-61.45"_s,        u"2026-02-16,BIGMART 0417,-48.70"_s,
            u"2026-02-25,REPAYMENT RECEIVED,420.15"_s, u"2026-03-05,GREENGROCER,-49.77"_s,
            u"2026-03-11,SHOE SHOP,-59.00"_s,          u"2026-03-18,REFUND SHOE SHOP,15.00"_s,
            u"2026-03-25,REPAYMENT RECEIVED,93.77"_s};
        const QHash<QString, QString> answers{
            {u"account1"_s, u"OPTIONS --set income=salary --label 2=Rent --row 3=transfer --row 4=transfer "
                            u"--transfers confirm"_s},
            {u"card1"_s, u"OPTIONS --set refund=shoe --label 1=Food --row 5=transfer --row 6=skip "
                         u"--pairs confirm --transfers confirm"_s},
            // Offline, neither import of January has seen the other side of the card bill.
            {u"account2"_s, isOffline ? u"--transfers confirm"_s : QString()},
            {u"card2"_s, isOffline ? u"--pairs confirm --transfers confirm"_s : u"--pairs confirm"_s}};
        QStringList lines{u"A: add Money 61.10 --label Food --note Bigmart --at 2026-01-14"_s,
                          u"A: add Money 22.50 --label Home --note Bigmart --at 2026-01-14"_s,
                          u"B: add Money 30.20 --label Food --note Bigmart --at 2026-02-14"_s,
                          u"B: add Money 18.50 --label Home --note Bigmart --at 2026-02-14"_s,
                          u"B: add Money 12.40 --label Food --note Market --at 2026-03-14"_s,
                          u"sync"_s};
        for (int month = 1; month <= 3; ++month) {
            // A statement starts on the 20th of the previous month.
            const auto isOutside = [month](const QString &line) {
                return line < u"2026-0%1-20"_s.arg(month - 1) || line >= u"2026-0%1"_s.arg(month + 1);
            };
            for (const QString &step : {first, second}) {
                const QString name = step.mid(2) + QString::number(month);
                const bool isCard = step.endsWith(u"card");
                QStringList rows = isCard ? card : account;
                rows.removeIf(isOutside);
                rows.prepend(isCard ? u"Date,Description,Amount"_s : u"Booked,Text,Amount"_s);
                lines += u"file %1.csv: %2"_s.arg(name, rows.join(u'|'));
                lines += u"%1: import FOLDER/%2.csv %3"_s.arg(step.left(1), name, answers.value(name));
                if (!isOffline || step == second)
                    lines += u"sync"_s;
            }
        }
        // January: 900 + 58.30 + 83.60 + 70 - 20. February: 900 + 61.45 + 48.70.
        // March: 950 + 49.77 + 59 - 15 + 12.40. Food: 58.30 + 61.45 + 49.77 + 61.10 + 30.20 + 12.40.
        lines += uR"x(
            AB: import FOLDER/account2.csv => added: 0, changed: 0,
            AB: import FOLDER/card2.csv => added: 0, changed: 0,
            AB: stats Money --by month --json => "income": 3000,.*"spending": 1091.9,.*"income": 3000,.*"spending": 1010.15,.*"income": 3100,.*"spending": 1056.17,
            B: stats Money => Rent 3 2,?750.00 .*Food 6 273.22 .*Home 2 41.00 )x"_s;
        const QByteArray failure = run(lines.join(u'\n'));
        QVERIFY2(failure.isEmpty(), failure);
    }

private:
    static void row(const char *name, const char *script)
    {
        QTest::newRow(name) << QString::fromUtf8(script);
    }

    /// Runs \p script for an account with the tracker Money. OPTIONS imports a new layout into that tracker.
    static QByteArray run(QString script)
    {
        script.prepend(uR"x(
            sign in B
            today is 2026-03-31
            file account.csv: Booked,Text,Amount|2026-02-02,FLAT RENT,-740.00|2026-02-24,CARD BILL FEBRUARY,-163.50
            file card.csv: Date,Description,Amount|2026-02-05,GREENGROCER,-58.30|2026-02-13,BICYCLE REPAIR,-105.20|2026-02-25,REPAYMENT RECEIVED,163.50
            A: tracker add Money --template money
            sync
            )x"_s);
        return ScriptRunner().run(
            script.replace(u"OPTIONS"_s, u"--tracker Money --accept --set signs=reverse"_s));
    }

    static void runScript()
    {
        QFETCH(const QString, script);
        const QByteArray failure = run(script);
        QVERIFY2(failure.isEmpty(), failure);
    }
};

DAYBOOK_TEST(TestStatements)

} // namespace daybook::tst_statements

#include "tst_statements.moc"
