#pragma once

#include "models/tracker/tracker.h"

namespace daybook {

/// Returns the descriptor of the collection `tracker_settings`. See trackers.md.
const Collection &trackerSettingCollection();

/// The values of the field `kind` of trackerSettingCollection().
namespace settingkind {
inline constexpr QLatin1StringView target("target");
inline constexpr QLatin1StringView tariff("tariff");
inline constexpr QLatin1StringView skippedDay("skip");
inline constexpr QLatin1StringView goal("goal");
inline constexpr QLatin1StringView constant("constant");
inline constexpr QLatin1StringView sensor("sensor");
} // namespace settingkind

/// Converts \p setting of trackerSettingCollection(), unless it has one of the kinds above.
std::optional<SubjectSetting> toSubjectSetting(const Fields &setting);

/// Returns the id of the record for TrackerField::sensors, so that the server need not read other settings.
RecordId sensorSettingId(const RecordId &trackerId, const QString &fieldKey, const QString &sensorKey);

/// Returns the label whose budget is \p setting, or an empty string. The label is case-folded if the setting
/// has no value.
QString settingLabel(const Fields &setting);

/// Adds \p setting, a record of trackerSettingCollection() or recurrenceCollection(), to \p tracker and to
/// its merge bases. Ignores an invalid record.
void addStoredSetting(Tracker &tracker, const Record &setting);
/// Returns the records of trackerSettingCollection() for \p tracker by id. A changed target applies from
/// \p targetStart, or for all time if that is null.
QMap<RecordId, Fields> encodeSettings(const Tracker &tracker, QDate targetStart = {});
/// Returns true if \p tracker was read with \p goal for the field \p fieldKey.
bool isStoredGoal(const Tracker &tracker, const QString &fieldKey, const Goal &goal);

/// Removes each stored target of \p tracker that starts later than a more recently chosen one. The device
/// that chose the other target would have removed it, but was offline.
void removeReplacedTargets(Tracker &tracker);
/// Works like trackerChanges(), and records \p now in each new current target, for removeReplacedTargets().
QList<RecordChange> timedTrackerChanges(const Tracker &tracker, QDate targetStart, Instant now);

/// Returns the part of trackerChanges() that stores settings and rules.
QList<RecordChange> settingChanges(const Tracker &tracker, QDate targetStart);
/// Returns the changes that mark the settings of \p source as copied by a merge. A merged tracker ignores
/// such settings, so its other settings have arrived after the merge.
QList<RecordChange> copiedSettingChanges(const Tracker &source);

} // namespace daybook
