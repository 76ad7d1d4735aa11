#include "ui/factsbar.h"

#include "tests/support/fakeclock.h"
#include "tests/support/testing.h"

#include <QAccessible>
#include <QLabel>
#include <QTimer>

namespace daybook::tst_factsbar {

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
        QCOMPARE(shown(), (QStringList{QStringLiteral("demo at 127.0.0.1:8640"), QStringLiteral("Online")}));
        m_facts.account = {};
        m_facts.connection = WindowFacts::Connection::NoAccount;
        QCOMPARE(shown(), QStringList{QStringLiteral("On this computer only")});
    }

    void saysEveryConnectionInWords()
    {
        QSet<QString> words;
        const auto first = static_cast<int>(WindowFacts::Connection::Online);
        const auto end = static_cast<int>(WindowFacts::Connection::NoAccount);
        for (int state = first; state < end; ++state) {
            m_facts.connection = static_cast<WindowFacts::Connection>(state);
            words.insert(shown().value(1));
        }
        QCOMPARE(words.size(), end - first);
        QVERIFY(!words.contains(QString()));
    }

    /// Whoever just signed in has been connected, though nothing had to be sent yet.
    void saysNothingOfAConnectionNobodyTried()
    {
        m_facts.connection = WindowFacts::Connection::Unknown;
        QCOMPARE(shown(), QStringList{QStringLiteral("demo at 127.0.0.1:8640")});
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
            QCOMPARE(said(), QStringLiteral("Attention: 1"));
        }
        m_facts.busy = false;
        shown();
        QCOMPARE(said(), QStringLiteral("Attention: 401"));
    }

    void saysHowMuchWaitsAndSinceWhen()
    {
        m_facts.queue.pending = 2;
        m_facts.queue.sending = 1;
        m_facts.queue.oldestWaitingAt = m_clock.now() - 5min;
        m_facts.queue.permanentFailed = 1;
        m_facts.queue.conflict = 1;
        m_facts.entries = {5, 1, 1};
        QCOMPARE(shown().mid(2), (QStringList{QStringLiteral("3 changes wait, oldest 5 min"),
                                              QStringLiteral("Attention: 1, Conflicts: 1")}));
        m_facts.queue = {};
        m_facts.entries = {};
        m_facts.queue.pending = 1;
        QCOMPARE(shown().last(), QStringLiteral("1 change waits"));
        m_facts.queue.oldestWaitingAt = m_clock.now() - 59s;
        QCOMPARE(shown().last(), QStringLiteral("1 change waits"));
        m_facts.queue = {};
        QCOMPARE(shown().size(), 2);
    }

    void countsDownToTheNextTryAndThenStops()
    {
        m_facts.nextAttemptAt = m_clock.now() + 2min;
        QCOMPARE(shown().value(2), QStringLiteral("next try 08:02"));
        m_clock.advance(80s);
        WAIT_COMPARE(texts().value(2), QStringLiteral("next try in 40 s")); // by its own timer
        m_clock.advance(41s);
        WAIT_COMPARE(texts().size(), 2);
        QVERIFY(!m_bar->findChild<QTimer *>()->isActive());
    }

    void namesNoNextTryWhileOneIsUnderWay()
    {
        m_facts.nextAttemptAt = m_clock.now() + 30s;
        m_facts.busy = true;
        QCOMPARE(shown().mid(2), QStringList{QStringLiteral("Syncing…")});
    }

    void rests()
    {
        m_facts.lastSyncedAt = m_clock.now() - 1min;
        QVERIFY(shown().last().startsWith(QStringLiteral("last synced ")));
        QVERIFY(!m_bar->findChild<QTimer *>()->isActive());
    }

    void anOldProblemGoesAwayWithTheNextSuccess()
    {
        m_facts.problem = QStringLiteral("NOT_REACHABLE");
        shown();
        QVERIFY(label(1)->toolTip().startsWith(QStringLiteral("The server cannot be reached. ")));
        m_facts.problem.clear();
        shown();
        QCOMPARE(label(1)->toolTip(), QStringLiteral("Online"));
    }

    void saysWhyNothingIsSent()
    {
        m_facts.connection = WindowFacts::Connection::WorkingOffline;
        shown();
        QCOMPARE(label(1)->toolTip(),
                 QStringLiteral("Nothing is sent while you work offline. Switch off Work offline to sync."));
        m_facts.connection = WindowFacts::Connection::Online;
        m_facts.queue.blockedUntil = m_clock.now() + 1min;
        shown();
        QCOMPARE(label(1)->toolTip(), QStringLiteral("The server needs a pause."));
    }

    void tellsApartWhatNeedsAttention()
    {
        m_facts.queue.quarantined = m_facts.entries.needAttention = 2;
        QCOMPARE(shown().last(), QStringLiteral("Attention: 2"));
        QVERIFY2(!label(4)->toolTip().contains(QStringLiteral("Refused")), qPrintable(label(4)->toolTip()));
        m_facts.queue.permanentFailed = 3;
        m_facts.entries.needAttention = 6;
        QCOMPARE(shown().last(), QStringLiteral("Attention: 6"));
        QCOMPARE(label(4)->toolTip(),
                 QStringLiteral("Refused by the server: 3. Made by a newer version: 2. Tried for a day or "
                                "longer: 1. Their entries say what to do."));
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
        for (const int fact : {1, 3, 4, 5})
            QVERIFY2(label(fact)->width() >= label(fact)->sizeHint().width(),
                     qPrintable(label(fact)->text()));
    }

    void everyFactHasAName()
    {
        m_facts.queue.pending = m_facts.entries.conflicts = 1;
        m_facts.lastSyncedAt = m_clock.now();
        m_facts.nextAttemptAt = m_clock.now() + 1h;
        QCOMPARE(shown().size(), 6);
        for (const QLabel *fact : m_bar->findChildren<QLabel *>())
            QVERIFY(fact->text().isEmpty() ||
                    fact->accessibleName().endsWith(QStringLiteral(": ") + fact->text()));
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
        QCOMPARE(said(), QStringLiteral("Attention: 1"));
        shown();
        QCOMPARE(said(), QString());
        m_facts.connection = WindowFacts::Connection::SignInAgain;
        shown();
        QCOMPARE(said(), QStringLiteral("Sign in again"));
        m_facts = {};
        shown();
        QCOMPARE(said(), QStringLiteral("On this computer only"));
    }

private:
    QStringList shown()
    {
        m_bar->setFacts(m_facts);
        return texts();
    }
    QStringList texts() const
    {
        QStringList texts;
        for (const QLabel *fact : m_bar->findChildren<QLabel *>()) {
            if (fact->isVisibleTo(m_bar.get()))
                texts << fact->text();
        }
        return texts;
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
    QLabel *label(int index) const { return m_bar->findChildren<QLabel *>().value(index); }

    FakeClock m_clock;
    WindowFacts m_facts;
    std::unique_ptr<FactsBar> m_bar;
};

DAYBOOK_TEST(TestFactsBar)

} // namespace daybook::tst_factsbar

#include "tst_factsbar.moc"
