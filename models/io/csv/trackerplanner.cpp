#include "models/io/csv/trackerplanner.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Appends \p field to \p tracker. Keeps the key of \p field if it has one that is unused.
void appendField(Tracker &tracker, const TrackerField &field)
{
    if (field.key.isEmpty() || tracker.isInUse() ||
        std::ranges::count(tracker.fields, field.key, &TrackerField::key) > 0)
        tracker.addField(field);
    else
        tracker.fields += field;
}

} // namespace

QList<SeriesTarget> TrackerPlanner::plan(const QList<SourceSeries> &series, ImportReport &report)
{
    const auto mismatch = [](const SourceSeries &source, const QString &tracker) {
        return ImportQuestion{
            ImportQuestion::Topic::Tracker,
            tr("The fields or units of “%1” do not match the tracker “%2”.").arg(source.name, tracker),
            {},
            {source.name}};
    };
    QStringList undirected;
    QList<SeriesTarget> targets;
    for (const SourceSeries &source : series) {
        const QString chosen =
            fitTrackerName(m_options.trackers.value(source.name, m_options.tracker).trimmed());
        if (source.table->isDaybookFormat) {
            SeriesTarget &target = targets.emplaceBack(targetForDaybookFormat(source, chosen));
            const Tracker tracker = m_trackers.forKey(target.trackerKey);
            const SeriesField &primary = source.fields.first();
            // Without a unit in the file, the numbers are in the stored unit.
            const auto unit =
                primary.definition.unit.isEmpty() ? QString() : primary.unitIn(tracker.fields.first());
            target.units = {unit.value_or(QString())};
            if (!unit && !report.question)
                report.question = mismatch(source, tracker.title());
            continue;
        }
        if (!m_options.trackers.contains(source.name))
            undirected += source.name;
        const auto target = chosen.isEmpty() ? std::nullopt : assign(source, chosen, true);
        if (!target && !chosen.isEmpty() && !report.question)
            report.question = mismatch(source, chosen);
        if (chosen.isEmpty() && m_trackers.named(source.trackerName).size() > 1 && !report.question)
            report.question = {ImportQuestion::Topic::Tracker,
                               tr("Several trackers are named “%1”.").arg(source.trackerName),
                               {},
                               {source.name}};
        targets += target ? *target : suggest(source);
    }
    if (!m_options.tracker.isEmpty() && undirected.size() > 1)
        report.question = {ImportQuestion::Topic::Tracker,
                           tr("The file has several series, which cannot share one tracker: %1.")
                               .arg(undirected.mid(0, 20).join(", "_L1)),
                           {},
                           undirected};

    QHash<QString, Tracker> byKey;
    for (const Tracker &tracker : std::as_const(m_planned))
        byKey.insert(tracker.key, tracker);
    for (qsizetype i = 0; i < series.size(); ++i) {
        const Tracker current = m_trackers.forKey(targets[i].trackerKey);
        report.series += {series[i].name, byKey.value(targets[i].trackerKey, current),
                          !current.isInUse() && !current.key.isEmpty(), series[i].entryCount};
    }
    return targets;
}

QHash<QString, RecordChange> TrackerPlanner::changes() const
{
    QHash<QString, RecordChange> result;
    for (const Tracker &tracker : m_planned) {
        if (!tracker.isInUse() || tracker.toFields() != m_trackers.forKey(tracker.key).toFields())
            result.insert(tracker.key, tracker.toChanges().constFirst());
    }
    return result;
}

void TrackerPlanner::setSpendingSign(const QString &trackerKey, int sign)
{
    for (Tracker &tracker : m_planned) {
        if (tracker.key == trackerKey && isCurrency(tracker.fields.first().unit))
            tracker.fields.first().spendingSign = sign;
    }
}

/// Returns the tracker that has the title or the key \p name, or else a tracker that is not in use.
Tracker TrackerPlanner::resolve(const QString &name) const
{
    const QList<Tracker> candidates = m_trackers.candidatesFor(name);
    const bool isKey = name.contains(randomKeySeparator) && candidates.size() == 1;
    if (const auto titled = m_trackers.findByTitle(name); titled || isKey)
        return titled.value_or(candidates.value(0));
    return Tracker::forKey(name);
}

SeriesTarget TrackerPlanner::suggest(const SourceSeries &series)
{
    const QString &name = series.trackerName;
    if (name.isEmpty())
        return {{}, {QString()}};
    const SeriesField &primary = series.fields.first();
    QStringList candidates = {name};
    if (const auto similar = series.isNamedByFile ? std::nullopt : findTrackerForField(m_trackers, primary))
        candidates.insert(resolve(name).isInUse() ? 1 : 0, similar->title());
    if (!primary.definition.unit.isEmpty())
        candidates += fitTrackerName(name, u" (%1)"_s.arg(primary.definition.unit));
    for (int counter = 2;;) {
        if (candidates.isEmpty())
            candidates += fitTrackerName(name, u" (%1)"_s.arg(counter++));
        // The name alone does not show whether the numbers are meter readings or hours.
        const QString candidate = candidates.takeFirst();
        const Tracker current = resolve(candidate);
        if (current.isInUse() &&
            ((current.aggregationOf(current.fields.first()) == TrackerKind::Meter && !series.canBeMeter) ||
             (current.fields.first().isDuration() && !series.canBeHours)))
            continue;
        if (const auto target = assign(series, candidate, false))
            return *target;
    }
}

/// Daybook's format has the keys of the values but no definitions, so no tracker is changed.
SeriesTarget TrackerPlanner::targetForDaybookFormat(const SourceSeries &series,
                                                    const QString &chosenName) const
{
    const QString name = chosenName.isEmpty() ? series.trackerName : chosenName;
    const bool isKey = name.isEmpty() || (chosenName.isEmpty() && series.table->hasTrackerKeys);
    const QString key = isKey ? name : resolve(name).key;
    // The spelling of the file is kept if it selects the same tracker, so that the content stays comparable.
    SeriesTarget target{foldTrackerKey(key) == foldTrackerKey(name) ? name : key, {}};
    for (const SeriesField &field : series.fields)
        target.keys += field.definition.key;
    return target;
}

/// Returns no value if the tracker exists and does not suit \p series.
std::optional<SeriesTarget> TrackerPlanner::assign(const SourceSeries &series, const QString &trackerName,
                                                   bool converts)
{
    const Tracker current = resolve(trackerName);
    const QString name = current.isInUse() ? current.title() : trackerName;
    if (const auto planned = m_planned.constFind(foldTrackerKey(name)); planned != m_planned.cend())
        return extend(series, *planned, converts);
    return current.record && current.isInUse() ? extend(series, current, converts)
                                               : define(series, current, name);
}

/// Plans the definition of a new tracker, or of a category that has entries but no definition yet.
SeriesTarget TrackerPlanner::define(const SourceSeries &series, const Tracker &current, const QString &name)
{
    Tracker tracker{.key = current.key,
                    .name = current.isInUse() ? current.name : name,
                    .color = current.color,
                    .kind =
                        m_options.kinds.value(series.name, current.isInUse() ? current.kind : series.kind)};
    for (const SeriesField &field : series.fields)
        appendField(tracker, field.definition);
    // A column named "Value" adds nothing to the default definition.
    TrackerField &primary = tracker.fields.first();
    if (tracker.fields.size() == 1 && primary.unit.isEmpty() &&
        series.table->measurements[series.fields.first().measurement].phrase.has(Term::Value)) {
        const TrackerField standard = Tracker::forKey(name).fields.first();
        primary.key = standard.key;
        primary.name = standard.name;
    }
    if (tracker.kind != TrackerKind::Measurement &&
        (series.kind == TrackerKind::Meter || series.fields.first().definition.decimals))
        tracker.targetPeriod = PeriodUnit::Month;
    if (current.isInUse()) { // Other devices know the entries' values by the key of the implicit field.
        tracker.fields.first().key = current.fields.first().key;
    } else {
        // Devices that import the same file create the same entries, so they need the same tracker.
        SeededRandom random(series.checksum);
        do
            tracker = newTracker(tracker, random);
        while (m_trackers.forKey(tracker.key).record);
    }
    tracker.latestEntryAt = current.latestEntryAt;
    m_planned.insert(foldTrackerKey(name), tracker);
    SeriesTarget target{tracker.key, {QString()}};
    for (const TrackerField &field : tracker.fields.sliced(1))
        target.keys += field.key;
    return target;
}

/// Matches the fields of \p series with those of \p tracker by name, and plans to add the others.
std::optional<SeriesTarget> TrackerPlanner::extend(const SourceSeries &series, Tracker tracker, bool converts)
{
    QList<qsizetype> positions(series.fields.size(), -1);
    for (const bool requiresSameName : {true, false}) {
        for (qsizetype i = 0; i < positions.size(); ++i) {
            const SeriesField &field = series.fields[i];
            for (qsizetype position = 0; position < tracker.fields.size() && positions[i] < 0; ++position) {
                const TrackerField &other = tracker.fields[position];
                if (!positions.contains(position) &&
                    (requiresSameName ? other.name == field.definition.name : field.hasNameOf(other)))
                    positions[i] = position;
            }
        }
    }
    if (!positions.contains(0) && positions.first() < 0)
        positions.first() = 0;
    if (!positions.contains(0) || series.fields[positions.indexOf(0)].valueCount < series.entryCount)
        return std::nullopt;

    SeriesTarget target{tracker.key, {}};
    for (qsizetype i = 0; i < positions.size(); ++i) {
        if (positions[i] < 0) {
            positions[i] = tracker.fields.size();
            appendField(tracker, series.fields[i].definition);
        }
        const TrackerField &field = tracker.fields.at(positions[i]);
        const auto unit = series.fields[i].unitIn(field);
        if (!unit || (!converts && !series.fields[i].hasUnitOf(field)))
            return std::nullopt;
        target.units += *unit;
        target.keys += positions[i] == 0 ? QString() : tracker.fields[positions[i]].key;
    }
    if (tracker.visibleFields().size() > maximumTrackerFields)
        return std::nullopt;
    m_planned.insert(foldTrackerKey(tracker.title()), tracker);
    return target;
}

} // namespace daybook
