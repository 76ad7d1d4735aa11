#include "models/store/daybookschema.h"
#include "sync/storage/maintenance/recovery.h"
#include "sync/storage/tables/opendatabase.h"
#include "tests/support/files.h"
#include "tests/support/fulldisk.h"
#include "tests/support/storefixture.h"
#include "tests/support/testing.h"

#include <QDir>

namespace daybook::tst_robustness_store {

using namespace std::chrono_literals;

/// Tests recovery of a corrupt database file.
class TestRobustnessStore : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void r26_recoversCorruptFile_data();
    void r26_recoversCorruptFile();
    void r26_reportsLostEntries();
    void r26_keepsOriginalIfDiskIsFull();
    void r26_eachRecoveryKeepsBackup();
    void r26_resyncsAfterRecovery();

private:
    QByteArray checkpointedFile(QHash<QString, int> &rootPages) const;
    /// Copies the files that a killed process left behind into \p folder, and returns the database path.
    QString copyCrashedDatabase(const QTemporaryDir &folder) const
    {
        const QString path = folder.filePath(QStringLiteral("daybook3.sqlite"));
        for (const QString &suffix : {QString(), QStringLiteral("-wal"), QStringLiteral("-shm")})
            QFile::copy(m_crashedFolder.filePath(QStringLiteral("left") + suffix), path + suffix);
        return path;
    }
    /// Returns the number of unsent entries whose fields, operations and attempts are unchanged.
    qsizetype intactUnsentCount(const StoreFixture &fixture) const
    {
        return std::count_if(m_unsent.begin(), m_unsent.end(), [&](const RecordDetails &before) {
            const auto after = fixture.store->details(before.record.id);
            return after && after->record.fields == before.record.fields &&
                   after->operations == before.operations;
        });
    }

    static constexpr int syncedCount = 60;
    static constexpr int unsentCount = 20; // More than fit into the root page of the queue.
    QTemporaryDir m_crashedFolder;
    QList<RecordDetails> m_unsent;
    SystemClock m_clock;
    SeededRandom m_random{26};
};

namespace {

constexpr int pageSize = 4096;

} // namespace

void TestRobustnessStore::initTestCase()
{
    StoreFixture fixture;
    unwrap(execute(*fixture.connection, QStringLiteral("PRAGMA synchronous = OFF")));
    for (int i = 0; i < syncedCount; ++i)
        fixture.addSynced(i);
    unwrap(selectFirst(*fixture.connection, QStringLiteral("PRAGMA wal_checkpoint(TRUNCATE)"), readNumber));
    QList<RecordId> ids;
    for (int i = 0; i < unsentCount; ++i)
        ids +=
            unwrap(fixture.records().create(entryCollection().name, fieldsWith(i, QStringLiteral("unsent"))));
    unwrap(fixture.syncStore->recordRetry(fixture.lease(), attemptOutcome(AttemptResult::Unknown), 1h));
    for (const RecordId &id : ids)
        m_unsent += unwrap(fixture.store->details(id));
    for (const QString &suffix : {QString(), QStringLiteral("-wal"), QStringLiteral("-shm")})
        QVERIFY(
            QFile::copy(fixture.path + suffix, m_crashedFolder.filePath(QStringLiteral("left") + suffix)));
}

/// Returns the database file after a WAL checkpoint, and stores the root page of each table and index in
/// \p rootPages.
QByteArray TestRobustnessStore::checkpointedFile(QHash<QString, int> &rootPages) const
{
    const QTemporaryDir folder;
    const QString path = copyCrashedDatabase(folder);
    {
        const auto connection = unwrap(openDatabase(path, daybookSchema()));
        const auto read = [](const Statement &row) -> Result<std::pair<QString, int>> {
            return std::pair(row.text(0), static_cast<int>(row.number(1)));
        };
        for (const auto &[name, page] :
             unwrap(selectAll(*connection, QStringLiteral("SELECT name, rootpage FROM sqlite_schema"), read)))
            rootPages.insert(name, page);
    }
    return fileContents(path);
}

void TestRobustnessStore::r26_recoversCorruptFile_data()
{
    QTest::addColumn<QByteArray>("file");
    QTest::addColumn<bool>("hasWal");
    QTest::addColumn<bool>("failsOnOpen");
    QTest::addColumn<int>("expectedEntries");
    QTest::addColumn<bool>("keepsOperations");
    const QByteArray intact = fileContents(m_crashedFolder.filePath(QStringLiteral("left")));
    QTest::newRow("emptied") << QByteArray() << true << true << unsentCount << false;
    QTest::newRow("replaced") << QByteArray("dear diary, today was fine\n").repeated(10'000) << true << true
                              << unsentCount << false;
    QTest::newRow("WAL missing") << intact << false << true << syncedCount << false;

    QHash<QString, int> rootPages;
    const QByteArray checkpointedBytes = checkpointedFile(rootPages);
    const auto withCorruptPage = [&checkpointedBytes](int page) {
        return QByteArray(checkpointedBytes)
            .replace((page - 1) * pageSize, pageSize, QByteArray(pageSize, '\x55'));
    };
    QTest::newRow("first page corrupt")
        << withCorruptPage(1) << false << true << syncedCount + unsentCount << true;
    for (const char *name :
         {"accounts", "entries", "offline_operations", "entries:id", "operations_by_state"})
        QTest::addRow("root page of %s corrupt", name)
            << withCorruptPage(rootPages.value(QString::fromLatin1(name))) << false << false
            << syncedCount + unsentCount << true;
    for (int page = 1; page <= checkpointedBytes.size() / pageSize; ++page)
        if (checkpointedBytes.mid((page - 1) * pageSize, pageSize).contains("unsent"))
            QTest::addRow("page %d with unsent entries corrupt", page)
                << withCorruptPage(page) << false << false << -1 << false;
}

void TestRobustnessStore::r26_recoversCorruptFile()
{
    QFETCH(const QByteArray, file);
    QFETCH(const bool, hasWal);
    QFETCH(const bool, failsOnOpen);
    QFETCH(const int, expectedEntries);
    QFETCH(const bool, keepsOperations);
    const QTemporaryDir folder;
    const QString path = copyCrashedDatabase(folder);
    QVERIFY(overwriteFile(path, file));
    if (!hasWal)
        QVERIFY(QFile::remove(path + QStringLiteral("-wal")));
    if (const auto opened = openDatabase(path, daybookSchema()); failsOnOpen) {
        QVERIFY(!opened);
        QVERIFY2(opened.error().kind == ErrorKind::StoreCorrupt, qPrintable(opened.error().detail));
    }
    const RecoveryReport report = unwrap(recoverDatabase({path, daybookSchema(), {}, &m_clock, &m_random}));
    if (!hasWal) // SQLite would checkpoint a WAL into the file.
        QCOMPARE(fileContents(report.damagedFilePath).mid(pageSize), file.mid(pageSize));
    const StoreFixture after(path);
    QCOMPARE(after.integrityViolations(), QString());
    QCOMPARE(after.queryNumber(QStringLiteral("SELECT count(*) FROM entries WHERE note = 'unsent'")),
             expectedEntries == syncedCount ? 0 : unsentCount);
    if (expectedEntries >= 0)
        QCOMPARE(report.recordCount, expectedEntries);
    if (keepsOperations)
        QCOMPARE(intactUnsentCount(after), unsentCount);
}

/// The reported loss must be exact, because a user may otherwise delete the corrupt
/// file.
void TestRobustnessStore::r26_reportsLostEntries()
{
    QHash<QString, int> rootPages;
    const QByteArray checkpointedBytes = checkpointedFile(rootPages);
    for (qsizetype pages = checkpointedBytes.size() / pageSize - 1; pages > 1; pages -= 5) {
        const QTemporaryDir folder;
        const QString path = copyCrashedDatabase(folder);
        QVERIFY(overwriteFile(path, checkpointedBytes.first(pages * pageSize)) &&
                QFile::remove(path + QStringLiteral("-wal")));
        const RecoveryReport report =
            unwrap(recoverDatabase({path, daybookSchema(), {}, &m_clock, &m_random}));
        if (report.lostCount)
            QCOMPARE(*report.lostCount, syncedCount + unsentCount - report.recordCount);
    }
}

void TestRobustnessStore::r26_keepsOriginalIfDiskIsFull()
{
    QHash<QString, int> rootPages;
    QByteArray file = checkpointedFile(rootPages);
    file.replace(0, pageSize, QByteArray(pageSize, '\x55'));
    const QTemporaryDir folder;
    const QString path = copyCrashedDatabase(folder);
    QVERIFY(overwriteFile(path, file) && QFile::remove(path + QStringLiteral("-wal")));
    {
        const FullDisk fullDisk(file.size() - pageSize); // Enough space for an empty database.
        const auto report = recoverDatabase({path, daybookSchema(), {}, &m_clock, &m_random});
        QVERIFY(!report);
        QCOMPARE(report.error().kind, ErrorKind::DiskFull);
    }
    QCOMPARE(fileContents(path), file);
    QCOMPARE(unwrap(recoverDatabase({path, daybookSchema(), {}, &m_clock, &m_random})).recordCount,
             syncedCount + unsentCount);
}

void TestRobustnessStore::r26_eachRecoveryKeepsBackup()
{
    const QTemporaryDir folder;
    const QString path = copyCrashedDatabase(folder);
    const QString first =
        unwrap(recoverDatabase({path, daybookSchema(), {}, &m_clock, &m_random})).damagedFilePath;
    // Within the same second.
    const QString second =
        unwrap(recoverDatabase({path, daybookSchema(), {}, &m_clock, &m_random})).damagedFilePath;
    QCOMPARE(QDir(folder.path()).entryInfoList(QDir::AllEntries | QDir::NoDotAndDotDot, QDir::Name),
             QList<QFileInfo>({QFileInfo(first), QFileInfo(second), QFileInfo(path)}));
}

void TestRobustnessStore::r26_resyncsAfterRecovery()
{
    const QTemporaryDir folder;
    const QString path = copyCrashedDatabase(folder);
    unwrap(recoverDatabase({path, daybookSchema(), {}, &m_clock, &m_random}));
    const StoreFixture after(path);
    QList<RemoteRecord> remoteEntries;
    for (const Entry &entry : allEntries(*after.store))
        if (entry.server)
            remoteEntries.append(remoteEntry(entry.id, *entry.server));
    QCOMPARE(remoteEntries.size(), syncedCount);
    const RecordId lostEntryId = remoteEntries.takeLast().id; // The server has lost this entry.
    const QString cursor = QStringLiteral("next");
    while (!unwrap(after.syncStore->applyChanges(unwrap(after.syncStore->pullPosition()), remoteEntries,
                                                 cursor, true))
                .isUpToDate) {
    }
    QCOMPARE(unwrap(after.syncStore->historyPosition()).reuploadedCount, 1);
    QCOMPARE(after.lastOperation(lostEntryId).state, OperationState::Pending);
}

DAYBOOK_TEST(TestRobustnessStore)

} // namespace daybook::tst_robustness_store

#include "tst_robustness_store.moc"
