#include "sync/widgets/trafficmodel.h"

#include "tests/support/testing.h"

namespace daybook::tst_trafficmodel {

using namespace Qt::StringLiterals;

class TestTrafficModel : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void showsResourceInsteadOfPath_data()
    {
        QTest::addColumn<QString>("path");
        QTest::addColumn<QString>("resource");
        const QString id = u"019bb6a1-52c0-7d3e-9a41-6f0c2d9e7a10"_s;
        QTest::newRow("query") << "/v1/changes?wait=30"
                               << "changes";
        QTest::newRow("sub-path") << "/daybook/v1/sessions/refresh"
                                  << "sessions/refresh";
        QTest::newRow("entry") << u"/v1/collections/entries/records/%1"_s.arg(id) << "entries";
        QTest::newRow("collection") << "/v1/collections/trackers/records"
                                    << "trackers";
        QTest::newRow("record") << u"/v1/collections/trackers/records/%1"_s.arg(id) << "trackers";
    }

    void showsResourceInsteadOfPath()
    {
        QFETCH(QString, path);
        QFETCH(QString, resource);
        HttpExchange exchange;
        exchange.method = "GET";
        exchange.url = QUrl(u"https://example.org"_s + path);
        TrafficModel model;
        model.setExchanges({exchange});

        const QModelIndex cell = model.index(0, TrafficModel::RequestColumn);
        QCOMPARE(cell.data().toString(), u"GET %1"_s.arg(resource));
        QVERIFY(cell.data(Qt::ToolTipRole).toString().contains(path));
    }
};

DAYBOOK_TEST(TestTrafficModel)

} // namespace daybook::tst_trafficmodel

#include "tst_trafficmodel.moc"
