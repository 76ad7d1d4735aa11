#include "app/server/storage/transactionexecutor.h"
#include "tests/support/testing.h"

#include <QFile>
#include <QTemporaryDir>

#include <future>

namespace daybook::server::tst_transactionexecutor {

using Outcome = TransactionExecutor::Outcome;

/// Tests group commit, savepoints and rollback on SQLite.
class TestTransactionExecutor : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();

    void writeIsCommittedBeforeCallback();
    void commitsQueuedWritesAsGroup();
    void failedTaskDoesNotAffectGroup();
    void failedGroupIsRolledBack_data();
    void failedGroupIsRolledBack();
    void failedTransactionSkipsLaterStatements();
    void readCanRestartAsWrite();
    void destructorFinishesQueuedTasks();
    void rejectsNewerSchema();
    void rejectsNonDatabaseFile();
    void rejectsUnusableFolder();
    void bindsNullStringAsEmptyText();
    void preservesLeadingByteOrderMark_data();
    void preservesLeadingByteOrderMark();

private:
    QString path() const { return m_folder->filePath(QStringLiteral("server.sqlite")); }
    qint64 count(const QString &name) const;

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<TransactionExecutor> m_executor;
};

namespace {

/// Blocks the writer until release(), so that all tasks queued in the meantime form one group.
class WriterBlocker
{
public:
    explicit WriterBlocker(TransactionExecutor &executor)
    {
        const auto hold = [this](Transaction &) {
            m_started.set_value();
            m_released.get_future().wait();
        };
        executor.write({hold, [](Outcome) {}});
        m_started.get_future().wait(); // Otherwise, later tasks could join this group.
    }

    void release() { m_released.set_value(); }

private:
    std::promise<void> m_started;
    std::promise<void> m_released;
};

void addSetting(Transaction &transaction, const QString &name, const QString &value = QStringLiteral("x"))
{
    transaction.execute("INSERT INTO meta (name, value) VALUES (?, ?)", {name, value});
}

/// Runs \p statement on a separate connection and returns the first value, or -1 if there is none.
qint64 queryDirectly(const QString &path, const QString &statement)
{
    const auto database = Database::open(path).value();
    const auto rows = database->query(qPrintable(statement), {});
    return rows->next() ? rows->integer(0) : -1;
}

} // namespace

void TestTransactionExecutor::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    auto openResult = TransactionExecutor::open(path());
    QVERIFY(openResult);
    m_executor = std::move(openResult).value();
}

void TestTransactionExecutor::cleanup()
{
    m_executor.reset();
    m_folder.reset();
}

/// Counts committed rows, using a separate connection.
qint64 TestTransactionExecutor::count(const QString &name) const
{
    return queryDirectly(path(), QStringLiteral("SELECT count(*) FROM meta WHERE name = '%1'").arg(name));
}

void TestTransactionExecutor::writeIsCommittedBeforeCallback()
{
    QCOMPARE(m_executor->writeBlocking(
                 [](Transaction &transaction) { addSetting(transaction, QStringLiteral("a")); }),
             Outcome::Committed);
    QCOMPARE(count(QStringLiteral("a")), 1);
}

void TestTransactionExecutor::commitsQueuedWritesAsGroup()
{
    std::promise<void> completionPromise;
    std::atomic<int> committedEarly = 0;
    std::atomic<int> unfinishedCount = 3;
    WriterBlocker writer(*m_executor);
    for (const auto &name : {QStringLiteral("a"), QStringLiteral("b"), QStringLiteral("c")}) {
        m_executor->write({[&, name](Transaction &transaction) {
                               committedEarly += static_cast<int>(count(QStringLiteral("a")));
                               addSetting(transaction, name);
                           },
                           [&](Outcome outcome) {
                               if (outcome == Outcome::Committed && --unfinishedCount == 0)
                                   completionPromise.set_value();
                           }});
    }
    QCOMPARE(m_executor->pendingWrites(), std::size_t(3));
    writer.release();
    completionPromise.get_future().wait();
    QCOMPARE(m_executor->pendingWrites(), std::size_t(0));
    QCOMPARE(m_executor->lastGroupSize(), std::size_t(3));
    QCOMPARE(committedEarly.load(), 0);
    QCOMPARE(count(QStringLiteral("a")) + count(QStringLiteral("b")) + count(QStringLiteral("c")), 3);
}

void TestTransactionExecutor::failedTaskDoesNotAffectGroup()
{
    std::promise<void> completionPromise;
    QList<Outcome> outcomes;
    const auto recordOutcome = [&](Outcome outcome) {
        outcomes.append(outcome);
        if (outcomes.size() == 3)
            completionPromise.set_value();
    };
    WriterBlocker writer(*m_executor);
    m_executor->write(
        {[](Transaction &transaction) { addSetting(transaction, QStringLiteral("a")); }, recordOutcome});
    m_executor->write({[](Transaction &transaction) {
                           addSetting(transaction, QStringLiteral("b"));
                           addSetting(transaction, QStringLiteral("a")); // violates the primary key
                       },
                       recordOutcome});
    m_executor->write(
        {[](Transaction &transaction) { addSetting(transaction, QStringLiteral("c")); }, recordOutcome});
    writer.release();
    completionPromise.get_future().wait();

    QCOMPARE(outcomes, (QList<Outcome>{Outcome::Committed, Outcome::InternalError, Outcome::Committed}));
    QCOMPARE(count(QStringLiteral("a")), 1);
    QCOMPARE(count(QStringLiteral("b")), 0);
    QCOMPARE(count(QStringLiteral("c")), 1);
}

void TestTransactionExecutor::failedGroupIsRolledBack_data()
{
    QTest::addColumn<QStringList>("statements");
    QTest::newRow("COMMIT fails") << QStringList{
        QStringLiteral("PRAGMA defer_foreign_keys = ON"),
        QStringLiteral("INSERT INTO sessions (actor_id, name, created_at) VALUES (999, '', 0)")};
    // like SQLite's automatic rollback
    QTest::newRow("RELEASE fails") << QStringList{QStringLiteral("ROLLBACK")};
}

void TestTransactionExecutor::failedGroupIsRolledBack()
{
    QFETCH(const QStringList, statements);
    QList<QByteArray> literals;
    for (const QString &statement : statements)
        literals.append(statement.toLatin1());
    std::promise<void> completionPromise;
    QList<Outcome> outcomes;
    const auto recordOutcome = [&](Outcome outcome) {
        outcomes.append(outcome);
        if (outcomes.size() == 3)
            completionPromise.set_value();
    };
    WriterBlocker writer(*m_executor);
    m_executor->write(
        {[](Transaction &transaction) { addSetting(transaction, QStringLiteral("a")); }, recordOutcome});
    m_executor->write({[&](Transaction &transaction) {
                           for (const QByteArray &literal : literals)
                               transaction.execute(literal.constData());
                       },
                       recordOutcome});
    m_executor->write(
        {[](Transaction &transaction) { addSetting(transaction, QStringLiteral("b")); }, recordOutcome});
    writer.release();
    completionPromise.get_future().wait();

    QCOMPARE(outcomes, QList<Outcome>(3, Outcome::Unavailable));
    for (const auto &name : {QStringLiteral("a"), QStringLiteral("b")}) {
        QCOMPARE(count(name), 0);
        const auto insert = [name](Transaction &transaction) { addSetting(transaction, name); };
        QCOMPARE(m_executor->writeBlocking(insert), Outcome::Committed);
        QCOMPARE(count(name), 1);
    }
}

void TestTransactionExecutor::failedTransactionSkipsLaterStatements()
{
    bool hasFoundRow = true;
    bool hasChangedRows = true;
    const Outcome outcome = m_executor->writeBlocking([&](Transaction &transaction) {
        transaction.execute("SELECT nonsense FROM nowhere");
        hasFoundRow = transaction.execute("SELECT value FROM meta WHERE name = 'epoch'").next();
        hasChangedRows = transaction.execute("INSERT INTO meta VALUES ('a', 'x')").hasAffectedRows();
    });
    QCOMPARE(outcome, Outcome::InternalError);
    QVERIFY(!hasFoundRow);
    QVERIFY(!hasChangedRows);
    QCOMPARE(count(QStringLiteral("a")), 0);
}

void TestTransactionExecutor::readCanRestartAsWrite()
{
    int runs = 0;
    const Outcome outcome = m_executor->readBlocking([&](Transaction &transaction) {
        ++runs;
        if (transaction.isWritable())
            addSetting(transaction, QStringLiteral("a"));
        else
            transaction.restartAsWrite();
    });
    QCOMPARE(outcome, Outcome::Committed);
    QCOMPARE(runs, 2);
    QCOMPARE(count(QStringLiteral("a")), 1);
}

void TestTransactionExecutor::destructorFinishesQueuedTasks()
{
    std::atomic<int> finishedCount = 0;
    for (int i = 0; i < 50; ++i) {
        m_executor->write({[](Transaction &) {}, [&](Outcome) { ++finishedCount; }});
        m_executor->read({[](Transaction &transaction) {
                              if (!transaction.isWritable())
                                  transaction.restartAsWrite();
                          },
                          [&](Outcome) { ++finishedCount; }});
    }
    m_executor.reset();
    QCOMPARE(finishedCount.load(), 100);
}

void TestTransactionExecutor::rejectsNewerSchema()
{
    m_executor.reset();
    queryDirectly(path(), QStringLiteral("PRAGMA user_version = 1000"));
    const auto openResult = TransactionExecutor::open(path());
    QVERIFY(!openResult);
    QCOMPARE(openResult.error().kind, ErrorKind::StoreTooNew);
    QCOMPARE(queryDirectly(path(), QStringLiteral("PRAGMA user_version")), 1000);
}

void TestTransactionExecutor::rejectsNonDatabaseFile()
{
    const QString textFilePath = m_folder->filePath(QStringLiteral("letter.txt"));
    const QByteArray letter = QByteArray("Dear reader, this is no database. ").repeated(100);
    QFile file(textFilePath);
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(letter);
    file.close();

    const auto openResult = TransactionExecutor::open(textFilePath);
    QVERIFY(!openResult);
    QCOMPARE(openResult.error().kind, ErrorKind::StoreCorrupt);
    QVERIFY(file.open(QIODevice::ReadOnly));
    QCOMPARE(file.readAll(), letter);
}

void TestTransactionExecutor::rejectsUnusableFolder()
{
    const auto openResult = TransactionExecutor::open(path() + QStringLiteral("/below/a/file"));
    QVERIFY(!openResult);
    QCOMPARE(openResult.error().kind, ErrorKind::StoreUnavailable);
}

void TestTransactionExecutor::bindsNullStringAsEmptyText()
{
    const Outcome outcome = m_executor->writeBlocking(
        [](Transaction &transaction) { addSetting(transaction, QStringLiteral("a"), QString()); });
    QCOMPARE(outcome, Outcome::Committed); // The column is NOT NULL.
}

void TestTransactionExecutor::preservesLeadingByteOrderMark_data()
{
    QTest::addColumn<QString>("text");
    QTest::newRow("leading U+FEFF") << QStringLiteral("\uFEFFab");
    QTest::newRow("two leading U+FEFF") << QStringLiteral("\uFEFF\uFEFFab");
    QTest::newRow("leading U+FFFE") << QChar(0xFFFE) + QStringLiteral("ab");
}

void TestTransactionExecutor::preservesLeadingByteOrderMark()
{
    QFETCH(const QString, text);
    QString storedText;
    const Outcome outcome = m_executor->writeBlocking([&](Transaction &transaction) {
        addSetting(transaction, QStringLiteral("a"), text);
        Rows rows = transaction.execute("SELECT value FROM meta WHERE name = 'a'");
        if (rows.next())
            storedText = rows.text(0);
    });
    QCOMPARE(outcome, Outcome::Committed);
    QCOMPARE(storedText, text);
}

DAYBOOK_TEST(TestTransactionExecutor)

} // namespace daybook::server::tst_transactionexecutor

#include "tst_transactionexecutor.moc"
