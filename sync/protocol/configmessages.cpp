#include "sync/protocol/jsonwriter.h"
#include "sync/protocol/messages.h"
#include "sync/protocol/objectreader.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr QLatin1StringView schemaVersions("schemaVersions");
constexpr QLatin1StringView serverTime("serverTime");
constexpr QLatin1StringView registrationOpen("registrationOpen");
constexpr QLatin1StringView responseRetention("responseRetentionSeconds");
constexpr QLatin1StringView tombstoneRetention("tombstoneRetentionSeconds");
constexpr QLatin1StringView maximumBody("maximumBodyBytes");
constexpr QLatin1StringView maximumBatch("maximumBatchOperations");
constexpr QLatin1StringView collectionLimit("maximumCollections");

QByteArray versionArray(const QList<int> &versions)
{
    QList<QByteArray> elements;
    for (const int version : versions)
        elements.append(QByteArray::number(version));
    return jsonArray(elements);
}

} // namespace

QByteArray encodeConfig(const ServerConfig &config)
{
    JsonWriter writer;
    writer.rawJson(schemaVersions, versionArray(config.schemaVersions))
        .time(serverTime, config.serverTime)
        .boolean(registrationOpen, config.registrationOpen)
        .number(responseRetention, config.responseRetention.count())
        .number(tombstoneRetention, config.tombstoneRetention.count())
        .number(maximumBody, config.maximumBodyBytes)
        .number(maximumBatch, config.maximumBatch);
    for (const auto &[name, limit] : config.maximumCodePoints.asKeyValueRange())
        writer.number(u"maximum%1%2CodePoints"_s.arg(name.first(1).toUpper(), name.sliced(1)), limit);
    return writer.number(collectionLimit, config.collectionLimit).object();
}

std::optional<ServerConfig> decodeConfig(const QByteArray &body)
{
    return decodeResponse(body, [](ObjectReader &members) {
        ServerConfig config;
        config.schemaVersions = members.integers(schemaVersions);
        config.serverTime = members.time(serverTime).instant;
        config.registrationOpen = members.boolean(registrationOpen);
        config.responseRetention = std::chrono::seconds(members.integer(responseRetention));
        config.tombstoneRetention = std::chrono::seconds(members.integer(tombstoneRetention));
        config.maximumBodyBytes = members.integer(maximumBody);
        if (members.has(maximumBatch))
            config.maximumBatch = static_cast<int>(members.integer(maximumBatch, 0, unlimitedLength));
        if (members.has(collectionLimit))
            config.collectionLimit = static_cast<int>(members.integer(collectionLimit, 0, unlimitedLength));
        return config;
    });
}

} // namespace daybook
