#include "models/tracker/trackermapping.h"

#include "models/tracker/trackerlist.h"
#include "sync/internal/textsearch.h"

#include <QSet>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

Error mappingError(const QString &sentence)
{
    return {ErrorKind::InvalidArgument, sentence, incompatibleTrackers};
}

/// Returns true if \p field is that of a tracker for which the user has only typed a name.
bool isUndescribed(const Tracker &tracker, const TrackerField &field)
{
    return tracker.fields.size() == 1 && field.key == u"value" && field.displayUnit().isEmpty() &&
           field.type == FieldType::Number && tracker.aggregationOf(field) == TrackerKind::Measurement;
}

} // namespace

TrackerMapping TrackerMapping::propose(const Tracker &source, const Tracker &target)
{
    const bool isRecorded = source.isMerged() && source.mergedInto == target.id;
    TrackerMapping mapping = isRecorded ? recorded(source, target) : TrackerMapping{source, target};
    const auto unassigned = [&mapping](const auto &isCandidate) {
        QList<TrackerField> fields = mapping.target.fields;
        const QStringList used = mapping.keys.values();
        fields.removeIf([&](const TrackerField &to) { return used.contains(to.key) || !isCandidate(to); });
        std::ranges::stable_sort(fields, {}, &TrackerField::isHidden);
        return fields;
    };
    QList<TrackerField> sources = source.fields;
    std::ranges::stable_sort(sources, {}, &TrackerField::isHidden);
    for (const TrackerField &from : std::as_const(sources)) {
        // Only two visible fields can prevent the move by being incompatible.
        const QList<TrackerField> namesakes = unassigned([&](const TrackerField &to) {
            return foldCase(to.name) == foldCase(from.name) &&
                   (mapping.isCompatible(from, to) || (!from.isHidden && !to.isHidden));
        });
        if (mapping.keys.contains(from.key) || namesakes.isEmpty())
            continue;
        mapping.keys.insert(from.key, namesakes.first().key);
        mapping.isAmbiguous |= namesakes.size() > 1 && !namesakes.at(1).isHidden;
    }
    for (const TrackerField &from : source.visibleFields()) {
        if (mapping.keys.contains(from.key))
            continue;
        const QList<TrackerField> others = unassigned([](const TrackerField &to) { return !to.isHidden; });
        // If no other field has matched, the trackers may have nothing in common.
        if (mapping.keys.isEmpty() && !others.isEmpty() &&
            (source.visibleFields().size() == 1 || target.visibleFields().size() == 1)) {
            mapping.keys.insert(from.key, others.first().key);
            mapping.isAmbiguous = !isUndescribed(source, from) || others.size() > 1;
        } else {
            mapping.isAmbiguous |=
                mapping.keys.isEmpty() || std::ranges::any_of(others, [&](const TrackerField &to) {
                    return mapping.isCompatible(from, to);
                });
        }
    }
    for (const auto &[from, to] : mapping.keys.asKeyValueRange()) // The values would get a unit.
        mapping.isAmbiguous |= source.field(from)->displayUnit().isEmpty() &&
                               !target.field(to)->displayUnit().isEmpty() &&
                               !isUndescribed(source, *source.field(from));
    return mapping;
}

TrackerMapping TrackerMapping::recorded(const Tracker &source, const Tracker &target)
{
    TrackerMapping mapping{source, target};
    for (const auto &[from, to] : source.mergedFields.asKeyValueRange()) {
        if (source.field(from) && target.field(to))
            mapping.keys.insert(from, to);
    }
    return mapping;
}

bool TrackerMapping::isCompatible(const TrackerField &from, const TrackerField &to) const
{
    // A meter reading is no amount, and a rating is no check mark, even without a unit.
    const auto category = [](const Tracker &tracker, const TrackerField &field) {
        TrackerKind kind = tracker.aggregationOf(field);
        if (kind == TrackerKind::DailyTotal)
            kind = TrackerKind::Measurement;
        return std::tuple(kind, field.ratingWords.size(), field.isIncome);
    };
    return isUndescribed(source, from) ||
           ((from.displayUnit().isEmpty() || to.accepts(from.displayUnit())) &&
            (isUndescribed(target, to) || category(source, from) == category(target, to)));
}

bool TrackerMapping::needsSpendingSigns(const TrackerField &from) const
{
    const TrackerField *to = target.field(keys.value(from.key));
    // A new tracker is a copy of the source, and has its convention.
    return to && !from.isIncome && target.stored.exists() && isCurrency(from.unit) && isCurrency(to->unit) &&
           target.aggregationOf(*to) == TrackerKind::Amount;
}

Result<void> TrackerMapping::check() const
{
    if (source.id == target.id)
        return mappingError(
            tr("The entries are already in “%1”. Choose another tracker.").arg(target.title()));
    QSet<QString> used;
    qsizetype addedCount = 0;
    for (const TrackerField &from : source.fields) {
        const TrackerField *to = target.field(keys.value(from.key));
        if (!from.isHidden && !to)
            ++addedCount;
        if (!to)
            continue;
        if (used.contains(to->key))
            return mappingError(
                tr("Two fields are assigned to “%1”. Choose another field for one of them.").arg(to->name));
        used += to->key;
        if (!isCompatible(from, *to))
            return mappingError(tr("“%1” cannot become “%2”, because their units or kinds differ. Choose "
                                   "another tracker or field.")
                                    .arg(from.title(), to->title()));
        if (needsSpendingSigns(from) && (from.spendingSign == 0 || to->spendingSign == 0)) {
            const Tracker &withoutSign = from.spendingSign == 0 ? source : target;
            return mappingError(
                tr("Specify whether spending is positive or negative in “%1”.").arg(withoutSign.title()));
        }
    }
    if (target.visibleFields().size() + addedCount > maximumTrackerFields)
        return mappingError(
            tr("“%1” would have too many fields. Remove some fields first.").arg(target.title()));
    return {};
}

bool TrackerMapping::isPossible() const
{
    TrackerMapping answered = *this;
    for (Tracker *tracker : {&answered.source, &answered.target}) {
        for (TrackerField &field : tracker->fields)
            field.spendingSign = 1;
    }
    return bool(answered.check());
}

TrackerMapping TrackerMapping::toNewTracker(const Tracker &source, const QString &name, Instant now,
                                            Random &random)
{
    return identity(source, newTracker({.name = name,
                                        .kind = source.kind,
                                        .fields = source.fields,
                                        .targetPeriod = source.targetPeriod,
                                        .defaultValue = source.defaultValue,
                                        .calculatedFields = source.calculatedFields,
                                        .declaredSubject = source.declaredSubject},
                                       now, random));
}

TrackerMapping TrackerMapping::identity(const Tracker &source, const Tracker &target)
{
    TrackerMapping mapping{source, target};
    for (const TrackerField &field : source.fields)
        mapping.keys.insert(field.key, field.key);
    return mapping;
}

TrackerMapping TrackerMapping::reversed() const
{
    TrackerMapping mapping{target, source};
    for (const auto &[from, to] : keys.asKeyValueRange())
        mapping.keys.insert(to, from);
    return mapping;
}

bool TrackerMapping::hidesValuesOf(const TrackerField &from) const
{
    const TrackerField *to = target.field(keys.value(from.key));
    return to && to->isHidden && !from.isHidden;
}

TrackerMapping TrackerMapping::completed(Random &random) const
{
    TrackerMapping mapping = *this;
    for (const TrackerField &from : source.fields) {
        if (mapping.target.field(keys.value(from.key)))
            continue;
        TrackerField added = from;
        added.minimum = added.maximum = std::nullopt; // Only a merge copies settings.
        added.targetHistory.clear();
        added.labelTargets.clear();
        added.goals.clear();
        added.tariffs.clear();
        added.sensors.clear();
        added.combinedInto = keys.value(from.combinedInto);
        if (source.aggregationOf(from) != target.aggregationOf(from))
            added.aggregation = source.aggregationOf(from);
        mapping.target.addField(added, random);
        mapping.keys.insert(from.key, mapping.target.fields.last().key);
    }
    return mapping;
}

Quantity TrackerMapping::convert(const TrackerField &from, Quantity value) const
{
    const TrackerField *to = target.field(keys.value(from.key));
    if (!to)
        return value;
    if (value.unit.isEmpty() && from.displayUnit().isEmpty()) { // The user has read it from the same display.
        const auto stored = to->normalized(to->displayed(value.number));
        value = stored ? *stored : to->displayed(value.number);
    }
    if (from.spendingSign * to->spendingSign < 0 && !from.isIncome)
        value.number = *Decimal::fromThousandths(-value.number.thousandths());
    return value;
}

Result<EntryFields> TrackerMapping::apply(const EntryFields &entry) const
{
    EntryFields moved = entry;
    moved.trackerId = target.id;
    for (EntryValues *values : {&moved.values, &moved.replacedReadings}) {
        for (const EntryValues given = std::exchange(*values, {});
             const auto &[key, value] : given.asKeyValueRange()) {
            if (key == transferKey) {
                values->insert(key, value);
                continue;
            }
            const TrackerField *from = source.field(key);
            if (!from || !target.field(keys.value(key)))
                return mappingError(
                    tr("An entry has a value for which “%1” has no field. Sync, then try again.")
                        .arg(target.title()));
            values->insert(keys.value(key), convert(*from, value));
        }
    }
    return moved;
}

} // namespace daybook
