#include "sync/storage/maintenance/backup.h"
#include "sync/storage/maintenance/dailysnapshot_p.h"
#include "sync/storage/maintenance/recovery.h"
#include "sync/storage/snapshots/recordinventory.h"
#include "tests/support/files.h"
#include "tests/support/sqlitefile.h"
#include "tests/support/storescenario.h"
#include "tests/support/testcollections.h"
#include "tests/support/testing.h"

#include <QDir>

namespace daybook::tst_backup {

using namespace Qt::StringLiterals;

class TestBackup : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<StoreFixture>(entryAndTaskSchema()); }
    void cleanup() { QCOMPARE(m_fixture->integrityViolations(), QString()); }

    void restoresWithOrdinaryOperations_data()
    {
        addScenarioColumns();
        addScenarioRow("edit lease ack", "C:done U:done U:pending", "100 waiting");
        addScenarioRow("edit", "C:done U:superseded", "100 synced");
        addScenarioRow("delete", "C:done D:superseded", "100 synced");
        addScenarioRow("delete lease ack", "C:done D:done U:pending", "100 waiting");
        addScenarioRow("edit lease conflict", "C:done U:conflict", "101 conflict");
    }
    void restoresWithOrdinaryOperations()
    {
        QFETCH(QString, steps);
        const RecordId id = m_fixture->add(100);
        backUp();
        play(*m_fixture, id, "lease ack "_L1 + steps);
        const QString before = m_fixture->operations(id);
        const RestoreReport unselected = unwrap(restore({backupPath(), false}));
        QCOMPARE(unselected.differences.size() + unselected.skipped, 1);
        QCOMPARE(m_fixture->operations(id), before);

        unwrap(restore({.path = backupPath(), .isPreview = false, .selectedIds = {id}}));
        QTEST(m_fixture->operations(id), "operations");
        QTEST(describeEntry(*m_fixture, id), "localState");
    }

    void previewMatchesRestoreInAllCollections()
    {
        m_fixture->addSynced(1);
        const RecordId edited = m_fixture->addSynced(2);
        const RecordId task = unwrap(m_fixture->records().create(u"tasks"_s, fullTaskFields(u"Mow"_s)));
        QCOMPARE(backUp(), 3);
        unwrap(m_fixture->edit(edited, fieldsWith(20)));
        unwrap(m_fixture->store->remove({task}));
        m_fixture->add(4);

        const QList<qint64> expected = {0, 2, 1, 1};
        QCOMPARE(counts(restore({.path = backupPath(), .selectsAll = true})), expected);
        QCOMPARE(describeEntry(*m_fixture, edited), u"20 waiting"_s);
        QCOMPARE(counts(restore({.path = backupPath(), .isPreview = false, .selectsAll = true})), expected);
        QVERIFY(unwrap(m_fixture->store->record(task)).fields == fullTaskFields(u"Mow"_s));
        QVERIFY(m_fixture->history(edited).last().fields == fieldsWith(20));
        QCOMPARE(counts(restore({backupPath(), false})), (QList<qint64>{0, 0, 3, 1}));
    }

    void readsOtherAccountOfSnapshotOnlyForSameUsername()
    {
        unwrap(m_fixture->records().create(entryCollection().name, fieldsWith(1, u"confidential"_s)));
        unwrap(createDailySnapshot(m_fixture->handle(), m_fixture->clock.now()));
        m_fixture->account = m_fixture->signIn(u"a-2"_s);
        const QString snapshot = listSnapshots(m_fixture->path).first().path;
        const auto rename = [this](const QString &username) {
            unwrap(execute(*m_fixture->connection, u"UPDATE accounts SET username = ? WHERE account_id = ?"_s,
                           username, m_fixture->account.id));
        };
        rename(u"ADA"_s);
        QCOMPARE(restore({snapshot, true}).error().code, backupcode::otherAccount);
        QCOMPARE(unwrap(restore({snapshot, true, true})).added, 1);
        rename(u"ben"_s);
        QCOMPARE(restore({snapshot, false, true}).error().code, backupcode::noRecords);
        QCOMPARE(backUp(), 0);
        QVERIFY(!fileContents(backupPath()).contains("confidential"));
    }

    void backupOfOtherAccountNeedsConsent()
    {
        m_fixture->add(1);
        backUp();
        m_fixture->account = m_fixture->signIn(u"a-2"_s);
        QCOMPARE(restore({backupPath(), false}).error().code, backupcode::otherAccount);
        QCOMPARE(unwrap(restore({backupPath(), false, true})).added, 1);
    }

    void migratesCopyOfOlderBackup()
    {
        StoreFixture older(olderEntryAndTaskSchema());
        const RecordId id = unwrap(older.records().create(u"tasks"_s, taskFields(u"Mow"_s)));
        unwrap(writeBackup(older.handle(), backupPath(), {}));
        const QByteArray original = fileContents(backupPath());
        QCOMPARE(unwrap(restore({backupPath(), false})).added, 1);
        QVERIFY(m_fixture->lastOperation(id).mayExistOnServer);
        QCOMPARE(fileContents(backupPath()), original);
    }

    void rejectsBadFileBeforeWriting()
    {
        const RecordId id = m_fixture->add(1);
        backUp();
        unwrap(m_fixture->store->remove({id}));
        const QByteArray good = fileContents(backupPath());
        const auto patched = [&good](int offset, const QByteArray &bytes) {
            return QByteArray(good).replace(offset, bytes.size(), bytes);
        };
        const QList<std::pair<QByteArray, QLatin1StringView>> files = {
            {{}, backupcode::invalid},
            {QByteArray(8192, 'x'), backupcode::invalid},
            {good.chopped(1), backupcode::invalid},
            {good.chopped(4096), backupcode::invalid},
            {patched(4096 * 3, QByteArray(4096, 'x')), backupcode::invalid},
            {patched(68, "Othr"), backupcode::invalid}, // application_id
            {patched(63, "\x0c"), storecode::tooOld},
            {patched(62, "\x7f"), backupcode::tooNew}}; // user_version
        for (const auto &[content, code] : files) {
            QVERIFY(overwriteFile(backupPath(), content));
            QCOMPARE(restore({backupPath(), false}).error().code, code);
            QCOMPARE(fileContents(backupPath()), content);
        }
        QCOMPARE(restore({m_fixture->path, false}).error().code, backupcode::invalid);
        QCOMPARE(restore({backupPath() + u'x', false}).error().code, backupcode::unreadable);
        QCOMPARE(liveEntryCount(*m_fixture->store), 0);
        QVERIFY(QDir(snapshotFolder(m_fixture->path)).isEmpty());
    }

    void rejectsEndlessViewInPlaceOfTable_data()
    {
        QTest::addColumn<QString>("table");
        for (const char *table : {"entries", "Tasks", "accounts", "collections", "meta"})
            QTest::newRow(table) << QString::fromLatin1(table);
    }
    void rejectsEndlessViewInPlaceOfTable()
    {
        QFETCH(const QString, table);
        m_fixture->add(1);
        backUp();
        for (const QString &sql :
             {u"ALTER TABLE %1 RENAME TO hidden"_s,
              u"CREATE VIEW %1 AS WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) "
              "SELECT hidden.* FROM n CROSS JOIN hidden"_s})
            QVERIFY(modifySqliteFile(backupPath(), sql.arg(table)) >= 0);
        QCOMPARE(restore({backupPath(), false}).error().code, backupcode::invalid);

        // The same file as a snapshot, and as the database
        const Schema schema = entryAndTaskSchema();
        const auto connection = unwrap(openDatabase(m_fixture->path, schema));
        QCOMPARE(readCopy(*connection, backupPath(), [] { return Result<void>(); }).error().kind,
                 ErrorKind::StoreCorrupt);
        QCOMPARE(openDatabase(backupPath(), schema).error().kind, ErrorKind::StoreCorrupt);
        DatabaseHandle damaged = m_fixture->handle();
        damaged.path = backupPath();
        QVERIFY(recoverDatabase(damaged, {}));
    }

    void restoresFileWithViewsAndTriggersOfUser()
    {
        const RecordId id = m_fixture->add(1);
        backUp();
        unwrap(m_fixture->store->remove({id}));
        for (const QString &sql :
             {u"CREATE VIEW report AS SELECT note FROM entries"_s,
              u"CREATE TRIGGER \"my \"\"log\" AFTER INSERT ON meta BEGIN SELECT 1; END"_s})
            QVERIFY(modifySqliteFile(backupPath(), sql) >= 0);
        unwrap(restore({.path = backupPath(), .isPreview = false, .selectsAll = true}));
        QCOMPARE(liveEntryCount(*m_fixture->store), 1);
    }

    void canceledBackupKeepsExistingFile()
    {
        QVERIFY(overwriteFile(backupPath(), "earlier"));
        QVERIFY(!writeBackup(m_fixture->handle(), backupPath(), {.shouldCancel = [] { return true; }}));
        QCOMPARE(fileContents(backupPath()), QByteArray("earlier"));
        QVERIFY(!writeBackup(m_fixture->handle(), m_fixture->path, {}));
    }

private:
    QString backupPath() const { return m_fixture->folder.filePath(u"backup.daybook"_s); }
    qint64 backUp() const { return unwrap(writeBackup(m_fixture->handle(), backupPath(), {})); }
    Result<RestoreReport> restore(const RestoreRequest &request)
    {
        return restoreBackup(m_fixture->handle(), request, {});
    }
    static QList<qint64> counts(const Result<RestoreReport> &result)
    {
        const RestoreReport report = unwrap(result);
        return {report.added, report.changed, report.unchanged, report.notInBackup};
    }

    std::unique_ptr<StoreFixture> m_fixture;
};

DAYBOOK_TEST(TestBackup)

} // namespace daybook::tst_backup

#include "tst_backup.moc"
