#pragma once

#include <DaybookSync/Decimal>
#include <DaybookSync/OffsetDateTime>

#include <QList>
#include <QString>
#include <QStringList>

#include <initializer_list>
#include <variant>

namespace daybook {

/// A serialized JSON array or object, or a number that Decimal cannot represent.
struct JsonText
{
    QByteArray json; ///< UTF-8; it is stored without whitespace, and with sorted members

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

} // namespace daybook
