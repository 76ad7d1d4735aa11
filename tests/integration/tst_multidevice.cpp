#include "tests/integration/systemfixture.h"
#include "tests/support/testing.h"

#include <QFile>
#include <QSqlDatabase>
#include <QSqlQuery>

namespace daybook::tst_multidevice {

using namespace Qt::StringLiterals;

/// Tests two devices of one user against a server, each as a separate process.
class TestMultiDevice : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_system = std::make_unique<SystemFixture>();
        QVERIFY(m_system->isReady());
        m_laptop = std::make_unique<Installation>(m_system->path(QStringLiteral("laptop")));
        QVERIFY(m_system->signInOn(*m_laptop));
    }

    void cleanup()
    {
        for (const Installation *device : {&m_system->client, m_laptop.get()}) {
            const ProcessResult verified = device->runCli({QStringLiteral("verify")});
            QVERIFY2(verified.exitCode == 0, verified.description());
        }
        m_system.reset();
    }

    void cliPullsRemoteChanges()
    {
        const QString kept = m_system->addEntry(QStringLiteral("70"));
        const QString deleted = m_system->addEntry(QStringLiteral("1"));
        QCOMPARE(m_system->sync().exitCode, 0);
        QCOMPARE(syncOn(*m_laptop), 0);
        QCOMPARE(valuesOn(*m_laptop), (QStringList{QStringLiteral("1"), QStringLiteral("70")}));

        QCOMPARE(m_laptop->runCli({QStringLiteral("edit"), kept, QStringLiteral("71")}).exitCode, 0);
        QCOMPARE(m_laptop->runCli({QStringLiteral("delete"), deleted}).exitCode, 0);
        QCOMPARE(syncOn(*m_laptop), 0);
        QCOMPARE(m_system->sync().exitCode, 0);
        QCOMPARE(valuesOn(m_system->client), QStringList{QStringLiteral("71")});
    }

    void mergesLabelEditWithValueEdit()
    {
        const Installation &desktop = m_system->client;
        const QString id = addOnBothDevices();
        QCOMPARE(desktop.runCli({u"edit"_s, id, u"--label"_s, u"evening"_s}).exitCode, 0);
        QCOMPARE(m_laptop->runCli({u"edit"_s, id, u"96"_s}).exitCode, 0);
        QCOMPARE(syncOn(desktop), 0);
        QCOMPARE(syncOn(*m_laptop), 0);
        QCOMPARE(syncOn(desktop), 0);
        for (const Installation *device : {&desktop, &std::as_const(*m_laptop)}) {
            QCOMPARE(show(*device, id)["label"_L1], u"evening"_s);
            QCOMPARE(entryNumber(show(*device, id)), 96);
        }
        QVERIFY(m_laptop->runCli({u"list"_s, u"--plain"_s}).output.endsWith("  label=evening\n"));
        QVERIFY(desktop.runCli({u"history"_s, id}).output.endsWith("  fasting\n"));

        QCOMPARE(m_laptop->runCli({u"edit"_s, id, u"--label="_s}).exitCode, 0);
        QCOMPARE(syncOn(*m_laptop), 0);
        QCOMPARE(syncOn(desktop), 0);
        QCOMPARE(entryNumber(show(desktop, id)), 96);
        QVERIFY(!show(desktop, id).contains("label"_L1));
    }

    void resolvesLabelConflict()
    {
        const Installation &desktop = m_system->client;
        const QString id = addOnBothDevices();
        QCOMPARE(desktop.runCli({u"edit"_s, id, u"--label"_s, u"evening"_s}).exitCode, 0);
        QCOMPARE(m_laptop->runCli({u"edit"_s, id, u"--label"_s, u"lunch"_s}).exitCode, 0);
        QCOMPARE(syncOn(desktop), 0);
        QCOMPARE(syncOn(*m_laptop), 4);
        const QJsonValue conflict = show(*m_laptop, id).value("conflict"_L1);
        QCOMPARE(stringField(conflict["base"_L1], "label"), u"fasting"_s);
        QCOMPARE(stringField(conflict["mine"_L1], "label"), u"lunch"_s);
        QCOMPARE(stringField(conflict["theirs"_L1], "label"), u"evening"_s);
        QVERIFY(m_laptop->runCli({u"show"_s, id}).output.contains("label=evening"));

        QCOMPARE(m_laptop->runCli({u"resolve"_s, id, u"--keep"_s, u"mine"_s}).exitCode, 0);
        QCOMPARE(syncOn(*m_laptop), 0);
        QCOMPARE(syncOn(desktop), 0);
        QCOMPARE(show(desktop, id)["label"_L1], u"lunch"_s);
    }

    void reportsInvalidRecordUntilDeleted()
    {
        const QString invalid = m_system->addEntry(u"1"_s);
        QCOMPARE(m_system->sync().exitCode, 0);
        {
            QSqlDatabase database = QSqlDatabase::addDatabase(u"QSQLITE"_s, u"server"_s);
            database.setDatabaseName(m_system->path(u"server.sqlite"_s));
            QVERIFY(database.open());
            QVERIFY(
                QSqlQuery(database).exec(u"UPDATE records SET fields = json_set(fields, '$.label', 7)"_s));
        }
        QSqlDatabase::removeDatabase(u"server"_s);
        m_system->addEntry(u"2"_s);
        QCOMPARE(m_system->sync().exitCode, 0);

        for (const QString &command : {u"sync"_s, u"status"_s, u"report"_s}) {
            const ProcessResult result = m_laptop->runCli({command});
            QVERIFY2(result.exitCode == 0 && result.output.contains(invalid.toLatin1()),
                     result.description());
        }
        QCOMPARE(valuesOn(*m_laptop), QStringList{u"2"_s});
        const auto reported = [this](const QString &command) {
            return m_laptop->runCli({command, u"--json"_s}).json().value("invalidRecords"_L1).toArray();
        };
        QCOMPARE(stringField(reported(u"status"_s).at(0), "id"), invalid);
        QVERIFY(stringField(reported(u"sync"_s).at(0), "detail").contains("label"_L1));

        QCOMPARE(m_system->client.runCli({u"delete"_s, invalid}).exitCode, 0);
        QCOMPARE(m_system->sync().exitCode, 0);
        QVERIFY(reported(u"sync"_s).isEmpty());
    }

    /// The desktop application receives changes by long polling, without a manual sync.
    void runningAppReceivesChanges()
    {
        const auto window = m_laptop->startApp();
        QVERIFY(window->waitForStarted());
        for (const char *value : {"1", "2", "3"}) {
            m_system->addEntry(QLatin1String(value));
            QCOMPARE(m_system->sync().exitCode, 0);
            QTRY_VERIFY_WITH_TIMEOUT(valuesOn(*m_laptop).contains(QLatin1String(value)),
                                     beforeExpiryTimeoutMs);
        }
        window->terminate();
        QVERIFY(window->waitForFinished());
    }

    /// Restores the server database from a backup, as an administrator would after a disk failure.
    void resendsChangesLostByServerRestore()
    {
        const QString old = m_system->addEntry(QStringLiteral("1"));
        const QString deleted = m_system->addEntry(QStringLiteral("3"));
        QCOMPARE(m_system->sync().exitCode, 0);
        QCOMPARE(syncOn(*m_laptop), 0);
        m_system->server.terminate();
        const QString database = m_system->path(QStringLiteral("server.sqlite"));
        QVERIFY(QFile::copy(database, database + QStringLiteral(".backup")));
        QVERIFY(m_system->server.start());
        const QString lost = m_system->addEntry(QStringLiteral("2"));
        QCOMPARE(m_system->client.runCli({QStringLiteral("delete"), deleted}).exitCode, 0);
        QCOMPARE(m_system->sync().exitCode, 0);

        m_system->server.terminate();
        QVERIFY(QFile::remove(database) && QFile::rename(database + QStringLiteral(".backup"), database));
        QCOMPARE(m_system->server.run({QStringLiteral("restored")}), 0);
        QVERIFY(m_system->server.start());
        QCOMPARE(m_system->sync().exitCode, 5);
        QVERIFY(m_system->signInOn(m_system->client) && m_system->signInOn(*m_laptop));
        QCOMPARE(m_system->sync().exitCode, 4);
        QCOMPARE(m_system->syncState(old), QStringLiteral("synced"));
        QCOMPARE(m_system->syncState(lost), QStringLiteral("synced"));
        QCOMPARE(m_system->syncState(deleted), QStringLiteral("needs_attention"));
        QCOMPARE(m_system->client.runCli({QStringLiteral("retry"), deleted}).exitCode, 0);
        QCOMPARE(m_system->sync().exitCode, 0);
        QCOMPARE(m_system->serverEntries().size(), 3);
        QVERIFY(m_system->serverEntries().value(deleted).deleted);
        QCOMPARE(syncOn(*m_laptop), 0);
        QCOMPARE(valuesOn(*m_laptop), (QStringList{QStringLiteral("1"), QStringLiteral("2")}));
    }

private:
    /// Adds an entry with the label "fasting", syncs both devices and returns its id.
    QString addOnBothDevices() const
    {
        const QString id =
            stringField(m_system->add(u"95"_s, {u"--label"_s, u"fasting"_s}).json(), "clientEntryId");
        syncOn(m_system->client);
        syncOn(*m_laptop);
        return id;
    }

    static QJsonObject show(const Installation &device, const QString &id)
    {
        return device.runCli({u"show"_s, id, u"--json"_s}).json();
    }

    static int syncOn(const Installation &device) { return device.runCli({QStringLiteral("sync")}).exitCode; }

    /// Returns the values of the entries on \p device, sorted as strings.
    static QStringList valuesOn(const Installation &device)
    {
        QStringList values;
        const ProcessResult listResult = device.runCli({QStringLiteral("list"), QStringLiteral("--json")});
        for (const QJsonValue &entry : listResult.json().value(QLatin1String("entries")).toArray())
            values.append(QString::number(entryNumber(entry)));
        values.sort();
        return values;
    }

    std::unique_ptr<SystemFixture> m_system;
    std::unique_ptr<Installation> m_laptop;
};

DAYBOOK_TEST(TestMultiDevice)

} // namespace daybook::tst_multidevice

#include "tst_multidevice.moc"
