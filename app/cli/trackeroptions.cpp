#include "app/cli/trackeroptions.h"

#include "app/cli/sharedoptions.h"
#include "models/subjects/subject.h"

#include <QRegularExpression>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

QStringList templateIds()
{
    QStringList ids;
    for (const TrackerTemplate &candidate : trackerTemplates())
        ids += candidate.id;
    return ids;
}

/// Lists the templates in lines that fit next to the option. The last one, `custom`, equals no template.
std::string templateHelp()
{
    QStringList ids = templateIds();
    ids.removeLast();
    const QString last = ids.takeLast();
    QString text = u"%1 or %2"_s.arg(ids.join(u", "), last);
    return text.replace(QRegularExpression(u"(.{1,51})( |$)"_s), u"\\1\n"_s).trimmed().toStdString();
}

Result<Tracker> parseTemplate(const QString &text)
{
    if (const auto tracker = templateTracker(text))
        return *tracker;
    return expectedError(u"one of "_s + templateIds().join(", "_L1), text);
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

} // namespace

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

void addNewTrackerOptions(Command command, TrackerOptions &options)
{
    command.addOption("NAME", "", "The name (default: that of the template)", options.name, parseNonEmpty);
    command.addOption("--template", "ID", templateHelp(), options.templateDefinition, parseTemplate)
        .offers(templateIds());
    addDefinitionOptions(command, options);
}

void addEditedTrackerOptions(Command command, TrackerOptions &options)
{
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

} // namespace daybook
