#pragma once

#include "models/tracker/tracker.h"

// Recognizes an entry in its imported copy, which has another id. See "Copies" in import.md.

namespace daybook {

/// Returns true if \p entry comes from a row of a file, and belongs to no rule and no other row.
bool canBeCopy(const Entry &entry);

/// Describes the entries of two trackers by the content that survives an export for spreadsheets.
class EntryContent
{
public:
    /// Compares values as the fields of \p first show them, because an export rounds them likewise.
    EntryContent(const Tracker &first, const Tracker &second);

    /// Returns the same text for equal entries. \p tracker is one of the two trackers.
    QString keyOf(const Tracker &tracker, const EntryFields &entry) const;

private:
    QString valueText(const TrackerField &field, const Quantity &value) const;

    QList<TrackerField> m_shownFields;
    bool m_comparesNames;
};

/// Returns the imported \p entries that equal one that was not imported. All belong to \p tracker.
QList<RecordId> findCopiesWithin(const Tracker &tracker, const QList<Entry> &entries);

} // namespace daybook
