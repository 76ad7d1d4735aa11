#pragma once

#include "models/calendar/reminder.h"
#include "models/entry/entry.h"
#include "models/recurring/rule/recurrence.h"
#include "models/tracker/storedtracker.h"
#include "models/tracker/trackerfield.h"

#include <DaybookSync/Random>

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

/// The value of a constant, such as a height, from a certain day.
struct ConstantValue
{
    QDate from = {};      ///< null for the value that applies from the beginning
    Rational number = {}; ///< with up to six fraction digits
    QString unit = {};

    bool operator==(const ConstantValue &) const = default;
};

/// A value that is computed from other fields of an entry, and is never stored. See Calculator.
struct CalculatedField
{
    QString key; ///< unique among all fields of the tracker
    QString name = {};
    QString unit = {};
    int decimals = 2;                    ///< from 0 to 3
    QString formula = {};                ///< see Calculator::setFormula(); empty for a constant
    QList<ConstantValue> constants = {}; ///< oldest first; the first also applies to earlier days

    /// Returns true for a field that is only an input for formulas, and is not displayed.
    bool isConstant() const { return formula.isEmpty(); }
    TrackerField toField() const { return {.key = key, .name = name, .unit = unit, .decimals = decimals}; }

    bool operator==(const CalculatedField &) const = default;
};

/// A stored setting that only the subject of its tracker understands.
struct SubjectSetting
{
    QString kind;
    QDate from = {};
    QString key = {}; ///< distinguishes the settings of one day; the settings without a key form a history
    Fields value = {};

    bool isSameSetting(const SubjectSetting &other) const
    {
        return kind == other.kind && from == other.from && key == other.key;
    }

    bool operator==(const SubjectSetting &) const = default;
};

/// The stage in the life of a tracker. Its record is never deleted, because entries can still arrive.
enum class TrackerState { Active, Archived, Deleted, Merged };

/// Returns `active`, `archived`, `deleted` or `merged`, as used in records and on the command line.
QString trackerStateName(TrackerState state);
std::optional<TrackerState> trackerStateFromName(const QString &name);

/// Describes the entries that name its id, and has their settings and rules.
///
/// A tracker is a value. To edit it, change a copy and pass the copy to EntryStore::saveTracker().
/// trackerrecord.h converts it from and to records, and TrackerView prepares it for statistics.
struct Tracker
{
    RecordId id = {}; ///< an older tracker has a lower id; see newTracker()
    QString name = {};
    QString color = {};                          ///< `#rrggbb`
    TrackerKind kind = TrackerKind::Measurement; ///< the default for the fields; see aggregationOf()
    /// Includes hidden fields. Never empty in a stored tracker.
    QList<TrackerField> fields = {};
    PeriodUnit targetPeriod = PeriodUnit::Day; ///< Day, Week or Month
    std::optional<Quantity> defaultValue = {}; ///< of the first field, for a one-click entry
    std::optional<Reminder> reminder = {};
    Schedule targetDays = {}; ///< the current Target::days
    int monthStartDay = 1;    ///< see Calendar::withMonthStart()
    QList<CalculatedField> calculatedFields = {};
    QSet<QDate> skippedDays = {}; ///< see isExcused()
    QList<Recurrence> recurrences = {};
    QString group = {};           ///< the heading under which the tracker is listed; can be empty
    QString position = {};        ///< see TrackerList::ordered()
    QString person = {};          ///< the name on reports
    QString declaredSubject = {}; ///< the name of the subject of the template; can be empty
    bool isSetupPending = false;  ///< the user has neither answered nor skipped the questions of the template
    QDate startDay = {};          ///< the first day of the history, if it needs no entry
    TrackerState state = TrackerState::Active; ///< see setState()
    QDate inactiveSince = {}; ///< the day on which the tracker stopped being active, if it is known
    RecordId mergedInto = {}; ///< null unless the state is Merged; see TrackerMapping::recorded()
    QMap<QString, QString> mergedFields = {}; ///< the keys of the fields in `mergedInto`, by their keys here
    Fields mergedProperties = {};             ///< the movableProperties() that the merge has copied
    QList<RecordId> distinctFrom = {};        ///< the namesakes that the user does not want to merge
    QList<SubjectSetting> subjectSettings = {}; ///< in no particular order
    /// Set by a subject that derives `reminder` and `defaultValue` from its settings, so that it can detect
    /// other edits of both. Daybook 3.0 drops it when it changes the reminder.
    QString reminderMark = {};

    StoredTracker stored = {}; ///< the merge bases for an edit of the other members

    /// Returns the tracker for the entries of \p id while its record has not arrived. It has a field for each
    /// of \p values.
    static Tracker placeholder(const RecordId &id, const EntryValues &values = {});

    void setSubjectSetting(const SubjectSetting &setting); ///< adds \p setting, or replaces its value

    /// Sets `state`. The rules of a tracker that becomes active skip the days on which it was not.
    void setState(TrackerState newState, QDate today);
    bool isActive() const { return state == TrackerState::Active; }
    bool isArchived() const { return state == TrackerState::Archived; }
    bool isMerged() const { return state == TrackerState::Merged; }
    bool isRemoved() const { return state == TrackerState::Deleted || isMerged(); }
    /// Returns true if the tracker is archived, or deleted and without entries. Nothing is expected of it
    /// then.
    bool isSuspended() const { return isArchived() || (state == TrackerState::Deleted && !isInUse()); }

    QString title() const; ///< `name` with its StoredTracker::namesakeNumber
    /// Returns true if the tracker has entries, or a record and is not removed.
    bool isInUse() const { return stored.latestEntryAt || (stored.record && !isRemoved()); }
    /// Returns the name of \p field, with a number as in `Fat (2)` if an earlier visible field has that name.
    QString uniqueNameOf(const TrackerField &field) const;
    /// Returns two visible fields with the same name, as two devices can add them; see
    /// BulkEditor::combineFields().
    std::optional<std::pair<TrackerField, TrackerField>> namesakeFields() const;
    /// Makes each TrackerField::targetHistory the source of the current targets. Call it after changing one.
    void applyTargetHistories();
    QList<TrackerField> visibleFields() const;
    /// Returns the field \p fieldKey, or null.
    const TrackerField *field(const QString &fieldKey) const;
    TrackerField *field(const QString &fieldKey);
    const CalculatedField *calculatedField(const QString &fieldKey) const; ///< null if there is none
    /// Returns the calculated fields that are not constant.
    QList<CalculatedField> shownCalculatedFields() const;
    /// Returns the first visible field that adds up money and is no income, or null.
    const TrackerField *spendingField() const;
    bool hasIncome() const; ///< true if a visible field is income

    /// Returns true if missing the target on \p day has no effect, because the day is skipped or not
    /// scheduled.
    bool isExcused(QDate day) const;

    /// Appends \p field with a new key. If the tracker has a record or entries, the key has a random part,
    /// because another device may add a field at the same time.
    void addField(TrackerField field, Random &random = systemRandom());

    /// Returns how the values of \p field are combined. Unless the field specifies that, check marks are
    /// summed, ratings are averaged, and other fields follow `kind`.
    TrackerKind aggregationOf(const TrackerField &field) const;

    /// Returns the occurrence of \p entry if its rule is one of `recurrences`. Otherwise the entry is like a
    /// typed one, because it was moved here or a merge has dropped its rule.
    std::optional<Occurrence> ownOccurrence(const EntryFields &entry) const;
    /// Returns the values of \p entry that belong to no field, such as to a field that has not arrived yet.
    EntryValues undefinedValues(const EntryFields &entry) const;

    bool operator==(const Tracker &) const = default;
};

/// Returns the built-in definition of the tracker for entries whose request names none. It has the same id in
/// all accounts, and the field `value` without a unit. It applies until a user edits it.
const Tracker &defaultTracker();

/// Separates the random part of the key of a field from its readable part.
inline constexpr QChar randomKeySeparator = u'~';

/// Returns \p readablePart, shortened as necessary, followed by 40 random bits.
QString uniqueKey(const QString &readablePart, Random &random);
/// Returns \p text followed by the short \p suffix. Shortens \p text so that the result is a valid key or
/// name.
QString fitTrackerName(const QString &text, const QString &suffix = {});
/// Returns the colors that new trackers get, as `#rrggbb`.
const QStringList &trackerColors();

} // namespace daybook
