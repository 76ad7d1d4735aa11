// Converts the settings of a Tracker from and to their records. trackers.md describes them.

#include "models/tracker/trackersettings.h"

#include "models/tracker/trackerrecord.h"
#include "sync/internal/textsearch.h"

#include <DaybookSync/Collection>
#include <DaybookSync/FieldsJson>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr int maxSettingDecimals = 6;

/// Returns the part of \p setting that identifies it. Such a record has no effect.
Fields inactiveSetting(const Fields &setting)
{
    return Fields(setting).set(u"value"_s, {}).set(u"copied"_s, {}).set(u"setAt"_s, {});
}

RecordId settingIdOf(const RecordId &trackerId, const Fields &setting)
{
    QStringList parts;
    for (const QString &name : {u"kind"_s, u"field"_s, u"from"_s, u"sensor"_s})
        parts += setting.get<QString>(name);
    if (setting.contains(u"label"_s))
        parts += setting.get<QString>(u"label"_s);
    return RecordId(QUuid::createUuidV5(trackerId.uuid(), parts.join(u' ')));
}

Fields datedSetting(QLatin1StringView kind, const QString &fieldKey, QDate from)
{
    return {{u"kind"_s, QString(kind)}, {u"field"_s, fieldKey}, {u"from"_s, from.toString(Qt::ISODate)}};
}

Fields sensorSetting(const QString &fieldKey, const QString &sensorKey)
{
    return datedSetting(settingkind::sensor, fieldKey, {}).set(u"sensor"_s, sensorKey);
}

/// Returns the history of \p field. If the user has changed the current target, it applies from \p start.
QList<Target> editedTargets(const Tracker &tracker, const TrackerField &field, QDate start)
{
    QList<Target> history = field.targetHistory;
    const Target current = history.isEmpty() ? Target() : history.constLast();
    const bool hasLimit = field.minimum || field.maximum;
    const bool hasDays = hasLimit || field.key == tracker.fields.first().key;
    Tracker unedited = tracker;
    unedited.applyTargetHistories();
    if (current.minimum != field.minimum || current.maximum != field.maximum ||
        (hasLimit && unedited.targetPeriod != tracker.targetPeriod) ||
        (hasDays && unedited.targetDays != tracker.targetDays)) {
        history.removeIf([start](const Target &target) { return target.from >= start; });
        history.append({start, field.minimum, field.maximum, tracker.targetPeriod, tracker.targetDays});
    }
    history.removeIf([](const Target &target) { return target == Target{.period = target.period}; });
    return history;
}

std::optional<Rational> exactNumber(const Fields &value, const QString &name)
{
    return Rational::fromUserText(value.get<QString>(name), QLocale::c());
}

Fields encodeTarget(const Target &target)
{
    return {{u"minimum"_s, encodeQuantity(target.minimum)},
            {u"maximum"_s, encodeQuantity(target.maximum)},
            {u"period"_s, periodUnitName(target.period)},
            {u"days"_s, target.days.toString()}};
}

Fields encodeGoal(const Goal &goal)
{
    Fields value = membersOf(encodeQuantity(goal.value));
    if (goal.setAt)
        value.set(u"setAt"_s, EntryTime(OffsetDateTime{*goal.setAt, {}}).toString());
    return value;
}

Goal decodeGoal(QDate from, const Fields &value)
{
    Goal goal{from, decodeQuantity(objectOf(Fields(value).set(u"setAt"_s, {})))};
    if (const auto setAt = EntryTime::fromString(value.get<QString>(u"setAt"_s)); setAt && setAt->time())
        goal.setAt = setAt->time()->instant;
    return goal;
}

/// Returns false if \p setting is invalid, or belongs to a field that \p tracker lacks.
bool decodeSetting(const Fields &setting, Tracker &tracker)
{
    const auto kind = setting.get<QString>(u"kind"_s);
    const auto fieldKey = setting.get<QString>(u"field"_s);
    const QDate from = QDate::fromString(setting.get<QString>(u"from"_s), Qt::ISODate);
    const Fields value = membersOf(setting.value(u"value"_s));
    const auto unit = value.get<QString>(u"unit"_s);
    const auto period = periodUnitFromName(value.get<QString>(u"period"_s));
    const bool hasPeriod = period && period != PeriodUnit::Year;
    TrackerField *field = tracker.field(fieldKey);

    if (kind == settingkind::skippedDay && from.isValid()) {
        tracker.skippedDays += from;
    } else if (kind == settingkind::target && field && hasPeriod) {
        const auto labelKey = setting.get<QString>(u"label"_s);
        insertSetting(labelKey.isEmpty() ? field->targetHistory : field->labelTargets[labelKey],
                      {from, decodeQuantity(value.value(u"minimum"_s)),
                       decodeQuantity(value.value(u"maximum"_s)), *period,
                       Schedule::fromString(value.get<QString>(u"days"_s)).value_or(Schedule()),
                       settingLabel(setting)});
    } else if (kind == settingkind::goal && field) {
        insertSetting(field->goals, decodeGoal(from, value));
    } else if (kind == settingkind::sensor && field) {
        field->sensors.insert(setting.get<QString>(u"sensor"_s), {value.get<QString>(u"name"_s), unit});
    } else if (kind == settingkind::tariff && field && hasPeriod) {
        const auto price = exactNumber(value, u"price"_s);
        const auto charge = exactNumber(value, u"standingCharge"_s);
        if (!price || !charge)
            return false;
        insertSetting(field->tariffs,
                      {from, *price, *charge, *period, unit, value.get<QString>(u"currency"_s),
                       exactNumber(value, u"kilowattHours"_s)});
    } else if (kind == settingkind::constant) {
        const auto constant = std::ranges::find(tracker.calculatedFields, fieldKey, &CalculatedField::key);
        const auto number = exactNumber(value, u"number"_s);
        if (constant == tracker.calculatedFields.end() || !number)
            return false;
        insertSetting(constant->constants, {from, *number, unit});
    } else if (const auto other = toSubjectSetting(setting)) {
        tracker.subjectSettings += *other;
    } else {
        return false;
    }
    return true;
}

/// Returns true if \p a and \p b are settings of one history, and \p a starts earlier.
bool precedesInHistory(const Fields &a, const Fields &b)
{
    const auto isEqual = [&](const QString &name) { return a.value(name) == b.value(name); };
    return isEqual(u"kind"_s) && isEqual(u"field"_s) && isEqual(u"label"_s) &&
           a.get<QString>(u"from"_s) < b.get<QString>(u"from"_s);
}

/// Returns the time in epoch milliseconds at which a user has chosen the target \p setting, or 0.
qint64 timeOfChoice(const Fields &setting)
{
    qint64 latest = 0;
    if (!setting.contains(u"setAt"_s))
        return latest;
    for (const QStringList texts = textsOf(setting.value(u"setAt"_s)); const QString &text : texts)
        latest = std::max(latest, text.toLongLong());
    return latest;
}

} // namespace

const Collection &trackerSettingCollection()
{
    static const Collection collection{
        .name = u"tracker_settings"_s,
        .fields = {{.name = u"tracker"_s, .isRequired = true},
                   {.name = u"kind"_s, .isRequired = true},
                   {.name = u"field"_s},
                   {.name = u"from"_s, .type = Field::Date},
                   {.name = u"sensor"_s},
                   {.name = u"label"_s},
                   {.name = u"value"_s, .type = Field::Json, .mergeGroup = 1},
                   {.name = u"copied"_s, .type = Field::Boolean, .mergeGroup = 1},
                   // A set, so that two devices can choose the same budget without a conflict.
                   {.name = u"setAt"_s, .type = Field::TextSet}},
        .implicitState = inactiveSetting};
    return collection;
}

std::optional<SubjectSetting> toSubjectSetting(const Fields &setting)
{
    using namespace settingkind;
    const auto kind = setting.get<QString>(u"kind"_s);
    if (QList{target, tariff, skippedDay, goal, constant, sensor}.contains(kind) ||
        setting.contains(u"sensor"_s) || setting.contains(u"label"_s))
        return {};
    return SubjectSetting{kind, QDate::fromString(setting.get<QString>(u"from"_s), Qt::ISODate),
                          setting.get<QString>(u"field"_s), membersOf(setting.value(u"value"_s))};
}

RecordId sensorSettingId(const RecordId &trackerId, const QString &fieldKey, const QString &sensorKey)
{
    return settingIdOf(trackerId, sensorSetting(fieldKey, sensorKey));
}

QString settingLabel(const Fields &setting)
{
    const auto key = setting.get<QString>(u"label"_s);
    const auto name = membersOf(setting.value(u"value"_s)).get<QString>(u"name"_s);
    return foldCase(name) == key ? name : key;
}

bool isStoredGoal(const Tracker &tracker, const QString &fieldKey, const Goal &goal)
{
    const RecordId id = settingIdOf(tracker.id, datedSetting(settingkind::goal, fieldKey, goal.from));
    return membersOf(tracker.stored.settings.value(id).value(u"value"_s)) == encodeGoal(goal);
}

QMap<RecordId, Fields> encodeSettings(const Tracker &tracker, QDate targetStart)
{
    QMap<RecordId, Fields> settings;
    const auto add = [&](Fields setting, const Fields &value) {
        setting.set(u"tracker"_s, tracker.id.toString()).set(u"value"_s, JsonText{encodeFields(value)});
        settings.insert(settingIdOf(tracker.id, setting), setting);
    };
    for (const TrackerField &field : tracker.fields) {
        for (const Target &target : editedTargets(tracker, field, targetStart))
            add(datedSetting(settingkind::target, field.key, target.from), encodeTarget(target));
        for (const auto &[labelKey, history] : field.labelTargets.asKeyValueRange()) {
            for (const Target &target : history)
                add(datedSetting(settingkind::target, field.key, target.from).set(u"label"_s, labelKey),
                    encodeTarget(target).set(u"name"_s, target.label));
        }
        for (const Goal &goal : field.goals)
            add(datedSetting(settingkind::goal, field.key, goal.from), encodeGoal(goal));
        for (const Tariff &tariff : field.tariffs)
            add(datedSetting(settingkind::tariff, field.key, tariff.from),
                {{u"price"_s, tariff.price.toString(maxSettingDecimals)},
                 {u"unit"_s, canonicalUnit(tariff.unit)},
                 {u"standingCharge"_s, tariff.standingCharge.toString(maxSettingDecimals)},
                 {u"period"_s, periodUnitName(tariff.period)},
                 {u"currency"_s, canonicalUnit(tariff.currency)},
                 {u"kilowattHours"_s,
                  tariff.kilowattHours ? tariff.kilowattHours->toString(maxSettingDecimals) : QString()}});
        for (const auto &[sensorKey, sensor] : field.sensors.asKeyValueRange())
            add(sensorSetting(field.key, sensorKey),
                {{u"name"_s, sensor.name}, {u"unit"_s, canonicalUnit(sensor.unit)}});
    }
    for (const CalculatedField &field : tracker.calculatedFields) {
        for (const ConstantValue &constant : field.constants)
            add(datedSetting(settingkind::constant, field.key, constant.from),
                {{u"number"_s, constant.number.toString(maxSettingDecimals)},
                 {u"unit"_s, canonicalUnit(constant.unit)}});
    }
    for (const QDate day : tracker.skippedDays)
        add(datedSetting(settingkind::skippedDay, {}, day), {});
    for (const SubjectSetting &setting : tracker.subjectSettings)
        add(datedSetting({}, setting.key, setting.from).set(u"kind"_s, setting.kind), setting.value);
    return settings;
}

void addStoredSetting(Tracker &tracker, const Record &setting)
{
    if (setting.collection.name == recurrenceCollection().name) {
        if (const auto rule = Recurrence::from(setting)) {
            tracker.recurrences += *rule;
            tracker.stored.rules.insert(rule->id, rule->toFields(tracker.id));
        }
        return;
    }
    const bool isInEffect =
        setting.fields.contains(u"value"_s) && !(tracker.isMerged() && setting.fields.get<bool>(u"copied"_s));
    if (!isInEffect || !decodeSetting(setting.fields, tracker))
        return;
    tracker.stored.settings.insert(setting.id, setting.fields);
    if (setting.fields.get<QString>(u"kind"_s) == settingkind::target)
        tracker.applyTargetHistories();
}

void removeReplacedTargets(Tracker &tracker)
{
    QList<Fields> chosen;
    for (const Fields &setting : std::as_const(tracker.stored.settings)) {
        if (setting.contains(u"setAt"_s))
            chosen += setting;
    }
    for (const Fields &setting : std::as_const(chosen)) {
        const auto replaces = [&setting](const Fields &other) {
            return precedesInHistory(other, setting) && timeOfChoice(other) > timeOfChoice(setting);
        };
        TrackerField *field = tracker.field(setting.get<QString>(u"field"_s));
        if (!field || std::ranges::none_of(chosen, replaces))
            continue;
        const auto labelKey = setting.get<QString>(u"label"_s);
        const QDate from = QDate::fromString(setting.get<QString>(u"from"_s), Qt::ISODate);
        (labelKey.isEmpty() ? field->targetHistory : field->labelTargets[labelKey])
            .removeIf([from](const Target &target) { return target.from == from; });
        tracker.applyTargetHistories();
    }
}

QList<RecordChange> timedTrackerChanges(const Tracker &tracker, QDate targetStart, Instant now)
{
    QList<RecordChange> changes = trackerChanges(tracker, targetStart);
    if (!tracker.stored.record)
        return changes;
    qint64 time = toEpochMilliseconds(now);
    for (const Fields &setting : tracker.stored.settings) // The clock of another device can be ahead.
        time = std::max(time, timeOfChoice(setting) + 1);
    const QMap<RecordId, Fields> settings = encodeSettings(tracker, targetStart);
    for (RecordChange &change : changes) {
        const Fields setting = settings.value(change.id);
        if (setting.get<QString>(u"kind"_s) == settingkind::target &&
            std::ranges::none_of(settings, std::bind_front(precedesInHistory, std::cref(setting))))
            change.after->set(u"setAt"_s, textSet({QString::number(time)}));
    }
    return changes;
}

QList<RecordChange> settingChanges(const Tracker &tracker, QDate targetStart)
{
    // Comparing with the decoded records, instead of the records themselves, finds only the user's changes.
    Tracker original = storedDefinition(tracker);
    for (const auto &[id, setting] : tracker.stored.settings.asKeyValueRange())
        decodeSetting(setting, original);
    original.applyTargetHistories();
    original.stored.settings = tracker.stored.settings;
    removeReplacedTargets(original);
    QMap<RecordId, Fields> previous = encodeSettings(original);

    QList<RecordChange> changes;
    const QString &settingsName = trackerSettingCollection().name;
    for (const auto settings = encodeSettings(tracker, targetStart);
         const auto &[id, after] : settings.asKeyValueRange()) {
        if (previous.take(id) == after)
            continue;
        const Fields before = tracker.stored.settings.value(id, inactiveSetting(after));
        changes.append({id, before, Fields(after).set(u"setAt"_s, before.value(u"setAt"_s)), settingsName});
    }
    for (const auto &[id, stored] : tracker.stored.settings.asKeyValueRange()) {
        if (previous.contains(id))
            changes.append({id, stored, inactiveSetting(stored), settingsName});
    }
    return changes + recurrenceChanges(tracker.id, tracker.recurrences, tracker.stored.rules);
}

QList<RecordChange> copiedSettingChanges(const Tracker &source)
{
    QList<RecordChange> changes;
    for (const auto &[id, stored] : source.stored.settings.asKeyValueRange())
        changes.append({id, stored, Fields(stored).set(u"copied"_s, true), trackerSettingCollection().name});
    return changes;
}

} // namespace daybook
