#include "tests/integration/scriptrunner.h"
#include "tests/support/testing.h"

namespace daybook::tst_importcases {

using namespace Qt::StringLiterals;

/// Tests imports into trackers that are in use. See ScriptRunner for the language of the scripts.
class TestImportCases : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void fillsFieldsOfDestination_data()
    {
        QTest::addColumn<QString>("script");
        row("each drug gets a medication", R"x(
            file 1.csv: Date,Medication,Dose|2026-02-13 08:00,Alphazol,1|2026-02-13 12:00,Betamine,2|2026-02-14 08:05,Alphazol,1|2026-02-14 21:00,Betamine,2
            file 2.csv: Date,Medication,Dose|2026-02-15 09:00,Gammarol,3|2026-02-14 21:00,Betamine,2|2026-02-15 08:00,Alphazol,1
            A: tracker add Medication --template medication
            A: import FOLDER/1.csv --tracker Medication --accept => added: 4,
            B: import FOLDER/1.csv --template medication --accept => added: 4,
            AB: stats Alphazol --json => "exactTotal": "2"
            AB: stats Betamine --json => "exactTotal": "4"
            B: delete NEWEST
            A: import FOLDER/1.csv --tracker Medication --accept => added: 0,
            B: import FOLDER/1.csv --template medication --accept => added: 0,
            AB: import FOLDER/1.csv --accept => added: 0,
            AB: import FOLDER/2.csv --accept => added: 2,
            AB: import FOLDER/2.csv --tracker Betamine --accept => added: 0,
            AB: stats Gammarol => Last dose
            AB: stats Alphazol => Last dose)x");
        row("two drugs have the same times and doses", R"x(
            file 1.csv: Date,Medication,Dose|2026-02-13 08:00,Alphazol,1|2026-02-13 08:00,Betamine,1
            file 2.csv: Date,Medication,Dose|2026-02-13 08:00,Betamine,1|2026-02-14 08:00,Gammarol,2
            B: import FOLDER/1.csv --template medication --accept => added: 2,
            B: import FOLDER/1.csv --template medication --accept => added: 0,
            B: import FOLDER/2.csv --accept => added: 1,
            A: import FOLDER/1.csv --template medication --accept --map "Dose (Betamine)=Other" => added: 2,
            B: stats Betamine => Last dose
            B: stats Gammarol => Last dose)x");
        row("two drugs that one tracker has received are known", R"x(
            file 1.csv: Date,Medication,Dose|2026-02-13 08:00,Alphazol,1|2026-02-13 12:00,Betamine,2
            B: import FOLDER/1.csv --template medication --accept --role 2=note => added: 2,
            B: import FOLDER/1.csv --tracker Medication --accept => added: 0,
            B: tracker add Alphazol --template medication
            B: import FOLDER/1.csv --tracker Alphazol --accept => added: 0,)x");
        row("a column of unknown texts can name drugs", R"x(
            file 1.csv: Date,Lek,Dose|2026-02-13 08:00,Alphazol,1|2026-02-13 09:00,Betamine,2|2026-02-14 08:05,Alphazol,1
            file 2.csv: Date,Reason,Dose|2026-02-13 08:00,Headache,1|2026-02-13 12:00,Back,2|2026-02-14 08:05,Headache,1
            AB exits 2: import FOLDER/1.csv --template medication --accept => own tracker.*--role 2=tracker
            A: import FOLDER/1.csv --template medication --accept --role 2=tracker => added: 3,
            A: stats Alphazol --json => "exactTotal": "2"
            B: import FOLDER/2.csv --template medication --accept --role 2=note => added: 3,
            B: stats Medication --json => "exactTotal": "4")x");
        row("a score is no duration", R"x(
            file 1.csv: Date,Score,Asleep (min),Awake (min)|2026-02-14,82,450,31|2026-02-15,67,375,58
            file 2.csv: Date,Score,Asleep (min),Awake (min)|2026-02-16,90,495,22
            B: tracker add Sleep --template sleep
            B: add Sleep 7:00 --at 2026-02-01
            B exits 2: import FOLDER/1.csv --tracker Sleep --accept => Which column .*Nothing was imported. Add --field Duration=3
            B exits 2: import FOLDER/1.csv --tracker Sleep --accept --field Duration=2 => too large for hours
            B: import FOLDER/1.csv --tracker Sleep --accept --field Duration=3
            B: import FOLDER/2.csv
            B: export - --spreadsheet => Tracker,Duration,Note \S+,7:00, \S+,7:30, \S+,6:15, \S+,8:15,$)x");
        row("a template fills a new tracker", R"x(
            file 1.csv: Date,Efficiency %,Asleep (min)|2026-02-14,93,435|2026-02-15,88,390
            B: import FOLDER/1.csv --template sleep --accept => added: 2,.*daily-total.* 6:30 to 7:15
            B: import FOLDER/1.csv --template sleep => added: 0, changed: 0, duplicates: 2,)x");
        row("the stages of sleep are added", R"x(
            file 1.csv: Date,Light (s),Deep (s),Awake (s)|2026-02-14,18000,9000,600
            B: import FOLDER/1.csv --template sleep --accept --field Duration=2,3 => added: 1,.*: 7:30 )x");
        row("a night from its bedtime and its end", R"x(
            file 1.csv: Date,Bed,Wake|2026-02-03,23:10,06:40|2026-02-04,00:30,07:00
            file 2.csv: Date,Bed,Wake|2026-02-04,00:30,07:00|2026-02-05,22:00,06:15
            B exits 2: import FOLDER/1.csv --template sleep --accept => Nothing was imported.*--field Duration=2-3
            B: import FOLDER/1.csv --template sleep --accept --field Duration=2-3 => added: 2,.* 6:30 to 7:30
            B: import FOLDER/2.csv => added: 1, changed: 0, duplicates: 1,
            B: export - --spreadsheet => 06:40\S*,Sleep,7:30, .*07:00\S*,Sleep,6:30, .*06:15\S*,Sleep,8:15,$)x");
        row("a later answer replaces an earlier one", R"x(
            file 1.csv: Date,Bed,Wake,Coffees|2026-02-03,23:10,06:40,2|2026-02-04,00:30,07:00,3
            B: import FOLDER/1.csv --template sleep --accept --role 2=time-of-day --role 3=time-of-day --field Duration=2-3 => added: 2,.* 6:30 to 7:30)x");
        row("a night in which the clocks are changed", R"x(
            file 1.csv: Start,End|2026-03-28 23:10+01:00,2026-03-29 06:40+02:00|2026-03-30 00:30+02:00,2026-03-30 07:30+02:00
            A: tracker add Sleep --template sleep
            A exits 2: import FOLDER/1.csv --tracker Sleep --accept => Nothing was imported.*--field Duration=1-2
            A: import FOLDER/1.csv --tracker Sleep --accept --field Duration=1-2 => from 2026-03-29 to 2026-03-30.* 6:30 to 7:00
            A: import FOLDER/1.csv => added: 0, changed: 0, duplicates: 2,)x");
        row("two nights begin on one day", R"x(
            file 1.csv: Start,End,Asleep (min)|2026-02-03 00:20,2026-02-03 07:30,420|2026-02-03 23:00,2026-02-04 07:10,480
            B: import FOLDER/1.csv --template sleep --accept => from 2026-02-03 to 2026-02-04
            B: stats Sleep => overall 2 7:30 )x");
        row("two nights begin on one day, and the file has no end", R"x(
            file 1.csv: Start,Asleep (min)|2026-02-03 00:20,420|2026-02-03 23:00,480
            file 2.csv: Start,Asleep (min)|2026-02-03 23:00,480|2026-02-04 23:30,450
            B: import FOLDER/1.csv --template sleep --accept => from 2026-02-03 to 2026-02-04.*time of its end
            B: import FOLDER/2.csv => added: 1, changed: 0, duplicates: 1,
            B: export - --spreadsheet => 07:20\S*,Sleep,7:00, .*07:00\S*,Sleep,8:00, .*07:00\S*,Sleep,7:30,$
            B: stats Sleep => overall 3 7:30 )x");
        row("two nights of a known application begin on one day", R"x(
            file 1.csv: Start;Sleep Quality;Time asleep (seconds)|2026-02-14 00:30:00;81%;25200|2026-02-14 23:30:00;74%;28800
            B: import FOLDER/1.csv => from 2026-02-14 to 2026-02-15
            B: stats Sleep => overall 2 7:30 )x");
        row("two nights have one day, and their times may be no start", R"x(
            file 1.csv: Date,Asleep (min)|2026-02-03 00:20,420|2026-02-03 23:00,480
            B: import FOLDER/1.csv --template sleep --accept --dry-run => Two nights begin on)x");
        row("the number of the card is no amount", R"x(
            file 1.csv: 2026-01-17,DEBIT,4711,Phone,30.00|2026-01-18,DEBIT,4711,Parking,4.60|2026-01-19,CREDIT,4712,Shoes returned,-20.00
            file 2.csv: 2026-01-17,DEBIT,4711,Phone,30|2026-01-18,DEBIT,4711,Parking,4|2026-01-19,CREDIT,4712,Shoes returned,20
            A: import FOLDER/1.csv --template money --accept --set signs=keep --set received=refund --set currency=EUR
            A: stats Money --json => "spending": 14.6,
            B exits 2: import FOLDER/2.csv --template money --accept => Which column has the amounts.*--role 3=ignore,5=value
            B: import FOLDER/2.csv --template money --accept --role 3=ignore,5=value --set received=refund --set currency=USD
            B: stats Money --json => "spending": 14,)x");
        row("a habit can be named like money", R"x(
            file 1.csv: Date,Check Balance,Pay Bills,Savings Balance,Trees|2026-02-03,Yes,No,100.50,3|2026-02-04,Yes,Yes,90.10,7
            B: import FOLDER/1.csv --accept => tracker 'Check Balance' .* 2 in total .*tracker 'Pay Bills' .* 1 in total)x");
        row("a sheet with both decimal separators", R"x(
            file 1.csv: Date;Weight|2026-02-03;81,6|2026-02-04;81,0|2026-02-05;77.6
            file 2.csv: Date;Weight|2026-02-03;81,6|2026-02-04;81,0|2026-02-05;77.6|2026-02-06;77.9|2026-02-07;78,1
            AB exits 2: import FOLDER/1.csv --template weight --unit 2=kg --accept => .77.6. in line 4 .*Nothing was imported
            A: import FOLDER/1.csv --template weight --accept --set other-decimal=read => added: 3,.* 77,6 kg to 81,6 kg
            A: import FOLDER/2.csv => added: 2, changed: 0, duplicates: 3,
            B exits 4: import FOLDER/1.csv --template weight --accept --set other-decimal=skip => added: 2,.*invalid: 1)x");
        row("a unit for a column without a field", R"x(
            file 1.csv: Date,Weight,Note|2026-02-03,81.6,Monday
            B: import FOLDER/1.csv --accept --unit 3=kg => .Note. have no effect)x");
        row("two columns of readings are not added", R"x(
            file 1.csv: Time,Sensor Glucose (mg/dL),Finger Glucose (mg/dL)|2026-02-14 08:00,104,|2026-02-14 08:07,,117|2026-02-14 08:15,121,125
            B: tracker add Glucose --template glucose
            B exits 2: import FOLDER/1.csv --tracker Glucose --accept => Add --field Glucose=2,3
            B: import FOLDER/1.csv --tracker Glucose --accept --field Glucose=2,3 => added: 4,.* 104 mg/dL to 125 mg/dL)x");
        row("calculated columns stay unselected", R"x(
            file 1.csv: Date,Weight (kg),Trend,Lost|2026-02-14,84.6,84.6,0|2026-02-15,84.2,#DIV/0!,0.4
            A: tracker add Weight --template weight
            A: import FOLDER/1.csv --accept => added: 2, changed: 0, duplicates: 0, invalid: 0
            A: tracker list => ^(?!.*(Trend|Lost)))x");
        row("the only number is not a weight", R"x(
            file 1.csv: Date,Steps|2026-02-14,8120
            A: tracker add Weight --template weight
            A exits 2: import FOLDER/1.csv --tracker Weight --accept => Which column .*Nothing was imported)x");
        row("a statement is no sleep", R"x(
            file 1.csv: Date,Text,Amount|2026-02-14,Kiosk,-2.50
            B exits 2: import FOLDER/1.csv --template sleep --accept => No column .*Nothing was imported. Add --map)x");
        row("consumption is no meter reading", R"x(
            file 1.csv: Start,Used (kWh)|2026-02-14 17:00,0.31|2026-02-14 17:30,0.46|2026-02-14 18:00,0.73
            B: tracker add Electricity --template electricity
            B: add Electricity 1200 --at 2026-02-01
            B exits 2: import FOLDER/1.csv --tracker Electricity --accept => amounts used. Nothing was imported. Add --map 'Used=Electricity 2'
            B: import FOLDER/1.csv --tracker Electricity --accept --map "Used=Electricity 2" => 1.5 kWh in total)x");
        row("meter readings are not added up", R"x(
            file 1.csv: Date,Energy (kWh)|2026-02-01,31204|2026-02-08,31251|2026-02-15,31302|2026-02-22,31349
            B: tracker add Power --kind amount --field Energy:kWh
            B exits 2: import FOLDER/1.csv --tracker Power --accept => seems to have meter readings. Nothing was imported)x");
        row("trips instead of an odometer", R"x(
            file 1.csv: Date,Trip (km),Filled (L),Paid|2026-02-03,500,35.0,59.50|2026-02-17,600,39.0,68.25
            A: tracker add Fuel --template car
            A exits 2: import FOLDER/1.csv --tracker Fuel --accept --field Odometer=2 --field Cost=4 => Add --set kind=2=amount
            A: import FOLDER/1.csv --tracker Fuel --accept --field Odometer=2 --field Cost=4 --set kind=2=amount => ^(?!.*new field).*127,75 . spent
            A: stats Fuel => Economy.* 6.50? 7(.00)? )x");
        row("shipped profiles fill the car", R"x(
            A: import SAMPLES/fuel-fuelio.csv --template car --accept --set currency=EUR => Odometer .* 1.190 km used Fuel .* 110,27 L in total Cost .*193,38 . spent
            A: tracker list => ^(?!.*Volume)
            B: tracker add Car --template car
            B exits 2: import SAMPLES/fuel-fuelly.csv --tracker Car --accept => Add --unit '6=US gal'
            B: import SAMPLES/fuel-fuelly.csv --tracker Car --accept --unit "6=US gal" => 288 mi used Fuel .* 19.80 US gal in total Cost .*63.74 spent)x");
        row("a table of habits fills existing and new trackers", R"x(
            B: tracker add Stretch --template habit
            B: tracker add Sugar --template habit
            B: import SAMPLES/habits-named-no.csv --accept --map "No Sugar=Sugar" => tracker 'Stretch' Done .* 2 in total .* tracker 'Sugar' Done .* 3 in total .* new tracker 'Tire Check'
            B: import SAMPLES/habits-named-no.csv => added: 0, changed: 0, duplicates: 9,)x");
        row("the credits are income", R"x(
            file 1.csv: Date,Debit,Credit,Text|2026-02-03,12,,Lunch|2026-02-04,,100,Wages
            B: import FOLDER/1.csv --template money --accept --field Income=3 --set currency=USD
            B: stats Money --json => "income": 100,.*"spending": 12,)x");
        row("a column leaves the unit of its former field", R"x(
            file 1.csv: Date,Sys,Dia,Pulse|2026-02-01,120,80,60
            B: import FOLDER/1.csv --template blood-pressure --accept --field Diastolic=4
            B: import FOLDER/1.csv --accept --field Diastolic=3 --field Pulse=4 --similar update => added: 0, changed: 1,
            B: list --plain => 120/80/60)x");
        row("a journal gets the days without a mood", R"x(
            file 1.csv: Date,Mood,Text|2026-02-03,4,Sunny|2026-02-04,,Rain
            B: import FOLDER/1.csv --template journal --accept => added: 2,)x");
        row("a journal has only dates and texts", R"x(
            file 1.csv: Date,Text|2026-02-03,Sunny day at the lake|2026-02-04,Rain
            file 2.csv: Date,Text|2026-02-04,Rain|2026-02-05,10 km
            B exits 2: import FOLDER/1.csv --accept => Nothing was imported.*--template journal
            B: import FOLDER/1.csv --template journal --accept => added: 2,
            B: import FOLDER/2.csv => added: 1, changed: 0, duplicates: 1, invalid: 0
            B: export - --spreadsheet => Tracker,Note \S+,Journal,Sunny day at the lake \S+,Journal,Rain \S+,Journal,10 km$
            A: tracker add Diary --template journal
            A: import FOLDER/1.csv --tracker Diary --accept => added: 2,)x");
        row("a journal gets its first mood in a later file", R"x(
            file 1.csv: Date,Mood,Text|2026-02-03,,Sunny|2026-02-04,,Rain
            file 2.csv: Date,Mood,Text|2026-02-04,,Rain|2026-02-05,4,Fog
            B: import FOLDER/1.csv --template journal --accept => added: 2,
            B: import FOLDER/2.csv --accept --field Mood=2 => added: 1, changed: 0, duplicates: 1,
            B: export - --spreadsheet => ,Journal,[^,]+,Fog$)x");
        row("glucose in the other unit", R"x(
            file 1.csv: Date,Glucose|2026-02-14,5.4|2026-02-15,6.1
            B exits 2: import FOLDER/1.csv --template glucose --accept => Nothing was imported. Add --unit 2=mmol/L)x");
    }

    void fillsFieldsOfDestination() { runScript(); }

    void suggestsOnce_data()
    {
        QTest::addColumn<QString>("script");
        row("a pending row gets no date", R"x(
            file 1.csv: Posted,Bought,Payee,Amount|2026-01-27,2026-01-26,Florist,-18.00|2026-01-29,2026-01-27,Garage,-64.30
            file 2.csv: Posted,Bought,Payee,Amount|2026-01-29,2026-01-27,Garage,-64.30|,2026-02-13,Optician,-91.45
            file 3.csv: Posted,Bought,Payee,Amount|2026-02-16,2026-02-13,Optician,-91.45
            B: import FOLDER/1.csv --accept --role 1=time --set currency=USD
            B exits 4: import FOLDER/2.csv --accept => added: 0, changed: 0, duplicates: 1, invalid: 1
            B: import FOLDER/3.csv => added: 1,
            B: stats Amount --json => "total": -173.75)x");
        row("the date order belongs to one destination", R"x(
            file 1.csv: Date,Description,Amount|02/16/2026,Diner,-14.25
            file 2.csv: Date,Description,Amount|03/04/2026,Chemist,-12.90|05/04/2026,Coach,-21.75
            B: import FOLDER/1.csv --tracker Home --accept --set currency=USD
            B exits 2: import FOLDER/2.csv --tracker Abroad --accept => ambiguous
            B: import FOLDER/2.csv --tracker Abroad --accept --dates day-first --set currency=USD => from 2026-04-03 to 2026-04-05)x");
        row("a correction changes one column", R"x(
            file 1.csv: 02/14/2026,Bookshop,17.40,,2482.60|02/15/2026,Pharmacy,8.15,,2474.45|02/16/2026,Garden center,52.00,,2422.45
            B: import FOLDER/1.csv --role 3=debit --accept --set currency=USD => added: 3, changed: 0, duplicates: 0, invalid: 0.*77.55 spent, \$0.00 received)x");
        row("a fee in its own column", R"x(
            file 1.csv: Date,Text,Amount,Fee,Balance|2026-02-13,Top-up,500.00,0.00,500.00|2026-02-15,Transfer,-200.00,1.50,298.50|2026-02-16,Paper,-8.50,,290.00
            file 2.csv: Date,Text,Amount,Fee,Balance|2026-02-16,Paper,-8.50,,290.00|2026-02-17,Transfer,-50.00,2.00,238.00
            A exits 2: import SAMPLES/bank-fee-column.csv --accept => Add --role 4=credit,5=debit
            A: import SAMPLES/bank-fee-column.csv --accept --role 4=credit,5=debit --set currency=EUR => added: 4,.*invalid: 0.*330,00 . spent, 500,00 . received
            B: tracker add Home --template money
            B exits 2: import FOLDER/1.csv --tracker Home --accept => Add --role 3=credit,4=debit
            B: import FOLDER/1.csv --tracker Home --accept --role 3=credit,4=debit --set received=income => added: 3,
            B: import FOLDER/2.csv => added: 1, changed: 0, duplicates: 1,
            B: stats Home --json => "spending": 262,)x");
        row("a column that gets numbers is a question", R"x(
            file 1.csv: Date,Text,Amount,Fee|2026-02-13,Grocer,-26.80,
            file 2.csv: Date,Text,Amount,Fee|2026-02-14,Transfer,-200,-1.50
            B: import FOLDER/1.csv --accept --set currency=USD
            B exits 2: import FOLDER/2.csv --accept => does not describe the numbers in the column .Fee.)x");
        row("more credits than payments", R"x(
            file 1.csv: Date,Text,Amount|2026-02-01,Rent,-900|2026-02-03,Grocer,-40|2026-02-10,Salary,2500
            file 2.csv: Date,Text,Amount|2026-03-01,Grocer,-12|2026-03-10,Salary,2500|2026-03-11,Interest,1.20
            file 3.csv: Date,Text,Amount|2026-04-01,Rent,-900|2026-04-03,Grocer,-30|2026-04-04,Kiosk,-2
            AB: tracker add Home --template money
            A: import FOLDER/1.csv --accept --set received=income
            A: import FOLDER/2.csv --dry-run --set received=income => 12,00 . spent
            B exits 2: import FOLDER/2.csv --accept => Which sign .* --set signs=reverse \(Spending Is Negative\)
            AB: import FOLDER/2.csv --accept --set signs=reverse --set received=income
            AB: import FOLDER/3.csv => added: 3,
            B: stats Home --json => "spending": 944,)x");
        row("the repayment of a card is skipped from then on", R"x(
            file 1.csv: Date,Text,Amount|2026-02-13,Taxi,20|2026-02-14,Hotel,100|2026-02-16,PAYMENT 0216 THANK YOU,-132
            file 2.csv: Date,Text,Amount|2026-03-13,Taxi,15|2026-03-16,PAYMENT 0316 THANK YOU,-120
            B: tracker add Home --template money
            B exits 2: import FOLDER/1.csv --accept --set signs=keep => --row 3=transfer \(Transfer\)
            B: import FOLDER/1.csv --accept --set signs=keep --set "transfer=payment thank you" => added: 2,.*line 4: excluded
            B: import FOLDER/2.csv => added: 1,
            B: stats Home --json => "spending": 135,)x");
        row("only the foreign currency needs another tracker", R"x(
            file 1.csv: Date,Text,Betrag,Currency|2026-02-13,Taxi,-20,USD|2026-02-13,Bus,-2,USD|2026-02-14,Hotel,-100,EUR
            A: tracker add Home --template money
            A exits 2: import FOLDER/1.csv --tracker Home --accept => Add --map 'Betrag \(USD\)=Home \(USD\)'
            A: import FOLDER/1.csv --tracker Home --accept --map "Betrag (USD)=Home (USD)" => added: 3,
            A: stats Home --json => "spending": 100,)x");
        row("currencies stay apart", R"x(
            file 1.csv: Date,Payee,Amount|2026-02-13,Grocer,-26.80
            file 2.csv: Date,Payee,Amount,Currency|2026-02-16,Cable car,-31.40,CHF
            file 3.csv: Date,Payee,Amount,Currency|2026-02-17,Ferry,-145.00,SEK
            A: import FOLDER/1.csv --accept --set currency=EUR => amount, EUR
            A: import FOLDER/2.csv --accept => new tracker 'Amount \(CHF\)'
            A: import FOLDER/3.csv --accept => new tracker 'Amount \(SEK\)'
            A: import FOLDER/2.csv => added: 0, changed: 0, duplicates: 1,
            A: tracker add Plain --kind amount --field Amount
            A: add Plain 5
            A exits 2: import FOLDER/2.csv --tracker Plain --accept --set allow=no-unit => has no currency)x");
    }

    void suggestsOnce() { runScript(); }

    void countsEachRowOnce_data()
    {
        QTest::addColumn<QString>("script");
        // The bank's total is 900 + 43.17 + 3 * 3.20 + 25 + 61.05 + 12.99 = 1,051.81.
        row("a typed month and three overlapping statements", R"x(
            today is 2026-03-05
            sign in B
            file 1.csv: Date,Text,Amount|2026-02-02,LANDLORD LTD,-900.00|2026-02-06,HARDWARE 0417,-43.17|2026-02-09,BAKERY,-3.20
            file 2.csv: Date,Text,Amount|2026-02-06,HARDWARE 0417,-43.17|2026-02-09,BAKERY,-3.20|2026-02-09,BAKERY,-3.20|2026-02-17,PIZZERIA ROMA,-25.00
            file 3.csv: Date,Text,Amount|2026-02-17,PIZZERIA ROMA,-25.00|2026-02-20,BAKERY,-3.20|2026-02-24,STREAMING,-12.99|2026-03-02,GROCER,-61.05
            A: tracker add Home --template money
            A: recurring add Home 900 --on 1 --note Rent --from 2026-02-01 --until 2026-02-28
            A: due add --all
            A: add Home 43.17 --at 2026-02-03 --label House
            A: add Home 3.20 --at 2026-02-07 --label Food --note Bread
            A: add Home 22 --at 2026-02-14 --note Pizzeria
            A: add Home 61.05 --at 2026-02-27
            A: import FOLDER/1.csv --accept --pairs confirm => added: 0, changed: 3,
            sync
            B: import FOLDER/2.csv --pairs confirm => added: 1, changed: 1, duplicates: 2,
            sync
            A: import FOLDER/3.csv --pairs confirm => added: 2, changed: 1, duplicates: 1,
            sync
            AB: import FOLDER/2.csv => added: 0, changed: 0, duplicates: 4,
            AB: stats Home --from 2026-02-01 --to 2026-02-28 --json => "spending": 1051.81,
            AB: stats Home --from 2026-02-01 --to 2026-02-28 => Food 3 9.60 )x");
        row("the bank moves a booking", R"x(
            file 1.csv: Date,Text,Amount|2026-02-01,Kiosk,-1|2026-02-05,Cinema,-30
            file 2.csv: Date,Text,Amount|2026-02-01,Kiosk,-1|2026-02-07,Cinema,-30|2026-02-08,Kiosk,-1
            B: import FOLDER/1.csv --accept --set currency=USD
            B exits 2: import FOLDER/2.csv => recorded or due already: 1
            B: import FOLDER/2.csv --pairs confirm => added: 1, changed: 1, duplicates: 1,
            B: import FOLDER/2.csv => added: 0, changed: 0, duplicates: 3,
            B: import FOLDER/1.csv => added: 0, changed: 0, duplicates: 2,)x");
        // The total is 43.17 + 8 + 3.20 + 25 + 61.05 + 12.99 = 153.41.
        row("a spreadsheet and the statements of its bank", R"x(
            sign in B
            file own.csv: Date,What,Category,Cost|2026-02-03,Paint,House,-43.17|2026-02-05,Market in cash,Food,-8|2026-02-09,Bread,Food,-3.20|2026-02-14,Pizza,Food,-25|2026-02-27,Grocer,Food,-61.05
            file 1.csv: Booked,Text,Amount|2026-02-06,HARDWARE 0417,-43.17|2026-02-09,BAKERY,-3.20|2026-02-17,PIZZERIA ROMA,-25.00|2026-02-24,STREAMING,-12.99|2026-03-02,GROCER,-61.05
            A: tracker add Home --template money
            A: import FOLDER/own.csv --tracker Home --accept => added: 5,
            sync
            B exits 2: import FOLDER/1.csv --tracker Home --accept => recorded or due already: 4\..*Nothing was imported
            B: import FOLDER/1.csv --tracker Home --accept --pairs confirm => added: 1, changed: 4,
            sync
            AB: import FOLDER/1.csv => added: 0, changed: 0, duplicates: 5,
            AB: import FOLDER/own.csv => added: 0, changed: 0, duplicates: 5,
            AB: stats Home --from 2026-02-01 --to 2026-02-28 --json => "spending": 153.41,
            B: import FOLDER/1.csv --undo => Deleted 1 entry. Reverted 4 entries.
            B: import FOLDER/1.csv --accept --pairs keep-both => added: 5,)x");
        row("a statement, and then the spreadsheet with the labels", R"x(
            file 1.csv: Booked,Text,Amount|2026-02-06,HARDWARE 0417,-43.17|2026-02-10,BAKERY,-3.20|2026-02-17,PIZZERIA ROMA,-25.00
            file own.csv: Date,What,Category,Cost|2026-02-03,Paint,House,-43.17|2026-02-09,Bread,Food,-3.20|2026-02-14,Pizza,Food,-25
            B: import FOLDER/1.csv --template money --accept --set currency=USD
            B: import FOLDER/own.csv --tracker Money --accept --pairs confirm => added: 0, changed: 3,
            B: stats Money => Food 2 28.20 )x");
        row("the next statement and another account repeat no payment", R"x(
            file 1.csv: Date,Text,Amount|2026-01-27,CAFE 0127,-3|2026-01-29,CAFE 0129,-3|2026-02-01,CAFE 0201,-3
            file 2.csv: Date,Text,Amount|2026-02-01,KIOSK,-2|2026-02-02,CAFE 0202,-3|2026-02-03,CAFE 0203,-3|2026-02-09,RENT,-900
            file card.csv: Day,Shop,Amount|2026-01-26,Books,-14|2026-01-30,Bus,-3|2026-02-04,Fuel,-50|2026-02-12,Shoes,-70
            B: import FOLDER/1.csv --template money --accept --set currency=USD
            B: import FOLDER/2.csv => added: 4, changed: 0,
            B: import FOLDER/card.csv --tracker Money --accept => added: 4, changed: 0,)x");
        row("a spreadsheet lacks a coffee at the end of a statement", R"x(
            file own.csv: Date,What,Cost|2026-01-20,Paint,-40|2026-01-30,Bakery,-7|2026-02-10,Fuel,-50
            file 1.csv: Booked,Text,Amount|2026-01-10,BUS,-2|2026-01-22,HARDWARE,-40|2026-01-30,CAFE 0130,-3
            file 2.csv: Booked,Text,Amount|2026-02-02,CAFE 0202,-3|2026-02-02,BAKERY 0202,-7|2026-02-12,STATION,-50
            B: import FOLDER/own.csv --template money --accept --set currency=USD
            B: import FOLDER/1.csv --tracker Money --accept --pairs confirm => added: 2, changed: 1,
            B: import FOLDER/2.csv --pairs confirm => added: 1, changed: 2,)x");
        row("a spreadsheet and a statement share few payments and no day", R"x(
            file own.csv: Date,What,Cost|2026-02-01,Market,-8|2026-02-02,Gift,-20|2026-02-03,Paint,-43.17
            file 1.csv: Booked,Text,Amount|2026-02-05,FUEL,-20|2026-02-06,HARDWARE,-43.17|2026-02-09,RENT,-900
            B: import FOLDER/own.csv --template money --accept --set currency=USD
            B exits 2: import FOLDER/1.csv --tracker Money --accept => recorded or due already: 1\.
            B: import FOLDER/1.csv --tracker Money --accept --pairs confirm => added: 2, changed: 1,
            B: tracker add Home --template money
            B: tracker merge Money Home
            B: import FOLDER/1.csv => added: 0, changed: 0, duplicates: 3,
            B: import FOLDER/own.csv => added: 0, changed: 0, duplicates: 3,
            B: stats Home --json => "spending": 991.17,)x");
        row("two cards pay for a daily coffee", R"x(
            file 1.csv: Date,Text,Amount|2026-02-02,CAFE,-3|2026-02-03,FUEL,-51|2026-02-04,CAFE,-3|2026-02-05,BOOKS,-14|2026-02-06,CAFE,-3|2026-02-08,CAFE,-3
            file 2.csv: Day,Shop,Amount|2026-02-01,Bus,-2|2026-02-03,CAFE,-3|2026-02-05,CAFE,-3|2026-02-07,CAFE,-3|2026-02-09,Shoes,-70
            file 3.csv: Day,Shop,Amount|2026-02-01,Bus,-2|2026-02-03,CAFE,-3|2026-02-05,CAFE,-3|2026-02-07,CAFE,-3|2026-02-09,Shoes,-70|2026-02-10,CAFE,-3|2026-02-11,Bus,-2|2026-02-12,Lunch,-9
            B: import FOLDER/1.csv --template money --accept --set currency=USD
            B: import FOLDER/2.csv --tracker Money --accept => added: 5, changed: 0,
            B: import FOLDER/3.csv => added: 3, changed: 0,)x");
        row("a payment is typed after its booking", R"x(
            file 1.csv: Date,Text,Amount|2026-02-06,HARDWARE,-43.17|2026-02-07,KIOSK,-2
            B: tracker add Home --template money
            B: add Home 43.17 --at 2026-02-09 --label House
            B: import FOLDER/1.csv --accept --pairs confirm => added: 1, changed: 1,)x");
        row("a paired statement goes to a second tracker", R"x(
            file 1.csv: Date,Text,Amount|2026-02-06,HARDWARE,-43.17|2026-02-09,PIZZERIA,-25
            file 2.csv: Date,Text,Amount|2026-02-06,HARDWARE,-43.17|2026-02-09,PIZZERIA,-25|2026-02-11,KIOSK,-2|2026-02-12,BUS,-3
            B: tracker add Home --template money
            B: add Home 43.17 --at 2026-02-03
            B: add Home 25 --at 2026-02-07
            B: import FOLDER/1.csv --accept --pairs confirm => added: 0, changed: 2,
            B exits 2: import FOLDER/2.csv --tracker Card --accept --set currency=USD => .Home. already has .*Nothing was imported)x");
        row("a weight is typed some minutes after the scale has stored it", R"x(
            file 1.csv: Date,Weight (kg)|2026-02-14 07:02,80.2|2026-02-14 19:00,80.2|2026-02-15 07:01,80.4
            A: tracker add Weight --template weight
            A: add Weight 80.2 --at 2026-02-14T07:05
            A: add Weight 79.9 --at 2026-02-15T07:20
            A exits 2: import FOLDER/1.csv --accept => resemble an existing entry: 1\.
            A: import FOLDER/1.csv --accept --similar update => added: 2, changed: 1,
            A: import FOLDER/1.csv => added: 0, changed: 0, duplicates: 3,)x");
        row("a typed night and the record of a band", R"x(
            file 1.csv: End,Asleep (min)|2026-02-14 06:50,443|2026-02-14 15:00,40|2026-02-15 07:00,480
            B: tracker add Sleep --template sleep
            B: add Sleep 7:00 --at 2026-02-14
            B exits 2: import FOLDER/1.csv --tracker Sleep --accept => resemble an existing entry: 1\.
            B: import FOLDER/1.csv --tracker Sleep --accept --similar update => added: 2, changed: 1,
            B: import FOLDER/1.csv => added: 0, changed: 0, duplicates: 3,
            B: stats Sleep => overall 2 8:02 8:00 8:03 )x");
        row("two devices choose different currencies", R"x(
            sign in B
            A: import SAMPLES/again-first.csv --accept --set currency=EUR
            B: import SAMPLES/again-first.csv --accept --set currency=USD
            A: sync
            B exits 4: sync => conflicts: 1
            B: list --plain => ^(?!.*Cinema.*Cinema).*Cinema.*Kiosk.*Bakery)x");
        row("other columns of a deleted row", R"x(
            file 1.csv: Date,Bought,Payee,Memo,Amount|2026-02-16,2026-02-13,Optician,Lenses,-91.45|2026-02-17,2026-02-14,Garage,Oil,-64.30
            B: import FOLDER/1.csv --accept --role 1=time --set currency=USD
            B: delete NEWEST
            B: import FOLDER/1.csv --accept --role 4=ignore => added: 0, changed: 0, duplicates: 1,.*have deleted
            B: import FOLDER/1.csv --accept --role 2=time --similar update => added: 0, changed: 1, duplicates: 0,.*have deleted
            B: import FOLDER/1.csv => added: 0, changed: 0, duplicates: 1,)x");
        row("a column that was left out is added to the entries", R"x(
            file 1.csv: Date,Weight (kg),Waist (cm)|2026-02-14,68.4,79|2026-02-14,68.9,80
            A: tracker add Weight --template weight
            A: import FOLDER/1.csv --accept => added: 2,
            A exits 2: import FOLDER/1.csv --accept --role 3=value => resemble an existing entry: 2
            A: import FOLDER/1.csv --accept --role 3=value --similar update => added: 0, changed: 2,
            A: import FOLDER/1.csv --accept --role 2=ignore => added: 0, changed: 0, duplicates: 2,)x");
        row("undo counts the entries that a later file contains", R"x(
            file 1.csv: Date,Weight (kg)|2026-02-14,71.2|2026-02-15,71.0
            file 2.csv: Date,Weight (kg)|2026-02-15,71.0|2026-02-16,70.8
            B: import FOLDER/1.csv --accept
            B: import FOLDER/1.csv => added: 0,
            B: import FOLDER/1.csv --undo --dry-run => 2 entries would be deleted.$
            B: import FOLDER/2.csv => added: 1, changed: 0, duplicates: 1,
            B: import FOLDER/1.csv --undo => Deleted 2 entries. Another imported file also contains 1 of them.
            B: import FOLDER/2.csv => added: 1, changed: 0, duplicates: 1,
            B: import FOLDER/2.csv --undo => Deleted 2 entries.$)x");
        row("undo reverts updates and hides their field", R"x(
            file 1.csv: Date,Weight (kg)|2026-02-14,71.2|2026-02-15,71.0
            file 2.csv: Date,Weight (kg),Waist (cm)|2026-02-14,68.4,79|2026-02-15,68.3,79|2026-02-16,68.1,78.5
            B: import FOLDER/1.csv --accept
            B: import FOLDER/2.csv --similar update --role 3=value --accept => added: 1, changed: 2,
            B: import FOLDER/2.csv --undo => Deleted 1 entry. Reverted 2 entries.
            B: export - --spreadsheet => Weight \(kg\),Note \S+,71.2, \S+,71,$
            B: tracker list => ^(?!.*Waist)
            B: import FOLDER/1.csv --undo => Deleted 2 entries.)x");
    }

    void countsEachRowOnce() { runScript(); }

    void labelsPaymentsLikeLastTime_data()
    {
        QTest::addColumn<QString>("script");
        row("the latest label of the payee applies", R"x(
            file 1.csv: Date,Payee,Memo,Amount|2026-02-02,BAKERY 0417,rolls,-3|2026-02-03,Garage,oil,-60
            file 2.csv: Date,Payee,Memo,Amount|2026-02-02,BAKERY 0417,rolls,-3|2026-02-10,Bakery 0533,cake,-7|2026-02-11,Cinema,rolls,-9
            B: tracker add Home --template money
            B: add Home 2 --at 2026-01-02 --note Bakery --label Snacks
            B: add Home 4 --at 2026-01-09 --note bakery --label Food
            B: import FOLDER/1.csv --accept => added: 2,.*payee had last time: 1\.
            B: import FOLDER/2.csv => added: 2, changed: 0, duplicates: 1,
            B: stats Home => Food 3 14.00 )x");
        row("a learned label is no part of the identity", R"x(
            sign in B
            file 1.csv: Date,Payee,Amount|2026-02-10,Bakery,-7
            A: tracker add Home --template money
            sync
            A: add Home 4 --at 2026-01-09 --note Bakery --label Food
            AB: import FOLDER/1.csv --tracker Home --accept => added: 1,
            sync
            AB: stats Home --json => "spending": 11,)x");
        row("the payee has a name in another language", R"x(
            file 1.csv: Tag;Empfänger;Verwendungszweck;Betrag|14.02.2026;Markt;Einkauf;-43,17|15.02.2026;Kino;Karten;-18,00|16.02.2026;Stadtwerke;Abschlag Feb;-80,00
            file 2.csv: Tag;Empfänger;Verwendungszweck;Betrag|16.03.2026;Stadtwerke;Abschlag März;-80,00
            A: import FOLDER/1.csv --template money --accept --set currency=EUR
            A: edit NEWEST --label Strom
            A: import FOLDER/2.csv => payee had last time: 1\.)x");
        row("each check has its own payee", R"x(
            file 1.csv: Date,Text,Amount|2026-02-10,CHECK 1042,-60|2026-02-11,Check,-25|2026-02-12,TIRE CHECK 0533,-7
            B: tracker add Home --template money
            B: add Home 900 --at 2026-01-02 --note "CHECK 1041" --label Rent
            B: add Home 80 --at 2026-01-03 --note Check --label Gifts
            B: add Home 9 --at 2026-01-04 --note "TIRE CHECK 0417" --label Car
            B: import FOLDER/1.csv --accept => added: 3,.*payee had last time: 1\.
            B: stats Home => Car 2 16.00 )x");
        row("a label in the file stays", R"x(
            file 1.csv: Date,Payee,Label,Amount|2026-02-10,Market,Gifts,-7
            B: tracker add Home --template money
            B: add Home 4 --at 2026-01-09 --note Market --label Food
            B: import FOLDER/1.csv --accept => keep the label of the file
            B: stats Home => Gifts 1 7.00 )x");
    }

    void labelsPaymentsLikeLastTime() { runScript(); }

    void readsOwnSpreadsheet_data()
    {
        QTest::addColumn<QString>("script");
        row("durations with and without seconds", R"x(
            A: tracker add Sleep --template sleep
            A: add Sleep 7:30 --at 2026-02-01
            A: add Sleep 6:45:18 --at 2026-02-02
            A: export FOLDER/sheet.csv --spreadsheet
            B: import FOLDER/sheet.csv --accept => 6:45:18 to 7:30 )x");
        row("a habit and money", R"x(
            A: tracker add Walk --template habit
            A: tracker add Home --template money
            A: add Walk --at 2026-02-01
            A: add Home 12 --at 2026-02-02
            A: export FOLDER/sheet.csv --spreadsheet
            B: import FOLDER/sheet.csv --accept => added: 2,
            B: list Walk => 2026-02-01 ✓)x");
        row("a corrected row of a complete export is reported", R"x(
            file 1.csv: date,values.value,values.value.unit,trackerId,clientEntryId|2026-02-03,12,,00000000-0000-8000-a3b0-c44298fc1c14,019c2233-0000-7000-8000-000000000001
            file 2.csv: date,values.value,values.value.unit,trackerId,clientEntryId|2026-02-03,21,,00000000-0000-8000-a3b0-c44298fc1c14,019c2233-0000-7000-8000-000000000001
            B: import FOLDER/1.csv => added: 1,
            B: import FOLDER/1.csv => ^(?!.*differ).*line 2: already exists
            B: import FOLDER/2.csv => added: 0, changed: 0,.*line 2: differs .*not applied: 1. Lines: 2.
            B: export - => 2026-02-03,.*,12,
            B: delete NEWEST
            B: import FOLDER/2.csv => added: 1,
            B: export - => 2026-02-03,.*,21,)x");
        row("a corrected amount is no second payment", R"x(
            file sheet.csv: Date,Time,Tracker,Amount (USD),Note|2026-02-03,,Home,21.00,Lunch|2026-02-04,,Home,50.00,
            B: tracker add Home --template money
            B: add Home 12 --at 2026-02-03 --note Lunch
            B: add Home 5 --at 2026-02-04
            B exits 2: import FOLDER/sheet.csv --accept => resemble an existing entry: 2\.
            B: import FOLDER/sheet.csv --accept --similar update => added: 0, changed: 2,
            B: stats Home --json => "spending": 71,)x");
        row("one name for two currencies", R"x(
            A: tracker add Home --kind amount --field Amount:EUR
            A: tracker add Trip --kind amount --field Amount:USD
            A: add Home 5 --at 2026-02-01
            A: add Trip 7 --at 2026-02-02
            A: export FOLDER/sheet.csv --spreadsheet
            B: import FOLDER/sheet.csv --accept => 'Home' Amount \(amount, EUR\).* 'Trip' Amount \(amount, USD\)
            A exits 2: export FOLDER/entries.xlsx => cannot export a file of the type .xlsx)x");
    }

    void readsOwnSpreadsheet() { runScript(); }

private:
    static void row(const char *name, const char *script)
    {
        QTest::newRow(name) << QString::fromUtf8(script);
    }

    static void runScript()
    {
        QFETCH(const QString, script);
        const QByteArray failure = ScriptRunner().run(script);
        QVERIFY2(failure.isEmpty(), failure);
    }
};

DAYBOOK_TEST(TestImportCases)

} // namespace daybook::tst_importcases

#include "tst_importcases.moc"
