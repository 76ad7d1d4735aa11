#include "tests/support/serverprocess.h"
#include "tests/support/testing.h"

#include <DaybookSync/Database>

#include <QTemporaryDir>

namespace daybook::tst_reservedcollections {

using namespace Qt::StringLiterals;

/// Syncs the records of another application in the collections that Daybook uses, with a real server.
class TestReservedCollections : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void syncsOrNamesCollection_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("field");
        QTest::addColumn<SyncState>("state");
        QTest::newRow("missing field") << u"entries"_s << u"text"_s << SyncState::NeedsAttention;
        QTest::newRow("field of another type") << u"entries"_s << u"date"_s << SyncState::NeedsAttention;
        for (const char *name : {"trackers", "tracker_settings", "settings", "reading_targets"})
            QTest::newRow(name) << QString::fromLatin1(name) << u"text"_s << SyncState::Synced;
    }

    void syncsOrNamesCollection()
    {
        QFETCH(const QString, name);
        QFETCH(const QString, field);
        QFETCH(const SyncState, state);
        qunsetenv("DBUS_SESSION_BUS_ADDRESS"); // Keeps the tokens out of the keychain.
        const QTemporaryDir folder;
        ServerProcess server(folder.filePath(u"server.sqlite"_s), {u"--registration"_s, u"open"_s});
        QVERIFY(server.start());
        const Collection collection{.name = name, .fields = {{.name = field}}};
        Database database;
        QVERIFY(database.open(folder.filePath(u"device.sqlite"_s), {{collection}}));
        database.signUp(server.url().toString(), u"ann"_s, u"correct horse"_s);
        WAIT_VERIFY(!database.needsSignIn());

        const RecordId id = database.create(name, {{field, u"Dear diary"_s}}).value();
        WAIT_COMPARE(database.record(id)->sync.state, state);
        const QString reason = database.record(id)->rejectionReason;
        QCOMPARE(reason.contains(u"\"%1\" is reserved"_s.arg(name)), state == SyncState::NeedsAttention);
    }
};

DAYBOOK_TEST(TestReservedCollections)

} // namespace daybook::tst_reservedcollections

#include "tst_reservedcollections.moc"
