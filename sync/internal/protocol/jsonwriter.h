#pragma once

#include "sync/core/clock.h"
#include "sync/core/decimal.h"

#include <QByteArray>
#include <QList>
#include <QString>

#include <string>

namespace daybook {

struct JsonValue;

/// Builds one compact JSON object.
///
/// Members appear in call order, so the output is deterministic.
class DAYBOOKSYNC_EXPORT JsonWriter
{
public:
    JsonWriter &text(QAnyStringView name, const QString &value);
    JsonWriter &number(QAnyStringView name, qint64 value);
    JsonWriter &number(QAnyStringView name, const Decimal &value);
    JsonWriter &boolean(QAnyStringView name, bool value);
    /// Adds \p value as an RFC 3339 timestamp in UTC.
    JsonWriter &time(QAnyStringView name, Instant value);
    /// Adds \p value, which must be serialized JSON.
    JsonWriter &rawJson(QAnyStringView name, QByteArrayView value);

    /// Returns the serialized object.
    QByteArray object() const;

private:
    void beginMember(QAnyStringView name);

    std::string m_text; ///< without the closing brace; empty if there are no members
};

/// Returns \p text as a quoted and escaped JSON string.
DAYBOOKSYNC_EXPORT QByteArray jsonString(const QString &text);
/// Serializes \p value without whitespace. Numbers keep their original digits.
QByteArray serializeJson(const JsonValue &value);
/// Returns a JSON array of \p elements, which must be serialized JSON.
DAYBOOKSYNC_EXPORT QByteArray jsonArray(const QList<QByteArray> &elements);

} // namespace daybook
