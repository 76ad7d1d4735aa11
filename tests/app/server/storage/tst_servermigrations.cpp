#include "app/server/storage/migrations.h"
#include "tests/app/server/servicefixture.h"
#include "tests/support/files.h"
#include "tests/support/testing.h"

namespace daybook::server::tst_servermigrations {

using namespace Qt::StringLiterals;

/// Upgrades a database with one account to a future schema.
class TestServerMigrations : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture.emplace();
        m_fixture->start();
        signUp(*m_fixture, u"ann"_s);
        m_fixture->stop();
        m_location = m_fixture->options.databaseLocation;
        m_migrations.assign(schemaMigrations().begin(), schemaMigrations().end());
        m_migrations.push_back({100, addColumn});
    }

    void upgradesOnceAndKeepsData()
    {
        QVERIFY(!openReadOnly(m_location, RequiredSchema::Current, m_migrations));
        QVERIFY(openReadOnly(m_location, RequiredSchema::CurrentOrOlder, m_migrations));
        QVERIFY(upgrade());
        QVERIFY(upgrade());
        QCOMPARE(m_fixture->querySql(u"SELECT username, added FROM accounts"_s), u"ann 7"_s);
        QCOMPARE(openAndMigrate(m_location).error().kind, ErrorKind::StoreTooNew);
    }

    void failureRevertsAllSteps()
    {
        m_migrations.push_back({101, addColumn});
        QVERIFY(!upgrade());
        QVERIFY(openReadOnly(m_location, RequiredSchema::Current));
        m_migrations.pop_back();
        QVERIFY(upgrade());
    }

    void snapshotPrecedesUpgradeOfSqlite()
    {
        m_location = m_fixture->databasePath();
        QVERIFY(openAndMigrate(m_location).value()->run("INSERT INTO meta VALUES ('kept', '')"));
        const QString snapshot = m_location + ".before-schema-100"_L1;
        QVERIFY(QDir().mkdir(snapshot)); // The snapshot cannot replace a folder.
        QVERIFY(upgrade().error().detail.contains(snapshot));
        QVERIFY(openReadOnly(m_location, RequiredSchema::Current));

        QVERIFY(QDir().rmdir(snapshot) && overwriteFile(snapshot, "earlier"));
        QVERIFY(upgrade());
        QVERIFY(!QFile::permissions(snapshot).testAnyFlags(QFile::ReadGroup | QFile::ReadOther));
        const auto copy = openReadOnly(snapshot, RequiredSchema::Current).value();
        QVERIFY(copy->query("SELECT 1 FROM meta WHERE name = 'kept'", {})->next());
        const QFileInfoList earlier = QFileInfo(snapshot).dir().entryInfoList({u"*.earlier-*"_s});
        QCOMPARE(fileContents(earlier.value(0).filePath()), "earlier");
    }

private:
    static constexpr std::array addColumn = {"ALTER TABLE accounts ADD added INTEGER NOT NULL DEFAULT 7"};

    Result<void> upgrade() const
    {
        return migrate(*Database::open(m_location).value(), m_location, m_migrations);
    }

    std::optional<ServiceFixture> m_fixture;
    QString m_location;
    std::vector<Migration> m_migrations;
};

DAYBOOK_TEST(TestServerMigrations)

} // namespace daybook::server::tst_servermigrations

#include "tst_servermigrations.moc"
