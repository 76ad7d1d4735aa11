#include "ui/presentation/entrytext.h"

#include "models/entry/fieldtext.h"
#include "models/io/csvformat.h"
#include "models/items/datetimeformat.h"
#include "models/items/entrycolumns.h"
#include "models/statistics/figuretext.h"
#include "models/tracker/calculator.h"
#include "models/tracker/trackersettings.h"
#include "models/tracker/valuetext.h"

#include <QColor>
#include <QCoreApplication>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Provides the translation context.
struct EntryText
{
    Q_DECLARE_TR_FUNCTIONS(EntryText)
};

/// Formats \p time so that spreadsheets recognize it, omitting zero seconds and milliseconds.
///
/// Uses RFC 3339 if the wall-clock time would denote a different time or offset in the local time zone.
QString spreadsheetTime(const OffsetDateTime &time)
{
    const QDateTime wallClock = time.wallClock();
    const QTime timeOfDay = wallClock.time();
    if (!hasTimeOfDay(time))
        return wallClock.date().toString(Qt::ISODate);
    const QList<OffsetDateTime> localTimes = resolveLocalTime(wallClock);
    if (localTimes.isEmpty() || localTimes.first() != time)
        return time.toRfc3339();
    return wallClock.toString(timeOfDay.msec() != 0     ? u"yyyy-MM-dd HH:mm:ss.zzz"_s
                              : timeOfDay.second() != 0 ? u"yyyy-MM-dd HH:mm:ss"_s
                                                        : u"yyyy-MM-dd HH:mm"_s);
}

QString titledLine(const QString &title, const QString &text)
{
    return EntryText::tr("%1: %2").arg(title, text);
}

QString fieldDefinitionText(const TrackerField &field, const QLocale &locale)
{
    QStringList parts{field.title()};
    if (field.displayUnit() != field.storageUnit())
        parts += EntryText::tr("stored in %1").arg(field.storageUnit());
    if (field.aggregation)
        parts += trackerKindTexts().at(static_cast<int>(*field.aggregation));
    if (field.canRunBackward)
        parts += EntryText::tr("can run backward");
    if (field.isIncome)
        parts += EntryText::tr("income");
    else if (field.spendingSign != 0)
        parts += field.spendingSign > 0 ? EntryText::tr("spending is positive")
                                        : EntryText::tr("spending is negative");
    if (field.isDuration())
        parts += EntryText::tr("duration");
    else if (field.type == FieldType::CheckMark)
        parts += EntryText::tr("check mark");
    else if (field.type == FieldType::Rating)
        parts += (EntryText::tr("rating from 1 to %1").arg(field.ratingWords.size()) + u' ' +
                  field.ratingWords.join(u' '))
                     .trimmed();
    else if (field.decimals)
        parts += EntryText::tr("%n decimal place(s)", nullptr, *field.decimals);
    if (field.hasTarget())
        parts += EntryText::tr("target %1").arg(targetText(field, locale));
    if (field.goal)
        parts += EntryText::tr("goal %1").arg(formatQuantity(field, field.goal->value, locale));
    if (field.goal && field.goal->since.isValid())
        parts += periodText({{field.goal->since, {}}}, locale);
    if (field.isHidden)
        parts += EntryText::tr("removed");
    return parts.join(u", "_s);
}

QString targetPeriodText(PeriodUnit unit)
{
    return QStringList{EntryText::tr("Daily target"), EntryText::tr("Weekly target"),
                       EntryText::tr("Monthly target")}
        .value(static_cast<int>(unit));
}

QString definitionText(const Tracker &tracker, const QLocale &locale)
{
    // In the order of TrackerKind.
    const QStringList kinds{EntryText::tr("Measurement (averaged)"), EntryText::tr("Amount (added up)"),
                            EntryText::tr("Meter (consumption)"), EntryText::tr("Daily total (averaged)")};
    QStringList lines{kinds.value(static_cast<int>(tracker.kind))};
    for (const TrackerField &field : tracker.fields)
        lines += fieldDefinitionText(field, locale);
    for (const CalculatedField &field : tracker.calculatedFields)
        lines += field.toField().title() + u" = "_s + Calculator::formulaText(tracker, field.formula, locale);
    const bool hasTarget = std::ranges::any_of(tracker.fields, &TrackerField::hasTarget);
    if (tracker.targetPeriod != PeriodUnit::Day || (hasTarget && !isAveraged(tracker.kind)))
        lines += targetPeriodText(tracker.targetPeriod);
    return lines.join(u'\n');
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

/// Returns true for the members of a tracker record that definitionText() describes together.
bool isDefinitionMember(const QString &name)
{
    const Field *field = trackerCollection().field(name);
    return (field && field->type == Field::Map && name != u"mergedFields") ||
           QStringList{u"kind"_s, u"dailyTotal"_s, u"fields"_s, u"targetPeriod"_s}.contains(name);
}

QString settingKindTitle(const Fields &fields)
{
    const auto kind = fields.get<QString>(u"kind"_s);
    return kind == settingkind::tariff       ? EntryText::tr("Price")
           : kind == settingkind::skippedDay ? EntryText::tr("Skipped day")
           : kind == settingkind::recurrence ? EntryText::tr("Recurring entry")
           : kind == settingkind::deletion   ? EntryText::tr("Deleted recurring entry")
                                             : EntryText::tr("Target");
}

QString trackerSettingText(const Fields &fields, const TrackerList &trackers, const QLocale &locale)
{
    Tracker tracker = trackers.forKey(fields.get<QString>(u"tracker"_s));
    tracker.recurrences.clear();
    for (TrackerField &field : tracker.fields) {
        field.tariffs.clear();
        field.targetHistory.clear();
    }
    tracker.addSetting(fields);
    const TrackerField *field = tracker.field(fields.get<QString>(u"field"_s));
    DateRange days{QDate::fromString(fields.get<QString>(u"from"_s), Qt::ISODate)};
    QStringList parts;
    if (!fields.contains(u"period"_s)) {
        parts += fieldText({}, locale);
    } else if (!tracker.recurrences.isEmpty()) {
        const Recurrence &rule = tracker.recurrences.first();
        const Recurrence::Term &term = rule.terms.last();
        parts << readingsText(tracker, term.entry, locale) << term.entry.label << term.entry.note
              << scheduleText(term.schedule, locale);
        days = {term.next({}), rule.until};
    } else if (field && !field->tariffs.isEmpty()) {
        const Tariff &tariff = field->tariffs.first();
        const auto money = [&](const Rational &amount) {
            return withUnit(formatNumber({}, amount, 6, locale), tariff.currency, locale);
        };
        parts << EntryText::tr("%1 per %2").arg(money(tariff.price), tariff.unit)
              << (tariff.period == PeriodUnit::Day ? EntryText::tr("%1 per day")
                                                   : EntryText::tr("%1 per month"))
                     .arg(money(tariff.standingCharge));
    } else if (field && !field->targetHistory.isEmpty()) {
        const Target &target = field->targetHistory.last();
        parts += titledLine(field->name, fieldText(targetText(*field, locale), locale));
        if (!isAveraged(tracker.aggregationOf(*field)))
            parts += target.days == Schedule() ? targetPeriodText(target.period)
                                               : scheduleText(target.days, locale);
    } else {
        days.to = days.from;
    }
    if (days.from.isValid())
        parts += periodText({days}, locale);
    parts.removeAll(QString());
    return parts.join(u", "_s);
}

QString trackerFieldText(const Fields &fields, const QString &name, const QLocale &locale)
{
    const auto tracker = Tracker::from(fields);
    if (tracker && isDefinitionMember(name))
        return definitionText(*tracker, locale);
    if (tracker && tracker->reminder && name == u"reminderTime")
        return reminderText(*tracker->reminder, locale);
    if (tracker && tracker->defaultValue && name == u"defaultValue")
        return formatValue(tracker->fields.first(), *tracker->defaultValue, locale);
    if (tracker && name == u"color")
        return hueName(QColor(tracker->color));
    if (name == u"archived" || name == u"hidden" || name == u"journal")
        return fields.get<bool>(name) ? EntryText::tr("Yes") : EntryText::tr("No");
    return fieldText(fields.value(name), locale);
}

QString settingValueText(const Fields &fields, const QLocale &locale)
{
    const auto name = fields.get<QString>(u"name"_s);
    const auto value = fields.get<QString>(u"value"_s);
    if (name == u"dayStartHour")
        return locale.toString(QTime(value.toInt(), 0), timeFormat(locale));
    if (value.isEmpty())
        return EntryText::tr("System default");
    return name == u"weekStart" ? locale.standaloneDayName(value.toInt()) : value;
}

} // namespace

bool holdsEntries(const Collection &collection) { return collection.name == entryCollection().name; }

QStringList activeTrackerNames(const TrackerList &trackers)
{
    QStringList names;
    for (const Tracker &tracker : trackers.ordered()) {
        if (!tracker.isArchived && !tracker.name.isEmpty())
            names += tracker.title();
    }
    return names;
}

QStringList trackerKindTexts()
{
    return QStringList{EntryText::tr("Measurement"), EntryText::tr("Amount"), EntryText::tr("Meter"),
                       EntryText::tr("Daily total")};
}

QStringList conflictUnit(const Collection &collection, const QString &name)
{
    if (collection.name != trackerCollection().name || !isDefinitionMember(name))
        return collection.mergeUnit(name);
    QStringList names;
    for (const Field &field : collection.fields) {
        if (isDefinitionMember(field.name))
            names += field.name;
    }
    return names;
}

QString hueName(const QColor &color)
{
    if (color.hsvSaturation() < 80)
        return EntryText::tr("Gray");
    const std::pair<int, QString> namesByMaximumHue[] = {
        {12, EntryText::tr("Red")},    {32, EntryText::tr("Orange")},  {65, EntryText::tr("Yellow")},
        {160, EntryText::tr("Green")}, {185, EntryText::tr("Teal")},   {202, EntryText::tr("Cyan")},
        {250, EntryText::tr("Blue")},  {300, EntryText::tr("Purple")}, {345, EntryText::tr("Pink")}};
    for (const auto &[maximumHue, name] : namesByMaximumHue) {
        if (color.hsvHue() <= maximumHue)
            return name;
    }
    return namesByMaximumHue[0].second;
}

QString fieldText(const FieldValue &value, const QLocale &locale)
{
    if (const auto *time = std::get_if<OffsetDateTime>(&value))
        return dateTimeText(*time, locale);
    const QString text = formatFieldValue(value, locale);
    return text.isEmpty() ? u"–"_s : text;
}

QString recordFieldTitle(const Collection &collection, const QString &name)
{
    if (collection.name == trackerSettingCollection().name)
        return name == u"period" ? EntryText::tr("Setting") : QString();
    if (collection.name != trackerCollection().name)
        return name == u"values" ? QString() : fieldTitle(name);
    const QMap<QString, QString> titles{{u"key"_s, EntryText::tr("Original name")},
                                        {u"name"_s, EntryText::tr("Name")},
                                        {u"color"_s, EntryText::tr("Color")},
                                        {u"kind"_s, EntryText::tr("Kind and fields")},

                                        {u"defaultValue"_s, EntryText::tr("Default value")},
                                        {u"reminderTime"_s, EntryText::tr("Reminder")},

                                        {u"monthStartDay"_s, EntryText::tr("First day of a month")},
                                        {u"groupName"_s, EntryText::tr("Group")},
                                        {u"position"_s, EntryText::tr("Position in the sidebar")},
                                        {u"person"_s, EntryText::tr("Name on reports")},
                                        {u"journal"_s, EntryText::tr("Journal")},
                                        {u"archived"_s, EntryText::tr("Archived")},
                                        {u"hidden"_s, EntryText::tr("Deleted or merged")}};
    return titles.value(name, collection.field(name) ? QString() : name);
}

QString recordFieldText(const Collection &collection, const Fields &fields, const QString &name,
                        const TrackerList &trackers, const QLocale &locale)
{
    if (collection.name == trackerCollection().name)
        return trackerFieldText(fields, name, locale);
    if (collection.name == trackerSettingCollection().name)
        return trackerSettingText(fields, trackers, locale);
    if (collection.name == settingCollection().name && name == u"value")
        return settingValueText(fields, locale);
    if (name != u"category" && name != u"value")
        return fieldText(fields.value(name), locale);
    const EntryFields entry = EntryFields::from(fields);
    const Tracker tracker = trackers.forKey(entry.trackerKey);
    if (name == u"category")
        return fieldText(tracker.name.isEmpty() ? QString() : tracker.title(), locale);
    return (QStringList{readingsText(tracker, entry, locale)} + otherValueTexts(tracker, entry, true, locale))
        .join(u'\n');
}

QString recordTitle(const Record &record)
{
    const auto name = record.fields.get<QString>(u"name"_s);
    if (record.collection.name == trackerCollection().name)
        return EntryText::tr("Tracker “%1”").arg(Tracker{.name = name}.title());
    if (record.collection.name == trackerSettingCollection().name)
        return EntryText::tr("%1 of a tracker").arg(settingKindTitle(record.fields));
    if (record.fields.contains(u"profile"_s))
        return EntryText::tr("Import profile");
    if (record.collection.name != settingCollection().name)
        return EntryText::tr("Record in “%1”").arg(record.collection.name);
    const QMap<QString, QString> titles{
        {u"weekStart"_s, EntryText::tr("Week starts on")},
        {u"dayStartHour"_s, EntryText::tr("Day starts at")},
        {u"timeZone"_s, EntryText::tr("Time zone")},
        {u"automatic"_s, EntryText::tr("Automatic week start and time zone")}};
    return EntryText::tr("Setting “%1”").arg(titles.value(name, name));
}

QString headlineText(const Collection &collection, const Fields &fields, const TrackerList &trackers,
                     const QLocale &locale)
{
    if (collection.name == trackerSettingCollection().name)
        return EntryText::tr("%1 of “%2”")
            .arg(settingKindTitle(fields), trackers.forKey(fields.get<QString>(u"tracker"_s)).title());
    if (!holdsEntries(collection))
        return recordTitle({collection, {}, fields});
    const EntryFields entry = EntryFields::from(fields);
    const Tracker tracker = trackers.forKey(entry.trackerKey);
    QString values = readingsText(tracker, entry, locale);
    if (values.isEmpty())
        values =
            (otherValueTexts(tracker, entry, true, locale) + QStringList(entry.note.simplified().left(40)))
                .constFirst();
    return tracker.name.isEmpty() ? values : titledLine(tracker.title(), values);
}

QString recordedAtText(const Collection &collection, const Fields &fields, const QLocale &locale)
{
    return holdsEntries(collection) ? dateTimeText(fields.get<OffsetDateTime>(u"recordedAt"_s), locale)
                                    : QString();
}

QStringList detailLines(const Collection &collection, const Fields &fields, const TrackerList &trackers,
                        const QLocale &locale)
{
    if (collection.name == settingCollection().name)
        return {titledLine(fieldTitle(u"value"_s), settingValueText(fields, locale))};
    QStringList omitted{u"key"_s, u"name"_s};
    QStringList lines;
    if (holdsEntries(collection)) {
        const EntryFields entry = EntryFields::from(fields);
        omitted = {u"value"_s, u"category"_s, u"recordedAt"_s};
        lines = otherValueTexts(trackers.forKey(entry.trackerKey), entry, true, locale);
    }
    for (const Field &field : collection.fields) {
        const QString title = recordFieldTitle(collection, field.name);
        if (fields.contains(field.name) && !title.isEmpty() && !omitted.contains(field.name))
            lines += titledLine(title, recordFieldText(collection, fields, field.name, trackers, locale));
    }
    return lines;
}

QString recordText(const Collection &collection, const Fields &fields, const TrackerList &trackers,
                   const QLocale &locale)
{
    QStringList lines{headlineText(collection, fields, trackers, locale),
                      recordedAtText(collection, fields, locale)};
    lines.removeAll(QString());
    return (lines + detailLines(collection, fields, trackers, locale)).join(u'\n');
}

QString clipboardText(const QList<Entry> &entries, const TrackerList &trackers, const QLocale &locale)
{
    QStringList names = {u"recordedAt"_s, u"value"_s, u"category"_s, u"note"_s};
    for (const Field &field : additionalEntryFields()) {
        const auto hasValue = [&field](const Entry &entry) {
            return Fields(entry.fields).contains(field.name);
        };
        if (std::any_of(entries.begin(), entries.end(), hasValue))
            names += field.name;
    }
    QStringList valueKeys;
    for (const Entry &entry : entries)
        valueKeys += entry.fields.values.keys();
    valueKeys.removeDuplicates();
    valueKeys.removeAll(occurrenceMember);
    // The import recognizes further values by these names, which fieldTitle() leaves unchanged.
    for (const QString &key : std::as_const(valueKeys))
        names.insert(names.indexOf(u"category"), valueColumnPrefix + key);
    QStringList titles;
    for (const QString &name : std::as_const(names))
        titles += fieldTitle(name);

    QString text = toCsvRow(titles, QLatin1Char('\t'));
    for (const Entry &entry : entries) {
        Fields fields = entry.fields;
        fields.set(u"category"_s, trackers.forKey(entry.fields.trackerKey).name.isEmpty()
                                      ? QString()
                                      : trackers.forKey(entry.fields.trackerKey).title());
        for (const auto &[key, value] : entry.fields.values.asKeyValueRange())
            fields.set(valueColumnPrefix + key, value);
        QStringList cells = {spreadsheetTime(entry.fields.recordedAt)};
        for (const QString &name : names.sliced(1))
            cells += toCsvCell(fields.value(name), locale);
        text += toCsvRow(cells, QLatin1Char('\t'));
    }
    return text;
}

} // namespace daybook
