#include "models/conversion/version2converter.h"

#include "models/tracker/trackerlist.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/trackersettings.h"
#include "sync/internal/textsearch.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

using Relation = CarriedRecord::Relation;

bool isVersion2Tracker(const CarriedRecord &record) { return record.collection == "trackers"_L1; }

/// Returns the text \p name of any state of the definition \p record.
QString definitionText(const CarriedRecord &record, const QString &name)
{
    return record.local.value_or(record.server.value_or(Fields())).get<QString>(name);
}

bool isVersion2Rule(const CarriedRecord &record)
{
    return !isVersion2Tracker(record) && definitionText(record, u"kind"_s) == "recurrence"_L1;
}

void convertProfile(std::optional<Fields> &profile)
{
    if (!profile)
        return;
    QStringList trackers = profile->get<QString>(u"trackers"_s).split(u'\n');
    for (QString &tracker : trackers)
        tracker = Version2Tracker::idOf(tracker).toString();
    trackers.sort();
    profile->set(u"trackers"_s, trackers.join(u'\n'));
}

/// Trackers and their settings are never deleted, so a side that lacks one gets an equivalent state.
void completeDefinition(CarriedRecord &record)
{
    if (record.collection == trackerCollection().name && !record.local)
        record.local = record.server;
    if (const Collection &settings = trackerSettingCollection(); record.collection == settings.name) {
        if (!record.local)
            record.local = settings.implicitState(*record.server);
        if (!record.server && record.relation == Relation::Conflict)
            record.server = settings.implicitState(*record.local);
        else if (!record.server)
            record.relation = Relation::Original;
    }
}

} // namespace

const Collection &Version2Converter::layout()
{
    static const Collection collection{.name = u"entries"_s,
                                       .fields = {{.name = u"recordedAt"_s, .type = Field::DateTime}}};
    return collection;
}

Version2Converter::Version2Converter(QList<CarriedRecord> definitions) : m_definitions(std::move(definitions))
{
    for (const CarriedRecord &record : std::as_const(m_definitions)) {
        if (isVersion2Rule(record))
            m_rules.addRule(record.id, definitionText(record, u"field"_s));
        for (Side *side : {&m_local, &m_server}) {
            if (const auto &fields = record.*side->state; fields && isVersion2Tracker(record))
                side->trackers.insert(foldCase(fields->get<QString>(u"key"_s)), Version2Tracker(*fields));
        }
    }
}

void Version2Converter::useTracker(const QString &key, const Version2Tracker &tracker)
{
    if (!m_local.trackers.contains(foldCase(key)))
        m_local.trackers.insert(foldCase(key), tracker);
}

Version2Tracker Version2Converter::tracker(const QString &key) const
{
    const auto defined = m_local.trackers.constFind(foldCase(key));
    return defined != m_local.trackers.cend() ? *defined : Version2Tracker(Fields{{u"key"_s, key}});
}

bool Version2Converter::hasRules() const { return std::ranges::any_of(m_definitions, isVersion2Rule); }

Result<CarriedRecord> Version2Converter::convert(CarriedRecord record)
{
    if (record.collection == "profiles"_L1) {
        convertProfile(record.local);
        convertProfile(record.server);
    } else if (record.collection == "settings"_L1) {
        // No user has chosen the automatic setting, so it needs no decision.
        if (definitionText(record, u"name"_s) == "automatic"_L1) {
            record.local = record.server ? record.server : record.local;
            record.relation = Relation::Original;
        }
    } else if (record.collection == "entries"_L1 || record.collection.isEmpty()) {
        const auto occurrence = m_rules.occurrenceOf(record.id);
        const bool isDeleted = !record.local;
        for (Side *side : {&m_local, &m_server}) {
            if (std::optional<Fields> &fields = record.*side->state) {
                Category &category = categoryOf(*fields);
                (side == &m_local ? category.isLocal : category.isOnServer) = true;
                TRY_ASSIGN(fields, convertEntry(*side, record.id, *fields, occurrence));
            } else if (occurrence && isDeleted) {
                side->deletedOccurrences += *occurrence;
            }
        }
        if (occurrence)
            record.id = occurrence->entryId();
    }
    return record;
}

Result<CarriedRevision> Version2Converter::convert(CarriedRevision revision)
{
    const auto occurrence = m_rules.occurrenceOf(revision.id);
    Fields &fields = revision.revision.fields;
    categoryOf(fields);
    TRY_ASSIGN(fields, convertEntry(m_local, revision.id, fields, occurrence));
    if (occurrence)
        revision.id = occurrence->entryId();
    return revision;
}

Version2Converter::Category &Version2Converter::categoryOf(const Fields &entry)
{
    const auto key = entry.get<QString>(u"category"_s);
    auto category = m_categories.find(foldCase(key));
    if (category == m_categories.end())
        category = m_categories.insert(foldCase(key), {key});
    category->spelling = std::min(category->spelling, key);
    return *category;
}

Result<Fields> Version2Converter::convertEntry(const Side &side, const RecordId &id, const Fields &entry,
                                               const std::optional<Occurrence> &occurrence) const
{
    static const Version2Tracker undefined;
    const auto key = entry.get<QString>(u"category"_s);
    const auto defined = side.trackers.constFind(foldCase(key));
    const bool isDefined = defined != side.trackers.cend();
    auto content = (isDefined ? *defined : undefined).contentOf(entry);
    if (!content || !layout().fields.first().accepts(entry.value(u"recordedAt"_s)))
        return Error{ErrorKind::InvalidArgument, u"the entry %1 is damaged"_s.arg(id.toString())};
    if (!isDefined)
        content->trackerId = Version2Tracker::idOf(key);
    content->recordedAt = convertEntryTime(entry.get<OffsetDateTime>(u"recordedAt"_s));
    content->occurrence = occurrence;
    return Fields(*content);
}

/// Returns the trackers of \p side with their settings. A category without a record is a tracker too.
QMap<QString, Version2Tracker> Version2Converter::trackersOf(const Side &side) const
{
    QMap<QString, Version2Tracker> trackers = side.trackers;
    for (const auto &[key, category] : m_categories.asKeyValueRange()) {
        // An entry that the user restores from a revision shows its deleted tracker again.
        const bool isFormer = !category.isOnServer && !category.isLocal && !m_local.trackers.contains(key);
        if (!trackers.contains(key) && (&side == &m_local || category.isOnServer || isFormer))
            trackers.insert(key, Version2Tracker(Fields{{u"key"_s, category.spelling},
                                                        {u"hidden"_s, isFormer && !key.isEmpty()}}));
    }
    for (const CarriedRecord &record : m_definitions) {
        const auto &setting = record.*side.state;
        if (setting && !isVersion2Tracker(record) && trackers.contains(setting->get<QString>(u"tracker"_s)))
            trackers[setting->get<QString>(u"tracker"_s)].addSetting(*setting);
    }
    return trackers;
}

/// In 2.0, a rule stayed with a merged tracker, and created its entries in the target.
QMap<RecordId, Tracker> Version2Converter::trackersWithRules(const Side &side) const
{
    const QMap<QString, Version2Tracker> owners = trackersOf(side);
    QMap<RecordId, Tracker> trackers;
    QList<Record> records;
    for (const Version2Tracker &old : owners) {
        trackers.insert(old.tracker().id, old.tracker());
        records += encodeTrackerRecords(old.tracker());
    }
    const TrackerList list(records);
    for (const CarriedRecord &record : m_definitions) {
        const auto &fields = record.*side.state;
        const auto owner = owners.find(definitionText(record, u"tracker"_s));
        if (!fields || !isVersion2Rule(record) || owner == owners.end())
            continue;
        auto rule = Version2Rules::convert(record.id, *fields, *owner, side.deletedOccurrences);
        if (!rule)
            continue;
        for (Recurrence::Term &term : rule->terms)
            term.entry = list.followMerges(term.entry);
        const RecordId targetId = rule->terms.constLast().entry.trackerId;
        Tracker &target = *trackers.insert(targetId, trackers.value(targetId, list.forId(targetId)));
        target.recurrences += *rule;
        // 2.0 did not store that day. With the earliest one, restoring the tracker makes no past period due.
        const QDate lastActiveDay = rule->start().addDays(-1);
        if (!target.isActive() && (target.inactiveSince.isNull() || lastActiveDay < target.inactiveSince))
            target.inactiveSince = lastActiveDay;
    }
    return trackers;
}

/// Gives the converted \p records the versions and the conflicts of the old records.
void Version2Converter::describeOrigins(QMap<RecordId, CarriedRecord> &records) const
{
    QSet<QString> disputedTrackers;
    for (const CarriedRecord &old : m_definitions) {
        const bool isTracker = isVersion2Tracker(old);
        const RecordId trackerId =
            Version2Tracker::idOf(definitionText(old, isTracker ? u"key"_s : u"tracker"_s));
        if (old.relation == Relation::Conflict)
            disputedTrackers += trackerId.toString();
        if (!isTracker && !isVersion2Rule(old))
            continue;
        const RecordId id = isTracker ? trackerId : old.id;
        CarriedRecord &record = records[id];
        record.id = id;
        record.relation = old.relation == Relation::Conflict ? old.relation : Relation::Descendant;
        record.version = std::max(record.version, old.version);
        if (!isTracker) { // A removed rule has no states.
            record.collection = recurrenceCollection().name;
            record.serial = old.serial;
        }
    }
    for (CarriedRecord &record : records) {
        if (record.collection == trackerSettingCollection().name &&
            disputedTrackers.contains(definitionText(record, u"tracker"_s)))
            record.relation = Relation::Conflict;
    }
}

QList<CarriedRecord> Version2Converter::definitions() const
{
    QMap<RecordId, CarriedRecord> records;
    for (const Side *side : {&m_local, &m_server}) {
        for (const auto trackers = trackersWithRules(*side); const Tracker &tracker : trackers) {
            for (const QList<Record> parts = encodeTrackerRecords(tracker); const Record &part : parts) {
                CarriedRecord &record = records[part.id];
                record.collection = part.collection.name;
                record.id = part.id;
                record.*side->state = part.fields;
                record.serial = CarriedRecord::assumedSerial;
                if (part.id == tracker.id) { // describeOrigins() corrects this unless it is only a category.
                    record.relation = Relation::Original;
                    record.version = side == &m_server ? 1 : 0;
                } else if (tracker.isMerged() && record.collection == trackerSettingCollection().name) {
                    (record.*side->state)->set(u"copied"_s, true); // Otherwise it would be a late arrival.
                }
            }
        }
    }
    describeOrigins(records);
    QList<CarriedRecord> sorted = records.values();
    std::ranges::for_each(sorted, completeDefinition);
    std::stable_partition(sorted.begin(), sorted.end(), isVersion2Tracker);
    return sorted;
}

} // namespace daybook
