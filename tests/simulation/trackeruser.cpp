#include "tests/simulation/trackeruser.h"

#include "models/tracker/trackertemplates.h"
#include "models/tracker/valuetext.h"
#include "tests/support/storefixture.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// The units that the users give a field, by the first word of its name.
const QMap<QString, QStringList> &unitsByField()
{
    static const QStringList mass{u"kg"_s, u"lb"_s};
    static const QStringList energy{u"kWh"_s, u"MJ"_s};
    static const QMap<QString, QStringList> units{{u"Weight"_s, mass},
                                                  {u"Fat"_s, mass},
                                                  {u"Day"_s, energy},
                                                  {u"Night"_s, energy},
                                                  {u"Amount"_s, {u"CHF"_s, u"EUR"_s}}};
    return units;
}

QString meaningOf(const TrackerField &field) { return field.name.section(u' ', 0, 0); }

QString shownValue(const TrackerField &field, const QString &number) { return number + u' ' + field.unit; }

MeaningOracle::ShownEntry shownEntry(const Tracker &tracker, const EntryFields &entry)
{
    MeaningOracle::ShownEntry shown{entry.note, tracker.color, {}};
    for (const TrackerField &field : tracker.fields) {
        if (const auto value = tracker.valueOf(entry, field.key))
            shown.values.emplaceBack(field.name, shownValue(field, formatValue(field, *value, QLocale::c())));
    }
    return shown;
}

} // namespace

TrackerUser::TrackerUser(const DatabaseHandle &database, MeaningOracle &oracle, Coverage &coverage,
                         Trace &trace)
    : m_store(unwrap(EntryStore::open(database))),
      m_clock(*database.clock),
      m_random(*database.random),
      m_oracle(oracle),
      m_trace(trace),
      m_actions("tracker", m_random, coverage)
{
    const auto onTracker = [this](const char *name, int weight, const std::function<bool(Tracker)> &action) {
        m_actions.add(name, weight, [this, action] {
            const auto tracker = randomTracker();
            if (tracker)
                m_trace.log("selects "_L1 + tracker->color);
            return tracker ? action(*tracker) : false;
        });
    };
    m_actions.add("create", 3, [this] { return createTracker(); });
    onTracker("add entry", 12, [this](const Tracker &tracker) { return addEntry(tracker); });
    onTracker("rename", 2, [this](Tracker tracker) {
        tracker.name = pick<QString>({u"Weight"_s, u"Power"_s, u"Mom"_s, u"Ana"_s});
        return save(tracker);
    });
    onTracker("add field", 3, [this](const Tracker &tracker) { return addField(tracker); });
    onTracker("rename field", 1, [this](Tracker tracker) {
        TrackerField &field = tracker.fields[randomInt(tracker.fields.size())];
        field.name = meaningOf(field) + pick<QString>({{}, u" A"_s});
        return save(tracker);
    });
    onTracker("hide or show field", 1, [this](Tracker tracker) {
        tracker.fields[randomInt(tracker.fields.size())].isHidden ^= true;
        return !tracker.visibleFields().isEmpty() && save(tracker);
    });
    onTracker("change unit", 3, [this](const Tracker &tracker) { return changeUnit(tracker); });
    onTracker("correct unit", 1, [this](const Tracker &tracker) { return correctUnit(tracker); });
    m_actions.add("maintain", 1, [this] { return unwrap(m_store->maintainDefinitions()); });
    onTracker("merge", 4, [this](const Tracker &tracker) { return move(tracker, true); });
    onTracker("move", 3, [this](const Tracker &tracker) { return move(tracker, false); });
    onTracker("delete", 1, [this](const Tracker &tracker) { return deleteTracker(tracker); });
    m_actions.add("undo", 3, [this] { return revert(UndoHistory::Direction::Undo); });
    m_actions.add("redo", 1, [this] { return revert(UndoHistory::Direction::Redo); });
    m_actions.add("restore deleted entries", 1, [this] { return restoreDeletedEntries(); });
    m_actions.add("resolve", 2, [this] { return resolveFailures(); });
}

bool TrackerUser::performRandomAction()
{
    m_trace.log(m_actions.runRandom());
    return true;
}

std::optional<Tracker> TrackerUser::randomTracker()
{
    QList<Tracker> trackers = unwrap(m_store->trackers()).listed();
    trackers.removeIf([](const Tracker &tracker) { return !tracker.record; });
    return trackers.isEmpty() ? std::nullopt : std::optional(pick(trackers));
}

QList<Entry> TrackerUser::entriesOf(const Tracker &tracker) const
{
    return unwrap(m_store->entries({.trackerKey = tracker.key}));
}

/// A refusal, such as for a name that is taken, is no failure of the run.
bool TrackerUser::save(const Tracker &tracker) { return bool(m_store->saveTracker(tracker)); }

bool TrackerUser::createTracker()
{
    Tracker tracker = trackerTemplates(QLocale::c()).first().tracker;
    const int type = randomInt(5);
    if (type >= 2) {
        tracker = {.name = type == 4 ? u"Expenses"_s : u"Power"_s, .kind = TrackerKind::Amount};
        const QList<QStringList> names{{u"Day"_s, u"Night"_s}, {u"Night"_s, u"Day"_s}, {u"Amount"_s}};
        for (const QString &name : names.at(type - 2))
            tracker.addField({.key = {}, .name = name, .spendingSign = type == 4 ? 1 : 0});
    }
    for (TrackerField &field : tracker.fields)
        field.unit = pick(unitsByField().value(field.name));
    tracker.color = u"#%1"_s.arg(randomInt(0x1000000), 6, 16, QChar(u'0'));
    m_trace.log(u"creates %1 %2"_s.arg(tracker.name, tracker.color));
    return save(newTracker(tracker, m_random));
}

bool TrackerUser::addEntry(const Tracker &tracker)
{
    EntryFields entry{.value = {},
                      .recordedAt = {m_clock.now()},
                      .trackerKey = tracker.key,
                      .note = QString::number(m_random.next64(), 36)};
    MeaningOracle::ShownEntry typed{entry.note, tracker.color, {}};
    QSet<QString> meanings; // Two devices can add fields with the same meaning.
    for (const TrackerField &field : tracker.visibleFields()) {
        if (meanings.contains(meaningOf(field)) || randomInt(4) == 0)
            continue;
        meanings += meaningOf(field);
        const QString text = QString::number(randomInt(900'000) / 1000.0 + 50, 'f', 3);
        unwrap(tracker.setValue(entry, field.key, unwrap(parseValue(field, text, QLocale::c()))));
        typed.values.emplaceBack(field.name, shownValue(field, text));
    }
    m_trace.log(u"adds %1: %2"_s.arg(entry.note, QString::fromUtf8(encodeFields(entry))));
    unwrap(m_store->addEntry(entry));
    m_oracle.recordEntry(typed);
    return true;
}

bool TrackerUser::addField(Tracker tracker)
{
    const QString name = pick(unitsByField().keys());
    if (std::ranges::find(tracker.fields, name, meaningOf) != tracker.fields.end())
        return false;
    tracker.addField({.key = {}, .name = name, .unit = pick(unitsByField().value(name))}, m_random);
    return save(tracker);
}

bool TrackerUser::changeUnit(Tracker tracker)
{
    TrackerField &field = tracker.fields[randomInt(tracker.fields.size())];
    if (meaningOf(field) == u"Amount")
        return false;
    field.unit = pick(unitsByField().value(meaningOf(field)));
    return save(tracker);
}

bool TrackerUser::correctUnit(Tracker tracker)
{
    const Tracker before = tracker;
    TrackerField &field = tracker.fields[randomInt(tracker.fields.size())];
    const QString oldUnit = std::exchange(field.unit, pick(unitsByField().value(meaningOf(field))));
    const QList<Entry> entries = entriesOf(tracker);
    if (field.unit == oldUnit || std::ranges::any_of(entries, [&](const Entry &entry) {
            return !tracker.undefinedValues(entry.fields).isEmpty();
        }))
        return false;
    unwrap(m_store->correctUnits(tracker));
    for (const Entry &entry : entries) {
        if (before.valueOf(entry.fields, field.key))
            m_oracle.allowUnit(entry.fields.note, field.name, field.unit);
    }
    return true;
}

bool TrackerUser::move(const Tracker &source, bool isMerge)
{
    const Tracker target = randomTracker().value_or(source);
    QList<Entry> entries = entriesOf(source);
    // The user assigns each field to the first free field with its meaning, where the names do not show that.
    TrackerMapping mapping = TrackerMapping::propose(source, target);
    if (mapping.isAmbiguous) {
        mapping.keys.clear();
        for (const TrackerField &from : source.fields) {
            const auto isFree = [&](const TrackerField &to) {
                return meaningOf(to) == meaningOf(from) && !mapping.keys.values().contains(to.key);
            };
            if (const auto to = std::ranges::find_if(target.fields, isFree); to != target.fields.end())
                mapping.keys.insert(from.key, to->key);
        }
    }
    if (!mapping.check())
        return false;
    if (!isMerge)
        entries = entries.mid(randomInt(entries.size() + 1));
    QList<RecordId> ids;
    for (const Entry &entry : std::as_const(entries))
        ids += entry.id;
    m_trace.log(u"moves %1 entries to %2"_s.arg(ids.size()).arg(target.color));
    if (!(isMerge ? m_store->mergeTracker(mapping) : m_store->moveEntries(ids, {mapping})))
        return false;
    for (const Entry &entry : std::as_const(entries)) {
        m_oracle.allowTracker(entry.fields.note, target.color);
        if (unwrap(m_store->entry(entry.id)).fields.trackerKey != target.key &&
            source.undefinedValues(entry.fields).isEmpty())
            m_trace.fail(entry.fields.note + " was not moved"_L1);
    }
    return true;
}

bool TrackerUser::deleteTracker(const Tracker &tracker)
{
    for (const Entry &entry : entriesOf(tracker))
        m_oracle.allowDeletion(entry.fields.note);
    unwrap(m_store->deleteTracker(tracker));
    return true;
}

bool TrackerUser::revert(UndoHistory::Direction direction)
{
    for (const RecordChange &change : m_store->changesToRevert(direction)) {
        if (!change.before && change.collection == entryCollection().name)
            m_oracle.allowDeletion(EntryFields::from(*change.after).note);
    }
    return bool(direction == UndoHistory::Direction::Undo ? m_store->undo() : m_store->redo());
}

bool TrackerUser::restoreDeletedEntries()
{
    QList<RecordId> ids;
    for (const DeletedRecord &deleted : unwrap(m_store->deletedRecords(entryCollection().name)))
        ids += deleted.id;
    return !ids.isEmpty() && m_store->undoDeletions(ids);
}

bool TrackerUser::resolveFailures()
{
    qint64 count =
        unwrap(m_store->resolveAllConflicts(pick<KeptVersion>({KeptVersion::Local, KeptVersion::Remote})));
    for (const FailureGroup &group : unwrap(m_store->failureGroups()))
        count += unwrap(m_store->retryRejectedChanges(group.errorCode));
    return count > 0;
}

void TrackerUser::checkEntries()
{
    const TrackerList trackers = unwrap(m_store->trackers());
    for (const Entry &entry : unwrap(m_store->entries())) {
        const Tracker tracker = trackers.forKey(entry.fields.trackerKey);
        if (!tracker.record || !tracker.undefinedValues(entry.fields).isEmpty())
            continue;
        if (const QString violation = m_oracle.check(shownEntry(tracker, entry.fields)); !violation.isEmpty())
            m_trace.fail(violation);
    }
}

QStringList TrackerUser::checkFinalState()
{
    const TrackerList trackers = unwrap(m_store->trackers());
    QStringList notes;
    QStringList lines;
    QStringList violations;
    for (const Tracker &tracker : trackers.listed()) {
        for (const Entry &entry : entriesOf(tracker)) {
            violations += m_oracle.check(shownEntry(tracker, entry.fields));
            notes += entry.fields.note;
            lines += u"%1: %2"_s.arg(tracker.title(), formatValues(tracker, entry.fields));
        }
    }
    violations += m_oracle.checkCompleteness(notes);
    violations.removeAll(QString());
    if (!violations.isEmpty())
        m_trace.fail(violations.first());
    lines.sort();
    return lines;
}

} // namespace daybook
