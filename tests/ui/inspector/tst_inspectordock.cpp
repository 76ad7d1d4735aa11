#include "sync/widgets/trafficview.h"
#include "tests/ui/windowfixture.h"
#include "ui/inspector/inspectordock.h"

#include <QScrollBar>
#include <QTabWidget>

namespace daybook::tst_inspectordock {

using namespace Qt::StringLiterals;

class TestInspectorDock : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { WindowFixture::initEnvironment(); }

    void showsFormAndReadableTables_data()
    {
        QTest::addColumn<QSize>("size");
        for (const QSize size : {QSize(683, 360), QSize(640, 480), QSize(800, 600), QSize(1280, 800)})
            QTest::addRow("%dx%d", size.width(), size.height()) << size;
    }

    void showsFormAndReadableTables()
    {
        QFETCH(QSize, size);
        WindowFixture f(std::make_unique<ListEntrySource>(), size);
        f.showTracker();
        f.window.setInspectorVisible(true);
        QVERIFY(!f.window.inspector().isFloating());
        for (const bool isDockedAgain : {false, true}) {
            f.window.inspector().setFloating(isDockedAgain);
            f.window.inspector().setFloating(false);
            f.activate();
            for (const auto &[name, key] :
                 {std::pair("trafficTable", Qt::Key_1), std::pair("queueTable", Qt::Key_5)}) {
                QTest::keyClick(&f.window, key, Qt::AltModifier);
                const QWidget *rows = childNamed<QTreeView>(f.window, name)->viewport();
                WAIT_VERIFY(rows->visibleRegion().boundingRect().height() >=
                            5 * rows->fontMetrics().height());
                QCOMPARE_GE(rows->width(), 500);
            }
            WAIT_VERIFY(!f.valueEdit().visibleRegion().isEmpty());
            QCOMPARE(f.window.size(), size);
        }
    }

    void shortcutsWorkInBothWindows()
    {
        WindowFixture f(std::make_unique<ListEntrySource>());
        InspectorDock &inspector = f.window.inspector();
        inspector.setFloating(true);
        inspector.show();
        // The fixture has no database, which would enable the actions.
        QAction &pause = f.action("pauseSyncAction");
        QAction &step = f.action("stepSyncAction");
        pause.setEnabled(true);
        step.setEnabled(true);
        for (QWidget *window : QList<QWidget *>{&inspector, &f.window}) {
            const QSignalSpy pauseSpy(&pause, &QAction::triggered);
            const QSignalSpy stepSpy(&step, &QAction::triggered);
            const QSignalSpy syncSpy(&f.action("syncNowAction"), &QAction::triggered);
            inspector.showTab(InspectorDock::Tab::Traffic);
            window->activateWindow();
            WAIT_COMPARE(QApplication::activeWindow(), window);
            for (const Qt::Key key : {Qt::Key_F5, Qt::Key_F7, Qt::Key_F8})
                QTest::keyClick(window, key);
            QTest::keyClick(window, Qt::Key_3, Qt::AltModifier);
            QCOMPARE(pauseSpy.size(), 1);
            QCOMPARE(stepSpy.size(), 1);
            QCOMPARE(syncSpy.size(), 1);
            QCOMPARE(childNamed<QTabWidget>(inspector, "inspectorTabs")->currentIndex(), 2);
        }
        inspector.close();
        f.activate();
        const QSignalSpy pauseSpy(&pause, &QAction::triggered);
        QTest::keyClick(&f.window, Qt::Key_F7);
        QVERIFY(pauseSpy.isEmpty());
    }

    void trafficFollowsUnlessScrolledUp()
    {
        TrafficView view;
        view.resize(600, 400);
        view.show();
        auto *table = view.findChild<QTreeView *>();
        QScrollBar *bar = table->verticalScrollBar();
        int count = 0;
        const auto showsNewRequests = [&] {
            count += 50;
            view.setExchanges(exchanges(count));
            return table->viewport()->rect().intersects(
                table->visualRect(table->model()->index(count - 1, 0)));
        };
        QVERIFY(showsNewRequests());
        view.resize(600, 200);
        QVERIFY(showsNewRequests());
        table->setCurrentIndex(table->model()->index(count - 1, 0));
        QVERIFY(showsNewRequests());
        view.highlight({SyntheticEntrySource::idAt(0).uuid()});
        QVERIFY(showsNewRequests());
        bar->triggerAction(QScrollBar::SliderPageStepSub);
        QVERIFY(!showsNewRequests());
        bar->triggerAction(QScrollBar::SliderToMaximum);
        QVERIFY(showsNewRequests());
    }

    void filtersTraffic()
    {
        TrafficView view;
        const QAbstractItemModel *model = view.findChild<QTreeView *>()->model();
        auto *filter = view.findChild<QLineEdit *>();
        QVERIFY(filter);
        view.setExchanges(exchanges(6));
        filter->setText(u"post"_s);
        QCOMPARE(model->rowCount(), 3);
        filter->setText(u"503 post"_s);
        QCOMPARE(model->rowCount(), 1);
        view.setExchanges(exchanges(12));
        QCOMPARE(model->rowCount(), 2);
        filter->clear();
        QCOMPARE(model->rowCount(), 12);
    }

private:
    static QList<HttpExchange> exchanges(int count)
    {
        QList<HttpExchange> list(count);
        for (int i = 0; i < count; ++i) {
            list[i].number = i + 1;
            list[i].method = i % 2 == 0 ? "POST" : "GET";
            list[i].status = i % 3 == 0 ? 503 : 200;
            list[i].duration = Milliseconds(1);
            list[i].purpose.records = {SyntheticEntrySource::idAt(i)};
        }
        return list;
    }
};

DAYBOOK_TEST(TestInspectorDock)

} // namespace daybook::tst_inspectordock

#include "tst_inspectordock.moc"
