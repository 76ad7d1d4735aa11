#include "sync/internal/texts/attempttext.h"

#include "sync/internal/problemtext.h"
#include "sync/internal/texts/timetext.h"
#include "tests/support/testing.h"
#include "tests/ui/textchecks.h"
#include "ui/details/attemptreport.h"

#include <QImage>
#include <QLocale>
#include <QSet>

#include <algorithm>

namespace daybook::tst_attempttext {

using namespace std::chrono_literals;

namespace {

constexpr int lastTrigger = static_cast<int>(AttemptTrigger::ExternalChange);
constexpr int lastResult = static_cast<int>(AttemptResult::NotExecuted);
constexpr Instant now(1'768'291'200'000ms); // 2026-01-13T08:00:00Z

Attempt finishedAttempt(AttemptResult result, int status = 0, const char *code = "")
{
    Attempt attempt;
    attempt.number = 2;
    attempt.startedAt = now;
    attempt.finishedAt = now + 300ms;
    attempt.result = result;
    attempt.httpStatus = status;
    attempt.errorCode = QString::fromLatin1(code);
    return attempt;
}

QByteArray alphaMask(const QIcon &icon)
{
    const QImage image = icon.pixmap(32).toImage().convertToFormat(QImage::Format_ARGB32);
    QByteArray shape;
    for (int y = 0; y < image.height(); ++y) {
        for (int x = 0; x < image.width(); ++x)
            shape += qAlpha(image.pixel(x, y)) > 127 ? '#' : ' ';
    }
    return shape;
}

bool isDisplayText(const QString &text)
{
    return !text.isEmpty() && !text.contains(QLatin1Char('%')) && !text.contains(QLatin1Char('_')) &&
           !text.endsWith(QLatin1Char('.'));
}

} // namespace

class TestAttemptText : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        qputenv("TZ", "UTC");
        QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedKingdom));
    }

    void everyEnumValueHasDistinctText()
    {
        QSet<QString> texts;
        for (const OperationType type : {OperationType::Create, OperationType::Update, OperationType::Delete})
            texts << operationTypeText(type);
        for (const OperationState state : allOperationStates)
            texts << operationStateText(state);
        for (int trigger = 0; trigger <= lastTrigger; ++trigger)
            texts << attemptTriggerText(static_cast<AttemptTrigger>(trigger));
        for (int result = 0; result <= lastResult; ++result)
            texts << attemptResultText(finishedAttempt(static_cast<AttemptResult>(result)));
        texts << attemptResultText({});
        QCOMPARE(texts.size(), qsizetype(3 + allOperationStates.size() + lastTrigger + 1 + lastResult + 2));
        for (const QString &text : texts)
            QVERIFY2(isDisplayText(text), qPrintable(text));
    }

    void everyResultHasDistinctIcon()
    {
        QSet<QByteArray> shapes;
        for (int result = 0; result <= lastResult; ++result)
            shapes << alphaMask(attemptResultIcon(finishedAttempt(static_cast<AttemptResult>(result))));
        Attempt replayed = finishedAttempt(AttemptResult::Acknowledged);
        replayed.replayed = true;
        shapes << alphaMask(attemptResultIcon(replayed)) << alphaMask(attemptResultIcon({}));
        QCOMPARE(shapes.size(), qsizetype(lastResult + 3));
        for (const QByteArray &shape : shapes)
            QVERIFY(shape.contains('#'));
    }

    void resultTextIncludesCauseAndStatus_data()
    {
        QTest::addColumn<Attempt>("attempt");
        QTest::addColumn<bool>("showsCause");
        QTest::newRow("confirmed") << finishedAttempt(AttemptResult::Acknowledged, 201) << false;
        QTest::newRow("already deleted") << finishedAttempt(AttemptResult::Acknowledged, 410) << false;
        QTest::newRow("conflict") << finishedAttempt(AttemptResult::Conflict, 412, "VERSION_CONFLICT")
                                  << true;
        QTest::newRow("rejected") << finishedAttempt(AttemptResult::Rejected, 422, "VALIDATION_FAILED")
                                  << true;
        QTest::newRow("rate limited")
            << finishedAttempt(AttemptResult::Deferred, 429, "RATE_LIMITED") << true;
        QTest::newRow("no error code") << finishedAttempt(AttemptResult::Deferred, 504) << false;
        QTest::newRow("unreachable") << finishedAttempt(AttemptResult::NotReachable, 0, "NOT_REACHABLE")
                                     << true;
        QTest::newRow("untrusted") << finishedAttempt(AttemptResult::NotReachable, 0, "CERTIFICATE_UNTRUSTED")
                                   << true;
        QTest::newRow("no response") << finishedAttempt(AttemptResult::Unknown, 0, "NO_REPLY") << false;
    }

    void resultTextIncludesCauseAndStatus()
    {
        QFETCH(Attempt, attempt);
        QFETCH(bool, showsCause);
        Attempt replayed = attempt;
        replayed.replayed = true;
        const QStringList texts{attemptResultText(attempt), attemptResultText(replayed)};
        QVERIFY(areDistinct(texts));
        for (const QString &text : texts) {
            QCOMPARE(numbersIn(text),
                     attempt.httpStatus > 0 ? QString::number(attempt.httpStatus) : QString());
            if (showsCause)
                VERIFY_CONTAINS(text, attemptResultText(finishedAttempt(*attempt.result)),
                                problemText(attempt.errorCode).reason);
        }
        if (!showsCause)
            QCOMPARE(attemptResultText(attempt),
                     attemptResultText(finishedAttempt(*attempt.result, attempt.httpStatus)));
    }

    void successWithErrorStatusHasDistinctText()
    {
        const auto withoutStatus = [](int status) {
            return attemptResultText(finishedAttempt(AttemptResult::Acknowledged, status))
                .remove(QString::number(status));
        };
        VERIFY_CONTAINS(withoutStatus(201), attemptResultText(finishedAttempt(AttemptResult::Acknowledged)));
        QVERIFY(areDistinct({withoutStatus(201), withoutStatus(410)}));
    }

    void summariesIncludeTimeAndDuration()
    {
        Attempt attempt = finishedAttempt(AttemptResult::Acknowledged);
        attempt.trigger = AttemptTrigger::Scheduled;
        attempt.startedAt += 15s;
        attempt.finishedAt = attempt.startedAt + 300ms;
        VERIFY_CONTAINS(attemptSummary(attempt, now), "2", "08:00:15", attemptTriggerText(attempt.trigger),
                        "0.3", preciseDurationText(300ms));
        attempt.finishedAt = attempt.startedAt + 42ms;
        VERIFY_CONTAINS(attemptSummary(attempt, now), "42", preciseDurationText(42ms));
        QVERIFY(areDistinct({preciseDurationText(42ms), durationText(42s), durationText(42min)}));
        attempt.finishedAt = attempt.startedAt + 30s;
        VERIFY_CONTAINS(attemptSummary(attempt, now), "30", durationText(30s));
        attempt.finishedAt.reset();
        QVERIFY(attemptSummary(attempt, now).endsWith(attemptTriggerText(attempt.trigger)));
        QVERIFY(attemptSummary(attempt, now + 24h).contains(QStringLiteral("13/01/2026 08:00:15")));

        Operation operation;
        operation.createdAt = now + 11s;
        operation.state = OperationState::Done;
        VERIFY_CONTAINS(operationSummary(operation, now), operationStateText(OperationState::Done));

        QStringList lines;
        for (const OperationState state : {OperationState::Done, OperationState::Pending}) {
            operation.state = state;
            for (const bool cancelRequested : {false, true}) {
                operation.cancelRequested = cancelRequested;
                lines << operationSummary(operation, now);
            }
        }
        operation.state = OperationState::Discarded;
        lines << operationSummary(operation, now);
        VERIFY_CONTAINS(lines.last(), operationStateText(OperationState::Discarded));
        QVERIFY(areDistinct(lines));
        for (const QString &line : lines)
            VERIFY_CONTAINS(line, operationTypeText(OperationType::Create), "08:00:11");
    }

    void reportOmitsUserContent()
    {
        RecordDetails details;
        details.record.id = *RecordId::fromString(QStringLiteral("11111111-1111-4111-8111-111111111111"));
        details.record.fields.set(QStringLiteral("label"), QStringLiteral("Secret label"));
        details.record.fields.set(QStringLiteral("note"), QStringLiteral("Secret note"));
        Operation operation;
        operation.id = *OperationId::fromString(QStringLiteral("22222222-2222-4222-8222-222222222222"));
        operation.payload = "Secret payload";
        operation.createdAt = now;
        operation.state = OperationState::PermanentFailed;
        operation.cancelRequested = true;
        operation.lastErrorCode = QStringLiteral("VALIDATION_FAILED");
        operation.lastErrorDetail = QStringLiteral("Secret value is wrong");
        details.operations = {
            {operation, {finishedAttempt(AttemptResult::Rejected, 422, "VALIDATION_FAILED")}}};
        const QString report = attemptReport(details, now);
        QVERIFY(!report.contains(QStringLiteral("Secret")));
        for (const char *part : {"11111111-", "22222222-", "CREATE_ENTRY", "permanent_failed", "HTTP 422",
                                 "VALIDATION_FAILED", "2026-01-13T08:00:00.000Z", "300 ms", "refused"})
            QVERIFY2(report.contains(QLatin1StringView(part)), part);
        details.operations.first().operation.cancelRequested = false;
        QVERIFY(attemptReport(details, now).size() < report.size());
    }
};

DAYBOOK_TEST(TestAttemptText)

} // namespace daybook::tst_attempttext

#include "tst_attempttext.moc"
