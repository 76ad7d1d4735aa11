#include "models/store/daybookschema.h"
#include "sync/internal/testhooks/failpoint.h"
#include "sync/storage/tables/opendatabase.h"
#include "tests/support/storescenario.h"
#include "tests/support/testhooks.h"
#include "tests/support/testing.h"

#include <QFile>
#include <QProcess>

#include <array>
#include <cstdio>
#include <cstdlib>

namespace daybook::tst_storecrash {

namespace {

constexpr int neverCrash = 0;

/// This environment variable is set only in the child process, and contains its arguments, one per line.
constexpr const char *childVariable = "DAYBOOK_TEST_CRASH_CHILD";

/// The child process prints this prefix and its status, which is statusCompleted, or statusFirstFailpoint
/// plus the number of the failpoint.
constexpr QByteArrayView statusPrefix = "Status: ";
constexpr int statusCompleted = 1;
constexpr int statusFirstFailpoint = 2;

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

/// Prints \p status and blocks until the parent kills this process. On Windows, even _Exit() runs the
/// destructors of the Qt libraries, which could close the database.
[[noreturn]] void waitForKill(int status)
{
    std::printf("%s%d\n", statusPrefix.data(), status);
    std::fflush(stdout);
    std::getchar();
    std::_Exit(EXIT_FAILURE);
}

[[noreturn]] void runChild(const QString &path, const QString &before, const QString &step, int crashAtHit)
{
    StoreFixture fixture(path);
    StoreScenario steps(fixture, fixture.add(100));
    steps.play(before);
    setFailpointHandler([remaining = crashAtHit](Failpoint point) mutable {
        if (--remaining == 0)
            waitForKill(statusFirstFailpoint + static_cast<int>(point));
    });
    steps.play(step);
    waitForKill(statusCompleted);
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
    /// Plays \p before and then \p step in a child process, which is killed when \p step reaches its nth
    /// failpoint, where n is \p crashAtHit.
    /// \returns the status and the contents of the database.
    std::pair<int, QStringList> runInChildProcess(const QString &before, const QString &step, int crashAtHit);

    QTemporaryDir m_folder;
    QString m_templatePath = m_folder.filePath(QStringLiteral("new.sqlite"));
    QString m_path = m_folder.filePath(QStringLiteral("daybook.sqlite"));
};

void TestStoreCrash::initTestCase()
{
    if (qEnvironmentVariableIsSet(childVariable)) {
        const QStringList arguments = qEnvironmentVariable(childVariable).split(u'\n');
        runChild(arguments[0], arguments[1], arguments[2], arguments[3].toInt());
    }
    const StoreFixture fixture(m_templatePath);
}

std::pair<int, QStringList> TestStoreCrash::runInChildProcess(const QString &before, const QString &step,
                                                              int crashAtHit)
{
    for (const char *suffix : {"", "-wal", "-shm"})
        QFile::remove(m_path + QLatin1String(suffix));
    QFile::copy(m_templatePath, m_path);
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QLatin1String(childVariable),
                       QStringList{m_path, before, step, QString::number(crashAtHit)}.join(u'\n'));
    for (const char *name : {"TMPDIR", "TMP"}) // A killed process leaves its temporary folders behind.
        environment.insert(QLatin1String(name), m_folder.path());
    QProcess child;
    child.setProcessEnvironment(environment);
    child.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    child.start(QCoreApplication::applicationFilePath(), {QStringLiteral("tst_storecrash")});
    QByteArray output;
    while (!(output.contains(statusPrefix) && output.endsWith('\n'))) {
        if (!child.waitForReadyRead(testTimeoutMs))
            qFatal("The child process failed: %s", output.constData());
        output += child.readAll();
    }
    child.kill();
    child.waitForFinished();
    const int status = output.split(' ').constLast().trimmed().toInt();
    const auto connection = unwrap(openDatabase(m_path, daybookSchema()));
    const IntegrityReport report = unwrap(checkIntegrity(*connection, daybookSchema()));
    return {report.violations.isEmpty() ? status : 0, contents(*connection)};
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
    const auto [beforeStatus, rowsBefore] = runInChildProcess(before, {}, neverCrash);
    const auto [stepStatus, rowsAfter] = runInChildProcess(before, step, neverCrash);
    QCOMPARE(beforeStatus, statusCompleted);
    QCOMPARE(stepStatus, statusCompleted);
    QVERIFY(rowsBefore != rowsAfter);
    for (int crashAtHit = 1;; ++crashAtHit) {
        const auto [status, actualRows] = runInChildProcess(before, step, crashAtHit);
        if (status == statusCompleted) {
            QVERIFY(crashAtHit > 2);
            return;
        }
        QVERIFY2(status >= statusFirstFailpoint, "the integrity check failed");
        const auto point = static_cast<Failpoint>(status - statusFirstFailpoint);
        const bool isCommitted = std::find(failpointsAfterCommit.begin(), failpointsAfterCommit.end(),
                                           point) != failpointsAfterCommit.end();
        QVERIFY2(actualRows == (isCommitted ? rowsAfter : rowsBefore), failpointName(point));
    }
}

DAYBOOK_TEST(TestStoreCrash)

} // namespace daybook::tst_storecrash

#include "tst_storecrash.moc"
