#include "models/import/profile/timereader.h"

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace daybook {

namespace {

/// Any other year belongs to another calendar, or is a typing error.
constexpr int firstPlausibleYear = 1900;
constexpr int lastPlausibleYear = 2200;
constexpr Milliseconds endOfNight = 6h;

int columnFor(const ImportProfile &profile, ColumnRole role, const QString &group)
{
    const ColumnRule *rule = profile.find(role, group);
    return rule ? rule->column : -1;
}

} // namespace

TimeReader::TimeReader(const ImportProfile &profile, const QString &group)
    : m_profile(profile),
      m_date(columnFor(profile, ColumnRole::Time, group)),
      m_year(columnFor(profile, ColumnRole::Year, group)),
      m_month(columnFor(profile, ColumnRole::Month, group)),
      m_day(columnFor(profile, ColumnRole::Day, group)),
      m_timeOfDay(columnFor(profile, ColumnRole::TimeOfDay, group)),
      m_minute(columnFor(profile, ColumnRole::Minute, group)),
      m_meridiem(columnFor(profile, ColumnRole::Meridiem, group)),
      m_zone(columnFor(profile, ColumnRole::Zone, group)),
      m_groupTime(ParsedDateTime::parse(group).value_or(ParsedDateTime()).timeOfDay)
{
}

QStringView TimeReader::cell(const CsvRow &row, int column) const
{
    const QStringView text = row.cell(column);
    return m_profile.missing.contains(text) ? QStringView() : text;
}

/// The year changes when a date would lead far against the order of the earlier rows.
std::optional<ParsedDateTime> TimeReader::addYear(QStringView text)
{
    const int year = m_lastYearless.isValid() ? m_lastYearless.year() : m_profile.year;
    for (const int candidate : {year, year + 1, year - 1}) {
        const auto parsed = ParsedDateTime::parse(u"%1 %2"_s.arg(text).arg(candidate));
        const QDate date =
            parsed ? parsed->date(m_profile.format.dateOrder.value_or(DateOrder::DayFirst)) : QDate();
        const qint64 step = m_lastYearless.daysTo(date);
        const bool fits =
            m_direction == 0 ? std::abs(step) <= 300 : step * m_direction > -60 && std::abs(step) < 366;
        if (date.isValid() && fits && (m_lastYearless.isValid() || candidate == year)) {
            m_direction = m_direction != 0 ? m_direction : int(std::clamp<qint64>(step, -1, 1));
            m_lastYearless = date;
            return parsed;
        }
    }
    return {};
}

/// Combines the cells of \p row. The date of the result is in m_lastDate.
std::optional<ParsedDateTime> TimeReader::parse(const CsvRow &row)
{
    QString composed;
    if (m_date < 0 && row.cell(m_day >= 0 ? m_day : m_month).size() + row.cell(m_year).size() > 0) {
        const auto partOr = [&](int column, int inherited) {
            const bool inherits =
                row.cell(column).isEmpty() && m_profile.inheritsDate && m_lastDate.isValid();
            return column < 0 ? u"1"_s : inherits ? QString::number(inherited) : row.cell(column).toString();
        };
        composed = u"%1 %2 %3"_s.arg(partOr(m_year, m_lastDate.year()), partOr(m_month, m_lastDate.month()),
                                     m_day < 0 ? u"1"_s : row.cell(m_day).toString());
    }
    const QStringView dateText = m_date < 0 ? composed : row.cell(m_date);
    auto parsed = dateText.isEmpty() ? ParsedDateTime() : ParsedDateTime::parse(dateText);
    if (!parsed)
        parsed = ParsedDateTime::parseEpoch(dateText);
    if (m_profile.year > 0 && !dateText.isEmpty() && !(parsed && (parsed->hasDate || parsed->timeOfDay)))
        parsed = addYear(dateText);
    // After an invalid date, the following rows must not get an earlier date.
    if (!parsed || parsed->hasDate || !m_profile.inheritsDate) {
        const DateOrder order =
            m_date < 0 ? DateOrder::YearFirst : m_profile.format.dateOrder.value_or(DateOrder::YearFirst);
        m_lastDate = parsed ? parsed->date(order) : QDate();
        m_lastTimeOfDay.reset();
        m_isNextDay = false;
    }
    if (!m_lastDate.isValid() || m_lastDate.year() < firstPlausibleYear ||
        m_lastDate.year() > lastPlausibleYear)
        return {};
    if (const QStringView hour = cell(row, m_timeOfDay); !hour.isEmpty()) {
        auto time = m_minute < 0 ? ParsedDateTime::parse(hour)
                                 : ParsedDateTime::parse(u"%1:%2"_s.arg(
                                       hour, cell(row, m_minute).toString().rightJustified(2, u'0')));
        if (!time || !time->timeOfDay)
            time = m_minute < 0 ? ParsedDateTime::parseNumericTime(hour) : std::nullopt;
        if (!time)
            return {};
        parsed->timeOfDay = time->timeOfDay;
        parsed->utcOffset = time->utcOffset;
        parsed->hasAmbiguousZone = time->hasAmbiguousZone;
    }
    parsed->timeOfDay = m_groupTime ? m_groupTime : parsed->timeOfDay;
    if (const QStringView meridiem = cell(row, m_meridiem);
        !meridiem.isEmpty() && parsed->timeOfDay >= 1h && parsed->timeOfDay < 13h)
        parsed->timeOfDay =
            *parsed->timeOfDay % 12h + (meridiem.startsWith(u'p', Qt::CaseInsensitive) ? 12h : 0h);
    return parsed;
}

std::optional<RowTime> TimeReader::read(const CsvRow &row)
{
    const auto parsed = parse(row);
    if (!parsed)
        return {};
    if (m_profile.passesMidnight && parsed->timeOfDay) {
        // A later time after midnight continues the night. Any other time is on the written day again.
        m_isNextDay =
            parsed->timeOfDay < endOfNight && (m_isNextDay || m_lastTimeOfDay >= *parsed->timeOfDay + 12h);
        m_lastTimeOfDay = parsed->timeOfDay;
    }
    const std::chrono::days shift(m_isNextDay && parsed->timeOfDay ? 1 : 0);
    m_hasPassedMidnight |= m_isNextDay;
    const Instant clockTime = clockTimeOf(m_lastDate, parsed->timeOfDay.value_or(12h)) + shift;
    if (!parsed->timeOfDay) {
        const auto offset = m_localZone.at(clockTime).utcOffset;
        return RowTime{
            .recordedAt = {clockTime - offset, offset}, .writtenOffset = offset, .hasTimeOfDay = false};
    }
    const QString rowZone = cell(row, m_zone).toString();
    const QString &writtenZone = m_profile.format.timeZone.isEmpty() ? rowZone : m_profile.format.timeZone;
    if (!zoneNamed(rowZone) || !zoneNamed(writtenZone))
        return {};
    m_hasIgnoredZone |= parsed->hasAmbiguousZone && writtenZone.isEmpty();
    QList<OffsetDateTime> times =
        parsed->utcOffset ? QList{OffsetDateTime{clockTime - *parsed->utcOffset, *parsed->utcOffset}}
                          : zoneNamed(writtenZone)->resolve(clockTime);
    // The start of a day can fall into the gap when daylight saving time begins.
    if (times.isEmpty() && parsed->timeOfDay == 0ms)
        times = zoneNamed(writtenZone)->resolve(clockTime + 1h);
    if (times.isEmpty())
        return {};
    RowTime time{times.first(), times.first().utcOffset, parsed->utcOffset.has_value(),
                 times.size() > 1 ? std::optional(times.last()) : std::nullopt};
    // Applications write UTC regardless of the local time zone, so that offset is not displayed.
    const auto isUtc = [](const QString &name) { return !name.isEmpty() && parseUtcOffset(name) == 0min; };
    if (m_profile.usesLocalOffset ||
        (time.writtenOffset == 0min && (parsed->utcOffset || isUtc(writtenZone)))) {
        const QString &shownZone = rowZone.isEmpty() ? writtenZone : rowZone;
        time.recordedAt = zoneNamed(isUtc(shownZone) ? QString() : shownZone)->at(time.recordedAt.instant);
        m_hasConvertedUtc |= !m_profile.usesLocalOffset;
    }
    time.writtenOffset -= shift;
    return time;
}

/// Returns the local zone if \p name is empty, and null if it is unknown.
TimeResolver *TimeReader::zoneNamed(const QString &name)
{
    if (name.isEmpty())
        return &m_localZone;
    const auto [zone, isNew] = m_zones.try_emplace(name);
    if (const QTimeZone named = isNew ? parseTimeZoneName(name) : QTimeZone(); named.isValid())
        zone->second.emplace(named);
    return zone->second ? &*zone->second : nullptr;
}

} // namespace daybook
