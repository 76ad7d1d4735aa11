#include "ui/mainwindow/mainwindow.h"

#include "tests/support/testing.h"
#include "tests/ui/windowfixture.h"
#include "ui/account/signindialog.h"
#include "ui/details/syncdetailspanel.h"
#include "ui/diagnostics/diagnosticsdialog.h"
#include "ui/editor/entryeditdialog.h"
#include "ui/editor/quickentrybar.h"
#include "ui/entries/filterbar.h"
#include "ui/mainwindow/mainwindowactions.h"
#include "ui/networklab/faultbanner.h"
#include "ui/networklab/faulttext.h"
#include "ui/networklab/networklabdialog.h"
#include "ui/presentation/errortext.h"
#include "ui/widgets/inlinemessage.h"

#include <QLabel>
#include <QPointer>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QToolButton>

#include <algorithm>

namespace daybook::tst_mainwindow {

using namespace std::chrono_literals;

class TestMainWindow : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { WindowFixture::prepare(); }

    void init() { open(1000); }
    void cleanup() { m_fixture.reset(); }

    void addsByKeyboardAlone()
    {
        QSignalSpy added(&window(), &MainWindow::addEntryRequested);
        QVERIFY(value().hasFocus());
        QTest::keyClicks(&value(), QStringLiteral("72.5"));
        QTest::keyClick(&value(), Qt::Key_Return);
        QCOMPARE(added.size(), 1);
        QCOMPARE(added.first().first().value<EntryFields>().value.thousandths(), 72'500);

        window().requestFailed({ErrorKind::DiskFull, {}});
        auto *error = window().findChild<QuickEntry *>()->findChild<MessageLine *>();
        QVERIFY(error->isVisible());
        QCOMPARE(value().text(), QStringLiteral("72.5"));
        QTest::keyClick(&value(), Qt::Key_Return);
        window().entryAdded(ClientEntryId(QUuid::createUuid()));
        QVERIFY(!error->isVisible());
        QCOMPARE(value().text(), QString());
        QVERIFY(value().hasFocus());
    }

    void editsByKeyAndDoubleClick_data()
    {
        QTest::addColumn<int>("key");
        QTest::newRow("F2") << int(Qt::Key_F2);
        QTest::newRow("Enter") << int(Qt::Key_Return);
        QTest::newRow("double click") << 0;
    }

    void editsByKeyAndDoubleClick()
    {
        QFETCH(int, key);
        QSignalSpy edited(&window(), &MainWindow::editEntryRequested);
        m_fixture->select(3);
        if (key != 0) {
            QTest::keyClick(&table(), Qt::Key(key));
        } else {
            const QPoint cell = table().visualRect(table().currentIndex()).center();
            QTest::mouseClick(table().viewport(), Qt::LeftButton, {}, cell);
            QTest::mouseDClick(table().viewport(), Qt::LeftButton, {}, cell);
        }
        QPointer<EntryEditor> editor = window().findChild<EntryEditor *>();
        QVERIFY(editor);
        QVERIFY(editor->entryId() == SyntheticEntries::idOf(3));
        editor->findChild<QLineEdit *>()->setText(QStringLiteral("9"));
        editor->findChild<QDialogButtonBox *>()->button(QDialogButtonBox::Save)->click();
        QCOMPARE(edited.size(), 1);
        QCOMPARE(edited.first().first().value<EntryEdit>().fields.value.thousandths(), 9000);

        window().requestFailed({ErrorKind::NotFound, {}});
        QVERIFY(editor->findChild<MessageLine *>()->isVisible());
        QCOMPARE(editor->findChild<QLineEdit *>()->text(), QStringLiteral("9"));
        window().entryEdited(SyntheticEntries::idOf(3));
        WAIT_VERIFY(!editor);
    }

    void deletesOnlyWhenConfirmed()
    {
        QSignalSpy deleted(&window(), &MainWindow::deleteEntriesRequested);
        m_fixture->select(1);
        QTest::keyClick(&table(), Qt::Key_Down, Qt::ShiftModifier);
        QTest::keyClick(&table(), Qt::Key_Delete);
        m_fixture->answer(QDialogButtonBox::RejectRole);
        QCOMPARE(deleted.size(), 0);
        QTest::keyClick(&table(), Qt::Key_Delete);
        QVERIFY(m_fixture->question()->text().contains(u'2'));
        m_fixture->answer(QDialogButtonBox::AcceptRole);
        QCOMPARE(deleted.size(), 1);
        const auto ids = deleted.first().first().value<QList<ClientEntryId>>();
        QVERIFY(ids == (QList{SyntheticEntries::idOf(1), SyntheticEntries::idOf(2)}));
    }

    /// So that the next key has an entry.
    void theNextOneIsSelectedAfterADeletion()
    {
        auto &source = static_cast<SyntheticEntries &>(*m_fixture->source);
        connect(&window(), &MainWindow::deleteEntriesRequested, &window(),
                [&](const QList<ClientEntryId> &ids) {
                    source.remove(ids.first());
                    m_fixture->model.entriesChanged(ids);
                });
        m_fixture->select(1);
        QTest::keyClick(&table(), Qt::Key_Delete);
        m_fixture->answer(QDialogButtonBox::AcceptRole);
        QCOMPARE(table().selectedCount(), 1);
        QCOMPARE(table().selectedEntries().first().id, SyntheticEntries::idOf(2));
        QCOMPARE(m_fixture->explained, std::optional(SyntheticEntries::idOf(2)));
    }

    void deleteInAFieldDeletesACharacter()
    {
        m_fixture->select(1);
        value().setFocus();
        value().setText(QStringLiteral("12"));
        value().setCursorPosition(0);
        QTest::keyClick(&value(), Qt::Key_Delete);
        QCOMPARE(value().text(), QStringLiteral("2"));
        QVERIFY(!m_fixture->question());
    }

    void tooManyAreNotDeletedAtOnce()
    {
        open(20'000);
        WAIT_COMPARE(m_fixture->model.rowCount(), 20'000);
        table().setFocus();
        table().selectAll();
        QTest::keyClick(&table(), Qt::Key_Delete);
        QVERIFY(!m_fixture->question());
        QVERIFY(message()->isVisible());
        QVERIFY(message()->text().contains(QStringLiteral("20,000")));
    }

    void undoSaysWhatItWouldDo()
    {
        QSignalSpy undone(&window(), &MainWindow::undoRequested);
        QSignalSpy redone(&window(), &MainWindow::redoRequested);
        const QAction &undo = m_fixture->action("undoAction");
        const QAction &redo = m_fixture->action("redoAction");
        QVERIFY(!undo.isEnabled() && !redo.isEnabled());
        QCOMPARE(undo.text(), undoText({}));
        QCOMPARE(redo.text(), redoText({}));
        WindowFacts facts = WindowFixture::signedIn();
        facts.undo = {IntentKind::Delete, IntentKind::Edit};
        window().setFacts(facts);
        QVERIFY(undo.isEnabled() && redo.isEnabled());
        QCOMPARE(undo.text(), undoText(IntentKind::Delete));
        QCOMPARE(redo.text(), redoText(IntentKind::Edit));
        table().setFocus();
        QTest::keyClick(&table(), Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(undone.size(), 1);
        QTest::keyClick(&table(), Qt::Key_Z, Qt::ControlModifier | Qt::ShiftModifier);
        QCOMPARE(redone.size(), 1);
        facts.undo = {IntentKind::Add, {}};
        window().setFacts(facts);
        QVERIFY(undo.isEnabled() && !redo.isEnabled());
        QCOMPARE(undo.text(), undoText(IntentKind::Add));
        QCOMPARE(redo.text(), redoText({}));
    }

    void undoAndRedoTextsAreDistinct()
    {
        QStringList texts{undoText({}), redoText({})};
        for (const auto kind : {IntentKind::Add, IntentKind::Edit, IntentKind::Delete, IntentKind::Import})
            texts << undoText(kind) << redoText(kind);
        QCOMPARE(texts.removeDuplicates(), 0);
    }

    void aFieldUndoesItsOwnTypingFirst()
    {
        QSignalSpy undone(&window(), &MainWindow::undoRequested);
        WindowFacts facts = WindowFixture::signedIn();
        facts.undo.undo = IntentKind::Add;
        window().setFacts(facts);
        QTest::keyClicks(&value(), QStringLiteral("7"));
        QTest::keyClick(&value(), Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(value().text(), QString());
        QCOMPARE(undone.size(), 0);
        QTest::keyClicks(&value(), QStringLiteral("7"));
        window().entryAdded(ClientEntryId(QUuid::createUuid()));
        QTest::keyClick(&value(), Qt::Key_Z, Qt::ControlModifier); // of what was saved, not of the field
        QCOMPARE(value().text(), QString());
        QCOMPARE(undone.size(), 1);
    }

    void backgroundChangesTakeNothingAway()
    {
        WAIT_COMPARE(m_fixture->model.rowCount(), 1000);
        m_fixture->select(500);
        table().scrollTo(table().currentIndex(), QAbstractItemView::PositionAtTop);
        const int seenAt = table().visualRect(table().currentIndex()).top();
        value().setFocus();
        const QString typed = QStringLiteral("7212");
        for (int i = 0; i < 200; ++i) {
            if (i % 50 == 0)
                QTest::keyClicks(&value(), typed.mid(i / 50, 1));
            Entry changed = SyntheticEntries::entry(i % 2 == 0 ? 0 : 500);
            if (i % 2 == 0) {
                changed.id = ClientEntryId(QUuid::createUuid());
                changed.fields.recordedAt.instant += std::chrono::minutes(i + 1);
            }
            changed.sync.state = i % 4 < 2 ? SyncState::Sending : SyncState::Synced;
            m_fixture->change(static_cast<SyntheticEntries &>(*m_fixture->source), changed);
            WindowFacts facts = WindowFixture::signedIn();
            facts.busy = i % 2 == 0;
            facts.entries.notSynced = 200 - i;
            facts.problem = i % 3 == 0 ? QStringLiteral("NO_REPLY") : QString();
            window().setFacts(facts);
            window().setCategories({QStringLiteral("c%1").arg(i)});
        }
        QVERIFY(value().hasFocus());
        QCOMPARE(value().text(), typed);
        QCOMPARE(table().currentIndex().row(), 600);
        QVERIFY(table().selectionModel()->isRowSelected(600));
        QCOMPARE(table().visualRect(table().currentIndex()).top(), seenAt);
    }

    void faultsAreMarkedAndEndedWithOneClick()
    {
        QSignalSpy asked(&window(), &MainWindow::faultsRequested);
        auto *mark = window().findChild<FaultMark *>();
        QVERIFY(!mark->isVisible());
        WindowFacts facts = WindowFixture::signedIn();
        facts.faults = {QStringLiteral("lose-reply,times=1"), QStringLiteral("latency=500")};
        window().setFacts(facts);
        QVERIFY(mark->isVisible());
        for (const QString &fault : std::as_const(facts.faults))
            QVERIFY(mark->findChild<QLabel *>()->text().contains(faultWords(fault)));
        mark->findChild<QToolButton *>()->click();
        QCOMPARE(asked.size(), 1);
        QCOMPARE(asked.first().first().toStringList(), QStringList());
        QVERIFY(mark->isVisible()); // until it is so
        window().setFacts(WindowFixture::signedIn());
        QVERIFY(!mark->isVisible());
    }

    void theLabIsToldAndAsks()
    {
        QSignalSpy faults(&window(), &MainWindow::faultsRequested);
        QSignalSpy offline(&window(), &MainWindow::workOfflineRequested);
        QTest::keyClick(&window(), Qt::Key_L, Qt::ControlModifier | Qt::ShiftModifier);
        NetworkLab &lab = window().networkLab();
        QVERIFY(lab.isVisible() && !lab.isModal());
        Q_EMIT lab.faultsRequested({QStringLiteral("html")});
        Q_EMIT lab.workOfflineRequested(true);
        QCOMPARE(faults.size(), 1);
        QCOMPARE(offline.size(), 1);
    }

    void diagnosticsAreNotInTheWay()
    {
        QTest::keyClick(&window(), Qt::Key_D, Qt::ControlModifier | Qt::ShiftModifier);
        QVERIFY(window().diagnostics().isVisible() && !window().diagnostics().isModal());
    }

    void aThemeIsAskedForAndMarked()
    {
        QSignalSpy chosen(&window(), &MainWindow::themeChosen);
        QVERIFY(m_fixture->action("systemThemeAction").isChecked());
        m_fixture->action("darkThemeAction").trigger();
        QCOMPARE(chosen.value(0).value(0).value<Theme>(), Theme::Dark);
        window().setTheme(Theme::Light);
        QVERIFY(m_fixture->action("lightThemeAction").isChecked());
        QCOMPARE(chosen.size(), 1); // being told is not asking
    }

    void aLanguageIsAskedForAndPromised()
    {
        QSignalSpy chosen(&window(), &MainWindow::languageChosen);
        m_fixture->action("koreanLanguageAction").trigger();
        QCOMPARE(chosen.value(0).value(0).value<Language>(), Language::Korean);
        QCOMPARE(m_fixture->question()->text(), nextStartText(Language::Korean));
        window().setLanguage(Language::English);
        QVERIFY(m_fixture->action("englishLanguageAction").isChecked());
    }

    void anotherAccountDropsWhatBelongsToTheFormer()
    {
        m_fixture->select(4);
        QTest::keyClick(&table(), Qt::Key_F2);
        QVERIFY(window().findChild<EntryEditor *>());
        window().syncFailed({ErrorKind::DiskFull, {}});
        auto *search = window().findChild<FilterBar *>()->findChild<QLineEdit *>();
        search->setText(QStringLiteral("note"));
        window().findChild<FilterBar *>()->setSync(EntryFilter::Sync::NeedsAttention);

        SyntheticEntries other(3);
        EntryTableModel model(other, m_fixture->clock);
        window().setEntryModel(&model);
        WAIT_VERIFY(!window().findChild<EntryEditor *>());
        QCOMPARE(table().model()->rowCount(), 3);
        QCOMPARE(table().selectedCount(), 0);
        QVERIFY(!m_fixture->explained);
        QVERIFY(
            !window().findChild<WhyPanel *>()->detailsText().contains(SyntheticEntries::idOf(4).toString()));
        QVERIFY(!message()->isVisible());
        QCOMPARE(search->text(), QString());
        QVERIFY(model.filter() == EntryFilter());
        QVERIFY(m_fixture->action("allFilterAction").isChecked());
        window().setEntryModel(nullptr);
        QCOMPARE(table().model()->rowCount(), 0);
    }

    /// What is typed goes to the account it was typed for, or, before the first sign-in, along with the
    /// person.
    void whatIsTypedStaysWithItsAccount()
    {
        window().setFacts({}); // nobody is signed in
        value().setText(QStringLiteral("72"));
        window().setEntryModel(&m_fixture->model);
        QCOMPARE(value().text(), QStringLiteral("72"));
        window().setFacts(WindowFixture::signedIn());
        window().setEntryModel(nullptr);
        QCOMPARE(value().text(), QString());
    }

    void syncActionsFollowTheFacts()
    {
        QSignalSpy syncs(&window(), &MainWindow::syncNowRequested);
        QSignalSpy offline(&window(), &MainWindow::workOfflineRequested);
        window().setFacts({});
        QTest::keyClick(&window(), Qt::Key_F5);
        QCOMPARE(syncs.size(), 0); // no account, nothing to sync with
        window().setFacts(WindowFixture::signedIn());
        QTest::keyClick(&window(), Qt::Key_F5);
        QCOMPARE(syncs.size(), 1);
        QTest::keyClick(&window(), Qt::Key_O, Qt::ControlModifier | Qt::ShiftModifier);
        QCOMPARE(offline.value(0).value(0).toBool(), true);
        WindowFacts facts = WindowFixture::signedIn();
        facts.connection = WindowFacts::Connection::WorkingOffline;
        window().setFacts(facts);
        QCOMPARE(offline.size(), 1); // being told is not asking
        facts.connection = WindowFacts::Connection::SignInAgain;
        window().setFacts(facts);
        QTest::keyClick(&window(), Qt::Key_F5);
        QCOMPARE(syncs.size(), 1);
        const QPointer<SignInDialog> dialog = window().findChild<SignInDialog *>(); // what is missing for it
        QVERIFY(dialog);
        dialog->reject();
        WAIT_VERIFY(!dialog);
        m_fixture->activate();
        facts.connection = WindowFacts::Connection::WorkingOffline;
        window().setFacts(facts);
        QVERIFY(m_fixture->action("workOfflineAction").isChecked());
        table().setFocus();
        QTest::keyClick(&window(), Qt::Key_N, Qt::ControlModifier);
        QVERIFY(value().hasFocus());
    }

    void otherFailuresAreShownInTheWindow()
    {
        window().requestFailed({ErrorKind::StoreBusy, {}});
        QVERIFY(message()->isVisible());
        QVERIFY(!QApplication::activeModalWidget());
        m_fixture->action("whyAction").trigger(); // it was about what was done last
        QVERIFY(!message()->isVisible());
        window().syncFailed({ErrorKind::DiskFull, {}});
        QCOMPARE(message()->text(), serviceErrorText({ErrorKind::DiskFull, {}}));
        WindowFacts facts = WindowFixture::signedIn();
        facts.connection = WindowFacts::Connection::Paused;
        window().setFacts(facts);
        m_fixture->action("whyAction").trigger();
        QVERIFY(message()->isVisible());
        window().setFacts(WindowFixture::signedIn()); // it goes on
        QVERIFY(!message()->isVisible());
    }

    /// As after *Retry now* where only what needs attention is listed.
    void theKeyboardStaysWithTheListWhereItsEntryLeaves()
    {
        m_fixture->select(4);
        auto *panel = window().findChild<WhyPanel *>();
        const auto buttons = panel->findChildren<QPushButton *>();
        const auto copy = std::find_if(buttons.begin(), buttons.end(),
                                       [](const QPushButton *button) { return button->isVisible(); });
        QVERIFY(copy != buttons.end());
        (*copy)->setFocus();
        window().setDetails({});
        QVERIFY(table().hasFocus());
    }

private:
    void open(int entries)
    {
        m_fixture.reset();
        m_fixture = std::make_unique<WindowFixture>(std::make_unique<SyntheticEntries>(entries));
    }

    MainWindow &window() const { return m_fixture->window; }
    EntryTable &table() const { return m_fixture->table(); }
    QLineEdit &value() const { return m_fixture->value(); }
    MessageLine *message() const
    {
        return window().centralWidget()->findChild<MessageLine *>({}, Qt::FindDirectChildrenOnly);
    }

    std::unique_ptr<WindowFixture> m_fixture;
};

DAYBOOK_TEST(TestMainWindow)

} // namespace daybook::tst_mainwindow

#include "tst_mainwindow.moc"
