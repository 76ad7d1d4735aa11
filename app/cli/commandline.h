#pragma once

#include "app/cli/console.h"

#include <QMap>
#include <QStringList>

#include <functional>
#include <memory>
#include <string>
#include <vector>

// CLI11 is slow to compile, so only commandline.cpp includes it.
namespace CLI {
class App;
class Option;
} // namespace CLI

namespace daybook {

struct CommandContext;
struct Grammar;

/// Determines the housekeeping before and after a command.
enum class CommandKind {
    Ordinary,
    ChangesEntries,      ///< unless `--dry-run` is given
    Conversion,          ///< like ChangesEntries, but upgrades the data folder itself
    WithoutHousekeeping, ///< expects a damaged database, or needs none
};

/// The command that a valid command line selects.
struct Invocation
{
    /// Runs the command with its arguments. Null if the help or the version was requested.
    std::function<Result<ExitCode>(const CommandContext &)> run;
    CommandKind kind = CommandKind::Ordinary;
    QString dataFolder; ///< empty for the default folder
};

/// The words that a shell can offer for the last word of a command line.
struct WordCompletion
{
    enum class Source {
        Words,
        Trackers, ///< the names of the account's trackers
        Files,
    };

    Source source = Source::Words;
    QMap<QString, QString> words = {}; ///< with their descriptions, which can be empty
    QString prefix = {};               ///< the part that is typed already, without `--option=`
    QString dataFolder = {};
};

/// Maps the words that an option accepts to their values.
template<typename T>
using Choices = std::vector<std::pair<const char *, T>>;

/// Returns the error for a \p text that does not meet the \p expectation.
Error expectedError(const QString &expectation, const QString &text);

Result<QString> parseText(const QString &text);
/// Rejects an empty value, such as an unset shell variable, which would be treated like a missing option.
Result<QString> parseNonEmpty(const QString &text);
Result<int> parsePositive(const QString &text);

template<typename T>
QStringList choiceNames(const Choices<T> &choices)
{
    QStringList names;
    for (const auto &[name, value] : choices)
        names += QLatin1StringView(name);
    return names;
}

/// Returns the names in \p choices as "a, b or c".
template<typename T>
QString joinChoices(const Choices<T> &choices)
{
    QStringList names = choiceNames(choices);
    const QString last = names.takeLast();
    return QStringLiteral("%1 or %2").arg(names.join(u", "), last);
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

/// Refers to an option or a positional argument of a Command.
class Option
{
public:
    Option(CLI::Option *option, Grammar *grammar) : m_option(option), m_grammar(grammar) {}

    Option required(bool isRequired = true) const;
    Option needs(Option other) const;
    Option excludes(Option other) const;
    /// Handles each occurrence as it is read, so that it can override an earlier option with another name.
    Option inOrder() const;
    /// Sets the \p words that a shell offers for the value.
    Option offers(const QStringList &words) const;

private:
    CLI::Option *m_option;
    Grammar *m_grammar;
};

/// Declares the help, the options and the handler of one command. Copies refer to the same command.
///
/// An option whose name has no leading dashes is a positional argument. The target of an option must be part
/// of the arguments that setHandler() returns. A shell completes the values that are named TRACKER, FILE or
/// DIR.
class Command
{
public:
    Command(CLI::App *app, Grammar *grammar) : m_app(app), m_grammar(grammar) {}

    /// Sets the help section of the subcommands that are added next.
    void beginSection(const char *title) const;
    /// Adds a subcommand. Each of the \p examples is the text that follows its name.
    Command addCommand(const char *name, const char *description,
                       std::initializer_list<const char *> examples, const std::string &details = {}) const;

    /// Sets the function that runs the command. The caller of \p handler prints a returned error and derives
    /// the exit status from it. A command without a handler requires a subcommand.
    void setHandler(const std::function<Result<ExitCode>(const CommandContext &)> &handler,
                    CommandKind kind = CommandKind::Ordinary) const;

    /// Sets a \p handler that has arguments.
    /// \returns the arguments that the handler will receive.
    template<typename Arguments>
    Arguments &setHandler(Result<ExitCode> (*handler)(const CommandContext &, const Arguments &),
                          CommandKind kind = CommandKind::Ordinary) const
    {
        const auto arguments = std::make_shared<Arguments>();
        setHandler([=](const CommandContext &context) { return handler(context, *arguments); }, kind);
        return *arguments;
    }

    /// Adds an option without a value, which sets \p target to \p value.
    Option addFlag(const char *name, const char *help, bool &target, bool value = true) const;

    /// Adds an option that calls \p apply for each occurrence.
    Option addHandledOption(const std::string &name, const char *valueName, const std::string &help,
                            const std::function<Result<void>(const QString &)> &apply) const;

    /// Adds an option whose parsed value is stored in \p target. The last occurrence wins.
    template<typename Target, typename Parser = decltype(&parseText)>
    Option addOption(const char *name, const char *valueName, const std::string &help, Target &target,
                     const Parser &parse = &parseText) const
    {
        return addHandledOption(name, valueName, help, [&target, parse](const QString &text) -> Result<void> {
            TRY_ASSIGN(target, parse(text));
            return {};
        });
    }

    /// Adds a required positional argument.
    template<typename Target, typename Parser = decltype(&parseNonEmpty)>
    void addArgument(const char *name, const char *help, Target &target,
                     const Parser &parse = &parseNonEmpty) const
    {
        addOption(name, "", help, target, parse).required();
    }

    /// Adds the last positional argument, which takes all remaining \p words.
    Option addRemainingWords(const char *name, const char *help, QStringList &words) const;

    /// Adds an option that can be repeated. Each parsed value is appended to \p target.
    template<typename T, typename Parser>
    void addListOption(const char *name, const char *valueName, const std::string &help, QList<T> &target,
                       Parser parse) const
    {
        addHandledOption(name, valueName, help + "; can be repeated",
                         [&target, parse](const QString &text) -> Result<void> {
                             TRY_ASSIGN(const T value, parse(text));
                             target.append(value);
                             return {};
                         });
    }

    template<typename Target, typename T>
    Option addChoiceOption(const char *name, const char *valueName, const std::string &help, Target &target,
                           const Choices<T> &choices) const
    {
        return addOption(name, valueName, help + ": " + joinChoices(choices).toStdString(), target,
                         [choices](const QString &text) { return parseChoice(choices, text); })
            .offers(choiceNames(choices));
    }

private:
    CLI::App *m_app;
    Grammar *m_grammar;
};

/// Parses \p words, which exclude the program name, for the commands that \p addCommands declares. Fails with
/// InvalidArgument.
///
/// Prints the help or the version if requested. If `--json` is present, switches \p console to JSON even if
/// parsing fails.
Result<Invocation> parseCommandLine(void (*addCommands)(Command program), const QStringList &words,
                                    Console &console);

/// Returns the completion of the last of \p words, which exclude the program name. That word can be empty.
WordCompletion completeCommandLine(void (*addCommands)(Command program), QStringList words);

} // namespace daybook
