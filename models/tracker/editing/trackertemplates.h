#pragma once

#include "models/tracker/tracker.h"

namespace daybook {

/// A predefined tracker. Templates have no targets, except for the habit, because Daybook gives no medical
/// advice.
struct TrackerTemplate
{
    /// Untranslated: `weight`, `blood-pressure`, `glucose-mmol`, `glucose-mg`, `expenses`, `electricity`,
    /// `gas`, `water`, `sleep`, `habit`, `budget`, `bmi`, `fuel`, `mood`, `medication`, `journal` or
    /// `custom`.
    QString id;
    QString description; ///< one translated line
    Tracker tracker;     ///< has translated names and no id; see newTracker()
};

/// Returns the templates in the order of their ids above. The currency and the unit of weight follow
/// \p locale.
QList<TrackerTemplate> trackerTemplates(const QLocale &locale = {});

} // namespace daybook
