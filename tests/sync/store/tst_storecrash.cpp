#include "sync/testhooks/failpoint.h"
#include "tests/support/storescenario.h"
#include "tests/support/testing.h"

#include <QFile>

#include <array>
#include <sys/wait.h>
#include <unistd.h>

namespace daybook::tst_storecrash {

namespace {

constexpr int everyPassage = 0;

/// What a child process that ended by itself, and one that was ended at a point, give back.
constexpr int playedToTheEnd = 1;
constexpr int firstPoint = 2;

/// Where all that a step does is on the disk.
constexpr std::array committed = {CrashPoint::SaveCommitted, CrashPoint::LeaseCommitted,
                                  CrashPoint::ReconcileCommitted};

/// Every row of every table but those that the search derives.
QStringList contents(Connection &connection)
{
    const auto tables = must(selectAll(
        connection,
        QStringLiteral("SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE '%search%'"),
        readText));
    QStringList rows;
    for (const QString &table : tables) {
        const QString columns =
            must(selectFirst(connection,
                             QStringLiteral("SELECT group_concat('quote(' || name || ')', ' || '' '' || ') "
                                            "FROM pragma_table_info(?)"),
                             readText, table))
                .value();
        for (const QString &row :
             must(selectAll(connection, QStringLiteral("SELECT %1 FROM %2").arg(columns, table), readText)))
            rows.append(table + QLatin1String(": ") + row);
    }
    return rows;
}

} // namespace

/// A process that is ended at every single passage of every point between two effects of a step: the next
/// start finds what was before the step or what is behind it, and nothing in between.
class TestStoreCrash : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void everyStepIsWholeOrNotAtAll_data();
    void everyStepIsWholeOrNotAtAll();

private:
    /// Plays \p before and then \p step in a process of its own, which ends at the \p passage of the step;
    /// gives how it ended and what it left.
    std::pair<int, QStringList> play(const QString &before, const QString &step, int passage);

    QTemporaryDir m_folder;
    QString m_new = m_folder.filePath(QStringLiteral("new.sqlite"));
    QString m_path = m_folder.filePath(QStringLiteral("daybook.sqlite"));
};

void TestStoreCrash::initTestCase() { const StoreWorld world(m_new); }

std::pair<int, QStringList> TestStoreCrash::play(const QString &before, const QString &step, int passage)
{
    for (const char *suffix : {"", "-wal", "-shm"})
        QFile::remove(m_path + QLatin1String(suffix));
    QFile::copy(m_new, m_path);
    const pid_t child = fork();
    if (child == 0) {
        StoreWorld world(m_path);
        Steps steps(world, world.add(100));
        steps.play(before);
        setCrashHandler([left = passage](CrashPoint point) mutable {
            if (--left == 0)
                _exit(firstPoint + static_cast<int>(point));
        });
        steps.play(step);
        _exit(playedToTheEnd);
    }
    int status = 0;
    if (waitpid(child, &status, 0) != child || !WIFEXITED(status))
        return {};
    const auto connection = must(Connection::open(m_path));
    const AuditReport audited = must(audit(*connection));
    return {audited.findings.isEmpty() ? WEXITSTATUS(status) : 0, contents(*connection)};
}

void TestStoreCrash::everyStepIsWholeOrNotAtAll_data()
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
    rows("lease", "edit delete ok no-answer later busy refuse quit");
    rows("lease later", "discard retry undo");
    rows("lease later discard", "ok");
    rows("lease refuse", "edit delete retry discard resend");
    rows("lease refuse edit", "ok");
    rows("lease ok edit lease", "ok merge conflict");
    rows("lease ok edit lease conflict", "edit delete discard resend mine theirs both");
    rows("lease ok delete lease", "ok conflict");
    rows("lease ok delete lease ok", "undo");
}

void TestStoreCrash::everyStepIsWholeOrNotAtAll()
{
    QFETCH(QString, before);
    QFETCH(QString, step);
    const auto [beforeEnd, untouched] = play(before, {}, everyPassage);
    const auto [stepEnd, done] = play(before, step, everyPassage);
    QCOMPARE(beforeEnd, playedToTheEnd);
    QCOMPARE(stepEnd, playedToTheEnd);
    QVERIFY(untouched != done);
    for (int passage = 1;; ++passage) {
        const auto [end, found] = play(before, step, passage);
        if (end == playedToTheEnd) {
            QVERIFY(passage > 2);
            return;
        }
        QVERIFY2(end >= firstPoint, "the store is damaged");
        const auto point = static_cast<CrashPoint>(end - firstPoint);
        const bool isCommitted = std::find(committed.begin(), committed.end(), point) != committed.end();
        QVERIFY2(found == (isCommitted ? done : untouched), crashPointName(point));
    }
}

DAYBOOK_TEST(TestStoreCrash)

} // namespace daybook::tst_storecrash

#include "tst_storecrash.moc"
