#include "tests/blackbox/testuser.h"
#include "tests/integration/systemfixture.h"
#include "tests/support/files.h"
#include "tests/support/jsonsubset.h"
#include "tests/support/testing.h"

#include <QDir>

#include <sqlite3.h>

namespace daybook::tst_upgrade {

using namespace Qt::StringLiterals;

namespace {

/// Returns a file that `upgrade/generate` has written with the programs of Daybook 0.1.
QByteArray fixture(const QString &name) { return fileContents(QFINDTESTDATA("upgrade/"_L1 + name)); }

/// Executes \p script without migrating the database.
bool executeScript(const QString &path, const QByteArray &script)
{
    sqlite3 *database = nullptr;
    const bool isDone = sqlite3_open(qUtf8Printable(path), &database) == SQLITE_OK &&
                        sqlite3_exec(database, script.constData(), nullptr, nullptr, nullptr) == SQLITE_OK;
    if (!isDone)
        qWarning("%s", sqlite3_errmsg(database));
    sqlite3_close(database);
    return isDone;
}

} // namespace

/// Runs the current programs on a client database and a server database of Daybook 0.1.
///
/// The category of each entry names its state before the upgrade.
class TestUpgrade : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        const QString serverPath = m_folder->filePath(u"server.sqlite"_s);
        QVERIFY(executeScript(serverPath, fixture(u"server.sql"_s)));
        // The stored responses must not expire as the fixtures age.
        m_server = std::make_unique<ServerProcess>(
            serverPath, QStringList{u"--response-retention=9999d"_s, u"--tombstone-retention=9999d"_s});
        QVERIFY(m_server->start());

        m_client = std::make_unique<Installation>(m_folder->filePath(u"client"_s));
        QVERIFY(QDir().mkpath(m_client->dataFolder()));
        QVERIFY(executeScript(clientPath(), fixture(u"client.sql"_s) + "PRAGMA journal_mode = WAL;" +
                                                "UPDATE accounts SET server_origin = '" +
                                                m_server->url().toEncoded() + "' WHERE signed_in"));
        m_other = std::make_unique<Installation>(m_folder->filePath(u"other"_s));
    }

    void cleanup()
    {
        const ProcessResult verified = m_client->runCli({u"verify"_s});
        QVERIFY2(verified.exitCode == 0, verified.description());
        QCOMPARE(m_server->run({u"check"_s}), 0);
        m_server.reset();
    }

    void keepsEntriesOperationsAndRevisions()
    {
        QCOMPARE(m_before.size(), 10);
        for (const QJsonValue &before : m_before) {
            const QJsonObject after = show(*m_client, stringField(before, "category"));
            QCOMPARE(QJsonDocument(restrictedTo(after, before).toObject()).toJson(),
                     QJsonDocument(before.toObject()).toJson());
        }
        const QJsonArray revisions =
            m_client->runCli({u"history"_s, id(u"revised"_s), u"--json"_s}).json()["revisions"_L1].toArray();
        QCOMPARE(revisions.size(), 1);
        QCOMPARE(revisions[0]["value"_L1].toDouble(), 12.0);
        QCOMPARE(stringField(revisions[0], "note"), u"공복혈당 revised"_s);
    }

    void listsCategoriesAsTrackers()
    {
        QSet<QString> categories;
        for (const QJsonValue &entry :
             m_client->runCli({u"list"_s, u"--json"_s}).json()["entries"_L1].toArray())
            categories += stringField(entry, "category");
        QSet<QString> names;
        const QJsonObject listed = m_client->runCli({u"tracker"_s, u"list"_s, u"--json"_s}).json();
        for (const QJsonValue &tracker : listed["trackers"_L1].toArray()) {
            names += stringField(tracker, "name");
            QVERIFY(tracker["syncState"_L1].isNull()); // The upgrade has nothing to upload.
        }
        QVERIFY(names.contains(u"synced"_s));
        QCOMPARE(names, categories);
    }

    void queueConvergesWithoutDuplicates()
    {
        QVERIFY(signIn(*m_client));
        QCOMPARE(m_client->runCli({u"sync"_s}).exitCode, 4); // The rejection and the conflict remain.
        for (const QString &category : {u"lost-create"_s, u"lost-update"_s}) {
            const QJsonArray operations = show(*m_client, category)["operations"_L1].toArray();
            const QJsonValue attempt = operationAttempts(operations, int(operations.size()) - 1).last();
            QVERIFY2(attempt["replayed"_L1].toBool(), qPrintable(category));
        }
        QVERIFY(succeeds(*m_client, {u"retry"_s, id(u"rejected"_s)}));
        QVERIFY(succeeds(*m_client, {u"resolve"_s, id(u"conflict"_s), u"--keep=mine"_s}));
        QVERIFY(succeeds(*m_client, {u"adopt"_s}));
        QVERIFY(succeeds(*m_client, {u"sync"_s}));

        QVERIFY(signIn(*m_other) && succeeds(*m_other, {u"sync"_s}));
        const QStringList expected = {u"conflict 13.1 v3"_s,       u"in-flight 19 v1"_s,
                                      u"local-only 10 v1"_s,       u"lost-create 18 v1"_s,
                                      u"lost-update 16.5 v2"_s,    u"pending-create 20 v1"_s,
                                      u"pending-update 14.5 v2"_s, u"rejected 17 v1"_s,
                                      u"revised 12.5 v2"_s,        u"synced 11 v1"_s};
        QCOMPARE(describeEntries(*m_other), expected);
        QCOMPARE(describeEntries(*m_client), expected);
    }

    void receivesLabelThatOldClientDropped_data()
    {
        QTest::addColumn<QStringList>("edit");
        QTest::addColumn<QString>("state");
        QTest::addColumn<QString>("label");
        QTest::newRow("no edit") << QStringList() << u"synced"_s << u"fasting"_s;
        QTest::newRow("value edited") << QStringList(u"--value=99"_s) << u"synced"_s << u"fasting"_s;
        QTest::newRow("label edited") << QStringList(u"--label=mine"_s) << u"conflict"_s << u"mine"_s;
    }
    void receivesLabelThatOldClientDropped()
    {
        QFETCH(const QStringList, edit);
        QFETCH(const QString, state);
        QFETCH(const QString, label);
        const QString entry = id(u"synced"_s);
        QVERIFY(signIn(*m_other) && succeeds(*m_other, {u"sync"_s}));
        QVERIFY(succeeds(*m_other, {u"edit"_s, entry, u"--label=fasting"_s}));
        QVERIFY(succeeds(*m_other, {u"sync"_s}));
        // A pull of Daybook 0.1 stores the new version and the cursor, but not the label.
        const QByteArray cursor = legacyCursor();
        QVERIFY(!cursor.isEmpty());
        QVERIFY(executeScript(clientPath(), "UPDATE entries SET version = 2 WHERE category = 'synced';"
                                            "UPDATE accounts SET change_cursor = '" +
                                                cursor + "' WHERE signed_in"));

        QVERIFY(signIn(*m_client));
        QVERIFY(edit.isEmpty() || succeeds(*m_client, QStringList{u"edit"_s, entry} + edit));
        QCOMPARE(m_client->runCli({u"sync"_s}).exitCode, 4);
        const QJsonObject local = show(*m_client, u"synced"_s);
        QCOMPARE(stringField(local, "syncState"), state);
        QCOMPARE(stringField(local, "label"), label);

        QVERIFY(succeeds(*m_other, {u"sync"_s}));
        const QJsonObject remote = show(*m_other, u"synced"_s);
        QCOMPARE(stringField(remote, "label"), u"fasting"_s);
        QCOMPARE(remote["value"_L1], local["value"_L1]);
    }

private:
    QString clientPath() const { return m_client->dataFolder() + "/daybook.sqlite"_L1; }

    QString id(const QString &category) const
    {
        for (const QJsonValue &entry : m_before)
            if (stringField(entry, "category") == category)
                return stringField(entry, "clientEntryId");
        return {};
    }

    QJsonObject show(const Installation &device, const QString &category) const
    {
        return device.runCli({u"show"_s, id(category), u"--json"_s}).json();
    }

    static QStringList describeEntries(const Installation &device)
    {
        QStringList lines;
        for (const QJsonValue entry : device.runCli({u"list"_s, u"--json"_s}).json()["entries"_L1].toArray())
            lines += u"%1 %2 v%3"_s.arg(stringField(entry, "category"))
                         .arg(entry["value"_L1].toDouble())
                         .arg(entry["version"_L1].toInt());
        lines.sort();
        return lines;
    }

    static bool succeeds(const Installation &device, const QStringList &arguments,
                         const QByteArray &input = {})
    {
        const ProcessResult result = device.runCli(arguments, input);
        if (result.exitCode != 0)
            qWarning("%s", result.description().constData());
        return result.exitCode == 0;
    }

    bool signIn(const Installation &device) const
    {
        return succeeds(device,
                        {u"sign-in"_s, u"--server"_s, m_server->url().toString(), u"--username=ana"_s,
                         u"--keep-session-in-file"_s},
                        "a long password\n");
    }

    /// Returns the cursor at the end of the feed, as a client of Daybook 0.1 receives it.
    QByteArray legacyCursor() const
    {
        const QByteArray token = stringField(m_other->storedSession(), "accessToken").toLatin1();
        server::RawClient client(m_server->url());
        client.send(server::get("/v1/changes", "Authorization: Bearer " + token + "\r\n"));
        return stringField(jsonBody(client.receive()), "nextCursor").toLatin1();
    }

    const QJsonArray m_before = QJsonDocument::fromJson(fixture(u"entries.json"_s)).array();
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<ServerProcess> m_server;
    std::unique_ptr<Installation> m_client;
    std::unique_ptr<Installation> m_other; ///< a device that has only ever run the current version
};

DAYBOOK_TEST(TestUpgrade)

} // namespace daybook::tst_upgrade

#include "tst_upgrade.moc"
