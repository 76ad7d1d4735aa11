#pragma once

#include "models/io/importoptions.h"

#include <DaybookSync/DatabaseHandle>

namespace daybook {

/// Stores the user's choices for each header of a CSV file, in one INI file per account. They are not synced.
/// Usable in any thread.
class SavedImportOptions
{
public:
    SavedImportOptions(const DatabaseHandle &database);

    /// Returns the options for files with the given CsvImport::signature(). Omits invalid members.
    std::optional<ImportOptions> find(const QByteArray &signature) const;
    /// Replaces the options for \p signature, except for ImportOptions::tracker and ImportOptions::kinds,
    /// which apply only once. Returns false if the file cannot be written.
    bool save(const QByteArray &signature, const ImportOptions &options) const;
    /// Moves all options to \p target, which keeps its own options for a signature. Fails with StoreReadOnly.
    Result<void> moveTo(const SavedImportOptions &target) const;
    /// Removes all options of the account. Fails with StoreReadOnly.
    Result<void> removeAll() const;

private:
    QString m_path;
};

} // namespace daybook
