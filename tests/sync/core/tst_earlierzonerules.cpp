#include "sync/core/offsetdatetime.h"
#include "tests/support/testing.h"

namespace daybook::tst_earlierzonerules {

/// CTest runs this class in the time zone of New York, where daylight saving time began in April until 2006.
class TestEarlierZoneRules : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void usesRulesOfYear()
    {
        for (const char *text :
             {"2006-03-20T12:00:00-05:00", "2006-07-20T12:00:00-04:00", "2007-03-20T12:00:00-04:00"})
            QCOMPARE(withLocalOffset(OffsetDateTime::fromRfc3339(text)->instant).toRfc3339(),
                     QLatin1StringView(text));
    }
};

DAYBOOK_TEST(TestEarlierZoneRules)

} // namespace daybook::tst_earlierzonerules

#include "tst_earlierzonerules.moc"
