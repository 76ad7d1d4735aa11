#include "models/tracker/tracker.h"

#include "models/entry/fieldtext.h"

#include <QCoreApplication>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// The UUIDv5 namespace of tracker ids. It must never change.
constexpr QUuid trackerNamespace(0x3e8d7a41, 0xc25b, 0x4b19, 0x9f, 0x60, 0xa4, 0x0b, 0x6e, 0x27, 0xd8, 0x53);

} // namespace

QString uniqueKey(const QString &readablePart, Random &random)
{
    const QString digits = QString::number(random.next64() >> 24U, 32).rightJustified(8, u'0');
    return fitTrackerName(readablePart, randomKeySeparator + digits);
}

QString fitTrackerName(const QString &text, const QString &suffix)
{
    const auto maxLength = static_cast<size_t>(maximumTrackerNameCodePoints - suffix.size());
    return QString::fromStdU32String(text.toStdU32String().substr(0, maxLength)) + suffix;
}

const QStringList &trackerColors()
{
    static const QStringList colors{u"#1f7a70"_s, u"#2b6cb8"_s, u"#b85c0e"_s, u"#7f4be0"_s, u"#0e7f9e"_s,
                                    u"#c22566"_s, u"#54801c"_s, u"#9a7200"_s, u"#c13b32"_s, u"#66717f"_s};
    return colors;
}

Tracker Tracker::forKey(const QString &trackerKey)
{
    // The record of a unique key can arrive after its entries.
    static const QRegularExpression randomPart(uR"((?<=.)~[0-9a-v]{8}\z)"_s);
    Tracker tracker{.key = trackerKey, .name = trackerKey, .fields = {{u"value"_s, fieldTitle(u"value"_s)}}};
    if (trackerKey.contains(randomKeySeparator))
        tracker.name.remove(randomPart);
    tracker.color = trackerColors().at(tracker.id().uuid().data1 % trackerColors().size());
    return tracker;
}

RecordId Tracker::id() const { return RecordId(QUuid::createUuidV5(trackerNamespace, foldTrackerKey(key))); }

QString Tracker::title() const
{
    if (name.isEmpty())
        return QCoreApplication::translate("Tracker", "No Tracker");
    return namesakeNumber > 0 ? u"%1 (%2)"_s.arg(name, QString::number(namesakeNumber)) : name;
}

QList<TrackerField> Tracker::visibleFields() const
{
    QList<TrackerField> visible = fields;
    visible.removeIf([](const TrackerField &field) { return field.isHidden; });
    return visible;
}

const TrackerField *Tracker::field(const QString &fieldKey) const
{
    const auto found = std::ranges::find_if(fields, [&fieldKey](const TrackerField &candidate) {
        return fieldKey.startsWith(candidate.key) &&
               (fieldKey == candidate.key || fieldKey == candidate.replacedMeterKey());
    });
    return found == fields.end() ? nullptr : &*found;
}

const CalculatedField *Tracker::calculatedField(const QString &fieldKey) const
{
    const auto found = std::ranges::find(calculatedFields, fieldKey, &CalculatedField::key);
    return found == calculatedFields.end() ? nullptr : &*found;
}

QList<CalculatedField> Tracker::shownCalculatedFields() const
{
    QList<CalculatedField> shown = calculatedFields;
    shown.removeIf(std::mem_fn(&CalculatedField::isConstant));
    return shown;
}

const TrackerField *Tracker::spendingField() const
{
    const auto found = std::ranges::find_if(fields, [this](const TrackerField &candidate) {
        return !candidate.isHidden && !candidate.isIncome &&
               aggregationOf(candidate) == TrackerKind::Amount &&
               (candidate.spendingSign != 0 || isCurrency(candidate.unit));
    });
    return found == fields.end() ? nullptr : &*found;
}

bool Tracker::hasIncome() const { return std::ranges::any_of(visibleFields(), &TrackerField::isIncome); }

bool Tracker::isHabit() const
{
    const auto first = std::ranges::find(fields, false, &TrackerField::isHidden);
    return first != fields.end() && aggregationOf(*first) == TrackerKind::Amount &&
           (first->type == FieldType::CheckMark ||
            (first == fields.begin() && defaultValue && first->hasPositiveMinimum()));
}

bool Tracker::isExcused(QDate day) const
{
    const auto field = std::ranges::find_if(
        fields, [](const TrackerField &other) { return other.hasTarget() && !other.isHidden; });
    const Target target = field != fields.end() && field->targetHistory.size() > 1
                              ? field->targetOn(day)
                              : Target{.period = targetPeriod, .days = targetDays};
    return skippedDays.contains(day) || (target.period == PeriodUnit::Day && !target.days.includes(day));
}

void Tracker::addField(TrackerField field, Random &random)
{
    // The readable part has no punctuation, so the key cannot equal that of a replaced meter or a typed
    // number.
    static const QRegularExpression separators(uR"([^\p{L}\p{N}\p{M}]+)"_s);
    QString words = foldTrackerKey(field.name).split(separators, Qt::SkipEmptyParts).join(u'_');
    if (words.isEmpty())
        words = u"value"_s;
    field.key = record || latestEntryAt ? uniqueKey(words, random) : words;
    for (int counter = 2; this->field(field.key); ++counter)
        field.key = words + u'_' + QString::number(counter);
    field.targetHistory.clear();
    field.tariffs.clear();
    fields += field;
}

bool Tracker::contradicts(const Tracker &other) const
{
    const auto isSameUnit = [](const TrackerField &a, const TrackerField &b) {
        const auto conversion = conversionBetween(a.storageUnit(), b.storageUnit());
        return conversion && conversion->isIdentity();
    };
    // The implicit definition says nothing about its values.
    const auto isImplicit = [](const Tracker &tracker) { return tracker.fields.first().key == u"value"; };
    const bool hasSamePrimary =
        fields.first().key == other.fields.first().key || isImplicit(*this) || isImplicit(other);
    return !hasSamePrimary || !isSameUnit(fields.first(), other.fields.first()) ||
           std::ranges::any_of(fields, [&](const TrackerField &own) {
               const TrackerField *theirs = other.field(own.key);
               return theirs && (!isSameUnit(own, *theirs) || own.spendingSign * theirs->spendingSign < 0 ||
                                 own.isIncome != theirs->isIncome);
           });
}

bool canSeparate(const RecordConflict &conflict)
{
    return conflict.collection.name == trackerCollection().name && !conflict.base &&
           !conflict.isRaisedByRepair && conflict.local && conflict.remote &&
           !conflict.local->get<QString>(u"key"_s).contains(randomKeySeparator);
}

TrackerKind Tracker::aggregationOf(const TrackerField &field) const
{
    return field.aggregation.value_or(field.type == FieldType::CheckMark ? TrackerKind::Amount
                                      : field.type == FieldType::Rating  ? TrackerKind::Measurement
                                                                         : kind);
}

Tracker Tracker::focusedOn(const QString &fieldKey) const
{
    const QList<TrackerField> visible = visibleFields();
    if (visible.isEmpty())
        return *this;
    const auto found = std::ranges::find(visible, fieldKey, &TrackerField::key);
    const TrackerField &leading = found == visible.end() ? visible.first() : *found;
    Tracker view = *this;
    view.kind = aggregationOf(leading);
    bool isReached = false;
    for (TrackerField &field : view.fields) {
        isReached = isReached || field.key == leading.key;
        field.isHidden = field.isHidden || !isReached || aggregationOf(field) != view.kind;
    }
    return view;
}

QStringList Tracker::leadingFieldKeys() const
{
    QStringList keys;
    QList<TrackerKind> kinds;
    for (const TrackerField &field : visibleFields()) {
        if (!kinds.contains(aggregationOf(field)))
            keys += field.key;
        kinds += aggregationOf(field);
    }
    return keys;
}

std::optional<Quantity> Tracker::valueOf(const EntryFields &entry, const QString &fieldKey) const
{
    const auto member = entry.values.constFind(fieldKey);
    const std::optional<Decimal> stored = fieldKey == fields.first().key  ? entry.value
                                          : member == entry.values.cend() ? std::nullopt
                                                                          : std::optional(*member);
    if (!stored || entry.values.isEmpty())
        return stored;
    const QString prefix = fieldKey + typedUnitSeparator;
    for (auto typed = entry.values.lowerBound(prefix);
         typed != entry.values.cend() && typed.key().startsWith(prefix); ++typed) {
        // A client that does not know typed numbers may have changed the stored number since.
        const Quantity value(*typed, typed.key().sliced(prefix.size()));
        const TrackerField *definition = field(fieldKey);
        if (const auto converted = definition ? definition->toStored(value) : Result<Decimal>(Error());
            converted && *converted == *stored)
            return value;
    }
    return stored;
}

Result<void> Tracker::setValue(EntryFields &entry, const QString &fieldKey,
                               const std::optional<Quantity> &value) const
{
    const TrackerField definition = field(fieldKey) ? *field(fieldKey) : TrackerField{fieldKey};
    std::optional<Decimal> stored;
    if (value) {
        TRY_ASSIGN(stored, definition.toStored(*value));
    }
    const QString prefix = fieldKey + typedUnitSeparator;
    entry.values.removeIf([&prefix](const EntryValues::iterator &member) {
        return member.key().startsWith(prefix) || member.key() == occurrenceMember;
    });
    if (fieldKey == fields.first().key)
        entry.value = stored;
    else if (stored)
        entry.values.insert(fieldKey, *stored);
    else
        entry.values.remove(fieldKey);
    if (stored && !value->unit.isEmpty() && *stored != value->number)
        entry.values.insert(prefix + unitSymbol(value->unit), value->number);
    return {};
}

EntryValues Tracker::undefinedValues(const EntryFields &entry) const
{
    EntryValues values = entry.values;
    values.removeIf([this](const EntryValues::iterator &member) {
        return member.key().contains(typedUnitSeparator) ||
               (field(member.key()) && member.key() != fields.first().key);
    });
    return values;
}

} // namespace daybook
