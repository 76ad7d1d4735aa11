#pragma once

#include "models/import/parsers/datetimeparser.h"
#include "models/subjects/money/payment.h"

namespace daybook {

/// The part of an entry that a column provides.
enum class ColumnRole {
    Ignored,
    Time,      ///< a date, optionally with the time of day
    TimeOfDay, ///< the time of day or the hour
    Zone,
    Value,     ///< a measurement
    Debit,     ///< outgoing money
    Credit,    ///< incoming money
    Direction, ///< text that gives the amount its sign
    Balance,   ///< is not imported, but verifies the amounts or gives them their sign
    Unit,
    Tracker, ///< the name of the series that the row belongs to
    Note,
    Payee, ///< a part of the note that names the other party of a payment
    Year,
    Month,
    Day,
    Minute,
    Meridiem,             ///< AM or PM
    Id,                   ///< identifies the row in all exports of the source
    Account,              ///< distinguishes equal rows and ids of several accounts
    FirstAdditionalField, ///< this value and the following values stand for additionalEntryFields()
};

/// Returns all roles, including one for each of additionalEntryFields().
const QList<ColumnRole> &allColumnRoles();
/// Returns the name of \p role for the command line and for profiles, such as `time-of-day`.
QString columnRoleName(ColumnRole role);
QString columnRoleTitle(ColumnRole role); ///< translated
std::optional<ColumnRole> columnRoleFromName(const QString &name);
/// Returns the member of additionalEntryFields() that corresponds to \p role, or null.
const Field *additionalFieldOf(ColumnRole role);
/// Returns true if several columns of one entry can have \p role.
bool isRepeatableRole(ColumnRole role);
/// Returns true for the roles whose numbers are imported.
constexpr bool isValueRole(ColumnRole role)
{
    return role >= ColumnRole::Value && role <= ColumnRole::Credit;
}

constexpr bool isNoteRole(ColumnRole role) { return role == ColumnRole::Note || role == ColumnRole::Payee; }

/// Identifies a column in a file that can have several tables. Both indexes start at 0.
struct ColumnIndex
{
    int table = 0;
    int column = 0;
    int part = 0; ///< see ColumnRule::part

    /// Returns the form that users see: `2` for the second column, `3.2` for that of the third table, and
    /// `2/1` for the first number in its cells.
    QString toString() const;

    auto operator<=>(const ColumnIndex &) const = default;
};

/// Describes how the text of a table is parsed.
struct CsvFormat
{
    QByteArray encoding = {}; ///< see isSupportedEncoding()
    std::optional<QChar> separator = {};
    std::optional<QChar> decimalPoint = {}; ///< a point or a comma
    std::optional<DateOrder> dateOrder = {};
    QString timeZone = {};             ///< for times without an offset; see parseTimeZoneName()
    QMap<QString, QString> zones = {}; ///< by ambiguousZoneName()

    /// Returns the zone of a time with \p abbreviation, which can be empty. The result is empty if none is
    /// set.
    QString zoneFor(QStringView abbreviation) const;

    bool operator==(const CsvFormat &) const = default;
};

/// The values of a setting, with their names in profiles and on the command line.
template<typename T>
using NamedValues = QList<std::pair<QString, T>>;

NamedValues<std::optional<QChar>> namedSeparators();
NamedValues<std::optional<QChar>> namedDecimalPoints();
NamedValues<std::optional<DateOrder>> namedDateOrders();
NamedValues<std::optional<TrackerKind>> namedKinds();
NamedValues<ColumnRole> namedRoles();

/// Maps the text of a cell to its number. An empty number means that the cell has no value.
using WordMap = QMap<QString, std::optional<Decimal>>;

/// The user's corrections for one column. See ColumnRule.
struct ColumnChoice
{
    std::optional<ColumnRole> role = {};
    std::optional<QString> unit = {};
    std::optional<TrackerKind> kind = {};
    std::optional<Decimal> scale = {};
    QString tracker = {}; ///< the name of a tracker that receives only this column
    WordMap words = {};
    std::optional<bool> isOpposite = {}; ///< a tick in the column clears the check mark of its field

    bool operator==(const ColumnChoice &) const = default;
};

/// The columns from which the user wants to fill a field.
struct FieldChoice
{
    QString field;                   ///< the name of a field of the destination, or of a new field
    QList<ColumnIndex> columns = {}; ///< of one table; empty if the field gets no values
    bool isSpan = false;             ///< the two columns are the start and the end of a duration

    bool operator==(const FieldChoice &) const = default;
};

/// The user's decisions on one row of the preview. An unset member leaves the decision to the import.
struct RowChoice
{
    std::optional<bool> isLeftOut = {};
    std::optional<bool> isTransfer = {};
    std::optional<QString> label = {}; ///< can be empty

    bool operator==(const RowChoice &) const = default;
};

/// The treatment of a row that resembles an existing entry, but differs from it.
enum class SimilarRows { Update, KeepBoth, Skip };

/// The user's corrections to the profile of a table, and the answers to questions. An object in which only
/// some members are set is a *change*; see apply().
struct ImportOptions
{
    /// The checks that the user can overrule.
    enum Check { Balance = 1, FarValues = 2, OtherTracker = 4, Scale = 8, NoUnit = 16 };

    CsvFormat format = {};
    QMap<ColumnIndex, ColumnChoice> columns = {};
    QList<FieldChoice> fields = {};
    /// If true, all values get the opposite sign, and if false, they keep it. If unset, amounts follow the
    /// TrackerField::spendingSign of their destination.
    std::optional<bool> invertsSigns = {};
    std::optional<bool> textStartsTable = {};    ///< a line that can be a remark or a header is a header
    std::optional<bool> mixesDecimalPoints = {}; ///< see ImportProfile::mixesDecimalPoints
    QString tracker = {};                        ///< the name of the tracker for all entries
    QString templateId = {};              ///< the TrackerTemplate for `tracker`, if that does not exist
    RecordId preferredTrackerId = {};     ///< this tracker receives each series that fits it
    QMap<QString, QString> trackers = {}; ///< names of trackers, by ImportSeries::name
    QStringList tables = {};              ///< names or numbers; if empty, the usual tables are imported
    QStringList skippedTables = {};
    int year = 0;            ///< of the first row, if the dates have none
    int overruledChecks = 0; ///< a combination of Check
    std::optional<SimilarRows> similarRows = {};
    std::optional<bool> confirmsPairs =
        {};                           ///< if false, all rows of ImportReport::pairs are added separately
    QList<qint64> rejectedPairs = {}; ///< exceptions to a confirmation, by ImportPair::number
    /// How money received counts, by words of its description. See "Income" in import.md.
    QMap<QString, PaymentKind> receipts = {};
    std::optional<PaymentKind> otherReceipts = {};
    QStringList transfers = {};                 ///< see ImportProfile::transfers
    std::optional<bool> confirmsTransfers = {}; ///< for the rows with an ImportPair::isOtherSide
    QList<qint64> rejectedTransfers = {};       ///< exceptions to that confirmation, by ImportPair::number
    QMap<qint64, RowChoice> rows = {};          ///< by ImportPair::number

    std::optional<QString> currency = {}; ///< of a new field of money if the file names none; can be empty

    /// Adds the members that are set in \p change. They replace any earlier choice that contradicts them. A
    /// string is set unless it is null.
    void apply(const ImportOptions &change);

    bool operator==(const ImportOptions &) const = default;
};

/// Returns the change that applies \p choice to \p column.
ImportOptions columnChange(ColumnIndex column, const ColumnChoice &choice);
/// Returns the change that gives each column of \p roles its role.
ImportOptions roleChange(const QMap<ColumnIndex, ColumnRole> &roles);
/// Returns the change that sends \p series to the tracker with the name \p tracker.
ImportOptions trackerChange(const QString &series, const QString &tracker);

} // namespace daybook
