#pragma once

#include "models/calendar/calendar.h"
#include "models/import/parsers/datetimeparser.h"
#include "models/import/parsers/vocabulary.h"

#include <DaybookSync/Decimal>

#include <QMap>

namespace daybook {

class Table;

/// Scores alternative formats by the number of cells that each format can parse.
template<typename Value, size_t count>
struct FormatCandidates
{
    using ParseResults = std::array<std::optional<Value>, count>;

    /// Records the \p results of parsing \p cell with each format.
    void add(QStringView cell, const ParseResults &results)
    {
        for (size_t a = 0; a < count; ++a) {
            parsedCount[a] += results[a] ? 1 : 0;
            for (size_t b = 0; b < a; ++b) {
                if (results[a] && results[b] && results[a] != results[b]) {
                    disagree[a][b] = disagree[b][a] = true;
                    ambiguousExample = ambiguousExample.isEmpty() ? cell.toString() : ambiguousExample;
                }
            }
        }
    }

    /// Adds the cells that \p other has recorded.
    void merge(const FormatCandidates &other)
    {
        for (size_t a = 0; a < count; ++a) {
            parsedCount[a] += other.parsedCount[a];
            for (size_t b = 0; b < count; ++b)
                disagree[a][b] = disagree[a][b] || other.disagree[a][b];
        }
        ambiguousExample = ambiguousExample.isEmpty() ? other.ambiguousExample : ambiguousExample;
    }

    /// Returns the index of the format that parses the most cells, or no value if another format parses as
    /// many cells but yields different values.
    std::optional<size_t> best() const
    {
        const auto best =
            size_t(std::max_element(parsedCount.begin(), parsedCount.end()) - parsedCount.begin());
        for (size_t i = 0; i < count; ++i)
            if (parsedCount[i] == parsedCount[best] && disagree[i][best])
                return std::nullopt;
        return best;
    }

    std::array<qint64, count> parsedCount{};
    std::array<std::array<bool, count>, count> disagree{};
    QString ambiguousExample; ///< the first cell that two formats parse differently
};

using NumberFormats = FormatCandidates<Decimal, 2>; ///< in the order of allDecimalPoints
using DateFormats = FormatCandidates<QDate, 3>;     ///< in the order of allDateOrders

/// Summarizes the cells of one column. Each count excludes the cells that isMissingValue() accepts.
///
/// The counts of a long column describe a sample of its cells.
struct ColumnSummary
{
    /// `texts` stops growing at this size.
    static constexpr qsizetype maxTexts = 50;

    ColumnName name;     ///< without `group`
    QString group;       ///< see ColumnRule::group
    qint64 rowCount = 0; ///< including the rows in which the cell is missing
    qint64 filled = 0;
    qint64 dates = 0;
    qint64 timedDates = 0;   ///< excludes midnight, which databases append to plain dates
    qint64 morningDates = 0; ///< with a time from 03:00 to before noon
    qint64 isoDates = 0;     ///< dates that start with a four-digit year
    qint64 yearlessDates = 0;
    qint64 epochs = 0;
    qint64 dayNumbers = 0; ///< numbers that ParsedDateTime::parseDayNumber() accepts
    qint64 sixDigitDates =
        0; ///< numbers that are dates such as 260213; `dateFormats` has them if `dates` is 0
    qint64 timesOfDay = 0;
    qint64 eveningTimes = 0; ///< `timesOfDay` from 18:00
    qint64 durations = 0;
    qint64 secondDurations = 0;     ///< with hours, minutes and seconds
    double secondDurationHours = 0; ///< their sum
    double otherDurationHours = 0;  ///< the sum of the other durations, with `7:30` as 7.5 hours
    bool hasSeconds = false;        ///< a duration is not a whole number of minutes
    qint64 numbers = 0;             ///< including cells with several numbers
    qint64 zeros = 0;
    qint64 negatives = 0;
    qint64 fractions = 0;
    qint64 creditMarks = 0;        ///< see NumberCell::isMarkedAsCredit
    qint64 codes = 0;              ///< cells that look like an account number or another identifier
    qint64 unreadableNumbers = 0;  ///< cells that contain a decimal number, but cannot be parsed
    qint64 largestPlainNumber = 0; ///< in thousandths; excludes numbers with an ambiguous separator
    qsizetype numbersPerCell = 1;
    qsizetype maxLength = 0;
    bool isSequence = true;      ///< each cell is the previous integer plus or minus one
    QString unit;                ///< from the name, or else the most frequent unit in the cells
    QMap<QString, qint64> texts; ///< the number of occurrences of each text
    QStringList missingTexts;    ///< the markers of missing values in all cells
    NumberFormats numberFormats;
    DateFormats dateFormats;
    std::array<DateRange, 3> dateRanges = {}; ///< in the order of allDateOrders

    /// Returns true if \p count is at least half of the filled cells. The other rows may be damaged.
    bool isMostly(qint64 count) const { return count > 0 && count * 2 >= filled; }
    bool isNumeric() const { return isMostly(numbers) && !isMostly(dates); }
    bool isText() const
    {
        return filled > 0 && !isMostly(numbers) && !isMostly(dates) && !isMostly(timesOfDay) &&
               !isMostly(durations);
    }
    bool hasValues() const { return isMostly(numbers + durations) && !isMostly(dates); }
    bool isUnused() const { return zeros == filled; } ///< true if all cells are empty or 0
    bool hasNumberDates() const { return dates == 0 && isMostly(dayNumbers + sixDigitDates); }
    bool isConstant() const { return texts.size() == 1 && filled == rowCount && rowCount >= 3; }
    bool isFreeText() const { return isText() && !isMostly(codes); }
    /// Returns true if the column is one of several that are named after a time of day.
    bool isInterval() const { return !group.isEmpty() && ParsedDateTime::parse(group); }
    bool hasIntegersUpTo(qint64 limit) const
    {
        return isNumeric() && fractions + negatives == 0 && largestPlainNumber <= limit * 1000;
    }
    /// Returns true if the name or the unit indicates money.
    bool isMoney() const;
    /// Returns false if the column has the name, the unit or the cells of something else than money.
    bool canBeMoney() const
    {
        const bool isUnnamed = unit.isEmpty() && (!name.phrase.namesMeasurement() || isNamed({Term::Value}));
        return (isMoney() || isUnnamed) && !hasTicks();
    }
    bool isNamed(std::initializer_list<Term> terms) const { return name.phrase.hasAny(terms); }
    bool namesUser() const { return isNamed({Term::Source}) || name.phrase.words() == u" name "; }
    bool hasTicks() const
    {
        return allTextsMatch([](const QString &text) { return tickOf(text).has_value(); });
    }
    template<typename Predicate>
    bool allTextsMatch(const Predicate &matches) const
    {
        return filled > 0 && std::all_of(texts.keyBegin(), texts.keyEnd(), matches);
    }
};

QList<ColumnSummary> summarizeColumns(const Table &table);

/// Returns true if \p columns have a column "Tracker", as in Daybook's layout for spreadsheets.
bool namesTrackers(const QList<ColumnSummary> &columns);

/// Returns true if the header of \p table is in Daybook's layout for spreadsheets. Reads no rows.
bool isSpreadsheetExport(const Table &table);

/// Returns signsFromBalance() for the columns \p amount and \p balance in the first rows of \p table.
QList<int> balanceSigns(const Table &table, const QList<ColumnSummary> &columns, int amount, int balance);

/// Returns the order of the dates in \p column, or no value if it is ambiguous.
std::optional<DateOrder> detectDateOrder(const ColumnSummary &column, QDate today);

} // namespace daybook
