#include "models/statistics/meterseries.h"

namespace daybook {

Result<void> MeterSeries::read(ReadingSource &source, const DateRange &, const DateRange &observedDays,
                               const Observer &observe)
{
    m_curves.resize(m_scales.size());
    const TimeWindow observed = observe ? windowOf(observedDays) : TimeWindow();
    TRY(source.scan(Instant::min(), Instant::max(), Qt::AscendingOrder, [&](const Reading &reading) {
        const Instant at = hasTimeOfDay(reading.recordedAt)
                               ? reading.recordedAt.instant
                               : m_calendar.startOf(m_calendar.dayOf(reading.recordedAt));
        for (qsizetype field = 0; field < reading.values.size(); ++field) {
            if (const auto &value = reading.values[field])
                m_curves[size_t(field)].push_back({reading.key, at, *value, reading.replacedValues[field]});
        }
        if (observe && at >= observed.from && at < observed.until)
            observe(reading);
        return true;
    }));
    for (size_t field = 0; field < m_curves.size(); ++field)
        accumulate(field);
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
            for (size_t i = first; i < index; ++i)
                verdicts[i] = curve[i].replaced ? verdicts[i] : judged[i - first];
            if (!isEnd && judged.back() != MeterVerdict::Valid)
                verdicts[index] = MeterVerdict::Restart;
        }
        if (!isEnd)
            readings.push_back(curve[index].value);
    }
    return verdicts;
}

/// Orders the readings of \p field, removes the suspect ones, and computes the consumption.
void MeterSeries::accumulate(size_t field)
{
    Curve &curve = m_curves[field];
    const auto order = [](const Point &point) {
        return std::tuple(point.at, point.replaced.value_or(point.value), point.value);
    };
    if (!std::ranges::is_sorted(curve, {}, order))
        std::ranges::stable_sort(curve, {}, order);
    const std::vector<MeterVerdict> verdicts =
        m_scales[field].field().canRunBackward ? std::vector<MeterVerdict>(curve.size()) : judge(curve);
    size_t validCount = 0;
    qsizetype firstOpen = m_irregularities.size(); // The first whose next valid reading is still unknown.
    for (size_t index = 0; index < verdicts.size(); ++index) {
        Point point = curve[index];
        const Point *previous = validCount > 0 ? &curve[validCount - 1] : nullptr;
        if (verdicts[index] != MeterVerdict::Valid)
            m_irregularities.append({point.key,
                                     qsizetype(field),
                                     verdicts[index],
                                     point.at,
                                     {previous ? previous->at : point.at, point.at}});
        if (verdicts[index] == MeterVerdict::Suspect)
            continue;
        for (; firstOpen < m_irregularities.size(); ++firstOpen)
            m_irregularities[firstOpen].affected.until = point.at;
        if (previous) {
            point.consumption = previous->consumption;
            point.covered = previous->covered;
        }
        if (previous && verdicts[index] == MeterVerdict::Valid) {
            point.increase = point.replaced.value_or(point.value) - previous->value;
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

Bucket MeterSeries::bucket(const DateRange &days) const
{
    const TimeWindow window = windowOf(days);
    const Milliseconds length = window.until - window.from;
    Bucket bucket{.range = days};
    for (size_t field = 0; field < m_scales.size(); ++field) {
        const Curve &curve = m_curves[field];
        const Point start = interpolate(curve, window.from, m_scales[field].roundingSteps());
        const Point end = interpolate(curve, window.until, m_scales[field].roundingSteps());
        const qint64 stepsPerUnit = m_scales[field].stepsPerUnit();
        const Rational total =
            end.consumption.dividedBy(stepsPerUnit) - start.consumption.dividedBy(stepsPerUnit);
        const qint64 coveredMs = (end.covered - start.covered).count();

        FieldStatistics statistics{.count = firstPointFrom(curve, window.until) -
                                            firstPointFrom(curve, window.from)};
        if (coveredMs > 0 || total.sign() != 0)
            statistics.total = total;
        if (coveredMs > 0)
            statistics.dailyMean = total * Rational(Milliseconds(std::chrono::days(1)).count(), coveredMs);
        // An optional field that is not in use does not make the range partial.
        if (coveredMs < length.count() && (field == 0 || statistics.total))
            bucket.isPartial = true;
        bucket.fields.append(statistics);
        bucket.count = std::max(bucket.count, statistics.count);
    }
    return bucket;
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
