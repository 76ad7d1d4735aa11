// The commands for the schedule, the doses and the stock of a medication.

#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/cli/sharedoptions.h"
#include "app/cli/texttable.h"
#include "app/platform/terminal.h"
#include "models/store/readingquery.h"
#include "models/subjects/medication/dosesetup.h"
#include "models/subjects/medication/dosetext.h"
#include "models/subjects/medication/medication.h"
#include "models/subjects/medication/store/doseeditor.h"
#include "models/subjects/subject.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

struct DoseArguments
{
    QString tracker;
    RangeArguments range;
    SetupTexts answers;
    DateArgument from;
    bool corrects = false;
    DoseCommand::Action action = DoseCommand::Take;
    QString when;
    QString entry;
};

/// The medication that a command names.
struct OpenDrug
{
    std::unique_ptr<EntryStore> store;
    Tracker tracker;
    Present present;

    static Result<OpenDrug> open(const CommandContext &context, const QString &name)
    {
        TRY_ASSIGN(auto store, context.openStore());
        TRY_ASSIGN(const TrackerList trackers, store->trackers());
        TRY_ASSIGN(const Tracker tracker, findTracker(trackers, name));
        if (!traitsOf(tracker).hasPortions)
            return Error{
                ErrorKind::InvalidArgument,
                u"'%1' is not a medication. To create one, run 'daybook-cli tracker add NAME --template medication'."_s
                    .arg(tracker.title())};
        TRY_ASSIGN(const Present present, context.present(*store, tracker));
        return OpenDrug{std::move(store), tracker, present};
    }

    TrackerField field() const { return tracker.visibleFields().constFirst(); }

    Result<std::optional<Stock>> stock() const
    {
        TRY_ASSIGN(const auto reader, RecordReader::open(store->handle()));
        TRY_ASSIGN(const TrackerOverview overview, ReadingQuery(*reader).overview(present.now.instant));
        return medicationStateOf(overview.summaries.value(tracker.id)).value_or(MedicationState()).stock;
    }
};

QJsonValue doseNumberJson(const std::optional<Rational> &number)
{
    return number ? QJsonValue(number->toDouble()) : QJsonValue();
}

QJsonObject doseJson(const Dose &dose)
{
    return {{u"entryId"_s, dose.id.toString()},
            {u"at"_s, dose.at.toString()},
            {u"amount"_s, doseNumberJson(dose.amount)}};
}

/// Adds the schedules and the stock of \p drug to \p json, and returns them as text.
Result<QString> describeSchedules(const OpenDrug &drug, QJsonObject &json)
{
    TextTable table({{u"FROM"_s}, {u"SCHEDULE"_s, TextTable::Layout::Wrapped}});
    QJsonArray schedules;
    for (const DoseSchedule &schedule : doseSchedulesOf(drug.tracker, drug.present.today())) {
        const QString from = schedule.from.toString(Qt::ISODate);
        table.addRow({from, doseScheduleText(schedule, drug.field(), QLocale::c())});
        QJsonArray times;
        for (const QTime time : schedule.times)
            times.append(time.toString(u"HH:mm"));
        schedules.append(QJsonObject{{u"from"_s, from.isEmpty() ? QJsonValue() : from},
                                     {u"dose"_s, doseNumberJson(drug.field().toDisplay(schedule.dose))},
                                     {u"times"_s, times},
                                     {u"days"_s, schedule.daysName()}});
    }
    TRY_ASSIGN(const std::optional<Stock> stock, drug.stock());
    json[u"tracker"] = drug.tracker.name;
    json[u"unit"] = drug.field().unit;
    json[u"schedules"] = schedules;
    json[u"stock"] = QJsonValue();
    if (!stock)
        return table.toString(terminalWidth());
    json[u"stock"] = QJsonObject{{u"tablets"_s, stock->left.toDouble()},
                                 {u"daysLeft"_s, stock->daysLeft ? *stock->daysLeft : QJsonValue()}};
    QStringList parts{tabletsText(*stock, drug.field(), QLocale::c()), daysLeftText(*stock)};
    parts.removeAll(QString());
    return table.toString(terminalWidth()) + u"\nStock: %1\n"_s.arg(parts.join(u", "));
}

/// Adds \p doses to \p json, and returns them as a table.
QString describeDoses(const Doses &doses, const TrackerField &field, QJsonObject &json)
{
    const QLocale locale = QLocale::c();
    TextTable table({{u"DAY"_s}, {u"TIME"_s}, {u"DOSE"_s}});
    QJsonArray array;
    for (const QDate day : doses.listedDays()) {
        const Doses own = doses.on({day, day});
        const QString date = day.toString(Qt::ISODate);
        for (const ScheduledDose &dose : own.scheduled) {
            const QString time = dose.when.time.toString(u"HH:mm");
            table.addRow({date, time, doseStateText(dose, field, doses.today, locale)});
            QJsonObject object = dose.taken ? doseJson(*dose.taken) : QJsonObject();
            object[u"day"] = date;
            object[u"time"] = time;
            object[u"state"] = dose.isSkipped ? u"skipped"_s : u"notRecorded"_s;
            if (dose.taken)
                object[u"state"] = u"taken"_s;
            array.append(object);
        }
        for (const OtherDose &other : own.others) {
            const QString state = other.isExtra ? u"extra"_s : u"unscheduled"_s;
            table.addRow(
                {date, state, takenDoseText(other.dose, day, doseOn(doses.schedules, day), field, locale)});
            QJsonObject object = doseJson(other.dose);
            object[u"day"] = date;
            object[u"state"] = state;
            array.append(object);
        }
    }
    const DoseCounts counts = doses.counts();
    json[u"doses"] = array;
    json[u"counts"] = QJsonObject{{u"taken"_s, counts.taken},
                                  {u"skipped"_s, counts.skipped},
                                  {u"notRecorded"_s, counts.notRecorded},
                                  {u"extra"_s, counts.extra},
                                  {u"unscheduled"_s, counts.unscheduled}};
    QStringList parts{takenText(counts, locale), deviationText(counts)};
    parts.removeAll(QString());
    return table.toString(terminalWidth()) + parts.join(u", ") + u'\n';
}

Result<ExitCode> runDoseList(const CommandContext &context, const DoseArguments &arguments)
{
    constexpr int defaultDays = 14;
    TRY_ASSIGN(const OpenDrug drug, OpenDrug::open(context, arguments.tracker));
    TRY_ASSIGN(DateRange days, arguments.range.days(drug.present));
    days.to = days.to.isValid() ? std::min(days.to, drug.present.today()) : drug.present.today();
    if (days.from.isNull())
        days.from = days.to.addDays(1 - defaultDays);
    if (days.from.daysTo(days.to) >= MedicationState::maxDays)
        return Error{
            ErrorKind::InvalidArgument,
            u"The list covers at most %1 days. Choose a later --from."_s.arg(MedicationState::maxDays)};
    TRY_ASSIGN(const Doses doses, DoseEditor(*drug.store).read(drug.tracker, days));
    QJsonObject json;
    TRY_ASSIGN(const QString schedules, describeSchedules(drug, json));
    const QString table = describeDoses(doses, drug.field(), json);
    return context.console.printResult(json, schedules + u'\n' + table);
}

/// Answers the setup questions of a medication.
Result<ExitCode> runDoseSetup(const CommandContext &context, const DoseArguments &arguments)
{
    TRY_ASSIGN(OpenDrug drug, OpenDrug::open(context, arguments.tracker));
    SetupAnswers answers{arguments.answers};
    answers.corrections[doseitem::from] = arguments.corrects;
    if (!arguments.from.isNull())
        answers.texts[doseitem::from] = arguments.from.days(drug.present).from.toString(Qt::ISODate);
    if (!answers.texts.isEmpty()) {
        drug.tracker.isSetupPending = false;
        const SetupResult result = applySetup(drug.tracker, answers, drug.present.calendar,
                                              drug.present.today(), QLocale::c(), drug.present.now.instant);
        if (result.problem)
            return Error{ErrorKind::InvalidArgument, result.problem->text};
        TRY(drug.store->saveTracker(result.tracker));
        context.notifyDataChanged();
        drug.tracker = result.tracker;
    }
    QJsonObject json;
    TRY_ASSIGN(const QString text, describeSchedules(drug, json));
    return context.console.printResult(json, text);
}

/// Parses a time such as `20:00` or `yesterday 08:00`.
Result<DoseTime> parseDoseTime(const QString &text, const Present &present)
{
    const QString trimmed = text.simplified();
    const QTime time = QTime::fromString(trimmed.section(u' ', -1), u"H:mm");
    if (!time.isValid())
        return expectedError(u"a scheduled time, such as 20:00 or \"yesterday 08:00\""_s, text);
    if (!trimmed.contains(u' '))
        return DoseTime{present.today(), time};
    TRY_ASSIGN(const DateArgument day, DateArgument::parseDay(trimmed.section(u' ', 0, -2)));
    return DoseTime{day.days(present).from, time};
}

/// Returns the stored time of the dose of \p drug that \p typed names, which can lack its seconds.
Result<EntryTime> findDoseTime(const OpenDrug &drug, const EntryTime &typed)
{
    const auto minuteOf = [](const EntryTime &at) {
        return at.toString().left(qsizetype(sizeof "2026-05-01T08:00") - 1);
    };
    TRY_ASSIGN(const auto entries,
               drug.store->entries({.trackerId = drug.tracker.id, .from = typed.date(), .to = typed.date()}));
    const QList<Dose> doses = dosesIn(drug.tracker, entries);
    const auto found =
        std::ranges::find(doses, minuteOf(typed), [&](const Dose &dose) { return minuteOf(dose.at); });
    return found == doses.end() || std::ranges::count(doses, typed, &Dose::at) > 0 ? typed : found->at;
}

Result<ExitCode> runDoseCommand(const CommandContext &context, const DoseArguments &arguments)
{
    TRY_ASSIGN(const OpenDrug drug, OpenDrug::open(context, arguments.tracker));
    DoseCommand command{arguments.action, drug.tracker.id};
    if (command.action != DoseCommand::Assign || arguments.when != u"extra") {
        TRY_ASSIGN(command.when, parseDoseTime(arguments.when, drug.present));
    }
    if (!arguments.entry.isEmpty()) {
        TRY_ASSIGN(const TimeArgument time, TimeArgument::parse(arguments.entry));
        TRY_ASSIGN(command.entry, time.resolve(drug.present));
    }
    if (command.action == DoseCommand::Assign) {
        TRY_ASSIGN(command.entry, findDoseTime(drug, *command.entry));
    }
    TRY_ASSIGN(const QString text, DoseEditor(*drug.store).apply(command, QLocale::c()));
    context.notifyDataChanged();
    return context.console.printResult({{u"tracker"_s, drug.tracker.name}, {u"result"_s, text}},
                                       text + u'\n');
}

void addDoseAnswer(Command command, DoseArguments &arguments, QLatin1StringView item, const char *name,
                   const char *valueName, const char *help)
{
    command.addHandledOption(name, valueName, help, [&arguments, item](const QString &text) -> Result<void> {
        TRY_ASSIGN(arguments.answers[item], parseNonEmpty(text));
        return {};
    });
}

void addDoseSetupCommands(Command dose)
{
    const Command schedule =
        dose.addCommand("schedule", "Show or change the dose, the times and the days",
                        {"Sertraline --dose 50mg --times 08:00,20:00",
                         "Sertraline --dose 100mg --from 2026-05-04", "Methotrexate --times 09:00 --days mon",
                         "Patch --times 08:00 --days 3d", "Ibuprofen --days as-needed"},
                        "A change applies from today, and leaves earlier days as they were.");
    DoseArguments &scheduled = schedule.setHandler(runDoseSetup);
    addTrackerArgument(schedule, scheduled.tracker);
    addDoseAnswer(schedule, scheduled, doseitem::dose, "--dose", "AMOUNT",
                  "The dose with its unit, such as 50mg");
    addDoseAnswer(schedule, scheduled, doseitem::times, "--times", "TIMES",
                  "The times of day, such as 08:00,20:00");
    addDoseAnswer(schedule, scheduled, doseitem::days, "--days", "DAYS",
                  "daily, weekdays such as mon,thu, an interval such as 3d, as-needed or paused");
    addDoseAnswer(schedule, scheduled, doseitem::stock, "--stock", "COUNT",
                  "The number of tablets, if the dose has a new unit");
    const Option from = addDateOption(schedule, "--from", "The first day of the schedule", scheduled.from);
    schedule.addFlag("--correct", "Replace the current schedule, because it was wrong", scheduled.corrects)
        .excludes(from);

    const Command stock =
        dose.addCommand("stock", "Enter the number of tablets that you have now",
                        {"Sertraline 60", "Sertraline 60 --tablet 25mg"},
                        "Each later dose reduces the stock. A hyphen as COUNT stops counting.");
    DoseArguments &stocked = stock.setHandler(runDoseSetup);
    addTrackerArgument(stock, stocked.tracker);
    addDoseAnswer(stock, stocked, doseitem::stock, "COUNT", "", "The number of tablets");
    addDoseAnswer(stock, stocked, doseitem::tablet, "--tablet", "AMOUNT",
                  "The strength of one tablet (default: one dose)");
}

} // namespace

void addDoseCommands(Command parent)
{
    const Command dose = parent.addCommand(
        "dose", "Manage the schedule, the doses and the stock of a medication", {"list Sertraline"},
        "'daybook-cli add' records a dose, and names the time to which it belongs.");
    const Command list = dose.addCommand("list", "List the taken, skipped and missing doses",
                                         {"Sertraline", "Sertraline --period \"last month\""},
                                         "The default is the last 14 days.");
    DoseArguments &listed = list.setHandler(runDoseList);
    addTrackerArgument(list, listed.tracker);
    addRangeOptions(list, listed.range);
    addDoseSetupCommands(dose);

    const auto addAction = [](Command command, DoseCommand::Action action) -> DoseArguments & {
        DoseArguments &arguments = command.setHandler(runDoseCommand, CommandKind::ChangesEntries);
        arguments.action = action;
        addTrackerArgument(command, arguments.tracker);
        if (action == DoseCommand::Assign)
            command.addArgument("TAKEN", "The time of the recorded dose", arguments.entry);
        command.addArgument("SCHEDULED", "The scheduled time, such as 20:00 or \"yesterday 08:00\"",
                            arguments.when);
        return arguments;
    };
    const Command take =
        dose.addCommand("take", "Record the dose for a scheduled time",
                        {"Sertraline 08:00", "Sertraline \"yesterday 20:00\" --at \"yesterday 21:30\""});
    take.addOption("--at", "TIME", "When you took it (default: now)",
                   addAction(take, DoseCommand::Take).entry, parseNonEmpty);
    addAction(dose.addCommand("skip", "Mark a scheduled dose as skipped, and remove its entry",
                              {"Sertraline 20:00"}),
              DoseCommand::Skip);
    addAction(dose.addCommand("clear", "Remove the skip or the entry of a scheduled dose",
                              {"Sertraline \"yesterday 08:00\""}),
              DoseCommand::Clear);
    addAction(dose.addCommand("assign", "Count a recorded dose for another time, or as extra",
                              {"Sertraline 15:00 08:00", "Sertraline \"yesterday 15:00\" extra"}),
              DoseCommand::Assign);
}

} // namespace daybook
