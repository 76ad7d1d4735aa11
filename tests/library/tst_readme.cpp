#include "tests/support/accounthelpers.h"
#include "tests/support/serverprocess.h"

#include <DaybookSync/Database>

#include <QScopeGuard>
#include <QTemporaryDir>

namespace daybook::tst_readme {

using namespace Qt::StringLiterals;

/// Runs the C++ sample that CMake extracts from README.md, against a real server.
class TestReadme : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void sampleSyncsItsNote()
    {
        qunsetenv("DBUS_SESSION_BUS_ADDRESS"); // Keeps the tokens out of the keychain.
        const QTemporaryDir folder;
        const auto restoreFolder = qScopeGuard([path = QDir::currentPath()] { QDir::setCurrent(path); });
        QVERIFY(QDir::setCurrent(folder.path()));
        ServerProcess server(folder.filePath(u"server.sqlite"_s));
        const QString username = u"ann"_s;
        const QString password = u"correct horse"_s;
        QVERIFY(server.start() && server.addAccount(username, password));
        const QString serverUrl = server.url().toString();

#include "readmesample.inc"

        WAIT_VERIFY(!database.needsSignIn());
        Database secondDevice;
        QVERIFY(secondDevice.open(folder.filePath(u"second.sqlite"_s), {{notes}}));
        secondDevice.signIn(serverUrl, username, password);
        for (const Database *device : {&secondDevice, &database}) {
            WAIT_COMPARE(device->count(Query(notes.name)).value(), 1);
            QCOMPARE(device->records(Query(notes.name))->first().value(u"text"_s).toString(),
                     u"Saved now, synced later"_s);
        }
    }
};

DAYBOOK_TEST(TestReadme)

} // namespace daybook::tst_readme

#include "tst_readme.moc"
