#pragma once

#include <DaybookSync/Record>

namespace daybook {

/// An entry read from a file that Daybook has exported.
struct ImportedEntry
{
    Fields fields; ///< valid for entryCollection()
    std::optional<RecordId> id = {};
    /// For an exported unsynced edit, the server version that it is based on, or 0 if that is unknown.
    std::optional<qint64> baseVersion = {};
    bool isIdDerived = false; ///< the row has no id, so `id` is derived from its content
    qint64 line = 0;
    /// The file is from a phone, which does not learn about the deletions of other devices.
    bool skipIfDeleted = false;
};

} // namespace daybook
