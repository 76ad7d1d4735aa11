#include "app/desktop/application.h"
#include "models/items/entrytablemodel.h"
#include "tests/integration/systemfixture.h"
#include "tests/support/testing.h"
#include "ui/entries/entrytableview.h"
#include "ui/pages/pagearea.h"

#include <QAction>
#include <QPushButton>

namespace daybook::tst_pendingdeletion {

using namespace Qt::StringLiterals;

class TestPendingDeletion : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void undoesDeletionAfterRestart_data()
    {
        QTest::addColumn<bool>("usesButton");
        QTest::newRow("menu") << false;
        QTest::newRow("panel") << true;
    }

    void undoesDeletionAfterRestart()
    {
        QFETCH(bool, usesButton);
        SystemFixture client;
        QVERIFY(client.isReady());
        const QString id = client.addEntry(u"1"_s);
        QCOMPARE(client.sync().exitCode, 0);
        client.server.kill();
        QCOMPARE(client.client.runCli({u"delete"_s, id}).exitCode, 0);

        // The application finds no session tokens here, so it cannot send the deletion.
        qputenv("XDG_CONFIG_HOME", client.path(u"config"_s).toUtf8());
        qunsetenv("DBUS_SESSION_BUS_ADDRESS");
        Application application(ProfilePaths(client.client.dataFolder()));
        QVERIFY(application.start());
        const EntryStore &store = application.session()->store();
        QCOMPARE(store.queueSummary().value().queued(), 1);
        QCOMPARE(store.recordCounts().value().notSynced, 1);

        MainWindow &window = application.window();
        window.pages().activatePage({Destination::Page::NotSynced});
        auto *table = window.findChild<EntryTableView *>();
        WAIT_COMPARE(table->model()->rowCount(), 1);
        const QModelIndex value = table->model()->index(0, EntryTableModel::Value);
        QVERIFY(value.data(Qt::FontRole).value<QFont>().strikeOut());

        auto *action = window.findChild<QAction *>(u"undoDeletionAction"_s);
        auto *button = window.findChild<QPushButton *>(u"undoDeletionButton"_s);
        QVERIFY(action && button);
        QVERIFY(!action->isEnabled());
        table->selectionModel()->setCurrentIndex(value, QItemSelectionModel::ClearAndSelect |
                                                            QItemSelectionModel::Rows);
        WAIT_VERIFY(action->isEnabled() && !button->isHidden());
        if (usesButton)
            button->click();
        else
            action->trigger();

        WAIT_COMPARE(table->model()->rowCount(), 0);
        QCOMPARE(store.queueSummary().value().unfinished(), 0);
        QCOMPARE(store.entries({}, {}, 10).value().size(), 1);
    }
};

DAYBOOK_TEST(TestPendingDeletion)

} // namespace daybook::tst_pendingdeletion

#include "tst_pendingdeletion.moc"
