#include "ui/details/attempttext.h"

#include "tests/support/testing.h"
#include "tests/ui/textchecks.h"
#include "ui/details/attemptreport.h"
#include "ui/presentation/errortext.h"
#include "ui/presentation/timetext.h"

#include <QImage>
#include <QLocale>
#include <QSet>

#include <algorithm>

namespace daybook::tst_attempttext {

using namespace std::chrono_literals;

namespace {

constexpr int lastTrigger = static_cast<int>(AttemptTrigger::Nudge);
constexpr int lastResult = static_cast<int>(AttemptResult::Absent);
constexpr Instant now(1'768'291'200'000ms); // 2026-01-13T08:00:00Z

Attempt endedWith(AttemptResult result, int status = 0, const char *code = "")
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

QByteArray shapeOf(const QIcon &icon)
{
    const QImage image = icon.pixmap(32).toImage().convertToFormat(QImage::Format_ARGB32);
    QByteArray shape;
    for (int y = 0; y < image.height(); ++y) {
        for (int x = 0; x < image.width(); ++x)
            shape += qAlpha(image.pixel(x, y)) > 127 ? '#' : ' ';
    }
    return shape;
}

bool areWords(const QString &text)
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

    void everyFactHasWordsOfItsOwn()
    {
        QSet<QString> words;
        for (const OperationType type :
             {OperationType::CreateEntry, OperationType::UpdateEntry, OperationType::DeleteEntry})
            words << intentWords(type);
        for (const OperationState state : allOperationStates)
            words << stateWords(state);
        for (int trigger = 0; trigger <= lastTrigger; ++trigger)
            words << triggerWords(static_cast<AttemptTrigger>(trigger));
        for (int result = 0; result <= lastResult; ++result)
            words << resultWords(endedWith(static_cast<AttemptResult>(result)));
        words << resultWords({});
        QCOMPARE(words.size(), qsizetype(3 + allOperationStates.size() + lastTrigger + 1 + lastResult + 2));
        for (const QString &each : words)
            QVERIFY2(areWords(each), qPrintable(each));
    }

    void everyResultHasAShapeOfItsOwn()
    {
        QSet<QByteArray> shapes;
        for (int result = 0; result <= lastResult; ++result)
            shapes << shapeOf(resultIcon(endedWith(static_cast<AttemptResult>(result))));
        Attempt replayed = endedWith(AttemptResult::Confirmed);
        replayed.replayed = true;
        shapes << shapeOf(resultIcon(replayed)) << shapeOf(resultIcon({}));
        QCOMPARE(shapes.size(), qsizetype(lastResult + 3));
        for (const QByteArray &shape : shapes)
            QVERIFY(shape.contains('#'));
    }

    void resultsSayWhy_data()
    {
        QTest::addColumn<Attempt>("attempt");
        QTest::addColumn<bool>("showsCause");
        QTest::newRow("confirmed") << endedWith(AttemptResult::Confirmed, 201) << false;
        QTest::newRow("already deleted") << endedWith(AttemptResult::Confirmed, 410) << false;
        QTest::newRow("conflict") << endedWith(AttemptResult::Conflict, 412, "VERSION_CONFLICT") << true;
        QTest::newRow("rejected") << endedWith(AttemptResult::Refused, 422, "VALIDATION_FAILED") << true;
        QTest::newRow("rate limited") << endedWith(AttemptResult::NotNow, 429, "RATE_LIMITED") << true;
        QTest::newRow("no error code") << endedWith(AttemptResult::NotNow, 504) << false;
        QTest::newRow("unreachable") << endedWith(AttemptResult::NotReachable, 0, "NOT_REACHABLE") << true;
        QTest::newRow("untrusted") << endedWith(AttemptResult::NotReachable, 0, "CERTIFICATE_UNTRUSTED")
                                   << true;
        QTest::newRow("no response") << endedWith(AttemptResult::Unknown, 0, "NO_REPLY") << false;
    }

    void resultsSayWhy()
    {
        QFETCH(Attempt, attempt);
        QFETCH(bool, showsCause);
        Attempt replayed = attempt;
        replayed.replayed = true;
        const QStringList texts{resultWords(attempt), resultWords(replayed)};
        QVERIFY(areDistinct(texts));
        for (const QString &text : texts) {
            QCOMPARE(numbersIn(text),
                     attempt.httpStatus > 0 ? QString::number(attempt.httpStatus) : QString());
            if (showsCause)
                VERIFY_CONTAINS(text, resultWords(endedWith(*attempt.result)),
                                problemText(attempt.errorCode).what);
        }
        if (!showsCause)
            QCOMPARE(resultWords(attempt), resultWords(endedWith(*attempt.result, attempt.httpStatus)));
    }

    void confirmationWithErrorStatusHasItsOwnText()
    {
        const auto withoutStatus = [](int status) {
            return resultWords(endedWith(AttemptResult::Confirmed, status)).remove(QString::number(status));
        };
        VERIFY_CONTAINS(withoutStatus(201), resultWords(endedWith(AttemptResult::Confirmed)));
        QVERIFY(areDistinct({withoutStatus(201), withoutStatus(410)}));
    }

    void linesSayWhenAndHowLong()
    {
        Attempt attempt = endedWith(AttemptResult::Confirmed);
        attempt.trigger = AttemptTrigger::Scheduled;
        attempt.startedAt += 15s;
        attempt.finishedAt = attempt.startedAt + 300ms;
        VERIFY_CONTAINS(attemptLine(attempt, now), "2", "08:00:15", triggerWords(attempt.trigger), "0.3",
                        shortDurationText(300ms));
        attempt.finishedAt = attempt.startedAt + 42ms;
        VERIFY_CONTAINS(attemptLine(attempt, now), "42", shortDurationText(42ms));
        QVERIFY(areDistinct({shortDurationText(42ms), durationText(42s), durationText(42min)}));
        attempt.finishedAt = attempt.startedAt + 30s;
        VERIFY_CONTAINS(attemptLine(attempt, now), "30", durationText(30s));
        attempt.finishedAt.reset();
        QVERIFY(attemptLine(attempt, now).endsWith(triggerWords(attempt.trigger)));
        QVERIFY(attemptLine(attempt, now + 24h).contains(QStringLiteral("13/01/2026 08:00:15")));

        Operation operation;
        operation.createdAt = now + 11s;
        operation.state = OperationState::Done;
        VERIFY_CONTAINS(operationLine(operation, now), stateWords(OperationState::Done));

        QStringList lines;
        for (const OperationState state : {OperationState::Done, OperationState::Pending}) {
            operation.state = state;
            for (const bool discardWanted : {false, true}) {
                operation.discardWanted = discardWanted;
                lines << operationLine(operation, now);
            }
        }
        operation.state = OperationState::Discarded;
        lines << operationLine(operation, now);
        VERIFY_CONTAINS(lines.last(), stateWords(OperationState::Discarded));
        QVERIFY(areDistinct(lines));
        for (const QString &line : lines)
            VERIFY_CONTAINS(line, intentWords(OperationType::CreateEntry), "08:00:11");
    }

    void theReportHasIdsAndCodesButNothingThatWasWritten()
    {
        EntryDetails details;
        details.entry.id = *ClientEntryId::fromString(QStringLiteral("11111111-1111-4111-8111-111111111111"));
        details.entry.fields.category = QStringLiteral("Secret category");
        details.entry.fields.note = QStringLiteral("Secret note");
        Operation operation;
        operation.id = *OperationId::fromString(QStringLiteral("22222222-2222-4222-8222-222222222222"));
        operation.payload = "Secret payload";
        operation.createdAt = now;
        operation.state = OperationState::PermanentFailed;
        operation.discardWanted = true;
        operation.lastErrorCode = QStringLiteral("VALIDATION_FAILED");
        operation.lastErrorDetail = QStringLiteral("Secret value is wrong");
        details.operations = {{operation, {endedWith(AttemptResult::Refused, 422, "VALIDATION_FAILED")}}};
        const QString report = attemptReport(details, now);
        QVERIFY(!report.contains(QStringLiteral("Secret")));
        for (const char *part : {"11111111-", "22222222-", "CREATE_ENTRY", "permanent_failed", "HTTP 422",
                                 "VALIDATION_FAILED", "2026-01-13T08:00:00.000Z", "300 ms", "refused"})
            QVERIFY2(report.contains(QLatin1StringView(part)), part);
        details.operations.first().operation.discardWanted = false;
        QVERIFY(attemptReport(details, now).size() < report.size());
    }
};

DAYBOOK_TEST(TestAttemptText)

} // namespace daybook::tst_attempttext

#include "tst_attempttext.moc"
