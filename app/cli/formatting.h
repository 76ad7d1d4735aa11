#pragma once

#include "models/diagnostics/metric.h"
#include "models/entry/signedoutaccount.h"
#include "models/recurring/rule/dueitem.h"
#include "models/tracker/trackerlist.h"

#include <DaybookSync/Credential>
#include <DaybookSync/Fault>
#include <DaybookSync/Operation>
#include <DaybookSync/QueueSummary>
#include <DaybookSync/RecordConflict>
#include <DaybookSync/RecordDetails>
#include <DaybookSync/RecordDifference>

#include <QJsonArray>
#include <QJsonObject>

namespace daybook {

struct TrackerMapping;

// JSON output. Scripts depend on the keys.
QJsonObject toJson(const Record &record, const TrackerList &trackers);
QJsonObject toJson(const Tracker &tracker);
QJsonObject toJson(const DueItem &item, const TrackerList &trackers);
QJsonObject toJson(const AccountSettings &settings);
QJsonObject toJson(const Collection &collection, const Revision &revision);
QJsonObject toJson(const RecordConflict &conflict);
QJsonObject toJson(const Attempt &attempt);
QJsonObject toJson(const Operation &operation, const QList<Attempt> &attempts);
QJsonArray toJson(const QList<InvalidRecord> &records);
QJsonObject toJson(const QueueSummary &summary);
QJsonObject toJson(const QList<Metric> &metrics);
QJsonObject toJson(const FaultHit &hit);
QJsonObject toJson(const Credential &credential);
QJsonObject toJson(const ServerComparison &comparison);

QJsonValue timeOrNull(const std::optional<Instant> &instant);
QJsonValue nonEmptyOrNull(const QString &text);

// Text output. Each result ends with a line feed.
QString toLine(const Record &record, const TrackerList &trackers);
QString toLine(const Collection &collection, const Revision &revision, const TrackerList &trackers);
QString toLine(const FaultHit &hit);
QString toLine(const Credential &credential);
QString toText(const Tracker &tracker);
QString toText(const AccountSettings &settings);
QString toText(const RecordConflict &conflict, const TrackerList &trackers);
QString toText(const ServerComparison &comparison, const TrackerList &trackers);
QString toText(const QList<InvalidRecord> &records); ///< empty if there are no records
QString toText(const Attempt &attempt);
QString toText(const Operation &operation, const QList<Attempt> &attempts);

/// Describes the \p fields of any record on one line, without a line feed.
QString formatFields(const Collection &collection, const Fields &fields, const TrackerList &trackers);
QLatin1StringView revisionReasonName(RevisionReason reason); ///< as in the JSON output
/// Returns the English name of \p day in lowercase. Monday is 1.
QString weekdayName(int day);
/// Returns \p instant in RFC 3339 format, in UTC.
QString formatInstant(Instant instant);
/// Returns "1 entry" or, for example, "2 entries".
QString formatEntryCount(qint64 count);
/// Formats a \p count that includes trackers and settings as well as entries.
QString formatRecordCount(qint64 count);
/// Returns "1 change" or, for example, "2 changes".
QString formatChangeCount(qint64 count);
/// Returns a line that suggests the `adopt` command, or an empty string if there are no local records.
QString adoptionHint(qint64 localEntryCount, qint64 localRecordCount, bool hasReplacedEntries);
/// Returns a line that offers the \p command from removalCommandLine() and names its consequence.
QString removalHint(const QString &command);
/// Describes the entries of a signed-out account, and the commands that give access to them.
QString toText(const SignedOutAccount &summary);

/// Returns a warning for each field whose values \p mapping moves to a removed field.
QStringList removedFieldWarnings(const TrackerMapping &mapping);

} // namespace daybook
