#include "models/import/apply/timereader.h"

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

/// Returns true if a date without a year can lie \p days after the previous such date.
bool TimeReader::isPlausibleStep(qint64 days) const
{
    constexpr qint64 maxFirstStep = 300;
    constexpr qint64 maxStepAgainstOrder = 59;
    constexpr qint64 maxStep = 365;
    if (m_direction == 0)
        return std::abs(days) <= maxFirstStep;
    return days * m_direction >= -maxStepAgainstOrder && std::abs(days) <= maxStep;
}

/// The year changes when a date would lead far against the order of the earlier rows.
std::optional<ParsedDateTime> TimeReader::addYear(QStringView text)
{
    const int year = m_lastYearless.isValid() ? m_lastYearless.year() : m_profile.year;
    for (const int candidate : {year, year + 1, year - 1}) {
        const auto parsed = ParsedDateTime::parse(u"%1 %2"_s.arg(text).arg(candidate));
        if (!parsed)
            continue;
        const QDate date = parsed->date(m_profile.format.dateOrder.value_or(DateOrder::DayFirst));
        const qint64 step = m_lastYearless.daysTo(date);
        if (date.isValid() && isPlausibleStep(step) && (m_lastYearless.isValid() || candidate == year)) {
            if (m_direction == 0)
                m_direction = int(std::clamp<qint64>(step, -1, 1));
            m_lastYearless = date;
            return parsed;
        }
    }
    return {};
}

/// Returns the cell for the year. A sheet can state a year only in its first row.
QString TimeReader::yearOf(const CsvRow &row)
{
    if (!row.cell(m_year).isEmpty())
        m_lastYear = row.cell(m_year).toString();
    return m_lastYear;
}

/// Joins the year, the month and the day of \p row, which have separate columns. Returns an empty string if
/// the row has no date.
QString TimeReader::composeDate(const CsvRow &row) const
{
    const int finestColumn = m_day >= 0 ? m_day : m_month;
    if (row.cell(finestColumn).isEmpty() && row.cell(m_year).isEmpty())
        return {};
    const auto partOr = [&](int column, int inherited) {
        if (column < 0)
            return u"1"_s;
        if (row.cell(column).isEmpty() && m_profile.inheritsDate && m_lastDate.isValid())
            return QString::number(inherited);
        return row.cell(column).toString();
    };
    const QString day = m_day < 0 ? u"1"_s : row.cell(m_day).toString();
    return u"%1 %2 %3"_s.arg(partOr(m_year, m_lastDate.year()), partOr(m_month, m_lastDate.month()), day);
}

/// Parses the columns for the time of day and the minute. Returns no value if they are invalid.
std::optional<ParsedDateTime> TimeReader::parseTimeOfDay(const CsvRow &row) const
{
    const QStringView text = cell(row, m_timeOfDay);
    if (m_profile.hasDayFractions)
        return ParsedDateTime::parseDayFraction(text);
    if (m_minute >= 0) {
        const QString minute = cell(row, m_minute).toString().rightJustified(2, u'0');
        if (const auto time = ParsedDateTime::parse(u"%1:%2"_s.arg(text, minute)); time && time->timeOfDay)
            return time;
        return {};
    }
    if (const auto time = ParsedDateTime::parse(text); time && time->timeOfDay)
        return time;
    return ParsedDateTime::parseNumericTime(text);
}

/// Combines the cells of \p row. The date of the result is in m_lastDate.
std::optional<ParsedDateTime> TimeReader::parse(const CsvRow &row)
{
    const QString composed = m_date < 0 ? composeDate(row) : QString();
    const QStringView dateText = m_date < 0 ? composed : row.cell(m_date);
    auto parsed = dateText.isEmpty() ? ParsedDateTime() : ParsedDateTime::parse(dateText);
    if (!parsed && m_profile.numberDates == ImportProfile::NumberDates::DayNumbers)
        parsed = ParsedDateTime::parseDayNumber(dateText);
    if (!parsed && m_profile.numberDates == ImportProfile::NumberDates::SixDigits)
        parsed = ParsedDateTime::parseSixDigits(dateText);
    if (!parsed)
        parsed = ParsedDateTime::parseEpoch(dateText);
    const bool lacksYear = !dateText.isEmpty() && !(parsed && (parsed->hasDate || parsed->timeOfDay));
    if (lacksYear && m_year >= 0)
        parsed = ParsedDateTime::parse(u"%1 %2"_s.arg(dateText, yearOf(row)));
    else if (lacksYear && m_profile.year > 0)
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
    if (!cell(row, m_timeOfDay).isEmpty()) {
        const auto time = parseTimeOfDay(row);
        if (!time)
            return {};
        parsed->timeOfDay = time->timeOfDay;
        parsed->utcOffset = time->utcOffset;
        parsed->ambiguousZone = time->ambiguousZone;
    }
    if (m_groupTime)
        parsed->timeOfDay = m_groupTime;
    const QStringView meridiem = cell(row, m_meridiem);
    if (!meridiem.isEmpty() && parsed->timeOfDay >= 1h && parsed->timeOfDay < 13h) {
        *parsed->timeOfDay %= 12h;
        if (meridiem.startsWith(u'p', Qt::CaseInsensitive))
            *parsed->timeOfDay += 12h;
    }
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
    const bool isShifted = m_isNextDay && parsed->timeOfDay;
    const std::chrono::days shift(isShifted ? 1 : 0);
    m_hasPassedMidnight |= m_isNextDay;
    const Instant clockTime = clockTimeOf(m_lastDate, parsed->timeOfDay.value_or(12h)) + shift;
    if (!parsed->timeOfDay) {
        const auto offset = m_localZone.at(clockTime).utcOffset;
        return RowTime{
            .recordedAt = {clockTime - offset, offset}, .writtenOffset = offset, .hasTimeOfDay = false};
    }
    const QStringView ambiguous = ambiguousZoneName(cell(row, m_zone));
    QString rowZone = ambiguous.isEmpty() ? cell(row, m_zone).toString() : QString();
    if (parsed->utcOffset && !zoneNamed(rowZone)) // The zone only selects the offset that is shown.
        rowZone.clear();
    const QStringView abbreviation = ambiguous.isEmpty() ? parsed->ambiguousZone : ambiguous;
    const QString chosenZone = m_profile.format.zoneFor(abbreviation);
    const QString &writtenZone = chosenZone.isEmpty() ? rowZone : chosenZone;
    if (!zoneNamed(rowZone) || !zoneNamed(writtenZone))
        return {};

    if (writtenZone.isEmpty() && !abbreviation.isEmpty() &&
        std::exchange(m_checkedZone, abbreviation) != abbreviation &&
        QTimeZone::systemTimeZone().abbreviation(toUtcDateTime(clockTime)) != abbreviation)
        m_unclearZone = abbreviation;
    QList<OffsetDateTime> times;
    if (parsed->utcOffset)
        times += OffsetDateTime{clockTime - *parsed->utcOffset, *parsed->utcOffset};
    else
        times = zoneNamed(writtenZone)->resolve(clockTime);
    // The start of a day can fall into the gap when daylight saving time begins.
    if (times.isEmpty() && parsed->timeOfDay == 0ms)
        times = zoneNamed(writtenZone)->resolve(clockTime + 1h);
    if (times.isEmpty())
        return {};
    RowTime time{times.first(), times.first().utcOffset, parsed->utcOffset.has_value()};
    if (times.size() > 1)
        time.laterTime = times.last();
    // Applications write UTC regardless of the local time zone, so that offset is not displayed.
    const auto isUtc = [](const QString &name) { return !name.isEmpty() && parseUtcOffset(name) == 0min; };
    if (m_profile.usesLocalOffset ||
        (time.writtenOffset == 0min && (parsed->utcOffset || isUtc(writtenZone)))) {
        const QString &shownZone = rowZone.isEmpty() ? writtenZone : rowZone;
        TimeResolver *zone = isUtc(shownZone) ? &m_localZone : zoneNamed(shownZone);
        time.recordedAt = zone->at(time.recordedAt.instant);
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
    if (isNew) {
        if (const QTimeZone named = parseTimeZoneName(name); named.isValid())
            zone->second.emplace(named);
    }
    return zone->second ? &*zone->second : nullptr;
}

} // namespace daybook
