#include "sync/storage/integrity/integritycheck_p.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/tables/opendatabase.h"
#include "tests/support/testcollections.h"
#include "tests/support/testing.h"
#include "tests/sync/storebuilder.h"

#include <QFile>
#include <QTemporaryDir>

namespace daybook::tst_integritycheck {

namespace {

QString describe(const IntegrityReport &report)
{
    QStringList lines;
    for (const Violation &violation : report.violations)
        lines += QStringLiteral("%1: %2").arg(violation.invariant).arg(violation.detail);
    return lines.join(QLatin1Char('\n'));
}

} // namespace

class TestIntegrityCheck : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        const auto connection = openDatabase(m_template.filePath(m_fileName), entryAndTaskSchema());
        QVERIFY(connection.has_value());
        StoreBuilder store(**connection);
        store.run(QStringLiteral("BEGIN"));
        buildAccounts(store);
        buildQueue(store);
        store.run(QStringLiteral("INSERT INTO tasks (account_id, local_id, deleted, sync_state, sync_error, "
                                 "version, title) VALUES (2, x'00000000000040008000000000000020', 0, 0, '', "
                                 "1, 'secret title')"));
        store.run(QStringLiteral("COMMIT"));
    }

    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        QVERIFY(QFile::copy(m_template.filePath(m_fileName), m_folder->filePath(m_fileName)));
    }

    void acceptsConsistentDatabase()
    {
        const auto report = checkIntegrity(*open(), entryAndTaskSchema());
        QVERIFY(report.has_value());
        QVERIFY2(report->isClean(), qPrintable(describe(*report)));
        QCOMPARE(report->records, 13);
        QCOMPARE(report->operations, 12);
        QCOMPARE(report->attempts, 7);
    }

    void reportsViolation_data();
    void reportsViolation()
    {
        QFETCH(int, invariant);
        QFETCH(QString, statements);
        QFETCH(QString, subject);
        {
            const auto connection = open();
            StoreBuilder store(*connection);
            for (const QString &sql : statements.split(QLatin1Char(';')))
                store.run(sql);
        }
        const auto report = checkIntegrity(*open(), entryAndTaskSchema());
        QVERIFY2(report.has_value(), qPrintable(report ? QString() : report.error().detail));
        QVERIFY(!report->isClean());
        for (const Violation &violation : report->violations) {
            QCOMPARE(violation.invariant, invariant);
            QVERIFY2(!violation.detail.contains(QLatin1StringView("secret")), qPrintable(violation.detail));
        }
        if (invariant == 0)
            return; // SQLite determines the text and number of these violations.
        QVERIFY2(report->violations.size() == 1, qPrintable(describe(*report)));
        QVERIFY2(report->violations.first().detail.startsWith(subject), qPrintable(describe(*report)));
    }

    void truncatesViolationList()
    {
        const auto connection = open();
        StoreBuilder(*connection)
            .run(QStringLiteral(
                R"(WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 150)
INSERT INTO tasks (account_id, local_id, deleted, sync_state, sync_error) SELECT 1, randomblob(16), 0, 0, '' FROM n)"));
        const auto report = checkIntegrity(*connection, entryAndTaskSchema());
        QVERIFY(report.has_value());
        QCOMPARE(report->violationCounts.at(7), 150);
        QCOMPARE(report->violations.size(), maxViolationsPerInvariant);
    }

    void reportsIncreasingProgress()
    {
        QList<double> fractions;
        const Progress progress{[&](const Progress::Value &value) { fractions += value.fraction; }};
        QVERIFY(checkIntegrity(*open(), entryAndTaskSchema(), progress).has_value());
        QVERIFY(fractions.size() > 2 && std::is_sorted(fractions.cbegin(), fractions.cend()));
        QCOMPARE(fractions.last(), 1.0);
    }

    void stopsWhenCanceled()
    {
        int reportCount = 0;
        const Progress progress{[&](const Progress::Value &) { ++reportCount; },
                                [&] { return reportCount >= 3; }};
        const auto report = checkIntegrity(*open(), entryAndTaskSchema(), progress);
        QVERIFY(!report && report.error().kind == ErrorKind::Canceled);
        QCOMPARE(reportCount, 3);
    }

    void leavesNoTransactionOpen()
    {
        const auto connection = open();
        QVERIFY(checkIntegrity(*connection, entryAndTaskSchema()).has_value());
        QVERIFY(checkIntegrity(*connection, entryAndTaskSchema()).has_value());
        StoreBuilder(*connection).run(QStringLiteral("BEGIN IMMEDIATE"));
    }

private:
    std::unique_ptr<Connection> open() const
    {
        auto opened = openDatabase(m_folder->filePath(m_fileName), entryAndTaskSchema());
        return opened ? *std::move(opened) : nullptr;
    }

    const QString m_fileName = QStringLiteral("daybook3.sqlite");
    QTemporaryDir m_template;
    std::unique_ptr<QTemporaryDir> m_folder;
};

void TestIntegrityCheck::reportsViolation_data()
{
    QTest::addColumn<int>("invariant");
    QTest::addColumn<QString>("subject");
    QTest::addColumn<QString>("statements");
    const auto row = [](const char *name, int invariant, const QString &subject, const char *sql) {
        QTest::newRow(name) << invariant << subject << QString::fromLatin1(sql);
    };
    const auto operation = [](int seq, int account = 2) {
        return QStringLiteral("operation %1 of account %2: ")
            .arg(numberedId<OperationId>(seq).toString())
            .arg(account);
    };
    const auto entry = [](int id, int account = 2) {
        return QStringLiteral("record %1 of account %2: ")
            .arg(numberedId<RecordId>(id).toString())
            .arg(account);
    };

    row("incomplete index", 0, {},
        "PRAGMA writable_schema = ON; UPDATE sqlite_schema SET sql = replace(sql, 'BETWEEN 1 AND 6', "
        "'BETWEEN 0 AND 6') WHERE name = 'entries:unsynced'");
    row("operation without account", 0, {},
        "PRAGMA foreign_keys = OFF; UPDATE finished_operations SET account_id = 77 WHERE seq = 2");

    row("synced with a pending operation", 1, entry(12),
        "UPDATE entries SET sync_state = 0 WHERE label = 'waiting'");
    row("waiting without operation", 1, entry(11),
        "UPDATE entries SET sync_state = 1 WHERE label = 'synced'");
    row("waiting task without operation", 1, entry(0x20), "UPDATE tasks SET sync_state = 1");
    row("operation in local-only account", 1, operation(1, 1),
        "UPDATE operation_attempts SET account_id = 1 WHERE result = 0; "
        "UPDATE finished_operations SET account_id = 1 WHERE seq = 1");

    row("two operations of one entry in flight", 2, entry(13),
        "UPDATE offline_operations SET state = 1, lease_owner = 'me', lease_expires_at = 9, "
        "attempt_count = 1, first_attempt_at = 1, base_version = 1 WHERE seq = 5");
    row("sending without a lease", 2, operation(4),
        "UPDATE offline_operations SET lease_owner = NULL WHERE seq = 4");
    row("leased without sending", 2, operation(3),
        "UPDATE offline_operations SET lease_expires_at = 9 WHERE seq = 3");

    row("unknown collection", 3, operation(11),
        "UPDATE finished_operations SET collection = 'other', payload_version = 9 WHERE seq = 11");
    row("unknown state", 3, operation(1), "UPDATE finished_operations SET state = 9 WHERE seq = 1");
    row("unfinished outside the queue", 3, operation(1),
        "UPDATE finished_operations SET state = 0 WHERE seq = 1");
    row("sequence number would be reused", 3, operation(11), "UPDATE accounts SET last_sequence = 10");
    row("successor of another entry", 3, operation(2),
        "UPDATE finished_operations SET superseded_by = (SELECT operation_id FROM offline_operations "
        "WHERE seq = 6) WHERE seq = 2");
    row("superseded by itself", 3, operation(2),
        "UPDATE finished_operations SET superseded_by = operation_id WHERE seq = 2");
    row("discarded with a successor", 3, operation(2),
        "UPDATE finished_operations SET state = 8 WHERE seq = 2");
    row("head flag set too early", 3, operation(5),
        "UPDATE offline_operations SET is_head = 1 WHERE seq = 5");
    row("head flag missing", 3, operation(3), "UPDATE offline_operations SET is_head = 0 WHERE seq = 3");

    row("duplicate operation id", 4, operation(1),
        "UPDATE offline_operations SET operation_id = (SELECT operation_id FROM finished_operations "
        "WHERE seq = 1) WHERE seq = 12");
    row("attempts without first_attempt_at", 4, operation(4),
        "UPDATE offline_operations SET first_attempt_at = NULL WHERE seq = 4");
    row("first_attempt_at without attempts", 4, operation(3),
        "UPDATE offline_operations SET first_attempt_at = 1 WHERE seq = 3");
    row("create with base version", 4, operation(3),
        "UPDATE offline_operations SET base_version = 1 WHERE seq = 3");
    row("sent update without base version", 4, operation(8),
        "UPDATE offline_operations SET base_version = NULL WHERE seq = 8");
    row("payload of another entry", 4, operation(3),
        "UPDATE offline_operations SET (payload_json, payload_fingerprint) = (SELECT payload_json, "
        "payload_fingerprint FROM offline_operations WHERE seq = 6) WHERE seq = 3");

    row("wrong fingerprint of finished operation", 5, operation(1),
        "UPDATE finished_operations SET payload_fingerprint = zeroblob(32) WHERE seq = 1");
    row("wrong fingerprint of deletion", 5, operation(9),
        "UPDATE offline_operations SET payload_fingerprint = zeroblob(32) WHERE seq = 9");
    row("modified payload", 5, operation(1),
        "UPDATE finished_operations SET payload_json = CAST(replace(CAST(payload_json AS TEXT), "
        "'secret note', 'other note') AS BLOB) WHERE seq = 1");
    row("unreadable payload", 5, operation(3),
        "UPDATE offline_operations SET payload_json = CAST('{' AS BLOB) WHERE seq = 3");

    row("attempt of another account", 6, operation(4),
        "UPDATE operation_attempts SET account_id = 3 WHERE result = 2");
    row("attempt count too low", 6, operation(4),
        "UPDATE offline_operations SET attempt_count = 1 WHERE seq = 4");
    row("missing attempt", 6, operation(4), "DELETE FROM operation_attempts WHERE result = 2");
    row("attempt without operation", 6, operation(1), "DELETE FROM finished_operations WHERE seq = 1");
    row("unfinished attempt of rejected operation", 6, operation(7),
        "UPDATE operation_attempts SET finished_at = NULL, result = NULL WHERE hex(operation_id) LIKE '%07'");
    row("finished attempt without result", 6, operation(7),
        "UPDATE operation_attempts SET result = NULL WHERE hex(operation_id) LIKE '%07'");

    row("synced with different local value", 7, entry(11),
        "UPDATE entries SET server_fields = '{}' WHERE label = 'synced'");
    row("synced, unknown to the server", 7, entry(11),
        "UPDATE entries SET version = NULL WHERE label = 'synced'");
    row("synced but deleted on the server", 7, entry(11),
        "UPDATE entries SET server_deleted = 1 WHERE label = 'synced'");
    row("synced but locally deleted", 7, entry(11), "UPDATE entries SET deleted = 1 WHERE label = 'synced'");
    row("synced, with an error", 7, entry(11),
        "UPDATE entries SET sync_error = 'FORBIDDEN' WHERE label = 'synced'");
    row("local value differs from payload", 7, entry(12),
        "UPDATE entries SET [values] = replace([values], '72', '73') WHERE label = 'waiting'");
    row("local offset differs from payload", 7, entry(12),
        "UPDATE entries SET time_offset = 0 WHERE label = 'waiting'");
    row("conflict with server value as local value", 7, entry(16),
        "UPDATE entries SET [values] = server_fields -> 'values' WHERE label = 'conflict'");
    row("locally deleted without deletion", 7, entry(12),
        "UPDATE entries SET deleted = 1 WHERE label = 'waiting'");
    row("pending deletion without deleted flag", 7, entry(17),
        "UPDATE entries SET deleted = 0 WHERE label = 'deleted'");
    row("wrong sync state", 7, entry(16), "UPDATE entries SET sync_state = 5 WHERE label = 'conflict'");
    row("wrong sync error", 7, entry(14), "UPDATE entries SET sync_error = '' WHERE label = 'retry'");
    row("wrong next attempt time", 7, entry(14),
        "UPDATE entries SET next_attempt_at = 16 WHERE label = 'retry'");
    row("local-only entry marked as synced", 7, entry(1, 1),
        "UPDATE entries SET sync_state = 0 WHERE label = 'local'");
    row("local label differs from payload", 7, entry(12),
        "UPDATE entries SET label = 'secret' WHERE label = 'waiting'");
    row("canceled update still in the local state", 7, entry(13),
        "DELETE FROM offline_operations WHERE seq = 5; UPDATE offline_operations SET discard_wanted = 1 "
        "WHERE seq = 4; UPDATE entries SET server_fields = '{}', sync_error = 'GIVEN_UP' WHERE label = "
        "'sending'");
    row("task that differs from the server", 7, entry(0x20), "UPDATE tasks SET server_fields = '{}'");
    row("invalid extra fields", 7, entry(0x20), "UPDATE tasks SET extra_fields = '{'");
    row("invalid revision", 7, entry(11), "UPDATE record_history SET fields = 'secret'");
    row("id in two collections", 7, entry(11),
        "UPDATE tasks SET local_id = (SELECT local_id FROM entries WHERE label = 'synced')");
    row("operation of another collection", 7, operation(10),
        "UPDATE offline_operations SET collection = 'tasks' WHERE seq = 10");
    row("missing entry", 7, operation(3), "DELETE FROM entries WHERE label = 'waiting'");

    row("operation for entry of another account", 8, operation(9, 3),
        "UPDATE offline_operations SET account_id = 3 WHERE seq = 9; "
        "UPDATE entries SET deleted = 0, sync_state = 0 WHERE label = 'deleted'");
    row("superseded by another account", 8, operation(2),
        "UPDATE finished_operations SET superseded_by = (SELECT operation_id FROM offline_operations "
        "WHERE seq = 12) WHERE seq = 2");
    row("history in another account", 8, entry(11, 3), "UPDATE record_history SET account_id = 3");

    row("cursor without server", 9, QStringLiteral("account of account 1: "),
        "UPDATE accounts SET change_cursor = 'c' WHERE account_id = 1");
}

DAYBOOK_TEST(TestIntegrityCheck)

} // namespace daybook::tst_integritycheck

#include "tst_integritycheck.moc"
