#include "sync/worker/adaptivelimit.h"

#include "tests/support/testing.h"

namespace daybook::tst_adaptivelimit {

using namespace std::chrono_literals;

class TestAdaptiveLimit : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void halvesDownToOne()
    {
        AdaptiveLimit limit(5);
        for (const int expected : {2, 1, 1}) {
            limit.recordFailure(limit.value());
            QCOMPARE(limit.value(), expected);
        }
    }

    void doublesAfterFastFullRequest()
    {
        AdaptiveLimit limit(100);
        limit.recordFailure(60);
        limit.recordSuccess(29, 1ms);
        QCOMPARE(limit.value(), 30);
        for (const int expected : {60, 100, 100}) {
            limit.recordSuccess(limit.value(), 2500ms);
            QCOMPARE(limit.value(), expected);
        }
    }

    void recoversDespiteHighLatency()
    {
        AdaptiveLimit limit(100);
        limit.recordFailure(100);
        for (int i = 0; i < 100; ++i) {
            QCOMPARE(limit.value(), 50);
            limit.recordSuccess(50, 7s);
        }
        QCOMPARE(limit.value(), 100);
    }
};

DAYBOOK_TEST(TestAdaptiveLimit)

} // namespace daybook::tst_adaptivelimit

#include "tst_adaptivelimit.moc"
