#include "sync/store/integrity/recovery.h"
#include "sync/store/migrator.h"
#include "sync/store/recordtable.h"
#include "tests/support/files.h"
#include "tests/support/storefixture.h"
#include "tests/support/testcollections.h"
#include "tests/support/testing.h"
#include "tests/sync/storebuilder.h"

namespace daybook::tst_legacyschema {

using namespace Qt::StringLiterals;

namespace {

constexpr int pageSize = 4096;

/// Returns the definitions and root pages of all tables, indexes, views and triggers.
QStringList definitions(Connection &connection)
{
    return unwrap(selectAll(connection,
                            u"SELECT name || ' ' || rootpage || ': ' || ifnull(sql, '') FROM sqlite_schema "
                            "UNION ALL SELECT name || layout FROM collections ORDER BY 1"_s,
                            readText));
}

qint64 queryNumber(Connection &connection, const QString &sql)
{
    return unwrap(selectOne(connection, sql, readNumber));
}

/// Adds \p count local entries with the values 1 to \p count thousandths. Their times descend.
void addLocalEntries(Connection &connection, int count)
{
    unwrap(execute(connection,
                   uR"(WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?)
INSERT INTO entries (rowid, account_id, local_id, value, recorded_at, recorded_offset, category, note, deleted,
    sync_state, sync_error)
SELECT (100 - i) * 32768, 1, randomblob(16), i, 100 - i, 60, 'weight', 'note ' || i, 0, 7, '' FROM n)"_s,
                   count));
}

} // namespace

/// Tests the migration of databases of Daybook 0.1. tst_upgrade covers their queues.
class TestLegacySchema : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_path = m_folder->filePath(u"daybook.sqlite"_s);
    }

    void migratedDatabaseEqualsNewDatabase_data()
    {
        QTest::addColumn<int>("version");
        for (int version = 1; version < firstCollectionsVersion; ++version)
            QTest::addRow("version %d", version) << version;
    }
    void migratedDatabaseEqualsNewDatabase()
    {
        QFETCH(const int, version);
        addLocalEntries(*createLegacy(version), 200);
        const auto migrated = open();
        const auto fresh = unwrap(openDatabase(m_folder->filePath(u"new.sqlite"_s), daybookSchema()));
        QCOMPARE(definitions(*migrated), definitions(*fresh));
        QCOMPARE(unwrap(migrated->userVersion()), latestSchemaVersion);
        QVERIFY(unwrap(checkIntegrity(*migrated, daybookSchema())).isClean());
        // The rows are in the order of their times.
        QCOMPARE(queryNumber(*migrated, u"SELECT count(*) FROM entries WHERE record_key = 201 - value "
                                        "AND recorded_at = 100 - value AND note = 'note ' || value"_s),
                 200);
    }

    void migratesVersion9_data()
    {
        QTest::addColumn<bool>("isRecovered");
        QTest::newRow("opened") << false;
        QTest::newRow("recovered") << true;
    }
    void migratesVersion9()
    {
        QFETCH(const bool, isRecovered);
        {
            StoreFixture old(Schema{{withoutFields(entryCollection(), {u"values"_s})}}, m_path);
            old.addSynced(1);
            old.add(2); // Version 9 has found that the server has lost this entry.
            unwrap(old.syncStore->recordRejected(
                old.lease(), attemptOutcome(AttemptResult::Rejected, clientcode::lostByServer)));
            for (const char *statement : {"DROP TABLE server_checkpoints", "DROP TABLE record_tombstones",
                                          "ALTER TABLE entries RENAME server_serial TO server_epoch",
                                          "ALTER TABLE accounts RENAME repair_serial TO server_epoch",
                                          "ALTER TABLE accounts RENAME repaired_serial TO compared_epoch",
                                          "ALTER TABLE accounts RENAME response_serial TO removals",
                                          "ALTER TABLE accounts DROP reuploaded_count",
                                          "UPDATE accounts SET server_epoch = 2, compared_epoch = 2, "
                                          "change_cursor = 'c' WHERE signed_in",
                                          "UPDATE entries SET server_epoch = 2", "PRAGMA user_version = 9"})
                unwrap(execute(*old.connection, QString::fromLatin1(statement)));
        }
        if (isRecovered) {
            FakeClock clock;
            SeededRandom random(1);
            QCOMPARE(unwrap(recoverDatabase({m_path, daybookSchema(), {}, &clock, &random})).recordCount, 2);
        }
        // The first sync compares all records, and uploads the entry that the server lacks.
        StoreFixture migrated(m_path);
        SyncStore &store = *migrated.syncStore;
        QVERIFY(unwrap(store.historyPosition()).isRepairing);
        while (!unwrap(store.applyChanges(unwrap(store.pullPosition()), {}, u"end"_s, true, {1, 1}))
                    .isUpToDate) {
        }
        QCOMPARE(unwrap(store.summary()).pending, 2);
        QCOMPARE(migrated.integrityViolations(), QString());
    }

    void upgradesVersion10WithoutRepair()
    {
        {
            StoreFixture old(m_path);
            old.addSynced(1);
            unwrap(old.connection->setUserVersion(10));
        }
        StoreFixture migrated(m_path);
        QCOMPARE(unwrap(migrated.connection->userVersion()), latestSchemaVersion);
        QVERIFY(!unwrap(migrated.syncStore->historyPosition()).isRepairing);
    }

    void migratesEntriesOfOneMillisecond()
    {
        constexpr int count = 33'000; // Version 2 has 32768 positions per millisecond.
        {
            const auto legacy = createLegacy(1);
            addLocalEntries(*legacy, count);
            unwrap(execute(*legacy, u"UPDATE entries SET recorded_at = value / 32999, note = ''"_s));
        }
        QCOMPARE(queryNumber(*open(), u"SELECT count(DISTINCT value) FROM entries"_s), count);
    }

    void convertsServerStateAndHistory_data()
    {
        QTest::addColumn<QString>("assignments");
        QTest::addColumn<Fields>("server");
        QTest::addColumn<bool>("isDeletedOnServer");
        const auto row = [](const char *assignments, const auto &change, bool isDeletedOnServer = false) {
            EntryFields server = sampleFields(u"weight"_s);
            change(server);
            QTest::newRow(assignments)
                << QString::fromLatin1(assignments) << Fields(server) << isDeletedOnServer;
        };
        const auto unchanged = [](EntryFields &) {};
        row("server_value = value", unchanged);
        row("server_deleted = 1", unchanged, true);
        row("deleted = 1", unchanged, true);
        row("deleted = 1, server_deleted = 0", unchanged);
        row("server_value = -1500", [](EntryFields &f) { f.value = *Decimal::fromThousandths(-1500); });
        row("server_recorded_at = 7",
            [](EntryFields &f) { f.recordedAt.instant = fromEpochMilliseconds(7); });
        row("server_recorded_offset = 0", [](EntryFields &f) { f.recordedAt.utcOffset = {}; });
        row("server_category = ''", [](EntryFields &f) { f.category.clear(); });
        row("server_note = char(34, 10, 54792)", [](EntryFields &f) { f.note = u"\"\n혈"_s; });
    }
    void convertsServerStateAndHistory()
    {
        QFETCH(const QString, assignments);
        QFETCH(const Fields, server);
        QFETCH(const bool, isDeletedOnServer);
        const auto id = numberedId<RecordId>(1);
        const EntryFields local = sampleFields(u"weight"_s);
        {
            const auto legacy = createLegacy(8);
            unwrap(execute(*legacy,
                           u"INSERT INTO entries (account_id, local_id, value, recorded_at, recorded_offset, "
                           "category, note, deleted, sync_state, sync_error, server_id, version) "
                           "VALUES (1, ?, ?, ?, ?, ?, ?, 0, 1, '', 's', 3)"_s,
                           id, local.value, local.recordedAt.instant, local.recordedAt.utcOffset,
                           local.category, local.note));
            unwrap(execute(*legacy, u"UPDATE entries SET "_s + assignments));
            unwrap(execute(*legacy, u"INSERT INTO entry_history SELECT 5, 1, local_id, 1, 9, 2, value, "
                                    "recorded_at, recorded_offset, category, note FROM entries"_s));
        }
        const auto migrated = open();
        const Record record = *unwrap(RecordTable(*migrated, daybookSchema(), AccountId(1)).find(id));
        QCOMPARE(record.fields, Fields(local));
        QCOMPARE(record.server, (ServerState{u"s"_s, 3, server, isDeletedOnServer}));
        QCOMPARE(queryNumber(*migrated, u"SELECT server_fields ISNULL FROM entries"_s),
                 server == Fields(local));
        QCOMPARE(historyOf(*migrated, AccountId(1), id),
                 (QList<Revision>{{RevisionReason(1), fromEpochMilliseconds(9), 2, local}}));
    }

    void erasesWordsOfDeletedEntriesAndShrinksFile()
    {
        {
            const auto legacy = createLegacy(8);
            addLocalEntries(*legacy, 3000);
            unwrap(execute(*legacy, u"UPDATE entries SET note = 'confidential' WHERE value = 1"_s));
            unwrap(execute(*legacy, u"DELETE FROM entries WHERE value = 1"_s));
        }
        const QByteArray before = fileContents(m_path);
        QVERIFY(before.contains("dential")); // The search index omits the prefixes that terms share.
        const auto migrated = open();
        const QByteArray after = fileContents(m_path) + fileContents(m_path + "-wal"_L1);
        QVERIFY(!after.contains("dential"));
        QVERIFY2(after.size() < before.size(), QByteArray::number(after.size()));
        QCOMPARE(queryNumber(*migrated, u"PRAGMA freelist_count"_s), 0);
    }

    void failedMigrationChangesNothing()
    {
        {
            const auto legacy = createLegacy(8);
            addLocalEntries(*legacy, 5);
            unwrap(execute(*legacy, u"CREATE TABLE record_history (obstacle)"_s));
        }
        const QByteArray before = fileContents(m_path);
        QVERIFY(!openDatabase(m_path, daybookSchema()));
        QCOMPARE(fileContents(m_path), before);
    }

    void recoversDamagedFile_data()
    {
        QTest::addColumn<bool>("isMigrated");
        QTest::addColumn<QString>("table");
        for (const char *table : {"sqlite_schema", "entries", "accounts"}) {
            QTest::addRow("%s of version 8", table) << false << QString::fromLatin1(table);
            QTest::addRow("%s after the migration", table) << true << QString::fromLatin1(table);
        }
        QTest::newRow("search index") << false << u"entries_search_data"_s;
    }
    void recoversDamagedFile()
    {
        QFETCH(const bool, isMigrated);
        QFETCH(const QString, table);
        auto connection = createLegacy(8);
        addLocalEntries(*connection, 300);
        if (isMigrated)
            connection = open();
        const QString installId = unwrap(AccountRepository(*connection).installId());
        const qint64 rootPage =
            queryNumber(*connection,
                        u"SELECT ifnull(max(rootpage), 1) FROM sqlite_schema WHERE name = '%1'"_s.arg(table));
        connection.reset();
        QVERIFY(overwriteFile(m_path, fileContents(m_path).replace((rootPage - 1) * pageSize, pageSize,
                                                                   QByteArray(pageSize, '\x55'))));
        FakeClock clock;
        SeededRandom random(1);
        QCOMPARE(unwrap(recoverDatabase({m_path, daybookSchema(), {}, &clock, &random})).recordCount, 300);
        connection = open();
        QVERIFY(unwrap(checkIntegrity(*connection, daybookSchema())).isClean());
        QCOMPARE(queryNumber(*connection, u"SELECT count(*) FROM entries WHERE note = 'note ' || value"_s),
                 300);
        QCOMPARE(unwrap(AccountRepository(*connection).installId()), installId);
    }

private:
    std::unique_ptr<Connection> createLegacy(int version) const
    {
        return unwrap(Connection::openOrCreate(m_path, version, [version](Connection &connection) {
            return createDatabase(connection, daybookSchema(), version);
        }));
    }
    std::unique_ptr<Connection> open() const { return unwrap(openDatabase(m_path, daybookSchema())); }

    std::unique_ptr<QTemporaryDir> m_folder;
    QString m_path;
};

DAYBOOK_TEST(TestLegacySchema)

} // namespace daybook::tst_legacyschema

#include "tst_legacyschema.moc"
