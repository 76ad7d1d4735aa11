#include "models/subjects/car/fillupreadings.h"

#include "models/statistics/readings/fieldscale.h"
#include "models/statistics/suspects.h"

namespace daybook {

namespace {

void addSums(Reading::Values &sums, const Reading::Values &added)
{
    for (qsizetype i = 0; i < sums.size(); ++i) {
        const qint64 sum = sums[i].value_or(0) + added[i].value_or(0);
        sums[i] = sums[i] && added[i] && FieldScale::fits(sum) ? std::optional(sum) : std::nullopt;
    }
}

} // namespace

FillUpReadings::FillUpReadings(ReadingSource &source, const TrackerView &view) : m_source(source)
{
    for (const TrackerField &field : view.inputView().visibleFields())
        m_sourceKeys += field.key;
    for (const TrackerField &field : Calculator(view, view.fields.last().key).inputs())
        m_inputKeys += field.key;
}

Result<void> FillUpReadings::scan(const DateRange &dates, Qt::SortOrder order, const Visitor &visit)
{
    if (!m_sums)
        TRY(load());
    return m_source.scan(dates, order, [&](const Reading &reading) { return visit(withSums(reading)); });
}

Result<QList<Reading>> FillUpReadings::readings(const QList<qint64> &keys)
{
    TRY_ASSIGN(QList<Reading> found, m_source.readings(keys));
    for (Reading &reading : found)
        reading = withSums(reading);
    return found;
}

std::optional<qint64> FillUpReadings::valueOf(const Reading &reading, const QString &fieldKey) const
{
    return reading.values.value(m_sourceKeys.indexOf(fieldKey));
}

/// Returns all readings, oldest first. A mistyped odometer is removed, so that its fuel counts toward the
/// next full tank.
Result<QList<Reading>> FillUpReadings::readWithoutSuspects() const
{
    const qsizetype odometer = m_sourceKeys.indexOf(carfield::odometer);
    QList<Reading> all;
    TRY(m_source.scan({}, Qt::AscendingOrder, [&all](const Reading &reading) {
        all += reading;
        return true;
    }));
    // The fill-ups of one date need not have times.
    for (auto first = all.begin(); first != all.end();) {
        const QDate date = first->recordedAt.date();
        const auto last = std::find_if(
            first, all.end(), [date](const Reading &reading) { return reading.recordedAt.date() != date; });
        if (std::all_of(first, last,
                        [odometer](const Reading &reading) { return reading.values[odometer].has_value(); }))
            std::stable_sort(first, last, [odometer](const Reading &a, const Reading &b) {
                return a.values[odometer] < b.values[odometer];
            });
        first = last;
    }

    std::vector<qint64> values;
    for (const Reading &reading : std::as_const(all)) {
        if (const auto &value = reading.values[odometer])
            values.push_back(*value);
    }
    const std::vector<MeterVerdict> verdicts = judgeMeterReadings(values);
    for (size_t index = 0; Reading & reading : all) {
        if (reading.values[odometer] && verdicts[index++] == MeterVerdict::Suspect)
            reading.values[odometer].reset();
    }
    return all;
}

Result<void> FillUpReadings::load()
{
    TRY_ASSIGN(const QList<Reading> all, readWithoutSuspects());
    QHash<qint64, Reading::Values> intervals;
    const Reading::Values zeros(m_inputKeys.size(), qint64(0));
    Reading::Values sums = zeros;
    std::optional<qint64> start;   // The odometer at the last full tank, if all fuel since then is known.
    std::optional<qint64> lastKey; // Of the reading that has the interval up to `start`, if that is known.
    const qsizetype distance = m_inputKeys.indexOf(carfield::odometer);
    for (const Reading &reading : all) {
        const auto isChecked = [&](QLatin1StringView key) { return valueOf(reading, key).value_or(0) > 0; };
        const bool hasFuel = valueOf(reading, carfield::fuel).value_or(0) > 0;
        if (isChecked(carfield::missed) || !reading.inconvertible.isEmpty())
            start.reset();
        for (qsizetype i = 0; i < sums.size(); ++i) {
            const std::optional<qint64> value = valueOf(reading, m_inputKeys[i]);
            const qint64 sum = sums[i].value_or(0) + value.value_or(0);
            const bool isKnown = sums[i] && (value || !hasFuel) && FieldScale::fits(sum);
            sums[i] = isKnown ? std::optional(sum) : std::nullopt;
        }

        const std::optional<qint64> odometer = valueOf(reading, carfield::odometer);
        if (!hasFuel || !odometer || (isChecked(carfield::partial) && odometer != start))
            continue;
        if (odometer != start)
            lastKey.reset();
        if (start && *odometer > *start) {
            sums[distance] = *odometer - *start;
            intervals.insert(reading.key, sums);
            lastKey = reading.key;
        } else if (lastKey) { // A further purchase at the same odometer belongs to the same fill-up.
            sums[distance] = 0;
            addSums(intervals[*lastKey], sums);
        }
        start = odometer;
        sums = zeros;
    }
    m_sums = intervals;
    return {};
}

Reading FillUpReadings::withSums(Reading reading) const
{
    reading.values = m_sums ? m_sums->value(reading.key) : Reading::Values();
    reading.values.resize(m_inputKeys.size());
    return reading;
}

} // namespace daybook
