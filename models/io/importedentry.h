#pragma once

#include <DaybookSync/Record>

namespace daybook {

/// An entry read from an import file.
struct ImportedEntry
{
    /// Describes the row from which the id of an entry is derived.
    struct Source
    {
        Instant clockTime; ///< the date and time as written; see TimeResolver
        QString text;      ///< all text in the row
        bool isDaybookFormat = false;
        bool isMoney = false;
    };

    Fields fields;                   ///< valid for entryCollection()
    std::optional<RecordId> id = {}; ///< the exported id, or the derived id if `source` is set
    /// For an exported unsynced edit, the server version that it is based on, or 0 if that is unknown.
    std::optional<qint64> baseVersion = {};
    /// If set, the file can express only these keys of EntryFields::values, and an existing entry keeps its
    /// other values.
    std::optional<QStringList> valueKeys = {};
    std::optional<Source> source = {};
    qint64 line = 0;
};

} // namespace daybook
