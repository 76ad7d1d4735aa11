#include "tests/simulation/trackeruser.h"

#include "models/export/exporter.h"
#include "models/import/importer.h"
#include "models/overview/dueitems.h"
#include "models/recurring/editing/recurrenceeditor.h"
#include "models/store/bulkeditor.h"
#include "models/store/deviceentries.h"
#include "models/store/entryqueries.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/valuetext.h"
#include "sync/record/fieldsjson.h"
#include "tests/support/storefixture.h"

#include <DaybookSync/Backup>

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
                                                  {u"Amount"_s, {u"CHF"_s, u"USD"_s}}};
    return units;
}

QString meaningOf(const TrackerField &field) { return field.name.section(u' ', 0, 0); }

QString shownValue(const TrackerField &field, const QString &number) { return number + u' ' + field.unit; }

MeaningOracle::ShownEntry shownEntry(const Tracker &tracker, const EntryFields &entry)
{
    MeaningOracle::ShownEntry shown{entry.note, tracker.color, {}};
    for (const TrackerField &field : tracker.fields) {
        if (const auto value = entry.value(field.key))
            shown.values.emplaceBack(field.name, formatQuantity(field, *value, QLocale::c()));
    }
    return shown;
}

/// Returns the kinds of the settings that \p tracker has, such as `price Day`.
QSet<QString> kindsOfSettings(const Tracker &tracker)
{
    QSet<QString> kinds;
    for (const TrackerField &field : tracker.fields) {
        if (!field.tariffs.isEmpty())
            kinds += "price "_L1 + meaningOf(field);
        if (!field.goals.isEmpty())
            kinds += "goal "_L1 + meaningOf(field);
        if (field.hasHadTarget())
            kinds += "target "_L1 + meaningOf(field);
        if (!field.sensors.isEmpty())
            kinds += "sensor "_L1 + meaningOf(field);
    }
    for (const QDate day : tracker.skippedDays)
        kinds += day.toString(Qt::ISODate);
    if (tracker.reminder && !tracker.isMerged())
        kinds += u"reminder"_s;
    if (!tracker.calculatedFields.isEmpty() && !tracker.isMerged())
        kinds += u"formula"_s;
    for (const Recurrence &rule : tracker.recurrences) {
        if (tracker.undefinedValues(rule.terms.last().entry).isEmpty())
            kinds += u"rule"_s;
    }
    return kinds;
}

/// Returns the note that a user gives the entry of \p item. The oracle then requires at most one entry per
/// period.
QString noteFor(const DueItem &item)
{
    return item.entry.note + u'-' +
           item.day().addDays(Qt::Monday - item.day().dayOfWeek()).toString(Qt::ISODate);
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
    onTracker("combine fields", 2, [this](const Tracker &tracker) { return combineFields(tracker); });
    onTracker("change setting", 5, [this](const Tracker &tracker) { return changeSetting(tracker); });
    onTracker("save rule", 4, [this](const Tracker &tracker) { return saveRule(tracker); });
    m_actions.add("settle due item", 10, [this] { return settleDueItem(); });
    onTracker("archive or restore", 2, [this](const Tracker &tracker) { return archiveOrRestore(tracker); });
    m_actions.add("share system settings", 1, [this] { return unwrap(m_store->shareSystemSettings()); });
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
    trackers.removeIf([](const Tracker &tracker) { return !tracker.stored.record; });
    return trackers.isEmpty() ? std::nullopt : std::optional(pick(trackers));
}

QList<Entry> TrackerUser::entriesOf(const Tracker &tracker) const
{
    return unwrap(m_store->entries({.trackerId = tracker.id}));
}

QList<DueItem> TrackerUser::dueItemsOf(const Tracker &tracker) const
{
    return unwrap(dueItems(DeviceEntries(*m_store), tracker, unwrap(m_store->today())));
}

Tracker TrackerUser::reread(const Tracker &tracker) const
{
    return unwrap(m_store->trackers()).forId(tracker.id);
}

QString TrackerUser::randomNumber() { return QString::number(randomInt(900'000) / 1000.0 + 50, 'f', 3); }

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
    return save(newTracker(tracker, m_clock.now(), m_random));
}

bool TrackerUser::addEntry(const Tracker &tracker)
{
    EntryFields entry{.recordedAt =
                          pick<EntryTime>({OffsetDateTime{m_clock.now()}, unwrap(m_store->today())}),
                      .note = QString::number(m_random.next64(), 36)};
    MeaningOracle::ShownEntry typed{entry.note, tracker.color, {}};
    QSet<QString> meanings; // Two devices can add fields with the same meaning.
    for (const TrackerField &field : tracker.visibleFields()) {
        if (meanings.contains(meaningOf(field)) || randomInt(4) == 0)
            continue;
        meanings += meaningOf(field);
        const QString text = randomNumber();
        entry.setValue(field.key, unwrap(parseValue(field, text, QLocale::c())));
        typed.values.emplaceBack(field.name, shownValue(field, text));
    }
    m_trace.log(u"adds %1: %2"_s.arg(entry.note, QString::fromUtf8(encodeFields(entry))));
    unwrap(m_store->addEntry(unwrap(checkEntry(entry, tracker))));
    m_oracle.recordEntry(typed);
    return true;
}

bool TrackerUser::addField(Tracker tracker)
{
    const QString name = pick(unitsByField().keys());
    // A second field with one name comes from another device. That is too rare, so one device adds it too.
    if (std::ranges::count(tracker.fields, name, meaningOf) > 1)
        return false;
    tracker.addField({.key = {}, .name = name, .unit = pick(unitsByField().value(name))}, m_random);
    return save(tracker);
}

bool TrackerUser::changeUnit(Tracker tracker)
{
    TrackerField &field = tracker.fields[randomInt(tracker.fields.size())];
    field.unit = pick(unitsByField().value(meaningOf(field)));
    return save(tracker);
}

bool TrackerUser::correctUnit(Tracker tracker)
{
    TrackerField &field = tracker.fields[randomInt(tracker.fields.size())];
    const QString oldUnit = std::exchange(field.unit, pick(unitsByField().value(meaningOf(field))));
    const QList<Entry> entries = entriesOf(tracker);
    if (field.unit == oldUnit)
        return false;
    unwrap(BulkEditor(*m_store).correctUnits(
        tracker, {{field.key, oldUnit, field.unit, randomInt(2) == 0, randomInt(2) == 0}}));
    for (const Entry &entry : entries) {
        if (entry.fields.values.value(field.key).unit == oldUnit)
            m_oracle.allowUnit(entry.fields.note, field.name, field.unit);
    }
    return true;
}

bool TrackerUser::changeSetting(Tracker tracker)
{
    TrackerField &field = tracker.fields[randomInt(tracker.fields.size())];
    const Quantity value = unwrap(parseValue(field, randomNumber(), QLocale::c()));
    const QDate today = unwrap(m_store->today());
    const QDate from = pick<QDate>({QDate(), today});
    switch (randomInt(7)) {
    case 0: field.maximum = value; break;
    case 1: field.setGoal(value, today); break;
    case 2:
        insertSetting(field.tariffs, {.from = from, .price = Rational(value.number), .unit = field.unit});
        break;
    case 3: field.sensors.insert(u"token"_s, {u"Sensor"_s, field.unit}); break;
    case 4: tracker.reminder = Reminder{{QTime(randomInt(24), 0)}}; break;
    case 5:
        tracker.calculatedFields = {
            {u"twice"_s, u"Twice"_s, {}, 2, u"{%1@%2} * 2"_s.arg(field.key, field.unit)}};
        break;
    default: tracker.skippedDays += today;
    }
    return bool(m_store->saveTracker(tracker, from));
}

bool TrackerUser::combineFields(const Tracker &tracker)
{
    const auto fields = tracker.namesakeFields();
    return fields && BulkEditor(*m_store).combineFields(tracker, fields->second.key, fields->first.key);
}

/// Creates a weekly rule, or gives one another amount, day and interval.
bool TrackerUser::saveRule(const Tracker &tracker)
{
    const QDate today = unwrap(m_store->today());
    Recurrence rule =
        tracker.recurrences.isEmpty() ? Recurrence{m_store->newId()} : pick(tracker.recurrences);
    const QString fieldKey =
        rule.terms.isEmpty() ? tracker.fields.first().key : rule.terms.last().entry.values.firstKey();
    if (!tracker.field(fieldKey))
        return false;
    const EntryFields entry{
        .values = {{fieldKey, unwrap(parseValue(*tracker.field(fieldKey), randomNumber(), QLocale::c()))}},
        .note = rule.id.toString().right(8)};
    rule.setTerm({entry,
                  {.weekdays = 1 << randomInt(7), .interval = pick<int>({1, 1, 2})},
                  today.addDays(randomInt(28) - 20)},
                 today);
    return bool(RecurrenceEditor(*m_store).saveRecurrence(tracker, rule));
}

bool TrackerUser::settleDueItem()
{
    QList<std::pair<Tracker, DueItem>> oldest; // Offline devices then often choose the same item.
    for (const Tracker &tracker : unwrap(m_store->trackers()).listed()) {
        if (const QList<DueItem> items = dueItemsOf(tracker); !items.isEmpty())
            oldest.emplaceBack(tracker, items.first());
    }
    if (oldest.isEmpty())
        return false;
    const auto [tracker, item] = pick(oldest);
    EntryFields entry = item.entry;
    entry.note = noteFor(item);
    const auto checked = checkEntry(entry, tracker);
    m_trace.log("settles "_L1 + entry.note);
    if (!checked || randomInt(4) == 0) {
        unwrap(RecurrenceEditor(*m_store).skipDueItems({item}));
    } else if (m_store->addEntry(*checked)) {
        m_oracle.recordEntry(
            {entry.note,
             tracker.color,
             {{tracker.field(entry.values.firstKey())->name, entry.values.first().toString()}}});
    } else {
        m_trace.fail(entry.note + " is due, but cannot be added"_L1);
    }
    if (std::ranges::count(dueItemsOf(reread(tracker)), entry.note, noteFor) > 0)
        m_trace.fail(entry.note + " is still due"_L1);
    return true;
}

bool TrackerUser::archiveOrRestore(const Tracker &tracker)
{
    if (tracker.isActive())
        return bool(m_store->archiveTracker(tracker));
    unwrap(m_store->restoreTracker(tracker));
    const DateRange pause{tracker.inactiveSince.addDays(1), unwrap(m_store->today()).addDays(-1)};
    for (const DueItem &item : dueItemsOf(reread(tracker))) {
        if (pause.isBounded() && pause.contains(item.day()))
            m_trace.fail(noteFor(item) + " is due although its tracker was not active"_L1);
    }
    return true;
}

bool TrackerUser::merge(const TrackerMapping &mapping)
{
    MergeAnswers answers;
    for (const MergeQuestion &question : TrackerMerge::of(mapping).openQuestions)
        answers[question.key] = static_cast<MergeAnswer>(randomInt(question.allowsBoth ? 3 : 2));
    if (!BulkEditor(*m_store).mergeTracker(mapping, answers))
        return false;
    const QSet<QString> lost = kindsOfSettings(mapping.source) + kindsOfSettings(mapping.target) -
                               kindsOfSettings(reread(mapping.target));
    if (!lost.isEmpty())
        m_trace.fail("the merge has lost: "_L1 + lost.values().join(u','));
    return true;
}

bool TrackerUser::backUp(const QString &path)
{
    return randomTracker() && unwrap(writeBackup(m_store->handle(), path, {})) > 0;
}

bool TrackerUser::restore(const QString &path)
{
    if (!QFile::exists(path))
        return false;
    const QList<Record> before =
        unwrap(trackerRecords(*m_store)) + unwrap(m_store->records(entryCollection().name));
    unwrap(restoreBackup(m_store->handle(), {.path = path, .isPreview = false}, {}));
    for (const Record &record : before) {
        if (const Record after = unwrap(m_store->record(record.id));
            after.fields != record.fields || after.deleted != record.deleted)
            m_trace.fail("the restore has changed "_L1 + record.id.toString());
    }
    return true;
}

bool TrackerUser::exportTo(const QString &path)
{
    return unwrap(exportEntries(m_store->handle(), {}, path, ExistingFile::Replace, {})) > 0;
}

bool TrackerUser::importFrom(const QString &path)
{
    return QFile::exists(path) &&
           importFile(m_store->handle(), {.path = path, .writeEntries = true}, {}).isWritten;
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
    if (!(isMerge ? merge(mapping) : bool(BulkEditor(*m_store).moveEntries(ids, {mapping}))))
        return false;
    for (const Entry &entry : std::as_const(entries)) {
        m_oracle.allowTracker(entry.fields.note, target.color);
        if (unwrap(m_store->entry(entry.id)).fields.trackerId != target.id &&
            source.undefinedValues(entry.fields).isEmpty())
            m_trace.fail(entry.fields.note + " was not moved"_L1);
    }
    return true;
}

bool TrackerUser::deleteTracker(const Tracker &tracker)
{
    for (const Entry &entry : entriesOf(tracker))
        m_oracle.allowDeletion(entry.fields.note);
    unwrap(BulkEditor(*m_store).deleteTracker(tracker));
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
    return !ids.isEmpty() && m_store->restoreEntries(ids);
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
        const Tracker tracker = trackers.forId(entry.fields.trackerId);
        if (!tracker.stored.record || !tracker.undefinedValues(entry.fields).isEmpty())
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
        for (const DueItem &item : dueItemsOf(tracker))
            lines += QString::fromUtf8(encodeFields(item.entry));
        for (const Record &record : encodeTrackerRecords(tracker))
            lines += QString::fromUtf8(encodeFields(record.fields));
    }
    violations += m_oracle.checkCompleteness(notes);
    violations.removeAll(QString());
    if (!violations.isEmpty())
        m_trace.fail(violations.first());
    lines.sort();
    return lines;
}

} // namespace daybook
