#include "ui/presentation/entrytext.h"

#include "models/entry/fieldtext.h"
#include "models/io/csvformat.h"
#include "models/items/datetimeformat.h"
#include "models/items/entrycolumns.h"
#include "models/statistics/figuretext.h"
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

/// Returns a line for each value of \p entry that belongs to no visible field of \p tracker.
QStringList hiddenValueLines(const Tracker &tracker, const EntryFields &entry, const QLocale &locale)
{
    EntryValues values = entry.values;
    for (const TrackerField &field : tracker.visibleFields()) {
        if (field.key != tracker.fields.first().key)
            values.remove(field.key);
        if (tracker.kind == TrackerKind::Meter)
            values.remove(field.replacedMeterKey());
    }
    QStringList lines;
    for (const auto &[key, value] : values.asKeyValueRange()) {
        const auto known = std::ranges::find(tracker.fields, key, &TrackerField::key);
        const TrackerField field = known == tracker.fields.end() ? TrackerField{key, key} : *known;
        lines += titledLine(field.name, withUnit(formatValue(field, value, locale), field.unit, locale));
    }
    return lines;
}

QString fieldDefinitionText(const TrackerField &field, const QLocale &locale)
{
    QStringList parts{field.unit.isEmpty() ? field.name
                                           : EntryText::tr("%1 (%2)").arg(field.name, field.unit)};
    if (field.isDuration)
        parts += EntryText::tr("duration");
    else if (field.decimals)
        parts += EntryText::tr("%n decimal place(s)", nullptr, *field.decimals);
    if (field.hasTarget())
        parts += EntryText::tr("target %1").arg(targetText(field, locale));
    if (field.isHidden)
        parts += EntryText::tr("removed");
    return parts.join(u", "_s);
}

QString definitionText(const Tracker &tracker, const QLocale &locale)
{
    // In the order of TrackerKind and PeriodUnit.
    const QStringList kinds{EntryText::tr("Measurement (averaged)"), EntryText::tr("Amount (added up)"),
                            EntryText::tr("Meter (consumption)")};
    const QStringList periods{EntryText::tr("Daily target"), EntryText::tr("Weekly target"),
                              EntryText::tr("Monthly target")};
    QStringList lines{kinds.value(static_cast<int>(tracker.kind))};
    for (const TrackerField &field : tracker.fields)
        lines += fieldDefinitionText(field, locale);
    const bool hasTarget = std::ranges::any_of(tracker.fields, &TrackerField::hasTarget);
    if (tracker.targetPeriod != PeriodUnit::Day || (hasTarget && tracker.kind != TrackerKind::Measurement))
        lines += periods.value(static_cast<int>(tracker.targetPeriod));
    return lines.join(u'\n');
}

QString reminderText(const Reminder &reminder, const QLocale &locale)
{
    QStringList parts{locale.toString(reminder.time, timeFormat(locale))};
    for (int day = Qt::Monday; day <= Qt::Sunday && reminder.weekdays != Reminder().weekdays; ++day) {
        if ((reminder.weekdays >> (day - 1) & 1) != 0)
            parts += locale.standaloneDayName(day, QLocale::ShortFormat);
    }
    return parts.join(u", "_s);
}

QString trackerFieldText(const Fields &fields, const QString &name, const QLocale &locale)
{
    const auto tracker = Tracker::from(fields);
    if (tracker && name == u"kind")
        return definitionText(*tracker, locale);
    if (tracker && tracker->reminder && name == u"reminderTime")
        return reminderText(*tracker->reminder, locale);
    if (tracker && tracker->defaultValue && name == u"defaultValue")
        return formatValue(tracker->fields.first(), *tracker->defaultValue, locale);
    if (tracker && name == u"color")
        return hueName(QColor(tracker->color));
    if (name == u"archived" || name == u"hidden")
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
    for (const Tracker &tracker : trackers.listed()) {
        if (!tracker.isArchived && !tracker.name.isEmpty())
            names += tracker.name;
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
    if (collection.name != trackerCollection().name)
        return name == u"values" ? QString() : fieldTitle(name);
    const QMap<QString, QString> titles{{u"key"_s, EntryText::tr("Original name")},
                                        {u"name"_s, EntryText::tr("Name")},
                                        {u"color"_s, EntryText::tr("Color")},
                                        {u"kind"_s, EntryText::tr("Kind and fields")},
                                        {u"fields"_s, {}},
                                        {u"targetPeriod"_s, {}},
                                        {u"defaultValue"_s, EntryText::tr("Default value")},
                                        {u"reminderTime"_s, EntryText::tr("Reminder")},
                                        {u"reminderDays"_s, {}},
                                        {u"archived"_s, EntryText::tr("Archived")},
                                        {u"hidden"_s, EntryText::tr("Deleted or merged")}};
    return titles.value(name, name);
}

QString recordFieldText(const Collection &collection, const Fields &fields, const QString &name,
                        const TrackerList &trackers, const QLocale &locale)
{
    if (collection.name == trackerCollection().name)
        return trackerFieldText(fields, name, locale);
    if (collection.name == settingCollection().name && name == u"value")
        return settingValueText(fields, locale);
    if (name != u"category" && name != u"value")
        return fieldText(fields.value(name), locale);
    const EntryFields entry = EntryFields::from(fields);
    const Tracker tracker = trackers.forKey(entry.trackerKey);
    if (name == u"category")
        return fieldText(tracker.name, locale);
    return (QStringList{readingsText(tracker, entry, locale)} + hiddenValueLines(tracker, entry, locale))
        .join(u'\n');
}

QString recordTitle(const Record &record)
{
    const auto name = record.fields.get<QString>(u"name"_s);
    if (record.collection.name == trackerCollection().name)
        return EntryText::tr("Tracker “%1”").arg(Tracker{.name = name}.title());
    if (record.collection.name != settingCollection().name)
        return EntryText::tr("Record in “%1”").arg(record.collection.name);
    const QMap<QString, QString> titles{{u"weekStart"_s, EntryText::tr("Week starts on")},
                                        {u"dayStartHour"_s, EntryText::tr("Day starts at")},
                                        {u"timeZone"_s, EntryText::tr("Time zone")}};
    return EntryText::tr("Setting “%1”").arg(titles.value(name, name));
}

QString headlineText(const Collection &collection, const Fields &fields, const TrackerList &trackers,
                     const QLocale &locale)
{
    if (!holdsEntries(collection))
        return recordTitle({collection, {}, fields});
    const EntryFields entry = EntryFields::from(fields);
    const Tracker tracker = trackers.forKey(entry.trackerKey);
    const QString values = readingsText(tracker, entry, locale);
    return tracker.name.isEmpty() ? values : titledLine(tracker.name, values);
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
        lines = hiddenValueLines(trackers.forKey(entry.trackerKey), entry, locale);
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
    // The import recognizes further values by these names, which fieldTitle() leaves unchanged.
    for (const QString &key : std::as_const(valueKeys))
        names.insert(names.indexOf(u"category"), valueColumnPrefix + key);
    QStringList titles;
    for (const QString &name : std::as_const(names))
        titles += fieldTitle(name);

    QString text = toCsvRow(titles, QLatin1Char('\t'));
    for (const Entry &entry : entries) {
        Fields fields = entry.fields;
        fields.set(u"category"_s, trackers.forKey(entry.fields.trackerKey).name);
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
