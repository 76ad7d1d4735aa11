#pragma once

#include <DaybookSync/Result>

#include <QFile>
#include <QMap>
#include <QRegularExpression>
#include <QSet>

#include <CLI/CLI.hpp>

namespace daybook {

/// Generates the manual page of daybook-cli or daybook-server from its CLI11 definitions.
///
/// The build runs `PROGRAM --generate-manual TEMPLATE`. The template is roff text with these directives:
///
/// - `@options GROUP` lists the program's options in this help group. The commands do not repeat them.
/// - `@commands` lists all commands, with one section for each help group.
/// - `@note KEY: TEXT` appends plain text to a description. `KEY` is a command (`token create`), an option
/// of
///   one command (`add --at`), or an option of any command (`--trust`).
class ManualPage
{
public:
    /// Returns true if \p words, which exclude the program name, request the page instead of a command.
    static bool isRequested(const QStringList &words)
    {
        return words.size() == 2 && words.first() == u"--generate-manual";
    }

    /// Returns the page as roff text. Fails if the template cannot be read, or if a note matches nothing.
    static Result<QString> generate(const CLI::App &program, const QString &templatePath)
    {
        QFile file(templatePath);
        if (!file.open(QIODevice::ReadOnly | QIODevice::Text))
            return Error{ErrorKind::InvalidArgument,
                         QStringLiteral("Cannot read %1: %2").arg(templatePath, file.errorString())};
        return ManualPage().expand(program, QString::fromUtf8(file.readAll()).trimmed().split(u'\n'));
    }

private:
    Result<QString> expand(const CLI::App &program, const QStringList &lines)
    {
        for (const QString &line : lines) {
            const QString argument = line.section(u' ', 1);
            if (line.startsWith(u"@note "))
                m_notes[argument.section(u':', 0, 0)] += argument.section(u':', 1);
            else if (line.startsWith(u"@options "))
                for (const CLI::Option *option : optionsInGroup(program, argument))
                    m_commonOptions.insert(QString::fromStdString(option->get_name()));
        }
        for (const QString &line : lines) {
            if (line == u"@commands")
                writeCommands(program);
            else if (line.startsWith(u"@options "))
                for (const CLI::Option *option : optionsInGroup(program, line.section(u' ', 1)))
                    writeOption(*option, {});
            else if (!line.startsWith(u"@note "))
                m_page += line + u'\n';
        }
        for (const auto &[key, text] : m_notes.asKeyValueRange()) {
            if (!m_writtenKeys.contains(key))
                return Error{ErrorKind::InvalidArgument,
                             QStringLiteral("The note \"%1\" matches no command or option.").arg(key)};
        }
        return m_page;
    }

    static std::vector<const CLI::Option *> optionsInGroup(const CLI::App &program, const QString &group)
    {
        return program.get_options(
            [&group](const CLI::Option *option) { return option->get_group() == group.toStdString(); });
    }

    void writeCommands(const CLI::App &program)
    {
        std::string group;
        for (const CLI::App *command : program.get_subcommands({})) {
            if (std::exchange(group, command->get_group()) != command->get_group())
                m_page += QStringLiteral(".SH %1\n").arg(QString::fromStdString(group).toUpper());
            const std::vector<const CLI::App *> subcommands = command->get_subcommands({});
            if (subcommands.empty())
                writeCommand(*command, QString::fromStdString(command->get_name()));
            for (const CLI::App *subcommand : subcommands)
                writeCommand(*subcommand,
                             QString::fromStdString(command->get_name() + ' ' + subcommand->get_name()));
        }
    }

    void writeCommand(const CLI::App &command, const QString &name)
    {
        std::string usage = name.toStdString();
        for (const CLI::Option *option : command.get_options(&CLI::Option::get_positional))
            usage += option->get_required() ? ' ' + option->get_name() : " [" + option->get_name() + ']';
        m_page += QStringLiteral(".SS ") + escaped(QString::fromStdString(usage));
        writeDescription(command.get_description(), {name});
        for (const CLI::Option *option : command.get_options()) {
            if (!m_commonOptions.contains(QString::fromStdString(option->get_name())))
                writeOption(*option, name);
        }
        const QString footer = QString::fromStdString(command.get_footer());
        for (const QString &paragraph : footer.split(QStringLiteral("\n\n"), Qt::SkipEmptyParts)) {
            const bool isPreformatted = paragraph.contains(u"\n  ");
            if (isPreformatted)
                m_page += QStringLiteral(".PP\n.nf\n%1.fi\n").arg(escaped(paragraph));
            else
                m_page += QStringLiteral(".PP\n%1").arg(escaped(paragraph));
        }
    }

    void writeOption(const CLI::Option &option, const QString &command)
    {
        std::string usage = option.get_name(option.get_positional(), option.nonpositional());
        if (option.nonpositional() && option.get_items_expected_max() > 0)
            usage += ' ' + option.get_type_name();
        if (option.nonpositional() && option.get_required())
            usage += " (required)";
        m_page += QStringLiteral(".TP\n") + escaped(QString::fromStdString(usage));
        const QString name = QString::fromStdString(option.get_name());
        writeDescription(option.get_description(), {name, command + u' ' + name});
    }

    /// Writes \p help as a sentence, followed by the notes that have one of the \p keys.
    void writeDescription(const std::string &help, const QStringList &keys)
    {
        QString text = QString::fromStdString(help) + u'.';
        for (const QString &key : keys) {
            text += m_notes.value(key);
            m_writtenKeys.insert(key);
        }
        m_page += escaped(text);
    }

    /// Converts plain \p text to roff lines, with options in bold.
    static QString escaped(QString text)
    {
        static const QRegularExpression option(QStringLiteral(R"((?<![\w-])(--?[a-z][a-z-]*))"));
        static const QRegularExpression lineStart(QStringLiteral(R"((?m)^\.)"));
        return text.replace(u'\\', QStringLiteral(R"(\e)"))
                   .replace(option, QStringLiteral(R"(\fB\1\fR)"))
                   .replace(u'-', QStringLiteral(R"(\-)"))
                   .replace(u'\'', QStringLiteral(R"(\(aq)"))
                   .replace(u'~', QStringLiteral(R"(\(ti)"))
                   .replace(lineStart, QStringLiteral(R"(\&.)")) +
               u'\n';
    }

    QMap<QString, QString> m_notes; ///< by key; each text starts with a space
    QSet<QString> m_commonOptions;
    QSet<QString> m_writtenKeys;
    QString m_page;
};

} // namespace daybook
