#include "tests/support/testing.h"
#include "tests/ui/windowfixture.h"
#include "ui/conflict/conflictdialog.h"
#include "ui/conflict/wrappingradiobutton.h"
#include "ui/details/syncdetailspanel.h"
#include "ui/widgets/inlinemessage.h"

#include <QPointer>
#include <QSignalSpy>

namespace daybook::tst_entryactions {

/// What can be done with an entry, from wherever it is asked for.
class TestEntryCommands : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { WindowFixture::prepare(); }

    void init()
    {
        m_fixture = std::make_unique<WindowFixture>(std::make_unique<ListedEntries>());
        Entry entry = SyntheticEntries::entry(1);
        entry.sync = {SyncState::Conflict, QStringLiteral("VERSION_CONFLICT"), {}};
        entry.server = ServerState{QStringLiteral("s"), 4, entry.fields, false};
        entry.server->fields.note = QStringLiteral("theirs");
        put(entry);
        m_fixture->select(0);
    }
    void cleanup() { m_fixture.reset(); }

    void aConflictIsDecidedFromEverywhere_data()
    {
        using Way = std::function<void(WindowFixture &)>;
        QTest::addColumn<Way>("way");
        const auto press = [](Qt::Key key, Qt::KeyboardModifiers modifiers = {}) {
            return Way([key, modifiers](WindowFixture &f) { QTest::keyClick(&f.table(), key, modifiers); });
        };
        QTest::newRow("Enter") << press(Qt::Key_Return);
        QTest::newRow("F2") << press(Qt::Key_F2);
        QTest::newRow("its own keys") << press(Qt::Key_J, Qt::ControlModifier);
        QTest::newRow("menu") << Way([](WindowFixture &f) { f.action("decideAction").trigger(); });
        QTest::newRow("badge") << Way([](WindowFixture &f) {
            const QModelIndex badge = f.table().model()->index(0, EntryTableModel::Badge);
            QTest::mouseClick(f.table().viewport(), Qt::LeftButton, {}, f.table().visualRect(badge).center());
        });
        QTest::newRow("Why? panel") << Way([](WindowFixture &f) {
            childNamed<QAbstractButton>(*f.window.findChild<WhyPanel *>(), "resolveButton")->click();
        });
    }

    void aConflictIsDecidedFromEverywhere()
    {
        QFETCH(std::function<void(WindowFixture &)>, way);
        QSignalSpy decided(&window(), &MainWindow::decisionRequested);
        way(*m_fixture);
        const QPointer<ConflictDialog> dialog = window().findChild<ConflictDialog *>();
        QVERIFY(dialog);
        dialog->findChild<TextChoice *>()->click();
        const ConflictDecision decision{SyntheticEntries::idOf(1), 4, {}, {}};
        Q_EMIT dialog->decisionRequested(decision);
        QCOMPARE(decided.size(), 1);
        QCOMPARE(decided.first().first().value<ConflictDecision>(), decision);
        window().conflictDecided(SyntheticEntries::idOf(1));
        WAIT_VERIFY(!dialog);
    }

    void whatCannotBeDecidedStaysOpen()
    {
        m_fixture->action("decideAction").trigger();
        const QPointer<ConflictDialog> dialog = window().findChild<ConflictDialog *>();
        Q_EMIT dialog->decisionRequested({SyntheticEntries::idOf(1), 4, {}, {}});
        window().requestFailed({ErrorKind::DiskFull, {}});
        auto *message = dialog->findChild<MessageLine *>();
        QVERIFY(message->isVisible());
        QStringList texts{message->text()};
        // What others do meanwhile is shown at once.
        Entry entry = SyntheticEntries::entry(1);
        entry.sync = {SyncState::Conflict, QStringLiteral("VERSION_CONFLICT"), {}};
        entry.server = ServerState{QStringLiteral("s"), 5, entry.fields, false};
        put(entry);
        texts << message->text();
        QVERIFY(childNamed<QAbstractButton>(*dialog, "keepMineButton")->isEnabled());
        put(SyntheticEntries::entry(1));
        texts << message->text();
        QVERIFY(!childNamed<QAbstractButton>(*dialog, "keepMineButton")->isEnabled());
        QVERIFY(!texts.contains(QString()));
        QCOMPARE(texts.removeDuplicates(), 0);
        QVERIFY(dialog && dialog->isVisible());
    }

    void whatIsNotInConflictIsEdited()
    {
        QVERIFY(m_fixture->action("decideAction").isEnabled());
        put(SyntheticEntries::entry(1));
        QVERIFY(!m_fixture->action("decideAction").isEnabled());
        QTest::keyClick(&m_fixture->table(), Qt::Key_Return);
        QVERIFY(!window().findChild<ConflictDialog *>());
    }

private:
    MainWindow &window() { return m_fixture->window; }
    void put(const Entry &entry)
    {
        m_fixture->change(static_cast<ListedEntries &>(*m_fixture->source), entry);
    }

    std::unique_ptr<WindowFixture> m_fixture;
};

DAYBOOK_TEST(TestEntryCommands)

} // namespace daybook::tst_entryactions

#include "tst_entryactions.moc"
