#include "models/statistics/meterseries.h"

namespace daybook {

Result<void> MeterSeries::read(ReadingSource &source, const DateRange &days, const DateRange &observedDays,
                               const Observer &observe)
{
    m_curves.resize(m_scales.size());
    const TimeWindow window = TimeWindow::around(days);
    TRY_ASSIGN(const auto before, findNeighbor(source, {.until = window.from}, Qt::DescendingOrder));
    TRY_ASSIGN(const auto after, findNeighbor(source, {.from = window.until}, Qt::AscendingOrder));
    const TimeWindow observed = observe ? windowOf(observedDays) : TimeWindow();
    return source.scan(before.value_or(window.from), after.value_or(window.until) + Milliseconds(1),
                       Qt::AscendingOrder, [&](const Reading &reading) {
                           add(reading);
                           const Instant at = reading.recordedAt.instant;
                           if (observe && at >= observed.from && at < observed.until)
                               observe(reading);
                           return true;
                       });
}

/// Returns the instant up to which \p window must be read in \p order to find a value for every field.
Result<std::optional<Instant>> MeterSeries::findNeighbor(ReadingSource &source, const TimeWindow &window,
                                                         Qt::SortOrder order) const
{
    // Without a limit, a field that is never filled in would cause a scan of the whole history.
    constexpr int maxReadings = 1000;
    std::optional<Instant> neighbor;
    std::vector<bool> isFound(m_scales.size());
    int count = 0;
    TRY(source.scan(window.from, window.until, order, [&](const Reading &reading) {
        for (size_t field = 0; field < isFound.size(); ++field) {
            if (!isFound[field] && reading.values[qsizetype(field)]) {
                isFound[field] = true;
                neighbor = reading.recordedAt.instant;
            }
        }
        return ++count < maxReadings && std::find(isFound.begin(), isFound.end(), false) != isFound.end();
    }));
    return neighbor;
}

void MeterSeries::add(const Reading &reading)
{
    for (size_t field = 0; field < m_scales.size(); ++field) {
        const auto &value = reading.values[qsizetype(field)];
        if (!value)
            continue;
        const FieldScale &scale = m_scales[field];
        Curve &curve = m_curves[field];
        Point point{.key = reading.key, .at = reading.recordedAt.instant, .value = scale.steps(*value)};
        if (!curve.empty()) {
            const Point &previous = curve.back();
            point.increase =
                scale.steps(reading.replacedValues[qsizetype(field)].value_or(*value)) - previous.value;
            point.consumption = previous.consumption;
            point.covered = previous.covered;
            if (point.increase >= 0) {
                point.consumption.add(point.increase);
                point.covered += point.at - previous.at;
            }
        }
        curve.push_back(point);
    }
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

/// Returns `consumption` and `covered` at the instant \p at. The cumulative consumption is rounded to whole
/// steps, so the consumptions of adjacent ranges add up exactly.
MeterSeries::Point MeterSeries::interpolate(const Curve &curve, Instant at)
{
    const auto next = firstPointFrom(curve, at);
    if (next == curve.begin())
        return {};
    Point point = *std::prev(next);
    if (next != curve.end() && next->increase >= 0) {
        const Rational share((at - point.at).count(), (next->at - point.at).count());
        // The result is an integer below 2^53, which a double represents exactly.
        point.consumption.add(static_cast<qint64>((Rational(next->increase) * share).rounded().toDouble()));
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
        const Point start = interpolate(curve, window.from);
        const Point end = interpolate(curve, window.until);
        const qint64 stepsPerUnit = m_scales[field].stepsPerUnit();
        const Rational total =
            end.consumption.dividedBy(stepsPerUnit) - start.consumption.dividedBy(stepsPerUnit);
        const qint64 coveredMs = (end.covered - start.covered).count();

        FieldStatistics statistics{.count = firstPointFrom(curve, window.until) -
                                            firstPointFrom(curve, window.from)};
        if (coveredMs > 0 || total.sign() > 0)
            statistics.total = total;
        if (coveredMs > 0)
            statistics.dailyMean = total * Rational(Milliseconds(std::chrono::days(1)).count(), coveredMs);
        // An optional field that is not in use does not make the range partial.
        if (coveredMs < length.count() && (field == 0 || statistics.total))
            bucket.isPartial = true;
        bucket.fields.append(statistics);
    }
    bucket.count = bucket.fields.first().count;
    return bucket;
}

QList<qint64> MeterSeries::fallingKeys(const DateRange &days, qsizetype limit) const
{
    const TimeWindow window = windowOf(days);
    QList<qint64> keys;
    for (const Curve &curve : m_curves) {
        for (auto point = firstPointFrom(curve, window.from); point != curve.end() && keys.size() < limit;
             ++point) {
            if (point->increase < 0 && std::prev(point)->at < window.until && !keys.contains(point->key))
                keys.append(point->key);
        }
    }
    return keys;
}

} // namespace daybook
