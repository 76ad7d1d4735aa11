#pragma once

namespace daybook {

/// Specifies the file format of an export.
enum class ExportFormat { Csv, Json };

} // namespace daybook
