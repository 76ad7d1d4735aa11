#pragma once

#include "sync/record/record.h"

#include <QString>

#include <optional>

namespace daybook {

/// Length limits in Unicode code points.
constexpr int maximumCategoryCodePoints = 64;
constexpr int maximumNoteCodePoints = 2000;
constexpr int maximumLabelCodePoints = 64;

/// Returns the descriptor of the collection `entries`.
const Collection &entryCollection();

/// The editable fields of an entry.
struct EntryFields
{
    Decimal value;
    OffsetDateTime recordedAt;
    QString category;
    QString note;       ///< may contain line breaks
    QString label = {}; ///< distinguishes entries of one category, such as "fasting"

    /// Converts \p fields, ignoring those that entryCollection() does not describe.
    static EntryFields from(const Fields &fields);
    /// Converts to the form that the sync library uses. The conversion is implicit because it is lossless.
    operator Fields() const;

    bool operator==(const EntryFields &) const = default;
};

/// A Record of entryCollection() with typed fields.
struct Entry
{
    RecordId id;
    EntryFields fields;
    bool deleted = false;
    std::optional<ServerState> server; ///< empty until the server has acknowledged the entry
    SyncStatus sync;

    static Entry from(const Record &record);

    bool operator==(const Entry &) const = default;
};

} // namespace daybook
