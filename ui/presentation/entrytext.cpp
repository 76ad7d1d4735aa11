#include "ui/presentation/entrytext.h"

#include "models/entry/fieldtext.h"
#include "models/io/csvformat.h"
#include "models/io/csvreader.h"
#include "models/items/datetimeformat.h"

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
    return wallClock.toString(timeOfDay.msec() != 0     ? QStringLiteral("yyyy-MM-dd HH:mm:ss.zzz")
                              : timeOfDay.second() != 0 ? QStringLiteral("yyyy-MM-dd HH:mm:ss")
                                                        : QStringLiteral("yyyy-MM-dd HH:mm"));
}

} // namespace

QString fieldText(const FieldValue &value, const QLocale &locale)
{
    if (const auto *time = std::get_if<OffsetDateTime>(&value))
        return dateTimeText(*time, locale);
    const QString text = formatFieldValue(value, locale);
    return text.isEmpty() ? u"–"_s : text;
}

QString headlineText(const EntryFields &fields, const QLocale &locale)
{
    const QString value = fields.value.toUserText(locale);
    return fields.category.isEmpty() ? value : QStringLiteral("%1 %2").arg(value, fields.category);
}

QStringList detailLines(const Collection &collection, const Fields &fields, const QLocale &locale)
{
    static const QStringList headingFields = {u"value"_s, u"category"_s, u"recordedAt"_s};
    QStringList lines;
    for (const FieldSpec &field : collection.fields) {
        if (fields.contains(field.name) && !headingFields.contains(field.name))
            lines += EntryText::tr("%1: %2").arg(fieldTitle(field.name),
                                                 fieldText(fields.value(field.name), locale));
    }
    return lines;
}

QString entryText(const Collection &collection, const Fields &fields, const QLocale &locale)
{
    const EntryFields entry = EntryFields::from(fields);
    const QStringList heading{headlineText(entry, locale), dateTimeText(entry.recordedAt, locale)};
    return (heading + detailLines(collection, fields, locale)).join(u'\n');
}

QString clipboardText(const QList<Entry> &entries, const QLocale &locale)
{
    QStringList names = {u"recordedAt"_s, u"value"_s, u"category"_s, u"note"_s};
    for (const FieldSpec &field : additionalEntryFields()) {
        const auto hasValue = [&field](const Entry &entry) {
            return Fields(entry.fields).contains(field.name);
        };
        if (std::any_of(entries.begin(), entries.end(), hasValue))
            names += field.name;
    }
    QStringList titles;
    for (const QString &name : std::as_const(names))
        titles += fieldTitle(name);
    QString text = toCsvRow(titles, QLatin1Char('\t'));
    for (const Entry &entry : entries) {
        const Fields fields = entry.fields;
        QStringList cells = {spreadsheetTime(entry.fields.recordedAt)};
        for (const QString &name : names.sliced(1))
            cells += toCsvCell(fields.value(name), locale);
        text += toCsvRow(cells, QLatin1Char('\t'));
    }
    return text;
}

} // namespace daybook
