#include "app/server/trackers/readingbuilder.h"

#include "models/checks/checkedentry.h"
#include "models/subjects/journal/notelimit.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/trackersettings.h"
#include "models/tracker/valuetext.h"

#include <array>

namespace daybook::server {

using namespace Qt::StringLiterals;

ReadingBuilder::ReadingBuilder(const DraftContext &context, TrackerList trackers, Tracker tracker,
                               QString sensorId)
    : m_context(context),
      m_trackers(std::move(trackers)),
      m_tracker(std::move(tracker)),
      m_sensorId(std::move(sensorId))
{
}

TrackerField ReadingBuilder::firstField() const
{
    // A tracker always has a visible field.
    return *std::ranges::find_if(m_tracker.fields, [this](const TrackerField &field) {
        return !field.isHidden || pinnedUnit({m_tracker, field});
    });
}

Result<void> ReadingBuilder::add(const TrackerField &field, Decimal number, const QString &namedUnit)
{
    if (m_values.contains(field.key))
        return Error{ErrorKind::InvalidValue, u"is given twice"_s};
    const FieldLocation target = fieldAfterMerges(m_trackers, {m_tracker, field});
    std::optional<QString> pinned = pinnedUnit({m_tracker, field});
    // A merge gives the values of a field without a unit that of the target.
    const bool adoptsUnit = field.displayUnit().isEmpty() && !target.field.displayUnit().isEmpty();
    if (adoptsUnit && pinned == QString())
        pinned.reset();
    const TrackerField &shown = adoptsUnit ? target.field : field;
    const bool isBare = namedUnit.isEmpty();
    if (isBare && !pinned && shown.hasHadOtherUnit)
        return Error{
            ErrorKind::InvalidValue,
            u"is ambiguous, because the field has had several units; send it to /v1/readings with its unit"_s};

    QString unit = isBare ? pinned.value_or(shown.displayUnit()) : canonicalUnit(namedUnit);
    if (!isBare && isSpellingOf(namedUnit, shown.displayUnit()))
        unit = shown.displayUnit();
    // A sensor has no queue, so a rejection would lose its reading.
    const bool keepsFormerUnit = unit == pinned && !target.field.accepts(unit);
    if (!keepsFormerUnit && !checkValue(target.field, {number, unit}))
        return Error{ErrorKind::InvalidValue, u"does not fit the unit or the scale of this field"_s};
    m_values.insert(field.key, {number, unit});
    if (!pinned && !m_sensorId.isEmpty())
        pinUnit(target, unit);
    return {};
}

Decoded<CompletedDraft> ReadingBuilder::complete(EntryFields entry) const
{
    entry.trackerId = m_tracker.id;
    entry.values = m_values;
    entry = m_trackers.followMerges(entry);
    const Tracker target = entry.trackerId == m_tracker.id ? m_tracker : m_trackers.forId(entry.trackerId);
    if (const Result<void> fits = checkNoteLength(target, entry); !fits)
        return validationFailed({{u"/note"_s, fits.error().detail}});

    Tracker withFormerUnits = target;
    for (TrackerField &field : withFormerUnits.fields) {
        if (const auto value = entry.value(field.key); value && !field.accepts(value->unit))
            field = {.key = field.key, .unit = value->unit};
    }
    const Result<CheckedEntry> checked = checkEntry(entry, withFormerUnits);
    if (!checked)
        return validationFailed({{u"/values"_s, u"do not fit the fields of this tracker"_s}});

    CompletedDraft completed{checked->fields(), m_newPins};
    // Any other target of a merge is a placeholder for a record that a device has yet to upload.
    const bool isDefinedHere = target.id == m_tracker.id || target.id == defaultTracker().id;
    if (!target.stored.record && isDefinedHere)
        completed.companions.prepend({trackerCollection(), target.id, encodeTracker(target)});
    return completed;
}

/// Prefers the pin in the target of a merge. That pin is missing if the merging device did not know the
/// sensor.
std::optional<QString> ReadingBuilder::pinnedUnit(const FieldLocation &source) const
{
    if (m_sensorId.isEmpty())
        return {};
    for (std::array locations{fieldAfterMerges(m_trackers, source), source};
         auto &[tracker, field] : locations) {
        if (const auto setting = m_context.record(sensorSettingId(tracker.id, field.key, m_sensorId)))
            addStoredSetting(tracker, *setting);
        if (const auto &sensors = tracker.field(field.key)->sensors; sensors.contains(m_sensorId))
            return sensors.value(m_sensorId).unit;
    }
    return {};
}

void ReadingBuilder::pinUnit(FieldLocation location, const QString &unit)
{
    auto &[tracker, field] = location;
    tracker.field(field.key)->sensors.insert(m_sensorId, {m_context.sender, unit});
    const RecordId id = sensorSettingId(tracker.id, field.key, m_sensorId);
    m_newPins.append({trackerSettingCollection(), id, encodeSettings(tracker).value(id)});
}

} // namespace daybook::server
