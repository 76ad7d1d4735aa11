#include "sync/internal/protocol/batchmessages.h"

#include "sync/internal/protocol/jsonwriter.h"
#include "sync/internal/protocol/membernames.h"
#include "sync/internal/protocol/objectreader.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView operations("operations");
constexpr QLatin1StringView results("results");
constexpr QLatin1StringView operationId("operationId");
constexpr QLatin1StringView method("method");
constexpr QLatin1StringView path("path");
constexpr QLatin1StringView ifMatch("ifMatch");
constexpr QLatin1StringView headers("headers");
constexpr QLatin1StringView content("body");
constexpr QLatin1StringView fingerprintMember("fingerprint");

/// Returns a null string if the member is absent or null, and a non-null string otherwise.
QString readNullableText(ObjectReader &members, QLatin1StringView name)
{
    const QString text = members.optionalText(name);
    const JsonValue *value = members.any(name);
    const bool isText = value && std::holds_alternative<JsonString>(value->content);
    if (isText && text.isNull())
        return u""_s;
    return text;
}

QByteArray readBody(ObjectReader &members)
{
    const JsonValue *value = members.any(content);
    return value ? serializeJson(*value) : QByteArray();
}

BatchElement readBatchElement(const JsonValue &value, const std::shared_ptr<const JsonValue> &batch)
{
    ObjectReader members(value);
    BatchElement element;
    element.operation.operationId = readNullableText(members, operationId);
    element.operation.method = members.text(method).toUtf8();
    element.operation.path = members.text(path).toUtf8();
    element.operation.ifMatch = readNullableText(members, ifMatch).toUtf8();
    element.operation.body = readBody(members);
    if (const JsonValue *body = members.any(content)) {
        element.body = {batch, body};
        // The server needs the id to fail later operations on a record whose create is invalid.
        element.recordId = ObjectReader(*body).recordId(member::id);
    }
    members.rejectUnknownMembers();
    if (!members.isValid())
        element.problem = members.problem();
    return element;
}

QByteArray encodeBatchHeaders(const BatchResult &result)
{
    JsonWriter writer;
    for (const auto &[name, value] : result.headers)
        writer.text(QLatin1StringView(name), QString::fromLatin1(value));
    return writer.object();
}

QByteArray encodeResult(const BatchResult &result)
{
    const QByteArrayView jsonNull = "null";
    JsonWriter writer;
    if (result.operationId.isNull())
        writer.rawJson(operationId, jsonNull);
    else
        writer.text(operationId, result.operationId);
    writer.number(member::status, result.status);
    if (!result.confirmation)
        return writer.rawJson(headers, encodeBatchHeaders(result))
            .rawJson(content, result.body.isEmpty() ? jsonNull : result.body)
            .object();
    const auto &[version, changeNumber, fingerprint] = *result.confirmation;
    writer.number(member::version, version).number(member::changeNumber, changeNumber);
    writer.text(fingerprintMember, QString::fromLatin1(fingerprint.toHex()));
    return writer.object();
}

BatchResult readResult(ObjectReader &members)
{
    BatchResult result;
    result.operationId = readNullableText(members, operationId);
    result.status = static_cast<int>(members.integer(member::status, 100, 599));
    if (members.has(fingerprintMember)) {
        result.confirmation = {members.integer(member::version, 1), members.integer(member::changeNumber, 1),
                               QByteArray::fromHex(members.text(fingerprintMember).toLatin1())};
        return result;
    }
    if (const JsonValue *object = members.object(headers)) {
        for (const JsonMember &line : std::get<JsonObject>(object->content))
            if (const auto *text = std::get_if<JsonString>(&line.value.content))
                result.headers.emplaceBack(QByteArray::fromStdString(line.name.utf8),
                                           QByteArray::fromStdString(text->utf8));
    }
    result.body = readBody(members);
    return result;
}

} // namespace

QByteArray encodeBatch(const std::vector<BatchOperation> &batch)
{
    QList<QByteArray> elements;
    for (const BatchOperation &operation : batch) {
        JsonWriter writer;
        writer.text(operationId, operation.operationId);
        writer.text(method, QString::fromLatin1(operation.method));
        writer.text(path, QString::fromLatin1(operation.path));
        if (!operation.ifMatch.isNull())
            writer.text(ifMatch, QString::fromLatin1(operation.ifMatch));
        if (!operation.body.isEmpty())
            writer.rawJson(content, operation.body);
        elements.append(writer.object());
    }
    return JsonWriter().rawJson(operations, jsonArray(elements)).object();
}

Decoded<std::vector<BatchElement>> decodeBatch(const QByteArray &text)
{
    TRY_ASSIGN(JsonValue json, readJson(text));
    const auto batch = std::make_shared<const JsonValue>(std::move(json));
    return decodeRequest(*batch, [&batch](ObjectReader &members) {
        std::vector<BatchElement> elements;
        const JsonArray &array = members.array(operations);
        if (array.size() > maximumBatchOperations) {
            members.reject(operations, u"must contain at most %1 operations"_s.arg(maximumBatchOperations));
            return elements;
        }
        for (const JsonValue &value : array)
            elements.push_back(readBatchElement(value, batch));
        return elements;
    });
}

QByteArray encodeBatchResults(const std::vector<BatchResult> &batch)
{
    QList<QByteArray> elements;
    for (const BatchResult &result : batch)
        elements.append(encodeResult(result));
    return JsonWriter().rawJson(results, jsonArray(elements)).object();
}

std::optional<std::vector<BatchResult>> decodeBatchResults(const QByteArray &text)
{
    return decodeResponse(text, [](ObjectReader &members) {
        std::vector<BatchResult> batch;
        for (const JsonValue &value : members.array(results)) {
            ObjectReader reader(value);
            batch.push_back(readResult(reader));
            if (!reader.isValid())
                members.reject(results, u"must contain valid results"_s);
        }
        return batch;
    });
}

} // namespace daybook
