#pragma once

#include "models/recurring/rule/dueitem.h"
#include "models/tracker/trackerlist.h"

#include <DaybookSync/RecordDetails>

// Text about entries for users. Tables fit the terminalWidth(). See recordformat.h for the lines of scripts.

namespace daybook {

/// Returns seven hexadecimal digits that stand for \p id.
QString shortId(const RecordId &id);
/// Returns true if \p digits are the shortId() of \p id, or a shorter or longer form of it.
bool isAbbreviationOf(const QString &digits, const RecordId &id);

/// Returns the values of \p entry with their units, such as `120/80 mmHg`. Names the fields if the order
/// alone does not identify them, as in `Income €1200.00`.
QString describeValues(const Tracker &tracker, const EntryFields &entry);
/// Returns a phrase such as `72.4 kg in Weight on Fri 2026-05-01 at 07:30`.
QString describeEntry(const EntryFields &entry, const TrackerList &trackers);
/// Works like describeEntry() for any \p record.
QString describeRecord(const Record &record, const TrackerList &trackers);

/// One row of entryTable().
struct EntryRow
{
    QString key; ///< the first cell, such as the shortId()
    EntryFields entry;
    QString remark = {};                             ///< the cell after the time, such as the sync state
    QList<std::pair<QString, QString>> figures = {}; ///< the titles and cells after the values
};

/// Returns \p rows as a table with the given titles for EntryRow::key and EntryRow::remark. If
/// \p isOneTracker is true, the table has no column for the tracker, and if possible one for each field.
QString entryTable(const QList<EntryRow> &rows, const TrackerList &trackers, const QString &keyTitle,
                   const QString &remarkTitle, bool isOneTracker);

/// Returns the filter of `list --show` that selects \p record, or empty text if it has no unsynced change.
QString syncRemark(const Record &record);

/// Returns a table of \p items with the ids of their rules, followed by their similar entries.
QString dueItemTable(const QList<DueItem> &items, const TrackerList &trackers);

/// Lists all data of \p record, one item per line. Includes the values of removed fields.
QString recordDetailsText(const Record &record, const TrackerList &trackers);

} // namespace daybook
