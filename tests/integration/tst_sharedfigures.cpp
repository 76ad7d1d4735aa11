#include "tests/integration/scriptrunner.h"
#include "tests/support/testing.h"

namespace daybook::tst_sharedfigures {

/// Tests the figures and fields that two devices show. See ScriptRunner for the language of the scripts.
class TestSharedFigures : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void devicesAgree_data()
    {
        QTest::addColumn<QString>("script");
        const auto row = [](const char *name, const char *script) {
            QTest::newRow(name) << QString::fromUtf8(script);
        };
        row("a merge restores no removed field", R"x(
            sign in B
            A: tracker add Old --field Weight:kg --field Waist:cm --field Hip:cm --formula Half=Weight/2
            A: tracker add New --field Weight:kg --field Waist:cm --field Hip:cm
            A: add Old 80/90/100 --at 2026-01-01
            A: tracker edit New --remove-field Waist
            sync
            B: tracker edit New --remove-field Hip
            A: tracker merge Old New => ^(?=.*'Waist' stays removed from 'New')(?=.*Added calculated fields: Half)
            sync
            AB: tracker list => ^(?!.*(Waist|Hip))New
            B: tracker edit New --field Waist --field Hip
            sync
            AB: list --plain => 80/90/100)x");
        row("a BMI keeps its units, and other formulas read the shown ones", R"x(
            A: tracker add Weight --template weight --field Weight:kg --height 175
            A: add Weight 72
            A: tracker edit Weight --formula BMI::1=Weight/Height^2 => BMI = Weight/Height\[m\]\^2$
            A: stats Weight => BMI.* 1 23\.5 23\.5
            A: tracker edit Weight --field Weight:lb
            A: tracker edit Weight --formula BMI::1=Weight/Height^2 => BMI = Weight\[kg\]/Height\[m\]\^2$
            A: stats Weight => BMI.* 1 23\.5 23\.5
            A: tracker list --json => "formula": "Weight/Height\^2"
            A: tracker edit Weight --formula BMI=703*Weight[lb]/Height[in]^2
            A: stats Weight => BMI.* 1 23\.5 23\.5
            A: tracker add Trips --kind amount --field Distance:km --formula Refund=Distance*2
            A: add Trips 160.934
            A: tracker edit Trips --field Distance:mi => Refund = Distance\[km\]\*2$
            A: tracker edit Trips --formula Refund=Distance*3
            A: stats Trips => Refund.* 300\.00
            A: tracker edit Trips --formula Refund=Distance[km]-Distance => Refund = Distance\[km\]-Distance$
            A: tracker list --json => "formula": "Distance\[km\]-Distance")x");
        row("an impossible value counts only after its confirmation", R"x(
            sign in B
            A: tracker add Weight --template weight
            A: add Weight 72 --at 2026-01-01
            A: add Weight 72.4 --at 2026-01-02
            sync
            sensor Weight: 724
            sync
            AB: stats Weight => ^(?=.*724.0 kg is impossible)(?=.*overall( \(partial\))? 2 72.2 72.0 72.4)
            A: stats Weight --json => "kind": "impossible".*"suspectReadings": \[ "[-0-9a-f]{36}" \]
            A: edit NEWEST --confirm
            sync
            AB: stats Weight => ^(?!.*impossible).*overall( \(partial\))? 3 289.5)x");
    }

    void devicesAgree()
    {
        QFETCH(const QString, script);
        const QByteArray failure = ScriptRunner().run(script);
        QVERIFY2(failure.isEmpty(), failure.constData());
    }
};

DAYBOOK_TEST(TestSharedFigures)

} // namespace daybook::tst_sharedfigures

#include "tst_sharedfigures.moc"
