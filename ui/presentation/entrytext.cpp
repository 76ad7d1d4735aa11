#include "ui/presentation/entrytext.h"

#include "models/calendar/datetimeformat.h"
#include "models/entry/fieldtext.h"
#include "models/figures/periodtext.h"
#include "models/items/entrycolumns.h"
#include "models/subjects/money/splitpayment.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/trackersettings.h"

#include <QCoreApplication>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Provides the translation context.
struct EntryText
{
    Q_DECLARE_TR_FUNCTIONS(EntryText)
};

QString titledLine(const QString &title, const QString &text)
{
    return EntryText::tr("%1: %2").arg(title, text);
}

/// Returns the tracker to which the entry, setting or rule \p fields belongs.
Tracker owningTracker(const Fields &fields, const TrackerList &trackers)
{
    return trackers.forId(RecordId::fromString(fields.get<QString>(u"tracker"_s)).value_or(RecordId()));
}

QString entryMemberText(const Fields &fields, const QString &name, const Tracker &tracker,
                        const QLocale &locale)
{
    const EntryFields entry = EntryFields::from(fields);
    if (name == u"date")
        return dateTimeText(entry.recordedAt, locale);
    if (name == u"period")
        return entry.occurrence ? periodText({daysOf(*entry.occurrence)}, locale) : QString();
    if (name == u"importedRow")
        return yesOrNoText(!entry.importedRow.isNull());
    if (name == u"confirmed")
        return yesOrNoText(entry.isConfirmed);
    if (name == u"parts")
        return entry.parts.isEmpty() ? QString() : labelsText(tracker, entry, locale);
    if (name != u"values")
        return formatFieldValue(fields.value(name), locale);
    return (QStringList{readingsText(tracker, entry, locale)} + otherValueTexts(tracker, entry, locale))
        .join(u'\n')
        .trimmed();
}

QString profileTrackersText(const Fields &profile, const TrackerList &trackers)
{
    QStringList names = profile.get<QString>(u"trackers"_s).split(u'\n', Qt::SkipEmptyParts);
    for (QString &name : names)
        name = trackers.forId(RecordId::fromString(name).value_or(RecordId())).title();
    return names.join(u", "_s);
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
        if (tracker.isActive())
            names += tracker.title();
    }
    return names;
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
    if (collection.name == trackerCollection().name)
        return trackerMemberTitle(name);
    if (collection.name == trackerSettingCollection().name)
        return name == u"value" ? EntryText::tr("Setting") : QString();
    if (name == u"time" || name == u"replacedReadings" || name == u"rule" || name == u"distinctFrom")
        return {};
    const QMap<QString, QString> titles{{u"value"_s, fieldTitle(u"values"_s)},
                                        {u"period"_s, EntryText::tr("Recurring entry for")},
                                        {u"importedRow"_s, EntryText::tr("Paired with an imported row")},
                                        {u"payee"_s, EntryText::tr("Payee")},
                                        {u"parts"_s, EntryText::tr("Parts")},
                                        {u"confirmed"_s, EntryText::tr("Confirmed as correct")},
                                        {u"terms"_s, EntryText::tr("Entry and schedule")},
                                        {u"until"_s, EntryText::tr("Until")},
                                        {u"skipped"_s, EntryText::tr("Skipped")},
                                        {u"trackers"_s, EntryText::tr("Trackers")},
                                        {u"profile"_s, EntryText::tr("Import profile")}};
    return titles.value(name, fieldTitle(name));
}

QString recordFieldText(const Collection &collection, const Fields &fields, const QString &name,
                        const TrackerList &trackers, const QLocale &locale)
{
    const Tracker tracker = owningTracker(fields, trackers);
    FieldValue shown = fields.value(name);
    if (name == u"tracker")
        shown = tracker.title();
    else if (holdsEntries(collection))
        shown = entryMemberText(fields, name, tracker, locale);
    else if (collection.name == trackerCollection().name)
        shown = trackerMemberText(fields, name, trackers, locale);
    else if (collection.name == trackerSettingCollection().name)
        shown = trackerSettingText(fields, tracker, locale);
    else if (collection.name == recurrenceCollection().name)
        shown = ruleMemberText(fields, name, tracker, locale);
    else if (collection.name == settingCollection().name && name == u"value")
        shown = settingValueText(fields, locale);
    else if (name == u"trackers")
        shown = profileTrackersText(fields, trackers);
    return fieldText(shown, locale);
}

QString recordTitle(const Record &record, const TrackerList &trackers)
{
    const auto name = record.fields.get<QString>(u"name"_s);
    if (record.collection.name == trackerCollection().name)
        return EntryText::tr("Tracker “%1”").arg(decodeTracker(record).name);
    const QString owner = owningTracker(record.fields, trackers).title();
    if (record.collection.name == trackerSettingCollection().name)
        return EntryText::tr("%1 of “%2”")
            .arg(settingKindTitle(record.fields, owningTracker(record.fields, trackers)), owner);
    if (record.collection.name == recurrenceCollection().name)
        return EntryText::tr("%1 of “%2”").arg(EntryText::tr("Recurring entry"), owner);
    if (record.fields.contains(u"profile"_s))
        return EntryText::tr("Import profile");
    if (record.collection.name != settingCollection().name)
        return EntryText::tr("Record in “%1”").arg(record.collection.name);
    const QMap<QString, QString> titles{
        {u"converted"_s, EntryText::tr("Conversion from Daybook 2.0")},
        {u"weekStart"_s, EntryText::tr("Week starts on")},
        {u"dayStartHour"_s, EntryText::tr("Day starts at")},
        {u"timeZone"_s, EntryText::tr("Time zone")},
        {u"automatic"_s, EntryText::tr("Automatic week start and time zone")}};
    return EntryText::tr("Setting “%1”").arg(titles.value(name, name));
}

QString headlineText(const Collection &collection, const Fields &fields, const TrackerList &trackers,
                     const QLocale &locale)
{
    if (!holdsEntries(collection))
        return recordTitle({collection, {}, fields}, trackers);
    const EntryFields entry = EntryFields::from(fields);
    const Tracker tracker = trackers.forId(entry.trackerId);
    QString values = readingsText(tracker, entry, locale);
    constexpr qsizetype maxNoteLength = 40;
    if (values.isEmpty())
        values = (otherValueTexts(tracker, entry, locale) +
                  QStringList(entry.note.simplified().left(maxNoteLength)))
                     .constFirst();
    return titledLine(tracker.title(), values);
}

QString recordedAtText(const Collection &collection, const Fields &fields, const QLocale &locale)
{
    return holdsEntries(collection) ? dateTimeText(EntryFields::from(fields).recordedAt, locale) : QString();
}

QStringList detailLines(const Collection &collection, const Fields &fields, const TrackerList &trackers,
                        const QLocale &locale)
{
    if (collection.name == settingCollection().name)
        return {titledLine(fieldTitle(u"values"_s), settingValueText(fields, locale))};
    if (collection.name == trackerSettingCollection().name)
        return {recordFieldText(collection, fields, u"value"_s, trackers, locale)};
    if (fields.contains(u"profile"_s))
        return {profileTrackersText(fields, trackers)};
    const QStringList omitted{u"name"_s, u"tracker"_s, u"values"_s, u"date"_s};
    QStringList lines;
    if (holdsEntries(collection)) {
        const EntryFields entry = EntryFields::from(fields);
        lines = otherValueTexts(trackers.forId(entry.trackerId), entry, locale);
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

} // namespace daybook
