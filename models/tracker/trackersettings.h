#pragma once

#include "models/tracker/tracker.h"

namespace daybook {

/// The values of the field `kind` of trackerSettingCollection().
namespace settingkind {
inline constexpr QLatin1StringView target("target");
inline constexpr QLatin1StringView tariff("tariff");
inline constexpr QLatin1StringView skippedDay("skip");
inline constexpr QLatin1StringView recurrence("recurrence");
inline constexpr QLatin1StringView deletion("deletion");
} // namespace settingkind

/// Returns the changes that turn the stored targets \p history into the target of \p field from \p start.
QList<RecordChange> targetChanges(const Tracker &tracker, const TrackerField &field,
                                  const QList<Target> &history, QDate start);

} // namespace daybook
