#pragma once

#include <QByteArray>

#include <CLI/CLI.hpp>

namespace daybook {

/// Formats the help of daybook-cli and daybook-server.
///
/// The layout is the same with all versions of CLI11. Its own layout has changed, and now wraps examples as
/// if they were prose. Omits the "Needs:" and "Excludes:" annotations.
class CompactHelpFormatter : public CLI::Formatter
{
public:
    CompactHelpFormatter()
    {
        label("SUBCOMMAND", "COMMAND");
        label("SUBCOMMANDS", "COMMAND");
    }

    std::string make_help(const CLI::App *app, std::string name, CLI::AppFormatMode) const override
    {
        constexpr auto mode = CLI::AppFormatMode::Normal;
        // Without a name, every version starts the line with "Usage:".
        std::string usage = QByteArray::fromStdString(make_usage(app, {})).trimmed().toStdString();
        usage.insert(usage.find(':') + 1, ' ' + name);
        return app->get_description() + '\n' + usage + '\n' + make_positionals(app) + make_groups(app, mode) +
               make_subcommands(app, mode) + '\n' + make_footer(app);
    }

    std::string make_group(std::string heading, bool isPositional,
                           std::vector<const CLI::Option *> options) const override
    {
        return Formatter::make_group(isPositional ? "Arguments" : heading, isPositional, options);
    }

    std::string make_footer(const CLI::App *app) const override
    {
        return app->get_footer().empty() ? "" : app->get_footer() + '\n';
    }

    std::string make_subcommand(const CLI::App *command) const override
    {
        return row(command->get_display_name(true), command->get_description());
    }

    std::string make_option(const CLI::Option *option, bool isPositional) const override
    {
        return row(make_option_name(option, isPositional) + make_option_opts(option),
                   option->get_description());
    }

    std::string make_option_opts(const CLI::Option *option) const override
    {
        const bool hasValueName = option->nonpositional() && option->get_items_expected_max() > 0;
        std::string text;
        if (hasValueName)
            text += ' ' + option->get_type_name();
        if (option->get_required())
            text += " (required)";
        return text;
    }

private:
    /// Returns two columns. After a long \p name, the \p description starts on the next line.
    std::string row(const std::string &name, const std::string &description) const
    {
        const auto width = static_cast<qsizetype>(get_column_width());
        const QByteArray lineBreak = '\n' + QByteArray(width, ' ');
        QByteArray text = QByteArray::fromStdString("  " + name);
        text = text.size() < width ? text.leftJustified(width) : text + lineBreak;
        text += QByteArray::fromStdString(description).replace('\n', lineBreak);
        return text.toStdString() + '\n';
    }
};

/// Limits the help of each command below \p parent to its own options. Newer versions of CLI11 would add the
/// options of its parents, and a separate group for `--help`. Do not parse arguments afterward.
inline void prepareHelp(CLI::App &parent)
{
    for (CLI::App *command : parent.get_subcommands({})) {
        command->fallthrough(false);
        command->get_help_ptr()->group(parent.get_help_ptr()->get_group());
        prepareHelp(*command);
    }
}

} // namespace daybook
