// The commands `tracker rename-label` and `tracker keep-label`.

#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/cli/sharedoptions.h"
#include "models/store/bulkeditor.h"
#include "models/tracker/labelrename.h"
#include "sync/internal/text.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

struct LabelArguments
{
    QString tracker;
    LabelRename rename;
};

QString labelBudgetArgument(const Target &budget)
{
    const Quantity limit = budget.maximum.value_or(Quantity());
    return u"%1 %2 per %3"_s.arg(limit.number.toString(), limit.unit, periodUnitName(budget.period));
}

Error budgetChoiceError(const LabelRename::BudgetPair &pair)
{
    QString choices = u"--budget old (%1) or --budget new (%2)"_s.arg(labelBudgetArgument(pair.oldBudget),
                                                                      labelBudgetArgument(pair.newBudget));
    if (const auto sum = pair.sum())
        choices.prepend(u"--budget sum (%1), "_s.arg(labelBudgetArgument(*sum)));
    return {ErrorKind::InvalidArgument,
            u"Nothing was renamed, because both labels have a budget. Add %1."_s.arg(choices),
            budgetQuestion};
}

Result<ExitCode> runRenameLabel(const CommandContext &context, const LabelArguments &arguments)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const Tracker tracker, findTracker(trackers, arguments.tracker));
    LabelRename rename = arguments.rename;
    rename.from = rename.from.trimmed();
    rename.to = removeUnstorableCharacters(rename.to).trimmed();
    const Result<qint64> count = BulkEditor(*store).renameLabel(tracker, rename);
    context.notifyDataChanged(); // A failed rename may have changed some entries.
    if (const auto pair = rename.budgetPair(tracker); pair && !count && count.error().code == budgetQuestion)
        return budgetChoiceError(*pair);
    if (!count)
        return count.error();
    const QString text =
        u"Renamed '%1' to '%2' in %3."_s.arg(rename.from, rename.to, formatEntryCount(*count));
    return context.console.printResult({{u"renamed"_s, *count}}, toSingleLine(text) + u'\n');
}

Result<ExitCode> runKeepLabel(const CommandContext &context, const LabelArguments &arguments)
{
    return changeTracker(context, arguments.tracker, [&](EntryStore &store, Tracker tracker) {
        keepLabel(tracker, arguments.rename.from.trimmed());
        return store.saveTracker(tracker);
    });
}

} // namespace

void addTrackerLabelCommands(Command tracker)
{
    const Command rename =
        tracker.addCommand("rename-label", "Rename a label, or merge it into another one",
                           {"Expenses Sport Fitness", "Expenses Snacks Food --budget sum"},
                           "The entries, the parts of split payments, the budgets and the rules get the new\n"
                           "label. If the command is interrupted, run it again.");
    LabelArguments &arguments = rename.setHandler(runRenameLabel, CommandKind::ChangesEntries);
    addTrackerArgument(rename, arguments.tracker);
    rename.addArgument("OLD", "The label, in any case", arguments.rename.from);
    rename.addArgument("NEW", "The new name, or another label", arguments.rename.to);
    using enum LabelRename::Budget;
    rename.addChoiceOption("--budget", "CHOICE", "If both labels have one", arguments.rename.budget,
                           Choices<LabelRename::Budget>{{"sum", Sum}, {"old", Old}, {"new", New}});

    const Command keep =
        tracker.addCommand("keep-label", "Use the old name of a renamed label again", {"Expenses Sport"},
                           "Daybook then neither warns about this label nor replaces it in an import.");
    LabelArguments &kept = keep.setHandler(runKeepLabel);
    addTrackerArgument(keep, kept.tracker);
    keep.addArgument("LABEL", "The old name", kept.rename.from);
}

} // namespace daybook
