#include "models/overview/dueitems.h"
#include "models/recurring/editing/recurrenceeditor.h"
#include "models/store/bulkeditor.h"
#include "models/store/deviceentries.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "tests/app/applicationhelpers.h"
#include "tests/app/keyboarddriver.h"
#include "tests/integration/systemfixture.h"
#include "tests/support/testtrackers.h"
#include "ui/entries/recentlydeleteddialog.h"
#include "ui/pages/periodselector.h"

#include <QComboBox>
#include <QTableView>

namespace daybook::tst_recentlydeleted {

using namespace Qt::StringLiterals;

class TestRecentlyDeleted : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        qputenv("XDG_CONFIG_HOME", m_folder->path().toUtf8());
        qunsetenv("DBUS_SESSION_BUS_ADDRESS");
        restart();
        driver().addEntry(u"71"_s, u"Weight"_s, u"first"_s);
    }

    void cleanup() { m_application.reset(); }

    void undoNamesEntryAndOffersRedo()
    {
        const auto *message = childNamed<InlineMessage>(m_application->window(), "windowMessage");
        driver().trigger("undoAction");
        QVERIFY(storedNotes(*m_application).isEmpty());
        QVERIFY(message->text().contains(u"Weight") && message->text().contains(u"71"));
        QCOMPARE(visibleChildren<QPushButton>(*message).size(), 1);
        visibleChildren<QPushButton>(*message).constFirst()->click();
        QCOMPARE(storedNotes(*m_application), QStringList{u"first"_s});
        QVERIFY(message->text().contains(u"71"));
        QVERIFY(visibleChildren<QPushButton>(*message).isEmpty());
    }

    void undoOfMergeNamesBothTrackers()
    {
        const Tracker target = testtrackers::simple("Mass");
        QVERIFY(store().saveTracker(target));
        const TrackerList trackers = store().trackers().value();
        QVERIFY(BulkEditor(store()).mergeTracker(TrackerMapping::identity(
            trackers.forId(driver().trackerId(u"Weight"_s)), trackers.forId(target.id))));
        QCOMPARE(messageAfter("undoAction"),
                 UndoController::tr("The tracker “%1” is no longer merged into “%2”.")
                     .arg(u"Weight"_s, u"Mass"_s));
        QCOMPARE(messageAfter("redoAction"),
                 UndoController::tr("The tracker “%1” was merged into “%2”.").arg(u"Weight"_s, u"Mass"_s));
    }

    void undoOfSkipNamesDay()
    {
        Tracker tracker = store().trackers()->forId(driver().trackerId(u"Weight"_s));
        tracker.skippedDays.insert(QDate(2026, 1, 5));
        QVERIFY(store().saveTracker(tracker));
        QCOMPARE(messageAfter("undoAction"), UndoController::tr("The day is no longer skipped."));
        QCOMPARE(messageAfter("redoAction"), UndoController::tr("The day is skipped again."));
    }

    void undoOfSkipNamesDueEntries()
    {
        const QDate today = store().today().value();
        Tracker rent = testtrackers::simple("Rent", TrackerKind::Amount);
        rent.recurrences.append(
            {store().newId(), {{testtrackers::entryOf(rent, today, {"900"}), {}, today}}});
        QVERIFY(store().saveTracker(rent));
        QVERIFY(RecurrenceEditor(store()).skipDueItems(
            dueItems(DeviceEntries(store()), store().trackers()->forId(rent.id), today).value()));
        QCOMPARE(messageAfter("undoAction"), UndoController::tr("The skipped entries are due again."));
        QCOMPARE(messageAfter("redoAction"), UndoController::tr("The due entries were skipped again."));
    }

    void restoresUndoneEntryAfterRestart()
    {
        const auto original = store().entries({}, {}, 10).value();
        driver().addEntry(u"45"_s, u"Expenses"_s);
        driver().trigger("undoAction");
        driver().trigger("undoAction");
        restart();
        driver().trigger("recentlyDeletedAction");
        WAIT_COMPARE(rowCount(), 2);
        const KeyboardDriver keyboard(m_application->window());
        keyboard.press(Qt::Key_Return);
        WAIT_COMPARE(rowCount(), 1);
        keyboard.press(Qt::Key_Return);
        QCOMPARE(store().entries({}, {}, 10).value(), original);
    }

    void undoAndRestoreShowPeriodOfEntry()
    {
        const QDate day = store().today().value().addYears(-2);
        EntryFields fields = store().entries({}, {}, 1).value().constFirst().fields;
        fields.recordedAt = day;
        const RecordId id = store().addEntry(testtrackers::checked(fields)).value();
        driver().showTracker(u"Weight"_s);
        auto *selector = m_application->window().findChild<PeriodSelector *>();

        QVERIFY(store().remove(QList<RecordId>{id}));
        selector->setPreferredLength(PeriodSelector::Month);
        QVERIFY(!messageAfter("undoAction").isEmpty());
        QVERIFY(selector->period().range.contains(day));

        QVERIFY(store().remove(QList<RecordId>{id}));
        selector->setPreferredLength(PeriodSelector::Month);
        driver().trigger("recentlyDeletedAction");
        WAIT_COMPARE(rowCount(), 1);
        WindowDriver::click(*dialog(), "selectAllButton");
        WindowDriver::click(*dialog(), "restoreButton");
        QVERIFY(selector->period().range.contains(day));
    }

    void restoresLargeTrackerAsOneUndoStep()
    {
        EntryFields fields = store().entries({}, {}, 1).value().constFirst().fields;
        driver().trigger("undoAction");
        const Tracker tracker = testtrackers::simple("Steps");
        QVERIFY(store().saveTracker(tracker));
        fields.trackerId = tracker.id;
        constexpr qsizetype count = EditRunner::maxSynchronousEntries + 1;
        for (qsizetype i = 0; i < count; ++i)
            QVERIFY(store().addEntry(testtrackers::checked(fields)));
        QVERIFY(BulkEditor(store()).deleteTracker(store().trackers()->forId(fields.trackerId)));

        driver().trigger("recentlyDeletedAction");
        WAIT_COMPARE(rowCount(), count + 1);
        QTest::keyClicks(dialog()->findChild<QComboBox *>(), tracker.name);
        QCOMPARE(rowCount(), count);
        WindowDriver::click(*dialog(), "selectAllButton");
        WindowDriver::click(*dialog(), "restoreButton");
        WAIT_COMPARE(rowCount(), 1);
        QCOMPARE(store().entryIds()->size(), count);
        QVERIFY(store().undo());
        QVERIFY(store().entryIds()->isEmpty());
    }

    void closesWhenAccountChanges()
    {
        const SystemFixture system;
        QVERIFY(system.isReady());
        QCOMPARE(system.client.runCli({u"delete"_s, system.addEntry(u"1"_s)}).exitCode, 0);
        m_application = std::make_unique<Application>(ProfilePaths(system.client.dataFolder()));
        QVERIFY(m_application->start());
        driver().trigger("recentlyDeletedAction");
        WAIT_COMPARE(rowCount(), 1);
        driver().signOut();
        QVERIFY(!dialog());
        m_application.reset();
    }

private:
    void restart()
    {
        m_application.reset();
        m_application = std::make_unique<Application>(ProfilePaths(m_folder->filePath(u"data"_s)));
        QVERIFY(m_application->start());
    }

    /// Triggers the action \p name, and returns the message of the window.
    QString messageAfter(const char *name) const
    {
        driver().trigger(name);
        return childNamed<InlineMessage>(m_application->window(), "windowMessage")->text();
    }

    WindowDriver driver() const { return WindowDriver(*m_application); }
    EntryStore &store() const { return m_application->session()->store(); }
    RecentlyDeletedDialog *dialog() const { return driver().dialog<RecentlyDeletedDialog>(); }
    qsizetype rowCount() const { return dialog()->findChild<QTableView *>()->model()->rowCount(); }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Application> m_application;
};

DAYBOOK_TEST(TestRecentlyDeleted)

} // namespace daybook::tst_recentlydeleted

#include "tst_recentlydeleted.moc"
