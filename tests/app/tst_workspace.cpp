#include "app/controllers/entries/entrycontroller.h"
#include "tests/app/applicationfixture.h"
#include "tests/support/files.h"
#include "tests/support/fulldisk.h"
#include "tests/support/testentries.h"
#include "ui/conflict/conflictdialog.h"
#include "ui/entries/entrydelegate.h"
#include "ui/entries/failuresummary.h"
#include "ui/importexport/exportscopedialog.h"
#include "ui/importexport/importdialog.h"
#include "ui/pages/pagearea.h"
#include "ui/presentation/errortext.h"
#include "ui/trackers/unitcorrectiondialog.h"

#include <QAccessible>
#include <QClipboard>
#include <QComboBox>
#include <QDragEnterEvent>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QProgressDialog>
#include <QSemaphore>

namespace daybook::tst_workspace {

using namespace Qt::StringLiterals;

/// Tests how the controllers of an account open their dialogs, store the input and report the result.
class TestWorkspace : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); }

    void init()
    {
        m_fixture = std::make_unique<ApplicationFixture>();
        m_id = m_fixture->addSynced(1);
        m_fixture->start();
    }
    void cleanup() { m_fixture.reset(); }

    void formKeepsInputUntilSaved()
    {
        driver().showTracker();
        WAIT_VERIFY(!m_fixture->application->session()->model().isLoading());
        auto *value = childNamed<QLineEdit>(window(), "quickEntryValue");
        const auto *error = window().findChild<EntryForm *>()->findChild<InlineMessage *>();
        QVERIFY(value->hasFocus());
        QTest::keyClicks(value, u"1.5"_s);
        withFullDisk([value] { QTest::keyClick(value, Qt::Key_Return); });
        QCOMPARE(error->text(), m_diskFullText);
        QCOMPARE(value->text(), u"1.5"_s);
        QTest::keyClick(value, Qt::Key_Return);
        QCOMPARE(storedValue(allEntries(*m_fixture->store).first().fields).thousandths(), 1500);
        QVERIFY(!error->isVisible() && value->text().isEmpty() && value->hasFocus());
    }

    void deletesOneEntryWithoutQuestionAndOffersUndo()
    {
        driver().selectEntry(m_id);
        driver().trigger("removeAction");
        QVERIFY(!driver().dialog<QMessageBox>());
        QCOMPARE(liveEntryCount(*m_fixture->store), 0);
        const auto buttons = visibleChildren<QPushButton>(window().message());
        QCOMPARE(buttons.size(), 1);
        buttons.first()->click();
        QCOMPARE(liveEntryCount(*m_fixture->store), 1);
    }

    void reportsThatFilterHidesNewEntry()
    {
        driver().showTracker();
        QTest::keyClicks(childNamed<QLineEdit>(window(), "searchEdit"), u"xylophone\r"_s);
        driver().addEntry(u"1"_s);
        QCOMPARE(window().message().text(),
                 EntryController::tr("The entry was saved, but the current filter hides it."));
    }

    void editorKeepsInputUntilSaved_data()
    {
        QTest::addColumn<int>("key");
        QTest::newRow("Enter") << int(Qt::Key_Return);
        QTest::newRow("double click") << 0;
    }

    void editorKeepsInputUntilSaved()
    {
        QFETCH(int, key);
        EntryTableView &table = m_fixture->table();
        driver().selectEntry(m_id);
        table.setFocus();
        if (key != 0) {
            QTest::keyClick(&table, Qt::Key(key));
        } else {
            const QPoint cell = table.visualRect(table.model()->index(0, EntryTableModel::Time)).center();
            QTest::mouseClick(table.viewport(), Qt::LeftButton, {}, cell);
            QTest::mouseDClick(table.viewport(), Qt::LeftButton, {}, cell);
        }
        const QPointer editor = driver().dialog<EntryEditDialog>();
        QVERIFY(editor);
        auto *value = childNamed<QLineEdit>(*editor, "editorValue");
        value->setText(u"1.5"_s);
        QPushButton *save = editor->findChild<QDialogButtonBox *>()->button(QDialogButtonBox::Save);
        withFullDisk([save] { save->click(); });
        QCOMPARE(editor->findChild<InlineMessage *>()->text(), m_diskFullText);
        QCOMPARE(value->text(), u"1.5"_s);
        driver().trigger("quitAction");
        driver().clickMessageBoxButton(QMessageBox::RejectRole);
        save->click();
        WAIT_VERIFY(!editor);
        QCOMPARE(storedValue(unwrap(m_fixture->store->entry(m_id)).fields).thousandths(), 1500);
    }

    void editorFollowsEntryUntilItHasInput()
    {
        const auto setNoteElsewhere = [this](const QString &note) {
            Database &database = m_fixture->application->database();
            QVERIFY(database.update(unwrap(database.record(m_id)), {{u"note"_s, note}}));
        };
        driver().selectEntry(m_id);
        QTest::keyClick(&m_fixture->table(), Qt::Key_Return);
        const QPointer editor = driver().dialog<EntryEditDialog>();
        QVERIFY(editor);
        setNoteElsewhere(u"first"_s);
        QCOMPARE(childNamed<QPlainTextEdit>(*editor, "noteEdit")->toPlainText(), u"first");
        QVERIFY(!editor->hasUnsavedChanges());

        childNamed<QLineEdit>(*editor, "editorValue")->setText(u"1.5"_s);
        setNoteElsewhere(u"second"_s);
        editor->save();
        WAIT_VERIFY(!editor);
        const EntryFields stored = unwrap(m_fixture->store->entry(m_id)).fields;
        QCOMPARE(storedValue(stored).thousandths(), 1500);
        QCOMPARE(stored.note, u"second");
    }

    void editorRestoresEntryDeletedDuringEdit()
    {
        driver().selectEntry(m_id);
        QTest::keyClick(&m_fixture->table(), Qt::Key_Return);
        const QPointer editor = driver().dialog<EntryEditDialog>();
        QVERIFY(editor);
        childNamed<QLineEdit>(*editor, "editorValue")->setText(u"1.5"_s);
        QVERIFY(m_fixture->store->remove(QList{m_id}));
        editor->save();
        WAIT_VERIFY(!editor);
        const Entry stored = unwrap(m_fixture->store->entry(m_id));
        QVERIFY(!stored.deleted);
        QCOMPARE(storedValue(stored.fields).thousandths(), 1500);
    }

    void rowEditKeepsInputUntilSaved()
    {
        const RecordId id = showValues(u"kg"_s, {testtrackers::quantity("72", "kg")}).constFirst();
        const auto storedThousandths = [&] {
            return storedValue(unwrap(m_fixture->store->entry(id)).fields).thousandths();
        };
        QLineEdit *edit = editInRow(id, u"73.5"_s);
        QVERIFY(edit);
        withFullDisk([edit] { QTest::keyClick(edit, Qt::Key_Return); });
        QCOMPARE(childNamed<InlineMessage>(window(), "rowEditorMessage")->text(), m_diskFullText);
        driver().trigger("quitAction");
        driver().clickMessageBoxButton(QMessageBox::RejectRole);
        QCOMPARE(edit->text(), u"73.5"_s);
        QTest::keyClick(edit, Qt::Key_Return);
        QVERIFY(!edit->isVisible());
        QCOMPARE(storedThousandths(), 73'500);
        WAIT_VERIFY(childNamed<QAction>(window(), "undoAction")->isEnabled());
        driver().trigger("undoAction");
        QCOMPARE(storedThousandths(), 72'000);
    }

    void rowEditAsksAboutUnlikelyValue()
    {
        using testtrackers::quantity;
        const RecordId id = showValues(u"kg"_s, {quantity("72", "kg"), quantity("73", "kg")}).constLast();
        QLineEdit *edit = editInRow(id, u"728"_s);
        QVERIFY(edit);
        QTest::keyClick(edit, Qt::Key_Return);
        const auto *editor = driver().dialog<EntryEditDialog>();
        QVERIFY(editor);
        QVERIFY(editor->findChild<InlineMessage *>()->text().contains(u"728"));
        QCOMPARE(storedValue(unwrap(m_fixture->store->entry(id)).fields).thousandths(), 73'000);
        QTest::keyClick(childNamed<QLineEdit>(*editor, "editorValue"), Qt::Key_Return);
        QCOMPARE(storedValue(unwrap(m_fixture->store->entry(id)).fields).thousandths(), 728'000);
    }

    void offersKeepAndCorrectForUnlikelyValues()
    {
        using testtrackers::quantity;
        const QList<RecordId> ids = showValues(u"kg"_s, {quantity("72", "kg"), quantity("728", "kg"),
                                                         quantity("7.3", "kg"), quantity("731", "kg")});
        const auto markedValues = [this] {
            QStringList values;
            const QAbstractItemModel &model = *m_fixture->table().model();
            for (int row = 0; row < model.rowCount(); ++row) {
                const QModelIndex cell = model.index(row, EntryTableModel::Value);
                const QString spoken = cell.data(Qt::AccessibleTextRole).toString() +
                                       cell.data(Qt::AccessibleDescriptionRole).toString();
                if (EntryDelegate::cellText(cell).contains(u'⚠') && spoken.contains(u'?'))
                    values += cell.data().toString();
            }
            return values.join(u' ');
        };
        WAIT_COMPARE(markedValues(), u"731 7.3 728"_s);
        auto *keep = childNamed<QPushButton>(window(), "keepValuesButton");
        auto *correct = childNamed<QPushButton>(window(), "correctValueButton");
        driver().selectEntry(ids[0]);
        QVERIFY(!keep->isVisible() && !correct->isVisible());

        driver().selectEntry(ids[1]);
        QVERIFY(keep->isVisible() && correct->isVisible());
        correct->click();
        auto *value = childNamed<QLineEdit>(window(), "editorValue");
        value->setText(u"72.8"_s);
        QTest::keyClick(value, Qt::Key_Return);
        WAIT_COMPARE(markedValues(), u"731 7.3"_s);

        m_fixture->table().selectAll();
        WAIT_VERIFY(keep->text().contains(u'2') && !correct->isVisible());
        keep->click();
        WAIT_VERIFY(markedValues().isEmpty() && !keep->isVisible());
        for (qsizetype i = 0; i < ids.size(); ++i)
            QCOMPARE(unwrap(m_fixture->store->entry(ids[i])).fields.isConfirmed, i >= 2);
        driver().trigger("undoAction");
        WAIT_COMPARE(markedValues(), u"731 7.3"_s);
    }

    void correctsCurrencyOfSelectedEntriesOnly()
    {
        using testtrackers::quantity;
        const QList<RecordId> ids = showValues(u"EUR"_s, {quantity("5", "USD"), quantity("6", "USD")});
        driver().selectEntry(ids[1]);
        driver().trigger("correctUnitAction");
        QVERIFY(driver().dialog<UnitCorrectionDialog>());
        childNamed<QComboBox>(window(), "unitComboBox")->setCurrentText(u"EUR"_s);
        WindowDriver::click(*driver().dialog<UnitCorrectionDialog>(), "acceptButton");
        QCOMPARE(unwrap(m_fixture->store->entry(ids[0])).fields.value(u"value"_s), quantity("5", "USD"));
        QCOMPARE(unwrap(m_fixture->store->entry(ids[1])).fields.value(u"value"_s), quantity("6", "EUR"));
    }

    void conflictDialogStaysOpenUntilResolved()
    {
        const QPointer dialog = openConflictDialog();
        QVERIFY(dialog);
        const auto *message = dialog->findChild<InlineMessage *>();
        WindowDriver::click(*dialog, "keepServerButton");
        withFullDisk([dialog] { WindowDriver::click(*dialog, "saveButton"); });
        QCOMPARE(message->text(), m_diskFullText);
        WindowDriver::click(*dialog, "saveButton");
        QVERIFY(!message->text().contains(u"already")); // The user's own resolution is no outside change.
        WAIT_VERIFY(!dialog);
        QCOMPARE(storedValue(unwrap(m_fixture->store->entry(m_id)).fields).thousandths(), 3000);
    }

    void conflictDialogFollowsOutsideChanges()
    {
        const ConflictDialog *dialog = openConflictDialog();
        QVERIFY(dialog);
        const auto *message = dialog->findChild<InlineMessage *>();
        const auto *keepLocal = childNamed<QAbstractButton>(*dialog, "keepLocalButton");
        unwrap(m_fixture->store->resolveConflict({m_id, 2, fieldsWith(4), {}}));
        receiveConflict(3, 5);
        const QString changedText = message->text();
        QVERIFY(!changedText.isEmpty() && keepLocal->isEnabled());
        unwrap(m_fixture->store->resolveConflict({m_id, 3, fieldsWith(5), {}}));
        m_fixture->reload();
        QVERIFY(!message->text().isEmpty() && message->text() != changedText);
        QVERIFY(dialog->isVisible() && !keepLocal->isEnabled());
    }

    void retriesChangesWithOneCause()
    {
        unwrap(m_fixture->edit(m_id, fieldsWith(2)));
        unwrap(m_fixture->syncStore->recordRejected(m_fixture->lease(),
                                                    attemptOutcome(AttemptResult::Rejected, u"FORBIDDEN"_s)));
        Q_EMIT window().findChild<FailureSummary *>()->retryCauseRequested(u"FORBIDDEN"_s);
        QCOMPARE(unwrap(m_fixture->store->entry(m_id)).sync.state, SyncState::Pending);
    }

    void storesSettings()
    {
        driver().trigger("settingsAction");
        auto *dialog = driver().dialog<SettingsDialog>();
        Q_EMIT dialog->deviceSettingsChanged({Theme::System, u"ko"_s, false, true});
        const Preferences preferences(ProfilePaths(m_fixture->folder.path()));
        QCOMPARE(preferences.language(), u"ko"_s);
        QCOMPARE(preferences.windowState().value(u"notifies"_s), QVariant(false));
        QCOMPARE(preferences.windowState().value(u"keeps-running"_s), QVariant(true));
        Q_EMIT dialog->deviceSettingsChanged({Theme::Dark, u"ko"_s});
        QCOMPARE(preferences.theme(), Theme::Dark);
        Q_EMIT dialog->deviceSettingsChanged({});

        const auto save = [dialog] { Q_EMIT dialog->accountSettingsSaveRequested({.dayStartHour = 4}); };
        withFullDisk(save);
        QCOMPARE(dialog->findChild<InlineMessage *>()->text(), m_diskFullText);
        save();
        QCOMPARE(unwrap(m_fixture->store->settings()).dayStartHour, 4);
        QCOMPARE(window().state().calendar().dayStartHour(), 4);
    }

    void accountChangeDeletesDialog_data()
    {
        QTest::addColumn<QByteArray>("action");
        for (const char *action : {"edit", "changeLabel", "recentlyDeleted", "settings", "newTracker",
                                   "pasteEntries", "exportEntries", "report", "restore"})
            QTest::newRow(action) << QByteArray(action) + "Action";
    }

    void accountChangeDeletesDialog()
    {
        QFETCH(QByteArray, action);
        m_fixture->download();
        QGuiApplication::clipboard()->setText(u"2026-04-03\t5\n"_s);
        driver().selectEntry(m_id);
        driver().trigger(action.constData());
        const QPointer dialog = driver().dialog<QDialog>();
        QVERIFY(dialog);
        const QAccessible::Id id = QAccessible::uniqueId(QAccessible::queryAccessibleInterface(dialog));
        m_fixture->switchAccount();
        QVERIFY(!dialog->isVisible());
        WAIT_VERIFY(!dialog);
        QVERIFY(!QAccessible::accessibleInterface(id)); // A screen reader could access the deleted widget.
    }

    void pastePreviewsBeforeImporting()
    {
        m_fixture->download();
        m_fixture->table().setFocus();
        QGuiApplication::clipboard()->clear();
        QTest::keyClick(&m_fixture->table(), Qt::Key_V, Qt::ControlModifier);
        QVERIFY(!driver().dialog<ImportDialog>() && window().message().isVisible());
        QGuiApplication::clipboard()->setText(u"2026-04-03\t5\n"_s);
        QTest::keyClick(&m_fixture->table(), Qt::Key_V, Qt::ControlModifier);
        const auto *dialog = driver().dialog<ImportDialog>();
        QVERIFY(dialog);
        WAIT_VERIFY(childNamed<QPushButton>(*dialog, "importButton")->isEnabled());
        QCOMPARE(liveEntryCount(*m_fixture->store), 1);

        // Only a finished import is replaced by the next import.
        driver().trigger("pasteEntriesAction");
        driver().trigger("importEntriesAction");
        QCOMPARE(visibleChildren<QDialog>(window()).size(), 1);
        QCOMPARE(driver().dialog<ImportDialog>(), dialog);
        WindowDriver::click(*dialog, "importButton");
        WAIT_VERIFY(dialog->isFinished());
        QCOMPARE(liveEntryCount(*m_fixture->store), 2);
        driver().trigger("pasteEntriesAction");
        QVERIFY(!dialog->isVisible() && driver().dialog<ImportDialog>());
    }

    void importsDroppedFile()
    {
        m_fixture->download();
        QMimeData dragged;
        for (const auto &[url, isFile] :
             {std::pair("https://sync.example/a.csv", false), std::pair("file:///tmp/a.csv", true)}) {
            dragged.setUrls({QUrl(QString::fromLatin1(url))});
            // Newer Qt versions deprecate the QPoint overload, and Qt 6.4 has no other.
            const std::conditional_t<(QT_VERSION >= QT_VERSION_CHECK(6, 12, 0)), QPointF, QPoint> position;
            QDragEnterEvent enter(position, Qt::CopyAction, &dragged, Qt::LeftButton, Qt::NoModifier);
            QCoreApplication::sendEvent(&window(), &enter);
            QCOMPARE(enter.isAccepted(), isFile);
            QDropEvent drop({}, Qt::CopyAction, &dragged, Qt::LeftButton, Qt::NoModifier);
            QCoreApplication::sendEvent(&window(), &drop);
            QCOMPARE(driver().dialog<ImportDialog>() != nullptr, isFile);
        }
    }

    void exportsChosenScope_data()
    {
        QTest::addColumn<QByteArray>("button");
        QTest::addColumn<int>("count");
        QTest::newRow("selection") << QByteArray("exportSelectionButton") << 1;
        QTest::newRow("view") << QByteArray("exportViewButton") << 2;
        QTest::newRow("everything") << QByteArray("exportEverythingButton") << 3;
    }

    void exportsChosenScope()
    {
        QFETCH(QByteArray, button);
        QFETCH(int, count);
        const RecordId unsynced = m_fixture->add(2);
        m_fixture->add(3);
        m_fixture->reload();
        window().pages().activatePage({Destination::Page::NotSynced});
        WAIT_COMPARE(m_fixture->table().model()->rowCount(), 2);
        driver().selectEntry(unsynced);
        driver().trigger("exportEntriesAction");
        auto *dialog = driver().dialog<ExportScopeDialog>();
        QVERIFY(dialog);
        WindowDriver::click(*dialog, button.constData());
        dialog->accept();
        const QString path = m_fixture->folder.filePath(u"a.csv"_s);
        exportTo(path);
        QCOMPARE(window().message().text().section(u' ', 0, 0), QString::number(count));
        QVERIFY(window().message().text().contains(path));
        QCOMPARE(fileContents(path).count('\n'), count + 1);
    }

    void reportsFailedExport()
    {
        driver().trigger("exportEntriesAction");
        exportTo(u"/no/such/a.csv"_s);
        QVERIFY(!window().message().text().contains(u"exported"));
    }

    void stoppedExportShowsNoError()
    {
        const QString path = m_fixture->folder.filePath(u"a.csv"_s);
        auto *jobs = m_fixture->application->workspace().importExport().findChild<JobQueue *>();
        driver().trigger("exportEntriesAction");
        auto *chooser = driver().dialog<QFileDialog>();
        QVERIFY(jobs && chooser);

        // Occupy the queue, so that the export cannot finish before it is stopped.
        QSemaphore started;
        QSemaphore stopped;
        jobs->run(
            [&](const Progress &) -> Result<void> {
                started.release();
                stopped.acquire();
                return {};
            },
            [](const Result<void> &, bool) {});
        started.acquire();
        Q_EMIT chooser->fileSelected(path);
        chooser->close();
        if (auto *progress = window().findChild<QProgressDialog *>())
            Q_EMIT progress->canceled();
        stopped.release();
        jobs->waitAndFinishAll();

        QVERIFY(!jobs->isBusy());
        QVERIFY(!QFile::exists(path));
        QVERIFY2(!window().message().isVisible(), qPrintable(window().message().text()));
    }

private:
    /// Opens a new tracker in \p unit whose entries have \p values, oldest first. Returns their ids.
    QList<RecordId> showValues(const QString &unit, const QList<Quantity> &values)
    {
        Tracker tracker = testtrackers::simple("Test");
        tracker.fields.first().unit = unit;
        unwrap(m_fixture->store->saveTracker(tracker));
        QList<RecordId> ids;
        for (const Quantity &value : values)
            ids += m_fixture->add({tracker.id,
                                   withLocalOffset(systemClock().now() + Milliseconds(ids.size())),
                                   {{u"value"_s, value}}});
        m_fixture->reload();
        [&] { WAIT_VERIFY(window().state().trackers().forId(tracker.id).stored.record); }();
        window().pages().activatePage(Destination::forTracker(tracker.id));
        return ids;
    }

    /// Presses F2 in the row of the entry \p id, and types \p text. Returns the line edit, or null.
    QLineEdit *editInRow(const RecordId &id, const QString &text) const
    {
        driver().selectEntry(id);
        m_fixture->table().setFocus();
        QTest::keyClick(&m_fixture->table(), Qt::Key_F2);
        auto *edit = window().findChild<QLineEdit *>(u"rowValueEdit"_s);
        if (edit)
            QTest::keyClicks(edit, text);
        return edit;
    }

    MainWindow &window() const { return m_fixture->window(); }
    WindowDriver driver() const { return m_fixture->driver(); }

    static void withFullDisk(const std::function<void()> &action)
    {
        const FullDisk fullDisk;
        action();
    }

    /// Makes the server reject the pending change, because it has \p value in \p version.
    void receiveConflict(qint64 version, qint64 value) const
    {
        unwrap(m_fixture->syncStore->recordConflict(m_fixture->lease(),
                                                    attemptOutcome(AttemptResult::Conflict),
                                                    makeServerState(version, fieldsWith(value))));
        m_fixture->reload();
    }

    ConflictDialog *openConflictDialog() const
    {
        unwrap(m_fixture->edit(m_id, fieldsWith(2)));
        receiveConflict(2, 3);
        driver().selectEntry(m_id);
        driver().trigger("resolveConflictAction");
        return driver().dialog<ConflictDialog>();
    }

    /// Chooses \p path in the open file dialog, and waits for the result of the export.
    void exportTo(const QString &path) const
    {
        auto *chooser = driver().dialog<QFileDialog>();
        QVERIFY(chooser);
        Q_EMIT chooser->fileSelected(path); // The file dialog may be native and have no widgets.
        chooser->close();
        WAIT_VERIFY(window().message().isVisible());
    }

    const QString m_diskFullText = errorText({ErrorKind::DiskFull, {}});
    std::unique_ptr<ApplicationFixture> m_fixture;
    RecordId m_id;
};

DAYBOOK_TEST(TestWorkspace)

} // namespace daybook::tst_workspace

#include "tst_workspace.moc"
