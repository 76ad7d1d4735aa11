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

/// What a column of a table file can be for.
enum class ColumnRole {
    Value,
    Time,      ///< date, mostly with the time of day
    TimeOfDay, ///< where it has a column of its own
    Category,
    Note,
    Change, ///< what became of the entry, in an export of what is unsynced: deleted ones are none to import
};
constexpr size_t columnRoleCount = 6;
constexpr int noColumn = -1;

/// The one rule by which a whole table file is read. What is empty is for the file to tell; what stays empty
/// then can be read in two ways, and only a person knows.
struct CsvFormat
{
    std::optional<TextEncoding> encoding;
    std::optional<QChar> separator;
    std::array<std::optional<int>, columnRoleCount> columns; ///< from 0, or noColumn
    std::optional<QChar> decimalPoint;                       ///< a point or a comma
    std::optional<DateOrder> dateOrder;
    QString category; ///< of all entries, where no column is for it
    std::optional<qint64>
        headerLine{};             ///< where the columns are named, 0 for nowhere: no entry stands before
    bool isDaybookExport = false; ///< an export of ours, which comes back blank by blank

    std::optional<int> &column(ColumnRole role) { return columns[static_cast<size_t>(role)]; }
    int columnIndex(ColumnRole role) const { return columns[static_cast<size_t>(role)].value_or(noColumn); }
    /// Whether entries can be read by it.
    bool isComplete() const
    {
        return columnIndex(ColumnRole::Value) != noColumn && columnIndex(ColumnRole::Time) != noColumn &&
               decimalPoint && dateOrder;
    }
    /// Whether nothing is left to be found out.
    bool isFullySpecified() const
    {
        return encoding && separator && headerLine && isComplete() &&
               std::all_of(columns.begin(), columns.end(),
                           [](const auto &column) { return column.has_value(); });
    }
    bool operator==(const CsvFormat &) const = default;
};

/// Why a row of a file cannot become an entry.
struct InvalidRow
{
    qint64 line = 0;
    ErrorKind reason = ErrorKind::Internal; ///< InvalidValue, InvalidTime, InvalidText, NotFound: it was
                                            ///< deleted, InvalidArgument: it is no row at all
    QString text;                           ///< what could not be read

    bool operator==(const InvalidRow &) const = default;
};

/// A number as a table holds it, with or without a currency sign, brought to the form `-1234.5`; nothing
/// where it is none by this rule.
std::optional<QString> normalizeNumber(QStringView text, QChar decimalPoint);

/// A row as the entry it is by these complete rules, or why it is none. \p before: the time of the row above,
/// which tells the hours apart that there are twice when clocks are put back.
std::variant<EntryFields, InvalidRow> readCsvEntry(const CsvRow &row, const CsvFormat &format,
                                                   std::optional<Instant> previous = {});

} // namespace daybook
