#pragma once

#include "models/import/apply/importprofile.h"
#include "models/import/parsers/numberparser.h"
#include "models/import/read/table.h"

#include <QVarLengthArray>

namespace daybook {

/// The columns from which each row yields one entry.
struct EntryLayout
{
    QString series;
    QString group;
    /// For each field of the series, the indexes in ImportProfile::columns of its rules in this group.
    QList<QList<int>> fields = {};
};

/// The value of one field in a row.
struct CellValue
{
    Decimal number;
    QString unit = {};       ///< empty if it is the unit of the rule
    bool isDuration = false; ///< the number is in hours
    bool isRounded = false;
    bool isMarkedAsCredit = false;
    std::optional<Milliseconds> exactDuration = {}; ///< of a cell such as `7:20`, whose `number` is rounded
};
using CellValues = QVarLengthArray<std::optional<CellValue>, 4>;

/// Converts the cells of single rows to numbers and text as a profile describes. It keeps no state.
class RowParser
{
public:
    /// Describes the first invalid cell of a row.
    struct CellError
    {
        SkippedRow::Reason reason;
        const ColumnRule *rule;
    };

    enum class OmittedNotes { Skip, Read }; ///< see ColumnRule::isOmittedNote

    /// Both arguments must outlive the parser. The rules of \p profile must have their columns.
    RowParser(const Table &table, const ImportProfile &profile);

    const QList<EntryLayout> &layouts() const { return m_layouts; } ///< the first has the first value
    /// Returns the index of the first rule for each field of \p series.
    QList<int> fieldRules(const QString &series) const { return m_fieldRules.value(series); }

    /// Returns the text of \p rule in \p row, or an empty view if it is a marker for a missing value.
    QStringView cell(const CsvRow &row, const ColumnRule *rule) const;
    /// Returns why the profile excludes \p row, if it does.
    std::optional<SkippedRow::Reason> filter(const CsvRow &row) const;
    /// Returns true if \p row has too many or too few cells, so that a number may be in the wrong column.
    bool isMalformed(const CsvRow &row) const;
    /// Sets an element of \p values for each field of \p layout. Ignores ImportProfile::signs.
    std::optional<CellError> readValues(const CsvRow &row, const EntryLayout &layout,
                                        CellValues &values) const;
    /// Sets the note, the payee and the additional fields in \p fields.
    std::optional<CellError> readTexts(const CsvRow &row, const EntryLayout &layout, Fields &fields,
                                       OmittedNotes omitted = OmittedNotes::Skip) const;
    /// Returns the number in \p text if only the other decimal separator can read it, and it has one or two
    /// decimal places. Three digits can be a group.
    std::optional<NumberCell> parseWithOtherPoint(QStringView text) const;

private:
    bool readValue(const CsvRow &row, const ColumnRule &rule, std::optional<CellValue> &value) const;
    std::optional<CellError> readPaymentColumns(const CsvRow &row, Fields &fields) const;

    const Table &m_table;
    const ImportProfile &m_profile;
    QChar m_decimalPoint;
    QList<EntryLayout> m_layouts;
    QHash<QString, QList<int>> m_fieldRules;
    QList<qsizetype> m_filterColumns;
    QList<const ColumnRule *> m_unitRules;
    QList<ColumnRule> m_paymentRules; ///< see paymentcolumns.h; only a rule for transfers has a unit
};

} // namespace daybook
