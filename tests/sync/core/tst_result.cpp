#include "sync/core/result.h"
#include "tests/support/testing.h"

#include <memory>

namespace daybook::tst_result {

class TestResult : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void valueOutlivesTemporaryResult();
};

void TestResult::valueOutlivesTemporaryResult()
{
    const auto sharedValue = std::make_shared<int>(7);
    const auto makeResult = [&sharedValue] { return Result<std::shared_ptr<int>>(sharedValue); };
    // The value must outlive the temporary Result, because a range-based for loop keeps such a reference.
    const auto &dereferencedValue = *makeResult();
    QCOMPARE(sharedValue.use_count(), 2);
    const auto &value = makeResult().value();
    QCOMPARE(sharedValue.use_count(), 3);
    QCOMPARE(*dereferencedValue + *value, 14);
}

DAYBOOK_TEST(TestResult)

} // namespace daybook::tst_result

#include "tst_result.moc"
