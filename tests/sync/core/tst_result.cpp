#include "sync/core/account/accounterror.h"
#include "sync/core/result.h"
#include "tests/support/testing.h"

#include <memory>

namespace daybook::tst_result {

using namespace Qt::StringLiterals;

namespace {

struct ParseError
{
    int position = 0;
};

Result<int, ParseError> parseDigit(const QString &text, int position)
{
    const int digit = text.at(position).digitValue();
    if (digit < 0)
        return ParseError{position};
    return digit;
}

Result<int, ParseError> parseTwoDigits(const QString &text)
{
    TRY_ASSIGN(const int tens, parseDigit(text, 0));
    TRY_ASSIGN(const int ones, parseDigit(text, 1));
    return tens * 10 + ones;
}

Result<void, ParseError> checkTwoDigits(const QString &text)
{
    TRY(parseTwoDigits(text));
    return {};
}

static_assert(std::is_same_v<Result<int>, Result<int, Error>>);
static_assert(!std::is_convertible_v<Result<int, ParseError>, Result<int>>);
static_assert(!std::is_convertible_v<Result<void, ParseError>, Result<void>>);
// DAYBOOK_TRY() relies on this to reject a move-only value.
static_assert(!std::is_copy_constructible_v<Result<std::unique_ptr<int>, ParseError>>);
// The size of the error does not matter, because it is stored out of line.
static_assert(sizeof(AccountResult<void>) == sizeof(void *));

} // namespace

class TestResult : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void valueOutlivesTemporaryResult();
    void macrosForwardCustomError();
    void copyOutlivesOriginalError();
    void convertsValueToOtherErrorType();
    void convertsErrorToOtherErrorType();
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

void TestResult::macrosForwardCustomError()
{
    QCOMPARE(*parseTwoDigits(u"42"_s), 42);
    QCOMPARE(parseTwoDigits(u"x2"_s).error().position, 0);
    QCOMPARE(parseTwoDigits(u"4x"_s).error().position, 1);
    QVERIFY(checkTwoDigits(u"42"_s));
    QCOMPARE(checkTwoDigits(u"4x"_s).error().position, 1);
}

void TestResult::copyOutlivesOriginalError()
{
    Result<int, ParseError> original = ParseError{3};
    const Result<int, ParseError> copy = original;
    original = 7;
    QCOMPARE(*original, 7);
    QVERIFY(!copy);
    QCOMPARE(copy.error().position, 3);
}

void TestResult::convertsValueToOtherErrorType()
{
    const Result<bool> plain = AccountResult<bool>(false);
    QCOMPARE(*plain, false);
    const AccountResult<bool> detailed = plain;
    QCOMPARE(*detailed, false);
    QVERIFY(Result<void>(AccountResult<void>()));
}

void TestResult::convertsErrorToOtherErrorType()
{
    const Error error{ErrorKind::Rejected, u"detail"_s, u"CODE"_s};
    const AccountError accountError(error, AccountError::Reason::RateLimited);
    const AccountResult<bool> detailed = accountError;
    QCOMPARE(detailed.error().reason, AccountError::Reason::RateLimited);

    const Result<bool> plain = detailed;
    QCOMPARE(plain.error(), error);
    QCOMPARE(AccountResult<bool>(plain).error(), AccountError(error));
    QCOMPARE(Result<void>(AccountResult<void>(accountError)).error(), error);
}

DAYBOOK_TEST(TestResult)

} // namespace daybook::tst_result

#include "tst_result.moc"
