#pragma once

#include "models/tracker/tracker.h"

namespace daybook {

/// A predefined tracker. Only habits have a target, because Daybook gives no medical advice. See
/// trackersetup.h for the questions that complete the definition.
struct TrackerTemplate
{
    QString id;          ///< untranslated, such as `blood-pressure`
    QString group;       ///< the translated heading under which the template is listed
    QString description; ///< one translated line
    Tracker tracker;     ///< has translated names and no id; see newTracker()
};

/// Returns the templates by group. The currency and the units follow \p locale.
QList<TrackerTemplate> trackerTemplates(const QLocale &locale = {});
/// Returns the tracker of the template \p id, or no value if there is no such template.
std::optional<Tracker> templateTracker(const QString &id, const QLocale &locale = {});

/// Returns the translated labels that the entry form offers as buttons, such as Fasting for glucose.
QStringList suggestedLabels(const Tracker &tracker);
/// Returns true if \p label is the \p suggested label in any language of the interface, ignoring case.
bool matchesSuggestedLabel(const QString &label, const QString &suggested);
/// Returns the first of \p usedLabels that matches \p suggested, or else \p suggested. Devices with different
/// languages then store the same label, so that its entries have one mean.
QString labelToStore(const QString &suggested, const QStringList &usedLabels);

/// The units of a car.
struct FuelEconomyUnits
{
    QString economy;
    QString distance;
    QString fuel;
    QString formula; ///< of the economy
};
const QList<FuelEconomyUnits> &fuelEconomyUnits();
/// Gives the Subject::Car \p car the display units \p units, and the formula for its fuel economy.
void setFuelEconomyUnits(Tracker &car, const FuelEconomyUnits &units);

} // namespace daybook
