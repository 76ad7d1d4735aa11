#include "sync/internal/widgets/inlinemessage.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"
#include "tests/ui/windowfixture.h"
#include "ui/details/syncdetailspanel.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QPointer>
#include <QSignalSpy>

namespace daybook::tst_entryactions {

class TestEntryActions : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { WindowFixture::initEnvironment(); }

    void init()
    {
        m_fixture = std::make_unique<WindowFixture>(std::make_unique<ListEntrySource>());
        Entry entry = SyntheticEntrySource::entry(1);
        entry.sync = {SyncState::Conflict, QStringLiteral("VERSION_CONFLICT"), {}};
        entry.server = ServerState{4, entry.fields, false};
        entry.server->fields.set(QStringLiteral("note"), QStringLiteral("theirs"));
        put(entry);
        m_fixture->select(0);
    }
    void cleanup() { m_fixture.reset(); }

    void requestsConflictDialog_data()
    {
        using Trigger = std::function<void(WindowFixture &)>;
        QTest::addColumn<Trigger>("trigger");
        const auto press = [](Qt::Key key, Qt::KeyboardModifiers modifiers = {}) {
            return Trigger([key, modifiers](WindowFixture &fixture) {
                QTest::keyClick(&fixture.table(), key, modifiers);
            });
        };
        QTest::newRow("Enter") << press(Qt::Key_Return);
        QTest::newRow("F2") << press(Qt::Key_F2);
        QTest::newRow("shortcut") << press(Qt::Key_J, Qt::ControlModifier);
        QTest::newRow("menu") << Trigger(
            [](WindowFixture &fixture) { fixture.action("resolveConflictAction").trigger(); });
        QTest::newRow("badge") << Trigger([](WindowFixture &fixture) {
            const QModelIndex badge = fixture.table().model()->index(0, EntryTableModel::Badge);
            QTest::mouseClick(fixture.table().viewport(), Qt::LeftButton, {},
                              fixture.table().visualRect(badge).center());
        });
        QTest::newRow("details panel") << Trigger([](WindowFixture &fixture) {
            childNamed<QAbstractButton>(*fixture.window.findChild<SyncDetailsPanel *>(), "resolveButton")
                ->click();
        });
    }

    void requestsConflictDialog()
    {
        QFETCH(std::function<void(WindowFixture &)>, trigger);
        const QSignalSpy requests(&m_fixture->entryActions, &EntryActions::conflictDialogRequested);
        trigger(*m_fixture);
        QCOMPARE(requests.size(), 1);
        QCOMPARE(requests.first().first().value<RecordConflict>().id, SyntheticEntrySource::idAt(1));
    }

    void skipsConflictDialogWithoutConflict()
    {
        QVERIFY(m_fixture->action("resolveConflictAction").isEnabled());
        put(SyntheticEntrySource::entry(1));
        QVERIFY(!m_fixture->action("resolveConflictAction").isEnabled());
        const QSignalSpy requests(&m_fixture->entryActions, &EntryActions::conflictDialogRequested);
        QTest::keyClick(&m_fixture->table(), Qt::Key_Return);
        QVERIFY(requests.isEmpty());
    }

    void requestsBulkChanges()
    {
        put(SyntheticEntrySource::entry(2));
        window().state().setTrackers(testtrackers::listOf({testtrackers::bloodPressure()}));
        m_fixture->table().selectAll();
        const QList<RecordId> ids{SyntheticEntrySource::idAt(1), SyntheticEntrySource::idAt(2)};
        const auto submit = [this](const char *action, const QString &invalidText, const QString &text) {
            m_fixture->action(action).trigger();
            const QPointer dialog = childNamed<QDialog>(window(), "bulkEditDialog");
            for (const QString &input : {invalidText, text}) {
                QVERIFY(dialog->isVisible());
                childNamed<QLineEdit>(*dialog, "textEdit")->setText(input);
                childNamed<QAbstractButton>(*dialog, "acceptButton")->click();
            }
            WAIT_VERIFY(!dialog);
        };
        QSignalSpy moveSpy(&m_fixture->entryActions, &EntryActions::moveRequested);
        submit("moveToTrackerAction", {}, QStringLiteral("blood pressure"));
        QCOMPARE(moveSpy.size(), 1);
        QCOMPARE(moveSpy[0][0].value<QList<RecordId>>(), ids);
        QCOMPARE(moveSpy[0][1].value<QList<TrackerMapping>>().value(0).target.id, testtrackers::idOf("bp"));
        QSignalSpy labelSpy(&m_fixture->entryActions, &EntryActions::labelChangeRequested);
        submit("changeLabelAction", QString(65, u'x'), QStringLiteral(" left "));
        QCOMPARE(labelSpy.size(), 1);
        QCOMPARE(labelSpy[0][1].toString(), QStringLiteral("left"));
    }

    void moveHidesNoValue()
    {
        Entry entry = SyntheticEntrySource::entry(1);
        entry.fields.trackerId = testtrackers::idOf("bp");
        put(entry);
        Tracker target = testtrackers::simple("Pressure");
        target.fields.first().unit = QStringLiteral("mmHg");
        window().state().setTrackers(testtrackers::listOf({testtrackers::bloodPressure(), target}));
        QSignalSpy moveSpy(&m_fixture->entryActions, &EntryActions::moveRequested);
        m_fixture->action("moveToTrackerAction").trigger();
        auto *dialog = childNamed<QDialog>(window(), "bulkEditDialog");
        for (const char *typed : {"Pre", "Pressure"}) {
            childNamed<QLineEdit>(*dialog, "textEdit")->setText(QString::fromLatin1(typed));
            QCoreApplication::processEvents();
            QVERIFY(dialog->height() >= dialog->heightForWidth(dialog->width()));
        }
        childNamed<QAbstractButton>(*dialog, "acceptButton")->click();
        const auto mapping = moveSpy.value(0).value(1).value<QList<TrackerMapping>>().value(0).completed();
        QCOMPARE(mapping.target.visibleFields().size(), 3);
        QCOMPARE(mapping.keys.size(), mapping.source.fields.size());
    }

    void copiesAllValuesWithTrackerName()
    {
        Entry entry = SyntheticEntrySource::entry(1);
        entry.fields =
            testtrackers::entryOf(testtrackers::bloodPressure(), QDate(2026, 1, 13), {"120", "80", "64"});
        put(entry);
        window().state().setTrackers(testtrackers::listOf({testtrackers::bloodPressure()}));
        m_fixture->action("copyEntriesAction").trigger();
        const QString text = QGuiApplication::clipboard()->text();
        QVERIFY(text.contains(u"\tPulse (bpm)"));
        QVERIFY(text.contains(u"\tBlood Pressure\t120\t80\t64"));
    }

private:
    MainWindow &window() { return m_fixture->window; }
    void put(const Entry &entry)
    {
        m_fixture->putEntry(static_cast<ListEntrySource &>(*m_fixture->source), entry);
    }

    std::unique_ptr<WindowFixture> m_fixture;
};

DAYBOOK_TEST(TestEntryActions)

} // namespace daybook::tst_entryactions

#include "tst_entryactions.moc"
