#include "app/cli/arguments.h"

#include "app/cli/filecommands.h"
#include "sync/core/serveraddress.h"

#include <QCommandLineParser>
#include <QUrl>

#include <map>

namespace daybook {

namespace {

struct Command
{
    int operands; ///< how many it takes
    const char *usage;
    QStringList options; ///< beside those that every command takes
};

const std::map<QString, Command> &commands()
{
    const auto o = [](std::initializer_list<const char *> names) {
        QStringList list;
        for (const char *name : names)
            list += QString::fromLatin1(name);
        return list;
    };
    static const std::map<QString, Command> table = {
        {QStringLiteral("sign-up"),
         {0, "--server URL --username NAME  (password from standard input)",
          o({"server", "username", "display-name", "keep-session-in-file", "trust", "allow-plain-http"})}},
        {QStringLiteral("sign-in"),
         {0, "--server URL --username NAME  (password from standard input)",
          o({"server", "username", "keep-session-in-file", "trust", "allow-plain-http"})}},
        {QStringLiteral("sign-out"),
         {0, "(what is unsynced stays here for the account, unless told otherwise)",
          o({"sync-first", "timeout", "export", "discard", "yes", "username", "server", "account-id"})}},
        {QStringLiteral("adopt"), {0, "(entries that belong to no account go into this one)", {}}},
        {QStringLiteral("add"), {1, "VALUE", o({"at", "category", "note"})}},
        {QStringLiteral("edit"), {1, "ENTRY-ID", o({"value", "at", "category", "note"})}},
        {QStringLiteral("delete"), {1, "ENTRY-ID", {}}},
        {QStringLiteral("undelete"), {1, "ENTRY-ID  (undoes a deletion that is not synced yet)", {}}},
        {QStringLiteral("list"),
         {0, "(entries with their ENTRY-ID; with --json that is clientEntryId)",
          o({"show", "cause", "category", "search", "limit"})}},
        {QStringLiteral("show"), {1, "ENTRY-ID", {}}},
        {QStringLiteral("retry"), {1, "ENTRY-ID  (its refused change goes out again as it is)", {}}},
        {QStringLiteral("discard"), {1, "ENTRY-ID  (gives its unsynced changes up)", {}}},
        {QStringLiteral("resend"), {1, "ENTRY-ID  (what is shown goes out as a new change)", {}}},
        {QStringLiteral("resolve"), {1, "ENTRY-ID  (ends a conflict)", o({"keep"})}},
        {QStringLiteral("import"), {1, "FILE  (a table or JSON)", importOptions()}},
        {QStringLiteral("export"),
         {1, "FILE  (all entries; .json or .csv)", o({"username", "server", "account-id"})}},
        {QStringLiteral("sync"), {0, "", o({"fault", "timeout"})}},
        {QStringLiteral("status"), {0, "", {}}},
        {QStringLiteral("verify"), {0, "(checks the store)", {}}},
        {QStringLiteral("rescue"), {0, "(moves what a damaged store still has into a new one)", {}}},
        {QStringLiteral("metrics"), {0, "(as Prometheus text)", {}}},
        {QStringLiteral("report"), {0, "(all that helps to help, and nothing of what you recorded)", {}}},
    };
    return table;
}

constexpr const char *faultHelp =
    "\nFaults, the same as in the network lab:\n"
    "  lose-request   the request never reaches the server\n"
    "  lose-reply     the server acts, its reply is lost\n"
    "  cut-reply      the server acts, the connection breaks in the middle of its reply\n"
    "  endless-reply  the server acts, its reply does not end before the deadline of 30 s\n"
    "  latency=MS     the reply comes that much later\n"
    "  status=CODE[,retry-after=S]\n"
    "                 the server refuses; with 412 because the entry is another by now, each entry once\n"
    "                 (404, 410, 425, 502 and 504 simulate a gateway error and are retried)\n"
    "  html           a sign-in page comes instead\n"
    "  mix            each time another one of these\n"
    "Behind each: ,times=N hits at most N requests; ,percent=P hits each with that chance; ,seed=N is for "
    "the\n"
    "dice of mix and percent: the same seed hits the same requests.\n";

Error usage(const QString &detail) { return {ErrorKind::InvalidArgument, detail}; }

void describe(QCommandLineParser &parser)
{
    QString text =
        QStringLiteral("Daybook from the command line: records entries and syncs them.\n\nCommands:\n");
    for (const auto &[name, command] : commands())
        text += QStringLiteral("  %1 %2\n").arg(name, QString::fromLatin1(command.usage));
    text += QString::fromLatin1(faultHelp);
    text += QStringLiteral(
        "\nExit status: 0 done; 1 could not be done; 2 wrong usage, or a file that cannot "
        "be read or written; 3 syncing: something\n"
        "still waits; 4 syncing: something needs attention, import: rows cannot be read; 5 sign "
        "in first; 6 the store is damaged.");
    parser.setApplicationDescription(text);
    parser.addHelpOption();
    parser.addVersionOption();
    parser.addPositionalArgument(QStringLiteral("command"), QStringLiteral("What to do."));
    const auto option = [&](const char *name, const char *description, const char *value = nullptr) {
        parser.addOption(QCommandLineOption(QString::fromLatin1(name), QString::fromLatin1(description),
                                            value ? QString::fromLatin1(value) : QString()));
    };
    option("data", "The data folder (default: the user's own).", "DIR");
    option("json", "Print JSON instead of text.");
    option("server", "The server's address, such as http://127.0.0.1:8640.", "URL");
    option("username", "The account's user name.", "NAME");
    option("account-id", "sign-out, export: one of several accounts of that name, as status tells.", "ID");
    option("display-name", "The name that people see.", "TEXT");
    option("keep-session-in-file",
           "Where the system has no keychain, keep the session in a file that only you can read.");
    option("trust", "Trust the server's certificate from now on if this is its SHA-256 fingerprint.",
           "FINGERPRINT");
    option("allow-plain-http", "sign-in, sign-up: allow an unencrypted connection to another computer.");
    option("value", "The new value.", "VALUE");
    option("at", "When, as RFC 3339 with an offset: 2026-01-13T09:10:00+09:00 (add: default now).", "TIME");
    option("category", "The category, at most 64 characters.", "TEXT");
    option("note", "The note, at most 2000 characters.", "TEXT");
    option("show", "Which entries: all, unsynced, attention or conflicts.", "WHICH");
    option("cause", "Only entries with this error code, such as VALIDATION_FAILED.", "CODE");
    option("search", "Words; each must begin a word of the category or note.", "WORDS");
    option("limit", "At most so many entries (default 50).", "N");
    option("sync-first", "sign-out: only once the server has everything.");
    option("export", "sign-out: write what is unsynced to this file (.json or .csv), then remove it.",
           "FILE");
    option("discard", "sign-out: remove what is unsynced.");
    option("yes", "sign-out: do not ask whether --discard is meant.");
    describeImport(parser);
    option("keep", "resolve: mine, theirs, or both as two entries.", "WHICH");
    option("timeout", "Syncing: give up after so many seconds (default 60).", "SECONDS");
    option("fault", "sync: break the network, as told above; may be given several times.", "FAULT");
}

Result<int> positive(const QCommandLineParser &parser, const QString &name)
{
    bool ok = false;
    const int number = parser.value(name).toInt(&ok);
    if (!ok || number < 1)
        return usage(
            QStringLiteral("--%1 takes a whole number from 1, not '%2'").arg(name, parser.value(name)));
    return number;
}

Result<EntryFilter::Sync> syncFilter(const QString &text)
{
    using enum EntryFilter::Sync;
    for (const auto &[name, filter] :
         {std::pair("all", All), std::pair("unsynced", NotSynced), std::pair("attention", NeedsAttention),
          std::pair("conflicts", Conflicts)}) {
        if (text == QLatin1StringView(name))
            return filter;
    }
    return usage(QStringLiteral("--show takes all, unsynced, attention or conflicts, not '%1'").arg(text));
}

Result<Decimal> readValue(const QString &text)
{
    if (text.contains(QLatin1Char(','))) // to some it is the decimal point
        return Error{ErrorKind::InvalidValue, QStringLiteral("write it without commas, such as 1250.5")};
    return Decimal::fromUserText(text, QLocale::c()); // scripts must not depend on the system's language
}

/// Fills what the fields of an entry are taken from.
Result<void> readFields(const QCommandLineParser &parser, Arguments &arguments)
{
    const bool isAdd = arguments.command == QLatin1String("add");
    if (isAdd || parser.isSet(QStringLiteral("value"))) {
        const QString text = isAdd ? arguments.operands.first() : parser.value(QStringLiteral("value"));
        const auto value = readValue(text);
        if (!value)
            return usage(QStringLiteral("'%1': %2").arg(text, value.error().detail));
        arguments.value = *value;
    }
    if (parser.isSet(QStringLiteral("at"))) {
        const auto at = OffsetDateTime::fromRfc3339(parser.value(QStringLiteral("at")).toStdString());
        if (!at)
            return usage(
                QStringLiteral("'%1': %2").arg(parser.value(QStringLiteral("at")), at.error().detail));
        arguments.recordedAt = *at;
    }
    if (parser.isSet(QStringLiteral("category")))
        arguments.category = parser.value(QStringLiteral("category"));
    if (parser.isSet(QStringLiteral("note")))
        arguments.note = parser.value(QStringLiteral("note"));
    return {};
}

Result<QString> readServer(const QCommandLineParser &parser)
{
    const QUrl url(parser.value(QStringLiteral("server")), QUrl::StrictMode);
    const bool http = url.scheme() == QLatin1String("http") || url.scheme() == QLatin1String("https");
    if (!url.isValid() || !http || url.host().isEmpty() ||
        (!url.path().isEmpty() && url.path() != QLatin1String("/")) || url.hasQuery() || url.hasFragment() ||
        !url.userInfo().isEmpty())
        return usage(QStringLiteral("--server takes scheme, host and port, such as http://127.0.0.1:8640"));
    return url.toString(QUrl::RemovePath);
}

/// Whoever signs in needs a server and a name; others may choose an account by them that did so before.
Result<void> readAccount(const QCommandLineParser &parser, Arguments &arguments)
{
    const bool signsIn =
        arguments.command == QLatin1String("sign-in") || arguments.command == QLatin1String("sign-up");
    if (signsIn || parser.isSet(QStringLiteral("server"))) {
        TRY_ASSIGN(const auto server, readServer(parser));
        arguments.account.serverOrigin = server;
    }
    arguments.account.username = parser.value(QStringLiteral("username"));
    if (signsIn && arguments.account.username.isEmpty())
        return usage(QStringLiteral("--username is missing"));
    if (signsIn && requiresPlainHttpConsent(QUrl(arguments.account.serverOrigin)) &&
        !parser.isSet(QStringLiteral("allow-plain-http")))
        return usage(QStringLiteral("%1 would receive the password and entries unencrypted; use https://, or "
                                    "add --allow-plain-http if you trust the network")
                         .arg(arguments.account.serverOrigin));
    arguments.account.accountId = parser.value(QStringLiteral("account-id"));
    arguments.displayName = parser.value(QStringLiteral("display-name"));
    return {};
}

Result<void> readRest(const QCommandLineParser &parser, Arguments &arguments)
{
    static const QStringList sides = {QStringLiteral("mine"), QStringLiteral("theirs"),
                                      QStringLiteral("both")};
    arguments.keep = parser.value(QStringLiteral("keep"));
    if (arguments.command == QLatin1String("resolve") && !sides.contains(arguments.keep))
        return usage(QStringLiteral("--keep takes mine, theirs or both, not '%1'").arg(arguments.keep));
    if (parser.isSet(QStringLiteral("show"))) {
        TRY_ASSIGN(const auto filter, syncFilter(parser.value(QStringLiteral("show"))));
        arguments.filter.sync = filter;
    }
    if (parser.isSet(QStringLiteral("cause")))
        arguments.filter.errorCode = parser.value(QStringLiteral("cause"));
    arguments.filter.search = parser.value(QStringLiteral("search"));
    arguments.filter.category = arguments.category;
    if (parser.isSet(QStringLiteral("limit"))) {
        TRY_ASSIGN(const auto limit, positive(parser, QStringLiteral("limit")));
        arguments.limit = limit;
    }
    if (parser.isSet(QStringLiteral("timeout"))) {
        TRY_ASSIGN(const auto timeout, positive(parser, QStringLiteral("timeout")));
        arguments.timeout = std::chrono::seconds(timeout);
    }
    for (const QString &text : parser.values(QStringLiteral("fault"))) {
        const auto fault = Fault::fromText(text);
        if (!fault)
            return usage(fault.error().detail);
        arguments.faults.append(*fault);
    }
    return {};
}

/// An option that the command would ignore is a mistake worth telling.
Result<void> checkOptions(const QCommandLineParser &parser, const QString &name, const Command &command)
{
    for (const QString &option : parser.optionNames()) {
        if (option != QLatin1String("data") && option != QLatin1String("json") &&
            !command.options.contains(option))
            return usage(QStringLiteral("'%1' does not take --%2").arg(name, option));
    }
    return {};
}

/// A negative value is an operand, not a row of options: what looks like one and belongs to no option goes
/// behind `--`.
QStringList withNegativeOperands(const QStringList &commandLine)
{
    static const QStringList flags = {
        QStringLiteral("--json"),       QStringLiteral("--keep-session-in-file"),
        QStringLiteral("--sync-first"), QStringLiteral("--discard"),
        QStringLiteral("--yes"),        QStringLiteral("--dry-run"),
        QStringLiteral("--add-known"),  QStringLiteral("--allow-plain-http")};
    QStringList words;
    QStringList negative;
    for (const QString &word : commandLine) {
        const bool looksNegative = word.size() > 1 && word[0] == QLatin1Char('-') &&
                                   (word[1].isDigit() || word[1] == QLatin1Char('.'));
        const QString before = words.isEmpty() ? QString() : words.last();
        const bool isOptionsValue = before.startsWith(QLatin1String("--")) &&
                                    !before.contains(QLatin1Char('=')) && !flags.contains(before);
        (looksNegative && !isOptionsValue ? negative : words) += word;
    }
    return negative.isEmpty() ? words : words << QStringLiteral("--") << negative;
}

} // namespace

Result<Arguments> readArguments(const QStringList &cliCommandLine)
{
    QCommandLineParser parser;
    describe(parser);
    if (!parser.parse(withNegativeOperands(cliCommandLine)))
        return usage(parser.errorText());
    if (parser.isSet(QStringLiteral("help")) || parser.isSet(QStringLiteral("help-all")))
        parser.showHelp(0);
    if (parser.isSet(QStringLiteral("version")))
        parser.showVersion();
    QStringList operands = parser.positionalArguments();
    if (operands.isEmpty())
        return usage(QStringLiteral("no command given; try --help"));
    Arguments arguments;
    arguments.command = operands.takeFirst();
    arguments.dataFolder = parser.value(QStringLiteral("data"));
    if (parser.isSet(QStringLiteral("data")) && arguments.dataFolder.isEmpty())
        return usage(QStringLiteral("--data needs a folder")); // the user's own is not meant
    arguments.json = parser.isSet(QStringLiteral("json"));
    arguments.keepSessionInFile = parser.isSet(QStringLiteral("keep-session-in-file"));
    arguments.trustedFingerprint = QByteArray::fromHex(parser.value(QStringLiteral("trust")).toLatin1());
    arguments.syncFirst = parser.isSet(QStringLiteral("sync-first"));
    arguments.exportPath = parser.value(QStringLiteral("export"));
    arguments.discard = parser.isSet(QStringLiteral("discard")) || !arguments.exportPath.isEmpty();
    arguments.isConfirmed = parser.isSet(QStringLiteral("yes"));
    const auto command = commands().find(arguments.command);
    if (command == commands().end())
        return usage(QStringLiteral("there is no command '%1'; try --help").arg(arguments.command));
    TRY(checkOptions(parser, arguments.command, command->second));
    if (operands.size() != command->second.operands)
        return usage(QStringLiteral("usage: daybook-cli %1 %2")
                         .arg(arguments.command, QString::fromLatin1(command->second.usage)));
    arguments.operands = operands;
    TRY(readFields(parser, arguments));
    if (arguments.command == QLatin1String("import")) {
        TRY_ASSIGN(const auto request, readImport(parser));
        arguments.import = request;
        arguments.import.path = operands.first();
    }
    TRY(readAccount(parser, arguments));
    TRY(readRest(parser, arguments));
    return arguments;
}

} // namespace daybook
