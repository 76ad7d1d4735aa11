#include "models/statistics/breakdown.h"

#include "sync/internal/textsearch.h"

#include <numeric>

namespace daybook {

namespace {

/// Lists those \p values as suspect that belong to a visible field, and not to an input of a formula.
Result<void> addImpossibleValues(TrackerStatistics &statistics, ReadingSource &entries,
                                 const QList<ImpossibleValue> &values)
{
    const QList<TrackerField> fields = statistics.tracker.visibleFields();
    for (const ImpossibleValue &value : values) {
        const qsizetype field =
            std::ranges::find(fields, value.fieldKey, &TrackerField::key) - fields.begin();
        if (field == fields.size())
            continue;
        TRY_ASSIGN(QList<Reading> found, entries.readings({value.readingKey}));
        found.first().values[field] = value.steps;
        statistics.irregularReadings.append({found.first(), field, MeterVerdict::Suspect});
    }
    return {};
}

} // namespace

DayPart dayPartOf(const OffsetDateTime &recordedAt)
{
    using namespace std::chrono;
    const auto clock = recordedAt.instant + recordedAt.utcOffset;
    const auto time = clock - floor<days>(clock);
    if (time < hours(morningStartHour) || time >= 18h)
        return DayPart::Evening;
    return time < 12h ? DayPart::Morning : DayPart::Afternoon;
}

Breakdown::Breakdown(const TrackerView &tracker, std::vector<FieldScale> scales, int dayStartHour)
    : m_kind(tracker.kind),
      m_hasLabels(hasLabelFigures(tracker)),
      m_scales(std::move(scales)),
      m_dayStartHour(dayStartHour)
{
    m_dayParts.fill(std::vector<Tally>(m_scales.size()));
}

void Breakdown::add(const Reading &reading)
{
    for (const InconvertibleValue &value : reading.inconvertible)
        addOmission(m_omissions, {Omission::Kind::Values, value.fieldKey, value.unit});
    for (const ImpossibleValue &value : reading.impossible) {
        addOmission(m_omissions, {Omission::Kind::Impossible, value.fieldKey});
        if (m_impossibleValues.size() < TrackerStatistics::maxIrregularReadings)
            m_impossibleValues += value;
    }
    if (reading.isIncomplete && m_kind == TrackerKind::Amount)
        addOmission(m_omissions, {Omission::Kind::Incomplete, m_scales.front().field().key});
    if (isAveraged(m_kind))
        addMeasurement(reading);
    if (m_hasLabels)
        reading.forEachShare([this](const QString &label, qint64 steps) { m_labels[label].add(steps); });
}

Result<void> Breakdown::writeTo(TrackerStatistics &statistics, ReadingSource &entries) const
{
    statistics.labels = labelTotals();
    statistics.omissions = m_omissions;
    statistics.readingsInTarget = m_readingsInTarget;
    for (size_t part = 0; part < m_dayParts.size() && isAveraged(m_kind); ++part) {
        Bucket &bucket = statistics.dayParts[part];
        for (size_t field = 0; field < m_scales.size(); ++field) {
            bucket.fields.append(m_dayParts[part][field].toStatistics(m_scales[field], m_kind));
            bucket.count = std::max(bucket.count, bucket.fields.last().count);
        }
    }
    return addImpossibleValues(statistics, entries, m_impossibleValues);
}

void Breakdown::addMeasurement(const Reading &reading)
{
    const auto &time = reading.recordedAt.time();
    const QDate day = reading.recordedAt.day(m_dayStartHour);
    std::optional<int> comparison; // Of the first value that is outside its target.
    for (size_t field = 0; field < m_scales.size(); ++field) {
        const auto &value = reading.values[qsizetype(field)];
        if (!value)
            continue;
        const std::optional<int> own = m_scales[field].compareWithTarget(*value, day);
        if (time) {
            Tally &tally = m_dayParts[static_cast<size_t>(dayPartOf(*time))][field];
            tally.add(*value, own);
            tally.addInputs(reading.inputs, day);
        }
        if (own && comparison.value_or(0) == 0)
            comparison = own;
    }
    if (comparison)
        m_readingsInTarget.add(*comparison);
}

QList<LabelTotal> Breakdown::labelTotals() const
{
    QStringList labels = m_labels.keys();
    labels.sort(); // The first spelling represents its group, so the order must not depend on the hash
                   // seed.
    QMap<QString, std::pair<QString, Tally>> groups;
    for (const QString &label : labels) {
        auto &[spelling, tally] = groups[foldCase(label)];
        if (spelling.isEmpty())
            spelling = label;
        tally.add(m_labels.value(label));
    }
    QList<LabelTotal> totals;
    for (const auto &[spelling, tally] : std::as_const(groups)) {
        totals.append({spelling, tally.count, tally.sum.dividedBy(m_scales.front().stepsPerUnit())});
        if (isAveraged(m_kind))
            totals.last().mean = tally.mean(m_scales.front());
    }
    const TrackerField &field = m_scales.front().field();
    const bool isNegativeSpending = field.spendingSign < 0 && !field.isIncome;
    const Rational sign(isNegativeSpending ? -1 : 1);
    std::stable_sort(totals.begin(), totals.end(), [&sign](const LabelTotal &a, const LabelTotal &b) {
        return a.total * sign > b.total * sign;
    });

    QList<Rational> parts;
    for (const LabelTotal &total : totals)
        parts.append(total.total * sign);
    const QList<int> percentages = percentagesOf(parts);
    for (qsizetype index = 0; index < totals.size(); ++index)
        totals[index].percentage = percentages[index];
    return totals;
}

bool hasLabelFigures(const TrackerView &tracker)
{
    if (tracker.kind == TrackerKind::Amount)
        return tracker.visibleFields().constFirst().type != FieldType::CheckMark;
    return tracker.hasMeansByLabel;
}

QList<int> TargetCounts::percentages() const
{
    return percentagesOf({Rational(below), Rational(within), Rational(above)});
}

/// Uses the largest remainder method. Of equal remainders, the first is rounded up.
QList<int> percentagesOf(const QList<Rational> &parts)
{
    Rational sum;
    for (const Rational &part : parts) {
        if (part.sign() > 0)
            sum = sum + part;
    }
    QList<int> percentages(parts.size());
    std::vector<std::pair<Rational, qsizetype>> remainders;
    for (qsizetype index = 0; index < parts.size(); ++index) {
        if (parts[index].sign() <= 0)
            continue;
        const Rational share = parts[index] * Rational(100) / sum;
        const Rational nearest = share.rounded();
        percentages[index] = static_cast<int>(nearest.toDouble()) - int(nearest > share);
        remainders.emplace_back(share - Rational(percentages[index]), index);
    }
    std::stable_sort(remainders.begin(), remainders.end(),
                     [](const auto &a, const auto &b) { return a.first > b.first; });
    int missing = 100 - std::accumulate(percentages.begin(), percentages.end(), 0);
    for (auto remainder = remainders.begin(); remainder != remainders.end() && missing-- > 0; ++remainder)
        ++percentages[remainder->second];
    return percentages;
}

} // namespace daybook
