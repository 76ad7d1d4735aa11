#pragma once

#include "models/io/csvformat.h"

namespace daybook {

/// The ways in which cells could be read, judged by all of them.
template<typename Reading, size_t count>
struct Candidates
{
    using Readings = std::array<std::optional<Reading>, count>;

    void add(const QString &cell, const Readings &readings)
    {
        for (size_t a = 0; a < count; ++a) {
            readable[a] += readings[a] ? 1 : 0;
            for (size_t b = 0; b < a; ++b) {
                if (readings[a] && readings[b] && readings[a] != readings[b]) {
                    differ[a][b] = differ[b][a] = true;
                    doubtful = doubtful.isEmpty() ? cell : doubtful;
                }
            }
        }
    }

    /// The one that reads most; nothing where another reads as many and some of them as something else.
    std::optional<size_t> best() const
    {
        size_t best = 0;
        for (size_t i = 1; i < count; ++i)
            best = readable[i] > readable[best] ? i : best;
        for (size_t i = 0; i < count; ++i)
            if (readable[i] == readable[best] && differ[i][best])
                return std::nullopt;
        return best;
    }

    std::array<qint64, count> readable{};
    std::array<std::array<bool, count>, count> differ{};
    QString doubtful; ///< a cell that means one thing or another
};

/// Finds out, from all rows of a table file, what its columns are and how numbers and dates are written in
/// it.
class CsvGuess
{
public:
    void add(const CsvRow &row);
    /// \p known with all that it leaves to the file and the file tells.
    CsvRules complete(CsvRules known) const;
    /// How many of the two that make an entry, values and times, have a column that could be theirs.
    int found() const;

    /// As the file names them; where it does not, what stands in its first row.
    const QStringList &columns() const { return m_names; }
    /// An example of what complete() left open; empty where it is clear.
    QString doubtfulNumber(const CsvRules &rules) const;
    QString doubtfulDate(const CsvRules &rules) const;

private:
    struct Column
    {
        qint64 filled = 0;
        qint64 timesOfDay = 0;
        qint64 withTimeOfDay = 0; ///< dates; midnight is none, since databases write it where there is none
        Candidates<QString, 2> numbers;
        Candidates<QDate, 3> dates;
        bool isLong = false; ///< some of its texts are

        bool holds(CsvPurpose purpose) const;
    };

    bool beginsTable(const CsvRow &row) const;
    void add(Column &column, const QString &cell) const;
    int find(CsvPurpose purpose, const CsvRules &taken) const;
    bool isClear(int value, const CsvRules &taken) const;

    QStringList m_names;
    qint64 m_namesLine = 0;
    bool m_hasEntries = false;
    QList<Column> m_columns;
};

/// The separator by which the beginning of a file makes the best table.
QChar guessSeparator(const QString &beginning);

} // namespace daybook
