#pragma once

#include "models/checks/checkedentry.h"
#include "models/subjects/subject.h"
#include "models/tracker/trackerlist.h"
#include "models/tracker/trackerrecord.h"

/// Trackers and entries for tests.
namespace daybook::testtrackers {

inline Decimal number(const char *text) { return *Decimal::fromJsonNumber(text); }

inline Quantity quantity(const char *text, const char *unit = "")
{
    return {number(text), QString::fromUtf8(unit)};
}

/// Returns the id of the tracker that simple() returns for \p name.
inline RecordId idOf(const char *name) { return RecordId::derived({}, name); }

/// Returns an unsaved tracker of \p kind with the single field `value`.
inline Tracker simple(const char *name, TrackerKind kind = TrackerKind::Measurement)
{
    Tracker tracker = defaultTracker();
    tracker.id = idOf(name);
    tracker.name = QString::fromUtf8(name);
    tracker.kind = kind;
    return tracker;
}

/// Returns a tracker with the id of `bp`. The field `old` is hidden.
inline Tracker bloodPressure()
{
    using namespace Qt::StringLiterals;
    Tracker tracker = simple("bp");
    tracker.name = u"Blood Pressure"_s;
    tracker.fields = {{.key = u"systolic"_s,
                       .name = u"Systolic"_s,
                       .unit = u"mmHg"_s,
                       .minimum = quantity("90", "mmHg"),
                       .maximum = quantity("135", "mmHg")},
                      {.key = u"diastolic"_s, .name = u"Diastolic"_s, .unit = u"mmHg"_s},
                      {.key = u"old"_s, .name = u"Oxygen"_s, .isHidden = true},
                      {.key = u"pulse"_s, .name = u"Pulse"_s, .unit = u"bpm"_s}};
    return tracker;
}

/// Returns the tracker of a template, or one of these shapes that version 2.0 had: `expenses` without income,
/// and `bmi` without a height.
inline Tracker predefined(const QString &id, const QLocale &locale)
{
    using namespace Qt::StringLiterals;
    if (id == u"expenses") {
        Tracker tracker = templateTracker(u"money"_s, locale).value();
        tracker.name = u"Expenses"_s;
        tracker.fields.removeLast();
        return tracker;
    }
    if (id != u"bmi")
        return templateTracker(id, locale).value();
    Tracker tracker = templateTracker(u"weight"_s, locale).value();
    tracker.calculatedFields = {{u"height"_s, u"Height"_s, u"m"_s},
                                {u"bmi"_s, u"BMI"_s, {}, 1, u"{weight@kg} / {height@m}^2"_s}};
    return tracker;
}

/// Returns an entry of \p tracker that has \p numbers in the display units of its visible fields. A null
/// pointer skips a field.
inline EntryFields entryOf(const Tracker &tracker, const EntryTime &time, const QList<const char *> &numbers)
{
    EntryFields entry{tracker.id, time};
    const QList<TrackerField> fields = tracker.visibleFields();
    for (qsizetype i = 0; i < numbers.size(); ++i) {
        if (numbers[i])
            entry.setValue(fields.at(i).key,
                           *fields.at(i).normalized(fields.at(i).displayed(number(numbers[i]))));
    }
    return entry;
}

/// Returns \p entry unchanged, in the form that EntryStore accepts. It must be a valid record.
inline CheckedEntry checked(const EntryFields &entry)
{
    return *checkEntry(entry, Tracker::placeholder(entry.trackerId), {}, entry);
}

inline TrackerList listOf(const QList<Tracker> &trackers)
{
    QList<Record> records;
    for (const Tracker &tracker : trackers)
        records += encodeTrackerRecords(tracker);
    return TrackerList(records);
}

} // namespace daybook::testtrackers
