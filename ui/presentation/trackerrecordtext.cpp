#include "ui/presentation/trackerrecordtext.h"

#include "models/calendar/datetimeformat.h"
#include "models/entry/fieldtext.h"
#include "models/figures/periodtext.h"
#include "models/figures/targettext.h"
#include "models/subjects/money/splitpayment.h"
#include "models/subjects/subject.h"
#include "models/tracker/calculator.h"
#include "models/tracker/labelrename.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/trackersettings.h"
#include "models/tracker/valuetext.h"

#include <QColor>
#include <QCoreApplication>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Provides the translation context.
struct TrackerRecord
{
    Q_DECLARE_TR_FUNCTIONS(TrackerRecord)
};

Tracker trackerIn(const Fields &record) { return decodeTracker({trackerCollection(), {}, record}); }

QString commaSeparated(QStringList parts)
{
    parts.removeAll(QString());
    return parts.join(u", "_s);
}

/// Formats a price or a constant with all of its digits.
QString settingNumberText(const Rational &number, const QString &unit, const QLocale &locale)
{
    return withUnit(formatNumber({}, number, 6, locale), unit, locale);
}

QString fieldFormatText(const TrackerField &field)
{
    switch (field.type) {
    case FieldType::Duration: return TrackerRecord::tr("duration");
    case FieldType::CheckMark: return TrackerRecord::tr("check mark");
    case FieldType::Rating:
        return (TrackerRecord::tr("rating from 1 to %1").arg(field.ratingWords.size()) + u' ' +
                field.ratingWords.join(u' '))
            .trimmed();
    case FieldType::Number: break;
    }
    return field.decimals ? TrackerRecord::tr("%n decimal place(s)", nullptr, *field.decimals) : QString();
}

QString fieldKindText(const TrackerField &field)
{
    return field.aggregation ? trackerKindTexts().at(static_cast<int>(*field.aggregation)) : QString();
}

QString spendingSignText(const TrackerField &field)
{
    if (field.spendingSign == 0)
        return {};
    if (field.spendingSign > 0)
        return TrackerRecord::tr("spending is positive");
    return TrackerRecord::tr("spending is negative");
}

QString fieldDefinitionText(const TrackerField &field)
{
    QStringList parts{field.title(), fieldKindText(field)};
    if (field.canRunBackward)
        parts += TrackerRecord::tr("can run backward");
    parts += field.isIncome ? TrackerRecord::tr("income") : spendingSignText(field);
    parts += fieldFormatText(field);
    if (field.isHidden)
        parts += TrackerRecord::tr("removed");
    return commaSeparated(parts);
}

QString formulaDefinitionText(const Tracker &tracker, const CalculatedField &field, const QLocale &locale)
{
    const QString title = field.toField().title();
    return field.isConstant() ? title : title + u" = "_s + Calculator::formulaText(tracker, field, locale);
}

QString targetPeriodText(PeriodUnit unit)
{
    return QStringList{TrackerRecord::tr("Daily target"), TrackerRecord::tr("Weekly target"),
                       TrackerRecord::tr("Monthly target")}
        .value(static_cast<int>(unit));
}

QString reminderText(const Reminder &reminder, const QLocale &locale)
{
    QStringList parts;
    for (const QTime time : reminder.times)
        parts += locale.toString(time, timeFormat(locale));
    if (reminder.days != Schedule())
        parts += scheduleText(reminder.days, locale);
    return parts.join(u", "_s);
}

QString trackerStateText(const Tracker &tracker, const TrackerList &trackers, const QLocale &locale)
{
    const Tracker target = trackers.forId(tracker.mergedInto);
    // In the order of TrackerState.
    const QStringList states{TrackerRecord::tr("Active"), TrackerRecord::tr("Archived"),
                             TrackerRecord::tr("Deleted"),
                             TrackerRecord::tr("Merged into “%1”").arg(target.title())};
    QStringList lines{commaSeparated({states.at(static_cast<int>(tracker.state)),
                                      locale.toString(tracker.inactiveSince, dateFormat(locale))})};
    for (const TrackerField &from : tracker.fields) {
        if (const TrackerField *to = target.field(tracker.mergedFields.value(from.key));
            to && to->name != from.name)
            lines += from.name + u" → "_s + to->name;
    }
    return lines.join(u'\n');
}

/// Returns \p field with the unit of \p value if it cannot convert that unit.
TrackerField fieldAccepting(const TrackerField &field, const std::optional<Quantity> &value)
{
    if (!value || field.accepts(value->unit))
        return field;
    return {.key = field.key, .unit = value->unit, .minimum = field.minimum, .maximum = field.maximum};
}

SettingText subjectSettingText(const Fields &setting, const Tracker &tracker, const QLocale &locale)
{
    const std::optional<SubjectSetting> own = toSubjectSetting(setting);
    if (const auto rename = own ? LabelRename::fromSetting(*own) : std::nullopt)
        return {TrackerRecord::tr("New name of the label “%1”").arg(rename->from),
                rename->to.isEmpty() ? TrackerRecord::tr("None") : rename->to};
    SettingText text = own ? subjectOf(tracker).settingText(*own, tracker, locale) : SettingText();
    if (own && own->key.isEmpty() && own->from.isValid())
        text.value = commaSeparated({text.value, periodText({{own->from, {}}}, locale)});
    return text;
}

/// Describes the only setting of \p tracker, which has one field and one calculated field.
QStringList settingValueTexts(const Tracker &tracker, const QLocale &locale)
{
    const TrackerField &field = tracker.fields.first();
    if (const auto &constants = tracker.calculatedFields.first().constants; !constants.isEmpty())
        return {settingNumberText(constants.first().number, constants.first().unit, locale)};
    if (const auto goal = field.goals.value(0).value)
        return {formatQuantity(field, *goal, locale)};
    if (!field.labelTargets.isEmpty()) {
        const Target &budget = field.labelTargets.first().first();
        if (budget.maximum)
            return {formatQuantity(field, *budget.maximum, locale), targetPeriodText(budget.period)};
    }
    if (!field.sensors.isEmpty()) {
        const SensorUnit &sensor = field.sensors.first();
        return {sensor.name, unitSymbol(sensor.unit, locale)};
    }
    if (!field.tariffs.isEmpty()) {
        const Tariff &tariff = field.tariffs.first();
        const bool isDaily = tariff.period == PeriodUnit::Day;
        const QString charge = isDaily ? TrackerRecord::tr("%1 per day") : TrackerRecord::tr("%1 per month");
        QStringList parts{TrackerRecord::tr("%1 per %2")
                              .arg(settingNumberText(tariff.price, tariff.currency, locale),
                                   unitSymbol(tariff.priceUnit(), locale)),
                          charge.arg(settingNumberText(tariff.standingCharge, tariff.currency, locale))};
        if (tariff.kilowattHours)
            parts += TrackerRecord::tr("%1 per %2")
                         .arg(settingNumberText(*tariff.kilowattHours, u"kWh"_s, locale), tariff.unit);
        return parts;
    }
    const auto limit = field.minimum ? field.minimum : field.maximum;
    QStringList parts{limit ? targetText(fieldAccepting(field, limit), locale) : TrackerRecord::tr("None")};
    if (tracker.targetDays != Schedule())
        parts += scheduleText(tracker.targetDays, locale);
    else if (limit && !isAveraged(tracker.aggregationOf(field)))
        parts += targetPeriodText(field.targetHistory.last().period);
    return parts;
}

} // namespace

QStringList trackerKindTexts()
{
    return QStringList{TrackerRecord::tr("Measurement"), TrackerRecord::tr("Amount"),
                       TrackerRecord::tr("Meter"), TrackerRecord::tr("Daily total")};
}

QString hueName(const QColor &color)
{
    constexpr int minColorSaturation = 80; // of 255
    if (color.hsvSaturation() < minColorSaturation)
        return TrackerRecord::tr("Gray");
    const std::pair<int, QString> namesByMaximumHue[] = {
        {12, TrackerRecord::tr("Red")},    {32, TrackerRecord::tr("Orange")},
        {65, TrackerRecord::tr("Yellow")}, {160, TrackerRecord::tr("Green")},
        {185, TrackerRecord::tr("Teal")},  {202, TrackerRecord::tr("Cyan")},
        {250, TrackerRecord::tr("Blue")},  {300, TrackerRecord::tr("Purple")},
        {345, TrackerRecord::tr("Pink")}};
    for (const auto &[maximumHue, name] : namesByMaximumHue) {
        if (color.hsvHue() <= maximumHue)
            return name;
    }
    return namesByMaximumHue[0].second;
}

QString yesOrNoText(bool isYes) { return isYes ? TrackerRecord::tr("Yes") : TrackerRecord::tr("No"); }

QString trackerMemberTitle(const QString &name)
{
    const QMap<QString, QString> titles{{u"name"_s, TrackerRecord::tr("Name")},
                                        {u"color"_s, TrackerRecord::tr("Color")},
                                        {u"kind"_s, TrackerRecord::tr("Kind")},
                                        {u"fields"_s, TrackerRecord::tr("Fields")},
                                        {u"formulas"_s, TrackerRecord::tr("Calculated fields")},
                                        {u"period"_s, TrackerRecord::tr("Period")},
                                        {u"monthStartDay"_s, TrackerRecord::tr("First day of a month")},
                                        {u"defaultValue"_s, TrackerRecord::tr("Default value")},
                                        {u"reminder"_s, TrackerRecord::tr("Reminder")},
                                        {u"groupName"_s, TrackerRecord::tr("Group")},
                                        {u"position"_s, TrackerRecord::tr("Position in the sidebar")},
                                        {u"person"_s, TrackerRecord::tr("Name on reports")},
                                        {u"subject"_s, TrackerRecord::tr("Template")},
                                        {u"setupPending"_s, TrackerRecord::tr("Setup is pending")},
                                        {u"startDay"_s, TrackerRecord::tr("Start")},
                                        {u"state"_s, TrackerRecord::tr("State")},
                                        {u"distinctFrom"_s, TrackerRecord::tr("Kept apart from")}};
    return titles.value(name);
}

QString trackerMemberText(const Fields &record, const QString &name, const TrackerList &trackers,
                          const QLocale &locale)
{
    const Tracker tracker = trackerIn(record);
    if (name == u"color")
        return hueName(QColor(tracker.color));
    if (name == u"kind")
        return trackerKindTexts().at(static_cast<int>(tracker.kind));
    if (name == u"period")
        return QStringList{TrackerRecord::tr("Day"), TrackerRecord::tr("Week"), TrackerRecord::tr("Month")}
            .value(static_cast<int>(tracker.targetPeriod));
    if (name == u"monthStartDay")
        return locale.toString(tracker.monthStartDay);
    if (name == u"defaultValue" && tracker.defaultValue)
        return formatQuantity(tracker.fields.first(), *tracker.defaultValue, locale);
    if (name == u"reminder" && tracker.reminder)
        return reminderText(*tracker.reminder, locale);
    if (name == u"position")
        return tracker.position.isEmpty() ? TrackerRecord::tr("By name") : TrackerRecord::tr("Moved by hand");
    if (name == u"setupPending")
        return yesOrNoText(tracker.isSetupPending);
    if (name == u"state")
        return trackerStateText(tracker, trackers, locale);
    QStringList lines;
    if (name == u"fields") {
        for (const TrackerField &field : tracker.fields)
            lines += fieldDefinitionText(field);
    } else if (name == u"formulas") {
        for (const CalculatedField &field : tracker.calculatedFields)
            lines += formulaDefinitionText(tracker, field, locale);
    } else if (name == u"distinctFrom") {
        for (const RecordId &id : tracker.distinctFrom)
            lines += trackers.forId(id).title();
    } else {
        lines += record.get<QString>(name);
    }
    return lines.join(u'\n');
}

QString definitionTitle(const Fields &record, const QString &map, const QString &key, const QString &property)
{
    if (property.isEmpty())
        return trackerMemberTitle(map);
    const QMap<QString, QString> titles{{u"name"_s, TrackerRecord::tr("Name")},
                                        {u"unit"_s, TrackerRecord::tr("Unit")},
                                        {u"format"_s, TrackerRecord::tr("Format")},
                                        {u"decimals"_s, TrackerRecord::tr("Format")},
                                        {u"kind"_s, TrackerRecord::tr("Kind")},
                                        {u"removed"_s, TrackerRecord::tr("Removed")},
                                        {u"netMeter"_s, TrackerRecord::tr("Can run backward")},
                                        {u"spendingSign"_s, TrackerRecord::tr("Sign of spending")},
                                        {u"income"_s, TrackerRecord::tr("Income")},
                                        {u"formula"_s, TrackerRecord::tr("Formula")},
                                        {u"position"_s, TrackerRecord::tr("Position")}};
    return TrackerRecord::tr("%1: %2").arg(definitionText(record, key, u"name"_s, {}),
                                           titles.value(property, property));
}

QString definitionText(const Fields &record, const QString &key, const QString &property,
                       const QLocale &locale)
{
    const Tracker tracker = trackerIn(record);
    const CalculatedField *calculated = tracker.calculatedField(key);
    if (calculated && (property.isEmpty() || property == u"formula"))
        return formulaDefinitionText(tracker, *calculated, locale);
    if (!calculated && !tracker.field(key))
        return {};
    const TrackerField field = calculated ? calculated->toField() : *tracker.field(key);
    if (property.isEmpty())
        return fieldDefinitionText(field);
    const QMap<QString, QString> texts{{u"name"_s, field.name},
                                       {u"unit"_s, unitSymbol(field.unit, locale)},
                                       {u"format"_s, fieldFormatText(field)},
                                       {u"decimals"_s, fieldFormatText(field)},
                                       {u"kind"_s, fieldKindText(field)},
                                       {u"removed"_s, yesOrNoText(field.isHidden)},
                                       {u"netMeter"_s, yesOrNoText(field.canRunBackward)},
                                       {u"spendingSign"_s, spendingSignText(field)},
                                       {u"income"_s, yesOrNoText(field.isIncome)}};
    const QString map = calculated ? u"formulas"_s : u"fields"_s;
    const Fields stored = membersOf(membersOf(record.value(map)).value(key));
    return texts.value(property, formatFieldValue(stored.value(property), locale));
}

QString settingKindTitle(const Fields &setting, const Tracker &tracker)
{
    if (const QString title = subjectSettingText(setting, tracker, {}).title; !title.isEmpty())
        return title;
    if (const QString label = settingLabel(setting); !label.isEmpty())
        return TrackerRecord::tr("Budget for “%1”").arg(label);
    const QMap<QString, QString> titles{{settingkind::target, TrackerRecord::tr("Target")},
                                        {settingkind::tariff, TrackerRecord::tr("Price")},
                                        {settingkind::skippedDay, TrackerRecord::tr("Skipped day")},
                                        {settingkind::goal, TrackerRecord::tr("Goal")},
                                        {settingkind::constant, TrackerRecord::tr("Constant")},
                                        {settingkind::sensor, TrackerRecord::tr("Sensor unit")}};
    return titles.value(setting.get<QString>(u"kind"_s), TrackerRecord::tr("Setting"));
}

QString trackerSettingText(const Fields &setting, const Tracker &tracker, const QLocale &locale)
{
    const QDate from = QDate::fromString(setting.get<QString>(u"from"_s), Qt::ISODate);
    if (setting.get<QString>(u"kind"_s) == settingkind::skippedDay)
        return TrackerRecord::tr("%1: %2").arg(locale.toString(from, dateFormat(locale)),
                                               yesOrNoText(setting.contains(u"value"_s)));
    if (const SettingText text = subjectSettingText(setting, tracker, locale); !text.title.isEmpty())
        return text.value;

    // Decode the setting into a tracker that has no others. Its field may not have arrived yet.
    const auto key = setting.get<QString>(u"field"_s);
    TrackerField field{key, key.section(randomKeySeparator, 0, 0)};
    if (const TrackerField *known = tracker.field(key))
        field = {.key = key,
                 .name = known->name,
                 .unit = known->unit,
                 .decimals = known->decimals,
                 .type = known->type,
                 .aggregation = known->aggregation};
    else if (const CalculatedField *calculated = tracker.calculatedField(key))
        field = calculated->toField();
    Tracker decoded{.kind = tracker.kind, .fields = {field}, .calculatedFields = {CalculatedField{key}}};
    addStoredSetting(decoded, {trackerSettingCollection(), {}, setting});

    QStringList parts = settingValueTexts(decoded, locale);
    if (from.isValid())
        parts += periodText({{from, {}}}, locale);
    if (setting.get<bool>(u"copied"_s))
        parts += TrackerRecord::tr("copied by a merge");
    return TrackerRecord::tr("%1: %2").arg(field.name, commaSeparated(parts));
}

QString ruleMemberText(const Fields &rule, const QString &name, const Tracker &tracker, const QLocale &locale)
{
    const Recurrence decoded = Recurrence::from({recurrenceCollection(), {}, rule}).value_or(Recurrence());
    if (name == u"until")
        return locale.toString(decoded.until, dateFormat(locale));
    QStringList lines;
    if (name == u"skipped") {
        for (const DateRange &days : decoded.skipped)
            lines += periodText({days}, locale);
    } else {
        for (const Recurrence::Term &term : decoded.terms)
            lines += commaSeparated({formatValues(tracker, term.entry, locale),
                                     labelsText(tracker, term.entry, locale), term.entry.note.simplified(),
                                     scheduleText(term.schedule, locale),
                                     periodText({{term.next({}), {}}}, locale)});
    }
    return lines.join(u'\n');
}

} // namespace daybook
