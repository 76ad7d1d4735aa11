#pragma once

#include "models/entry/entrytime.h"
#include "models/entry/quantity.h"

#include <DaybookSync/Record>

#include <QString>

#include <optional>

namespace daybook {

class RecordSource;

/// Length limits in Unicode code points.
constexpr int maximumNoteCodePoints = 2000;
constexpr int maximumJournalCodePoints = 50'000; ///< see noteLimit()
constexpr int maximumLabelCodePoints = 64;
constexpr int maximumPayeeCodePoints = 200;

/// Returns the descriptor of the collection `entries`. See trackers.md.
const Collection &entryCollection();

/// The key in EntryFields::values of money that moves between the user's own accounts: positive if it is
/// sent, and negative if it is received. No field has this key, so no figure counts it, also in Daybook 3.0.
inline constexpr QLatin1StringView transferKey("transfer~own");

/// The parts of a split payment, by label. They are in its currency, and positive like Payment::amount.
using PaymentParts = QMap<QString, Decimal>;
PaymentParts decodeParts(const FieldValue &stored); ///< decodes the field `parts` of entryCollection()

/// One period of a Recurrence.
struct Occurrence
{
    RecordId ruleId;
    QString period; ///< in ISO 8601: a month such as `2027-01`, a week such as `2027-W01`, or a day

    /// Returns the id of the entry that is added for this period. It is the same on all devices.
    RecordId entryId() const;

    bool operator==(const Occurrence &) const = default;
};

/// The editable fields of an entry. It needs a value or a note.
struct EntryFields
{
    RecordId trackerId = {};
    EntryTime recordedAt = {};
    EntryValues values = {}; ///< merged as a unit with `trackerId` and `replacedReadings`
    QString note = {};       ///< may contain line breaks
    QString label = {};      ///< distinguishes entries of one tracker, such as "fasting"
    /// The last readings of replaced meters. `values` then has the first readings of the new meters.
    EntryValues replacedReadings = {};
    std::optional<Occurrence> occurrence = {}; ///< the period of a rule that this entry settles
    RecordId importedRow = {}; ///< the imported row that a user has paired with this entry, or null
    QDate bookingDate = {};    ///< the date of `importedRow`, by which another kind of file finds the entry
    QString payee = {};        ///< from an imported row, unless it equals the note; see payeeOf()
    PaymentParts parts = {};   ///< if not empty, `label` applies only to the remainder; see sharesOf()
    bool isConfirmed = false;  ///< a user has kept the values although they are unlikely

    std::optional<Quantity> value(const QString &fieldKey) const;
    std::optional<Quantity> replacedReading(const QString &fieldKey) const;
    void setValue(const QString &fieldKey, const std::optional<Quantity> &value); ///< removes an empty value
    void setReplacedReading(const QString &fieldKey, const std::optional<Quantity> &value);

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
    std::optional<ServerState> server = {}; ///< empty until the server has acknowledged the entry
    SyncStatus sync = {};

    /// Returns true if the entry was created from a row of a file, or has been paired with such a row.
    bool hasImportedRow() const;

    static Entry from(const Record &record);
    Record toRecord() const;

    bool operator==(const Entry &) const = default;
};

/// Returns the entries \p ids in the same order, including pending deletions. Skips unknown ids.
Result<QList<Entry>> readEntries(const RecordSource &source, const QList<RecordId> &ids);

} // namespace daybook
