// Usage: daybook-bench-stalls search|sort|scroll|pages FOLDER
//        daybook-bench-stalls import FOLDER FILE
//        daybook-bench-stalls drain|inspect FOLDER URL USERNAME < PASSWORD
//
// Drives the main window and prints the median, 99th percentile and maximum event loop stall in milliseconds.

#include "app/desktop/application.h"
#include "app/jobs/statisticsloader.h"
#include "app/profile/profilepaths.h"
#include "models/store/daybookschema.h"
#include "sync/account/credentialstore.h"
#include "sync/core/clock.h"
#include "sync/databaseinternals.h"
#include "sync/widgets/inspectortable.h"
#include "tests/bench/eventloopmonitor.h"
#include "tests/bench/samples.h"
#include "tests/bench/syncrunner.h"
#include "ui/account/downloaddialog.h"
#include "ui/entries/entrybrowser.h"
#include "ui/entries/entrytableview.h"
#include "ui/importexport/importdialog.h"
#include "ui/inspector/inspectordock.h"
#include "ui/mainwindow/mainwindow.h"
#include "ui/pages/entrypage.h"
#include "ui/pages/pagearea.h"
#include "ui/pages/periodselector.h"

#include "sync/databaseinternals.h"

#include <QAction>
#include <QApplication>
#include <QDeadlineTimer>
#include <QEventLoop>
#include <QFile>
#include <QPushButton>
#include <QScrollBar>
#include <QTableView>
#include <QTextStream>

#include <cstdlib>
#include <ctime>

using namespace daybook;

namespace {

constexpr QSize windowSize(1000, 700);
constexpr Milliseconds keyInterval(150); ///< A fast typist.
constexpr Milliseconds scrollStartDelay(50);
constexpr Milliseconds startupDelay(500); ///< Excludes the first paint, which P3 measures.
constexpr int scrollSteps = 4'000;
constexpr Milliseconds saveInterval(200);

/// Shows one account in the main window, connected as in the application but without a sync service.
class WindowFixture final : public QObject
{
public:
    explicit WindowFixture(const QString &dataFolder) : m_folder(dataFolder), m_window(m_clock) {}

    Result<void> showCurrent()
    {
        m_database.setWorkingOffline(true); // The benchmarks that sync use SyncRunner.
        TRY(m_database.isOpen() ? m_database.reload()
                                : m_database.internals().open(m_folder.databasePath(), daybookSchema(),
                                                              {.storeFactory = AccountSession::openStore}));
        m_session = std::make_unique<AccountSession>(m_database, m_clock);
        m_loader = std::make_unique<StatisticsLoader>(m_session->store().handle());
        EntryPage *page = &m_window.pages().entryPage();
        connect(page, &EntryPage::statisticsRequested, &loader(), &StatisticsLoader::setRequest);
        connect(&loader(), &StatisticsLoader::statisticsLoaded, page, &EntryPage::setStatistics);
        connect(&loader(), &StatisticsLoader::overviewLoaded, this, [this](const TrackerOverview &overview) {
            m_window.state().setTrackers(overview.trackers);
            m_window.state().setSummaries(overview.summaries);
        });
        connect(m_session.get(), &AccountSession::viewStateChanged, &m_window.state(),
                &AccountState::setStatus);
        connect(m_session.get(), &AccountSession::recordsChanged, &loader(),
                &StatisticsLoader::scheduleReload);
        m_window.setEntryModel(&model());
        m_window.state().setStatus(m_session->viewState());
        m_window.pages().activatePage({Destination::Page::AllEntries});
        m_window.resize(windowSize);
        m_window.show();
        return {};
    }

    EntryTableModel &model() { return m_session->model(); }
    StatisticsLoader &loader() { return *m_loader; }
    AccountSession &session() { return *m_session; }
    QTableView &table() { return *m_window.findChild<QTableView *>(); }

private:
    ProfilePaths m_folder;
    SystemClock m_clock;
    Database m_database;
    MainWindow m_window;
    std::unique_ptr<StatisticsLoader> m_loader;
    std::unique_ptr<AccountSession> m_session;
};

int fail(const Error &error)
{
    QTextStream(stderr) << error.detail << Qt::endl;
    return EXIT_FAILURE;
}

int printResult(const EventLoopMonitor &monitor)
{
    const Durations &intervals = monitor.intervals();
    if (intervals.percentile(100) <= 0)
        return fail({ErrorKind::Internal, QStringLiteral("the work ended before the measurement started")});
    QTextStream(stdout) << intervals.median() << ' ' << intervals.percentile(99) << ' '
                        << intervals.percentile(100) << Qt::endl;
    return EXIT_SUCCESS;
}

/// Returns each prefix of several search queries. The queries match all, some, one or none of the entries
/// from fillEntries().
QStringList typedTexts()
{
    QStringList texts;
    for (const char *query : {"measured", "morning number", "tracker 7", "number 77777", "xylophone", "m"}) {
        const QString text = QLatin1String(query);
        for (qsizetype length = 1; length <= text.size(); ++length)
            texts.append(text.left(length));
        texts.append(QString());
    }
    return texts;
}

int runSearch(WindowFixture &fixture)
{
    EventLoopMonitor monitor;
    QTimer keys;
    QStringList texts = typedTexts();
    QObject::connect(&keys, &QTimer::timeout, &fixture, [&] {
        if (texts.isEmpty())
            return QApplication::quit();
        EntryFilter filter;
        filter.search = texts.takeFirst();
        fixture.model().setFilter(filter);
    });
    QTimer::singleShot(startupDelay, &fixture, [&] {
        monitor.start();
        keys.start(keyInterval);
    });
    QApplication::exec();
    return printResult(monitor);
}

/// Sorts by each column in turn, starting each sort when the previous one is shown.
int runSort(WindowFixture &fixture)
{
    EventLoopMonitor monitor;
    QTimer steps;
    int column = 0;
    QObject::connect(&steps, &QTimer::timeout, &fixture, [&] {
        if (fixture.model().isLoading())
            return;
        if (column == fixture.model().columnCount())
            return QApplication::quit();
        fixture.table().sortByColumn(column++, Qt::AscendingOrder);
    });
    QTimer::singleShot(startupDelay, &fixture, [&] {
        monitor.start();
        steps.start(keyInterval);
    });
    QApplication::exec();
    return printResult(monitor);
}

/// Waits until the model has all rows, then scrolls from the newest entry to the oldest.
int runScroll(WindowFixture &fixture)
{
    EventLoopMonitor monitor;
    QTimer steps;
    int step = 0;
    QObject::connect(&steps, &QTimer::timeout, &fixture, [&] {
        QScrollBar &bar = *fixture.table().verticalScrollBar();
        if (fixture.model().isLoading())
            return;
        steps.setInterval(0);
        if (step > scrollSteps)
            return QApplication::quit();
        bar.setValue(static_cast<int>(qint64(bar.maximum()) * step++ / scrollSteps));
    });
    QTimer::singleShot(startupDelay, &fixture, [&] {
        monitor.start();
        steps.start(scrollStartDelay);
    });
    QApplication::exec();
    return printResult(monitor);
}

/// Calls \p step, and runs the event loop until the background work has ended or a timeout expires.
/// \returns the longest stall in milliseconds.
double runUntilIdle(const EntryTableModel &model, const std::function<void()> &step)
{
    constexpr Milliseconds interval(400);
    constexpr std::clock_t maxIdleCpuTime = CLOCKS_PER_SEC / 20; // per interval, for all threads
    const QDeadlineTimer deadline(std::chrono::seconds(20));
    EventLoopMonitor monitor;
    monitor.start();
    QEventLoop loop;
    QTimer::singleShot(0, &loop, [&step] { step(); });
    for (bool isBusy = true; isBusy && !deadline.hasExpired();) {
        const std::clock_t start = std::clock();
        QTimer::singleShot(interval, &loop, &QEventLoop::quit);
        loop.exec();
        isBusy = model.isLoading() || std::clock() - start > maxIdleCpuTime;
    }
    return monitor.intervals().percentile(100);
}

/// Runs the whole application offline, opens each page and the main dialogs, and saves one entry.
int runPages(const QString &folder)
{
    qputenv(sessionFolderVariable, QFile::encodeName(folder));
    Application application{ProfilePaths(folder)};
    {
        const QSignalBlocker blocker(application.database()); // Keeps the stored preference.
        application.database().setWorkingOffline(true);
    }
    if (const auto started = application.start(); !started)
        return fail(started.error());
    MainWindow &window = application.window();
    window.resize(windowSize);
    AccountSession &session = *application.session();
    runUntilIdle(session.model(), [] {}); // P3 measures the start.

    EntryFields entry = sampleFields(0, application.clock().now());
    if (const auto newest = session.store().entries({}, {}, 1); newest && !newest->isEmpty())
        entry.trackerId = newest->first().fields.trackerId;
    bool isSaved = false;
    using Step = std::function<void()>;
    using Page = Destination::Page;
    const auto show = [&window](Page page) -> Step {
        return [&window, page] { window.pages().activatePage({page}); };
    };
    const auto trigger = [](QAction *action) -> Step { return [action] { action->trigger(); }; };
    const auto named = [&window](const char *name) {
        return window.findChild<QAction *>(QLatin1String(name));
    };
    const MainWindowActions &actions = window.windowActions();
    const std::pair<const char *, Step> steps[] = {
        {"all entries", show(Page::AllEntries)},
        {"not synced", show(Page::NotSynced)},
        {"today", show(Page::Today)},
        {"tracker", [&] { window.pages().activatePage(Destination::forTracker(entry.trackerId)); }},
        {"report", trigger(actions.report)},
        {"whole history", [&] { window.pages().entryPage().findChild<PeriodSelector *>()->setPeriod({}); }},
        {"save", [&] { isSaved = session.store().addEntry(testtrackers::checked(entry)).has_value(); }},
        {"edit tracker", trigger(named("editTrackerAction"))},
        {"merge tracker", trigger(named("mergeTrackerAction"))},
        {"delete tracker", trigger(named("deleteTrackerAction"))},
        {"day grid", trigger(actions.enterDays)},
        {"compare", trigger(actions.compare)},
        {"export", trigger(actions.exportEntries)},
        {"recently deleted", trigger(actions.recentlyDeleted)},
        {"sign out", trigger(actions.signOut)},
        {"inspector", trigger(actions.syncInspector)},
        {"diagnostics", [&] { window.inspector().showTab(InspectorDock::Tab::Diagnostics); }},
        {"select all", [&] { window.browser().table().selectAll(); }},
        {"move entries", trigger(actions.moveToTracker)},
    };
    EventLoopMonitor monitor;
    monitor.start();
    for (const auto &[title, step] : steps) {
        double longest = runUntilIdle(session.model(), step);
        for (QDialog *dialog : window.findChildren<QDialog *>()) {
            if (dialog->isVisible()) {
                longest = std::max(longest, runUntilIdle(session.model(), [dialog] { dialog->reject(); }));
                break;
            }
        }
        QTextStream(stderr) << title << ": " << longest << " ms" << Qt::endl;
    }
    return isSaved ? printResult(monitor)
                   : fail({ErrorKind::Internal, QStringLiteral("cannot save an entry")});
}

/// Imports a file in the whole application while saving an entry at regular intervals.
int runImport(const QStringList &arguments)
{
    Application application{ProfilePaths(arguments.at(2))};
    if (const auto started = application.start(); !started)
        return fail(started.error());
    MainWindow &window = application.window();
    window.resize(windowSize);
    window.pages().activatePage({Destination::Page::AllEntries});
    application.workspace().importExport().importFile(arguments.at(3));
    window.findChild<DownloadDialog *>()->accept(); // The account has no server to download from.
    auto *dialog = window.findChild<ImportDialog *>();

    EventLoopMonitor monitor;
    QTimer saves;
    QObject::connect(&saves, &QTimer::timeout, &application, [&] {
        if (const auto saved =
                application.session()->store().addEntry(sampleEntry(0, application.clock().now()));
            !saved)
            QApplication::exit(fail(saved.error()));
        else if (!dialog->isImporting())
            QApplication::exit(dialog->isFinished() ? EXIT_SUCCESS : EXIT_FAILURE);
    });
    QTimer preview;
    QObject::connect(&preview, &QTimer::timeout, &application, [&] {
        auto *button = dialog->findChild<QPushButton *>(QStringLiteral("importButton"));
        if (!button->isEnabled())
            return;
        preview.stop();
        monitor.start();
        saves.start(saveInterval);
        button->click();
    });
    preview.start(startupDelay);
    const int exitCode = QApplication::exec();
    return exitCode != 0 ? exitCode : printResult(monitor);
}

int runDrain(WindowFixture &fixture, const QStringList &arguments)
{
    EventLoopMonitor monitor;
    SyncRunner runner{ProfilePaths(arguments.at(2))};
    QObject::connect(&runner, &SyncRunner::signedIn, &fixture, [&] {
        if (const auto shown = fixture.showCurrent(); !shown)
            QApplication::exit(fail(shown.error()));
        QObject::connect(&runner, &SyncRunner::recordsChanged, &fixture.session(),
                         &AccountSession::recordsChanged);
        QTimer::singleShot(startupDelay, &fixture, [&monitor] { monitor.start(); });
    });
    QObject::connect(&runner, &SyncRunner::finished, &fixture, [](const Result<QByteArray> &line) {
        QApplication::exit(line ? EXIT_SUCCESS : fail(line.error()));
    });
    runner.start(arguments.at(3), arguments.at(4), QTextStream(stdin).readLine(), startupDelay);
    const int exitCode = QApplication::exec();
    return exitCode != 0 ? exitCode : printResult(monitor);
}

/// Runs the whole application with the Sync Inspector open. Scrolls through the queue and selects operations
/// while syncing is paused, and then waits until the queue is empty.
int runInspect(const QStringList &arguments)
{
    constexpr int browsingSteps = 30;
    qputenv(sessionFolderVariable, QFile::encodeName(arguments.at(2)));
    Application application{ProfilePaths(arguments.at(2))};
    if (const auto started = application.start(); !started)
        return fail(started.error());
    MainWindow &window = application.window();
    window.resize(1280, 800);
    window.pages().activatePage({Destination::Page::AllEntries});
    window.setInspectorVisible(true);
    AccountSession &session = *application.session();
    application.database().internals().setSingleStepping(true);

    EventLoopMonitor monitor;
    QTimer steps;
    int step = 0;
    auto *table = window.findChild<InspectorTable *>(QStringLiteral("queueTable"));
    QObject::connect(&steps, &QTimer::timeout, &application, [&] {
        if (step < browsingSteps)
            table->setCurrentIndex(table->model()->index(table->model()->rowCount() - 1, 0));
        else if (step == browsingSteps)
            application.database().internals().setSingleStepping(false);
        ++step;
    });
    QObject::connect(&session, &AccountSession::viewStateChanged, &application, [](const ViewState &state) {
        if (state.isQueueKnown && state.queue.unfinished() == 0)
            QApplication::exit();
    });
    const SignInInput request{arguments.at(3), arguments.at(4), QTextStream(stdin).readLine(), true};
    application.database().internals().accounts().signIn(request).then(
        [&](const AccountResult<SignInResult> &result) {
            if (!result)
                return QApplication::exit(fail(result.error()));
            QTimer::singleShot(startupDelay, &application, [&] {
                monitor.start();
                steps.start(keyInterval);
            });
        });
    const int exitCode = QApplication::exec();
    return exitCode != 0 ? exitCode : printResult(monitor);
}

} // namespace

int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    const QStringList arguments = QApplication::arguments();
    const QString command = arguments.value(1);
    if (command == QLatin1String("inspect") && arguments.size() == 5)
        return runInspect(arguments);
    if (command == QLatin1String("import") && arguments.size() == 4)
        return runImport(arguments);
    if (command == QLatin1String("pages") && arguments.size() == 3)
        return runPages(arguments.at(2));
    WindowFixture fixture(arguments.value(2));
    if (command == QLatin1String("drain") && arguments.size() == 5)
        return runDrain(fixture, arguments);
    if (arguments.size() != 3 || (command != QLatin1String("search") && command != QLatin1String("sort") &&
                                  command != QLatin1String("scroll")))
        return fail({ErrorKind::InvalidArgument,
                     QStringLiteral("usage: daybook-bench-stalls search|sort|scroll|pages "
                                    "FOLDER | import FOLDER FILE | drain|inspect FOLDER URL "
                                    "USERNAME")});
    if (const auto shown = fixture.showCurrent(); !shown)
        return fail(shown.error());

    if (command == QLatin1String("sort"))
        return runSort(fixture);
    return command == QLatin1String("search") ? runSearch(fixture) : runScroll(fixture);
}
