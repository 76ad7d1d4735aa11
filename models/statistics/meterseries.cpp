#include "models/statistics/meterseries.h"

#include "models/statistics/pricing.h"

namespace daybook {

Result<void> MeterSeries::read(ReadingSource &source, const DateRange &, const DateRange &observedDays,
                               const Observer &observe)
{
    m_curves.resize(m_scales.size());
    std::vector<Curve> untimed(m_scales.size());
    const TimeWindow observed = observe ? windowOf(observedDays) : TimeWindow();
    TRY(source.scan({}, Qt::AscendingOrder, [&](const Reading &reading) {
        const auto &time = reading.recordedAt.time();
        const Instant at = time ? time->instant : m_calendar.startOf(reading.recordedAt.date());
        std::vector<Curve> &curves = time ? m_curves : untimed;
        for (qsizetype field = 0; field < reading.values.size(); ++field) {
            if (const auto &value = reading.values[field])
                curves[size_t(field)].push_back({reading.key, at, *value, reading.replacedValues[field]});
        }
        if (observe && at >= observed.from && at < observed.until)
            observe(reading);
        return true;
    }));
    for (size_t field = 0; field < m_curves.size(); ++field) {
        arrange(field, std::move(untimed[field]));
        dropRepeatedReplacements(m_curves[field]);
        accumulate(field);
    }
    std::ranges::stable_sort(m_irregularities, {}, &Irregularity::at);
    return {};
}

/// Judges the readings of each meter separately. A recorded replacement is never suspect. If the last
/// reading of its old meter does not fit, it is a restart.
std::vector<MeterVerdict> MeterSeries::judge(const Curve &curve)
{
    std::vector<MeterVerdict> verdicts(curve.size());
    std::vector<qint64> readings;
    for (size_t index = 0; index <= curve.size(); ++index) {
        const bool isEnd = index == curve.size();
        if (isEnd || curve[index].replaced) {
            const size_t first = index - readings.size();
            if (!isEnd)
                readings.push_back(curve[index].replaced.value_or(0));
            const std::vector<MeterVerdict> judged = judgeMeterReadings(std::exchange(readings, {}));
            for (size_t i = first; i < index; ++i) {
                if (!curve[i].replaced)
                    verdicts[i] = judged[i - first];
            }
            if (!isEnd && judged.back() != MeterVerdict::Valid)
                verdicts[index] = MeterVerdict::Restart;
        }
        if (!isEnd)
            readings.push_back(curve[index].value);
    }
    return verdicts;
}

/// Returns the instant for \p point, which has no time and is at the start of its day. It moves directly
/// after the nearest lower reading of that day in the sorted \p timed, unless it is nearer below the day's
/// first one.
Instant MeterSeries::positionByValue(const Point &point, const Curve &timed) const
{
    const auto first = firstPointFrom(timed, point.at);
    if (first == timed.end())
        return point.at;
    const Instant dayEnd = m_calendar.startOf(m_calendar.dayAt(point.at).addDays(1));
    Instant position = point.at;
    qint64 smallestRise = first->continuedValue() - point.value;
    for (auto other = first; other != timed.end() && other->at < dayEnd; ++other) {
        const qint64 rise = point.continuedValue() - other->value;
        if (rise >= 0 && (smallestRise < 0 || rise <= smallestRise) && smallestRise != 0) {
            smallestRise = rise;
            position = std::min(other->at + Milliseconds(1), dayEnd - Milliseconds(1));
        }
    }
    return position;
}

/// Orders the readings of \p field, and fits the readings \p untimed among them.
void MeterSeries::arrange(size_t field, Curve untimed)
{
    Curve &curve = m_curves[field];
    const auto order = [](const Point &point) {
        return std::tuple(point.at, point.continuedValue(), point.value);
    };
    if (!std::ranges::is_sorted(curve, {}, order))
        std::ranges::stable_sort(curve, {}, order);
    if (untimed.empty())
        return;
    if (!m_scales[field].field().canRunBackward) {
        for (Point &point : untimed)
            point.at = positionByValue(point, curve);
    }
    curve.insert(curve.end(), untimed.begin(), untimed.end());
    std::ranges::stable_sort(curve, {}, order);
}

/// Turns the second record of one replacement into a plain reading of the new meter. Otherwise, the new meter
/// would seem to have counted up to the last reading of the old one.
void MeterSeries::dropRepeatedReplacements(Curve &curve)
{
    constexpr std::chrono::days maxDelay(14);
    constexpr std::chrono::hours sameDay(18);
    const Point *original = nullptr;
    Milliseconds allowedDelay = maxDelay;
    for (size_t index = 0; index < curve.size(); ++index) {
        Point &point = curve[index];
        if (!point.replaced)
            continue;
        if (original) {
            const Milliseconds delay = point.at - original->at;
            const qint64 difference = std::abs(*point.replaced - original->continuedValue());
            const bool endsOldMeter = difference < std::abs(*point.replaced - curve[index - 1].value) &&
                                      (delay < sameDay || difference <= std::abs(*point.replaced) / 100);
            if (endsOldMeter && delay <= allowedDelay) {
                point.replaced.reset();
                continue;
            }
            // A counter that is reset at regular times also ends with similar readings.
            allowedDelay = std::min<Milliseconds>(maxDelay, delay / 4);
        }
        original = &point;
    }
}

/// Removes the suspect readings of \p field, and computes the consumption.
void MeterSeries::accumulate(size_t field)
{
    Curve &curve = m_curves[field];
    const bool canFall = m_scales[field].field().canRunBackward;
    const auto verdicts = canFall ? std::vector(curve.size(), MeterVerdict::Valid) : judge(curve);
    size_t validCount = 0;
    qsizetype firstOpen = m_irregularities.size(); // The first whose next valid reading is still unknown.
    for (size_t index = 0; index < verdicts.size(); ++index) {
        Point point = curve[index];
        const Point *previous = validCount > 0 ? &curve[validCount - 1] : nullptr;
        if (verdicts[index] != MeterVerdict::Valid) {
            const TimeWindow affected{previous ? previous->at : point.at, point.at};
            m_irregularities.append({point.key, qsizetype(field), verdicts[index], point.at, affected});
        }
        if (verdicts[index] == MeterVerdict::Suspect)
            continue;
        for (; firstOpen < m_irregularities.size(); ++firstOpen)
            m_irregularities[firstOpen].affected.until = point.at;
        if (previous) {
            point.consumption = previous->consumption;
            point.covered = previous->covered;
        }
        if (previous && verdicts[index] == MeterVerdict::Valid) {
            point.increase = point.continuedValue() - previous->value;
            point.consumption.add(*point.increase);
            point.covered += point.at - previous->at;
        }
        curve[validCount++] = point;
    }
    curve.resize(validCount);
}

TimeWindow MeterSeries::windowOf(const DateRange &days) const
{
    return {m_calendar.startOf(days.from), m_calendar.startOf(days.to.addDays(1))};
}

MeterSeries::Curve::const_iterator MeterSeries::firstPointFrom(const Curve &curve, Instant at)
{
    return std::partition_point(curve.begin(), curve.end(),
                                [at](const Point &point) { return point.at < at; });
}

/// Returns `consumption` and `covered` at the instant \p at. The cumulative consumption is rounded to
/// \p roundingSteps, so the consumptions of adjacent ranges add up exactly.
MeterSeries::Point MeterSeries::interpolate(const Curve &curve, Instant at, qint64 roundingSteps)
{
    const auto next = firstPointFrom(curve, at);
    if (next == curve.begin())
        return {};
    Point point = *std::prev(next);
    if (next != curve.end() && next->increase) {
        const Rational share((at - point.at).count(), (next->at - point.at).count());
        // The result is an integer below 2^53, which a double represents exactly.
        point.consumption.add(
            static_cast<qint64>((Rational(*next->increase, roundingSteps) * share).rounded().toDouble()) *
            roundingSteps);
        point.covered += at - point.at;
    }
    return point;
}

MeterSeries::Usage MeterSeries::usage(size_t field, const DateRange &days) const
{
    const TimeWindow window = windowOf(days);
    const Point start = interpolate(m_curves[field], window.from, m_scales[field].roundingSteps());
    const Point end = interpolate(m_curves[field], window.until, m_scales[field].roundingSteps());
    const qint64 stepsPerUnit = m_scales[field].stepsPerUnit();
    // A time zone can skip a whole day.
    return {end.consumption.dividedBy(stepsPerUnit) - start.consumption.dividedBy(stepsPerUnit),
            Rational((end.covered - start.covered).count(),
                     std::max<qint64>((window.until - window.from).count(), 1))};
}

Bucket MeterSeries::bucket(const DateRange &days) const
{
    const TimeWindow window = windowOf(days);
    const Rational length((window.until - window.from).count(), Milliseconds(std::chrono::days(1)).count());
    Bucket bucket{.range = days, .cost = Pricing(*this).cost(days)};
    for (size_t field = 0; field < m_scales.size(); ++field) {
        const Curve &curve = m_curves[field];
        const auto [total, coverage] = usage(field, days);
        FieldStatistics statistics{.count = firstPointFrom(curve, window.until) -
                                            firstPointFrom(curve, window.from)};
        if (coverage.sign() > 0 || total.sign() != 0)
            statistics.total = total;
        if (coverage.sign() > 0)
            statistics.dailyMean = total / (coverage * length);
        if (field == 0)
            bucket.coverage = coverage;
        // An optional field that is not in use does not make the range partial.
        if (coverage < Rational(1) && (field == 0 || statistics.total))
            bucket.isPartial = true;
        bucket.fields.append(statistics);
        bucket.count = std::max(bucket.count, statistics.count);
    }
    return bucket;
}

bool MeterSeries::showsSeason(size_t field, const DateRange &days) const
{
    constexpr std::chrono::days maxInterval(100); // Some meters are read once a quarter.
    const Curve &curve = m_curves[field];
    const auto next = firstPointFrom(curve, m_calendar.startOf(days.from.addDays(days.dayCount() / 2)));
    return next != curve.begin() && next != curve.end() && next->increase &&
           next->at - std::prev(next)->at <= maxInterval;
}

DateRange MeterSeries::recordedRange(size_t field) const
{
    const Curve &curve = m_curves[field];
    if (curve.empty())
        return {};
    return {m_calendar.dayAt(curve.front().at), m_calendar.dayAt(curve.back().at)};
}

QHash<qint64, qint64> MeterSeries::increases(size_t field, const DateRange &days) const
{
    const TimeWindow window = windowOf(days);
    const Curve &curve = m_curves[field];
    QHash<qint64, qint64> found;
    for (auto point = firstPointFrom(curve, window.from); point != curve.end() && point->at < window.until;
         ++point) {
        if (point->increase)
            found.insert(point->key, *point->increase);
    }
    return found;
}

std::optional<Bucket> MeterSeries::latestMonth(QDate today) const
{
    const Curve &curve = m_curves.front();
    const auto end = firstPointFrom(curve, m_calendar.startOf(today.addDays(1)));
    if (end == curve.begin())
        return {};
    // A reading on the first day completes the previous month, and covers only hours of the new one.
    const QDate lastDay = m_calendar.dayAt(std::prev(end)->at);
    Period month = m_calendar.period(PeriodUnit::Month, lastDay.addDays(-1));
    if (!bucket(month.range).fields.constFirst().total)
        month = m_calendar.period(PeriodUnit::Month, lastDay);
    Bucket latest = bucket(month.range);
    latest.period = month;
    latest.range.to = std::min(month.range.to, lastDay);
    return latest.fields.constFirst().total ? std::optional(latest) : std::nullopt;
}

QList<MeterSeries::Irregularity> MeterSeries::irregularities(const DateRange &days, qsizetype limit) const
{
    const TimeWindow window = windowOf(days);
    QList<Irregularity> found = m_irregularities;
    found.removeIf([&window](const Irregularity &irregularity) {
        return irregularity.affected.until < window.from || irregularity.affected.from >= window.until;
    });
    return found.mid(0, limit);
}

} // namespace daybook
