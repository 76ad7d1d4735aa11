#pragma once

#include <DaybookSync/Decimal>
#include <DaybookSync/OffsetDateTime>
#include <DaybookSync/Result>

#include <QList>
#include <QMap>
#include <QString>
#include <QStringList>
#include <QVariant>

#include <initializer_list>
#include <optional>
#include <variant>

/// \file
/// The description of records, their exact values, and a lossless JSON form of the values.

namespace daybook {

/// A serialized JSON array or object, or a number that Decimal cannot represent.
struct JsonText
{
    QByteArray json; ///< UTF-8; RecordStore converts it to the canonical form of encodeFields()

    bool operator==(const JsonText &) const = default;
};

/// The exact value of one field, as it is stored and synced. std::monostate means that the field is absent.
///
/// Each JSON value has one form, so a client keeps the fields that it does not describe. For example, a
/// Field::Date is text, and a Field::Real is a Decimal if it has few digits. See Field::toVariant().
using FieldValue = std::variant<std::monostate, QString, Decimal, OffsetDateTime, bool, JsonText>;

/// The content of a record: values by field name. Implicitly shared.
///
/// Empty text is equivalent to an absent field, and is not stored. An instance can contain fields that the
/// record's Collection does not describe, because a newer client wrote them.
class DAYBOOKSYNC_EXPORT Fields
{
public:
    Fields() = default;
    Fields(std::initializer_list<std::pair<QString, FieldValue>> values);

    /// Sets the field \p name. Removes it if \p value is std::monostate or empty text.
    Fields &set(const QString &name, const FieldValue &value);
    FieldValue value(const QString &name) const;

    /// Returns the field \p name, or a default-constructed value if it is absent or has another type.
    template<typename T>
    T get(const QString &name) const
    {
        const T *typed = std::get_if<T>(find(name));
        return typed ? *typed : T();
    }

    bool contains(const QString &name) const { return find(name) != nullptr; }
    bool isEmpty() const { return m_values.isEmpty(); }
    QStringList names() const; ///< in ascending order

    auto begin() const { return m_values.cbegin(); }
    auto end() const { return m_values.cend(); }

    /// Also compares the UTC offsets of times. See differingFields().
    friend DAYBOOKSYNC_EXPORT bool operator==(const Fields &a, const Fields &b);

private:
    const FieldValue *find(const QString &name) const;

    /// Sorted by name. A record has few fields, and a list needs one allocation for all of them.
    QList<std::pair<QString, FieldValue>> m_values;
};

/// Returns the names of the fields in which \p a and \p b differ, ignoring UTC offsets, in ascending order.
DAYBOOKSYNC_EXPORT QStringList differingFields(const Fields &a, const Fields &b);

DAYBOOKSYNC_EXPORT QDebug operator<<(QDebug debug, const Fields &fields);

/// Describes one field of a Collection, and converts its values.
///
/// | Type | toVariant() returns | fromVariant() also accepts |
/// | --- | --- | --- |
/// | Text | QString | |
/// | Boolean | bool | |
/// | Integer | qint64 | other integers, and whole doubles up to 2^53 |
/// | Real | double | Decimal, and integers up to 2^53 |
/// | Decimal | double | Decimal and integers |
/// | Date | QDate | |
/// | DateTime | QDateTime with its UTC offset | |
/// | TextSet | QStringList, sorted and without duplicates | a QVariantList of strings |
/// | Map | QVariantMap | QVariantHash and QJsonObject |
/// | Json | QJsonValue | QJsonDocument, and the containers of Qt's JSON and variant types |
///
/// A null QVariant means that the field is absent. So do empty text, an empty set and an empty map.
struct DAYBOOKSYNC_EXPORT Field
{
    /// The values are stored and must not change.
    enum Type : int {
        Text = 1,
        Boolean = 4,
        Integer = 6,  ///< signed, with 64 bits
        Real = 7,     ///< a finite double
        Decimal = 2,  ///< exact; at most 15 digits, of which `scale` follow the decimal point
        Date = 8,     ///< in the years 1 to 9999
        DateTime = 3, ///< in the years 1 to 9999, with milliseconds and a UTC offset in whole minutes
        TextSet = 9,  ///< additions and removals of different devices are merged
        Map = 10,     ///< at most 64 JSON values, which are merged by key
        Json = 5,     ///< an array or object, which is merged as one value
    };

    static constexpr int defaultScale = 3; ///< the scale of the class Decimal
    static constexpr int maximumScale = 15;

    QString name; ///< the JSON member; see isValidFieldName()
    Type type = Text;
    bool isRequired = false;      ///< a field that is added after a release must be optional
    int maximumCodePoints = 2000; ///< applies to a Text, and to each element of a TextSet
    int mergeGroup = 0;           ///< fields with the same nonzero group are merged as a unit
    int scale = defaultScale;     ///< the number of fraction digits of a Decimal
    /// The number of levels of nested objects that a Map merges by key. With 2, changes to different
    /// properties of one member do not conflict.
    int mergeDepth = 1;
    /// If set, a Map of objects never loses a key. A member that an edit, an undo or the resolution of a
    /// conflict would remove stays, and gets a property of this name with the value `true`.
    QString removalMark = {};

    /// Returns true if \p value is present and is a value of this type.
    bool accepts(const FieldValue &value) const;
    /// Checks the presence, type and length of \p value. The error names the field.
    Result<void> check(const FieldValue &value) const;

    /// Converts \p value to the form in which it is stored and synced. Never parses text. Rounds only the
    /// binary error of a Decimal, so that 0.1 + 0.2 is stored as 0.3.
    ///
    /// Fails and names the field if \p value has another type or cannot be stored exactly. Does not apply
    /// `isRequired` and `maximumCodePoints`; see check().
    Result<FieldValue> fromVariant(const QVariant &value) const;
    /// Converts \p value for the application. Returns a null QVariant unless accepts() is true.
    QVariant toVariant(const FieldValue &value) const;

    bool operator==(const Field &) const = default;
};

DAYBOOKSYNC_EXPORT QDebug operator<<(QDebug debug, const Field &field);

/// The maximum number of collections in a Schema, and in one account on the server.
constexpr int maximumCollections = 32;
/// The maximum number of fields in a record.
constexpr qsizetype maximumFieldCount = 64;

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
    /// These names are reserved: `accounts`, `collections`, `history_of_record`,
    /// `invalid_records`, `meta`, `offline_operations`, `operation_attempts`, `record_history`,
    /// `record_tombstones`, `server_checkpoints`, and all that start with `operations_` or `sqlite_`.
    QString name;
    QList<Field> fields = {};
    /// Lists of field names for which the local database keeps an index. An index starts with the account and
    /// omits deleted records. An index on a single optional text also omits the records without that text.
    QList<QStringList> indexes = {};
    /// An optional check for rules that involve several fields. It can be called in any thread.
    Result<void> (*validate)(const Fields &) = nullptr;
    /// Set this function if the ids are derived from a natural key, so that two devices can create the same
    /// record with RecordStore::apply(). It returns the state that applies while the record with \p fields
    /// does not exist, which is the merge base of such creations. It can be called in any thread.
    Fields (*implicitState)(const Fields &fields) = nullptr;
    QList<DerivedField> derivedFields = {};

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

/// The collections of an application. Pass the same schema to every object that opens its database.
struct DAYBOOKSYNC_EXPORT Schema
{
    QList<Collection> collections;

    /// Returns the collection \p name, or null if there is none.
    const Collection *find(const QString &name) const;
    /// Checks the descriptors. Fails with InvalidArgument and names the collection and the field.
    Result<void> check() const;
};

/// Returns \p fields as a JSON object in canonical form: no whitespace, members in ascending order, times in
/// RFC 3339, and decimals without exponents or trailing zeros.
DAYBOOKSYNC_EXPORT QByteArray encodeFields(const Fields &fields);
/// Returns \p value as JSON in the form of encodeFields().
DAYBOOKSYNC_EXPORT QByteArray encodeFieldValue(const FieldValue &value);

/// Parses the JSON object \p json. Members that are null or empty text are omitted.
///
/// The values are not validated. \p collection only decides which strings are times, so a field that it does
/// not describe is encoded again without loss. Fails with InvalidArgument if \p json is not an object.
DAYBOOKSYNC_EXPORT Result<Fields> decodeFields(const Collection &collection, const QByteArray &json);
/// Parses a JSON array of objects, each like decodeFields().
DAYBOOKSYNC_EXPORT Result<QList<Fields>> decodeFieldsList(const Collection &collection,
                                                          const QByteArray &json);

/// Validates \p fields for saving, including their size, and returns them with each JsonText in canonical
/// form. The error names the field.
DAYBOOKSYNC_EXPORT Result<Fields> prepareFields(const Collection &collection, const Fields &fields);

} // namespace daybook
