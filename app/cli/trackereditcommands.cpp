#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/cli/sharedoptions.h"
#include "app/cli/trackeroptions.h"
#include "models/subjects/money/labelbudget.h"
#include "models/subjects/subject.h"
#include "models/tracker/calculator.h"
#include "models/tracker/editing/unitcorrection.h"
#include "models/tracker/trackerrecord.h"
#include "sync/internal/textsearch.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr const char *definitionHelp =
    R"(FIELD is NAME[:UNIT[:FORMAT]]. FORMAT is auto, 0 to 3 decimals, duration, check,
rating5, or rating=Low,Medium,High. A new UNIT converts the display only.
KIND is measurement, amount, daily-total or meter, and for a field also
net-meter, which can run backward, or income.
RANGE is [NAME=]MIN..MAX. Either limit can be empty, and NAME defaults to the
first field. GOAL is 75 to start today, or 75,2026-01-01 to start on that day.
FORMULA is NAME[:UNIT[:DECIMALS]]=TEXT, such as 'BMI::1=Weight/Height^2'.
TIMES is 07:30, 07:30,20:00,mon,thu for certain days, or 07:30,15 for a day of
the month. An empty RANGE, AMOUNT, GOAL, TEXT, VALUE or TIMES removes the
setting.)";

Error invalidDefinition(const QString &detail) { return {ErrorKind::InvalidArgument, detail}; }

/// Returns the field of \p tracker that is called \p name, or null. A visible field takes precedence.
TrackerField *findField(Tracker &tracker, const QString &name)
{
    TrackerField *match = nullptr;
    for (TrackerField &field : tracker.fields) {
        if ((foldCase(tracker.uniqueNameOf(field)) == foldCase(name) ||
             (field.key == name && name.contains(randomKeySeparator))) &&
            (!match || match->isHidden))
            match = &field;
    }
    return match;
}

/// An empty \p name means the first visible field.
Result<TrackerField *> findVisibleField(Tracker &tracker, const QString &name)
{
    if (const auto first = std::ranges::find(tracker.fields, false, &TrackerField::isHidden);
        name.isEmpty() && first != tracker.fields.end())
        return &*first;
    if (TrackerField *field = findField(tracker, name); field && !field->isHidden)
        return field;
    QStringList names;
    for (const TrackerField &field : tracker.visibleFields())
        names += tracker.uniqueNameOf(field);
    return invalidDefinition(
        u"The tracker has no field '%1'. Use one of these: %2."_s.arg(name, names.join(", "_L1)));
}

Result<void> applyFieldOptions(Tracker &tracker, const TrackerOptions &options)
{
    for (const auto &[name, newName] : options.renamedFields) {
        TRY_ASSIGN(TrackerField *const field, findVisibleField(tracker, name));
        if (const TrackerField *other = findField(tracker, newName);
            other && other != field && !other->isHidden)
            return invalidDefinition(
                u"The tracker already has a field '%1'. Choose another name."_s.arg(newName));
        field->name = newName;
    }
    for (const QString &name : options.removedFields) {
        TRY_ASSIGN(TrackerField *const field, findVisibleField(tracker, name));
        field->isHidden = true;
    }
    for (const TrackerOptions::Field &option : options.fields) {
        if (!findField(tracker, option.name))
            tracker.addField({.key = {}, .name = option.name});
        TrackerField *field = findField(tracker, option.name);
        field->isHidden = false;
        const QString oldUnit = field->displayUnit();
        field->unit = option.unit.value_or(field->unit);
        if (option.format)
            field->setFormat(*option.format);
        // The settings follow the new unit. If entries have the old one, checkEntryUnits() rejects the edit.
        if (!field->accepts(oldUnit) && !options.keepsEntries)
            TRY((UnitCorrection{field->key, oldUnit, field->displayUnit()}.applyTo(tracker)));
        // The income of a new tracker has the currency of its spending.
        const TrackerField changed = *findField(tracker, option.name);
        for (TrackerField &income : tracker.fields) {
            if (!tracker.stored.exists() && income.isIncome && income.unit == oldUnit &&
                changed.spendingSign != 0)
                income.unit = changed.unit;
        }
    }
    for (const auto &[name, kind] : options.fieldKinds) {
        TRY_ASSIGN(TrackerField *const field, findVisibleField(tracker, name));
        field->isIncome = kind == "income"_L1;
        field->canRunBackward = kind == "net-meter"_L1;
        field->aggregation =
            trackerKindFromName(kind).value_or(field->isIncome ? TrackerKind::Amount : TrackerKind::Meter);
    }
    if (options.spendingSign && std::ranges::none_of(tracker.fields, isCurrency, &TrackerField::unit))
        return invalidDefinition(
            u"--spending needs a field with a currency. Set the unit, as in --field Amount:EUR."_s);
    for (TrackerField &field : tracker.fields) {
        if (isCurrency(field.unit))
            field.spendingSign = options.spendingSign.value_or(field.spendingSign);
    }
    return {};
}

/// Parses \p text as a value of \p field. Empty text yields no value.
Result<std::optional<Quantity>> parseOptionalValue(const TrackerField &field, const QString &text)
{
    if (text.isEmpty())
        return std::optional<Quantity>();
    TRY_ASSIGN(const Quantity value, parseValueArgument(field, text));
    return std::optional(value);
}

Result<void> applyFormulas(Tracker &tracker, const TrackerOptions &options, const Present &present)
{
    for (const QString &formula : options.formulas) {
        TRY_ASSIGN(const TrackerOptions::Field option, parseField(formula.section(u'=', 0, 0)));
        if (const TrackerField *stored = findField(tracker, option.name); stored && !stored->isHidden)
            return invalidDefinition(
                u"The tracker already has a field '%1'. Choose another name."_s.arg(option.name));
        QList<CalculatedField> &fields = tracker.calculatedFields;
        auto field = std::ranges::find(fields, foldCase(option.name),
                                       [](const CalculatedField &other) { return foldCase(other.name); });
        if (field == fields.end())
            field = fields.insert(fields.cend(), {uniqueKey(u"formula"_s, systemRandom()), option.name});
        field->unit = option.unit.value_or(field->unit);
        if (option.format)
            field->decimals = option.format->toInt();
        const QString text = formula.section(u'=', 1).trimmed();
        if (text.isEmpty()) {
            fields.removeAt(field - fields.begin());
            continue;
        }
        const CalculatedField before = *field;
        TRY(Calculator::setFormula(tracker, before.key, text, QLocale::c(),
                                   options.constantStart.days(present).from, traitsOf(tracker).heightKey));
        const bool changesConstant =
            !before.constants.isEmpty() && tracker.calculatedField(before.key)->constants != before.constants;
        if (changesConstant && options.constantStart.isNull() && !options.correctsConstants)
            return invalidDefinition(
                u"'%1' has a value already. Add --from DATE if it has changed, or --correct if it was wrong."_s
                    .arg(before.name));
    }
    for (const CalculatedField &field : std::as_const(tracker.calculatedFields)) {
        if (const QString problem = Calculator(tracker, field.key).problem(); !problem.isEmpty())
            return invalidDefinition(problem + " Use --formula."_L1);
    }
    return {};
}

Result<void> applyHeight(Tracker &tracker, const TrackerOptions &options, const Present &present, QDate today)
{
    const QString height = traitsOf(tracker).heightKey;
    if (height.isEmpty())
        return invalidDefinition(u"Only a tracker of weight has a height. Omit --height."_s);
    SetupAnswers answers{{{height, options.height}}, {height}};
    if (options.correctsConstants || !options.constantStart.isNull())
        answers.corrections[height] = options.correctsConstants;
    const QDate start = options.constantStart.isNull() ? today : options.constantStart.days(present).from;
    const SetupResult result = applySetup(tracker, answers, Calendar(), start, QLocale::c());
    if (result.problem && result.problem->kind == SetupProblem::ReplacesPast)
        return invalidDefinition(
            u"The tracker has a height already. Add --from DATE if it has changed, or --correct if it was wrong."_s);
    if (result.problem)
        return invalidDefinition(result.problem->text);
    tracker = result.tracker;
    return {};
}

Result<void> applyGoal(Tracker &tracker, const QString &text, const Present &present, QDate today)
{
    TRY_ASSIGN(TrackerField *const field, findVisibleField(tracker, {}));
    if (!isAveraged(tracker.aggregationOf(*field)))
        return invalidDefinition(
            u"Only a measurement has such a goal. For a total, use --target with a minimum."_s);
    TRY_ASSIGN(const auto value, parseOptionalValue(*field, text.section(u',', 0, 0)));
    const bool hasStart = text.contains(u',');
    QDate start = today;
    if (hasStart) {
        TRY_ASSIGN(const DateArgument date, DateArgument::parse(text.section(u',', 1)));
        start = date.days(present).from;
    }
    if (const auto current = field->goal(); hasStart && current && current->value == value)
        field->goals.removeLast(); // Only the start of the current goal changes.
    field->setGoal(value, start);
    return {};
}

/// Returns \p tracker with the members that \p options sets. EntryStore::saveTracker() validates the result.
Result<Tracker> withTrackerOptions(Tracker tracker, const TrackerOptions &options, const Present &present,
                                   QDate today)
{
    TRY(applyFieldOptions(tracker, options));
    for (const TrackerOptions::Target &target : options.targets) {
        TRY_ASSIGN(TrackerField *const field, findVisibleField(tracker, target.field));
        TrackerField total = *field; // The target of a check mark is a number of days.
        if (total.type == FieldType::CheckMark)
            total.type = FieldType::Number;
        TRY_ASSIGN(field->minimum, parseOptionalValue(total, target.minimum));
        TRY_ASSIGN(field->maximum, parseOptionalValue(total, target.maximum));
    }
    if (options.defaultValue) {
        TRY_ASSIGN(tracker.defaultValue, parseOptionalValue(tracker.fields.first(), *options.defaultValue));
    }
    tracker.kind = options.kind.value_or(tracker.kind);
    tracker.targetPeriod = options.targetPeriod.value_or(tracker.targetPeriod);
    tracker.color = options.color.value_or(tracker.color);
    tracker.reminder = options.reminder.value_or(tracker.reminder);
    tracker.targetDays = options.days.value_or(tracker.targetDays);
    tracker.monthStartDay = options.monthStartDay.value_or(tracker.monthStartDay);
    tracker.group = options.group.value_or(tracker.group);
    if (options.goal)
        TRY(applyGoal(tracker, *options.goal, present, today));
    if (!options.height.isEmpty())
        TRY(applyHeight(tracker, options, present, today));
    TRY(applyFormulas(tracker, options, present));
    return tracker;
}

Result<void> applyLabelBudgets(Tracker &tracker, const TrackerOptions &options, QDate start)
{
    for (const auto &[label, amount] : options.labelBudgets) {
        TRY_ASSIGN(const TrackerField *const field, findVisibleField(tracker, {}));
        TRY_ASSIGN(const auto limit, parseOptionalValue(*field, amount));
        TRY(setLabelBudget(tracker, label, limit, start));
    }
    return {};
}

/// Fails if \p changed cannot convert entries that \p original can.
Result<void> checkEntryUnits(const EntryStore &store, const Tracker &original, const Tracker &changed)
{
    for (const TrackerField &field : changed.fields) {
        const TrackerField *old = original.field(field.key);
        if (!old || field.accepts(old->displayUnit()))
            continue;
        TRY_ASSIGN(const auto counts, store.unitCounts(original.id, field.key));
        qint64 leftOut = 0;
        for (const auto &[unit, count] : counts.asKeyValueRange()) {
            if (old->accepts(unit) && !field.accepts(unit))
                leftOut += count;
        }
        if (leftOut > 0)
            return Error{
                ErrorKind::InvalidArgument,
                u"The values of '%1' in %2 cannot be converted to the new unit. If the numbers were meant in "
                u"that unit, run "
                "'daybook-cli tracker correct-unit'. To keep their unit and leave them out of all figures, add --keep-entries."_s
                    .arg(field.name, formatEntryCount(leftOut)),
                u"UNIT_QUESTION"_s};
    }
    return {};
}

/// Saves \p tracker, which can be new, with the members that \p options sets.
Result<void> saveWithOptions(const CommandContext &context, EntryStore &store, const Tracker &tracker,
                             const TrackerOptions &options)
{
    TRY_ASSIGN(const Present present, context.present(store, tracker));
    const Calendar calendar(present.calendar.settings());
    TRY_ASSIGN(const QDate today, store.today());
    TRY_ASSIGN(Tracker changed, withTrackerOptions(tracker, options, present, today));
    std::optional<QDate> targetStart;
    if (options.targetStart)
        targetStart = options.targetStart->days(present).from;
    TRY(applyLabelBudgets(changed, options,
                          targetStart.value_or(labelBudgetStart(changed, calendar, today))));
    if (!options.keepsEntries)
        TRY(checkEntryUnits(store, tracker, changed));
    return store.saveTracker(changed,
                             targetStart.value_or(defaultTargetStart(tracker, changed, calendar, today)));
}

Result<ExitCode> runTrackerAdd(const CommandContext &context, const TrackerOptions &options)
{
    const bool isNamedByTemplate = options.name.isEmpty() && options.templateDefinition;
    const QString name = isNamedByTemplate ? options.templateDefinition->name : options.name.trimmed();
    if (name.isEmpty())
        return invalidDefinition(u"The name is required. Run 'daybook-cli tracker add --help' for usage."_s);
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    if (const auto existing = trackers.named(name); !existing.isEmpty())
        return Error{ErrorKind::InvalidArgument,
                     u"The tracker '%1' already exists. Run 'daybook-cli tracker edit' to change it."_s.arg(
                         existing.first().name),
                     duplicateTrackerName};
    Tracker definition = options.templateDefinition.value_or(Tracker{.fields = defaultTracker().fields});
    definition.name = name;
    if (!options.templateDefinition && !options.fields.isEmpty())
        definition.fields.clear();
    const Tracker tracker = newTracker(definition, context.clock.now());
    TRY(saveWithOptions(context, *store, tracker, options));
    TRY_ASSIGN(const ExitCode code, reportTracker(context, *store, tracker.id));
    context.console.printHint(u"Added the tracker. To record an entry, run: daybook-cli add %1 %2"_s.arg(
        shellQuoted(name), traitsOf(tracker).isMainlyNote ? "--note TEXT"_L1 : "VALUE"_L1));
    return code;
}

Result<ExitCode> runTrackerEdit(const CommandContext &context, const TrackerOptions &options)
{
    return changeTracker(context, options.name, [&](EntryStore &store, const Tracker &tracker) {
        return saveWithOptions(context, store, tracker, options);
    });
}

} // namespace

void addTrackerAddCommand(Command parent)
{
    const Command command = parent.addCommand(
        "add", "Add a tracker",
        {"Weight --template weight --goal 72", "Fuel --kind amount --field Cost:EUR:2 --field Volume:l"},
        definitionHelp);
    addNewTrackerOptions(command, command.setHandler(runTrackerAdd));
}

void addTrackerEditCommand(Command parent)
{
    const Command command = parent.addCommand(
        "edit", "Change a tracker",
        {"Expenses --target ..800 --per month", "Weight --rename-field Value=Weight --field Weight:kg:1"},
        definitionHelp);
    addEditedTrackerOptions(command, command.setHandler(runTrackerEdit));
}

} // namespace daybook
