#include "models/tracker/trackerrecord.h"

#include "models/tracker/trackersettings.h"

#include <DaybookSync/Collection>

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr int stateMergeGroup = 1;

Error trackerError(const QString &detail) { return {ErrorKind::InvalidArgument, detail}; }

bool isValidColor(const QString &color)
{
    static const QRegularExpression pattern(uR"(\A#[0-9a-fA-F]{6}\z)"_s);
    return color.contains(pattern);
}

FieldValue trueOrAbsent(bool flag) { return flag ? FieldValue(true) : FieldValue(); }

FieldValue wholeNumber(int number) { return *Decimal::fromThousandths(qint64(number) * 1000); }

FieldValue numberOrAbsent(int number, int defaultNumber)
{
    return number == defaultNumber ? FieldValue() : wholeNumber(number);
}

FieldValue textOrAbsent(const QString &text) { return text.isEmpty() ? FieldValue() : text; }

/// Returns \p stored with the changes from \p before to \p after. A member that this version does not
/// understand therefore stays until the user changes it.
Fields withChanges(Fields stored, const Fields &before, const Fields &after)
{
    for (const QStringList names = differingFields(before, after); const QString &name : names)
        stored.set(name, after.value(name));
    return stored;
}

// --- Fields and formulas -----------------------------------------------------------------------------------

QString fieldNameIn(const QString &key, const Fields &object)
{
    const auto name = object.get<QString>(u"name"_s);
    return name.isEmpty() ? key.section(randomKeySeparator, 0, 0) : name;
}

TrackerField decodeField(const QString &key, const Fields &object)
{
    TrackerField field{.key = key,
                       .name = fieldNameIn(key, object),
                       .unit = canonicalUnit(object.get<QString>(u"unit"_s)),
                       .isHidden = object.get<bool>(u"removed"_s),
                       .hasHadOtherUnit = object.get<bool>(u"hadOtherUnit"_s),
                       .aggregation = trackerKindFromName(object.get<QString>(u"kind"_s)),
                       .canRunBackward = object.get<bool>(u"netMeter"_s),
                       .spendingSign = boundedNumber(object, u"spendingSign"_s, -1, 1),
                       .isIncome = object.get<bool>(u"income"_s)};
    if (field.isHidden)
        field.combinedInto = object.get<QString>(u"combinedInto"_s);
    field.setFormat(object.get<QString>(u"format"_s));
    return field;
}

Fields encodeDefinition(const TrackerField &field)
{
    const QString kind = field.aggregation ? trackerKindName(*field.aggregation) : QString();
    return {{u"name"_s, field.name},
            {u"unit"_s, canonicalUnit(field.unit)},
            {u"format"_s, field.format()},
            {u"removed"_s, trueOrAbsent(field.isHidden)},
            {u"combinedInto"_s, field.isHidden ? field.combinedInto : QString()},
            {u"hadOtherUnit"_s, trueOrAbsent(field.hasHadOtherUnit)},
            {u"kind"_s, kind},
            {u"netMeter"_s, trueOrAbsent(field.canRunBackward)},
            {u"spendingSign"_s, numberOrAbsent(field.spendingSign, 0)},
            {u"income"_s, trueOrAbsent(field.isIncome)}};
}

CalculatedField decodeFormula(const QString &key, const Fields &object)
{
    return {key, fieldNameIn(key, object), object.get<QString>(u"unit"_s),
            boundedNumber(object, u"decimals"_s, 0, 3), object.get<QString>(u"formula"_s)};
}

Fields encodeDefinition(const CalculatedField &field)
{
    return {{u"name"_s, field.name},
            {u"unit"_s, canonicalUnit(field.unit)},
            {u"decimals"_s, wholeNumber(field.decimals)},
            {u"formula"_s, field.formula}};
}

template<typename Definition>
using DefinitionDecoder = Definition (*)(const QString &key, const Fields &object);

template<typename Definition>
QList<Definition> decodeDefinitions(const FieldValue &map, DefinitionDecoder<Definition> decode)
{
    QMap<std::pair<Decimal, QString>, Definition> byPosition;
    for (const auto &[key, member] : membersOf(map)) {
        const Fields object = membersOf(member);
        byPosition.insert({object.get<Decimal>(u"position"_s), key}, decode(key, object));
    }
    return byPosition.values();
}

/// Returns the stored \p map, changed to have \p definitions. A stored definition keeps its position.
template<typename Definition>
FieldValue encodeDefinitions(const QList<Definition> &definitions, const FieldValue &map,
                             DefinitionDecoder<Definition> decode)
{
    constexpr int maxPosition = 1'000'000;
    const Fields known = membersOf(map);
    Fields members;
    for (int position = 0; const Definition &definition : definitions) {
        const Fields stored = membersOf(known.value(definition.key));
        Fields object = encodeDefinition(definition);
        if (stored.isEmpty())
            object.set(u"position"_s, wholeNumber(position + 1));
        else
            object = withChanges(stored, encodeDefinition(decode(definition.key, stored)), object);
        position = boundedNumber(object, u"position"_s, 0, maxPosition);
        members.set(definition.key, objectOf(object));
    }
    return objectOf(members);
}

/// Returns the fields of \p edited, and marks those whose unit differs from that in \p stored.
QList<TrackerField> withUnitChangesMarked(const Tracker &edited, const Tracker &stored)
{
    QList<TrackerField> fields = edited.fields;
    for (TrackerField &field : fields) {
        const TrackerField *old = stored.field(field.key);
        if (edited.stored.latestEntryAt && old && !old->displayUnit().isEmpty() &&
            !isSpellingOf(old->displayUnit(), field.displayUnit()))
            field.hasHadOtherUnit = true;
    }
    return fields;
}

// --- Other properties --------------------------------------------------------------------------------------

std::optional<Reminder> decodeReminder(const Fields &object)
{
    Reminder reminder{{},
                      Schedule::fromString(object.get<QString>(u"days"_s)).value_or(Schedule()),
                      QDate::fromString(object.get<QString>(u"from"_s), Qt::ISODate)};
    for (const QStringList texts = textsOf(object.value(u"times"_s)); const QString &text : texts) {
        if (const QTime time = QTime::fromString(text, Qt::ISODate); time.isValid())
            reminder.times += time;
    }
    return reminder.times.isEmpty() ? std::nullopt : std::optional(reminder);
}

FieldValue encodeReminder(const std::optional<Reminder> &reminder, const QString &mark = {})
{
    if (!reminder)
        return objectOf({{u"mark"_s, mark}});
    QStringList times;
    for (const QTime time : reminder->times)
        times += time.toString(u"HH:mm"_s);
    return objectOf({{u"times"_s, textSet(times)},
                     {u"days"_s, reminder->days.toString()},
                     {u"from"_s, reminder->from.toString(Qt::ISODate)},
                     {u"mark"_s, mark}});
}

void decodeState(const Fields &stored, Tracker &tracker)
{
    tracker.state = trackerStateFromName(stored.get<QString>(u"state"_s)).value_or(TrackerState::Active);
    tracker.inactiveSince = QDate::fromString(stored.get<QString>(u"inactiveSince"_s), Qt::ISODate);
    if (!tracker.isMerged())
        return;
    tracker.mergedInto = RecordId::fromString(stored.get<QString>(u"mergedInto"_s)).value_or(RecordId());
    if (tracker.mergedInto.isNull())
        tracker.state = TrackerState::Deleted;
    const Fields merged = membersOf(stored.value(u"mergedFields"_s));
    for (const QString &key : merged.names())
        tracker.mergedFields.insert(key, merged.get<QString>(key));
    tracker.mergedProperties = membersOf(stored.value(u"mergedProperties"_s));
}

/// Returns the members of the record other than `fields` and `formulas`.
Fields encodeProperties(const Tracker &tracker)
{
    Fields merged;
    for (const auto &[from, to] : tracker.mergedFields.asKeyValueRange())
        merged.set(from, to);
    const bool isFirstFieldHidden = tracker.fields.value(0).isHidden;
    const FieldValue defaultValue = isFirstFieldHidden ? FieldValue() : encodeQuantity(tracker.defaultValue);
    const QString mergedInto = tracker.isMerged() ? tracker.mergedInto.toString() : QString();
    return {{u"name"_s, tracker.name},
            {u"color"_s, tracker.color},
            {u"kind"_s, trackerKindName(tracker.kind)},
            {u"period"_s, periodUnitName(tracker.targetPeriod)},
            {u"monthStartDay"_s, numberOrAbsent(tracker.monthStartDay, 1)},
            {u"defaultValue"_s, defaultValue},
            {u"reminder"_s, encodeReminder(tracker.reminder, tracker.reminderMark)},
            {u"groupName"_s, tracker.group},
            {u"position"_s, tracker.position},
            {u"person"_s, tracker.person},
            {u"subject"_s, tracker.declaredSubject},
            {u"setupPending"_s, trueOrAbsent(tracker.isSetupPending)},
            {u"startDay"_s, tracker.startDay.toString(Qt::ISODate)},
            {u"state"_s, trackerStateName(tracker.state)},
            {u"inactiveSince"_s, tracker.inactiveSince.toString(Qt::ISODate)},
            {u"mergedInto"_s, mergedInto},
            {u"mergedFields"_s, objectOf(merged)},
            {u"mergedProperties"_s, objectOf(tracker.mergedProperties)},
            {u"distinctFrom"_s, idSet(tracker.distinctFrom)}};
}

Result<void> checkNameAndUnit(const QString &name, const QString &unit)
{
    TRY((
        Field{.name = u"name"_s, .isRequired = true, .maximumCodePoints = maximumTrackerNameCodePoints}.check(
            textOrAbsent(name))));
    return Field{.name = u"unit"_s, .maximumCodePoints = maximumUnitCodePoints}.check(textOrAbsent(unit));
}

} // namespace

const Collection &trackerCollection()
{
    static const Collection collection{
        .name = u"trackers"_s,
        .fields = {{.name = u"name"_s, .maximumCodePoints = maximumTrackerNameCodePoints},
                   {.name = u"color"_s},
                   {.name = u"kind"_s},
                   {.name = u"fields"_s, .type = Field::Map, .mergeDepth = 2, .removalMark = u"removed"_s},
                   {.name = u"formulas"_s, .type = Field::Map, .mergeDepth = 2},
                   {.name = u"period"_s},
                   {.name = u"monthStartDay"_s, .type = Field::Integer},
                   {.name = u"defaultValue"_s, .type = Field::Json},
                   {.name = u"reminder"_s, .type = Field::Json},
                   {.name = u"groupName"_s, .maximumCodePoints = maximumTrackerNameCodePoints},
                   {.name = u"position"_s},
                   {.name = u"person"_s, .maximumCodePoints = 100},
                   {.name = u"subject"_s},
                   {.name = u"setupPending"_s, .type = Field::Boolean},
                   {.name = u"startDay"_s, .type = Field::Date},
                   {.name = u"state"_s, .mergeGroup = stateMergeGroup},
                   {.name = u"inactiveSince"_s, .type = Field::Date, .mergeGroup = stateMergeGroup},
                   {.name = u"mergedInto"_s, .mergeGroup = stateMergeGroup},
                   {.name = u"mergedFields"_s, .type = Field::Json, .mergeGroup = stateMergeGroup},
                   {.name = u"mergedProperties"_s, .type = Field::Json, .mergeGroup = stateMergeGroup},
                   {.name = u"distinctFrom"_s, .type = Field::TextSet}},
        .implicitState = [](const Fields &) { return encodeTracker(defaultTracker()); }};
    return collection;
}

Tracker decodeTracker(const Record &record)
{
    const Fields &stored = record.fields;
    const auto subject = stored.get<QString>(u"subject"_s);
    Tracker tracker{
        .id = record.id,
        .name = stored.get<QString>(u"name"_s),
        .color = stored.get<QString>(u"color"_s),
        .kind = trackerKindFromName(stored.get<QString>(u"kind"_s)).value_or(TrackerKind::Measurement),
        .fields = decodeDefinitions(stored.value(u"fields"_s), decodeField),
        .targetPeriod =
            std::min(periodUnitFromName(stored.get<QString>(u"period"_s)).value_or(PeriodUnit::Day),
                     PeriodUnit::Month),
        .defaultValue = decodeQuantity(stored.value(u"defaultValue"_s)),
        .reminder = decodeReminder(membersOf(stored.value(u"reminder"_s))),
        .monthStartDay = boundedNumber(stored, u"monthStartDay"_s, 1, 31),
        .calculatedFields = decodeDefinitions(stored.value(u"formulas"_s), decodeFormula),
        .group = stored.get<QString>(u"groupName"_s),
        .position = stored.get<QString>(u"position"_s),
        .person = stored.get<QString>(u"person"_s),
        .declaredSubject = subject == u"other" ? QString() : subject,
        .isSetupPending = stored.get<bool>(u"setupPending"_s),
        .startDay = QDate::fromString(stored.get<QString>(u"startDay"_s), Qt::ISODate),
        .reminderMark = membersOf(stored.value(u"reminder"_s)).get<QString>(u"mark"_s),
        .stored = {.record = record}};
    if (tracker.name.isEmpty())
        tracker.name = Tracker::placeholder(record.id).name;
    if (!isValidColor(tracker.color))
        tracker.color = defaultTracker().color;
    if (tracker.fields.isEmpty())
        tracker.fields = Tracker::placeholder(record.id).fields;
    // Two devices can each remove one of the last two fields.
    if (std::ranges::all_of(tracker.fields, &TrackerField::isHidden))
        tracker.fields.first().isHidden = false;
    decodeState(stored, tracker);
    tracker.distinctFrom = idsIn(stored.value(u"distinctFrom"_s));
    tracker.applyTargetHistories();
    return tracker;
}

Tracker storedDefinition(const Tracker &tracker)
{
    return tracker.stored.record ? decodeTracker(*tracker.stored.record) : Tracker::placeholder(tracker.id);
}

Fields encodeTracker(const Tracker &tracker)
{
    const std::optional<Record> &record = tracker.stored.record;
    const Tracker original = record ? decodeTracker(*record) : Tracker();
    Fields encoded = encodeProperties(tracker);
    if (record)
        encoded = withChanges(record->fields, encodeProperties(original), encoded);
    encoded.set(u"fields"_s, encodeDefinitions(withUnitChangesMarked(tracker, original),
                                               encoded.value(u"fields"_s), decodeField));
    return encoded.set(u"formulas"_s, encodeDefinitions(tracker.calculatedFields,
                                                        encoded.value(u"formulas"_s), decodeFormula));
}

QList<Record> encodeTrackerRecords(const Tracker &tracker)
{
    QList<Record> records{Record{trackerCollection(), tracker.id, encodeTracker(tracker)}};
    for (const auto settings = encodeSettings(tracker);
         const auto &[settingId, setting] : settings.asKeyValueRange())
        records += Record{trackerSettingCollection(), settingId, setting};
    for (const Recurrence &rule : tracker.recurrences)
        records += Record{recurrenceCollection(), rule.id, rule.toFields(tracker.id)};
    return records;
}

QList<RecordChange> trackerChanges(const Tracker &tracker, QDate targetStart)
{
    const std::optional<Record> &record = tracker.stored.record;
    const bool isDefault = tracker.id == defaultTracker().id;
    const Fields after = encodeTracker(tracker);
    // Undoing the creation keeps the record, because another device may have added entries.
    Fields before = Fields(after).set(u"state"_s, trackerStateName(TrackerState::Deleted));
    if (record)
        before = record->fields;
    else if (isDefault)
        before = encodeTracker(defaultTracker());
    QList<RecordChange> changes = settingChanges(tracker, targetStart);
    const bool isBuiltIn = isDefault && changes.isEmpty();
    if (before != after || (!record && !isBuiltIn))
        changes.prepend({tracker.id, before, after, trackerCollection().name});
    return changes;
}

QDate defaultTargetStart(const Tracker &original, const Tracker &changed, const Calendar &calendar,
                         QDate today)
{
    for (const TrackerField &field : changed.fields) {
        const TrackerField *old = original.field(field.key);
        const auto oldMaximum = old ? old->maximum : std::nullopt;
        const bool isChanged =
            field.maximum != oldMaximum || (field.maximum && changed.targetPeriod != original.targetPeriod);
        if (isChanged && !isAveraged(changed.aggregationOf(field))) // A budget covers whole periods.
            return calendar.withMonthStart(changed.monthStartDay)
                .period(changed.targetPeriod, today)
                .range.from;
    }
    const bool hasHadTarget = std::ranges::any_of(original.fields, &TrackerField::hasHadTarget);
    return hasHadTarget && original.stored.latestEntryAt ? today : QDate();
}

Tracker withStartTimes(Tracker edited, QDate today, Instant now)
{
    if (std::optional<Reminder> &reminder = edited.reminder) {
        const std::optional<Reminder> stored = storedDefinition(edited).reminder;
        reminder->from = stored && stored->hasTimesOf(*reminder) ? stored->from : today;
    }
    for (TrackerField &field : edited.fields) {
        if (field.goals.isEmpty() || !edited.stored.latestEntryAt)
            continue;
        Goal &goal = field.goals.last();
        if (goal.value && goal.from == today && !isStoredGoal(edited, field.key, goal))
            goal.setAt = now;
    }
    return edited;
}

Result<void> checkTracker(const Tracker &tracker)
{
    TRY(checkNameAndUnit(tracker.name, {}));
    if (!isValidColor(tracker.color))
        return trackerError(u"the color must have the form #rrggbb"_s);
    if (tracker.targetPeriod == PeriodUnit::Year)
        return trackerError(u"the target period must be day, week or month"_s);
    if (tracker.monthStartDay < 1 || tracker.monthStartDay > 31)
        return trackerError(u"a month must start on a day from 1 to 31"_s);
    if (tracker.reminder && !decodeReminder(membersOf(encodeReminder(tracker.reminder))))
        return trackerError(u"the time of the reminder must have the form HH:MM"_s);
    if (tracker.reminder && !Schedule::fromString(tracker.reminder->days.toString()))
        return trackerError(u"a reminder needs at least one day"_s);
    const qsizetype count = tracker.visibleFields().size();
    if (count == 0 || count > maximumTrackerFields)
        return trackerError(u"a tracker must have 1 to %1 fields"_s.arg(maximumTrackerFields));
    if (tracker.calculatedFields.size() > maximumCalculatedFields)
        return trackerError(
            u"a tracker can have at most %1 calculated fields"_s.arg(maximumCalculatedFields));
    for (const TrackerField &field : tracker.fields) {
        TRY(checkNameAndUnit(field.name, field.unit));
        if (field.key.isEmpty() || tracker.field(field.key) != &field)
            return trackerError(u"each field needs a key of its own"_s);
        if (!TrackerField().setFormat(field.format()))
            return trackerError(u"%1 has an invalid format"_s.arg(field.name));
        if (field.upperLimit() && field.lowerLimit() > field.upperLimit())
            return trackerError(u"the minimum of a target must not exceed its maximum"_s);
        if (rescalesRating(tracker, field))
            return trackerError(
                u"another scale would change the meaning of the ratings in %1; add a new field instead"_s.arg(
                    field.name));
    }
    return {};
}

bool rescalesRating(const Tracker &tracker, const TrackerField &edited)
{
    if (!tracker.stored.record || !tracker.stored.latestEntryAt || edited.type != FieldType::Rating)
        return false;
    const Tracker original = storedDefinition(tracker);
    const TrackerField *old = original.field(edited.key);
    return old && old->type == FieldType::Rating && old->ratingWords.size() != edited.ratingWords.size();
}

Fields movableProperties(const Tracker &tracker)
{
    const Fields all = encodeTracker(tracker);
    Fields movable;
    for (const QString &property : {u"reminder"_s, u"monthStartDay"_s, u"groupName"_s, u"person"_s,
                                    u"subject"_s, u"startDay"_s, u"defaultValue"_s, u"formulas"_s})
        movable.set(property, all.value(property));
    return movable;
}

Fields uncopiedProperties(const Tracker &tracker)
{
    return withChanges({}, tracker.mergedProperties, movableProperties(tracker));
}

} // namespace daybook
