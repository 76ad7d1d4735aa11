#pragma once

#include "tests/simulation/simulatedserver.h"

#include <map>
#include <optional>

namespace daybook {

class Device;

/// The expected state of one entry, derived only from the actions of the users.
struct ExpectedEntry
{
    std::optional<EntryFields> fields; ///< Empty if the entry must not exist.
    const Device *device = nullptr;    ///< The device that last wrote the entry.
    bool isConcurrentlyEdited = false; ///< If true, merging decides the final fields.
    bool wasRejected = false;
    bool isCancelRequested = false;        ///< The client is asking the server to cancel the change.
    QList<EntryFields> savedVersions = {}; ///< Each saved value must remain recoverable.
};

/// Formats \p fields for the trace, for example `1.5 weight "after breakfast"`.
inline QString describe(const std::optional<EntryFields> &fields)
{
    if (!fields)
        return QStringLiteral("absent");
    return QStringLiteral("%1 %2 \"%3\"").arg(fields->value.toString(), fields->category, fields->note);
}

/// Returns one labeled, non-null string per field.
inline QStringList fieldValues(const EntryFields &fields)
{
    return {QStringLiteral("value ") + fields.value.toString(),
            QStringLiteral("time %1").arg(toEpochMilliseconds(fields.recordedAt.instant)),
            QStringLiteral("category ") + fields.category, QStringLiteral("note ") + fields.note};
}

using ExpectedEntries = std::map<ClientEntryId, ExpectedEntry>;
/// The expected entries of each user.
using ExpectedState = std::map<UserName, ExpectedEntries>;

} // namespace daybook
