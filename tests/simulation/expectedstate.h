#pragma once

#include "tests/simulation/simulatedserver.h"

#include <map>
#include <optional>

namespace daybook {

class Device;

/// What the people mean, known from what they did and nothing else.
struct ExpectedEntry
{
    std::optional<EntryFields> fields; ///< empty: it shall not be there
    const Device *device = nullptr;    ///< where it is recorded
    bool isConcurrentlyEdited =
        false; ///< another device wrote it too: what is meant is decided by merging and by the person
    bool wasRejected = false;
    bool isCancelRequested = false; ///< the server is being asked whether it has the change
    QList<EntryFields> savedVersions =
        {}; ///< all that people made of it: none of that may vanish without a trace
};

/// For people, such as `1.5 weight "after breakfast"`.
inline QString describe(const std::optional<EntryFields> &fields)
{
    if (!fields)
        return QStringLiteral("nothing");
    return QStringLiteral("%1 %2 \"%3\"").arg(fields->value.toString(), fields->category, fields->note);
}

/// Each field on its own, none of them null.
inline QStringList fieldValues(const EntryFields &fields)
{
    return {QStringLiteral("value ") + fields.value.toString(),
            QStringLiteral("time %1").arg(toEpochMilliseconds(fields.recordedAt.instant)),
            QStringLiteral("category ") + fields.category, QStringLiteral("note ") + fields.note};
}

using ExpectedEntries = std::map<ClientEntryId, ExpectedEntry>;
/// Of each owner; an entry is recorded on one computer.
using ExpectedState = std::map<UserName, ExpectedEntries>;

} // namespace daybook
