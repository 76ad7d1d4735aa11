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
        QCOMPARE(client.client.runCli({u"edit"_s, id, u"2"_s}).exitCode, 0);
        QCOMPARE(client.client.runCli({u"delete"_s, id}).exitCode, 0);

        const QByteArray unsynced = client.client.runCli({u"list"_s, u"--show"_s, u"unsynced"_s}).output;
        QVERIFY2(unsynced.contains(id.right(7).toUtf8()) && unsynced.contains("unsynced deletion"), unsynced);
        QVERIFY(client.client.runCli({u"list"_s}).output.isEmpty());

        QCOMPARE(client.client.runCli({u"undelete"_s, id}).exitCode, 0);
        QCOMPARE(client.client.runCli({u"undelete"_s, id}).exitCode, 1);
        QCOMPARE(client.sync().exitCode, 0);
        QVERIFY(!client.serverEntries().value(id).deleted);
        QCOMPARE(client.serverEntries().value(id).thousandths, 2000);
        QCOMPARE(client.client.runCli({u"verify"_s}).exitCode, 0);
    }

    void restoresEntryOnce_data()
    {
        QTest::addColumn<QString>("commands"); // The first letter of a command selects the device.
        const auto row = [](const char *name, const char *commands) {
            QTest::newRow(name) << QString::fromLatin1(commands);
        };
        row("never sent", "a delete ID");
        row("discarded", "a discard ID");
        row("pending", "a sync, a delete ID");
        row("synced", "a sync, a delete ID, a sync");
        row("with its tracker", "a sync, a tracker delete Weight --yes, a sync");
        row("by another device", "a sync, b sync, b delete ID, b sync, a sync");
        row("by both devices", "a sync, b sync, b delete ID, b sync, a delete ID, a sync");
        row("twice", "a sync, a delete ID, a sync, a undelete ID, a sync, a delete ID, a sync");
        row("restored by both devices", "a sync, b sync, b delete ID, b sync, a sync, b undelete ID, b sync");
    }

    void restoresEntryOnce()
    {
        QFETCH(QString, commands);
        const SystemFixture system;
        const Installation &a = system.client;
        const Installation b(system.path(u"b"_s));
        QVERIFY(system.isReady() && system.signInOn(b));
        const QString id = addWeight(a);
        const QStringList steps = commands.replace("ID"_L1, id).split(u", "_s);
        for (const QString &step : steps) {
            const ProcessResult result = run(step.startsWith(u'a') ? a : b, step.mid(2));
            QVERIFY2(result.exitCode == 0, result.description());
        }
        const QStringList deleted = listedIds(a, u"list --deleted"_s);

        QCOMPARE(a.runCli({u"undelete"_s, id}).exitCode, 0);
        QCOMPARE(a.runCli({u"undelete"_s, id}).exitCode, 1);
        QCOMPARE(deleted, QStringList{id});
        for (const Installation *device : {&a, &b}) {
            QCOMPARE(run(*device, u"sync"_s).exitCode, 0);
            QCOMPARE(listedIds(*device, u"list"_s), QStringList{id});
            QCOMPARE(listedIds(*device, u"list --deleted"_s), QStringList());
            QVERIFY(run(*device, u"tracker list"_s).output.contains("stone"));
            QCOMPARE(run(*device, u"verify"_s).exitCode, 0);
        }
        QCOMPARE(system.serverEntries().value(id).thousandths, 12'000);
    }

    void keepingBothAfterRemoteDeletionLeavesNothingToRestore()
    {
        const SystemFixture system;
        const Installation &a = system.client;
        const Installation b(system.path(u"b"_s));
        QVERIFY(system.isReady() && system.signInOn(b));
        const QString id = addWeight(a);
        QCOMPARE(system.sync().exitCode, 0);
        for (const QString &command : QStringList{u"sync"_s, u"delete "_s + id, u"sync"_s})
            QCOMPARE(run(b, command).exitCode, 0);
        QCOMPARE(run(a, u"edit %1 13"_s.arg(id)).exitCode, 0);
        QCOMPARE(system.sync().exitCode, 4);
        QCOMPARE(run(a, u"resolve --keep both "_s + id).exitCode, 0);
        QCOMPARE(listedIds(a, u"list"_s), QStringList{id});
        QCOMPARE(listedIds(a, u"list --deleted"_s), QStringList());
    }

    void restoresWithoutAccountAfter29Days()
    {
        const QTemporaryDir folder;
        Installation device(folder.path());
        const QString id = addWeight(device);
        QCOMPARE(device.runCli({u"delete"_s, id}).exitCode, 0);
        device.setClockOffset(std::chrono::days(29));
        QCOMPARE(run(device, u"add General 1"_s).exitCode, 0); // Purges expired data.
        QCOMPARE(device.runCli({u"undelete"_s, id}).exitCode, 0);
        QCOMPARE(listedIds(device, u"list Weight"_s), QStringList{id});
    }

    void hidesEntriesOfOtherAccounts()
    {
        const SystemFixture system;
        QVERIFY(system.isReady());
        const QString id = system.addEntry(u"1"_s);
        QCOMPARE(system.client.runCli({u"delete"_s, id}).exitCode, 0);
        QCOMPARE(run(system.client, u"sign-out"_s).exitCode, 0);
        QCOMPARE(listedIds(system.client, u"list --deleted"_s), QStringList());
        QCOMPARE(system.client.runCli({u"undelete"_s, id}).exitCode, 1);
        QVERIFY(system.signInOn(system.client));
        QCOMPARE(listedIds(system.client, u"list --deleted"_s), QStringList{id});
    }

private:
    static ProcessResult run(const Installation &device, const QString &command)
    {
        return device.runCli(command.split(u' '));
    }

    /// Adds a weight of 11 stone, changes it to 12, and returns its id.
    static QString addWeight(const Installation &device)
    {
        run(device, u"tracker add Weight --field Value:stone"_s);
        const QString id = stringField(run(device, u"add Weight 11 --json"_s).json(), "clientEntryId");
        run(device, u"edit %1 12"_s.arg(id));
        return id;
    }

    static QStringList listedIds(const Installation &device, const QString &command)
    {
        const QJsonArray entries = run(device, command + " --json"_L1).json().value("entries"_L1).toArray();
        QStringList ids;
        for (const auto &entry : entries)
            ids += stringField(entry, "clientEntryId");
        return ids;
    }
};

DAYBOOK_TEST(TestUndelete)

} // namespace daybook::tst_undelete

#include "tst_undelete.moc"
