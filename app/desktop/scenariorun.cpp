#include "app/desktop/scenariorun.h"

#include "app/platform/platform.h"
#include "models/tracker/valuetext.h"
#include "ui/inspector/inspectordock.h"
#include "ui/mainwindow/bannerarea.h"
#include "ui/pages/pagearea.h"

#include <DaybookSync/DatabaseInternals>
#include <DaybookSync/IntegrityCheck>

#include <QDeadlineTimer>
#include <QEventLoop>
#include <QPixmap>
#include <QTextStream>

namespace daybook {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr Milliseconds scenarioStepTimeout = 25s;
constexpr Milliseconds scenarioReadingPause = 2500ms;
constexpr QSize scenarioWindowSize(1280, 800);
constexpr QLatin1StringView scenarioUsername("tester");

/// Returns \p entry with \p value in the default tracker, which needs no record and therefore no request.
Result<CheckedEntry> withScenarioValue(EntryFields entry, const QString &value)
{
    TRY(parseValues(defaultTracker(), value, entry, QLocale::c()));
    return checkEntry(entry, defaultTracker());
}

Error scenarioFailure(const QString &detail) { return {ErrorKind::Internal, detail}; }

} // namespace

void printScenarioLine(const QString &line) { QTextStream(stdout) << line << Qt::endl; }

ScenarioRun::ScenarioRun(bool isWatched)
    : m_isWatched(isWatched),
      m_folder(QDir::temp().filePath(u"daybook-scenario-XXXXXX"_s)),
      m_paths(filePath(u"profile"_s)),
      m_password(QUuid::createUuid().toString(QUuid::Id128))
{
}

ScenarioRun::~ScenarioRun()
{
    m_application.reset();
    for (QProcess *process : findChildren<QProcess *>()) {
        process->kill();
        process->waitForFinished();
    }
}

Result<void> ScenarioRun::start(const QString &title, const QString &expectation)
{
    if (!m_folder.isValid())
        return scenarioFailure(
            tr("Cannot create a folder in %1: %2").arg(QDir::tempPath(), m_folder.errorString()));
    qputenv(sessionFolderVariable, QFile::encodeName(filePath(u"sessions"_s)));
    TRY(startServer());
    m_application = std::make_unique<Application>(m_paths);
    MainWindow &window = m_application->window();
    connect(&window, &MainWindow::closed, this, &ScenarioRun::stop);
    if (!m_isWatched) // The default size fits the screen.
        window.resize(scenarioWindowSize);
    TRY(m_application->startTemporary(tr("Scenario: %1").arg(title), expectation));
    window.setInspectorVisible(true);
    TRY(signIn(scenarioUsername));
    database().internals().clearTraffic();
    return m_isWatched ? sleep(scenarioReadingPause) : Result<void>();
}

Result<void> ScenarioRun::announce(const QString &text)
{
    if (m_isWatched) // Leaves time to see the result of the previous step.
        TRY(sleep(scenarioReadingPause));
    printScenarioLine(u"- "_s + text);
    m_application->window().banners().setProfileNotice(text);
    return {};
}

Result<void> ScenarioRun::expect(const QString &text, const std::function<bool()> &condition)
{
    TRY(waitUntil(text, condition));
    printScenarioLine(u"  ✓ "_s + text);
    return {};
}

Result<void> ScenarioRun::compareWithServer(const QStringList &values)
{
    TRY(announce(tr("Comparing the client with the server.")));
    database().internals().setFaults({});
    database().internals().setSingleStepping(false);
    TRY(waitUntilSynced());
    TRY_ASSIGN(const ServerComparison comparison,
               database().internals().accounts().compareWithServer(session().account().id));
    if (!comparison.differences.isEmpty())
        return scenarioFailure(tr("The client and the server differ in %Ln record(s).", nullptr,
                                  static_cast<int>(comparison.differences.size())));
    TRY_ASSIGN(const QStringList found, serverValues());
    if (found != values)
        return scenarioFailure(
            tr("The server has the values %1 instead of %2.").arg(found.join(u", "_s), values.join(u", "_s)));
    TRY_ASSIGN(const IntegrityReport report, checkIntegrity(m_paths.database()));
    if (!report.isClean())
        return scenarioFailure(report.violations.first().detail);
    printScenarioLine(u"  ✓ "_s +
                      tr("Both have the same entries, each exactly once: %1").arg(found.join(u", "_s)));
    return {};
}

Result<void> ScenarioRun::conclude(const QString &text, const QString &screenshotPath)
{
    if (!m_application)
        return {};
    m_application->window().banners().setProfileNotice(text);
    if (screenshotPath.isEmpty())
        return {};
    TRY(sleep(700ms)); // The window limits the rate of its updates.
    QDir().mkpath(QFileInfo(screenshotPath).absolutePath());
    if (!m_application->window().grab().save(screenshotPath))
        return scenarioFailure(
            tr("Cannot write the screenshot to %1. Choose a writable path that ends in “.png”.")
                .arg(screenshotPath));
    printScenarioLine(tr("Screenshot: %1").arg(screenshotPath));
    return {};
}

void ScenarioRun::waitUntilStopped()
{
    while (m_application && m_application->window().isVisible() && sleep(100ms)) {
    }
}

Result<void> ScenarioRun::signIn(const QString &username)
{
    // If the account exists and has this password, signUp() only signs in.
    const auto future =
        database().internals().accounts().signUp({m_serverUrl.toString(), username, m_password, true});
    TRY(waitUntil(tr("The account is signed in."), [&] {
        return future.isFinished() && (!future.result() || database().internals().status().isPullComplete);
    }));
    m_application->window().pages().activatePage({Destination::Page::AllEntries});
    if (const auto result = future.result(); !result)
        return scenarioFailure(result.error().detail);
    return {};
}

void ScenarioRun::setFault(const QString &fault)
{
    database().internals().setFaults(fault.isEmpty() ? QList<Fault>()
                                                     : QList{Fault::fromText(fault).value()});
}

Result<void> ScenarioRun::pause()
{
    TRY(waitUntilSynced());
    database().internals().setSingleStepping(true);
    // Pausing ends the long poll. Until then, the worker could still lease a new entry.
    return waitUntil(tr("Syncing is paused."),
                     [this] { return !database().internals().status().isPullComplete; });
}

void ScenarioRun::step() { database().internals().step(); }

Result<RecordId> ScenarioRun::addEntry(const QString &value)
{
    TRY_ASSIGN(const CheckedEntry entry,
               withScenarioValue({.recordedAt = withLocalOffset(m_application->clock().now())}, value));
    return session().store().addEntry(entry);
}

Result<void> ScenarioRun::editEntry(const RecordId &id, const QString &value)
{
    TRY_ASSIGN(const Entry entry, session().store().entry(id));
    TRY_ASSIGN(const CheckedEntry edited, withScenarioValue(entry.fields, value));
    return session().store().editEntry(entry, edited);
}

bool ScenarioRun::hasState(const RecordId &id, SyncState state)
{
    const auto record = session().store().record(id);
    return record && record->sync.state == state;
}

Result<void> ScenarioRun::waitUntilSynced()
{
    return waitUntil(tr("All changes are synced."), [this] {
        const auto queue = session().store().queueSummary();
        const ServiceStatus status = database().internals().status();
        return queue && queue->unfinished() == 0 && status.isPullComplete && !status.isBusy;
    });
}

QList<HttpExchange> ScenarioRun::exchanges(RequestPurpose::Kind kind)
{
    QList<HttpExchange> found = database().internals().traffic();
    found.removeIf(
        [kind](const HttpExchange &exchange) { return exchange.purpose.kind != kind || !exchange.duration; });
    return found;
}

ServerProbe ScenarioRun::probe()
{
    return {database(), {.shouldCancel = [this] { return m_isStopped; }}};
}

Result<QStringList> ScenarioRun::serverValues()
{
    TRY_ASSIGN(const auto entries, probe().records(entryCollection()));
    QStringList values;
    for (const Fields &fields : entries)
        values.append(formatValues(defaultTracker(), EntryFields::from(fields), QLocale::c()));
    values.sort();
    return values;
}

Result<QProcess *> ScenarioRun::startCli(const QStringList &arguments)
{
    return startProgram(u"daybook-cli"_s, arguments + QStringList{u"--data"_s, m_paths.path()});
}

Result<void> ScenarioRun::runOnOtherDevice(const QStringList &arguments)
{
    if (!std::exchange(m_isOtherDeviceSignedIn, true))
        TRY(runOnOtherDevice(
            {u"sign-in"_s, u"--server"_s, m_serverUrl.toString(), u"--username"_s, scenarioUsername}));
    return runProgram(u"daybook-cli"_s, arguments + QStringList{u"--data"_s, filePath(u"other-device"_s)});
}

Result<void> ScenarioRun::runServerCommand(const QStringList &arguments)
{
    return runProgram(u"daybook-server"_s, arguments + QStringList{databaseOption()});
}

/// The server listens on 127.0.0.2, where no outgoing connection can take its port during a restart.
Result<void> ScenarioRun::startServer()
{
    TRY_ASSIGN(m_server,
               startProgram(u"daybook-server"_s, {u"serve"_s, databaseOption(), u"--registration=open"_s,
                                                  u"--listen=127.0.0.2:%1"_s.arg(m_serverUrl.port(0))}));
    TRY(waitUntil(tr("The server starts."),
                  [this] { return m_server->canReadLine() || m_server->state() == QProcess::NotRunning; }));
    if (!m_server->canReadLine())
        return scenarioFailure(
            tr("%1 failed: %2")
                .arg(m_server->program(), QString::fromUtf8(m_server->readAllStandardError()).trimmed()));
    m_serverUrl = QUrl(QString::fromLatin1(m_server->readLine().trimmed().split(' ').last()));
    return {};
}

Result<void> ScenarioRun::kill(QProcess &process)
{
    process.kill();
    return waitForExit(process);
}

Result<void> ScenarioRun::waitUntil(const QString &expectation, const std::function<bool()> &condition)
{
    const QDeadlineTimer deadline(scenarioStepTimeout);
    while (!condition()) {
        if (deadline.hasExpired())
            return scenarioFailure(tr("This did not happen: %1").arg(expectation));
        TRY(sleep(10ms));
    }
    return {};
}

Result<void> ScenarioRun::sleep(Milliseconds duration)
{
    for (const QDeadlineTimer deadline(duration); !deadline.hasExpired() && !m_isStopped;) {
        QEventLoop loop;
        QTimer::singleShot(std::min(duration, Milliseconds(100)), Qt::PreciseTimer, &loop, &QEventLoop::quit);
        loop.exec();
    }
    if (m_isStopped)
        return Error{ErrorKind::Canceled, tr("The scenario was stopped.")};
    return {};
}

/// Starts the program \p name. The command `sign-in` receives the password.
Result<QProcess *> ScenarioRun::startProgram(const QString &name, const QStringList &arguments)
{
    const QString program = findProgram(name);
    if (program.isEmpty())
        return scenarioFailure(
            tr("This scenario needs the program %1. Install it, and run the scenario again.").arg(name));
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    for (const QString &variable : environment.keys()) {
        if (variable.startsWith("DAYBOOK_SERVER_"_L1)) // The settings of a real server
            environment.remove(variable);
    }
    auto *process = new QProcess(this);
    process->setProcessEnvironment(environment);
    terminateWithParent(*process);
    process->start(program, arguments);
    if (!process->waitForStarted())
        return scenarioFailure(tr("%1 failed: %2").arg(program, process->errorString()));
    if (arguments.first() == "sign-in"_L1)
        process->write(m_password.toLatin1() + '\n');
    process->closeWriteChannel();
    return process;
}

Result<void> ScenarioRun::runProgram(const QString &name, const QStringList &arguments)
{
    TRY_ASSIGN(QProcess *const process, startProgram(name, arguments));
    TRY(waitForExit(*process));
    if (process->exitStatus() != QProcess::NormalExit || process->exitCode() != 0)
        return scenarioFailure(
            tr("%1 failed: %2").arg(name, QString::fromUtf8(process->readAllStandardError()).trimmed()));
    return {};
}

Result<void> ScenarioRun::waitForExit(QProcess &process)
{
    return waitUntil(tr("%1 exits.").arg(process.program()),
                     [&process] { return process.state() == QProcess::NotRunning; });
}

Result<void> ScenarioRun::terminate(QProcess &process)
{
    process.terminate();
    return waitForExit(process);
}

QString ScenarioRun::databaseOption() const
{
    return u"--database=sqlite://"_s + filePath(u"server.sqlite"_s);
}

} // namespace daybook
