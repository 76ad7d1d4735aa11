#include "models/store/daybookschema.h"
#include "sync/schema/opendatabase.h"
#include "sync/testhooks/failpoint.h"
#include "tests/support/storescenario.h"
#include "tests/support/testing.h"

#include <QFile>

#include <array>
#include <sys/wait.h>
#include <unistd.h>

namespace daybook::tst_storecrash {

namespace {

constexpr int neverCrash = 0;

/// Exit codes of the child process. A crash exits with exitCodeFirstFailpoint plus the number of the
/// failpoint.
constexpr int exitCodeCompleted = 1;
constexpr int exitCodeFirstFailpoint = 2;

/// At these failpoints, the step has been committed.
constexpr std::array failpointsAfterCommit = {Failpoint::SaveCommitted, Failpoint::LeaseCommitted,
                                              Failpoint::ReconcileCommitted};

/// Returns all rows of all tables.
QStringList contents(Connection &connection)
{
    const auto tables = unwrap(selectAll(
        connection, QStringLiteral("SELECT name FROM sqlite_schema WHERE type = 'table'"), readText));
    QStringList rows;
    for (const QString &table : tables) {
        const QString columns =
            unwrap(
                selectFirst(connection,
                            QStringLiteral("SELECT group_concat('quote([' || name || '])', ' || '' '' || ') "
                                           "FROM pragma_table_info(?)"),
                            readText, table))
                .value();
        for (const QString &row :
             unwrap(selectAll(connection, QStringLiteral("SELECT %1 FROM %2").arg(columns, table), readText)))
            rows.append(table + QLatin1String(": ") + row);
    }
    return rows;
}

} // namespace

/// Kills a process at each failpoint that a step reaches, and checks that the database is in the state before
/// or after the step.
class TestStoreCrash : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void everyStepIsAtomic_data();
    void everyStepIsAtomic();

private:
    /// Plays \p before and then \p step in a child process, which exits when \p step reaches its nth
    /// failpoint, where n is \p crashAtHit.
    /// \returns the exit code and the contents of the database.
    std::pair<int, QStringList> runInChildProcess(const QString &before, const QString &step, int crashAtHit);

    QTemporaryDir m_folder;
    QString m_templatePath = m_folder.filePath(QStringLiteral("new.sqlite"));
    QString m_path = m_folder.filePath(QStringLiteral("daybook.sqlite"));
};

void TestStoreCrash::initTestCase() { const StoreFixture fixture(m_templatePath); }

std::pair<int, QStringList> TestStoreCrash::runInChildProcess(const QString &before, const QString &step,
                                                              int crashAtHit)
{
    for (const char *suffix : {"", "-wal", "-shm"})
        QFile::remove(m_path + QLatin1String(suffix));
    QFile::copy(m_templatePath, m_path);
    const pid_t child = fork();
    if (child == 0) {
        StoreFixture fixture(m_path);
        StoreScenario steps(fixture, fixture.add(100));
        steps.play(before);
        setFailpointHandler([remaining = crashAtHit](Failpoint point) mutable {
            if (--remaining == 0)
                _exit(exitCodeFirstFailpoint + static_cast<int>(point));
        });
        steps.play(step);
        _exit(exitCodeCompleted);
    }
    int status = 0;
    if (waitpid(child, &status, 0) != child || !WIFEXITED(status))
        return {};
    const auto connection = unwrap(openDatabase(m_path, daybookSchema()));
    const IntegrityReport report = unwrap(checkIntegrity(*connection, daybookSchema()));
    return {report.violations.isEmpty() ? WEXITSTATUS(status) : 0, contents(*connection)};
}

void TestStoreCrash::everyStepIsAtomic_data()
{
    QTest::addColumn<QString>("before");
    QTest::addColumn<QString>("step");
    const auto rows = [](const char *before, const char *steps) {
        for (const QString &step : QString::fromLatin1(steps).split(QLatin1Char(' ')))
            QTest::addRow("%s | %s", before, qPrintable(step)) << QString::fromLatin1(before) << step;
    };
    rows("", "edit delete undo lease");
    rows("edit", "edit undo");
    rows("delete", "undo");
    rows("edit undo", "redo");
    rows("lease", "edit delete ack timeout defer unreachable reject release");
    rows("lease defer", "discard retry undo");
    rows("lease defer discard", "ack");
    rows("lease reject", "edit delete retry discard resend");
    rows("lease reject edit", "ack");
    rows("lease ack edit lease", "ack merge conflict");
    rows("lease ack edit lease conflict", "edit delete discard resend mine theirs both");
    rows("lease ack delete lease", "ack conflict");
    rows("lease ack delete lease ack", "undo");
}

void TestStoreCrash::everyStepIsAtomic()
{
    QFETCH(QString, before);
    QFETCH(QString, step);
    const auto [beforeExitCode, rowsBefore] = runInChildProcess(before, {}, neverCrash);
    const auto [stepExitCode, rowsAfter] = runInChildProcess(before, step, neverCrash);
    QCOMPARE(beforeExitCode, exitCodeCompleted);
    QCOMPARE(stepExitCode, exitCodeCompleted);
    QVERIFY(rowsBefore != rowsAfter);
    for (int crashAtHit = 1;; ++crashAtHit) {
        const auto [exitCode, actualRows] = runInChildProcess(before, step, crashAtHit);
        if (exitCode == exitCodeCompleted) {
            QVERIFY(crashAtHit > 2);
            return;
        }
        QVERIFY2(exitCode >= exitCodeFirstFailpoint, "the integrity check failed");
        const auto point = static_cast<Failpoint>(exitCode - exitCodeFirstFailpoint);
        const bool isCommitted = std::find(failpointsAfterCommit.begin(), failpointsAfterCommit.end(),
                                           point) != failpointsAfterCommit.end();
        QVERIFY2(actualRows == (isCommitted ? rowsAfter : rowsBefore), failpointName(point));
    }
}

DAYBOOK_TEST(TestStoreCrash)

} // namespace daybook::tst_storecrash

#include "tst_storecrash.moc"
