#include "app/desktop/application.h"
#include "app/profile/accountregistry.h"
#include "models/store/bulkeditor.h"
#include "sync/account/servercomparison.h"
#include "sync/databaseinternals.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "sync/widgets/inspectortable.h"
#include "sync/widgets/queueview.h"
#include "sync/widgets/trafficview.h"
#include "tests/app/applicationhelpers.h"
#include "tests/support/files.h"
#include "tests/support/serverprocess.h"
#include "tests/support/testentries.h"
#include "tests/support/testing.h"
#include "ui/inspector/faultbanner.h"
#include "ui/inspector/inspectordock.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QTemporaryDir>
#include <QTreeWidget>

namespace daybook::tst_syncinspector {

using namespace Qt::StringLiterals;

/// Operates the Sync Inspector of an application that is signed in to a real server.
class TestSyncInspector : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        qputenv(sessionFolderVariable, m_folder->filePath(u"sessions"_s).toUtf8());
        m_server = std::make_unique<ServerProcess>(m_folder->filePath(u"server.sqlite"_s));
        QVERIFY(m_server->addAccount(u"ana"_s, m_password) && m_server->start());
        m_application = std::make_unique<Application>(paths());
        QVERIFY(m_application->start());
        driver().signIn(m_server->url(), u"ana"_s, m_password);
        WAIT_VERIFY(isSynced(*m_application));
        m_account = session().account().id;
        QVERIFY(!window().findChild<InspectorDock *>());
        driver().trigger("syncInspectorAction");
        WAIT_VERIFY(window().inspector().isVisible());
    }

    void cleanup()
    {
        m_application.reset();
        m_server.reset();
    }

    void stepsThroughLostResponseAndLinksSelections()
    {
        pause();
        const RecordId lost = add(u"first"_s);
        const RecordId other = add(u"second"_s);
        WAIT_COMPARE(queue().rowCount(), 2);
        QCOMPARE(queue().operationAt(0).recordId, lost);
        const OperationId key = queue().operationAt(0).id;
        queueTable().setCurrentIndex(queue().index(0, 0));
        QCOMPARE(entryTable().selectedIds(), QList{lost});

        addFault(u"lose-reply,times=1"_s);
        for (int step = 1; step <= 3; ++step) {
            driver().trigger("stepSyncAction");
            WAIT_COMPARE(pushRows().size(), step);
        }
        WAIT_COMPARE(session().viewState().queue.unfinished(), 0);
        const QList<int> pushes = pushRows(); // Pending operations precede retries.
        QCOMPARE(relatedRows(traffic()), (QList{pushes[0], pushes[2]}));
        QCOMPARE(traffic().exchangeAt(pushes[2]).replayedCount, 1);
        WAIT_COMPARE(queue().operationAt(queueTable().selectedRow()).state, OperationState::Done);
        QCOMPARE(queue().operationAt(queueTable().selectedRow()).id, key);

        trafficTable().setCurrentIndex(traffic().index(pushes[1], 0));
        QCOMPARE(entryTable().selectedIds(), QList{other});
        QCOMPARE(relatedRows(queue()).size(), 1);
        QCOMPARE(queue().operationAt(relatedRows(queue()).first()).recordId, other);
        WindowDriver::click(window(), "trafficDetailsButton");
        const QString details = childNamed<QPlainTextEdit>(window(), "trafficDetails")->toPlainText();
        QVERIFY2(details.contains(u"Authorization: Bearer [redacted]") && details.count(u"\"second\"") == 2,
                 qPrintable(details));

        driver().selectEntry(lost);
        QCOMPARE(relatedRows(traffic()), (QList{pushes[0], pushes[2]}));
        QCOMPARE(queue().operationAt(relatedRows(queue()).first()).id, key);
    }

    void retriesAndDiscardsOperationsOfAnyCollection()
    {
        addFault(u"status=422,times=2"_s);
        const RecordId entry = add(u"rejected"_s);
        WAIT_COMPARE(session().viewState().queue.permanentFailed, 1);
        AccountSettings settings;
        settings.dayStartHour = 4;
        QVERIFY(session().store().saveSettings(settings));
        WAIT_VERIFY(queue().rowCount() == 2 &&
                    queue().operationAt(1).state == OperationState::PermanentFailed);

        queueTable().setCurrentIndex(queue().index(1, 0));
        WindowDriver::click(window(), "discardOperationButton");
        driver().clickMessageBoxButton(QMessageBox::AcceptRole);
        QCOMPARE(session().store().settings()->dayStartHour, 0);
        queueTable().setCurrentIndex(queue().index(0, 0));
        WindowDriver::click(window(), "retryOperationButton");
        WAIT_COMPARE(session().store().record(entry)->sync.state, SyncState::Synced);
    }

    void namesViolatedRule()
    {
        pause();
        add(u"first"_s);
        WAIT_COMPARE(queue().rowCount(), 1);
        queueTable().setCurrentIndex(queue().index(0, 0));
        addFault(u"html,times=1"_s);
        driver().trigger("stepSyncAction");
        const auto *error = window().inspector().findChild<QLabel *>(u"queueErrorLabel"_s);
        WAIT_VERIFY(error->text().startsWith(u"HTTP 200 violates the rule \"protocol-header\""));
        QVERIFY(!error->isHidden());
    }

    void loadsLongQueueByPage()
    {
        pause();
        RecordId last;
        for (int i = 0; i < QueueRequest::pageSize + 10; ++i)
            last = session().store().addEntry(testtrackers::checked(fieldsWith(0))).value();
        WAIT_COMPARE(queue().rowCount(), QueueRequest::pageSize);
        Q_EMIT window().inspector().syncInspector().recordsSelected({last});
        WAIT_COMPARE(relatedRows(queue()).size(), 1);
        queueTable().scrollToTop();
        queueTable().scrollToBottom();
        WAIT_COMPARE(queue().rowCount(), QueueRequest::pageSize + 10);
        childNamed<QComboBox>(window(), "stateFilter")
            ->setCurrentIndex(1 + static_cast<int>(OperationState::Conflict));
        WAIT_COMPARE(queue().rowCount(), 0);
    }

    void convergesAfterFault_data()
    {
        QTest::addColumn<QStringList>("faults");
        for (const char *text :
             {"offline", "duplicate", "late", "lose-reply,on=batch", "cut-reply,on=batch",
              "status=422,on=batch", "status=412,on=batch", "status=404,on=pull", "lose-reply,on=pull",
              "html,on=all", "mix,on=all", "status=401,times=1 lose-reply,on=refresh"})
            QTest::newRow(text) << QString::fromLatin1(text).split(u' ');
    }

    void convergesAfterFault()
    {
        QFETCH(const QStringList, faults);
        constexpr int count = 20; // Enough for a batch
        QList<RecordId> ids;
        for (int i = 0; i < count; ++i)
            ids.append(session().store().addEntry(testtrackers::checked(fieldsWith(0))).value());
        pause();
        QVERIFY(BulkEditor(session().store()).setLabel(ids, u"edited"_s));
        const QSignalSpy hits(&database().internals(), &DatabaseInternals::faultHit);
        for (const QString &fault : faults)
            addFault(fault);
        driver().trigger("pauseSyncAction");
        QVERIFY(window().findChild<FaultBanner *>()->isVisible());
        WAIT_VERIFY(hits.size() >= faults.size());

        WindowDriver::click(window(), "faultBannerButton");
        QVERIFY(!window().findChild<FaultBanner *>()->isVisible());
        WAIT_VERIFY(isSynced(*m_application));
        const auto comparison = database().internals().accounts().compareWithServer(session().account().id);
        QCOMPARE(comparison->comparedCount, count);
        QCOMPARE(comparison->differences.size(), 0);
        QCOMPARE(session().store().entry(ids.last())->fields.label, u"edited"_s);
    }

    void composesAndRemovesFaults()
    {
        window().inspector().showTab(InspectorDock::Tab::Faults);
        addFault(u"meteor"_s);
        QVERIFY(childNamed<QLineEdit>(window(), "faultEdit")
                    ->parent()
                    ->findChild<InlineMessage *>()
                    ->text()
                    .contains(u"lose-request, lose-reply"));
        QVERIFY(database().internals().faults().isEmpty());

        const RecordId id = add(u"target"_s);
        WAIT_VERIFY(isSynced(*m_application));
        driver().selectEntry(id);
        auto *target = childNamed<QComboBox>(window(), "faultTargetCombo");
        target->setCurrentIndex(target->count() - 1);
        WindowDriver::click(window(), "addFaultButton");
        WindowDriver::click(window(), "status=422,times=1");
        QCOMPARE(database().internals().faults().last().toText(),
                 u"lose-request,record=%1,times=1"_s.arg(id.toString()));

        auto *list = childNamed<QTreeWidget>(window(), "activeFaultsList");
        list->setCurrentItem(list->topLevelItem(1));
        WindowDriver::click(window(), "removeFaultButton");
        QCOMPARE(database().internals().faults(), QList{Fault::fromText(u"status=422,times=1"_s).value()});
    }

    void exportsTrafficWithoutSecrets()
    {
        add(u"confidential"_s);
        WAIT_VERIFY(isSynced(*m_application));
        for (const bool includesValues : {false, true}) {
            const QString path = m_folder->filePath(includesValues ? u"complete.har"_s : u"default.har"_s);
            if (includesValues)
                WindowDriver::click(window(), "includeValuesCheckBox");
            WindowDriver::click(window(), "exportTrafficButton");
            auto *chooser = driver().dialog<QFileDialog>();
            QVERIFY(chooser);
            Q_EMIT chooser->fileSelected(path);
            chooser->close();
            WAIT_VERIFY(QFile::exists(path));
            const QByteArray har = fileContents(path);
            QVERIFY(har.contains("/v1/sessions") && har.contains("/v1/collections/entries") &&
                    !har.contains(m_password.toUtf8()));
            QCOMPARE(har.contains("confidential"), includesValues);
        }
    }

    void signOutClearsEverything()
    {
        add(u"synced"_s);
        pause();
        addFault(u"html"_s);
        driver().trigger("secondDeviceAction");
        WAIT_VERIFY(queue().rowCount() == 1 && !pushRows().isEmpty());
        WindowDriver::click(window(), "includeValuesCheckBox");
        driver().signOut();
        QCOMPARE(queue().rowCount(), 0);
        QVERIFY(!childNamed<QCheckBox>(window(), "includeValuesCheckBox")->isChecked());
        QCOMPARE(traffic().rowCount(), 0);
        QVERIFY(database().internals().traffic().isEmpty() && database().internals().faults().isEmpty());
        QVERIFY(!window().findChild<FaultBanner *>()->isVisible());
        QVERIFY(!m_application->workspace().secondDevice().application() &&
                !QFile::exists(secondDeviceFolder()));
    }

    void outageAlsoAffectsSignOut()
    {
        const QSignalSpy ended(&database().internals().accounts(), &AccountManager::sessionEnded);
        addFault(u"offline"_s);
        driver().signOut();
        WAIT_COMPARE(ended.size(), 1);
        const auto outcome = ended[0][0].value<EndedSession>();
        QVERIFY(outcome.hadTokens && !outcome.isRevoked);
        QVERIFY(database().internals().traffic().isEmpty());
    }

    void reopensSecondDeviceWithUnsyncedChanges()
    {
        addUnsyncedEntryOnSecondDevice();
        m_application.reset();
        m_application = std::make_unique<Application>(paths());
        QVERIFY(m_application->start());
        WAIT_VERIFY(m_application->workspace().secondDevice().application());
        WindowDriver(*m_application->workspace().secondDevice().application()).setWorkingOffline(false);
        WAIT_COMPARE(storedNotes(*m_application), QStringList{u"unsynced"_s});
    }

    void hidesSecondDeviceAfterSignOutAndRemovesItWithAccount()
    {
        addUnsyncedEntryOnSecondDevice();
        QVERIFY(m_application->database().internals().signOut());
        QCoreApplication::processEvents();
        QVERIFY(!m_application->workspace().secondDevice().application() &&
                QFile::exists(secondDeviceFolder()));
        m_application.reset();
        QVERIFY(AccountManager(paths().database()).scheduleRemoval(m_account, true) &&
                finishRemovals(paths()));
        QVERIFY(!QFile::exists(secondDeviceFolder()));
    }

    void secondDeviceCausesConflict()
    {
        const RecordId id = add(u"original"_s);
        pause();
        driver().trigger("secondDeviceAction");
        Application &second = *m_application->workspace().secondDevice().application();
        QVERIFY(second.window().windowTitle() != window().windowTitle());
        QVERIFY(!WindowDriver(second).action("signOutAction").isEnabled());
        WAIT_COMPARE(storedNotes(second), QStringList{u"original"_s});

        driver().editEntry(id, u"1"_s, u"first device"_s);
        WindowDriver(second).editEntry(id, u"2"_s, u"second device"_s);
        WAIT_VERIFY(isSynced(second));
        driver().trigger("pauseSyncAction");
        WAIT_COMPARE(session().store().record(id)->sync.state, SyncState::Conflict);

        QVERIFY(QFile::exists(secondDeviceFolder()));
        second.window().close();
        WAIT_VERIFY(!QFile::exists(secondDeviceFolder()));
        QVERIFY(session().viewState().service.connection != ServiceStatus::Connection::SignInNeeded);
    }

    void asksBeforeLosingChangesOfSecondDevice()
    {
        driver().trigger("secondDeviceAction");
        Application &second = *m_application->workspace().secondDevice().application();
        WindowDriver(second).setWorkingOffline(true);
        for (Application *application : {m_application.get(), &second}) {
            // The question must not depend on the throttled update of the window.
            QVERIFY(second.session()->store().addEntry(testtrackers::checked(fieldsWith(0))));
            QVERIFY(!application->window().close());
            WindowDriver(*application).clickMessageBoxButton(QMessageBox::RejectRole);
        }
    }

    void runsScenarioWithOneClick()
    {
        WindowDriver::click(window(), "duplicateScenarioButton");
        WAIT_VERIFY(
            childNamed<QPlainTextEdit>(window(), "scenarioText")->toPlainText().endsWith(u"PASS duplicate"));
        QVERIFY(storedNotes(*m_application).isEmpty());
    }

private:
    ProfilePaths paths() const { return ProfilePaths(m_folder->filePath(u"data"_s)); }
    QString secondDeviceFolder() const { return paths().secondDevicePath(m_account); }
    WindowDriver driver() const { return WindowDriver(*m_application); }
    MainWindow &window() const { return m_application->window(); }
    AccountSession &session() const { return *m_application->session(); }
    Database &database() const { return m_application->database(); }
    EntryTableView &entryTable() const { return *window().findChild<EntryTableView *>(); }
    InspectorTable &queueTable() const { return *childNamed<InspectorTable>(window(), "queueTable"); }
    InspectorTable &trafficTable() const { return *childNamed<InspectorTable>(window(), "trafficTable"); }
    QueueModel &queue() const { return *qobject_cast<QueueModel *>(queueTable().model()); }
    TrafficModel &traffic() const { return *qobject_cast<TrafficModel *>(trafficTable().model()); }

    void addUnsyncedEntryOnSecondDevice()
    {
        driver().trigger("secondDeviceAction");
        Application &second = *m_application->workspace().secondDevice().application();
        WindowDriver(second).setWorkingOffline(true);
        addEntry(second, u"unsynced"_s);
    }

    static bool isSynced(Application &application)
    {
        AccountSession &account = *application.session();
        const ServiceStatus status = application.database().internals().status();
        return account.viewState().queue.unfinished() == 0 && status.isPullComplete && !status.isBusy;
    }

    static QList<int> relatedRows(const InspectorModel &model)
    {
        QList<int> rows;
        for (int row = 0; row < model.rowCount(); ++row) {
            if (model.index(row, 0).data(Qt::BackgroundRole).isValid())
                rows.append(row);
        }
        return rows;
    }

    /// Returns the rows of the finished pushes.
    QList<int> pushRows() const
    {
        QList<int> rows;
        for (int row = 0; row < traffic().rowCount(); ++row) {
            if (const HttpExchange &exchange = traffic().exchangeAt(row);
                exchange.duration && exchange.purpose.kind == RequestPurpose::Kind::Push)
                rows.append(row);
        }
        return rows;
    }

    RecordId add(const QString &note) const
    {
        driver().showAllEntries();
        EntryFields entry = fieldsWith(0, note);
        entry.recordedAt = OffsetDateTime{m_application->clock().now()};
        return session().store().addEntry(testtrackers::checked(entry)).value();
    }

    /// Pauses after all changes are synced, and waits until the sync service has handled the request.
    void pause() const
    {
        WAIT_VERIFY(isSynced(*m_application));
        driver().trigger("pauseSyncAction");
        WAIT_VERIFY(!database().internals().status().isPullComplete);
        QVERIFY(window().findChild<FaultBanner *>()->isVisible());
    }

    void addFault(const QString &text) const
    {
        childNamed<QLineEdit>(window(), "faultEdit")->setText(text);
        WindowDriver::click(window(), "addFaultButton");
    }

    const QString m_password = u"correct horse battery"_s;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<ServerProcess> m_server;
    std::unique_ptr<Application> m_application;
    AccountId m_account;
};

DAYBOOK_TEST(TestSyncInspector)

} // namespace daybook::tst_syncinspector

#include "tst_syncinspector.moc"
