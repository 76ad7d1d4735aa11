// Converts a Tracker from and to its records. trackers.md describes them.

#include "models/entry/fieldtext.h"
#include "models/tracker/tracker.h"
#include "models/tracker/trackersettings.h"

#include <DaybookSync/Collection>

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

enum TrackerMergeGroup { KindGroup = 1, ReminderGroup, DefaultValueGroup, HiddenGroup };

constexpr QLatin1StringView netMeter("net-meter");
constexpr QLatin1StringView implicitFieldName("Value");

Error trackerError(const QString &detail) { return {ErrorKind::InvalidArgument, detail}; }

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

/// Returns the members of the JSON object in the field \p name.
Fields membersOf(const Fields &fields, const QString &name)
{
    const auto members = fields.contains(name) ? decodeFields({}, fields.get<JsonText>(name).json) : Fields();
    return members ? *members : Fields();
}

FieldValue objectOrAbsent(const Fields &members)
{
    return members.isEmpty() ? FieldValue() : JsonText{encodeFields(members)};
}

// --- The initial definitions of fields, in the form of version 1.0 -----------------------------------------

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
                       .type = values.get<bool>(u"duration"_s) ? FieldType::Duration : FieldType::Number,
                       .minimum = optionalDecimal(values, u"minimum"_s),
                       .maximum = optionalDecimal(values, u"maximum"_s),
                       .isHidden = values.get<bool>(u"hidden"_s),
                       .storedUnit = values.get<QString>(u"unit"_s)};
    if (values.contains(u"decimals"_s)) {
        TRY_ASSIGN(field.decimals, numberInRange(values, u"decimals"_s, 0, 3));
    }
    if (field.minimum && field.maximum && field.minimum->number > field.maximum->number)
        return trackerError(u"the minimum of a target must not exceed its maximum"_s);
    return field;
}

Fields encodeTrackerField(const TrackerField &field)
{
    const auto limit = [](const std::optional<Quantity> &value) {
        return value && value->unit.isEmpty() ? value->number : FieldValue();
    };
    return {{u"key"_s, field.key},
            {u"name"_s, field.name},
            {u"unit"_s, field.storedUnit.isEmpty() ? field.unit : field.storedUnit},
            {u"decimals"_s, field.decimals ? wholeNumber(*field.decimals) : FieldValue()},
            {u"duration"_s, trueOrAbsent(field.isDuration())},
            {u"minimum"_s, limit(field.minimum)},
            {u"maximum"_s, limit(field.maximum)},
            {u"hidden"_s, trueOrAbsent(field.isHidden)}};
}

JsonText arrayOf(const QList<Fields> &objects)
{
    QByteArrayList elements;
    for (const Fields &object : objects)
        elements += encodeFields(object);
    return {'[' + elements.join(',') + ']'};
}

/// Returns the definitions in `fields`, followed by those in `addedFields`.
Result<QList<TrackerField>> decodeInitialFields(const Fields &stored)
{
    const auto objects = decodeFieldsList({}, stored.get<JsonText>(u"fields"_s).json);
    if (!objects || objects->isEmpty())
        return trackerError(u"a tracker needs at least one field"_s);
    QList<TrackerField> fields;
    const auto isKeyTaken = [&fields](const QString &key) {
        return std::ranges::find(fields, key, &TrackerField::key) != fields.end();
    };
    for (const Fields &object : *objects) {
        TRY_ASSIGN(const TrackerField field, decodeTrackerField(object));
        if (isKeyTaken(field.key))
            return trackerError(u"two fields have the same key"_s);
        fields += field;
    }
    const Fields added = membersOf(stored, u"addedFields"_s);
    QMap<std::pair<Decimal, QString>, TrackerField> byPosition;
    for (const QString &key : added.names()) {
        const Fields object = membersOf(added, key).set(u"key"_s, key);
        if (const auto field = decodeTrackerField(object); field && !isKeyTaken(key))
            byPosition.insert({object.get<Decimal>(u"position"_s), key}, *field);
    }
    return fields + byPosition.values();
}

// --- The options of fields ---------------------------------------------------------------------------------

/// A map by field key whose texts override one option of the initial definitions.
struct FieldOption
{
    QLatin1StringView map;
    QString (*read)(const TrackerField &);
    void (*write)(TrackerField &, const QString &);
};

QString aggregationText(const TrackerField &field)
{
    return field.aggregation ? trackerKindName(*field.aggregation) : u"default"_s;
}

/// In the order in which they are applied.
const FieldOption fieldOptions[] = {
    {"fieldNames"_L1, [](const TrackerField &field) { return field.name; },
     [](TrackerField &field, const QString &text) { field.name = text; }},
    {"fieldFormats"_L1, [](const TrackerField &field) { return field.format(); },
     [](TrackerField &field, const QString &text) { field.setFormat(text); }},
    {"storedUnits"_L1,
     [](const TrackerField &field) { return field.storedUnit.isEmpty() ? field.unit : field.storedUnit; },
     [](TrackerField &field, const QString &text) {
         if (field.storedUnit != text)
             field.disputedUnit = field.storedUnit;
         field.unit = field.storedUnit = text;
     }},
    {"displayUnits"_L1,
     [](const TrackerField &field) { return field.unit.isEmpty() ? field.storedUnit : field.unit; },
     [](TrackerField &field, const QString &text) {
         if (!field.storageUnit().isEmpty() && conversionBetween(field.storageUnit(), text)) {
             field.storedUnit = field.storedUnit.isEmpty() ? field.storageUnit() : field.storedUnit;
             field.unit = text;
         }
     }},
    {"aggregations"_L1, aggregationText,
     [](TrackerField &field, const QString &text) { field.aggregation = trackerKindFromName(text); }},
    {"meterTypes"_L1,
     [](const TrackerField &field) { return field.canRunBackward ? QString(netMeter) : u"rising"_s; },
     [](TrackerField &field, const QString &text) { field.canRunBackward = text == netMeter; }},
    {"spendingSigns"_L1, [](const TrackerField &field) { return QString::number(field.spendingSign); },
     [](TrackerField &field, const QString &text) { field.spendingSign = std::clamp(text.toInt(), -1, 1); }},
    {"incomes"_L1, [](const TrackerField &field) { return field.isIncome ? u"income"_s : QString(); },
     [](TrackerField &field, const QString &text) { field.isIncome = text == "income"_L1; }},
    {"goals"_L1,
     [](const TrackerField &field) {
         return field.goal ? field.goal->since.toString(Qt::ISODate) + u';' + field.goal->value.toString()
                           : QString();
     },
     [](TrackerField &field, const QString &text) {
         if (const auto value = Quantity::fromString(text.section(u';', 1)))
             field.goal = Goal{*value, QDate::fromString(text.section(u';', 0, 0), Qt::ISODate)};
     }},
    {"fieldStates"_L1, [](const TrackerField &field) { return field.isHidden ? u"hidden"_s : u"shown"_s; },
     [](TrackerField &field, const QString &text) { field.isHidden = text == "hidden"_L1; }}};

Result<QList<TrackerField>> decodeTrackerFields(const Fields &stored)
{
    TRY_ASSIGN(QList<TrackerField> fields, decodeInitialFields(stored));
    if (TrackerField &primary = fields.first(); primary.key == u"value" && primary.name == implicitFieldName)
        primary.name = fieldTitle(primary.key);
    for (const FieldOption &option : fieldOptions) {
        const Fields texts = membersOf(stored, option.map);
        for (TrackerField &field : fields) {
            if (const auto text = texts.get<QString>(field.key); !text.isEmpty())
                option.write(field, text);
        }
    }
    // Two devices can each hide one of the last two fields.
    if (std::ranges::all_of(fields, &TrackerField::isHidden))
        fields.first().isHidden = false;
    return fields;
}

/// Changes the definitions in \p stored to \p fields. Touches only the members that differ, so that the edits
/// of two devices merge, and members of a newer version remain.
void encodeTrackerFields(const QList<TrackerField> &fields, Fields &stored)
{
    const auto decoded = [&stored] {
        const auto current = decodeTrackerFields(stored);
        return Tracker{.fields = current ? *current : QList<TrackerField>()};
    };
    Tracker current = decoded();
    Fields added = membersOf(stored, u"addedFields"_s);
    for (int position = 0; const TrackerField &field : fields) {
        ++position;
        const TrackerField *known = current.field(field.key);
        if (!known) { // An undo keeps the definition, and hides the field by removing its state.
            Fields object = encodeTrackerField(field).set(u"key"_s, {}).set(u"hidden"_s, true);
            added.set(field.key, objectOrAbsent(object.set(u"position"_s, wholeNumber(position))));
        } else if (!known->disputedUnit.isEmpty() && field.disputedUnit.isEmpty()) {
            QList<Fields> objects = *decodeFieldsList({}, stored.get<JsonText>(u"fields"_s).json);
            for (Fields &object : objects) {
                if (object.get<QString>(u"key"_s) == field.key)
                    object.set(u"unit"_s, known->storedUnit);
            }
            stored.set(u"fields"_s, arrayOf(objects));
        }
    }
    stored.set(u"addedFields"_s, objectOrAbsent(added));
    for (const FieldOption &option : fieldOptions) {
        current = decoded();
        Fields texts = membersOf(stored, option.map);
        for (const TrackerField &field : fields) {
            const TrackerField *known = current.field(field.key);
            // Version 1.0 can change the unit in `fields`, so this map always has a copy.
            const bool isPinned = option.map == "storedUnits"_L1 && !added.contains(field.key);
            if (known && (isPinned || option.read(*known) != option.read(field)))
                texts.set(field.key, option.read(field));
        }
        stored.set(option.map, objectOrAbsent(texts));
    }
}

/// Returns the members that a new record of \p tracker gets, and that this version never changes.
Fields initialMembers(const Tracker &tracker)
{
    QList<Fields> objects;
    for (const TrackerField &field : tracker.fields) // Version 1.0 requires a visible first field.
        objects +=
            objects.isEmpty() ? encodeTrackerField(field).set(u"hidden"_s, {}) : encodeTrackerField(field);
    return {{u"fields"_s, arrayOf(objects)}, {u"targetPeriod"_s, periodUnitName(tracker.targetPeriod)}};
}

/// Returns the record that is equivalent to the absence of a record. It is the same in all languages.
Fields implicitTrackerFields(const QString &key)
{
    Tracker tracker = Tracker::forKey(key);
    tracker.fields.first().name = implicitFieldName;
    return initialMembers(tracker)
        .set(u"key"_s, key)
        .set(u"name"_s, tracker.name)
        .set(u"color"_s, tracker.color)
        .set(u"kind"_s, trackerKindName(tracker.kind));
}

/// Returns true if \p tracker changes the implicit definition of existing entries, as other devices can too.
bool isImplicit(const Tracker &tracker)
{
    return !tracker.record && tracker.latestEntryAt && tracker.fields.value(0).key == u"value";
}

Result<void> validateTracker(const Fields &fields)
{
    TRY(Tracker::from(fields));
    return {};
}

// --- Reminders and calculated fields -----------------------------------------------------------------------

Result<std::optional<Reminder>> decodeReminder(const Fields &fields)
{
    if (!fields.contains(u"reminderTime"_s))
        return std::optional<Reminder>();
    Reminder reminder;
    const QString times =
        fields.get<QString>(u"reminderTime"_s) + u',' + fields.get<QString>(u"laterReminderTimes"_s);
    for (const QStringList texts = times.split(u',', Qt::SkipEmptyParts); const QString &text : texts)
        reminder.times += QTime::fromString(text, Qt::ISODate);
    if (reminder.times.isEmpty() ||
        !std::ranges::all_of(reminder.times, [](QTime time) { return time.isValid(); }))
        return trackerError(u"the time of the reminder must have the form HH:MM"_s);
    std::ranges::sort(reminder.times);
    TRY_ASSIGN(reminder.days.weekdays, numberInRange(fields, u"reminderDays"_s, 1, Schedule::everyDay));
    TRY_ASSIGN(reminder.days.dayOfMonth, numberInRange(fields, u"reminderDayOfMonth"_s, 0, 31));
    return std::optional(reminder);
}

void encodeReminder(const std::optional<Reminder> &reminder, Fields &stored)
{
    QStringList times;
    for (const QTime time : reminder ? reminder->times : QList<QTime>())
        times += time.toString(u"HH:mm"_s);
    stored.set(u"reminderTime"_s, times.value(0))
        .set(u"laterReminderTimes"_s, times.mid(1).join(u','))
        .set(u"reminderDays"_s, reminder ? wholeNumber(reminder->days.weekdays) : FieldValue())
        .set(u"reminderDayOfMonth"_s,
             reminder && reminder->days.isMonthly() ? wholeNumber(reminder->days.dayOfMonth) : FieldValue());
}

QList<CalculatedField> decodeCalculatedFields(const Fields &stored)
{
    const Fields formulas = membersOf(stored, u"formulas"_s);
    QMap<std::pair<Decimal, QString>, CalculatedField> byPosition;
    for (const QString &key : formulas.names()) {
        const Fields object = membersOf(formulas, key);
        const auto decimals = numberInRange(object, u"decimals"_s, 0, 3);
        byPosition.insert({object.get<Decimal>(u"position"_s), key},
                          {key, object.get<QString>(u"name"_s), object.get<QString>(u"unit"_s),
                           decimals ? *decimals : 3, object.get<QString>(u"formula"_s)});
    }
    return byPosition.values();
}

FieldValue encodeCalculatedFields(const QList<CalculatedField> &fields, const Fields &stored)
{
    const Fields known = membersOf(stored, u"formulas"_s);
    Fields formulas;
    for (int position = 0; const CalculatedField &field : fields) {
        Fields object = membersOf(known, field.key);
        position = object.isEmpty() ? position + 1
                                    : int(object.get<Decimal>(u"position"_s).thousandths() / 1000 % 1000);
        object.set(u"name"_s, field.name).set(u"unit"_s, field.unit).set(u"formula"_s, field.formula);
        formulas.set(field.key, objectOrAbsent(object.set(u"decimals"_s, wholeNumber(field.decimals))
                                                   .set(u"position"_s, wholeNumber(position))));
    }
    return objectOrAbsent(formulas);
}

} // namespace

const Collection &trackerCollection()
{
    static const Collection collection = [] {
        Collection trackers{
            .name = u"trackers"_s,
            .fields =
                {{.name = u"key"_s, .maximumCodePoints = maxTrackerKeyCodePoints},
                 {.name = u"name"_s, .maximumCodePoints = maximumTrackerNameCodePoints},
                 {.name = u"color"_s, .isRequired = true, .maximumCodePoints = 7},
                 {.name = u"kind"_s, .isRequired = true, .maximumCodePoints = 32, .mergeGroup = KindGroup},
                 {.name = u"fields"_s, .type = Field::Json, .isRequired = true},
                 {.name = u"targetPeriod"_s, .isRequired = true, .maximumCodePoints = 32},
                 {.name = u"defaultValue"_s, .type = Field::Decimal, .mergeGroup = DefaultValueGroup},
                 {.name = u"reminderTime"_s, .maximumCodePoints = 5, .mergeGroup = ReminderGroup},
                 {.name = u"reminderDays"_s, .type = Field::Decimal, .mergeGroup = ReminderGroup},
                 {.name = u"archived"_s, .type = Field::Boolean},
                 {.name = u"hidden"_s, .type = Field::Boolean, .mergeGroup = HiddenGroup},
                 {.name = u"dailyTotal"_s, .type = Field::Boolean, .mergeGroup = KindGroup},
                 {.name = u"typedDefaultValue"_s, .mergeGroup = DefaultValueGroup},
                 {.name = u"mergedInto"_s, .mergeGroup = HiddenGroup},
                 {.name = u"mergedFields"_s, .type = Field::Map, .mergeGroup = HiddenGroup},
                 {.name = u"distinctFrom"_s, .type = Field::TextSet},
                 {.name = u"laterReminderTimes"_s, .mergeGroup = ReminderGroup},
                 {.name = u"reminderDayOfMonth"_s, .type = Field::Decimal, .mergeGroup = ReminderGroup},
                 {.name = u"monthStartDay"_s, .type = Field::Decimal},
                 {.name = u"formulas"_s, .type = Field::Map},
                 {.name = u"groupName"_s, .maximumCodePoints = maximumTrackerNameCodePoints},
                 {.name = u"position"_s},
                 {.name = u"person"_s, .maximumCodePoints = 100},
                 {.name = u"journal"_s, .type = Field::Boolean},
                 {.name = u"addedFields"_s, .type = Field::Map, .keepsKeys = true}},
            .validate = validateTracker,
            .implicitState = [](const Fields &fields) {
                return implicitTrackerFields(fields.get<QString>(u"key"_s));
            }};
        for (const FieldOption &option : fieldOptions)
            trackers.fields.append({.name = option.map, .type = Field::Map});
        return trackers;
    }();
    return collection;
}

Result<Tracker> Tracker::from(const Fields &fields)
{
    static const QRegularExpression colorPattern(uR"(\A#[0-9a-fA-F]{6}\z)"_s);
    Tracker tracker{.key = fields.get<QString>(u"key"_s),
                    .name = fields.get<QString>(u"name"_s),
                    .color = fields.get<QString>(u"color"_s),
                    .defaultValue = optionalDecimal(fields, u"defaultValue"_s),
                    .calculatedFields = decodeCalculatedFields(fields),
                    .group = fields.get<QString>(u"groupName"_s),
                    .position = fields.get<QString>(u"position"_s),
                    .person = fields.get<QString>(u"person"_s),
                    .isJournal = fields.get<bool>(u"journal"_s),
                    .isArchived = fields.get<bool>(u"archived"_s),
                    .isHidden = fields.get<bool>(u"hidden"_s)};
    if (tracker.name.isEmpty() && !tracker.key.isEmpty())
        return trackerError(u"the name is required"_s);
    if (!colorPattern.match(tracker.color).hasMatch())
        return trackerError(u"the color must have the form #rrggbb"_s);
    const auto kind = trackerKindFromName(fields.get<QString>(u"kind"_s));
    if (!kind)
        return trackerError(u"the kind must be measurement, amount or meter"_s);
    const bool isDailyTotal = kind == TrackerKind::Measurement && fields.get<bool>(u"dailyTotal"_s);
    tracker.kind = isDailyTotal ? TrackerKind::DailyTotal : *kind;
    const auto targetPeriod = periodUnitFromName(fields.get<QString>(u"targetPeriod"_s));
    if (!targetPeriod || targetPeriod == PeriodUnit::Year)
        return trackerError(u"the target period must be day, week or month"_s);
    tracker.targetPeriod = *targetPeriod;
    TRY_ASSIGN(tracker.fields, decodeTrackerFields(fields));
    for (TrackerField &field : tracker.fields)
        field.targetHistory = {{{}, field.minimum, field.maximum, tracker.targetPeriod}};
    if (const auto typed = Quantity::fromString(fields.get<QString>(u"typedDefaultValue"_s))) {
        // Version 1.0 changes only the stored number.
        if (const auto stored = tracker.fields.first().toStored(*typed);
            stored && tracker.defaultValue == Quantity(*stored))
            tracker.defaultValue = typed;
    }
    TRY_ASSIGN(tracker.reminder, decodeReminder(fields));
    if (fields.contains(u"monthStartDay"_s)) {
        TRY_ASSIGN(tracker.monthStartDay, numberInRange(fields, u"monthStartDay"_s, 1, 31));
    }
    if (const Fields merged = membersOf(fields, u"mergedFields"_s); tracker.isHidden && !merged.isEmpty()) {
        tracker.mergedInto = fields.get<QString>(u"mergedInto"_s);
        for (const QString &key : merged.names())
            tracker.mergedFields.insert(key, merged.get<QString>(key));
    }
    const QString distinct = u"distinctFrom"_s;
    tracker.distinctFrom = Field{distinct, Field::TextSet}.toVariant(fields.value(distinct)).toStringList();
    return tracker;
}

Fields Tracker::toFields() const
{
    Fields stored = record              ? record->fields
                    : isImplicit(*this) ? implicitTrackerFields(key)
                                        : initialMembers(*this);
    encodeTrackerFields(fields, stored);
    encodeReminder(reminder, stored);
    stored.set(u"formulas"_s, encodeCalculatedFields(calculatedFields, stored));
    const auto defaultNumber = defaultValue && !fields.isEmpty() && !fields.first().isHidden
                                   ? fields.first().toStored(*defaultValue)
                                   : Result<Decimal>(Error());
    const bool isMerged = isHidden && mergedInto;
    Fields merged;
    for (const auto &[from, to] : mergedFields.asKeyValueRange())
        merged.set(from, to);
    const auto distinct = Field{{}, Field::TextSet}.fromVariant(distinctFrom);
    return stored.set(u"key"_s, key)
        .set(u"name"_s, name)
        .set(u"color"_s, color)
        .set(u"kind"_s, trackerKindName(kind == TrackerKind::DailyTotal ? TrackerKind::Measurement : kind))
        .set(u"dailyTotal"_s, trueOrAbsent(kind == TrackerKind::DailyTotal))
        .set(u"defaultValue"_s, defaultNumber ? *defaultNumber : FieldValue())
        .set(u"typedDefaultValue"_s,
             defaultNumber && !defaultValue->unit.isEmpty() ? defaultValue->toString() : QString())
        .set(u"monthStartDay"_s, monthStartDay == 1 ? FieldValue() : wholeNumber(monthStartDay))
        .set(u"groupName"_s, group)
        .set(u"position"_s, position)
        .set(u"person"_s, person)
        .set(u"journal"_s, trueOrAbsent(isJournal))
        .set(u"archived"_s, trueOrAbsent(isArchived))
        .set(u"hidden"_s, trueOrAbsent(isHidden))
        .set(u"mergedInto"_s, isMerged ? *mergedInto : QString())
        .set(u"mergedFields"_s, isMerged ? objectOrAbsent(merged) : FieldValue())
        .set(u"distinctFrom"_s, distinct ? *distinct : FieldValue());
}

QList<RecordChange> Tracker::toChanges(QDate targetStart) const
{
    const Fields after = toFields();
    // Undoing the first change hides the record instead of deleting it, because another device may have
    // added entries.
    const Fields before =
        record ? record->fields
               : (isImplicit(*this) ? implicitTrackerFields(key) : Fields(after)).set(u"hidden"_s, true);
    QList<RecordChange> changes{{id(), before, after, trackerCollection().name}};
    const auto saved = from(after);
    for (const TrackerField &field : saved ? fields : QList<TrackerField>()) {
        const TrackerField *initial = saved->field(field.key);
        if (initial)
            changes += targetChanges(
                *this, field, field.targetHistory.isEmpty() ? initial->targetHistory : field.targetHistory,
                targetStart);
    }
    return changes;
}

bool Tracker::rescalesRating(const TrackerField &edited) const
{
    const auto stored = record && latestEntryAt && edited.type == FieldType::Rating
                            ? from(record->fields)
                            : Result<Tracker>(Error());
    const TrackerField *old = stored ? stored->field(edited.key) : nullptr;
    return old && old->type == FieldType::Rating && old->ratingWords.size() != edited.ratingWords.size();
}

Result<void> Tracker::checkEdit() const
{
    const qsizetype count = visibleFields().size();
    if (count == 0 || count > maximumTrackerFields)
        return trackerError(u"a tracker must have 1 to %1 fields"_s.arg(maximumTrackerFields));
    if (calculatedFields.size() > maximumCalculatedFields)
        return trackerError(
            u"a tracker can have at most %1 calculated fields"_s.arg(maximumCalculatedFields));
    for (const TrackerField &field : fields) {
        TRY(decodeTrackerField(encodeTrackerField(field)));
        if (field.minimum && field.maximum &&
            field.toDisplay(*field.minimum) > field.toDisplay(*field.maximum))
            return trackerError(u"the minimum of a target must not exceed its maximum"_s);
        if (rescalesRating(field))
            return trackerError(
                u"another scale would change the meaning of the ratings in %1; add a new field instead"_s.arg(
                    field.name));
        if (!field.accepts(field.unit) && !field.isDuration())
            return trackerError(u"%1 cannot be converted to %2"_s.arg(field.storedUnit, field.unit));
    }
    return {};
}

} // namespace daybook
