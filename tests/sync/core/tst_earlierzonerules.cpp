#include "sync/core/offsetdatetime.h"
#include "tests/support/testing.h"

namespace daybook::tst_earlierzonerules {

/// CTest runs this class in the time zone of São Paulo, which abolished daylight saving time in 2019.
class TestEarlierZoneRules : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void usesRulesOfYear()
    {
        for (const char *text :
             {"2018-01-20T12:00:00-02:00", "2018-07-20T12:00:00-03:00", "2021-01-20T12:00:00-03:00"})
            QCOMPARE(withLocalOffset(OffsetDateTime::fromRfc3339(text)->instant).toRfc3339(),
                     QLatin1StringView(text));
    }
};

DAYBOOK_TEST(TestEarlierZoneRules)

} // namespace daybook::tst_earlierzonerules

#include "tst_earlierzonerules.moc"
