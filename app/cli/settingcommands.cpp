// The commands for the dated settings of trackers: prices, skipped days and recurring entries.

#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/cli/sharedoptions.h"
#include "models/store/recurringentries.h"
#include "models/tracker/valuetext.h"
#include "sync/core/text.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Saves the settings that \p change makes to the tracker \p name, and prints the tracker.
Result<ExitCode> changeSettings(const CommandContext &context, const QString &name,
                                const std::function<Result<void>(Tracker &)> &change)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const Tracker original, findTracker(trackers, name));
    Tracker edited = original;
    TRY(change(edited));
    TRY(store->saveTrackerSettings(original, edited));
    context.notifyDataChanged();
    context.console.printResult(toJson(edited), toText(edited));
    return ExitCode::Success;
}

Result<Rational> parsePrice(const QString &text)
{
    if (const auto price = text.contains(u',') ? std::nullopt : Rational::fromUserText(text, QLocale::c()))
        return *price;
    return expectedError(u"a number with up to 6 decimals, such as 0.3245"_s, text);
}

struct PriceArguments
{
    QString tracker;
    std::optional<Rational> price; ///< empty to remove the tariff
    QDate from;
    std::optional<Rational> standingCharge;
    std::optional<PeriodUnit> period;
    QString currency;
    QString field;
    bool removes = false;
};

Result<ExitCode> runPrice(const CommandContext &context, const PriceArguments &arguments)
{
    return changeSettings(context, arguments.tracker, [&arguments](Tracker &tracker) -> Result<void> {
        TRY_ASSIGN(const QString key,
                   arguments.field.isEmpty() ? Result(QString()) : findFieldKey(tracker, arguments.field));
        const auto field = std::ranges::find_if(tracker.fields, [&](const TrackerField &other) {
            return !other.isHidden && tracker.aggregationOf(other) == TrackerKind::Meter &&
                   (key.isEmpty() || other.key == key);
        });
        if (field == tracker.fields.end())
            return Error{ErrorKind::InvalidArgument,
                         u"Only a meter has prices. Choose another tracker or field."_s};
        if (arguments.removes == arguments.price.has_value())
            return Error{ErrorKind::InvalidArgument, u"Give either a PRICE or --remove."_s};

        if (arguments.removes &&
            field->tariffs.removeIf([&](const Tariff &other) { return other.from == arguments.from; }) == 0)
            return Error{ErrorKind::NotFound,
                         u"No price starts on that day. Run 'daybook-cli tracker list' to see the prices."_s};
        if (arguments.removes)
            return {};
        const Tariff *previous = settingOn(field->tariffs, arguments.from);
        const Tariff base =
            previous ? *previous
                     : Tariff{.currency = field->tariffs.isEmpty() ? QLocale().currencySymbol()
                                                                   : field->tariffs.first().currency};
        insertSetting(field->tariffs, {arguments.from, *arguments.price,
                                       arguments.standingCharge.value_or(base.standingCharge),
                                       arguments.period.value_or(base.period), field->storageUnit(),
                                       arguments.currency.isEmpty() ? base.currency : arguments.currency});
        return {};
    });
}

struct SkipArguments
{
    QString tracker;
    QDate day;
    bool removes = false;
};

Result<ExitCode> runSkip(const CommandContext &context, const SkipArguments &arguments)
{
    return changeSettings(context, arguments.tracker, [&arguments](Tracker &tracker) -> Result<void> {
        if (arguments.removes)
            tracker.skippedDays -= arguments.day;
        else
            tracker.skippedDays += arguments.day;
        return {};
    });
}

struct RecurringArguments
{
    QString tracker;
    QString key; ///< of an existing rule
    std::optional<QString> values;
    std::optional<Schedule> schedule;
    QDate from;
    std::optional<QDate> until;
    std::optional<QString> label;
    std::optional<QString> note;
    bool isConfirmed = false;
    bool ends = false;
};

void printRules(const CommandContext &context, const TrackerList &trackers, const QList<Recurrence> &rules,
                QDate today)
{
    QJsonArray array;
    QString text;
    for (const Recurrence &rule : rules) {
        const Tracker tracker = trackers.forKey(rule.trackerKey());
        QList<Recurrence::Term> terms = rule.upcomingTerms(today);
        if (terms.isEmpty())
            terms.append({rule.termOn(today).entry, rule.termOn(today).schedule});
        QJsonArray described;
        for (const auto &[entry, schedule, from] : std::as_const(terms)) {
            const QString values = formatValues(tracker, entry, QLocale::c());
            const QString next = from.toString(Qt::ISODate);
            QStringList parts{described.isEmpty() ? u"%1  %2"_s.arg(rule.key, tracker.title()) : u"  then"_s,
                              values,
                              "on="_L1 + schedule.toString(),
                              next.isEmpty() ? u"[ended]"_s
                                             : (described.isEmpty() ? "next="_L1 : "from="_L1) + next,
                              entry.label,
                              entry.note};
            parts.removeAll(QString());
            text += toSingleLine(parts.join("  "_L1)) + u'\n';
            described.append(QJsonObject{{u"values"_s, values},
                                         {u"label"_s, entry.label},
                                         {u"note"_s, entry.note},
                                         {u"on"_s, schedule.toString()},
                                         {u"next"_s, next.isEmpty() ? QJsonValue() : next}});
        }
        QJsonObject object = described.takeAt(0).toObject();
        object["key"_L1] = rule.key;
        object["tracker"_L1] = tracker.name;
        object["changes"_L1] = described;
        array.append(object);
    }
    context.console.printResult({{u"recurring"_s, array}}, text);
}

QList<Recurrence> listedRules(const RecurringEntries &recurring, const TrackerList &trackers)
{
    QList<Recurrence> rules;
    for (const Tracker &tracker : trackers.listed())
        rules += recurring.rulesOf(tracker.key);
    return rules;
}

/// Adds a rule, or changes the rule that \p arguments names.
Result<ExitCode> runRecurringSave(const CommandContext &context, const RecurringArguments &arguments)
{
    TRY_ASSIGN(const auto store, context.openStore());
    context.updateRecurringEntries(*store);
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(RecurringEntries recurring, RecurringEntries::open(*store));
    QList<Recurrence> originals = listedRules(recurring, trackers);
    originals.removeIf([&arguments](const Recurrence &rule) {
        return arguments.key.isEmpty() ||
               (rule.key != arguments.key && rule.terms.last().entry.note != arguments.key);
    });
    if (!arguments.key.isEmpty() && originals.size() != 1)
        return Error{
            ErrorKind::NotFound,
            u"'%1' is not the key or the note of exactly one rule. Run 'daybook-cli recurring list' to see the keys."_s
                .arg(arguments.key)};

    Recurrence rule = originals.value(0, {.key = uniqueKey(u"rule"_s, systemRandom())});
    TRY_ASSIGN(const Tracker tracker, originals.isEmpty() ? findTracker(trackers, arguments.tracker)
                                                          : trackers.forKey(rule.trackerKey()));
    Recurrence::Term term = originals.isEmpty() ? Recurrence::Term{.from = recurring.today()}
                                                : rule.editableTerm(recurring.today());
    term.entry.trackerKey = tracker.key;
    if (arguments.values)
        TRY(assignValues(context.console, tracker, splitValues(*arguments.values), false, term.entry));
    term.entry.label = arguments.label.value_or(term.entry.label);
    term.entry.note = arguments.note.value_or(term.entry.note);
    term.from = arguments.from.isValid() ? arguments.from : term.from;
    term.schedule = arguments.schedule.value_or(term.schedule);
    rule.setTerm(term, recurring.today());
    rule.until = arguments.ends ? recurring.today() : arguments.until.value_or(rule.until);
    TRY_ASSIGN(const auto backlog, recurring.backlogOf(rule));
    if (backlog.isLarge() && !arguments.isConfirmed)
        return Error{
            ErrorKind::InvalidArgument,
            u"The rule would create %1 at once. Add --yes to confirm, or choose a later day with --from."_s
                .arg(formatEntryCount(backlog.count))};
    TRY(recurring.save(rule, originals.isEmpty() ? nullptr : &originals.first()));
    context.notifyDataChanged();
    printRules(context, trackers, {rule}, recurring.today());
    return ExitCode::Success;
}

Result<ExitCode> runRecurringList(const CommandContext &context)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const RecurringEntries recurring, RecurringEntries::open(*store));
    printRules(context, trackers, listedRules(recurring, trackers), recurring.today());
    return ExitCode::Success;
}

Result<ExitCode> runCatchUp(const CommandContext &context, const bool &skips)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(RecurringEntries recurring, RecurringEntries::open(*store));
    TRY_ASSIGN(const auto outcome,
               recurring.update(skips ? RecurringEntries::Answer::Skip : RecurringEntries::Answer::Create));
    context.notifyDataChanged();
    context.console.printResult({{u"changed"_s, outcome.isChanged}},
                                u"The recurring entries are up to date.\n"_s);
    return ExitCode::Success;
}

void addRuleOptions(Command command, RecurringArguments &arguments, bool isNew)
{
    command.addOption("VALUE", "", "The values, as for 'add'", arguments.values).required(isNew);
    command.addOption("--on", "DAYS", "The days of the entries", arguments.schedule, parseSchedule)
        .required(isNew);
    command.addOption("--from", "DATE",
                      isNew ? "The first day (default: today)"
                            : "The first day of the change (default: the next entry)",
                      arguments.from, parseDate);
    command.addOption("--until", "DATE", "The last day", arguments.until, parseDate);
    command.addOption("--label", "TEXT", "The label of the entries", arguments.label);
    command.addOption("--note", "TEXT", "The note of the entries", arguments.note);
    command.addFlag("--yes", "Required to create many entries at once", arguments.isConfirmed);
}

} // namespace

void addTrackerSettingCommands(Command tracker)
{
    const Command price =
        tracker.addCommand("price", "Set the price of a meter's consumption",
                           {"Electricity 0.3245 --standing-charge 12 --from 2026-01-01 --currency EUR"},
                           "PRICE is per stored unit of the field. The standing charge and the currency\n"
                           "default to those of the previous price.");
    PriceArguments &prices = price.setHandler(runPrice);
    price.addOption("NAME", "", "The name of the tracker", prices.tracker).required();
    price.addOption("PRICE", "", "The price, with up to 6 decimals", prices.price, parsePrice);
    price.addOption("--from", "DATE", "The first day (default: from the beginning)", prices.from, parseDate);
    price.addOption("--standing-charge", "AMOUNT", "The fixed charge", prices.standingCharge, parsePrice);
    price.addChoiceOption("--per", "PERIOD", "The period of the fixed charge", prices.period,
                          Choices<PeriodUnit>{{"month", PeriodUnit::Month}, {"day", PeriodUnit::Day}});
    price.addOption("--currency", "TEXT", "The currency, such as EUR", prices.currency);
    price.addOption("--field", "NAME", "The field, if the tracker has several meters", prices.field);
    price.addFlag("--remove", "Remove the price that starts on that day", prices.removes);

    const Command skip =
        tracker.addCommand("skip", "Skip a day, so that it breaks no streak", {"Gym 2026-05-01"});
    SkipArguments &skips = skip.setHandler(runSkip);
    skip.addOption("NAME", "", "The name of the tracker", skips.tracker).required();
    skip.addOption("DATE", "", "The day", skips.day, parseDate).required();
    skip.addFlag("--remove", "Count the day again", skips.removes);
}

void addRecurringCommands(Command parent)
{
    constexpr const char *daysHelp =
        "DAYS is daily, weekdays such as mon,thu, or a day of the month. An interval can\n"
        "follow: fri/2 is every second Friday, and 15/3 is day 15 of every third month.";
    const Command recurring = parent.addCommand("recurring", "Create entries on a schedule",
                                                {"add Expenses 900 --on 1 --note Rent", "list"});
    const Command add =
        recurring.addCommand("add", "Add a rule", {"Expenses 900 --on 1 --note Rent"}, daysHelp);
    RecurringArguments &added = add.setHandler(runRecurringSave, CommandKind::ChangesEntries);
    add.addOption("NAME", "", "The name of the tracker", added.tracker).required();
    addRuleOptions(add, added, true);

    recurring.addCommand("list", "List the rules that have not ended", {"--json"})
        .setHandler(runRecurringList);

    const Command edit = recurring.addCommand("edit", "Change or end a rule",
                                              {"Rent 950 --from 2026-07-01", "Rent --end"}, daysHelp);
    RecurringArguments &edited = edit.setHandler(runRecurringSave, CommandKind::ChangesEntries);
    edit.addOption("RULE", "", "The key or the note of the rule", edited.key, parseNonEmpty).required();
    addRuleOptions(edit, edited, false);
    edit.addFlag("--end", "Create no entries after today", edited.ends);

    const Command catchUp =
        recurring.addCommand("catch-up", "Create all entries that are due", {"--skip"},
                             "The commands list, stats and sync do this too, but not for many entries.");
    catchUp.addFlag("--skip", "Omit the entries if there are many",
                    catchUp.setHandler(runCatchUp, CommandKind::ChangesEntries));
}

} // namespace daybook
