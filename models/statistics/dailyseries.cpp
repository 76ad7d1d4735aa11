#include "models/statistics/dailyseries.h"

#include "models/statistics/history.h"
#include "models/statistics/pricing.h"

namespace daybook {

Result<void> DailySeries::read(ReadingSource &source, const DateRange &days, const DateRange &observedDays,
                               const Observer &observe)
{

    auto current = m_days.end();
    return source.scan(datesFor(days), Qt::AscendingOrder, [&](const Reading &reading) {
        const QDate day = m_calendar.dayOf(reading.recordedAt);
        if (current == m_days.end() || current->first != day)
            current = m_days.try_emplace(m_days.end(), day, m_scales.size());
        for (size_t field = 0; field < m_scales.size(); ++field) {
            const auto &value = reading.values[qsizetype(field)];
            const FieldScale &scale = m_scales[field];
            Tally &tally = current->second[field];
            // Fuel counts even if its entry has a distance of 0, and therefore no result.
            if (scale.isRatio())
                tally.addInputs(reading.inputs, day);
            if (!value)
                continue;
            if (scale.field().type != FieldType::CheckMark) {
                tally.add(*value, scale.compareWithTarget(*value, day));
                continue;
            }
            // A check mark counts once per day.
            const qint64 mark = *value > 0 ? scale.stepsPerUnit() : 0;
            if (mark > tally.maximum) {
                tally = {};
                tally.add(mark, scale.compareWithTarget(mark, day));
            }
        }
        if (observe && observedDays.contains(day))
            observe(reading);
        return true;
    });
}

Bucket DailySeries::bucket(const DateRange &days) const
{
    Bucket bucket{.range = days, .isPartial = days.to >= m_history.to};
    if (days.isBounded() && days.dayCount() > 0 && days.from < m_history.from)
        bucket.coverage = Rational(std::max<qint64>(m_history.from.daysTo(days.to) + 1, 0), days.dayCount());
    const qint64 elapsedDays =
        std::max(days.from, m_history.from).daysTo(std::min(days.to, m_history.to)) + 1;
    for (size_t field = 0; field < m_scales.size(); ++field) {
        Tally tally;
        WideSum elapsedSum;
        for (auto day = m_days.lower_bound(days.from); day != m_days.end() && day->first <= days.to; ++day) {
            tally.add(day->second[field]);
            if (field == 0 && day->second[field].count > 0)
                ++bucket.recordedDays;
            if (day->first <= m_history.to)
                elapsedSum.add(day->second[field].sum);
        }
        FieldStatistics statistics = tally.toStatistics(m_scales[field], m_kind);
        // A day before the first entry or in the future is unknown rather than 0.
        if (statistics.total && elapsedDays > 0)
            statistics.dailyMean =
                elapsedSum.dividedBy(m_scales[field].stepsPerUnit()) / Rational(elapsedDays);
        else if (statistics.count == 0)
            statistics.total.reset();
        bucket.fields.append(statistics);
        bucket.count = std::max(bucket.count, statistics.count);
    }
    if (m_kind == TrackerKind::Amount && days.isBounded())
        bucket.cost = Pricing(*this).cost(days);
    return bucket;
}

Series::Usage DailySeries::usage(size_t field, const DateRange &days) const
{
    WideSum sum;
    for (auto day = m_days.lower_bound(days.from); day != m_days.end() && day->first <= days.to; ++day)
        sum.add(day->second[field].sum);
    const qint64 knownDays = std::max<qint64>(commonDays(days, m_history).dayCount(), 0);
    return {sum.dividedBy(m_scales[field].stepsPerUnit()), Rational(knownDays, days.dayCount())};
}

bool DailySeries::showsSeason(size_t field, const DateRange &days) const
{
    const auto count = std::count_if(m_days.lower_bound(days.from), m_days.upper_bound(days.to),
                                     [field](const auto &day) { return day.second[field].count > 0; });
    return count * 10 >= days.dayCount() * 9; // A day without a value counts as 0, so few may be missing.
}

DateRange DailySeries::recordedRange(size_t field) const
{
    DateRange range;
    for (const auto &[day, tallies] : m_days) {
        if (tallies[field].count > 0)
            range = {range.from.isValid() ? range.from : day, day};
    }
    return range;
}

QList<MovingAverage> DailySeries::movingAverages(size_t field, const DateRange &days, int step) const
{
    QList<MovingAverage> averages;
    QList<MovingAverage> window; // The daily means that `sum` contains, oldest first.
    Rational sum;
    for (QDate day = days.from.addDays(days.from.daysTo(days.to) % step); day <= days.to;
         day = day.addDays(step)) {
        const QDate firstDay = day.addDays(-6);
        while (!window.isEmpty() && window.first().day < firstDay)
            sum = sum - window.takeFirst().value;
        const QDate firstNewDay = window.isEmpty() ? firstDay : window.last().day.addDays(1);
        for (auto next = m_days.lower_bound(firstNewDay); next != m_days.end() && next->first <= day;
             ++next) {
            const Tally &tally = next->second[field];
            if (tally.count == 0)
                continue;
            window.append({next->first, tally.sum.dividedBy(tally.count * m_scales[field].stepsPerUnit())});
            sum = sum + window.last().value;
        }
        if (window.isEmpty())
            continue;
        std::optional<Rational> mean;
        if (m_scales[field].isRatio())
            mean = bucket({firstDay, day}).fields[qsizetype(field)].mean;
        else
            mean = sum / Rational(window.size());
        if (mean)
            averages.append({day, *mean});
    }
    return averages;
}

} // namespace daybook
