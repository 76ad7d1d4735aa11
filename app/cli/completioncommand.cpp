// Shell completion. The scripts pass the typed line to `daybook-cli --complete`, so they always match the
// program, and can offer the names of trackers.

#include "app/cli/commands.h"
#include "sync/internal/text.h"
#include "sync/internal/textsearch.h"

#include <QDir>
#include <QFile>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Splits \p line like a POSIX shell, but expands only `~/`. The last word can be empty or have an open
/// quote.
QStringList shellWords(const QString &line)
{
    QStringList words{QString()};
    QChar quote;
    for (qsizetype i = 0; i < line.size(); ++i) {
        const QChar c = line[i];
        if (c == u'\\' && quote != u'\'')
            words.last() += QStringView(line).mid(++i, 1);
        else if (quote.isNull() ? c == u'"' || c == u'\'' : c == quote)
            quote = quote.isNull() ? c : QChar();
        else if (!quote.isNull() || !c.isSpace())
            words.last() += c;
        else if (!words.last().isEmpty())
            words += QString();
    }
    for (QString &word : words) {
        if (word.startsWith("~/"_L1))
            word.replace(0, 1, QDir::homePath());
    }
    return words;
}

/// Prints each matching word on a line, followed by a tab and its description.
Result<ExitCode> printCompletion(const CommandContext &context, WordCompletion completion)
{
    if (completion.source == WordCompletion::Source::Files)
        return ExitCode::Failure; // The scripts then let the shell complete a file name.
    // Opening the account would create the file.
    if (completion.source == WordCompletion::Source::Trackers &&
        QFile::exists(context.paths.databasePath())) {
        TRY_ASSIGN(const auto store, context.openStore());
        TRY_ASSIGN(const TrackerList trackers, store->trackers());
        for (const Tracker &tracker : trackers.listed())
            completion.words.insert(tracker.title(), {});
    }
    QString text;
    for (const auto &[word, description] : completion.words.asKeyValueRange()) {
        if (foldCase(word).startsWith(foldCase(completion.prefix)))
            text += escapeControlCharacters(toSingleLine(word)) + u'\t' + description + u'\n';
    }
    context.console.writeData(text.toUtf8());
    return ExitCode::Success;
}

Result<ExitCode> runCompletion(const CommandContext &context, const QString &shell)
{
    QFile script(u":/daybook/completion."_s + shell);
    if (!script.open(QIODevice::ReadOnly))
        return Error{ErrorKind::Internal, u"Cannot read the script: %1"_s.arg(script.errorString())};
    context.console.writeData(script.readAll());
    return ExitCode::Success;
}

} // namespace

std::optional<Invocation> completionInvocation(void (*addCommands)(Command program), const QStringList &words)
{
    if (words.size() != 2 || words.first() != "--complete"_L1)
        return {};
    const QStringList typed = shellWords(words.last()).mid(1);
    const WordCompletion completion =
        typed.isEmpty() ? WordCompletion() : completeCommandLine(addCommands, typed);
    return Invocation{
        [completion](const CommandContext &context) { return printCompletion(context, completion); },
        CommandKind::WithoutHousekeeping, completion.dataFolder};
}

void addCompletionCommand(Command parent)
{
    const Command command =
        parent.addCommand("completion", "Print the completion script for a shell", {"bash", "zsh"},
                          "The Debian package installs both scripts. Otherwise, add this line to ~/.bashrc,\n"
                          "or with zsh to ~/.zshrc after compinit:\n"
                          "  source <(daybook-cli completion bash)");
    QString &shell = command.setHandler(runCompletion, CommandKind::WithoutHousekeeping);
    command
        .addChoiceOption("SHELL", "", "The shell", shell,
                         Choices<QString>{{"bash", u"bash"_s}, {"zsh", u"zsh"_s}})
        .required();
}

} // namespace daybook
