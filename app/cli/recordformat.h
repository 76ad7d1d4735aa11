#pragma once

#include "models/recurring/rule/dueitem.h"
#include "models/tracker/trackerlist.h"

#include <DaybookSync/RecordConflict>
#include <DaybookSync/RecordDetails>
#include <DaybookSync/RecordDifference>

#include <QJsonArray>
#include <QJsonObject>

// Formats the records of all collections, and the differences between their versions.

namespace daybook {

// JSON output. Scripts depend on the keys.
QJsonObject toJson(const Record &record, const TrackerList &trackers);
QJsonObject toJson(const DueItem &item, const TrackerList &trackers);
QJsonObject toJson(const Collection &collection, const Revision &revision);
QJsonObject toJson(const RecordConflict &conflict);
QJsonObject toJson(const ServerComparison &comparison);
QJsonArray toJson(const QList<InvalidRecord> &records);

// Text output. Each result ends with a line feed.
QString toLine(const Record &record, const TrackerList &trackers);
QString toLine(const Collection &collection, const Revision &revision, const TrackerList &trackers);
QString toText(const RecordConflict &conflict, const TrackerList &trackers);
QString toText(const ServerComparison &comparison, const TrackerList &trackers);
QString toText(const QList<InvalidRecord> &records); ///< empty if there are no records

/// Describes the \p fields of any record on one line, without a line feed.
QString formatFields(const Collection &collection, const Fields &fields, const TrackerList &trackers);
QLatin1StringView revisionReasonName(RevisionReason reason); ///< as in the JSON output

} // namespace daybook
