#pragma once

#include "sync/record/field.h"

#include <QList>

#include <optional>

namespace daybook {

/// The maximum number of collections in a Schema, and in one account on the server.
constexpr int maximumCollections = 32;
/// The maximum number of fields in a record.
constexpr qsizetype maximumFieldCount = 64;

/// Returns true if \p name matches `[a-z][a-z0-9_]{0,31}`.
bool isValidCollectionName(QStringView name);
/// Returns true if \p name matches `[A-Za-z][A-Za-z0-9_]{0,63}`.
bool isValidFieldName(QStringView name);

/// Describes an HTTP endpoint of `schemaVersion` 1, whose bodies have a fixed list of fields as top-level
/// members. All other fields of the collection are *nested* in the member `fields`. See protocol.md.
///
/// This type exists for collections that are older than `/v1/collections`. New collections do not need it.
struct FlatEndpoint
{
    QByteArray path;        ///< such as `/v1/entries`
    QString idMember;       ///< the JSON member for the RecordId
    QString serverIdMember; ///< the JSON member for the id that the server assigns
    QStringList fields;     ///< top-level fields of type Text, Decimal or DateTime, in fingerprint order

    bool operator==(const FlatEndpoint &) const = default;
};

/// Describes a record type. Storage, JSON encoding, merging and validation are derived from it.
///
/// Copying is cheap, because all members are implicitly shared.
struct Collection
{
    QString name; ///< the name in URLs and of the SQLite table; see isValidCollectionName()
    QList<Field> fields = {};
    /// Lists of field names for which the local database keeps an index. An index starts with the account and
    /// omits deleted records.
    QList<QStringList> indexes = {};
    /// An optional check for rules that involve several fields. It can be called in any thread.
    Result<void> (*validate)(const Fields &) = nullptr;
    std::optional<FlatEndpoint> flatEndpoint = {};
    /// An optional function that combines two records which two devices created with the same id; see
    /// RecordStore::apply(). If it is null or returns no value, differing records are a conflict. It can be
    /// called in any thread.
    std::optional<Fields> (*mergeCreates)(const Fields &local, const Fields &remote) = nullptr;

    /// Returns the description of the field \p fieldName, or null if there is none.
    const Field *field(const QString &fieldName) const;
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

/// The collections of an application. Pass the same schema to every object that opens its database.
struct Schema
{
    QList<Collection> collections;

    /// Returns the collection \p name, or null if there is none.
    const Collection *find(const QString &name) const;
    /// Checks the descriptors. Fails with InvalidArgument and names the collection and the field.
    Result<void> check() const;
};

} // namespace daybook
