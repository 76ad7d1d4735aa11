#include "sync/sql/migrator.h"

#include "tests/support/storefixture.h"
#include "tests/sync/storebuilder.h"

#include "models/store/entryquery.h"
#include "sync/queue/operationqueue.h"
#include "tests/support/testing.h"

namespace daybook::tst_migrator {

namespace {

/// Opens an empty database with schema \p version.
std::unique_ptr<Connection> openWithSchemaVersion(const QString &path, int version)
{
    auto connection = unwrap(Connection::open(path));
    StoreBuilder store(*connection);
    for (const auto &[kind, name] :
         std::initializer_list<std::pair<const char *, const char *>>{{"TABLE", "entries_search"},
                                                                      {"VIEW", "entry_words"},
                                                                      {"TABLE", "operation_attempts"},
                                                                      {"TABLE", "offline_operations"},
                                                                      {"TABLE", "entry_history"},
                                                                      {"TABLE", "entries"},
                                                                      {"TABLE", "accounts"},
                                                                      {"TABLE", "meta"}})
        store.run(QStringLiteral("DROP %1 %2").arg(QLatin1String(kind), QLatin1String(name)));
    store.run(QStringLiteral("PRAGMA user_version = 0"));
    unwrap(migrate(*connection, version));
    return connection;
}

const QString insertEntry = QStringLiteral(
    "INSERT INTO entries (account_id, local_id, value, recorded_at, recorded_offset, category, "
    "note, deleted, sync_state, sync_error) VALUES (?, ?, ?, ?, 60, ?, ?, ?, 0, '')");

/// Returns the definitions of all tables, indexes, views and triggers.
QStringList schema(Connection &connection)
{
    return unwrap(selectAll(connection,
                            QStringLiteral("SELECT type || ' ' || name || ': ' || ifnull(sql, '') "
                                           "FROM sqlite_master ORDER BY type, name"),
                            readText));
}

/// Returns all columns of each entry except its position.
QStringList rows(Connection &connection)
{
    return unwrap(selectAll(
        connection,
        QStringLiteral(R"(SELECT json_array(account_id, hex(local_id), value, recorded_at, recorded_offset,
    category, note, deleted, server_id, version, server_value, server_recorded_at, server_recorded_offset,
    server_category, server_note, server_deleted, sync_state, sync_error, next_attempt_at)
FROM entries ORDER BY recorded_at DESC, local_id)"),
        readText));
}

} // namespace

class TestMigrator : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_path = m_folder->filePath(QStringLiteral("daybook.sqlite"));
    }

    void preservesEntryOrderAndBuildsSearchIndex()
    {
        QStringList before;
        {
            const auto connection = openWithSchemaVersion(m_path, 1);
            StoreBuilder store(*connection);
            store.run(QStringLiteral("INSERT INTO accounts (account_id, server_origin, server_account_id, "
                                     "username, display_name, signed_in) VALUES (2, 'o', 'a', '', '', 1), "
                                     "(3, 'o', 'b', '', '', 1)"));
            // Includes equal timestamps within and across accounts, timestamps before 1970, and deleted
            // entries.
            for (int i = 0; i < 60; ++i)
                unwrap(execute(*connection, insertEntry, 2 + i % 2, numberedId<ClientEntryId>(i * 7 % 60 + 1),
                               i, (i % 5 - 2) * 1000, QStringLiteral("Category %1").arg(i % 3),
                               QStringLiteral("note%1").arg(i), i % 10 == 0));
            store.run(QStringLiteral("UPDATE entries SET server_id = 's', version = value, "
                                     "server_value = value, server_recorded_at = recorded_at, "
                                     "server_recorded_offset = 1, server_category = 'c', server_note = 'n', "
                                     "server_deleted = 0, sync_error = 'E', next_attempt_at = 5 "
                                     "WHERE value > 30"));
            before = rows(*connection);
        }
        const auto connection = unwrap(Connection::open(m_path));
        QCOMPARE(before.size(), 60);
        QCOMPARE(rows(*connection), before);
        const auto inOldOrder = [&](int account) {
            return unwrap(selectAll(*connection,
                                    QStringLiteral("SELECT value FROM entries WHERE account_id = ? "
                                                   "AND deleted = 0 ORDER BY recorded_at DESC, local_id"),
                                    readNumber, account));
        };
        for (const int account : {2, 3}) {
            const EntryQuery query(*connection, AccountId(account));
            QList<qint64> values;
            for (const Entry &entry : unwrap(query.entriesAfter({}, {}, 100)))
                values.append(entry.fields.value.thousandths());
            QVERIFY(!values.isEmpty());
            QCOMPARE(values, inOldOrder(account));
            EntryFilter filter;
            filter.search = QStringLiteral("note");
            QCOMPARE(unwrap(query.countRange(filter, {}, 100)).count, values.size());
        }
        const IntegrityReport report = unwrap(checkIntegrity(*connection));
        for (const Violation &violation : report.violations) // The test data violates other invariants.
            QVERIFY2(!violation.detail.contains(QLatin1String("position")) &&
                         !violation.detail.contains(QLatin1String("search")),
                     qPrintable(violation.detail));
        QVERIFY(report.violationCounts.at(0) == 0);
    }

    void migratesOverflowedMillisecond()
    {
        constexpr int entries = 40'000;
        {
            const auto connection = openWithSchemaVersion(m_path, 1);
            StoreBuilder(*connection)
                .run(QStringLiteral(R"(WITH RECURSIVE n (i) AS (
    SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < %1)
INSERT INTO entries (account_id, local_id, value, recorded_at, recorded_offset, category, note, deleted,
    sync_state, sync_error) SELECT 1, randomblob(16), i, 1000 + i / 39999, 0, '', '', 0, 7, '' FROM n)")
                         .arg(entries));
        }
        const auto connection = unwrap(Connection::open(m_path));
        const IntegrityReport report = unwrap(checkIntegrity(*connection));
        QVERIFY(report.isClean());
        QCOMPARE(report.entries, entries);
        const EntryQuery query(*connection, AccountId(1));
        const QList<Entry> newest = unwrap(query.entriesAfter({}, {}, 3));
        QCOMPARE(newest[0].fields.recordedAt.instant, fromEpochMilliseconds(1001));
        QCOMPARE(newest[1].fields.recordedAt.instant, fromEpochMilliseconds(1001));
        QCOMPARE(newest[2].fields.recordedAt.instant, fromEpochMilliseconds(1000));
    }

    void migratesEveryVersionToLatestSchema()
    {
        const QString latest = m_folder->filePath(QStringLiteral("latest.sqlite"));
        const QStringList expected = schema(*unwrap(Connection::open(latest)));
        QVERIFY(expected.size() > 10);
        for (int version = 1; version < latestSchemaVersion(); ++version) {
            const QString path = m_folder->filePath(QStringLiteral("version%1.sqlite").arg(version));
            QVERIFY(schema(*openWithSchemaVersion(path, version)) != expected);
            QCOMPARE(schema(*unwrap(Connection::open(path))), expected);
        }
    }

    void preservesOperationsWithoutCancelFlag()
    {
        {
            const auto connection = openWithSchemaVersion(m_path, 2);
            StoreBuilder store(*connection);
            buildAccounts(store);
            buildQueue(store);
        }
        const auto connection = unwrap(Connection::open(m_path));
        const IntegrityReport report = unwrap(checkIntegrity(*connection));
        QVERIFY2(report.isClean(),
                 qPrintable(report.isClean() ? QString() : report.violations.first().detail));
        QCOMPARE(report.operations, 12);
        OperationQueue queue(*connection, AccountId(2));
        const OperationId id = numberedId<OperationId>(9);
        const Operation migrated = *unwrap(queue.find(id));
        QVERIFY(!migrated.cancelRequested);
        Operation canceled = migrated;
        canceled.state = OperationState::Sending;
        canceled.cancelRequested = true;
        QVERIFY(unwrap(runInTransaction(*connection, [&](Transaction &transaction) {
            return queue.transition(transaction, migrated, canceled);
        })));
        QVERIFY(unwrap(queue.find(id))->cancelRequested);
    }

private:
    std::unique_ptr<QTemporaryDir> m_folder;
    QString m_path;
};

DAYBOOK_TEST(TestMigrator)

} // namespace daybook::tst_migrator

#include "tst_migrator.moc"
