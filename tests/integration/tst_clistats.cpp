#include "app/profile/profilepaths.h"
#include "models/store/entrystore.h"
#include "models/tracker/trackerrecord.h"
#include "tests/support/installation.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"

#include <QJsonArray>
#include <QTemporaryDir>

namespace daybook::tst_clistats {

using namespace Qt::StringLiterals;

class TestCliStats : public QObject
{
    Q_OBJECT

private Q_SLOTS:
#ifndef Q_OS_WIN // On Windows, this is the system's zone; see timezone.h.
    void initTestCase() { m_installation.setEnvironment(u"TZ"_s, u"Europe/Berlin"_s); }
#endif

    void printsConsumptionByMonth()
    {
        for (const QString &command :
             {u"tracker add Power --kind meter --field Reading:kWh"_s, u"add Power 1000 --at 2026-01-20"_s,
              u"add Power 1210 --at 2026-02-10"_s, u"add Power 1450 --at 2026-03-12"_s})
            QCOMPARE(run(command).exitCode, 0);
        const QString command = u"stats power --from 2026-01-01 --to 2026-04-30 --by month"_s;
        const QJsonArray periods = run(command + u" --json"_s).json()["periods"_L1].toArray();
        QCOMPARE(periods.size(), 4);
        QCOMPARE(periods[1].toObject(),
                 QJsonDocument::fromJson(R"({"start": "2026-02-01", "end": "2026-02-28", "partial": false,
            "fields": {"Reading": {"count": 1, "total": 242, "dailyMean": 8.643, "exactTotal": "242"}}})")
                     .object());
        QCOMPARE(periods[2]["partial"_L1], QJsonValue(true));
        QVERIFY(periods[3]["fields"_L1]["Reading"_L1]["total"_L1].isNull());
        QVERIFY(run(command).output.simplified().contains("2026-01-01 (partial) 1 120 2026-02-01 1 242"));

        QCOMPARE(run(u"add Power 7 --at 2026-04-01 --confirm"_s).exitCode, 0);
        const ProcessResult result = run(command);
        QCOMPARE(result.exitCode, 0);
        QVERIFY2(result.errorOutput.contains("--old-meter"), result.description());
    }

    void printsOnePeriodByDefault()
    {
        m_installation.addTracker(u"Weight"_s);
        for (const QString &entry :
             {u"80 --at 2020-03-01"_s, u"80 --at 2020-03-02"_s, u"81 --at 2020-03-09"_s})
            QCOMPARE(run(u"add Weight "_s + entry).exitCode, 0);
        const QJsonArray periods = run(u"stats Weight --json"_s).json()["periods"_L1].toArray();
        QCOMPARE(periods,
                 QJsonDocument::fromJson(R"([{"start": "2020-03-01", "end": "2020-03-09", "partial": false,
            "fields": {"Value": {"count": 3, "mean": 80.333, "min": 80, "max": 81}}}])")
                     .array());

        QCOMPARE(run(u"stats Height"_s).exitCode, 1);
        QCOMPARE(run(u"stats Weight --from 2020-03-02 --to 2020-03-01"_s).exitCode, 2);
        QCOMPARE(run(u"stats Weight --from 0001-01-01 --to 9999-12-31 --by day"_s).exitCode, 2);
    }

    void searchAddsOnlyAmountsOfOneKind()
    {
        for (const QString &command :
             {u"tracker add Cash --template money --field Amount:EUR"_s,
              u"tracker add Bank --kind amount --field Amount:EUR --spending negative"_s,
              u"tracker add Trip --kind amount --field Amount:USD"_s,
              u"tracker add Alphazol --template medication --field Dose:mg"_s,
              u"tracker add Betamine --template medication --field Dose:mg"_s,
              u"tracker add Scale --field Mass:kg"_s, u"add Cash 1000 --note other"_s,
              u"add Cash 10.10 --note rome"_s, u"add Cash /300 --note rome"_s,
              u"add Bank -5.20 --note rome"_s, u"add Trip 7 --note rome"_s, u"add Alphazol 50 --note rome"_s,
              u"add Alphazol 100 --note rome"_s, u"add Betamine 20 --note rome"_s,
              u"add Scale 70 --note rome"_s})
            QVERIFY2(run(command).exitCode == 0, qPrintable(command));

        const QJsonValue matches = run(u"list --search ROME --limit 1 --json"_s).json().value("matches"_L1);
        QCOMPARE(matches["count"_L1].toInt(), 8);
        QStringList sums;
        for (const QJsonArray array = matches["sums"_L1].toArray(); const auto &sum : array)
            sums += u"%1:%2:%3 %4"_s.arg(sum["kind"_L1].toString(), sum["title"_L1].toString(),
                                         sum["exactTotal"_L1].toString(), sum["unit"_L1].toString());
        QCOMPARE(
            sums.join(u'|'),
            u"spending::15.3 EUR|spending::7 USD|income::300 EUR|other:Alphazol:150 mg|other:Betamine:20 mg"_s);
        QVERIFY(run(u"list Alphazol --search rome"_s).output.contains("2 entries found; Alphazol: 150"));
        QCOMPARE(run(u"list Alphazol --search rome --plain"_s).output.count('\n'), 2);
    }

    void reportsNamesakeFieldsAndOmittedValues()
    {
        using namespace testtrackers;
        const QTemporaryDir folder;
        const Installation device(folder.path());
        device.addTracker(u"Other"_s); // Creates the database.
        const auto store = EntryStore::open(ProfilePaths(device.dataFolder()).database(AccountId(1)));
        QVERIFY(store);
        // Two devices can add fields with one name, which one device would refuse.
        RecordStore &records = **store;
        Tracker body = simple("Body");
        body.fields = {{u"fat~a"_s, u"Fat"_s, u"kg"_s}, {u"fat~b"_s, u"Fat"_s, u"kg"_s}};
        QVERIFY(records.apply(MutationKind::Edit, trackerChanges(body)));
        for (const Quantity &second : {quantity("21000", "g"), quantity("3", "bags")})
            QVERIFY(records.create(entryCollection().name,
                                   EntryFields{body.id,
                                               QDate(2026, 1, 1),
                                               {{u"fat~a"_s, quantity("20", "kg")}, {u"fat~b"_s, second}}}));

        const QJsonObject json = device.runCli({u"stats"_s, u"Body"_s, u"--json"_s}).json();
        QCOMPARE(json["overall"_L1]["fields"_L1]["Fat"_L1]["mean"_L1].toInt(), 20);
        QCOMPARE(json["overall"_L1]["fields"_L1]["Fat (2)"_L1]["mean"_L1].toInt(), 21);
        QCOMPARE(
            json["omitted"_L1].toArray(),
            QJsonDocument::fromJson(R"([{"kind": "values", "field": "fat~b", "unit": "bags", "count": 1}])")
                .array());
        const ProcessResult text = device.runCli({u"stats"_s, u"Body"_s});
        QVERIFY2(text.errorOutput.contains("Fat (2)") && text.errorOutput.contains("bags"),
                 text.description());
    }

private:
    ProcessResult run(const QString &command) const { return m_installation.runCli(command.split(u' ')); }

    QTemporaryDir m_folder;
    Installation m_installation{m_folder.path()};
};

DAYBOOK_TEST(TestCliStats)

} // namespace daybook::tst_clistats

#include "tst_clistats.moc"
