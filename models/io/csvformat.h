#pragma once

#include "models/entry/entry.h"
#include "models/io/datetimeparser.h"
#include "models/io/textencoding.h"

#include <algorithm>
#include <array>
#include <optional>
#include <variant>

namespace daybook {

struct CsvRow;

/// The entry field that a CSV column provides.
enum class ColumnRole {
    Value,
    Time,      ///< a date, optionally with the time of day
    TimeOfDay, ///< the time of day in a separate column
    Category,
    Note,
    Change, ///< the change type in an export of unsynced entries; deletions are not imported
};
constexpr size_t columnRoleCount = 6;
constexpr int noColumn = -1;
/// The column of a Daybook export that holds the RecordId.
constexpr QLatin1StringView entryIdColumnName("clientEntryId");
/// The column of a Daybook export that shows the name of the tracker. An import prefers the key in
/// `category`.
constexpr QLatin1StringView trackerColumnName("tracker");
/// Followed by a key, names the column of a Daybook export that holds a member of EntryFields::values.
constexpr QLatin1StringView valueColumnPrefix("values.");

/// Describes how to parse a CSV file.
///
/// EncodingDetector, detectSeparator() and CsvSniffer detect the members that are not set. If the format is
/// still incomplete after that, the user must specify the rest.
struct CsvFormat
{
    std::optional<TextEncoding> encoding;
    std::optional<QChar> separator;
    std::array<std::optional<int>, columnRoleCount> columns; ///< zero-based index per role, or noColumn
    std::optional<QChar> decimalPoint;                       ///< a point or a comma
    std::optional<DateOrder> dateOrder;
    QString category; ///< the name of the tracker for all entries if there is no category column
    std::optional<qint64> headerLine{}; ///< 0 if there is no header; earlier lines are skipped
    bool isDaybookExport = false;       ///< if true, whitespace around categories is preserved
    /// The zero-based index or noColumn for additionalEntryFields(), by field name. A field that is not
    /// listed is detected by its column name.
    QMap<QString, int> additionalColumns{};
    QMap<QString, int> valueColumns{}; ///< the zero-based index for members of EntryFields::values, by key

    std::optional<int> &column(ColumnRole role) { return columns[static_cast<size_t>(role)]; }
    int columnIndex(ColumnRole role) const { return columns[static_cast<size_t>(role)].value_or(noColumn); }
    /// Returns true if the format is sufficient to parse entries.
    bool isComplete() const
    {
        return columnIndex(ColumnRole::Value) != noColumn && columnIndex(ColumnRole::Time) != noColumn &&
               decimalPoint && dateOrder;
    }
    /// Returns true if no member needs to be detected.
    bool isFullySpecified() const
    {
        return encoding && separator && headerLine && isComplete() &&
               std::all_of(columns.begin(), columns.end(),
                           [](const auto &column) { return column.has_value(); });
    }
    bool operator==(const CsvFormat &) const = default;
};

/// A row that cannot be imported.
struct InvalidRow
{
    qint64 line = 0;
    /// InvalidValue, InvalidTime, InvalidText, NotFound (an exported deletion) or InvalidArgument (a
    /// malformed row)
    ErrorKind reason = ErrorKind::Internal;
    QString text; ///< an excerpt of the offending text

    bool operator==(const InvalidRow &) const = default;
};

/// Converts \p text, which may contain group separators and a currency sign, to the form `-1234.5`.
/// \returns no value if \p text is not a number with the given \p decimalPoint.
std::optional<QString> normalizeNumber(QStringView text, QChar decimalPoint);

/// Formats \p value for a cell. Escapes text that a spreadsheet would run as a formula.
QString toCsvCell(const FieldValue &value, const QLocale &locale = QLocale::c());

/// Converts \p row to entry fields. \p format must be complete.
///
/// \p previous is the time of the preceding row. It disambiguates the hour that repeats when daylight saving
/// time ends.
std::variant<EntryFields, InvalidRow> readCsvEntry(const CsvRow &row, const CsvFormat &format,
                                                   std::optional<Instant> previous = {});

} // namespace daybook
