#include "tests/support/testing.h"
#include "tests/ui/windowfixture.h"
#include "ui/editor/entryform.h"
#include "ui/mainwindow/bannerarea.h"
#include "ui/mainwindow/desktopintegration.h"
#include "ui/mainwindow/notificationpolicy.h"
#include "ui/pages/setuppanel.h"
#include "ui/sidebar/sidebar.h"
#include "ui/sidebar/sidebarmodel.h"
#include "ui/today/todaypage.h"
#include "ui/today/trackercard.h"

#include <QPushButton>
#include <QSignalSpy>

namespace daybook::tst_steadypages {

using namespace Qt::StringLiterals;
using namespace testtrackers;

/// Tests that the pages neither move their controls under the pointer, nor focus an input that records a
/// dose.
class TestSteadyPages : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { WindowFixture::initEnvironment(); }

    void init()
    {
        m_fixture = std::make_unique<WindowFixture>(std::make_unique<SyntheticEntrySource>(5));
        setTrackers({"medication", "medication"});
        window().pages().activatePage({});
        pointAt(window().pages().sidebar());
    }

    void cleanup() { m_fixture.reset(); }

    void completedRowKeepsItsPlace()
    {
        setDue({"A", "B"});
        const QPoint place = placeOf(*doneButtons().last());
        const QPoint cardPlace = placeOf(card());
        pointAt(*doneButtons().first());
        doneButtons().first()->setFocus();
        setDue({"B"});
        QCOMPARE(doneButtons().size(), 1);
        QCOMPARE(placeOf(*doneButtons().first()), place);
        QCOMPARE(placeOf(card()), cardPlace);
        QCOMPARE(recordedByKeys(), 0);

        setDue({"A", "B"}); // as after Undo
        QCOMPARE(placeOf(*doneButtons().last()), place);
        setDue({});
        QCOMPARE(placeOf(card()), cardPlace);
        pointAt(window().pages().sidebar());
        QVERIFY(placeOf(card()).y() < cardPlace.y());
        QCOMPARE(recordedByKeys(), 0);
    }

    void lateRowAndBannerWaitForPointer()
    {
        const QPoint place = placeOf(card());
        pointAt(card());
        setDue({"B"});
        QVERIFY(notice().isVisible() && notice().accessibleName().endsWith(u'B'));
        window().banners().setReminderOfferVisible(true);
        QCOMPARE(placeOf(card()), place);

        pointAt(window().pages().sidebar());
        QVERIFY(!notice().isVisible() && childNamed<QWidget>(window(), "reminderOfferBanner")->isVisible());
        QCOMPARE(doneButtons().size(), 1);

        const QPoint placeBelowBanner = placeOf(card());
        pointAt(card());
        window().banners().setReminderOfferVisible(false);
        QCOMPARE(placeOf(card()), placeBelowBanner);
    }

    void scrollBarMovesNoCard()
    {
        const int width = card().width();
        window().pages().setCoveredHeight(window().height());
        WAIT_VERIFY(window().pages().todayPage()->viewport()->width() <
                    window().pages().todayPage()->width());
        placeOf(card());
        QCOMPARE(card().width(), width);
    }

    void pointerCanLeaveDuringUpdate()
    {
        setDue({"A", "B"});
        pointAt(*doneButtons().first());
        QCursor::setPos(window().mapToGlobal(QPoint(5, 5))); // Its events have not arrived yet.
        setDue({"B"});
        WAIT_COMPARE(visibleChildren<QLabel>(window(), "dueTitle").size(), 1);
    }

    void accountChangeRemovesRowsUnderPointer()
    {
        setDue({"A"});
        pointAt(card());
        window().setEntryModel(&m_fixture->model);
        QVERIFY(visibleChildren<QLabel>(window(), "dueTitle").isEmpty());
    }

    void noticeNamesOnlyUnlistedReminders()
    {
        setDue({"A", "B"});
        QVERIFY(!notice().isVisible());
        window().pages().activatePage(Destination::forTracker(idOf("A")));
        QCOMPARE(doneButtons().size(), 1);
        QCOMPARE(notice().accessibleName(), DueItemList::noticeText({u"B"_s}));
        notice().click();
        QCOMPARE(doneButtons().size(), 2);
    }

    void dismissedNotificationDoesNotReturn()
    {
        window().hide();
        WAIT_VERIFY(!QApplication::activeWindow());
        const QSignalSpy changes(&window().desktop().notificationPolicy(),
                                 &NotificationPolicy::notificationChanged);
        setDue({"A", "B"});
        QCOMPARE(changes.size(), 1);
        Q_EMIT qGuiApp->focusWindowChanged(window().windowHandle()); // The user has looked at the window.
        setDue({"B"});
        QCOMPARE(changes.last().last().toString(), QString());
    }

    void reminderWaitsForFirstSync()
    {
        window().state().setStarting(true);
        setDue({"A"});
        const QPoint place = placeOf(card());
        QVERIFY(!doneButtons().first()->isEnabled());
        window().state().setStarting(false);
        QVERIFY(doneButtons().first()->isEnabled());
        QCOMPARE(placeOf(card()), place);
    }

    void focusedButtonSurvivesUpdate()
    {
        setDue({"B"});
        visibleChildren<QPushButton>(window(), "reminderLaterButton").first()->setFocus();
        setDue({"A", "B"});
        QVERIFY(visibleChildren<QPushButton>(window(), "reminderLaterButton").last()->hasFocus());
    }

    void strayKeysRecordNothing_data()
    {
        QTest::addColumn<QByteArray>("templateId");
        for (const char *id : {"medication", "habit", "count", "avoid"})
            QTest::newRow(id) << QByteArray(id);
    }

    void strayKeysRecordNothing()
    {
        QFETCH(const QByteArray, templateId);
        setTrackers({});
        window().pages().activatePage({});
        setTrackers({templateId, "weight"}); // The focused template disappears.
        QCOMPARE(recordedByKeys(), 0);
        window().pages().activatePage({});
        QCOMPARE(recordedByKeys(), 0);
        window().pages().activatePage(Destination::forTracker(idOf("A")));
        QCOMPARE(recordedByKeys(), 0);
        window().pages().activatePage(Destination::forTracker(idOf("B")));
        window().pages().showPage(Destination::forTracker(idOf("A")));
        QCOMPARE(recordedByKeys(), 0);

        m_fixture->action("newEntryAction").trigger();
        QVERIFY(recordedByKeys() > 0);
    }

    void dismissedBannerPassesFocusToNoDose()
    {
        setDue({"A"});
        window().banners().setReminderOfferVisible(true);
        childNamed<QWidget>(window(), "declineReminderOfferButton")->setFocus();
        window().banners().setReminderOfferVisible(false);
        QCOMPARE(recordedByKeys(), 0);
    }

    void pageNamesItsSettings_data()
    {
        QTest::addColumn<QString>("buttons");
        QTest::addColumn<bool>("hasLabel");
        QTest::newRow("medication") << "scheduleButton" << false;
        QTest::newRow("money") << "recurringEntriesButton labelBudgetsButton" << true;
        QTest::newRow("gas") << "pricesButton" << false;
        QTest::newRow("car") << "recurringEntriesButton" << false;
        QTest::newRow("habit") << "" << false;
        QTest::newRow("glucose") << "" << true;
    }

    void pageNamesItsSettings()
    {
        setTrackers({QTest::currentDataTag()});
        window().resize(640, 480);
        window().pages().activatePage(Destination::forTracker(idOf("A")));
        QStringList names;
        for (const char *name :
             {"scheduleButton", "recurringEntriesButton", "labelBudgetsButton", "pricesButton"}) {
            for (const QPushButton *button : visibleChildren<QPushButton>(window(), name)) {
                QVERIFY(window().rect().contains(QRect(placeOf(*button), button->sizeHint())));
                names += button->objectName();
            }
        }
        QTEST(names.join(u' '), "buttons");
        QTEST(childNamed<QWidget>(window(), "quickEntryLabel")->isVisible(), "hasLabel");
    }

    void scheduleButtonOpensQuestions()
    {
        window().pages().activatePage(Destination::forTracker(idOf("A")));
        childNamed<QPushButton>(window(), "scheduleButton")->click();
        QVERIFY(window().pages().entryPage().setupPanel().isVisible());
    }

    void syncColumnNeedsAccount()
    {
        window().pages().activatePage({Destination::Page::AllEntries});
        window().state().setStatus({});
        QVERIFY(m_fixture->table().isColumnHidden(EntryTableModel::Badge));
        window().restoreUiState(window().saveUiState());
        window().state().setStatus(WindowFixture::signedInState());
        QVERIFY(!m_fixture->table().isColumnHidden(EntryTableModel::Badge));
    }

    void habitsAndDrugsHaveNoSparkline()
    {
        SidebarModel model(m_fixture->clock, nullptr);
        model.setSummaries({{RecordId(), {.sparkline = {1, 2}}}});
        for (const QString &id : {u"habit"_s, u"medication"_s, u"weight"_s})
            QCOMPARE(model.sparkline(predefined(id, QLocale::c())).isEmpty(), id != u"weight");
    }

    void errorUsesWidthOfCard()
    {
        card().showError(u"word "_s.repeated(12));
        const QLabel *text = card().findChild<InlineMessage *>()->findChildren<QLabel *>().constLast();
        WAIT_VERIFY(text->width() > card().width() * 2 / 3);
    }

private:
    MainWindow &window() const { return m_fixture->window; }
    TrackerCard &card() const { return *visibleChildren<TrackerCard>(window()).constFirst(); }
    QAbstractButton &notice() const { return *childNamed<QAbstractButton>(window(), "noticeButton"); }
    QList<QPushButton *> doneButtons() const
    {
        return visibleChildren<QPushButton>(window(), "reminderDoneButton");
    }

    /// Lists a tracker for each template, with the names A, B and so on.
    void setTrackers(const QByteArrayList &templateIds) const
    {
        QList<Tracker> trackers;
        for (const QByteArray &id : templateIds) {
            Tracker &tracker = trackers.emplaceBack(predefined(QString::fromLatin1(id), QLocale::c()));
            tracker.name = QChar(u'A' + int(trackers.size()) - 1);
            tracker.id = idOf(qPrintable(tracker.name));
        }
        window().state().setTrackers(listOf(trackers));
    }

    void setDue(const QByteArrayList &names) const
    {
        QList<DueReminder> reminders;
        for (const QByteArray &name : names)
            reminders.append({idOf(name), {QDate(2026, 1, 13), QTime(8, 0)}});
        window().state().setDueReminders(reminders);
    }

    QPoint placeOf(const QWidget &widget) const
    {
        constexpr int maxLayoutDepth = 8;
        for (int i = 0; i < maxLayoutDepth; ++i)
            QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        return widget.mapTo(&window(), QPoint());
    }

    void pointAt(const QWidget &widget) const
    {
        const QPoint position = placeOf(widget) + QPoint(5, 5);
        QCursor::setPos(window().mapToGlobal(position)); // Qt reads it when a widget appears or disappears.
        QTest::mouseMove(window().windowHandle(), position);
        QCoreApplication::processEvents();
    }

    /// Types Enter, a number and Enter, and returns the number of requests to record something.
    int recordedByKeys()
    {
        int count = 0;
        const QObject context;
        const auto record = [&count] { ++count; };
        connect(&window().pages(), &PageArea::quickAddRequested, &context, record);
        connect(&window().pages(), &PageArea::dayCheckRequested, &context, record);
        connect(&window().pages().entryPage().form(), &EntryForm::saveRequested, &context, record);
        for (const QPushButton *button : doneButtons())
            connect(button, &QPushButton::clicked, &context, record);
        for (const char key : QByteArrayView("\r142\r"))
            QTest::keyClick(window().focusWidget(), key);
        return count;
    }

    std::unique_ptr<WindowFixture> m_fixture;
};

DAYBOOK_TEST(TestSteadyPages)

} // namespace daybook::tst_steadypages

#include "tst_steadypages.moc"
