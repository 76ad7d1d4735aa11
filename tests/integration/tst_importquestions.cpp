#include "tests/integration/scriptrunner.h"
#include "tests/support/testing.h"

namespace daybook::tst_importquestions {

/// Tests that an import is right or asks. See ScriptRunner for the language of the scripts.
class TestImportQuestions : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void followsFormat_data()
    {
        QTest::addColumn<QString>("script");
        row("NONREF is no id", R"x(
            B: import CASES/camt-nonref-january.xml --template money --accept => added: 3,
            B: import CASES/camt-nonref-february.xml => added: 3, changed: 0,
            B: import CASES/camt-nonref-january.xml => added: 0, changed: 0, duplicates: 3,
            B: stats Money --json => "spending": 1467.1,)x");
        row("each statement numbers its rows from the start", R"x(
            file 1.ofx: <OFX><CURDEF>USD<STMTTRN><DTPOSTED>20260102<TRNAMT>-650<FITID>1<NAME>Rent</STMTTRN><STMTTRN><DTPOSTED>20260110<TRNAMT>-31<FITID>2<NAME>Grocer</STMTTRN></OFX>
            file 2.ofx: <OFX><CURDEF>USD<STMTTRN><DTPOSTED>20260202<TRNAMT>-650<FITID>1<NAME>Rent</STMTTRN><STMTTRN><DTPOSTED>20260211<TRNAMT>-48<FITID>2<NAME>Garage</STMTTRN></OFX>
            B: import FOLDER/1.ofx --template money --accept => added: 2,
            B: import FOLDER/2.ofx => added: 2, changed: 0,
            B: import FOLDER/2.ofx => added: 0, changed: 0, duplicates: 2,
            B: stats Money --json => "spending": 1379,)x");
        row("the next statement has the ids and the payees of the previous one", R"x(
            file 1.ofx: <OFX><CURDEF>USD<STMTTRN><DTPOSTED>20260101<TRNAMT>-650<FITID>1<NAME>Rent</STMTTRN><STMTTRN><DTPOSTED>20260102<TRNAMT>-31<FITID>2<NAME>Grocer</STMTTRN><STMTTRN><DTPOSTED>20260103<TRNAMT>-20<FITID>3<NAME>Phone</STMTTRN></OFX>
            file 2.ofx: <OFX><CURDEF>USD<STMTTRN><DTPOSTED>20260201<TRNAMT>-650<FITID>1<NAME>Rent</STMTTRN><STMTTRN><DTPOSTED>20260202<TRNAMT>-48<FITID>2<NAME>Grocer</STMTTRN><STMTTRN><DTPOSTED>20260203<TRNAMT>-20<FITID>3<NAME>Phone</STMTTRN></OFX>
            B: import FOLDER/1.ofx --template money --accept => added: 3,
            B: delete NEWEST
            B: import FOLDER/2.ofx => added: 3, changed: 0,
            B: import FOLDER/2.ofx => added: 0, changed: 0,
            B: import FOLDER/1.ofx => added: 0, changed: 0,
            B: stats Money --json => "spending": 1399,)x");
        row("a line of text can be a remark or a header", R"x(
            file 1.csv: Date,Pulse|2026-02-03,72|2026-02-04,71||When,Waist|2026-02-09,82|2026-02-10,83
            B exits 2: import FOLDER/1.csv --accept => When,Waist.*Nothing was imported.*text-lines=remark.*text-lines=header
            B: import FOLDER/1.csv --accept --set text-lines=header => added: 4,
            B: list Waist --json => 83.*82
            A exits 4: import FOLDER/1.csv --accept --set text-lines=remark => added: 4,
            A: list Pulse --json => 83.*82.*71.*72)x");
        row("a second table follows without an empty line", R"x(
            file 1.csv: Date,Pulse|2026-02-03,72|2026-02-04,71|When,Waist|2026-02-09,82|2026-02-10,83
            B exits 2: import FOLDER/1.csv --accept => When,Waist.*Nothing was imported.*text-lines=header
            B: import FOLDER/1.csv --accept --set text-lines=header => added: 4,
            B: list Waist --json => 83.*82)x");
        row("a second table has no name for its dates", R"x(
            file 1.csv: Date,Pulse|2026-02-03,72|2026-02-04,71||,Waist|2026-02-09,82|2026-02-10,83
            file 2.csv: Date,Steps|2026-02-03,7200||,on holiday|2026-02-09,8200
            B exits 2: import FOLDER/1.csv --accept => ,Waist.*Nothing was imported.*text-lines=header
            B: import FOLDER/1.csv --accept --set text-lines=header => added: 4,
            B: list Waist --json => 83.*82
            B: import FOLDER/2.csv --accept => added: 2,)x");
        row("a header excludes UTC", R"x(
            file 1.csv: Time (not UTC),Pulse|2026-02-03 08:00,72
            file 2.csv: Times are local and not in UTC||Time,Waist|2026-02-04 09:00,82
            file 3.csv: Time (UTC),Steps|2026-02-03 08:00,7200
            B: import FOLDER/1.csv --accept => ^added: 1,(?!.*converted to local)
            B: import FOLDER/2.csv --accept => ^added: 1,(?!.*converted to local)
            B: import FOLDER/3.csv --accept => ^added: 1,.*converted to local)x");
        row("each abbreviation has its own zone", R"x(
            file 1.csv: Time,Pulse|2026-02-03 08:00 CST,72|2026-02-09 08:00 IST,71|2026-02-11 08:00,70
            file 2.csv: Time,Pulse|2025-07-03 08:00 CDT,69|2025-07-09 08:00 AST,68
            B exits 2: import FOLDER/1.csv --accept --set zone=CST=America/Chicago => --set zone=IST=Asia/Kolkata
            B: import FOLDER/1.csv --accept --set zone=CST=America/Chicago --set zone=IST=Asia/Kolkata
            B: list --json => 02-11T08:00:00(?!-06|\+05:30).*02-09T08:00:00\+05:30.*02-03T08:00:00-06:00
            B exits 2: import FOLDER/2.csv => .AST. stand for
            B: import FOLDER/2.csv --accept --set zone=AST=Asia/Riyadh
            B: list --json => 07-09T08:00:00\+03:00.*07-03T08:00:00-05:00
            B: import FOLDER/1.csv --undo
            B: import FOLDER/1.csv --accept --set zone=Asia/Shanghai
            B: list --json => 02-03T08:00:00\+08:00)x");
        row("times are fractions of a day", R"x(
            file 1.csv: Date,Time,Pulse|2026-02-03,0.3125,72|2026-02-04,0.354,71|2026-02-05,0.25,70
            B exits 2: import FOLDER/1.csv --accept => fractions of a day.*--role 2=time-of-day
            B: import FOLDER/1.csv --accept --role 2=time-of-day => added: 3,
            B: list --json => 02-05T06:00:00.*02-04T08:30:00.*02-03T07:30:00
            B: import FOLDER/1.csv => added: 0, changed: 0, duplicates: 3,)x");
        row("a bank corrects and withdraws payments", R"x(
            sign in B
            A: import CASES/ofx-original.ofx --template money --accept => added: 2,
            A exits 2: import CASES/ofx-corrections.ofx => replaces the payment .*HOTEL.*Nothing was imported
            A: import CASES/ofx-corrections.ofx --similar update => added: 1, changed: 2,
            sync
            AB: import CASES/ofx-original.ofx => added: 0, changed: 0,
            AB: import CASES/ofx-corrections.ofx => added: 0, changed: 0,
            AB: stats Money --json => "spending": 120,
            A: import CASES/ofx-corrections.ofx --undo
            A: stats Money --json => "spending": 140,)x");
        row("the corrections are imported first", R"x(
            B: import CASES/ofx-corrections.ofx --template money --accept => added: 1,
            B: import CASES/ofx-original.ofx => added: 0,
            B: stats Money --json => "spending": 120,)x");
        row("OFX names its characters", R"x(
            B: import CASES/ofx-charset.ofx --accept
            B: import CASES/ofx-zone-and-references.ofx
            B: list --json => Żabka Łódź
            B: list --json => Café Müller)x");
        row("an authorization and a second copy are no payments", R"x(
            A: import CASES/paypal-authorization.csv --accept => added: 1,
            B: import CASES/same-member-name.zip --template money --accept => added: 2,)x");
        row("a quoted note spans lines", R"x(
            B: import CASES/note-with-lines.csv --template weight --accept => added: 3,.*quoted text in line 2
            B: list --json => Plan:\\r\\n2026-06-01, 75, goal)x");
        row("workbooks", R"x(
            B: import CASES/escaped-line-break.xlsx --accept => added: 2,
            B: list --json => First paragraph.\\n\\nSecond paragraph.*line one\\r\\nline two
            B exits 4: import CASES/error-cell.ods --accept => invalid value: Err:502.*added: 2,
            A: import CASES/hidden-sheet.ods --accept => added: 2,
            B: import CASES/three-dollars.xlsx --accept => amount, USD.*amount, CAD.*amount, MXN)x");
        row("the encoding is asked once", R"x(
            file 1.csv: Date;Text;Amount (EUR)|2026-02-20;Kiosk;-2
            B exits 2: import CASES/account-windows-1250.csv --accept => Nothing was imported.*encoding=windows-1250 \(Pečivo
            B: import CASES/account-windows-1250.csv --accept --set encoding=windows-1250 => added: 3,
            B: import FOLDER/1.csv => added: 1,
            B: import CASES/account-windows-1250.csv => added: 0, changed: 0, duplicates: 3,)x");
    }

    void followsFormat() { runScript(); }

    void followsDestination_data()
    {
        QTest::addColumn<QString>("script");
        row("a later file names another drug", R"x(
            file 1.csv: Date,Medication,Dose|2026-02-13,Aspirin,1|2026-02-14,Aspirin,1
            file 2.csv: Date,Medication,Dose|2026-02-20,Ibuprofen,2|2026-02-20,Aspirin,1|2026-02-21,Ibuprofen,2
            B: import FOLDER/1.csv --accept --template medication => added: 2,
            B exits 2: import FOLDER/2.csv --accept => Ibuprofen.*own tracker.*Nothing was imported
            B: import FOLDER/2.csv --accept --role 2=tracker => added: 3,
            B: list Ibuprofen --json => 2026-02-21.*2026-02-20)x");
        row("a journal with weather", R"x(
            B exits 2: import CASES/journal-with-weather.json --template journal --accept => --role 1=time \(creationDate: 2026.*sunriseDate
            B: import CASES/journal-with-weather.json --template journal --accept --role 1=time --field Mood=none => added: 5,
            B: list --json => "note": "Baked bread.",
            B: list --json => 2026-02-13T21:15:00\+01:00)x");
        row("an unmeasured night", R"x(
            file 1.csv: Night,Slept|2026-03-01,0:00|2026-03-02,7:00
            B: import CASES/sleep-unmeasured-nights.csv --template sleep --accept --field Duration=2 => added: 3,.*line 3: no values
            B: import FOLDER/1.csv --tracker Sleep --accept => added: 1,
            B: stats Sleep => overall 4 7:00 )x");
        row("an unmeasured night goes to a plain tracker", R"x(
            file 1.csv: Date,Sleep|2026-03-01,7:10|2026-03-02,0:00|2026-03-03,6:50
            file 2.csv: Date,Sleep|2026-03-04,0:00|2026-03-05,7:00
            B exits 2: import FOLDER/1.csv --accept => Line 3 has 0.*word=2:0=none.*word=2:0=0
            B: import FOLDER/1.csv --accept --set word=2:0=none => added: 2,
            B: import FOLDER/2.csv => added: 1,
            B: stats Sleep => overall 3 7:00 6:50
            A: import FOLDER/1.csv --accept --set word=2:0=0 => added: 3,
            A: stats Sleep => overall 3 4:40 0:00)x");
        row("the start of a night has two columns", R"x(
            file 1.csv: Date,Bedtime,Duration|2026-03-02,00:30,7:00|2026-03-02,23:00,8:00
            file 2.csv: Day,Bedtime,Duration|2026-03-10,23:00,8:00|2026-03-11,00:30,7:00
            B: import FOLDER/1.csv --accept --template sleep => added: 2,
            B: list --json => 03-03T07:00:00.*03-02T07:30:00
            A: import FOLDER/2.csv --accept --template sleep => added: 2,
            A: list --json => "date": "2026-03-11".*25200.*"date": "2026-03-10".*28800)x");
        row("drugs go to a plain tracker", R"x(
            file 1.csv: Date,Medication,Dose|2026-02-13,Aspirin,100|2026-02-14,Ibuprofen,400|2026-02-15,Aspirin,100
            B exits 2: import FOLDER/1.csv --accept => Aspirin, Ibuprofen.*own tracker.*--role 2=tracker
            B: import FOLDER/1.csv --accept --role 2=tracker => added: 3,.*Dose .Aspirin..: 2 entries.*Dose .Ibuprofen..: 1 entry
            A: tracker add Pills
            A: import FOLDER/1.csv --accept --tracker Pills --field Value=3 --role 2=tracker => added: 3,.*Pills .Aspirin..: 2 entries
            A: import FOLDER/1.csv --accept --tracker Pills --field Value=3 --role 2=tracker => added: 0, changed: 0, duplicates: 3,
            B: import FOLDER/1.csv => added: 0, changed: 0, duplicates: 3,)x");
        row("a filled tank is the opposite of Not full", R"x(
            file 1.csv: Date,Odometer (km),Fuel (L),Cost,Brim|2026-01-14,1000,38,60,x|2026-01-27,1500,10,17,|2026-02-13,1800,42,71,x
            AB: tracker add Car --template car
            A: import CASES/fuel-full-tank-column.csv --tracker Car --accept => Not full .*: 1 in total
            A: stats Car => Economy.* 6.50? 6.50?
            B exits 2: import FOLDER/1.csv --tracker Car --accept => Add --field 'Not full=5'
            B exits 2: import FOLDER/1.csv --tracker Car --accept --field "Not full=5" => --set ticks=5=reverse
            B: import FOLDER/1.csv --tracker Car --accept --field "Not full=5" --set ticks=5=reverse => Not full .*: 1 in total)x");
        row("a note without a weight", R"x(
            B: import CASES/weight-note-only-row.csv --template weight --accept => added: 3,
            B: list --search swimming --json => "date": "2026-02-14")x");
        row("a currency is missing or has another name", R"x(
            file 1.csv: Date,Text,Amount|2026-02-13,Grocer,-26.80
            file 2.csv: Date,Text,Amount,Currency|2026-02-20,Kiosk,-3.20,Franken
            B exits 2: import FOLDER/1.csv --template money --accept => names no currency.*--set currency=USD
            B: import FOLDER/1.csv --template money --accept --set currency=CHF => amount, CHF
            B exits 2: import FOLDER/2.csv --tracker Money --accept => .Franken. stand for.*--role 4=ignore \(CHF\)
            B: import FOLDER/2.csv --tracker Money --accept --role 4=ignore
            B: stats Money --json => "spending": 30,)x");
        row("a closing balance in another language", R"x(
            file 1.csv: Data,Texto,Valor|2026-01-31,Saldo Anterior,20|2026-02-02,Padaria,-5|2026-02-03,Mercado,-7|2026-02-04,Banca,-1|2026-02-28,S A L D O,7
            B: tracker add Money --template money
            B: import FOLDER/1.csv --tracker Money --accept => added: 3,.*line 6: total or balance)x");
    }

    void followsDestination() { runScript(); }

private:
    static void row(const char *name, const char *script)
    {
        QTest::newRow(name) << QString::fromUtf8(script);
    }

    static void runScript()
    {
        QFETCH(QString, script);
        const QByteArray failure = ScriptRunner().run(script);
        QVERIFY2(failure.isEmpty(), failure.constData());
    }
};

DAYBOOK_TEST(TestImportQuestions)

} // namespace daybook::tst_importquestions

#include "tst_importquestions.moc"
