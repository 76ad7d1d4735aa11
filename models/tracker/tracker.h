#pragma once

#include "models/entry/entry.h"
#include "models/tracker/recurrence.h"
#include "models/tracker/trackerfield.h"

#include <QSet>
#include <QTime>

namespace daybook {

constexpr int maximumTrackerFields = 16; ///< not counting hidden fields
constexpr int maximumCalculatedFields = 8;
constexpr int maximumReminderTimes = 12;
/// Length limits in Unicode code points.
constexpr int maximumTrackerNameCodePoints = 64; ///< also applies to the names of fields
constexpr int maximumUnitCodePoints = 16;

/// Values of Error::code.
inline constexpr QLatin1StringView duplicateTrackerName{"DUPLICATE_TRACKER_NAME"};
inline constexpr QLatin1StringView incompatibleTrackers{"INCOMPATIBLE_TRACKERS"};

/// Return the descriptors of the collections `trackers` and `tracker_settings`. See trackers.md.
const Collection &trackerCollection();
const Collection &trackerSettingCollection();

/// The times at which the user wants to be reminded of a tracker.
struct Reminder
{
    QList<QTime> times; ///< at least one, in ascending order; on the device's clock, in whole minutes
    Schedule days = {}; ///< without an interval

    bool operator==(const Reminder &) const = default;
};

/// A value that is computed from other fields of an entry, and is never stored. See Calculator.
struct CalculatedField
{
    QString key; ///< unique among all fields of the tracker
    QString name = {};
    QString unit = {};
    int decimals = 2;     ///< from 0 to 3
    QString formula = {}; ///< the result of parseFormula()

    /// Returns true if the formula refers to no field. Such a field is an input for other formulas, and is
    /// not displayed.
    bool isConstant() const { return !formula.contains(u'{'); }
    TrackerField toField() const { return {.key = key, .name = name, .unit = unit, .decimals = decimals}; }

    bool operator==(const CalculatedField &) const = default;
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
    Schedule targetDays = {}; ///< the current Target::days
    int monthStartDay = 1;    ///< see Calendar::withMonthStart()
    QList<CalculatedField> calculatedFields = {};
    QSet<QDate> skippedDays = {}; ///< see isExcused()
    QList<Recurrence> recurrences = {};
    QString group = {};     ///< the heading under which the tracker is listed; can be empty
    QString position = {};  ///< see TrackerList::ordered()
    QString person = {};    ///< the name on reports
    bool isJournal = false; ///< an entry is mainly its note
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
    /// Adds the target, tariff, skipped day or recurrence in \p stored, a record of
    /// trackerSettingCollection().
    /// Ignores invalid records.
    void addSetting(const Fields &stored);
    /// Returns the fields of `record` with the changes of this tracker, except for its settings.
    Fields toFields() const;
    /// Returns the changes for RecordStore::apply() that store this tracker. The first is for its own record.
    ///
    /// A changed target applies from \p targetStart, or for all time if that is null. For the other settings,
    /// see settingChanges().
    QList<RecordChange> toChanges(QDate targetStart = {}) const;
    /// Returns the changes that store the target histories, tariffs, skipped days and recurrences. \p stored
    /// is this tracker with the settings that are stored now, or null if it has none beyond those of
    /// toFields().
    QList<RecordChange> settingChanges(const Tracker *stored = nullptr) const;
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
    const CalculatedField *calculatedField(const QString &fieldKey) const; ///< null if there is none
    /// Returns the calculated fields that are not constant.
    QList<CalculatedField> shownCalculatedFields() const;
    /// Returns the first visible field that adds up money and is no income, or null.
    const TrackerField *spendingField() const;
    bool hasIncome() const; ///< true if a visible field is income

    /// Returns true if the first visible field is a check mark, or an amount with a goal and a default value.
    bool isHabit() const;
    /// Returns true if missing the target on \p day has no effect, because the day is skipped or not
    /// scheduled.
    bool isExcused(QDate day) const;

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
