#pragma once

#include <QByteArray>
#include <QString>

namespace daybook::server {

/// A statement parameter. Only the default constructor produces NULL; a null string or array is empty.
struct SqlValue
{
    enum class Type { Null, Integer, Text, Blob };

    SqlValue() = default;
    SqlValue(qint64 value) : type(Type::Integer), integer(value) {}
    SqlValue(const QString &value) : type(Type::Text), bytes(value.toUtf8()) {}
    SqlValue(const QByteArray &value) : type(Type::Blob), bytes(value) {}

    /// Returns a text parameter for \p text, which is already encoded as UTF-8.
    static SqlValue fromUtf8(const QByteArray &text)
    {
        SqlValue value(text);
        value.type = Type::Text;
        return value;
    }

    Type type = Type::Null;
    qint64 integer = 0;
    QByteArray bytes;
};

} // namespace daybook::server
