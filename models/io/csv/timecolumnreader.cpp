#include "models/io/csv/timecolumnreader.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace daybook {

namespace {

constexpr int lastPlausibleYear = 2200;

/// Returns the zone in a column name such as `Time (UTC+2)` or `timestamp_utc`, or an empty string.
QString zoneInColumnName(const QString &name)
{
    static const QRegularExpression pattern(
        uR"((?:UTC|GMT|Utc|(?<![a-z])(?:utc|gmt))(?![a-z])(?:\s*[+-]\d+(?::\d\d)?)?|[A-Z][a-z]+/[\w+/-]+|(?<![A-Z])[A-Z]{3,4}(?![A-Z]))"_s);
    for (const QRegularExpressionMatch &match : pattern.globalMatch(name)) {
        if (parseTimeZoneName(match.capturedView()).isValid())
            return match.captured();
    }
    return {};
}

} // namespace

TimeColumnReader::TimeColumnReader(const MappedTable &mapped, const CsvFormat &format)
    : m_mapped(mapped),
      m_dateOrder(*format.dateOrder),

      m_dateColumn(mapped.columnOf(ColumnRole::Time)),
      m_timeOfDayColumn(mapped.columnOf(ColumnRole::TimeOfDay)),
      m_zoneColumn(mapped.columnOf(ColumnRole::Zone)),
      m_tableZone(format.timeZone)
{
    for (const int column : {m_timeOfDayColumn, m_dateColumn}) {
        if (m_tableZone.isEmpty())
            m_tableZone = zoneInColumnName(mapped.table.header.value(column));
    }
    if (m_tableZone.isEmpty() && m_zoneColumn < 0)
        m_tableZone = mapped.table.zone;
    for (int i = 0; i < mapped.columns.size(); ++i) {
        const auto &texts = mapped.columns[i].texts;
        if (!texts.isEmpty() && std::all_of(texts.keyBegin(), texts.keyEnd(), [](QStringView text) {
                return QStringList{u" am "_s, u" pm "_s, u" a m "_s, u" p m "_s}.contains(
                    Phrase(text).words());
            }))
            m_meridiemColumn = i;
    }
    qsizetype descents = 0; // minus the ascents
    std::optional<Instant> previous;
    m_times.reserve(mapped.table.rows.size());
    for (const CsvRow *row : mapped.table.rows) {
        const auto &time = m_times.emplace_back(read(*row));
        if (!time || isDateHeading(*row))
            continue;
        descents += previous ? int(time->clockTime < *previous) - int(time->clockTime > *previous) : 0;
        previous = time->clockTime;
    }
    m_isNewestFirst = descents > 0;
}

bool TimeColumnReader::isDateHeading(const CsvRow &row) const
{
    return m_mapped.columns[m_dateColumn].timesOfDay > 0 && row.filledCount() == 1 &&
           isDateText(row.cell(m_dateColumn));
}

std::optional<WrittenTime> TimeColumnReader::read(const CsvRow &row)
{
    const QStringView dateText = row.cell(m_dateColumn);
    const QStringView timeText = row.cell(m_timeOfDayColumn);
    auto parsed = dateText.isEmpty() ? ParsedDateTime() : ParsedDateTime::parse(dateText);
    if (!parsed)
        parsed = ParsedDateTime::parseEpoch(dateText);
    // After an invalid date, the following rows must not get an earlier date.
    if (!parsed || parsed->hasDate)
        m_lastDate = parsed ? parsed->date(m_dateOrder) : QDate();
    if (!m_lastDate.isValid())
        return std::nullopt;
    if (!isMissingValue(timeText)) {
        auto time = ParsedDateTime::parse(timeText);
        if (!time || !time->timeOfDay)
            time = ParsedDateTime::parseNumericTime(timeText);
        if (!time)
            return std::nullopt;
        parsed->timeOfDay = time->timeOfDay;
        parsed->utcOffset = time->utcOffset;
        parsed->hasAmbiguousZone = time->hasAmbiguousZone;
    }
    if (!parsed->hasDate && !parsed->timeOfDay)
        return std::nullopt;
    m_hasAmbiguousZone |= parsed->hasAmbiguousZone;
    if (const QStringView meridiem = row.cell(m_meridiemColumn);
        !meridiem.isEmpty() && parsed->timeOfDay >= 1h && parsed->timeOfDay < 13h)
        parsed->timeOfDay =
            *parsed->timeOfDay % 12h + (meridiem.startsWith(u'p', Qt::CaseInsensitive) ? 12h : 0h);
    // Such a year belongs to another calendar, or is a typing error.
    if (m_lastDate.year() > lastPlausibleYear && !m_mapped.isDaybookFormat)
        return std::nullopt;
    return WrittenTime{clockTimeOf(m_lastDate, parsed->timeOfDay.value_or(0ms)), !parsed->timeOfDay,
                       parsed->utcOffset};
}

std::optional<OffsetDateTime> TimeColumnReader::resolve(const WrittenTime &time, const CsvRow &row,
                                                        const QString &series)
{
    const QStringView zoneCell = row.cell(m_zoneColumn);
    const QString rowZoneName = time.isDateOnly || isMissingValue(zoneCell) ? QString() : zoneCell.toString();
    const QString zoneName = time.isDateOnly || m_tableZone.isEmpty() ? rowZoneName : m_tableZone;
    TimeResolver *zone = zoneNamed(zoneName);
    if (!zone || !zoneNamed(rowZoneName))
        return std::nullopt;
    m_hasUsedZoneColumn |= !time.utcOffset && m_tableZone.isEmpty() && !rowZoneName.isEmpty();
    auto result = time.utcOffset ? OffsetDateTime{time.clockTime - *time.utcOffset, *time.utcOffset}
                                 : resolveIn(*zone, time, series);
    if (!result || result->instant < clockTimeOf({1, 1, 1}, 0ms) ||
        result->instant >= clockTimeOf({9999, 12, 31}, 24h))
        return std::nullopt;
    m_previousTimes[series] = result->instant;
    // Applications write UTC regardless of the local time zone, so the offset 0 is not displayed.
    if (result->utcOffset != 0min || m_mapped.isDaybookFormat || time.isDateOnly)
        return result;
    const auto isUtc = [](const QString &name) { return parseUtcOffset(name) == 0min; };
    m_hasConvertedUtc |= time.utcOffset || isUtc(zoneName);
    const QString &shownZone = rowZoneName.isEmpty() ? zoneName : rowZoneName;
    return zoneNamed(isUtc(shownZone) ? QString() : shownZone)->at(result->instant);
}

std::optional<OffsetDateTime> TimeColumnReader::resolveIn(TimeResolver &zone, const WrittenTime &time,
                                                          const QString &series)
{
    const Instant clockTime = time.clockTime;
    if (time.isDateOnly) {
        const QDate day = entryDay({clockTime}, 0);
        return dateWithoutTime(day, zone.at(clockTime + 12h).utcOffset);
    }
    QList<OffsetDateTime> candidates = zone.resolve(clockTime);
    // The start of a day can fall into the gap when daylight saving time begins.
    if (candidates.isEmpty() && time.clockTime == std::chrono::floor<std::chrono::days>(time.clockTime))
        candidates = zone.resolve(clockTime + 1h);
    if (candidates.isEmpty())
        return std::nullopt;
    if (candidates.size() == 1)
        return candidates.first();
    const auto previous = m_previousTimes.constFind(series);
    const bool hasPrevious = previous != m_previousTimes.cend();
    const bool isLater = m_isNewestFirst ? !hasPrevious || candidates.last().instant < *previous
                                         : hasPrevious && candidates.first().instant <= *previous;
    return isLater ? candidates.last() : candidates.first();
}

/// Returns the local zone if \p name is empty, and null if it is unknown.
TimeResolver *TimeColumnReader::zoneNamed(const QString &name)
{
    if (name.isEmpty())
        return &m_localZone;
    const auto [zone, isNew] = m_zones.try_emplace(name);
    if (const QTimeZone named = isNew ? parseTimeZoneName(name) : QTimeZone(); named.isValid())
        zone->second.emplace(named);
    return zone->second ? &*zone->second : nullptr;
}

} // namespace daybook
