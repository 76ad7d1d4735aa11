#include "models/io/importtypes.h"

namespace daybook {

void ImportReport::skip(SkippedRow row)
{
    constexpr qsizetype maxExcerptLength = 80; // Long enough for the user to identify the row.
    invalid += row.isInvalid() ? 1 : 0;
    duplicates += row.reason == SkippedRow::Reason::Existing ? 1 : 0;
    deleted += row.reason == SkippedRow::Reason::Deleted ? 1 : 0;
    QList<SkippedRow> &rows = row.isInvalid() ? invalidRows : skippedRows;
    if (rows.size() == maxListedRows)
        return;
    row.text = row.text.left(maxExcerptLength);
    rows.insert(std::ranges::upper_bound(std::as_const(rows), row.line, {}, &SkippedRow::line), row);
}

} // namespace daybook
