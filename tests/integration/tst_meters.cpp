#include "tests/integration/scriptrunner.h"
#include "tests/support/testing.h"
#include "tests/support/timezone.h"

namespace daybook::tst_meters {

using namespace Qt::StringLiterals;

namespace {

/// Half of a billing year that starts in March. The prices rise in July, and the meter is replaced in June.
///
/// | Item            | Until June    | From July     | Sum    |
/// | Day             | 760 × 0.30    | 366 × 0.36    | 359.76 |
/// | Night           | 380 × 0.20    | 183 × 0.24    | 119.92 |
/// | Standing charge | 4 × 12        | 2 × 15        |  78.00 |
/// | Feed-in         | 1,100 × -0.08 |               | -88.00 |
/// | Cost            |               |               | 469.68 |
/// | Advance         | 4 × 70        | 2 × 80        | 440.00 |
constexpr char halfYear[] = R"(
    today is 2026-09-05
    sign in B
    A: tracker add Power --kind meter --field Day:kWh --field Night:kWh --field Feed-in:kWh
    A: tracker price Power 0.30 --standing-charge 12 --currency EUR
    A: tracker price Power 0.36 --standing-charge 15 --from 2026-07-01
    sync
    B: tracker price Power 0.20 --field Night => price=0.2 EUR/kWh
    B: tracker price Power 0.24 --field Night --from 2026-07-01
    B: tracker price Power 0.08 --field Feed-in => price=-0.08 EUR/kWh
    A: tracker advance Power 70 --year-start 2026-03-01
    B: tracker advance Power 80 --from 2026-07-01
    A: add Power 10000/5000/2000 --at 2026-03-01
    A: add Power 10400/5200/2300 --at 2026-05-01
    AB: add Power 2/1/0 --old-meter 10580/5290/2500 --at 2026-06-01
    sync
    B: add Power 368/184/400 --at 2026-08-01
    B: add Power 548/274/600 --at 2026-09-01
    sync
    AB: stats Power => the cost is €?469.68\D* is €?440.00\D* €?29.68\D* behind)";

void addScript(const char *name, const QByteArray &script)
{
    QTest::newRow(name) << QString::fromUtf8(script);
}

} // namespace

/// Tests meters, cars and nights on two devices. See ScriptRunner for the language of the scripts.
class TestMeters : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { setLocalTimeZone("Europe/Berlin"); }

    void comparesAdvanceWithBill_data()
    {
        QTest::addColumn<QString>("script");
        // The bill leaves 1,274 × 0.36 + 637 × 0.24 + 6 × 15 - 300 × 0.08 = 677.52. Last year's readings give
        // 1,500 × 0.36 + 750 × 0.24 + 6 × 15 - 250 × 0.08 = 790. The advances are 920, of which 520 are paid.
        addScript("a whole billing year", QByteArray(halfYear) + R"(
            A: stats Power => behind. A forecast needs last year.s readings, or
            A: stats Power => Used 1,?689 kWh \(Day 1,?126 kWh, Night 563 kWh\) Fed in 1,?100 kWh
            A: today => Power 270 kWh used August.* 200 kWh fed in
            A: list Power => DAY USED NIGHT USED FED IN .* 548/274/600 kWh 180 kWh 90 kWh 200 kWh
            A: tracker advance Power --last-year 3600
            A: stats Power => about €?251\D* more.* no further feed-in
            A: tracker advance Power --last-year-fed-in 1400
            sync
            AB: stats Power => about €?227\D* more. An advance of €?126\D.* 3,?600 kWh in the whole year.* 1,?689 kWh so far.$
            A: add Power 8500/4250/1750 --at 2025-09-01
            A: add Power 9200/4600/1900 --at 2025-12-01
            A: stats Power --json => "basis": ?"readings", ?"cost": ?1259.68, ?"coveringAdvance": ?148, ?"payments": ?920
            A: tracker advance Power 148 --from 2026-10-01
            A: stats Power => expect to be about even
            today is 2027-03-02
            A: add Power 2048/1024/850 --at 2027-03-01
            A: stats Power => the cost is €?1,?259.68\D* is €?1,?260.00\D* €?0.32\D* ahead.$
            A: stats Power --to 2026-04-30 => the cost is €?160.00\D* is €?140.00\D* €?20.00\D* behind.$)");
        addScript("the settings survive a merge and an export", QByteArray(halfYear) + R"(
            A: tracker add Home --kind meter --field Day:kWh --field Night:kWh --field Feed-in:kWh
            A: tracker merge Power Home
            A: stats Home => 469.68\D* is €?440.00
            A: export FOLDER/all.json
            lose all data
            A: import FOLDER/all.json
            A: stats Home => 469.68\D* is €?440.00)");
        // 500 m³ are 5,000 kWh. The year costs 12,000 × 0.10, and not four times these three months.
        addScript("a winter is not extended over the year", R"(
            today is 2026-04-02
            A: tracker add Gas --kind meter --field Reading:m³
            A: tracker advance Gas 90
            A: stats Gas => add readings
            A: add Gas 1000 --at 2026-01-01
            A: add Gas 1500 --at 2026-04-01
            A: stats Gas => enter the prices
            A: tracker price Gas 0.10 --kwh-per-unit 10 --currency EUR
            A: stats Gas => €?230.00\D* behind. A forecast needs [^.]*. The readings can [^.]*.$
            A: tracker advance Gas --last-year 12000 => last-year=12000 kWh
            A: stats Gas => about €?120\D* more. An advance of €?105\D
            A: tracker advance Gas --payments 11
            A: stats Gas => €?320.00\D* behind.* about €?210\D* more. An advance of €?117\D
            A: tracker advance Gas --last-year 5200
            A: stats Gas => behind. There is no forecast
            A: tracker advance Gas --last-year 12000
            today is 2027-02-02
            A: add Gas 2400 --at 2027-02-01
            A: stats Gas => A forecast needs)");
        addScript("unknown days and payments are not guessed", R"(
            today is 2026-05-20
            A: tracker add Water --kind meter --field Reading:m³
            A: tracker price Water 4 --currency EUR
            A: add Water 100 --at 2026-01-01
            A: add Water 110 --at 2026-03-01
            A: add Water 125 --at 2026-05-16
            A: tracker advance Water 31 --from 2026-03-15 --last-year 70
            A: stats Water => is €?60.00\D* is €?77.00\D* €?17.00\D* ahead. A forecast needs the advance since
            A exits 2: tracker advance Water 40 => --from DATE if it has changed
            A exits 2: tracker advance Water abc --correct
            A exits 2: tracker advance Water --payments 13 => at most 12
            A: add Water 1 --at 2026-05-18
            A: add Water 2 --at 2026-05-19
            A: stats Water => consumption of some days is unknown
            A: tracker advance Water --remove --from 2026-03-15
            A: stats Water => ^(?!.*advance))");
        addScript("imported consumption has a price", R"(
            today is 2026-02-10
            file days.csv: Date,Consumption (kWh)|2026-01-01,10|2026-01-02,14|2026-01-03,6|2026-01-04,10
            A: import FOLDER/days.csv --tracker Power --accept
            A: tracker price Power 0.30 --currency EUR
            A: tracker price Power 0.50 --from 2026-01-04
            A: stats Power --period 2026-01 => Cost €?14.00
            A: today => Cost: €?14.00
            A: tracker advance Power 93
            A: stats Power => the cost is €?14.00\D* is €?12.00\D* €?2.00\D* behind. A forecast needs)");
    }

    void comparesAdvanceWithBill() { runScript(); }

    void countsOneEventOnce_data()
    {
        QTest::addColumn<QString>("script");
        const QByteArray meter = R"(
            sign in B
            A: tracker add Power --template electricity
            A: add Power 1300 --at 2026-02-01
            A: add Power 173 --at 2026-03-01
            sync
            A: add Power 3 --old-meter 1400 --at "2026-02-10 10:00"
            B: add Power SECOND
            sync
            AB: stats Power --period 2026-02 => overall \d 270$)";
        for (const char *second :
             {"3 --old-meter 1400 --at 2026-02-10", "3 --old-meter 1400 --at \"2026-02-10 18:00\"",
              "4 --old-meter 1401 --at \"2026-02-10 10:05\"", "3 --old-meter 1400 --at 2026-02-13"})
            addScript(second, QByteArray(meter).replace("SECOND", second));
        addScript("a counter is reset each month", R"(
            A: tracker add Heat --kind meter --field Reading
            A: add Heat 0 --old-meter 90 --at 2025-12-01
            A: add Heat 0 --old-meter 100 --at 2026-01-01
            A: add Heat 0 --old-meter 101 --at 2026-02-01
            A: add Heat 0 --old-meter 102 --at 2026-03-01
            A: stats Heat => overall[^0-9]* 4 303)");
        const QByteArray car = R"(
            today is 2026-03-01
            sign in B
            A: tracker add Car --template car
            A: add Car 10000/40/60 --at 2026-01-01
            sync
            A: add Car 10500/30/45 --at "2026-01-10 10:00"
            )";
        addScript("both devices type a fill-up", car + R"(
            B: add Car 10501/30.2/45 --at "2026-01-10 18:00"
            sync
            AB: stats Car => leave out 1 repeated
            AB: stats Car => already recorded
            AB: stats Car => Fuel \(L\) count mean min max total overall[^0-9]* 2 35.00 30.00 40.00 70.00
            A: add Car 11000/35/50 --at 2026-01-20
            A: list Car => ECONOMY .* 7.00 L/100 km .* 10501 km [^/]* 10500 km .* 6.00 L/100 km)");
        addScript("a confirmed repetition counts", car + R"(
            A: add Car 10500/30/45 --at "2026-01-10 10:05" => already recorded.* --confirm
            A: edit NEWEST --confirm
            A: list Car => 12.00 L/100 km)");
        addScript("a second purchase belongs to its fill-up", car + R"(
            A: add Car 10500/5/8 --at "2026-01-10 10:05"
            A: add Car 11000/40/60 --at 2026-01-20
            A: list Car => 8.00 L/100 km .* 7.00 L/100 km)");
    }

    void countsOneEventOnce() { runScript(); }

    void timeSpanIsElapsedTime_data()
    {
        QTest::addColumn<QString>("script");
        addScript("Berlin", R"(
            today is 2026-10-25 09:00
            A: tracker add Sleep --template sleep
            A: add Sleep 23:00-07:00 => Recorded 9:00
            A: add Sleep 23:00-07:00 --at 2026-03-29 => Recorded 7:00
            A: add Sleep 23:00-07:00 --at 2026-03-28 => Recorded 8:00
            A: add Sleep 23:00-07:00 --at 2026-03-30 => Recorded 8:00
            A: add Sleep 23:00-07:00 --at "2026-03-28 23:00" => Recorded 7:00
            A: add Sleep 00:30-07:00 --at 2026-03-29 => Recorded 5:30
            A: add Sleep 11pm-7am --at 2026-03-29 => Recorded 7:00
            A: add Sleep 13:00-14:00 --at 2026-03-29 => Recorded 1:00
            A: add Sleep 8:00 --at 2026-03-29 => Recorded 8:00
            A: edit NEWEST 22:00-07:00 => is now 10:00)");
    }

    void timeSpanIsElapsedTime() { runScript(); }

private:
    static void runScript()
    {
        QFETCH(const QString, script);
        const QByteArray failure = ScriptRunner().run(script);
        QVERIFY2(failure.isEmpty(), failure);
    }
};

DAYBOOK_TEST(TestMeters)

} // namespace daybook::tst_meters

#include "tst_meters.moc"
