#include "tests/integration/scriptrunner.h"
#include "tests/support/testing.h"

namespace daybook::tst_medication {

/// Tests schedules, doses and the stock on two devices. See ScriptRunner for the language of the scripts.
class TestMedication : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void followsScript_data()
    {
        QTest::addColumn<QString>("script");
        // February 2, 2026 is a Monday.
        const auto row = [](const char *name, const char *script) {
            QTest::newRow(name) << QString::fromUtf8(R"x(
                today is 2026-02-02 07:00
                sign in B
                A: tracker add Pill --template medication)x") +
                                       QString::fromUtf8(script);
        };
        row("an early dose is not asked for again", R"x(
            A: dose schedule Pill --dose 50mg --times 20:00
            today is 2026-02-02 20:02
            A: add Pill => This is the dose for today, 20:00
            today is 2026-02-03 15:00
            A: add Pill => This is the dose for today, 20:00
            sync
            today is 2026-02-03 20:05
            AB: today => Nothing is due.*Pill 1 of 1 )x");
        row("a dose belongs to no time that is over 12 hours ahead", R"x(
            A: dose schedule Pill --dose 10mg --times 09:00 --days mon
            today is 2026-02-03 09:00
            A: today => 1 item is due.*yesterday, 09:00
            today is 2026-02-08 10:00
            A: add Pill => This is the dose for Mon .*2.*, 09:00
            today is 2026-02-09 09:00
            A: today => 1 item is due.*today, 09:00
            A: add Pill => This is the dose for today, 09:00
            today is 2026-02-11
            A: today => Nothing is due.*next dose Mon .*16.*, 09:00)x");
        row("the next reminder names an extra dose", R"x(
            A: dose schedule Pill --dose 50mg --times 08:00,20:00
            today is 2026-02-02 08:00
            A: add Pill
            today is 2026-02-02 13:00
            A: add Pill --confirm => This is an extra dose, because the dose for today, 08:00
            today is 2026-02-02 20:00
            A: today => 1 item is due.*An extra dose is recorded for today, 13:00
            A: dose assign Pill 13:00 20:00
            sync
            AB: today => Nothing is due.*Pill 2 of 2 last
            B: dose assign Pill 13:00 extra
            sync
            AB: dose list Pill => 1 of 1 taken, 1 extra$)x");
        row("a change leaves earlier days as they were", R"x(
            A: dose schedule Pill --dose 50mg --times 08:00,20:00
            today is 2026-02-04 06:00
            A: add Pill --at "2026-02-02 08:05"
            A: add Pill --at "2026-02-03 00:30"
            A: add Pill --at "2026-02-03 19:00"
            A: dose schedule Pill --dose 100mg --times 09:00
            A: dose schedule Pill --dose 150mg --from 2026-02-10
            sync
            today is 2026-02-05 09:00
            B: add Pill => Recorded 100 mg
            B: add Pill --at "2026-02-03 08:00" => Recorded 50 mg
            sync
            AB: dose list Pill => 02-02 08:00 ✓ 08:05 2026-02-02 20:00 ✓ Tue 00:30 2026-02-03 08:00 ✓ 08:00
            AB: dose list Pill => 02-04 09:00 Not recorded 2026-02-05 09:00 ✓ 09:00 5 of 6 taken, 1 not recorded$)x");
        row("a dose for a dropped time settles no earlier day", R"x(
            A: dose schedule Pill --dose 50mg --times 08:00
            today is 2026-02-03 07:55
            A: add Pill
            A: dose schedule Pill --times 21:00
            today is 2026-02-03 21:00
            A: dose list Pill => 2026-02-02 08:00 Not recorded 2026-02-03 08:00 ✓ 07:55 1 of 2
            A: today => Nothing is due)x");
        row("a change keeps the doses that are settled on its day", R"x(
            A: dose schedule Pill --dose 50mg --times 22:00
            today is 2026-02-03 22:30
            A: add Pill --at 22:00
            A: dose schedule Pill --times 08:00
            A: today => Nothing is due
            today is 2026-02-04 08:10
            A: today => 1 item is due
            A: add Pill
            today is 2026-02-04 12:00
            A: dose schedule Pill --times 09:00,21:00
            today is 2026-02-04 21:00
            A: today => 1 item is due.*today, 21:00
            A: add Pill
            today is 2026-02-05 10:00
            A: dose skip Pill 09:00
            A: dose schedule Pill --days paused
            sync
            AB: dose list Pill => 02-03 22:00 ✓ 22:00 2026-02-04 08:00 ✓ 08:10 2026-02-04 21:00 ✓ 21:00 2026-02-05 09:00 Skipped 3 of 5 taken, 1 skipped, 1 not recorded$)x");
        row("a planned change waits for its day", R"x(
            A: dose schedule Pill --dose 40mg --times 08:00,20:00
            A: dose schedule Pill --dose 20mg --times 08:00 --from 2026-02-15
            A: tracker list => default=40 reminder=08:00 \[
            A: stats Pill => Planned change .*15.* \(20 mg at 08:00
            today is 2026-02-04 06:00
            A: dose schedule Pill --days paused => 2026-02-04 Paused
            A: dose schedule Pill --days daily --from 2026-02-06 => 02-06 40 mg at 08:00, 20:00 .* 2026-02-15 20 mg at 08:00 ·
            today is 2026-02-07 06:00
            sync
            B: tracker edit Pill --reminder 09:00
            B: dose schedule Pill => 02-07 40 mg at 09:00 .* 2026-02-15 20 mg
            sync
            today is 2026-02-15 06:00
            sync
            AB: tracker list => default=20 reminder=08:00
            A: dose schedule Pill --dose 10mg --from 2026-02-20
            A: dose schedule Pill --from 2026-02-20 => 20 mg at 08:00 · Every day$)x");
        row("a planned stop outlasts a pause", R"x(
            A: dose schedule Pill --dose 50mg --times 08:00
            A: dose schedule Pill --days paused --from 2026-02-18
            today is 2026-02-04 06:00
            A: dose schedule Pill --days paused
            sync
            today is 2026-02-06 06:00
            B: dose schedule Pill --days daily
            sync
            AB: dose schedule Pill => 02-04 Paused 2026-02-06 50 mg at 08:00 · Every day 2026-02-18 Paused$
            A: dose schedule Pill --from 2026-02-18 => 2026-02-06 50 mg at 08:00 · Every day$)x");
        row("doses that are days apart are no duplicates", R"x(
            A: dose schedule Pill --times 09:00 --days mon
            today is 2026-02-08 19:00
            A: add Pill --at "2026-02-02 09:00"
            A: add Pill
            today is 2026-02-09 09:00
            A: today => ^(?!.*one dose or two).*An extra dose is recorded for yesterday, 19:00)x");
        row("a new unit needs a new count", R"x(
            A: dose schedule Pill --dose 50mg --times 08:00
            A: dose stock Pill 30
            A exits 2: dose schedule Pill --dose "2 tablets" => Enter the tablets in stock again
            A: dose schedule Pill --dose "2 tablets" --stock 30 => 30 tablets, 15 days left)x");
        row("days before the first schedule have no open doses", R"x(
            A: add Pill --at "2026-01-25 08:00"
            A: dose schedule Pill --times 08:00
            today is 2026-02-03 07:00
            A: dose list Pill => 0 of 1 taken, 1 not recorded, 1 without a schedule$)x");
        row("a skip is synced, and each state can be corrected", R"x(
            A: dose schedule Pill --dose 50mg --times 08:00
            today is 2026-02-02 09:00
            A: dose skip Pill 08:00
            sync
            AB: today => Nothing is due
            B: dose clear Pill 08:00
            sync
            AB: today => 1 item is due
            A: dose take Pill 08:00 --at 08:10
            A exits 2: dose take Pill 08:00 => already recorded
            A exits 2: dose take Pill 09:00 => No dose is scheduled
            A: edit NEWEST --note Nausea
            A: dose skip Pill 08:00
            sync
            AB: dose list Pill => 0 of 1 taken, 1 skipped$
            AB: list => Nausea)x");
        row("both devices skip the same dose", R"x(
            A: dose schedule Pill --times 08:00
            sync
            today is 2026-02-02 09:00
            AB: dose skip Pill 08:00
            sync
            AB: dose list Pill => 0 of 1 taken, 1 skipped$)x");
        row("two devices that record one dose ask", R"x(
            A: dose schedule Pill --dose 50mg --times 08:00
            sync
            today is 2026-02-02 08:01
            A: dose take Pill 08:00
            today is 2026-02-02 08:03
            B: dose take Pill 08:00
            sync
            AB: today => Did you take one dose or two
            A: edit NEWEST --confirm
            sync
            AB: today => ^(?!.*one dose or two).*1 of 1, 1 extra)x");
        row("an unusual dose is a question", R"x(
            A: dose schedule Pill --dose 50mg
            A: add Pill 500 => 500 mg is not the usual dose, 50 mg
            A: add Pill -50 => is an unlikely value
            A: add Pill => This dose is already recorded
            today is 2026-02-02 11:00
            A: add Pill 25 => ^Recorded)x");
        row("an interval and a pause leave no reminder for Daybook 3.0", R"x(
            A: dose schedule Pill --times 08:00 --days mon,thu
            A: tracker list --json => "days": \[ "monday", "thursday" \]
            A: dose schedule Pill --days 3d
            A: tracker list --json => "reminder": null
            today is 2026-02-09
            A: dose schedule Pill --days paused
            A: tracker list --json => "reminder": null
            sync
            today is 2026-02-12
            AB: today => Nothing is due.*Paused
            AB: dose list Pill => DOSE 2026-02-02 08:00 Not recorded 2026-02-05 08:00 Not recorded 2026-02-08 08:00 Not recorded 0 of 3)x");
        row("an edited reminder is a further schedule", R"x(
            A: tracker edit Pill --reminder 08:00
            today is 2026-02-04 06:00
            A: tracker edit Pill --reminder 07:00,19:00 --default 2
            A: dose schedule Pill => 2026-02-02 1 at 08:00 · Every day 2026-02-04 2 at 07:00, 19:00)x");
        row("an archived drug has no open doses", R"x(
            A: dose schedule Pill --times 08:00
            A: tracker archive Pill
            today is 2026-02-06 09:00
            A: tracker unarchive Pill
            A: today => 1 item is due
            A: dose list Pill => DOSE 2026-02-02 08:00 Not recorded 2026-02-06 08:00 Not yet)x");
        row("a deleted drug has no open doses", R"x(
            A: dose schedule Pill --times 08:00
            A: tracker delete Pill
            today is 2026-02-06 09:00
            A: tracker undelete Pill
            A: dose list Pill => DOSE 2026-02-02 08:00 Not recorded 2026-02-06 08:00 Not yet)x");
        row("the stock warns a week ahead", R"x(
            A: dose schedule Pill --dose 50mg --times 08:00,20:00
            A: dose stock Pill 32 --tablet 25mg => Stock: 32 × 25 mg, 8 days left
            A: today => ^(?!.*running low)
            sync
            today is 2026-02-03 07:00
            B: add Pill --at "yesterday 08:00"
            B: add Pill --at "yesterday 20:00"
            sync
            AB: today => running low: 7 days left \(28 × 25 mg\)
            A: dose stock Pill 128 => 128 × 25 mg, 32 days left
            A exits 2: dose stock Pill many => not a number of tablets
            sync
            AB: today => ^(?!.*running low))x");
        row("a merge and a backup keep the history", R"x(
            A: dose schedule Pill --dose 50mg --times 08:00
            today is 2026-02-04
            A: dose skip Pill "yesterday 08:00"
            A: dose schedule Pill --dose 100mg
            A: tracker add New --template medication --field Dose:mg
            A: tracker merge Pill New
            A: backup FOLDER/all.daybook
            lose all data
            A: restore FOLDER/all.daybook --from-other-account
            sync
            AB: dose list New => 02-02 50 mg at 08:00.*02-04 100 mg at 08:00.*0 of 2 taken, 1 skipped, 1 not recorded$)x");
        row("a label filter makes no dose open", R"x(
            A: dose schedule Pill --times 08:00
            today is 2026-02-04 07:00
            A: add Pill --at "2026-02-02 08:00" --label Home
            A: add Pill --at "2026-02-03 08:00"
            A: stats Pill --label Home => 2 of 2 taken)x");
        row("stats has no empty parentheses", R"x(
            A: add Pill --at 2026-01-10
            A: stats Pill => ^(?!.*\(\)).*Last dose)x");
    }

    void remindsOfDayThatTripRepeats()
    {
        ScriptRunner runner;
        runner.device(u'A').setEnvironment(QStringLiteral("TZ"), QStringLiteral("America/Los_Angeles"));
        const QDateTime evening =
            QDateTime::fromString(QStringLiteral("2026-02-02T20:05:00-08:00"), Qt::ISODate);
        runner.device(u'A').setClockOffset(
            std::chrono::seconds(QDateTime::currentDateTime().secsTo(evening)));
        const QByteArray failure = runner.run(QStringLiteral(R"x(
            A: tracker add Pill --template medication
            A: dose schedule Pill --times 20:00
            A: add Pill --at 2026-02-02T20:00:00+09:00
            A: today => 1 item is due
            A: dose take Pill 20:00
            A: today => ^(?!.*one dose or two).*Nothing is due)x"));
        QVERIFY2(failure.isEmpty(), failure.constData());
    }

    void followsScript()
    {
        QFETCH(const QString, script);
        const QByteArray failure = ScriptRunner().run(script);
        QVERIFY2(failure.isEmpty(), failure.constData());
    }
};

DAYBOOK_TEST(TestMedication)

} // namespace daybook::tst_medication

#include "tst_medication.moc"
