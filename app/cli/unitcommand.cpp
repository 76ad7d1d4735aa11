// The command `tracker correct-unit`.

#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/cli/sharedoptions.h"
#include "models/store/bulkeditor.h"
#include "models/subjects/money/payment.h"
#include "sync/internal/text.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

struct CorrectionArguments
{
    QString tracker;
    QString unit;
    QString field;
    std::optional<QString> oldUnit;
    QStringList entryIds; ///< empty for all entries
    std::optional<bool> correctsTargets;
    std::optional<bool> correctsSensors;
};

/// The entries to which a correction applies.
struct CorrectedEntries
{
    std::optional<QList<RecordId>> ids; ///< empty for all entries
    QMap<QString, qint64> countsByUnit;
};

Error unitQuestion(const QString &detail) { return {ErrorKind::InvalidArgument, detail, u"UNIT_QUESTION"_s}; }

/// Returns the keys of the stored fields to correct. If \p name is empty, these are the only field, or
/// spending and income, which share a currency.
Result<QStringList> selectCorrectedFields(const Tracker &tracker, const QString &name)
{
    if (name.isEmpty()) {
        const QList<TrackerField> visible = tracker.visibleFields();
        if (visible.size() == 1)
            return QStringList{visible.first().key};
        if (const auto incomeKey = pairedIncomeKey(tracker); incomeKey && visible.size() == 2)
            return QStringList{tracker.spendingField()->key, *incomeKey};
        return unitQuestion(u"The tracker has several fields. Name one with --field."_s);
    }
    TRY_ASSIGN(const QString key, findFieldKey(tracker, name));
    if (!tracker.field(key))
        return Error{
            ErrorKind::InvalidArgument,
            u"A calculated field has no stored values. Use 'daybook-cli tracker edit' with --formula."_s};
    return QStringList{key};
}

Result<CorrectedEntries> selectCorrectedEntries(const EntryStore &store, const Tracker &tracker,
                                                const QStringList &fieldKeys, const QStringList &idTexts)
{
    QMap<QString, qint64> counts;
    if (idTexts.isEmpty()) {
        for (const QString &key : fieldKeys) {
            TRY_ASSIGN(const auto fieldCounts, store.unitCounts(tracker.id, key));
            for (const auto &[unit, count] : fieldCounts.asKeyValueRange())
                counts[unit] += count;
        }
        return CorrectedEntries{{}, counts};
    }
    QList<RecordId> ids;
    for (const QString &text : idTexts) {
        TRY_ASSIGN(const RecordId id, resolveEntryId(store, text));
        TRY_ASSIGN(const Entry entry, store.entry(id));
        QSet<QString> units;
        for (const QString &key : fieldKeys) {
            if (const auto value = entry.fields.value(key))
                units += value->unit;
        }
        if (entry.deleted || entry.fields.trackerId != tracker.id || units.isEmpty())
            return Error{ErrorKind::InvalidArgument,
                         u"The entry %1 has no value in this field of '%2'. Check --entry and --field."_s.arg(
                             text, tracker.title())};
        if (ids.contains(id))
            continue;
        ids += id;
        for (const QString &unit : std::as_const(units))
            ++counts[unit];
    }
    return CorrectedEntries{ids, counts};
}

/// Returns the units of the current settings and rules for \p field.
QStringList settingUnits(const Tracker &tracker, const TrackerField &field)
{
    QList<std::optional<Quantity>> values{field.minimum, field.maximum};
    for (const QList<Target> &history : field.labelTargets)
        values += history.last().maximum;
    for (const Goal &goal : field.goals)
        values += goal.value;
    for (const Recurrence &rule : tracker.recurrences)
        values += rule.terms.last().entry.value(field.key);
    QStringList units;
    for (const auto &value : std::as_const(values)) {
        if (value)
            units += value->unit;
    }
    for (const SensorUnit &sensor : field.sensors)
        units += sensor.unit;
    return units;
}

/// Returns the only unit in use other than \p newUnit, or \p newUnit if there is none.
///
/// The fields and their settings count too, because an interrupted correction can have changed only the
/// entries.
Result<QString> deriveOldUnit(const Tracker &tracker, const QStringList &fieldKeys,
                              const CorrectedEntries &entries, const QString &newUnit)
{
    QStringList units = entries.countsByUnit.keys();
    for (const TrackerField &field : tracker.fields) {
        if (!entries.ids && fieldKeys.contains(field.key))
            units << field.displayUnit() << settingUnits(tracker, field);
    }
    units.removeAll(newUnit);
    units.removeDuplicates();
    if (units.size() <= 1)
        return units.value(0, newUnit);
    QStringList options;
    for (const QString &unit : std::as_const(units))
        options += u"--old-unit '%1' (%2)"_s.arg(unit, formatEntryCount(entries.countsByUnit.value(unit)));
    return unitQuestion(u"The field has several units. Name the wrong one: %1."_s.arg(options.join(", "_L1)));
}

Result<ExitCode> runCorrectUnit(const CommandContext &context, const CorrectionArguments &arguments)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(Tracker tracker, findTracker(trackers, arguments.tracker));
    TRY_ASSIGN(const QStringList keys, selectCorrectedFields(tracker, arguments.field));
    TRY_ASSIGN(const auto entries, selectCorrectedEntries(*store, tracker, keys, arguments.entryIds));
    QString oldUnit;
    if (arguments.oldUnit) {
        oldUnit = canonicalUnit(*arguments.oldUnit);
    } else {
        TRY_ASSIGN(oldUnit, deriveOldUnit(tracker, keys, entries, arguments.unit));
    }
    if (oldUnit == arguments.unit) {
        return context.console.printResult({{u"corrected"_s, 0}, {u"targets"_s, false}, {u"sensors"_s, 0}},
                                           u"The values have this unit already.\n"_s);
    }

    QList<UnitCorrection> corrections;
    bool hasTargets = false;
    QStringList sensors;
    for (const QString &key : keys) {
        if (TrackerField *field = tracker.field(key); !entries.ids && field->displayUnit() == oldUnit)
            field->unit = arguments.unit;
        corrections += {key, oldUnit, arguments.unit};
        hasTargets = hasTargets || corrections.last().affectsTargets(tracker);
        sensors += corrections.last().affectedSensors(tracker);
    }
    QStringList questions;
    if (hasTargets && !arguments.correctsTargets.has_value())
        questions += u"Targets, goals or rules have the old unit. Add --targets correct or --targets keep."_s;
    if (!sensors.isEmpty() && !arguments.correctsSensors.has_value())
        questions +=
            u"The numbers of these sensors get the old unit: %1. Add --sensors correct or --sensors keep."_s
                .arg(sensors.join(", "_L1));
    if (!questions.isEmpty())
        return unitQuestion("Nothing was corrected. "_L1 + questions.join(u' '));
    const bool includesTargets = hasTargets && arguments.correctsTargets.value_or(false);
    const bool includesSensors = arguments.correctsSensors.value_or(false);
    for (UnitCorrection &correction : corrections) {
        correction.includesTargets = includesTargets;
        correction.includesSensors = includesSensors;
    }

    const auto corrected = BulkEditor(*store).correctUnits(tracker, corrections, entries.ids);
    context.notifyDataChanged(); // A failed correction may have changed some entries.
    TRY(corrected);
    const qint64 count = entries.countsByUnit.value(oldUnit);
    const qint64 sensorCount = includesSensors ? sensors.size() : 0;
    QString text = toSingleLine(u"Corrected %1 from '%2' to '%3'."_s.arg(formatEntryCount(count), oldUnit,
                                                                         arguments.unit)) +
                   u'\n';
    if (includesTargets)
        text += "Corrected the targets, goals and rules.\n"_L1;
    if (sensorCount > 0)
        text +=
            u"Corrected sensors: %1. Run 'daybook-cli sync' before their next reading.\n"_s.arg(sensorCount);
    return context.console.printResult(
        {{u"corrected"_s, count}, {u"targets"_s, includesTargets}, {u"sensors"_s, sensorCount}}, text);
}

} // namespace

void addTrackerUnitCommand(Command tracker)
{
    const Command command = tracker.addCommand(
        "correct-unit", "Replace a wrong unit and keep the numbers",
        {"Weight lb --sensors correct", "Expenses EUR --old-unit USD --targets keep",
         "Weight lb --entry 3f2a"},
        "176 kg becomes 176 lb. Without --entry, a field that has the wrong unit gets the\n"
        "new one. If the command is interrupted, run it again.");
    CorrectionArguments &arguments = command.setHandler(runCorrectUnit, CommandKind::ChangesEntries);
    addTrackerArgument(command, arguments.tracker);
    command.addArgument("UNIT", "The correct unit", arguments.unit, parseUnit);
    command.addOption("--field", "NAME", "The field, if the tracker has several", arguments.field);
    command.addOption("--old-unit", "UNIT", "The wrong unit, if the field has several", arguments.oldUnit);
    command.addListOption("--entry", "ENTRY-ID", "Correct only this entry", arguments.entryIds,
                          parseNonEmpty);
    const Choices<bool> actions{{"correct", true}, {"keep", false}};
    command.addChoiceOption("--targets", "ACTION", "For targets, goals and rules", arguments.correctsTargets,
                            actions);
    command.addChoiceOption("--sensors", "ACTION", "For the next numbers of sensors",
                            arguments.correctsSensors, actions);
}

} // namespace daybook
