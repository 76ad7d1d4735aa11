#include "app/server/serveroptions.h"

#include "app/server/settings.h"
#include "sync/server/http/httpserver.h"

#include <QCommandLineParser>
#include <QDir>
#include <QFile>
#include <QMap>

namespace daybook::server {
namespace {

using Values = QMap<QString, QString>;

QString variableName(const char *setting)
{
    return QStringLiteral("DAYBOOK_SERVER_") +
           QString::fromLatin1(setting).toUpper().replace(QLatin1Char('-'), QLatin1Char('_'));
}

void describe(QCommandLineParser &parser)
{
    parser.setApplicationDescription(QStringLiteral(
        "Keeps the entries of Daybook's users and answers their apps.\n\n"
        "Each option but those of an account may also stand in the environment (DAYBOOK_SERVER_LISTEN for\n"
        "--listen, and so on) or in the configuration file, as lines such as \"listen = 127.0.0.1:8640\".\n"
        "The command line wins over the environment, the environment over the file.\n\n"
        "Exit status: 0 done, 1 it did not work, 2 the command is not understood."));
    for (const Setting &setting : settings())
        parser.addOption({QString::fromLatin1(setting.name), QString::fromLatin1(setting.description),
                          QString::fromLatin1(setting.valueName)});
    parser.addOptions(
        {{QStringLiteral("config"), QStringLiteral("Configuration file."), QStringLiteral("FILE")},
         {QStringLiteral("username"),
          QStringLiteral("Whose account it is, for account add, passwd and remove; whose changes alone are "
                         "told, for webhook add."),
          QStringLiteral("NAME")},
         {QStringLiteral("display-name"), QStringLiteral("How the app greets its user, for account add."),
          QStringLiteral("TEXT")},
         {QStringLiteral("yes"), QStringLiteral("Do not ask whether it is meant, for account remove.")},
         {{QStringLiteral("h"), QStringLiteral("help")}, QStringLiteral("Show this text.")},
         {{QStringLiteral("v"), QStringLiteral("version")}, QStringLiteral("Show the version.")}});
    parser.addPositionalArgument(
        QStringLiteral("command"),
        QStringLiteral(
            "serve: answer apps until SIGTERM or SIGINT.\n"
            "account add: make an account; its password is read from standard input.\n"
            "account passwd: give an account the password read from standard input.\n"
            "account remove: remove an account and all its entries for good; its user's computers keep "
            "theirs.\n"
            "webhook add: send every change of an entry to URL from now on; prints the secret that signs "
            "them.\n"
            "webhook list: say who gets the changes, and how many wait.\n"
            "webhook remove: send nothing there any more; NUMBER is that of the list.\n"
            "purge: forget replies and operations whose time is over, as serve does now and then.\n"
            "check: look whether the database is sound.\n"
            "restored: say that the database is a copy from an earlier day, so that apps read all anew."),
        QStringLiteral("serve | account add | account passwd | account remove | webhook add URL |"
                       " webhook list | webhook remove NUMBER | purge | check | restored"));
}

Result<Values> readConfiguration(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return usageError(
            QStringLiteral("The configuration file %1 cannot be read: %2.").arg(path, file.errorString()));
    Values values;
    for (int number = 1; !file.atEnd(); ++number) {
        const QString line = QString::fromUtf8(file.readLine()).trimmed();
        if (line.isEmpty() || line.startsWith(QLatin1Char('#')))
            continue;
        const qsizetype equals = line.indexOf(QLatin1Char('='));
        const QString name = line.left(equals).trimmed();
        if (equals < 0 || findSetting(name) == nullptr || values.contains(name))
            return usageError(
                QStringLiteral(
                    "Line %1 of %2 is not understood: write each option once, as \"name = value\", "
                    "with a name that --help lists.")
                    .arg(number)
                    .arg(path));
        values.insert(name, line.mid(equals + 1).trimmed());
    }
    return values;
}

QString defaultDatabase(const QProcessEnvironment &environment)
{
    QString dataHome = environment.value(QStringLiteral("XDG_DATA_HOME"));
    if (!QDir::isAbsolutePath(dataHome)) // the XDG rules: a relative one does not count
        dataHome =
            environment.value(QStringLiteral("HOME"), QDir::homePath()) + QStringLiteral("/.local/share");
    return dataHome + QStringLiteral("/daybook-server/server.sqlite");
}

Result<void> readCommand(ServerOptions &options, const QCommandLineParser &parser)
{
    using Command = ServerOptions::Command;
    static const QMap<QString, Command> commands = {
        {QStringLiteral("serve"), Command::Serve},
        {QStringLiteral("account add"), Command::AddAccount},
        {QStringLiteral("account passwd"), Command::ChangePassword},
        {QStringLiteral("account remove"), Command::RemoveAccount},
        {QStringLiteral("webhook add"), Command::AddWebhook},
        {QStringLiteral("webhook list"), Command::ListWebhooks},
        {QStringLiteral("webhook remove"), Command::RemoveWebhook},
        {QStringLiteral("purge"), Command::Purge},
        {QStringLiteral("check"), Command::Check},
        {QStringLiteral("restored"), Command::BeginEpoch},
    };
    QStringList words = parser.positionalArguments();
    if (words.size() == 3 && words.first() == QLatin1StringView("webhook"))
        options.webhook = words.takeLast();
    const QString command = words.join(QLatin1Char(' '));
    if (!commands.contains(command))
        return usageError(
            (command.isEmpty() ? QStringLiteral("Say what to do: ")
                               : QStringLiteral("\"%1\" is no command; use ").arg(command)) +
            QStringLiteral("serve, account add, account passwd, account remove, "
                           "webhook add, webhook list, webhook remove, purge, check or restored."));
    options.command = commands[command];
    return {};
}

/// What belongs to some commands only.
Result<void> parseCommandOptions(ServerOptions &options, const QCommandLineParser &parser)
{
    using Command = ServerOptions::Command;
    const bool isAboutAccount = parser.positionalArguments().first() == QLatin1StringView("account");
    const bool namesWebhook =
        options.command == Command::AddWebhook || options.command == Command::RemoveWebhook;
    if (namesWebhook == options.webhook.isEmpty())
        return usageError(QStringLiteral("Write webhook add URL, webhook list or webhook remove NUMBER."));

    options.username = parser.value(QStringLiteral("username"));
    options.displayName = parser.value(QStringLiteral("display-name"));
    if (isAboutAccount && options.username.isEmpty())
        return usageError(QStringLiteral("Whose account? Add --username NAME."));
    if (!isAboutAccount && options.command != Command::AddWebhook && !options.username.isEmpty())
        return usageError(QStringLiteral("--username belongs to account and webhook add only."));
    if (options.command != Command::AddAccount && !options.displayName.isEmpty())
        return usageError(QStringLiteral("--display-name belongs to account add only."));
    options.isConfirmed = parser.isSet(QStringLiteral("yes"));
    if (options.command != Command::RemoveAccount && options.isConfirmed)
        return usageError(QStringLiteral("--yes belongs to account remove only."));
    return {};
}

Result<void> readSettings(ServerOptions &options, const QCommandLineParser &parser,
                          const QProcessEnvironment &environment)
{
    const QString config = parser.isSet(QStringLiteral("config")) ? parser.value(QStringLiteral("config"))
                                                                  : environment.value(variableName("config"));
    Values inFile;
    if (!config.isEmpty()) {
        TRY_ASSIGN(auto values, readConfiguration(config));
        inFile = values;
    }
    for (const Setting &setting : settings()) {
        const QString name = QString::fromLatin1(setting.name);
        const QString variable = variableName(setting.name);
        QString value = inFile.value(name);
        QString place = config + QStringLiteral(", ") + name;
        if (const QString inEnvironment = environment.value(variable); !inEnvironment.isEmpty()) {
            value = inEnvironment;
            place = variable;
        }
        if (parser.isSet(name)) {
            value = setting.valueName ? parser.value(name) : QStringLiteral("true");
            place = QStringLiteral("--") + name;
        } else if (value.isNull()) {
            continue;
        }
        if (const auto set = setting.set(options, value); !set)
            return usageError(place + QStringLiteral(": ") + set.error().detail);
    }
    return {};
}

Result<void> checkConsistency(const ServerOptions &options)
{
    if (options.tlsCertificate.isEmpty() != options.tlsKey.isEmpty())
        return usageError(
            QStringLiteral("--tls-cert and --tls-key belong together: give both files, or neither."));
    if (options.tlsKey.isEmpty() && !options.allowPlainHttp && isLoopback(options.listenHost) == false)
        return usageError(
            QStringLiteral("--listen: other computers can reach %1, and plain HTTP would show them passwords "
                           "and entries: add --tls-cert and --tls-key, or listen on 127.0.0.1 behind a proxy "
                           "that speaks TLS, or add --allow-plain-http where the network can be trusted.")
                .arg(options.listenHost));
    if (options.service.tombstoneRetention < options.service.responseRetention)
        return usageError(
            QStringLiteral("--tombstone-retention must not be shorter than --response-retention."));
    return {};
}

} // namespace

Result<ServerOptions> parseServerOptions(const QStringList &arguments, const QProcessEnvironment &environment)
{
    QCommandLineParser parser;
    describe(parser);
    if (!parser.parse(arguments))
        return usageError(parser.errorText());

    ServerOptions options;
    options.service.databaseLocation = defaultDatabase(environment);
    if (parser.isSet(QStringLiteral("help")))
        return options;
    if (parser.isSet(QStringLiteral("version"))) {
        options.command = ServerOptions::Command::ShowVersion;
        return options;
    }
    auto outcome = readCommand(options, parser);
    if (outcome)
        outcome = parseCommandOptions(options, parser);
    if (outcome)
        outcome = readSettings(options, parser, environment);
    if (outcome)
        outcome = checkConsistency(options);
    return outcome ? Result<ServerOptions>(options) : outcome.error();
}

QString serverHelp()
{
    QCommandLineParser parser;
    describe(parser);
    return parser.helpText();
}

} // namespace daybook::server
