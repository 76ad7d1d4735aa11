#include "app/cli/arguments.h"
#include "app/cli/authcommands.h"
#include "app/cli/localcommands.h"
#include "app/cli/output.h"
#include "app/platform/platform.h"
#include "app/profile/profilepaths.h"
#include "sync/core/clock.h"
#include "sync/core/outputcheck.h"
#include "sync/core/random.h"
#include "sync/queue/retention.h"

#include <QCoreApplication>
#include <QTimer>

using namespace daybook;

namespace {

/// Enforces retention after a command that changes entries, because the CLI exits before it is ever idle.
/// Returns \p code even if the purge fails, since the command itself has completed.
ExitCode purgeAfter(const QString &command, const ProfilePaths &folder, ExitCode code)
{
    const QStringList commands = {QStringLiteral("add"), QStringLiteral("edit"), QStringLiteral("delete"),
                                  QStringLiteral("sync")};
    const bool hasCompleted =
        code == ExitCode::Success || code == ExitCode::StillWaiting || code == ExitCode::NeedsAttention;
    if (hasCompleted && commands.contains(command))
        if (const auto purged = purgeExpiredData(folder.databasePath(), [] { return true; }); !purged)
            printError(
                QStringLiteral("daybook-cli: cannot purge expired data: %1\n").arg(purged.error().detail));
    return code;
}

} // namespace

int main(int argc, char **argv)
{
    checkStandardOutputAtExit("daybook-cli");
    ignoreFileSizeSignal();
    QCoreApplication application(argc, argv);
    QCoreApplication::setApplicationName(QStringLiteral("daybook-cli"));
    QCoreApplication::setApplicationVersion(QStringLiteral(DAYBOOK_VERSION));

    for (int i = 1; i < argc; ++i) {
        if (!isDecodableArgument(argv[i]))
            return static_cast<int>(
                fail({ErrorKind::InvalidArgument, QStringLiteral("argument %1 is not valid UTF-8").arg(i)}));
    }
    const auto arguments = readArguments(QCoreApplication::arguments());
    if (!arguments)
        return static_cast<int>(fail(arguments.error()));
    const ProfilePaths folder(arguments->dataFolder);
    SystemClock clock;
    SystemRandom random;
    if (!NetworkCommand::handles(arguments->command))
        return static_cast<int>(
            purgeAfter(arguments->command, folder, runLocalCommand(*arguments, folder, clock, random)));

    const auto command = NetworkCommand::create(*arguments, folder, clock, random);
    QObject::connect(command.get(), &NetworkCommand::finished, &application, [&](ExitCode code) {
        QCoreApplication::exit(static_cast<int>(purgeAfter(arguments->command, folder, code)));
    });
    QTimer::singleShot(0, command.get(), &NetworkCommand::start);
    return QCoreApplication::exec();
}
