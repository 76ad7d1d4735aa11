#include "ui/mainwindow/syncstatusbar.h"

#include "sync/internal/problemtext.h"
#include "sync/internal/texts/timetext.h"
#include "sync/widgets/syncbadge.h"
#include "tests/support/fakeclock.h"
#include "tests/support/testing.h"
#include "tests/ui/textchecks.h"
#include "tests/ui/widgetlookup.h"
#include "ui/presentation/syncblocker.h"

#include <QAccessible>
#include <QLabel>
#include <QTimer>

namespace daybook::tst_syncstatusbar {

using namespace std::chrono_literals;

class TestSyncStatusBar : public QObject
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
        m_bar = std::make_unique<SyncStatusBar>(m_clock, m_state);
        m_viewState = {};
        m_viewState.account.serverOrigin = QStringLiteral("http://127.0.0.1:8640");
        m_viewState.account.username = QStringLiteral("demo");
        m_viewState.service.connection = ServiceStatus::Connection::Online;
    }

    void showsConnectionOrLocalUse()
    {
        QCOMPARE(applyState(), QStringList{QStringLiteral("connectionLabel")});
        VERIFY_CONTAINS(accountText(m_viewState.account), "demo", "127.0.0.1:8640");
        m_viewState.account = {};
        m_viewState.service = {};
        QCOMPARE(applyState(), QStringList{QStringLiteral("accountLabel")});
        QCOMPARE(labelText("accountLabel"), accountText({}));
    }

    void everyConnectionStateHasDistinctText()
    {
        QSet<QString> texts;
        const auto first = static_cast<int>(ServiceStatus::Connection::Online);
        const auto end = static_cast<int>(ServiceStatus::Connection::WorkingOffline) + 1;
        for (int state = first; state < end; ++state) {
            m_viewState.service.connection = static_cast<ServiceStatus::Connection>(state);
            applyState();
            texts.insert(labelText("connectionLabel"));
        }
        QCOMPARE(texts.size(), end - first);
        QVERIFY(!texts.contains(QString()));
    }

    void repairReplacesSyncingText()
    {
        m_viewState.service.isBusy = true;
        applyState();
        const QString syncingText = labelText("activityLabel");
        m_viewState.service.isRepairing = true;
        QVERIFY(applyState().contains(QStringLiteral("activityLabel")));
        QVERIFY(labelText("activityLabel") != syncingText);
        VERIFY_CONTAINS(statusSummary(m_viewState), labelText("activityLabel"));
    }

    /// The state is unknown right after sign-in, before the first sync request.
    void hidesUnknownConnectionState()
    {
        m_viewState.service.connection = ServiceStatus::Connection::Unknown;
        QCOMPARE(applyState(), QStringList());
    }

    /// The first failure is announced immediately, and the total when syncing ends.
    void throttlesAnnouncementsWhileBusy()
    {
        const auto lastAnnouncement = [this] {
            const auto *announcer = m_bar->findChild<QWidget *>(QStringLiteral("announcer"));
            return announcer ? announcer->accessibleName() : QString();
        };
        m_viewState.service.isBusy = true;
        for (int rejected = 1; rejected <= 500; rejected += 100) {
            m_viewState.queue.permanentFailed = m_viewState.entryCounts.needAttention = rejected;
            applyState();
            QCOMPARE(numbersIn(lastAnnouncement()), QStringLiteral("1"));
        }
        m_viewState.service.isBusy = false;
        applyState();
        QCOMPARE(numbersIn(lastAnnouncement()), QStringLiteral("401"));
    }

    void showsPendingCountAndAge()
    {
        m_viewState.queue.pending = 2;
        m_viewState.queue.sending = 1;
        m_viewState.queue.oldestQueuedAt = m_clock.now() - 5min;
        m_viewState.queue.permanentFailed = 1;
        m_viewState.queue.conflict = 2;
        m_viewState.entryCounts = {6, 1, 2};
        QCOMPARE(applyState().mid(1),
                 (QStringList{QStringLiteral("queueLabel"), QStringLiteral("attentionLabel")}));
        VERIFY_CONTAINS(labelText("queueLabel"), "3", "5", durationText(5min));
        QCOMPARE(numbersIn(labelText("attentionLabel")), QStringLiteral("1 2"));
        m_viewState.queue = {};
        m_viewState.entryCounts = {};
        m_viewState.queue.pending = 1;
        QCOMPARE(applyState().last(), QStringLiteral("queueLabel"));
        QCOMPARE(numbersIn(labelText("queueLabel")), QStringLiteral("1"));
        m_viewState.queue.oldestQueuedAt = m_clock.now() - 59s;
        QCOMPARE(applyState().last(), QStringLiteral("queueLabel"));
        QCOMPARE(numbersIn(labelText("queueLabel")), QStringLiteral("1"));
        m_viewState.queue = {};
        QCOMPARE(applyState().size(), 1);
    }

    void countsDownToNextAttempt()
    {
        m_viewState.service.nextAttemptAt = m_clock.now() + 2min;
        QCOMPARE(applyState().value(1), QStringLiteral("nextAttemptLabel"));
        QCOMPARE(numbersIn(labelText("nextAttemptLabel")), QStringLiteral("08:02"));
        m_clock.advance(80s);
        WAIT_COMPARE(numbersIn(labelText("nextAttemptLabel")), QStringLiteral("40")); // Updated by the timer.
        m_clock.advance(41s);
        WAIT_COMPARE(visibleLabelNames().size(), 1);
        QVERIFY(!m_bar->findChild<QTimer *>()->isActive());
    }

    void hidesNextAttemptWhileBusy()
    {
        m_viewState.service.nextAttemptAt = m_clock.now() + 30s;
        m_viewState.service.isBusy = true;
        QCOMPARE(applyState().mid(1), QStringList{QStringLiteral("activityLabel")});
    }

    void stopsTimerWhenIdle()
    {
        m_viewState.service.lastSyncedAt = m_clock.now() - 1min;
        applyState();
        VERIFY_CONTAINS(labelText("lastSyncedLabel"),
                        timeText(*m_viewState.service.lastSyncedAt, m_clock.now()));
        QVERIFY(!m_bar->findChild<QTimer *>()->isActive());
    }

    void clearsErrorToolTipAfterSuccess()
    {
        m_viewState.service.lastErrorCode = QStringLiteral("NOT_REACHABLE");
        applyState();
        const ProblemText description = problemText(m_viewState.service.lastErrorCode);
        VERIFY_CONTAINS(label("connectionLabel")->toolTip().toLower(), description.reason.toLower(),
                        description.advice.toLower());
        m_viewState.service.lastErrorCode.clear();
        applyState();
        QCOMPARE(label("connectionLabel")->toolTip(), labelText("connectionLabel"));
    }

    void toolTipExplainsSyncBlocker()
    {
        m_viewState.service.connection = ServiceStatus::Connection::WorkingOffline;
        applyState();
        const SyncBlocker offline = syncBlockerFor(m_viewState);
        VERIFY_CONTAINS(label("connectionLabel")->toolTip().toLower(), offline.reason.toLower(),
                        offline.advice.toLower());
        m_viewState.service.connection = ServiceStatus::Connection::Online;
        m_viewState.queue.throttledUntil = m_clock.now() + 1min;
        applyState();
        VERIFY_CONTAINS(label("connectionLabel")->toolTip().toLower(),
                        syncBlockerFor(m_viewState).reason.toLower());
    }

    void toolTipCountsFailuresByKind()
    {
        m_viewState.queue.quarantined = m_viewState.entryCounts.needAttention = 2;
        applyState();
        QCOMPARE(numbersIn(labelText("attentionLabel")), QStringLiteral("2"));
        const QString quarantinedToolTip = label("attentionLabel")->toolTip();
        QCOMPARE(numbersIn(quarantinedToolTip), QStringLiteral("2"));
        m_viewState.queue.permanentFailed = 3;
        m_viewState.entryCounts.needAttention = 6;
        applyState();
        QCOMPARE(numbersIn(labelText("attentionLabel")), QStringLiteral("6"));
        // The tooltip counts the rejected, quarantined and long-failing changes, in that order.
        QCOMPARE(numbersIn(label("attentionLabel")->toolTip()), QStringLiteral("3 2 1"));
        m_viewState.queue.quarantined = 0;
        m_viewState.queue.permanentFailed = m_viewState.entryCounts.needAttention = 2;
        applyState();
        QVERIFY(areDistinct({quarantinedToolTip, label("attentionLabel")->toolTip()}));
    }

    void doesNotElideCountsWhenNarrow()
    {
        m_viewState.service.connection = ServiceStatus::Connection::NotResponding;
        m_viewState.queue.pending = 1234;
        m_viewState.queue.oldestQueuedAt = m_clock.now() - 5min;
        m_viewState.entryCounts.conflicts = 12;
        m_viewState.service.lastSyncedAt = m_clock.now();
        m_viewState.service.nextAttemptAt = m_clock.now() + 30s;
        applyState();
        m_bar->resize(640, m_bar->sizeHint().height());
        m_bar->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_bar.get()));
        QCOMPARE(m_bar->width(), 640);
        for (const char *name : {"connectionLabel", "queueLabel", "attentionLabel", "nextAttemptLabel"})
            QVERIFY2(label(name)->width() >= label(name)->sizeHint().width(),
                     qPrintable(label(name)->text()));
    }

    void labelsHaveAccessibleNames()
    {
        m_viewState.queue.pending = m_viewState.entryCounts.conflicts = 1;
        m_viewState.service.lastSyncedAt = m_clock.now();
        m_viewState.service.nextAttemptAt = m_clock.now() + 1h;
        QCOMPARE(applyState().size(), 5);
        for (const QLabel *statusLabel : visibleChildren<QLabel>(*m_bar)) {
            VERIFY_CONTAINS(statusLabel->accessibleName(), statusLabel->text());
            QVERIFY(statusLabel->accessibleName() != statusLabel->text());
        }
    }

    void announcesProblemsOnce()
    {
        m_bar->show();
        applyState();
        QCOMPARE(takeAnnouncement(), QString());
        m_viewState.queue.pending = 1;
        applyState();
        QCOMPARE(takeAnnouncement(), QString());
        m_viewState.queue.permanentFailed = m_viewState.entryCounts.needAttention = 1;
        applyState();
        QVERIFY(label("attentionLabel")->isVisible());
        QCOMPARE(takeAnnouncement(), labelText("attentionLabel"));
        applyState();
        QCOMPARE(takeAnnouncement(), QString());
        m_viewState.service.connection = ServiceStatus::Connection::SignInNeeded;
        applyState();
        QVERIFY(label("connectionLabel")->isVisible());
        QCOMPARE(takeAnnouncement(), labelText("connectionLabel"));
        m_viewState = {};
        applyState();
        QVERIFY(label("accountLabel")->isVisible());
        QCOMPARE(takeAnnouncement(), labelText("accountLabel"));
    }

private:
    /// Applies m_viewState and returns the object names of the visible labels.
    QStringList applyState()
    {
        m_state.setStatus(m_viewState);
        return visibleLabelNames();
    }
    QStringList visibleLabelNames() const
    {
        QStringList names;
        for (const QLabel *statusLabel : visibleChildren<QLabel>(*m_bar))
            names << statusLabel->objectName();
        return names;
    }
    /// Returns and clears the text that was last announced to screen readers.
    QString takeAnnouncement() const
    {
        auto *announcer = m_bar->findChild<QWidget *>(QStringLiteral("announcer"));
        const auto *accessible = announcer ? QAccessible::queryAccessibleInterface(announcer) : nullptr;
        if (!accessible || accessible->role() != QAccessible::Notification || !announcer->isVisible())
            return {};
        const QString text = accessible->text(QAccessible::Name);
        announcer->setAccessibleName({});
        return text;
    }
    QLabel *label(const char *name) const { return childNamed<QLabel>(*m_bar, name); }
    QString labelText(const char *name) const { return visibleText(*m_bar, name); }

    FakeClock m_clock;
    ViewState m_viewState;
    AccountState m_state;
    std::unique_ptr<SyncStatusBar> m_bar;
};

DAYBOOK_TEST(TestSyncStatusBar)

} // namespace daybook::tst_syncstatusbar

#include "tst_syncstatusbar.moc"
