#include "models/io/planning/destinationplanner.h"

#include "models/entry/fieldtext.h"
#include "models/io/csvformat.h"
#include "models/io/planning/profilesuggester.h"
#include "sync/core/text.h"

#include <QCryptographicHash>
#include <QtEndian>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

quint64 seedOf(const QByteArray &content)
{
    return qFromBigEndian<quint64>(QCryptographicHash::hash(content, QCryptographicHash::Sha256).constData());
}

/// Returns the Quantity::unit that the values of \p source have in \p field, or no value if it cannot convert
/// them. Values without a unit are in its display unit.
std::optional<QString> unitIn(const TrackerField &source, const TrackerField &field)
{
    const QString own = source.storageUnit();
    const qsizetype points = source.type == FieldType::Rating ? source.ratingWords.size() : scoreMaximum(own);
    if (field.type == FieldType::Rating && points > 0 && points != field.ratingWords.size())
        return {};
    if (field.storageUnit().isEmpty() || isSpellingOf(own, field.storageUnit()))
        return QString();
    if (own.isEmpty() || isSpellingOf(own, field.displayUnit()))
        return field.displayed({}).unit;
    return field.accepts(own) ? std::optional(own) : std::nullopt;
}

bool hasNameOf(const Tracker &tracker, const SourceSeries &series, const TrackerField &primary)
{
    const QString name = foldTrackerKey(tracker.name);
    return name == foldTrackerKey(series.name) ||
           name == foldTrackerKey(fitTrackerName(series.name, u" (%1)"_s.arg(primary.unit)));
}

/// A duration is displayed in hours, even if the file counts seconds.
TrackerField newField(TrackerField source)
{
    source.unit = source.isDuration() ? QString() : source.unit;
    return source;
}

} // namespace

DestinationPlanner::DestinationPlanner(const TrackerList &trackers, const ImportOptions &options,
                                       QByteArray seed, ImportReport &report)
    : m_trackers(trackers),
      m_options(options),
      m_seed(std::move(seed)),
      m_report(report)
{
}

SeriesDestination DestinationPlanner::plan(const SourceSeries &series, const ImportProfile &profile,
                                           const QString &columnTracker, const QStringList &earlierKeys)
{
    const auto filled = std::ranges::find_if(series.fields, &SeriesField::count);
    const SeriesField &primary =
        series.isNamedByFile && filled != series.fields.end() ? *filled : series.fields.first();
    SeriesDestination destination{series.name.isEmpty() ? profile.columns[primary.rule].field : series.name};
    destination.fields.resize(series.fields.size());
    // Amounts in different currencies need different trackers.
    const QString firstUnit = m_firstUnits.value(destination.name, primary.unit);
    m_firstUnits.insert(destination.name, firstUnit);
    if (!conversionBetween(primary.unit, firstUnit) && !isSameUnit(primary.unit, firstUnit))
        destination.name = fitTrackerName(destination.name, u" (%1)"_s.arg(primary.unit));
    SourceFields fields = describe(series, profile, destination.name);

    QString chosen = fitTrackerName(
        m_options.trackers
            .value(destination.name, columnTracker.isEmpty() ? m_options.tracker : columnTracker)
            .trimmed());
    const auto askForOther = [&](const QString &text, const QString &other) {
        m_report.ask({ImportQuestion::Topic::Tracker,
                      text,
                      {{tr("Import Into “%1”").arg(other), u"map"_s, destination.name + u'=' + other}}});
    };
    if (series.isNamedByFile && !chosen.isEmpty() && !m_options.trackers.contains(destination.name) &&
        std::exchange(m_soleName, m_soleName.isEmpty() ? series.name : m_soleName) != QString() &&
        m_soleName != series.name)
        askForOther(tr("“%1” and “%2” are different series, which cannot share one tracker.")
                        .arg(m_soleName, series.name),
                    destination.name);
    std::optional<Tracker> tracker =
        chosen.isEmpty() ? suggest(series, fields, earlierKeys, destination) : resolve(chosen);
    if (tracker && tracker->key.isEmpty()) { // Entries without a tracker have no definition.
        if (fields.size() == 1 && fields.first().definition.unit.isEmpty()) {
            destination.fields[fields.first().index].key = tracker->fields.first().key;
            return destination;
        }
        tracker.reset();
    }
    if (!tracker) {
        chosen = unusedName(series.name.isEmpty() ? destination.name : series.name, fields);
        tracker = resolve(chosen);
        destination.isGuessed = tracker->isInUse() && !hasNameOf(*tracker, series, fields.first().definition);
    }
    if (fields.first().values == series.fields.data() && isCurrency(fields.first().definition.unit))
        fields.first().definition.spendingSign =
            profile.spendingSign * (profile.invertsSigns == true ? -1 : 1);
    const bool isDefined = m_planned.contains(tracker->key) || (tracker->record && tracker->isInUse());
    if (!assign(fields, isDefined ? *tracker : define(fields, *tracker, chosen), destination)) {
        if (fields.size() > maximumTrackerFields)
            m_report.ask(
                {ImportQuestion::Topic::ValueColumn,
                 tr("“%1” has more than %2 values.").arg(destination.name).arg(maximumTrackerFields)});
        askForOther(tr("The fields or units of “%1” do not match the tracker “%2”.")
                        .arg(destination.name, tracker->title()),
                    unusedName(tracker->name, fields));
        destination.trackerKey = tracker->key;
    }
    // The last reading of a replaced meter has no field of its own.
    for (qsizetype i = 0; i < series.fields.size(); ++i) {
        const QString &name = profile.columns[series.fields[i].rule].field;
        if (series.fields[i].count == 0 || !destination.fields[i].key.isEmpty())
            continue;
        const auto meter = std::ranges::find_if(fields, [&name](const SourceField &field) {
            return field.definition.name + replacedMeterSuffix == name;
        });
        SeriesDestination::Target &target = destination.fields[i] =
            destination.fields[(meter == fields.end() ? fields.first() : *meter).index];
        target.key = TrackerField{target.key}.replacedMeterKey();
    }

    return destination;
}

Tracker DestinationPlanner::tracker(const QString &key) const
{
    return m_planned.value(key, m_trackers.forKey(key));
}

QHash<QString, RecordChange> DestinationPlanner::changes() const
{
    QHash<QString, RecordChange> result;
    for (const Tracker &planned : m_planned) {
        if (!planned.isInUse() || planned.toFields() != m_trackers.forKey(planned.key).toFields())
            result.insert(planned.key, planned.toChanges().constFirst());
    }
    return result;
}

DestinationPlanner::SourceFields DestinationPlanner::describe(const SourceSeries &series,
                                                              const ImportProfile &profile,
                                                              const QString &name) const
{
    SourceFields fields;
    for (qsizetype i = 0; i < series.fields.size(); ++i) {
        const SeriesField &values = series.fields[i];
        const ColumnRule &rule = profile.columns[values.rule];
        // A file without the first value must not give the tracker another primary field.
        if ((values.count == 0 && (i > 0 || series.isNamedByFile)) ||
            (!fields.isEmpty() && rule.field.endsWith(replacedMeterSuffix)))
            continue;
        TrackerField definition{rule.key, fitTrackerName(removeUnstorableCharacters(rule.field)),
                                removeUnstorableCharacters(values.unit)};
        definition.setFormat(values.isDuration ? u"duration"_s : rule.format);
        definition.unit = values.isDuration ? QString() : definition.unit;
        const bool isGeneric = isGenericFieldName(rule.field);
        definition.aggregation = fields.isEmpty() && m_options.kinds.contains(name) ? m_options.kinds[name]
                                 : rule.kind                                        ? *rule.kind
                                             : suggestKind(isGeneric ? series.name : rule.field, values);
        if (std::ranges::any_of(series.fields, [&](const SeriesField &other) {
                return other.count > 0 &&
                       profile.columns[other.rule].field == rule.field + replacedMeterSuffix;
            }))
            definition.aggregation = TrackerKind::Meter;
        fields.append({i, definition, &values, isGeneric});
    }
    if (fields.isEmpty()) { // The entries have only notes.
        TrackerField definition{{}, fieldTitle(u"value"_s)};
        definition.aggregation = TrackerKind::Measurement;
        fields.append({0, definition, series.fields.data(), true});
    }
    return fields;
}

/// Returns the tracker that has the title or the key \p name, or else a tracker that is not in use.
Tracker DestinationPlanner::resolve(const QString &name) const
{
    if (const auto planned = m_plannedKeys.constFind(foldTrackerKey(name)); planned != m_plannedKeys.cend())
        return tracker(*planned);
    const QList<Tracker> candidates = m_trackers.candidatesFor(name);
    const auto titled = m_trackers.findByTitle(name);
    if (!titled &&
        (candidates.size() != 1 || !(name.contains(randomKeySeparator) || candidates.first().mergedInto)))
        return Tracker::forKey(name);
    return successorOf(titled.value_or(candidates.value(0)));
}

/// Returns the tracker into which \p merged was merged. After opposite merges, that is the tracker itself.
Tracker DestinationPlanner::successorOf(const Tracker &merged) const
{
    return tracker(
        m_trackers.followMerges({.value = Decimal(), .recordedAt = {}, .trackerKey = merged.key, .note = {}})
            .trackerKey);
}

/// Returns true if \p candidate can take the first of \p fields as its primary field, or as any field.
bool DestinationPlanner::fits(const SourceFields &fields, const Tracker &candidate,
                              bool acceptsAnyField) const
{
    const QList<qsizetype> positions = matchFields(fields, candidate);
    if (positions.first() < 0 || (positions.first() > 0 && !acceptsAnyField))
        return false;
    for (qsizetype i = 0; i < fields.size(); ++i) {
        if (positions[i] >= 0 && !unitIn(fields[i].definition, candidate.fields[positions[i]]))
            return false;
    }
    // The name alone does not show whether the numbers are meter readings or hours.
    const TrackerField &field = candidate.fields[positions.first()];
    const SourceField &source = fields.first();
    const bool isMeter = candidate.aggregationOf(field) == TrackerKind::Meter;
    return (!isMeter || source.definition.aggregation == TrackerKind::Meter ||
            (source.values->falls == 0 && source.values->minimum >= 100'000)) &&
           (!field.isDuration() || !source.definition.storageUnit().isEmpty() ||
            source.values->maximum <= 24'000);
}

/// Returns the existing tracker that suits \p series, if there is one.
std::optional<Tracker> DestinationPlanner::suggest(const SourceSeries &series, const SourceFields &fields,
                                                   const QStringList &earlierKeys,
                                                   SeriesDestination &destination)
{
    const SourceField &primary = fields.first();
    const auto hasField = [&](const Tracker &candidate) {
        return std::ranges::any_of(candidate.visibleFields(), [&](const TrackerField &field) {
            return foldTrackerKey(field.name) == foldTrackerKey(primary.definition.name) ||
                   (!standardFieldKey(primary.definition.name).isEmpty() &&
                    standardFieldKey(primary.definition.name) == standardFieldKey(field.name)) ||
                   (!primary.isGeneric && field.key == primary.definition.key);
        });
    };
    const Tracker preferred = tracker(m_options.preferredTrackerKey);
    const bool isSameKind =
        preferred.aggregationOf(preferred.fields.first()) == primary.definition.aggregation;
    if (!preferred.key.isEmpty() && !series.isNamedByFile && !series.name.endsWith(u')') &&
        fits(fields, preferred, true) &&
        (hasField(preferred) ||
         (!m_planned.contains(preferred.key) && (isSameKind || series.name.isEmpty()))))
        return preferred;
    if (series.name.isEmpty() && (earlierKeys.isEmpty() || series.isNamedByFile))
        return Tracker::forKey({});
    if (m_plannedKeys.contains(foldTrackerKey(destination.name)))
        return {};
    QList<Tracker> candidates =
        series.isNamedByFile ? m_trackers.named(destination.name) : m_trackers.listed();
    candidates.removeIf([&](const Tracker &candidate) {
        // A name such as "Weight (Sample)" restricts the tracker to certain entries.
        const bool isSimilar = hasField(candidate) && !primary.isGeneric && !candidate.name.endsWith(u')') &&
                               !series.name.endsWith(u')');
        const bool isEarlier = earlierKeys.contains(candidate.key) &&
                               (hasField(candidate) || primary.isGeneric) &&
                               !m_planned.contains(candidate.key);
        const bool isNamed = hasNameOf(candidate, series, primary.definition);
        return candidate.key.isEmpty() || successorOf(candidate).key != candidate.key ||
               !(isNamed || ((isSimilar || isEarlier) && !candidate.isArchived)) ||
               !fits(fields, candidate, isNamed || isEarlier);
    });
    if (candidates.size() > 1) {
        ImportQuestion question{ImportQuestion::Topic::Tracker,
                                tr("Several trackers fit “%1”.").arg(destination.name)};
        for (const Tracker &candidate : candidates.mid(0, 6))
            question.answers.append(
                {candidate.title(), u"map"_s, destination.name + u'=' + m_trackers.uniqueNameOf(candidate)});
        m_report.ask(question);
    }
    if (candidates.isEmpty())
        return series.name.isEmpty() ? std::optional(Tracker::forKey({})) : std::nullopt;
    destination.isGuessed = !hasNameOf(candidates.first(), series, primary.definition);
    return tracker(candidates.first().key);
}

/// Returns \p name, with a suffix if it belongs to a tracker that does not suit \p fields.
QString DestinationPlanner::unusedName(const QString &name, const SourceFields &fields) const
{
    const QString &unit = fields.first().definition.unit;
    for (int counter = 0;; ++counter) {
        const QString suffix =
            counter == 0 ? QString() : u" (%1)"_s.arg(counter == 1 ? unit : QString::number(counter));
        const QString candidate = fitTrackerName(name, suffix);
        const Tracker current = resolve(candidate);
        const bool isPlanned = m_planned.contains(current.key);
        if ((counter != 1 || !unit.isEmpty()) &&
            ((!current.isInUse() && !isPlanned) ||
             (fits(fields, current, true) &&
              current.visibleFields().size() + matchFields(fields, current).count(-1) <=
                  maximumTrackerFields)))
            return candidate;
    }
}

/// Returns for each of \p fields its position in \p tracker, or -1 if it must be added.
QList<qsizetype> DestinationPlanner::matchFields(const SourceFields &fields, const Tracker &tracker) const
{
    QList<qsizetype> positions(fields.size(), -1);
    const auto match = [&](const auto &isSame) {
        for (qsizetype i = 0; i < fields.size(); ++i) {
            for (qsizetype position = 0; position < tracker.fields.size() && positions[i] < 0; ++position) {
                if (!positions.contains(position) && !tracker.fields[position].isHidden &&
                    isSame(fields[i].definition, tracker.fields[position]))
                    positions[i] = position;
            }
        }
    };
    match([](const TrackerField &a, const TrackerField &b) {
        return foldTrackerKey(a.name) == foldTrackerKey(b.name);
    });
    match([](const TrackerField &a, const TrackerField &b) {
        return !a.key.isEmpty() && (a.key == b.key || a.key == standardFieldKey(b.name));
    });
    // The first value can fill the primary field, unless their names show different measurements.
    const TrackerField &own = fields.first().definition;
    const TrackerField &primary = tracker.fields.first();
    const bool isVague =
        fields.first().isGeneric || isGenericFieldName(primary.name) ||
        foldTrackerKey(own.name) == foldTrackerKey(tracker.name) ||
        QStringList{u"reading"_s, u"count"_s, u"duration"_s}.contains(primary.key) ||
        (fields.size() == 1 && tracker.visibleFields().size() == (tracker.hasIncome() ? 2 : 1) &&
         (standardFieldKey(own.name).isEmpty() || standardFieldKey(primary.name).isEmpty()));
    if (!positions.contains(0) && positions.first() < 0 && isVague && !primary.isHidden &&
        m_primaryNames.value(tracker.key, own.name) == own.name)
        positions.first() = 0;
    return positions;
}

/// Plans to add the missing \p fields to \p tracker. Returns false if it does not suit them.
bool DestinationPlanner::assign(const SourceFields &fields, Tracker tracker, SeriesDestination &destination)
{
    const Tracker stored = m_trackers.forKey(tracker.key);
    const QList<qsizetype> positions = matchFields(fields, tracker);
    for (qsizetype i = 0; i < fields.size(); ++i) {
        TrackerField added = newField(fields[i].definition);
        if (positions[i] < 0 && fields[i].values->count == 0)
            continue;
        if (positions[i] < 0) {
            added.aggregation =
                added.aggregation == tracker.aggregationOf(TrackerField{.key = {}, .type = added.type})
                    ? std::nullopt
                    : added.aggregation;
            // Devices that add the same field must choose the same key.
            SeededRandom random(seedOf((tracker.key + added.name + added.unit).toUtf8()));
            if (!tracker.isInUse() && !added.key.isEmpty() && added.key == standardFieldKey(added.name) &&
                !tracker.field(added.key))
                tracker.fields += added;
            else
                tracker.addField(added, random);
        }
        const TrackerField &field =
            tracker.fields.at(positions[i] < 0 ? tracker.fields.size() - 1 : positions[i]);
        const auto unit = unitIn(fields[i].definition, field);
        if (!unit)
            return false;
        destination.fields[fields[i].index] = {field.key, *unit, 1,
                                               !stored.isInUse() || !stored.field(field.key)};
    }
    if (tracker.visibleFields().size() > maximumTrackerFields)
        return false;
    if (positions.contains(0))
        m_primaryNames.insert(tracker.key, fields[positions.indexOf(0)].definition.name);
    destination.trackerKey = tracker.key;
    m_planned.insert(tracker.key, tracker);
    m_plannedKeys.insert(foldTrackerKey(tracker.title()), tracker.key);
    return true;
}

/// Returns a tracker with the first of \p fields, for a new name or a category without a definition.
Tracker DestinationPlanner::define(const SourceFields &fields, const Tracker &current,
                                   const QString &name) const
{
    TrackerField primary = newField(fields.first().definition);
    Tracker tracker{.key = current.key,
                    .name = current.isInUse() ? current.name : name,
                    .color = current.color,
                    .kind = current.isInUse() && !m_options.kinds.contains(name) ? current.kind
                                                                                 : *primary.aggregation};
    primary.aggregation.reset();
    if (tracker.kind == TrackerKind::Meter || (tracker.kind == TrackerKind::Amount && primary.decimals))
        tracker.targetPeriod = PeriodUnit::Month;
    if (!primary.key.isEmpty() && !primary.key.contains(randomKeySeparator) && Phrase(primary.key).isKnown())
        tracker.fields += primary;
    else
        tracker.addField(primary);
    // Other devices know the values of existing entries by the key of the implicit field.
    if (current.isInUse() || Phrase(primary.name).has(Term::Value))
        tracker.fields.first().key = current.fields.first().key;
    SeededRandom random(seedOf(m_seed + name.toUtf8() + encodeFields(tracker.toFields())));
    while (!current.isInUse() && (!tracker.key.contains(randomKeySeparator) || tracker.key == current.key ||
                                  m_trackers.forKey(tracker.key).record))
        tracker = newTracker(tracker, random);
    tracker.latestEntryAt = current.latestEntryAt;
    return tracker;
}

} // namespace daybook
