#include "models/tracker/tracker.h"

#include "models/entry/fieldtext.h"

#include <DaybookSync/Collection>

#include <QCoreApplication>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// The UUIDv5 namespace of tracker ids. It must never change.
constexpr QUuid trackerNamespace(0x3e8d7a41, 0xc25b, 0x4b19, 0x9f, 0x60, 0xa4, 0x0b, 0x6e, 0x27, 0xd8, 0x53);

enum TrackerMergeGroup { DefinitionGroup = 1, ReminderGroup };

const QStringList &trackerKindNames()
{
    static const QStringList names{u"measurement"_s, u"amount"_s, u"meter"_s};
    return names;
}

Error trackerError(const QString &detail) { return {ErrorKind::InvalidArgument, detail}; }

template<typename T>
FieldValue presentOrAbsent(const std::optional<T> &value)
{
    return value ? FieldValue(*value) : FieldValue();
}

FieldValue trueOrAbsent(bool flag) { return flag ? FieldValue(true) : FieldValue(); }

FieldValue wholeNumber(int number) { return *Decimal::fromThousandths(qint64(number) * 1000); }

std::optional<Decimal> optionalDecimal(const Fields &fields, const QString &name)
{
    return fields.contains(name) ? std::optional(fields.get<Decimal>(name)) : std::nullopt;
}

/// Returns the field \p name, or fails unless it is a whole number from \p minimum to \p maximum.
Result<int> numberInRange(const Fields &fields, const QString &name, int minimum, int maximum)
{
    const qint64 thousandths = fields.get<Decimal>(name).thousandths();
    if (thousandths % 1000 != 0 || thousandths / 1000 < minimum || thousandths / 1000 > maximum)
        return trackerError(u"%1 must be a whole number from %2 to %3"_s.arg(name).arg(minimum).arg(maximum));
    return static_cast<int>(thousandths / 1000);
}

Result<TrackerField> decodeTrackerField(const Fields &values)
{
    static const Collection members{
        .name = {},
        .fields = {
            {.name = u"key"_s, .isRequired = true, .maximumCodePoints = 2 * maximumTrackerNameCodePoints},
            {.name = u"name"_s, .isRequired = true, .maximumCodePoints = maximumTrackerNameCodePoints},
            {.name = u"unit"_s, .maximumCodePoints = maximumUnitCodePoints},
            {.name = u"decimals"_s, .type = Field::Decimal},
            {.name = u"duration"_s, .type = Field::Boolean},
            {.name = u"minimum"_s, .type = Field::Decimal},
            {.name = u"maximum"_s, .type = Field::Decimal},
            {.name = u"hidden"_s, .type = Field::Boolean}}};
    TRY(members.check(values));
    TrackerField field{.key = values.get<QString>(u"key"_s),
                       .name = values.get<QString>(u"name"_s),
                       .unit = values.get<QString>(u"unit"_s),
                       .isDuration = values.get<bool>(u"duration"_s),
                       .minimum = optionalDecimal(values, u"minimum"_s),
                       .maximum = optionalDecimal(values, u"maximum"_s),
                       .isHidden = values.get<bool>(u"hidden"_s)};
    if (values.contains(u"decimals"_s)) {
        TRY_ASSIGN(field.decimals, numberInRange(values, u"decimals"_s, 0, 3));
    }
    if (field.maximum && field.minimum > field.maximum)
        return trackerError(u"the minimum of a target must not exceed its maximum"_s);
    return field;
}

Result<QList<TrackerField>> decodeTrackerFields(const JsonText &text)
{
    const auto objects = decodeFieldsList({}, text.json);
    if (!objects || objects->isEmpty())
        return trackerError(u"a tracker needs at least one field"_s);
    QList<TrackerField> fields;
    for (const Fields &object : *objects) {
        TRY_ASSIGN(const TrackerField field, decodeTrackerField(object));
        if (std::ranges::find(fields, field.key, &TrackerField::key) != fields.end())
            return trackerError(u"two fields have the same key"_s);
        fields += field;
    }
    if (fields.first().isHidden)
        return trackerError(u"the first field cannot be removed"_s);
    if (std::ranges::count(fields, false, &TrackerField::isHidden) > maximumTrackerFields)
        return trackerError(u"a tracker can have at most %1 fields"_s.arg(maximumTrackerFields));
    return fields;
}

JsonText encodeTrackerFields(const QList<TrackerField> &fields)
{
    QByteArrayList objects;
    for (const TrackerField &field : fields)
        objects +=
            encodeFields({{u"key"_s, field.key},
                          {u"name"_s, field.name},
                          {u"unit"_s, field.unit},
                          {u"decimals"_s, field.decimals ? wholeNumber(*field.decimals) : FieldValue()},
                          {u"duration"_s, trueOrAbsent(field.isDuration)},
                          {u"minimum"_s, presentOrAbsent(field.minimum)},
                          {u"maximum"_s, presentOrAbsent(field.maximum)},
                          {u"hidden"_s, trueOrAbsent(field.isHidden)}});
    return {'[' + objects.join(',') + ']'};
}

Result<void> validateTracker(const Fields &fields)
{
    TRY(Tracker::from(fields));
    return {};
}

/// Keeps each local choice for which the server still has the default, and otherwise adopts the server's.
std::optional<Fields> mergeCreatedTrackers(const Fields &localFields, const Fields &remoteFields)
{
    const auto local = Tracker::from(localFields);
    const auto remote = Tracker::from(remoteFields);
    if (!local || !remote || local->kind != remote->kind ||
        !std::ranges::equal(local->visibleFields(), remote->visibleFields(), {}, &TrackerField::unit,
                            &TrackerField::unit))
        return std::nullopt;
    const Fields defaults = Tracker::forKey(local->key).toFields();
    Fields merged = trackerCollection().merge(defaults, remoteFields, localFields);
    merged.set(u"hidden"_s, trueOrAbsent(local->isHidden && remote->isHidden));

    // The targets are part of the definition, which merges as a unit.
    const auto hasTarget = [](const Tracker &tracker) {
        return std::ranges::any_of(tracker.fields, &TrackerField::hasTarget);
    };
    const bool keepsLocal = hasTarget(*local) && !hasTarget(*remote);
    for (const QString &name : trackerCollection().mergeUnit(u"fields"_s))
        merged.set(name, (keepsLocal ? localFields : remoteFields).value(name));
    // Entries have their values under the field keys of both definitions.
    QList<TrackerField> fields = (keepsLocal ? local : remote)->fields;
    for (const TrackerField &field : (keepsLocal ? remote : local)->fields.sliced(1)) {
        if (std::ranges::find(fields, field.key, &TrackerField::key) != fields.end())
            continue;
        fields += field;
        merged.set(u"fields"_s, encodeTrackerFields(fields));
    }
    return merged;
}

/// Returns \p key, followed by a counter if \p isTaken returns true for it.
template<typename IsTaken>
QString unusedFieldKey(const QString &key, const IsTaken &isTaken)
{
    QString candidate = key;
    for (int counter = 2; isTaken(candidate); ++counter)
        candidate = key + u'_' + QString::number(counter);
    return candidate;
}

} // namespace

const Collection &trackerCollection()
{
    static const Collection collection{
        .name = u"trackers"_s,
        .fields =
            {{.name = u"key"_s, .maximumCodePoints = maxTrackerKeyCodePoints},
             {.name = u"name"_s, .maximumCodePoints = maximumTrackerNameCodePoints},
             {.name = u"color"_s, .isRequired = true, .maximumCodePoints = 7},
             {.name = u"kind"_s, .isRequired = true, .maximumCodePoints = 32, .mergeGroup = DefinitionGroup},
             {.name = u"fields"_s, .type = Field::Json, .isRequired = true, .mergeGroup = DefinitionGroup},
             {.name = u"targetPeriod"_s,
              .isRequired = true,
              .maximumCodePoints = 32,
              .mergeGroup = DefinitionGroup},
             {.name = u"defaultValue"_s, .type = Field::Decimal},
             {.name = u"reminderTime"_s, .maximumCodePoints = 5, .mergeGroup = ReminderGroup},
             {.name = u"reminderDays"_s, .type = Field::Decimal, .mergeGroup = ReminderGroup},
             {.name = u"archived"_s, .type = Field::Boolean},
             {.name = u"hidden"_s, .type = Field::Boolean}},
        .validate = validateTracker,
        .mergeCreates = mergeCreatedTrackers};
    return collection;
}

QString trackerKindName(TrackerKind kind) { return trackerKindNames().at(static_cast<int>(kind)); }

std::optional<TrackerKind> trackerKindFromName(const QString &name)
{
    const qsizetype index = trackerKindNames().indexOf(name);
    return index < 0 ? std::nullopt : std::optional(static_cast<TrackerKind>(index));
}

const QStringList &trackerColors()
{
    static const QStringList colors{u"#1f7a70"_s, u"#2b6cb8"_s, u"#b85c0e"_s, u"#7f4be0"_s, u"#0e7f9e"_s,
                                    u"#c22566"_s, u"#54801c"_s, u"#9a7200"_s, u"#c13b32"_s, u"#66717f"_s};
    return colors;
}

int TrackerField::compareWithTarget(Decimal value) const
{
    if (minimum && value < *minimum)
        return -1;
    return maximum && value > *maximum ? 1 : 0;
}

Tracker Tracker::forKey(const QString &trackerKey)
{
    Tracker tracker{.key = trackerKey, .name = trackerKey, .fields = {{u"value"_s, fieldTitle(u"value"_s)}}};
    tracker.color = trackerColors().at(tracker.id().uuid().data1 % trackerColors().size());
    return tracker;
}

Result<Tracker> Tracker::from(const Fields &fields)
{
    static const QRegularExpression colorPattern(uR"(\A#[0-9a-fA-F]{6}\z)"_s);
    Tracker tracker{.key = fields.get<QString>(u"key"_s),
                    .name = fields.get<QString>(u"name"_s),
                    .color = fields.get<QString>(u"color"_s),
                    .defaultValue = optionalDecimal(fields, u"defaultValue"_s),
                    .isArchived = fields.get<bool>(u"archived"_s),
                    .isHidden = fields.get<bool>(u"hidden"_s)};
    if (tracker.name.isEmpty() && !tracker.key.isEmpty())
        return trackerError(u"the name is required"_s);
    if (!colorPattern.match(tracker.color).hasMatch())
        return trackerError(u"the color must have the form #rrggbb"_s);
    const auto kind = trackerKindFromName(fields.get<QString>(u"kind"_s));
    if (!kind)
        return trackerError(u"the kind must be measurement, amount or meter"_s);
    tracker.kind = *kind;
    const auto targetPeriod = periodUnitFromName(fields.get<QString>(u"targetPeriod"_s));
    if (!targetPeriod || targetPeriod == PeriodUnit::Year)
        return trackerError(u"the target period must be day, week or month"_s);
    tracker.targetPeriod = *targetPeriod;
    TRY_ASSIGN(tracker.fields, decodeTrackerFields(fields.get<JsonText>(u"fields"_s)));
    if (fields.contains(u"reminderTime"_s)) {
        Reminder reminder{QTime::fromString(fields.get<QString>(u"reminderTime"_s), Qt::ISODate)};
        if (!reminder.time.isValid())
            return trackerError(u"the time of the reminder must have the form HH:MM"_s);
        TRY_ASSIGN(reminder.weekdays, numberInRange(fields, u"reminderDays"_s, 1, Reminder().weekdays));
        tracker.reminder = reminder;
    }
    return tracker;
}

Fields Tracker::toFields() const
{
    // A newer version may have added members to the field definitions, so keep the stored JSON unless the
    // user has changed them.
    JsonText definitions = record ? record->fields.get<JsonText>(u"fields"_s) : JsonText();
    if (const auto stored = decodeTrackerFields(definitions); !stored || *stored != fields)
        definitions = encodeTrackerFields(fields);
    return {{u"key"_s, key},
            {u"name"_s, name},
            {u"color"_s, color},
            {u"kind"_s, trackerKindName(kind)},
            {u"fields"_s, definitions},
            {u"targetPeriod"_s, periodUnitName(targetPeriod)},
            {u"defaultValue"_s, presentOrAbsent(defaultValue)},
            {u"reminderTime"_s, reminder ? reminder->time.toString(u"HH:mm"_s) : QString()},
            {u"reminderDays"_s, reminder ? wholeNumber(reminder->weekdays) : FieldValue()},
            {u"archived"_s, trueOrAbsent(isArchived)},
            {u"hidden"_s, trueOrAbsent(isHidden)}};
}

RecordChange Tracker::toChange() const
{
    // Undoing the first change hides the record instead of deleting it, because another device may have
    // created it too.
    Tracker initial = latestEntryAt ? forKey(key) : *this;
    initial.isHidden = true;
    return {id(), record ? record->fields : initial.toFields(), toFields(), trackerCollection().name};
}

RecordId Tracker::id() const { return RecordId(QUuid::createUuidV5(trackerNamespace, foldTrackerKey(key))); }

QString Tracker::title() const
{
    return name.isEmpty() ? QCoreApplication::translate("Tracker", "No Tracker") : name;
}

QList<TrackerField> Tracker::visibleFields() const
{
    QList<TrackerField> visible = fields;
    visible.removeIf([](const TrackerField &field) { return field.isHidden; });
    return visible;
}

void Tracker::addField(TrackerField field)
{
    // Keys contain no punctuation, so they need no escaping in JSON and cannot equal a replacedMeterKey().
    static const QRegularExpression separators(uR"([^\p{L}\p{N}\p{M}]+)"_s);
    const QString words = foldTrackerKey(field.name).split(separators, Qt::SkipEmptyParts).join(u'_');
    field.key = unusedFieldKey(words.isEmpty() ? u"value"_s : words, [this](const QString &candidate) {
        return std::ranges::find(fields, candidate, &TrackerField::key) != fields.end();
    });
    fields += field;
}

std::optional<Decimal> Tracker::valueOf(const EntryFields &entry, const QString &fieldKey) const
{
    if (fieldKey == fields.first().key)
        return entry.value;
    const auto value = entry.values.constFind(fieldKey);
    return value == entry.values.cend() ? std::nullopt : std::optional(*value);
}

void Tracker::setValue(EntryFields &entry, const QString &fieldKey, std::optional<Decimal> value) const
{
    if (fieldKey == fields.first().key)
        entry.value = value.value_or(entry.value);
    else if (value)
        entry.values.insert(fieldKey, *value);
    else
        entry.values.remove(fieldKey);
}

bool Tracker::canMergeInto(const Tracker &target) const
{
    const QList<TrackerField> own = visibleFields();
    const QList<TrackerField> others = target.visibleFields();
    const auto haveMatchingUnits = [](const TrackerField &a, const TrackerField &b) {
        return a.unit.isEmpty() || b.unit.isEmpty() || a.unit == b.unit;
    };
    return id() != target.id() && (kind == target.kind || !record) && own.size() <= others.size() &&
           std::equal(own.begin(), own.end(), others.begin(), haveMatchingUnits);
}

bool Tracker::hasSameStructure(const Tracker &other) const
{
    return kind == other.kind && std::ranges::equal(visibleFields(), other.visibleFields(),
                                                    [](const TrackerField &a, const TrackerField &b) {
                                                        return a.key == b.key && a.unit == b.unit;
                                                    });
}

void Tracker::adopt(EntryFields &entry, const Tracker &source) const
{
    if (source.id() == id())
        return;
    EntryValues remaining = std::exchange(entry.values, {});
    const auto move = [&](const QString &from, const QString &to) {
        if (remaining.contains(from))
            entry.values.insert(to, remaining.take(from));
    };
    const QList<TrackerField> sourceFields = source.visibleFields();
    const QList<TrackerField> targetFields = visibleFields();
    for (qsizetype i = 0; i < std::min(sourceFields.size(), targetFields.size()); ++i) {
        move(sourceFields[i].key, targetFields[i].key);
        move(sourceFields[i].replacedMeterKey(), targetFields[i].replacedMeterKey());
    }
    for (const QStringList valueKeys = remaining.keys(); const QString &valueKey : valueKeys)
        move(valueKey, unusedFieldKey(valueKey, [&entry](const QString &candidate) {
                 return entry.values.contains(candidate);
             }));
    entry.trackerKey = key;
}

} // namespace daybook
