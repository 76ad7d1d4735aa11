#pragma once

#include "app/server/trackers/entrydraft.h"

namespace daybook::server {

/// Builds an entry from the numbers of a sensor or a script, which may lack units.
///
/// The first reading of a sensor pins its unit in TrackerField::sensors. The errors do not describe the
/// tracker, because an add-only token must not read it.
class ReadingBuilder
{
public:
    /// \p tracker is the tracker that the request names; it may be new or merged. \p sensorId is empty for a
    /// script, which has no pinned units. \p context must outlive the builder.
    ReadingBuilder(const DraftContext &context, TrackerList trackers, Tracker tracker, QString sensorId);

    /// Returns the field for a number without a name. A sensor stays with a field that is removed later.
    TrackerField firstField() const;
    /// Adds \p number to \p field. \p namedUnit is empty for a bare number. Fails with InvalidValue if the
    /// unit is ambiguous, if the value does not fit, or if the field has a value already.
    Result<void> add(const TrackerField &field, Decimal number, const QString &namedUnit);
    /// Returns \p entry with the added values after all merges. The companions are the new pins, and the
    /// tracker if it has no record.
    Decoded<CompletedDraft> complete(EntryFields entry) const;

private:
    std::optional<QString> pinnedUnit(const FieldLocation &source) const;
    void pinUnit(FieldLocation location, const QString &unit);

    const DraftContext &m_context;
    const TrackerList m_trackers;
    const Tracker m_tracker;
    const QString m_sensorId;
    EntryValues m_values; ///< by the keys of m_tracker
    QList<Record> m_newPins;
};

} // namespace daybook::server
