#pragma once

#include "models/export/formats/exportformat.h"
#include "models/query/exportscope.h"

#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/Progress>
#include <DaybookSync/Result>

#include <QList>

#include <functional>

namespace daybook {

/// Specifies how an export treats an existing file.
enum class ExistingFile {
    Fail,    ///< keep the file and report an error
    Replace, ///< overwrite the file; requires the user's consent
};

/// Specifies the columns of a CSV export.
enum class ExportLayout {
    Complete,    ///< see ExportFormatter
    Spreadsheet, ///< see SpreadsheetFormatter; follows the default locale
};

/// Writes \p content to \p path with the durability and permissions of writeEntries().
Result<void> writeExportFile(const QString &path, QByteArray content, ExistingFile existing);

/// Writes the unsynced \p entries of \p database, with their change type and error code, to \p path.
///
/// The format is JSON if the name ends in `.json`, and otherwise CSV (RFC 4180, UTF-8). On success, the file
/// is flushed to disk and only its owner can read it. On failure, an existing file is unchanged.
Result<void> writeEntries(const DatabaseHandle &database, const QList<Record> &entries, const QString &path,
                          ExistingFile existing, const Progress &progress = {});

/// Writes a snapshot of the entries in \p scope to \p path, in a form that importFile() reads without loss,
/// unless \p layout is for spreadsheets. Formats and durability are the same as for writeEntries().
///
/// Reports the number of entries to \p progress after each batch. A canceled export writes no file.
/// \returns the number of exported entries.
Result<qint64> exportEntries(const DatabaseHandle &database, const ExportScope &scope, const QString &path,
                             ExistingFile existing, const Progress &progress,
                             ExportLayout layout = ExportLayout::Complete);

/// Produces the same content as exportEntries(), but passes it to \p write in chunks.
Result<void> streamEntries(const DatabaseHandle &database, const ExportScope &scope, ExportFormat format,
                           const std::function<void(const QByteArray &)> &write,
                           ExportLayout layout = ExportLayout::Complete);

} // namespace daybook
