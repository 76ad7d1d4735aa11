#include "sync/store/integrity/recovery.h"
#include "tests/support/files.h"
#include "tests/support/fulldisk.h"
#include "tests/support/storefixture.h"
#include "tests/support/testing.h"

#include <QDir>

namespace daybook::tst_robustness_store {

using namespace std::chrono_literals;

/// What happens to the data file itself.
class TestRobustnessStore : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void r26_damagedFileIsRescued_data();
    void r26_damagedFileIsRescued();
    void r26_lossIsTold();
    void r26_nothingIsReplacedWithoutRoom();
    void r26_eachRescueKeepsItsFile();
    void r26_whatTheServerHasIsComparedThen();

private:
    QByteArray wholeFile(QHash<QString, int> &rootPages) const;
    /// A copy of what a program left that was killed.
    QString left(const QTemporaryDir &folder) const
    {
        const QString path = folder.filePath(QStringLiteral("daybook.sqlite"));
        for (const QString &side : {QString(), QStringLiteral("-wal"), QStringLiteral("-shm")})
            QFile::copy(m_left.filePath(QStringLiteral("left") + side), path + side);
        return path;
    }
    /// Of the unsent ones, those that are as they were, with their operations and attempts.
    qsizetype unsentIn(const StoreWorld &world) const
    {
        return std::count_if(m_unsent.begin(), m_unsent.end(), [&](const EntryDetails &before) {
            const auto after = world.store->details(before.entry.id);
            return after && after->entry.fields == before.entry.fields &&
                   after->operations == before.operations;
        });
    }

    static constexpr int synced = 60;
    static constexpr int unsent = 5;
    QTemporaryDir m_left;
    QList<EntryDetails> m_unsent;
    SystemClock m_clock;
    SeededRandom m_random{26};
};

namespace {

constexpr int pageSize = 4096;

} // namespace

void TestRobustnessStore::initTestCase()
{
    StoreWorld world;
    must(execute(*world.connection, QStringLiteral("PRAGMA synchronous = OFF")));
    for (int i = 0; i < synced; ++i)
        world.synced(i);
    must(selectFirst(*world.connection, QStringLiteral("PRAGMA wal_checkpoint(TRUNCATE)"), readNumber));
    QList<ClientEntryId> ids;
    for (int i = 0; i < unsent; ++i)
        ids += must(world.store->addEntry(fieldsWith(i, QStringLiteral("unsent"))));
    must(world.journal->recordRetry(world.lease(), attemptEnd(AttemptResult::Unknown), 1h));
    for (const ClientEntryId &id : ids)
        m_unsent += must(world.store->details(id));
    for (const QString &side : {QString(), QStringLiteral("-wal"), QStringLiteral("-shm")})
        QVERIFY(QFile::copy(world.path + side, m_left.filePath(QStringLiteral("left") + side)));
}

/// As it is, its journal taken in.
QByteArray TestRobustnessStore::wholeFile(QHash<QString, int> &rootPages) const
{
    const QTemporaryDir folder;
    const QString path = left(folder);
    {
        const auto connection = must(Connection::open(path));
        const auto read = [](const Statement &row) -> Result<std::pair<QString, int>> {
            return std::pair(row.text(0), static_cast<int>(row.number(1)));
        };
        for (const auto &[name, page] :
             must(selectAll(*connection, QStringLiteral("SELECT name, rootpage FROM sqlite_schema"), read)))
            rootPages.insert(name, page);
    }
    return contents(path);
}

void TestRobustnessStore::r26_damagedFileIsRescued_data()
{
    QTest::addColumn<QByteArray>("file");
    QTest::addColumn<bool>("hasJournal");
    QTest::addColumn<bool>("isSeenAtOnce");
    QTest::addColumn<int>("entriesLeft");
    QTest::addColumn<bool>("keepsOperations");
    const QByteArray sound = contents(m_left.filePath(QStringLiteral("left")));
    QTest::newRow("emptied") << QByteArray() << true << true << unsent << false;
    QTest::newRow("replaced") << QByteArray("dear diary, today was fine\n").repeated(10'000) << true << true
                              << unsent << false;
    QTest::newRow("its journal is gone") << sound << false << true << synced << false;

    QHash<QString, int> rootPages;
    const QByteArray whole = wholeFile(rootPages);
    const auto without = [&whole](int page) {
        return QByteArray(whole).replace((page - 1) * pageSize, pageSize, QByteArray(pageSize, '\x55'));
    };
    QTest::newRow("its beginning is gone") << without(1) << false << true << synced + unsent << true;
    for (const char *name :
         {"accounts", "entries", "offline_operations", "entries_by_id", "operations_pending"})
        QTest::addRow("the root of %s is gone", name) << without(rootPages.value(QString::fromLatin1(name)))
                                                      << false << false << synced + unsent << true;
    for (int page = 1; page <= whole.size() / pageSize; ++page)
        if (whole.mid((page - 1) * pageSize, pageSize).contains("unsent"))
            QTest::addRow("page %d with unsent ones is gone", page)
                << without(page) << false << false << -1 << false;
}

void TestRobustnessStore::r26_damagedFileIsRescued()
{
    QFETCH(const QByteArray, file);
    QFETCH(const bool, hasJournal);
    QFETCH(const bool, isSeenAtOnce);
    QFETCH(const int, entriesLeft);
    QFETCH(const bool, keepsOperations);
    const QTemporaryDir folder;
    const QString path = left(folder);
    QVERIFY(overwrite(path, file));
    if (!hasJournal)
        QVERIFY(QFile::remove(path + QStringLiteral("-wal")));
    if (const auto opened = Connection::open(path); isSeenAtOnce) {
        QVERIFY(!opened);
        QVERIFY2(opened.error().kind == ErrorKind::StoreCorrupt, qPrintable(opened.error().detail));
    }
    const Rescued rescued = must(rescue(path, m_clock, m_random));
    if (!hasJournal) // which SQLite would have taken in
        QCOMPARE(contents(rescued.keptPath).mid(pageSize), file.mid(pageSize));
    const StoreWorld after(path);
    QCOMPARE(after.audited(), QString());
    QCOMPARE(after.number(QStringLiteral("SELECT count(*) FROM entries WHERE note = 'unsent'")),
             entriesLeft == synced ? 0 : unsent);
    if (entriesLeft >= 0)
        QCOMPARE(rescued.entries, entriesLeft);
    if (keepsOperations)
        QCOMPARE(unsentIn(after), unsent);
}

/// Whoever hears that nothing is lost throws the damaged file away.
void TestRobustnessStore::r26_lossIsTold()
{
    QHash<QString, int> rootPages;
    const QByteArray whole = wholeFile(rootPages);
    for (qsizetype pages = whole.size() / pageSize - 1; pages > 1; pages -= 5) {
        const QTemporaryDir folder;
        const QString path = left(folder);
        QVERIFY(overwrite(path, whole.first(pages * pageSize)) &&
                QFile::remove(path + QStringLiteral("-wal")));
        const Rescued rescued = must(rescue(path, m_clock, m_random));
        if (rescued.lost)
            QCOMPARE(*rescued.lost, synced + unsent - rescued.entries);
    }
}

void TestRobustnessStore::r26_nothingIsReplacedWithoutRoom()
{
    QHash<QString, int> rootPages;
    QByteArray file = wholeFile(rootPages);
    file.replace(0, pageSize, QByteArray(pageSize, '\x55'));
    const QTemporaryDir folder;
    const QString path = left(folder);
    QVERIFY(overwrite(path, file) && QFile::remove(path + QStringLiteral("-wal")));
    {
        const FullDisk full(file.size() - pageSize); // enough for a new store
        const auto rescued = rescue(path, m_clock, m_random);
        QVERIFY(!rescued);
        QCOMPARE(rescued.error().kind, ErrorKind::DiskFull);
    }
    QCOMPARE(contents(path), file);
    QCOMPARE(must(rescue(path, m_clock, m_random)).entries, synced + unsent);
}

void TestRobustnessStore::r26_eachRescueKeepsItsFile()
{
    const QTemporaryDir folder;
    const QString path = left(folder);
    const QString first = must(rescue(path, m_clock, m_random)).keptPath;
    const QString second = must(rescue(path, m_clock, m_random)).keptPath; // within the same second
    QCOMPARE(QDir(folder.path()).entryInfoList(QDir::AllEntries | QDir::NoDotAndDotDot, QDir::Name),
             QList<QFileInfo>({QFileInfo(first), QFileInfo(second), QFileInfo(path)}));
}

void TestRobustnessStore::r26_whatTheServerHasIsComparedThen()
{
    const QTemporaryDir folder;
    const QString path = left(folder);
    must(rescue(path, m_clock, m_random));
    const StoreWorld after(path);
    QList<RemoteEntry> there;
    for (const Entry &entry : must(after.store->entriesAfter({}, {}, synced + unsent)))
        if (entry.server)
            there.append({entry.id, *entry.server});
    QCOMPARE(there.size(), synced);
    const ClientEntryId lost = there.takeLast().id; // the server's own disk was hit as well
    const QString cursor = QStringLiteral("next");
    while (
        !must(after.journal->takeChanges(must(after.journal->pullPlace()), there, cursor, true)).isUpToDate) {
    }
    QCOMPARE(must(after.store->entryCounts()).needAttention, 1);
    QCOMPARE(must(after.store->entry(lost)).sync.errorCode, QString(clientcode::lostByServer));
}

DAYBOOK_TEST(TestRobustnessStore)

} // namespace daybook::tst_robustness_store

#include "tst_robustness_store.moc"
