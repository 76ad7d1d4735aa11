#include "app/server/serveroptions.h"

#include "app/platform/compacthelpformatter.h"
#include "app/platform/manualpage.h"
#include "app/server/storage/postgresdatabase.h"

#include <DaybookSync/ServerAddress>

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QMap>
#include <QRegularExpression>
#include <QUrl>

#include <CLI/CLI.hpp>

#include <algorithm>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

using Command = ServerOptions::Command;

/// Option values by option name, without the leading dashes.
using OptionValues = QMap<QString, QString>;

Error usageError(const QString &detail) { return {ErrorKind::InvalidArgument, detail}; }

Error invalidValue(const QString &value, const char *expected)
{
    return usageError(u"Invalid value \"%1\". Expected %2."_s.arg(value, QLatin1StringView(expected)));
}

Result<void> setDatabaseLocation(QString &location, const QString &value)
{
    const QString scheme = u"sqlite://"_s;
    const bool isFile = value.startsWith(scheme + u'/') && !value.endsWith(u'/');
    // The message omits the value because it may contain a password.
    if (!isFile && !isPostgres(value))
        return usageError(u"Invalid database URL. Expected sqlite:///folder/file or "
                          "postgresql://user@host/database. In a password, write @, / and ? as "
                          "%40, %2F and %3F."_s);
    location = isFile ? value.mid(scheme.size()) : value;
    return {};
}

Result<void> setDatabase(ServerOptions &options, const QString &value)
{
    return setDatabaseLocation(options.service.databaseLocation, value);
}

/// Returns \p text without the contents of PostgreSQL URLs, which may include a password.
QString withoutDatabaseUrls(const std::string &text)
{
    return QString::fromStdString(text).replace(QRegularExpression(u"(postgres(ql)?://).*"_s), u"\\1..."_s);
}

Result<void> setListenAddress(HttpOptions &http, const QString &value)
{
    static const QRegularExpression pattern(uR"(^(?:\[([^\]]+)\]|([^:]+)):(\d{1,5})$)"_s);
    const auto match = pattern.match(value);
    QString host = match.captured(1) + match.captured(2);
    if (host == "localhost"_L1)
        host = u"127.0.0.1"_s;
    const uint port = match.captured(3).toUInt();
    if (!match.hasMatch() || port > 65535 || !isLoopback(host).has_value())
        return invalidValue(value, "an IP address and a port, such as 127.0.0.1:8640 or [::1]:8640");
    http.host = host;
    http.port = static_cast<quint16>(port);
    return {};
}

Result<void> setAdminListenAddress(ServerOptions &options, const QString &value)
{
    options.service.hasLocalMetrics = false;
    options.adminHttp = HttpOptions{.addressOption = u"--admin-listen"_s};
    return setListenAddress(*options.adminHttp, value);
}

Result<void> setPublicUrl(ServerOptions &options, const QString &value)
{
    options.service.publicUrl = canonicalServerAddress(value);
    if (options.service.publicUrl.isEmpty())
        return invalidValue(value, "a URL such as https://daybook.example.org");
    return {};
}

Result<void> setRegistration(ServerOptions &options, const QString &value)
{
    if (value != "open"_L1 && value != "closed"_L1)
        return invalidValue(value, "open or closed");
    options.service.registrationOpen = value == "open"_L1;
    return {};
}

Result<void> setLimit(int &limit, const QString &value)
{
    static const QRegularExpression pattern(uR"(^\d{1,9}$)"_s);
    if (!pattern.match(value).hasMatch())
        return invalidValue(value, "a number such as 6000, or 0 for no limit");
    limit = value.toInt();
    return {};
}

Result<void> setSnapshotCount(ServerOptions &options, const QString &value)
{
    if (!setLimit(options.snapshots.count, value))
        return invalidValue(value, "a number such as 30, or 0 for no snapshots");
    return {};
}

Result<void> setTrustedProxy(ServerOptions &options, const QString &value)
{
    for (const QString &item : value.split(u',')) {
        const auto range = AddressRange::parse(item.trimmed());
        if (!range)
            return invalidValue(item, "IP addresses or ranges, such as 127.0.0.1,10.0.0.0/24");
        options.http.trustedProxies += *range;
    }
    return {};
}

Result<void> setAllowedOrigins(ServerOptions &options, const QString &value)
{
    for (const QString &item : value.split(u',')) {
        QUrl url(item.trimmed(), QUrl::StrictMode);
        if (!url.isValid() || url.scheme().isEmpty() || url.host().isEmpty() || url.path().size() > 1 ||
            url.hasQuery() || url.hasFragment() || !url.userInfo().isEmpty())
            return invalidValue(item, "origins, such as https://example.org,http://localhost:3000");
        const int defaultPort = url.scheme() == "https"_L1 ? 443 : 80;
        if (url.port() == defaultPort)
            url.setPort(-1); // Browsers omit the default port (RFC 6454, 6.2).
        options.http.allowedOrigins += url.toEncoded(QUrl::RemovePath);
    }
    return {};
}

Result<void> setLogLevel(ServerOptions &options, const QString &value)
{
    if (value != "debug"_L1 && value != "info"_L1 && value != "warning"_L1)
        return invalidValue(value, "debug, info or warning");
    options.logLevel = value;
    return {};
}

Result<void> assign(QString &target, const QString &value)
{
    target = value;
    return {};
}

Result<void> assign(bool &target, const QString &value)
{
    if (value != "true"_L1 && value != "false"_L1)
        return invalidValue(value, "true or false");
    target = value == "true"_L1;
    return {};
}

Result<void> assign(std::chrono::seconds &target, const QString &value)
{
    static const QRegularExpression pattern(uR"(^([1-9]\d{0,4})([smhd])$)"_s);
    const auto match = pattern.match(value);
    if (!match.hasMatch())
        return invalidValue(value, "a number from 1 to 99999 followed by s, m, h or d, such as 30d");
    const int count = match.captured(1).toInt();
    switch (match.captured(2).at(0).toLatin1()) {
    case 's': target = std::chrono::seconds(count); break;
    case 'm': target = std::chrono::minutes(count); break;
    case 'h': target = std::chrono::hours(count); break;
    default: target = std::chrono::hours(24) * count;
    }
    return {};
}

/// Returns the number of bytes in \p value, or 0 for no limit.
Result<qint64> parseQuota(const QString &value)
{
    static const QRegularExpression pattern(uR"(^([1-9]\d{0,8}) ?([kmg]?b)$)"_s);
    const auto match = pattern.match(value.toLower());
    if (!match.hasMatch() && value != "none"_L1)
        return invalidValue(value, "none, or a whole number followed by B, kB, MB or GB, such as 500MB");
    const QMap<QString, qint64> factors = {{u"kb"_s, 1000}, {u"mb"_s, 1'000'000}, {u"gb"_s, 1'000'000'000}};
    return match.captured(1).toLongLong() * factors.value(match.captured(2), 1);
}

Result<void> setDefaultQuota(ServerOptions &options, const QString &value)
{
    TRY_ASSIGN(options.service.quotaBytes, parseQuota(value));
    return {};
}

struct OptionSpec
{
    QString name;
    const char *valueName; ///< null for a flag
    const char *description;
    Result<void> (*apply)(ServerOptions &options, const QString &value) = nullptr;
};

const OptionSpec configOption = {u"config"_s, "FILE", "Read settings from FILE"};

/// Options that every command accepts, also from the environment and the configuration file.
const QList<OptionSpec> settings = {
    {u"database"_s, "URL",
     "sqlite:///PATH or postgresql://USER@HOST/DATABASE\n"
     "(default: ~/.local/share/daybook-server/server.sqlite)",
     setDatabase},
    {u"home"_s, nullptr,
     "Serve the home network with HTTPS: a lasting key\nfor computers, and an authority for phones",
     [](ServerOptions &options, const QString &value) -> Result<void> {
         TRY(assign(options.isHome, value));
         return options.isHome ? assign(options.http.host, u"0.0.0.0"_s)
                               : Result<void>(); // `listen` is applied later.
     }},
    {u"listen"_s, "HOST:PORT",
     "IP address and port; port 0 selects a free port\n(default: 127.0.0.1:8640; --home: 0.0.0.0:8640)",
     [](auto &options, auto &value) { return setListenAddress(options.http, value); }},
    {u"public-url"_s, "URL", "Address in the links for phones, and without\n--home also for computers",
     setPublicUrl},
    {u"admin-listen"_s, "HOST:PORT",
     "Serve /metrics only here, over plain HTTP,\ntogether with /livez and /readyz (default: at\n--listen, "
     "but only for this machine)",
     setAdminListenAddress},
    {u"tls-cert"_s, "FILE", "Serve HTTPS with this PEM certificate chain",
     [](auto &options, auto &value) { return assign(options.http.tlsCertificate, value); }},
    {u"tls-key"_s, "FILE", "PEM private key of the certificate",
     [](auto &options, auto &value) { return assign(options.http.tlsKey, value); }},
    {u"allow-plain-http"_s, nullptr, "Allow plain HTTP on a non-loopback address",
     [](auto &options, auto &value) { return assign(options.allowPlainHttp, value); }},
    {u"trusted-proxy"_s, "LIST",
     "Trust X-Forwarded-For from these IP addresses\nand CIDR ranges, separated by commas", setTrustedProxy},
    {u"allowed-origins"_s, "LIST", "Let web pages at these origins use the API\n(CORS), separated by commas",
     setAllowedOrigins},
    {u"registration"_s, "open|closed", "Whether users can sign up (default: closed)", setRegistration},
    {u"sign-ups-per-hour"_s, "COUNT",
     "Limit per client address without an invitation;\n0 for none (default: 10)",
     [](auto &options, auto &value) { return setLimit(options.service.signUpsPerHour, value); }},
    {u"requests-per-minute"_s, "COUNT", "Limit per device or token (default: 0, none)",
     [](auto &options, auto &value) { return setLimit(options.service.requestsPerMinute, value); }},
    {u"quota"_s, "SIZE", "Storage per account, such as 1GB (default: none)", setDefaultQuota},
    {u"snapshots"_s, "COUNT", "Daily snapshots of an SQLite database to keep;\n0 for none (default: 30)",
     setSnapshotCount},
    {u"snapshot-folder"_s, "DIR", "Folder for the snapshots\n(default: snapshots, next to the database)",
     [](auto &options, auto &value) { return assign(options.service.snapshotFolder, value); }},
    {u"response-retention"_s, "TIME", "How long responses are replayed (default: 30d)",
     [](auto &options, auto &value) { return assign(options.service.responseRetention, value); }},
    {u"tombstone-retention"_s, "TIME", "How long retries are recognized (default: 400d)",
     [](auto &options, auto &value) { return assign(options.service.tombstoneRetention, value); }},
    {u"session-idle-timeout"_s, "TIME", "Sign out a device that is unused for this long\n(default: 180d)",
     [](auto &options, auto &value) { return assign(options.service.sessionIdleTimeout, value); }},
    {u"allow-private-webhooks"_s, nullptr, "Allow HTTP and private addresses for webhooks",
     [](auto &options, auto &value) { return assign(options.service.webhooks.allowPrivate, value); }},
    {u"log-level"_s, "LEVEL", "debug, info or warning; info logs every request\n(default: warning)",
     setLogLevel},
};

/// Options that are valid only for the commands that list them.
const QList<OptionSpec> commandOptions = {
    {u"username"_s, "NAME", "Username of the account",
     [](auto &options, auto &value) { return assign(options.username, value); }},
    {u"display-name"_s, "TEXT", "Name that the app shows for the account",
     [](auto &options, auto &value) { return assign(options.displayName, value); }},
    {u"expires"_s, "TIME", "How long the link is valid (default: 7d)",
     [](auto &options, auto &value) { return assign(options.invitationLifetime, value); }},
    {u"yes"_s, nullptr, "Remove the account without confirmation",
     [](auto &options, auto &value) { return assign(options.isConfirmed, value); }},
    {u"all"_s, nullptr, "Revoke the sessions of all accounts",
     [](auto &options, auto &value) { return assign(options.isAllSelected, value); }},
};

struct CommandSpec
{
    Command command;
    const char *group; ///< the parent command, if any
    const char *name;
    const char *summary;
    QStringList options; ///< listed in the help, in addition to `--config` and `--database`
    const char *footer;
};

const QList<CommandSpec> commands = {
    {Command::Serve,
     nullptr,
     "serve",
     "Run the server until SIGTERM or SIGINT",
     {},
     "SIGHUP reloads the TLS certificate and key.\n\n"
     "Examples:\n"
     "  daybook-server serve --home\n"
     "  daybook-server serve --listen 0.0.0.0:8640 --tls-cert chain.pem --tls-key key.pem"},
    {Command::Invite,
     nullptr,
     "invite",
     "Print a link to sign up or reset a password",
     {u"username"_s, u"expires"_s, u"home"_s, u"listen"_s, u"public-url"_s},
     "The link works once, even if registration is closed. With --username, it sets\n"
     "a new password for that account instead of creating an account, and the\n"
     "earlier reset link of that account stops working.\n\n"
     "Examples:\n  daybook-server invite --home\n  daybook-server invite --username ana --expires 1h"},
    {Command::PrintLink,
     nullptr,
     "link",
     "Print the link with the current address",
     {u"home"_s, u"listen"_s},
     "The link has the address and the key of a server that runs with --home. It is\n"
     "not secret. Paste it into each computer after the address has changed.\n\n"
     "Example:\n  daybook-server link --home"},
    {Command::AddAccount,
     "account",
     "add",
     "Create an account",
     {u"username"_s, u"display-name"_s},
     "--username is required. The password is read from standard input.\n\n"
     "Example:\n  daybook-server account add --username ana --display-name \"Ana Kim\""},
    {Command::ChangePassword,
     "account",
     "passwd",
     "Set a new password and sign out all devices",
     {u"username"_s},
     "--username is required. The password is read from standard input.\n\n"
     "Example:\n  daybook-server account passwd --username ana"},
    {Command::RemoveAccount,
     "account",
     "remove",
     "Permanently delete an account and its entries",
     {u"username"_s, u"yes"_s, u"snapshot-folder"_s},
     "--username is required. The account is also erased from the server's snapshots.\n"
     "Entries on the user's devices and in your own backups are not deleted.\n\n"
     "Example:\n  daybook-server account remove --username ana"},
    {Command::ListAccounts,
     "account",
     "list",
     "List accounts, their usage and last activity",
     {},
     "Example:\n  daybook-server account list"},
    {Command::SetQuota,
     "account",
     "quota",
     "Set the storage limit of an account",
     {u"username"_s},
     "--username is required. Over its quota, an account can only download and delete,\n"
     "and its devices keep their unsent changes.\n\n"
     "Example:\n  daybook-server account quota 2GB --username ana"},
    {Command::DisableAccount,
     "account",
     "disable",
     "Reject all requests of an account",
     {u"username"_s},
     "--username is required. The account keeps its entries and sessions, and its\n"
     "devices keep their unsent changes.\n\n"
     "Example:\n  daybook-server account disable --username ana"},
    {Command::EnableAccount,
     "account",
     "enable",
     "Enable a disabled account",
     {u"username"_s},
     "--username is required.\n\nExample:\n  daybook-server account enable --username ana"},
    {Command::ListSessions,
     "session",
     "list",
     "List devices, phones, tokens and unused links",
     {u"username"_s},
     "Without --username, lists those of all accounts, and the invitations.\n\n"
     "Example:\n  daybook-server session list --username ana"},
    {Command::RevokeSessions,
     "session",
     "revoke",
     "Revoke devices, phones, tokens or links",
     {u"username"_s, u"all"_s},
     "Give an ID, --username or --all. Revoking a device also revokes its phones and\n"
     "read-only API tokens. Devices and phones keep their unsent changes.\n\n"
     "Examples:\n  daybook-server session revoke 5f3a9c01d2e47b68\n"
     "  daybook-server session revoke --username ana"},
    {Command::AddWebhook,
     "webhook",
     "add",
     "Send future entry changes to a URL",
     {u"username"_s, u"allow-private-webhooks"_s},
     "Prints the signing secret. Without --username, the webhook covers all accounts.\n\n"
     "Example:\n  daybook-server webhook add https://example.org/daybook --username ana"},
    {Command::ListWebhooks,
     "webhook",
     "list",
     "List webhooks and their pending events",
     {},
     "Example:\n  daybook-server webhook list"},
    {Command::ResumeWebhook,
     "webhook",
     "resume",
     "Resume a webhook that a restore has paused",
     {},
     "Example:\n  daybook-server webhook resume 1"},
    {Command::RemoveWebhook,
     "webhook",
     "remove",
     "Remove a webhook and discard its pending events",
     {},
     "Example:\n  daybook-server webhook remove 1"},
    {Command::Purge,
     nullptr,
     "purge",
     "Purge idle sessions and expired responses",
     {},
     "A running server does this every hour. Only this command also deletes the rows\n"
     "without an account that \"check\" reports. They cannot be recovered.\n\n"
     "Example:\n  daybook-server purge"},
    {Command::Check,
     nullptr,
     "check",
     "Check the database without modifying it",
     {},
     "Exits with status 1 if it finds a problem.\n\n"
     "Example:\n  daybook-server check --database sqlite:///srv/backup/server.sqlite"},
    {Command::Copy,
     nullptr,
     "copy",
     "Copy the database between SQLite and PostgreSQL",
     {},
     "Stop the server first. --database is the source. It keeps its data, but\n"
     "the server no longer starts on it, unless you run \"restored\".\n"
     "The copy is verified. Devices, phones and API tokens stay signed in.\n\n"
     "Example:\n  daybook-server copy postgresql:///daybook"},
    {Command::BackUp,
     nullptr,
     "backup",
     "Write a verified copy of an SQLite database",
     {},
     "The server may be running. For PostgreSQL, use pg_dump.\n\n"
     "Example:\n  daybook-server backup /srv/backup/daybook-2026-05-01.sqlite"},
    {Command::Restore,
     nullptr,
     "restore",
     "Replace an SQLite database with a backup",
     {u"snapshot-folder"_s},
     "Stop the server first. The replaced database is kept under a new name. If it is\n"
     "readable, passwords and the entries from sensors and phones stay as they are.\n"
     "Includes the command \"restored\". For PostgreSQL, use pg_restore.\n\n"
     "Example:\n  daybook-server restore /srv/backup/daybook-2026-05-01.sqlite"},
    {Command::Distribute,
     nullptr,
     "distribute",
     "Shard a PostgreSQL database across Citus workers",
     {},
     "Stop the server first. The database must be a Citus coordinator with workers.\n\n"
     "Example:\n  daybook-server distribute --database postgresql:///daybook"},
    {Command::BeginEpoch,
     nullptr,
     "restored",
     "Prepare a database that another tool has restored",
     {u"snapshot-folder"_s},
     "Upgrades the schema, signs out all devices and phones, revokes read-only tokens\n"
     "and unused links, and pauses webhooks. Add-only tokens stay valid, and are listed.\n\n"
     "Example:\n  daybook-server restored"},
};

constexpr auto mainFooter = R"(Run "daybook-server COMMAND --help" for details about a command.

A setting can also be given as an environment variable (DAYBOOK_SERVER_LISTEN for
--listen) or in the configuration file ("listen = 127.0.0.1:8640"). The command
line overrides the environment, which overrides the file.

Examples:
  daybook-server serve --home
  daybook-server invite --home
  daybook-server account add --username ana

Exit status: 0 on success, 1 on failure, 2 for a usage error.)";

void addOption(CLI::App &app, const OptionSpec &spec, const char *heading = "Options")
{
    const std::string name = "--" + spec.name.toStdString();
    CLI::Option *option =
        spec.valueName ? app.add_option(name)->type_name(spec.valueName) : app.add_flag(name);
    option->description(spec.description)->group(heading)->take_last();
}

/// Adds all commands and options to \p app. The top level has every option, so that options can precede the
/// command. Each command repeats the options that affect it, so that they appear in its help.
void describeCommandLine(CLI::App &app)
{
    app.formatter(std::make_shared<CompactHelpFormatter>());
    app.get_formatter()->column_width(32);
    app.fallthrough()->require_subcommand(0, 1)->group("Commands");
    app.option_defaults()->group("Options");
    app.set_help_flag("-h,--help", "Show this help");
    app.set_version_flag("-v,--version", "", "Show the version");
    addOption(app, configOption);
    for (const OptionSpec &spec : settings)
        addOption(app, spec, "Settings");
    for (const OptionSpec &spec : commandOptions)
        addOption(app, spec, "Account options");
    app.add_subcommand("account", "Manage accounts: add, passwd, remove, list,\nquota, disable, enable");
    app.add_subcommand("session", "Manage devices, tokens and links: list, revoke");
    app.add_subcommand("webhook", "Manage webhooks: add, list, resume, remove");

    for (const CommandSpec &command : commands) {
        CLI::App *parent = command.group ? app.get_subcommand(command.group) : &app;
        CLI::App *subcommand = parent->add_subcommand(command.name, command.summary)->footer(command.footer);
        if (command.command == Command::AddWebhook)
            subcommand->add_option("URL")->description("HTTPS URL of the receiver")->required();
        if (command.command == Command::ResumeWebhook || command.command == Command::RemoveWebhook)
            subcommand->add_option("NUMBER")->description("Number shown by \"webhook list\"")->required();
        if (command.command == Command::RevokeSessions)
            subcommand->add_option("ID")->description("ID shown by \"session list\"");
        if (command.command == Command::Copy)
            subcommand->add_option("TARGET_URL")->description("URL of an empty database")->required();
        if (command.command == Command::SetQuota)
            subcommand->add_option("SIZE")->description("A size such as 2GB, none, or default")->required();
        if (command.command == Command::BackUp)
            subcommand->add_option("FILE")->description("File to create; must not exist")->required();
        if (command.command == Command::Restore)
            subcommand->add_option("FILE")->description("Backup to restore")->required();
        for (const OptionSpec &spec : commandOptions)
            if (command.options.contains(spec.name))
                addOption(*subcommand, spec);
        addOption(*subcommand, configOption);
        for (const OptionSpec &spec : settings)
            if (command.command == Command::Serve || spec.apply == setDatabase ||
                command.options.contains(spec.name))
                addOption(*subcommand, spec);
    }
    app.footer(mainFooter); // Set last, because subcommands would inherit it.
}

/// Returns \p arguments without the program name and in reverse order, as CLI11 expects them.
///
/// Splits `--option=` into the option and an empty value. CLI11 would use the next argument as the value.
std::vector<std::string> toParserInput(const CLI::App &app, const QStringList &arguments)
{
    const auto takesValue = [&app](const QString &name) {
        const CLI::Option *option = app.get_option_no_throw(name.toStdString());
        return option && option->get_items_expected_max() > 0;
    };
    QStringList words = arguments.mid(1);
    for (qsizetype i = 0; i < words.size() && words[i] != "--"_L1; ++i) {
        if (words[i].endsWith(u'=') && takesValue(words[i].chopped(1))) {
            words[i].chop(1);
            words.insert(i + 1, QString());
        }
        if (takesValue(words[i]))
            ++i; // Skip the value, which may look like an option.
    }
    std::vector<std::string> reversedWords;
    for (auto word = words.crbegin(); word != words.crend(); ++word)
        reversedWords.push_back(word->toStdString());
    return reversedWords;
}

/// Returns the options given to \p app and its selected subcommands. The last occurrence of an option wins.
OptionValues parsedValues(const CLI::App &app)
{
    OptionValues values;
    for (const CLI::Option *option : app.get_options())
        if (option->count() > 0)
            values.insert(QString::fromStdString(option->get_single_name()),
                          QString::fromStdString(option->results().back()));
    for (const CLI::App *subcommand : app.get_subcommands())
        values.insert(parsedValues(*subcommand));
    return values;
}

Result<CommandSpec> selectedCommand(const CLI::App &app)
{
    for (const CommandSpec &command : commands) {
        const CLI::App *parent = command.group ? app.get_subcommand(command.group) : &app;
        if (parent->got_subcommand(command.name))
            return command;
    }
    QStringList names;
    for (const CommandSpec &command : commands)
        if (command.group && app.got_subcommand(command.group))
            names.append(u"%1 %2"_s.arg(QLatin1StringView(command.group), QLatin1StringView(command.name)));
    if (!names.isEmpty()) {
        const QString last = names.takeLast();
        return usageError(u"A command is required: %1 or %2."_s.arg(names.join(", "_L1), last));
    }
    return usageError(u"A command is required: serve, invite, link, account, session, webhook, purge, check, "
                      u"distribute, copy, "
                      u"backup, restore "
                      "or restored."_s);
}

Result<void> applyCommand(ServerOptions &options, const CommandSpec &command, const OptionValues &values)
{
    options.command = command.command;
    options.webhook = values.value(u"URL"_s, values.value(u"NUMBER"_s));
    if (const QString size = values.value(u"SIZE"_s, u"default"_s); size != "default"_L1) {
        TRY_ASSIGN(options.quotaBytes, parseQuota(size));
    }
    options.sessionId = values.value(u"ID"_s);
    if (command.command == Command::Copy)
        TRY(setDatabaseLocation(options.copyTarget, values.value(u"TARGET_URL"_s)));
    options.backupPath = values.value(u"FILE"_s);
    if (values.contains(u"FILE"_s) && (options.backupPath.isEmpty() || options.backupPath == "-"_L1))
        return invalidValue(options.backupPath, "the path of a file");
    for (const OptionSpec &spec : commandOptions) {
        if (!values.contains(spec.name))
            continue;
        if (!command.options.contains(spec.name))
            return usageError(u"--%1 is not valid for this command."_s.arg(spec.name));
        TRY(spec.apply(options, values.value(spec.name)));
    }
    if (qstrcmp(command.group, "account") == 0 && command.options.contains(u"username"_s) &&
        options.username.isEmpty())
        return usageError(u"--username is required."_s);
    if (command.command == Command::Invite && values.contains(u"username"_s) && options.username.isEmpty())
        return usageError(u"--username must not be empty."_s);
    const std::array selectors = {!options.sessionId.isEmpty(), !options.username.isEmpty(),
                                  options.isAllSelected};
    if (command.command == Command::RevokeSessions && std::ranges::count(selectors, true) != 1)
        return usageError(u"Give exactly one of a session ID, --username and --all."_s);
    return {};
}

Result<OptionValues> readConfigFile(const QString &path)
{
    OptionValues values;
    if (path.isEmpty())
        return values;
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return usageError(u"Cannot read the configuration file %1: %2."_s.arg(path, file.errorString()));
    for (int number = 1; !file.atEnd(); ++number) {
        const QString line = QString::fromUtf8(file.readLine()).trimmed();
        if (line.isEmpty() || line.startsWith(u'#'))
            continue;
        const qsizetype equals = line.indexOf(u'=');
        const QString name = line.left(equals).trimmed();
        const bool isSetting = std::any_of(settings.begin(), settings.end(),
                                           [&name](const OptionSpec &spec) { return spec.name == name; });
        if (equals < 0 || !isSetting || values.contains(name))
            return usageError(
                u"Line %1 of %2 is invalid. Write each setting once, as \"name = value\"."_s.arg(
                    QString::number(number), path));
        values.insert(name, line.mid(equals + 1).trimmed());
    }
    return values;
}

QString variableName(QString option) { return "DAYBOOK_SERVER_"_L1 + option.replace(u'-', u'_').toUpper(); }

QString defaultDatabase(const QProcessEnvironment &environment)
{
    QString dataHome = environment.value(u"XDG_DATA_HOME"_s);
    if (!QDir::isAbsolutePath(dataHome)) // The XDG specification requires an absolute path.
        dataHome = environment.value(u"HOME"_s, QDir::homePath()) + "/.local/share"_L1;
    return dataHome + "/daybook-server/server.sqlite"_L1;
}

/// Applies each setting from the command line, the environment or the configuration file, in that order of
/// precedence. CLI11's own support is not used, because it lets the file override the environment.
Result<void> applySettings(ServerOptions &options, const OptionValues &commandLine,
                           const QProcessEnvironment &environment)
{
    const QString configPath =
        commandLine.value(configOption.name, environment.value(variableName(configOption.name)));
    TRY_ASSIGN(const OptionValues configFile, readConfigFile(configPath));
    options.service.databaseLocation = defaultDatabase(environment);
    for (const OptionSpec &spec : settings) {
        const auto applyFrom = [&](const QString &source, const QString &value) -> Result<void> {
            const auto result = spec.apply(options, value);
            return result ? result : usageError(source + ": "_L1 + result.error().detail);
        };
        const QString variable = variableName(spec.name);
        if (commandLine.contains(spec.name))
            TRY(applyFrom("--"_L1 + spec.name, commandLine.value(spec.name)));
        else if (!environment.value(variable).isEmpty())
            TRY(applyFrom(variable, environment.value(variable)));
        else if (configFile.contains(spec.name))
            TRY(applyFrom(configPath + ", "_L1 + spec.name, configFile.value(spec.name)));
    }
    return {};
}

/// Selects the certificate of a home server. It is a file of its own, so that it outlasts a lost database.
Result<void> applyHome(ServerOptions &options, const QProcessEnvironment &environment)
{
    const QString &location = options.service.databaseLocation;
    const QDir folder = QFileInfo(isPostgres(location) ? defaultDatabase(environment) : location).dir();
    const QString keyFile = folder.filePath(u"home.pem"_s);
    // After "serve --home", a link for the default address would not work.
    const bool printsLink = options.command == Command::Invite || options.command == Command::PrintLink;
    const bool hasDefaultAddress = options.http.host == ServerOptions().http.host &&
                                   options.http.port == ServerOptions().http.port &&
                                   options.http.tlsKey.isEmpty() && options.service.publicUrl.isEmpty();
    if (printsLink && hasDefaultAddress && !options.isHome && QFileInfo::exists(keyFile)) {
        options.isHome = true;
        options.http.host = u"0.0.0.0"_s;
    }
    if (!options.isHome)
        return options.command == Command::PrintLink ? usageError(u"\"link\" requires --home."_s)
                                                     : Result<void>();
    if (!options.http.tlsCertificate.isEmpty() || !options.http.tlsKey.isEmpty())
        return usageError(u"--home has its own certificate. Remove --tls-cert and --tls-key, or --home."_s);
    if (options.service.registrationOpen)
        return usageError(u"With --home, each account needs an invitation. Remove --registration open."_s);
    options.http.tlsCertificate = options.http.tlsKey = keyFile;
    return {};
}

Result<void> checkConsistency(const ServerOptions &options)
{
    const HttpOptions &http = options.http;
    if (http.tlsCertificate.isEmpty() != http.tlsKey.isEmpty())
        return usageError(u"--tls-cert and --tls-key must be used together."_s);
    if (http.tlsKey.isEmpty() && !options.allowPlainHttp && isLoopback(http.host) == false)
        return usageError(
            u"Plain HTTP on %1 would expose passwords and entries to the network. Add --home, or --tls-cert "
            "and --tls-key, listen on 127.0.0.1 behind a TLS proxy, or add --allow-plain-http "
            "if the network is trusted."_s.arg(http.host));
    if (options.service.tombstoneRetention < options.service.responseRetention)
        return usageError(u"--tombstone-retention must not be shorter than --response-retention."_s);
    return {};
}

} // namespace

Result<ServerOptions> parseServerOptions(const QStringList &arguments, const QProcessEnvironment &environment)
{
    ServerOptions options;
    CLI::App app("The sync server for Daybook.", "daybook-server");
    describeCommandLine(app);
    if (ManualPage::isRequested(arguments.mid(1))) {
        prepareHelp(app);
        TRY_ASSIGN(options.helpText, ManualPage::generate(app, arguments.last()));
        return options;
    }
    std::vector<std::string> reversedArguments = toParserInput(app, arguments);
    try {
        app.parse(reversedArguments);
    } catch (const CLI::CallForHelp &) {
        prepareHelp(app);
        options.helpText = QString::fromStdString(app.help());
        return options;
    } catch (const CLI::CallForVersion &) {
        options.command = Command::ShowVersion;
        return options;
    } catch (const CLI::ParseError &error) {
        const auto command = selectedCommand(app);
        const std::vector<std::string> unexpected = app.remaining(true);
        if (!command && !unexpected.empty() && unexpected.front()[0] != '-')
            return usageError(u"Unknown command \"%1\". %2"_s.arg(withoutDatabaseUrls(unexpected.front()),
                                                                  command.error().detail));
        return usageError(withoutDatabaseUrls(error.what()) + u'.');
    }

    const OptionValues values = parsedValues(app);
    TRY_ASSIGN(const CommandSpec command, selectedCommand(app));
    TRY(applyCommand(options, command, values));
    TRY(applySettings(options, values, environment));
    TRY(applyHome(options, environment));
    TRY(checkConsistency(options));
    return options;
}

} // namespace daybook::server
