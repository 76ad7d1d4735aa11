#pragma once

#include <CLI/CLI.hpp>

namespace daybook {

/// Formats the help of daybook-cli and daybook-server.
///
/// Uses the labels "COMMAND", "Arguments" and "(required)", and omits the "Needs:" and "Excludes:"
/// annotations.
class CompactHelpFormatter : public CLI::Formatter
{
public:
    CompactHelpFormatter()
    {
        label("SUBCOMMAND", "COMMAND");
        label("Positionals", "Arguments");
    }

    std::string make_option_opts(const CLI::Option *option) const override
    {
        const bool hasValueName = option->nonpositional() && option->get_items_expected_max() > 0;
        return (hasValueName ? ' ' + option->get_type_name() : "") +
               (option->get_required() ? " (required)" : "");
    }
};

} // namespace daybook
