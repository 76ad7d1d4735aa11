#include "models/import/suggest/fieldunits.h"

#include "models/import/parsers/unitspelling.h"
#include "sync/internal/text.h"

using namespace Qt::StringLiterals;

namespace daybook {

TrackerField fieldFor(const ColumnRule &rule, const QString &unit, bool isDuration)
{
    TrackerField field{rule.key, fitTrackerName(removeUnstorableCharacters(rule.field)),
                       removeUnstorableCharacters(unit)};
    field.setFormat(isDuration ? u"duration"_s : rule.format);
    field.aggregation = rule.kind;
    return field;
}

bool canGetUnit(const Tracker &tracker, const TrackerField &field)
{
    return !tracker.stored.latestEntryAt && tracker.id != defaultTracker().id &&
           field.type == FieldType::Number && field.unit.isEmpty() && !field.hasTarget() &&
           !field.hasHadTarget() && !tracker.defaultValue && tracker.recurrences.isEmpty();
}

std::optional<QString> unitIn(const TrackerField &source, const TrackerField &field)
{
    const QString own = source.displayUnit();
    const qsizetype points = source.type == FieldType::Rating ? source.ratingWords.size() : scoreMaximum(own);
    if (field.type == FieldType::Rating && points > 0 && points != field.ratingWords.size())
        return {};
    if (own.isEmpty() || (field.displayUnit().isEmpty() && !isCurrency(own)) ||
        meansUnit(own, field.displayUnit()))
        return field.displayUnit();
    return field.accepts(own) ? std::optional(own) : std::nullopt;
}

QStringList unitCandidates(const QString &unit, const TrackerField &field)
{
    QStringList units = field.convertibleUnits();
    units.removeIf([&unit](const QString &other) {
        return !other.contains(u' ') || !isSameUnit(other.section(u' ', 1), unit);
    });
    return units;
}

} // namespace daybook
