#include "models/items/entrycolumns.h"
#include "tests/support/testing.h"
#include "tests/ui/windowfixture.h"
#include "ui/diagnostics/diagnosticsdialog.h"
#include "ui/importexport/importexportcontroller.h"
#include "ui/mainwindow/syncstatusbar.h"
#include "ui/mainwindow/trayicon.h"
#include "ui/presentation/entrytext.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QLabel>
#include <QMenu>
#include <QSignalSpy>

namespace daybook::tst_desktopintegration {

using Columns = EntryTableModel::Column;

/// The window as one program among others: how it comes back, what it tells from afar, what it gives to
/// others and takes from them.
class TestDesktop : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { WindowFixture::prepare(); }
    void init() { open(); }
    void cleanup() { m_fixture.reset(); }

    void comesBackAsItWasArranged()
    {
        QHeaderView *header = table().horizontalHeader();
        header->moveSection(header->visualIndex(Columns::Note), 0);
        header->resizeSection(Columns::Category, 77);
        for (QAction *action : childNamed<QMenu>(window(), "columnsMenu")->actions()) {
            if (action->isCheckable() && action->data().toInt() == Columns::Day)
                action->trigger();
        }
        m_fixture->action("whyAction").trigger();
        window().resize(770, 500);
        const QVariantMap arrangement = window().arrangement();
        open();
        QVERIFY(m_fixture->action("whyAction").isChecked());
        window().setArrangement(arrangement);
        window().setEntryModel(nullptr); // another account, with columns of its own
        window().setEntryModel(&m_fixture->model);
        header = table().horizontalHeader();
        QCOMPARE(window().size(), QSize(770, 500));
        QCOMPARE(header->visualIndex(Columns::Note), 0);
        QCOMPARE(header->sectionSize(Columns::Category), 77);
        QVERIFY(table().isColumnHidden(Columns::Day) && !table().isColumnHidden(Columns::Time));
        QVERIFY(!m_fixture->action("whyAction").isChecked());
        QCOMPARE(window().arrangement().value(QStringLiteral("columns")),
                 arrangement.value(QStringLiteral("columns")));
    }

    void columnsMoveByKeyboard()
    {
        const QHeaderView *header = table().horizontalHeader();
        const int place = header->visualIndex(Columns::Note);
        const auto mnemonicOf = [this](const char *menu) {
            return QKeySequence::mnemonic(childNamed<QMenu>(window(), menu)->title())[0].key();
        };
        QTest::keyClick(&window(), mnemonicOf("viewMenu"), Qt::AltModifier);
        for (const Qt::Key key : {mnemonicOf("columnsMenu"), mnemonicOf("moveLeftMenu")}) {
            QVERIFY(QApplication::activePopupWidget());
            QTest::keyClick(QApplication::activePopupWidget(), key);
        }
        auto *columns = qobject_cast<QMenu *>(QApplication::activePopupWidget());
        QVERIFY(columns);
        while (columns->activeAction()->text() != columnTitle(Columns::Note))
            QTest::keyClick(columns, Qt::Key_Down);
        QTest::keyClick(columns, Qt::Key_Return);
        QCOMPARE(header->visualIndex(Columns::Note), place - 1);
        QVERIFY(!QApplication::activePopupWidget());
    }

    void fitsOnASmallerScreen()
    {
        window().setGeometry(3000, 2000, 5000, 4000);
        const QVariantMap arrangement = window().arrangement();
        open();
        window().setArrangement(arrangement);
        QVERIFY(window().screen()->availableGeometry().contains(window().geometry()));
    }

    void aSecondStartBringsItUpAsItWas()
    {
        window().setWindowState(Qt::WindowMaximized | Qt::WindowMinimized);
        window().bringUp();
        QVERIFY(window().isVisible() && window().isMaximized() && !window().isMinimized());
        window().hide();
        window().bringUp();
        QVERIFY(window().isVisible() && window().isMaximized());
    }

    void whatMakesNoSenseChangesNothing_data()
    {
        QTest::addColumn<QVariant>("columns");
        QTest::newRow("text") << QVariant(QStringLiteral("?"));
        QTest::newRow("too few") << QVariant(QStringList{QStringLiteral("1 0 0")});
        QTest::newRow("one twice") << QVariant(QStringList(6, QStringLiteral("1 0 0")));
        QTest::newRow("none such") << QVariant(QStringList(6, QStringLiteral("77 0 0")));
        QTest::newRow("no numbers") << QVariant(QStringList(6, QString()));
    }

    void whatMakesNoSenseChangesNothing()
    {
        QFETCH(QVariant, columns);
        window().resize(700, 500);
        const QVariantMap before = window().arrangement();
        window().setArrangement({{QStringLiteral("columns"), columns},
                                 {QStringLiteral("place"), QByteArray("?")},
                                 {QStringLiteral("why-share"), QStringLiteral("?")}});
        QCOMPARE(window().arrangement(), before);
    }

    void tellsEachCauseOnceWhileNobodyLooks()
    {
        QSignalSpy told(&window(), &MainWindow::noticeChanged);
        WindowFacts facts = WindowFixture::signedIn();
        facts.queue.permanentFailed = 1;
        window().setFacts(facts); // is seen
        QCOMPARE(told.size(), 0);
        lookAway();
        for (const int conflicts : {1, 2, 3}) {
            facts.queue.conflict = conflicts;
            facts.queue.pending = conflicts; // ordinary syncing
            window().setFacts(facts);
        }
        QCOMPARE(told.size(), 1);
        QCOMPARE(told.first().first().value<Notice>(), Notice::Conflict);
        facts.connection = WindowFacts::Connection::SignInAgain;
        window().setFacts(facts);
        QCOMPARE(told.size(), 2);
        facts.queue.conflict = 0;
        window().setFacts(facts);
        QCOMPARE(told.size(), 3);
        QVERIFY(told.last().first().value<Notice>() == Notice::Conflict && told.last()[1] == QString());

        window().diagnostics().show(); // whoever looks needs no notice
        window().diagnostics().activateWindow();
        WAIT_COMPARE(told.size(), 4);
        QVERIFY(told.last().first().value<Notice>() == Notice::SignInAgain && told.last()[1] == QString());
        m_fixture->action("notifyAction").trigger();
        lookAway();
        facts.queue.conflict = 1;
        window().setFacts(facts);
        QCOMPARE(told.size(), 4);
    }

    void theTraySaysItInWords()
    {
        WindowFacts facts = WindowFixture::signedIn();
        const auto *icon = window().findChild<TrayIcon *>();
        const auto says = [&] {
            window().setFacts(facts);
            return icon->text().split(QLatin1Char('\n')).mid(1);
        };
        const auto status = [this](const char *name) {
            return childNamed<QLabel>(*window().findChild<FactsBar *>(), name)->text();
        };
        const QStringList synced = says();
        QCOMPARE(synced.size(), 2);
        QCOMPARE(synced.first(), status("connectionLabel"));
        facts.queue.pending = 2;
        const QStringList pending = says();
        QCOMPARE(pending, (QStringList{synced.first(), status("queueLabel")}));
        QVERIFY(pending.last().contains(u'2') && pending.last() != synced.last());
        facts.connection = WindowFacts::Connection::SignInAgain;
        facts.queue = {};
        facts.queue.conflict = facts.entries.conflicts = 1;
        const QStringList expired = says();
        QCOMPARE(expired, (QStringList{status("connectionLabel"), status("attentionLabel")}));
        QVERIFY(expired.first() != synced.first() && expired.last().contains(u'1'));
    }

    /// There is no tray here: keeping on in it would leave no way back.
    void closedWithoutATrayIsTheEnd()
    {
        QSignalSpy closed(&window(), &MainWindow::closed);
        QSignalSpy arranged(&window(), &MainWindow::arranged);
        m_fixture->action("keepRunningAction").setChecked(true);
        window().close();
        QVERIFY(closed.size() == 1 && arranged.size() == 1 && !window().isVisible());
    }

    void copiesRowsForASpreadsheet()
    {
        Entry entry = SyntheticEntries::entry(1);
        entry.fields = {*DecimalValue::fromThousandths(72'500),
                        {fromEpochMilliseconds(1'780'000'020'000), {}},
                        QStringLiteral("Weight"),
                        QStringLiteral("two\nlines, \"quoted\"")};
        m_fixture->change(static_cast<ListedEntries &>(*m_fixture->source), entry);
        entry.id = SyntheticEntries::idOf(2);
        entry.fields.recordedAt.utcOffset = std::chrono::hours(9);
        entry.fields.note = QStringLiteral("=1+1");
        m_fixture->change(static_cast<ListedEntries &>(*m_fixture->source), entry);
        WAIT_COMPARE(table().model()->rowCount(), 2);
        table().setFocus();
        QTest::keyClick(&table(), Qt::Key_A, Qt::ControlModifier);
        QTest::keyClick(&table(), Qt::Key_C, Qt::ControlModifier);
        const QStringList rows = QGuiApplication::clipboard()->text().split(QStringLiteral("\r\n"));
        QCOMPARE(rows.size(), 4);
        QCOMPARE(rows[0].split(u'\t'),
                 (QStringList{fieldName(EntryField::RecordedAt), fieldName(EntryField::Value),
                              fieldName(EntryField::Category), fieldName(EntryField::Note)}));
        QVERIFY(
            rows.contains(QStringLiteral("2026-05-28 20:27\t72.5\tWeight\t\"two\nlines, \"\"quoted\"\"\"")));
        QVERIFY(rows.contains(QStringLiteral("2026-05-29T05:27:00+09:00\t72.5\tWeight\t'=1+1")));
    }

    void pastedRowsAreLookedThroughFirst()
    {
        QSignalSpy asked(&window().files(), &FileDialogs::importRequested);
        QGuiApplication::clipboard()->setText(QStringLiteral("2026-04-03\t5\n"));
        table().setFocus();
        QTest::keyClick(&table(), Qt::Key_V, Qt::ControlModifier);
        QCOMPARE(asked.size(), 1);
        const auto request = asked.first().first().value<ImportRequest>();
        QVERIFY(request.path.isEmpty() && !request.writes);
        QCOMPARE(request.text, "2026-04-03\t5\n");
        window().files().dismiss();
        QGuiApplication::clipboard()->clear();
        QTest::keyClick(&table(), Qt::Key_V, Qt::ControlModifier);
        QCOMPARE(asked.size(), 1);
    }

private:
    void open()
    {
        m_fixture.reset();
        m_fixture = std::make_unique<WindowFixture>(std::make_unique<ListedEntries>());
    }
    void lookAway()
    {
        window().diagnostics().hide();
        window().hide();
        QVERIFY(!QApplication::activeWindow());
    }
    MainWindow &window() const { return m_fixture->window; }
    EntryTable &table() const { return m_fixture->table(); }

    std::unique_ptr<WindowFixture> m_fixture;
};

DAYBOOK_TEST(TestDesktop)

} // namespace daybook::tst_desktopintegration

#include "tst_desktopintegration.moc"
