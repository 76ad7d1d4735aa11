#include "sync/internal/problemtext.h"
#include "sync/internal/protocol/problem.h"
#include "sync/internal/texts/timetext.h"
#include "sync/internal/widgets/themedicon.h"
#include "sync/record/operation.h"
#include "sync/widgets/syncbadge.h"
#include "tests/support/fakeclock.h"
#include "tests/support/testing.h"
#include "tests/ui/textchecks.h"
#include "ui/presentation/errortext.h"
#include "ui/presentation/syncblocker.h"

#include <QImage>
#include <QPalette>
#include <QRegularExpression>
#include <QSet>

#include <cmath>

namespace daybook::tst_syncbadge {

using namespace std::chrono_literals;

namespace {

constexpr std::array allStates = {
    SyncState::Synced,       SyncState::Pending,        SyncState::Sending,  SyncState::AwaitingReply,
    SyncState::RetryWaiting, SyncState::NeedsAttention, SyncState::Conflict, SyncState::LocalOnly,
};

/// Returns the outline of the badge icon, ignoring its color.
QByteArray alphaMask(SyncState state)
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

/// Returns the WCAG 2 contrast ratio. Graphics require at least 3.
double contrast(const QColor &a, const QColor &b)
{
    const auto [darker, lighter] = std::minmax({luminance(a), luminance(b)});
    return (lighter + 0.05) / (darker + 0.05);
}

} // namespace

class TestSyncBadge : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void everyStateHasDistinctIconAndText()
    {
        QSet<QByteArray> shapes;
        QSet<QString> labels;
        QSet<QString> sentences;
        for (const SyncState state : allStates) {
            const QByteArray shape = alphaMask(state);
            QVERIFY(shape.contains('#'));
            shapes.insert(shape);
            labels.insert(badgeLabel({state, {}, {}}, m_clock.now()));
            const QString sentence = badgeToolTip({state, {}, {}}, m_clock.now());
            QVERIFY(sentence.endsWith(QLatin1Char('.')));
            sentences.insert(sentence);
        }
        QCOMPARE(shapes.size(), qsizetype(allStates.size()));
        QCOMPARE(labels.size(), qsizetype(allStates.size()));
        QCOMPARE(sentences.size(), qsizetype(allStates.size()));
        QVERIFY(badgeLabel({SyncState::Synced, {}, {}}, m_clock.now()).isEmpty());
    }

    void severityColorsHaveSufficientContrast()
    {
        QPalette light;
        light.setColor(QPalette::Base, Qt::white);
        light.setColor(QPalette::WindowText, Qt::black);
        QPalette dark;
        dark.setColor(QPalette::Base, QColor(0x2b, 0x2d, 0x30));
        dark.setColor(QPalette::WindowText, Qt::white);
        for (const Severity severity : {Severity::Normal, Severity::Muted, Severity::Information,
                                        Severity::Warning, Severity::Error, Severity::Conflict}) {
            for (const QPalette &palette : {light, dark})
                QVERIFY(contrast(severityColor(severity, palette), palette.color(QPalette::Base)) >= 3);
        }
    }

    void countdownFollowsClock()
    {
        const Instant now = m_clock.now();
        const SyncStatus status{SyncState::RetryWaiting, QStringLiteral("RATE_LIMITED"), now + 40s};
        VERIFY_CONTAINS(badgeToolTip(status, now), "40", countdownText(now + 40s, now),
                        problemText(status.errorCode).reason);
        QCOMPARE(numbersIn(badgeToolTip(status, now + 14500ms)), QStringLiteral("26"));
        QCOMPARE(numbersIn(badgeToolTip(status, now + 39999ms)), QStringLiteral("1"));
        QCOMPARE(numbersIn(badgeToolTip(status, now + 40s)), QString());
        VERIFY_CONTAINS(badgeToolTip(status, now + 40s), countdownText(now, now));
        const QString retryTime = timeText(now + 40s, now - 4min);
        VERIFY_CONTAINS(badgeToolTip(status, now - 4min), "4", durationText(4min), retryTime);
        QCOMPARE(numbersIn(badgeLabel(status, now)), QStringLiteral("40"));
        QCOMPARE(numbersIn(badgeLabel(status, now + 39999ms)), QStringLiteral("1"));
        VERIFY_CONTAINS(badgeLabel(status, now - 4min), retryTime);
        QCOMPARE(badgeLabel(status, now + 41s), badgeLabel({SyncState::RetryWaiting, {}, {}}, now));
    }

    void longFailingEntryShowsNextAttempt()
    {
        const Instant now = m_clock.now();
        const SyncStatus status{SyncState::NeedsAttention, QStringLiteral("RATE_LIMITED"), now + 40s};
        const QString sentence = badgeToolTip(status, now);
        VERIFY_CONTAINS(sentence, countdownText(now + 40s, now), problemText(status.errorCode).reason);
        QVERIFY(sentence != badgeToolTip({SyncState::RetryWaiting, status.errorCode, now + 40s}, now));
        QVERIFY(!sentence.contains(rejectionText()));
    }

    void cancelRequestHasDistinctText()
    {
        const SyncStatus status{SyncState::AwaitingReply, clientcode::cancelRequested, {}};
        const BadgeText text = badgeText(status, m_clock.now());
        QVERIFY(!text.description.isEmpty());
        QVERIFY(!text.description.contains(status.errorCode));
        QCOMPARE(text.advice, QString());
        for (const SyncState state : allStates)
            QVERIFY(text.description != badgeText({state, {}, {}}, m_clock.now()).description);
    }

    void onlyRejectedEntriesMentionRejection()
    {
        SyncStatus status{SyncState::NeedsAttention, QStringLiteral("VALIDATION_FAILED"), {}};
        const ProblemText description = problemText(status.errorCode);
        VERIFY_CONTAINS(badgeToolTip(status, m_clock.now()), rejectionText(), description.reason,
                        description.advice);
        QCOMPARE(badgeText(status, m_clock.now()).advice, description.advice);
        status.errorCode.clear(); // A quarantined change was never sent.
        QVERIFY(!badgeToolTip(status, m_clock.now()).contains(rejectionText()));
        for (const SyncState state :
             {SyncState::Pending, SyncState::AwaitingReply, SyncState::RetryWaiting, SyncState::Sending}) {
            status = {state, QStringLiteral("NO_REPLY"), {}};
            QVERIFY(!badgeToolTip(status, m_clock.now()).contains(rejectionText()));
        }
    }

    void textExplainsSyncBlocker_data()
    {
        QTest::addColumn<ViewState>("viewState");
        QTest::addColumn<bool>("isBlocked");
        QTest::addColumn<QString>("cause"); // The error code whose text and advice are shown.
        QTest::addColumn<QString>("seconds");
        const Instant now = m_clock.now();
        using enum ServiceStatus::Connection;
        const auto row = [](const char *name, ServiceStatus::Connection connection,
                            std::optional<Instant> nextAttemptAt, std::optional<Instant> throttledUntil,
                            const char *errorCode, bool isBlocked, const char *cause, const char *seconds) {
            ViewState viewState;
            viewState.service.connection = connection;
            viewState.service.nextAttemptAt = nextAttemptAt;
            viewState.queue.throttledUntil = throttledUntil;
            viewState.service.lastErrorCode = QString::fromLatin1(errorCode);
            QTest::newRow(name) << viewState << isBlocked << QString::fromLatin1(cause)
                                << QString::fromLatin1(seconds);
        };
        row("online", Online, now + 3s, {}, "", false, "", "");
        row("local only", Unknown, {}, {}, "", false, "", "");
        row("working offline", WorkingOffline, {}, now + 4s, "", true, "", "");
        row("signed out", SignInNeeded, {}, {}, "TOKEN_EXPIRED", true, "", "");
        row("account mismatch", Paused, {}, {}, "ACCOUNT_MISMATCH", true, "ACCOUNT_MISMATCH", "");
        row("database error", Paused, now + 5s, {}, "RATE_LIMITED", true, "STORE_FAILED", "5");
        row("database error with requests in flight", Paused, {}, {}, "", true, "STORE_FAILED", "");
        row("blocked", Online, {}, now + 40s, "RATE_LIMITED", true, "", "40");
        row("unreachable", NotReachable, now + 4s, {}, "NOT_REACHABLE", true, "NOT_REACHABLE", "4");
        row("probing", NotReachable, {}, {}, "NOT_REACHABLE", true, "NOT_REACHABLE", "");
        row("no response", NotResponding, now + 2s, {}, "", true, "NO_REPLY", "2");
        row("captive portal", NotResponding, now + 2s, {}, "UNEXPECTED_REPLY", true, "UNEXPECTED_REPLY", "2");
    }

    void textExplainsSyncBlocker()
    {
        QFETCH(ViewState, viewState);
        QFETCH(bool, isBlocked);
        QFETCH(QString, cause);
        const Instant now = m_clock.now();
        const SyncBlocker blocker = syncBlockerFor(viewState);
        const SyncStatus pending{SyncState::Pending, {}, {}};
        const BadgeText text = badgeText(pending, now, blocker);
        QTEST(numbersIn(text.description), "seconds");
        QCOMPARE(text.advice, blocker.advice);
        if (isBlocked)
            VERIFY_CONTAINS(text.description, blocker.reason);
        else
            QCOMPARE(badgeToolTip(pending, now, blocker), badgeToolTip(pending, now));
        if (!cause.isEmpty()) {
            VERIFY_CONTAINS(text.description, problemText(cause).reason);
            QVERIFY(text.advice.startsWith(problemText(cause).advice));
            // Only an unreachable server may have moved, which the advice then adds.
            QCOMPARE(text.advice != problemText(cause).advice, cause == u"NOT_REACHABLE");
        }
        for (const SyncState state : {SyncState::Synced, SyncState::Sending, SyncState::NeedsAttention,
                                      SyncState::Conflict, SyncState::LocalOnly}) {
            const SyncStatus notPending{state, QStringLiteral("FORBIDDEN"), {}};
            QCOMPARE(badgeToolTip(notPending, now, blocker), badgeToolTip(notPending, now));
        }
    }

    void blockersHaveDistinctReasons()
    {
        using enum ServiceStatus::Connection;
        ViewState viewState;
        viewState.queue.throttledUntil = m_clock.now() + 40s;
        QStringList reasons;
        for (const ServiceStatus::Connection connection : {Online, SignInNeeded, Paused, WorkingOffline}) {
            viewState.service.connection = connection;
            reasons << syncBlockerFor(viewState).reason;
        }
        QVERIFY(areDistinct(reasons));
    }

    void nextAttemptIsLaterOfBlockerAndBackoff()
    {
        const Instant now = m_clock.now();
        const SyncStatus status{SyncState::RetryWaiting, QStringLiteral("INTERNAL_ERROR"), now + 40s};
        QCOMPARE(nextAttemptTime(status, {QStringLiteral("held"), {}, now + 10s, false}), now + 40s);
        QCOMPARE(nextAttemptTime(status, {QStringLiteral("held"), {}, now + 50s, false}), now + 50s);
        const SyncBlocker indefinite{QStringLiteral("held"), {}, {}, true};
        QVERIFY(!nextAttemptTime(status, indefinite));
        QCOMPARE(badgeLabel(status, now, indefinite), badgeLabel({SyncState::RetryWaiting, {}, {}}, now));
        VERIFY_CONTAINS(badgeToolTip(status, now, indefinite), indefinite.reason,
                        problemText(status.errorCode).reason);
        QCOMPARE(numbersIn(badgeToolTip(status, now, indefinite)), QString());
        QVERIFY(!nextAttemptTime({SyncState::Sending, {}, now + 40s}));
    }

    void doesNotRepeatBlockerReason()
    {
        ViewState viewState;
        viewState.service.connection = ServiceStatus::Connection::NotReachable;
        const QString sentence = badgeToolTip({SyncState::Pending, QString(clientcode::notReachable), {}},
                                              m_clock.now(), syncBlockerFor(viewState));
        QCOMPARE(sentence.count(problemText(clientcode::notReachable).reason), 1);
        QCOMPARE(sentence,
                 badgeToolTip({SyncState::Pending, {}, {}}, m_clock.now(), syncBlockerFor(viewState)));
    }

    /// Checks for leftover placeholders, dangling colons and double periods.
    void everyToolTipIsWellFormed()
    {
        ViewState viewState;
        viewState.service.connection = ServiceStatus::Connection::NotResponding;
        viewState.service.nextAttemptAt = m_clock.now() + 5s;
        const QStringList codes = allCodes() << QString();
        for (const SyncState state : allStates) {
            for (const QString &code : codes) {
                for (const SyncBlocker &blocker : {SyncBlocker(), syncBlockerFor(viewState)}) {
                    const QString sentence =
                        badgeToolTip({state, code, m_clock.now() + 90s}, m_clock.now(), blocker);
                    QVERIFY2(sentence.endsWith(QLatin1Char('.')), qPrintable(sentence));
                    QVERIFY2(!sentence.contains(QLatin1Char('%')), qPrintable(sentence));
                    QVERIFY2(!sentence.contains(QStringLiteral("..")), qPrintable(sentence));
                    QVERIFY2(!sentence.contains(QStringLiteral(": .")), qPrintable(sentence));
                }
            }
        }
    }

    void everyErrorCodeHasText_data()
    {
        QTest::addColumn<QString>("code");
        for (const QString &code : allCodes())
            QTest::newRow(qPrintable(code)) << code;
    }

    void everyErrorCodeHasText()
    {
        QFETCH(QString, code);
        const QString description = problemText(code).reason;
        QVERIFY(!description.isEmpty());
        QVERIFY(description != code);
        QVERIFY(!description.contains(QLatin1Char('_')));
        QVERIFY(description.front().isLower());
        QVERIFY(!description.endsWith(QLatin1Char('.')));
    }

    void permanentErrorsHaveAdvice()
    {
        // These errors are transient or do not occur for entry operations.
        const QSet<QString> exemptCodes{
            QStringLiteral("INVALID_CURSOR"),    QStringLiteral("UNAUTHENTICATED"),
            QStringLiteral("TOKEN_EXPIRED"),     QStringLiteral("OPERATION_UNKNOWN"),
            QStringLiteral("REQUEST_TIMEOUT"),   QStringLiteral("OPERATION_IN_PROGRESS"),
            QStringLiteral("CURSOR_EXPIRED"),    QStringLiteral("OPERATION_RESULT_EXPIRED"),
            QStringLiteral("DEPENDENCY_FAILED"), QStringLiteral("RATE_LIMITED")};
        for (const QString &code : allCodes()) {
            const std::optional<ProblemCode> problemCode = problemCodeFromName(code);
            if (problemCode && problemInfo(*problemCode).status < 500 && !exemptCodes.contains(code))
                QVERIFY2(problemText(code).advice.endsWith(QLatin1Char('.')), qPrintable(code));
        }
    }

    void showsUnknownCodeVerbatim()
    {
        QCOMPARE(problemText(QStringLiteral("FROM_TOMORROW")).reason, QStringLiteral("FROM_TOMORROW"));
    }

    void everyErrorKindHasDistinctText()
    {
        QSet<QString> sentences;
        for (int kind = 0; kind <= static_cast<int>(ErrorKind::Internal); ++kind) {
            const QString sentence = errorText({static_cast<ErrorKind>(kind), {}});
            QVERIFY(sentence.endsWith(QLatin1Char('.')));
            sentences.insert(sentence);
        }
        QCOMPARE(sentences.size(), qsizetype(ErrorKind::Internal) + 1);
    }

    void errorTextOmitsServerDetail_data()
    {
        QTest::addColumn<ErrorKind>("kind");
        QTest::addColumn<QString>("code");
        QTest::addColumn<bool>("usesProblemText");
        const auto row = [](ErrorKind kind, const char *code, bool usesProblemText) {
            QTest::newRow(code) << kind << QString::fromLatin1(code) << usesProblemText;
        };
        row(ErrorKind::Rejected, "USERNAME_TAKEN", true);
        row(ErrorKind::Rejected, "REGISTRATION_CLOSED", true);
        row(ErrorKind::Rejected, "VALIDATION_FAILED", false);
        row(ErrorKind::Credentials, "INVALID_CREDENTIALS", false);
        row(ErrorKind::Network, "UNEXPECTED_REPLY", false);
    }

    void errorTextOmitsServerDetail()
    {
        QFETCH(ErrorKind, kind);
        QFETCH(QString, code);
        const QString text = errorText({kind, QStringLiteral("No. /password: too short"), code});
        QCOMPARE(text, errorText({kind, {}, code})); // The server's detail is not shown.
        QVERIFY(areDistinct({text, errorText({kind, {}})}));
        QTEST(containsAll(text, {problemText(code).reason, problemText(code).advice}), "usesProblemText");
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
            const QString text = syncErrorText(error);
            QVERIFY2(text.endsWith(QLatin1Char('.')), qPrintable(text));
            QVERIFY2(text != errorText(error), qPrintable(text));
            texts << text;
        }
        QCOMPARE(texts.count(syncErrorText({ErrorKind::DiskFull, {}})), 1);
    }

private:
    /// Returns the part of a rejected entry's sentence that precedes the cause, without punctuation at its
    /// ends.
    QString rejectionText() const
    {
        const QString code = QStringLiteral("FORBIDDEN");
        return badgeText({SyncState::NeedsAttention, code, {}}, m_clock.now())
            .description.section(problemText(code).reason, 0, 0)
            .remove(QRegularExpression(QStringLiteral("^\\P{L}+|\\P{L}+$")));
    }

    static QStringList allCodes()
    {
        QStringList codes;
        for (int code = 0; code <= static_cast<int>(ProblemCode::StorageUnavailable); ++code)
            codes << problemInfo(static_cast<ProblemCode>(code)).name;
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
