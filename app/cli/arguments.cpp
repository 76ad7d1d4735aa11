#include "app/cli/arguments.h"

#include "app/cli/commands.h"
#include "app/cli/csvoptions.h"
#include "app/platform/compacthelpformatter.h"
#include "models/entry/fieldtext.h"
#include "models/io/datetimeparser.h"
#include "sync/core/serveraddress.h"

#include <QRegularExpression>
#include <QSet>

#include <CLI/CLI.hpp>

namespace daybook {

using namespace Qt::StringLiterals;
using namespace std::string_literals;

namespace {

constexpr const char *mainFooter =
    R"(Run 'daybook-cli COMMAND --help' for the options and examples of a command.

Exit status:
  0  Success
  1  The command failed
  2  Invalid command line, or a file cannot be read or written
  3  Changes are still pending
  4  Changes were rejected or are in conflict, or an import has invalid rows
  5  Sign-in is required
  6  The database is corrupt, or differs from the server)";

constexpr const char *timeHelp =
    R"(TIME is a date (2026-05-01), a local time ("2026-05-01 09:00"), or an RFC 3339
time with an offset (2026-05-01T09:00:00+09:00).)";

constexpr const char *faultHelp = R"(Faults:
  lose-request   The request does not reach the server
  lose-reply     The server applies the request, but the response is lost
  cut-reply      The connection closes in the middle of the response
  endless-reply  The response does not end within the 30 s timeout
  latency=MS     The response is delayed by MS milliseconds
  status=CODE[,retry-after=S]
                 The request is rejected with this HTTP status. 412 simulates
                 one concurrent edit per entry. 404, 410, 425, 502 and 504
                 simulate a gateway error and are retried.
  html           A captive portal page replaces the response
  mix            Each request gets a random fault

Fault modifiers:
  ,times=N       Affect at most N requests
  ,percent=P     Affect each request with this probability
  ,seed=N        Seed the random choices of mix and percent)";

Error invalidArgument(const QString &detail) { return {ErrorKind::InvalidArgument, detail}; }

/// Returns \p problem with a reference to the help of the command, which is the first of \p operands.
Error usageError(const QStringList &operands, const QString &problem)
{
    const QString command = operands.isEmpty() ? QString() : operands.first() + u' ';
    return invalidArgument(u"%1. Run 'daybook-cli %2--help' for usage."_s.arg(problem, command));
}

Error expectedError(const QString &expectation, const QString &text)
{
    return invalidArgument(u"expected %1, not '%2'"_s.arg(expectation, text));
}

Result<QString> parseText(const QString &text) { return text; }

/// Rejects an empty value, such as an unset shell variable, which would be treated like a missing option.
Result<QString> parseNonEmpty(const QString &text)
{
    if (text.isEmpty())
        return invalidArgument(u"the value is empty"_s);
    return text;
}

Result<int> parsePositive(const QString &text)
{
    if (const int number = text.toInt(); number > 0)
        return number;
    return expectedError(u"a positive integer"_s, text);
}

/// Ignores the locale and rejects commas, so that a script has the same effect on every system.
Result<Decimal> parseValue(const QString &text)
{
    if (text.contains(u','))
        return expectedError(u"a number without commas, such as 1250.5"_s, text);
    if (const auto value = Decimal::fromUserText(text, QLocale::c()))
        return value;
    // Decimal's own message writes the limit with commas.
    return invalidArgument(
        u"the value must be a number up to 999999999999.999 with at most 3 decimal places"_s);
}

Result<OffsetDateTime> parseTime(const QString &text)
{
    if (const auto time = OffsetDateTime::fromRfc3339(text.toStdString()))
        return time;
    // ParsedDateTime also accepts ambiguous forms such as 03/04/05, so restrict it to ISO 8601.
    static const QRegularExpression isoPattern(
        uR"(^\d{4}-\d\d-\d\d([ T]\d\d:\d\d(:\d\d)?(Z|[+-]\d\d:\d\d)?)?$)"_s);
    const auto parsed = isoPattern.match(text).hasMatch() ? ParsedDateTime::parse(text) : std::nullopt;
    if (!parsed)
        return expectedError(u"2026-05-01, '2026-05-01 09:00' or an RFC 3339 time"_s, text);
    if (const auto time = parsed->toOffsetDateTime(DateOrder::YearFirst))
        return time;
    return invalidArgument(u"'%1' does not exist in the calendar or the local time zone"_s.arg(text));
}

Result<QDate> parseDate(const QString &text)
{
    if (const QDate date = QDate::fromString(text, u"yyyy-MM-dd"); date.isValid())
        return date;
    return expectedError(u"a date such as 2026-05-01"_s, text);
}

QStringList sortFieldNames()
{
    QStringList names;
    for (const FieldSpec &field : entryCollection().fields)
        names += field.name == EntryOrder::timeField ? u"time"_s : field.name;
    return names << EntryOrder::syncStateField;
}

Result<EntryOrder> parseOrder(const QString &text)
{
    if (!sortFieldNames().contains(text))
        return expectedError(u"one of "_s + sortFieldNames().join(", "_L1), text);
    return text == "time"_L1 ? EntryOrder() : EntryOrder{text, Qt::AscendingOrder};
}

Result<QString> parseServerOrigin(const QString &text)
{
    if (const QString address = canonicalServerAddress(text); !address.isEmpty())
        return address;
    return invalidArgument(
        u"expected a URL such as https://example.org:8640 or https://example.org/daybook"_s);
}

Result<QByteArray> parseFingerprint(const QString &text) { return QByteArray::fromHex(text.toLatin1()); }

/// Returns the names in \p choices, followed by \p furtherNames, as "a, b or c".
template<typename T>
QString joinChoices(const Choices<T> &choices, const QStringList &furtherNames = {})
{
    QStringList names;
    for (const auto &[name, value] : choices)
        names += QLatin1StringView(name);
    names += furtherNames;
    const QString last = names.takeLast();
    return names.join(", "_L1) + " or "_L1 + last;
}

template<typename T>
Result<T> parseChoice(const Choices<T> &choices, const QString &text)
{
    for (const auto &[name, value] : choices) {
        if (text == QLatin1StringView(name))
            return value;
    }
    return expectedError(joinChoices(choices), text);
}

QStringList additionalFieldNames()
{
    QStringList names;
    for (const FieldSpec &field : additionalEntryFields())
        names += field.name;
    return names;
}

QString columnRoleNames() { return joinChoices(columnRoleChoices, additionalFieldNames()); }

/// Applies an assignment such as `value=2` to \p format. The first column is 1, and 0 means no column.
Result<void> assignColumn(const QString &text, CsvFormat &format)
{
    bool isNumber = false;
    const int number = text.section(u'=', 1).toInt(&isNumber);
    const QString name = text.section(u'=', 0, 0);
    const auto role = parseChoice(columnRoleChoices, name);
    if (!role && !additionalFieldNames().contains(name))
        return expectedError(columnRoleNames(), name);
    if (!isNumber || number < 0)
        return expectedError(u"a role and a column number, such as value=2"_s, text);
    if (role)
        format.column(*role) = number - 1;
    else
        format.additionalColumns[name] = number - 1;
    return {};
}

/// Adds an option or positional argument that calls \p apply for each occurrence.
CLI::Option *addHandledOption(CLI::App *command, const std::string &name, const char *valueName,
                              const std::string &help,
                              const std::function<Result<void>(const QString &)> &apply)
{
    const CLI::callback_t callback = [name, apply](const CLI::results_t &values) {
        for (const std::string &value : values) {
            if (const auto applied = apply(QString::fromStdString(value)); !applied)
                throw CLI::ValidationError("Invalid "s + name, applied.error().detail.toStdString());
        }
        return true;
    };
    return command->add_option(name, callback, help)->type_name(valueName)->take_all();
}

/// Adds an option or positional argument whose parsed value is stored in \p target. The last occurrence wins.
template<typename Target, typename Parser = decltype(&parseText)>
CLI::Option *addOption(CLI::App *command, const char *name, const char *valueName, const std::string &help,
                       Target &target, Parser parse = parseText)
{
    return addHandledOption(command, name, valueName, help,
                            [&target, parse](const QString &text) -> Result<void> {
                                TRY_ASSIGN(target, parse(text));
                                return {};
                            });
}

template<typename Target, typename T>
CLI::Option *addChoiceOption(CLI::App *command, const char *name, const char *valueName,
                             const std::string &help, Target &target, const Choices<T> &choices)
{
    return addOption(command, name, valueName, help + ": " + joinChoices(choices).toStdString(), target,
                     [choices](const QString &text) { return parseChoice(choices, text); });
}

/// Defines the commands and options of daybook-cli, and parses a command line into Arguments.
class ArgumentParser
{
public:
    ArgumentParser();
    Q_DISABLE_COPY_MOVE(ArgumentParser)

    Result<Arguments> parse(const QStringList &words, Console &console);

private:
    /// The words of a command line, grouped by their role.
    struct Tokens
    {
        QStringList optionNames;
        QStringList options;  ///< names and values, in their original order
        QStringList operands; ///< the command and its positional argument
        bool isValueMissing = false;
    };

    void addEntryCommands();
    void addSyncCommands();
    void addAccountCommands();
    void addFileCommands();
    void addDiagnosticCommands();

    CLI::App *addCommand(const char *name, CommandHandler handler, const char *description,
                         std::initializer_list<const char *> examples, const std::string &details = {});
    void addCommonOptions(CLI::App *command);
    CLI::Option *addEntryId(CLI::App *command);
    void addFieldOptions(CLI::App *command);
    void addTimeoutOption(CLI::App *command);
    void addSessionOptions(CLI::App *command, bool isAccountRequired);
    void addConnectionOptions(CLI::App *command);
    void addAccountSelection(CLI::App *command);

    Tokens tokenize(const QStringList &words) const;
    Result<void> checkTokens(const Tokens &tokens) const;

    CLI::App m_app{"Records Daybook entries and syncs them with a server.", "daybook-cli"};
    Arguments m_arguments;
    std::string m_group; ///< the help section for commands that are added next
};

ArgumentParser::ArgumentParser()
{
    m_app.set_help_flag("-h,--help", "Print this help and exit");
    m_app.formatter(std::make_shared<CompactHelpFormatter>());
    m_app.fallthrough(); // Commands inherit this setting, so --version is also valid after a command.
    addEntryCommands();
    addSyncCommands();
    addAccountCommands();
    addFileCommands();
    addDiagnosticCommands();

    // These settings come last, so that the commands do not inherit them.
    m_app.set_help_all_flag("--help-all", "Print the options of all commands and exit");
    m_app.set_version_flag("-v,--version", "daybook-cli " DAYBOOK_VERSION, "Print the version and exit");
    addCommonOptions(&m_app);
    m_app.require_subcommand(1);
    m_app.footer(mainFooter);
}

void ArgumentParser::addEntryCommands()
{
    m_group = "Entry commands";
    CLI::App *command = addCommand("add", runAdd, "Add an entry",
                                   {"72.4 --category Weight", "-12.5 --note Lunch --at \"2026-05-01 12:30\""},
                                   timeHelp + " The default is now."s);
    addOption(command, "VALUE", "", "A number with up to 3 decimals", m_arguments.value, parseValue)
        ->required();
    addFieldOptions(command);

    command = addCommand("edit", runEdit, "Change an entry", {"3f2a --value 72.1 --note \"After a run\""},
                         timeHelp);
    addEntryId(command)->required();
    addOption(command, "--value", "VALUE", "A number with up to 3 decimals", m_arguments.value, parseValue);
    addFieldOptions(command);

    addEntryId(addCommand("delete", runDelete, "Delete an entry", {"3f2a"}))->required();
    addEntryId(addCommand("undelete", runUndelete, "Undo a deletion that is not synced yet", {"3f2a"}))
        ->required();

    command = addCommand("list", runList, "List entries, newest first",
                         {"--category Weight --limit 10", "--show unsynced", "--all --json",
                          "--from 2026-05-01 --to 2026-05-31 --sort value --reverse"},
                         "DATE has the form 2026-05-01 and refers to the UTC offset of each entry.\n"
                         "Sorting by any field other than time lists the lowest value first.");
    using enum EntryFilter::Sync;
    EntryFilter &filter = m_arguments.filter;
    addChoiceOption(
        command, "--show", "FILTER", "Sync state", filter.sync,
        Choices<EntryFilter::Sync>{
            {"all", All}, {"unsynced", NotSynced}, {"attention", NeedsAttention}, {"conflicts", Conflicts}});
    addOption(command, "--cause", "CODE", "Only entries with this error code", filter.errorCode);
    addOption(command, "--category", "TEXT", "Only entries in this category", filter.category);
    addOption(command, "--search", "WORDS", "Only entries whose text contains every word", filter.search);
    addOption(command, "--from", "DATE", "Only entries on or after this date", filter.from, parseDate);
    addOption(command, "--to", "DATE", "Only entries on or before this date", filter.to, parseDate);
    addOption(command, "--sort", "FIELD", "Sort by " + sortFieldNames().join(", "_L1).toStdString(),
              m_arguments.order, parseOrder);
    command->add_flag("--reverse", m_arguments.reverse, "Reverse the sort order");
    CLI::Option *limit = addOption(command, "--limit", "N", "List at most N entries (default: 50)",
                                   m_arguments.limit, parsePositive);
    command->add_flag("--all", m_arguments.all, "List all matching entries")->excludes(limit);

    addEntryId(addCommand("show", runShow, "Show an entry, its conflict and its sync attempts", {"3f2a"}))
        ->required();
    addEntryId(addCommand("history", runHistory, "List the earlier revisions of an entry", {"3f2a"}))
        ->required();
}

void ArgumentParser::addSyncCommands()
{
    m_group = "Sync commands";
    CLI::App *command = addCommand("sync", runSync, "Send pending changes and fetch new ones",
                                   {"--timeout 300", "--fault lose-reply,times=1"}, faultHelp);
    addTimeoutOption(command);
    addHandledOption(command, "--fault", "FAULT", "Simulate a network fault; can be repeated",
                     [this](const QString &text) -> Result<void> {
                         TRY_ASSIGN(const Fault fault, Fault::fromText(text));
                         m_arguments.faults.append(fault);
                         return {};
                     });

    addCommand("status", runStatus, "Show the account and its queue", {"--json"});

    command =
        addCommand("retry", runRetry, "Queue a rejected change again", {"3f2a", "--all --cause FORBIDDEN"});
    CLI::Option *entryId = addEntryId(command);
    CLI::Option *all =
        command->add_flag("--all", m_arguments.all, "Retry all rejected changes")->excludes(entryId);
    addOption(command, "--cause", "CODE", "Only changes with this error code", m_arguments.filter.errorCode)
        ->needs(all);

    addEntryId(addCommand("resend", runResend, "Queue the local state of an entry as a new change", {"3f2a"}))
        ->required();

    command = addCommand("discard", runDiscard, "Discard the unsynced changes of an entry",
                         {"3f2a", "--all --cause LOST_BY_SERVER"});
    entryId = addEntryId(command);
    all = command->add_flag("--all", m_arguments.all, "Discard all rejected changes with one cause")
              ->excludes(entryId);
    all->needs(
        addOption(command, "--cause", "CODE", "The error code", m_arguments.filter.errorCode, parseNonEmpty)
            ->needs(all));

    command = addCommand("resolve", runResolve, "Resolve a conflict", {"3f2a --keep theirs"},
                         "'mine' is the local version and 'theirs' is the server version. 'both' keeps\n"
                         "them as separate entries. Run 'daybook-cli show' to compare them.");
    addEntryId(command)->required();
    addChoiceOption(command, "--keep", "VERSION", "The version to keep", m_arguments.keptVersion,
                    Choices<KeptVersion>{{"mine", KeptVersion::Local},
                                         {"theirs", KeptVersion::Remote},
                                         {"both", KeptVersion::Both}})
        ->required();
}

void ArgumentParser::addAccountCommands()
{
    m_group = "Account commands";
    const char *example = "--server https://daybook.example.org --username ana";
    CLI::App *command = addCommand("sign-up", runSignUp, "Create an account and sign in", {example},
                                   "The password is read from standard input.");
    addSessionOptions(command, true);
    addOption(command, "--display-name", "TEXT", "The name to display for the account",
              m_arguments.displayName);

    command = addCommand("sign-in", runSignIn, "Sign in to an account", {example, "< password.txt"},
                         "The password is read from standard input. The server and username default to\n"
                         "those of the previous sign-in.");
    addSessionOptions(command, false);

    command = addCommand("sign-out", runSignOut, "Sign out",
                         {"--sync-first", "--export unsynced.csv", "--remove-data"},
                         "By default, all entries and unsynced changes stay on this computer, where anyone\n"
                         "who uses the same operating system account can read them. --remove-data first\n"
                         "syncs and checks that the server has all entries.");
    command->add_flag("--sync-first", m_arguments.syncFirst, "Sign out only if all changes can be synced");
    addTimeoutOption(command);
    addOption(command, "--export", "FILE", "Export unsynced changes, then discard them", m_arguments.path,
              parseNonEmpty);
    command->add_flag("--discard", m_arguments.discard, "Discard unsynced changes");
    command->add_flag("--yes", m_arguments.skipConfirmation, "Do not ask for confirmation");
    command->add_flag("--remove-data", m_arguments.removeData, "Remove the account's data from this computer")
        ->excludes("--export", "--discard");
    command->add_flag("--force", m_arguments.forceRemoval, "Remove it even if entries may be lost")
        ->needs("--remove-data");
    addAccountSelection(command);

    command = addCommand("set-server", runSetServer, "Change the address of the account's server",
                         {"https://example.org/daybook"},
                         "Signs in at the new address, which must have the same account. Entries and\n"
                         "unsynced changes are kept. The password is read from standard input.");
    addOption(command, "URL", "", "The new address", m_arguments.account.serverOrigin, parseServerOrigin)
        ->required();
    addOption(command, "--username", "NAME", "Select an account by username", m_arguments.account.username,
              parseNonEmpty);
    addOption(command, "--account-id", "ID", "Select an account by the id from 'status'",
              m_arguments.account.accountId, parseNonEmpty);
    addConnectionOptions(command);

    command = addCommand("adopt", runAdopt, "Move local entries into the current account",
                         {"--json", "--server https://old.example.org"},
                         "The options select a signed-out account with the same username as the source.\n"
                         "Use them if that account was lost and the current account replaces it.");
    addAccountSelection(command);
}

void ArgumentParser::addFileCommands()
{
    m_group = "File commands";
    CLI::App *command =
        addCommand("import", runImport, "Import entries from a CSV or JSON file",
                   {"scale.csv --dry-run", "scale.csv --dates day-first --column value=2"},
                   "The format of a CSV file is detected, and the options override it. ROLE is\n" +
                       columnRoleNames().toStdString() + ". Column 0 means none.");
    CsvFormat &format = m_arguments.csvFormat;
    addOption(command, "FILE", "", "The file, or - for standard input", m_arguments.path, parseNonEmpty)
        ->required();
    command->add_flag("--dry-run", m_arguments.dryRun, "Report the result without importing");
    command->add_flag("--add-known", m_arguments.addDuplicates, "Also add entries that already exist");
    addOption(command, "--category", "TEXT", "Assign this category to the entries", m_arguments.category);
    addChoiceOption(command, "--encoding", "NAME", "Encoding", format.encoding, encodingChoices);
    addChoiceOption(command, "--separator", "NAME", "Field separator", format.separator, separatorChoices);
    addChoiceOption(command, "--decimal", "NAME", "Decimal separator", format.decimalPoint,
                    decimalPointChoices);
    addChoiceOption(command, "--dates", "ORDER", "Order", format.dateOrder, dateOrderChoices);
    addHandledOption(command, "--column", "ROLE=N", "Read a field from column N; can be repeated",
                     [&format](const QString &text) { return assignColumn(text, format); });

    command = addCommand("export", runExport, "Export all entries to a CSV or JSON file",
                         {"entries.json", "- | gzip > entries.csv.gz"},
                         "The format is JSON if FILE ends in .json, or if FILE is - and --json is given.\n"
                         "Otherwise it is CSV.");
    addOption(command, "FILE", "", "A new file, or - for standard output", m_arguments.path, parseNonEmpty)
        ->required();
    addAccountSelection(command);

    command =
        addCommand("backup", runBackup, "Back up the current account to a file", {"2026-05-01.daybook"});
    addOption(command, "FILE", "", "A new file", m_arguments.path, parseNonEmpty)->required();

    command = addCommand("restore", runRestore, "Restore entries from a backup or snapshot",
                         {"2026-05-01.daybook --dry-run", "2026-05-01.daybook"},
                         "Adds missing entries and resets changed entries. No entry is deleted, and\n"
                         "'daybook-cli history' lists the overwritten values.");
    addOption(command, "FILE", "", "A backup or snapshot", m_arguments.path, parseNonEmpty)->required();
    command->add_flag("--dry-run", m_arguments.dryRun, "Report the result without restoring");
    command->add_flag("--from-other-account", m_arguments.allowOtherAccount,
                      "Accept a backup of another account");

    addCommand("snapshots", runSnapshots, "List the automatic snapshots", {"--json"})
        ->add_flag("--update", m_arguments.updateSnapshots, "First write today's snapshot if it is missing");
}

void ArgumentParser::addDiagnosticCommands()
{
    m_group = "Diagnostic commands";
    CLI::App *command = addCommand("verify", runVerify, "Check the database, or compare it with the server",
                                   {"--json", "--remote", "--remote --repair"});
    CLI::Option *remote =
        command->add_flag("--remote", m_arguments.remote, "Also compare synced entries with the server");
    command->add_flag("--repair", m_arguments.repair, "Repair the differences and compare again")
        ->needs(remote);
    addTimeoutOption(command);

    addCommand("rescue", runRescue, "Recover the data in a corrupt database", {"--data ~/daybook-copy"},
               "Close Daybook first. The previous file is kept in the data folder.");
    addCommand("metrics", runMetrics, "Print queue metrics in the Prometheus format", {"> daybook.prom"});
    addCommand("report", runReport, "Print a support report without personal data", {"> report.txt"});
}

/// Adds a command. Each of the \p examples is the text that follows the command name.
CLI::App *ArgumentParser::addCommand(const char *name, CommandHandler handler, const char *description,
                                     std::initializer_list<const char *> examples, const std::string &details)
{
    std::string footer = details.empty() ? "Examples:" : details + "\n\nExamples:";
    for (const char *example : examples)
        footer += "\n  daybook-cli "s + name + ' ' + example;
    CLI::App *command = m_app.add_subcommand(name, description)->group(m_group)->footer(footer);
    command->callback([this, handler] { m_arguments.handler = handler; });
    addCommonOptions(command);
    return command;
}

void ArgumentParser::addCommonOptions(CLI::App *command)
{
    addOption(command, "--data", "DIR", "Use this data folder", m_arguments.dataFolder, parseNonEmpty);
    command->add_flag("--json")->description("Print results and errors as JSON");
}

CLI::Option *ArgumentParser::addEntryId(CLI::App *command)
{
    return addOption(command, "ENTRY-ID", "", "An id, or 4 or more characters of its end or start",
                     m_arguments.entryId);
}

void ArgumentParser::addFieldOptions(CLI::App *command)
{
    addOption(command, "--at", "TIME", "The time of the entry", m_arguments.recordedAt, parseTime);
    addOption(command, "--category", "TEXT", "The category, up to 64 characters", m_arguments.category);
    addOption(command, "--note", "TEXT", "The note, up to 2000 characters", m_arguments.note);
    for (const FieldSpec &field : additionalEntryFields()) {
        const bool isText = field.type == FieldType::Text;
        const QString limit = isText ? u"%1 characters"_s.arg(field.maximumCodePoints) : u"3 decimals"_s;
        addHandledOption(command, "--" + field.name.toStdString(), isText ? "TEXT" : "VALUE",
                         u"The %1, up to %2"_s.arg(field.name, limit).toStdString(),
                         [this, field](const QString &text) -> Result<void> {
                             TRY_ASSIGN(m_arguments.additionalFields[field.name],
                                        parseFieldValue(field, text));
                             return {};
                         });
    }
}

void ArgumentParser::addTimeoutOption(CLI::App *command)
{
    addOption(command, "--timeout", "SECONDS", "Stop syncing after this time (default: 60)",
              m_arguments.timeoutSeconds, parsePositive);
}

void ArgumentParser::addSessionOptions(CLI::App *command, bool isAccountRequired)
{
    addOption(command, "--server", "URL", "The server address", m_arguments.account.serverOrigin,
              parseServerOrigin)
        ->required(isAccountRequired);
    addOption(command, "--username", "NAME", "The username", m_arguments.account.username, parseNonEmpty)
        ->required(isAccountRequired);
    addConnectionOptions(command);
}

void ArgumentParser::addConnectionOptions(CLI::App *command)
{
    command->add_flag("--keep-session-in-file", m_arguments.keepSessionInFile,
                      "Use a private file if there is no keychain");
    addOption(command, "--trust", "FINGERPRINT", "Trust the certificate with this SHA-256 hash",
              m_arguments.trustedFingerprint, parseFingerprint);
    command->add_flag("--allow-plain-http", m_arguments.allowPlainHttp,
                      "Allow unencrypted HTTP to another computer");
}

void ArgumentParser::addAccountSelection(CLI::App *command)
{
    AccountSelector &account = m_arguments.account;
    addOption(command, "--username", "NAME", "Select an account by username", account.username,
              parseNonEmpty);
    addOption(command, "--server", "URL", "Select an account by server", account.serverOrigin,
              parseServerOrigin);
    addOption(command, "--account-id", "ID", "Select an account by the id from 'status'", account.accountId,
              parseNonEmpty);
}

/// Separates options from operands. CLI11 alone would reject a command's options before the command name,
/// read `-.5` as an option, and take the next word as the value of `--note=`.
ArgumentParser::Tokens ArgumentParser::tokenize(const QStringList &words) const
{
    QSet<QString> optionsWithValue;
    for (const CLI::App *command : m_app.get_subcommands({})) {
        for (const CLI::Option *option : command->get_options()) {
            if (option->get_items_expected_max() > 0)
                optionsWithValue.insert(QString::fromStdString(option->get_name()));
        }
    }

    Tokens tokens;
    for (qsizetype i = 0; i < words.size(); ++i) {
        const QString &word = words[i];
        if (word == "--"_L1) {
            tokens.operands += words.mid(i + 1);
            break;
        }
        if (word.size() < 2 || word[0] != u'-' || word[1].isDigit() || word[1] == u'.') {
            tokens.operands += word;
            continue;
        }
        const QString name = word.section(u'=', 0, 0);
        const bool isFlag = !optionsWithValue.contains(name);
        tokens.optionNames += isFlag ? word : name;
        if (isFlag)
            tokens.options += word;
        else if (word != name)
            tokens.options << name << word.mid(name.size() + 1);
        else if (++i < words.size())
            tokens.options << name << words[i];
        else
            tokens.isValueMissing = true;
    }
    return tokens;
}

/// Reports an unknown command or option by name. CLI11 would list it among other unexpected words.
Result<void> ArgumentParser::checkTokens(const Tokens &tokens) const
{
    const CLI::App *command = &m_app;
    if (!tokens.operands.isEmpty()) {
        const std::string name = tokens.operands.first().toStdString();
        const auto matches =
            m_app.get_subcommands([&name](const CLI::App *app) { return app->get_name() == name; });
        if (matches.empty())
            return invalidArgument(
                u"Unknown command '%1'. Run 'daybook-cli --help' for a list."_s.arg(tokens.operands.first()));
        command = matches.front();
    }
    for (const QString &option : tokens.optionNames) {
        const std::string name = option.toStdString();
        if (command->get_option_no_throw(name) == nullptr && m_app.get_option_no_throw(name) == nullptr)
            return usageError(tokens.operands, u"Unknown option %1"_s.arg(option));
    }
    if (tokens.isValueMissing)
        return usageError(tokens.operands, u"%1 requires a value"_s.arg(tokens.optionNames.last()));
    return {};
}

Result<Arguments> ArgumentParser::parse(const QStringList &words, Console &console)
{
    const Tokens tokens = tokenize(words);
    console.setJson(tokens.optionNames.contains("--json"_L1));
    TRY(checkTokens(tokens));

    QStringList orderedWords = tokens.operands.mid(0, 1) + tokens.options;
    if (tokens.operands.size() > 1)
        orderedWords << u"--"_s << tokens.operands.mid(1);
    std::vector<std::string> reversedWords; // CLI11 consumes the vector from its end.
    for (auto word = orderedWords.crbegin(); word != orderedWords.crend(); ++word)
        reversedWords.push_back(word->toStdString());

    try {
        m_app.parse(reversedWords);
    } catch (const CLI::Success &helpOrVersionRequest) {
        std::ostringstream text;
        m_app.exit(helpOrVersionRequest, text);
        console.print(QString::fromStdString(text.str()));
        return Arguments();
    } catch (const CLI::ParseError &error) {
        return usageError(tokens.operands, tokens.operands.isEmpty() ? u"No command was given"_s
                                                                     : QString::fromUtf8(error.what()));
    }
    return m_arguments;
}

} // namespace

Result<Arguments> parseArguments(const QStringList &words, Console &console)
{
    return ArgumentParser().parse(words, console);
}

} // namespace daybook
