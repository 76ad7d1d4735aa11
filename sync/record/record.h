#pragma once

#include "sync/core/ids.h"
#include "sync/record/collection.h"
#include "sync/record/syncstate.h"

#include <optional>

namespace daybook {

/// The last known state of a record on the server.
struct ServerState
{
    QString serverId; ///< assigned by a FlatEndpoint; empty if only a tombstone or receipt was received
    qint64 version = 0;
    Fields fields;
    bool deleted = false;

    bool operator==(const ServerState &) const = default;
};

/// The local state of a record: its server state with all unfinished operations applied.
struct Record
{
    Collection collection;
    RecordId id;
    Fields fields;
    bool deleted = false;
    std::optional<ServerState> server = {}; ///< empty until the server has acknowledged the record
    SyncStatus sync = {};                   ///< the sync state, and the error if there is one
    /// The fields in which the user must choose a side while the state is SyncState::Conflict. The list is
    /// empty if one side deleted the record.
    QStringList conflictingFields = {};

    /// Returns the field \p name as Field::toVariant() converts it, or a null QVariant if it is absent.
    QVariant value(const QString &name) const;
    QVariantMap values() const; ///< the described fields that are present
    /// Returns the last known values on the server, or an empty map if the server does not have the record.
    QVariantMap serverValues() const;

    bool operator==(const Record &) const = default;
};

QDebug operator<<(QDebug debug, const Record &record);

/// An edit of a record, together with the merge base that is needed to detect concurrent changes.
///
/// Fields that the collection does not describe keep their values, even if `fields` omits them.
struct RecordEdit
{
    RecordId id;
    Fields base;                       ///< the fields when the editor was opened
    std::optional<qint64> baseVersion; ///< the server version at that time, if any
    Fields fields;
};

/// A record in the change feed that was not applied because its collection's descriptor rejects it.
struct InvalidRecord
{
    QString collection;
    RecordId id; ///< null if the change has no valid id
    qint64 version = 0;
    QString detail; ///< names the invalid field; never contains a value

    bool operator==(const InvalidRecord &) const = default;
};

} // namespace daybook
