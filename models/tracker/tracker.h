#pragma once

#include "models/entry/entry.h"
#include "models/tracker/calendar.h"

#include <QTime>

namespace daybook {

constexpr int maximumTrackerFields = 16; ///< not counting hidden fields
/// Length limits in Unicode code points.
constexpr int maximumTrackerNameCodePoints = 64; ///< also applies to the names of fields
constexpr int maximumUnitCodePoints = 16;

/// Values of Error::code.
inline constexpr QLatin1StringView duplicateTrackerName{"DUPLICATE_TRACKER_NAME"};
inline constexpr QLatin1StringView incompatibleTrackers{"INCOMPATIBLE_TRACKERS"};

/// Returns the descriptor of the collection `trackers`.
const Collection &trackerCollection();

enum class TrackerKind {
    Measurement, ///< values are averaged, and a day without entries is unknown
    Amount,      ///< values are summed, and a day without entries is 0
    Meter,       ///< the differences between readings are summed
};

/// Returns `measurement`, `amount` or `meter`, as used in records and on the command line.
QString trackerKindName(TrackerKind kind);
std::optional<TrackerKind> trackerKindFromName(const QString &name);

/// Describes one value of a tracker's entries.
struct TrackerField
{
    QString key; ///< never changes and is never reused; see Tracker::addField()
    QString name = {};
    QString unit = {};
    /// The minimum number of fraction digits to display, from 0 to 3. If empty, trailing zeros are omitted.
    std::optional<int> decimals = {};
    bool isDuration = false; ///< the value is in hours, and is displayed and summed in whole minutes
    /// The inclusive target range. It applies to each value of a measurement, and to the total of each
    /// Tracker::targetPeriod otherwise.
    std::optional<Decimal> minimum = {};
    std::optional<Decimal> maximum = {};
    bool isHidden = false; ///< the user has removed the field; entries keep their values

    bool hasTarget() const { return minimum || maximum; }
    /// Returns -1 if \p value is below the target range, 1 if it is above, and 0 otherwise.
    int compareWithTarget(Decimal value) const;
    /// Returns the key in EntryFields::values for the last reading of a replaced meter. The field's ordinary
    /// value in that entry is the first reading of the new meter.
    QString replacedMeterKey() const { return key + QLatin1StringView(":replaced"); }

    bool operator==(const TrackerField &) const = default;
};

/// The time at which the user wants to be reminded if the day has no entry yet.
struct Reminder
{
    QTime time;          ///< on the device's clock, in whole minutes
    int weekdays = 0x7f; ///< bit 0 is Monday, and bit 6 is Sunday; at least one bit is set

    bool includes(QDate day) const { return (weekdays >> (day.dayOfWeek() - 1) & 1) != 0; }

    bool operator==(const Reminder &) const = default;
};

/// Describes the entries of one category.
///
/// A category without a record is a measurement with one field; see Tracker::forKey(). Tracker records
/// are hidden instead of deleted.
struct Tracker
{
    QString key =
        {}; ///< the category of the entries; never changes, and is empty for entries without a category
    QString name = {};
    QString color = {}; ///< `#rrggbb`
    TrackerKind kind = TrackerKind::Measurement;
    /// Includes hidden fields. The first field is the primary field, which is required and never hidden.
    QList<TrackerField> fields = {};
    PeriodUnit targetPeriod = PeriodUnit::Day; ///< Day, Week or Month
    std::optional<Decimal> defaultValue = {};  ///< the primary value of a one-click entry
    std::optional<Reminder> reminder = {};
    bool isArchived = false;
    bool isHidden = false; ///< merged or deleted; see isListed()

    std::optional<Record> record = {}; ///< the stored state with its sync status; the merge base for an edit
    std::optional<Instant> latestEntryAt = {}; ///< empty if the tracker has no entries

    /// Returns the tracker that applies to \p trackerKey while it has no record.
    static Tracker forKey(const QString &trackerKey);
    /// Converts \p fields of trackerCollection(). Fails with InvalidArgument and names the problem if they
    /// are invalid.
    static Result<Tracker> from(const Fields &fields);
    Fields toFields() const;
    /// Returns the change for RecordStore::apply() that stores this tracker.
    RecordChange toChange() const;

    /// Returns the UUIDv5 of the folded key, which is the same on all devices.
    RecordId id() const;
    /// Returns `name`, or a translated placeholder for entries without a category.
    QString title() const;
    /// Returns false for a hidden tracker, unless it has entries. Archived trackers are listed.
    bool isListed() const { return !isHidden || latestEntryAt; }
    QList<TrackerField> visibleFields() const; ///< the primary field first
    /// Appends \p field with a new key that is derived from its name.
    void addField(TrackerField field);

    /// Returns the value of the field \p fieldKey in \p entry. The key can be a
    /// TrackerField::replacedMeterKey().
    std::optional<Decimal> valueOf(const EntryFields &entry, const QString &fieldKey) const;
    /// Sets or removes the value of the field \p fieldKey in \p entry. The primary value cannot be removed.
    void setValue(EntryFields &entry, const QString &fieldKey, std::optional<Decimal> value) const;

    /// Returns true if both trackers have the same kind, and each visible field has the unit of the visible
    /// field at its position in \p target. A field without a unit matches any unit, and a tracker without a
    /// record any kind.
    bool canMergeInto(const Tracker &target) const;
    /// Returns true if \p other has the same kind, and visible fields with the same keys and units.
    bool hasSameStructure(const Tracker &other) const;
    /// Moves \p entry from \p source to this tracker. Values are assigned to the visible fields by position.
    /// No value is dropped.
    void adopt(EntryFields &entry, const Tracker &source) const;

    bool operator==(const Tracker &) const = default;
};

/// Returns the colors that new trackers get, as `#rrggbb`.
const QStringList &trackerColors();

} // namespace daybook
