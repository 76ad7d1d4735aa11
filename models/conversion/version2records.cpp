#include "models/conversion/version2records.h"

#include "models/conversion/version2rules.h"
#include "models/tracker/trackerlist.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/trackersettings.h"
#include "sync/internal/textsearch.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

using Relation = CarriedRecord::Relation;

/// Converts the local states and the server states independently. Their differences are then the unsent
/// changes, even if one old record becomes several new ones.
class RecordConverter
{
public:
    /// Selects CarriedRecord::local or CarriedRecord::server.
    using Side = std::optional<Fields> CarriedRecord::*;

    explicit RecordConverter(const QList<CarriedRecord> &records) : m_old(records)
    {
        for (const CarriedRecord &record : records) {
            if (record.local && isRule(record, *record.local))
                m_rules.addRule(record.id, record.local->get<QString>(u"field"_s));
        }
    }

    Result<void> convert(Side side, const Progress &progress)
    {
        m_side = side;
        m_deletedOccurrences.clear();
        readTrackers();
        for (const CarriedRecord &record : m_old) {
            TRY(progress.check());
            if (record.collection == "entries"_L1 || record.collection.isEmpty())
                TRY(convertEntry(record));
            else if (record.collection == "settings"_L1 || record.collection == "profiles"_L1)
                convertAccountRecord(record);
        }
        for (const auto trackers = trackersWithRules(); const Tracker &tracker : trackers)
            writeTracker(tracker);
        return {};
    }

    QList<CarriedRecord> result() const
    {
        QList<CarriedRecord> records = m_new.values();
        std::ranges::for_each(records, completeRecord);
        const QStringList order{
            {},           u"trackers"_s,   u"tracker_settings"_s, u"settings"_s, u"profiles"_s,
            u"entries"_s, u"recurrences"_s};
        QList<CarriedRecord> sorted;
        for (const QString &collection : order)
            std::ranges::copy_if(
                records, std::back_inserter(sorted),
                [&collection](const CarriedRecord &record) { return record.collection == collection; });
        return sorted;
    }

private:
    static bool isRule(const CarriedRecord &record, const Fields &fields)
    {
        return record.collection == "tracker_settings"_L1 &&
               fields.get<QString>(u"kind"_s) == "recurrence"_L1;
    }

    /// Trackers and their settings are never deleted, so a side that lacks one gets an equivalent state.
    static void completeRecord(CarriedRecord &record)
    {
        if (record.collection == trackerCollection().name && !record.local)
            record.local = record.server;
        if (const Collection &settings = trackerSettingCollection(); record.collection == settings.name) {
            if (!record.local)
                record.local = settings.implicitState(*record.server);
            if (!record.server && record.relation == Relation::Conflict)
                record.server = settings.implicitState(*record.local);
        }
        const bool isChanged = record.local != record.server;
        if ((record.relation == Relation::Conflict && !isChanged) ||
            (record.relation == Relation::Original && isChanged && record.server))
            record.relation = Relation::Descendant;
    }

    void write(const QString &collection, const RecordId &id, const std::optional<Fields> &fields,
               Relation relation)
    {
        CarriedRecord &record = m_new[id];
        record.collection = collection;
        record.id = id;
        record.*m_side = fields;
        record.relation = relation;
    }

    /// Calls \p visit with each record of \p collection that the current side has, and with its fields.
    template<typename Visit>
    void forEach(QLatin1StringView collection, const Visit &visit) const
    {
        for (const CarriedRecord &record : m_old) {
            if (record.collection == collection && record.*m_side)
                visit(record, *(record.*m_side));
        }
    }

    void readTrackers()
    {
        QMap<QString, QString> spellings;
        forEach("entries"_L1, [&spellings](const CarriedRecord &, const Fields &entry) {
            const auto category = entry.get<QString>(u"category"_s);
            const QString key = foldCase(category);
            spellings.insert(key, std::min(category, spellings.value(key, category)));
        });
        m_trackers.clear();
        for (const auto &[key, spelling] : spellings.asKeyValueRange())
            m_trackers.insert(key, Version2Tracker(Fields{{u"key"_s, spelling}}));

        forEach("trackers"_L1, [this](const CarriedRecord &record, const Fields &fields) {
            const auto key = fields.get<QString>(u"key"_s);
            m_trackers.insert(foldCase(key), Version2Tracker(fields));
            m_definedTrackers += Version2Tracker::idOf(key);
            if (record.relation == Relation::Conflict)
                m_conflicts += Version2Tracker::idOf(key);
        });
        forEach("tracker_settings"_L1, [this](const CarriedRecord &record, const Fields &fields) {
            const auto tracker = m_trackers.find(fields.get<QString>(u"tracker"_s));
            if (tracker == m_trackers.end())
                return;
            tracker->addSetting(fields);
            if (record.relation == Relation::Conflict) {
                m_conflicts += record.id;
                m_disputedTrackers += tracker->tracker().id;
            }
        });
    }

    Result<void> convertEntry(const CarriedRecord &record)
    {
        const auto occurrence = m_rules.occurrenceOf(record.id);
        std::optional<Fields> converted;
        if (const auto &fields = record.*m_side) {
            auto entry = m_trackers[foldCase(fields->get<QString>(u"category"_s))].contentOf(*fields);
            if (!entry || !fields->contains(u"recordedAt"_s))
                return Error{ErrorKind::InvalidArgument,
                             u"the entry %1 is damaged; delete it in Daybook 2.0, or convert a backup"_s.arg(
                                 record.id.toString())};
            entry->recordedAt = convertEntryTime(fields->get<OffsetDateTime>(u"recordedAt"_s));
            entry->occurrence = occurrence;
            converted = Fields(*entry);
        } else if (occurrence && !record.local) {
            m_deletedOccurrences += *occurrence;
        }
        const RecordId id = occurrence ? occurrence->entryId() : record.id;
        write(record.collection, id, converted, record.relation);
        return {};
    }

    void convertAccountRecord(const CarriedRecord &record)
    {
        std::optional<Fields> fields = record.*m_side;
        if (fields && record.collection == "profiles"_L1) {
            QStringList trackers = fields->get<QString>(u"trackers"_s).split(u'\n');
            for (QString &tracker : trackers)
                tracker = Version2Tracker::idOf(tracker).toString();
            trackers.sort();
            fields->set(u"trackers"_s, trackers.join(u'\n'));
        }
        // No user has chosen the automatic setting, so it needs no decision.
        const bool isAutomatic = record.local && record.local->get<QString>(u"name"_s) == "automatic"_L1;
        write(record.collection, record.id, fields, isAutomatic ? Relation::Original : record.relation);
    }

    /// In 2.0, a rule stayed with a merged tracker, and created its entries in the target.
    QMap<RecordId, Tracker> trackersWithRules() const
    {
        QMap<RecordId, Tracker> trackers;
        QList<Record> records;
        for (const Version2Tracker &old : m_trackers) {
            trackers.insert(old.tracker().id, old.tracker());
            records += encodeTrackerRecords(old.tracker());
        }
        const TrackerList list(records);
        forEach("tracker_settings"_L1, [&](const CarriedRecord &record, const Fields &fields) {
            const auto owner = m_trackers.find(fields.get<QString>(u"tracker"_s));
            if (!isRule(record, fields) || owner == m_trackers.end())
                return;
            auto rule = Version2Rules::convert(record.id, fields, *owner, m_deletedOccurrences);
            if (!rule)
                return;
            for (Recurrence::Term &term : rule->terms)
                term.entry = list.followMerges(term.entry);
            const RecordId targetId = rule->terms.constLast().entry.trackerId;
            Tracker &target = *trackers.insert(targetId, trackers.value(targetId, list.forId(targetId)));
            target.recurrences += *rule;
            // 2.0 did not store that day. With the earliest one, restoring the tracker makes no past period
            // due.
            const QDate lastActiveDay = rule->start().addDays(-1);
            if (!target.isActive() && (target.inactiveSince.isNull() || lastActiveDay < target.inactiveSince))
                target.inactiveSince = lastActiveDay;
        });
        return trackers;
    }

    void writeTracker(const Tracker &tracker)
    {
        const bool isDisputed = m_disputedTrackers.contains(tracker.id) || m_conflicts.contains(tracker.id);
        for (const QList<Record> records = encodeTrackerRecords(tracker); const Record &record : records) {
            Fields fields = record.fields;
            const bool isSetting = record.collection.name == trackerSettingCollection().name;
            if (isSetting && tracker.isMerged()) // Otherwise the setting would count as a late arrival.
                fields.set(u"copied"_s, true);
            const bool isInConflict = isSetting ? isDisputed : m_conflicts.contains(record.id);
            Relation relation = Relation::Descendant;
            if (isInConflict)
                relation = Relation::Conflict;
            else if (record.id == tracker.id && !m_definedTrackers.contains(tracker.id))
                relation = Relation::Original;
            write(record.collection.name, record.id, fields, relation);
        }
    }

    const QList<CarriedRecord> &m_old;
    QMap<RecordId, CarriedRecord> m_new;
    Version2Rules m_rules;
    QSet<RecordId> m_definedTrackers;  ///< have a record
    QSet<RecordId> m_conflicts;        ///< the trackers and rules that are in conflict
    QSet<RecordId> m_disputedTrackers; ///< have a setting that is in conflict

    Side m_side = &CarriedRecord::local;
    QMap<QString, Version2Tracker> m_trackers; ///< of the current side, by folded key
    QList<Occurrence> m_deletedOccurrences;    ///< of the current side
};

} // namespace

Result<QList<CarriedRecord>> convertVersion2Records(const QList<CarriedRecord> &records,
                                                    const Progress &progress)
{
    RecordConverter converter(records);
    TRY(converter.convert(&CarriedRecord::server, progress));
    TRY(converter.convert(&CarriedRecord::local, progress));
    return converter.result();
}

} // namespace daybook
