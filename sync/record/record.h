#pragma once

#include <DaybookSync/Collection>
#include <DaybookSync/Ids>
#include <DaybookSync/SyncState>

#include <QMetaType>
#include <QString>

#include <optional>

namespace daybook {

/// The last known state of a record on the server.
struct ServerState
{
    qint64 version = 0;
    Fields fields;
    bool deleted = false;

    bool operator==(const ServerState &) const = default;
};

/// The local state of the record to which a Field::Reference refers.
struct DAYBOOKSYNC_EXPORT ReferencedRecord
{
    Collection collection;
    Fields fields;        ///< the last values that this device knows, also if the record has been deleted
    QString displayField; ///< Field::displayField, or its default
    /// True if the record has been deleted or discarded, or if a complete download has not delivered it.
    bool isMissing = false;

    QVariant value(const QString &name) const; ///< see Record::value()
    QVariantMap values() const;                ///< the described fields that are present

    QString displayText() const; ///< the value of `displayField` in the default locale

    bool operator==(const ReferencedRecord &) const = default;
};

/// The local state of a record: its server state with all unfinished operations applied.
struct DAYBOOKSYNC_EXPORT Record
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
    /// The explanation in SyncState::NeedsAttention, in the form of Database::syncError().
    QString rejectionReason = {};
    AccountId account = {}; ///< the account from which the record was read
    /// The records to which the references refer, by field name. If one of them is missing, rejected or in
    /// conflict with a deletion, the state is SyncState::NeedsAttention, with the code `BROKEN_REFERENCE`.
    QMap<QString, ReferencedRecord> references = {};
    /// Names a record whose change must be sent before the change of this record; otherwise empty.
    QString waitingFor = {};

    /// Returns the field \p name as Field::toVariant() converts it, or a null QVariant if it is absent.
    QVariant value(const QString &name) const;
    QVariantMap values() const; ///< the described fields that are present
    /// Returns the last known values on the server, or an empty map if the server does not have the record.
    QVariantMap serverValues() const;

    bool operator==(const Record &other) const; ///< ignores `rejectionReason` and the later members
};

DAYBOOKSYNC_EXPORT QDebug operator<<(QDebug debug, const Record &record);

/// A record in the change feed that was not applied, because its collection's descriptor rejects it or its
/// version has decreased.
struct InvalidRecord
{
    QString collection;
    RecordId id; ///< null if the change has no valid id
    qint64 version = 0;
    QString detail; ///< names the invalid field; never contains a value

    bool operator==(const InvalidRecord &) const = default;
};

/// Specifies the treatment of a new record whose id is already in use.
struct InsertPolicy
{
    /// Applies if a record has the id.
    enum class IfPresent { Keep, Overwrite };
    /// Applies if the record with the id has been deleted.
    enum class IfDeleted {
        Skip,
        Restore,
        /// Restores the record if this device has deleted it. Otherwise the record is created, and the
        /// deletion on the server becomes a conflict.
        RestoreOwn,
    };
    /// Applies if the next sync finds other values or a deletion under the id.
    enum class IfOnServer {
        /// The user decides. The creation cannot be undone, because that could delete the record of
        /// another device.
        Conflict,
        /// Like Conflict, for a record that means the same on all devices. Undo deletes it for all of them,
        /// unless the creation is unsent. Collection::mergeCreations can resolve the conflict.
        Share,
        /// The record takes the server state, unless that is a deletion or the record has been changed since
        /// its creation. Undo keeps a record that another device has created.
        Adopt,
    };

    IfPresent ifPresent = IfPresent::Keep;
    IfDeleted ifDeleted = IfDeleted::Skip;
    IfOnServer ifOnServer = IfOnServer::Conflict;
};

/// The effect of inserting one record.
enum class InsertOutcome { Created, Restored, Overwritten, Kept, Skipped };

/// Specifies the side of a conflict that the user keeps.
enum class KeptVersion {
    Local,
    Remote,
    Both, ///< the record takes the server state, and the local state, unless deleted, becomes a new record
};

/// The reason why a revision was replaced. The values are stored in the database and must not change.
enum class RevisionReason {
    Edited = 0,
    Deleted = 1,
    Merged = 2,           ///< a three-way merge applied changes from the server
    ChangedRemotely = 3,  ///< another device changed the record
    Discarded = 4,        ///< the user discarded the change
    ConflictResolved = 5, ///< the revision is the losing side of a conflict
    BulkInsertUndone = 6, ///< the user undid the bulk insertion that added the record
    AdjustedByServer = 7, ///< the server stored other values than this device sent
};

/// An earlier state of a record.
struct Revision
{
    RevisionReason reason = RevisionReason::Edited;
    Instant replacedAt;
    std::optional<qint64> version; ///< the server version at that time
    Fields fields;

    bool operator==(const Revision &) const = default;
};

} // namespace daybook
