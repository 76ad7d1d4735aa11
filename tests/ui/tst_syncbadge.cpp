#include "ui/syncbadge.h"

#include "models/domain/attempt.h"
#include "sync/protocol/problem.h"
#include "tests/support/fakeclock.h"
#include "tests/support/testing.h"
#include "ui/glyph.h"
#include "ui/problemtext.h"

#include <QImage>
#include <QPalette>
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
        QCOMPARE(badgeSentence(status, now),
                 QStringLiteral("Waiting: next try in 40 s. Last time: the server asks to slow down."));
        QVERIFY(badgeSentence(status, now + 14500ms).contains(QStringLiteral("in 26 s")));
        QVERIFY(badgeSentence(status, now + 39999ms).contains(QStringLiteral("in 1 s")));
        QVERIFY(badgeSentence(status, now + 40s).contains(QStringLiteral("at any moment")));
        QVERIFY(badgeSentence(status, now - 4min).contains(QStringLiteral("next try in 4 min, at ")));
        QCOMPARE(badgeWords(status, now), QStringLiteral("Will retry in 40 s"));
        QCOMPARE(badgeWords(status, now + 39999ms), QStringLiteral("Will retry in 1 s"));
        QVERIFY(badgeWords(status, now - 4min).contains(QLatin1Char(':')));
        QCOMPARE(badgeWords(status, now + 41s), QStringLiteral("Will retry"));
    }

    void whatFailsForLongIsStillTried()
    {
        const Instant now = m_clock.now();
        const SyncStatus status{SyncState::NeedsAttention, QStringLiteral("RATE_LIMITED"), now + 40s};
        QCOMPARE(
            badgeSentence(status, now),
            QStringLiteral("It has not gone through for a day or longer, and is still tried: next try in "
                           "40 s. Last time: the server asks to slow down."));
    }

    void whatWasDiscardedIsNotSaidToBeOnItsWay()
    {
        const SyncStatus status{SyncState::AwaitingReply, clientcode::givenUp, {}};
        QCOMPARE(
            badgeSentence(status, m_clock.now()),
            QStringLiteral(
                "The change you discarded or replaced may have reached the server, which will be asked."));
    }

    void refusedIsOnlyWhatTheServerRefused()
    {
        SyncStatus status{SyncState::NeedsAttention, QStringLiteral("VALIDATION_FAILED"), {}};
        QCOMPARE(badgeSentence(status, m_clock.now()),
                 QStringLiteral("The server refused it: a value is not acceptable. "
                                "Correct the entry, or discard this change."));
        QCOMPARE(badgeText(status, m_clock.now()).whatToDo,
                 QStringLiteral("Correct the entry, or discard this change."));
        status.errorCode.clear(); // no server ever saw it
        QVERIFY(!badgeSentence(status, m_clock.now()).contains(QStringLiteral("refused")));
        for (const SyncState state :
             {SyncState::Waiting, SyncState::AwaitingReply, SyncState::RetryWaiting, SyncState::Sending}) {
            status = {state, QStringLiteral("NO_REPLY"), {}};
            QVERIFY(!badgeSentence(status, m_clock.now()).contains(QStringLiteral("refused")));
        }
    }

    void aHoldSaysWhyNothingIsSent_data()
    {
        QTest::addColumn<WindowFacts>("facts");
        QTest::addColumn<QString>("said");
        const Instant now = m_clock.now();
        using Connection = WindowFacts::Connection;
        const auto row = [](const char *name, Connection connection, std::optional<Instant> nextAttemptAt,
                            std::optional<Instant> blockedUntil, const char *problem, const char *said) {
            WindowFacts facts;
            facts.connection = connection;
            facts.nextAttemptAt = nextAttemptAt;
            facts.queue.blockedUntil = blockedUntil;
            facts.problem = QString::fromLatin1(problem);
            QTest::newRow(name) << facts << QString::fromLatin1(said);
        };
        row("online", Connection::Online, now + 3s, {}, "", "");
        row("local only", Connection::NoAccount, {}, {}, "", "");
        row("working offline", Connection::WorkingOffline, {}, now + 4s, "",
            ": nothing is sent while you work offline. Switch off Work offline to sync.");
        row("signed out", Connection::SignInAgain, {}, {}, "TOKEN_EXPIRED",
            ": nothing is sent before you sign in again.");
        row("another account", Connection::Paused, {}, {}, "ACCOUNT_MISMATCH",
            ": syncing is paused, since the session belongs to another account. Sign in to the account the "
            "entries belong to.");
        row("data file", Connection::Paused, now + 5s, {}, "RATE_LIMITED",
            ": syncing is paused, since the data file cannot be read, next try in 5 s. Check that its folder "
            "is there and can be written to.");
        row("data file, with requests under way", Connection::Paused, {}, {}, "",
            ": syncing is paused, since the data file cannot be read. Check that its folder is there and can "
            "be written to.");
        row("blocked", Connection::Online, {}, now + 40s, "RATE_LIMITED",
            ": the server needs a pause, next try in 40 s.");
        row("unreachable", Connection::Offline, now + 4s, {}, "NOT_REACHABLE",
            ": the server cannot be reached, next try in 4 s. Check the network and the server address; "
            "Daybook keeps trying.");
        row("probing", Connection::Offline, {}, {}, "NOT_REACHABLE",
            ": the server cannot be reached. Check the network and the server address; Daybook keeps "
            "trying.");
        row("no answers", Connection::ServerNotResponding, now + 2s, {}, "",
            ": no answer came, next try in 2 s.");
        row("captive portal", Connection::ServerNotResponding, now + 2s, {}, "UNEXPECTED_REPLY",
            ": the answer was not this server's, perhaps a network's sign-in page, next try in 2 s. If this "
            "network asks you to sign in, do so in a browser; Daybook keeps trying.");
    }

    void aHoldSaysWhyNothingIsSent()
    {
        QFETCH(WindowFacts, facts);
        QFETCH(QString, said);
        const Instant now = m_clock.now();
        const SendingHold hold = holdOf(facts);
        const QString waiting = QStringLiteral("Waiting to be sent, safe on this computer");
        QCOMPARE(badgeSentence({SyncState::Waiting, {}, {}}, now, hold),
                 waiting + (said.isEmpty() ? QStringLiteral(".") : said));
        for (const SyncState state : {SyncState::Synced, SyncState::Sending, SyncState::NeedsAttention,
                                      SyncState::Conflict, SyncState::LocalOnly}) {
            const SyncStatus notWaiting{state, QStringLiteral("FORBIDDEN"), {}};
            QCOMPARE(badgeSentence(notWaiting, now, hold), badgeSentence(notWaiting, now));
        }
    }

    void theLaterOfHoldAndOwnWaitCounts()
    {
        const Instant now = m_clock.now();
        const SyncStatus status{SyncState::RetryWaiting, QStringLiteral("INTERNAL_ERROR"), now + 40s};
        QCOMPARE(nextTryAt(status, {QStringLiteral("held"), {}, now + 10s, false}), now + 40s);
        QCOMPARE(nextTryAt(status, {QStringLiteral("held"), {}, now + 50s, false}), now + 50s);
        const SendingHold lasting{QStringLiteral("held"), {}, {}, true};
        QVERIFY(!nextTryAt(status, lasting));
        QCOMPARE(badgeWords(status, now, lasting), QStringLiteral("Will retry"));
        QCOMPARE(badgeSentence(status, now, lasting),
                 QStringLiteral("Waiting: held. Last time: the server has a fault."));
        QVERIFY(!nextTryAt({SyncState::Sending, {}, now + 40s}));
    }

    void whatTheHoldSaysIsNotSaidTwice()
    {
        WindowFacts facts;
        facts.connection = WindowFacts::Connection::Offline;
        const QString sentence = badgeSentence({SyncState::Waiting, QString(clientcode::notReachable), {}},
                                               m_clock.now(), holdOf(facts));
        QCOMPARE(sentence.count(QStringLiteral("cannot be reached")), 1);
        QVERIFY(!sentence.contains(QStringLiteral("Last time")));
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
        QTest::addColumn<QString>("said");
        const auto row = [](ErrorKind kind, const char *code, const char *said) {
            QTest::newRow(code) << kind << QString::fromLatin1(code) << QString::fromLatin1(said);
        };
        row(ErrorKind::Refused, "USERNAME_TAKEN",
            "The server refused it: this user name is taken. Choose another one, or sign in with your "
            "password.");
        row(ErrorKind::Refused, "REGISTRATION_CLOSED",
            "The server refused it: it does not take new accounts. Ask whoever runs the server for an "
            "account.");
        row(ErrorKind::Refused, "VALIDATION_FAILED",
            "The server does not accept this user name, display name or password.");
        row(ErrorKind::Credentials, "INVALID_CREDENTIALS", "The user name or the password is wrong.");
        row(ErrorKind::Network, "UNEXPECTED_REPLY",
            "What answers there is no Daybook server. Check the address, and whether this network asks you "
            "to "
            "sign in first.");
    }

    void refusalsAreToldInOwnWords()
    {
        QFETCH(ErrorKind, kind);
        QFETCH(QString, code);
        QTEST(errorText({kind, QStringLiteral("No. /password: too short"), code}), "said");
    }

    void aFailedReadSavedNothingAndSaysNothingOfSaving()
    {
        for (int kind = 0; kind <= static_cast<int>(ErrorKind::Internal); ++kind)
            QVERIFY(!readErrorText({static_cast<ErrorKind>(kind), {}}).contains(QStringLiteral("saved")));
    }

    void aStoppedServiceLostNothing()
    {
        for (int kind = 0; kind <= static_cast<int>(ErrorKind::Internal); ++kind) {
            const QString text = serviceErrorText({static_cast<ErrorKind>(kind), {}});
            QVERIFY2(text.startsWith(QStringLiteral("Syncing ")), qPrintable(text));
            QVERIFY2(text.endsWith(QLatin1Char('.')), qPrintable(text));
            QVERIFY2(!text.contains(QStringLiteral("nothing was")), qPrintable(text));
        }
        QVERIFY(serviceErrorText({ErrorKind::DiskFull, {}}).contains(QStringLiteral("the disk is full")));
    }

private:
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
