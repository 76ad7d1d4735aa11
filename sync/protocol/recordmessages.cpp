#include "sync/protocol/entrycodec.h"
#include "sync/protocol/json/jsonwriter.h"
#include "sync/protocol/json/objectreader.h"
#include "sync/protocol/membernames.h"
#include "sync/protocol/messages.h"

#include <algorithm>
#include <array>

namespace daybook {

namespace {

constexpr QLatin1StringView schemaVersion("schemaVersion");
constexpr QLatin1StringView state("state");
constexpr QLatin1StringView completed("completed");
constexpr QLatin1StringView operationType("operationType");
constexpr QLatin1StringView completedAt("completedAt");
constexpr QLatin1StringView responseExpiresAt("responseExpiresAt");

OperationType readOperationType(ObjectReader &members)
{
    constexpr std::array types = {OperationType::CreateEntry, OperationType::UpdateEntry,
                                  OperationType::DeleteEntry};
    const QString text = members.text(operationType);
    const auto *type = std::find_if(types.begin(), types.end(),
                                    [&text](OperationType candidate) { return name(candidate) == text; });
    if (type != types.end())
        return *type;
    members.reject(operationType, QStringLiteral("has an unknown value"));
    return types.front();
}

} // namespace

QByteArray encodeCreateEntry(const ClientEntryId &id, const EntryFields &fields)
{
    JsonWriter writer;
    writer.number(schemaVersion, currentPayloadVersion);
    writer.text(member::clientEntryId, id.toString());
    writeFields(writer, fields);
    return writer.object();
}

QByteArray encodeUpdateEntry(const EntryFields &fields)
{
    JsonWriter writer;
    writer.number(schemaVersion, currentPayloadVersion);
    writeFields(writer, fields);
    return writer.object();
}

Decoded<EntryRequest> decodeCreateEntry(const QByteArray &body)
{
    return decodeRequest(body, [](ObjectReader &members) {
        members.requireSchemaVersion(currentPayloadVersion);
        const ClientEntryId id = members.entryId(member::clientEntryId);
        return EntryRequest{id, readFields(members)};
    });
}

Decoded<EntryRequest> decodeUpdateEntry(const QByteArray &body)
{
    return decodeRequest(body, [](ObjectReader &members) {
        members.requireSchemaVersion(currentPayloadVersion);
        return EntryRequest{{}, readFields(members)};
    });
}

QByteArray encodeEntry(const EntryResource &entry)
{
    JsonWriter writer;
    writeEntry(writer, entry);
    return writer.object();
}

std::optional<EntryResource> decodeEntry(const QByteArray &body)
{
    return decodeResponse(body, [](ObjectReader &members) {
        const QLatin1StringView deletedMember("deleted");
        if (members.has(deletedMember) && members.boolean(deletedMember))
            members.reject(deletedMember, QStringLiteral("must not be true"));
        return readEntry(members);
    });
}

QByteArray encodeReceipt(const Receipt &receipt)
{
    JsonWriter writer;
    writer.text(state, completed);
    writer.number(member::status, receipt.status);
    writer.text(operationType, name(receipt.operationType));
    writer.text(member::clientEntryId, receipt.clientEntryId.toString());
    writer.number(member::version, receipt.version);
    writer.time(completedAt, receipt.completedAt);
    writer.time(responseExpiresAt, receipt.responseExpiresAt);
    return writer.object();
}

std::optional<Receipt> decodeReceipt(const QByteArray &body)
{
    return decodeResponse(body, [](ObjectReader &members) {
        if (members.text(state) != completed)
            members.reject(state, QStringLiteral("has an unknown value"));
        Receipt receipt;
        receipt.status = static_cast<int>(members.integer(member::status, 100, 599));
        receipt.operationType = readOperationType(members);
        receipt.clientEntryId = members.entryId(member::clientEntryId);
        receipt.version = members.integer(member::version);
        receipt.completedAt = members.time(completedAt).instant;
        receipt.responseExpiresAt = members.time(responseExpiresAt).instant;
        return receipt;
    });
}

} // namespace daybook
