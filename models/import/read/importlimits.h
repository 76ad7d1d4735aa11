#pragma once

#include <DaybookSync/Result>

namespace daybook {

/// The limits for one file or one member of an archive. See "Limits" in import.md.
namespace importlimit {
inline constexpr qint64 fileBytes = 256LL << 20;
inline constexpr qint64 expandedBytes = 1024LL << 20; ///< of the members that an archive or workbook needs
inline constexpr qint64 rows = 3'000'000;
inline constexpr qint64 columns = 1000;
inline constexpr qint64 cells = 30'000'000; ///< of a workbook or a JSON file, which can omit or repeat cells
inline constexpr qint64 sheets = 500;
inline constexpr qint64 tables = 1000; ///< of one sheet, CSV file or JSON file
inline constexpr qint64 members = 50'000;
inline constexpr qint64 nesting = 100;
inline constexpr qint64 attributes = 256;       ///< of one XML element
inline constexpr qint64 tokenBytes = 4LL << 20; ///< of one XML tag or text
} // namespace importlimit

enum class ImportLimit {
    FileBytes,
    ExpandedBytes,
    Rows,
    Columns,
    Cells,
    Sheets,
    Tables,
    Members,
    Nesting,
    Attributes,
    TokenBytes
};

/// Fails with an importFileError() that names \p limit if \p count exceeds it.
Result<void> checkLimit(ImportLimit limit, qint64 count);

} // namespace daybook
