#pragma once

#include <DaybookSync/Field>
#include <DaybookSync/Ids>

#include <QMap>

#include <optional>

namespace daybook {

/// The maximum number of collections in a Schema, and in one account on the server.
constexpr int maximumCollections = 32;
/// The maximum number of fields in a record.
constexpr qsizetype maximumFieldCount = 64;
/// The size of the fields of a record that every server accepts, in bytes of JSON.
constexpr int coreRecordBytes = 16 * 1024;

/// Returns true if \p name matches `[a-z][a-z0-9_]{0,31}`.
DAYBOOKSYNC_EXPORT bool isValidCollectionName(QStringView name);
/// Returns true if \p name matches `[A-Za-z][A-Za-z0-9_]{0,63}`.
DAYBOOKSYNC_EXPORT bool isValidFieldName(QStringView name);

/// An integer that the local database computes from each record when it stores the record. It is never
/// synced.
///
/// Use its name like that of a Field::Integer in a Query and in Collection::indexes.
struct DerivedField
{
    QString name; ///< choose another name when the results of `compute` change, so that stored values follow
    /// Must depend only on \p fields, which can be incomplete. It can be called in any thread.
    qint64 (*compute)(const Fields &fields) = nullptr;

    Field toField() const { return {name, Field::Integer}; }

    bool operator==(const DerivedField &) const = default;
};

/// Describes a record type. Storage, JSON encoding, merging and validation are derived from it.
///
/// Copying is cheap, because all members are implicitly shared.
struct DAYBOOKSYNC_EXPORT Collection
{
    /// The name in URLs and of the SQLite table; see isValidCollectionName().
    ///
    /// These names are reserved: `accounts`, `attempt_totals`, `collections`, `finished_operations`,
    /// `history_of_record`, `invalid_records`, `meta`, `offline_operations`, `operation_attempts`,
    /// `record_history`, `record_tombstones`, `server_checkpoints`, and all that start with `operations_` or
    /// `sqlite_`.
    ///
    /// `daybook-server` reserves `entries`, in which it rejects the records of other applications. It also
    /// reads or writes `trackers`, `tracker_settings`, `settings`, `reading_targets` and
    /// `replaced_definitions`; see "Reserved collections" in protocol.md.
    QString name;
    QList<Field> fields = {};
    /// Lists of field names for which the local database keeps an index. An index starts with the account and
    /// omits deleted records. An index on a single optional text also omits the records without that text.
    QList<QStringList> indexes = {};
    /// An optional check for rules that involve several fields. It can be called in any thread.
    Result<void> (*validate)(const Fields &) = nullptr;
    /// Set this function if the ids are derived from a natural key, so that two devices can create the same
    /// record. It returns the state that applies while the record with \p fields
    /// does not exist, which is the merge base of such creations. It can be called in any thread.
    Fields (*implicitState)(const Fields &fields) = nullptr;
    QList<DerivedField> derivedFields = {};
    /// Set this function if a record can stand in for a record with another id. It returns that id, or a null
    /// id. When the revisions of the deleted record with \p fields are purged, that id gets a local
    /// tombstone, so that Database::create() treats it as deleted. It can be called in any thread.
    RecordId (*aliasId)(const Fields &fields) = nullptr;
    /// The maximum size of the fields of a record as JSON, from coreRecordBytes to 512 KiB. If the server
    /// accepts less, a larger record needs attention until the server announces a sufficient limit; see
    /// "Large records" in protocol.md. A release can raise the limit, but cannot lower it.
    int maximumBytes = coreRecordBytes;
    /// Set this function to merge a record that was inserted with InsertPolicy::IfOnServer::Share with the
    /// one that another device has created. \p remote is empty if the server has a deletion. Returning no
    /// value leaves the conflict to the user. It can be called in any thread.
    std::optional<Fields> (*mergeCreations)(const Fields &local,
                                            const std::optional<Fields> &remote) = nullptr;

    /// Returns the description of the field \p fieldName, or null if there is none.
    const Field *field(const QString &fieldName) const;
    const DerivedField *derivedField(const QString &fieldName) const; ///< null if there is none
    /// Returns the names in the merge group of the field \p fieldName, or only that name if it has no group.
    QStringList mergeUnit(const QString &fieldName) const;
    /// Merges the changes that \p preferred and \p other made to \p base. If they conflict, \p preferred
    /// wins.
    Fields merge(const Fields &base, const Fields &preferred, const Fields &other) const;
    /// Checks each described field of \p values and then calls `validate`. Ignores other fields.
    Result<void> check(const Fields &values) const;

    /// Returns \p base with the \p changes, which are converted with Field::fromVariant(). Fails and names
    /// the field if it is not described or its value does not convert. Does not call check().
    Result<Fields> toFields(const QVariantMap &changes, Fields base = {}) const;
    /// Converts the described fields of \p values with Field::toVariant(). Omits absent fields.
    QVariantMap toValues(const Fields &values) const;

    /// Returns the described fields of \p values together with the undescribed fields of \p source.
    Fields withUnknownFields(const Fields &values, const Fields &source) const;

    bool operator==(const Collection &) const = default;
};

} // namespace daybook
