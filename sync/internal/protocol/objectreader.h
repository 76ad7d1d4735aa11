#pragma once

#include "sync/core/ids.h"
#include "sync/core/offsetdatetime.h"
#include "sync/internal/protocol/jsonreader.h"

#include <bitset>
#include <limits>
#include <optional>
#include <utility>

namespace daybook {

constexpr int unlimitedLength = std::numeric_limits<int>::max();
constexpr qint64 unlimitedInteger = std::numeric_limits<qint64>::max();

/// Reads and validates the members of one JSON object.
///
/// If a member is missing or invalid, the accessor records an error and returns a default value. Check
/// isValid() after reading all members. Member names must be ASCII. The JsonValue must outlive the reader.
class DAYBOOKSYNC_EXPORT ObjectReader
{
public:
    /// If \p value is not an object, records a single error with an empty pointer.
    explicit ObjectReader(const JsonValue &value);

    QString text(QAnyStringView name, int maximumCodePoints = unlimitedLength);
    /// Reads a string and checks it with \p validate.
    QString text(QAnyStringView name, Result<void> (*validate)(const QString &));
    /// Reads a string. Returns an empty string if the member is absent or null.
    QString optionalText(QAnyStringView name, int maximumCodePoints = unlimitedLength);
    Decimal decimal(QAnyStringView name);
    OffsetDateTime time(QAnyStringView name);
    /// Reads a time that only informs. Returns the epoch if the member is absent or has another format.
    Instant optionalInstant(QAnyStringView name);
    bool boolean(QAnyStringView name);
    /// Reads a Boolean. Returns false if the member is absent or null.
    bool optionalBoolean(QAnyStringView name) { return has(name) && boolean(name); }
    /// Reads an integer in any JSON notation, such as `3` or `3.0`.
    qint64 integer(QAnyStringView name, qint64 minimum = 0, qint64 maximum = unlimitedInteger);
    RecordId recordId(QAnyStringView name);
    /// Returns a nested object for use with another ObjectReader, or null after recording an error.
    const JsonValue *object(QAnyStringView name);
    QStringList texts(QAnyStringView name);
    /// Returns an array, or an empty array after recording an error.
    const JsonArray &array(QAnyStringView name);
    /// Returns an optional member of any type, or nullptr if it is absent or JSON null.
    const JsonValue *any(QAnyStringView name);
    /// Returns true if the member is present and not null.
    bool has(QAnyStringView name) const;

    /// Reads `schemaVersion`. If it differs from \p version, problem() reports only that error.
    void requireSchemaVersion(int version);
    /// Records an error for the member \p name.
    void reject(QAnyStringView name, const QString &detail);
    /// Records an error for each member that has not been read.
    void rejectUnknownMembers();

    bool isValid() const { return m_errors.isEmpty() && !m_isSchemaUnsupported; }
    /// Returns SCHEMA_VERSION_UNSUPPORTED, or VALIDATION_FAILED with the recorded errors.
    Problem problem() const;
    /// Describes the first error, such as `/version is required`. The text contains no values.
    QString firstError() const;

private:
    const JsonMember *find(QAnyStringView name) const;
    const JsonValue *read(QAnyStringView name);
    template<typename T>
    const T *required(QAnyStringView name, QLatin1StringView typeName);
    void addError(const QString &pointer, const QString &detail);

    const JsonObject *m_members; ///< null if the value is not an object
    std::bitset<maximumJsonMembers> m_knownMembers;
    QList<ValidationError> m_errors;
    bool m_isSchemaUnsupported = false;
};

/// Decodes a request \p body with \p read. Returns a Problem if a member is invalid or unknown.
template<typename Read>
auto decodeRequest(const JsonValue &body, Read read)
    -> Decoded<decltype(read(std::declval<ObjectReader &>()))>
{
    ObjectReader members(body);
    auto message = read(members);
    members.rejectUnknownMembers();
    if (!members.isValid())
        return members.problem();
    return message;
}

/// Parses the request \p body, and then decodes it.
template<typename Read>
auto decodeRequest(const QByteArray &body, Read read) -> decltype(decodeRequest(JsonValue(), read))
{
    TRY_ASSIGN(const JsonValue json, readJson(body));
    return decodeRequest(json, read);
}

/// Decodes a response \p body with \p read. Returns no value if a member is invalid. Ignores unknown members,
/// which a newer server may send. After a failure, sets \p error to its description unless \p error is null.
template<typename Read>
auto decodeResponse(const QByteArray &body, Read read, QString *error = nullptr,
                    int maxValues = maximumJsonValues)
    -> std::optional<decltype(read(std::declval<ObjectReader &>()))>
{
    const Decoded<JsonValue> json = readJson(body, maxValues);
    if (!json) {
        if (error)
            *error = QStringLiteral("the body is not valid JSON");
        return std::nullopt;
    }
    ObjectReader members(*json);
    auto message = read(members);
    if (!members.isValid()) {
        if (error)
            *error = members.firstError();
        return std::nullopt;
    }
    return message;
}

} // namespace daybook
