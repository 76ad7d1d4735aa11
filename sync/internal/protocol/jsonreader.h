#pragma once

#include "sync/internal/protocol/problem.h"

#include <QByteArray>
#include <QString>

#include <string>
#include <variant>
#include <vector>

namespace daybook {

/// The maximum nesting depth.
constexpr int maximumJsonDepth = 32;
/// The maximum number of members per object. It bounds the quadratic check for duplicate keys.
constexpr std::size_t maximumJsonMembers = 64;
/// The maximum number of values per document. Small values cost far more time and memory than their text
/// size.
constexpr int maximumJsonValues = 20'000;

struct JsonMember;
struct JsonValue;

/// The original text of a JSON number, which preserves all digits.
struct JsonNumber
{
    std::string text;
};

/// The unescaped content of a JSON string. Short strings need no allocation, unlike with QString.
struct JsonString
{
    std::string utf8;

    /// Converts the content. Unlike QString::fromUtf8(), keeps a leading U+FEFF.
    QString toString() const;
};

using JsonArray = std::vector<JsonValue>;
using JsonObject = std::vector<JsonMember>;

/// A JSON value. Unlike QJsonValue, it preserves the digits of numbers and the order of members.
struct JsonValue
{
    std::variant<std::nullptr_t, bool, JsonNumber, JsonString, JsonArray, JsonObject> content;

    bool isNull() const { return std::holds_alternative<std::nullptr_t>(content); }
};

/// A name and its value in a JSON object.
struct JsonMember
{
    JsonString name;
    JsonValue value;
};

/// Parses \p text strictly (RFC 8259, UTF-8 without a byte order mark).
///
/// Returns MALFORMED_JSON for a syntax error, a duplicate key or an exceeded limit. Returns VALIDATION_FAILED
/// with a JSON Pointer if the exponent of a number overflows.
DAYBOOKSYNC_EXPORT Decoded<JsonValue> readJson(const QByteArray &text, int maxValues = maximumJsonValues);

/// Returns \p name as an escaped JSON Pointer segment (RFC 6901), including the leading slash.
QString jsonPointerSegment(const QString &name);

} // namespace daybook
