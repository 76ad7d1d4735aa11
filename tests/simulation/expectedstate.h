#pragma once

#include "sync/internal/protocol/fieldcodec.h"
#include "sync/record/fieldsjson.h"
#include "tests/simulation/simulatedserver.h"

#include <map>
#include <optional>

namespace daybook {

class Device;

/// The expected state of one record, derived only from the actions of the users.
struct ExpectedRecord
{
    std::optional<Fields> fields;      ///< Empty if the record must not exist.
    const Device *device = nullptr;    ///< The device that last wrote the record.
    bool isConcurrentlyEdited = false; ///< If true, merging decides the final fields.
    bool wasRejected = false;
    bool wasDiscarded = false;        ///< A user has discarded a change.
    bool isCancelRequested = false;   ///< The client is asking the server to cancel the change.
    QList<Fields> savedVersions = {}; ///< Each saved value must remain recoverable.
};

/// Formats \p fields for the trace.
inline QString describe(const std::optional<Fields> &fields)
{
    return fields ? QString::fromUtf8(encodeFields(*fields)) : QStringLiteral("absent");
}

/// Returns the values of the merge group in \p fields as one string.
inline QString rangeOf(const Fields &fields)
{
    return QStringLiteral("range %1 to %2")
        .arg(fields.get<Decimal>(QStringLiteral("minimum")).toString(),
             fields.get<Decimal>(QStringLiteral("maximum")).toString());
}

/// Returns one labeled, non-null string for the merge group and for each other field of both collections.
/// \p fields must have the types of the latest release.
inline QStringList fieldValues(const Fields &fields)
{
    QStringList values = {rangeOf(fields),
                          QStringLiteral("value ") + fields.get<Decimal>(QStringLiteral("value")).toString()};
    for (const QString &name : {QStringLiteral("recordedAt"), QStringLiteral("dueAt")})
        values.append(name + u' ' +
                      QString::number(toEpochMilliseconds(fields.get<OffsetDateTime>(name).instant)));
    for (const QString &name : {QStringLiteral("category"), QStringLiteral("note"), QStringLiteral("label")})
        values.append(name + u' ' + fields.get<QString>(name));
    return values;
}

using ExpectedRecords = std::map<RecordId, ExpectedRecord>;
/// The expected records of each user.
using ExpectedState = std::map<UserName, ExpectedRecords>;

} // namespace daybook
