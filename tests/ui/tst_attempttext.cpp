#include "ui/attempttext.h"

#include "tests/support/testing.h"
#include "ui/attemptreport.h"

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
        QTest::addColumn<QString>("said");
        const auto row = [](const char *said, const Attempt &attempt) {
            QTest::newRow(said) << attempt << QString::fromLatin1(said);
        };
        row("Confirmed (HTTP 201)", endedWith(AttemptResult::Confirmed, 201));
        Attempt replayed = endedWith(AttemptResult::Confirmed, 201);
        replayed.replayed = true;
        row("Confirmed; the server replayed its stored answer (HTTP 201)", replayed);
        row("Confirmed: there was nothing left to do (HTTP 410)", endedWith(AttemptResult::Confirmed, 410));
        Attempt repeated = endedWith(AttemptResult::Conflict, 412, "VERSION_CONFLICT");
        repeated.replayed = true;
        row("Conflict: the entry was changed elsewhere meanwhile; the server replayed its stored answer "
            "(HTTP "
            "412)",
            repeated);
        row("Refused: a value is not acceptable (HTTP 422)",
            endedWith(AttemptResult::Refused, 422, "VALIDATION_FAILED"));
        row("Put off: the server asks to slow down (HTTP 429)",
            endedWith(AttemptResult::NotNow, 429, "RATE_LIMITED"));
        row("Put off (HTTP 504)", endedWith(AttemptResult::NotNow, 504));
        row("Not sent: the server cannot be reached",
            endedWith(AttemptResult::NotReachable, 0, "NOT_REACHABLE"));
        row("Not sent: this system does not trust the server's certificate",
            endedWith(AttemptResult::NotReachable, 0, "CERTIFICATE_UNTRUSTED"));
        row("No complete answer came; the server may have it",
            endedWith(AttemptResult::Unknown, 0, "NO_REPLY"));
        row("Conflict: the entry was changed elsewhere meanwhile (HTTP 412)",
            endedWith(AttemptResult::Conflict, 412, "VERSION_CONFLICT"));
    }

    void resultsSayWhy()
    {
        QFETCH(Attempt, attempt);
        QTEST(resultWords(attempt), "said");
    }

    void linesSayWhenAndHowLong()
    {
        Attempt attempt = endedWith(AttemptResult::Confirmed);
        attempt.trigger = AttemptTrigger::Scheduled;
        attempt.startedAt += 15s;
        attempt.finishedAt = attempt.startedAt + 300ms;
        QCOMPARE(attemptLine(attempt, now),
                 QString::fromUtf8("2 · 08:00:15 · by itself, after a wait · 0.3 s"));
        attempt.finishedAt = attempt.startedAt + 42ms;
        QVERIFY(attemptLine(attempt, now).endsWith(QStringLiteral("42 ms")));
        attempt.finishedAt = attempt.startedAt + 30s;
        QVERIFY(attemptLine(attempt, now).endsWith(QStringLiteral("30 s")));
        attempt.finishedAt.reset();
        QVERIFY(attemptLine(attempt, now).endsWith(QStringLiteral("after a wait")));
        QVERIFY(attemptLine(attempt, now + 24h).contains(QStringLiteral("13/01/2026 08:00:15")));

        Operation operation;
        operation.createdAt = now + 11s;
        operation.state = OperationState::Done;
        QCOMPARE(operationLine(operation, now), QString::fromUtf8("Created 08:00:11 · done"));

        operation.discardWanted = true;
        QCOMPARE(operationLine(operation, now),
                 QString::fromUtf8("Created 08:00:11 · given up, but the server had done it"));
        operation.state = OperationState::Discarded;
        QCOMPARE(operationLine(operation, now), QString::fromUtf8("Created 08:00:11 · discarded"));
        operation.state = OperationState::Pending;
        QCOMPARE(operationLine(operation, now),
                 QString::fromUtf8("Created 08:00:11 · given up, the server will be asked"));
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
        for (const char *part :
             {"11111111-", "22222222-", "CREATE_ENTRY", "permanent_failed", "given up", "HTTP 422",
              "VALIDATION_FAILED", "2026-01-13T08:00:00.000Z", "300 ms", "refused"})
            QVERIFY2(report.contains(QLatin1StringView(part)), part);
    }
};

DAYBOOK_TEST(TestAttemptText)

} // namespace daybook::tst_attempttext

#include "tst_attempttext.moc"
