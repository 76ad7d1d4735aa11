#include "models/exchange/spreadsheetformatter.h"

#include "models/entry/fieldtext.h"
#include "models/io/csvformat.h"
#include "models/tracker/valuetext.h"
#include "sync/core/filesystem.h"

#include <QRegularExpression>
#include <QSettings>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Returns the separator that spreadsheets expect between cells. Excel uses a regional setting of Windows.
QLatin1Char listSeparator(const QLocale &locale)
{
    if (isWindows && locale.name() == QLocale::system().name()) {
        const QSettings region(uR"(HKEY_CURRENT_USER\Control Panel\International)"_s,
                               QSettings::NativeFormat);
        const QString separator = region.value("sList").toString();
        if (separator == u';' || separator == u'|')
            return QLatin1Char(separator.front().toLatin1());
    }
    return QLatin1Char(locale.decimalPoint() == u',' ? ';' : ',');
}

} // namespace

SpreadsheetFormatter::SpreadsheetFormatter(TrackerList trackers, const QLocale &locale)
    : m_trackers(std::move(trackers)),
      m_locale(locale),
      m_separator(listSeparator(locale)),
      m_dateFormat(locale.dateFormat(QLocale::ShortFormat))
{
    static const QRegularExpression year(u"y+"_s);
    m_dateFormat.replace(year, u"yyyy"_s);
    m_locale.setNumberOptions(QLocale::OmitGroupSeparator);
}

QList<std::pair<QString, QString>> SpreadsheetFormatter::valuesOf(const EntryFields &entry) const
{
    const Tracker tracker = m_trackers.forKey(entry.trackerKey);
    QList<std::pair<QString, QString>> values;
    for (TrackerField field : tracker.fields) {
        // A spreadsheet cannot calculate with "12 st 8" or with the word of a rating.
        field.unit = field.unit == stonesAndPounds ? u"lb"_s : field.unit;
        field.type = field.type == FieldType::Rating ? FieldType::Number : field.type;
        for (const QString &key : {field.key, field.replacedMeterKey()}) {
            const auto value = tracker.valueOf(entry, key);
            if (!value)
                continue;
            TrackerField titled = field;
            titled.name = key == field.key ? field.name : field.name + replacedMeterSuffix;
            const bool isTime = field.isDuration() && field.displayUnit() == u"h";
            field.type = isTime || field.type == FieldType::CheckMark ? field.type : FieldType::Number;
            const Rational number = field.toDisplay(*value);
            const bool isTick =
                field.type == FieldType::CheckMark && (number.sign() == 0 || number == Rational(1));
            values.emplaceBack(titled.title(), !isTick              ? formatNumber(field, number, 3, m_locale)
                                               : number.sign() == 0 ? u"✗"_s
                                                                    : u"✓"_s);
        }
    }
    for (const EntryValues others = tracker.undefinedValues(entry);
         const auto &[key, value] : others.asKeyValueRange())
        values.emplaceBack(key, value.toUserText(m_locale));
    return values;
}

void SpreadsheetFormatter::addColumnsFor(const QList<Record> &entries)
{
    for (const Record &entry : entries) {
        const auto values = valuesOf(EntryFields::from(entry.fields));
        // A column precedes those of the later fields, so that a tracker keeps the order of its fields.
        qsizetype position = m_valueTitles.size();
        for (auto value = values.rbegin(); value != values.rend(); ++value) {
            if (!m_valueTitles.contains(value->first))
                m_valueTitles.insert(position, value->first);
            position = m_valueTitles.indexOf(value->first);
        }
        m_hasZoneColumn |= !zoneOf(entry.fields.get<OffsetDateTime>(u"recordedAt"_s)).isEmpty();
        for (const Field &field : additionalEntryFields()) {
            if (entry.fields.contains(field.name) && !m_textFields.contains(field.name))
                m_textFields += field.name;
        }
    }
}

QByteArray SpreadsheetFormatter::header() const
{
    QStringList titles =
        QStringList{tr("Date"), fieldTitle(u"recordedAt"_s), fieldTitle(u"category"_s)} + m_valueTitles;
    for (const QStringList names = m_textFields + QStringList(u"note"_s); const QString &name : names)
        titles += fieldTitle(name);
    if (m_hasZoneColumn)
        titles += u"UTC offset"_s;
    std::ranges::transform(titles, titles.begin(), escapeFormula);
    return "\xEF\xBB\xBF" + toLine(titles); // Without the byte order mark, Excel assumes a legacy encoding.
}

QByteArray SpreadsheetFormatter::format(const QList<Record> &entries) const
{
    QByteArray text;
    for (const Record &record : entries) {
        const EntryFields entry = EntryFields::from(record.fields);
        const QDateTime time = entry.recordedAt.wallClock();
        const Tracker tracker = m_trackers.forKey(entry.trackerKey);
        QStringList cells = {m_locale.toString(time.date(), m_dateFormat),
                             hasTimeOfDay(entry.recordedAt) ? time.toString(u"HH:mm:ss"_s) : QString(),
                             escapeFormula(tracker.name.isEmpty() ? QString() : tracker.title())};
        const qsizetype firstValue = cells.size();
        cells.resize(firstValue + m_valueTitles.size());
        for (const auto values = valuesOf(entry); const auto &[title, value] : values)
            cells[firstValue + m_valueTitles.indexOf(title)] = value;
        for (const QString &name : m_textFields)
            cells += toCsvCell(record.fields.value(name), m_locale);
        cells += escapeFormula(entry.note);
        if (m_hasZoneColumn)
            cells += zoneOf(entry.recordedAt);
        text += toLine(cells);
    }
    return text;
}

/// Returns the UTC offset of \p time, or an empty string if its clock time identifies it in the local zone.
QString SpreadsheetFormatter::zoneOf(const OffsetDateTime &time) const
{
    if (!hasTimeOfDay(time) || m_localZone.resolve(time.instant + time.utcOffset) == QList{time})
        return {};
    return time.utcOffset.count() == 0 ? u"UTC"_s : u"UTC"_s + time.toRfc3339().right(6);
}

QByteArray SpreadsheetFormatter::toLine(const QStringList &cells) const
{
    return toCsvRow(cells, m_separator).toUtf8();
}

} // namespace daybook
