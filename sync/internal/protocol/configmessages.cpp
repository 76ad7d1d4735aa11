#include "sync/internal/protocol/configmessages.h"

#include "sync/internal/protocol/jsonwriter.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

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
    writer.rawJson("schemaVersions", versionArray(config.schemaVersions))
        .time("serverTime", config.serverTime)
        .boolean("registrationOpen", config.registrationOpen)
        .number("responseRetentionSeconds", config.responseRetention.count())
        .number("tombstoneRetentionSeconds", config.tombstoneRetention.count())
        .number("maximumBodyBytes", config.maximumBodyBytes)
        .number("maximumBatchOperations", config.maximumBatch);
    return writer.number("maximumCollections", config.collectionLimit).object();
}

} // namespace daybook
