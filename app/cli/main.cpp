#include "app/cli/arguments.h"
#include "app/cli/localcommands.h"
#include "app/cli/networkcommands.h"
#include "app/cli/output.h"
#include "app/datafolder.h"
#include "models/domain/clock.h"
#include "models/domain/outputcheck.h"
#include "models/domain/random.h"
#include "models/store/retention.h"

#include <QCoreApplication>
#include <QStringDecoder>
#include <QTextStream>
#include <QTimer>

#include <csignal>
#include <cstdio>

using namespace daybook;

namespace {

/// What is not would be recorded as something else than was typed.
bool isUtf8(const char *argument)
{
    QStringDecoder decoder(QStringDecoder::Utf8, QStringDecoder::Flag::Stateless);
    [[maybe_unused]] const QString text = decoder.decode(QByteArrayView(argument));
    return !decoder.hasError();
}

/// Enforces retention after a command that changes entries, because the CLI exits before it is ever idle.
/// Returns \p code even if the purge fails, since the command itself has completed.
ExitCode purgeAfter(const QString &command, const DataFolder &folder, ExitCode code)
{
    const QStringList commands = {QStringLiteral("add"), QStringLiteral("edit"), QStringLiteral("delete"),
                                  QStringLiteral("sync")};
    const bool hasCompleted =
        code == ExitCode::Success || code == ExitCode::StillWaiting || code == ExitCode::NeedsAttention;
    if (hasCompleted && commands.contains(command))
        if (const auto purged = purgeExpiredData(folder.databasePath(), [] { return true; }); !purged)
            QTextStream(stderr) << "daybook-cli: cannot purge expired data: " << purged.error().detail
                                << "\n";
    return code;
}

} // namespace

int main(int argc, char **argv)
{
    checkStandardOutputAtExit("daybook-cli");
    std::signal(SIGXFSZ, SIG_IGN); // a limit on files is a full disk, not the end
    QCoreApplication application(argc, argv);
    QCoreApplication::setApplicationName(QStringLiteral("daybook-cli"));
    QCoreApplication::setApplicationVersion(QStringLiteral(DAYBOOK_VERSION));

    for (int i = 1; i < argc; ++i) {
        if (!isUtf8(argv[i]))
            return static_cast<int>(
                fail({ErrorKind::InvalidArgument, QStringLiteral("argument %1 is not valid UTF-8").arg(i)}));
    }
    const auto arguments = readArguments(QCoreApplication::arguments());
    if (!arguments)
        return static_cast<int>(fail(arguments.error()));
    const DataFolder folder(arguments->dataFolder);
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
