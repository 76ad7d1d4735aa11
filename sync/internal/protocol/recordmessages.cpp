#include "sync/internal/protocol/recordmessages.h"

#include "sync/internal/protocol/fieldcodec.h"
#include "sync/internal/protocol/jsonwriter.h"
#include "sync/internal/protocol/membernames.h"
#include "sync/internal/protocol/objectreader.h"
#include "sync/internal/protocol/recordcodec.h"
#include "sync/record/fieldsjson.h"

#include <algorithm>
#include <array>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView receiptIdMember("clientEntryId"); // Receipts use this name for every collection.
constexpr QLatin1StringView state("state");
constexpr QLatin1StringView completed("completed");
constexpr QLatin1StringView operationType("operationType");
constexpr QLatin1StringView completedAt("completedAt");
constexpr QLatin1StringView responseExpiresAt("responseExpiresAt");

OperationType readOperationType(ObjectReader &members)
{
    constexpr std::array types = {OperationType::Create, OperationType::Update, OperationType::Delete};
    const QString text = members.text(operationType);
    const auto *type = std::find_if(types.begin(), types.end(),
                                    [&text](OperationType candidate) { return name(candidate) == text; });
    if (type != types.end())
        return *type;
    members.reject(operationType, u"has an unknown value"_s);
    return types.front();
}

} // namespace

QByteArray encodeRecordRequest(const RecordRequest &request)
{
    if (request.type == OperationType::Delete)
        return {};
    JsonWriter writer;
    writer.number("schemaVersion"_L1, recordSchemaVersion);
    if (request.type == OperationType::Create)
        writer.text(member::id, request.id.toString());
    return writer.rawJson(member::fields, encodeFields(request.fields)).object();
}

Decoded<RecordRequest> decodeRecordRequest(const Collection &collection, OperationType type,
                                           const QByteArray &body)
{
    TRY_ASSIGN(const JsonValue json, readJson(body));
    return decodeRecordRequest(collection, type, json);
}

Decoded<RecordRequest> decodeRecordRequest(const Collection &collection, OperationType type,
                                           const JsonValue &body)
{
    return decodeRequest(body, [&](ObjectReader &members) {
        RecordRequest request{type, {}};
        members.requireSchemaVersion(recordSchemaVersion);
        if (type == OperationType::Create)
            request.id = members.recordId(member::id);
        request.fields = readFields(members, collection);
        return request;
    });
}

std::optional<Problem> checkRecordRequest(const Collection &collection, const RecordRequest &request)
{
    if (request.type == OperationType::Delete)
        return {};
    static const QString pointer = jsonPointerSegment(member::fields);
    if (const auto checked = checkFieldLimits(collection, request.fields); !checked)
        return validationFailed({{pointer, checked.error().detail}});
    for (const Field &spec : collection.fields)
        if (const auto checked = spec.check(request.fields.value(spec.name)); !checked)
            return validationFailed({{pointer + jsonPointerSegment(spec.name), checked.error().detail}});
    if (!collection.validate)
        return {};
    if (const auto checked = collection.validate(request.fields); !checked)
        return validationFailed({{pointer, checked.error().detail}});
    return {};
}

QByteArray encodeRecord(const RecordResource &record)
{
    JsonWriter writer;
    writeResource(writer, record);
    return writer.object();
}

std::optional<RecordResource> decodeRecord(const Collection &collection, const QByteArray &body,
                                           QString *error)
{
    const auto read = [&collection](ObjectReader &members) {
        if (members.optionalBoolean(member::deleted))
            members.reject(member::deleted, u"must not be true"_s);
        return readResource(members, collection);
    };
    return decodeResponse(body, read, error);
}

QByteArray encodeReceipt(const Receipt &receipt)
{
    JsonWriter writer;
    writer.text(state, completed);
    writer.number(member::status, receipt.status);
    if (receipt.operationType)
        writer.text(operationType, name(*receipt.operationType));
    writer.text(receiptIdMember, receipt.recordId.toString());
    writer.number(member::version, receipt.version);
    writer.time(completedAt, receipt.completedAt);
    writer.time(responseExpiresAt, receipt.responseExpiresAt);
    return writer.object();
}

std::optional<Receipt> decodeReceipt(const QByteArray &body, QString *error)
{
    const auto read = [](ObjectReader &members) {
        if (members.has(state) && members.text(state) != completed)
            members.reject(state, u"has an unknown value"_s);
        Receipt receipt;
        receipt.status = static_cast<int>(members.integer(member::status, 100, 599));
        if (members.has(operationType))
            receipt.operationType = readOperationType(members);
        if (members.has(receiptIdMember))
            receipt.recordId = members.recordId(receiptIdMember);
        if (receipt.status < 400 || members.has(member::version))
            receipt.version = members.integer(member::version);
        receipt.completedAt = members.optionalInstant(completedAt);
        receipt.responseExpiresAt = members.optionalInstant(responseExpiresAt);
        return receipt;
    };
    return decodeResponse(body, read, error);
}

} // namespace daybook
