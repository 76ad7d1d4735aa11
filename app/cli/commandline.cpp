#include "app/cli/commandline.h"

#include "app/platform/compacthelpformatter.h"
#include "app/platform/manualpage.h"

#include <QSet>

#include <CLI/CLI.hpp>

namespace daybook {

using namespace Qt::StringLiterals;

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

Error invalidArgument(const QString &detail) { return {ErrorKind::InvalidArgument, detail}; }

/// Returns \p problem with a reference to the help of the command that \p commandWords name.
Error usageError(const QStringList &commandWords, const QString &problem)
{
    const QString command = commandWords.isEmpty() ? QString() : commandWords.join(u' ') + u' ';
    return invalidArgument(u"%1. Run 'daybook-cli %2--help' for usage."_s.arg(problem, command));
}

void addCommonOptions(CLI::App *command, Invocation *invocation)
{
    Command(command, invocation)
        .addOption("--data", "DIR", "Use this data folder", invocation->dataFolder, parseNonEmpty);
    command->add_flag("--json")->description("Print results and errors as JSON");
}

/// The words of a command line, grouped by their role.
struct Tokens
{
    QStringList optionNames;
    QStringList options;      ///< names and values, in their original order
    QStringList commandWords; ///< the command and its subcommand
    QStringList operands;     ///< the positional arguments
    bool isValueMissing = false;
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
Result<void> checkTokens(const CLI::App &program, const Tokens &tokens)
{
    const CLI::App *command = &program;
    for (const QString &word : tokens.commandWords) {
        const std::string name = word.toStdString();
        const auto matches =
            command->get_subcommands([&name](const CLI::App *app) { return app->get_name() == name; });
        if (matches.empty()) {
            const QString parent = command == &program ? QString() : tokens.commandWords.first() + u' ';
            return invalidArgument(
                u"Unknown command '%1'. Run 'daybook-cli %2--help' for a list."_s.arg(word, parent));
        }
        command = matches.front();
    }
    for (const QString &option : tokens.optionNames) {
        const std::string name = option.toStdString();
        if (command->get_option_no_throw(name) == nullptr && program.get_option_no_throw(name) == nullptr)
            return usageError(tokens.commandWords, u"Unknown option %1"_s.arg(option));
    }
    if (tokens.isValueMissing)
        return usageError(tokens.commandWords, u"%1 requires a value"_s.arg(tokens.optionNames.last()));
    return {};
}

} // namespace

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

Option Option::required(bool isRequired) const { return Option(m_option->required(isRequired)); }

Option Option::inOrder() const { return Option(m_option->trigger_on_parse()); }

Option Option::needs(Option other) const { return Option(m_option->needs(other.m_option)); }

Option Option::excludes(Option other) const { return Option(m_option->excludes(other.m_option)); }

void Command::beginSection(const char *title) const
{
    m_app->group(title); // A new subcommand inherits the group of its parent.
}

Command Command::addCommand(const char *name, const char *description,
                            std::initializer_list<const char *> examples, const std::string &details) const
{
    const std::string fullName = m_app->get_parent() ? m_app->get_name() + ' ' + name : name;
    std::string footer = details.empty() ? "Examples:" : details + "\n\nExamples:";
    for (const char *example : examples)
        footer += "\n  daybook-cli " + fullName + ' ' + example;
    CLI::App *command = m_app->add_subcommand(name, description)->footer(footer)->require_subcommand(1);
    addCommonOptions(command, m_invocation);
    return {command, m_invocation};
}

void Command::setHandler(const std::function<Result<ExitCode>(const CommandContext &)> &handler,
                         CommandKind kind) const
{
    m_app->require_subcommand(0)->callback([invocation = m_invocation, handler, kind] {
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
    return Option(m_app->add_option(name, callback, help)->type_name(valueName)->take_all());
}

Option Command::addHandledFlag(const char *name, const char *help, const std::function<void()> &apply) const
{
    return Option(m_app->add_flag_callback(name, apply, help));
}

Result<Invocation> parseCommandLine(void (*addCommands)(Command program), const QStringList &words,
                                    Console &console)
{
    Invocation invocation;
    CLI::App program("Records Daybook entries and syncs them with a server.", "daybook-cli");
    program.option_defaults()->group("Options");
    program.set_help_flag("-h,--help", "Print this help and exit");
    program.formatter(std::make_shared<CompactHelpFormatter>());
    program.fallthrough(); // Commands inherit this setting, so --version is also valid after a command.
    addCommands({&program, &invocation});

    // These settings come last, so that the commands do not inherit them.
    program.set_help_all_flag("--help-all", "Print the options of all commands and exit");
    program.set_version_flag("-v,--version", "daybook-cli " DAYBOOK_VERSION, "Print the version and exit");
    addCommonOptions(&program, &invocation);
    program.require_subcommand(1);
    program.footer(mainFooter);

    if (ManualPage::isRequested(words)) {
        prepareHelp(program);
        TRY_ASSIGN(const QString page, ManualPage::generate(program, words.last()));
        console.print(page);
        return Invocation();
    }

    const Tokens tokens = tokenize(program, words);
    console.setJson(tokens.optionNames.contains("--json"_L1));
    TRY(checkTokens(program, tokens));

    QStringList orderedWords = tokens.commandWords + tokens.options;
    if (!tokens.operands.isEmpty())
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
        if (tokens.commandWords.isEmpty())
            return usageError({}, u"No command was given"_s);
        return usageError(tokens.commandWords, QString::fromUtf8(error.what()));
    }
    if (tokens.optionNames.contains("--dry-run"_L1))
        invocation.kind = CommandKind::Ordinary;
    return invocation;
}

} // namespace daybook
