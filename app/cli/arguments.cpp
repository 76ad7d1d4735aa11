#include "app/cli/arguments.h"

#include "app/cli/commands.h"
#include "app/cli/csvoptions.h"
#include "app/cli/formatting.h"
#include "app/platform/compacthelpformatter.h"
#include "models/entry/fieldtext.h"
#include "models/io/textencoding.h"
#include "models/io/timeresolver.h"
#include "models/tracker/trackertemplates.h"
#include "models/tracker/valuetext.h"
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

constexpr const char *valueHelp =
    R"(VALUE is a number with up to 3 decimals, or a duration such as 7:30. Separate the
values of several fields with slashes or spaces, as in 120/80/64.
)";

constexpr const char *definitionHelp =
    R"(FIELD is NAME[:UNIT[:FORMAT]]. FORMAT is auto, duration, or 0 to 3 decimals.
RANGE is [NAME=]MIN..MAX. Either limit can be empty, and NAME defaults to the
first field. TIME is 07:30, or 07:30,mon,thu for certain days. An empty RANGE,
VALUE or TIME removes the setting.)";

constexpr const char *serverHelp =
    R"(Daybook has no central service. Use the address from your server administrator,
or set up a server as described in daybook-server(8).)";

constexpr const char *faultHelp = R"(Faults:
  lose-request   The request does not reach the server
  lose-reply     The server applies the request, but the response is lost
  cut-reply      The connection closes in the middle of the response
  endless-reply  The response does not end within the 30 s timeout
  latency=MS     The response is delayed by MS milliseconds
  status=CODE[,retry-after=S]
                 The client receives this HTTP status. For 412, the server
                 rejects an invalid version, once per record. 404, 410, 425,
                 502, 504, and 503 without retry-after, simulate a gateway
                 error and are retried.
  html           A captive portal page replaces the response
  duplicate      The server receives the request twice at once
  late           The request seems lost, and arrives after its retry
  offline        No connection can be established (default: on=all)
  mix            Each request gets a random fault

Fault modifiers:
  ,on=TARGET     Affect push (default; includes batches), batch, pull,
                 receipts, refresh or all
  ,record=ID     Affect only requests that contain this record
  ,times=N       Affect at most N requests
  ,percent=P     Affect each request with this probability
  ,seed=N        Seed the random choices of mix and percent)";

Error invalidArgument(const QString &detail) { return {ErrorKind::InvalidArgument, detail}; }

/// Returns \p problem with a reference to the help of the command that \p commandWords name.
Error usageError(const QStringList &commandWords, const QString &problem)
{
    const QString command = commandWords.isEmpty() ? QString() : commandWords.join(u' ') + u' ';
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

/// Splits \p text into the values of consecutive fields. Checks only their syntax, because the tracker is not
/// known yet.
Result<QStringList> parseValueList(const QString &text)
{
    const QStringList values = splitValues(text);
    for (const QString &value : values) {
        if (value != "-"_L1 && (!value.isEmpty() || values.size() == 1))
            TRY(parseValueArgument({.key = {}, .isDuration = value.contains(u':')}, value));
    }
    return values;
}

Result<OffsetDateTime> parseTime(const QString &text)
{
    if (const auto time = OffsetDateTime::fromRfc3339(text.toStdString()))
        return time;
    // ParsedDateTime also accepts ambiguous forms such as 03/04/05, so restrict it to ISO 8601.
    static const QRegularExpression isoPattern(
        uR"(^\d{4}-\d\d-\d\d([ T]\d\d:\d\d(:\d\d)?(Z|[+-]\d\d:\d\d)?)?$)"_s);
    const auto parsed = isoPattern.match(text).hasMatch()
                            ? ParsedDateTime::parse(QString(text).replace(u' ', u'T'))
                            : std::nullopt;
    if (!parsed)
        return expectedError(u"2026-05-01, '2026-05-01 09:00' or an RFC 3339 time"_s, text);
    const QDate date = parsed->date(DateOrder::YearFirst);
    const QTime time = parsed->timeOfDay ? QTime::fromMSecsSinceStartOfDay(int(parsed->timeOfDay->count()))
                                         : date.startOfDay().time();
    if (date.isValid() && time.isValid()) {
        const Instant clockTime = clockTimeOf(date, Milliseconds(time.msecsSinceStartOfDay()));
        const QList<OffsetDateTime> times =
            parsed->utcOffset ? QList<OffsetDateTime>{{clockTime - *parsed->utcOffset, *parsed->utcOffset}}
                              : TimeResolver().resolve(clockTime);
        // The conversion checks the range of years.
        if (!times.isEmpty() && OffsetDateTime::fromRfc3339(times.first().toRfc3339().toStdString()))
            return times.first();
    }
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
    for (const Field &field : entryCollection().fields) {
        if (field.type != Field::Json)
            names += field.name == EntryOrder::timeField ? u"time"_s : field.name;
    }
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
QString joinChoices(const Choices<T> &choices)
{
    QStringList names;
    for (const auto &[name, value] : choices)
        names += QLatin1StringView(name);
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

Result<Tracker> parseTemplate(const QString &text)
{
    QStringList ids;
    for (const TrackerTemplate &candidate : trackerTemplates()) {
        if (candidate.id == text)
            return candidate.tracker;
        ids += candidate.id;
    }
    return expectedError(u"one of "_s + ids.join(", "_L1), text);
}

Result<TrackerOptions::Field> parseField(const QString &text)
{
    static const Choices<TrackerOptions::Format> formats = {
        {"auto", {}}, {"duration", {.isDuration = true}}, {"0", {0}}, {"1", {1}}, {"2", {2}}, {"3", {3}}};
    const QStringList parts = text.split(u':');
    TrackerOptions::Field field{parts[0].trimmed()};
    if (field.name.isEmpty() || parts.size() > 3)
        return expectedError(u"NAME[:UNIT[:FORMAT]], such as Weight:kg:1"_s, text);
    if (parts.size() > 1)
        field.unit = parts[1].trimmed();
    if (parts.size() > 2) {
        TRY_ASSIGN(field.format, parseChoice(formats, parts[2]));
    }
    return field;
}

Result<std::pair<QString, QString>> parseRenaming(const QString &text)
{
    if (const QString newName = text.section(u'=', 1).trimmed(); !newName.isEmpty())
        return std::pair(text.section(u'=', 0, 0), newName);
    return expectedError(u"the current and the new name, such as Value=Weight"_s, text);
}

Result<TrackerOptions::Target> parseTarget(const QString &text)
{
    const QString range = text.section(u'=', -1);
    const QStringList limits = range.split(".."_L1);
    if (!range.isEmpty() && limits.size() != 2)
        return expectedError(u"a range such as 60..80, ..80 or Pulse=60.."_s, text);
    return TrackerOptions::Target{text.section(u'=', 0, -2), limits.value(0), limits.value(1)};
}

/// Accepts the English name of a day, or its first three or more letters.
Result<Qt::DayOfWeek> parseWeekday(const QString &text)
{
    for (int day = Qt::Monday; day <= Qt::Sunday; ++day) {
        if (text.size() >= 3 && weekdayName(day).startsWith(text, Qt::CaseInsensitive))
            return Qt::DayOfWeek(day);
    }
    return expectedError(u"a day such as monday or mon"_s, text);
}

Result<std::optional<Reminder>> parseReminder(const QString &text)
{
    if (text.isEmpty())
        return std::optional<Reminder>();
    QStringList parts = text.split(u',');
    Reminder reminder{QTime::fromString(parts.takeFirst(), u"H:mm")};
    if (!reminder.time.isValid())
        return expectedError(u"a time such as 07:30 or 07:30,mon,thu"_s, text);
    if (!parts.isEmpty())
        reminder.weekdays = 0;
    for (const QString &part : std::as_const(parts)) {
        TRY_ASSIGN(const Qt::DayOfWeek day, parseWeekday(part));
        reminder.weekdays |= 1 << (day - Qt::Monday);
    }
    return std::optional(reminder);
}

Result<QString> parseColor(const QString &text)
{
    static const QRegularExpression colorPattern(u"^#[0-9a-fA-F]{6}$"_s);
    if (colorPattern.match(text).hasMatch())
        return text.toLower();
    return expectedError(u"a color such as #2a78d6"_s, text);
}

Result<std::optional<Qt::DayOfWeek>> parseWeekStart(const QString &text)
{
    if (text == "system"_L1)
        return std::optional<Qt::DayOfWeek>();
    TRY_ASSIGN(const Qt::DayOfWeek day, parseWeekday(text));
    return std::optional(day);
}

Result<int> parseHour(const QString &text)
{
    if (const QTime time = QTime::fromString(text, u"H"); time.isValid())
        return time.hour();
    return expectedError(u"an hour from 0 to 23"_s, text);
}

Result<QByteArray> parseTimeZone(const QString &text)
{
    if (text == "system"_L1)
        return QByteArray();
    if (QTimeZone::isTimeZoneIdAvailable(text.toUtf8()))
        return text.toUtf8();
    return expectedError(u"system, or a time zone such as Europe/Berlin"_s, text);
}

QString columnRoleNames()
{
    QStringList names;
    for (const ColumnRole role : allColumnRoles())
        names += columnRoleName(role);
    return names.join(", "_L1);
}

/// Applies an assignment such as `value=2` to \p options. `value=3.2` is column 2 of table 3, and 0 means no
/// column.
Result<void> assignColumn(const QString &text, ImportOptions &options)
{
    static const QRegularExpression pattern(uR"(^([^=]*)=(?:([1-9]\d{0,3})\.)?(\d{1,4})$)"_s);
    const QRegularExpressionMatch match = pattern.match(text);
    if (!match.hasMatch())
        return expectedError(u"a role and a column number, such as value=2"_s, text);
    const auto role = columnRoleFromName(match.captured(1));
    if (!role)
        return expectedError(u"one of "_s + columnRoleNames(), match.captured(1));
    const ColumnIndex index{std::max(match.captured(2).toInt(), 1) - 1, match.captured(3).toInt() - 1};
    if (!isRepeatableRole(*role))
        options.roles.removeIf(
            [&](const auto &other) { return other.key().table == index.table && *other == *role; });
    if (index.column >= 0)
        options.roles[index] = *role;
    options.undetectedRoles += *role;
    return {};
}

/// Splits \p text of the form `SERIES=VALUE`.
Result<std::pair<QString, QString>> parseSeriesChoice(const QString &text)
{
    const qsizetype equals = text.lastIndexOf(u'=');
    if (equals < 1 || equals + 1 == text.size())
        return expectedError(u"the name of a series, '=' and a value"_s, text);
    return std::pair(text.first(equals), text.sliced(equals + 1));
}

Result<QByteArray> parseEncoding(const QString &text)
{
    if (isSupportedEncoding(text.toLatin1()))
        return text.toLatin1().toLower();
    return expectedError(u"an encoding such as utf-8, windows-1250 or shift_jis"_s, text);
}

Result<QString> parseImportZone(const QString &text)
{
    if (parseTimeZoneName(text).isValid())
        return text;
    return expectedError(u"a time zone such as UTC, +09:00 or Europe/Berlin"_s, text);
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
                       Target &target, const Parser &parse = &parseText)
{
    return addHandledOption(command, name, valueName, help,
                            [&target, parse](const QString &text) -> Result<void> {
                                TRY_ASSIGN(target, parse(text));
                                return {};
                            });
}

/// Adds an option that can be repeated. Each parsed value is appended to \p target.
template<typename T, typename Parser>
void addListOption(CLI::App *command, const char *name, const char *valueName, const std::string &help,
                   QList<T> &target, Parser parse)
{
    addHandledOption(command, name, valueName, help + "; can be repeated",
                     [&target, parse](const QString &text) -> Result<void> {
                         TRY_ASSIGN(const T value, parse(text));
                         target.append(value);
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
        QStringList options;      ///< names and values, in their original order
        QStringList commandWords; ///< the command and its subcommand
        QStringList operands;     ///< the positional arguments
        bool isValueMissing = false;
    };

    void addEntryCommands();
    void addTrackerCommands();
    void addTrackerSubcommands(CLI::App *parent);
    void addSyncCommands();
    void addAccountCommands();
    void addCredentialCommands();
    void addFileCommands();
    void addDiagnosticCommands();

    CLI::App *addCommand(const char *name, CommandHandler handler, const char *description,
                         std::initializer_list<const char *> examples, const std::string &details = {},
                         CLI::App *parent = nullptr);
    void addCommonOptions(CLI::App *command);
    CLI::Option *addEntryId(CLI::App *command);
    void addFieldOptions(CLI::App *command);
    void addTrackerOption(CLI::App *command, const char *help);
    void addRangeOptions(CLI::App *command);
    void addDefinitionOptions(CLI::App *command);
    void addTimeoutOption(CLI::App *command);
    void addSessionOptions(CLI::App *command, bool isAccountRequired);
    void addConnectionOptions(CLI::App *command);
    void addAccountSelection(CLI::App *command);

    std::vector<const CLI::App *> subcommands() const;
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
    addTrackerCommands();
    addSyncCommands();
    addAccountCommands();
    addCredentialCommands();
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
                                   {"72.4 --tracker Weight", "120/80/64 --tracker \"Blood Pressure\"",
                                    "-12.5 --note Lunch --at \"2026-05-01 12:30\""},
                                   valueHelp + std::string(timeHelp) + " The default is now.");
    addOption(command, "VALUE", "", "Required unless the tracker has a default value", m_arguments.values,
              parseValueList);
    addFieldOptions(command);

    command = addCommand("edit", runEdit, "Change an entry",
                         {"3f2a --value 72.1 --note \"After a run\"", "3f2a --value //66"},
                         valueHelp + "An omitted value is kept, and - removes a value.\n"s + timeHelp);
    addEntryId(command)->required();
    addOption(command, "--value", "VALUE", "The values", m_arguments.values, parseValueList);
    addFieldOptions(command);

    addEntryId(addCommand("delete", runDelete, "Delete an entry", {"3f2a"}))->required();
    addCommand("deleted", runDeleted, "List recently deleted entries", {"--json"});
    addEntryId(addCommand("undelete", runUndelete, "Restore a recently deleted entry", {"3f2a"}))->required();

    command = addCommand("list", runList, "List entries, newest first",
                         {"--tracker Weight --limit 10", "--show unsynced", "--all --json",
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
    addTrackerOption(command, "Only entries of this tracker");
    addOption(command, "--search", "WORDS", "Only entries whose text contains every word", filter.search);
    addRangeOptions(command);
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

void ArgumentParser::addTrackerCommands()
{
    m_group = "Tracker commands";
    addTrackerSubcommands(addCommand("tracker", nullptr, "Add, list and change trackers",
                                     {"add Weight --template weight", "list", "edit --help"}));

    CLI::App *stats =
        addCommand("stats", runStats, "Print the statistics of a tracker",
                   {"Weight", "Electricity --from 2026-01-01 --to 2026-03-31 --by month --json"});
    addOption(stats, "NAME", "", "The name of the tracker", m_arguments.tracker)->required();
    addRangeOptions(stats);
    addChoiceOption(stats, "--by", "PERIOD", "One row per period", m_arguments.bucketUnit,
                    Choices<PeriodUnit>{{"day", PeriodUnit::Day},
                                        {"week", PeriodUnit::Week},
                                        {"month", PeriodUnit::Month},
                                        {"year", PeriodUnit::Year}});

    CLI::App *command = addCommand("settings", runSettings, "Show or change the settings of the account",
                                   {"--json", "--week-start monday --day-start 4 --time-zone Europe/Berlin"},
                                   "The settings are synced to all devices of the account.");
    addOption(command, "--week-start", "DAY", "The first day of a week, or system", m_arguments.weekStart,
              parseWeekStart);
    addOption(command, "--day-start", "HOUR", "Earlier entries count for the previous day",
              m_arguments.dayStartHour, parseHour);
    addOption(command, "--time-zone", "ZONE", "The zone for meters and for today, or system",
              m_arguments.timeZone, parseTimeZone);

    addCommand("sample-data", runSampleData, "Add a year of sample data to an empty account",
               {"--data ~/daybook-sample"}, "Running the command again has no effect.");
}

void ArgumentParser::addTrackerSubcommands(CLI::App *parent)
{
    const auto addSubcommand = [&](const char *name, CommandHandler handler, const char *description,
                                   std::initializer_list<const char *> examples, const char *details = "") {
        CLI::App *command = addCommand(name, handler, description, examples, details, parent);
        addOption(command, "NAME", "", "The name of the tracker", m_arguments.tracker)->required();
        return command;
    };
    TrackerOptions &options = m_arguments.trackerOptions;
    CLI::App *command = addSubcommand(
        "add", runTrackerAdd, "Add a tracker",
        {"Weight --template weight --target ..72", "Fuel --kind amount --field Cost:EUR:2 --field Volume:l"},
        definitionHelp);
    addOption(command, "--template", "ID",
              "weight, blood-pressure, glucose-mmol, glucose-mg,\n"
              "expenses, electricity, gas, water, sleep or habit",
              options.templateDefinition, parseTemplate);
    addDefinitionOptions(command);

    addCommand("list", runTrackerList, "List the trackers and their fields", {"--json"}, {}, parent);

    command = addSubcommand(
        "edit", runTrackerEdit, "Change a tracker",
        {"Expenses --target ..800 --per month", "Weight --rename-field Value=Weight --field Weight:kg:1"},
        definitionHelp);
    addDefinitionOptions(command);
    addListOption(command, "--rename-field", "OLD=NEW", "Rename a field", options.renamedFields,
                  parseRenaming);
    addListOption(command, "--remove-field", "NAME", "Hide a field and keep its values",
                  options.removedFields, parseText);

    command = addSubcommand("rename", runTrackerRename, "Rename a tracker", {"\"Weight (kg)\" Weight"});
    addOption(command, "NEW-NAME", "", "The new name", m_arguments.otherTracker, parseNonEmpty)->required();

    command = addSubcommand("merge", runTrackerMerge, "Move all entries to another tracker",
                            {"Wieght Weight"}, "Both trackers must have the same kind and units.");
    addOption(command, "TARGET", "", "The tracker that remains", m_arguments.otherTracker)->required();

    addSubcommand("archive", runTrackerArchive, "Archive a tracker and keep its entries", {"Weight"});
    addSubcommand("unarchive", runTrackerUnarchive, "Make an archived tracker active again", {"Weight"});
    addSubcommand("delete", runTrackerDelete, "Delete a tracker and its entries", {"Weight --yes"})
        ->add_flag("--yes", m_arguments.skipConfirmation, "Required if the tracker has entries");
}

void ArgumentParser::addSyncCommands()
{
    m_group = "Sync commands";
    CLI::App *command = addCommand("sync", runSync, "Send pending changes and fetch new ones",
                                   {"--timeout 300", "--fault lose-reply,times=1"}, faultHelp);
    addTimeoutOption(command);
    addListOption(command, "--fault", "FAULT", "Simulate a network fault", m_arguments.faults,
                  Fault::fromText);

    addCommand("status", runStatus, "Show the account and its queue", {"--json"});

    command = addCommand("queue", runQueue, "List the unfinished operations in queue order",
                         {"--json", "--state retry_waiting --all", "--finished"});
    Choices<OperationState> states;
    for (const OperationState state : allOperationStates) {
        if (isUnfinished(state))
            states.push_back({name(state).data(), state});
    }
    CLI::Option *state =
        addChoiceOption(command, "--state", "STATE", "State", m_arguments.operationState, states);
    command->add_flag("--finished", m_arguments.listsFinished, "List finished operations, newest first")
        ->excludes(state);
    CLI::Option *limit = addOption(command, "--limit", "N", "List at most N operations (default: 50)",
                                   m_arguments.limit, parsePositive);
    command->add_flag("--all", m_arguments.all, "List all matching operations")->excludes(limit);

    command = addCommand("watch", runWatch, "Print the state changes of operations as they happen",
                         {"--json", "--timeout 60"},
                         "Reports changes by other processes, and does not sync. With --json, each line is\n"
                         "one object. Press Ctrl+C to stop.");
    addOption(command, "--timeout", "SECONDS", "Stop after this time", m_arguments.watchSeconds,
              parsePositive);

    command =
        addCommand("retry", runRetry, "Queue a rejected change again", {"3f2a", "--all --cause FORBIDDEN"});
    CLI::Option *entryId = addEntryId(command);
    CLI::Option *all =
        command->add_flag("--all", m_arguments.all, "Retry all rejected changes")->excludes(entryId);
    addOption(command, "--cause", "CODE", "Only changes with this error code", m_arguments.filter.errorCode)
        ->needs(all);

    addEntryId(addCommand("resend", runResend, "Queue the local state of an entry as a new change", {"3f2a"},
                          "In a conflict, this chooses the local version and overwrites the server version."))
        ->required();

    command = addCommand("discard", runDiscard, "Discard the unsynced changes of an entry",
                         {"3f2a", "--all --cause LOST_BY_SERVER"});
    entryId = addEntryId(command);
    all = command->add_flag("--all", m_arguments.all, "Discard all rejected changes with one cause")
              ->excludes(entryId);
    all->needs(
        addOption(command, "--cause", "CODE", "The error code", m_arguments.filter.errorCode, parseNonEmpty)
            ->needs(all));

    command = addCommand("resolve", runResolve, "Resolve one conflict or all conflicts",
                         {"3f2a --keep theirs", "--all --keep mine"},
                         "'mine' is the local version and 'theirs' is the server version. 'both' keeps\n"
                         "them as separate entries. Run 'daybook-cli show' to compare them.");
    entryId = addEntryId(command);
    command->add_flag("--all", m_arguments.all, "Resolve all conflicts")->excludes(entryId);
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
    CLI::App *command =
        addCommand("sign-up", runSignUp, "Create an account and sign in", {example},
                   "The password is read from standard input. On a terminal, you type it twice.\n" +
                       std::string(serverHelp));
    addSessionOptions(command, true);
    addOption(command, "--display-name", "TEXT", "The name to display for the account",
              m_arguments.displayName);

    command = addCommand("sign-in", runSignIn, "Sign in to an account", {example, "< password.txt"},
                         "The password is read from standard input. The server and username default to\n"
                         "those of the previous sign-in. If you have forgotten the password, ask the\n"
                         "server administrator to reset it.\n" +
                             std::string(serverHelp));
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

void ArgumentParser::addCredentialCommands()
{
    addCommand("password", runPassword, "Change the password", {"< passwords.txt"},
               "On a terminal, the command prompts for the passwords. Otherwise, it reads the\n"
               "current and the new password from standard input, one per line. All other\n"
               "devices are signed out, and read-only API tokens from other devices are revoked.\n"
               "Add-only tokens stay valid.");

    CLI::App *parent = addCommand("device", nullptr, "List devices and sign them out",
                                  {"list", "sign-out 5d1c0e7a9b3f2468"});
    addCommand("list", runDeviceList, "List the signed-in devices and their last activity", {"--json"}, {},
               parent);
    CLI::App *command =
        addCommand("sign-out", runDeviceSignOut, "Sign out another device", {"5d1c0e7a9b3f2468"},
                   "The device stops syncing, but keeps its entries. The read-only API tokens that\n"
                   "it may have created are revoked. Add-only tokens stay valid.",
                   parent);
    addOption(command, "ID", "", "An id from 'device list'", m_arguments.credential, parseNonEmpty)
        ->required();

    parent = addCommand("token", nullptr, "Create, list and revoke API tokens",
                        {"create Scale --scope add", "list", "revoke Scale"},
                        "An API token lets a script or sensor use the account without its password.");
    command = addCommand("create", runTokenCreate, "Create an API token and print it",
                         {"Scale --scope add", "Dashboard --scope read > token.txt"},
                         "The token is shown only once, and is valid until you revoke it. With the scope\n"
                         "'add', it can only add readings. With 'read', it can only read records.",
                         parent);
    addOption(command, "NAME", "", "A unique name, up to 64 characters", m_arguments.credential,
              parseNonEmpty)
        ->required();
    addChoiceOption(command, "--scope", "SCOPE", "Scope", m_arguments.tokenScope,
                    Choices<AccessScope>{{"add", AccessScope::AddOnly}, {"read", AccessScope::ReadOnly}})
        ->required();
    addCommand("list", runTokenList, "List the API tokens and their last use", {"--json"}, {}, parent);
    command = addCommand("revoke", runTokenRevoke, "Revoke an API token", {"Scale"}, {}, parent);
    addOption(command, "TOKEN", "", "The name or id of the token", m_arguments.credential, parseNonEmpty)
        ->required();
}

void ArgumentParser::addFileCommands()
{
    m_group = "File commands";
    CLI::App *command =
        addCommand("import", runImport, "Import entries from a CSV or JSON file",
                   {"scale.csv --dry-run", "bank.csv --dates day-first --column value=4",
                    "scale.csv --map Weight=Scale"},
                   "The format of a CSV file is detected, and the options override it. They are\n"
                   "saved for the next file with the same header.\n"
                   "ROLE is time, time-of-day, zone, value, debit, credit, direction, balance, unit,\n"
                   "tracker, label, note or ignore. N is a column, TABLE.COLUMN, or 0 for none.");
    ImportRequest &request = m_arguments.importRequest;
    ImportOptions &options = request.options;
    addOption(command, "FILE", "", "The file, or - for standard input", m_arguments.path, parseNonEmpty)
        ->required();
    command->add_flag("--dry-run", m_arguments.dryRun, "Report the result without importing");
    command->add_flag("--add-known", m_arguments.addDuplicates, "Also add existing and deleted entries");
    command->add_flag("--restore-deleted", request.restoresDeleted, "Also add entries that you have deleted");
    command->add_flag("--undo", request.undoesImport, "Delete the file's entries, unless edited");
    command->add_flag_callback(
        "--detect", [&request] { request.usesSavedOptions = false; }, "Ignore and replace the saved options");
    addTrackerOption(command, "Assign all entries to this tracker");
    addHandledOption(command, "--map", "SERIES=NAME", "Assign one series to a tracker",
                     [&options](const QString &text) -> Result<void> {
                         TRY_ASSIGN(const auto choice, parseSeriesChoice(text));
                         options.trackers[choice.first] = choice.second;
                         return {};
                     });
    addHandledOption(command, "--kind", "SERIES=KIND", "Set the kind of a new tracker",
                     [&options](const QString &text) -> Result<void> {
                         TRY_ASSIGN(const auto choice, parseSeriesChoice(text));
                         const auto kind = trackerKindFromName(choice.second);
                         if (!kind)
                             return expectedError(u"measurement, amount or meter"_s, choice.second);
                         options.kinds[choice.first] = *kind;
                         return {};
                     });
    command->add_flag_callback(
        "--invert", [&options] { options.invertsSigns = true; }, "Reverse the sign of all values");
    command->add_flag_callback(
        "--keep-signs", [&options] { options.invertsSigns = false; }, "Keep the sign of all values");
    CsvFormat &format = options.format;
    addOption(command, "--encoding", "NAME", "Encoding, such as utf-8 or windows-1250", format.encoding,
              parseEncoding);
    addChoiceOption(command, "--separator", "NAME", "Field separator", format.separator, separatorChoices);
    addChoiceOption(command, "--decimal", "NAME", "Decimal separator", format.decimalPoint,
                    decimalPointChoices);
    addChoiceOption(command, "--dates", "ORDER", "Order", format.dateOrder, dateOrderChoices);
    addOption(command, "--zone", "ZONE", "Time zone of times without an offset", format.timeZone,
              parseImportZone);
    addHandledOption(command, "--column", "ROLE=N", "Give column N a role; can be repeated",
                     [&options](const QString &text) { return assignColumn(text, options); });
    for (const auto &[name, sign] : {std::pair("outgoing"s, -1), {"incoming"s, 1}})
        addHandledOption(command, "--" + name, "TEXT", "A direction that means " + name + " money",
                         [&options, sign = sign](const QString &text) -> Result<void> {
                             options.directions[text] = sign;
                             return {};
                         });

    command = addCommand("export", runExport, "Export entries to a CSV, JSON or PDF file",
                         {"entries.json", "march.pdf --tracker Weight --from 2026-03-01 --to 2026-03-31",
                          "- | gzip > entries.csv.gz"},
                         "The format is JSON if FILE ends in .json, or if FILE is - and --json is given.\n"
                         "If FILE ends in .pdf, it is a report, and --tracker can be repeated.\n"
                         "Otherwise it is CSV.");
    addOption(command, "FILE", "", "A new file, or - for standard output", m_arguments.path, parseNonEmpty)
        ->required();
    addListOption(command, "--tracker", "NAME", "Only entries of this tracker", m_arguments.exportedTrackers,
                  parseText);
    addRangeOptions(command);
    addChoiceOption(command, "--paper", "SIZE", "Paper size of a PDF report", m_arguments.paperSize,
                    Choices<QString>{{"a4", u"a4"_s}, {"letter", u"letter"_s}});
    command->add_flag("--no-notes", m_arguments.omitsNotes, "Omit the notes from a PDF report");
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

    command = addCommand("snapshots", runSnapshots, "List the automatic snapshots", {"--json"});
    command->add_flag("--update", m_arguments.updateSnapshots,
                      "First write today's snapshot if it is missing");
    command->add_flag("--restore-lost", m_arguments.restoreLost,
                      "Restore the records that rescue could not recover");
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

/// Adds a command, or a subcommand of \p parent. Each of the \p examples is the text that follows the name.
/// \p handler is null for a command that has subcommands.
CLI::App *ArgumentParser::addCommand(const char *name, CommandHandler handler, const char *description,
                                     std::initializer_list<const char *> examples, const std::string &details,
                                     CLI::App *parent)
{
    const std::string fullName = parent ? parent->get_name() + ' ' + name : name;
    std::string footer = details.empty() ? "Examples:" : details + "\n\nExamples:";
    for (const char *example : examples)
        footer += "\n  daybook-cli " + fullName + ' ' + example;
    CLI::App *command = (parent ? parent : &m_app)->add_subcommand(name, description);
    command->group(m_group)->footer(footer);
    if (handler)
        command->callback([this, handler] { m_arguments.handler = handler; });
    else
        command->require_subcommand(1);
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
    addOption(command, "--at", "TIME", "The time of the entry", m_arguments.recordedAt,
              [this](const QString &text) {
                  m_arguments.isDateOnly = !text.contains(u':');
                  return parseTime(text);
              });
    addTrackerOption(command, "The tracker, up to 64 characters");
    addOption(command, "--note", "TEXT", "The note, up to 2000 characters", m_arguments.note);
    for (const Field &field : additionalEntryFields()) {
        const bool isText = field.type == Field::Text;
        const QString limit = isText ? u"%1 characters"_s.arg(field.maximumCodePoints) : u"3 decimals"_s;
        addHandledOption(command, "--" + field.name.toStdString(), isText ? "TEXT" : "VALUE",
                         u"The %1, up to %2"_s.arg(field.name, limit).toStdString(),
                         [this, field](const QString &text) -> Result<void> {
                             TRY_ASSIGN(m_arguments.additionalFields[field.name],
                                        parseFieldValue(field, text));
                             return {};
                         });
    }
    addOption(command, "--old-meter", "VALUE", "The last reading of a replaced meter",
              m_arguments.oldMeterReadings, parseValueList);
    command->add_flag("--allow-lower", m_arguments.allowsLowerReading,
                      "Accept a meter reading below the previous one");
}

void ArgumentParser::addTrackerOption(CLI::App *command, const char *help)
{
    CLI::Option *tracker = addOption(command, "--tracker", "NAME", help, m_arguments.tracker);
    addOption(command, "--category", "NAME", "The same as --tracker", m_arguments.tracker)->excludes(tracker);
}

void ArgumentParser::addRangeOptions(CLI::App *command)
{
    EntryFilter &filter = m_arguments.filter;
    addOption(command, "--from", "DATE", "Only entries on or after this date", filter.from, parseDate);
    addOption(command, "--to", "DATE", "Only entries on or before this date", filter.to, parseDate);
}

void ArgumentParser::addDefinitionOptions(CLI::App *command)
{
    TrackerOptions &options = m_arguments.trackerOptions;
    addChoiceOption(command, "--kind", "KIND", "Kind", options.kind,
                    Choices<TrackerKind>{{"measurement", TrackerKind::Measurement},
                                         {"amount", TrackerKind::Amount},
                                         {"meter", TrackerKind::Meter}});
    addListOption(command, "--field", "FIELD", "Add or change a field", options.fields, parseField);
    addListOption(command, "--target", "RANGE", "Set the target of a field", options.targets, parseTarget);
    addChoiceOption(command, "--per", "PERIOD", "The period of a total's target", options.targetPeriod,
                    Choices<PeriodUnit>{
                        {"day", PeriodUnit::Day}, {"week", PeriodUnit::Week}, {"month", PeriodUnit::Month}});
    addOption(command, "--default", "VALUE", "The value for 'add' without a value", options.defaultValue);
    addOption(command, "--reminder", "TIME", "Remind in the desktop application", options.reminder,
              parseReminder);
    addOption(command, "--color", "COLOR", "The color, such as '#2a78d6'", options.color, parseColor);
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

/// Returns the commands of the second level, such as `tracker add`.
std::vector<const CLI::App *> ArgumentParser::subcommands() const
{
    std::vector<const CLI::App *> commands;
    for (const CLI::App *parent : m_app.get_subcommands({}))
        std::ranges::copy(parent->get_subcommands({}), std::back_inserter(commands));
    return commands;
}

/// Separates options from operands. CLI11 alone would reject a command's options before the command name,
/// read `-.5` as an option, and take the next word as the value of `--note=`.
ArgumentParser::Tokens ArgumentParser::tokenize(const QStringList &words) const
{
    QSet<QString> optionsWithValue;
    QSet<QString> parentNames;
    std::vector<const CLI::App *> commands = m_app.get_subcommands({});
    for (const CLI::App *command : subcommands()) {
        commands.push_back(command);
        parentNames.insert(QString::fromStdString(command->get_parent()->get_name()));
    }
    for (const CLI::App *command : commands) {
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
    const int commandLength = parentNames.contains(tokens.operands.value(0)) ? 2 : 1;
    tokens.commandWords = tokens.operands.mid(0, commandLength);
    tokens.operands = tokens.operands.mid(commandLength);
    return tokens;
}

/// Reports an unknown command or option by name. CLI11 would list it among other unexpected words.
Result<void> ArgumentParser::checkTokens(const Tokens &tokens) const
{
    const CLI::App *command = &m_app;
    for (const QString &word : tokens.commandWords) {
        const std::string name = word.toStdString();
        const auto matches =
            command->get_subcommands([&name](const CLI::App *app) { return app->get_name() == name; });
        if (matches.empty())
            return invalidArgument(u"Unknown command '%1'. Run 'daybook-cli %2--help' for a list."_s.arg(
                word, command == &m_app ? QString() : tokens.commandWords.first() + u' '));
        command = matches.front();
    }
    for (const QString &option : tokens.optionNames) {
        const std::string name = option.toStdString();
        if (command->get_option_no_throw(name) == nullptr && m_app.get_option_no_throw(name) == nullptr)
            return usageError(tokens.commandWords, u"Unknown option %1"_s.arg(option));
    }
    if (tokens.isValueMissing)
        return usageError(tokens.commandWords, u"%1 requires a value"_s.arg(tokens.optionNames.last()));
    return {};
}

Result<Arguments> ArgumentParser::parse(const QStringList &words, Console &console)
{
    const Tokens tokens = tokenize(words);
    console.setJson(tokens.optionNames.contains("--json"_L1));
    TRY(checkTokens(tokens));

    QStringList orderedWords = tokens.commandWords + tokens.options;
    if (!tokens.operands.isEmpty())
        orderedWords << u"--"_s << tokens.operands;
    std::vector<std::string> reversedWords; // CLI11 consumes the vector from its end.
    for (auto word = orderedWords.crbegin(); word != orderedWords.crend(); ++word)
        reversedWords.push_back(word->toStdString());

    try {
        m_app.parse(reversedWords);
    } catch (const CLI::Success &helpOrVersionRequest) {
        std::ostringstream text;
        m_app.exit(helpOrVersionRequest, text);
        if (tokens.optionNames.contains("--help-all"_L1)) { // CLI11 expands only one level of commands.
            for (const CLI::App *command : subcommands())
                text << '\n' << command->help("daybook-cli " + command->get_parent()->get_name());
        }
        console.print(QString::fromStdString(text.str()));
        return Arguments();
    } catch (const CLI::ParseError &error) {
        return usageError(tokens.commandWords, tokens.commandWords.isEmpty()
                                                   ? u"No command was given"_s
                                                   : QString::fromUtf8(error.what()));
    }
    return m_arguments;
}

} // namespace

Result<Decimal> parseValueArgument(const TrackerField &field, const QString &text)
{
    if (text.contains(u','))
        return expectedError(u"a number without commas, such as 1250.5"_s, text);
    if (const auto value = parseValue(field, text, QLocale::c()))
        return value;
    if (field.isDuration)
        return expectedError(u"a duration such as 7:30"_s, text);
    // Decimal's own message writes the limit with commas.
    return invalidArgument(
        u"the value must be a number up to 999999999999.999 with at most 3 decimal places, not '%1'"_s.arg(
            text));
}

Result<Arguments> parseArguments(const QStringList &words, Console &console)
{
    return ArgumentParser().parse(words, console);
}

} // namespace daybook
