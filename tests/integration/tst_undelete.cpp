#include "tests/integration/systemfixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_undelete {

using namespace Qt::StringLiterals;

class TestUndelete : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void listsAndUndoesPendingDeletion()
    {
        const SystemFixture client;
        QVERIFY(client.isReady());
        const QString id = client.addEntry(u"1"_s);
        QCOMPARE(client.sync().exitCode, 0);
        QCOMPARE(client.client.runCli({u"edit"_s, id, u"--value"_s, u"2"_s}).exitCode, 0);
        QCOMPARE(client.client.runCli({u"delete"_s, id}).exitCode, 0);

        const QByteArray unsynced = client.client.runCli({u"list"_s, u"--show"_s, u"unsynced"_s}).output;
        QVERIFY2(unsynced.contains(id.toUtf8() + "  [deleted]"), unsynced);
        QVERIFY(client.client.runCli({u"list"_s}).output.isEmpty());

        QCOMPARE(client.client.runCli({u"undelete"_s, id}).exitCode, 0);
        QCOMPARE(client.client.runCli({u"undelete"_s, id}).exitCode, 1);
        QCOMPARE(client.sync().exitCode, 0);
        QVERIFY(!client.serverEntries().value(id).deleted);
        QCOMPARE(client.serverEntries().value(id).thousandths, 2000);
        QCOMPARE(client.client.runCli({u"verify"_s}).exitCode, 0);
    }
};

DAYBOOK_TEST(TestUndelete)

} // namespace daybook::tst_undelete

#include "tst_undelete.moc"
