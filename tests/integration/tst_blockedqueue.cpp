#include "tests/integration/systemfixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_blockedqueue {

using namespace Qt::StringLiterals;

class TestBlockedQueue : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void editBehindRejectedOperationNeedsAttention()
    {
        const SystemFixture client;
        QVERIFY(client.isReady());
        const QString id = client.addEntry(u"1"_s);
        QCOMPARE(client.sync({u"--fault"_s, u"lose-request"_s}).exitCode, 3);
        QCOMPARE(client.client.runCli({u"edit"_s, id, u"2"_s}).exitCode, 0);
        QCOMPARE(client.sync({u"--fault"_s, u"status=422"_s}).exitCode, 4);

        QCOMPARE(client.add(u"3"_s).exitCode, 0);
        QCOMPARE(client.sync({u"--fault"_s, u"lose-request"_s}).exitCode, 3);
    }
};

DAYBOOK_TEST(TestBlockedQueue)

} // namespace daybook::tst_blockedqueue

#include "tst_blockedqueue.moc"
