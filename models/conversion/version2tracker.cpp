#include "models/conversion/version2tracker.h"

#include "models/entry/importedid.h"
#include "models/tracker/calculator.h"
#include "models/tracker/trackerrecord.h"
#include "sync/internal/textsearch.h"

#include <DaybookSync/FieldsJson>

#include <QRegularExpression>

#include <cmath>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr QUuid version2TrackerNamespace(0x3e8d7a41, 0xc25b, 0x4b19, 0x9f, 0x60, 0xa4, 0x0b, 0x6e, 0x27, 0xd8,
                                         0x53);

const QRegularExpression &randomKeyPart()
{
    static const QRegularExpression pattern(uR"((?<=.)~([0-9a-v]{8})\z)"_s);
    return pattern;
}

/// Parses a number with an optional unit, such as `160 lb`.
std::optional<Quantity> parseVersion2Quantity(const QString &text)
{
    const auto number = Decimal::fromJsonNumber(text.section(u' ', 0, 0).toStdString());
    return number ? std::optional(Quantity(*number, text.section(u' ', 1))) : std::nullopt;
}

Quantity storedForm(const TrackerField &field, const Quantity &value)
{
    const auto normalized = field.normalized(value);
    return normalized ? *normalized : value;
}

QStringList keysByPosition(const Fields &objects)
{
    QStringList keys = objects.names();
    std::ranges::sort(keys, {}, [&objects](const QString &key) {
        return std::pair(membersOf(objects.value(key)).get<Decimal>(u"position"_s).thousandths(), key);
    });
    return keys;
}

std::optional<Reminder> convertReminder(const Fields &record)
{
    Reminder reminder{{},
                      {boundedNumber(record, u"reminderDays"_s, 1, Schedule::everyDay),
                       boundedNumber(record, u"reminderDayOfMonth"_s, 0, 31)}};
    QStringList texts = record.get<QString>(u"laterReminderTimes"_s).split(u',', Qt::SkipEmptyParts);
    texts.prepend(record.get<QString>(u"reminderTime"_s));
    for (const QString &text : std::as_const(texts))
        reminder.times += QTime::fromString(text, Qt::ISODate);
    return reminder.times.contains(QTime()) ? std::nullopt : std::optional(reminder);
}

/// Returns the name of a tracker whose record has only a \p key.
QString nameForVersion2Key(QString key)
{
    return key.isEmpty() ? defaultTracker().name : key.remove(randomKeyPart());
}

/// Returns the color of a tracker whose record has only a \p key.
QString colorForVersion2Key(const QString &key)
{
    if (key.isEmpty())
        return defaultTracker().color;
    const uint hash = QUuid::createUuidV5(version2TrackerNamespace, foldCase(key)).data1;
    return trackerColors().at(hash % trackerColors().size());
}

QString withCanonicalUnits(const QString &formula)
{
    static const QRegularExpression unitPattern(uR"(@([^{}]*)\})"_s);
    QString converted = formula;
    for (const QRegularExpressionMatch &match : unitPattern.globalMatch(formula))
        converted.replace(match.captured(), u'@' + canonicalUnit(match.captured(1)) + u'}');
    return converted;
}

} // namespace

RecordId Version2Tracker::idOf(const QString &key)
{
    // The random part takes the place of the time. Namesakes thus keep their order, and precede all new
    // trackers.
    const quint64 order = randomKeyPart().match(foldCase(key)).captured(1).toULongLong(nullptr, 32);
    const QUuid prefix(uint(order >> 16U), ushort(order), 0x8000, 0x80, 0, 0, 0, 0, 0, 0, 0);
    // The id has the IdScope of the key, so that imported rows keep their ids.
    return IdScope(key).apply(RecordId(prefix));
}

Version2Tracker::Version2Tracker(const Fields &record)
    : m_tracker{.id = idOf(record.get<QString>(u"key"_s)),
                .name = record.get<QString>(u"name"_s),
                .color = record.get<QString>(u"color"_s),
                .kind =
                    trackerKindFromName(record.get<QString>(u"kind"_s)).value_or(TrackerKind::Measurement),
                .targetPeriod =
                    periodUnitFromName(record.get<QString>(u"targetPeriod"_s)).value_or(PeriodUnit::Day),
                .reminder = convertReminder(record),
                .monthStartDay = boundedNumber(record, u"monthStartDay"_s, 1, 31),
                .group = record.get<QString>(u"groupName"_s),
                .position = record.get<QString>(u"position"_s),
                .person = record.get<QString>(u"person"_s)},
      m_key(record.get<QString>(u"key"_s))
{
    if (m_tracker.name.isEmpty())
        m_tracker.name = nameForVersion2Key(m_key);
    if (m_tracker.color.isEmpty())
        m_tracker.color = colorForVersion2Key(m_key);
    if (m_tracker.kind == TrackerKind::Measurement && record.get<bool>(u"dailyTotal"_s))
        m_tracker.kind = TrackerKind::DailyTotal;
    addFields(record);
    addFormulas(membersOf(record.value(u"formulas"_s)));
    if (record.contains(u"defaultValue"_s)) {
        QList<Quantity> typedCopies;
        if (const auto typed = parseVersion2Quantity(record.get<QString>(u"typedDefaultValue"_s)))
            typedCopies += *typed;
        m_tracker.defaultValue =
            convert(m_tracker.fields.constFirst(), record.get<Decimal>(u"defaultValue"_s), typedCopies);
    }
    setState(record);
}

Version2Tracker Version2Tracker::fromConverted(const Tracker &converted)
{
    Version2Tracker old;
    old.m_tracker = converted;
    old.m_storedUnits.clear();
    for (const TrackerField &field : converted.fields) {
        if (!field.hasHadOtherUnit)
            old.m_storedUnits.insert(field.key, field.displayUnit());
    }
    return old;
}

QSet<QString> Version2Tracker::foldedNames() const
{
    return {foldCase(m_tracker.name), foldCase(m_key), foldCase(nameForVersion2Key(m_key))};
}

void Version2Tracker::addFields(const Fields &record)
{
    if (const auto initial = decodeFieldsList({}, record.get<JsonText>(u"fields"_s).json)) {
        for (const Fields &object : *initial)
            addField(object.get<QString>(u"key"_s), object, record);
    }
    if (m_tracker.fields.isEmpty())
        addField(u"value"_s, {{u"name"_s, u"Value"_s}}, record);
    const Fields added = membersOf(record.value(u"addedFields"_s));
    for (const QStringList keys = keysByPosition(added); const QString &key : keys)
        addField(key, membersOf(added.value(key)), record);

    // Version 2.0 did not store the template, but its fields have the same keys in every language.
    if (record.get<bool>(u"journal"_s))
        m_tracker.declaredSubject = u"journal"_s;
    else if (m_tracker.fields.first().key == u"doses")
        m_tracker.declaredSubject = u"medication"_s;
    else if (m_tracker.fields.first().key == u"duration" && m_tracker.kind == TrackerKind::DailyTotal)
        m_tracker.declaredSubject = u"sleep"_s;
    m_tracker.applyTargetHistories();
}

/// Adds the field whose \p initial definition the maps of \p record override.
void Version2Tracker::addField(const QString &key, const Fields &initial, const Fields &record)
{
    if (key.isEmpty() || m_tracker.field(key))
        return;
    const auto option = [&](const QString &map, const QString &fallback = {}) {
        const auto text = membersOf(record.value(map)).get<QString>(key);
        return text.isEmpty() ? fallback : text;
    };
    const QString state = option(u"fieldStates"_s);
    TrackerField field{.key = key,
                       .name = option(u"fieldNames"_s, initial.get<QString>(u"name"_s)),
                       .unit = canonicalUnit(option(u"storedUnits"_s, initial.get<QString>(u"unit"_s))),
                       .type = initial.get<bool>(u"duration"_s) ? FieldType::Duration : FieldType::Number,
                       .isHidden = state.isEmpty() ? initial.get<bool>(u"hidden"_s) : state == "hidden"_L1,
                       .aggregation = trackerKindFromName(option(u"aggregations"_s)),
                       .canRunBackward = option(u"meterTypes"_s) == "net-meter"_L1,
                       .spendingSign = std::clamp(option(u"spendingSigns"_s).toInt(), -1, 1),
                       .isIncome = option(u"incomes"_s) == "income"_L1};
    if (initial.contains(u"decimals"_s))
        field.decimals = boundedNumber(initial, u"decimals"_s, 0, 3);
    field.setFormat(option(u"fieldFormats"_s));

    const QString storedUnit = field.displayUnit();
    m_storedUnits.insert(key, storedUnit);
    if (const QString shown = canonicalUnit(option(u"displayUnits"_s)); conversionBetween(storedUnit, shown))
        field.unit = shown;
    field.hasHadOtherUnit = field.displayUnit() != storedUnit;

    const auto limit = [&](const QString &name) -> std::optional<Quantity> {
        if (!initial.contains(name))
            return {};
        return convert(field, initial.get<Decimal>(name));
    };
    field.targetHistory.append({{}, limit(u"minimum"_s), limit(u"maximum"_s), m_tracker.targetPeriod});
    const QString goal = option(u"goals"_s);
    if (const auto value = convertText(field, goal.section(u';', 1)))
        field.goals.append({QDate::fromString(goal.section(u';', 0, 0), Qt::ISODate), value});
    m_tracker.fields += field;
}

void Version2Tracker::addFormulas(const Fields &formulas)
{
    for (const QStringList keys = keysByPosition(formulas); const QString &key : keys) {
        const Fields object = membersOf(formulas.value(key));
        CalculatedField field{key, object.get<QString>(u"name"_s),
                              canonicalUnit(object.get<QString>(u"unit"_s)),
                              boundedNumber(object, u"decimals"_s, 0, 3),
                              withCanonicalUnits(object.get<QString>(u"formula"_s))};
        // A constant was a formula without fields. One that is too large for a setting stays a formula.
        if (!field.formula.isEmpty() && !field.formula.contains(u'{')) {
            constexpr double maxConstant = 1e9;
            const auto number = Calculator({.calculatedFields = {field}}, key).evaluate({}, {});
            if (number && std::abs(*number) < maxConstant) {
                field.formula.clear();
                field.constants.append({{}, Rational(std::llround(*number * 1e6), 1'000'000), field.unit});
            }
        }
        m_tracker.calculatedFields += field;
    }
}

void Version2Tracker::setState(const Fields &record)
{
    for (const QStringList keys = textsOf(record.value(u"distinctFrom"_s)); const QString &key : keys)
        m_tracker.distinctFrom += idOf(key);

    const Fields merged = membersOf(record.value(u"mergedFields"_s));
    if (!record.get<bool>(u"hidden"_s)) {
        m_tracker.state = record.get<bool>(u"archived"_s) ? TrackerState::Archived : TrackerState::Active;
    } else if (merged.isEmpty()) {
        m_tracker.state = TrackerState::Deleted;
    } else {
        m_tracker.state = TrackerState::Merged;
        m_tracker.mergedInto = idOf(record.get<QString>(u"mergedInto"_s));
        for (const QString &key : merged.names())
            m_tracker.mergedFields.insert(key, merged.get<QString>(key));
        m_tracker.mergedProperties = movableProperties(m_tracker);
    }
}

void Version2Tracker::addSetting(const Fields &setting)
{
    const auto text = [&setting](const char *name) { return setting.get<QString>(QLatin1StringView(name)); };
    const QDate from = QDate::fromString(text("from"), Qt::ISODate);
    const auto period = periodUnitFromName(text("period"));
    if (!period) // The user has removed the setting.
        return;
    TrackerField *field = m_tracker.field(text("field"));
    if (text("kind") == "skip"_L1 && from.isValid()) {
        m_tracker.skippedDays += from;
    } else if (text("kind") == "target"_L1 && field) {
        insertSetting(field->targetHistory,
                      {from, convertText(*field, text("minimum")), convertText(*field, text("maximum")),
                       *period, Schedule::fromString(text("days")).value_or(Schedule())});
        m_tracker.targetPeriod = m_tracker.fields.constFirst().targetHistory.last().period;
        m_tracker.applyTargetHistories();
    } else if (text("kind") == "tariff"_L1 && field) {
        const auto price = Rational::fromUserText(text("price"), QLocale::c());
        const auto charge = Rational::fromUserText(text("standingCharge"), QLocale::c());
        const QString unit = text("unit").isEmpty() ? m_storedUnits.value(field->key) : text("unit");
        if (price && charge)
            insertSetting(field->tariffs, {from, *price, *charge, *period, unit, text("currency")});
    }
}

/// Returns the quantity that 2.0 displayed for \p stored. A typed copy applied only if it rounded to that
/// number.
Quantity Version2Tracker::convert(const TrackerField &field, Decimal stored,
                                  const QList<Quantity> &typedCopies) const
{
    const QString unit = m_storedUnits.value(field.key);
    for (const Quantity &typed : typedCopies) {
        const auto conversion = conversionBetween(typed.unit, unit);
        if (conversion && (*conversion)(Rational(typed.number)).toString() == Rational(stored).toString())
            return storedForm(field, typed);
    }
    if (field.isDuration()) { // It was rounded to sixtieths of its unit, so 7.333 h was 7:20.
        const Rational shown = (Rational(stored) * Rational(60)).rounded() / Rational(60);
        const Rational seconds = conversionBetween(unit, u"s"_s).value_or(UnitConversion())(shown);
        if (const auto number = Decimal::fromJsonNumber(seconds.toString().toStdString()))
            return {*number, u"s"_s};
    }
    return storedForm(field, {stored, unit});
}

std::optional<Quantity> Version2Tracker::convertText(const TrackerField &field, const QString &text) const
{
    const auto value = parseVersion2Quantity(text);
    if (!value)
        return {};
    return value->unit.isEmpty() ? convert(field, value->number) : storedForm(field, *value);
}

EntryValues Version2Tracker::completed(EntryValues values) const
{
    const QString undefinedKey = u"value"_s;
    const QString &firstKey = m_tracker.fields.first().key;
    if (values.contains(undefinedKey) && !m_tracker.field(undefinedKey) && !values.contains(firstKey))
        values.insert(firstKey, values.take(undefinedKey));
    for (const auto &[key, value] : values.asKeyValueRange()) {
        if (value.unit.isEmpty() && !storedUnit(key).isEmpty())
            value = convert(*m_tracker.field(key), value.number);
    }
    return values;
}

Result<EntryFields> Version2Tracker::contentOf(const Fields &entry) const
{
    static constexpr QLatin1StringView replacedSuffix(":replaced");
    Fields numbers;
    if (entry.contains(u"values"_s)) {
        TRY_ASSIGN(numbers, decodeFields({}, entry.get<JsonText>(u"values"_s).json));
    }
    // A member with the key of the first field was displayed as a value without a definition.
    const QString &firstKey = m_tracker.fields.first().key;
    numbers.set(firstKey + "~2"_L1, numbers.value(firstKey));
    numbers.set(firstKey, entry.value(u"value"_s));

    QMap<QString, QList<Quantity>> typedCopies;
    for (const QStringList keys = numbers.names(); const QString &key : keys) {
        if (key.contains(u'@')) { // This includes the mark of an occurrence.
            typedCopies[key.section(u'@', 0, 0)].emplaceBack(numbers.get<Decimal>(key), key.section(u'@', 1));
            numbers.set(key, {});
        }
    }
    EntryFields content{.trackerId = m_tracker.id,
                        .note = entry.get<QString>(u"note"_s),
                        .label = entry.get<QString>(u"label"_s)};
    for (const QStringList keys = numbers.names(); const QString &key : keys) {
        const auto number = numbers.get<Decimal>(key);
        const bool isReplaced = key.endsWith(replacedSuffix);
        const QString fieldKey = isReplaced ? key.chopped(replacedSuffix.size()) : key;
        EntryValues &values = isReplaced ? content.replacedReadings : content.values;
        if (const TrackerField *field = m_tracker.field(fieldKey))
            values.insert(field->key, convert(*field, number, typedCopies.value(key)));
        else
            content.values.insert(key, {number, {}});
    }
    return content;
}

} // namespace daybook
