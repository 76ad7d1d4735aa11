// The commands for the rules of recurring entries, and for the items that they make due.

#include "app/cli/commands.h"
#include "app/cli/entrytext.h"
#include "app/cli/formatting.h"
#include "app/cli/paymentoptions.h"
#include "app/cli/recordformat.h"
#include "app/cli/sharedoptions.h"
#include "app/cli/suggestion.h"
#include "models/overview/dueitems.h"
#include "models/recurring/editing/recurrenceeditor.h"
#include "models/recurring/ruleentries.h"
#include "models/store/deviceentries.h"
#include "models/tracker/valuetext.h"
#include "sync/internal/text.h"
#include "sync/internal/textsearch.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

struct RecurringArguments
{
    QString tracker;
    QString rule; ///< see findRule(); empty for a new rule
    QStringList valueWords;
    std::optional<Schedule> schedule;
    DateArgument from;
    DateArgument until;
    std::optional<QString> label;
    std::optional<QString> note;
    QStringList units;
    PaymentArguments payment;
    bool ends = false;
};

struct TrackerRule
{
    Tracker tracker;
    Recurrence rule;
};

ExitCode printRules(const CommandContext &context, const QList<TrackerRule> &rules, QDate today)
{
    QJsonArray array;
    QString text;
    for (const auto &[tracker, rule] : rules) {
        QList<Recurrence::Term> terms = rule.upcomingTerms(today);
        if (terms.isEmpty())
            terms.append({rule.termOn(today).entry, rule.termOn(today).schedule});
        QJsonArray described;
        for (const auto &[entry, schedule, from] : std::as_const(terms)) {
            const QString values = formatValues(tracker, entry, QLocale::c());
            const QString next = from.toString(Qt::ISODate);
            const bool isFirst = described.isEmpty();
            const QString heading =
                isFirst ? u"%1  %2"_s.arg(shortId(rule.id), tracker.title()) : u"  then"_s;
            const QLatin1StringView datePrefix = isFirst ? "next="_L1 : "from="_L1;
            const QString date = next.isEmpty() ? u"[ended]"_s : datePrefix + next;
            QStringList parts{heading,
                              values,
                              "on="_L1 + schedule.toString(),
                              date,
                              labelsText(tracker, entry, QLocale::c()),
                              entry.note};
            parts.removeAll(QString());
            text += toSingleLine(parts.join("  "_L1)) + u'\n';
            described.append(QJsonObject{{u"values"_s, values},
                                         {u"label"_s, entry.label},
                                         {u"note"_s, entry.note},
                                         {u"on"_s, schedule.toString()},
                                         {u"next"_s, nonEmptyOrNull(next)}});
        }
        QJsonObject object = described.takeAt(0).toObject();
        object["id"_L1] = rule.id.toString();
        object["tracker"_L1] = tracker.name;
        object["changes"_L1] = described;
        array.append(object);
    }
    return context.console.printResult({{u"recurring"_s, array}}, text);
}

QList<TrackerRule> listedRules(const TrackerList &trackers)
{
    QList<TrackerRule> rules;
    for (const Tracker &tracker : trackers.listed()) {
        for (const Recurrence &rule : tracker.recurrences)
            rules.append({tracker, rule});
    }
    return rules;
}

/// Returns true if \p name is the note of \p rule, its id, or at least four digits of its shortId().
bool isRuleName(const QString &name, const Recurrence &rule)
{
    return foldCase(rule.terms.last().entry.note) == foldCase(name) ||
           (name.size() >= 4 && (isAbbreviationOf(name, rule.id) || RecordId::fromString(name) == rule.id));
}

/// Returns the rules that have an occurrence after \p today.
QList<TrackerRule> runningRules(QList<TrackerRule> rules, QDate today)
{
    rules.removeIf([today](const TrackerRule &listed) { return !listed.rule.isRunning(today); });
    return rules;
}

/// Returns the rule \p name; see isRuleName(). A running rule takes precedence over one that has ended.
Result<TrackerRule> findRule(const TrackerList &trackers, const QString &name, QDate today)
{
    QList<TrackerRule> rules;
    QStringList notes;
    for (const QList<TrackerRule> all = listedRules(trackers); const TrackerRule &listed : all) {
        notes += listed.rule.terms.last().entry.note;
        if (isRuleName(name, listed.rule))
            rules += listed;
    }
    if (const auto running = runningRules(rules, today); !running.isEmpty())
        rules = running;
    if (rules.size() == 1)
        return rules.first();
    if (rules.isEmpty())
        return Error{
            ErrorKind::NotFound,
            u"No rule has the note or the id '%1'.%2 Run 'daybook-cli recurring list' to see the rules."_s
                .arg(name, suggestion(name, notes))};
    QStringList candidates;
    for (const auto &[tracker, rule] : std::as_const(rules))
        candidates += u"%1 for %2 in %3"_s.arg(
            shortId(rule.id), describeValues(tracker, rule.terms.last().entry), tracker.title());
    return Error{
        ErrorKind::InvalidArgument,
        u"'%1' matches several rules. Use one of these ids: %2."_s.arg(name, candidates.join("; "_L1)),
        u"AMBIGUOUS_ID"_s};
}

/// Names the entries that the change from \p original to \p edited leaves as they are.
Result<void> warnAboutFormerValues(const CommandContext &context, const EntryStore &store,
                                   const Recurrence &original, const TrackerRule &edited)
{
    TRY_ASSIGN(const QList<Entry> entries, entriesWithFormerValues(store, original, edited.rule));
    for (const Entry &entry : entries)
        context.console.printWarning(
            toSingleLine(u"The entry of %1 keeps %2. To change it, run 'daybook-cli edit %3 VALUE'."_s.arg(
                entry.fields.recordedAt.date().toString(Qt::ISODate),
                describeValues(edited.tracker, entry.fields), shortId(entry.id))));
    return {};
}

/// Adds a rule, or changes the rule that \p arguments names.
Result<ExitCode> runRecurringSave(const CommandContext &context, const RecurringArguments &arguments)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const QDate today, store->today());
    TrackerRule edited;
    Recurrence::Term term{.from = today};
    if (arguments.rule.isEmpty()) {
        TRY_ASSIGN(edited.tracker, findTracker(trackers, arguments.tracker));
        edited.rule.id = store->newId();
    } else {
        TRY_ASSIGN(edited, findRule(trackers, arguments.rule, today));
        term = edited.rule.editableTerm(today);
    }
    TRY_ASSIGN(const Tracker input, withInputUnits(edited.tracker, arguments.units));
    TRY_ASSIGN(term.entry,
               arguments.payment.apply(input, term.entry, arguments.valueWords, arguments.label.has_value()));
    TRY_ASSIGN(const Present present, context.present(*store, edited.tracker));
    term.entry.label = arguments.label.value_or(term.entry.label);
    term.entry.note = arguments.note.value_or(term.entry.note);
    if (!arguments.from.isNull())
        term.from = arguments.from.days(present).from;
    term.schedule = arguments.schedule.value_or(term.schedule);
    const Recurrence original = edited.rule;
    edited.rule.setTerm(term, today);
    if (arguments.ends)
        edited.rule.until = today;
    else if (!arguments.until.isNull())
        edited.rule.until = arguments.until.days(present).to;
    TRY(RecurrenceEditor(*store).saveRecurrence(edited.tracker, edited.rule));
    context.notifyDataChanged();
    if (!original.terms.isEmpty())
        TRY(warnAboutFormerValues(context, *store, original, edited));
    return printRules(context, {edited}, today);
}

Result<ExitCode> runRecurringList(const CommandContext &context)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const QDate today, store->today());
    return printRules(context, runningRules(listedRules(trackers), today), today);
}

enum class RuleCommand { Add, Edit };

void addRuleOptions(Command command, RecurringArguments &arguments, RuleCommand kind)
{
    const bool isNew = kind == RuleCommand::Add;
    command.addRemainingWords("VALUE", "The values, as for 'add'", arguments.valueWords).required(isNew);
    command.addOption("--on", "DAYS", "The days of the entries", arguments.schedule, parseSchedule)
        .required(isNew);
    const char *fromHelp = "The first day of the change (default: the next entry)";
    if (isNew)
        fromHelp = "The first day (default: today)";
    addDateOption(command, "--from", fromHelp, arguments.from);
    addDateOption(command, "--until", "The last day", arguments.until);
    command.addOption("--label", "TEXT", "The label of the entries", arguments.label);
    command.addOption("--note", "TEXT", "The note of the entries", arguments.note);
    arguments.payment.addOptionsTo(command);
    addUnitOption(command, arguments.units);
}

/// The arguments of the `due` commands. Empty text selects all items.
struct DueArguments
{
    QString tracker;
    QString rule; ///< see isRuleName()
    QString period;
    bool all = false; ///< otherwise exactly one item must match
    QStringList valueWords;
    bool ignoresSimilar = false;
};

/// Returns the items that \p arguments selects, oldest first.
Result<QList<DueItem>> selectDueItems(const EntryStore &store, const TrackerList &trackers,
                                      const DueArguments &arguments)
{
    if (!arguments.all && arguments.rule.isEmpty())
        return Error{ErrorKind::InvalidArgument, u"Specify a RULE or --all."_s};
    TRY_ASSIGN(const QDate today, store.today());
    QList<Tracker> selected = trackers.listed();
    if (!arguments.tracker.isEmpty()) {
        TRY_ASSIGN(const Tracker tracker, findTracker(trackers, arguments.tracker));
        selected = {tracker};
    }
    QList<DueItem> items;
    for (const Tracker &tracker : std::as_const(selected)) {
        TRY_ASSIGN(const auto due, dueItems(DeviceEntries(store), tracker, today));
        for (const DueItem &item : due) {
            const Occurrence occurrence = item.occurrence();
            const auto rule = std::ranges::find(tracker.recurrences, occurrence.ruleId, &Recurrence::id);
            const bool hasRule = arguments.rule.isEmpty() || isRuleName(arguments.rule, *rule);
            if (hasRule && (arguments.period.isEmpty() || arguments.period == occurrence.period))
                items += item;
        }
    }
    if (!arguments.all && items.isEmpty())
        return Error{ErrorKind::NotFound,
                     u"No such item is due. Run 'daybook-cli due list' to see the items."_s};
    if (!arguments.all && items.size() > 1) {
        QStringList candidates;
        for (const DueItem &item : items.mid(0, 10))
            candidates +=
                u"'%1 --period %2' for %3"_s.arg(shortId(item.occurrence().ruleId), item.occurrence().period,
                                                 describeEntry(item.entry, trackers));
        return Error{ErrorKind::InvalidArgument,
                     u"%1 items are due. Add --all, or select one: %2."_s.arg(QString::number(items.size()),
                                                                              candidates.join("; "_L1))};
    }
    std::stable_sort(items.begin(), items.end(),
                     [](const DueItem &a, const DueItem &b) { return a.day() < b.day(); });
    return items;
}

Result<ExitCode> runDueList(const CommandContext &context, const DueArguments &arguments)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const auto items, selectDueItems(*store, trackers, arguments));
    context.console.printResult({{u"due"_s, toJsonArray(items, trackers)}}, dueItemTable(items, trackers));
    if (items.isEmpty())
        context.console.printHint(u"No recurring entry is due."_s);
    return ExitCode::Success;
}

Result<ExitCode> runDueAdd(const CommandContext &context, const DueArguments &arguments)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const auto items, selectDueItems(*store, trackers, arguments));
    QList<CheckedEntry> entries;
    QList<DueItem> omitted;
    for (const DueItem &item : items) {
        if (item.similar && !arguments.ignoresSimilar) {
            omitted += item;
            continue;
        }
        const Tracker tracker = trackers.forId(item.entry.trackerId);
        EntryFields draft = item.added(item.entry);
        TRY(assignValueWords(tracker, arguments.valueWords, draft.values));
        const auto entry = checkEntry(draft, tracker);
        if (!entry)
            return Error{
                entry.error().kind,
                u"The item of %1 does not fit %2 (%3). Nothing was added. Change its value with 'daybook-cli recurring edit', or skip it."_s
                    .arg(draft.recordedAt.toString(), tracker.title(), entry.error().detail)};
        entries += *entry;
    }
    TRY(store->addEntries(entries));
    context.notifyDataChanged();
    QString text = u"Added %1.\n"_s.arg(formatEntryCount(entries.size()));
    if (entries.size() == 1)
        text = u"Added 1 entry: %1.\n"_s.arg(describeEntry(entries.first().fields(), trackers));
    if (!omitted.isEmpty())
        text += "Left out:\n"_L1 + dueItemTable(omitted, trackers);
    context.console.printResult(
        {{u"added"_s, entries.size()}, {u"omitted"_s, toJsonArray(omitted, trackers)}}, text);
    if (omitted.isEmpty())
        return ExitCode::Success;
    const QString advice =
        u"An item is left out if a similar entry exists. Run 'daybook-cli due use' if that entry is the item, or add the item with --confirm."_s;
    if (!arguments.all)
        return Error{ErrorKind::InvalidArgument, advice, u"DUE_QUESTION"_s};
    context.console.printWarning(advice);
    return ExitCode::Success;
}

Result<ExitCode> runDueSkip(const CommandContext &context, const DueArguments &arguments)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const auto items, selectDueItems(*store, trackers, arguments));
    TRY(RecurrenceEditor(*store).skipDueItems(items));
    context.notifyDataChanged();
    return context.console.printResult({{u"skipped"_s, items.size()}},
                                       u"Skipped items: %1\n"_s.arg(items.size()));
}

Result<ExitCode> runDueUse(const CommandContext &context, const DueArguments &arguments)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(auto items, selectDueItems(*store, trackers, arguments));
    items.removeIf([](const DueItem &item) { return !item.similar; });
    if (items.isEmpty() && !arguments.all)
        return Error{ErrorKind::NotFound, u"The item has no similar entry. Add it or skip it."_s};
    TRY(RecurrenceEditor(*store).useSimilarEntries(items));
    context.notifyDataChanged();
    QStringList stopped;
    QString text = u"Used %1.\n"_s.arg(formatEntryCount(items.size()));
    for (const DueItem &item : std::as_const(items)) {
        if (item.redundantRuleId.isNull() || stopped.contains(item.redundantRuleId.toString()))
            continue;
        stopped += item.redundantRuleId.toString();
        text +=
            u"Stopped the rule %1, because it repeats another one.\n"_s.arg(shortId(item.redundantRuleId));
    }
    return context.console.printResult(
        {{u"used"_s, items.size()}, {u"stoppedRules"_s, QJsonArray::fromStringList(stopped)}}, text);
}

/// Adds the options that select due items, and returns `--all`.
Option addDueSelection(Command command, DueArguments &arguments)
{
    command.addOption("RULE", "", "The id or the note of the rule", arguments.rule, parseNonEmpty);
    command.addOption("--period", "PERIOD", "Only this period, such as 2026-05", arguments.period,
                      parseNonEmpty);
    addTrackerOption(command, "Only items of this tracker", arguments.tracker);
    return command.addFlag("--all", "All matching items", arguments.all);
}

void addDueCommands(Command parent)
{
    const Command due =
        parent.addCommand("due", "List, add and skip the items that are due", {"list", "add --all"});
    const Command list = due.addCommand("list", "List the due items and their similar entries", {"--json"});
    DueArguments &listed = list.setHandler(runDueList);
    listed.all = true;
    addTrackerOption(list, "Only items of this tracker", listed.tracker);

    const Command add =
        due.addCommand("add", "Add the entries of due items", {"--all", "Rent 880 --period 2026-05"},
                       "An item is left out if a similar entry exists.");
    DueArguments &added = add.setHandler(runDueAdd, CommandKind::ChangesEntries);
    const Option all = addDueSelection(add, added);
    add.addRemainingWords("VALUE", "Other values, as for 'edit'", added.valueWords).excludes(all);
    add.addFlag("--confirm", "Add the item although a similar entry exists", added.ignoresSimilar)
        .excludes(all);

    const Command skip =
        due.addCommand("skip", "Settle due items without entries", {"Rent --period 2026-05"});
    addDueSelection(skip, skip.setHandler(runDueSkip));
    const Command use = due.addCommand("use", "Settle due items with their similar entries", {"Rent"});
    addDueSelection(use, use.setHandler(runDueUse, CommandKind::ChangesEntries));
}

} // namespace

void addRecurringCommands(Command parent)
{
    constexpr const char *daysHelp =
        "DAYS is daily, weekdays such as mon,thu, or a day of the month. An interval can\n"
        "follow: fri/2 is every second Friday, and 15/3 is day 15 of every third month.";
    const Command recurring = parent.addCommand("recurring", "Make entries due on a schedule",
                                                {"add Expenses 900 --on 1 --note Rent", "list"});
    const Command add =
        recurring.addCommand("add", "Add a rule", {"Expenses 900 --on 1 --note Rent"}, daysHelp);
    RecurringArguments &added = add.setHandler(runRecurringSave);
    addTrackerArgument(add, added.tracker);
    addRuleOptions(add, added, RuleCommand::Add);

    recurring.addCommand("list", "List the rules that have not ended", {"--json"})
        .setHandler(runRecurringList);

    const Command edit = recurring.addCommand("edit", "Change or end a rule",
                                              {"Rent 950 --from 2026-07-01", "Rent --end"}, daysHelp);
    RecurringArguments &edited = edit.setHandler(runRecurringSave);
    edit.addArgument("RULE", "The id or the note of the rule", edited.rule);
    addRuleOptions(edit, edited, RuleCommand::Edit);
    edit.addFlag("--end", "Make nothing due after today", edited.ends);

    addDueCommands(parent);
}

} // namespace daybook
