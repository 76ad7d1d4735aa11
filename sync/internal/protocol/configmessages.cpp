#include "sync/internal/protocol/configmessages.h"

#include "sync/internal/protocol/jsonwriter.h"
#include "sync/internal/text.h"
#include "sync/record/fieldsjson.h"

#include <algorithm>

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

QByteArray encodeRecordLimits(const Schema &schema)
{
    QByteArrayList limits;
    for (const Collection &collection : schema.collections) {
        if (collection.maximumBytes > coreRecordBytes)
            limits += collection.name.toLatin1() + '=' + QByteArray::number(collection.maximumBytes);
    }
    return limits.join(", ");
}

bool exceedsRecordLimits(const Collection &collection, const Fields &fields, const QByteArray &limits)
{
    if (collection.maximumBytes <= coreRecordBytes)
        return false;
    const qsizetype size = encodeFields(fields).size();
    const QByteArray prefix = collection.name.toLatin1() + '=';
    for (const QByteArrayList elements = limits.split(','); const QByteArray &element : elements) {
        if (const QByteArray limit = element.trimmed(); limit.startsWith(prefix))
            return size > limit.sliced(prefix.size()).toLongLong();
    }
    return size > coreRecordBytes || std::any_of(fields.begin(), fields.end(), [](const auto &field) {
               const auto *text = std::get_if<QString>(&field.second);
               return text && !checkText(*text, Field().maximumCodePoints, field.first);
           });
}

} // namespace daybook
