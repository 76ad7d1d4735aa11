#include "tests/app/server/twouserservice.h"
#include "tests/support/testing.h"

namespace daybook::server::tst_serverintegrity {

/// Tests the integrity check and the epoch change after a restore.
class TestServerIntegrity : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_seed = SeedDatabase::build(); }
    void init()
    {
        m_service = std::make_unique<TwoUserService>(m_seed);
        m_service->runSteps({create("k1", "1.5").expect(201, "\"1\"", "false"),
                             update("k2", "\"1\"", "3").expect(200, "\"2\"", "false"),
                             update("k3", "\"1\"", "4").expect(412, "VERSION_CONFLICT", "false"),
                             create("k4", "9", entryTwo).by(Bob).expect(201, "\"1\"", "false")});
        QCOMPARE(m_service->service().checkIntegrity().value(), QStringList());
    }
    void cleanup() { m_service.reset(); }

    void reportsViolation_data();
    void reportsViolation();
    void restoreChangesEpoch();

private:
    SeedDatabase m_seed;
    std::unique_ptr<TwoUserService> m_service;
};

void TestServerIntegrity::reportsViolation_data()
{
    QTest::addColumn<QString>("corruptingSql");
    QTest::addColumn<QString>("expectedMessage");

    const auto row = [](const char *name, const char *corruptingSql, const char *expectedMessage) {
        QTest::newRow(name) << QString::fromLatin1(corruptingSql) << QString::fromLatin1(expectedMessage);
    };
    row("wrong change counter", "UPDATE account_state SET last_change = 3 WHERE last_change = 2",
        "Accounts with inconsistent change numbers: 1");
    row("missing entry", "DELETE FROM records WHERE version = 2",
        "Accounts with inconsistent change numbers: 1");
    row("entry older than its record", "UPDATE records SET version = 1",
        "Completed operations whose record is missing or outdated: 1");
    row("entry written by rejected operation",
        "UPDATE records SET last_operation_id ="
        " (SELECT operation_id FROM idempotency_records WHERE response_status = 412) WHERE version = 2",
        "Records that do not match their last operation: 1");
    row("missing record", "DELETE FROM idempotency_records WHERE response_status = 200",
        "Records whose last operation is missing: 1");
    row("incomplete operation",
        "UPDATE idempotency_records SET response_status = NULL WHERE response_status = 412",
        "Incomplete operations: 1");
    row("malformed fields", "UPDATE records SET fields = '{' WHERE version = 2",
        "Records with invalid fields: 1");
    row("missing required field", "UPDATE records SET fields = '{}'", "Records with invalid fields: 2");
    row("partly removed account", "UPDATE accounts SET password_hash = '' WHERE username = 'ann'",
        "Partly removed accounts (run \"purge\" to finish): 1");
    row("wrong usage", "UPDATE account_state SET stored_bytes = 1",
        "Accounts with an incorrect storage usage: 2");
    row("missing state", "DELETE FROM account_state", "Accounts that a worker has lost");
    row("orphaned rows", "DELETE FROM accounts WHERE username = 'bob'", "Rows without an account");
}

void TestServerIntegrity::reportsViolation()
{
    QFETCH(const QString, corruptingSql);
    QFETCH(const QString, expectedMessage);
    m_service->executeSql(corruptingSql);
    const QString report = m_service->service().checkIntegrity().value().join(QLatin1Char('\n'));
    QVERIFY2(report.contains(expectedMessage), qPrintable(report));
}

void TestServerIntegrity::restoreChangesEpoch()
{
    const QString epoch = QStringLiteral("SELECT value FROM meta WHERE name = 'epoch'");
    const QString before = m_service->querySql(epoch);
    QVERIFY(m_service->service().beginEpoch());
    const QString after = m_service->querySql(epoch);
    QCOMPARE(after.size(), before.size());
    QVERIFY(after != before);
    m_service->runSteps({read().expect(200, "\"2\"")});
}

DAYBOOK_TEST(TestServerIntegrity)

} // namespace daybook::server::tst_serverintegrity

#include "tst_serverintegrity.moc"
