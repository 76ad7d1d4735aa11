#pragma once

#include "models/io/csvformat.h"

namespace daybook {

/// The ways in which cells could be read, judged by all of them.
template<typename Reading, size_t count>
struct FormatCandidates
{
    using ParseResults = std::array<std::optional<Reading>, count>;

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

    /// The one that reads most; nothing where another reads as many and some of them as something else.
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
    QString ambiguousExample; ///< a cell that means one thing or another
};

/// Finds out, from all rows of a table file, what its columns are and how numbers and dates are written in
/// it.
class CsvSniffer
{
public:
    void addRow(const CsvRow &row);
    /// \p known with all that it leaves to the file and the file tells.
    CsvFormat completeFormat(CsvFormat format) const;
    /// How many of the two that make an entry, values and times, have a column that could be theirs.
    int requiredColumnsFound() const;

    /// As the file names them; where it does not, what stands in its first row.
    const QStringList &columnNames() const { return m_columnNames; }
    /// An example of what complete() left open; empty where it is clear.
    QString ambiguousNumber(const CsvFormat &format) const;
    QString ambiguousDate(const CsvFormat &format) const;

private:
    struct Column
    {
        qint64 nonEmptyCount = 0;
        qint64 timeOfDayCount = 0;
        qint64 dateTimeCount = 0; ///< dates; midnight is none, since databases write it where there is none
        FormatCandidates<QString, 2> numbers;
        FormatCandidates<QDate, 3> dates;
        bool hasLongText = false; ///< some of its texts are

        bool matchesRole(ColumnRole role) const;
    };

    bool isHeaderRow(const CsvRow &row) const;
    void addCell(Column &column, const QString &cell) const;
    int findColumn(ColumnRole role, const CsvFormat &assigned) const;
    bool isUnambiguousValueColumn(int valueColumn, const CsvFormat &assigned) const;

    QStringList m_columnNames;
    qint64 m_headerLine = 0;
    bool m_hasEntries = false;
    QList<Column> m_columns;
};

/// The separator by which the beginning of a file makes the best table.
QChar detectSeparator(const QString &sample);

} // namespace daybook
