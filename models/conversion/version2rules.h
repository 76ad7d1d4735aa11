#pragma once

#include "models/conversion/version2tracker.h"

namespace daybook {

/// Converts the time of an entry of Daybook 2.0, where the local time 23:59:59.998 marked a date without a
/// time.
EntryTime convertEntryTime(const OffsetDateTime &recordedAt);
/// Reverses convertEntryTime().
OffsetDateTime encodeEntryTime(const EntryTime &time);

/// Converts the rules for recurring entries of Daybook 2.0, and recognizes the entries that they created.
class Version2Rules
{
public:
    /// Returns the id of the record of the rule with \p key.
    static RecordId idOf(const QString &key);

    /// Returns the first day of the period if a rule may have derived \p entryId, or a null date.
    static QDate firstDayOf(const RecordId &entryId);

    /// Makes the occurrences of the rule record \p id with \p key known.
    void addRule(const RecordId &id, const QString &key) { m_keys.insert(id, key); }

    /// Returns the period for which a rule has derived \p entryId, if any.
    std::optional<Occurrence> occurrenceOf(const RecordId &entryId) const;

    /// Converts the rule record \p id of \p tracker, and skips its periods among \p deleted. Returns no value
    /// if the rule is invalid or was removed.
    static std::optional<Recurrence> convert(const RecordId &id, const Fields &record,
                                             const Version2Tracker &tracker,
                                             const QList<Occurrence> &deleted);

private:
    QMap<RecordId, QString> m_keys;
};

} // namespace daybook
