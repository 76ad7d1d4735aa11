#pragma once

#include "models/io/csvformat.h"

namespace daybook {

/// Scores alternative formats for a column by the number of cells that each format can parse.
template<typename Value, size_t count>
struct FormatCandidates
{
    using ParseResults = std::array<std::optional<Value>, count>;

    /// Records the \p results of parsing \p cell with each format.
    void add(const QString &cell, const ParseResults &results)
    {
        for (size_t a = 0; a < count; ++a) {
            parsedCount[a] += results[a] ? 1 : 0;
            for (size_t b = 0; b < a; ++b) {
                if (results[a] && results[b] && results[a] != results[b]) {
                    disagree[a][b] = disagree[b][a] = true;
                    ambiguousExample = ambiguousExample.isEmpty() ? cell : ambiguousExample;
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
        size_t best = 0;
        for (size_t i = 1; i < count; ++i)
            best = parsedCount[i] > parsedCount[best] ? i : best;
        for (size_t i = 0; i < count; ++i)
            if (parsedCount[i] == parsedCount[best] && disagree[i][best])
                return std::nullopt;
        return best;
    }

    std::array<qint64, count> parsedCount{};
    std::array<std::array<bool, count>, count> disagree{};
    QString ambiguousExample; ///< the first cell that two formats parse differently
};

/// Detects the column roles, number format and date format of a CSV file from all of its rows.
class CsvSniffer
{
public:
    void addRow(const CsvRow &row);
    /// Returns \p format with the unset columns, decimal point, date order and header line filled in. An
    /// ambiguous decimal point or date order stays unset; an ambiguous value column becomes noColumn.
    CsvFormat completeFormat(CsvFormat format) const;
    /// Returns how many of the two required roles, value and time, have a matching column.
    int requiredColumnsFound() const;

    /// Returns the header row, or the first row if the file has no header.
    const QStringList &columnNames() const { return m_columnNames; }
    /// Returns a sample cell that needs the decimal point to be specified, or an empty string if \p format
    /// specifies it.
    QString ambiguousNumber(const CsvFormat &format) const;
    /// Returns a sample cell that needs the date order to be specified, or an empty string if \p format
    /// specifies it.
    QString ambiguousDate(const CsvFormat &format) const;

private:
    struct Column
    {
        qint64 nonEmptyCount = 0;
        qint64 timeOfDayCount = 0;
        qint64 dateTimeCount = 0; ///< excludes midnight, which databases append to plain dates
        FormatCandidates<QString, 2> numbers;
        FormatCandidates<QDate, 3> dates;
        qsizetype maxLength = 0; ///< of the longest cell, in UTF-16 code units

        bool matchesRole(ColumnRole role) const;
    };

    bool isHeaderRow(const CsvRow &row) const;
    void addCell(Column &column, const QString &cell) const;
    int findColumn(ColumnRole role, const CsvFormat &assigned) const;
    void findAdditionalColumns(CsvFormat &format) const;
    void findValueColumns(CsvFormat &format) const;
    FormatCandidates<QString, 2> numberCandidates(const CsvFormat &format) const;
    bool isUnambiguousValueColumn(int valueColumn, const CsvFormat &assigned) const;

    QStringList m_columnNames;
    qint64 m_headerLine = 0;
    bool m_hasEntries = false;
    QList<Column> m_columns;
};

/// Returns the separator that best splits \p sample, the beginning of a file, into a table of entries.
QChar detectSeparator(const QString &sample);

} // namespace daybook
