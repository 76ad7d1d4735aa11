#include "app/cli/commands.h"
#include "app/cli/entrytext.h"
#include "app/cli/formatting.h"
#include "app/cli/sharedoptions.h"
#include "app/cli/trackerformat.h"
#include "app/profile/sampledata.h"
#include "models/store/bulkeditor.h"
#include "models/store/importedcopies.h"
#include "models/subjects/money/labelbudget.h"
#include "models/subjects/subject.h"
#include "models/tracker/calculator.h"
#include "models/tracker/trackerrecord.h"
#include "sync/internal/text.h"
#include "sync/internal/textsearch.h"

#include <QRegularExpression>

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

/// The arguments of `tracker add` and `tracker edit`. An empty member leaves the tracker unchanged.
///
/// Values are kept as text, because their syntax depends on the format of their field.
struct TrackerOptions
{

    /// Adds a field, or changes the field with the same name.
    struct Field
    {
        QString name;
        std::optional<QString> unit = {};
        std::optional<QString> format = {};
    };

    struct Target
    {
        QString field;   ///< empty for the primary field
        QString minimum; ///< empty if there is no such limit
        QString maximum;
    };

    QString name;
    std::optional<Tracker> templateDefinition;
    std::optional<TrackerKind> kind;
    QList<Field> fields;
    QList<std::pair<QString, QString>> renamedFields; ///< the current and the new name
    QStringList removedFields;
    QList<std::pair<QString, QString>> fieldKinds; ///< the name of a field, and its kind
    std::optional<int> spendingSign;
    bool keepsEntries = false; ///< in a unit that their field no longer accepts
    QList<Target> targets;
    QList<std::pair<QString, QString>> labelBudgets; ///< a label, and its budget or empty text
    std::optional<DateArgument> targetStart;         ///< a null date means for all time
    std::optional<PeriodUnit> targetPeriod;
    std::optional<QString> defaultValue;             ///< empty text removes the default value
    std::optional<std::optional<Reminder>> reminder; ///< an empty inner value removes the reminder
    std::optional<QString> color;
    std::optional<QString> goal;
    std::optional<Schedule> days;
    std::optional<int> monthStartDay;
    std::optional<QString> group;
    QStringList formulas;
    QString height;
    DateArgument constantStart;
    bool correctsConstants = false;
};

QStringList templateIds()
{
    QStringList ids;
    for (const TrackerTemplate &candidate : trackerTemplates())
        ids += candidate.id;
    return ids;
}

Result<Tracker> parseTemplate(const QString &text)
{
    if (const auto tracker = templateTracker(text))
        return *tracker;
    return expectedError(u"one of "_s + templateIds().join(", "_L1), text);
}

Result<TrackerOptions::Field> parseField(const QString &text)
{
    const QStringList parts = text.split(u':');
    TrackerOptions::Field field{parts[0].trimmed()};
    if (field.name.isEmpty() || parts.size() > 3)
        return expectedError(u"NAME[:UNIT[:FORMAT]], such as Weight:kg:1"_s, text);
    if (parts.size() > 1) {
        TRY_ASSIGN(field.unit, parseUnit(parts[1]));
    }
    if (parts.size() > 2)
        field.format = parts[2];
    if (field.format && !TrackerField().setFormat(*field.format))
        return expectedError(
            u"the format auto, 0 to 3, duration, check, rating2 to rating10, or rating=WORD,WORD"_s,
            *field.format);
    return field;
}

Result<std::pair<QString, QString>> parseRenaming(const QString &text)
{
    if (const QString newName = text.section(u'=', 1).trimmed(); !newName.isEmpty())
        return std::pair(text.section(u'=', 0, 0), newName);
    return expectedError(u"the current and the new name, such as Value=Weight"_s, text);
}

Result<std::pair<QString, QString>> parseFieldKind(const QString &text)
{
    if (const QString kind = text.section(u'=', -1);
        trackerKindFromName(kind) || kind == "net-meter"_L1 || kind == "income"_L1)
        return std::pair(text.section(u'=', 0, -2), kind);
    return expectedError(u"a field and a kind, such as Odometer=meter"_s, text);
}

Result<DateArgument> parseTargetStart(const QString &text)
{
    return text == "always"_L1 ? DateArgument() : DateArgument::parse(text);
}

Result<TrackerOptions::Target> parseTarget(const QString &text)
{
    const QString range = text.section(u'=', -1);
    const QStringList limits = range.split(".."_L1);
    if (!range.isEmpty() && limits.size() != 2)
        return expectedError(u"a range such as 60..80, ..80 or Pulse=60.."_s, text);
    return TrackerOptions::Target{text.section(u'=', 0, -2), limits.value(0), limits.value(1)};
}

Result<std::pair<QString, QString>> parseLabelBudget(const QString &text)
{
    if (const QString label = text.section(u'=', 0, -2).trimmed(); text.contains(u'=') && !label.isEmpty())
        return std::pair(label, text.section(u'=', -1));
    return expectedError(u"a label and an amount, such as Food=300"_s, text);
}

/// Accepts the English name of a day, or its first three or more letters.
Result<Qt::DayOfWeek> parseWeekday(const QString &text)
{
    for (int day = Qt::Monday; day <= Qt::Sunday; ++day) {
        if (text.size() >= 3 && weekdayName(day).startsWith(text, Qt::CaseInsensitive))
            return Qt::DayOfWeek(day);
    }
    return expectedError(u"a day such as monday or mon"_s, text);
}

Result<std::optional<Reminder>> parseReminder(const QString &text)
{
    if (text.isEmpty())
        return std::optional<Reminder>();
    QStringList parts = text.split(u',');
    Reminder reminder;
    while (!parts.isEmpty() && QTime::fromString(parts.first(), u"H:mm").isValid())
        reminder.times += QTime::fromString(parts.takeFirst(), u"H:mm");
    std::ranges::sort(reminder.times);
    const auto days = parts.isEmpty() ? Schedule() : Schedule::fromString(parts.join(u','));
    if (reminder.times.isEmpty() || reminder.times.size() > maximumReminderTimes || !days ||
        days->interval > 1)
        return expectedError(u"times and optional days, such as 07:30 or 07:30,20:00,mon,thu"_s, text);
    reminder.days = *days;
    return std::optional(reminder);
}

Result<Schedule> parseWeekdays(const QString &text)
{
    if (const auto days = Schedule::fromString(text); days && !days->isMonthly() && days->interval == 1)
        return *days;
    return expectedError(u"daily, or weekdays such as mon,wed,fri"_s, text);
}

Result<int> parseDayOfMonth(const QString &text)
{
    if (const int day = text.toInt(); day >= 1 && day <= 31)
        return day;
    return expectedError(u"a day from 1 to 31"_s, text);
}

Result<QString> parseColor(const QString &text)
{
    static const QRegularExpression colorPattern(u"^#[0-9a-fA-F]{6}$"_s);
    if (colorPattern.match(text).hasMatch())
        return text.toLower();
    return expectedError(u"a color such as #2a78d6"_s, text);
}

void addDefinitionOptions(Command command, TrackerOptions &options)
{
    command.addChoiceOption("--kind", "KIND", "Kind", options.kind,
                            Choices<TrackerKind>{{"measurement", TrackerKind::Measurement},
                                                 {"amount", TrackerKind::Amount},
                                                 {"daily-total", TrackerKind::DailyTotal},
                                                 {"meter", TrackerKind::Meter}});
    command.addListOption("--field", "FIELD", "Add or change a field", options.fields, parseField);
    command.addListOption("--field-kind", "NAME=KIND", "Set the kind of one field", options.fieldKinds,
                          parseFieldKind);
    command.addChoiceOption("--spending", "SIGN", "The sign of money spent", options.spendingSign,
                            Choices<int>{{"positive", 1}, {"negative", -1}});
    command.addListOption("--target", "RANGE", "Set the target of a field", options.targets, parseTarget);
    command.addListOption("--budget", "LABEL=AMOUNT", "Set the budget of a label", options.labelBudgets,
                          parseLabelBudget);
    command.addOption("--target-from", "DATE", "The first day of the target, or always", options.targetStart,
                      parseTargetStart);
    command.addChoiceOption("--per", "PERIOD", "The period of a total's target", options.targetPeriod,
                            Choices<PeriodUnit>{{"day", PeriodUnit::Day},
                                                {"week", PeriodUnit::Week},
                                                {"month", PeriodUnit::Month}});
    command.addOption("--default", "VALUE", "The value for 'add' without a value", options.defaultValue);
    command.addOption("--reminder", "TIMES", "Remind in the desktop application", options.reminder,
                      parseReminder);
    command.addOption("--color", "COLOR", "The color, such as '#2a78d6'", options.color, parseColor);
    command.addOption("--height", "HEIGHT", "The height for the BMI, such as 175 or 1.75", options.height,
                      parseText);
    command.addOption("--goal", "GOAL", "The value toward which a measurement should move", options.goal);
    command.addOption("--days", "DAYS", "The weekdays of a daily target, such as mon,fri", options.days,
                      parseWeekdays);
    command.addOption("--month-start", "DAY", "The first day of a month, such as payday",
                      options.monthStartDay, parseDayOfMonth);
    command.addListOption("--formula", "FORMULA", "Set a calculated field", options.formulas, parseText);
    command.addOption("--group", "TEXT", "The heading in the sidebar", options.group);
}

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

/// Notifies the desktop application of a change, and prints the tracker \p id as it is stored now.
Result<ExitCode> reportTracker(const CommandContext &context, const EntryStore &store, const RecordId &id)
{
    context.notifyDataChanged();
    TRY_ASSIGN(const TrackerList trackers, store.trackers());
    const Tracker tracker = trackers.forId(id);
    context.console.printResult(toJson(tracker), toText(tracker));
    return ExitCode::Success;
}

/// Calls \p change for the tracker \p name, and prints the result.
Result<ExitCode> changeTracker(const CommandContext &context, const QString &name,
                               const std::function<Result<void>(EntryStore &, const Tracker &)> &change)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const Tracker tracker, findTracker(trackers, name));
    TRY(change(*store, tracker));
    return reportTracker(context, *store, tracker.id);
}

Result<qint64> countEntries(const EntryStore &store, const Tracker &tracker)
{
    TRY_ASSIGN(const auto ids, store.entryIds({.trackerId = tracker.id}));
    return ids.size();
}

ExitCode reportSampleData(Console &console, qint64 trackerCount, qint64 entryCount)
{
    QString text = u"The sample data was added before. Nothing was changed.\n"_s;
    if (trackerCount > 0)
        text = u"Added %1 sample trackers and %2.\n"_s.arg(trackerCount).arg(formatEntryCount(entryCount));
    console.printResult({{u"trackers"_s, trackerCount}, {u"entries"_s, entryCount}}, text);
    return ExitCode::Success;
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

void addTrackerAddCommand(Command parent)
{
    const Command command = parent.addCommand(
        "add", "Add a tracker",
        {"Weight --template weight --goal 72", "Fuel --kind amount --field Cost:EUR:2 --field Volume:l"},
        definitionHelp);
    TrackerOptions &options = command.setHandler(runTrackerAdd);
    command.addOption("NAME", "", "The name (default: that of the template)", options.name, parseNonEmpty);
    command
        .addOption("--template", "ID",
                   "weight, blood-pressure, glucose, sleep, medication,\n"
                   "habit, count, avoid, mood, journal, money,\n"
                   "electricity, gas, water or car",
                   options.templateDefinition, parseTemplate)
        .offers(templateIds());
    addDefinitionOptions(command, options);
}

Result<ExitCode> runTrackerList(const CommandContext &context)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    QJsonArray array;
    QString text;
    for (const Tracker &tracker : trackers.ordered()) {
        array.append(toJson(tracker));
        text += toText(tracker);
    }
    context.console.printResult({{u"trackers"_s, array}}, text);
    return ExitCode::Success;
}

Result<ExitCode> runTrackerEdit(const CommandContext &context, const TrackerOptions &options)
{
    return changeTracker(context, options.name, [&](EntryStore &store, const Tracker &tracker) {
        return saveWithOptions(context, store, tracker, options);
    });
}

void addTrackerEditCommand(Command parent)
{
    const Command command = parent.addCommand(
        "edit", "Change a tracker",
        {"Expenses --target ..800 --per month", "Weight --rename-field Value=Weight --field Weight:kg:1"},
        definitionHelp);
    TrackerOptions &options = command.setHandler(runTrackerEdit);
    addTrackerArgument(command, options.name);
    addDefinitionOptions(command, options);
    command.addListOption("--rename-field", "OLD=NEW", "Rename a field", options.renamedFields,
                          parseRenaming);
    const Option from = addDateOption(
        command, "--from", "The first day of a changed constant, such as a height", options.constantStart);
    command.addFlag("--correct", "Replace the latest value of a constant instead", options.correctsConstants)
        .excludes(from);
    command.addFlag("--keep-entries", "Keep values that the new unit cannot convert", options.keepsEntries);
    command.addListOption("--remove-field", "NAME", "Hide a field and keep its values", options.removedFields,
                          parseText);
}

struct TrackerNames
{
    QString name;
    QString otherName; ///< the new name, or the target of a merge
    QStringList fieldAssignments;
    std::optional<bool> removesDuplicates;
    MergeAnswers answers;
};

Result<ExitCode> runTrackerRename(const CommandContext &context, const TrackerNames &arguments)
{
    return changeTracker(context, arguments.name, [&arguments](EntryStore &store, Tracker tracker) {
        tracker.name = arguments.otherName.trimmed();
        return store.saveTracker(tracker);
    });
}

void addTrackerRenameCommand(Command parent)
{
    const Command command = parent.addCommand("rename", "Rename a tracker", {"\"Weight (kg)\" Weight"});
    TrackerNames &arguments = command.setHandler(runTrackerRename);
    addTrackerArgument(command, arguments.name);
    command.addOption("NEW-NAME", "", "The new name", arguments.otherName, parseNonEmpty).required();
}

Result<ExitCode> runTrackerArchive(const CommandContext &context, const QString &name)
{
    return changeTracker(context, name, &EntryStore::archiveTracker);
}

Result<ExitCode> runTrackerUnarchive(const CommandContext &context, const QString &name)
{
    return changeTracker(context, name, &EntryStore::restoreTracker);
}

void addTrackerArchiveCommands(Command parent)
{
    const Command archive =
        parent.addCommand("archive", "Archive a tracker and keep its entries", {"Weight"});
    addTrackerArgument(archive, archive.setHandler(runTrackerArchive));
    const Command unarchive =
        parent.addCommand("unarchive", "Make an archived tracker active again", {"Weight"});
    addTrackerArgument(unarchive, unarchive.setHandler(runTrackerUnarchive));
}

/// Prints the questions that \p answers leaves open, and fails if there are any.
Result<void> checkMergeAnswers(Console &console, const TrackerMapping &mapping, const MergeAnswers &answers)
{
    const TrackerMerge merge = TrackerMerge::of(mapping, answers, QLocale::c());
    if (merge.openQuestions.isEmpty())
        return {};
    QJsonArray questions;
    QString text;
    for (const MergeQuestion &question : merge.openQuestions) {
        questions.append(QJsonObject{{u"key"_s, question.key},
                                     {u"subject"_s, question.subject},
                                     {u"target"_s, question.targetText},
                                     {u"source"_s, question.sourceText},
                                     {u"allowsBoth"_s, question.allowsBoth}});
        const QString key = toSingleLine(question.key);
        text += u"%1\n  --keep %2=target  %3\n  --keep %2=source  %4\n"_s.arg(
            toSingleLine(question.subject), key, toSingleLine(question.targetText),
            toSingleLine(question.sourceText));
        if (question.allowsBoth)
            text += u"  --keep %1=both\n"_s.arg(key);
    }
    console.printResult({{u"questions"_s, questions}}, text);
    return Error{
        ErrorKind::InvalidArgument,
        u"The settings of the trackers differ. Nothing was merged. Add one --keep option for each listed setting."_s,
        u"MERGE_QUESTION"_s};
}

Result<ExitCode> runTrackerMerge(const CommandContext &context, const TrackerNames &arguments)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const Tracker source, findTracker(trackers, arguments.name));
    TRY_ASSIGN(const Tracker target, findTracker(trackers, arguments.otherName));
    TRY_ASSIGN(const qint64 count, countEntries(*store, source));
    TRY_ASSIGN(const TrackerMapping mapping,
               confirmMapping(TrackerMapping::propose(source, target), arguments.fieldAssignments));
    TRY(checkMergeAnswers(context.console, mapping, arguments.answers));
    QList<RecordId> duplicates;
    if (arguments.removesDuplicates.value_or(true)) {
        TRY_ASSIGN(duplicates, findDuplicates(*store, mapping));
    }
    if (!duplicates.isEmpty() && !arguments.removesDuplicates) {
        constexpr qsizetype maxExamples = 20;
        TRY_ASSIGN(const auto examples, readEntries(*store, duplicates.mid(0, maxExamples)));
        QList<EntryRow> rows;
        for (const Entry &entry : examples)
            rows.append({shortId(entry.id), entry.fields});
        context.console.printDiagnostic(entryTable(rows, trackers, u"ID"_s, {}, true));
        return Error{
            ErrorKind::InvalidArgument,
            u"Both trackers have %1 with the same content. Nothing was merged. Add --duplicates "
            u"remove "
            u"to keep one copy of each, or add --duplicates keep."_s.arg(formatEntryCount(duplicates.size())),
            u"MERGE_QUESTION"_s};
    }
    const auto merged = BulkEditor(*store).mergeTracker(mapping, arguments.answers, duplicates);
    context.notifyDataChanged(); // A failed merge may have moved some entries.
    TRY(merged);
    for (const QString &warning : removedFieldWarnings(mapping))
        context.console.printWarning(warning);
    TRY(warnAboutUnlikelyEntries(context, *store, target.id));
    TRY_ASSIGN(const qint64 remaining, countEntries(*store, source));
    if (remaining > 0)
        context.console.printWarning(
            u"%1 did not fit the fields of the target. Sync, and then merge again."_s.arg(
                formatEntryCount(remaining)));
    QString fields;
    for (const TrackerField &from : source.visibleFields()) {
        const TrackerField *to = target.field(mapping.keys.value(from.key));
        const QString targetTitle = to ? to->title() : u"a new field"_s;
        fields += toSingleLine(u"  %1 -> %2"_s.arg(from.title(), targetTitle)) + u'\n';
    }
    if (const QStringList added = TrackerMerge::of(mapping).addedFormulas; !added.isEmpty())
        fields += toSingleLine(u"Added calculated fields: %1"_s.arg(added.join(", "_L1))) + u'\n';
    if (!duplicates.isEmpty())
        fields += u"Removed duplicates: %1\n"_s.arg(duplicates.size());
    context.console.printResult({{u"moved"_s, count - remaining}, {u"duplicates"_s, duplicates.size()}},
                                u"Moved %1 from %2 to %3.\n"_s.arg(formatEntryCount(count - remaining),
                                                                   toSingleLine(source.title()),
                                                                   toSingleLine(target.title())) +
                                    fields);
    return ExitCode::Success;
}

void addTrackerMergeCommand(Command parent)
{
    const Command command =
        parent.addCommand("merge", "Move all entries and settings to another tracker", {"Wieght Weight"},
                          "Fields are matched by name, and units are converted. Later entries for TRACKER\n"
                          "go to TARGET-TRACKER. If both trackers have the same name, give their ids.");
    TrackerNames &arguments = command.setHandler(runTrackerMerge, CommandKind::ChangesEntries);
    addTrackerArgument(command, arguments.name);
    command.addOption("TARGET-TRACKER", "", "The tracker that remains", arguments.otherName, parseNonEmpty)
        .required();
    addMapOption(command, arguments.fieldAssignments);
    command.addHandledOption("--keep", "KEY=SIDE", "Keep a setting of the target, the source or both",
                             [&arguments](const QString &text) -> Result<void> {
                                 const Choices<MergeAnswer> sides{{"target", MergeAnswer::Target},
                                                                  {"source", MergeAnswer::Source},
                                                                  {"both", MergeAnswer::Both}};
                                 TRY_ASSIGN(arguments.answers[text.section(u'=', 0, -2)],
                                            parseChoice(sides, text.section(u'=', -1)));
                                 return {};
                             });
    command.addChoiceOption("--duplicates", "ACTION", "For entries that both have",
                            arguments.removesDuplicates, Choices<bool>{{"remove", true}, {"keep", false}});
}

struct CombineArguments
{
    QString name;
    QString field;
    QString targetField;
};

Result<ExitCode> runCombineFields(const CommandContext &context, const CombineArguments &arguments)
{
    const auto combine = [&arguments](EntryStore &store, const Tracker &tracker) -> Result<void> {
        TRY_ASSIGN(const QString fromKey, findFieldKey(tracker, arguments.field));
        TRY_ASSIGN(const QString toKey, findFieldKey(tracker, arguments.targetField));
        return BulkEditor(store).combineFields(tracker, fromKey, toKey);
    };
    return changeTracker(context, arguments.name, combine);
}

void addCombineFieldsCommand(Command parent)
{
    const Command command = parent.addCommand("combine-fields", "Move the values of a field to another field",
                                              {"Body \"Fat (2)\" Fat"});
    CombineArguments &arguments = command.setHandler(runCombineFields, CommandKind::ChangesEntries);
    addTrackerArgument(command, arguments.name);
    command.addOption("FIELD", "", "The field to remove", arguments.field).required();
    command.addOption("TARGET", "", "The field that remains", arguments.targetField).required();
}

struct TrackerDeleteArguments
{
    QString name;
    bool skipConfirmation = false;
};

Result<ExitCode> runTrackerDelete(const CommandContext &context, const TrackerDeleteArguments &arguments)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const Tracker tracker, findTracker(trackers, arguments.name));
    TRY_ASSIGN(const qint64 count, countEntries(*store, tracker));
    if (count > 0 && !arguments.skipConfirmation) {
        const QString consequence =
            u"Deleting '%1' also deletes %2."_s.arg(tracker.title(), formatEntryCount(count));
        if (!context.console.canAsk())
            return Error{ErrorKind::InvalidArgument,
                         consequence + " Add --yes to confirm, or archive the tracker instead."_L1};
        if (!context.console.confirm(consequence + " Delete it?"_L1))
            return Error{ErrorKind::Canceled, u"Nothing was deleted."_s};
    }
    const auto deleted = BulkEditor(*store).deleteTracker(tracker);
    context.notifyDataChanged(); // A failed deletion may have deleted some entries.
    TRY(deleted);
    context.console.printResult(
        {{u"deleted"_s, count}},
        u"Deleted %1 and %2.\n"_s.arg(toSingleLine(tracker.title()), formatEntryCount(count)));
    return ExitCode::Success;
}

void addTrackerDeleteCommand(Command parent)
{
    const Command command = parent.addCommand("delete", "Delete a tracker and its entries", {"Weight --yes"});
    TrackerDeleteArguments &arguments = command.setHandler(runTrackerDelete, CommandKind::ChangesEntries);
    addTrackerArgument(command, arguments.name);
    command.addFlag("--yes", "Do not ask if the tracker has entries", arguments.skipConfirmation);
}

/// Prefers a deleted tracker. A listed tracker is also found, so that an interrupted restore can be repeated.
Result<Tracker> findTrackerToRestore(const TrackerList &trackers, const QString &name)
{
    QList<Tracker> matches;
    QStringList ids;
    for (const Tracker &tracker : trackers.all()) {
        const bool isNamed =
            foldCase(tracker.name) == foldCase(name) || tracker.id == RecordId::fromString(name);
        if (isNamed && tracker.state == TrackerState::Deleted) {
            matches += tracker;
            ids += tracker.id.toString();
        }
    }
    if (matches.size() > 1)
        return Error{
            ErrorKind::InvalidArgument,
            u"Several deleted trackers are named '%1'. Use one of these ids, of which the last is the newest: %2."_s
                .arg(name, ids.join(", "_L1)),
            u"AMBIGUOUS_TRACKER"_s};
    return matches.isEmpty() ? findTracker(trackers, name) : matches.first();
}

/// Returns the time at which this device has last seen \p tracker become deleted, if it still knows that.
Result<std::optional<Instant>> deletionTime(const EntryStore &store, const Tracker &tracker)
{
    TRY_ASSIGN(const auto revisions, store.revisions(tracker.id));
    TrackerState later = tracker.state;
    for (const Revision &revision : revisions) {
        const TrackerState state = decodeTracker({trackerCollection(), tracker.id, revision.fields}).state;
        if (std::exchange(later, state) == TrackerState::Deleted && state != TrackerState::Deleted)
            return std::optional(revision.replacedAt);
    }
    return std::optional<Instant>();
}

struct TrackerUndeleteArguments
{
    QString name;
    bool includesEntries = false;
};

Result<ExitCode> runTrackerUndelete(const CommandContext &context, const TrackerUndeleteArguments &arguments)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const Tracker tracker, findTrackerToRestore(trackers, arguments.name));
    TRY_ASSIGN(const auto deleted, store->deletedRecords(entryCollection().name));
    TRY_ASSIGN(const auto deletedAt, deletionTime(*store, tracker));
    QList<RecordId> earlierIds;
    QList<RecordId> ids;
    for (const DeletedRecord &record : deleted) {
        if (EntryFields::from(record.revision.fields).trackerId != tracker.id)
            continue;
        if (record.revision.replacedAt >= deletedAt)
            ids += record.id;
        else
            earlierIds += record.id;
    }
    const qint64 count = arguments.includesEntries ? ids.size() : 0;
    TRY(store->restoreTracker(tracker));
    const auto restored = count > 0 ? store->restoreEntries(ids) : Result<void>();
    context.notifyDataChanged();
    TRY(restored);
    QString text = u"Restored %1 and %2.\n"_s.arg(toSingleLine(tracker.title()), formatEntryCount(count));
    if (!earlierIds.isEmpty())
        text += u"Deleted before the tracker: %1; see 'daybook-cli undelete'.\n"_s.arg(
            formatEntryCount(earlierIds.size()));
    if (count < ids.size())
        text +=
            u"Repeat the command with --with-entries to restore %1.\n"_s.arg(formatEntryCount(ids.size()));
    context.console.printResult({{u"restored"_s, count}, {u"remaining"_s, ids.size() - count}}, text);
    return ExitCode::Success;
}

void addTrackerUndeleteCommand(Command parent)
{
    const Command command = parent.addCommand(
        "undelete", "Restore a deleted tracker with its settings and rules", {"Weight --with-entries"});
    TrackerUndeleteArguments &arguments = command.setHandler(runTrackerUndelete, CommandKind::ChangesEntries);
    addTrackerArgument(command, arguments.name);
    command.addFlag("--with-entries", "Also restore the entries that were deleted with it",
                    arguments.includesEntries);
}

Result<std::optional<Qt::DayOfWeek>> parseWeekStart(const QString &text)
{
    if (text == "system"_L1)
        return std::optional<Qt::DayOfWeek>();
    TRY_ASSIGN(const Qt::DayOfWeek day, parseWeekday(text));
    return std::optional(day);
}

Result<int> parseHour(const QString &text)
{
    if (const QTime time = QTime::fromString(text, u"H"); time.isValid())
        return time.hour();
    return expectedError(u"an hour from 0 to 23"_s, text);
}

Result<QByteArray> parseTimeZone(const QString &text)
{
    if (text == "system"_L1)
        return QByteArray();
    if (QTimeZone::isTimeZoneIdAvailable(text.toUtf8()))
        return text.toUtf8();
    return expectedError(u"system, or a time zone such as Europe/Berlin"_s, text);
}

QJsonObject settingsJson(const AccountSettings &settings)
{
    return {{u"weekStart"_s, settings.weekStart ? weekdayName(*settings.weekStart) : QJsonValue()},
            {u"dayStartHour"_s, settings.dayStartHour},
            {u"timeZone"_s, nonEmptyOrNull(QString::fromUtf8(settings.timeZone))}};
}

QString settingsText(const AccountSettings &settings)
{
    const Calendar calendar(settings);
    const auto origin = [&settings](bool isSet) {
        if (isSet)
            return ""_L1;
        return settings.automaticWeekStart ? " (automatic)"_L1 : " (system)"_L1;
    };
    return u"week start: %1%2\nday start: %3\ntime zone: %4%5\n"_s.arg(
        weekdayName(calendar.weekStart()), origin(settings.weekStart.has_value()),
        QTime(settings.dayStartHour, 0).toString(u"HH:mm"), QString::fromUtf8(calendar.timeZone().id()),
        origin(!settings.timeZone.isEmpty()));
}

struct SettingsArguments
{
    std::optional<std::optional<Qt::DayOfWeek>> weekStart; ///< an empty inner value selects the system's day
    std::optional<int> dayStartHour;
    std::optional<QByteArray> timeZone;
};

Result<ExitCode> runSettings(const CommandContext &context, const SettingsArguments &arguments)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const AccountSettings stored, store->settings());
    const AccountSettings settings{
        arguments.weekStart.value_or(stored.weekStart), arguments.dayStartHour.value_or(stored.dayStartHour),
        arguments.timeZone.value_or(stored.timeZone), stored.automaticWeekStart, stored.automaticTimeZone};
    if (settings != stored) {
        TRY(store->saveSettings(settings));
        context.notifyDataChanged();
    }
    context.console.printResult(settingsJson(settings), settingsText(settings));
    return ExitCode::Success;
}

void addSettingsCommands(Command parent)
{
    const Command settings =
        parent.addCommand("settings", "List and change the settings of the account", {"list"},
                          "The settings are synced to all devices of the account.");
    settings.addCommand("list", "List the settings", {"--json"}).setHandler(runSettings);
    const Command command = settings.addCommand(
        "edit", "Change settings", {"--week-start monday --day-start 4", "--time-zone Europe/Berlin"});
    SettingsArguments &arguments = command.setHandler(runSettings);
    command.addOption("--week-start", "DAY", "The first day of a week, or system", arguments.weekStart,
                      parseWeekStart);
    command.addOption("--day-start", "HOUR", "Earlier entries count for the previous day",
                      arguments.dayStartHour, parseHour);
    command.addOption("--time-zone", "ZONE", "The zone for meters and for today, or system",
                      arguments.timeZone, parseTimeZone);
}

Result<ExitCode> runSampleData(const CommandContext &context)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const bool hasPulled, store->hasPulled());
    if (!store->account().isLocalOnly() && !hasPulled)
        return Error{ErrorKind::Rejected,
                     u"The account may have data on the server. Run 'daybook-cli sync' first."_s};

    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    const SampleData sample = createSampleData(context.clock.now());
    // The record remains after the user has renamed, merged or deleted the tracker.
    if (trackers.forId(sample.trackers.first().id).stored.record)
        return reportSampleData(context.console, 0, 0);
    if (!trackers.listed().isEmpty())
        return Error{ErrorKind::Rejected, u"Sample data can only be added to an empty account. Use --data "
                                          "with a new folder to try it."_s};
    TRY(saveSampleData(*store, sample));
    context.notifyDataChanged();
    return reportSampleData(context.console, sample.trackers.size(), sample.entries.size());
}

} // namespace

void addTrackerCommands(Command parent)
{
    const Command tracker = parent.addCommand("tracker", "Add, list and change trackers",
                                              {"add Weight --template weight", "list", "edit --help"});
    addTrackerAddCommand(tracker);
    tracker.addCommand("list", "List the trackers and their fields", {"--json"}).setHandler(runTrackerList);
    addTrackerEditCommand(tracker);
    addTrackerSettingCommands(tracker);
    addTrackerUnitCommand(tracker);
    addCombineFieldsCommand(tracker);
    addTrackerRenameCommand(tracker);
    addTrackerMergeCommand(tracker);
    addTrackerArchiveCommands(tracker);
    addTrackerDeleteCommand(tracker);
    addTrackerUndeleteCommand(tracker);
}

void addSetupCommands(Command parent)
{
    addSettingsCommands(parent);
    parent
        .addCommand("add-sample-data", "Add a year of sample data to an empty account",
                    {"--data ~/daybook-sample"}, "Running the command again has no effect.")
        .setHandler(runSampleData);
}

} // namespace daybook
