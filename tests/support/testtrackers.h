#pragma once

#include "models/tracker/trackerlist.h"

/// Trackers for tests of the entry editors and the entry table.
namespace daybook::testtrackers {

inline Decimal number(const char *text) { return *Decimal::fromJsonNumber(text); }

/// Returns a tracker whose name differs from its key `bp`. The field `old` is hidden.
inline Tracker bloodPressure()
{
    using namespace Qt::StringLiterals;
    Tracker tracker = Tracker::forKey(u"bp"_s);
    tracker.name = u"Blood Pressure"_s;
    tracker.fields = {{.key = u"systolic"_s,
                       .name = u"Systolic"_s,
                       .unit = u"mmHg"_s,
                       .minimum = number("90"),
                       .maximum = number("135")},
                      {.key = u"diastolic"_s, .name = u"Diastolic"_s, .unit = u"mmHg"_s},
                      {.key = u"old"_s, .name = u"Oxygen"_s, .isHidden = true},
                      {.key = u"pulse"_s, .name = u"Pulse"_s, .unit = u"bpm"_s}};
    return tracker;
}

/// Returns a tracker of \p kind with the single field `value`.
inline Tracker simple(const char *name, TrackerKind kind = TrackerKind::Measurement)
{
    Tracker tracker = Tracker::forKey(QString::fromUtf8(name));
    tracker.kind = kind;
    return tracker;
}

inline TrackerList listOf(const QList<Tracker> &trackers)
{
    QList<Record> records;
    for (const Tracker &tracker : trackers)
        records += Record{trackerCollection(), tracker.id(), tracker.toFields()};
    return {records, {}};
}

} // namespace daybook::testtrackers
