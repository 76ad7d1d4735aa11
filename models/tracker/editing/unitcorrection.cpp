#include "models/tracker/editing/unitcorrection.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

bool hasWrongUnit(const UnitCorrection &correction, const QString &unit)
{
    return canonicalUnit(unit) == canonicalUnit(correction.from);
}

Result<void> correctValue(const UnitCorrection &correction, const TrackerField &field,
                          std::optional<Quantity> &value)
{
    if (value && hasWrongUnit(correction, value->unit)) {
        TRY_ASSIGN(value, field.normalized({value->number, correction.to}));
    }
    return {};
}

Result<void> correctTargets(const UnitCorrection &correction, Tracker &tracker, TrackerField &field)
{
    QList<std::optional<Quantity> *> values{&field.minimum, &field.maximum};
    for (Target &target : field.targetHistory)
        values += {&target.minimum, &target.maximum};
    for (QList<Target> &history : field.labelTargets) {
        for (Target &target : history)
            values += &target.maximum;
    }
    for (Goal &goal : field.goals)
        values += &goal.value;
    if (field.key == tracker.fields.constFirst().key)
        values += &tracker.defaultValue;
    for (std::optional<Quantity> *value : std::as_const(values))
        TRY(correctValue(correction, field, *value));
    for (SubjectSetting &setting : tracker.subjectSettings) { // Their quantities belong to the first field.
        for (const QStringList names = setting.value.names(); const QString &name : names) {
            std::optional<Quantity> value = decodeQuantity(setting.value.value(name));
            if (!value || field.key != tracker.fields.constFirst().key)
                continue;
            TRY(correctValue(correction, field, value));
            setting.value.set(name, encodeQuantity(value));
        }
    }
    for (Recurrence &rule : tracker.recurrences) {
        for (Recurrence::Term &term : rule.terms)
            TRY(correction.applyTo(term.entry, field));
    }
    for (Tariff &tariff : field.tariffs) {
        if (hasWrongUnit(correction, tariff.unit) && !field.accepts(tariff.unit))
            tariff.unit = correction.to;
    }
    return {};
}

} // namespace

Result<void> UnitCorrection::applyTo(EntryFields &entry, const TrackerField &field) const
{
    std::optional<Quantity> value = entry.value(fieldKey);
    std::optional<Quantity> replaced = entry.replacedReading(fieldKey);
    TRY(correctValue(*this, field, value));
    TRY(correctValue(*this, field, replaced));
    if (std::optional<Quantity> transfer = entry.value(transferKey);
        transfer && isCurrency(to) && !field.isIncome) {
        TRY(correctValue(*this, field, transfer));
        entry.setValue(transferKey, transfer);
    }
    entry.setValue(fieldKey, value);
    entry.setReplacedReading(fieldKey, replaced);
    return {};
}

Result<void> UnitCorrection::applyTo(Tracker &tracker) const
{
    TrackerField *field = tracker.field(fieldKey);
    if (!field)
        return Error{ErrorKind::InvalidValue, u"%1 has no field \"%2\""_s.arg(tracker.name, fieldKey)};
    TRY_ASSIGN(const Quantity sample, field->normalized({{}, to}));
    // A repetition could not tell the corrected values from the others.
    if (hasWrongUnit(*this, sample.unit))
        return Error{ErrorKind::InvalidValue,
                     u"values in %1 are stored in %2 already; edit the entries instead"_s.arg(to, from)};
    if (includesTargets)
        TRY(correctTargets(*this, tracker, *field));
    for (SensorUnit &sensor : field->sensors) {
        if (includesSensors && hasWrongUnit(*this, sensor.unit))
            sensor.unit = to;
    }
    if (dimensionOf(from)) // A formula converts such a unit, or reports that it cannot.
        return {};
    for (CalculatedField &calculated : tracker.calculatedFields) {
        const QString reference = u"{%1@%2}"_s.arg(fieldKey, from);
        if (calculated.formula.contains(reference) && !from.isEmpty() && hasWrongUnit(*this, calculated.unit))
            calculated.unit = to;
        calculated.formula.replace(reference, u"{%1@%2}"_s.arg(fieldKey, canonicalUnit(to)));
    }
    return {};
}

bool UnitCorrection::affectsTargets(const Tracker &tracker) const
{
    Tracker corrected = tracker;
    TrackerField *field = corrected.field(fieldKey);
    return field && (!correctTargets(*this, corrected, *field) || corrected != tracker);
}

QStringList UnitCorrection::affectedSensors(const Tracker &tracker) const
{
    QStringList names;
    if (const TrackerField *field = tracker.field(fieldKey)) {
        for (const SensorUnit &sensor : field->sensors) {
            if (hasWrongUnit(*this, sensor.unit))
                names += sensor.name;
        }
    }
    return names;
}

} // namespace daybook
