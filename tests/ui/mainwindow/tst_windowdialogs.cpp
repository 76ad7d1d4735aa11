#include "sync/internal/widgets/inlinemessage.h"
#include "tests/support/testing.h"
#include "tests/ui/windowfixture.h"
#include "ui/account/accountprompts.h"
#include "ui/diagnostics/databaseerrordialog.h"
#include "ui/help/aboutdialog.h"
#include "ui/help/userguidewindow.h"

#include <QLabel>
#include <QPointer>
#include <QPushButton>
#include <QSignalSpy>

namespace daybook::tst_windowdialogs {

using OpenDialog = std::function<void(MainWindow &)>;

/// Tests how the main window opens and closes its dialogs.
class TestWindowDialogs : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { WindowFixture::initEnvironment(); }

    void init() { m_fixture = std::make_unique<WindowFixture>(std::make_unique<ListEntrySource>()); }
    void cleanup() { m_fixture.reset(); }

    void unpromptedDialogsIgnoreTyping_data()
    {
        QTest::addColumn<OpenDialog>("openDialog");
        const auto row = [](const char *name, const OpenDialog &openDialog) {
            QTest::newRow(name) << openDialog;
        };
        row("local entries", [](MainWindow &window) {
            openLocalEntriesPrompt(&window, {{}, 12}, failOnChoice, failOnChoice);
        });
        row("certificate", [](MainWindow &window) { openCertificatePrompt(&window, {}, failOnChoice, {}); });
        row("corrupt database", [](MainWindow &window) {
            auto *dialog =
                new DatabaseErrorDialog({ErrorKind::StoreCorrupt, {}}, QStringLiteral("/data"), &window);
            dialog->setAttribute(Qt::WA_DeleteOnClose);
            connect(dialog, &DatabaseErrorDialog::finished, dialog,
                    [dialog] { QCOMPARE(dialog->selectedAction(), DatabaseErrorDialog::Action::None); });
            dialog->open();
        });
    }

    /// These dialogs open without user action, possibly while the user is typing.
    void unpromptedDialogsIgnoreTyping()
    {
        QFETCH(const OpenDialog, openDialog);
        openDialog(window());
        const QPointer<QMessageBox> box = m_fixture->messageBox();
        QTest::keyClicks(box, QStringLiteral("72.4,abcdefghijklmnopqrstuvwxyz"));
        for (const QAbstractButton *button : box->buttons())
            QVERIFY(!button->isDown());
        QTest::keyClick(box, Qt::Key_Return);
        WAIT_VERIFY(!box);
    }

    void confirmsQuitWithUnsavedInput()
    {
        const QSignalSpy closedSpy(&window(), &MainWindow::closed);
        m_fixture->showTracker();
        auto *noteEdit = window().findChild<QLineEdit *>(QStringLiteral("quickEntryNote"));
        QTest::keyClicks(noteEdit, QStringLiteral("a long one"));
        QVERIFY(!window().close());
        QVERIFY(!confirmationDetails().isEmpty());
        m_fixture->messageBox()->reject();
        QVERIFY(closedSpy.isEmpty());
        noteEdit->clear();
        QVERIFY(window().close());
        QCOMPARE(closedSpy.size(), 1);
    }

    void opensHelpWindows()
    {
        QTest::keyClick(&window(), Qt::Key_F1);
        const auto *guide = window().findChild<UserGuideWindow *>();
        QVERIFY(guide && guide->isVisible() && !guide->isModal());
        m_fixture->action("aboutAction").trigger();
        QVERIFY(window().findChild<AboutDialog *>()->isVisible());
    }

private:
    static void failOnChoice() { QFAIL("Typing has made a choice"); }
    MainWindow &window() const { return m_fixture->window; }
    /// Returns the text that follows the first paragraph of the open confirmation.
    QString confirmationDetails() const
    {
        return m_fixture->messageBox()->text().section(QStringLiteral("\n\n"), 1);
    }

    std::unique_ptr<WindowFixture> m_fixture;
};

DAYBOOK_TEST(TestWindowDialogs)

} // namespace daybook::tst_windowdialogs

#include "tst_windowdialogs.moc"
