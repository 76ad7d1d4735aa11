#pragma once

#include <DaybookSync/Fields>
#include <DaybookSync/Result>

#include <QVariant>

namespace daybook {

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
/// | Reference | QString with the id | RecordId and QUuid |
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
        /// The id of a record in the collection `target`. A change is sent only after the server has that
        /// record, and the deletion of that record follows the changes that remove such references.
        Reference = 11,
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
    QString target = {}; ///< the collection of the records to which a Reference refers
    /// The field of `target` that views, orders and messages use for a Reference. The default is the first
    /// Text, or else the first field.
    QString displayField = {};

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

} // namespace daybook
