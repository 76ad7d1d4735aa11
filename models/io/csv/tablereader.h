#pragma once

#include "models/io/csv/numberparser.h"
#include "models/io/csv/sourcetable.h"
#include "models/io/csv/timecolumnreader.h"

#include <DaybookSync/Result>

namespace daybook {

/// Converts the cells of a table to times, numbers and text according to the roles of its columns.
///
/// A row with an invalid cell is skipped as a whole, so that it can be imported after a correction.
class TableReader
{
    Q_DECLARE_TR_FUNCTIONS(TableReader)

public:
    /// The format in \p report must have a decimal point and a date order. The reader adds skipped rows,
    /// notices and any question to \p report.
    TableReader(const MappedTable &mapped, const ImportOptions &options, ImportReport &report);

    /// Returns no value if \p progress cancels the task.
    std::optional<SourceTable> read(const Progress &progress);

private:
    /// The origin of a SourceMeasurement.
    struct ValueSource
    {
        int column = 0;     ///< the Debit column for an amount that is spread over two columns
        qsizetype part = 0; ///< the position in a cell such as `124/81`
        int unitColumn = -1;
        bool isDebitAndCredit = false;
        bool skipsZero = false;
        bool isInMinutes = false; ///< `25:30` means minutes and seconds
    };

    /// Describes the first invalid cell of a row.
    struct CellError
    {
        SkippedRow::Reason reason;
        int column;
    };

    void addMeasurements();
    void addColumnMeasurements(int column);
    void addAmountMeasurement();
    int unitColumnOf(int column, bool isPrimary) const;

    void readRow(qsizetype index);
    std::optional<SkippedRow::Reason> reasonForUndatedRow(const CsvRow &row) const;
    bool isSubtotal(const CsvRow &row, const SourceRow &source);
    bool isMalformed(const CsvRow &row) const;
    std::optional<CellError> readValue(const CsvRow &row, qsizetype measurement,
                                       std::optional<SourceValue> &value);
    std::optional<CellError> readAmount(const CsvRow &row, std::optional<SourceValue> &value);
    std::optional<NumberCell> readQuantity(QStringView text, int column);
    std::optional<CellError> readText(const CsvRow &row, SourceRow &source) const;
    void readExportColumns(const CsvRow &row, SourceRow &source) const;
    void append(const CsvRow &row, const WrittenTime &time, SourceRow source);
    void applyDirections();
    void addNotices();

    void skip(const CsvRow &row, SkippedRow::Reason reason, int column = -1);

    const MappedTable &m_mapped;
    const ImportOptions &m_options;
    ImportReport &m_report;
    const QChar m_decimalPoint;
    TimeColumnReader m_times;
    QList<int> m_timedColumns;
    QList<ValueSource> m_sources; ///< in the order of the measurements
    qsizetype m_amount = 0;       ///< the measurement to which the direction and the balance refer
    int m_statusColumn = -1;      ///< only a table of payments has one
    SourceTable m_result;
    QList<const CsvRow *> m_sourceRows; ///< in the order of SourceTable::rows
    QList<qint64> m_roundedLines;
    QList<qint64> m_unmatchedQuoteLines;
    qint64 m_skippedZeros = 0;
    double m_subtotal = 0; ///< in thousandths
    qint64 m_subtotalRows = 0;
    bool m_hasShortDurations = false;
};

} // namespace daybook
