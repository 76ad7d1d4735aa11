#include "app/desktop/application.h"
#include "app/desktop/recoveryflow.h"
#include "app/desktop/reportcommand.h"
#include "app/desktop/scenarios.h"
#include "app/platform/platform.h"
#include "app/platform/terminal.h"
#include "app/platform/terminationsignals.h"
#include "app/profile/conversion.h"
#include "sync/internal/filesystem.h"
#include "sync/internal/outputcheck.h"
#include "sync/internal/text.h"
#include "ui/mainwindow/bannerarea.h"
#include "ui/presentation/errortext.h"
#include "ui/presentation/translations.h"
#include "ui/widgets/screenfitter.h"

#include <QApplication>
#include <QCommandLineParser>
#include <QMessageBox>
#include <QTextDocument>

#include <algorithm>
#include <cstdio>
#include <optional>

using namespace daybook;

using namespace Qt::StringLiterals;

namespace {

constexpr int exitFailed = 1;
constexpr int exitUsage = 2;
constexpr int exitCorruptDatabase = 6; ///< Only for `--report`; the same as in daybook-cli.

void printError(const QString &message)
{
    if (hasStandardError())
        writeText(stderr, u"daybook: %1\n"_s.arg(escapeControlCharacters(message)));
    else
        QMessageBox::critical(nullptr, {}, Qt::convertFromPlainText(message, Qt::WhiteSpaceNormal));
}

/// Drops two Qt warnings that the user cannot act on: an unset XDG_RUNTIME_DIR, which Daybook does not need,
/// and window manager features that the offscreen platform plugin lacks.
void suppressPlatformWarnings()
{
    static QtMessageHandler previous = nullptr;
    previous =
        qInstallMessageHandler([](QtMsgType type, const QMessageLogContext &context, const QString &message) {
            if (!message.startsWith("QStandardPaths: XDG_RUNTIME_DIR not set"_L1) &&
                !message.startsWith("This plugin does not support"_L1))
                previous(type, context, message);
        });
}

struct Options
{
    QString dataFolder;
    std::optional<ScenarioOptions> scenario;
    QString reportRequest; ///< Empty unless a report is requested instead of the window.
    Application::StartMode startMode = Application::StartMode::Foreground;
};

/// Parses the command line. Prints an error and returns nothing if it is invalid. `--help` and `--version`
/// exit the process.
std::optional<Options> parseOptions()
{
    QCommandLineParser parser;
    parser.setApplicationDescription(u"Track measurements and expenses, online or offline."_s);
    parser.addHelpOption();
    parser.addVersionOption();
    parser.addOption({u"data"_s, u"Use DIR as the data folder instead of the default."_s, u"DIR"_s});
    parser.addOption({u"background"_s, u"Start in the system tray, or minimized if there is none."_s});
    parser.addOption(
        {u"scenario"_s,
         u"Run the sync scenario NAME, or all, on a throwaway profile and server. Needs no display."_s,
         u"NAME"_s});
    parser.addOption({u"watch"_s, u"Show the scenario in a window, at reading speed."_s});
    parser.addOption({u"screenshot"_s, u"Save the window at the end of the scenario to FILE."_s, u"FILE"_s});
    parser.addOption(
        {u"report"_s, u"Write a PDF report to standard output and exit. Used by daybook-cli."_s, u"JSON"_s});
    if (!parser.parse(QApplication::arguments())) {
        printError(parser.errorText());
        return std::nullopt;
    }
    if (const QStringList operands = parser.positionalArguments(); !operands.isEmpty()) {
        printError(u"unexpected argument '%1'; try --help"_s.arg(operands.first()));
        return std::nullopt;
    }
    if (parser.isSet(u"help"_s) || parser.isSet(u"help-all"_s))
        parser.showHelp(0);
    if (parser.isSet(u"version"_s))
        parser.showVersion();
    Options options{parser.value(u"data"_s), {}, parser.value(u"report"_s)};
    if (parser.isSet(u"background"_s))
        options.startMode = Application::StartMode::Background;
    if (parser.isSet(u"scenario"_s)) {
        options.scenario = {parser.value(u"scenario"_s), parser.value(u"screenshot"_s),
                            parser.isSet(u"watch"_s)};
    } else if (parser.isSet(u"watch"_s) || parser.isSet(u"screenshot"_s)) {
        printError(u"--watch and --screenshot require --scenario; try --help"_s);
        return std::nullopt;
    }
    return options;
}

/// Selects the offscreen platform for --report, and for --scenario without --watch. Call this before
/// QApplication exists.
void selectHeadlessPlatform(int argc, char **argv)
{
    const auto hasOption = [&](const char *name) {
        return std::any_of(argv + 1, argv + argc, [name](const char *argument) {
            return QByteArray(argument).split('=').first() == name;
        });
    };
    const bool isHeadless = hasOption("--report") || (hasOption("--scenario") && !hasOption("--watch"));
    if (!isHeadless || isWindows) // On Windows, the offscreen platform cannot use the fonts of the system.
        return;
    qputenv("QT_QPA_PLATFORM", "offscreen");
    qunsetenv("QT_QPA_PLATFORMTHEME"); // The GTK theme requires a display.
}

/// Runs runScenarios() and returns the exit code.
int playScenarios(const ScenarioOptions &options, const TerminationSignals &termination)
{
    const Result<bool> havePassed = runScenarios(options, termination);
    if (havePassed)
        return *havePassed ? 0 : exitFailed;
    printError(havePassed.error().detail);
    return havePassed.error().kind == ErrorKind::InvalidArgument ? exitUsage : exitFailed;
}

/// Runs runReportCommand() and returns the exit code.
int writeReport(const ProfilePaths &paths, const QString &request)
{
    const Result<void> result = runReportCommand(paths, request);
    if (result)
        return 0;
    printError(result.error().detail);
    switch (result.error().kind) {
    case ErrorKind::InvalidArgument: return exitUsage;
    case ErrorKind::StoreCorrupt: return exitCorruptDatabase;
    default: return exitFailed;
    }
}

/// Raises the window of the process that already uses this data folder. Returns the exit code.
int activateRunningInstance(const ProfilePaths &paths)
{
    if (notifyInstance(paths, InstanceMessage::Raise))
        return 0;
    printError(u"another Daybook process is starting in %1; try again"_s.arg(paths.path()));
    return exitFailed;
}

/// Shows the main window and runs the event loop. Returns the exit code, or an error if the database cannot
/// be opened.
Result<int> runApplication(const ProfilePaths &paths, const TerminationSignals &termination,
                           Application::StartMode mode)
{
    const auto exitOnSignal = QObject::connect(&termination, &TerminationSignals::received, qApp,
                                               [] { QApplication::exit(exitFailed); });
    const Result<void> upgraded = upgradeWithDialog(paths);
    QObject::disconnect(exitOnSignal);
    if (!upgraded && upgraded.error().kind == ErrorKind::Canceled)
        return exitFailed;
    if (!upgraded && !isCurrentAccountInUse(paths))
        return upgraded.error();

    Application application(paths);
    QObject::connect(&application, &Application::closed, qApp, [] { QApplication::exit(); });
    QObject::connect(&termination, &TerminationSignals::received, &application.window(), &MainWindow::quit);
    if (!application.singleInstance().listen(paths))
        return mode == Application::StartMode::Background ? 0 : activateRunningInstance(paths);
    TRY(application.start(mode));
    if (!upgraded)
        application.window().banners().setProfileNotice(errorText(upgraded.error()));

    const int exitCode = QApplication::exec();
    application.singleInstance().close(); // A process that starts during shutdown must open its own window.
    if (exitCode == 0) {
        application.window().hide();
        application.finishBackups();
    }
    return exitCode;
}

/// Runs the recovery that the user requested or, if \p result is an error, offers to recover or reopen the
/// database. Returns true if the application should start again.
bool handleFailure(const Result<int> &result, const ProfilePaths &paths,
                   const TerminationSignals &termination)
{
    if (!result && hasStandardError())
        printError(u"cannot open the database: %1"_s.arg(result.error().detail));
    if (QApplication::platformName() == "offscreen"_L1)
        return false; // No user can respond to a dialog.
    const ScreenFitter fitter;
    QObject::connect(&termination, &TerminationSignals::received, &fitter,
                     [] { QApplication::exit(exitFailed); });
    return result ? runRecovery(paths) : handleDatabaseError(result.error(), paths);
}

} // namespace

int main(int argc, char **argv)
{
    checkStandardOutputAtExit("daybook");
    initializeProcess();
    QApplication::setApplicationName(u"daybook"_s);
    QApplication::setApplicationDisplayName(u"Daybook"_s);
    QApplication::setDesktopFileName(u"org.daybook.Daybook"_s);
    QApplication::setApplicationVersion(QStringLiteral(DAYBOOK_VERSION));
    selectHeadlessPlatform(argc, argv);
    if (!hasDisplay()) {
        const QCoreApplication app(argc, argv);
        if (!parseOptions())
            return exitUsage;
        printError(u"no display is available; use daybook-cli in a terminal"_s);
        return exitFailed;
    }
    suppressPlatformWarnings();
    QApplication app(argc, argv);
    if (isWindows) // Unlike the native style of Windows 10, Fusion follows the dark mode.
        QApplication::setStyle(u"fusion"_s);
    const std::optional<Options> options = parseOptions();
    if (!options)
        return exitUsage;
    const ProfilePaths paths(options->dataFolder);
    const Preferences preferences(paths);
    applyLanguage(preferences.language()); // Language and theme must be set before any window is created.
    if (!options->reportRequest.isEmpty())
        return writeReport(paths, options->reportRequest);
    applyTheme(preferences.theme());
    const TerminationSignals termination;
    // The main window decides when to quit: another open window must not delay the exit, and hiding to the
    // tray must not cause it.
    QApplication::setQuitOnLastWindowClosed(false);
    if (options->scenario)
        return playScenarios(*options->scenario, termination);
    for (;;) {
        const Result<int> result = runApplication(paths, termination, options->startMode);
        if (result && *result != Application::recoveryExitCode)
            return *result;
        if (!handleFailure(result, paths, termination))
            return exitFailed;
    }
}
