#include "models/io/csv/seriesbuilder.h"

#include <QtEndian>

#include <numeric>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Returns the key that the tracker templates use for the measurement \p phrase, or an empty string.
QString standardKey(const Phrase &phrase)
{
    if (phrase.has(Term::Statistic)) // An average or a maximum is another measurement.
        return {};
    for (const auto &[term, key] : {std::pair(Term::Systolic, "systolic"_L1),
                                    {Term::Diastolic, "diastolic"_L1},
                                    {Term::Weight, "weight"_L1},
                                    {Term::Glucose, "glucose"_L1},
                                    {Term::Pulse, "pulse"_L1}}) {
        if (phrase.has(term))
            return key;
    }
    return {};
}

SeriesField fieldFor(const SourceTable &table, qsizetype index)
{
    const SourceMeasurement &measurement = table.measurements[index];
    return {index,
            {.key = table.isDaybookFormat ? measurement.key : standardKey(measurement.phrase),
             .name = fitTrackerName(measurement.name),
             .unit = measurement.unit,
             .decimals = measurement.isMoney && measurement.hasCents ? std::optional(2) : std::nullopt},
            measurement.isMoney || measurement.phrase.has(Term::Value)};
}

/// Observes whether the values of a measurement rise over time, as the readings of a meter do.
class RiseDetector
{
public:
    void add(const SourceRow &row, qsizetype measurement)
    {
        if (!row.values[measurement])
            return;
        const qint64 value = row.values[measurement]->number.thousandths();
        if (m_previous && m_previous->first != row.recordedAt.instant && m_previous->second != value)
            ++((m_previous->first < row.recordedAt.instant) == (m_previous->second < value) ? m_rises
                                                                                            : m_falls);
        m_minimum = m_previous ? std::min(m_minimum, value) : value;
        m_maximum = std::max(m_maximum, value);
        m_previous = {row.recordedAt.instant, value};
    }

    /// A few rising values are sufficient if they are large and close together. A fall can be a new meter.
    bool looksLikeMeter() const
    {
        return m_rises > m_falls * 20 &&
               (m_rises >= 8 || (m_minimum >= 100'000 && m_maximum < m_minimum * 2));
    }

    /// Also accepts a single large value.
    bool canBeMeter() const { return looksLikeMeter() || (m_falls == 0 && m_minimum >= 100'000); }
    qint64 maximum() const { return m_maximum; } ///< in thousandths

private:
    std::optional<std::pair<Instant, qint64>> m_previous;
    qint64 m_rises = 0;
    qint64 m_falls = 0;
    qint64 m_minimum = 0;
    qint64 m_maximum = 0;
};

/// Returns the kind that the name, the unit and the values of a measurement indicate, if any.
std::optional<TrackerKind> indicatedKind(const Phrase &phrase, const QString &unit, bool isMoney,
                                         const RiseDetector &rises)
{
    const auto hasUnit = [&unit](std::initializer_list<QStringView> units) {
        return std::ranges::any_of(units,
                                   [&unit](QStringView other) { return isSameUnit(unit, other.toString()); });
    };
    const bool isConsumption = hasUnit({u"Wh", u"kWh", u"MWh", u"m³", u"ft³", u"ccf", u"therm"});
    if (phrase.has(Term::Balance) || phrase.has(Term::Price))
        return std::nullopt;
    if (phrase.hasAny(
            {Term::Statistic, Term::Weight, Term::Systolic, Term::Diastolic, Term::Pulse, Term::Glucose}))
        return TrackerKind::Measurement;
    if (isMoney || isCurrency(unit) || phrase.has(Term::Sum))
        return TrackerKind::Amount;
    if (rises.looksLikeMeter() &&
        (isConsumption || (phrase.has(Term::Meter) && (unit.isEmpty() || hasUnit({u"km", u"mi", u"l"})))))
        return TrackerKind::Meter;
    return isConsumption ? std::optional(TrackerKind::Amount) : std::nullopt;
}

/// Returns a lower number for a measurement that is more suitable as the primary field.
int primaryRank(const SourceMeasurement &measurement)
{
    const QString key = standardKey(measurement.phrase);
    return key == "systolic"_L1                                  ? 0
           : key == "diastolic"_L1                               ? 1
           : key == "weight"_L1                                  ? 2
           : key == "glucose"_L1                                 ? 3
           : measurement.phrase.hasAny({Term::Money, Term::Sum}) ? 4
                                                                 : 5;
}

} // namespace

bool SeriesField::hasNameOf(const TrackerField &field) const
{
    return foldTrackerKey(field.name) == foldTrackerKey(definition.name) ||
           (!definition.key.isEmpty() &&
            (field.key == definition.key || standardKey(Phrase(field.name)) == definition.key));
}

std::optional<QString> SeriesField::unitIn(const TrackerField &field) const
{
    const QString own = definition.isDuration() ? u"h"_s : definition.unit;
    if (field.storageUnit().isEmpty() || isSameUnit(own, field.storageUnit()))
        return QString();
    if (own.isEmpty() || isSameUnit(own, field.displayUnit()))
        return field.displayed({}).unit;
    const QStringList units = field.convertibleUnits();
    const auto unit =
        std::ranges::find_if(units, [&own](const QString &other) { return isSameUnit(own, other); });
    return unit == units.end() ? std::nullopt : std::optional(*unit);
}

bool SeriesField::hasUnitOf(const TrackerField &field) const
{
    const auto unit = unitIn(field);
    return unit && (unit->isEmpty() || unit == field.displayed({}).unit);
}

std::optional<Tracker> findTrackerForField(const TrackerList &trackers, const SeriesField &field)
{
    QList<Tracker> matches = field.isGeneric ? QList<Tracker>() : trackers.listed();
    matches.removeIf([&field](const Tracker &tracker) {
        // A name such as "Weight (Sample)" restricts the tracker to certain entries.
        return tracker.isArchived || tracker.name.endsWith(u')') ||
               !field.hasNameOf(tracker.fields.first()) || !field.hasUnitOf(tracker.fields.first());
    });
    return matches.size() == 1 ? std::optional(matches.first()) : std::nullopt;
}

void SeriesBuilder::add(const SourceTable &table)
{
    const QList<QList<qsizetype>> groups = groupMeasurements(table);
    const qsizetype firstSeries = m_series.size();
    QHash<QString, qsizetype> seriesIndexes;
    QList<RiseDetector> rises;
    for (const SourceRow &row : table.rows) {
        for (const QList<qsizetype> &group : groups) {
            // A row that lacks the primary value of an existing tracker starts a series with the other
            // values.
            const auto first = std::ranges::find_if(
                group, [&](qsizetype i) { return row.values[i] || table.isDaybookFormat; });
            if (first == group.end())
                continue;
            // Values in different units must never share a series.
            QString key = row.series + u'\n' + QString::number(*first);
            for (auto i = first; i != group.end(); ++i) {
                if (row.values[*i] && row.values[*i]->unit != table.measurements[*i].unit)
                    key += u'\n' + QString::number(*i) + u' ' + row.values[*i]->unit;
            }
            qsizetype &index = seriesIndexes.contains(key)
                                   ? seriesIndexes[key]
                                   : *seriesIndexes.insert(key, addSeries(table, row, {first, group.end()},
                                                                          first == groups.first().begin()));
            SourceSeries &series = m_series[index];
            ++series.entryCount;
            series.negativeCount += row.values[*first] && row.values[*first]->number < Decimal() ? 1 : 0;
            for (SeriesField &field : series.fields) {
                if (const auto &value = row.values[field.measurement]) {
                    ++field.valueCount;
                    if (value->isDuration)
                        field.definition.type = FieldType::Duration;
                }
            }
            rises.resize(m_series.size() - firstSeries);
            rises[index - firstSeries].add(row, *first);
            const RecordId id = deriveId(row, series);
            series.checksum += qFromBigEndian<quint64>(id.uuid().data4);
            m_entries += {&row, index, id};
        }
    }
    for (qsizetype i = firstSeries; i < m_series.size(); ++i) {
        SourceSeries &series = m_series[i];
        series.fields.removeIf(
            [&table](const SeriesField &field) { return field.valueCount == 0 && !table.isDaybookFormat; });
        const SeriesField &primary = series.fields.first();
        series.canBeMeter = rises[i - firstSeries].canBeMeter();
        series.canBeHours = primary.definition.isDuration() || !primary.definition.unit.isEmpty() ||
                            rises[i - firstSeries].maximum() <= 24'000;
        const SourceMeasurement &measurement = table.measurements[primary.measurement];
        const Phrase phrase =
            measurement.phrase.has(Term::Value) ? Phrase(series.trackerName) : measurement.phrase;
        series.kind =
            indicatedKind(phrase, primary.definition.unit, measurement.isMoney, rises[i - firstSeries])
                .value_or(TrackerKind::Measurement);
    }
}

/// Returns the measurements that form one entry each, with the primary measurement first.
QList<QList<qsizetype>> SeriesBuilder::groupMeasurements(const SourceTable &table) const
{
    QList<qsizetype> remaining(table.measurements.size());
    std::iota(remaining.begin(), remaining.end(), 0);
    if (table.isDaybookFormat || remaining.size() == 1)
        return {remaining};
    QList<std::optional<TrackerKind>> kinds;
    QList<SeriesField> fields;
    QList<std::optional<Tracker>> trackers;
    QList<int> ranks;
    for (const qsizetype i : std::as_const(remaining)) {
        RiseDetector rises;
        for (const SourceRow &row : table.rows)
            rises.add(row, i);
        const SourceMeasurement &measurement = table.measurements[i];
        kinds += indicatedKind(measurement.phrase, measurement.unit, measurement.isMoney, rises);
        fields += fieldFor(table, i);
        trackers += findTrackerForField(m_trackers, fields.last());
        ranks += primaryRank(measurement);
    }
    std::ranges::stable_sort(remaining, {}, [&ranks](qsizetype i) { return ranks[i]; });

    const auto belongsTo = [&](qsizetype primary, qsizetype other) {
        // Each unit needs a series of its own, which must not split the primary measurement.
        if (std::ranges::any_of(table.rows,
                                [&](const SourceRow &row) {
                                    return row.values[other] &&
                                           row.values[other]->unit != table.measurements[other].unit;
                                }) &&
            table.measurements[other].isMoney)
            return false;
        if (trackers[primary] &&
            std::ranges::any_of(trackers[primary]->fields.sliced(1),
                                [&](const TrackerField &field) { return fields[other].hasNameOf(field); }))
            return true;
        // Statistics treat all fields of a tracker alike, so a sum cannot be a field of a measurement.
        const TrackerKind kind = kinds[primary].value_or(TrackerKind::Measurement);
        const bool isSameKind = kinds[other] ? kinds[other] == kind : kind != TrackerKind::Meter;
        return isSameKind && !(trackers[primary] && trackers[other]) &&
               std::ranges::all_of(table.rows, [&](const SourceRow &row) {
                   return row.values[primary] || !row.values[other];
               });
    };
    QList<QList<qsizetype>> groups;
    while (!remaining.isEmpty()) {
        QList<qsizetype> group = {remaining.takeFirst()};
        for (const qsizetype other : QList(remaining)) {
            if (group.size() < maximumTrackerFields && belongsTo(group.first(), other)) {
                group += other;
                remaining.removeOne(other);
            }
        }
        groups += group;
    }
    return groups;
}

/// Adds the series for the given \p measurements of \p row and returns its index.
qsizetype SeriesBuilder::addSeries(const SourceTable &table, const SourceRow &row,
                                   const QList<qsizetype> &measurements, bool isFirstGroup)
{
    SourceSeries series{.table = &table, .isNamedByFile = !row.series.isEmpty()};
    for (const qsizetype i : measurements) {
        series.fields += fieldFor(table, i);
        if (row.values[i])
            series.fields.last().definition.unit = row.values[i]->unit;
    }
    const TrackerField &primary = series.fields.first().definition;
    const bool isUndescribed = table.measurements[measurements.first()].phrase.words() == " value "_L1 &&
                               primary.unit.isEmpty() && measurements.size() == 1 &&
                               !row.values[measurements.first()].value_or(SourceValue()).isDuration;
    QString title =
        primary.key == "systolic"_L1 && !table.isDaybookFormat ? tr("Blood Pressure") : primary.name;
    if (!title.isEmpty() && title.isLower())
        title.front() = title.front().toUpper();
    if (table.isDaybookFormat || (series.isNamedByFile && table.hasTrackerNames && isFirstGroup))
        series.trackerName = row.series;
    else if (series.isNamedByFile)
        series.trackerName = fitTrackerName(u"%1 (%2)"_s.arg(title, row.series));
    else if (!isUndescribed)
        series.trackerName = title;

    const QString name = series.trackerName.isEmpty() ? title : series.trackerName;
    series.name = name;
    for (int counter = primary.unit.isEmpty() ? 2 : 1; m_seriesNames.contains(foldTrackerKey(series.name));
         ++counter)
        series.name = u"%1 (%2)"_s.arg(name, counter == 1 ? primary.unit : QString::number(counter));
    m_seriesNames += foldTrackerKey(series.name);
    m_series += series;
    return m_series.size() - 1;
}

/// Changing this function makes every earlier import unrecognizable. See "Derived ids" in import.md.
RecordId SeriesBuilder::deriveId(const SourceRow &row, const SourceSeries &series)
{
    // A zero can be the value of a column that a shorter export omits as not measured. Values and texts are
    // sorted so that the order of the columns does not matter.
    QStringList values;
    for (const SeriesField &field : series.fields) {
        const auto &value = row.values[field.measurement];
        if (value && (value->number != Decimal() || values.isEmpty()))
            values += series.table->measurements[field.measurement].sourceName +
                      QString::number(value->number.thousandths() * (value->isNegated ? -1 : 1));
    }
    QStringList texts = row.text.split(u'\n', Qt::SkipEmptyParts);
    values.sort();
    texts.sort();
    const QByteArray content = (QString::number(toEpochMilliseconds(row.clockTime)) + values.join(u'\n') +
                                u'\t' + texts.join(u'\n') + u'\n')
                                   .toUtf8();
    const RecordId first = RecordId::derived(row.clockTime, content);
    const int occurrence = m_occurrences[first]++;
    return occurrence == 0
               ? first
               : RecordId::derived(row.clockTime, content + '\0' + QByteArray::number(occurrence));
}

} // namespace daybook
