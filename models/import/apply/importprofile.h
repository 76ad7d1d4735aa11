#pragma once

#include "models/import/types/importtypes.h"

namespace daybook {

/// In ColumnRule::series, stand for the text of the Tracker column and for the name of the table.
inline constexpr QLatin1StringView trackerPlaceholder("{tracker}");
inline constexpr QLatin1StringView tablePlaceholder("{table}");

/// Describes the meaning of one column, or of one of the numbers in its cells. See "Profiles" in import.md.
struct ColumnRule
{
    /// The names that the column can have. `*` matches every column without another rule.
    QStringList headers = {};
    int column = -1; ///< from 0; set by bindProfile() unless the header is empty or repeated
    ColumnRole role = ColumnRole::Ignored;
    /// The columns of each group form an entry of their own, together with the columns without a group. A
    /// time of day as the name is the time of that entry, and any other name except a number is its label.
    QString group = {};
    WordMap words = {}; ///< for a value or a Direction; see applyNameColumn() for a Note
    /// For a value, the name of its field; the numbers of several rules for one field are added. For a Unit,
    /// the field that it describes, or empty for all fields. For a Time, the duration that starts then, if
    /// the entry gets the time of its end.
    QString field = {};

    // These members apply only to isValueRole(). An Ignored column keeps them until it is selected again.
    QString series = {};              ///< the suggested name of the tracker; empty for defaultTracker()
    RecordId trackerId = {};          ///< the destination, in a confirmed profile
    QString key = {};                 ///< the TrackerField::key, if it is known
    std::optional<QString> unit = {}; ///< for cells without a unit; unset if the file does not state it
    QString format = {};              ///< see TrackerField::format()
    std::optional<TrackerKind> kind = {};
    std::optional<Decimal> scale = {}; ///< multiplies each number, but not the numbers of `words`
    /// The header of a quantity, if the numbers are prices for one unit of it. The value is then their
    /// product, with two decimal places.
    QString priceOf = {};
    /// The column with the end of a duration, from 0, if the cells are its start. Otherwise, it is -1.
    int until = -1;
    int part = 0;              ///< from 1, the position in a cell such as `124/81`; 0 for the whole cell
    QString durationUnit = {}; ///< `h` or `min` if cells such as `7:30` are durations that start with it
    bool hasWords = false;     ///< a word that `words` lacks is a question instead of an invalid cell
    /// The rule yields no values. It only provides the series for a table that has nothing but notes.
    bool isPlaceholder = false;
    /// The suggestion has deselected this note. It still counts for the ids that `identity` does not
    /// determine.
    bool isOmittedNote = false;

    /// Returns true for a value, and for an Ignored column that was one.
    bool describesValue() const
    {
        return isValueRole(role) || (role == ColumnRole::Ignored && !field.isEmpty());
    }

    bool operator==(const ColumnRule &) const = default;
};

/// Excludes the rows that have a certain text.
struct RowFilter
{
    QString header; ///< empty to compare the whole row, as CsvRow::excerpt() returns it
    QString text;
    SkippedRow::Reason reason = SkippedRow::Reason::Filtered; ///< or Summary or FailedPayment

    bool operator==(const RowFilter &) const = default;
};

/// The complete interpretation of a table. ProfileReader applies it without guessing.
struct ImportProfile
{
    /// The source of the sign of the first value, unless a column has the role Direction.
    enum class Signs {
        Written,
        Balance,     ///< the change of the Balance column
        CreditMarks, ///< amounts are outgoing unless NumberCell::isMarkedAsCredit is true
    };

    /// The notation of a column whose dates are bare numbers.
    enum class NumberDates { None, DayNumbers, SixDigits };

    QString name = {};      ///< the application, for a shipped profile
    QStringList match = {}; ///< a table needs all these columns
    QString fileName = {};  ///< if set, a wildcard pattern for Table::fileName
    CsvFormat format = {};
    int year = 0; ///< see ImportOptions::year; applies to one file, and is not part of the JSON
    NumberDates numberDates = NumberDates::None; ///< likewise
    bool hasDayFractions = false;                ///< likewise; see ParsedDateTime::parseDayFraction()
    /// If true, a value that is invalid with the decimal point of `format` is read with the other one. If it
    /// is unset, such a value is a question.
    std::optional<bool> mixesDecimalPoints = {};
    bool inheritsDate = false;   ///< a row without a date has the date of the row above
    bool passesMidnight = false; ///< such a row belongs to the next day if it is early and follows a late one
    bool importsNotes = false;   ///< a row with a note but no value is an entry
    bool keepsLoneNotes = false; ///< like `importsNotes`, for a table whose other rows have values
    bool usesLocalOffset = false; ///< the offsets in the file are not those of the user's clock at the time
    QStringList missing = {};     ///< texts that mean "no value" in any column, in addition to an empty cell
    Signs signs = Signs::Written;
    int spendingSign = 0; ///< of the first value, after `signs`; see TrackerField::spendingSign
    std::optional<bool> invertsSigns = {}; ///< see ImportOptions::invertsSigns
    QList<ColumnRule> columns = {};        ///< the first value of a series is its primary field
    QList<RowFilter> filters = {};
    /// Payments with these words move money between the accounts of the user, and are skipped.
    QStringList transfers = {};
    /// The rules from which rowId() derives the id of a row, if they differ from `columns`. They are the
    /// rules before any column was selected or corrected.
    QList<ColumnRule> identity = {};

    /// Returns the first rule with \p role in \p group or without a group, or null.
    const ColumnRule *find(ColumnRole role, const QString &group = {}) const;
    /// Returns the different ColumnRule::series of the values.
    QStringList series() const;
    /// Returns the role of each of the \p count columns. A column without a rule is Ignored.
    QList<ColumnRole> roles(qsizetype count) const;

    bool operator==(const ImportProfile &) const = default;
};

/// Renames the field of \p rule if a value of \p profile has that name, because their numbers would be added.
void makeFieldUnique(ColumnRule &rule, const ImportProfile &profile);

/// Parses a JSON object or an array of them. Fails with an importFileError() that names the invalid member.
Result<QList<ImportProfile>> parseProfiles(const QByteArray &json);
/// Returns a JSON array for parseProfiles(), with one line per rule.
QByteArray encodeProfiles(const QList<ImportProfile> &profiles);

} // namespace daybook
