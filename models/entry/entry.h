#pragma once

#include "sync/core/decimal.h"
#include "sync/core/ids.h"
#include "sync/core/offsetdatetime.h"
#include "sync/core/text.h"
#include "sync/record/syncstate.h"

#include <optional>

namespace daybook {

/// The editable fields of an entry.
struct EntryFields
{
    Decimal value;
    OffsetDateTime recordedAt;
    QString category; ///< 0 to 64 code points
    QString note;     ///< 0 to 2000 code points; may contain line breaks

    bool operator==(const EntryFields &) const = default;
};

/// Validates the category and the note. The types of the other fields enforce their own limits.
inline Result<void> checkFields(const EntryFields &fields)
{
    TRY(checkText(fields.category, maximumCategoryCodePoints, QLatin1StringView("category")));
    return checkText(fields.note, maximumNoteCodePoints, QLatin1StringView("note"));
}

/// The last known state of an entry on the server.
struct ServerState
{
    QString entryId; ///< assigned by the server; empty if only a tombstone or receipt was received
    qint64 version = 0;
    EntryFields fields;
    bool deleted = false;

    bool operator==(const ServerState &) const = default;
};

/// The local state of an entry: its server state with all unfinished operations applied.
struct Entry
{
    ClientEntryId id;
    EntryFields fields;
    bool deleted = false;
    std::optional<ServerState> server; ///< empty until the server has acknowledged the entry
    SyncStatus sync;
    qint64 position = 0; ///< the sort key that the store assigns; see EntryKey

    bool operator==(const Entry &) const = default;
};

/// An edit of an entry, together with the merge base that is needed to detect concurrent changes.
struct EntryEdit
{
    ClientEntryId id;
    EntryFields base;                  ///< the fields when the editor was opened
    std::optional<qint64> baseVersion; ///< the server version at that time, if any
    EntryFields fields;
};

} // namespace daybook

Q_DECLARE_METATYPE(daybook::EntryFields)
Q_DECLARE_METATYPE(daybook::Entry)
Q_DECLARE_METATYPE(daybook::EntryEdit)
