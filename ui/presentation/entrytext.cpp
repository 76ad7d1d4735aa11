#include "ui/presentation/entrytext.h"

#include "models/io/csvreader.h"
#include "models/items/datetimeformat.h"

#include <QCoreApplication>

namespace daybook {

namespace {

/// Provides the translation context.
struct EntryText
{
    Q_DECLARE_TR_FUNCTIONS(EntryText)
};

QString orDash(const QString &text) { return text.isEmpty() ? QStringLiteral("–") : text; }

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

QString fieldName(EntryField field)
{
    switch (field) {
    case EntryField::Value: return EntryText::tr("Value");
    case EntryField::RecordedAt: return EntryText::tr("Time");
    case EntryField::Category: return EntryText::tr("Category");
    case EntryField::Note: break;
    }
    return EntryText::tr("Note");
}

QString fieldText(const EntryFields &fields, EntryField field, const QLocale &locale)
{
    switch (field) {
    case EntryField::Value: return fields.value.toUserText(locale);
    case EntryField::RecordedAt: return dateTimeText(fields.recordedAt, locale);
    case EntryField::Category: return orDash(fields.category);
    case EntryField::Note: break;
    }
    return orDash(fields.note);
}

QString headlineText(const EntryFields &fields, const QLocale &locale)
{
    const QString value = fields.value.toUserText(locale);
    return fields.category.isEmpty() ? value : QStringLiteral("%1 %2").arg(value, fields.category);
}

QString entryText(const EntryFields &fields, const QLocale &locale)
{
    QStringList lines{headlineText(fields, locale), dateTimeText(fields.recordedAt, locale)};
    if (!fields.note.isEmpty())
        lines << fields.note;
    return lines.join(QLatin1Char('\n'));
}

QString clipboardText(const QList<Entry> &entries, const QLocale &locale)
{
    constexpr QLatin1Char tab('\t');
    QString text = toCsvRow({fieldName(EntryField::RecordedAt), fieldName(EntryField::Value),
                             fieldName(EntryField::Category), fieldName(EntryField::Note)},
                            tab);
    for (const Entry &entry : entries) {
        const EntryFields &fields = entry.fields;
        text += toCsvRow({spreadsheetTime(fields.recordedAt), fields.value.toUserText(locale),
                          escapeFormula(fields.category), escapeFormula(fields.note)},
                         tab);
    }
    return text;
}

} // namespace daybook
