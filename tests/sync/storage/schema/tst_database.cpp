#include "sync/internal/protocol/fieldcodec.h"
#include "sync/record/fieldsjson.h"
#include "sync/storage/maintenance/dailysnapshot_p.h"
#include "sync/storage/maintenance/recovery.h"
#include "sync/storage/schema/migrator.h"
#include "sync/storage/tables/recordtable.h"
#include "tests/support/files.h"
#include "tests/support/storefixture.h"
#include "tests/support/testcollections.h"
#include "tests/support/testing.h"

namespace daybook::tst_database {

using namespace Qt::StringLiterals;

namespace {

const AccountId localAccount(1);

/// Returns the columns and indexes of the table `tasks`, regardless of their order.
QStringList taskTableDefinition(Connection &connection)
{
    return unwrap(selectAll(connection,
                            u"SELECT name || ' ' || type FROM pragma_table_info('tasks') UNION SELECT sql "
                            "FROM sqlite_schema WHERE tbl_name = 'tasks' AND type = 'index'"_s,
                            readText));
}

Collection withType(Collection collection, const QString &name, Field::Type type)
{
    for (Field &field : collection.fields)
        if (field.name == name)
            field.type = type;
    return collection;
}

Result<void> addColor(Connection &connection, Transaction &)
{
    return execute(connection, u"ALTER TABLE accounts ADD color TEXT"_s);
}

Result<void> fillColor(Connection &connection, Transaction &)
{
    return execute(connection, u"UPDATE accounts SET color = 'red'"_s);
}

constexpr std::array<SchemaMigration, 2> testMigrations = {addColor, fillColor};

} // namespace

/// Tests how openDatabase() adapts a database to changed descriptors.
class TestDatabase : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_path = m_folder->filePath(u"tasks.sqlite"_s);
    }

    void adaptsTableWithoutLosingValues_data()
    {
        QTest::addColumn<Collection>("other");
        const Collection &tasks = taskCollection();
        for (const Field &field : tasks.fields)
            QTest::addRow("without %s", qPrintable(field.name)) << withoutFields(tasks, {field.name});
        QTest::newRow("without several") << olderEntryAndTaskSchema().collections.last();
        QTest::newRow("indexed time as text") << withType(tasks, u"doneAt"_s, Field::Text);
        QTest::newRow("decimal as real") << withType(tasks, u"minHours"_s, Field::Real);
        Collection changed = tasks;
        changed.indexes = {{u"done"_s, u"title"_s}};
        QTest::newRow("other index") << changed;
        changed = withoutFields(tasks, {u"minHours"_s});
        changed.fields.prepend({u"min_hours"_s, Field::Integer});
        changed.fields.prepend({u"order"_s});
        QTest::newRow("reused column name and SQL keyword") << changed;
    }
    void adaptsTableWithoutLosingValues()
    {
        QFETCH(const Collection, other);
        const QList<Fields> values = {fullTaskFields(u"full"_s), taskFields(u"plain"_s),
                                      withField(taskFields(u"newer"_s), "unknown", true)};
        insertTasks(*open(taskCollection()), values);
        int step = 0;
        for (const Collection &descriptor : {other, taskCollection()}) {
            const auto connection = open(descriptor);
            const Schema schema{{descriptor}};
            const auto records = storedRecords(*connection, descriptor, localAccount);
            QCOMPARE(records.size(), values.size());
            for (qsizetype i = 0; i < values.size(); ++i)
                QCOMPARE(encodeFields(records[i].fields), encodeFields(values[i]));
            const auto fresh = unwrap(openDatabase(m_folder->filePath(QString::number(++step)), schema));
            QCOMPARE(taskTableDefinition(*connection), taskTableDefinition(*fresh));
        }
        // Queries read the columns, so described values must not stay in extra_fields.
        QCOMPARE(unwrap(selectAll(*open(taskCollection()),
                                  u"SELECT extra_fields FROM tasks WHERE extra_fields NOTNULL"_s, readText)),
                 QStringList(uR"({"unknown":true})"_s));
    }

    void rejectsTypeThatHidesStoredValue()
    {
        const auto withPrice = [](Field::Type type, int scale) {
            return Collection{u"tasks"_s, {{.name = u"price"_s, .type = type, .scale = scale}}};
        };
        const Collection cents = withPrice(Field::Decimal, 2);
        insertTasks(*open(cents), {unwrap(cents.toFields({{u"price"_s, 1.25}}))}, cents);
        for (const Collection &changed :
             {withPrice(Field::Decimal, 1), withPrice(Field::Text, 2), withPrice(Field::Boolean, 2)}) {
            const auto opened = openDatabase(m_path, {{changed}});
            QVERIFY(!opened);
            QCOMPARE(opened.error().kind, ErrorKind::InvalidArgument);
            QVERIFY(opened.error().detail.contains(u"\"price\""_s));
        }
        const Collection wider = withPrice(Field::Decimal, 4);
        QCOMPARE(storedRecords(*open(wider), wider, localAccount).value(0).value(u"price"_s), QVariant(1.25));
    }

    void rewritesOnlyAffectedRows()
    {
        QList<Fields> values(2500, withField(taskFields(u"done"_s), "done", true));
        values += QList<Fields>(500, taskFields(u"plain"_s));
        insertTasks(*open(taskCollection()), values);
        for (const Collection &descriptor : {withoutFields(taskCollection(), {u"done"_s}), taskCollection()})
            QCOMPARE(unwrap(selectOne(*open(descriptor), u"SELECT total_changes()"_s, readNumber)),
                     2500 + (descriptor.field(u"done"_s) ? 1 : 2)); // and the layout and a removed field
    }

    void currentDatabaseOpensWithoutWriteLock()
    {
        open(withoutFields(taskCollection(), {u"title"_s}));
        const auto writer = open(taskCollection()); // The columns now have another order than the fields.
        const auto transaction = unwrap(Transaction::begin(*writer));
        QVERIFY(openDatabase(m_path, {{taskCollection()}}).has_value());
    }

    void addsCollection()
    {
        insertTasks(*open(taskCollection()), {taskFields(u"kept"_s)});
        StoreFixture fixture(entryAndTaskSchema(), m_path);
        fixture.addSynced(1);
        QCOMPARE(fixture.queryNumber(u"SELECT count(*) FROM tasks"_s), 1);
        QCOMPARE(fixture.integrityViolations(), QString());
    }

    void changedDescriptorRereadsFeedForInvalidRecords()
    {
        {
            const auto connection = open(taskCollection());
            unwrap(execute(*connection,
                           u"INSERT INTO accounts (account_id, server_origin, server_account_id, username, "
                           "display_name, signed_in, change_cursor) "
                           "VALUES (2, 'o', 'a', '', '', 1, 'first'), (3, 'o', 'b', '', '', 0, 'second')"_s));
            unwrap(execute(*connection,
                           u"INSERT INTO invalid_records VALUES (2, x'01', 'tasks', 1, '', NULL)"_s));
        }
        const auto cursors = [this](const Collection &descriptor) {
            return unwrap(selectAll(*open(descriptor),
                                    u"SELECT change_cursor FROM accounts WHERE account_id > 1"_s, readText));
        };
        Collection tasks = taskCollection();
        QCOMPARE(cursors(tasks), QStringList({u"first"_s, u"second"_s}));
        tasks.fields.first().maximumCodePoints += 1;
        QCOMPARE(cursors(tasks), QStringList({QString(), u"second"_s}));
    }

    void runsEachMigrationOnce()
    {
        const auto connection = open(taskCollection());
        int upgradeCount = 0;
        for (const size_t count : {1U, 2U, 2U})
            unwrap(migrate(
                *connection, {{taskCollection()}}, [&] { ++upgradeCount; },
                std::span(testMigrations).first(count)));
        QCOMPARE(upgradeCount, 2);
        QCOMPARE(unwrap(selectOne(*connection, u"SELECT color FROM accounts"_s, readText)), u"red"_s);
    }

    void refusesOtherFormatWithoutModifyingFiles_data()
    {
        QTest::addColumn<QString>("pragma");
        QTest::addColumn<ErrorKind>("kind");
        QTest::newRow("earlier major version") << u"user_version = 12"_s << ErrorKind::StoreUnavailable;
        QTest::newRow("later version") << u"user_version = 99"_s << ErrorKind::StoreTooNew;
        QTest::newRow("other application") << u"application_id = 7"_s << ErrorKind::StoreCorrupt;
    }

    void refusesOtherFormatWithoutModifyingFiles()
    {
        QFETCH(const QString, pragma);
        QFETCH(const ErrorKind, kind);
        const QString crashed = m_folder->filePath(u"crashed.sqlite"_s);
        {
            const auto connection = open(taskCollection());
            unwrap(execute(*connection, "PRAGMA "_L1 + pragma));
            for (const auto suffix : {""_L1, "-wal"_L1})
                QVERIFY(QFile::copy(m_path + suffix, crashed + suffix));
        }
        const Schema schema{{taskCollection()}};
        for (const QString &path : {m_path, crashed}) {
            const auto contents = [&path] {
                return QByteArrayList{fileContents(path), fileContents(path + "-wal"_L1)};
            };
            const QByteArrayList before = contents();
            QCOMPARE(openDatabase(path, schema).error().kind, kind);
            QCOMPARE(openDatabaseCopy(path, schema).error().kind, kind);
            if (kind != ErrorKind::StoreCorrupt)
                QCOMPARE(recoverDatabase({path, schema}).error().kind, kind);
            QCOMPARE(contents(), before);
        }
    }

    void failedMigrationChangesNothing_data()
    {
        QTest::addColumn<QString>("event");
        QTest::newRow("after adding the column") << u"UPDATE ON accounts"_s;
        QTest::newRow("after setting the version") << u"UPDATE ON tasks"_s;
    }
    void failedMigrationChangesNothing()
    {
        QFETCH(const QString, event);
        // The new descriptor makes the same transaction rewrite the task.
        const auto connection = open(withoutFields(taskCollection(), {u"done"_s}));
        const Fields fields = withField(taskFields(u"kept"_s), "done", true);
        insertTasks(*connection, {fields}, withoutFields(taskCollection(), {u"done"_s}));
        unwrap(execute(
            *connection,
            u"CREATE TRIGGER fault BEFORE %1 BEGIN SELECT RAISE(ABORT, 'injected'); END"_s.arg(event)));
        const auto fileContentsAfterCheckpoint = [&] {
            unwrap(execute(*connection, u"PRAGMA wal_checkpoint(TRUNCATE)"_s));
            return fileContents(m_path);
        };
        const QByteArray before = fileContentsAfterCheckpoint();

        const auto migrated = migrate(*connection, {{taskCollection()}}, {}, testMigrations);
        QVERIFY(!migrated);
        QVERIFY2(migrated.error().detail.contains("injected"_L1), qPrintable(migrated.error().detail));
        QCOMPARE(unwrap(connection->userVersion()), oldestSchemaVersion);
        QCOMPARE(fileContentsAfterCheckpoint(), before);

        unwrap(execute(*connection, u"DROP TRIGGER fault"_s));
        unwrap(migrate(*connection, {{taskCollection()}}, {}, testMigrations));
        QCOMPARE(unwrap(connection->userVersion()), oldestSchemaVersion + 2);
        QCOMPARE(storedRecords(*connection, taskCollection(), localAccount).value(0).fields, fields);
    }

    void fieldsCanHaveNamesOfCommonColumns()
    {
        const Collection releases{
            u"releases"_s, {{u"version"_s}, {u"deleted"_s, Field::Boolean}, {u"rowid"_s}}, {{u"version"_s}}};
        const Fields fields{{u"version"_s, u"2.0"_s}, {u"deleted"_s, true}, {u"rowid"_s, u"x"_s}};
        StoreFixture fixture({{entryCollection(), releases}});
        const RecordId id = unwrap(fixture.records().create(releases.name, fields));
        fixture.acknowledge(fixture.lease(), makeServerState(7, fields));
        const Record record = unwrap(fixture.store->record(id));
        QCOMPARE(record.fields, fields);
        QCOMPARE(record.server, makeServerState(7, fields));
        QVERIFY(!record.deleted);
        QCOMPARE(fixture.integrityViolations(), QString());
    }

    void retiredCollectionSendsUnsentChanges()
    {
        const Fields fields = fullTaskFields(u"unsent"_s);
        const RecordId id =
            unwrap(StoreFixture(entryAndTaskSchema(), m_path).records().create(u"tasks"_s, fields));
        QVERIFY(openDatabase(m_path, {{entryCollection()}}).error().detail.contains("To retire"_L1));

        StoreFixture fixture({{entryCollection(), Collection{u"tasks"_s}}}, m_path);
        QCOMPARE(fixture.integrityViolations(), QString());
        const Lease lease = fixture.lease();
        QVERIFY(lease.operation.payload.contains(encodeFields(fields)));
        fixture.acknowledge(lease, makeServerState(1, *lease.operation.fields));
        QCOMPARE(unwrap(fixture.store->record(id)).sync.state, SyncState::Synced);
    }

    void rejectsSchemaWithoutModifyingFile_data()
    {
        QTest::addColumn<Collection>("descriptor");
        QTest::addColumn<ErrorKind>("kind");
        QTest::addColumn<QString>("culprit");
        QTest::newRow("missing collection") << entryCollection() << ErrorKind::StoreTooNew << u"tasks"_s;
        QTest::newRow("invalid field name")
            << Collection{u"tasks"_s, {{u"due date"_s}}} << ErrorKind::InvalidArgument << u"due date"_s;
    }
    void rejectsSchemaWithoutModifyingFile()
    {
        QFETCH(const Collection, descriptor);
        QFETCH(const ErrorKind, kind);
        QFETCH(const QString, culprit);
        open(taskCollection());
        const QByteArray before = fileContents(m_path);
        const auto opened = openDatabase(m_path, {{descriptor}});
        QVERIFY(!opened);
        QCOMPARE(opened.error().kind, kind);
        QVERIFY2(opened.error().detail.contains(culprit), qPrintable(opened.error().detail));
        QCOMPARE(fileContents(m_path), before);
    }

private:
    std::unique_ptr<Connection> open(const Collection &descriptor) const
    {
        return unwrap(openDatabase(m_path, {{descriptor}}));
    }

    static void insertTasks(Connection &connection, const QList<Fields> &values,
                            const Collection &descriptor = taskCollection())
    {
        RecordTable table(connection, {{descriptor}}, localAccount);
        FakeClock clock;
        SeededRandom random(1);
        auto transaction = unwrap(Transaction::begin(connection));
        for (const Fields &fields : values) {
            clock.advance(Milliseconds(1));
            unwrap(table.insert(transaction, {descriptor,
                                              RecordId::timeOrdered(random, clock.now()),
                                              fields,
                                              false,
                                              {},
                                              {SyncState::LocalOnly, {}, {}}}));
        }
        unwrap(transaction.commit());
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    QString m_path;
};

DAYBOOK_TEST(TestDatabase)

} // namespace daybook::tst_database

#include "tst_database.moc"
