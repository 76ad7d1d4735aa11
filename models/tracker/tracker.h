#pragma once

#include "models/entry/entry.h"
#include "models/tracker/trackerfield.h"

#include <QTime>

namespace daybook {

constexpr int maximumTrackerFields = 16; ///< not counting hidden fields
/// Length limits in Unicode code points.
constexpr int maximumTrackerNameCodePoints = 64; ///< also applies to the names of fields
constexpr int maximumUnitCodePoints = 16;

/// Values of Error::code.
inline constexpr QLatin1StringView duplicateTrackerName{"DUPLICATE_TRACKER_NAME"};
inline constexpr QLatin1StringView incompatibleTrackers{"INCOMPATIBLE_TRACKERS"};

/// Return the descriptors of the collections `trackers` and `targets`. See trackers.md.
const Collection &trackerCollection();
const Collection &targetCollection();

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
    /// The category of the entries. It never changes, and is empty for entries without a category.
    QString key = {};
    QString name = {};
    QString color = {};                          ///< `#rrggbb`
    TrackerKind kind = TrackerKind::Measurement; ///< the default for the fields; see aggregationOf()
    /// Includes hidden fields. The first field is the primary field, which owns EntryFields::value.
    QList<TrackerField> fields = {};
    PeriodUnit targetPeriod = PeriodUnit::Day; ///< Day, Week or Month
    std::optional<Quantity> defaultValue = {}; ///< the primary value of a one-click entry
    std::optional<Reminder> reminder = {};
    bool isArchived = false;
    bool isHidden = false; ///< merged or deleted; see isListed()
    /// The key of the tracker into which this hidden tracker was merged. See TrackerMapping::recorded().
    std::optional<QString> mergedInto = {};
    QMap<QString, QString> mergedFields = {}; ///< the keys of the fields in `mergedInto`, by their keys here
    QStringList distinctFrom = {};            ///< the keys of namesakes that the user does not want to merge

    std::optional<Record> record = {}; ///< the stored state with its sync status; the merge base for an edit
    std::optional<Instant> latestEntryAt = {}; ///< empty if the tracker has no entries
    /// Distinguishes listed trackers with the same name in title(). It is never stored, and is 0 for the
    /// first.
    int namesakeNumber = 0;

    /// Returns the tracker that applies to \p trackerKey while it has no record.
    static Tracker forKey(const QString &trackerKey);
    /// Converts \p fields of trackerCollection(). Fails with InvalidArgument and names the problem if they
    /// are invalid. Ignores the options of fields that it does not understand.
    static Result<Tracker> from(const Fields &fields);
    /// Adds the target that \p stored, a record of targetCollection(), describes. Ignores invalid records.
    void addTarget(const Fields &stored);
    /// Returns the fields of `record` with the changes of this tracker, except for changes of targets.
    Fields toFields() const;
    /// Returns the changes for RecordStore::apply() that store this tracker. The first is for its own record.
    ///
    /// A changed target applies from \p targetStart, or for all time if that is null.
    QList<RecordChange> toChanges(QDate targetStart = {}) const;
    /// Returns the changes that store each TrackerField::targetHistory. \p stored is this tracker with the
    /// targets that are stored now, or null if it has none beyond those of toFields().
    QList<RecordChange> targetRecords(const Tracker *stored = nullptr) const;
    /// Checks the rules that only a local edit must satisfy. A merge with another device's edit may break
    /// them.
    Result<void> checkEdit() const;

    /// Returns true if \p edited is a rating whose entries belong to a scale of another size.
    bool rescalesRating(const TrackerField &edited) const;

    /// Returns the UUIDv5 of the folded key, which is the same on all devices.
    RecordId id() const;
    /// Returns `name` with its `namesakeNumber`, or a translated placeholder for entries without a category.
    QString title() const;
    /// Returns false for a hidden tracker, unless it has entries. Archived trackers are listed.
    bool isListed() const { return !isHidden || latestEntryAt; }
    /// Returns true if the tracker has entries, or a record that is not hidden.
    bool isInUse() const { return latestEntryAt || (record && !isHidden); }
    QList<TrackerField> visibleFields() const;
    /// Returns the field \p fieldKey, or null. The key can be a TrackerField::replacedMeterKey().
    const TrackerField *field(const QString &fieldKey) const;
    /// Appends \p field with a new key. If the tracker has a record or entries, the key has a random part,
    /// because another device may add a field at the same time.
    void addField(TrackerField field, Random &random = systemRandom());

    /// Returns true if the values of an entry mean something else in \p other: they have another unit or
    /// field.
    bool contradicts(const Tracker &other) const;

    /// Returns how the values of \p field are combined. Unless the field specifies that, check marks are
    /// summed, ratings are averaged, and other fields follow `kind`.
    TrackerKind aggregationOf(const TrackerField &field) const;
    /// Returns the view of this tracker that statistics need: its `kind` applies to all visible fields.
    ///
    /// The view starts with the field \p fieldKey, or with the first visible field if the key is not visible.
    /// It hides the earlier fields and those with another aggregation. Never save a view.
    Tracker focusedOn(const QString &fieldKey = {}) const;
    /// Returns the key of the first visible field of each aggregation. Their views cover all visible fields.
    QStringList leadingFieldKeys() const;

    /// Returns the value of the field \p fieldKey in \p entry as it was typed; see field().
    std::optional<Quantity> valueOf(const EntryFields &entry, const QString &fieldKey) const;
    /// Sets or removes the value of the field \p fieldKey in \p entry. Fails like TrackerField::toStored().
    ///
    /// The entry gets the number in the stored unit, and also the typed number if its unit differs.
    Result<void> setValue(EntryFields &entry, const QString &fieldKey,
                          const std::optional<Quantity> &value) const;
    /// Returns the values of \p entry that belong to no field, such as to a field that has not arrived yet.
    EntryValues undefinedValues(const EntryFields &entry) const;

    bool operator==(const Tracker &) const = default;
};

/// Returns true if \p conflict is between two trackers that devices have created independently under one key,
/// as version 1.0 does for equal names.
bool canSeparate(const RecordConflict &conflict);

/// Separates the random part of the key of a tracker or a field from its readable part.
inline constexpr QChar randomKeySeparator = u'~';
/// In a key of EntryFields::values, separates the key of a field from the unit of a typed number.
inline constexpr QChar typedUnitSeparator = u'@';

/// Returns \p readablePart, shortened as necessary, followed by 40 random bits.
QString uniqueKey(const QString &readablePart, Random &random);
/// Returns \p text followed by the short \p suffix. Shortens \p text so that the result is a valid key or
/// name.
QString fitTrackerName(const QString &text, const QString &suffix = {});
/// Returns the colors that new trackers get, as `#rrggbb`.
const QStringList &trackerColors();

} // namespace daybook
