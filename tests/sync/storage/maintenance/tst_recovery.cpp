#include "tests/support/files.h"
#include "tests/support/storefixture.h"
#include "tests/support/testcollections.h"
#include "tests/support/testing.h"

#include <DaybookSync/Recovery>

namespace daybook::tst_recovery {

using namespace Qt::StringLiterals;

namespace {

constexpr int pageSize = 4096;
constexpr int recordsPerCollection = 40;

/// Returns a schema whose collections `notes` and `quotes` have rows of the same shape.
Schema makeSchema(const Collection &tasks)
{
    return {{entryCollection(), tasks, {u"notes"_s, {{u"title"_s}}}, {u"quotes"_s, {{u"title"_s}}}}};
}

} // namespace

/// Tests recovery and queue repair with several collections. tst_robustness_store covers more kinds of
/// damage.
class TestRecovery : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        const QString path = m_folder.filePath(u"intact.sqlite"_s);
        // `done` is added later, so the columns of `tasks` have another order than its fields.
        unwrap(openDatabase(path, makeSchema(withoutFields(taskCollection(), {u"done"_s}))));
        {
            StoreFixture fixture(m_schema, path);
            for (int i = 0; i < recordsPerCollection; ++i) {
                const QString title = QString::number(i).leftJustified(100, u'.'); // Fills several pages.
                unwrap(fixture.records().create(u"tasks"_s, fullTaskFields(title)));
                unwrap(fixture.records().create(u"notes"_s, taskFields("note "_L1 + title)));
                unwrap(fixture.records().create(u"quotes"_s, taskFields("quote "_L1 + title)));
            }
            for (int i = 0; i < 30; ++i) {
                const Lease lease = fixture.lease();
                fixture.acknowledge(lease, {1, *lease.operation.fields});
            }
            m_records = allRecords(fixture);
            const auto read = [](const Statement &row) -> Result<std::pair<QString, qint64>> {
                return std::pair(row.text(0), row.number(1));
            };
            for (const auto &[name, page] :
                 unwrap(selectAll(*fixture.connection, u"SELECT name, rootpage FROM sqlite_schema"_s, read)))
                m_rootPages.insert(name, page);
        }
        m_file = fileContents(path);
    }

    void keepsRecordsInTheirCollections_data()
    {
        QTest::addColumn<QString>("damaged");
        for (const char *names : {"tasks", "quotes", "notes quotes", "notes quotes notes:id",
                                  "quotes quotes:id offline_operations", "collections", "sqlite_schema"})
            QTest::newRow(names) << QString::fromLatin1(names);
    }
    void keepsRecordsInTheirCollections()
    {
        QFETCH(const QString, damaged);
        QByteArray file = m_file;
        for (const QString &name : damaged.split(u' '))
            file.replace((m_rootPages.value(name, 1) - 1) * pageSize, pageSize, QByteArray(pageSize, '\x55'));
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"damaged.sqlite"_s);
        QVERIFY(overwriteFile(path, file));
        const RecoveryReport report = unwrap(recoverDatabase({path, m_schema, {}, &m_clock, &m_random}));
        QCOMPARE(report.recordCount, 3 * recordsPerCollection);
        QCOMPARE(report.unsyncedCount, 3 * recordsPerCollection - 30);
        QCOMPARE(report.lostCount.value_or(0), 0);
        const StoreFixture recovered(m_schema, path);
        QCOMPARE(recovered.integrityViolations(), QString());
        QCOMPARE(allRecords(recovered), m_records);
    }

    void cancellationAtAnyStepKeepsDatabase()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"kept.sqlite"_s);
        QVERIFY(overwriteFile(path, m_file));
        for (int canceledStep = 0;; ++canceledStep) {
            int step = 0;
            const auto report = recoverDatabase({path, m_schema, {}, &m_clock, &m_random},
                                                {.shouldCancel = [&] { return step++ == canceledStep; }});
            if (step > 0 && step <= canceledStep)
                break;
            QVERIFY(!report && report.error().kind == ErrorKind::Canceled);
            QVERIFY(damagedDatabaseFiles(path).isEmpty());
            QCOMPARE(allRecords(StoreFixture(m_schema, path)), m_records);
        }
    }

    void scavengesRealNumbers()
    {
        const Collection sites{u"sites"_s, {{u"latitude"_s, Field::Real}}};
        const Schema schema{{entryCollection(), sites}};
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"sites.sqlite"_s);
        QList<Record> records;
        qint64 rootPage = 0;
        {
            const StoreFixture fixture(schema, path);
            for (int i = 0; i < 200; ++i) // Fills several pages. Every other number is whole.
                unwrap(
                    fixture.records().create(sites.name, unwrap(sites.toFields({{u"latitude"_s, i / 2.0}}))));
            // Without operations, only the rows can restore the records.
            unwrap(execute(*fixture.connection, u"DELETE FROM offline_operations"_s));
            records = unwrap(fixture.store->records(sites.name));
            rootPage = fixture.queryNumber(u"SELECT rootpage FROM sqlite_schema WHERE name = 'sites'"_s);
        }
        QVERIFY(overwriteFile(path, fileContents(path).replace((rootPage - 1) * pageSize, pageSize,
                                                               QByteArray(pageSize, '\x55'))));
        unwrap(recoverDatabase({path, schema, {}, &m_clock, &m_random}));
        QCOMPARE(unwrap(StoreFixture(schema, path).store->records(sites.name)), records);
    }

    void repairsQueueOfEveryCollection()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"incomplete.sqlite"_s);
        QVERIFY(overwriteFile(path, m_file));
        for (const QString &loss : {u"DELETE FROM tasks WHERE sync_state <> 0"_s,
                                    u"DELETE FROM offline_operations WHERE collection = 'quotes'"_s})
            unwrap(execute(*unwrap(openDatabase(path, m_schema)), loss));
        unwrap(recoverDatabase({path, m_schema, {}, &m_clock, &m_random}));
        const StoreFixture recovered(m_schema, path);
        QCOMPARE(recovered.integrityViolations(), QString());
        QCOMPARE(allRecords(recovered), m_records);
    }

private:
    QList<Record> allRecords(const StoreFixture &fixture) const
    {
        QList<Record> records;
        for (const Collection &collection : m_schema.collections)
            records += unwrap(fixture.store->records(collection.name));
        return records;
    }

    const Schema m_schema = makeSchema(taskCollection());
    QTemporaryDir m_folder;
    QByteArray m_file;
    QHash<QString, qint64> m_rootPages;
    QList<Record> m_records;
    FakeClock m_clock;
    SeededRandom m_random{1};
};

DAYBOOK_TEST(TestRecovery)

} // namespace daybook::tst_recovery

#include "tst_recovery.moc"
