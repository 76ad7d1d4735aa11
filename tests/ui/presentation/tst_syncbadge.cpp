#include "ui/presentation/syncbadge.h"

#include "sync/protocol/problem.h"
#include "sync/record/attempt.h"
#include "tests/support/fakeclock.h"
#include "tests/support/testing.h"
#include "tests/ui/textchecks.h"
#include "ui/presentation/errortext.h"
#include "ui/presentation/themedicon.h"
#include "ui/presentation/timetext.h"

#include <QImage>
#include <QPalette>
#include <QRegularExpression>
#include <QSet>

#include <cmath>

namespace daybook::tst_syncbadge {

using namespace std::chrono_literals;

namespace {

constexpr std::array allStates = {
    SyncState::Synced,       SyncState::Waiting,        SyncState::Sending,  SyncState::AwaitingReply,
    SyncState::RetryWaiting, SyncState::NeedsAttention, SyncState::Conflict, SyncState::LocalOnly,
};

/// The shape alone: what is painted and what is not.
QByteArray shapeOf(SyncState state)
{
    const QImage image = badgeIcon(state).pixmap(32).toImage().convertToFormat(QImage::Format_ARGB32);
    QByteArray shape;
    for (int y = 0; y < image.height(); ++y) {
        for (int x = 0; x < image.width(); ++x)
            shape += qAlpha(image.pixel(x, y)) > 127 ? '#' : ' ';
    }
    return shape;
}

double luminance(const QColor &color)
{
    const auto linear = [](double part) {
        return part <= 0.03928 ? part / 12.92 : std::pow((part + 0.055) / 1.055, 2.4);
    };
    return 0.2126 * linear(color.redF()) + 0.7152 * linear(color.greenF()) + 0.0722 * linear(color.blueF());
}

/// As WCAG 2 defines it; 3 is asked for of shapes.
double contrast(const QColor &a, const QColor &b)
{
    const auto [darker, lighter] = std::minmax(luminance(a), luminance(b));
    return (lighter + 0.05) / (darker + 0.05);
}

} // namespace

class TestSyncBadge : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void everyStateHasItsOwnShapeAndWords()
    {
        QSet<QByteArray> shapes;
        QSet<QString> words;
        QSet<QString> sentences;
        for (const SyncState state : allStates) {
            const QByteArray shape = shapeOf(state);
            QVERIFY(shape.contains('#'));
            shapes.insert(shape);
            words.insert(badgeWords({state, {}, {}}, m_clock.now()));
            const QString sentence = badgeSentence({state, {}, {}}, m_clock.now());
            QVERIFY(sentence.endsWith(QLatin1Char('.')));
            sentences.insert(sentence);
        }
        QCOMPARE(shapes.size(), qsizetype(allStates.size()));
        QCOMPARE(words.size(), qsizetype(allStates.size()));
        QCOMPARE(sentences.size(), qsizetype(allStates.size()));
        QVERIFY(badgeWords({SyncState::Synced, {}, {}}, m_clock.now()).isEmpty());
    }

    void everyToneIsLegibleOnLightAndDark()
    {
        QPalette light;
        light.setColor(QPalette::Base, Qt::white);
        light.setColor(QPalette::WindowText, Qt::black);
        QPalette dark;
        dark.setColor(QPalette::Base, QColor(0x2b, 0x2d, 0x30));
        dark.setColor(QPalette::WindowText, Qt::white);
        for (const Tone tone :
             {Tone::Text, Tone::Quiet, Tone::Information, Tone::Caution, Tone::Alarm, Tone::Decision}) {
            for (const QPalette &palette : {light, dark})
                QVERIFY(contrast(toneColor(tone, palette), palette.color(QPalette::Base)) >= 3);
        }
    }

    void sentencesSayWhatIsTrueNow()
    {
        const Instant now = m_clock.now();
        const SyncStatus status{SyncState::RetryWaiting, QStringLiteral("RATE_LIMITED"), now + 40s};
        VERIFY_CONTAINS(badgeSentence(status, now), "40", countdownText(now + 40s, now),
                        problemText(status.errorCode).what);
        QCOMPARE(numbersIn(badgeSentence(status, now + 14500ms)), QStringLiteral("26"));
        QCOMPARE(numbersIn(badgeSentence(status, now + 39999ms)), QStringLiteral("1"));
        QCOMPARE(numbersIn(badgeSentence(status, now + 40s)), QString());
        VERIFY_CONTAINS(badgeSentence(status, now + 40s), countdownText(now, now));
        const QString retryTime = momentText(now + 40s, now - 4min);
        VERIFY_CONTAINS(badgeSentence(status, now - 4min), "4", durationText(4min), retryTime);
        QCOMPARE(numbersIn(badgeWords(status, now)), QStringLiteral("40"));
        QCOMPARE(numbersIn(badgeWords(status, now + 39999ms)), QStringLiteral("1"));
        VERIFY_CONTAINS(badgeWords(status, now - 4min), retryTime);
        QCOMPARE(badgeWords(status, now + 41s), badgeWords({SyncState::RetryWaiting, {}, {}}, now));
    }

    void whatFailsForLongIsStillTried()
    {
        const Instant now = m_clock.now();
        const SyncStatus status{SyncState::NeedsAttention, QStringLiteral("RATE_LIMITED"), now + 40s};
        const QString sentence = badgeSentence(status, now);
        VERIFY_CONTAINS(sentence, countdownText(now + 40s, now), problemText(status.errorCode).what);
        QVERIFY(sentence != badgeSentence({SyncState::RetryWaiting, status.errorCode, now + 40s}, now));
        QVERIFY(!sentence.contains(rejectionText()));
    }

    void whatWasDiscardedIsNotSaidToBeOnItsWay()
    {
        const SyncStatus status{SyncState::AwaitingReply, clientcode::givenUp, {}};
        const BadgeText text = badgeText(status, m_clock.now());
        QVERIFY(!text.what.isEmpty());
        QVERIFY(!text.what.contains(status.errorCode));
        QCOMPARE(text.whatToDo, QString());
        for (const SyncState state : allStates)
            QVERIFY(text.what != badgeText({state, {}, {}}, m_clock.now()).what);
    }

    void refusedIsOnlyWhatTheServerRefused()
    {
        SyncStatus status{SyncState::NeedsAttention, QStringLiteral("VALIDATION_FAILED"), {}};
        const ProblemText problem = problemText(status.errorCode);
        VERIFY_CONTAINS(badgeSentence(status, m_clock.now()), rejectionText(), problem.what,
                        problem.whatToDo);
        QCOMPARE(badgeText(status, m_clock.now()).whatToDo, problem.whatToDo);
        status.errorCode.clear(); // no server ever saw it
        QVERIFY(!badgeSentence(status, m_clock.now()).contains(rejectionText()));
        for (const SyncState state :
             {SyncState::Waiting, SyncState::AwaitingReply, SyncState::RetryWaiting, SyncState::Sending}) {
            status = {state, QStringLiteral("NO_REPLY"), {}};
            QVERIFY(!badgeSentence(status, m_clock.now()).contains(rejectionText()));
        }
    }

    void aHoldSaysWhyNothingIsSent_data()
    {
        QTest::addColumn<WindowFacts>("facts");
        QTest::addColumn<bool>("isHeld");
        QTest::addColumn<QString>("cause"); // the error code whose text and advice are shown
        QTest::addColumn<QString>("seconds");
        const Instant now = m_clock.now();
        using Connection = WindowFacts::Connection;
        const auto row = [](const char *name, Connection connection, std::optional<Instant> nextAttemptAt,
                            std::optional<Instant> blockedUntil, const char *problem, bool isHeld,
                            const char *cause, const char *seconds) {
            WindowFacts facts;
            facts.connection = connection;
            facts.nextAttemptAt = nextAttemptAt;
            facts.queue.blockedUntil = blockedUntil;
            facts.problem = QString::fromLatin1(problem);
            QTest::newRow(name) << facts << isHeld << QString::fromLatin1(cause)
                                << QString::fromLatin1(seconds);
        };
        row("online", Connection::Online, now + 3s, {}, "", false, "", "");
        row("local only", Connection::NoAccount, {}, {}, "", false, "", "");
        row("working offline", Connection::WorkingOffline, {}, now + 4s, "", true, "", "");
        row("signed out", Connection::SignInAgain, {}, {}, "TOKEN_EXPIRED", true, "", "");
        row("another account", Connection::Paused, {}, {}, "ACCOUNT_MISMATCH", true, "ACCOUNT_MISMATCH", "");
        row("data file", Connection::Paused, now + 5s, {}, "RATE_LIMITED", true, "STORE_FAILED", "5");
        row("data file, with requests under way", Connection::Paused, {}, {}, "", true, "STORE_FAILED", "");
        row("blocked", Connection::Online, {}, now + 40s, "RATE_LIMITED", true, "", "40");
        row("unreachable", Connection::Offline, now + 4s, {}, "NOT_REACHABLE", true, "NOT_REACHABLE", "4");
        row("probing", Connection::Offline, {}, {}, "NOT_REACHABLE", true, "NOT_REACHABLE", "");
        row("no answers", Connection::ServerNotResponding, now + 2s, {}, "", true, "NO_REPLY", "2");
        row("captive portal", Connection::ServerNotResponding, now + 2s, {}, "UNEXPECTED_REPLY", true,
            "UNEXPECTED_REPLY", "2");
    }

    void aHoldSaysWhyNothingIsSent()
    {
        QFETCH(WindowFacts, facts);
        QFETCH(bool, isHeld);
        QFETCH(QString, cause);
        const Instant now = m_clock.now();
        const SendingHold hold = holdOf(facts);
        const SyncStatus waiting{SyncState::Waiting, {}, {}};
        const BadgeText text = badgeText(waiting, now, hold);
        QTEST(numbersIn(text.what), "seconds");
        QCOMPARE(text.whatToDo, hold.whatToDo);
        if (isHeld)
            VERIFY_CONTAINS(text.what, hold.reason);
        else
            QCOMPARE(badgeSentence(waiting, now, hold), badgeSentence(waiting, now));
        if (!cause.isEmpty()) {
            VERIFY_CONTAINS(text.what, problemText(cause).what);
            QCOMPARE(text.whatToDo, problemText(cause).whatToDo);
        }
        for (const SyncState state : {SyncState::Synced, SyncState::Sending, SyncState::NeedsAttention,
                                      SyncState::Conflict, SyncState::LocalOnly}) {
            const SyncStatus notWaiting{state, QStringLiteral("FORBIDDEN"), {}};
            QCOMPARE(badgeSentence(notWaiting, now, hold), badgeSentence(notWaiting, now));
        }
    }

    void holdsHaveDistinctReasons()
    {
        using Connection = WindowFacts::Connection;
        WindowFacts facts;
        facts.queue.blockedUntil = m_clock.now() + 40s;
        QStringList reasons;
        for (const Connection connection :
             {Connection::Online, Connection::SignInAgain, Connection::Paused, Connection::WorkingOffline}) {
            facts.connection = connection;
            reasons << holdOf(facts).reason;
        }
        QVERIFY(areDistinct(reasons));
    }

    void theLaterOfHoldAndOwnWaitCounts()
    {
        const Instant now = m_clock.now();
        const SyncStatus status{SyncState::RetryWaiting, QStringLiteral("INTERNAL_ERROR"), now + 40s};
        QCOMPARE(nextTryAt(status, {QStringLiteral("held"), {}, now + 10s, false}), now + 40s);
        QCOMPARE(nextTryAt(status, {QStringLiteral("held"), {}, now + 50s, false}), now + 50s);
        const SendingHold lasting{QStringLiteral("held"), {}, {}, true};
        QVERIFY(!nextTryAt(status, lasting));
        QCOMPARE(badgeWords(status, now, lasting), badgeWords({SyncState::RetryWaiting, {}, {}}, now));
        VERIFY_CONTAINS(badgeSentence(status, now, lasting), lasting.reason,
                        problemText(status.errorCode).what);
        QCOMPARE(numbersIn(badgeSentence(status, now, lasting)), QString());
        QVERIFY(!nextTryAt({SyncState::Sending, {}, now + 40s}));
    }

    void whatTheHoldSaysIsNotSaidTwice()
    {
        WindowFacts facts;
        facts.connection = WindowFacts::Connection::Offline;
        const QString sentence = badgeSentence({SyncState::Waiting, QString(clientcode::notReachable), {}},
                                               m_clock.now(), holdOf(facts));
        QCOMPARE(sentence.count(problemText(clientcode::notReachable).what), 1);
        QCOMPARE(sentence, badgeSentence({SyncState::Waiting, {}, {}}, m_clock.now(), holdOf(facts)));
    }

    /// No state with any code leaves a placeholder, a dangling colon or a second full stop.
    void everySentenceIsWhole()
    {
        WindowFacts facts;
        facts.connection = WindowFacts::Connection::ServerNotResponding;
        facts.nextAttemptAt = m_clock.now() + 5s;
        const QStringList codes = allCodes() << QString();
        for (const SyncState state : allStates) {
            for (const QString &code : codes) {
                for (const SendingHold &hold : {SendingHold(), holdOf(facts)}) {
                    const QString sentence =
                        badgeSentence({state, code, m_clock.now() + 90s}, m_clock.now(), hold);
                    QVERIFY2(sentence.endsWith(QLatin1Char('.')), qPrintable(sentence));
                    QVERIFY2(!sentence.contains(QLatin1Char('%')), qPrintable(sentence));
                    QVERIFY2(!sentence.contains(QStringLiteral("..")), qPrintable(sentence));
                    QVERIFY2(!sentence.contains(QStringLiteral(": .")), qPrintable(sentence));
                }
            }
        }
    }

    void everyCodeHasWords_data()
    {
        QTest::addColumn<QString>("code");
        for (const QString &code : allCodes())
            QTest::newRow(qPrintable(code)) << code;
    }

    void everyCodeHasWords()
    {
        QFETCH(QString, code);
        const QString what = problemText(code).what;
        QVERIFY(!what.isEmpty());
        QVERIFY(what != code);
        QVERIFY(!what.contains(QLatin1Char('_')));
        QVERIFY(what.front().isLower());
        QVERIFY(!what.endsWith(QLatin1Char('.')));
    }

    void whatIsRefusedForGoodSaysWhatToDo()
    {
        // Those that are waited out, or that no operation on an entry meets.
        const QSet<QString> others{
            QStringLiteral("INVALID_CURSOR"),    QStringLiteral("UNAUTHENTICATED"),
            QStringLiteral("TOKEN_EXPIRED"),     QStringLiteral("OPERATION_UNKNOWN"),
            QStringLiteral("REQUEST_TIMEOUT"),   QStringLiteral("OPERATION_IN_PROGRESS"),
            QStringLiteral("CURSOR_EXPIRED"),    QStringLiteral("OPERATION_RESULT_EXPIRED"),
            QStringLiteral("DEPENDENCY_FAILED"), QStringLiteral("RATE_LIMITED")};
        for (const QString &code : allCodes()) {
            const std::optional<ProblemCode> known = problemCodeFromName(code);
            if (known && info(*known).status < 500 && !others.contains(code))
                QVERIFY2(problemText(code).whatToDo.endsWith(QLatin1Char('.')), qPrintable(code));
        }
    }

    void anUnknownCodeIsShownAsItIs()
    {
        QCOMPARE(problemText(QStringLiteral("FROM_TOMORROW")).what, QStringLiteral("FROM_TOMORROW"));
    }

    void everyErrorHasASentence()
    {
        QSet<QString> sentences;
        for (int kind = 0; kind <= static_cast<int>(ErrorKind::Internal); ++kind) {
            const QString sentence = errorText({static_cast<ErrorKind>(kind), {}});
            QVERIFY(sentence.endsWith(QLatin1Char('.')));
            sentences.insert(sentence);
        }
        QCOMPARE(sentences.size(), qsizetype(ErrorKind::Internal) + 1);
    }

    void refusalsAreToldInOwnWords_data()
    {
        QTest::addColumn<ErrorKind>("kind");
        QTest::addColumn<QString>("code");
        QTest::addColumn<bool>("usesProblemText");
        const auto row = [](ErrorKind kind, const char *code, bool usesProblemText) {
            QTest::newRow(code) << kind << QString::fromLatin1(code) << usesProblemText;
        };
        row(ErrorKind::Refused, "USERNAME_TAKEN", true);
        row(ErrorKind::Refused, "REGISTRATION_CLOSED", true);
        row(ErrorKind::Refused, "VALIDATION_FAILED", false);
        row(ErrorKind::Credentials, "INVALID_CREDENTIALS", false);
        row(ErrorKind::Network, "UNEXPECTED_REPLY", false);
    }

    void refusalsAreToldInOwnWords()
    {
        QFETCH(ErrorKind, kind);
        QFETCH(QString, code);
        const QString text = errorText({kind, QStringLiteral("No. /password: too short"), code});
        QCOMPARE(text, errorText({kind, {}, code})); // the server's detail is not shown
        QVERIFY(areDistinct({text, errorText({kind, {}})}));
        QTEST(containsAll(text, {problemText(code).what, problemText(code).whatToDo}), "usesProblemText");
    }

    void readErrorsDoNotReuseWriteErrorTexts()
    {
        for (int kind = 0; kind <= static_cast<int>(ErrorKind::Internal); ++kind) {
            const Error error{static_cast<ErrorKind>(kind), {}};
            const bool isShared = error.kind == ErrorKind::StoreBusy || error.kind == ErrorKind::StoreTooNew;
            QVERIFY(!readErrorText(error).isEmpty());
            QCOMPARE(readErrorText(error).contains(errorText(error)), isShared);
        }
    }

    void serviceErrorsDoNotReuseWriteErrorTexts()
    {
        QStringList texts;
        for (int kind = 0; kind <= static_cast<int>(ErrorKind::Internal); ++kind) {
            const Error error{static_cast<ErrorKind>(kind), {}};
            const QString text = serviceErrorText(error);
            QVERIFY2(text.endsWith(QLatin1Char('.')), qPrintable(text));
            QVERIFY2(text != errorText(error), qPrintable(text));
            texts << text;
        }
        QCOMPARE(texts.count(serviceErrorText({ErrorKind::DiskFull, {}})), 1);
    }

private:
    /// Returns the part of a rejected entry's sentence that precedes the cause, without punctuation at its
    /// ends.
    QString rejectionText() const
    {
        const QString code = QStringLiteral("FORBIDDEN");
        return badgeText({SyncState::NeedsAttention, code, {}}, m_clock.now())
            .what.section(problemText(code).what, 0, 0)
            .remove(QRegularExpression(QStringLiteral("^\\P{L}+|\\P{L}+$")));
    }

    static QStringList allCodes()
    {
        QStringList codes;
        for (int code = 0; code <= static_cast<int>(ProblemCode::StorageUnavailable); ++code)
            codes << info(static_cast<ProblemCode>(code)).name;
        for (const QLatin1StringView name : {clientcode::noReply, clientcode::unexpectedReply,
                                             clientcode::notReachable, clientcode::aborted})
            codes << name;
        return codes;
    }

    FakeClock m_clock;
};

DAYBOOK_TEST(TestSyncBadge)

} // namespace daybook::tst_syncbadge

#include "tst_syncbadge.moc"
