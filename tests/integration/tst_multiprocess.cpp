#include "tests/integration/systemfixture.h"
#include "tests/support/testing.h"

#include <QRandomGenerator>

#include <array>
#include <csignal>

namespace daybook::tst_multiprocess {

/// Several real processes on one store: who may send, what comes of those who were stopped while they did,
/// and that a person can go on editing meanwhile.
class TestProcesses : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();
    void r25_startedTogetherTheySendOnce();
    void r25_twoWindowsBecomeOne();
    void whoWasStoppedIsOvertaken();
    void whoWasStoppedGoesOn();
    void theLastIntentWinsWhileOthersSync();

private:
    ProgramEnd run(const char *command, const QString &id, const QStringList &options = {}) const
    {
        return m->here.cli(QStringList{QString::fromLatin1(command), id} + options);
    }

    std::unique_ptr<SignedIn> m;
};

namespace {

constexpr int patience = 30'000;
constexpr std::chrono::seconds pastTheLease{100};

const QString valueOption = QStringLiteral("--value");
const QString faultOption = QStringLiteral("--fault");

void signalTo(const QProcess &process, int signal)
{
    ::kill(static_cast<pid_t>(process.processId()), signal);
}

} // namespace

void TestProcesses::init()
{
    m = std::make_unique<SignedIn>();
    QVERIFY(m->ready());
}

void TestProcesses::cleanup()
{
    const ProgramEnd verified = m->here.cli({QStringLiteral("verify")});
    QVERIFY2(verified.exitCode == 0, verified.description());
    m.reset();
}

void TestProcesses::r25_startedTogetherTheySendOnce()
{
    const int rounds = testSize(3, 20);
    const QStringList add = {QStringLiteral("add"), QStringLiteral("1")};
    const QStringList sync = {QStringLiteral("sync")};
    for (int round = 0; round < rounds; ++round) {
        std::vector<std::unique_ptr<QProcess>> programs;
        for (const QStringList &command : {add, sync, add, sync})
            programs.push_back(m->here.startCli(command));
        for (const auto &program : programs) {
            QVERIFY(program->waitForFinished(patience));
            const QByteArray said = program->readAllStandardError();
            QVERIFY2(!said.contains("store") && !said.contains("database"), said);
            const bool isSync = program->arguments().contains(sync.first());
            QVERIFY2(program->exitCode() == 0 || (isSync && program->exitCode() == 3), said);
        }
    }
    QCOMPARE(m->sync().exitCode, 0);
    QCOMPARE(m->serverEntries().size(), 2 * rounds);
    const QByteArray figures = m->here.cli({QStringLiteral("metrics")}).output;
    QCOMPARE(figures.count("\noffline_attempts_total{"), 1);
    QVERIFY2(figures.contains("offline_attempts_total{result=\"confirmed\"} " +
                              QByteArray::number(2 * rounds) + '\n'),
             figures);
}

/// Started at the same moment: one stays and sends, the other hands over to it.
void TestProcesses::r25_twoWindowsBecomeOne()
{
    for (int round = 1; round <= testSize(2, 20); ++round) {
        const std::array windows = {m->here.startApp(), m->here.startApp()};
        const auto ended = [&windows] {
            return std::count_if(windows.begin(), windows.end(), [](const auto &window) {
                return window->waitForFinished(0) || window->state() == QProcess::NotRunning;
            });
        };
        QTRY_COMPARE_WITH_TIMEOUT(ended(), 1, patience);
        m->addedId(QStringLiteral("1"));
        QTRY_COMPARE_WITH_TIMEOUT(m->serverEntries().size(), round, patience);
        for (const auto &window : windows) {
            window->terminate();
            QVERIFY(window->state() == QProcess::NotRunning || window->waitForFinished(patience));
            QCOMPARE(window->exitCode(), 0);
        }
    }
}

/// What one that lost its lease brings back counts only where it proves that the server has the operation,
/// and even then takes nothing back.
void TestProcesses::whoWasStoppedIsOvertaken()
{
    const QStringList answers = {QStringLiteral("latency=1"), QStringLiteral("lose-reply"),
                                 QStringLiteral("status=422"), QStringLiteral("status=500")};
    QStringList ids;
    std::vector<std::unique_ptr<QProcess>> stopped;
    for (const QString &answer : answers) {
        ids += m->addedId(QStringLiteral("70"));
        // Held back so long that the program is stopped before it hears of its answer.
        stopped.push_back(
            m->here.startCli({QStringLiteral("sync"), faultOption,
                              QStringLiteral("latency=%1").arg(testSize(4000, 8000)), faultOption, answer}));
        const bool reachesServer = !answer.startsWith(QLatin1String("status"));
        QTRY_COMPARE_WITH_TIMEOUT(m->stateOf(ids.last()), QStringLiteral("sending"), patience);
        QTRY_COMPARE_WITH_TIMEOUT(m->serverEntries().contains(ids.last()), reachesServer, patience);
        signalTo(*stopped.back(), SIGSTOP);
    }
    QCOMPARE(m->sync().exitCode, 3); // the leases hold
    for (const QString &id : ids) {
        QCOMPARE(attemptsOf(m->operationsOf(id), 0).size(), 1);
        QCOMPARE(run("edit", id, {valueOption, QStringLiteral("71")}).exitCode, 0);
    }
    m->here.setClockOffset(pastTheLease);
    const ProgramEnd synced = m->sync();
    QVERIFY2(synced.exitCode == 0, synced.description());

    for (const auto &program : stopped) {
        signalTo(*program, SIGCONT);
        QVERIFY(program->waitForFinished(patience));
        QCOMPARE(program->exitCode(), 0);
    }
    const auto onServer = m->serverEntries();
    for (qsizetype i = 0; i < ids.size(); ++i) {
        const SignedIn::ServerEntry expected{71'000, 2, false};
        QCOMPARE(onServer.value(ids[i]), expected);
        QCOMPARE(m->stateOf(ids[i]), QStringLiteral("synced"));
        const QJsonArray attempts = attemptsOf(m->operationsOf(ids[i]), 0);
        QCOMPARE(attempts.size(), 2);
        const char *first = i == 0 ? "confirmed" : "lease_expired";
        QCOMPARE(field(attempts[0], "result"), QString::fromLatin1(first));
        QCOMPARE(field(attempts[1], "result"), QStringLiteral("confirmed"));
    }
}

/// Where nobody took over, a lease that ran out meanwhile is as good as before.
void TestProcesses::whoWasStoppedGoesOn()
{
    m->here.setClockOffset({});
    const QString id = m->addedId(QStringLiteral("70"));
    const auto sync = m->here.startCli({QStringLiteral("sync"), faultOption,
                                        QStringLiteral("latency=%1,times=1").arg(testSize(2000, 8000))});
    QTRY_VERIFY_WITH_TIMEOUT(m->serverEntries().contains(id), patience);
    signalTo(*sync, SIGSTOP);
    m->here.setClockOffset(pastTheLease);
    QCOMPARE(run("edit", id, {valueOption, QStringLiteral("71")}).exitCode, 0);
    signalTo(*sync, SIGCONT);
    QVERIFY(sync->waitForFinished(patience));
    QCOMPARE(sync->exitCode(), 0);
    const QHash<QString, SignedIn::ServerEntry> expected = {{id, {71'000, 2, false}}};
    QCOMPARE(m->serverEntries(), expected);
    for (const QJsonValue &operation : m->operationsOf(id))
        QCOMPARE(operation.toObject().value(QLatin1String("attempts")).toArray().size(), 1);
}

/// The window's program and one `sync` after the other send through a bad network, the person changes their
/// mind at the command line.
void TestProcesses::theLastIntentWinsWhileOthersSync()
{
    const auto app = m->here.startApp();
    std::unique_ptr<QProcess> sync;
    QRandomGenerator random(20260113);
    QHash<QString, int> wanted; // 0 is deleted
    QStringList ids;
    for (int value = 1; value <= testSize(30, 80); ++value) {
        if (!sync || sync->waitForFinished(0))
            sync = m->here.startCli(
                {QStringLiteral("sync"), faultOption, QStringLiteral("mix,percent=60,seed=%1").arg(value)});
        if (wanted.size() < 6) {
            ids += m->addedId(QString::number(value));
            wanted.insert(ids.last(), value);
            continue;
        }
        const QString id = ids.at(random.bounded(6));
        const int what = wanted.value(id) == 0 ? 0 : random.bounded(12);
        if (what == 0) {
            run("retry", id);
        } else if (what == 1) {
            QCOMPARE(run("delete", id).exitCode, 0);
            wanted[id] = 0;
        } else {
            const ProgramEnd edited = run("edit", id, {valueOption, QString::number(value)});
            QVERIFY2(edited.exitCode == 0, edited.description());
            wanted[id] = value;
        }
    }
    app->terminate();
    QVERIFY(app->waitForFinished(patience) && (sync->waitForFinished(patience)));
    const ProgramEnd synced = m->sync();
    QVERIFY2(synced.exitCode == 0, synced.description());
    const auto onServer = m->serverEntries();
    for (auto it = wanted.cbegin(); it != wanted.cend(); ++it) {
        const SignedIn::ServerEntry entry = onServer.value(it.key());
        QVERIFY(it.value() == 0 ? entry.deleted || entry.version == 0
                                : !entry.deleted && entry.thousandths == it.value() * 1000);
    }
}

DAYBOOK_TEST(TestProcesses)

} // namespace daybook::tst_multiprocess

#include "tst_multiprocess.moc"
