#include "app/server/storage/database.h"
#include "app/server/storage/migrations.h"
#include "tests/support/files.h"
#include "tests/support/postgresqlserver.h"
#include "tests/support/serverprocess.h"
#include "tests/support/testing.h"

namespace daybook::server::tst_checkcommand {

using namespace Qt::StringLiterals;

/// Tests that `daybook-server check` accepts only the current schema and never writes.
class TestCheckCommand : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void leavesSqliteFileUnchanged_data()
    {
        QTest::addColumn<bool>("hasSchema");
        QTest::addColumn<QByteArray>("statements");
        QTest::addColumn<int>("exitCode");
        QTest::newRow("empty") << false << QByteArray() << 1;
        QTest::newRow("unrelated") << false << "CREATE TABLE recipes (name TEXT)"_ba << 1;
        QTest::newRow("unrelated with version") << false << "PRAGMA user_version = 4"_ba << 1;
        QTest::newRow("older") << true << "PRAGMA user_version = 8"_ba << 1;
        QTest::newRow("newer") << true << "PRAGMA user_version = 999"_ba << 1;
        QTest::newRow("current") << true << "PRAGMA journal_mode = WAL"_ba << 0;
        QTest::newRow("current without WAL") << true << "PRAGMA journal_mode = DELETE"_ba << 0;
    }
    void leavesSqliteFileUnchanged()
    {
        QFETCH(bool, hasSchema);
        QFETCH(QByteArray, statements);
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"server.sqlite"_s);
        QVERIFY(statements.isEmpty() ? overwriteFile(path, {}) : prepare(path, hasSchema, statements));
        const QByteArray before = fileContents(path);
        QTEST(ServerProcess(path).run({u"check"_s}), "exitCode");
        QVERIFY(fileContents(path) == before);
    }

    void maintenanceNeverCreatesDatabase()
    {
        for (const QString &command : {u"check"_s, u"purge"_s, u"restored"_s}) {
            const QTemporaryDir folder;
            const QString path = folder.filePath(u"server.sqlite"_s);
            QCOMPARE(ServerProcess(path).run({command}), 1);
            QVERIFY(!QFile::exists(path));
            for (const QByteArray &content : {QByteArray(), QByteArray(4096, 'x')}) {
                QVERIFY(overwriteFile(path, content));
                QCOMPARE(ServerProcess(path).run({command}), 1);
                QCOMPARE(fileContents(path), content);
            }
        }
    }

    void leavesPostgresqlDatabaseUnchanged()
    {
        PostgresqlServer postgresql;
        const QString url = postgresql.createDatabase();
        const auto check = [&url] { return ServerProcess(url).run({u"check"_s}); };
        QCOMPARE(check(), 1);
        // Without CASCADE, dropping the schema fails if it contains a table.
        QVERIFY(prepare(url, false, "DROP SCHEMA public;CREATE SCHEMA public"));
        QVERIFY(prepare(url, true, "SELECT 1"));
        QCOMPARE(check(), 0);
        QVERIFY(prepare(url, false, "UPDATE schema_version SET version = 9")); // No release has it.
        QCOMPARE(check(), 1);
        QCOMPARE(ServerProcess(url).run({u"serve"_s}), 1);
        QVERIFY(prepare(url, false, "SELECT 1 / (10 - max(version)) FROM schema_version")); // Still 9
        QVERIFY(prepare(url, false, "UPDATE schema_version SET version = 999"));
        QCOMPARE(check(), 1);
    }

private:
    /// Runs \p statements, which are separated by semicolons. Creates the schema first if \p createSchema is
    /// set.
    static bool prepare(const QString &location, bool createSchema, const QByteArray &statements)
    {
        const QByteArrayList list = statements.split(';');
        const auto database = Database::open(location);
        bool ok = database.has_value() && (!createSchema || migrate(**database, location).has_value());
        for (const QByteArray &statement : list)
            ok = ok && (*database)->run(statement.constData());
        return ok;
    }
};

DAYBOOK_TEST(TestCheckCommand)

} // namespace daybook::server::tst_checkcommand

#include "tst_checkcommand.moc"
