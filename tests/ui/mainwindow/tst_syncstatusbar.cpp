#include "ui/mainwindow/syncstatusbar.h"

#include "tests/support/fakeclock.h"
#include "tests/support/testing.h"
#include "tests/ui/textchecks.h"
#include "tests/ui/widgetlookup.h"
#include "ui/presentation/errortext.h"
#include "ui/presentation/syncbadge.h"
#include "ui/presentation/timetext.h"

#include <QAccessible>
#include <QLabel>
#include <QTimer>

namespace daybook::tst_syncstatusbar {

using namespace std::chrono_literals;

class TestFactsBar : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        qputenv("TZ", "UTC");
        QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedKingdom));
    }

    void init()
    {
        m_bar = std::make_unique<FactsBar>(m_clock);
        m_facts = {};
        m_facts.account.serverOrigin = QStringLiteral("http://127.0.0.1:8640");
        m_facts.account.username = QStringLiteral("demo");
        m_facts.connection = WindowFacts::Connection::Online;
    }

    void saysWhoAndWhere()
    {
        QCOMPARE(shown(), (QStringList{QStringLiteral("accountLabel"), QStringLiteral("connectionLabel")}));
        VERIFY_CONTAINS(labelText("accountLabel"), "demo", "127.0.0.1:8640");
        m_facts.account = {};
        m_facts.connection = WindowFacts::Connection::NoAccount;
        QCOMPARE(shown(), QStringList{QStringLiteral("accountLabel")});
        QCOMPARE(labelText("accountLabel"), accountText({}));
    }

    void saysEveryConnectionInWords()
    {
        QSet<QString> words;
        const auto first = static_cast<int>(WindowFacts::Connection::Online);
        const auto end = static_cast<int>(WindowFacts::Connection::NoAccount);
        for (int state = first; state < end; ++state) {
            m_facts.connection = static_cast<WindowFacts::Connection>(state);
            shown();
            words.insert(labelText("connectionLabel"));
        }
        QCOMPARE(words.size(), end - first);
        QVERIFY(!words.contains(QString()));
    }

    /// Whoever just signed in has been connected, though nothing had to be sent yet.
    void saysNothingOfAConnectionNobodyTried()
    {
        m_facts.connection = WindowFacts::Connection::Unknown;
        QCOMPARE(shown(), QStringList{QStringLiteral("accountLabel")});
    }

    /// Screen readers are told of the first one, and then how many there are once all are through.
    void doesNotCountAloud()
    {
        const auto said = [this] {
            const auto *voice = m_bar->findChild<QWidget *>(QStringLiteral("voice"));
            return voice ? voice->accessibleName() : QString();
        };
        m_facts.busy = true;
        for (int refused = 1; refused <= 500; refused += 100) {
            m_facts.queue.permanentFailed = m_facts.entries.needAttention = refused;
            shown();
            QCOMPARE(numbersIn(said()), QStringLiteral("1"));
        }
        m_facts.busy = false;
        shown();
        QCOMPARE(numbersIn(said()), QStringLiteral("401"));
    }

    void saysHowMuchWaitsAndSinceWhen()
    {
        m_facts.queue.pending = 2;
        m_facts.queue.sending = 1;
        m_facts.queue.oldestWaitingAt = m_clock.now() - 5min;
        m_facts.queue.permanentFailed = 1;
        m_facts.queue.conflict = 2;
        m_facts.entries = {6, 1, 2};
        QCOMPARE(shown().mid(2),
                 (QStringList{QStringLiteral("queueLabel"), QStringLiteral("attentionLabel")}));
        VERIFY_CONTAINS(labelText("queueLabel"), "3", "5", durationText(5min));
        QCOMPARE(numbersIn(labelText("attentionLabel")), QStringLiteral("1 2"));
        m_facts.queue = {};
        m_facts.entries = {};
        m_facts.queue.pending = 1;
        QCOMPARE(shown().last(), QStringLiteral("queueLabel"));
        QCOMPARE(numbersIn(labelText("queueLabel")), QStringLiteral("1"));
        m_facts.queue.oldestWaitingAt = m_clock.now() - 59s;
        QCOMPARE(shown().last(), QStringLiteral("queueLabel"));
        QCOMPARE(numbersIn(labelText("queueLabel")), QStringLiteral("1"));
        m_facts.queue = {};
        QCOMPARE(shown().size(), 2);
    }

    void countsDownToTheNextTryAndThenStops()
    {
        m_facts.nextAttemptAt = m_clock.now() + 2min;
        QCOMPARE(shown().value(2), QStringLiteral("nextAttemptLabel"));
        QCOMPARE(numbersIn(labelText("nextAttemptLabel")), QStringLiteral("08:02"));
        m_clock.advance(80s);
        WAIT_COMPARE(numbersIn(labelText("nextAttemptLabel")), QStringLiteral("40")); // by its own timer
        m_clock.advance(41s);
        WAIT_COMPARE(visibleLabelNames().size(), 2);
        QVERIFY(!m_bar->findChild<QTimer *>()->isActive());
    }

    void namesNoNextTryWhileOneIsUnderWay()
    {
        m_facts.nextAttemptAt = m_clock.now() + 30s;
        m_facts.busy = true;
        QCOMPARE(shown().mid(2), QStringList{QStringLiteral("activityLabel")});
    }

    void rests()
    {
        m_facts.lastSyncedAt = m_clock.now() - 1min;
        shown();
        VERIFY_CONTAINS(labelText("lastSyncedLabel"), momentText(*m_facts.lastSyncedAt, m_clock.now()));
        QVERIFY(!m_bar->findChild<QTimer *>()->isActive());
    }

    void anOldProblemGoesAwayWithTheNextSuccess()
    {
        m_facts.problem = QStringLiteral("NOT_REACHABLE");
        shown();
        const ProblemText problem = problemText(m_facts.problem);
        VERIFY_CONTAINS(label("connectionLabel")->toolTip().toLower(), problem.what.toLower(),
                        problem.whatToDo.toLower());
        m_facts.problem.clear();
        shown();
        QCOMPARE(label("connectionLabel")->toolTip(), labelText("connectionLabel"));
    }

    void saysWhyNothingIsSent()
    {
        m_facts.connection = WindowFacts::Connection::WorkingOffline;
        shown();
        const SendingHold offline = holdOf(m_facts);
        VERIFY_CONTAINS(label("connectionLabel")->toolTip().toLower(), offline.reason.toLower(),
                        offline.whatToDo.toLower());
        m_facts.connection = WindowFacts::Connection::Online;
        m_facts.queue.blockedUntil = m_clock.now() + 1min;
        shown();
        VERIFY_CONTAINS(label("connectionLabel")->toolTip().toLower(), holdOf(m_facts).reason.toLower());
    }

    void tellsApartWhatNeedsAttention()
    {
        m_facts.queue.quarantined = m_facts.entries.needAttention = 2;
        shown();
        QCOMPARE(numbersIn(labelText("attentionLabel")), QStringLiteral("2"));
        const QString quarantinedHint = label("attentionLabel")->toolTip();
        QCOMPARE(numbersIn(quarantinedHint), QStringLiteral("2"));
        m_facts.queue.permanentFailed = 3;
        m_facts.entries.needAttention = 6;
        shown();
        QCOMPARE(numbersIn(labelText("attentionLabel")), QStringLiteral("6"));
        // Rejected, quarantined, failing for a long time.
        QCOMPARE(numbersIn(label("attentionLabel")->toolTip()), QStringLiteral("3 2 1"));
        m_facts.queue.quarantined = 0;
        m_facts.queue.permanentFailed = m_facts.entries.needAttention = 2;
        shown();
        QVERIFY(areDistinct({quarantinedHint, label("attentionLabel")->toolTip()}));
    }

    void inLittleRoomTheCountsStayWhole()
    {
        m_facts.connection = WindowFacts::Connection::ServerNotResponding;
        m_facts.queue.pending = 1234;
        m_facts.queue.oldestWaitingAt = m_clock.now() - 5min;
        m_facts.entries.conflicts = 12;
        m_facts.lastSyncedAt = m_clock.now();
        m_facts.nextAttemptAt = m_clock.now() + 30s;
        shown();
        m_bar->resize(640, m_bar->sizeHint().height());
        m_bar->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_bar.get()));
        QCOMPARE(m_bar->width(), 640);
        for (const char *fact : {"connectionLabel", "queueLabel", "attentionLabel", "nextAttemptLabel"})
            QVERIFY2(label(fact)->width() >= label(fact)->sizeHint().width(),
                     qPrintable(label(fact)->text()));
    }

    void everyFactHasAName()
    {
        m_facts.queue.pending = m_facts.entries.conflicts = 1;
        m_facts.lastSyncedAt = m_clock.now();
        m_facts.nextAttemptAt = m_clock.now() + 1h;
        QCOMPARE(shown().size(), 6);
        for (const QLabel *fact : visibleChildren<QLabel>(*m_bar)) {
            VERIFY_CONTAINS(fact->accessibleName(), fact->text());
            QVERIFY(fact->accessibleName() != fact->text());
        }
    }

    /// Once, and nothing else.
    void screenReadersSayWhatNeedsThePerson()
    {
        m_bar->show();
        shown();
        QCOMPARE(said(), QString());
        m_facts.queue.pending = 1;
        shown();
        QCOMPARE(said(), QString());
        m_facts.queue.permanentFailed = m_facts.entries.needAttention = 1;
        shown();
        QVERIFY(label("attentionLabel")->isVisible());
        QCOMPARE(said(), labelText("attentionLabel"));
        shown();
        QCOMPARE(said(), QString());
        m_facts.connection = WindowFacts::Connection::SignInAgain;
        shown();
        QVERIFY(label("connectionLabel")->isVisible());
        QCOMPARE(said(), labelText("connectionLabel"));
        m_facts = {};
        shown();
        QVERIFY(label("accountLabel")->isVisible());
        QCOMPARE(said(), labelText("accountLabel"));
    }

private:
    /// Applies m_facts and returns the object names of the visible labels.
    QStringList shown()
    {
        m_bar->setFacts(m_facts);
        return visibleLabelNames();
    }
    QStringList visibleLabelNames() const
    {
        QStringList names;
        for (const QLabel *fact : visibleChildren<QLabel>(*m_bar))
            names << fact->objectName();
        return names;
    }
    /// Since the last time, by a notification that was shown.
    QString said() const
    {
        auto *voice = m_bar->findChild<QWidget *>(QStringLiteral("voice"));
        const auto *face = voice ? QAccessible::queryAccessibleInterface(voice) : nullptr;
        if (!face || face->role() != QAccessible::Notification || !voice->isVisible())
            return {};
        const QString text = face->text(QAccessible::Name);
        voice->setAccessibleName({});
        return text;
    }
    QLabel *label(const char *name) const { return childNamed<QLabel>(*m_bar, name); }
    QString labelText(const char *name) const { return visibleText(*m_bar, name); }

    FakeClock m_clock;
    WindowFacts m_facts;
    std::unique_ptr<FactsBar> m_bar;
};

DAYBOOK_TEST(TestFactsBar)

} // namespace daybook::tst_syncstatusbar

#include "tst_syncstatusbar.moc"
