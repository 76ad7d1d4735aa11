#include "app/application.h"
#include "app/demo/guidedtour.h"
#include "app/platform/platform.h"
#include "app/platform/terminationsignals.h"
#include "app/recoveryflow.h"
#include "sync/core/outputcheck.h"
#include "sync/core/text.h"

#include <QApplication>
#include <QCommandLineParser>
#include <QTextStream>

#include <cstdio>
#include <memory>
#include <optional>

using namespace daybook;

namespace {

constexpr int exitFailed = 1;
constexpr int exitUsage = 2;

void printError(const QString &message)
{
    QTextStream(stderr) << "daybook: " << escapeControlCharacters(message) << "\n";
}

/// Drops two Qt warnings that the user cannot act on: an unset XDG_RUNTIME_DIR, which Daybook does not need,
/// and window manager features that the offscreen platform plugin lacks.
void suppressPlatformWarnings()
{
    static QtMessageHandler previous = nullptr;
    previous =
        qInstallMessageHandler([](QtMsgType type, const QMessageLogContext &context, const QString &message) {
            if (!message.startsWith(QLatin1StringView("QStandardPaths: XDG_RUNTIME_DIR not set")) &&
                !message.startsWith(QLatin1StringView("This plugin does not support")))
                previous(type, context, message);
        });
}

/// What the command line asks for.
struct Options
{
    QString dataFolder;
    QString screenshotPath; ///< empty: no guided tour
};

/// Nothing where the command line makes no sense, which was told then. `--help` and `--version` end the
/// program.
std::optional<Options> parseOptions()
{
    QCommandLineParser parser;
    parser.setApplicationDescription(
        QStringLiteral("Records numbers with a time, offline or not, on several computers."));
    parser.addHelpOption();
    parser.addVersionOption();
    parser.addOption({QStringLiteral("data"), QStringLiteral("The data folder (default: the user's own)."),
                      QStringLiteral("DIR")});
    parser.addOption(
        {QStringLiteral("guided-tour"),
         QStringLiteral("Show the main job by itself, write a picture of the window to FILE and end."),
         QStringLiteral("FILE")});
    const bool isValid = parser.parse(QApplication::arguments());
    if (!isValid || !parser.positionalArguments().isEmpty()) {
        printError(!isValid ? parser.errorText()
                            : QStringLiteral("there is nothing to do with '%1'; try --help")
                                  .arg(parser.positionalArguments().first()));
        return std::nullopt;
    }
    if (parser.isSet(QStringLiteral("help")) || parser.isSet(QStringLiteral("help-all")))
        parser.showHelp(0);
    if (parser.isSet(QStringLiteral("version")))
        parser.showVersion();
    return Options{parser.value(QStringLiteral("data")), parser.value(QStringLiteral("guided-tour"))};
}

/// Another program has this data folder: shows that one.
int activateRunningInstance(const ProfilePaths &paths)
{
    if (notifyInstance(paths, InstanceMessage::Raise))
        return 0;
    printError(QStringLiteral("another Daybook is just starting on %1; try again").arg(paths.path()));
    return exitFailed;
}

/// Shows the window until it is closed; how the program ends then, or why there is no window.
Result<int> runApplication(const ProfilePaths &paths, const Options &options,
                           const TerminationSignals &termination)
{
    Application application(paths);
    QObject::connect(&application.window(), &MainWindow::closed, qApp, [] { QApplication::exit(); });
    QObject::connect(&termination, &TerminationSignals::received, &application.window(), &MainWindow::quit);
    if (!application.singleInstance().listen(paths))
        return activateRunningInstance(paths);
    if (const auto started = application.start(); !started)
        return started.error();

    std::unique_ptr<GuidedTour> tour;
    if (!options.screenshotPath.isEmpty()) {
        tour = std::make_unique<GuidedTour>(application, options.screenshotPath);
        QObject::connect(tour.get(), &GuidedTour::finished, qApp,
                         [](bool success) { QApplication::exit(success ? 0 : exitFailed); });
        QTimer::singleShot(0, tour.get(), &GuidedTour::start);
    }
    const int exitCode = QApplication::exec();
    application.singleInstance().close(); // whoever starts the program from now on wants another window
    return exitCode;
}

/// What stands between the person and the window, if anything can be done about it; whether to try again.
bool handleFailure(const Result<int> &result, const ProfilePaths &paths,
                   const TerminationSignals &termination)
{
    if (!result)
        printError(QStringLiteral("the data cannot be opened: %1").arg(result.error().detail));
    if (QApplication::platformName() == QLatin1String("offscreen"))
        return false; // there is nobody to ask
    const QObject connectionContext;
    QObject::connect(&termination, &TerminationSignals::received, &connectionContext,
                     [] { QApplication::exit(exitFailed); });
    return result ? runRecovery(paths) : handleDatabaseError(result.error(), paths);
}

} // namespace

int main(int argc, char **argv)
{
    checkStandardOutputAtExit("daybook");
    ignoreFileSizeSignal();
    QApplication::setApplicationName(QStringLiteral("daybook"));
    QApplication::setApplicationDisplayName(QStringLiteral("Daybook"));
    QApplication::setDesktopFileName(QStringLiteral("org.daybook.Daybook"));
    QApplication::setApplicationVersion(QStringLiteral(DAYBOOK_VERSION));
    if (!hasDisplay()) {
        const QCoreApplication app(argc, argv);
        if (!parseOptions())
            return exitUsage;
        printError(QStringLiteral(
            "there is no display to open a window on; daybook-cli does the same on a terminal"));
        return exitFailed;
    }
    suppressPlatformWarnings();
    QApplication app(argc, argv);
    const TerminationSignals termination;

    const std::optional<Options> options = parseOptions();
    if (!options)
        return exitUsage;
    const ProfilePaths paths(options->dataFolder);
    const Preferences preferences(paths);
    applyLanguage(preferences.language()); // both before there is a window
    applyTheme(preferences.theme());
    // Closed is closed: no other window that is still busy holds the end up, and none ends what is in the
    // tray.
    QApplication::setQuitOnLastWindowClosed(false);
    for (;;) {
        const Result<int> result = runApplication(paths, *options, termination);
        if (result && *result != Application::recoveryExitCode)
            return *result;
        if (!handleFailure(result, paths, termination))
            return exitFailed;
    }
}
