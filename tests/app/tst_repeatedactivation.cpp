#include "tests/app/keyboarddriver.h"
#include "tests/app/windowdriver.h"
#include "ui/pages/pagearea.h"
#include "ui/pages/periodselector.h"

#include <QTemporaryDir>

namespace daybook::tst_repeatedactivation {

using namespace Qt::StringLiterals;

/// Activates controls twice. The input goes to windows instead of widgets, as it does on a desktop.
///
/// The tracker Habit has a default value, so that any stray click or Enter in its form adds an entry.
class TestRepeatedActivation : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        qunsetenv("DBUS_SESSION_BUS_ADDRESS");           // Disables the keychain.
        QApplication::setDoubleClickInterval(3'600'000); // The speed of the machine must not matter.
        m_folder.emplace();
        qputenv("XDG_CONFIG_HOME", m_folder->path().toUtf8());
        m_application.emplace(ProfilePaths(m_folder->filePath(u"data"_s)));
        QVERIFY(m_application->start());
        window().resize(1280, 900);
    }

    void cleanup() { m_application.reset(); }

    void addsOneEntry_data()
    {
        QTest::addColumn<QByteArray>("name");
        QTest::addColumn<Qt::Key>("key");
        for (const char *name : {"cardAddButton", "quickEntrySaveButton"})
            addButtonRows(name);
        for (const char *name : {"cardInput", "quickEntryValueCheckBox", "quickEntryNote"})
            QTest::newRow(name) << QByteArray(name) << Qt::Key_Enter;
    }

    void addsOneEntry()
    {
        QFETCH(QByteArray, name);
        QFETCH(Qt::Key, key);
        createHabit();
        if (name.startsWith("card"))
            window().pages().activatePage({});
        activate(childNamed<QWidget>(window(), name), key, 2);
        QCOMPARE(entryCount(), 1);

        QApplication::setDoubleClickInterval(0); // The user has paused.
        activate(childNamed<QWidget>(window(), name), key, 1);
        QCOMPARE(entryCount(), 2);
    }

    void templateCreatesOnlyTracker_data()
    {
        QTest::addColumn<QByteArray>("name");
        QTest::addColumn<Qt::Key>("key");
        addButtonRows("habitTemplate");
    }

    void templateCreatesOnlyTracker()
    {
        QFETCH(QByteArray, name);
        QFETCH(Qt::Key, key);
        activate(childNamed<QWidget>(window(), name), key, 2);
        QCOMPARE(store().trackers()->listed().size(), 1);
        QCOMPARE(entryCount(), 0);
    }

    void secondActivationDoesNotReachWindowBehindDialog_data()
    {
        QTest::addColumn<QByteArray>("name");
        QTest::addColumn<Qt::Key>("key");
        for (const char *name : {"editTrackerAction", "renameTrackerAction", "settingsAction", "editAction",
                                 "changeLabelAction"})
            addButtonRows(name);
    }

    void secondActivationDoesNotReachWindowBehindDialog()
    {
        QFETCH(QByteArray, name);
        QFETCH(Qt::Key, key);
        createHabit();
        const WindowDriver driver(*m_application);
        WindowDriver::click(window(), "quickEntrySaveButton");
        driver.selectEntry(store().entryIds()->first());
        driver.trigger(name);
        const auto buttons = visibleChildren<QPushButton>(*activeWindow());
        activate(*std::ranges::find_if(buttons, &QPushButton::isDefault), key, 2);
        QVERIFY(!driver.dialog<QDialog>());
        QCOMPARE(entryCount(), 1);
    }

    void repeatedMnemonicAddsOneEntry()
    {
        createHabit();
        const auto *button = childNamed<QPushButton>(window(), "quickEntrySaveButton");
        for (int i = 0; i < 2; ++i) {
            QTest::keySequence(activeWindow()->windowHandle(), QKeySequence::mnemonic(button->text()));
            WAIT_VERIFY(!button->isDown());
        }
        QCOMPARE(entryCount(), 1);
    }

    void heldEnterAddsOneEntry()
    {
        createHabit();
        QApplication::setDoubleClickInterval(0);
        for (const bool isAutoRepeat : {false, true, true})
            QTest::simulateEvent(activeWindow()->windowHandle(), true, Qt::Key_Return, {}, {}, isAutoRepeat);
        QCOMPARE(entryCount(), 1);
    }

    void typedEntriesNeedNoPause()
    {
        createHabit();
        type("2\r2\r2\r");
        QCOMPARE(entryCount(), 3);
    }

    void secondEnterDoesNotConfirmUnusualValue()
    {
        WindowDriver::click(window(), "weightTemplate");
        type("72\r724\r\r");
        QCOMPARE(entryCount(), 1);
    }

    void navigationAndLineBreaksNeedNoPause()
    {
        createHabit();
        type("\r");
        const WindowDriver driver(*m_application);
        driver.selectEntry(store().entryIds()->first());
        driver.trigger("editAction");
        auto *note = childNamed<QPlainTextEdit>(*activeWindow(), "noteEdit");
        note->setFocus();
        type("a\r\rb");
        QCOMPARE(note->toPlainText(), u"a\n\nb"_s);
        activeWindow()->close();

        const auto *selector = window().findChild<PeriodSelector *>();
        const Period expected = selector->period().shifted(-2);
        activate(childNamed<QWidget>(window(), "previousPeriodButton"), mouse, 2);
        QCOMPARE(selector->period(), expected);
    }

private:
    static constexpr Qt::Key mouse = Qt::Key_unknown;

    static void addButtonRows(const char *name)
    {
        QTest::addRow("%s, mouse", name) << QByteArray(name) << mouse;
        QTest::addRow("%s, Enter", name) << QByteArray(name) << Qt::Key_Return;
        QTest::addRow("%s, Space", name) << QByteArray(name) << Qt::Key_Space;
    }

    MainWindow &window() { return m_application->window(); }
    EntryStore &store() { return m_application->session()->store(); }
    qsizetype entryCount() { return store().entryIds()->size(); }
    QWidget *activeWindow() { return KeyboardDriver(window()).focusWidget()->window(); }
    void createHabit() { WindowDriver::click(*activeWindow(), "countTemplate"); }

    void type(QByteArrayView text)
    {
        for (const char character : text)
            QTest::keyClick(activeWindow()->windowHandle(), character);
    }

    /// Clicks the position of \p widget or presses \p key there. Input after the first can reach other
    /// widgets.
    void activate(QWidget *widget, Qt::Key key, int count)
    {
        activeWindow();
        widget->setFocus();
        const QPoint position = widget->mapToGlobal(widget->rect().center());
        for (int i = 0; i < count; ++i) {
            QWindow *target = activeWindow()->windowHandle();
            if (key != mouse)
                QTest::keyClick(target, key);
            else if (target->geometry().contains(position)) // A modal dialog blocks other clicks.
                QTest::mouseClick(target, Qt::LeftButton, {}, target->mapFromGlobal(position));
        }
    }

    std::optional<QTemporaryDir> m_folder;
    std::optional<Application> m_application;
};

DAYBOOK_TEST(TestRepeatedActivation)

} // namespace daybook::tst_repeatedactivation

#include "tst_repeatedactivation.moc"
