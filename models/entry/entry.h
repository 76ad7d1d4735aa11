#pragma once

#include <DaybookSync/Record>

#include <QString>

#include <optional>

namespace daybook {

class RecordSource;

/// Length limits in Unicode code points.
constexpr int maxTrackerKeyCodePoints = 64;
constexpr int maximumNoteCodePoints = 2000;
constexpr int maximumLabelCodePoints = 64;

/// Returns \p trackerKey in NFC and case-folded. Categories with the same result belong to one tracker.
QString foldTrackerKey(const QString &trackerKey);

/// Returns the day to which an entry belongs: the date on its own clock, less \p dayStartHour (0 to 23)
/// hours.
QDate entryDay(const OffsetDateTime &recordedAt, int dayStartHour);

/// Returns the time of an entry that has only the date \p day. \p utcOffset is the local one on that day.
///
/// The time is 23:59:59.998, so that entryDay() returns \p day for every day start hour, in version 1.0 too.
/// The last millisecond is avoided, because other programs use it for the end of a day.
OffsetDateTime dateWithoutTime(QDate day, std::chrono::minutes utcOffset);
OffsetDateTime dateWithoutTime(QDate day); ///< uses the offset of the system time zone
/// Returns false if \p recordedAt is a dateWithoutTime().
bool hasTimeOfDay(const OffsetDateTime &recordedAt);

/// Returns the descriptor of the collection `entries`.
const Collection &entryCollection();

/// The values of an entry other than EntryFields::value, by TrackerField::key.
using EntryValues = QMap<QString, Decimal>;

/// Converts the JSON object in the field `values`. Fails with InvalidValue if a member is not a Decimal.
Result<EntryValues> decodeEntryValues(const QByteArray &json);

/// The editable fields of an entry. It needs a value or a note. See Tracker::valueOf().
struct EntryFields
{
    std::optional<Decimal> value; ///< belongs to the primary field of the tracker, and is in its stored unit
    OffsetDateTime recordedAt;
    QString trackerKey;      ///< the key of the tracker, in any case
    QString note;            ///< may contain line breaks
    QString label = {};      ///< distinguishes entries of one tracker, such as "fasting"
    EntryValues values = {}; ///< merged as a unit with `value` and `trackerKey`

    /// Converts \p fields, ignoring those that entryCollection() does not describe.
    static EntryFields from(const Fields &fields);
    /// Converts to the form that the sync library uses. The conversion is implicit because it is lossless.
    operator Fields() const;

    bool operator==(const EntryFields &) const = default;
};

/// A Record of entryCollection() with typed fields.
struct Entry
{
    RecordId id;
    EntryFields fields;
    bool deleted = false;
    std::optional<ServerState> server; ///< empty until the server has acknowledged the entry
    SyncStatus sync;

    static Entry from(const Record &record);
    Record toRecord() const;

    bool operator==(const Entry &) const = default;
};

/// Returns the entries \p ids in the same order, including pending deletions. Skips unknown ids.
Result<QList<Entry>> readEntries(const RecordSource &source, const QList<RecordId> &ids);

} // namespace daybook
