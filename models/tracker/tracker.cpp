#include "models/tracker/tracker.h"

#include "models/entry/fieldtext.h"
#include "sync/internal/textsearch.h"

#include <QCoreApplication>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

const QStringList &trackerStateNames()
{
    static const QStringList names{u"active"_s, u"archived"_s, u"deleted"_s, u"merged"_s};
    return names;
}

} // namespace

QString trackerStateName(TrackerState state) { return trackerStateNames().at(static_cast<int>(state)); }

std::optional<TrackerState> trackerStateFromName(const QString &name)
{
    const qsizetype index = trackerStateNames().indexOf(name);
    if (index < 0)
        return {};
    return static_cast<TrackerState>(index);
}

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

const Tracker &defaultTracker()
{
    // The names are not translated, because all devices and the server must have the same definition.
    static const Tracker tracker{.id = RecordId(QUuid::fromString(u"00000000-0000-8000-a3b0-c44298fc1c14")),
                                 .name = u"General"_s,
                                 .color = trackerColors().last(),
                                 .fields = {{u"value"_s, u"Value"_s}}};
    return tracker;
}

Tracker Tracker::placeholder(const RecordId &id, const EntryValues &values)
{
    if (id == defaultTracker().id)
        return defaultTracker();
    Tracker tracker{.id = id,
                    .name = QCoreApplication::translate("Tracker", "Unknown Tracker"),
                    .color = trackerColors().last()};
    for (const auto &[key, value] : values.asKeyValueRange())
        tracker.fields.append({key, key.section(randomKeySeparator, 0, 0), value.unit});
    if (tracker.fields.isEmpty())
        tracker.fields.append({u"value"_s, fieldTitle(u"values"_s)});
    return tracker;
}

void Tracker::setSubjectSetting(const SubjectSetting &setting)
{
    subjectSettings.removeIf(std::bind_front(&SubjectSetting::isSameSetting, std::cref(setting)));
    subjectSettings += setting;
}

void Tracker::setState(TrackerState newState, QDate today)
{
    if (newState == state)
        return;
    // Only rules need the day. Without it, two devices can archive a tracker without a conflict.
    if (isActive() && !recurrences.isEmpty())
        inactiveSince = today;
    state = newState;
    mergedInto = {};
    mergedFields.clear();
    mergedProperties = {};
    if (!isActive())
        return;
    for (Recurrence &rule : recurrences)
        rule.skip({inactiveSince.addDays(1), today.addDays(-1)});
    inactiveSince = {};
}

QString Tracker::title() const
{
    if (stored.namesakeNumber <= 0)
        return name;
    return u"%1 (%2)"_s.arg(name, QString::number(stored.namesakeNumber));
}

QString Tracker::uniqueNameOf(const TrackerField &field) const
{
    const auto found = std::ranges::find(fields, field.key, &TrackerField::key);
    const auto count = std::count_if(fields.begin(), found, [&field](const TrackerField &other) {
        return !other.isHidden && foldCase(other.name) == foldCase(field.name);
    });
    return count == 0 ? field.name : u"%1 (%2)"_s.arg(field.name, QString::number(count + 1));
}

std::optional<std::pair<TrackerField, TrackerField>> Tracker::namesakeFields() const
{
    QMap<QString, TrackerField> byName;
    for (const TrackerField &field : visibleFields()) {
        if (const auto first = byName.constFind(foldCase(field.name)); first != byName.cend())
            return std::pair(*first, field);
        byName.insert(foldCase(field.name), field);
    }
    return {};
}

void Tracker::applyTargetHistories()
{
    for (TrackerField &field : fields) {
        if (field.targetHistory.isEmpty() || field.targetHistory.first().from.isValid())
            field.targetHistory.prepend({.period = targetPeriod});
        field.minimum = field.targetHistory.last().minimum;
        field.maximum = field.targetHistory.last().maximum;
    }
    // Statistics use the first field that has a target. Scheduled days can exist without one.
    const auto leading = std::ranges::find_if(
        fields, [](const TrackerField &field) { return field.hasTarget() && !field.isHidden; });
    if (leading != fields.end())
        targetPeriod = leading->targetHistory.last().period;
    const TrackerField &scheduled = leading == fields.end() ? fields.first() : *leading;
    targetDays = scheduled.targetHistory.last().days;
}

QList<TrackerField> Tracker::visibleFields() const
{
    QList<TrackerField> visible = fields;
    visible.removeIf([](const TrackerField &field) { return field.isHidden; });
    return visible;
}

const TrackerField *Tracker::field(const QString &fieldKey) const
{
    const auto found = std::ranges::find(fields, fieldKey, &TrackerField::key);
    return found == fields.end() ? nullptr : &*found;
}

TrackerField *Tracker::field(const QString &fieldKey)
{
    const auto found = std::ranges::find(fields, fieldKey, &TrackerField::key);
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

bool Tracker::isExcused(QDate day) const
{
    const auto field = std::ranges::find_if(
        fields, [](const TrackerField &other) { return other.hasTarget() && !other.isHidden; });
    Target target{.period = targetPeriod, .days = targetDays};
    if (field != fields.end() && field->targetHistory.size() > 1)
        target = field->targetOn(day);
    return skippedDays.contains(day) || (target.period == PeriodUnit::Day && !target.days.includes(day));
}

void Tracker::addField(TrackerField field, Random &random)
{
    // The readable part has no punctuation, so a formula can contain the key.
    static const QRegularExpression separators(uR"([^\p{L}\p{N}\p{M}]+)"_s);
    QString words = foldCase(field.name).split(separators, Qt::SkipEmptyParts).join(u'_');
    if (words.isEmpty())
        words = u"value"_s;
    field.key = stored.exists() ? uniqueKey(words, random) : words;
    for (int counter = 2; this->field(field.key); ++counter)
        field.key = words + u'_' + QString::number(counter);
    fields += field;
}

TrackerKind Tracker::aggregationOf(const TrackerField &field) const
{
    if (field.aggregation)
        return *field.aggregation;
    switch (field.type) {
    case FieldType::CheckMark: return TrackerKind::Amount;
    case FieldType::Rating: return TrackerKind::Measurement;
    case FieldType::Number:
    case FieldType::Duration: break;
    }
    return kind;
}

std::optional<Occurrence> Tracker::ownOccurrence(const EntryFields &entry) const
{
    const bool isOwn =
        entry.occurrence && std::ranges::count(recurrences, entry.occurrence->ruleId, &Recurrence::id) > 0;
    return isOwn ? entry.occurrence : std::nullopt;
}

EntryValues Tracker::undefinedValues(const EntryFields &entry) const
{
    EntryValues values = entry.values;
    for (const TrackerField &field : fields)
        values.remove(field.key);
    return values;
}

} // namespace daybook
