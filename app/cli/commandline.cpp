#include "app/cli/commandline.h"

#include "app/cli/suggestion.h"
#include "app/platform/compacthelpformatter.h"
#include "app/platform/manualpage.h"

#include <QRegularExpression>
#include <QSet>

#include <CLI/CLI.hpp>

namespace daybook {

using namespace Qt::StringLiterals;

/// The declared commands, and the result of parsing a command line with them.
struct Grammar
{
    explicit Grammar(void (*addCommands)(Command program));

    CLI::App program{"Records measurements, expenses and habits, also offline, and syncs them.",
                     "daybook-cli"};
    Invocation invocation;
    QHash<const CLI::App *, QString> firstExamples;
    QHash<const CLI::Option *, QStringList> offeredWords;
};

namespace {

constexpr const char *mainExamples = R"(Examples:
  daybook-cli tracker add Weight --template weight   # creates a tracker
  daybook-cli add Weight 72.4                        # records an entry
  daybook-cli add Weight 72.9 --at yesterday
  daybook-cli list Weight
  daybook-cli stats Weight --period "this month"
  daybook-cli today                                  # shows what is due
)";

constexpr const char *mainFooter =
    R"(
Run 'daybook-cli help COMMAND' for the options and examples of a command.

Exit status:
  0  Success
  1  The command failed
  2  Invalid command line, or a file cannot be read or written
  3  Changes are still pending
  4  Changes were rejected or are in conflict, or an import has invalid rows
  5  Sign-in is required
  6  The database is corrupt, or differs from the server)";

Error invalidArgument(const QString &detail) { return {ErrorKind::InvalidArgument, detail}; }

/// Returns the words that follow the program name to select \p command, each followed by a space.
QString commandPath(const CLI::App &command)
{
    const CLI::App *parent = command.get_parent();
    return parent ? commandPath(*parent) + QString::fromStdString(command.get_name()) + u' ' : QString();
}

/// Appends the \p question, or else an example, and a reference to the help of \p command to \p problem.
Error usageError(const Grammar &grammar, const CLI::App &command, QString problem,
                 const QString &question = {})
{
    if (!problem.endsWith(u'?'))
        problem += u'.';
    problem += question;
    if (!problem.endsWith(u'?') && grammar.firstExamples.contains(&command))
        problem += u" An example is '%1'."_s.arg(grammar.firstExamples.value(&command));
    return invalidArgument(u"%1 Run 'daybook-cli %2--help' for usage."_s.arg(problem, commandPath(command)));
}

void addCommonOptions(CLI::App *command, Grammar *grammar)
{
    Command(command, grammar)
        .addOption("--data", "DIR", "Use this data folder", grammar->invocation.dataFolder, parseNonEmpty);
    command->add_flag("--json")->description("Print results and errors as JSON");
}

/// Returns the descriptions of the subcommands of \p parent by their names.
QMap<QString, QString> commandDescriptions(const CLI::App &parent)
{
    QMap<QString, QString> descriptions;
    for (const CLI::App *command : parent.get_subcommands({}))
        descriptions[QString::fromStdString(command->get_name())] =
            QString::fromStdString(command->get_description());
    return descriptions;
}

/// Returns the descriptions of the named options of \p command by their long names.
QMap<QString, QString> optionDescriptions(const CLI::App &command)
{
    QMap<QString, QString> descriptions;
    for (const CLI::Option *option : command.get_options(&CLI::Option::nonpositional))
        descriptions[QString::fromStdString(option->get_name())] =
            QString::fromStdString(option->get_description()).simplified();
    return descriptions;
}

/// The words of a command line, grouped by their role.
struct Tokens
{
    QStringList optionNames;
    QStringList options;      ///< names and values, in their original order
    QStringList commandWords; ///< the command and its subcommand
    QStringList operands;     ///< the positional arguments
    bool isValueMissing = false;
    bool isHelpCommand = false; ///< the command words follow `help`
};

/// Returns the commands of the second level, such as `tracker add`.
std::vector<const CLI::App *> subcommands(const CLI::App &program)
{
    std::vector<const CLI::App *> commands;
    for (const CLI::App *parent : program.get_subcommands({}))
        std::ranges::copy(parent->get_subcommands({}), std::back_inserter(commands));
    return commands;
}

/// Separates options from operands. CLI11 alone would reject a command's options before the command name,
/// read `-.5` as an option, and take the next word as the value of `--note=`.
Tokens tokenize(const CLI::App &program, const QStringList &words)
{
    QSet<QString> optionsWithValue;
    QSet<QString> parentNames;
    std::vector<const CLI::App *> commands = program.get_subcommands({});
    for (const CLI::App *command : subcommands(program)) {
        commands.push_back(command);
        parentNames.insert(QString::fromStdString(command->get_parent()->get_name()));
    }
    for (const CLI::App *command : commands) {
        for (const CLI::Option *option : command->get_options()) {
            if (option->get_items_expected_max() > 0)
                optionsWithValue.insert(QString::fromStdString(option->get_name()));
        }
    }

    static const QRegularExpression helpOption(u"^(-h|--help)$"_s);
    Tokens tokens;
    for (qsizetype i = 0; i < words.size(); ++i) {
        const QString &word = words[i];
        if (word == "--"_L1) {
            tokens.operands += words.mid(i + 1);
            break;
        }
        if (word.size() < 2 || word[0] != u'-' || word[1].isDigit() || word[1] == u'.' || word[1] == u'/') {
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
    tokens.isHelpCommand =
        tokens.operands.value(0) == "help"_L1 && tokens.optionNames.filter(helpOption).isEmpty();
    if (tokens.isHelpCommand)
        tokens.operands.removeFirst();
    const int commandLength = parentNames.contains(tokens.operands.value(0)) ? 2 : 1;
    tokens.commandWords = tokens.operands.mid(0, commandLength);
    tokens.operands = tokens.operands.mid(commandLength);
    return tokens;
}

/// Returns the command that \p words select. The error for an unknown word suggests a similar command.
Result<const CLI::App *> findCommand(const CLI::App &program, const QStringList &words)
{
    const CLI::App *command = &program;
    for (const QString &word : words) {
        const std::string name = word.toStdString();
        const auto matches =
            command->get_subcommands([&name](const CLI::App *app) { return app->get_name() == name; });
        if (matches.empty()) {
            QString question = suggestion(word, commandDescriptions(*command).keys());
            if (question.isEmpty() && command == &program) { // The word can belong to a noun.
                QStringList paths;
                for (const CLI::App *subcommand : subcommands(program))
                    paths += commandPath(*subcommand).trimmed();
                question = suggestion(word, paths);
            }
            return invalidArgument(u"Unknown command '%1'.%2 Run 'daybook-cli %3--help' for a list."_s.arg(
                word, question, commandPath(*command)));
        }
        command = matches.front();
    }
    return command;
}

/// Reports an unknown option by name. CLI11 would list it among other unexpected words.
Result<void> checkOptions(const Grammar &grammar, const CLI::App &command, const Tokens &tokens)
{
    for (const QString &option : tokens.optionNames) {
        const std::string name = option.toStdString();
        if (command.get_option_no_throw(name) || grammar.program.get_option_no_throw(name))
            continue;
        QString question = suggestion(option, optionDescriptions(command).keys());
        if (option == "--date"_L1 || option == "--time"_L1) // The similar --data would select a folder.
            question = command.get_option_no_throw("--at") ? u" Did you mean '--at'?"_s : QString();
        return usageError(grammar, command, u"Unknown option %1"_s.arg(option), question);
    }
    if (tokens.isValueMissing)
        return usageError(grammar, command, u"%1 requires a value"_s.arg(tokens.optionNames.last()));
    return {};
}

/// Returns the positional argument of \p command that takes the operand at \p index, or null.
const CLI::Option *positionalAt(const CLI::App &command, qsizetype index)
{
    const auto positionals = command.get_options(&CLI::Option::get_positional);
    return std::cmp_less(index, positionals.size()) ? positionals[size_t(index)] : nullptr;
}

} // namespace

Grammar::Grammar(void (*addCommands)(Command program))
{
    program.option_defaults()->group("Options");
    program.set_help_flag("-h,--help", "Print this help and exit");
    program.formatter(std::make_shared<CompactHelpFormatter>());
    program.fallthrough(); // Commands inherit this setting, so --version is also valid after a command.
    addCommands({&program, this});
    // tokenize() removes this command, so it needs no handler.
    Command(&program, this)
        .addCommand("help", "Print the options and examples of a command", {"add", "tracker edit"});
    program.get_subcommand("help")->require_subcommand(0)->add_option("COMMAND")->description(
        "The default lists all commands");

    // These settings come last, so that the commands do not inherit them.
    program.set_help_all_flag("--help-all", "Print the options of all commands and exit");
    program.set_version_flag("--version", "daybook-cli " DAYBOOK_VERSION, "Print the version and exit");
    addCommonOptions(&program, this);
    program.require_subcommand(1);
    program.footer(std::string(mainExamples) + mainFooter);
}

Error expectedError(const QString &expectation, const QString &text)
{
    return invalidArgument(u"expected %1, not '%2'"_s.arg(expectation, text));
}

Result<QString> parseText(const QString &text) { return text; }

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

Option Option::required(bool isRequired) const { return {m_option->required(isRequired), m_grammar}; }

Option Option::inOrder() const { return {m_option->trigger_on_parse(), m_grammar}; }

Option Option::needs(Option other) const { return {m_option->needs(other.m_option), m_grammar}; }

Option Option::excludes(Option other) const { return {m_option->excludes(other.m_option), m_grammar}; }

Option Option::offers(const QStringList &words) const
{
    m_grammar->offeredWords.insert(m_option, words);
    return *this;
}

void Command::beginSection(const char *title) const
{
    m_app->group(title); // A new subcommand inherits the group of its parent.
}

Command Command::addCommand(const char *name, const char *description,
                            std::initializer_list<const char *> examples, const std::string &details) const
{
    CLI::App *command = m_app->add_subcommand(name, description)->require_subcommand(1);
    QStringList lines;
    for (const char *example : examples)
        lines += (u"daybook-cli "_s + commandPath(*command) + QString::fromUtf8(example)).trimmed();
    m_grammar->firstExamples.insert(command, lines.first());
    command->footer((details.empty() ? "" : details + "\n\n") + "Examples:\n  " +
                    lines.join("\n  "_L1).toStdString());
    addCommonOptions(command, m_grammar);
    return {command, m_grammar};
}

void Command::setHandler(const std::function<Result<ExitCode>(const CommandContext &)> &handler,
                         CommandKind kind) const
{
    m_app->require_subcommand(0)->callback([invocation = &m_grammar->invocation, handler, kind] {
        invocation->run = handler;
        invocation->kind = kind;
    });
}

Option Command::addHandledOption(const std::string &name, const char *valueName, const std::string &help,
                                 const std::function<Result<void>(const QString &)> &apply) const
{
    const CLI::callback_t callback = [name, apply](const CLI::results_t &values) {
        for (const std::string &value : values) {
            if (const auto applied = apply(QString::fromStdString(value)); !applied)
                throw CLI::ValidationError("Invalid " + name, applied.error().detail.toStdString());
        }
        return true;
    };
    return {m_app->add_option(name, callback, help)->type_name(valueName)->take_all(), m_grammar};
}

Option Command::addRemainingWords(const char *name, const char *help, QStringList &words) const
{
    const CLI::callback_t callback = [&words](const CLI::results_t &values) {
        for (const std::string &value : values)
            words += QString::fromStdString(value);
        return true;
    };
    return {m_app->add_option(name, callback, help)->expected(1, -1)->allow_extra_args(), m_grammar};
}

Option Command::addFlag(const char *name, const char *help, bool &target, bool value) const
{
    return {m_app->add_flag_callback(
                name, [&target, value] { target = value; }, help),
            m_grammar};
}

Result<Invocation> parseCommandLine(void (*addCommands)(Command program), const QStringList &words,
                                    Console &console)
{
    Grammar grammar(addCommands);
    CLI::App &program = grammar.program;
    if (ManualPage::isRequested(words)) {
        prepareHelp(program);
        TRY_ASSIGN(const QString page, ManualPage::generate(program, words.last()));
        console.print(page);
        return Invocation();
    }

    const Tokens tokens = tokenize(program, words);
    console.setJson(tokens.optionNames.contains("--json"_L1));
    TRY_ASSIGN(const CLI::App *const selected, findCommand(program, tokens.commandWords));
    TRY(checkOptions(grammar, *selected, tokens));

    QStringList orderedWords = tokens.commandWords + tokens.options;
    if (tokens.isHelpCommand)
        orderedWords = tokens.commandWords + QStringList{u"--help"_s};
    else if (!tokens.operands.isEmpty())
        orderedWords << u"--"_s << tokens.operands;
    std::vector<std::string> reversedWords; // CLI11 consumes the vector from its end.
    for (auto word = orderedWords.crbegin(); word != orderedWords.crend(); ++word)
        reversedWords.push_back(word->toStdString());

    try {
        program.parse(reversedWords);
    } catch (const CLI::Success &helpOrVersionRequest) {
        prepareHelp(program);
        std::ostringstream text;
        program.exit(helpOrVersionRequest, text);
        if (tokens.optionNames.contains("--help-all"_L1)) {
            for (const CLI::App *command : std::as_const(program).get_subcommands({}))
                text << '\n' << command->help("daybook-cli");
            for (const CLI::App *command : subcommands(program))
                text << '\n' << command->help("daybook-cli " + command->get_parent()->get_name());
        }
        console.print(QString::fromStdString(text.str()));
        return Invocation();
    } catch (const CLI::ParseError &error) {
        if (selected == &program && !console.isJson()) {
            console.print(
                u"%1\n\nUsage: daybook-cli COMMAND [ARGUMENTS] [OPTIONS]\n\n%2\n"
                "Run 'daybook-cli help' for all commands, and 'daybook-cli help add' for one.\n"_s.arg(
                    QString::fromStdString(program.get_description()), QLatin1StringView(mainExamples)));
            return Invocation();
        }
        QString problem = QString::fromUtf8(error.what());
        if (const QStringList names = commandDescriptions(*selected).keys(); !names.isEmpty())
            problem = u"Choose one of the commands "_s + names.join(", "_L1);
        return usageError(grammar, *selected, problem);
    }
    if (tokens.optionNames.contains("--dry-run"_L1))
        grammar.invocation.kind = CommandKind::Ordinary;
    return grammar.invocation;
}

WordCompletion completeCommandLine(void (*addCommands)(Command program), QStringList words)
{
    const Grammar grammar(addCommands);
    WordCompletion completion{.prefix = words.takeLast()};
    if (completion.prefix.startsWith("--"_L1) && completion.prefix.contains(u'=')) {
        words += completion.prefix.section(u'=', 0, 0);
        completion.prefix = completion.prefix.section(u'=', 1);
    }
    const Tokens tokens = tokenize(grammar.program, words);
    if (const qsizetype index = tokens.options.lastIndexOf("--data"_L1); index >= 0)
        completion.dataFolder = tokens.options.value(index + 1);
    const auto found = findCommand(grammar.program, tokens.commandWords);
    if (!found)
        return completion;

    const CLI::App &command = **found;
    const CLI::Option *option = nullptr;
    if (tokens.isValueMissing)
        option = command.get_option_no_throw(tokens.optionNames.last().toStdString());
    else if (completion.prefix.startsWith(u'-'))
        completion.words = optionDescriptions(command);
    else if (tokens.isHelpCommand || !command.get_subcommands({}).empty())
        completion.words = commandDescriptions(command);
    else
        option = positionalAt(command, tokens.operands.size());
    if (!option)
        return completion;

    const std::string valueName = option->get_positional() ? option->get_name() : option->get_type_name();
    if (valueName.ends_with("TRACKER"))
        completion.source = WordCompletion::Source::Trackers;
    else if (valueName == "FILE" || valueName == "DIR")
        completion.source = WordCompletion::Source::Files;
    for (const QStringList offered = grammar.offeredWords.value(option); const QString &word : offered)
        completion.words.insert(word, {});
    return completion;
}

} // namespace daybook
