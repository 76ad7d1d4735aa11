#pragma once

#include "ui/presentation/trackerrecordtext.h"

// These functions describe entries, and also the records of trackers and settings. The TrackerList provides
// the names and units for entries.

namespace daybook {

/// Returns false for all other collections, such as trackers and settings.
bool holdsEntries(const Collection &collection);
/// Returns the names of the trackers that the user can choose for an entry. Omits archived trackers.
QStringList activeTrackerNames(const TrackerList &trackers);

/// Returns the display text of \p value, or a dash if it is absent.
QString fieldText(const FieldValue &value, const QLocale &locale);
/// Returns the title of the field \p name. It is empty if the recordFieldText() of another field in the same
/// merge group includes this field.
QString recordFieldTitle(const Collection &collection, const QString &name);
/// Returns the display text of the field \p name, which can have several lines, or a dash if it is absent.
QString recordFieldText(const Collection &collection, const Fields &fields, const QString &name,
                        const TrackerList &trackers, const QLocale &locale);

/// Names the record of a tracker, setting or rule, for example "Tracker “Weight”".
QString recordTitle(const Record &record, const TrackerList &trackers);
/// Returns the tracker and values of an entry, for example "Weight: 72.4 kg", or the title of another record.
QString headlineText(const Collection &collection, const Fields &fields, const TrackerList &trackers,
                     const QLocale &locale);
/// Returns the date and time of an entry, or an empty string for another record.
QString recordedAtText(const Collection &collection, const Fields &fields, const QLocale &locale);
/// Returns a line such as "Label: fasting" for each field that has a value. Omits the time and the contents
/// of the headline.
QStringList detailLines(const Collection &collection, const Fields &fields, const TrackerList &trackers,
                        const QLocale &locale);
/// Returns the headline, the time and the detailLines() on separate lines.
QString recordText(const Collection &collection, const Fields &fields, const TrackerList &trackers,
                   const QLocale &locale);

} // namespace daybook
