#pragma once

#include "models/import/apply/timereader.h"
#include "models/import/read/table.h"
#include "models/import/types/importedentry.h"
#include "models/tracker/trackerlist.h"

#include <variant>

namespace daybook {

/// The result of parsing one entry of an export.
using ExportedRow = std::variant<ImportedEntry, SkippedRow>;

/// Parses the rows that ExportFormatter has written, also after a spreadsheet has changed their notation.
class CsvExportParser
{
public:
    /// \p table must outlive the parser. \p format has the user's choices.
    CsvExportParser(const Table &table, const CsvFormat &format);
    Q_DISABLE_COPY_MOVE(CsvExportParser)

    const CsvFormat &format() const { return m_profile.format; }
    /// Returns the question about the notation of numbers or dates, if it is ambiguous.
    const std::optional<ImportQuestion> &question() const { return m_question; }
    /// Parses \p row. If it has no id of a tracker, it must name one of \p trackers.
    ExportedRow parse(const CsvRow &row, const QList<Tracker> &trackers);

    QString text(const CsvRow &row, const QString &name) const; ///< empty if there is no such column
    std::optional<Decimal> number(const CsvRow &row, int index) const;
    std::optional<EntryTime> readTime(const CsvRow &row); ///< reads the columns `date` and `time`

private:
    int column(const QString &name) const { return int(m_table.header.indexOf(name)); }

    const Table &m_table;
    const QMap<int, int>
        m_unitColumns; ///< by the column of their numbers; -1 if the user has removed the column
    ImportProfile m_profile;
    const std::optional<ImportQuestion> m_question;
    TimeReader m_times;
};

} // namespace daybook
