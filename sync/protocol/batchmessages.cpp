#include "sync/protocol/batchmessages.h"

#include "sync/protocol/json/jsonwriter.h"
#include "sync/protocol/json/objectreader.h"
#include "sync/protocol/membernames.h"

namespace daybook {

namespace {

constexpr QLatin1StringView operations("operations");
constexpr QLatin1StringView results("results");
constexpr QLatin1StringView operationId("operationId");
constexpr QLatin1StringView method("method");
constexpr QLatin1StringView path("path");
constexpr QLatin1StringView ifMatch("ifMatch");
constexpr QLatin1StringView headers("headers");
constexpr QLatin1StringView content("body");

/// Null where there is none.
QString readOptional(MemberReader &members, QLatin1StringView name)
{
    const QString text = members.optionalText(name);
    const JsonValue *value = members.any(name);
    const bool isText = value && std::holds_alternative<QString>(value->content);
    return isText && text.isNull() ? QStringLiteral("") : text;
}

QByteArray readBody(MemberReader &members)
{
    const JsonValue *value = members.any(content);
    return value ? jsonText(*value) : QByteArray();
}

/// Also of a body that is not acceptable: what comes behind a refused create must know that it does.
ClientEntryId entryNamedBy(const JsonValue &text)
{
    MemberReader members(text);
    return members.entryId(member::clientEntryId);
}

BatchElement readOperation(const JsonValue &value)
{
    MemberReader members(value);
    BatchElement element;
    element.operation.operationId = readOptional(members, operationId);
    element.operation.method = members.text(method).toUtf8();
    element.operation.path = members.text(path).toUtf8();
    element.operation.ifMatch = readOptional(members, ifMatch).toUtf8();
    element.operation.body = readBody(members);
    if (const JsonValue *named = members.any(content))
        element.entryId = entryNamedBy(*named);
    members.refuseOthers();
    if (!members.ok())
        element.problem = members.problem();
    return element;
}

QByteArray headerObject(const BatchResult &result)
{
    JsonWriter writer;
    for (const auto &[name, value] : result.headers)
        writer.text(QLatin1StringView(name), QString::fromLatin1(value));
    return writer.object();
}

BatchResult readResult(MemberReader &members)
{
    BatchResult result;
    result.operationId = readOptional(members, operationId);
    result.status = static_cast<int>(members.integer(member::status, 100, 599));
    if (const JsonValue *object = members.object(headers)) {
        for (const JsonMember &line : std::get<JsonObject>(object->content))
            if (const auto *text = std::get_if<QString>(&line.value.content))
                result.headers.emplaceBack(line.name.toLatin1(), text->toLatin1());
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
            writer.json(content, operation.body);
        elements.append(writer.object());
    }
    return JsonWriter().json(operations, jsonArray(elements)).object();
}

Decoded<std::vector<BatchElement>> decodeBatch(const QByteArray &text)
{
    return decodeRequest(text, [](MemberReader &members) {
        std::vector<BatchElement> elements;
        const JsonArray &array = members.array(operations);
        if (array.size() > maximumBatchOperations) {
            members.refuse(operations,
                           QStringLiteral("must hold at most %1 operations").arg(maximumBatchOperations));
            return elements;
        }
        for (const JsonValue &value : array)
            elements.push_back(readOperation(value));
        return elements;
    });
}

QByteArray encodeBatchResults(const std::vector<BatchResult> &batch)
{
    const QByteArray none = "null";
    QList<QByteArray> elements;
    for (const BatchResult &result : batch)
        elements.append(
            JsonWriter()
                .json(operationId, result.operationId.isNull() ? none : jsonString(result.operationId))
                .number(member::status, result.status)
                .json(headers, headerObject(result))
                .json(content, result.body.isEmpty() ? none : result.body)
                .object());
    return JsonWriter().json(results, jsonArray(elements)).object();
}

std::optional<std::vector<BatchResult>> decodeBatchResults(const QByteArray &text)
{
    return decodeReply(text, [](MemberReader &members) {
        std::vector<BatchResult> batch;
        for (const JsonValue &value : members.array(results)) {
            MemberReader reader(value);
            batch.push_back(readResult(reader));
            if (!reader.ok())
                members.refuse(results, QStringLiteral("must hold results"));
        }
        return batch;
    });
}

} // namespace daybook
