#include "models/export/formats/spreadsheetformatter.h"

#include "models/calendar/datetimeformat.h"
#include "models/entry/fieldtext.h"
#include "models/export/formats/csvformat.h"
#include "models/export/formats/paymentcolumns.h"
#include "models/tracker/valuetext.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr QByteArrayView spreadsheetByteOrderMark("\xEF\xBB\xBF");

} // namespace

SpreadsheetFormatter::SpreadsheetFormatter(TrackerList trackers, const QLocale &locale, QLatin1Char separator)
    : m_trackers(std::move(trackers)),
      m_locale(locale),
      m_separator(separator),
      m_dateFormat(locale.dateFormat(QLocale::ShortFormat))
{
    static const QRegularExpression year(u"y+"_s);
    m_dateFormat.replace(year, u"yyyy"_s);
    m_locale.setNumberOptions(QLocale::OmitGroupSeparator);
}

QString SpreadsheetFormatter::clipboardText(const QList<Entry> &entries, const TrackerList &trackers,
                                            const QLocale &locale)
{
    SpreadsheetFormatter formatter(trackers, locale, QLatin1Char('\t'));
    formatter.m_dateFormat = u"yyyy-MM-dd"_s;
    formatter.m_keepsMilliseconds = true; // Pasting must yield the same time.
    QList<Record> records;
    for (const Entry &entry : entries)
        records += entry.toRecord();
    formatter.addColumnsFor(records);
    return QString::fromUtf8(formatter.header().sliced(spreadsheetByteOrderMark.size()) +
                             formatter.format(records));
}

QList<std::pair<QString, QString>> SpreadsheetFormatter::valuesOf(const EntryFields &entry) const
{
    QList<std::pair<QString, QString>> values;
    const auto add = [&](TrackerField field, const QString &name, const std::optional<Quantity> &value) {
        if (!value)
            return;
        // A spreadsheet cannot calculate with "12 st 8".
        if (field.unit == stonesAndPounds)
            field.unit = u"lb"_s;
        const auto number = field.toDisplay(value);
        // The title has the code of a currency, because its symbol can be ambiguous.
        const QString unit = number ? field.unit : value->unit;
        const QString suffix = unit.isEmpty() ? QString() : u" (%1)"_s.arg(unit);
        QString title = name + suffix;
        for (int count = 2; std::ranges::count(values, title, &std::pair<QString, QString>::first) > 0;
             ++count)
            title = u"%1 %2%3"_s.arg(name, QString::number(count), suffix);
        const QString cell = number ? cellText(field, *number) : value->number.toUserText(m_locale);
        values.emplaceBack(title, cell);
    };
    const Tracker tracker = m_trackers.forId(entry.trackerId);
    for (const TrackerField &field : tracker.fields) {
        const QString name = tracker.uniqueNameOf(field);
        add(field, name, entry.value(field.key));
        add(field, name + replacedMeterSuffix, entry.replacedReading(field.key));
    }
    for (const EntryValues others = tracker.undefinedValues(entry);
         const auto &[key, value] : others.asKeyValueRange()) {
        if (key == transferKey)
            add({.key = key, .unit = value.unit, .decimals = currencyDecimals(value.unit)},
                transferColumnName, value);
        else
            add({key, key, value.unit}, key, value);
    }
    return values;
}

/// Formats \p number, which is in the display unit of \p field.
QString SpreadsheetFormatter::cellText(TrackerField field, const Rational &number) const
{
    if (field.type == FieldType::CheckMark && (number.sign() == 0 || number == Rational(1)))
        return number.sign() == 0 ? u"✗"_s : u"✓"_s;
    // A spreadsheet reads "7:30" as hours, and cannot calculate with the word of a rating.
    if (!field.isDuration() || field.displayUnit() != u"h")
        field.type = FieldType::Number;
    return formatNumber(field, number, 3, m_locale);
}

void SpreadsheetFormatter::addColumnsFor(const QList<Record> &entries)
{
    for (const Record &entry : entries) {
        const EntryFields fields = EntryFields::from(entry.fields);
        const auto values = valuesOf(fields);
        // A column precedes those of the later fields, so that a tracker keeps the order of its fields.
        qsizetype position = m_valueTitles.size();
        for (auto value = values.rbegin(); value != values.rend(); ++value) {
            if (!m_valueTitles.contains(value->first))
                m_valueTitles.insert(position, value->first);
            position = m_valueTitles.indexOf(value->first);
        }
        m_hasPartsColumn |= !fields.parts.isEmpty();
        m_hasZoneColumn |= !zoneOf(fields.recordedAt).isEmpty();
        for (const Field &field : additionalEntryFields()) {
            if (entry.fields.contains(field.name) && !m_textFields.contains(field.name))
                m_textFields += field.name;
        }
    }
}

QByteArray SpreadsheetFormatter::header() const
{
    QStringList titles =
        QStringList{fieldTitle(u"date"_s), fieldTitle(u"time"_s), fieldTitle(u"tracker"_s)} + m_valueTitles;
    for (const QStringList names = m_textFields + QStringList(u"note"_s); const QString &name : names)
        titles += fieldTitle(name);
    if (m_hasPartsColumn)
        titles += partsColumnName;
    if (m_hasZoneColumn)
        titles += u"UTC offset"_s;
    std::ranges::transform(titles, titles.begin(), escapeFormula);
    // Without the byte order mark, Excel assumes a legacy encoding.
    return toCsvRow(titles, m_separator).toUtf8().prepend(spreadsheetByteOrderMark);
}

QByteArray SpreadsheetFormatter::format(const QList<Record> &entries) const
{
    QByteArray text;
    for (const Record &record : entries) {
        const EntryFields entry = EntryFields::from(record.fields);
        const auto &time = entry.recordedAt.time();
        const QTime clock = time ? time->wallClock().time() : QTime();
        const bool hasMilliseconds = m_keepsMilliseconds && clock.msec() > 0;
        const Qt::DateFormat clockFormat = hasMilliseconds ? Qt::ISODateWithMs : Qt::ISODate;
        QStringList cells = {m_locale.toString(entry.recordedAt.date(), m_dateFormat),
                             clock.toString(clockFormat),
                             escapeFormula(m_trackers.forId(entry.trackerId).title())};
        const qsizetype firstValue = cells.size();
        cells.resize(firstValue + m_valueTitles.size());
        for (const auto values = valuesOf(entry); const auto &[title, value] : values)
            cells[firstValue + m_valueTitles.indexOf(title)] = value;
        for (const QString &name : m_textFields)
            cells += toCsvCell(record.fields.value(name), m_locale);
        cells += escapeFormula(entry.note);
        if (m_hasPartsColumn)
            cells += escapeFormula(partsCell(entry.parts));
        if (m_hasZoneColumn)
            cells += zoneOf(entry.recordedAt);
        text += toCsvRow(cells, m_separator).toUtf8();
    }
    return text;
}

/// Returns the UTC offset, or an empty string if the clock time identifies the instant in the local zone.
QString SpreadsheetFormatter::zoneOf(const EntryTime &recordedAt) const
{
    const auto &time = recordedAt.time();
    if (!time || m_localZone.resolve(time->instant + time->utcOffset) == QList{*time})
        return {};
    return offsetText(*time);
}

} // namespace daybook
