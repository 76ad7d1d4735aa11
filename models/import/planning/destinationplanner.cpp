#include "models/import/planning/destinationplanner.h"

#include "models/entry/fieldtext.h"
#include "models/export/formats/csvformat.h"
#include "models/import/planning/profilesuggester.h"
#include "models/tracker/trackerrecord.h"
#include "sync/internal/text.h"
#include "sync/internal/textsearch.h"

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
    const QString own = source.displayUnit();
    const qsizetype points = source.type == FieldType::Rating ? source.ratingWords.size() : scoreMaximum(own);
    if (field.type == FieldType::Rating && points > 0 && points != field.ratingWords.size())
        return {};
    if (own.isEmpty() || field.displayUnit().isEmpty() || meansUnit(own, field.displayUnit()))
        return field.displayUnit();
    return field.accepts(own) ? std::optional(own) : std::nullopt;
}

bool hasNameOf(const Tracker &tracker, const SourceSeries &series, const TrackerField &primary)
{
    const QString name = foldCase(tracker.name);
    return name == foldCase(series.name) ||
           name == foldCase(fitTrackerName(series.name, u" (%1)"_s.arg(primary.unit)));
}

/// A duration is displayed in hours, even if the file counts seconds.
TrackerField newField(TrackerField source)
{
    source.unit = source.isDuration() ? QString() : canonicalUnit(source.unit);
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
                                           const QString &columnTracker, const QList<RecordId> &earlierIds)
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
        chosen.isEmpty() ? suggest(series, fields, earlierIds, destination) : resolve(chosen);
    if (!tracker) {
        chosen = unusedName(series.name.isEmpty() ? destination.name : series.name, fields);
        tracker = resolve(chosen);
        destination.isGuessed = tracker->isInUse() && !hasNameOf(*tracker, series, fields.first().definition);
    }
    if (fields.first().values == series.fields.data() && isCurrency(fields.first().definition.unit))
        fields.first().definition.spendingSign =
            profile.spendingSign * (profile.invertsSigns == true ? -1 : 1);
    if (!assign(fields, isDefined(*tracker) ? *tracker : define(fields, chosen, series.latestIdentityTime),
                destination)) {
        if (fields.size() > maximumTrackerFields)
            m_report.ask(
                {ImportQuestion::Topic::ValueColumn,
                 tr("“%1” has more than %2 values.").arg(destination.name).arg(maximumTrackerFields)});
        askForOther(tr("The fields or units of “%1” do not match the tracker “%2”.")
                        .arg(destination.name, tracker->title()),
                    unusedName(tracker->name, fields));
        destination.trackerId = tracker->id;
    }
    checkUnits(fields, destination, earlierIds.contains(destination.trackerId));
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
        target.isReplacedReading = true;
    }

    return destination;
}

Tracker DestinationPlanner::tracker(const RecordId &id) const
{
    return m_planned.value(id, m_trackers.forId(id));
}

/// Returns true if \p candidate can receive entries. A placeholder cannot, because its record may still
/// arrive.
bool DestinationPlanner::isDefined(const Tracker &candidate) const
{
    if (m_planned.contains(candidate.id))
        return true;
    return candidate.stored.record ? candidate.isInUse() : candidate.id == defaultTracker().id;
}

/// Asks if a new field would get an ambiguous currency, or if values would lose their unit. \p isEarlier is
/// true if the destination has received a file with this header.
void DestinationPlanner::checkUnits(const SourceFields &fields, const SeriesDestination &destination,
                                    bool isEarlier)
{
    const Tracker planned = tracker(destination.trackerId);
    for (const SourceField &source : fields) {
        const SeriesDestination::Target &target = destination.fields[source.index];
        const TrackerField *field = planned.field(target.key);
        const QString unit = source.definition.displayUnit();
        if (!field || unit.isEmpty())
            continue;
        const QStringList codes = currencyCandidates(target.unit);
        if (target.isNew && !codes.isEmpty() && !m_options.currencies.contains(unit)) {
            ImportQuestion question{ImportQuestion::Topic::Unit,
                                    tr("Which currency does “%1” stand for?").arg(unit)};
            for (const QString &code : codes)
                question.answers.append({code, u"currency"_s, code});
            if (codes.size() == 1) // The symbol is also the abbreviation of another unit.
                question.answers.append({tr("Keep “%1”").arg(unit), u"currency"_s, unit});
            m_report.ask(question);
        }
        // Files with one header can have different currencies, whose amounts must not be added.
        const bool isAllowed = (m_options.overruledChecks & ImportOptions::NoUnit) != 0 ||
                               ((isEarlier || target.isNew) && !isCurrency(unit));
        if (!target.unit.isEmpty() || scoreMaximum(unit) > 0 || isAllowed)
            continue;
        const QString other = fitTrackerName(planned.name, u" (%1)"_s.arg(unit));
        m_report.ask({ImportQuestion::Topic::Unit,
                      tr("The file has values in %1, but the field “%2” of the tracker “%3” has no unit.")
                          .arg(unit, field->name, planned.title()),
                      {{tr("Import Into “%1”").arg(other), u"map"_s, destination.name + u'=' + other},
                       {tr("Import Without Unit"), u"allow"_s, u"no-unit"_s}}});
    }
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
        for (const QString &code : m_options.currencies)
            definition.unit = isSpellingOf(definition.unit, code) ? code : definition.unit;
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
        TrackerField definition{{}, fieldTitle(u"values"_s)};
        definition.aggregation = TrackerKind::Measurement;
        fields.append({0, definition, series.fields.data(), true});
    }
    return fields;
}

/// Returns the tracker that has the title or the id \p name, or else a tracker without an id.
Tracker DestinationPlanner::resolve(const QString &name) const
{
    if (const auto planned = m_plannedIds.constFind(foldCase(name)); planned != m_plannedIds.cend())
        return tracker(*planned);
    const QList<Tracker> candidates = m_trackers.candidatesFor(name);
    if (const auto titled = m_trackers.findByTitle(name))
        return successorOf(*titled);
    if (candidates.size() == 1)
        return successorOf(candidates.first());
    const Tracker general = tracker(defaultTracker().id);
    return foldCase(name) == foldCase(general.name) ? general : Tracker{.name = name};
}

/// Returns the tracker into which \p merged was merged. After opposite merges, that is the tracker itself.
Tracker DestinationPlanner::successorOf(const Tracker &merged) const
{
    return tracker(m_trackers.followMerges({.trackerId = merged.id}).trackerId);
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
           (!field.isDuration() || !source.definition.displayUnit().isEmpty() ||
            source.values->maximum <= 24'000);
}

/// Returns the existing tracker that suits \p series, if there is one.
std::optional<Tracker> DestinationPlanner::suggest(const SourceSeries &series, const SourceFields &fields,
                                                   const QList<RecordId> &earlierIds,
                                                   SeriesDestination &destination)
{
    const SourceField &primary = fields.first();
    const auto hasField = [&](const Tracker &candidate) {
        return std::ranges::any_of(candidate.visibleFields(), [&](const TrackerField &field) {
            return foldCase(field.name) == foldCase(primary.definition.name) ||
                   (!standardFieldKey(primary.definition.name).isEmpty() &&
                    standardFieldKey(primary.definition.name) == standardFieldKey(field.name)) ||
                   (!primary.isGeneric && field.key == primary.definition.key);
        });
    };
    const Tracker preferred = tracker(m_options.preferredTrackerId);
    const bool isSameKind =
        preferred.aggregationOf(preferred.fields.first()) == primary.definition.aggregation;
    if (isDefined(preferred) && !series.isNamedByFile && !series.name.endsWith(u')') &&
        fits(fields, preferred, true) &&
        (hasField(preferred) || (!m_planned.contains(preferred.id) && (isSameKind || series.name.isEmpty()))))
        return preferred;
    std::optional<Tracker> general = successorOf(defaultTracker());
    if (fields.size() > 1 || !primary.definition.unit.isEmpty() || !isDefined(*general) ||
        !fits(fields, *general, false))
        general.reset();
    if (series.name.isEmpty() && (earlierIds.isEmpty() || series.isNamedByFile))
        return general;
    if (m_plannedIds.contains(foldCase(destination.name)))
        return {};
    QList<Tracker> candidates =
        series.isNamedByFile ? m_trackers.named(destination.name) : m_trackers.listed();
    candidates.removeIf([&](const Tracker &candidate) {
        // A name such as "Weight (Sample)" restricts the tracker to certain entries.
        const bool isSimilar = hasField(candidate) && !primary.isGeneric && !candidate.name.endsWith(u')') &&
                               !series.name.endsWith(u')');
        const bool isEarlier = earlierIds.contains(candidate.id) &&
                               (hasField(candidate) || primary.isGeneric) &&
                               !m_planned.contains(candidate.id);
        const bool isNamed = hasNameOf(candidate, series, primary.definition);
        return !isDefined(candidate) || successorOf(candidate).id != candidate.id ||
               !(isNamed || ((isSimilar || isEarlier) && !candidate.isArchived())) ||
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
        return series.name.isEmpty() ? general : std::nullopt;
    destination.isGuessed = !hasNameOf(candidates.first(), series, primary.definition);
    return tracker(candidates.first().id);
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
        if ((counter != 1 || !unit.isEmpty()) &&
            (!isDefined(current) ||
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
    match([](const TrackerField &a, const TrackerField &b) { return foldCase(a.name) == foldCase(b.name); });
    match([](const TrackerField &a, const TrackerField &b) {
        return !a.key.isEmpty() && (a.key == b.key || a.key == standardFieldKey(b.name));
    });
    // The first value can fill the primary field, unless their names show different measurements.
    const TrackerField &own = fields.first().definition;
    const TrackerField &primary = tracker.fields.first();
    const bool isVague =
        fields.first().isGeneric || isGenericFieldName(primary.name) ||
        foldCase(own.name) == foldCase(tracker.name) ||
        QStringList{u"reading"_s, u"count"_s, u"duration"_s}.contains(primary.key) ||
        (fields.size() == 1 && tracker.visibleFields().size() == (tracker.hasIncome() ? 2 : 1) &&
         (standardFieldKey(own.name).isEmpty() || standardFieldKey(primary.name).isEmpty()));
    if (!positions.contains(0) && positions.first() < 0 && isVague && !primary.isHidden &&
        m_primaryNames.value(tracker.id, own.name) == own.name)
        positions.first() = 0;
    return positions;
}

/// Plans to add the missing \p fields to \p tracker. Returns false if it does not suit them.
bool DestinationPlanner::assign(const SourceFields &fields, Tracker tracker, SeriesDestination &destination)
{
    const Tracker stored = m_trackers.forId(tracker.id);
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
            SeededRandom random(seedOf((tracker.id.toString() + added.name + added.unit).toUtf8()));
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
                                               (!stored.isInUse() && stored.id != defaultTracker().id) ||
                                                   !stored.field(field.key)};
    }
    if (tracker.visibleFields().size() > maximumTrackerFields)
        return false;
    if (positions.contains(0))
        m_primaryNames.insert(tracker.id, fields[positions.indexOf(0)].definition.name);
    destination.trackerId = tracker.id;
    m_planned.insert(tracker.id, tracker);
    m_plannedIds.insert(foldCase(tracker.title()), tracker.id);
    return true;
}

/// Returns a new tracker with the first of \p fields. Its id starts with \p time, which must come from the
/// file, so that all devices derive the same id.
Tracker DestinationPlanner::define(const SourceFields &fields, const QString &name, Instant time) const
{
    TrackerField primary = newField(fields.first().definition);
    Tracker tracker{.name = name, .kind = *primary.aggregation};
    primary.aggregation.reset();
    if (tracker.kind == TrackerKind::Meter || (tracker.kind == TrackerKind::Amount && primary.decimals))
        tracker.targetPeriod = PeriodUnit::Month;
    if (!primary.key.isEmpty() && !primary.key.contains(randomKeySeparator) && Phrase(primary.key).isKnown())
        tracker.fields += primary;
    else
        tracker.addField(primary);
    if (Phrase(primary.name).has(Term::Value))
        tracker.fields.first().key = defaultTracker().fields.first().key;
    SeededRandom random(seedOf(m_seed + name.toUtf8() + encodeFields(encodeTracker(tracker))));
    while (tracker.id.isNull() || m_trackers.forId(tracker.id).stored.record)
        tracker = newTracker(tracker, time, random);
    return tracker;
}

} // namespace daybook
